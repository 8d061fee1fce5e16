//! Tests that the statistics leave out the warm-up alike, and count the tenants that get nothing.

use switchyard_base::clock::Time;
use switchyard_scenario::RunConfig;
use switchyard_trace::predicate::Facts;
use switchyard_world::expect::measured_value;
use switchyard_world::world::World;

fn run(keys: &str) -> World {
    let config = RunConfig::parse(&format!("{{version: 1, {keys}}}")).unwrap();
    let mut world = World::from_config(&config).unwrap();
    world.run(Time::NEVER, &mut ());
    world
}

fn assert_metrics(keys: &str, expected: &[(&str, Option<f64>)]) {
    let world = run(keys);
    let round = |value: f64| (value * 1e4).round() / 1e4;
    for (name, value) in expected {
        let measured = measured_value(&world.view(), &world, name);
        assert_eq!(measured.map(round), value.map(round), "{name} of {keys}");
    }
}

#[test]
fn a_saturated_server_has_the_same_rates_after_a_warm_up() {
    // With an arrival every 500 ms, tasks end at half seconds, and with 1 s at the window's edges.
    for every in ["500ms", "1s"] {
        let keys = format!(
            "nodes: [{{}}], until: 200s, warm_up: 100s, workload: [{{class: a, clients: 1,
             arrivals: {{deterministic: {{every: {every}}}}}, service: {{fixed: 1s}}}}]"
        );
        let rates = ["throughput", "clients.goodput", "layers.a.goodput", "utilisation"];
        assert_metrics(&keys, &rates.map(|name| (name, Some(1.0))));
    }
}

#[test]
fn answers_to_requests_of_the_warm_up_give_no_latency() {
    assert_metrics(
        "nodes: [{}], until: 10s, warm_up: 5s, workload: [{clients: 1, tasks: [{work: 7s}]}]",
        &[("clients.goodput", Some(0.2)), ("clients.latency.p99", None), ("makespan", Some(7.0))],
    );
    assert_metrics(
        "nodes: [{}], until: 2s, workload: [{clients: 1, arrivals: {poisson: {rate: 5}},
         service: {fixed: 0s}}]",
        &[("clients.latency.p99", Some(0.0))],
    );
}

#[test]
fn utilisation_and_balance_leave_out_the_warm_up() {
    assert_metrics(
        "nodes: [{name: a}, {name: b}], until: 20s, warm_up: 10s,
         workload: [{tasks: [{work: 15s}, {work: 8s}]}]",
        &[
            ("utilisation", Some(0.25)),
            ("workers.a.utilisation", Some(0.5)),
            ("workers.b.utilisation", Some(0.0)),
            ("balance", Some(0.5)),
        ],
    );
}

#[test]
fn fairness_counts_a_tenant_that_completes_nothing() {
    let keys = "nodes: [{}], until: 10s, workload: [
        {tenant: a, tasks: [{work: 1s}, {work: 50s, arrival: 1500ms}]},
        {tenant: b, tasks: [{work: 1s, arrival: 2s}]}]";

    // The slowdowns are 1 and at least 9.
    assert_metrics(keys, &[("fairness", Some(100.0 / 164.0))]);
    assert_metrics(&format!("{keys}, policies: {{queue_limit: 0}}"), &[("fairness", Some(0.5))]);
}

fn starved_tasks(keys: &str) -> Option<f64> {
    Facts::metric(&run(keys), "work_starved")
}

#[test]
fn rejections_during_the_warm_up_starve_nobody() {
    let keys = "nodes: [{}], policies: {queue_limit: 0}, workload: [
        {class: a, tasks: [{work: 3s}, {work: 1s, arrival: 6s}]},
        {class: b, tasks: [{work: 1s, arrival: 1s}, {work: 1s, arrival: 2s}, {work: 1s, arrival: 8s}]}]";
    assert_eq!(starved_tasks(keys), Some(2.0));
    assert_eq!(starved_tasks(&format!("{keys}, warm_up: 5s")), Some(0.0));
}

