//! The picture `paxos`.

sections! { $ paxos_picture:
    {
    PaxosProposer: "Proposer", "提议者";
    PaxosAcceptors: "Acceptors", "接受者";
    PaxosAcceptor: "Acceptor {0}", "接受者 {0}";
    PaxosBallot: "ballot", "提案号";
    PaxosBallots: "Ballots", "提案";
    PaxosNumbering: "2.3 is round 2 of n3", "2.3 表示 n3 的第 2 轮";
    PaxosPromised: "promised", "已承诺";
    PaxosAccepted: "accepted", "已接受";
    PaxosNothing: "nothing", "无";
    PaxosNoProposer: "none yet", "暂无";
    PaxosCommands: "batch", "一批命令";
    PaxosWants: "wants {0}", "想提议 {0}";
    PaxosAdopts: "adopts {0}", "改提 {0}";
    PaxosPhase1: "Phase 1: prepare", "阶段 1：准备";
    PaxosPhase2: "Phase 2: accept", "阶段 2：接受";
    PaxosPromises: "{0} of {1} promises", "已获承诺 {0}/{1}";
    PaxosAcceptances: "{0} of {1} accepted", "已获接受 {0}/{1}";
    PaxosOutbid: "outbid by {0}", "被 {0} 抢占";
    PaxosRetries: "retry in {0}", "{0} 后重试";
    PaxosKnows: "knows {0}", "已得知 {0}";
    PaxosDone: "done", "已结束";
    PaxosHadAccepted: "had accepted {0}", "曾接受 {0}";
    PaxosHasPromised: "has promised {0}", "已承诺 {0}";
    PaxosUndecided: "Nothing chosen yet", "尚未选定任何值";
    PaxosNextUndecided: "Next value not chosen yet", "下一个值尚未选定";
    PaxosViolated: "Safety violated", "安全性被违反";
    PaxosRule: "Chosen = {0} of {1} accept in one ballot", "选定 = {1} 个中有 {0} 个接受同一提案";
    PaxosChosen: "Chosen: {0}", "已选定：{0}";
    PaxosTwoChosen: "Chosen twice: {0}, {1}", "选定了两个值：{0}、{1}";
    PaxosKnownTo: "{0} of {1} nodes know it", "{1} 个节点中有 {0} 个已得知";
    PaxosBallotRowChosen: "{0} is chosen", "{0} 已选定";
    PaxosBallotRowOutbid: "{0} outbid by {1}", "{0} 被 {1} 抢占";
    PaxosBallotRowAsks: "{0} asks for promises", "{0} 请求承诺";
    PaxosBallotRowLate: "too late: a value was chosen", "来迟了：值已选定";
    PaxosBallotRowProposes: "{0} has {1} of the {2} it needs", "{0} 需要 {2} 个接受，已有 {1} 个";
    PaxosBallotRow: "Ballot {0} of {1}: {2}.", "{1} 的提案 {0}：{2}。";
    PaxosAcceptorState: "Acceptor {0}: promised {1}, accepted {2}.", "接受者 {0}：已承诺 {1}，已接受 {2}。";
    PaxosCaptionIdle: "No node has started a ballot yet.", "还没有节点发起提案。";
    PaxosCaptionPrepared: "{0} starts ballot {1} and asks the acceptors for promises.", "{0} 发起提案 {1}，请求各接受者作出承诺。";
    PaxosCaptionProposed: "{0} has a majority of promises in ballot {1} and proposes {2}.", "{0} 的提案 {1} 得到多数承诺，于是提议 {2}。";
    PaxosCaptionAdopted: "{0} must propose {2} in ballot {1}: an acceptor had accepted it in ballot {3}.", "{0} 在提案 {1} 中只能提议 {2}：有接受者在提案 {3} 中接受过它。";
    PaxosCaptionRefused: "{0} rejects ballot {1}, because it has promised ballot {2}.", "{0} 拒绝提案 {1}，因为它已承诺提案 {2}。";
    PaxosCaptionChosen: "{0} is chosen: {1} accepted it in ballot {2}.", "{0} 已选定：{1} 在提案 {2} 中接受了它。";
    PaxosCaptionLearned: "{0} learns that {1} is chosen.", "{0} 得知 {1} 已选定。";
    PaxosCaptionHolder: "The latest lock went to {0}. Entries chosen: {1}.", "最近一次锁归 {0}。已选定 {1} 个条目。";
    PaxosCaptionTwoChosen: "Safety violated: {0} was chosen in ballot {1}, and {2} in ballot {3}.", "安全性被违反：提案 {1} 选定了 {0}，提案 {3} 又选定了 {2}。";
    PaxosCaptionViolation: "Safety violated at {0}: what it holds contradicts an earlier choice or promise.", "{0} 违反了安全性：它的状态与此前的选定结果或承诺矛盾。";
    PaxosEndNothing: "No value is chosen in {0}. Ballots started: {1}.", "{0} 内没有选定任何值，共发起 {1} 个提案。";
    PaxosEndChosen: "{0} was chosen in ballot {1}, after {2}. Ballots started: {3}.", "{0} 于 {2} 时在提案 {1} 中被选定，共发起 {3} 个提案。";
    PaxosSoFar: "Ballots so far: {0}. A value is chosen when {1} of {2} acceptors accept it in the same ballot.", "至今已有 {0} 个提案。{2} 个接受者中有 {1} 个在同一提案中接受某个值，它才算选定。";
    PaxosLivelock: "{0} ballots were outbid. Paxos never chooses two values, but it may never choose one.", "已有 {0} 个提案被抢占。Paxos 不会选定两个值，但可能一个也选不出。";
    PaxosSettled: "{0} of {1} nodes know it. Every higher ballot has to propose {2} too.", "{1} 个节点中有 {0} 个已得知。此后更大的提案都只能提议 {2}。";
    PaxosKnobWait: "Random wait before a new ballot", "发起新提案前的随机等待";
    PaxosKnobNone: "none", "无";
    PaxosKnobUpTo: "up to {0}", "至多 {0}";
    PaxosKnobStart: "{0} starts its ballot at", "{0} 发起提案的时刻";
    PaxosKnobRule: "The rule in question", "所考察的规则";
    PaxosKnobKept: "kept", "遵守";
    PaxosKnobBroken: "broken", "违反";
    }
}
