//! The built-in scenarios in the group "Textbook".

use super::Entry;

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        key: "three-nodes-fcfs",
        title_zh: "三个节点，先来先服务",
        summary_zh: "节点 A、B、C 与任务 T1、T2、T3 共用一个中央队列。先到的任务分到第一个空闲节点，三个任务各占一个节点，都不用等待。",
        headline_en: "First come, first served: each task takes the first free node, so three tasks on three nodes never wait.",
        headline_zh: "先来先服务：任务按到达次序分到空闲节点，三个任务各占一个节点，都不用等待。",
    },
    Entry {
        key: "three-nodes-round-robin",
        title_zh: "三个节点，轮询与时间片轮转",
        summary_zh: "三个节点，三个任务：任务依次分给 A、B、C，每个节点再以一秒为时间片轮流运行自己的任务。每个节点只有一个任务时看不出差别；多提交几个任务就能看到。",
        headline_en: "Round robin: tasks are dealt to the nodes in turn, and each node runs its tasks one time slice at a time.",
        headline_zh: "轮询与时间片轮转：任务依次分给各节点，节点再按时间片轮流运行自己的任务。",
    },
    Entry {
        key: "dispatcher",
        title_zh: "两个节点上的优先级调度",
        summary_zh: "两个节点各有 100 个单位的容量。两个任务：优先级 1 的运行 10 秒、占 50 个单位，优先级 2 的运行 5 秒、占 30 个单位。优先级高的先放，而两个任务可以同时运行。",
        headline_en: "Priority scheduling: the dispatcher places the more important task first, and there is room for both.",
        headline_zh: "优先级调度：调度器先放置优先级高的任务；容量足够，两个任务同时运行。",
    },
    Entry {
        key: "random-cluster",
        title_zh: "队首阻塞",
        summary_zh: "十个节点各有 1 到 10 个处理器和 1 到 10 个单位的内存；十个任务的需求也在这个范围内。任务要等到某个节点两种资源都足够，并挡住后面的任务。",
        headline_en: "Head-of-line blocking: a task that finds no node with enough CPU and memory holds up all behind it.",
        headline_zh: "队头阻塞：队首任务找不到处理器和内存都够用的节点，后面的任务只能跟着等。",
    },
];
