//! Resource quotas: a pod that would exceed one is not created, so the scheduler never sees it.

use super::amounts::{Amounts, merge};
use super::object::Object;
use super::read_list;
use super::spec::PodSpec;
use super::value::{at, list_at, quantities, to_read_error};
use crate::tree::{one_of, read, required, text};
use switchyard_algorithms::kube::{Container, Labels, Operator, PodTemplate, Quantities, Requirement, Selector};
use switchyard_base::yaml::{Node, ReadError};

/// Under a quota of one of these, each container has to state it, unless the pod states resources as a whole.
const REQUIRED: [&str; 4] = ["requests.cpu", "requests.memory", "limits.cpu", "limits.memory"];

/// What a pod counts for in quotas.
#[derive(Clone, Debug, Default)]
pub struct QuotaCharge {
    namespace: String,
    /// `pods`, `requests.cpu`, ...
    pub amounts: Quantities,
    /// Those of [`REQUIRED`] that a container does not state, each with the first such container.
    unstated: Vec<(&'static str, String)>,
    /// The scopes that it is in. The value is its priority class.
    scopes: Labels,
}

/// One line of a ResourceQuota.
#[derive(Clone, Debug)]
pub struct Quota {
    pub namespace: String,
    pub name: String,
    /// `pods`, `requests.cpu`, ...
    pub resource: String,
    pub hard: i64,
    pub used: i64,
    /// Selects among the scopes of a [`QuotaCharge`].
    scopes: Selector,
}

impl QuotaCharge {
    /// `total` is the sum over `amounts`, without the overhead of `pod`.
    pub(super) fn new(spec: &PodSpec, pod: &PodTemplate, amounts: &Amounts, mut total: Container) -> Self {
        let mut charge = Self { namespace: pod.namespace.clone(), ..Self::default() };
        let states = |amounts: &Container, key: &str| match key.split_once('.') {
            Some(("requests", name)) => amounts.requests.contains_key(name),
            other => other.is_some_and(|(_, name)| amounts.limits.contains_key(name)),
        };
        let unstated = |key| Some((key, amounts.containers.iter().find(|it| !states(&it.amounts, key))?.name.clone()));
        charge.unstated.extend(REQUIRED.into_iter().filter(|_| amounts.pod_level.is_none()).filter_map(unstated));
        let is_best_effort = ["cpu", "memory"].iter().all(|name| total.requests.get(*name).is_none_or(|it| *it == 0));
        let required = pod.affinity.iter().chain(&pod.anti_affinity);
        let preferred = pod.preferred_affinity.iter().chain(&pod.preferred_anti_affinity).map(|it| &it.term);
        let crosses = required.chain(preferred).any(|it| !it.namespaces.is_empty() || it.namespace_selector.is_some());
        let scopes = [
            Some(if is_best_effort { "BestEffort" } else { "NotBestEffort" }),
            Some(if spec.has_deadline { "Terminating" } else { "NotTerminating" }),
            crosses.then_some("CrossNamespacePodAffinity"),
            (!spec.priority_class.is_empty()).then_some("PriorityClass"),
        ];
        charge.scopes.extend(scopes.into_iter().flatten().map(|it| (it.to_owned(), spec.priority_class.clone())));
        let mut overhead =
            Container { requests: pod.overhead.clone(), limits: pod.overhead.clone(), image: String::new() };
        overhead.limits.retain(|name, _| total.limits.contains_key(name));
        merge(&mut total, &overhead, i64::saturating_add);
        let requests = total.requests.into_iter().map(|(name, amount)| (format!("requests.{name}"), amount));
        let limits = total.limits.into_iter().map(|(name, amount)| (format!("limits.{name}"), amount));
        charge.amounts.extend(requests.chain(limits).chain([("pods".to_owned(), 1)]));
        charge
    }

    /// What the pod holds of its node, overhead included.
    pub(super) fn requests(&self) -> impl Iterator<Item = (&str, i64)> {
        self.amounts.iter().filter_map(|(key, amount)| Some((key.strip_prefix("requests.")?, *amount)))
    }
}

impl Quota {
    /// What the pod counts for here; `None` when a container does not state it.
    pub fn requested_by(&self, pod: &QuotaCharge) -> Option<i64> {
        self.container_lacking_resource(pod).is_none().then(|| self.usage_of(pod))
    }

