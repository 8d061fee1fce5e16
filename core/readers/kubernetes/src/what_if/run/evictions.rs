//! Evictions that a drain has requested and that are not yet allowed. A refused eviction is stored
//! under its disruption budget, whose decision cannot change until one of its pods changes phase.

use switchyard_base::order;

/// A request to evict one pod.
#[derive(Clone, Copy)]
pub struct Eviction {
    /// The sequence number of the request. Evictions are tried and reported in this order.
    serial: u32,
    /// The pod's index among the simulated pods.
    pub pod_index: usize,
}

/// The evictions that a drain has requested and that are not yet allowed.
pub struct Evictions {
    request_count: u32,
    /// The evictions to try next: new ones, and refused ones whose budget has changed.
    due: Vec<Eviction>,
    /// The refused evictions, indexed by disruption budget.
    refused: Vec<Vec<Eviction>>,
}

impl Evictions {
    /// Creates an empty set for a cluster with `budget_count` disruption budgets.
    pub fn new(budget_count: usize) -> Self {
        Self { request_count: 0, due: Vec::new(), refused: vec![Vec::new(); budget_count] }
    }

    /// Requests the eviction of a pod. It is due at once.
    pub fn request(&mut self, pod_index: usize) {
        self.due.push(Eviction { serial: self.request_count, pod_index });
        self.request_count += 1;
    }

    /// Holds `eviction` back until the disruption budget with the index `budget` changes.
    pub fn refuse(&mut self, eviction: Eviction, budget: usize) {
        self.refused[budget].push(eviction);
    }

    /// Makes the evictions that `budget` has refused due again.
    pub fn on_budget_change(&mut self, budget: usize) {
        self.due.append(&mut self.refused[budget]);
    }

    /// Removes and returns the evictions that are due to be tried, in request order.
    pub fn take_due(&mut self) -> Vec<Eviction> {
        in_order(std::mem::take(&mut self.due))
    }

    /// Returns all evictions, due or refused, in request order.
    pub fn remaining(&self) -> Vec<Eviction> {
        in_order(self.refused.iter().flatten().chain(&self.due).copied().collect())
    }
}

fn in_order(mut evictions: Vec<Eviction>) -> Vec<Eviction> {
    // The evictions of one budget are already sorted, and a large budget retries them many times.
    if !evictions.is_sorted_by_key(|eviction| eviction.serial) {
        // This sort takes a two-part key, of which only one part is needed.
        order::sort_by_key(&mut evictions, |eviction| (0, eviction.serial));
    }
    evictions
}
