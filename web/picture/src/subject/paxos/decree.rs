//! The latest decree as the trace tells it: its ballots, and who promised, accepted and refused each.
//!
//! A node forgets a decree once it knows the value, and an event does not say what a message carries. So both are read from the
//! reasons in the trace: a message belongs to the ballot of its cause.

use crate::frame::Frame;
use switchyard::clock::Time;
use switchyard::consensus::paxos::Why;
use switchyard::consensus::{AnyNote, Ballot, Datum, Index, REPLICAS_MAX, ReplicaSet};
use switchyard::ids::{ReplicaId, Seq};
use switchyard::trace::{Event, EventKind, MessageKind, Site};
use switchyard::view::ControlView;

/// How far back the trace is read: in events, and in values that were chosen.
const LOOK_BACK: usize = 12_000;
const CHOICES: usize = 4;

/// What is proposed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Value {
    /// That this node gets the lock.
    Lock(ReplicaId),
    /// Commands of this holder of the lock.
    Commands(ReplicaId),
    /// The value of a ballot beyond [`LOOK_BACK`].
    Unknown,
}

/// One ballot. Pairs are by phase: promises, then acceptances.
#[derive(Clone, Copy, Debug)]
pub struct Attempt {
    pub seq: Seq,
    pub at: Time,
    pub ballot: Ballot,
    pub proposer: ReplicaId,
    /// The proposer's wish, until it adopts another value.
    pub value: Value,
    /// The ballot whose value it had to take.
    pub adopted: Option<Ballot>,
    pub phase: usize,
    pub agreed: [ReplicaSet; 2],
    pub refused: [ReplicaSet; 2],
    pub outbid_by: Option<Ballot>,
    /// When a majority had accepted it.
    pub chosen_at: Option<Time>,
    /// True when it was answered with the value that is chosen already.
    pub is_late: bool,
    /// Its decree, counted from the first that was read; and that decree's place in the log, where the trace says it.
    decree: usize,
    index: Option<Index>,
}

/// An event that belongs to a ballot.
#[derive(Clone, Copy)]
pub struct BallotEvent {
    seq: Seq,
    /// The place in [`Decree::attempts`].
    pub attempt: usize,
    phase: usize,
    /// What a Promise reports as accepted, or a Nack as promised.
    pub reported_ballot: Option<Ballot>,
}

/// What happened last. Numbers are places in [`Decree::attempts`].
#[derive(Clone, Copy)]
pub enum LastEvent {
    Prepared(usize),
    Proposed(usize),
    Refused(usize, ReplicaId, Ballot),
    Chosen(usize),
    Learned(ReplicaId),
    Fault(Seq),
}

/// The ballots of the last few decrees.
#[derive(Default)]
pub struct Decree {
    /// In the order in which they were started.
    pub attempts: Vec<Attempt>,
    pub last_event: Option<LastEvent>,
    pub majority: usize,
    /// True when earlier ballots of the latest decree may be beyond [`LOOK_BACK`].
    pub is_truncated: bool,
    latest: usize,
    /// For each node the first decree whose value it does not know.
    first_unlearned: [usize; REPLICAS_MAX],
    /// Ascending by event.
    ballot_events: Vec<BallotEvent>,
}

impl Decree {
    pub fn of(frame: &Frame) -> Self {
        let trace = frame.trace();
        let mut choices = 0;
        let is_near = |event: &&Event| {
            choices += usize::from(matches!(paxos_reason(event), Some(Why::Chosen { .. })));
            choices < CHOICES
        };
        let count = trace.until(frame.view.next).rev().take(LOOK_BACK).take_while(is_near).count();
        let mut decree = Self { majority: frame.view.control.len() / 2 + 1, ..Self::default() };
        let mut wanted = None;
        for event in trace.since(Seq(frame.view.next.0 - count as u64)).take(count) {
            decree.read(event, wanted.take());
            if let Some(Why::WantsLock { decree, .. }) = paxos_reason(event) {
                wanted = Some(decree);
            }
        }
        decree.is_truncated = count == LOOK_BACK && decree.latest == 0;
        decree
    }

    /// The ballots of the latest decree, oldest first.
    pub fn ballots(&self) -> impl DoubleEndedIterator<Item = &Attempt> {
        self.attempts.iter().filter(|attempt| attempt.decree == self.latest)
    }

