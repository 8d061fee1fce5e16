//! Tests that times count the open work with its age so far, and that young work lowers none.

use crate::measured_window::{assert_metrics, run};
use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_world::expect::measured_value;
use switchyard_world::world::World;

/// The short tasks keep the only core busy, so the long one never runs.
const STARVED: &str = "until: 100s, nodes: [{}], policies: {queue: sjf}, workload: [
    {class: short, arrivals: {deterministic: {every: 1s}}, service: {fixed: 1s}},
    {class: long, tasks: [{arrival: 1.5s, work: 5s, deadline: 10s}]}]";

#[test]
fn a_starved_task_counts_in_every_time() {
    assert_metrics(
        STARVED,
        &[
            ("all.wait.max", Some(98.5)),
            ("all.wait.p99.9", Some(98.5)),
            ("all.wait.p50", Some(0.0)),
            ("all.response.max", Some(98.5)),
            ("all.turnaround.max", Some(98.5)),
            ("all.slowdown.max", Some(19.7)),
            ("all.late", Some(1.0)),
            ("all.mean_tardiness", Some(88.5)),
            ("classes.long.wait.max", None),
        ],
    );
    assert_eq!(run(STARVED).metrics().all.wait.max, 98.5);
}

#[test]
fn a_goal_counts_open_work_before_the_run_is_over() {
    let scenario = Scenario::parse(&format!("{{version: 1, {STARVED}}}")).unwrap();
    let mut world = World::new(&scenario).unwrap();
    world.run(Time(50_000_000), &mut ());

    let view = world.view();
    assert_eq!(measured_value(&view, &world, "all.wait.max"), Some(48.5));
    assert_eq!(measured_value(&view, &world, "all.late"), Some(1.0));
    assert_eq!(measured_value(&view, &world, "all.wait.max above 40"), Some(1.0));
    assert_eq!(world.final_view().metrics.all.wait.max, 48.5);
}

#[test]
fn work_that_is_stuck_in_a_run_without_an_end_takes_for_ever() {
    const ENDLESS: Option<f64> = Some(f64::INFINITY);
    assert_metrics(
        "nodes: [{name: a}], script: [{at: 2500ms, crash: a}], workload: [
            {class: early, tasks: [{work: 1s}, {work: 1s}]},
            {class: started, tasks: [{arrival: 100ms, work: 1s}]},
            {class: last, tasks: [{arrival: 200ms, work: 1s, deadline: 60s}]}]",
        &[
            ("all.turnaround.p50", Some(2.0)),
            ("all.turnaround.p90", ENDLESS),
            ("all.wait.mean", ENDLESS),
            ("all.response.max", ENDLESS),
            ("all.max_lateness", ENDLESS),
            ("makespan", ENDLESS),
            ("missed_deadlines", Some(1.0)),
            ("classes.early.turnaround.max", Some(2.0)),
            ("classes.early.weighted_turnaround", Some(1.5)),
        ],
    );
    assert_metrics(
        "nodes: [{name: a}], script: [{at: 1500ms, crash: a}], policies: {client: {}},
         workload: [{class: web, tasks: [{work: 1s}, {work: 1s}]}]",
        &[
            ("clients.latency.p50", Some(1.0)),
            ("clients.latency.max", ENDLESS),
            ("requests.latency.max", ENDLESS),
            ("layers.web.latency.max", ENDLESS),
        ],
    );
}

#[test]
fn a_burst_before_the_end_lowers_no_time() {
    assert_metrics(
        "until: 10s, nodes: [{cpu: 9}], workload: [{timeout: 1h, tasks: [{work: 4s}, {work: 1h},
           {arrival: 9s, work: 5s}, {arrival: 9s, work: 5s}, {arrival: 9s, work: 5s}]}]",
        &[
            ("requests.latency.mean", Some(7.0)),
            ("requests.latency.p50", Some(4.0)),
            ("clients.latency.mean", Some(7.0)),
            ("all.turnaround.mean", Some(7.0)),
            ("all.weighted_turnaround", Some(7.0)),
            ("makespan", Some(10.0)),
        ],
    );
}

#[test]
fn calls_that_hang_count_in_the_times_of_their_tiers() {
    assert_metrics(
        "until: 10s, nodes: [{name: web, cpu: 4}, {name: db}], script: [{at: 3s, pause: db}],
         workload: [
           {class: web, nodes: [web], calls: [{class: db, connections: 1}],
            tasks: [{work: 1s}, {arrival: 3s, work: 1s}, {arrival: 4s, work: 1s}]},
           {class: db, nodes: [db], service: {fixed: 1s}}]",
        &[
            ("layers.web.latency.p99", Some(7.0)),
            ("layers.db.latency.max", Some(6.0)),
            ("layers.db.connection_wait.max", Some(5.0)),
            ("layers.db.backlog.mean_age", Some(11.0 / 3.0)),
        ],
    );
}

#[test]
fn an_unfinished_job_counts_in_the_mean_turnaround() {
    assert_metrics(
        "until: 100s, nodes: [{cpu: 3}], policies: {binding: late}, batch: {jobs: [
           {name: quick, stages: [{tasks: 1, service: {fixed: 10s}}]},
           {name: slow, stages: [{tasks: 1, service: {fixed: 1h}}]},
           {name: young, arrival: 99s, stages: [{tasks: 1, service: {fixed: 1h}}]},
           {name: later, arrival: 200s, stages: [{tasks: 1, service: {fixed: 1s}}]}]}",
        &[("batch.turnaround", Some(55.0)), ("jobs.later.wait", None)],
    );
}

#[test]
fn writes_without_a_leader_count_in_the_latency_of_the_probe() {
    let world = run("until: 10s, nodes: [{}], control: {raft: {nodes: 3}}, compare: {},
        script: [{at: 2s, crash: n1}, {at: 2s, crash: n2}, {at: 2s, crash: n3}]");
    let latency = measured_value(&world.view(), &world, "probe.latency.max").unwrap();
    assert!((7.5..8.5).contains(&latency), "{latency}");
    assert_eq!(world.progress().write_latency.unwrap().max, latency);
}
