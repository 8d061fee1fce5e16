//! The sentences with which a sheet states its task, its machine and the rules of each policy.

use crate::jobs::table::format_micros;
use crate::jobs::{FeedbackLevel, JobSet, SchedulingMethod, Settings};
use crate::markup::Lang;

pub fn instructions(lang: Lang, set: &JobSet) -> String {
    let task = lang.pick(
        "For each policy, draw the Gantt chart and fill in the table.",
        "请对每种调度算法画出甘特图，并填写表格。",
    );
    assumptions(lang, set, task)
}

/// Returns the rules that hold under every policy, with the sentence `task` after the machine.
pub fn assumptions(lang: Lang, set: &JobSet, task: &str) -> String {
    let switch = match format_micros(set.settings.context_switch.0) {
        time if time == "0" => lang.pick("Switching takes no time.", "切换开销不计。").to_owned(),
        time => lang.pick(
            format!("Switching to another job takes {time}; the first dispatch is free."),
            format!("每次切换到另一个作业需要 {time}，第一次调度不计。"),
        ),
    };
    let io = lang.pick(
        "A number in parentheses is I/O, which needs no processor. A named device serves one job at a time, in the order of the \
         requests. A job whose I/O ends queues after one that arrives at that moment.",
        "括号中的数是 I/O 时间，I/O 不占用处理机。写明名称的设备按请求顺序一次只为一个作业服务。I/O 结束的作业排在同一时刻到达的作业之后。",
    );
    let machine = machine(lang, &set.settings);

    let sentences = [
        machine.as_str(),
        task,
        &switch,
        lang.pick(
            "Ties go to the earlier arrival, then to the upper row.",
            "条件相同时，先到达者优先；同时到达时，表中靠上者优先。",
        ),
    ];
    sentences
        .into_iter()
        .chain(set.has_io().then_some(io))
        .collect::<Vec<_>>()
        .join(lang.pick(" ", ""))
}

pub fn formulas(lang: Lang, set: &JobSet) -> String {
    let [english, chinese] = if set.has_io() {
        [" − I/O, with the time in a device's queue", " − I/O 时间（含等待设备的时间）"]
    } else {
        ["", ""]
    };
    lang.pick(
        format!("Turnaround = completion − arrival. Weighted turnaround = turnaround ÷ burst. Wait = turnaround − burst{english}."),
        format!("周转时间 = 完成时间 − 到达时间；带权周转时间 = 周转时间 ÷ 运行时间；等待时间 = 周转时间 − 运行时间{chinese}。"),
    )
}

/// Returns the conventions of `method` on which textbooks differ.
pub fn conventions(lang: Lang, method: SchedulingMethod, set: &JobSet) -> Option<String> {
    let settings = &set.settings;
    let space = lang.pick(" ", "");
    Some(match method {
        SchedulingMethod::RoundRobin => {
            let quantum = format_micros(settings.quantum.0);
            lang.pick(format!("Quantum {quantum}. "), format!("时间片为 {quantum}。"))
                + &arrival_rule(lang, settings.arrival_first)
        }
        SchedulingMethod::Feedback => {
            let movement =
                lang.pick("A job that uses up its quantum moves down.", "用完时间片的作业降一级。");
            let rules = level_rules(lang, settings, movement);
            // With more levels, an arrival and a job whose quantum ends join different ones.
            if settings.levels.len() == 1 {
                rules + space + &arrival_rule(lang, false)
            } else {
                rules
            }
        }
        SchedulingMethod::Multilevel => {
            let movement = lang.pick(
                "A job stays on the level of its priority number, and level 1 is the highest.",
                "作业始终留在其优先数所指的级，第 1 级最高。",
            );
            let mut rules = level_rules(lang, settings, movement)
                + space
                + &arrival_rule(lang, settings.arrival_first);
            if settings.admits_by_priority() && settings.larger_first {
                rules += lang.pick(
                    " Under this policy, the smaller number also enters memory first.",
                    "在这种算法下，调入内存时也是数值小者优先。",
                );
            }
            rules
        }
        SchedulingMethod::Lrtf => {
            let [english, chinese] = match format_micros(set.tick().0) {
                tick if tick == "1" => ["each unit of time".to_owned(), "一个时间单位".to_owned()],
                tick => [format!("every {tick} units of time"), format!(" {tick} 个时间单位")],
            };
            lang.pick(
                format!("The choice is made anew after {english}. The running job has no advantage in a tie."),
                format!("每过{chinese}重新选择一次。剩余时间相同时，正在运行的作业并不优先。"),
            )
        }
        SchedulingMethod::PreemptivePriority if has_queue_per_priority(settings) => {
            let turns = turn_rules(lang, settings);
            let preempted = match (settings.preempted_to_back, settings.equals_take_turns) {
                (true, false) => lang.pick(
                    "A job that was preempted or did I/O goes behind the others of its priority.",
                    "被抢占或做完 I/O 的作业排在同优先级的作业之后。",
                ),
                (true, true) => lang.pick(
                    "A job that a higher priority preempts goes behind the others of its priority, and gets a fresh quantum.",
                    "被更高优先级抢占的作业排在同优先级的作业之后，下次得到完整的时间片。",
                ),
                (false, _) => lang.pick(
                    "A job that a higher priority preempts stays ahead of the others of its priority, and gets a fresh quantum.",
                    "被更高优先级抢占的作业排在同优先级的作业之前，下次得到完整的时间片。",
                ),
            };
            let mut sentences = vec![priority_rule(lang, settings)];
            sentences.extend(turns.as_deref());
            sentences.push(preempted);
            if settings.cpus > 1 {
                sentences.push(lang.pick(
                    "Of running jobs with the same priority, a preemption stops the later arrival, and then the lower row.",
                    "正在运行的作业优先级相同时，抢占先换下后到达者；同时到达时，换下表中靠下者。",
                ));
            }
            sentences.join(space)
        }
        _ if method.has_priorities() => priority_rule(lang, settings).to_owned(),
        SchedulingMethod::Sjf | SchedulingMethod::Srtf if settings.next_burst => lang
            .pick("Jobs are compared by their next CPU burst.", "按下一段 CPU 时间比较作业的长短。")
            .to_owned(),
        _ => return None,
    })
}

