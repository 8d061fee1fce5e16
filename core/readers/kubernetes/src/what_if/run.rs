//! Simulation of a cluster's controllers and scheduler, in whole seconds, until no events remain.
//!
//! A deleted pod holds its resources and its quota for its whole grace period. Its replacement
//! takes as long to become ready as the original did. Controllers and the scheduler take no time.
//! Every run terminates, because a drain evicts each pod once and a chain of preemptions has
//! strictly decreasing priorities.

mod changes;
mod evictions;
mod report;

pub use evictions::{Eviction, Evictions};
pub use report::Caveats;

use super::queue::Queue;
use super::{Move, SetbackKind};
use crate::budget::{self, Budget};
use crate::node;
use crate::pod::{Controller, Phase, Pod};
use crate::quota::{self, Quota};
use crate::sentence::{Phrase, Sentence};
use crate::snapshot::Snapshot;
use report::Availability;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};
use switchyard_algorithms::kube::{NodeId, Profile, Sampling, Scheduler, TemplateId};

/// Maximum cluster size at which all nodes are scored. Larger clusters are sampled as in
/// kube-scheduler, because scoring every node for every moved pod takes quadratic time.
const UNSAMPLED_NODES_MAX: usize = 1_000;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Event {
    /// The deletion of the pod with this index completes.
    Gone(usize),
    /// The pod with this index becomes ready.
    Ready(usize),
    /// A pod's toleration of its unreachable node runs out.
    TolerationExpired(usize),
    /// A node has restarted.
    Restarted(NodeId),
}

/// A pod with its simulation state.
struct TrackedPod {
    pod: Pod,
    /// The node of the pod that this one replaces, and the time at which that pod stopped serving.
    from: Option<(NodeId, u64)>,
    /// A remark for the report of the pod's move, such as which pod preempted it.
    note: Option<Sentence>,
    /// The time at which the pod's deletion completes.
    gone_at: u64,
    /// The index of the replacement that the controller creates once this pod is gone.
    successor: Option<usize>,
    /// Whether the pod's node is unreachable, so that no kubelet starts the pod or confirms its
    /// termination.
    is_unreachable: bool,
}

pub struct Run<'a> {
    snapshot: &'a Snapshot,
    scheduler: Scheduler,
    /// The snapshot's pods at their original indices, followed by the pods that the run creates.
    pods: Vec<TrackedPod>,
    /// The number of `pods` that the cluster has or creates without the change.
    initial_pod_count: usize,
    /// The index in `pods` for each of the scheduler's pod IDs.
    pod_indices: Vec<usize>,
    /// The pod disruption budgets.
    budgets: Vec<Budget>,
    quotas: Vec<Quota>,
    /// The lowest priority of any pod in the snapshot. A pod with this priority cannot preempt.
    priority_min: i32,
    now: u64,
    events: BinaryHeap<Reverse<(u64, Event)>>,
    evictions: Evictions,
    /// Pods that wait for admission, for their volume claims, or for their turn in a StatefulSet.
    uncreated: Vec<usize>,
    /// The ordinals without a ready pod in each `OrderedReady` workload, mapped to the index of
    /// their latest pod.
    unready: Vec<BTreeMap<u32, usize>>,
    /// The nodes that are being drained.
    draining: Vec<NodeId>,
    /// Findings that qualify an otherwise successful result.
    caveats: Caveats,
    queue: Queue,
    moves: Vec<Move>,
    /// The problems that the change causes for pods, each with the pod's index and an explanation.
    setbacks: Vec<(SetbackKind, usize, Sentence)>,
    availability: Availability,
}

