//! The service of an admitted pod, and notes on what a service cannot express.

use super::admission::{AdmittedPod, PodStage};
use super::placement::{PREFERRED_AFFINITY, REQUIRED_AFFINITY};
use super::probe::{probes, slowest};
use super::resource::amount;
use super::spec::{PodSpec, require_node};
use super::value::{at, condition, is_condition_true, list_at, text_at};
use super::{Context, constraints};
use crate::assumed;
use crate::quantity::MEBIBYTE;
use crate::tree::{field, note_unused_keys, one_of, read, required};
use switchyard_base::clock::Duration;
use switchyard_base::yaml::{Node, ReadError};
use switchyard_scenario::{Amounts, EvictionDelay, Image, Restart, RestartPolicy, ServiceSpec};

/// A service, and what decides which of its pods are created.
pub struct ConvertedService {
    pub service: ServiceSpec,
    pub spec: PodSpec,
    /// The pod that is created next.
    pub next_pod: AdmittedPod,
    /// The pods that a cluster has already: one like them, and their number.
    pub existing_pods: Vec<(AdmittedPod, usize)>,
    /// True when a gate or a volume keeps its pods from getting a node.
    pub is_held: bool,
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
    "resources",
    "restartPolicy",
    "runtimeClassName",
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

/// What is read of a container, or has no meaning for where and when it runs.
const CONTAINER_KEYS: &[&str] = &[
    "args",
    "command",
    "env",
    "envFrom",
    "image",
    "imagePullPolicy",
    "livenessProbe",
    "name",
    "ports",
    "readinessProbe",
    "resizePolicy",
    "resources",
    "restartPolicy",
    "securityContext",
    "startupProbe",
    "stdin",
    "stdinOnce",
    "terminationMessagePath",
    "terminationMessagePolicy",
    "tty",
    "volumeDevices",
    "volumeMounts",
    "workingDir",
];

/// Lists of a pod, what their items are, and which of their keys are read.
const LIST_KEYS: [(&str, &str, &[&str]); 4] = [
    ("containers", "a container", CONTAINER_KEYS),
    ("initContainers", "a container", CONTAINER_KEYS),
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

/// A pod, or the template of one: the object with `spec`.
pub fn pod(name: String, node: &Node, cx: &mut Context) -> Result<ConvertedService, ReadError> {
    from_spec(name, node, read_spec(node, cx)?, cx)
}

pub fn read_spec(node: &Node, cx: &mut Context) -> Result<PodSpec, ReadError> {
    let mut spec = PodSpec::read(node, cx.namespace.clone(), &mut |error| cx.leave_out(error))?;
    spec.amounts.resize(node).or_else(|error| cx.leave_out(error))?;
    let has_claim =
        |volume: &Node| ["persistentVolumeClaim", "ephemeral"].iter().any(|key| field(volume, key).is_some());
    if list_at(node, &["spec", "volumes"]).iter().any(has_claim) {
        cx.ignored.add("volumes are assumed to be available on every node");
    }
    Ok(spec)
}

/// The service of `spec`, which was read from `node`.
pub fn from_spec(name: String, node: &Node, spec: PodSpec, cx: &mut Context) -> Result<ConvertedService, ReadError> {
    let mut next_pod = cx.admission.admit(&spec, if spec.was_admitted { PodStage::Existing } else { PodStage::New });
    if let Some(node) = spec.node_name.as_ref().filter(|_| spec.was_admitted) {
        require_node(&mut next_pod.template, node);
    }
    let mut service = required(node, "spec", |node| service(name, node, &spec, cx))?;
    set_demand(&mut service, &next_pod);
    constraints::apply(&mut service, &spec, &next_pod.template, cx);
    Ok(ConvertedService { service, spec, next_pod, existing_pods: Vec::new(), is_held: false })
}

/// Whether a Pod without a node waits for what a run does not simulate: a gate, or a volume that its scheduler names.
pub fn is_held(pod: &Node) -> bool {
    let message =
        condition(pod, "PodScheduled").filter(|it| !is_condition_true(it)).and_then(|it| text_at(it, &["message"]));
    !list_at(pod, &["spec", "schedulingGates"]).is_empty()
        || message.is_some_and(|message| message.contains("volume") || message.contains("Volume"))
}

/// Gives a service the requests and the priority of a pod.
pub fn set_demand(service: &mut ServiceSpec, pod: &AdmittedPod) {
    service.requests = scenario_amounts(&mut pod.charge.requests());
    service.priority = pod.template.priority;
    service.preempts = !pod.template.never_preempts;
}

/// From millicores and bytes to processors and mebibytes. Other resources are counted: GPUs, bytes of huge pages.
pub fn scenario_amounts(quantities: &mut dyn Iterator<Item = (&str, i64)>) -> Amounts {
    let mut amounts = Amounts::default();
    for (name, amount) in quantities {
        match name {
            "cpu" => amounts.cpu = Some(amount as f64 / 1_000.0),
            "memory" => amounts.memory = Some(amount as f64 / MEBIBYTE),
            "ephemeral-storage" => amounts.disk = Some(amount as f64 / MEBIBYTE),
            _ => drop(amounts.extended.insert(name.to_owned(), amount.unsigned_abs())),
        }
    }
    amounts
}

/// What only a run needs of a pod: its image, probes and restarts.
fn service(name: String, node: &Node, spec: &PodSpec, cx: &mut Context) -> Result<ServiceSpec, ReadError> {
    let containers = list_at(node, &["containers"]).len();
    if containers == 0 {
        return Err(ReadError::at(node.mark, "a pod has at least one container").within("containers"));
    }
    check_limits(node, spec)?;
    note_ignored(&name, node, spec, cx)?;
    let policies =
        [("Always", RestartPolicy::Always), ("OnFailure", RestartPolicy::OnFailure), ("Never", RestartPolicy::Never)];
    let policy = read(node, "restartPolicy", |it| one_of(it, &policies))?.unwrap_or(RestartPolicy::Always);
    let after = |seconds: u32| EvictionDelay::After(Duration::from_secs(seconds.into()));
    Ok(ServiceSpec {
        name,
        replicas: 1,
        start: assumed::START_DELAY,
        image: Image {
            name: spec.amounts.containers[0].amounts.image.clone(),
            size: assumed::IMAGE_MB * containers as f64,
        },
        startup: slowest(probes(node, "startupProbe")?),
        liveness: probes(node, "livenessProbe")?.into_iter().next(),
        readiness: slowest(probes(node, "readinessProbe")?),
        // A kubelet starts a container again at once, and then after 10 s, 20 s, ... 300 s.
        restart: Restart { policy: Some(policy), first: Some(Duration::ZERO), ..Restart::default() },
        eviction_delay: spec.unreachable_seconds.map_or(EvictionDelay::Never, after),
        ..ServiceSpec::default()
    })
}

/// A stated request above a stated limit makes the manifest itself invalid.
fn check_limits(node: &Node, spec: &PodSpec) -> Result<(), ReadError> {
    let numbered =
        |key| list_at(node, &[key]).iter().enumerate().map(move |(index, container)| (key, index, container));
    for ((key, index, container), part) in
        numbered("containers").chain(numbered("initContainers")).zip(&spec.amounts.containers)
    {
        let requests = &part.amounts.requests;
        if let Some((name, limit)) = part.amounts.limits.iter().find(|(name, limit)| requests.get(*name) > Some(limit))
        {
            let request = amount(name, requests[name]);
            let limit = amount(name, *limit);
            let mark = at(container, &["resources", "requests", name]).unwrap_or(container).mark;
            let error = ReadError::at(mark, format!("{request} is more than its limit of {limit}"));
            return Err(error.within(name).within("requests").within("resources").within_list(index).within(key));
        }
    }
    Ok(())
}

/// What of a pod is taken for something else, or not used.
fn note_ignored(name: &str, node: &Node, spec: &PodSpec, cx: &mut Context) -> Result<(), ReadError> {
    let containers = list_at(node, &["containers"]).len();
    let ignored = &mut cx.ignored;
    if containers > 1 {
        ignored.add(format!("the {containers} containers of a pod of {name} are taken as one"));
    }
    if spec.amounts.containers.len() > containers {
        ignored.add(format!("the init containers of {name} take no time, and hold room for the pod"));
    }
    if spec.scheduler.is_some() {
        ignored.add("every pod is placed by the rules of the default scheduler");
    }
    note_unused_keys(node, KEYS, "a pod", ignored)?;
    for (key, whose, used) in LIST_KEYS {
        list_at(node, &[key]).iter().try_for_each(|item| note_unused_keys(item, used, whose, ignored))?;
    }
    let Some(affinity) = field(node, "affinity") else { return Ok(()) };
    note_unused_keys(affinity, &["nodeAffinity", "podAffinity", "podAntiAffinity"], "affinity", ignored)?;
    let used =
        ["labelSelector", "matchLabelKeys", "mismatchLabelKeys", "namespaceSelector", "namespaces", "topologyKey"];
    for key in ["podAffinity", "podAntiAffinity"] {
        let preferred =
            list_at(affinity, &[key, PREFERRED_AFFINITY]).iter().filter_map(|it| field(it, "podAffinityTerm"));
        for term in list_at(affinity, &[key, REQUIRED_AFFINITY]).iter().chain(preferred) {
            note_unused_keys(term, &used, "a pod affinity", ignored)?;
        }
    }
    Ok(())
}
