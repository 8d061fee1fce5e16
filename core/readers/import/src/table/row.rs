//! Converts one table row to a task, or to an error with its position.

mod bursts;

use super::calendar::{self, Date, SECONDS_PER_DAY, SECONDS_PER_HOUR};
use super::columns::Columns;
use super::conventions::{Epoch, StartRule, TableConventions};
use super::notes::JobAnomaly;
use super::number::{self, NumberError, NumberFormat, SeparatorRole};
use super::sheet::is_comment;
use csv::StringRecord;
use switchyard_base::clock::{Duration, LONGEST_MICROS, MICROS_PER_SECOND, Time};
use switchyard_base::hint::truncate_for_message;
use switchyard_scenario::{Io, ScenarioError, TaskSpec};
use switchyard_text::{Message, Phrase, message, phrase};

pub(super) use bursts::RowBursts;

/// The maximum amount of CPU, memory or disk for a task.
pub(crate) const AMOUNT_MAX: f64 = 4_000_000.0;
/// The serial date that spreadsheets give to 1970-01-01.
const SERIAL_DATE_OF_1970: f64 = 25_569.0;
const EXPECTED_TIME: Phrase = phrase!(
    "a number of seconds from 0 up, or a time with a unit such as 250ms,",
    "不小于 0 的秒数，或带单位的时间，如 250ms，"
);
const EXPECTED_AMOUNT: Phrase = phrase!("a number from 0 to 4000000", "数，0 到 4000000");

/// The labels of summary rows, such as totals and averages.
const TOTALS: [&str; 16] = [
    "average",
    "averages",
    "avg",
    "mean",
    "total",
    "totals",
    "sum",
    "median",
    "max",
    "min",
    "平均",
    "合计",
    "平均值",
    "promedio",
    "moyenne",
    "durchschnitt",
];

/// A row below the header.
pub(super) struct Row<'r> {
    pub record: &'r StringRecord,
    pub columns: &'r Columns,
    pub conventions: &'r TableConventions,
}

