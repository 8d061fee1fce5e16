//! One line of a log.

use switchyard_base::clock::Duration;
use switchyard_base::hint::short;
use switchyard_scenario::ScenarioError;

const COLUMNS: [&str; 18] = [
    "job number",
    "submit time",
    "wait time",
    "run time",
    "allocated processors",
    "average cpu time",
    "used memory",
    "requested processors",
    "requested time",
    "requested memory",
    "status",
    "user",
    "group",
    "executable",
    "queue",
    "partition",
    "preceding job",
    "think time",
];

/// The columns that are used, as indices into [`COLUMNS`].
const USED: [usize; 8] = [1, 3, 4, 6, 7, 8, 11, 14];

/// What is used of a line; `None` for -1.
pub(super) struct Job {
    pub number: i64,
    pub submit_time: Option<Duration>,
    pub run_time: Option<Duration>,
    /// Those that it was given, or else those that it asked for.
    pub processors: Option<u32>,
    /// True when the log says that it was given none.
    unplaced: bool,
    /// The time that was asked for.
    pub requested_time: Option<Duration>,
    /// Kilobytes for each processor.
    pub memory: Option<f64>,
    status: i8,
    pub user: Option<i64>,
    pub queue: Option<i64>,
    pub has_predecessor: bool,
}

impl Job {
    pub fn read(line: u32, text: &str) -> Result<Self, ScenarioError> {
        let mut numbers = [0.0; 18];
        let mut count = 0;
        for word in text.split_whitespace() {
            let fault = |name: &str, message: String| {
                let before = word.as_ptr() as usize - text.as_ptr() as usize;
                let column = text[..before].chars().count() as u32 + 1;
                ScenarioError { line, column, path: name.to_owned(), message }
            };
            let Some(name) = COLUMNS.get(count) else {
                return Err(fault("", format!("more than 18 columns: {word:?} is extra")));
            };
            let number =
                number(word).ok_or_else(|| fault(name, format!("{:?} where a number was expected", short(word))))?;
            // Clocks that were set back leave odd numbers where nothing depends on them.
            if number < 0.0 && number != -1.0 && USED.contains(&count) {
                let message = format!("{number} where a number from 0 up, or -1 for unknown, was expected");
                return Err(fault(name, message));
            }
            numbers[count] = number;
            count += 1;
        }
        if count < 18 {
            let column = text.trim_end().chars().count() as u32 + 1;
            let message = format!("the line ends after {count} of 18 columns: expected the {} here", COLUMNS[count]);
            return Err(ScenarioError { line, column, path: String::new(), message });
        }
        let known = |place: usize| (numbers[place] >= 0.0).then_some(numbers[place]);
        let above_zero = |place: usize| known(place).filter(|number| *number > 0.0);
        let whole = |place: usize| known(place).map(|number| number as i64);
        let time = |place: usize| known(place).and_then(Duration::from_secs_f64);
        Ok(Self {
            number: numbers[0] as i64,
            submit_time: time(1),
            run_time: time(3),
            processors: above_zero(4).or(above_zero(7)).map(|count| count as u32),
            unplaced: numbers[4] == 0.0,
            requested_time: time(8).filter(|time| !time.is_zero()),
            memory: above_zero(6),
            status: numbers[10] as i8,
            user: whole(11),
            queue: whole(14),
            has_predecessor: above_zero(16).is_some(),
        })
    }

    /// True for one stretch of a job that was swapped out in between: it goes on (2), or ends there (3, 4).
    pub fn is_part(&self) -> bool {
        (2..=4).contains(&self.status)
    }

    /// Whether it was cancelled (5) or failed while it waited.
    pub fn never_started(&self) -> bool {
        self.run_time.is_none_or(Duration::is_zero) && (self.status == 5 || self.unplaced)
    }

    /// Takes in a later part of the same job.
    pub fn join(&mut self, part: &Self) {
        self.run_time = match (self.run_time, part.run_time) {
            (Some(a), Some(b)) => Some(Duration(a.0.saturating_add(b.0))),
            (a, b) => a.or(b),
        };
        self.processors = self.processors.max(part.processors);
        self.unplaced &= part.unplaced;
        self.requested_time = self.requested_time.or(part.requested_time);
        self.memory = if part.memory > self.memory { part.memory } else { self.memory };
    }
}

/// A number as logs write it: nearly always a whole one, which is read in a tenth of the time.
fn number(word: &str) -> Option<f64> {
    let digits = word.strip_prefix('-').unwrap_or(word).as_bytes();
    if (1..=15).contains(&digits.len()) && digits.iter().all(u8::is_ascii_digit) {
        let number = digits.iter().fold(0_u64, |number, digit| number * 10 + u64::from(digit - b'0')) as f64;
        return Some(if digits.len() < word.len() { -number } else { number });
    }
    word.parse().ok().filter(|number: &f64| number.is_finite())
}
