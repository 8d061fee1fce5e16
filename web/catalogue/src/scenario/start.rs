//! The built-in scenarios in the group "Start here".

use super::Entry;

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        key: "raft-sandbox",
        title_zh: "Raft 沙盒",
        summary_zh: "五个控制节点把每个任务记入复制日志，三个工作节点运行任务。只要你不让节点宕机、不切断链路、不丢弃消息，就不会出现故障。这里运行的是论文中的 Raft，没有预投票和 CheckQuorum，因此被隔离的领导者在得知更大的任期之前，一直以为自己是领导者。",
        headline_en: "Five nodes keep one log with Raft. A task runs only after a majority has stored it.",
        headline_zh: "五个节点用 Raft 维护同一份日志：多数节点保存之后，任务才会运行。",
    },
    Entry {
        key: "scheduling-sandbox",
        title_zh: "调度沙盒",
        summary_zh: "负载均衡器每秒把大约两个任务分给四个工作节点，节点的利用率为 65%。多数任务只需一秒或更短，但每七个里就有一个需要 5 秒，把排在后面的任务都堵住。只要你不让节点变慢或宕机，就不会出现故障。",
        headline_en: "A balancer shares out tasks. A long one holds up all behind it.",
        headline_zh: "负载均衡器分派任务：一个长任务会堵住它后面的所有任务。",
    },
    Entry {
        key: "live-cluster",
        title_zh: "运行中的集群",
        summary_zh: "五个控制节点用 Raft 对每个任务达成一致，领导者再把任务轮流分给三个工作节点。任务平均约需 2 秒，但有些长得多，所以会排队。第一任领导者在第 8 秒宕机，新任务要等到下一任当选。",
        headline_en: "Raft's leader deals out the tasks, so new ones wait while the nodes elect another.",
        headline_zh: "任务由 Raft 的领导者分派，所以重新选举期间，新任务只能等待。",
    },
    Entry {
        key: "playground",
        title_zh: "五个控制节点，八个工作节点",
        summary_zh: "八个工作节点运行网页请求、紧急请求和批处理作业，紧急请求优先；五个控制节点复制调度器的状态。第 8 秒一个工作节点宕机，第 20 秒领导者宕机，任务一个也不丢。之后一个节点变慢，又有大批作业同时到达。",
        headline_en: "A Raft cluster at work: when its leader crashes, the others elect a new one, and no task is lost.",
        headline_zh: "Raft 集群正在运行：领导者宕机后，其余节点选出新的领导者，任务不会丢失。",
    },
];
