//! The input `set_load`, which changes the arrival rate during a run.

use crate::{Problem, Source};
use serde::{Deserialize, Serialize};
use switchyard_text::{message, phrase};

/// The highest load that can be set, in percent of the scenario's arrival rate.
const LOAD_PERCENT_MAX: u32 = 10_000;

/// Change of the arrival rate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct LoadChange {
    /// New arrival rate, in percent of the rate that the source gives, from 1 to 10,000.
    pub percent: u32,
    /// Class whose sources change. Default: every source that has `arrivals`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub class: Option<String>,
}

impl LoadChange {
    /// Checks the change. `has_source` tells whether a source with `arrivals` would be affected.
    ///
    /// # Errors
    /// Returns the problem, whose path begins with `set_load`.
    pub fn check(&self, has_source: bool) -> Result<(), Problem> {
        let percent = self.percent;
        if !(1..=LOAD_PERCENT_MAX).contains(&percent) {
            let message = message!(
                "{percent} is out of range: expected 1 to {LOAD_PERCENT_MAX}",
                "{percent} 超出范围：应为 1 到 {LOAD_PERCENT_MAX}"
            );
            return Err(Problem::new("set_load.percent", message));
        }

        match &self.class {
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

    /// Returns whether the change applies to `source`.
    pub(crate) fn affects(&self, source: &Source) -> bool {
        source.arrivals.is_some() && self.class.as_ref().is_none_or(|class| *class == source.class)
    }
}
