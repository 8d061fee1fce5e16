//! Properties that every queue discipline must have: it completes all tasks under early and late
//! binding, on several nodes, with a placement policy, when it is activated in the middle of a run,
//! and when the leader changes.

use std::collections::BTreeMap;
use switchyard_base::clock::Time;
use switchyard_base::policy::Family;
use switchyard_base::rng::Rng;
use switchyard_policies::queue::Queue;
use switchyard_scenario::Scenario;
use switchyard_trace::trace::{EventKind, Trace};
use switchyard_world::view::View;
use switchyard_world::world::World;

fn run(text: &str) -> (View, Trace) {
    let scenario = Scenario::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let mut world = World::new(&scenario).unwrap();
    let mut trace = Trace::new(1_000_000);
    world.run(Time::NEVER, &mut trace);
    assert_eq!(world.violation(), None, "{text}");
    (world.view(), trace)
}

fn discipline_keys() -> impl Iterator<Item = &'static str> {
    Queue::TABLE.iter().map(|entry| entry.key)
}

/// Returns the bars of the Gantt chart as `(task, start, end)`. Adjacent bars of one task are
/// merged.
fn gantt_bars(trace: &Trace) -> Vec<(u32, u64, u64)> {
    let mut bars: Vec<(u32, u64, u64)> = Vec::new();
    let mut running = BTreeMap::new();
    for event in trace.iter() {
        match event.kind {
            EventKind::TaskStarted { task, .. } => {
                running.insert(task, event.at.0);
            }
            EventKind::TaskFinished { task, .. } | EventKind::TaskPreempted { task, .. } => {
                let start = running.remove(&task).unwrap();
                match bars.last_mut() {
                    Some((last_task, _, end)) if *last_task == task.0 && *end == start => {
                        *end = event.at.0
                    }
                    _ => bars.push((task.0, start, event.at.0)),
                }
            }
            _ => {}
        }
    }
    bars
}

/// Returns the YAML of `count` random tasks that need up to `processors` processors each.
fn random_tasks_yaml(rng: &mut Rng, count: u64, processors: u64) -> String {
    let mut task = |at: u64| {
        let mut up_to = |max: u64| rng.below(max) + 1;
        format!(
            "      - {{arrival: {at}s, work: {}s, cpu: {}, priority: {}, deadline: {}s, period: {}s, weight: {}, tenant: t{}}}\n",
            up_to(5),
            up_to(processors),
            up_to(4),
            up_to(30),
            up_to(20),
            up_to(5),
            up_to(3)
        )
    };
    (0..count).map(|index| task(index * 2 % 31)).collect()
}

#[test]
fn single_worker_schedule_is_the_same_under_early_and_late_binding() {
    let mut rng = Rng::stream(5, "bindings");
    for key in [
        "fcfs",
        "sjf",
        "srtf",
        "{priority: {preemptive: true}}",
        "edf",
        "rate_monotonic",
        "least_laxity",
        "{wspt: {preemptive: true}}",
        "lpt",
        "easy",
        "conservative",
        "max_min",
        "drf",
    ] {
        for _ in 0..20 {
            let tasks = random_tasks_yaml(&mut rng, 9, 1);
            let chart = |binding: &str| {
                let head = format!(
                    "version: 1\nnodes: [{{cpu: 1}}]\npolicies: {{binding: {binding}, queue: {key}}}\n"
                );
                gantt_bars(&run(&format!("{head}workload:\n  - tasks:\n{tasks}")).1)
            };
            assert_eq!(chart("early"), chart("late"), "{key}\n{tasks}");
        }
    }
}

#[test]
fn every_discipline_completes_all_tasks_on_several_nodes() {
    let mut rng = Rng::stream(6, "nodes");
    for key in discipline_keys() {
        for (binding, extra_policies) in [
            ("early", ""),
            ("late", ""),
            ("late", ", place: best_fit"),
            ("late", ", predict: estimate"),
        ] {
            let tasks = random_tasks_yaml(&mut rng, 40, 3);
            let (view, _) = run(&format!(
                "version: 1\nuntil: 1h\nnodes: [{{cpu: 3}}, {{cpu: 4, speed: 0.5}}]\npolicies: {{binding: {binding}, queue: {key}{extra_policies}}}\nworkload:\n  - tasks:\n{tasks}"
            ));
            assert_eq!(view.tally.completed, 40, "{key} {binding} {extra_policies}\n{tasks}");
        }
    }
}

