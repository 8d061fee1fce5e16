//! Notes (warnings to a scenario's author) that say what a queue discipline assumes where its
//! source defines it only for one processor, or for processors of one speed.

use super::{Context, Note};
use crate::Binding;
use switchyard_text::message;

pub(super) fn notes(cx: &Context, notes: &mut Vec<Note>) {
    let nodes = &cx.scenario.nodes;
    let node_count: u64 = nodes.iter().map(|node| u64::from(node.count)).sum();
    let serves_several_nodes =
        node_count > 1 && (cx.tiers.binding == Binding::Late || cx.tiers.has_shared_queue());
    let has_several_processors = serves_several_nodes || nodes.iter().any(|node| node.cpu >= 2.0);
    let has_mixed_speeds = nodes.iter().any(|node| node.speed != nodes[0].speed);

    for policy in &cx.policy_uses {
        let reason = match policy.key {
            "lottery" if has_several_processors && has_mixed_weights(cx) => message!(
                "each processor draws among the waiting tasks only, so with several processors \
                 the shares are more even than the weights",
                "每个处理器只在等待的任务中抽签，所以有多个处理器时，各任务的份额会比权重更平均"
            ),
            "least_laxity" if serves_several_nodes && has_mixed_speeds => message!(
                "a queue for several nodes computes each laxity as if the task ran on the \
                 fastest node",
                "多个节点共用一个队列时，松弛度一律按任务在最快的节点上运行来计算"
            ),
            _ => continue,
        };
        notes.push(Note::surprise(&policy.path, reason));
    }

    let has_rival_queues = cx.scenario.batch.as_ref().is_some_and(|batch| batch.queues.len() > 1);
    if has_rival_queues && cx.shares_processors() {
        let reason = message!(
            "under processor_sharing, no task waits for free CPU, so weights and reclaim \
             guarantee a queue no share of it; limit the other queues with max",
            "使用 processor_sharing 时任务不必等待空闲的 CPU，所以权重和 reclaim 不能保证队列的 CPU 份额；\
             请用 max 限制其他队列"
        );
        notes.push(Note::surprise("batch.queues", reason));
    }
}

fn has_mixed_weights(cx: &Context) -> bool {
    let mut weights = Vec::new();
    for source in &cx.scenario.workload {
        let default = source.weight.unwrap_or(1);
        if source.tasks.is_empty() {
            weights.push(default);
        }
        for task in &source.tasks {
            weights.push(task.weight.unwrap_or(default));
        }
    }
    weights.iter().any(|weight| *weight != weights[0])
}
