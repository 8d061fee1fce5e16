//! Resource quotas: a pod that would exceed one is not created, so the scheduler never sees it.

use super::detail::Detail;
use super::pod::Pod;
use super::resource::amount;
use super::sentence::{Phrase, Sentence};
use crate::kube::{Labels, Quantities, Selector};

/// Under a quota of one of these, each container has to state it, unless the pod states resources as a whole.
pub(super) const REQUIRED: [&str; 4] = ["requests.cpu", "requests.memory", "limits.cpu", "limits.memory"];

/// What a pod counts for in quotas.
#[derive(Clone, Debug, Default)]
pub(super) struct Charge {
    /// `pods`, `requests.cpu`, ...
    pub amounts: Quantities,
    /// Those of [`REQUIRED`] that a container does not state, each with the first such container.
    pub unstated: Vec<(&'static str, String)>,
    /// The scopes that it is in. The value is its priority class.
    pub scopes: Labels,
}

/// One line of a ResourceQuota.
#[derive(Clone, Debug)]
pub(super) struct Quota {
    pub namespace: String,
    pub name: String,
    /// `pods`, `requests.cpu`, ...
    pub resource: String,
    pub hard: i64,
    pub used: i64,
    /// Selects among [`Charge::scopes`].
    pub scopes: Selector,
}

impl Quota {
    /// What the pod counts for here; `None` when a container does not state it.
    pub fn asked(&self, pod: &Pod) -> Option<i64> {
        self.unstated(pod).is_none().then(|| self.counted(pod))
    }

    /// Why the pod is refused when there is no room for it.
    pub fn refusal(&self, pod: &Pod) -> Sentence {
        let [hard, used, asked] = [self.hard, self.used, self.counted(pod)].map(|it| amount(&self.resource, it));
        let unstated = || Phrase::QuotaNeedsAmount.with(&[&self.name, &self.resource]);
        match self.unstated(pod) {
            None => Phrase::QuotaExceeded.with(&[&self.name, &self.resource, &hard, &used, &asked]),
            Some("") => unstated(),
            Some(container) => unstated().and(Detail::Unstated, &[&container]),
        }
    }

    fn counted(&self, pod: &Pod) -> i64 {
        pod.charge.amounts.get(&self.resource).copied().unwrap_or(0)
    }

    fn unstated<'a>(&self, pod: &'a Pod) -> Option<&'a str> {
        pod.charge.unstated.iter().find(|(resource, _)| *resource == self.resource).map(|(_, name)| name.as_str())
    }

    fn covers(&self, pod: &Pod) -> bool {
        self.namespace == pod.namespace() && self.scopes.matches(&pod.charge.scopes)
    }
}

/// The quota that admits the fewest more of a pod, and how many.
pub(super) fn tightest<'a>(quotas: &'a [Quota], pod: &Pod) -> Option<(&'a Quota, i64)> {
    let room = |quota: &'a Quota| match quota.asked(pod) {
        Some(asked) => Some((quota, (quota.hard - quota.used).max(0).checked_div(asked)?)),
        None => Some((quota, 0)),
    };
    quotas.iter().filter(|quota| quota.covers(pod)).filter_map(room).min_by_key(|(_, room)| *room)
}

/// The quota that refuses a pod.
pub(super) fn refusing<'a>(quotas: &'a [Quota], pod: &Pod) -> Option<&'a Quota> {
    tightest(quotas, pod).filter(|(_, room)| *room == 0).map(|(quota, _)| quota)
}

/// Counts so many of a pod in, or out.
pub(super) fn charge(quotas: &mut [Quota], pod: &Pod, pods: i64) {
    for quota in quotas.iter_mut().filter(|quota| quota.covers(pod)) {
        quota.used = quota.used.saturating_add(pods.saturating_mul(quota.counted(pod))).max(0);
    }
}
