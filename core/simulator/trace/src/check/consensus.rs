//! Safety invariants of a replicated log, for any protocol: there is one leader per term, replicas
//! agree on committed entries, and no acknowledged entry is lost. Each check examines one replica
//! after one step. A [`Protocol`] can report violations of its own invariants too, through
//! `broken`.
//!
//! The cost of a check is proportional to the changes since the previous one. Three facts make that
//! sufficient. An entry is identified by its index and term, and its payload and predecessor by a
//! hash taken when it is first seen. By Log Matching, a leader that has the last committed entry
//! has all earlier ones. If a log only grew, its old part was already checked.

use crate::trace::{Invariant, Violation};
use rustc_hash::FxHasher;
use std::hash::{Hash, Hasher};
use switchyard_base::ids::ReplicaId;
use switchyard_base::order::SliceQueue;
use switchyard_consensus::{Index, Payload, Protocol, Role, Stamp, Status, Term};

/// The number of recent committed entries that are remembered, far more than replicas ever differ
/// by between two snapshots. Twice as many entries are remembered for Log Matching.
const ENTRIES_MAX: usize = 4_096;
/// The number of recent terms whose leader is remembered.
const LEADERS_MAX: usize = 256;

/// A log entry's term and a hash of its payload. In `LogChecker::entries`, the hash also covers the
/// previous entry's term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct EntryDigest {
    term: Term,
    hash: u64,
}

impl EntryDigest {
    /// Returns the digest of an entry with the hash `payload`. `link` is 1 more than the previous
    /// entry's term, or 0 if that term is unknown after the log was cut.
    #[inline]
    fn linked(term: Term, payload: u64, link: u64) -> Self {
        // A payload's hash may be a small number, so the link is spread over all bits. The
        // multiplier is 2^64 divided by the golden ratio.
        Self { term, hash: payload.wrapping_add(link.wrapping_mul(0x9e37_79b9_7f4a_7c15)) }
    }
}

/// The state of a replica at its last check.
#[derive(Clone, Copy, Debug, Default, PartialEq, Hash)]
struct ReplicaSnapshot {
    role: Role,
    term: Term,
    commit: Index,
    last: Index,
    /// The term of the replica's last log entry.
    last_term: Term,
}

/// The indexes up to which earlier checks have covered a replica's log and its commits.
#[derive(Clone, Copy)]
struct Checked {
    last: Index,
    commit: Index,
}

/// The part of a replica that a [`LogChecker`] reads. Every [`Protocol`] has it.
pub trait CheckedReplica {
    /// Returns the replica's role, term and indexes.
    fn checked_status(&self) -> Status;

    /// Returns the term of the entry at `index`, if the replica knows it.
    fn entry_term(&self, index: Index) -> Option<Term>;

    /// Returns the term and a hash of the payload of the entry at `index`, if the log has it.
    fn entry_digest(&self, index: Index) -> Option<(Term, u64)>;

    /// Returns [`Self::entry_digest`] for `first` and any number of the following indexes up to
    /// `last`, or nothing if the log lacks `first`. `first` must not be above `last`.
    #[doc(hidden)]
    fn entry_digests(&self, first: Index, _last: Index) -> impl Iterator<Item = (Term, u64)>
    where
        Self: Sized,
    {
        self.entry_digest(first).into_iter()
    }

    /// Returns whether the protocol promises Log Matching.
    fn promises_log_matching(&self) -> bool {
        true
    }

    /// Returns whether the replica holds a lease.
    fn holds_lease(&self) -> bool {
        false
    }

    /// Returns an invariant of the replica's own protocol that it violates.
    fn violated_invariant(&self) -> Option<Invariant> {
        None
    }
}

impl<P: Protocol> CheckedReplica for P {
    #[inline]
    fn checked_status(&self) -> Status {
        self.status()
    }

    #[inline]
    fn entry_term(&self, index: Index) -> Option<Term> {
        self.term_at(index)
    }

