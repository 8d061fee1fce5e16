//! Draws runs of the size and difficulty of a model, in which the values are left to the student.
//!
//! Homework must give the same sheets for ever, so the order of the random draws must not change.

use super::names::intern;
use super::protocol::Reply;
use super::replay::Replay;
use super::run::{Event, Run, ballot_at, rank};
use super::start::{self, Verdict};
use super::tokens::is_same;
use crate::markup::Lang;
use std::collections::BTreeSet;
use switchyard_base::ids::ReplicaId;
use switchyard_base::rng::Rng;
use switchyard_consensus::{Ballot, ReplicaSet};

/// The number of draws with new receivers and a new order. After these, a variant only renames the
/// model, which keeps its difficulty.
const FRESH_DRAWS: u64 = 150;
/// The number of draws that must also differ from all earlier variants in more than their numbers
/// and values.
const STRICT_DRAWS: u64 = 100;
const DRAWS_MAX: u64 = 400;
const VALUE_LETTERS: &str = "XYZWVUTRQNMK";

/// A source of variants whose answers all differ.
pub struct Variants {
    model: Run,
    difficulty: Difficulty,
    rng: Rng,
    /// The answers of the variants so far, with and without their own numbers and values.
    answers: BTreeSet<String>,
    patterns: BTreeSet<String>,
}

/// The features that make a run hard.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Difficulty {
    /// The number of ballots whose value is forced.
    adoptions: usize,
    has_refusal: bool,
    is_chosen: bool,
}

impl Variants {
    /// Returns `None` if the model is impossible once its values are left open.
    pub fn new(model: &Run, rng: Rng) -> Option<Self> {
        let mut model = with_open_values(model);
        // A sheet shows the assumed promises, unless they are too low for the accepted proposals.
        if start::is_possible_as_assumed(&model) {
            model = model.with_stated_promises();
        }
        let (difficulty, _) = solve(&model)?;
        Some(Self { model, difficulty, rng, answers: BTreeSet::new(), patterns: BTreeSet::new() })
    }

    /// Returns the next variant, or `None` if there seem to be no more.
    pub fn draw(&mut self) -> Option<Run> {
        for draw in 0..DRAWS_MAX {
            let mut run = self.model.clone();
            if draw < FRESH_DRAWS {
                vary_steps(&mut run, &mut self.rng);
            }
            permute_acceptors(&mut run, &mut self.rng);
            let Some((difficulty, pattern)) = solve(&run) else { continue };
            let is_repeat = draw < STRICT_DRAWS && self.patterns.contains(&pattern);
            if difficulty != self.difficulty || is_repeat {
                continue;
            }

            renumber(&mut run, 3 + draw.saturating_sub(FRESH_DRAWS) / 10, &mut self.rng);
            rename_values(&mut run, &mut self.rng);
            // The new numbers may leave no room for a ballot that the starting states need.
            if matches!(start::decide(&run, Lang::En), Verdict::Impossible(_)) {
                continue;
            }
            let (_, answer) = solve(&run)?;
            if self.answers.insert(answer) {
                self.patterns.insert(pattern);
                return Some(run);
            }
        }
        None
    }
}

/// Returns the difficulty of a run and a text with all its answers, or `None` if it is impossible.
fn solve(run: &Run) -> Option<(Difficulty, String)> {
    let mut replay = Replay::new(run);
    let mut difficulty = Difficulty::default();
    let mut answer = String::new();
    for (index, step) in run.steps.iter().enumerate() {
        let outcome = replay.apply(step);
        // A student could not work out a step that rests on promises which the sheet does not show.
        if outcome.objection.is_some() || !outcome.presumed.is_empty() {
            return None;
        }
        difficulty.has_refusal |= outcome.replies.iter().any(|(_, reply)| *reply == Reply::Refused);
        if let (Some(tally), Some(choice)) = (&outcome.tally, outcome.choices.first()) {
            difficulty.adoptions += usize::from(choice.highest != Ballot::NONE);
            answer += &format!("{} ", tally.value);
        }
        if outcome.is_chosen {
            answer += &format!("!{index} ");
        }
    }
    difficulty.is_chosen = !replay.chosen.is_empty();

    for state in replay.states {
        answer.push('|');
        if state.promised != Ballot::NONE {
            answer += &run.number(state.promised);
        }
        if let Some((ballot, value)) = state.accepted {
            answer += &format!(" {} {value}", run.number(ballot));
        }
    }
    Some((difficulty, answer))
}

