//! Cluster state: nodes, pod templates, and the pods that are bound to nodes.
//!
//! The per-node data that every decision scans is kept in separate arrays: a status, which shows
//! whether the full `Node` must be checked, and the CPU and memory usage. Node and template IDs are
//! never reused. A pod's ID is reused after the pod is removed.

mod rows;
mod label_index;

pub(super) use rows::{NodeCapacity, NodeStatus, ResourceUsage};

use super::demand::{BUILTIN_RESOURCES, CPU, Demand, MEMORY, ResourceId};
use super::label::Labels;
use super::node::Node;
use super::pod::PodTemplate;
use super::taint::{self, Effect};
use super::topology::Domains;
use super::{ValidationError, image};
use label_index::LabelIndex;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};
use switchyard_base::order::CollectOrdered as _;
use switchyard_text::{message, phrase};

/// The ID of a node. Nodes are numbered in the order in which they were added to the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct NodeId(pub u32);

/// The ID of a pod template. Templates are numbered in the order in which they were added to the
/// cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct TemplateId(pub u32);

/// The ID of a pod that is bound to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PodId(pub u32);

impl NodeId {
    pub(super) fn index(self) -> usize {
        self.0 as usize
    }
}

/// The state of a pod that is bound to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BoundPod {
    /// The pod's template.
    pub template: TemplateId,
    /// The node that the pod is bound to.
    pub node: NodeId,
    /// The pod's start time, in any unit that all pods share.
    pub start: i64,
    /// Whether the pod is terminating. Such a pod still holds its resources, but topology spread
    /// does not count it.
    pub terminating: bool,
}

/// A pod template with the values that are precomputed from it.
#[derive(Clone, Debug)]
pub(super) struct PreparedTemplate {
    pub(super) pod: Arc<PodTemplate>,
    /// The pod's resource requests. `nonzero_requested` includes defaults for containers that
    /// specify none.
    pub(super) demand: Demand,
    /// The tagged image names of all containers, including init containers.
    pub(super) images: Vec<String>,
    /// Whether the pod restricts its nodes by name or labels.
    pub(super) selects_nodes: bool,
    /// Whether the pod lacks a toleration for unschedulable nodes.
    pub(super) avoids_unschedulable: bool,
}

/// Nodes, templates and bound pods.
#[derive(Clone, Debug)]
pub struct Cluster {
    /// Resource names, indexed by `ResourceId`.
    resources: Vec<String>,
    nodes: Vec<Option<Arc<Node>>>,
    statuses: Vec<NodeStatus>,
    capacities: Vec<NodeCapacity>,
    /// Usage of the resources other than CPU and memory, indexed by resource and then by node.
    other_usage: Vec<Vec<ResourceUsage>>,
    pods_by_node: Vec<Vec<PodId>>,
    by_name: BTreeMap<String, NodeId>,
    templates: Vec<Arc<PreparedTemplate>>,
    by_template: BTreeMap<Arc<PodTemplate>, TemplateId>,
    by_label: Arc<LabelIndex>,
    /// The domains of each topology that a template names, computed on demand and kept until labels
    /// of nodes change.
    topologies: BTreeMap<String, Arc<OnceLock<Domains>>>,
    /// The ID of the first node with the same taints and `unschedulable` flag, by node.
    /// Computed on demand and reset when a node changes.
    taint_classes: Arc<OnceLock<Vec<u32>>>,
    /// The bound pods of each template.
    pods_by_template: Vec<BTreeSet<PodId>>,
    pods: Vec<Option<BoundPod>>,
    free_pod_ids: Vec<PodId>,
    namespaces: BTreeMap<String, Labels>,
    /// The nodes that have each image, sorted by ID, with the image's size on each.
    images: BTreeMap<String, Vec<(NodeId, i64)>>,
    /// Number of nodes with a `PreferNoSchedule` taint.
    soft_tainted_count: u32,
}

