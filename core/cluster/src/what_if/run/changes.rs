//! The changes that start a run: drains, upgrades, outages, changes of replicas.

use super::{Event, Run};
use crate::node::{self, UNREACHABLE};
use crate::pod::{Controller, Phase, Pod, Workload};
use crate::sentence::Phrase;
use crate::what_if::SetbackKind;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use switchyard_algorithms::kube::{Effect, NodeId};
use switchyard_base::order;

/// How long a node is away for its upgrade, in seconds.
const RESTART: u64 = 120;
/// The node controller's defaults, in seconds: until a silent node is unreachable, and between two nodes of a zone whose
/// pods it begins to evict.
const MONITOR_GRACE: u64 = 50;
const EVICTION_INTERVAL: u64 = 10;

impl Run<'_> {
    /// Drains nodes; false when that never ends.
    pub fn drain(&mut self, nodes: &[NodeId]) -> bool {
        nodes.iter().for_each(|id| node::edit(&mut self.scheduler, *id, node::cordon));
        self.draining = nodes.to_vec();
        self.queue.on_taints(self.scheduler.cluster());
        let leaving: Vec<usize> = nodes.iter().flat_map(|id| self.movable_pods(*id)).collect();
        leaving.iter().for_each(|place| self.evictions.request(*place));
        self.advance(&|run| leaving.iter().all(|place| run.pods[*place].pod.bound_id.is_none()))
    }

    /// Drains and restarts a node; false when the drain never ends.
    pub fn upgrade(&mut self, id: NodeId) -> bool {
        self.drain(&[id]) && {
            let back = self.now + RESTART;
            self.events.push(Reverse((back, Event::Restarted(id))));
            self.advance(&|run| run.now >= back)
        }
    }

    /// A node that was cordoned before its upgrade stays so.
    pub(super) fn on_restarted(&mut self, id: NodeId) {
        self.scheduler.update_node(id, self.snapshot.node(id).clone()).expect("it was so");
        self.draining.clear();
        self.queue.on_taints(self.scheduler.cluster());
        self.queue.on_capacity(self.scheduler.cluster(), id);
    }

    /// The Node objects stay, so their zones still count in spread constraints.
    pub fn lose(&mut self, nodes: &[NodeId]) {
        let mut before: BTreeMap<&str, u32> = BTreeMap::new();
        for id in nodes {
            node::edit(&mut self.scheduler, *id, |node| {
                node.taints.push(node::taint(UNREACHABLE, Effect::NoSchedule));
                // A pod that tolerates the taint would not start there either.
                node.pods_max = Some(0);
            });
            let before = before.entry(node::zone(self.snapshot.node(*id)).unwrap_or_default()).or_default();
            let tainted = MONITOR_GRACE + EVICTION_INTERVAL * u64::from(*before);
            *before += 1;
            for place in self.movable_pods(*id) {
                self.pods[place].is_cut_off = true;
                self.set_phase(place, Phase::Unready);
                match self.pods[place].pod.toleration_seconds {
                    Some(seconds) => self.events.push(Reverse((tainted + u64::from(seconds), Event::Expired(place)))),
                    None => self.setbacks.push((SetbackKind::Lost, place, Phrase::ToleratesLoss.with(&[]))),
                }
            }
        }
    }

    /// The pods of a workload, those last that scaling down deletes first: without a node, not ready, new; in a
    /// StatefulSet the highest ordinals.
    pub fn replicas(&self, workload: usize) -> Vec<usize> {
        let pods = &self.snapshot.pods;
        let name = &self.snapshot.workloads[workload].name;
        let is_own = |pod: &Pod| pod.workload == Some(workload) && pod.phase != Phase::Terminating && pod.name != *name;
        let mut own: Vec<usize> = (0..pods.len()).filter(|place| is_own(&pods[*place])).collect();
        order::sort_by_key(&mut own, |place| {
            let pod = &pods[*place];
            let unfit = u64::from(pod.bound_id.is_none()) + u64::from(pod.phase != Phase::Ready);
            pod.ordinal.map_or((unfit, pod.created.unwrap_or(0) as u32), |ordinal| (0, ordinal))
        });
        own
    }

    pub fn scale(&mut self, workload: &Workload, own: &[usize], replicas: usize) {
        let next = &workload.next_pod;
        let pods = &self.snapshot.pods;
        self.availability.scaled_workload = next.workload;
        own.iter().skip(replicas).for_each(|place| self.delete(*place));
        let is_free = |ordinal: &u32| own.binary_search_by_key(&Some(*ordinal), |place| pods[*place].ordinal).is_err();
        let mut ordinals = next.ordinal.into_iter().flat_map(|first| first..).filter(is_free);
        for (number, pod) in (own.len()..replicas).zip(workload.future_pods()) {
            let name = format!("{}/{} #{}", next.namespace(), node::short_key(&next.name), number + 1);
            let place = self.track(Pod { name, ordinal: ordinals.next(), ..pod.clone() });
            self.uncreated.push(place);
        }
    }

    /// The pods that have to leave a node.
    fn movable_pods(&self, id: NodeId) -> Vec<usize> {
        let positions = self.scheduler.cluster().pods_on(id).iter().map(|pod| self.pod_indices[pod.0 as usize]);
        let moves = |pod: &Pod| pod.controller != Controller::Daemon && pod.phase != Phase::Terminating;
        positions.filter(|place| moves(&self.pods[*place].pod)).collect()
    }
}
