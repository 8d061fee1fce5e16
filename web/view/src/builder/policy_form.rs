//! The settings of a policy, or of a list of policies: the choice of each, and its parameters. They
//! are generated from the simulator's policy tables.

use super::setting::{Choice, Control, Setting, Unit};
use super::system::{TieredSystem, format_value, split_root};
use crate::policy_table::PolicyTable;
use crate::text::{Lang, Text, param_name};
use serde_json::Value;
use switchyard_api::admit::Admit;
use switchyard_api::balance::Balance;
use switchyard_api::consensus::Consensus;
use switchyard_api::detect::Detection;
use switchyard_api::guard::Guard;
use switchyard_api::heal::Heal;
use switchyard_api::policy::{Family, Param, ParamKind, STACK_MAX};
use switchyard_api::queue::Queue;
use switchyard_api::retry::Retry;
use switchyard_api::standby::Standby;
use switchyard_text::capitalised;

/// The retry policy that a class without one gets with its first retry.
const FIRST_RETRY_POLICY: &str = "full_jitter";

/// The number of policies that a key of the scenario holds.
#[derive(Clone, Copy, PartialEq)]
enum Arity {
    One,
    Optional,
    List,
}

struct FamilyRow {
    key: &'static str,
    label: Text,
    arity: Arity,
    first_policy: &'static str,
    table: fn(Lang, &str) -> Option<PolicyTable>,
}

const fn row<F: Family>(key: &'static str, label: Text, arity: Arity) -> FamilyRow {
    FamilyRow {
        key,
        label,
        arity,
        first_policy: F::TABLE[0].key,
        table: PolicyTable::for_family::<F>,
    }
}

static FAMILIES: [FamilyRow; 9] = [
    row::<Balance>("balance", Text::Balancer, Arity::One),
    row::<Queue>("queue", Text::QueueDiscipline, Arity::One),
    row::<Retry>("retry", Text::SettingBackoff, Arity::One),
    row::<Admit>("admit", Text::SettingAdmission, Arity::List),
    row::<Guard>("guard", Text::GuardFamily, Arity::List),
    row::<Detection>("detect", Text::DetectFamily, Arity::Optional),
    row::<Heal>("heal", Text::Healing, Arity::List),
    row::<Standby>("standby", Text::StandbyFamily, Arity::Optional),
    row::<Consensus>("control", Text::SettingProtocol, Arity::One),
];

/// The policies at one key of the scenario.
pub(super) struct PolicyForm<'a> {
    path: &'a str,
    family: &'static FamilyRow,
    policies: &'a [Value],
    lang: Lang,
}

impl<'a> PolicyForm<'a> {
    /// Returns the form of the policies that `path` leads to or into.
    pub(super) fn at(system: &'a TieredSystem, path: &'a str, lang: Lang) -> Option<Self> {
        let (path, key) = split_root(path)?;
        let family = FAMILIES.iter().find(|family| family.key == key)?;
        let policies = match system.value_at(path) {
            Some(Value::Array(list)) => list.as_slice(),
            Some(Value::Null) | None => &[],
            Some(policy) => std::slice::from_ref(policy),
        };
        Some(Self { path, family, policies, lang })
    }

    /// Returns the choice of each policy, followed by its parameters. A list ends with the choice
    /// of a further policy.
    pub(super) fn settings(&self) -> Vec<Setting> {
        let slots_max = if self.family.arity == Arity::List { STACK_MAX } else { 1 };
        let mut settings = Vec::new();
        for slot in 0..slots_max.min(self.policies.len() + 1) {
            let (key, values) = self.policy(slot);
            let table = (self.family.table)(self.lang, key.unwrap_or(self.family.first_policy));
            let Some(table) = table else { continue };
            settings.push(self.choice(slot, &table));
            let Some(key) = key else { continue };
            for param in table.params {
                let value = values.and_then(|values| values.get(param.key));
                let stored = value.map_or_else(|| param.kind.default_text(), format_value);
                settings.push(self.param(slot, key, param, &stored));
            }
            if (self.family.key, key) == ("retry", "none") {
                let params = Retry::entry_of(FIRST_RETRY_POLICY).map_or(&[][..], |it| it.params);
                let attempts = params.iter().find(|param| param.key == "attempts");
                settings.extend(attempts.map(|it| self.param(slot, FIRST_RETRY_POLICY, it, "1")));
            }
        }
        settings
    }

