//! Safety invariants of a replicated log, for any protocol: one leader per term, agreement on what is committed, and nothing
//! that was answered is lost. One replica and one step are looked at a time; a protocol adds invariants of its own
//! ([`Protocol::broken`]).
//!
//! Each look costs as much as changed since the last one. Three facts make that enough: a log's entry is known by its
//! index and term, and what it says and what precedes it by a hash that was taken when it was first seen; by log
//! matching, a leader that has the last committed entry has all before it; and of a log that only grew, the old part
//! was looked at already.

use crate::trace::{Invariant, Violation};
use rustc_hash::FxHasher;
use std::hash::{Hash, Hasher};
use switchyard_base::ids::ReplicaId;
use switchyard_base::order::SliceQueue;
use switchyard_consensus::{Index, Payload, Protocol, Role, Status, Term};

/// How many of the last entries are remembered: far more than replicas are ever apart between two snapshots.
const ENTRIES_MAX: usize = 4_096;
/// How many of the last terms' leaders are remembered.
const LEADERS_MAX: usize = 256;

/// An entry by its term and a hash of what it says and of the entry before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct EntryDigest {
    term: Term,
    hash: u64,
}

/// What was last seen of a replica.
#[derive(Clone, Copy, Debug, Default, PartialEq, Hash)]
struct ReplicaSnapshot {
    status: Status,
    /// The term of its last entry.
    last_term: Term,
}

/// Checks election safety, leader append-only, log matching, leader completeness and state machine safety.
#[derive(Clone, Debug, Default, Hash)]
pub struct LogChecker {
    replicas: Vec<ReplicaSnapshot>,
    /// Who was elected in which term, ascending.
    leaders: SliceQueue<(Term, ReplicaId)>,
    /// Every entry that was seen in any log, by index and then by term, ascending.
    entries: SliceQueue<(Index, EntryDigest)>,
    /// What was committed, from `committed_first` on.
    committed: SliceQueue<EntryDigest>,
    committed_first: Index,
    /// The term of the leader under which the last entry was committed first.
    committed_in: Term,
}

impl LogChecker {
    /// Looks at a replica after one of its steps; what a crash leaves behind counts as a step too.
    ///
    /// # Errors
    /// The invariant that the step violated.
    #[inline]
    pub fn check_replica<P: Protocol>(&mut self, id: ReplicaId, replica: &P) -> Result<(), Violation> {
        let status = replica.status();
        let seen = ReplicaSnapshot { status, last_term: replica.term_at(status.last).unwrap_or_default() };
        // Most messages change neither a role nor a log.
        if self.replicas.get(usize::from(id.0)) != Some(&seen) {
            return self.check_change(id, replica, seen);
        }
        let broken = |invariant| Violation { invariant, replica: id, term: status.term, index: Index::ZERO };
        replica.broken().map_or(Ok(()), |invariant| Err(broken(invariant)))
    }

    #[inline(never)]
    fn check_change(&mut self, id: ReplicaId, replica: &impl Protocol, seen: ReplicaSnapshot) -> Result<(), Violation> {
        let place = usize::from(id.0);
        let status = seen.status;
        if self.replicas.len() <= place {
            self.replicas.resize(place + 1, ReplicaSnapshot::default());
        }
        let broken = |invariant, index| Violation { invariant, replica: id, term: status.term, index };
        let before = std::mem::replace(&mut self.replicas[place], seen);
        let was = before.status;
        let last = before.status.last;
        let has_grown = replica.term_at(last) == Some(before.last_term);
        let leads = status.role == Role::Leader;
        let led = was.role == Role::Leader && was.term == status.term;
        // Compaction takes entries away at the front only.
        if leads && led && last > status.base && !has_grown {
            return Err(broken(Invariant::LeaderAppendOnly, last));
        }
        if leads && !led {
            let has_led = self.leaders.last() == Some(&(status.term, id));
            self.elect(id, status.term).map_err(|()| broken(Invariant::ElectionSafety, Index::ZERO))?;
            let leaders = self.replicas.iter().filter(|seen| seen.status.role == Role::Leader);
            if replica.lease().is_some() && leaders.count() > 1 {
                return Err(broken(Invariant::OneLease, Index::ZERO));
            }
            if !self.is_complete(replica, &status, has_led) {
                let last = self.committed_first.plus(self.committed.len()).previous();
                return Err(broken(Invariant::LeaderCompleteness, last));
            }
        }
        if replica.has_one_past() {
            let from = if has_grown { last } else { status.base };
            self.remember(replica, from, status.last).map_err(|index| broken(Invariant::LogMatching, index))?;
        }
        if let Some(invariant) = replica.broken() {
            return Err(broken(invariant, Index::ZERO));
        }
        self.commit(replica, was.commit, &status).map_err(|index| broken(Invariant::StateMachineSafety, index))
    }

