//! Batch jobs: stages, gangs, queues of teams, copies.

sections! { $ batch:
    {
    RuleBatch: "a node that holds its input, else the one with the most free processors", "优先选存有输入的节点，否则选空闲处理器最多的";
    BatchDone: "jobs done", "已完成作业";
    BatchTurnaround: "job turnaround", "作业周转时间";
    BatchStarved: "wait for a share", "等待保底份额";
    BatchPreempted: "tasks preempted", "被抢占的任务";
    BatchCopies: "copies that won", "跑赢的推测副本";
    BatchLocal: "local starts", "数据本地率";
    BatchWasted: "cpu time wasted", "浪费的 CPU 时间";
    JobExpected: "not here yet", "尚未到达";
    JobHolds: "holds room for {0}", "占着 {0} 个位置等待";
    JobWaits: "waits", "等待中";
    JobRuns: "runs", "运行中";
    JobDone: "done after {0}", "已完成，用时 {0}";
    JobFailed: "failed", "已失败";
    StageDone: "{0} of {1} done", "完成 {0}/{1}";
    StageRunning: "{0} running", "运行 {0}";
    StageFetching: "{0} fetching", "取数 {0}";
    StageCopies: "{0} with a copy", "副本 {0}";
    QueueShare: "{0} %, guaranteed {1} %", "占用 {0}%，保底 {1}%";
    NoProgress: "No fault lasts that would explain it: the promise of progress is broken.", "没有任何未结束的故障可以解释这一点：活性被破坏了。";
    VerdictJobsDone: "Most jobs done: {1}, against {0}.", "完成的作业最多：{1} 个，最少的只有 {0} 个。";
    VerdictStarved: "Shortest wait for a guaranteed share: {0}, against {1}.", "等待保底份额的时间最短：{0}，最长的是 {1}。";
    VerdictJobs: "Shortest mean turnaround of jobs: {0}, against {1}.", "作业平均周转时间最短：{0}，最长的是 {1}。";
    EvJobArrived: "Job “{0}” arrives; tasks in its first stage: {1}", "作业“{0}”到达，第一阶段有 {1} 个任务";
    EvStageBegan: "Job {0} goes on to stage {1}; tasks: {2}", "作业 {0} 进入阶段 {1}，共 {2} 个任务";
    EvGangAdmitted: "{1} tasks of job {0} get their nodes at once", "作业 {0} 的 {1} 个任务同时得到节点";
    EvGangHolding: "Job {0} holds room for {1} of the {2} tasks that must start together", "作业 {0} 需要 {2} 个任务同时启动，已占住 {1} 个位置";
    EvGangStopped: "Job {0} has too few tasks running together; the rest is recalled: {1}", "作业 {0} 同时运行的任务不够数，余下 {1} 个也被召回";
    EvShareReclaimed: "Job {0} takes its queue's share back; tasks preempted: {1}", "作业 {0} 收回本队列的份额，抢占 {1} 个任务";
    EvWorkLost: "{0} loses its {1} of work", "{0} 已做的 {1} 白做了";
    EvWorkKept: "{0} loses {1} of work, and keeps the {2} up to its checkpoint", "{0} 损失 {1}，检查点之前的 {2} 得以保留";
    EvShuffle: "{0} first fetches its part of the shuffle to {1}, for {2}", "{0} 先把上一阶段的输出取到 {1}，需要 {2}";
    EvBlockFetch: "{0} does not find its block on {1}, and fetches it for {2}", "{0} 的数据块不在 {1} 上，远程读取需要 {2}";
    EvCopyLaunched: "{0} is slow, at {1} %, and gets a copy", "{0} 太慢，才完成 {1}%，为它启动一个副本";
    EvOvertaken: "{0} is cancelled: {1} was first", "{1} 先完成，{0} 被取消";
    EvTaskOfFailedJob: "{0} is cancelled: its job has failed", "所属作业已失败，{0} 被取消";
    EvBatchJobDone: "Job “{0}” finishes, {1} after it arrived", "作业“{0}”完成，用时 {1}";
    EvBatchJobFailed: "Job {0} fails after {1}: one of its tasks was rejected", "作业 {0} 有任务被拒绝，在 {1} 后失败";
    }
}
