//! The world: the discrete-event simulation. It has one clock, one network, clients, a control
//! plane with its ledger (the replicated state) and dispatcher, and workers.
//!
//! The world advances by steps. A step handles the earliest entry of the event queue or, once
//! nothing more is due at the current time, one decision of a dispatcher or a worker. Because
//! decisions come last, they see every event of the same instant: two tasks that arrive together
//! are both in the queue before the shorter one is chosen.
//!
//! [`World`] consists of parts, such as the timeline, the control plane, the workers and the
//! statistics. Each part owns its state, and its methods take a context or the other parts that
//! they need as parameters. A handler is a method of [`World`] if it coordinates many parts, sends
//! a message or proposes a command: without latency, the receiver runs during the call and may
//! change any part.
//!
//! Work that needs several parts but sends nothing belongs to a struct that borrows those parts:
//! `Routing`, `Queueing`, `TaskRunner`, `Transport`, `ReplicaHost` and `Supervisor` change them,
//! whereas `Sites`, `WaitExplainer` and `QueueViewer` only read them.
//!
//! | module | holds |
//! | --- | --- |
//! | `setup` | the immutable configuration of a run, shared by all clones |
//! | `timer` | the kinds of entries in the event queue, and their dispatch to handlers |
//! | `timeline` | the clock, the event queue, and the emission of events to the sink |
//! | `context` | the shared state that requests, supervision, containers, elasticity and batch jobs receive |
//! | `parts` | the entry points of the optional parts, which a small program may leave out |
//! | `decisions` | the candidates that explain the decision in progress |
//! | `change_log` | the changed rows of a table, for the lists that are derived from it |
//! | `statistics` | counters, latencies and processor usage |
//! | `warm_up` | the restart of the optional parts' measurements at the end of the warm-up |
//! | `clients` | task sources, and the gateway, which routes clients to the leader |
//! | `network` | links, reliable streams, datagrams |
//! | `control` | control nodes, the host of their consensus protocol, proposing and applying commands |
//! | `scheduler` | policies, dispatching, placement, failure detection |
//! | `containers` | services and their controller |
//! | `workers` | queues, running tasks, containers, reports |
//! | `faults` | fault injection and other inputs: scripted, interactive or random |
//! | `reseed` | reseeding, to sample different continuations of a run |
//! | `scripts` | metering of scripted policies, and the end of a run at their first error |
//! | `extensions` | the optional state of `requests`, `supervision` and `elastic`, and their shared hooks |
//! | `requests` | clients that wait and retry, calls between tiers, caches, admission control |
//! | `supervision` | failure detectors, self-healing, alerts, spares |
//! | `elastic` | autoscalers, node pools, the bill, shards and their migration |
//! | `batch` | jobs in stages, gangs, queues with guaranteed shares, checkpoints, speculative copies |
//! | `progress` | liveness: what each unfinished task waits for |
//! | `failover` | the time from a leader's failure to its successor |
//! | `view` | read models for the page and for reports |
//!
//! When the control plane is `none`, a proposed command is applied at once (`control::propose`). A
//! replicated control plane passes it through the log first: `control::effects` performs the
//! protocol's effects, `control::apply` applies committed entries to the ledger, and a command's
//! side effects happen on the node that applies it.

mod setup;
mod timer;
mod timeline;
mod context;
mod parts;
mod decisions;
mod change_log;
mod statistics;
mod warm_up;
mod clients;
mod network;
mod control;
mod scheduler;
mod containers;
mod workers;
mod faults;
mod reseed;
mod scripts;
mod extensions;
mod requests;
mod supervision;
mod elastic;
mod batch;
mod progress;
mod failover;
mod view;

pub use elastic::Sharding;
pub use network::cut_log::CutLog;
pub use parts::Parts;
pub use requests::SpanReplay;
pub use requests::{BegunCall, ClientGroupView};
pub use supervision::UnitState;
pub use view::log::ReplicaLog;

