//! Notes about settings that have no effect.

/// The core's English, and its Chinese.
#[rustfmt::skip]
pub const LINES: &[(&str, &str)] = &[
    ("it applies only to the tasks of workload, and there are none", "它只作用于 workload 中的任务，而场景里没有这类任务"),
    ("it applies only to containers, and there are no services", "它只作用于容器，而场景里没有服务"),
    ("no node is declared dead without policies.detect", "没有设置 policies.detect，节点不会被判定失效"),
    ("backfilling chooses the node of each task itself", "回填算法自己为每个任务选定节点"),
    ("policies.place chooses the nodes", "节点由 policies.place 选定"),
    ("every source sets its own", "每个任务来源都有自己的设置"),
    ("it limits retries, and there is no retry policy", "它限制的是重试，而场景里没有重试策略"),
    ("no client waits for an answer without policies.client", "没有设置 policies.client，也就没有等待应答的客户端"),
    ("a daemon is never evicted", "守护服务不会被驱逐"),
    ("there is no start_period", "没有设置 start_period"),
    ("the script of policies.autoscaler recommends the replicas", "副本数由 policies.autoscaler 的脚本给出"),
    ("only the central queue of late binding reclaims", "只有晚绑定的中央队列才会回收资源"),
    ("it is not read while {} is {}", "当 {0} 为 {1} 时用不到它"),
    ("{} is longer than every task: a bare number is seconds, so write {}ms for milliseconds", "时间片 {0} 比所有任务都长：不带单位的数字按秒计，毫秒请写成 {1}ms"),
    ("transfers take no time without network.bandwidth", "没有设置 network.bandwidth，传输不耗时"),
    ("autoscale.services is empty", "没有设置 autoscale.services"),
    ("autoscale.pools is empty", "没有设置 autoscale.pools"),
    ("only the partitioner ring has points", "只有 ring 分区算法使用虚拟节点"),
    ("this source has no arrivals of its own", "这个任务来源自己不产生任务"),
    ("only worker_crash and isolate occur without a replicated control plane", "控制平面没有多副本时，只会发生 worker_crash 和 isolate"),
    ("only the expander priority reads it", "只有 expander 为 priority 时才用到它"),
    ("batch.speculate is false", "没有开启 batch.speculate"),
    ("there is only 1 queue", "只有 1 个队列"),
    ("no stage has an input", "各阶段都没有输入数据"),
];