impl<'r> Row<'r> {
    /// Returns the cell in `column`, if the column exists and the cell is neither empty nor a
    /// filler such as `-` or `n/a`.
    pub fn cell_text(&self, column: &str) -> Option<&'r str> {
        let (index, _) = self.columns.position_of(column)?;
        self.record.get(index).filter(|cell| !is_empty(cell))
    }

    /// Returns the cell in a numeric `column`, unless it is empty or a placeholder for an unknown
    /// value.
    fn numeric_cell(&self, column: &str) -> Option<&'r str> {
        let is_unknown = |cell: &str| {
            self.conventions.is_log && cell.starts_with('-') && cell.parse() == Ok(-1.0)
        };
        self.cell_text(column).filter(|cell| !is_placeholder(cell) && !is_unknown(cell))
    }

    /// Returns the cell in `column` with line breaks and tabs replaced by spaces, since spreadsheet
    /// cells can span lines.
    fn single_line(&self, column: &str) -> Option<String> {
        self.cell_text(column).map(|name| name.replace("\r\n", " ").replace(['\n', '\t'], " "))
    }

    /// Returns whether the row is an entry in a cluster's job log, whether or not the job ran.
    pub fn is_log_entry(&self) -> bool {
        let has_id = || {
            self.cell_text("id")
                .is_some_and(|id| id.starts_with(|first: char| first.is_ascii_digit()))
        };
        let is_timed = || matches!(self.instant("arrival"), Ok(Some(_)));
        let has_length = || matches!(self.length(), Ok(Some(_)));
        if self.conventions.is_log {
            has_id() || has_length() || is_timed()
        } else {
            !self.columns.has("length") && is_timed()
        }
    }

    /// Returns the reason why a logged job cannot be simulated, if any. Invalid cells are reported
    /// by [`Self::to_task`] instead.
    pub fn skip_reason(&self) -> Option<JobAnomaly> {
        let length = self.length().ok()?;
        let is_unstarted = self.columns.has("start") && self.numeric_cell("start").is_none()
            || self.cell_text("cpu") == Some("0")
            || self
                .conventions
                .slurm
                .as_ref()
                .is_some_and(|slurm| slurm.may_be_unstarted(self.record));
        let is_unsubmitted = self.columns.has("arrival") && self.numeric_cell("arrival").is_none();
        match length {
            None | Some(Duration::ZERO) if is_unstarted => Some(JobAnomaly::Unstarted),
            _ => (length.is_none() || is_unsubmitted).then_some(JobAnomaly::UnknownTimes),
        }
    }

    /// Returns whether the job had not ended when the log was printed.
    pub fn is_unfinished(&self) -> bool {
        self.numeric_cell("start").is_some()
            && self.columns.has("end")
            && self.numeric_cell("end").is_none()
            || self.conventions.slurm.as_ref().is_some_and(|slurm| slurm.is_unfinished(self.record))
    }

    /// Returns whether the row is a comment, footnote or summary rather than a task.
    pub fn is_comment_or_summary(&self, is_last: impl FnOnce() -> bool) -> bool {
        let format = self.conventions.number_format;
        let is_time = |column| self.cell_text(column).is_some_and(|cell| format.is_time(cell));
        let length = if self.columns.has("length") { "length" } else { "end" };
        let needed = ["arrival", length].into_iter().filter(|column| self.columns.has(column));
        let present = needed.clone().filter(|column| is_time(column)).count();
        let needed = needed.count();
        let has_cell = |column| self.cell_text(column).is_some();
        let lacks_times = !has_cell("arrival") && !has_cell(length);
        let first = self.record.iter().find(|cell| !cell.is_empty()).unwrap_or_default();
        let is_total = TOTALS.contains(&first.trim_end_matches(':').to_lowercase().as_str());
        let is_text = !format.is_time(first);
        let has_one_cell = self.record.iter().filter(|cell| !cell.is_empty()).count() == 1;
        if present < needed {
            is_comment(self.record) || is_text && (lacks_times || is_total || has_one_cell)
        } else {
            is_total && is_last()
        }
    }

    fn error(&self, column: &str, message: Message) -> ScenarioError {
        let line = self.record.position().map_or(0, |position| position.line() as u32);
        let index = self.columns.position_of(column).map_or(1, |(index, _)| index as u32 + 1);
        ScenarioError { line, column: index, path: column.to_owned(), message }
    }

    fn number_error(
        &self,
        column: &str,
        cell: &str,
        cause: NumberError,
        expected: Phrase,
    ) -> ScenarioError {
        self.error(
            column,
            match cause {
                NumberError::NotANumber => message!(
                    "{:?} where {expected} was expected",
                    "这里是“{}”，应为{expected}",
                    truncate_for_message(cell)
                ),
                NumberError::TimeTooLarge => message!(
                    "{:?} is too large: a time is at most {} s, about 285 years. For a smaller \
                     unit, write it behind the column's name, such as (ms) or (ns)",
                    "“{}”太大：时间最多为 {} 秒，约 285 年。如果单位比秒小，请写在列名后面，如 \
                     (ms) 或 (ns)",
                    truncate_for_message(cell),
                    LONGEST_MICROS / MICROS_PER_SECOND
                ),
                NumberError::AmbiguousDate => {
                    message!(
                        "{:?} may begin with the day or with the month: write dates as 2026-01-31",
                        "无法判断“{}”是日在前还是月在前：日期请写成 2026-01-31 的形式",
                        truncate_for_message(cell)
                    )
                }
                NumberError::Ambiguous => {
                    let as_integer = cell.replace(',', "");
                    let as_decimal = cell.replace(',', ".");
                    message!(
                        "{:?} may be {} or {}: write it without the comma",
                        "“{}”可能是 {} 或 {}：请去掉逗号",
                        truncate_for_message(cell),
                        truncate_for_message(&as_integer),
                        truncate_for_message(&as_decimal)
                    )
                }
            },
        )
    }

    /// Parses the time in `column`, using the column's unit for bare numbers. `leading_unit` is the
    /// default unit, in seconds, of the first number in a time such as `1:30`.
    fn parse_duration(
        &self,
        column: &str,
        leading_unit: f64,
    ) -> Result<Option<Duration>, ScenarioError> {
        let (Some(cell), Some((_, unit))) =
            (self.numeric_cell(column), self.columns.position_of(column))
        else {
            return Ok(None);
        };
        let leading_unit =
            if unit == 60.0 || unit == SECONDS_PER_HOUR { unit } else { leading_unit };
        self.conventions
            .number_format
            .parse_time(cell, unit, leading_unit)
            .map(Some)
            .map_err(|cause| self.number_error(column, cell, cause, EXPECTED_TIME))
    }

    /// Returns whether a length such as `1:30` means hours and minutes, which it does if the
    /// arrival is a clock time. Otherwise it means minutes and seconds, as it always does in Slurm,
    /// which omits the hours of short times.
    pub fn clock_starts_with_hours(&self) -> bool {
        self.conventions.slurm.is_none()
            && self.cell_text("arrival").is_some_and(|cell| cell.contains(':'))
    }

    /// Parses the duration in `column`.
    pub fn time(&self, column: &str) -> Result<Option<Duration>, ScenarioError> {
        self.parse_duration(
            column,
            if self.clock_starts_with_hours() { SECONDS_PER_HOUR } else { 60.0 },
        )
    }

    /// Parses the duration in `column`, treating 0 as absent.
    fn positive_duration(&self, column: &str) -> Result<Option<Duration>, ScenarioError> {
        Ok(self.time(column)?.filter(|time| !time.is_zero()))
    }

    /// Parses the point in time in `column`, relative to the table's epoch.
    fn instant(&self, column: &str) -> Result<Option<Time>, ScenarioError> {
        let Some(time) = self.parse_duration(column, SECONDS_PER_HOUR)? else { return Ok(None) };
        let result_unit = self.conventions.number_format.result_unit;
        let seconds = time.as_secs_f64() * result_unit;
        let cell = self.cell_text(column).unwrap_or_default();
        Ok(Some(Time(match self.conventions.epoch {
            Epoch::SpreadsheetDays if Date::parse(cell).is_some() => {
                time.0
                    + (SERIAL_DATE_OF_1970 * SECONDS_PER_DAY / result_unit) as u64
                        * MICROS_PER_SECOND
            }
            // The number counts days. Six decimals are enough to recover the second.
            Epoch::SpreadsheetDays => ((seconds * SECONDS_PER_DAY + 0.5) as u64)
                .saturating_mul(MICROS_PER_SECOND)
                .min(LONGEST_MICROS),
            // The table runs from an evening to the next morning, so a time before noon is on the
            // second day.
            Epoch::Overnight
                if seconds < SECONDS_PER_DAY / 2.0
                    && calendar::parse_clock(cell, SECONDS_PER_HOUR).is_some() =>
            {
                time.0 + (SECONDS_PER_DAY / result_unit) as u64 * MICROS_PER_SECOND
            }
            _ => time.0,
        })))
    }

    /// Returns the value of the length column, or else the time from start to end.
    fn length(&self) -> Result<Option<Duration>, ScenarioError> {
        if let Some(length) = self.time("length")? {
            let is_summed_over_processors =
                self.conventions.slurm.as_ref().is_some_and(|slurm| slurm.has_cpu_time);
            let processors =
                if is_summed_over_processors { self.cpu()?.unwrap_or(1.0) as u64 } else { 1 };
            return Ok(Some(Duration(length.0 / processors.max(1))));
        }
        match (self.instant("start")?, self.instant("end")?) {
            (Some(start), Some(end)) if end < start => {
                Err(self
                    .error("end", message!("this end is before its start", "结束时间早于开始时间")))
            }
            (Some(start), Some(end)) => Ok(Some(end.since(start))),
            _ => Ok(None),
        }
    }

    /// Returns the time at which `task`, which was read from this row, started on the real machine.
    pub fn recorded_start(&self, task: &TaskSpec) -> Option<Time> {
        let end = match self.conventions.start_rule? {
            StartRule::Start => return self.instant("start").ok()?,
            StartRule::Arrival => return Some(task.arrival),
            StartRule::End => self.instant("end").ok()??,
            StartRule::Turnaround(index) => {
                let format = self.conventions.number_format;
                task.arrival + format.parse_time(self.record.get(index)?, 1e-3, 60.0).ok()?
            }
        };
        Some(Time(end.0.saturating_sub(task.work.0)))
    }

    /// Returns the task's deadline, relative to `arrival`.
    fn deadline(&self, arrival: Time) -> Result<Option<Duration>, ScenarioError> {
        if !self.conventions.epoch.has_dates() {
            for column in ["due", "deadline"] {
                if self.cell_text(column).and_then(Date::parse).is_some() {
                    let message = message!(
                        "this deadline is a date, but the arrivals are not: write them as dates too, \
                         or write the time that the task has",
                        "截止时间是日期，而到达时间不是：请把到达时间也写成日期，或者改写为任务可用的时长"
                    );
                    let error = self.error(column, message);
                    return Err(ScenarioError { path: "deadline".to_owned(), ..error });
                }
            }
        }

        match self.instant("due")? {
            Some(due) if due > arrival => Ok(Some(due.since(arrival))),
            Some(_) => {
                let error = self.error(
                    "due",
                    message!(
                        "this deadline is not after the arrival of its task",
                        "截止时间应晚于任务的到达时间"
                    ),
                );
                Err(ScenarioError { path: "deadline".to_owned(), ..error })
            }
            None => self.time("deadline"),
        }
    }

    /// Returns the `parsed` number if it is within `range`, or else an error for the cell.
    fn check_range(
        &self,
        (column, cell): (&str, &str),
        parsed: Result<f64, NumberError>,
        range: std::ops::RangeInclusive<f64>,
        expected: Phrase,
    ) -> Result<Option<f64>, ScenarioError> {
        let parsed = parsed.and_then(|number| {
            if range.contains(&number) { Ok(number) } else { Err(NumberError::NotANumber) }
        });
        parsed.map(Some).map_err(|cause| self.number_error(column, cell, cause, expected))
    }

    fn number_in_range(
        &self,
        column: &str,
        range: std::ops::RangeInclusive<f64>,
        expected: Phrase,
    ) -> Result<Option<f64>, ScenarioError> {
        let (Some(cell), Some((_, unit))) =
            (self.numeric_cell(column), self.columns.position_of(column))
        else {
            return Ok(None);
        };
        self.check_range(
            (column, cell),
            self.conventions.number_format.parse_amount(cell, unit, number::size_unit),
            range,
            expected,
        )
    }

    /// Parses the size in `column`, in megabytes.
    fn amount(&self, column: &str) -> Result<Option<f64>, ScenarioError> {
        self.number_in_range(column, 0.0..=AMOUNT_MAX, EXPECTED_AMOUNT)
    }

    /// Returns the cell in `column`, or else the entry `key` of Slurm's resource list.
    fn resource(&self, column: &str, key: &str) -> Option<&'r str> {
        self.numeric_cell(column)
            .or_else(|| self.conventions.slurm.as_ref()?.resource(self.record, key))
    }

    /// Parses a number of processors or nodes from the cell that [`Self::resource`] returns.
    fn count(&self, column: &str, key: &str) -> Result<Option<f64>, ScenarioError> {
        let Some(cell) = self.resource(column, key) else { return Ok(None) };
        // Slurm counts whole processors, so `1.024` is 1024 as formatted by a spreadsheet.
        let format = if self.conventions.slurm.is_some()
            && cell.ends_with(|last: char| last.is_ascii_digit())
        {
            NumberFormat {
                comma: SeparatorRole::Thousands,
                point: SeparatorRole::Thousands,
                ..self.conventions.number_format
            }
        } else {
            self.conventions.number_format
        };
        self.check_range(
            (column, cell),
            format.parse_count(cell),
            0.0..=AMOUNT_MAX,
            EXPECTED_AMOUNT,
        )
    }

    /// Returns the task's number of processors. If the table has no column for them, falls back to
    /// the number of nodes.
    fn cpu(&self) -> Result<Option<f64>, ScenarioError> {
        match self.count("cpu", "cpu")? {
            None if !self.columns.has("cpu") => {
                Ok(self.count("nodes", "node")?.filter(|nodes| *nodes > 0.0))
            }
            cpu => Ok(cpu),
        }
    }

    /// Returns the task's total memory in megabytes. Slurm writes `4Gn` for an amount per node and
    /// `4000Mc` for one per processor.
    fn memory(&self) -> Result<Option<f64>, ScenarioError> {
        let Some(cell) = self.resource("memory", "mem") else { return Ok(None) };
        let (amount, multiplier) = match (cell.strip_suffix('n'), cell.strip_suffix('c')) {
            (Some(amount), _) => (amount, self.count("nodes", "node")?),
            (_, Some(amount)) => (amount, self.cpu()?),
            _ => (cell.trim_end_matches('?'), None),
        };
        let unit = self.columns.position_of("memory").map_or(1.0, |(_, unit)| unit);
        let parsed = self
            .conventions
            .number_format
            .parse_amount(amount, unit, number::size_unit)
            .map(|amount| amount * multiplier.unwrap_or(1.0));
        // If a Slurm job exceeds the limit, the caller drops memory for all jobs instead of
        // failing.
        let max = if self.conventions.slurm.is_some() { f64::MAX } else { AMOUNT_MAX };
        self.check_range(
            ("memory", cell),
            parsed,
            0.0..=max,
            phrase!(
                "a number of megabytes from 0 to 4000000, or a size such as 8GB,",
                "0 到 4000000 的兆字节数，或带单位的大小，如 8GB，"
            ),
        )
    }

    /// Returns the job's priority as Slurm reports it.
    pub fn slurm_priority(&self) -> Result<Option<u32>, ScenarioError> {
        Ok(self
            .number_in_range(
                "priority",
                0.0..=f64::from(u32::MAX),
                phrase!("a whole number", "整数"),
            )?
            .map(|priority| priority as u32))
    }

    /// Parses the priority, which is a number or a word. A word such as `high` maps to a small
    /// number, which runs first.
    fn priority(&self) -> Result<Option<i32>, ScenarioError> {
        const WORDS: [&[&str]; 5] = [
            &["highest", "最高"],
            &["high", "高", "alta", "haute", "hoch"],
            &["medium", "normal", "中", "media", "média", "moyenne", "mittel"],
            &["low", "低", "baja", "baixa", "basse", "niedrig"],
            &["lowest", "最低"],
        ];
        let word = self.cell_text("priority").map(str::to_lowercase);
        let rank =
            word.and_then(|word| WORDS.iter().position(|words| words.contains(&word.as_str())));
        rank.map_or_else(|| self.integer("priority"), |rank| Ok(Some(rank as i32)))
    }

    /// Parses an integer, written as `2` or `2.0`.
    fn integer(&self, column: &str) -> Result<Option<i32>, ScenarioError> {
        const EXPECTED: Phrase = phrase!("a whole number", "整数");
        match self.number_in_range(column, f64::from(i32::MIN)..=f64::from(i32::MAX), EXPECTED)? {
            Some(number) if number.fract() != 0.0 => Err(self.number_error(
                column,
                self.cell_text(column).unwrap_or_default(),
                NumberError::NotANumber,
                EXPECTED,
            )),
            number => Ok(number.map(|number| number as i32)),
        }
    }

    /// Builds the error for a row that has no time in `column`.
    fn missing_error(&self, column: &str) -> ScenarioError {
        let width = self.columns.width;
        if self.record.len() < width {
            let message = message!(
                "{} columns where the header has {width}",
                "这一行有 {} 列，而表头有 {width} 列",
                self.record.len()
            );
            ScenarioError { column: 1, path: String::new(), ..self.error(column, message) }
        } else {
            self.error(
                column,
                message!("nothing where a time was expected", "这里应有时间，却是空的"),
            )
        }
    }

    /// Returns the task's periodic I/O, or `None` if `io_every` is missing or 0.
    fn io(&self) -> Result<Option<Io>, ScenarioError> {
        let length = self.time("io_length")?.unwrap_or_default();
        Ok(self.positive_duration("io_every")?.map(|every| Io { every, length }))
    }

    /// Converts the row to a task. `work` is the sum of the CPU bursts, if the row lists them.
    pub fn to_task(&self, work: Option<Duration>) -> Result<TaskSpec, ScenarioError> {
        let width = self.columns.width;
        if self.record.iter().skip(width).any(|cell| !cell.is_empty()) {
            let advice = phrase!(
                "put a cell with a comma in it in quotes, or semicolons between the columns",
                "含有逗号的单元格请加引号，或者用分号分隔各列"
            );
            let message = message!(
                "{} columns where the header has {width}: {advice}",
                "这一行有 {} 列，而表头有 {width} 列：{advice}",
                self.record.len()
            );
            return Err(ScenarioError {
                column: width as u32 + 1,
                path: String::new(),
                ..self.error("", message)
            });
        }

        let arrival = match self.instant("arrival")? {
            None if self.columns.has("arrival") && !self.columns.has("phase") => {
                return Err(self.missing_error("arrival"));
            }
            arrival => arrival.unwrap_or_default(),
        };
        let weight = self.integer("weight")?.map(u32::try_from).transpose();

        Ok(TaskSpec {
            name: self.single_line("name").or_else(|| self.single_line("id")),
            class: self.single_line("class"),
            arrival,
            work: work
                .map_or_else(|| self.length(), |work| Ok(Some(work)))?
                .ok_or_else(|| self.missing_error("length"))?,
            priority: if self.conventions.slurm.is_some() { None } else { self.priority()? },
            cpu: self.cpu()?,
            memory: self.memory()?,
            disk: self.amount("disk")?,
            deadline: self.deadline(arrival)?,
            estimate: self.positive_duration("estimate")?,
            weight: weight.map_err(|_| {
                self.error(
                    "weight",
                    message!("a whole number from 1 up was expected", "应为不小于 1 的整数"),
                )
            })?,
            period: self.positive_duration("period")?,
            io: self.io()?,
            tenant: self.single_line("tenant"),
            region: self.single_line("region"),
            key: self.single_line("key"),
            after: self.cell_text("after").map_or_else(Vec::new, |list| vec![list.to_owned()]),
            output: self.amount("output")?.unwrap_or(0.0),
            ..TaskSpec::default()
        })
    }
}

fn is_empty(cell: &str) -> bool {
    ["", "-", "–", "—", "n/a", "null", "none"].iter().any(|word| word.eq_ignore_ascii_case(cell))
}

/// Returns whether `cell` is empty, or a word that Slurm prints instead of a number.
pub(super) fn is_placeholder(cell: &str) -> bool {
    const WORDS: [&str; 7] =
        ["unknown", "unlimited", "partition_limit", "invalid", "infinite", "not_set", "0?"];
    // Slurm truncates a cell that is too wide, and appends `+`.
    let stem = cell.strip_suffix('+').filter(|stem| stem.len() > 2);
    let matches_cell = |word: &&str| match stem {
        Some(stem) => word.get(..stem.len()).is_some_and(|start| start.eq_ignore_ascii_case(stem)),
        None => word.eq_ignore_ascii_case(cell),
    };
    is_empty(cell) || WORDS.iter().any(matches_cell)
}
