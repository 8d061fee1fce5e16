//! Tests of the answers with which `run`, `race` and `sweep` begin and end.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use super::store_cli::TestFolder;
use serde_json::Value;
use switchyard::builtin::SCENARIOS;
use switchyard_support::Edited as _;

/// A producer, and a queue whose single worker has a third of the capacity that it needs.
const QUEUE: &str = "version: 1
until: 5m
nodes: [{name: web, cpu: 4}, {name: worker, count: 1}]
workload:
- {class: web, nodes: [web], arrivals: {poisson: {rate: 3}}, service: 5ms, end: 1m,
   calls: [{class: email, async: true}]}
- {class: email, nodes: [worker], binding: late, service: 1s}
expect: {layers.email.latency.p99: {max: 10s}}";

fn folder_with_queue(name: &str) -> TestFolder {
    let folder = TestFolder::new(name);
    folder.write("queue.yaml", QUEUE);
    folder
}

/// Returns the words of the first line of `text` that begins with `start`.
fn words<'a>(text: &'a str, start: &str) -> Vec<&'a str> {
    let line = text.lines().find(|line| line.starts_with(start));
    line.unwrap_or_else(|| panic!("no line begins with {start}:\n{text}"))
        .split_whitespace()
        .collect()
}

#[test]
fn the_brief_answer_of_every_built_in_scenario_fits_one_screen() {
    let folder = TestFolder::new("brief");
    for (key, _) in SCENARIOS {
        let text = folder.run_ok(&format!("run {key} --brief"));
        assert!(text.lines().count() <= 30, "{text}");
        assert!(text.lines().all(|line| line.chars().count() <= 100), "{text}");
    }
}

#[test]
fn a_pipe_gets_all_tables_after_the_answer() {
    let folder = TestFolder::new("piped");
    let brief = folder.run_ok("run convoy-fcfs --brief");
    let (answer, hint) = brief.rsplit_once("\nAdd ").unwrap();
    assert!(hint.starts_with("--full"), "{brief}");

    let piped = folder.run_ok("run convoy-fcfs");
    assert!(piped.strip_prefix(answer).unwrap().contains("\nfingerprint "), "{piped}");
    assert_eq!(folder.run_ok("run convoy-fcfs --full"), piped);
    assert_eq!(folder.exit_code("run convoy-fcfs --brief --json"), 2);
}

#[cfg(unix)]
#[test]
fn a_terminal_gets_only_the_answer() {
    const PROGRAM: &str = "import os, pty, subprocess, sys
ours, theirs = pty.openpty()
subprocess.run(sys.argv[1:], stdout=theirs, timeout=60)
print(os.read(ours, 10000).decode().replace('\\r', ''), end='')";
    let mut python = std::process::Command::new("python3");
    python.args(["-c", PROGRAM, env!("CARGO_BIN_EXE_switchyard"), "run", "convoy-fcfs"]);
    let text = String::from_utf8(python.output().unwrap().stdout).unwrap();
    assert_eq!(text, TestFolder::new("terminal_answer").run_ok("run convoy-fcfs --brief"));
}

#[test]
fn the_table_fits_the_scenario_and_has_no_empty_column() {
    let folder = folder_with_queue("tables");
    let text = folder.run_ok("run convoy-fcfs --brief");
    assert_eq!(words(&text, "task "), ["task", "work", "first", "run", "wait", "turnaround"]);
    assert_eq!(words(&text, "P3").join(" "), "P3 3.000 s 27.000 s 27.000 s 30.000 s");

    // 94 tasks are too few for a 99th percentile.
    let text = folder.run_ok("run leader-crash --brief");
    assert!(words(&text, "class").contains(&"max") && !text.contains("p99"), "{text}");
    assert!(words(&folder.run_ok("run single-queue --brief"), "class").contains(&"p99"));

    let text = folder.stdout("run queue.yaml --brief");
    assert_eq!(words(&text, "tier").join(" "), "tier requests latency p50 p99 CPU peak queue");
    assert_eq!(words(&text, "email")[1], "173");
}