    #[inline]
    fn entry_digest(&self, index: Index) -> Option<(Term, u64)> {
        let entry = self.entry(index)?;
        Some((entry.term, digest(&entry.payload)))
    }

    #[inline(always)]
    fn entry_digests(&self, first: Index, last: Index) -> impl Iterator<Item = (Term, u64)> {
        let entries = self.entries_from(first);
        let count = (entries.len() as u64).min(last.0 - first.0 + 1);
        entries[..count as usize].iter().map(|entry| (entry.term, digest(&entry.payload)))
    }

    #[inline]
    fn promises_log_matching(&self) -> bool {
        self.has_log_matching()
    }

    #[inline]
    fn holds_lease(&self) -> bool {
        self.lease().is_some()
    }

    #[inline]
    fn violated_invariant(&self) -> Option<Invariant> {
        self.broken()
    }
}

/// Checks election safety, leader append-only, log matching, leader completeness and state machine
/// safety.
#[derive(Clone, Debug, Default, Hash)]
pub struct LogChecker {
    replicas: Vec<ReplicaSnapshot>,
    /// The leader elected in each term, in ascending order of term.
    leaders: SliceQueue<(Term, ReplicaId)>,
    /// The most recent entries that were seen in any log, by index and then by term, ascending.
    entries: SliceQueue<(Index, EntryDigest)>,
    /// The committed entries, starting at index `committed_first`.
    committed: SliceQueue<EntryDigest>,
    committed_first: Index,
    /// The term in which the last committed entry was first committed.
    committed_in: Term,
}

impl LogChecker {
    /// Checks `replica` after one of its steps. The state that a crash leaves behind also counts as
    /// a step.
    ///
    /// # Errors
    /// Returns an error if the step violated an invariant.
    #[inline(always)]
    pub fn check_replica<P: CheckedReplica>(
        &mut self,
        id: ReplicaId,
        replica: &P,
    ) -> Result<(), Violation> {
        let Status { role, term, commit, last, .. } = replica.checked_status();
        let checked = match self.replicas.get_mut(usize::from(id.0)) {
            // Most steps keep the role and all entries.
            Some(snapshot)
                if snapshot.role == role
                    && snapshot.term == term
                    && replica.entry_term(snapshot.last) == Some(snapshot.last_term) =>
            {
                let checked = Checked { last: snapshot.last, commit: snapshot.commit };
                if checked.last == last && checked.commit == commit {
                    return check_protocol_invariants(id, replica, term);
                }
                let last_term = replica.entry_term(last).unwrap_or_default();
                *snapshot = ReplicaSnapshot { commit, last, last_term, ..*snapshot };
                checked
            }
            _ => self.check_transition(id, replica)?,
        };

        let violation = |invariant, index| Violation { invariant, replica: id, term, index };
        if checked.last < last && replica.promises_log_matching() {
            self.check_log_matching(replica, checked.last, last)
                .map_err(|index| violation(Invariant::LogMatching, index))?;
        }
        check_protocol_invariants(id, replica, term)?;
        if checked.commit < commit {
            let before = checked.commit.max(replica.checked_status().base);
            self.check_commits(replica, before, commit, term)
                .map_err(|index| violation(Invariant::StateMachineSafety, index))?;
        }
        Ok(())
    }

