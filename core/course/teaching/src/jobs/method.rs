//! The CPU scheduling disciplines that operating systems exams ask for, and the settings on which
//! their questions differ.

use super::Job;
use super::table::{format_micros, parse_micros};
use crate::markup::Lang;
use std::ops::RangeInclusive;
use switchyard_base::clock::Duration;
use switchyard_base::policy::{Family, Policy, Value};
use switchyard_policies::internals::LevelDiscipline;
use switchyard_policies::queue::{Queue, QueuePolicy};
use switchyard_scenario::AdmissionOrder;

/// The maximum number of levels in a feedback queue, so that it can be solved by hand.
const LEVELS_MAX: usize = 8;
/// The maximum length of one value in the view state of a share link.
const LINK_VALUE_BYTES_MAX: usize = 64;

/// A scheduling discipline that textbooks compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SchedulingMethod {
    /// First come, first served.
    Fcfs,
    /// Shortest job first, without preemption.
    Sjf,
    /// Shortest remaining time first, the preemptive form of SJF.
    Srtf,
    /// Round robin.
    RoundRobin,
    /// Priority scheduling without preemption.
    Priority,
    /// Priority scheduling in which a higher-priority arrival preempts the running job.
    PreemptivePriority,
    /// Earliest deadline first, with preemption.
    Edf,
    /// Highest response ratio next.
    Hrrn,
    /// A multilevel feedback queue.
    Feedback,
    /// Longest remaining time first, which decides anew after each unit of time.
    Lrtf,
    /// A multilevel queue without feedback, in which a job's priority number is its level.
    Multilevel,
}

/// A level of a multilevel queue, with or without feedback.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FeedbackLevel {
    /// Round robin; with feedback, a job that uses up this quantum moves down.
    Quantum(Duration),
    /// First come, first served.
    Fcfs,
    /// The shortest remaining time first, without preemption within the level.
    Sjf,
}

/// The scheduling parameters and conventions that differ between textbooks and exercises.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    /// The time slice of round robin.
    pub quantum: Duration,
    /// Whether, in round robin, a job that arrives just as a quantum ends queues before the
    /// preempted job.
    pub arrival_first: bool,
    /// Whether the larger priority number goes first.
    pub larger_first: bool,
    /// The time needed to switch from one job to another.
    pub context_switch: Duration,
    /// Whether SJF and SRTF compare the next CPU burst instead of the whole job.
    pub next_burst: bool,
    /// Whether HRRN counts the time in I/O as waiting.
    pub io_counts_as_waiting: bool,
    /// Whether a preempted job goes to the back of its queue, under preemptive priority and in the
    /// multilevel queues.
    pub preempted_to_back: bool,
    /// Whether jobs of equal priority take turns of one quantum, under preemptive priority.
    pub equals_take_turns: bool,
    /// The levels of the multilevel queues, highest first. Invariant: not empty.
    pub levels: Vec<FeedbackLevel>,
    /// The number of CPUs, which share one ready queue. Invariant: in [`Self::CPU_COUNTS`].
    pub cpus: u32,
    /// The maximum number of jobs in memory.
    pub memory_limit: Option<u32>,
    /// The order in which jobs enter memory under `memory_limit`.
    pub admission: AdmissionOrder,
}

impl Default for Settings {
    fn default() -> Self {
        let levels =
            [1, 2, 4].map(|quantum| FeedbackLevel::Quantum(Duration::from_secs(quantum))).into();
        Self {
            quantum: Duration::from_secs(2),
            arrival_first: true,
            larger_first: false,
            context_switch: Duration::ZERO,
            next_burst: false,
            io_counts_as_waiting: false,
            preempted_to_back: false,
            equals_take_turns: false,
            levels,
            cpus: 1,
            memory_limit: None,
            admission: AdmissionOrder::Fcfs,
        }
    }
}

