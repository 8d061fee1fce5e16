//! Strings for navigating in time: playback controls, branches, breakpoints and jumps.

sections! { $ time:
    {
    // The playback controls.
    PlaybackControls: "Playback", "播放控制";
    ToStart: "To the start", "回到开头";
    StepBack: "Step back", "后退一步";
    Play: "Play", "播放";
    Replay: "Replay", "重播";
    FastForwarding: "hurrying", "快进中";
    NextChoice: "Next: try “{0}”", "接着试试“{0}”";
    NextScenario: "Next: {0}", "下一个：{0}";
    MarkResult: "result", "结果";
    MarkCrashes: "{0} crashes", "{0} 宕机";
    MarkViolation: "safety violation", "违反安全性";
    MarkCorrupted: "corruption on {0}", "{0} 数据损坏";
    MarkChecksum: "{0} fails a checksum", "{0} 校验失败";
    MarkDiskLies: "{0}'s disk lies", "{0} 的磁盘说谎";
    MarkLeads: "{0} leads", "{0} 当选";
    MarkDetected: "{0} declared dead", "{0} 被判定失效";
    MarkRestarts: "{0} restarts", "{0} 重启";
    MarkPartition: "partition", "网络分区";
    MarkHealed: "network heals", "网络恢复";
    MarkStalls: "{0} stalls", "{0} 停顿";
    MarkResumes: "{0} resumes", "{0} 恢复";
    MarkSpeed: "{0} changes speed", "{0} 速度改变";
    MarkDrainBlocked: "drain blocked", "排空受阻";
    MarkServiceFails: "service fails", "服务失败";
    MarkServiceReady: "service ready", "服务就绪";
    MarkDrained: "{0} is drained", "{0} 已排空";
    MarkJoins: "{0} joins", "{0} 加入";
    MarkLeaves: "{0} leaves", "{0} 离开";
    MarkDrains: "{0} drains", "排空 {0}";
    MarkSetting: "setting changes", "设定改变";
    MarkScaling: "scaling", "扩缩容";
    MarkUpdate: "update", "更新";
    MarkBreakerOpens: "breaker opens", "熔断器断开";
    MarkBreakerCloses: "breaker closes", "熔断器闭合";
    MarkAlarm: "alarm", "告警";
    MarkAlarmEnds: "alarm ends", "告警解除";
    MarkFailover: "failover", "故障转移";
    MarkHealing: "healing", "自愈";
    MarkShardsLost: "shards lost", "分片丢失";
    MarkSpotNotice: "spot notice", "回收通知";
    MarkNodesOrdered: "nodes ordered", "申请节点";
    MarkRebalancing: "rebalancing", "再平衡";
    MarkJobStops: "job stops", "作业中止";
    MarkStage: "stage begins", "阶段开始";
    MarkPreemption: "preemption", "抢占";
    MarkCopy: "speculative copy", "推测执行";
    MarkJobDone: "job done", "作业完成";
    Pause: "Pause", "暂停";
    PlayPause: "Play or pause", "播放或暂停";
    Step: "Step", "前进一步";
    ToEnd: "To the latest moment", "跳到最新时刻";
    JumpBack: "Jump back", "向后跳";
    JumpForward: "Jump forward", "向前跳";
    Faster: "Faster", "加快";
    Slower: "Slower", "减慢";
    Speed: "Speed", "速度";
    Scrubber: "Timeline", "时间轴";
    Time: "Time", "时间";
    Branch: "Branch", "分支";
    BranchName: "Branch {0}, from {1}", "分支 {0}，始于 {1}";
    FirstBranch: "First run", "最初的运行";
    BranchHint: "You changed the past. The earlier run is kept as another branch, and you can go back to it.", "你改变了过去：原来的走向保留在另一个分支中，可随时切换回去。";
    AtStart: "Already at the start", "已经在开头";
    AtEnd: "Already at the end", "已经在末尾";
    NothingLeft: "Nothing more will happen", "不会再有事件发生";
    FastestAlready: "This is the fastest", "已是最快";
    SlowestAlready: "This is the slowest", "已是最慢";
    }

    {
    // Undo, branches and the comparison of two branches.
    Undo: "Undo", "撤销";
    Redo: "Redo", "重做";
    Undone: "Undone: {0}", "已撤销：{0}";
    Redone: "Redone: {0}", "已重做：{0}";
    NothingToUndo: "There is nothing to undo", "没有可撤销的操作";
    NothingToRedo: "There is nothing to redo", "没有可重做的操作";
    }

    {
    ActionOpened: "opening a branch", "新建分支";
    ActionSwitched: "going to another branch", "切换分支";
    ActionRenamed: "renaming a branch", "重命名分支";
    ActionDeleted: "deleting a branch", "删除分支";
    ActionEdited: "another scenario", "更换场景";
    Branches: "Branches", "分支";
    BranchesAction: "Branches: rename, delete, compare", "分支：命名、删除、比较";
    BranchesIntro: "If you change something in the past, a new branch begins, and the old one is kept. Branches are equal up to the first action that differs.", "在过去的时刻执行操作会新建分支，原来的分支仍然保留。各分支在第一个不同的操作之前完全相同。";
    BranchHere: "Open a branch here", "在此新建分支";
    BranchGo: "Show", "显示";
    BranchShown: "Shown", "正在显示";
    BranchCompare: "Compare", "比较";
    BranchDelete: "Delete", "删除";
    BranchRename: "Name of {0}", "{0} 的名称";
    BranchSummary: "{0}: {1}", "{0}：{1}";
    BranchSimulatedUntil: "simulated until {0}", "已模拟到 {0}";
    BranchNoActions: "nothing done by hand", "没有手动操作";
    BranchMarkerHint: "{0}: another course of events from {1} on. Click to go there.", "{0}：从 {1} 起的另一种走向。点击前往。";
    CompareAction: "Compare with the previous branch", "与前一分支比较";
    CompareNothing: "There is no other branch to compare with", "没有其他分支可比较";
    CompareTitle: "Two branches", "两个分支";
    CompareClose: "Close", "关闭";
    CompareSwap: "Switch to this branch", "切换到此分支";
    DivergenceAt: "They differ from {0} on:", "从 {0} 起不同：";
    DivergenceByAction: "in {0}, {1} was done by hand.", "在{0}中手动执行了 {1}。";
    DivergenceByBothActions: "in {0}, {1} was done by hand, in {2}, {3}.", "在{0}中手动执行了 {1}，在{2}中执行了 {3}。";
    DivergenceFirstEvent: "The first event that differs is #{0}:", "第一个不同的事件是 #{0}：";
    DivergenceNotSimulated: "nothing has been simulated there yet", "此后尚未模拟";
    DivergenceEventAt: "{0}, at {1}", "{0}，在 {1}";
    DivergenceNoneYet: "They are the same so far.", "到目前为止它们完全相同。";
    DivergenceNever: "No action differs: they are the same run.", "没有任何不同操作：它们是同一次运行。";
    DivergenceHint: "Go to the first difference", "转到第一处不同";
    CompareMetrics: "What differs now", "当前的差异";
    CompareNone: "Nothing differs at this moment.", "当前没有差异。";
    CompareNodes: "Nodes whose state differs", "状态不同的节点";
    CompareTasks: "Tasks that are in different places", "位置不同的任务";
    CompareColumn: "{0}: {1} completed, {2} running, {3} waiting", "{0}：{1} 个完成，{2} 个运行，{3} 个等待";
    Differs: "differs", "有差异";
    CompareTerm: "Term", "任期";
    CompareLeadersElected: "Leaders elected", "选出的领导者数";
    CompareEntries: "Entries recorded", "已记录的条目";
    CompareArrived: "Tasks arrived", "到达的任务";
    CompareWaiting: "Tasks waiting", "等待的任务";
    CompareRunning: "Tasks running", "运行的任务";
    CompareCompleted: "Tasks completed", "完成的任务";
    CompareRejected: "Tasks rejected", "被拒绝的任务";
    CompareRequeued: "Tasks requeued", "重新分配的任务";
    CompareWaitMean: "Mean wait, s", "平均等待时间（秒）";
    CompareTurnaroundMean: "Mean turnaround, s", "平均周转时间（秒）";
    CompareTurnaroundP99: "Turnaround p99, s", "周转时间第 99 百分位（秒）";
    CompareThroughput: "Throughput, tasks/s", "吞吐量（任务/秒）";
    CompareUtilisation: "Utilisation", "利用率";
    CompareMissed: "Deadlines missed", "错过截止时间的任务";
    }

    {
    // Breakpoints and jumps.
    Breakpoints: "Breakpoints and jumps", "断点与跳转";
    BreakpointsAction: "Breakpoints: pause on a condition", "断点：当条件成立时暂停";
    BreakpointsIntro: "The run pauses right after the event that makes a condition true. A scenario's expectations use the same syntax.", "某个事件使条件成立时，运行立即暂停。场景中的预期也用同样的写法。";
    BreakpointCondition: "Stop when", "暂停条件";
    BreakpointAdd: "Add", "添加";
    BreakpointRemove: "Remove {0}", "移除 {0}";
    BreakpointExamples: "For instance", "例如";
    BreakpointHit: "Stopped: {0}", "已暂停：{0}";
    BreakpointHitByEvent: "Stopped: {0}, by {1}", "已暂停：{0}，因为 {1}";
    BreakpointErrorAt: "At character {0}: {1}", "第 {0} 个字符：{1}";
    JumpTo: "Go to", "跳到";
    JumpPrevious: "Previous {0}", "上一个：{0}";
    JumpNext: "Next {0}", "下一个：{0}";
    JumpTargetHint: "The keys , and . jump to this", "按键 , 与 . 跳到此类事件";
    JumpBefore: "Jump to the previous one", "跳到上一个此类事件";
    JumpAfter: "Jump to the next one", "跳到下一个此类事件";
    JumpNone: "No {0} was found there", "没有找到{0}";
    JumpTargetElection: "election", "选举";
    JumpTargetLeaderChange: "leader change", "领导者变更";
    JumpTargetCommit: "commit", "提交";
    JumpTargetDrop: "drop", "丢弃";
    JumpTargetCompletion: "completion", "完成";
    JumpTargetDeadlineMiss: "deadline miss", "错过截止时间";
    JumpTargetViolation: "violation", "违反安全性";
    JumpTargetCrash: "crash", "宕机";
    }
}