#[test]
fn a_long_table_keeps_the_rows_that_did_worst() {
    let folder = TestFolder::new("long_table");
    let class = |index| format!("{{class: c{index}, tasks: [{{work: 1s}}]}}");
    let classes: Vec<_> = (1..=20).map(class).collect();
    folder.write(
        "s.yaml",
        &format!("{{version: 1, nodes: [{{}}], workload: [{}]}}", classes.join(",")),
    );
    let text = folder.run_ok("run s.yaml --brief");
    assert!(text.contains("\nc20 ") && !text.contains("\nc5 "), "{text}");
    assert!(text.contains("\nand 5 more"), "{text}");
}

#[test]
fn a_cost_needs_a_stated_price() {
    let folder = TestFolder::new("prices");
    folder.write(
        "s.yaml",
        "{version: 1, until: 2h, nodes: [{cpu: 4}], services: [{name: web, requests: {cpu: 1}}],
          workload: [{class: get, tasks: [{work: 1s}]}],
          autoscale: {services: [{service: web, class: get, max: 2, target: 70}]}}",
    );
    assert!(!folder.run_ok("run s.yaml --brief").contains("cost"));
    assert!(folder.run_ok("run s.yaml --brief --set nodes.0.price=3").contains("cost 6.00"));
}

#[test]
fn failed_messages_come_before_the_answers_of_their_producer() {
    let folder = folder_with_queue("messages");
    let text = folder.stdout("run queue.yaml --set workload.1.timeout=500ms --set expect={}");
    assert!(text.starts_with("The tier email processed 0 of 173 messages; 173 failed"), "{text}");
    assert!(folder.stdout("run queue.yaml").starts_with("The system answered 173 of 173"));
}

#[test]
fn only_unusual_unfinished_work_is_part_of_the_answer() {
    let folder = TestFolder::new("in_flight");
    assert!(!folder.run_ok("run playground --brief").contains("unfinished"));
    assert!(folder.run_ok("run playground").contains("5 tasks are unfinished"));

    // One task is few, but this one is far older than any that was completed.
    folder.write(
        "s.yaml",
        "{version: 1, until: 60s, nodes: [{cpu: 2}], workload: [{tasks: [{work: 1h}]},
          {arrivals: {deterministic: {every: 1s}}, service: 10ms, end: 50s}]}",
    );
    assert!(folder.run_ok("run s.yaml --brief").contains("1 task is unfinished"));
}

#[test]
fn a_chart_of_rare_waits_has_a_peak_above_zero() {
    let folder = TestFolder::new("peak");
    folder.write(
        "s.yaml",
        "{version: 1, until: 1h, nodes: [{}], workload: [{tasks: [{work: 1s}, {work: 1s}]}]}",
    );
    let text = folder.run_ok("run s.yaml");
    let peak: f64 = words(&text, "tasks waiting").last().unwrap().parse().unwrap();
    assert!(peak > 0.0, "{text}");
}

#[test]
fn a_missed_goal_can_have_its_own_exit_code() {
    let folder = folder_with_queue("unmet_exit");
    assert_eq!(folder.exit_code("run queue.yaml"), 1);
    assert_eq!(folder.exit_code("run queue.yaml --unmet-exit 4"), 4);
    assert_eq!(folder.exit_code("run queue.yaml --unmet-exit 4 --set nodes.1.count=8"), 0);
    assert_eq!(folder.exit_code("run queue.yaml --unmet-exit 4 --set nodes.1.cuont=8"), 1);
}

#[test]
fn a_race_begins_with_the_goals_and_names_the_lanes_that_meet_them() {
    let folder = folder_with_queue("race_goals");
    let text = folder.run_ok("race queue.yaml --policy nodes.1.count=1,8");
    let row = "p99 latency (email): at most 10 s 113.41 s ✗ 1 s ✓";
    assert_eq!(words(&text, "p99 latency").join(" "), row);
    assert!(text.contains("\nOnly count=8 meets all goals; one seed cannot rule out"), "{text}");

    let text = folder.run_ok("race queue.yaml --policy nodes.1.count=1,2 --seeds 5");
    let conclusion =
        "No lane meets all goals with all 5 seeds; count=2 wins on p99 latency (email).";
    assert!(text.contains(conclusion), "{text}");
}

