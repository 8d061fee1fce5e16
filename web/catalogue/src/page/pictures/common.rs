//! Strings shared by the topic-specific pictures, which the stage (the page's main view) can show
//! instead of the whole cluster. Each picture also has a file of its own.

// Each row is `Key: "English", "Chinese";`.
texts! {
    ShowCluster: "Whole cluster", "整个集群";
    Picture: "Picture", "示意图";
    SwitchStage: "Switch between picture and whole cluster", "在示意图和整个集群之间切换";
    NoPicture: "This scenario is about the whole cluster.", "这个场景讲的就是整个集群。";
    StartWithWholeCluster: "Begin with the whole cluster", "默认显示整个集群";
    // A knob is a picture's control that varies one setting and reruns the scenario.
    KnobChanged: "{0}, with this setting changed: {1}, {2}.", "{0}，改动了一项设定：{1}，{2}。";
    MetricChanged: "{0}: {1} instead of {2}.", "{0}：{1}，原来是 {2}。";
    MetricUnchanged: "{0}: {1}, as before.", "{0}：{1}，和原来一样。";
    KnobInputsDropped: "Your actions that could not be repeated with this setting: {0}.", "有 {0} 个操作无法在这个取值下重做。";
    KnobComparing: "{0}: running the same seed again…", "{0}：正在用同一个种子重新运行……";
    KnobComparedWithBaseline: "Whole run, same seed, against “{0}”.", "同一种子，与“{0}”的整次运行相比。";
    SecondMetricChanged: "Whole run against “{0}”; {1} instead of {2}.", "与“{0}”的整次运行相比；{1}，原来是 {2}。";
    UnfinishedChanged: "Whole run against “{0}”; unfinished tasks {1} instead of {2}.", "与“{0}”的整次运行相比；未完成的任务 {1} 个，原来是 {2} 个。";
    UnfinishedInBoth: "Whole run against “{0}”; unfinished tasks {1} in both.", "与“{0}”的整次运行相比；两次都有 {1} 个任务未完成。";
    PolicyChangedByUser: "{0}, with a policy that you changed.", "{0}，其中的策略已由你改动。";
    WholeRunMetric: "whole run: {0} {1}", "整次运行：{0} {1}";
    OtherRun: "other run", "对照";
    BaselineDescription: "For comparison, “{0}”: {1}", "对照“{0}”：{1}";
    ContrastWith: "With {0}", "有{0}";
    ContrastWithout: "Without {0}", "无{0}";
    ContrastBreaker: "a breaker", "熔断器";
    ContrastCoalescing: "coalescing", "合并回源";
    ContrastShortQueue: "a short queue", "短队列保护";
    ContrastSpareConnections: "spare connections", "富余连接";
    ContrastCopies: "backup copies", "备份任务";
    MetricUndone: "work left undone", "未完成的工作";
    MetricMissedDeadlines: "missed deadlines", "逾期任务数";
    MetricResponse: "mean response time", "平均响应时间";
    MetricDominantShares: "dominant shares", "主导资源份额";
    MetricTurnaroundByWeight: "turnaround by weight", "按权重平均的周转时间";
    MetricLongestWait: "longest wait", "最长等待时间";
    MetricPreemptions: "preemptions", "抢占次数";
    MetricLatency: "mean latency", "平均延迟";
    MetricFailed: "failed requests", "失败的请求";
    MetricKeysMoved: "key moves", "键迁移次数";
    MetricShardsLost: "shards lost", "丢失的分片";
    MetricBill: "bill", "账单";
    MetricRestarts: "restarts", "重启次数";
    MetricTimeToReady: "time to ready", "就绪用时";
    MetricTimeToChoose: "time to choose a value", "选定值的用时";
    MetricLeaderless: "time without a leader", "没有领导者的时长";
    MetricDone: "tasks done", "完成的任务";
    KnobReruns: "Runs the same seed again", "用同一个种子重新运行";
    KnobOriginalValue: "original", "原设定";
    PictureOmittedCount: "+{0} more", "另有 {0} 个";
}