    /// Forgets what a replica was: it crashed, and its memory is gone.
    pub fn crashed(&mut self, id: ReplicaId) {
        if let Some(seen) = self.replicas.get_mut(usize::from(id.0)) {
            *seen = ReplicaSnapshot::default();
        }
    }

    /// A crash took writes that were not durable. A replica that needs no other's consent had counted them as committed, but
    /// nothing after `applied` was answered.
    pub fn withdraw(&mut self, applied: Index) {
        let known = self.replicas.iter().map(|seen| seen.status.commit).fold(applied, Index::max);
        self.committed.truncate(known.next().since(self.committed_first) as usize);
    }

    fn elect(&mut self, id: ReplicaId, term: Term) -> Result<(), ()> {
        let place = self.leaders.partition_point(|(known, _)| *known < term);
        match self.leaders.get(place) {
            Some((known, leader)) if *known == term => return if *leader == id { Ok(()) } else { Err(()) },
            _ => self.leaders.insert(place, (term, id)),
        }
        if self.leaders.len() > LEADERS_MAX {
            self.leaders.advance();
        }
        Ok(())
    }

    /// True when the log of the leader of `term` has the last entry that was committed in an earlier term.
    /// A leader that `has_led` in this term before a restart must also have what it committed then.
    fn is_complete(&self, replica: &impl Protocol, status: &Status, has_led: bool) -> bool {
        let Some(last) = self.committed.last() else { return true };
        let index = self.committed_first.plus(self.committed.len() - 1);
        let is_later = self.committed_in > status.term || self.committed_in == status.term && !has_led;
        is_later || index <= status.base || replica.term_at(index) == Some(last.term)
    }

    /// Takes in the entries after `from`, and compares those that are known.
    fn remember(&mut self, replica: &impl Protocol, from: Index, last: Index) -> Result<(), Index> {
        let mut index = from.max(Index(last.0.saturating_sub(ENTRIES_MAX as u64)));
        let mut previous = replica.term_at(index);
        while index < last {
            index = index.next();
            let Some(entry) = replica.entry(index) else {
                previous = replica.term_at(index);
                continue;
            };
            // The entry before is part of what two logs must share; after a cut it may not be known any more.
            let known = EntryDigest {
                term: entry.term,
                hash: hash_of(&(digest(&entry.payload), previous.replace(entry.term))),
            };
            match self.entries.last() {
                Some(&(last, _)) if last >= index => self.compare(index, known, last.since(index) as usize)?,
                _ => self.entries.push((index, known)),
            }
        }
        while self.entries.len() > 2 * ENTRIES_MAX {
            self.entries.advance();
        }
        Ok(())
    }

    /// Compares an entry with the known one of its index and term, or takes it in. While no index has two terms, that one stands
    /// `back` places before the last.
    #[inline]
    fn compare(&mut self, index: Index, known: EntryDigest, back: usize) -> Result<(), Index> {
        if self.entries.len().checked_sub(back + 1).and_then(|place| self.entries.get(place)) == Some(&(index, known)) {
            Ok(())
        } else {
            self.search_and_compare(index, known)
        }
    }

    #[cold]
    fn search_and_compare(&mut self, index: Index, known: EntryDigest) -> Result<(), Index> {
        match self.entries.binary_search_by_key(&(index, known.term), |(at, other)| (*at, other.term)) {
            Ok(place) if self.entries[place].1 != known => return Err(index),
            Ok(_) => {}
            Err(place) => self.entries.insert(place, (index, known)),
        }
        Ok(())
    }

    /// Takes in what a replica has committed since it had committed `before`, and compares what others have too.
    fn commit(&mut self, replica: &impl Protocol, before: Index, now: &Status) -> Result<(), Index> {
        let mut index = self.committed_first.max(now.base.next()).max(before.next());
        while index <= now.commit {
            let Some(entry) = replica.entry(index) else { break };
            let known = EntryDigest { term: entry.term, hash: digest(&entry.payload) };
            let place = index.since(self.committed_first) as usize;
            match self.committed.get(place) {
                Some(other) if *other != known => return Err(index),
                Some(_) => {}
                None => {
                    // A snapshot brought this replica further than any log that was seen: begin anew from here.
                    if place > self.committed.len() {
                        self.committed.truncate(0);
                        self.committed_first = index;
                    }
                    self.committed.push(known);
                    self.committed_in = now.term;
                }
            }
            index = index.next();
        }
        while self.committed.len() > ENTRIES_MAX {
            self.committed.advance();
            self.committed_first = self.committed_first.next();
        }
        Ok(())
    }
}

/// Out of line, so that the derived hash has one caller, is inlined there, and keeps its state in a register.
#[inline(never)]
fn digest(payload: &Payload<impl Hash>) -> u64 {
    hash_of(payload)
}

