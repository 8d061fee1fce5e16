//! Strings for the race, which compares policies on the same scenario.

sections! { $ race:
    {
    // The race.
    RaceAction: "Race policies", "策略竞赛";
    RaceAgainstExactLengths: "What did the prediction cost?", "预测的代价是多少？";
    NothingPredicted: "Nothing is predicted: every length is known", "没有预测：每个任务的长度都已知";
    ExactLengthsNote: "The scheduler only had predictions of how long tasks are. Beside it, the same tasks with every length known:", "调度器只能预测任务长度。下面与长度全部已知时的同样任务并排比较：";
    RaceNothing: "There are no tasks and workers to race with", "没有可供竞赛的任务和工作节点";
    RaceLanes: "Lanes", "赛道";
    RaceSweep: "Load sweep", "负载扫描";
    CloseRace: "Close the race", "关闭竞赛";
    AddLane: "Add a lane", "添加赛道";
    LanesFull: "A race has six lanes at most", "最多六条赛道";
    LaneName: "Lane {0}", "赛道 {0}";
    RemoveLane: "Remove lane {0}", "移除赛道 {0}";
    LaneChart: "Lane {0}: {1} done, {2} running, {3} waiting", "赛道 {0}：完成 {1}，运行 {2}，等待 {3}";
    Parameters: "Parameters", "参数";
    BindingChoice: "Binding", "绑定";
    BindingEarlyShort: "early binding", "早绑定";
    BindingLateShort: "late binding", "晚绑定";
    FirstLane: "The other lanes are compared with this one.", "其他赛道与本赛道比较。";
    NotDiverged: "No difference from A so far.", "到目前为止与 A 相同。";
    DivergedAt: "Differs from A from {0} on:", "从 {0} 起与 A 不同：";
    DivergedHint: "Go to the first difference", "转到第一处不同";
    DivergedBoth: "here {0}, in A {1}.", "本赛道 {0}；A 中 {1}。";
    DivergedInThisLane: "here {0}, in A it does not.", "本赛道 {0}；A 中没有。";
    DivergedInFirstLane: "in A {0}, here it does not.", "A 中 {0}；本赛道没有。";
    MoveStarts: "{0} starts on {1}", "{0} 在 {1} 上开始运行";
    MoveStops: "{0} stops on {1}", "{0} 在 {1} 上停止运行";
    MeanTurnaround: "turnaround", "平均周转时间";
    P50: "p50", "p50";
    P99: "p99", "p99";
    MissedShort: "missed", "逾期";
    MeanWaitShort: "mean wait", "平均等待时间";
    More: "More", "更多";
    CostUsed: "cost", "成本";
    DoneShort: "done", "完成";
    BusyShort: "busy", "利用率";
    ReservedShort: "CPU reserved", "CPU 预留率";
    LaneUndoneTasks: "Leaves {0} of {1} tasks undone, so it cannot win on times or cost.", "{1} 个任务中有 {0} 个未完成，因此不参与耗时和成本的评比。";
    LaneUndoneRequests: "Leaves {0} of {1} requests unanswered, so it cannot win on times or cost.", "{1} 个请求中有 {0} 个未得到响应，因此不参与耗时和成本的评比。";
    Disqualified: "cannot win: work is left undone", "有工作未完成，不参与评比";
    VerdictUndone: "is ahead: lane {0} leaves {1} % of its work undone.", "领先：赛道 {0} 有 {1}% 的工作未完成。";
    VerdictUndoneTie: "are ahead: lane {0} leaves {1} % of its work undone.", "并列领先：赛道 {0} 有 {1}% 的工作未完成。";
    VerdictAllUndone: "No lane is ahead: each leaves work undone.", "各赛道都有工作未完成，没有领先者。";
    BestOfLanes: "best", "最佳";
    Verdict: "is ahead: its mean turnaround is {0}, {1} % less than the {3} of lane {2}.", "目前最快：平均周转时间 {0}，比赛道 {2} 的 {3} 缩短了 {1}%。";
    VerdictTie: "are ahead: a mean turnaround of {0} each, {1} % less than lane {2} with {3}.", "并列最快：平均周转时间均为 {0}，比赛道 {2} 的 {3} 缩短了 {1}%。";
    VerdictNone: "No task is done yet.", "尚无任务完成。";
    VerdictEven: "All lanes are equal so far.", "到目前为止各赛道不分先后。";
    SweepLow: "load from", "负载自";
    SweepHigh: "to", "至";
    SweepPoints: "loads", "点数";
    SweepSeeds: "seeds", "种子数";
    SweepStart: "Sweep", "开始扫描";
    SweepProgress: "Progress of the sweep", "扫描进度";
    SweepHint: "Each lane runs at each load, with the same tasks and once for each seed, in the background. In the scenario as written the load ρ is {0}: the work that arrives, divided by the work that the nodes can do.", "每条赛道在每个负载下用同样的任务、对每个种子各运行一次，在后台进行。场景原来的负载 ρ 为 {0}，即到达的工作量与节点处理能力之比。";
    SweepFailed: "The sweep failed: {0}", "扫描失败：{0}";
    SweepMean: "Mean turnaround", "平均周转时间";
    SweepP99: "Turnaround, p99", "周转时间 p99";
    SweepAlways: "{0} is best at every load.", "在各个负载下，{0} 都最好。";
    SweepSometimes: "{0} is best at some loads; at the others the difference is within noise.", "{0} 在部分负载下最好；其余负载下，差异在随机波动之内。";
    SweepNever: "At every load the difference is within noise.", "在各个负载下，差异都在随机波动之内。";
    SweepCrossing: "From ρ ≈ {0} on, {1} is better than {2}.", "从 ρ ≈ {0} 起，{1} 优于 {2}。";
    SweepCrossingUnsure: "The curves of {2} and {1} cross at ρ ≈ {0}, but the difference there may be noise.", "{2} 与 {1} 的曲线在 ρ ≈ {0} 处相交，但此处的差异可能只是随机波动。";
    SweepUndone: "{0} leaves up to {1} % of its work undone, first at ρ = {2}. It cannot win where it does.", "{0} 最多有 {1}% 的工作未完成（最早出现在 ρ = {2}），在这些负载下不参与评比。";
    SweepNumbers: "As a table", "数值";
    LoadAxis: "offered load ρ", "负载 ρ";
    }
}
