//! What-if analysis of a drain, an outage, an upgrade or a change of replicas: which pods move where, which do not, and how
//! long it takes. [`run`] plays the controllers and the scheduler; [`queue`] keeps the pods that wait for a node.

mod queue;
mod run;

use super::detail::Detail;
use super::pod::Controller;
use super::sentence::{Phrase, Sentence, listed, span};
use super::snapshot::{Refusal, Snapshot};
use run::{Caveats, Run};
use serde::{Deserialize, Serialize};

/// The most pods that a change of replicas adds.
const ADDED_MAX: u32 = 10_000;

/// Something that happens to a cluster. Nodes are given by name, or as `zone=NAME`, `pool=NAME` or `LABEL=VALUE`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Change {
    /// The nodes are cordoned together, and their pods are evicted within the disruption budgets.
    Drain(String),
    /// The nodes stop answering, and do not come back.
    Lose(String),
    /// One node after the other is drained, restarted and uncordoned.
    Upgrade(String),
    /// A workload gets so many replicas; twice its own for `None`.
    Scale(String, Option<u32>),
}

/// What follows from a change. Times are seconds after it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WhatIf {
    /// The result in words.
    pub summary: Vec<Sentence>,
    /// When the last thing happens.
    pub seconds: u64,
    /// The pods that get a node, in that order.
    pub moves: Vec<Move>,
    /// What does not end well.
    pub setbacks: Vec<Setback>,
    /// The workloads that are without a ready pod for a while.
    pub outages: Vec<Sentence>,
    /// The number of ready pods before the change, and from each moment on at which it changes.
    pub ready: Vec<(u64, usize)>,
}

/// A pod that gets a node. A replacement goes by the name of the pod that it replaces.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Move {
    /// The pod, as `namespace/name`.
    pub pod: String,
    /// Where it was; `None` for a pod that had no node.
    pub from: Option<String>,
    /// Where it goes.
    pub to: String,
    /// When it stops serving there.
    pub down: u64,
    /// When it begins to start here.
    pub bound: u64,
    /// When it is ready.
    pub ready: u64,
    /// What is special about it.
    pub note: Option<Sentence>,
}

/// How a change fails a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SetbackKind {
    /// Its eviction is refused.
    Blocked,
    /// It gets no node.
    Pending,
    /// Nothing replaces it.
    Lost,
}

/// Pods that a change fails for the same cause.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Setback {
    /// How.
    pub kind: SetbackKind,
    /// Which.
    pub pods: Vec<String>,
    /// Why.
    pub cause: Sentence,
}

impl Snapshot {
    /// What follows from a change.
    ///
    /// # Errors
    /// When it names nodes or a workload that the cluster does not have, or too many replicas.
    pub fn what_if(&self, change: &Change) -> Result<WhatIf, Refusal> {
        let mut run = Run::new(self);
        let mut progress = None;
        match change {
            Change::Drain(nodes) => drop(run.drain(&self.find_nodes(nodes)?)),
            Change::Lose(nodes) => run.lose(&self.find_nodes(nodes)?),
            Change::Upgrade(nodes) => {
                let nodes = self.find_nodes(nodes)?;
                let done = nodes.iter().take_while(|node| run.upgrade(**node)).count();
                progress =
                    nodes.get(done).map(|id| Phrase::UpgradeStops.with(&[&self.node(*id).name, &done, &nodes.len()]));
            }
            Change::Scale(name, replicas) => {
                let place = self.find_workload(name)?;
                let workload = &self.workloads[place];
                if workload.next_pod.controller == Controller::Daemon {
                    return Err(Phrase::DaemonHasNoReplicas.with(&[&workload.name]).into());
                }
                let own = run.replicas(place);
                let replicas = replicas.unwrap_or(workload.replicas.saturating_mul(2)) as usize;
                if replicas > own.len() + ADDED_MAX as usize {
                    return Err(Phrase::TooManyReplicas.with(&[&ADDED_MAX]).into());
                }
                run.scale(workload, &own, replicas);
            }
        }
        let (mut result, caveats) = run.finish();
        result.summary = progress.into_iter().chain(summary(&result, &caveats)).collect();
        Ok(result)
    }
}

fn summary(result: &WhatIf, caveats: &Caveats) -> Vec<Sentence> {
    let failed = |kind| result.setbacks.iter().filter(|it| it.kind == kind).map(|it| it.pods.len()).sum::<usize>();
    let moved = result.moves.iter().filter(|it| it.from.is_some()).count();
    let counts = [
        (Phrase::PodsMove, moved),
        (Phrase::PodsStart, result.moves.len() - moved),
        (Phrase::PodsBlocked, failed(SetbackKind::Blocked)),
        (Phrase::PodsPending, failed(SetbackKind::Pending)),
        (Phrase::PodsLost, failed(SetbackKind::Lost)),
    ];
    let mut said: Vec<Sentence> =
        counts.iter().filter(|(_, count)| *count > 0).map(|(phrase, count)| phrase.with(&[count])).collect();
    if said.is_empty() {
        said.push(Phrase::NothingMoves.with(&[]));
    }
    if result.setbacks.is_empty() && result.seconds > 0 {
        said.push(conclusion(result, caveats));
    }
    said
}

/// All is well only if no workload was down, no pod came back to a drained node, and nothing was left unchecked.
fn conclusion(result: &WhatIf, Caveats { unchecked, returned_pods }: &Caveats) -> Sentence {
    let mut said = Phrase::WellAfter.with(&[&span(result.seconds)]);
    if !(result.outages.is_empty() && unchecked.is_empty() && returned_pods.is_empty()) {
        said = said.with_detail(Detail::Settled, &[&span(result.seconds)]);
    }
    if !result.outages.is_empty() {
        said = said.with_detail(Detail::Outages, &[&result.outages.len()]);
    }
    if !returned_pods.is_empty() {
        said = said.with_detail(Detail::Returns, &[&listed(returned_pods)]);
    }
    said.with_unchecked(&unchecked.iter().map(String::as_str).collect::<Vec<_>>())
}
