//! Connection pools. A replica has one for each tier with `pool` that it calls, and one for each of
//! its calls that sets `connections`.
//!
//! An attempt holds a connection until its caller stops waiting: a client that times out closes the
//! connection and may open another, even though the callee may still be working.

use super::Requests;
use super::delivery::CallState;
use crate::world::Timer;
use crate::world::setup::Setup;
use crate::world::timeline::Timeline;
use crate::world::workers::server::ServerId;
use std::collections::VecDeque;
use std::num::NonZeroU32;
use switchyard_base::ids::TaskId;

/// A calling replica, and the number of one of its pools.
pub(super) type PoolId = (ServerId, u32);

/// A pool that each replica of a calling tier has.
#[derive(Clone, Copy)]
pub(super) struct PoolSpec {
    /// The number that all calls which share the pool have.
    pub number: u32,
    pub size: NonZeroU32,
}

#[derive(Clone)]
pub(super) struct ConnectionPool {
    free: u32,
    /// The attempts that wait, oldest first. Those that gave up are skipped when their turn comes.
    waiting: VecDeque<TaskId>,
}

impl Requests {
    /// Gives `task` a connection of a pool of `size`, or else queues it. Returns whether it got
    /// one.
    pub(super) fn acquire_connection(
        &mut self,
        task: TaskId,
        id: PoolId,
        size: u32,
        setup: &Setup,
        timeline: &Timeline,
    ) -> bool {
        match self.pools.get_mut(id) {
            None => {
                self.pools.insert(id, ConnectionPool { free: size - 1, waiting: VecDeque::new() })
            }
            Some(pool) if pool.free > 0 => pool.free -= 1,
            Some(pool) => {
                pool.waiting.push_back(task);
                return false;
            }
        }
        self.connect(task, id, setup, timeline)
    }

    /// Passes a connection that has become free to the attempt that has waited longest.
    pub(super) fn release_connection(
        &mut self,
        id: PoolId,
        setup: &Setup,
        timeline: &mut Timeline,
    ) {
        while let Some(task) = self.pools.get_mut(id).and_then(|pool| pool.waiting.pop_front()) {
            if self.connect(task, id, setup, timeline) {
                timeline.set_timer_at(timeline.now, Timer::AdvanceCall(task));
                return;
            }
        }
        self.pools.modify(id, |pool| pool.free += 1);
    }

    /// Makes `task` the holder of a connection. Returns `false` if it no longer waits for one.
    fn connect(&mut self, task: TaskId, id: PoolId, setup: &Setup, timeline: &Timeline) -> bool {
        let Some(attempt) = self.attempts.get_mut(task).filter(|attempt| attempt.awaited) else {
            return false;
        };
        let Some(call) = attempt.call.as_mut().filter(|call| call.state == CallState::Connecting)
        else {
            return false;
        };
        call.connection = Some(id);
        let stats = &mut self.groups[usize::from(attempt.client.source)].stats;
        stats.record_connection_wait(timeline.now.since(attempt.sent), timeline.now, setup);
        stats.change_connections(1, timeline.now, setup);
        true
    }
}
