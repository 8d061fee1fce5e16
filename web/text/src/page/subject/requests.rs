//! Strings for the picture of requests that flow from clients through a queue to servers. Each row
//! has a key, the English text and the Chinese text.

texts! {
    RequestsGoodput: "Goodput", "有效吞吐量";
    RequestsOfRequested: "of {0} asked", "请求 {0}";
    RequestsClients: "{0} clients", "{0} 个客户端";
    RequestsServer: "The server", "服务器";
    RequestsQueue: "Queue", "队列";
    RequestsWaiting: "{0} waiting", "{0} 个排队";
    RequestsAbandoned: "{0} abandoned", "{0} 个已被放弃";
    RequestsAbandonedLong: "{0} abandoned: their clients have given up", "{0} 个已被放弃：客户端不再等它们";
    RequestsFirstAttempts: "first tries", "首次尝试";
    RequestsRetries: "retries", "重试";
    RequestsHedges: "hedges", "对冲副本";
    RequestsInTime: "in time", "按时答复";
    RequestsWasted: "wasted", "白做";
    RequestsErrors: "errors", "出错";
    // A guard is a client-side protection against overload, such as a circuit breaker.
    RequestsGuard: "Guard", "客户端防护";
    RequestsMaxAttempts: "up to {0} attempts", "最多尝试 {0} 次";
    RequestsMaxAttemptsAndTimeout: "up to {0} attempts, timeout {1}", "最多尝试 {0} 次，超时 {1}";
    RequestsHedgeDelay: "a copy after {0}", "{0} 后发出副本";
    RequestsTokens: "{0} of {1} tokens", "令牌 {0}/{1}";
    RequestsRetriesLeft: "{0} of {1} retries left", "还可重试 {0}/{1} 次";
    RequestsInFlight: "{0} of {1} in flight", "在途 {0}/{1}";
    RequestsAndHeld: "{0}, {1} held", "{0}，{1} 个等候";
    RequestsOfFirstClient: "{0} (client 1)", "{0}（客户端 1）";
    RequestsCallsFailed: "{0} of {1} calls failed", "{1} 次调用中 {0} 次失败";
    RequestsConsecutiveFailures: "{0} of {1} failures in a row", "连续失败 {0}/{1} 次";
    RequestsBreakerOpenFor: "open for {0} of {1}", "已断开 {0}，共 {1}";
    RequestsBreakerTrialsSent: "{0} of {1} trials sent", "已试探 {0}/{1} 次";
    RequestsQueueAndLimit: "queue {0}, limit {1}", "队列 {0}，上限 {1}";
    RequestsHeldBack: "{0} of {1} held back", "暂缓 {0}/{1}";
    RequestsMeanQueueLength: "mean queue {0} of {1}", "平均队长 {0}/{1}";
    RequestsOldestWait: "wait {0}, target {1}", "已等 {0}，目标 {1}";
    RequestsRetryRate: "{0} sent again", "重发 {0}";
    RequestsNoRetries: "nothing sent again", "没有重发";
    RequestsBackingOff: "{0} waiting to retry", "{0} 个等待重试";
    RequestsNoAnswer: "no answer after {0}", "{0} 内没有答复";
    LabelAndValue: "{0}: {1}", "{0}：{1}";
    RequestsRefused: "{0} refused", "拒绝 {0}";
    RequestsFail: "failing: {0}", "失败：{0}";
    RequestsChart: "Goodput: requests answered in time per second", "有效吞吐量：每秒按时答复的请求";
    RequestsQueueChart: "Queue length", "队列长度";
    RequestsAnswerChart: "Response time", "响应时间";
    RequestsAlarmAbove: "now {0}; fires above {1}", "当前 {0}，高于 {1} 时触发";
    RequestsAlarmBelow: "now {0}; fires below {1}", "当前 {0}，低于 {1} 时触发";
    RequestsProtection: "Protection", "防护措施";
    RequestsBudget: "Retry budget", "重试预算";
    RequestsBreaker: "Breaker", "熔断器";
    RequestsShortQueue: "Short queue", "短队列";
    RequestsNewestFirst: "Newest first", "后进先出";
    RequestsAlertReactionTime: "Time to react to the alert", "告警后的响应时间";
    RequestsDeadline: "Deadline {0}", "截止时间 {0}";
    // A label of the knob, the picture's adjustable parameter.
    RequestsKnobAttempts: "Attempts per request", "每个请求的尝试次数";

    RequestsNoneYet: "0 requests so far: the queue is empty.", "目前有 0 个请求，队列是空的。";
    RequestsResult: "Requests: {0}. Answered in time: {1}. Failed: {2}.", "共 {0} 个请求：{1} 个按时得到答复，{2} 个失败。";
    RequestsCosts: "Attempts per request: {0}. Work wasted: {1} %. p99 latency: {2}.", "平均每个请求尝试 {0} 次，{1}% 的工作白做，答复时延 p99 为 {2}。";
    RequestsMainFailureReason: "Main reason: {0} ({1}). {2}", "主要原因：{0}（{1} 个）。{2}";
    RequestsCaptionGoodput: "Goodput is {0}, while requests come at {1}.", "有效吞吐量为 {0}，请求速率为 {1}。";
    RequestsCaptionAlarm: "The alert {0} is firing, at a value of {1}.", "告警 {0} 正在触发，当前值 {1}。";
    RequestsCaptionOpen: "The circuit breaker is open: it refuses every request for another {0} s.", "熔断器已断开：接下来 {0} 秒内的请求都会被拒绝。";
    RequestsCaptionHalfOpen: "The circuit breaker is half open: {0} of {1} trial calls are sent.", "熔断器半开：已发出 {0}/{1} 次试探调用。";
    RequestsCaptionClosed: "The circuit breaker has closed again. It refused {0} over the last {1}.", "熔断器已重新闭合；最近 {1} 内它拒绝了 {0}。";
    RequestsCaptionServerUp: "The server is up, with {0} in its queue.", "服务器正常，队列里有 {0} 个请求。";
    RequestsCaptionMultiplied: "Retries multiply: requests at {0} become attempts at {1} for {2}.", "重试逐层放大：{0} 的请求到 {2} 变成了 {1} 的尝试。";
    RequestsCaptionEachTier: "A layer makes up to {0} attempts for each attempt of the layer before it.", "上一层的每次尝试，在下一层最多变成 {0} 次。";
    RequestsCaptionRefused: "{0}: attempts arrive at {2} and are refused at {1}.", "{0}：到达的尝试有 {2}，其中 {1} 被拒绝。";
    RequestsCaptionDropped: "{0} drops attempts at {1} without finishing them.", "{0}以 {1} 的速率丢弃尝试，不再处理。";
    RequestsCaptionWhy: "Why: {0}. {1}", "原因：{0}。{1}";
    RequestsCaptionFault: "{0} is {1}, with {2} in the queue.", "{0} {1}，队列里有 {2} 个请求。";
    RequestsCaptionFaultBackoff: "{0} is {1}, with {2} waiting at the client to retry.", "{0} {1}，{2} 个请求在客户端等待重试。";
    RequestsCaptionMetastable: "The fault ended {0} s ago, yet goodput is {1} while requests come at {2}.", "故障已结束 {0} 秒，有效吞吐量却只有 {1}，而请求速率为 {2}。";
    RequestsCaptionAbandoned: "The clients have given up on {0} of the {1} attempts in the queue.", "排队的 {1} 个请求中，{0} 个已被客户端放弃。";
    RequestsCaptionLoad: "Attempts come at {0}, of which retries are {1}. The server does {2}, and {3} of that is wasted.", "尝试速率 {0}，其中重试 {1}；服务器处理 {2}，其中 {3} 白做。";
    RequestsCaptionBackoff: "Requests that back off before their next attempt: {0}. Retries are sent at {1}.", "{0} 个请求正在退避；重试速率为 {1}。";
    RequestsCaptionHedged: "Requests with no answer after {0} get a hedged copy, at {1}.", "{0} 内没有答复的请求会发出对冲副本，速率 {1}。";
    RequestsCaptionRetried: "Attempts are sent at {1}, of which retries are {0}.", "发出的尝试有 {1}，其中重试 {0}。";
    RequestsCaptionQuiet: "No request began or was answered in the last {0}.", "最近 {0} 内没有新请求，也没有答复。";
    RequestsCaptionFailing: "Requests fail at {0}: {1}.", "请求以 {0} 的速率失败：{1}。";
    RequestsCaptionSoFar: "So far: {0} answered in time, {1} failed.", "到目前为止，{0} 个按时得到答复，{1} 个失败。";
    RequestsDescribeWindow: "Requests flow from clients through guards and a queue to servers. Rates are over the last {0}.", "请求从客户端出发，经过防护和队列到达服务器。速率按最近 {0} 统计。";
    RequestsDescribeTier: "{0}: requests {1}, attempts {2}, served {3}, answered in time {4}, wasted {5}; {6} waiting, {7} of them abandoned.", "{0}：请求 {1}，尝试 {2}，处理 {3}，按时答复 {4}，白做 {5}；{6} 个排队，其中 {7} 个已被放弃。";
    RequestsDescribeState: "{0}: {1}.", "{0}：{1}。";
}
