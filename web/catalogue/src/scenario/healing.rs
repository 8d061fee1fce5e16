//! The built-in scenarios in the group "Self-healing".

use super::Entry;

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        key: "restart-storm",
        title_zh: "重启风暴",
        summary_zh: "一个任务会弄垮每个运行它的节点，重启后的节点又可能分到它。退避加上八次的重启预算止住了风暴，却没有除掉病根。",
        headline_en: "Restart storm: a poison task kills every worker that runs it, until the budget of eight restarts is spent.",
        headline_zh: "重启风暴：有毒任务到哪个节点，哪个节点就宕机，直到八次重启的预算用完。",
    },
    Entry {
        key: "poison-task",
        title_zh: "隔离有毒任务",
        summary_zh: "一个任务会弄垮每个运行它的节点。弄垮第二个之后它不再被分配，其余两个节点得以幸免。",
        headline_en: "Poison task: after it has killed two workers it is quarantined, and the other two live.",
        headline_zh: "有毒任务：它让两个节点宕机后被隔离，另外两个节点得以保全。",
    },
    Entry {
        key: "replace-node",
        title_zh: "更换节点",
        summary_zh: "一个工作节点彻底坏了。判定宕机五秒后，一个新节点顶替了它。",
        headline_en: "Self-healing by replacement: 5 s after a crashed worker is declared dead, a new one takes its place.",
        headline_zh: "更换节点实现自愈：宕机的节点被判定失效 5 秒后，新节点顶替它。",
    },
    Entry {
        key: "migration",
        title_zh: "任务撤离慢节点",
        summary_zh: "一个节点变慢了，轮询却照旧给它分配任务。每隔一秒，它的一部分任务就被迁到别的节点。",
        headline_en: "Task migration: round robin keeps feeding a slow worker, so every second some of its tasks move to the others.",
        headline_zh: "任务迁移：轮询不断把任务分给慢节点，于是每秒把其中一些迁到其他节点。",
    },
    Entry {
        key: "grey-node",
        title_zh: "摘除灰色故障节点",
        summary_zh: "一个节点慢了十倍，心跳却一切正常。连续三次超时之后，它被摘除。",
        headline_en: "Gray failure: a slow worker still sends heartbeats, but three timeouts in a row get it ejected.",
        headline_zh: "灰色故障：慢节点的心跳一切正常，但连续三次超时后被异常检测摘除。",
    },
    Entry {
        key: "half-ejected",
        title_zh: "摘除异常节点导致过载",
        summary_zh: "所有节点同时出错两秒，其中一半因此被摘除。剩下的一半扛不住负载，补救造成的故障比原来的还久。",
        headline_en: "Outlier ejection gone wrong: 2 s of errors eject half of the workers, and the rest cannot carry the load.",
        headline_zh: "异常摘除适得其反：2 秒的错误让半数节点被摘除，剩下的节点扛不住负载。",
    },
    Entry {
        key: "flaky-node",
        title_zh: "按成功率检测异常节点",
        summary_zh: "六个节点里有一个十次中错四次，却很少连着错。它的成功率远低于其他节点，因此被摘除。",
        headline_en: "Outlier detection by success rate: a worker that fails four attempts in ten stands out and is ejected.",
        headline_zh: "按成功率检测异常：十次里失败四次的节点明显落后于同伴，因而被摘除。",
    },
    Entry {
        key: "predicted-failure",
        title_zh: "赶在故障前排空",
        summary_zh: "一个节点在宕机前五秒发出预警。它的任务带着进度迁走，没有一个需要从头再来。",
        headline_en: "Proactive draining: a worker warns 5 s before it crashes, so its tasks move away and none starts again.",
        headline_zh: "提前排空：节点在宕机前 5 秒发出预警，任务带着进度迁走，不用重做。",
    },
    Entry {
        key: "canary",
        title_zh: "金丝雀发布被回滚",
        summary_zh: "三个节点中有一个很慢，第 5 秒改用轮询会把它压垮。新策略先在两成任务上试用，表现更差，于是被撤回。",
        headline_en: "Canary release: a bad change is tried on a fifth of the tasks, fares worse, and is rolled back.",
        headline_zh: "金丝雀发布：有问题的变更先在五分之一的任务上试用，表现更差，于是回滚。",
    },
];
