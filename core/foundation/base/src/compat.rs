//! The names that methods had in earlier releases. They exist only for other programs, and
//! `cargo xtask lint` refuses them in our own code.

#![cfg_attr(refuse_old_names, deprecated)]

use crate::clock::Time;
use crate::dist::Arrivals;
use crate::event_queue::{EventQueue, EventRank, TimerId};
use crate::failure::Failure;
use crate::graph::Graph;
use crate::ids::Resources;
use crate::interpreter::ScriptError;
use crate::rng::Rng;

#[doc(hidden)]
impl Arrivals {
    #[must_use]
    pub fn times(&self, factor: f64) -> Self {
        self.with_rate_scaled(factor)
    }
}

#[doc(hidden)]
impl<T: Copy> EventQueue<T> {
    pub fn set(&mut self, at: Time, rank: EventRank, item: T) -> TimerId {
        self.set_timer(at, rank, item)
    }

    pub fn pop_seen(&mut self) -> (Time, T) {
        self.pop_peeked()
    }
}

#[doc(hidden)]
impl Failure {
    pub fn is_retried(self) -> bool {
        self.is_retryable()
    }
}

#[doc(hidden)]
impl Graph {
    pub fn before(&self, vertex: usize) -> &[u32] {
        self.predecessors(vertex)
    }

    pub fn after(&self, vertex: usize) -> &[u32] {
        self.successors(vertex)
    }

    pub fn order(&self) -> &[u32] {
        self.topological_order()
    }

    pub fn heaviest(&self, weights: &[u64]) -> Vec<u32> {
        self.critical_path(weights)
    }

    pub fn levels(&self) -> Vec<u32> {
        self.depths()
    }
}

#[doc(hidden)]
impl Resources {
    pub fn take(&mut self, need: &Self) {
        self.reserve(need)
    }

    pub fn give(&mut self, released: &Self) {
        self.release(released)
    }
}

#[doc(hidden)]
impl ScriptError {
    pub fn sentence(&self) -> String {
        self.message_with_suggestion()
    }

    #[must_use]
    pub fn fixing(self, misspelt: &str, suggestion: Option<&str>) -> Self {
        self.with_suggestion(misspelt, suggestion)
    }
}

#[doc(hidden)]
impl Rng {
    pub fn at(seed: u64, key: [u64; 2]) -> Self {
        Self::from_key(seed, key)
    }

    pub fn bits(&mut self) -> u64 {
        self.next_u64()
    }

    pub fn unit(&mut self) -> f64 {
        self.next_f64()
    }
}
