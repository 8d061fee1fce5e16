//! Strings for the overview of a cluster on the landing page, each with its key, English and Chinese.

texts! {
    OverviewHint: "Click any node to crash it.", "点击任意节点，让它宕机。";
    OverviewQueues: "Queues", "队列";
    OverviewHeld: "{0} waiting", "{0} 个在等";

    // Each state has a short sentence, and one that explains it.
    OverviewLive: "This is a live run.", "这是一次实时运行。";
    OverviewLiveMore: "Five nodes agree on each task with Raft, and their leader hands it to a worker.", "五个节点用 Raft 对每个任务达成一致，再由领导者交给工作节点。";
    OverviewNoLeader: "The cluster has lost its leader.", "集群失去了领导者。";
    OverviewNoLeaderMore: "New tasks wait for the next one, while the workers finish what they have.", "新任务要等下一任领导者，工作节点先做完手头的任务。";
    OverviewFirstElection: "The nodes have no leader yet.", "还没有领导者。";
    OverviewFirstElectionMore: "The first node whose timer runs out asks for votes.", "计时器最先到期的节点会发起投票。";
    OverviewNoMajority: "The nodes have no majority.", "节点凑不齐多数。";
    OverviewNoMajorityMore: "New tasks wait until enough nodes are back.", "新任务只能等待，直到足够多的节点恢复。";
    OverviewElected: "{0} leads in term {1}.", "{0} 成为任期 {1} 的领导者。";
    OverviewElectedMore: "A majority voted for it, so new tasks can reach the workers again.", "多数节点投了它的票，新任务又能到达工作节点了。";
    OverviewDown: "{0} is down.", "{0} 已宕机。";
    OverviewNodeDownMore: "The others are still a majority, so tasks keep flowing. Click it to restart it.", "其余节点仍是多数，任务照常处理。点击它可以重启。";
    OverviewNodesDown: "{0} are down.", "{0} 已宕机。";
    OverviewNodesDownMore: "The others are just a majority, so tasks keep flowing. Click a node to restart it.", "其余节点刚好是多数，任务照常处理。点击节点可以重启。";
    OverviewSuspected: "{0} is taken for dead.", "{0} 被当成了已宕机。";
    OverviewSuspectedMore: "It is up, but gets no tasks until the leader hears from it again.", "它其实在运行，但领导者再次收到它的消息之前，不会给它任务。";
    OverviewUnnoticedMore: "The leader keeps giving it tasks until it notices the silence.", "领导者发现它失联之前，仍会把任务交给它。";
    OverviewNoticedMore: "The leader has noticed, and gives its tasks to others. Click it to restart it.", "领导者已经发现，改把任务交给别的节点。点击它可以重启。";
    OverviewNoWorker: "Every worker is down.", "工作节点全部宕机。";
    OverviewNoWorkerMore: "No task can run. Click a worker to restart it.", "任务都无法运行。点击工作节点可以重启。";
    OverviewOver: "The run has ended.", "这次运行结束了。";
    OverviewOverMore: "The round button plays it again.", "按圆形按钮可以重播。";
}
