//! Incremental search for events of one kind in a growing trace. Each scan reads only new events.

use crate::frame::Frame;
use std::collections::VecDeque;
use switchyard_api::ids::Seq;
use switchyard_api::trace::Event;

/// The events of one branch (alternative timeline of a run) that match a predicate.
#[derive(Default)]
pub struct EventScan {
    /// The run's ID and its trace's revision, which changes when the trace changes other than by
    /// appending.
    cache_key: Option<(u32, u64)>,
    /// The sequence number of the first event that has not been read.
    next: Seq,
    found: VecDeque<Seq>,
}

impl EventScan {
    /// Discards all matches. Call this when the predicate changes.
    pub fn restart(&mut self) {
        *self = Self::default();
    }

    /// Reads the new events of the trace and records those for which `matches` is true.
    pub fn update(&mut self, frame: &Frame, matches: impl Fn(&Event) -> bool) {
        let cache_key = Some((frame.run_id, frame.revision));
        if self.cache_key != cache_key {
            *self = Self { cache_key, ..Self::default() };
        }
        let session = frame.session();
        let trace = session.trace();
        for event in trace.since(self.next) {
            if matches(event) {
                self.found.push_back(event.seq);
            }
            self.next = Seq(event.seq.0 + 1);
        }
        while self.found.front().is_some_and(|seq| *seq < trace.first_seq()) {
            self.found.pop_front();
        }
    }

    /// Returns the number of matches.
    pub fn len(&self) -> usize {
        self.found.len()
    }

    /// Returns whether there are no matches.
    pub fn is_empty(&self) -> bool {
        self.found.is_empty()
    }

    /// Returns the number of matches before the event `next`.
    pub fn count_before(&self, next: Seq) -> usize {
        self.found.partition_point(|seq| *seq < next)
    }

    /// Returns the matches with indexes in `range`, oldest first.
    pub fn range(
        &self,
        range: std::ops::Range<usize>,
    ) -> impl DoubleEndedIterator<Item = Seq> + '_ {
        let end = range.end.min(self.found.len());
        self.found.range(range.start.min(end)..end).copied()
    }
}
