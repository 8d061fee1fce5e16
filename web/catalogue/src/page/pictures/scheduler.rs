//! The English and Chinese texts about faults of workers, the gateway's card, and the way of a task
//! in each protocol.

texts! {
    // The workers and the gateway in the picture of the cluster.
    WorkerStranded: "stuck", "滞留";
    WorkerCutOff: "cut off", "失联";
    WorkerTimeout: "timeout {0}", "{0} 后超时";
    WorkerDetected: "detected", "已发现";
    WorkerUndetected: "undetected", "未发现";
    WorkerResultsOnDisk: "results on disk: {0}", "磁盘上的结果：{0}";
    WorkerResultsCorrupted: "corrupted results: {0}", "损坏的结果：{0}";
    TaskStranded: "stranded", "滞留";
    TasksInTransit: "{0} in transit", "{0} 个在途";
    TaskAwaitsLeader: "In the log, waiting for a leader", "已在日志中，等待领导者";
    NoLeaderTitle: "No leader", "没有领导者";
    NoWorkerTitle: "No worker", "无节点可用";

    // The headline.
    YouSentBurst: "You sent {0} tasks.", "你发送了 {0} 个任务。";
    OutcomeChallenged: "{1} challenges the leader {0}.", "{1} 向领导者 {0} 发起挑战。";
    OutcomeGatewayCutOff: "The gateway cannot reach {0}, so new tasks wait.", "网关联系不上 {0}，新任务只能等待。";
    OutcomeNoWorker: "No worker is available, so new tasks wait.", "没有可用的工作节点，新任务只能等待。";
    OutcomeUnnoticed: "{0} has not noticed that {1} is silent.", "{0} 还没发现 {1} 已经失联。";
    OutcomeDeclaredDead: "{0} counts {1} as dead, and uses the others.", "{0} 已判定 {1} 宕机，改用其余节点。";
    OutcomeWatchQueues: "Watch the queues fill and drain.", "看队列如何排满，再逐渐清空。";
    ControlStatusPaused: "Workers that are paused or down: {0} of {1}.", "{1} 个工作节点中有 {0} 个暂停或宕机。";

    // A lost task. The placeholders are the task, the leader, the worker and a time.
    FollowStranded: "{0} is stranded on {2}.", "{0} 滞留在 {2} 上。";
    FollowCountdown: "{1} will declare {2} dead in {3}, unless a heartbeat comes.", "如果仍收不到心跳，{1} 将在 {3} 后判定 {2} 宕机。";
    FollowDeclaredDead: "{1} declares {2} dead, and takes {0} back.", "{1} 判定 {2} 宕机，收回 {0}。";
    FollowReassigning: "{1} picks {2} for another attempt at {0}.", "{1} 改派 {2} 再次运行 {0}。";
    FollowReassigningWhy: "A late result of the earlier attempt will be refused.", "上一次尝试迟到的结果会被拒绝。";
    FollowNoWorker: "No worker is available.", "目前没有可用的工作节点。";

    // Replication in each protocol. `{2}` is a position in the log, or the size of a quorum.
    FollowInInstance: "{1} has {0} in its log as instance {2}.", "{1} 把 {0} 记为实例 {2}。";
    FollowAcceptNext: "It sends Accept to the acceptors, with ballot {3}.", "接下来它用提案号 {3} 向接受者发送 Accept。";
    FollowChosen: "It is chosen once {2} of {3} acceptors have accepted it.", "{3} 个接受者中有 {2} 个接受，它就被选定。";
    FollowWithZxid: "{1} has {0} in its log with zxid {2}.", "{1} 把 {0} 记入日志，zxid 为 {2}。";
    FollowProposalNext: "Each follower gets it as a proposal next.", "接下来它要把这个提议发给每个跟随者。";
    FollowAcks: "Once {2} of {3} nodes have acknowledged the proposal, it sends Commit.", "{3} 个节点中有 {2} 个确认了提议，它就发送 Commit。";
    FollowWithOpNumber: "{1} has {0} in its log with op-number {2}.", "{1} 把 {0} 记入日志，op-number 为 {2}。";
    FollowPrepareNext: "It sends Prepare to the backups of view {3}.", "接下来它要向视图 {3} 的备份节点发送 Prepare。";
    FollowPrepareOks: "The primary needs PrepareOk from {2} of its backups.", "主节点需要 {2} 个备份节点回复 PrepareOk。";

    // A read in the picture of the cluster.
    ReadAtNode: "Read at {0}", "向 {0} 读取";
    ReadWaits: "no answer yet", "尚无答复";
    ReadAnswered: "answered", "已答复";
    ReadAnsweredStale: "stale answer", "答复已过时";
    ReadRefused: "refused", "被拒绝";

    // A transfer of leadership.
    CaptionLeadsAfterTransfer: "{0} leads: {1} handed over to it.", "{0} 成为领导者：{1} 把领导权移交给了它。";
    CaptionNoTimeoutPassed: "It asked for votes at once, so no election timeout had to pass.", "它立即请求投票，不必等到选举超时。";

    // The gateway's card.
    SendBurst: "Send {0} tasks at once", "一次发送 {0} 个任务";
    PolicyAwaitsCommit: "{0} runs until the change is committed.", "更改提交之前，仍使用“{0}”。";
}