use crate::swarm;
use batch::{Batch, OptionalBatch};
use clients::dependencies::Dependencies;
use clients::keys::KeyTable;
use clients::source::{Sources, Tasks};
use containers::services::Services;
use context::context;
use control::plane::ControlPlane;
use extensions::Extensions;
use faults::schedule::Inputs;
use network::link::Network;
use requests::recording::SystemRecorder;
use scheduler::balancers::BalancerRngs;
use scheduler::dispatcher::Dispatcher;
use scheduler::job_pool::JobPool;
use scheduler::policies::ActivePolicies;
use scheduler::tiers::Routes;
use setup::Setup;
use statistics::Statistics;
use std::sync::Arc;
use switchyard_base::clock::Time;
use switchyard_base::event_queue::EventRank;
use switchyard_base::ids::{ReplicaId, Seq};
use switchyard_base::program::{IS_TRIMMED, unless_trimmed};
use switchyard_base::rng::Rng;
use switchyard_scenario::model::Model;
use switchyard_scenario::{Input, Problem, RunConfig, Scenario, Step};
use switchyard_text::Message;
use switchyard_trace::trace::{AnySink, Sink, Violation};
use timeline::Timeline;
use timer::Timer;
use workers::table::Workers;

/// The state of a whole simulated system. A clone continues exactly like the original.
///
/// ```
/// # mod switchyard {
/// #     pub use {switchyard_base::clock, switchyard_scenario as scenario};
/// #     pub use switchyard_world::world;
/// # }
/// use switchyard::{clock::Time, scenario::RunConfig, world::World};
///
/// let config = RunConfig::parse(
///     "{version: 1, nodes: [{name: cpu}], workload: [{tasks: [{work: 8s}, {work: 2s}]}]}",
/// )?;
/// let mut world = World::from_config(&config)?;
/// // The sink `()` ignores the events.
/// world.run("9s".parse()?, &mut ());
/// assert_eq!(world.tally().completed, 1);
/// world.run(Time::NEVER, &mut ());
/// assert_eq!(world.metrics().all.wait.mean, 4.0);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
pub struct World {
    setup: Arc<Setup>,
    /// The entry points of the optional parts that the constructor supplied.
    parts: Parts,
    timeline: Timeline,
    /// The scheduled inputs, such as faults and policy changes.
    inputs: Inputs,
    sources: Sources,
    tasks: Tasks,
    dependencies: Dependencies,
    job_pool: Option<JobPool>,
    /// The tasks' routing keys, and the node that last served each.
    keys: KeyTable,
    active_policies: ActivePolicies,
    /// The members and the shared queues of the tiers.
    routes: Routes,
    control_plane: ControlPlane,
    network: Network,
    workers: Workers,
    containers: Services,
    extensions: Extensions,
    batch_jobs: OptionalBatch,
    /// The state for metering scripted policies (counting their operations); `None` in a run
    /// without them.
    scripts: Option<Box<scripts::Scripts>>,
    stats: Statistics,
    /// The recorder of the system's history, after [`World::record_system`].
    recorder: Option<Box<SystemRecorder>>,
}

// A derived `clone` is inline, so each crate that copies a world would get its own 40 kB of wasm.
impl Clone for World {
    #[inline(never)]
    fn clone(&self) -> Self {
        Self {
            setup: self.setup.clone(),
            parts: self.parts,
            timeline: self.timeline.clone(),
            inputs: self.inputs.clone(),
            sources: self.sources.clone(),
            tasks: self.tasks.clone(),
            dependencies: self.dependencies.clone(),
            job_pool: unless_trimmed(self.job_pool.as_ref()).cloned(),
            keys: self.keys.clone(),
            active_policies: self.active_policies.clone(),
            routes: self.routes.clone(),
            control_plane: self.control_plane.clone(),
            network: self.network.clone(),
            workers: self.workers.clone(),
            containers: self.containers.clone(),
            extensions: if IS_TRIMMED { Extensions::default() } else { self.extensions.clone() },
            batch_jobs: self.batch_jobs.clone(),
            scripts: unless_trimmed(self.scripts.as_ref()).cloned(),
            stats: self.stats.clone(),
            recorder: unless_trimmed(self.recorder.as_ref()).cloned(),
        }
    }
}