#[test]
fn a_task_behind_the_backlog_of_the_warm_up_is_not_starved() {
    // The task of b has waited for 1 s, and the completed one took 7 s.
    let keys = "nodes: [{}], until: 10s, warm_up: 5s, workload: [
        {class: a, tasks: [{work: 7s}, {work: 7s}]}, {class: b, tasks: [{work: 1s, arrival: 9s}]}]";
    assert_eq!(starved_tasks(keys), Some(0.0));
}

#[test]
fn a_task_that_waits_for_a_dependency_is_not_starved() {
    let keys = "nodes: [{cpu: 2}], until: 100s, workload: [
        {class: a, arrivals: {deterministic: {every: 1s}}, service: 500ms},
        {class: b, tasks: [{name: A, work: 500s}, {work: 1s, after: [A]}]}]";
    assert_eq!(starved_tasks(keys), Some(0.0));
}

#[test]
fn a_long_task_on_another_node_hides_no_starvation() {
    let keys = "nodes: [{name: w}, {name: side}], until: 100s, policies: {queue: priority},
        workload: [
        {class: a, nodes: [w], priority: 1, arrivals: {deterministic: {every: 1s}}, service: 1s},
        {class: b, nodes: [w], priority: 2, tasks: [{work: 1s, arrival: 5s}]},
        {class: c, nodes: [side], tasks: [{work: 98s}]}]";
    assert_eq!(starved_tasks(keys), Some(1.0));
}

#[test]
fn starvation_counts_requests_and_not_their_attempts() {
    // The request of b is either answered at its third attempt, or completed after its timeout.
    for (policies, client, starved) in [
        ("queue_limit: 0", "retry: {fixed: {attempts: 5, base: 1s}}", 0.0),
        ("queue: fcfs", "timeout: 2s", 1.0),
    ] {
        let keys = format!(
            "nodes: [{{}}], until: 10s, policies: {{{policies}}}, workload: [
             {{class: a, clients: 1, tasks: [{{work: 2500ms}}]}},
             {{class: b, clients: 1, {client}, tasks: [{{work: 1s, arrival: 1s}}]}}]"
        );
        assert_eq!(starved_tasks(&keys), Some(starved), "{client}");
    }
}

#[test]
fn an_overdue_task_of_the_warm_up_is_missed_but_has_no_lateness() {
    assert_metrics(
        "nodes: [{cpu: 2}], until: 10s, warm_up: 5s, workload: [
         {tasks: [{work: 20s, deadline: 1s}, {work: 2s, deadline: 1s, arrival: 6s}]}]",
        &[("missed", Some(2.0)), ("all.max_lateness", Some(1.0))],
    );
}

#[test]
fn instant_answers_have_a_latency_although_other_requests_fail() {
    assert_metrics(
        "nodes: [{}], until: 5s, workload: [
         {clients: 1, timeout: 1s, tasks: [{work: 0s}, {work: 2s, arrival: 1s}]}]",
        &[("clients.latency.p99", Some(0.0))],
    );
}

#[test]
fn the_times_of_batch_jobs_leave_out_the_warm_up() {
    // The second job waits from 1 s to 8 s, and the third does not wait.
    assert_metrics(
        "nodes: [{cpu: 2}], warm_up: 5s, policies: {binding: late},
         batch: {queues: [{name: a}, {name: b}], jobs: [
         {name: x, queue: a, stages: [{tasks: 2, service: {fixed: 8s}}]},
         {name: y, queue: b, arrival: 1s, stages: [{tasks: 1, service: {fixed: 1s}}]},
         {name: z, queue: b, arrival: 10s, stages: [{tasks: 1, service: {fixed: 2s}}]}]}",
        &[
            ("batch.done", Some(3.0)),
            ("batch.turnaround", Some(2.0)),
            ("queues.b.starved", Some(3.0)),
        ],
    );
}
