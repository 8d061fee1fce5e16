//! The groups, Chinese titles and Chinese summaries of the scenarios about batch jobs and teams.

use super::{ScenarioEntry, Text};

pub(super) const ENTRIES: &[ScenarioEntry] = &[
    (
        "mapreduce",
        Text::GroupBatch,
        "慢任务与推测执行",
        "八个节点上的一个 MapReduce 作业。每二十个任务里就有一个慢八倍，下一阶段只能等它。给最慢的任务另起一个副本，作业用时从 362 秒降到 206 秒。",
    ),
    (
        "gang-deadlock",
        Text::GroupBatch,
        "成组调度的死锁",
        "一共八个处理器，两个作业各要同时用六个。逐个分配时，它们各占四个，永远等着对方；改成要么全给、要么不给，就能先后跑完。",
    ),
    (
        "gang-backfill",
        Text::GroupBatch,
        "越过排队的大作业",
        "大作业要用整个集群，可一部分还忙着。严格排队，其余的只能闲置；谁都能插队，大作业就会饿死。先为它预留，只放行来得及结束的。",
    ),
    (
        "team-queues",
        Text::GroupBatch,
        "团队之间有借有还",
        "一个研究团队借走了整个集群跑长任务。生产团队和另一个研究团队先后到来，立刻收回各自的保底份额。有了检查点，损失很小。",
    ),
    (
        "share-taken-back",
        Text::GroupBatch,
        "后来的租户拿回份额",
        "一个租户先用长任务占满集群。只靠公平分配，后来者得等它们结束；打开 reclaim，其中一半立刻让位。",
    ),
];
