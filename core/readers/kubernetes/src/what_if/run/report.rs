//! The report of a simulated change to a Kubernetes cluster: ready pods over time, outages of
//! workloads, and why pods stay blocked or pending.

use super::Run;
use crate::filter::RejectionGroup;
use crate::obstacle::Obstacles;
use crate::pod::{Controller, Phase, Pod, awaits_ordinal_sentence};
use crate::sentence::{Phrase, Sentence, format_duration};
use crate::snapshot::Snapshot;
use crate::what_if::{Setback, SetbackKind, WhatIf};
use crate::{budget, quota};
use std::collections::BTreeMap;
use switchyard_algorithms::kube::PodId;

/// Findings that qualify the result of a run in which no pod is blocked, pending or lost.
#[derive(Default)]
pub struct Caveats {
    /// Fields and objects that were not checked for the pods that got nodes.
    pub unchecked: Vec<String>,
    /// The pods that came back to a node during its drain.
    pub returned_pods: Vec<String>,
}

/// The number of ready pods over time, excluding daemon pods.
pub struct Availability {
    /// Pairs of a time in seconds and the number of pods that are ready from then on.
    curve: Vec<(u64, usize)>,
    workloads: Vec<WorkloadAvailability>,
    /// The workload whose replicas the change sets.
    pub scaled_workload: Option<usize>,
}

#[derive(Clone, Default)]
struct WorkloadAvailability {
    ready: usize,
    /// The time at which the workload lost its last ready pod, or `None` if no outage is in
    /// progress.
    down_since: Option<u64>,
    downtime: u64,
}

impl Availability {
    pub fn from_snapshot(snapshot: &Snapshot) -> Self {
        let mut availability = Self {
            curve: vec![(0, 0)],
            workloads: vec![WorkloadAvailability::default(); snapshot.workloads.len()],
            scaled_workload: None,
        };
        for pod in snapshot.pods.iter().filter(|pod| pod.phase == Phase::Ready) {
            availability.record_change(0, pod, 1);
        }
        availability.curve.drain(..availability.curve.len() - 1);
        availability
    }

    /// Counts a pod that became ready (1) or ceased to be (-1).
    pub fn record_change(&mut self, now: u64, pod: &Pod, change: isize) {
        if change == 0 || pod.controller == Controller::Daemon {
            return;
        }
        let (since, ready) = self.curve[self.curve.len() - 1];
        if since == now && self.curve.len() > 1 {
            self.curve.pop();
        }
        self.curve.push((now, ready.wrapping_add_signed(change)));
        if let Some(serving) = pod.workload.map(|index| &mut self.workloads[index]) {
            serving.ready = serving.ready.wrapping_add_signed(change);
            serving.downtime += serving.down_since.map_or(0, |since| now - since);
            serving.down_since = (serving.ready == 0).then_some(now);
        }
    }

    fn outages(&self, snapshot: &Snapshot) -> Vec<Sentence> {
        let workloads = || self.workloads.iter().zip(&snapshot.workloads);
        let permanent = workloads()
            .filter(|(serving, _)| serving.down_since.is_some())
            .map(|(_, workload)| Phrase::DownForGood.with(&[&workload.name]));
        let temporary =
            workloads().filter(|(serving, _)| serving.down_since.is_none() && serving.downtime > 0);
        permanent
            .chain(temporary.map(|(serving, workload)| {
                Phrase::DownFor.with(&[&workload.name, &format_duration(serving.downtime)])
            }))
            .collect()
    }
}

impl Run<'_> {
    /// Runs the simulation to its end and returns the result.
    pub fn finish(mut self) -> (WhatIf, Caveats) {
        let change_done_at = self.now;
        self.advance(&|_| false);
        let result = WhatIf {
            summary: Vec::new(),
            seconds: self
                .moves
                .iter()
                .map(|pod_move| pod_move.ready)
                .fold(change_done_at, u64::max),
            setbacks: self.setbacks(),
            outages: self.availability.outages(self.snapshot),
            moves: self.moves,
            ready: self.availability.curve,
        };
        (result, self.caveats)
    }

    /// Returns the reason why `pod` does not reach the scheduler.
    fn hold_reason(&self, pod: &Pod) -> Option<Sentence> {
        self.unready_predecessor(pod)
            .map(|predecessor| awaits_ordinal_sentence(&predecessor.name))
            .or_else(|| pod.hold_reason.clone())
            .or_else(|| quota::first_refusal(&self.quotas, pod))
    }

    /// Returns the pods that are blocked, pending or lost, grouped by cause.
    fn setbacks(&self) -> Vec<Setback> {
        let pod = |index: &usize| &self.pods[*index].pod;
        let mut problems: Vec<_> = self
            .evictions
            .remaining()
            .iter()
            .map(|eviction| {
                (
                    SetbackKind::Blocked,
                    eviction.pod_index,
                    budget::eviction_refusal(&self.budgets, pod(&eviction.pod_index)),
                )
            })
            .collect();

        // A pod that was already pending is reported only if it belongs to the scaled workload.
        let is_setback = |index: &&usize| {
            let is_scaled = self.availability.scaled_workload.is_some()
                && pod(index).workload == self.availability.scaled_workload;
            let is_moved = self.pods[**index].from.is_some();
            pod(index).is_unscheduled()
                && (**index >= self.initial_pod_count || is_scaled || is_moved)
        };
        problems.extend(self.uncreated.iter().filter(is_setback).filter_map(|index| {
            Some((SetbackKind::Pending, *index, self.hold_reason(pod(index))?))
        }));
        let held = (0..self.snapshot.pods.len())
            .filter(|index| is_setback(&index) && !self.snapshot.is_uncreated(pod(index)));
        problems.extend(held.filter_map(|index| {
            Some((SetbackKind::Pending, index, pod(&index).hold_reason.clone()?))
        }));

        let name = |id: PodId| pod(&self.pod_indices[id.0 as usize]).name.as_str();
        for (template, waiting) in self
            .queue
            .pods_by_template()
            .filter(|(_, waiting)| waiting.iter().any(|index| is_setback(&index)))
        {
            let obstacles = Obstacles {
                cluster: self.scheduler.cluster(),
                pod: pod(&waiting[0]),
                pod_name: &name,
            };
            let cause =
                obstacles.explain_cause(&RejectionGroup::for_template(&self.scheduler, *template));
            problems.extend(
                waiting
                    .iter()
                    .filter(is_setback)
                    .map(|index| (SetbackKind::Pending, *index, cause.clone())),
            );
        }

        let mut setbacks = Vec::<Setback>::new();
        let mut group_by_cause = BTreeMap::new();
        for (kind, index, cause) in problems.iter().chain(&self.setbacks) {
            let group_index = *group_by_cause
                .entry(cause.text.as_str())
                .or_insert(setbacks.len() as u32) as usize;
            if group_index == setbacks.len() {
                setbacks.push(Setback { kind: *kind, pods: Vec::new(), cause: cause.clone() });
            }
            setbacks[group_index].pods.push(pod(index).name.clone());
        }
        setbacks
    }
}