/// Returns the rules of `method` that only matter to jobs with I/O.
pub fn io_rules(lang: Lang, method: SchedulingMethod, settings: &Settings) -> Option<String> {
    let together = lang.pick(
        "Jobs whose I/O ends at the same moment queue in the order in which their I/O began.",
        "I/O 同时结束的作业，按 I/O 开始的先后排队。",
    );
    let before_preempted = lang.pick(
        "A job whose I/O ends as a quantum ends queues before the preempted job.",
        "时间片用完时恰好做完 I/O 的作业，排在被中断的作业之前。",
    );
    let after_preempted = lang.pick(
        "A job whose I/O ends as a quantum ends queues after the preempted job.",
        "时间片用完时恰好做完 I/O 的作业，排在被中断的作业之后。",
    );
    let at_quantum = if settings.arrival_first { before_preempted } else { after_preempted };
    let remaining = lang.pick(
        "The remaining time is the CPU time that is left in all of a job's bursts.",
        "剩余时间指作业各段 CPU 时间中尚未运行的部分之和。",
    );
    let keeps_cpu = lang.pick(
        "A job whose I/O ends does not preempt a running job with which it ties.",
        "做完 I/O 的作业与正在运行的作业条件相同时，不发生抢占。",
    );

    let sentences = match method {
        SchedulingMethod::Fcfs => vec![
            lang.pick("After I/O a job goes to the back of the queue.", "做完 I/O 的作业回到队尾。"),
            together,
        ],
        SchedulingMethod::Sjf if !settings.next_burst => vec![lang.pick(
            "Jobs are compared by the sum of all their CPU bursts, including those that have run.",
            "按各段 CPU 时间之和比较作业的长短，已经运行过的也计算在内。",
        )],
        SchedulingMethod::Srtf if !settings.next_burst => vec![remaining, keeps_cpu],
        SchedulingMethod::Lrtf => vec![remaining],
        SchedulingMethod::Hrrn if !settings.io_counts_as_waiting => vec![lang.pick(
            "In the ratio, the length is the sum of all CPU bursts, and time in I/O does not count as waiting.",
            "计算响应比时，运行时间取各段 CPU 时间之和，I/O 时间不计入等待时间。",
        )],
        SchedulingMethod::Hrrn => vec![lang.pick(
            "In the ratio, the length is the sum of all CPU bursts, and time in I/O counts as waiting.",
            "计算响应比时，运行时间取各段 CPU 时间之和，I/O 时间计入等待时间。",
        )],
        SchedulingMethod::RoundRobin => vec![
            lang.pick(
                "After I/O a job goes to the back of the queue, with a fresh quantum.",
                "做完 I/O 的作业回到队尾，下次得到完整的时间片。",
            ),
            at_quantum,
            together,
        ],
        SchedulingMethod::PreemptivePriority if settings.equals_take_turns => vec![
            lang.pick(
                "After I/O a job goes behind the others of its priority, with a fresh quantum.",
                "做完 I/O 的作业排在同优先级的作业之后，下次得到完整的时间片。",
            ),
            before_preempted,
            together,
        ],
        SchedulingMethod::PreemptivePriority if settings.preempted_to_back => {
            vec![together]
        }
        SchedulingMethod::Srtf | SchedulingMethod::PreemptivePriority | SchedulingMethod::Edf => vec![keeps_cpu],
        SchedulingMethod::Feedback => vec![
            lang.pick(
                "After I/O a job goes to the back of its level, with the rest of its quantum.",
                "做完 I/O 的作业回到本级队尾，下次用完剩余的时间片。",
            ),
            after_preempted,
            together,
        ],
        SchedulingMethod::Multilevel => vec![
            lang.pick(
                "After I/O a job goes to the back of its level, with a fresh quantum.",
                "做完 I/O 的作业回到本级队尾，下次得到完整的时间片。",
            ),
            at_quantum,
            together,
        ],
        _ => return None,
    };
    Some(sentences.join(lang.pick(" ", "")))
}

