//! Replication, the leader's side: followers copy its log (paper section 5.3; dissertation section 10.2).

use super::{Appended, LastEntry, Message, Raft, RaftOutbox, Timer, Why};
use crate::{
    Batch, Entries, Entry, Index, Membership, Payload, Proposal, Refusal, RequestId, Response, Role, Term, Value,
};
use switchyard_base::ids::ReplicaId;

/// A peer as its leader sees it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Peer {
    pub(super) id: ReplicaId,
    /// Invariant: above `match_index`.
    pub(super) next_index: Index,
    /// Invariant: only grows while this leader leads, unless the peer's disk loses entries.
    pub(super) match_index: Index,
    /// The round in which `match_index` last grew. Messages of later rounds were sent after the peer had those entries.
    pub(super) matched_round: u64,
    pub(super) progress: Progress,
    /// Whether it was heard of since the last check of the quorum.
    pub(super) active: bool,
    /// Whether the peer was heard between the last two checks of the quorum.
    pub(super) was_active: bool,
    /// How many entries the peer may lack without losing them to compaction. It is 0 until a slow snapshot transfer ends.
    pub(super) retained_entries: u64,
    /// The latest round of heartbeats that it answered.
    pub(super) answered_round: u64,
    /// The round that began when this leader last stepped back in its log. What it answers to earlier rounds tells of
    /// messages that were given up: it says what the peer has, not whether what was sent since arrives.
    pub(super) backtrack_round: u64,
}

/// How entries flow to a peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Progress {
    /// It is not known where the logs part; one message at a time, and none while `sent`.
    Probe { sent: bool },
    /// Entries go out as they come; `next_index` is after the last one sent.
    Replicate,
    /// It gets this snapshot, and `received` bytes of it have arrived.
    Snapshot { index: Index, received: u64 },
}

impl Peer {
    /// A peer of whom nothing is known but that it may have everything up to `last`.
    pub(super) fn new(id: ReplicaId, last: Index) -> Self {
        Self {
            id,
            next_index: last.next(),
            match_index: Index::ZERO,
            matched_round: 0,
            progress: Progress::Probe { sent: false },
            active: false,
            was_active: false,
            retained_entries: 0,
            answered_round: 0,
            backtrack_round: 0,
        }
    }

    /// Returns whether the peer has answered within the last one or two election timeouts.
    pub(super) fn is_responsive(&self) -> bool {
        self.active || self.was_active
    }
}

impl<C: Value, S: Value> Raft<C, S> {
    pub(super) fn on_propose(&mut self, proposal: Proposal<C>, out: &mut RaftOutbox<C, S>) {
        let Proposal { id, stamp, command } = proposal;
        if let Some(refused) = self.refuse_proposal(id, out) {
            return out.respond(refused);
        }
        let term = self.storage.current_term;
        out.respond(Response::Proposed { id, term, index: self.storage.log.last_index().next() });
        self.append_as_leader(Entries::one(Entry { term, payload: Payload::Command { stamp, command } }), out);
    }

    pub(super) fn on_propose_all(&mut self, proposals: Vec<Proposal<C>>, out: &mut RaftOutbox<C, S>) {
        let term = self.storage.current_term;
        let next = self.storage.log.last_index().next();
        let mut refused = false;
        for (place, Proposal { id, .. }) in proposals.iter().enumerate() {
            let refusal = self.refuse_proposal(*id, out);
            refused |= refusal.is_some();
            out.respond(refusal.unwrap_or(Response::Proposed { id: *id, term, index: next.plus(place) }));
        }
        if !refused && !proposals.is_empty() {
            let entry = |Proposal { stamp, command, .. }| Entry { term, payload: Payload::Command { stamp, command } };
            self.append_as_leader(proposals.into_iter().map(entry).collect(), out);
        }
    }

    pub(super) fn on_propose_batch(&mut self, id: RequestId, batch: Batch<C>, out: &mut RaftOutbox<C, S>) {
        if let Some(refused) = self.refuse_proposal(id, out) {
            return out.respond(refused);
        }
        let term = self.storage.current_term;
        let entries = batch.in_term(term);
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
        // Otherwise the target would never catch up.
        self.leadership.transfer.as_ref()?;
        out.note(Why::RequestRefused { reason: Refusal::Transferring });
        Some(Response::Refused { id, reason: Refusal::Transferring })
    }

