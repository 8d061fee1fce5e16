//! The table of jobs as it was typed, and the requests that change it.

use switchyard::clock::Duration;
use switchyard::jobs::table::{self, Column, Row};
use switchyard::jobs::{Discipline, Plan, Rules};
use switchyard::scenario::RunConfig;

/// What was typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Jobs {
    /// The cells.
    pub rows: Vec<Row>,
    /// The quantum as it was typed.
    pub quantum: String,
    /// The discipline whose chart is shown.
    pub discipline: Discipline,
    /// What textbooks settle differently.
    pub rules: Rules,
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
    Choose(Discipline),
    /// Another quantum.
    Quantum(String),
    /// Whether an arrival stands before who was just interrupted.
    ArrivalFirst(bool),
    /// Whether the larger priority goes first.
    LargerFirst(bool),
    /// Copies the results as a table.
    Copy,
}

impl Jobs {
    /// The table of a plan.
    pub fn of(plan: &Plan) -> Self {
        let quantum = table::number(plan.rules.quantum.0);
        Self { rows: table::rows(plan), quantum, discipline: plan.discipline, rules: plan.rules }
    }

    /// The jobs of a scenario that such a table made.
    pub fn of_config(config: &RunConfig, rules: &str) -> Option<Self> {
        let scenario = config.as_scenario()?;
        Plan::of(scenario, table::rules_of(rules)).map(|plan| Self::of(&plan))
    }

    /// Five jobs that every discipline treats differently.
    pub fn example() -> Self {
        let rows = ["P1 0 8 3", "P2 1 4 1", "P3 2 9 4", "P4 3 5 2", "P5 4 2 5"];
        let rules = Rules { quantum: Duration::from_secs(3), ..Rules::default() };
        let empty = Self::of(&Plan { discipline: Discipline::Srtf, rules, ..Plan::default() });
        Self { rows: table::pasted(&rows.join("\n")), ..empty }
    }

    /// The jobs that can run, and the place of each one's row.
    pub fn plan(&self) -> (Plan, Vec<usize>) {
        let (places, jobs) = table::read(&self.rows).jobs.into_iter().unzip();
        (Plan { jobs, discipline: self.discipline, rules: self.rules }, places)
    }

    /// Changes the table; what is not about it is left to the page.
    pub fn change(&mut self, request: JobsRequest) {
        match request {
            JobsRequest::Type(place, column, text) => {
                self.reach(place);
                if let Some(row) = self.rows.get_mut(place) {
                    row[column.place()] = text;
                }
            }
            JobsRequest::Paste(place, text) => {
                let pasted = table::pasted(&text);
                self.rows.truncate(place);
                self.rows.extend(pasted);
            }
            JobsRequest::Remove(place) if place < self.rows.len() => {
                self.rows.remove(place);
            }
            JobsRequest::Clear => self.rows.clear(),
            JobsRequest::Choose(discipline) => self.discipline = discipline,
            JobsRequest::Quantum(text) => {
                if let Some(quantum) = table::micros(&text).filter(|quantum| *quantum > 0) {
                    self.rules.quantum = Duration(quantum);
                }
                self.quantum = text;
            }
            JobsRequest::ArrivalFirst(first) => self.rules.arrival_first = first,
            JobsRequest::LargerFirst(first) => self.rules.larger_first = first,
            JobsRequest::Open | JobsRequest::Close | JobsRequest::Copy | JobsRequest::Remove(_) => {}
        }
        self.rows.truncate(switchyard::jobs::JOBS_MAX);
        while self.rows.last().is_some_and(|row| row.iter().all(String::is_empty)) {
            self.rows.pop();
        }
    }

    fn reach(&mut self, place: usize) {
        if self.rows.len() <= place {
            self.rows.resize(place + 1, Row::default());
        }
    }
}
