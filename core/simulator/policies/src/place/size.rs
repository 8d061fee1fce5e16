//! The size of a task relative to a node, as one number over several resources.

use super::{NodeState, Request};
use switchyard_base::ids::Resources;
use switchyard_base::order::Sort as _;
use switchyard_base::policy::{Param, ParamKind, Values};

/// Returns the largest share of `capacity` that `amount` takes of any resource that the node has,
/// in thousandths.
pub(super) fn dominant_share(amount: &Resources, capacity: &Resources) -> i64 {
    shares(amount, capacity).max().unwrap_or(0)
}

/// Returns the sum of the shares of `capacity` that `amount` takes of each resource that the node
/// has, in thousandths.
pub(super) fn share_sum(amount: &Resources, capacity: &Resources) -> i64 {
    shares(amount, capacity).sum()
}

fn shares(amount: &Resources, capacity: &Resources) -> impl Iterator<Item = i64> {
    let pairs = [
        (amount.cpu, capacity.cpu),
        (amount.memory, capacity.memory),
        (amount.disk, capacity.disk),
    ]
    .into_iter();
    pairs
        .filter(|(_, total)| *total > 0)
        .map(|(used, total)| i64::from(used) * 1_000 / i64::from(total))
}

/// The parameters of the rules that place one task at a time.
pub(super) const PARAMS: &[Param] = &[
    Param {
        key: "decreasing",
        help: "Takes the largest waiting task that fits somewhere instead of the head of the queue: packs tighter, and \
               small tasks wait longer.",
        kind: ParamKind::Flag { default: false },
    },
    Param {
        key: "window",
        help: "With decreasing, how many waiting tasks it looks at: more pack tighter and take longer to decide.",
        kind: ParamKind::Integer { min: 1, max: 10_000, default: 100 },
    },
];

/// The order in which waiting tasks are tried.
#[derive(Clone, Copy, Debug)]
pub(super) struct TaskOrder {
    decreasing: bool,
    window: usize,
}

impl TaskOrder {
    pub fn from_values(values: &Values) -> Self {
        let values = values.by_key(PARAMS);
        Self { decreasing: values.flag("decreasing"), window: values.integer("window") as usize }
    }

    pub fn window(self) -> usize {
        if self.decreasing { self.window } else { 1 }
    }

    /// Returns the indices of the waiting tasks to try, in order. With `decreasing`, they are
    /// sorted by decreasing dominant share, relative to the largest capacity of each resource on
    /// any node. Otherwise only the head of the queue is tried, so a task that does not fit blocks
    /// those behind it.
    pub fn task_indices(self, waiting: &[Request], nodes: &[NodeState]) -> Vec<usize> {
        let mut indices: Vec<usize> = (0..waiting.len().min(self.window())).collect();
        if self.decreasing {
            let max_capacity = |amount: fn(&Resources) -> u32| {
                nodes.iter().map(|node| amount(&node.capacity)).max()
            };
            let largest = Resources {
                cpu: max_capacity(|capacity| capacity.cpu).unwrap_or(0),
                memory: max_capacity(|capacity| capacity.memory).unwrap_or(0),
                disk: max_capacity(|capacity| capacity.disk).unwrap_or(0),
            };
            indices.order_by_key(|index| {
                std::cmp::Reverse(dominant_share(&waiting[*index].demand, &largest))
            });
        }
        indices
    }
}

/// Returns the free shares of `node` after placing the task, in thousandths, summed over all
/// resources.
pub(super) fn free_share_after(node: &NodeState, request: &Request) -> i64 {
    let mut free = node.free;
    free.reserve(&request.demand);
    share_sum(&free, &node.capacity)
}
