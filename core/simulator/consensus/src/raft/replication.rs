//! The leader's side of log replication (Raft paper, section 5.3; Ongaro's dissertation, section
//! 10.2).

use super::{Appended, LastEntry, Message, Raft, RaftOutbox, Timer, Why};
use crate::{
    Batch, Entries, Entry, Index, Membership, Payload, Proposal, Refusal, RequestId, Response,
    Role, Term, Value,
};
use switchyard_base::ids::ReplicaId;

/// The leader's replication state for one peer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Peer {
    pub(super) id: ReplicaId,
    /// The index of the next entry to send. Invariant: above `match_index`.
    pub(super) next_index: Index,
    /// The highest index known to be replicated on the peer. Invariant: only grows while this
    /// leader leads, unless the peer's disk loses entries.
    pub(super) match_index: Index,
    /// The heartbeat round in which `match_index` last grew. Messages of later rounds were sent
    /// after the peer had those entries.
    pub(super) matched_round: u64,
    pub(super) progress: Progress,
    /// Whether the peer has answered since the last quorum check.
    pub(super) active: bool,
    /// Whether the peer was heard between the last two checks of the quorum.
    pub(super) was_active: bool,
    /// Whether the peer has become a member since the last quorum check.
    pub(super) is_new: bool,
    /// The leader's last index at the last quorum check, if the peer was a learner then.
    pub(super) catch_up_target: Index,
    /// The number of consecutive quorum checks at which the learner had reached its target.
    pub(super) catch_up_rounds: u8,
    /// The number of entries by which the peer may lag while the leader still keeps them from
    /// compaction. It starts at 0, and is raised after a slow snapshot transfer, so that the peer
    /// does not need another snapshot.
    pub(super) retained_entries: u64,
    /// The latest heartbeat round that the peer has answered.
    pub(super) answered_round: u64,
    /// The heartbeat round that began when the leader last backtracked for this peer. Replies from
    /// earlier rounds belong to abandoned messages: they show which entries the peer has, but not
    /// whether newer messages arrive.
    pub(super) backtrack_round: u64,
}

/// The mode of replication to a peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Progress {
    /// The leader is searching for the point where the logs diverge. It sends one message at a
    /// time, and none while `sent` is set.
    Probe { sent: bool },
    /// Entries are sent as they are appended; `next_index` follows the last one sent.
    Replicate,
    /// The peer is being sent the snapshot that ends at `index`, and has `received` bytes of it.
    Snapshot { index: Index, received: u64 },
}

impl Peer {
    /// Creates the state for a new peer, starting with the guess that it has everything up to
    /// `last`.
    pub(super) fn new(id: ReplicaId, last: Index) -> Self {
        Self {
            id,
            next_index: last.next(),
            match_index: Index::ZERO,
            matched_round: 0,
            progress: Progress::Probe { sent: false },
            active: false,
            was_active: false,
            is_new: false,
            catch_up_target: Index::ZERO,
            catch_up_rounds: 0,
            retained_entries: 0,
            answered_round: 0,
            backtrack_round: 0,
        }
    }

    /// Creates the state for a peer that the entry after `last` adds to the cluster.
    pub(super) fn added(id: ReplicaId, last: Index) -> Self {
        Self { is_new: true, ..Self::new(id, last) }
    }

    /// Returns whether the peer has answered within the last one or two election timeouts.
    pub(super) fn is_responsive(&self) -> bool {
        self.active || self.was_active
    }
}

impl<C: Value, S: Value> Raft<C, S> {
    pub(super) fn on_propose(&mut self, proposal: Proposal<C>, out: &mut RaftOutbox<C, S>) {
        // The stamp holds the client's session and serial number, by which retries are detected.
        let Proposal { id, stamp, command } = proposal;
        if let Some(refused) = self.refuse_proposal(id, out) {
            return out.respond(refused);
        }
        let term = self.storage.current_term;
        out.respond(Response::Proposed { id, term, index: self.storage.log.last_index().next() });
        self.append_as_leader(
            Entries::one(Entry { term, payload: Payload::Command { stamp, command } }),
            out,
        );
    }

    pub(super) fn on_propose_all(
        &mut self,
        proposals: Vec<Proposal<C>>,
        out: &mut RaftOutbox<C, S>,
    ) {
        let term = self.storage.current_term;
        let next = self.storage.log.last_index().next();
        let mut refused = false;
        for (offset, Proposal { id, .. }) in proposals.iter().enumerate() {
            let refusal = self.refuse_proposal(*id, out);
            refused |= refusal.is_some();
            out.respond(refusal.unwrap_or(Response::Proposed {
                id: *id,
                term,
                index: next.plus(offset),
            }));
        }
        if !refused && !proposals.is_empty() {
            let entry = |Proposal { stamp, command, .. }| Entry {
                term,
                payload: Payload::Command { stamp, command },
            };
            let entries = Entries::from_commands(term, proposals.into_iter().map(entry));
            self.append_as_leader(entries, out);
        }
    }

