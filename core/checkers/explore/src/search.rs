//! Breadth-first search that keeps about ten bytes of each state, however large states are.
//!
//! Only a state's fingerprint is stored in [`FingerprintSet`], and its parent and step in the
//! [`Tree`]. The frontier is not stored: its states are recomputed from the tree when they are
//! expanded.
//!
//! A level is expanded in batches. Threads divide a batch among themselves and only read shared
//! data. The caller's thread then inserts their results, ordered by parent and step. A
//! single-threaded search uses the same order, so the report is the same.

mod worker;
mod tree;
mod fingerprint_set;

use crate::{
    Expect, Model, PROPERTIES_MAX, Progress, PropertyResult, Report, SearchLimits, set_bit_indices,
};
use fingerprint_set::FingerprintSet;
use std::ops::Range;
use tree::{Level, Node, Position, Tree};
use worker::{Batch, CandidateNode, Expansion, Worker};

const THREADS_MAX: usize = 64;
/// The ratio of visited states to batch size, between `BATCH_MIN` and `BATCH_MAX`.
const BATCH_DIVISOR: u64 = 128;
const BATCH_MIN: u64 = 2048;
const BATCH_MAX: u64 = 8192;

/// Visits the states of `model` in the order of their distance from the start.
///
/// Ends after the level in which an `Always` or `Eventually` property is first refuted. `progress`
/// is called on the caller's thread before each batch of at most 8,192 states, and returns false to
/// cancel.
///
/// # Panics
///
/// Panics if the model has more than [`PROPERTIES_MAX`] properties or is not deterministic.
pub fn explore<M: Model>(
    model: &M,
    limits: &SearchLimits,
    progress: &mut dyn FnMut(Progress) -> bool,
) -> Report<M::Step> {
    let properties = model.properties();
    assert!(properties.len() <= PROPERTIES_MAX, "a model has at most {PROPERTIES_MAX} properties");
    let property_mask = |expect| {
        (0..properties.len())
            .filter(|index| properties[*index].expect == expect)
            .map(|index| 1 << index)
            .sum()
    };
    let undecided = UndecidedProperties {
        always: property_mask(Expect::Always),
        sometimes: property_mask(Expect::Sometimes),
    };
    let start = Node::new(model, model.start(), property_mask(Expect::Eventually));
    let mut search = Search {
        model,
        limits,
        undecided,
        seen: FingerprintSet::new(),
        // `unmet` is the bitset of the `Eventually` properties that have not held yet.
        distinct: (start.unmet != 0).then(FingerprintSet::new),
        tree: Tree::new(start.clone()),
        counts: Progress::default(),
        found: vec![None; properties.len()],
        refuted: false,
    };
    search.admit_start(&start);
    let complete = search.run(progress).is_ok();

    let Progress { states, transitions, depth } = search.counts;
    let paths = search
        .found
        .iter()
        .map(|position| position.map(|position| search.tree.path(model, position)));
    let findings = properties
        .into_iter()
        .zip(paths)
        .map(|(property, path)| PropertyResult { property, path })
        .collect();
    Report { states, transitions, depth, complete, findings }
}

/// Bitsets of the undecided properties that a single state can prove or refute.
#[derive(Clone, Copy)]
struct UndecidedProperties {
    always: u64,
    sometimes: u64,
}

impl UndecidedProperties {
    /// Returns the bitset of the undecided properties that `state` proves or refutes.
    fn decided_by<M: Model>(self, model: &M, state: &M::State) -> u64 {
        let settles =
            |index: &usize| model.holds(*index, state) == (self.sometimes >> index & 1 == 1);
        set_bit_indices(self.always | self.sometimes).filter(settles).map(|index| 1 << index).sum()
    }
}

/// The search ended before it had visited everything.
struct Stopped;

struct Search<'a, M: Model> {
    model: &'a M,
    limits: &'a SearchLimits,
    undecided: UndecidedProperties,
    /// The keys of the tree's nodes.
    seen: FingerprintSet,
    /// The fingerprints of the nodes' states. Present only if `Eventually` properties can give one
    /// state several nodes.
    distinct: Option<FingerprintSet>,
    tree: Tree<M>,
    counts: Progress,
    /// The first node that proved or refuted each property.
    found: Vec<Option<Position>>,
    /// Whether any property has a counterexample.
    refuted: bool,
}

