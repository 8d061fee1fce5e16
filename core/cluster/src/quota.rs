//! Resource quotas over the pods of a snapshot.

use super::detail::Detail;
use super::pod::Pod;
use super::resource::format_amount;
use super::sentence::{Phrase, Sentence};
pub(super) use switchyard_import::kubernetes::quota::{
    Quota, QuotaCharge, charge_existing, charge_pods, refusing_quota, tightest_quota,
};

/// Returns the reason why `quota` refuses `pod`. The caller has already found that it does.
pub(super) fn refusal(quota: &Quota, pod: &Pod) -> Sentence {
    let [hard, used, requested] = [quota.hard, quota.used, quota.usage_of(&pod.quota_charge)]
        .map(|value| format_amount(&quota.resource, value));
    let unstated = || Phrase::QuotaNeedsAmount.with(&[&quota.name, &quota.resource]);
    match quota.container_lacking_resource(&pod.quota_charge) {
        None => {
            Phrase::QuotaExceeded.with(&[&quota.name, &quota.resource, &hard, &used, &requested])
        }
        Some("") => unstated(),
        Some(container) => unstated().with_detail(Detail::Unstated, &[&container]),
    }
}

/// Returns the reason why `pod` is not created, if one of `quotas` refuses it.
pub(super) fn first_refusal(quotas: &[Quota], pod: &Pod) -> Option<Sentence> {
    refusing_quota(quotas, &pod.quota_charge).map(|quota| refusal(quota, pod))
}
