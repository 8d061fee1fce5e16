//! Exercises about operation histories and replicated stores. `switchyard-history` solves them, and
//! this module converts its answers and errors.

use super::{Answer, JsonInput, Problem, Solver};
use serde_json::Value;
use switchyard_text::Message;

/// Each kind of exercise, with its solver.
pub(super) const KINDS: &[(&str, Solver)] = &[
    ("history/check", |case| solve("history/check", case)),
    ("history/session", |case| solve("history/session", case)),
    ("history/causal", |case| solve("history/causal", case)),
    ("history/staleness", |case| solve("history/staleness", case)),
    ("history/anomalies", |case| solve("history/anomalies", case)),
    ("store/version_vectors", |case| solve("store/version_vectors", case)),
    ("store/quorum", |case| solve("store/quorum", case)),
    ("lock/script", |case| solve("lock/script", case)),
    ("zookeeper/script", |case| solve("zookeeper/script", case)),
    ("etcd/script", |case| solve("etcd/script", case)),
    ("clocks/timestamps", |case| solve("clocks/timestamps", case)),
];

fn solve(kind: &str, case: &JsonInput) -> Result<Answer, Problem> {
    // The callback observes which fields of the case are read, so that unused ones can be reported.
    match switchyard_history::cases::solve_observed(kind, case.value(), &|object, key| {
        case.context().record(object, key)
    }) {
        Ok(Value::Object(mut fields)) => {
            forward_notes(case, &fields.remove("notes").unwrap_or_default());
            let fields = fields.into_iter().map(|(key, value)| (key, Answer::Verbatim(value)));
            Ok(Answer::Map(fields.collect()))
        }
        Ok(other) => Ok(Answer::Verbatim(other)),
        Err(problem) if problem.path.is_empty() => Err(case.problem(problem.message)),
        Err(problem) => Err(case.problem_at(&problem.path, problem.message)),
    }
}

/// Attaches each of an answer's `notes` to the field of `case` that its path names.
fn forward_notes(case: &JsonInput, notes: &Value) {
    for note in notes.as_array().into_iter().flatten() {
        if let (Some(key), Some(reason)) = (note["path"].as_str(), note["reason"].as_str()) {
            case.context().warn(&case.value()[key], Message::verbatim(reason));
        }
    }
}
