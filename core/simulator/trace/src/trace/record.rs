//! An in-memory trace: the newest events, each with the candidates (such as nodes or tasks) that
//! its scheduling decision compared.
//!
//! Events are stored in chunks that are immutable once full, so clones of a trace share them. The
//! common history of a run's alternative timelines is therefore stored only once.

use super::{DecisionCandidate, Event, Sink};
use std::collections::VecDeque;
use std::sync::Arc;
use switchyard_base::clock::Time;
use switchyard_base::ids::Seq;

/// The number of events in a full chunk.
const CHUNK_LEN: usize = 2_048;

/// The newest events of a run, a bounded number of them.
#[derive(Clone, Debug)]
pub struct Trace {
    /// The full chunks, oldest first. Invariant: each has [`CHUNK_LEN`] events.
    full: VecDeque<Arc<Chunk>>,
    /// The newest events: fewer than [`CHUNK_LEN`].
    open: Chunk,
    /// The number of events at the front of the stored chunks that count as evicted.
    skipped: usize,
    capacity: usize,
}

/// A sequence of consecutive events, with their candidates.
#[derive(Clone, Debug, Default)]
struct Chunk {
    events: Vec<Event>,
    /// The end offset in `candidates` for each event.
    ends: Vec<u32>,
    candidates: Vec<DecisionCandidate>,
}

impl Chunk {
    fn candidates_of(&self, index: usize) -> &[DecisionCandidate] {
        let start = index.checked_sub(1).map_or(0, |before| self.ends[before]);
        &self.candidates[start as usize..self.ends[index] as usize]
    }

    fn truncate(&mut self, keep: usize) {
        self.events.truncate(keep);
        self.ends.truncate(keep);
        self.candidates.truncate(self.ends.last().map_or(0, |end| *end as usize));
    }

    /// Returns the chunk with its events removed and its allocations kept.
    fn emptied(mut self) -> Self {
        self.truncate(0);
        self
    }
}

impl Trace {
    /// Creates an empty trace that retains the newest `capacity` events.
    pub fn new(capacity: usize) -> Self {
        Self {
            full: VecDeque::new(),
            open: Chunk::default(),
            skipped: 0,
            capacity: capacity.max(1),
        }
    }

    /// Returns the sequence number of the oldest retained event.
    pub fn first_seq(&self) -> Seq {
        if self.is_empty() { Seq(0) } else { self.at(0).seq }
    }

    /// Returns the number of retained events.
    pub fn len(&self) -> usize {
        self.full.len() * CHUNK_LEN + self.open.events.len() - self.skipped
    }

    /// Returns whether the trace has no events.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the event with sequence number `seq`, if it is retained.
    pub fn get(&self, seq: Seq) -> Option<&Event> {
        self.index_of(seq).map(|index| self.at(index))
    }

    /// Returns the retained events, oldest first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Event> + ExactSizeIterator {
        self.since(Seq(0))
    }

    /// Returns the events from `seq` onwards, oldest first.
    pub fn since(&self, seq: Seq) -> impl DoubleEndedIterator<Item = &Event> + ExactSizeIterator {
        let skip = (seq.0.saturating_sub(self.first_seq().0) as usize).min(self.len());
        (skip..self.len()).map(|index| self.at(index))
    }

    /// Returns the events before `seq`, oldest first.
    pub fn until(&self, seq: Seq) -> impl DoubleEndedIterator<Item = &Event> + ExactSizeIterator {
        let take = (seq.0.saturating_sub(self.first_seq().0) as usize).min(self.len());
        (0..take).map(|index| self.at(index))
    }

    /// Returns the sequence number of the first retained event at or after `at`, or one past the
    /// last if there is none.
    pub fn first_seq_at_or_after(&self, at: Time) -> Seq {
        let mut low = 0;
        let mut high = self.len();
        while low < high {
            let middle = low + (high - low) / 2;
            if self.at(middle).at < at { low = middle + 1 } else { high = middle }
        }
        Seq(self.first_seq().0 + low as u64)
    }

    /// Returns the candidates that were compared for the decision in event `seq`, the chosen one
    /// first.
    pub fn candidates(&self, seq: Seq) -> impl Iterator<Item = &DecisionCandidate> {
        let found = self.index_of(seq).map(|index| {
            let (chunk, index) = self.chunk(index);
            chunk.candidates_of(index)
        });
        found.unwrap_or_default().iter()
    }

    /// Removes all events from `seq` onwards, so that a different continuation can be recorded.
    pub fn truncate(&mut self, seq: Seq) {
        let keep =
            (seq.0.saturating_sub(self.first_seq().0) as usize).min(self.len()) + self.skipped;
        let chunks = keep / CHUNK_LEN;
        let rest = keep % CHUNK_LEN;
        if chunks < self.full.len() {
            self.open = Arc::clone(&self.full[chunks]).as_ref().clone();
            self.full.truncate(chunks);
        }
        self.open.truncate(rest);
        if self.is_empty() {
            *self = Self::new(self.capacity);
        }
    }

    fn index_of(&self, seq: Seq) -> Option<usize> {
        let index = seq.0.checked_sub(self.first_seq().0)? as usize;
        (index < self.len()).then_some(index)
    }

    fn at(&self, index: usize) -> &Event {
        let (chunk, index) = self.chunk(index);
        &chunk.events[index]
    }

    /// Returns the chunk that holds the retained event at `index`, and the event's offset in that
    /// chunk.
    fn chunk(&self, index: usize) -> (&Chunk, usize) {
        let index = index + self.skipped;
        match self.full.get(index / CHUNK_LEN) {
            Some(chunk) => (chunk, index % CHUNK_LEN),
            None => (&self.open, index % CHUNK_LEN),
        }
    }

    /// Moves the open chunk to the full ones and starts a new one.
    #[cold]
    fn close_chunk(&mut self) {
        // The dropped chunk is reused unless a clone shares it.
        let evicted = if self.skipped >= CHUNK_LEN { self.full.pop_front() } else { None };
        if evicted.is_some() {
            self.skipped -= CHUNK_LEN;
        }
        let recycled = evicted.and_then(|chunk| Arc::try_unwrap(chunk).ok()).map(Chunk::emptied);
        let next_chunk = recycled.unwrap_or_else(|| Chunk {
            events: Vec::with_capacity(CHUNK_LEN.min(self.capacity)),
            ends: Vec::with_capacity(CHUNK_LEN.min(self.capacity)),
            candidates: Vec::new(),
        });
        self.full.push_back(Arc::new(std::mem::replace(&mut self.open, next_chunk)));
    }
}

