//! The levels of a multilevel queue, highest first. Each level is ordered by a sequence number
//! called the turn.
//!
//! A task's position (its level, the time slices that it has used there, and its turn) is packed
//! into `Item::mark`, an integer that each queued task carries for its discipline's use. A
//! preempted task therefore returns to exactly its old position, even if others were inserted
//! before it meanwhile.

use super::Item;
use super::task_deque::TaskDeque;
use switchyard_base::clock::Duration;
use switchyard_base::ids::TaskId;

/// Maximum number of levels that a mark can encode.
pub(super) const LEVELS_MAX: i64 = 64;
/// Maximum number of used slices on one level that a mark can encode.
pub(super) const SLICES_SPENT_MAX: i64 = 65_535;
pub(super) const TURN_MAX: i64 = (1 << (TURN_BITS - 1)) - 1;

const TURN_BITS: u32 = 40;
const SPENT_BITS: u32 = 16;

/// A task's position in the multilevel queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct LevelPosition {
    /// The task's level, where 0 is the highest.
    pub level: usize,
    /// Number of slices that the task has used up on this level.
    pub slices_spent: i64,
    /// Sequence number that orders the tasks within a level.
    pub turn: i64,
}

impl LevelPosition {
    pub fn from_item(item: &Item) -> Self {
        let fields = item.mark >> TURN_BITS;
        Self {
            level: (fields >> SPENT_BITS) as usize,
            slices_spent: fields & SLICES_SPENT_MAX,
            // The two shifts sign-extend the turn.
            turn: item.mark << (64 - TURN_BITS) >> (64 - TURN_BITS),
        }
    }

    pub fn to_mark(self) -> i64 {
        ((self.level as i64) << SPENT_BITS | self.slices_spent) << TURN_BITS
            | (self.turn & ((1 << TURN_BITS) - 1))
    }

    /// Returns a sort key that orders by level, then by turn.
    pub fn key(self) -> i64 {
        ((self.level as i64) << TURN_BITS) + self.turn + (1 << (TURN_BITS - 1))
    }
}

/// Returns the level encoded in a sort key whose unit is
/// [`switchyard_base::policy::ScoreUnit::Level`].
pub fn level_of_key(key: i64) -> i64 {
    key >> TURN_BITS
}

#[derive(Clone)]
pub(super) struct Levels {
    levels: Vec<Level>,
}

#[derive(Clone, Default)]
struct Level {
    /// Invariant: sorted by the turn in each task's mark.
    waiting: TaskDeque,
    /// Lower bound of the level's turns. Invariant: every turn assigned since a boost last emptied
    /// the level lies in `head + 1..=tail`.
    head: i64,
    tail: i64,
}

impl Levels {
    pub fn new(count: usize) -> Self {
        Self { levels: vec![Level::default(); count] }
    }

    /// Returns the index of the lowest level.
    pub fn lowest(&self) -> usize {
        self.levels.len() - 1
    }

    pub fn push_back(&mut self, level: usize, slices_spent: i64, item: Item) {
        let Level { waiting, tail, .. } = &mut self.levels[level];
        *tail += 1;
        waiting.push_back(Item {
            mark: LevelPosition { level, slices_spent, turn: *tail }.to_mark(),
            ..item
        });
    }

    pub fn push_front(&mut self, level: usize, slices_spent: i64, item: Item) {
        let Level { waiting, head, .. } = &mut self.levels[level];
        waiting.push_front(Item {
            mark: LevelPosition { level, slices_spent, turn: *head }.to_mark(),
            ..item
        });
        *head -= 1;
    }

    /// Reinserts a task at the position stored in its mark.
    pub fn put_back(&mut self, item: Item) {
        let LevelPosition { level, turn, .. } = LevelPosition::from_item(&item);
        let Level { waiting, head, tail } = &mut self.levels[level];
        *head = (*head).min(turn - 1);
        *tail = (*tail).max(turn);

        let mut earlier = Vec::new();
        while waiting.front().is_some_and(|other| LevelPosition::from_item(other).turn <= turn) {
            earlier.extend(waiting.pop_front());
        }
        waiting.push_front(item);
        for other in earlier.into_iter().rev() {
            waiting.push_front(other);
        }
    }

