//! Plays the steps of a run, and keeps what acceptors and proposers know.
//!
//! An impossible message is still delivered, so that a student sees the harm that it would do.

use super::past::Past;
use super::protocol::{self, Choice, Promise, Reply};
use super::run::{Event, Fault, Message, Phase, Run, State, Step, ballot_at, ballot_of, rank};
use std::mem::{swap, take};
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::paxos::Synod;
use switchyard_consensus::{Ballot, ReplicaSet};

/// The state of a run between two steps.
pub struct Replay<'a> {
    pub run: &'a Run,
    pub states: Vec<State>,
    /// The progress of each ballot, by rank.
    pub rounds: Vec<Round>,
    /// The first proposal with which each value was chosen. Only a broken run has several.
    pub chosen: Vec<Tally>,
    pub tallies: Vec<Tally>,
    /// The searches that correct the values of ballots from before the start, if they are wanted.
    pub past: Option<Past>,
    /// The rounds that proposers have forgotten. Their accept messages can still arrive.
    forgotten: Vec<(Ballot, Round)>,
    /// The names of the acceptors and proposers that have crashed and not restarted.
    down: Vec<String>,
}

/// The promises that the proposer of one ballot has heard, and the value that it has sent.
#[derive(Clone, Default)]
pub struct Round {
    /// Invariant: has at most one promise from each acceptor.
    pub promises: Vec<Promise>,
    /// The promises that acceptors may have given before the start, on their way to a higher
    /// ballot. They count only once an accept message needs them.
    pub presumed: Vec<Promise>,
    /// The value of the ballot's first accept message.
    pub value: Option<String>,
    /// The acceptors whose promises `value` may rest on, if a step has sent it.
    pub basis: Option<ReplicaSet>,
}

/// The acceptors that have ever accepted one proposal.
#[derive(Clone)]
pub struct Tally {
    pub ballot: Ballot,
    pub value: String,
    pub acceptors: ReplicaSet,
    /// The acceptors whose replies the proposer has heard.
    pub heard: ReplicaSet,
}

/// The reason that a message is impossible.
pub enum Objection {
    /// The ballot belongs to another proposer.
    SecondProposer,
    /// The ballot was already sent with this value.
    SecondValue(String),
    /// The proposer has only the promises of these acceptors.
    NoMajority(ReplicaSet),
    /// The promises allow only these choices, and not this value.
    WrongValue(Vec<Choice>, String),
}

/// The effects of one step.
#[derive(Default)]
pub struct Outcome {
    pub objection: Option<Objection>,
    /// The reply of each acceptor that the message reached while it was up.
    pub replies: Vec<(ReplicaId, Reply)>,
    /// The acceptors whose replies the proposer did not hear.
    pub unheard: ReplicaSet,
    /// The values that the promises allow. There are none once the ballot has a value.
    pub choices: Vec<Choice>,
    /// The acceptors whose presumed promises the step needs.
    pub presumed: ReplicaSet,
    /// The proposal of an accept message, after the step.
    pub tally: Option<Tally>,
    /// Whether the step chose a value that had not been chosen.
    pub is_chosen: bool,
    /// Whether the step is called impossible after a search of the past reached its limit.
    pub is_unsure: bool,
}

impl<'a> Replay<'a> {
    /// Starts a replay that also infers what acceptors reported before the start.
    pub fn with_past(run: &'a Run) -> Self {
        Self { past: Past::new(run), ..Self::new(run) }
    }

    /// Starts a replay in which an acceptor reports nothing to a ballot below its starting
    /// proposal. The draws of homework sheets depend on this.
    pub fn new(run: &'a Run) -> Self {
        let mut replay = Self {
            run,
            states: run.start.clone(),
            rounds: (0..run.ballots.len()).map(|rank| first_round(run, ballot_at(rank))).collect(),
            chosen: Vec::new(),
            tallies: Vec::new(),
            past: None,
            forgotten: Vec::new(),
            down: Vec::new(),
        };
        for (ballot, value) in run.start.iter().filter_map(|state| state.accepted.as_ref()) {
            let proposal = Some((*ballot, value.clone()));
            let holders = run.acceptors_where(|index| run.start[index].accepted == proposal);
            replay.rounds[rank(*ballot)].value = Some(value.clone());
            replay.count(*ballot, value, holders, ReplicaSet::EMPTY);
        }
        replay
    }

    pub fn is_down(&self, name: &str) -> bool {
        self.down.iter().any(|other| other == name)
    }