    /// Returns the key and the parameter values of the policy at index `slot`.
    fn policy(&self, slot: usize) -> (Option<&'a str>, Option<&'a Value>) {
        match self.policies.get(slot) {
            Some(values) if self.is_plain_detector() => (Some("fixed_timeout"), Some(values)),
            Some(Value::Object(map)) => {
                map.iter().next().map(|(key, values)| (key.as_str(), values)).unzip()
            }
            Some(key) => (key.as_str(), None),
            None => ((self.family.arity == Arity::One).then_some(self.family.first_policy), None),
        }
    }

    /// Returns whether the policy is a failure detector that is written as its parameters alone.
    fn is_plain_detector(&self) -> bool {
        self.policies.first().is_some_and(|policy| policy.get("heartbeat").is_some())
    }

    fn choice(&self, slot: usize, table: &PolicyTable) -> Setting {
        let none = ("none", self.lang.translate(Text::NoPolicy));
        let none = (self.family.arity != Arity::One).then_some(&none);
        let mut choices = Vec::new();
        for (key, name) in none.into_iter().chain(&table.choices) {
            choices.push(Choice::new(key, name, self.yaml_with(slot, key)));
        }
        let mut path = self.path.to_owned();
        let mut label = self.lang.translate(self.family.label).to_owned();
        if slot > 0 {
            path = format!("{path}.{slot}");
            label = format!("{label} {}", slot + 1);
        }
        let key = self.policy(slot).0.unwrap_or("none");
        Setting::new(&path, &label, key, Control::Select(choices), Unit::Word)
    }

    /// Returns the YAML of all policies, with the policy `key` at index `slot`.
    fn yaml_with(&self, slot: usize, key: &str) -> String {
        let attempts = self.policy(slot).1.and_then(|values| values.get("attempts"));
        match (self.family.arity, attempts) {
            (Arity::List, _) => {
                let mut list: Vec<_> = self.policies.iter().map(Value::to_string).collect();
                list.push("none".to_owned());
                key.clone_into(&mut list[slot]);
                list.retain(|policy| policy != "none");
                if list.len() == 1 { list.concat() } else { format!("[{}]", list.join(", ")) }
            }
            (Arity::Optional, _) if key == "none" => "null".to_owned(),
            // A scenario leaves the default control plane unset.
            _ if self.family.key == "control" && key == self.family.first_policy => {
                "null".to_owned()
            }
            // Another backoff keeps the number of retries.
            (_, Some(attempts)) if key != "none" => format!("{{{key}: {{attempts: {attempts}}}}}"),
            _ => key.to_owned(),
        }
    }

    fn param(&self, slot: usize, policy: &str, param: &'static Param, stored: &str) -> Setting {
        let path = match self.policies.len() {
            _ if self.is_plain_detector() => format!("{}.{}", self.path, param.key),
            0 | 1 => format!("{}.{policy}.{}", self.path, param.key),
            _ => format!("{}.{slot}.{policy}.{}", self.path, param.key),
        };
        let mut label = capitalised(&param_name(self.lang, policy, param));
        let stepper = |min: i64, max: i64| Control::Stepper { min: min as f64, max: max as f64 };
        let (control, unit) = match param.kind {
            ParamKind::Integer { min, max, .. } if param.key == "attempts" => {
                self.lang.translate(Text::SettingRetries).clone_into(&mut label);
                (stepper(min - 1, max - 1), Unit::Retries)
            }
            ParamKind::Integer { min, max, .. } => (stepper(min, max), Unit::Integer),
            ParamKind::Real { .. } => (Control::Field, Unit::Number),
            ParamKind::Duration { .. } => (Control::Field, Unit::Time("ms")),
            ParamKind::Flag { .. } => (Control::Switch, Unit::Word),
            ParamKind::Choice { options, .. } => {
                let choice = |key: &&str| Choice::new(key, key, (*key).to_owned());
                (Control::Select(options.iter().map(choice).collect()), Unit::Word)
            }
            ParamKind::Durations { .. } | ParamKind::Integers { .. } => {
                (Control::Field, Unit::List)
            }
        };
        Setting::new(&path, &label, stored, control, unit)
    }
}
