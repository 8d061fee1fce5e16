//! The built-in scenarios in the group "Autoscaling and sharding".

use super::Entry;

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        key: "autoscaler-oscillates",
        title_zh: "来回振荡的自动伸缩",
        summary_zh: "负载很平稳，但伸缩器紧跟积压量，又没有稳定窗口，而容器启动要 30 秒。它先扩得太多，再一下子全缩掉，如此反复。",
        headline_en: "Autoscaler oscillation: containers take 30 s to start, so it scales up too far, scales down, and repeats.",
        headline_zh: "自动伸缩振荡：容器要 30 秒才能启动，伸缩器扩容过头，又一下缩掉，周而复始。",
    },
    Entry {
        key: "autoscaler-settles",
        title_zh: "带稳定窗口的自动伸缩",
        summary_zh: "负载平稳，容器要 30 秒才能启动。伸缩器以 70% 的处理器利用率为目标，平静五分钟后才缩容，找到合适的规模就不再变动。",
        headline_en: "Stabilisation window: the autoscaler scales down only after five calm minutes, so it finds a size and keeps it.",
        headline_zh: "稳定窗口：伸缩器平静五分钟后才缩容，找到合适的规模就不再变动。",
    },
    Entry {
        key: "scale-up-stampede",
        title_zh: "扩容引发更多扩容",
        summary_zh: "新容器要预热 90 秒，期间处理器满载。伸缩器把这当成负载，继续扩容，新来的又要预热，最后容器数接近所需的两倍。",
        headline_en: "Runaway autoscaling: new containers burn CPU as they warm up, which looks like load, so it scales up further.",
        headline_zh: "自动伸缩失控：新容器预热时占满处理器，被当成负载，引发更多扩容。",
    },
    Entry {
        key: "predictive-scaling",
        title_zh: "预测式自动伸缩",
        summary_zh: "负载每四分钟起落一次，容器启动要 45 秒。头五分钟靠时间表，之后伸缩器按上一波的用量提前备好容器。",
        headline_en: "Predictive autoscaling: it scales up to what the last wave of load needed, before the next wave arrives.",
        headline_zh: "预测式伸缩：按上一波负载的需要，赶在下一波到来之前扩容。",
    },
    Entry {
        key: "node-pools",
        title_zh: "集群自动伸缩与节点成本",
        summary_zh: "容器无处放置时，节点伸缩器就申请节点；节点一分钟后就绪，高峰过后再退掉。目标利用率越低，尾延迟越短，账单也越高。",
        headline_en: "Cluster autoscaler: containers that fit nowhere make it add nodes, which are billed until they are removed.",
        headline_zh: "集群自动伸缩：容器无处可放就申请新节点，节点一直计费，直到被回收。",
    },
    Entry {
        key: "spot-and-consolidation",
        title_zh: "竞价节点与整合",
        summary_zh: "容器先跑在贵的节点上，整合再把它们换成便宜的竞价节点。节点被回收前有通知，来得及申请新节点，并在干扰预算内迁走容器。",
        headline_en: "Spot nodes and consolidation: containers move to cheap nodes, and move on when the provider reclaims one.",
        headline_zh: "竞价节点与整合：容器迁到便宜的节点上，云厂商收回节点时再次迁走。",
    },
    Entry {
        key: "shard-join",
        title_zh: "节点加入与分片再平衡",
        summary_zh: "第五个节点加入，分走五分之一的分片。复制会拖慢两端，但每次读取都找得到分片。把 Rendezvous 哈希换成取模，就要迁移五分之四。",
        headline_en: "Shard rebalancing: a fifth node joins, and rendezvous hashing moves only a fifth of the shards to it.",
        headline_zh: "分片再平衡：第五个节点加入，Rendezvous 哈希只把五分之一的分片迁给它。",
    },
    Entry {
        key: "shard-crash",
        title_zh: "分片再平衡途中节点宕机",
        summary_zh: "分片正迁往新节点，一个节点宕机了。每个分片都有第二个副本，所以数据不丢，读取也不失败。只有一个副本时，它上面的数据就没了。",
        headline_en: "Shard replication: a node crashes during rebalancing, but every shard has a second replica and none is lost.",
        headline_zh: "分片副本：再平衡途中有节点宕机，但每个分片都有第二份副本，一个也不丢。",
    },
];
