//! The scheduling queue: pods by priority and age. Pods that found no node are parked until something changes that may help
//! them, as upstream's queueing hints have it; trying all after every event would cost events times pods times nodes.

use crate::node;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, BinaryHeap, VecDeque};
use switchyard_algorithms::kube::{Cluster, NodeId, PodTemplate, Selector, TemplateId, WhenUnsatisfiable};

/// Pods of one template fail alike, so they wait in one line.
#[derive(Default)]
pub struct Queue {
    by_template: BTreeMap<TemplateId, VecDeque<usize>>,
    /// The first pod of each line that is to be tried. Invariant: a line is here, parked, or being tried.
    active: BinaryHeap<(i32, Reverse<usize>, TemplateId)>,
    parked: BTreeSet<TemplateId>,
    /// True once a pod was parked that tolerates a cordon. Until then, the room that a drain makes wakes no pod.
    awaits_cordoned: bool,
}

impl Queue {
    pub fn push(&mut self, cluster: &Cluster, template: TemplateId, pod: usize) {
        let line = self.by_template.entry(template).or_default();
        line.push_back(pod);
        if line.len() == 1 {
            self.activate(cluster, template);
        }
    }

    /// The pod to be tried, which is then [`Self::pop_scheduled`] or [`Self::park`]ed.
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

    /// A pod came or went: that matters to pods that count it, and to those that it keeps away.
    pub fn on_pod(&mut self, cluster: &Cluster, changed: TemplateId) {
        let changed = cluster.pod_template(changed);
        let selects = |own: &PodTemplate, other: &PodTemplate| selectors(own).any(|it| it.matches(&other.labels));
        for template in cluster.related_templates(changed) {
            let pod = cluster.pod_template(template);
            if self.parked.contains(&template) && (selects(pod, changed) || selects(changed, pod)) {
                self.unpark(cluster, template);
            }
        }
    }

    /// A node has more room, or takes pods again.
    pub fn on_capacity(&mut self, cluster: &Cluster, id: NodeId) {
        if node::get(cluster, id).unschedulable && !self.awaits_cordoned {
            return;
        }
        let there = cluster.pods_on(id).iter().filter_map(|pod| cluster.pod(*pod));
        let lowest = there.map(|bound| cluster.pod_template(bound.template).priority).min().unwrap_or(i32::MAX);
        self.wake(cluster, &|template, pod| {
            node::get(cluster, id).suits(pod)
                && (pod.priority > lowest || node::pod_capacity(cluster, id, template) > 0)
        });
    }

    /// A node has other taints, which changes the domains of spreads that honour them.
    pub fn on_taints(&mut self, cluster: &Cluster) {
        self.wake(cluster, &|_, pod| {
            pod.spread.iter().any(|it| it.node_taints_policy == switchyard_algorithms::kube::NodePolicy::Honor)
        });
    }

    fn wake(&mut self, cluster: &Cluster, may_fit: &dyn Fn(TemplateId, &PodTemplate) -> bool) {
        let woken: Vec<TemplateId> =
            self.parked.iter().copied().filter(|it| may_fit(*it, cluster.pod_template(*it))).collect();
        woken.into_iter().for_each(|template| self.unpark(cluster, template));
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

/// The selectors of other pods that the filters apply for a pod.
fn selectors(pod: &PodTemplate) -> impl Iterator<Item = &Selector> {
    let spreads = pod.spread.iter().filter(|it| it.when_unsatisfiable == WhenUnsatisfiable::DoNotSchedule);
    spreads.map(|it| &it.selector).chain(pod.affinity.iter().chain(&pod.anti_affinity).map(|it| &it.selector)).flatten()
}
