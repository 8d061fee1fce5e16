//! Soak tests of random feature combinations under temporary faults. After the faults, every task
//! must end, unless the scenario has a known reason to get stuck (an exemption).

use super::{Report, Trial, build_world, one_of, random_policy_key, run_and_report};
use std::fmt::Write as _;
use std::ops::Range;
use switchyard::balance::Balance;
use switchyard::clock::{Duration, Time};
use switchyard::place::Place;
use switchyard::policy::Family;
use switchyard::progress::Cause;
use switchyard::queue::Queue;
use switchyard::rng::Rng;
use switchyard::scenario::Scenario;

/// The suite's name on the `soak` command line.
pub const NAME: &str = "progress";

/// The time in seconds at which the random arrivals end.
const ARRIVALS_END_SECS: u64 = 12;
/// The seconds allowed after the last fault. The slowest scenario has 6,000 tasks, of which late
/// binding (one central queue) completes 8 per second on a slow network.
const DRAIN_SECS: u64 = 1_500;
/// The step limit. Exceeding it indicates a flood of messages.
const STEPS_MAX: u64 = 30_000_000;

const NETWORKS: &str = "|latency: {uniform: {low: 1ms, high: 2ms}},|latency: {exponential: {mean: 10ms}},\
    |latency: {uniform: {low: 20ms, high: 60ms}},|latency: {fixed: 5ms}, loss: 0.02,";
const DETECTORS: &str =
    "{heartbeat: 200ms, timeout: 1s}|{heartbeat: 2s, timeout: 6s}|phi_accrual|chen|swim|gossip";
const FAULT_RATES: &str = "{crash: 0.3, pause: 0.2, worker_crash: 0.2, partition: 0.2, cut: 0.2}|{worker_crash: 0.5, isolate: 0.5}\
    |{fill_disk: 0.3, slow_disk: 0.3, slow: 0.3, impair: 0.3, drift: 0.2}";

/// The coverage goals: each listed feature must be enabled for some seed, and every exemption must
/// be needed for one.
const COVERAGE_GOALS: [&str; 12] = [
    "containers",
    "an autoscaler",
    "a node pool",
    "shards",
    "gangs",
    "clients",
    "a graph",
    "20,000 tasks a second",
    "an outage of a minute",
    "a worker lost for good",
    GANG_DEADLOCK,
    LOG_LOST,
];
const GANG_DEADLOCK: &str = "exemption: gangs that are placed one by one may deadlock";
const LOG_LOST: &str =
    "exemption: Viewstamped Replication without disks loses its log with a majority";

/// A builder that assembles a random scenario from YAML fragments.
struct ScenarioBuilder {
    rng: Rng,
    is_late_binding: bool,
    /// The YAML lines under `workload`. `script` and `policies` are analogous, and `sections` holds
    /// complete top-level sections.
    workload: String,
    script: String,
    policies: String,
    sections: String,
    /// The time in seconds at which the last fault ends.
    faults_end: u64,
    features: Vec<&'static str>,
    /// The causes for which this scenario may get stuck, each with its coverage goal.
    exemptions: Vec<(Cause, &'static str)>,
}

/// Appends a formatted line to the string `$part`.
macro_rules! line {
    ($part:expr, $($text:tt)+) => {{
        let text = format!($($text)+);
        let _ = writeln!($part, "{text}");
    }};
}

impl ScenarioBuilder {
    /// Returns a random one of the `|`-separated `choices`.
    fn pick(&mut self, choices: &'static str) -> &'static str {
        one_of(&mut self.rng, choices)
    }

    fn pick_policy<F: Family>(&mut self) -> &'static str {
        random_policy_key::<F>(&mut self.rng)
    }

    /// Enables `feature` with a probability of 1 in `odds`, and returns whether it did.
    fn maybe_enable(&mut self, feature: &'static str, odds: u64) -> bool {
        let is_enabled = self.rng.below(odds) == 0;
        if is_enabled {
            self.features.push(feature);
        }
        is_enabled
    }