impl<'a> Run<'a> {
    pub fn new(snapshot: &'a Snapshot) -> Self {
        let cluster = snapshot.cluster();
        let priorities =
            snapshot.pods.iter().map(|pod| cluster.pod_template(pod.template).priority);
        // A percentage of 0 selects kube-scheduler's adaptive default.
        let sampling = if cluster.nodes().count() > UNSAMPLED_NODES_MAX {
            Sampling::Percentage(0)
        } else {
            Sampling::All
        };
        let profile = Profile { sampling, ..snapshot.scheduler.profile().clone() };

        let mut run = Self {
            snapshot,
            scheduler: snapshot
                .scheduler
                .with_profile(profile)
                .expect("the weights are those of a scheduler"),
            pods: Vec::new(),
            initial_pod_count: 0,
            pod_indices: (0..snapshot.bound_pods().count()).collect(),
            budgets: snapshot.budgets.clone(),
            quotas: snapshot.quotas.clone(),
            priority_min: priorities.min().unwrap_or(i32::MAX),
            now: 0,
            events: BinaryHeap::new(),
            evictions: Evictions::new(snapshot.budgets.len()),
            uncreated: Vec::new(),
            unready: vec![BTreeMap::new(); snapshot.workloads.len()],
            draining: Vec::new(),
            caveats: Caveats::default(),
            queue: Queue::default(),
            moves: Vec::new(),
            setbacks: Vec::new(),
            availability: Availability::from_snapshot(snapshot),
        };

        for pod in &snapshot.pods {
            let pod_index = run.track(pod.clone());
            if pod.is_unscheduled() && pod.hold_reason.is_none() {
                run.queue.push(cluster, pod.template, pod_index);
            } else if pod.phase == Phase::Terminating {
                run.events.push(Reverse((0, Event::Gone(pod_index))));
            }
        }
        for pod_index in 0..snapshot.pods.len() {
            run.resume_stateful_pod(pod_index);
        }
        run.initial_pod_count = run.pods.len();
        run
    }

    /// Continues what a StatefulSet does about one of the snapshot's pods. A deleted pod keeps its
    /// ordinal: for ever on a dead node, and otherwise for its successor.
    fn resume_stateful_pod(&mut self, pod_index: usize) {
        let snapshot = self.snapshot;
        let pod = &snapshot.pods[pod_index];
        let Some((workload, ordinal)) = pod.workload.zip(pod.ordinal) else { return };
        let is_unreachable =
            snapshot.node_of(pod).is_some_and(|id| node::keeps_deleted_pods(snapshot.node(id)));
        self.pods[pod_index].is_unreachable = is_unreachable;
        if pod.phase != Phase::Terminating {
            return;
        }

        let workload = &snapshot.workloads[workload];
        if is_unreachable {
            self.record_readiness(pod_index);
        } else if workload.ordinals(workload.replicas).contains(&ordinal) {
            let successor = self.track(pod.replacement_pod());
            self.pods[pod_index].successor = Some(successor);
        }
    }

    fn track(&mut self, pod: Pod) -> usize {
        self.pods.push(TrackedPod {
            pod,
            from: None,
            note: None,
            gone_at: 0,
            successor: None,
            is_unreachable: false,
        });
        let pod_index = self.pods.len() - 1;
        if self.pods[pod_index].pod.phase != Phase::Terminating {
            self.record_readiness(pod_index);
        }
        pod_index
    }

    fn record_readiness(&mut self, pod_index: usize) {
        let pod = &self.pods[pod_index].pod;
        let workload =
            pod.workload.filter(|workload| self.snapshot.workloads[*workload].is_ordered);
        if let Some((workload, ordinal)) = workload.zip(pod.ordinal)
            && ordinal >= self.snapshot.workloads[workload].first_ordinal
        {
            match pod.phase {
                Phase::Ready => self.unready[workload].remove(&ordinal),
                _ => self.unready[workload].insert(ordinal, pod_index),
            };
        }
    }

    /// Returns the pod that has to be ready before `pod` is created.
    fn unready_predecessor(&self, pod: &Pod) -> Option<&Pod> {
        let (ordinal, pod_index) = self.unready[pod.workload?].first_key_value()?;
        (Some(*ordinal) < pod.ordinal).then(|| &self.pods[*pod_index].pod)
    }

    /// Advances the simulation until `is_done` holds. Returns `false` if the events run out first.
    fn advance(&mut self, is_done: &dyn Fn(&Self) -> bool) -> bool {
        loop {
            while let Some(Reverse((_, event))) =
                self.events.peek().copied().filter(|Reverse((time, _))| *time <= self.now)
            {
                self.events.pop();
                self.on_event(event);
            }
            self.evict();
            self.schedule();
            if is_done(self) {
                return true;
            }
            let Some(Reverse((next, _))) = self.events.peek() else { return false };
            self.now = *next;
        }
    }

