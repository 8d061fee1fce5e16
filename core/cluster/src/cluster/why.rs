//! Why a pod is pending: the funnel over the nodes, in which nodes that fail alike are one bar.

use super::gate::{self, Gate, Verdict, distinct, topology};
use super::node::{self, short_key};
use super::pod::{Phase, Pod};
use super::quota;
use super::remedy::{self, Remedy};
use super::resource::{PORT, amount};
use super::sentence::{Phrase, Sentence, span};
use super::snapshot::{Refusal, Snapshot};
use crate::kube::{NodeId, Reason, WhenUnsatisfiable};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// Up to so many nodes have a bar each.
const SINGLE_MAX: usize = 12;
/// With more zones than these, bars are not told apart by zone.
const ZONES_MAX: usize = 4;

/// Why a pod is pending.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Why {
    /// The pod, as `namespace/name`.
    pub pod: String,
    /// True when it has a node, or would get one.
    pub schedulable: bool,
    /// The node that it has or would get.
    pub node: Option<String>,
    /// For how long it has waited, and what it is a replica of.
    pub about: Vec<Sentence>,
    /// The cause.
    pub cause: Sentence,
    /// How many nodes there are.
    pub nodes: usize,
    /// The filters that matter for it, in their order, up to the one that leaves no node; none for a pod that has a node.
    pub rows: Vec<Row>,
    /// The nodes by zone and by the filter that rules them out.
    pub zones: Vec<Zone>,
    /// Changes of which each alone lets it run, that which touches least first.
    pub remedies: Vec<Remedy>,
    /// What the cluster's own scheduler said.
    pub message: Option<String>,
}

/// One filter of the funnel.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// What a node has to be.
    pub title: Sentence,
    /// What the pod asks for.
    pub detail: Option<Sentence>,
    /// The nodes that are left after it.
    pub left: usize,
}

/// The nodes of a zone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Zone {
    /// Empty for nodes without a zone, and where there are too many zones to tell apart.
    pub name: String,
    /// Its nodes.
    pub bars: Vec<Bar>,
}

/// Nodes that fail alike.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bar {
    /// Their names.
    pub nodes: Vec<String>,
    /// The pods of the same workload on them.
    pub replicas: usize,
    /// How many rows they pass.
    pub passed: usize,
    /// What they have instead: a taint, a domain, the most that is free.
    pub found: String,
}

impl Snapshot {
    /// Why a pod is pending. A workload's name means its pending pod, or else its next one.
    ///
    /// # Errors
    /// When the name means no pod, or several.
    pub fn why(&self, name: &str) -> Result<Why, Refusal> {
        let pod = self.find_pod(name)?;
        let mut why = Why {
            pod: pod.name.clone(),
            schedulable: true,
            node: None,
            about: self.about(pod),
            cause: Phrase::FitsNow.with(&[]),
            nodes: self.cluster().nodes().count(),
            rows: Vec::new(),
            zones: Vec::new(),
            remedies: Vec::new(),
            message: pod.message.clone(),
        };
        if let Some(node) = self.node_of(pod).map(|id| &self.node(id).name) {
            let phrase = if pod.phase == Phase::Pending { Phrase::BoundNotStarted } else { Phrase::Bound };
            return Ok(Why { cause: phrase.with(&[node]), node: Some(node.clone()), ..why });
        }
        let verdicts = Verdict::all(&self.scheduler, pod.template);
        let requested = self.cluster().requests(pod.template).map(|(resource, _)| Gate::of_resource(resource));
        let stops: Vec<Option<Gate>> = verdicts.iter().map(|verdict| Some(verdict.stop()?.0)).collect();
        let gates: Vec<Gate> =
            stops.iter().flatten().copied().chain(requested).collect::<BTreeSet<_>>().into_iter().collect();
        let left = |gate: Gate| stops.iter().filter(|stop| stop.is_none_or(|stop| stop > gate)).count();
        why.rows = gates.iter().map(|gate| self.row(pod, *gate, left(*gate))).collect();
        why.rows.truncate(why.rows.partition_point(|row| row.left > 0) + 1);
        why.zones = self.zones(pod, &verdicts, &gates);

        let mut scheduler = self.scheduler.clone();
        let node = scheduler.schedule(pod.template).node.map(|id| self.node(id).name.clone());
        let quota = quota::refusing(&self.quotas, pod).filter(|_| self.is_uncreated(pod));
        let hold = quota.map(|quota| quota.refusal(pod)).or_else(|| pod.hold.clone());
        why.remedies = match (&node, quota) {
            (Some(node), Some(quota)) => remedy::raise_quota(&self.quotas, quota, pod, node).into_iter().collect(),
            (None, _) if hold.is_none() => remedy::all(self, scheduler, pod, &verdicts),
            _ => Vec::new(),
        };
        why.node = node.filter(|_| hold.is_none());
        why.schedulable = why.node.is_some();
        why.cause = match (hold, &why.node) {
            (Some(hold), _) => hold,
            (None, Some(node)) if self.is_uncreated(pod) => Phrase::WouldRun.with(&[node]),
            _ => gate::sentence(self.cluster(), &verdicts),
        };
        Ok(why)
    }

