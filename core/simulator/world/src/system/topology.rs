//! The fixed structure of a system: its tiers, their endpoints, and the edges between them.

use switchyard_base::clock::Duration;
use switchyard_base::ids::ServiceId;
use switchyard_scenario::{CacheSpec, ResolvedCall};

/// The structure of a system. Tiers, edges and endpoints refer to each other by index.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Topology {
    /// The tiers, in the order of their first endpoints.
    pub tiers: Vec<Tier>,
    /// The edges, one for each pair of caller and called tier.
    pub edges: Vec<Edge>,
    /// The endpoints, one for each source of the workload.
    pub endpoints: Vec<Endpoint>,
    /// The endpoints in an order in which callers come before their callees.
    pub call_order: Vec<usize>,
    /// Whether clients wait for answers. Otherwise each task counts as a request.
    pub has_clients: bool,
    /// The probability that the network loses a message.
    pub loss: f64,
}

/// The role of a tier, as its settings and its callers suggest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TierKind {
    /// A tier of no other kind.
    Service,
    /// A tier with a cache.
    Cache,
    /// A tier that receives only asynchronous calls.
    Queue,
    /// A tier that only other tiers call, and that has neither calls nor threads.
    Database,
}

/// The facts about a tier from which its kind follows.
#[derive(Clone, Copy, Debug)]
pub struct TierTraits {
    /// Whether each replica has a cache.
    pub has_cache: bool,
    /// Whether each replica has a limit on its threads.
    pub has_threads: bool,
    /// Whether clients send requests to the tier.
    pub has_clients: bool,
    /// Whether the tier calls another.
    pub makes_calls: bool,
    /// Whether all calls from other tiers are asynchronous.
    pub is_called_async: bool,
}

impl TierTraits {
    /// Returns the kind of a tier with these traits.
    pub fn kind(self) -> TierKind {
        if self.has_cache {
            TierKind::Cache
        } else if self.is_called_async && !self.has_clients {
            TierKind::Queue
        } else if self.has_clients || self.has_threads || self.makes_calls {
            TierKind::Service
        } else {
            TierKind::Database
        }
    }
}

/// A set of replicas that serve the same endpoints.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Tier {
    /// The class of the first endpoint.
    pub name: String,
    /// The role in the system.
    pub kind: TierKind,
    /// The endpoints that the tier serves.
    pub endpoints: Vec<usize>,
    /// The number of calls in the longest chain that leads to the tier.
    pub depth: usize,
    /// The service whose containers are the replicas, or `None` if nodes are.
    pub service: Option<ServiceId>,
    /// Whether all replicas take their requests from one queue.
    pub has_shared_queue: bool,
    /// The maximum length of each queue.
    pub queue_limit: Option<u32>,
    /// The settings of the first endpoint that is a cache.
    pub cache: Option<CacheSpec>,
}

/// One kind of request to a tier.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Endpoint {
    /// The name of the class.
    pub class: String,
    /// The tier that serves the requests.
    pub tier: usize,
    /// The mean work of a request at speed 1.
    pub mean_work: Duration,
    /// The standard deviation of that work. It is estimated only for endpoints that are called.
    pub work_deviation: Duration,
    /// The mean time that a request spends in periodic I/O.
    pub mean_io: Duration,
    /// The cores that a request uses while it works.
    pub cores: f64,
    /// Whether a request looks up its key in a cache.
    pub is_cache: bool,
    /// The calls of a request in order, each with its edge.
    pub calls: Vec<(ResolvedCall, usize)>,
    /// The stage of each of the `calls`. The calls of a stage are made in parallel.
    pub call_stages: Vec<u16>,
    /// The index of the first of the `calls` among those of all endpoints.
    pub first_call: usize,
    /// The edge on which clients send their requests, if they send any.
    pub client_edge: Option<usize>,
    /// Whether each client waits for its answer before it sends another request.
    pub is_closed_loop: bool,
}

/// All requests from the clients or from one tier to another. Edges may form a cycle if tiers have
/// several endpoints.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Edge {
    /// The calling tier, or `None` for the clients.
    pub from: Option<usize>,
    /// The called tier.
    pub to: usize,
    /// The endpoint that makes the first call on the edge, and the call's position in its list.
    pub call: Option<(usize, usize)>,
    /// The first endpoint that is called on the edge.
    pub callee: usize,
    /// Whether all calls are asynchronous.
    pub is_async: bool,
    /// Whether all calls are optional.
    pub is_optional: bool,
    /// Whether all calls follow a cache miss.
    pub is_on_miss: bool,
    /// The connections of each calling replica, over all calls that have a pool.
    pub connections: Option<u32>,
}

impl Topology {
    /// Returns the number of calls in the lists of all endpoints.
    pub fn call_count(&self) -> usize {
        self.endpoints.last().map_or(0, |last| last.first_call + last.calls.len())
    }

    /// Returns the edges that leave `tier`, or the clients if it is `None`, with their indices.
    pub fn edges_from(&self, tier: Option<usize>) -> impl Iterator<Item = (usize, &Edge)> {
        self.edges.iter().enumerate().filter(move |(_, edge)| edge.from == tier)
    }

    /// Returns the edges that lead to `tier`, with their indices.
    pub fn edges_to(&self, tier: usize) -> impl Iterator<Item = (usize, &Edge)> {
        self.edges.iter().enumerate().filter(move |(_, edge)| edge.to == tier)
    }

    /// Returns the tier of the first endpoint of `class`.
    pub fn tier_of_class(&self, class: &str) -> Option<usize> {
        Some(self.endpoints.iter().find(|endpoint| endpoint.class == class)?.tier)
    }
}
