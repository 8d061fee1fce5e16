//! Solvers for exercises on histories of client operations and on data stores. Each takes a case
//! (one instance of an exercise) as JSON and returns the answer as JSON.
//!
//! This module only converts a case into a [`History`](crate::History) or into commands for a
//! [`store`](crate::store). If a search exhausts its work budget, its field of the answer is null,
//! except that `history/staleness` returns an error.

mod json_input;
mod linearizability;
mod histories;
mod stores;
mod scripts;
mod timestamps;

pub use timestamps::answer as timestamp_answer;

use json_input::{CaseContext, JsonInput};
use serde_json::Value as Json;

/// An error in the input of an exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The JSON path of the error, such as `steps[2][0]`. Empty if the error concerns the whole
    /// case.
    pub path: String,
    /// A description of the error and of the expected input.
    pub message: String,
}

type Solver = fn(&JsonInput) -> Result<Json, switchyard_json::Problem>;

const KINDS: &[(&str, Solver)] = &[
    ("history/check", linearizability::check),
    ("history/session", histories::session),
    ("history/causal", histories::causal),
    ("history/staleness", histories::staleness),
    ("history/anomalies", histories::anomalies),
    ("store/version_vectors", stores::version_vectors),
    ("store/quorum", stores::quorum),
    ("lock/script", stores::lock),
    ("zookeeper/script", scripts::zookeeper),
    ("etcd/script", scripts::etcd),
    ("clocks/timestamps", timestamps::solve),
];

/// Returns the kinds of exercise that [`solve`] accepts.
pub fn kinds() -> impl Iterator<Item = &'static str> {
    KINDS.iter().map(|(kind, _)| *kind)
}

/// Solves one case and returns the answer as a JSON object.
///
/// # Errors
/// Returns an error if `kind` is not among [`kinds`], or if an input field is missing or invalid.
pub fn solve(kind: &str, case: &Json) -> Result<Json, Problem> {
    solve_observed(kind, case, &|_, _| ())
}

/// A callback that receives a JSON object and the key being looked up in it.
type OnLookup<'a> = &'a dyn Fn(&Json, &str);

/// Solves a case like [`solve`], and calls `on_lookup` for each field lookup so that the caller can
/// report unused fields.
pub fn solve_observed(kind: &str, case: &Json, on_lookup: OnLookup) -> Result<Json, Problem> {
    let Some((_, solver)) = KINDS.iter().find(|(name, _)| *name == kind) else {
        let message = format!("there is no kind {}", crate::Value::from(kind));
        return Err(Problem { path: String::new(), message });
    };
    solver(&JsonInput::document(case, CaseContext(on_lookup)))
        .map_err(|switchyard_json::Problem { path, message }| Problem { path, message })
}
