//! The note on initial logs that no run of Raft can produce.

use super::{Context, Note};
use switchyard_consensus::Term;
use switchyard_consensus::raft::given_logs::{self, GivenLog};

pub(super) fn notes(cx: &Context, notes: &mut Vec<Note>) {
    let mut logs = Vec::new();
    for (name, terms) in &cx.scenario.logs {
        logs.push(GivenLog::new(name, terms.iter().copied().map(Term).collect()));
    }

    if let Err(impossible) = given_logs::check(&logs) {
        notes.push(Note::surprise("logs", impossible.reason));
    }
}
