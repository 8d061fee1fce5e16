//! Remaining capacity: how many more replicas of a pod fit, and which resources are stranded.

use super::gate::{Alike, Gate, Verdict};
use super::node;
use super::obstacle::Obstacles;
use super::overview::Group;
use super::pod::{Pod, Workload};
use super::quota;
use super::read::File;
use super::resource::{CPU, MEMORY, format_with_resource, is_physical};
use super::sentence::{Phrase, Sentence};
use super::snapshot::{Refusal, Snapshot};
use serde::{Deserialize, Serialize};
use switchyard_algorithms::kube::{Cluster, NodeId, PodId, Scheduler, TemplateId, WhenUnsatisfiable};
use switchyard_base::order;

/// Where counting stops: for pods that do not depend on each other, and for those that are placed one by one.
const INDEPENDENT_MAX: usize = 1_000_000;
const DEPENDENT_MAX: usize = 10_000;

/// How many more of a pod fit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fits {
    /// The pod, as `namespace/name`.
    pub pod: String,
    /// What it requests: `2 cpu`, `4Gi memory`.
    pub requests: Vec<String>,
    /// How many more fit, within the quotas and without preemption.
    pub count: usize,
    /// How many the nodes have room for.
    pub room: usize,
    /// The count in words.
    pub summary: Sentence,
    /// Why the next does not fit; `None` when counting stopped before.
    pub limit: Option<Sentence>,
    /// How many each node has room for, the most first.
    pub nodes: Vec<Group>,
    /// What is free then, and of no use to this pod.
    pub stranded: Vec<Stranded>,
}

/// A resource that would do for one more pod, on nodes that lack another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stranded {
    /// What is free.
    pub resource: String,
    /// What the nodes lack.
    pub lacking: String,
    /// How much is free, in millicores, bytes or pieces.
    pub free: i64,
    /// The nodes.
    pub nodes: Vec<String>,
    /// The same in words.
    pub summary: Sentence,
}

impl Snapshot {
    /// How many more fit of the first pod or workload of a manifest.
    ///
    /// # Errors
    /// What is wrong with the manifest.
    pub fn fits(&self, manifest: &File) -> Result<Fits, Refusal> {
        let (snapshot, pod) = self.admit(manifest)?;
        Ok(snapshot.with_nominated_bound(&pod).fill(&[&pod]))
    }

    /// How many more fit of a workload or a pod of the cluster.
    ///
    /// # Errors
    /// When the name means none, or several.
    pub fn fits_like(&self, name: &str) -> Result<Fits, Refusal> {
        if let Ok(Workload { next_pod, later_pods, .. }) = self.find_workload(name).map(|place| &self.workloads[place])
        {
            return Ok(self
                .with_nominated_bound(next_pod)
                .fill(&[next_pod].into_iter().chain(later_pods).collect::<Vec<_>>()));
        }
        let pod = self.find_pod(name)?.replacement_pod();
        Ok(self.with_nominated_bound(&pod).fill(&[&pod]))
    }

    /// Places one each of some pods, until one gets no node, and of the last as many as fit.
    fn fill(&self, pods: &[&Pod]) -> Fits {
        let mut scheduler = self.scheduler.clone();
        let (last, first) = pods.split_last().expect("there is a pod to ask about");
        let stuck = first.iter().find(|pod| pod.hold_reason.is_some() || !place_one(&mut scheduler, pod.template));
        let pod = *stuck.unwrap_or(last);
        if stuck.is_none() && pod.hold_reason.is_none() {
            place_all(&mut scheduler, pod.template);
        }
        let cluster = scheduler.cluster();
        let groups = Alike::all(&scheduler, pod.template);
        let added = |id: NodeId| cluster.pods_on(id).len() - self.cluster().pods_on(id).len();
        let nodes = cluster.nodes().map(|(id, node)| Group { name: node.name.clone(), count: added(id) });
        let mut nodes: Vec<Group> = nodes.filter(|node| node.count > 0).collect();
        order::sort_by_key(&mut nodes, |node| (!(node.count as u64), 0));
        let room: usize = nodes.iter().map(|node| node.count).sum();
        let (count, summary, limit) = self.limit(cluster, pod, &groups, (room, nodes.len()));
        let summary = summary.with_unchecked(
            &pod.unchecked(count + self.replicas(pod).count()).filter(|_| count > 0).collect::<Vec<_>>(),
        );
        let requests = cluster
            .requests(pod.template)
            .filter(|(name, _)| is_physical(name))
            .map(|(name, asked)| format_with_resource(name, asked))
            .collect();
        Fits {
            pod: pod.name.clone(),
            requests,
            count,
            room,
            summary,
            limit,
            nodes,
            stranded: stranded(cluster, pod.template, &Verdict::all(&groups)),
        }
    }

