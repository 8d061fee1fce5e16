//! Interventions: the forms of `stall` and `cancel` whose target is a message, a cut link, a cache
//! or the script. A prefix tells the kind of target, as it does in `client/web`.

use super::{Input, Scenario, ScenarioError, Step, TimedCondition, from_text};
use serde::Deserialize;
use switchyard_base::clock::{Duration, Time};

const MESSAGE_PREFIX: &str = "message/";
const CACHE_PREFIX: &str = "cache/";
const CUT_PREFIX: &str = "cut/";
const LINK_SEPARATOR: &str = "<->";
const SCRIPTED_FAULTS: &str = "script/faults";

/// An action on a message, a link, a cache or the script, which converts into an [`Input`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Intervention<'a> {
    /// Postpones the arrival of a message; written `stall: {node: message/12, for: 1s}`.
    DelayMessage {
        /// The number of the event that sent the message.
        message: u64,
        /// The additional delay.
        by: Duration,
    },
    /// Mends both directions of the link between the named sites; written `cancel: cut/n1<->n2`.
    MendLink(&'a str, &'a str),
    /// Cancels the pending faults and repairs that are random or listed earlier in the script;
    /// written `cancel: script/faults`.
    CancelFaults,
    /// Empties the caches of a class, or else those on the named or selected workers; written
    /// `flush: sessions`.
    FlushCache(&'a str),
}

impl From<Intervention<'_>> for Input {
    fn from(intervention: Intervention<'_>) -> Self {
        match intervention {
            Intervention::DelayMessage { message, by } => Self::Stall(TimedCondition {
                node: format!("{MESSAGE_PREFIX}{message}"),
                length: by,
            }),
            Intervention::MendLink(first, second) => {
                Self::Cancel(format!("{CUT_PREFIX}{first}{LINK_SEPARATOR}{second}"))
            }
            Intervention::CancelFaults => Self::Cancel(SCRIPTED_FAULTS.to_owned()),
            Intervention::FlushCache(target) => Self::Cancel(format!("{CACHE_PREFIX}{target}")),
        }
    }
}

impl Input {
    /// Parses an action as a step of a scenario's `script` writes it, without the time.
    ///
    /// # Errors
    /// Returns an error if `text` is not a valid action.
    #[doc(hidden)]
    pub fn parse_action(text: &str) -> Result<Self, ScenarioError> {
        /// The one action of a script that is not a variant of [`Input`].
        #[derive(Deserialize)]
        #[serde(deny_unknown_fields)]
        struct Flush {
            flush: String,
        }

        if let Ok(Flush { flush }) = from_text(text) {
            return Ok(Intervention::FlushCache(&flush).into());
        }
        from_text(text)
    }

    /// Returns the intervention that this input stands for, if any.
    pub fn intervention(&self) -> Option<Intervention<'_>> {
        match self {
            Self::Stall(TimedCondition { node, length }) => {
                let message = node.strip_prefix(MESSAGE_PREFIX)?.parse().ok()?;
                Some(Intervention::DelayMessage { message, by: *length })
            }
            Self::Cancel(target) if target == SCRIPTED_FAULTS => Some(Intervention::CancelFaults),
            Self::Cancel(target) if let Some(name) = target.strip_prefix(CACHE_PREFIX) => {
                Some(Intervention::FlushCache(name))
            }
            Self::Cancel(target) => {
                let (first, second) =
                    target.strip_prefix(CUT_PREFIX)?.split_once(LINK_SEPARATOR)?;
                Some(Intervention::MendLink(first, second))
            }
            _ => None,
        }
    }

    /// Returns the number of the event that sent the message on which this input acts, if any.
    pub fn target_message(&self) -> Option<u64> {
        match (self, self.intervention()) {
            (&(Self::Drop(message) | Self::Hold(message) | Self::Deliver(message)), _)
            | (_, Some(Intervention::DelayMessage { message, .. })) => Some(message),
            _ => None,
        }
    }

    /// Returns whether this input disturbs a node, its clock, its disk, a cache or the network.
    pub fn is_fault(&self) -> bool {
        if matches!(self.intervention(), Some(Intervention::FlushCache(_))) {
            return true;
        }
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
            | Self::SpreadTimers(_) => true,
            Self::Slow(slow) => slow.factor >= Some(1.0) || slow.delay == Some(Duration::ZERO),
            Self::Drift { rate, .. } => *rate == 1.0,
            Self::SlowDisk { sync, .. } => sync.is_zero(),
            Self::LyingDisk { writes, .. } => *writes == 0,
            _ => matches!(self.intervention(), Some(Intervention::MendLink(..))),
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
            if step.input.intervention() == Some(Intervention::CancelFaults) {
                cancelled_after = cancelled_after.min(step.at);
            }
            step.at <= cancelled_after || !step.input.is_fault_or_repair()
        });
        self.script.reverse();
        Step::sort_by_time(&mut self.script);
    }
}
