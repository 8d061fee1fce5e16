//! The settings of a distribution: a choice of shapes with the same mean, and a field for each
//! parameter in the scenario.

use super::setting::{Choice, Control, Setting, Unit};
use super::system::{TieredSystem, format_value, split_root};
use crate::numbers::format_trimmed;
use crate::text::{Lang, Text};
use serde_json::Value;
use switchyard_api::clock::Duration;

/// A distribution's key, display name and YAML template. In the template, `<k>` means k times the
/// mean time, and `(k)` means k times the rate.
type Shape = (&'static str, Text, &'static str);

const SERVICE_SHAPES: &[Shape] = &[
    ("exponential", Text::SettingExponential, "{mean: <1>}"),
    ("fixed", Text::SettingFixed, "<1>"),
    ("uniform", Text::SettingUniform, "{low: <0.5>, high: <1.5>}"),
    ("normal", Text::SettingNormal, "{mean: <1>, deviation: <0.25>}"),
    ("lognormal", Text::SettingLognormal, "{mean: <1>, sigma: 1}"),
    ("pareto", Text::SettingPareto, "{scale: <0.6>, shape: 2.5}"),
    ("percentiles", Text::SettingPercentiles, "{p50: <0.8>, p99: <3.8>}"),
];
const ARRIVAL_SHAPES: &[Shape] = &[
    ("poisson", Text::SettingPoisson, "{rate: (1)}"),
    ("table", Text::SettingLoadTable, "[{at: 0s, rate: (1)}]"),
    ("deterministic", Text::SettingRegular, "{every: <1>}"),
    ("bursty", Text::SettingBursty, "{rate: (4), on: 2s, off: 6s}"),
    ("diurnal", Text::SettingDiurnal, "{rate: (1), swing: 0.5, period: 30s}"),
];
const PARAM_LABELS: &[(&str, Text)] = &[
    ("mean", Text::SettingMeanCpuTime),
    ("fixed", Text::SettingCpuTime),
    ("low", Text::SettingMinTime),
    ("scale", Text::SettingMinTime),
    ("high", Text::SettingMaxTime),
    ("deviation", Text::SettingDeviation),
    ("sigma", Text::SettingSigma),
    ("shape", Text::SettingTailIndex),
    ("rate", Text::SettingRate),
    ("every", Text::SettingArrivalInterval),
    ("on", Text::SettingBurst),
    ("off", Text::SettingBurstGap),
    ("swing", Text::SettingAmplitude),
    ("period", Text::SettingPeriod),
];

/// The distribution of a workload source's service times or arrivals.
pub(super) struct DistributionForm<'a> {
    path: &'a str,
    label: Text,
    shapes: &'static [Shape],
    /// The key of the current shape.
    key: &'a str,
    params: &'a Value,
    /// The mean service time or interarrival time, in seconds.
    mean: f64,
}

impl<'a> DistributionForm<'a> {
    /// Returns the form of the distribution that `path` leads to or into.
    pub(super) fn at(system: &'a TieredSystem, path: &'a str) -> Option<Self> {
        let (path, field) = split_root(path)?;
        let index: usize = path.split('.').nth(1)?.parse().ok()?;
        let source = system.scenario().workload.get(index)?;
        let (label, shapes, mean) = match field {
            "service" => (
                Text::SettingDistribution,
                SERVICE_SHAPES,
                source.service.as_ref()?.mean().as_secs_f64(),
            ),
            "arrivals" => {
                (Text::SettingArrivals, ARRIVAL_SHAPES, 1.0 / system.arrival_rate(index)?)
            }
            _ => return None,
        };
        let (key, params) = system.value_at(path)?.as_object()?.iter().next()?;
        Some(Self { path, label, shapes, key, params, mean })
    }

    /// Returns the choice of the shape, followed by its scalar parameters.
    pub(super) fn settings(&self, lang: Lang) -> Vec<Setting> {
        let control = Control::Select(self.choices(lang));
        let label = lang.translate(self.label);
        let mut settings = vec![Setting::new(self.path, label, self.key, control, Unit::Word)];
        let path = format!("{}.{}", self.path, self.key);
        settings.extend(param(&path, self.key, self.params, lang));
        for (key, value) in self.params.as_object().into_iter().flatten() {
            settings.extend(param(&format!("{path}.{key}"), key, value, lang));
        }
        settings
    }

    fn choices(&self, lang: Lang) -> Vec<Choice> {
        let mut choices = Vec::new();
        for (key, name, template) in self.shapes {
            let yaml = format!("{{{key}: {}}}", self.expand_template(template));
            choices.push(Choice::new(key, lang.translate(*name), yaml));
        }
        if choices.iter().all(|choice| choice.key != self.key) {
            choices.push(Choice::new(
                self.key,
                self.key,
                format!("{{{}: {}}}", self.key, self.params),
            ));
        }
        choices
    }

    fn expand_template(&self, template: &str) -> String {
        let mut text = String::new();
        for part in template.split_inclusive(['>', ')']) {
            let (literal, factor) = part.split_once(['<', '(']).unwrap_or((part, ""));
            text += literal;
            match factor.trim_end_matches(['>', ')']).parse::<f64>() {
                Ok(k) if factor.ends_with('>') => {
                    text += &Duration((k * self.mean * 1e6).round() as u64).to_string()
                }
                Ok(k) => text += &format_trimmed(k / self.mean, 6),
                Err(_) => {}
            }
        }
        text
    }
}

fn param(path: &str, key: &str, value: &Value, lang: Lang) -> Option<Setting> {
    let unit = match value {
        Value::String(_) => Unit::Time("ms"),
        Value::Number(_) if key == "rate" => Unit::Rate,
        Value::Number(_) => Unit::Number,
        _ => return None,
    };
    let label = PARAM_LABELS.iter().find(|(name, _)| *name == key);
    let label = label.map_or(key, |(_, text)| lang.translate(*text));
    Some(Setting::new(path, label, &format_value(value), Control::Field, unit))
}
