//! A run with all its names resolved, and its text in the notation.

use std::fmt;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::paxos::Acceptor;
use switchyard_consensus::{Ballot, ReplicaSet, quorum};

/// The ballot that an acceptor has promised, and the proposal that it has accepted.
pub type State = Acceptor<String>;

/// A run of single-decree Paxos. Names and values that differ only in case have one spelling.
#[derive(Clone, Debug, Default)]
pub struct Run {
    /// The names of the acceptors, by `ReplicaId`.
    pub acceptors: Vec<String>,
    /// The ballots, in increasing order. The protocol sees only their ranks.
    pub ballots: Vec<BallotInfo>,
    /// The state of each acceptor before the first step.
    pub start: Vec<State>,
    /// The acceptors whose promises the text leaves open. `start` has the lowest that they can be.
    pub unstated_promises: ReplicaSet,
    pub steps: Vec<Step>,
    /// The guesses made when reading the text.
    pub notes: Vec<String>,
}

/// A ballot as a student writes it: `3`, or `3.1` for round 3 of server 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BallotNumber {
    pub round: u32,
    /// The part after the point, which may be empty.
    pub server: String,
}

#[derive(Clone, Debug)]
pub struct BallotInfo {
    pub number: BallotNumber,
    /// The first proposer that uses the ballot, if the run names one.
    pub proposer: Option<String>,
    /// The value that the proposer uses if it is free to choose.
    pub own_value: Option<String>,
}

#[derive(Clone, Debug)]
pub struct Step {
    /// The line of the text, counted from 1.
    pub line: usize,
    /// Whether the step is from an acceptor's row, and so has no order relative to other rows.
    pub is_in_row: bool,
    pub event: Event,
}

#[derive(Clone, Debug)]
pub enum Event {
    Message(Message),
    /// A fault of the acceptor or proposer with this name.
    Fault(String, Fault),
}

#[derive(Clone, Debug)]
pub struct Message {
    pub phase: Phase,
    pub ballot: Ballot,
    /// The proposer that this step names.
    pub sender: Option<String>,
    /// The value of an accept message, unless it is left to be worked out.
    pub value: Option<String>,
    pub receivers: ReplicaSet,
    /// The receivers whose replies are lost or ignored.
    pub unheard: ReplicaSet,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phase {
    Prepare,
    Accept,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    Crash,
    Restart,
    /// A restart that loses state, which Paxos does not allow for.
    Forget {
        promise: bool,
        accepted: bool,
    },
}

/// Returns the protocol's ballot for a position in [`Run::ballots`].
pub fn ballot_at(rank: usize) -> Ballot {
    Ballot::new(rank as u64 + 1, ReplicaId(0))
}

/// Returns the position of `ballot` in [`Run::ballots`]. It must not be `Ballot::NONE`.
pub fn rank(ballot: Ballot) -> usize {
    ballot.round() as usize - 1
}

/// Returns the ballot of an accepted proposal, or `Ballot::NONE`.
pub fn ballot_of(accepted: &Option<(Ballot, String)>) -> Ballot {
    accepted.as_ref().map_or(Ballot::NONE, |(ballot, _)| *ballot)
}

impl Run {
    pub fn all(&self) -> ReplicaSet {
        ReplicaSet::first_n(self.acceptors.len())
    }

    pub fn majority(&self) -> usize {
        quorum::majority(self.acceptors.len())
    }

    /// Returns the acceptors whose positions satisfy `test`.
    pub fn acceptors_where(&self, test: impl Fn(usize) -> bool) -> ReplicaSet {
        self.all().iter().filter(|id| test(id.index())).collect()
    }

    pub fn names(&self, acceptors: ReplicaSet) -> Vec<String> {
        acceptors.iter().map(|id| self.acceptors[id.index()].clone()).collect()
    }

    pub fn info(&self, ballot: Ballot) -> &BallotInfo {
        &self.ballots[rank(ballot)]
    }

    /// Returns `ballot` as the student wrote it.
    pub fn number(&self, ballot: Ballot) -> String {
        self.info(ballot).number.to_string()
    }

    pub fn messages(&self) -> impl Iterator<Item = &Message> {
        self.steps.iter().filter_map(|step| match &step.event {
            Event::Message(message) => Some(message),
            Event::Fault(..) => None,
        })
    }

    /// Returns whether the run has a prepare message for `ballot`.
    pub fn is_prepared(&self, ballot: Ballot) -> bool {
        self.messages().any(|message| message.ballot == ballot && message.phase == Phase::Prepare)
    }

    /// Returns whether a message or a starting state names the value of `ballot`.
    pub fn names_value(&self, ballot: Ballot) -> bool {
        self.messages().any(|message| message.ballot == ballot && message.value.is_some())
            || self.start.iter().any(|state| ballot_of(&state.accepted) == ballot)
    }

    /// Returns whether the text is about starting states, even if only about empty ones.
    pub fn has_start(&self) -> bool {
        self.steps.is_empty() || self.start.iter().any(|state| *state != State::default())
    }

