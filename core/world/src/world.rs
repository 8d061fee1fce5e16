//! The world: the discrete-event simulation. It has one clock, one network, clients, a control
//! plane with its ledger and dispatcher, and workers.
//!
//! The world advances by steps. A step handles the earliest entry of the event queue or, once
//! nothing more is due at the current time, one decision of a dispatcher or a worker. Because
//! decisions come last, they see every event of the same instant: two tasks that arrive together
//! are both in the queue before the shorter one is chosen.
//!
//! Each part adds handlers to [`World`] in a folder of its own:
//!
//! | folder | holds |
//! | --- | --- |
//! | `setup` | the immutable configuration of a run, shared by all clones |
//! | `timer` | the kinds of entries in the event queue, and their dispatch to handlers |
//! | `events` | the emission of events to the sink |
//! | `clients` | task sources, and the gateway, which routes clients to the leader |
//! | `network` | links, reliable streams, datagrams |
//! | `control` | control nodes, the host of their consensus protocol, proposing and applying commands |
//! | `scheduler` | policies, dispatching, placement, failure detection |
//! | `containers` | services and their controller |
//! | `workers` | queues, running tasks, containers, reports |
//! | `faults` | fault injection and other inputs: scripted, interactive or random |
//! | `reseed` | reseeding, to sample different continuations of a run |
//! | `scripts` | metering of scripted policies, and the end of a run at their first error |
//! | `resilience` | clients that wait and retry, admission control, failure detectors, self-healing, alerts, spares |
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
mod events;
mod clients;
mod network;
mod control;
mod scheduler;
mod containers;
mod workers;
mod faults;
mod reseed;
mod scripts;
mod resilience;
mod elastic;
mod batch;
mod progress;
mod failover;
mod view;

pub use elastic::Sharding;
#[doc(hidden)]
pub use resilience::{ClientGroupView, UnitState};
pub use view::log::ReplicaLog;

use crate::stats::{ClassStats, Mean, Stopwatch, TailLatencies, TaskFlow, Usage};
use crate::swarm;
use clients::dependencies::Vertex;
use clients::keys::KeyTable;
use clients::source::{SourceState, Tasks};
use containers::services::Services;
use control::host::ReplicatedPlane;
use control::node::ControlNode;
use network::link::Network;
use scheduler::dispatch::Dispatcher;
use scheduler::explain::{PlacementDecision, RecentDecisions};
use scheduler::policies::{ActivePolicies, PolicyChoice};
use scheduler::route::{BalancerRngs, CandidateSet, Route};
use setup::Setup;
use std::sync::Arc;
use switchyard_base::clock::Time;
use switchyard_base::event_queue::{EventQueue, EventRank};
use switchyard_base::graph::Graph;
use switchyard_base::ids::{NodeId, ReplicaId, Seq};
use switchyard_base::rng::Rng;
use switchyard_consensus::Term;
use switchyard_scenario::{Additions, Input, Problem, RunConfig, Scenario, Step};
use switchyard_trace::trace::{AnySink, DecisionCandidate, Sink, Violation};
use timer::Timer;
use workers::worker::Worker;

