//! The part of the search that runs on several threads: it takes steps, and changes nothing that is shared.

use super::OpenProperties;
use super::seen::Seen;
use super::tree::{Edge, Node, Tree, Walk};
use crate::Model;
use crate::fingerprint::mix;
use std::ops::Range;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::{panic, thread};

/// How many parents a thread takes at a time.
const CHUNK: usize = 128;
/// Slots of [`Worker::recent`]: 16 kB, which the first-level cache holds.
const RECENT_SLOTS: usize = 2048;

/// What all threads read while they expand a part of the tree's last level.
pub struct Batch<'a, M: Model> {
    pub model: &'a M,
    pub tree: &'a Tree<M>,
    pub seen: &'a Seen,
    pub open: OpenProperties,
}

/// What came of one chunk of parents.
#[derive(Default)]
pub struct Expansion {
    pub transitions: u64,
    /// Parents at which a path ends, with the `Eventually` properties that it still owes.
    pub ends: Vec<(usize, u64)>,
    pub candidates: Vec<Candidate>,
}

/// A node that no earlier batch has found.
pub struct Candidate {
    pub key: u64,
    pub fingerprint: u64,
    pub edge: Edge,
    /// The open properties that its state settles.
    pub settles: u64,
}

impl<M: Model> Batch<'_, M> {
    /// The expansions of `parents`, in their order.
    pub fn expand(&self, parents: Range<usize>, workers: &mut [Worker<M>]) -> impl Iterator<Item = Expansion> + use<M> {
        let taken = AtomicUsize::new(parents.start);
        let work = |worker: &mut Worker<M>| -> Vec<_> {
            let firsts = std::iter::repeat_with(|| taken.fetch_add(CHUNK, Ordering::Relaxed));
            let chunks = firsts.take_while(|first| *first < parents.end);
            chunks.map(|first| (first, worker.expand(self, first..parents.end.min(first + CHUNK)))).collect()
        };
        let (own, others) = workers.split_first_mut().expect("the caller's thread is a worker");
        let helpers = others.len().min(parents.len().div_ceil(CHUNK) - 1);
        let mut chunks = if helpers == 0 {
            work(own)
        } else {
            thread::scope(|scope| {
                // Where the host gives no thread, the others take its chunks.
                let spawn = |worker| thread::Builder::new().spawn_scoped(scope, move || work(worker)).ok();
                let threads: Vec<_> = others[..helpers].iter_mut().filter_map(spawn).collect();
                let mut chunks = work(own);
                for thread in threads {
                    chunks.extend(thread.join().unwrap_or_else(|cause| panic::resume_unwind(cause)));
                }
                chunks
            })
        };
        chunks.sort_unstable_by_key(|(first, _)| *first);
        chunks.into_iter().map(|(_, expansion)| expansion)
    }
}

/// What one thread keeps from batch to batch.
pub struct Worker<M: Model> {
    walk: Walk<M>,
    steps: Vec<M::Step>,
    /// Spread keys that this worker has met, each in the slot that its low bits name. Neighbours in a level share most
    /// successors, so this spares look-ups and candidates. A worker's chunks ascend: it never drops a first finding.
    recent: Vec<u64>,
}

impl<M: Model> Worker<M> {
    pub fn new() -> Self {
        // No key belongs in a slot that holds the complement of its place.
        Self { walk: Walk::new(), steps: Vec::new(), recent: (0..RECENT_SLOTS as u64).map(|slot| !slot).collect() }
    }

    /// Prepares for the next level.
    pub fn rewind(&mut self) {
        self.walk = Walk::new();
    }

    fn expand(&mut self, batch: &Batch<M>, parents: Range<usize>) -> Expansion {
        let Batch { model, tree, seen, open } = *batch;
        let mut expansion = Expansion::default();
        for parent in parents {
            let from = self.walk.to(model, tree, parent);
            let before = expansion.transitions;
            self.steps.clear();
            model.steps(&from.state, &mut self.steps);
            for (step, taken) in self.steps.iter().enumerate() {
                let Some(state) = model.next(&from.state, taken) else { continue };
                expansion.transitions += 1;
                let fingerprint = model.fingerprint(&state);
                let node = Node::new(model, state, from.owed);
                let key = node.key(fingerprint);
                let mark = mix(key);
                if std::mem::replace(&mut self.recent[mark as usize % RECENT_SLOTS], mark) != mark
                    && !seen.contains(key)
                {
                    let settles = open.settled_by(model, &node.state);
                    expansion.candidates.push(Candidate { key, fingerprint, edge: Edge { parent, step }, settles });
                }
            }
            if expansion.transitions == before && from.owed != 0 {
                expansion.ends.push((parent, from.owed));
            }
        }
        expansion
    }
}
