//! The names that methods had in earlier releases. They exist only for other programs, and
//! `cargo xtask lint` refuses them in our own code.

#![cfg_attr(refuse_old_names, deprecated)]

use crate::balance::Context;
use crate::batch::hierarchy::{Amounts, Hierarchy, Usage};
use crate::batch::room::{FreeCapacity, Reservation};
use crate::batch::speculate::{LateScheduler, TaskProgress};
use crate::partition::ShardLayout;
use crate::scale::expander::Packing;
use crate::scale::forecast::Forecast;
use crate::scale::unneeded::{ScaleDownRule, UnneededSince};
use crate::script::Role;
use crate::standby::Spare;
use crate::standby::markov::AvailabilityChain;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, Resources};

#[doc(hidden)]
impl Context<'_> {
    pub fn note(&mut self, node: NodeId, score: i64) {
        self.record_candidate(node, score)
    }

    pub fn note_search(&mut self, node: NodeId, value: i64, bound: i64, proved: bool) {
        self.record_search_result(node, value, bound, proved)
    }
}

#[doc(hidden)]
impl Hierarchy {
    pub fn guaranteed(&self, queue: usize) -> f64 {
        self.guaranteed_share(queue)
    }

    pub fn path(&self, queue: usize) -> impl Iterator<Item = usize> {
        self.path_to_root(queue)
    }

    pub fn usage(&self, total: Amounts) -> Usage<'_> {
        self.empty_usage(total)
    }
}

#[doc(hidden)]
impl Usage<'_> {
    pub fn is_owed(&self, queue: usize, extra: Amounts) -> bool {
        self.is_within_guarantee(queue, extra)
    }

    pub fn may_take(&self, claimant: usize, extra: Amounts, victim: usize) -> bool {
        self.may_preempt(claimant, extra, victim)
    }

    pub fn order(&self) -> Vec<usize> {
        self.service_order()
    }
}

#[doc(hidden)]
impl FreeCapacity {
    pub fn on(&self, node: NodeId, need: &Resources) -> u64 {
        self.fit_count_on(node, need)
    }

    pub fn count(&self, need: &Resources) -> u64 {
        self.total_fit_count(need)
    }

    pub fn widest(
        &self,
        candidates: &mut dyn Iterator<Item = NodeId>,
        need: &Resources,
    ) -> Option<NodeId> {
        self.node_with_most_free_cpu(candidates, need)
    }

    pub fn take(&mut self, node: NodeId, need: &Resources) -> bool {
        self.try_allocate(node, need)
    }

    pub fn give(&mut self, node: NodeId, released: &Resources, need: &Resources) -> u64 {
        self.release(node, released, need)
    }
}

#[doc(hidden)]
impl Reservation {
    pub fn pass(&mut self, node: NodeId, need: &Resources, end: Time) {
        self.record_backfill(node, need, end)
    }
}

#[doc(hidden)]
impl TaskProgress {
    pub fn left(&self) -> f64 {
        self.estimated_seconds_left()
    }
}

#[doc(hidden)]
impl LateScheduler {
    pub fn copy(&self, tasks: &[TaskProgress], copies: u32) -> Option<usize> {
        self.task_to_copy(tasks, copies)
    }
}

#[doc(hidden)]
impl ShardLayout {
    pub fn place(&self, shard: u32) -> f64 {
        self.ring_position(shard)
    }
}

#[doc(hidden)]
impl Packing {
    pub fn nodes(&self) -> usize {
        self.node_count()
    }

    pub fn pods(&self) -> u64 {
        self.pod_count()
    }
}

#[doc(hidden)]
impl Forecast {
    pub fn next(&mut self, load: f64) -> f64 {
        self.record_and_forecast(load)
    }
}

#[doc(hidden)]
impl ScaleDownRule {
    pub fn observe(
        &self,
        since: &mut UnneededSince,
        (now, last_add): (Time, Option<Time>),
        utilisation: f64,
        is_movable: impl FnOnce() -> bool,
    ) -> bool {
        self.check_removable(since, (now, last_add), utilisation, is_movable)
    }

    pub fn is_calm(&self, now: Time, last_add: Option<Time>) -> bool {
        self.is_cooldown_over(now, last_add)
    }
}

#[doc(hidden)]
impl Role {
    pub fn of_key(key: &str) -> Option<Self> {
        Self::from_key(key)
    }
}

#[doc(hidden)]
impl Spare {
    pub fn lacks(&self, failed_at: Time) -> Duration {
        self.data_loss(failed_at)
    }
}

#[doc(hidden)]
impl AvailabilityChain {
    pub fn more_down_than(&self, units: u32) -> f64 {
        self.probability_more_down_than(units)
    }
}
