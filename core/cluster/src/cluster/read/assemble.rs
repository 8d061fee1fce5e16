//! Objects put together: pods on their nodes, under their workloads, budgets and quotas.

use super::shape::{DO_NOT_DISRUPT, NO_SCALE_DOWN};
use super::value::{annotation, at, condition, invalid, moment, own_labels, word};
use super::{Admission, Item, pod, rules};
use crate::cluster::pod::{Controller, Phase, Pod, Workload};
use crate::cluster::quota;
use crate::cluster::resource::VOLUME;
use crate::cluster::sentence::Phrase;
use crate::cluster::snapshot::{Refusal, Snapshot};
use crate::import::kubernetes::object::{Key, Object};
use crate::import::tree::{read, text, whole};
use crate::kube::{Labels, Profile, Scheduler, Search};
use crate::yaml::ReadError;
use std::collections::{BTreeMap, BTreeSet};

/// Four times what Kubernetes supports.
const NODES_MAX: usize = 20_000;

struct Assembly {
    snapshot: Snapshot,
    /// The owners of ReplicaSets.
    parents: BTreeMap<Key, Key>,
    workloads: BTreeMap<Key, usize>,
    unbound: Vec<Pod>,
    /// The workloads that have fewer pods than they want, and how many fewer.
    short: Vec<(usize, u32)>,
    /// Pods on nodes that are not in the files.
    strays: usize,
    scoped_quotas: usize,
}

pub fn snapshot(items: &[Item]) -> Result<Snapshot, Refusal> {
    match items.iter().filter(|item| item.object.kind == "Node").count() {
        0 => return Err(Phrase::NoNodes.with(&[]).into()),
        1..=NODES_MAX => {}
        _ => return Err(Phrase::TooManyNodes.with(&[&NODES_MAX]).into()),
    }
    // Questions place few pods of each template: an index would be built more often than used.
    let profile = Profile { search: Search::Scan, remembered: 0, ..Profile::default() };
    let snapshot = Snapshot {
        scheduler: Scheduler::new(profile).expect("the weights are the defaults"),
        pods: Vec::new(),
        workloads: Vec::new(),
        budgets: Vec::new(),
        quotas: Vec::new(),
        admission: Admission::default(),
        protected: Vec::new(),
        now: 0,
        notes: Vec::new(),
    };
    let (parents, workloads) = (BTreeMap::new(), BTreeMap::new());
    let mut assembly =
        Assembly { snapshot, parents, workloads, unbound: Vec::new(), short: Vec::new(), strays: 0, scoped_quotas: 0 };
    for pass in [Assembly::add_setting, Assembly::add_pod, Assembly::add_workload] {
        items.iter().try_for_each(|item| item.read(|object| pass(&mut assembly, object)))?;
    }
    Ok(assembly.finish())
}

impl Assembly {
    /// All that pods refer to.
    fn add_setting(&mut self, object: &Object) -> Result<(), ReadError> {
        let (snapshot, node) = (&mut self.snapshot, object.node);
        let heartbeat = condition(node, "Ready").and_then(|ready| moment(ready, &["lastHeartbeatTime"]));
        snapshot.now = snapshot.now.max(heartbeat.max(moment(node, &["metadata", "creationTimestamp"])).unwrap_or(0));
        let namespace = object.namespace()?;
        if snapshot.cluster().namespace(&namespace).is_none() {
            set_namespace(&mut snapshot.scheduler, namespace, Labels::new());
        }
        match object.kind.as_str() {
            "Node" => {
                let read = rules::node(object)?;
                snapshot.admission.register(read.allocatable.keys())?;
                let id = snapshot.scheduler.add_node(read).map_err(invalid)?;
                if [NO_SCALE_DOWN, DO_NOT_DISRUPT].iter().any(|key| annotation(node, key) == Some("true")) {
                    snapshot.protected.push(id);
                }
            }
            "Namespace" => set_namespace(&mut snapshot.scheduler, object.name()?, own_labels(node)?),
            "ReplicaSet" => self.parents.extend(Some(object.key()?).zip(object.owner()?)),
            "PodDisruptionBudget" => snapshot.budgets.push(rules::budget(object)?),
            "ResourceQuota" if rules::has_scopes(node) => self.scoped_quotas += 1,
            "ResourceQuota" => snapshot.quotas.extend(rules::quotas(object)?),
            _ => snapshot.admission.take(object)?,
        }
        Ok(())
    }