#[test]
fn a_lane_that_misses_with_one_seed_does_not_meet_the_goals() {
    let folder = folder_with_queue("race_seeds");
    folder.write("queue.yaml", &QUEUE.edited("max: 10s", "max: 5s"));
    let mut met_count = 0;
    for seed in 0..6 {
        let code = folder.exit_code(&format!("run queue.yaml --set nodes.1.count=3 --seed {seed}"));
        met_count += u64::from(code == 0);
    }
    assert!((1..6).contains(&met_count), "{met_count}");

    let race = "race queue.yaml --policy nodes.1.count=3,8 --seeds 6";
    let text = folder.run_ok(race);
    assert!(text.contains(&format!("{met_count}/6 ✗")), "{text}");
    assert!(text.contains("Only count=8 meets all goals with all 6 seeds."), "{text}");
    let json: Value = serde_json::from_str(&folder.run_ok(&format!("{race} --json"))).unwrap();
    assert_eq!(json["lanes"][0]["goals"][0]["seeds_met"], met_count);
}

#[test]
fn the_expectations_of_a_built_in_scenario_are_no_goals() {
    let folder = TestFolder::new("race_claims");
    let race = "race convoy-fcfs --policy queue=fcfs,sjf";
    assert!(!folder.run_ok(race).contains("goal"));
    let text = folder.run_ok(&format!("{race} --set expect={{makespan:\t30s}}"));
    assert!(text.contains("Every lane meets all goals; sjf wins on turnaround mean"), "{text}");
}

#[test]
fn a_lane_that_only_overlaps_the_best_is_quoted_with_its_own_value() {
    let text = TestFolder::new("race_overlap").run_ok(
        "race two-choices --policy balance=round_robin,random,power_of_d_choices --seeds 3",
    );
    let mean_of = |lane: usize| words(&text, "turnaround mean ")[2 + 3 * lane].to_owned();
    for expected in [
        format!("Best in turnaround mean: {} s with power_of_d_choices, against", mean_of(2)),
        format!("overlaps that of round_robin ({} s)", mean_of(0)),
        "round_robin and power_of_d_choices tie on turnaround mean".to_owned(),
    ] {
        assert!(text.contains(&expected), "{expected}\n{text}");
    }
}

#[test]
fn a_difference_that_the_table_cannot_show_is_no_win() {
    let text = TestFolder::new("race_rounding").run_ok("race protocols-crash");
    assert_eq!(
        words(&text, "write latency p50")[3..].iter().filter(|word| **word == "19.9").count(),
        3
    );
    assert!(!text.contains("Best in write latency p50"), "{text}");
}

#[test]
fn a_race_at_rising_load_says_how_far_each_lane_meets_the_goals() {
    let folder = TestFolder::new("load_goals");
    folder.write(
        "s.yaml",
        "{version: 1, nodes: [{}], expect: {all.wait.mean: {max: 1s}}, workload: [{limit: 500,
          arrivals: {poisson: {rate: 0.5}}, service: {exponential: {mean: 1s}}}]}",
    );
    // The mean wait of an M/M/1 queue is rho / (1 - rho): 0.25 s, 0.43 s and 4 s.
    let text = folder.run_ok("race s.yaml --policy nodes.0.cpu=1,4 --load 0.2,0.3,0.8");
    assert!(text.contains("cpu=1 meets all goals with every seed up to load 0.3,"), "{text}");
    assert!(text.contains("cpu=4 meets all goals with every seed at every load."), "{text}");
    assert!(text.contains("\ngoal: mean waiting time: at most 1 s\n"), "{text}");

    let sweep = "race s.yaml --policy nodes.0.cpu=1,4 --load 0.8 --format";
    let csv = folder.run_ok(&format!("{sweep} csv"));
    let column: Vec<_> = csv.lines().filter_map(|line| line.split(',').nth(12)).collect();
    assert_eq!(column, ["seeds_that_meet_goals", "0", "5"]);
    let json: Value = serde_json::from_str(&folder.run_ok(&format!("{sweep} json"))).unwrap();
    assert_eq!(json["goals"][0]["name"], "all.wait.mean");
    assert_eq!(json["points"][0]["lanes"][1]["seeds_that_meet_goals"], 5);
}

