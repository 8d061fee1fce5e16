//! The results of the featured scenarios. The first sentence of each text is the headline, and the
//! second explains it.

texts! {
    ResultOldEntryUncommitted: "The old entry is overwritten, but it was never committed. n1 waited for an entry of its own term, so safety holds.", "旧条目被覆盖了，但它从未提交。n1 要等本任期的条目复制到多数节点才提交，安全性得以保持。";
    ResultOldEntryLost: "Counting replicas commits an entry that is then lost. n1 commits index 2, and n5 overwrites it: {0} safety violations.", "按副本数提交的条目随后丢失了。n1 提交了索引 2，n5 却将它覆盖，安全性被违反 {0} 次。";
    ResultDuelGoesOn: "After {0}, still no value is chosen. The proposers retry in step, so each cancels the other's ballot.", "过了 {0}，仍然没有选出值。两个提议者重试的节奏相同，总是打断对方的提案。";
    ResultDuelEnds: "A random wait ends the duel after {0}. The proposers fall out of step, so a majority accepts one ballot before it is outbid.", "随机等待让活锁在 {0} 后结束。两个提议者错开了节奏，一个提案赶在被打断之前获得了多数接受。";
    ResultHonestDisk: "With an honest disk, the crash loses nothing. The new leader has every committed entry, and all {1} tasks finish.", "磁盘如实报告，宕机就不会丢数据。新领导者拥有全部已提交的条目，{1} 个任务全部完成。";
    ResultLyingDiskLucky: "Even this small lie loses a committed entry. All {1} tasks happen to finish, but the new leader's log is incomplete.", "即使只谎报这么一点，也会丢失已提交的条目。{1} 个任务碰巧都完成了，但新领导者的日志并不完整。";
    ResultLyingDiskLosesTasks: "The disk's lie costs {0} of {1} tasks. n2 forgets entries that it had acknowledged, so the new leader lacks them.", "磁盘谎报让 {1} 个任务丢了 {0} 个。n2 丢掉了自己确认过的条目，新领导者因此缺少它们。";
    ResultDirectProbes: "Direct pings alone find the crash after {0}. That takes only {1} messages per node and second, but no one double-checks a missed ping.", "只靠直接探测，{0} 后发现宕机。每个节点每秒只需 {1} 条消息，但探测没有回应时无人复核。";
    ResultIndirectProbes: "SWIM finds the crash after {0}, with no false alarm. Checking each missed ping through others brings the cost to {1} messages per node and second.", "SWIM 在 {0} 后发现宕机，没有误判。探测没有回应就请其他成员复核，每个节点每秒共需 {1} 条消息。";
    ResultNoProtection: "Without protection, the server never recovers. It works on requests that have timed out, and {1} requests fail.", "没有防护，服务器再也没有恢复。它一直在处理已经超时的请求，{1} 个请求失败。";
    ResultRetryBudget: "A retry budget ends the outage after {0}. Fewer retries let the queue drain: {1} requests fail instead of {2}.", "重试预算让故障在 {0} 后结束。重试少了，队列得以排空：失败的请求从 {2} 个降到 {1} 个。";
    ResultBreaker: "A circuit breaker ends the outage after {0}. It refuses calls while the queue drains: {1} requests fail instead of {2}.", "熔断器让故障在 {0} 后结束。它拒绝调用，等队列排空：失败的请求从 {2} 个降到 {1} 个。";
    ResultShortQueue: "A short queue ends the outage after {0}. The excess is refused at once: {1} requests fail instead of {2}.", "短队列让故障在 {0} 后结束。多出的请求当即被拒绝：失败的请求从 {2} 个降到 {1} 个。";
    ResultNewestFirst: "Serving the newest first ends the outage after {0}. Their clients are still waiting: {1} requests fail instead of {2}.", "后进先出让故障在 {0} 后结束。最新请求的客户端还在等待：失败的请求从 {2} 个降到 {1} 个。";
    ResultBreakerReopens: "The breaker tries too early, and has to open again. Its trial calls time out behind the backlog: the outage lasts {0}, and {1} requests fail.", "熔断器试探得太早，只好再次断开。试探调用排在积压之后而超时：故障持续 {0}，{1} 个请求失败。";
    ResultBreakerCloses: "The breaker opens once, and the outage ends after {0}. The backlog drains in time for the trial calls, and {1} requests fail in all.", "熔断器只断开一次，故障在 {0} 后结束。积压及时排空，试探调用成功，共有 {1} 个请求失败。";
    ResultBreakerLingers: "The breaker stays open after the server has recovered. The outage lasts {0}, and {1} requests fail instead of {2}.", "服务器已经恢复，熔断器却还断开着。故障持续 {0}，失败的请求从 {2} 个增加到 {1} 个。";
    ResultModulo: "Sessions move {0} times instead of {1}. A new divisor changes the worker of most keys.", "会话迁移了 {0} 次，而不是 {1} 次。除数一变，大多数键都要换节点。";
    ResultKetama: "On the ring, sessions move only {0} times. None moves between two workers that stay.", "在哈希环上，会话只迁移了 {0} 次。留下的节点之间没有任何迁移。";
    ResultFixedRing: "Sessions move {0} times instead of {1}. A ring of fixed size reassigns its points at each change.", "会话迁移了 {0} 次，而不是 {1} 次。环的大小固定，每次变动都要重新分配环上的点。";
    ResultJumpHash: "Sessions move {0} times instead of {1}. A worker leaves from the middle, which renumbers those after it.", "会话迁移了 {0} 次，而不是 {1} 次。中间的节点离开后，排在它后面的节点都要重新编号。";
    ResultMaglev: "Sessions move {0} times, close to the ring's {1}. Most slots of Maglev's table keep their worker.", "会话迁移了 {0} 次，接近哈希环的 {1} 次。Maglev 查找表的大多数槽位没有换节点。";
    ResultRendezvous: "Sessions move {0} times, close to the ring's {1}. A key moves only if its highest-scoring worker changes.", "会话迁移了 {0} 次，接近哈希环的 {1} 次。只有得分最高的节点变了，键才会迁移。";
    ResultPreemption: "The urgent container runs, because batch work was preempted. {0} of {1} containers are ready, and the rest is batch work that fits on no node without a taint.", "紧急容器抢占了批处理容器，得以运行。{1} 个容器中有 {0} 个就绪，剩下的批处理容器在没有污点的节点上都放不下。";
    ResultConvoy: "In order of arrival, the mean wait is {0}. Both short tasks wait for the whole of the long one.", "按到达顺序运行，平均等待 {0}。两个短任务都要等长任务全部做完。";
    ResultShortestFirst: "The mean wait falls from {1} to {0}. The short tasks go first, which delays the long one only a little.", "平均等待从 {1} 降到 {0}。短任务先运行，长任务只是稍稍推迟。";
    ResultShortestRemaining: "The mean wait falls from {1} to {0}. All tasks arrive together, so this is shortest job first.", "平均等待从 {1} 降到 {0}。任务同时到达，所以结果与短作业优先相同。";
    ResultResponseRatio: "The mean wait stays at {0}. At the start all ratios are equal, so the long task still goes first.", "平均等待仍是 {0}。开始时各任务的响应比相同，长任务还是先运行。";
    ResultRoundRobin: "Taking turns cuts the mean wait from {1} to {0}. The short tasks finish first, though no length is known.", "轮流运行让平均等待从 {1} 降到 {0}。无需知道任务长度，短任务也能先完成。";
    ResultProcessorSharing: "No task waits, but each runs more slowly. The mean turnaround falls from {3} to {2}.", "没有任务等待，但每个都运行得更慢。平均周转时间从 {3} 降到 {2}。";
    ResultNoBackfilling: "Without backfilling, the mean wait rises from {1} to {0}. No job may pass the first in line, so a processor stays idle.", "不回填，平均等待从 {1} 增加到 {0}。任何作业都不能越过队首，一个处理器只好闲着。";
    ResultEasyBackfilling: "The long job fills the gap, and the mean wait is {0}. The first in line starts on time, but the second is delayed.", "长作业填补了空闲，平均等待 {0}。队首作业按时开始，第二个作业却被推迟了。";
    ResultConservativeBackfilling: "Only the short job jumps the queue, and it delays no other. The mean wait is {0}, against {1} with EASY.", "只有短作业插队，而且没有推迟任何作业。平均等待 {0}，EASY 回填则是 {1}。";
    ResultGangDeadlock: "Placed one by one, neither gang ever starts. Each holds {1} processors and waits for the other's.", "逐个分配时，两个作业都无法开始。它们各占 {1} 个处理器，等着对方让出。";
    ResultGangsInOrder: "Both gangs are done {0} into the run. Each gets all of its processors or none, so B waits for A.", "两个作业都在 {0} 内完成。处理器要么全给、要么不给，B 等 A 结束再运行。";
    ResultGangsBackfilled: "Both gangs are done {0} into the run. B holds nothing while it waits, and there is no small job to backfill.", "两个作业都在 {0} 内完成。B 等待时不占处理器，也没有小作业可以回填。";
    ResultGangsSkipped: "Both gangs are done {0} into the run. B is skipped until all of it fits, so it never blocks A.", "两个作业都在 {0} 内完成。B 放不下时就被跳过，所以不会挡住 A。";
    ResultNoCopies: "Without copies, the job takes {0} instead of {1}. The reduce stage has to wait for the slowest map task.", "没有备份任务，作业用时从 {1} 增加到 {0}。reduce 阶段只能等最慢的 map 任务。";
    ResultCopies: "With backup copies, the job ends after {0}. {2} of {3} copies beat the original, at a cost of {4} of CPU time.", "有了备份任务，作业在 {0} 后结束。{3} 个备份中有 {2} 个先于原任务完成，代价是 {4} 的 CPU 时间。";
}
