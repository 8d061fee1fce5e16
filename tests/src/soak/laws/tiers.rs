//! Relations between metrics that must hold for service tiers that call each other. They use a
//! separate random scenario: a web tier calls `a` and `b`, and `a` may call `b`.

use super::{Law, Verdict, check_at_most, check_close, parse_with_overrides};
use crate::soak::{one_of, random_policy_key};
use switchyard::balance::Balance;
use switchyard::clock::Time;
use switchyard::rng::Rng;
use switchyard::view::View;
use switchyard::world::World;
use switchyard_api::expect::{measured_value, metric_value};

/// The relations (laws), each with its name and its check. A check's `Verdict` tells whether the
/// law applied, or describes the violation.
pub const LAWS: [Law<Tiers>; 11] = [
    ("the end of every call", every_call_ends),
    ("the count of calls", call_counts),
    ("the time of a held worker", blocked_worker_time),
    ("a list of one call", |tiers| {
        check_equivalent(
            tiers,
            ["{workload.0.calls: a}", "{workload.0.calls: [{class: a, parallel: true}]}"],
        )
    }),
    ("a call that is never made", |tiers| {
        check_equivalent(
            tiers,
            ["{workload.0.calls: a}", "{workload.0.calls: [a, {class: b, probability: 0}]}"],
        )
    }),
    ("one sample equal to a fixed time", |tiers| {
        check_equivalent(
            tiers,
            ["{workload.2.service: {fixed: 70ms}}", "{workload.2.service: {samples: [70ms]}}"],
        )
    }),
    ("endless patience", |tiers| {
        // `patience` is how long a client waits for an attempt to start before withdrawing it.
        check_equivalent(
            tiers,
            ["{workload.0.patience: null}", "{workload.0.patience: {fixed: 1h}}"],
        )
    }),
    ("a group equal to its nodes", |tiers| {
        check_equivalent(tiers, ["{}", "{workload.0.nodes: [web1, web2]}"])
    }),
    ("a region equal to its nodes", |tiers| {
        check_equivalent(
            tiers,
            ["{nodes.0.region: eu}", "{nodes.0.region: eu, workload.0.nodes: [eu]}"],
        )
    }),
    ("a warm-up that changes no count", warm_up),
    ("a served tier equal to plain nodes", service_equals_plain_nodes),
];

const CALLS: &str = "[a, b]|[b, a, b]|[{class: a, parallel: true}, {class: b, parallel: true}]|[a, {class: b, probability: 0.4}]";
const SERVICE_TIMES: &str = "{exponential: {mean: 90ms}}|{normal: {mean: 90ms, deviation: 60ms}}|{samples: [1ms, 50ms, 300ms]}\
    |{percentiles: {p50: 50ms, p99: 600ms}}";
const QUEUES: &str =
    "fcfs|fcfs|lifo|srtf|{round_robin: {quantum: 40ms, context_switch: 3ms}}|processor_sharing";
const DISRUPTIONS: &str = "||{policies.client: {timeout: 400ms, cancel: true}, policies.retry: fixed}|{policies.queue_limit: 1}\
    |{policies.client: {deadline: 700ms, propagate: true}, policies.retry: hedge}|{errors: {rate: 0.2}, policies.retry: fixed}\
    |{workload.0.patience: {exponential: {mean: 200ms}}, workload.2.patience: {fixed: 30ms}}\
    |{script: [{at: 1s, pause: web}, {at: 2s, resume: web}]}|{script: [{at: 1s, set_queue: processor_sharing}, {at: 2s, set_queue: srtf}]}\
    |{script: [{at: 1s, crash: web1}, {at: 1.5s, crash: b}, {at: 2s, restart: web1}, {at: 3s, restart: b}], policies.client: {timeout: 1s}}";
const REQUESTS: f64 = 30.0;
const COUNT_METRICS: [&str; 5] = [
    "clients.answered",
    "clients.attempts",
    "layers.a.requests",
    "layers.b.requests",
    "layers.b.failed",
];

pub struct Tiers {
    /// The scenario, as YAML.
    text: String,
    /// Scenario overrides under which requests may fail or wait for a node. May be empty.
    disruption: &'static str,
    /// Whether tasks on different workers can start together and end together.
    has_ties: bool,
}

