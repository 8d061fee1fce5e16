//! The active policies, as workers and dispatchers (the schedulers of control nodes) query them.
//!
//! Only the queues hold waiting tasks. A built-in discipline's time slices and context-switch cost
//! do not depend on those tasks, so all callers can share the one empty instance here.

use crate::ledger::Command;
use crate::world::World;
use crate::world::clients::source::Tasks;
use crate::world::control::plane::ControlPlane;
use crate::world::scheduler::dispatch::Queueing;
use crate::world::setup::{Setup, TierSetup};
use crate::world::workers::server::{Server, ServerId};
use crate::world::workers::table::Workers;
use switchyard_base::builtin_policy;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::TimerId;
use switchyard_base::ids::{NodeId, ReplicaId, Seq};
use switchyard_base::order::sort_by_key;
use switchyard_base::rng::Rng;
use switchyard_policies::balance::BalancePolicy;
use switchyard_policies::place::PlacePolicy;
use switchyard_policies::predict::PredictPolicy;
use switchyard_policies::queue::{EnqueueReason, Item, QueueDiscipline, QueuePolicy};
use switchyard_scenario::{Binding, Detect, Policies};
use switchyard_trace::trace::{AnySink, EventKind, PolicyFamily, Rule, Site};

/// The rule of first come, first served, which is the first discipline of the table.
pub(in crate::world) const FCFS_RULE: Rule = Rule::Queue(0);

#[derive(Clone)]
pub(in crate::world) struct ActivePolicies {
    pub policies: Policies,
    /// The policies chosen during the run, indexed by the `choice` number that the ledger (the
    /// control plane's replicated state) records.
    pub choices: Vec<PolicyChoice>,
    /// The interval between a worker's heartbeats, if workers send any.
    pub heartbeat: Option<Duration>,
    /// An instance of the active queue discipline. Invariant: it is empty.
    pub discipline: Box<dyn QueueDiscipline>,
    /// Whether the discipline schedules by CPU bursts. It is cached because every enqueue needs it.
    pub uses_cpu_bursts: bool,
    /// The cost of a context switch under the active discipline.
    pub context_switch_cost: Duration,
    /// The scenario's cost of a context switch.
    default_switch_cost: Duration,
}

impl ActivePolicies {
    pub fn new(policies: &Policies, default_switch: Duration) -> Self {
        let heartbeat = policies.detect.as_ref().map(|detect| detect.heartbeat);
        let discipline = policies.queue.build();
        Self {
            policies: policies.clone(),
            choices: Vec::new(),
            heartbeat,
            uses_cpu_bursts: discipline.tracks_bursts(),
            context_switch_cost: switch_cost(&*discipline, default_switch),
            discipline,
            default_switch_cost: default_switch,
        }
    }

    #[inline]
    pub fn is_late_binding(&self) -> bool {
        self.policies.binding == Binding::Late
    }

    /// Returns the discipline that sets the time slices under late binding. For a script that is
    /// the leader's own queue, because `quantum` may read its state.
    #[inline]
    pub fn central_discipline<'a>(
        &'a self,
        control_plane: &'a ControlPlane,
    ) -> &'a dyn QueueDiscipline {
        if self.policies.queue.script().is_some()
            && let Some(control) = control_plane.serving_control()
        {
            return &*control_plane.dispatcher(control).central_queue;
        }
        &*self.discipline
    }

    /// Returns the cost of a context switch under the discipline of a tier.
    pub fn switch_cost_under(&self, discipline: &dyn QueueDiscipline) -> Duration {
        switch_cost(discipline, self.default_switch_cost)
    }

    /// Returns the rule by which the queue of `server` decides.
    #[inline]
    pub fn rule_of(&self, server: &Server) -> Rule {
        server.fixed_rule.unwrap_or_else(|| Rule::Queue(self.policies.queue.index() as u8))
    }

    /// Returns whether the servers of `tier`, or those of no tier, use processor sharing.
    pub fn shares_processors(&self, tier: Option<&TierSetup>) -> bool {
        match tier {
            Some(TierSetup { threads: Some(_), .. }) => true,
            Some(TierSetup { queue: Some(policy), .. }) => policy.build().shares(),
            _ => self.discipline.shares(),
        }
    }

    pub fn heartbeat_policy(&self) -> Option<&Detect> {
        self.policies.detect.as_ref()
    }

    pub fn set_queue(&mut self, policy: &QueuePolicy) {
        self.policies.queue = policy.clone();
        self.discipline = policy.build();
        self.context_switch_cost = self.switch_cost_under(&*self.discipline);
        self.uses_cpu_bursts = self.discipline.tracks_bursts();
    }

    /// Builds the queue of a server: that of its `tier`, or else the active discipline, or FCFS
    /// under late binding, where tasks wait centrally. `stream` selects its random stream.
    pub fn build_local_queue(
        &self,
        ServerId { node, slot }: ServerId,
        tier: Option<usize>,
        boot_count: u32,
        stream: usize,
        setup: &Setup,
    ) -> Box<dyn QueueDiscipline> {
        let policy = tier
            .and_then(|tier| local_policy(&setup.tiers[tier]))
            .or_else(|| self.is_late_binding().then(fcfs));
        // The first replica or tier on a node uses the same random stream as the node itself.
        let replica =
            if (2..u16::MAX).contains(&slot) { format!("/{slot}") } else { String::new() };
        let name = format!("queue/{node}/{boot_count}/{stream}{replica}");
        let mut queue = build_queue(
            policy.as_ref().unwrap_or(&self.policies.queue),
            Rng::stream(setup.seed, &name),
        );
        queue.set_local();
        queue
    }

    /// Returns whether the workers monitor each other with a membership protocol.
    pub fn uses_membership_protocol(&self) -> bool {
        self.policies.detector.is_some() && self.heartbeat.is_none()
    }
}

