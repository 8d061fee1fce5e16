//! Admission: from a pod as it is written to the pod that the scheduler sees, or to the reason why it is not created.
//!
//! Priority classes, runtime classes and limit ranges apply to new pods; an existing pod keeps what it was given. A class is
//! known to be missing only when the files have others of its kind. Otherwise it is noted as unchecked.

use super::draft::{Draft, Stage};
use super::limits::{self, Limit};
use super::placement::tolerations;
use super::pod::{PORT_SHARES, Spec, controller};
use super::storage::Storage;
use super::value::{invalid, quantities, word};
use crate::cluster::detail::Detail;
use crate::cluster::node;
use crate::cluster::pod::{Phase, Pod, Traits, not_created};
use crate::cluster::quota::Charge;
use crate::cluster::resource::PORT;
use crate::cluster::sentence::{Phrase, Sentence};
use crate::import::kubernetes::object::Object;
use crate::import::kubernetes::priority;
use crate::import::tree::{labels, read};
use crate::kube::{Node, NodeId, PodTemplate, Scheduler};
use crate::yaml::ReadError;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The most resources, host ports and topologies of volumes together: the scheduler keeps each for every node.
const RESOURCES_MAX: usize = 2_000;

/// A PriorityClass or a RuntimeClass, with what it puts into a pod.
#[derive(Clone, Debug)]
struct Class {
    /// The global default has the empty name.
    name: String,
    gives: PodTemplate,
}

#[derive(Clone, Debug, Default)]
pub struct Admission {
    priorities: Vec<Class>,
    runtimes: Vec<Class>,
    /// Runtime classes that are known only by the overhead of their pods.
    seen_runtimes: Vec<Class>,
    limits: Vec<Limit>,
    pub storage: Storage,
    resources: BTreeSet<String>,
}

impl Admission {
    /// Takes note of an object that pods refer to.
    pub fn take(&mut self, object: &Object) -> Result<(), ReadError> {
        let (node, mut gives) = (object.node, PodTemplate::default());
        match object.kind.as_str() {
            "PriorityClass" => {
                gives.never_preempts = word(node, &["preemptionPolicy"]) == Some("Never");
                gives.priority = read(node, "value", priority)?.unwrap_or(0);
                if word(node, &["globalDefault"]) == Some("true") {
                    self.priorities.push(Class { name: String::new(), gives: gives.clone() });
                }
                self.priorities.push(Class { name: object.name()?, gives });
            }
            "RuntimeClass" => {
                gives.overhead = read(node, "overhead", |it| quantities(it, "podFixed"))?.unwrap_or_default();
                read(node, "scheduling", |scheduling| {
                    gives.node_selector = read(scheduling, "nodeSelector", labels)?.unwrap_or_default();
                    tolerations(scheduling).map(|all| gives.tolerations = all)
                })?;
                self.runtimes.push(Class { name: object.name()?, gives });
            }
            "LimitRange" => self.limits.extend(Limit::all(object)?),
            _ => self.storage.take(object)?,
        }
        Ok(())
    }

    /// The pod of a spec, not yet bound.
    pub fn admit(&mut self, scheduler: &mut Scheduler, spec: &Spec, stage: Stage) -> Result<Pod, ReadError> {
        let traits =
            Traits { containers: spec.amounts.names(), unchecked: spec.unchecked.clone(), ..Traits::default() };
        let mut pod = Draft { spec, stage, template: spec.template.clone(), traits, charge: Charge::default() };
        pod.spread_by_default();
        let refusals = [self.rank(&mut pod), self.sandbox(&mut pod), self.limit(&mut pod)];
        let refusal = refusals.into_iter().flatten().next().filter(|_| stage == Stage::New);
        let mut hold = refusal.or(pod.leave_to_others(scheduler.cluster()));
        for claim in &spec.claims {
            hold = hold.or(self.storage.mount(scheduler.cluster(), &mut pod, claim));
        }
        let Draft { mut template, traits, charge, .. } = pod;
        template.overhead.extend(spec.ports.clone());
        let containers = template.containers.iter().chain(&template.init_containers);
        self.register(containers.flat_map(|container| container.requests.keys()).chain(template.overhead.keys()))?;
        Ok(Pod {
            name: format!("{}/{}", template.namespace, spec.name),
            workload: None,
            controller: controller(&spec.owner),
            ordinal: None,
            template: scheduler.template(template).map_err(invalid)?,
            bound: None,
            nominated: None,
            phase: Phase::Pending,
            created: None,
            startup: spec.startup,
            grace: spec.grace,
            tolerates_loss: spec.tolerates_loss,
            has_local_data: spec.has_local_data,
            safe_to_evict: spec.safe_to_evict,
            charge: Arc::new(charge),
            traits: Arc::new(traits),
            budgets: Vec::new(),
            hold,
            message: None,
            replacement: None,
        })
    }

