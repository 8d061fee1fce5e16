//! Strings for the picture of a job: a graph or bag of tasks, or a sequence of stages.

// Each row is `Key: English, Chinese;`.
texts! {
    JobCriticalPath: "critical path: {0} of work", "关键路径：工作量 {0}";
    JobCriticalPathSentence: "The critical path has {0} of work, in these tasks.", "关键路径的工作量为 {0}，由以下任务组成。";
    JobLegendCritical: "orange: on the critical path", "橙色：关键路径上的任务";
    JobLegendFetch: "hatched: fetching input", "斜线：从其他节点读取输入";
    JobShuffle: "Shuffle", "Shuffle";
    JobBarrier: "Barrier", "屏障";
    JobResult: "Result", "结果";
    JobNeedsAll: "needs all {0}", "等齐 {0} 个";
    JobSlow: "slow: {0}", "慢任务：{0}";
    JobBag: "Tasks by length: {0} of {1} done", "任务及其时长：完成 {0}/{1}";
    JobBagLegend: "dashed: to come · outline: waits · solid: runs · pale: done", "虚线：未到达 · 空心：等待 · 实心：运行 · 浅色：完成";
    JobArrivalAt: "arrival at {0}", "{0} 到达";
    JobOriginalVersusCopy: "The race for {0}", "{0} 与副本赛跑";
    JobStraggler: "Straggler {0}", "慢任务 {0}";
    JobOriginalOn: "Original on {0}", "原任务在 {0}";
    JobCopyOn: "Copy on {0}", "副本在 {0}";
    JobNoCopy: "No copy runs", "没有副本在运行";
    JobCopy: "copy", "副本";
    JobCopyOf: "copy of {0}", "{0} 的副本";
    JobTimesSlower: "{0}, {1}× slower", "{0}，耗时 {1} 倍";
    JobWouldEnd: "would end at {0}", "预计 {0} 结束";
    JobMakespan: "Makespan", "最大完工时间";
    JobIdle: "Idle processors", "空闲处理器";
    JobCopiesWon: "copies that won: {0} of {1}", "跑赢的副本：{0}/{1}";
    JobWasted: "wasted CPU time (hatched): {0}", "浪费的 CPU 时间（斜线）：{0}";
    JobMeanTurnaround: "mean turnaround {0}", "平均周转时间 {0}";
    JobLongestTurnaround: "longest turnaround {0}", "最长周转时间 {0}";
    JobNoTasksYet: "The nodes wait for tasks to arrive.", "节点正在等待任务到达。";
    JobStarts: "{0} started on {1}, with {2} of work.", "{0} 在 {1} 上开始运行，工作量 {2}。";
    JobStartsCritical: "{0}, on the critical path, started on {1} with {2} of work.", "关键路径上的 {0} 在 {1} 上开始运行，工作量 {2}。";
    JobEnds: "{0} finished on {1}.", "{0} 在 {1} 上完成。";
    JobStraggles: "{0} is a straggler: it takes {2} times as long, and is at {1} %.", "{0} 是慢任务：耗时是正常的 {2} 倍，才完成 {1}%。";
    JobCopyBehind: "A copy of {0} runs on another node: {1} % against the original's {2} %.", "{0} 的副本在另一个节点上运行：副本 {1}%，原任务 {2}%。";
    JobCopyAhead: "The copy of {0} has overtaken the original: {1} % against {2} %.", "{0} 的副本已反超原任务：{1}% 对 {2}%。";
    JobCounts: "Tasks done: {0} of {1}. Idle processors: {2} of {3}.", "已完成任务 {0}/{1}，空闲处理器 {2}/{3}。";
    JobAllDone: "{0} of {0} tasks are done. The makespan is {1}.", "{0} 个任务全部完成，最大完工时间为 {1}。";
    JobSomeDone: "The run ended with {0} of {1} tasks done.", "运行结束，完成了 {0}/{1} 个任务。";
    JobLastToFinish: "The last to finish was {0}, which took {2} on {1}.", "最后完成的是 {0}，它在 {1} 上用了 {2}。";
    JobLastToFinishMoved: "The last to finish was {0}, which ran for {2} in all and ended on {1}.", "最后完成的是 {0}，它共运行了 {2}，在 {1} 上结束。";
    JobCopiesCost: "Speculative copies that won: {0} of {1}. Wasted CPU time: {2}.", "跑赢的推测副本：{0}/{1}。浪费的 CPU 时间：{2}。";
    // The labels of the knob, which is the control for the scenario's main setting.
    JobKnobCopies: "Copy slow tasks", "为慢任务启动副本";
    JobKnobNever: "No copies", "不启动副本";
    JobKnobSpeculate: "Speculate", "推测执行";
    JobKnobSpeed: "Speed of {0}", "{0} 的速度";
    JobKnobGroupSpeed: "Speed of the first {0} nodes", "前 {0} 个节点的速度";
}
