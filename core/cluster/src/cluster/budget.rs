//! Disruption budgets, as the disruption controller counts them and the eviction API applies them.

use super::pod::{Phase, Pod};
use super::sentence::{Phrase, Sentence, listed};
use crate::kube::{self, Selector};

/// A number of pods, or a percentage of those that are expected.
#[derive(Clone, Copy, Debug)]
pub(super) enum Count {
    Pods(u32),
    Percent(u32),
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Rule {
    MinAvailable(Count),
    MaxUnavailable(Count),
}

#[derive(Clone, Debug)]
pub(super) struct Budget {
    pub namespace: String,
    pub name: String,
    pub selector: Option<Selector>,
    pub rule: Rule,
    /// `unhealthyPodEvictionPolicy: AlwaysAllow`.
    pub frees_unready: bool,
    /// The replicas of the workloads whose pods it selects.
    pub expected: i64,
    /// Its pods that are ready.
    pub healthy: i64,
}

impl Budget {
    /// How many pods have to stay ready. Percentages are rounded up under both rules.
    fn desired(&self) -> i64 {
        let pods = |count| match count {
            Count::Pods(pods) => i64::from(pods),
            Count::Percent(percent) => (i64::from(percent) * self.expected + 99) / 100,
        };
        match self.rule {
            Rule::MinAvailable(count) => pods(count),
            Rule::MaxUnavailable(count) => (self.expected - pods(count)).max(0),
        }
    }

    fn allowed(&self) -> i64 {
        (self.healthy - self.desired()).max(0)
    }

    /// What preemption knows of it.
    pub fn for_scheduler(&self) -> kube::Budget {
        kube::Budget { namespace: self.namespace.clone(), selector: self.selector.clone(), allowed: self.allowed() }
    }
}

/// Whether the eviction API lets a pod go.
pub(super) fn allow(budgets: &[Budget], pod: &Pod) -> bool {
    match (pod.phase, &pod.budgets[..]) {
        (Phase::Pending | Phase::Terminating, _) | (_, []) => true,
        (phase, [one]) => {
            let budget = &budgets[*one];
            let is_met = budget.desired() > 0 && budget.healthy >= budget.desired();
            budget.allowed() > 0 || phase == Phase::Unready && (budget.frees_unready || is_met)
        }
        _ => false,
    }
}

/// Why it does not.
pub(super) fn refusal(budgets: &[Budget], pod: &Pod) -> Sentence {
    let own: Vec<&Budget> = pod.budgets.iter().map(|budget| &budgets[*budget]).collect();
    match own[..] {
        [one] => Phrase::BudgetBlocks.with(&[&one.name, &one.desired(), &one.healthy]),
        _ => Phrase::BudgetsOverlap.with(&[&listed(&own.iter().map(|it| it.name.as_str()).collect::<Vec<_>>())]),
    }
}
