//! English and Chinese strings for the hash ring diagram, which shows the nodes that own keys or
//! shards.

texts! {
    // The drawing.
    RingKeys: "keys", "键";
    RingShards: "shards", "分片";
    RingReplicas: "replicas", "副本";
    RingOnNodes: "{0} on {1} nodes", "个{0}，分布在 {1} 个节点上";
    RingChangedOwner: "of the {0} change owner", "的{0}换了归属";
    RingMinimumMovedShare: "an even split needs {0} %", "均分最少需要 {0}%";
    RingOverflow: "of recent tasks overflow", "的近期任务发生溢出";
    RingPoints: "{0} points on the ring", "环上有 {0} 个虚拟节点";
    RingClockwise: "owner: next point clockwise", "归顺时针方向的下一个节点";
    RingShard: "shard {0}", "分片 {0}";
    RingHotKey: "hot: {0}", "热点 {0}";
    RingOwnersHeading: "Who owns the {0}", "各节点拥有的{0}";
    RingBeforeAfter: "before → after", "变化前 → 变化后";
    RingSample: "a sample of {0}", "抽样 {0} 个";
    RingDotOwner: "colour: owner", "颜色表示归属";
    RingDotMoved: "large: moved", "大点：已迁移";
    RingDotMissing: "hollow: not there yet", "空心：尚未到位";
    RingDotLost: "red: lost", "红色：已丢失";
    RingComparisonTitle: "The same change by two methods", "同一次变化，两种方法";
    RingLoads: "Tasks on each node now", "各节点当前的任务";
    RingLoadsLegend: "number: key; outlined: overflowed", "数字是键，带框的是溢出任务";
    RingBound: "bound {0}", "上限 {0}";
    RingByRing: "Ring", "哈希环";
    RingByRendezvous: "Rendezvous", "Rendezvous 哈希";
    RingByJump: "Jump hash", "跳跃哈希";
    RingByModulo: "Modulo", "取模";
    RingByRanges: "Ranges", "范围分区";

    // The caption.
    RingJoined: "{0} joined", "{0} 加入";
    RingLeft: "{0} left", "{0} 离开";
    RingDeclaredDown: "{0} went down", "{0} 被判定为宕机";
    RingMoved: "{0}: {1} % of the {2} changed owner. With “{3}” it would be {4} %.", "{0}：{1}% 的{2}换了归属；若用“{3}”则为 {4}%。";
    RingNeedlessMoves: "An even split needs {0} %. Between nodes that stayed, {1} % moved.", "均分最少需要迁移 {0}%；有 {1}% 是在未变动的节点之间迁移的。";
    RingCopying: "Shard replicas to move: {0}. The old owner answers until each is copied.", "还有 {0} 个分片副本待迁移；复制完成前仍由原节点应答。";
    RingHolderDown: "{0} is down with its data. Under-replicated shards: {1}. Shards lost: {2}.", "{0} 宕机，数据随之丢失：{1} 个分片缺少副本，{2} 个分片丢失。";
    RingOwners: "{0} {1} are spread over {2} nodes.", "{0} 个{1}分布在 {2} 个节点上。";
    RingHashed: "A task for {0} went to {1}, which owns that key.", "{0} 归 {1} 所有，它的任务发往该节点。";
    RingOverflowed: "{0} belongs to {1}, which was full, so its task went on to {2}.", "{0} 归 {1} 所有，但该节点已满，任务沿环溢出到 {2}。";
    RingSampleSentence: "A sample of {0} is drawn.", "图中画的是其中 {0} 个的抽样。";
    RingSpread: "{0} owns the most {1}, {2}; {3} owns the fewest, {4}.", "{0} 拥有的{1}最多，有 {2} 个；{3} 最少，有 {4} 个。";
    RingRecentOverflows: "Of the last {1} tasks, {0} found their key's node full.", "最近 {1} 个任务中，有 {0} 个遇到所属节点已满。";
    RingFinalKeySummary: "Of {1} tasks, {0} went to a different node than their key's previous task.", "{1} 个任务中，有 {0} 个没有发往同一个键上次所在的节点。";
    RingFinalShardSummary: "{0} % of the data was copied. Shards lost: {1}. Failed reads: {2}.", "共复制了 {0}% 的数据；丢失分片 {1} 个，读取失败 {2} 次。";
    RingOwns: "{0} owns {1} {2}; before, {3}.", "{0} 拥有 {1} 个{2}，此前为 {3} 个。";

    // The knob: the control for the scenario's adjustable parameter.
    RingKnobMethod: "Where a key goes", "键的分配方法";
    RingKnobPartitioner: "Where a shard goes", "分片的分配方法";
    RingKnobReplicas: "Replicas of each shard", "每个分片的副本数";
    RingKnobFactor: "Load bound, times the mean", "节点负载上限（平均值的倍数）";
}