    /// Checks the invariants of leaders for a replica that may have changed its role or its term,
    /// or lost entries. Returns what the other checks may skip.
    #[cold]
    #[inline(never)]
    fn check_transition(
        &mut self,
        id: ReplicaId,
        replica: &impl CheckedReplica,
    ) -> Result<Checked, Violation> {
        let position = usize::from(id.0);
        let status = replica.checked_status();
        let snapshot = ReplicaSnapshot {
            role: status.role,
            term: status.term,
            commit: status.commit,
            last: status.last,
            last_term: replica.entry_term(status.last).unwrap_or_default(),
        };
        if self.replicas.get(position) == Some(&snapshot) {
            return Ok(Checked { last: status.last, commit: status.commit });
        }

        if self.replicas.len() <= position {
            self.replicas.resize(position + 1, ReplicaSnapshot::default());
        }
        let violation =
            |invariant, index| Violation { invariant, replica: id, term: status.term, index };
        let before = std::mem::replace(&mut self.replicas[position], snapshot);
        let last = before.last;
        let keeps_old_entries = replica.entry_term(last) == Some(before.last_term);

        let is_leader = status.role == Role::Leader;
        let was_leader = before.role == Role::Leader && before.term == status.term;
        // Compaction only removes entries from the front of the log, up to index `status.base`.
        if is_leader && was_leader && last > status.base && !keeps_old_entries {
            return Err(violation(Invariant::LeaderAppendOnly, last));
        }
        if is_leader && !was_leader {
            let has_led = self.leaders.last() == Some(&(status.term, id));
            self.record_leader(id, status.term)
                .map_err(|()| violation(Invariant::ElectionSafety, Index::ZERO))?;
            let leaders = self.replicas.iter().filter(|snapshot| snapshot.role == Role::Leader);
            if replica.holds_lease() && leaders.count() > 1 {
                return Err(violation(Invariant::OneLease, Index::ZERO));
            }
            if !self.has_committed_entries(replica, &status, has_led) {
                let last = self.committed_first.plus(self.committed.len()).previous();
                return Err(violation(Invariant::LeaderCompleteness, last));
            }
        }

        let last = if keeps_old_entries { last } else { status.base };
        Ok(Checked { last, commit: before.commit })
    }

    /// Resets the recorded state of replica `id`, which crashed and lost its memory.
    pub fn record_crash(&mut self, id: ReplicaId) {
        if let Some(snapshot) = self.replicas.get_mut(usize::from(id.0)) {
            *snapshot = ReplicaSnapshot::default();
        }
    }

    /// Makes the next check of replica `id` read its whole log, because it has changed an entry in
    /// place. No correct protocol does that without also changing its last entry.
    pub fn record_rewrite(&mut self, id: ReplicaId) {
        if let Some(snapshot) = self.replicas.get_mut(usize::from(id.0)) {
            snapshot.last_term = Term(u64::MAX);
            snapshot.commit = Index::ZERO;
        }
    }

    /// Retracts commits after a crash lost writes that were not durable. A replica that is a quorum
    /// by itself had counted them as committed, but nothing after `applied` was acknowledged.
    pub fn retract_commits(&mut self, applied: Index) {
        let last_committed =
            self.replicas.iter().map(|snapshot| snapshot.commit).fold(applied, Index::max);
        self.committed.truncate(last_committed.next().since(self.committed_first) as usize);
    }

    fn record_leader(&mut self, id: ReplicaId, term: Term) -> Result<(), ()> {
        let position = self.leaders.partition_point(|(leader_term, _)| *leader_term < term);
        match self.leaders.get(position) {
            Some((leader_term, leader)) if *leader_term == term => {
                return if *leader == id { Ok(()) } else { Err(()) };
            }
            _ => self.leaders.insert(position, (term, id)),
        }
        if self.leaders.len() > LEADERS_MAX {
            self.leaders.pop_front();
        }
        Ok(())
    }

    /// Returns whether the new leader `replica` has the last committed entry, or need not have it.
    /// The entry is required if it was committed in an earlier term, or in this term if the replica
    /// `has_led` in it before a restart.
    fn has_committed_entries(
        &self,
        replica: &impl CheckedReplica,
        status: &Status,
        has_led: bool,
    ) -> bool {
        let Some(last) = self.committed.last() else { return true };
        let index = self.committed_first.plus(self.committed.len() - 1);
        let is_committed_after_election =
            self.committed_in > status.term || self.committed_in == status.term && !has_led;
        is_committed_after_election
            || index <= status.base
            || replica.entry_term(index) == Some(last.term)
    }