impl FeedbackLevel {
    /// Reads levels such as `1 2 4` or `10 sjf`.
    pub fn parse_all(text: &str) -> Option<Vec<Self>> {
        let level = |word: &str| match word.to_ascii_lowercase().as_str() {
            "fcfs" => Some(Self::Fcfs),
            "sjf" => Some(Self::Sjf),
            _ => parse_micros(word)
                .filter(|quantum| *quantum > 0)
                .map(|quantum| Self::Quantum(Duration(quantum))),
        };
        let words = text.split([' ', ',', '，', '、']).filter(|word| !word.is_empty());
        words
            .map(level)
            .collect::<Option<Vec<_>>>()
            .filter(|levels| (1..=LEVELS_MAX).contains(&levels.len()))
    }

    /// Formats `levels` in the syntax of [`Self::parse_all`].
    pub fn format_all(levels: &[Self]) -> String {
        let word = |level: &Self| match level {
            Self::Quantum(quantum) => format_micros(quantum.0),
            Self::Fcfs => "FCFS".to_owned(),
            Self::Sjf => "SJF".to_owned(),
        };
        levels.iter().map(word).collect::<Vec<_>>().join(" ")
    }
}

impl Settings {
    /// The allowed numbers of CPUs.
    pub const CPU_COUNTS: RangeInclusive<u32> = 1..=8;

    /// Returns whether jobs enter memory in the order of their priorities.
    pub fn admits_by_priority(&self) -> bool {
        self.memory_limit.is_some() && self.admission == AdmissionOrder::Priority
    }

    /// Encodes the settings for a share link, such as `3;after;back;levels=1 2`. The context switch
    /// time, the CPUs, the memory, and levels that would make the value too long, are stored only in
    /// the scenario.
    pub fn to_link_value(&self) -> String {
        let flags = [
            (!self.arrival_first, ";after"),
            (self.larger_first, ";larger"),
            (self.next_burst, ";burst"),
            (self.preempted_to_back, ";back"),
            (self.equals_take_turns, ";turns"),
        ];
        let link_value = format_micros(self.quantum.0)
            + &flags
                .iter()
                .filter(|(is_set, _)| *is_set)
                .map(|(_, suffix)| *suffix)
                .collect::<String>();
        let with_levels =
            format!("{link_value};levels={}", FeedbackLevel::format_all(&self.levels));
        if with_levels.len() > LINK_VALUE_BYTES_MAX || self.levels == Self::default().levels {
            link_value
        } else {
            with_levels
        }
    }

    /// Decodes the output of [`Self::to_link_value`]. Unrecognised parts leave the defaults
    /// unchanged.
    pub fn from_link_value(link_value: &str) -> Self {
        let defaults = Self::default();
        let quantum = link_value.split(';').next().and_then(parse_micros).filter(|it| *it > 0);
        let has = |flag| link_value.split(';').any(|part| part == flag);
        let levels = link_value
            .split(';')
            .find_map(|part| FeedbackLevel::parse_all(part.strip_prefix("levels=")?));
        Self {
            quantum: quantum.map_or(defaults.quantum, Duration),
            arrival_first: !has("after"),
            larger_first: has("larger"),
            next_burst: has("burst"),
            preempted_to_back: has("back"),
            equals_take_turns: has("turns"),
            levels: levels.unwrap_or(defaults.levels),
            ..defaults
        }
    }

