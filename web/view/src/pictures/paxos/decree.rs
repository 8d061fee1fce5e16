//! The latest Paxos decree, reconstructed from the trace: its ballots, and the nodes that promised,
//! accepted or refused each.
//!
//! A node forgets a decree once it has learned the value, and events do not record a message's
//! payload. Both are therefore inferred from the protocol notes in the trace, which record each
//! decision of a node (a `Why`): a message belongs to the ballot of the event that caused it.

use crate::frame::Frame;
use switchyard_api::clock::Time;
use switchyard_api::consensus::paxos::Why;
use switchyard_api::consensus::{AnyNote, Ballot, Datum, Index, REPLICAS_MAX, ReplicaSet};
use switchyard_api::ids::{ReplicaId, Seq};
use switchyard_api::trace::{Event, EventKind, MessageKind, Site};
use switchyard_api::view::ControlView;

/// The number of recent events that are read, if they include `NOTES_MIN` protocol notes.
const EVENT_WINDOW: usize = 12_000;
/// The number of protocol notes up to which reading goes on beyond [`EVENT_WINDOW`], so that
/// heartbeats do not displace the latest decree.
const NOTES_MIN: usize = 500;
/// The number of chosen values at which reading the trace backwards stops.
const CHOSEN_VALUES_MAX: usize = 4;
/// The index of phase 1, in which acceptors promise a ballot.
pub const PREPARE_PHASE: usize = 0;
/// The index of phase 2, in which acceptors accept a value.
pub const ACCEPT_PHASE: usize = 1;

/// A proposed value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProposedValue {
    /// A proposal that the given node gets the lock, which makes it the leader.
    Lock(ReplicaId),
    /// Commands proposed by the given lock holder.
    Commands(ReplicaId),
    /// The value of a ballot that is older than [`EVENT_WINDOW`].
    Unknown,
}

/// The progress of one ballot. The arrays are indexed by [`PREPARE_PHASE`] and [`ACCEPT_PHASE`].
#[derive(Clone, Copy, Debug)]
pub struct BallotAttempt {
    /// The sequence number of the event that started the ballot.
    pub seq: Seq,
    pub at: Time,
    pub ballot: Ballot,
    pub proposer: ReplicaId,
    /// The proposer's own value, or the value that it adopted instead.
    pub value: ProposedValue,
    /// The earlier ballot whose value the proposer had to adopt.
    pub adopted: Option<Ballot>,
    pub phase: usize,
    pub agreed: [ReplicaSet; 2],
    pub refused: [ReplicaSet; 2],
    /// The higher ballot that the first refusing node had promised.
    pub outbid_by: Option<Ballot>,
    /// The time at which a majority had accepted the ballot.
    pub chosen_at: Option<Time>,
    /// Whether an acceptor replied with the value that was already chosen.
    pub is_late: bool,
    /// The number of the ballot's decree, counted from the first decree that was read.
    decree: usize,
    /// The decree's log index, if the trace records it.
    index: Option<Index>,
}

/// An event that belongs to a ballot.
#[derive(Clone, Copy)]
pub struct BallotEvent {
    seq: Seq,
    /// The ballot's index in [`DecreeHistory::attempts`].
    pub attempt: usize,
    phase: usize,
    /// The ballot that a `Promise` reports as accepted, or that a `Nack` reports as promised.
    pub reported_ballot: Option<Ballot>,
}

/// The most recent notable event. Each `usize` is an index into [`DecreeHistory::attempts`].
#[derive(Clone, Copy, PartialEq)]
pub enum LastEvent {
    Prepared(usize),
    Proposed(usize),
    /// A node refused the ballot, because it had promised the given one.
    Refused(usize, ReplicaId, Ballot),
    Chosen(usize),
    Learned(ReplicaId),
    /// A crash, or a cut or repair of the network.
    Fault(Seq),
}

/// The ballots of the last few decrees.
#[derive(Default)]
pub struct DecreeHistory {
    /// The ballots in the order in which they were started.
    pub attempts: Vec<BallotAttempt>,
    pub last_event: Option<LastEvent>,
    pub last_event_at: Time,
    pub majority: usize,
    /// Whether earlier ballots of the latest decree may lie outside [`EVENT_WINDOW`].
    pub is_truncated: bool,
    /// The number of the latest decree.
    latest: usize,
    /// The first decree whose value each node has not learned, indexed by node.
    first_unlearned: [usize; REPLICAS_MAX],
    /// Whether each node has lost learned values in a crash and has yet to learn them again.
    has_forgotten: [bool; REPLICAS_MAX],
    /// The events that belong to ballots, sorted by sequence number.
    ballot_events: Vec<BallotEvent>,
}

