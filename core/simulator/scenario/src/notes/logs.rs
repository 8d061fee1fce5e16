//! The note on initial logs that no run of Raft can produce.

use super::{Context, Note};
use switchyard_consensus::Term;
use switchyard_consensus::raft::given_logs::{self, GivenLog};

pub(super) fn notes(cx: &Context, notes: &mut Vec<Note>) {
    let Some(control) = &cx.scenario.control else { return };
    if cx.scenario.logs.is_empty() {
        return;
    }

    // A node that is not listed has an empty log.
    let mut logs = Vec::new();
    for number in 1..=control.build().nodes() {
        let name = format!("n{number}");
        let terms = cx.scenario.logs.get(&name).map_or(&[][..], Vec::as_slice);
        logs.push(GivenLog::new(&name, terms.iter().copied().map(Term).collect()));
    }

    if let Err(impossible) = given_logs::check_cluster(&logs) {
        notes.push(Note::surprise("logs", impossible.reason));
    }
}