    /// Copies the parameters of the queue policy `queue` into the settings.
    pub(super) fn adopt_policy(&mut self, queue: &QueuePolicy) {
        let values = queue.keyed_values();
        match queue.key() {
            "round_robin" => {
                self.quantum = values.duration("quantum");
                // Whether a job that arrives as a quantum ends is queued before the preempted job.
                self.arrival_first = values.flag("arrival_first");
            }
            "sjf" | "srtf" => self.next_burst = values.flag("next_burst"),
            "priority" if values.flag("preemptive") => {
                self.preempted_to_back = values.flag("preempted_to_back");
                self.equals_take_turns = !values.duration("quantum").is_zero();
                if self.equals_take_turns {
                    self.quantum = values.duration("quantum");
                }
            }
            "mlfq" => {
                if values.flag("fixed_levels") {
                    self.arrival_first = values.flag("arrivals_ahead");
                }
                let level = |(quantum, level): (&Duration, usize)| match LevelDiscipline::for_level(
                    level,
                    values.as_slice(),
                ) {
                    LevelDiscipline::RoundRobin => FeedbackLevel::Quantum(*quantum),
                    LevelDiscipline::Fcfs => FeedbackLevel::Fcfs,
                    LevelDiscipline::Sjf => FeedbackLevel::Sjf,
                };
                let levels: Vec<_> =
                    values.durations("quantum").iter().zip(0..LEVELS_MAX).map(level).collect();
                if !levels.is_empty() {
                    self.levels = levels;
                    self.preempted_to_back = values.flag("preempted_to_back");
                }
            }
            _ => {}
        }
    }

    fn level_params(&self, is_fixed: bool) -> Vec<(&'static str, Value)> {
        let quantum = |level: &FeedbackLevel| {
            if let FeedbackLevel::Quantum(quantum) = level { *quantum } else { Duration::SECOND }
        };
        let numbers = |kind| {
            Value::Integers(
                (1..)
                    .zip(&self.levels)
                    .filter(|(_, level)| **level == kind)
                    .map(|(number, _)| number)
                    .collect(),
            )
        };
        vec![
            ("num_queues", Value::Integer(self.levels.len() as i64)),
            ("quantum", Value::Durations(self.levels.iter().map(quantum).collect())),
            ("preempted_to_back", Value::Flag(self.preempted_to_back)),
            ("fixed_levels", Value::Flag(is_fixed)),
            ("arrivals_ahead", Value::Flag(is_fixed && self.arrival_first)),
            ("fcfs_levels", numbers(FeedbackLevel::Fcfs)),
            ("sjf_levels", numbers(FeedbackLevel::Sjf)),
        ]
    }
}

impl SchedulingMethod {
    /// All methods. The order must not change, because the homework generated from a seed depends
    /// on it.
    pub const ALL: [Self; 11] = [
        Self::Fcfs,
        Self::Sjf,
        Self::Srtf,
        Self::Hrrn,
        Self::RoundRobin,
        Self::Priority,
        Self::PreemptivePriority,
        Self::Edf,
        Self::Feedback,
        Self::Multilevel,
        Self::Lrtf,
    ];

    /// The methods that every textbook has, in their usual order.
    pub const BASIC: [Self; 7] = [
        Self::Fcfs,
        Self::Sjf,
        Self::Srtf,
        Self::RoundRobin,
        Self::Priority,
        Self::PreemptivePriority,
        Self::Edf,
    ];

