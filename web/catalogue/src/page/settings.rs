//! Strings for the settings of a system, and for the builder's panel that holds their controls.
//! Each row is `Key: English, Chinese;`.

texts! {
    // Controls and their errors.
    SettingNone: "none", "不限";
    SettingNoneWithUnit: "none ({0})", "不限（{0}）";
    SettingDecrement: "{0}: 1 less", "{0}：减 1";
    SettingIncrement: "{0}: 1 more", "{0}：加 1";
    SettingLabelled: "{0}: {1}", "{0}：{1}";
    SettingOfTier: "{0} of {1}", "{1} 的{0}";
    SettingExpectsChoice: "choose one of the options", "请从列表中选择";
    SettingExpectsName: "enter a name", "请输入名称";
    SettingExpectsTime: "enter a time, such as 20 ms or 1.5 s", "请输入时长，如 20 ms 或 1.5 s";
    SettingExpectsInteger: "enter a whole number", "请输入整数";
    SettingExpectsNumber: "enter a number", "请输入数字";
    SettingExpectsRate: "enter a rate, such as 400 /s or 30 /min", "请输入速率，如 400 /s 或 30 /min";
    SettingTooLow: "enter at least {0}", "不能小于 {0}";
    SettingTooHigh: "enter at most {0}", "不能大于 {0}";

    // Tiers.
    SettingName: "Name", "名称";
    SettingReplicas: "Replicas", "副本数";
    SettingCores: "Cores each", "每副本核数";
    SettingThreads: "Threads each", "每副本线程数";
    SettingQueueLimit: "Queue limit", "队列上限";
    SettingBinding: "Queues", "排队方式";
    SettingQueuePerReplica: "One for each replica", "每个副本各自排队";
    SettingSharedQueue: "Shared queue", "共享队列";
    SettingAdmission: "Rate limit or shedding", "限流或负载丢弃";
    SettingOnCrash: "When a replica crashes", "副本宕机时";
    SettingCrashFails: "Its requests fail", "其上的请求失败";
    SettingCrashReruns: "Its requests run again", "其上的请求重新执行";
    SettingHoldsCore: "Hold a core during calls", "调用期间占用核";
    SettingCapacity: "Capacity (keys)", "容量（键数）";
    SettingTtl: "TTL", "存活时间";
    SettingCoalesce: "Coalesce misses", "合并回源请求";
    SettingWarm: "Start warm", "启动时已预热";
    SettingScalingTarget: "Target", "目标值";
    SettingMinReplicas: "Fewest replicas", "最少副本数";

    // Calls.
    SettingTimeout: "Timeout", "超时";
    SettingRetries: "Retries", "重试次数";
    SettingBackoff: "Backoff", "退避策略";
    SettingAvoidFailed: "Retry on another replica", "换一个副本重试";
    SettingPool: "Pool size", "连接池大小";
    SettingCallPool: "Pool size of the call", "调用的连接池大小";
    SettingShare: "Probability", "调用概率";
    SettingOnMiss: "Condition", "调用条件";
    SettingAlways: "Always", "总是调用";
    SettingAfterMiss: "On a miss in {0}", "{0} 未命中时";
    SettingFallback: "Fallback", "失败时降级";
    SettingAsync: "Asynchronous", "异步";
    SettingParallel: "In parallel", "并行";

    // The clients and the run.
    SettingRate: "Request rate", "请求速率";
    SettingStepTime: "Time", "时刻";
    SettingRamp: "Ramp to it", "渐变到此速率";
    SettingKeyCount: "Distinct keys", "键的数量";
    SettingSkew: "Zipf skew", "Zipf 偏斜度";
    SettingDeadline: "Deadline", "请求总时限";
    SettingNetworkLatency: "Network latency", "网络延迟";
    SettingRunLength: "Length", "运行时长";
    SettingWarmUp: "Warm-up", "预热时间";
    SettingSeed: "Seed", "随机种子";
    SettingProtocol: "Protocol", "协议";

    // Distributions.
    SettingDistribution: "Distribution of CPU time", "CPU 时间的分布";
    SettingArrivals: "Arrivals", "到达过程";
    SettingExponential: "Exponential", "指数分布";
    SettingFixed: "Fixed", "固定值";
    SettingUniform: "Uniform", "均匀分布";
    SettingNormal: "Normal", "正态分布";
    SettingLognormal: "Log-normal", "对数正态分布";
    SettingPareto: "Pareto", "帕累托分布";
    SettingPercentiles: "Measured percentiles", "实测分位数";
    SettingPoisson: "Steady (Poisson)", "平稳（泊松到达）";
    SettingLoadTable: "Steps and ramps", "阶跃与渐变";
    SettingRegular: "Regular", "等间隔";
    SettingBursty: "In bursts", "突发";
    SettingDiurnal: "In waves", "周期起伏";
    SettingCpuTime: "CPU time", "CPU 时间";
    SettingMeanCpuTime: "Mean CPU time", "平均 CPU 时间";
    SettingMinTime: "Shortest time", "最短时间";
    SettingMaxTime: "Longest time", "最长时间";
    SettingDeviation: "Deviation", "标准差";
    SettingSigma: "Sigma", "对数标准差";
    SettingTailIndex: "Tail index", "尾部指数";
    SettingArrivalInterval: "Interval", "间隔";
    SettingBurst: "Burst", "突发时长";
    SettingBurstGap: "Pause", "间歇时长";
    SettingAmplitude: "Amplitude", "振幅";
    SettingPeriod: "Period", "周期";

    // The panel's sections, summaries and buttons.
    PanelClients: "clients", "客户端";
    PanelPrevious: "previous {0}", "原为 {0}";
    PanelTierWith: "{0} with {1}", "{0}（{1}）";
    PanelCallsFrom: "Calls from {0}", "来自 {0} 的调用";
    PanelCallsFromClients: "Calls from clients", "来自客户端的调用";
    PanelIncomingCalls: "Incoming calls", "收到的调用";
    PanelAllCallers: "All callers", "所有调用方";
    PanelSharedByCallers: "The timeout and the retries apply to all callers of this tier.", "超时和重试对这一层的所有调用方都生效。";
    PanelNoTimeout: "No timeout, no retries", "不设超时，不重试";
    PanelOneRetry: "{0} retry", "重试 {0} 次";
    PanelManyRetries: "{0} retries", "重试 {0} 次";
    PanelPoolOf: "pool {0}", "连接池 {0}";
    PanelConditions: "When the call is made", "何时调用";
    PanelBalancer: "Balancer and queue", "负载均衡与队列";
    PanelProtection: "Protection", "保护措施";
    PanelNoProtection: "No rate limit, breaker or fallback", "没有限流、熔断或降级";
    PanelCallsAndEndpoints: "Calls and endpoints", "下游调用与接口";
    PanelCalls: "Calls {0}", "调用 {0}";
    PanelCallsNothing: "Calls no other tier", "不调用其他层";
    PanelConnect: "Call {0}", "调用 {0}";
    PanelDisconnect: "Stop calling {0}", "不再调用 {0}";
    PanelReadThroughHint: "A cache that calls the database itself can coalesce its misses.", "由缓存自己调用数据库时，可以合并回源请求。";
    PanelAddEndpoint: "Add an endpoint", "添加接口";
    PanelRemove: "Remove {0}", "删除 {0}";
    PanelMoreSummary: "Name, distribution, autoscaling", "名称、分布、自动伸缩";
    PanelAutoscaleOn: "Turn on autoscaling", "开启自动伸缩";
    PanelAutoscaleOff: "Turn off autoscaling", "关闭自动伸缩";
    PanelAutoscaleHint: "Autoscaling uses as many of the replicas as keep its metric at the target.", "自动伸缩按需启用副本，使指标保持在目标值。";
    PanelLoad: "Load over time", "负载随时间的变化";
    PanelLoadStep: "Step {0}", "第 {0} 段";
    PanelAddLoadStep: "Add a step", "添加一段";
    PanelRemoveLoadStep: "Remove step {0}", "删除第 {0} 段";
    PanelKeys: "Keys", "请求的键";
    PanelNoKeys: "No set of keys to draw from", "未设置键的集合";
    PanelAllTiers: "All tiers", "所有层";
    PanelAllTiersSummary: "Network, health checks, defaults", "网络、健康检查、默认值";
    PanelDefaultsHint: "The following settings apply to every tier that has none of its own.", "以下设置对所有未单独设置的层生效。";
    PanelRun: "Run", "运行";
    PanelRunSummary: "Length, seed, name", "时长、随机种子、名称";
    PanelNotReplicated: "Not replicated", "没有副本";
    PanelYamlOnly: "These settings can be changed only in the YAML:", "以下设置没有控件，已原样保留，可在 YAML 中修改：";

    // The kinds of new tiers.
    NewService: "Service", "服务";
    NewCache: "Cache", "缓存";
    NewQueue: "Queue", "队列";
}
