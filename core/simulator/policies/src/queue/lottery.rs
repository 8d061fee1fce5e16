//! Lottery: for every quantum a ticket is drawn among all waiting tasks, and its holder runs.
//!
//! Waldspurger and Weihl, *Lottery Scheduling: Flexible Proportional-Share Resource Management*
//! (1994). A task holds as many tickets as its weight. Tickets are laid out by task id; the draw,
//! modulo their number, selects one; the winner is the first task whose tickets, added to those
//! before it, exceed it. On average a task runs for its share of the tickets, and no task with a
//! ticket starves. A task that ends within its quantum frees the processor at once. Draws may be
//! recorded (`draws`); after them, and without any, they come from the run's random stream. Ticket
//! transfers, currencies and compensation tickets are left out.
//!
//! The paper has one processor. On several, each draws among the waiting tasks only, so shares are
//! more even than the tickets.

use super::tickets::Tickets;
use super::{EnqueueReason, Item, QueueDiscipline};
use std::collections::BTreeMap;
use std::sync::Arc;
use switchyard_base::clock::{Duration, LONGEST_MICROS, Time};
use switchyard_base::ids::TaskId;
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};
use switchyard_base::rng::Rng;

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "lottery",
    name: "Lottery",
    summary: "Draws a ticket for every quantum, with tickets by weight: shares are right on average, without any accounting.",
    source: "Waldspurger, Weihl: Lottery Scheduling: Flexible Proportional-Share Resource Management (1994)",
    measure: ScoreUnit::Share, // The unit of the queue's sort key.
    params: &[
        Param {
            key: "quantum",
            help: "How long the holder of a ticket runs: shorter comes closer to the shares sooner.",
            kind: ParamKind::Duration {
                min: Duration(1),
                max: Duration(LONGEST_MICROS),
                default: Duration::SECOND,
            },
        },
        Param {
            key: "draws",
            help: "Recorded draws, used before random ones.",
            kind: ParamKind::Integers { min: 0, max: i64::MAX, default: &[] },
        },
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Lottery {
            waiting: BTreeMap::new(),
            tickets: Tickets::default(),
            quantum: values.duration("quantum"),
            recorded_draws: values.integers("draws").into(),
            draws_used: 0,
            rng: Rng::stream(0, "lottery"),
            draw: None,
        })
    },
};

#[derive(Clone)]
struct Lottery {
    waiting: BTreeMap<TaskId, Item>,
    /// The tickets of the waiting tasks. Each task has as many as its weight.
    tickets: Tickets,
    quantum: Duration,
    recorded_draws: Arc<[i64]>,
    /// Number of recorded draws that have been consumed.
    draws_used: usize,
    rng: Rng,
    /// The draw for the next quantum, once it has been made.
    draw: Option<u64>,
}

impl Lottery {
    /// Returns the holder of the next winning ticket. The draw is kept across repeated calls, even
    /// if tasks are added or removed.
    fn winner(&mut self) -> Option<TaskId> {
        if self.waiting.is_empty() {
            return None;
        }
        let draw = match self.draw {
            Some(draw) => draw,
            None => match self.recorded_draws.get(self.draws_used) {
                Some(&draw) => {
                    self.draws_used += 1;
                    draw as u64
                }
                None => self.rng.next_u64(),
            },
        };
        self.draw = Some(draw);
        Some(self.tickets.holder(draw % self.tickets.total()))
    }
}

fn tickets(item: &Item) -> u64 {
    item.weight.max(1).into()
}

impl QueueDiscipline for Lottery {
    /// Adds a task. After failures a worker may receive two attempts at one task; only the later is
    /// kept.
    fn enqueue(&mut self, _now: Time, item: Item, _reason: EnqueueReason) {
        let other = self.remove(item.task).filter(|other| other.attempt > item.attempt);
        let item = other.unwrap_or(item);
        self.tickets.insert(item.task, tickets(&item));
        self.waiting.insert(item.task, item);
    }

    fn peek(&mut self, _now: Time) -> Option<&Item> {
        self.winner().and_then(|task| self.waiting.get(&task))
    }

    fn dequeue(&mut self, _now: Time) -> Option<Item> {
        let task = self.winner()?;
        self.draw = None;
        self.remove(task)
    }

    fn find(&mut self, task: TaskId) -> Option<Item> {
        self.waiting.get(&task).copied()
    }

    fn remove(&mut self, task: TaskId) -> Option<Item> {
        let item = self.waiting.remove(&task)?;
        self.tickets.remove(task, tickets(&item));
        Some(item)
    }

    fn len(&self) -> usize {
        self.waiting.len()
    }

    fn any(&self, predicate: &mut dyn FnMut(&Item) -> bool) -> bool {
        self.waiting.values().any(predicate)
    }

    /// Returns the negated ticket count, so that the task with the most tickets has the smallest
    /// key.
    fn key(&self, _now: Time, item: &Item) -> i64 {
        -(tickets(item) as i64)
    }

    /// Sets the random stream from which tickets are drawn.
    fn set_chance(&mut self, rng: Rng) {
        self.rng = rng;
    }

    fn slice(&self, _item: &Item) -> Option<Duration> {
        Some(self.quantum)
    }

    /// Returns `true`: a task is requeued after its quantum even if no other waits, so that every
    /// quantum consumes a draw.
    fn requeues_alone(&self) -> bool {
        true
    }

    fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use crate::queue::worker_harness::{parse_policy, queue_item, run_to_completion};
    use crate::queue::{Item, worker_harness};

    /// Creates tasks from (work, weight).
    fn weighted_items(jobs: &[(u64, u32)]) -> Vec<Item> {
        let jobs = jobs.iter().zip(0..);
        jobs.map(|(&(work, weight), id)| Item { weight, ..queue_item(id, 0, work, 0) }).collect()
    }

    /// The draws and the schedule come from a run of OSTEP's `lottery.py`.
    #[test]
    fn recorded_draws_name_the_winners() {
        let policy = r#"{"lottery": {"quantum": "1us", "draws": [651593, 788724, 93859, 28347, 835765, 432767, 762280,
            2106, 445387, 721540, 228762, 945271]}}"#;
        let gantt_bars = run_to_completion(
            &mut *parse_policy(policy).build(),
            &weighted_items(&[(1, 84), (7, 25), (4, 44)]),
        );
        assert_eq!(worker_harness::format_bars(&gantt_bars), "P3 0-1 P1 1-2 P2 2-3 P3 3-6 P2 6-12");
    }

    #[test]
    fn peeking_twice_draws_once() {
        let policy = parse_policy(r#"{"lottery": {"draws": [0, 1]}}"#);
        let mut queue = policy.build();
        for item in weighted_items(&[(9, 1), (9, 1)]) {
            queue.enqueue(item.queued, item, crate::queue::EnqueueReason::Arrived);
        }
        let now = switchyard_base::clock::Time(0);
        let heads = [queue.peek(now).copied(), queue.peek(now).copied(), queue.dequeue(now)];
        assert_eq!(heads.map(|item| item.unwrap().task.0), [0, 0, 0]);
        assert_eq!(queue.dequeue(now).unwrap().task.0, 1);
        assert_eq!(queue.dequeue(now), None);
    }
}
