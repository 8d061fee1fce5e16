//! Metamorphic tests: runs whose results have a known relation, although neither result is known.
//!
//! A scheduler that makes a poor decision breaks no invariant, but it usually decides differently
//! in a scenario that should be equivalent. Each relation draws a small `case::Case` or
//! `system::System`, with policies from the tables, and states its conditions in its doc comment.

mod batch;
mod case;
mod cores;
mod disciplines;
mod history;
mod invariance;
mod run;
mod services;
mod statistics;
mod system;

use super::Verdict;
use crate::soak::{Report, run_seeds_in_parallel};
use run::Experiment;
use std::ops::Range;
use std::panic::{self, AssertUnwindSafe};

/// The suite's name on the `soak` command line.
pub const NAME: &str = "relations";

/// The number of failing seeds that a report lists for each relation.
const LISTED_SEEDS_MAX: usize = 10;

/// A relation with its name, which also selects its random stream.
type Relation = (&'static str, fn(&mut Experiment) -> Verdict);

const RELATIONS: [&[Relation]; 7] = [
    invariance::RELATIONS,
    history::RELATIONS,
    disciplines::RELATIONS,
    cores::RELATIONS,
    batch::RELATIONS,
    statistics::RELATIONS,
    services::RELATIONS,
];

struct Failure {
    seed: u64,
    message: String,
    /// The scenarios that were run, as a YAML document each.
    scenarios: String,
}

/// Returns the names of all relations.
pub fn names() -> impl Iterator<Item = &'static str> {
    RELATIONS.into_iter().flatten().map(|(name, _)| *name)
}

/// Checks the relation called `only`, or else all, for `seeds`. The report has one failure for each
/// violated relation, and its coverage counts the seeds that met a relation's conditions.
pub fn run_all(seeds: Range<u64>, only: Option<&str>) -> Report {
    let mut report = Report::default();
    for &relation in RELATIONS.into_iter().flatten() {
        let (name, _) = relation;
        if only.is_some_and(|only| only != name) {
            continue;
        }

        let outcomes = run_seeds_in_parallel(seeds.clone(), |seed| check(relation, seed), || {});
        let mut applied = 0;
        let mut failures = Vec::new();
        for outcome in outcomes.into_values() {
            let outcome = outcome.expect("`check` catches the panics of a relation");
            applied += u64::from(!matches!(outcome, Ok(false)));
            failures.extend(outcome.err());
        }

        report.coverage.insert(name, applied);
        report.failures.extend(describe_failures(name, &failures));
    }
    report
}

/// Checks one seed, and returns whether it met the conditions of the relation.
fn check((name, relation): Relation, seed: u64) -> Result<bool, Failure> {
    let mut experiment = Experiment::new(seed, name);
    let verdict = panic::catch_unwind(AssertUnwindSafe(|| relation(&mut experiment)));
    let verdict = verdict.unwrap_or_else(|_| Err("a panic".to_owned()));
    verdict.map_err(|message| Failure {
        seed,
        message: format!("{message} ({})", experiment.describe_policies()),
        scenarios: experiment.format_scenarios(),
    })
}

/// Lists the first failures of a relation, and the scenarios of the smallest one.
fn describe_failures(name: &str, failures: &[Failure]) -> Option<String> {
    let smallest = failures.iter().min_by_key(|failure| failure.scenarios.len())?;
    let mut text = format!("[{name}] fails for {} seeds\n", failures.len());
    for Failure { seed, message, .. } in failures.iter().take(LISTED_SEEDS_MAX) {
        text += &format!("  seed {seed}: {message}\n");
    }

    let Failure { seed, message, scenarios } = smallest;
    Some(format!("{text}`soak {seed} 1 {NAME} {name}` is the smallest: {message}\n{scenarios}"))
}
