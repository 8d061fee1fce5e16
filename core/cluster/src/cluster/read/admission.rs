//! What a pod's `spec` refers to by name or gets by default: priority classes, limit ranges, claims and their volumes.

use super::placement::node_terms;
use super::value::{invalid, quantities, word};
use crate::cluster::node;
use crate::cluster::resource::{PLENTY, PORT, VOLUME};
use crate::cluster::sentence::{Phrase, Sentence};
use crate::import::kubernetes::object::Object;
use crate::import::kubernetes::{objects, priority};
use crate::import::tree::{need, read};
use crate::kube::{Cluster, Container, NodeId, NodeTerm, PodTemplate, Scheduler, TemplateId};
use crate::yaml::ReadError;
use std::collections::{BTreeMap, BTreeSet};

/// The most resources, host ports and topologies of volumes together: the scheduler keeps each for every node.
const RESOURCES_MAX: usize = 2_000;

#[derive(Clone, Copy, Debug, Default)]
pub struct Class {
    pub priority: i32,
    pub never_preempts: bool,
}

#[derive(Clone, Debug)]
enum Claim {
    Bound { volume: String },
    Unbound { class: String },
}

#[derive(Clone, Debug, Default)]
pub struct Admission {
    /// The global default has the empty name.
    classes: BTreeMap<String, Class>,
    /// What containers of a namespace get that do not say.
    pub defaults: BTreeMap<String, Container>,
    /// By `namespace/name`.
    claims: BTreeMap<String, Claim>,
    /// The nodes that reach each volume; `None` for all.
    volumes: BTreeMap<String, Option<Vec<NodeTerm>>>,
    /// Storage classes that bind a claim before its pod is scheduled.
    immediate: BTreeSet<String>,
    /// The topologies that are resources, each named by its place.
    topologies: Vec<Vec<NodeTerm>>,
    resources: BTreeSet<String>,
    /// Claims that pods name, whose volumes are not in the files.
    pub unknown_claims: BTreeSet<String>,
}

impl Admission {
    /// Takes note of an object of one of these kinds.
    pub fn take(&mut self, object: &Object) -> Result<(), ReadError> {
        let node = object.node;
        match object.kind.as_str() {
            "PriorityClass" => {
                let never_preempts = word(node, &["preemptionPolicy"]) == Some("Never");
                let class = Class { priority: read(node, "value", priority)?.unwrap_or(0), never_preempts };
                if word(node, &["globalDefault"]) == Some("true") {
                    self.classes.insert(String::new(), class);
                }
                self.classes.insert(object.name()?, class);
            }
            "LimitRange" => {
                let limits = need(node, "spec", |spec| {
                    objects(spec, "limits", |it| Ok((quantities(it, "defaultRequest")?, quantities(it, "default")?)))
                })?;
                let defaults = self.defaults.entry(object.namespace()?).or_default();
                for (requests, limits) in limits {
                    defaults.requests.extend(limits.clone().into_iter().chain(requests));
                    defaults.limits.extend(limits);
                }
            }
            "PersistentVolumeClaim" => {
                let said = |key| word(node, &["spec", key]).unwrap_or_default().to_owned();
                let claim = match said("volumeName") {
                    volume if volume.is_empty() => Claim::Unbound { class: said("storageClassName") },
                    volume => Claim::Bound { volume },
                };
                self.claims.insert(format!("{}/{}", object.namespace()?, object.name()?), claim);
            }
            "PersistentVolume" => {
                let terms =
                    read(node, "spec", |spec| read(spec, "nodeAffinity", |it| read(it, "required", node_terms)))?;
                self.volumes.insert(object.name()?, terms.flatten().flatten());
            }
            "StorageClass" if word(node, &["volumeBindingMode"]) != Some("WaitForFirstConsumer") => {
                self.immediate.insert(object.name()?);
            }
            _ => {}
        }
        Ok(())
    }

    pub fn class(&self, name: &str) -> Class {
        match name {
            "system-cluster-critical" => Class { priority: 2_000_000_000, never_preempts: false },
            "system-node-critical" => Class { priority: 2_000_001_000, never_preempts: false },
            name => self.classes.get(name).copied().unwrap_or_default(),
        }
    }

    /// Confines a pod to the nodes that reach the volume of a claim, or says why the claim holds the pod back.
    pub fn mount(&mut self, cluster: &Cluster, pod: &mut PodTemplate, claim: &str) -> Option<Sentence> {
        let name = format!("{}/{claim}", pod.namespace);
        let volume = match self.claims.get(&name) {
            Some(Claim::Bound { volume }) => self.volumes.get(volume),
            Some(Claim::Unbound { class }) => {
                return (class.is_empty() || self.immediate.contains(class))
                    .then(|| Phrase::ClaimUnbound.with(&[&claim]));
            }
            None => None,
        };
        if volume.is_none() {
            self.unknown_claims.insert(name);
        }
        let terms = volume?.as_ref()?;
        let known = self.topologies.iter().position(|known| known == terms);
        let mut nodes = cluster.nodes().filter(|(_, node)| terms.iter().any(|term| term.matches(node)));
        // Local volumes would make a resource for every node. Unlike an affinity, a name leaves the domains of spreads alone.
        if known.is_none()
            && let (Some((_, only)), None) = (nodes.next(), nodes.next())
            && pod.node_name.as_ref().is_none_or(|name| *name == only.name)
            && !terms.iter().any(|term| term.matches(&node::twin(only)))
        {
            pod.node_name = Some(only.name.clone());
            return None;
        }
        pod.overhead.insert(format!("{VOLUME}{}", known.unwrap_or(self.topologies.len())), 1);
        self.topologies.extend(known.is_none().then(|| terms.clone()));
        None
    }

    /// Counts the names of resources against their bound.
    pub fn register<'a>(&mut self, names: impl Iterator<Item = &'a String>) -> Result<(), ReadError> {
        for name in names {
            if !self.resources.contains(name) {
                self.resources.insert(name.clone());
            }
        }
        match self.resources.len() > RESOURCES_MAX {
            true => Err(ReadError::nowhere(Phrase::TooManyResources.with(&[&RESOURCES_MAX]).text)),
            false => Ok(()),
        }
    }

    /// Makes a template known to the scheduler.
    pub fn template(&mut self, scheduler: &mut Scheduler, pod: PodTemplate) -> Result<TemplateId, ReadError> {
        let containers = pod.containers.iter().chain(&pod.init_containers);
        self.register(containers.flat_map(|container| container.requests.keys()).chain(pod.overhead.keys()))?;
        scheduler.template(pod).map_err(invalid)
    }

    /// Gives every node the ports and volumes that pods have asked for.
    pub fn equip(&self, scheduler: &mut Scheduler) {
        let ids: Vec<NodeId> = scheduler.cluster().nodes().map(|(id, _)| id).collect();
        for id in ids {
            let node = node::get(scheduler.cluster(), id);
            let ports = self.resources.iter().filter(|name| name.starts_with(PORT)).map(|port| (port.clone(), 1));
            let reached =
                self.topologies.iter().enumerate().filter(|(_, terms)| terms.iter().any(|term| term.matches(node)));
            let all = ports.chain(reached.map(|(place, _)| (format!("{VOLUME}{place}"), PLENTY)));
            let new: Vec<_> = all.filter(|(name, _)| !node.allocatable.contains_key(name)).collect();
            if !new.is_empty() {
                let mut node = node.clone();
                node.allocatable.extend(new);
                scheduler.update_node(id, node).expect("its name is the same, and the amounts are small");
            }
        }
    }
}