fn problem_without_path(message: Message) -> Problem {
    Problem { path: String::new(), message }
}

impl World {
    /// Creates the initial world of `scenario`.
    ///
    /// # Errors
    /// Returns an error if the scenario is invalid. The error describes the first problem and gives
    /// its path.
    pub fn new(scenario: &Scenario) -> Result<Self, Problem> {
        scenario.check()?;
        Self::from_checked_model(&Model::new(scenario), Parts::of_program())
    }

    /// Creates the initial world of a scenario that was read from a text.
    ///
    /// # Errors
    /// Returns an error if an edit has made the scenario invalid, as [`World::new`] does.
    pub fn from_config(config: &RunConfig) -> Result<Self, Problem> {
        Self::new(config)
    }

    /// Creates a world that has only the given optional `parts`. The caller must have checked the
    /// model's scenario.
    ///
    /// # Errors
    /// Returns an error if the scenario, its script or its random faults need a missing part.
    #[doc(hidden)]
    pub fn from_checked_model(model: &Model<'_>, parts: Parts) -> Result<Self, Problem> {
        Self::build(model, parts, model.seed).map_err(problem_without_path)
    }

    /// Creates a world with the same tasks as [`World::new`], but adds `seed_offset` to the seed of
    /// all other random draws: latencies, elections, ties and faults.
    ///
    /// # Errors
    /// Returns an error if the scenario is invalid, as [`World::new`] does.
    pub fn with_seed_offset(scenario: &Scenario, seed_offset: u64) -> Result<Self, Problem> {
        scenario.check()?;
        let reseeded =
            Scenario { seed: scenario.seed.wrapping_add(seed_offset), ..scenario.clone() };
        let model = Model::new(&reseeded);
        Self::build(&model, Parts::of_program(), scenario.seed).map_err(problem_without_path)
    }

    /// Disables fencing, so that reports of outdated attempts are accepted from now on. Used to
    /// test that the checker notices.
    #[doc(hidden)]
    pub fn disable_fencing(&mut self) {
        self.control_plane.edit_ledgers(&|ledger| ledger.disable_fencing());
    }

    /// Builds the initial world. `task_seed` seeds the tasks, and the model's seed seeds everything
    /// else.
    fn build(model: &Model<'_>, parts: Parts, task_seed: u64) -> Result<Self, Message> {
        let setup = Setup::new(model)?;
        let dispatcher = Dispatcher::new(
            &setup.policies,
            setup.task_graph_info(),
            BalancerRngs::new(Rng::stream(model.seed, "balance"), setup.classes.len()),
            Rng::stream(model.seed, "queue"),
        );

        let mut world = Self {
            timeline: Timeline::default(),
            inputs: Inputs::new(model.script.len()),
            sources: Sources::new(&setup, task_seed)?,
            tasks: Tasks::default(),
            dependencies: Dependencies::new(&setup),
            job_pool: model
                .multiprogramming
                .map(|settings| JobPool::new(settings, model.queue().value)),
            keys: KeyTable::new(&setup.keys),
            active_policies: ActivePolicies::new(&setup.policies, model.context_switch),
            routes: Routes::default(),
            control_plane: ControlPlane::standalone(dispatcher),
            network: Network::new(&model.network, model.is_replicated(), model.seed)?,
            workers: Workers::new(&setup),
            containers: Services::new(model)?,
            extensions: Extensions::default(),
            batch_jobs: OptionalBatch::default(),
            scripts: model.has_script().then(Box::default),
            stats: Statistics::new(&setup),
            recorder: None,
            parts,
            setup: Arc::new(setup),
        };

        for spec in &model.nodes {
            for copy in 0..spec.count {
                world.add_worker(spec, copy)?;
            }
        }
        world.routes.group_tiers(model, &world.workers, &world.setup);
        if !world.containers.is_empty() {
            (parts.require_containers()?.init)(&mut world);
        }
        if model.is_elastic() || model.served_classes().next().is_some() {
            (parts.require_elasticity()?.init)(&mut world, model);
        }
        if let Some(control) = &model.control {
            world.init_control_nodes(control, model);
        }
        world.routes.init_routes(&world.extensions, &mut context!(world));

        // A scenario is supervised if it has a detector policy, healing rules, alarms or
        // redundancy.
        if world.setup.has_clients || model.is_supervised() {
            (parts.require_resilience()?.init)(&mut world, model, task_seed)?;
        }
        // Shards avoid the spares, which supervision has just chosen.
        if model.data.is_some() {
            (parts.require_elasticity()?.place_shards)(&mut world);
        }
        if let Some(batch) = &model.batch {
            (parts.require_batch()?.init)(&mut world, batch, task_seed)?;
        }

        world.sources.start(&world.setup, &mut world.timeline);
        for step in &model.script {
            world.schedule(step.clone());
        }
        world.schedule_random_faults(model);

        for step in &world.inputs.script {
            parts.check_input(&step.input)?;
        }
        Ok(world)
    }

