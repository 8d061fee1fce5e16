//! The facts about tasks that outlast their records, so that a condition such as `task T3 rejected`
//! keeps its value for the rest of the run.

use switchyard_base::ids::TaskId;

/// The number of task IDs that a [`TaskSet`] covers, which limits it to 1.25 MB.
const TASKS_MAX: u32 = 10_000_000;

/// The exceptions among tasks. A generated task that is completed in time adds nothing.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct TaskArchive {
    pub rejected: TaskSet,
    /// The tasks that ended after their deadline.
    pub late: TaskSet,
    /// The tasks to which the scenario gives a name.
    pub named: TaskSet,
    /// The ID of each named task, indexed by its source and then by its position in the source's
    /// list. A request that is retried keeps the ID of its first attempt.
    named_ids: Vec<Vec<Option<TaskId>>>,
}

/// A set of tasks, with one bit for each ID up to its highest member.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct TaskSet {
    words: Vec<u64>,
    /// Whether a member beyond [`TASKS_MAX`] was left out.
    is_truncated: bool,
}

impl TaskArchive {
    /// Records the arrival of a named task, given by its source and its index in that source.
    #[inline(never)]
    pub fn add_named(&mut self, task: TaskId, (source, index): (u16, u32)) {
        self.named.insert(task);
        let ids = grow_to(&mut self.named_ids, source.into());
        grow_to(ids, index as usize).get_or_insert(task);
    }

    /// Returns the ID of a named task, if it has arrived.
    pub fn named_id(&self, (source, index): (u16, u32)) -> Option<TaskId> {
        *self.named_ids.get(usize::from(source))?.get(index as usize)?
    }

    /// Returns the approximate size of a clone's allocations in bytes.
    pub fn size_bytes(&self) -> usize {
        let words = self.rejected.words.len() + self.late.words.len() + self.named.words.len();
        let ids: usize = self.named_ids.iter().map(Vec::len).sum();
        words * size_of::<u64>() + ids * size_of::<Option<TaskId>>()
    }
}

impl TaskSet {
    #[cold]
    pub fn insert(&mut self, task: TaskId) {
        if task.0 < TASKS_MAX {
            *grow_to(&mut self.words, (task.0 / u64::BITS) as usize) |= 1 << (task.0 % u64::BITS);
        } else {
            self.is_truncated = true;
        }
    }

    /// Returns whether `task` is a member, or `None` if it may have been left out.
    pub fn contains(&self, task: TaskId) -> Option<bool> {
        if self.is_truncated && task.0 >= TASKS_MAX {
            return None;
        }
        let word = self.words.get((task.0 / u64::BITS) as usize).unwrap_or(&0);
        Some(word & (1 << (task.0 % u64::BITS)) != 0)
    }
}

/// Returns `items[index]`, after appending default values until it exists.
fn grow_to<T: Clone + Default>(items: &mut Vec<T>, index: usize) -> &mut T {
    if items.len() <= index {
        items.resize(index + 1, T::default());
    }
    &mut items[index]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_task_set_does_not_guess_beyond_its_limit() {
        let mut set = TaskSet::default();
        set.insert(TaskId(TASKS_MAX - 1));
        assert_eq!(set.contains(TaskId(TASKS_MAX)), Some(false));

        set.insert(TaskId(TASKS_MAX));
        assert_eq!(set.contains(TaskId(TASKS_MAX)), None);
        assert_eq!(set.contains(TaskId(TASKS_MAX - 1)), Some(true));
    }
}