/// Returns the discipline of the replicas of `tier`, unless they follow the active one.
pub(in crate::world) fn local_policy(tier: &TierSetup) -> Option<QueuePolicy> {
    if tier.has_shared_queue { Some(fcfs()) } else { tier.queue.clone() }
}

fn fcfs() -> QueuePolicy {
    builtin_policy!(QueuePolicy, "fcfs")
}

/// Returns the discipline's own cost of a context switch, or else `default`.
fn switch_cost(discipline: &dyn QueueDiscipline, default: Duration) -> Duration {
    Some(discipline.context_switch()).filter(|cost| !cost.is_zero()).unwrap_or(default)
}

/// Makes a queue with its own random stream.
pub(in crate::world) fn build_queue(policy: &QueuePolicy, rng: Rng) -> Box<dyn QueueDiscipline> {
    let mut queue = policy.build();
    queue.set_chance(rng);
    queue
}

/// A policy that an input chose during the run. The ledger refers to it by its index in
/// `ActivePolicies::choices`.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::world) enum PolicyChoice {
    Queue(QueuePolicy),
    Balance(BalancePolicy),
    Place(PlacePolicy),
    Predict(PredictPolicy),
}

impl PolicyChoice {
    fn family(&self) -> PolicyFamily {
        match self {
            Self::Queue(_) => PolicyFamily::Queue,
            Self::Balance(_) => PolicyFamily::Balance,
            Self::Place(_) => PolicyFamily::Place,
            Self::Predict(_) => PolicyFamily::Predict,
        }
    }
}

impl World {
    /// Proposes the policy change of an input.
    pub(in crate::world) fn propose_policy(
        &mut self,
        mut choice: PolicyChoice,
        sink: &mut AnySink<'_>,
    ) {
        choice.pass_names_to_script(&self.setup.classes, &self.setup.tenants);
        let family = choice.family();
        let number = self.active_policies.choices.len() as u16;
        self.active_policies.choices.push(choice);
        self.propose_for_input(Command::SetPolicy { family, choice: number }, None, sink);
    }

    /// Applies a recorded policy change to the active policies and the workers. Returns the emitted
    /// event.
    pub(in crate::world) fn apply_policy_change(
        &mut self,
        control: ReplicaId,
        family: PolicyFamily,
        choice: u16,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        let choice = self.active_policies.choices.get(choice as usize).cloned()?;
        let index = match &choice {
            PolicyChoice::Queue(policy) => policy.index() as u8,
            PolicyChoice::Balance(policy) => policy.index() as u8,
            PolicyChoice::Place(policy) => policy.index() as u8,
            PolicyChoice::Predict(policy) => policy.index() as u8,
        };
        let cause = self.timeline.emit(
            sink,
            Site::Control(control),
            cause,
            EventKind::PolicyChanged { family, index },
        );
        match choice {
            PolicyChoice::Balance(policy) => self.active_policies.policies.balance = policy,
            PolicyChoice::Place(policy) => self.active_policies.policies.place = policy,
            PolicyChoice::Predict(policy) => self.active_policies.policies.predict = policy,
            PolicyChoice::Queue(policy) => self.switch_queue_discipline(&policy, sink),
        }
        cause
    }

