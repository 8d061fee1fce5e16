//! Strings for the picture of load balancing. Each entry has a key, the English text and the
//! Chinese text.

texts! {
    // The drawing.
    BalanceBalancer: "Balancer", "负载均衡器";
    BalanceLeft: "{0} left", "还剩 {0}";
    BalanceInterrupted: "interrupted, {0} left", "被抢占，还剩 {0}";
    BalanceStuck: "stuck", "滞留";
    BalanceInIo: "{0} in I/O", "{0} 个在 I/O";
    BalanceTaskRuns: "{0} runs", "{0} 正在运行";
    BalanceTaskWaits: "{0} waits", "{0} 正在等待";
    BalanceTaskStuck: "{0} is stuck on a worker that is down", "{0} 滞留在已宕机的节点上";
    BalanceRuler: "{0} of work", "{0} 的工作量";
    BalanceWaits: "waits", "等待";
    BalanceWaitsWithClock: "waits; a full clock is {0}", "等待（钟面转满为 {0}）";
    BalanceWasInterrupted: "interrupted", "被抢占";
    BalanceRuns: "runs", "运行";
    BalanceOmitted: "Not shown: {0} workers, {1} waiting", "另有 {0} 个节点未画出，{1} 个任务排队";
    BalanceLongestQueue: "longest queue: {0}", "队列最长时有 {0} 个任务";
    BalanceLatency: "Latency", "延迟";
    BalanceLatencySummary: "Latency: mean {0}, p99 {1}", "延迟：均值 {0}，p99 {1}";
    BalanceCentral: "Central queue", "中央队列";
    BalanceActiveTasks: "had {0}", "当时 {0} 个";
    BalancePerWeight: "load {0}", "负载 {0}";
    BalanceCredit: "credit {0}", "积分 {0}";
    BalanceWeight: "weight {0}", "权重 {0}";
    BalanceSpeed: "speed {0}", "速度 {0}";
    BalanceTurn: "its turn", "轮到它";
    BalanceRandomPick: "drawn", "抽中";
    BalanceFree: "had room", "有空位";
    BalanceNoReply: "no reply yet", "尚无应答";
    BalanceEjected: "ejected", "已摘除";
    BalanceErrors: "{0} % errors", "出错 {0}%";
    BalancePercent: "{0} %", "{0}%";
    BalanceCanary: "canary: {0}", "灰度：{0}";
    BalanceNoneDone: "No task is done yet.", "还没有任务完成。";
    BalanceRecentPicks: "Who got the last tasks", "最近的任务给了谁";
    BalanceAllPicks: "Who got all tasks", "全部任务给了谁";
    BalanceCanaryPeriod: "orange: canary", "橙色：灰度期间";
    BalanceFaultLegend: "red: down or slow", "红色：宕机或变慢";
    BalanceRecentBanditArms: "Who placed the last tasks", "最近的任务由哪个算法分配";
    BalanceFailed: "× failed", "× 失败";
    BalanceCanaryLegend: "tall: canary", "长条：灰度";
    BalanceMovedTaskLegend: "tall: moved", "长条：迁移";
    BalanceWaiting: "Waiting tasks", "排队的任务";
    BalanceWorkersUp: "{0} of {1} workers up", "{0}/{1} 个节点在线";
    BalanceClients: "clients", "客户端";
    BalanceLocalShare: "{0} % stay here", "{0}% 留在本地";

    // The comparison with the ghost, which is the run in grey.
    BalanceTotalWait: "Total wait", "总等待时间";
    BalanceTotalTime: "Total time", "总耗时";
    BalanceTotalWaitSoFar: "Total wait so far", "迄今总等待时间";
    BalanceSinceSwitch: "since you switched", "自切换以来";
    BalanceSameTasks: "of the same tasks", "同一批任务";
    BalanceSwitched: "you switched", "切换";
    BalanceThisRun: "This run", "本次运行";
    BalanceGreyRun: "Before the change", "改动之前";
    BalanceGreyResult: "{0} in grey", "灰色对照的{0}";
    BalanceChartTop: "0 to {0}", "0 到 {0}";
    BalanceTotalsInLine: "{0}: {1}, against {2} in grey", "{0} {1}，灰色对照为 {2}";
    BalanceLongestAgainst: "Longest wait now: {0}, against {1}", "当前最长等待 {0}，对照为 {1}";
    BalanceFailedAgainst: "Failed: {0}, against {1}", "失败 {0} 个，对照为 {1} 个";
    BalanceGhostHint: "Pick another policy. This one then runs on in grey, with the same tasks.", "换一个策略试试：原来的策略会以灰色继续运行，处理同样的任务。";
    BalanceNamedGhost: "the grey run ({0})", "灰色对照（{0}）";
    BalanceUnnamedGhost: "the grey run", "灰色对照";
    BalanceGhostBegins: "From now on, the same tasks also go to {0}.", "从现在起，同样的任务也交给{0}。";
    BalanceWaitedLess: "Tasks have waited {0} % less than in {1}.", "任务的等待时间比{1}少 {0}%。";
    BalanceWaitedLonger: "Tasks have waited {0} longer in all than in {1}.", "任务总共比{1}多等了 {0}。";
    BalanceTookLess: "Tasks have taken {0} % less time than in {1}.", "任务的耗时比{1}少 {0}%。";
    BalanceTookLonger: "Tasks have taken {0} longer in all than in {1}.", "任务总共比{1}多花了 {0}。";
    BalanceTookAlike: "It makes no difference so far: tasks have taken about as long as in {0}.", "目前没有差别：任务的耗时与{0}相当。";
    BalanceWorse: "This is worse. {0}", "这样更差。{0}";
    BalanceNoneWaits: "Under processor sharing, tasks run slowly instead of waiting, so the totals include running.", "处理器共享时任务不排队，而是运行得更慢，所以总数包含运行时间。";
    BalanceWaitedAlike: "It makes no difference so far: tasks have waited about as long as in {0}.", "目前没有差别：任务的等待时间与{0}相当。";
    BalanceFailures: "Failures: {0}, against {1} in {2}.", "失败 {0} 个，{2}为 {1} 个。";
    BalanceCannotInterrupt: "Shortest job first cannot interrupt a long task that has started.", "最短作业优先不能打断已经开始的长任务。";

    // The controls.
    BalanceLoad: "Load", "负载";
    BalanceMeanLoad: "Mean load", "平均负载";
    BalanceLoadValue: "{0} a second", "每秒 {0} 个";
    BalanceQueues: "Queues", "队列";
    BalanceMorePolicies: "More", "更多";
    BalanceSendBurst: "Send a burst", "发送一批任务";
    BalanceSlowWorker: "Slow a worker", "让节点变慢";
    BalanceRepairAll: "Repair all", "全部修复";
    BalanceClickHint: "Click a worker for a crash and other faults.", "点击节点，可以让它宕机或出现其他故障。";
    BalanceControls: "Controls of the running system", "运行中系统的控制项";

    // Explanations of a routing decision. The placeholders are the task, the worker, its score,
    // another worker and that worker's score.
    BalanceRouted: "{0} went to {1}.", "{0} 分给了 {1}。";
    BalanceRoutedTurn: "{0} went to {1}, whose turn it was.", "轮到 {1}，{0} 分给了它。";
    BalanceRoutedWeighted: "{0} went to {1}, whose turn it was by weight.", "按权重轮到 {1}，{0} 分给了它。";
    BalanceRoutedRandom: "{0} went to {1}, drawn at random.", "随机抽中 {1}，{0} 分给了它。";
    BalanceRoutedWeightedRandom: "{0} went to {1}, drawn at random by weight.", "按权重随机抽中 {1}，{0} 分给了它。";
    BalanceRoutedFreeCapacity: "{0} left the central queue for {1}, which had room.", "{1} 有空位，从中央队列取走了 {0}。";
    BalanceRoutedByBandit: "{0} went to {1}: the bandit asked “{2}”.", "多臂老虎机这次选用“{2}”，{0} 分给了 {1}。";
    BalanceRoutedFewestTasks: "{0} went to {1}, which had {2} active, and not to {3}, which had {4}.", "{0} 分给了已有 {2} 个任务的 {1}，而不是已有 {4} 个的 {3}。";
    BalanceRoutedLoad: "{0} went to {1}, with {2} tasks per unit of weight; {3} had {4}.", "{0} 分给了 {1}：它每单位权重有 {2} 个任务，{3} 有 {4} 个。";
    BalanceRoutedEarliestFinish: "{0} went to {1}, expected to finish it in {2}; {3} would need {4}.", "{0} 分给了 {1}：预计 {2} 后完成，而 {3} 需要 {4}。";
    BalanceRoutedLowestLatency: "{0} went to {1}: its latency times its load was {2}, against {4} at {3}.", "{0} 分给了 {1}：延迟乘以负载为 {2}，而 {3} 为 {4}。";
    BalanceRoutedNearer: "{0} went to {1}, {2} from its client; {3} is {4} away.", "{0} 分给了距客户端 {2} 的 {1}，而 {3} 相距 {4}。";
    BalanceRoutedLocal: "{0} went to {1}, in the region of its client; {3} is {4} away.", "{0} 分给了与客户端同区域的 {1}，而 {3} 相距 {4}。";
    BalanceRoutedTie: "{0} went to {1}, which tied with {3} ({2}).", "{1} 与 {3} 不相上下（{2}），{0} 分给了 {1}。";
    BalanceRoutedCredit: "{0} went to {1}, which had the most credit: {2}, against {4} at {3}.", "{0} 分给了积分最高的 {1}：{2} 分，而 {3} 是 {4} 分。";
    BalanceRoutedMoved: "{0} was moved from {2} to {1}.", "{0} 从 {2} 迁到了 {1}。";

    // The current status and the final result.
    BalanceRule: "Balancer: {0}. Workers: {1}.", "负载均衡算法：{0}。工作节点：{1} 个。";
    BalanceErrorsBegan: "the workers began to answer {0} % of the requests with an error.", "工作节点开始对 {0}% 的请求返回错误。";
    BalanceTryLooking: "This balancer does not look at the queues, so try least connections.", "这个算法不看队列的长短，试试最少连接。";
    BalanceNowQueued: "Waiting tasks: {0}. Idle workers: {1} of {2}.", "{0} 个任务在排队；{2} 个节点中 {1} 个空闲。";
    BalanceNowSlow: "{0} runs at {1} % of its speed, and its queue is {2}.", "{0} 只有正常速度的 {1}%，排队 {2} 个。";
    BalanceNowStuck: "Down: {0}. Tasks are stuck there until the balancer notices the silence.", "宕机：{0}。负载均衡器察觉之前，任务一直滞留在那里。";
    BalanceNowStuckForGood: "Down: {0}. Without a failure detector, tasks are stuck there until it restarts.", "宕机：{0}。没有故障检测器，任务要滞留到它重启为止。";
    BalanceNowCentral: "Tasks in the central queue: {0}. Idle workers: {1} of {2}.", "中央队列有 {0} 个任务；{2} 个节点中 {1} 个空闲。";
    BalanceNowEjected: "Ejected: {0}. Of the last {2} tasks, {1} failed.", "已摘除：{0}。最近 {2} 个任务中有 {1} 个失败。";
    BalanceNowFailed: "Of the last {1} tasks, {0} failed.", "最近 {1} 个任务中有 {0} 个失败。";
    BalanceNowPaused: "Paused: {0}.", "已暂停：{0}。";
    BalanceNowDown: "Down: {0}.", "宕机：{0}。";
    BalanceEnd: "Mean latency {0}; 99 % of the completed tasks took at most {1}.", "平均延迟 {0}，已完成的任务中 99% 在 {1} 内完成。";
    BalanceEndRejected: "Tasks rejected: {1} of {2}. {0}", "{2} 个任务中有 {1} 个被拒绝。{0}";
    BalanceEndNone: "Of {0} tasks, 0 were done.", "共 {0} 个任务，完成 0 个。";
    BalanceEndFailed: "{0} of {1} requests failed; ejections: {2}.", "{1} 个请求中有 {0} 个失败，共摘除节点 {2} 次。";
    BalanceEndBusy: "The busiest worker, {0}, was busy {1} % of the time; {2} was busy {3} %.", "最忙的 {0} 利用率为 {1}%，最闲的 {2} 为 {3}%。";

    // The knob: the one setting that the user can change beside the picture.
    BalanceKnobChoices: "Workers sampled per task", "每个任务比较几个节点";
    BalanceKnobEjected: "Most workers ejected at once", "同时最多摘除的节点";
    BalanceKnobMigrationGap: "Queue difference for migration", "队列相差多少时迁移";
    BalanceKnobCanaryShare: "Tasks in the canary", "灰度流量比例";
    BalanceKnobQueues: "Where tasks wait", "任务在哪里排队";
    BalanceKnobLate: "One central queue", "一个中央队列";
    BalanceKnobEarly: "A queue for each worker", "每个节点一个队列";
}
