//! A tree of queues with guaranteed shares, as in YARN's capacity scheduler, Volcano and Kueue's
//! cohorts.
//!
//! A queue's share is that of its dominant resource (Ghodsi et al. 2011), including its
//! descendants. From the root down, the child that uses the smallest fraction of its guarantee is
//! served first, so a queue's idle capacity goes to its siblings before other queues. Preemption is
//! decided just below the lowest common ancestor of two queues: the claimant's subtree must stay
//! within its guarantee, and the victim's must be above its own. Limits per user and guarantees per
//! resource are not modelled.
//!
//! The guarantees divide the resources that are available to the queues, while a `max` is a share
//! of the whole cluster. A queue of weight 0 has no guarantee. It is served after its siblings, and
//! they may preempt it even beyond their own guarantees.

use switchyard_base::order::Sort as _;

/// Tolerance for comparing shares, which are quotients of integers.
const EPSILON: f64 = 1e-9;

/// Processors, memory and disk, in thousandths.
pub type Amounts = [i64; 3];

/// One queue of the tree.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Queue {
    /// Index of the parent queue, which must be lower than this queue's index.
    pub parent: Option<usize>,
    /// Weight relative to the sibling queues.
    pub weight: u32,
    /// The largest share of the cluster that the queue may hold.
    pub max: f64,
}

/// A tree of queues with their guaranteed shares.
#[derive(Clone, Debug)]
pub struct Hierarchy {
    queues: Vec<Queue>,
    /// Each queue's part of its parent's guarantee, before its own `max` is applied.
    guaranteed: Vec<f64>,
    /// Each queue's weight divided by that of all its siblings.
    fractions: Vec<f64>,
    /// The children of each queue. The extra last entry belongs to the root.
    children: Vec<Vec<usize>>,
}

impl Hierarchy {
    /// Builds the tree from `queues`.
    pub fn new(queues: Vec<Queue>) -> Self {
        let mut children = vec![Vec::new(); queues.len() + 1];
        for (index, queue) in queues.iter().enumerate() {
            children[queue.parent.unwrap_or(queues.len())].push(index);
        }
        let mut guaranteed: Vec<f64> = Vec::new();
        let mut fractions = Vec::new();
        for queue in &queues {
            let siblings = &children[queue.parent.unwrap_or(queues.len())];
            let weights: f64 =
                siblings.iter().map(|sibling| f64::from(queues[*sibling].weight)).sum();
            let parent_share =
                queue.parent.map_or(1.0, |parent| guaranteed[parent].min(queues[parent].max));
            guaranteed.push(parent_share * f64::from(queue.weight) / weights.max(1.0));
            fractions.push(f64::from(queue.weight) / weights.max(1.0));
        }
        Self { queues, guaranteed, fractions, children }
    }

    /// Returns the share of the cluster that `queue` is guaranteed.
    pub fn guaranteed_share(&self, queue: usize) -> f64 {
        self.guaranteed[queue].min(self.queues[queue].max)
    }

    /// Returns `queue` and its ancestors, from the bottom up.
    pub fn path_to_root(&self, queue: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(queue), |queue| self.queues[*queue].parent)
    }

    /// Returns an empty usage record for a cluster with `total` resources.
    pub fn empty_usage(&self, total: Amounts) -> Usage<'_> {
        Usage { tree: self, total, available: total, held: vec![[0; 3]; self.queues.len()] }
    }
}

/// The resources held by each queue of a [`Hierarchy`].
#[derive(Clone, Debug)]
pub struct Usage<'a> {
    tree: &'a Hierarchy,
    total: Amounts,
    /// The part of `total` that no other kind of work holds.
    available: Amounts,
    held: Vec<Amounts>,
}