    /// Returns the method's identifier in links, command-line flags and tests.
    pub fn key(self) -> &'static str {
        match self {
            Self::Fcfs => "fcfs",
            Self::Sjf => "sjf",
            Self::Srtf => "srtf",
            Self::RoundRobin => "rr",
            Self::Priority => "priority",
            Self::PreemptivePriority => "priority-preemptive",
            Self::Edf => "edf",
            Self::Hrrn => "hrrn",
            Self::Feedback => "mlfq",
            Self::Lrtf => "lrtf",
            Self::Multilevel => "mlq",
        }
    }

    /// Returns the method whose [`Self::key`] is `key`. A scenario's name for the policy, such as
    /// `round_robin`, is accepted too.
    pub fn from_key(key: &str) -> Option<Self> {
        let key = Queue::ABBREVIATIONS
            .iter()
            .find(|(_, name)| *name == key)
            .map_or(key, |(short, _)| short);
        Self::ALL.into_iter().find(|method| method.key() == key)
    }

    /// Returns the method that ranks jobs as `order` does.
    pub fn from_admission(order: AdmissionOrder) -> Self {
        Self::from_key(order.key()).expect("each order of admission is also a method")
    }

    /// Returns the method's full name for printed sheets.
    pub fn name(self, lang: Lang) -> &'static str {
        match self {
            Self::Fcfs => lang.pick("First come, first served (FCFS)", "先来先服务（FCFS）"),
            Self::Sjf => {
                lang.pick("Shortest job first (SJF), not preemptive", "短作业优先（SJF，非抢占）")
            }
            Self::Srtf => {
                lang.pick("Shortest remaining time first (SRTF)", "最短剩余时间优先（SRTF）")
            }
            Self::Feedback => lang.pick("Multilevel feedback queue (MLFQ)", "多级反馈队列（MLFQ）"),
            Self::Lrtf => {
                lang.pick("Longest remaining time first (LRTF)", "最长剩余时间优先（LRTF）")
            }
            Self::Multilevel => lang.pick("Multilevel queue (MLQ)", "多级队列（MLQ）"),
            Self::Hrrn => lang.pick("Highest response ratio next (HRRN)", "高响应比优先（HRRN）"),
            Self::RoundRobin => lang.pick("Round robin (RR)", "时间片轮转（RR）"),
            Self::Priority => lang.pick("Priority, not preemptive", "非抢占式优先级调度"),
            Self::PreemptivePriority => lang.pick("Priority, preemptive", "抢占式优先级调度"),
            Self::Edf => lang
                .pick("Earliest deadline first (EDF), preemptive", "最早截止时间优先（EDF，抢占）"),
        }
    }

    /// Returns whether the method applies to `jobs`. Some need at least one priority or deadline.
    pub fn applies_to(self, jobs: &[Job]) -> bool {
        match self {
            Self::Edf => jobs.iter().any(|job| job.deadline.is_some()),
            _ if self.has_priorities() => jobs.iter().any(|job| job.priority.is_some()),
            _ => true,
        }
    }

    /// Returns whether a job with a smaller sort key immediately preempts the running job.
    pub(crate) fn preempts(self) -> bool {
        matches!(
            self,
            Self::Feedback | Self::Multilevel | Self::Srtf | Self::PreemptivePriority | Self::Edf
        )
    }

    /// Returns whether the method compares priorities.
    pub fn has_priorities(self) -> bool {
        matches!(self, Self::Priority | Self::PreemptivePriority | Self::Multilevel)
    }

    pub(crate) fn policy(self, settings: &Settings) -> QueuePolicy {
        let Settings { quantum, arrival_first, next_burst, preempted_to_back, .. } = *settings;
        let turn = if settings.equals_take_turns { quantum } else { Duration::ZERO };
        let (key, params) = match self {
            Self::Fcfs | Self::Priority | Self::Edf => (self.key(), Vec::new()),
            Self::Hrrn => (
                self.key(),
                vec![("io_counts_as_waiting", Value::Flag(settings.io_counts_as_waiting))],
            ),
            Self::Sjf | Self::Srtf => (self.key(), vec![("next_burst", Value::Flag(next_burst))]),
            Self::RoundRobin => (
                "round_robin",
                vec![
                    ("quantum", Value::Duration(quantum)),
                    ("arrival_first", Value::Flag(arrival_first)),
                ],
            ),
            Self::PreemptivePriority => (
                "priority",
                vec![
                    ("preemptive", Value::Flag(true)),
                    ("quantum", Value::Duration(turn)),
                    ("preempted_to_back", Value::Flag(preempted_to_back)),
                ],
            ),
            Self::Feedback | Self::Multilevel => {
                ("mlfq", settings.level_params(self == Self::Multilevel))
            }
            Self::Lrtf => ("lpt", vec![("preempt_every", Value::Duration(Duration::SECOND))]),
        };

        let policy = Policy::new(key).expect("each method has a queue policy");
        params.into_iter().fold(policy, |policy, (key, value)| policy.with(key, value))
    }
}
