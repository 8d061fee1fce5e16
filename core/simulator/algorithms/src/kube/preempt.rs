//! Preemption: the choice of victims when a pod fits on no node.
//!
//! On each node where preemption might help, all pods of lower priority are removed and then added
//! back one by one, as long as the incoming pod still fits. Pods whose eviction would violate a
//! disruption budget are added back first, and each group goes from the most important pod down.
//! The pods that cannot be added back are the victims. The best node is chosen by these criteria,
//! in order:
//!
//! 1. the fewest budget violations,
//! 2. the lowest maximum victim priority,
//! 3. the lowest sum of victim priorities, each measured from `i32::MIN`,
//! 4. the fewest victims,
//! 5. the latest start time of the oldest victim with the maximum priority,
//! 6. the lowest node ID.
//!
//! All nodes are tried. Kubernetes tries a tenth of them, but at least 100, starting at a random
//! node.

use super::attempt::Attempt;
use super::cluster::{BoundPod, Cluster, NodeCapacity, NodeId, PodId, ResourceUsage, TemplateId};
use super::demand::{CPU, MEMORY, ResourceId};
use super::fit;
use super::funnel::{self, Status};
use super::label::Selector;
use super::scheduler::Scheduler;
use switchyard_base::order;

/// A limit on how many matching pods may be evicted: the parts of a `PodDisruptionBudget` that
/// preemption uses.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DisruptionBudget {
    /// The namespace of the pods.
    pub namespace: String,
    /// Selector for the protected pods. `None` and an empty selector both match no pod.
    pub selector: Option<Selector>,
    /// Number of matching pods that may currently be evicted.
    pub allowed: i64,
}

/// A preemption plan: a node, and the pods to evict from it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Preemption {
    /// The node that accepts the pod after the evictions.
    pub node: NodeId,
    /// The pods to evict, most important first. Empty if the pod already fits.
    pub victims: Vec<PodId>,
    /// Number of victims whose eviction violates a disruption budget.
    pub violations: u32,
}

impl Scheduler {
    /// Returns the node and victims with which a pod of `template` could be placed. Returns `None`
    /// if preemption helps on no node, or if it is needed and the template never preempts.
    pub fn preempt(
        &self,
        template: TemplateId,
        budgets: &[DisruptionBudget],
    ) -> Option<Preemption> {
        let cluster = self.cluster();
        // A scheduling attempt holds the filters for one pod.
        let attempt = Attempt::new(cluster, template);
        if let Some((node, _)) = cluster.nodes().find(|(node, _)| attempt.admits(*node)) {
            return Some(Preemption { node, victims: Vec::new(), violations: 0 });
        }
        if cluster.pod_template(template).never_preempts {
            return None;
        }
        let mut matcher =
            BudgetMatcher { budgets, budgets_by_template: vec![None; cluster.templates().len()] };
        let candidates = cluster.nodes().filter_map(|(node, _)| {
            // The funnel is the sequence of filters, and the first that rejects the node decides.
            let is_resolvable =
                funnel::first_filter_status(&attempt.rejections(node)) == Status::Unschedulable;
            if !is_resolvable {
                return None;
            }
            select_victims(cluster, &attempt, template, node, &mut matcher)
        });
        let keyed = candidates.map(|candidate| (cost(cluster, &candidate), candidate));
        let best = keyed.reduce(|best, next| if next.0 < best.0 { next } else { best });
        best.map(|(_, candidate)| candidate)
    }
}

/// Returns the key by which candidates are compared lexicographically. Lower is better.
fn cost(cluster: &Cluster, candidate: &Preemption) -> (u32, i32, i64, usize, i64) {
    let bound = |pod: &PodId| cluster.pod(*pod).expect("a victim is a bound pod");
    let priority = |pod: &PodId| cluster.pod_template(bound(pod).template).priority;
    let highest = candidate.victims.iter().map(priority).max().unwrap_or(i32::MIN);
    let sum =
        candidate.victims.iter().map(|pod| i64::from(priority(pod)) - i64::from(i32::MIN)).sum();
    let top_victims = candidate.victims.iter().filter(|pod| priority(pod) == highest);
    let earliest = top_victims.map(|pod| bound(pod).start).min().unwrap_or(i64::MAX);
    // A later start is better, so `!` reverses the order.
    (candidate.violations, highest, sum, candidate.victims.len(), !earliest)
}