impl Usage<'_> {
    /// Returns this record for a cluster in which other work leaves the queues only `available`.
    #[must_use]
    pub fn with_available(self, available: Amounts) -> Self {
        Self { available, ..self }
    }

    /// Returns the share of the whole cluster's CPU that `queue` is guaranteed.
    pub fn guaranteed_cpu(&self, queue: usize) -> f64 {
        self.guarantee(queue, 0)
    }

    /// Returns the share of the whole cluster's `resource` that `queue` is guaranteed.
    fn guarantee(&self, queue: usize, resource: usize) -> f64 {
        let Queue { parent, max, .. } = self.tree.queues[queue];
        let parent_share = match parent {
            Some(parent) => self.guarantee(parent, resource),
            None if self.total[resource] == 0 => 1.0,
            None => self.available[resource] as f64 / self.total[resource] as f64,
        };
        (parent_share * self.tree.fractions[queue]).min(max)
    }

    /// Adds `times` × `amounts` to `queue` and its ancestors. A negative `times` releases
    /// resources.
    pub fn add(&mut self, queue: usize, amounts: Amounts, times: i64) {
        for queue in self.tree.path_to_root(queue) {
            for (held, amount) in self.held[queue].iter_mut().zip(amounts) {
                *held += amount * times;
            }
        }
    }

    /// Returns the dominant share of the cluster that `queue` holds.
    pub fn share(&self, queue: usize) -> f64 {
        self.share_with(queue, [0; 3])
    }

    fn share_with(&self, queue: usize, extra: Amounts) -> f64 {
        let amounts = std::array::from_fn(|resource| self.held[queue][resource] + extra[resource]);
        dominant_share(amounts, self.total)
    }

    /// Returns `queue` and its ancestors with their `max`, omitting those that may hold the whole
    /// cluster.
    fn limits(&self, queue: usize) -> impl Iterator<Item = (usize, f64)> {
        self.tree
            .path_to_root(queue)
            .map(|queue| (queue, self.tree.queues[queue].max))
            .filter(|(_, max)| *max < 1.0)
    }

    /// Returns whether `queue` and its ancestors stay within their `max` after adding `extra`.
    pub fn admits(&self, queue: usize, extra: Amounts) -> bool {
        self.limiting_queue(queue, extra).is_none()
    }

    /// Returns the lowest of `queue` and its ancestors that would exceed its `max` after adding
    /// `extra`.
    #[doc(hidden)]
    pub fn limiting_queue(&self, queue: usize, extra: Amounts) -> Option<usize> {
        self.limits(queue)
            .find(|(queue, max)| self.share_with(*queue, extra) > max + EPSILON)
            .map(|(queue, _)| queue)
    }

    /// Returns whether `amounts` would be within the `max` of `queue` and its ancestors if they
    /// held nothing else.
    pub fn could_admit(&self, queue: usize, amounts: Amounts) -> bool {
        self.limits(queue).all(|(_, max)| dominant_share(amounts, self.total) <= max + EPSILON)
    }

    /// Returns whether `queue` stays within its guarantee after adding `extra`.
    pub fn is_within_guarantee(&self, queue: usize, extra: Amounts) -> bool {
        (0..extra.len()).all(|resource| {
            let amount = self.held[queue][resource] + extra[resource];
            let share = amount as f64 / self.total[resource].max(1) as f64;
            share <= self.guarantee(queue, resource) + EPSILON
        })
    }

    /// Returns whether `claimant` may preempt tasks of `victim` to gain `extra` resources.
    pub fn may_preempt(&self, claimant: usize, extra: Amounts, victim: usize) -> bool {
        let highest_unshared = |start, other| {
            self.tree
                .path_to_root(start)
                .take_while(|queue| {
                    self.tree.path_to_root(other).all(|ancestor| ancestor != *queue)
                })
                .last()
        };
        match (highest_unshared(claimant, victim), highest_unshared(victim, claimant)) {
            (Some(claimant), Some(victim)) => {
                let has_weight = |queue: usize| self.tree.queues[queue].weight > 0;
                let outranks = has_weight(claimant) && !has_weight(victim);
                (outranks || self.is_within_guarantee(claimant, extra))
                    && !self.is_within_guarantee(victim, [0; 3])
            }
            _ => false,
        }
    }

    /// Returns the leaf queues in service order; ties go to the lower index.
    pub fn service_order(&self) -> Vec<usize> {
        self.service_order_after(&[])
    }

    /// Returns the leaf queues in service order. Ties go to the queue whose number in `last_turns`
    /// is lower or missing, and then to the lower index.
    pub fn service_order_after(&self, last_turns: &[u64]) -> Vec<usize> {
        let root = self.held.len();
        let mut leaves = Vec::new();
        let mut stack = vec![root];
        while let Some(queue) = stack.pop() {
            let mut children = self.tree.children[queue].clone();
            if children.is_empty() && queue != root {
                leaves.push(queue);
            }
            children.order_by_key(|child| {
                let weight = self.tree.queues[*child].weight;
                let guaranteed = self.tree.guaranteed[*child];
                // The children of a queue without a guarantee still divide its usage by weight.
                let divisor = if guaranteed > 0.0 { guaranteed } else { weight.max(1).into() };
                let ratio = dominant_share(self.held[*child], self.available) / divisor;
                // Non-negative floats sort in the same order as their bit patterns.
                (weight == 0, ratio.to_bits(), last_turns.get(*child).copied().unwrap_or(0))
            });
            stack.extend(children.into_iter().rev());
        }
        leaves
    }
}

