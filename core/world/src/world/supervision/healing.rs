//! Runs the self-healing rules: passes signals to them and carries out the remedies that they
//! return.
//!
//! Signals arise while a command is applied. A remedy that sends messages or proposes commands is
//! therefore carried out in a step of its own, at the same instant.

use super::Supervision;
use super::actions::DeferredAction;
use crate::view::HealingMetrics;
use crate::world::clients::source::Tasks;
use crate::world::control::plane::ControlPlane;
use crate::world::extensions::Extensions;
use crate::world::faults::input::to_scenario_units;
use crate::world::scheduler::balancers::Balancers;
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::scheduler::loads::Choice;
use crate::world::scheduler::policies::PolicyChoice;
use crate::world::setup::Setup;
use crate::world::supervision::Supervisor;
use crate::world::timeline::Timeline;
use crate::world::workers::table::Workers;
use crate::world::{Timer, World};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::TimerId;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{NodeId, ReplicaId, Seq, TaskId};
use switchyard_base::rng::Rng;
use switchyard_policies::balance::BalancePolicy;
use switchyard_policies::heal::{self, Healer, Remedy, Signal};
use switchyard_scenario::{HOSTNAME, Input, NodeSpec};
use switchyard_trace::trace::{AnySink, ResilienceEvent, Site};

#[derive(Clone, Default)]
pub(in crate::world) struct Healing {
    /// The active rules, each with its index in the table of healing policies.
    rules: Vec<(u8, Box<dyn Healer>)>,
    /// The timer for the earliest time at which a rule asked to be woken with `Signal::Due`.
    timer: Option<(Time, TimerId)>,
    /// Ejected workers. A worker appears once for each rule that ejected it.
    pub ejected: Vec<NodeId>,
    /// Counts of remedies, or `None` until a rule is active.
    pub metrics: Option<HealingMetrics>,
    canary: Option<Canary>,
}

/// A new load balancer that is being tested on a percentage of the tasks.
#[derive(Clone)]
struct Canary {
    balancer: Balancers,
    percent: u32,
}

impl Canary {
    /// Draws whether `task` takes part in the trial, and if so marks it.
    #[inline(never)]
    fn enrol(&self, task: TaskId, seed: u64, tasks: &mut Tasks) -> bool {
        let takes_part = Rng::from_key(seed, [task.0.into(), 0]).below(100) < self.percent.into();
        if takes_part {
            tasks.flags.entry(task).or_default().canary = true;
        }
        takes_part
    }
}

impl Healing {
    #[inline]
    pub fn has_rules(&self) -> bool {
        !self.rules.is_empty()
    }

    /// Returns the canary balancer and its index in the policy table, if it is the one to place
    /// `task`.
    #[inline]
    pub fn canary_for(
        &mut self,
        task: TaskId,
        seed: u64,
        tasks: &mut Tasks,
    ) -> Option<(&mut Balancers, usize)> {
        let trial = self.canary.as_mut().filter(|trial| trial.enrol(task, seed, tasks))?;
        let index = trial.balancer.policy.index();
        Some((&mut trial.balancer, index))
    }

    fn arm_timer(&mut self, timeline: &mut Timeline) {
        let next_wake_up = self.rules.iter().filter_map(|(_, rule)| rule.next()).min();
        if self.timer.map(|(due, _)| due) != next_wake_up {
            timeline.event_queue.cancel(self.timer.map_or(TimerId::NONE, |(_, id)| id));
            self.timer = next_wake_up.map(|at| (at, timeline.set_timer_at(at, Timer::Heal)));
        }
    }
}

impl World {
    pub(super) fn apply_remedy(
        &mut self,
        remedy: Remedy,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        match remedy {
            Remedy::Restart { node, .. } => {
                self.on_input(&Input::Crash(self.node_name(node)), cause, sink);
                self.on_input(&Input::Restart(self.node_name(node)), cause, sink);
            }
            Remedy::Replace { node } => self.replace(node, cause, sink),
            Remedy::Uncordon { node } => {
                self.on_input(&Input::Uncordon(self.node_name(node)), cause, sink)
            }
            Remedy::Migrate { node, tasks } => self.migrate(node, tasks as usize, cause, sink),
            Remedy::Drain { node } => {
                self.on_input(&Input::Drain(self.node_name(node)), cause, sink);
                self.migrate(node, usize::MAX, cause, sink);
            }
            Remedy::Promote { .. } => {
                if let Some(trial) = self.extensions.expect_supervision_mut().healing.canary.take()
                {
                    self.propose_policy(PolicyChoice::Balance(trial.balancer.policy), sink);
                }
            }
            _ => {}
        }
    }

