//! Committing and applying entries (Raft paper, sections 5.3 and 5.4.2).

use super::{Raft, RaftOutbox, Why};
use crate::{Index, Role, Value, quorum};

impl<C: Value, S: Value> Raft<C, S> {
    /// Commits the highest entry that a quorum has, if it belongs to the current term. An entry of
    /// an earlier term can still be overwritten, even on a majority (section 5.4.2, figure 8), so
    /// it commits only with a later entry of the current term.
    pub(super) fn advance_commit(&mut self, out: &mut RaftOutbox<C, S>) {
        let last = self.storage.log.last_index();
        let peers = &self.leadership.peers;
        let matched = |id| {
            if id == self.id {
                last
            } else {
                peers.iter().find(|peer| peer.id == id).map_or(Index::ZERO, |peer| peer.match_index)
            }
        };
        if let Some(index) = quorum::quorum_index(&self.quorum_membership(), matched) {
            self.commit_reached(index, out);
        }
    }

    /// Advances the commit index after a peer has matched the uncommitted `index`. Has the result
    /// of [`Self::advance_commit`], but avoids sorting if this peer completes a majority, or if no
    /// new entry has one.
    pub(super) fn advance_commit_after_match(&mut self, index: Index, out: &mut RaftOutbox<C, S>) {
        let members = self.quorum_membership();
        let needed = quorum::majority(members.voters.len());
        // `rules` are safety rules that can be switched off to demonstrate bugs.
        let counted = if self.params.rules.only_voters_commit {
            members.voters
        } else {
            members.all_members()
        };
        let replica_count_at = |index: Index| {
            let voters = self.leadership.peers.iter().filter(|peer| counted.contains(peer.id));
            voters.filter(|peer| peer.match_index >= index).count()
                + usize::from(members.voters.contains(self.id))
        };

        if members.is_joint() {
            self.advance_commit(out)
        } else if replica_count_at(index) == needed {
            self.commit_reached(index, out)
        } else if replica_count_at(self.commit_index.next()) >= needed {
            self.advance_commit(out)
        }
    }

    /// Commits up to `index`, which a quorum has replicated, unless that entry is from an earlier
    /// term.
    #[inline(always)]
    fn commit_reached(&mut self, index: Index, out: &mut RaftOutbox<C, S>) {
        if index <= self.commit_index {
            return;
        }

        let term = self.storage.current_term;
        let entry_term = self.storage.log.term_at(index).unwrap_or_default();
        if entry_term != term && self.params.rules.own_term_commit {
            return out.record_reason(Why::CommitHeldBack {
                quorum_index: index,
                entry_term,
                term,
            });
        }

        out.record_reason(Why::CommitAdvanced { from: self.commit_index, to: index, term });
        self.commit(index, out);
        if self.role == Role::Leader {
            self.resume_deferred_reads(out);
            if self.params.eager_commit {
                self.send_heartbeats(out);
            }
        }
    }

    /// Commits and applies the entries up to `index`.
    #[inline(always)]
    fn commit(&mut self, index: Index, out: &mut RaftOutbox<C, S>) {
        let previous_commit = std::mem::replace(&mut self.commit_index, index);
        self.apply(index.min(self.storage.log.last_index()), out);

        // An entry of this term follows everything that earlier leaders may have committed (section
        // 8).
        if self.role == Role::Leader && !self.leadership.is_ready && self.committed_in_term() {
            self.leadership.is_ready = true;
            out.announce_leadership(self.storage.current_term);
        }

        self.answer_waiting_reads(out);
        self.ask_for_snapshot(out);
        if self.membership_index > previous_commit || self.membership.is_joint() {
            self.advance_membership(previous_commit, out);
        }
    }

    /// Applies the committed entries up to `last`, one contiguously stored slice of the log at a
    /// time.
    #[inline(always)]
    fn apply(&mut self, last: Index, out: &mut RaftOutbox<C, S>) {
        // Do not collect the entries for an outbox that would discard them.
        if !out.keeps_all_effects() {
            self.last_applied = last;
        }

        while self.last_applied < last {
            let first = self.last_applied.next();
            // `shared_entries` may stop early, at the end of the chunk that holds `first`.
            let entries = self.storage.log.shared_entries(first, last);
            if entries.is_empty() {
                break;
            }
            self.last_applied = self.last_applied.plus(entries.len());
            out.apply(first, entries);
        }
    }

    /// Adopts the leader's commit index, up to `match_index`, the last index known to match the
    /// leader's log.
    pub(super) fn learn_commit(
        &mut self,
        leader_commit: Index,
        match_index: Index,
        out: &mut RaftOutbox<C, S>,
    ) {
        let index = leader_commit.min(match_index);
        if index > self.commit_index {
            out.record_reason(Why::CommitLearned {
                from: self.commit_index,
                to: index,
                leader_commit,
            });
            self.commit(index, out);
        }
    }
}
