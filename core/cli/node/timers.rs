//! The pending timers of a consensus replica.

use std::collections::BTreeMap;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::consensus::{AnyTimer, ProtocolTimer as _, TimerPurpose, raft, zab};
use switchyard_api::rng::Rng;

pub struct Timers {
    pending: BTreeMap<AnyTimer, Pending>,
    rng: Rng,
}

struct Pending {
    deadline: Time,
    delay: Duration,
}

impl Timers {
    pub fn new(rng: Rng) -> Self {
        Self { pending: BTreeMap::new(), rng }
    }

    pub fn set(&mut self, timer: AnyTimer, now: Time, min: Duration, max: Duration) {
        let jitter = Duration(self.rng.below(max.0.saturating_sub(min.0) + 1));
        let delay = min + jitter;
        self.pending.insert(timer, Pending { deadline: now + delay, delay });
    }

    /// Restarts the timers after which a replica gives up on its leader, its followers or an
    /// election. Safety never depends on these firing in time.
    pub fn restart_failure_timeouts(&mut self, now: Time) {
        for (timer, pending) in &mut self.pending {
            let checks_quorum = matches!(
                timer,
                AnyTimer::Raft(raft::Timer::CheckQuorum) | AnyTimer::Zab(zab::Timer::Quorum)
            );
            if checks_quorum || timer.alarm() == TimerPurpose::Election {
                pending.deadline = now + pending.delay;
            }
        }
    }

    pub fn cancel(&mut self, timer: AnyTimer) {
        self.pending.remove(&timer);
    }

    /// Removes and returns the earliest due timer whose kind passes the filter.
    pub fn pop_due(&mut self, now: Time, filter: fn(TimerPurpose) -> bool) -> Option<AnyTimer> {
        let due = self.pending.iter().filter(|(timer, pending)| {
            let purpose = timer.alarm();
            pending.deadline <= now && filter(purpose)
        });
        let (&timer, _) = due.min_by_key(|(_, pending)| pending.deadline)?;
        self.cancel(timer);
        Some(timer)
    }

    pub fn next_deadline(&self) -> Option<Time> {
        self.pending.values().map(|pending| pending.deadline).min()
    }
}
