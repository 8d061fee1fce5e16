//! The per-node arrays of flags and free resources that a Kubernetes scheduling decision scans, and
//! accessors for the rest of the cluster's state.

use super::{BoundPod, Cluster, NodeId, PodId, PreparedTemplate, TemplateId};
use crate::kube::demand::{CPU, MEMORY, ResourceId};
use crate::kube::label::{Labels, Selector};
use crate::kube::node::Node;
use crate::kube::pod::PodTemplate;
use crate::kube::taint::Effect;
use crate::kube::topology::Domains;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

/// The allocatable and requested amounts of one resource on one node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::kube) struct ResourceUsage {
    pub(in crate::kube) allocatable: i64,
    pub(in crate::kube) requested: i64,
    /// The requested amount, including defaults for containers that specify no CPU or memory
    /// request.
    pub(in crate::kube) nonzero_requested: i64,
}

impl ResourceUsage {
    /// Returns the unrequested amount. It can be negative, because pods stay on a node that
    /// shrinks.
    pub(in crate::kube) fn free(&self) -> i64 {
        self.allocatable - self.requested
    }
}

/// Capacity and usage of the resources that every node has: CPU, memory and pod slots.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::kube) struct NodeCapacity {
    pub(in crate::kube) cpu: ResourceUsage,
    pub(in crate::kube) memory: ResourceUsage,
    pub(in crate::kube) pods: u32,
    /// Maximum number of pods, or `u32::MAX` if there is no limit.
    pub(in crate::kube) pods_max: u32,
}

/// A summary of whether a node exists and whether it restricts new pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::kube) enum NodeStatus {
    /// A node that was removed.
    Removed,
    /// A node that is neither cordoned nor has a `NoSchedule` or `NoExecute` taint.
    Unrestricted,
    /// A node that has a `NoSchedule` or `NoExecute` taint and is not cordoned.
    Tainted,
    /// A cordoned node, which may also have taints.
    Unschedulable,
}

impl NodeStatus {
    pub(super) fn from_node(node: &Node) -> Self {
        if node.unschedulable {
            Self::Unschedulable
        } else if node.taints.iter().any(|taint| taint.effect != Effect::PreferNoSchedule) {
            Self::Tainted
        } else {
            Self::Unrestricted
        }
    }
}

/// The ID of the resource at index 0 of `Cluster::other_usage`.
const FIRST_OTHER_RESOURCE: ResourceId = MEMORY + 1;

impl Cluster {
    /// Returns the number of node IDs issued so far, including those of removed nodes.
    pub(in crate::kube) fn node_id_count(&self) -> usize {
        self.nodes.len()
    }

    /// Returns the number of existing nodes.
    pub(in crate::kube) fn node_count(&self) -> usize {
        self.by_name.len()
    }

    /// Returns the node with this ID. Panics if it was removed.
    pub(in crate::kube) fn existing_node(&self, node: NodeId) -> &Node {
        self.nodes[node.index()].as_deref().expect("the node has not been removed")
    }

    /// Returns a pod template with the values that are precomputed from it.
    pub(in crate::kube) fn template(&self, template: TemplateId) -> &PreparedTemplate {
        &self.templates[template.0 as usize]
    }

    pub(in crate::kube) fn templates(&self) -> &[Arc<PreparedTemplate>] {
        &self.templates
    }

    /// Returns the ID, status and capacity of each node in `range`, including removed nodes.
    #[inline]
    pub(in crate::kube) fn node_rows(
        &self,
        range: Range<usize>,
    ) -> impl Iterator<Item = (NodeId, NodeStatus, &NodeCapacity)> {
        let rows = self.statuses[range.clone()].iter().zip(&self.capacities[range.clone()]);
        range.zip(rows).map(|(index, (status, capacity))| (NodeId(index as u32), *status, capacity))
    }

    pub(in crate::kube) fn status(&self, node: NodeId) -> NodeStatus {
        self.statuses[node.index()]
    }

    pub(in crate::kube) fn capacity_of(&self, node: NodeId) -> &NodeCapacity {
        &self.capacities[node.index()]
    }

