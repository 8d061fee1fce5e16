//! Tests that in a race (a comparison of settings, each called a "lane"), a lane that leaves work
//! undone is flagged with a shortfall, and cannot win on a metric by doing so.

#![cfg(not(target_arch = "wasm32"))]

use switchyard::scenario::Scenario;
use switchyard_api::builtin;
use switchyard_api::export;
use switchyard_api::race::{
    RACE_METRICS, Race, Setting, Sweep, Table, TurnaroundStatistic, WorkCounts,
    frontier_without_shortfalls, parse_setting, shortfalls,
};

/// A scenario with two long tasks and a short one. The task of a lost worker never completes.
const THREE_TASKS: &str =
    "{version: 1, nodes: [{count: 3}], workload: [{tasks: [{work: 1s}, {work: 9s}, {work: 9s}]}]}";
const SINGLE_QUEUE_SCENARIO: &str = "{version: 1, nodes: [{}], policies: {binding: late},
  workload: [{arrivals: {poisson: {rate: 0.9}}, service: {exponential: {mean: 1s}}, limit: 300}]}";

fn settings(lanes: &[&str]) -> Vec<Setting> {
    lanes.iter().map(|lane| parse_setting(lane).unwrap()).collect()
}

fn race(scenario: &Scenario, lanes: &[&str]) -> Table {
    Race::from_config(scenario, &settings(lanes), 1).unwrap().run_to_end(&|_| ()).unwrap()
}

fn is_best_by_lane(table: &Table, key: &str) -> Vec<bool> {
    let index = RACE_METRICS.iter().position(|metric| metric.key == key).unwrap();
    table.lanes.iter().map(|lane| lane.best[index]).collect()
}

fn undone_tasks_by_lane(table: &Table) -> Vec<Option<f64>> {
    table.shortfalls().into_iter().map(|work| Some(work?.undone)).collect()
}

#[test]
fn a_run_falls_short_when_it_is_stuck_or_leaves_far_more_than_another() {
    // Each array holds the undone, in-flight and stuck tasks out of 1,000: first for the run under
    // test, then for the run that it is compared with.
    for (candidate, other, falls_short) in [
        ([40.0, 40.0, 0.0], [2.0, 2.0, 0.0], false),
        ([200.0, 200.0, 0.0], [2.0, 2.0, 0.0], true),
        ([8.0, 0.0, 0.0], [0.0, 0.0, 0.0], false),
        ([40.0, 0.0, 0.0], [0.0, 0.0, 0.0], true),
        ([330.0, 0.0, 0.0], [300.0, 0.0, 0.0], false),
        ([990.0, 0.0, 0.0], [800.0, 0.0, 0.0], true),
        ([1.0, 0.0, 1.0], [1.0, 0.0, 1.0], true),
    ] {
        let runs = [candidate, other].map(|[undone, in_flight, stuck]| {
            let utilisation = 0.5;
            WorkCounts::new([1_000.0, undone, in_flight, stuck, utilisation])
        });
        assert_eq!(shortfalls(&runs)[0].is_some(), falls_short, "{candidate:?} against {other:?}");
    }
}

#[test]
fn deadlocked_lane_wins_nothing_and_every_format_reports_its_undone_work() {
    let scenario = builtin::scenario("gang-deadlock").unwrap();
    let table = race(&scenario, &["as-is", "batch.gangs=backfill"]);
    assert!(!table.lanes[0].best.contains(&true));
    assert_eq!(
        [is_best_by_lane(&table, "makespan"), is_best_by_lane(&table, "batch_turnaround")],
        [[false, true]; 2]
    );
    let text = export::race::text(&scenario, &table);
    assert!(text.contains("120.0 s!"), "{text}");
    assert!(text.contains("leaves 12 of 20 tasks undone (12 stuck)"), "{text}");
    let lanes = &export::race::json(&scenario, &table)["lanes"];
    assert!(lanes[0]["shortfall"]["undone"] == 12.0, "{lanes}");
    assert!(lanes[1]["shortfall"].is_null(), "{lanes}");
    let mut csv = Vec::new();
    export::race::csv(&table, &mut csv).unwrap();
    let last: Vec<_> = str::from_utf8(&csv)
        .unwrap()
        .lines()
        .map(|line| line.rsplit(',').next().unwrap())
        .collect();
    assert_eq!(last, ["undone", "0.6", ""]);
}

#[test]
fn one_task_that_never_ends_is_enough_with_or_without_an_end_of_the_run() {
    for fault in ["crash", "pause"] {
        for until in [None, Some("60s")] {
            let scenario =
                Scenario::parse_with(THREE_TASKS, until.map(|until| ("until", until)).as_slice())
                    .unwrap();
            let table = race(&scenario, &["as-is", &format!("script=[{{at: 2s, {fault}: w3}}]")]);
            assert_eq!(undone_tasks_by_lane(&table), [None, Some(1.0)], "{fault} until {until:?}");
            // Without `until`, the run ends when the lost task is as old as the slowest other one.
            assert_eq!(
                is_best_by_lane(&table, "turnaround_mean"),
                [until.is_some(), false],
                "{fault} until {until:?}"
            );
        }
    }
}