    pub fn first(&self) -> Option<&Item> {
        self.levels.iter().find_map(|level| level.waiting.front())
    }

    pub fn pop(&mut self) -> Option<Item> {
        self.levels.iter_mut().find_map(|level| level.waiting.pop_front())
    }

    pub fn find(&mut self, task: TaskId) -> Option<Item> {
        self.levels.iter_mut().find_map(|level| level.waiting.find(task))
    }

    pub fn remove(&mut self, task: TaskId) -> Option<Item> {
        self.levels.iter_mut().find_map(|level| level.waiting.remove(task))
    }

    pub fn len(&self) -> usize {
        self.levels.iter().map(|level| level.waiting.len()).sum()
    }

    /// Returns the tasks in the order in which they would run.
    pub fn iter(&self) -> impl Iterator<Item = &Item> {
        self.levels.iter().flat_map(|level| level.waiting.iter())
    }

    /// Moves all tasks to the end of the highest level, the lowest level first, and gives each a
    /// fresh slice. Returns by how much that moved the turns of each level, those of tasks that run
    /// included.
    pub fn boost_all(&mut self) -> Vec<i64> {
        let mut shifts = vec![0; self.levels.len()];
        let mut highest = std::mem::take(&mut self.levels[0]);
        for item in std::mem::take(&mut highest.waiting).iter() {
            highest.waiting.push_back(boosted_item(item, 0));
        }
        for (level, shift) in self.levels.iter_mut().zip(&mut shifts).skip(1).rev() {
            let Level { waiting, head, tail } = std::mem::take(level);
            *shift = highest.tail - head;
            highest.tail += tail - head;
            for item in waiting.iter() {
                highest.waiting.push_back(boosted_item(item, *shift));
            }
        }
        self.levels[0] = highest;
        shifts
    }
}

/// Returns `item` moved to the highest level, with a fresh slice and its turn moved by `shift`.
pub(super) fn boosted_item(item: &Item, shift: i64) -> Item {
    let turn = LevelPosition::from_item(item).turn + shift;
    // `unspent` is the unused part of the task's time slice.
    Item {
        mark: LevelPosition { level: 0, slices_spent: 0, turn }.to_mark(),
        unspent: Duration::ZERO,
        ..*item
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::queue::worker_harness::queue_item;

    #[test]
    fn position_round_trips_through_a_mark() {
        for position in [
            LevelPosition { level: 0, slices_spent: 0, turn: 0 },
            LevelPosition { level: 63, slices_spent: SLICES_SPENT_MAX, turn: -(1 << 39) },
            LevelPosition { level: 1, slices_spent: 7, turn: (1 << 39) - 1 },
            LevelPosition { level: 0, slices_spent: 0, turn: -1 },
        ] {
            let marked = Item { mark: position.to_mark(), ..queue_item(0, 0, 1, 0) };
            assert_eq!(LevelPosition::from_item(&marked), position);
            assert_eq!(level_of_key(position.key()), position.level as i64);
        }
        assert_eq!(
            LevelPosition::from_item(&queue_item(0, 0, 1, 0)),
            LevelPosition { level: 0, slices_spent: 0, turn: 0 }
        );
    }

    #[test]
    fn a_preempted_task_comes_back_behind_those_that_were_put_before_it() {
        let mut levels = Levels::new(1);
        levels.push_back(0, 0, queue_item(0, 0, 1, 0));
        levels.push_back(0, 0, queue_item(1, 0, 1, 0));
        let first = levels.pop().unwrap();
        levels.push_front(0, 0, queue_item(2, 0, 1, 0));
        levels.put_back(first);
        assert_eq!(levels.iter().map(|item| item.task.0).collect::<Vec<_>>(), [2, 0, 1]);
    }
}
