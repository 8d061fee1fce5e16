//! Splits the walks of a test into batches, which any number of workers can take.
//!
//! A batch's result depends only on its walks, and the verdict is that of the first batch that
//! fails. So the verdict does not depend on the number of workers, or on the order of their answers.
//! A broken rule of speed decides it only if no batch breaks another rule.

use crate::Stage;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::ops::Range;
use switchyard_text::{Text, text};

/// The number of random walks in a full test.
pub const WALKS_PER_TEST: u32 = 3_000;
/// The number of walks after which a test has a provisional verdict. They find nearly all bugs.
pub const PROVISIONAL_WALKS: u32 = 300;
const WALKS_PER_BATCH: u32 = 25;

/// A part of a test.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Batch {
    /// The stage that is tested.
    pub stage: Stage,
    /// The numbers of the walks, which are their seeds.
    pub walks: Range<u32>,
    /// The number of walks in the whole test. After a failure, later walks may give a shorter one.
    pub total_walks: u32,
    /// Whether a broken rule of speed is reported.
    pub checks_speed: bool,
}

/// The result of a [`Batch`]. `F` is the form in which its worker reports a failure.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum BatchResult<F> {
    /// All walks were taken.
    Finished {
        /// The number of their events.
        events: u64,
        /// The harmless departures from the paper that they showed.
        remarks: Vec<Remark>,
        /// The first broken rule of speed.
        slow: Option<F>,
    },
    /// A walk broke another rule, or the program gave no answer.
    Failed(F),
}

/// A departure from the paper that breaks no rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Remark {
    /// A node's `commitIndex` fell without a restart.
    CommitIndexFalls,
    /// A leader's `matchIndex` fell within its term.
    MatchIndexFalls,
}

/// The verdict of a [`SplitSearch`], or as much of it as is known.
#[derive(Debug, PartialEq)]
pub enum SearchState<'a, F> {
    /// Fewer than [`PROVISIONAL_WALKS`] walks have passed.
    Open,
    /// The first walks have broken no rule, or only this rule of speed. The search goes on.
    Provisional(Option<&'a F>),
    /// No walk broke a rule.
    Passed,
    /// The test has failed.
    Failed(&'a F),
}

/// A test whose batches are handed out in order, and may be answered in any order.
pub struct SplitSearch<F> {
    stage: Stage,
    total_walks: u32,
    checks_speed: bool,
    /// The first walk that has not been handed out.
    next_walk: u32,
    /// The number of walks from the first on whose results have been counted.
    counted_walks: u32,
    /// The results that wait for an earlier one, by their first walk.
    waiting: BTreeMap<u32, BatchResult<F>>,
    events: u64,
    remarks: Vec<Remark>,
    slow: Option<F>,
    failure: Option<F>,
}

impl<F> SplitSearch<F> {
    /// Creates a test of `stage` with this number of `walks`.
    pub fn new(stage: Stage, walks: u32, checks_speed: bool) -> Self {
        Self {
            stage,
            total_walks: walks,
            checks_speed,
            next_walk: 0,
            counted_walks: 0,
            waiting: BTreeMap::new(),
            events: 0,
            remarks: Vec::new(),
            slow: None,
            failure: None,
        }
    }

    /// Returns whether [`Self::next_batch`] has a batch now. Most tests fail in their first batch,
    /// so no other is handed out until that one has passed.
    pub fn has_batch(&self) -> bool {
        let is_failed = |result: &BatchResult<F>| matches!(result, BatchResult::Failed(_));
        self.next_walk < self.total_walks
            && (self.next_walk == 0 || self.counted_walks > 0)
            && self.failure.is_none()
            && !self.waiting.values().any(is_failed)
    }

    /// Hands out the next batch, if there is one now.
    pub fn next_batch(&mut self) -> Option<Batch> {
        if !self.has_batch() {
            return None;
        }

        let walks = self.next_walk..self.end_of_batch(self.next_walk);
        self.next_walk = walks.end;
        let checks_speed = self.checks_speed && self.slow.is_none();
        Some(Batch { stage: self.stage, walks, total_walks: self.total_walks, checks_speed })
    }

    /// Takes the `result` of `batch`.
    pub fn receive(&mut self, batch: &Batch, result: BatchResult<F>) {
        self.waiting.insert(batch.walks.start, result);
        while self.failure.is_none()
            && let Some(result) = self.waiting.remove(&self.counted_walks)
        {
            match result {
                BatchResult::Failed(failure) => self.failure = Some(failure),
                BatchResult::Finished { events, remarks, slow } => {
                    self.counted_walks = self.end_of_batch(self.counted_walks);
                    self.events += events;
                    self.slow = self.slow.take().or(slow);
                    for remark in remarks {
                        if !self.remarks.contains(&remark) {
                            self.remarks.push(remark);
                        }
                    }
                }
            }
        }
    }

    /// Returns what is known of the verdict.
    pub fn state(&self) -> SearchState<'_, F> {
        if let Some(failure) = &self.failure {
            SearchState::Failed(failure)
        } else if self.counted_walks == self.total_walks {
            self.slow.as_ref().map_or(SearchState::Passed, SearchState::Failed)
        } else if self.counted_walks >= PROVISIONAL_WALKS {
            SearchState::Provisional(self.slow.as_ref())
        } else {
            SearchState::Open
        }
    }

    /// Returns the number of walks from the first on that are finished.
    pub fn walks(&self) -> u32 {
        self.counted_walks
    }

    /// Returns the number of events in those walks.
    pub fn events(&self) -> u64 {
        self.events
    }

    /// Returns the remarks on those walks.
    pub fn remarks(&self) -> &[Remark] {
        &self.remarks
    }

    fn end_of_batch(&self, first_walk: u32) -> u32 {
        first_walk.saturating_add(WALKS_PER_BATCH).min(self.total_walks)
    }
}

