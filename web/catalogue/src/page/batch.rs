//! Strings for batch jobs: stages, gangs, team queues and speculative copies. Each has its key,
//! English and Chinese.

texts! {
    // The rule by which a batch task's node is chosen.
    RuleBatch: "a node that holds its input, else the one with the most free processors", "优先选存有输入的节点，否则选空闲处理器最多的";
    // Metrics and statuses.
    BatchDone: "jobs done", "已完成作业";
    BatchTurnaround: "job turnaround", "作业周转时间";
    BatchFairShareWait: "wait for fair share", "等待保底份额";
    BatchPreempted: "tasks preempted", "被抢占的任务";
    BatchSpeculativeWins: "speculative wins", "推测执行胜出";
    BatchDataLocality: "data locality", "数据本地率";
    BatchWasted: "CPU time wasted", "浪费的 CPU 时间";
    JobNotSubmitted: "not submitted", "尚未到达";
    JobHoldsSlots: "holds slots for {0}", "占着 {0} 个位置等待";
    JobWaits: "waiting", "等待中";
    JobRuns: "running", "运行中";
    JobDone: "done after {0}", "已完成，用时 {0}";
    JobFailed: "failed", "已失败";
    StageDone: "{0} of {1} done", "完成 {0}/{1}";
    RunningTaskCount: "{0} running", "运行 {0}";
    StageFetching: "{0} fetching", "取数 {0}";
    StageCopies: "{0} with a copy", "副本 {0}";
    QueueShare: "{0} %, guaranteed {1} %", "占用 {0}%，保底 {1}%";
    LivenessViolated: "Liveness violated: no active fault explains this.", "活性被违反：没有未结束的故障可以解释这一点。";
    // The result of comparing several settings.
    VerdictJobsDone: "Most jobs done: {1}, against {0}.", "完成的作业最多：{1} 个，最少的只有 {0} 个。";
    VerdictFairShareWait: "Shortest wait for a guaranteed share: {0}, against {1}.", "等待保底份额的时间最短：{0}，最长的是 {1}。";
    VerdictJobTurnaround: "Shortest mean turnaround of jobs: {0}, against {1}.", "作业平均周转时间最短：{0}，最长的是 {1}。";
    // Descriptions of events.
    EventJobArrived: "Job “{0}” arrives; tasks in its first stage: {1}", "作业“{0}”到达，第一阶段有 {1} 个任务";
    EventStageBegan: "Job {0} starts stage {1}; tasks: {2}", "作业 {0} 进入阶段 {1}，共 {2} 个任务";
    EventGangAdmitted: "Job {0} is admitted as a gang; tasks: {1}", "作业 {0} 整组准入，共 {1} 个任务";
    EventGangHolding: "Job {0} holds slots for {1} of the {2} tasks in its gang", "作业 {0} 需要 {2} 个任务同时启动，已占住 {1} 个位置";
    EventGangStopped: "The gang of job {0} is incomplete; tasks recalled: {1}", "作业 {0} 同时运行的任务不够数，余下 {1} 个也被召回";
    EventShareReclaimed: "Job {0} reclaims its queue's share; tasks preempted: {1}", "作业 {0} 收回本队列的份额，抢占 {1} 个任务";
    EventWorkLost: "{0} loses its {1} of work", "{0} 已做的 {1} 白做了";
    EventWorkKept: "{0} loses {1} of work, and keeps the {2} up to its checkpoint", "{0} 损失 {1}，检查点之前的 {2} 得以保留";
    EventShuffle: "{0} fetches its shuffle input to {1}, which takes {2}", "{0} 先把上一阶段的输出取到 {1}，需要 {2}";
    EventBlockFetch: "{0} has no local block on {1}: the remote read takes {2}", "{0} 的数据块不在 {1} 上，远程读取需要 {2}";
    EventCopyLaunched: "{0} is a straggler at {1} %: a speculative copy starts", "{0} 是慢任务，才完成 {1}%，启动推测执行";
    EventDuplicateCancelled: "{0} is cancelled: {1} finished first", "{1} 先完成，{0} 被取消";
    EventTaskOfFailedJob: "{0} is cancelled: its job has failed", "所属作业已失败，{0} 被取消";
    EventBatchJobDone: "Job “{0}” finishes, {1} after it arrived", "作业“{0}”完成，用时 {1}";
    EventBatchJobFailed: "Job {0} fails after {1}: one of its tasks was rejected", "作业 {0} 有任务被拒绝，在 {1} 后失败";
}
