//! Recomputes the statuses of disruption budgets and quotas, and reconciles the model with the
//! statuses that the cluster reports.
//!
//! If the cluster reports an obstacle that the rest of the input does not explain, the cluster is
//! trusted: its message becomes the `hold_reason` of the affected pods.

use crate::detail::Detail;
use crate::pod::{Controller, Phase, Pod, not_created_sentence};
use crate::quota::{self, QuotaCharge};
use crate::sentence::{Phrase, Sentence};
use crate::snapshot::Snapshot;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use switchyard_algorithms::kube::TemplateId;

/// Records in each existing or future pod which disruption budgets select it.
pub fn select_budgets(snapshot: &mut Snapshot) {
    let Snapshot { scheduler, pods, workloads, budgets, .. } = snapshot;
    let mut by_namespace: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (index, budget) in budgets.iter().enumerate() {
        by_namespace.entry(&budget.namespace).or_default().push(index);
    }

    let mut by_template = BTreeMap::new();
    let mut select = |pod: &mut Pod| {
        let labels = &scheduler.cluster().pod_template(pod.template).labels;
        let selects = |index: &usize| {
            budgets[*index].selector.as_ref().is_some_and(|selector| selector.matches(labels))
        };
        let in_namespace = by_namespace.get(pod.namespace()).into_iter().flatten().copied();
        let selecting: &Vec<usize> = by_template
            .entry(pod.template)
            .or_insert_with(|| in_namespace.filter(selects).collect());
        pod.budgets.clone_from(selecting);
    };

    for pod in pods {
        select(pod);
        if let Some(replacement) = &mut pod.replacement {
            select(Arc::make_mut(replacement));
        }
    }
    for workload in workloads {
        for pod in workload.later_pods.iter_mut().chain([&mut workload.next_pod]) {
            select(pod);
        }
    }
}

pub fn count_budget_pods(snapshot: &mut Snapshot) {
    let Snapshot { pods, workloads, budgets, .. } = snapshot;
    let mut counted = BTreeSet::new();
    for (pod, index) in
        pods.iter().flat_map(|pod| pod.budgets.iter().map(move |index| (pod, *index)))
    {
        let budget = &mut budgets[index];
        budget.healthy_pods += i64::from(pod.phase == Phase::Ready);
        if let Some(workload) = pod.workload
            && counted.insert((index, workload))
        {
            let workload = &workloads[workload];
            budget.expected_pods = budget.expected_pods.saturating_add(workload.replicas as usize);
            if ["/job/", "/daemonset/"].iter().any(|kind| workload.name.contains(kind)) {
                budget.unscalable_workload = Some(workload.name.clone());
            }
        }
    }

    for budget in budgets {
        budget.apply_status();
    }
}

/// Charges the pods to their quotas. `unsubmitted` holds the ascending indices of the pods that
/// quotas have yet to admit, and `finished` the charges of pods that the snapshot leaves out.
pub fn charge_quotas(snapshot: &mut Snapshot, unsubmitted: &[usize], finished: &[QuotaCharge]) {
    let Snapshot { pods, quotas, .. } = snapshot;
    let existing =
        pods.iter().enumerate().filter(|(index, _)| unsubmitted.binary_search(index).is_err());
    let charges = existing.map(|(_, pod)| &*pod.quota_charge).chain(finished);
    quota::charge_existing(quotas, charges.map(|charge| (charge, 1)));
    for index in unsubmitted {
        let pod = &mut pods[*index];
        // Skip a pod whose reason, compared by its template values, says that it was not created.
        if pod
            .hold_reason
            .as_ref()
            .is_some_and(|hold| hold.values.starts_with(&not_created_sentence().values))
        {
            continue;
        }
        match quota::first_refusal(quotas, pod) {
            None => quota::charge_pods(quotas, &pod.quota_charge, 1),
            hold => pod.hold_reason = hold,
        }
    }
}

