//! Solvers for exercises on version vectors, quorums and a lock with leases. Each takes one
//! exercise (`case`) as JSON.

use super::histories::is_write;
use super::json_input::{HistoryInput as _, JsonInput};
use crate::store::lock::{Lock, Resource};
use crate::store::quorum::{Quorum, Repair, TimestampedValue};
use crate::store::version_vector::{Clock, Siblings, SupersedeRule};
use serde_json::{Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_json::Problem;

/// Maximum number of puts. Each put can read all earlier puts and have a clock entry for each of
/// them.
const PUTS_MAX: usize = 300;
/// Maximum number of nodes. Each step can copy its value to every node.
const NODES_MAX: usize = 100;
const STEPS_MAX: usize = 2_000;

pub(super) fn version_vectors(case: &JsonInput) -> Result<Json, Problem> {
    // The concurrent versions of one key, under dotted or plain version vectors.
    let mut key = Siblings::new(if case.field_or_null("dotted")?.flag_or_false()? {
        SupersedeRule::Dotted
    } else {
        SupersedeRule::Plain
    });

    let mut clocks: BTreeMap<&str, Clock> = BTreeMap::new();
    for put in case.field_or_null("puts")?.items_at_most(PUTS_MAX)? {
        let [value, node, read] = put.tuple()?;
        let mut causal_context = Clock::default();
        for read in read.items_at_most(PUTS_MAX)? {
            causal_context.merge(
                clocks
                    .get(read.as_short_text()?)
                    .ok_or_else(|| read.mismatch("a value that was put before"))?,
            );
        }

        let name = value.as_short_text()?;
        let clock = key.put(value.to_value(), node.as_short_text()?, &causal_context);
        if clocks.insert(name, clock).is_some() {
            return Err(value.mismatch("a value that is put once"));
        }
    }

    let siblings: BTreeSet<_> = key.versions().iter().map(|version| &version.value).collect();
    let clocks: BTreeMap<_, _> =
        clocks.into_iter().map(|(value, clock)| (value, clock.0)).collect();
    Ok(json!({"clocks": clocks, "siblings": siblings}))
}

pub(super) fn quorum(case: &JsonInput) -> Result<Json, Problem> {
    let nodes_input = case.field_or_null("nodes")?;
    let nodes: Vec<_> = nodes_input
        .items_at_most(NODES_MAX)?
        .iter()
        .map(JsonInput::as_short_text)
        .collect::<Result<_, _>>()?;
    if nodes.iter().collect::<BTreeSet<_>>().len() < nodes.len() {
        return Err(nodes_input.mismatch("each node once"));
    }

    let size = |name| {
        let size = case.field_or_null(name)?;
        let within = usize::try_from(size.as_unsigned()?)
            .ok()
            .filter(|size| (1..=nodes.len()).contains(size));
        within.ok_or_else(|| size.mismatch(&format!("a whole number from 1 to {}", nodes.len())))
    };
    let reached_nodes = |list: &JsonInput| -> Result<BTreeSet<_>, Problem> {
        let node_index = |node: &JsonInput| {
            nodes
                .iter()
                .position(|name| node.value() == name)
                .ok_or_else(|| node.mismatch("a node"))
        };
        list.items()?.iter().map(node_index).collect()
    };

    let mut store = Quorum::new(nodes.len(), size("r")?, size("w")?);
    let mut acknowledged = Vec::new();
    let mut reads = Vec::new();
    for step in case.field_or_null("steps")?.items_at_most(STEPS_MAX)? {
        // A write has a value, a timestamp and the nodes that it reaches. A read has the nodes and
        // a flag for read repair.
        let [verb, first, second, third] = step.tuple()?;
        if is_write(&verb)? {
            let value = if first.value().is_number() {
                first.to_value()
            } else {
                first.as_short_text()?.into()
            };
            let version = TimestampedValue { timestamp: second.as_whole_number()?, value };
            acknowledged.push(store.write(&version, &reached_nodes(&third)?).is_ok());
        } else {
            let repair = if second.flag_or_false()? { Repair::WriteBack } else { Repair::None };
            let read = store.read(&reached_nodes(&first)?, repair);
            reads.push(
                read.map_or(json!("failed"), |latest| json!(latest.map(|latest| latest.value))),
            );
        }
    }

    let values =
        store.replicas().iter().map(|replica| replica.as_ref().map(|latest| &latest.value));
    let stores: BTreeMap<_, _> = nodes.iter().zip(values).collect();
    Ok(
        json!({"acknowledged": acknowledged, "reads": reads, "stores": stores, "overlap": store.overlaps()}),
    )
}

pub(super) fn lock(case: &JsonInput) -> Result<Json, Problem> {
    let mut lock = Lock::new(case.field_or_null("ttlMs")?.as_unsigned()?);
    // The resource that the lock protects either rejects outdated fencing tokens or trusts every
    // write.
    let mut resource = if case.field_or_null("fencing")?.as_flag()? {
        Resource::Fenced(0)
    } else {
        Resource::Trusting
    };

    let mut tokens = BTreeMap::new();
    let mut results = Vec::new();
    let mut last_ms = 0;
    for step in case.field_or_null("steps")?.items()? {
        let [time, client, verb] = step.tuple()?;
        let now_ms = time.as_unsigned()?;
        let client = client.required_value("a client")?;
        if now_ms < std::mem::replace(&mut last_ms, now_ms) {
            return Err(time.mismatch("a time that is not before the last"));
        }

        results.push(match verb.as_text()? {
            "acquire" => {
                let token = lock.acquire(now_ms, client.clone());
                if let Some(token) = token {
                    tokens.insert(client, token);
                }
                json!(token)
            }
            "renew" => json!(lock.renew(now_ms, client)),
            "release" => json!(lock.release(now_ms, &client)),
            "write" => json!(resource.write(tokens.get(&client).copied().unwrap_or(0))),
            _ => return Err(verb.mismatch("acquire, renew, release or write")),
        });
    }
    Ok(json!({"results": results}))
}
