//! A vector in which the entry of a task is found in constant time.

use super::Item;
use super::task_index::TaskIndex;
use std::ops::Deref;
use switchyard_base::ids::TaskId;

/// An entry of a [`TaskVec`].
pub trait TaskEntry: Copy {
    /// Returns the task that the entry belongs to.
    fn task(&self) -> TaskId;
}

impl TaskEntry for Item {
    #[inline]
    fn task(&self) -> TaskId {
        self.task
    }
}

/// A vector of tasks that indexes itself when it is long and is searched.
#[derive(Clone)]
pub struct TaskVec<T> {
    entries: Vec<T>,
    index: TaskIndex,
}

impl<T: TaskEntry> TaskVec<T> {
    /// Appends `entry`.
    #[inline]
    pub fn push(&mut self, entry: T) {
        self.index.insert(entry.task(), self.entries.len());
        self.entries.push(entry);
    }

    /// Removes and returns the entry at `position`, and moves the last entry there.
    #[inline]
    pub fn swap_remove(&mut self, position: usize) -> T {
        // Entries may be large, and a vector without an index moves fewer of them.
        if self.index.is_active() {
            self.swap_remove_indexed(position)
        } else {
            self.entries.swap_remove(position)
        }
    }

    #[inline(never)]
    fn swap_remove_indexed(&mut self, position: usize) -> T {
        let removed = self.entries[position];
        if let Some(last) = self.pop()
            && position < self.entries.len()
        {
            self.set(position, last);
        }
        removed
    }

    /// Returns the first position of `task`, and builds the index if the vector is long.
    pub fn position(&mut self, task: TaskId) -> Option<usize> {
        if self.index.activate_for(self.entries.len()) {
            for (position, entry) in self.entries.iter().enumerate() {
                self.index.insert(entry.task(), position);
            }
        }
        self.position_from(task, 0)
    }

    /// Returns the first position of `task` at or after `from`. Unless [`Self::position`] has built
    /// the index, this takes linear time.
    pub fn position_from(&self, task: TaskId, from: usize) -> Option<usize> {
        if self.index.is_active() {
            self.index.position(task, from)
        } else {
            (from..self.entries.len()).find(|position| self.entries[*position].task() == task)
        }
    }

    pub(super) fn find(&mut self, task: TaskId) -> Option<T> {
        self.position(task).map(|position| self.entries[position])
    }

    #[inline]
    pub(super) fn pop(&mut self) -> Option<T> {
        let last = self.entries.pop()?;
        self.index.remove(last.task(), self.entries.len());
        Some(last)
    }

    #[inline]
    pub(super) fn set(&mut self, position: usize, entry: T) {
        let old_task = self.entries[position].task();
        self.entries[position] = entry;
        if self.index.is_active() && old_task != entry.task() {
            self.index.insert(entry.task(), position);
            self.index.remove(old_task, position);
        }
    }

    #[inline]
    pub(super) fn copy(&mut self, from: usize, to: usize) {
        self.set(to, self.entries[from]);
    }

    pub(super) fn swap(&mut self, a: usize, b: usize) {
        let first = self.entries[a];
        self.copy(b, a);
        self.set(b, first);
    }
}

impl<T> Default for TaskVec<T> {
    fn default() -> Self {
        Self { entries: Vec::new(), index: TaskIndex::default() }
    }
}

impl<T> Deref for TaskVec<T> {
    type Target = [T];

    #[inline]
    fn deref(&self) -> &[T] {
        &self.entries
    }
}
