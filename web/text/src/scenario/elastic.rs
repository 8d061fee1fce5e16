//! The groups, Chinese titles and Chinese summaries of the scenarios about autoscaling and
//! sharding.

use super::{ScenarioEntry, Text};

pub(super) const ENTRIES: &[ScenarioEntry] = &[
    (
        "autoscaler-oscillates",
        Text::GroupScaling,
        "来回振荡的自动伸缩",
        "负载很平稳，但伸缩器紧跟积压量，又没有稳定窗口，而容器启动要 30 秒。它先扩得太多，再一下子全缩掉，如此反复。",
    ),
    (
        "autoscaler-settles",
        Text::GroupScaling,
        "稳得住的自动伸缩",
        "负载平稳，容器要 30 秒才能启动。伸缩器以 70% 的处理器利用率为目标，平静五分钟后才缩容，找到合适的规模就不再变动。",
    ),
    (
        "scale-up-stampede",
        Text::GroupScaling,
        "扩容引发更多扩容",
        "新容器要预热 90 秒，期间处理器满载。伸缩器把这当成负载，继续扩容，新来的又要预热，最后容器数接近所需的两倍。",
    ),
    (
        "predictive-scaling",
        Text::GroupScaling,
        "赶在负载之前扩容",
        "负载每四分钟起落一次，容器启动要 45 秒。头五分钟靠时间表，之后伸缩器按上一波的用量提前备好容器。",
    ),
    (
        "node-pools",
        Text::GroupScaling,
        "按需增减节点，算一算账单",
        "容器无处放置时，节点伸缩器就申请节点；节点一分钟后就绪，高峰过后再退掉。目标利用率越低，尾延迟越短，账单也越高。",
    ),
    (
        "spot-and-consolidation",
        Text::GroupScaling,
        "竞价节点与整合",
        "容器先跑在贵的节点上，整合再把它们换成便宜的竞价节点。节点被回收前有通知，来得及申请新节点，并在干扰预算内迁走容器。",
    ),
    (
        "shard-join",
        Text::GroupScaling,
        "节点加入，数据迁移",
        "第五个节点加入，分走五分之一的分片。复制会拖慢两端，但每次读取都找得到分片。把 Rendezvous 哈希换成取模，就要迁移五分之四。",
    ),
    (
        "shard-crash",
        Text::GroupScaling,
        "迁移途中节点宕机",
        "分片正迁往新节点，一个节点宕机了。每个分片都有第二个副本，所以数据不丢，读取也不失败。只有一个副本时，它上面的数据就没了。",
    ),
];
