//! The table of jobs as it was typed, and the requests that change it.

use super::practice::{Practice, PracticeRequest};
use switchyard::clock::Duration;
use switchyard::jobs::table::{self, Column, PastedTable, Row, TimeUnit};
use switchyard::jobs::{Discipline, JobSet, Level, Method, Rules, Settings, practice};
use switchyard::scenario::RunConfig;

/// What was typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JobTable {
    /// The cells.
    pub rows: Vec<Row>,
    /// Each [`Field`] as it was typed.
    pub setting_texts: [String; 3],
    /// The method whose chart is shown.
    pub method: Method,
    /// What textbooks settle differently.
    pub settings: Settings,
    /// There while the table is a seed's, and the chart is the student's to draw.
    pub practice: Option<Practice>,
    /// The rows that practice has replaced, until others are typed.
    pub rows_before_practice: Option<Vec<Row>>,
}

/// A setting that is typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    /// That of round robin.
    Quantum,
    /// Those of the feedback queue.
    Levels,
    /// Its cost.
    ContextSwitch,
}

impl Field {
    /// Puts what a text says into the settings; `None` when it makes no sense.
    pub fn parse_into(self, text: &str, settings: &mut Settings) -> Option<()> {
        let time = || table::micros(text).map(Duration);
        match self {
            Self::Quantum => settings.rules.quantum = time().filter(|quantum| !quantum.is_zero())?,
            Self::Levels => settings.levels = Level::parse_all(text)?,
            Self::ContextSwitch => settings.context_switch = time()?,
        }
        Some(())
    }
}

/// A request about the table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum JobsRequest {
    /// Shows the table: with the jobs that run, or with an example.
    Open,
    /// Shows the run of the jobs on the stage.
    Close,
    /// Another text in a cell.
    Type(usize, Column, String),
    /// A text was pasted into a cell: rows from there on.
    Paste(usize, String),
    /// Takes a row away.
    Remove(usize),
    /// Takes all rows away.
    Clear,
    /// Shows the chart of another discipline.
    Choose(Method),
    /// Another text for a setting.
    Set(Field, String),
    /// Whether an arrival stands before who was just interrupted.
    ArrivalFirst(bool),
    /// Whether the larger priority goes first.
    LargerFirst(bool),
    /// Whether SJF and SRTF compare the next CPU burst.
    NextBurst(bool),
    /// Whether a preempted job goes to the back.
    PreemptedToBack(bool),
    /// Begins, changes or ends practice.
    Practice(PracticeRequest),
    /// Brings back the rows that practice has replaced.
    Restore,
    /// Copies the results as a table.
    Copy,
}

impl JobTable {
    fn new(rows: Vec<Row>, method: Method, settings: Settings) -> Self {
        let [quantum, switch] = [settings.rules.quantum, settings.context_switch].map(|time| table::number(time.0));
        Self {
            rows,
            setting_texts: [quantum, Level::format_all(&settings.levels), switch],
            method,
            settings,
            practice: None,
            rows_before_practice: None,
        }
    }

    /// The jobs of a scenario that such a table made, with the words of its link.
    pub fn of_config(config: &RunConfig, settings: &str, practice: Option<&str>) -> Option<Self> {
        let (set, method) = JobSet::of(config, Settings::from_link_word(settings))?;
        let mut jobs = Self::new(table::rows_of(&set), method, set.settings.clone());
        // A link is untrusted: its seed counts only if it gives its table.
        let seed = practice.and_then(|seed| seed.parse().ok());
        if let Some(seed) = seed.filter(|seed| practice::table(*seed, set.has_io(), method) == jobs.rows) {
            jobs.begin_practice(seed, set.has_io());
        }
        Some(jobs)
    }

    /// Five jobs that every discipline treats differently.
    pub fn example() -> Self {
        let rows = table::pasted("P1 0 8 3\nP2 1 4 1\nP3 2 9 4\nP4 3 5 2\nP5 4 2 5");
        let rules = Rules { quantum: Duration::from_secs(3), ..Rules::default() };
        Self::new(rows, Method::Of(Discipline::Srtf), rules.into())
    }

    /// What a fragment opens: `jobs`, `practice`, or practice of a method, such as `practice=rr`.
    pub fn of_fragment(fragment: &str) -> Option<Self> {
        let mut jobs = Self::example();
        if fragment != "jobs" {
            let key = fragment.strip_prefix("practice=").or((fragment == "practice").then_some("sjf"))?;
            jobs.method = Method::of_key(key)?;
            jobs.change(JobsRequest::Set(Field::Quantum, "2".to_owned()));
            jobs.begin_practice(1, false);
        }
        Some(jobs)
    }