impl Default for Cluster {
    fn default() -> Self {
        Self {
            resources: BUILTIN_RESOURCES.map(str::to_owned).to_vec(),
            nodes: Vec::new(),
            statuses: Vec::new(),
            capacities: Vec::new(),
            other_usage: vec![Vec::new()],
            pods_by_node: Vec::new(),
            by_name: BTreeMap::new(),
            templates: Vec::new(),
            by_template: BTreeMap::new(),
            by_label: Arc::default(),
            topologies: BTreeMap::new(),
            taint_classes: Arc::default(),
            pods_by_template: Vec::new(),
            pods: Vec::new(),
            free_pod_ids: Vec::new(),
            namespaces: BTreeMap::new(),
            images: BTreeMap::new(),
            soft_tainted_count: 0,
        }
    }
}

impl Cluster {
    /// Returns the existing nodes in ID order.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, &Node)> {
        self.nodes
            .iter()
            .enumerate()
            .filter_map(|(index, node)| Some((NodeId(index as u32), &**node.as_ref()?)))
    }

    /// Returns the node with this ID, if it exists.
    pub fn node(&self, node: NodeId) -> Option<&Node> {
        self.nodes.get(node.index())?.as_deref()
    }

    /// Returns the ID of the node called `name`, if there is one.
    pub fn node_named(&self, name: &str) -> Option<NodeId> {
        self.by_name.get(name).copied()
    }

    /// Returns the pod template with this ID.
    pub fn pod_template(&self, template: TemplateId) -> &PodTemplate {
        &self.template(template).pod
    }

    /// Returns the bound pod with this ID, if it exists.
    pub fn pod(&self, pod: PodId) -> Option<&BoundPod> {
        self.pods.get(pod.0 as usize)?.as_ref()
    }

    /// Returns all bound pods in ID order.
    pub fn pods(&self) -> impl Iterator<Item = (PodId, &BoundPod)> {
        self.pods
            .iter()
            .enumerate()
            .filter_map(|(index, pod)| Some((PodId(index as u32), pod.as_ref()?)))
    }

    /// Returns the pods on `node`, in the order in which they were bound.
    pub fn pods_on(&self, node: NodeId) -> &[PodId] {
        self.pods_by_node.get(node.index()).map_or(&[], Vec::as_slice)
    }

    /// Returns the total amount of `resource` that the pods on `node` request.
    pub fn requested(&self, node: NodeId, resource: &str) -> i64 {
        let id = self.resources.iter().position(|existing| existing == resource);
        id.map_or(0, |id| self.usage(id, node).requested)
    }

    /// Returns the name and amount of each non-zero resource request of a pod of `template`.
    pub fn requests(&self, template: TemplateId) -> impl Iterator<Item = (&str, i64)> {
        let demand = &self.template(template).demand;
        let requests = [CPU, MEMORY]
            .map(|id| (id, demand.requested[id]))
            .into_iter()
            .chain(demand.other_requests.iter().copied());
        requests
            .filter(|(_, amount)| *amount > 0)
            .map(|(id, amount)| (self.resource_name(id), amount))
    }

    /// Adds a node.
    ///
    /// # Errors
    ///
    /// Returns an error if the name is already in use, or a quantity is negative or exceeds 2⁵³.
    pub(super) fn add_node(&mut self, node: Node) -> Result<NodeId, ValidationError> {
        node.check()?;
        if self.by_name.contains_key(&node.name) {
            return Err(ValidationError::new(
                "name",
                message!("there is a node {:?} already", "已经有节点“{}”", node.name),
            ));
        }

        let id = NodeId(self.nodes.len() as u32);
        self.nodes.push(None);
        self.statuses.push(NodeStatus::Removed);
        let unused = ResourceUsage::default();
        self.capacities.push(NodeCapacity { cpu: unused, memory: unused, pods: 0, pods_max: 0 });
        for column in &mut self.other_usage {
            column.push(unused);
        }
        self.pods_by_node.push(Vec::new());

        self.set_node(id, Some(node));
        Ok(id)
    }

    /// Replaces the description of node `id`. The node keeps its pods.
    ///
    /// # Errors
    ///
    /// Returns an error if the node does not exist, another node has the new name, or a quantity is
    /// negative or exceeds 2⁵³.
    pub(super) fn update_node(&mut self, id: NodeId, node: Node) -> Result<(), ValidationError> {
        node.check()?;
        if self.node(id).is_none() {
            return Err(ValidationError::new(
                "id",
                message!("there is no node {}", "没有节点 {}", id.0),
            ));
        }
        if self.node_named(&node.name).is_some_and(|other| other != id) {
            return Err(ValidationError::new(
                "name",
                message!("there is a node {:?} already", "已经有节点“{}”", node.name),
            ));
        }
        self.set_node(id, Some(node));
        Ok(())
    }

    /// Replaces node `id` and updates the indexes. `None` removes the node, which must have no
    /// pods.
    pub(super) fn set_node(&mut self, id: NodeId, node: Option<Node>) {
        let index = id.index();
        if self.node(id).map(|old| &old.labels) != node.as_ref().map(|new| &new.labels) {
            for domains in self.topologies.values_mut() {
                *domains = Arc::default();
            }
        }
        self.taint_classes = Arc::default();

        if let Some(old) = self.nodes[index].take() {
            self.by_name.remove(&old.name);
            self.soft_tainted_count -= u32::from(has_soft_taint(&old));
            for image in old.images.keys() {
                let holders = self.images.get_mut(image).expect("a node's images are indexed");
                holders.remove(holders.partition_point(|(other, _)| *other < id));
                if holders.is_empty() {
                    self.images.remove(image);
                }
            }
        }

        let amounts = node.as_ref().map(|node| node.allocatable.clone()).unwrap_or_default();
        for resource in amounts.keys() {
            self.intern_resource(resource);
        }
        for id in 0..self.resources.len() {
            let allocatable = amounts.get(&self.resources[id]).copied().unwrap_or(0);
            self.usage_mut(id, index).allocatable = allocatable;
        }
        self.capacities[index].pods_max =
            node.as_ref().map_or(0, |node| node.pods_max.unwrap_or(u32::MAX));

        self.statuses[index] = NodeStatus::Removed;
        if let Some(mut node) = node {
            node.images = node
                .images
                .into_iter()
                .map(|(image, size)| (image::with_default_tag(&image), size))
                .collect_ordered();
            self.statuses[index] = NodeStatus::from_node(&node);
            self.by_name.insert(node.name.clone(), id);
            self.soft_tainted_count += u32::from(has_soft_taint(&node));
            for (image, size) in &node.images {
                let holders = self.images.entry(image.clone()).or_default();
                holders.insert(holders.partition_point(|(other, _)| *other < id), (id, *size));
            }
            self.nodes[index] = Some(Arc::new(node));
        }
    }

    /// Returns the ID of the template that equals `pod`, and adds the template if it is new.
    ///
    /// # Errors
    ///
    /// Returns an error with the field's path if a field of `pod` is invalid.
    pub(super) fn add_template(&mut self, pod: PodTemplate) -> Result<TemplateId, ValidationError> {
        if let Some(existing) = self.by_template.get(&pod) {
            return Ok(*existing);
        }
        pod.check()?;

        let demand = Demand::new(&pod, |resource| self.intern_resource(resource))?;
        let containers = pod.init_containers.iter().chain(&pod.containers);
        let images =
            containers.map(|container| image::with_default_tag(&container.image)).collect();
        let selects_nodes = pod.node_name.is_some()
            || !pod.node_selector.is_empty()
            || pod.node_affinity.required.is_some();

        let id = TemplateId(self.templates.len() as u32);
        Arc::make_mut(&mut self.by_label).add(id, &pod);
        let spread_keys = pod.spread.iter().map(|constraint| &constraint.topology_key);
        for key in
            spread_keys.chain(pod.interpod_terms().into_iter().map(|term| &term.topology_key))
        {
            self.topologies.entry(key.clone()).or_default();
        }

        let avoids_unschedulable = taint::avoids_unschedulable(&pod);
        let pod = Arc::new(pod);
        self.by_template.insert(pod.clone(), id);
        self.pods_by_template.push(BTreeSet::new());
        self.templates.push(Arc::new(PreparedTemplate {
            pod,
            demand,
            images,
            selects_nodes,
            avoids_unschedulable,
        }));
        Ok(id)
    }

    /// Binds a pod to a node without running the filters.
    ///
    /// # Errors
    ///
    /// Returns an error if the node does not exist, or if its total requests would overflow.
    pub(super) fn bind(&mut self, bound: BoundPod) -> Result<PodId, ValidationError> {
        if self.node(bound.node).is_none() {
            return Err(ValidationError::new(
                "node",
                message!("there is no node {}", "没有节点 {}", bound.node.0),
            ));
        }
        let template = self.templates[bound.template.0 as usize].clone();
        if !self.can_add(bound.node, &template.demand) {
            return Err(ValidationError::new(
                "requests",
                phrase!(
                    "all pods of the node together request too much",
                    "该节点上所有 Pod 申请的资源总和过大"
                ),
            ));
        }
        self.add_usage(bound.node, &template.demand, 1);
        let pod = self.free_pod_ids.pop().unwrap_or_else(|| {
            self.pods.push(None);
            PodId(self.pods.len() as u32 - 1)
        });
        self.pods[pod.0 as usize] = Some(bound);
        self.pods_by_node[bound.node.index()].push(pod);
        self.pods_by_template[bound.template.0 as usize].insert(pod);
        Ok(pod)
    }

    /// Removes `pod` from its node and returns its state, or returns `None` if it does not exist.
    pub(super) fn unbind(&mut self, pod: PodId) -> Option<BoundPod> {
        let bound = self.pods.get_mut(pod.0 as usize)?.take()?;
        let template = self.templates[bound.template.0 as usize].clone();
        self.add_usage(bound.node, &template.demand, -1);
        self.pods_by_template[bound.template.0 as usize].remove(&pod);
        let node_pods = &mut self.pods_by_node[bound.node.index()];
        node_pods.retain(|other| *other != pod);
        self.free_pod_ids.push(pod);
        Some(bound)
    }

    pub(super) fn set_terminating(&mut self, pod: PodId, terminating: bool) {
        if let Some(bound) = self.pods.get_mut(pod.0 as usize).and_then(Option::as_mut) {
            bound.terminating = terminating;
        }
    }

    pub(super) fn set_namespace(&mut self, namespace: String, labels: Option<Labels>) {
        match labels {
            Some(labels) => self.namespaces.insert(namespace, labels),
            None => self.namespaces.remove(&namespace),
        };
    }

    /// Returns whether `demand` can be added to the totals of `node` without integer overflow.
    fn can_add(&self, node: NodeId, demand: &Demand) -> bool {
        let capacity = &self.capacities[node.index()];
        let pairs = [(capacity.cpu, CPU), (capacity.memory, MEMORY)];
        let cpu_and_memory_in_range = pairs.iter().all(|(usage, id)| {
            usage.nonzero_requested.checked_add(demand.nonzero_requested[*id]).is_some()
        });
        let is_in_range = |(id, amount): &(ResourceId, i64)| {
            self.usage(*id, node).requested.checked_add(*amount).is_some()
        };
        cpu_and_memory_in_range
            && demand.other_requests.iter().all(is_in_range)
            && capacity.pods < u32::MAX
    }

    fn add_usage(&mut self, node: NodeId, demand: &Demand, sign: i64) {
        let capacity = &mut self.capacities[node.index()];
        for (usage, id) in [(&mut capacity.cpu, CPU), (&mut capacity.memory, MEMORY)] {
            usage.requested += sign * demand.requested[id];
            usage.nonzero_requested += sign * demand.nonzero_requested[id];
        }
        capacity.pods = capacity.pods.wrapping_add_signed(sign as i32);
        for (id, amount) in &demand.other_requests {
            let usage = self.usage_mut(*id, node.index());
            usage.requested += sign * amount;
            usage.nonzero_requested += sign * amount;
        }
    }

    fn intern_resource(&mut self, name: &str) -> ResourceId {
        self.resources.iter().position(|existing| existing == name).unwrap_or_else(|| {
            self.resources.push(name.to_owned());
            self.other_usage.push(vec![ResourceUsage::default(); self.nodes.len()]);
            self.resources.len() - 1
        })
    }
}

fn has_soft_taint(node: &Node) -> bool {
    node.taints.iter().any(|taint| taint.effect == Effect::PreferNoSchedule)
}