/// Returns the victims on `node`, or `None` if the pod does not fit even after all pods of lower
/// priority are removed.
fn select_victims(
    cluster: &Cluster,
    attempt: &Attempt,
    template: TemplateId,
    node: NodeId,
    matcher: &mut BudgetMatcher,
) -> Option<Preemption> {
    let priority = |bound: &BoundPod| cluster.pod_template(bound.template).priority;
    let incoming_priority = cluster.pod_template(template).priority;
    let node_pods =
        cluster.pods_on(node).iter().filter_map(|pod| Some((*pod, *cluster.pod(*pod)?)));
    let mut preemptible: Vec<(PodId, BoundPod)> =
        node_pods.filter(|(_, bound)| priority(bound) < incoming_priority).collect();
    if preemptible.is_empty() {
        return None;
    }

    order::sort_by_key(&mut preemptible, |(_, bound)| {
        // Flipping the sign bit preserves the order as an unsigned key, and `!` puts the highest
        // priority first.
        let importance = !(priority(bound) as u32 ^ 1 << 31);
        let start = order::unsigned_key(bound.start);
        // The 96-bit key is the 32 bits of `importance` followed by the 64 bits of `start`.
        (u64::from(importance) << 32 | start >> 32, start as u32)
    });

    let mut trial = Trial::new(cluster, attempt.clone(), template, node);
    for (_, bound) in &preemptible {
        trial.update(bound, -1);
    }
    if !trial.fits() {
        return None;
    }

    // Put back as many pods as still fit. Those whose eviction would violate a budget go first, so
    // that they are the most likely to be spared.
    let violating = matcher.violation_flags(cluster, &preemptible);
    let mut is_victim = vec![false; preemptible.len()];
    let mut violations = 0;
    for violates_budget in [true, false] {
        for index in (0..preemptible.len()).filter(|index| violating[*index] == violates_budget) {
            let (_, bound) = &preemptible[index];
            trial.update(bound, 1);
            if !trial.fits() {
                trial.update(bound, -1);
                is_victim[index] = true;
                violations += u32::from(violates_budget);
            }
        }
    }

    let victims = preemptible
        .iter()
        .zip(is_victim)
        .filter(|(_, is_victim)| *is_victim)
        .map(|((pod, _), _)| *pod)
        .collect();
    Some(Preemption { node, victims, violations })
}

/// The disruption budgets, with a cache of the budgets that select each template. Matching them
/// again on every node would cost O(pods × budgets).
struct BudgetMatcher<'a> {
    budgets: &'a [DisruptionBudget],
    budgets_by_template: Vec<Option<Vec<usize>>>,
}

impl BudgetMatcher<'_> {
    /// Returns, for each of `pods`, whether its eviction violates a budget if all are evicted in
    /// order, most important first.
    fn violation_flags(&mut self, cluster: &Cluster, pods: &[(PodId, BoundPod)]) -> Vec<bool> {
        let budgets = self.budgets;
        let mut allowed: Vec<i64> = budgets.iter().map(|budget| budget.allowed).collect();
        let violates = |(_, bound): &(PodId, BoundPod)| {
            let pod = cluster.pod_template(bound.template);
            let selects = |index: &usize| {
                let DisruptionBudget { namespace, selector, .. } = &budgets[*index];
                let selector = selector
                    .as_ref()
                    .filter(|selector| !selector.is_empty() && !pod.labels.is_empty());
                *namespace == pod.namespace
                    && selector.is_some_and(|selector| selector.matches(&pod.labels))
            };
            let cached = &mut self.budgets_by_template[bound.template.0 as usize];
            let mut is_violation = false;
            for index in cached.get_or_insert_with(|| (0..budgets.len()).filter(selects).collect())
            {
                allowed[*index] -= 1;
                is_violation |= allowed[*index] < 0;
            }
            is_violation
        };
        pods.iter().map(violates).collect()
    }
}

/// A scratch copy of one node's state, on which pods are tentatively removed and added back.
struct Trial<'a> {
    cluster: &'a Cluster,
    /// The filters for the incoming pod.
    attempt: Attempt<'a>,
    template: TemplateId,
    node: NodeId,
    capacity: NodeCapacity,
    /// The node's usage of the resources besides CPU and memory that the pod requests.
    other_usage: Vec<(ResourceId, ResourceUsage)>,
}

impl<'a> Trial<'a> {
    fn new(cluster: &'a Cluster, attempt: Attempt<'a>, template: TemplateId, node: NodeId) -> Self {
        // `template` returns the pod's template in the form that is prepared for scheduling.
        let others = &cluster.template(template).demand.other_requests;
        let other_usage = others
            .iter()
            .map(|(resource, _)| (*resource, *cluster.usage(*resource, node)))
            .collect();
        Self { cluster, attempt, template, node, capacity: *cluster.capacity_of(node), other_usage }
    }

    /// Adds (`sign` is 1) or removes (`sign` is -1) a bound pod.
    fn update(&mut self, bound: &BoundPod, sign: i64) {
        let demand = &self.cluster.template(bound.template).demand;
        self.capacity.pods = self.capacity.pods.wrapping_add_signed(sign as i32);
        self.capacity.cpu.requested += sign * demand.requested[CPU];
        self.capacity.memory.requested += sign * demand.requested[MEMORY];
        for (resource, usage) in &mut self.other_usage {
            usage.requested += sign * demand.other_request(*resource);
        }
        self.attempt.adjust_pod_counts(bound, sign);
    }

    /// Returns whether the incoming pod fits now. Name, labels and taints are not checked again,
    /// because a node that fails on them is never a candidate for preemption.
    fn fits(&self) -> bool {
        let usage = |resource: ResourceId| {
            let found = self.other_usage.iter().find(|(id, _)| *id == resource);
            let (_, usage) = found.expect("the trial tracks every requested resource");
            usage
        };
        fit::fits(&self.cluster.template(self.template).demand, &self.capacity, usage)
            && self.attempt.passes_inter_pod_filters(self.node)
    }
}
