//! The meter of one step of the simulation: how many operations its scripts took, what they printed, and their first error.
//!
//! The traits of policies are released, and return none of these. So the meter is ambient: it belongs to the thread, and holds
//! nothing between steps. A view of the world is metered as a step is, and its error and lines are dropped.

use super::{Fault, Halt, PrintedLine, Role};
use std::cell::RefCell;
use switchyard_base::clock::Time;
use switchyard_base::interpreter::PRINTED_MAX;

struct Meter {
    operations_allowed: u64,
    operations_spent: u64,
    failed: Option<(Role, Fault)>,
    /// `None` in a view. At most 1 more than a run keeps, which tells it that some are left out.
    printed: Option<Vec<(Role, String)>>,
}

/// What the scripts of a step did.
#[derive(Default)]
pub struct MeterReading {
    /// Their operations.
    pub operations_spent: u64,
    /// The error that stops the run.
    pub halt: Option<Halt>,
    /// Their lines, in order.
    pub printed: Vec<PrintedLine>,
}

thread_local! {
    static METER: RefCell<Option<Meter>> = const { RefCell::new(None) };
}

/// Starts a step whose scripts may take so many operations.
pub fn start(operations_allowed: u64) {
    METER.set(Some(Meter { operations_allowed, operations_spent: 0, failed: None, printed: Some(Vec::new()) }));
}

/// Ends the step.
pub fn stop(at: Time) -> MeterReading {
    let Some(Meter { operations_spent, failed, printed, .. }) = METER.take() else { return MeterReading::default() };
    let printed = printed.into_iter().flatten().map(|(role, text)| PrintedLine { role, text, at }).collect();
    MeterReading { operations_spent, halt: failed.map(|(role, fault)| Halt { role, fault, at }), printed }
}

/// Meters what only looks at a run, apart from any step that is under way.
pub fn meter_separately<T>(operations_allowed: u64, look: impl FnOnce() -> T) -> T {
    let outer = METER.replace(Some(Meter { operations_allowed, operations_spent: 0, failed: None, printed: None }));
    let seen = look();
    METER.set(outer);
    seen
}

/// Counts operations; false when they are more than the step may take.
pub(super) fn spend(operations: u64) -> bool {
    METER.with_borrow_mut(|meter| {
        meter.as_mut().is_none_or(|meter| {
            meter.operations_spent += operations;
            meter.operations_spent <= meter.operations_allowed
        })
    })
}

/// Keeps the lines of a script; false outside a step, where nobody sees them.
pub(super) fn print(role: Role, lines: &[String]) -> bool {
    METER.with_borrow_mut(|meter| {
        let Some(Meter { printed: Some(printed), .. }) = meter else { return false };
        printed.extend(lines.iter().take(PRINTED_MAX + 1 - printed.len()).map(|line| (role, line.clone())));
        true
    })
}

pub(super) fn fail(role: Role, fault: Fault) {
    METER.with_borrow_mut(|meter| {
        if let Some(meter) = meter {
            meter.failed.get_or_insert((role, fault));
        }
    });
}

/// True after an error in this step: no script decides anything more.
pub(super) fn has_failed() -> bool {
    METER.with_borrow(|meter| meter.as_ref().is_some_and(|meter| meter.failed.is_some()))
}
