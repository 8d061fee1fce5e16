//! Tests that the verdicts of races and load sweeps follow from what the lanes really did.

#![cfg(not(target_arch = "wasm32"))]

use switchyard_scenario::Scenario;
use switchyard_session::export;
use switchyard_session::race::{
    ComparedMetric, RACE_METRICS, Race, Setting, Sweep, Table, TurnaroundStatistic, combine_axes,
    parse_axis, run_for_report,
};

/// A cluster in which a node with an outdated log stands for election.
const STALE_CANDIDATE: &str = "{version: 1, until: 6s, control: {raft: {nodes: 3}},
    nodes: [{count: 2}], network: {latency: {fixed: 5ms}},
    workload: [{arrivals: {poisson: {rate: 5}}, service: {fixed: 100ms}}],
    script: [{at: 0s, timeout: n1}, {at: 1s, isolate: n3}, {at: 2s, crash: n1}, {at: 2s, heal: all},
      {at: 2s, timeout: n3}]}";

/// A queue whose clients wait 10 s before they retry.
const SLOW_RETRIES: &str = "{version: 1, until: 300s, nodes: [{count: 4}],
    workload: [{arrivals: {poisson: {rate: 1}}, service: {exponential: {mean: 1s}}}],
    policies: {client: {timeout: 100s, cancel: true}, retry: {fixed: {attempts: 20, base: 10s}}}}";

fn parse(text: &str, axis: &str) -> (Scenario, Vec<Setting>) {
    (Scenario::parse(text).unwrap(), combine_axes(&[parse_axis(axis).unwrap()]).unwrap())
}

fn race(text: &str, axis: &str, seeds: u32) -> Table {
    let (scenario, settings) = parse(text, axis);
    Race::from_config(&scenario, &settings, seeds).unwrap().run_to_end(&|_| ()).unwrap()
}

#[test]
fn a_lane_that_violates_safety_wins_nothing_and_every_format_says_so() {
    let axis = "control.raft.mistake=none,any_log";
    let (scenario, settings) = parse(STALE_CANDIDATE, axis);
    let table = race(STALE_CANDIDATE, axis, 1);
    assert!(!table.lanes[1].best.contains(&true));

    let text = export::race::text(&scenario, &table);
    assert!(text.contains("cannot win any row: it violates safety\n"), "{text}");
    let lanes = &export::race::json(&scenario, &table)["lanes"];
    assert!(lanes[0]["shortfall"].is_null(), "{lanes}");
    assert_eq!(lanes[1]["shortfall"]["safety_violated"], 1.0);
    let mut csv = Vec::new();
    export::race::csv(&table, &mut csv).unwrap();
    assert!(str::from_utf8(&csv).unwrap().contains(",violates safety,"));

    let sweep = Sweep::new(&scenario, &settings, vec![0.25], 1).unwrap();
    let curves = sweep.run_to_end(&|_| ()).unwrap();
    assert_eq!(curves.winners(TurnaroundStatistic::Mean), [Some(0)]);
    assert!(export::sweep::text(&scenario, &curves).contains("it violates safety"));
}

#[test]
fn a_load_sweep_at_the_scenarios_load_agrees_with_the_race_on_the_latency_of_clients() {
    let axis = "client.timeout=100s,2s";
    let (scenario, settings) = parse(SLOW_RETRIES, axis);
    let sweep = Sweep::new(&scenario, &settings, vec![0.25], 2).unwrap();
    let curves = sweep.run_to_end(&|_| ()).unwrap();

    for (lane, row) in curves.points[0].lanes.iter().zip(race(SLOW_RETRIES, axis, 2).lanes) {
        let p99 = lane.estimate(TurnaroundStatistic::P99).map(|estimate| estimate.mean);
        assert_eq!(p99, row.mean("clients_p99"));
    }
    assert_eq!(curves.winners(TurnaroundStatistic::Mean), [Some(0)]);
}

#[test]
fn a_lane_does_not_win_by_leaving_containers_async_calls_or_writes_unserved() {
    let containers = "{version: 1, until: 60s, nodes: [{count: 4, cpu: 1, price: 1}],
        services: [{name: web, replicas: 4, requests: {cpu: 1}}]}";
    let calls = "{version: 1, until: 60s,
        nodes: [{name: web, price: 1}, {name: job, count: 4, price: 1}], workload: [
        {class: web, nodes: [web], arrivals: {poisson: {rate: 4}}, service: {fixed: 10ms},
          calls: [{class: job, async: true}]},
        {class: job, nodes: [job], service: {fixed: 700ms}}]}";
    let writes = "{version: 1, until: 4s, control: {raft: {nodes: 3}}, compare: {}, nodes: [],
        network: {latency: {fixed: 5ms}}, script: [{at: 0s, timeout: n1}, {at: 600ms, crash: n1}]}";

    for (text, axis, key, share) in [
        (containers, "nodes.0.count=1,4", "cost", 0.75),
        (calls, "nodes.1.count=1,4", "cost", 0.55),
        (writes, "control.raft.nodes=1,3", "probe_latency_p50", 0.75),
    ] {
        let table = race(text, axis, 1);
        let index = RACE_METRICS.iter().position(|metric| metric.key == key).unwrap();
        assert_eq!([0, 1].map(|lane| table.lanes[lane].best[index]), [false, true], "{axis}");

        let shortfalls = table.shortfalls();
        assert!((shortfalls[0].unwrap().unserved - share).abs() < 0.05, "{shortfalls:?}");
        assert_eq!(shortfalls[1], None, "{axis}");
    }
}

