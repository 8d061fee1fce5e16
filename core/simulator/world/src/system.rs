//! The history of a system of tiers: the traffic on each edge and the load on each replica, second
//! by second.
//!
//! A world records its history only after `World::record_system`. Recording needs no trace, and
//! does not change the run.
//!
//! ```
//! # mod switchyard { pub use {switchyard_base::clock, switchyard_scenario as scenario, switchyard_world::world}; }
//! use switchyard::{clock::Time, scenario::RunConfig, world::World};
//!
//! let config = RunConfig::parse("
//! version: 1
//! until: 10s
//! nodes: [{name: web}, {name: db}]
//! workload:
//!   - {class: web, nodes: [web], tasks: [{work: 1ms}], calls: db}
//!   - {class: db, nodes: [db], service: {fixed: 500ms}}
//! ")?;
//! let mut world = World::from_config(&config)?;
//! world.record_system();
//! world.run(Time::NEVER, &mut ());
//! let history = world.system_history().unwrap();
//! assert_eq!(history.windows[0].tiers[1].total.cpu(), 0.5);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod load;
mod topology;
mod traffic;

pub use load::{Load, REPLICAS_MAX, ReplicaWindow, TierWindow};
pub use topology::{Edge, Endpoint, Tier, TierKind, TierTraits, Topology};
pub use traffic::{
    ClientWindow, EdgeWindow, EndpointWindow, FailureCounts, LookupWindow, PoolWindow,
    RequestSample,
};

use std::ops::Range;
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_scenario::Step;

/// The maximum number of windows in a history. A longer run has longer windows.
pub const WINDOWS_MAX: usize = 600;

/// The maximum number of inputs in a history. Later ones are left out.
pub const INPUTS_MAX: usize = 1_000;

/// The measurements of a run, in consecutive windows of time. Clones share their windows.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct SystemHistory {
    /// The tiers and the edges between them.
    pub topology: Arc<Topology>,
    /// The windows from time 0, including the warm-up. A window lasts 1 s, except in very short,
    /// very long or very large runs.
    pub windows: Vec<Arc<Window>>,
    /// The faults and other inputs that took effect, in order. An input with a selector appears
    /// once for each node.
    pub inputs: Vec<Step>,
    /// The state before the first event, as a window of length 0.
    pub initial: Arc<Window>,
    /// The end of the warm-up.
    pub warm_up_end: Time,
    /// Whether the windows reach the end of the run.
    pub is_complete: bool,
}

/// The measurements of one interval. Counts and means cover the interval. States, such as the
/// length of a queue, are those at its end.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Window {
    /// The start time.
    pub start: Time,
    /// The end time. Events at this time belong to the next window, if there is one.
    pub end: Time,
    /// The outermost requests.
    pub clients: ClientWindow,
    /// The load on each of [`Topology::tiers`].
    pub tiers: Vec<TierWindow>,
    /// The traffic on each of [`Topology::edges`].
    pub edges: Vec<EdgeWindow>,
    /// The requests to each of [`Topology::endpoints`].
    pub endpoints: Vec<EndpointWindow>,
    /// The cache lookups of each call, from [`Endpoint::first_call`] on for each endpoint.
    pub lookups: Vec<LookupWindow>,
}

impl SystemHistory {
    /// Returns the index of the last window that has ended by `at`.
    pub fn index_at(&self, at: Time) -> Option<usize> {
        self.windows.partition_point(|window| window.end <= at).checked_sub(1)
    }

    /// Returns the last window that has ended by `at`, or else the initial state.
    pub fn window_at(&self, at: Time) -> &Arc<Window> {
        self.index_at(at).map_or(&self.initial, |index| &self.windows[index])
    }

    /// Returns the windows in `range` as one, or the initial state if there are none. The result
    /// has the worst p99 of its parts, and the median of one of them.
    pub fn merged(&self, range: Range<usize>) -> Window {
        let mut parts = self.windows.iter().take(range.end).skip(range.start).rev();
        let mut merged = Window::clone(parts.next().unwrap_or(&self.initial));
        for earlier in parts {
            merged.prepend(earlier);
        }
        merged
    }

    /// Returns the end of the last window.
    pub fn end(&self) -> Time {
        self.window_at(Time::NEVER).end
    }
}

impl Window {
    /// Returns the length in seconds.
    pub fn seconds(&self) -> f64 {
        self.end.since(self.start).as_secs_f64()
    }

    /// Returns `count` per second, or 0 if the window has no length.
    pub fn rate(&self, count: u64) -> f64 {
        if self.end > self.start { count as f64 / self.seconds() } else { 0.0 }
    }

    /// Returns `time` as a multiple of the window's length.
    pub(crate) fn mean_count(&self, time: Duration) -> f64 {
        time.0 as f64 / self.end.since(self.start).0.max(1) as f64
    }

    /// Extends the window backwards by the one before it.
    pub(crate) fn prepend(&mut self, earlier: &Self) {
        self.start = earlier.start;
        let weight = self.mean_count(earlier.end.since(earlier.start));
        self.clients.prepend(&earlier.clients);
        for (tier, earlier) in self.tiers.iter_mut().zip(&earlier.tiers) {
            tier.prepend(earlier, weight);
        }
        for (edge, earlier) in self.edges.iter_mut().zip(&earlier.edges) {
            edge.prepend(earlier, weight);
        }
        for (endpoint, earlier) in self.endpoints.iter_mut().zip(&earlier.endpoints) {
            endpoint.prepend(earlier);
        }
        for (lookups, earlier) in self.lookups.iter_mut().zip(&earlier.lookups) {
            lookups.hits += earlier.hits;
            lookups.misses += earlier.misses;
        }
    }
}