impl Sink for Trace {
    #[inline]
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        if self.len() == self.capacity {
            self.skipped += 1;
        }
        self.open.events.push(event);
        self.open.candidates.extend_from_slice(candidates);
        self.open.ends.push(self.open.candidates.len() as u32);
        if self.open.events.len() == CHUNK_LEN {
            self.close_chunk();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::trace::{EventKind, Site};
    use switchyard_base::clock::Time;
    use switchyard_base::ids::{NodeId, TaskId};

    fn event(seq: u64) -> Event {
        let kind = EventKind::TaskSubmitted { task: TaskId(seq as u32) };
        Event { seq: Seq(seq), at: Time(seq), site: Site::Gateway, cause: None, kind }
    }

    /// Emits the events in `seqs`. Event n has n modulo 4 candidates.
    fn fill(trace: &mut Trace, seqs: std::ops::Range<u64>) {
        for seq in seqs {
            let candidates: Vec<_> = (0..seq % 4)
                .map(|score| DecisionCandidate::node(NodeId(9), score as i64))
                .collect();
            trace.emit(event(seq), &candidates);
        }
    }

    fn assert_holds(trace: &Trace, seqs: std::ops::Range<u64>) {
        assert_eq!(trace.len() as u64, seqs.end - seqs.start);
        assert!(trace.iter().map(|event| event.seq.0).eq(seqs.clone()), "{seqs:?}");
        assert!(trace.iter().rev().map(|event| event.seq.0).eq(seqs.clone().rev()));
        for seq in [seqs.start, (seqs.start + seqs.end) / 2, seqs.end - 1] {
            assert_eq!(trace.get(Seq(seq)), Some(&event(seq)));
            assert_eq!(trace.candidates(Seq(seq)).count() as u64, seq % 4, "{seq} of {seqs:?}");
        }
        assert_eq!(trace.get(Seq(seqs.end)), None);
        assert_eq!(seqs.start.checked_sub(1).and_then(|seq| trace.get(Seq(seq))), None);
        assert_eq!(trace.since(Seq(seqs.end - 3)).len(), 3);
    }

    #[test]
    fn the_newest_events_are_kept() {
        for capacity in [3, 100, CHUNK_LEN - 1, CHUNK_LEN, CHUNK_LEN + 1, 3 * CHUNK_LEN + 5] {
            let mut trace = Trace::new(capacity);
            for end in [3, CHUNK_LEN as u64, 5 * CHUNK_LEN as u64 + 7, 9 * CHUNK_LEN as u64] {
                let start = trace.iter().next_back().map_or(0, |event| event.seq.0 + 1);
                fill(&mut trace, start..end);
                assert_holds(&trace, end.saturating_sub(capacity as u64)..end);
            }
        }
    }

    #[test]
    fn truncating_a_trace_does_not_affect_its_clones() {
        let chunk = CHUNK_LEN as u64;
        let mut trace = Trace::new(4 * CHUNK_LEN);
        fill(&mut trace, 0..6 * chunk + 50);
        let old = trace.clone();
        let first = trace.first_seq().0;
        for cut in [6 * chunk + 20, 6 * chunk, 4 * chunk + 11, 3 * chunk, first + 5] {
            trace.truncate(Seq(cut));
            assert_holds(&trace, first..cut);
        }
        fill(&mut trace, first + 5..first + 5 + 2 * chunk);
        assert_holds(&trace, first..first + 5 + 2 * chunk);
        assert_holds(&old, first..6 * chunk + 50);
        trace.truncate(Seq(0));
        assert!(trace.is_empty());
        assert!(trace.first_seq() == Seq(0));
        fill(&mut trace, 0..10);
        assert_holds(&trace, 0..10);
    }
}
