//! Strings for the picture of the kube-scheduler's filters and scores.

texts! {
    FunnelPending: "{0} is pending: no node passes every filter", "{0} 待调度：没有节点通过全部过滤";
    FunnelPendingShort: "{0} is pending", "{0} 待调度";
    FunnelPlaced: "{0} goes to {1}", "{0} 调度到 {1}";
    FunnelWasPreempted: "preempted at {0}", "在 {0} 被抢占";
    FunnelWaiting: "No container has been scheduled yet", "还没有调度过容器";
    FunnelContainers: "Containers, by the CPU that they request", "各节点上的容器，宽度为请求的 CPU";
    FunnelScore: "score {0}", "得分 {0}";
    FunnelTaint: "taint", "污点";
    FunnelTaintShort: "taint {0} is not tolerated", "不能容忍污点 {0}";
}
