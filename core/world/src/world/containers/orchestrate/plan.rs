//! The reconciliation plan, from the ledger alone: the first kind of change that is needed.

use super::census::ContainerCensus;
use super::placement::{ComparedNodes, PlacementRound, ROUND, RoundBuilder};
use super::rollout;
use crate::ledger::{ContainerCommand, ContainerRecord};
use crate::view::{ContainerStatus, ProtectedView};
use crate::world::World;
use std::collections::BTreeMap;
use std::sync::Arc;
use switchyard_base::ids::{ContainerId, NodeId, ReplicaId, ServiceId};
use switchyard_base::order::{Gather as _, sort_by_key, unsigned_key};
use switchyard_trace::trace::StopReason;

/// Containers that find the same nodes: those of a service, or one of a daemon.
pub(super) type PlacementGroup = (ServiceId, u16);

/// One change, and for a placement which attempt of the round it was.
pub(super) struct Step {
    pub change: ContainerCommand,
    pub attempt: Option<u32>,
}

/// What to do, and what cannot be done; `None` where it was not computed because there is something else to do first.
#[derive(Default)]
pub(super) struct ReconcilePlan {
    pub steps: Vec<Step>,
    pub drain_blockers: Option<Vec<ProtectedView>>,
    pub unplaced: Option<Vec<(ContainerId, PlacementGroup)>>,
    /// Why containers find no node: which attempt it was, and what it compared.
    pub ruled_out: BTreeMap<PlacementGroup, (u32, ComparedNodes)>,
    /// The round of placements.
    pub round: Option<Arc<PlacementRound>>,
}

impl ReconcilePlan {
    fn of(changes: Vec<ContainerCommand>) -> Self {
        let step = |change| Step { change, attempt: None };
        Self { steps: changes.into_iter().map(step).collect(), ..Self::default() }
    }
}

impl World {
    pub(super) fn reconcile_plan(&self, control: ReplicaId) -> ReconcilePlan {
        let ledger = &self.control_nodes[control.index()].ledger;
        let mut census = ContainerCensus::of(ledger.containers(), &self.setup.services);
        let there = |node: &NodeId| ledger.node(*node).boot > 0 && !ledger.node(*node).removed;
        let daemons = self.services.daemon_nodes.iter();
        census.daemons =
            daemons.map(|(service, nodes)| (service.index(), nodes.iter().copied().filter(there).collect())).gather();
        let changes = if census.containers.is_down() { stops(&census) } else { replica_changes(&census) };
        if !changes.is_empty() {
            return ReconcilePlan::of(changes);
        }
        let (changes, blocked) = self.drains(control, &census);
        let mut plan = if changes.is_empty() { self.placements(control, &census) } else { ReconcilePlan::of(changes) };
        if plan.steps.is_empty() {
            plan.steps = ReconcilePlan::of(self.milestones(control, &census)).steps;
        }
        plan.drain_blockers = Some(blocked);
        plan
    }

    /// Containers that are moved off nodes that are drained, as far as budgets allow, and those that may not be.
    fn drains(&self, control: ReplicaId, census: &ContainerCensus) -> (Vec<ContainerCommand>, Vec<ProtectedView>) {
        let ledger = &self.control_nodes[control.index()].ledger;
        let mut changes = Vec::new();
        let mut blocked = Vec::new();
        let movable = census.by_service.iter().enumerate().filter(|(place, _)| !census.setup[*place].is_daemon());
        for (place, containers) in movable {
            let spec = &census.setup[place].spec;
            let must_stay = spec.budget.map_or(0, |budget| budget.must_stay(census.desired(place)));
            let mut ready = census.count(place, |record| record.is_ready());
            for (container, record) in containers {
                let Some(node) = record.holds().filter(|node| ledger.node(*node).cordoned) else { continue };
                if record.stop.is_some() {
                    continue;
                }
                // Taking away one that is not ready costs nothing, as long as those that have to be ready are.
                let left = ready.saturating_sub(u16::from(record.is_ready()));
                if spec.budget.is_some() && left < must_stay {
                    blocked.push(ProtectedView { container: *container, node, ready, must_stay });
                    continue;
                }
                ready = left;
                changes.push(ContainerCommand::Stop { container: *container, reason: StopReason::Evicted });
            }
        }
        (changes, blocked)
    }

