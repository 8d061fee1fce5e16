//! Checks capacity planning against queueing theory: Erlang's formulas, a Jackson network, and the
//! search for the minimum number of servers.

#![cfg(not(target_arch = "wasm32"))]

use std::f64::consts::E;
use switchyard::clock::Time;
use switchyard::scenario::Scenario;
use switchyard::world::World;
use switchyard_api::expect;
use switchyard_api::race::{Estimate, MinimumSearch, MinimumSearchPlan, MinimumSearchResults};
use switchyard_support::Edited as _;

fn run(scenario: &Scenario) -> World {
    let mut world = World::new(scenario).unwrap();
    assert!(world.run_with_step_limit(Time::NEVER, u64::MAX, &mut ()));
    world
}

fn measure<const N: usize>(text: &str, seed: u64, names: [&str; N]) -> [f64; N] {
    let world = run(&Scenario::parse_with(text, &[("seed", &seed.to_string())]).unwrap());
    let view = world.view();
    names
        .map(|name| expect::measured_value(&view, &world, name).unwrap_or_else(|| panic!("{name}")))
}

fn assert_within_intervals<const N: usize>(text: &str, names: [&str; N], expected: [f64; N]) {
    let runs: Vec<_> = (1..=10).map(|seed| measure(text, seed, names)).collect();
    for (index, (name, expected)) in names.iter().zip(expected).enumerate() {
        let [low, high] =
            Estimate::from_values(&runs.iter().map(|run| run[index]).collect::<Vec<_>>())
                .unwrap()
                .interval
                .unwrap();
        assert!((low..high).contains(&expected), "{name}: {expected} beside {low} to {high}");
        assert!(high < 1.3 * low, "{name}: {expected} beside {low} to {high}");
    }
}

/// Returns the mean wait in an M/M/c queue with a mean service time of 1.
fn erlang_c_wait(servers: u32, load: f64) -> f64 {
    let blocking =
        (1..=servers).fold(1.0, |blocking, n| load * blocking / (f64::from(n) + load * blocking));
    let spare = f64::from(servers) - load;
    if spare <= 0.0 {
        f64::INFINITY
    } else {
        blocking / (1.0 - load / f64::from(servers) * (1.0 - blocking)) / spare
    }
}

/// Searches for the smallest server count that meets the expectations, which the result has in
/// `fewest`.
fn search_min_servers(text: &str, start: u32, metric: &str) -> MinimumSearchResults {
    search_concurrently(text, start, metric, 1)
}

/// Searches for the minimum server count with `concurrency` trials at a time. Each batch finishes
/// in reverse order of urgency.
fn search_concurrently(
    text: &str,
    start: u32,
    metric: &str,
    concurrency: usize,
) -> MinimumSearchResults {
    let plan = MinimumSearchPlan {
        path: "nodes.0.count".to_owned(),
        start,
        metric: metric.to_owned(),
        seeds: 5,
    };
    let scenario = Scenario::parse(text).unwrap();
    let mut search = MinimumSearch::new(&plan);
    while let due = search.pending_trials()
        && !due.is_empty()
    {
        for trial in due.into_iter().take(concurrency).rev() {
            search.record(trial, plan.run(scenario.clone(), trial)).unwrap();
        }
    }
    search.findings()
}

fn pool_scenario(load: f64, max_wait: f64) -> String {
    format!(
        "{{version: 1, seed: 1, warm_up: 20s, nodes: [{{}}], policies: {{binding: late}}, expect: {{all.wait.mean: {{max: {max_wait}}}}},
          workload: [{{arrivals: {{poisson: {{rate: {load}}}}}, service: {{exponential: {{mean: 1s}}}}, limit: 2500}}]}}"
    )
}

#[test]
fn minimum_server_count_matches_erlang_c_or_is_reported_as_uncertain() {
    let mut exact_count = 0;
    for (load, wait) in [0.7, 1.5, 2.6, 4.0, 7.5]
        .into_iter()
        .flat_map(|load| [1.5, 0.5, 0.1, 0.02].map(|wait| (load, wait)))
    {
        let exact = (1..).find(|servers| erlang_c_wait(*servers, load) <= wait).unwrap();
        let found = search_min_servers(&pool_scenario(load, wait), 4, "all.wait.mean");
        exact_count += u32::from(found.fewest == Some(exact));
        let is_uncertain = found.partly_passing_values().any(|(servers, _)| *servers == exact);
        assert!(
            found.fewest == Some(exact) || is_uncertain,
            "{load} erlangs, {wait} s: {exact}, but {found:?}"
        );
    }
    println!("{exact_count} of 20 are equal");
    assert!(exact_count >= 15, "{exact_count}");
}

