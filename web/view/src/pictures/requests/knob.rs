//! The knob (the one setting that the user can vary) of the picture of client requests: the main
//! parameter of the scenario's overload protection, or else a choice of protections.

use crate::numbers::{format_seconds, format_trimmed};
use crate::pictures::{Knob, KnobChoice};
use crate::text::{Lang, Text, param_name, policy_name};
use switchyard_api::clock::Duration;
use switchyard_api::policy::{Family, Policy, Value};
use switchyard_api::retry::{Retry, RetryPolicy};
use switchyard_api::scenario::model::Model;

/// The key, main parameter and preset values of each policy. Durations are in seconds.
const MAIN_PARAMS: [(&str, &str, &[f64]); 19] = [
    ("finagle_budget", "share", &[0.0, 0.2, 0.5, 1.0]),
    ("grpc_budget", "tokens", &[2.0, 10.0, 50.0, 500.0]),
    ("envoy_budget", "percent", &[0.0, 20.0, 50.0, 100.0]),
    ("circuit_breaker", "wait", &[0.5, 1.0, 2.0, 4.0, 8.0, 16.0]),
    ("consecutive_breaker", "wait", &[0.5, 1.0, 2.0, 5.0, 10.0]),
    ("bulkhead", "calls", &[1.0, 2.0, 4.0, 8.0, 16.0, 32.0]),
    ("aimd", "slow", &[0.15, 0.3, 0.6, 1.2, 2.4]),
    ("gradient", "min_rtt", &[0.03, 0.06, 0.12, 0.25, 0.5]),
    ("backpressure", "credits", &[1.0, 3.0, 10.0, 30.0]),
    ("queue_length", "limit", &[2.0, 5.0, 10.0, 20.0, 50.0]),
    ("token_bucket", "burst", &[1.0, 5.0, 10.0, 20.0, 40.0]),
    ("leaky_bucket", "queue", &[0.0, 5.0, 10.0, 20.0, 40.0]),
    ("gcra", "tolerance", &[0.0, 0.25, 0.5, 1.0, 2.0]),
    ("red", "max", &[5.0, 10.0, 20.0, 40.0]),
    ("codel", "target", &[0.05, 0.2, 0.5, 1.0, 2.0]),
    ("priority_shedding", "limit", &[4.0, 10.0, 20.0, 40.0, 80.0]),
    ("hedge", "delay", &[0.025, 0.05, 0.3, 1.0]),
    ("exponential", "attempts", &[1.0, 2.0, 4.0, 6.0, 8.0]),
    ("fixed", "attempts", &[1.0, 2.0, 3.0, 4.0]),
];
/// The backoff policies that the jitter knob offers. The first has no jitter.
const JITTERS: [&str; 4] = ["exponential", "full_jitter", "equal_jitter", "decorrelated_jitter"];

pub fn knob(model: &Model, lang: Lang) -> Option<Knob> {
    let risks_retry_storm = model.client().is_some_and(|client| client.timeout.is_some())
        && model.retry().value.as_ref().is_some_and(|policy| policy.key() == "fixed");
    policy_knob(model, lang)
        .or_else(|| reaction_time_knob(model, lang))
        .or_else(|| risks_retry_storm.then(|| protection_knob(model, lang)))
        .or_else(|| retry_knob(model, lang))
        .or_else(|| Some(attempts_knob(lang)))
}

/// Returns a knob for the scenario's jitter, its first guard or its first admission rule.
pub fn policy_knob(model: &Model, lang: Lang) -> Option<Knob> {
    // A single policy is written without a list, so its path has no index.
    let first_path =
        |family: &str, count: usize| format!("{family}{}", if count > 1 { ".0" } else { "" });
    // Guards are client-side protections, such as retry budgets and circuit breakers.
    let guards = &model.guard().value.0;
    let rules = &model.admit().value.0;
    (model.retry().value.as_ref().and_then(|policy| jitter_knob(lang, policy)))
        .or_else(|| main_param_knob(lang, &first_path("guard", guards.len()), guards.first()?))
        .or_else(|| main_param_knob(lang, &first_path("admit", rules.len()), rules.first()?))
}

/// Returns a knob for the main parameter of the scenario's retry policy.
pub fn retry_knob(model: &Model, lang: Lang) -> Option<Knob> {
    main_param_knob(lang, "retry", model.retry().value.as_ref()?)
}

