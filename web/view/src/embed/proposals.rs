//! The settings, values and metrics that the embed dialog proposes for the variants of a scenario.

use super::variants::VARIANTS_MAX;
use crate::differences::SettingValues;
use crate::numbers::format_trimmed;
use crate::pictures::Knob;
use crate::text::Lang;
use switchyard_api::clock::Duration;
use switchyard_api::expect::{METRICS, metric_value};
use switchyard_api::predicate::metric_display_name;
use switchyard_api::scenario::{Scenario, to_inline_yaml};
use switchyard_api::world::World;

/// The maximum number of settings that are tried. Each try reads the scenario a few times.
const SETTINGS_MAX: usize = 60;

/// A setting that a knob could vary.
#[derive(Clone, Debug, PartialEq)]
pub struct Setting {
    /// The path of the setting.
    pub path: String,
    /// The present value, if it is a number or a duration.
    quantity: Option<Quantity>,
    /// The values of a setting that is no quantity.
    alternatives: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Quantity {
    Number(f64),
    Duration(Duration),
}

impl Setting {
    /// Returns the policies of `scenario` that have well-known alternatives, and then its numbers
    /// and durations.
    pub fn all(scenario: &Scenario) -> Vec<Self> {
        let policies = &scenario.policies;
        let mut settings = Vec::new();
        // The picture's own knob knows the alternatives that suit the scenario's topic.
        if let Some(knob) = Knob::for_scenario(scenario, Lang::En)
            && !knob.is_numeric
        {
            settings.extend(Self::from_knob(&knob, scenario));
        }
        if !scenario.workload.is_empty() {
            let queue = to_inline_yaml(&policies.queue);
            let balance = to_inline_yaml(&policies.balance);
            for setting in [
                Self::policy("policies.queue", &queue, &["fcfs", "sjf", "srtf"]),
                Self::policy("policies.balance", &balance, &["random", "least_connections"]),
            ] {
                if settings.iter().all(|other: &Self| other.path != setting.path) {
                    settings.push(setting);
                }
            }
        }

        let values = SettingValues::new(scenario);
        // A list of tasks or faults would crowd out everything else.
        let is_listed = |path: &str| path.contains(".tasks.") || path.starts_with("script.");
        let is_setting = |path: &str| path != "version" && !path.starts_with("expect.");
        let mut quantities: Vec<_> = values.iter().filter(|(path, _)| is_setting(path)).collect();
        switchyard_api::order::sort_by_key(&mut quantities, |(path, _)| {
            (u64::from(is_listed(path)), 0)
        });
        settings.extend(quantities.into_iter().filter_map(Self::from_quantity).take(SETTINGS_MAX));
        settings
    }

    /// Returns whether the values are quantities, which suit a slider.
    pub fn is_quantity(&self) -> bool {
        self.quantity.is_some()
    }

    /// Returns some values that `scenario` accepts, as the parameter `values` lists them.
    pub fn propose_values(&self, scenario: &Scenario) -> String {
        let factors = [0.5, 1.0, 2.0, 4.0];
        let mut values = match self.quantity {
            None => self.alternatives.clone(),
            Some(Quantity::Number(0.0)) => ["0", "0.1", "1", "2"].map(str::to_owned).into(),
            Some(Quantity::Number(number)) => {
                factors.map(|factor| format_trimmed(number * factor, 6).replace(',', "")).into()
            }
            Some(Quantity::Duration(Duration::ZERO)) => {
                ["0s", "10ms", "100ms", "1s"].map(str::to_owned).into()
            }
            Some(Quantity::Duration(duration)) => factors
                .map(|factor| Duration((duration.0 as f64 * factor) as u64).to_string())
                .into(),
        };
        values.dedup();
        values.retain(|value| scenario.with(&[(&self.path, value)]).is_ok());
        values.truncate(VARIANTS_MAX);
        values.join(" | ")
    }

