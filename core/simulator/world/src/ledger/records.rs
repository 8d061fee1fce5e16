//! The task records of the ledger (the control plane's replicated state): a queue indexed by task
//! ID, whose older records are shared between clones (copy-on-write).
//!
//! A replica takes a snapshot after a fixed number of log entries, however many tasks are open.
//! Deep copies would make the cost of a run quadratic in its load. The newest records (in most
//! runs without snapshots, all of them) are not shared, so that changing one needs no reference
//! count check.

use super::command::{TaskRecord, UNRECORDED_TASK};
use std::hash::{Hash, Hasher};
use std::sync::Arc;
use switchyard_base::ids::TaskId;
use switchyard_base::order::SliceQueue;

/// The number of records in a shared chunk. Cloning costs time for each chunk, and the first write
/// to a shared chunk copies all its records.
const CHUNK: usize = 64;
/// The length of `recent` above which its oldest records move into shared chunks.
const RECENT_MAX: usize = 2 * super::RETAINED_TASK_RECORDS;

#[derive(Clone, Debug, Default)]
pub(super) struct Records {
    /// The number of oldest tasks whose records have been dropped.
    forgotten: u32,
    /// The older, shared records. Invariant: the chunks end where `recent` begins, and the first
    /// one contains a task that is not forgotten.
    chunks: SliceQueue<Arc<[TaskRecord; CHUNK]>>,
    /// The task ID of `recent[0]`. Invariant: equal to `forgotten` when there are no chunks.
    recent_start: u32,
    recent: SliceQueue<TaskRecord>,
}

impl Records {
    #[inline]
    pub fn len(&self) -> usize {
        (self.recent_start - self.forgotten) as usize + self.recent.len()
    }

    #[inline]
    pub fn is_forgotten(&self, task: TaskId) -> bool {
        task.0 < self.forgotten
    }

    /// Returns whether the next [`Self::push`] adds the record of `task`.
    #[inline]
    pub fn is_next(&self, task: TaskId) -> bool {
        task.0.wrapping_sub(self.recent_start) as usize == self.recent.len()
    }

    #[inline]
    pub fn get(&self, task: TaskId) -> Option<&TaskRecord> {
        match task.0.checked_sub(self.recent_start) {
            Some(index) => self.recent.get(index as usize),
            None => self.get_shared(task),
        }
    }

    #[inline]
    pub fn get_mut(&mut self, task: TaskId) -> Option<&mut TaskRecord> {
        match task.0.checked_sub(self.recent_start) {
            Some(index) => self.recent.get_mut(index as usize),
            None => self.unshare(task),
        }
    }

    /// Returns the record of `task`, unless it is forgotten. Extends the queue up to `task` with
    /// placeholder records (`UNRECORDED_TASK`) if necessary.
    #[inline]
    pub fn entry(&mut self, task: TaskId) -> Option<&mut TaskRecord> {
        let Some(index) = task.0.checked_sub(self.recent_start) else { return self.unshare(task) };
        while self.recent.len() <= index as usize {
            self.recent.push(UNRECORDED_TASK);
        }
        self.recent.get_mut(index as usize)
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn push(&mut self, record: TaskRecord) {
        if self.recent.len() > RECENT_MAX {
            self.share(RECENT_MAX);
        }
        self.recent.push(record);
    }

    /// Drops the oldest record for as long as it satisfies `can_forget` and more than `min_len`
    /// records remain.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn forget_while(&mut self, min_len: usize, can_forget: fn(&TaskRecord) -> bool) {
        if self.forgotten != self.recent_start && !self.forget_shared_while(min_len, can_forget) {
            return;
        }
        while self.recent.len() > min_len && can_forget(&self.recent[0]) {
            self.recent.pop_front();
            self.forgotten += 1;
        }
        self.recent_start = self.forgotten;
    }

    /// Drops the oldest record for as long as it satisfies `can_forget` and lies below `end`.
    #[inline]
    pub fn forget_before(&mut self, end: TaskId, can_forget: fn(&TaskRecord) -> bool) {
        let next = self.recent_start as usize + self.recent.len();
        self.forget_while(next.saturating_sub(end.0 as usize), can_forget);
        // Records that follow a gap are added by `entry`, which shares none.
        if self.recent.len() > RECENT_MAX {
            self.share(RECENT_MAX);
        }
    }

    /// Shares all but the newest records, so that a clone copies few.
    pub fn share_old(&mut self) {
        self.share(2 * CHUNK);
    }

