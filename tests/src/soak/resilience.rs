//! Clients, guards, admission, a detector, every healing rule, alarms and spares at once, under
//! eight seconds of random faults.
//!
//! Afterwards every task has to end, and only once. Every request has to be answered or given up by
//! its deadline.

use super::{Report, Trial, build_world, run_seeds_in_parallel};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use switchyard::clock::{Duration, Time};
use switchyard::failure::Failure;
use switchyard::ids::{RequestId, TaskId};
use switchyard::rng::Rng;
use switchyard::scenario::Scenario;
use switchyard::trace::{DecisionCandidate, Event, EventKind, ResilienceEvent, Sink};
use switchyard::view::HealingMetrics;

/// The suite's name on the `soak` command line.
pub const NAME: &str = "resilience";

const DEADLINE: Duration = Duration::from_millis(1_500);
/// The time by which all requests have begun and all faults are repaired.
const FAULTS_END: Time = Time(10_000_000);

const RETRIES: &str =
    "none|fixed|exponential|full_jitter|equal_jitter|decorrelated_jitter|{hedge: {attempts: 3}}";
const BUDGETS: &str = "{finagle_budget: {reserve: 0.3}}|grpc_budget|{envoy_budget: {minimum: 1}}";
const BREAKERS: &str = "{circuit_breaker: {size: 6, wait: 500ms, trials: 2}}|{consecutive_breaker: {failures: 3, wait: 500ms}}";
const CONCURRENCY_LIMITERS: &str = "{bulkhead: {calls: 2, wait: 200ms}}|{aimd: {initial: 3, min: 1}}|gradient|{backpressure: {credits: 2, buffer: 3}}";
const RATE_LIMITERS: &str = "{token_bucket: {rate: 12, burst: 4}}|{leaky_bucket: {rate: 12}}|{gcra: {interval: 80ms, tolerance: 300ms}}";
const SHEDDERS: &str = "{queue_length: {limit: 6}}|{red: {weight: 0.5, min: 2, max: 8}}|codel|{priority_shedding: {limit: 8}}";
const DETECTORS: &str = "{fixed_timeout: {heartbeat: 200ms, timeout: 1s}}|{phi_accrual: {heartbeat: 200ms, pause: 0}}\
    |{chen: {heartbeat: 200ms}}|{swim: {period: 300ms, suspicion: 2}}|{gossip: {period: 150ms, fail: 2s}}";

/// Returns the scenario for `seed`.
pub fn scenario(seed: u64) -> Scenario {
    let mut rng = Rng::stream(seed, NAME);
    // A `Trial` is a consensus protocol under test. Half of the seeds get none.
    let protocol = Trial::all().nth(rng.below(2 * Trial::all().count() as u64) as usize);
    let control = protocol
        .map_or("none".to_owned(), |trial| trial.control_yaml(&[("nodes", "3"), ("disk", "true")]));

    let mut pick = |choices: &'static str| {
        let choices: Vec<_> = choices.split('|').collect();
        choices[rng.below(choices.len() as u64) as usize]
    };
    let [retry, other_retry, detect, other_detect] =
        [RETRIES, RETRIES, DETECTORS, DETECTORS].map(&mut pick);
    let [guard, other_guard] =
        [(); 2].map(|()| [BUDGETS, BREAKERS, CONCURRENCY_LIMITERS].map(&mut pick).join(", "));
    let admit = [RATE_LIMITERS, SHEDDERS].map(&mut pick).join(", ");
    let [propagate, cancel, fast] = ["true|false"; 3].map(&mut pick);
    let queue = pick("fcfs|lifo|srtf|{round_robin: {quantum: 30ms}}|processor_sharing");
    let network =
        pick("{}|{latency: {exponential: {mean: 5ms}}}|{latency: {fixed: 5ms}, loss: 0.02}");
    let binding = pick("early|late");

    let standby = pick("|{warm: {takeover: 300ms}}|active_active");
    let (db_nodes, spares) = match standby {
        "" => (if binding == "early" { "w3, w4" } else { "" }, String::new()),
        _ => (
            "",
            format!(
                "  standby: {standby}\nredundancy: {{needed: 4, mttf: 40s, repair: 500ms, common_cause: 0.1}}"
            ),
        ),
    };
    let repairs: String = (1..=5)
        .map(|node| {
            format!("  - {{at: 9s, restart: w{node}}}\n  - {{at: 9s, uncordon: w{node}}}\n")
        })
        .collect();

    let text = format!(
        "version: 1
seed: {seed}
until: 120s
control: {control}
nodes: [{{count: 5}}]
workload:
  - {{class: web, arrivals: {{poisson: {{rate: 6}}}}, service: {{exponential: {{mean: 100ms}}}}, end: 8s, clients: 2, calls: db}}
  - {{class: users, think: {{exponential: {{mean: 1s}}}}, service: {{fixed: 300ms}}, end: 8s, clients: 3, priority: 1, poison: 0.02}}
  - {{class: db, service: {{exponential: {{mean: 80ms}}}}, nodes: [{db_nodes}]}}
policies:
  binding: {binding}
  queue: {queue}
  client: {{timeout: 500ms, deadline: {DEADLINE}, propagate: {propagate}, cancel: {cancel}}}
  retry: {retry}
  guard: [{guard}]
  admit: [{admit}]
  detect: {detect}
  heal:
    - {{restart: {{base: 300ms, restarts: 2, window: 3s}}}}
    - {{replace: {{after: 1s, machines: 1}}}}
    - {{migrate: {{gap: 2}}}}
    - {{consecutive_errors: {{errors: 2, interval: 500ms, base: 1s, max_percent: 60}}}}
    - {{success_rate: {{interval: 2s, base: 1s, volume: 2, hosts: 3, deviations: 1, max_percent: 40}}}}
    - {{canary: {{percent: 40, length: 2s}}}}
    - quarantine
    - drain
{spares}
errors: {{rate: 0.05, nodes: {{w2: 0.4}}, overload: 5, fast: {fast}}}
alarms: [{{name: burn, metric: burn_rate, objective: 0.9, above: 3, over: 6s, then: [{{at: 0, set_guard: [{other_guard}]}}]}}]
network: {network}
faults: {{random: {{worker_crash: 0.3, crash: 0.15, pause: 0.1, isolate: 0.2, partition: 0.1}}, until: 8s}}
script:
  - {{at: 1s, set_balance: least_connections}}
  - {{at: 2s, stall: {{node: w1, for: 1s}}}}
  - {{at: 3s, warn: {{node: w5, for: 500ms}}}}
  - {{at: 4s, set_retry: {other_retry}}}
  - {{at: 5s, cancel: web}}
  - {{at: 6s, set_detect: {other_detect}}}
{repairs}"
    );
    Scenario::parse(&text).expect("the generated scenario parses")
}