    /// Returns the setting that `knob` varies, if all its choices set the same one.
    fn from_knob(knob: &Knob, scenario: &Scenario) -> Option<Self> {
        let mut overrides = knob.choices.iter().flat_map(|choice| &choice.overrides);
        let (path, _) = overrides.clone().next()?;
        if overrides.any(|(other, _)| other != path) {
            return None;
        }

        let json = serde_json::from_slice::<serde_json::Value>(&serde_json::to_vec(scenario).ok()?);
        let pointer = format!("/{}", path.replace('.', "/"));
        let present = json.ok()?.pointer(&pointer).map(to_inline_yaml)?;
        let others = knob.choices.iter().flat_map(|choice| &choice.overrides);
        let others: Vec<_> = others.map(|(_, value)| value.as_str()).collect();
        Some(Self::policy(path, &present, &others))
    }

    fn policy(path: &str, present: &str, others: &[&str]) -> Self {
        let others = others.iter().copied().filter(|other| *other != present);
        let alternatives = [present].into_iter().chain(others).map(str::to_owned).collect();
        Self { path: path.to_owned(), quantity: None, alternatives }
    }

    fn from_quantity((path, value): (&str, &str)) -> Option<Self> {
        let quantity = match value.parse() {
            Ok(number) => Quantity::Number(number),
            Err(_) => Quantity::Duration(value.parse().ok()?),
        };
        Some(Self { path: path.to_owned(), quantity: Some(quantity), alternatives: Vec::new() })
    }
}

/// Returns the names of the metrics of a whole run that `scenario` has.
pub fn metrics(scenario: &Scenario) -> Vec<String> {
    let mut names = Vec::new();
    for metric in METRICS.iter().filter(|it| !it.key.contains("NAME") && !it.key.contains("REASON"))
    {
        match metric.key.strip_suffix("STAT") {
            Some(stem) => names.extend(["mean", "p99", "max"].map(|end| format!("{stem}{end}"))),
            None => names.push(metric.key.to_owned()),
        }
    }

    // A run that has not begun has some metric of each of its optional parts.
    let Ok(world) = World::new(scenario) else { return Vec::new() };
    let view = world.view();
    let has_part = |prefix: &str| {
        METRICS.iter().any(|it| it.key.starts_with(prefix) && metric_value(&view, it.key).is_some())
    };
    names.retain(|name| match name.split_once('.') {
        None | Some(("all" | "tally", _)) => !scenario.workload.is_empty(),
        Some(("control", _)) => scenario.control.is_some(),
        Some(("containers", _)) => !scenario.services.is_empty(),
        Some(("requests", _)) => has_part("clients"),
        Some((part, _)) => has_part(part),
    });
    names.iter().map(|name| metric_display_name(name)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::embed::variants::split_list;
    use switchyard_api::builtin;

    #[test]
    fn proposed_values_surround_the_present_one_and_are_valid() {
        for (key, path, expected) in [
            ("round-robin-quantum", "policies.queue.round_robin.quantum", "2s | 4s | 8s | 16s"),
            // Twice the shortest timeout is the longest, and more is invalid.
            ("first-election", "control.raft.election_timeout_min", "75ms | 150ms | 300ms"),
        ] {
            let scenario = builtin::scenario(key).unwrap();
            let settings = Setting::all(&scenario);
            let setting = settings.iter().find(|setting| setting.path == path).unwrap();
            assert_eq!(setting.propose_values(&scenario), expected);
        }

        let convoy = builtin::scenario("convoy-fcfs").unwrap();
        let queue = &Setting::all(&convoy)[0];
        assert_eq!(queue.path, "policies.queue");
        assert!(split_list(&queue.propose_values(&convoy)).any(|value| value == "sjf"));
    }

    #[test]
    fn only_the_metrics_of_the_scenario_are_proposed() {
        let names = metrics(&builtin::scenario("convoy-fcfs").unwrap());
        assert!(names.contains(&"all.wait.mean".to_owned()));
        assert!(names.contains(&"makespan".to_owned()));
        assert!(!names.iter().any(|name| name.starts_with("clients.")), "{names:?}");
        assert!(!names.iter().any(|name| name.starts_with("control.")), "{names:?}");

        let names = metrics(&builtin::scenario("retry-storm").unwrap());
        assert!(names.contains(&"clients.latency.p99".to_owned()), "{names:?}");
    }
}