    pub fn iter(&self) -> impl Iterator<Item = (TaskId, &TaskRecord)> {
        let first = self.locate(TaskId(self.forgotten)).map_or(0, |(_, index)| index);
        let shared = self.chunks.iter().flat_map(|chunk| chunk.iter()).skip(first);
        (self.forgotten..).map(TaskId).zip(shared.chain(self.recent.iter()))
    }

    /// Returns the index of the chunk that holds the shared record of `task`, and the record's
    /// index in that chunk.
    fn locate(&self, task: TaskId) -> Option<(usize, usize)> {
        let before_end = (self.forgotten..self.recent_start)
            .contains(&task.0)
            .then(|| self.recent_start - task.0)?;
        let index = self.chunks.len() * CHUNK - before_end as usize;
        Some((index / CHUNK, index % CHUNK))
    }

    #[cold]
    fn get_shared(&self, task: TaskId) -> Option<&TaskRecord> {
        self.locate(task).map(|(chunk, index)| &self.chunks[chunk][index])
    }

    #[cold]
    fn unshare(&mut self, task: TaskId) -> Option<&mut TaskRecord> {
        self.locate(task).map(|(chunk, index)| &mut Arc::make_mut(&mut self.chunks[chunk])[index])
    }

    /// Moves the oldest recent records into shared chunks, until at most `max` are left. `max` must
    /// be at least `CHUNK`.
    #[cold]
    fn share(&mut self, max: usize) {
        while self.recent.len() > max {
            self.chunks.push(Arc::new(std::array::from_fn(|_| {
                self.recent.pop_front().map_or(UNRECORDED_TASK, |record| *record)
            })));
            self.recent_start += CHUNK as u32;
        }
    }

    /// Does the work of [`Self::forget_while`] on the shared records, and returns whether none of
    /// them is left.
    #[cold]
    fn forget_shared_while(&mut self, min_len: usize, can_forget: fn(&TaskRecord) -> bool) -> bool {
        while self.len() > min_len
            && self.get_shared(TaskId(self.forgotten)).is_some_and(can_forget)
        {
            self.forgotten += 1;
            if ((self.recent_start - self.forgotten) as usize).is_multiple_of(CHUNK) {
                self.chunks.pop_front();
            }
        }
        self.chunks.is_empty()
    }
}

impl PartialEq for Records {
    /// Compares the records, regardless of which ones are shared.
    fn eq(&self, other: &Self) -> bool {
        self.forgotten == other.forgotten && self.iter().eq(other.iter())
    }
}

impl Eq for Records {}

impl Hash for Records {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.len().hash(state);
        for (_, record) in self.iter() {
            record.hash(state);
        }
        self.forgotten.hash(state);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns `count` records, each with its task ID as its `attempt`.
    fn numbered(count: u32) -> Records {
        let mut records = Records::default();
        for attempt in 0..count {
            records.push(TaskRecord { attempt, ..UNRECORDED_TASK });
        }
        records
    }

    fn attempts(records: &Records) -> Vec<(u32, u32)> {
        records.iter().map(|(task, record)| (task.0, record.attempt)).collect()
    }

    #[test]
    fn a_copy_keeps_its_records_and_shares_the_chunks_that_did_not_change() {
        let mut records = numbered(5_000);
        records.forget_while(0, |record| record.attempt < 100);
        let copy = records.clone();
        records.entry(TaskId(500)).unwrap().attempt = 7;
        assert_eq!(attempts(&copy), (100..5_000).zip(100..).collect::<Vec<_>>());
        let read = [99, 100, 500, 4_999, 5_000]
            .map(|task| records.get(TaskId(task)).map(|record| record.attempt));
        assert_eq!(read, [None, Some(100), Some(7), Some(4_999), None]);
        let unshared =
            records.chunks.iter().zip(copy.chunks.iter()).filter(|(a, b)| !Arc::ptr_eq(a, b));
        assert_eq!(unshared.count(), 1);
    }

    #[test]
    fn forgetting_goes_on_from_the_shared_records_into_the_recent_ones() {
        let mut records = numbered(5_000);
        for min_len in [4_000, 3_001, 3, 2] {
            records.forget_while(min_len as usize, |_| true);
            assert_eq!(
                attempts(&records),
                (5_000 - min_len..5_000).zip(5_000 - min_len..).collect::<Vec<_>>()
            );
            assert!(records.is_next(TaskId(5_000)));
            assert!(records.is_forgotten(TaskId(4_999 - min_len)));
        }
    }
}
