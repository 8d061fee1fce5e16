//! Resource requests of a pod, resource by resource.
//!
//! Containers run concurrently, so their requests are summed. Init containers run one at a time
//! beforehand, so the largest counts if it exceeds that sum. The overhead is added on top. For the
//! `NodeResourcesFit` score only, a container without a CPU or memory request counts as 100
//! millicores or 200 MiB, so that nodes full of such pods do not appear empty. An explicit 0
//! stays 0.

use super::ValidationError;
use super::node::Quantities;
use super::pod::{Container, PodTemplate};
use switchyard_base::order::Sort as _;
use switchyard_text::message;

/// The index of a resource in the cluster's list of resource names.
pub(super) type ResourceId = usize;

pub(super) const CPU: ResourceId = 0;
pub(super) const MEMORY: ResourceId = 1;
/// The first resource that is not stored in `NodeCapacity`. The scores skip resources with higher
/// IDs unless the pod requests them.
pub(super) const EPHEMERAL_STORAGE: ResourceId = 2;

/// The names of the resources that every cluster knows.
pub(super) const BUILTIN_RESOURCES: [&str; 3] = ["cpu", "memory", "ephemeral-storage"];

/// The CPU (millicores) and memory (bytes) assumed for a container that specifies no request.
const DEFAULTS: [i64; 2] = [100, 200 << 20];

/// The largest allowed capacity or request of one resource. For bytes, this is 8 PiB.
pub(super) const QUANTITY_MAX: i64 = 1 << 53;

/// The resources that each pod of a template requests.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Demand {
    /// CPU and memory requests, indexed by `CPU` and `MEMORY`.
    pub(super) requested: [i64; 2],
    /// CPU and memory requests, including `DEFAULTS` for containers that specify none.
    pub(super) nonzero_requested: [i64; 2],
    /// Non-zero requests for all other resources.
    pub(super) other_requests: Vec<(ResourceId, i64)>,
}

impl Demand {
    /// Computes the requests of `pod`. `intern` maps a resource name to its ID.
    pub(super) fn new(
        pod: &PodTemplate,
        mut intern: impl FnMut(&str) -> ResourceId,
    ) -> Result<Self, ValidationError> {
        let mut demand = Self::default();
        for (index, resource) in BUILTIN_RESOURCES[..=MEMORY].iter().enumerate() {
            demand.requested[index] = pod_request(pod, resource, 0)?;
            demand.nonzero_requested[index] = pod_request(pod, resource, DEFAULTS[index])?;
        }
        let containers = pod.containers.iter().chain(&pod.init_containers);
        let named = containers
            .flat_map(|container| container.requests.keys().chain(container.limits.keys()));
        let mut names: Vec<&str> = named.chain(pod.overhead.keys()).map(String::as_str).collect();
        names.order_by(Ord::cmp);
        names.dedup();
        for name in names.into_iter().filter(|name| !BUILTIN_RESOURCES[..=MEMORY].contains(name)) {
            let amount = pod_request(pod, name, 0)?;
            if amount > 0 {
                demand.other_requests.push((intern(name), amount));
            }
        }
        Ok(demand)
    }

    /// Returns the requested amount of a resource other than CPU and memory.
    pub(super) fn other_request(&self, resource: ResourceId) -> i64 {
        self.other_requests.iter().find(|(id, _)| *id == resource).map_or(0, |(_, amount)| *amount)
    }
}

fn pod_request(pod: &PodTemplate, resource: &str, default: i64) -> Result<i64, ValidationError> {
    let request_of =
        |container: &Container| i128::from(container.requested(resource).unwrap_or(default));
    let containers_sum: i128 = pod.containers.iter().map(request_of).sum();
    let init_max = pod.init_containers.iter().map(request_of).max().unwrap_or(0);
    let overhead = i128::from(pod.overhead.get(resource).copied().unwrap_or(0));
    let amount = containers_sum.max(init_max) + overhead;
    let in_range = i64::try_from(amount).ok().filter(|amount| *amount <= QUANTITY_MAX);
    in_range.ok_or_else(|| {
        ValidationError::new(
            format!("requests.{resource}"),
            message!(
                "{amount} in all is more than {QUANTITY_MAX}",
                "总计 {amount}，超过了 {QUANTITY_MAX}"
            ),
        )
    })
}

