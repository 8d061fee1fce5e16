//! Node scale-up: estimates the nodes that each pool would add for the unschedulable pods, and
//! chooses a pool.
//!
//! As in Kubernetes' cluster autoscaler, pending pods are packed first fit into empty nodes of each
//! pool, and an expander chooses among the pools that help at all. Of equally good pools the first
//! is taken. Left out: chains of expanders, balancing of similar pools, and the preferred node size
//! of upstream's price expander.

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

/// A first-fit packing of pods into new nodes of one size.
#[derive(Clone, Debug)]
pub struct Packing {
    size: Size,
    nodes_max: usize,
    /// The free resources of each node in use.
    free: Vec<Size>,
    pods: u64,
}

impl Packing {
    /// Creates an empty packing with at most `nodes_max` nodes of this `size`.
    pub fn new(size: Size, nodes_max: usize) -> Self {
        Self { size, nodes_max, free: Vec::new(), pods: 0 }
    }

    /// Describes a packing that was made by other rules: `pods` pods on nodes of this `size`, each
    /// of which has an entry of `free` left.
    pub fn from_nodes(size: Size, free: Vec<Size>, pods: u64) -> Self {
        Self { size, nodes_max: free.len(), free, pods }
    }

    /// Packs `count` identical pods, and returns how many did not fit.
    pub fn add(&mut self, pod: Size, mut count: u64) -> u64 {
        let fitting = |free: &Size| {
            (0..3)
                .filter_map(|resource| free[resource].checked_div(pod[resource]))
                .min()
                .unwrap_or(u64::MAX)
        };
        let mut node = 0;
        while count > 0 && node < self.nodes_max && fitting(&self.size) > 0 {
            if node == self.free.len() {
                self.free.push(self.size);
            }
            let packed = fitting(&self.free[node]).min(count);
            for (free, request) in self.free[node].iter_mut().zip(pod) {
                *free -= packed * request;
            }
            count -= packed;
            self.pods += packed;
            node += 1;
        }
        count
    }

    /// Returns the number of nodes in use.
    pub fn node_count(&self) -> usize {
        self.free.len()
    }

    /// Returns the number of packed pods.
    pub fn pod_count(&self) -> u64 {
        self.pods
    }

    /// Returns the sum of the unused fractions of CPU and memory on the new nodes.
    fn waste(&self) -> f64 {
        let unused = |resource: usize| {
            let free: f64 = self.free.iter().map(|free| free[resource] as f64).sum();
            free / (self.size[resource].max(1) as f64 * self.node_count() as f64)
        };
        const CPU: usize = 0;
        const MEMORY: usize = 1;
        unused(CPU) + unused(MEMORY)
    }
}

/// The scale-up that one node pool could provide.
#[derive(Clone, Debug)]
pub struct ScaleUpOption {
    /// The pool's new nodes, with the pods packed into them.
    pub packing: Packing,
    /// The pool's priority.
    pub priority: i32,
    /// The price of one node per hour.
    pub price: f64,
}

impl Expander {
    /// Returns the index of the chosen option, or `None` if no option schedules any pod.
    pub fn pick(self, options: &[ScaleUpOption], rng: &mut Rng) -> Option<usize> {
        let mut best = None;
        for (index, ScaleUpOption { packing, priority, price }) in
            options.iter().enumerate().filter(|(_, option)| option.packing.pods > 0)
        {
            let cost = match self {
                Self::LeastWaste => packing.waste(),
                Self::MostPods => -(packing.pods as f64),
                Self::LeastNodes => packing.node_count() as f64,
                Self::Priority => -f64::from(*priority),
                Self::Price => price * packing.node_count() as f64 / packing.pods as f64,
                Self::Random => rng.next_f64(),
            };
            if best.is_none_or(|(_, min_cost)| cost < min_cost) {
                best = Some((index, cost));
            }
        }
        best.map(|(index, _)| index)
    }
}