/// An event sink that independently tracks open tasks and requests, and records the first
/// inconsistency.
#[derive(Default)]
struct Auditor {
    tasks: BTreeSet<TaskId>,
    requests: BTreeMap<RequestId, Time>,
    error: Option<String>,
    /// The failure reasons and healing actions that occurred, for the coverage report.
    goals_reached: BTreeSet<&'static str>,
}

impl Sink for Auditor {
    fn emit(&mut self, event: Event, _: &[DecisionCandidate]) {
        if let Some(ResilienceEvent::RequestFailed { reason, .. }) = event.kind.resilience_event() {
            let (_, name) = Failure::ALL[reason as usize];
            self.goals_reached.insert(name);
        }

        let is_consistent = match (&event.kind, event.kind.resilience_event()) {
            (EventKind::TaskArrived { task, .. }, _) => self.tasks.insert(*task),
            (EventKind::TaskCompleted { task, .. } | EventKind::TaskRejected { task, .. }, _) => {
                self.tasks.remove(task)
            }
            // An invariant was violated.
            (EventKind::Broken { .. }, _) => false,
            (_, Some(ResilienceEvent::RequestStarted { request, .. })) => {
                self.requests.insert(request, event.at).is_none()
            }
            (_, Some(ResilienceEvent::RequestAnswered { task, .. }))
                if self.tasks.contains(&task) =>
            {
                false
            }
            (
                _,
                Some(
                    ResilienceEvent::RequestAnswered { request, .. }
                    | ResilienceEvent::RequestFailed { request, .. },
                ),
            ) => self.requests.remove(&request).is_some_and(|began| event.at <= began + DEADLINE),
            _ => true,
        };

        if !is_consistent {
            self.error.get_or_insert_with(|| format!("{event:?}"));
        }
    }
}

fn run(seed: u64) -> Auditor {
    let mut world = build_world(&scenario(seed));
    let mut auditor = Auditor::default();
    world.run(FAULTS_END, &mut auditor);
    loop {
        let view = world.metrics().resilience.expect("the scenario has resilience policies");
        let open = (&auditor.tasks, &auditor.requests, view.clients.unwrap_or_default().abandoned);
        let (tasks, requests, abandoned) = &open;
        if tasks.is_empty() && requests.is_empty() && abandoned.is_empty() {
            auditor.goals_reached.extend(
                view.healing
                    .unwrap_or_default()
                    .named_counts()
                    .iter()
                    .filter(|(_, count)| *count > 0)
                    .map(|(name, _)| *name),
            );
            return auditor;
        }
        if world.now() == world.end_time() {
            return Auditor {
                error: Some(format!("open tasks, requests and attempts without a reply: {open:?}")),
                ..auditor
            };
        }
        world.run(world.now() + Duration::SECOND, &mut auditor);
    }
}

/// Runs `seeds` on all cores. The coverage goals are every reason for which a request fails, and
/// every healing action.
pub fn run_all(seeds: Range<u64>, on_seed_done: impl Fn() + Sync) -> Report {
    let goals = Failure::ALL
        .map(|(_, name)| (name, 0))
        .into_iter()
        .chain(HealingMetrics::default().named_counts());
    let mut report = Report { failures: Vec::new(), coverage: goals.collect() };
    for (seed, auditor) in run_seeds_in_parallel(seeds, run, on_seed_done) {
        let auditor = auditor
            .unwrap_or_else(|| Auditor { error: Some("a panic".to_owned()), ..Auditor::default() });
        for goal in &auditor.goals_reached {
            *report.coverage.entry(goal).or_default() += 1;
        }
        report.failures.extend(auditor.error.map(|error| format!("seed {seed}: {error}")));
    }
    report
}