#[test]
fn discipline_can_be_switched_at_any_time() {
    let mut rng = Rng::stream(7, "switch");
    for key in discipline_keys() {
        let tasks = random_tasks_yaml(&mut rng, 40, 3);
        let script: String = discipline_keys()
            .enumerate()
            .map(|(index, other)| {
                let at = 3 * index + 1;
                format!(
                    "  - {{at: {at}s, set_queue: {other}}}\n  - {{at: {}s, set_queue: {key}}}\n",
                    at + 1
                )
            })
            .filter(|step| !step.starts_with(&format!("  - {{at: 1s, set_queue: {key}}}")))
            .collect();
        for binding in ["early", "late"] {
            let (view, _) = run(&format!(
                "version: 1\nuntil: 1h\nnodes: [{{cpu: 3}}, {{cpu: 4}}]\npolicies: {{binding: {binding}, queue: {key}}}\nworkload:\n  - tasks:\n{tasks}script:\n{script}"
            ));
            assert_eq!(view.tally.completed, 40, "{key} {binding}\n{tasks}");
        }
    }
}

#[test]
fn every_discipline_survives_a_leader_change() {
    let mut rng = Rng::stream(8, "leaders");
    for key in discipline_keys() {
        let tasks = random_tasks_yaml(&mut rng, 30, 3);
        let (view, _) = run(&format!(
            "version: 1\nuntil: 5m\ncontrol: {{raft: {{nodes: 3}}}}\nnodes: [{{cpu: 3}}, {{cpu: 4}}]\npolicies: {{binding: late, queue: {key}, detect: {{heartbeat: 500ms, timeout: 2s}}}}\nworkload:\n  - tasks:\n{tasks}script:\n  - {{at: 9s, crash: leader}}\n  - {{at: 15s, crash: w2}}\n  - {{at: 20s, restart: w2}}\n"
        ));
        assert_eq!(view.tally.completed, 30, "{key}\n{tasks}");
    }
}

