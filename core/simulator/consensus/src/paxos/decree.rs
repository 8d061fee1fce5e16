//! Single-decree Paxos (the Synod protocol): proposer, acceptor and learner of one value ("Paxos
//! Made Simple", sections 2.2 to 2.5).

use super::{Mistake, Synod, Why};
use crate::group::ReplicaGroup;
use crate::{Ballot, ReplicaSet};
use switchyard_base::ids::ReplicaId;

/// The number of initial rounds in which every request counts as progress. Needing a second round
/// after being outbid once is normal.
const GRACE_ROUNDS: u64 = 2;

/// An acceptor's durable state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Acceptor<V> {
    /// The highest promised ballot. No lower ballot is accepted.
    pub promised: Ballot,
    /// The last proposal that was accepted.
    pub accepted: Option<(Ballot, V)>,
}

/// An action that a [`Decree`] asks its caller to perform.
pub enum Step<V> {
    /// Writes the acceptor's state to disk.
    Persist(Acceptor<V>),
    /// Sends a message to each of the replicas.
    Send(ReplicaSet, Synod<V>),
    /// Record the reason for a decision in the trace.
    Note(Why),
    /// Retry after a random delay, because the attempt was outbid. Without the delay, two proposers
    /// could outbid each other for ever.
    BackOff,
}

/// One ballot of a proposer.
#[derive(Clone, Debug, Hash)]
struct Attempt<V> {
    ballot: Ballot,
    preferred_value: V,
    /// The accepted proposal with the highest ballot among the promises.
    highest: Option<(Ballot, V)>,
    /// The value of phase 2, once that has begun.
    proposed: Option<V>,
    /// The acceptors that have agreed in the present phase.
    answers: ReplicaSet,
}

/// One replica's part in choosing one value.
#[derive(Clone, Debug, Hash)]
pub struct Decree<V> {
    group: ReplicaGroup,
    /// The rule of the protocol that is broken on purpose, if any.
    mistake: Option<Mistake>,
    /// The state of this replica's acceptor.
    pub acceptor: Acceptor<V>,
    /// The highest ballot seen in any message.
    highest_seen: Ballot,
    attempt: Option<Attempt<V>>,
    /// The chosen value, once this replica has learnt it.
    pub chosen: Option<V>,
}

impl<V: Clone> Decree<V> {
    /// Creates a decree whose acceptor resumes from `acceptor`.
    pub fn new(group: ReplicaGroup, mistake: Option<Mistake>, acceptor: Acceptor<V>) -> Self {
        Self { group, mistake, acceptor, highest_seen: Ballot::NONE, attempt: None, chosen: None }
    }

    /// Returns the acceptors that have agreed in the proposer's current phase.
    pub fn agreeing_acceptors(&self) -> ReplicaSet {
        self.attempt.as_ref().map_or(ReplicaSet::EMPTY, |attempt| attempt.answers)
    }

    /// Returns the proposer's current ballot, and the value that it wants to have chosen.
    pub fn preferred_proposal(&self) -> Option<(Ballot, &V)> {
        self.attempt.as_ref().map(|attempt| (attempt.ballot, &attempt.preferred_value))
    }

    /// Returns whether this replica is trying to get a value chosen.
    pub fn is_proposing(&self) -> bool {
        self.attempt.is_some()
    }

    /// Returns whether a request shows that its proposer is making progress.
    ///
    /// After the first rounds, a repeated or refused request is not progress. Its sender must not
    /// keep others from trying.
    pub(super) fn shows_progress(&self, message: &Synod<V>) -> bool {
        let Acceptor { promised, accepted } = &self.acceptor;
        match message {
            Synod::Prepare { ballot } | Synod::Accept { ballot, .. }
                if ballot.round() <= GRACE_ROUNDS =>
            {
                true
            }
            Synod::Prepare { ballot } => ballot > promised,
            Synod::Accept { ballot, .. } => {
                ballot >= promised && accepted.as_ref().is_none_or(|(last, _)| last != ballot)
            }
            _ => false,
        }
    }

    /// Returns whether `message` agrees to an earlier attempt than the present one.
    pub(super) fn is_late_answer(&self, message: &Synod<V>) -> bool {
        let (Synod::Promise { ballot, .. } | Synod::Accepted { ballot }) = message else {
            return false;
        };
        self.attempt.as_ref().is_some_and(|attempt| *ballot < attempt.ballot)
    }

    /// Starts to propose `preferred_value`, which an accepted value may replace.
    pub fn propose(&mut self, preferred_value: V, steps: &mut Vec<Step<V>>) {
        let owner =
            if self.mistake == Some(Mistake::SameBallot) { ReplicaId(0) } else { self.group.id };
        let ballot = self.acceptor.promised.max(self.highest_seen).next_round_for(owner);
        steps.push(Step::Note(Why::Prepared { ballot }));
        self.attempt = Some(Attempt {
            ballot,
            preferred_value,
            highest: None,
            proposed: None,
            answers: ReplicaSet::EMPTY,
        });
        self.broadcast(Synod::Prepare { ballot }, steps);
    }

    /// Repeats the proposal with a higher ballot.
    pub fn retry(&mut self, steps: &mut Vec<Step<V>>) {
        if let Some(attempt) = self.attempt.take() {
            self.propose(attempt.preferred_value, steps);
        }
    }

