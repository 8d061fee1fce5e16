//! Scale-up of nodes: what each pool would add for the pods that fit nowhere, and which pool is taken.
//!
//! As in Kubernetes' cluster autoscaler, pending pods are packed first fit into empty nodes of each pool, and an expander
//! chooses among the pools that help at all. Of equally good pools the first is taken. Left out: chains of expanders,
//! balancing of similar pools, and the preferred node size of upstream's price expander.

use serde::{Deserialize, Serialize};
use switchyard_base::rng::Rng;

/// Processors, memory and disk, in thousandths.
pub type Size = [u64; 3];

/// Expander: the rule that picks a node pool for a scale-up.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Expander {
    /// The pool whose new nodes leave the smallest shares of CPU and memory unused.
    #[default]
    LeastWaste,
    /// The pool that schedules the most pending pods.
    MostPods,
    /// The pool that needs the fewest new nodes.
    LeastNodes,
    /// The pool with the highest `priority`.
    Priority,
    /// The pool with the lowest price per scheduled pod.
    Price,
    /// A random pool among those that can schedule a pod.
    Random,
}

/// Nodes of one size as they fill up.
#[derive(Clone, Debug)]
pub struct Packing {
    size: Size,
    nodes_max: usize,
    /// By node.
    free: Vec<Size>,
    pods: u64,
}

impl Packing {
    /// At most `room` nodes of this size.
    pub fn new(size: Size, nodes_max: usize) -> Self {
        Self { size, nodes_max, free: Vec::new(), pods: 0 }
    }

    /// Packs so many equal pods, and returns how many of them are left.
    pub fn add(&mut self, pod: Size, mut count: u64) -> u64 {
        let fitting =
            |free: &Size| (0..3).filter_map(|kind| free[kind].checked_div(pod[kind])).min().unwrap_or(u64::MAX);
        let mut node = 0;
        while count > 0 && node < self.nodes_max && fitting(&self.size) > 0 {
            if node == self.free.len() {
                self.free.push(self.size);
            }
            let taken = fitting(&self.free[node]).min(count);
            (0..3).for_each(|kind| self.free[node][kind] -= taken * pod[kind]);
            count -= taken;
            self.pods += taken;
            node += 1;
        }
        count
    }

    /// How many nodes are in use.
    pub fn nodes(&self) -> usize {
        self.free.len()
    }

    /// How many pods are packed.
    pub fn pods(&self) -> u64 {
        self.pods
    }

    fn waste(&self) -> f64 {
        let unused = |kind: usize| {
            let free: f64 = self.free.iter().map(|free| free[kind] as f64).sum();
            free / (self.size[kind].max(1) as f64 * self.nodes() as f64)
        };
        unused(0) + unused(1)
    }
}

/// What one pool would add.
#[derive(Clone, Debug)]
pub struct Offer {
    /// Its new nodes with the pods in them.
    pub packing: Packing,
    /// The pool's priority.
    pub priority: i32,
    /// What an hour of one node costs.
    pub price: f64,
}

impl Expander {
    /// The place of the offer that is taken; `None` when none helps a pod.
    pub fn pick(self, offers: &[Offer], rng: &mut Rng) -> Option<usize> {
        let mut best = None;
        for (place, Offer { packing, priority, price }) in offers.iter().enumerate().filter(|it| it.1.packing.pods > 0)
        {
            let cost = match self {
                Self::LeastWaste => packing.waste(),
                Self::MostPods => -(packing.pods as f64),
                Self::LeastNodes => packing.nodes() as f64,
                Self::Priority => -f64::from(*priority),
                Self::Price => price * packing.nodes() as f64 / packing.pods as f64,
                Self::Random => rng.unit(),
            };
            if best.is_none_or(|(_, least)| cost < least) {
                best = Some((place, cost));
            }
        }
        best.map(|(place, _)| place)
    }
}
