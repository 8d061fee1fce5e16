//! Notes on the keys of tiers, caches and calls that have no effect.

use super::fields::Section;
use super::{Context, Note, OVERRIDDEN_REASON};
use crate::model::PolicyKey;
use crate::{Input, ResolvedCall, Source};
use switchyard_base::ids::ServiceId;
use switchyard_text::{Phrase, phrase};

const NO_CALLS: Phrase = phrase!("this source calls no other", "这个任务来源不调用其他类别");

pub(super) fn notes(cx: &Context, notes: &mut Vec<Note>) {
    let mut root = Section { path: String::new(), notes };
    root.note_if(
        "policies.queue_limit",
        cx.policies.queue_limit.is_some() && cx.tiers.is_overridden(PolicyKey::QueueLimit),
        OVERRIDDEN_REASON,
    );
    for index in cx.sources() {
        let section = &mut root.within(&format!("workload.{index}"));
        note_source(cx, section, index);
        note_holding(cx, section, index);
        if cx.scenario.calls_origin(index) == index {
            note_calls(cx, section, index);
        }
    }
    for index in 0..cx.scenario.services.len() {
        note_placed_on(cx, &mut root.within(&format!("services.{index}")), index);
    }
    if cx.tiers.keys.iter().any(|keys| keys.cache.is_some()) {
        note_caches(cx, &mut root);
    }
}

fn has_arrivals(source: &Source) -> bool {
    source.arrivals.is_some() || source.think.is_some() || !source.tasks.is_empty()
}

fn note_source(cx: &Context, section: &mut Section, index: usize) {
    let source = &cx.scenario.workload[index];
    let added = &cx.scenario.workload[index];
    section.note_if(
        "service",
        !has_arrivals(source) && cx.graph.depths[index] == 0,
        phrase!(
            "it has no arrivals, and no source calls it",
            "它没有 arrivals，也没有任务来源调用它"
        ),
    );
    section.note_if(
        "on_crash",
        added.on_crash.is_some() && !can_run_again(cx, index),
        phrase!(
            "this class gets only calls that fail with their replica anyway",
            "这个类别只会被调用，而这些调用在副本宕机时总会失败"
        ),
    );

    let tier = cx.tiers.tier_of[index];
    let uses_pool = |call: &ResolvedCall| {
        cx.tiers.tier_of[call.callee] == tier
            && call.connections.is_none()
            && !cx.tiers.is_message(call)
    };
    section.note_if(
        "pool",
        added.pool.is_some() && !cx.graph.stages.iter().flatten().flatten().any(uses_pool),
        phrase!(
            "no call takes a connection from it: clients, messages and calls with connections do not",
            "没有调用从中取用连接：客户端、消息和设置了 connections 的调用都不使用它"
        ),
    );

    let retries = |owner: Option<usize>| {
        owner.is_none_or(|owner| cx.scenario.workload[owner].class == source.class)
    };
    section.note_if(
        "avoid_failed",
        added.avoid_failed
            && !cx
                .policy_uses
                .iter()
                .any(|used| used.family == "retry" && used.key != "none" && retries(used.source)),
        phrase!("this class has no retry policy", "这个类别没有重试策略"),
    );
}

/// Returns whether the class of the source at `index` gets requests that can run again after a
/// crash: those of clients, and asynchronous calls from a shared queue.
fn can_run_again(cx: &Context, index: usize) -> bool {
    let class = &cx.scenario.workload[index].class;
    let submits = |input: &Input| matches!(input, Input::Submit(task) if task.class == *class);
    let mut calls = cx.graph.stages.iter().flatten().flatten();
    cx.scenario.workload.iter().any(|source| source.class == *class && has_arrivals(source))
        || cx.steps.iter().any(|(_, input)| submits(input))
        || cx.tiers.of_source(index).has_shared_queue
            && calls.any(|call| call.callee == index && call.is_async)
}

/// Notes the first entry of `placed_on` of the service at `index` that its classes may not use.
fn note_placed_on(cx: &Context, section: &mut Section, index: usize) {
    let selectors = cx.tiers.nodes_of_service(ServiceId(index as u16));
    if selectors.is_empty() {
        return;
    }

    let allowed = cx.node_index().select_all(&selectors);
    let is_outside = |name: &String| {
        cx.node_index().select(name).iter().any(|node| !allowed.contains(&usize::from(*node)))
    };
    if let Some(position) = cx.scenario.services[index].placed_on.iter().position(is_outside) {
        let cause = phrase!(
            "the service's containers run only on the nodes of the classes that it serves",
            "服务的容器只在它所处理的类别的 nodes 上运行"
        );
        section.note_if(&format!("placed_on.{position}"), true, cause);
    }
}