    /// Schedules the random faults. They count as scripted, not as the user's inputs.
    fn schedule_random_faults(&mut self, model: &Model<'_>) {
        let controls: Vec<_> = self
            .control_plane
            .nodes
            .iter()
            .filter_map(|node| Some(node.replica.as_ref()?.name.to_string()))
            .collect();
        let workers: Vec<_> = self.workers.iter().map(|worker| worker.name.to_string()).collect();
        for step in swarm::random_fault_steps(model, &controls, &workers) {
            self.schedule(step);
        }
        let scripted = self.inputs.script.len();
        if let Some(setup) = Arc::get_mut(&mut self.setup) {
            setup.script_steps = scripted;
        }
    }

    /// Returns the first safety violation, if there was one.
    pub fn violation(&self) -> Option<Violation> {
        self.stats.violation
    }

    /// Returns the links that each event so far has cut.
    #[doc(hidden)]
    pub fn cut_log(&self) -> &CutLog {
        &self.network.cut_log
    }

    /// Returns the current simulated time.
    pub fn now(&self) -> Time {
        self.timeline.now
    }

    /// Returns the sequence number of the next event.
    pub fn next_seq(&self) -> Seq {
        self.timeline.next_seq
    }

    /// Returns the number of steps taken. The operations of scripted policies count as steps.
    pub fn steps(&self) -> u64 {
        self.timeline.steps
    }

    /// Returns the end time of the run, or [`Time::NEVER`] if the scenario sets none.
    pub fn end_time(&self) -> Time {
        self.setup.until
    }

    /// Schedules an input at `step.at`, or at the current time if that is in the past.
    pub fn schedule(&mut self, step: Step) {
        self.inputs.skipped_quiescence = false;
        if self.scripts.is_none() && step.input.has_script() {
            self.scripts = Some(Box::default());
        }
        self.timeline.event_queue.push(
            step.at.max(self.timeline.now),
            EventRank::Input,
            Timer::ScriptStep(self.inputs.script.len() as u32),
        );
        self.inputs.script.push(step);
    }

    /// Returns the number of inputs added by [`World::schedule`] beyond those of the scenario's
    /// script.
    pub fn added_input_count(&self) -> usize {
        self.inputs.script.len() - self.setup.script_steps
    }

    /// Sets whether the caller will schedule another input later. This makes a run that receives
    /// its inputs one by one identical to a run that has them all in its script.
    pub fn set_expects_input(&mut self, expects_input: bool) {
        self.inputs.expects_input = expects_input;
    }