fn main_param_knob<F: Family>(lang: Lang, path: &str, policy: &Policy<F>) -> Option<Knob> {
    let (_, key, presets) =
        MAIN_PARAMS.iter().find(|(policy_key, ..)| *policy_key == policy.key())?;
    parameter_knob(lang, path, policy, key, presets)
}

/// Returns a knob for the parameter `key` of the policy at `path`, which is relative to `policies`.
pub fn parameter_knob<F: Family>(
    lang: Lang,
    path: &str,
    policy: &Policy<F>,
    key: &str,
    presets: &[f64],
) -> Option<Knob> {
    let (param, value) = policy.params().find(|(param, _)| param.key == key)?;
    let names = [policy_name::<F>(lang, policy.entry()), &param_name(lang, policy.key(), param)];
    numeric(
        &lang.translate_with(Text::LabelAndValue, &names),
        &format!("policies.{path}.{}.{key}", policy.key()),
        value,
        presets,
    )
}

/// Returns a knob for the number or duration at `path`.
pub fn numeric(label: &str, path: &str, value: &Value, presets: &[f64]) -> Option<Knob> {
    let (current, is_time) = match *value {
        Value::Duration(span) => (span.as_secs_f64(), true),
        Value::Integer(count) => (count as f64, false),
        Value::Real(number) => (number, false),
        _ => return None,
    };
    Some(Knob::numeric(label, current, presets, |value| {
        if is_time {
            KnobChoice::new(
                format_seconds(value),
                path,
                Duration::from_secs_f64(value).unwrap_or_default().to_string(),
            )
        } else {
            KnobChoice::new(format_trimmed(value, 3), path, format_trimmed(value, 3))
        }
    }))
}

fn jitter_knob(lang: Lang, policy: &RetryPolicy) -> Option<Knob> {
    JITTERS[1..].contains(&policy.key()).then(|| {
        let attempts = policy.keyed_values().integer("attempts");
        let base = policy.keyed_values().duration("base");
        let cap = policy.keyed_values().duration("cap");
        Knob::categorical(lang.translate(Text::RetryFamily), policy.key(), &JITTERS, |key| {
            let name =
                RetryPolicy::new(key).map_or("", |other| policy_name::<Retry>(lang, other.entry()));
            KnobChoice::new(
                name,
                "policies.retry",
                format!("{{{key}: {{attempts: {attempts}, base: {base}, cap: {cap}}}}}"),
            )
        })
    })
}

/// Returns a knob for the delay between an alarm and the first of the steps taken in response (its
/// `then`).
fn reaction_time_knob(model: &Model, lang: Lang) -> Option<Knob> {
    let (index, step) = model
        .alarms
        .iter()
        .enumerate()
        .find_map(|(index, alarm)| Some((index, alarm.then.first()?)))?;
    let current = Value::Duration(Duration(step.at.0));
    numeric(
        lang.translate(Text::RequestsAlertReactionTime),
        &format!("alarms.{index}.then.0.at"),
        &current,
        &[0.0, 5.0, 15.0, 30.0],
    )
}

fn protection_knob(model: &Model, lang: Lang) -> Knob {
    let mut choices = [
        (Text::RequestsNoProtection, "policies.queue", "fcfs"),
        (Text::RequestsBudget, "policies.guard", "{finagle_budget: {reserve: 1}}"),
        (Text::RequestsBreaker, "policies.guard", "{circuit_breaker: {wait: 5s}}"),
        (Text::RequestsShortQueue, "policies.admit", "queue_length"),
        (Text::RequestsNewestFirst, "policies.queue", "lifo"),
    ]
    .map(|(name, path, value)| KnobChoice::new(lang.translate(name), path, value));

    // Choice 4 is LIFO. If it is in force, choices 1 to 3 must also switch the queue back to FCFS.
    let chosen = if model.queue().value.key() == "lifo" { 4 } else { 0 };
    if chosen > 0 {
        for choice in &mut choices[1..4] {
            choice.overrides.push(("policies.queue".to_owned(), "fcfs".to_owned()));
        }
    }
    choices[chosen].overrides.clear();
    Knob {
        label: lang.translate(Text::RequestsProtection).to_owned(),
        choices: choices.into(),
        chosen,
        is_numeric: false,
    }
}

pub fn attempts_knob(lang: Lang) -> Knob {
    Knob::numeric(lang.translate(Text::RequestsKnobAttempts), 1.0, &[2.0, 3.0, 4.0], |count| {
        KnobChoice::new(
            format_trimmed(count, 0),
            "policies.retry",
            format!("{{fixed: {{attempts: {}}}}}", format_trimmed(count, 0)),
        )
    })
}
