//! Relations between services that matter for generated machines: which avoid or seek each other,
//! and which are placed first.

use super::labels::Labels;
use super::machines::Machine;
use switchyard_base::order;
use switchyard_scenario::{HOSTNAME, PodTerm, ServiceSpec, Unsatisfied};

/// The required affinities and anti-affinities between services, which are given by index.
pub struct Rivals<'a> {
    services: &'a [ServiceSpec],
    /// The labels that each service's containers have in a run.
    labels: Vec<Labels>,
    /// The services with an anti-affinity.
    avoiders: Vec<usize>,
}

impl<'a> Rivals<'a> {
    pub fn new(services: &'a [ServiceSpec]) -> Self {
        let labels = |service: &ServiceSpec| {
            let mut labels = service.labels.clone();
            labels.entry("service".to_owned()).or_insert_with(|| service.name.clone());
            labels
        };
        let avoiders = (0..services.len())
            .filter(|index| !services[*index].affinity.anti.required.is_empty())
            .collect();
        Self { services, labels: services.iter().map(labels).collect(), avoiders }
    }

    /// Returns whether an anti-affinity of either service selects the other.
    pub fn avoid_each_other(&self, first: usize, second: usize) -> bool {
        [(first, second), (second, first)].into_iter().any(|(subject, other)| {
            let terms = &self.services[subject].affinity.anti.required;
            terms.iter().any(|term| self.selects(subject, term, other))
        })
    }

    /// Returns whether an affinity of `subject` asks for the one of `machines` that runs `other`.
    pub fn seeks(&self, subject: usize, other: usize, machines: &[Machine]) -> bool {
        let terms = &self.services[subject].affinity.pod.required;
        terms.iter().any(|term| {
            self.selects(subject, term, other) && is_per_machine(&term.topology, machines)
        })
    }

    /// Returns the number of containers by which the service at `index` may exceed, on one of
    /// `machines`, the machine on which it has the fewest.
    pub fn max_skew(&self, index: usize, machines: &[Machine]) -> u32 {
        let mut max_skew = u16::MAX;
        for spread in &self.services[index].spread {
            let mut selector = spread.labels.iter().flatten();
            if spread.unsatisfied == Unsatisfied::DoNotSchedule
                && selector.all(|expression| expression.holds(&self.labels[index]))
                && is_per_machine(&spread.topology, machines)
            {
                max_skew = max_skew.min(spread.max_skew);
            }
        }
        max_skew.into()
    }

    /// Returns the other services that may be placed before `index`, and cannot share its machines.
    pub fn earlier_rivals(&self, index: usize) -> impl Iterator<Item = usize> {
        let candidates = if self.avoiders.binary_search(&index).is_ok() {
            (0..self.services.len()).collect()
        } else {
            self.avoiders.clone()
        };
        let service = &self.services[index];
        candidates.into_iter().filter(move |other| {
            let may_be_earlier = is_delayed(service)
                || is_delayed(&self.services[*other])
                || self.rank(*other) < self.rank(index);
            *other != index && may_be_earlier && self.avoid_each_other(index, *other)
        })
    }

    /// Returns the services in the order in which their containers are likely to be placed.
    pub fn placement_order(&self) -> Vec<usize> {
        let mut indices: Vec<usize> = (0..self.services.len()).collect();
        order::sort_by_key(&mut indices, |index| self.rank(*index));
        indices
    }

    /// Returns a key that sorts delayed services last, and otherwise by falling priority and then
    /// by position.
    fn rank(&self, index: usize) -> (u64, u32) {
        let service = &self.services[index];
        let below_highest = u64::from(i32::MAX.abs_diff(service.priority));
        (u64::from(is_delayed(service)) << u32::BITS | below_highest, index as u32)
    }

    fn selects(&self, subject: usize, term: &PodTerm, other: usize) -> bool {
        let labels = &self.labels[other];
        let is_same = |key: &String| Some(Some(self.labels[subject].get(key)?) == labels.get(key));
        term.labels.iter().all(|expression| expression.holds(labels))
            && term.match_label_keys.iter().all(|key| is_same(key) != Some(false))
            && term.mismatch_label_keys.iter().all(|key| is_same(key) != Some(true))
    }
}

/// Returns whether some containers of `service` wait for others, while later services are placed.
fn is_delayed(service: &ServiceSpec) -> bool {
    service.ordered && service.replicas > 1
        || !service.depends_on.is_empty()
        || !service.affinity.pod.required.is_empty()
}

/// Returns whether each domain of `topology` is a single machine. Generated values repeat in turn,
/// so the first machine stands for all.
fn is_per_machine(topology: &str, machines: &[Machine]) -> bool {
    let mut values = machines.iter().map(|machine| machine.labels.get(topology));
    let first = values.next();
    topology == HOSTNAME || values.all(|value| Some(value) != first)
}