    /// Returns the acceptors whose promises for `ballot` its proposer has heard.
    pub fn promisers(&self, ballot: Ballot) -> ReplicaSet {
        self.rounds[rank(ballot)].promises.iter().map(|promise| promise.from).collect()
    }

    /// Returns the acceptors whose promises for `ballot` are heard or presumed.
    pub fn all_promisers(&self, ballot: Ballot) -> ReplicaSet {
        let presumed = self.rounds[rank(ballot)].presumed.iter().map(|promise| promise.from);
        self.promisers(ballot).union(presumed.collect())
    }

    /// Returns the reason that `message` cannot be the next step, if there is one.
    pub fn objection(&self, message: &Message) -> Option<Objection> {
        if message.sender.is_some() && message.sender != self.run.info(message.ballot).proposer {
            return Some(Objection::SecondProposer);
        }
        if message.phase == Phase::Prepare {
            return None;
        }

        let value = self.value_of(message);
        if let Some(sent) = &self.rounds[rank(message.ballot)].value {
            return (*sent != value).then(|| Objection::SecondValue(sent.clone()));
        }
        let choices = self.choices(message.ballot);
        if choices.is_empty() {
            return Some(Objection::NoMajority(self.promisers(message.ballot)));
        }
        (!allows(&choices, &value)).then_some(Objection::WrongValue(choices, value))
    }

    pub fn apply(&mut self, step: &Step) -> Outcome {
        match &step.event {
            Event::Message(message) => {
                self.send_late(message).unwrap_or_else(|| self.send(message))
            }
            Event::Fault(name, fault) => {
                self.suffer(name, *fault);
                Outcome::default()
            }
        }
    }

    /// Delivers a message that its proposer sent before it forgot its state, if `message` is one.
    fn send_late(&mut self, message: &Message) -> Option<Outcome> {
        for index in (0..self.forgotten.len()).rev() {
            let (ballot, round) = &self.forgotten[index];
            let is_repeat = message.value.is_some() && message.value == round.value;
            if *ballot != message.ballot || (!is_repeat && self.objection(message).is_none()) {
                continue;
            }
            let current = rank(message.ballot);
            swap(&mut self.rounds[current], &mut self.forgotten[index].1);
            let outcome = self.objection(message).is_none().then(|| self.send(message));
            swap(&mut self.rounds[current], &mut self.forgotten[index].1);
            if let Some(outcome) = outcome {
                return Some(Outcome { choices: Vec::new(), ..outcome });
            }
        }
        None
    }

    /// Counts the presumed promises if that makes `message` possible, and returns their acceptors.
    fn presume(&mut self, message: &Message) -> ReplicaSet {
        let index = rank(message.ballot);
        if self.rounds[index].presumed.is_empty() || self.objection(message).is_none() {
            return ReplicaSet::EMPTY;
        }

        let before = self.rounds[index].clone();
        let Round { promises, presumed, .. } = &mut self.rounds[index];
        presumed.retain(|promise| promises.iter().all(|other| other.from != promise.from));
        let acceptors = presumed.iter().map(|promise| promise.from).collect();
        promises.append(presumed);
        if self.objection(message).is_some() {
            self.rounds[index] = before;
            return ReplicaSet::EMPTY;
        }
        acceptors
    }

    fn send(&mut self, message: &Message) -> Outcome {
        let ballot = message.ballot;
        let presumed = self.presume(message);
        let mut outcome =
            Outcome { objection: self.objection(message), presumed, ..Outcome::default() };
        let value = (message.phase == Phase::Accept).then(|| self.value_of(message));
        let proposer = message.sender.as_ref().or(self.run.info(ballot).proposer.as_ref());
        let is_deaf = proposer.is_some_and(|name| self.is_down(name));

        let mut agreed = ReplicaSet::EMPTY;
        for id in message.receivers.iter() {
            if self.is_down(&self.run.acceptors[id.index()]) {
                continue;
            }
            let request = value
                .clone()
                .map_or(Synod::Prepare { ballot }, |value| Synod::Accept { ballot, value });
            let reply = protocol::deliver(&mut self.states[id.index()], request);
            outcome.replies.push((id, reply));
            if reply != Reply::Refused {
                agreed = agreed.with(id);
            }
            if is_deaf || message.unheard.contains(id) {
                outcome.unheard = outcome.unheard.with(id);
            }
        }

        let heard = agreed.difference(outcome.unheard);
        if message.phase == Phase::Prepare {
            for from in heard.difference(self.promisers(ballot)).iter() {
                let accepted = self.states[from.index()].accepted.clone();
                self.rounds[rank(ballot)].promises.push(Promise { from, accepted });
            }
        }
        outcome.choices = self.choices(ballot);

        if let Some(value) = value {
            let chosen_before = self.chosen.len();
            outcome.tally = Some(self.count(ballot, &value, agreed, heard));
            outcome.is_chosen = self.chosen.len() > chosen_before;
            if self.rounds[rank(ballot)].value.is_none() {
                self.rounds[rank(ballot)].value = Some(value);
                self.rounds[rank(ballot)].basis = Some(self.all_promisers(ballot));
            }
        }
        // No history has an impossible step.
        if outcome.objection.is_some() {
            outcome.is_unsure = self.past.take().is_some_and(|past| past.is_undecided());
        }
        outcome
    }

