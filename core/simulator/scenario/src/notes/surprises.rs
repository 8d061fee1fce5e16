//! Notes on settings of a service that work differently from what most authors expect. Each names
//! the way to get the expected behaviour.

use super::{Context, Note};
use crate::{Binding, Input, OnCrash, ServiceTime, TierSetup};
use std::collections::BTreeSet;
use switchyard_base::order::CollectOrdered;
use switchyard_text::message;

/// The ratio of an extrapolated service time to the highest measured one that gets a note.
const SURPRISING_TAIL_RATIO: f64 = 10.0;

pub(super) fn notes(cx: &Context, notes: &mut Vec<Note>) {
    note_global_limits(cx, notes);
    notes.extend(cx.tiers.tiers.iter().find_map(|tier| skipped_queues(cx, tier)));
    notes.extend(undetected_crash(cx));
    notes.extend(separate_pools(cx));
    notes.extend(unqueued_async_call(cx));
    let first_sources = cx.scenario.first_sources();
    for index in cx.sources() {
        let first = first_sources[cx.scenario.workload[index].class.as_str()];
        if index == first {
            notes.extend(concurrency(cx, index));
        }
        if cx.scenario.calls_origin(index) == index {
            notes.extend(miss_of_read_through(cx, index));
        }
        notes.extend(unbounded_tail(cx, index));
    }
}

/// Adds a note for `policies.admit` and `policies.guard` if they also limit calls, and no class's
/// own setting shows that this is known.
fn note_global_limits(cx: &Context, notes: &mut Vec<Note>) {
    if cx.graph.stages.iter().all(Vec::is_empty) {
        return;
    }

    let keys = &cx.tiers.keys;
    let has_own_admit = keys.iter().any(|keys| keys.admit.is_some());
    let has_own_guard = keys.iter().any(|keys| keys.guard.is_some());
    // Backpressure and retry budgets are meant for every hop.
    let is_limit =
        |key: &str| !["none", "backpressure"].contains(&key) && !key.ends_with("_budget");
    for (family, has_own) in [("admit", has_own_admit), ("guard", has_own_guard)] {
        let limit = cx.policy_uses.iter().find(|used| used.family == family && is_limit(used.key));
        if !has_own && let Some(limit) = limit {
            let reason = message!(
                "this applies to the calls between tiers as well as to clients' requests; to \
                 limit one tier, set {family} on its class instead",
                "它既作用于客户端的请求，也作用于各层之间的调用；如果只想限制某一层，请改在该层的类别上设置 {family}"
            );
            notes.push(Note::surprise(&limit.path, reason));
        }
    }
}

/// Returns a note if a random balancer, which suggests independent servers, meets a queue limit.
fn skipped_queues(cx: &Context, tier: &TierSetup) -> Option<Note> {
    tier.queue_limit.or(cx.policies.queue_limit)?;
    let is_surprising = tier.balance.as_ref().unwrap_or(&cx.policies.balance).key() == "random"
        && cx.tiers.binding == Binding::Early
        && !tier.has_shared_queue
        && tier.replicas_max(cx.scenario, cx.node_index()) > 1;
    is_surprising.then(|| {
        let reason = message!(
            "the balancer passes over full queues, so queue_limit rejects a task only when all \
             are full; for servers that refuse independently, give each its own source with nodes",
            "负载均衡器会跳过已满的队列，所以只有队列全满时 queue_limit 才会拒绝任务；\
             如果要让各服务器独立拒绝，请用 nodes 给每台服务器单独设置任务来源"
        );
        Note::surprise(&format!("workload.{}", tier.sources[0]), reason)
    })
}

/// Returns a note if the scenario crashes a replica, and requests keep failing there because no
/// failure detector tells the balancer. A crash that a user causes during the run gets no note.
fn undetected_crash(cx: &Context) -> Option<Note> {
    if cx.has_detector || cx.tiers.binding != Binding::Early {
        return None;
    }

    let mut crashed = BTreeSet::new();
    for step in &cx.scenario.script {
        if let Input::Crash(target) = &step.input {
            crashed.extend(cx.node_index().select(target).iter().copied().map(usize::from));
        }
    }
    if crashed.is_empty() {
        return None;
    }

    let calls = cx.graph.stages.iter().flatten().flatten();
    let callees: BTreeSet<usize> = calls.map(|call| call.callee).collect_ordered();
    let keeps_failing = |source: usize| {
        let tier = cx.tiers.of_source(source);
        let fails_on_crash =
            callees.contains(&source) || cx.tiers.keys[source].on_crash == Some(OnCrash::Fail);
        if !fails_on_crash || tier.has_shared_queue || tier.service.is_some() {
            return false;
        }
        // A detector helps only if the balancer has another replica to choose.
        let workers = tier.workers(cx.node_index());
        workers.len() > 1 && workers.iter().any(|worker| crashed.contains(worker))
    };

    cx.sources().any(keeps_failing).then(|| {
        let line = "detect: {heartbeat: 100ms, timeout: 300ms}";
        let reason = message!(
            "there is no failure detector, so the balancer keeps sending requests to a crashed \
             replica, where they fail; to model health checks, add this under policies: {line}",
            "没有故障检测器，负载均衡器会继续把请求发给已宕机的副本，这些请求都会失败；\
             如果要模拟健康检查，请在 policies 下添加 {line}"
        );
        Note::surprise("policies.detect", reason)
    })
}