/// Monotonic counters and timestamps of a run.
#[derive(Clone, Copy, Debug, Default)]
struct Counts {
    arrived: u64,
    submits_applied: u64,
    completed: u64,
    rejected: u64,
    requeued: u64,
    preempted: u64,
    slices_ended: u64,
    fenced: u64,
    keys_moved: u64,
    leaderships: u64,
    /// The most recent leader and its term.
    last_leadership: Option<(ReplicaId, Term)>,
    /// The number of times that a leader resumed serving in the same term.
    leadership_renewals: u64,
    stale_term_refusals: u64,
    stale_reads: u64,
    deadlines_missed: u64,
    violations: u64,
    cancelled: u64,
    /// The time during which there was a leader that was not paused.
    has_leader: Stopwatch,
    /// The part of `has_leader` during which the leader could commit.
    can_commit: Stopwatch,
    /// The time of the last input, or of the last change to workers or containers.
    last_change_at: Time,
    /// The time at which a worker last returned a task to the dispatcher.
    last_return_at: Time,
}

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
#[derive(Clone)]
pub struct World {
    setup: Arc<Setup>,
    now: Time,
    /// The sequence number of the next event.
    next_seq: Seq,
    steps: u64,
    event_queue: EventQueue<Timer>,
    /// The number of recurring timers in `event_queue`: heartbeats and their timeouts.
    periodic_timers: usize,
    /// Whether the caller may still schedule inputs beyond the script. If so, the run does not stop
    /// when it becomes idle.
    expects_input: bool,
    /// Whether the run would have stopped as idle if `expects_input` had not been set.
    skipped_quiescence: bool,
    script: Vec<Step>,
    skipped_steps: faults::skipped_steps::SkippedSteps,
    sources: Vec<SourceState>,
    tasks: Tasks,
    /// The progress of each task in the dependency graph. Empty if no task has dependencies.
    dependencies: Vec<Vertex>,
    keys: KeyTable,
    active_policies: ActivePolicies,
    /// The time until which each I/O device is busy.
    device_busy_until: std::collections::BTreeMap<String, Time>,
    /// The policies chosen during the run, indexed by the `choice` number that the ledger records.
    policy_choices: Vec<PolicyChoice>,
    /// The sets of candidates that load balancers have chosen among, indexed by set number.
    candidate_sets: Vec<CandidateSet>,
    /// The candidates of the last task that ran in a tier, kept for reuse. No decision depends on
    /// them.
    reusable_route: Option<Box<Route>>,
    /// The nodes of the control plane, indexed by ID; exactly one with the control plane `none`.
    control_nodes: Vec<ControlNode>,
    /// The additional state of a replicated control plane; `None` with the control plane `none`.
    replicated_plane: Option<Box<ReplicatedPlane>>,
    /// The state of the `resilience` and `elastic` modules; `None` in a run that uses neither.
    resilience: Option<Box<resilience::Resilience>>,
    /// The state of batch jobs; `None` in a run without jobs. Clones share it until one changes it.
    batch: Option<Arc<batch::Batch>>,
    /// The metering state of scripted policies; `None` in a run without them.
    scripts: Option<Box<scripts::Scripts>>,
    network: Network,
    services: Services,
    workers: Vec<Worker>,
    /// The workers in the order of their names.
    workers_by_name: Vec<NodeId>,
    /// The workers that have to decide what to run, in the order in which the need arose.
    undecided_workers: Vec<NodeId>,
    flow: TaskFlow,
    /// [`World::task_times`] at the end of the warm-up, once that is over.
    warm_up_times: Option<[f64; 3]>,
    usage: Usage,
    /// The next time at which a bucket of `usage` or a one-second interval of the client metrics
    /// ends.
    next_meter_reading: Time,
    latency_percentiles: TailLatencies,
    class_stats: Vec<ClassStats>,
    /// The number of completed tasks and the sum of their slowdowns in thousandths, indexed by
    /// tenant.
    tenant_slowdowns: Vec<(u64, u128)>,
    /// The mean absolute difference between predicted and actual work.
    prediction_error: Mean,
    counts: Counts,
    first_arrival: Option<Time>,
    last_completion: Time,
    /// The first safety violation.
    violation: Option<Violation>,
    /// The event that reported `violation`.
    violation_seq: Option<Seq>,
    /// The candidates of the decision in progress. Empty between steps.
    candidates: Vec<DecisionCandidate>,
    /// The data needed to explain the decision in progress, if it follows the kube-scheduler's
    /// rules. `None` between steps.
    decision: Option<PlacementDecision>,
    recent_decisions: RecentDecisions,
}

