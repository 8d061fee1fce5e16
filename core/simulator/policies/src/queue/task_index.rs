//! An index from tasks to their positions in a list: a hash table with linear probing.
//!
//! Knuth, *The Art of Computer Programming*, volume 3, section 6.4, algorithms L and R. Most lists
//! are short or never searched, so the index does nothing until a long list is searched. A task may
//! have several positions, one for each of its attempts.

use switchyard_base::ids::TaskId;

/// The length up to which scanning a list is cheaper than keeping an index.
pub(super) const SCAN_MAX: usize = 16;

/// A task and one of its positions.
type Slot = (TaskId, u32);

const VACANT: Slot = (TaskId(0), u32::MAX);

#[derive(Clone, Default)]
pub(super) struct TaskIndex {
    /// Invariant: empty while the index is inactive. Otherwise the length is a power of two, and at
    /// least half of the slots are vacant.
    slots: Vec<Slot>,
    len: usize,
}

impl TaskIndex {
    #[inline]
    pub fn is_active(&self) -> bool {
        !self.slots.is_empty()
    }

    /// Activates the index if that pays for a list of `len` tasks. Returns whether the caller must
    /// now insert them all. The index stays active until its last task is removed.
    #[inline]
    pub fn activate_for(&mut self, len: usize) -> bool {
        let is_needed = len > SCAN_MAX && !self.is_active();
        if is_needed {
            self.grow();
        }
        is_needed
    }

    #[inline]
    pub fn insert(&mut self, task: TaskId, position: usize) {
        if self.is_active() {
            self.insert_slot((task, position as u32));
        }
    }

    #[inline]
    pub fn remove(&mut self, task: TaskId, position: usize) {
        if self.is_active() {
            self.remove_slot((task, position as u32));
        }
    }

    /// Returns the first position of `task` at or after `from`. The index must be active.
    pub fn position(&self, task: TaskId, from: usize) -> Option<usize> {
        let slots = self.probe(self.home(task)).map(|index| self.slots[index]);
        let matches = slots.take_while(|slot| *slot != VACANT).filter(|(other, _)| *other == task);
        matches.map(|(_, position)| position as usize).filter(|position| *position >= from).min()
    }

    /// Returns the slot at which the search for `task` begins, by Fibonacci hashing.
    fn home(&self, task: TaskId) -> usize {
        const GOLDEN_RATIO: u32 = 0x9E37_79B9;
        (task.0.wrapping_mul(GOLDEN_RATIO) >> (u32::BITS - self.slots.len().ilog2())) as usize
    }

    /// Returns the indices of all slots, beginning at `start`.
    fn probe(&self, start: usize) -> impl Iterator<Item = usize> + use<> {
        let len = self.slots.len();
        (start..start + len).map(move |index| index & (len - 1))
    }

    fn grow(&mut self) {
        let slots = vec![VACANT; 2 * self.slots.len().max(2 * SCAN_MAX)];
        let old = std::mem::replace(self, Self { slots, len: 0 });
        for slot in old.slots.into_iter().filter(|slot| *slot != VACANT) {
            self.insert_slot(slot);
        }
    }

    #[inline(never)]
    fn insert_slot(&mut self, slot @ (task, _): Slot) {
        if 2 * self.len >= self.slots.len() {
            self.grow();
        }
        let vacant = self.probe(self.home(task)).find(|index| self.slots[*index] == VACANT);
        self.slots[vacant.expect("half of the slots are vacant")] = slot;
        self.len += 1;
    }

    #[inline(never)]
    fn remove_slot(&mut self, slot @ (task, _): Slot) {
        self.len -= 1;
        if self.len == 0 {
            return self.slots.clear();
        }
        let found = self.probe(self.home(task)).find(|index| self.slots[*index] == slot);
        let mut gap = found.expect("every task of the list is indexed");
        let mask = self.slots.len() - 1;
        // A search ends at a vacant slot, so the gap takes each later task whose search crosses it.
        for index in self.probe(gap + 1) {
            let later @ (task, _) = self.slots[index];
            if later == VACANT {
                break;
            }
            let distance_from = |start: usize| index.wrapping_sub(start) & mask;
            if distance_from(self.home(task)) >= distance_from(gap) {
                self.slots[gap] = later;
                gap = index;
            }
        }
        self.slots[gap] = VACANT;
    }
}