    /// Records the entries after `from` and compares those seen before. Returns the index of a
    /// mismatch as the error.
    #[inline(always)]
    fn check_log_matching(
        &mut self,
        replica: &impl CheckedReplica,
        from: Index,
        last: Index,
    ) -> Result<(), Index> {
        let mut index = from.max(Index(last.0.saturating_sub(ENTRIES_MAX as u64)));
        while index < last {
            index = self.check_next_entries(replica, index, last)?;
        }

        while self.entries.len() > 2 * ENTRIES_MAX {
            self.entries.pop_front();
        }
        Ok(())
    }

    /// Records or compares one or more entries after `previous`, up to `last`, or skips one that
    /// the log lacks. Returns the last index that it has handled.
    #[inline(never)]
    fn check_next_entries(
        &mut self,
        replica: &impl CheckedReplica,
        previous: Index,
        last: Index,
    ) -> Result<Index, Index> {
        let first = previous.next();
        let mut index = previous;
        let mut link = replica.entry_term(previous).map_or(0, |term| term.0.wrapping_add(1));
        let records = replica.entry_digests(first, last).map(|(term, payload)| {
            index = index.next();
            let link = std::mem::replace(&mut link, term.0.wrapping_add(1));
            (index, EntryDigest::linked(term, payload, link))
        });

        match self.entries.last() {
            Some(&(newest, _)) if newest >= first => {
                // As long as no index has two terms, the records are consecutive.
                let count = (newest.0 - previous.0) as usize;
                let position = self.entries.len().saturating_sub(count);
                let mut recorded = self.entries[position..].iter();
                for record in records {
                    if recorded.next() != Some(&record) {
                        let (index, _) = record;
                        return self.search_and_compare(record).map(|()| index);
                    }
                }
            }
            _ => {
                for record in records {
                    self.entries.push(record);
                }
            }
        }
        Ok(index.max(first))
    }

    /// Compares an entry with the recorded one of the same index and term, or records it.
    #[cold]
    fn search_and_compare(
        &mut self,
        (index, entry_digest): (Index, EntryDigest),
    ) -> Result<(), Index> {
        match self
            .entries
            .binary_search_by_key(&(index, entry_digest.term), |(at, other)| (*at, other.term))
        {
            Ok(position) if self.entries[position].1 != entry_digest => return Err(index),
            Ok(_) => {}
            Err(position) => self.entries.insert(position, (index, entry_digest)),
        }
        Ok(())
    }

    /// Records the entries that `replica` committed after index `before`, and compares those that
    /// others committed too.
    #[inline(always)]
    fn check_commits(
        &mut self,
        replica: &impl CheckedReplica,
        before: Index,
        commit: Index,
        term: Term,
    ) -> Result<(), Index> {
        let mut index = self.committed_first.max(before.next());
        while index <= commit {
            let next = self.check_next_commits(replica, index, commit, term)?;
            let is_missing = next == index;
            if is_missing {
                break;
            }
            index = next;
        }

        while self.committed.len() > ENTRIES_MAX {
            self.committed.pop_front();
            self.committed_first = self.committed_first.next();
        }
        Ok(())
    }

    /// Records or compares one or more committed entries from `first` to `commit`, or none if the
    /// log lacks `first`. Returns the first index that it has not handled.
    #[inline(never)]
    fn check_next_commits(
        &mut self,
        replica: &impl CheckedReplica,
        first: Index,
        commit: Index,
        term: Term,
    ) -> Result<Index, Index> {
        let digests =
            replica.entry_digests(first, commit).map(|(term, hash)| EntryDigest { term, hash });
        let position = (first.0 - self.committed_first.0) as usize;
        let mut index = first;

        if position < self.committed.len() {
            for (other, entry_digest) in self.committed[position..].iter().zip(digests) {
                if *other != entry_digest {
                    return Err(index);
                }
                index = index.next();
            }
            return Ok(index);
        }

        // A snapshot took this replica beyond every log seen so far, so restart the record here.
        if position > self.committed.len() && replica.entry_digest(first).is_some() {
            self.committed.truncate(0);
            self.committed_first = first;
        }
        for entry_digest in digests {
            self.committed.push(entry_digest);
            self.committed_in = term;
            index = index.next();
        }
        Ok(index)
    }
}

