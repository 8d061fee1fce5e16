//! The order in which a drain tries its evictions again.

use switchyard_kubernetes::{Eviction, Evictions};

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
