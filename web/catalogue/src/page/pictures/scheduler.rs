//! The English and Chinese texts about faults of workers, the gateway's card, and the way of a task
//! in each protocol.

texts! {
    // The workers and the gateway in the picture of the cluster.
    WorkerStranded: "stuck", "滞留";
    WorkerCutOff: "cut off", "失联";
    WorkerTimeout: "timeout {0}", "{0} 后超时";
    WorkerDetected: "detected", "已发现";
    TaskStranded: "stranded", "滞留";
    TasksInTransit: "{0} in transit", "{0} 个在途";
    NoWorkerTitle: "No worker", "无节点可用";

    // The headline.
    YouSentBurst: "You sent {0} tasks.", "你发送了 {0} 个任务。";
    OutcomeChallenged: "{1} challenges the leader {0}.", "{1} 向领导者 {0} 发起挑战。";
    OutcomeGatewayCutOff: "The gateway cannot reach {0}, so new tasks wait.", "网关联系不上 {0}，新任务只能等待。";
    OutcomeNoWorker: "No worker is available, so new tasks wait.", "没有可用的工作节点，新任务只能等待。";
    OutcomeUnnoticed: "{0} has not noticed that {1} is silent.", "{0} 还没发现 {1} 已经失联。";
    OutcomeDeclaredDead: "{0} counts {1} as dead, and uses the others.", "{0} 已判定 {1} 宕机，改用其余节点。";
    OutcomeWatchQueues: "Watch the queues drain.", "看队列如何逐渐清空。";
    ControlStatusPaused: "Workers that are paused or down: {0} of {1}.", "{1} 个工作节点中有 {0} 个暂停或宕机。";

    // A lost task. The placeholders are the task, the leader, the worker and a time.
    FollowStranded: "{0} is stranded on {2}.", "{0} 滞留在 {2} 上。";
    FollowCountdown: "{1} will declare {2} dead in {3}, unless a heartbeat comes.", "如果仍收不到心跳，{1} 将在 {3} 后判定 {2} 宕机。";
    FollowDeclaredDead: "{1} declares {2} dead, and takes {0} back.", "{1} 判定 {2} 宕机，收回 {0}。";
    FollowReassigning: "{1} picks {2} for another attempt at {0}.", "{1} 改派 {2} 再次运行 {0}。";
    FollowReassigningWhy: "A late result of the earlier attempt will be refused.", "上一次尝试迟到的结果会被拒绝。";
    FollowNoWorker: "No worker is available.", "目前没有可用的工作节点。";
}
