//! What-if analysis of a drain, an outage, an upgrade or a change of replicas: which pods move
//! where, which do not, and how long it takes. [`run`] simulates the controllers and the scheduler;
//! [`queue`] holds the pods that wait for a node.

mod queue;
mod run;

pub use run::{Eviction, Evictions};

use super::detail::Detail;
use super::pod::Controller;
use super::sentence::{Phrase, Sentence, format_duration, format_name_list};
use super::snapshot::{ClusterError, Snapshot};
use run::{Caveats, Run};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use switchyard_base::order::CollectOrdered as _;

/// Maximum number of pods that scaling may add.
const ADDED_PODS_MAX: u32 = 10_000;

/// A hypothetical change to a cluster. Nodes are specified by name, or as `zone=NAME`, `pool=NAME`
/// or `LABEL=VALUE`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Change {
    /// The nodes are cordoned together, and their pods are evicted within the disruption budgets.
    Drain(String),
    /// The nodes stop answering, and do not come back.
    Lose(String),
    /// One node after the other is drained, restarted and uncordoned.
    Upgrade(String),
    /// The named workload is scaled to this number of replicas, or doubled if it is `None`.
    Scale(String, Option<u32>),
}

/// The simulated consequences of a [`Change`]. Times are in seconds after the change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WhatIf {
    /// Sentences that summarise the result.
    pub summary: Vec<Sentence>,
    /// The time at which the last step ends.
    pub seconds: u64,
    /// The pods that get a node, in the order of scheduling.
    pub moves: Vec<Move>,
    /// The pods that end up blocked, pending or lost, grouped by cause.
    pub setbacks: Vec<Setback>,
    /// One sentence for each workload that loses its last ready pod, temporarily or permanently.
    pub outages: Vec<Sentence>,
    /// The number of ready pods other than daemon pods over time, as `(time, count)`: the initial
    /// count, then one entry for each time at which a pod's readiness changes.
    pub ready: Vec<(u64, usize)>,
}

/// The placement of a pod on a node. A replacement pod is listed under the name of the pod that it
/// replaces.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Move {
    /// The pod, as `namespace/name`.
    pub pod: String,
    /// The previous node, or `None` if the pod had none.
    pub from: Option<String>,
    /// The new node.
    pub to: String,
    /// The time at which the pod stops serving on the previous node, or 0 if it had none.
    pub down: u64,
    /// The time at which the pod begins to start on the new node.
    pub bound: u64,
    /// The time at which the pod becomes ready.
    pub ready: u64,
    /// A remark on the move, such as a wait for a disruption budget.
    pub note: Option<Sentence>,
}

/// The kind of problem that a change causes for a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SetbackKind {
    /// The pod's eviction is refused, or never completes.
    Blocked,
    /// The pod gets no node.
    Pending,
    /// The pod is not replaced.
    Lost,
}

/// A group of pods that are blocked, pending or lost for the same reason.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Setback {
    /// The kind of problem.
    pub kind: SetbackKind,
    /// The names of the affected pods.
    pub pods: Vec<String>,
    /// The cause of the problem.
    pub cause: Sentence,
}

