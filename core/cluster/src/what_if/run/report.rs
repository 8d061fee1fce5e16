//! The report of a run: ready pods over time, outages of workloads, and why pods stay blocked or pending.

use super::Run;
use crate::detail::Detail;
use crate::gate::Alike;
use crate::node::short_key;
use crate::obstacle::Obstacles;
use crate::pod::{Controller, Phase, Pod, not_created};
use crate::sentence::{Phrase, Sentence, span};
use crate::snapshot::Snapshot;
use crate::what_if::{Setback, SetbackKind, WhatIf};
use crate::{budget, quota};
use std::collections::BTreeMap;
use switchyard_algorithms::kube::PodId;

/// What keeps a run without setbacks from ending well.
#[derive(Default)]
pub struct Caveats {
    /// What was not checked for the pods that got nodes.
    pub unchecked: Vec<String>,
    /// The pods that came back to a node during its drain.
    pub returned_pods: Vec<String>,
}

/// The ready pods, daemons aside.
pub struct Availability {
    curve: Vec<(u64, usize)>,
    workloads: Vec<Serving>,
    /// The workload whose replicas the change sets.
    pub scaled_workload: Option<usize>,
}

#[derive(Clone, Default)]
struct Serving {
    ready: usize,
    /// When it lost its last ready pod, while it has none.
    down_since: Option<u64>,
    downtime: u64,
}

impl Availability {
    pub fn of(snapshot: &Snapshot) -> Self {
        let mut all = Self {
            curve: vec![(0, 0)],
            workloads: vec![Serving::default(); snapshot.workloads.len()],
            scaled_workload: None,
        };
        snapshot.pods.iter().filter(|pod| pod.phase == Phase::Ready).for_each(|pod| all.record_change(0, pod, 1));
        all.curve.drain(..all.curve.len() - 1);
        all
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
        if let Some(serving) = pod.workload.map(|place| &mut self.workloads[place]) {
            serving.ready = serving.ready.wrapping_add_signed(change);
            serving.downtime += serving.down_since.map_or(0, |since| now - since);
            serving.down_since = (serving.ready == 0).then_some(now);
        }
    }

    fn outages(&self, snapshot: &Snapshot) -> Vec<Sentence> {
        let all = || self.workloads.iter().zip(&snapshot.workloads);
        let lasting = all()
            .filter(|(it, _)| it.down_since.is_some())
            .map(|(_, workload)| Phrase::DownForGood.with(&[&workload.name]));
        let passing = all().filter(|(it, _)| it.down_since.is_none() && it.downtime > 0);
        lasting
            .chain(passing.map(|(it, workload)| Phrase::DownFor.with(&[&workload.name, &span(it.downtime)])))
            .collect()
    }
}

impl Run<'_> {
    /// Runs to the end.
    pub fn finish(mut self) -> (WhatIf, Caveats) {
        let changed = self.now;
        self.advance(&|_| false);
        let result = WhatIf {
            summary: Vec::new(),
            seconds: self.moves.iter().map(|it| it.ready).fold(changed, u64::max),
            setbacks: self.setbacks(),
            outages: self.availability.outages(self.snapshot),
            moves: self.moves,
            ready: self.availability.curve,
        };
        (result, self.caveats)
    }

    /// Why a pod does not reach the scheduler.
    fn hold_reason(&self, pod: &Pod) -> Option<Sentence> {
        let order =
            self.ahead_of(pod).map(|it| not_created().with_detail(Detail::AwaitsOrdinal, &[&short_key(&it.name)]));
        order.or_else(|| pod.hold_reason.clone()).or_else(|| quota::first_refusal(&self.quotas, pod))
    }

    fn setbacks(&self) -> Vec<Setback> {
        let pod = |place: &usize| &self.pods[*place].pod;
        let mut all: Vec<_> = self
            .evictions
            .remaining()
            .iter()
            .map(|it| (SetbackKind::Blocked, it.place, budget::refusal(&self.budgets, pod(&it.place))))
            .collect();
        all.extend(
            self.uncreated.iter().filter_map(|it| Some((SetbackKind::Pending, *it, self.hold_reason(pod(it))?))),
        );
        // A pod that was pending before is no setback, unless the change asks for it.
        let is_wanted = |place: &&usize| {
            let is_scaled =
                self.availability.scaled_workload.is_some() && pod(place).workload == self.availability.scaled_workload;
            pod(place).is_unscheduled() && (**place >= self.snapshot.pods.len() || is_scaled)
        };
        let held = (0..self.snapshot.pods.len()).filter(|it| is_wanted(&it) && !self.snapshot.is_uncreated(pod(it)));
        all.extend(held.filter_map(|place| Some((SetbackKind::Pending, place, pod(&place).hold_reason.clone()?))));
        let name = |id: PodId| pod(&self.pod_indices[id.0 as usize]).name.as_str();
        for (template, line) in
            self.queue.pods_by_template().filter(|(_, line)| line.iter().any(|place| is_wanted(&place)))
        {
            let obstacles = Obstacles { cluster: self.scheduler.cluster(), pod: pod(&line[0]), pod_name: &name };
            let cause = obstacles.cause(&Alike::all(&self.scheduler, *template));
            all.extend(line.iter().filter(is_wanted).map(|place| (SetbackKind::Pending, *place, cause.clone())));
        }
        let mut setbacks = Vec::<Setback>::new();
        let mut known = BTreeMap::new();
        for (kind, place, cause) in all.iter().chain(&self.setbacks) {
            let at = *known.entry(cause.text.as_str()).or_insert(setbacks.len() as u32) as usize;
            if at == setbacks.len() {
                setbacks.push(Setback { kind: *kind, pods: Vec::new(), cause: cause.clone() });
            }
            setbacks[at].pods.push(pod(place).name.clone());
        }
        setbacks
    }
}