    fn suffer(&mut self, name: &str, fault: Fault) {
        self.down.retain(|other| other != name);
        if fault == Fault::Crash {
            self.down.push(name.to_owned());
        }

        if fault == Fault::FORGET_ALL {
            for (index, info) in self.run.ballots.iter().enumerate() {
                if info.proposer.as_deref() == Some(name) {
                    self.forgotten.push((ballot_at(index), take(&mut self.rounds[index])));
                }
            }
        }

        if let Fault::Forget { promise, accepted } = fault
            && let Some(index) = self.run.acceptors.iter().position(|other| other == name)
        {
            if promise {
                self.states[index].promised = Ballot::NONE;
            }
            if accepted {
                self.states[index].accepted = None;
            }
        }
    }

    fn choices(&self, ballot: Ballot) -> Vec<Choice> {
        let round = &self.rounds[rank(ballot)];
        if round.value.is_some() {
            return Vec::new();
        }
        let choices = protocol::choices(self.run, ballot, &round.promises);
        match &self.past {
            Some(past) => past.choices(self, ballot, choices),
            None => choices,
        }
    }

    /// Returns the value of an accept message, and works it out if the step leaves it open.
    fn value_of(&self, message: &Message) -> String {
        let ballot = message.ballot;
        if let Some(value) = message.value.as_ref().or(self.rounds[rank(ballot)].value.as_ref()) {
            return value.clone();
        }

        // A later step may name the value of the same ballot.
        let choices = self.choices(ballot);
        let mut same_ballot = self.run.messages().filter(|other| other.ballot == ballot);
        if let Some(value) = same_ballot.find_map(|other| other.value.as_ref())
            && allows(&choices, value)
        {
            return value.clone();
        }

        let info = self.run.info(ballot);
        let value = choices.first().map_or(&info.own_value, |choice| &choice.value);
        let owner = info.proposer.clone().unwrap_or_else(|| info.number.to_string());
        value.clone().unwrap_or_else(|| format!("v_{owner}"))
    }

    /// Adds acceptances to the tally of a proposal, and returns that tally.
    fn count(
        &mut self,
        ballot: Ballot,
        value: &str,
        acceptors: ReplicaSet,
        heard: ReplicaSet,
    ) -> Tally {
        let mut tally = Tally { ballot, value: value.to_owned(), acceptors, heard };
        let is_same = |other: &Tally| other.ballot == ballot && other.value == value;
        if let Some(position) = self.tallies.iter().position(is_same) {
            let earlier = self.tallies.swap_remove(position);
            tally.acceptors = acceptors.union(earlier.acceptors);
            tally.heard = heard.union(earlier.heard);
        }
        self.tallies.push(tally.clone());

        let is_new = self.chosen.iter().all(|other| other.value != value);
        if is_new && tally.acceptors.len() >= self.run.majority() {
            self.chosen.push(tally.clone());
        }
        tally
    }
}

fn allows(choices: &[Choice], value: &str) -> bool {
    choices.iter().any(|choice| choice.allows(value))
}

/// Returns the promises for `ballot` that the starting states imply.
pub fn first_round(run: &Run, ballot: Ballot) -> Round {
    // If the run has no prepare message for the ballot, then all of phase 1 came before the start.
    let is_prepared = run.is_prepared(ballot);

    let mut round = Round::default();
    for (from, state) in run.all().iter().zip(&run.start) {
        let accepted =
            if ballot_of(&state.accepted) < ballot { state.accepted.clone() } else { None };
        if state.promised > ballot && is_prepared {
            round.presumed.push(Promise { from, accepted });
        } else if state.promised >= ballot {
            round.promises.push(Promise { from, accepted });
        }
    }
    round
}
