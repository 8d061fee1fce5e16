//! Pod specs before admission: what the scheduler, limit ranges and quotas look at.

use super::amounts::Amounts;
use super::placement::constraints;
use super::value::{at, list_at, own_labels, quantities, seconds, text_at};
use super::{priority, read_list};
use crate::tree::{field, read, required, text};
use switchyard_algorithms::kube::{
    Effect, NodeAffinity, NodeTerm, PodTemplate, Quantities, Requirement, Taint, Toleration, TolerationOperator,
};
use switchyard_base::yaml::{Node, ReadError};

/// What the names of host ports begin with. No resource has a blank in its name.
pub const PORT_PREFIX: &str = "port ";
/// A pod on every address takes all of a host port; a pod on one address takes 1 of these, and all of that address's.
pub const HOST_PORT_CAPACITY: i64 = 1 << 20;
pub const NOT_READY: &str = "node.kubernetes.io/not-ready";
pub const UNREACHABLE: &str = "node.kubernetes.io/unreachable";

/// The handler of an error in a field that a pod can do without: it gives the error back, or lets the field be left out.
pub type OnError<'a> = &'a mut dyn FnMut(ReadError) -> Result<(), ReadError>;

/// A Pod, or the template of a workload.
#[derive(Clone, Debug, PartialEq)]
pub struct PodSpec {
    /// Its namespace, labels, constraints and overhead.
    pub template: PodTemplate,
    pub amounts: Amounts,
    pub ports: Quantities,
    pub priority_class: String,
    pub priority: Option<i32>,
    pub never_preempts: Option<bool>,
    pub runtime_class: String,
    pub node_name: Option<String>,
    /// A scheduler other than the default one.
    pub scheduler: Option<String>,
    pub has_deadline: bool,
    /// True when it was read from a pod that admission has let in.
    pub was_admitted: bool,
    /// For how many seconds it tolerates an unreachable node; `None` for ever.
    pub unreachable_seconds: Option<u32>,
}

impl PodSpec {
    /// Reads what has the `metadata` and `spec` of a pod.
    pub fn read(pod: &Node, namespace: String, on_error: OnError) -> Result<Self, ReadError> {
        let labels = own_labels(pod)?;
        required(pod, "spec", |spec| {
            let name = |key| Ok::<_, ReadError>(read(spec, key, text)?.filter(|name| !name.is_empty()));
            let amounts = Amounts::of(spec, on_error)?;
            let overhead = quantities(spec, "overhead")?;
            let template = PodTemplate { namespace, labels, overhead, ..constraints(spec)? };
            let runtime_class = name("runtimeClassName").or_else(|error| on_error(error).map(|()| None))?;
            Ok(Self {
                amounts,
                ports: host_ports(spec),
                priority_class: name("priorityClassName")?.unwrap_or_default(),
                priority: read(spec, "priority", priority)?,
                never_preempts: text_at(spec, &["preemptionPolicy"]).map(|policy| policy == "Never"),
                runtime_class: runtime_class.unwrap_or_default(),
                node_name: name("nodeName")?,
                scheduler: name("schedulerName")?.filter(|name| name != "default-scheduler"),
                has_deadline: field(spec, "activeDeadlineSeconds").is_some(),
                was_admitted: at(pod, &["status", "phase"]).is_some(),
                unreachable_seconds: unreachable_seconds(spec, &template)?,
                template,
            })
        })
    }

    /// True for a Pod in a manifest, as opposed to one that a cluster has.
    pub fn is_unsubmitted(&self) -> bool {
        !self.was_admitted && self.node_name.is_none()
    }

    /// Whether a pod has all that a template states. Admission and webhooks may have added more.
    pub fn covers(&self, template: &Self) -> bool {
        let own = &self.template;
        let stated = &template.template;
        fn has_all<T: PartialEq>(own: &[T], stated: &[T]) -> bool {
            stated.iter().all(|it| own.contains(it))
        }
        let labels = [(&own.labels, &stated.labels), (&own.node_selector, &stated.node_selector)];
        let classes =
            [(&self.priority_class, &template.priority_class), (&self.runtime_class, &template.runtime_class)];
        self.amounts.covers(&template.amounts)
            && labels.iter().all(|(own, stated)| stated.iter().all(|(key, value)| own.get(key) == Some(value)))
            && classes.iter().all(|(own, stated)| stated.is_empty() || own == stated)
            && (stated.node_affinity == NodeAffinity::default() || own.node_affinity == stated.node_affinity)
            && has_all(&own.tolerations, &stated.tolerations)
            && has_all(&own.spread, &stated.spread)
            && has_all(&own.affinity, &stated.affinity)
            && has_all(&own.anti_affinity, &stated.anti_affinity)
            && template.ports.keys().all(|port| self.ports.contains_key(port))
    }
}

/// The term that only the node of this name meets.
pub fn node_name_term(name: &str) -> NodeTerm {
    NodeTerm { fields: [Requirement::equals("metadata.name", name)].into_iter().collect(), ..NodeTerm::default() }
}

/// Confines a pod to the node of this name.
pub(super) fn require_node(pod: &mut PodTemplate, name: &str) {
    let terms = pod.node_affinity.required.get_or_insert_with(|| vec![NodeTerm::default()]);
    terms.iter_mut().for_each(|term| term.fields = node_name_term(name).fields);
}

/// A pod that names its node passes no scheduler. The kubelet checks room, ports, labels and `NoExecute` taints.
pub(super) fn pin(pod: &mut PodTemplate, name: &str) {
    require_node(pod, name);
    let operator = TolerationOperator::Exists;
    let effect = Some(Effect::NoSchedule);
    pod.tolerations.push(Toleration { operator, effect, ..Toleration::default() });
    pod.spread = Vec::new();
    pod.affinity = Vec::new();
    pod.anti_affinity = Vec::new();
    pod.never_preempts = true;
}

fn host_ports(spec: &Node) -> Quantities {
    let key = if text_at(spec, &["hostNetwork"]) == Some("true") { "containerPort" } else { "hostPort" };
    let sidecars =
        list_at(spec, &["initContainers"]).iter().filter(|it| text_at(it, &["restartPolicy"]) == Some("Always"));
    let mut taken = Quantities::new();
    for port in
        list_at(spec, &["containers"]).iter().chain(sidecars).flat_map(|container| list_at(container, &["ports"]))
    {
        let Some(number) = field(port, key).and_then(|it| text(it).ok()).filter(|it| it != "0") else { continue };
        let name = format!("{number}/{}", text_at(port, &["protocol"]).unwrap_or("TCP"));
        match text_at(port, &["hostIP"]).filter(|address| !["", "0.0.0.0"].contains(address)) {
            Some(address) => {
                taken.entry(format!("{PORT_PREFIX}{name}")).or_insert(1);
                taken.insert(format!("{PORT_PREFIX}{address}:{name}"), HOST_PORT_CAPACITY)
            }
            None => taken.insert(format!("{PORT_PREFIX}{name}"), HOST_PORT_CAPACITY),
        };
    }
    taken
}

/// The first toleration that matches counts. Admission gives 300 s to a pod without one.
fn unreachable_seconds(spec: &Node, pod: &PodTemplate) -> Result<Option<u32>, ReadError> {
    let taint = Taint { key: UNREACHABLE.to_owned(), value: String::new(), effect: Effect::NoExecute };
    let times = read_list(spec, "tolerations", |it| read(it, "tolerationSeconds", seconds))?;
    let first = pod.tolerations.iter().position(|toleration| toleration.tolerates(&taint));
    Ok(first.map_or(Some(300), |index| times[index]))
}
