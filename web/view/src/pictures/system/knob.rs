//! The knob of a system: the replicas of a design's innermost tier, or the setting that a scenario
//! is about.

use crate::builder::Fault;
use crate::numbers::format_duration;
use crate::pictures::knob::is_design;
use crate::pictures::requests::knob::{attempts_knob, numeric, policy_knob, retry_knob};
use crate::pictures::{Knob, KnobChoice};
use crate::text::{Lang, Text};
use switchyard_api::policy::Value;
use switchyard_api::scenario::{CallGraph, RunConfig, Scenario, Source};

pub fn knob(config: &RunConfig, lang: Lang) -> Option<Knob> {
    let scenario = &config.scenario;
    if is_design(scenario)
        && let Some(knob) = replicas_knob(config, lang)
    {
        return Some(knob);
    }
    policy_knob(scenario, lang)
        .or_else(|| control_nodes_knob(scenario, lang))
        .or_else(|| pool_knob(config, lang))
        .or_else(|| cache_knob(config, lang))
        .or_else(|| consumers_knob(config, lang))
        .or_else(|| retry_knob(scenario, lang))
        .or_else(|| scenario.policies.client.map(|_| deadline_propagation_knob(scenario, lang)))
        .or_else(|| Some(attempts_knob(lang)))
}

/// Returns a knob for the replicas of the tier at the end of the longest chain of calls.
fn replicas_knob(config: &RunConfig, lang: Lang) -> Option<Knob> {
    let depths = CallGraph::new(&config.scenario, &config.additions).ok()?.depths;
    let (source, _) =
        config.scenario.workload.iter().zip(depths).max_by_key(|(_, depth)| *depth)?;
    group_knob(config, source, &lang.translate_with(Text::SystemKnobReplicas, &[&source.class]))
}

/// Returns a knob for the number of nodes that serve the first asynchronous call.
fn consumers_knob(config: &RunConfig, lang: Lang) -> Option<Knob> {
    let mut calls = config.additions.workload.iter().flat_map(|added| &added.calls);
    let class = &calls.find(|call| call.is_async)?.class;
    let source = config.scenario.workload.iter().find(|source| source.class == *class)?;
    group_knob(config, source, lang.translate(Text::RequestsKnobConsumers))
}

/// Returns a knob for the size of the node group of `source`. It keeps the targets of faults.
fn group_knob(config: &RunConfig, source: &Source, label: &str) -> Option<Knob> {
    let nodes = &config.scenario.nodes;
    let name = source.nodes.first()?;
    let group = nodes.iter().position(|group| group.name.as_ref() == Some(name))?;
    let count = nodes[group].count;
    let replica_number =
        |fault: &Fault| fault.node.strip_prefix(name.as_str())?.parse::<u16>().ok();
    let fewest = Fault::all(config).iter().filter_map(replica_number).max().unwrap_or(1);
    let presets = [f64::from(fewest.min(count)), (2.0 * f64::from(count)).max(8.0)];
    numeric(label, &format!("nodes.{group}.count"), &Value::Integer(count.into()), &presets)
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

fn deadline_propagation_knob(scenario: &Scenario, lang: Lang) -> Knob {
    let client = scenario.policies.client.unwrap_or_default();
    let label = lang.translate_with(
        Text::RequestsDeadline,
        &[&client.deadline.or(client.timeout).map(format_duration).unwrap_or_default()],
    );
    let names = [Text::NotPropagated, Text::DeadlinePropagation].map(|it| lang.translate(it));
    switch_knob(label.trim(), "policies.client.propagate", client.propagate, names)
}

/// Returns a knob for the boolean at `path`, with the names of its two values.
fn switch_knob(label: &str, path: &str, is_on: bool, [off, on]: [&str; 2]) -> Knob {
    Knob::categorical(label, &is_on.to_string(), &["false", "true"], |value| {
        KnobChoice::new(if value == "true" { on } else { off }, path, value)
    })
}
