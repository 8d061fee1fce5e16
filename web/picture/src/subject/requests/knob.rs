//! The knob (the one setting that the user can vary) of the picture of client requests: the main
//! parameter of the scenario's overload protection or of its tiers, or else a choice of
//! protections.

use super::model::consumer_class;
use crate::numbers::{format_duration, format_seconds, format_trimmed};
use crate::subject::{Knob, KnobChoice};
use crate::text::{Lang, Text, param_name, policy_name};
use switchyard::clock::Duration;
use switchyard::policy::{Family, Policy, Value};
use switchyard::retry::{Retry, RetryPolicy};
use switchyard::scenario::{RunConfig, Scenario};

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

pub fn knob(config: &RunConfig, lang: Lang) -> Option<Knob> {
    let scenario = &config.scenario;
    let policies = &scenario.policies;
    let retry = policies.retry.as_ref().filter(|policy| policy.key() != "none");
    let has_call_chain = scenario.workload.iter().any(|source| source.calls.is_some());
    let client = policies.client.unwrap_or_default();
    // A single policy is written without a list, so its path has no index.
    let first_path =
        |family: &str, count: usize| format!("{family}{}", if count > 1 { ".0" } else { "" });
    // Guards are client-side protections, such as retry budgets and circuit breakers.
    let guards = &policies.guard.0;
    let admission_rules = &policies.admit.0;
    let risks_retry_storm = client.timeout.is_some()
        && !has_call_chain
        && retry.is_some_and(|policy| policy.key() == "fixed");
    (retry.and_then(|policy| jitter_knob(lang, policy)))
        .or_else(|| main_param_knob(lang, &first_path("guard", guards.len()), guards.first()?))
        .or_else(|| {
            main_param_knob(
                lang,
                &first_path("admit", admission_rules.len()),
                admission_rules.first()?,
            )
        })
        .or_else(|| control_nodes_knob(scenario, lang))
        .or_else(|| pool_knob(config, lang))
        .or_else(|| cache_knob(config, lang))
        .or_else(|| consumers_knob(config, lang))
        .or_else(|| reaction_time_knob(scenario, lang))
        .or_else(|| risks_retry_storm.then(|| protection_knob(scenario, lang)))
        .or_else(|| main_param_knob(lang, "retry", retry?))
        .or_else(|| {
            (has_call_chain && policies.client.is_some())
                .then(|| deadline_propagation_knob(scenario, lang))
        })
        .or_else(|| Some(attempts_knob(lang)))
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

fn numeric(label: &str, path: &str, value: &Value, presets: &[f64]) -> Option<Knob> {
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
fn reaction_time_knob(scenario: &Scenario, lang: Lang) -> Option<Knob> {
    let (index, step) = scenario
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

fn control_nodes_knob(scenario: &Scenario, lang: Lang) -> Option<Knob> {
    let control = scenario.control.as_ref()?;
    let (_, count) = control.params().find(|(param, _)| param.key == "nodes")?;
    let path = format!("control.{}.nodes", control.key());
    numeric(lang.translate(Text::RequestsKnobControlNodes), &path, count, &[3.0, 5.0, 7.0])
}

/// Returns a knob for the size of the first connection pool.
fn pool_knob(config: &RunConfig, lang: Lang) -> Option<Knob> {
    config.additions.workload.iter().enumerate().find_map(|(source, added)| {
        let call = added.calls.iter().position(|call| call.connections.is_some())?;
        numeric(
            lang.translate(Text::RequestsKnobConnections),
            &format!("workload.{source}.calls.{call}.connections"),
            &Value::Integer(added.calls[call].connections?.into()),
            &[2.0, 8.0, 16.0],
        )
    })
}

/// Returns a knob that protects the class behind the first read-through cache: its queue limit if
/// it has one, and otherwise the coalescing of misses.
fn cache_knob(config: &RunConfig, lang: Lang) -> Option<Knob> {
    let (index, cache, callee) = config
        .sources()
        .enumerate()
        .find_map(|(index, (source, added))| Some((index, added.cache?, source.calls.as_ref()?)))?;
    let callee = config.scenario.workload.iter().position(|source| source.class == *callee)?;
    if let Some(limit) = config.additions.source(callee).queue_limit {
        return numeric(
            lang.translate(Text::RequestsKnobQueueLimit),
            &format!("workload.{callee}.queue_limit"),
            &Value::Integer(limit.into()),
            &[2.0, 10.0, 50.0],
        );
    }
    Some(switch_knob(
        lang.translate(Text::RequestsKnobMisses),
        &format!("workload.{index}.cache.coalesce"),
        cache.coalesce,
        [Text::RequestsMissesSeparate, Text::RequestsMissesCoalesced].map(|it| lang.translate(it)),
    ))
}

/// Returns a knob for the size of the node group that serves the first asynchronous call.
fn consumers_knob(config: &RunConfig, lang: Lang) -> Option<Knob> {
    let Scenario { workload, nodes, .. } = &config.scenario;
    let class = consumer_class(config)?;
    let name = workload.iter().find(|source| source.class == class)?.nodes.first()?;
    let group = nodes.iter().position(|group| group.name.as_ref() == Some(name))?;
    numeric(
        lang.translate(Text::RequestsKnobConsumers),
        &format!("nodes.{group}.count"),
        &Value::Integer(nodes[group].count.into()),
        &[1.0, 8.0],
    )
}

/// Returns a knob for the boolean at `path`, with the names of its two values.
fn switch_knob(label: &str, path: &str, is_on: bool, [off, on]: [&str; 2]) -> Knob {
    Knob::categorical(label, &is_on.to_string(), &["false", "true"], |value| {
        KnobChoice::new(if value == "true" { on } else { off }, path, value)
    })
}

fn protection_knob(scenario: &Scenario, lang: Lang) -> Knob {
    let mut choices = [
        (Text::RequestsNoProtection, "policies.queue", "fcfs"),
        (Text::RequestsBudget, "policies.guard", "{finagle_budget: {reserve: 1}}"),
        (Text::RequestsBreaker, "policies.guard", "{circuit_breaker: {wait: 5s}}"),
        (Text::RequestsShortQueue, "policies.admit", "queue_length"),
        (Text::RequestsNewestFirst, "policies.queue", "lifo"),
    ]
    .map(|(name, path, value)| KnobChoice::new(lang.translate(name), path, value));
    // Choice 4 is LIFO. If it is in force, choices 1 to 3 must also switch the queue back to FCFS.
    let chosen = if scenario.policies.queue.key() == "lifo" { 4 } else { 0 };
    if chosen > 0 {
        choices[1..4].iter_mut().for_each(|choice| {
            choice.overrides.push(("policies.queue".to_owned(), "fcfs".to_owned()))
        });
    }
    choices[chosen].overrides.clear();
    Knob {
        label: lang.translate(Text::RequestsProtection).to_owned(),
        choices: choices.into(),
        chosen,
        is_numeric: false,
    }
}

fn deadline_propagation_knob(scenario: &Scenario, lang: Lang) -> Knob {
    let client = scenario.policies.client.unwrap_or_default();
    let label = lang.translate_with(
        Text::RequestsDeadline,
        &[&client.deadline.or(client.timeout).map(format_duration).unwrap_or_default()],
    );
    let names = [Text::NotPropagated, Text::DeadlinePropagation].map(|it| lang.translate(it));
    switch_knob(label.trim(), "policies.client.propagate", client.propagate, names)
}

fn attempts_knob(lang: Lang) -> Knob {
    Knob::numeric(lang.translate(Text::RequestsKnobAttempts), 1.0, &[2.0, 3.0, 4.0], |count| {
        KnobChoice::new(
            format_trimmed(count, 0),
            "policies.retry",
            format!("{{fixed: {{attempts: {}}}}}", format_trimmed(count, 0)),
        )
    })
}
