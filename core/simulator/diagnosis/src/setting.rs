//! Lists the settings that may turn a change into a missed goal, each with other values to try.
//!
//! A setting is listed only if the run gives a sign that it matters, because each value costs a run.

mod capacity;
mod healing;
mod requests;

use crate::bottleneck::Limit;
use crate::finding::{Finding, Phase};
use crate::report::CauseKind;
use switchyard_scenario::Scenario;
use switchyard_text::Text;
use switchyard_world::system::SystemHistory;

/// A setting of the design, such as the timeout of one class.
pub struct Setting {
    pub kind: SettingKind,
    /// The tiers that the setting applies to.
    pub tiers: Vec<usize>,
    /// The clause that names the setting as the mechanism, such as "retries multiply the load on
    /// db". A setting has none if another value would only make up for the cause.
    pub mechanism: Option<Text>,
    /// The values to try, of which the last is the most generous.
    pub variants: Vec<Variant>,
}

/// The kinds of setting.
#[derive(Clone, Copy, PartialEq)]
pub enum SettingKind {
    Probe,
    /// A healing rule, the failure detector, or the start-up time of containers.
    Healing,
    Retries,
    /// A guard, an admission rule or a limit on a queue.
    Guard,
    Timeout,
    /// A timeout, a probe or another protection that the scenario lacks.
    Missing,
    Pool,
    Threads,
    Cores,
}

/// Another value of a setting.
pub struct Variant {
    /// The start of a sentence about the run, such as "without the retries to db".
    pub condition: Text,
    edit: Box<dyn Fn(&mut Scenario)>,
}

impl Setting {
    /// Returns the settings worth testing in the run of `scenario`, which `history` has recorded.
    pub fn all(scenario: &Scenario, history: &SystemHistory) -> Vec<Self> {
        let mut settings = healing::settings(scenario, history);
        settings.extend(requests::settings(scenario, history));
        settings.extend(healing::missing(scenario, history));
        settings.extend(capacity::settings(scenario, history));
        settings
    }

    /// Returns whether the rules hold this setting responsible in `finding`.
    pub fn is_blamed_by(&self, finding: &Finding) -> bool {
        let bottleneck = &finding.bottleneck;
        if finding.phase == Phase::RetryStorm {
            return self.kind == SettingKind::Retries;
        }
        let kind = match bottleneck.limit {
            Limit::Admission | Limit::Held | Limit::Breaker => SettingKind::Guard,
            Limit::Timeout => SettingKind::Timeout,
            Limit::Pool => SettingKind::Pool,
            Limit::Threads => SettingKind::Threads,
            Limit::Cores => SettingKind::Cores,
            // The rules take a container that has failed a probe for one that has crashed.
            Limit::FaultyReplica(_) if finding.kind() == CauseKind::Crash => SettingKind::Probe,
            _ => return false,
        };
        self.kind == kind && self.tiers.contains(&bottleneck.tier)
    }

    /// Returns whether the setting is a size, so that a larger value is at least as good.
    pub fn is_size(&self) -> bool {
        matches!(self.kind, SettingKind::Pool | SettingKind::Threads | SettingKind::Cores)
    }

    fn new(kind: SettingKind, tiers: Vec<usize>, variants: Vec<Variant>) -> Self {
        Self { kind, tiers, mechanism: None, variants }
    }

    fn with_mechanism(self, mechanism: Text) -> Self {
        Self { mechanism: Some(mechanism), ..self }
    }
}

impl Variant {
    /// Returns `scenario` with this value.
    pub fn apply(&self, scenario: &Scenario) -> Scenario {
        let mut scenario = scenario.clone();
        (self.edit)(&mut scenario);
        scenario
    }

    fn new(condition: Text, edit: impl Fn(&mut Scenario) + 'static) -> Self {
        Self { condition, edit: Box::new(edit) }
    }
}
