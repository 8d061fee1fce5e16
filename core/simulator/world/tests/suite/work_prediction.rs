//! Tests of work prediction: queue disciplines and balancers use the predicted work, while
//! execution uses the actual work.

use switchyard_base::clock::Time;
use switchyard_base::policy::Family;
use switchyard_policies::predict::Predict;
use switchyard_scenario::Scenario;
use switchyard_support::Edited as _;
use switchyard_trace::trace::{EventKind, Fingerprint, Trace};
use switchyard_world::view::View;
use switchyard_world::world::World;

fn world(text: &str) -> World {
    World::new(&Scenario::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"))).unwrap()
}

fn run(text: &str) -> (View, Trace) {
    let mut world = world(text);
    let mut trace = Trace::new(1_000_000);
    world.run(Time::NEVER, &mut trace);
    (world.view(), trace)
}

/// Returns each task start as `(time in seconds, task ID)`.
fn starts(trace: &Trace) -> Vec<(u64, u32)> {
    let started = trace.iter().filter_map(|event| match event.kind {
        EventKind::TaskStarted { task, .. } => Some((event.at.0 / 1_000_000, task.0)),
        _ => None,
    });
    started.collect()
}

/// Returns a scenario with two classes of different task length, both with misleading estimates.
fn two_class_scenario(policies: &str) -> String {
    format!(
        "version: 1
seed: 9
until: 5m
nodes: [{{count: 2}}]
policies: {{{policies}}}
workload:
  - {{class: a, arrivals: {{poisson: {{rate: 1}}}}, service: {{exponential: {{mean: 600ms}}}}, estimate: 5s, limit: 200}}
  - {{class: b, arrivals: {{poisson: {{rate: 0.3}}}}, service: {{exponential: {{mean: 3s}}}}, estimate: 1s, limit: 60}}
"
    )
}

#[test]
fn round_robin_is_unaffected_by_the_predictor() {
    // Returns a hash of all events of the run.
    let fingerprint = |predict: &str| {
        let mut fingerprint = Fingerprint::default();
        world(&two_class_scenario(&format!(
            "queue: {{round_robin: {{quantum: 1s}}}}, predict: {predict}"
        )))
        .run(Time::NEVER, &mut fingerprint);
        fingerprint.to_string()
    };
    for predictor in Predict::TABLE {
        assert_eq!(fingerprint(predictor.key), fingerprint("exact"), "{}", predictor.key);
    }
}

#[test]
fn every_task_does_its_true_work_whatever_was_predicted() {
    for predictor in Predict::TABLE {
        for queue in ["sjf", "srtf", "least_laxity", "{wspt: {preemptive: true}}", "lpt"] {
            let (view, trace) = run(&two_class_scenario(&format!(
                "binding: late, queue: {queue}, predict: {}",
                predictor.key
            )));
            assert_eq!(view.tally.completed, 260);
            let mut work = vec![0; 260];
            let mut left = vec![None; 260];
            for event in trace.iter() {
                match event.kind {
                    EventKind::TaskArrived { task, work: total, .. } => {
                        work[task.index()] = total.0
                    }
                    EventKind::TaskStarted { task, remaining, .. } => {
                        let expected = left[task.index()].unwrap_or(work[task.index()]);
                        assert_eq!(remaining.0, expected, "{} {queue}", predictor.key);
                    }
                    EventKind::TaskPreempted { task, remaining, .. } => {
                        left[task.index()] = Some(remaining.0)
                    }
                    _ => {}
                }
            }
        }
    }
}

#[test]
fn shortest_job_first_orders_by_user_estimates() {
    let jobs = "version: 1
nodes: [{cpu: 1}]
policies: {queue: sjf, predict: PREDICT}
workload:
  - tasks:
      - {work: 20s, estimate: 2s}
      - {work: 1s, estimate: 1m}
      - {work: 3s}
";
    let order = |predict: &str| starts(&run(&jobs.edited("PREDICT", predict)).1);
    assert_eq!(order("exact"), [(0, 1), (1, 2), (4, 0)]);
    assert_eq!(order("estimate"), [(0, 0), (20, 2), (23, 1)], "who says nothing is known");
    assert_eq!(order("{estimate: {factor: 100}}"), [(0, 2), (3, 0), (23, 1)]);
    let (view, _) = run(&jobs.edited("PREDICT", "estimate"));
    assert!((view.metrics.prediction_error - (18.0 + 59.0) / 3.0).abs() < 1e-9);
}

#[test]
fn a_balancer_counts_the_backlog_as_predicted() {
    let jobs = "version: 1
nodes: [{count: 2}]
policies: {balance: greedy, predict: PREDICT}
workload:
  - tasks:
      - {work: 9s, estimate: 1s}
      - {arrival: 100ms, work: 2s, estimate: 8s}
      - {arrival: 200ms, work: 1s, estimate: 1s}
";
    let last_assigned_node = |predict: &str| {
        let (_, trace) = run(&jobs.edited("PREDICT", predict));
        let mut newest = trace.iter().collect::<Vec<_>>().into_iter().rev();
        newest.find_map(|event| match event.kind {
            EventKind::TaskAssigned { node, .. } => Some(node.0),
            _ => None,
        })
    };
    assert_eq!(last_assigned_node("exact"), Some(1));
    assert_eq!(last_assigned_node("estimate"), Some(0));
}

#[test]
fn a_task_that_outlives_its_prediction_looks_almost_done() {
    // The task is estimated at 1 s and takes 9 s. After 1 s no other task seems shorter, so none
    // preempts it.
    let (_, trace) = run("version: 1
nodes: [{cpu: 1}]
policies: {queue: srtf, predict: estimate}
workload:
  - tasks:
      - {work: 9s, estimate: 1s}
      - {arrival: 2s, work: 100ms, estimate: 100ms}
");
    assert_eq!(starts(&trace), [(0, 0), (9, 1)]);
}

#[test]
fn predictors_survive_policy_switches_and_leader_changes() {
    for predictor in Predict::TABLE {
        let script = format!(
            "script:\n  - {{at: 20s, set_predict: {}}}\n  - {{at: 60s, set_predict: exact}}\n",
            predictor.key
        );
        let (view, _) = run(&(two_class_scenario("queue: sjf, predict: percentile")
            + &script
                .replace("set_predict: percentile", "set_predict: {percentile: {percent: 50}}")));
        assert_eq!(view.tally.completed, 260, "{}", predictor.key);
        let control = "control: {raft: {nodes: 3}}\n";
        let policies = format!(
            "binding: late, queue: sjf, predict: {}, detect: {{heartbeat: 500ms, timeout: 2s}}",
            predictor.key
        );
        let text = two_class_scenario(&policies).edited("nodes: [", &format!("{control}nodes: ["))
            + "script:\n  - {at: 30s, crash: leader}\n";
        let (view, _) = run(&text);
        assert_eq!(view.tally.completed, 260, "{}", predictor.key);
    }
}

#[test]
fn cloned_world_continues_like_the_original() {
    let bandits = ["ucb1", "thompson", "epsilon_greedy"]
        .map(|algorithm| format!("balance: {{bandit: {{algorithm: {algorithm}}}}}"));
    let predictors = Predict::TABLE
        .iter()
        .map(|predictor| format!("queue: sjf, balance: greedy, predict: {}", predictor.key));
    for policies in predictors.chain(bandits) {
        let mut original = world(&two_class_scenario(&policies));
        original.run(Time(60_000_000), &mut ());
        let mut copy = original.clone();
        let [mut original_fingerprint, mut copy_fingerprint] =
            [Fingerprint::default(), Fingerprint::default()];
        original.run(Time::NEVER, &mut original_fingerprint);
        copy.run(Time::NEVER, &mut copy_fingerprint);
        assert_eq!(original_fingerprint.to_string(), copy_fingerprint.to_string(), "{policies}");
    }
}