    /// Picks a control plane and returns its number of nodes, or 0 if it is not replicated.
    fn add_control_plane(&mut self) -> u64 {
        // A `Trial` is a consensus protocol under test.
        let Some(protocol) =
            Trial::all().nth(self.rng.below(Trial::all().count() as u64 + 2) as usize)
        else {
            return 0;
        };
        let nodes = self.pick("3|3|5");
        let disk = self.pick("true|false");
        let params = [
            ("nodes", nodes),
            ("disk", disk),
            ("sync", self.pick("0|0|0|1ms")),
            ("check_quorum", self.pick("true|false")),
        ];
        let control = protocol.control_yaml(&params);
        if control.contains("disk: false") {
            self.exemptions.push((Cause::LogLost, LOG_LOST));
        }
        line!(self.sections, "control: {control}");
        nodes.parse().expect("the node count is a number")
    }

    fn add_policies(&mut self) {
        let binding = if self.is_late_binding { "late" } else { "early" };
        line!(
            self.policies,
            "  binding: {binding}\n  queue: {}\n  balance: {}",
            self.pick_policy::<Queue>(),
            self.pick_policy::<Balance>()
        );
        if self.is_late_binding && self.maybe_enable("a placement rule", 4) {
            line!(self.policies, "  place: {}", self.pick_policy::<Place>());
        }
        if self.maybe_enable("a bounded queue", 8) {
            line!(self.policies, "  queue_limit: {}", self.pick("0|2|50"));
        }
    }

    fn add_workload(&mut self) {
        let extra_keys =
            self.pick("|cpu: 2,|io: {every: 100ms, length: 50ms},|deadline: 2s,|cpu: 0.5,");
        line!(
            self.workload,
            "  - {{class: plain, {extra_keys} arrivals: {{poisson: {{rate: 3}}}}, service: {{exponential: {{mean: 400ms}}}}, end: {ARRIVALS_END_SECS}s}}"
        );

        let (rate, end) = if self.maybe_enable("20,000 tasks a second", 40) {
            (20_000, 2_300)
        } else {
            [(50, 6_000), (50, 6_000), (50, 6_000), (1_000, 2_500)][self.rng.below(4) as usize]
        };
        line!(
            self.workload,
            "  - {{class: burst, arrivals: {{poisson: {{rate: {rate}}}}}, service: {{fixed: 1ms}}, start: 2s, end: {end}ms, keys: {{count: 50}}}}"
        );

        if self.maybe_enable("clients", 4) {
            let [cancel, propagate] = ["true|false"; 2].map(|choices| self.pick(choices));
            line!(
                self.policies,
                "  client: {{timeout: 1s, deadline: 5s, cancel: {cancel}, propagate: {propagate}}}"
            );
            line!(self.policies, "  retry: {}", self.pick("none|fixed|full_jitter|hedge"));
            line!(
                self.policies,
                "  guard: [{}]",
                self.pick("|grpc_budget|circuit_breaker|aimd|backpressure|bulkhead")
            );
            line!(
                self.policies,
                "  admit: [{}]",
                self.pick("|token_bucket|leaky_bucket|codel|queue_length")
            );
        } else if self.maybe_enable("a graph", 6) {
            let tasks = "{name: a, work: 2s}, {name: b, work: 1s, after: [a]}, {name: c, work: 3s, after: [a]}";
            line!(
                self.workload,
                "  - {{class: graph, tasks: [{tasks}, {{name: d, work: 1s, after: [b, c]}}]}}"
            );
        }
    }

