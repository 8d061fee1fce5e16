//! Equivalence laws: two scenarios that describe the same system must give the same result for every task.

use super::draw::{Draw, MILD_FAULTS, Service};
use super::record::Record;
use super::{Law, Verdict, close};
use serde_json::{Value, json};
use switchyard::expect::figure;

pub const LAWS: [Law<Draw>; 5] = [
    ("a service equal to plain nodes", service),
    ("an unrelated tier", unrelated_tier),
    ("an unrelated service", unrelated_service),
    ("a source split in two", split_source),
    ("run equal to solve", solve),
];

const OTHER_NODES: &str = "{name: x, count: 2}";
const OTHER_TIER: &str =
    "{class: other, nodes: [x1, x2], arrivals: {poisson: {rate: 7}}, service: {fixed: 400ms}, limit: 40, key: k1}";
/*>>CLASS_METRICS*/ const OF_CLASS: [&str; 5] = [
    "classes.main.wait.mean",
    "classes.main.max_lateness",
    "layers.main.requests",
    "layers.main.failed",
    "layers.main.amplification",
];
/*>>RUN_METRICS*/ const OF_RUN: [&str; 6] =
    ["mean_waiting", "missed", "tally.moved", "tally.preempted", "clients.outage", "clients.success"];

/// Checks that the tasks of the class `main`, its metrics and `metrics` are equal in both setups.
/*>>check_equivalent*/ fn same(setups: [Draw; 2], metrics: &[&str]) -> Verdict {
    let [a, b] = setups.map(|setup| setup.run());
    let main = |record: &Record| record.events.tasks.iter().filter(|task| task.is_main).cloned().collect::<Vec<_>>();
    if let Some((a, b)) = main(&a).iter().zip(main(&b)).find(|(a, b)| *a != b) {
        return Err(format!("{a:?} becomes {b:?}"));
    }
    for name in OF_CLASS.iter().chain(metrics) {
        let [a, b] = [&a, &b].map(|record| figure(&record.view, name).unwrap_or(-1.0));
        close(name, b, a)?;
    }
    Ok(true)
}

/// Returns `setup` with early binding on plain nodes, and without what tiers would share: the replicated log, and the faults that move containers.
fn plain(setup: &Draw) -> Draw {
    let script = if MILD_FAULTS.contains(&setup.script) { setup.script.clone() } else { String::new() };
    let sections = if setup.sections.contains("control") { "" } else { setup.sections };
    Draw { service: None, is_late: false, detect: "", script, sections, ..setup.clone() }
}

/// Returns `plain(setup)` with a service that fills each node with one replica.
fn served(setup: &Draw) -> Draw {
    let keys = format!("placed_on: [{}]", setup.node_names());
    let service = Service { replicas: setup.nodes, max: setup.nodes, request: setup.cpu, limit: None, start: 0.0, keys };
    Draw { service: Some(service), ..plain(setup) }
}

fn service(setup: &Draw) -> Verdict {
    same([plain(setup), served(setup)], &OF_RUN)
}

/*>>check_unaffected_by_other_tier*/ fn beside_other_tier(alone: Draw) -> Verdict {
    same([alone.clone(), Draw { more_nodes: OTHER_NODES, more_sources: OTHER_TIER, ..alone }], &[])
}

fn unrelated_tier(setup: &Draw) -> Verdict {
    beside_other_tier(Draw { source_keys: format!("nodes: [{}],", setup.node_names()), ..plain(setup) })
}

fn unrelated_service(setup: &Draw) -> Verdict {
    beside_other_tier(Draw { source_keys: "clients: 1,".to_owned(), ..served(setup) })
}

fn split_source(setup: &Draw) -> Verdict {
    same([setup.clone(), Draw { sources: 2, ..setup.clone() }], &OF_RUN)
}

fn solve(setup: &Draw) -> Verdict {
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
    let jobs =
        jobs.map(|(id, task)| json!({"id": id, "arrival": task.arrival, "length": task.work, "priority": task.priority}));
    let case = json!({"policy": policy, "params": params, "jobs": jobs.collect::<Vec<_>>()});
    let answers = switchyard::solve::solve(&json!({"kind": "cpu_sched/cases", "cases": [case]}).to_string()).text;
    let answers: Value = serde_json::from_str(&answers).map_err(|error| error.to_string())?;
    let single_node =
        Draw { nodes: 1, cpu: 1.0, speed: 1.0, width: 1.0, until: 1e3, io: None, is_late: setup.is_late, ..plain(setup) };
    let view = Draw { queue, clients: "", admission: "", sections: "", script: String::new(), ..single_node }.run().view;
    for name in ["response", "wait", "turnaround"] {
        let pair = figure(&view, &format!("all.{name}.mean")).zip(answers[0]["avg"][name].as_f64());
        pair.map_or(Err(format!("no {name}")), |(run, solved)| close(name, run, solved))?;
    }
    Ok(true)
}
