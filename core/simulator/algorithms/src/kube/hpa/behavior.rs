//! Scaling behaviour: the bounds, policies and stabilisation that turn recommendations into steps.
//!
//! The autoscaler scales up only to the lowest recommendation in the stabilisation window, and down
//! only to the highest. By default the window is empty for scaling up and 5 minutes for scaling
//! down. A policy limits the change per period to a number of pods, or to a percentage of the pods
//! at the start of the period. Pods already added or removed in the period count towards the limit.
//!
//! This is the rule of upstream Kubernetes for an autoscaler that has a `behavior` field, even an
//! empty one. Without the field, upstream scales up to at most max(2n, 4) per evaluation: 1, 4, 8,
//! 16, whereas this module's defaults give 1, 5, 10, 20. This module computes percentages exactly
//! and upstream uses doubles, so a step may differ by 1 pod: 50 plus 10 % is 55 in this module and
//! 56 upstream.

use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};

/// The unit of a scaling policy's limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PolicyKind {
    /// An absolute number of pods.
    Pods,
    /// Percent of the pods at the start of the period.
    Percent,
}

/// A limit on how much the replica count may change in one period.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Policy {
    /// The unit of `value`.
    pub kind: PolicyKind,
    /// The largest allowed change.
    pub value: u32,
    /// The period over which the limit applies.
    pub period: Duration,
}

/// The rule for choosing among several scaling policies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SelectPolicy {
    /// The policy that allows the largest change.
    Max,
    /// The policy that allows the smallest change.
    Min,
    /// No policy; scaling in this direction is disabled.
    Disabled,
}

/// The limits on how fast the replica count may change in one direction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Behavior {
    /// The stabilisation window, during which past recommendations still count.
    pub stabilization: Duration,
    /// The rule for choosing among `policies`.
    pub select: SelectPolicy,
    /// The rate limits.
    pub policies: Vec<Policy>,
}

impl Behavior {
    /// Returns the Kubernetes default for scaling up: 4 pods or 100 % every 15 s, whichever is
    /// more.
    pub fn default_scale_up() -> Self {
        let period = Duration::from_secs(15);
        let policies = vec![
            Policy { kind: PolicyKind::Pods, value: 4, period },
            Policy { kind: PolicyKind::Percent, value: 100, period },
        ];
        Self { stabilization: Duration::ZERO, select: SelectPolicy::Max, policies }
    }

    /// Returns the Kubernetes default for scaling down: 100 % every 15 s, with a stabilisation
    /// window of 5 minutes.
    pub fn default_scale_down() -> Self {
        let policies =
            vec![Policy { kind: PolicyKind::Percent, value: 100, period: Duration::from_secs(15) }];
        Self { stabilization: Duration::from_secs(300), select: SelectPolicy::Max, policies }
    }

    fn longest_period(&self) -> Duration {
        self.policies.iter().map(|policy| policy.period).max().unwrap_or(Duration::ZERO)
    }
}

/// The replica count at each stage of one autoscaler evaluation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    /// The count that the metrics recommended.
    pub recommended: u32,
    /// The count after stabilisation against earlier recommendations.
    pub stabilized: u32,
    /// The final desired count, after applying the policies and bounds.
    pub desired: u32,
}

/// A horizontal pod autoscaler, with its recent recommendations and changes.
#[derive(Clone, Debug)]
pub struct Autoscaler {
    /// Minimum number of pods.
    pub min: u32,
    /// Maximum number of pods.
    pub max: u32,
    /// The limits on scaling up.
    pub up: Behavior,
    /// The limits on scaling down.
    pub down: Behavior,
    /// Recent recommendations. Invariant: oldest first, and none is older than the longer
    /// stabilisation window.
    recommendations: VecDeque<(Time, u32)>,
    /// Recent changes in the replica count, positive for scaling up. Invariant: oldest first, and
    /// none is older than the longest policy period.
    changes: VecDeque<(Time, i64)>,
}

