//! The world: the discrete-event simulation. It has one clock, one network, clients, a control plane with its ledger and
//! dispatcher, and workers.
//!
//! The world advances by steps. A step handles the earliest entry of the event queue, or, once nothing more is due at
//! this very moment, one decision of a dispatcher or of a worker. Deciding last means that a decision sees everything of
//! its instant: two tasks that arrive together are both in the queue before the shorter one is chosen.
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
//! | `chance` | reseeding, to sample other futures of one past |
//! | `scripts` | metering of scripted policies, and the end of a run at their first error |
//! | `resilience` | clients that wait and retry, admission control, failure detectors, self-healing, alerts, spares |
//! | `elastic` | autoscalers, node pools, the bill, shards and their migration |
//! | `batch` | jobs in stages, gangs, queues with guaranteed shares, checkpoints, speculative copies |
//! | `progress` | liveness: what each unfinished task waits for |
//! | `failover` | the time from a leader's failure to its successor |
//! | `view` | read models for the page and for reports |
//!
//! With the control plane `none`, a proposed command is applied at once (`control::propose`). With a replicated one it goes
//! through the log first: `control::effects` performs the protocol's effects, `control::apply` leads from a committed entry to
//! the ledger, and what follows from a command happens where it is applied.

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
mod chance;
mod scripts;
mod resilience;
mod elastic;
mod batch;
mod progress;
mod failover;
mod view;

pub use elastic::Sharding;
#[doc(hidden)]
pub use resilience::{Clients, UnitState};
pub use view::log::ReplicaLog;

use crate::stats::{ClassStats, Flow, Mean, Stopwatch, Tails, Usage};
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
use switchyard_base::graph::Graph;
use switchyard_base::ids::{NodeId, ReplicaId, Seq};
use switchyard_base::pending::{EventQueue, Rank};
use switchyard_base::rng::Rng;
use switchyard_consensus::Term;
use switchyard_scenario::{Additions, Input, Problem, RunConfig, Scenario, Step};
use switchyard_trace::trace::{AnySink, Candidate, Sink, Violation};
use timer::Timer;
use workers::worker::Worker;

/// Counts that only grow.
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
    /// The last leader with its term, and how often a leader resumed serving in the same term.
    last_leadership: Option<(ReplicaId, Term)>,
    leadership_renewals: u64,
    stale_term_refusals: u64,
    stale_reads: u64,
    deadlines_missed: u64,
    violations: u64,
    cancelled: u64,
    /// The time with a leader that is not paused, and the part of it in which that leader could commit.
    has_leader: Stopwatch,
    can_commit: Stopwatch,
    /// When the last input happened, or the last change of workers or containers.
    last_change_at: Time,
    /// When a worker last sent a task back.
    last_return_at: Time,
}

