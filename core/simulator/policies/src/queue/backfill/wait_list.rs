//! Waiting tasks in arrival order, with a segment tree of the minimum request in each range. The
//! tree finds the first task that fits a gap without scanning all earlier ones.
//!
//! Removing a task leaves an empty entry. Compaction later closes these holes.

use super::plan::ReservedSlot;
use super::profile::Amounts;
use crate::queue::Item;
use crate::queue::task_index::TaskIndex;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{NodeId, Resources, TaskId};

/// A waiting task with its reservation, if any.
#[derive(Clone)]
pub(super) struct WaitingTask {
    /// The task as the queue sees it.
    pub item: Item,
    pub slot: Option<ReservedSlot>,
    pub fetch: FetchTime,
}

/// The time for which a task holds a node before it works. Its inputs are fetched in parallel, so
/// the time is the same on all nodes but the one that has the largest input. If a further node has
/// kept the input from an earlier run, the time is an upper bound.
#[derive(Clone, Copy, Default)]
pub(super) struct FetchTime {
    nearest: Option<(Duration, NodeId)>,
    elsewhere: Duration,
}

impl FetchTime {
    /// Records that the fetch takes `time` on `node`.
    pub fn record(&mut self, node: NodeId, time: Duration) {
        if self.nearest.is_none_or(|(shortest, _)| time < shortest) {
            self.nearest = Some((time, node));
        }
        self.elsewhere = self.elsewhere.max(time);
    }

    pub fn on(&self, node: NodeId) -> Duration {
        match self.nearest {
            Some((time, nearest)) if nearest == node => time,
            _ => self.elsewhere,
        }
    }
}

/// The minimum demand for each resource, and the minimum work, over a set of tasks.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct MinRequest {
    need: Resources,
    pub work: Duration,
}

/// The minimum over no tasks.
const EMPTY_MIN: MinRequest = MinRequest {
    need: Resources { cpu: u32::MAX, memory: u32::MAX, disk: u32::MAX },
    work: Duration(u64::MAX),
};

impl MinRequest {
    fn from_item(item: &Item) -> Self {
        // An item's `remaining` is its predicted remaining work.
        Self { need: item.demand, work: item.remaining }
    }

    pub fn need(&self) -> Amounts {
        self.need.amounts()
    }

    fn combine(&self, other: &Self) -> Self {
        let (a, b) = (&self.need, &other.need);
        let need = Resources {
            cpu: a.cpu.min(b.cpu),
            memory: a.memory.min(b.memory),
            disk: a.disk.min(b.disk),
        };
        Self { need, work: self.work.min(other.work) }
    }
}

#[derive(Clone, Default)]
pub(super) struct WaitList {
    entries: Vec<Option<Box<WaitingTask>>>,
    /// Invariant: every entry before this index is empty.
    first: usize,
    count: usize,
    by_task: TaskIndex,
    /// The segment tree, with the root at 0 and the children of p at 2p + 1 and 2p + 2. Its leaves
    /// correspond to `entries`.
    tree: Vec<MinRequest>,
}

impl WaitList {
    pub fn len(&self) -> usize {
        self.count
    }

    pub fn iter(&self) -> impl Iterator<Item = &WaitingTask> {
        self.entries[self.first..].iter().flatten().map(|waiting| &**waiting)
    }

    pub fn get(&self, index: usize) -> Option<&WaitingTask> {
        self.entries.get(index)?.as_deref()
    }

    pub fn get_mut(&mut self, index: usize) -> Option<&mut WaitingTask> {
        self.entries.get_mut(index)?.as_deref_mut()
    }

    /// Returns the latest tasks, whose fetch times have not been recorded yet.
    pub fn without_fetch_times(&mut self) -> impl Iterator<Item = &mut WaitingTask> {
        let latest = self.entries[self.first..].iter_mut().rev().flatten();
        latest.map(|waiting| &mut **waiting).take_while(|waiting| waiting.fetch.nearest.is_none())
    }

