//! The rules that a follower commits, and a leader counts, only what AppendEntries has verified.
//!
//! A log beyond that index may hold an earlier leader's entries. It rarely does, so these rules find
//! in a few walks the bugs whose harm thousands of walks miss, above all with batches of entries.

use super::call::{Input, Reaction};
use super::finding::{Blame, Checked};
use super::log_rules::has_previous_entry;
use std::collections::BTreeMap;
use switchyard_diagram::text;
use switchyard_own_raft::{MessageKind, Role, Rule};

#[derive(Clone)]
pub(super) struct VerifiedIndexes {
    /// The highest index that a matching AppendEntries has covered, by node and term.
    verified: BTreeMap<(usize, u64), u64>,
    /// The highest commit index that each node has had. Every later leader has those entries.
    committed: Vec<u64>,
}

impl VerifiedIndexes {
    pub fn new(node_count: usize) -> Self {
        Self { verified: BTreeMap::new(), committed: vec![0; node_count] }
    }

    /// Takes note of the call, and checks the indexes that it has raised.
    pub fn check(&mut self, reaction: &Reaction) -> Checked {
        let Reaction { call, before, after, .. } = *reaction;
        if !reaction.checks_logs {
            return Ok(());
        }
        if let Some((_, request)) = call.message_of(MessageKind::AppendEntries)
            && request.term == after.term
            && has_previous_entry(before, request)
        {
            let verified = self.verified.entry((call.node, after.term)).or_default();
            *verified = request.last_index().max(*verified);
        }

        if after.role == Role::Leader {
            self.check_match_index(reaction)?;
        } else if !matches!(call.input, Input::Restart) {
            self.check_commit_index(reaction)?;
        }
        self.committed[call.node] = after.commit_index.max(self.committed[call.node]);
        Ok(())
    }

    fn check_commit_index(&self, reaction: &Reaction) -> Checked {
        let Reaction { call, after, name, .. } = *reaction;
        let (index, known) = (after.commit_index, self.known_index(call.node, after.term));
        if index <= known || is_verified_by_term(reaction, index) {
            return Ok(());
        }

        let headline = text!(
            "{name} committed entry {index}, but its log is verified only up to index {known} in this term. An entry beyond that may be left over from an earlier leader.",
            "{name} 提交了条目 {index}，但本任期内它的日志只核对到索引 {known}。再往后的条目可能是以前的领导者留下的。"
        );
        let blame = Blame::Field("commitIndex");
        reaction.breaks(Rule::FollowerCommit, headline, blame).at_index(index).fail()
    }

    fn check_match_index(&self, reaction: &Reaction) -> Checked {
        let Reaction { call, before, after, name, .. } = *reaction;
        let Some((peer, reply)) = call.message_of(MessageKind::AppendEntriesReply) else {
            return Ok(());
        };
        let [old, new] =
            [before, after].map(|state| state.match_index.get(peer).copied().flatten());
        let Some(index) = new.and_then(|index| u64::try_from(index).ok()) else { return Ok(()) };

        // A refusal may carry a hint, which the leader can compare with its own log.
        let known = self.known_index(peer, after.term);
        if !reply.granted || new <= old || index <= known || is_verified_by_term(reaction, index) {
            return Ok(());
        }

        let peer_name = &reaction.names[peer];
        let headline = text!(
            "{name} raised its matchIndex for {peer_name} to {index}, but {peer_name}'s log is verified only up to index {known} in this term. An entry beyond that may be left over from an earlier leader.",
            "{name} 把 {peer_name} 的 matchIndex 提高到了 {index}，但本任期内 {peer_name} 的日志只核对到索引 {known}。再往后的条目可能是以前的领导者留下的。"
        );
        reaction.breaks(Rule::MatchIndex, headline, Blame::MatchIndex(peer)).at_index(index).fail()
    }

    /// Returns the index up to which `node` can know that it has the log of the leader of `term`.
    fn known_index(&self, node: usize, term: u64) -> u64 {
        self.verified.get(&(node, term)).copied().unwrap_or(0).max(self.committed[node])
    }
}

/// Returns whether the message that arrived gives the term of the node's entry at `index`. By Log
/// Matching, comparing that term verifies the entry as well as AppendEntries does.
fn is_verified_by_term(reaction: &Reaction, index: u64) -> bool {
    let message = reaction.call.message().zip(reaction.after.entry(index));
    message.is_some_and(|((_, message), entry)| message.has_own_term(entry.term))
}
