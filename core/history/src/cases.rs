//! Exercises about histories and stores: a case in JSON, its answer in JSON.
//!
//! Nothing is computed here: a case becomes a [`History`](crate::History) or commands of a [`store`](crate::store). Where a
//! search reaches its bound, the answer is null.

mod json_input;
mod linear;
mod histories;
mod stores;
mod scripts;

use json_input::JsonInput;
use serde_json::Value as Json;

/// Why a case cannot be solved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// Where in the case, such as `steps[2][0]`; empty for all of it.
    pub path: String,
    /// What is wrong there, and what was expected.
    pub message: String,
}

type Solver = fn(&JsonInput) -> Result<Json, Problem>;

const KINDS: &[(&str, Solver)] = &[
    ("history/check", linear::check),
    ("history/session", histories::session),
    ("history/causal", histories::causal),
    ("history/staleness", histories::staleness),
    ("history/anomalies", histories::anomalies),
    ("store/version_vectors", stores::version_vectors),
    ("store/quorum", stores::quorum),
    ("lock/script", stores::lock),
    ("zookeeper/script", scripts::zookeeper),
    ("etcd/script", scripts::etcd),
];

/// The kinds of exercise that [`solve`] takes.
pub fn kinds() -> impl Iterator<Item = &'static str> {
    KINDS.iter().map(|(kind, _)| *kind)
}

/// The answer to one case: an object.
///
/// # Errors
/// When the kind is not among [`kinds`], or a given field is missing or makes no sense.
pub fn solve(kind: &str, case: &Json) -> Result<Json, Problem> {
    solve_observed(kind, case, &|_, _| ())
}

/// Gets an object and the key that is looked up in it.
type OnLookup<'a> = &'a dyn Fn(&Json, &str);

/// The same for a caller that reports the fields that are never read.
#[doc(hidden)]
pub fn solve_observed(kind: &str, case: &Json, on_lookup: OnLookup) -> Result<Json, Problem> {
    let case = JsonInput::case(case, on_lookup);
    let found = KINDS.iter().find(|(known, _)| *known == kind);
    found.ok_or_else(|| case.problem(format!("there is no kind {}", crate::Value::from(kind))))?.1(&case)
}
