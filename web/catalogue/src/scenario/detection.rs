//! The built-in scenarios in the group "Failure detection and alerts".

use super::Entry;

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        key: "detect-timeout",
        title_zh: "固定超时的故障检测",
        summary_zh: "网络延迟忽长忽短，w3 在第 20 秒宕机。超时设得紧，宕机发现得快，健康的节点却也常被误判。",
        headline_en: "Failure detection by a fixed timeout: a short one notices a crash soon, but also declares healthy workers dead.",
        headline_zh: "固定超时的故障检测：超时设得短，发现宕机快，但也会误判正常的节点。",
    },
    Entry {
        key: "detect-phi",
        title_zh: "φ 累积故障检测器",
        summary_zh: "网络延迟忽长忽短，w3 在第 20 秒宕机。检测器已经摸清心跳的波动，因此能发现宕机而不误报。",
        headline_en: "Phi accrual failure detector: it learns how much heartbeats vary, and finds the crash without a false alarm.",
        headline_zh: "φ 累积故障检测器：学习心跳间隔的波动，发现宕机而不误报。",
    },
    Entry {
        key: "detect-chen",
        title_zh: "Chen 故障检测器",
        summary_zh: "网络延迟忽长忽短，w3 在第 20 秒宕机。每次心跳都按时刻表预期，上一次来得早也不会让超时提前。",
        headline_en: "Chen's failure detector: it estimates when the next heartbeat is due, and waits a safety margin beyond that.",
        headline_zh: "Chen 故障检测器：估计下一次心跳的到达时刻，再多等一段安全余量。",
    },
    Entry {
        key: "detect-swim",
        title_zh: "SWIM：先问问别人",
        summary_zh: "网络延迟忽长忽短，w3 在第 20 秒宕机。在 SWIM 故障检测器中，探测得不到应答的节点先请其他节点代为探测，再怀疑 w3；w3 没有及时反驳，才被判定为宕机。",
        headline_en: "SWIM: a member that misses a ping is probed through others, then suspected, and only then declared dead.",
        headline_zh: "SWIM：成员不回应探测，先请其他成员代为探测，再列为可疑，最后才判定宕机。",
    },
    Entry {
        key: "detect-gossip",
        title_zh: "用 Gossip 传播心跳",
        summary_zh: "网络延迟忽长忽短，w3 在第 20 秒宕机。在每个节点的表里，它的计数器都不再增长，它于是被判定为宕机。",
        headline_en: "Gossip failure detection: members pass on heartbeat counters, and one whose counter stops is declared dead.",
        headline_zh: "Gossip 故障检测：成员互相传播心跳计数，计数不再增长的成员被判定宕机。",
    },
    Entry {
        key: "alarms",
        title_zh: "错误预算的消耗速率告警",
        summary_zh: "一个工作节点宕机，请求开始超时。错误预算迅速消耗，告警触发；十五秒后，值班员重启了这个节点。",
        headline_en: "Burn-rate alert: a crash eats the error budget, the alert fires, and 15 s later an operator restarts the worker.",
        headline_zh: "燃烧率告警：宕机迅速消耗错误预算，告警触发，15 秒后值班员重启节点。",
    },
];
