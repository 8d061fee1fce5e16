//! A 4-ary heap, which has half the depth of a binary one and keeps siblings on neighbouring cache
//! lines.

#[derive(Clone, Copy, Debug)]
pub(super) struct Entry<T> {
    /// The time at which the entry is due.
    pub at: u64,
    /// The tie-breaker among entries of the same time; the lowest comes first.
    pub order: u64,
    pub item: T,
}

impl<T> Entry<T> {
    #[inline]
    pub fn is_before(&self, other: &Self) -> bool {
        // A single 128-bit comparison avoids a branch, which would be unpredictable between
        // siblings.
        let key = |entry: &Self| u128::from(entry.at) << 64 | u128::from(entry.order);
        key(self) < key(other)
    }
}

/// A 4-ary min-heap. Invariant: no entry is before its parent, which is at (index − 1) / 4.
#[derive(Clone, Debug)]
pub(super) struct Heap<T>(Vec<Entry<T>>);

impl<T: Copy> Heap<T> {
    pub const EMPTY: Self = Self(Vec::new());

    #[inline]
    pub fn len(&self) -> usize {
        self.0.len()
    }

    #[inline]
    pub fn top(&self) -> Option<&Entry<T>> {
        self.0.first()
    }

    #[inline]
    pub fn insert(&mut self, entry: Entry<T>) {
        self.0.push(entry);
        self.sift_up(self.0.len() - 1, entry);
    }

    /// Removes and returns the earliest entry. Panics if the heap is empty.
    #[inline]
    pub fn remove_top(&mut self) -> Entry<T> {
        let last = self.0.pop().expect("the heap has a top");
        let Some(&top) = self.0.first() else { return last };
        self.sift_down(0, last);
        top
    }

    /// Replaces the earliest entry with `entry`. Panics if the heap is empty.
    #[inline]
    pub fn replace_top(&mut self, entry: Entry<T>) {
        self.sift_down(0, entry);
    }

    pub fn retain(&mut self, is_wanted: impl FnMut(&Entry<T>) -> bool) {
        self.0.retain(is_wanted);
        for index in (0..self.0.len().div_ceil(4)).rev() {
            self.sift_down(index, self.0[index]);
        }
    }

    #[inline]
    fn sift_up(&mut self, mut index: usize, entry: Entry<T>) {
        while index > 0 {
            let parent = (index - 1) / 4;
            if !entry.is_before(&self.0[parent]) {
                break;
            }
            self.0[index] = self.0[parent];
            index = parent;
        }
        self.0[index] = entry;
    }

    #[inline]
    fn sift_down(&mut self, mut index: usize, entry: Entry<T>) {
        let heap = &mut self.0[..];
        loop {
            let first = index * 4 + 1;
            let (child, child_entry) = match heap.get(first..) {
                Some([a, b, c, d, ..]) => earlier(
                    earlier((first, a), (first + 1, b)),
                    earlier((first + 2, c), (first + 3, d)),
                ),
                Some([a, b, c]) => earlier(earlier((first, a), (first + 1, b)), (first + 2, c)),
                Some([a, b]) => earlier((first, a), (first + 1, b)),
                Some([a]) => (first, a),
                _ => break,
            };
            if !child_entry.is_before(&entry) {
                break;
            }
            heap[index] = *child_entry;
            index = child;
        }
        heap[index] = entry;
    }
}

/// Returns the earlier of two `(index, entry)` pairs.
#[inline]
fn earlier<'a, T>(
    left: (usize, &'a Entry<T>),
    right: (usize, &'a Entry<T>),
) -> (usize, &'a Entry<T>) {
    std::hint::select_unpredictable(right.1.is_before(left.1), right, left)
}
