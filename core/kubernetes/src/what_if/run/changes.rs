//! The changes that start a what-if simulation of a Kubernetes cluster: drains, upgrades, outages,
//! changes of replicas.

use super::{Event, Run};
use crate::node::{self, UNREACHABLE_TAINT};
use crate::pod::{Controller, Phase, Pod, Workload};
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

        let leaving: Vec<usize> = nodes.iter().flat_map(|id| self.movable_pods(*id)).collect();
        for index in &leaving {
            self.evictions.request(*index);
        }
        self.advance(&|run| leaving.iter().all(|index| run.pods[*index].pod.bound_id.is_none()))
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
        let pods = &self.snapshot.pods;
        let name = &self.snapshot.workloads[workload].name;
        let is_replica = |pod: &Pod| {
            pod.workload == Some(workload) && pod.phase != Phase::Terminating && pod.name != *name
        };
        let mut existing: Vec<usize> =
            (0..pods.len()).filter(|index| is_replica(&pods[*index])).collect();
        order::sort_by_key(&mut existing, |index| {
            let pod = &pods[*index];
            let deletion_rank =
                u64::from(pod.bound_id.is_none()) + u64::from(pod.phase != Phase::Ready);
            pod.ordinal
                .map_or((deletion_rank, pod.created.unwrap_or(0) as u32), |ordinal| (0, ordinal))
        });
        existing
    }

    /// Scales `workload` to `replicas` pods. `existing` is the result of [`Self::replica_indices`].
    pub fn scale(&mut self, workload: &Workload, existing: &[usize], replicas: usize) {
        let next_pod = &workload.next_pod;
        let pods = &self.snapshot.pods;
        self.availability.scaled_workload = next_pod.workload;
        for index in existing.iter().skip(replicas) {
            self.delete(*index);
        }

        let is_free = |ordinal: &u32| {
            existing.binary_search_by_key(&Some(*ordinal), |index| pods[*index].ordinal).is_err()
        };
        let mut ordinals = next_pod.ordinal.into_iter().flat_map(|first| first..).filter(is_free);
        for (number, pod) in (existing.len()..replicas).zip(workload.future_pods()) {
            let name = format!(
                "{}/{} #{}",
                next_pod.namespace(),
                node::unqualified_name(&next_pod.name),
                number + 1
            );
            let index = self.track(Pod { name, ordinal: ordinals.next(), ..pod.clone() });
            self.uncreated.push(index);
        }
    }

    /// Returns the indices of the pods that have to leave the node.
    fn movable_pods(&self, id: NodeId) -> Vec<usize> {
        let indices =
            self.scheduler.cluster().pods_on(id).iter().map(|pod| self.pod_indices[pod.0 as usize]);
        let is_movable =
            |pod: &Pod| pod.controller != Controller::Daemon && pod.phase != Phase::Terminating;
        indices.filter(|index| is_movable(&self.pods[*index].pod)).collect()
    }
}