    /// Recalls the newest `max_tasks` tasks of `node`, so that they are dispatched to other
    /// workers.
    fn migrate(
        &mut self,
        node: NodeId,
        max_tasks: usize,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(ReplicaId(control)) = self.control_plane.serving_control() else { return };
        let held: Vec<_> = self.control_plane.nodes[usize::from(control)]
            .ledger
            .assigned_to(node)
            .map(|(task, _)| task)
            .collect();

        for &task in &held[held.len().saturating_sub(max_tasks)..] {
            if let Some(flags) = self.tasks.flags_mut(task) {
                flags.migration_source = Some(node);
            }
            self.extensions
                .expect_supervision_mut()
                .healing
                .metrics
                .get_or_insert_default()
                .migrations += 1;
            self.recall_task(task, cause, sink);
        }
    }

    /// Replaces `node` with a new worker that serves the same workload sources. The old worker
    /// stays if the worker limit is reached or no name is free.
    fn replace(&mut self, node: NodeId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let new_node = NodeId(self.workers.len() as u16);
        let add = Input::AddNode(self.workers.replacement_spec(node, &self.setup));
        self.routes.replaced_node = Some(node);
        self.on_input(&add, cause, sink);
        self.routes.replaced_node = None;
        if self.workers.len() > new_node.index() {
            self.on_input(&Input::RemoveNode(self.node_name(node)), cause, sink);
        }
    }
}

impl Supervision {
    /// Counts a remedy, and does what cannot wait for the next step.
    fn start_remedy(
        &mut self,
        remedy: Remedy,
        cause: Option<Seq>,
        control_plane: &mut ControlPlane,
        tasks: &mut Tasks,
        timeline: &mut Timeline,
    ) {
        let Healing { metrics, ejected, canary, .. } = &mut self.healing;
        let metrics = metrics.get_or_insert_default();
        match remedy {
            Remedy::Restart { .. } => metrics.restarts += 1,
            Remedy::Replace { .. } => metrics.replacements += 1,
            Remedy::Drain { .. } => metrics.drains += 1,
            Remedy::Promote { .. } => metrics.promotions += 1,
            // The rule did not act, because its budget is spent.
            Remedy::Withheld { .. } => metrics.withheld += 1,
            Remedy::RollBack { .. } => {
                metrics.rollbacks += 1;
                *canary = None;
            }
            Remedy::Trial { percent } => {
                if let Some(canary) = canary {
                    canary.percent = percent;
                }
            }
            Remedy::Eject { node, .. } => {
                metrics.ejections += 1;
                ejected.push(node);
                control_plane.recheck_barred_workers();
            }
            Remedy::Return { node } => {
                if let Some(index) = ejected.iter().position(|other| *other == node) {
                    ejected.remove(index);
                }
            }
            Remedy::Quarantine { task, .. } => {
                metrics.quarantines += 1;
                if let Some(flags) = tasks.flags_mut(task) {
                    flags.dropped = Some((Failure::Quarantined, cause));
                }
            }
            Remedy::Migrate { .. } | Remedy::Uncordon { .. } => {}
        }

        self.defer_action(Duration::ZERO, DeferredAction::Remedy(remedy), cause, timeline);
    }
}

impl Extensions {
    /// Returns whether a new balancer is on trial.
    pub fn has_canary(&self) -> bool {
        self.supervision().is_some_and(|state| state.healing.canary.is_some())
    }

    #[inline]
    pub fn is_ejected_or_spare(&self, node: NodeId) -> bool {
        self.supervision().is_some_and(|state| {
            state.healing.ejected.contains(&node)
                || state.units.as_ref().is_some_and(|units| units.is_spare(node))
        })
    }

    /// Excludes ejected workers and spares from a dispatcher's candidates, which a new leader or a
    /// worker's return may have added again.
    #[inline]
    pub fn exclude_barred_workers(&self, dispatcher: &mut Dispatcher) {
        if dispatcher.must_recheck_barred {
            self.bar_workers(dispatcher);
        }
    }

    #[cold]
    fn bar_workers(&self, dispatcher: &mut Dispatcher) {
        if let Some(state) = self.supervision() {
            for node in state.barred_workers() {
                dispatcher.bar(node);
            }
        }
        dispatcher.must_recheck_barred = false;
    }
}

impl Workers {
    /// Returns the specification of a new worker like `node`.
    fn replacement_spec(&self, node: NodeId, setup: &Setup) -> NodeSpec {
        let worker = &self[node];
        let [cpu, memory, disk] = to_scenario_units(&worker.host_server.capacity);
        let mut labels = worker.attributes.labels.clone();
        labels.remove(HOSTNAME);
        NodeSpec {
            cpu,
            memory,
            disk,
            labels,
            speed: f64::from(worker.nominal_speed.0) / 1_000.0,
            weight: worker.weight,
            price: Some(worker.price),
            region: Some(setup.regions[worker.region.index()].clone())
                .filter(|name| !name.is_empty()),
            taints: worker.attributes.taints.clone(),
            containers: worker.attributes.containers_max,
            extended: worker.attributes.extended_resources.clone(),
            ..NodeSpec::default()
        }
    }
}

