//! The knob of a system: the replicas of a design's innermost tier, or the setting that a scenario
//! is about.

use crate::builder::Fault;
use crate::numbers::{format_duration, format_trimmed};
use crate::pictures::knob::is_design;
use crate::pictures::requests::knob::{attempts_knob, numeric, policy_knob, retry_knob};
use crate::pictures::{Knob, KnobChoice};
use crate::text::{Lang, Text};
use switchyard_api::policy::Value;
use switchyard_api::scenario::model::{Model, PolicyKey, SourceModel};

pub fn knob(model: &Model, lang: Lang) -> Option<Knob> {
    if is_design(model)
        && let Some(knob) = replicas_knob(model, lang)
    {
        return Some(knob);
    }
    policy_knob(model, lang)
        .or_else(|| control_nodes_knob(model, lang))
        .or_else(|| pool_knob(model, lang))
        .or_else(|| cache_knob(model, lang))
        .or_else(|| consumers_knob(model, lang))
        .or_else(|| retry_knob(model, lang))
        .or_else(|| model.client().map(|_| deadline_propagation_knob(model, lang)))
        .or_else(|| Some(attempts_knob(lang)))
}

/// Returns a knob for the replicas of the tier at the end of the longest chain of calls.
fn replicas_knob(model: &Model, lang: Lang) -> Option<Knob> {
    let depths = &model.call_graph().depths;
    let (source, _) = model.sources().zip(depths).max_by_key(|(_, depth)| *depth)?;
    group_knob(model, source, &lang.translate_with(Text::SystemKnobReplicas, &[&source.class]))
}

/// Returns a knob for the number of nodes that serve the first asynchronous call.
fn consumers_knob(model: &Model, lang: Lang) -> Option<Knob> {
    let mut calls = model.sources().flat_map(|source| source.calls());
    let class = &calls.find(|call| call.is_async)?.class;
    let source = model.source_of_class(class)?;
    group_knob(model, source, lang.translate(Text::RequestsKnobConsumers))
}

/// Returns a knob for the size of the node group of `source`. It keeps the targets of faults.
fn group_knob(model: &Model, source: SourceModel, label: &str) -> Option<Knob> {
    let nodes = &model.nodes;
    let name = source.tier().nodes.first()?;
    let group = nodes.iter().position(|group| group.name.as_ref() == Some(name))?;
    let count = nodes[group].count;
    let replica_number =
        |fault: &Fault| fault.node.strip_prefix(name.as_str())?.parse::<u16>().ok();
    let fewest = Fault::from_script(&model.script)
        .iter()
        .map(|(fault, _)| fault)
        .filter_map(replica_number)
        .max()
        .unwrap_or(1);
    let presets = [f64::from(fewest.min(count)), (2.0 * f64::from(count)).max(8.0)];
    numeric(label, &format!("nodes.{group}.count"), &Value::Integer(count.into()), &presets)
}

fn control_nodes_knob(model: &Model, lang: Lang) -> Option<Knob> {
    let control = model.control.as_ref()?;
    let (_, count) = control.params().find(|(param, _)| param.key == "nodes")?;
    let path = format!("control.{}.nodes", control.key());
    numeric(lang.translate(Text::RequestsKnobControlNodes), &path, count, &[3.0, 5.0, 7.0])
}

/// Returns a knob for the size of the first connection pool.
fn pool_knob(model: &Model, lang: Lang) -> Option<Knob> {
    model.sources().find_map(|source| {
        let calls = source.calls();
        let (key, size) = match calls.iter().position(|call| call.connections.is_some()) {
            Some(call) => (format!("calls.{call}.connections"), calls[call].connections?),
            None => ("pool".to_owned(), source.tier().pool?),
        };
        numeric(
            lang.translate(Text::RequestsKnobConnections),
            &source.path(&key),
            &Value::Integer(size.into()),
            &[2.0, 8.0, 16.0],
        )
    })
}

/// Returns a knob that protects the class behind the first read-through cache: its queue limit if
/// it has one, and otherwise the coalescing of misses.
fn cache_knob(model: &Model, lang: Lang) -> Option<Knob> {
    let (source, cache, call) = model
        .sources()
        .find_map(|source| Some((source, source.cache()?, source.calls().first()?)))?;
    let callee = model.source_of_class(&call.class)?;

    if let Some(&Some(limit)) = callee.queue_limit().overriding() {
        let paths = callee.policy_paths(PolicyKey::QueueLimit);
        let choice = |limit| {
            let label = format_trimmed(limit, 0);
            let overrides = paths.iter().map(|path| (path.clone(), label.clone())).collect();
            KnobChoice { label, overrides }
        };
        let label = lang.translate(Text::RequestsKnobQueueLimit);
        return Some(Knob::numeric(label, limit.into(), &[2.0, 10.0, 50.0], choice));
    }

    Some(switch_knob(
        lang.translate(Text::RequestsKnobMisses),
        &source.path("cache.coalesce"),
        cache.coalesce,
        [Text::RequestsMissesSeparate, Text::RequestsMissesCoalesced].map(|it| lang.translate(it)),
    ))
}

fn deadline_propagation_knob(model: &Model, lang: Lang) -> Knob {
    let client = model.client().unwrap_or_default();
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
