//! The knob (adjustable setting) of the load balancing picture: a parameter of a self-healing rule,
//! the number of choices or workers, early or late binding (a queue per worker, or a central one),
//! or else the balancer.

use super::reason::balancer_name;
use crate::numbers::format_trimmed;
use crate::pictures::{Knob, KnobChoice};
use crate::text::{Lang, Text};
use switchyard_api::dist::Arrivals;
use switchyard_api::policy::{Family, Policy, Value};
use switchyard_api::scenario::model::Model;
use switchyard_api::scenario::{Binding, SCENARIO_NODES_MAX};

pub fn knob(model: &Model, lang: Lang) -> Option<Knob> {
    heal_knob(model, lang)
        .or_else(|| late_binding_knob(model, lang))
        .or_else(|| choices_knob(model, lang))
        .or_else(|| {
            // `places` holds the geographic coordinates of regions.
            let presets: &[&str] = if !model.network.places.is_empty() {
                &["geoproximity", "geo", "least_connections"]
            } else if model.nodes.iter().any(|node| node.region.is_some()) {
                &["geo", "priority_failover", "locality_weighted", "least_connections"]
            } else if model.nodes.iter().any(|node| node.weight != 1) {
                &WEIGHTED_BALANCER_PRESETS
            } else {
                &["random", "round_robin", "least_connections", "peak_ewma", "greedy"]
            };
            Some(balancer_knob(model, lang, Text::BalanceBalancer, presets))
        })
}

const WEIGHTED_BALANCER_PRESETS: [&str; 5] = [
    "random",
    "weighted_random",
    "lvs_weighted_round_robin",
    "smooth_weighted_round_robin",
    "weighted_least_request",
];

pub fn balancer_knob(model: &Model, lang: Lang, label: Text, presets: &[&str]) -> Knob {
    let choice = |key: &str| KnobChoice::new(balancer_name(lang, key), "policies.balance", key);
    Knob::categorical(lang.translate(label), model.balance().value.key(), presets, choice)
}

/// Returns a knob for one parameter of the scenario's balancer, which leaves the other parameters
/// unchanged.
pub fn balancer_param_knob(
    model: &Model,
    label: &str,
    param: &str,
    presets: &[f64],
) -> Option<Knob> {
    let policy = model.balance().value;
    let to_json =
        |value| serde_json::to_string(&with_param(policy, param, value)).unwrap_or_default();
    let choice =
        |value| KnobChoice::new(format_trimmed(value, 2), "policies.balance", to_json(value));
    Some(Knob::numeric(label, value_of(policy, param)?, presets, choice))
}

/// Returns the numeric parameter `param` of a policy of any family `F`, such as balancers or
/// healing rules.
fn value_of<F: Family>(policy: &Policy<F>, param: &str) -> Option<f64> {
    match policy.values().0.get(policy.entry().params.iter().position(|it| it.key == param)?)? {
        Value::Integer(value) => Some(*value as f64),
        Value::Real(value) => Some(*value),
        _ => None,
    }
}

/// Returns `policy` with `param` set to `value`. A parameter accepts either integers or reals, so
/// both are tried.
fn with_param<F: Family>(policy: &Policy<F>, param: &str, value: f64) -> Policy<F> {
    let mut policy = policy.clone();
    let _ = policy
        .set(param, Value::Real(value))
        .or_else(|_| policy.set(param, Value::Integer(value as i64)));
    policy
}

fn heal_knob(model: &Model, lang: Lang) -> Option<Knob> {
    let rules = &model.policies.heal;
    rules.0.iter().enumerate().find_map(|(index, rule)| {
        let (label, param, presets): (_, _, &[f64]) = match rule.key() {
            "migrate" => (Text::BalanceKnobMigrationGap, "gap", &[2.0, 4.0, 8.0, 16.0]),
            "canary" => (Text::BalanceKnobCanaryShare, "percent", &[5.0, 20.0, 50.0, 90.0]),
            _ => (Text::BalanceKnobEjected, "max_percent", &[0.0, 20.0, 50.0, 100.0]),
        };
        let choice = |value| {
            let mut rules = rules.clone();
            let number = format_trimmed(value, 1);
            rules.0[index] = with_param(rule, param, value);
            let shown = if param == "gap" {
                number
            } else {
                lang.translate_with(Text::BalancePercent, &[&number])
            };
            KnobChoice::new(
                shown,
                "policies.heal",
                serde_json::to_string(&rules).unwrap_or_default(),
            )
        };
        Some(Knob::numeric(lang.translate(label), value_of(rule, param)?, presets, choice))
    })
}

fn choices_knob(model: &Model, lang: Lang) -> Option<Knob> {
    let worker_count =
        model.nodes.iter().map(|node| f64::from(node.count)).sum::<f64>().clamp(4.0, 100.0);
    (model.balance().value.key() == "power_of_d_choices").then(|| {
        balancer_param_knob(
            model,
            lang.translate(Text::BalanceKnobChoices),
            "choices",
            &[1.0, 2.0, 3.0, worker_count],
        )
    })?
}

/// Returns the knob for a scenario with a central queue: the number of workers if the load
/// fluctuates, and otherwise the choice between one queue and many.
fn late_binding_knob(model: &Model, lang: Lang) -> Option<Knob> {
    if *model.binding().value != Binding::Late {
        return None;
    }

    let load_fluctuates = model.sources().any(|it| {
        matches!(
            it.arrivals.as_ref(),
            Some(Arrivals::Table(_) | Arrivals::Bursty { .. } | Arrivals::Diurnal { .. })
        )
    });
    if load_fluctuates
        && let [nodes] = &model.nodes[..]
        && (2..=SCENARIO_NODES_MAX / 2).contains(&usize::from(nodes.count))
    {
        let current = f64::from(nodes.count);
        let choice = |count| {
            KnobChoice::new(format_trimmed(count, 0), "nodes.0.count", format_trimmed(count, 0))
        };
        let presets = [current + (current / 4.0).floor(), (current * 1.5).ceil(), current * 2.0];
        return Some(Knob::numeric(lang.translate(Text::Workers), current, &presets, choice));
    }

    let choice = |key: &str| {
        let label = if key == "late" { Text::BalanceKnobLate } else { Text::BalanceKnobEarly };
        KnobChoice::new(lang.translate(label), "policies.binding", key)
    };
    (model.policies.place.key() == "balancer"
        && model.sources().all(|source| source.keys().is_none()))
    .then(|| {
        Knob::categorical(
            lang.translate(Text::BalanceKnobQueues),
            "late",
            &["late", "early"],
            choice,
        )
    })
}