impl Supervisor<'_> {
    /// Replaces the healing rules. The old rules' ejections and canary trial end, since the new
    /// rules know nothing of them.
    pub fn install_healers(&mut self) {
        let state = self.extensions.expect_supervision_mut();
        let healing = &mut state.healing;
        healing.rules = self.active_policies.policies.heal.build();
        healing.canary = None;
        if !healing.rules.is_empty() {
            healing.metrics.get_or_insert_default();
        }
        for node in std::mem::take(&mut healing.ejected) {
            self.control_plane.readmit_worker(node, self.routes, self.stats, self.timeline);
        }
        self.extensions.expect_supervision_mut().healing.arm_timer(self.timeline);
    }

    #[inline(never)]
    pub fn signal_healers(&mut self, signal: Signal, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        if self.extensions.supervision().is_none_or(|state| state.healing.rules.is_empty()) {
            return;
        }

        let now = self.timeline.now;
        let mut loads = Vec::new();
        if signal == Signal::Due {
            self.extensions.expect_supervision_mut().healing.timer = None;
            // Read the loads from the leader's dispatcher, which is also the one shown in views.
            loads.extend(
                self.control_plane.shown_dispatcher().nodes.iter().filter(|node| node.up).map(
                    |node| {
                        (
                            node.id,
                            self.control_plane
                                .routed_load(node.id, self.setup)
                                .unwrap_or(node.active),
                        )
                    },
                ),
            );
        }

        let nodes = self.workers.len() - self.workers.removed_count;
        for index in 0..self.extensions.expect_supervision_mut().healing.rules.len() {
            let (policy_index, ref mut rule) =
                self.extensions.expect_supervision_mut().healing.rules[index];
            let mut cx = heal::Context { now, nodes, loads: &loads, remedies: Vec::new() };
            if signal != Signal::Due || rule.next().is_some_and(|due| due <= now) {
                rule.on(&mut cx, signal);
            }

            for remedy in cx.remedies {
                let site =
                    self.control_plane.serving_control().map_or(Site::Gateway, Site::Control);
                let event_seq = self.timeline.emit_resilience_event(
                    sink,
                    site,
                    cause,
                    ResilienceEvent::Healed { heal: policy_index, remedy },
                );
                if let Remedy::Return { node } = remedy {
                    self.control_plane.readmit_worker(node, self.routes, self.stats, self.timeline);
                }
                self.extensions.expect_supervision_mut().start_remedy(
                    remedy,
                    event_seq,
                    self.control_plane,
                    self.tasks,
                    self.timeline,
                );
            }
        }

        self.extensions.expect_supervision_mut().healing.arm_timer(self.timeline);
    }

    /// Signals the outcome of `task` to the healing rules, if the task has a worker.
    pub fn signal_outcome_to_healing_rules(
        &mut self,
        task: TaskId,
        ok: bool,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if !self.extensions.supervision().is_some_and(|state| state.healing.has_rules()) {
            return;
        }
        let Some(((node, _), response_time)) = self
            .extensions
            .expect_requests_mut()
            .last_host(task, self.control_plane.ledger(), self.tasks)
            .zip(self.tasks.response_time(task, self.timeline.now))
        else {
            return;
        };

        let Choice { set, candidate } = self
            .control_plane
            .current_router()
            .choice_for(task)
            .unwrap_or(Choice { set: 0, candidate: node });
        let state = self.extensions.expect_supervision_mut();
        let canary = self.tasks.flags.get(&task).is_some_and(|flags| flags.canary);
        if canary && let Some(trial) = &mut state.healing.canary {
            trial.balancer.for_set(set).finished(
                self.timeline.now,
                candidate,
                task,
                Some(response_time),
            );
        }

        self.signal_healers(Signal::Answer { node, ok, took: response_time, canary }, cause, sink);
    }

    pub fn on_task_lost(&mut self, task: TaskId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        if self.tasks.get(task).is_some_and(|task| task.first_run.is_some())
            && let Some(flags) = self.tasks.flags_mut(task)
        {
            flags.worker_losses += 1;
            let times = flags.worker_losses;
            self.signal_healers(Signal::Lost { task, times }, cause, sink);
        }
    }

    /// Offers a new balancer to the healing rules for a canary trial. Returns `false` if no rule
    /// starts one.
    pub fn try_canary(&mut self, policy: &BalancePolicy, sink: &mut AnySink<'_>) -> bool {
        let mut policy = policy.clone();
        crate::world::scripts::pass_names_to_script(
            &mut policy,
            &self.setup.classes,
            &self.setup.tenants,
        );
        self.extensions.expect_supervision_mut().healing.canary =
            Some(Canary { balancer: Balancers::new(&policy), percent: 0 });
        self.signal_healers(Signal::Change, None, sink);
        self.extensions
            .expect_supervision_mut()
            .healing
            .canary
            .take_if(|trial| trial.percent == 0)
            .is_none()
    }
}
