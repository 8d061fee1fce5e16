//! The size of the machine on which the jobs of a log ran.
//!
//! Few logs state it, but a machine has at least what its jobs held at once. A log without start
//! times does not show that, so the user has to give the size.

use switchyard_base::clock::{Duration, Time};
use switchyard_base::order;
use switchyard_scenario::ScenarioError;
use switchyard_text::{Message, message};

/// The source of the size of a log's machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MachineSize {
    /// The log has to state or show the size.
    FromLog,
    /// The caller sets the processors of the imported scenario.
    Overridden,
}

/// An amount of a resource that a job held for some time.
pub(super) struct Holding {
    pub start: Time,
    pub length: Duration,
    pub amount: f64,
}

/// Returns the largest amount that was held at once, rounded up to a whole number.
pub(super) fn peak(holdings: impl Iterator<Item = Holding>) -> f64 {
    /// The parts into which a unit is divided, so that sums are exact.
    const PARTS: u64 = 1_000;
    const IS_START: u64 = 1 << 63;

    // A change is its time, then whether it is a start, then its amount. At equal times, ends
    // therefore come first.
    let mut changes = Vec::new();
    let mut peak = 0;
    for Holding { start, length, amount } in holdings {
        let parts = ((amount * PARTS as f64).ceil() as u64).min(IS_START - 1);
        peak = peak.max(parts);
        if parts > 0 && !length.is_zero() {
            changes.push(u128::from(start.0) << 64 | u128::from(IS_START | parts));
            changes.push(u128::from(start.0.saturating_add(length.0)) << 64 | u128::from(parts));
        }
    }
    order::sort(&mut changes);

    let mut held: u64 = 0;
    for change in changes {
        let parts = change as u64 & !IS_START;
        if change as u64 & IS_START == 0 {
            held = held.saturating_sub(parts);
        } else {
            held = held.saturating_add(parts);
            peak = peak.max(held);
        }
    }
    peak.div_ceil(PARTS) as f64
}

/// Returns the note for a machine whose size is the peak of the log.
pub(super) fn peak_note(processors: f64) -> Message {
    message!(
        "the machine has as many processors as the log shows in use at once: nodes.0.cpu = \
         {processors}",
        "机器的处理器数取日志中同时占用的最大值：nodes.0.cpu = {processors}"
    )
}

/// Returns the error for a log that neither states nor shows its machine's size. `comment` begins a
/// comment in the log's format.
pub(super) fn unknown_size_error(comment: char) -> ScenarioError {
    ScenarioError::without_position(message!(
        "the log does not say when every job started, so the size of its machine is unknown: give \
         the number of processors in a first line such as \"{comment} MaxProcs: 64\", or run it \
         with --set nodes.0.cpu=64",
        "日志没有给出每个作业的开始时间，无法得知机器的规模：请在第一行写明处理器数，如\
         “{comment} MaxProcs: 64”，或者在运行时加上 --set nodes.0.cpu=64"
    ))
}
