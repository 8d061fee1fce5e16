//! The scheduling queue, ordered by priority and age. Pods that found no node are parked until an
//! event that may help them, as with kube-scheduler's queueing hints. Retrying all pods after every
//! event would cost O(events × pods × nodes).

use crate::node;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, BinaryHeap, VecDeque};
use switchyard_algorithms::kube::{
    Cluster, NodeId, PodTemplate, Selector, TemplateId, WhenUnsatisfiable,
};

/// The pods that wait for a node. Pods with the same template fail for the same reasons, so each
/// template has one FIFO queue.
#[derive(Default)]
pub struct Queue {
    by_template: BTreeMap<TemplateId, VecDeque<usize>>,
    /// The first pod of each per-template queue that is due to be tried, as
    /// `(priority, pod index, template)`. Invariant: a non-empty queue is active, parked, or being
    /// tried.
    active: BinaryHeap<(i32, Reverse<usize>, TemplateId)>,
    parked: BTreeSet<TemplateId>,
    /// Whether a pod that tolerates a cordon has ever been parked. Until then, capacity freed by a
    /// drain wakes no pod.
    awaits_cordoned: bool,
}

impl Queue {
    pub fn push(&mut self, cluster: &Cluster, template: TemplateId, pod: usize) {
        let waiting = self.by_template.entry(template).or_default();
        waiting.push_back(pod);
        if waiting.len() == 1 {
            self.activate(cluster, template);
        }
    }

    /// Returns the next pod to try. The caller must then call [`Self::pop_scheduled`] or
    /// [`Self::park`].
    pub fn next(&mut self) -> Option<(TemplateId, usize)> {
        self.active.pop().map(|(_, Reverse(pod), template)| (template, pod))
    }

    pub fn pop_scheduled(&mut self, cluster: &Cluster, template: TemplateId) {
        self.by_template.get_mut(&template).and_then(VecDeque::pop_front);
        self.activate(cluster, template);
    }

    pub fn park(&mut self, cluster: &Cluster, template: TemplateId) {
        self.awaits_cordoned |= cluster.tolerates_cordon(template);
        self.parked.insert(template);
    }

    pub fn pods_by_template(&self) -> impl Iterator<Item = (&TemplateId, &VecDeque<usize>)> {
        self.by_template.iter()
    }

    /// Handles the arrival or departure of a pod: wakes the parked pods whose constraints select
    /// it, or that its constraints select.
    pub fn on_pod_change(&mut self, cluster: &Cluster, changed: TemplateId) {
        let changed = cluster.pod_template(changed);
        let selects = |subject: &PodTemplate, other: &PodTemplate| {
            selectors(subject).any(|selector| selector.matches(&other.labels))
        };
        for template in cluster.related_templates(changed) {
            let pod = cluster.pod_template(template);
            if self.parked.contains(&template) && (selects(pod, changed) || selects(changed, pod)) {
                self.unpark(cluster, template);
            }
        }
    }

    /// Wakes the pods that may fit now that a node has more free capacity or accepts pods again.
    pub fn on_capacity_freed(&mut self, cluster: &Cluster, id: NodeId) {
        if node::get(cluster, id).unschedulable && !self.awaits_cordoned {
            return;
        }
        let bound_pods = cluster.pods_on(id).iter().filter_map(|pod| cluster.pod(*pod));
        let lowest = bound_pods
            .map(|bound| cluster.pod_template(bound.template).priority)
            .min()
            .unwrap_or(i32::MAX);
        self.wake(cluster, &|template, pod| {
            node::get(cluster, id).is_eligible_for(pod)
                && (pod.priority > lowest || node::pod_capacity(cluster, id, template) > 0)
        });
    }

    /// Handles a change of a node's taints: wakes the pods whose spread constraints honour taints,
    /// because their domains change.
    pub fn on_taints_change(&mut self, cluster: &Cluster) {
        self.wake(cluster, &|_, pod| {
            pod.spread.iter().any(|constraint| {
                constraint.node_taints_policy == switchyard_algorithms::kube::NodePolicy::Honor
            })
        });
    }

    fn wake(&mut self, cluster: &Cluster, may_fit: &dyn Fn(TemplateId, &PodTemplate) -> bool) {
        let woken: Vec<TemplateId> = self
            .parked
            .iter()
            .copied()
            .filter(|template| may_fit(*template, cluster.pod_template(*template)))
            .collect();
        for template in woken {
            self.unpark(cluster, template);
        }
    }

    fn unpark(&mut self, cluster: &Cluster, template: TemplateId) {
        self.parked.remove(&template);
        self.activate(cluster, template);
    }

    fn activate(&mut self, cluster: &Cluster, template: TemplateId) {
        if let Some(first) = self.by_template[&template].front() {
            self.active.push((cluster.pod_template(template).priority, Reverse(*first), template));
        }
    }
}

/// Returns the pod selectors of `pod`'s required spread, affinity and anti-affinity constraints.
fn selectors(pod: &PodTemplate) -> impl Iterator<Item = &Selector> {
    let spreads = pod
        .spread
        .iter()
        .filter(|constraint| constraint.when_unsatisfiable == WhenUnsatisfiable::DoNotSchedule);
    spreads
        .map(|constraint| &constraint.selector)
        .chain(pod.affinity.iter().chain(&pod.anti_affinity).map(|constraint| &constraint.selector))
        .flatten()
}
