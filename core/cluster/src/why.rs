//! The diagnosis of a pending pod: the funnel of filters over the nodes, in which nodes that fail alike are one bar.

use super::detail::Detail;
use super::gate::{self, Alike, Gate, Verdict, join_distinct, topology_noun};
use super::node::{self, short_key};
use super::obstacle::Obstacles;
use super::pod::{Phase, Pod, not_created};
use super::quota::{self, Quota};
use super::remedy::{self, Remedy};
use super::resource::{PORT_PREFIX, amount};
use super::sentence::{Phrase, Sentence, span};
use super::snapshot::{Refusal, Snapshot};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_algorithms::kube::{NodeId, Reason, WhenUnsatisfiable};

/// Up to so many nodes have a bar each.
const SINGLE_BARS_MAX: usize = 12;
/// With more zones than these, bars are not told apart by zone.
const ZONES_MAX: usize = 4;

/// Why a pod is pending.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Explanation {
    /// The pod, as `namespace/name`.
    pub pod: String,
    /// True when it has a node, or would get one apart from what the cause names as unchecked.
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
    /// What the cluster itself said: its scheduler, or the controller that fails to create the pod.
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
    pub fn why(&self, name: &str) -> Result<Explanation, Refusal> {
        let pod = self.find_pod(name)?;
        let why = Explanation {
            pod: pod.name.clone(),
            schedulable: true,
            node: None,
            about: self.pod_facts(pod),
            cause: Phrase::FitsNow.with(&[]),
            nodes: self.cluster().nodes().count(),
            rows: Vec::new(),
            zones: Vec::new(),
            remedies: Vec::new(),
            message: pod.message.clone(),
        };
        if let Some(node) = self.node_of(pod).map(|id| &self.node(id).name) {
            let phrase = if pod.phase == Phase::Pending { Phrase::BoundNotStarted } else { Phrase::Bound };
            return Ok(Explanation { cause: phrase.with(&[node]), node: Some(node.clone()), ..why });
        }
        Ok(self.with_nominated_bound(pod).explain(pod, why))
    }

    /// Fills in the answer about a pod without a node.
    fn explain(&self, pod: &Pod, mut why: Explanation) -> Explanation {
        let groups = Alike::all(&self.scheduler, pod.template);
        let verdicts = Verdict::all(&groups);
        let requested = self.cluster().requests(pod.template).map(|(resource, _)| Gate::of_resource(resource));
        let stops: Vec<Option<Gate>> = verdicts.iter().map(|verdict| Some(verdict.first_failure()?.0)).collect();
        let gates: Vec<Gate> =
            stops.iter().flatten().copied().chain(requested).collect::<BTreeSet<_>>().into_iter().collect();
        let left = |gate: Gate| stops.iter().filter(|stop| stop.is_none_or(|stop| stop > gate)).count();
        why.rows = gates.iter().map(|gate| self.row(pod, *gate, left(*gate))).collect();
        why.rows.truncate(why.rows.partition_point(|row| row.left > 0) + 1);
        why.zones = self.zones(pod, &verdicts, &gates);

        let node = self.scheduler.clone().schedule(pod.template).node.map(|id| self.node(id).name.clone());
        let (hold, quota) = self.hold_reason(pod);
        why.remedies = match (&node, quota) {
            (Some(node), Some(quota)) => remedy::raise_quota(&self.quotas, quota, pod, node).into_iter().collect(),
            (None, _) if hold.is_none() => remedy::all(self, pod, &verdicts),
            (None, _) if pod.hold_reason.is_none() => remedy::await_victims(self, pod).into_iter().collect(),
            _ => Vec::new(),
        };
        let obstacles = Obstacles { cluster: self.cluster(), pod, pod_name: &|id| &self.pods[id.0 as usize].name };
        let all = || gate::unschedulable_sentence(self.cluster(), &groups);
        why.node = node.filter(|_| hold.is_none());
        why.schedulable = why.node.is_some();
        why.cause = match (hold, &why.node) {
            (Some(hold), _) => hold,
            (None, Some(node)) => {
                let said = if self.is_uncreated(pod) { Phrase::WouldRun.with(&[node]) } else { all() };
                let sharers = pod.workload.map_or(1, |place| self.workloads[place].sharer_count().max(1));
                said.with_unchecked(&pod.unchecked(sharers + usize::from(self.is_uncreated(pod))).collect::<Vec<_>>())
            }
            (None, None) if why.remedies.is_empty() => {
                self.with_nominated(obstacles.with_nearest_node(all(), &verdicts))
            }
            (None, None) => self.with_nominated(obstacles.cause(&groups)),
        };
        why
    }

    /// What keeps a pod from getting any node now, and the quota if that is one.
    fn hold_reason(&self, pod: &Pod) -> (Option<Sentence>, Option<&Quota>) {
        let Some(workload) = pod.workload.map(|place| &self.workloads[place]).filter(|_| self.is_uncreated(pod)) else {
            return (pod.hold_reason.clone().or_else(|| self.awaits_victims(pod)), None);
        };
        let admission = workload.next_pod.hold_reason.as_ref().filter(|hold| hold.phrase == Phrase::Gated);
        let quota = quota::refusing_quota(&self.quotas, &pod.quota_charge).filter(|_| admission.is_none());
        let is_ahead = |other: &&Pod| workload.is_ordered && other.ordinal < pod.ordinal && other.phase != Phase::Ready;
        let ahead = self.replicas(pod).filter(is_ahead).min_by_key(|other| other.ordinal);
        let order = ahead.map(|other| not_created().with_detail(Detail::AwaitsOrdinal, &[&short_key(&other.name)]));
        (quota.map(|quota| quota::refusal(quota, pod)).or_else(|| pod.hold_reason.clone()).or(order), quota)
    }

    /// The node that a pod is nominated for and the pods of lower priority that are leaving it, if there are any.
    pub(super) fn victims(&self, pod: &Pod) -> Option<(NodeId, Vec<&Pod>)> {
        let node = pod.nominated_node?;
        let priority = |pod: &Pod| self.cluster().pod_template(pod.template).priority;
        let victims = self.pods_on(node).filter(|it| it.phase == Phase::Terminating && priority(it) < priority(pod));
        Some((node, victims.collect::<Vec<_>>())).filter(|(_, victims)| !victims.is_empty())
    }

    /// A nominated pod preempts no further while its victims are leaving.
    fn awaits_victims(&self, pod: &Pod) -> Option<Sentence> {
        let (node, victims) = self.victims(pod)?;
        let victims = join_distinct(victims.iter().map(|it| short_key(&it.name)));
        let said = gate::unschedulable_sentence(self.cluster(), &Alike::all(&self.scheduler, pod.template));
        (said.phrase != Phrase::FitsNow)
            .then(|| said.with_detail(Detail::AwaitsVictims, &[&self.node(node).name, &victims]))
    }

    /// Adds the nominated pods that count as bound here.
    fn with_nominated(&self, said: Sentence) -> Sentence {
        let nominees = self.pods.iter().filter(|pod| pod.nominated_node.is_some() && pod.bound_id.is_some());
        match join_distinct(nominees.map(|pod| short_key(&pod.name))) {
            names if names.is_empty() => said,
            names => said.with_detail(Detail::Promised, &[&names]),
        }
    }

    fn pod_facts(&self, pod: &Pod) -> Vec<Sentence> {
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
        self.replicas(pod).filter_map(|other| self.node_of(other))
    }

    fn row(&self, pod: &Pod, gate: Gate, left: usize) -> Row {
        let template = self.cluster().pod_template(pod.template);
        let mut requests = self.cluster().requests(pod.template);
        let asks = |what: String| (!what.is_empty()).then(|| Phrase::AsksFor.with(&[&what]));
        let (title, detail) = match gate {
            Gate::Cordon => (Phrase::RowCordon.with(&[]), None),
            Gate::Taints => (Phrase::RowTaints.with(&[]), None),
            Gate::Labels => {
                let labels: Vec<_> =
                    template.node_selector.iter().map(|(key, value)| format!("{}={value}", short_key(key))).collect();
                let terms = template.node_affinity.required.as_deref().map(node::format_terms);
                (Phrase::RowLabels.with(&[]), asks(labels.into_iter().chain(terms).collect::<Vec<_>>().join(", ")))
            }
            Gate::Volume => {
                (Phrase::RowVolume.with(&[]), asks(join_distinct(pod.facts.mounts.iter().map(|it| &*it.claim))))
            }
            Gate::Ports => (
                Phrase::RowPorts.with(&[]),
                asks(join_distinct(requests.filter_map(|(name, _)| name.strip_prefix(PORT_PREFIX)))),
            ),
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
                (
                    Phrase::RowSpread.with(&[&join_distinct(hard.iter().map(|it| topology_noun(&it.topology_key)))]),
                    detail,
                )
            }
            Gate::Affinity => (Phrase::RowAffinity.with(&[]), None),
        };
        Row { title, detail, left }
    }

    fn zones(&self, pod: &Pod, verdicts: &[Verdict], gates: &[Gate]) -> Vec<Zone> {
        let by_zone = self.groups(node::zone).len() <= ZONES_MAX;
        let zone = |id: NodeId| node::zone(self.node(id)).filter(|_| by_zone).unwrap_or_default();
        let passed = |verdict: &Verdict| {
            verdict.first_failure().map_or(gates.len(), |(stop, _)| gates.partition_point(|gate| *gate < stop))
        };
        let mut alike: BTreeMap<(&str, usize), Vec<&Verdict>> = BTreeMap::new();
        for (place, verdict) in verdicts.iter().enumerate() {
            let rank = if verdicts.len() <= SINGLE_BARS_MAX { place } else { gates.len() - passed(verdict) };
            alike.entry((zone(verdict.node), rank)).or_default().push(verdict);
        }
        let mut siblings = vec![0; verdicts.len()];
        self.siblings(pod).for_each(|id| siblings[id.0 as usize] += 1);
        let mut zones: Vec<Zone> = Vec::new();
        for ((name, _), members) in alike {
            let nodes = members.iter().map(|verdict| self.node(verdict.node).name.clone()).collect();
            let replicas = members.iter().map(|verdict| siblings[verdict.node.0 as usize]).sum();
            let bar = Bar { nodes, replicas, passed: passed(members[0]), found: format_found(&members) };
            match zones.last_mut().filter(|last| last.name == name) {
                Some(last) => last.bars.push(bar),
                None => zones.push(Zone { name: name.to_owned(), bars: vec![bar] }),
            }
        }
        zones
    }
}

fn format_found(members: &[&Verdict]) -> String {
    let stops = || members.iter().filter_map(|verdict| verdict.first_failure());
    if let Some(resource) = stops().next().and_then(|(gate, _)| gate.resource()) {
        let most = stops().map(|(_, reason)| gate::free_amount(reason)).max().unwrap_or(0);
        return format!("{}{}", if members.len() > 1 && most > 0 { "≤" } else { "" }, amount(resource, most));
    }
    join_distinct(stops().filter_map(|(_, reason)| match reason {
        Reason::Untolerated { key, .. } => Some(short_key(key)),
        Reason::OtherLabel { found, .. } => found.as_deref(),
        _ => None,
    }))
}
