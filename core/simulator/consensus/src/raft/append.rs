//! The follower's side of log replication, which makes its log match the leader's (Raft paper,
//! section 5.3).

use super::{AppendRule, Appended, FollowReason, LastEntry, Message, Raft, RaftOutbox, Why};
use crate::{Entries, Index, Role, Term, Value};
use switchyard_base::ids::ReplicaId;

impl<C: Value, S: Value> Raft<C, S> {
    /// Accepts `from` as the leader of the current term.
    #[inline(always)]
    pub(super) fn follow(&mut self, from: ReplicaId, out: &mut RaftOutbox<C, S>) {
        if self.role != Role::Follower || self.leader != Some(from) {
            self.become_follower(
                self.storage.current_term,
                Some(from),
                FollowReason::LeaderFound,
                out,
            );
        }
        self.on_leader_heard(out);
    }

    /// Handles `AppendEntries`: stores `entries` if the log contains `previous`, and rejects them
    /// otherwise. The reply echoes `round`, the number of the leader's heartbeat round.
    pub(super) fn on_append_entries(
        &mut self,
        from: ReplicaId,
        previous: LastEntry,
        entries: Entries<C>,
        leader_commit: Index,
        round: u64,
        out: &mut RaftOutbox<C, S>,
    ) {
        let term = self.storage.current_term;
        if self.role == Role::Leader {
            return out.record_reason(Why::Ignored { from: Some(from), term, timer: None });
        }

        // Even an append that is rejected shows that the leader is alive.
        self.follow(from, out);

        let outcome = match self.store(from, previous, entries, out) {
            Ok(match_index) => {
                // Each rule holds unless it is switched off as a deliberate bug. These two limit
                // the commit and the acknowledgement to the entries known to match the leader's.
                let rules = &self.params.rules;
                let last = self.storage.log.last_index();
                let commit_limit = if rules.only_matched_commit { match_index } else { last };
                let match_index = if rules.only_matched_acknowledged { match_index } else { last };
                self.learn_commit(leader_commit, commit_limit, out);
                Appended::Accepted { match_index }
            }
            Err(rule) => {
                let hint = self.conflict_hint(previous);
                let LastEntry { term: prev_log_term, index: prev_log_index } = previous;
                let local_term = self.storage.log.term_at(prev_log_index);
                out.record_reason(Why::AppendRejected {
                    leader: from,
                    rule,
                    term,
                    prev_log_index,
                    prev_log_term,
                    own_term: local_term,
                    hint,
                });
                Appended::Rejected { prev_log_index, hint }
            }
        };

        out.send_with(from, || Message::AppendEntriesReply { term, round, outcome });
    }

    /// Truncates the log after an append that had no new entries, which only a deliberate bug does.
    /// Committed entries are kept, since the state machine has applied them. Returns the new last
    /// index if anything was removed.
    #[cold]
    fn truncate_after(&mut self, index: Index, out: &mut RaftOutbox<C, S>) -> Option<Index> {
        let end = index.max(self.commit_index);
        if end >= self.storage.log.last_index() {
            return None;
        }
        self.persist_entries(end, Entries::empty(), out);
        Some(end)
    }

    /// Returns the last local entry that the leader's log may share, judging by the leader's term
    /// at `previous`. Returns `None` if fast backtracking is disabled or that entry's term is no
    /// longer known.
    fn conflict_hint(&self, previous: LastEntry) -> Option<(Index, Term)> {
        if !self.params.fast_backtracking {
            return None;
        }
        let index = self.storage.log.conflict_by_term(previous.index, previous.term);
        let term = self.storage.log.term_at(index)?;
        Some((index, term))
    }

    /// Stores the entries that are new. Returns the last index known to match the leader's log, or
    /// the rule that rejects the append.
    fn store(
        &mut self,
        from: ReplicaId,
        mut previous: LastEntry,
        mut entries: Entries<C>,
        out: &mut RaftOutbox<C, S>,
    ) -> Result<Index, AppendRule> {
        let log = &self.storage.log;
        let prev_log_index = previous.index;

        // Fast path: the entries usually follow the last entry directly, which needs no search.
        if previous == self.last_entry() {
            let match_index = previous.index.plus(entries.len());
            if !entries.is_empty() {
                self.persist_entries(previous.index, entries, out);
            }
            out.record_reason(Why::AppendAccepted {
                leader: from,
                prev_log_index,
                match_index,
                cut_after: None,
            });
            return Ok(match_index);
        }

        // Compacted entries are committed, so they match the leader's log.
        let base = log.base_index();
        if previous.index < base {
            entries.advance(usize::try_from(base.since(previous.index)).unwrap_or(usize::MAX));
            previous = LastEntry { term: log.term_at(base).unwrap_or_default(), index: base };
        }

        // One comparison is enough: two logs with the same term at an index are identical up to
        // that index (the Log Matching property, section 5.3).
        match log.term_at(previous.index) {
            _ if !self.params.rules.consistency_check => {
                previous.index = previous.index.min(log.last_index())
            }
            None => return Err(AppendRule::LogTooShort),
            Some(term) if term != previous.term => return Err(AppendRule::TermDiffers),
            Some(_) => {}
        }

        let match_index = previous.index.plus(entries.len());
        let first = previous.index.next();
        // A delayed append may end before the log does, so only a conflict truncates (figure 2,
        // AppendEntries rule 3).
        let matching_count = if previous.index == log.last_index() {
            0
        } else {
            (first.0..)
                .zip(entries.iter())
                .position(|(index, entry)| !log.matches(Index(index), entry.term))
                .unwrap_or(entries.len())
        };

        let mut truncated_after = None;
        if matching_count < entries.len() {
            let previous = previous.index.plus(matching_count);
            truncated_after = (previous < log.last_index()).then_some(previous);
            entries.advance(matching_count);
            self.persist_entries(previous, entries, out);
        } else if !self.params.rules.only_conflicts_cut {
            truncated_after = self.truncate_after(match_index, out);
        }

        out.record_reason(Why::AppendAccepted {
            leader: from,
            prev_log_index,
            match_index,
            cut_after: truncated_after,
        });
        Ok(match_index)
    }
}