/// Returns `model` without the values of its accept messages. Each ballot that it uses has a
/// proposer, and each proposer wants a value of its own.
fn with_open_values(model: &Run) -> Run {
    let mut run = model.clone();
    let mut taken = run.acceptors.clone();
    taken.extend(run.ballots.iter().filter_map(|info| info.proposer.clone()));

    for index in 0..run.ballots.len() {
        let is_used = model.messages().any(|message| message.ballot == ballot_at(index));
        if is_used && run.ballots[index].proposer.is_none() {
            let server = &run.ballots[index].number.server;
            let mut siblings = run.ballots.iter().filter(|other| other.number.server == *server);
            let sibling = if server.is_empty() {
                None
            } else {
                siblings.find_map(|other| other.proposer.clone())
            };
            let numbered = (1..).map(|number| format!("P{number}"));
            let mut names =
                server.parse::<u8>().map(|id| format!("P{id}")).into_iter().chain(numbered);
            let name = sibling.or_else(|| names.find(|name| !has_name(&taken, name)));
            taken.extend(name.clone());
            run.ballots[index].proposer = name;
        }
        // No typed value has a space, so these differ from the values of the starting states.
        let info = &mut run.ballots[index];
        info.own_value = info.proposer.as_ref().map(|name| format!("of {name}"));
    }

    // A proposer that only crashes would be an unknown name on the sheet.
    run.steps.retain(|step| match &step.event {
        Event::Fault(name, _) => has_name(&taken, name),
        Event::Message(_) => true,
    });
    for step in &mut run.steps {
        if let Event::Message(message) = &mut step.event {
            message.value = None;
        }
    }
    run
}

/// Draws as many receivers for each message as it had, and swaps some steps of different ballots.
fn vary_steps(run: &mut Run, rng: &mut Rng) {
    let all = run.all();
    let mut reached = vec![[ReplicaSet::EMPTY; 2]; run.ballots.len()];
    for step in &mut run.steps {
        let Event::Message(message) = &mut step.event else { continue };
        // A message that goes out in several steps reaches new acceptors first.
        let reached = &mut reached[rank(message.ballot)][message.phase as usize];
        let mut order = shuffled(all.difference(*reached).iter().collect(), rng);
        order.extend(shuffled(reached.iter().collect(), rng));
        message.receivers = order[..message.receivers.len()].iter().copied().collect();
        message.unheard = order[..message.unheard.len()].iter().copied().collect();
        *reached = reached.union(message.receivers);
    }

    for index in 1..run.steps.len() {
        if let (Event::Message(first), Event::Message(second)) =
            (&run.steps[index - 1].event, &run.steps[index].event)
            && first.ballot != second.ballot
            && rng.below(4) == 0
        {
            run.steps.swap(index - 1, index);
        }
    }
}

/// Lets the acceptors trade roles. One that also proposes takes its ballots along.
fn permute_acceptors(run: &mut Run, rng: &mut Rng) {
    let image: Vec<ReplicaId> = shuffled(run.all().iter().collect(), rng);
    let map = |set: ReplicaSet| set.iter().map(|id| image[id.index()]).collect();
    let names = run.acceptors.clone();
    // A ballot such as 3.1 names its server, so a proposer with such ballots keeps its name.
    let has_servers = run.ballots.iter().any(|info| !info.number.server.is_empty());
    let rename = |name: &mut String| {
        if let Some(index) = names.iter().position(|other| other == name) {
            name.clone_from(&names[image[index].index()]);
        }
    };

    for (id, state) in image.iter().zip(run.start.clone()) {
        run.start[id.index()] = state;
    }
    run.unstated_promises = map(run.unstated_promises);
    for step in &mut run.steps {
        match &mut step.event {
            Event::Message(message) => {
                message.receivers = map(message.receivers);
                message.unheard = map(message.unheard);
                message.sender = None;
            }
            Event::Fault(name, _) => rename(name),
        }
    }
    if !has_servers {
        run.ballots.iter_mut().filter_map(|info| info.proposer.as_mut()).for_each(rename);
    }
}

/// Gives the ballots new rounds in the same order, at most `gap_max` apart.
fn renumber(run: &mut Run, gap_max: u64, rng: &mut Rng) {
    let mut previous = None;
    let mut round = 0;
    for info in &mut run.ballots {
        if previous.replace(info.number.round) != Some(info.number.round) {
            round += 1 + rng.below(gap_max) as u32;
        }
        info.number.round = round;
    }
}

/// Replaces the values by letters that name no node, in a random order.
fn rename_values(run: &mut Run, rng: &mut Rng) {
    let mut nodes = run.acceptors.clone();
    nodes.extend(run.ballots.iter().filter_map(|info| info.proposer.clone()));
    let wishes = run.ballots.iter_mut().filter_map(|info| info.own_value.as_mut());
    let accepted = run.start.iter_mut().filter_map(|state| state.accepted.as_mut());
    let uses: Vec<&mut String> = wishes.chain(accepted.map(|(_, value)| value)).collect();
    let mut old = Vec::new();
    for value in &uses {
        intern(&mut old, value);
    }

    let letters = VALUE_LETTERS.chars().map(String::from);
    let names = letters.chain((1..).map(|number| format!("V{number}")));
    let new = shuffled(names.filter(|name| !has_name(&nodes, name)).take(old.len()).collect(), rng);
    for value in uses {
        if let Some(index) = old.iter().position(|other| other == value) {
            value.clone_from(&new[index]);
        }
    }
}

fn has_name(names: &[String], name: &str) -> bool {
    names.iter().any(|other| is_same(other, name))
}

fn shuffled<T>(mut items: Vec<T>, rng: &mut Rng) -> Vec<T> {
    for index in 1..items.len() {
        items.swap(index, rng.below(index as u64 + 1) as usize);
    }
    items
}
