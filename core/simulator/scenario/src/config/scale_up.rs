//! Scale-up policies of more than 255 %, which [`Portion`] (a replica count or a `u8` percentage)
//! cannot hold without breaking the released API.
//!
//! The structs mirror the path `autoscale.services.N.up.policies.N.by`. The [`Scenario`] has 255 %
//! at that path.

use crate::{AddedScenarioKeys, Portion, Problem, Scenario, is_default};
use serde::{Deserialize, Serialize};
use switchyard_text::phrase;

/// The largest percentage of a scale-up policy. It takes 1 replica to more than a run can have.
pub(crate) const PERCENT_MAX: u32 = 1_000_000;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct AutoscaleAdditions {
    services: Vec<ScalerAdditions>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct ScalerAdditions {
    #[serde(default, skip_serializing_if = "is_default")]
    up: PaceAdditions,
}

/// The part that mirrors `up`, an autoscaler's limits on the rate of scaling up.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct PaceAdditions {
    policies: Vec<PolicyAdditions>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct PolicyAdditions {
    /// The percentage as the file has it, such as `900%`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    by: Option<String>,
}

/// Parses a percentage above 255 %, up to [`PERCENT_MAX`].
pub(super) fn parse_large_percent(text: &str) -> Option<u32> {
    let percent: u32 = text.strip_suffix('%')?.parse().ok()?;
    (percent > u8::MAX.into() && percent <= PERCENT_MAX).then_some(percent)
}

impl AddedScenarioKeys {
    /// Returns, for each scale-up policy of the autoscaler at `index`, its percentage if that is
    /// above 255. The iterator ends after the last such policy.
    pub fn scale_up_percents(&self, index: usize) -> impl Iterator<Item = Option<u32>> {
        let policies =
            self.autoscale.services.get(index).into_iter().flat_map(|scaler| &scaler.up.policies);
        policies.map(|policy| parse_large_percent(policy.by.as_ref()?))
    }
}

impl AutoscaleAdditions {
    /// Checks that each percentage is valid and belongs to a policy of `scenario`. The two can
    /// differ after a program has edited the scenario.
    pub(crate) fn check(&self, scenario: &Scenario) -> Result<(), Problem> {
        let scalers = scenario.autoscale.as_ref().map_or(&[][..], |autoscale| &autoscale.services);
        for (scaler_index, scaler) in self.services.iter().enumerate() {
            for (index, policy) in scaler.up.policies.iter().enumerate() {
                let Some(text) = &policy.by else { continue };
                let scenario_policy =
                    scalers.get(scaler_index).and_then(|scaler| scaler.up.policies.get(index));
                let has_placeholder =
                    scenario_policy.is_some_and(|policy| policy.by == Portion::Percent(u8::MAX));
                if !has_placeholder || parse_large_percent(text).is_none() {
                    let path = format!("autoscale.services.{scaler_index}.up.policies.{index}");
                    return Err(Problem::new(
                        path,
                        phrase!(
                            "the scenario and its additions disagree about this policy",
                            "场景与其附加设置中的这条策略不一致"
                        ),
                    ));
                }
            }
        }
        Ok(())
    }
}
