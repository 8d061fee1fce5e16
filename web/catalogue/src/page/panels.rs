//! Strings for the panels below the main picture, each with its key, English and Chinese.

texts! {
    // Tabs.
    Panels: "Panels", "面板";
    Details: "Details", "详情";
    Queues: "Queues", "队列";
    Gantt: "Gantt", "甘特图";
    Metrics: "Metrics", "指标";
    Events: "Events", "事件";
    // The queues and the Gantt chart, whose bars are called spans.
    Node: "node", "节点";
    Length: "length", "长度";
    NextUp: "next to run", "接下来运行";
    Central: "central queue", "中央队列";
    NoSpans: "No task has run yet.", "还没有任务运行过。";
    GanttHint: "Bars are tasks running on nodes; bars with a dashed edge do I/O. Arrow keys go from bar to bar, a click or Enter goes to its beginning.", "横条表示在节点上运行的任务，虚线边的横条表示正在进行 I/O。方向键逐条移动，点击或按回车跳到它开始的时刻。";
    GanttBar: "{0} on {1}, {2} to {3}", "{0} 在 {1} 上运行，{2} 至 {3}";
    GanttIo: "{0} does I/O, {1}, {2} to {3}", "{0} 在 {1} 进行 I/O，{2} 至 {3}";
    // The metrics, by task class and overall.
    Throughput: "throughput", "吞吐量";
    Response: "time to start", "首次运行前等待";
    Wait: "wait", "等待时间";
    Turnaround: "turnaround", "周转时间";
    Slowdown: "slowdown", "带权周转时间";
    Fairness: "fairness", "公平度";
    BalanceMetric: "balance", "均衡度";
    Makespan: "makespan", "最大完工时间";
    Late: "late", "逾期";
    Missed: "deadlines missed", "错过截止时间";
    MaxLateness: "max lateness", "最大逾期";
    PredictionError: "prediction error", "预测误差";
    AllClasses: "all", "全部";
    TasksOverTime: "Tasks over time", "任务数随时间的变化";
    DoneOverTime: "Done per second", "每秒完成数";
    BusyNodes: "Utilisation per node", "各节点利用率";
    ChartLabel: "{0}: now {1}, most {2}", "{0}：当前 {1}，最高 {2}";
    MeanInSystem: "mean in system", "系统内平均任务数";
    PercentileNote: "p90: 90 % of the tasks took no longer (nearest rank).", "p90：90% 的任务不超过它（最近秩法）。";
    // The event list and its filters.
    Filter: "Filter", "筛选";
    FilterHint: "task, node or word", "任务、节点或词语";
    KindAll: "every kind", "所有类型";
    KindTasks: "tasks", "任务";
    KindMessages: "messages", "消息";
    KindNodes: "nodes", "节点";
    KindPolicies: "policies", "策略";
    EventCount: "{0} events", "{0} 个事件";
    FilterNode: "on {0}", "在 {0}";
    KindControl: "control plane", "控制平面";
    FilterSelected: "about the selection", "与所选相关";
    Follow: "Follow", "跟随";
    FollowHint: "Keeps the present moment in view", "始终显示当前时刻";
    AnyNode: "anywhere", "任何地方";
}