impl DecreeHistory {
    pub fn from_frame(frame: &Frame) -> Self {
        let trace = frame.trace();
        let next_seq = frame.view.next;
        let mut chosen_count = 0;
        let mut note_count = 0;
        let mut count = 0;
        for event in trace.until(next_seq).rev() {
            let reason = paxos_reason(event);
            chosen_count += usize::from(matches!(reason, Some(Why::Chosen { .. })));
            note_count += usize::from(reason.is_some());
            if chosen_count == CHOSEN_VALUES_MAX || count >= EVENT_WINDOW && note_count > NOTES_MIN
            {
                break;
            }
            count += 1;
        }

        let mut decree = Self { majority: frame.view.control.len() / 2 + 1, ..Self::default() };
        let mut lock_index = None;
        for event in trace.since(Seq(next_seq.0 - count as u64)).take(count) {
            let previous = decree.last_event;
            decree.apply_event(event, lock_index.take());
            if decree.last_event != previous {
                decree.last_event_at = event.at;
            }
            if let Some(Why::WantsLock { decree, .. }) = paxos_reason(event) {
                lock_index = Some(decree);
            }
        }
        decree.is_truncated =
            count >= EVENT_WINDOW && (count as u64) < next_seq.0 && decree.latest == 0;
        decree
    }

    /// Returns the ballots of the latest decree, oldest first.
    pub fn ballots(&self) -> impl DoubleEndedIterator<Item = &BallotAttempt> {
        self.attempts.iter().filter(|attempt| attempt.decree == self.latest)
    }

    /// Returns the latest decree's first ballot that a majority accepted.
    pub fn chosen(&self) -> Option<&BallotAttempt> {
        self.ballots().find(|attempt| attempt.chosen_at.is_some())
    }

    /// Returns a ballot in which a second, different value was chosen, which violates safety.
    pub fn conflicting_choice(&self) -> Option<&BallotAttempt> {
        let first = self.chosen()?.value;
        self.ballots().find(|other| {
            other.chosen_at.is_some() && ![first, ProposedValue::Unknown].contains(&other.value)
        })
    }

    pub fn is_learned_by(&self, node: ReplicaId) -> bool {
        self.first_unlearned[node.index()] > self.latest && !self.has_forgotten[node.index()]
    }

    /// Returns the ballot information for the event `seq`, if it belongs to a ballot.
    pub fn ballot_event(&self, seq: Seq) -> Option<BallotEvent> {
        self.ballot_events
            .binary_search_by_key(&seq, |ballot_event| ballot_event.seq)
            .ok()
            .map(|index| self.ballot_events[index])
    }

    pub fn value_of(&self, ballot: Ballot) -> ProposedValue {
        let proposal = self
            .ballots()
            .rfind(|attempt| attempt.ballot == ballot && attempt.phase == ACCEPT_PHASE);
        proposal.map_or(ProposedValue::Unknown, |attempt| attempt.value)
    }

    /// Returns the ballots that `node` has promised and accepted, in that order. They come from its
    /// durable state if it is working on the latest decree, and from the trace otherwise.
    pub fn acceptor_ballots(&self, node: &ControlView) -> [Option<Ballot>; 2] {
        let index = node.id.index();
        let is_on_latest = self.first_unlearned[index] == self.latest && !self.has_forgotten[index];
        [PREPARE_PHASE, ACCEPT_PHASE].map(|phase| match &node.details {
            Some(details) if is_on_latest => {
                let (_, stored) = details.durable.get(phase)?;
                parse_ballot(stored)
            }
            _ => self.highest_agreed_ballot(node.id, phase, self.latest),
        })
    }

    /// Returns the highest of the last eight ballots of `decree` that `node` has agreed to in
    /// `phase` or a later phase.
    fn highest_agreed_ballot(
        &self,
        node: ReplicaId,
        phase: usize,
        decree: usize,
    ) -> Option<Ballot> {
        let agreed = |attempt: &&BallotAttempt| {
            attempt.decree == decree
                && attempt.agreed[phase].union(attempt.agreed[ACCEPT_PHASE]).contains(node)
        };
        self.attempts.iter().rev().filter(agreed).take(8).map(|attempt| attempt.ballot).max()
    }