impl Autoscaler {
    /// Creates an autoscaler with the default behaviour of Kubernetes.
    pub fn new(min: u32, max: u32) -> Self {
        let recommendations = VecDeque::new();
        let changes = VecDeque::new();
        Self {
            min,
            max,
            up: Behavior::default_scale_up(),
            down: Behavior::default_scale_down(),
            recommendations,
            changes,
        }
    }

    /// Computes the new desired replica count from the `current` one and the count `recommended` by
    /// the metrics. Assumes that the caller applies the change.
    pub fn step(&mut self, now: Time, current: u32, recommended: u32) -> Step {
        let stabilized = self.stabilize(now, current, recommended);
        let desired = self.apply_rate_limits(now, current, stabilized).min(self.max).max(self.min);
        if desired != current {
            self.changes.push_back((now, i64::from(desired) - i64::from(current)));
        }
        let retention = self.up.longest_period().max(self.down.longest_period());
        while self.changes.front().is_some_and(|(at, _)| now.since(*at) > retention) {
            self.changes.pop_front();
        }
        Step { recommended, stabilized, desired }
    }

    fn stabilize(&mut self, now: Time, current: u32, recommended: u32) -> u32 {
        let mut lowest = recommended;
        let mut highest = recommended;
        for (at, earlier) in &self.recommendations {
            if now.since(*at) < self.up.stabilization {
                lowest = lowest.min(*earlier);
            }
            if now.since(*at) < self.down.stabilization {
                highest = highest.max(*earlier);
            }
        }
        self.recommendations.push_back((now, recommended));
        let window = self.up.stabilization.max(self.down.stabilization);
        while self.recommendations.front().is_some_and(|(at, _)| now.since(*at) > window) {
            self.recommendations.pop_front();
        }
        current.max(lowest).min(highest)
    }

    fn apply_rate_limits(&self, now: Time, current: u32, desired: u32) -> u32 {
        let clamp = |limit: i64| u32::try_from(limit.max(0)).unwrap_or(u32::MAX);
        match desired.cmp(&current) {
            std::cmp::Ordering::Greater => {
                desired.min(clamp(self.scale_up_limit(now, current)).max(current)).min(self.max)
            }
            std::cmp::Ordering::Less => {
                desired.max(clamp(self.scale_down_limit(now, current)).min(current)).max(self.min)
            }
            std::cmp::Ordering::Equal => desired.clamp(self.min, self.max.max(self.min)),
        }
    }

    fn scale_up_limit(&self, now: Time, current: u32) -> i64 {
        let limits = self.up.policies.iter().map(|policy| {
            let start = self.period_start_replicas(now, current, policy);
            match policy.kind {
                PolicyKind::Pods => start + i64::from(policy.value),
                // Adding 99 rounds the division up.
                PolicyKind::Percent => (start * (100 + i64::from(policy.value)) + 99) / 100,
            }
        });
        let limit = match self.up.select {
            SelectPolicy::Max => limits.max(),
            SelectPolicy::Min => limits.min(),
            SelectPolicy::Disabled => None,
        };
        limit.unwrap_or(i64::from(current))
    }

    fn scale_down_limit(&self, now: Time, current: u32) -> i64 {
        let limits = self.down.policies.iter().map(|policy| {
            let start = self.period_start_replicas(now, current, policy);
            match policy.kind {
                PolicyKind::Pods => start - i64::from(policy.value),
                PolicyKind::Percent => start * (100 - i64::from(policy.value)) / 100,
            }
        });
        let limit = match self.down.select {
            SelectPolicy::Max => limits.min(),
            SelectPolicy::Min => limits.max(),
            SelectPolicy::Disabled => None,
        };
        limit.unwrap_or(i64::from(current))
    }

