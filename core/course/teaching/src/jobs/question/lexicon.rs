//! The words with which exams and textbooks state the rules of scheduling.

use crate::jobs::SchedulingMethod;
use switchyard_base::clock::Duration;

/// The meaning of a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A word without a meaning for the rules, or a token that a rule has used up.
    Word,
    Punctuation,
    /// The mark of an item in a list, such as `(a)`.
    Label,
    /// A number in digits or in words.
    Number,
    /// A unit of time, by its symbol. The symbol of an abstract unit is empty.
    Unit(&'static str),
    /// A number that was read as a quantum.
    QuantumValue(Duration),

    Policy(SchedulingMethod),
    /// A policy that the table of jobs lacks.
    OtherPolicy,
    /// A word such as "algorithm".
    Scheduling,
    /// The scheduling that admits jobs to memory.
    JobScheduling,
    /// The scheduling of the jobs in memory.
    ProcessScheduling,
    Preemptive,
    NonPreemptive,
    /// The job that has just lost the processor.
    Preempted,

    Priority,
    /// The Chinese word for the number of a priority, which is both a priority and a value.
    PriorityNumber,
    Value,
    Large,
    Small,
    High,
    Low,
    /// A word that says that something goes first.
    First,
    Change,

    Quantum,
    QuantumEnd,
    Switch,
    Overhead,
    Ignore,
    Arrive,
    New,
    Together,
    Order,
    Before,
    After,
    Front,
    Back,
    Tie,
    Id,

    Job,
    Queue,
    Cpu,
    Cpus,
    Multiprocessor,
    Multiprogramming,
    Io,
    /// A feature for which the table of jobs has no setting.
    Unsupported,
    /// A word after which a number is a time.
    Moment,
    /// A word before which a number is no time, such as "marks".
    Counted,
    All,
    And,
    Not,
}

pub const FCFS: SchedulingMethod = SchedulingMethod::Fcfs;
pub const SJF: SchedulingMethod = SchedulingMethod::Sjf;
pub const SRTF: SchedulingMethod = SchedulingMethod::Srtf;
pub const ROUND_ROBIN: SchedulingMethod = SchedulingMethod::RoundRobin;
pub const PRIORITY: SchedulingMethod = SchedulingMethod::Priority;
pub const PREEMPTIVE_PRIORITY: SchedulingMethod = SchedulingMethod::PreemptivePriority;
pub const EDF: SchedulingMethod = SchedulingMethod::Edf;