#[test]
fn tasks_in_flight_at_the_end_take_no_winner_away() {
    for until in ["20s", "60s", "200s"] {
        for seed in ["1", "2", "3", "4", "5"] {
            let scenario =
                Scenario::parse_with(SINGLE_QUEUE_SCENARIO, &[("until", until), ("seed", seed)])
                    .unwrap();
            let table = race(&scenario, &["queue=fcfs", "queue=sjf", "queue=lifo"]);
            assert_eq!(undone_tasks_by_lane(&table), [None; 3], "until {until}, seed {seed}");
        }
    }
}

#[test]
fn a_longer_queue_counts_only_against_a_run_that_did_more_work() {
    let run = |waiting: f64, utilisation: f64| {
        WorkCounts::new([1_000.0, waiting, waiting, 0.0, utilisation])
    };
    assert_eq!(shortfalls(&[run(200.0, 0.9), run(30.0, 0.9)]), [None, None]);
    assert_eq!(shortfalls(&[run(200.0, 0.7), run(30.0, 0.9)]), [Some(run(200.0, 0.7)), None]);
}

#[test]
fn a_server_that_answers_nobody_wins_nothing() {
    let scenario = builtin::scenario("short-queue");
    let table = race(&scenario.unwrap(), &["admit=none", "as-is"]);
    assert_eq!(undone_tasks_by_lane(&table), [Some(234.0), None]);
    assert!(!table.lanes[0].best.contains(&true));
}

#[test]
fn copies_that_are_cancelled_are_no_work_left_undone() {
    let scenario = builtin::scenario("mapreduce").unwrap();
    let lanes: Vec<_> = scenario.lanes.iter().map(String::as_str).collect();
    assert!(undone_tasks_by_lane(&race(&scenario, &lanes)).iter().all(Option::is_none));
}

#[test]
fn a_lane_that_falls_short_is_off_the_pareto_frontier_and_beats_no_other() {
    let shortfall = Some(WorkCounts::new([10.0, 5.0, 0.0, 5.0, 0.5]));
    assert_eq!(
        frontier_without_shortfalls(&[shortfall, None], &[Some([1.0, 1.0]), Some([2.0, 2.0])]),
        [false, true]
    );
}

#[test]
fn a_lane_wins_no_load_at_which_it_rejects_its_tasks() {
    let scenario = Scenario::parse(SINGLE_QUEUE_SCENARIO).unwrap();
    let sweep =
        Sweep::new(&scenario, &settings(&["as-is", "policies.queue_limit=2"]), vec![0.7, 0.9], 3)
            .unwrap();
    let curves = sweep.run_to_end(&|_| ()).unwrap();
    assert_eq!(curves.significant_winners(TurnaroundStatistic::P99), [Some(0), Some(0)]);
    assert_eq!([curves.shortfalls(0).len(), curves.shortfalls(1).len()], [0, 2]);
    assert!(export::sweep::text(&scenario, &curves).contains("! queue_limit=2 leaves work undone"));
}

#[test]
fn cpu_reserved_by_containers_is_not_labelled_utilisation() {
    let has_labels = |overrides: &[(&str, &str)]| {
        let scenario = Scenario::parse_with(THREE_TASKS, overrides).unwrap();
        let text = export::race::text(&scenario, &race(&scenario, &["queue=fcfs", "queue=sjf"]));
        ["\nutilisation ", "\nCPU requested "].map(|name| text.contains(name))
    };
    assert_eq!(has_labels(&[]), [true, false]);
    assert_eq!(
        has_labels(&[
            ("nodes.0.cpu", "2"),
            ("until", "20s"),
            ("services", "[{name: a, limits: {cpu: 1}}]")
        ]),
        [false, true]
    );
}

#[cfg(feature = "cli")]
#[test]
fn setting_that_rejects_tasks_loses_a_sweep_and_its_shortfall_is_stored() {
    let folder = super::store_cli::TestFolder::new("undone");
    folder.write("queue.yaml", SINGLE_QUEUE_SCENARIO);
    folder.write(
        "plan.yaml",
        "{version: 1, scenario: queue.yaml, vary: {policies.queue_limit: [1, 1000]}, seeds: 4}",
    );
    let text = folder.run_ok("sweep plan.yaml");
    assert!(text.contains("queue_limit=1000 is best"), "{text}");
    assert!(text.contains("queue_limit=1 leaves "), "{text}");
    assert_eq!(folder.run_ok("show plan.db --sweep 1"), text);
    assert_eq!(folder.query_rows("plan.db", "SELECT setting FROM shortfalls"), "queue_limit=1");
    let csv = folder.run_ok("sweep plan.yaml --format csv");
    assert!(csv.contains(",winner,undone,"), "{csv}");
    assert!(csv.contains(",false,0."), "{csv}");
    assert!(csv.contains(",true,,"), "{csv}");
    folder.run_ok("merge plan.db --into all.db");
    assert_eq!(folder.run_ok("show all.db --sweep 1"), text);
    // Trials stored without their work totals still merge as the same trials.
    folder
        .open_db("plan.db")
        .execute_batch("DROP TABLE trial_work; DROP TABLE shortfalls")
        .unwrap();
    folder.run_ok("merge plan.db --into all.db");
}