    /// The first ballot that a majority accepted.
    pub fn chosen(&self) -> Option<&Attempt> {
        self.ballots().find(|attempt| attempt.chosen_at.is_some())
    }

    /// A ballot in which a second value was chosen.
    pub fn contradiction(&self) -> Option<&Attempt> {
        let first = self.chosen()?.value;
        self.ballots().find(|other| other.chosen_at.is_some() && ![first, Value::Unknown].contains(&other.value))
    }

    pub fn is_known_to(&self, node: ReplicaId) -> bool {
        self.first_unlearned[node.index()] > self.latest
    }

    /// The ballot that an event belongs to.
    pub fn ballot_event(&self, seq: Seq) -> Option<BallotEvent> {
        self.ballot_events.binary_search_by_key(&seq, |link| link.seq).ok().map(|place| self.ballot_events[place])
    }

    pub fn value_of(&self, ballot: Ballot) -> Value {
        let proposal = self.ballots().rfind(|attempt| attempt.ballot == ballot && attempt.phase == 1);
        proposal.map_or(Value::Unknown, |attempt| attempt.value)
    }

    /// The ballots that an acceptor has promised and accepted: its own word, unless it is in another decree.
    pub fn acceptor_ballots(&self, node: &ControlView) -> [Option<Ballot>; 2] {
        [0, 1].map(|phase| match &node.details {
            Some(details) if self.first_unlearned[node.id.index()] == self.latest => {
                parse_ballot(&details.durable.get(phase)?.1)
            }
            _ => self.highest(node.id, phase, self.latest),
        })
    }

    /// The highest ballot that a node has agreed to in this phase or a later one.
    fn highest(&self, node: ReplicaId, phase: usize, decree: usize) -> Option<Ballot> {
        let agreed = |it: &&Attempt| it.decree == decree && it.agreed[phase].union(it.agreed[1]).contains(node);
        self.attempts.iter().rev().filter(agreed).take(8).map(|attempt| attempt.ballot).max()
    }

    fn read(&mut self, event: &Event, wanted: Option<Index>) {
        let node = if let Site::Control(node) = event.site { Some(node) } else { None };
        let link = match (&event.kind, node) {
            (EventKind::Protocol { .. }, Some(node)) => self.on_reason(event, node, wanted),
            (EventKind::MessageSent { what: MessageKind::Protocol(name), .. }, Some(node)) => {
                self.on_sent(event, node, name.name())
            }
            (EventKind::MessageDelivered { message, what: MessageKind::Protocol(name) }, Some(node)) => {
                let link = self.ballot_event(*message);
                if let Some(link) = link.filter(|_| name.name() == "Chosen") {
                    self.learn(node, self.attempts[link.attempt].decree + 1);
                }
                link
            }
            (EventKind::ReplicaCrashed { .. } | EventKind::NetworkCut { .. } | EventKind::NetworkHealed, _) => {
                self.last_event = Some(LastEvent::Fault(event.seq));
                None
            }
            _ => None,
        };
        self.ballot_events.extend(link.map(|link| BallotEvent { seq: event.seq, ..link }));
    }

    fn on_reason(&mut self, event: &Event, node: ReplicaId, wanted: Option<Index>) -> Option<BallotEvent> {
        let cause = event.cause.and_then(|cause| self.ballot_event(cause));
        match paxos_reason(event)? {
            Why::Prepared { ballot } => return Some(self.start(event, node, ballot, wanted)),
            Why::Learned { from, .. } => self.learn(node, self.first_unlearned[from.index()]),
            Why::Promised { .. } => self.agree(cause?.attempt, 0, node, event.at),
            Why::Adopted { ballot } => {
                let value = self.value_of(ballot);
                let attempt = &mut self.attempts[cause?.attempt];
                attempt.value = value;
                attempt.adopted = Some(ballot);
            }
            Why::Refused { promised, .. } => {
                let link = cause?;
                let is_fresh = self.chosen().is_some_and(|it| it.chosen_at == Some(event.at));
                let attempt = &mut self.attempts[link.attempt];
                // A proposer refuses itself only in phase 2, before its Accept leaves.
                let phase = if node == attempt.proposer { 1 } else { link.phase };
                attempt.refused[phase] = attempt.refused[phase].with(node);
                attempt.outbid_by.get_or_insert(promised);
                if attempt.decree == self.latest && !is_fresh {
                    self.last_event = Some(LastEvent::Refused(link.attempt, node, promised));
                }
                return Some(BallotEvent { reported_ballot: Some(promised), ..link });
            }
            Why::Chosen { acceptors, .. } => {
                let place = cause?.attempt;
                self.attempts[place].phase = 1;
                acceptors.iter().for_each(|acceptor| self.agree(place, 1, acceptor, event.at));
                self.learn(node, self.attempts[place].decree + 1);
            }
            _ => {}
        }
        cause
    }