    /// Appends entries of its own term, and sends them on.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn append_as_leader(&mut self, entries: Entries<C>, out: &mut RaftOutbox<C, S>) {
        let previous = self.last_entry();
        self.persist_entries(previous.index, entries.clone(), out);
        if !self.send_fresh(previous, &entries, out) {
            for place in 0..self.leadership.peers.len() {
                self.send_entries(place, out);
            }
        }
        // No follower can have them yet.
        let Membership { voters, outgoing, .. } = self.quorum_membership();
        if voters.union(outgoing).without(self.id).is_empty() {
            self.count_matches(out);
        }
    }

    /// Sends what was just appended after `previous` to all peers as it is, when that is what every one of them lacks and
    /// all of it may be sent; false when some peer needs something else.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn send_fresh(&mut self, previous: LastEntry, entries: &Entries<C>, out: &mut RaftOutbox<C, S>) -> bool {
        let params = &self.params;
        let count = entries.len() as u64;
        let first = previous.index.next();
        let lacks = |peer: &Peer| {
            let in_flight = previous.index.since(peer.match_index);
            peer.progress == Progress::Replicate
                && peer.next_index == first
                && in_flight + count <= params.in_flight_entries_max.max(1).into()
                && (in_flight == 0 || params.pipelining)
        };
        if count > params.append_entries_max.max(1).into() || !self.leadership.peers.iter().all(lacks) {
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

    /// Sends what a peer lacks, as far as it may be sent now.
    pub(super) fn send_entries(&mut self, place: usize, out: &mut RaftOutbox<C, S>) {
        let last = self.storage.log.last_index();
        loop {
            let peer = &mut self.leadership.peers[place];
            if peer.next_index > last {
                return;
            }
            let in_flight = peer.next_index.previous().since(peer.match_index);
            let room = match peer.progress {
                Progress::Snapshot { .. } | Progress::Probe { sent: true } => return,
                Progress::Replicate if in_flight > 0 && !self.params.pipelining => return,
                Progress::Replicate => u64::from(self.params.in_flight_entries_max.max(1)).saturating_sub(in_flight),
                Progress::Probe { sent: false } => u64::MAX,
            };
            if room == 0 {
                return;
            }
            if peer.next_index <= self.storage.log.base_index() {
                return self.send_snapshot(place, out);
            }
            let count = room.min(u64::from(self.params.append_entries_max.max(1))) as usize;
            let entries = self.storage.log.entries(peer.next_index, count);
            let previous = peer.next_index.previous();
            match &mut peer.progress {
                Progress::Probe { sent } => *sent = true,
                _ => peer.next_index = peer.next_index.plus(entries.len()),
            }
            self.send_append(place, previous, entries, out);
        }
    }

    fn send_append(&self, place: usize, previous: Index, entries: Entries<C>, out: &mut RaftOutbox<C, S>) {
        let prev_log_term = self.storage.log.term_at(previous).expect("what is sent follows an entry of the log");
        out.send_with(self.leadership.peers[place].id, || Message::AppendEntries {
            term: self.storage.current_term,
            prev_log_index: previous,
            prev_log_term,
            entries,
            leader_commit: self.commit_index,
            round: self.leadership.heartbeat_round,
        });
    }

    /// Makes itself heard by a peer, in the form that gets the peer on if an earlier message was lost.
    pub(super) fn send_heartbeat(&mut self, place: usize, out: &mut RaftOutbox<C, S>) {
        let peer = &mut self.leadership.peers[place];
        let base = self.storage.log.base_index();
        let rules = &self.params.rules;
        match &mut peer.progress {
            // A probe replaces whatever follows the match. These two mistakes do their harm where a heartbeat stops at it.
            Progress::Probe { .. }
                if !(rules.only_matched_commit && rules.only_matched_acknowledged) && peer.match_index >= base =>
            {
                let matched = peer.match_index;
                self.send_append(place, matched, Entries::empty(), out);
            }
            Progress::Snapshot { .. } => self.send_snapshot(place, out),
            _ if peer.next_index <= base => self.send_snapshot(place, out),
            Progress::Probe { sent } if peer.next_index <= self.storage.log.last_index() => {
                *sent = false;
                self.send_entries(place, out);
            }
            _ => {
                let previous = peer.next_index.previous();
                self.send_append(place, previous, Entries::empty(), out);
            }
        }
    }

    pub(super) fn send_heartbeats(&mut self, out: &mut RaftOutbox<C, S>) {
        for place in 0..self.leadership.peers.len() {
            self.send_heartbeat(place, out);
        }
    }

    pub(super) fn on_heartbeat_timeout(&mut self, out: &mut RaftOutbox<C, S>) {
        out.set_timer(Timer::Heartbeat, self.params.heartbeat, self.params.heartbeat);
        self.begin_round(out);
        self.send_heartbeats(out);
        // A leader that has become the only member gets no answer that could confirm its pending reads.
        if self.leadership.peers.is_empty() && self.leadership.reads.len() > 0 {
            self.confirm_round(out);
        }
    }

    fn peer_index(&self, id: ReplicaId) -> Option<usize> {
        self.leadership.peers.iter().position(|peer| peer.id == id)
    }

    /// A peer answered in this term: it is there, and it follows. Its place among the peers, if it is one.
    pub(super) fn on_peer_heard(&mut self, from: ReplicaId, round: u64, out: &mut RaftOutbox<C, S>) -> Option<usize> {
        if self.role != Role::Leader {
            return None;
        }
        let place = self.peer_index(from)?;
        let peer = &mut self.leadership.peers[place];
        peer.active = true;
        if round > peer.answered_round {
            peer.answered_round = round;
            self.confirm_round(out);
        }
        Some(place)
    }

    pub(super) fn on_append_entries_reply(
        &mut self,
        from: ReplicaId,
        round: u64,
        outcome: Appended,
        out: &mut RaftOutbox<C, S>,
    ) {
        let place = match outcome {
            Appended::Stale => None,
            _ => self.on_peer_heard(from, round, out),
        };
        let Some(place) = place else {
            return out.note(Why::Ignored { from: Some(from), term: self.storage.current_term, timer: None });
        };
        match outcome {
            Appended::Stale => {}
            Appended::Accepted { match_index } => self.on_accepted(place, match_index, round, out),
            Appended::Rejected { prev_log_index, hint } => self.on_rejected(place, prev_log_index, hint, round, out),
        }
    }

    pub(super) fn on_accepted(&mut self, place: usize, match_index: Index, round: u64, out: &mut RaftOutbox<C, S>) {
        // No follower can have more of this log than the leader; a replica whose disk lied might say so.
        let match_index = match_index.min(self.storage.log.last_index());
        let peer = &mut self.leadership.peers[place];
        let news = match_index > peer.match_index;
        if news {
            peer.match_index = match_index;
            peer.matched_round = self.leadership.heartbeat_round;
        }
        peer.next_index = peer.next_index.max(peer.match_index.next());
        match peer.progress {
            Progress::Probe { .. } if round >= peer.backtrack_round => {
                // Found: the logs are the same up to `match_index`, whatever was guessed before.
                peer.next_index = peer.match_index.next();
                peer.progress = Progress::Replicate;
            }
            Progress::Snapshot { index, .. } if peer.match_index >= index => peer.progress = Progress::Replicate,
            _ => {}
        }
        // What is committed already needs no more counting.
        if news && match_index > self.commit_index {
            self.count_match(match_index, out);
        }
        if self.role == Role::Leader && place < self.leadership.peers.len() {
            if self.leadership.transfer.is_some() {
                self.advance_transfer(place, out);
            }
            if self.leadership.peers[place].next_index <= self.storage.log.last_index() {
                self.send_entries(place, out);
            }
        }
    }

    /// Goes back to where the logs may meet.
    ///
    /// Only what was sent since it last did counts. Otherwise the answers to many small messages that overtook one
    /// another, some refused and some not, would lead back and forth, and everything be sent anew each time: more
    /// messages, more such answers, without bound.
    ///
    /// A peer whose log ends before this one begins can only be brought on by the snapshot (paper section 7), also when it
    /// had acknowledged more and its disk has lost that.
    fn on_rejected(
        &mut self,
        place: usize,
        prev: Index,
        hint: Option<(Index, Term)>,
        round: u64,
        out: &mut RaftOutbox<C, S>,
    ) {
        let base = self.storage.log.base_index();
        let needs_snapshot = hint.is_some_and(|(index, _)| index < base);
        let peer = &mut self.leadership.peers[place];
        // The peer refuses an append that was sent after it had acknowledged the previous entry, so its disk has lost that entry.
        if prev <= peer.match_index && round > peer.matched_round {
            peer.match_index = Index::ZERO;
        }
        let moot = match peer.progress {
            Progress::Snapshot { .. } => true,
            // The acknowledgement may have overtaken this refusal.
            _ if prev <= peer.match_index => !needs_snapshot,
            Progress::Probe { .. } => prev != peer.next_index.previous(),
            Progress::Replicate => false,
        };
        if moot || round < peer.backtrack_round {
            let term = self.storage.current_term;
            return out.note(Why::Ignored { from: Some(peer.id), term, timer: None });
        }
        let meet = match (hint, peer.progress) {
            (Some((index, term)), _) => self.storage.log.conflict_by_term(index, term).min(prev.previous()),
            // It is known what the peer has: something was lost or overtaken on the way, and nothing is to be found.
            (None, Progress::Replicate) if peer.match_index > Index::ZERO => peer.match_index,
            (None, _) => prev.previous(),
        };
        self.begin_round(out);
        let since_round = self.leadership.heartbeat_round;
        let peer = &mut self.leadership.peers[place];
        peer.backtrack_round = since_round;
        let from = peer.next_index;
        peer.next_index = meet.max(peer.match_index).next();
        peer.progress = Progress::Probe { sent: false };
        out.note(Why::SteppedBack { peer: peer.id, from, to: peer.next_index });
        match peer.next_index {
            next if next > base && needs_snapshot => self.send_snapshot(place, out),
            next if next > self.storage.log.last_index() => self.send_heartbeat(place, out),
            _ => self.send_entries(place, out),
        }
    }
}
