//! The built-in scenarios in the group "Deadlines and weights".

use super::Entry;

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        key: "rate-monotonic",
        title_zh: "速率单调调度错过截止时间",
        summary_zh: "两个周期任务：每 5 秒一次，每次 2.5 秒；每 8 秒一次，每次 3.5 秒；共占处理器的 94%。周期短的总是优先，两者同时开始时，周期长的错过截止时间。",
        headline_en: "Rate-monotonic scheduling: the shorter period always goes first, and at 94 % load a deadline is missed.",
        headline_zh: "速率单调调度：周期短的任务总是优先，负载 94% 时就会错过截止时间。",
    },
    Entry {
        key: "earliest-deadline-first",
        title_zh: "最早截止时间优先（EDF）",
        summary_zh: "两个周期任务：每 5 秒一次，每次 2.5 秒；每 8 秒一次，每次 3.5 秒；共占处理器的 94%。截止时间最早的先运行，没有任务逾期，每个任务都至少提前 1.5 秒完成。",
        headline_en: "Earliest deadline first (EDF): the task that is due soonest runs, and at 94 % load none is late.",
        headline_zh: "最早截止时间优先（EDF）：最先到期的任务先运行，负载 94% 也全部按时完成。",
    },
    Entry {
        key: "domino-effect",
        title_zh: "过载时的多米诺效应",
        summary_zh: "三个周期任务共需处理器的 125%。用最早截止时间优先，它们一个接一个地逾期，周期短的也不例外；用速率单调调度，周期最短的任务总能按时完成，第二个有一半逾期，第三个则一直得不到运行。",
        headline_en: "Domino effect: at 125 % load, earliest deadline first makes one task after another miss its deadline.",
        headline_zh: "多米诺效应：负载达到 125% 时，最早截止时间优先让任务一个接一个地超时。",
    },
    Entry {
        key: "least-laxity",
        title_zh: "两个处理器上的最小松弛度优先",
        summary_zh: "一个 3 秒的任务松弛度为零，两个 1 秒的任务松弛度为一秒。最早截止时间优先会让两个短任务占用两个处理器，长任务就会逾期；按松弛度则能看出，长任务必须立刻开始。",
        headline_en: "Least laxity first: the task with no time to spare starts at once, and two processors meet every deadline.",
        headline_zh: "最小松弛度优先：没有余量的任务立即开始，两个处理器上的任务全部按时完成。",
    },
    Entry {
        key: "weighted-jobs",
        title_zh: "Smith 规则",
        summary_zh: "七个作业已全部到达，长度与权重各异。按长度与权重之比从小到大运行，加权平均完成时间是全部 5040 种次序中最小的，8.73 秒。",
        headline_en: "Smith's rule: running jobs in order of length over weight minimises the weighted completion time.",
        headline_zh: "Smith 规则：按长度与权重之比从小到大运行，加权完成时间最小。",
    },
    Entry {
        key: "longest-first",
        title_zh: "三台机器，最长作业优先",
        summary_zh: "六个 2 秒的作业和一个 6 秒的作业，三台机器。如果长作业最后开始，要到第 10 秒才全部完成；最先开始，第 6 秒就全部完成。",
        headline_en: "Longest processing time first (LPT): the long job starts first, and three machines finish together at 6 s.",
        headline_zh: "最长作业优先（LPT）：长作业先开始，三台机器在第 6 秒同时完成。",
    },
];
