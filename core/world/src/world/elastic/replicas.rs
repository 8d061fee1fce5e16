//! The ready containers of a service as servers of a class.
//!
//! A request takes a slot of a container in the place of processors of its node. The balancer chooses among the nodes with a
//! free slot, and the request waits at the dispatcher while there is none. A request that has begun is finished on its node
//! even if its container stops. Containers that use more than they request do not slow their neighbours down.

use super::horizontal::Scaler;
use super::{Elastic, state};
use crate::clock::Time;
use crate::ids::{ClassId, ContainerId, NodeId, ReplicaId, Resources, TaskId};
use crate::world::World;

/// A count, and its integral since it was last read.
#[derive(Clone, Copy, Default)]
pub(super) struct Gauge {
    pub count: u32,
    since: Time,
    area: f64,
}

impl Gauge {
    fn add(&mut self, now: Time, change: i32) {
        self.area += f64::from(self.count) * now.since(self.since).0 as f64;
        (self.count, self.since) = (self.count.saturating_add_signed(change), now);
    }

    /// The integral in microseconds, which begins anew.
    pub fn read(&mut self, now: Time) -> f64 {
        self.add(now, 0);
        std::mem::take(&mut self.area)
    }
}

/// A ready container.
#[derive(Clone, Copy)]
pub(super) struct Replica {
    pub container: ContainerId,
    node: NodeId,
    /// `None` for one that was ready before the run began.
    pub ready_since: Option<Time>,
    /// The requests that it serves.
    pub busy: Gauge,
}

impl Elastic {
    fn scaler_of(&mut self, class: Option<ClassId>) -> Option<&mut Scaler> {
        self.scalers.iter_mut().find(|scaler| Some(scaler.class) == class)
    }
}

impl World {
    /// Brings the replicas to the containers that the ledger has as ready.
    pub(super) fn sync_replicas(&mut self) {
        let mut scalers = std::mem::take(&mut state!(self).scalers);
        for scaler in &mut scalers {
            let before = std::mem::take(&mut scaler.replicas);
            for (container, record) in self.ledger().containers().iter() {
                let Some(node) = record.node.filter(|_| record.service == scaler.service && record.is_ready()) else {
                    continue;
                };
                let known = before.binary_search_by_key(&container, |replica| replica.container);
                scaler.replicas.push(known.map(|place| before[place]).unwrap_or_else(|_| {
                    let count = scaler.serving.iter().filter(|served| served.1 == container).count() as u32;
                    let busy = Gauge { count, since: self.now, area: 0.0 };
                    Replica { container, node, ready_since: (self.steps > 0).then_some(self.now), busy }
                }));
            }
        }
        state!(self).scalers = scalers;
    }

    /// True for a task that a container serves.
    pub(in crate::world) fn is_request(&self, task: TaskId) -> bool {
        self.scaler_for(task).is_some()
    }

    /// The service of a request, and the nodes of its ready containers.
    pub(in crate::world) fn serving_nodes(&self, task: TaskId) -> Option<(&str, Vec<NodeId>)> {
        let scaler = self.scaler_for(task)?;
        Some((&scaler.view.name, scaler.replicas.iter().map(|replica| replica.node).collect()))
    }

    fn scaler_for(&self, task: TaskId) -> Option<&Scaler> {
        let scalers = &self.resilience.as_ref()?.elastic.as_ref()?.scalers;
        scalers.iter().find(|scaler| Some(scaler.class) == self.class_of(task))
    }

    pub(super) fn on_request(&mut self, task: TaskId) {
        let Some(task) = self.tasks.get_mut(task) else { return };
        if let Some(scaler) = state!(self).scaler_of(Some(task.class)) {
            task.traits.demand = Resources::default();
            scaler.backlog.add(self.now, 1);
        }
    }

    pub(super) fn on_request_given(&mut self, task: TaskId, node: NodeId) {
        let (class, state) = (self.class_of(task), state!(self));
        state.assigned.resize(self.workers.len(), 0);
        state.assigned[node.index()] += 1;
        let Some(scaler) = state.scaler_of(class) else { return };
        let there = scaler.replicas.iter_mut().filter(|replica| replica.node == node);
        if let Some(replica) = there.min_by_key(|replica| replica.busy.count) {
            replica.busy.add(self.now, 1);
            scaler.serving.push((task, replica.container));
        }
    }

    pub(super) fn on_request_left(&mut self, task: TaskId) {
        let node = self.ledger().get(task).and_then(|record| record.node);
        let (class, state) = (self.class_of(task), state!(self));
        if let Some(assigned) = node.and_then(|node| state.assigned.get_mut(node.index())) {
            *assigned = assigned.saturating_sub(1);
        }
        let Some(scaler) = state.scaler_of(class) else { return };
        while let Some(place) = scaler.serving.iter().position(|served| served.0 == task) {
            let (_, container) = scaler.serving.swap_remove(place);
            if let Some(replica) = scaler.replicas.iter_mut().find(|replica| replica.container == container) {
                replica.busy.add(self.now, -1);
            }
        }
    }

    pub(super) fn on_request_ended(&mut self, task: TaskId) {
        let class = self.class_of(task);
        if let Some(scaler) = state!(self).scaler_of(class) {
            scaler.backlog.add(self.now, -1);
        }
    }

    pub(super) fn narrow_to_replicas(&mut self, control: ReplicaId, task: TaskId) {
        let (class, state) = (self.class_of(task), state!(self));
        let Some(scaler) = state.scalers.iter().find(|scaler| Some(scaler.class) == class) else { return };
        let nodes = &mut self.controls[control.index()].dispatcher.nodes;
        // Stays empty while every slot is taken, which is when many requests are tried again.
        let mut free = Vec::new();
        for replica in scaler.replicas.iter().filter(|replica| replica.busy.count < scaler.slots) {
            free.resize(self.workers.len(), 0_u32);
            free[replica.node.index()] = free[replica.node.index()].saturating_add(scaler.slots - replica.busy.count);
        }
        for (place, node) in nodes.iter_mut().enumerate() {
            // A task that is given out but not yet in the ledger has no container yet, and may take any slot.
            let unrecorded = node.active.saturating_sub(state.assigned.get(place).copied().unwrap_or(0));
            node.eligible &= free.get(place).is_some_and(|free| *free > unrecorded);
        }
    }
}