    /// Returns whether only heartbeats are left unless an input arrives, or whether the run has
    /// continued only because an input is expected. Events after that point are meaningless if no
    /// input comes.
    pub fn is_idle(&self) -> bool {
        self.inputs.skipped_quiescence || (!self.must_decide() && self.is_quiescent())
    }

    /// Returns the approximate size of a clone in bytes, based on the parts that grow with nodes,
    /// tasks and logs.
    pub fn size_bytes(&self) -> usize {
        const FIXED_BYTES: usize = 200_000;
        const WORKER_BYTES: usize = 2_048;
        const LOG_ENTRY_BYTES: usize = 96;
        const LEDGER_RECORD_BYTES: usize = 64;
        const TIMER_BYTES: usize = 48;

        let logs = self
            .control_plane
            .nodes
            .iter()
            .filter_map(|control| control.replica.as_deref())
            .map(control::node::Replica::log_len);
        let ledgers = (1 + self.control_plane.nodes.len())
            * self.tasks.len().min(crate::ledger::RETAINED_TASK_RECORDS)
            * LEDGER_RECORD_BYTES;

        FIXED_BYTES
            + self.workers.iter().map(|worker| 1 + worker.replicas.len()).sum::<usize>()
                * WORKER_BYTES
            + self.tasks.len() * size_of::<clients::source::Task>()
            + self.tasks.archive.size_bytes()
            + ledgers
            + self.control_plane.current_router().size_bytes()
            + self.extensions.size_bytes(self.workers.len())
            + self.batch_jobs.get().map_or(0, Batch::size_bytes)
            + logs.sum::<usize>() * LOG_ENTRY_BYTES
            + self.timeline.event_queue.len() * TIMER_BYTES
    }

    /// Returns the time of the next step, or `None` if nothing is left to happen before the end of
    /// the run.
    pub fn next_time(&mut self) -> Option<Time> {
        if self.script_fault().is_some() {
            return None;
        }
        if self.must_decide() {
            return Some(self.timeline.now);
        }
        let at = self.timeline.event_queue.peek()?;
        (at <= self.setup.until && !self.can_stop()).then_some(at)
    }

    /// Takes one step. Returns `false` if nothing is left to happen.
    pub fn step<S: Sink>(&mut self, sink: &mut S) -> bool {
        self.run_steps(self.setup.until, 1, &mut sink.as_any_sink()) == 1
    }

    /// Takes every step that is due at or before `until` or the end of the run, whichever is
    /// earlier, and advances the clock to that time. The clock stays at the last step if that time
    /// is [`Time::NEVER`] or a scripted policy has failed.
    pub fn run<S: Sink>(&mut self, until: Time, sink: &mut S) {
        self.run_with_step_limit(until, u64::MAX, sink);
    }

    /// Runs like [`World::run`], but takes at most `steps` steps. Returns whether it finished
    /// before reaching that limit.
    pub fn run_with_step_limit<S: Sink>(&mut self, until: Time, steps: u64, sink: &mut S) -> bool {
        let until = until.min(self.setup.until);
        if self.run_steps(until, steps, &mut sink.as_any_sink()) == steps {
            return false;
        }
        if until != Time::NEVER && self.script_fault().is_none() {
            self.timeline.now = self.timeline.now.max(until);
            self.end_warm_up_if_due(self.timeline.now);
        }
        true
    }