impl<M: Model> Search<'_, M> {
    fn admit_start(&mut self, start: &Node<M>) {
        let fingerprint = self.model.fingerprint(&start.state);
        self.seen.insert(start.key(fingerprint));
        if let Some(distinct) = &mut self.distinct {
            distinct.insert(fingerprint);
        }
        self.counts.states = 1;
        self.record_witness(
            self.undecided.decided_by(self.model, &start.state),
            Position { depth: 0, index: 0 },
        );
    }

    fn run(&mut self, progress: &mut dyn FnMut(Progress) -> bool) -> Result<(), Stopped> {
        let mut workers: Vec<_> =
            (0..self.limits.threads.clamp(1, THREADS_MAX)).map(|_| Worker::new()).collect();
        while !self.refuted {
            if self.tree.frontier_size() == 0 {
                return Ok(());
            }
            let mut level = Level::default();
            let outcome = self.expand_level(&mut workers, &mut level, progress);
            self.tree.push(level);
            outcome?;
            self.tree.cache_frontier_if_small(self.model);
        }
        Err(Stopped)
    }

    fn expand_level(
        &mut self,
        workers: &mut [Worker<M>],
        level: &mut Level,
        progress: &mut dyn FnMut(Progress) -> bool,
    ) -> Result<(), Stopped> {
        // The last level within the limit is expanded too, to learn whether anything lies beyond
        // and which paths end.
        let is_last = self.limits.depth.is_some_and(|limit| self.tree.depth() >= limit as usize);
        let mut has_more = false;
        let mut parents = 0..0;
        for worker in workers.iter_mut() {
            worker.start_level();
        }

        while parents.end < self.tree.frontier_size() {
            if !progress(self.counts) || (has_more && self.distinct.is_none()) {
                return Err(Stopped);
            }

            parents = self.batch_from(parents.end);
            let batch = Batch {
                model: self.model,
                tree: &self.tree,
                seen: &self.seen,
                undecided: self.undecided,
            };
            for Expansion { transitions, terminal_nodes, candidates } in
                batch.expand(parents.clone(), workers)
            {
                for (index, unmet_properties) in terminal_nodes {
                    self.record_witness(
                        unmet_properties,
                        Position { depth: self.tree.depth(), index },
                    );
                }
                if is_last {
                    has_more |= !candidates.is_empty();
                } else {
                    self.counts.transitions += transitions;
                    candidates.iter().try_for_each(|candidate| self.admit(candidate, level))?;
                }
            }
        }

        if has_more { Err(Stopped) } else { Ok(()) }
    }

    /// Returns the parent indices of the batch that starts at `first`. Batches grow with the
    /// search, so that threads synchronise less often while candidates stay a small share of the
    /// memory.
    fn batch_from(&self, first: usize) -> Range<usize> {
        let size = (self.counts.states / BATCH_DIVISOR).clamp(BATCH_MIN, BATCH_MAX) as usize;
        first..self.tree.frontier_size().min(first + size)
    }

    fn admit(&mut self, candidate: &CandidateNode, level: &mut Level) -> Result<(), Stopped> {
        let &CandidateNode { key, fingerprint, edge, decided_properties } = candidate;
        if self.counts.states >= self.limits.states
            && !self.distinct.as_ref().unwrap_or(&self.seen).contains(fingerprint)
        {
            return Err(Stopped);
        }
        if self.seen.insert(key) {
            let position = Position { depth: self.tree.depth() + 1, index: level.width() };
            level.push(edge);
            self.record_witness(decided_properties, position);
            if self.distinct.as_mut().is_none_or(|distinct| distinct.insert(fingerprint)) {
                self.counts.states += 1;
                self.counts.depth = u32::try_from(position.depth).unwrap_or(u32::MAX);
            }
        }
        Ok(())
    }

    /// Records the node at `position` as the example or counterexample of each undecided property
    /// in the bitset `properties`.
    fn record_witness(&mut self, properties: u64, position: Position) {
        for index in set_bit_indices(properties) {
            if self.found[index].is_none() {
                self.found[index] = Some(position);
                self.refuted |= self.undecided.sometimes >> index & 1 == 0;
                self.undecided.always &= !(1 << index);
                self.undecided.sometimes &= !(1 << index);
            }
        }
    }
}