fn dominant_share(amounts: Amounts, total: Amounts) -> f64 {
    let shares =
        amounts.iter().zip(total).map(|(amount, total)| *amount as f64 / total.max(1) as f64);
    shares.fold(0.0, f64::max)
}

#[cfg(test)]
mod tests {
    use super::*;

    const CPU: Amounts = [1, 0, 0];

    /// Returns a tree where queues 0 and 1 have half each. Queues 2 and 3 split queue 0 at 3:2, and
    /// queue 3 is capped at 30 %.
    fn tree() -> Hierarchy {
        let queue = |parent, weight, max| Queue { parent, weight, max };
        Hierarchy::new(vec![
            queue(None, 1, 1.0),
            queue(None, 1, 1.0),
            queue(Some(0), 3, 1.0),
            queue(Some(0), 2, 0.3),
        ])
    }

    fn usage_with_cpu(tree: &Hierarchy, held: [i64; 3]) -> Usage<'_> {
        let mut usage = tree.empty_usage([100, 100, 0]);
        for (queue, cpu) in (1..).zip(held) {
            usage.add(queue, CPU, cpu);
        }
        usage
    }

    #[test]
    fn a_guarantee_is_divided_by_weight_and_a_share_is_the_dominant_one() {
        let tree = tree();
        assert_eq!([0, 1, 2, 3].map(|queue| tree.guaranteed_share(queue)), [0.5, 0.5, 0.3, 0.2]);
        let mut usage = usage_with_cpu(&tree, [0, 10, 20]);
        usage.add(2, [0, 40, 0], 1);
        assert_eq!([0, 2, 3].map(|queue| usage.share(queue)), [0.4, 0.4, 0.2]);
        assert!(usage.admits(3, [10, 0, 0]));
        assert!(!usage.admits(3, [11, 0, 0]));
        assert!(usage.admits(2, [200, 0, 0]));
        assert!(usage.could_admit(3, [30, 0, 0]));
        assert!(!usage.could_admit(3, [31, 0, 0]));
    }

    #[test]
    fn the_side_with_less_of_its_guarantee_is_served_first() {
        let tree = tree();
        assert_eq!(usage_with_cpu(&tree, [40, 15, 20]).service_order(), [2, 3, 1]);
        // Queue 3 has nothing, but its parent has more than queue 1.
        assert_eq!(usage_with_cpu(&tree, [40, 45, 0]).service_order(), [1, 3, 2]);
    }

    #[test]
    fn preemption_is_decided_below_the_common_ancestor() {
        let tree = tree();
        // Against the unrelated queue 1, queue 2 may claim its idle sibling's share, up to their
        // parent's half.
        assert!(usage_with_cpu(&tree, [51, 49, 0]).may_preempt(2, CPU, 1));
        assert!(!usage_with_cpu(&tree, [50, 50, 0]).may_preempt(2, CPU, 1));
        // The sibling, queue 3, reclaims its share from queue 2 and not from queue 1.
        let usage = usage_with_cpu(&tree, [50, 50, 0]);
        assert_eq!([1, 2, 3].map(|victim| usage.may_preempt(3, CPU, victim)), [false, true, false]);
    }
}