#[test]
fn urgent_task_preempts_the_least_urgent_tasks_of_one_node() {
    // The urgent task needs three processors, so it preempts the two tasks of priority 8 on w2, not
    // the one of priority 9 on w1.
    let (_, trace) = run("version: 1
nodes: [{cpu: 3}, {cpu: 3}]
policies: {binding: late, queue: {priority: {preemptive: true}}, balance: least_connections}
workload:
  - class: a
    priority: 3
    tasks: [{name: a, work: 9s, cpu: 2}]
  - class: b
    priority: 8
    tasks: [{name: b, work: 9s, cpu: 2}, {name: c, work: 9s, cpu: 1}]
  - class: d
    priority: 9
    tasks: [{name: d, arrival: 1s, work: 9s, cpu: 1}]
  - class: urgent
    tasks: [{name: e, arrival: 2s, work: 1s, cpu: 3, priority: 1}]
");
    let stopped =
        trace.iter().filter(|event| matches!(event.kind, EventKind::TaskPreempted { .. }));
    let stopped: Vec<_> = stopped.map(|event| event.at.0 / 1_000_000).collect();
    assert_eq!(stopped, [2, 2]);
    let started = trace.iter().filter_map(|event| match event.kind {
        EventKind::TaskStarted { task, .. } => Some((event.at.0 / 1_000_000, task.0)),
        _ => None,
    });
    assert!(started.into_iter().any(|start| start == (2, 4)), "the urgent one starts at once");
}

#[test]
fn backfilling_overrides_the_balancer_with_its_planned_node() {
    // `wide` has a reservation on w2 at 4 s. `filler` would delay it there, so it must run on w1,
    // whatever the balancer prefers.
    let (_, trace) = run("version: 1
nodes: [{cpu: 3}, {cpu: 3}]
policies: {binding: late, queue: easy, balance: greedy}
workload:
  - tasks:
      - {name: long, work: 20s, cpu: 2}
      - {name: short, work: 4s, cpu: 2}
      - {name: wide, arrival: 1s, work: 5s, cpu: 3}
      - {name: filler, arrival: 2s, work: 9s, cpu: 1}
");
    let started: Vec<_> = trace
        .iter()
        .filter_map(|event| match event.kind {
            EventKind::TaskStarted { task, node, .. } => {
                Some((event.at.0 / 1_000_000, task.0, node.0))
            }
            _ => None,
        })
        .collect();
    assert_eq!(started, [(0, 0, 0), (0, 1, 1), (2, 3, 0), (4, 2, 1)]);
}

#[test]
fn tasks_without_a_tenant_count_as_a_separate_tenant() {
    for key in ["max_min", "drf"] {
        let (view, _) = run(&format!(
            "version: 1
nodes: [{{cpu: 2}}]
policies: {{binding: late, queue: {key}}}
workload:
  - {{class: flood, tenant: flood, arrivals: {{uniform: {{low: 1ms, high: 1ms}}}}, service: {{fixed: 1s}}, limit: 20}}
  - class: other
    tasks: [{{arrival: 100ms, work: 1s}}]
"
        ));
        let other = &view.classes[1].metrics;
        assert!(other.wait.max <= 1.0, "{key}: it waits {} s", other.wait.max);
    }
}

/// Returns the first start time of each task of the class `late`, in microseconds, and the number
/// of preemptions.
fn late_starts_and_preemptions(trace: &Trace) -> (Vec<u64>, usize) {
    let mut late = Vec::new();
    let mut starts = Vec::new();
    let mut preempted = 0;
    for event in trace.iter() {
        match event.kind {
            EventKind::TaskArrived { task, class, .. } if class.0 == 1 => late.push(task),
            EventKind::TaskStarted { task, attempt: 1, .. } if late.contains(&task) => {
                starts.push(event.at.0)
            }
            EventKind::TaskPreempted { .. } => preempted += 1,
            _ => {}
        }
    }
    (starts, preempted)
}

/// Returns a scenario in which one tenant fills eight processors with one-hour tasks and another
/// arrives a minute later.
fn late_tenant_scenario(queue: &str, late_settings: &str, rest: &str) -> String {
    let tasks = "arrivals: {uniform: {low: 1ms, high: 1ms}}, service: {fixed: 3600s}, limit: 12";
    format!(
        "version: 1
nodes: [{{count: 2, cpu: 4}}]
policies: {{binding: late, queue: {queue}}}
workload:
  - {{class: early, tenant: early, {tasks}}}
  - {{class: late, tenant: late, start: 60s, {late_settings}, {tasks}}}
{rest}"
    )
}

#[test]
fn a_later_tenant_gets_its_share_back_within_a_second() {
    for key in ["max_min", "drf"] {
        let (starts, preempted) =
            late_starts_and_preemptions(&run(&late_tenant_scenario(key, "weight: 1", "")).1);
        assert_eq!(starts[0] / 1_000_000, 3_600, "{key} without reclaim");
        assert_eq!(preempted, 0, "{key} without reclaim");
        let queue = format!("{{{key}: {{reclaim: true}}}}");
        // `share` is the late tenant's share in tasks, and `victims` the number of tasks preempted
        // for it.
        for (late_settings, share, victims) in
            [("weight: 1", 4, 4), ("weight: 3", 6, 6), ("cpu: 2", 2, 4), ("cpu: 3", 1, 3)]
        {
            for rest in ["until: 62s", "until: 62s\ncontrol: {raft: {nodes: 3}}"] {
                let (starts, preempted) = late_starts_and_preemptions(
                    &run(&late_tenant_scenario(&queue, late_settings, rest)).1,
                );
                assert_eq!(starts.len(), share, "{key}, {late_settings}, {rest}");
                assert_eq!(preempted, victims, "{key}, {late_settings}, {rest}");
                assert!(
                    starts.iter().all(|start| *start < 61_000_000),
                    "{key}, {late_settings}, {rest}: {starts:?}"
                );
            }
        }
    }
}

#[test]
fn all_tasks_complete_when_tenants_reclaim_shares() {
    let mut rng = Rng::stream(1, "reclaim");
    let mut preempted = 0;
    for seed in 0..60 {
        let source = |tenant: u64| {
            let cpu = 1 + rng.below(3);
            let memory = rng.below(4);
            let weight = 1 + rng.below(3);
            format!(
                "  - {{class: c{tenant}, tenant: t{}, cpu: {cpu}, memory: {memory}, weight: {weight}, start: {tenant}s, limit: 10,
     arrivals: {{poisson: {{rate: 5}}}}, service: {{exponential: {{mean: 2s}}}}}}\n",
                tenant % 3
            )
        };
        let workload: String = (0..4).map(source).collect();
        let key = ["max_min", "drf"][seed % 2];
        let rest = ["", "network: {latency: {fixed: 5ms}}", ""][seed % 3];
        let binding = if seed % 10 == 9 { "early" } else { "late" };
        let text = format!(
            "version: 1
seed: {seed}
nodes: [{{count: 2, cpu: 4, memory: 6}}]
policies: {{binding: {binding}, queue: {{{key}: {{reclaim: true}}}}}}
{rest}
workload:
{workload}"
        );

        let mut world = World::new(&Scenario::parse(&text).unwrap()).unwrap();
        let mut trace = Trace::new(100_000);
        assert!(
            world.run_with_step_limit(Time::NEVER, 5_000, &mut trace),
            "it does not end:\n{text}"
        );

        assert_eq!(world.tally().completed, 40, "{text}");
        assert_eq!(world.violation(), None, "{text}");
        preempted += late_starts_and_preemptions(&trace).1;
    }

    assert!(preempted > 100, "{preempted}");
}
