//! The safety properties that must hold after every step (Raft paper, figure 3), checked from
//! outside the protocol.

use crate::raft::state_machine::{Command, StateMachine, digest};
use std::collections::BTreeMap;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::raft::Log;
use switchyard_consensus::{Entry, Index, Payload, RequestId, Term};

/// An entry observed in some replica's log at a given index and term.
struct ObservedEntry {
    term: Term,
    previous_term: Term,
    payload: Payload<Command>,
}

struct Committed {
    term: Term,
    /// The term in which the entry was committed, or a later one.
    commit_term: Term,
    /// The hash of the log up to and including this entry.
    digest: u64,
}

#[derive(Default)]
pub struct Checker {
    leaders: BTreeMap<Term, ReplicaId>,
    /// The entries observed at each log index; element 0 is index 1.
    seen: Vec<Vec<ObservedEntry>>,
    /// The committed entries; element 0 is index 1.
    committed: Vec<Committed>,
    /// The last committed index at the time when each read was requested.
    min_read_indices: BTreeMap<RequestId, Index>,
    pub violation: Option<String>,
}

impl Checker {
    pub fn report_violation(&mut self, message: String) {
        self.violation.get_or_insert(message);
    }

    /// Returns the highest index that any replica has applied.
    pub fn last_committed(&self) -> Index {
        Index(self.committed.len() as u64)
    }

    /// Checks Election Safety (at most one leader per term) and Leader Completeness (a leader has
    /// every entry committed before its term).
    pub fn on_leader(&mut self, id: ReplicaId, term: Term, log: &Log<Command>) {
        if let Some(other) = self.leaders.insert(term, id).filter(|other| *other != id) {
            self.report_violation(format!(
                "election safety: {other} and {id} both lead term {term}"
            ));
        }
        let lost = (1..).zip(&self.committed).find(|(index, committed)| {
            let index = Index(*index);
            committed.commit_term < term
                && index > log.base_index()
                && !log.matches(index, committed.term)
        });
        if let Some((index, committed)) = lost {
            let missing_entry = format!(
                "entry {index} of term {}, committed in term {}",
                committed.term, committed.commit_term
            );
            self.report_violation(format!(
                "leader completeness: {id} leads term {term} without {missing_entry}"
            ));
        }
    }

    /// Checks Log Matching by induction: an index and a term determine the payload and the term of
    /// the preceding entry.
    pub fn on_appended(&mut self, id: ReplicaId, log: &Log<Command>, after: Index) {
        let mut index = after.next();
        while let Some(entry) = log.get(index) {
            let offset = index.0 as usize - 1;
            if self.seen.len() <= offset {
                self.seen.resize_with(offset + 1, Vec::new);
            }
            let previous =
                log.term_at(index.previous()).expect("the previous entry's term is known");
            match self.seen[offset].iter().find(|seen| seen.term == entry.term) {
                Some(seen) if seen.previous_term != previous || seen.payload != entry.payload => {
                    let term = entry.term;
                    self.report_violation(format!(
                        "log matching: {id} has another entry {index} of term {term} than others"
                    ));
                }
                Some(_) => {}
                None => {
                    let payload = entry.payload.clone();
                    self.seen[offset].push(ObservedEntry {
                        term: entry.term,
                        previous_term: previous,
                        payload,
                    });
                }
            }
            index = index.next();
        }
    }

    /// Checks State Machine Safety: all replicas apply the same entry at an index.
    pub fn on_apply(
        &mut self,
        id: ReplicaId,
        index: Index,
        entry: &Entry<Command>,
        commit_term: Term,
    ) {
        let offset = index.0 as usize - 1;
        let previous_digest = offset
            .checked_sub(1)
            .map_or(0, |offset| self.committed.get(offset).map_or(0, |c| c.digest));
        let digest = digest(previous_digest, entry);
        match self.committed.get(offset) {
            Some(committed) if committed.digest != digest => {
                let applied = entry.term;
                let first = committed.term;
                self.report_violation(format!(
                    "state machine safety: {id} applies entry {index} of term {applied}, others that of term {first}"
                ));
            }
            Some(_) => {}
            None if offset > self.committed.len() => {
                self.report_violation(format!("{id} applies entry {index} too early"))
            }
            None => self.committed.push(Committed { term: entry.term, commit_term, digest }),
        }
    }

    /// Checks State Machine Safety for a state restored from a snapshot.
    pub fn on_restore(&mut self, id: ReplicaId, machine: &StateMachine) {
        let offset = (machine.applied.0 as usize).checked_sub(1);
        let committed = offset.and_then(|offset| self.committed.get(offset));
        if committed.is_none_or(|committed| committed.digest != machine.digest) {
            self.report_violation(format!(
                "state machine safety: {id} restores a state at {} of its own",
                machine.applied
            ));
        }
    }

    pub fn on_read_asked(&mut self, id: RequestId) {
        self.min_read_indices.insert(id, self.last_committed());
    }

    /// Checks that a read sees everything committed before it was requested.
    pub fn on_read_answered(
        &mut self,
        replica: ReplicaId,
        id: RequestId,
        index: Index,
        machine: &StateMachine,
    ) {
        let min_index = self.min_read_indices[&id];
        if index < min_index || machine.applied < index {
            let applied = machine.applied;
            self.report_violation(format!(
                "stale read: {replica}, at {applied}, reads at {index} what was {min_index} when asked"
            ));
        }
    }
}
