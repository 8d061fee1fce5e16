//! Resource quotas over the pods of a Kubernetes cluster snapshot.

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
    // The message for a pod that does not state its amount of the resource. `with` fills in the
    // phrase's placeholders, and `Detail::Unstated` adds the container's name.
    let missing_amount_message = || Phrase::QuotaNeedsAmount.with(&[&quota.name, &quota.resource]);
    match quota.container_lacking_resource(&pod.quota_charge) {
        None => {
            Phrase::QuotaExceeded.with(&[&quota.name, &quota.resource, &hard, &used, &requested])
        }
        Some("") => missing_amount_message(),
        Some(container) => missing_amount_message().with_detail(Detail::Unstated, &[&container]),
    }
}

/// Returns the reason why `pod` is not created, if one of `quotas` refuses it.
pub(super) fn first_refusal(quotas: &[Quota], pod: &Pod) -> Option<Sentence> {
    refusing_quota(quotas, &pod.quota_charge).map(|quota| refusal(quota, pod))
}