    /// Returns the acceptors that can have promised `ballot` before the start.
    pub fn possible_promisers(&self, ballot: Ballot) -> ReplicaSet {
        let known = self.acceptors_where(|index| self.start[index].promised >= ballot);
        known.union(self.unstated_promises)
    }

    /// Returns the run in which each promise that is not stated is the lowest that it can be.
    pub fn with_stated_promises(&self) -> Self {
        Self { unstated_promises: ReplicaSet::EMPTY, ..self.clone() }
    }

    /// Returns whether some node loses state.
    pub fn has_amnesia(&self) -> bool {
        self.steps.iter().any(|step| matches!(step.event, Event::Fault(_, Fault::Forget { .. })))
    }

    /// Returns the lines of the notation that come before the steps.
    pub fn setup_lines(&self) -> Vec<String> {
        let mut lines = vec![format!("acceptors: {}", self.acceptors.join(" "))];
        for info in &self.ballots {
            if let (Some(proposer), Some(value)) = (&info.proposer, &info.own_value) {
                let line = format!("{proposer} wants {value}");
                if !lines.contains(&line) {
                    lines.push(line);
                }
            }
        }

        for (id, state) in self.all().iter().zip(&self.start) {
            let mut parts = Vec::new();
            if state.promised != Ballot::NONE && !self.unstated_promises.contains(id) {
                parts.push(format!("promised {}", self.number(state.promised)));
            }
            if let Some((ballot, value)) = &state.accepted {
                parts.push(format!("accepted {} {value}", self.number(*ballot)));
            }
            if !parts.is_empty() {
                lines.push(format!("{}: {}", self.acceptors[id.index()], parts.join(", ")));
            }
        }
        lines
    }

    /// Returns a step in the notation.
    pub fn step_line(&self, step: &Step) -> String {
        let message = match &step.event {
            Event::Message(message) => message,
            Event::Fault(name, fault) => return format!("{name} {}", fault.words()),
        };

        let mut line = self.message_title(message, message.value.as_deref().unwrap_or("?"));
        if message.receivers.is_empty() {
            line += " -> nobody";
        } else {
            line += &format!(" -> {}", self.names(message.receivers).join(" "));
        }
        if !message.unheard.is_empty() {
            let noun = if message.unheard.len() == 1 { "reply" } else { "replies" };
            line += &format!(", {noun} of {} lost", self.names(message.unheard).join(" "));
        }
        line
    }

    /// Returns a message without its receivers, such as `P1: accept 3 X`.
    pub fn message_title(&self, message: &Message, value: &str) -> String {
        let sender = message.sender.as_ref().or(self.info(message.ballot).proposer.as_ref());
        let sender = sender.map_or(String::new(), |name| format!("{name}: "));
        let number = self.number(message.ballot);
        match message.phase {
            Phase::Prepare => format!("{sender}prepare {number}"),
            Phase::Accept => format!("{sender}accept {number} {value}"),
        }
    }

    /// Returns the whole run in the notation.
    pub fn to_text(&self) -> String {
        let mut lines = self.setup_lines();
        lines.extend(self.steps.iter().map(|step| self.step_line(step)));
        lines.join("\n")
    }
}

impl Fault {
    pub const FORGET_ALL: Self = Self::Forget { promise: true, accepted: true };

    fn words(self) -> &'static str {
        match self {
            Self::Crash => "crashes",
            Self::Restart => "restarts",
            Self::Forget { promise: true, accepted: true } => "forgets everything",
            Self::Forget { promise: true, .. } => "forgets its promise",
            Self::Forget { .. } => "forgets what it accepted",
        }
    }
}

impl BallotNumber {
    /// Reads `3`, `3.1` or `3.A`.
    pub fn parse(word: &str) -> Option<Self> {
        let (round, server) = word.split_once('.').unwrap_or((word, ""));
        if word.ends_with('.') || !server.chars().all(|ch| ch.is_ascii_alphanumeric()) {
            return None;
        }
        Some(Self { round: round.parse().ok()?, server: server.to_ascii_uppercase() })
    }

    /// Returns how many ballots fit between this one and a higher one. Any number of servers can
    /// have a ballot in one round.
    pub fn count_until(&self, higher: &Self) -> u32 {
        if self.server.is_empty() && higher.server.is_empty() {
            return higher.round - self.round - 1;
        }

        // Base 36 counts servers that are letters.
        let position = |server: &str| server.parse().or(u32::from_str_radix(server, 36)).ok();
        match (position(&self.server), position(&higher.server)) {
            (Some(low), Some(high)) if self.round == higher.round => {
                high.saturating_sub(low).saturating_sub(1)
            }
            _ => u32::MAX,
        }
    }

    /// Returns the key by which ballots are compared. Server 10 comes after server 9.
    pub fn key(&self) -> (u32, usize, &str) {
        (self.round, self.server.len(), &self.server)
    }
}

impl fmt::Display for BallotNumber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.server.is_empty() {
            write!(f, "{}", self.round)
        } else {
            write!(f, "{}.{}", self.round, self.server)
        }
    }
}