    pub(in crate::kube) fn usage(&self, resource: ResourceId, node: NodeId) -> &ResourceUsage {
        match resource {
            CPU => &self.capacities[node.index()].cpu,
            MEMORY => &self.capacities[node.index()].memory,
            other => &self.other_usage[other - FIRST_OTHER_RESOURCE][node.index()],
        }
    }

    pub(super) fn usage_mut(&mut self, resource: ResourceId, index: usize) -> &mut ResourceUsage {
        match resource {
            CPU => &mut self.capacities[index].cpu,
            MEMORY => &mut self.capacities[index].memory,
            other => &mut self.other_usage[other - FIRST_OTHER_RESOURCE][index],
        }
    }

    pub(in crate::kube) fn resource_name(&self, resource: ResourceId) -> &str {
        &self.resources[resource]
    }

    pub(in crate::kube) fn resource_id(&self, name: &str) -> Option<ResourceId> {
        self.resources.iter().position(|candidate| candidate == name)
    }

    /// Returns the bound pods of `template`.
    pub(in crate::kube) fn pods_of(&self, template: TemplateId) -> impl Iterator<Item = &BoundPod> {
        self.pods_by_template[template.0 as usize].iter().filter_map(|pod| self.pod(*pod))
    }

    /// Returns the lowest ID among the bound pods of `template`.
    pub(in crate::kube) fn first_pod_of(&self, template: TemplateId) -> Option<PodId> {
        self.pods_by_template[template.0 as usize].first().copied()
    }

    /// Returns a superset of the templates that `selector` matches, in ID order.
    pub(in crate::kube) fn candidate_templates(&self, selector: &Selector) -> &[TemplateId] {
        self.by_label.candidates(selector)
    }

    /// Returns a superset of the templates that select `pod` or that it selects, through an
    /// affinity term or a hard spread constraint, in ID order.
    #[doc(hidden)]
    pub fn related_templates(&self, pod: &PodTemplate) -> Vec<TemplateId> {
        self.by_label.related(pod)
    }

    /// Returns the domains of topology `key`, which some template must use.
    pub(in crate::kube) fn domains(&self, key: &str) -> &Domains {
        self.topologies[key].get_or_init(|| Domains::new(self, key))
    }

    /// Returns the distinct values of label `key` on `nodes`. Some template must use `key` as a
    /// topology key.
    #[doc(hidden)]
    pub fn domain_values(
        &self,
        key: &str,
        nodes: impl Iterator<Item = NodeId>,
    ) -> impl Iterator<Item = &str> {
        let domains = self.domains(key);
        let mut is_seen = vec![false; domains.len()];
        let is_new = move |domain: &usize| !std::mem::replace(&mut is_seen[*domain], true);
        nodes
            .filter_map(|node| domains.domain_of(node))
            .filter(is_new)
            .map(|domain| domains.value(domain))
    }

    /// Returns, for each node, the ID of the first node with the same taints and the same
    /// `unschedulable` flag.
    pub(in crate::kube) fn taint_classes(&self) -> &[u32] {
        self.taint_classes.get_or_init(|| {
            let mut classes = vec![0; self.node_id_count()];
            let mut class_by_taints = BTreeMap::new();
            for (id, node) in self.nodes() {
                classes[id.index()] =
                    *class_by_taints.entry((node.unschedulable, &node.taints)).or_insert(id.0);
            }
            classes
        })
    }

    /// Returns whether pods of `template` may be placed on cordoned nodes.
    #[doc(hidden)]
    pub fn tolerates_cordon(&self, template: TemplateId) -> bool {
        !self.template(template).avoids_unschedulable
    }

    /// Returns the labels of `namespace`, if it has any.
    pub fn namespace(&self, namespace: &str) -> Option<&Labels> {
        self.namespaces.get(namespace)
    }

    /// Returns the nodes that have the tagged `image`, in ID order and with the image's size on
    /// each, or `None` if no node has it.
    pub(in crate::kube) fn nodes_with_image(&self, image: &str) -> Option<&[(NodeId, i64)]> {
        self.images.get(image).map(Vec::as_slice)
    }

    /// Returns whether any node has a `PreferNoSchedule` taint.
    pub(in crate::kube) fn has_soft_taints(&self) -> bool {
        self.soft_tainted_count > 0
    }
}