    fn add_pod(&mut self, object: &Object) -> Result<(), ReadError> {
        if object.kind != "Pod" || matches!(word(object.node, &["status", "phase"]), Some("Succeeded" | "Failed")) {
            return Ok(());
        }
        let Some(mut pod) = self.described(object)? else { return Ok(()) };
        if let Some(owner) = self.owner(object)?.filter(|owner| owner.kind != "Node") {
            let place = self.workload(owner, &pod);
            let workload = &mut self.snapshot.workloads[place];
            workload.replicas += u32::from(pod.phase != Phase::Terminating);
            // The newest pod has what webhooks add to the workload's template.
            if pod.created > workload.next.created {
                let startup = if pod.phase == Phase::Ready { pod.startup } else { workload.next.startup };
                workload.next = Pod { startup, ..pod.clone() };
            }
            pod.workload = Some(place);
        }
        let name = at(object.node, &["spec", "nodeName"]).map(text).transpose()?.filter(|name| !name.is_empty());
        match name.map(|name| self.snapshot.cluster().node_named(&name)) {
            Some(Some(node)) => {
                let start = moment(object.node, &["status", "startTime"]).or(pod.created).unwrap_or(0);
                let id = self.snapshot.scheduler.bind(pod.template, node, start).map_err(invalid)?;
                if pod.phase == Phase::Terminating {
                    self.snapshot.scheduler.terminate(id);
                }
                self.snapshot.pods.push(Pod { bound: Some(id), hold: None, ..pod });
            }
            Some(None) => self.strays += 1,
            None if pod.phase == Phase::Terminating => {}
            None => self.unbound.push(Pod { phase: Phase::Pending, ..pod }),
        }
        Ok(())
    }

    fn add_workload(&mut self, object: &Object) -> Result<(), ReadError> {
        if !["Deployment", "StatefulSet", "ReplicaSet", "ReplicationController"].contains(&object.kind.as_str()) {
            return Ok(());
        }
        let key = object.key()?;
        let place = match self.workloads.get(&key) {
            Some(place) => *place,
            None if self.parents.contains_key(&key) => return Ok(()),
            None => match self.described(object)? {
                Some(pod) => self.workload(key, &pod),
                None => return Ok(()),
            },
        };
        let wanted =
            read(object.node, "spec", |spec| read(spec, "replicas", |it| whole(it, i32::MAX as u32)))?.flatten();
        let replicas = &mut self.snapshot.workloads[place].replicas;
        let wanted = wanted.unwrap_or((*replicas).max(1));
        self.short.extend((wanted > *replicas).then(|| (place, wanted - *replicas)));
        *replicas = wanted;
        Ok(())
    }

    fn described(&mut self, object: &Object) -> Result<Option<Pod>, ReadError> {
        pod::described(object, &mut self.snapshot.admission, &mut self.snapshot.scheduler)
    }

    /// A ReplicaSet that is not in the files is named after its Deployment and the hash of its template.
    fn owner(&self, pod: &Object) -> Result<Option<Key>, ReadError> {
        let Some(owner) = pod.owner()? else { return Ok(None) };
        let hash = at(pod.node, &["metadata", "labels", "pod-template-hash"]).and_then(|hash| text(hash).ok());
        let stem = hash
            .and_then(|hash| owner.name.strip_suffix(&hash)?.strip_suffix('-'))
            .filter(|_| owner.kind == "ReplicaSet");
        let named = stem.map(|name| Key {
            namespace: owner.namespace.clone(),
            kind: "Deployment".to_owned(),
            name: name.to_owned(),
        });
        Ok(self.parents.get(&owner).cloned().or(named).or(Some(owner)))
    }

    fn workload(&mut self, key: Key, pod: &Pod) -> usize {
        *self.workloads.entry(key).or_insert_with_key(|key| {
            let name = format!("{}/{}/{}", key.namespace, key.kind.to_lowercase(), key.name);
            self.snapshot.workloads.push(Workload { name, replicas: 0, next: pod.clone() });
            self.snapshot.workloads.len() - 1
        })
    }

