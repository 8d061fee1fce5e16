//! Strings for comparing and choosing consensus protocols, and for deliberately broken protocol
//! rules. A lane is one protocol's run in a side-by-side comparison.

// Each row is `Key: English, Chinese;`.
texts! {
    Protocols: "Protocols", "共识协议";
    ProtocolsAction: "Choose or compare protocols", "选择或比较共识协议";
    ProtocolsHint: "Run one protocol, or tick several to compare them under the same faults.", "运行一个协议，或者勾选多个，在同样的故障下比较它们。";
    ProtocolsRun: "Run", "运行";
    ProtocolsCompare: "Run {0} side by side", "并排运行 {0} 个";
    ProtocolLabel: "Protocol", "协议";
    ProtocolsCompared: "{0} compared", "比较 {0} 个";
    ProtocolsRunAlone: "Run {0} alone", "单独运行 {0}";
    SandboxTitle: "{0} sandbox", "{0} 沙盒";
    SandboxRaft: "The nodes keep one log with Raft. A task runs only after a majority has stored it.", "这些节点用 Raft 维护同一份日志：多数节点保存之后，任务才会运行。";
    SandboxPaxos: "Paxos chooses each value in two phases. A task runs only after both.", "Paxos 分两个阶段选定每个值：两个阶段都完成，任务才会运行。";
    SandboxMultiPaxos: "Multi-Paxos asks for promises only once. A task runs after a majority has accepted it.", "Multi-Paxos 只需请求一次承诺：此后多数节点接受，任务就能运行。";
    SandboxZab: "Zab broadcasts changes in order. A task runs only after a majority has acknowledged it.", "Zab 按顺序广播变更：多数节点确认之后，任务才会运行。";
    SandboxVr: "The nodes take turns as primary. A task runs only after a majority has it in memory.", "节点轮流担任主节点：多数节点把任务记入内存之后，它才会运行。";
    SandboxPrimaryBackup: "A view service names the primary. A task runs only after every backup has stored it.", "视图服务指定主节点：所有备份都保存之后，任务才会运行。";
    SandboxCompared: "The same writes on the same network. Crash the leader: which protocol answers first?", "同样的写入，同样的网络。让领导者宕机，哪个协议先恢复服务？";
    CrashLockHolder: "Crash the lock holder", "让持锁者宕机";
    CrashPrimary: "Crash the primary", "让主节点宕机";
    BreakRule: "Break a rule", "违反一条规则";
    ShowBugEffect: "Show what goes wrong", "看看后果";
    RuleBroken: "A rule is broken on purpose.", "本次运行故意违反了一条规则。";
    ViolatedAt: "{0} violated at {1}: see why", "{1} 违反{0}：查看原因";
    SeeWhy: "Show why", "查看原因";
    LaneViolatedSafety: "{0} violated safety: {1}.", "{0} 违反了安全性：{1}。";
    LanesElectFirst: "Each protocol begins by choosing a leader. Which has one first?", "每种协议都要先选出领导者。哪一个最快？";
    LanesNoneRecovered: "The leader is gone. Which lane answers first?", "领导者失联了。哪一个先恢复服务？";
    LanesSomeRecovered: "Answering again: {0}. Not yet: {1}.", "{0} 已恢复服务，{1} 还没有。";
    LanesAllRecovered: "All answer again: {0} after {1}, {2} only after {3}.", "全部恢复服务：{0} 用了 {1}，{2} 用了 {3}。";
    LanesRecoveredTogether: "All answer again, after {0}.", "全部恢复服务，都用了 {0}。";
    LaneAnswers: "answers", "正常服务";
    LaneWriteLatency: "round trips per write: {0}", "每次写入耗时 {0} 个往返";
    LaneDiskWrites: "disk writes per node: {0} × {1}", "每节点写盘 {0} 次，每次 {1}";
    LaneAnswersAgain: "back after {0}", "中断 {0} 后恢复";
    LaneNotAnswering: "no answer for {0}", "已中断 {0}";
    LaneStarts: "starting", "正在启动";
    LaneViolation: "violated: {0}", "违反：{0}";
    OpenLaneAlone: "Look closer at {0} alone", "单独细看 {0}";
    FailoverUndetectedPhase: "silence", "无人察觉";
    Terminology: "Terminology", "术语对照";
    WhatItCosts: "What it costs", "代价";
    MoreRows: "More differences", "更多差别";
    JustNow: "just now", "刚刚";
    Failover: "Since the leader’s fault", "领导者故障之后";
    LeadersLog: "End of the latest log", "最新日志的末尾";
    LongestOutage: "Longest outage", "最长中断";
    AllOutages: "Total outage", "中断合计";
    SlowerThan: "writes over {0}", "写入超过 {0}";
    LostWrites: "Acknowledged writes lost", "已确认却丢失的写入";
    TheoreticalValue: "theory: {0}", "理论值：{0}";
    SameNetworkNote: "In every lane a message takes {0} on average, with the same delays and losses.", "各协议的消息平均耗时 {0}，遇到的延迟和丢包完全相同。";
    ProbeNote: "A client writes every {0}; an answer later than {1} counts as none. Measured costs include heartbeats and elections.", "客户端每 {0} 写入一次，超过 {1} 未得到答复即算中断。实测的代价包含心跳和选举。";
    Timers: "Timers and disks: {0}.", "计时器与磁盘：{0}。";
    Lease: "lease left", "租约剩余";
    CaptionCrashedOther: "It was not the leader.", "它不是领导者。";
    InvariantTermOrder: "term order", "任期顺序";
    InvariantLease: "one lease at a time", "同时只有一份租约";
    ViolationTermOrder: "{0} holds entry {2} from after term {1}, the last that it promised", "{0} 的条目 {2} 晚于它最后承诺的任期 {1}";
    ViolationLease: "{0} serves in term {1} while the lease of another node is still running", "{0} 在任期 {1} 开始服务，而另一个节点的租约还没有到期";
}
