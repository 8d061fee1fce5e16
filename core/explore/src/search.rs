//! Breadth-first search that keeps about ten bytes of each state, however large states are.
//!
//! A state leaves its fingerprint in [`Seen`], and its parent and step in the [`Tree`]. The frontier is not stored: its
//! states are made again from the tree when their turn comes.
//!
//! A level is expanded in batches. Threads share a batch out and only read; then the caller's thread admits what they
//! found in the order of parents and steps. That is the order of a search on one thread, so the report is the same.

mod worker;
mod tree;
mod seen;

use crate::{Expect, Finding, Limits, Model, PROPERTIES_MAX, Progress, Report, set_bits};
use seen::Seen;
use std::ops::Range;
use tree::{Level, Node, Place, Tree};
use worker::{Batch, Candidate, Expansion, Worker};

const THREADS_MAX: usize = 64;

/// Visits the states of `model` in the order of their distance from the start.
///
/// Ends after the level in which an `Always` or `Eventually` property is first refuted. `progress` is called on the
/// caller's thread before each batch of at most 8,192 states, and returns false to cancel.
///
/// # Panics
///
/// If the model has more than [`PROPERTIES_MAX`] properties, or answers one question in two ways.
pub fn explore<M: Model>(model: &M, limits: &Limits, progress: &mut dyn FnMut(Progress) -> bool) -> Report<M::Step> {
    let properties = model.properties();
    assert!(properties.len() <= PROPERTIES_MAX, "a model has at most {PROPERTIES_MAX} properties");
    let those = |expect| (0..properties.len()).filter(|at| properties[*at].expect == expect).map(|at| 1 << at).sum();
    let open = OpenProperties { always: those(Expect::Always), sometimes: those(Expect::Sometimes) };
    let start = Node::new(model, model.start(), those(Expect::Eventually));
    let mut search = Search {
        model,
        limits,
        open,
        seen: Seen::new(),
        distinct: (start.owed != 0).then(Seen::new),
        tree: Tree::new(start.clone()),
        counts: Progress::default(),
        found: vec![None; properties.len()],
        refuted: false,
    };
    search.admit_start(&start);
    let complete = search.run(progress).is_ok();

    let Progress { states, transitions, depth } = search.counts;
    let paths = search.found.iter().map(|place| place.map(|place| search.tree.path(model, place)));
    let findings = properties.into_iter().zip(paths).map(|(property, path)| Finding { property, path }).collect();
    Report { states, transitions, depth, complete, findings }
}

/// The properties that one state can settle and none has settled yet, a bit for each.
#[derive(Clone, Copy)]
struct OpenProperties {
    always: u64,
    sometimes: u64,
}

impl OpenProperties {
    fn settled_by<M: Model>(self, model: &M, state: &M::State) -> u64 {
        let settles = |at: &usize| model.holds(*at, state) == (self.sometimes >> at & 1 == 1);
        set_bits(self.always | self.sometimes).filter(settles).map(|at| 1 << at).sum()
    }
}

/// The search ended before it had visited everything.
struct Stopped;

struct Search<'a, M: Model> {
    model: &'a M,
    limits: &'a Limits,
    open: OpenProperties,
    /// The keys of the tree's nodes.
    seen: Seen,
    /// The fingerprints of their states, where `Eventually` properties can make several nodes of one state.
    distinct: Option<Seen>,
    tree: Tree<M>,
    counts: Progress,
    /// For each property, the first node that settled it.
    found: Vec<Option<Place>>,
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
        self.settle(self.open.settled_by(self.model, &start.state), Place { depth: 0, index: 0 });
    }

    fn run(&mut self, progress: &mut dyn FnMut(Progress) -> bool) -> Result<(), Stopped> {
        let mut workers: Vec<_> = (0..self.limits.threads.clamp(1, THREADS_MAX)).map(|_| Worker::new()).collect();
        while !self.refuted {
            if self.tree.width() == 0 {
                return Ok(());
            }
            let mut level = Level::default();
            let outcome = self.expand_level(&mut workers, &mut level, progress);
            self.tree.push(level);
            outcome?;
            self.tree.keep_if_narrow(self.model);
        }
        Err(Stopped)
    }

    fn expand_level(
        &mut self,
        workers: &mut [Worker<M>],
        level: &mut Level,
        progress: &mut dyn FnMut(Progress) -> bool,
    ) -> Result<(), Stopped> {
        // The last level within the limit is expanded too, to learn whether anything lies beyond and which paths end.
        let is_last = self.limits.depth.is_some_and(|limit| self.tree.depth() >= limit as usize);
        let mut has_more = false;
        let mut parents = 0..0;
        workers.iter_mut().for_each(Worker::rewind);
        while parents.end < self.tree.width() {
            if !progress(self.counts) || (has_more && self.distinct.is_none()) {
                return Err(Stopped);
            }
            parents = self.batch_from(parents.end);
            let batch = Batch { model: self.model, tree: &self.tree, seen: &self.seen, open: self.open };
            for Expansion { transitions, ends, candidates } in batch.expand(parents.clone(), workers) {
                for (index, owed) in ends {
                    self.settle(owed, Place { depth: self.tree.depth(), index });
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

    /// Batches grow with the search: threads meet less often, and candidates stay a small share of the memory.
    fn batch_from(&self, first: usize) -> Range<usize> {
        let size = (self.counts.states / 128).clamp(2048, 8192) as usize;
        first..self.tree.width().min(first + size)
    }

    fn admit(&mut self, candidate: &Candidate, level: &mut Level) -> Result<(), Stopped> {
        let &Candidate { key, fingerprint, edge, settles } = candidate;
        if self.counts.states >= self.limits.states
            && !self.distinct.as_ref().unwrap_or(&self.seen).contains(fingerprint)
        {
            return Err(Stopped);
        }
        if self.seen.insert(key) {
            let place = Place { depth: self.tree.depth() + 1, index: level.width() };
            level.push(edge);
            self.settle(settles, place);
            if self.distinct.as_mut().is_none_or(|distinct| distinct.insert(fingerprint)) {
                self.counts.states += 1;
                self.counts.depth = u32::try_from(place.depth).unwrap_or(u32::MAX);
            }
        }
        Ok(())
    }

    fn settle(&mut self, properties: u64, place: Place) {
        for at in set_bits(properties) {
            if self.found[at].is_none() {
                self.found[at] = Some(place);
                self.refuted |= self.open.sometimes >> at & 1 == 0;
                self.open.always &= !(1 << at);
                self.open.sometimes &= !(1 << at);
            }
        }
    }
}
