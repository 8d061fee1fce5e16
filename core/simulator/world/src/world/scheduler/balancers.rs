//! The state of a dispatcher's load balancers. Each set of candidates has its own, since a single
//! round-robin position would starve some candidates.

use switchyard_base::ids::{ClassId, NodeId};
use switchyard_base::rng::Rng;
use switchyard_policies::balance::{BalancePolicy, Balancer};

/// One balancer for each set of candidates.
#[derive(Clone)]
pub(in crate::world) struct Balancers {
    pub policy: BalancePolicy,
    by_set: Vec<Box<dyn Balancer>>,
    /// The node after round robin's last choice in each set.
    next_turns: Vec<usize>,
}

impl Balancers {
    pub fn new(policy: &BalancePolicy) -> Self {
        Self { policy: policy.clone(), by_set: vec![policy.build()], next_turns: Vec::new() }
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn for_set(&mut self, set: usize) -> &mut dyn Balancer {
        if set >= self.by_set.len() {
            self.grow(set);
        }
        &mut *self.by_set[set]
    }

    /// Records that round robin has chosen `node` in `set`. Returns the number of nodes that it
    /// passed over among all `node_count` nodes, including those of other tiers.
    pub fn count_skipped(&mut self, set: usize, node: NodeId, node_count: usize) -> usize {
        self.next_turns.resize(self.next_turns.len().max(set + 1), 0);
        let first = std::mem::replace(&mut self.next_turns[set], node.index() + 1);
        (node.index() + node_count - first.min(node_count)) % node_count
    }

    #[cold]
    fn grow(&mut self, set: usize) {
        self.by_set.resize_with(set + 1, || self.policy.build());
    }
}

/// The balancer's random streams. A task class with candidates of its own has its own, so that
/// tiers do not disturb each other.
#[derive(Clone)]
pub(in crate::world) struct BalancerRngs {
    /// The shared stream, which the first class also uses.
    pub common: Rng,
    pub by_class: Vec<Rng>,
}

impl BalancerRngs {
    pub fn new(common: Rng, classes: usize) -> Self {
        let seed = common.clone().next_u64();
        Self {
            common,
            by_class: (1..classes as u64).map(|class| Rng::from_key(seed, [class, 0])).collect(),
        }
    }

    #[inline]
    pub fn get_mut(&mut self, is_restricted: bool, class: ClassId) -> &mut Rng {
        let stream_index = if is_restricted { class.index().checked_sub(1) } else { None };
        stream_index.and_then(|index| self.by_class.get_mut(index)).unwrap_or(&mut self.common)
    }
}
