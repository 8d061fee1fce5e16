//! The stage with what is said above and below it.

sections! { $ stage:
    {
    // The stage.
    Stage: "Stage", "主视图";
    Arrivals: "Arrivals", "到达";
    ControlPlane: "Control plane", "控制平面";
    Workers: "Workers", "工作节点";
    Gateway: "gateway", "网关";
    RateDone: "{0} done", "完成 {0}";
    Ledger: "Ledger", "账本";
    RecordedShort: "tasks recorded", "个任务已记录";
    CentralQueue: "{0} wait here", "{0} 个在此等待";
    NoneWaitsHere: "no task waits here", "没有任务等待";
    Idle: "idle", "空闲";
    Slow: "slow", "变慢";
    Paused: "frozen", "冻结";
    Crashed: "down", "宕机";
    Removed: "removed", "已移除";
    Up: "up", "正常";
    Suspected: "suspected", "疑似故障";
    MoreTasks: "+{0}", "+{0}";
    RunningAnd: "{0} +{1}", "{0} +{1}";
    WorkerLabel: "{0}: {1}, {2} running, {3} waiting, {4} % busy", "{0}：{1}，运行 {2} 个，等待 {3} 个，利用率 {4}%";
    Cpu: "cpu", "处理器";
    Memory: "memory", "内存";
    Disk: "disk", "磁盘";
    }

    {
    // The legend.
    Legend: "Legend", "图例";
    Request: "request", "请求";
    Reply: "reply", "应答";
    Heartbeat: "heartbeat", "心跳";
    WaitsLong: "waits long", "等待较久";
    Granted: "granted", "同意";
    Refused: "refused", "拒绝";
    CutFrom: "cut off from {0}", "与 {0} 网络不通";
    }

    {
    // Narration.
    NarrateCalm: "Running {0}, waiting {1}, done {2}.", "运行 {0} 个，等待 {1} 个，已完成 {2} 个。";
    FullStop: ".", "。";
    NarrateStart: "The run is about to begin.", "运行即将开始。";
    NarrateOver: "The run is over: {0} tasks done, {1} rejected.", "运行结束：完成 {0} 个任务，拒绝 {1} 个。";
    NarrateRequeued: "{0} does not answer any more: its {1} tasks are given out again", "{0} 失去联系：它的 {1} 个任务将重新分配";
    NarrateRequeuedOne: "{0} does not answer any more: its task is given out again", "{0} 失去联系：它的 1 个任务将重新分配";
    NarrateInvite: "Click a worker, then crash it: no task is lost.", "点击一个工作节点，然后使其宕机：任务一个也不会丢。";
    NarrateInviteLeader: "Click the leader, then crash it: another takes over, and no task is lost.", "点击领导者，然后使其宕机：另一个节点会接替它，任务一个也不会丢。";
    NarrateBehind: "This computer cannot keep up with {0}; the run is slower than asked.", "这台电脑跟不上 {0}，实际速度较慢。";
    }

    {
    // The sentence above the stage, the story below it, and the menu.
    LeadPlayground: "A cluster at work: when its leader crashes, the others elect a new one, and no task is lost.", "集群正在运行：领导者宕机后，其余节点选出新的领导者，任务不会丢失。";
    LeadOwn: "Your own scenario", "自定义场景";
    LeadCrash: "Crash the leader", "让领导者宕机";
    LeadCrashToo: "Crash {0} too", "让 {0} 也宕机";
    LeadVacant: "The network is cut, and no node leads. Who leads next?", "网络被切断，目前没有领导者。下一个领导者会是谁？";
    LeadWho: "The leader has crashed. Who leads next?", "领导者已宕机。下一个领导者会是谁？";
    LeadNew: "{0} leads now.", "现在由 {0} 担任领导者。";
    LeadNewWhole: "{0} leads now, and no task was lost.", "现在由 {0} 担任领导者，没有任务丢失。";
    LeadNone: "{0} of {1} nodes are up. Nobody can lead until {2} are.", "{1} 个节点中只有 {0} 个在运行，至少要有 {2} 个才能选出领导者。";
    LeadRun: "Start the run", "开始运行";
    LeadRunOn: "Run on and see", "继续运行，看结果";
    LeadBack: "Restart {0}", "重启 {0}";
    LeadWorkerDown: "{0} has crashed. Its tasks go to the other workers.", "{0} 已宕机，它的任务由其他工作节点接手。";
    LeadWorkerUnwatched: "{0} has crashed. Without a failure detector its tasks wait until it is back.", "{0} 已宕机。没有故障检测器，它的任务只能等它重启。";
    LeadCrashWorker: "Crash {0}", "让 {0} 宕机";
    LeadRace: "Compare policies", "比较策略";
    StoryCrashed: "{0} has crashed.", "{0} 已宕机。";
    StoryCrashedLeader: "The others notice when they hear nothing from a leader. Running tasks go on, new ones wait.", "其余节点收不到领导者的消息就会发现。运行中的任务继续，新任务等待。";
    StoryCrashedFollower: "A majority is left, so everything goes on.", "多数节点仍在，一切照常。";
    StoryStands: "{0} asks for votes.", "{0} 请求投票。";
    StoryStandsAfter: "{0} heard nothing from a leader for {1}, so it asks for votes.", "{0} 有 {1} 没有收到领导者的消息，于是请求投票。";
    StoryAsks: "It needs {0} votes, its own among them.", "它需要 {0} 票，包括它自己的一票。";
    StoryYes: "{0} said yes. It needs {1} votes, its own among them.", "{0} 同意。它需要 {1} 票，包括它自己的一票。";
    StoryLeads: "{0} leads: {1} voted for it.", "{0} 成为领导者：{1} 投票给它。";
    StoryLeadsAlone: "{0} leads.", "{0} 成为领导者。";
    StoryWon: "{0} voted for it.", "{0} 投票给它。";
    StoryMajority: "With its own, that is {0} of {1} votes. ", "加上它自己的一票，共 {1} 票中的 {0} 票。";
    StoryCounts: "{0} tasks have come: {1} are done, {2} run, {3} wait.", "共到达 {0} 个任务：完成 {1} 个，运行 {2} 个，等待 {3} 个。";
    ListAnd: "{0} and {1}", "{0} 和 {1}";
    ListComma: ", ", "、";
    RunAgain: "The run begins again, under this policy.", "已用此策略从头重新运行。";
    LookCloser: "Look closer", "查看细节";
    LessClose: "Less detail", "收起细节";
    Menu: "Menu", "菜单";
    SlowedDown: "slowed down", "已放慢";
    SlowElections: "Slow down for elections", "选举时放慢";
    }
}