/// Describes the processors and the memory.
fn machine(lang: Lang, settings: &Settings) -> String {
    let mut sentences = vec![match settings.cpus {
        1 => lang.pick("These jobs share one processor.", "下列作业在一个处理机上运行。").to_owned(),
        cpus => lang.pick(
            format!("These jobs share {cpus} processors with one ready queue. A preemption stops the running job that ranks last. Jobs whose quanta end together queue in the order in which they started."),
            format!("下列作业在 {cpus} 个处理机上运行，共用一个就绪队列。抢占时，换下正在运行的作业中排序最靠后的一个。时间片同时用完的作业，按开始运行的先后排队。"),
        ),
    }];
    if let Some(limit) = settings.memory_limit {
        let order = SchedulingMethod::from_admission(settings.admission).name(lang);
        sentences.push(lang.pick(
            format!("Memory has room for {limit} of them, and a job stays there until it ends. The order of admission is: {order}."),
            format!("内存中最多有 {limit} 道作业，作业完成后才退出内存。作业调度采用{order}。"),
        ));
    }
    if settings.admits_by_priority() {
        sentences.push(priority_rule(lang, settings).to_owned());
    }
    sentences.join(lang.pick(" ", ""))
}

fn priority_rule(lang: Lang, settings: &Settings) -> &'static str {
    if settings.larger_first {
        lang.pick("The larger number goes first.", "数值大者优先。")
    } else {
        lang.pick("The smaller number goes first.", "数值小者优先。")
    }
}

/// Returns whether jobs of equal priority wait in a queue, and not in the order of their arrivals.
fn has_queue_per_priority(settings: &Settings) -> bool {
    settings.preempted_to_back || settings.equals_take_turns
}

/// Describes the turns of jobs of equal priority, if they take any.
fn turn_rules(lang: Lang, settings: &Settings) -> Option<String> {
    let quantum = format_micros(settings.quantum.0);
    let turns = lang.pick(
        format!("Jobs of equal priority take turns, with a quantum of {quantum}. "),
        format!("优先级相同的作业轮流运行，时间片为 {quantum}。"),
    );
    settings.equals_take_turns.then(|| turns + &arrival_rule(lang, true))
}

fn arrival_rule(lang: Lang, is_first: bool) -> String {
    let [english, chinese] = if is_first { ["before", "前"] } else { ["after", "后"] };
    lang.pick(
        format!("A job that arrives as a quantum ends queues {english} the preempted job."),
        format!("时间片用完时恰好到达的作业，排在被中断的作业之{chinese}。"),
    )
}

/// Describes a queue with levels. The sentence `movement` says whether jobs change their level.
fn level_rules(lang: Lang, settings: &Settings, movement: &str) -> String {
    let levels = FeedbackLevel::format_all(&settings.levels).replace(' ', lang.pick(", ", "、"));
    let [english, chinese] = if settings.preempted_to_back {
        [
            "goes to the back of its level, and gets a fresh quantum",
            "回到本级队尾，下次得到完整的时间片",
        ]
    } else {
        [
            "stays at the front of its level, and keeps the rest of its quantum",
            "留在本级队首，下次用完剩余的时间片",
        ]
    };
    lang.pick(
        format!("Quanta of the levels, from the highest: {levels}. {movement} A job on a higher level preempts at once; the preempted job {english}."),
        format!("各级时间片从高到低为 {levels}。{movement}较高级的作业立即抢占，被抢占的作业{chinese}。"),
    )
}
