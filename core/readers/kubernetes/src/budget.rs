//! Disruption budgets, as the disruption controller counts them and the eviction API applies them.

use super::detail::Detail;
use super::pod::{Phase, Pod};
use super::sentence::{Phrase, Sentence, format_name_list};
use switchyard_algorithms::kube::{self, Selector};

/// An absolute number of pods, or a percentage of the expected number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum IntOrPercent {
    Pods(u32),
    Percent(u32),
}

impl IntOrPercent {
    pub fn resolve_ceil(self, total: usize) -> usize {
        // Adding 99 before dividing by 100 rounds up.
        self.resolve(total, 99)
    }

    pub fn resolve_floor(self, total: usize) -> usize {
        self.resolve(total, 0)
    }

    fn resolve(self, total: usize, rounding: u64) -> usize {
        let pods = match self {
            Self::Pods(pods) => u64::from(pods),
            Self::Percent(percent) => (u64::from(percent) * total as u64 + rounding) / 100,
        };
        pods.min(i32::MAX as u64) as usize
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) enum BudgetRule {
    /// The budget sets neither `minAvailable` nor `maxUnavailable`.
    Neither,
    MinAvailable(IntOrPercent),
    MaxUnavailable(IntOrPercent),
}

#[derive(Clone, Debug)]
pub(super) struct Budget {
    pub namespace: String,
    pub name: String,
    pub selector: Option<Selector>,
    pub rule: BudgetRule,
    /// Whether the budget has `unhealthyPodEvictionPolicy: AlwaysAllow`.
    pub allows_unready: bool,
    /// Total replicas of the workloads whose pods the budget selects. Pods without a controller do
    /// not count.
    pub expected_pods: usize,
    /// The name of a selected workload that has no scale subresource: a Job or a DaemonSet.
    pub unscalable_workload: Option<String>,
    /// Number of selected pods that are ready.
    pub healthy_pods: i64,
    /// The `disruptionsAllowed` value in the budget's status, and a message that quotes the status.
    pub reported_status: Option<(i64, String)>,
    /// Number of evictions that the counts from the input files would allow but the reported status
    /// does not.
    pub withheld_evictions: i64,
}

impl Budget {
    /// Returns whether the disruption controller can evaluate the budget. An integer `minAvailable`
    /// always works; the other rules need a known, non-zero number of expected pods. A budget that
    /// cannot be evaluated allows no disruption.
    fn is_computable(&self) -> bool {
        match self.rule {
            BudgetRule::Neither => false,
            BudgetRule::MinAvailable(IntOrPercent::Pods(_)) => true,
            _ => self.expected_pods > 0 && self.unscalable_workload.is_none(),
        }
    }

    /// Returns the number of pods that must stay ready. Percentages are rounded up under both
    /// rules.
    fn desired_healthy(&self) -> i64 {
        match self.rule {
            BudgetRule::MinAvailable(count) if self.is_computable() => {
                count.resolve_ceil(self.expected_pods) as i64
            }
            BudgetRule::MaxUnavailable(count) if self.is_computable() => {
                self.expected_pods.saturating_sub(count.resolve_ceil(self.expected_pods)) as i64
            }
            _ => 0,
        }
    }

    fn disruptions_allowed(&self) -> i64 {
        if self.is_computable() {
            (self.healthy_pods - self.desired_healthy() - self.withheld_evictions).max(0)
        } else {
            0
        }
    }

    /// Caps the allowed disruptions at the value in the reported status. Call this after the pods
    /// are counted.
    pub fn apply_status(&mut self) {
        self.withheld_evictions = self
            .reported_status
            .as_ref()
            .map_or(0, |(allowed, _)| (self.disruptions_allowed() - allowed).max(0));
    }

    /// Returns the message that explains why this budget blocks the eviction of `pod`.
    fn refusal(&self, pod: &Pod) -> Sentence {
        let sentence =
            Phrase::BudgetBlocks.with(&[&self.name, &self.desired_healthy(), &self.healthy_pods]);
        match (self.rule, &self.reported_status) {
            (BudgetRule::Neither, _) => sentence.with_detail(Detail::NoRule, &[&self.name]),
            _ if !self.is_computable() => sentence.with_detail(
                Detail::NoScale,
                &[&self.name, self.unscalable_workload.as_ref().unwrap_or(&pod.name)],
            ),
            (_, Some((_, message)))
                if self.withheld_evictions > 0 && self.healthy_pods > self.desired_healthy() =>
            {
                sentence.with_detail(Detail::ClusterSays, &[message])
            }
            _ => sentence,
        }
    }

    /// Converts the budget to the form that the scheduler's preemption uses.
    pub fn for_scheduler(&self) -> kube::DisruptionBudget {
        kube::DisruptionBudget {
            namespace: self.namespace.clone(),
            selector: self.selector.clone(),
            allowed: self.disruptions_allowed(),
        }
    }
}

/// Returns whether the eviction API would evict `pod`.
pub(super) fn allows_eviction(budgets: &[Budget], pod: &Pod) -> bool {
    match (pod.phase, &pod.budgets[..]) {
        (Phase::Pending | Phase::Terminating, _) | (_, []) => true,
        (phase, [index]) => {
            let budget = &budgets[*index];
            let is_met =
                budget.desired_healthy() > 0 && budget.healthy_pods >= budget.desired_healthy();
            budget.disruptions_allowed() > 0
                || phase == Phase::Unready && (budget.allows_unready || is_met)
        }
        _ => false,
    }
}

/// Returns the reason why the eviction API refuses to evict `pod`.
pub(super) fn eviction_refusal(budgets: &[Budget], pod: &Pod) -> Sentence {
    let matching: Vec<&Budget> = pod.budgets.iter().map(|budget| &budgets[*budget]).collect();
    match matching[..] {
        [budget] => budget.refusal(pod),
        _ => Phrase::BudgetsOverlap.with(&[&format_name_list(
            &matching.iter().map(|budget| budget.name.as_str()).collect::<Vec<_>>(),
        )]),
    }
}
