//! Parses one job line of a Standard Workload Format log.

use switchyard_base::clock::Duration;
use switchyard_base::hint::truncate_for_message;
use switchyard_scenario::ScenarioError;
use switchyard_text::{Message, Phrase, message, phrase};

const COLUMNS: [Phrase; 18] = [
    phrase!("job number", "作业编号"),
    phrase!("submit time", "提交时间"),
    phrase!("wait time", "等待时间"),
    phrase!("run time", "运行时间"),
    phrase!("allocated processors", "已分配的处理器数"),
    phrase!("average cpu time", "平均处理器时间"),
    phrase!("used memory", "已用内存"),
    phrase!("requested processors", "申请的处理器数"),
    phrase!("requested time", "申请的时间"),
    phrase!("requested memory", "申请的内存"),
    phrase!("status", "状态"),
    phrase!("user", "用户"),
    phrase!("group", "用户组"),
    phrase!("executable", "程序"),
    phrase!("queue", "队列"),
    phrase!("partition", "分区"),
    phrase!("preceding job", "前置作业"),
    phrase!("think time", "思考时间"),
];

// Indices into `COLUMNS`.
const JOB_NUMBER: usize = 0;
const SUBMIT_TIME: usize = 1;
const WAIT_TIME: usize = 2;
const RUN_TIME: usize = 3;
const ALLOCATED_PROCESSORS: usize = 4;
const USED_MEMORY: usize = 6;
const REQUESTED_PROCESSORS: usize = 7;
const REQUESTED_TIME: usize = 8;
const STATUS: usize = 10;
const USER: usize = 11;
const QUEUE: usize = 14;
const PRECEDING_JOB: usize = 16;

/// The columns whose values the simulation uses. They must be -1 or non-negative.
const USED: [usize; 8] = [
    SUBMIT_TIME,
    RUN_TIME,
    ALLOCATED_PROCESSORS,
    USED_MEMORY,
    REQUESTED_PROCESSORS,
    REQUESTED_TIME,
    USER,
    QUEUE,
];

/// The fields of a job line that the importer uses. Unknown values (-1) are `None`.
pub(super) struct Job {
    pub number: i64,
    pub submit_time: Option<Duration>,
    pub wait_time: Option<Duration>,
    pub run_time: Option<Duration>,
    /// The number of allocated processors, or else of requested ones.
    pub processors: Option<u32>,
    /// Whether the log records zero allocated processors.
    has_zero_allocation: bool,
    /// The run time that the user requested.
    pub requested_time: Option<Duration>,
    /// The memory used per processor, in kilobytes.
    pub kilobytes_per_processor: Option<f64>,
    status: i8,
    pub user: Option<i64>,
    pub queue: Option<i64>,
    /// The number of the job that has to end before this one starts.
    pub predecessor: Option<i64>,
}

impl Job {
    pub fn read(line: u32, text: &str) -> Result<Self, ScenarioError> {
        let mut numbers = [0.0; 18];
        let mut count = 0;
        for word in text.split_whitespace() {
            let error_at = |name: &str, message: Message| {
                let before = word.as_ptr() as usize - text.as_ptr() as usize;
                let column = text[..before].chars().count() as u32 + 1;
                ScenarioError { line, column, path: name.to_owned(), message }
            };
            let Some(name) = COLUMNS.get(count).map(|column| column.english()) else {
                return Err(error_at(
                    "",
                    message!(
                        "more than 18 columns: {word:?} is extra",
                        "超过 18 列：多出了“{word}”"
                    ),
                ));
            };

            let number = number(word).ok_or_else(|| {
                error_at(
                    name,
                    message!(
                        "{:?} where a number was expected",
                        "这里是“{}”，应为数",
                        truncate_for_message(word)
                    ),
                )
            })?;
            // Clock adjustments can produce negative values, which are harmless in unused columns.
            if number < 0.0 && number != -1.0 && USED.contains(&count) {
                let message = message!(
                    "{number} where a number from 0 up, or -1 for unknown, was expected",
                    "这里是 {number}，应为不小于 0 的数，未知则为 -1"
                );
                return Err(error_at(name, message));
            }

            numbers[count] = number;
            count += 1;
        }

        if count < 18 {
            let column = text.trim_end().chars().count() as u32 + 1;
            let message = message!(
                "the line ends after {count} of 18 columns: expected the {} here",
                "这一行只有 18 列中的 {count} 列：这里应为{}",
                COLUMNS[count]
            );
            return Err(ScenarioError { line, column, path: String::new(), message });
        }

        let value = |index: usize| (numbers[index] >= 0.0).then_some(numbers[index]);
        let above_zero = |index: usize| value(index).filter(|number| *number > 0.0);
        let integer = |index: usize| value(index).map(|number| number as i64);
        let time = |index: usize| value(index).and_then(Duration::from_secs_f64);
        Ok(Self {
            number: numbers[JOB_NUMBER] as i64,
            submit_time: time(SUBMIT_TIME),
            // A wait below -1 comes from an adjusted clock, and is in fact short.
            wait_time: if numbers[WAIT_TIME] < -1.0 {
                Some(Duration::ZERO)
            } else {
                time(WAIT_TIME)
            },
            run_time: time(RUN_TIME),
            processors: above_zero(ALLOCATED_PROCESSORS)
                .or(above_zero(REQUESTED_PROCESSORS))
                .map(|count| count as u32),
            has_zero_allocation: numbers[ALLOCATED_PROCESSORS] == 0.0,
            requested_time: time(REQUESTED_TIME).filter(|time| !time.is_zero()),
            kilobytes_per_processor: above_zero(USED_MEMORY),
            status: numbers[STATUS] as i8,
            user: integer(USER),
            queue: integer(QUEUE),
            predecessor: above_zero(PRECEDING_JOB).map(|number| number as i64),
        })
    }

    /// Returns whether this line is a partial execution of a swapped-out job: one that continues
    /// (status 2) or the last (3 or 4).
    pub fn is_partial_execution(&self) -> bool {
        (2..=4).contains(&self.status)
    }

    /// Returns whether the job was cancelled (status 5) or failed while waiting.
    pub fn never_started(&self) -> bool {
        self.run_time.is_none_or(Duration::is_zero)
            && (self.status == 5 || self.has_zero_allocation)
    }

    /// Merges a later partial execution of the same job into this one.
    pub fn merge_partial_execution(&mut self, part: &Self) {
        self.run_time = match (self.run_time, part.run_time) {
            (Some(a), Some(b)) => Some(Duration(a.0.saturating_add(b.0))),
            (a, b) => a.or(b),
        };
        self.processors = self.processors.max(part.processors);
        self.has_zero_allocation &= part.has_zero_allocation;
        self.requested_time = self.requested_time.or(part.requested_time);
        self.kilobytes_per_processor =
            if part.kilobytes_per_processor > self.kilobytes_per_processor {
                part.kilobytes_per_processor
            } else {
                self.kilobytes_per_processor
            };
    }
}

/// Parses a number. Nearly all are integers, for which the fast path takes a tenth of the time.
fn number(word: &str) -> Option<f64> {
    let digits = word.strip_prefix('-').unwrap_or(word).as_bytes();
    // An `f64` holds every integer of up to 15 digits exactly.
    if (1..=15).contains(&digits.len()) && digits.iter().all(u8::is_ascii_digit) {
        let number =
            digits.iter().fold(0_u64, |number, digit| number * 10 + u64::from(digit - b'0')) as f64;
        return Some(if digits.len() < word.len() { -number } else { number });
    }
    word.parse().ok().filter(|number: &f64| number.is_finite())
}