    fn finish(self) -> Snapshot {
        let mut snapshot = self.snapshot;
        snapshot.pods.extend(self.unbound);
        snapshot.admission.equip(&mut snapshot.scheduler);
        prepare_next_pods(&mut snapshot);
        count_budgets(&mut snapshot);
        count_quotas(&mut snapshot);
        let mut absent = 0_usize;
        for (workload, fewer) in self.short {
            let next = &snapshot.workloads[workload].next;
            match quota::refusing(&snapshot.quotas, next) {
                Some(quota) => snapshot.pods.push(Pod { hold: Some(quota.refusal(next)), ..next.clone() }),
                None => absent = absent.saturating_add(fewer as usize),
            }
        }
        let notes = [
            (Phrase::AbsentPods, absent),
            (Phrase::StrayPods, self.strays),
            (Phrase::UnknownClaims, snapshot.admission.unknown_claims.len()),
            (Phrase::ScopedQuotas, self.scoped_quotas),
            (Phrase::NoBudgets, usize::from(snapshot.budgets.is_empty())),
        ];
        snapshot.notes =
            notes.iter().filter(|(_, count)| *count > 0).map(|(phrase, count)| phrase.with(&[count])).collect();
        snapshot
    }
}

fn set_namespace(scheduler: &mut Scheduler, name: String, mut labels: Labels) {
    labels.insert("kubernetes.io/metadata.name".to_owned(), name.clone());
    scheduler.set_namespace(name, Some(labels));
}

/// The next pod of a workload goes by the workload's name. That of a StatefulSet gets volumes of its own.
fn prepare_next_pods(snapshot: &mut Snapshot) {
    for (place, Workload { name, next, .. }) in snapshot.workloads.iter_mut().enumerate() {
        *next = Pod { name: name.clone(), workload: Some(place), ..next.replica() };
        if next.controller == Controller::Stateful {
            let mut template = snapshot.scheduler.cluster().pod_template(next.template).clone();
            template.node_name = None;
            template.overhead.retain(|name, _| !name.starts_with(VOLUME));
            next.template = snapshot.scheduler.template(template).expect("it asks for less than a valid one");
        }
    }
}

fn count_budgets(snapshot: &mut Snapshot) {
    let Snapshot { scheduler, pods, workloads, budgets, .. } = snapshot;
    let mut by_namespace: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    budgets
        .iter()
        .enumerate()
        .for_each(|(place, budget)| by_namespace.entry(&budget.namespace).or_default().push(place));
    let mut by_template = BTreeMap::new();
    for pod in pods.iter_mut().chain(workloads.iter_mut().map(|workload| &mut workload.next)) {
        let labels = &scheduler.cluster().pod_template(pod.template).labels;
        let selects =
            |place: &usize| budgets[*place].selector.as_ref().is_some_and(|selector| selector.matches(labels));
        let near = by_namespace.get(pod.namespace()).into_iter().flatten().copied();
        let selecting: &Vec<usize> = by_template.entry(pod.template).or_insert_with(|| near.filter(selects).collect());
        pod.budgets.clone_from(selecting);
    }
    let mut counted = BTreeSet::new();
    for (pod, place) in pods.iter().flat_map(|pod| pod.budgets.iter().map(move |place| (pod, *place))) {
        budgets[place].healthy += i64::from(pod.phase == Phase::Ready);
        budgets[place].expected += match pod.workload {
            Some(workload) if counted.insert((place, workload)) => i64::from(workloads[workload].replicas),
            Some(_) => 0,
            None => 1,
        };
    }
}

/// A quota's status also counts pods that are not in the files; a manifest of a quota has no status.
fn count_quotas(snapshot: &mut Snapshot) {
    let reported: Vec<i64> = snapshot.quotas.iter_mut().map(|quota| std::mem::take(&mut quota.used)).collect();
    snapshot.pods.iter().for_each(|pod| quota::charge(&mut snapshot.quotas, pod, 1));
    snapshot.quotas.iter_mut().zip(reported).for_each(|(quota, reported)| quota.used = quota.used.max(reported));
}
