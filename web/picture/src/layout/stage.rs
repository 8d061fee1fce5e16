//! The overall layout of the stage (the diagram of the cluster): the number of worker cards and
//! columns, and the policy names on the gateway, where tasks enter the cluster.

use crate::text::{Lang, policy_name_by_key};
use switchyard::balance::Balance;
use switchyard::place::Place;
use switchyard::queue::Queue;
use switchyard::view::View;

/// The number of workers above which cards are drawn small.
pub const MANY_WORKERS: usize = 24;
/// The number of workers below which cards are drawn large.
pub const FEW_WORKERS: usize = 4;
/// The maximum number of waiting tasks drawn in the central queue.
pub const CENTRAL_TASKS_MAX: usize = 24;

/// The maximum number of workers drawn as cards. Larger clusters are drawn as a heat map.
pub const CARDS_MAX: usize = 50;

/// Returns the number of card columns that leaves the fewest empty cells, and the number to use if
/// four columns do not fit.
pub fn column_counts(workers: usize) -> (usize, usize) {
    let empty_cells = |columns: usize| workers.next_multiple_of(columns) - workers;
    match workers {
        4 => (2, 2),
        _ if empty_cells(3) < empty_cells(4) => (3, 3),
        _ => (4, 2),
    }
}

/// Returns the names of the policy that chooses a node and of the queue policy.
pub fn policy_names(view: &View, lang: Lang) -> [&'static str; 2] {
    let balancer = match view.place_policy.key {
        "balancer" => policy_name_by_key::<Balance>(lang, view.balance_policy.key),
        key => policy_name_by_key::<Place>(lang, key),
    };
    [balancer, policy_name_by_key::<Queue>(lang, view.queue_policy.key)]
}