/// Returns a note if a call has a pool of its own, although its replica makes other calls to the
/// same tier.
fn separate_pools(cx: &Context) -> Option<Note> {
    let calls_of = |source: usize| {
        cx.graph.stages[source].iter().flatten().filter(|call| !cx.tiers.is_message(call))
    };
    let class_of = |source: usize| &cx.scenario.workload[source].class;

    for source in cx.sources() {
        for call in calls_of(source).filter(|call| call.connections.is_some()) {
            let callee = call.callee;
            // The sources of one class share the pool of the call at one position.
            let has_other_call = |other: usize| {
                calls_of(other).any(|it| {
                    cx.tiers.tier_of[it.callee] == cx.tiers.tier_of[callee]
                        && (class_of(other), it.position) != (class_of(source), call.position)
                })
            };
            let mut endpoints = cx.tiers.of_source(source).sources.iter();
            if cx.tiers.of_source(callee).pool.is_none()
                && endpoints.any(|other| has_other_call(usize::from(*other)))
            {
                let reason = message!(
                    "this pool serves this call alone, and not the replica's other calls to the \
                     same tier; for one shared pool, replace connections by workload.{callee}.pool",
                    "这个连接池只供这一次调用使用，副本对同一层的其他调用并不使用它；\
                     如果要共用一个连接池，请把 connections 换成 workload.{callee}.pool"
                );
                let path = format!("workload.{source}.calls.{}.connections", call.position);
                return Some(Note::surprise(&path, reason));
            }
        }
    }
    None
}

/// Returns a note if the clients' default timeout or deadline applies to an asynchronous call,
/// because no shared queue takes it over.
fn unqueued_async_call(cx: &Context) -> Option<Note> {
    let client = cx.policies.client?;
    let mut calls = cx.graph.stages.iter().flatten().flatten();
    let call = calls.find(|call| {
        let has_default_timeout =
            client.timeout.is_some() && cx.scenario.workload[call.callee].timeout.is_none();
        call.is_async
            && !cx.tiers.is_message(call)
            && (has_default_timeout || client.deadline.is_some())
    })?;
    let reason = message!(
        "policies.client also limits the time of async calls to this class, including their wait; \
         for a message queue, set binding: late on this class",
        "policies.client 也会限制对这个类别的异步调用的时间，排队时间同样计算在内；\
         如果要模拟消息队列，请给这个类别设置 binding: late"
    );
    Some(Note::surprise(&format!("workload.{}", call.callee), reason))
}

/// Returns a note if a small CPU request is read as a replica with one thread.
fn concurrency(cx: &Context, index: usize) -> Option<Note> {
    let tier = cx.tiers.of_source(index);
    let demand = cx.scenario.workload[index].cpu.unwrap_or(1.0);
    let service = &cx.scenario.services[tier.service?.index()];
    if tier.threads.is_some() || service.limits.cpu.is_some() || service.requests.cpu? >= demand {
        return None;
    }

    let reason = message!(
        "{:?} has neither threads nor a CPU limit, and requests less CPU than one request holds, \
         so each replica is taken as single-threaded; for more, set threads on this class",
        "“{}”既没有 threads 也没有 CPU 上限，CPU 请求量又小于单个请求所占的核心，所以每个副本按单线程处理；\
         如果要并发处理，请给这个类别设置 threads",
        service.name
    );
    Some(Note::surprise(&format!("workload.{index}"), reason))
}

/// Returns a note if a call waits for the miss of a cache that fetches missing keys itself.
fn miss_of_read_through(cx: &Context, index: usize) -> Option<Note> {
    let calls = cx.graph.stages[index].concat();
    let written = cx.scenario.calls_of(index);
    let never_misses = |position: usize| {
        // A read-through cache passes on the miss of a cache that it asks in turn.
        let fetches = &cx.graph.stages[calls[position].callee];
        !written[position].optional
            && !fetches.is_empty()
            && fetches.iter().flatten().all(|call| cx.tiers.keys[call.callee].cache.is_none())
    };
    let call = calls.iter().find(|call| call.on_miss.is_some_and(never_misses))?;
    let reason = message!(
        "this call is never made while the cache works, because a cache with calls fetches a missing \
         key itself; remove either the cache's calls or this call",
        "只要缓存正常，这次调用就不会发生，因为设置了 calls 的缓存会自己取回缺失的键；请去掉缓存的 calls，或去掉这次调用"
    );
    Some(Note::surprise(&format!("workload.{index}.calls.{}.on_miss", call.position), reason))
}

fn unbounded_tail(cx: &Context, index: usize) -> Option<Note> {
    let ratio =
        cx.scenario.workload[index].service.as_ref().and_then(ServiceTime::unbounded_tail_ratio);
    let ratio = ratio.filter(|ratio| *ratio >= SURPRISING_TAIL_RATIO)? as u64;
    let reason = message!(
        "the tail has no bound, and 1 task in a million takes over {ratio} times the highest \
         percentile; set max to the longest time that can occur",
        "分布的尾部没有上限，每一百万个任务中就有一个的耗时超过最高百分位数的 {ratio} 倍；\
         请用 max 写明可能出现的最长耗时"
    );
    Some(Note::surprise(&format!("workload.{index}.service.percentiles"), reason))
}
