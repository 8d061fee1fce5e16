//! The one answer to which nodes some work may use, and what is free there.
//!
//! | Work | Its nodes | What is free for it |
//! | --- | --- | --- |
//! | a task | those of its tier that are up | what containers and the tasks of late binding leave |
//! | a task of a job | all that are up | the same |
//! | a new container | as kube-scheduler's filters decide | the same, and extended resources |
//! | a shard | those that all of its readers may use | unlimited |
//! | a read or a request | its holders in its tier, even if cordoned | as for a task |
//!
//! A node is up unless it is removed, believed to be down, ejected, a spare or cordoned. The
//! schedulers ask their [`Dispatcher`], whose table follows every assignment. The node autoscaler
//! tries placements on a [`Capacity`], which applies the same rules and changes nothing.

use crate::world::clients::source::Task;
use crate::world::context::ReadContext;
use crate::world::scheduler::dispatcher::{Dispatcher, NodeLiveness};
use crate::world::scheduler::nodes::{Eligibility, combine_resources};
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::scheduler::tiers::Routes;
use crate::world::setup::{Setup, SourceSetup};
use crate::world::workers::table::Workers;
use std::collections::BTreeMap;
use switchyard_base::ids::{NodeId, ReplicaId, Resources};
use switchyard_policies::balance::NodeState;
use switchyard_policies::batch::room::FreeCapacity;
use switchyard_policies::scale::unneeded;

/// The nodes as a dispatcher sees them, with some placements that are only tried.
pub(in crate::world) struct Capacity<'a> {
    dispatcher: &'a Dispatcher,
    routes: &'a Routes,
    cx: &'a ReadContext<'a>,
    /// The nodes that take no work in this trial.
    closed: &'a [NodeId],
    added: BTreeMap<NodeId, AddedLoad>,
}

/// The work that a trial has put on a node.
#[derive(Clone, Copy, Default)]
struct AddedLoad {
    tasks: u32,
    resources: Resources,
}

impl<'a> Capacity<'a> {
    /// Starts a trial on the nodes of the control node `control`, apart from the `closed` ones.
    pub fn new(
        control: ReplicaId,
        closed: &'a [NodeId],
        routes: &'a Routes,
        cx: &'a ReadContext<'a>,
    ) -> Self {
        let dispatcher = cx.control_plane.dispatcher(control);
        Self { dispatcher, routes, cx, closed, added: BTreeMap::new() }
    }

    /// Counts a container that another trial has put on `node`.
    pub fn add_container(&mut self, node: NodeId, demand: &Resources) {
        self.added.entry(node).or_default().resources.release(demand);
    }

    /// Puts `task` on the first node that the dispatcher could give it, and returns that node.
    pub fn try_place(&mut self, task: &Task) -> Option<NodeId> {
        let (group, rule) = self.rule_for(task);
        let node = self.open_nodes(group).find(|it| rule.admits(&self.loaded(it, group)))?.id;

        let added = self.added.entry(node).or_default();
        added.tasks += 1;
        // Under early binding, a task waits on its node and reserves nothing.
        if self.dispatcher.is_late_binding || self.routes.groups[group].queue.is_some() {
            added.resources.release(&rule.reserved());
        }
        Some(node)
    }

    /// Returns whether a node would have room for `task` once the running tasks have ended.
    pub fn could_hold(&self, task: &Task) -> bool {
        let (group, rule) = self.rule_for(task);
        let capacities = self.dispatcher.capacities_for_tasks();
        self.open_nodes(group).any(|state| {
            let added = self.added.get(&state.id).copied().unwrap_or_default().resources;
            let free =
                combine_resources(&capacities[state.id.index()], &added, u32::saturating_sub);
            rule.admits(&NodeState { active: 0, free, ..state.clone() })
        })
    }

    /// Returns the group of tiers of `task`, and the conditions that its node must meet.
    fn rule_for(&self, task: &Task) -> (usize, Eligibility) {
        let ReadContext { setup, active_policies, .. } = *self.cx;
        let demand = &task.attributes.demand;
        let group = self.routes.group_of(task, setup);
        if self.dispatcher.is_late_binding {
            (group, self.dispatcher.eligibility(demand))
        } else {
            (group, self.routes.eligibility_in(group, demand, active_policies, setup))
        }
    }

    /// Returns the nodes that take tasks of `group` in this trial.
    fn open_nodes(&self, group: usize) -> impl Iterator<Item = &NodeState> {
        let tiers = &self.routes.groups[group];
        self.dispatcher.nodes.iter().filter(move |state| {
            state.up
                && tiers.contains(state.id)
                && !tiers.ejected.contains(&(state.id, None))
                && !self.closed.contains(&state.id)
        })
    }

