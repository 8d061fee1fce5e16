//! Strings for comparing and choosing consensus protocols, and for deliberately broken protocol
//! rules. A lane is one protocol's run in a side-by-side comparison.

// Each row is `Key: English, Chinese;`.
texts! {
    Protocols: "Protocols", "共识协议";
    ProtocolsAction: "Choose or compare protocols", "选择或比较共识协议";
    ProtocolsHint: "Choose one protocol for the control plane, or several to run side by side under the same faults.", "选一个协议作为控制平面；选多个，则在同样的故障下并排运行。";
    ProtocolsRun: "Run", "运行";
    ProtocolsCompare: "Run {0} side by side", "并排运行 {0} 个";
    ProtocolsOther: "Other protocols", "更换协议";
    BreakRule: "Break a rule", "违反一条规则";
    ShowBugEffect: "Show what goes wrong", "看看后果";
    RuleBroken: "A rule is broken on purpose.", "本次运行故意违反了一条规则。";
    ViolatedAt: "{0} violated at {1}: see why", "{1} 违反{0}：查看原因";
    SeeWhy: "Show why", "查看原因";
    LaneViolatedSafety: "{0} violated safety: {1}.", "{0} 违反了安全性：{1}。";
    LanesNoneRecovered: "The leader is gone. Which lane answers first?", "领导者失联了。哪一个先恢复服务？";
    LanesSomeRecovered: "Answering again: {0}. Not yet: {1}.", "{0} 已恢复服务，{1} 还没有。";
    LanesAllRecovered: "All answer again: {0} after {1}, {2} only after {3}.", "全部恢复服务：{0} 用了 {1}，{2} 用了 {3}。";
    LanesRecoveredTogether: "All answer again, after {0}.", "全部恢复服务，都用了 {0}。";
    LaneAnswers: "answers", "正常服务";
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
    LogOf: "Log of {0}", "{0} 的日志";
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