    pub(super) fn on_propose_batch(
        &mut self,
        id: RequestId,
        batch: Batch<C>,
        out: &mut RaftOutbox<C, S>,
    ) {
        if let Some(refused) = self.refuse_proposal(id, out) {
            return out.respond(refused);
        }
        let term = self.storage.current_term;
        let entries = batch.into_entries(term);
        if entries.is_empty() {
            return out.respond(Response::Refused { id, reason: Refusal::NoChange });
        }
        out.respond(Response::Proposed { id, term, index: self.storage.log.last_index().next() });
        self.append_as_leader(entries, out);
    }

    fn refuse_proposal(&mut self, id: RequestId, out: &mut RaftOutbox<C, S>) -> Option<Response> {
        if self.role != Role::Leader {
            return Some(Response::NotLeader { id, leader: self.leader });
        }
        // Refuse proposals during a leadership transfer, or its target would never catch up.
        self.leadership.transfer.as_ref()?;
        out.record_reason(Why::RequestRefused { reason: Refusal::Transferring });
        Some(Response::Refused { id, reason: Refusal::Transferring })
    }

    /// Appends entries of the current term and replicates them.
    #[inline(always)]
    pub(super) fn append_as_leader(&mut self, entries: Entries<C>, out: &mut RaftOutbox<C, S>) {
        let previous = self.last_entry();
        self.persist_entries(previous.index, entries.clone(), out);
        if !self.try_broadcast_entries(previous, &entries, out) {
            for peer_index in 0..self.leadership.peers.len() {
                // Checking here spares the call for a peer whose probe is unanswered.
                if self.leadership.peers[peer_index].progress != (Progress::Probe { sent: true }) {
                    self.send_entries(peer_index, out);
                }
            }
        }
        // No follower has the entries yet, so they can commit now only if there are no other
        // voters. `outgoing` holds the old voters during joint consensus.
        let Membership { voters, outgoing, .. } = self.quorum_membership();
        if voters.union(outgoing).without(self.id).is_empty() {
            self.advance_commit(out);
        }
    }

    /// Broadcasts the `entries` just appended after `previous`, if every peer needs exactly these
    /// and flow control allows it. Otherwise sends nothing and returns `false`.
    #[inline(always)]
    fn try_broadcast_entries(
        &mut self,
        previous: LastEntry,
        entries: &Entries<C>,
        out: &mut RaftOutbox<C, S>,
    ) -> bool {
        let params = &self.params;
        let count = entries.len() as u64;
        let first = previous.index.next();
        let is_ready = |peer: &Peer| {
            let in_flight = previous.index.since(peer.match_index);
            peer.progress == Progress::Replicate
                && peer.next_index == first
                && in_flight + count <= params.in_flight_entries_max.max(1).into()
                && (in_flight == 0 || params.pipelining)
        };
        if count > params.append_entries_max.max(1).into()
            || !self.leadership.peers.iter().all(is_ready)
        {
            return false;
        }

        for peer in &mut self.leadership.peers {
            peer.next_index = previous.index.plus(entries.len()).next();
            out.send_with(peer.id, || Message::AppendEntries {
                term: self.storage.current_term,
                prev_log_index: previous.index,
                prev_log_term: previous.term,
                entries: entries.clone(),
                leader_commit: self.commit_index,
                round: self.leadership.heartbeat_round,
            });
        }
        true
    }

    /// Sends the entries that a peer lacks, as far as flow control allows.
    pub(super) fn send_entries(&mut self, peer_index: usize, out: &mut RaftOutbox<C, S>) {
        let last = self.storage.log.last_index();
        loop {
            let peer = &mut self.leadership.peers[peer_index];
            if peer.next_index > last {
                return;
            }

            let in_flight = peer.next_index.previous().since(peer.match_index);
            let window = match peer.progress {
                Progress::Snapshot { .. } | Progress::Probe { sent: true } => return,
                Progress::Replicate if in_flight > 0 && !self.params.pipelining => return,
                Progress::Replicate => {
                    u64::from(self.params.in_flight_entries_max.max(1)).saturating_sub(in_flight)
                }
                Progress::Probe { sent: false } => u64::MAX,
            };
            if window == 0 {
                return;
            }

            // The entries up to the base index have been compacted into the snapshot.
            if peer.next_index <= self.storage.log.base_index() {
                return self.send_snapshot(peer_index, out);
            }

            let count = window.min(u64::from(self.params.append_entries_max.max(1))) as usize;
            let entries = self.storage.log.entries(peer.next_index, count);
            let previous = peer.next_index.previous();
            match &mut peer.progress {
                Progress::Probe { sent } => *sent = true,
                _ => peer.next_index = peer.next_index.plus(entries.len()),
            }
            self.send_append(peer_index, previous, entries, out);
        }
    }

