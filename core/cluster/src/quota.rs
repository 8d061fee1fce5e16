//! Resource quotas over the pods of a snapshot.

use super::detail::Detail;
use super::pod::Pod;
use super::resource::amount;
use super::sentence::{Phrase, Sentence};
pub(super) use switchyard_import::kubernetes::quota::{
    Quota, QuotaCharge, charge, charge_existing, refusing_quota, tightest_quota,
};

/// Why a quota without room for a pod refuses it.
pub(super) fn refusal(quota: &Quota, pod: &Pod) -> Sentence {
    let [hard, used, asked] =
        [quota.hard, quota.used, quota.usage_of(&pod.quota_charge)].map(|it| amount(&quota.resource, it));
    let unstated = || Phrase::QuotaNeedsAmount.with(&[&quota.name, &quota.resource]);
    match quota.container_lacking_resource(&pod.quota_charge) {
        None => Phrase::QuotaExceeded.with(&[&quota.name, &quota.resource, &hard, &used, &asked]),
        Some("") => unstated(),
        Some(container) => unstated().with_detail(Detail::Unstated, &[&container]),
    }
}

/// Why a pod is not created, if a quota refuses it.
pub(super) fn first_refusal(quotas: &[Quota], pod: &Pod) -> Option<Sentence> {
    refusing_quota(quotas, &pod.quota_charge).map(|quota| refusal(quota, pod))
}