    /// Returns the index of `task`.
    pub fn index_of(&mut self, task: TaskId) -> Option<usize> {
        if self.by_task.activate_for(self.count) {
            for (index, entry) in self.entries.iter().enumerate() {
                if let Some(waiting) = entry {
                    self.by_task.insert(waiting.item.task, index);
                }
            }
        }
        if self.by_task.is_active() {
            return self.by_task.position(task, 0);
        }
        let is_match =
            |index: &usize| self.get(*index).is_some_and(|waiting| waiting.item.task == task);
        (self.first..self.entries.len()).find(is_match)
    }

    pub fn count_before(&self, index: usize) -> usize {
        self.entries[..index].iter().flatten().count()
    }

    /// Returns the minimum request over all waiting tasks.
    pub fn min_request(&self) -> MinRequest {
        self.tree.first().copied().unwrap_or(EMPTY_MIN)
    }

    /// Returns whether another task can be pushed. If not, call [`WaitList::compact`] first.
    pub fn has_space(&self) -> bool {
        self.entries.len() < self.leaf_count()
    }

    /// Moves all tasks to the front, and resizes the tree to fit at least half as many again.
    pub fn compact(&mut self) {
        self.entries.retain(Option::is_some);
        self.first = 0;
        self.by_task = TaskIndex::default();
        let width = (self.entries.len() * 3 / 2).next_power_of_two().max(16);
        self.tree = vec![EMPTY_MIN; 2 * width - 1];
        for index in 0..self.entries.len() {
            self.tree[width - 1 + index] = self.leaf(index);
        }
        for node in (0..width - 1).rev() {
            self.tree[node] = self.tree[2 * node + 1].combine(&self.tree[2 * node + 2]);
        }
    }

    pub fn push(&mut self, waiting: WaitingTask) {
        self.by_task.insert(waiting.item.task, self.entries.len());
        self.entries.push(Some(Box::new(waiting)));
        self.count += 1;
        self.update_tree(self.entries.len() - 1);
    }

    pub fn take(&mut self, index: usize) -> Option<WaitingTask> {
        let waiting = self.entries.get_mut(index)?.take()?;
        self.count -= 1;
        self.by_task.remove(waiting.item.task, index);
        self.update_tree(index);
        while self.entries.get(self.first).is_some_and(Option::is_none) {
            self.first += 1;
        }
        Some(*waiting)
    }

    fn leaf_count(&self) -> usize {
        self.tree.len().div_ceil(2)
    }

    fn leaf(&self, index: usize) -> MinRequest {
        self.get(index).map_or(EMPTY_MIN, |waiting| MinRequest::from_item(&waiting.item))
    }

    fn update_tree(&mut self, index: usize) {
        let mut node = self.leaf_count() - 1 + index;
        self.tree[node] = self.leaf(index);
        while node > 0 {
            node = (node - 1) / 2;
            let min = self.tree[2 * node + 1].combine(&self.tree[2 * node + 2]);
            if self.tree[node] == min {
                return;
            }
            self.tree[node] = min;
        }
    }

    /// Returns the first index at or after `from` whose task satisfies `predicate`. If a task
    /// satisfies it, so must the minimum request of any set that contains the task.
    pub fn find(&self, from: usize, predicate: impl Fn(&MinRequest) -> bool) -> Option<usize> {
        let first_leaf = self.leaf_count().checked_sub(1)?;
        let mut node = first_leaf + from;
        if from >= self.entries.len() {
            return None;
        }
        loop {
            if predicate(&self.tree[node]) {
                if node >= first_leaf {
                    return Some(node - first_leaf);
                }
                node = 2 * node + 1;
                continue;
            }
            // Move to the next range: climb while this is a right child, then step to the right
            // sibling.
            while node > 0 && node.is_multiple_of(2) {
                node = (node - 1) / 2;
            }
            if node == 0 {
                return None;
            }
            node += 1;
        }
    }
}
