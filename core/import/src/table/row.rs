//! One row of a table: its cells as a task, or an error with its position.

mod bursts;

use super::calendar::{self, DAY, HOUR};
use super::columns::Columns;
use super::number::{self, NumberError, NumberFormat, SeparatorRole};
use super::remarks::Remark;
use super::sheet::is_comment;
use super::survey::{Epoch, Survey};
use csv::StringRecord;
use switchyard_base::clock::{Duration, LONGEST, SECOND, Time};
use switchyard_base::hint::short;
use switchyard_scenario::{Io, ScenarioError, TaskSpec};

pub(super) use bursts::RowBursts;

/// The most processors, memory or disk of a task.
pub(super) const AMOUNT_MAX: f64 = 4_000_000.0;
const EXPECTED_TIME: &str = "a number of seconds from 0 up, or a time with a unit such as 250ms,";
const EXPECTED_AMOUNT: &str = "a number from 0 to 4000000";

/// What rows of figures about the others begin with.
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
    pub survey: &'r Survey,
}

impl<'r> Row<'r> {
    /// What stands in a column, when it is there and says something.
    pub fn text(&self, column: &str) -> Option<&'r str> {
        self.record.get(self.columns.position_of(column)?.0).filter(|cell| !is_empty(cell))
    }

    /// The same for a column of numbers.
    fn numeric_cell(&self, column: &str) -> Option<&'r str> {
        let is_unknown = |cell: &str| self.survey.is_log && cell.starts_with('-') && cell.parse() == Ok(-1.0);
        self.text(column).filter(|cell| !is_placeholder(cell) && !is_unknown(cell))
    }

    /// A name on one line: a spreadsheet's cell may have several.
    fn single_line(&self, column: &str) -> Option<String> {
        self.text(column).map(|name| name.replace("\r\n", " ").replace(['\n', '\t'], " "))
    }

    /// True for a row of a log that is about a job, whether that ran or not.
    pub fn is_logged(&self) -> bool {
        let has_id = || self.text("id").is_some_and(|id| id.starts_with(|first: char| first.is_ascii_digit()));
        let is_timed = || matches!(self.instant("arrival"), Ok(Some(_)));
        let has_length = || matches!(self.length(), Ok(Some(_)));
        if self.survey.is_log {
            has_id() || has_length() || is_timed()
        } else {
            !self.columns.has("length") && is_timed()
        }
    }

    /// Why a job of a log cannot be run. What is wrong with its cells is left for [`Self::task`] to tell.
    pub fn why_left_out(&self) -> Option<Remark> {
        let length = self.length().ok()?;
        let is_unstarted = self.columns.has("start") && self.numeric_cell("start").is_none()
            || self.text("cpu") == Some("0")
            || self.survey.slurm.as_ref().is_some_and(|slurm| slurm.may_be_unstarted(self.record));
        let is_unsubmitted = self.columns.has("arrival") && self.numeric_cell("arrival").is_none();
        match length {
            None | Some(Duration::ZERO) if is_unstarted => Some(Remark::Unstarted),
            _ => (length.is_none() || is_unsubmitted).then_some(Remark::Unmeasured),
        }
    }

    /// True for a job that had not ended when the log was printed.
    pub fn is_unfinished(&self) -> bool {
        self.numeric_cell("start").is_some() && self.columns.has("end") && self.numeric_cell("end").is_none()
            || self.survey.slurm.as_ref().is_some_and(|slurm| slurm.is_unfinished(self.record))
    }

    /// True for comments, footnotes, and figures about the rows above.
    pub fn is_no_task(&self, is_last: impl FnOnce() -> bool) -> bool {
        let numerals = self.survey.number_format;
        let is_time = |column| self.text(column).is_some_and(|cell| numerals.is_time(cell));
        let length = if self.columns.has("length") { "length" } else { "end" };
        let needed = ["arrival", length].into_iter().filter(|column| self.columns.has(column));
        let given = needed.clone().filter(|column| is_time(column)).count();
        let needed = needed.count();
        let says = |column| self.text(column).is_some();
        let nothing = !says("arrival") && !says(length);
        let first = self.record.iter().find(|cell| !cell.is_empty()).unwrap_or_default();
        let is_total = TOTALS.contains(&first.trim_end_matches(':').to_lowercase().as_str());
        let is_text = !numerals.is_time(first);
        let alone = self.record.iter().filter(|cell| !cell.is_empty()).count() == 1;
        if given < needed {
            is_comment(self.record) || is_text && (nothing || is_total || alone)
        } else {
            is_total && is_last()
        }
    }

    fn error(&self, column: &str, message: String) -> ScenarioError {
        let line = self.record.position().map_or(0, |position| position.line() as u32);
        let place = self.columns.position_of(column).map_or(1, |(place, _)| place as u32 + 1);
        ScenarioError { line, column: place, path: column.to_owned(), message }
    }

    fn number_error(&self, column: &str, cell: &str, why: NumberError, expected: &str) -> ScenarioError {
        self.error(
            column,
            match why {
                NumberError::NoNumber => format!("{:?} where {expected} was expected", short(cell)),
                NumberError::TooLong => format!(
                    "{:?} is too large: a time is at most {} s, about 285 years. For a smaller unit, write it behind the \
                     column's name, such as (ms) or (ns)",
                    short(cell),
                    LONGEST / SECOND
                ),
                NumberError::AmbiguousDate => {
                    format!("{:?} may begin with the day or with the month: write dates as 2026-01-31", short(cell))
                }
                NumberError::Ambiguous => {
                    let whole = cell.replace(',', "");
let plain = cell.replace(',', ".");
                    format!(
                        "{:?} may be {} or {}: write it without the comma",
                        short(cell),
                        short(&whole),
                        short(&plain)
                    )
                }
            },
        )
    }

    /// The time in a column, whose bare numbers are so many seconds; a clock of two numbers begins with those of `first`.
    fn parse_duration(&self, column: &str, first: f64) -> Result<Option<Duration>, ScenarioError> {
        let (Some(cell), Some((_, unit))) = (self.numeric_cell(column), self.columns.position_of(column)) else {
            return Ok(None);
        };
        let first = if unit == 60.0 || unit == HOUR { unit } else { first };
        self.survey
            .number_format
            .parse_time(cell, unit, first)
            .map(Some)
            .map_err(|why| self.number_error(column, cell, why, EXPECTED_TIME))
    }

    /// True when a length such as `1:30` is hours and minutes, as the clock of its arrival is. Elsewhere it is a stopwatch's
    /// minutes and seconds, and Slurm leaves out the hours of a short one.
    pub fn counts_hours(&self) -> bool {
        self.survey.slurm.is_none() && self.text("arrival").is_some_and(|cell| cell.contains(':'))
    }

    fn time(&self, column: &str) -> Result<Option<Duration>, ScenarioError> {
        self.parse_duration(column, if self.counts_hours() { HOUR } else { 60.0 })
    }

    /// A length of time of which 0 means that there is none.
    fn positive_duration(&self, column: &str) -> Result<Option<Duration>, ScenarioError> {
        Ok(self.time(column)?.filter(|time| !time.is_zero()))
    }

    /// An instant, counted from the table's epoch.
    fn instant(&self, column: &str) -> Result<Option<Time>, ScenarioError> {
        let Some(time) = self.parse_duration(column, HOUR)? else { return Ok(None) };
        let seconds = time.as_secs_f64();
        let cell = self.text(column).unwrap_or_default();
        Ok(Some(Time(match self.survey.epoch {
            // The number counts days, and its 6 decimals tell the second.
            Epoch::SpreadsheetDays => ((seconds * DAY + 0.5) as u64).saturating_mul(SECOND).min(LONGEST),
            Epoch::Overnight if seconds < DAY / 2.0 && calendar::parse_clock(cell, HOUR).is_some() => {
                time.0 + DAY as u64 * SECOND
            }
            _ => time.0,
        })))
    }

    /// The length that a column gives, or else the time from the start to the end.
    fn length(&self) -> Result<Option<Duration>, ScenarioError> {
        if let Some(length) = self.time("length")? {
            let is_shared = self.survey.slurm.as_ref().is_some_and(|slurm| slurm.has_cpu_time);
            let processors = if is_shared { self.cpu()?.unwrap_or(1.0) as u64 } else { 1 };
            return Ok(Some(Duration(length.0 / processors.max(1))));
        }
        match (self.instant("start")?, self.instant("end")?) {
            (Some(start), Some(end)) if end < start => {
                Err(self.error("end", "this end is before its start".to_owned()))
            }
            (Some(start), Some(end)) => Ok(Some(end.since(start))),
            _ => Ok(None),
        }
    }

    /// How long after its arrival a task is due.
    fn deadline(&self, arrival: Time) -> Result<Option<Duration>, ScenarioError> {
        match self.instant("due")? {
            Some(due) if due > arrival => Ok(Some(due.since(arrival))),
            Some(_) => {
                let fault = self.error("due", "this deadline is not after the arrival of its task".to_owned());
                Err(ScenarioError { path: "deadline".to_owned(), ..fault })
            }
            None => self.time("deadline"),
        }
    }

    /// What was read of a cell, when that is a number within `range`.
    fn check_range(
        &self,
        (column, cell): (&str, &str),
        read: Result<f64, NumberError>,
        range: std::ops::RangeInclusive<f64>,
        what: &str,
    ) -> Result<Option<f64>, ScenarioError> {
        let read =
            read.and_then(|number| if range.contains(&number) { Ok(number) } else { Err(NumberError::NoNumber) });
        read.map(Some).map_err(|why| self.number_error(column, cell, why, what))
    }

    fn number_in_range(
        &self,
        column: &str,
        range: std::ops::RangeInclusive<f64>,
        what: &str,
    ) -> Result<Option<f64>, ScenarioError> {
        let (Some(cell), Some((_, unit))) = (self.numeric_cell(column), self.columns.position_of(column)) else {
            return Ok(None);
        };
        self.check_range(
            (column, cell),
            self.survey.number_format.parse_amount(cell, unit, number::size_unit),
            range,
            what,
        )
    }

    fn amount(&self, column: &str) -> Result<Option<f64>, ScenarioError> {
        self.number_in_range(column, 0.0..=AMOUNT_MAX, EXPECTED_AMOUNT)
    }

    /// What a column says, or else Slurm's list of resources under `key`.
    fn resource(&self, column: &str, key: &str) -> Option<&'r str> {
        self.numeric_cell(column).or_else(|| self.survey.slurm.as_ref()?.resource(self.record, key))
    }

    fn count(&self, column: &str, key: &str) -> Result<Option<f64>, ScenarioError> {
        let Some(cell) = self.resource(column, key) else { return Ok(None) };
        // Slurm counts whole processors, so that `1.024` is what a spreadsheet made of 1024.
        let numerals = if self.survey.slurm.is_some() && cell.ends_with(|last: char| last.is_ascii_digit()) {
            NumberFormat {
                comma: SeparatorRole::Thousands,
                point: SeparatorRole::Thousands,
                ..self.survey.number_format
            }
        } else {
            self.survey.number_format
        };
        self.check_range((column, cell), numerals.parse_count(cell), 0.0..=AMOUNT_MAX, EXPECTED_AMOUNT)
    }

    /// The processors of a task, or else its nodes.
    fn cpu(&self) -> Result<Option<f64>, ScenarioError> {
        match self.count("cpu", "cpu")? {
            None if !self.columns.has("cpu") => Ok(self.count("nodes", "node")?.filter(|nodes| *nodes > 0.0)),
            cpu => Ok(cpu),
        }
    }

    /// Megabytes in all: Slurm writes `4Gn` for each node and `4000Mc` for each processor.
    fn memory(&self) -> Result<Option<f64>, ScenarioError> {
        let Some(cell) = self.resource("memory", "mem") else { return Ok(None) };
        let (each, times) = match (cell.strip_suffix('n'), cell.strip_suffix('c')) {
            (Some(each), _) => (each, self.count("nodes", "node")?),
            (_, Some(each)) => (each, self.cpu()?),
            _ => (cell.trim_end_matches('?'), None),
        };
        let unit = self.columns.position_of("memory").map_or(1.0, |(_, unit)| unit);
        let read = self
            .survey
            .number_format
            .parse_amount(each, unit, number::size_unit)
            .map(|each| each * times.unwrap_or(1.0));
        // A log with larger jobs does without memory.
        let most = if self.survey.slurm.is_some() { f64::MAX } else { AMOUNT_MAX };
        self.check_range(
            ("memory", cell),
            read,
            0.0..=most,
            "a number of megabytes from 0 to 4000000, or a size such as 8GB,",
        )
    }

    /// The priority of a job in a table of Slurm's.
    pub fn slurm_priority(&self) -> Result<Option<u32>, ScenarioError> {
        Ok(self
            .number_in_range("priority", 0.0..=f64::from(u32::MAX), "a whole number")?
            .map(|priority| priority as u32))
    }

    /// A number, or a word: high goes first.
    fn priority(&self) -> Result<Option<i32>, ScenarioError> {
        const WORDS: [&[&str]; 5] = [
            &["highest", "最高"],
            &["high", "高", "alta", "haute", "hoch"],
            &["medium", "normal", "中", "media", "média", "moyenne", "mittel"],
            &["low", "低", "baja", "baixa", "basse", "niedrig"],
            &["lowest", "最低"],
        ];
        let word = self.text("priority").map(str::to_lowercase);
        let place = word.and_then(|word| WORDS.iter().position(|words| words.contains(&word.as_str())));
        place.map_or_else(|| self.integer("priority"), |place| Ok(Some(place as i32)))
    }

    /// `2` and `2.0`.
    fn integer(&self, column: &str) -> Result<Option<i32>, ScenarioError> {
        const EXPECTED: &str = "a whole number";
        match self.number_in_range(column, f64::from(i32::MIN)..=f64::from(i32::MAX), EXPECTED)? {
            Some(number) if number.fract() != 0.0 => {
                Err(self.number_error(column, self.text(column).unwrap_or_default(), NumberError::NoNumber, EXPECTED))
            }
            number => Ok(number.map(|number| number as i32)),
        }
    }

    /// What is wrong with a row that has no time in this column.
    fn missing_error(&self, column: &str) -> ScenarioError {
        let width = self.columns.width;
        if self.record.len() < width {
            let message = format!("{} columns where the header has {width}", self.record.len());
            ScenarioError { column: 1, path: String::new(), ..self.error(column, message) }
        } else {
            self.error(column, "nothing where a time was expected".to_owned())
        }
    }

    /// None without `io_every`, or when that is 0.
    fn io(&self) -> Result<Option<Io>, ScenarioError> {
        let length = self.time("io_length")?.unwrap_or_default();
        Ok(self.positive_duration("io_every")?.map(|every| Io { every, length }))
    }

    /// `work` is the sum of its CPU bursts, if it lists them.
    pub fn task(&self, work: Option<Duration>) -> Result<TaskSpec, ScenarioError> {
        let width = self.columns.width;
        if self.record.iter().skip(width).any(|cell| !cell.is_empty()) {
            let more = "put a cell with a comma in it in quotes, or semicolons between the columns";
            let message = format!("{} columns where the header has {width}: {more}", self.record.len());
            return Err(ScenarioError { column: width as u32 + 1, path: String::new(), ..self.error("", message) });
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
            priority: if self.survey.slurm.is_some() { None } else { self.priority()? },
            cpu: self.cpu()?,
            memory: self.memory()?,
            disk: self.amount("disk")?,
            deadline: self.deadline(arrival)?,
            estimate: self.positive_duration("estimate")?,
            weight: weight.map_err(|_| self.error("weight", "a whole number from 1 up was expected".to_owned()))?,
            period: self.positive_duration("period")?,
            io: self.io()?,
            tenant: self.single_line("tenant"),
            region: self.single_line("region"),
            key: self.single_line("key"),
            after: self.text("after").map_or_else(Vec::new, |list| vec![list.to_owned()]),
            output: self.amount("output")?.unwrap_or(0.0),
        })
    }
}

fn is_empty(cell: &str) -> bool {
    ["", "-", "–", "—", "n/a", "null", "none"].iter().any(|word| word.eq_ignore_ascii_case(cell))
}

/// True for a cell that has no number to give: an empty one, or a word that Slurm prints in place of a number.
pub(super) fn is_placeholder(cell: &str) -> bool {
    const WORDS: [&str; 7] = ["unknown", "unlimited", "partition_limit", "invalid", "infinite", "not_set", "0?"];
    // A cell that is too long for its column ends in a plus.
    let stem = cell.strip_suffix('+').filter(|stem| stem.len() > 2);
    let is = |word: &&str| match stem {
        Some(stem) => word.get(..stem.len()).is_some_and(|start| start.eq_ignore_ascii_case(stem)),
        None => word.eq_ignore_ascii_case(cell),
    };
    is_empty(cell) || WORDS.iter().any(is)
}