    /// Retransmits the current request to the acceptors that have not answered, unless the ballot
    /// is outbid.
    pub fn resend(&mut self, steps: &mut Vec<Step<V>>) {
        let Some(attempt) =
            self.attempt.as_ref().filter(|attempt| attempt.ballot >= self.highest_seen)
        else {
            return;
        };
        let ballot = attempt.ballot;
        let message = attempt
            .proposed
            .clone()
            .map_or(Synod::Prepare { ballot }, |value| Synod::Accept { ballot, value });
        steps.push(Step::Send(self.group.others().difference(attempt.answers), message));
    }

    /// Handles a message, and appends its effects to `steps`.
    pub fn on_message(&mut self, from: ReplicaId, message: Synod<V>, steps: &mut Vec<Step<V>>) {
        let promised = self.acceptor.promised;
        let answer = match message {
            Synod::Prepare { ballot } | Synod::Accept { ballot, .. } if ballot < promised => {
                steps.push(Step::Note(Why::Refused { ballot, promised }));
                Synod::Nack { ballot, promised }
            }
            Synod::Prepare { ballot } => self.promise(ballot, steps),
            Synod::Accept { ballot, value } => self.accept(ballot, value, steps),
            Synod::Promise { ballot, accepted } => {
                return self.on_promise(from, ballot, accepted, steps);
            }
            Synod::Accepted { ballot } => return self.on_accepted(from, ballot, steps),
            Synod::Nack { promised, .. } => return self.observe_ballot(promised, steps),
            Synod::Chosen { value } => {
                self.chosen = Some(value);
                self.attempt = None;
                return;
            }
        };
        if from == self.group.id {
            self.on_message(from, answer, steps)
        } else {
            steps.push(Step::Send(ReplicaSet::EMPTY.with(from), answer))
        }
    }

    fn broadcast(&mut self, message: Synod<V>, steps: &mut Vec<Step<V>>) {
        steps.push(Step::Send(self.group.others(), message.clone()));
        self.on_message(self.group.id, message, steps);
    }

    fn observe_ballot(&mut self, ballot: Ballot, steps: &mut Vec<Step<V>>) {
        if self
            .attempt
            .as_ref()
            .is_some_and(|attempt| (self.highest_seen..ballot).contains(&attempt.ballot))
        {
            steps.push(Step::BackOff);
        }
        self.highest_seen = self.highest_seen.max(ballot);
    }

    fn promise(&mut self, ballot: Ballot, steps: &mut Vec<Step<V>>) -> Synod<V> {
        self.observe_ballot(ballot, steps);
        if ballot > self.acceptor.promised {
            self.acceptor.promised = ballot;
            steps.push(Step::Note(Why::Promised { ballot }));
            if self.mistake != Some(Mistake::PromiseForgotten) {
                steps.push(Step::Persist(self.acceptor.clone()));
            }
        }
        Synod::Promise { ballot, accepted: self.acceptor.accepted.clone() }
    }

    fn accept(&mut self, ballot: Ballot, value: V, steps: &mut Vec<Step<V>>) -> Synod<V> {
        self.observe_ballot(ballot, steps);
        if self.mistake != Some(Mistake::AcceptWithoutPromise) {
            self.acceptor.promised = ballot;
        }
        if self
            .acceptor
            .accepted
            .replace((ballot, value))
            .is_none_or(|(previous, _)| previous != ballot)
        {
            steps.push(Step::Persist(self.acceptor.clone()));
        }
        Synod::Accepted { ballot }
    }

    fn on_promise(
        &mut self,
        from: ReplicaId,
        ballot: Ballot,
        accepted: Option<(Ballot, V)>,
        steps: &mut Vec<Step<V>>,
    ) {
        let Some(attempt) = &mut self.attempt else { return };
        if attempt.ballot != ballot || attempt.proposed.is_some() {
            return;
        }

        attempt.answers = attempt.answers.with(from);
        let is_higher = accepted.as_ref().map(|(accepted_ballot, _)| *accepted_ballot)
            > attempt.highest.as_ref().map(|(accepted_ballot, _)| *accepted_ballot);
        let keeps_first = self.mistake == Some(Mistake::AnyValue) && attempt.highest.is_some();
        if is_higher && !keeps_first {
            attempt.highest = accepted;
        }
        if !self.group.is_majority(attempt.answers) {
            return;
        }

        // Any two majorities share an acceptor. So if a value was chosen in a lower ballot, it is
        // the value of the highest ballot that the promises report.
        let value = match attempt.highest.take() {
            Some((ballot, value)) if self.mistake != Some(Mistake::OwnValue) => {
                steps.push(Step::Note(Why::Adopted { ballot }));
                value
            }
            _ => attempt.preferred_value.clone(),
        };
        attempt.proposed = Some(value.clone());
        attempt.answers = ReplicaSet::EMPTY;
        self.broadcast(Synod::Accept { ballot, value }, steps);
    }

    fn on_accepted(&mut self, from: ReplicaId, ballot: Ballot, steps: &mut Vec<Step<V>>) {
        let Some(attempt) = self
            .attempt
            .as_mut()
            .filter(|attempt| attempt.ballot == ballot && attempt.proposed.is_some())
        else {
            return;
        };
        attempt.answers = attempt.answers.with(from);
        if self.group.is_majority(attempt.answers)
            && let Some(value) = attempt.proposed.take()
        {
            steps.push(Step::Note(Why::Chosen { ballot, acceptors: attempt.answers }));
            self.broadcast(Synod::Chosen { value }, steps);
        }
    }
}
