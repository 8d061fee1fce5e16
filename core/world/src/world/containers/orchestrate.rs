//! The orchestrator: reconciles the actual containers with the desired ones.
//!
//! It runs where the dispatcher runs, and looks at the ledger alone: whenever something about containers or nodes is
//! recorded, it compares what is with what is to be and decides the next changes (`plan`), the first kind of change
//! that there is anything of. It decides no more until all of them are recorded. So a new leader goes on where the one
//! before stopped, and nothing is decided twice.
//!
//! What stands here besides is belief that can be made anew: the room that placed containers hold, and why something
//! cannot be done for now.

mod census;
mod plan;
pub(in crate::world) mod pod;
mod rollout;
mod placement;

use crate::ledger::{Command, ContainerCommand};
use crate::view::ProtectedView;
use crate::world::World;
use crate::world::control::propose::ProposalContext;
use crate::world::scheduler::explain::PlacementDecision;
pub(in crate::world) use census::ContainerCensus;
pub(in crate::world) use placement::PlacementRound;
use plan::{ReconcilePlan, Step};
use std::collections::BTreeMap;
use std::sync::Arc;
use switchyard_base::ids::{ContainerId, NodeId, ReplicaId, Resources, Seq};
use switchyard_trace::trace::{AnySink, CANDIDATES, DecisionReason, EventKind, Rule, Site, Verdict};

/// The most rounds of decisions in one go: more than any scenario has waves, versions and nodes to see to.
const ROUNDS: u32 = 100_000;

#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Orchestrator {
    /// True when there may be something to decide.
    pub is_due: bool,
    /// How much of what it decided is not yet recorded.
    in_flight: u32,
    /// What led to the next decisions.
    cause: Option<Seq>,
    /// What placed containers hold, and where.
    held: BTreeMap<ContainerId, (NodeId, Resources)>,
    /// Containers that no node can be chosen for, with how many nodes were ruled out for each reason.
    pub unplaced: BTreeMap<ContainerId, Vec<(Verdict, u32)>>,
    /// Containers that keep nodes from being drained.
    pub drain_blockers: Vec<ProtectedView>,
}

impl Orchestrator {
    /// Something is recorded that may have been decided here.
    pub fn note_recorded(&mut self, change: &ContainerCommand) {
        self.in_flight -= u32::from(change.is_decided() && self.in_flight > 0);
    }
}

impl World {
    /// There may be something to decide.
    pub(in crate::world) fn request_orchestration(&mut self, control: ReplicaId, cause: Option<Seq>) {
        if self.services.is_empty() {
            return;
        }
        let dispatcher = &mut self.control_nodes[control.index()].dispatcher;
        dispatcher.orchestrator.is_due = true;
        dispatcher.orchestrator.cause = cause.or(dispatcher.orchestrator.cause);
        dispatcher.needs_decision = true;
    }

    /// Decides what can be decided.
    #[inline(never)]
    pub(in crate::world) fn orchestrate(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        for _ in 0..ROUNDS {
            let orchestrator = &mut self.control_nodes[control.index()].dispatcher.orchestrator;
            if !orchestrator.is_due || orchestrator.in_flight > 0 {
                return;
            }
            orchestrator.is_due = false;
            let cause = orchestrator.cause;
            self.match_daemons();
            let mut plan = self.reconcile_plan(control);
            self.emit_obstacles(control, &mut plan, cause, sink);
            let steps = plan.steps;
            if steps.is_empty() {
                self.control_nodes[control.index()].dispatcher.orchestrator.cause = None;
                return;
            }
            if self.replicated_plane.is_some() {
                self.control_nodes[control.index()].dispatcher.orchestrator.in_flight = steps.len() as u32;
            }
            let round = plan.round;
            for Step { change, attempt } in steps {
                let mut proposal_contexts = ProposalContext::of(cause);
                if let ContainerCommand::Place { container, node } = change {
                    self.reserve_capacity(control, container, node);
                    if sink.on
                        && let Some((round, attempt)) = round.as_ref().zip(attempt)
                    {
                        proposal_contexts.why =
                            Some(DecisionReason { rule: Rule::Kube, among: round.nodes().len() as u32 });
                        self.candidates = round.compared_nodes(attempt);
                        self.decision = Some(PlacementDecision::Container { round: Arc::clone(round), attempt });
                    }
                }
                self.propose(control, Command::Container(change), proposal_contexts, sink);
            }
        }
    }

