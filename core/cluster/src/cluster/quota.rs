//! Resource quotas: a pod that would exceed one is not created, so the scheduler never sees it.

use super::pod::Pod;
use super::resource::amount;
use super::sentence::{Phrase, Sentence};

/// Under a quota of one of these, a pod that does not state it is refused.
const REQUIRED: [&str; 4] = ["requests.cpu", "requests.memory", "limits.cpu", "limits.memory"];

/// One line of a ResourceQuota.
#[derive(Clone, Debug)]
pub(super) struct Quota {
    pub namespace: String,
    pub name: String,
    /// `pods`, `requests.cpu`, ...
    pub resource: String,
    pub hard: i64,
    pub used: i64,
}

impl Quota {
    /// What the pod counts for here.
    pub fn asked(&self, pod: &Pod) -> Option<i64> {
        pod.charge.get(&self.resource).copied()
    }

    /// Why the pod is refused when there is no room for it.
    pub fn refusal(&self, pod: &Pod) -> Sentence {
        let said = |value| amount(&self.resource, value);
        match self.asked(pod) {
            Some(asked) => Phrase::QuotaExceeded.with(&[
                &self.name,
                &self.resource,
                &said(self.hard),
                &said(self.used),
                &said(asked),
            ]),
            None => Phrase::QuotaNeedsAmount.with(&[&self.name, &self.resource]),
        }
    }
}

/// The quota that admits the fewest more of a pod, and how many.
pub(super) fn tightest<'a>(quotas: &'a [Quota], pod: &Pod) -> Option<(&'a Quota, i64)> {
    let room = |quota: &'a Quota| match quota.asked(pod) {
        Some(asked) => Some((quota, (quota.hard - quota.used).max(0).checked_div(asked)?)),
        None => REQUIRED.contains(&quota.resource.as_str()).then_some((quota, 0)),
    };
    let namespace = pod.namespace();
    quotas.iter().filter(|quota| quota.namespace == namespace).filter_map(room).min_by_key(|(_, room)| *room)
}

/// The quota that refuses a pod.
pub(super) fn refusing<'a>(quotas: &'a [Quota], pod: &Pod) -> Option<&'a Quota> {
    tightest(quotas, pod).filter(|(_, room)| *room == 0).map(|(quota, _)| quota)
}

/// Counts so many of a pod in, or out.
pub(super) fn charge(quotas: &mut [Quota], pod: &Pod, pods: i64) {
    let namespace = pod.namespace();
    for quota in quotas.iter_mut().filter(|quota| quota.namespace == namespace) {
        quota.used = quota.used.saturating_add(pods.saturating_mul(quota.asked(pod).unwrap_or(0))).max(0);
    }
}
