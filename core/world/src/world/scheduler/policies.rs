//! The active policies, as workers and dispatchers query them.
//!
//! Which tasks wait is known to queues alone; what a discipline says of slices and switches depends on nothing that
//! waits, so all callers may share the one empty copy here.

use crate::ledger::Command;
use crate::world::World;
use crate::world::scheduler::dispatch::move_queue;
use crate::world::workers::server::ServerId;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{NodeId, ReplicaId, Seq};
use switchyard_base::pending::TimerId;
use switchyard_base::rng::Rng;
use switchyard_policies::balance::BalancePolicy;
use switchyard_policies::place::PlacePolicy;
use switchyard_policies::predict::PredictPolicy;
use switchyard_policies::queue::{QueueDiscipline, QueuePolicy};
use switchyard_scenario::{Binding, Detect, Policies};
use switchyard_trace::trace::{AnySink, EventKind, PolicyFamily, Rule, Site};

pub(in crate::world) struct ActivePolicies {
    pub policies: Policies,
    /// How often workers send heartbeats, if they do.
    pub heartbeat: Option<Duration>,
    /// The queue discipline in force. Invariant: nothing waits in it.
    pub discipline: Box<dyn QueueDiscipline>,
    /// Whether it goes by CPU bursts; asked at every enqueue.
    pub notes_bursts: bool,
    /// The scenario's cost of a context switch.
    default_switch: Duration,
}

impl Clone for ActivePolicies {
    fn clone(&self) -> Self {
        Self { policies: self.policies.clone(), discipline: self.discipline.boxed_clone(), ..*self }
    }
}

impl ActivePolicies {
    pub fn new(policies: &Policies, default_switch: Duration) -> Self {
        let heartbeat = policies.detect.as_ref().map(|detect| detect.heartbeat);
        let discipline = policies.queue.build();
        Self {
            policies: policies.clone(),
            heartbeat,
            notes_bursts: discipline.notes_bursts(),
            discipline,
            default_switch,
        }
    }

    #[inline]
    pub fn is_late_binding(&self) -> bool {
        self.policies.binding == Binding::Late
    }

    /// The cost of a context switch: the discipline's own, or else the scenario's.
    #[inline]
    pub fn context_switch(&self) -> Duration {
        Some(self.discipline.context_switch()).filter(|own| !own.is_zero()).unwrap_or(self.default_switch)
    }

    pub fn detect_policy(&self) -> Option<&Detect> {
        self.policies.detect.as_ref()
    }

    pub fn set_queue(&mut self, policy: &QueuePolicy) {
        self.policies.queue = policy.clone();
        self.discipline = policy.build();
        self.notes_bursts = self.discipline.notes_bursts();
    }
}

/// Makes a queue with its own random stream.
pub(in crate::world) fn build_queue(policy: &QueuePolicy, chance: Rng) -> Box<dyn QueueDiscipline> {
    let mut queue = policy.build();
    queue.set_chance(chance);
    queue
}

