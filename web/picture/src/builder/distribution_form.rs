//! Forms for editing distributions: a choice of shapes with the same mean, and an input field for
//! each parameter in the scenario.

use super::edit::Edit;
use super::system::{TieredSystem, format_value};
use crate::text::{Lang, Text};
use serde_json::Value;
use switchyard::clock::Duration;

/// A distribution's key, display name and YAML template. In the template, `{k}` means k times the
/// mean time, and `[k]` means k times the rate.
type Choice = (&'static str, Text, &'static str);

const SERVICE_CHOICES: &[Choice] = &[
    ("exponential", Text::BuildExponential, "mean: {1}"),
    ("fixed", Text::BuildFixed, "{1}"),
    ("uniform", Text::BuildUniform, "low: {0.5}, high: {1.5}"),
    ("normal", Text::BuildNormal, "mean: {1}, deviation: {0.25}"),
    ("lognormal", Text::BuildLognormal, "mean: {1}, sigma: 1"),
    ("pareto", Text::BuildPareto, "scale: {0.6}, shape: 2.5"),
    ("percentiles", Text::BuildPercentiles, "p50: {0.8}, p99: {3.8}"),
];
const ARRIVAL_CHOICES: &[Choice] = &[
    ("poisson", Text::BuildPoisson, "rate: [1]"),
    ("deterministic", Text::BuildRegular, "every: {1}"),
    ("bursty", Text::BuildBursty, "rate: [4], on: 2s, off: 6s"),
    ("diurnal", Text::BuildDiurnal, "rate: [1], swing: 0.5, period: 30s"),
];
const PARAM_LABELS: &[(&str, Text)] = &[
    ("mean", Text::BuildMeanTime),
    ("fixed", Text::BuildMeanTime),
    ("low", Text::BuildLow),
    ("high", Text::BuildHigh),
    ("deviation", Text::BuildDeviation),
    ("rate", Text::BuildRate),
    ("every", Text::BuildArrivalInterval),
    ("on", Text::BuildBurst),
    ("off", Text::BuildBurstGap),
    ("swing", Text::BuildAmplitude),
    ("period", Text::BuildPeriod),
];

/// The distribution of a workload source's service times or arrivals.
pub struct DistributionForm<'a> {
    /// The scenario that is being edited, seen as service tiers.
    system: &'a TieredSystem,
    /// The dotted path of the distribution in the scenario.
    path: String,
    choices: &'static [Choice],
    /// The mean service time or interarrival time, in seconds.
    mean: f64,
}

impl<'a> DistributionForm<'a> {
    pub fn service(system: &'a TieredSystem, source: usize) -> Option<Self> {
        let mean = system.scenario().workload[source].service.as_ref()?.mean().as_secs_f64();
        Some(Self {
            system,
            path: format!("workload.{source}.service"),
            choices: SERVICE_CHOICES,
            mean,
        })
    }

    pub fn arrivals(system: &'a TieredSystem, source: usize) -> Option<Self> {
        let mean = 1.0 / system.arrival_rate(source)?;
        Some(Self {
            system,
            path: format!("workload.{source}.arrivals"),
            choices: ARRIVAL_CHOICES,
            mean,
        })
    }

    /// Returns the current distribution's key and parameters.
    fn variant(&self) -> Option<(&'a String, &'a Value)> {
        self.system.value_at(&self.path)?.as_object()?.iter().next()
    }

    pub fn key(&self) -> &'a str {
        self.variant().map_or("fixed", |(key, _)| key)
    }

    pub fn name(&self, lang: Lang) -> &'a str {
        let choice =
            SERVICE_CHOICES.iter().chain(ARRIVAL_CHOICES).find(|(key, ..)| *key == self.key());
        choice.map_or(self.key(), |(_, name, _)| lang.translate(*name))
    }

    /// Returns the key and name of each distribution, and the edit that selects it. The current
    /// distribution is included and has no edit.
    pub fn choices(&self, lang: Lang) -> Vec<(&'a str, &'a str, Option<Edit>)> {
        let edit = |key: &str, template: &str| {
            let body = self.expand_template(template);
            let yaml = if body.contains(':') {
                format!("{{{key}: {{{body}}}}}")
            } else {
                format!("{{{key}: {body}}}")
            };
            Edit::Set(self.path.clone(), yaml)
        };
        let mut choices: Vec<_> = (self.choices.iter())
            .map(|(key, name, template)| {
                (*key, lang.translate(*name), (*key != self.key()).then(|| edit(key, template)))
            })
            .collect();
        if choices.iter().all(|(.., edit)| edit.is_some()) {
            choices.push((self.key(), self.name(lang), None));
        }
        choices
    }

    fn expand_template(&self, template: &str) -> String {
        let mut text = String::new();
        for part in template.split_inclusive(['}', ']']) {
            let (literal, factor) = part.split_once(['{', '[']).unwrap_or((part, ""));
            text += literal;
            match factor.trim_end_matches(['}', ']']).parse::<f64>() {
                Ok(k) if factor.ends_with('}') => {
                    text += &Duration((k * self.mean * 1e6).round() as u64).to_string()
                }
                Ok(k) => text += &crate::numbers::format_trimmed(k / self.mean, 6),
                Err(_) => {}
            }
        }
        text
    }

    /// Returns the label, path and text of each scalar parameter.
    pub fn params(&self, lang: Lang) -> Vec<(&'a str, String, String)> {
        let label = |key: &'a str| {
            PARAM_LABELS
                .iter()
                .find(|(name, _)| *name == key)
                .map_or(key, |(_, text)| lang.translate(*text))
        };
        match self.variant() {
            Some((kind, Value::Object(params))) => (params.iter())
                .map(|(key, value)| {
                    (label(key), format!("{}.{kind}.{key}", self.path), format_value(value))
                })
                .collect(),
            Some((_, Value::Array(_))) => Vec::new(),
            Some((kind, value)) => {
                vec![(label(kind), format!("{}.{kind}", self.path), format_value(value))]
            }
            None => vec![(label("fixed"), self.path.clone(), self.system.text_at(&self.path))],
        }
    }
}