impl Tiers {
    pub fn new(seed: u64) -> Self {
        let rng = &mut Rng::stream(seed, "tiers");
        // With `holds_worker`, a task keeps its CPU until its calls are answered.
        let [calls, time, queue, holds_worker, calls_of_a, cpu, network] = [
            CALLS,
            SERVICE_TIMES,
            QUEUES,
            "true|false",
            "|calls: b,|calls: b, holds_worker: true,",
            "1|3",
            "0|0|5ms",
        ]
        .map(|choices| one_of(rng, choices));
        let balance = random_policy_key::<Balance>(rng);
        let text = format!(
            "{{version: 1, seed: {seed}, until: 300s, network: {{latency: {{fixed: {network}}}}}, policies: {{queue: {queue}, balance: {balance}}},
              nodes: [{{name: web, count: 2, cpu: {cpu}}}, {{name: a, cpu: 2}}, {{name: b, count: 2}}], workload: [
                {{class: web, nodes: [web], arrivals: {{poisson: {{rate: 9}}}}, limit: {REQUESTS}, service: {time}, calls: {calls}, holds_worker: {holds_worker}}},
                {{class: a, nodes: [a], {calls_of_a} service: {time}}}, {{class: b, nodes: [b], service: {time}}}]}}"
        );
        Self {
            text,
            disruption: one_of(rng, DISRUPTIONS),
            has_ties: network == "0" && time.contains("samples"),
        }
    }

    /// Runs the scenario with `overrides`, each a YAML map from paths to values.
    fn run(&self, overrides: &[&str]) -> (World, View) {
        let maps = overrides
            .iter()
            .filter(|map| !map.is_empty())
            .map(|map| switchyard::scenario::from_text(map));
        let maps: Vec<_> = maps.collect::<Result<_, _>>().expect("overrides are maps");
        let scenario = parse_with_overrides(&self.text, &maps)
            .unwrap_or_else(|error| panic!("{error}\n{}", self.text));
        let mut world = World::new(&scenario).expect("the scenario was validated");
        assert!(world.run_with_step_limit(Time::NEVER, 5_000_000, &mut ()), "the run does not end");
        let view = world.view();
        (world, view)
    }
}

/// Returns the metric `name`, or -1 if the run does not have it.
fn value(view: &View, name: &str) -> f64 {
    metric_value(view, name).unwrap_or(-1.0)
}

fn check_metrics_agree(views: [View; 2], metrics: &[&str]) -> Verdict {
    COUNT_METRICS
        .iter()
        .chain(metrics)
        .try_fold(true, |_, name| check_close(name, value(&views[1], name), value(&views[0], name)))
}

fn check_equivalent(tiers: &Tiers, variants: [&str; 2]) -> Verdict {
    check_metrics_agree(
        variants.map(|variant| tiers.run(&[tiers.disruption, variant]).1),
        &["clients.latency.mean", "all.wait.mean"],
    )
}

/// Checks that no request stays open and no worker stays blocked on a call.
fn every_call_ends(tiers: &Tiers) -> Verdict {
    let (world, view) = tiers.run(&[tiers.disruption]);
    // `broken` means that liveness is violated, and `sentence` describes the unfinished work.
    if let Some(lost) = world.progress().unfinished.filter(|unfinished| unfinished.is_violation) {
        return Err(lost.sentence);
    }
    check_close(
        "the requests that ended",
        value(&view, "clients.answered") + value(&view, "clients.failed"),
        REQUESTS,
    )?;
    check_at_most(
        "the tasks that still run",
        view.workers.iter().map(|worker| worker.running.len() as f64).sum(),
        0.0,
    )
}

fn call_counts(tiers: &Tiers) -> Verdict {
    let view = tiers
        .run(&["{workload.0.calls: [b, {class: a, parallel: true}, {class: b, parallel: true}], workload.1.calls: b}"])
        .1;
    check_close("the calls to a", value(&view, "layers.a.requests"), REQUESTS)?;
    check_close("the calls to b", value(&view, "layers.b.requests"), 3.0 * REQUESTS)
}

/// Checks that, with ample capacity, blocking a worker during its calls adds no latency and no CPU
/// use, and that a thread is busy for as long as its request is at the tier.
fn blocked_worker_time(tiers: &Tiers) -> Verdict {
    let ample = "{nodes.0.cpu: 30, policies.queue: fcfs, network.latency: {fixed: 0}}";
    let [(_, free), (world, held)] = ["false", "true"].map(|holds_worker| {
        tiers.run(&[ample, &format!("{{workload.0.holds_worker: {holds_worker}}}")])
    });
    let threads = measured_value(&held, &world, "layers.web.threads.mean_busy");
    let busy = threads.ok_or("the web tier has no threads")? * held.now.as_secs_f64();
    check_close("the CPU use", held.metrics.utilisation, free.metrics.utilisation)?;
    check_close("the time of held workers", busy, REQUESTS * value(&held, "clients.latency.mean"))?;
    check_metrics_agree([free, held], &["clients.latency.mean"])
}

fn warm_up(tiers: &Tiers) -> Verdict {
    let [full_run, after_warm_up] =
        ["", "{warm_up: 2s}"].map(|variant| tiers.run(&[tiers.disruption, variant]).1);
    check_at_most(
        "the tasks that are measured",
        after_warm_up.metrics.all.tasks as f64,
        full_run.metrics.all.tasks as f64,
    )?;
    check_metrics_agree([full_run, after_warm_up], &["tally.arrived"])
}

/// Checks that a tier served by replicas behaves like plain nodes. A worker with replicas
/// redistributes its processors after each request, which changes the order of simultaneous
/// decisions. Ties then break differently and the balancer sees other loads, so only the counts are
/// compared if ties can occur.
fn service_equals_plain_nodes(tiers: &Tiers) -> Verdict {
    // `placed_on` names the nodes on which a service's containers start out running.
    let service = "{services: [{name: b, replicas: 2, requests: {cpu: 1}, placed_on: [b1, b2]}], workload.2.served_by: b}";
    check_metrics_agree(
        ["", service].map(|variant| tiers.run(&[variant]).1),
        if tiers.has_ties { &[] } else { &["clients.latency.mean"] },
    )
}
