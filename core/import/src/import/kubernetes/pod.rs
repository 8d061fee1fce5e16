//! Pod specs: resources, probes, restart policy, constraints and priority.

use super::container::{self, Container, amounts, container, held};
use super::placement::{self, Unreachable};
use super::{Context, NAMESPACE, objects, priority};
use crate::clock::Duration;
use crate::import::assumed;
use crate::import::tree::{self, each, field, items, need, note_others, one_of, read, text};
use crate::scenario::{
    EvictionDelay, Expression, HOSTNAME, Health, Image, PodTerm, Restart, RestartPolicy, ServiceSpec,
};
use crate::yaml::{Node, ReadError};
use std::collections::BTreeMap;

/// A service, and the name of its pods' priority class.
pub struct Made {
    pub service: ServiceSpec,
    pub class: Option<String>,
    /// Whether its pods take ports of their nodes for themselves.
    takes_ports: bool,
}

/// What is read of a pod, or has no meaning for where and when it runs.
const KEYS: &[&str] = &[
    "affinity",
    "automountServiceAccountToken",
    "containers",
    "dnsConfig",
    "dnsPolicy",
    "enableServiceLinks",
    "ephemeralContainers",
    "hostAliases",
    "hostIPC",
    "hostNetwork",
    "hostPID",
    "hostUsers",
    "hostname",
    "imagePullSecrets",
    "initContainers",
    "nodeName",
    "nodeSelector",
    "os",
    "overhead",
    "preemptionPolicy",
    "priority",
    "priorityClassName",
    "restartPolicy",
    "schedulerName",
    "securityContext",
    "serviceAccount",
    "serviceAccountName",
    "setHostnameAsFQDN",
    "shareProcessNamespace",
    "subdomain",
    "terminationGracePeriodSeconds",
    "tolerations",
    "topologySpreadConstraints",
    "volumes",
];

/// Lists of a pod, what their items are, and which of their keys are read.
const LISTED: [(&str, &str, &[&str]); 4] = [
    ("containers", "a container", container::KEYS),
    ("initContainers", "a container", container::KEYS),
    ("tolerations", "a toleration", &["key", "operator", "value", "effect", "tolerationSeconds"]),
    (
        "topologySpreadConstraints",
        "a spread constraint",
        &[
            "labelSelector",
            "matchLabelKeys",
            "maxSkew",
            "minDomains",
            "nodeAffinityPolicy",
            "nodeTaintsPolicy",
            "topologyKey",
            "whenUnsatisfiable",
        ],
    ),
];

/// How long pods stay bound to a node that is gone, when they say nothing else.
const STAY: Duration = Duration::from_secs(300);

/// The labels in an object's metadata.
pub fn labels(node: &Node) -> Result<BTreeMap<String, String>, ReadError> {
    Ok(read(node, "metadata", |metadata| read(metadata, "labels", tree::labels))?.flatten().unwrap_or_default())
}

/// A pod, or the template of one: the object with `spec`.
pub fn pod(name: String, node: &Node, cx: &mut Context) -> Result<Made, ReadError> {
    let mut made = need(node, "spec", |spec| read_spec(name, spec, cx))?;
    made.service.labels = labels(node)?;
    if made.takes_ports {
        keep_apart(&mut made.service);
    }
    if cx.has_several_namespaces {
        made.service.labels.insert(NAMESPACE.to_owned(), cx.namespace.clone());
    }
    Ok(made)
}