    /// Switches all servers to a new queue discipline, except those of tiers with their own. A
    /// switch to or from processor sharing preempts all running tasks.
    fn switch_queue_discipline(&mut self, policy: &QueuePolicy, sink: &mut AnySink<'_>) {
        let rule = Rule::Queue(policy.index() as u8);
        self.active_policies.set_queue(policy);
        self.tasks.clear_queue_state();
        let stream = self.active_policies.choices.len();
        for worker in self.workers.iter_mut() {
            worker.queue_rng_stream = stream;
        }

        let servers: Vec<_> = (0..self.workers.len() as u16)
            .flat_map(|node| self.workers.server_ids(NodeId(node)))
            .collect();
        for id in servers {
            let tier = self.workers[id].tier;
            let tier_setup = tier.map(|tier| &self.setup.tiers[tier]);
            if tier_setup.is_some_and(|tier| tier.queue.is_some()) {
                continue;
            }

            let is_sharing = self.active_policies.shares_processors(tier_setup);
            if is_sharing != self.workers[id].processor_share.is_some() {
                self.workers.release_held_cores(
                    id,
                    &mut self.control_plane,
                    &mut self.routes,
                    &self.tasks,
                    &mut self.timeline,
                );
                self.preempt_all(id, rule, sink);
                self.workers[id].set_sharing(is_sharing, self.timeline.now);
            }

            if !self.active_policies.is_late_binding() && self.workers[id].fixed_rule.is_none() {
                let queue = self.workers.build_server_queue(
                    id,
                    tier,
                    self.workers[id.node].boot_count,
                    &self.active_policies,
                    &self.setup,
                );
                move_queue(&mut self.workers[id].queue, queue, &self.tasks, self.timeline.now);
                self.workers[id].clear_discipline_state();
                // Restart the timer of a feedback queue's periodic priority boost.
                self.timeline
                    .event_queue
                    .cancel(std::mem::replace(&mut self.workers[id].reorder_timer, TimerId::NONE));
                self.workers.schedule_boost(id, &mut self.timeline);
            }

            self.workers.restart_slices(
                id,
                &self.batch_jobs,
                &self.active_policies,
                &mut self.timeline,
            );
            self.workers.request_scheduling(id.node);
        }
    }
}

impl Queueing<'_> {
    /// Applies a recorded policy change to the dispatcher of `control`.
    pub fn apply_policy_to_dispatcher(
        &mut self,
        control: ReplicaId,
        family: PolicyFamily,
        choice: u16,
    ) {
        let graph_info = self.setup.task_graph_info();
        let is_replicated = self.control_plane.is_replicated();
        let dispatcher = self.control_plane.dispatcher_mut(control);
        let tracked_all = dispatcher.tracks_all;

        match self.active_policies.choices.get(choice as usize) {
            Some(PolicyChoice::Place(policy)) => dispatcher.set_placer(policy, graph_info),
            Some(PolicyChoice::Balance(policy)) => dispatcher.set_balancer(policy),
            Some(PolicyChoice::Queue(policy)) => {
                let name = format!("queue/{is_replicated}/{choice}");
                let rng = Rng::stream(self.setup.seed, &name);
                self.timeline
                    .event_queue
                    .cancel(std::mem::replace(&mut dispatcher.reorder_timer, TimerId::NONE));
                dispatcher.set_queue(policy, rng, self.tasks, self.timeline.now);
                dispatcher.queue_choice = Some(choice);
                self.control_plane
                    .dispatcher_mut(control)
                    .schedule_central_boost(control, self.timeline);
            }
            Some(PolicyChoice::Predict(policy)) => dispatcher.set_predictor(policy),
            None => {}
        }

        if family == PolicyFamily::Queue
            || self.control_plane.dispatcher(control).tracks_all != tracked_all
        {
            self.rebuild_dispatched_list(control);
        }
    }
}

impl Workers {
    /// Returns the discipline that governs a server's running tasks: its local queue, or the active
    /// discipline under late binding.
    #[inline]
    pub fn discipline_of<'a>(
        &'a self,
        id: ServerId,
        active_policies: &'a ActivePolicies,
    ) -> &'a dyn QueueDiscipline {
        if active_policies.is_late_binding() {
            &*active_policies.discipline
        } else {
            &*self[id].queue
        }
    }

    /// Builds the queue of a server on an existing worker.
    pub fn build_server_queue(
        &self,
        id: ServerId,
        tier: Option<usize>,
        boot_count: u32,
        active_policies: &ActivePolicies,
        setup: &Setup,
    ) -> Box<dyn QueueDiscipline> {
        let stream = self[id.node].queue_rng_stream;
        active_policies.build_local_queue(id, tier, boot_count, stream, setup)
    }
}

/// Replaces the queue `from` with `to`, moving all waiting tasks in the order in which they were
/// enqueued.
pub(in crate::world) fn move_queue(
    from: &mut Box<dyn QueueDiscipline>,
    to: Box<dyn QueueDiscipline>,
    tasks: &Tasks,
    now: Time,
) {
    let mut items: Vec<Item> = Vec::with_capacity(from.len());
    from.for_each(&mut |item| items.push(*item));
    sort_by_key(&mut items, |item| (item.queued.0, item.task.0));
    *from = to;
    for item in items {
        // `mark` is the old discipline's private state for the task.
        let mut item = Item { mark: 0, ..item };
        if let Some(task) = tasks.get(item.task) {
            from.set_busy_time(&mut item, task.busy_time);
        }
        from.enqueue(now, item, EnqueueReason::Arrived);
    }
}
