//! The exercise `raft/logs`: whether the logs of a cluster can occur, who can be elected, and which
//! entries are safe.

use crate::Problem;
use crate::answer::Answer;
use crate::json_input::JsonInput;
use crate::protocols::answer_from_json;
use switchyard_consensus::Term;
use switchyard_questions::logs::{Analysis, ENTRIES_MAX, NODE_COUNTS, TERM_MAX, answer_json};

/// Analyses `logs`, which has the terms of each node's entries.
pub(crate) fn solve_logs(case: &JsonInput) -> Result<Answer, Problem> {
    let given = case.list("logs")?;
    if !NODE_COUNTS.contains(&given.len()) {
        let (min, max) = NODE_COUNTS.into_inner();
        let message = format!("expected {min} to {max} logs, not {}", given.len());
        return Err(case.problem_at("logs", message));
    }

    let mut logs = Vec::new();
    for entries in given {
        let mut log = Vec::new();
        for entry in entries.items_at_most(ENTRIES_MAX)? {
            log.push(Term(entry.as_integer(0, TERM_MAX as i64)? as u64));
        }
        logs.push(log);
    }
    Ok(answer_from_json(&answer_json(&Analysis::new(logs))))
}