    #[inline(always)]
    fn send_append(
        &self,
        peer_index: usize,
        previous: Index,
        entries: Entries<C>,
        out: &mut RaftOutbox<C, S>,
    ) {
        let prev_log_term =
            self.storage.log.term_at(previous).expect("the previous entry's term is known");
        out.send_with(self.leadership.peers[peer_index].id, || Message::AppendEntries {
            term: self.storage.current_term,
            prev_log_index: previous,
            prev_log_term,
            entries,
            leader_commit: self.commit_index,
            round: self.leadership.heartbeat_round,
        });
    }

    /// Sends a heartbeat to a peer. Repeats a pending probe or snapshot chunk instead, so that the
    /// peer makes progress if a message was lost.
    pub(super) fn send_heartbeat(&mut self, peer_index: usize, out: &mut RaftOutbox<C, S>) {
        let peer = &mut self.leadership.peers[peer_index];
        let base = self.storage.log.base_index();
        let rules = &self.params.rules;
        match &mut peer.progress {
            // These two rules keep a follower from committing or acknowledging beyond the end of an
            // append. Disabling one as a deliberate bug only does harm if a heartbeat stops at
            // `match_index`. A normal probe would overwrite the entries after it and hide the bug.
            Progress::Probe { .. }
                if !(rules.only_matched_commit && rules.only_matched_acknowledged)
                    && peer.match_index >= base =>
            {
                let matched = peer.match_index;
                self.send_append(peer_index, matched, Entries::empty(), out);
            }
            Progress::Snapshot { .. } => self.send_snapshot(peer_index, out),
            _ if peer.next_index <= base => self.send_snapshot(peer_index, out),
            Progress::Probe { sent } if peer.next_index <= self.storage.log.last_index() => {
                *sent = false;
                self.send_entries(peer_index, out);
            }
            _ => {
                let previous = peer.next_index.previous();
                self.send_append(peer_index, previous, Entries::empty(), out);
            }
        }
    }

    pub(super) fn send_heartbeats(&mut self, out: &mut RaftOutbox<C, S>) {
        for peer_index in 0..self.leadership.peers.len() {
            self.send_heartbeat(peer_index, out);
        }
    }

    pub(super) fn on_heartbeat_timeout(&mut self, out: &mut RaftOutbox<C, S>) {
        out.set_timer(Timer::Heartbeat, self.params.heartbeat, self.params.heartbeat);
        self.begin_heartbeat_round(out);
        self.send_heartbeats(out);
        // A leader that has become the only member gets no answer that could confirm its pending
        // reads.
        if self.leadership.peers.is_empty() && self.leadership.reads.len() > 0 {
            self.confirm_round(out);
        }
    }

    fn peer_index(&self, id: ReplicaId) -> Option<usize> {
        self.leadership.peers.iter().position(|peer| peer.id == id)
    }

    /// Records that a peer has answered in the current term, so it is alive and follows this
    /// leader. Returns its index in `peers`, or `None` if it is no peer or this replica is not the
    /// leader.
    pub(super) fn on_peer_heard(
        &mut self,
        from: ReplicaId,
        round: u64,
        out: &mut RaftOutbox<C, S>,
    ) -> Option<usize> {
        if self.role != Role::Leader {
            return None;
        }
        let peer_index = self.peer_index(from)?;
        let peer = &mut self.leadership.peers[peer_index];
        peer.active = true;
        if round > peer.answered_round {
            peer.answered_round = round;
            self.confirm_round(out);
        }
        Some(peer_index)
    }

    pub(super) fn on_append_entries_reply(
        &mut self,
        from: ReplicaId,
        round: u64,
        outcome: Appended,
        out: &mut RaftOutbox<C, S>,
    ) {
        let peer_index = match outcome {
            Appended::Stale => None,
            _ => self.on_peer_heard(from, round, out),
        };
        let Some(peer_index) = peer_index else {
            return out.record_reason(Why::Ignored {
                from: Some(from),
                term: self.storage.current_term,
                timer: None,
            });
        };
        match outcome {
            Appended::Stale => {}
            Appended::Accepted { match_index } => {
                self.on_accepted(peer_index, match_index, round, out)
            }
            Appended::Rejected { prev_log_index, hint } => {
                self.on_rejected(peer_index, prev_log_index, hint, round, out)
            }
        }
    }

