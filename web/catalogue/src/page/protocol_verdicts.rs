//! Strings for the card of a message under the protocols other than Raft. In each, `{0}` is the
//! receiver, `{1}` is the sender, and `{2}` is a value of the decision.

texts! {
    WillHoldLock: "{0} will get the lock.", "{0} 将获得锁。";
    WillServe: "{0} will serve as the primary.", "{0} 将作为主节点开始服务。";
    WillPromiseBallot: "{0} will promise ballot {2}.", "{0} 会承诺提案号 {2}。";
    WillAcceptValue: "{0} will accept the value of ballot {2}.", "{0} 会接受提案 {2} 的值。";
    WillBeginPhaseTwo: "{0} will ask the acceptors to accept a value.", "{0} 会请各接受者接受一个值。";
    WillKnowChosen: "{0} will know the chosen values up to {2}.", "{0} 将得知到 {2} 为止的已选定值。";
    WillSendChosen: "{0} will answer with the chosen values.", "{0} 会回复已选定的值。";
    WillKeepValue: "{0} will keep the value for later.", "{0} 会先把这个值存着。";
    WillNoteBallot: "{0} will remember the promised ballot.", "{0} 会记下对方承诺过的提案号。";
    WillGiveUpBallot: "{0} will give up ballot {2}.", "{0} 会放弃提案号 {2}。";
    WillLookForLeader: "{0} will look for a leader again.", "{0} 会重新寻找领导者。";
    WillJoin: "{0} will ask to follow {1}.", "{0} 会请求跟随 {1}。";
    WillVoteFor: "{0} will vote for {2}.", "{0} 会投票给 {2}。";
    WillSendOwnVote: "{0} will send its own vote.", "{0} 会发出自己的选票。";
    WillAdmit: "{0} will offer to lead {1}.", "{0} 会接纳 {1} 为跟随者。";
    WillProposeEpoch: "{0} will propose epoch {2}.", "{0} 会提议纪元 {2}。";
    WillPromiseEpoch: "{0} will promise epoch {2}.", "{0} 会承诺纪元 {2}。";
    WillPickHistory: "{0} will pick the history of {2}.", "{0} 会采用 {2} 的历史。";
    WillTakeLog: "{0} will adopt the log of {1}.", "{0} 会改用 {1} 的日志。";
    WillDeliverNothing: "{0} will deliver nothing new.", "{0} 不会交付新的内容。";
    WillNoteAlive: "{0} will count {1} as alive.", "{0} 会记下 {1} 仍然在线。";
    WillEnter: "{0} will move to view {2}.", "{0} 将进入视图 {2}。";
    WillSendLog: "{0} will send its log to {2}.", "{0} 会把日志发给 {2}。";
    WillAskForMissed: "{0} will ask for what it has missed.", "{0} 会索取它漏掉的内容。";
    WillHelpRecover: "{0} will help {1} to recover.", "{0} 会帮助 {1} 恢复。";
    WillRecover: "{0} will finish its recovery.", "{0} 将完成恢复。";
    WillTellView: "{0} will answer with the current view.", "{0} 会回复当前的视图。";
    WillKeepServing: "{0} will keep serving.", "{0} 会继续服务。";
    WillStayInView: "{0} will stay in its view.", "{0} 会留在当前视图。";
    WillConfirmAgain: "{0} will confirm what it already has.", "{0} 会确认它已有的内容。";
    WillTakeNoStep: "{0} will take no new step.", "{0} 不会因此进入下一步。";
    BecauseNoHigherBallot: "No promise of a higher ballot holds it back.", "没有更大提案号的承诺阻止它。";
    BecauseMajorityPromised: "A majority has then promised its ballot.", "那时多数派已承诺它的提案号。";
    BecauseSenderKnowsChosen: "It learns from {1} that they are chosen.", "它从 {1} 得知这些值已被选定。";
    BecauseGap: "It still lacks an earlier value.", "它还缺少更早的值。";
    BecauseOutbid: "Its next ballot must be higher to succeed.", "它的下一个提案号必须更大，才能成功。";
    BecauseSenderLags: "{1} may lack a part.", "{1} 可能缺少一部分。";
    BecauseReceiverLags: "The message shows that it is behind {1}.", "这条消息表明它落后于 {1}。";
    BecauseNoBetterVote: "It has a better candidate, or is in a later round.", "它有更好的候选人，或者已进入更晚的轮次。";
    BecauseSenderJoins: "It leads, or is about to, and {1} does not follow it yet.", "它已经或即将成为领导者，而 {1} 还没有跟随它。";
    BecauseSenderLostLog: "It reports its view. Only the primary adds its log.", "它会报告自己的视图，只有主节点才附上日志。";
    BecauseLeaseForPrimary: "Only the primary gets a lease with it.", "只有主节点会同时得到租约。";
    BecauseLeaseRuns: "Its lease runs from the ping that this message answers.", "租约从这条消息所答复的 Ping 发出时算起。";
    BecauseNoLaterView: "The message names no later one.", "消息中没有更新的视图。";
    BecauseNeedsQuorum: "It leads only while it hears from a majority.", "只有不断收到多数派的消息，它才能继续领导。";
    BecauseNoNewQuorum: "The message completes no quorum that it is waiting for.", "这条消息没有凑齐它正在等待的法定人数。";
    BecauseNothingNew: "By then the message has nothing new that it can use.", "那时这条消息里没有它能用上的新内容。";
}
