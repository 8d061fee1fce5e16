//! The picture `detector`.

sections! { $ detector_picture:
    {
    DetectorMonitor: "monitor", "监控方";
    DetectorAlive: "alive", "存活";
    DetectorSuspect: "suspect", "可疑";
    DetectorDead: "dead", "判定宕机";
    DetectorNoNews: "no news", "没有新消息";
    DetectorUndetected: "undetected", "尚未发现";
    DetectorFalseAlarm: "false alarm", "误报";
    DetectorCount: "beat {0}", "计数 {0}";
    DetectorDeadAfter: "dead after {0}", "{0} 后判定宕机";
    DetectorOpinions: "What each member thinks of {0}", "各成员对 {0} 的判断";
    DetectorVerdicts: "The monitor's verdicts", "监控方对各节点的判定";
    DetectorStepPing: "1. ping", "1. 探测";
    DetectorStepSilent: "1. ping: no answer", "1. 探测：没有应答";
    DetectorStepAsk: "2. “ping {0} for me”", "2.“替我探测 {0}”";
    DetectorStepAskShort: "2. ask", "2. 委托";
    DetectorStepIndirect: "3. ping", "3. 间接探测";
    DetectorPhiOf: "Suspicion φ of {0}", "{0} 的怀疑度 φ";
    DetectorSilenceOf: "Time since a heartbeat of {0}", "距 {0} 上次心跳的时间";
    DetectorScheduleOf: "Silence of {0}, by its schedule", "{0} 的沉默时长（按发送时刻表）";
    DetectorThreshold: "threshold", "阈值";
    DetectorTimeout: "timeout", "超时";
    DetectorMargin: "period + margin", "周期 + 余量";
    DetectorNoWorkers: "There are 0 workers to watch.", "有 0 个节点需要监控。";
    DetectorNoMonitor: "No control node leads, so no heartbeats are judged.", "控制平面没有领导者，心跳无人判定。";
    DetectorCaptionSilent: "{0} was last heard {1} ago; a silence of {2} means dead.", "上次听到 {0} 是在 {1} 前；沉默达到 {2} 即判定宕机。";
    DetectorCaptionSwim: "Of {0} other members, {1} suspect {2} and {3} declare it dead.", "其余 {0} 个成员中，{1} 个怀疑 {2}，{3} 个已判定它宕机。";
    DetectorCaptionGossip: "The highest known heartbeat counter of {0} is {1}; {2} of {3} other members declare it dead.", "{0} 已知的最大心跳计数是 {1}；其余 {3} 个成员中有 {2} 个已判定它宕机。";
    DetectorCaptionFalse: "False alarm: {0} was declared dead after {1} of silence, but it was running.", "误报：{0} 沉默 {1} 后被判定宕机，其实它一直在运行。";
    DetectorCaptionDead: "The monitor declared {0} dead {1} after it failed.", "{0} 故障 {1} 后，监控方判定它宕机。";
    DetectorCaptionUndetected: "{0} has been {1} for {2}, and the monitor has not declared it dead yet.", "{0} 已{1} {2}，监控方还没有作出判定。";
    DetectorCaptionSoFar: "False alarms so far: {0}.", "到目前为止误报 {0} 次。";
    DetectorResultNone: "Failures detected: {2}. False alarms: {1}.", "发现故障 {2} 次，误报 {1} 次。";
    DetectorResultOne: "The failure was detected after {0}. False alarms: {1}.", "故障在 {0} 后被发现，误报 {1} 次。";
    DetectorResult: "{2} failures were detected, after {0} on average. False alarms: {1}.", "发现故障 {2} 次，平均用时 {0}；误报 {1} 次。";
    DetectorCost: "Messages per second per node: {0}.", "每个节点每秒发送 {0} 条消息。";
    DetectorMissed: "Workers that are down and undetected: {0}.", "还有 {0} 个节点已故障但未被发现。";
    DetectorDescribeHeartbeats: "Each worker sends a heartbeat to the monitor every {0}.", "每个节点每隔 {0} 向监控方发送一次心跳。";
    DetectorDescribeSwim: "Every {0} each member pings another, and asks others to try if no answer comes.", "每个成员每隔 {0} 探测另一个成员，没有应答就请别人代为探测。";
    DetectorDescribeGossip: "Every {0} each member sends its table of heartbeat counters to another.", "每个成员每隔 {0} 把自己的心跳计数表发给另一个成员。";
    }
    {
    DetectorAvailable: "availability", "可用率";
    DetectorOutages: "outages", "中断次数";
    DetectorSpares: "Spares", "备机数";
    DetectorNeeded: "Units needed", "所需台数";
    DetectorService: "service", "服务";
    DetectorOutage: "outage", "中断";
    DetectorUp: "up", "正常";
    DetectorServiceUp: "Service up", "服务正常";
    DetectorServiceDown: "Service down", "服务中断";
    DetectorServing: "{0} serving, {1} needed", "{0} 台在服务，需要 {1} 台";
    DetectorServingOf: "{0} of {2} serving, {1} needed", "{2} 台中 {0} 台在服务，需要 {1} 台";
    DetectorTakingOver: "taking over", "接管中";
    DetectorInRepair: "in repair", "维修中";
    DetectorNoCrew: "awaits crew", "等待维修";
    DetectorCommonCause: "shared fault", "共因故障";
    DetectorZone: "zone {0}", "可用区 {0}";
    DetectorHistory: "Failures and outages", "故障与中断";
    DetectorDay: "day {0}", "第 {0} 天";
    DetectorDays: "{0} days", "{0} 天";
    DetectorOptions: "Availability by spares (formula)", "备机数与可用率（按公式）";
    DetectorOneSpare: "{0} spare", "{0} 台备机";
    DetectorManySpares: "{0} spares", "{0} 台备机";
    DetectorOption: "{0} nines, {1} min down per year", "{0} 个九，每年停机 {1} 分钟";
    DetectorCaptionUp: "The service is up: {0} serving, {1} needed.", "服务正常：{0} 台在服务，需要 {1} 台。";
    DetectorCaptionUpSpares: "The service is up: {0} serving, {1} needed, {2} on standby.", "服务正常：{0} 台在服务，需要 {1} 台，{2} 台待命。";
    DetectorCaptionOutage: "The service is down until a repair is done: {0} serving, {1} needed.", "服务中断，只能等待修复：{0} 台在服务，需要 {1} 台。";
    DetectorCaptionTakeover: "The service is down while the spare {0} takes over.", "备机 {0} 正在接管，服务暂时中断。";
    DetectorCaptionCommon: "The service is down: a common cause has taken out {0} of its units.", "服务中断：共因故障使 {0} 台机器同时宕机。";
    DetectorCaptionSurvives: "A common cause has taken out {0} of the units, and the service stays up: {1} serving, {2} needed.", "共因故障使 {0} 台机器同时宕机，服务仍然正常：{1} 台在服务，需要 {2} 台。";
    DetectorCaptionAgo: "{0} ago: {1}.", "{0} 前：{1}。";
    DetectorServiceResult: "The service was available {0} % of the time. Outages: {1}.", "服务可用率为 {0}%，共中断 {1} 次。";
    DetectorServiceCosts: "The formula expects {0} %. Mean time to recover: {1}. Most writes lost: {2}.", "公式值为 {0}%；平均恢复时间 {1}，最多丢失 {2} 的写入。";
    }
}
