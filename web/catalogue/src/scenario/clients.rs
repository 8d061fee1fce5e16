//! The built-in scenarios in the group "Clients and retries".

use super::Entry;

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        key: "retry-storm",
        title_zh: "重试风暴：亲手制造，再平息",
        summary_zh: "一台服务器负载七成，客户端等半秒没有答复就重试一次。让它停顿片刻，看它还能不能缓过来。",
        headline_en: "Retry storm: stall a server at 70 % load for a moment, and see whether its clients' retries keep it down.",
        headline_zh: "重试风暴：让负载 70% 的服务器停顿片刻，看客户端的重试会不会把它拖垮。",
    },
    Entry {
        key: "metastable",
        title_zh: "亚稳态故障",
        summary_zh: "服务器只停了一秒，却再也没有恢复。每个请求都超时并重试，每秒 140 次尝试涌向每秒只能处理 100 个的服务器，答复全都来得太迟。",
        headline_en: "Metastable failure: the server stalls for 1 s, and retries keep it overloaded long after the cause is gone.",
        headline_zh: "亚稳态故障：服务器只停顿 1 秒，诱因早已消失，重试却让它一直过载。",
    },
    Entry {
        key: "closed-loop",
        title_zh: "闭环客户端",
        summary_zh: "十二个客户端各自等到答复、想一会儿再发下一个请求。它们压不垮服务器；不重试，每个错误都直接落到用户头上。",
        headline_en: "Closed-loop load: each client waits for its answer before it asks again, so the queue cannot grow without bound.",
        headline_zh: "闭环负载：客户端收到答复才发下一个请求，队列不会无限增长。",
    },
    Entry {
        key: "retry-layers",
        title_zh: "层层重试，成倍放大",
        summary_zh: "网页层调用接口层，接口层调用数据库，每层都尝试三次。数据库出错期间，一个请求会变成 27 次调用。",
        headline_en: "Retry amplification: while the database fails, 3 attempts at each of 3 layers turn one request into 27 calls.",
        headline_zh: "重试放大：数据库出错期间，三层调用各尝试三次，一个请求就变成 27 次调用。",
    },
    Entry {
        key: "deadlines",
        title_zh: "逐层传递的截止时间",
        summary_zh: "调用链末端的数据库停顿十秒。每次调用都带着剩余时间，数据库恢复后便跳过那些已无人等待的工作。",
        headline_en: "Deadline propagation: each call carries the time left, so the database skips work that no client waits for.",
        headline_zh: "截止时间传递：每次调用都带上剩余时间，数据库不再处理已无人等待的请求。",
    },
    Entry {
        key: "backoff",
        title_zh: "指数退避重试",
        summary_zh: "服务器宕机三秒。六次尝试、间隔逐次加倍，正好撑过这段时间，没有请求失败。",
        headline_en: "Exponential backoff: retries with doubling delays outlast an outage of 3 s, and no request fails.",
        headline_zh: "指数退避：重试间隔逐次加倍，熬过 3 秒的故障，没有请求失败。",
    },
    Entry {
        key: "full-jitter",
        title_zh: "惊群与完全抖动",
        summary_zh: "六十个请求同时到达，队列却只有五个位置。各自随机等待之后，它们陆续回来，不再挤在同一刻。",
        headline_en: "Full jitter: random retry delays break up a thundering herd, so refused requests come back one by one.",
        headline_zh: "完全抖动：随机的重试间隔打散了惊群，被拒绝的请求陆续返回。",
    },
    Entry {
        key: "equal-jitter",
        title_zh: "惊群与等量抖动",
        summary_zh: "六十个请求同时到达，队列却只有五个位置。每次等待有一半是固定的，它们回来之前服务器会先闲上一阵。",
        headline_en: "Equal jitter: half of each retry delay is fixed and half is random, so the server idles before the herd returns.",
        headline_zh: "等量抖动：重试间隔一半固定、一半随机，请求返回之前服务器会空闲一阵。",
    },
    Entry {
        key: "decorrelated-jitter",
        title_zh: "惊群与去相关抖动",
        summary_zh: "六十个请求同时到达，队列却只有五个位置。各自的等待时间散得很开，很少有请求需要第三次尝试。",
        headline_en: "Decorrelated jitter: each retry delay is drawn from the last, so they spread widely and few need a third try.",
        headline_zh: "去相关抖动：每次重试间隔由上一次随机得出，分布很宽，很少需要第三次尝试。",
    },
    Entry {
        key: "hedging",
        title_zh: "对冲请求削掉长尾",
        summary_zh: "服务时间有很重的长尾。等到第 95 百分位再发一份副本，多花的尝试很少，最长的等待却不见了。",
        headline_en: "Hedged requests: a second copy, sent after the 95th percentile, cuts tail latency for little extra load.",
        headline_zh: "对冲请求：等到第 95 百分位延迟再发一份副本，用很少的额外负载削掉长尾。",
    },
];