/// A policy that an input chose during the run. The ledger knows it by its number.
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
    /// The queue of a server: the discipline in force, or a plain one where tasks wait at the control plane.
    pub(in crate::world) fn local_queue(
        &self,
        ServerId { node, slot }: ServerId,
        boot: u32,
        stream: usize,
    ) -> Box<dyn QueueDiscipline> {
        if self.active_policies.is_late_binding() {
            return QueuePolicy::new("fcfs").expect("the table has fcfs").build();
        }
        // A replica that is alone on its node draws what the node would.
        let replica = if slot > 1 { format!("/{slot}") } else { String::new() };
        let name = format!("queue/{node}/{boot}/{stream}{replica}");
        let mut queue = build_queue(&self.active_policies.policies.queue, Rng::stream(self.setup.seed, &name));
        queue.set_local();
        queue
    }

    /// Proposes the policy change of an input.
    pub(in crate::world) fn propose_policy(&mut self, mut choice: PolicyChoice, sink: &mut AnySink<'_>) {
        choice.share_names(&self.setup.classes, &self.setup.tenants);
        let family = choice.family();
        let number = self.policy_choices.len() as u16;
        self.policy_choices.push(choice);
        self.propose_for_input(Command::SetPolicy { family, choice: number }, None, sink);
    }

    /// It is recorded that another policy is in force: the workers are told.
    pub(in crate::world) fn note_policy(
        &mut self,
        control: ReplicaId,
        family: PolicyFamily,
        choice: u16,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        let choice = self.policy_choices.get(choice as usize).cloned()?;
        let index = match &choice {
            PolicyChoice::Queue(policy) => policy.index() as u8,
            PolicyChoice::Balance(policy) => policy.index() as u8,
            PolicyChoice::Place(policy) => policy.index() as u8,
            PolicyChoice::Predict(policy) => policy.index() as u8,
        };
        let cause = self.emit(sink, Site::Control(control), cause, EventKind::PolicyChanged { family, index });
        match choice {
            PolicyChoice::Balance(policy) => self.active_policies.policies.balance = policy,
            PolicyChoice::Place(policy) => self.active_policies.policies.place = policy,
            PolicyChoice::Predict(policy) => self.active_policies.policies.set_predictor(policy),
            PolicyChoice::Queue(policy) => self.note_queue(&policy, sink),
        }
        cause
    }

    /// Another discipline is in force. Between one that shares processors and one that does not, whatever runs waits again.
    fn note_queue(&mut self, policy: &QueuePolicy, sink: &mut AnySink<'_>) {
        let shared = self.active_policies.discipline.shares();
        let rule = Rule::Queue(policy.index() as u8);
        self.active_policies.set_queue(policy);
        let shares = self.active_policies.discipline.shares();
        self.tasks.forget_marks();
        let stream = self.policy_choices.len();
        self.workers.iter_mut().for_each(|worker| worker.queue_stream = stream);
        let servers: Vec<_> = (0..self.workers.len() as u16).flat_map(|node| self.server_ids(NodeId(node))).collect();
        for id in servers {
            if shares != shared {
                self.preempt_all(id, rule, sink);
                self.workers[id].set_sharing(shares, self.now);
            }
            if !self.active_policies.is_late_binding() {
                let queue = self.local_queue(id, self.workers[id.node.index()].boot_count, stream);
                move_queue(&mut self.workers[id].queue, queue, self.now);
                self.workers[id].clear_discipline_state();
                self.event_queue.cancel(std::mem::replace(&mut self.workers[id].boost_timer, TimerId::NONE));
                self.schedule_boost(id);
            }
            self.restart_slices(id);
            self.request_scheduling(id.node);
        }
    }

    /// It is recorded that another policy is in force: the dispatcher goes by it.
    pub(in crate::world) fn follow_policy(&mut self, control: ReplicaId, family: PolicyFamily, choice: u16) {
        let outline = self.setup.task_graph_info();
        let dispatcher = &mut self.control_nodes[control.index()].dispatcher;
        match self.policy_choices.get(choice as usize) {
            Some(PolicyChoice::Place(policy)) => dispatcher.set_placer(policy, outline),
            Some(PolicyChoice::Balance(policy)) => dispatcher.set_balancer(policy),
            Some(PolicyChoice::Queue(policy)) => {
                let name = format!("queue/{}/{choice}", self.replicated_plane.is_some());
                let chance = Rng::stream(self.setup.seed, &name);
                self.event_queue.cancel(std::mem::replace(&mut dispatcher.boost_timer, TimerId::NONE));
                dispatcher.set_queue(policy, chance, self.now);
                self.schedule_central_boost(control);
            }
            Some(PolicyChoice::Predict(policy)) => dispatcher.predictor = policy.build(),
            None => {}
        }
        if family == PolicyFamily::Queue {
            self.track_dispatched(control);
        }
    }

    /// What rules the tasks that run on a server: its own queue, or with late binding the discipline in force.
    #[inline]
    pub(in crate::world) fn discipline_of(&self, id: ServerId) -> &dyn QueueDiscipline {
        if self.active_policies.is_late_binding() {
            &*self.active_policies.discipline
        } else {
            &*self.workers[id].queue
        }
    }
}
