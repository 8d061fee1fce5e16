//! The part of the model checker's breadth-first search that runs on several threads: it computes
//! successor states, and changes nothing that is shared.

use super::UndecidedProperties;
use super::fingerprint_set::FingerprintSet;
use super::tree::{Edge, FrontierWalk, Node, Tree};
use crate::Model;
use crate::fingerprint::splitmix64;
use std::ops::Range;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::{panic, thread};

/// The number of parents that a thread claims at a time.
const CHUNK: usize = 128;
/// Slots of [`Worker::recent`]: 16 kB, which the first-level cache holds.
const RECENT_SLOTS: usize = 2048;

/// The shared, read-only data of the threads that expand part of the tree's last level.
pub struct Batch<'a, M: Model> {
    pub model: &'a M,
    pub tree: &'a Tree<M>,
    pub seen: &'a FingerprintSet,
    pub undecided: UndecidedProperties,
}

/// The result of expanding one chunk of parents.
#[derive(Default)]
pub struct Expansion {
    pub transitions: u64,
    /// The indices of parents at which a path ends, each with the bitset of its unmet `Eventually`
    /// properties.
    pub terminal_nodes: Vec<(usize, u64)>,
    pub candidates: Vec<CandidateNode>,
}

/// A node that no earlier batch has found.
pub struct CandidateNode {
    /// The deduplication key, which covers the state and its unmet `Eventually` properties.
    pub key: u64,
    /// The hash of the state alone.
    pub fingerprint: u64,
    pub edge: Edge,
    /// A bitset of the undecided properties that the node's state proves or refutes.
    pub decided_properties: u64,
}

impl<M: Model> Batch<'_, M> {
    /// Expands `parents` in parallel and returns the results in parent order.
    pub fn expand(
        &self,
        parents: Range<usize>,
        workers: &mut [Worker<M>],
    ) -> impl Iterator<Item = Expansion> + use<M> {
        let next_parent = AtomicUsize::new(parents.start);
        let work = |worker: &mut Worker<M>| -> Vec<_> {
            let chunk_starts =
                std::iter::repeat_with(|| next_parent.fetch_add(CHUNK, Ordering::Relaxed));
            let chunks = chunk_starts.take_while(|first| *first < parents.end);
            chunks
                .map(|first| (first, worker.expand(self, first..parents.end.min(first + CHUNK))))
                .collect()
        };

        let (local_worker, others) =
            workers.split_first_mut().expect("the caller's thread is a worker");
        let helpers = others.len().min(parents.len().div_ceil(CHUNK) - 1);
        let mut chunks = if helpers == 0 {
            work(local_worker)
        } else {
            thread::scope(|scope| {
                // If a thread cannot be spawned, the other threads take its chunks.
                let spawn =
                    |worker| thread::Builder::new().spawn_scoped(scope, move || work(worker)).ok();
                let threads: Vec<_> = others[..helpers].iter_mut().filter_map(spawn).collect();
                let mut chunks = work(local_worker);
                for thread in threads {
                    chunks
                        .extend(thread.join().unwrap_or_else(|cause| panic::resume_unwind(cause)));
                }
                chunks
            })
        };

        // The results must not depend on which thread took which chunk.
        chunks.sort_unstable_by_key(|(first, _)| *first);
        chunks.into_iter().map(|(_, expansion)| expansion)
    }
}

/// The state that one thread keeps between batches.
pub struct Worker<M: Model> {
    /// A cursor that rebuilds the states of the tree's last level, from left to right.
    walk: FrontierWalk<M>,
    steps: Vec<M::Step>,
    /// A direct-mapped cache of the mixed keys that this worker has seen, indexed by their low
    /// bits. Neighbours in a level share most successors, so the cache saves look-ups and
    /// candidates. A worker's chunks ascend, so the first occurrence of a node is never dropped.
    recent: Vec<u64>,
}

impl<M: Model> Worker<M> {
    pub fn new() -> Self {
        // Each slot starts with the complement of its index, which cannot equal a key that maps to
        // that slot.
        Self {
            walk: FrontierWalk::new(),
            steps: Vec::new(),
            recent: (0..RECENT_SLOTS as u64).map(|slot| !slot).collect(),
        }
    }

    /// Prepares for the next level.
    pub fn start_level(&mut self) {
        self.walk = FrontierWalk::new();
    }

    fn expand(&mut self, batch: &Batch<M>, parents: Range<usize>) -> Expansion {
        let Batch { model, tree, seen, undecided } = *batch;
        let mut expansion = Expansion::default();
        for parent in parents {
            let from = self.walk.advance_to(model, tree, parent);
            let before = expansion.transitions;
            self.steps.clear();
            model.steps(&from.state, &mut self.steps);

            for (step_index, transition) in self.steps.iter().enumerate() {
                let Some(state) = model.next(&from.state, transition) else { continue };
                expansion.transitions += 1;
                let fingerprint = model.fingerprint(&state);
                let node = Node::new(model, state, from.unmet);
                let key = node.key(fingerprint);

                let mixed_key = splitmix64(key);
                let slot = &mut self.recent[mixed_key as usize % RECENT_SLOTS];
                let is_recent = std::mem::replace(slot, mixed_key) == mixed_key;
                if !is_recent && !seen.contains(key) {
                    let decided_properties = undecided.decided_by(model, &node.state);
                    expansion.candidates.push(CandidateNode {
                        key,
                        fingerprint,
                        edge: Edge { parent, step: step_index },
                        decided_properties,
                    });
                }
            }

            if expansion.transitions == before && from.unmet != 0 {
                expansion.terminal_nodes.push((parent, from.unmet));
            }
        }
        expansion
    }
}