    /// Returns `state` with the whole load that a task of `group` would meet.
    fn loaded(&self, state: &NodeState, group: usize) -> NodeState {
        let AddedLoad { tasks, mut resources } =
            self.added.get(&state.id).copied().unwrap_or_default();
        let tiers = &self.routes.groups[group];
        let worker = &self.cx.workers[state.id];
        let mut active = state.active;
        // The dispatcher's table lacks the tasks of shared queues.
        if tiers.queue.is_some() {
            let server = tiers
                .configured_tier
                .map_or(&worker.host_server, |tier| worker.server_of_tier(tier));
            active = server.in_progress() as u32;
            for item in server.begun_items() {
                resources.release(&server.effective_demand(&item.demand));
            }
        }

        let free = combine_resources(&state.free, &resources, u32::saturating_sub);
        NodeState { active: active + tasks, free, ..state.clone() }
    }
}

impl Dispatcher {
    /// Returns the conditions that a node must meet to take a task with `demand`.
    #[inline]
    pub fn eligibility(&self, demand: &Resources) -> Eligibility {
        let shares_cpu = self.is_late_binding && self.central_queue.shares();
        let need = if shares_cpu { demand.without_cpu() } else { *demand };
        Eligibility {
            required: need,
            queue_limit: if self.is_late_binding { None } else { self.queue_limit },
            threads: None,
            shares_cpu,
        }
    }

    /// Returns the free capacity of the nodes that accept tasks.
    pub fn free_capacity(&self) -> FreeCapacity {
        let rule = self.eligibility(&Resources::default());
        FreeCapacity(self.nodes.iter().map(|node| rule.admits(node).then_some(node.free)).collect())
    }

    /// Returns the resources of each node that no container has reserved.
    pub fn capacities_for_tasks(&self) -> Vec<Resources> {
        let mut capacities: Vec<_> = self.nodes.iter().map(|node| node.capacity).collect();
        for (node, demand) in self.orchestrator.reservations.values() {
            capacities[node.index()].reserve(demand);
        }
        capacities
    }

    /// Returns the resources that tasks, as opposed to containers, hold on each node.
    pub fn held_by_tasks(&self) -> Vec<Resources> {
        let mut by_tasks = self.capacities_for_tasks();
        for (held, state) in by_tasks.iter_mut().zip(self.nodes.iter()) {
            // `reserve` subtracts.
            held.reserve(&state.free);
        }
        by_tasks
    }
}

impl NodeLiveness {
    /// Returns whether the node's containers and shards get requests. A cordon keeps only new work
    /// away, so it does not count.
    pub fn is_serving(&self) -> bool {
        !self.removed && !self.suspected && !self.is_barred
    }
}

impl Routes {
    /// Returns the conditions that a candidate of `group` must meet to take a task with `demand`.
    #[inline]
    pub(super) fn eligibility_in(
        &self,
        group: usize,
        demand: &Resources,
        active_policies: &ActivePolicies,
        setup: &Setup,
    ) -> Eligibility {
        let group = &self.groups[group];
        let settings = group.configured_tier.map(|tier| &setup.tiers[tier]);
        let threads = settings.and_then(|tier| tier.threads);
        let rule = Eligibility { required: *demand, queue_limit: None, threads, shares_cpu: false };
        match group.queue {
            None => {
                let limit = settings.and_then(|tier| tier.queue_limit);
                Eligibility { queue_limit: limit.or(active_policies.policies.queue_limit), ..rule }
            }
            Some(_) if threads.is_some() => Eligibility { queue_limit: Some(0), ..rule },
            Some(queue) if self.queues.get(queue).shares() => {
                Eligibility { required: demand.without_cpu(), shares_cpu: true, ..rule }
            }
            Some(_) => rule,
        }
    }

    /// Returns whether `node` is in the tier of `source`, and large enough for the tasks that the
    /// source generates.
    pub fn suits_source(&self, source: &SourceSetup, node: NodeId, workers: &Workers) -> bool {
        let capacity = workers[node].host_server.capacity;
        self.groups[self.group_of_tier[source.tier]].contains(node)
            && (source.service.is_none() || capacity.fits(&source.attributes.demand))
    }
}

impl Workers {
    /// Returns the share of `node` that is requested. As in the cluster autoscaler, that is the
    /// share of its GPUs if it has any, and otherwise the larger share of CPU and memory.
    pub fn requested_share(&self, node: NodeId, setup: &Setup) -> f64 {
        let worker = &self[node];
        let mut gpus = [0.0; 2];
        for (name, capacity) in &worker.attributes.extended_resources {
            if name.to_ascii_lowercase().contains("gpu") {
                gpus[0] += self.extended_in_use(node, name, setup) as f64;
                gpus[1] += *capacity as f64;
            }
        }
        if gpus[1] > 0.0 {
            return gpus[0] / gpus[1];
        }

        let server = &worker.host_server;
        let cpu = [server.cpu_in_use(), server.capacity.cpu];
        let memory = [server.capacity.memory - server.free.memory, server.capacity.memory];
        unneeded::utilisation([cpu, memory].map(|pair| pair.map(f64::from)))
    }

    /// Returns the amount of the extended resource `name` that the containers on `node` hold.
    pub fn extended_in_use(&self, node: NodeId, name: &str, setup: &Setup) -> u64 {
        let hosted = self[node].agent.hosted.iter();
        hosted.filter_map(|it| setup.services[it.service.index()].extended_demand.get(name)).sum()
    }
}
