//! Strings that explain the cluster picture: log entries, messages, cards, the followed task, and
//! the replies to the user's actions.

texts! {
    // Log entries. `{0}` is the task, container or service, `{1}` the worker and `{2}` the term.
    EntryNoop: "term {2} no-op", "任期 {2} 空操作";
    EntryMembership: "members", "成员变更";
    EntrySubmit: "submit {0}", "登记 {0}";
    EntryReject: "reject {0}", "拒绝 {0}";
    EntryAssign: "{0} to {1}", "{0} 给 {1}";
    EntryFinish: "{0} done", "{0} 完成";
    EntryRequeue: "requeue {0}", "{0} 重排";
    EntryJoin: "{1} joins", "{1} 加入";
    EntryNodeDown: "{1} down", "{1} 失联";
    EntryNodeUp: "{1} up", "{1} 恢复";
    EntryRemoveNode: "remove {1}", "移除 {1}";
    EntryRegister: "new session", "新建会话";
    EntrySetPolicy: "new policy", "更换策略";
    EntryCreate: "create {0}", "创建 {0}";
    EntryReport: "{0} status", "{0} 状态";
    EntryStop: "stop {0}", "停止 {0}";
    EntryScale: "scale {0}", "伸缩 {0}";
    EntryUpdate: "update {0}", "更新 {0}";
    EntrySettle: "{0} ready", "{0} 就绪";
    EntryDrain: "drain {1}", "排空 {1}";
    EntryUncordon: "uncordon {1}", "解封 {1}";
    EntryDrained: "{1} drained", "{1} 已排空";
    EntryStopAll: "stop all", "全部停止";
    EntryStartAll: "start all", "全部启动";
    EntryFail: "{0} failed", "{0} 失败";
    EntryWrite: "write {0}", "写入 {0}";
    EntryMoveShard: "move shard", "迁移分片";

    // The state of control nodes and of the network.
    StalePrimary: "stale primary", "过期主节点";
    NodeCardVoted: "Voted for {0}.", "已投票给 {0}。";
    NodeCardTimeout: "Timeout in {0}.", "{0} 后超时。";
    NodeCardOnDisk: "Entries on disk: {0}.", "磁盘上有 {0} 个条目。";
    NodeCardLog: "Entries committed: {0} of {1}.", "{1} 个条目中已提交 {0} 个。";
    DescribeControlNode: "{0}: {1}, last index {2}, commit index {3}.", "{0}：{1}，末条索引 {2}，提交索引 {3}。";
    DescribeGatewayBacklog: "Tasks held at the gateway: {0}.", "网关保留着 {0} 个任务。";
    StatusWireCut: "The wire between {0} and {1} is cut.", "{0} 与 {1} 之间的连线已切断。";
    StatusMinorityCutOff: "The network is partitioned, which cuts off {0}.", "网络分区：{0} 被隔开。";
    StatusNoMajoritySide: "The network is partitioned, and no side has a majority.", "网络分区：哪一侧都凑不齐多数派。";
    StatusHoldsLease: "{0} is the primary while its lease lasts.", "租约到期之前，{0} 是主节点。";
    StatusHoldsLock: "{0} leads, because it holds lock {1}.", "{0} 持有锁 {1}，因此是领导者。";
    CaptionAwaitsLease: "Only the view service can name a new primary, once the lease ends.", "要等租约到期，才能由视图服务指定新的主节点。";
    CaptionCannotSucceed: "It reaches no majority, so this cannot succeed.", "它联系不上多数节点，因此不会成功。";
    CaptionRivals: "{0} compete for votes in term {1}.", "{0} 在任期 {1} 争夺选票。";
    CaptionOneVoteEach: "Each node votes once per term, so at most one wins.", "每个节点在一个任期只投一票，所以最多一个当选。";
    CaptionWillStepDown: "{0} will step down when it hears from {1}.", "{0} 收到 {1} 的消息就会退位。";
    CaptionHigherTerm: "{1} leads the later term {3}.", "{1} 的任期 {3} 更大。";
    CaptionWillStepDownAndReplace: "{0} will step down and replace its entries from {2} on.", "{0} 将退位，它从索引 {2} 起的条目会被替换。";
    CaptionWillReplace: "{0} will replace its entries from {2} on.", "{0} 从索引 {2} 起的条目将被替换。";
    CaptionLogsDiffer: "They differ from {1}’s, and were never committed.", "它们与 {1} 的不同，而且从未提交。";

    // The followed task. `{0}` is the task and `{1}` the leader.
    SendTask: "Send a task", "发送任务";
    FollowArriving: "A client sends {0} to the gateway.", "客户端把 {0} 发给网关。";
    FollowArrivingWhy: "The gateway keeps it until it is committed.", "提交之前，网关会一直保留它。";
    FollowForwarded: "The gateway forwards {0} to {1}.", "网关把 {0} 转发给 {1}。";
    FollowForwardedWhy: "Only the {4} adds entries to the log.", "只有{4}能向日志添加条目。";
    FollowProposing: "{0} waits for a round of Paxos.", "{0} 在等待一轮 Paxos。";
    FollowProposingWhy: "Each decree is chosen in two phases, Prepare and Accept.", "每项决议都要经过 Prepare 和 Accept 两个阶段才被选定。";
    FollowHeld: "The gateway still holds {0}.", "网关仍保留着 {0}。";
    FollowHeldWhy: "It retries until a {4} confirms the commit.", "它会不断重试，直到{4}确认已提交。";
    FollowStalled: "{0} has to wait.", "{0} 只能等待。";
    FollowAppended: "{1} has {0} in its log as entry {2}.", "{1} 把 {0} 记为日志条目 {2}。";
    FollowAppendedWhy: "The other nodes get a copy next.", "接下来它要把这个条目复制给其他节点。";
    FollowCopiedToBackups: "Each backup gets a copy next.", "接下来它要把这个条目复制给每个备份节点。";
    FollowConfirming: "{1} will commit {0} when enough replies arrive.", "收到足够的应答后，{1} 就会提交 {0}。";
    FollowMajority: "It then knows that {2} of {3} nodes have it.", "那时它才知道 {3} 个节点中已有 {2} 个保存。";
    FollowAllBackups: "It waits for every backup.", "它要等所有备份节点确认。";
    FollowUnassigned: "{0} is committed, and waits for a worker.", "{0} 已提交，等待分配工作节点。";
    FollowDurable: "Every later {4} will have it.", "以后的每任{4}都会有它。";
    FollowAssigning: "{0} is committed, and {1} picks {2} for it.", "{0} 已提交，{1} 为它选了 {2}。";
    FollowAssigningWhy: "That choice is replicated too.", "这个决定同样要复制。";
    FollowOrdered: "{0} goes to {2}.", "{0} 发往 {2}。";
    FollowOrderedWhy: "The choice is committed, so every later {4} will know it.", "这个决定已提交，以后的{4}都会知道。";
    FollowQueued: "{0} waits in the queue of {2}.", "{0} 在 {2} 的队列中等待。";
    FollowQueuedWhy: "The worker is still busy.", "这个工作节点还在忙。";
    FollowRunning: "{2} runs {0}.", "{2} 正在运行 {0}。";
    FollowRunningWhy: "A worker needs no {4} to finish a task.", "运行手头的任务不需要{4}。";
    FollowCalling: "{0} waits on {2} for its calls.", "{0} 在 {2} 上等待调用返回。";
    FollowCallingWhy: "Calls go straight to another worker, without the {4}.", "调用直接发往其他工作节点，不经过{4}。";
    FollowInterrupted: "{2} has stopped working on {0}.", "{2} 中断了 {0}。";
    FollowInterruptedWhy: "The log still has the task, so it is not lost.", "日志里仍有这个任务，它不会丢失。";
    FollowReporting: "{2} has finished {0}.", "{2} 运行完了 {0}。";
    FollowReportingWhy: "The {4} has yet to record its report.", "它的报告还有待{4}记录。";
    FollowFinishing: "{1} replicates “{0} done”.", "{1} 正在复制“{0} 完成”。";
    FollowFinishingWhy: "The result counts once that entry is committed.", "这个条目提交之后，结果才算数。";
    FollowDone: "{0} is done after {2}.", "{0} 已完成，用时 {2}。";
    FollowDoneWhy: "The log records its submission, assignment and completion.", "它的登记、分配和完成都记在日志里。";
    FollowRejected: "{0} was rejected.", "{0} 被拒绝。";
    FollowRejectedWhy: "It will not run.", "它不会再运行。";
    FollowWritten: "{0} is committed as entry {2}.", "{0} 已提交为条目 {2}。";

    // The labels of messages.
    MessageRun: "run {0}", "运行 {0}";
    MessageCall: "call {0}", "调用 {0}";
    MessageAck: "ack {0}", "确认 {0}";
    MessageSuccess: "Success", "成功";
    MessageFailure: "Failure", "失败";
    MessageVoteGranted: "Vote", "赞成";
    MessageVoteRefused: "No vote", "反对";
    MessageEntries: "entries {0} to {1}", "条目 {0} 至 {1}";
    MessageEntriesFrom: "entries from {0}", "{0} 起的条目";
    MessageStored: "stored {0}", "已保存 {0}";
    MessageRoute: "{0} to {1}", "{0} 发往 {1}";

    // The decision of a message's receiver `{0}`, and its reason. `{1}` is the sender.
    WillNotArrive: "{0} will not receive it.", "{0} 不会收到它。";
    WillQueue: "{0} will not read it yet.", "{0} 暂时不会读取它。";
    WillStayHeld: "It is held until you deliver it.", "它已被扣住，等你放行。";
    WillBeLate: "It arrives too late for a prediction.", "它到达得太晚，无法预测。";
    WillGrantVote: "{0} will grant its vote.", "{0} 会投赞成票。";
    WillRefuseVote: "{0} will refuse its vote.", "{0} 会拒绝投票。";
    WillLead: "{0} will take the lead.", "{0} 将成为领导者。";
    WillCampaign: "{0} will start an election.", "{0} 将发起选举。";
    WillStepDown: "{0} will step down.", "{0} 将退位。";
    WillCountAnswer: "{0} will count this answer.", "{0} 会记下这个答复。";
    WillAccept: "{0} will accept it.", "{0} 会接受它。";
    WillReject: "{0} will reject it.", "{0} 会拒绝它。";
    WillIgnore: "{0} will ignore it.", "{0} 会忽略它。";
    WillStore: "{0} will extend its log to entry {2}.", "{0} 的日志将追加到条目 {2}。";
    WillCommit: "{0} will commit up to entry {2}.", "{0} 将提交到条目 {2}。";
    WillNotCommit: "{0} will not commit yet.", "{0} 暂时不会提交。";
    WillRetry: "{0} will retry from entry {2}.", "{0} 将从条目 {2} 起重发。";
    WillNoteMatch: "{0} will note that {1} has entry {2}.", "{0} 会记下 {1} 已有条目 {2}。";
    WillForward: "{0} will forward the task.", "{0} 会转发任务。";
    WillResetTimer: "{0} will restart its election timer.", "{0} 会重置选举计时器。";
    WillReply: "{0} will answer: {2}.", "{0} 会回复 {2}。";
    WillTakeNote: "{0} will take note of it.", "{0} 会收下它。";
    BecauseOf: "{2}.", "{2}。";
    BecauseStuck: "It is paused or stuck.", "它已暂停或卡住。";
    BecauseVotes: "It then has {2} votes, which is a majority.", "那时它有 {2} 票，已过半数。";
    BecauseLogsMatch: "Its log agrees with {1}’s up to index {2}, where these entries attach.", "它的日志到索引 {2} 为止与 {1} 一致，这些条目正好接上。";
    BecauseLogsDiffer: "They conflict with {1}’s, and the leader’s log wins.", "它们与 {1} 的冲突，以领导者的日志为准。";
    BecauseMajority: "It then knows that a majority has stored it.", "那时它知道多数派已经保存。";
    BecauseMismatch: "{1}’s log did not match at the index that it tried.", "{1} 的日志在上次尝试的位置对不上。";
    BecauseOutdated: "The message is out of date by then.", "那时这条消息已经过时。";
    BecauseItLeads: "A leader logs each change before it acts on it.", "领导者先把变更记入日志，然后才执行。";
    BecauseNoLaterLeader: "It knows of nothing later that supersedes these entries.", "据它所知，没有更新的内容取代这些条目。";
    BecauseSenderCommitted: "It learns of the commit from {1}.", "它从 {1} 得知已经提交。";
    BecauseCommitted: "That entry is committed by then.", "那时这个条目已经提交。";
    BecauseTooFew: "That is not enough to commit it yet.", "这还不足以提交它。";
    BecauseNotFenced: "It knows of nothing newer that overrules this assignment.", "据它所知，这条指令没有过期。";
    BecauseNotLeader: "It does not act as the leader.", "它不是在任的领导者。";
    BecauseHeartbeat: "This heartbeat shows that {1} still leads.", "这个心跳表明 {1} 仍是领导者。";

    // The headline after an action: what the user did, and how things stand.
    YouCrashed: "You crashed {0}.", "你让 {0} 宕机了。";
    YouRestarted: "You restarted {0}.", "你重启了 {0}。";
    YouPaused: "You paused {0}.", "你暂停了 {0}。";
    YouResumed: "You resumed {0}.", "你恢复了 {0}。";
    YouTimedOut: "You made {0} time out.", "你让 {0} 超时了。";
    YouCutOff: "You cut {0} off.", "你隔开了 {0}。";
    YouCutWire: "You cut the wire between {0} and {1}.", "你切断了 {0} 与 {1} 的连线。";
    YouMended: "You reconnected {0} and {1}.", "你接通了 {0} 与 {1}。";
    YouPartitioned: "You split the network.", "你制造了网络分区。";
    YouHealed: "You healed the network.", "你恢复了网络。";
    YouDropped: "You dropped one {0}.", "你丢弃了一条 {0}。";
    YouDelayed: "You delayed one {0}.", "你延迟了一条 {0}。";
    YouSent: "You sent {0}.", "你发送了 {0}。";
    YouWrote: "You sent the write “{0}”.", "你发送了写入“{0}”。";
    OutcomeFollowTask: "Follow it through the log to its worker.", "看它如何经过日志到达工作节点。";
    OutcomeNoMajority: "Without a majority, nothing new can commit.", "凑不齐多数派，新条目无法提交。";
    OutcomeOnlyMajority: "Only the majority can elect and commit.", "只有多数派一侧能选举和提交。";
    OutcomeWhoLeads: "Who leads next?", "下一个领导者会是谁？";
    OutcomeLeadsMajority: "{0} leads the majority, which can commit.", "{0} 领导着多数派，可以提交。";
    OutcomeLeads: "{0} leads, and the cluster carries on.", "{0} 是领导者，集群照常运行。";

    // The scripted faults that are still to come when the user takes over.
    PendingFaults: "Faults still to come: {0}.", "脚本还安排了故障：{0}。";
    PendingAt: "{0} at {1}\u{a0}s", "第\u{a0}{1}\u{a0}秒 {0}";
    PendingMore: "and {0} more", "另有 {0} 个";
    PendingNetworkFault: "a network fault", "网络故障";
    PendingTimeout: "a forced election", "强制选举";
    PendingDiskFault: "a disk fault on {0}", "{0} 磁盘故障";
    PendingOtherFault: "a fault", "发生故障";
    PendingCancel: "Cancel the faults", "取消这些故障";
    PendingKeep: "Keep the faults", "保留这些故障";
    TargetLeader: "the leader", "领导者";
    TargetFollower: "a follower", "一个跟随者";
}