/// A whole simulated system at one moment. A clone goes on exactly like the original.
#[derive(Clone)]
pub struct World {
    setup: Arc<Setup>,
    now: Time,
    /// The number of the next event.
    next_seq: Seq,
    steps: u64,
    event_queue: EventQueue<Timer>,
    /// How many of `pending` go on for ever by themselves: heartbeats and watching for them.
    periodic_timers: usize,
    /// True while the caller may give inputs beyond the script: the world does not fall quiet then.
    expects_input: bool,
    /// True when it would have fallen quiet, had no further input been expected.
    skipped_quiescence: bool,
    script: Vec<Step>,
    skipped_steps: faults::skipped::SkippedSteps,
    sources: Vec<SourceState>,
    tasks: Tasks,
    /// How far the tasks are that others wait for; empty when none does.
    dependencies: Vec<Vertex>,
    keys: KeyTable,
    active_policies: ActivePolicies,
    /// Until when each I/O device is taken.
    device_busy_until: std::collections::BTreeMap<String, Time>,
    /// Policies chosen during the run, by the numbers that the ledger knows them by.
    policy_choices: Vec<PolicyChoice>,
    /// The sets of candidates that balancers have chosen among, by their numbers.
    candidate_sets: Vec<CandidateSet>,
    /// The candidates of the last task that ran in a tier. No decision depends on it.
    spare_route: Option<Box<Route>>,
    /// The nodes of the control plane by their ids; exactly one with the control plane `none`.
    control_nodes: Vec<ControlNode>,
    /// What a replicated control plane has besides; `None` with the control plane `none`.
    replicated_plane: Option<Box<ReplicatedPlane>>,
    /// `None` in a run that uses nothing of `resilience` and `elastic`.
    resilience: Option<Box<resilience::Resilience>>,
    /// `None` in a run without jobs. Clones share it until one changes it.
    batch: Option<Arc<batch::Batch>>,
    /// `None` in a run without scripts.
    scripts: Option<Box<scripts::Scripts>>,
    network: Network,
    services: Services,
    workers: Vec<Worker>,
    /// The workers in the order of their names.
    workers_by_name: Vec<NodeId>,
    /// Workers that have to decide what to run, in the order in which they came to.
    undecided_workers: Vec<NodeId>,
    flow: Flow,
    /// [`World::task_times`] at the end of the warm-up, once that is over.
    warm_up_times: Option<[f64; 3]>,
    usage: Usage,
    /// When a bucket of `usage` or a second of the clients ends.
    next_meter_reading: Time,
    latency_percentiles: Tails,
    class_stats: Vec<ClassStats>,
    /// By tenant: how many of its tasks are done, and the sum of their slowdowns in thousandths.
    tenant_slowdowns: Vec<(u64, u128)>,
    /// How far predictions were from the truth.
    prediction_error: Mean,
    counts: Counts,
    first_arrival: Option<Time>,
    last_completion: Time,
    /// The first safety violation.
    violation: Option<Violation>,
    /// The event that told of it.
    violation_seq: Option<Seq>,
    /// What the decision being made weighs; empty between steps.
    candidates: Vec<Candidate>,
    /// What it takes to explain that decision in full, when it was made by the kube-scheduler's rules; empty likewise.
    decision: Option<PlacementDecision>,
    recent_decisions: RecentDecisions,
}

fn without_path(message: String) -> Problem {
    Problem { path: String::new(), message }
}

impl World {
    /// The world of a scenario at its start.
    ///
    /// # Errors
    /// The first thing that is wrong with the scenario, with its path.
    pub fn new(scenario: &Scenario) -> Result<Self, Problem> {
        scenario.check()?;
        Self::build(scenario, &Additions::default(), scenario.seed).map_err(without_path)
    }

    /// The same for all that a scenario file can say.
    ///
    /// # Errors
    /// As for [`World::new`].
    pub fn from_config(config: &RunConfig) -> Result<Self, Problem> {
        config.check()?;
        Self::build(&config.scenario, &config.additions, config.scenario.seed).map_err(without_path)
    }

    /// The same with the same tasks, where all other random draws differ: latencies, elections, ties, faults.
    ///
    /// # Errors
    /// As for [`World::new`].
    pub fn by_chance(scenario: &Scenario, chance: u64) -> Result<Self, Problem> {
        Self::from_config_by_chance(&scenario.clone().into(), chance)
    }

    /// The same for all that a scenario file can say.
    #[doc(hidden)]
    pub fn from_config_by_chance(config: &RunConfig, chance: u64) -> Result<Self, Problem> {
        config.check()?;
        let other = Scenario { seed: config.scenario.seed.wrapping_add(chance), ..config.scenario.clone() };
        Self::build(&other, &config.additions, config.scenario.seed).map_err(without_path)
    }

    /// Lets reports of outdated attempts count from here on. For the test that shows that the checker notices.
    #[doc(hidden)]
    pub fn unfence(&mut self) {
        self.control_nodes.iter_mut().for_each(|control| control.ledger.unfence());
        if let Some(plane) = &mut self.replicated_plane {
            plane.ledger.unfence();
            Arc::make_mut(&mut plane.initial_ledger).unfence();
        }
    }