    /// True for the next pod of a workload, which goes by the workload's name.
    fn is_uncreated(&self, pod: &Pod) -> bool {
        pod.workload.is_some_and(|workload| self.workloads[workload].name == pod.name)
    }

    fn about(&self, pod: &Pod) -> Vec<Sentence> {
        let waited = pod.created.filter(|created| pod.is_unscheduled() && *created < self.now);
        let waited = waited.map(|created| Phrase::PendingFor.with(&[&span(self.now.abs_diff(created))]));
        let replicas = pod.workload.map(|place| {
            let workload = &self.workloads[place];
            Phrase::Replicas.with(&[&short_key(&workload.name), &self.siblings(pod).count(), &workload.replicas])
        });
        waited.into_iter().chain(replicas).collect()
    }

    /// The node of each pod of the same workload.
    fn siblings(&self, pod: &Pod) -> impl Iterator<Item = NodeId> {
        let same = self.pods.iter().filter(|other| other.workload.is_some() && other.workload == pod.workload);
        same.filter(|other| other.phase != Phase::Terminating).filter_map(|other| self.node_of(other))
    }

    fn row(&self, pod: &Pod, gate: Gate, left: usize) -> Row {
        let (template, mut requests) =
            (self.cluster().pod_template(pod.template), self.cluster().requests(pod.template));
        let asks = |what: String| (!what.is_empty()).then(|| Phrase::AsksFor.with(&[&what]));
        let (title, detail) = match gate {
            Gate::Cordon => (Phrase::RowCordon.with(&[]), None),
            Gate::Taints => (Phrase::RowTaints.with(&[]), None),
            Gate::Labels => {
                let labels: Vec<_> =
                    template.node_selector.iter().map(|(key, value)| format!("{}={value}", short_key(key))).collect();
                (Phrase::RowLabels.with(&[]), asks(labels.join(", ")))
            }
            Gate::Volume => (Phrase::RowVolume.with(&[]), None),
            Gate::Ports => {
                (Phrase::RowPorts.with(&[]), asks(distinct(requests.filter_map(|(name, _)| name.strip_prefix(PORT)))))
            }
            Gate::Pods => (Phrase::RowPods.with(&[]), None),
            Gate::Cpu | Gate::Memory | Gate::Other(_) => {
                let (name, asked) = requests.find(|(name, _)| Some(*name) == gate.resource()).unwrap_or_default();
                (Phrase::RowResource.with(&[&short_key(name)]), asks(amount(name, asked)))
            }
            Gate::Spread => {
                let hard: Vec<_> = template
                    .spread
                    .iter()
                    .filter(|it| it.when_unsatisfiable == WhenUnsatisfiable::DoNotSchedule)
                    .collect();
                let detail = (hard.len() == 1).then(|| Phrase::AtMostApart.with(&[&hard[0].max_skew]));
                (Phrase::RowSpread.with(&[&distinct(hard.iter().map(|it| topology(&it.topology_key)))]), detail)
            }
            Gate::Affinity => (Phrase::RowAffinity.with(&[]), None),
        };
        Row { title, detail, left }
    }

    fn zones(&self, pod: &Pod, verdicts: &[Verdict], gates: &[Gate]) -> Vec<Zone> {
        let by_zone = self.groups(node::zone).len() <= ZONES_MAX;
        let zone = |id: NodeId| node::zone(self.node(id)).filter(|_| by_zone).unwrap_or_default();
        let passed = |verdict: &Verdict| {
            verdict.stop().map_or(gates.len(), |(stop, _)| gates.partition_point(|gate| *gate < stop))
        };
        let mut alike: BTreeMap<(&str, usize), Vec<&Verdict>> = BTreeMap::new();
        for (place, verdict) in verdicts.iter().enumerate() {
            let rank = if verdicts.len() <= SINGLE_MAX { place } else { gates.len() - passed(verdict) };
            alike.entry((zone(verdict.node), rank)).or_default().push(verdict);
        }
        let mut siblings = vec![0; verdicts.len()];
        self.siblings(pod).for_each(|id| siblings[id.0 as usize] += 1);
        let mut zones: Vec<Zone> = Vec::new();
        for ((name, _), members) in alike {
            let nodes = members.iter().map(|verdict| self.node(verdict.node).name.clone()).collect();
            let replicas = members.iter().map(|verdict| siblings[verdict.node.0 as usize]).sum();
            let bar = Bar { nodes, replicas, passed: passed(members[0]), found: found(&members) };
            match zones.last_mut().filter(|last| last.name == name) {
                Some(last) => last.bars.push(bar),
                None => zones.push(Zone { name: name.to_owned(), bars: vec![bar] }),
            }
        }
        zones
    }
}

fn found(members: &[&Verdict]) -> String {
    let stops = || members.iter().filter_map(|verdict| verdict.stop());
    if let Some(resource) = stops().next().and_then(|(gate, _)| gate.resource()) {
        let most = stops().map(|(_, reason)| gate::free(reason)).max().unwrap_or(0);
        return format!("{}{}", if members.len() > 1 && most > 0 { "≤" } else { "" }, amount(resource, most));
    }
    distinct(stops().filter_map(|(_, reason)| match reason {
        Reason::Untolerated { key, .. } => Some(short_key(key)),
        Reason::OtherLabel { found, .. } => found.as_deref(),
        _ => None,
    }))
}