#[test]
fn the_fewest_consumers_of_a_shared_queue_match_erlang_c() {
    let text = "
version: 1
nodes: [{name: mail, count: 6}, {name: web}]
workload:
  - class: web
    nodes: [web]
    arrivals: {poisson: {rate: 2.6}}
    service: {fixed: 1us}
    limit: 1500
    calls: [{class: mail, async: true}]
  - {class: mail, nodes: [mail], binding: late, service: {exponential: {mean: 1s}}}
expect: {layers.mail.backlog.mean_age: {max: 0.6}}
";
    let exact = (1..).find(|servers| erlang_c_wait(*servers, 2.6) <= 0.6);
    assert_eq!(search_min_servers(text, 6, "layers.mail.latency.mean").fewest, exact);
}

#[test]
fn the_findings_do_not_depend_on_how_many_trials_run_at_once() {
    let text = pool_scenario(2.6, 0.3).edited("2500", "200");
    for start in [1, 3, 4, 9] {
        let [sequential, concurrent] = [1, 4]
            .map(|concurrency| search_concurrently(&text, start, "all.wait.mean", concurrency));
        assert!(sequential.fewest.is_some(), "from {start}: {sequential:?}, but {concurrent:?}");
        assert!(sequential == concurrent, "from {start}: {sequential:?}, but {concurrent:?}");
    }
}

#[test]
fn the_minimum_is_the_same_whichever_replica_a_fault_names() {
    let fewest = |nodes: &str, start: u32, script: &str| {
        let text = format!(
            "{{version: 1, until: 20s, warm_up: 2s, nodes: {nodes}, script: {script},
              workload: [{{nodes: [role=web], arrivals: {{deterministic: {{every: 200ms}}}}, service: {{fixed: 100ms}}, on_crash: fail}}],
              policies: {{detect: {{heartbeat: 100ms, timeout: 300ms}}}}, expect: {{requests.latency.p99: {{max: 1s}}}}}}"
        );
        search_min_servers(&text, start, "requests.latency.p99").fewest
    };
    let eight = "[{name: web, count: 8, labels: {role: web}}]";
    for (script, expected) in [
        ("[{at: 0s, crash: web1}]", 2),
        ("[{at: 0s, crash: web8}]", 2),
        ("[{at: 0s, crash: web2}, {at: 0s, crash: web8}]", 3),
        ("[{at: 0s, partition: [[web8], [control, gateway]]}]", 2),
        // A restart must not end the crash of another replica.
        ("[{at: 0s, crash: web7}, {at: 0s, crash: web8}, {at: 0.1s, restart: web7}]", 2),
        // Faults that follow each other can strike one replica.
        (
            "[{at: 3s, slow: {node: web7, factor: 0.9}}, {at: 4s, slow: {node: web7, factor: 1}},
              {at: 5s, slow: {node: web8, factor: 0.9}}]",
            1,
        ),
    ] {
        assert_eq!(fewest(eight, 8, script), Some(expected), "{script}");
    }

    let one = "[{name: web, labels: {role: web}}]";
    assert_eq!(fewest(one, 1, "[{at: 0s, crash: web}]"), Some(2));

    // Unnamed nodes are numbered across groups.
    let unnamed = "[{count: 4, labels: {role: web}}, {count: 4}]";
    assert_eq!(fewest(unnamed, 4, "[{at: 0s, crash: w4}]"), Some(2));
    assert_eq!(fewest(unnamed, 4, "[{at: 0s, crash: w8}]"), Some(1));
}

#[test]
fn a_goal_that_no_number_meets_has_no_answer() {
    let text =
        pool_scenario(1.0, 0.0).edited("all.wait.mean", "all.turnaround.mean").edited("2500", "20");
    assert_eq!(search_min_servers(&text, 1, "all.turnaround.mean").fewest, None);
}

