//! The volumes that a claim can get, and the nodes that reach them.

use crate::resource::UNLIMITED_VOLUMES;
use std::collections::BTreeSet;
use switchyard_algorithms::kube::{Node, NodeTerm};

/// The volumes from which a claim gets one.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct VolumeSource {
    /// Node selector terms, of which a node must match one, each with the number of pods that get
    /// a volume on such a node. Invariant: the first entries are those of `free_volumes`.
    pub supplies: Vec<(Vec<NodeTerm>, i64)>,
    /// The names of the existing volumes that are suitable and have no claim.
    pub free_volumes: BTreeSet<String>,
}

impl VolumeSource {
    /// Creates a source that serves any number of pods on the nodes that match `terms`.
    pub fn unlimited(terms: Vec<NodeTerm>) -> Self {
        Self { supplies: vec![(terms, UNLIMITED_VOLUMES)], free_volumes: BTreeSet::new() }
    }

    /// Returns the number of pods that get a volume on `node`.
    pub fn count_on(&self, node: &Node) -> i64 {
        let reached = self.supplies.iter().filter(|(terms, _)| reaches(node, terms));
        reached.fold(0, |sum, (_, count)| UNLIMITED_VOLUMES.min(sum + count))
    }

    /// Returns whether each pod that `other` serves takes one of this source's free volumes.
    pub fn includes(&self, other: &Self) -> bool {
        self.serves_one_pod_per_volume()
            && other.serves_one_pod_per_volume()
            && other.free_volumes.is_subset(&self.free_volumes)
    }

    fn serves_one_pod_per_volume(&self) -> bool {
        self.supplies.first().is_some_and(|(_, count)| *count == 1)
    }

    /// Returns the number of different volumes that a claim can get on `node`.
    fn choice_count(&self, node: &Node) -> usize {
        let (free, provisioned) = self.supplies.split_at(self.free_volumes.len());
        if provisioned.iter().any(|(terms, _)| reaches(node, terms)) {
            return usize::MAX;
        }
        free.iter().filter(|(terms, _)| reaches(node, terms)).count()
    }
}

/// Returns whether `node` has a volume from each of `sources`, but perhaps not a different one
/// from each. There are enough if, for every n, at most n claims have n or fewer choices.
pub fn may_run_short(sources: &[VolumeSource], node: &Node) -> bool {
    let counts: Vec<usize> = sources.iter().map(|source| source.choice_count(node)).collect();
    let is_contested =
        |limit: &usize| counts.iter().filter(|count| *count <= limit).count() > *limit;
    !counts.contains(&0) && counts.iter().any(is_contested)
}

fn reaches(node: &Node, terms: &[NodeTerm]) -> bool {
    terms.iter().any(|term| term.matches(node))
}