#[test]
fn an_alarm_does_not_replace_the_compared_policy() {
    let text = "{version: 1, until: 40s, nodes: [{}], workload: [{tasks: [{work: 1s},
        {work: 24s, arrival: 100ms}, {work: 3s, arrival: 200ms}, {work: 3s, arrival: 300ms}]}],
        alarms: [{name: Q, metric: waiting, above: 1, over: 1s, then: [{at: 0s, set_queue: fcfs}]}]}";
    let mean = race(text, "queue=fcfs,sjf", 1).lanes[1].mean("turnaround_mean").unwrap();
    assert!((mean - 10.6).abs() < 1e-9, "{mean}");
}

#[test]
fn the_first_difference_names_its_seed_among_several() {
    let text = "{version: 1, seed: 7, nodes: [{}], workload: [{tasks: [{work: 1s}]}]}";
    let scenario = Scenario::parse(text).unwrap();
    let text = export::race::text(&scenario, &race(text, "queue=fcfs,sjf", 2));
    assert!(text.contains("from fcfs with seed 7\n  sjf: none with this seed\n"), "{text}");
}

#[test]
fn every_requested_metric_has_one_row() {
    let (scenario, settings) = parse(SLOW_RETRIES, "queue=fcfs,sjf");
    let requested: Vec<_> = RACE_METRICS.iter().map(ComparedMetric::Standard).collect();
    let race = Race::from_config(&scenario, &settings, 1).unwrap();
    let results = run_for_report(race, &requested, &Default::default(), false, &|_| ()).unwrap();
    assert_eq!(results.rows().len(), RACE_METRICS.len());

    let text = export::race::text(&scenario, &results);
    for metric in RACE_METRICS {
        assert!(text.contains(&format!("\n{}  ", metric.name)), "{}\n{text}", metric.key);
    }
}

#[test]
fn no_lane_wins_on_a_cost_without_prices() {
    let text = "{version: 1, until: 9s, nodes: [{}], workload: [{tasks: [{work: 1s}]}]}";
    let cost = RACE_METRICS.iter().position(|metric| metric.key == "cost").unwrap();
    for lane in race(text, "nodes.0.count=1,2", 1).lanes {
        assert_eq!(lane.mean("cost"), None);
        assert!(!lane.best[cost]);
    }
}

#[test]
fn a_lane_gains_nothing_from_a_slow_task_that_never_finishes() {
    // Shortest job first never runs the long task, and no other task waits. One task in a thousand
    // is too little for a shortfall.
    let text = "{version: 1, until: 1000s, nodes: [{}], workload: [
        {arrivals: {deterministic: {every: 1s}}, service: {fixed: 1s}},
        {tasks: [{arrival: 1.5s, work: 1001ms}]}]}";
    let table = race(text, "queue=sjf,fcfs", 1);
    let [sjf, fcfs] = [0, 1].map(|lane| table.lanes[lane].mean("wait_mean").unwrap());
    assert!((sjf - 1.0).abs() < 0.01, "{sjf}");
    assert!((fcfs - 1.0).abs() < 0.01, "{fcfs}");
}

#[test]
fn the_same_processors_in_other_groups_tie_on_cost() {
    let cost = RACE_METRICS.iter().position(|metric| metric.key == "cost").unwrap();
    for seconds in [70, 100, 130] {
        let text = format!(
            "{{version: 1, until: {seconds}s, nodes: [{{}}],
              workload: [{{arrivals: {{poisson: {{rate: 1}}}}, service: {{fixed: 700ms}}}}]}}"
        );
        let axis =
            "nodes=[{count: 6, price: 1}],[{cpu: 6, price: 6}],[{count: 2, cpu: 3, price: 3}]";
        let table = race(&text, axis, 1);
        assert!(table.lanes.iter().all(|lane| lane.mean("cost").is_some()));
        assert!(table.lanes.iter().all(|lane| !lane.best[cost]), "{seconds} s");
    }

    let points = [Some([0.3, 2.0]), Some([0.1 + 0.2, 1.0])];
    assert_eq!(switchyard_session::race::frontier(&points), [false, true]);
}

