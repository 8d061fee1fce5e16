//! Notes on backlogs that do not drain: one that added replicas cannot take over, and one of
//! asynchronous calls, which no waiting caller slows down.
//!
//! Both compare the work that a tier is offered with its cores. Calls behind a cache are left out,
//! because the hit ratio is known only after the run.

use super::{Context, Note};
use crate::{Input, RateTable, ScaleMetric, ServiceSpec, TierSetup};
use switchyard_text::message;

pub(super) fn notes(cx: &Context, notes: &mut Vec<Note>) {
    let peak_loads = offered_loads(cx, peak_rate);
    let lasting_loads = offered_loads(cx, lasting_rate);
    let mut is_consumer = vec![false; cx.tiers.tiers.len()];
    for call in cx.graph.stages.iter().flatten().flatten() {
        is_consumer[cx.tiers.tier_of[call.callee]] |= call.is_async;
    }
    for (index, tier) in cx.tiers.tiers.iter().enumerate() {
        notes.extend(idle_replicas(cx, tier, peak_loads[index]));
        if is_consumer[index] && !sheds_load(cx, tier) {
            notes.extend(endless_backlog(cx, tier, lasting_loads[index]));
        }
    }
}

/// Returns the cores that each tier's requests would keep busy, at the arrival rates `rate_of`.
fn offered_loads(cx: &Context, rate_of: fn(&Context, usize) -> Option<f64>) -> Vec<f64> {
    let mut rates: Vec<f64> = cx.sources().map(|index| rate_of(cx, index).unwrap_or(0.0)).collect();
    for (caller, callee, probability) in cx.graph.flows(cx.scenario) {
        rates[callee] += rates[caller] * probability.unwrap_or(0.0);
    }
    let mut loads = vec![0.0; cx.tiers.tiers.len()];
    for (index, rate) in rates.into_iter().enumerate() {
        let source = &cx.scenario.workload[index];
        let work = source.service.as_ref().map_or(0.0, |service| service.mean().as_secs_f64());
        loads[cx.tiers.tier_of[index]] += rate * work * source.cpu.unwrap_or(1.0);
    }
    loads
}

fn peak_rate(cx: &Context, index: usize) -> Option<f64> {
    let source = &cx.scenario.workload[index];
    source.rate_table().map(RateTable::peak_rate).or(source.mean_rate(cx.scenario.until))
}

/// Returns the rate that the source at `index` keeps until the end of the run.
fn lasting_rate(cx: &Context, index: usize) -> Option<f64> {
    let source = &cx.scenario.workload[index];
    match source.rate_table() {
        _ if source.limit.is_some() || source.end.is_some() => None,
        Some(table) => table.rows.last().map(|row| row.rate),
        None => source.mean_rate(cx.scenario.until),
    }
}

fn replica_cores(service: &ServiceSpec) -> f64 {
    service.limits.cpu.unwrap_or_else(|| service.requests.cpu.unwrap_or(1.0).max(1.0))
}

/// Returns a note if an autoscaler follows a backlog that builds up on the initial replicas.
fn idle_replicas(cx: &Context, tier: &TierSetup, load: f64) -> Option<Note> {
    let scaler = tier.scaler(cx.scenario)?;
    let service = &cx.scenario.services[tier.service?.index()];
    let source = usize::from(tier.sources[0]);
    let cores = f64::from(service.replicas.max(scaler.min)) * replica_cores(service);
    let has_backlog = load > cores || cx.scenario.workload[source].tasks.len() > scaler.max.into();
    let follows_backlog = matches!(scaler.metric, ScaleMetric::Backlog | ScaleMetric::TotalBacklog);
    (has_backlog && follows_backlog && !tier.has_shared_queue).then(|| {
        let reason = message!(
            "queued requests stay on their replica, so added replicas do not help with the \
             backlog; for consumers of one queue, set binding: late on this class",
            "已排队的请求不会换副本，所以新增的副本无法分担积压；\
             如果各副本消费的是同一个队列，请给这个类别设置 binding: late"
        );
        Note::surprise(&format!("workload.{source}"), reason)
    })
}

/// Returns whether some setting may refuse or withdraw the requests of `tier`.
fn sheds_load(cx: &Context, tier: &TierSetup) -> bool {
    tier.queue_limit.or(cx.policies.queue_limit).is_some()
        || cx.policies.client.is_some_and(|client| client.cancel || client.propagate)
        || cx.policy_uses.iter().any(|used| ["admit", "guard"].contains(&used.family))
        || cx.scenario.workload[usize::from(tier.sources[0])].patience.is_some()
}

/// Returns a note if `load` exceeds the most cores that `tier` can have.
fn endless_backlog(cx: &Context, tier: &TierSetup, load: f64) -> Option<Note> {
    let grows = |input: &Input| matches!(input, Input::AddNode(_) | Input::Scale { .. });
    if !cx.scenario.pools().is_empty() || cx.steps.iter().any(|(_, input)| grows(input)) {
        return None;
    }

    let specs: Vec<_> = cx.scenario.worker_specs().collect();
    let workers = tier.workers(cx.node_index());
    let nodes = workers.iter().map(|worker| specs[*worker]);
    let sources = tier.sources.iter().map(|source| &cx.scenario.workload[usize::from(*source)]);
    let cores_per_thread = sources.filter_map(|source| source.cpu).fold(1.0, f64::max);
    let thread_cores = tier.threads.map_or(f64::INFINITY, f64::from) * cores_per_thread;
    let cores: f64 = match tier.service.map(|service| &cx.scenario.services[service.index()]) {
        None => nodes.map(|node| node.cpu.min(thread_cores) * node.speed).sum(),
        Some(service) => {
            let size = match tier.threads {
                Some(_) => service.limits.cpu.unwrap_or(thread_cores).min(thread_cores),
                None => replica_cores(service),
            };
            let fastest = nodes.fold(0.0, |max, node| (node.cpu.min(size) * node.speed).max(max));
            fastest * tier.replicas_max(cx.scenario, cx.node_index()) as f64
        }
    };

    (cores > 0.0 && load > cores).then(|| {
        let percent = (100.0 * load / cores + 0.5) as u64;
        let reason = message!(
            "this tier is offered {percent} % of the work that it can do, so its backlog of async \
             calls grows without bound; add replicas, or set queue_limit on this class",
            "这一层收到的工作量是其处理能力的 {percent}%，异步调用的积压会无限增长；\
             请增加副本，或给这个类别设置 queue_limit"
        );
        Note::surprise(&format!("workload.{}", tier.sources[0]), reason)
    })
}