fn note_holding(cx: &Context, section: &mut Section, index: usize) {
    if !cx.scenario.workload[index].holds_worker {
        return;
    }
    let tier = cx.tiers.of_source(index);
    let stages = &cx.graph.stages[index];
    let mut queues =
        cx.policy_uses.iter().filter(|used| used.family == "queue" && used.source.is_none());
    let always_shares = match &tier.queue {
        Some(queue) => queue.key() == "processor_sharing",
        None => queues.all(|used| used.key == "processor_sharing"),
    };
    let cause = if stages.is_empty() {
        NO_CALLS
    } else if stages.iter().flatten().all(|call| call.is_async) {
        phrase!("every call is async", "所有调用都是异步的")
    } else if tier.threads.is_some() {
        phrase!("a waiting request holds one of the threads instead", "等待中的请求占用的是线程")
    } else if always_shares {
        phrase!(
            "under processor_sharing no task has a CPU of its own",
            "在 processor_sharing 下，任务并不独占 CPU"
        )
    } else {
        return;
    };
    section.note_if("holds_worker", true, cause);
}

fn note_calls(cx: &Context, section: &mut Section, index: usize) {
    let written = cx.scenario.workload[index].listed_calls();
    for stage in &cx.graph.stages[index] {
        for call in stage {
            let mut section = section.within(&format!("calls.{}", call.position));
            section.note_if(
                "parallel",
                stage.len() == 1 && written.get(call.position).is_some_and(|call| call.parallel),
                phrase!("no call next to it is parallel", "与它相邻的调用都不是并行的"),
            );
            section.note_if(
                "connections",
                call.connections.is_some() && cx.tiers.is_message(call),
                phrase!(
                    "a message in a shared queue holds no connection",
                    "共享队列中的消息不占用连接"
                ),
            );
            section.note_if(
                "optional",
                call.is_optional && call.is_async,
                phrase!(
                    "the failure of an async call never reaches its caller",
                    "异步调用失败本来就不影响调用方"
                ),
            );
        }
    }
}

fn note_caches(cx: &Context, root: &mut Section) {
    let workload = &cx.scenario.workload;
    let first_sources = cx.scenario.first_sources();
    let submits_key = cx
        .steps
        .iter()
        .any(|(_, input)| matches!(input, Input::Submit(task) if task.key.is_some()));

    // Both lists are kept at the first source of each class, which has its cache.
    let mut has_keys = vec![submits_key; workload.len()];
    let mut is_filled = vec![false; workload.len()];
    for &index in &cx.graph.order {
        let source = &workload[index];
        let first = first_sources[source.class.as_str()];
        let origin = &workload[cx.scenario.keys_origin(index)];
        let is_keyed = has_keys[index]
            || origin.keys.is_some() && source.tasks.is_empty()
            || origin.key.is_some()
            || source.tasks.iter().any(|task| task.key.is_some());
        has_keys[first] |= is_keyed;

        let calls = cx.graph.stages[index].concat();
        is_filled[first] |= !calls.is_empty();
        for call in &calls {
            has_keys[call.callee] |= is_keyed;
            if let Some(lookup) = call.on_miss {
                is_filled[calls[lookup].callee] = true;
            }
        }
    }

    for index in
        cx.sources().filter(|index| first_sources[workload[*index].class.as_str()] == *index)
    {
        let Some(cache) = cx.scenario.workload[index].cache else { continue };
        let mut section = root.within(&format!("workload.{index}"));
        section.note_if(
            "cache",
            !has_keys[index],
            phrase!(
                "no two requests have the same key: set keys on the class that clients call",
                "每个请求的键都不相同：请在客户端访问的类别上设置 keys"
            ),
        );
        section.note_if(
            "cache",
            !is_filled[index],
            phrase!(
                "nothing fills it: give this class calls, or give its caller a call with on_miss",
                "它不会被填充：请给这个类别设置 calls，或给它的调用方加一个带 on_miss 的调用"
            ),
        );
        section.note_if(
            "cache.coalesce",
            cache.coalesce && cx.graph.stages[index].is_empty(),
            NO_CALLS,
        );
    }
}