    /// `seed` is that of the tasks.
    fn build(scenario: &Scenario, additions: &Additions, seed: u64) -> Result<Self, String> {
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
            skipped_steps: faults::skipped::SkippedSteps::new(scenario.script.len()),
            sources: SourceState::all(&setup, seed)?,
            tasks: Tasks::default(),
            dependencies: vec![Vertex::default(); setup.graph.as_ref().map_or(0, Graph::len)],
            keys: KeyTable::new(&setup.keys),
            device_busy_until: Default::default(),
            active_policies: ActivePolicies::new(&setup.policies, additions.context_switch),
            policy_choices: Vec::new(),
            candidate_sets: vec![CandidateSet::default()],
            spare_route: None,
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
            flow: Flow::default(),
            warm_up_times: None,
            usage: Usage::default(),
            next_meter_reading: Time::ZERO,
            latency_percentiles: Tails::default(),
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
            world.init_resilience(scenario, additions, seed)?;
        }
        if let Some(batch) = &scenario.batch {
            world.init_batch(batch, seed)?;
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
        let controls: Vec<_> =
            self.control_nodes.iter().filter_map(|node| Some(node.replica.as_ref()?.name.to_string())).collect();
        let workers: Vec<_> = self.workers.iter().map(|worker| worker.name.to_string()).collect();
        for step in swarm::steps(scenario, &controls, &workers) {
            self.schedule(step);
        }
        let scripted = self.script.len();
        if let Some(setup) = Arc::get_mut(&mut self.setup) {
            setup.script_steps = scripted;
        }
    }

    /// The first safety violation, if there was one.
    pub fn broken(&self) -> Option<Violation> {
        self.violation
    }

    /// The present moment.
    pub fn now(&self) -> Time {
        self.now
    }

    /// The number that the next event will have.
    pub fn next_seq(&self) -> Seq {
        self.next_seq
    }

    /// How many steps were taken. The operations of scripts count as steps.
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// When the run ends; [`Time::NEVER`] when the scenario sets no end.
    pub fn until(&self) -> Time {
        self.setup.until
    }

    /// Lets an input happen at its moment, which must not be in the past.
    pub fn schedule(&mut self, step: Step) {
        self.skipped_quiescence = false;
        if self.scripts.is_none() && step.input.has_script() {
            self.scripts = Some(Box::default());
        }
        self.event_queue.push(step.at.max(self.now), Rank::Input, Timer::ScriptStep(self.script.len() as u32));
        self.script.push(step);
    }

    /// How many inputs were let happen by [`World::schedule`] beyond those of the scenario's script.
    pub fn scheduled(&self) -> usize {
        self.script.len() - self.setup.script_steps
    }

    /// Says whether an input is to come that was not let happen yet. A run that is given its inputs one by one is then the
    /// same as one that has them all in its script.
    pub fn await_input(&mut self, expects_input: bool) {
        self.expects_input = expects_input;
    }

    /// True when nothing is left to happen but heartbeats, unless an input is to come; or when only that an input is to
    /// come has kept it going. What was seen then means nothing where no input comes.
    pub fn is_lull(&self) -> bool {
        self.skipped_quiescence || (!self.must_decide() && self.is_quiescent())
    }

    /// About how many bytes a copy of it takes: what grows with nodes, tasks and logs.
    pub fn weight(&self) -> usize {
        const WORKER: usize = 2_048;
        const ENTRY: usize = 96;
        let logs = self
            .control_nodes
            .iter()
            .filter_map(|control| control.replica.as_deref())
            .map(control::node::Replica::log_len);
        let ledgers = (1 + self.control_nodes.len()) * self.tasks.len().min(crate::ledger::RETAINED) * 64;
        200_000
            + self.workers.iter().map(|worker| 1 + worker.replicas.len()).sum::<usize>() * WORKER
            + self.tasks.len() * size_of::<clients::source::Task>()
            + ledgers
            + self.resilience.as_ref().map_or(0, |state| state.size_bytes(self.workers.len()))
            + self.batch.as_deref().map_or(0, batch::Batch::size_bytes)
            + logs.sum::<usize>() * ENTRY
            + self.event_queue.len() * 48
    }