    /// Nodes for containers that wait, those of the highest priority first; where there is none, others make way.
    fn placements(&self, control: ReplicaId, census: &ContainerCensus) -> ReconcilePlan {
        let mut waiting: Vec<_> = census.containers.iter().collect();
        waiting.retain(|(_, record)| record.status == ContainerStatus::Pending && record.stop.is_none());
        let mut plan = ReconcilePlan { unplaced: Some(Vec::new()), ..ReconcilePlan::default() };
        if waiting.is_empty() {
            return plan;
        }
        let priority = |service: ServiceId| census.setup[service.index()].spec.priority;
        sort_by_key(&mut waiting, |(container, record)| {
            (unsigned_key(-i64::from(priority(record.service))), container.0)
        });
        let mut spots = RoundBuilder::of(self, control, census, &[]);
        // While victims terminate, no container of lower priority takes their room.
        let leaving = census.containers.iter().any(|(_, record)| record.stop == Some(StopReason::Preempted));
        let mut victims = Vec::new();
        let mut bar = i32::MIN;
        for (container, record) in waiting {
            let service = record.service;
            let kin = (service, if census.setup[service.index()].is_daemon() { record.replica } else { 0 });
            let kind = (service, record.version, kin.1);
            if priority(service) < bar {
                continue;
            }
            if plan.steps.len() == ROUND {
                plan.unplaced = None;
                break;
            }
            if !plan.ruled_out.contains_key(&kin) {
                let (chosen, attempt) = spots.choose(census, kind);
                if let Some(node) = chosen {
                    plan.steps
                        .push(Step { change: ContainerCommand::Place { container, node }, attempt: Some(attempt) });
                    continue;
                }
                plan.ruled_out.insert(kin, (attempt, spots.ruled_out(census, kind)));
                if !leaving && victims.is_empty() {
                    victims = spots.victims(census, kind);
                }
                if leaving || !victims.is_empty() {
                    bar = bar.max(priority(service));
                }
            }
            plan.unplaced.get_or_insert_default().push((container, kin));
        }
        let stop = |container| ContainerCommand::Stop { container, reason: StopReason::Preempted };
        plan.steps.extend(ReconcilePlan::of(victims.into_iter().map(stop).collect()).steps);
        plan.round = Some(Arc::new(spots.into_round()));
        plan
    }

    /// The services of the containers on these nodes that the scheduler would find no other node for, one for each container.
    pub(in crate::world) fn unplaced_services(&self, control: ReplicaId, nodes: &[NodeId]) -> Vec<ServiceId> {
        let census = ContainerCensus::of(self.control_nodes[control.index()].ledger.containers(), &self.setup.services);
        let mut spots = RoundBuilder::of(self, control, &census, nodes);
        let mut unplaced_services = Vec::new();
        for (_, record) in census.containers.iter() {
            let moves = record.is_wanted() && !census.setup[record.service.index()].is_daemon();
            if moves
                && record.holds().is_some_and(|node| nodes.contains(&node))
                && spots.choose(&census, (record.service, record.version, 0)).0.is_none()
            {
                unplaced_services.push(record.service);
            }
        }
        unplaced_services
    }

    /// Services that came to where they are to be, and nodes that are empty as they are to be.
    fn milestones(&self, control: ReplicaId, census: &ContainerCensus) -> Vec<ContainerCommand> {
        let mut changes = Vec::new();
        for (place, record) in census.containers.services().iter().enumerate() {
            let version = record.version;
            let settled = census.count(place, |container| {
                if census.setup[place].is_job() {
                    container.status == ContainerStatus::Completed
                } else {
                    container.is_ready() && container.version == version
                }
            });
            let all = census.by_service[place].len();
            let done = settled >= record.replicas && all == usize::from(record.replicas) && settled > 0;
            if done && record.settled != Some(version) {
                changes.push(ContainerCommand::Settle { service: ServiceId(place as u16), version });
            }
        }
        let ledger = &self.control_nodes[control.index()].ledger;
        for node in (0..self.workers.len() as u16).map(NodeId) {
            let record = ledger.node(node);
            let moves = |container: &ContainerRecord| !census.setup[container.service.index()].is_daemon();
            let mut on = census.containers.iter().filter(|(_, container)| container.holds() == Some(node));
            let mut is_empty = || !on.any(|(_, container)| moves(container));
            if record.cordoned && !record.drained && !record.removed && is_empty() {
                changes.push(ContainerCommand::Drained { node });
            }
        }
        changes
    }
}

/// Everything is to be stopped: first the services without dependents.
fn stops(census: &ContainerCensus) -> Vec<ContainerCommand> {
    let mut changes = Vec::new();
    for (_, containers) in census.by_service.iter().enumerate().filter(|(place, _)| census.may_stop(*place)) {
        let running = containers.iter().filter(|(_, record)| record.is_wanted());
        changes.extend(
            running.map(|(container, _)| ContainerCommand::Stop { container: *container, reason: StopReason::Down }),
        );
    }
    changes
}

/// Containers that are missing, and those that are too many.
fn replica_changes(census: &ContainerCensus) -> Vec<ContainerCommand> {
    let mut next = census.containers.next().0;
    let services = (0..census.setup.len()).filter(|service| census.may_start(*service));
    services.flat_map(|service| rollout::changes(census, service, &mut next)).collect()
}
