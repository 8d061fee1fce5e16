//! Strings for the stage (the main picture), its headline and its caption. Each entry has a key,
//! the English text and the Chinese text.

texts! {
    // The stage.
    Stage: "Main view", "主视图";
    ControlPlane: "Control plane", "控制平面";
    Workers: "Workers", "工作节点";
    Gateway: "gateway", "网关";
    // The control plane's record of tasks.
    Ledger: "Scheduler", "调度器";
    RecordedShort: "tasks recorded", "已记录的任务";
    Idle: "idle", "空闲";
    Slow: "slow", "变慢";
    Paused: "paused", "暂停";
    Crashed: "down", "宕机";
    Removed: "removed", "已移除";
    Up: "up", "正常";
    Suspected: "declared dead", "被判宕机";
    MoreTasks: "+{0}", "+{0}";
    RunningPlusMore: "{0} +{1}", "{0} +{1}";
    WorkerLabel: "{0}: {1}, {2} running, {3} waiting, {4} % busy", "{0}：{1}，运行 {2} 个，等待 {3} 个，利用率 {4}%";
    Cpu: "CPU", "处理器";
    Memory: "memory", "内存";
    Disk: "disk", "磁盘";

    // The legend.
    Heartbeat: "heartbeat", "心跳";
    WaitsLong: "waits long", "等待较久";
    CutOffFromNodes: "cut off from {0}", "与 {0} 网络不通";

    // Narration.
    NarrateTaskCounts: "Running {0}, waiting {1}, done {2}.", "运行 {0} 个，等待 {1} 个，已完成 {2} 个。";
    FullStop: ".", "。";
    NarrateStartNoLeader: "The run begins without a leader.", "运行开始时还没有领导者。";
    NarrateStartOne: "The run begins with {0} worker.", "运行开始时有 {0} 个工作节点。";
    NarrateStart: "The run begins with {0} workers.", "运行开始时有 {0} 个工作节点。";
    NarrateRequeued: "{0} is not responding: its {1} tasks are requeued", "{0} 失去联系：它的 {1} 个任务将重新分配";
    NarrateRequeuedOne: "{0} is not responding: its task is requeued", "{0} 失去联系：它的 1 个任务将重新分配";
    NarratePlaybackLags: "This computer cannot keep up with {0}; the run is slower than asked.", "这台电脑跟不上 {0}，实际速度较慢。";

    // The headline above the stage, the caption below it, and the menu.
    HeadlineCustomScenario: "Your own scenario", "自定义场景";
    CrashLeaderButton: "Crash the leader", "让领导者宕机";
    HeadlineLeaderCrashed: "The leader has crashed. Who leads next?", "领导者已宕机。下一个领导者会是谁？";
    HeadlineNewLeader: "{0} leads now.", "现在由 {0} 担任领导者。";
    HeadlineNewLeaderNoLoss: "{0} leads now, and no task was lost.", "现在由 {0} 担任领导者，没有任务丢失。";
    HeadlineRun: "Start the run", "开始运行";
    HeadlineResume: "Continue", "继续运行";
    HeadlineRestartNode: "Restart {0}", "重启 {0}";
    HeadlineWorkerDown: "{0} has crashed. Its tasks go to the other workers.", "{0} 已宕机，它的任务由其他工作节点接手。";
    HeadlineWorkerDownUndetected: "{0} has crashed. Without a failure detector its tasks wait until it is back.", "{0} 已宕机。没有故障检测器，它的任务只能等它重启。";
    HeadlineCrashWorker: "Crash {0}", "让 {0} 宕机";
    HeadlineRace: "Compare policies", "比较策略";
    CaptionCrashed: "{0} has crashed.", "{0} 已宕机。";
    CaptionCrashedLeader: "The others notice when no heartbeat comes. New tasks wait.", "其余节点收不到领导者的消息就会发现。新任务只能等待。";
    CaptionCrashedFollower: "A majority is left, so everything goes on.", "多数节点仍在，一切照常。";
    CaptionCampaigns: "{0} asks for votes.", "{0} 请求投票。";
    CaptionCampaignsAfterSilence: "{0} heard nothing from a leader for {1}, so it asks for votes.", "{0} 有 {1} 没有收到领导者的消息，于是请求投票。";
    CaptionCampaignsAfterTransfer: "The leader hands over to {0}, which asks for votes at once.", "领导者把领导权移交给 {0}，它立即请求投票。";
    CaptionElectionLost: "{0} asked for votes and was not elected.", "{0} 请求了投票，但没有当选。";
    CaptionMajorityUnreachable: "It needs {0} votes, and cannot reach that many nodes.", "它需要 {0} 票，却联系不上这么多节点。";
    CaptionVotesNeeded: "It needs {0} votes, its own among them.", "它需要 {0} 票，包括它自己的一票。";
    CaptionOwnVoteSuffices: "It needs only its own vote.", "它只需要自己的一票。";
    CaptionVotesGranted: "{0} said yes. It needs {1} votes, its own among them.", "{0} 同意。它需要 {1} 票，包括它自己的一票。";
    CaptionLeads: "{0} leads: {1} voted for it.", "{0} 成为领导者：{1} 投票给它。";
    CaptionNodeLeads: "{0} leads.", "{0} 成为领导者。";
    CaptionWon: "{0} voted for it.", "{0} 投票给它。";
    CaptionMajority: "With its own, that is {0} of {1} votes.", "加上它自己的一票，{1} 票中得到 {0} 票。";
    CaptionCounts: "Tasks: {0} arrived, {1} done, {2} running, {3} waiting.", "共到达 {0} 个任务：完成 {1} 个，运行 {2} 个，等待 {3} 个。";
    ListComma: ", ", "、";
    RunAgain: "The run begins again, under this policy.", "已用此策略从头重新运行。";
    MoreDetail: "Look closer", "查看细节";
    LessDetail: "Less detail", "收起细节";
    Menu: "Menu", "菜单";
    MenuBuild: "Build or write", "搭建与编写";
    MenuCompare: "Compare", "比较";
    MenuTeach: "Teach", "教学";
    MenuSettings: "Settings", "设置";
    MenuAllCommands: "All commands", "全部命令";
    StartWithDetails: "Begin with the details", "默认展开细节";
    SlowDownForElections: "Slow down for elections", "选举时放慢";

    // The replay of a shared link.
    ReplayOf: "Replay: {0}", "回放：{0}";
    ReplayCrash: "{0} is about to crash.", "{0} 即将宕机。";
    ReplayRestart: "{0} is about to restart.", "{0} 即将重启。";
    ReplayPause: "{0} is about to be paused.", "{0} 即将暂停。";
    ReplayTimeout: "{0} is about to time out.", "{0} 即将超时。";
    ReplaySpeed: "{0} is about to change its speed.", "{0} 的速度即将改变。";
    ReplayCut: "the network is about to be cut.", "网络即将被切断。";
    ReplayWork: "new work is about to arrive.", "新任务即将到达。";
    ReplayPolicy: "a policy is about to change.", "策略即将更换。";
    ReplayWorkers: "the number of workers is about to change.", "工作节点的数量即将改变。";
    ReplayLoad: "the load is about to change.", "负载即将改变。";
    ReplayOther: "somebody is about to change this run.", "有人即将改动这次运行。";

    // The current status.
    ControlStatusLeads: "{0} leads in term {1}.", "{0} 是任期 {1} 的领导者。";
    ControlStatusLeadsTwo: "{0} leads in term {1}, but {2} still believes that it does.", "{0} 是任期 {1} 的领导者，而 {2} 仍以为自己是领导者。";
    ControlStatusDeposed: "{0} still believes that it leads, though a later leader was elected.", "{0} 仍以为自己是领导者，其实之后已选出过新的领导者。";
    ControlStatusLeaderPaused: "The leader {0} is paused.", "领导者 {0} 已暂停。";
    ControlStatusMinority: "The leader {0} reaches no majority, so it can commit nothing.", "领导者 {0} 联系不上多数节点，无法提交任何条目。";
    ControlStatusNoLeader: "No node leads.", "目前没有领导者。";
    ControlStatusNoMajority: "No node reaches a majority, so none can be elected.", "没有节点能联系上多数节点，选不出领导者。";
    ControlStatusCut: "The network is partitioned: {0} one-way links are down.", "网络分区：{0} 条单向链路中断。";
    ControlStatusBusy: "Busy workers: {0} of {1}.", "{1} 个工作节点中有 {0} 个在忙。";
    ControlStatusOneDown: "{0} is down. Busy workers: {1} of the other {2}.", "{0} 已宕机，其余 {2} 个工作节点中有 {1} 个在忙。";
    ControlStatusDown: "{0} of {1} workers are down.", "{1} 个工作节点中有 {0} 个宕机。";
    ControlStatusViolated: "Safety violated: {0} ({1}).", "安全性被违反：{0}（{1}）。";

    // The result of a run.
    EndTasks: "{0} of {1} tasks done in {2}, with a mean wait of {3}.", "{1} 个任务完成了 {0} 个，用时 {2}，平均等待 {3}。";
    EndNoneDone: "0 of {0} tasks done.", "{0} 个任务一个也没有完成。";
    EndEmpty: "The run ends after {0} without any task.", "运行在 {0} 后结束，没有任何任务。";
    EndRejectedOne: "{0} was rejected.", "{0} 个被拒绝。";
    EndRejected: "{0} were rejected.", "{0} 个被拒绝。";
    EndRequeuedOne: "{0} task had to be reassigned.", "任务重新分配了 {0} 次。";
    EndRequeued: "Tasks had to be reassigned {0} times.", "任务重新分配了 {0} 次。";
    EndLeaderCountOne: "The run had {0} leader, and {1} without one.", "共有 {0} 任领导者，没有领导者的时间为 {1}。";
    EndLeaderCount: "The run had {0} leaders, and {1} in all without one.", "先后有 {0} 任领导者，没有领导者的时间合计 {1}。";
    EndStaleOne: "{0} read returned stale data.", "{0} 次读取返回了陈旧数据。";
    EndStale: "{0} reads returned stale data.", "{0} 次读取返回了陈旧数据。";
    EndStaleOrdersOne: "Workers refused {0} message from a former leader.", "工作节点拒绝了旧领导者的 {0} 条指令。";
    EndStaleOrders: "Workers refused {0} messages from a former leader.", "工作节点拒绝了旧领导者的 {0} 条指令。";
    EndWrongResultsOne: "{0} corrupted result was recorded as correct.", "{0} 个损坏的结果被当作正确的记录下来。";
    EndWrongResults: "{0} corrupted results were recorded as correct.", "{0} 个损坏的结果被当作正确的记录下来。";
    EndDiscardedOne: "{0} corrupted result failed its checksum and was discarded.", "{0} 个损坏的结果校验失败，已被丢弃。";
    EndDiscarded: "{0} corrupted results failed their checksums and were discarded.", "{0} 个损坏的结果校验失败，已被丢弃。";
    EndRepairedOne: "{0} corrupted entry was repaired from a peer.", "{0} 个损坏的条目已从其他节点修复。";
    EndRepaired: "{0} corrupted entries were repaired from peers.", "{0} 个损坏的条目已从其他节点修复。";
    EndQuarantinedOne: "{0} task was quarantined.", "{0} 个任务被隔离。";
    EndQuarantined: "{0} tasks were quarantined.", "{0} 个任务被隔离。";
    EndRestartsOne: "{0} worker was restarted automatically.", "工作节点被自动重启了 {0} 次。";
    EndRestarts: "Workers were restarted automatically {0} times.", "工作节点被自动重启了 {0} 次。";
    EndReplacedOne: "{0} worker was replaced by a new one.", "{0} 个工作节点被新节点替换。";
    EndReplaced: "{0} workers were replaced by new ones.", "{0} 个工作节点被新节点替换。";
    EndMigratedOne: "{0} task was migrated.", "任务迁移了 {0} 次。";
    EndMigrated: "{0} tasks were migrated.", "任务迁移了 {0} 次。";
    EndEvictedOne: "Drains evicted {0} container.", "排空共驱逐了 {0} 个容器。";
    EndEvicted: "Drains evicted {0} containers.", "排空共驱逐了 {0} 个容器。";
    EndAvailable: "The service was up {0} % of the time; outages: {1}.", "服务的可用率为 {0}%，共中断 {1} 次。";
    EndContainersStopped: "All containers have stopped. {0} was the last service to become ready, after {1}.", "所有容器都已停止。最后就绪的服务是 {0}，用时 {1}。";
}
