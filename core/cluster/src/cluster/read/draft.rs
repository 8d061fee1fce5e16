//! A pod during admission, and the steps that need no other objects: default spread constraints, a named node, and what
//! it counts for in quotas.

use super::amounts::{Amounts, merge};
use super::pod::Spec;
use crate::cluster::node::{self, HOSTNAME, ZONES};
use crate::cluster::pod::{OWN_LABELS, REVISION, Traits};
use crate::cluster::quota::{Charge, REQUIRED};
use crate::cluster::sentence::{Phrase, Sentence};
use crate::kube::{
    Cluster, Container, Effect, NodeTerm, PodTemplate, Quantities, Requirement, SpreadConstraint, Toleration,
    TolerationOperator, WhenUnsatisfiable,
};

/// The label of a namespace by which Pod Security Admission refuses pods.
pub const SECURITY: &str = "pod-security.kubernetes.io/enforce";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    /// The pod is in the cluster.
    Existing,
    /// It is about to be created.
    New,
}

/// A pod on its way through admission.
pub struct Draft<'a> {
    pub spec: &'a Spec,
    pub stage: Stage,
    pub template: PodTemplate,
    pub traits: Traits,
    pub charge: Charge,
}

impl Draft<'_> {
    /// Notes an object that the files lack, or a field that is not simulated.
    pub fn lacks(&mut self, kind: &str, name: &str) {
        self.traits.unchecked.push(format!("{kind} {name}").trim_end().to_owned());
    }

    /// The scheduler spreads the pods of a ReplicaSet or a StatefulSet that have no constraints of their own. The pod's labels
    /// stand for its owner's selector.
    pub fn spread_by_default(&mut self) {
        let is_spread =
            ["Deployment", "ReplicaSet", "ReplicationController", "StatefulSet"].contains(&&*self.spec.owner);
        if !is_spread || !self.template.spread.is_empty() {
            return;
        }
        let shared =
            self.template.labels.iter().filter(|(key, _)| *key != REVISION && !OWN_LABELS.contains(&key.as_str()));
        let selector = Some(shared.map(|(key, value)| Requirement::equals(key, value)).collect());
        let soft = SpreadConstraint {
            selector,
            when_unsatisfiable: WhenUnsatisfiable::ScheduleAnyway,
            match_label_keys: vec![REVISION.to_owned()],
            optional: true,
            ..SpreadConstraint::default()
        };
        let by = |key: &str, max_skew| SpreadConstraint { topology_key: key.to_owned(), max_skew, ..soft.clone() };
        self.template.spread = vec![by(HOSTNAME, 3), by(ZONES[0], 5)];
    }

    /// What others than the default scheduler decide. A gate or another scheduler holds an existing pod; what they will do
    /// with a new one is not known.
    pub fn leave_to_others(&mut self, cluster: &Cluster) -> Option<Sentence> {
        let spec = self.spec;
        if self.stage == Stage::Existing {
            let gated = spec.gate.as_ref().map(|gate| Phrase::Gated.with(&[gate]));
            return gated.or_else(|| Some(Phrase::OtherScheduler.with(&[spec.scheduler.as_ref()?])));
        }
        let security = cluster.namespace(&spec.template.namespace).and_then(|labels| labels.get(SECURITY));
        let security = security.filter(|level| *level != "privileged" && !spec.was_admitted);
        let fields = [("schedulingGates", spec.gate.as_ref()), ("schedulerName", spec.scheduler.as_ref())];
        for (field, value) in fields.into_iter().chain([(SECURITY, security)]) {
            value.into_iter().for_each(|value| self.lacks(field, value));
        }
        if let Some(name) = &spec.node_name {
            pin(&mut self.template, name);
        }
        None
    }

    pub fn charge(&mut self, amounts: &Amounts, mut total: Container) {
        let (pod, charge) = (&self.template, &mut self.charge);
        let states = |amounts: &Container, key: &str| match key.split_once('.') {
            Some(("requests", name)) => amounts.requests.contains_key(name),
            other => other.is_some_and(|(_, name)| amounts.limits.contains_key(name)),
        };
        let unstated = |key| Some((key, amounts.parts.iter().find(|it| !states(&it.amounts, key))?.name.clone()));
        charge.unstated.extend(REQUIRED.into_iter().filter(|_| amounts.whole.is_none()).filter_map(unstated));
        let is_best_effort = ["cpu", "memory"].iter().all(|name| total.requests.get(*name).is_none_or(|it| *it == 0));
        let required = pod.affinity.iter().chain(&pod.anti_affinity);
        let preferred = pod.preferred_affinity.iter().chain(&pod.preferred_anti_affinity).map(|it| &it.term);
        let crosses = required.chain(preferred).any(|it| !it.namespaces.is_empty() || it.namespace_selector.is_some());
        let scopes = [
            Some(if is_best_effort { "BestEffort" } else { "NotBestEffort" }),
            Some(if self.spec.has_deadline { "Terminating" } else { "NotTerminating" }),
            crosses.then_some("CrossNamespacePodAffinity"),
            (!self.spec.priority_class.is_empty()).then_some("PriorityClass"),
        ];
        charge.scopes.extend(scopes.into_iter().flatten().map(|it| (it.to_owned(), self.spec.priority_class.clone())));
        let mut overhead =
            Container { requests: pod.overhead.clone(), limits: pod.overhead.clone(), image: String::new() };
        overhead.limits.retain(|name, _| total.limits.contains_key(name));
        merge(&mut total, &overhead, i64::saturating_add);
        let requests = total.requests.into_iter().map(|(name, amount)| (format!("requests.{name}"), amount));
        let limits = total.limits.into_iter().map(|(name, amount)| (format!("limits.{name}"), amount));
        charge.amounts.extend(requests.chain(limits).chain([("pods".to_owned(), 1)]));
    }

    /// A claim that is created with the pod counts in quotas.
    pub fn charge_claim(&mut self, class: &str, size: i64) {
        let amounts: &mut Quantities = &mut self.charge.amounts;
        for prefix in [String::new(), format!("{class}.storageclass.storage.k8s.io/")] {
            for (name, amount) in [("persistentvolumeclaims", 1), ("requests.storage", size)] {
                let sum = amounts.entry(format!("{prefix}{name}")).or_default();
                *sum = sum.saturating_add(amount);
            }
        }
    }
}

/// A pod that names its node passes no scheduler. The kubelet checks room, ports, labels and `NoExecute` taints.
fn pin(pod: &mut PodTemplate, name: &str) {
    let terms = pod.node_affinity.required.get_or_insert_with(|| vec![NodeTerm::default()]);
    terms.iter_mut().for_each(|term| term.fields = node::named(name).fields);
    let (operator, effect) = (TolerationOperator::Exists, Some(Effect::NoSchedule));
    pod.tolerations.push(Toleration { operator, effect, ..Toleration::default() });
    (pod.spread, pod.affinity, pod.anti_affinity, pod.never_preempts) = (Vec::new(), Vec::new(), Vec::new(), true);
}