    pub fn usage_of(&self, pod: &QuotaCharge) -> i64 {
        pod.amounts.get(&self.resource).copied().unwrap_or(0)
    }

    /// The first container that does not state the resource, although it has to.
    pub fn container_lacking_resource<'a>(&self, pod: &'a QuotaCharge) -> Option<&'a str> {
        pod.unstated.iter().find(|(resource, _)| *resource == self.resource).map(|(_, name)| name.as_str())
    }

    fn covers(&self, pod: &QuotaCharge) -> bool {
        self.namespace == pod.namespace && self.scopes.matches(&pod.scopes)
    }
}

/// The quota that admits the fewest more of a pod, and how many.
pub fn tightest_quota<'a>(quotas: &'a [Quota], pod: &QuotaCharge) -> Option<(&'a Quota, i64)> {
    let room = |quota: &'a Quota| match quota.requested_by(pod) {
        Some(asked) => Some((quota, (quota.hard - quota.used).max(0).checked_div(asked)?)),
        None => Some((quota, 0)),
    };
    quotas.iter().filter(|quota| quota.covers(pod)).filter_map(room).min_by_key(|(_, room)| *room)
}

/// The quota that refuses a pod.
pub fn refusing_quota<'a>(quotas: &'a [Quota], pod: &QuotaCharge) -> Option<&'a Quota> {
    tightest_quota(quotas, pod).filter(|(_, room)| *room == 0).map(|(quota, _)| quota)
}

/// Counts so many of a pod in, or out.
pub fn charge(quotas: &mut [Quota], pod: &QuotaCharge, pods: i64) {
    for quota in quotas.iter_mut().filter(|quota| quota.covers(pod)) {
        quota.used = quota.used.saturating_add(pods.saturating_mul(quota.usage_of(pod))).max(0);
    }
}

/// Counts the existing pods in, each kind with its number. A quota's status also counts pods that are not in the files; a
/// manifest of a quota has no status.
pub fn charge_existing<'a>(quotas: &mut [Quota], existing: impl Iterator<Item = (&'a QuotaCharge, i64)>) {
    let reported: Vec<i64> = quotas.iter_mut().map(|quota| std::mem::take(&mut quota.used)).collect();
    existing.for_each(|(pod, pods)| charge(quotas, pod, pods));
    quotas.iter_mut().zip(reported).for_each(|(quota, reported)| quota.used = quota.used.max(reported));
}

/// Links of the second release hold a `scopeSelector` without its content.
pub fn has_unknown_scopes(quota: &Node) -> bool {
    at(quota, &["spec", "scopeSelector"]).is_some_and(|selector| list_at(selector, &["matchExpressions"]).is_empty())
}

fn scopes(spec: &Node) -> Result<Selector, ReadError> {
    let named = |it: &Node| Requirement::new(text(it)?, Operator::Exists, Vec::new()).map_err(to_read_error);
    let expression = |it: &Node| {
        let operator = required(it, "operator", |it| one_of(it, &Operator::ALL))?;
        Requirement::new(required(it, "scopeName", text)?, operator, read_list(it, "values", text)?)
            .map_err(to_read_error)
    };
    let selected = read(spec, "scopeSelector", |it| read_list(it, "matchExpressions", expression))?;
    Ok(read_list(spec, "scopes", named)?.into_iter().chain(selected.into_iter().flatten()).collect())
}

/// The lines of a quota, each with the usage that its status reports.
pub fn quotas(object: &Object) -> Result<Vec<Quota>, ReadError> {
    let namespace = object.namespace()?;
    let name = object.name()?;
    let hard = read(object.node, "spec", |spec| quantities(spec, "hard"))?.unwrap_or_default();
    let used = read(object.node, "status", |status| quantities(status, "used"))?.unwrap_or_default();
    let scopes = read(object.node, "spec", scopes)?.unwrap_or_default();
    let line = |(key, hard): (String, i64)| Quota {
        namespace: namespace.clone(),
        name: name.clone(),
        hard,
        scopes: scopes.clone(),
        used: used.get(&key).copied().unwrap_or(0),
        resource: match key.as_str() {
            "count/pods" | "count/persistentvolumeclaims" => key["count/".len()..].to_owned(),
            "cpu" | "memory" | "ephemeral-storage" => format!("requests.{key}"),
            _ if key.starts_with("hugepages-") => format!("requests.{key}"),
            _ => key,
        },
    };
    Ok(hard.into_iter().map(line).collect())
}
