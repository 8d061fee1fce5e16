//! Tests of the horizontal autoscaler, driven by simulated requests on running containers.

use super::{Run, built_in, parse};
use serde_json::Value;
use switchyard_scenario::Scenario;
use switchyard_trace::trace::{EventKind, ScaleBasis, ScaleLimit, ScalingEvent};

/// Returns each scaling decision of a run: its time in seconds, the new replica count, its basis
/// (such as the metric or a schedule), and any limit that restricted it (a scaling policy, the
/// stabilisation window or the replica bounds).
fn decisions(run: &Run) -> Vec<(u64, u16, ScaleBasis, Option<ScaleLimit>)> {
    let decision = |(second, adjustment)| match adjustment {
        ScalingEvent::ReplicasDecided { to, basis, limit, .. } => Some((second, to, basis, limit)),
        _ => None,
    };
    run.scaling_events().filter_map(decision).collect()
}

/// Builds a scenario that reproduces a `kube/hpa` reference case at the autoscaler's first
/// evaluation. Each ready container has a node, unready ones find none, and one without metrics
/// gets its node just before the evaluation. The load consists of requests for 0.1 CPU that outlast
/// the run. A custom metric's value is represented by 100 requests, with the target scaled to
/// match.
fn scenario_for_case(case: &Value) -> String {
    let replicas = case["current_replicas"].as_u64().unwrap();
    let pods = case["pods"].as_array().cloned().unwrap_or_default();
    let unready = pods.iter().filter(|pod| pod["state"] == "unready").count() as u64;
    let missing = pods.iter().filter(|pod| pod["usage"].is_null()).count() as u64;
    let ready = replicas - unready - missing;

    let (metric, target, requests) = if pods.is_empty() {
        let sum: f64 =
            case["values"].as_array().unwrap().iter().map(|value| value.as_f64().unwrap()).sum();
        let metric = match case["metric"].as_str().unwrap() {
            "pods value" => "concurrency",
            "object value" => "total_backlog",
            _ => "backlog",
        };
        (metric, case["target"].as_f64().unwrap() * 100.0 / sum + 0.001, 100)
    } else {
        let used = pods
            .iter()
            .filter(|pod| pod["state"] == "ready")
            .filter_map(|pod| pod["usage"].as_u64());
        ("cpu", case["target_percent"].as_f64().unwrap(), used.sum::<u64>() / 100)
    };

    let late_nodes = "{at: 14s, add_node: {cpu: 10, containers: 1}},".repeat(missing as usize);
    // `placed_on` names the nodes on which a service's containers start out running.
    format!(
        "until: 16s
nodes: [{{count: {ready}, cpu: 10, containers: 1}}]
workload: [{{class: requests, cpu: 0.1, tasks: [{}]}}]
services: [{{name: web, replicas: {replicas}, requests: {{cpu: 1}}, limits: {{cpu: 10}}, placed_on: [{}]}}]
policies: {{balance: least_connections}}
script: [{late_nodes}]
autoscale: {{services: [{{service: web, class: requests, max: 20, metric: {metric}, target: {target}, down: {{window: 0}}}}]}}",
        "{work: 1m},".repeat(requests as usize),
        (1..=ready).map(|node| format!("w{node},")).collect::<String>(),
    )
}

#[test]
fn simulated_autoscaler_reproduces_the_published_hpa_cases() {
    let documents = serde_json::Deserializer::from_str(include_str!(
        "../../../../../../tests/oracles/kube.json"
    ))
    .into_iter::<Value>();
    let hpa =
        documents.map(Result::unwrap).find(|document| document["kind"] == "kube/hpa").unwrap();
    let cases = hpa["cases"].as_array().unwrap();
    assert_eq!(cases.len(), 6);
    for case in cases {
        let run = Run::to_end(&parse(&scenario_for_case(case)));
        assert_eq!(Some(run.metric("services.web.desired")), case["expect"].as_f64(), "{case}");
    }
}

/// Runs a service that starts with one container and receives `requests` requests that outlast the
/// run.
fn run_with_backlog(requests: usize, scaler: &str) -> Run {
    Run::to_end(&parse(&format!(
        "until: 80s
nodes: [{{cpu: 100}}]
workload: [{{class: requests, tasks: [{}]}}]
services: [{{name: web, requests: {{cpu: 1}}}}]
autoscale: {{services: [{{service: web, class: requests, metric: backlog, target: 1, {scaler}}}]}}",
        "{work: 1h},".repeat(requests)
    )))
}

