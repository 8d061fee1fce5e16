//! Disruption budgets, as the disruption controller counts them and the eviction API applies them.

use super::detail::Detail;
use super::pod::{Phase, Pod};
use super::sentence::{Phrase, Sentence, listed};
use switchyard_algorithms::kube::{self, Selector};

/// A number of pods, or a percentage of those that are expected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum IntOrPercent {
    Pods(u32),
    Percent(u32),
}

impl IntOrPercent {
    pub fn resolve_ceil(self, of: usize) -> usize {
        self.resolve(of, 99)
    }

    pub fn resolve_floor(self, of: usize) -> usize {
        self.resolve(of, 0)
    }

    fn resolve(self, all: usize, rounding: u64) -> usize {
        let pods = match self {
            Self::Pods(pods) => u64::from(pods),
            Self::Percent(percent) => (u64::from(percent) * all as u64 + rounding) / 100,
        };
        pods.min(i32::MAX as u64) as usize
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Rule {
    Neither,
    MinAvailable(IntOrPercent),
    MaxUnavailable(IntOrPercent),
}

#[derive(Clone, Debug)]
pub(super) struct Budget {
    pub namespace: String,
    pub name: String,
    pub selector: Option<Selector>,
    pub rule: Rule,
    /// `unhealthyPodEvictionPolicy: AlwaysAllow`.
    pub allows_unready: bool,
    /// The replicas of the workloads whose pods it selects. Pods without a controller do not count.
    pub expected_pods: usize,
    /// A workload that it selects and that has no scale subresource: a Job or a DaemonSet.
    pub unscalable_workload: Option<String>,
    /// Its pods that are ready.
    pub healthy_pods: i64,
    /// `disruptionsAllowed` of its status, and the cluster's words for it.
    pub reported_status: Option<(i64, String)>,
    /// By how many evictions the status is below what the files explain.
    pub withheld_evictions: i64,
}

impl Budget {
    /// False when the controller expects no pods or fails to count them. Then it allows nothing.
    fn is_counted(&self) -> bool {
        match self.rule {
            Rule::Neither => false,
            Rule::MinAvailable(IntOrPercent::Pods(_)) => true,
            _ => self.expected_pods > 0 && self.unscalable_workload.is_none(),
        }
    }

    /// How many pods have to stay ready. Percentages are rounded up under both rules.
    fn desired(&self) -> i64 {
        match self.rule {
            Rule::MinAvailable(count) if self.is_counted() => count.resolve_ceil(self.expected_pods) as i64,
            Rule::MaxUnavailable(count) if self.is_counted() => {
                self.expected_pods.saturating_sub(count.resolve_ceil(self.expected_pods)) as i64
            }
            _ => 0,
        }
    }

    fn allowed(&self) -> i64 {
        if self.is_counted() { (self.healthy_pods - self.desired() - self.withheld_evictions).max(0) } else { 0 }
    }

    /// Allows no more than the status does, once the pods are counted.
    pub fn apply_status(&mut self) {
        self.withheld_evictions =
            self.reported_status.as_ref().map_or(0, |(allowed, _)| (self.allowed() - allowed).max(0));
    }

    fn refusal(&self, pod: &Pod) -> Sentence {
        let said = Phrase::BudgetBlocks.with(&[&self.name, &self.desired(), &self.healthy_pods]);
        match (self.rule, &self.reported_status) {
            (Rule::Neither, _) => said.with_detail(Detail::NoRule, &[&self.name]),
            _ if !self.is_counted() => {
                said.with_detail(Detail::NoScale, &[&self.name, self.unscalable_workload.as_ref().unwrap_or(&pod.name)])
            }
            (_, Some((_, words))) if self.withheld_evictions > 0 && self.healthy_pods > self.desired() => {
                said.with_detail(Detail::ClusterSays, &[words])
            }
            _ => said,
        }
    }

    /// What preemption knows of it.
    pub fn for_scheduler(&self) -> kube::Budget {
        kube::Budget { namespace: self.namespace.clone(), selector: self.selector.clone(), allowed: self.allowed() }
    }
}

/// Whether the eviction API lets a pod go.
pub(super) fn allows_eviction(budgets: &[Budget], pod: &Pod) -> bool {
    match (pod.phase, &pod.budgets[..]) {
        (Phase::Pending | Phase::Terminating, _) | (_, []) => true,
        (phase, [one]) => {
            let budget = &budgets[*one];
            let is_met = budget.desired() > 0 && budget.healthy_pods >= budget.desired();
            budget.allowed() > 0 || phase == Phase::Unready && (budget.allows_unready || is_met)
        }
        _ => false,
    }
}

/// Why it does not.
pub(super) fn refusal(budgets: &[Budget], pod: &Pod) -> Sentence {
    let own: Vec<&Budget> = pod.budgets.iter().map(|budget| &budgets[*budget]).collect();
    match own[..] {
        [one] => one.refusal(pod),
        _ => Phrase::BudgetsOverlap.with(&[&listed(&own.iter().map(|it| it.name.as_str()).collect::<Vec<_>>())]),
    }
}