    pub(super) fn on_accepted(
        &mut self,
        peer_index: usize,
        match_index: Index,
        round: u64,
        out: &mut RaftOutbox<C, S>,
    ) {
        // No follower can match more than the leader's log, but after a disk fault a reply might
        // claim so.
        let match_index = match_index.min(self.storage.log.last_index());
        let peer = &mut self.leadership.peers[peer_index];
        let has_advanced = match_index > peer.match_index;
        if has_advanced {
            peer.match_index = match_index;
            peer.matched_round = self.leadership.heartbeat_round;
        }
        peer.next_index = peer.next_index.max(peer.match_index.next());

        match peer.progress {
            Progress::Probe { .. } if round >= peer.backtrack_round => {
                // The probe succeeded: the logs match up to `match_index`, whatever was guessed
                // before.
                peer.next_index = peer.match_index.next();
                peer.progress = Progress::Replicate;
            }
            Progress::Snapshot { index, .. } if peer.match_index >= index => {
                peer.progress = Progress::Replicate
            }
            _ => {}
        }

        // An index that is already committed cannot advance the commit index.
        if has_advanced && match_index > self.commit_index {
            self.advance_commit_after_match(match_index, out);
        }

        // The commit may have completed a membership change that removes the leader or a peer.
        if self.role == Role::Leader && peer_index < self.leadership.peers.len() {
            if self.leadership.transfer.is_some() {
                self.advance_transfer(peer_index, out);
            }
            if self.leadership.peers[peer_index].next_index <= self.storage.log.last_index() {
                self.send_entries(peer_index, out);
            }
        }
    }

    /// Handles a rejected append by backtracking to where the logs may match. `hint` is the index
    /// and term of the peer's last entry that may match.
    ///
    /// Only replies to messages sent since the last backtrack count. Otherwise a mix of accepted
    /// and rejected replies to many small reordered messages would move `next_index` back and
    /// forth, and each move would resend everything, so the traffic would grow without bound.
    ///
    /// A peer whose log ends before the leader's begins can only catch up from the snapshot (paper
    /// section 7), even if it had acknowledged more entries and its disk has lost them.
    fn on_rejected(
        &mut self,
        peer_index: usize,
        prev_log_index: Index,
        hint: Option<(Index, Term)>,
        round: u64,
        out: &mut RaftOutbox<C, S>,
    ) {
        let base = self.storage.log.base_index();
        let needs_snapshot = hint.is_some_and(|(index, _)| index < base);
        let peer = &mut self.leadership.peers[peer_index];

        // The peer refuses an append that was sent after it had acknowledged the previous entry, so
        // its disk has lost that entry.
        if prev_log_index <= peer.match_index && round > peer.matched_round {
            peer.match_index = Index::ZERO;
        }

        let is_obsolete = match peer.progress {
            Progress::Snapshot { .. } => true,
            // The acknowledgement may have overtaken this refusal.
            _ if prev_log_index <= peer.match_index => !needs_snapshot,
            Progress::Probe { .. } => prev_log_index != peer.next_index.previous(),
            Progress::Replicate => false,
        };
        if is_obsolete || round < peer.backtrack_round {
            let term = self.storage.current_term;
            return out.record_reason(Why::Ignored { from: Some(peer.id), term, timer: None });
        }

        let possible_match = match (hint, peer.progress) {
            (Some((index, term)), _) => {
                self.storage.log.conflict_by_term(index, term).min(prev_log_index.previous())
            }
            // The peer's `match_index` is known, so a message was merely lost or reordered, and no
            // search is needed.
            (None, Progress::Replicate) if peer.match_index > Index::ZERO => peer.match_index,
            (None, _) => prev_log_index.previous(),
        };

        // A new round separates the replies to the probe from those to earlier appends.
        self.begin_heartbeat_round(out);
        let since_round = self.leadership.heartbeat_round;
        let peer = &mut self.leadership.peers[peer_index];
        peer.backtrack_round = since_round;
        let from = peer.next_index;
        peer.next_index = possible_match.max(peer.match_index).next();
        peer.progress = Progress::Probe { sent: false };
        out.record_reason(Why::SteppedBack { peer: peer.id, from, to: peer.next_index });

        match peer.next_index {
            next if next > base && needs_snapshot => self.send_snapshot(peer_index, out),
            next if next > self.storage.log.last_index() => self.send_heartbeat(peer_index, out),
            _ => self.send_entries(peer_index, out),
        }
    }
}
