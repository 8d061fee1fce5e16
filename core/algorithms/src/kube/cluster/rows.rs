//! Per-node arrays of flags and free resources that decisions scan, and accessors for the rest of the state.

use super::{Bound, Cluster, NodeId, PodId, Template, TemplateId};
use crate::kube::demand::{CPU, MEMORY, ResourceId};
use crate::kube::label::{Labels, Selector};
use crate::kube::node::Node;
use crate::kube::pod::PodTemplate;
use crate::kube::taint::Effect;
use crate::kube::topology::Domains;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

/// How much of one resource there is on a node, and what is taken.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::kube) struct ResourceUsage {
    pub(in crate::kube) allocatable: i64,
    pub(in crate::kube) requested: i64,
    /// The same with what containers count for that say nothing of CPU or memory.
    pub(in crate::kube) nonzero_requested: i64,
}

impl ResourceUsage {
    /// Can be below 0: when a node shrinks, its pods stay.
    pub(in crate::kube) fn free(&self) -> i64 {
        self.allocatable - self.requested
    }
}

/// What every node has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::kube) struct NodeCapacity {
    pub(in crate::kube) cpu: ResourceUsage,
    pub(in crate::kube) memory: ResourceUsage,
    pub(in crate::kube) pods: u32,
    /// `u32::MAX` when there is no bound.
    pub(in crate::kube) pods_max: u32,
}

/// Whether a node is there, and whether it is in any way special.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::kube) enum NodeStatus {
    Gone,
    Plain,
    /// Has taints that keep pods away.
    Tainted,
    /// May have such taints too.
    Unschedulable,
}

impl NodeStatus {
    pub(super) fn of(node: &Node) -> Self {
        if node.unschedulable {
            Self::Unschedulable
        } else if node.taints.iter().any(|taint| taint.effect != Effect::PreferNoSchedule) {
            Self::Tainted
        } else {
            Self::Plain
        }
    }
}

impl Cluster {
    /// How many ids of nodes were given.
    pub(in crate::kube) fn node_id_count(&self) -> usize {
        self.nodes.len()
    }

    /// How many nodes are there.
    pub(in crate::kube) fn node_count(&self) -> usize {
        self.by_name.len()
    }

    /// One that is there.
    pub(in crate::kube) fn existing_node(&self, node: NodeId) -> &Node {
        self.nodes[node.index()].as_deref().expect("only nodes that are there are looked at")
    }

    pub(in crate::kube) fn template(&self, template: TemplateId) -> &Template {
        &self.templates[template.0 as usize]
    }

    pub(in crate::kube) fn templates(&self) -> &[Arc<Template>] {
        &self.templates
    }

    /// Nodes with what every decision looks at, those that are gone too.
    #[inline]
    pub(in crate::kube) fn node_rows(
        &self,
        range: Range<usize>,
    ) -> impl Iterator<Item = (NodeId, NodeStatus, &NodeCapacity)> {
        let rows = self.statuses[range.clone()].iter().zip(&self.capacities[range.clone()]);
        range.zip(rows).map(|(index, (mark, room))| (NodeId(index as u32), *mark, room))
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
            other => &self.other_usage[other - 2][node.index()],
        }
    }

    pub(super) fn usage_mut(&mut self, resource: ResourceId, index: usize) -> &mut ResourceUsage {
        match resource {
            CPU => &mut self.capacities[index].cpu,
            MEMORY => &mut self.capacities[index].memory,
            other => &mut self.other_usage[other - 2][index],
        }
    }

    pub(in crate::kube) fn resource_name(&self, resource: ResourceId) -> &str {
        &self.resources[resource]
    }

    pub(in crate::kube) fn resource_id(&self, name: &str) -> Option<ResourceId> {
        self.resources.iter().position(|known| known == name)
    }

    /// The bound pods of a template.
    pub(in crate::kube) fn pods_of(&self, template: TemplateId) -> impl Iterator<Item = &Bound> {
        self.pods_by_template[template.0 as usize].iter().filter_map(|pod| self.pod(*pod))
    }

    /// The lowest id among them.
    pub(in crate::kube) fn first_pod_of(&self, template: TemplateId) -> Option<PodId> {
        self.pods_by_template[template.0 as usize].first().copied()
    }

    /// A superset of the templates that a selector matches, ascending.
    pub(in crate::kube) fn candidate_templates(&self, selector: &Selector) -> &[TemplateId] {
        self.by_label.candidates(selector)
    }

    /// A superset of the templates that select a pod or that it selects, by a term or a hard spread constraint; ascending.
    #[doc(hidden)]
    pub fn related_templates(&self, pod: &PodTemplate) -> Vec<TemplateId> {
        self.by_label.related(pod)
    }

    /// The domains of a topology that a template names.
    pub(in crate::kube) fn domains(&self, key: &str) -> &Domains {
        self.topologies[key].get_or_init(|| Domains::new(self, key))
    }

    /// The values that these nodes have for such a topology's label, each once.
    #[doc(hidden)]
    pub fn domain_values(&self, key: &str, nodes: impl Iterator<Item = NodeId>) -> impl Iterator<Item = &str> {
        let domains = self.domains(key);
        let mut is_seen = vec![false; domains.len()];
        let is_new = move |domain: &usize| !std::mem::replace(&mut is_seen[*domain], true);
        nodes.filter_map(|node| domains.of(node)).filter(is_new).map(|domain| domains.value(domain))
    }

    /// By node: the id of the first node with the same taints and the same `unschedulable`.
    pub(in crate::kube) fn taint_classes(&self) -> &[u32] {
        self.taint_classes.get_or_init(|| {
            let mut classes = vec![0; self.node_id_count()];
            let mut known = BTreeMap::new();
            for (id, node) in self.nodes() {
                classes[id.index()] = *known.entry((node.unschedulable, &node.taints)).or_insert(id.0);
            }
            classes
        })
    }

    /// True when pods of a template go to cordoned nodes too.
    #[doc(hidden)]
    pub fn tolerates_cordon(&self, template: TemplateId) -> bool {
        !self.template(template).avoids_unschedulable
    }

    /// The labels of a namespace, when it has any.
    pub fn namespace(&self, namespace: &str) -> Option<&Labels> {
        self.namespaces.get(namespace)
    }

    /// The nodes that have an image with its tag, ascending, with its size there; `None` when none has it.
    pub(in crate::kube) fn nodes_with_image(&self, image: &str) -> Option<&[(NodeId, i64)]> {
        self.images.get(image).map(Vec::as_slice)
    }

    pub(in crate::kube) fn has_soft_taints(&self) -> bool {
        self.soft_tainted_count > 0
    }
}