    fn rank(&self, pod: &mut Draft) -> Option<Sentence> {
        let (spec, name) = (pod.spec, pod.spec.priority_class.as_str());
        let class = match name {
            "system-cluster-critical" => Some((2_000_000_000, false)),
            "system-node-critical" => Some((2_000_001_000, false)),
            _ => find(&self.priorities, name).map(|class| (class.priority, class.never_preempts)),
        };
        let (priority, never_preempts) = class.unwrap_or_default();
        let is_anew = pod.stage == Stage::New && spec.was_admitted && class.is_some();
        pod.template.priority = spec.priority.filter(|_| !is_anew).unwrap_or(priority);
        pod.template.never_preempts = spec.never_preempts.filter(|_| !is_anew).unwrap_or(never_preempts);
        if class.is_some() || name.is_empty() {
            return None;
        }
        if self.priorities.is_empty() && spec.priority.is_none() {
            pod.lacks("PriorityClass", name);
        }
        (!self.priorities.is_empty()).then(|| not_created().and(Detail::NoSuchClass, &[&"PriorityClass", &name]))
    }

    fn sandbox(&mut self, pod: &mut Draft) -> Option<Sentence> {
        let (spec, name) = (pod.spec, &pod.spec.runtime_class);
        let seen = find(&self.seen_runtimes, name);
        match find(&self.runtimes, name) {
            _ if name.is_empty() => {}
            _ if spec.was_admitted && pod.stage == Stage::Existing => {
                let gives = PodTemplate { overhead: spec.template.overhead.clone(), ..PodTemplate::default() };
                self.seen_runtimes.extend(seen.is_none().then(|| Class { name: name.clone(), gives }));
            }
            Some(class) => {
                pod.template.overhead.clone_from(&class.overhead);
                pod.template.node_selector.extend(class.node_selector.clone());
                let more = class.tolerations.iter().filter(|it| !spec.template.tolerations.contains(it));
                pod.template.tolerations.extend(more.cloned());
            }
            None if !self.runtimes.is_empty() => {
                return Some(not_created().and(Detail::NoSuchClass, &[&"RuntimeClass", name]));
            }
            None if spec.was_admitted => {}
            None => {
                pod.template.overhead.extend(seen.map(|class| class.overhead.clone()).unwrap_or_default());
                pod.lacks("RuntimeClass", name);
            }
        }
        None
    }

    fn limit(&self, pod: &mut Draft) -> Option<Sentence> {
        let (spec, mut amounts) = (pod.spec, pod.spec.amounts.clone());
        let limits = || self.limits.iter().filter(|limit| limit.namespace == spec.template.namespace);
        // A pod of a cluster has been admitted, perhaps before there was a limit range.
        if pod.stage == Stage::New || !spec.was_admitted {
            limits().for_each(|limit| limit.give_defaults(&mut amounts));
        }
        let total = amounts.fill(&mut pod.template);
        let refusal = limits().find_map(|limit| limit.refusal(&amounts, &total));
        pod.charge(&amounts, total);
        refusal.or_else(|| limits::above_limit(&amounts))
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

    /// Gives a node the ports and volumes that pods have asked for.
    pub fn equip(&self, node: &mut Node) {
        let ports = self.resources.iter().filter(|name| name.starts_with(PORT));
        node.allocatable.extend(ports.map(|port| (port.clone(), PORT_SHARES)));
        self.storage.equip(node);
    }

    pub fn equip_all(&self, scheduler: &mut Scheduler) {
        let ids: Vec<NodeId> = scheduler.cluster().nodes().map(|(id, _)| id).collect();
        for id in ids {
            let mut node = node::get(scheduler.cluster(), id).clone();
            self.equip(&mut node);
            if node != *node::get(scheduler.cluster(), id) {
                scheduler.update_node(id, node).expect("its name is the same, and the amounts are small");
            }
        }
    }
}

fn find<'a>(classes: &'a [Class], name: &str) -> Option<&'a PodTemplate> {
    classes.iter().rfind(|class| class.name == name).map(|class| &class.gives)
}
