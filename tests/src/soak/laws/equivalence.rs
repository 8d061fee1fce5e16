//! Equivalence laws: two scenarios that describe the same system must give the same result for
//! every task.

use super::record::RunRecord;
use super::setup::{MILD_FAULTS, Service, Setup};
use super::{Law, Verdict, check_close};
use serde_json::{Value, json};
use switchyard::expect::metric_value;

pub const LAWS: [Law<Setup>; 5] = [
    ("a service equal to plain nodes", service_equals_plain_nodes),
    ("an unrelated tier", unrelated_tier),
    ("an unrelated service", unrelated_service),
    ("a source split in two", split_source),
    ("run equal to solve", run_equals_solver),
];

const OTHER_NODES: &str = "{name: x, count: 2}";
const OTHER_TIER: &str = "{class: other, nodes: [x1, x2], arrivals: {poisson: {rate: 7}}, service: {fixed: 400ms}, limit: 40, key: k1}";
const CLASS_METRICS: [&str; 5] = [
    "classes.main.wait.mean",
    "classes.main.max_lateness",
    "layers.main.requests",
    "layers.main.failed",
    "layers.main.amplification",
];
const RUN_METRICS: [&str; 6] = [
    "mean_waiting",
    "missed",
    "tally.moved",
    "tally.preempted",
    "clients.outage",
    "clients.success",
];

/// Checks that the tasks of the class `main`, its metrics and `metrics` are equal in both setups.
fn check_equivalent(setups: [Setup; 2], metrics: &[&str]) -> Verdict {
    let [a, b] = setups.map(|setup| setup.run());
    let main_tasks = |record: &RunRecord| {
        record.events.tasks.iter().filter(|task| task.is_main).cloned().collect::<Vec<_>>()
    };
    if let Some((a, b)) = main_tasks(&a).iter().zip(main_tasks(&b)).find(|(a, b)| *a != b) {
        return Err(format!("{a:?} becomes {b:?}"));
    }
    for name in CLASS_METRICS.iter().chain(metrics) {
        let [a, b] = [&a, &b].map(|record| metric_value(&record.view, name).unwrap_or(-1.0));
        check_close(name, b, a)?;
    }
    Ok(true)
}

/// Returns `setup` with early binding (tasks are assigned to nodes on arrival) and no service, and
/// without what tiers (groups of nodes with their own workloads) would share: the replicated log,
/// the failure detector, and the faults that move containers.
fn on_plain_nodes(setup: &Setup) -> Setup {
    let script =
        if MILD_FAULTS.contains(&setup.script) { setup.script.clone() } else { String::new() };
    // `sections` holds further top-level keys of the scenario, as YAML.
    let sections = if setup.sections.contains("control") { "" } else { setup.sections };
    Setup {
        service: None,
        is_late_binding: false,
        failure_detector: "",
        script,
        sections,
        ..setup.clone()
    }
}

/// Returns the setup of [`on_plain_nodes`] with a service that fills each node with one replica.
fn with_service(setup: &Setup) -> Setup {
    // `placed_on` names the nodes on which a service's containers start out running.
    let keys = format!("placed_on: [{}]", setup.node_names());
    let service = Service {
        replicas: setup.nodes,
        max_replicas: setup.nodes,
        cpu_request: setup.cpu,
        cpu_limit: None,
        startup_time: 0.0,
        extra_yaml: keys,
    };
    Setup { service: Some(service), ..on_plain_nodes(setup) }
}

fn service_equals_plain_nodes(setup: &Setup) -> Verdict {
    check_equivalent([on_plain_nodes(setup), with_service(setup)], &RUN_METRICS)
}

fn check_unaffected_by_other_tier(alone: Setup) -> Verdict {
    check_equivalent(
        [alone.clone(), Setup { more_nodes: OTHER_NODES, more_sources: OTHER_TIER, ..alone }],
        &[],
    )
}

fn unrelated_tier(setup: &Setup) -> Verdict {
    check_unaffected_by_other_tier(Setup {
        source_keys: format!("nodes: [{}],", setup.node_names()),
        ..on_plain_nodes(setup)
    })
}

fn unrelated_service(setup: &Setup) -> Verdict {
    check_unaffected_by_other_tier(Setup {
        source_keys: "clients: 1,".to_owned(),
        ..with_service(setup)
    })
}

fn split_source(setup: &Setup) -> Verdict {
    check_equivalent([setup.clone(), Setup { sources: 2, ..setup.clone() }], &RUN_METRICS)
}

fn run_equals_solver(setup: &Setup) -> Verdict {
    let policies = [
        ("fcfs", "fcfs", json!({})),
        ("sjf", "sjf", json!({})),
        ("srtf", "srtf", json!({})),
        ("hrrn", "hrrn", json!({})),
        ("{priority: {preemptive: true}}", "priority_preemptive", json!({})),
        ("{round_robin: {quantum: 250ms}}", "rr", json!({"quantum": 0.25})),
        (
            "{round_robin: {quantum: 250ms, context_switch: 50ms}}",
            "rr",
            json!({"quantum": 0.25, "context_switch": 0.05}),
        ),
    ];
    let (queue, policy, params) = &policies[setup.seed as usize % policies.len()];

    let jobs = setup.tasks.iter().enumerate();
    let jobs = jobs
        .map(|(id, task)| json!({"id": id, "arrival": task.arrival, "length": task.work, "priority": task.priority}));
    let case = json!({"policy": policy, "params": params, "jobs": jobs.collect::<Vec<_>>()});
    let answers =
        switchyard::solve::solve(&json!({"kind": "cpu_sched/cases", "cases": [case]}).to_string())
            .text;
    let answers: Value = serde_json::from_str(&answers).map_err(|error| error.to_string())?;

    let single_node = Setup {
        nodes: 1,
        cpu: 1.0,
        speed: 1.0,
        task_cpu: 1.0,
        until: 1e3,
        io: None,
        is_late_binding: setup.is_late_binding,
        ..on_plain_nodes(setup)
    };
    let view = Setup {
        queue,
        clients: "",
        admission: "",
        sections: "",
        script: String::new(),
        ..single_node
    }
    .run()
    .view;

    for name in ["response", "wait", "turnaround"] {
        let pair =
            metric_value(&view, &format!("all.{name}.mean")).zip(answers[0]["avg"][name].as_f64());
        pair.map_or(Err(format!("no {name}")), |(run, solved)| check_close(name, run, solved))?;
    }
    Ok(true)
}
