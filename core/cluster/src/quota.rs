//! Resource quotas over the pods of a snapshot.

use super::detail::Detail;
use super::pod::Pod;
use super::resource::amount;
use super::sentence::{Phrase, Sentence};
pub(super) use switchyard_import::kubernetes::quota::{Charge, Quota, charge, count, refusing, tightest};

/// Why a quota without room for a pod refuses it.
pub(super) fn refusal(quota: &Quota, pod: &Pod) -> Sentence {
    let [hard, used, asked] =
        [quota.hard, quota.used, quota.counted(&pod.charge)].map(|it| amount(&quota.resource, it));
    let unstated = || Phrase::QuotaNeedsAmount.with(&[&quota.name, &quota.resource]);
    match quota.unstated(&pod.charge) {
        None => Phrase::QuotaExceeded.with(&[&quota.name, &quota.resource, &hard, &used, &asked]),
        Some("") => unstated(),
        Some(container) => unstated().and(Detail::Unstated, &[&container]),
    }
}

/// Why a pod is not created, if a quota refuses it.
pub(super) fn hold(quotas: &[Quota], pod: &Pod) -> Option<Sentence> {
    refusing(quotas, &pod.charge).map(|quota| refusal(quota, pod))
}