    fn apply_event(&mut self, event: &Event, lock_index: Option<Index>) {
        let node = if let Site::Control(node) = event.site { Some(node) } else { None };
        if let (EventKind::ReplicaCrashed { .. }, Some(node)) = (&event.kind, node) {
            // Learned values reach the disk only with the node's next promise or acceptance.
            let next = self.first_unlearned[node.index()];
            self.has_forgotten[node.index()] |=
                next > 0 && self.highest_agreed_ballot(node, PREPARE_PHASE, next).is_none();
        }

        let ballot_event = match (&event.kind, node) {
            (EventKind::Protocol { .. }, Some(node)) => {
                self.on_protocol_note(event, node, lock_index)
            }
            (EventKind::MessageSent { what: MessageKind::Protocol(name), .. }, Some(node)) => {
                self.on_sent(event, node, name.name())
            }
            (
                EventKind::MessageDelivered { message, what: MessageKind::Protocol(name) },
                Some(node),
            ) => {
                let ballot_event = self.ballot_event(*message);
                if let Some(ballot_event) = ballot_event
                    && name.name() == "Chosen"
                {
                    self.learn(node, self.attempts[ballot_event.attempt].decree + 1);
                }
                ballot_event
            }
            (
                EventKind::ReplicaCrashed { .. }
                | EventKind::NetworkCut { .. }
                | EventKind::NetworkHealed,
                _,
            ) => {
                self.last_event = Some(LastEvent::Fault(event.seq));
                None
            }
            _ => None,
        };

        if let Some(ballot_event) = ballot_event {
            self.ballot_events.push(BallotEvent { seq: event.seq, ..ballot_event });
        }
    }

    fn on_protocol_note(
        &mut self,
        event: &Event,
        node: ReplicaId,
        lock_index: Option<Index>,
    ) -> Option<BallotEvent> {
        let cause = event.cause.and_then(|cause| self.ballot_event(cause));
        match paxos_reason(event)? {
            Why::Prepared { ballot } => {
                return Some(self.start_ballot(event, node, ballot, lock_index));
            }
            Why::Learned { from, .. } => self.learn(node, self.first_unlearned[from.index()]),
            Why::Promised { .. } => self.agree(cause?.attempt, PREPARE_PHASE, node, event.at),
            Why::Adopted { ballot } => {
                let value = self.value_of(ballot);
                let attempt = &mut self.attempts[cause?.attempt];
                attempt.value = value;
                attempt.adopted = Some(ballot);
            }
            Why::Refused { promised, .. } => {
                let ballot_event = cause?;
                let was_just_chosen =
                    self.chosen().is_some_and(|attempt| attempt.chosen_at == Some(event.at));
                let attempt = &mut self.attempts[ballot_event.attempt];
                // A proposer refuses its own ballot only in phase 2, before it sends `Accept`.
                let phase =
                    if node == attempt.proposer { ACCEPT_PHASE } else { ballot_event.phase };
                attempt.refused[phase] = attempt.refused[phase].with(node);
                attempt.outbid_by.get_or_insert(promised);
                if attempt.decree == self.latest && !was_just_chosen {
                    self.last_event =
                        Some(LastEvent::Refused(ballot_event.attempt, node, promised));
                }
                return Some(BallotEvent { reported_ballot: Some(promised), ..ballot_event });
            }
            Why::Chosen { acceptors, .. } => {
                let attempt_index = cause?.attempt;
                self.attempts[attempt_index].phase = ACCEPT_PHASE;
                for acceptor in acceptors.iter() {
                    self.agree(attempt_index, ACCEPT_PHASE, acceptor, event.at);
                }
                self.learn(node, self.attempts[attempt_index].decree + 1);
            }
            _ => {}
        }
        cause
    }

    fn start_ballot(
        &mut self,
        event: &Event,
        proposer: ReplicaId,
        ballot: Ballot,
        index: Option<Index>,
    ) -> BallotEvent {
        // A restarted node may have forgotten values, so identify the decree by its log index if
        // that is known.
        let same_decree = if index.is_some() {
            self.attempts.iter().rfind(|attempt| attempt.index == index)
        } else {
            None
        };
        let decree =
            same_decree.map_or(self.first_unlearned[proposer.index()], |attempt| attempt.decree);
        self.first_unlearned[proposer.index()] = decree;
        self.has_forgotten[proposer.index()] = false;

        let empty = [ReplicaSet::EMPTY; 2];
        let attempt_index = self.attempts.len();
        self.attempts.push(BallotAttempt {
            seq: event.seq,
            at: event.at,
            ballot,
            proposer,
            value: if index.is_some() {
                ProposedValue::Lock(proposer)
            } else {
                ProposedValue::Commands(proposer)
            },
            adopted: None,
            phase: PREPARE_PHASE,
            agreed: empty,
            refused: empty,
            outbid_by: None,
            chosen_at: None,
            is_late: false,
            decree,
            index,
        });

        if decree >= self.latest {
            self.latest = decree;
            self.last_event = Some(LastEvent::Prepared(attempt_index));
        }
        BallotEvent {
            seq: event.seq,
            attempt: attempt_index,
            phase: PREPARE_PHASE,
            reported_ballot: None,
        }
    }