    fn demand_of(&self, control: ReplicaId, container: ContainerId) -> Option<Resources> {
        let record = self.control_nodes[control.index()].ledger.containers().get(container)?;
        Some(self.setup.services[record.service.index()].demand)
    }

    fn reserve_capacity(&mut self, control: ReplicaId, container: ContainerId, node: NodeId) {
        let Some(demand) = self.demand_of(control, container) else { return };
        let dispatcher = &mut self.control_nodes[control.index()].dispatcher;
        let Some(state) = dispatcher.nodes.get_mut(node.index()) else { return };
        // A ledger that lost the end of a container to a corrupted entry has more on a node than fits.
        if !state.free.fits(&demand) && !dispatcher.orchestrator.held.contains_key(&container) {
            return;
        }
        if dispatcher.orchestrator.held.insert(container, (node, demand)).is_none() {
            state.free.take(&demand);
        }
    }

    /// Brings the room that a container holds to what is recorded of it.
    pub(in crate::world) fn sync_reservation(&mut self, control: ReplicaId, container: ContainerId) {
        let record = self.control_nodes[control.index()].ledger.containers().get(container);
        let holds = record.and_then(|record| record.holds());
        let dispatcher = &mut self.control_nodes[control.index()].dispatcher;
        let held = dispatcher.orchestrator.held.get(&container).copied();
        if held.map(|(node, _)| node) == holds {
            return;
        }
        if let Some((node, demand)) = held {
            dispatcher.orchestrator.held.remove(&container);
            dispatcher.nodes[node.index()].free.give(&demand);
            dispatcher.note_possible_capacity();
        }
        if let Some(node) = holds {
            self.reserve_capacity(control, container, node);
        }
    }

    /// A new leader finds containers placed: they keep their room.
    pub(in crate::world) fn restore_reservations(&mut self, control: ReplicaId) {
        let containers = self.control_nodes[control.index()].ledger.containers().iter();
        let all: Vec<_> = containers.map(|(container, _)| container).collect();
        for container in all {
            self.sync_reservation(control, container);
        }
        self.request_orchestration(control, None);
    }

    /// Tells what cannot be done for now and could be before, or could not for other reasons.
    fn emit_obstacles(
        &mut self,
        control: ReplicaId,
        plan: &mut ReconcilePlan,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let site = Site::Control(control);
        if let Some(blocked) = plan.drain_blockers.take() {
            let orchestrator = &mut self.control_nodes[control.index()].dispatcher.orchestrator;
            let before = std::mem::replace(&mut orchestrator.drain_blockers, blocked.clone());
            for view in blocked.iter().filter(|view| !before.contains(view)) {
                let ProtectedView { container, node, ready, must_stay } = *view;
                self.emit(sink, site, cause, EventKind::DrainBlocked { container, node, ready, must_stay });
            }
        }
        let Some(unplaced) = plan.unplaced.take() else { return };
        let orchestrator = &mut self.control_nodes[control.index()].dispatcher.orchestrator;
        let before = std::mem::take(&mut orchestrator.unplaced);
        let mut now = BTreeMap::new();
        for (container, kin) in unplaced {
            let Some((attempt, compared)) = plan.ruled_out.get(&kin) else { continue };
            let counts = placement::ruled_out_counts(compared);
            if sink.on && before.get(&container) != Some(&counts) {
                self.candidates = compared.iter().copied().take(CANDIDATES).collect();
                self.decision = plan.round.as_ref().map(|round| {
                    let round = Arc::clone(round);
                    PlacementDecision::Container { round, attempt: *attempt }
                });
                let why = DecisionReason { rule: Rule::Kube, among: compared.len() as u32 };
                self.emit(sink, site, cause, EventKind::ContainerUnplaced { container, why });
            }
            now.insert(container, counts);
        }
        self.control_nodes[control.index()].dispatcher.orchestrator.unplaced = now;
    }
}