    /// The jobs that can run, and the index of each one's row.
    pub fn job_set(&self) -> (JobSet, Vec<usize>) {
        let (reading, io) = table::read_with_io(&self.rows);
        let (rows, jobs) = reading.jobs.into_iter().unzip();
        (JobSet { jobs, io, settings: self.settings.clone() }, rows)
    }

    /// Their run under the chosen method.
    pub fn config(&self) -> RunConfig {
        self.job_set().0.config(self.method)
    }

    /// Changes the table; what is not about it is left to the page. True when its run is another one now.
    pub fn change(&mut self, request: JobsRequest) -> bool {
        let rows = self.rows.clone();
        let rules = (self.settings.clone(), self.method);
        if matches!(request, JobsRequest::Type(..) | JobsRequest::Paste(..)) {
            self.rows_before_practice = None;
        }
        match request {
            JobsRequest::Type(place, column, text) => {
                self.ensure_row(place);
                if let Some(row) = self.rows.get_mut(place) {
                    row[column.place()] = text;
                }
            }
            JobsRequest::Paste(place, text) => {
                let pasted = PastedTable::read(&text, TimeUnit::AsWritten).rows;
                self.rows.truncate(place);
                self.rows.extend(pasted);
            }
            JobsRequest::Remove(place) if place < self.rows.len() => {
                self.rows.remove(place);
            }
            JobsRequest::Clear => self.rows.clear(),
            JobsRequest::Choose(method) => self.method = method,
            JobsRequest::Set(field, text) => {
                field.parse_into(&text, &mut self.settings);
                self.setting_texts[field as usize] = text;
            }
            JobsRequest::ArrivalFirst(first) => self.settings.rules.arrival_first = first,
            JobsRequest::LargerFirst(first) => self.settings.rules.larger_first = first,
            JobsRequest::NextBurst(is_on) => self.settings.next_burst = is_on,
            JobsRequest::PreemptedToBack(is_on) => self.settings.preempted_to_back = is_on,
            JobsRequest::Practice(PracticeRequest::Begin(seed, has_io)) => {
                if self.practice.is_none() {
                    self.rows_before_practice.get_or_insert_with(|| rows.clone());
                }
                self.begin_practice(seed, has_io);
            }
            JobsRequest::Practice(PracticeRequest::End) => self.practice = None,
            JobsRequest::Practice(request) => self.practice.iter_mut().for_each(|it| it.change(request)),
            JobsRequest::Restore => {
                self.rows = self.rows_before_practice.take().unwrap_or_else(|| rows.clone());
                self.practice = None;
            }
            JobsRequest::Open | JobsRequest::Close | JobsRequest::Copy | JobsRequest::Remove(_) => {}
        }
        let has_other_rules = (&self.settings, self.method) != (&rules.0, rules.1);
        // The answer was to another question.
        if has_other_rules && let Some(Practice { seed, has_io, .. }) = self.practice {
            self.begin_practice(seed, has_io);
        }
        self.rows.truncate(switchyard::jobs::JOBS_MAX);
        while self.rows.last().is_some_and(|row| row.iter().all(String::is_empty)) {
            self.rows.pop();
        }
        has_other_rules || self.rows != rows
    }

    fn begin_practice(&mut self, seed: u32, has_io: bool) {
        self.rows = practice::table(seed, has_io, self.method);
        let slots = self.job_set().0.solve(self.method).ok().flatten().as_ref().and_then(practice::Slots::of);
        self.practice = Some(Practice { seed, has_io, slots, ..Practice::default() });
    }

    fn ensure_row(&mut self, place: usize) {
        if self.rows.len() <= place {
            self.rows.resize(place + 1, Row::default());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn practice_keeps_the_typed_table_and_a_chart_whose_question_stays() {
        let mut jobs = JobTable::example();
        let practice = JobsRequest::Practice;
        assert!(jobs.change(practice(PracticeRequest::Begin(1, false))));
        // The first job runs first, so the second slot is the first that is open.
        for request in [PracticeRequest::Fill(Some(0)), PracticeRequest::MoveBy(99), PracticeRequest::Check] {
            assert!(!jobs.change(practice(request)));
        }
        assert!(!jobs.change(JobsRequest::Set(Field::Quantum, "3.0".to_owned())));
        assert_eq!(jobs.practice.as_ref().map(|it| it.cursor), Some(1));
        assert!(jobs.change(JobsRequest::Set(Field::ContextSwitch, "1".to_owned())));
        assert!(jobs.practice.as_ref().unwrap().answer.is_empty());
        for request in [practice(PracticeRequest::Begin(2, true)), practice(PracticeRequest::End), JobsRequest::Restore]
        {
            jobs.change(request);
        }
        assert_eq!(jobs.rows, JobTable::example().rows);
        assert_eq!(jobs.practice, None);
        assert_eq!(jobs.rows_before_practice, None);
    }
}
