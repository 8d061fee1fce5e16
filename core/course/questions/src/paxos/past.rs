//! Applies what the starting states imply about the time before them to the steps and the outlook.
//!
//! An acceptor that starts with a proposal may have reported any earlier one to a lower ballot. The
//! replay takes that report to be empty. This module corrects the resulting values, by asking the
//! search for a history in which the ballot has each of them.

use super::history::{Opening, Proposal, Search};
use super::protocol::Choice;
use super::replay::Replay;
use super::run::{Run, ballot_at, ballot_of, rank};
use std::cell::Cell;
use switchyard_base::order::Sort as _;
use switchyard_consensus::{Ballot, ReplicaSet};

/// A stand-in for every value that the text does not name. No typed value is empty.
const UNNAMED: &str = "";

/// The searches about the past of one replay.
pub struct Past {
    /// The run, with the promises that its steps assume.
    run: Run,
    /// The highest ballot that is accepted at the start.
    highest: Ballot,
    tried: Cell<usize>,
    is_undecided: Cell<bool>,
}

impl Past {
    /// Returns `None` if the starting states hide no report, or if the run is outside Paxos.
    pub fn new(run: &Run) -> Option<Self> {
        let highest = run.start.iter().map(|state| ballot_of(&state.accepted)).max()?;
        if highest == Ballot::NONE || run.has_amnesia() {
            return None;
        }
        let run = if run.steps.is_empty() { run.clone() } else { run.with_stated_promises() };
        Some(Self { run, highest, tried: Cell::new(0), is_undecided: Cell::new(false) })
    }

    /// Returns whether a search reached its limit, so that some values are not corrected.
    pub fn is_undecided(&self) -> bool {
        self.is_undecided.get()
    }

    /// Corrects the `choices` of `ballot`, which has no value yet.
    pub fn choices(&self, replay: &Replay, ballot: Ballot, choices: Vec<Choice>) -> Vec<Choice> {
        if choices.is_empty() || ballot > self.highest {
            return choices;
        }

        let messages = replay.run.messages().filter(|message| message.ballot == ballot);
        let mut values: Vec<_> = messages.filter_map(|message| message.value.as_deref()).collect();
        values.extend(replay.tallies.iter().map(|tally| tally.value.as_str()));

        // The past may have given the ballot a value that neither the wishes nor the promises of
        // the steps explain.
        let heard = replay.promisers(ballot);
        for (promisers, has_wishes) in [(heard, true), (replay.all_promisers(ballot), false)] {
            let can_have = |value: &str| {
                let acceptors = ReplicaSet::EMPTY;
                let proposal = Proposal { ballot, value, acceptors, promisers: Some(promisers) };
                self.is_possible(replay, proposal, &[], has_wishes)
            };

            let mut corrected = choices.clone();
            corrected.retain(|choice| can_have(choice.value.as_deref().unwrap_or(UNNAMED)));
            for (index, &value) in values.iter().enumerate() {
                let is_new = !values[..index].contains(&value)
                    && !corrected.iter().any(|choice| choice.allows(value));
                if is_new && can_have(value) {
                    corrected.push(Choice::implied(value));
                }
            }

            if self.is_undecided() {
                break;
            }
            if !corrected.is_empty() {
                return corrected;
            }
        }
        choices
    }

    /// Corrects the `candidates` that can still be chosen, in which `None` stands for any value.
    pub fn outlook(&self, replay: &Replay, candidates: Vec<Option<String>>) -> Vec<Option<String>> {
        if !replay.chosen.is_empty() {
            return candidates;
        }

        // A promise that is not stated counts as high in the past and as low in the future. The
        // search then finds too many histories, and can only rule values out.
        let mut values = candidates.clone();
        if self.run.unstated_promises.is_empty() {
            let known = replay.tallies.iter().map(|tally| Some(tally.value.clone()));
            for value in known.chain([None]) {
                if !values.contains(&value) {
                    values.push(value);
                }
            }
        }

        let openings = openings(replay);
        for has_wishes in [true, false] {
            let can_be_chosen = |value: &str| {
                let ballot = ballot_at(replay.rounds.len());
                let promisers = Some(self.run.all());
                let proposal = Proposal { ballot, value, acceptors: ReplicaSet::EMPTY, promisers };
                self.is_possible(replay, proposal, &openings, has_wishes)
            };

            let mut corrected = values.clone();
            if values.contains(&None) && can_be_chosen(UNNAMED) {
                corrected.retain(|value| value.is_none() || candidates.contains(value));
            } else {
                corrected.retain(|value| value.as_deref().is_some_and(can_be_chosen));
            }

            if self.is_undecided() {
                break;
            }
            if !corrected.is_empty() {
                return corrected;
            }
        }
        candidates
    }

    /// Returns whether one history has the starting states, the steps so far and `proposal`.
    fn is_possible(
        &self,
        replay: &Replay,
        proposal: Proposal,
        openings: &[[Opening; 2]],
        has_wishes: bool,
    ) -> bool {
        let mut proposals = vec![proposal];
        for tally in &replay.tallies {
            proposals.push(Proposal {
                ballot: tally.ballot,
                value: &tally.value,
                acceptors: tally.acceptors,
                promisers: replay.rounds[rank(tally.ballot)].basis,
            });
        }
        proposals.order_by_key(|proposal| proposal.ballot);

        let goal = proposals[proposals.len() - 1].ballot;
        let search = Search {
            run: &self.run,
            proposals: &proposals,
            openings,
            has_wishes,
            tried: &self.tried,
        };
        let is_reached = search.reaches(goal);
        if is_reached.is_none() {
            self.is_undecided.set(true);
        }
        is_reached == Some(true)
    }
}

/// Returns who can still take part in the unmentioned ballots below each ballot, and in that ballot.
fn openings(replay: &Replay) -> Vec<[Opening; 2]> {
    let run = replay.run;
    let mut openings = Vec::new();
    for ballot in (0..replay.rounds.len()).map(ballot_at) {
        let below = run.acceptors_where(|index| replay.states[index].promised < ballot);
        let up_to = run.acceptors_where(|index| replay.states[index].promised <= ballot);
        let earlier = run.acceptors_where(|index| run.start[index].promised >= ballot);
        openings.push([
            Opening { promisers: earlier.union(below), acceptors: below },
            Opening { promisers: replay.all_promisers(ballot).union(up_to), acceptors: up_to },
        ]);
    }
    openings
}
