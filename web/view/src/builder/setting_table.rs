//! The table of settings, which gives a path of the scenario its label, unit and control. Policies
//! and distributions describe their own parameters.

use super::distribution_form::DistributionForm;
use super::policy_form::PolicyForm;
use super::setting::{Choice, Control, Setting, Unit, quoted};
use super::system::TieredSystem;
use crate::text::{Lang, Text};

#[derive(Clone, Copy)]
enum Kind {
    /// A stepper, with its minimum.
    Stepper(Unit, f64),
    Field(Unit),
    Switch,
    /// A choice of keys with their names.
    Select(&'static [(&'static str, Text)]),
    /// A choice of the caches that the caller asks before a call.
    OnMiss,
    /// The first rate of a load table, with which all rows are scaled.
    BaseRate,
}

const COUNT: Kind = Kind::Stepper(Unit::Integer, 1.0);
const INTEGER: Kind = Kind::Field(Unit::Integer);
const NUMBER: Kind = Kind::Field(Unit::Number);
const MILLISECONDS: Kind = Kind::Field(Unit::Time("ms"));
const SECONDS: Kind = Kind::Field(Unit::Time("s"));
const NAME: Kind = Kind::Field(Unit::Word);
const BINDINGS: Kind =
    Kind::Select(&[("early", Text::SettingQueuePerReplica), ("late", Text::SettingSharedQueue)]);
const CRASH_OUTCOMES: Kind =
    Kind::Select(&[("fail", Text::SettingCrashFails), ("rerun", Text::SettingCrashReruns)]);
const OFF: Option<&str> = Some("false");
const REQUIRED: Option<&str> = Some("");

/// The path, label, kind and default of each setting. In a path, `*` stands for an index. A setting
/// without a default may be unset.
#[rustfmt::skip]
const SETTINGS: &[(&str, Text, Kind, Option<&str>)] = &[
    ("nodes.*.count", Text::SettingReplicas, COUNT, Some("1")),
    ("nodes.*.cpu", Text::SettingCores, Kind::Stepper(Unit::Number, 0.001), Some("1")),
    ("nodes.*.speed", Text::BuildSpeed, NUMBER, Some("1")),
    ("workload.*.class", Text::SettingName, NAME, REQUIRED),
    ("workload.*.threads", Text::SettingThreads, COUNT, None),
    ("workload.*.queue_limit", Text::SettingQueueLimit, INTEGER, None),
    ("workload.*.binding", Text::SettingBinding, BINDINGS, Some("early")),
    ("workload.*.pool", Text::SettingPool, COUNT, None),
    ("workload.*.timeout", Text::SettingTimeout, MILLISECONDS, None),
    ("workload.*.avoid_failed", Text::SettingAvoidFailed, Kind::Switch, OFF),
    ("workload.*.on_crash", Text::SettingOnCrash, CRASH_OUTCOMES, Some("rerun")),
    ("workload.*.holds_worker", Text::SettingHoldsCore, Kind::Switch, OFF),
    ("workload.*.cache.capacity", Text::SettingCapacity, INTEGER, REQUIRED),
    ("workload.*.cache.ttl", Text::SettingTtl, SECONDS, None),
    ("workload.*.cache.coalesce", Text::SettingCoalesce, Kind::Switch, OFF),
    ("workload.*.cache.warm", Text::SettingWarm, Kind::Switch, OFF),
    ("workload.*.keys.count", Text::SettingKeyCount, INTEGER, None),
    ("workload.*.keys.skew", Text::SettingSkew, NUMBER, Some("0")),
    ("workload.*.calls.*.connections", Text::SettingCallPool, COUNT, None),
    ("workload.*.calls.*.probability", Text::SettingShare, Kind::Field(Unit::Percent), Some("1")),
    ("workload.*.calls.*.on_miss", Text::SettingOnMiss, Kind::OnMiss, None),
    ("workload.*.calls.*.optional", Text::SettingFallback, Kind::Switch, OFF),
    ("workload.*.calls.*.async", Text::SettingAsync, Kind::Switch, OFF),
    ("workload.*.calls.*.parallel", Text::SettingParallel, Kind::Switch, OFF),
    ("workload.*.arrivals.table", Text::SettingRate, Kind::BaseRate, REQUIRED),
    ("workload.*.arrivals.table.*.at", Text::SettingStepTime, SECONDS, REQUIRED),
    ("workload.*.arrivals.table.*.rate", Text::SettingRate, Kind::Field(Unit::Rate), REQUIRED),
    ("workload.*.arrivals.table.*.ramp", Text::SettingRamp, Kind::Switch, OFF),
    ("autoscale.services.*.target", Text::SettingScalingTarget, NUMBER, REQUIRED),
    ("autoscale.services.*.min", Text::SettingMinReplicas, Kind::Stepper(Unit::Integer, 0.0), Some("1")),
    ("policies.queue_limit", Text::SettingQueueLimit, INTEGER, None),
    ("policies.client.timeout", Text::SettingTimeout, MILLISECONDS, None),
    ("policies.client.deadline", Text::SettingDeadline, MILLISECONDS, None),
    ("policies.client.propagate", Text::DeadlinePropagation, Kind::Switch, OFF),
    ("policies.client.cancel", Text::CancelAbandoned, Kind::Switch, OFF),
    ("network.latency.fixed", Text::SettingNetworkLatency, MILLISECONDS, Some("0ms")),
    ("until", Text::SettingRunLength, SECONDS, None),
    ("warm_up", Text::SettingWarmUp, SECONDS, Some("0s")),
    ("seed", Text::SettingSeed, INTEGER, Some("0")),
    ("title", Text::SettingName, NAME, REQUIRED),
];

