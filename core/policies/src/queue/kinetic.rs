//! Waiting tasks whose order changes as time passes: a kinetic tournament.
//!
//! Basch, Guibas and Hershberger, *Data Structures for Mobile Data* (1997). Tasks meet two by two, then the winners do, up
//! to the final, and every match knows until when its result holds. A look at the winner plays only those matches again
//! whose time is over; a task that comes or goes, those on its way to the final. Both take logarithmic time on average.

use super::Item;
use switchyard_base::clock::Time;
use switchyard_base::ids::TaskId;

/// What decides a match.
pub(super) trait KineticOrder: Clone + Send {
    /// Whether `a` goes before `b` at `now`, and a later moment until which that surely stays so.
    fn precedes(&self, now: Time, a: &Item, b: &Item) -> (bool, Time);
}

#[derive(Clone)]
pub(super) struct KineticTournament<O> {
    pub order: O,
    waiting: Vec<Item>,
    /// The final is the first; the match at place p is between the winners of 2p + 1 and 2p + 2. Matches of the first
    /// round are between tasks that wait side by side. Invariant: no result holds longer than those that it rests on.
    matches: Vec<Match>,
}

#[derive(Clone, Copy)]
struct Match {
    /// Its place in `waiting`.
    winner: u32,
    /// [`Time::ZERO`] when it has to be played anew.
    until: Time,
}

const UNPLAYED: Match = Match { winner: 0, until: Time::ZERO };

impl<O: KineticOrder> KineticTournament<O> {
    pub fn new(order: O) -> Self {
        Self { order, waiting: Vec::new(), matches: Vec::new() }
    }

    pub fn push(&mut self, item: Item) {
        self.waiting.push(item);
        if self.waiting.len() > self.matches.len() + 1 {
            let width = self.waiting.len().next_power_of_two();
            self.matches = vec![UNPLAYED; width - 1];
        }
        self.replay(self.waiting.len() - 1);
    }

    pub fn first(&mut self, now: Time) -> Option<&Item> {
        self.winner(now).map(|place| &self.waiting[place])
    }

    pub fn pop(&mut self, now: Time) -> Option<Item> {
        self.winner(now).map(|place| self.take(place))
    }

    /// Takes out one particular task, in linear time: only failures ask for it.
    pub fn remove(&mut self, task: TaskId) -> Option<Item> {
        let place = self.waiting.iter().position(|item| item.task == task)?;
        Some(self.take(place))
    }

    pub fn items(&self) -> &[Item] {
        &self.waiting
    }

    fn take(&mut self, place: usize) -> Item {
        self.replay(place);
        self.replay(self.waiting.len() - 1);
        self.waiting.swap_remove(place)
    }

    /// The matches on the way of the task at `place` have to be played anew.
    fn replay(&mut self, place: usize) {
        let mut at = place + self.matches.len();
        while at > 0 {
            at = (at - 1) / 2;
            self.matches[at].until = Time::ZERO;
        }
    }

    fn winner(&mut self, now: Time) -> Option<usize> {
        self.play(now, 0, 0, self.matches.len() + 1).map(|(winner, _)| winner)
    }

    /// Who wins the match at this place, which is about so many tasks from `first` on, and until when.
    fn play(&mut self, now: Time, at: usize, first: usize, count: usize) -> Option<(usize, Time)> {
        if first >= self.waiting.len() {
            return None;
        }
        if count == 1 {
            return Some((first, Time::NEVER));
        }
        let Match { winner, until } = self.matches[at];
        if until > now {
            return Some((winner as usize, until));
        }
        let half = count / 2;
        let (a, a_until) = self.play(now, 2 * at + 1, first, half)?;
        let (winner, until) = match self.play(now, 2 * at + 2, first + half, half) {
            None => (a, a_until),
            Some((b, b_until)) => {
                let (first, until) = self.order.precedes(now, &self.waiting[a], &self.waiting[b]);
                (if first { a } else { b }, until.min(a_until).min(b_until))
            }
        };
        self.matches[at] = Match { winner: winner as u32, until };
        Some((winner, until))
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use crate::queue::{EnqueueReason, QueueDiscipline};
    use switchyard_base::clock::Duration;
    use switchyard_base::rng::Rng;

    /// A discipline shows the task that is first when all that wait are compared with each other, at every moment of a
    /// random run: `key` is its order in full.
    pub fn agrees_with_a_search<K: Ord>(
        seed: u64,
        queue: &mut dyn QueueDiscipline,
        make: impl Fn(&mut Rng, Time, u32) -> Item,
        first: impl Fn(Time, &[Item]) -> K,
        shown: impl Fn(&Item) -> K,
    ) {
        let mut rng = Rng::stream(seed, "kinetic");
        let mut now = Time(0);
        for id in 0..4_000 {
            now.0 += if rng.below(3) == 0 { rng.below(400) } else { 0 };
            match rng.below(if id < 2_000 { 5 } else { 12 }) {
                0..=2 => {
                    let item = make(&mut rng, now, id);
                    let reason = if rng.below(4) == 0 { EnqueueReason::Expired } else { EnqueueReason::Arrived };
                    queue.enqueue(now, item, reason);
                }
                3 if !queue.is_empty() => {
                    let mut items = Vec::new();
                    queue.for_each(&mut |item| items.push(*item));
                    let task = items[rng.below(items.len() as u64) as usize].task;
                    assert_eq!(queue.remove(task).map(|item| item.task), Some(task));
                }
                _ => {
                    let mut items = Vec::new();
                    queue.for_each(&mut |item| items.push(*item));
                    let Some(seen) = queue.peek(now).copied() else {
                        assert!(items.is_empty());
                        continue;
                    };
                    assert!(shown(&seen) == first(now, &items), "at {now:?} of {} tasks", items.len());
                    if rng.below(3) > 0 {
                        assert_eq!(queue.dequeue(now).map(|item| item.task), Some(seen.task));
                    }
                }
            }
        }
    }

    /// A task with some history.
    pub fn any_item(rng: &mut Rng, now: Time, id: u32) -> Item {
        let work = Duration(rng.below(300) * rng.below(4));
        let done = Duration(rng.below(40) * rng.below(2));
        Item {
            done,
            deadline: if rng.below(4) == 0 { Time::NEVER } else { now + Duration(rng.below(900)) },
            ..crate::queue::one_worker::item(id, now.0.saturating_sub(rng.below(200)), work.0, 0)
        }
    }
}
