//! Strings for the cards and edges of a system's diagram. Each row is `Key: English, Chinese;`.

texts! {
    // The size and health of a tier.
    TierCoreEach: "× {0} core", "× {0} 核";
    TierCoresEach: "× {0} cores", "× {0} 核";
    TierKey: "{0} key", "{0} 个键";
    TierKeys: "{0} keys", "{0} 个键";
    TierIsQueue: "queue,", "队列 ·";
    TierConsumer: "{0} consumer", "{0} 个消费者";
    TierConsumers: "{0} consumers", "{0} 个消费者";
    TierDown: "{0} down", "{0} 个宕机";
    TierSlow: "{0} slow", "{0} 个变慢";

    // Readings.
    TierCpu: "CPU", "CPU";
    TierThreads: "Threads", "线程";
    TierInProgress: "In progress", "处理中";
    TierHitRatio: "Hit ratio", "命中率";
    TierOldest: "Oldest", "最久";
    TierAndOldest: ", oldest {0}", "，最久 {0}";
    TierOfLimit: "of {0}", "/ {0}";
    TierWas: "was {0}", "原为 {0}";
    TierSpread: "Busiest {0}, least busy {1}", "最忙 {0}，最闲 {1}";
    TierSpreadShort: "From {1} to {0}", "{1} 至 {0}";
    TierOneWaitsFor: "{0} waits for {1}", "{0} 个在等 {1}";
    TierManyWaitFor: "{0} wait for {1}", "{0} 个在等 {1}";
    TierAwaitedCore: "a core", "CPU";
    TierAwaitedCall: "a call", "调用返回";
    TierFacts: "{0}: {1}.", "{0}：{1}。";
    TierOmitted: "Tiers and calls that are not drawn: {0}", "另有 {0} 个层或调用未画出";

    // Edges.
    EdgeName: "Calls from {0} to {1}", "{0} 对 {1} 的调用";
    EdgeOnMiss: "on a miss", "未命中时";
    EdgeAsync: "async", "异步";
    EdgeOptional: "optional", "可降级";
    EdgeRetries: "retries", "重试";
    EdgeTimedOut: "timed out", "超时";
    EdgeRejected: "rejected", "被拒绝";
    EdgeNotSent: "not sent", "未发出";
    EdgePool: "Pool {0}", "连接池 {0}";
    EdgeAndWaiting: ", {0} waiting", "，{0} 个在等";
}