    /// Adds containers that fill whole workers for a while, but finally leave enough capacity for
    /// every task.
    fn add_containers(&mut self) {
        // A read goes only to the holders of its shard, so the last container must not fill one.
        let cpus = if self.features.contains(&"shards") { "1" } else { "1|2" };
        let cpu = self.pick(cpus);
        let start = self.pick("0|2s");
        line!(
            self.sections,
            "services: [{{name: web, replicas: 2, requests: {{cpu: {cpu}}}, start: {start}, stop: {start}}}]"
        );

        if self.is_late_binding || !self.maybe_enable("an autoscaler", 2) {
            line!(
                self.script,
                "  - {{at: 3s, scale: {{service: web, replicas: {}}}}}",
                self.pick("3|8")
            );
            line!(self.script, "  - {{at: 6s, update: {{service: web, image: \"web:2\"}}}}");
            line!(self.script, "  - {{at: 11s, scale: {{service: web, replicas: 1}}}}");
            return;
        }

        line!(
            self.workload,
            "  - {{class: web, arrivals: {{poisson: {{rate: 8}}}}, service: {{exponential: {{mean: 300ms}}}}, end: {ARRIVALS_END_SECS}s}}"
        );
        let metric =
            self.pick("target: 40|metric: backlog, target: 1|metric: concurrency, target: 0.5");
        let scaler = format!(
            "{{service: web, class: web, max: 8, {metric}, every: 2s, down: {{window: 5s}}}}"
        );
        line!(self.sections, "autoscale:\n  services: [{scaler}]");

        if self.maybe_enable("a node pool", 2) {
            line!(
                self.sections,
                "  pools: [{{name: more, node: {{cpu: 2}}, max: 2, startup: 3s}}]"
            );
            line!(self.sections, "  nodes: {{unneeded: 3s, delay_after_add: 3s}}");
        }
    }

    fn add_shards(&mut self) {
        let replicas = self.pick("1|2");
        let partitioner = self.pick("rendezvous|jump|ring|ranges|modulo");
        let data = format!(
            "shards: 16, size: 10, rate: 50, replicas: {replicas}, partitioner: {partitioner}"
        );
        line!(self.sections, "data: {{{data}, read_by: [burst]}}");
        line!(self.script, "  - {{at: 2200ms, add_node: {{cpu: 2}}}}");
    }

    fn add_gangs(&mut self) {
        let gangs = self.pick("backfill|strict|skip|one_by_one");
        if gangs == "one_by_one" {
            self.exemptions.push((Cause::GangDeadlock, GANG_DEADLOCK));
        }
        let [reclaim, speculate] = ["true|false"; 2].map(|choices| self.pick(choices));
        line!(
            self.sections,
            "batch:\n  gangs: {gangs}\n  reclaim: {reclaim}\n  speculate: {speculate}"
        );
        line!(
            self.sections,
            "  late: {{min_age: 2s, every: 1s}}\n  queues: [{{name: a}}, {{name: b}}]\n  jobs:"
        );
        for (job, queue) in ["a", "b", "a"].into_iter().enumerate() {
            let size =
                self.pick("tasks: 4, gang: 4|tasks: 6, gang: 3|tasks: 2, gang: 2, cpu: 2|tasks: 7");
            let stages = format!(
                "{{{size}, service: {{uniform: {{low: 1s, high: 3s}}}}}}, {{tasks: 2, service: {{fixed: 1s}}}}"
            );
            line!(
                self.sections,
                "    - {{name: j{job}, queue: {queue}, arrival: 1s, stages: [{stages}]}}"
            );
        }
    }

    fn add_faults(&mut self, control_nodes: u64) {
        if self.maybe_enable("a failure detector", 2) || self.features.contains(&"shards") {
            line!(self.policies, "  detect: {}", self.pick(DETECTORS));
            if self.maybe_enable("a worker lost for good", 2) {
                line!(self.script, "  - {{at: {ARRIVALS_END_SECS}s, crash: w1}}");
                line!(
                    self.workload,
                    "  - {{class: after, tasks: [{{arrival: 13s, work: 1s}}, {{arrival: 14s, work: 1s}}]}}"
                );
            }
        }

        if self.maybe_enable("random faults", 2) {
            line!(self.sections, "faults: {{random: {}, until: 10s}}", self.pick(FAULT_RATES));
        } else if control_nodes > 0 && self.maybe_enable("an outage", 2) {
            self.faults_end = self
                .faults_end
                .max(if self.maybe_enable("an outage of a minute", 4) { 62 } else { 12 });
            let (fault, repair) = [
                ("crash", "restart"),
                ("pause", "resume"),
                ("fill_disk", "free_disk"),
                ("isolate", "heal"),
            ][self.rng.below(4) as usize];

            let first = self.rng.below(control_nodes);
            for node in (0..=control_nodes / 2)
                .map(|offset| format!("n{}", (first + offset) % control_nodes + 1))
            {
                let repair_target = if repair == "heal" { "all" } else { &node };
                line!(
                    self.script,
                    "  - {{at: 2s, {fault}: {node}}}\n  - {{at: {}s, {repair}: {repair_target}}}",
                    self.faults_end
                );
            }
        }
    }

