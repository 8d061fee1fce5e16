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
    NodeCardVoted: "Voted for {0}.", "已投票给 {0}。";
    NodeCardTimeout: "Timeout in {0}.", "{0} 后超时。";
    NodeCardOnDisk: "Entries on disk: {0}.", "磁盘上有 {0} 个条目。";
    NodeCardLog: "Entries committed: {0} of {1}.", "{1} 个条目中已提交 {0} 个。";
    DescribeControlNode: "{0}: {1}, last index {2}, commit index {3}.", "{0}：{1}，末条索引 {2}，提交索引 {3}。";
    StatusWireCut: "The wire between {0} and {1} is cut.", "{0} 与 {1} 之间的连线已切断。";
    StatusMinorityCutOff: "The network is partitioned: {0} cannot reach a majority.", "网络分区：{0} 联系不上多数节点。";
    CaptionWillStepDown: "{0} will step down when it hears from {1}.", "{0} 收到 {1} 的消息就会退位。";
    CaptionHigherTerm: "{1} leads the later term {3}.", "{1} 的任期 {3} 更新。";
    CaptionWillStepDownAndReplace: "{0} will step down and replace its entries from {2} on.", "{0} 将退位，它从索引 {2} 起的条目会被替换。";
    CaptionWillReplace: "{0} will replace its entries from {2} on.", "{0} 从索引 {2} 起的条目将被替换。";
    CaptionLogsDiffer: "They differ from {1}’s, and were never committed.", "它们与 {1} 的不同，而且从未提交。";

    // The followed task. `{0}` is the task and `{1}` the leader.
    SendTask: "Send a task", "发送任务";
    FollowArriving: "A client sends {0} to the gateway.", "客户端把 {0} 发给网关。";
    FollowArrivingWhy: "It is held there until it is committed.", "提交之前，网关会一直保留它。";
    FollowForwarded: "The gateway forwards {0} to {2}.", "网关把 {0} 转发给 {2}。";
    FollowToLeader: "Only the leader adds entries to the log.", "只有领导者能向日志添加条目。";
    FollowToOther: "It does not know that {1} leads.", "它还不知道领导者是 {1}。";
    FollowHeld: "The gateway still holds {0}.", "网关仍保留着 {0}。";
    FollowHeldWhy: "It retries until a leader confirms the commit.", "它会不断重试，直到领导者确认已提交。";
    FollowStalled: "{0} has to wait.", "{0} 只能等待。";
    FollowAppended: "{1} has {0} in its log as entry {2}.", "{1} 把 {0} 记为日志条目 {2}。";
    FollowAppendedWhy: "It sends a copy to the other nodes.", "它把这个条目复制给其他节点。";
    FollowConfirming: "{1} will commit {0} when the replies arrive.", "应答一到，{1} 就会提交 {0}。";
    FollowMajority: "It then knows that {2} of {3} nodes have it.", "那时它才知道 {3} 个节点中已有 {2} 个保存。";
    FollowAllBackups: "It waits for every backup.", "它要等所有备份节点确认。";
    FollowUnassigned: "{0} is committed, and waits for a worker.", "{0} 已提交，等待分配工作节点。";
    FollowDurable: "Every later leader will have it.", "以后的每任领导者都会有它。";
    FollowAssigning: "{0} is committed, and {1} picks {2} for it.", "{0} 已提交，{1} 为它选了 {2}。";
    FollowAssigningWhy: "That choice is replicated too.", "这个决定同样要复制。";
    FollowOrdered: "{0} goes to {2}.", "{0} 发往 {2}。";
    FollowOrderedWhy: "The choice is committed, so every later leader will know it.", "这个决定已提交，以后的领导者都会知道。";
    FollowQueued: "{0} waits in the queue of {2}.", "{0} 在 {2} 的队列中等待。";
    FollowQueuedWhy: "The worker is still busy.", "这个工作节点还在忙。";
    FollowRunning: "{2} runs {0}.", "{2} 正在运行 {0}。";
    FollowRunningWhy: "The work goes on even without a leader.", "即使没有领导者，运行也不会中断。";
    FollowInterrupted: "{2} has stopped working on {0}.", "{2} 中断了 {0}。";
    FollowInterruptedWhy: "The log still has the task, so it is not lost.", "日志里仍有这个任务，它不会丢失。";
    FollowReporting: "{2} has finished {0}.", "{2} 运行完了 {0}。";
    FollowReportingWhy: "The leader has yet to record its report.", "它的报告还有待领导者记录。";
    FollowFinishing: "{1} replicates “{0} done”.", "{1} 正在复制“{0} 完成”。";
    FollowFinishingWhy: "The result counts once that entry is committed.", "这个条目提交之后，结果才算数。";
    FollowDone: "{0} is done after {2}.", "{0} 已完成，用时 {2}。";
    FollowDoneWhy: "The log has its arrival, its worker and its end.", "它的登记、分配和完成都记在日志里。";
    FollowRejected: "{0} was rejected.", "{0} 被拒绝。";
    FollowRejectedWhy: "It will not run.", "它不会再运行。";
    FollowWritten: "{0} is committed as entry {2}.", "{0} 已提交为条目 {2}。";
}
