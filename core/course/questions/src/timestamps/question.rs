//! Random questions on timestamps that are as difficult as a model.
//!
//! A question has the model's processes, as many events in each, and as many delivered messages. No
//! event takes part in more messages than one of the model does, and the largest Lamport timestamp
//! differs by at most 1. Printed homework depends on the order of the random draws.

use switchyard_base::rng::Rng;
use switchyard_history::clocks::{Event, Execution, Message, Relation};

/// The maximum number of events of a model, since a question names them from a to z.
pub const EVENTS_MAX: usize = 26;
/// The number of draws after which the search for one question gives up.
const ATTEMPTS_MAX: usize = 2_000;

/// An execution to stamp, and pairs of its events to compare.
#[derive(Clone, Debug)]
pub struct Question {
    /// The processes, with their events and messages.
    pub execution: Execution,
    /// Three pairs, of which at least one is ordered and one is concurrent.
    pub pairs: Vec<[usize; 2]>,
}

impl Question {
    /// Searches for a question like `model` whose execution satisfies `is_new`.
    pub fn like(
        model: &Execution,
        rng: &mut Rng,
        is_new: &dyn Fn(&Execution) -> bool,
    ) -> Option<Self> {
        (0..ATTEMPTS_MAX).find_map(|_| {
            let execution = random_execution(model, rng)
                .filter(|execution| longest_chain(execution).abs_diff(longest_chain(model)) <= 1)
                .filter(is_new)?;
            Some(Self { pairs: random_pairs(&execution, rng)?, execution })
        })
    }
}

fn longest_chain(execution: &Execution) -> u32 {
    execution.stamps().iter().map(|stamp| stamp.lamport).max().unwrap_or(0)
}

/// Draws new messages between the events of `model`. Returns `None` at a dead end.
fn random_execution(model: &Execution, rng: &mut Rng) -> Option<Execution> {
    let events = model.events();
    let uses = |messages: &[Message], event: usize| {
        messages
            .iter()
            .filter(|message| message.send == event || message.receive == Some(event))
            .count()
    };
    let uses_max = (0..events.len()).map(|event| uses(model.messages(), event)).max()?;
    // Messages only go forwards in one interleaving of the processes, so they form no cycle.
    let mut candidates = pairs_across_processes(events, &random_interleaving(events, rng));
    let mut messages = Vec::new();
    for _ in model.messages().iter().filter(|message| message.receive.is_some()) {
        let [send, receive] = take_random(&mut candidates, rng)?;
        messages.push(Message { name: String::new(), send, receive: Some(receive) });
        let is_free = |event: usize| uses(&messages, event) < uses_max;
        candidates.retain(|&[from, to]| {
            let is_duplicate = from == send && events[to].process == events[receive].process;
            to != receive && !is_duplicate && is_free(from) && is_free(to)
        });
    }
    let renamed = events
        .iter()
        .zip('a'..='z')
        .map(|(event, name)| Event { name: name.into(), process: event.process });
    Execution::new(model.processes().to_vec(), renamed.collect(), messages).ok()
}

/// Returns the indices of `events` in a random order that keeps the order within each process.
fn random_interleaving(events: &[Event], rng: &mut Rng) -> Vec<usize> {
    let mut turns: Vec<_> = events.iter().map(|event| event.process).collect();
    let mut order = Vec::new();
    while let Some(process) = take_random(&mut turns, rng) {
        let next = (0..events.len())
            .find(|event| events[*event].process == process && !order.contains(event));
        order.extend(next);
    }
    order
}

/// Draws pairs that neither a single arrow nor equal Lamport timestamps give away.
fn random_pairs(execution: &Execution, rng: &mut Rng) -> Option<Vec<[usize; 2]>> {
    let stamps = execution.stamps();
    let (mut concurrent, mut ordered): (Vec<_>, Vec<_>) =
        pairs_across_processes(execution.events(), &execution.total_order())
            .into_iter()
            .filter(|&[a, b]| {
                stamps[a].lamport < stamps[b].lamport && execution.senders(b).all(|send| send != a)
            })
            .partition(|&[a, b]| execution.relation(a, b) == Relation::Concurrent);
    let mut chosen = vec![take_random(&mut concurrent, rng)?, take_random(&mut ordered, rng)?];
    chosen.push(take_random(&mut [concurrent, ordered].concat(), rng)?);
    // The positions of pairs and events must not reveal the answers.
    let shuffled = std::iter::from_fn(|| take_random(&mut chosen, rng));
    Some(shuffled.map(|[a, b]| [a.min(b), a.max(b)]).collect())
}

/// Returns the pairs of events of different processes, each with the earlier one in `order` first.
fn pairs_across_processes(events: &[Event], order: &[usize]) -> Vec<[usize; 2]> {
    let pairs = order
        .iter()
        .enumerate()
        .flat_map(|(index, &a)| order[index..].iter().map(move |&b| [a, b]));
    pairs.filter(|&[a, b]| events[a].process != events[b].process).collect()
}

fn take_random<T>(items: &mut Vec<T>, rng: &mut Rng) -> Option<T> {
    (!items.is_empty()).then(|| items.swap_remove(rng.below(items.len() as u64) as usize))
}
