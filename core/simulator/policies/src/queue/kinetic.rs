//! Waiting tasks whose order changes as time passes: a kinetic tournament.
//!
//! Basch, Guibas and Hershberger, *Data Structures for Mobile Data* (1997). Tasks are compared in
//! pairs, then the winners, up to the final, and every match stores when its result expires.
//! Querying the winner replays only the expired matches. Adding or removing a task replays those on
//! its path to the final. Both take logarithmic time on average.

use super::Item;
use super::task_vec::TaskVec;
use switchyard_base::clock::Time;
use switchyard_base::ids::TaskId;

/// A time-dependent order that decides the matches.
pub(super) trait KineticOrder: Clone + Send {
    /// Returns whether `a` precedes `b` at `now`, and a later time until which that result is sure
    /// to hold.
    fn precedes(&self, now: Time, a: &Item, b: &Item) -> (bool, Time);
}

#[derive(Clone)]
pub(super) struct KineticTournament<O> {
    pub order: O,
    waiting: TaskVec<Item>,
    /// The tournament tree. The final is at index 0, and match p is between the winners of 2p + 1
    /// and 2p + 2. First-round matches are between neighbours in `waiting`. Invariant: no result
    /// expires later than those that it depends on.
    matches: Vec<Match>,
}

#[derive(Clone, Copy)]
struct Match {
    /// The winner's index in `waiting`.
    winner: u32,
    /// Expiry time of the result; [`Time::ZERO`] if the match must be replayed.
    until: Time,
}

const UNPLAYED: Match = Match { winner: 0, until: Time::ZERO };

impl<O: KineticOrder> KineticTournament<O> {
    pub fn new(order: O) -> Self {
        Self { order, waiting: TaskVec::default(), matches: Vec::new() }
    }

    pub fn push(&mut self, item: Item) {
        self.waiting.push(item);
        if self.waiting.len() > self.matches.len() + 1 {
            let width = self.waiting.len().next_power_of_two();
            self.matches = vec![UNPLAYED; width - 1];
        }
        self.invalidate_path(self.waiting.len() - 1);
    }

    pub fn first(&mut self, now: Time) -> Option<&Item> {
        self.winner(now).map(|index| &self.waiting[index])
    }

    pub fn pop(&mut self, now: Time) -> Option<Item> {
        self.winner(now).map(|index| self.take(index))
    }

    pub fn find(&mut self, task: TaskId) -> Option<Item> {
        self.waiting.find(task)
    }

    pub fn remove(&mut self, task: TaskId) -> Option<Item> {
        let index = self.waiting.position(task)?;
        Some(self.take(index))
    }

    pub fn items(&self) -> &[Item] {
        &self.waiting
    }

    /// Returns a time until which the last result of [`Self::first`] is sure to hold.
    pub fn expiry(&self) -> Time {
        self.matches.first().map_or(Time::NEVER, |last_match| last_match.until)
    }

    /// Marks all matches for replay, after a change of `order`.
    pub fn invalidate(&mut self) {
        self.matches.fill(UNPLAYED);
    }

    fn take(&mut self, index: usize) -> Item {
        self.invalidate_path(index);
        self.invalidate_path(self.waiting.len() - 1);
        self.waiting.swap_remove(index)
    }

    /// Marks the matches on the path from the task at `index` to the final for replay.
    fn invalidate_path(&mut self, index: usize) {
        let mut node = index + self.matches.len();
        while node > 0 {
            node = (node - 1) / 2;
            self.matches[node].until = Time::ZERO;
        }
    }

    fn winner(&mut self, now: Time) -> Option<usize> {
        self.play(now, 0, 0, self.matches.len() + 1).map(|(winner, _)| winner)
    }

    /// Returns the winner and expiry time of the match at `node`, which covers `count` tasks
    /// starting at index `first`.
    fn play(
        &mut self,
        now: Time,
        node: usize,
        first: usize,
        count: usize,
    ) -> Option<(usize, Time)> {
        if first >= self.waiting.len() {
            return None;
        }
        if count == 1 {
            return Some((first, Time::NEVER));
        }
        let Match { winner, until } = self.matches[node];
        if until > now {
            return Some((winner as usize, until));
        }
        let half = count / 2;
        let (a, a_until) = self.play(now, 2 * node + 1, first, half)?;
        let (winner, until) = match self.play(now, 2 * node + 2, first + half, half) {
            None => (a, a_until),
            Some((b, b_until)) => {
                let (a_wins, until) = self.order.precedes(now, &self.waiting[a], &self.waiting[b]);
                (if a_wins { a } else { b }, until.min(a_until).min(b_until))
            }
        };
        self.matches[node] = Match { winner: winner as u32, until };
        Some((winner, until))
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use crate::queue::{EnqueueReason, QueueDiscipline};
    use switchyard_base::clock::Duration;
    use switchyard_base::rng::Rng;

    /// Asserts throughout a random run that `queue` offers the task found by a linear search.
    /// `expected_head` does the search, and `identify` maps the offered task to a comparable value.
    pub fn assert_matches_linear_search<K: Ord>(
        seed: u64,
        queue: &mut dyn QueueDiscipline,
        make_item: impl Fn(&mut Rng, Time, u32) -> Item,
        expected_head: impl Fn(Time, &[Item]) -> K,
        identify: impl Fn(&Item) -> K,
    ) {
        let mut rng = Rng::stream(seed, "kinetic");
        let mut now = Time(0);

        for id in 0..4_000 {
            now.0 += if rng.below(3) == 0 { rng.below(400) } else { 0 };
            match rng.below(if id < 2_000 { 5 } else { 12 }) {
                0..=2 => {
                    let item = make_item(&mut rng, now, id);
                    let reason = if rng.below(4) == 0 {
                        EnqueueReason::Expired
                    } else {
                        EnqueueReason::Arrived
                    };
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
                    let Some(head) = queue.peek(now).copied() else {
                        assert!(items.is_empty());
                        continue;
                    };
                    assert!(
                        identify(&head) == expected_head(now, &items),
                        "at {now:?} of {} tasks",
                        items.len()
                    );

                    if rng.below(3) > 0 {
                        assert_eq!(queue.dequeue(now).map(|item| item.task), Some(head.task));
                    }
                }
            }
        }
    }

    /// Returns a random task, which may already have waited and run.
    pub fn random_item(rng: &mut Rng, now: Time, id: u32) -> Item {
        let work = Duration(rng.below(300) * rng.below(4));
        let done = Duration(rng.below(40) * rng.below(2));
        Item {
            done,
            deadline: if rng.below(4) == 0 { Time::NEVER } else { now + Duration(rng.below(900)) },
            ..crate::queue::worker_harness::queue_item(
                id,
                now.0.saturating_sub(rng.below(200)),
                work.0,
                0,
            )
        }
    }
}
