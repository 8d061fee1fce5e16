//! Strings for the cards of messages that cause no decision, and those of SWIM and gossip. In each,
//! `{0}` is the receiver, `{1}` is the sender, and `{2}` is a value.

texts! {
    TellsAlive: "It tells {0} that {1} is alive.", "它告诉 {0}：{1} 还活着。";
    TellsRecorded: "It tells {0} that its message is on record.", "它告诉 {0}：之前的消息已经记录在案。";
    TellsLeader: "It tells {0} that {1} has taken the lead.", "它告诉 {0}：{1} 已成为领导者。";
    TellsNotLeader: "It tells {0} that {1} does not lead.", "它告诉 {0}：{1} 不是领导者。";
    TellsAnswer: "It brings {0} the answer to a request, which may be a failure.", "它把请求的答复带给 {0}，答复也可能是失败。";
    TellsDone: "It tells {0} that a task is done.", "它告诉 {0}：任务已经完成。";
    AsksToSchedule: "It asks {0} to schedule a task.", "它请 {0} 调度一个任务。";
    AsksToRun: "It asks {0} to run a task.", "它请 {0} 运行一个任务。";
    TellsNothingNew: "It tells {0} nothing new about {1}’s log.", "关于 {1} 的日志，它没有给 {0} 带来新消息。";
    BecauseStillFollows: "It only shows that {1} is alive and still follows.", "它只表明 {1} 还活着，并且仍在跟随。";
    BecauseRepeatedUntilAck: "A message is sent again until it is acknowledged.", "消息在得到确认之前会不断重发。";
    BecauseSilenceIsSuspect: "A worker that stays silent is suspected to be down.", "长时间没有音讯的工作节点会被怀疑已经宕机。";
    BecauseOnlyLeaderServes: "Requests and reports must go to the leader.", "请求和报告必须发给领导者。";
    WillWaitForDisk: "{0} will wait for its disk.", "{0} 要先等磁盘写完。";
    BecauseAnswerIsHeld: "Any answer leaves only when its writes are durable.", "即使有答复，也要等写入落盘后才会发出。";
    DetectorCardProbe: "{1} asks whether {0} is alive.", "{1} 询问 {0} 是否还活着。";
    DetectorCardRequest: "{1} got no answer from another member, and asks {0} to probe it.", "{1} 没有收到另一个成员的应答，请 {0} 代为探测。";
    DetectorCardAck: "{1} answers a probe, or passes on the answer.", "{1} 应答一次探测，或转发应答。";
    DetectorCardGossip: "{1} sends {0} the heartbeat counters that it knows.", "{1} 把自己知道的心跳计数发给 {0}。";
    DetectorCardOnItsWay: "It is on its way.", "它还在路上。";
    DetectorCardArrived: "It arrived after {2}.", "它经过 {2} 送达。";
    DetectorCardLost: "It does not reach {0}.", "它到不了 {0}。";
}