    fn on_event(&mut self, event: Event) {
        match event {
            Event::Ready(pod_index) if self.pods[pod_index].pod.phase == Phase::Pending => {
                self.set_phase(pod_index, Phase::Ready)
            }
            Event::Ready(_) => {}
            Event::TolerationExpired(pod_index) => self.replace(pod_index, None),
            Event::Restarted(node) => self.on_restarted(node),
            Event::Gone(pod_index) => {
                let tracked = &mut self.pods[pod_index];
                quota::charge_pods(&mut self.quotas, &tracked.pod.quota_charge, -1);
                // On a dead node, the pod's object stays.
                let bound = tracked.pod.bound_id.and_then(|id| self.scheduler.cluster().pod(id));
                let snapshot = self.snapshot;
                if tracked.is_unreachable
                    || bound
                        .is_some_and(|bound| node::keeps_deleted_pods(snapshot.node(bound.node)))
                {
                    quota::charge_pods(&mut self.quotas, &tracked.pod.quota_charge.after_end(), 1);
                }

                self.uncreated.extend(tracked.successor.take());
                let is_confirmed = !tracked.is_unreachable;
                if let Some(bound) = tracked
                    .pod
                    .bound_id
                    .take_if(|_| is_confirmed)
                    .and_then(|id| self.scheduler.unbind(id))
                {
                    self.queue.on_pod_change(self.scheduler.cluster(), bound.template);
                    self.queue.on_capacity_freed(self.scheduler.cluster(), bound.node);
                }
            }
        }
    }

    fn set_phase(&mut self, pod_index: usize, phase: Phase) {
        let pod = &mut self.pods[pod_index].pod;
        let change = isize::from(phase == Phase::Ready) - isize::from(pod.phase == Phase::Ready);
        pod.phase = phase;
        for budget in &pod.budgets {
            self.budgets[*budget].healthy_pods += change as i64;
            self.evictions.on_budget_change(*budget);
        }
        self.availability.record_change(self.now, pod, change);
        self.record_readiness(pod_index);
    }

    fn evict(&mut self) {
        for eviction in self.evictions.take_due() {
            let TrackedPod { pod, note, .. } = &mut self.pods[eviction.pod_index];
            if budget::allows_eviction(&self.budgets, pod) {
                let note = note.take();
                self.replace(eviction.pod_index, note);
            } else {
                let budget = pod.budgets[0];
                note.get_or_insert_with(|| {
                    Phrase::WaitedForBudget.with(&[&self.budgets[budget].name])
                });
                self.evictions.refuse(eviction, budget);
            }
        }
    }

    fn delete(&mut self, pod_index: usize) {
        self.set_phase(pod_index, Phase::Terminating);
        let TrackedPod { pod, gone_at, .. } = &mut self.pods[pod_index];
        *gone_at = self.now;
        if let Some(id) = pod.bound_id {
            *gone_at += u64::from(pod.grace_seconds);
            self.scheduler.terminate(id);
            self.queue.on_pod_change(self.scheduler.cluster(), pod.template);
        }
        self.events.push(Reverse((*gone_at, Event::Gone(pod_index))));
    }

    /// Deletes a bound pod, and lets its controller replace it.
    fn replace(&mut self, pod_index: usize, note: Option<Sentence>) {
        let TrackedPod { ref pod, is_unreachable, .. } = self.pods[pod_index];
        if pod.phase == Phase::Terminating {
            return;
        }
        let bound = pod.bound_id.and_then(|id| self.scheduler.cluster().pod(id));
        let Some(node) = bound.map(|bound| bound.node) else { return };

        let mut next = pod.replacement_pod();
        self.delete(pod_index);
        let controller = next.controller;
        match controller {
            Controller::None => {
                return self.setbacks.push((
                    SetbackKind::Lost,
                    pod_index,
                    Phrase::NoController.with(&[]),
                ));
            }
            Controller::Stateful if is_unreachable => {
                return self.setbacks.push((
                    SetbackKind::Lost,
                    pod_index,
                    Phrase::StatefulWaits.with(&[]),
                ));
            }
            Controller::Daemon => next.template = self.pinned(next.template, node),
            Controller::Stateful | Controller::Replicated => {}
        }

        let note = note.or_else(|| next.has_local_data.then(|| Phrase::LosesLocalData.with(&[])));
        let next = self.track(next);
        self.pods[next].from = Some((node, if is_unreachable { 0 } else { self.now }));
        self.pods[next].note = note;
        match controller {
            Controller::Replicated => self.uncreated.push(next),
            _ => self.pods[pod_index].successor = Some(next),
        }
    }

