//! Cluster state: nodes, pod templates, and the pods that are bound to nodes.
//!
//! Whatever every decision looks at of every node lies in rows of its own: marks that say whether there is anything
//! to look at beyond them, and the room for CPU and memory. Ids of nodes and templates are never given twice; those
//! of pods are given again when the pod is gone.

mod rows;
mod label_index;

pub(super) use rows::{NodeCapacity, NodeStatus, ResourceUsage};

use super::demand::{CPU, Demand, MEMORY, RESOURCES, ResourceId};
use super::label::Labels;
use super::node::Node;
use super::pod::PodTemplate;
use super::taint::{self, Effect};
use super::topology::Domains;
use super::{Invalid, image};
use label_index::LabelIndex;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};
use switchyard_base::order::Gather as _;

/// A node of a cluster, by the order in which nodes came.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct NodeId(pub u32);

/// A template of a cluster, by the order in which templates came.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct TemplateId(pub u32);

/// A pod that is bound to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PodId(pub u32);

impl NodeId {
    pub(super) fn index(self) -> usize {
        self.0 as usize
    }
}

/// What is known of a bound pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bound {
    /// What kind of pod it is.
    pub template: TemplateId,
    /// Where it is.
    pub node: NodeId,
    /// When it started, in any unit that is the same for all.
    pub start: i64,
    /// True while it is on its way out: it still takes room, and is not counted when pods are spread.
    pub terminating: bool,
}

/// Everything about a template that is worked out once.
#[derive(Clone, Debug)]
pub(super) struct Template {
    pub(super) pod: Arc<PodTemplate>,
    pub(super) demand: Demand,
    /// The images of its containers with their tags, those of init containers too.
    pub(super) images: Vec<String>,
    /// True when labels or the name of a node decide whether it can go there.
    pub(super) selects_nodes: bool,
    pub(super) avoids_unschedulable: bool,
}

/// Nodes, templates and bound pods.
#[derive(Clone, Debug)]
pub struct Cluster {
    /// By their ids.
    resources: Vec<String>,
    nodes: Vec<Option<Arc<Node>>>,
    statuses: Vec<NodeStatus>,
    capacities: Vec<NodeCapacity>,
    /// For each resource beyond CPU and memory, its share of each node.
    other_usage: Vec<Vec<ResourceUsage>>,
    pods_by_node: Vec<Vec<PodId>>,
    by_name: BTreeMap<String, NodeId>,
    templates: Vec<Arc<Template>>,
    by_template: BTreeMap<Arc<PodTemplate>, TemplateId>,
    by_label: Arc<LabelIndex>,
    /// The domains of each topology that a template names, computed on demand and kept until labels of nodes change.
    topologies: BTreeMap<String, Arc<OnceLock<Domains>>>,
    /// Computed on demand, and kept until a node changes.
    taint_classes: Arc<OnceLock<Vec<u32>>>,
    /// The bound pods of each template.
    pods_by_template: Vec<BTreeSet<PodId>>,
    pods: Vec<Option<Bound>>,
    free: Vec<PodId>,
    namespaces: BTreeMap<String, Labels>,
    /// The nodes that have each image, ascending, with its size there.
    images: BTreeMap<String, Vec<(NodeId, i64)>>,
    /// How many nodes have taints that make them less welcome.
    soft_tainted_count: u32,
}

impl Default for Cluster {
    fn default() -> Self {
        Self {
            resources: RESOURCES.map(str::to_owned).to_vec(),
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
            free: Vec::new(),
            namespaces: BTreeMap::new(),
            images: BTreeMap::new(),
            soft_tainted_count: 0,
        }
    }
}