impl TieredSystem {
    /// Returns the setting at `path`, or `None` if the path has no control.
    pub fn setting(&self, path: &str, lang: Lang) -> Option<Setting> {
        let (pattern, indexes) = split_indexes(path);
        let Some(&(_, label, kind, default)) = SETTINGS.iter().find(|row| row.0 == pattern) else {
            let mut settings = self.settings_of_form(path, lang).into_iter();
            return settings.find(|setting| setting.path == path);
        };
        let mut stored = self.text_at(path);
        if stored.is_empty() {
            stored += default.unwrap_or_default();
        }
        let (control, unit) = match kind {
            Kind::Stepper(unit, min) => (Control::Stepper { min, max: f64::MAX }, unit),
            Kind::Field(unit) => (Control::Field, unit),
            Kind::Switch => (Control::Switch, Unit::Word),
            Kind::Select(options) => {
                let choice = |&(key, name): &(&str, Text)| {
                    Choice::new(key, lang.translate(name), key.to_owned())
                };
                (Control::Select(options.iter().map(choice).collect()), Unit::Word)
            }
            Kind::OnMiss => (Control::Select(self.cache_choices(&indexes, lang)?), Unit::Word),
            Kind::BaseRate => {
                stored = self.base_rate(*indexes.first()?)?.to_string();
                (Control::Field, Unit::Rate)
            }
        };
        let setting = Setting::new(path, lang.translate(label), &stored, control, unit);
        Some(Setting { is_optional: default.is_none(), ..setting })
    }

    /// Returns the index of the tier that the setting at `path` belongs to. The settings of a call
    /// belong to the tier that is called.
    pub fn tier_at(&self, path: &str) -> Option<usize> {
        let (pattern, indexes) = split_indexes(path);
        let index = *indexes.first()?;
        let source = match indexes[..] {
            [caller, position] if pattern.contains(".calls.") => {
                self.calls(caller).nth(position)?.callee
            }
            _ => index,
        };
        self.tiers.iter().position(|tier| match path.split('.').next() {
            Some("nodes") => tier.groups.contains(&index),
            Some("workload") => tier.sources.contains(&source),
            Some("autoscale") => tier.autoscaler == Some(index),
            _ => false,
        })
    }

    /// Returns all settings of the policy or distribution that `path` leads to or into.
    pub(super) fn settings_of_form(&self, path: &str, lang: Lang) -> Vec<Setting> {
        match (PolicyForm::at(self, path, lang), DistributionForm::at(self, path)) {
            (Some(policy), _) => policy.settings(),
            (_, Some(distribution)) => distribution.settings(lang),
            _ => Vec::new(),
        }
    }

    /// Returns the conditions of a call, or `None` if no call to a cache precedes it. `indexes` has
    /// the caller and the position of the call.
    fn cache_choices(&self, indexes: &[usize], lang: Lang) -> Option<Vec<Choice>> {
        let [caller, position] = *indexes else { return None };
        let mut choices =
            vec![Choice::new("", lang.translate(Text::SettingAlways), "null".to_owned())];
        for call in self.calls(caller).take(position).filter(|call| self.is_cache(call.callee)) {
            let class = self.class(call.callee);
            let name = lang.translate_with(Text::SettingAfterMiss, &[class]);
            choices.push(Choice::new(class, &name, quoted(class)));
        }
        (choices.len() > 1).then_some(choices)
    }
}

/// Returns `path` with `*` in place of each index, and the indexes.
pub(super) fn split_indexes(path: &str) -> (String, Vec<usize>) {
    let mut keys = Vec::new();
    let mut indexes = Vec::new();
    for key in path.split('.') {
        let index = key.parse::<usize>().ok();
        indexes.extend(index);
        keys.push(if index.is_some() { "*" } else { key });
    }
    (keys.join("."), indexes)
}
