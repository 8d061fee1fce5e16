//! Collects the logs that a Raft exercise states, and adds a note if they cannot occur.

use super::Message;
use crate::json_input::JsonInput;
use switchyard_consensus::raft::Storage;
use switchyard_consensus::raft::given_logs::{self, GivenLog};
use switchyard_consensus::{Entry, Index};

/// Attaches a note to `case` if `logs` cannot occur. The first log comes from the field
/// `first_key`, and all others from `other_key`.
pub(super) fn note_if_impossible(
    case: &JsonInput,
    logs: &[GivenLog],
    [first_key, other_key]: [&str; 2],
) {
    if let Err(impossible) = given_logs::check(logs) {
        let key = if impossible.position == 0 { first_key } else { other_key };
        case.context().warn(&case.value()[key], impossible.reason);
    }
}

pub(super) fn from_entries(name: &str, entries: &[Entry<()>]) -> GivenLog {
    GivenLog::new(name, entries.iter().map(|entry| entry.term).collect())
}

pub(super) fn from_storage(storage: &Storage<(), ()>, snapshot_index: Index) -> GivenLog {
    let mut log = GivenLog::new("given.log", storage.log.iter().map(|entry| entry.term).collect());
    log.previous = (snapshot_index, storage.log.term_at(snapshot_index).unwrap_or_default());
    log.current_term = Some(storage.current_term);
    log
}

/// Returns the part of its sender's log that `message` reveals, if any.
pub(super) fn from_message(name: &str, message: &Message) -> Option<GivenLog> {
    let (previous, entries): (_, &[_]) = match *message {
        Message::AppendEntries { prev_log_index, prev_log_term, ref entries, .. } => {
            ((prev_log_index, prev_log_term), &entries[..])
        }
        Message::RequestVote { last_log_index, last_log_term, .. } => {
            ((last_log_index, last_log_term), &[])
        }
        Message::InstallSnapshot { last_included_index, last_included_term, .. } => {
            ((last_included_index, last_included_term), &[])
        }
        _ => return None,
    };

    let mut log = from_entries(name, entries);
    log.previous = previous;
    log.current_term = Some(message.term());
    Some(log)
}