fn problem_without_path(message: String) -> Problem {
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
        Self::build(scenario, &Additions::default(), scenario.seed).map_err(problem_without_path)
    }

    /// Creates a world from a [`RunConfig`], which covers every key of a scenario file.
    ///
    /// # Errors
    /// Returns an error if the configuration is invalid, as [`World::new`] does.
    pub fn from_config(config: &RunConfig) -> Result<Self, Problem> {
        config.check()?;
        Self::build(&config.scenario, &config.additions, config.scenario.seed)
            .map_err(problem_without_path)
    }

    /// Creates a world with the same tasks as [`World::new`], but adds `seed_offset` to the seed of
    /// all other random draws: latencies, elections, ties and faults.
    ///
    /// # Errors
    /// Returns an error if the scenario is invalid, as [`World::new`] does.
    pub fn with_seed_offset(scenario: &Scenario, seed_offset: u64) -> Result<Self, Problem> {
        Self::from_config_with_seed_offset(&scenario.clone().into(), seed_offset)
    }

    /// The older name of [`Self::with_seed_offset`].
    pub fn by_chance(scenario: &Scenario, seed_offset: u64) -> Result<Self, Problem> {
        Self::with_seed_offset(scenario, seed_offset)
    }

    /// Creates a world from a [`RunConfig`], adding `seed_offset` to the seed of everything but the
    /// tasks.
    #[doc(hidden)]
    pub fn from_config_with_seed_offset(
        config: &RunConfig,
        seed_offset: u64,
    ) -> Result<Self, Problem> {
        config.check()?;
        let reseeded = Scenario {
            seed: config.scenario.seed.wrapping_add(seed_offset),
            ..config.scenario.clone()
        };
        Self::build(&reseeded, &config.additions, config.scenario.seed)
            .map_err(problem_without_path)
    }

    /// Disables fencing, so that reports of outdated attempts are accepted from now on. Used to
    /// test that the checker notices.
    #[doc(hidden)]
    pub fn disable_fencing(&mut self) {
        self.control_nodes.iter_mut().for_each(|control| control.ledger.disable_fencing());
        if let Some(plane) = &mut self.replicated_plane {
            plane.ledger.disable_fencing();
            Arc::make_mut(&mut plane.initial_ledger).disable_fencing();
        }
    }

    /// Builds the initial world. `task_seed` seeds the tasks, and `scenario.seed` seeds everything
    /// else.
    fn build(scenario: &Scenario, additions: &Additions, task_seed: u64) -> Result<Self, String> {
        let setup = Setup::new(scenario, additions)?;
        let mut world = Self {
            now: Time::ZERO,
            next_seq: Seq(0),
            steps: 0,
            event_queue: EventQueue::default(),
            periodic_timers: 0,
            expects_input: false,
            skipped_quiescence: false,
            script: Vec::new(),
            skipped_steps: faults::skipped_steps::SkippedSteps::new(scenario.script.len()),
            sources: SourceState::for_all_sources(&setup, task_seed)?,
            tasks: Tasks::default(),
            dependencies: vec![Vertex::default(); setup.graph.as_ref().map_or(0, Graph::len)],
            keys: KeyTable::new(&setup.keys),
            device_busy_until: Default::default(),
            active_policies: ActivePolicies::new(&setup.policies, additions.context_switch),
            policy_choices: Vec::new(),
            candidate_sets: vec![CandidateSet::default()],
            reusable_route: None,
            control_nodes: vec![ControlNode::standalone(Dispatcher::new(
                &setup.policies,
                setup.task_graph_info(),
                BalancerRngs::new(Rng::stream(scenario.seed, "balance"), setup.classes.len()),
                Rng::stream(scenario.seed, "queue"),
            ))],
            replicated_plane: None,
            resilience: None,
            batch: None,
            scripts: scenario.has_script().then(Box::default),
            network: Network::new(&scenario.network, scenario.is_replicated(), scenario.seed)?,
            services: Services::new(scenario)?,
            workers: Vec::new(),
            workers_by_name: Vec::new(),
            undecided_workers: Vec::new(),
            flow: TaskFlow::default(),
            warm_up_times: None,
            usage: Usage::default(),
            next_meter_reading: Time::ZERO,
            latency_percentiles: TailLatencies::default(),
            class_stats: vec![ClassStats::default(); setup.classes.len()],
            tenant_slowdowns: vec![(0, 0); setup.tenants.len()],
            prediction_error: Mean::default(),
            counts: Counts::default(),
            first_arrival: None,
            last_completion: Time::ZERO,
            violation: None,
            violation_seq: None,
            candidates: Vec::new(),
            decision: None,
            recent_decisions: RecentDecisions::default(),
            setup: Arc::new(setup),
        };
        for spec in &scenario.nodes {
            for copy in 0..spec.count {
                world.add_worker(spec, copy)?;
            }
        }
        world.init_services();
        if scenario.is_elastic() || additions.served_classes(scenario).next().is_some() {
            world.init_elastic(scenario, additions);
        }
        if let Some(control) = &scenario.control {
            world.init_control_nodes(control, scenario);
        }
        if scenario.has_clients() || scenario.is_supervised() {
            world.init_resilience(scenario, additions, task_seed)?;
        }
        if let Some(batch) = &scenario.batch {
            world.init_batch(batch, task_seed)?;
        }
        world.start_sources();
        for step in &scenario.script {
            world.schedule(step.clone());
        }
        world.schedule_random_faults(scenario);
        Ok(world)
    }

    /// Schedules the random faults. They count as scripted, not as the user's inputs.
    fn schedule_random_faults(&mut self, scenario: &Scenario) {
        let controls: Vec<_> = self
            .control_nodes
            .iter()
            .filter_map(|node| Some(node.replica.as_ref()?.name.to_string()))
            .collect();
        let workers: Vec<_> = self.workers.iter().map(|worker| worker.name.to_string()).collect();
        for step in swarm::random_fault_steps(scenario, &controls, &workers) {
            self.schedule(step);
        }
        let scripted = self.script.len();
        if let Some(setup) = Arc::get_mut(&mut self.setup) {
            setup.script_steps = scripted;
        }
    }

    /// Returns the first safety violation, if there was one.
    pub fn violation(&self) -> Option<Violation> {
        self.violation
    }

    /// The older name of [`Self::violation`].
    pub fn broken(&self) -> Option<Violation> {
        self.violation()
    }

    /// Returns the current simulated time.
    pub fn now(&self) -> Time {
        self.now
    }

    /// Returns the sequence number of the next event.
    pub fn next_seq(&self) -> Seq {
        self.next_seq
    }

    /// Returns the number of steps taken. The operations of scripted policies count as steps.
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// Returns the end time of the run, or [`Time::NEVER`] if the scenario sets none.
    pub fn end_time(&self) -> Time {
        self.setup.until
    }

    /// The older name of [`Self::end_time`].
    pub fn until(&self) -> Time {
        self.end_time()
    }

    /// Schedules an input at `step.at`, or at the current time if that is in the past.
    pub fn schedule(&mut self, step: Step) {
        self.skipped_quiescence = false;
        if self.scripts.is_none() && step.input.has_script() {
            self.scripts = Some(Box::default());
        }
        self.event_queue.push(
            step.at.max(self.now),
            EventRank::Input,
            Timer::ScriptStep(self.script.len() as u32),
        );
        self.script.push(step);
    }

    /// Returns the number of inputs added by [`World::schedule`] beyond those of the scenario's
    /// script.
    pub fn added_input_count(&self) -> usize {
        self.script.len() - self.setup.script_steps
    }

    /// The older name of [`Self::added_input_count`].
    pub fn scheduled(&self) -> usize {
        self.added_input_count()
    }

    /// Sets whether the caller will schedule another input later. This makes a run that receives
    /// its inputs one by one identical to a run that has them all in its script.
    pub fn set_expects_input(&mut self, expects_input: bool) {
        self.expects_input = expects_input;
    }

    /// The older name of [`Self::set_expects_input`].
    pub fn await_input(&mut self, expects_input: bool) {
        self.set_expects_input(expects_input)
    }

    /// Returns whether only heartbeats are left unless an input arrives, or whether the run has
    /// continued only because an input is expected. Events after that point are meaningless if no
    /// input comes.
    pub fn is_idle(&self) -> bool {
        self.skipped_quiescence || (!self.must_decide() && self.is_quiescent())
    }

    /// The older name of [`Self::is_idle`].
    pub fn is_lull(&self) -> bool {
        self.is_idle()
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
            .control_nodes
            .iter()
            .filter_map(|control| control.replica.as_deref())
            .map(control::node::Replica::log_len);
        let ledgers = (1 + self.control_nodes.len())
            * self.tasks.len().min(crate::ledger::RETAINED_TASK_RECORDS)
            * LEDGER_RECORD_BYTES;
        FIXED_BYTES
            + self.workers.iter().map(|worker| 1 + worker.replicas.len()).sum::<usize>()
                * WORKER_BYTES
            + self.tasks.len() * size_of::<clients::source::Task>()
            + ledgers
            + self.resilience.as_ref().map_or(0, |state| state.size_bytes(self.workers.len()))
            + self.batch.as_deref().map_or(0, batch::Batch::size_bytes)
            + logs.sum::<usize>() * LOG_ENTRY_BYTES
            + self.event_queue.len() * TIMER_BYTES
    }

    /// The older name of [`Self::size_bytes`].
    pub fn weight(&self) -> usize {
        self.size_bytes()
    }

    /// Returns the time of the next step, or `None` if nothing is left to happen before the end of
    /// the run.
    pub fn next_time(&mut self) -> Option<Time> {
        if self.script_fault().is_some() {
            return None;
        }
        if self.must_decide() {
            return Some(self.now);
        }
        let at = self.event_queue.peek()?;
        (at <= self.setup.until && !self.can_stop()).then_some(at)
    }

    /// Takes one step. Returns `false` if nothing is left to happen.
    pub fn step<S: Sink>(&mut self, sink: &mut S) -> bool {
        self.take_steps(self.setup.until, 1, sink) == 1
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
        if self.take_steps(until, steps, sink) == steps {
            return false;
        }
        if until != Time::NEVER && self.script_fault().is_none() {
            self.now = self.now.max(until);
        }
        true
    }

    /// The older name of [`Self::run_with_step_limit`].
    pub fn run_some<S: Sink>(&mut self, until: Time, steps: u64, sink: &mut S) -> bool {
        self.run_with_step_limit(until, steps, sink)
    }

    /// Takes at most `max_steps` steps that are due by `until`, and returns the number taken.
    fn take_steps<S: Sink>(&mut self, until: Time, max_steps: u64, sink: &mut S) -> u64 {
        self.run_steps(until, max_steps, &mut sink.as_any_sink())
    }

    fn run_steps(&mut self, until: Time, max_steps: u64, sink: &mut AnySink<'_>) -> u64 {
        if self.scripts.is_some() {
            return self.run_metered(until, max_steps, sink);
        }
        let start = self.steps;
        let end = self.steps.saturating_add(max_steps);
        while self.steps < end && self.step_until(until, sink) {}
        self.steps - start
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn step_until(&mut self, until: Time, sink: &mut AnySink<'_>) -> bool {
        let next = self.event_queue.peek();
        if next != Some(self.now) && self.must_decide() {
            self.steps += 1;
            self.decide(sink);
            return true;
        }
        // A timer that is due now fires before any decision, even if it is only a periodic one.
        if next.is_none_or(|at| at > until) {
            return false;
        }
        if self.is_quiescent() && !self.must_decide() {
            if !self.expects_input {
                return false;
            }
            self.skipped_quiescence = true;
        }
        self.steps += 1;
        let (at, timer) = self.event_queue.pop_peeked();
        debug_assert!(at >= self.now, "time goes forward");
        if at >= self.next_meter_reading {
            self.read_meters(at);
        }
        self.now = at;
        self.on_timer(timer, sink);
        true
    }

    #[inline]
    fn must_decide(&self) -> bool {
        !self.undecided_workers.is_empty() || self.undecided_control().is_some()
    }

    #[inline]
    fn decide(&mut self, sink: &mut AnySink<'_>) {
        if let Some(control) =
            self.undecided_control().filter(|control| !self.awaits_replicas(*control))
        {
            self.control_nodes[control.index()].dispatcher.needs_decision = false;
            self.dispatch(control, sink);
            // Batch jobs are scheduled once the central queue has nothing more to decide.
            if self.batch.is_some()
                && !self.control_nodes[control.index()].dispatcher.needs_decision
            {
                self.schedule_jobs(control, sink);
            }
            if self.replicated_plane.is_some() {
                self.propose_drafts(control, sink);
            }
        } else if let Some(node) = self.undecided_workers.pop() {
            self.workers[node.index()].needs_scheduling = false;
            self.schedule_worker(node, sink);
        }
    }

    /// Returns whether the dispatcher must let the workers decide first. Otherwise the first
    /// service replica to start at an instant would get every waiting request.
    #[inline]
    fn awaits_replicas(&self, control: ReplicaId) -> bool {
        self.is_elastic()
            && !self.undecided_workers.is_empty()
            && !self.control_nodes[control.index()].dispatcher.parked.is_empty()
    }

    /// Returns the first control node whose dispatcher has a decision to make.
    #[inline]
    fn undecided_control(&self) -> Option<ReplicaId> {
        if self.control_nodes[0].dispatcher.needs_decision {
            return Some(ReplicaId(0));
        }
        let index =
            self.control_nodes[1..].iter().position(|control| control.dispatcher.needs_decision);
        index.map(|index| ReplicaId(index as u8 + 1))
    }

    #[inline]
    fn can_stop(&self) -> bool {
        !self.expects_input && self.is_quiescent()
    }

    /// Returns whether only heartbeats are left and no failure is waiting to be detected.
    /// Replicated control nodes are never quiescent.
    #[inline]
    fn is_quiescent(&self) -> bool {
        self.event_queue.len() == self.periodic_timers
            && (self.periodic_timers == 0 || self.detector_is_accurate())
    }

    /// Checks whether `input` would be accepted now.
    ///
    /// # Errors
    /// Returns an error message with the reason if the input would be refused.
    pub fn validate_input(&self, input: &Input) -> Result<(), String> {
        self.check_input(input)
    }

    /// The older name of [`Self::validate_input`].
    pub fn allows(&self, input: &Input) -> Result<(), String> {
        self.validate_input(input)
    }
}