impl Cluster {
    /// The nodes that are there, in the order of their ids.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, &Node)> {
        self.nodes.iter().enumerate().filter_map(|(place, node)| Some((NodeId(place as u32), &**node.as_ref()?)))
    }

    /// A node, when it is there.
    pub fn node(&self, node: NodeId) -> Option<&Node> {
        self.nodes.get(node.index())?.as_deref()
    }

    /// The node of this name.
    pub fn node_named(&self, name: &str) -> Option<NodeId> {
        self.by_name.get(name).copied()
    }

    /// What pods of a template have in common.
    pub fn pod_template(&self, template: TemplateId) -> &PodTemplate {
        &self.template(template).pod
    }

    /// A bound pod, when it is there.
    pub fn pod(&self, pod: PodId) -> Option<&Bound> {
        self.pods.get(pod.0 as usize)?.as_ref()
    }

    /// All bound pods, in the order of their ids.
    pub fn pods(&self) -> impl Iterator<Item = (PodId, &Bound)> {
        self.pods.iter().enumerate().filter_map(|(place, pod)| Some((PodId(place as u32), pod.as_ref()?)))
    }

    /// The pods on a node, in the order in which they came.
    pub fn pods_on(&self, node: NodeId) -> &[PodId] {
        self.pods_by_node.get(node.index()).map_or(&[], Vec::as_slice)
    }

    /// How much of a resource is taken on a node.
    pub fn requested(&self, node: NodeId, resource: &str) -> i64 {
        let id = self.resources.iter().position(|known| known == resource);
        id.map_or(0, |id| self.usage(id, node).requested)
    }

    /// What a pod of a template takes of a node: the resources of which it requests more than nothing.
    pub fn requests(&self, template: TemplateId) -> impl Iterator<Item = (&str, i64)> {
        let demand = &self.template(template).demand;
        let all =
            [CPU, MEMORY].map(|id| (id, demand.requested[id])).into_iter().chain(demand.other_requests.iter().copied());
        all.filter(|(_, amount)| *amount > 0).map(|(id, amount)| (self.resource_name(id), amount))
    }

    /// Adds a node.
    ///
    /// # Errors
    ///
    /// When another has its name, or a quantity is below 0 or beyond 2⁵³.
    pub(super) fn add_node(&mut self, node: Node) -> Result<NodeId, Invalid> {
        node.check()?;
        if self.by_name.contains_key(&node.name) {
            return Err(Invalid::new("name", format!("there is a node {:?} already", node.name)));
        }
        let id = NodeId(self.nodes.len() as u32);
        self.nodes.push(None);
        self.statuses.push(NodeStatus::Gone);
        let none = ResourceUsage::default();
        self.capacities.push(NodeCapacity { cpu: none, memory: none, pods: 0, pods_max: 0 });
        self.other_usage.iter_mut().for_each(|column| column.push(none));
        self.pods_by_node.push(Vec::new());
        self.set_node(id, Some(node));
        Ok(id)
    }

    /// Describes a node anew; its pods stay.
    ///
    /// # Errors
    ///
    /// When it is not there, another has the new name, or a quantity is below 0 or beyond 2⁵³.
    pub(super) fn update_node(&mut self, id: NodeId, node: Node) -> Result<(), Invalid> {
        node.check()?;
        if self.node(id).is_none() {
            return Err(Invalid::new("id", format!("there is no node {}", id.0)));
        }
        if self.node_named(&node.name).is_some_and(|other| other != id) {
            return Err(Invalid::new("name", format!("there is a node {:?} already", node.name)));
        }
        self.set_node(id, Some(node));
        Ok(())
    }

    /// What a node is from now on; `None` when it is gone, which only an empty one can be.
    pub(super) fn set_node(&mut self, id: NodeId, node: Option<Node>) {
        let place = id.index();
        if self.node(id).map(|old| &old.labels) != node.as_ref().map(|new| &new.labels) {
            self.topologies.values_mut().for_each(|domains| *domains = Arc::default());
        }
        self.taint_classes = Arc::default();
        if let Some(old) = self.nodes[place].take() {
            self.by_name.remove(&old.name);
            self.soft_tainted_count -= u32::from(has_soft_taint(&old));
            for image in old.images.keys() {
                let holders = self.images.get_mut(image).expect("the node has it");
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
            self.usage_mut(id, place).allocatable = allocatable;
        }
        self.capacities[place].pods_max = node.as_ref().map_or(0, |node| node.pods_max.unwrap_or(u32::MAX));
        self.statuses[place] = NodeStatus::Gone;
        if let Some(mut node) = node {
            node.images = node.images.into_iter().map(|(image, size)| (image::with_tag(&image), size)).gather();
            self.statuses[place] = NodeStatus::of(&node);
            self.by_name.insert(node.name.clone(), id);
            self.soft_tainted_count += u32::from(has_soft_taint(&node));
            for (image, size) in &node.images {
                let holders = self.images.entry(image.clone()).or_default();
                holders.insert(holders.partition_point(|(other, _)| *other < id), (id, *size));
            }
            self.nodes[place] = Some(Arc::new(node));
        }
    }

    /// The template with this content.
    ///
    /// # Errors
    ///
    /// When something of it makes no sense, by its path.
    pub(super) fn add_template(&mut self, pod: PodTemplate) -> Result<TemplateId, Invalid> {
        if let Some(known) = self.by_template.get(&pod) {
            return Ok(*known);
        }
        pod.check()?;
        let demand = Demand::new(&pod, |resource| self.intern_resource(resource))?;
        let containers = pod.init_containers.iter().chain(&pod.containers);
        let images = containers.map(|container| image::with_tag(&container.image)).collect();
        let selects_nodes =
            pod.node_name.is_some() || !pod.node_selector.is_empty() || pod.node_affinity.required.is_some();
        let id = TemplateId(self.templates.len() as u32);
        Arc::make_mut(&mut self.by_label).add(id, &pod);
        let spread_keys = pod.spread.iter().map(|it| &it.topology_key);
        for key in spread_keys.chain(pod.terms().into_iter().map(|it| &it.topology_key)) {
            self.topologies.entry(key.clone()).or_default();
        }
        let avoids_unschedulable = taint::avoids_unschedulable(&pod);
        let pod = Arc::new(pod);
        self.by_template.insert(pod.clone(), id);
        self.pods_by_template.push(BTreeSet::new());
        self.templates.push(Arc::new(Template { pod, demand, images, selects_nodes, avoids_unschedulable }));
        Ok(id)
    }

    /// Puts a pod on a node, whether or not it should be there.
    ///
    /// # Errors
    ///
    /// When the node is not there, or more would be taken of it than a number can say.
    pub(super) fn bind(&mut self, bound: Bound) -> Result<PodId, Invalid> {
        if self.node(bound.node).is_none() {
            return Err(Invalid::new("node", format!("there is no node {}", bound.node.0)));
        }
        let template = self.templates[bound.template.0 as usize].clone();
        if !self.can_add(bound.node, &template.demand) {
            return Err(Invalid::new("requests", "all pods of the node together request too much"));
        }
        self.add_usage(bound.node, &template.demand, 1);
        let pod = self.free.pop().unwrap_or_else(|| {
            self.pods.push(None);
            PodId(self.pods.len() as u32 - 1)
        });
        self.pods[pod.0 as usize] = Some(bound);
        self.pods_by_node[bound.node.index()].push(pod);
        self.pods_by_template[bound.template.0 as usize].insert(pod);
        Ok(pod)
    }

    /// Takes a pod off its node; `None` when it is not there.
    pub(super) fn unbind(&mut self, pod: PodId) -> Option<Bound> {
        let bound = self.pods.get_mut(pod.0 as usize)?.take()?;
        let template = self.templates[bound.template.0 as usize].clone();
        self.add_usage(bound.node, &template.demand, -1);
        self.pods_by_template[bound.template.0 as usize].remove(&pod);
        let on = &mut self.pods_by_node[bound.node.index()];
        on.retain(|other| *other != pod);
        self.free.push(pod);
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

    /// Whether the sums stay below what a number can say.
    fn can_add(&self, node: NodeId, demand: &Demand) -> bool {
        let room = &self.capacities[node.index()];
        let pairs = [(room.cpu, CPU), (room.memory, MEMORY)];
        let main = pairs
            .iter()
            .all(|(share, id)| share.nonzero_requested.checked_add(demand.nonzero_requested[*id]).is_some());
        let more = |(id, amount): &(ResourceId, i64)| self.usage(*id, node).requested.checked_add(*amount).is_some();
        main && demand.other_requests.iter().all(more) && room.pods < u32::MAX
    }

    fn add_usage(&mut self, node: NodeId, demand: &Demand, sign: i64) {
        let room = &mut self.capacities[node.index()];
        for (share, id) in [(&mut room.cpu, CPU), (&mut room.memory, MEMORY)] {
            share.requested += sign * demand.requested[id];
            share.nonzero_requested += sign * demand.nonzero_requested[id];
        }
        room.pods = room.pods.wrapping_add_signed(sign as i32);
        for (id, amount) in &demand.other_requests {
            let share = self.usage_mut(*id, node.index());
            share.requested += sign * amount;
            share.nonzero_requested += sign * amount;
        }
    }

    fn intern_resource(&mut self, name: &str) -> ResourceId {
        self.resources.iter().position(|known| known == name).unwrap_or_else(|| {
            self.resources.push(name.to_owned());
            self.other_usage.push(vec![ResourceUsage::default(); self.nodes.len()]);
            self.resources.len() - 1
        })
    }
}

fn has_soft_taint(node: &Node) -> bool {
    node.taints.iter().any(|taint| taint.effect == Effect::PreferNoSchedule)
}