impl Snapshot {
    /// Simulates `change` and returns its consequences.
    ///
    /// # Errors
    /// Returns an error if `change` names unknown nodes or an unknown workload, scales a DaemonSet,
    /// or adds too many replicas.
    pub fn what_if(&self, change: &Change) -> Result<WhatIf, ClusterError> {
        let mut run = Run::new(self);
        let mut stalled_upgrade_sentence = None;
        let mut missing_objects = &self.missing_objects[..];
        match change {
            Change::Drain(nodes) => drop(run.drain(&self.find_nodes(nodes)?)),
            Change::Lose(nodes) => run.make_unreachable(&self.find_nodes(nodes)?),
            Change::Upgrade(nodes) => {
                let nodes = self.find_nodes(nodes)?;
                let done = nodes.iter().take_while(|node| run.upgrade(**node)).count();
                stalled_upgrade_sentence = nodes.get(done).map(|id| {
                    Phrase::UpgradeStops.with(&[&self.node(*id).name, &done, &nodes.len()])
                });
            }
            Change::Scale(name, replicas) => {
                let index = self.find_workload(name)?;
                let workload = &self.workloads[index];
                if workload.next_pod.controller == Controller::Daemon {
                    return Err(Phrase::DaemonHasNoReplicas.with(&[&workload.name]).into());
                }
                let existing = run.replica_indices(index);
                let replicas = replicas.unwrap_or(workload.replicas.saturating_mul(2)) as usize;
                if replicas > existing.len() + ADDED_PODS_MAX as usize {
                    return Err(Phrase::TooManyReplicas.with(&[&ADDED_PODS_MAX]).into());
                }
                // Scaling down needs no room, so only the workload's own pods matter.
                if replicas.max(workload.replicas as usize) <= existing.len() {
                    missing_objects = &[];
                }
                run.scale(workload, &existing, replicas);
            }
        }

        let (mut result, mut caveats) = run.finish();
        // What may keep the moved pods from running matters only if nothing else fails.
        if !result.setbacks.is_empty() {
            caveats.unchecked.clear();
        }
        caveats.unchecked.extend_from_slice(missing_objects);
        result.summary =
            stalled_upgrade_sentence.into_iter().chain(summary(&result, &caveats)).collect();
        Ok(result)
    }
}

fn summary(result: &WhatIf, caveats: &Caveats) -> Vec<Sentence> {
    let failed = |kind| {
        result
            .setbacks
            .iter()
            .filter(|setback| setback.kind == kind)
            .map(|setback| setback.pods.len())
            .sum::<usize>()
    };
    // An upgrade can move a pod several times.
    let moves = result.moves.iter().filter(|pod_move| pod_move.from.is_some());
    let moved: BTreeSet<&str> = moves.clone().map(|pod_move| &*pod_move.pod).collect_ordered();
    let counts = [
        (Phrase::PodsMove, moved.len()),
        (Phrase::PodsStart, result.moves.len() - moves.count()),
        (Phrase::PodsBlocked, failed(SetbackKind::Blocked)),
        (Phrase::PodsPending, failed(SetbackKind::Pending)),
        (Phrase::PodsLost, failed(SetbackKind::Lost)),
    ];

    let mut sentences: Vec<Sentence> = counts
        .iter()
        .filter(|(_, count)| *count > 0)
        .map(|(phrase, count)| phrase.with(&[count]))
        .collect();
    if sentences.is_empty() {
        sentences.push(Phrase::NothingMoves.with(&[]));
    }
    if result.setbacks.is_empty() && result.seconds > 0 {
        sentences.push(conclusion(result, caveats));
    } else {
        sentences[0] = sentences[0].clone().with_unchecked(&caveats.unchecked);
    }
    sentences
}

/// Returns the summary's closing sentence. It reports full success ("All is well after ...") only
/// if no workload was down, no pod returned to a drained node, and no constraint was left
/// unchecked. Otherwise it says when the cluster settled, and lists those caveats.
fn conclusion(result: &WhatIf, Caveats { unchecked, returned_pods }: &Caveats) -> Sentence {
    let mut sentence = Phrase::WellAfter.with(&[&format_duration(result.seconds)]);
    if !(result.outages.is_empty() && unchecked.is_empty() && returned_pods.is_empty()) {
        sentence = sentence.with_detail(Detail::Settled, &[&format_duration(result.seconds)]);
    }
    if !result.outages.is_empty() {
        sentence = sentence.with_detail(Detail::Outages, &[&result.outages.len()]);
    }
    if !returned_pods.is_empty() {
        sentence = sentence.with_detail(Detail::Returns, &[&format_name_list(returned_pods)]);
    }
    sentence.with_unchecked(unchecked)
}
