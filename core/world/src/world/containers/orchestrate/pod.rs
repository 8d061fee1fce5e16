//! A service's containers, nodes and what runs on them in the kube-scheduler's terms.
//!
//! Amounts are in thousandths, as everywhere in the world. A container that says nothing of processors counts as 100
//! millicores when nodes are scored, as upstream has it; of memory and disk, whose unit is the scenario's own, it counts
//! as nothing. Images are taken to be given in mebibytes, as those of imported scenarios are.

use std::collections::BTreeMap;
use switchyard_algorithms::kube::{
    Container, Invalid, PodTemplate, Quantities, Requirement, Selector, Toleration, TolerationOperator,
};
use switchyard_base::ids::Resources;
pub(in crate::world) use switchyard_scenario::constraints::kube_taint;
use switchyard_scenario::constraints::pod_template;
use switchyard_scenario::{Image, ServiceKind, ServiceSpec};

/// The label that says of which service a container is.
const SERVICE: &str = "service";
/// The labels that tell the versions of a Deployment, and of other services, apart.
const VERSIONS: [&str; 2] = ["pod-template-hash", "controller-revision-hash"];
/// The taint of a node that takes no new pods.
const UNSCHEDULABLE: &str = "node.kubernetes.io/unschedulable";
/// Where services live.
pub(in crate::world) const NAMESPACE: &str = "default";
/// Where tasks are told apart from services.
const TASKS: &str = "tasks";

/// What the containers of a service have in common; their image is that of a version.
pub(in crate::world) fn template(spec: &ServiceSpec, demand: &Resources) -> Result<PodTemplate, Invalid> {
    let mut labels = spec.labels.clone();
    labels.entry(SERVICE.to_owned()).or_insert_with(|| spec.name.clone());
    let mut requests = with_extended(quantities(demand), spec.extended());
    if spec.requests.cpu.or(spec.limits.cpu).is_none() {
        requests.remove("cpu");
    }
    let own = [Requirement::equals(SERVICE, labels[SERVICE].clone())].into_iter().collect();
    let mut pod = PodTemplate {
        namespace: NAMESPACE.to_owned(),
        containers: vec![Container { image: spec.image.name.clone(), requests, limits: Quantities::new() }],
        priority: spec.priority,
        never_preempts: !spec.preempts,
        labels,
        ..pod_template(spec, &own)?
    };
    pod.tolerations.extend((spec.kind == ServiceKind::Daemon).then(unschedulable_toleration));
    Ok(pod)
}

/// Whether containers of a service ask for labels of their own.
pub(in crate::world) fn compares_own_labels(spec: &ServiceSpec) -> bool {
    let affinities = [&spec.affinity.pod, &spec.affinity.anti];
    let required = affinities.iter().flat_map(|affinity| &affinity.required);
    let required = required.flat_map(|term| term.match_label_keys.iter().chain(&term.mismatch_label_keys));
    let preferred = affinities.iter().flat_map(|affinity| &affinity.preferred);
    let preferred = preferred.flat_map(|term| term.match_label_keys.iter().chain(&term.mismatch_label_keys));
    let spread = spec.spread.iter().flat_map(|spread| &spread.match_label_keys);
    required.chain(preferred).chain(spread).next().is_some()
}

/// Gives containers the labels by which Kubernetes tells the versions of a service apart. Those of the first version may
/// have them already.
pub(super) fn mark_version(pod: &mut PodTemplate, service: &str, version: u16) {
    for key in VERSIONS {
        if version > 0 || !pod.labels.contains_key(key) {
            pod.labels.insert(key.to_owned(), format!("{service}-{version}"));
        }
    }
}

/// What lets a daemon onto nodes that are being drained.
pub(super) fn unschedulable_toleration() -> Toleration {
    Toleration { key: UNSCHEDULABLE.to_owned(), operator: TolerationOperator::Exists, ..Toleration::default() }
}

/// What tasks hold of a node, all together: they cannot be preempted.
pub(in crate::world) fn tasks_template(held: &Resources) -> PodTemplate {
    PodTemplate {
        namespace: TASKS.to_owned(),
        containers: vec![Container { requests: quantities(held), ..Container::default() }],
        priority: i32::MAX,
        ..PodTemplate::default()
    }
}

/// Which containers are of the service of this template.
pub(super) fn same_service(pod: &PodTemplate) -> Selector {
    [Requirement::equals(SERVICE, pod.labels[SERVICE].clone())].into_iter().collect()
}

/// The three resources by the names that manifests use.
pub(in crate::world) fn quantities(amounts: &Resources) -> Quantities {
    let named = [("cpu", amounts.cpu), ("memory", amounts.memory), ("ephemeral-storage", amounts.disk)];
    named.map(|(name, amount)| (name.to_owned(), i64::from(amount))).into()
}

/// The same with what else there is a number of.
pub(super) fn with_extended(mut quantities: Quantities, extended: &BTreeMap<String, u64>) -> Quantities {
    quantities.extend(extended.iter().map(|(name, amount)| (name.clone(), *amount as i64)));
    quantities
}

/// The size of an image in bytes.
pub(in crate::world) fn image_bytes(image: &Image) -> i64 {
    const LARGEST: f64 = (1_i64 << 52) as f64;
    (image.size * 1_048_576.0).clamp(0.0, LARGEST) as i64
}

/// Tolerations as they are when no pod may tolerate that a node is drained or believed to be down: one that is for
/// every taint is one for each of the taints that nodes were given.
pub(super) fn tolerations_for_taints(tolerations: &[Toleration], keys: &[&str]) -> Vec<Toleration> {
    let mut all = Vec::new();
    for toleration in tolerations {
        match toleration.key.as_str() {
            "" => all.extend(keys.iter().map(|key| Toleration { key: (*key).to_owned(), ..toleration.clone() })),
            key if keys.contains(&key) => all.push(toleration.clone()),
            _ => {}
        }
    }
    all
}