#[test]
fn a_lane_keeps_the_change_of_policy_that_it_sets_itself() {
    let scenario = Scenario::parse(
        "{version: 1, nodes: [{}], workload: [{tasks: [{work: 1s}, {work: 24s, arrival: 100ms},
          {work: 3s, arrival: 200ms}, {work: 3s, arrival: 300ms}]}],
          script: [{at: 400ms, set_queue: sjf}, {at: 500ms, set_balance: random}]}",
    )
    .unwrap();
    let lanes = [
        ("queue=fcfs", 21.1),
        ("queue=fcfs,script.1.at=600ms", 21.1),
        ("queue=fcfs,script.0.at=450ms", 10.6),
        ("queue=fcfs,script=[{at: 500ms, set_queue: sjf}]", 10.6),
    ];
    let settings = lanes.map(|(text, _)| switchyard_session::race::parse_setting(text).unwrap());
    let table = Race::from_config(&scenario, &settings, 1).unwrap().run_to_end(&|_| ()).unwrap();

    for ((text, expected), lane) in lanes.iter().zip(&table.lanes) {
        let mean = lane.mean("turnaround_mean").unwrap();
        assert!((mean - expected).abs() < 1e-9, "{text}: {mean}");
    }
}

#[test]
fn a_source_that_has_reached_its_limit_adds_nothing_to_the_load() {
    let (scenario, settings) = parse(
        "{version: 1, until: 100s, nodes: [{}], workload: [
          {class: a, limit: 10, arrivals: {deterministic: {every: 1s}}, service: {fixed: 400ms}},
          {class: b, start: 20s, arrivals: {deterministic: {every: 1s}}, service: {fixed: 400ms}}]}",
        "queue=fcfs,sjf",
    );
    let sweep = Sweep::new(&scenario, &settings, vec![0.2, 0.8], 1).unwrap();
    let curves = sweep.run_to_end(&|_| ()).unwrap();

    // The sources overlap at 0.2, with a task every 4 s each. At 0.8, each sends 2 per second alone.
    for (point, expected) in curves.points.iter().zip([10.0 + 20.0, 10.0 + 160.0]) {
        let completed = point.lanes[0].completed;
        assert!((completed - expected).abs() <= 1.0, "{}: {completed}", point.rho);
    }
}

#[test]
fn the_turnaround_of_attempts_is_not_called_latency_if_only_the_lanes_add_clients() {
    let text = "{version: 1, until: 20s, nodes: [{count: 4}],
        workload: [{arrivals: {poisson: {rate: 2}}, service: {fixed: 1s}}]}";
    let scenario = Scenario::parse(text).unwrap();
    for (axis, has_clients) in [("client.timeout=1200ms,5s", true), ("queue=fcfs,sjf", false)] {
        let report = export::race::text(&scenario, &race(text, axis, 1));
        assert_eq!(report.contains("each task is one attempt"), has_clients, "{report}");
        assert_eq!(report.contains("(its latency)"), !has_clients, "{report}");
    }
}

#[test]
fn a_table_of_rates_that_has_reached_its_limit_adds_nothing_to_the_load() {
    let (scenario, settings) = parse(
        "{version: 1, until: 100s, nodes: [{}], workload: [
          {class: a, limit: 10, arrivals: {table: [{at: 0s, rate: 1}]}, service: {fixed: 400ms}},
          {class: b, start: 20s, arrivals: {deterministic: {every: 1s}}, service: {fixed: 400ms}}]}",
        "queue=fcfs,sjf",
    );
    let sweep = Sweep::new(&scenario, &settings, vec![0.8], 1).unwrap();
    let completed = sweep.run_to_end(&|_| ()).unwrap().points[0].lanes[0].completed;
    assert!((completed - (10.0 + 160.0)).abs() <= 1.0, "{completed}");
}

#[test]
fn a_load_is_refused_if_a_limit_cuts_off_the_rates_that_it_counts_on() {
    for (until, limit, is_refused) in [
        ("until: 1000s,", 50, true),
        ("until: 1000s,", 900, false),
        ("", 40, true),
        ("", 50, false),
    ] {
        let text = format!(
            "{{version: 1, {until} nodes: [{{}}], workload: [{{limit: {limit}, service: {{fixed: 1s}},
              arrivals: {{table: [{{at: 0s, rate: 1}}, {{at: 500s, rate: 9}}]}}}}]}}"
        );
        let (scenario, settings) = parse(&text, "queue=fcfs,sjf");
        let error = Sweep::new(&scenario, &settings, vec![0.8], 1).err();
        let path = error.map(|error| error.problem.path);
        assert_eq!(path.as_deref(), is_refused.then_some("workload.0.limit"), "{text}");
    }
}

#[test]
fn no_lane_wins_on_nines_against_one_that_was_never_down() {
    let text = "{version: 1, until: 30d, nodes: [{count: 2}], policies: {standby: cold},
        redundancy: {needed: 1, mttf: 100h, repair: 4h}}";
    let nines = RACE_METRICS.iter().position(|metric| metric.key == "availability_nines").unwrap();
    assert!(race(text, "standby=cold,hot", 1).lanes[1].best[nines]);

    let table = race(text, "standby=cold,hot,active_active", 1);
    assert_eq!(table.lanes[2].mean("availability_downtime"), Some(0.0));
    assert!(table.lanes.iter().all(|lane| !lane.best[nines]));

    let estimates: Vec<_> = table.lanes.iter().map(|lane| lane.metrics[nines]).collect();
    assert_eq!(RACE_METRICS[nines].mark_best_lanes(&estimates, &table.shortfalls()), [false; 3]);
}
