//! A cluster at one moment, and the names by which questions refer to its parts.

use super::budget::Budget;
use super::node;
use super::pod::{Phase, Pod, Workload};
use super::quota::Quota;
use super::read::Admission;
use super::sentence::{Phrase, Sentence, listed};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::fmt;
use switchyard_algorithms::kube::{Cluster, Node, NodeId, PodId, Scheduler, TemplateId};
use switchyard_base::hint::{cut, hint};

/// A cluster at one moment.
#[derive(Clone, Debug)]
pub struct Snapshot {
    pub(super) scheduler: Scheduler,
    /// Invariant: the bound pods come first, each at the place of its [`PodId`].
    pub(super) pods: Vec<Pod>,
    pub(super) workloads: Vec<Workload>,
    pub(super) budgets: Vec<Budget>,
    pub(super) quotas: Vec<Quota>,
    pub(super) admission: Admission,
    /// Nodes whose annotations keep autoscalers from removing them.
    pub(super) protected_nodes: Vec<NodeId>,
    /// The latest moment that the files mention, in seconds since 1970.
    pub(super) now: i64,
    pub(super) notes: Vec<Sentence>,
}

/// Why there is no answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Refusal {
    /// A file cannot be read.
    File {
        /// Its name.
        name: String,
        /// What is wrong, and where.
        problem: String,
    },
    /// The question does not fit the cluster.
    Question(Sentence),
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = match self {
            Self::File { name, problem } => format!("{name}: {problem}"),
            Self::Question(sentence) => sentence.text.clone(),
        };
        // Names come from files, and a terminal obeys control characters.
        f.write_str(&text.replace(char::is_control, "\u{fffd}"))
    }
}

impl std::error::Error for Refusal {}

impl From<Sentence> for Refusal {
    fn from(sentence: Sentence) -> Self {
        Self::Question(sentence)
    }
}

impl Snapshot {
    /// The scheduler with the nodes as they are and the pods where they are.
    pub fn scheduler(&self) -> &Scheduler {
        &self.scheduler
    }

    /// The bound pods by their names, `namespace/name`.
    pub fn bound(&self) -> impl Iterator<Item = (&str, PodId)> {
        self.pods.iter().filter_map(|pod| Some((pod.name.as_str(), pod.bound_id?)))
    }

    /// The pods that wait for a node by their names, each as [`Self::scheduler`] knows it.
    pub fn pending(&self) -> impl Iterator<Item = (&str, TemplateId)> {
        self.pods.iter().filter(|pod| pod.is_unscheduled()).map(|pod| (pod.name.as_str(), pod.template))
    }

    /// What the files lack, and what of them is not used.
    pub fn notes(&self) -> &[Sentence] {
        &self.notes
    }

    pub(super) fn cluster(&self) -> &Cluster {
        self.scheduler.cluster()
    }

    pub(super) fn node(&self, id: NodeId) -> &Node {
        node::get(self.cluster(), id)
    }

    pub(super) fn node_of(&self, pod: &Pod) -> Option<NodeId> {
        Some(self.cluster().pod(pod.bound_id?)?.node)
    }

    pub(super) fn pods_on(&self, node: NodeId) -> impl Iterator<Item = &Pod> {
        self.cluster().pods_on(node).iter().map(|pod| &self.pods[pod.0 as usize])
    }

    /// True for the next pod of a workload, which goes by the workload's name.
    pub(super) fn is_uncreated(&self, pod: &Pod) -> bool {
        pod.workload.is_some_and(|workload| self.workloads[workload].name == pod.name)
    }

