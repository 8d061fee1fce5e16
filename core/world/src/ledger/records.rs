//! The ledger's records of tasks: a queue whose copies share what neither has changed.
//!
//! A replica takes a snapshot after so many entries, however many tasks are open. Whole copies would make a run cost the square of
//! its load.

use super::command::{Record, UNKNOWN};
use std::hash::{Hash, Hasher};
use std::sync::Arc;
use switchyard_base::order::SliceQueue;

/// A copy pays for each chunk, and its first change to a chunk for each record in it.
const CHUNK: usize = 64;

#[derive(Clone, Debug, Default)]
pub(super) struct Records {
    chunks: SliceQueue<Arc<[Record; CHUNK]>>,
    /// Where the first record stands in the first chunk.
    start: usize,
    /// Invariant: the chunks reach to `start + len`, and hold [`UNKNOWN`] from there on.
    len: usize,
}

impl Records {
    #[inline]
    pub fn len(&self) -> usize {
        self.len
    }

    #[inline]
    pub fn get(&self, index: usize) -> Option<&Record> {
        let at = (index < self.len).then(|| self.start + index)?;
        Some(&self.chunks.get(at / CHUNK)?[at % CHUNK])
    }

    /// The record at an index; the queue grows to it with unknown ones.
    #[inline]
    pub fn entry(&mut self, index: usize) -> &mut Record {
        let at = self.start + index;
        self.len = self.len.max(index + 1);
        while self.chunks.len() <= at / CHUNK {
            self.add_chunk();
        }
        &mut Arc::make_mut(&mut self.chunks[at / CHUNK])[at % CHUNK]
    }

    #[cold]
    fn add_chunk(&mut self) {
        self.chunks.push(Arc::new([UNKNOWN; CHUNK]));
    }

    /// Removes the first record, which must exist.
    #[inline]
    pub fn remove_first(&mut self) {
        (self.start, self.len) = ((self.start + 1) % CHUNK, self.len - 1);
        if self.start == 0 {
            self.chunks.advance();
        }
    }

    pub fn iter(&self) -> impl Iterator<Item = &Record> {
        self.chunks.iter().flat_map(|chunk| chunk.iter()).skip(self.start).take(self.len)
    }
}

impl PartialEq for Records {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl Eq for Records {}

impl Hash for Records {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.len.hash(state);
        self.iter().for_each(|record| record.hash(state));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copy_keeps_its_records_and_shares_the_chunks_that_did_not_change() {
        let attempts = |records: &Records| records.iter().map(|record| record.attempt).collect::<Vec<_>>();
        let mut records = Records::default();
        (0..1_000).for_each(|index| records.entry(index).attempt = index as u32);
        (0..100).for_each(|_| records.remove_first());
        let copy = records.clone();
        records.entry(400).attempt = 7;
        assert_eq!(attempts(&copy), (100..1_000).collect::<Vec<_>>());
        assert_eq!([400, 899, 900].map(|index| records.get(index).map(|it| it.attempt)), [Some(7), Some(999), None]);
        let own = records.chunks.iter().zip(copy.chunks.iter()).filter(|(a, b)| !Arc::ptr_eq(a, b));
        assert_eq!(own.count(), 1);
    }
}
