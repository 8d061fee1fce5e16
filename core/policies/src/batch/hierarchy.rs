//! A tree of queues with guaranteed shares, as in YARN's capacity scheduler, Volcano and Kueue's cohorts.
//!
//! A queue's share is that of its dominant resource (Ghodsi et al. 2011), with everything below it. From the root down, the
//! child that has the least of its guarantee is served first, so what a queue leaves idle goes to its siblings before it goes
//! to others. A share is taken back where the paths of two queues part: the claimant's side stays within its guarantee, and the
//! other side is above its own. Left out: limits per user, and guarantees per resource.

use switchyard_base::order::Sort as _;

/// Shares closer than this are equal: they are quotients of integers.
const EPSILON: f64 = 1e-9;

/// Processors, memory and disk, in thousandths.
pub type Amounts = [i64; 3];

/// One queue of the tree.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Queue {
    /// A place before its own.
    pub parent: Option<usize>,
    /// Its part beside its siblings; above 0.
    pub weight: u32,
    /// The largest share of the cluster that it may hold.
    pub max: f64,
}

/// The tree.
#[derive(Clone, Debug)]
pub struct Hierarchy {
    queues: Vec<Queue>,
    guaranteed: Vec<f64>,
    /// By queue, and last for the root.
    children: Vec<Vec<usize>>,
}

impl Hierarchy {
    /// The tree of these queues.
    pub fn new(queues: Vec<Queue>) -> Self {
        let mut children = vec![Vec::new(); queues.len() + 1];
        for (place, queue) in queues.iter().enumerate() {
            children[queue.parent.unwrap_or(queues.len())].push(place);
        }
        let mut guaranteed: Vec<f64> = Vec::new();
        for queue in &queues {
            let siblings = &children[queue.parent.unwrap_or(queues.len())];
            let weights: f64 = siblings.iter().map(|sibling| f64::from(queues[*sibling].weight)).sum();
            let whole = queue.parent.map_or(1.0, |parent| guaranteed[parent]);
            guaranteed.push(whole * f64::from(queue.weight) / weights);
        }
        Self { queues, guaranteed, children }
    }

    /// The share of the cluster that a queue is guaranteed.
    pub fn guaranteed(&self, queue: usize) -> f64 {
        self.guaranteed[queue].min(self.queues[queue].max)
    }

    /// A queue and those that it is a part of, upwards.
    pub fn path(&self, queue: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(queue), |queue| self.queues[*queue].parent)
    }

    /// Its queues in a cluster of this size, holding nothing.
    pub fn usage(&self, total: Amounts) -> Usage<'_> {
        Usage { tree: self, total, held: vec![[0; 3]; self.queues.len()] }
    }
}

/// What the queues of a tree hold.
#[derive(Clone, Debug)]
pub struct Usage<'a> {
    tree: &'a Hierarchy,
    total: Amounts,
    held: Vec<Amounts>,
}