/// The phrases of each kind, in lower case and without blanks or hyphens. The longest match wins,
/// so the phrases of [`Kind::Word`] keep their parts from being misread.
pub const PHRASES: &[(Kind, &str)] = &[
    (
        Kind::Policy(FCFS),
        "fcfs fifo firstcome firstcomefirstserve firstcomefirstserved firstcomefirstservice \
         firstcomefirstout firstinfirstout 先来先服务 先到先服务 先进先出 先来先到 先到先得 先来先处理",
    ),
    (
        Kind::Policy(SJF),
        "sjf sjn spn spf spt npsjf shortestjob shortestjobs shortestprocess shortestprocessing \
         shortestburst shortestcpuburst shortesttask shortestnext shortestfirst shortjobfirst \
         smallestjobfirst 短作业 短进程 短任务 小作业优先 短者优先 短的作业优先 最短优先 \
         最短工作 最短作业 最短进程 最短运行时间优先 最短执行时间优先",
    ),
    (
        Kind::Policy(SRTF),
        "srtf srt srtn srjf srpt strf stcf psjf shortestremaining shortremaining \
         shortesttimeremaining shortestjobremaining shortesttimetocompletion \
         smallestremaining leastremaining 最短剩余 剩余时间最短 剩余时间短",
    ),
    (Kind::Policy(ROUND_ROBIN), "rr roundrobin 时间片轮转 时间片轮询 轮转 轮询 时间片循环 輪轉"),
    (
        Kind::Policy(SchedulingMethod::Hrrn),
        "hrrn hrn hrrf hrf hrr highestresponse highresponseratio 高响应比 响应比高 响应比最高 \
         响应比优先 高相应比",
    ),
    (
        Kind::Policy(PRIORITY),
        "hpf psa highestpriorityfirst 高优先权优先 高优先级优先 优先级高者优先 优先权高者优先",
    ),
    (Kind::Policy(EDF), "edf earliestdeadline 最早截止"),
    (Kind::Policy(SchedulingMethod::Lrtf), "lrtf longestremaining 最长剩余"),
    (
        Kind::Policy(SchedulingMethod::Feedback),
        "mlfq mfq feedback feedbackqueue multilevelfeedback multilevelfeedbackqueue 多级反馈 \
         多级反馈队列 反馈队列",
    ),
    (Kind::Policy(SchedulingMethod::Multilevel), "mlq multilevelqueue multilevelqueues 多级队列"),
    (
        Kind::OtherPolicy,
        "ljf longestjob longestprocess lcfs lifo lastcome lastin lottery stride cfs \
         completelyfair ratemonotonic rms leastlaxity leastslack llf processorsharing \
         virtualroundrobin weightedroundrobin selfishroundrobin 长作业优先 长进程优先 后来先服务 \
         彩票 松弛度 单调速率",
    ),
    (
        Kind::Scheduling,
        "scheduling schedule scheduler scheduled algorithm algorithms algo policy policies scheme \
         schemes discipline strategy method technique 调度 算法 策略 方法 方式 法",
    ),
    (Kind::JobScheduling, "longtermscheduler longtermscheduling 作业调度"),
    (Kind::ProcessScheduling, "shorttermscheduler shorttermscheduling 进程调度"),
    (
        Kind::Preemptive,
        "preemptive preemption preemptively preempt preempts preemptable preemptible premptive \
         preemtive bepreempted beinterrupted 抢占 剥夺 强占 抢先 抢夺 可被抢占 能被抢占 会被抢占 \
         搶佔 搶占 搶先 剝奪",
    ),
    (
        Kind::NonPreemptive,
        "nonpreemptive nonpreemption nonpreemptively nonpreemptable nonpreemptible nonpremptive \
         nonpreemtive cooperative runtocompletion runstocompletion untilitfinishes \
         untilfinished untilitcompletes",
    ),
    (
        Kind::Preempted,
        "preempted interrupted running current currently expired expiring old 被抢占 被剥夺 被中断 \
         时间片用完的 用完时间片的 时间片到的 下处理机 正在运行 当前进程",
    ),
    (Kind::Priority, "priority priorities 优先级 优先权 优先级别 级别 优先度"),
    (Kind::PriorityNumber, "优先数"),
    (Kind::Value, "number numbers numbered value values integer integers digit 数值 数字 值 数"),
    (Kind::Large, "large larger largest big bigger biggest greater greatest maximum max 大"),
    (Kind::Small, "small smaller smallest lesser least minimum 小 小数值 小数字"),
    (Kind::High, "high higher highest top better best 高"),
    (Kind::Low, "low lower lowest worse lessurgent leastimportant lessimportant leasturgent 低"),
    (Kind::First, "first urgent important precedence 优先 先进入 先入队 先插入 先排 先运行 先执行"),
    (
        Kind::Change,
        "increase increases increased increasing decrease decreases decreased decreasing changes \
         changed incremented decremented dynamic boosted 动态 增加 减少 降低 提高 加 减",
    ),
    (
        Kind::Quantum,
        "quantum quanta quantums timequantum timequanta quantam slice slices timeslice timeslices \
         timeslot tq qt 时间片 时间配额 时间量子 時間片 時間配額",
    ),
    (
        Kind::QuantumEnd,
        "quantumexpires quantumends quantumexpiry quantumexpiration sliceexpires sliceends \
         timesliceexpires timesliceends timequantumexpires timequantumends timesout \
         endofaquantum endofthequantum 时间片用完 时间片结束 时间片到 用完时间片",
    ),
    (
        Kind::Switch,
        "contextswitch contextswitching contextswitches switch switching switches dispatchlatency \
         dispatcher 切换 上下文切换",
    ),
    (Kind::Overhead, "overhead overheads 开销 所花费的时间 所消耗的时间"),
    (
        Kind::Ignore,
        "ignore ignored ignoring neglect neglected neglecting negligible disregard instantaneous \
         free 忽略 不计 不考虑",
    ),
    (
        Kind::Arrive,
        "arrive arrives arrived arriving arrival arrivals submitted comes enter enters 到达 提交 \
         进入 到来",
    ),
    (Kind::New, "new newly incoming newcomer 新"),
    (Kind::Together, "simultaneously atthesametime sametime together 同时"),
    (Kind::Order, "order orders sequence 顺序 次序 依次"),
    (Kind::Before, "before ahead infrontof prior 之前 前面 先于"),
    (Kind::After, "after behind 之后 后面"),
    (Kind::Front, "front head 队首 队头"),
    (Kind::Back, "endof backof tail 队尾 末尾"),
    (
        Kind::Tie,
        "tie ties tied tiebreak tiebreaker tiebreaking samepriority equalpriority equalpriorities \
         samepriorities sameburst equalburst samelength sameremaining equalremaining areequal \
         arethesame samecpuburst 相同 相等 同优先级 同一优先级",
    ),
    (Kind::Id, "id ids pid index alphabetical alphabetically subscript 编号 序号 进程号 作业号"),
    (Kind::Job, "process processes job jobs task tasks thread threads 进程 作业 任务"),
    (Kind::Queue, "queue queues level levels 队列 级"),
    (Kind::Cpu, "cpu processor core 处理器 处理机 核"),
    (Kind::Cpus, "cpus processors cores"),
    (Kind::Multiprocessor, "multiprocessor multicore multiplecpus multipleprocessors 多核 多处理"),
    (Kind::Multiprogramming, "degreeofmultiprogramming 道"),
    (Kind::Io, "io inputoutput 输入输出"),
    (
        Kind::Unsupported,
        "aging ageing semaphore semaphores mutex depends dependency dependencies periodic \
         periodically reverse reversed kb mb singleiodevice oneiodevice leftidle 老化 信号量 前驱 \
         周期性 逆序 磁带机 主存",
    ),
    (Kind::Moment, "at time times t every takes needs requires 时刻 每隔 间隔 晚 需要"),
    (
        Kind::Counted,
        "mark marks point points pts decimal decimals digits gantt questions 分 位 题 种",
    ),
    (Kind::All, "all both 都 均 全部"),
    (Kind::And, "and or 和 与 及 或 以及"),
    (Kind::Not, "no not non none without never cannot can't don't doesn't 非 不 无 没有 禁止"),
    (Kind::Unit("ns"), "ns nanosecond nanoseconds 纳秒"),
    (Kind::Unit("us"), "μs µs usec microsecond microseconds 微秒"),
    (Kind::Unit("ms"), "ms msec msecs millisec millisecs millisecond milliseconds 毫秒"),
    (Kind::Unit("s"), "sec secs seconds 秒"),
    (Kind::Unit("min"), "mins minute minutes 分钟"),
    (Kind::Unit("h"), "hr hrs hour hours 小时"),
    (
        Kind::Unit(""),
        "unit units timeunit timeunits tick ticks cycles 时间单位 个时间单位 单位时间 个单位",
    ),
    (
        Kind::Word,
        "numberof arrivaltime arrivaltimes timeofarrival runningtime runningtimes inorderto \
         atleast atmost iobound thefirst 到达时间 到达时刻 提交时间 提交时刻 进入时间 大小 \
         大约 小数 次数 个数 总数 单道 多道 知道 分别 分析 不同 无法 第一 一个时间片 一次 一组 一批 每一 下一 一种",
    ),
];

/// The units that are ordinary words or letters unless they follow a number.
pub const UNITS_AFTER_NUMBERS: [(&str, &str); 6] =
    [("s", "s"), ("second", "s"), ("us", "us"), ("min", "min"), ("h", "h"), ("u", "")];

/// The words for the numbers from 0 to 10.
pub const NUMBER_WORDS: [&str; 11] = [
    "zero 零",
    "one 一",
    "two dual 二 两 双",
    "three 三",
    "four quad 四",
    "five 五",
    "six 六",
    "seven 七",
    "eight 八",
    "nine 九",
    "ten 十",
];

/// The words that continue the name of a policy, as in "shortest remaining time first".
pub const POLICY_ENDINGS: &str =
    "job process time first next burst cpu processing compute ratio 时 间 优 先 者";
