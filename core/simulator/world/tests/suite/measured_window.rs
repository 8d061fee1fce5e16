//! Tests that the statistics leave out the warm-up alike, and count the tenants that get nothing.

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_trace::predicate::Facts;
use switchyard_world::expect::measured_value;
use switchyard_world::world::World;

pub fn run(keys: &str) -> World {
    let scenario = Scenario::parse(&format!("{{version: 1, {keys}}}")).unwrap();
    let mut world = World::new(&scenario).unwrap();
    world.run(Time::NEVER, &mut ());
    world
}

pub fn assert_metrics(keys: &str, expected: &[(&str, Option<f64>)]) {
    let world = run(keys);
    let round = |value: f64| (value * 1e4).round() / 1e4;
    for (name, value) in expected {
        let measured = measured_value(&world.view(), &world, name);
        assert_eq!(measured.map(round), value.map(round), "{name} of {keys}");
    }
}

#[test]
fn the_mean_and_the_maximum_of_slowdowns_are_exact() {
    // The slowdowns are 1 and 5/3.
    let keys = "nodes: [{}], workload: [{class: a, tasks: [{work: 2s}, {work: 3s}]}]";
    let expected = [
        ("all.slowdown.mean", Some(4.0 / 3.0)),
        ("all.slowdown.max", Some(5.0 / 3.0)),
        ("classes.a.slowdown.mean", Some(4.0 / 3.0)),
    ];
    assert_metrics(keys, &expected);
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
fn a_task_that_has_just_become_ready_is_not_starved() {
    let keys = "nodes: [{cpu: 2}], until: 100s, workload: [
        {class: a, arrivals: {deterministic: {every: 1s}}, service: 500ms},
        {class: b, tasks: [{name: A, work: 99.9s}, {work: 9s, after: [A]}, {work: 9s, after: [A]},
            {work: 9s, after: [A]}, {work: 9s, after: [A]}, {work: 9s, after: [A]}]}]";
    assert_eq!(starved_tasks(keys), Some(0.0));
}

#[test]
fn a_long_wait_for_a_dependency_hides_no_starvation() {
    let keys = "nodes: [{count: 2}], until: 100s, policies: {binding: late, queue: priority},
        workload: [
        {class: a, priority: 2, arrivals: {deterministic: {every: 500ms}}, service: 1s},
        {class: b, priority: 3, tasks: [{work: 1s, arrival: 5s}]},
        {class: c, priority: 1, tasks: [{name: A, work: 98s}, {work: 1s, after: [A]}]}]";
    assert_eq!(starved_tasks(keys), Some(1.0));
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

#[test]
fn amplification_and_waste_leave_out_the_warm_up() {
    // The request of the warm-up fails twice. Of the later ones, the first is answered, and the
    // second fails twice.
    let keys = "nodes: [{cpu: 9}], until: 30s, warm_up: 10s,
        policies: {client: {timeout: 1500ms}, retry: {fixed: {attempts: 2, base: 0}}},
        workload: [{class: a, tasks: [
        {work: 3s}, {arrival: 11s, work: 1s}, {arrival: 12s, work: 2s}]}]";
    assert_metrics(
        keys,
        &[
            ("clients.attempts", Some(5.0)),
            ("clients.amplification", Some(1.5)),
            ("layers.a.amplification", Some(1.5)),
            ("clients.wasted", Some(0.8)),
        ],
    );
    assert_eq!(run(keys).metrics().clients().unwrap().layers[0].amplification, 1.5);
}

#[test]
fn a_window_without_events_has_no_amplification() {
    assert_metrics(
        "nodes: [{}], until: 10s, warm_up: 9.9s, workload: [{clients: 1, tasks: [{work: 1s}]}]",
        &[("clients.attempts", Some(1.0)), ("clients.amplification", None)],
    );
}

#[test]
fn a_failover_of_the_warm_up_is_counted_but_not_measured() {
    let keys = |script: &str| {
        format!(
            "control: raft, compare: {{}}, nodes: [], until: 20s, warm_up: 10s,
             network: {{latency: {{fixed: 5ms}}}}, script: [{script}]"
        )
    };
    assert_metrics(
        &keys("{at: 2s, crash: leader}"),
        &[
            ("control.failovers", Some(1.0)),
            ("control.failover.max", None),
            ("probe.total_outage", Some(0.0)),
            ("probe.longest_outage", Some(0.0)),
        ],
    );
    // Two nodes are left to write each command. Before the crash there were three.
    let writes = run(&keys("{at: 8s, crash: leader}")).metrics().probe.unwrap().disk_writes;
    assert!((writes - 2.0).abs() < 0.01, "{writes}");

    assert_metrics(
        &keys("{at: 2s, crash: n1}, {at: 2s, crash: n2}, {at: 2s, crash: n3}"),
        &[
            ("control.failover.max", Some(18.0)),
            ("probe.total_outage", Some(10.0)),
            ("probe.messages", None),
        ],
    );
}

#[test]
fn the_detector_is_measured_after_the_warm_up() {
    let keys = |warm_up: &str, script: &str| {
        format!(
            "nodes: [{{count: 3}}], until: 60s, warm_up: {warm_up}, script: [{script}],
             policies: {{detect: fixed_timeout}}"
        )
    };
    let early = "{at: 1.1s, crash: w1}";
    assert_metrics(
        &keys("30s", early),
        &[("detector.detected", Some(1.0)), ("detector.time_to_detect", None)],
    );

    let late = "{at: 40.7s, crash: w2}";
    let time = run(&keys("0s", late)).metrics().detector().unwrap().time_to_detect;
    assert_metrics(
        &keys("30s", &format!("{early}, {late}")),
        &[("detector.detected", Some(2.0)), ("detector.time_to_detect", Some(time))],
    );
}

#[test]
fn availability_covers_the_time_after_the_warm_up() {
    // The outages last from 2 s to 3 s, from 8 s to 12 s, and from 19 s to the end. The last is
    // too young to count in the mean.
    assert_metrics(
        "nodes: [{}], until: 20s, warm_up: 10s, redundancy: {needed: 1, mttf: 10000h, repair: 1h},
         script: [{at: 2s, crash: w1}, {at: 3s, restart: w1}, {at: 8s, crash: w1},
         {at: 12s, restart: w1}, {at: 19s, crash: w1}]",
        &[
            ("availability.outages", Some(3.0)),
            ("availability.measured", Some(0.7)),
            ("availability.mttr", Some(2.0)),
        ],
    );
}

#[test]
fn the_mean_replicas_leave_out_the_warm_up() {
    // The idle service shrinks to its minimum within the warm-up.
    assert_metrics(
        "nodes: [{cpu: 8}], until: 20m, warm_up: 10m, workload: [{class: a, tasks: [{work: 1s}]}],
         services: [{name: web, replicas: 4, requests: {cpu: 1}}],
         autoscale: {services: [{service: web, class: a, max: 4, target: 50}]}",
        &[("autoscalers.web.mean_replicas", Some(1.0)), ("autoscalers.web.peak", Some(4.0))],
    );
}

#[test]
fn locality_leaves_out_the_starts_of_the_warm_up() {
    let keys = "nodes: [{}], until: 20s, policies: {binding: late},
        batch: {jobs: [{name: x, stages: [{tasks: 1, service: {fixed: 1s}, input: {size: 1}}]}]}";
    assert_metrics(keys, &[("batch.locality", Some(1.0))]);
    assert_metrics(&format!("{keys}, warm_up: 5s"), &[("batch.locality", None)]);
}
