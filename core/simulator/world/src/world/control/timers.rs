//! The timers of a consensus protocol: their random delays, and their slots in a replica.

use crate::world::control::node::{ArmedTimer, Replica};
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::{EventRank, TimerId};
use switchyard_base::ids::ReplicaId;
use switchyard_base::rng::Rng;
use switchyard_consensus::{AnyTimer, ProtocolTimer as _, TimerPurpose};

/// The source of the election timeouts that compared protocols share.
///
/// Protocols restart their timers at different rates, so a timeout changes only when the timer has
/// expired or a leader was elected. Without the latter, the losers of an election would keep their
/// longer timeouts.
#[derive(Clone, Copy)]
pub(super) struct CommonTimeouts {
    seed: u64,
    elections: u64,
}

impl World {
    /// Returns the source of election timeouts, if protocols are compared.
    #[inline]
    pub(super) fn common_timeouts(&self) -> Option<CommonTimeouts> {
        let seed = self.network.common_seed()?;
        let plane = self.control_plane.replicated.as_ref();
        let is_nominated = plane.is_some_and(|plane| plane.is_first_leader_nominated);
        let elections = self.stats.counts.leaderships.saturating_sub(is_nominated.into());
        Some(CommonTimeouts { seed, elections })
    }
}

impl Replica {
    /// Sets `timer` to a random delay between `min` and `max`, replacing a pending timer of the
    /// same kind.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn set_timer(
        &mut self,
        control: ReplicaId,
        timer: AnyTimer,
        [min, max]: [Duration; 2],
        common_timeouts: Option<CommonTimeouts>,
        timeline: &mut Timeline,
    ) {
        let span = max.0.saturating_sub(min.0) + 1;
        // `alarm` returns the timer's purpose.
        let jitter = match common_timeouts {
            Some(common) if timer.alarm() == TimerPurpose::Election => {
                self.common_jitter(control, common, span)
            }
            _ => self.rng.below(span),
        };
        let due = timeline.now + scale_by_clock(Duration(min.0 + jitter), self.clock_rate);

        let mut slot = 0;
        while let Some(Some(armed)) = self.timers.get_mut(slot) {
            if armed.timer == timer {
                let item = Timer::Replica { control, index: slot as u16 };
                armed.set_at = timeline.now;
                armed.due = due;
                armed.overdue = false;
                armed.id = timeline.event_queue.reset_timer(armed.id, due, EventRank::Timer, item);
                return;
            }
            slot += 1;
        }
        self.arm_timer(control, slot, timer, due, timeline);
    }

    #[inline(never)]
    pub(super) fn cancel_timer(&mut self, timer: AnyTimer, timeline: &mut Timeline) {
        timeline.event_queue.cancel(take_timer(&mut self.timers, timer));
    }

    #[inline(never)]
    fn common_jitter(&self, control: ReplicaId, common: CommonTimeouts, span: u64) -> u64 {
        let key =
            [u64::MAX - u64::from(control.0), common.elections << 32 | self.election_timeouts];
        Rng::from_key(common.seed, key).below(span)
    }

    /// Puts `timer` into `slot`, which is the first free one, and cancels it in any later slot.
    #[inline(never)]
    fn arm_timer(
        &mut self,
        control: ReplicaId,
        slot: usize,
        timer: AnyTimer,
        due: Time,
        timeline: &mut Timeline,
    ) {
        if slot == self.timers.len() {
            self.timers.push(None);
        }
        self.cancel_timer(timer, timeline);

        let item = Timer::Replica { control, index: slot as u16 };
        let id = timeline.event_queue.set_timer(due, EventRank::Timer, item);
        self.timers[slot] =
            Some(ArmedTimer { timer, id, set_at: timeline.now, due, overdue: false });
    }
}

/// Removes `timer` from `timers`, and returns its ID in the event queue.
fn take_timer(timers: &mut [Option<ArmedTimer>], timer: AnyTimer) -> TimerId {
    timers
        .iter_mut()
        .find_map(|armed| armed.take_if(|armed| armed.timer == timer))
        .map_or(TimerId::NONE, |armed| armed.id)
}

/// Converts a duration on a clock with the given `rate`, in thousandths, to simulated time.
fn scale_by_clock(time: Duration, rate: u32) -> Duration {
    if rate == 1_000 {
        return time;
    }
    Duration((u128::from(time.0) * 1_000 / u128::from(rate.max(1))) as u64)
}