    fn start(&mut self, event: &Event, proposer: ReplicaId, ballot: Ballot, index: Option<Index>) -> BallotEvent {
        // A restart may have forgotten values, so the place in the log counts where it is known.
        let same = index.and_then(|_| self.attempts.iter().rfind(|attempt| attempt.index == index));
        let decree = same.map_or(self.first_unlearned[proposer.index()], |attempt| attempt.decree);
        self.first_unlearned[proposer.index()] = decree;
        let empty = [ReplicaSet::EMPTY; 2];
        let place = self.attempts.len();
        self.attempts.push(Attempt {
            seq: event.seq,
            at: event.at,
            ballot,
            proposer,
            value: if index.is_some() { Value::Lock(proposer) } else { Value::Commands(proposer) },
            adopted: None,
            phase: 0,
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
            self.last_event = Some(LastEvent::Prepared(place));
        }
        BallotEvent { seq: event.seq, attempt: place, phase: 0, reported_ballot: None }
    }

    fn on_sent(&mut self, event: &Event, node: ReplicaId, name: &str) -> Option<BallotEvent> {
        let cause = event.cause.and_then(|cause| self.ballot_event(cause));
        // A repetition has no cause, and that of Chosen may be the next ballot already.
        let own = |is: fn(&Attempt) -> bool| self.attempts.iter().rposition(|it| it.proposer == node && is(it));
        let place = match name {
            "Chosen" => own(|attempt| attempt.chosen_at.is_some())?,
            "Prepare" | "Accept" if cause.is_none() => own(|_| true)?,
            _ => cause?.attempt,
        };
        let attempt = self.attempts[place];
        let mut reported_ballot = None;
        match name {
            "Promise" => {
                reported_ballot = self.highest(node, 1, attempt.decree);
                self.agree(place, 0, node, event.at);
            }
            "Accept" => self.propose(place, event.at),
            "Accepted" => self.agree(place, 1, node, event.at),
            "Nack" => reported_ballot = cause?.reported_ballot,
            "Values" => self.attempts[place].is_late = true,
            _ => {}
        }
        Some(BallotEvent { seq: event.seq, attempt: place, phase: usize::from(name == "Accept"), reported_ballot })
    }

    /// Phase 2 begins, and the proposer's own acceptor answers without a message.
    fn propose(&mut self, place: usize, at: Time) {
        let Attempt { proposer, phase: 0, refused, decree, .. } = self.attempts[place] else { return };
        self.attempts[place].phase = 1;
        if decree == self.latest {
            self.last_event = Some(LastEvent::Proposed(place));
        }
        if !refused[1].contains(proposer) {
            self.agree(place, 1, proposer, at);
        }
    }

    fn agree(&mut self, place: usize, phase: usize, node: ReplicaId, at: Time) {
        let attempt = &mut self.attempts[place];
        attempt.agreed[phase] = attempt.agreed[phase].with(node);
        if attempt.agreed[1].len() >= self.majority && attempt.chosen_at.is_none() {
            attempt.chosen_at = Some(at);
            if attempt.decree == self.latest {
                self.last_event = Some(LastEvent::Chosen(place));
            }
        }
    }

    fn learn(&mut self, node: ReplicaId, open: usize) {
        if !self.is_known_to(node) && open > self.latest {
            self.last_event = Some(LastEvent::Learned(node));
        }
        self.first_unlearned[node.index()] = self.first_unlearned[node.index()].max(open);
    }
}

fn paxos_reason(event: &Event) -> Option<Why> {
    let EventKind::Protocol { note } = &event.kind else { return None };
    if let AnyNote::Paxos(why) = **note { Some(why) } else { None }
}

/// A ballot as a node's details write it.
fn parse_ballot(datum: &Datum) -> Option<Ballot> {
    let Datum::Text(text) = datum else { return None };
    let (round, owner) = text.split_once('.')?;
    Some(Ballot::new(round.parse().ok()?, ReplicaId(owner.parse::<u8>().ok()?.checked_sub(1)?)))
}