/// Checks the invariants that the protocol of `replica` defines itself.
#[inline]
fn check_protocol_invariants(
    id: ReplicaId,
    replica: &impl CheckedReplica,
    term: Term,
) -> Result<(), Violation> {
    match replica.violated_invariant() {
        Some(invariant) => Err(Violation { invariant, replica: id, term, index: Index::ZERO }),
        None => Ok(()),
    }
}

/// Hashes a payload. Kept out of line so that the derived `Hash` has one caller, is inlined there,
/// and keeps its state in a register.
#[inline(never)]
fn digest(payload: &Payload<impl Hash>) -> u64 {
    let Payload::Command { stamp: Stamp { session, serial, unanswered }, command } = payload else {
        return digest_without_command(payload);
    };
    // Two words of the stamp share a step of the hash.
    hash_of(&(unanswered, u64::from(*serial) << 32 | u64::from(session.0), command))
}

/// Hashes a no-op or a membership. The first word is larger than that of any command.
#[cold]
fn digest_without_command<C>(payload: &Payload<C>) -> u64 {
    match payload {
        Payload::Membership(membership) => hash_of(&(2_u64 << 32, membership)),
        _ => hash_of(&(1_u64 << 32)),
    }
}

#[inline]
fn hash_of(value: &impl Hash) -> u64 {
    let mut hasher = FxHasher::default();
    value.hash(&mut hasher);
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_consensus::raft::{Params, PresetRole, PresetState, Raft, Storage};
    use switchyard_consensus::{Entry, Membership, Outbox, Payload, ReplicaSet, StartupConfig};

    type Replica = Raft<u32, ()>;

    /// Builds a replica in `term` whose `log` has the given terms and commands, of which the first
    /// `commit` are committed.
    fn replica(id: u8, term: u64, is_leader: bool, log: &[(u64, u32)], commit: u64) -> Replica {
        let mut storage = Storage::<u32, ()> { current_term: Term(term), ..Storage::default() };
        // The stamp (client session and serial number) is irrelevant here.
        let entry = |&(term, command): &(u64, u32)| Entry {
            term: Term(term),
            payload: Payload::Command { stamp: Stamp::default(), command },
        };
        for chunk in log.chunks(50) {
            storage.log.append(storage.log.last_index(), chunk.iter().map(entry).collect());
        }
        let voters = (0..3).map(ReplicaId).fold(ReplicaSet::EMPTY, ReplicaSet::with);
        let boot = StartupConfig {
            id: ReplicaId(id),
            params: Params::without_extensions(),
            membership: Membership::from_voters(voters),
            storage,
        };
        let role = if is_leader {
            PresetRole::Leader { matched: Vec::new(), next: Vec::new() }
        } else {
            PresetRole::Follower { leader: None }
        };
        Raft::from_preset(
            boot,
            PresetState { role, commit_index: Index(commit) },
            &mut Outbox::default(),
        )
    }

    /// Checks the replica states in order, and returns the invariant that the last one violates.
    /// The others must pass.
    fn last_violation(states: &[(u8, Replica)]) -> Option<Invariant> {
        let mut checker = LogChecker::default();
        let ((last_id, last_replica), others) =
            states.split_last().expect("the test gives at least one state");
        for (id, replica) in others {
            assert_eq!(checker.check_replica(ReplicaId(*id), replica), Ok(()));
        }
        checker
            .check_replica(ReplicaId(*last_id), last_replica)
            .err()
            .map(|violation| violation.invariant)
    }

    #[test]
    fn agreeing_replicas_violate_no_invariant() {
        let log = [(1, 10), (1, 11), (2, 12)];
        let states = [
            (0, replica(0, 1, true, &log[..2], 1)),
            (1, replica(1, 1, false, &log[..2], 1)),
            (2, replica(2, 2, true, &log, 1)),
            (1, replica(1, 2, false, &log, 3)),
            (2, replica(2, 2, true, &log, 3)),
        ];
        assert_eq!(last_violation(&states), None);
    }

    #[test]
    fn a_small_payload_hash_does_not_hide_another_previous_term() {
        assert_ne!(EntryDigest::linked(Term(3), 6, 2), EntryDigest::linked(Term(3), 5, 3));
    }

    #[test]
    fn two_leaders_in_one_term_are_found() {
        let states = [(0, replica(0, 2, true, &[], 0)), (1, replica(1, 2, true, &[], 0))];
        assert_eq!(last_violation(&states), Some(Invariant::ElectionSafety));
    }

    #[test]
    fn a_leader_that_cuts_its_log_is_found() {
        let states = [
            (0, replica(0, 2, true, &[(1, 1), (2, 2)], 0)),
            (0, replica(0, 2, true, &[(1, 1)], 0)),
        ];
        assert_eq!(last_violation(&states), Some(Invariant::LeaderAppendOnly));
    }

    #[test]
    fn logs_that_differ_at_the_same_term_and_before_it_are_found() {
        let same_index =
            [(0, replica(0, 1, false, &[(1, 1)], 0)), (1, replica(1, 1, false, &[(1, 2)], 0))];
        assert_eq!(last_violation(&same_index), Some(Invariant::LogMatching));
        let before = [
            (0, replica(0, 3, false, &[(1, 1), (3, 3)], 0)),
            (1, replica(1, 3, false, &[(2, 1), (3, 3)], 0)),
        ];
        assert_eq!(last_violation(&before), Some(Invariant::LogMatching));
    }

    #[test]
    fn a_different_command_is_found_anywhere_in_a_log_of_several_runs() {
        let log: Vec<_> = (0..300).map(|command| (1, command)).collect();
        for position in 0..log.len() {
            let mut other = log.clone();
            other[position] = (1, u32::MAX);
            let states = [(0, replica(0, 1, false, &log, 0)), (1, replica(1, 1, false, &other, 0))];
            assert_eq!(last_violation(&states), Some(Invariant::LogMatching), "{position}");
        }
    }

    #[test]
    fn a_command_that_changes_between_its_append_and_its_commit_is_found() {
        let log = [(1, 1), (1, 2), (1, 3)];
        let states = [
            (0, replica(0, 1, true, &log, 3)),
            (1, replica(1, 1, false, &log, 0)),
            (1, replica(1, 1, false, &[(1, 1), (1, 9), (1, 3)], 3)),
        ];
        assert_eq!(last_violation(&states), Some(Invariant::StateMachineSafety));
    }

    #[test]
    fn a_leader_without_what_is_committed_is_found() {
        let states = [
            (0, replica(0, 1, true, &[(1, 1), (1, 2)], 2)),
            (1, replica(1, 2, true, &[(1, 1)], 1)),
        ];
        assert_eq!(last_violation(&states), Some(Invariant::LeaderCompleteness));
    }

    #[test]
    fn different_commits_at_one_index_are_found() {
        let states = [
            (0, replica(0, 2, false, &[(1, 1), (1, 2)], 2)),
            (1, replica(1, 2, false, &[(1, 1), (2, 3)], 2)),
        ];
        assert_eq!(last_violation(&states), Some(Invariant::StateMachineSafety));
    }

    #[test]
    fn replica_may_have_a_shorter_log_after_a_crash() {
        let mut checker = LogChecker::default();
        assert_eq!(
            checker.check_replica(ReplicaId(0), &replica(0, 2, true, &[(1, 1), (2, 2)], 1)),
            Ok(())
        );
        checker.record_crash(ReplicaId(0));
        assert_eq!(
            checker.check_replica(ReplicaId(0), &replica(0, 2, false, &[(1, 1)], 0)),
            Ok(())
        );
    }
}