/// Sets a hold reason on the `rejected` pods (`PodScheduled=False`) that would fit according to the
/// input files.
pub fn hold_unschedulable(snapshot: &mut Snapshot, rejected: &[usize]) {
    let feasible_count =
        |snapshot: &Snapshot, template| snapshot.scheduler.feasible_nodes(template).count();
    let mut explained: BTreeSet<TemplateId> = BTreeSet::new();
    let mut cached_count: Option<(TemplateId, usize)> = None;
    for index in rejected {
        let pod = &snapshot.pods[*index];
        let template = pod.template;
        if pod.hold_reason.is_some() || explained.contains(&template) {
            continue;
        }

        let is_first = cached_count.is_none_or(|(last, _)| last != template);
        if is_first {
            let fits = snapshot.scheduler.schedule(template).node.is_some();
            cached_count = Some((
                template,
                if fits {
                    // Pods of equal or higher priority count as bound to their nominated nodes.
                    feasible_count(&snapshot.with_nominated_bound(&snapshot.pods[*index]), template)
                } else {
                    0
                },
            ));
        }
        let Some((_, nodes @ 1..)) = cached_count else {
            explained.insert(template);
            continue;
        };

        let pod = &mut snapshot.pods[*index];
        let message = pod.message.as_deref().unwrap_or("PodScheduled=False");
        let hold = Phrase::FitsNow.with(&[&nodes]).with_detail(Detail::ClusterSays, &[&message]);
        pod.hold_reason = Some(hold.clone());
        // The pods of a StatefulSet or a DaemonSet differ in their volumes or their nodes.
        match pod.workload {
            Some(workload) if is_first && pod.controller == Controller::Replicated => {
                hold_workload(snapshot, workload, &hold)
            }
            _ => hold_replacement(pod, &hold),
        }
    }
}

/// Adds a placeholder pod for the replicas that a workload fails to create. Returns `false`, adding
/// nothing, if no reason for the failure is known.
pub fn add_uncreated_pod(snapshot: &mut Snapshot, workload: usize, failure: Option<&str>) -> bool {
    let next = &snapshot.workloads[workload].next_pod;
    let over_quota = quota::first_refusal(&snapshot.quotas, next);
    // A scheduling gate, admission (which also counts as a gate), an old pod that never ends or a
    // quota explains the failure.
    let explained = next
        .hold_reason
        .clone()
        .filter(|hold_reason| matches!(hold_reason.phrase, Phrase::Gated | Phrase::StatefulWaits))
        .or(over_quota);
    let pod = next.clone();
    let message = failure.map(str::to_owned);
    let hold_reason = explained.or_else(|| {
        let hold_reason = not_created_sentence().with_detail(Detail::ClusterSays, &[&failure?]);
        snapshot.workloads[workload].next_pod.hold_reason = None;
        hold_workload(snapshot, workload, &hold_reason);
        Some(hold_reason)
    });
    let is_refused = hold_reason.is_some();
    if is_refused {
        snapshot.pods.push(Pod { hold_reason, message, ..pod });
    }
    is_refused
}

/// Records in each ordered workload the first of its pods that is not ready.
pub fn find_unready_ordinals(snapshot: &mut Snapshot) {
    for pod in snapshot.pods.iter().filter(|pod| pod.phase != Phase::Ready) {
        let Some((index, ordinal)) = pod.workload.zip(pod.ordinal) else { continue };
        let workload = &mut snapshot.workloads[index];
        let is_first = workload.first_unready.as_ref().is_none_or(|(first, _)| ordinal < *first);
        if workload.is_ordered && ordinal >= workload.first_ordinal && is_first {
            workload.first_unready = Some((ordinal, pod.name.clone()));
        }
    }
}

fn hold_workload(snapshot: &mut Snapshot, index: usize, hold: &Sentence) {
    let workload = &mut snapshot.workloads[index];
    for pod in workload.later_pods.iter_mut().chain([&mut workload.next_pod]) {
        pod.hold_reason.get_or_insert_with(|| hold.clone());
    }
    for pod in snapshot.pods.iter_mut().filter(|pod| pod.workload == Some(index)) {
        hold_replacement(pod, hold);
    }
}

fn hold_replacement(pod: &mut Pod, hold: &Sentence) {
    if let Some(next) = &mut pod.replacement {
        Arc::make_mut(next).hold_reason.get_or_insert_with(|| hold.clone());
    }
}