/// The slow lane completes the only task only with the seeds that make it short, so that lane has
/// the lower mean.
#[test]
fn a_lane_without_a_value_under_some_seeds_is_not_best() {
    let text = "{version: 1, until: 1000s, nodes: [{}], workload: [{arrivals: {deterministic: {every: 1ms}},
        limit: 1, service: {hyperexponential: {p: 0.5, mean1: 1ms, mean2: 100s}}}]}";
    let race = Race::from_config(
        &Scenario::parse(text).unwrap(),
        &settings(&["nodes.0.speed=1", "nodes.0.speed=0.001"]),
        40,
    )
    .unwrap();
    assert_eq!(
        is_best_by_lane(&race.run_to_end(&|_| ()).unwrap(), "turnaround_mean"),
        [true, false]
    );
}

#[test]
fn a_control_plane_that_commits_nothing_is_not_the_cheapest() {
    let text = "{version: 1, until: 2s, control: raft, compare: {}, nodes: [],
        script: [{at: 0s, crash: n1}, {at: 0s, crash: n2}]}";
    let table = race(
        &Scenario::parse(text).unwrap(),
        &["control={raft: {nodes: 3}}", "control={raft: {nodes: 5}}"],
    );
    for metric in ["probe_messages", "probe_disk_writes", "probe_round_trips"] {
        assert!(!is_best_by_lane(&table, metric)[0], "{metric}");
    }
}

/// Returns a scenario with two values of `key`. Every discipline completes equally many tasks, but
/// `priority` completes none of the second source.
fn starvation_scenario(key: &str) -> String {
    format!(
        "{{version: 1, nodes: [{{}}], until: 100s, workload: [
          {{{key}: a, priority: 1, arrivals: {{deterministic: {{every: 1s}}}}, service: {{fixed: 1s}}}},
          {{{key}: b, priority: 2, start: 2s, arrivals: {{deterministic: {{every: 5s}}}}, service: {{fixed: 1s}}}}]}}"
    )
}

#[cfg(feature = "cli")]
#[test]
fn a_stored_sweep_keeps_its_starvation() {
    let folder = super::store_cli::TestFolder::new("starved");
    folder.write("two.yaml", &starvation_scenario("tenant"));
    folder.write(
        "plan.yaml",
        "{version: 1, scenario: two.yaml, vary: {queue: [fcfs, priority]}, seeds: 2}",
    );

    let text = folder.run_ok("sweep plan.yaml");
    assert!(text.contains("fcfs is best"), "{text}");
    assert!(text.contains("and starves a class or a tenant"), "{text}");
    folder.run_ok("merge plan.db --into all.db");
    assert_eq!(folder.run_ok("show all.db --sweep 1"), text);
}

#[test]
fn a_lane_that_starves_a_class_or_a_tenant_falls_short() {
    for key in ["class", "tenant"] {
        let text = starvation_scenario(key);
        let table = race(&Scenario::parse(&text).unwrap(), &["queue=fcfs", "queue=priority"]);

        let falls_short: Vec<_> = table.shortfalls().iter().map(Option::is_some).collect();
        assert_eq!(falls_short, [false, true], "{key}");
        assert!(!is_best_by_lane(&table, "fairness")[1], "{key}");
    }
}

#[cfg(feature = "cli")]
#[test]
fn a_stored_sweep_keeps_its_unplaced_containers() {
    let folder = super::store_cli::TestFolder::new("unplaced");
    folder.write(
        "pods.yaml",
        "{version: 1, until: 60s, nodes: [{cpu: 1, price: 1}], services: [{name: a, replicas: 4, requests: {cpu: 1}}]}",
    );
    folder.write(
        "plan.yaml",
        "{version: 1, scenario: pods.yaml, vary: {nodes.0.count: [1, 4]}, seeds: 2, metrics: [cost]}",
    );

    let text = folder.run_ok("sweep plan.yaml");
    assert!(text.contains("count=4 is best"), "{text}");
    assert!(text.contains("count=1 leaves 75.0 %"), "{text}");
    folder.run_ok("merge plan.db --into all.db");
    assert_eq!(folder.run_ok("show all.db --sweep 1"), text);
}
