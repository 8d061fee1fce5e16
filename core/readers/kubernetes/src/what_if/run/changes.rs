//! The changes that start a what-if simulation of a Kubernetes cluster: drains, upgrades, outages,
//! changes of replicas.

use super::{Event, Run};
use crate::detail::Detail;
use crate::node::{self, UNREACHABLE_TAINT};
use crate::pod::{Controller, Phase, Pod, Workload, not_created_sentence};
use crate::sentence::Phrase;
use crate::what_if::SetbackKind;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use switchyard_algorithms::kube::{Effect, NodeId};
use switchyard_base::order;

/// The time that a node is down during its upgrade, in seconds.
const RESTART_SECONDS: u64 = 120;
/// The node controller's default delay before a silent node is marked unreachable, in seconds.
const MONITOR_GRACE: u64 = 50;
/// The node controller's default interval between starting evictions on two nodes of a zone, in
/// seconds.
const EVICTION_INTERVAL: u64 = 10;

impl Run<'_> {
    /// Drains `nodes`. Returns `false` if the drain never completes.
    pub fn drain(&mut self, nodes: &[NodeId]) -> bool {
        for id in nodes {
            node::edit(&mut self.scheduler, *id, node::cordon);
        }
        self.draining = nodes.to_vec();
        self.queue.on_taints_change(self.scheduler.cluster());

        // The successor of a pod that is being deleted has to find another node too.
        for id in nodes {
            for index in self.pod_indices_on(*id) {
                if let Some(successor) = self.pods[index].successor {
                    self.pods[successor].from.get_or_insert((*id, 0));
                }
            }
        }

        let leaving: Vec<usize> = nodes.iter().flat_map(|id| self.movable_pods(*id)).collect();
        for index in &leaving {
            self.evictions.request(*index);
        }

        // A drain waits until its pods are gone, which no kubelet confirms on a dead node.
        let mut stuck: Vec<usize> = Vec::new();
        for id in nodes {
            if node::keeps_deleted_pods(self.snapshot.node(*id)) {
                stuck.extend(self.pod_indices_on(*id));
            }
        }
        stuck.retain(|index| self.pods[*index].pod.controller != Controller::Daemon);

        let has_ended = self
            .advance(&|run| leaving.iter().all(|index| run.pods[*index].pod.bound_id.is_none()));
        for index in &stuck {
            let is_reported = self.setbacks.iter().any(|(_, other, _)| other == index);
            if self.pods[*index].pod.phase == Phase::Terminating && !is_reported {
                let cause = Phrase::StatefulWaits.with(&[]).with_detail(Detail::DrainWaits, &[]);
                self.setbacks.push((SetbackKind::Blocked, *index, cause));
            }
        }
        has_ended && stuck.is_empty()
    }

    /// Drains and restarts a node. Returns `false` if the drain never completes.
    pub fn upgrade(&mut self, id: NodeId) -> bool {
        self.drain(&[id]) && {
            let restarted_at = self.now + RESTART_SECONDS;
            self.events.push(Reverse((restarted_at, Event::Restarted(id))));
            self.advance(&|run| run.now >= restarted_at)
        }
    }

    /// Restores a node after its restart. A node that was cordoned before its upgrade stays
    /// cordoned.
    pub(super) fn on_restarted(&mut self, id: NodeId) {
        self.scheduler
            .update_node(id, self.snapshot.node(id).clone())
            .expect("the scheduler accepted this node before");
        self.draining.clear();
        self.queue.on_taints_change(self.scheduler.cluster());
        self.queue.on_capacity_freed(self.scheduler.cluster(), id);
    }

    /// Makes `nodes` unreachable. The Node objects remain, so their zones still count in spread
    /// constraints.
    pub fn make_unreachable(&mut self, nodes: &[NodeId]) {
        let mut lost_by_zone: BTreeMap<&str, u32> = BTreeMap::new();
        for id in nodes {
            node::edit(&mut self.scheduler, *id, |node| {
                node.taints.push(node::taint(UNREACHABLE_TAINT, Effect::NoSchedule));
                // A pod that tolerates the taint would not start there either.
                node.pods_max = Some(0);
            });

            let lost_in_zone = lost_by_zone
                .entry(node::zone(self.snapshot.node(*id)).unwrap_or_default())
                .or_default();
            let tainted_at = MONITOR_GRACE + EVICTION_INTERVAL * u64::from(*lost_in_zone);
            *lost_in_zone += 1;

            // No kubelet confirms the end of a pod that is being deleted.
            for index in self.pod_indices_on(*id) {
                if self.pods[index].successor.take().is_some() {
                    self.pods[index].is_unreachable = true;
                    self.setbacks.push((SetbackKind::Lost, index, Phrase::StatefulWaits.with(&[])));
                }
            }

            for index in self.movable_pods(*id) {
                self.pods[index].is_unreachable = true;
                self.set_phase(index, Phase::Unready);
                match self.pods[index].pod.toleration_seconds {
                    Some(seconds) => self.events.push(Reverse((
                        tainted_at + u64::from(seconds),
                        Event::TolerationExpired(index),
                    ))),
                    // The pod tolerates the taint for ever and is never evicted, so report it as
                    // lost.
                    None => self.setbacks.push((
                        SetbackKind::Lost,
                        index,
                        Phrase::ToleratesLoss.with(&[]),
                    )),
                }
            }
        }
    }

    /// Returns the indices of a workload's pods, ending with those that scaling down deletes first:
    /// unbound, then unready, then the newest pods, or the highest ordinals in a StatefulSet.
    pub fn replica_indices(&self, workload: usize) -> Vec<usize> {
        let pods = &self.pods;
        let name = &self.snapshot.workloads[workload].name;
        let is_replica = |pod: &Pod| {
            pod.workload == Some(workload) && pod.phase != Phase::Terminating && pod.name != *name
        };
        let mut existing: Vec<usize> =
            (0..pods.len()).filter(|index| is_replica(&pods[*index].pod)).collect();
        order::sort_by_key(&mut existing, |index| {
            let pod = &pods[*index].pod;
            let deletion_rank =
                u64::from(pod.bound_id.is_none()) + u64::from(pod.phase != Phase::Ready);
            pod.ordinal
                .map_or((deletion_rank, pod.created.unwrap_or(0) as u32), |ordinal| (0, ordinal))
        });
        existing
    }

    /// Scales `workload` to `replicas` pods. `existing` is the result of [`Self::replica_indices`].
    pub fn scale(&mut self, workload: &Workload, existing: &[usize], replicas: usize) {
        self.availability.scaled_workload = workload.next_pod.workload;
        let taken: Option<Vec<u32>> =
            existing.iter().map(|index| self.pods[*index].pod.ordinal).collect();
        let Some((first_free, taken)) = workload.next_pod.ordinal.zip(taken) else {
            for index in existing.iter().skip(replicas) {
                self.delete(*index);
            }
            let missing = vec![None; replicas.saturating_sub(existing.len())];
            return self.add_replicas(workload, existing.len(), &missing);
        };

        // A StatefulSet wants certain ordinals, however many pods it has.
        let wanted = workload.ordinals(replicas as u32);
        let free = (first_free..wanted.end).filter(|ordinal| taken.binary_search(ordinal).is_err());
        let missing: Vec<_> = free.map(Some).collect();
        self.add_replicas(workload, existing.len(), &missing);

        let mut surplus = Vec::new();
        for (index, ordinal) in existing.iter().zip(&taken) {
            if !wanted.contains(ordinal) {
                surplus.push(*index);
            }
        }

        // `OrderedReady` deletes pods only once all that stay are ready.
        let awaited = |run: &Self| -> Option<usize> {
            let (ordinal, index) = run.unready[workload.next_pod.workload?].first_key_value()?;
            wanted.contains(ordinal).then_some(*index)
        };
        if !surplus.is_empty() && awaited(self).is_some() {
            self.advance(&|run| awaited(run).is_none());
        }
        let blocker = awaited(self);

        // It deletes from the highest ordinal down, and gets no further than a pod that never ends.
        let mut highest_stuck: Option<u32> = None;
        for tracked in &self.pods {
            let pod = &tracked.pod;
            if workload.is_ordered
                && pod.workload == workload.next_pod.workload
                && pod.phase == Phase::Terminating
                && tracked.is_unreachable
            {
                highest_stuck = highest_stuck.max(pod.ordinal);
            }
        }
        for index in surplus {
            match blocker {
                None if self.pods[index].pod.ordinal < highest_stuck => {
                    let cause = Phrase::StatefulWaits.with(&[]);
                    self.setbacks.push((SetbackKind::Blocked, index, cause));
                }
                None => self.delete(index),
                // A new pod that does not start is reported itself.
                Some(other) if other >= self.initial_pod_count => {}
                Some(other) => {
                    let name = node::unqualified_name(&self.pods[other].pod.name);
                    let cause =
                        not_created_sentence().with_detail(Detail::DeletionAwaits, &[&name]);
                    self.setbacks.push((SetbackKind::Blocked, index, cause));
                }
            }
        }
    }

    /// Has `workload` create one pod for each of `ordinals`. The pods are numbered after the
    /// `existing_count` ones.
    fn add_replicas(
        &mut self,
        workload: &Workload,
        existing_count: usize,
        ordinals: &[Option<u32>],
    ) {
        let namespace = workload.next_pod.namespace();
        let stem = node::unqualified_name(&workload.name);
        for (index, (ordinal, pod)) in ordinals.iter().zip(workload.future_pods()).enumerate() {
            let name = format!("{namespace}/{stem} #{}", existing_count + index + 1);
            let pod_index = self.track(Pod { name, ordinal: *ordinal, ..pod.clone() });
            self.uncreated.push(pod_index);
        }
    }

    fn pod_indices_on(&self, id: NodeId) -> Vec<usize> {
        let pods = self.scheduler.cluster().pods_on(id);
        pods.iter().map(|pod| self.pod_indices[pod.0 as usize]).collect()
    }

    /// Returns the indices of the pods that have to leave the node.
    fn movable_pods(&self, id: NodeId) -> Vec<usize> {
        let indices = self.pod_indices_on(id).into_iter();
        let is_movable =
            |pod: &Pod| pod.controller != Controller::Daemon && pod.phase != Phase::Terminating;
        indices.filter(|index| is_movable(&self.pods[*index].pod)).collect()
    }
}