    fn from_seed(seed: u64) -> (Scenario, Self) {
        let mut rng = Rng::stream(seed, NAME);
        let [workload, script, policies, sections] = [const { String::new() }; 4];
        let is_late_binding = rng.below(2) == 0;
        let faults_end = ARRIVALS_END_SECS + 2;
        let features = Vec::new();
        let exemptions = Vec::new();
        let mut builder = Self {
            rng,
            is_late_binding,
            workload,
            script,
            policies,
            sections,
            faults_end,
            features,
            exemptions,
        };

        let control_nodes = builder.add_control_plane();
        builder.add_policies();
        builder.add_workload();
        if !is_late_binding && builder.maybe_enable("shards", 4) {
            builder.add_shards();
        }
        if builder.maybe_enable("containers", 2) {
            builder.add_containers();
        }
        if is_late_binding && builder.maybe_enable("gangs", 2) {
            builder.add_gangs();
        }
        builder.add_faults(control_nodes);
        let network = builder.pick(NETWORKS);

        let Self { workload, script, policies, sections, faults_end, .. } = &builder;
        let script = if script.is_empty() { String::new() } else { format!("script:\n{script}") };
        let text = format!(
            "version: 1\nseed: {seed}\nuntil: {}s\nnodes: [{{count: 4, cpu: 2}}]\nnetwork: {{{network} bandwidth: 100}}\n\
             workload:\n{workload}policies:\n{policies}{sections}{script}",
            faults_end + DRAIN_SECS
        );

        match Scenario::parse(&text) {
            Ok(scenario) => (scenario, builder),
            // Retry with another seed: some placement rules are incompatible with some queues, and
            // some sources with clients.
            Err(_) if seed < 1 << 40 => Self::from_seed(seed + (1 << 32)),
            Err(error) => panic!("{error}\n{text}"),
        }
    }
}

/// Returns the scenario for `seed`.
pub fn scenario(seed: u64) -> Scenario {
    ScenarioBuilder::from_seed(seed).0
}

/// Runs `seed` and returns the coverage goals it reached, or a description of the failure.
fn run(seed: u64) -> Result<Vec<&'static str>, String> {
    let (scenario, ScenarioBuilder { faults_end, features, exemptions, .. }) =
        ScenarioBuilder::from_seed(seed);
    let mut world = build_world(&scenario);

    let mut stuck_for = 0;
    loop {
        let until = (world.now() + Duration::SECOND).max(Time(faults_end * 1_000_000));
        if !world.run_with_step_limit(until, STEPS_MAX - world.steps(), &mut ()) {
            return Err(format!("{STEPS_MAX} steps until {}", world.now()));
        }
        if let Some(violation) = world.violation() {
            return Err(format!("broken: {:?}", violation.invariant));
        }

        let has_jobs = || {
            world
                .metrics()
                .batch
                .is_some_and(|batch| batch.jobs.iter().any(|job| job.turnaround.is_none()))
        };
        let Some(unfinished) = world.progress().unfinished else {
            if !has_jobs() || world.tally().rejected > 0 || world.now() == world.end_time() {
                return Ok(features);
            }
            continue;
        };

        let exemption = exemptions.iter().find(|(cause, _)| *cause == unfinished.cause);
        stuck_for = if exemption.is_some() { stuck_for + 1 } else { 0 };
        // `bound` is the time within which a task must make progress, and `broken` means that
        // liveness is violated.
        match exemption {
            Some((_, reason)) if Duration(stuck_for * 1_000_000) > unfinished.bound => {
                return Ok([features, vec![reason]].concat());
            }
            _ if unfinished.is_violation => {
                return Err(format!("no progress at {}: {}", world.now(), unfinished.sentence));
            }
            _ if world.now() == world.end_time() => return Err(unfinished.sentence),
            _ => {}
        }
    }
}

/// Runs these seeds on all cores.
pub fn run_all(seeds: Range<u64>, on_seed_done: impl Fn() + Sync) -> Report {
    run_and_report(seeds, &COVERAGE_GOALS, run, on_seed_done)
}
