//! The meter of one step of the simulation: how many operations its scripts took, and their first error.
//!
//! The traits of policies are released, and return neither. So the meter is ambient: it belongs to the thread, and holds
//! nothing between steps. A view of the world is metered as a step is, and its error is dropped.

use super::{Fault, Halt, Role};
use crate::clock::Time;
use std::cell::RefCell;

struct Meter {
    allowed: u64,
    spent: u64,
    failed: Option<(Role, Fault)>,
}

thread_local! {
    static METER: RefCell<Option<Meter>> = const { RefCell::new(None) };
}

/// Starts a step whose scripts may take so many operations.
pub fn start(allowed: u64) {
    METER.set(Some(Meter { allowed, spent: 0, failed: None }));
}

/// Ends the step: the operations that it took, and the error that stops the run.
pub fn stop(at: Time) -> (u64, Option<Halt>) {
    METER.take().map_or((0, None), |meter| (meter.spent, meter.failed.map(|(role, fault)| Halt { role, fault, at })))
}

/// Meters what only looks at a run, apart from any step that is under way.
pub fn aside<T>(allowed: u64, look: impl FnOnce() -> T) -> T {
    let outer = METER.take();
    start(allowed);
    let seen = look();
    METER.set(outer);
    seen
}

/// Counts operations; false when they are more than the step may take.
pub(super) fn spend(operations: u64) -> bool {
    METER.with_borrow_mut(|meter| {
        meter.as_mut().is_none_or(|meter| {
            meter.spent += operations;
            meter.spent <= meter.allowed
        })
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