    fn on_sent(&mut self, event: &Event, node: ReplicaId, name: &str) -> Option<BallotEvent> {
        let cause = event.cause.and_then(|cause| self.ballot_event(cause));
        // A retransmission has no causing event, and the cause of `Chosen` may already belong to
        // the next ballot.
        let latest_from_sender = |predicate: fn(&BallotAttempt) -> bool| {
            self.attempts.iter().rposition(|attempt| attempt.proposer == node && predicate(attempt))
        };
        let attempt_index = match name {
            "Chosen" => latest_from_sender(|attempt| attempt.chosen_at.is_some())?,
            "Prepare" | "Accept" if cause.is_none() => latest_from_sender(|_| true)?,
            _ => cause?.attempt,
        };

        let attempt = self.attempts[attempt_index];
        let mut reported_ballot = None;
        match name {
            "Promise" => {
                reported_ballot = self.highest_agreed_ballot(node, ACCEPT_PHASE, attempt.decree);
                self.agree(attempt_index, PREPARE_PHASE, node, event.at);
            }
            "Accept" => self.propose(attempt_index, event.at),
            "Accepted" => self.agree(attempt_index, ACCEPT_PHASE, node, event.at),
            "Nack" => reported_ballot = cause?.reported_ballot,
            "Values" => self.attempts[attempt_index].is_late = true,
            _ => {}
        }

        Some(BallotEvent {
            seq: event.seq,
            attempt: attempt_index,
            phase: usize::from(name == "Accept"),
            reported_ballot,
        })
    }

    /// Records the start of phase 2. The proposer's own acceptor replies without a message.
    fn propose(&mut self, attempt_index: usize, at: Time) {
        let BallotAttempt { proposer, phase: PREPARE_PHASE, refused, decree, .. } =
            self.attempts[attempt_index]
        else {
            return;
        };
        self.attempts[attempt_index].phase = ACCEPT_PHASE;
        if decree == self.latest {
            self.last_event = Some(LastEvent::Proposed(attempt_index));
        }
        if !refused[ACCEPT_PHASE].contains(proposer) {
            self.agree(attempt_index, ACCEPT_PHASE, proposer, at);
        }
    }

    fn agree(&mut self, attempt_index: usize, phase: usize, node: ReplicaId, at: Time) {
        let attempt = &mut self.attempts[attempt_index];
        attempt.agreed[phase] = attempt.agreed[phase].with(node);
        if attempt.agreed[ACCEPT_PHASE].len() >= self.majority && attempt.chosen_at.is_none() {
            attempt.chosen_at = Some(at);
            if attempt.decree == self.latest {
                self.last_event = Some(LastEvent::Chosen(attempt_index));
            }
        }
    }

    fn learn(&mut self, node: ReplicaId, first_unlearned: usize) {
        if !self.is_learned_by(node) && first_unlearned > self.latest {
            self.last_event = Some(LastEvent::Learned(node));
        }
        self.has_forgotten[node.index()] &= first_unlearned < self.first_unlearned[node.index()];
        self.first_unlearned[node.index()] =
            self.first_unlearned[node.index()].max(first_unlearned);
    }
}

fn paxos_reason(event: &Event) -> Option<Why> {
    let EventKind::Protocol { note } = &event.kind else { return None };
    if let AnyNote::Paxos(reason) = **note { Some(reason) } else { None }
}

/// Parses a ballot in the `round.owner` format of a node's details.
fn parse_ballot(datum: &Datum) -> Option<Ballot> {
    let Datum::Text(text) = datum else { return None };
    let (round, owner) = text.split_once('.')?;
    Some(Ballot::new(round.parse().ok()?, ReplicaId(owner.parse::<u8>().ok()?.checked_sub(1)?)))
}
