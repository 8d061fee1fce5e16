//! Translates Raft's messages into those of etcd's TLA+ specification.

use super::line::{Message, MessageKind};
use crate::replicas::node::Register;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::raft::{Appended, Campaign, Message as Raft};
use switchyard_consensus::{AnyMessage, Index, Term};

/// Converts a Raft message to etcd's form. Returns `None` for a message that the specification does
/// not have.
///
/// A snapshot becomes an append of the entries that it covers. The specification's own `MsgSnap` is
/// such an append too, but it has no effect on a follower that has committed anything, and no trace
/// line can receive its response.
pub(super) fn to_etcd_message(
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
            Message { index: last_log_index, log_term: last_log_term, ..new(MessageKind::Vote) }
        }
        Raft::RequestVoteReply { granted, pre_vote: false, .. } => {
            Message { reject: !granted, ..new(MessageKind::VoteResponse) }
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
            entry_count: entries.len(),
            commit: leader_commit,
            ..new(MessageKind::Append)
        },
        Raft::InstallSnapshot { last_included_index, state: Some(_), .. } => Message {
            entry_count: last_included_index.0 as usize,
            commit: last_included_index,
            ..new(MessageKind::Append)
        },
        Raft::AppendEntriesReply { outcome: Appended::Accepted { match_index: index }, .. }
        | Raft::InstallSnapshotReply { last_included_index: index, installed: true, .. } => {
            Message { index, ..new(MessageKind::AppendResponse) }
        }
        Raft::AppendEntriesReply { .. } => {
            Message { reject: true, ..new(MessageKind::AppendResponse) }
        }
        _ => return None,
    })
}

/// Removes the entries up to `index` from an append. `log` holds the terms of the sender's entries.
pub(super) fn skip_entries(append: &mut Message, index: Index, log: &[Term]) {
    if index > append.index
        && let Some(term) = log.get(index.0 as usize - 1)
    {
        append.entry_count = append.last_entry_index().0.saturating_sub(index.0) as usize;
        append.index = index;
        append.log_term = *term;
    }
}