#[test]
fn policies_and_bounds_limit_scale_up() {
    use ScaleLimit::{Bounds, Policy};
    let steps = |scaler| {
        decisions(&run_with_backlog(50, scaler))
            .into_iter()
            .map(|(_, replicas, _, limit)| (replicas, limit))
            .collect::<Vec<_>>()
    };
    let doubling =
        [(5, Some(Policy)), (10, Some(Policy)), (20, Some(Policy)), (40, Some(Policy)), (50, None)];
    assert_eq!(steps("max: 100"), doubling);
    assert_eq!(
        steps("max: 6, up: {policies: [{by: 3, per: 1m}]}"),
        [(4, Some(Policy)), (6, Some(Bounds))]
    );
    let fast = [(3, Some(Policy)), (8, Some(Policy)), (20, Some(Policy)), (50, None)];
    assert_eq!(steps("max: 100, up: {policies: [{by: 150%, per: 15s}]}"), fast);
}

#[test]
fn only_scale_up_policies_may_exceed_100_percent() {
    let error = |direction: &str, by: &str| {
        let scaler = format!(
            "{{service: web, class: c, max: 9, metric: backlog, target: 1, {direction}: {{policies: [{{by: {by}, per: 15s}}]}}}}"
        );
        let rest = "version: 1\nuntil: 1s\nnodes: [{}]\nworkload: [{class: c, tasks: [{work: 1s}]}]\nservices: [{name: web}]";
        Scenario::parse(&format!("{rest}\nautoscale: {{services: [{scaler}]}}"))
            .err()
            .map(|error| error.message)
    };
    assert_eq!(error("up", "255%"), None);
    assert_eq!(error("down", "100%"), None);
    assert_eq!(error("down", "101%").unwrap(), "101 is out of range: expected 0 to 100");
    assert!(error("up", "1000001%").unwrap().contains("at most 1000000% up"));
    assert_eq!(error("down", "900%").unwrap(), "900 is out of range: expected 0 to 100");
}

#[test]
fn schedule_raises_replicas_and_the_stabilization_window_holds_them() {
    use ScaleBasis::{Metric, Schedule};
    let run = run_with_backlog(
        1,
        "max: 9, down: {window: 30s}, schedule: [{at: 10s, for: 10s, every: 1m, min: 4}]",
    );
    let expected =
        [(15, 4, Schedule, None), (30, 4, Metric, Some(ScaleLimit::Window)), (45, 1, Metric, None)];
    assert_eq!(decisions(&run), [&expected[..], &[(75, 4, Schedule, None)]].concat());
}

#[test]
fn a_window_ends_the_oscillation_and_an_initialization_period_the_stampede() {
    let metric = |key, overrides: &[_], name| Run::to_end(&built_in(key, overrides)).metric(name);
    let window = [("autoscale.services.0.down.window", "5m")];
    assert!(metric("autoscaler-oscillates", &window, "autoscalers.web.reversals") <= 1.0);
    let initialization = [("autoscale.services.0.initialization", "90s")];
    assert!(metric("scale-up-stampede", &initialization, "autoscalers.web.peak") <= 10.0);
}

#[test]
fn a_forecast_has_containers_ready_before_the_wave() {
    let p99 = |overrides: &[_]| {
        Run::to_end(&built_in("predictive-scaling", overrides)).metric("all.turnaround.p99")
    };
    assert!(2.0 * p99(&[]) < p99(&[("autoscale.services.0.predict", "null")]));
}

#[test]
fn recommended_cpu_request_is_steady_usage_plus_a_margin() {
    let run = Run::to_end(&parse(
        "until: 10m
nodes: [{cpu: 4}]
workload: [{class: requests, cpu: 0.4, tasks: [{work: 1h}]}]
services: [{name: web, requests: {cpu: 2}}]
autoscale: {services: [{service: web, class: requests, max: 1, target: 50}]}",
    ));
    // A bucket of the histogram is 5 % wide.
    assert!((0.4 * 1.15..0.42 * 1.15).contains(&run.metric("autoscalers.web.cpu.target")));
}

#[test]
fn no_more_requests_run_than_containers_have_slots_whoever_leads() {
    for (control, queue) in [("none", "fcfs"), ("none", "sjf"), ("raft", "fcfs")] {
        let crash = if control == "raft" { "{at: 4s, crash: leader}" } else { "" };
        let run = Run::to_end(&parse(&format!(
            "until: 25s
control: {control}
nodes: [{{count: 3, cpu: 2}}]
workload: [{{class: requests, arrivals: {{poisson: {{rate: 8}}}}, service: {{fixed: 500ms}}, limit: 40}}]
services: [{{name: web, requests: {{cpu: 1}}}}]
policies: {{queue: {queue}}}
script: [{crash}]
autoscale: {{services: [{{service: web, class: requests, max: 3, target: 50, every: 1s}}]}}"
        )));
        let mut running = 0;
        let mut max_running = 0;
        for event in run.trace.iter() {
            running += i32::from(matches!(event.kind, EventKind::TaskStarted { .. }));
            running -= i32::from(matches!(event.kind, EventKind::TaskFinished { .. }));
            max_running = max_running.max(running);
        }
        assert_eq!(max_running, 3, "{control}, {queue}");
        assert_eq!(run.view.tally.completed, 40, "{control}, {queue}");
    }
}