/// Checks that every quantity is from 0 to `QUANTITY_MAX`.
pub(super) fn check_quantities(quantities: &Quantities, path: &str) -> Result<(), ValidationError> {
    match quantities.iter().find(|(_, amount)| !(0..=QUANTITY_MAX).contains(*amount)) {
        None => Ok(()),
        Some((resource, amount)) => {
            let message = message!(
                "expected a whole number from 0 to {QUANTITY_MAX}, not {amount}",
                "应为 0 到 {QUANTITY_MAX} 的整数，而不是 {amount}"
            );
            Err(ValidationError::new(format!("{path}.{resource}"), message))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn quantities(pairs: &[(&str, i64)]) -> Quantities {
        pairs.iter().map(|(resource, amount)| ((*resource).to_owned(), *amount)).collect()
    }

    fn container(requests: &[(&str, i64)]) -> Container {
        Container { requests: quantities(requests), ..Container::default() }
    }

    fn demand(pod: &PodTemplate) -> Demand {
        Demand::new(pod, |_| EPHEMERAL_STORAGE + 1).unwrap()
    }

    #[test]
    fn demand_is_the_sum_of_containers_or_the_largest_init_container() {
        let pod = PodTemplate {
            containers: vec![
                container(&[("cpu", 100), ("memory", 30)]),
                container(&[("cpu", 200), ("gpu", 1)]),
            ],
            init_containers: vec![
                container(&[("cpu", 250), ("memory", 50)]),
                container(&[("memory", 40)]),
            ],
            overhead: quantities(&[("cpu", 5)]),
            ..PodTemplate::default()
        };
        let demand = demand(&pod);
        assert_eq!(demand.requested, [305, 50]);
        // The second container has no memory request, and the second init container has no CPU
        // request.
        assert_eq!(demand.nonzero_requested, [305, 30 + (200 << 20)]);
        assert_eq!(demand.other_requests, [(EPHEMERAL_STORAGE + 1, 1)]);
    }

    #[test]
    fn missing_requests_use_defaults_and_explicit_zero_stays_zero() {
        let unspecified =
            PodTemplate { containers: vec![Container::default()], ..PodTemplate::default() };
        assert_eq!(demand(&unspecified).requested, [0, 0]);
        assert_eq!(demand(&unspecified).nonzero_requested, [100, 200 << 20]);
        let zero = PodTemplate {
            containers: vec![container(&[("cpu", 0), ("memory", 0)])],
            ..PodTemplate::default()
        };
        assert_eq!(demand(&zero).nonzero_requested, [0, 0]);
        assert_eq!(demand(&PodTemplate::default()), Demand::default());
        let limited = Container { limits: quantities(&[("cpu", 7)]), ..Container::default() };
        let limited = PodTemplate { containers: vec![limited], ..PodTemplate::default() };
        assert_eq!(demand(&limited).requested, [7, 0]);
    }

    #[test]
    fn oversized_and_negative_quantities_are_errors() {
        let many = PodTemplate {
            containers: vec![container(&[("cpu", QUANTITY_MAX)]); 2],
            ..PodTemplate::default()
        };
        let invalid = Demand::new(&many, |_| 0).unwrap_err();
        assert_eq!(
            invalid.to_string(),
            "requests.cpu: 18014398509481984 in all is more than 9007199254740992"
        );
        let invalid = check_quantities(&quantities(&[("memory", -1)]), "requests").unwrap_err();
        assert_eq!(
            invalid.to_string(),
            "requests.memory: expected a whole number from 0 to 9007199254740992, not -1"
        );
    }
}