#[cfg(feature = "cli")]
#[test]
fn a_sweep_gives_the_answer_of_the_search_and_calls_no_failing_setting_best() {
    let folder = super::store_cli::TestFolder::new("fewest");
    let text = pool_scenario(2.6, 0.5);
    folder.write("pool.yaml", &text);
    folder.write(
        "plan.yaml",
        "{version: 1, scenario: pool.yaml, vary: {nodes.0.count: 3..5}, seeds: 5, metrics: [utilisation]}",
    );
    let (_, stdout, _) = folder.run("sweep plan.yaml");
    assert_eq!(search_min_servers(&text, 1, "all.wait.mean").fewest, Some(4));
    assert!(stdout.contains("These meet them with every seed: count=4, count=5."), "{stdout}");
    assert!(
        stdout.lines().any(|line| line.contains("count=3") && line.ends_with("fails expectations")),
        "{stdout}"
    );
}

#[test]
fn a_jackson_network_has_the_means_of_its_stations() {
    let text = "{version: 1, until: 400s, warm_up: 10s, nodes: [{name: a, cpu: 2}, {name: b}, {name: c}], workload: [
        {class: a, nodes: [a], arrivals: {poisson: {rate: 10}}, service: {exponential: {mean: 120ms}}, calls: [b, {class: c, probability: 0.3}]},
        {class: b, nodes: [b], service: {exponential: {mean: 50ms}}},
        {class: c, nodes: [c], service: {exponential: {mean: 200ms}}}]}";
    let station_turnaround =
        |servers, rate: f64, mean: f64| mean * (1.0 + erlang_c_wait(servers, rate * mean));
    let [a, b, c] = [
        station_turnaround(2, 10.0, 0.12),
        station_turnaround(1, 10.0, 0.05),
        station_turnaround(1, 3.0, 0.2),
    ];
    // The turnaround of `a` includes its calls, so its station is checked by its wait.
    let names = [
        "classes.a.wait.mean",
        "classes.b.turnaround.mean",
        "classes.c.turnaround.mean",
        "requests.latency.mean",
    ];
    assert_within_intervals(text, names, [a - 0.12, b, c, a + b + 0.3 * c]);
}

/// Patience and service time have the same mean here, so the number of callers in the system is
/// that of M/M/∞, and each waiting caller abandons at rate 1.
#[test]
fn abandonment_rate_matches_erlang_a() {
    let text =
        "{version: 1, nodes: [{cpu: 2}], workload: [{arrivals: {poisson: {rate: 2}}, limit: 2000,
        service: {exponential: {mean: 1s}}, patience: {exponential: {mean: 1s}}}]}";
    // The mean of max(N - 2, 0) for a Poisson N with the mean 2 is 4/e².
    assert_within_intervals(text, ["clients.success"], [1.0 - 4.0 / (E * E) / 2.0]);
}

#[test]
fn sequential_calls_add_up_and_parallel_calls_take_the_longest() {
    let latency = |calls: &str| {
        let text = format!(
            "{{version: 1, nodes: [{{cpu: 9}}], workload: [{{tasks: [{{work: 1s}}], calls: {calls}}},
              {{class: a, service: {{fixed: 2s}}}}, {{class: b, service: {{fixed: 4s}}}}]}}"
        );
        measure(&text, 1, ["requests.latency.max"])[0]
    };
    let both = "{class: a, parallel: true}, {class: b, parallel: true}";
    assert_eq!(
        [latency("[a, b]"), latency(&format!("[{both}]")), latency(&format!("[{both}, a]"))],
        [7.0, 5.0, 7.0]
    );
}

#[test]
fn a_failed_request_counts_as_too_slow() {
    let text = "{version: 1, nodes: [{}], errors: {rate: 0.02}, workload: [{arrivals: {deterministic: {every: 1s}}, limit: 1000, service: {fixed: 1ms}}]}";
    let [p95, p99, answered] =
        measure(text, 1, ["requests.latency.p95", "requests.latency.p99", "clients.latency.p99.9"]);
    assert_eq!([p95, p99, answered], [0.001, f64::INFINITY, 0.001]);
}

#[test]
fn a_warm_up_leaves_out_what_began_in_it() {
    let text = "{version: 1, warm_up: 5s, nodes: [{cpu: 2}], workload: [{tasks: [{work: 9s}, {arrival: 6s, work: 1s}]}]}";
    assert_eq!(measure(text, 1, ["all.turnaround.max", "tally.completed"]), [1.0, 2.0]);
}