    /// The moment of the next step; `None` when nothing is left to happen, or nothing before the end of the run.
    pub fn next_time(&mut self) -> Option<Time> {
        if self.script_fault().is_some() {
            return None;
        }
        if self.must_decide() {
            return Some(self.now);
        }
        let at = self.event_queue.peek()?;
        (at <= self.setup.until && !self.is_quiet()).then_some(at)
    }

    /// Takes one step; false when nothing is left to happen.
    pub fn step<S: Sink>(&mut self, sink: &mut S) -> bool {
        self.take_steps(self.setup.until, 1, sink) == 1
    }

    /// Takes every step due until and at `until`, and moves the clock there.
    pub fn run<S: Sink>(&mut self, until: Time, sink: &mut S) {
        self.run_some(until, u64::MAX, sink);
    }

    /// Like [`World::run`] but takes at most `steps` steps; true when it came to the end of its time.
    pub fn run_some<S: Sink>(&mut self, until: Time, steps: u64, sink: &mut S) -> bool {
        let until = until.min(self.setup.until);
        if self.take_steps(until, steps, sink) == steps {
            return false;
        }
        if until != Time::NEVER && self.script_fault().is_none() {
            self.now = self.now.max(until);
        }
        true
    }

    /// How many steps it took, at most `most`.
    fn take_steps<S: Sink>(&mut self, until: Time, most: u64, sink: &mut S) -> u64 {
        self.run_steps(until, most, &mut sink.as_any_sink())
    }

    fn run_steps(&mut self, until: Time, most: u64, sink: &mut AnySink<'_>) -> u64 {
        if self.scripts.is_some() {
            return self.run_metered(until, most, sink);
        }
        let start = self.steps;
        let end = self.steps.saturating_add(most);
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
        // What is pending at this very moment may be of no interest, but it comes before a decision.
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
        let (at, timer) = self.event_queue.pop_seen();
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
        if let Some(control) = self.undecided_control().filter(|control| !self.awaits_replicas(*control)) {
            self.control_nodes[control.index()].dispatcher.needs_decision = false;
            self.dispatch(control, sink);
            // Jobs come once the central queue has nothing more to decide.
            if self.batch.is_some() && !self.control_nodes[control.index()].dispatcher.needs_decision {
                self.schedule_jobs(control, sink);
            }
            if self.replicated_plane.is_some() {
                self.flush_drafts(control, sink);
            }
        } else if let Some(node) = self.undecided_workers.pop() {
            self.workers[node.index()].needs_scheduling = false;
            self.schedule_worker(node, sink);
        }
    }

    /// True while workers decide first: else the first replica that starts at an instant would get every request that waits.
    #[inline]
    fn awaits_replicas(&self, control: ReplicaId) -> bool {
        self.is_elastic()
            && !self.undecided_workers.is_empty()
            && !self.control_nodes[control.index()].dispatcher.parked.is_empty()
    }

    /// A control node whose dispatcher has something to decide.
    #[inline]
    fn undecided_control(&self) -> Option<ReplicaId> {
        if self.control_nodes[0].dispatcher.needs_decision {
            return Some(ReplicaId(0));
        }
        let place = self.control_nodes[1..].iter().position(|control| control.dispatcher.needs_decision);
        place.map(|place| ReplicaId(place as u8 + 1))
    }

    #[inline]
    fn is_quiet(&self) -> bool {
        !self.expects_input && self.is_quiescent()
    }

    /// True when only heartbeats are left and no failure is waiting to be detected. Control nodes never rest.
    #[inline]
    fn is_quiescent(&self) -> bool {
        self.event_queue.len() == self.periodic_timers && (self.periodic_timers == 0 || self.detector_is_accurate())
    }

    /// Whether an input would be taken now.
    ///
    /// # Errors
    /// Why not, in words.
    pub fn allows(&self, input: &Input) -> Result<(), String> {
        self.check_input(input)
    }
}
