//! The overview of a cluster: nodes, zones, pools, requests, workloads and pending pods.

use super::node;
use super::pod::Controller;
use super::resource::is_physical;
use super::sentence::Sentence;
use super::snapshot::Snapshot;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use switchyard_algorithms::kube::{Node, Quantities};

/// A cluster in figures and names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Overview {
    /// The nodes, each with the number of its pods.
    pub nodes: Vec<Group>,
    /// The zones, each with the number of its nodes.
    pub zones: Vec<Group>,
    /// The pools, each with the number of its nodes.
    pub pools: Vec<Group>,
    /// The workloads that can be scaled, each with its replicas.
    pub workloads: Vec<Group>,
    /// How many pods are on nodes.
    pub pods: usize,
    /// The pods that wait for a node.
    pub pending: Vec<Pending>,
    /// The resources of which something is requested.
    pub usage: Vec<Usage>,
    /// What the files lack, and what of them is not used.
    pub notes: Vec<Sentence>,
}

/// A name and a number.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Group {
    /// The name.
    pub name: String,
    /// The number.
    pub count: usize,
}

/// Pending pods that the scheduler cannot tell apart.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pending {
    /// The first of them.
    pub pod: String,
    /// The others.
    pub alike: Vec<String>,
}

/// One resource over all nodes, in millicores, bytes or pieces.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Usage {
    /// Its name.
    pub resource: String,
    /// What the nodes have for pods.
    pub allocatable: i64,
    /// What their pods request.
    pub requested: i64,
}

impl Snapshot {
    /// The cluster in figures and names.
    pub fn overview(&self) -> Overview {
        let cluster = self.cluster();
        let scalable = self.workloads.iter().filter(|workload| workload.next_pod.controller != Controller::Daemon);
        Overview {
            nodes: cluster
                .nodes()
                .map(|(id, node)| Group { name: node.name.clone(), count: cluster.pods_on(id).len() })
                .collect(),
            zones: self.groups(node::zone),
            pools: self.groups(node::pool),
            workloads: scalable
                .map(|workload| Group { name: workload.name.clone(), count: workload.replicas as usize })
                .collect(),
            pods: self.bound().count(),
            pending: self.pending_groups(),
            usage: self.usage(),
            notes: self.notes.clone(),
        }
    }

    pub(super) fn groups(&self, of: fn(&Node) -> Option<&str>) -> Vec<Group> {
        let mut counts: BTreeMap<&str, u32> = BTreeMap::new();
        self.cluster().nodes().filter_map(|(_, node)| of(node)).for_each(|name| *counts.entry(name).or_default() += 1);
        counts.into_iter().map(|(name, count)| Group { name: name.to_owned(), count: count as usize }).collect()
    }

    fn pending_groups(&self) -> Vec<Pending> {
        let mut groups = Vec::<Pending>::new();
        let mut places = BTreeMap::new();
        for pod in self.pods.iter().filter(|pod| pod.is_unscheduled()) {
            let place =
                *places.entry((pod.template, pod.hold_reason.as_ref().map(|hold| &hold.text))).or_insert(groups.len());
            match groups.get_mut(place) {
                Some(group) => group.alike.push(pod.name.clone()),
                None => groups.push(Pending { pod: pod.name.clone(), alike: Vec::new() }),
            }
        }
        groups
    }

    fn usage(&self) -> Vec<Usage> {
        let cluster = self.cluster();
        let mut totals = Quantities::new();
        for (name, amount) in
            cluster.nodes().flat_map(|(_, node)| &node.allocatable).filter(|(name, _)| is_physical(name))
        {
            totals.entry(name.clone()).and_modify(|total| *total = total.saturating_add(*amount)).or_insert(*amount);
        }
        let usage = |(resource, allocatable): (String, i64)| {
            let requested =
                cluster.nodes().map(|(id, _)| cluster.requested(id, &resource)).fold(0, i64::saturating_add);
            (requested > 0).then_some(Usage { resource, allocatable, requested })
        };
        totals.into_iter().filter_map(usage).collect()
    }
}
