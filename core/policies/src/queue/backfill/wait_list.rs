//! Waiting tasks in arrival order, under a segment tree of the minimum request in each range,
//! so the first that fits a gap is found without a look at every one before it.
//!
//! A task that leaves leaves its place empty. When most places are, the others move together.

use super::plan::ReservedSlot;
use super::profile::Amounts;
use crate::queue::Item;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{Resources, TaskId};

/// A task that waits, with the room that is set aside for it.
#[derive(Clone)]
pub(super) struct Waiting {
    pub item: Item,
    pub slot: Option<ReservedSlot>,
}

/// The least of each resource, and of time, that any of some tasks asks for.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct MinRequest {
    need: Resources,
    pub work: Duration,
}

/// The minimum over no tasks.
const NOTHING: MinRequest =
    MinRequest { need: Resources { cpu: u32::MAX, memory: u32::MAX, disk: u32::MAX }, work: Duration(u64::MAX) };

impl MinRequest {
    fn of(item: &Item) -> Self {
        Self { need: item.demand, work: item.remaining }
    }

    pub fn need(&self) -> Amounts {
        self.need.amounts()
    }

    fn with(&self, other: &Self) -> Self {
        let (a, b) = (&self.need, &other.need);
        let need = Resources { cpu: a.cpu.min(b.cpu), memory: a.memory.min(b.memory), disk: a.disk.min(b.disk) };
        Self { need, work: self.work.min(other.work) }
    }
}

#[derive(Clone, Default)]
pub(super) struct WaitList {
    entries: Vec<Option<Box<Waiting>>>,
    /// Invariant: every place before this is empty.
    first: usize,
    count: usize,
    /// The root is the first; below the one at p are 2p + 1 and 2p + 2, and below the last row the places.
    tree: Vec<MinRequest>,
}

impl WaitList {
    pub fn len(&self) -> usize {
        self.count
    }

    pub fn iter(&self) -> impl Iterator<Item = &Waiting> {
        self.entries[self.first..].iter().flatten().map(|waiting| &**waiting)
    }

    pub fn get(&self, place: usize) -> Option<&Waiting> {
        self.entries.get(place)?.as_deref()
    }

    pub fn get_mut(&mut self, place: usize) -> Option<&mut Waiting> {
        self.entries.get_mut(place)?.as_deref_mut()
    }

    /// The position of a task.
    pub fn index_of(&self, task: TaskId) -> Option<usize> {
        let is = |place: &usize| self.get(*place).is_some_and(|waiting| waiting.item.task == task);
        (self.first..self.entries.len()).find(is)
    }

    pub fn count_before(&self, place: usize) -> usize {
        self.entries[..place].iter().flatten().count()
    }

    /// The minimum request over all waiting tasks.
    pub fn min_request(&self) -> MinRequest {
        self.tree.first().copied().unwrap_or(NOTHING)
    }

    /// True when there is a place left at the end: otherwise [`Line::compact`] comes first.
    pub fn has_space(&self) -> bool {
        self.entries.len() < self.width()
    }

    /// Moves all tasks to the front, and makes room for as many more.
    pub fn compact(&mut self) {
        self.entries.retain(Option::is_some);
        self.first = 0;
        let width = (self.entries.len() * 3 / 2).next_power_of_two().max(16);
        self.tree = vec![NOTHING; 2 * width - 1];
        for place in 0..self.entries.len() {
            self.tree[width - 1 + place] = self.leaf(place);
        }
        for at in (0..width - 1).rev() {
            self.tree[at] = self.tree[2 * at + 1].with(&self.tree[2 * at + 2]);
        }
    }

    pub fn push(&mut self, waiting: Waiting) {
        self.entries.push(Some(Box::new(waiting)));
        self.count += 1;
        self.update_tree(self.entries.len() - 1);
    }

    pub fn take(&mut self, place: usize) -> Option<Waiting> {
        let waiting = self.entries.get_mut(place)?.take()?;
        self.count -= 1;
        self.update_tree(place);
        while self.entries.get(self.first).is_some_and(Option::is_none) {
            self.first += 1;
        }
        Some(*waiting)
    }

    fn width(&self) -> usize {
        self.tree.len().div_ceil(2)
    }

    fn leaf(&self, place: usize) -> MinRequest {
        self.get(place).map_or(NOTHING, |waiting| MinRequest::of(&waiting.item))
    }

    fn update_tree(&mut self, place: usize) {
        let mut at = self.width() - 1 + place;
        self.tree[at] = self.leaf(place);
        while at > 0 {
            at = (at - 1) / 2;
            let least = self.tree[2 * at + 1].with(&self.tree[2 * at + 2]);
            if self.tree[at] == least {
                return;
            }
            self.tree[at] = least;
        }
    }

    /// The first position from `from` on whose task passes the test. If a task passes, so must the minimum request of any
    /// set that contains it.
    pub fn find(&self, from: usize, is: impl Fn(&MinRequest) -> bool) -> Option<usize> {
        let row = self.width().checked_sub(1)?;
        let mut at = row + from;
        if from >= self.entries.len() {
            return None;
        }
        loop {
            if is(&self.tree[at]) {
                if at >= row {
                    return Some(at - row);
                }
                at = 2 * at + 1;
                continue;
            }
            // On to the next stretch: up as long as this is a right one, then to its neighbour.
            while at > 0 && at.is_multiple_of(2) {
                at = (at - 1) / 2;
            }
            if at == 0 {
                return None;
            }
            at += 1;
        }
    }
}