impl<F> BatchResult<F> {
    /// Converts the failure, if there is one.
    pub fn map<G>(self, convert: impl FnOnce(F) -> G) -> BatchResult<G> {
        match self {
            Self::Failed(failure) => BatchResult::Failed(convert(failure)),
            Self::Finished { events, remarks, slow } => {
                BatchResult::Finished { events, remarks, slow: slow.map(convert) }
            }
        }
    }
}

impl Remark {
    /// Describes the remark in two sentences.
    pub fn describe(self) -> Text {
        let field = match self {
            Self::CommitIndexFalls => "commitIndex",
            Self::MatchIndexFalls => "matchIndex",
        };
        text!(
            "Your {field} falls when a message is late. That is harmless here, but by figure 2 it only rises.",
            "消息迟到时，你的 {field} 会减小。这在这里无害，但按照图 2，它只增不减。"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Runs a test of 400 walks on `workers` workers, of which the last to start answers first.
    fn verdict(workers: usize, slow_walks: &[u32], failing_walks: &[u32]) -> Result<u64, u32> {
        let mut search = SplitSearch::new(Stage::Election, 400, true);
        let mut running = Vec::new();
        loop {
            match search.state() {
                SearchState::Passed => return Ok(search.events()),
                SearchState::Failed(walk) => return Err(*walk),
                _ => {}
            }
            while running.len() < workers
                && let Some(batch) = search.next_batch()
            {
                running.push(batch);
            }

            let batch = running.pop().unwrap();
            let first_of =
                |walks: &[u32]| walks.iter().copied().find(|it| batch.walks.contains(it));
            let slow = if batch.checks_speed { first_of(slow_walks) } else { None };
            let events = batch.walks.len() as u64;
            let finished = BatchResult::Finished { events, remarks: Vec::new(), slow };
            search.receive(&batch, first_of(failing_walks).map_or(finished, BatchResult::Failed));
        }
    }

    #[test]
    fn the_verdict_does_not_depend_on_the_number_of_workers() {
        for workers in [1, 2, 3, 64] {
            assert_eq!(verdict(workers, &[], &[]), Ok(400));
            assert_eq!(verdict(workers, &[], &[60, 90, 399]), Err(60));
            assert_eq!(verdict(workers, &[30, 70, 399], &[]), Err(30));
            assert_eq!(verdict(workers, &[0, 30], &[399]), Err(399));
        }
    }

    #[test]
    fn a_verdict_is_provisional_after_the_first_walks() {
        let mut search = SplitSearch::<()>::new(Stage::Election, WALKS_PER_TEST, true);
        while search.state() == SearchState::Open {
            let batch = search.next_batch().unwrap();
            search
                .receive(&batch, BatchResult::Finished { events: 1, remarks: vec![], slow: None });
        }
        assert_eq!(search.state(), SearchState::Provisional(None));
        assert_eq!(search.walks(), PROVISIONAL_WALKS);
    }
}
