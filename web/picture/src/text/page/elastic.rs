//! Autoscalers, the bill and data.

sections! { $ elastic:
    {
    ScalingBoard: "Size, bill and data", "规模、账单与数据";
    ScalingReplicas: "containers wanted", "期望容器数";
    ScalingReversals: "changes of direction", "扩缩反转次数";
    ScalingAdvice: "recommended CPU request", "建议 CPU 请求量";
    ScalingNodes: "nodes in service", "在役节点";
    ScalingBill: "bill so far", "累计账单";
    ScalingP99: "p99 latency", "p99 时延";
    ScalingMoved: "of the data moved", "已迁移数据占比";
    ScalingLost: "shards lost", "丢失的分片";
    ScalingFailedReads: "reads failed", "失败的读取";
    ScalingImbalance: "fullest node / mean", "最满节点／平均";
    VerdictFrontier: "On the frontier: a lower bill costs a longer p99, and a shorter p99 a higher bill.", "位于前沿：账单更低的赛道 p99 更长，p99 更短的账单更高。";
    VerdictMoved: "Least data moved: {0}, against {1}.", "迁移的数据最少：{0}，最多的是 {1}。";
    VerdictReversals: "Fewest changes of direction: {0}, against {1}.", "扩缩反转最少：{0} 次，最多的有 {1} 次。";
    ChartContainers: "Containers", "容器数";
    ChartWanted: "wanted", "期望";
    ChartReady: "ready", "就绪";
    ChartNodes: "Nodes in service", "在役节点数";
    ChartBill: "Bill", "账单";
    ChartMoved: "Data moved", "已迁移的数据量";
    ChartCopies: "Copies still to make", "待复制的副本";
    EvReplicasChanged: "The autoscaler takes {0} from {1} to {2} containers: {3}{4}", "自动伸缩器把 {0} 的容器数从 {1} 调到 {2}：{3}{4}";
    EvReplicasHeld: "The autoscaler keeps {0} at {1} containers: {2}{3}", "自动伸缩器让 {0} 保持 {1} 个容器：{2}{3}";
    ByMetric: "the metric is at {0} % of its target and asks for {1}", "指标为目标值的 {0}%，需要 {1} 个";
    ByForecast: "the forecast asks for {0}", "按预测需要 {0} 个";
    BySchedule: "the schedule asks for {0}", "按时间表需要 {0} 个";
    HeldByWindow: ", but the stabilisation window holds it back", "，但受稳定窗口限制";
    HeldByPolicy: ", but its policy allows no larger step", "，但伸缩策略不允许更大的步长";
    HeldByBounds: ", which is beyond its bounds", "，但超出了上下限";
    EvNodesOrdered: "The node autoscaler orders {0} more from pool {1}, for {2} pending", "有 {2} 个容器或任务无处放置，节点伸缩器向节点池 {1} 申请 {0} 个节点";
    EvNodesMinimum: "The node autoscaler orders {0} more from pool {1}, to keep its minimum", "为保持最小规模，节点伸缩器向节点池 {1} 申请 {0} 个节点";
    EvReplacementOrdered: "Consolidation orders one cheaper node from pool {1}, in the place of {0}", "整合：向节点池 {1} 申请一个更便宜的节点，替换现有的 {0} 个";
    EvNodeUnneeded: "{0} is to go: what it holds fits elsewhere", "{0} 即将下线：别的节点放得下它的负载";
    EvNodeReplaced: "{0} is to go: a cheaper node has joined", "{0} 即将下线：更便宜的节点已经加入";
    EvSpotNotice: "The spot node {0} has its notice: the provider takes it back", "竞价节点 {0} 收到回收通知";
    EvNodeKept: "{0} stays: its drain took too long", "{0} 迟迟没有排空，继续保留";
    EvRebalance: "Rebalancing over {0} nodes begins; shard copies to make: {1}", "开始在 {0} 个节点间再平衡，需要复制 {1} 个分片副本";
    EvShardCopying: "Shard {0} is being copied from {1} to {2}", "开始把分片 {0} 从 {1} 复制到 {2}";
    EvShardAborted: "The copy of shard {0} from {1} to {2} breaks off", "分片 {0} 从 {1} 到 {2} 的复制中断";
    EvShardMoved: "The shard map names {2} for shard {0}, in the place of {1}", "分片表改由 {2} 接替 {1} 持有分片 {0}";
    EvShardRestored: "The shard map names {1} for shard {0}, in the place of a lost copy", "分片表记下 {1} 持有分片 {0}，补上丢失的副本";
    EvShardsLost: "Shards whose last copy went with {0}: {1}", "{1} 个分片的最后一个副本随 {0} 丢失";
    EvMisdirected: "{0} does not find shard {1} on {2} and goes back", "{0} 在 {2} 上没有找到分片 {1}，退回重新分配";
    }
}