impl Usage<'_> {
    /// A queue holds so many times this more; fewer, below 0.
    pub fn add(&mut self, queue: usize, amounts: Amounts, times: i64) {
        for queue in self.tree.path(queue) {
            (0..3).for_each(|resource| self.held[queue][resource] += amounts[resource] * times);
        }
    }

    /// The share of the cluster that a queue holds.
    pub fn share(&self, queue: usize) -> f64 {
        self.share_with(queue, [0; 3])
    }

    fn share_with(&self, queue: usize, more: Amounts) -> f64 {
        self.dominant(std::array::from_fn(|resource| self.held[queue][resource] + more[resource]))
    }

    fn dominant(&self, amounts: Amounts) -> f64 {
        amounts.iter().zip(self.total).map(|(part, whole)| *part as f64 / whole.max(1) as f64).fold(0.0, f64::max)
    }

    /// The queues on a path that may not hold the whole cluster, each with its `max`.
    fn limits(&self, queue: usize) -> impl Iterator<Item = (usize, f64)> {
        self.tree.path(queue).map(|queue| (queue, self.tree.queues[queue].max)).filter(|(_, max)| *max < 1.0)
    }

    /// Whether a queue and those above it stay within their `max` with so much more.
    pub fn admits(&self, queue: usize, more: Amounts) -> bool {
        self.limits(queue).all(|(queue, max)| self.share_with(queue, more) <= max + EPSILON)
    }

    /// Whether they would if they held nothing else.
    pub fn could_admit(&self, queue: usize, amounts: Amounts) -> bool {
        self.limits(queue).all(|(_, max)| self.dominant(amounts) <= max + EPSILON)
    }

    /// Whether a queue stays within its guarantee with so much more.
    pub fn is_owed(&self, queue: usize, more: Amounts) -> bool {
        self.share_with(queue, more) <= self.tree.guaranteed[queue] + EPSILON
    }

    /// Whether `claimant` may preempt tasks of `victim` to hold so much more.
    pub fn may_take(&self, claimant: usize, more: Amounts, victim: usize) -> bool {
        let side =
            |own, other| self.tree.path(own).take_while(|queue| self.tree.path(other).all(|it| it != *queue)).last();
        match (side(claimant, victim), side(victim, claimant)) {
            (Some(claimant), Some(victim)) => self.is_owed(claimant, more) && !self.is_owed(victim, [0; 3]),
            _ => false,
        }
    }

    /// The queues without parts, in the order in which they are served; ties go to the earlier one.
    pub fn order(&self) -> Vec<usize> {
        let root = self.held.len();
        let mut leaves = Vec::new();
        let mut open = vec![root];
        while let Some(queue) = open.pop() {
            let mut children = self.tree.children[queue].clone();
            if children.is_empty() && queue != root {
                leaves.push(queue);
            }
            // The bits of numbers that are not negative are in their order.
            children.order_by_key(|child| (self.share(*child) / self.tree.guaranteed[*child]).to_bits());
            open.extend(children.into_iter().rev());
        }
        leaves
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CPU: Amounts = [1, 0, 0];

    /// Queues 0 and 1 have a half each; 2 and 3 divide the first as 3 to 2, and 3 may hold 30 %.
    fn tree() -> Hierarchy {
        let queue = |parent, weight, max| Queue { parent, weight, max };
        Hierarchy::new(vec![queue(None, 1, 1.0), queue(None, 1, 1.0), queue(Some(0), 3, 1.0), queue(Some(0), 2, 0.3)])
    }

    fn holding(tree: &Hierarchy, held: [i64; 3]) -> Usage<'_> {
        let mut usage = tree.usage([100, 100, 0]);
        (1..).zip(held).for_each(|(queue, cpu)| usage.add(queue, CPU, cpu));
        usage
    }

    #[test]
    fn a_guarantee_is_divided_by_weight_and_a_share_is_the_dominant_one() {
        let tree = tree();
        assert_eq!([0, 1, 2, 3].map(|queue| tree.guaranteed(queue)), [0.5, 0.5, 0.3, 0.2]);
        let mut usage = holding(&tree, [0, 10, 20]);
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
        assert_eq!(holding(&tree, [40, 15, 20]).order(), [2, 3, 1]);
        // Queue 3 has nothing, but its parent has more than queue 1.
        assert_eq!(holding(&tree, [40, 45, 0]).order(), [1, 3, 2]);
    }

    #[test]
    fn a_share_is_taken_back_where_the_paths_part() {
        let tree = tree();
        // Queue 2 may use its idle sibling's part against a stranger, up to their parent's half.
        assert!(holding(&tree, [51, 49, 0]).may_take(2, CPU, 1));
        assert!(!holding(&tree, [50, 50, 0]).may_take(2, CPU, 1));
        // That sibling takes its part from queue 2, not from the stranger.
        let usage = holding(&tree, [50, 50, 0]);
        assert_eq!([1, 2, 3].map(|victim| usage.may_take(3, CPU, victim)), [false, true, false]);
    }
}