fn read_spec(name: String, spec: &Node, cx: &mut Context) -> Result<Made, ReadError> {
    let containers = need(spec, "containers", |list| each(list, |it| container(it, &cx.range)))?;
    let Some(first) = containers.first() else {
        return Err(ReadError::at(spec.mark, "a pod has at least one container").within("containers"));
    };
    let init = objects(spec, "initContainers", |it| container(it, &cx.range))?;
    let overhead = read(spec, "overhead", container::resources)?.unwrap_or_default();
    let (tolerations, unreachable) = placement::tolerations(spec)?;
    let mut service = ServiceSpec {
        replicas: 1,
        start: assumed::START,
        image: Image { name: first.image.clone(), size: assumed::IMAGE * containers.len() as f64 },
        requests: amounts(held(&containers, &init, &overhead)),
        startup: slowest(&containers, |container| &container.startup),
        liveness: containers.iter().find_map(|container| container.liveness.clone()),
        readiness: slowest(&containers, |container| &container.readiness),
        node_selector: read(spec, "nodeSelector", tree::labels)?.unwrap_or_default(),
        affinity: read(spec, "affinity", |it| placement::affinity(it, cx))?.unwrap_or_default(),
        tolerations,
        spread: objects(spec, "topologySpreadConstraints", |it| placement::spread(it, cx))?,
        priority: read(spec, "priority", priority)?.unwrap_or(0),
        preempts: read(spec, "preemptionPolicy", text)?.is_none_or(|policy| policy != "Never"),
        eviction_delay: match unreachable {
            Unreachable::Unsaid => EvictionDelay::After(STAY),
            Unreachable::For(delay) => EvictionDelay::After(delay),
            Unreachable::Always => EvictionDelay::Never,
        },
        name,
        ..ServiceSpec::default()
    };
    let policies =
        [("Always", RestartPolicy::Always), ("OnFailure", RestartPolicy::OnFailure), ("Never", RestartPolicy::Never)];
    let policy = read(spec, "restartPolicy", |it| one_of(it, &policies))?.unwrap_or(RestartPolicy::Always);
    // A kubelet starts a container again at once, and then after 10 s, 20 s, ... 300 s.
    service.restart = Restart { policy: Some(policy), first: Some(Duration::ZERO), ..Restart::default() };
    note_simplifications(&service, spec, [&containers, &init], cx)?;
    let class = read(spec, "priorityClassName", text)?.filter(|class| !class.is_empty());
    Ok(Made { service, class, takes_ports: containers.iter().any(|container| container.takes_ports) })
}

/// What of a pod is taken for something else, or not used.
fn note_simplifications(
    service: &ServiceSpec,
    spec: &Node,
    [containers, init]: [&[Container]; 2],
    cx: &mut Context,
) -> Result<(), ReadError> {
    let (name, ignored) = (&service.name, &mut cx.ignored);
    if containers.len() > 1 {
        ignored.add(format!("the {} containers of a pod of {name} are taken as one", containers.len()));
    }
    if !init.is_empty() {
        ignored.add(format!("the init containers of {name} take no time, and hold room for the pod"));
    }
    if read(spec, "schedulerName", text)?.is_some_and(|name| !["", "default-scheduler"].contains(&name.as_str())) {
        ignored.add("every pod is placed by the rules of the default scheduler");
    }
    let volumes = field(spec, "volumes").map_or(Ok(&[][..]), items)?;
    if volumes.iter().any(|volume| field(volume, "persistentVolumeClaim").is_some()) {
        ignored.add("volumes are assumed to be available on every node");
    }
    note_others(spec, KEYS, "a pod", ignored)?;
    for (key, whose, used) in LISTED {
        for item in field(spec, key).map_or(Ok(&[][..]), items)? {
            note_others(item, used, whose, ignored)?;
        }
    }
    Ok(())
}

/// Of several containers, the check that passes last: a pod is ready when all of them are.
fn slowest(containers: &[Container], of: impl Fn(&Container) -> &Option<Health>) -> Option<Health> {
    let time = |check: &&Health| check.delay.unwrap_or_default().0 + check.interval.0 * u64::from(check.successes - 1);
    containers.iter().filter_map(|container| of(container).as_ref()).max_by_key(time).cloned()
}

/// Two pods that take the same port of their node cannot share one.
fn keep_apart(service: &mut ServiceSpec) {
    let equals = |(key, value): (&String, &String)| Expression {
        key: key.clone(),
        values: vec![value.clone()],
        ..Expression::default()
    };
    let mut labels = service.labels.clone();
    labels.entry("service".to_owned()).or_insert_with(|| service.name.clone());
    let own = labels.iter().map(equals).collect();
    service.affinity.anti.required.push(PodTerm { labels: own, ..PodTerm::default() });
}

/// The pods run on these nodes alone.
pub fn pin(service: &mut ServiceSpec, nodes: Vec<String>) {
    let only = Expression { key: HOSTNAME.to_owned(), values: nodes, ..Expression::default() };
    match service.affinity.node.required.is_empty() {
        true => service.affinity.node.required.push(vec![only]),
        false => service.affinity.node.required.iter_mut().for_each(|all| all.push(only.clone())),
    }
}
