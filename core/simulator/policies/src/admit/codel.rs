//! Controlled delay, RFC 8289: drops at the head of a queue whose delay has been above `target` for
//! a whole `interval`.
//!
//! Further drops follow at `interval` / √count. The count resumes if the last episode of drops
//! ended less than 16 intervals ago. A request with at most one other behind it is never dropped.
//! The rule is made for senders that slow down, which open-loop clients do not.

use super::{Admitter, QueueHead};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Admitter> = Entry {
    key: "codel",
    name: "Controlled delay (CoDel)",
    summary: "Drops from the head of the queue at a rising rate while the wait exceeds a target: removes standing queues, tolerates bursts.",
    source: "RFC 8289: Controlled Delay Active Queue Management",
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[
        Param::millis("target", 0, 5, "Acceptable waiting time."),
        Param::millis("interval", 1, 100, "How long the wait may stay above the target."),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Codel {
            target: values.duration("target"),
            interval: values.duration("interval"),
            queues: Vec::new(),
        })
    },
};

#[derive(Clone)]
struct Codel {
    target: Duration,
    interval: Duration,
    queues: Vec<State>,
}

#[derive(Clone, Default)]
struct State {
    /// The RFC's `first_above_time`: one interval after the delay reached the target, or `None`
    /// while the delay is below it or the queue is nearly empty.
    first_above: Option<Time>,
    phase: Phase,
    /// The time of the next drop, in microseconds.
    drop_next: f64,
    /// The drop count, which sets the gap between drops.
    count: u32,
    /// The value of `count` when the latest episode began.
    last_count: u32,
}

/// Position in the RFC's dequeue loop, which is split here into one call per head of the queue.
#[derive(Clone, Copy, Default, PartialEq)]
enum Phase {
    #[default]
    Idle,
    /// The previous head was the first drop of an episode, so the next one is always served.
    Entered,
    Dropping,
    /// The previous head was dropped, and was not the first drop of its episode.
    Dropped,
}

impl Admitter for Codel {
    fn drops(&mut self, head: &QueueHead) -> bool {
        self.queues.resize(self.queues.len().max(head.queue + 1), State::default());
        let state = &mut self.queues[head.queue];
        let above = head.sojourn >= self.target && head.behind > 1;
        state.first_above = above.then(|| state.first_above.unwrap_or(head.now + self.interval));
        let has_standing_queue = state.first_above.is_some_and(|due| head.now >= due);
        let now = head.now.0 as f64;
        let interval = self.interval.0 as f64;
        let gap = |count: u32| interval / f64::from(count).sqrt();
        state.phase = match state.phase {
            Phase::Entered => Phase::Dropping,
            _ if !has_standing_queue => Phase::Idle,
            Phase::Idle => {
                let resumes = now - state.drop_next < 16.0 * interval;
                state.count = if resumes { (state.count - state.last_count).max(1) } else { 1 };
                state.last_count = state.count;
                state.drop_next = now + gap(state.count);
                Phase::Entered
            }
            Phase::Dropping | Phase::Dropped => {
                if state.phase == Phase::Dropped {
                    state.drop_next += gap(state.count);
                }
                if now >= state.drop_next { Phase::Dropped } else { Phase::Dropping }
            }
        };
        state.count += u32::from(state.phase == Phase::Dropped);
        matches!(state.phase, Phase::Entered | Phase::Dropped)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn drop_gaps_shrink_with_the_square_root_and_the_count_resumes() {
        let mut codel = Codel { target: Duration(5), interval: Duration(100), queues: Vec::new() };
        let head = |now| QueueHead {
            now: Time(now),
            queue: 0,
            sojourn: Duration(if now == 400 { 0 } else { 9 }),
            behind: 9,
        };
        let drops: Vec<_> = (0..560).filter(|now| codel.drops(&head(*now))).collect();
        assert_eq!(drops, [100, 200, 271, 329, 379, 501, 551]);
    }
}