    /// The pods of a pod's workload that exist and are not being deleted.
    pub(super) fn replicas(&self, pod: &Pod) -> impl Iterator<Item = &Pod> + use<'_> {
        let workload = pod.workload;
        let same = self.pods.iter().filter(move |other| workload.is_some() && other.workload == workload);
        same.filter(|other| other.phase != Phase::Terminating && !self.is_uncreated(other))
    }

    /// The cluster as the scheduler sees it for a pod: other pods of at least its priority are on the nodes that they are
    /// nominated for.
    pub(super) fn with_nominated_bound(&self, pod: &Pod) -> Cow<'_, Self> {
        let priority = |pod: &Pod| self.cluster().pod_template(pod.template).priority;
        let mut seen = Cow::Borrowed(self);
        let mut bound = self.bound().count();
        for (place, other) in self.pods.iter().enumerate().skip(bound) {
            if let Some(node) =
                other.nominated_node.filter(|_| other.name != pod.name && priority(other) >= priority(pod))
                && let Ok(id) = seen.to_mut().scheduler.bind(other.template, node, self.now)
            {
                let pods = &mut seen.to_mut().pods;
                pods[place].bound_id = Some(id);
                pods.swap(place, bound);
                bound += 1;
            }
        }
        seen
    }

    /// The pod of this name. A workload's name means its pending pod, or else its next one.
    pub(super) fn find_pod(&self, name: &str) -> Result<&Pod, Sentence> {
        let names: Vec<&str> = self.pods.iter().map(|pod| pod.name.as_str()).collect();
        let no_pod = match find(&names, name.strip_prefix("pod/").unwrap_or(name), Phrase::NoPod) {
            Ok(place) => return Ok(&self.pods[place]),
            Err(why) if why.phrase == Phrase::Ambiguous => return Err(why),
            Err(why) => why,
        };
        let workload =
            self.find_workload(name).map_err(|why| if why.phrase == Phrase::Ambiguous { why } else { no_pod })?;
        let pending = self.pods.iter().find(|pod| pod.workload == Some(workload) && pod.is_unscheduled());
        Ok(pending.unwrap_or(&self.workloads[workload].next_pod))
    }

    pub(super) fn find_workload(&self, name: &str) -> Result<usize, Sentence> {
        find(
            &self.workloads.iter().map(|workload| workload.name.as_str()).collect::<Vec<_>>(),
            name,
            Phrase::NoWorkload,
        )
    }

    /// The nodes that names, `zone=NAME`, `pool=NAME` or `LABEL=VALUE` mean; commas join several of these.
    pub(super) fn find_nodes(&self, targets: &str) -> Result<Vec<NodeId>, Sentence> {
        let means = |target: &str, node: &Node| match target.split_once('=') {
            Some((key, value)) if node.labels.get(key).is_some_and(|own| own == value) => true,
            Some(("zone", zone)) => node::zone(node) == Some(zone),
            Some(("pool", pool)) => node::pool(node) == Some(pool),
            _ => node.name == target.strip_prefix("node/").unwrap_or(target),
        };
        let targets = || targets.split(',').map(str::trim);
        let nodes = || self.cluster().nodes();
        if let Some(unknown) = targets().find(|target| !nodes().any(|(_, node)| means(target, node))) {
            return Err(not_found(
                &nodes().map(|(_, node)| node.name.as_str()).collect::<Vec<_>>(),
                unknown,
                Phrase::NoNode,
            ));
        }
        Ok(nodes().filter(|(_, node)| targets().any(|target| means(target, node))).map(|(id, _)| id).collect())
    }
}

/// The place of the one name that is meant: namespace and kind may be left out.
fn find(names: &[&str], asked: &str, none: Phrase) -> Result<usize, Sentence> {
    if let Some(place) = names.iter().position(|name| *name == asked) {
        return Ok(place);
    }
    let is_match = |name: &str| {
        let mut own = name.rsplit('/');
        let mut asked = asked.rsplit('/');
        own.next() == asked.next() && asked.all(|part| own.any(|own| own == part))
    };
    match &(0..names.len()).filter(|place| is_match(names[*place])).collect::<Vec<_>>()[..] {
        [] => Err(not_found(names, asked, none)),
        [one] => Ok(*one),
        many => {
            Err(Phrase::Ambiguous.with(&[&asked, &listed(&many.iter().map(|place| names[*place]).collect::<Vec<_>>())]))
        }
    }
}

fn not_found(names: &[&str], asked: &str, none: Phrase) -> Sentence {
    let names: Vec<&str> = names.iter().map(|name| node::short_key(name)).collect();
    none.with(&[&cut(asked, 100), &hint(asked, &names)])
}