    /// Returns a copy of a daemon's `template` that is pinned to `node`.
    fn pinned(&mut self, template: TemplateId, node: NodeId) -> TemplateId {
        let mut pod = self.scheduler.cluster().pod_template(template).clone();
        pod.node_affinity.required = Some(vec![node::named(&self.snapshot.node(node).name)]);
        self.scheduler.add_template(pod).expect("a name makes no template invalid")
    }

    fn create(&mut self) {
        for pod_index in std::mem::take(&mut self.uncreated) {
            let pod = &self.pods[pod_index].pod;
            if self.unready_predecessor(pod).is_some()
                || pod.hold_reason.is_some()
                || quota::refusing_quota(&self.quotas, &pod.quota_charge).is_some()
            {
                self.uncreated.push(pod_index);
            } else {
                quota::charge_pods(&mut self.quotas, &pod.quota_charge, 1);
                self.queue.push(self.scheduler.cluster(), pod.template, pod_index);
            }
        }
    }

    fn schedule(&mut self) {
        self.create();
        while let Some((template, pod_index)) = self.queue.next() {
            if self.pods[pod_index].pod.phase == Phase::Terminating {
                self.queue.pop_scheduled(self.scheduler.cluster(), template);
                continue;
            }
            let free = self.scheduler.schedule(template).node.map(|node| (node, self.now));
            let Some((node, start_time)) = free.or_else(|| self.preempt(pod_index)) else {
                self.queue.park(self.scheduler.cluster(), template);
                continue;
            };
            self.queue.pop_scheduled(self.scheduler.cluster(), template);
            self.bind(pod_index, node, start_time);
            if free.is_none() {
                self.create();
            }
        }
    }

    /// Deletes the pods that the given pod preempts. Returns the chosen node and the time at which
    /// all victims are gone.
    fn preempt(&mut self, pod_index: usize) -> Option<(NodeId, u64)> {
        let pod = &self.pods[pod_index].pod;
        if self.scheduler.cluster().pod_template(pod.template).priority <= self.priority_min {
            return None;
        }
        let preemption = self.scheduler.preempt(
            pod.template,
            &self.budgets.iter().map(Budget::for_scheduler).collect::<Vec<_>>(),
        )?;
        let note = Phrase::PreemptedBy.with(&[&pod.name]);
        let mut start_time = self.now;
        for victim in preemption.victims {
            let victim = self.pod_indices[victim.0 as usize];
            self.replace(victim, Some(note.clone()));
            start_time = start_time.max(self.pods[victim].gone_at);
        }
        Some((preemption.node, start_time))
    }

    /// Binds a pod that starts at `start_time`. A pod that waits for preemption victims reserves
    /// its resources immediately, as a nominated pod does.
    fn bind(&mut self, pod_index: usize, node: NodeId, start_time: u64) {
        let TrackedPod { pod, from, note, .. } = &mut self.pods[pod_index];
        let id = self
            .scheduler
            .bind(pod.template, node, self.snapshot.now + start_time as i64)
            .expect("the scheduler found room on this node");
        pod.bound_id = Some(id);

        let claim_sharer_count = match pod.workload {
            scaled if scaled.is_some() && scaled == self.availability.scaled_workload => usize::MAX,
            workload => workload.map_or(1, |workload_index| {
                self.snapshot.workloads[workload_index].claim_sharer_count()
            }),
        };
        self.caveats.unchecked.extend(pod.unchecked_items(claim_sharer_count).map(str::to_owned));
        if self.draining.contains(&node) && pod.controller != Controller::Daemon {
            self.caveats.returned_pods.push(pod.name.clone());
        }

        self.pod_indices.resize(self.pod_indices.len().max(id.0 as usize + 1), 0);
        self.pod_indices[id.0 as usize] = pod_index;
        self.queue.on_pod_change(self.scheduler.cluster(), pod.template);

        let name = |id| self.snapshot.node(id).name.clone();
        let ready = start_time + u64::from(pod.startup_seconds);
        self.events.push(Reverse((ready, Event::Ready(pod_index))));
        let (from, down) = from.map_or((None, 0), |(node, down)| (Some(name(node)), down));
        self.moves.push(Move {
            pod: pod.name.clone(),
            from,
            to: name(node),
            down,
            bound: start_time,
            ready,
            note: note.take(),
        });
    }
}