    /// Returns the replica count at the start of the policy's period.
    fn period_start_replicas(&self, now: Time, current: u32, policy: &Policy) -> i64 {
        let in_period = self.changes.iter().filter(|(at, _)| now.since(*at) < policy.period);
        i64::from(current) - in_period.map(|(_, change)| change).sum::<i64>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the desired count after each of `recommendations`, applied 15 seconds apart and
    /// starting from `current` pods.
    fn desired_counts(
        autoscaler: &mut Autoscaler,
        mut current: u32,
        recommendations: &[u32],
    ) -> Vec<u32> {
        let mut steps = Vec::new();
        for (index, recommended) in recommendations.iter().enumerate() {
            current =
                autoscaler.step(Time(index as u64 * 15_000_000), current, *recommended).desired;
            steps.push(current);
        }
        steps
    }

    #[test]
    fn autoscaler_scales_up_at_once_and_down_after_five_minutes() {
        let mut autoscaler = Autoscaler::new(1, 100);
        // At most 4 pods or twice as many in each 15 seconds.
        assert_eq!(desired_counts(&mut autoscaler, 1, &[50, 50, 50, 50, 50]), [5, 10, 20, 40, 50]);
        let mut autoscaler = Autoscaler::new(1, 100);
        let recommendations: Vec<u32> = [8].into_iter().chain([2; 22]).collect();
        let steps = desired_counts(&mut autoscaler, 8, &recommendations);
        assert_eq!(steps.iter().filter(|pods| **pods == 8).count(), 20, "{steps:?}");
        assert_eq!(steps[20..], [2, 2, 2]);
    }

    #[test]
    fn highest_recommendation_in_the_window_limits_scale_down() {
        let mut autoscaler = Autoscaler::new(1, 100);
        assert_eq!(desired_counts(&mut autoscaler, 10, &[10, 3, 7, 5, 4]), [10; 5]);
        let mut last = autoscaler.step(Time(310_000_000), 10, 2);
        assert_eq!(last, Step { recommended: 2, stabilized: 7, desired: 7 });
        last = autoscaler.step(Time(320_000_000), 7, 2);
        assert_eq!(last.desired, 7);
    }

    #[test]
    fn policies_bound_each_step() {
        let policy =
            |kind, value, seconds| Policy { kind, value, period: Duration::from_secs(seconds) };
        let behavior = |select, policies: &[Policy]| Behavior {
            stabilization: Duration::ZERO,
            select,
            policies: policies.to_vec(),
        };
        let pods = PolicyKind::Pods;
        let percent = PolicyKind::Percent;
        for (select, policies, recommended, expected) in [
            (
                SelectPolicy::Max,
                &[policy(pods, 4, 15), policy(percent, 10, 15)][..],
                99,
                [24, 28, 32],
            ),
            (SelectPolicy::Min, &[policy(pods, 4, 15), policy(percent, 10, 15)], 99, [22, 25, 28]),
            // The first step uses up the allowance of the whole 30-second period.
            (SelectPolicy::Max, &[policy(pods, 4, 30)], 99, [24, 24, 28]),
            (SelectPolicy::Disabled, &[policy(pods, 4, 15)], 99, [20, 20, 20]),
            (SelectPolicy::Max, &[policy(pods, 4, 15), policy(percent, 10, 15)], 0, [16, 12, 8]),
            (SelectPolicy::Min, &[policy(pods, 4, 15), policy(percent, 10, 15)], 0, [18, 16, 14]),
            (SelectPolicy::Disabled, &[policy(pods, 4, 15)], 0, [20, 20, 20]),
        ] {
            let behavior = behavior(select, policies);
            let mut autoscaler =
                Autoscaler { up: behavior.clone(), down: behavior, ..Autoscaler::new(1, 100) };
            assert_eq!(
                desired_counts(&mut autoscaler, 20, &[recommended; 3]),
                expected,
                "{select:?} {policies:?}"
            );
        }
    }

    #[test]
    fn bounds_hold_whatever_is_recommended() {
        let mut autoscaler =
            Autoscaler { down: Behavior::default_scale_up(), ..Autoscaler::new(3, 6) };
        assert_eq!(
            desired_counts(&mut autoscaler, 4, &[1_000, 0, 0, 0, u32::MAX]),
            [6, 3, 3, 3, 6]
        );
        assert_eq!(Autoscaler::new(3, 6).step(Time::ZERO, 9, 9).desired, 6);
        assert_eq!(Autoscaler::new(3, 6).step(Time::ZERO, 0, 0).desired, 3);
    }
}