#[inline]
fn hash_of(what: &impl Hash) -> u64 {
    let mut hasher = FxHasher::default();
    what.hash(&mut hasher);
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_consensus::raft::{Params, Raft, Setting, SettingRole, Storage};
    use switchyard_consensus::{Boot, Entry, Membership, Outbox, Payload, ReplicaSet, Stamp};

    type Replica = Raft<u32, ()>;

    /// A replica in `term` whose log has these terms and commands, with the first `commit` of them committed.
    fn replica(id: u8, term: u64, leads: bool, log: &[(u64, u32)], commit: u64) -> Replica {
        let mut storage = Storage::<u32, ()> { current_term: Term(term), ..Storage::default() };
        let entry = |&(term, command): &(u64, u32)| Entry {
            term: Term(term),
            payload: Payload::Command { stamp: Stamp::default(), command },
        };
        storage.log.append(Index::ZERO, log.iter().map(entry).collect());
        let voters = (0..3).map(ReplicaId).fold(ReplicaSet::EMPTY, ReplicaSet::with);
        let boot = Boot { id: ReplicaId(id), params: Params::paper(), membership: Membership::of(voters), storage };
        let role = if leads {
            SettingRole::Leader { matched: Vec::new(), next: Vec::new() }
        } else {
            SettingRole::Follower { leader: None }
        };
        Raft::in_setting(boot, Setting { role, commit_index: Index(commit) }, &mut Outbox::default())
    }

    /// What the last of these looks finds.
    fn found(looks: &[(u8, Replica)]) -> Option<Invariant> {
        let mut checker = LogChecker::default();
        let (last, others) = looks.split_last().expect("there are looks");
        for (id, replica) in others {
            assert_eq!(checker.check_replica(ReplicaId(*id), replica), Ok(()));
        }
        checker.check_replica(ReplicaId(last.0), &last.1).err().map(|violation| violation.invariant)
    }

    #[test]
    fn replicas_that_agree_break_nothing() {
        let log = [(1, 10), (1, 11), (2, 12)];
        let looks = [
            (0, replica(0, 1, true, &log[..2], 1)),
            (1, replica(1, 1, false, &log[..2], 1)),
            (2, replica(2, 2, true, &log, 1)),
            (1, replica(1, 2, false, &log, 3)),
            (2, replica(2, 2, true, &log, 3)),
        ];
        assert_eq!(found(&looks), None);
    }

    #[test]
    fn two_leaders_in_one_term_are_found() {
        let looks = [(0, replica(0, 2, true, &[], 0)), (1, replica(1, 2, true, &[], 0))];
        assert_eq!(found(&looks), Some(Invariant::ElectionSafety));
    }

    #[test]
    fn a_leader_that_cuts_its_log_is_found() {
        let looks = [(0, replica(0, 2, true, &[(1, 1), (2, 2)], 0)), (0, replica(0, 2, true, &[(1, 1)], 0))];
        assert_eq!(found(&looks), Some(Invariant::LeaderAppendOnly));
    }

    #[test]
    fn logs_that_differ_at_the_same_term_and_before_it_are_found() {
        let same_place = [(0, replica(0, 1, false, &[(1, 1)], 0)), (1, replica(1, 1, false, &[(1, 2)], 0))];
        assert_eq!(found(&same_place), Some(Invariant::LogMatching));
        let before = [(0, replica(0, 3, false, &[(1, 1), (3, 3)], 0)), (1, replica(1, 3, false, &[(2, 1), (3, 3)], 0))];
        assert_eq!(found(&before), Some(Invariant::LogMatching));
    }

    #[test]
    fn a_leader_without_what_is_committed_is_found() {
        let looks = [(0, replica(0, 1, true, &[(1, 1), (1, 2)], 2)), (1, replica(1, 2, true, &[(1, 1)], 1))];
        assert_eq!(found(&looks), Some(Invariant::LeaderCompleteness));
    }

    #[test]
    fn different_commits_at_one_index_are_found() {
        let looks = [(0, replica(0, 2, false, &[(1, 1), (1, 2)], 2)), (1, replica(1, 2, false, &[(1, 1), (2, 3)], 2))];
        assert_eq!(found(&looks), Some(Invariant::StateMachineSafety));
    }

    #[test]
    fn after_a_crash_the_same_replica_may_have_less() {
        let mut checker = LogChecker::default();
        assert_eq!(checker.check_replica(ReplicaId(0), &replica(0, 2, true, &[(1, 1), (2, 2)], 1)), Ok(()));
        checker.crashed(ReplicaId(0));
        assert_eq!(checker.check_replica(ReplicaId(0), &replica(0, 2, false, &[(1, 1)], 0)), Ok(()));
    }
}
