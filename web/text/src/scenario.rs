//! The groups of the built-in scenarios in the scenario chooser, and their Chinese titles and
//! summaries. The English is in the scenario files.

mod batch;
mod elastic;
mod resilience;

use super::{Lang, Text};

/// A built-in scenario's key, group, Chinese title and Chinese summary.
type ScenarioEntry = (&'static str, Text, &'static str, &'static str);

const ENTRIES: &[ScenarioEntry] = &[
    (
        "playground",
        Text::GroupStart,
        "五个控制节点，八个工作节点",
        "八个工作节点运行网页请求、紧急请求和批处理作业，紧急请求优先；五个控制节点共同保存账本。第 8 秒一个工作节点宕机，第 20 秒领导者宕机，任务一个也不丢。之后一个节点变慢，又有大批作业同时到达。",
    ),
    (
        "three-nodes-fcfs",
        Text::Textbook,
        "三个节点，先来先服务",
        "节点 A、B、C 与任务 T1、T2、T3 共用一个中央队列。先到的任务分到第一个空闲节点，三个任务各占一个节点，都不用等待。",
    ),
    (
        "three-nodes-round-robin",
        Text::Textbook,
        "三个节点，轮询与时间片轮转",
        "三个节点，三个任务：任务依次分给 A、B、C，每个节点再以一秒为时间片轮流运行自己的任务。每个节点只有一个任务时看不出差别；多提交几个任务就能看到。",
    ),
    (
        "dispatcher",
        Text::Textbook,
        "一个调度器与两个节点",
        "两个节点各有 100 个单位的容量。两个任务：优先级 1 的运行 10 秒、占 50 个单位，优先级 2 的运行 5 秒、占 30 个单位。优先级高的先放，而两个任务可以同时运行。",
    ),
    (
        "random-cluster",
        Text::Textbook,
        "随机集群",
        "十个节点各有 1 到 10 个处理器和 1 到 10 个单位的内存；十个任务的需求也在这个范围内。任务要等到某个节点两种资源都足够，并挡住后面的任务。",
    ),
    (
        "convoy-fcfs",
        Text::GroupCpuScheduling,
        "护航效应",
        "一个长任务和两个短任务同时到达，长任务在前。先来先服务使两个短任务一直等到它完成，平均等待时间 17 秒。",
    ),
    (
        "convoy-sjf",
        Text::GroupCpuScheduling,
        "避免护航效应",
        "一个长任务和两个短任务同时到达，采用短作业优先：长任务最后运行，平均等待时间从先来先服务的 17 秒降到 3 秒，而全部完成的时刻不变。",
    ),
    (
        "shortest-remaining-time",
        Text::GroupCpuScheduling,
        "最短剩余时间优先",
        "四个任务相隔一秒到达。P2 的剩余时间更短，抢占了 P1。平均等待时间 6.5 秒；非抢占的短作业优先是 7.75 秒。",
    ),
    (
        "round-robin-quantum",
        Text::GroupCpuScheduling,
        "时间片轮转，时间片 4 秒",
        "一个长任务和两个短任务以 4 秒为时间片轮流运行。7 秒后每个任务都已开始，平均等待时间 5.67 秒。时间片越短响应越快，切换也越频繁。",
    ),
    (
        "starvation",
        Text::GroupCpuScheduling,
        "饥饿",
        "紧急任务几乎占满一个节点，而且总是优先运行。少数非紧急任务要等到没有紧急任务时才能运行，有的要等几分钟。",
    ),
    (
        "aging",
        Text::GroupCpuScheduling,
        "用老化避免饥饿",
        "紧急任务几乎占满了唯一的节点，但等待中的任务每 3 秒优先级提高一级。非紧急任务得以运行，紧急任务则要多等一些。",
    ),
    (
        "highest-response-ratio",
        Text::GroupCpuScheduling,
        "高响应比优先",
        "Stallings 教科书中的五个任务。C 完成后，E 最短，响应比最高，所以先运行；D 虽然先到，但更长，排在它后面。短作业优先还会让 E 排到 C 前面。",
    ),
    (
        "multilevel-feedback",
        Text::GroupCpuScheduling,
        "多级反馈队列",
        "短任务到达时，长任务已降到三级队列中的最低级。短任务从最高级进入，立刻得到处理器，在降到最低级之前就已完成，不需要事先知道它的长度。",
    ),
    (
        "interactive",
        Text::GroupCpuScheduling,
        "交互式任务与批处理作业",
        "两个编辑器各运行 100 毫秒，再等待键盘输入 900 毫秒；两个批处理作业一直需要处理器。编辑器从不用完时间片，一直留在最高级，能立刻得到响应；批处理作业分享其余时间。每 10 秒把所有任务提升到最高级，使批处理作业不会饥饿。",
    ),
    (
        "gaming",
        Text::GroupCpuScheduling,
        "欺骗调度器",
        "第一个任务利用了 I/O 之后时间片重新计算这一点：每个时间片快用完时做一次极短的 I/O，从不降级，几乎独占处理器。关闭“I/O 后重置”，它用掉的时间就会累计。",
    ),
    (
        "feedback",
        Text::GroupCpuScheduling,
        "时间片递增的多级反馈",
        "Stallings 教科书中的五个任务，长度未知。每用完一个时间片就降一级，时间片逐级加倍。新任务立刻得到响应，长任务最后完成。",
    ),
    (
        "lottery",
        Text::GroupCpuScheduling,
        "彩票调度",
        "三个同样长的任务分别持有 100、200、700 张彩票，每 100 毫秒抽一次。彩票最多的任务最先完成，用了 19.4 秒，按份额精确计算是 20 秒。误差是随机的，换一个种子，结果也不同。",
    ),
    (
        "stride",
        Text::GroupCpuScheduling,
        "步长调度",
        "A、B、C 持有 100、50、250 张彩票，步长为 100、200、40。每运行一次，行程增加一个步长；行程最小的先运行：A B C C C A C C。各自的份额精确到一个时间片，彩票调度则只有长期平均才准确。",
    ),
    (
        "completely-fair",
        Text::GroupCpuScheduling,
        "完全公平调度",
        "nice 值为 −5 的 A 与 nice 值为 0 的 B 按权重分享 48 毫秒的调度周期，分别得到 36 和 12 毫秒。2 秒后又来四个 nice 值为 0 的任务：时间片缩短以保持周期不变，但不短于 6 毫秒。任何时刻，各任务得到的时间都与按权重应得的份额相差不超过约一个时间片。",
    ),
    (
        "processor-sharing",
        Text::GroupCpuScheduling,
        "处理器共享",
        "一个长任务和两个短任务共享处理器，各以三分之一的速度运行。短任务 9 秒后完成，几乎不受长任务影响，也没有任务等待。时间片轮转的时间片越短，就越接近这种情形。",
    ),
    (
        "rate-monotonic",
        Text::GroupDeadlines,
        "速率单调调度错过截止时间",
        "两个周期任务：每 5 秒一次，每次 2.5 秒；每 8 秒一次，每次 3.5 秒；共占处理器的 94%。周期短的总是优先，两者同时开始时，周期长的错过截止时间。",
    ),
    (
        "earliest-deadline-first",
        Text::GroupDeadlines,
        "最早截止时间优先，全部按时",
        "两个周期任务：每 5 秒一次，每次 2.5 秒；每 8 秒一次，每次 3.5 秒；共占处理器的 94%。截止时间最早的先运行，没有任务逾期，每个任务都至少提前 1.5 秒完成。",
    ),
    (
        "domino-effect",
        Text::GroupDeadlines,
        "过载时的多米诺效应",
        "三个周期任务共需处理器的 125%。用最早截止时间优先，它们一个接一个地逾期，周期短的也不例外；用速率单调调度，只有周期最长的任务受影响。",
    ),
    (
        "least-laxity",
        Text::GroupDeadlines,
        "两个处理器上的最小松弛度优先",
        "一个 3 秒的任务松弛度为零，两个 1 秒的任务松弛度为一秒。最早截止时间优先会让两个短任务占用两个处理器，长任务就会逾期；按松弛度则能看出，长任务必须立刻开始。",
    ),
    (
        "weighted-jobs",
        Text::GroupDeadlines,
        "Smith 规则",
        "七个作业已全部到达，长度与权重各异。按长度与权重之比从小到大运行，加权平均完成时间是全部 5040 种次序中最小的，8.73 秒。",
    ),
    (
        "longest-first",
        Text::GroupDeadlines,
        "三台机器，最长作业优先",
        "六个 2 秒的作业和一个 6 秒的作业，三台机器。如果长作业最后开始，要到第 10 秒才全部完成；最先开始，第 6 秒就全部完成。",
    ),
    (
        "easy-backfilling",
        Text::GroupShares,
        "EASY 回填",
        "队首作业在等两个处理器，四个处理器中有一个空闲。一个长作业提前运行，填补空闲，因为队首作业仍能按预约在第 10 秒开始。第二个作业没有预约，要等到第 15 秒。",
    ),
    (
        "conservative-backfilling",
        Text::GroupShares,
        "保守回填",
        "五个作业共用四个处理器，每个作业到达时都得到一个预约的开始时间。长作业会推迟第二个作业的预约，只好等待；短作业能填补空闲，不影响任何预约。",
    ),
    (
        "noisy-neighbour",
        Text::GroupShares,
        "吵闹的邻居",
        "一个租户一次向十二个处理器的集群提交两百个任务，另外两个租户只是偶尔提交一个。当前占用处理器最少的租户优先，所以小租户几乎不用等待。",
    ),
    (
        "shares-of-processors",
        Text::GroupShares,
        "只按处理器计算的公平",
        "九个处理器、18 GB 内存，两个租户：一个的任务需要 1 个处理器和 4 GB，另一个需要 3 个处理器和 1 GB。因为只计算处理器，前者看起来占用很少，直到把内存全部占满；第一轮之后，后者一次只能运行一个任务。",
    ),
    (
        "dominant-resource",
        Text::GroupShares,
        "主导资源公平",
        "九个处理器、18 GB 内存，两个租户：一个的任务需要 1 个处理器和 4 GB，另一个需要 3 个处理器和 1 GB。前者同时运行三个任务，后者两个，各自占用主导资源的三分之二。",
    ),
    (
        "true-lengths",
        Text::GroupShares,
        "短作业优先，长度已知",
        "短作业优先，并且知道每个任务的真实长度，即教科书中的假设。一个用户估计 2 秒，实际要 20 秒；另一个申请了一分钟，实际只要 1 秒。这些估计没有被采用，平均等待时间 1.7 秒。",
    ),
    (
        "wrong-estimates",
        Text::GroupShares,
        "短作业优先，按用户估计",
        "短作业优先，但只知道用户估计的长度。一个用户估计 2 秒，实际要 20 秒；另一个申请了一分钟，实际只要 1 秒。按估计排序，平均等待时间 14.3 秒；如果知道真实长度，只有 1.7 秒。",
    ),
    (
        "exaggeration",
        Text::GroupShares,
        "用户高估运行时间",
        "一个用户为约 1 秒的任务申请 20 秒，另一个为约 4 秒的任务申请 4 秒。按用户估计做短作业优先，总是长任务先运行；用线性回归根据估计值推算实际长度，短任务就能先运行。",
    ),
    (
        "past-and-present",
        Text::GroupShares,
        "用指数平均预测长度",
        "七个任务依次到达，分别为 6、4、6、4、13、13、13 秒。第一个预测为 10 秒，之后每个的预测值是上一个任务的实际值与预测值的平均：8、6、6、5、9、11 秒。长度突变后，要经过几个任务才能跟上。",
    ),
    (
        "nine-in-ten",
        Text::GroupShares,
        "按第 90 百分位回填",
        "八个处理器上带回填的批处理作业，用户没有给出运行时间。每个作业按同类最近作业的第 90 百分位计算长度；十个作业中有一个超出，使队首推迟；其余的提前结束，留下空闲。",
    ),
    (
        "bandit",
        Text::GroupShares,
        "用多臂老虎机选择均衡算法",
        "两个节点快，四个节点慢，事先不知道哪种负载均衡算法合适。轮流试用轮询、最少连接和贪心；不久，大多数任务就交给了使任务完成最快的那种算法，平均周转时间低于只用其他算法。",
    ),
    (
        "single-queue",
        Text::GroupQueueing,
        "M/M/1 队列，负载 0.8",
        "一个节点，泊松到达，服务时间服从指数分布，利用率五分之四。理论值：系统中平均 4 个任务，平均周转时间 5 秒。可以观察要运行多久才接近理论值。",
    ),
    (
        "one-queue-for-sixteen",
        Text::GroupQueueing,
        "十六个节点共用一个队列",
        "十六个节点共用一个中央队列，利用率五分之四。空闲的节点取走下一个任务，几乎没有任务等待。",
    ),
    (
        "sixteen-queues",
        Text::GroupQueueing,
        "十六个节点各有一个队列",
        "十六个节点，负载 80%。任务一到达就随机分给一个节点，在它的队列里等待，即使其他节点空闲。周转时间是共用一个队列时的四到五倍。",
    ),
    (
        "fast-and-slow-round-robin",
        Text::GroupQueueing,
        "快慢节点，轮询",
        "两个节点快，四个节点慢，轮询给每个节点同样多的任务。慢节点处理不完，队列不断增长，而快节点空闲。",
    ),
    (
        "fast-and-slow-greedy",
        Text::GroupQueueing,
        "快慢节点，贪心",
        "两个快节点，四个慢节点，每个任务都分给能使它最早完成的节点，即同时考虑节点的积压和速度。没有节点过载。",
    ),
    (
        "three-regions",
        Text::GroupQueueing,
        "三个区域",
        "客户端在法兰克福、弗吉尼亚和新加坡，各地有两个工作节点，控制平面在法兰克福。任务分给离客户端最近的节点，所以最忙的区域得不到其他区域的帮助。",
    ),
    (
        "sixteen-in-turn",
        Text::GroupBalance,
        "十六个节点，轮询",
        "十六个节点，负载 80%，任务依次分给各个节点。虽然不看队列长度，但轮询比随机均匀，周转时间只有随机选择的一半多一点。",
    ),
    (
        "two-choices",
        Text::GroupBalance,
        "两次随机选择",
        "十六个节点，负载 80%。为每个任务随机抽两个节点，分给负载较小的一个。只比随机选择多看一个节点，周转时间就不到一半；再多看一个，改善就小得多。",
    ),
    (
        "by-distance",
        Text::GroupBalance,
        "按地理距离选择",
        "客户端在拉各斯和坎帕拉，工作节点在伦敦和内罗毕。从地图上看，拉各斯离内罗毕更近；从网络线路看，离伦敦更近。按距离选择，它的任务就绕了远路，而且全部由内罗毕处理。",
    ),
    (
        "region-shares",
        Text::GroupBalance,
        "两个区域按权重分配",
        "客户端都在东部，东西两个区域各有五个工作节点，各得一半任务。第 60 到 120 秒，东部五个节点中有三个宕机：它的份额随可用节点数减少，西部相应增加。",
    ),
    (
        "region-failover",
        Text::GroupBalance,
        "故障转移到相邻区域",
        "东西两个区域各有五个节点，只要东部还有足够的节点，任务都留在东部。五个节点中有三个宕机时，东部只能承担 56% 的任务，其余转到西部。",
    ),
    (
        "uneven-random",
        Text::GroupBalance,
        "一大四小，随机选择",
        "一个大节点的速度等于四个小节点之和，而每个节点都分到五分之一的任务。小节点处理不完，队列不断增长，大节点却大部分时间空闲。",
    ),
    (
        "uneven-weighted-random",
        Text::GroupBalance,
        "一大四小，加权随机",
        "大节点的速度等于四个小节点之和，权重为 4，被选中的次数等于四个小节点之和。没有节点过载；只是偶尔会有一个节点接连分到几个任务。",
    ),
    (
        "uneven-least-request",
        Text::GroupBalance,
        "一大四小，加权最少请求",
        "一个大节点权重为 4，四个小节点权重为 1，按 Envoy 的方式轮流：正在处理的任务越多，节点的权重就折减得越多，因此比只按权重分得更均匀。",
    ),
    (
        "turns-in-runs",
        Text::GroupBalance,
        "加权轮询，连续分配",
        "一个节点权重为 6，六个节点权重为 1，每十分之一秒到达一个任务。按 Linux 虚拟服务器（LVS）的方式，大节点连续分到六个任务，任务在它那里排队；随后它空闲，直到其他节点轮完。",
    ),
    (
        "turns-spread",
        Text::GroupBalance,
        "加权轮询，交错分配",
        "一个节点权重为 6，六个节点权重为 1，按 nginx 的方式把各节点的轮次错开：每隔一个任务分给大节点。各节点按权重分到任务，几乎没有任务等待。",
    ),
    (
        "long-and-short",
        Text::GroupBalance,
        "短任务中夹着长任务",
        "十个任务中有一个是长任务。每个任务分给当前任务数最少的节点：长任务后面一有积压，就会避开那个节点，并不需要知道任务有多长。如果用轮询，周转时间是四倍。",
    ),
    (
        "gray-failure",
        Text::GroupBalance,
        "响应变慢的节点",
        "第 30 秒，六个节点中的一个降到十分之一的速度。各节点大部分时间空闲，从队列长度看不出问题，从响应时间却看得出：慢过一两次之后，就很少再分给它任务。",
    ),
    (
        "sessions-modulo",
        Text::GroupBalance,
        "会话哈希，按节点数取模",
        "500 个会话的请求，每个会话哈希到五个节点中的一个。第 60 秒一个节点离开，第 120 秒一个节点加入：除数改变，每次都有五分之四的会话换了节点。",
    ),
    (
        "sessions-ketama",
        Text::GroupBalance,
        "会话哈希，一致性哈希环",
        "500 个会话分到五个节点，用一致性哈希：每个节点在环上有 160 个点。节点离开时，它的会话分给其余节点；新节点加入时，分走它的一份；其他会话不变。",
    ),
    (
        "sessions-ring",
        Text::GroupBalance,
        "会话哈希，点数固定的环",
        "500 个会话按哈希环分到五个节点，环上的总点数始终约为 1024。一个节点离开后，其余节点的点数增加，彼此之间也有一些会话换了节点；有节点加入时又换回去。",
    ),
    (
        "sessions-maglev",
        Text::GroupBalance,
        "会话哈希，Maglev 查找表",
        "500 个会话分到五个节点，用各节点轮流填写的查找表。这张表只有 101 项，对五个节点来说偏小，因此有些会话不必要地换了节点；Maglev 通常用 65537 项，几乎不会这样。",
    ),
    (
        "sessions-jump",
        Text::GroupBalance,
        "会话哈希，跳跃一致性哈希",
        "500 个会话用跳跃一致性哈希，它只使用节点的编号。五个节点中的第二个离开后，后面的编号依次前移，会话也随之换了节点；在末尾加入的节点只分走自己的一份。",
    ),
    (
        "few-keys",
        Text::GroupBalance,
        "十二个键，四个节点",
        "十二个键分别与每个节点的名字一起计算哈希值，键归哈希值最大的节点。第 30 秒节点 B 离开：它的四个键转到各自的第二选择，其他键不变。",
    ),
    (
        "hot-key",
        Text::GroupBalance,
        "热点键",
        "200 个键中有几个远比其他的访问频繁，而哈希把同一个键的任务都分给同一个节点。这里限制每个节点的负载最多比平均值高四分之一，超出的部分分给环上的下一个节点。",
    ),
    (
        "packing-first-fit",
        Text::GroupPlacement,
        "装箱，首次适应",
        "小任务、中等任务和需要整个节点的大任务，都放到第一个放得下的节点。最后几个节点留给大任务。",
    ),
    (
        "packing-next-fit",
        Text::GroupPlacement,
        "装箱，循环首次适应",
        "大、中、小三种任务从上一个任务所在的节点开始找，放不下才换下一个。任务完成后会释放资源，转回来时已有空位，各节点分到的任务相近。",
    ),
    (
        "packing-best-fit",
        Text::GroupPlacement,
        "装箱，最佳适应",
        "大、中、小三种任务放到放入后剩余资源最少的节点。零散的空闲被填满，常有整个节点空出来留给大任务。",
    ),
    (
        "packing-worst-fit",
        Text::GroupPlacement,
        "装箱，最坏适应",
        "大、中、小三种任务放到剩余资源最多的节点。每个节点都用了一半，需要整个节点的任务只能在队首等待，并挡住后面的所有任务。",
    ),
    (
        "packing-kube",
        Text::GroupPlacement,
        "装箱，Kubernetes 打分",
        "大、中、小三种任务按 kube-scheduler 的规则放置：先过滤，再打分。越满的节点得分越高，处理器与内存使用均衡的另外加分；零散的空闲被填满，常有整个节点空着。每次选择都可以查看漏斗图。",
    ),
    (
        "packing-vector",
        Text::GroupPlacement,
        "装箱，精确求解",
        "每十秒到达一批恰好能装进两个节点的任务，一秒后又到达一个需要整个节点的任务。精确求解能为它留出一个空节点，启发式算法会多用一个节点。",
    ),
    (
        "prices",
        Text::GroupPlacement,
        "成本最低的节点",
        "一个大节点比所有小节点加起来还贵。每批任务本可全部放在大节点上，但精确求解把它们装到小节点上；只有最大的一批才用到大节点。",
    ),
    (
        "widths-generalized-assignment",
        Text::GroupPlacement,
        "每个节点多个任务，精确求解",
        "需要不同处理器数的三种任务等待一快、一普通、一慢三个节点；一有空闲，就搜索哪些任务应在哪里运行。每次决策都证明没有更好的方案。",
    ),
    (
        "widths-linear-relaxation",
        Text::GroupPlacement,
        "每个节点多个任务，线性松弛",
        "三种宽度的任务分给快、中、慢三个节点，先假设可以拆分来求解，再把被拆分的任务放到有空闲的节点。速度快，结果也几乎一样好；每次决策都给出与最优解的最大差距。",
    ),
    (
        "kube-funnel",
        Text::GroupPlacement,
        "过滤、打分、选择",
        "五个节点分布在两个可用区，其中一个带污点。各服务分别要求均匀分布、互相分开或优先使用固态硬盘；第 20 秒，一个高优先级服务需要半个节点，低优先级的容器被抢占。点开任何一次放置即可查看漏斗图。",
    ),
    (
        "bags-balancer",
        Text::GroupPlacement,
        "成批的独立任务，逐个分配",
        "每半分钟有一批任务到达一快、两普通、两慢五个节点，其中多数是短任务，少数是长任务。每个任务分到当时空闲的节点，长任务于是落到慢节点上。",
    ),
    (
        "bags-min-min",
        Text::GroupPlacement,
        "成批的独立任务，Min-min",
        "长短不一的任务整批映射到快慢不同的节点，反复选取最早能完成的任务。短任务很快完成，长任务最后。",
    ),
    (
        "bags-max-min",
        Text::GroupPlacement,
        "成批的独立任务，Max-min",
        "长短不一的任务整批映射到快慢不同的节点，先放完成时间最晚的任务。长任务与短任务同时运行，短任务等待更久。",
    ),
    (
        "bags-sufferage",
        Text::GroupPlacement,
        "成批的独立任务，Sufferage",
        "长短不一的任务整批映射到快慢不同的节点。任务的损失值是它在次优节点上的完成时间与最优节点上的之差，损失值最大的任务先选节点。",
    ),
    (
        "bags-assignment",
        Text::GroupPlacement,
        "成批的独立任务，最优指派",
        "长短不一的任务成批到达，节点有快有慢，每个空闲节点分一个，使运行时间之和最小。对当前时刻是最优的，但不考虑以后到达的任务。",
    ),
    (
        "knapsack",
        Text::GroupPlacement,
        "用背包算法填满节点",
        "一个有十个处理器的节点，从宽度和权重不同的等待任务中选择。背包算法找出总价值最高的一组；队首任务可能因此要等待。",
    ),
    (
        "graph-first-fit",
        Text::GroupPlacement,
        "任务图，首次适应",
        "十个任务有先后依赖，并传递数据。每个任务放到第一个空闲节点，慢节点因此分到了许多任务都在等待的任务。",
    ),
    (
        "graph-heft",
        Text::GroupPlacement,
        "任务图，HEFT",
        "十个任务组成的任务图，事先规划到快、中、慢三个节点上。到出口的路径最长的任务优先，每个任务放到能使它最早完成的节点，慢节点很少用到。",
    ),
    (
        "graph-cpop",
        Text::GroupPlacement,
        "任务图，CPOP",
        "十个任务组成的任务图在快、中、慢三个节点上运行，关键路径上的任务都放在快节点上，那里不需要从其他节点取数据。",
    ),
    (
        "crash-and-recovery",
        Text::GroupFaults,
        "宕机与恢复",
        "四个工作节点每半秒发送一次心跳。其中两个先后宕机；两秒没有消息之后，它们的任务重新分配，一个不丢，也不会重复完成。",
    ),
    (
        "slow-node",
        Text::GroupFaults,
        "一个节点变慢",
        "从第 30 秒到第 90 秒，六个节点中的一个速度降为五分之一，但照常发送心跳。所以它没有被移除，轮询仍把六分之一的任务分给它。",
    ),
    (
        "bursts",
        Text::GroupFaults,
        "突发到达",
        "任务成批到达，每批持续约 5 秒，批与批之间没有任务。长期来看，节点的处理能力是所需的两倍，任务仍要等待几秒；如果均匀到达，几乎不用等待。",
    ),
    (
        "day-and-night",
        Text::GroupFaults,
        "昼夜变化的负载",
        "到达速率以两分钟为一天起伏，从平均值的十分之一到接近两倍。“正午”到达的任务超过处理能力，“傍晚”用来处理积压。",
    ),
    (
        "start-order",
        Text::GroupContainers,
        "已启动不等于健康",
        "五个服务互相依赖。数据库启动 4 秒后才能提供服务，只有健康检查看得出来：迁移任务等待数据库健康，API 等待迁移完成，而对缓存只要求已启动。第 45 秒按相反的次序全部停止。",
    ),
    (
        "crash-loop",
        Text::GroupContainers,
        "崩溃循环",
        "一个工作进程每次启动 2 秒后出错退出。节点先等 10 秒再重启，之后依次等待 20、40、80、160 秒，最后每次 300 秒，使有缺陷的程序不会一直占用节点。另一个服务挂起了一次，只有健康检查能发现，并将其重启。第 20 分钟换上修正后的镜像，循环结束。",
    ),
    (
        "rolling-update",
        Text::GroupContainers,
        "滚动更新途中领导者宕机",
        "十个容器更新到新镜像：最多同时多出三个，就绪的始终不少于八个。更新途中控制平面的领导者宕机，新的领导者从中断处继续。之后发布了一个有缺陷的镜像：它的容器始终不能就绪，旧容器因此保留，直到更新被撤回。",
    ),
    (
        "drain-blocked",
        Text::GroupContainers,
        "排空受到干扰预算限制",
        "要排空两个节点。商店服务的容器逐个迁移，因为干扰预算允许缺少一个。数据库要求三个副本中的 67% 保持就绪，向上取整就是全部三个：它的容器不能驱逐，排空只好等待。第 40 秒增加第四个副本，排空得以继续。",
    ),
    (
        "first-election",
        Text::GroupConsensus,
        "第一次选举",
        "五个控制节点启动时都是跟随者，选举超时在 150 到 300 毫秒之间随机选取。最先超时的节点成为候选人，请求其他节点投票；得到三票即为多数，它就成为领导者，用心跳阻止其他节点发起选举。",
    ),
    (
        "split-vote",
        Text::GroupConsensus,
        "选票瓜分",
        "四个控制节点中有两个同时请求投票，各得两票，都不够所需的三票。这个任期没有领导者；重新随机选取超时时间之后，下一次选举只有一个候选人。",
    ),
    (
        "leader-crash",
        Text::GroupConsensus,
        "高负载下领导者宕机",
        "三个控制节点共同保存一份账本，四个工作节点运行任务。领导者两次宕机；选举超时之后，另一个节点接替它，重新发送所有未完成的指令，从日志末尾继续。没有任务丢失，也没有任务重复完成。",
    ),
    (
        "stale-leader",
        Text::GroupConsensus,
        "过期的领导者",
        "五个控制节点的领导者在工作中途暂停，其余节点选出新的领导者。旧领导者恢复运行后，读到暂停前多数派发来的应答，以为自己仍是领导者，继续发出指令；工作节点已收到任期更大的消息，拒绝了这些指令。",
    ),
    (
        "partition",
        Text::GroupConsensus,
        "网络分区，领导者在少数派一边",
        "五个控制节点的领导者和一个跟随者被隔离，工作节点与另外三个在一起。旧领导者的提案无法提交；多数派选出新的领导者，网关也找到了它。网络恢复后，旧领导者的日志条目被覆盖，它没能送达的指令因任期过期而被拒绝。",
    ),
    (
        "disruptive-rejoiner",
        Text::GroupConsensus,
        "恢复连接的节点干扰集群",
        "五个控制节点中的一个被隔离，一次次发起选举都不成功，任期不断增大。恢复连接后，它更大的任期迫使正常工作的领导者退位。这里没有预投票，也没有领导者黏性，与论文图 2 一致。",
    ),
    (
        "pre-vote",
        Text::GroupConsensus,
        "用预投票避免干扰",
        "五个控制节点中有一个被隔离。发起选举之前，它先询问自己能否当选；没有收到应答，任期不变。恢复连接后，它成为跟随者，领导者继续工作。",
    ),
    (
        "log-repair",
        Text::GroupConsensus,
        "日志修复",
        "论文图 7 中的领导者与六个跟随者 a 到 f（n2 到 n7），跟随者的日志有的缺少条目，有的有多余的条目，有的两者都有。领导者在任期 8 当选；它为每个跟随者找到日志开始不同的位置，之后的条目以领导者的为准。",
    ),
    (
        "figure-8",
        Text::GroupConsensus,
        "旧任期的条目不能靠统计副本数提交",
        "论文图 8。n1 在任期 4 是领导者，把任期 2 的条目复制到多数节点，但这还不足以提交它；n1 宕机后，n5 凭任期 3 的条目当选，并将其覆盖。只有领导者本任期的条目才能靠统计副本数提交。",
    ),
    (
        "lying-disk",
        Text::GroupConsensus,
        "谎报写入的磁盘",
        "Raft 依赖磁盘如实报告写入。一个节点被隔离；另外两个中，跟随者的磁盘把只在缓存中的写入报告为已落盘。宕机使这些写入丢失，领导者随后被隔离，剩下的两个节点选出了缺少已提交条目的领导者：领导者完整性被违反，已记录的任务丢失。",
    ),
    (
        "corrupt-disk",
        Text::GroupConsensus,
        "从其他节点修复损坏的条目",
        "一个控制节点被隔离，跟随者磁盘上的一个条目损坏，而这个条目此外只有领导者才有。跟随者重启时连不上领导者。校验失败后它先等待，网络恢复后取回条目，领导者宕机后集群仍能继续工作。采信或截断这个条目都会违反安全性，保持宕机则最终导致服务中断。",
    ),
    (
        "corrupt-result",
        Text::GroupConsensus,
        "工作节点磁盘上损坏的结果",
        "两个工作节点在被隔离期间各完成一个任务，把结果存到磁盘上，随后宕机。其中一块磁盘上的结果损坏。重启后，完好的结果被记录下来，校验失败的任务重新执行。没有校验和，错误的结果会被接受；不在磁盘上保存结果，两个任务都要重新执行。",
    ),
    (
        "snapshot",
        Text::GroupConsensus,
        "给落后节点的快照",
        "控制节点每记录 60 个日志条目，就用快照代替日志。在此期间宕机的节点所需的条目，其他节点的日志中都已没有；领导者把快照分块发给它，再补上之后的几个条目。",
    ),
    (
        "growing",
        Text::GroupConsensus,
        "从三个扩到五个",
        "任务不断到达时，加入两个控制节点。它们先作为没有投票权的学习者接收日志；随后的联合共识需要旧的三个和新的五个成员分别有多数同意，再过渡到只有五个成员。此后最初三个节点中可以有两个宕机。",
    ),
    (
        "transfer",
        Text::GroupConsensus,
        "移交领导权",
        "需要停机的领导者先移交领导权。它不再接受提案，等继任者的日志追上，再让它立即发起选举。不必等待选举超时，任务也不受影响。",
    ),
    (
        "chained",
        Text::GroupConsensus,
        "链式连接的三个节点",
        "三个控制节点中有两个之间的连接中断，第三个与两者都连通。收不到领导者消息的节点不断发起选举，更大的任期使领导者接连退位，直到中间的节点当选，它与另外两个都连通。",
    ),
    (
        "chained-stable",
        Text::GroupConsensus,
        "链式连接，启用预投票",
        "三个控制节点中有两个互不相通，但启用了预投票、领导者黏性和多数派检查。中间的节点能收到领导者的消息，拒绝投票给另一个节点，后者的任期不变；领导者能联系到多数派，继续工作。",
    ),
    (
        "reads-stale",
        Text::GroupConsensus,
        "陈旧读",
        "被隔离的领导者收到读请求，立即用自己的副本回答，而不知道新的领导者已记录了更多条目。",
    ),
    (
        "reads-index",
        Text::GroupConsensus,
        "向多数派确认的读",
        "被隔离的领导者收到读请求。回答之前它先发出一轮心跳，却没有得到多数派的应答；它无法确定自己仍是领导者，于是直到退位都不回答。",
    ),
    (
        "reads-lease",
        Text::GroupConsensus,
        "时钟过慢时的租约读",
        "租约有效期间，领导者可以独自回答读请求，因为其他节点在租约结束前不会投票。这里它的时钟只有正常速度的十分之一：它以为租约仍然有效，而新的领导者早已选出，回答的是过去的状态。",
    ),
    (
        "protocols-crash",
        Text::GroupProtocols,
        "三种协议，同一次宕机",
        "Raft、Multi-Paxos 和 Zab 在同样的网络上服务同一个客户端，随后领导者宕机。在 Raft 和 Multi-Paxos 中，最先察觉的节点询问一轮就能接任。Zab 要等多数节点都察觉，再选举、商定纪元、复制历史。",
    ),
    (
        "protocols-minority",
        Text::GroupProtocols,
        "三种协议，领导者落入少数派",
        "领导者和一个跟随者被隔开，什么也提交不了。在另一侧，Zab 选出历史最新的节点，Raft 选出最先发起的节点。Viewstamped Replication 按顺序轮流，恰好轮到被隔开的跟随者，白等了一次超时。",
    ),
    (
        "protocols-slow-disk",
        Text::GroupProtocols,
        "三种协议，慢磁盘",
        "落盘一次和网络往返一次同样久。Viewstamped Replication 的日志在内存里，不受影响。Raft 的领导者和跟随者同时写盘，所以只等一次；单决议 Paxos 的两个阶段都要等。",
    ),
    (
        "protocols-order",
        Text::GroupProtocols,
        "有 B 却没有 A",
        "B 以 A 为前提，却有一种协议只提交了 B。第一任领导者提议 A 和 B，其他节点都没收到；第二任提交 C，第三任提交 D。Raft 和 Zab 得到 C D。Multi-Paxos 逐个实例恢复，得到 C B D（Zab 论文图 1）。",
    ),
    (
        "protocols-slow-clock",
        Text::GroupProtocols,
        "时钟偏慢的主节点",
        "主节点被隔开，而它的时钟慢了五分之一。两边都是两台服务器加一个视图服务。留了余量的租约在备份接任之前就已结束；不留余量的租约仍在继续，于是一度出现两个主节点。",
    ),
    (
        "paxos-lock",
        Text::GroupProtocols,
        "谁得到锁",
        "单决议 Paxos 只选定一个值，这里是锁的持有者。n1 提议自己，还没得知结果，n3 就用更大的提案号插了进来。n3 收到的承诺里带着 n1 的值，它只能改提这个值，锁仍归 n1。",
    ),
    (
        "paxos-duel",
        Text::GroupProtocols,
        "互相抢占的提议者",
        "Paxos 的两个提议者可以不停地用更大的提案号压过对方，结果始终选不出值。n1 和 n2 各自离一半接受者较近，都是每 46 ms 发起一个新提案。单独运行时谁都能成功，但它的 Accept 到达远端那一半时，对方的 Prepare 已经先到了。发起新提案前随机等待一段时间，就能打破这种活锁。",
    ),
];

/// The groups of the chooser, in their order.
pub const SCENARIO_GROUPS: [Text; 19] = [
    Text::GroupStart,
    Text::GroupConsensus,
    Text::GroupProtocols,
    Text::GroupClients,
    Text::GroupPrevention,
    Text::GroupDetection,
    Text::GroupHealing,
    Text::GroupAvailability,
    Text::GroupContainers,
    Text::GroupScaling,
    Text::GroupBatch,
    Text::Textbook,
    Text::GroupCpuScheduling,
    Text::GroupDeadlines,
    Text::GroupShares,
    Text::GroupQueueing,
    Text::GroupBalance,
    Text::GroupPlacement,
    Text::GroupFaults,
];

const TABLES: [&[ScenarioEntry]; 4] =
    [ENTRIES, resilience::ENTRIES, elastic::ENTRIES, batch::ENTRIES];
const COUNT: usize =
    ENTRIES.len() + resilience::ENTRIES.len() + elastic::ENTRIES.len() + batch::ENTRIES.len();

/// The key and group of each scenario, in table order. They are extracted at compile time so that
/// an English page does not download the Chinese texts.
const GROUP_OF: [(&str, Text); COUNT] = {
    let mut groups = [("", Text::GroupStart); COUNT];
    let mut index = 0;
    while index < COUNT {
        let mut table = 0;
        let mut row = index;
        while row >= TABLES[table].len() {
            row -= TABLES[table].len();
            table += 1;
        }
        let (key, group, ..) = TABLES[table][row];
        groups[index] = (key, group);
        index += 1;
    }
    groups
};

/// Returns the group of the scenario with this `key`, or the first group if it is not listed.
pub fn scenario_group(key: &str) -> Text {
    static TABLE: [(&str, Text); COUNT] = GROUP_OF;
    TABLE.iter().find(|(other, ..)| *other == key).map_or(SCENARIO_GROUPS[0], |(_, group)| *group)
}

/// Returns the scenario's Chinese title, or `None` if `lang` is not Chinese or `key` is unknown.
pub fn scenario_title(lang: Lang, key: &str) -> Option<&'static str> {
    if lang == Lang::Zh { find_entry(key).map(|(_, _, title, _)| *title) } else { None }
}

/// Returns the scenario's Chinese summary, or `None` if `lang` is not Chinese or `key` is unknown.
pub fn scenario_summary(lang: Lang, key: &str) -> Option<&'static str> {
    if lang == Lang::Zh { find_entry(key).map(|(.., summary)| *summary) } else { None }
}

fn find_entry(key: &str) -> Option<&'static ScenarioEntry> {
    TABLES.into_iter().flatten().find(|(other, ..)| *other == key)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_built_in_scenario_is_listed_in_a_shown_group() {
        for (key, _) in switchyard::builtin::SCENARIOS {
            assert!(
                find_entry(key).is_some_and(|(_, group, ..)| SCENARIO_GROUPS.contains(group)),
                "{key} has no line here"
            );
        }
    }
}
