//! Interventions: the forms of `stall` and `cancel` whose target is a message, a cut link, a cache,
//! the load or the script. A prefix tells the kind of target, as it does in `client/web`.

use super::{Input, Problem, ScenarioError, TimedCondition, from_text};
use serde::{Deserialize, Serialize};
use switchyard_base::clock::Duration;
use switchyard_text::{message, phrase};

const MESSAGE_PREFIX: &str = "message/";
const CACHE_PREFIX: &str = "cache/";
const CUT_PREFIX: &str = "cut/";
const LOAD_PREFIX: &str = "load/";
const LINK_SEPARATOR: &str = "<->";
const SCRIPTED_FAULTS: &str = "script/faults";

/// The highest load that can be set, in percent of the scenario's arrival rate.
const LOAD_PERCENT_MAX: u32 = 10_000;

/// An action on a message, a link, a cache, the load or the script, which converts into an
/// [`Input`].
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
    /// Scales the arrival rate and leaves the tasks' sizes alone; written
    /// `set_load: {percent: 150, class: web}`.
    SetLoad {
        /// The new rate, in percent of the rate that the scenario gives.
        percent: u32,
        /// The class whose sources change, or `None` for all sources that have `arrivals`.
        class: Option<&'a str>,
    },
}

/// Change of the arrival rate.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub(crate) struct LoadChange {
    /// New arrival rate, in percent of the rate that the source gives, from 1 to 10,000.
    pub percent: u32,
    /// Class whose sources change. Default: every source that has `arrivals`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub class: Option<String>,
}

impl From<LoadChange> for Input {
    fn from(LoadChange { percent, class }: LoadChange) -> Self {
        Intervention::SetLoad { percent, class: class.as_deref() }.into()
    }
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
            Intervention::SetLoad { percent, class: None } => {
                Self::Cancel(format!("{LOAD_PREFIX}{percent}%"))
            }
            Intervention::SetLoad { percent, class: Some(class) } => {
                Self::Cancel(format!("{LOAD_PREFIX}{percent}%/{class}"))
            }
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
        /// The actions of a script that are not variants of [`Input`].
        #[derive(Deserialize)]
        #[serde(deny_unknown_fields)]
        struct Added {
            flush: Option<String>,
            set_load: Option<LoadChange>,
        }

        match from_text(text) {
            Ok(Added { flush: Some(target), set_load: None }) => {
                return Ok(Intervention::FlushCache(&target).into());
            }
            Ok(Added { flush: None, set_load: Some(change) }) => return Ok(change.into()),
            // `Input` would call the key unknown, and so hide the mistake in its value.
            Err(error) if error.path.starts_with("set_load") => return Err(error),
            _ => {}
        }
        from_text(text)
    }

    /// Returns the intervention that this input stands for, if any. A run takes the input literally
    /// instead if it names one of the run's classes or workers, such as a class `cache/get`.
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
            Self::Cancel(target) if let Some(change) = target.strip_prefix(LOAD_PREFIX) => {
                let (percent, rest) = change.split_once('%')?;
                let class = if rest.is_empty() { None } else { Some(rest.strip_prefix('/')?) };
                Some(Intervention::SetLoad { percent: percent.parse().ok()?, class })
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

/// Checks a change of the load to `percent` for `class`. `has_source` tells whether a source with
/// `arrivals` would be affected.
///
/// # Errors
/// Returns the problem, whose path begins with `set_load`.
#[doc(hidden)]
pub fn check_load_change(
    percent: u32,
    class: Option<&str>,
    has_source: bool,
) -> Result<(), Problem> {
    if !(1..=LOAD_PERCENT_MAX).contains(&percent) {
        let message = message!(
            "{percent} is out of range: expected 1 to {LOAD_PERCENT_MAX}",
            "{percent} 超出范围：应为 1 到 {LOAD_PERCENT_MAX}"
        );
        return Err(Problem::new("set_load.percent", message));
    }

    match class {
        _ if has_source => Ok(()),
        Some(class) => Err(Problem::new(
            "set_load.class",
            message!(
                "no source of the class {class:?} has arrivals, so there is no rate to change",
                "类别“{class}”没有设置了 arrivals 的来源，因此没有可以改变的到达率"
            ),
        )),
        None => Err(Problem::new(
            "set_load",
            phrase!(
                "no source has arrivals, so there is no rate to change",
                "没有设置了 arrivals 的来源，因此没有可以改变的到达率"
            ),
        )),
    }
}
