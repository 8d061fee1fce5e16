//! The built-in scenarios in the group "Caches, pools and consumers".

use super::Entry;

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        key: "cache-stampede",
        title_zh: "缓存击穿",
        summary_zh: "所有请求都读同一个热点键。每当它过期，在第一次查询返回之前，所有请求都未命中，各自向数据库发出相同的查询。合并回源后，它们只需共用一次查询。",
        headline_en: "Cache stampede: a popular key expires, and every request that misses sends the database the same query.",
        headline_zh: "缓存击穿：热点键一过期，每个未命中的请求都向数据库发出相同的查询。",
    },
    Entry {
        key: "cache-flush",
        title_zh: "清空缓存引发雪崩",
        summary_zh: "数据库只能承担三分之一的请求，平时大部分由缓存答复。缓存清空后，数据库的队列越排越长，答复全都超时而无法写入缓存，缓存再也热不起来。缩短队列就能让它重新填满。",
        headline_en: "Cold cache: after a flush the database answers too late to refill the cache, unless its queue is short.",
        headline_zh: "缓存雪崩：缓存清空后，数据库的答复来得太迟，无法回填，除非它的队列足够短。",
    },
    Entry {
        key: "connection-pool",
        title_zh: "连接池耗尽",
        summary_zh: "每次查询耗时 100 毫秒，4 个连接每秒只能完成 40 次。负载升到每秒 60 个时，请求因等待连接而超时，数据库却有四分之三闲着。加大连接池即可承受这一负载。",
        headline_en: "Pool exhaustion: requests time out waiting for one of 4 connections, while the database is mostly idle.",
        headline_zh: "连接池耗尽：请求排队等待仅有的 4 个连接，直到超时，数据库却大半闲置。",
    },
    Entry {
        key: "consumer-backlog",
        title_zh: "消费者消化积压",
        summary_zh: "每个请求把一个作业放入队列后立即得到答复。高峰期每秒涌入 30 个作业，两个消费者每秒只能完成 10 个。没有请求失败，但高峰过后作业仍要等很久。增加消费者可以缩短等待。",
        headline_en: "Load levelling: a queue absorbs a spike, no request fails, and two consumers drain the backlog afterwards.",
        headline_zh: "削峰填谷：队列吸收流量高峰，没有请求失败，两个消费者随后慢慢消化积压。",
    },
    Entry {
        key: "calls-without-leader",
        title_zh: "没有领导者，调用照常进行",
        summary_zh: "三个控制节点中有两个宕机六秒。新请求要经过调度器，因而超时；消费者却照常领取作业、调用数据库。若有五个控制节点，多数派就不会丢失。",
        headline_en: "Control plane outage: without a leader no new request is scheduled, but consumers and their calls go on.",
        headline_zh: "控制平面故障：没有领导者时，新请求无法调度，消费者及其调用却照常进行。",
    },
];