#[test]
fn a_sweep_begins_with_the_goals_and_ends_with_a_conclusion() {
    let folder = folder_with_queue("sweep_goals");
    folder.write(
        "plan.yaml",
        "{version: 1, scenario: queue.yaml, vary: {nodes.1.count: [1, 4, 8]}, seeds: 5,
          metrics: [layers.email.latency.mean]}",
    );
    let text = folder.stdout("sweep plan.yaml");
    assert!(text.contains("\ngoal: p99 latency (email): at most 10 s\n"), "{text}");
    assert_eq!(words(&text, "count=1")[..7].join(" "), "count=1 ✗ 0 of 5 seed 0:");
    let conclusion = "Only count=4 and count=8 meet all goals with all 5 seeds; count=8 wins on \
                      layers.email.latency.mean.\n";
    assert!(text.ends_with(conclusion), "{text}");
    assert_eq!(folder.run_ok("show plan.db --sweep 1"), text);
}

#[test]
fn a_sweep_takes_no_goals_from_a_built_in_scenario() {
    let folder = TestFolder::new("sweep_claims");
    let plan = "version: 1\nscenario: convoy-fcfs\nvary: {queue: [fcfs, sjf]}\nseeds: 2\n";
    folder.write("plan.yaml", plan);
    let text = folder.stdout("sweep plan.yaml");
    assert!(
        !text.contains("goal") && text.ends_with("`set: {expect: {}}` to the plan.\n"),
        "{text}"
    );

    folder.write("plan.yaml", &format!("{plan}set: {{expect: {{}}}}"));
    assert!(folder.run_ok("sweep plan.yaml").contains("\nOverall, sjf wins on turnaround_mean"));
}

#[test]
fn a_lane_does_not_win_a_goal_because_a_better_lane_is_disqualified() {
    let folder = TestFolder::new("race_shedding");
    folder.write(
        "s.yaml",
        "{version: 1, until: 30s, nodes: [{}],
          expect: {clients.latency.p99: {max: 100ms}, clients.success: {min: 0.999}},
          workload: [{arrivals: {poisson: {rate: 48}}, service: 20ms, timeout: 5s}]}",
    );
    let text = folder.run_ok("race s.yaml --policy queue_limit=1,30");
    assert!(text.contains("; queue_limit=30 wins on success rate;"), "{text}");
}

#[test]
fn a_race_without_goals_compares_the_messages_of_a_queue() {
    let folder = folder_with_queue("race_messages");
    let race = "race queue.yaml --policy nodes.worker.count=1,8 --set expect={}";
    let text = folder.run_ok(race);
    assert!(text.contains("Best in layers.email.latency.p99: 1.000 s with count=8"), "{text}");
    assert!(!folder.run_ok(&format!("{race} --format csv")).contains("layers."));
}

#[test]
fn degraded_answers_are_part_of_the_answer_and_lose_a_race() {
    let folder = TestFolder::new("degraded");
    folder.write(
        "s.yaml",
        "{version: 1, until: 11s, nodes: [{cpu: 4}], workload: [
          {class: web, arrivals: {deterministic: {every: 1s}}, limit: 10, service: 2ms,
           calls: [{class: rec, optional: true}]},
          {class: rec, service: 20ms, timeout: 10ms}]}",
    );
    assert!(folder.run_ok("run s.yaml --brief").contains("left 10 answers degraded"));
    let text = folder.run_ok("race s.yaml --policy workload.rec.timeout=10ms,200ms");
    assert!(text.contains("Overall, timeout=200ms wins on layers.web.degraded_share"), "{text}");
}

#[test]
fn an_outage_is_not_over_because_the_run_ends_within_a_second() {
    let text = TestFolder::new("outage").stdout("run metastable --brief --until 20.25s");
    assert!(text.contains("and still did at the end"), "{text}");
}
