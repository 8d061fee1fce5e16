//! The built-in scenarios in the group "Batch jobs and teams".

use super::Entry;

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        key: "mapreduce",
        title_zh: "慢任务与推测执行",
        summary_zh: "八个节点上的一个 MapReduce 作业。每二十个任务里就有一个慢八倍，下一阶段只能等它。给最慢的任务另起一个副本，作业用时从 362 秒降到 206 秒。",
        headline_en: "Speculative execution in MapReduce: backup copies of stragglers end the job after 206 s instead of 362 s.",
        headline_zh: "MapReduce 的推测执行：为慢任务启动副本，作业用时从 362 秒降到 206 秒。",
    },
    Entry {
        key: "gang-deadlock",
        title_zh: "成组调度的死锁",
        summary_zh: "一共八个处理器，两个作业各要同时用六个。逐个分配时，它们各占四个，永远等着对方；改成要么全给、要么不给，就能先后跑完。",
        headline_en: "Gang deadlock: two jobs each need six of eight processors at once, hold four, and wait for each other for ever.",
        headline_zh: "成组调度的死锁：两个作业各需八个处理器中的六个，各占住四个，永远互相等待。",
    },
    Entry {
        key: "gang-backfill",
        title_zh: "带回填的成组调度",
        summary_zh: "大作业要用整个集群，可一部分还忙着。严格排队，其余的只能闲置；谁都能插队，大作业就会饿死。先为它预留，只放行来得及结束的。",
        headline_en: "Gang scheduling with backfilling: a wide job reserves the cluster, and only jobs that end in time may pass it.",
        headline_zh: "成组调度与回填：大作业预约整个集群，只有能按时结束的作业才可以插队。",
    },
    Entry {
        key: "team-queues",
        title_zh: "带抢占的层级队列",
        summary_zh: "一个研究团队借走了整个集群跑长任务。生产团队和另一个研究团队先后到来，立刻收回各自的保底份额。有了检查点，损失很小。",
        headline_en: "Hierarchical queues: one team borrows the idle cluster, and the others preempt it to get their shares back.",
        headline_zh: "层级队列：一个团队借用了空闲的集群，其他团队通过抢占拿回保底份额。",
    },
    Entry {
        key: "share-taken-back",
        title_zh: "带抢占的公平分配",
        summary_zh: "一个租户先用长任务占满集群。只靠公平分配，后来者得等它们结束；打开 reclaim，其中一半立刻让位。",
        headline_en: "Fair sharing with preemption: a tenant that comes late gets its half of the cluster at once.",
        headline_zh: "带抢占的公平共享：后来的租户不必等待，立即拿到属于它的一半集群。",
    },
];