#[test]
fn workers_that_wait_for_themselves_are_reported_as_a_deadlock() {
    // With `holds_worker`, a task keeps its CPU until its calls are answered.
    let text = "{version: 1, nodes: [{}], workload: [{tasks: [{work: 1s}], calls: a, holds_worker: true}, {class: a, service: {fixed: 1s}}]}";
    let sentence = run(&Scenario::parse(text).unwrap()).progress().unfinished.unwrap().sentence;
    assert!(sentence.contains("deadlock"), "{sentence}");
}

#[test]
fn call_cycles_and_excessive_fan_out_are_errors_with_a_location() {
    let error = |calls: &dyn Fn(usize) -> String| {
        let tiers: String = (0..12)
            .map(|n| format!("\n  - {{class: t{n}, service: {{fixed: 1s}}, calls: {}}}", calls(n)))
            .collect();
        let error =
            Scenario::parse(&format!("version: 1\nnodes: [{{}}]\nworkload:{tiers}")).unwrap_err();
        assert!(error.line > 3, "{error}");
        assert!(error.path.ends_with("calls"), "{error}");
        error.message
    };
    assert!(
        error(&|n| if n == 2 { "[t0]".to_owned() } else { "[t2]".to_owned() })
            .ends_with("cycle: t0 → t2 → t0")
    );
    let doubling = |n| if n < 11 { format!("[t{0}, t{0}]", n + 1) } else { "null".to_owned() };
    assert!(error(&doubling).ends_with("calls: expected at most 1000"));
}

#[test]
fn crashing_a_region_crashes_its_workers_and_control_nodes() {
    let text = "{version: 1, until: 5s, control: raft, network: {control: [eu, us, us], regions: {eu: {us: 40ms}}},
        nodes: [{name: a, count: 2, region: eu}, {name: b, region: us}], script: [{at: 1s, crash: eu}]}";
    let view = run(&Scenario::parse(text).unwrap()).view();
    let healths = view
        .workers
        .iter()
        .map(|node| node.health)
        .chain(view.control.iter().map(|node| node.health));
    let down: Vec<_> = healths.map(|health| health == switchyard::view::Health::Crashed).collect();
    assert_eq!(down, [true, true, false, true, false, false]);
}

#[test]
fn units_and_ranges_are_read_as_people_type_them() {
    let parse_with = |rate: &str, bounds: [&str; 3]| {
        let [latency, success, count] = bounds;
        Scenario::parse(&format!(
            "{{version: 1, until: 1s, nodes: [{{}}], workload: [{{arrivals: {{poisson: {{rate: {rate}}}}}, service: {{fixed: 1s}}, clients: 1}}],
              expect: {{requests.latency.p99: {{max: {latency}}}, clients.success: {{min: {success}}}, clients.failed: {count}}}}}"
        ))
        .unwrap()
    };
    assert_eq!(
        parse_with("1800/h", ["200ms", "50%", "5..9"]),
        parse_with("0.5", ["0.2", "0.5", "{min: 5, max: 9}"])
    );
}

/// A write goes to the leader, to a follower and back, and back to the client: 4 messages.
#[test]
fn the_write_latency_of_the_control_plane_follows_the_network() {
    let text = "{version: 1, until: 20s, control: {raft: {nodes: 3}}, network: {latency: {fixed: LATENCY}}, nodes: [{}], compare: {probe: 100ms}}";
    let [near, far] = ["5ms", "15ms"]
        .map(|latency| measure(&text.edited("LATENCY", latency), 1, ["probe.latency.p50"])[0]);
    assert!((far - near - 0.04).abs() < 1e-3, "{near} {far}");
}

#[test]
fn a_replacement_serves_its_tier_once_its_joining_is_committed() {
    for (tier, balance) in
        [("w3", "round_robin"), ("w2, w3", "round_robin"), ("w2, w3", "least_connections")]
    {
        let text = format!(
            "{{version: 1, until: 20s, control: raft, network: {{latency: {{fixed: 20ms}}}}, nodes: [{{count: 3}}],
              workload: [{{nodes: [{tier}], arrivals: {{poisson: {{rate: 100}}}}, service: {{fixed: 1ms}}, limit: 600}}],
              policies: {{balance: {balance}, detect: {{heartbeat: 100ms, timeout: 500ms}}, heal: [{{replace: {{after: 1s}}}}]}},
              script: [{{at: 1s, crash: w3}}]}}"
        );
        let nodes = run(&Scenario::parse(&text).unwrap()).view().workers;
        assert!(nodes[0].finished == 0, "{tier} under {balance}");
        assert!(nodes[3].finished > 100, "{tier} under {balance}");
    }
}
