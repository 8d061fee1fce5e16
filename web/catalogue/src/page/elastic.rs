//! Strings for autoscalers, costs and sharded data.

// Each row is `Key: "English", "Chinese";`.
texts! {
    NodeCountOne: "{0} node", "{0} 个节点";
    NodeCount: "{0} nodes", "{0} 个节点";
    ReplicaCountOne: "{0} replica", "{0} 个副本";
    ReplicaCount: "{0} replicas", "{0} 个副本";
    ShardReplicaCountOne: "{0} shard replica", "{0} 个分片副本";
    ShardReplicaCount: "{0} shard replicas", "{0} 个分片副本";
    // The title and labels of the summary of scaling metrics.
    ScalingBoard: "Size, bill and data", "规模、账单与数据";
    ScalingReplicas: "desired replicas", "期望副本数";
    ScalingReversals: "scaling reversals", "扩缩反转次数";
    ScalingRecommendedCpu: "recommended CPU request", "建议 CPU 请求量";
    ScalingNodes: "nodes in service", "在役节点";
    ScalingBill: "bill so far", "累计账单";
    ScalingP99: "p99 latency", "p99 延迟";
    ScalingDataMoved: "data moved", "已迁移数据占比";
    ScalingShardsLost: "shards lost", "丢失的分片";
    ScalingFailedReads: "reads failed", "失败的读取";
    ScalingImbalance: "fullest node / mean", "最满节点／平均";
    // Conclusions from comparing several settings (lanes) on the same workload.
    VerdictFrontier: "On the Pareto frontier: no other lane has both a lower bill and a lower p99.", "位于帕累托前沿：没有别的赛道账单和 p99 都更低。";
    VerdictLeastDataMoved: "Least data moved: {0}, against {1}.", "迁移的数据最少：{0}，最多的是 {1}。";
    VerdictFewestScalingReversals: "Fewest scaling reversals: {0}, against {1}.", "扩缩反转最少：{0} 次，最多的有 {1} 次。";
    ChartContainers: "Containers", "容器数";
    ChartDesired: "desired", "期望";
    ChartReady: "ready", "就绪";
    ChartNodes: "Nodes in service", "在役节点数";
    ChartBill: "Bill", "账单";
    ChartDataMoved: "Data moved", "已迁移的数据量";
    ChartPendingShardCopies: "Shard replicas to move", "待迁移的分片副本";
    EventReplicasChanged: "The autoscaler scales {0} from {1} to {2}: {3}{4}", "自动伸缩器把 {0} 从 {1} 个副本调整为 {2}：{3}{4}";
    EventReplicasUnchanged: "The autoscaler keeps {0} at {1}: {2}{3}", "自动伸缩器让 {0} 保持 {1}：{2}{3}";
    // Clauses of the two events above: what asked for the replica count, and what limited it.
    ByMetric: "the metric is at {0} % of its target and asks for {1}", "指标为目标值的 {0}%，需要 {1} 个";
    ByForecast: "the forecast asks for {0}", "按预测需要 {0} 个";
    BySchedule: "the schedule asks for {0}", "按时间表需要 {0} 个";
    LimitedByStabilisationWindow: ", but the stabilisation window holds it back", "，但受稳定窗口限制";
    LimitedByScalingPolicy: ", but its policy allows no larger step", "，但伸缩策略不允许更大的步长";
    LimitedByReplicaBounds: ", which is beyond its bounds", "，但超出了上下限";
    EventNodesOrdered: "The node autoscaler requests {0} more from pool {1}; pending containers or tasks: {2}", "有 {2} 个容器或任务无处放置，节点伸缩器向节点池 {1} 申请 {0} 个节点";
    EventNodesMinimum: "The node autoscaler requests {0} more from pool {1}, to keep its minimum", "为保持最小规模，节点伸缩器向节点池 {1} 申请 {0} 个节点";
    EventReplacementOrdered: "Consolidation requests 1 cheaper node from pool {1} to replace {0}", "整合：向节点池 {1} 申请一个更便宜的节点，替换现有的 {0} 个";
    EventNodeUnneeded: "{0} will be removed: its workload fits elsewhere", "{0} 即将下线：别的节点放得下它的负载";
    EventNodeReplaced: "{0} will be removed: a cheaper node has joined", "{0} 即将下线：更便宜的节点已经加入";
    EventSpotNotice: "The spot node {0} gets an interruption notice", "竞价节点 {0} 收到回收通知";
    EventNodeDrainTimedOut: "{0} stays: its drain took too long", "{0} 迟迟没有排空，继续保留";
    EventRebalance: "Rebalancing onto {0}: {1} to move", "再平衡到 {0}：需要迁移 {1}";
    EventShardCopying: "Shard {0} is being copied from {1} to {2}", "开始把分片 {0} 从 {1} 复制到 {2}";
    EventShardAborted: "Copying shard {0} from {1} to {2} is aborted", "分片 {0} 从 {1} 到 {2} 的复制中断";
    EventShardMoved: "Shard {0} has moved from {1} to {2}", "分片 {0} 已从 {1} 迁到 {2}";
    EventShardRestored: "A lost replica of shard {0} is restored on {1}", "分片 {0} 丢失的副本已在 {1} 上恢复";
    EventShardsLost: "Shards that lost their last replica with {0}: {1}", "{1} 个分片的最后一个副本随 {0} 丢失";
    EventMisdirected: "{0} does not find shard {1} on {2} and is requeued", "{0} 在 {2} 上没有找到分片 {1}，退回重新分配";
}
