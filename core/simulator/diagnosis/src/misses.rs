//! The shares of cache lookups that miss. Callers with other keys have other shares.

use std::sync::Arc;
use switchyard_world::system::{Topology, Window};

/// The misses of one tier. The default is a cache that always hits.
#[derive(Clone, Default)]
pub struct Misses {
    /// The share of all lookups that miss or fail. It is 1 without a cache.
    pub share: f64,
    /// The shares of the parts of the lookups, where those are known.
    parts: Vec<(Lookups, f64)>,
}

/// A part of the lookups in a tier.
#[derive(Clone, Copy, PartialEq)]
pub enum Lookups {
    /// The lookups of the call at this index among the calls of all endpoints.
    Call(usize),
    /// The lookups in the cache of the endpoint at this index.
    Endpoint(usize),
}

impl Misses {
    /// Measures the misses of `tier` in `window`. Callers that are stuck look nothing up, so the
    /// last known share in the `earlier` windows stands in.
    pub fn new(topology: &Topology, window: &Window, earlier: &[Arc<Window>], tier: usize) -> Self {
        if topology.tiers[tier].cache.is_none() {
            return Self { share: 1.0, parts: Vec::new() };
        }
        let latest = |count: &dyn Fn(&Window) -> (u64, u64)| {
            let windows = earlier.iter().rev().map(|window| &**window);
            let mut counts = std::iter::once(window).chain(windows).map(count);
            let (hits, misses) = counts.find(|(hits, misses)| hits + misses > 0)?;
            Some(misses as f64 / (hits + misses) as f64)
        };

        let mut parts = Vec::new();
        for part in parts_of(topology, tier) {
            if let Some(share) = latest(&|window| part.hits_and_misses(window)) {
                parts.push((part, share));
            }
        }
        let share = latest(&|window| hits_and_misses(topology, window, tier)).unwrap_or(1.0);
        Self { share, parts }
    }

    /// Returns the share of misses among `lookups`, or else that of the whole tier.
    pub fn share_of(&self, lookups: Lookups) -> f64 {
        self.parts.iter().find(|(part, _)| *part == lookups).map_or(self.share, |(_, share)| *share)
    }
}

impl Lookups {
    fn hits_and_misses(self, window: &Window) -> (u64, u64) {
        match self {
            Self::Call(call) => (window.lookups[call].hits, window.lookups[call].misses),
            Self::Endpoint(index) => (window.endpoints[index].hits, window.endpoints[index].misses),
        }
    }
}

/// Returns the calls to the caches of `tier`, and those caches if there are several.
fn parts_of(topology: &Topology, tier: usize) -> Vec<Lookups> {
    let is_cache = |index: usize| {
        let endpoint = &topology.endpoints[index];
        endpoint.is_cache && endpoint.tier == tier
    };
    let mut parts: Vec<_> = (0..topology.endpoints.len())
        .filter(|index| is_cache(*index))
        .map(Lookups::Endpoint)
        .collect();
    if parts.len() == 1 {
        parts.clear();
    }

    for caller in &topology.endpoints {
        for (call, _) in caller.calls.iter().filter(|(call, _)| is_cache(call.callee)) {
            parts.push(Lookups::Call(caller.first_call + call.position));
        }
    }
    parts
}

/// Counts the lookups in a cache tier. Those that are optional and fail count as misses.
fn hits_and_misses(topology: &Topology, window: &Window, tier: usize) -> (u64, u64) {
    let optional = topology.edges_to(tier).filter(|(_, edge)| edge.is_optional);
    let failed: u64 = optional.map(|(edge, _)| window.edges[edge].failed.total()).sum();
    (window.tiers[tier].hits, window.tiers[tier].misses + failed)
}
