//! Translates Raft's messages into those of etcd's specification.

use super::line::{Kind, Message};
use crate::replicas::node::Register;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::raft::{Appended, Campaign, Message as Raft};
use switchyard_consensus::{AnyMessage, Index, Term};

/// Converts a Raft message to etcd's form. Returns `None` for a message that the specification does not have.
///
/// A snapshot becomes an append of the entries that it covers. The specification's own `MsgSnap` is
/// such an append too, but it has no effect on a follower that has committed anything, and no line
/// can receive its response.
/*>>to_etcd_message*/ pub(super) fn translate(
    from: ReplicaId,
    to: ReplicaId,
    message: &AnyMessage<u8, Register>,
) -> Option<Message> {
    let AnyMessage::Raft(message) = message else { return None };
    let new = |kind| Message::new(kind, from, to, message.term());
    Some(match *message {
        Raft::RequestVote { last_log_index, last_log_term, campaign, .. }
            if campaign != Campaign::PreVote =>
        {
            Message { index: last_log_index, log_term: last_log_term, ..new(Kind::Vote) }
        }
        Raft::RequestVoteReply { granted, pre_vote: false, .. } => {
            Message { reject: !granted, ..new(Kind::VoteResponse) }
        }
        Raft::AppendEntries {
            prev_log_index: index,
            prev_log_term: log_term,
            ref entries,
            leader_commit,
            ..
        } => Message {
            index,
            log_term,
            entries: entries.len(),
            commit: leader_commit,
            ..new(Kind::Append)
        },
        Raft::InstallSnapshot { last_included_index, state: Some(_), .. } => Message {
            entries: last_included_index.0 as usize,
            commit: last_included_index,
            ..new(Kind::Append)
        },
        Raft::AppendEntriesReply { outcome: Appended::Accepted { match_index: index }, .. }
        | Raft::InstallSnapshotReply { last_included_index: index, installed: true, .. } => {
            Message { index, ..new(Kind::AppendResponse) }
        }
        Raft::AppendEntriesReply { .. } => Message { reject: true, ..new(Kind::AppendResponse) },
        _ => return None,
    })
}

/// Removes the entries up to `index` from an append. `log` holds the terms of the sender's entries.
pub(super) fn skip_entries(append: &mut Message, index: Index, log: &[Term]) {
    if index > append.index
        && let Some(term) = log.get(index.0 as usize - 1)
    {
        append.entries = append.end().0.saturating_sub(index.0) as usize;
        append.index = index;
        append.log_term = *term;
    }
}