    /// How many of the pods that were placed on so many nodes count, in a number and in words, and why the next does not.
    fn limit(
        &self,
        full: &Cluster,
        pod: &Pod,
        groups: &[Alike],
        (room, nodes): (usize, usize),
    ) -> (usize, Sentence, Option<Sentence>) {
        if let Some((quota, left)) =
            quota::tightest_quota(&self.quotas, &pod.quota_charge).filter(|(_, left)| *left < room as i64)
        {
            let mut spent = [quota.clone()];
            quota::charge(&mut spent, &pod.quota_charge, left);
            return (left as usize, Phrase::FitByQuota.with(&[&left, &room]), Some(quota::refusal(&spent[0], pod)));
        }
        if pod.hold_reason.is_none() && groups.iter().any(|it| it.verdict.rejections.is_empty()) {
            return (room, Phrase::FitAtLeast.with(&[&room]), None);
        }
        let name = |id: PodId| &*self.pods.get(id.0 as usize).filter(|it| it.bound_id.is_some()).unwrap_or(pod).name;
        let limit =
            pod.hold_reason.clone().unwrap_or_else(|| Obstacles { cluster: full, pod, pod_name: &name }.cause(groups));
        (room, if room == 0 { Phrase::FitNone } else { Phrase::Fit }.with(&[&room, &nodes]), Some(limit))
    }
}

fn place_one(scheduler: &mut Scheduler, template: TemplateId) -> bool {
    scheduler.schedule(template).node.is_some_and(|node| scheduler.bind(template, node, 0).is_ok())
}

fn place_all(scheduler: &mut Scheduler, template: TemplateId) {
    let pod = scheduler.cluster().pod_template(template);
    let is_spread = pod.spread.iter().any(|it| it.when_unsatisfiable == WhenUnsatisfiable::DoNotSchedule);
    if is_spread || !pod.affinity.is_empty() || !pod.anti_affinity.is_empty() {
        return scheduler.fill(template, DEPENDENT_MAX);
    }
    // A pod on one node changes nothing for the others, so every order of placing ends with each node full.
    let cluster = scheduler.cluster();
    let places: Vec<NodeId> = scheduler
        .feasible_nodes(template)
        .flat_map(|id| std::iter::repeat_n(id, node::pod_capacity(cluster, id, template)))
        .take(INDEPENDENT_MAX)
        .collect();
    for node in places {
        scheduler.bind(template, node, 0).expect("the node has room for it");
    }
}

fn stranded(cluster: &Cluster, template: TemplateId, verdicts: &[Verdict]) -> Vec<Stranded> {
    let mut resources: Vec<&str> = vec![CPU, MEMORY];
    resources.extend(
        cluster
            .requests(template)
            .map(|(name, _)| name)
            .filter(|name| is_physical(name) && ![CPU, MEMORY].contains(name)),
    );
    let full: Vec<&Verdict> =
        verdicts.iter().filter(|it| it.fails_only(|gate| gate == Gate::Pods || gate.resource().is_some())).collect();
    let one = |resource: &str, lacking: &str| {
        let is_stranded = |verdict: &&&Verdict| {
            verdict.first_failure().is_some_and(|(gate, _)| gate.resource().unwrap_or("pods") == lacking)
                && verdict.fails_only(|gate| gate.resource() != Some(resource))
        };
        let ids = || full.iter().filter(is_stranded).map(|verdict| verdict.node);
        let free = ids().map(|id| node::free(cluster, id, resource)).fold(0, i64::saturating_add);
        let nodes: Vec<String> = ids().map(|id| node::get(cluster, id).name.clone()).collect();
        let phrase = if lacking == "pods" { Phrase::StrandedByPods } else { Phrase::Stranded };
        let summary = phrase.with(&[&format_with_resource(resource, free), &nodes.len(), &lacking]);
        (free > 0).then(|| Stranded {
            resource: resource.to_owned(),
            lacking: lacking.to_owned(),
            free,
            nodes,
            summary,
        })
    };
    let lacks: std::collections::BTreeSet<&str> =
        full.iter().filter_map(|it| Some(it.first_failure()?.0.resource().unwrap_or("pods"))).collect();
    resources.iter().flat_map(|resource| lacks.iter().filter_map(|lacking| one(resource, lacking))).collect()
}
