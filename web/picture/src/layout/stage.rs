//! The stage as a whole: how many cards it takes, in how many columns, and what the gateway says.

use crate::text::{Lang, name_of_key};
use switchyard::balance::Balance;
use switchyard::place::Place;
use switchyard::queue::Queue;
use switchyard::view::View;

/// More workers than this are drawn as small cards, fewer than that as large ones.
pub const MANY_WORKERS: usize = 24;
pub const FEW_WORKERS: usize = 4;
/// Waiting tasks drawn at the central queue.
pub const CENTRAL_TASKS_MAX: usize = 24;

/// More workers than this are a map.
pub const CARDS_MAX: usize = 50;

/// How many cards stand side by side, so that as few places as can be stay empty; and how many where four have no room.
pub fn column_counts(workers: usize) -> (usize, usize) {
    let holes = |columns: usize| workers.next_multiple_of(columns) - workers;
    match workers {
        4 => (2, 2),
        _ if holes(3) < holes(4) => (3, 3),
        _ => (4, 2),
    }
}

/// What chooses a node, and what orders a queue.
pub fn policies_label(view: &View, lang: Lang) -> [&'static str; 2] {
    let balancer = match view.place_policy.key {
        "balancer" => name_of_key::<Balance>(lang, view.balance_policy.key),
        key => name_of_key::<Place>(lang, key),
    };
    [balancer, name_of_key::<Queue>(lang, view.queue_policy.key)]
}