    fn run_steps(&mut self, until: Time, max_steps: u64, sink: &mut AnySink<'_>) -> u64 {
        if self.scripts.is_some() {
            return self.run_metered(until, max_steps, sink);
        }
        let start = self.timeline.steps;
        let end = self.timeline.steps.saturating_add(max_steps);
        while self.timeline.steps < end && self.step_until(until, sink) {}
        self.timeline.steps - start
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn step_until(&mut self, until: Time, sink: &mut AnySink<'_>) -> bool {
        let must_decide = self.must_decide();
        if !must_decide && self.deliver_next_message(until, sink) {
            return true;
        }

        let next = self.timeline.event_queue.peek();
        if must_decide && next != Some(self.timeline.now) {
            self.timeline.steps += 1;
            self.decide(sink);
            return true;
        }

        // A timer that is due now fires before any decision, even if it is only a periodic one.
        if next.is_none_or(|at| at > until) {
            return false;
        }
        if self.is_quiescent() && !must_decide {
            if !self.inputs.expects_input {
                return false;
            }
            self.inputs.skipped_quiescence = true;
        }

        self.timeline.steps += 1;
        let (at, timer) = self.timeline.event_queue.pop_peeked();
        debug_assert!(at >= self.timeline.now, "time goes forward");
        if at >= self.stats.next_usage_sample_at {
            self.sample_usage_and_outages(at);
        }
        self.timeline.now = at;
        self.on_timer(timer, sink);
        true
    }

    /// Takes the next step if it is only the arrival of a message, as most steps in a replicated
    /// system are. Returns whether it did. No decision may be pending.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn deliver_next_message(&mut self, until: Time, sink: &mut AnySink<'_>) -> bool {
        let queue = &self.timeline.event_queue;
        let Some(at) = queue.peek_message() else { return false };
        let may_be_quiescent = queue.len() == self.timeline.periodic_timers;
        if at > until || at >= self.stats.next_usage_sample_at || may_be_quiescent {
            std::hint::cold_path();
            return false;
        }

        let timer = self.timeline.event_queue.pop_peeked_message();
        self.timeline.steps += 1;
        self.timeline.now = at;
        match timer {
            Timer::Packet(slot) => self.on_packet(slot, sink),
            Timer::Deliver(slot) => self.on_message_due(slot, sink),
            _ => unreachable!("only messages are in transit"),
        }
        true
    }

    #[inline]
    fn must_decide(&self) -> bool {
        self.workers.has_undecided() || self.control_plane.undecided_control().is_some()
    }

    #[inline]
    fn decide(&mut self, sink: &mut AnySink<'_>) {
        if let Some(control) = self.control_plane.undecided_control()
            && !self.awaits_replicas(control)
        {
            self.control_plane.dispatcher_mut(control).needs_decision = false;
            self.dispatch(control, sink);
            // Batch jobs are scheduled once the central queue has nothing more to decide.
            if self.batch_jobs.is_some() && !self.control_plane.dispatcher(control).needs_decision {
                (self.parts.expect_batch().schedule_jobs)(self, control, sink);
            }
            if self.control_plane.is_replicated() {
                // Drafts are commands that are not in the log yet.
                self.propose_drafts(control, sink);
            }
        } else if let Some(node) = self.workers.pop_undecided() {
            self.schedule_worker(node, sink);
        }
    }

    /// Returns whether the dispatcher must let the workers decide first. Otherwise the first
    /// service replica to start at an instant would get every request that is parked for lack of an
    /// eligible node.
    #[inline]
    fn awaits_replicas(&self, control: ReplicaId) -> bool {
        self.extensions.is_elastic()
            && self.workers.has_undecided()
            && !self.control_plane.dispatcher(control).parked.is_empty()
    }

    #[inline]
    fn can_stop(&self) -> bool {
        !self.inputs.expects_input && self.is_quiescent()
    }

    /// Returns whether only heartbeats are left and no failure is waiting to be detected.
    /// Replicated control nodes are never quiescent.
    #[inline]
    fn is_quiescent(&self) -> bool {
        self.timeline.event_queue.len() == self.timeline.periodic_timers
            && (self.timeline.periodic_timers == 0
                || self.control_plane.detector_is_accurate(
                    &self.network,
                    &self.workers,
                    &self.active_policies,
                ))
    }

    /// Checks whether `input` would be accepted now.
    ///
    /// # Errors
    /// Returns an error message with the reason if the input would be refused.
    pub fn validate_input(&self, input: &Input) -> Result<(), Message> {
        self.check_input(input)
    }
}
