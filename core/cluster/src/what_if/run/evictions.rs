//! The evictions that a drain has asked for and that are not yet allowed. A refused one waits with its disruption budget, whose
//! answer is the same until one of its pods changes its phase.

use switchyard_base::order;

#[derive(Clone, Copy)]
pub struct Eviction {
    /// Evictions are tried and reported in the order of their requests.
    serial: u32,
    /// The pod's index in the run.
    pub place: usize,
}

pub struct Evictions {
    request_count: u32,
    due: Vec<Eviction>,
    /// By budget.
    refused: Vec<Vec<Eviction>>,
}

impl Evictions {
    pub fn new(budget_count: usize) -> Self {
        Self { request_count: 0, due: Vec::new(), refused: vec![Vec::new(); budget_count] }
    }

    pub fn request(&mut self, place: usize) {
        self.due.push(Eviction { serial: self.request_count, place });
        self.request_count += 1;
    }

    pub fn refuse(&mut self, eviction: Eviction, budget: usize) {
        self.refused[budget].push(eviction);
    }

    pub fn on_budget_change(&mut self, budget: usize) {
        self.due.append(&mut self.refused[budget]);
    }

    /// Those that may be allowed now.
    pub fn take_due(&mut self) -> Vec<Eviction> {
        in_order(std::mem::take(&mut self.due))
    }

    pub fn remaining(&self) -> Vec<Eviction> {
        in_order(self.refused.iter().flatten().chain(&self.due).copied().collect())
    }
}

fn in_order(mut evictions: Vec<Eviction>) -> Vec<Eviction> {
    // Those of one budget are in order already, and a large one wakes them again and again.
    if !evictions.is_sorted_by_key(|eviction| eviction.serial) {
        order::sort_by_key(&mut evictions, |eviction| (0, eviction.serial));
    }
    evictions
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_evictions_of_changed_budgets_are_tried_again_in_the_order_of_their_requests() {
        let places = |evictions: Vec<Eviction>| evictions.iter().map(|it| it.place).collect::<Vec<_>>();
        let mut evictions = Evictions::new(3);
        (0..6).rev().for_each(|place| evictions.request(place));
        evictions.take_due().into_iter().for_each(|it| evictions.refuse(it, it.place % 3));
        assert!(evictions.take_due().is_empty());
        evictions.on_budget_change(0);
        evictions.on_budget_change(2);
        assert_eq!(places(evictions.remaining()), [5, 4, 3, 2, 1, 0]);
        assert_eq!(places(evictions.take_due()), [5, 3, 2, 0]);
        assert_eq!(places(evictions.remaining()), [4, 1]);
    }
}
