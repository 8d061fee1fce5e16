//! The inputs that begin or end a fault, and their cancellation.

use crate::{Input, Scenario, Step};
use switchyard_base::clock::{Duration, Time};

impl Input {
    /// Returns the number of the event that sent the message on which this input acts, if any.
    pub fn target_message(&self) -> Option<u64> {
        match *self {
            Self::Drop(message)
            | Self::Hold(message)
            | Self::Deliver(message)
            | Self::DelayMessage { message, .. } => Some(message),
            _ => None,
        }
    }

    /// Returns whether this input disturbs a node, its clock, its disk, a cache or the network.
    pub fn is_fault(&self) -> bool {
        !self.is_repair()
            && matches!(
                self,
                Self::Crash(_)
                    | Self::Pause(_)
                    | Self::Slow(_)
                    | Self::Stall(_)
                    | Self::Warn(_)
                    | Self::Partition(_)
                    | Self::Cut(_)
                    | Self::Isolate(_)
                    | Self::Impair(_)
                    | Self::Drop(_)
                    | Self::Hold(_)
                    | Self::Timeout(_)
                    | Self::SplitVote(_)
                    | Self::AlignTimers(_)
                    | Self::Drift { .. }
                    | Self::FillDisk(_)
                    | Self::SlowDisk { .. }
                    | Self::LyingDisk { .. }
                    | Self::CorruptDisk { .. }
                    | Self::CorruptResults(_)
                    | Self::Flush(_)
                    | Self::DelayMessage { .. }
            )
    }

    /// Returns whether this input begins or ends a fault.
    pub fn is_fault_or_repair(&self) -> bool {
        self.is_fault() || self.is_repair()
    }

    fn is_repair(&self) -> bool {
        match self {
            Self::Restart(_)
            | Self::Resume(_)
            | Self::Heal(_)
            | Self::FreeDisk(_)
            | Self::Deliver(_)
            | Self::MendLink(..)
            | Self::SpreadTimers(_) => true,
            Self::Slow(slow) => slow.factor >= Some(1.0) || slow.delay == Some(Duration::ZERO),
            Self::Drift { rate, .. } => *rate == 1.0,
            Self::SlowDisk { sync, .. } => sync.is_zero(),
            Self::LyingDisk { writes, .. } => *writes == 0,
            _ => false,
        }
    }
}

impl Scenario {
    /// Sorts the script by time. Cancelled steps are removed, because they would take effect again
    /// if they followed the step that cancels them.
    pub fn prune_and_sort_script(&mut self) {
        let mut cancelled_after = Time::NEVER;
        self.script.reverse();
        self.script.retain(|step| {
            if step.input == Input::CancelFaults {
                cancelled_after = cancelled_after.min(step.at);
            }
            step.at <= cancelled_after || !step.input.is_fault_or_repair()
        });
        self.script.reverse();
        Step::sort_by_time(&mut self.script);
    }
}
