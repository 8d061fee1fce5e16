//! Evictions that a drain has requested and that are not yet allowed. A refused eviction is stored
//! under its disruption budget, whose decision cannot change until one of its pods changes phase.

use switchyard_base::order;

#[derive(Clone, Copy)]
pub struct Eviction {
    /// The sequence number of the request. Evictions are tried and reported in this order.
    serial: u32,
    /// The pod's index among the simulated pods.
    pub pod_index: usize,
}

pub struct Evictions {
    request_count: u32,
    /// The evictions to try next: new ones, and refused ones whose budget has changed.
    due: Vec<Eviction>,
    /// The refused evictions, indexed by disruption budget.
    refused: Vec<Vec<Eviction>>,
}

impl Evictions {
    pub fn new(budget_count: usize) -> Self {
        Self { request_count: 0, due: Vec::new(), refused: vec![Vec::new(); budget_count] }
    }

    pub fn request(&mut self, pod_index: usize) {
        self.due.push(Eviction { serial: self.request_count, pod_index });
        self.request_count += 1;
    }

    pub fn refuse(&mut self, eviction: Eviction, budget: usize) {
        self.refused[budget].push(eviction);
    }

    pub fn on_budget_change(&mut self, budget: usize) {
        self.due.append(&mut self.refused[budget]);
    }

    /// Removes and returns the evictions that are due to be tried, in request order.
    pub fn take_due(&mut self) -> Vec<Eviction> {
        in_order(std::mem::take(&mut self.due))
    }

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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_evictions_of_changed_budgets_are_tried_again_in_the_order_of_their_requests() {
        let pod_indices = |evictions: Vec<Eviction>| {
            evictions.iter().map(|eviction| eviction.pod_index).collect::<Vec<_>>()
        };
        let mut evictions = Evictions::new(3);
        for pod_index in (0..6).rev() {
            evictions.request(pod_index);
        }
        for eviction in evictions.take_due() {
            evictions.refuse(eviction, eviction.pod_index % 3);
        }
        assert!(evictions.take_due().is_empty());
        evictions.on_budget_change(0);
        evictions.on_budget_change(2);
        assert_eq!(pod_indices(evictions.remaining()), [5, 4, 3, 2, 1, 0]);
        assert_eq!(pod_indices(evictions.take_due()), [5, 3, 2, 0]);
        assert_eq!(pod_indices(evictions.remaining()), [4, 1]);
    }
}
