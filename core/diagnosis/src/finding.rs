//! Decides whether a trigger, the retries or the design is to blame for a bottleneck.

use crate::bottleneck::{BUSY, Bottleneck, FULL, Limit};
use crate::demand::Period;
use crate::fault::Trigger;
use crate::goal::Goal;
use crate::report::CauseKind;
use crate::trigger::{GROWTH_MIN, SIGNIFICANCE, overload_trigger};
use std::sync::Arc;
use switchyard_world::system::{SystemHistory, Window};

/// The number of requests that make a period's rates steady enough to judge.
const SAMPLE_REQUESTS: u64 = 400;
/// The maximum number of windows that are merged to reach [`SAMPLE_REQUESTS`].
const SAMPLE_WINDOWS_MAX: usize = 4;
/// The number of windows at the start of an episode that are searched for its trigger.
const ONSET_WINDOWS: usize = 5;

/// A bottleneck and the reason for it.
pub struct Finding {
    pub bottleneck: Bottleneck,
    /// The event that began the trouble, or `None` if the design alone is at fault.
    pub trigger: Option<Trigger>,
    pub phase: Phase,
}

/// The thing that keeps the trouble going.
#[derive(Clone, Copy, PartialEq)]
pub enum Phase {
    /// The trigger or the flaw is still at work.
    Direct,
    /// The bottleneck would cope without the retries.
    RetryStorm,
    /// The bottleneck copes again, and works off what has piled up.
    Backlog,
}

impl Finding {
    /// Returns the reason why `window` misses `goal`, or `None` if the evidence is unclear.
    pub fn new(history: &SystemHistory, goal: &Goal, window: usize) -> Option<Self> {
        let onset = goal.onset(history, window);
        let now = sample(history, onset, window);
        let mut finding = Self::in_period(&now, goal)?;
        if finding.phase != Phase::Direct || finding.trigger.is_none() {
            finding.trace_back(&now, goal, onset);
        }
        let is_plain = matches!(finding.bottleneck.limit, Limit::FaultyReplica(_))
            && now.is_about_failures(goal);
        let is_explained = finding.phase != Phase::Backlog || finding.trigger.is_some();
        (is_explained && (is_plain || is_significant(history, goal, onset, window)))
            .then_some(finding)
    }

    /// Returns the trigger if it is the cause, which it is not once retries have taken over.
    pub fn blamed_trigger(&self) -> Option<&Trigger> {
        self.trigger.as_ref().filter(|_| self.phase != Phase::RetryStorm)
    }

    pub fn kind(&self) -> CauseKind {
        match (self.blamed_trigger(), self.bottleneck.limit) {
            (Some(trigger), _) => trigger.kind,
            _ if self.phase == Phase::RetryStorm => CauseKind::Retries,
            (_, Limit::Cores) => CauseKind::TooSmall,
            (_, Limit::FaultyReplica(_) | Limit::HotReplica(_)) => CauseKind::Imbalance,
            (_, Limit::Threads) => CauseKind::Threads,
            (_, Limit::Pool) => CauseKind::Pool,
            (_, Limit::Network) => CauseKind::Partition,
            (_, Limit::Admission) => CauseKind::RateLimit,
            (_, Limit::Breaker) => CauseKind::Breaker,
            (_, Limit::Errors) => CauseKind::Errors,
            (_, Limit::Timeout) => CauseKind::Timeout,
            (_, Limit::Work) => CauseKind::Work,
        }
    }

    /// Returns what the period shows by itself.
    fn in_period(now: &Period, goal: &Goal) -> Option<Self> {
        let bottleneck = now.bottleneck(goal)?;
        let tier = bottleneck.tier;
        let phase = phase(now, &bottleneck);
        let trigger = match bottleneck.limit {
            Limit::FaultyReplica(index) => {
                now.replica_fault(tier, &now.window.tiers[tier].replicas[index])
            }
            Limit::Network => now.network_fault(bottleneck.edge),
            Limit::Breaker | Limit::Errors | Limit::Timeout | Limit::Work => None,
            _ if phase == Phase::Direct => overload_trigger(now, goal, &bottleneck),
            _ => None,
        };
        Some(Self { bottleneck, trigger, phase })
    }

    /// Looks for a trigger at the start of the trouble, if the bottleneck may be its after-effect.
    fn trace_back(&mut self, now: &Period, goal: &Goal, onset: usize) {
        let is_draining = self.bottleneck.is_queue() && self.bottleneck.pressure(now) < 1.0;
        if !is_draining && self.bottleneck.limit != Limit::Breaker {
            return;
        }
        // A backlog begins to grow some time before it breaks a goal.
        let is_calm = |window: &Arc<Window>| {
            window.tiers[self.bottleneck.tier].backlog_age.as_secs_f64() < window.seconds() / 2.0
        };
        let start = now.history.windows[..onset].iter().rposition(is_calm).unwrap_or(0);
        self.trigger = (start..now.range.end).take(ONSET_WINDOWS).find_map(|window| {
            Self::in_period(&Period::new(now.history, window..window + 1), goal)?.trigger
        });
        if is_draining && self.phase == Phase::Direct && self.trigger.is_some() {
            self.phase = Phase::Backlog;
        }
    }
}

fn phase(now: &Period, bottleneck: &Bottleneck) -> Phase {
    let pressure = bottleneck.pressure(now);
    let amplification = bottleneck.amplification(now);
    if !bottleneck.is_queue() || pressure >= FULL {
        Phase::Direct
    } else if amplification >= GROWTH_MIN && pressure * amplification >= 1.0 {
        Phase::RetryStorm
    } else if pressure >= BUSY {
        Phase::Direct
    } else {
        Phase::Backlog
    }
}

/// Returns a period that ends with the window `last`, and begins no earlier than `onset`.
fn sample(history: &SystemHistory, onset: usize, last: usize) -> Period<'_> {
    let requests = history.windows[last].clients.requests.max(1);
    let count = (SAMPLE_REQUESTS.div_ceil(requests) as usize).min(SAMPLE_WINDOWS_MAX);
    Period::new(history, (last + 1).saturating_sub(count).max(onset)..last + 1)
}

/// Returns whether the windows from `onset` to `last` miss the goal by more than chance explains.
fn is_significant(history: &SystemHistory, goal: &Goal, onset: usize, last: usize) -> bool {
    let mut total = 0.0;
    let mut total_allowed = 0.0;
    for window in onset..last + 1 {
        let (amount, allowed) = goal.measure(history, window);
        total += amount;
        total_allowed += allowed;
    }
    total - total_allowed >= SIGNIFICANCE * f64::sqrt(total_allowed + 1.0)
}
