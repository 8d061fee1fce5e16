//! The meter of one step of the simulation: how many operations its user-written policy scripts
//! took, what they printed, and their first error.
//!
//! The policy traits are a stable public API and cannot return this information. The meter is
//! therefore thread-local, and is empty between steps. Building a read-only view of the simulation
//! is metered like a step, but its error and printed lines are dropped.

use super::{PrintedLine, Role, ScriptError, ScriptFailure};
use std::cell::RefCell;
use switchyard_base::clock::Time;
use switchyard_base::interpreter::PRINTED_LINES_MAX;

struct Meter {
    step_time: Time,
    operations_allowed: u64,
    operations_spent: u64,
    /// The first error, with its script's role (the kind of decision that the script makes).
    failed: Option<(Role, ScriptError)>,
    /// The printed lines, or `None` while building a view. It holds at most
    /// `PRINTED_LINES_MAX + 1`, so that the run can detect truncation.
    printed: Option<Vec<(Role, String)>>,
}

/// The measurements of the scripts in one step.
#[derive(Default)]
pub struct MeterReading {
    /// Number of operations executed.
    pub operations_spent: u64,
    /// The error that stops the run.
    pub halt: Option<ScriptFailure>,
    /// The printed lines, in order.
    pub printed: Vec<PrintedLine>,
}

thread_local! {
    static METER: RefCell<Option<Meter>> = const { RefCell::new(None) };
}

/// Starts a step whose scripts may execute `operations_allowed` operations.
pub fn start_step(operations_allowed: u64) {
    METER.set(Some(Meter {
        step_time: Time::ZERO,
        operations_allowed,
        operations_spent: 0,
        failed: None,
        printed: Some(Vec::new()),
    }));
}

/// Sets the simulated time of the step that has been started.
pub fn set_step_time(at: Time) {
    METER.with_borrow_mut(|meter| {
        if let Some(meter) = meter {
            meter.step_time = at;
        }
    });
}

/// Returns the simulated time of the step, for a policy's method that is not given it. Returns zero
/// outside a step.
pub(super) fn step_time() -> Time {
    METER.with_borrow(|meter| meter.as_ref().map_or(Time::ZERO, |meter| meter.step_time))
}

/// Ends the step and returns its measurements.
pub fn finish_step(at: Time) -> MeterReading {
    let Some(Meter { operations_spent, failed, printed, .. }) = METER.take() else {
        return MeterReading::default();
    };
    let printed =
        printed.into_iter().flatten().map(|(role, text)| PrintedLine { role, text, at }).collect();
    MeterReading {
        operations_spent,
        halt: failed.map(|(role, fault)| ScriptFailure { role, fault, at }),
        printed,
    }
}

/// Runs the read-only function `inspect` under its own meter, independently of any step in
/// progress.
pub fn meter_separately<T>(operations_allowed: u64, inspect: impl FnOnce() -> T) -> T {
    let outer = METER.replace(Some(Meter {
        step_time: Time::ZERO,
        operations_allowed,
        operations_spent: 0,
        failed: None,
        printed: None,
    }));
    let result = inspect();
    METER.set(outer);
    result
}

/// Counts `operations`, and returns whether the step is still within its budget.
pub(super) fn charge_operations(operations: u64) -> bool {
    METER.with_borrow_mut(|meter| {
        meter.as_mut().is_none_or(|meter| {
            meter.operations_spent += operations;
            meter.operations_spent <= meter.operations_allowed
        })
    })
}

/// Records a script's printed lines. Returns `false` outside a step and while a view is built,
/// where they are discarded.
pub(super) fn record_printed(role: Role, lines: &[String]) -> bool {
    METER.with_borrow_mut(|meter| {
        let Some(Meter { printed: Some(printed), .. }) = meter else { return false };
        printed.extend(
            lines
                .iter()
                .take(PRINTED_LINES_MAX + 1 - printed.len())
                .map(|line| (role, line.clone())),
        );
        true
    })
}

pub(super) fn record_fault(role: Role, fault: ScriptError) {
    METER.with_borrow_mut(|meter| {
        if let Some(meter) = meter {
            meter.failed.get_or_insert((role, fault));
        }
    });
}

/// Returns whether a script has failed in this step, after which no script makes any decision.
pub(super) fn has_failed() -> bool {
    METER.with_borrow(|meter| meter.as_ref().is_some_and(|meter| meter.failed.is_some()))
}
