//! Tests that the keys for I/O bursts, tiers and scale-ups survive files, overrides, share links,
//! databases, races (comparisons of settings) and parameter sweeps.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use super::store_cli::TestFolder;
use serde_json::Value;
use switchyard::clock::Time;
use switchyard::queue::QueuePolicy;
use switchyard::scenario::Scenario;
use switchyard::script::Script;
use switchyard::session::Session;
use switchyard::world::World;
use switchyard_api::link::RunLink;
use switchyard_support::Edited as _;

/// A scenario with I/O bursts and context switches. P1 runs during seconds 0-3 and 6-8. P2 runs
/// 4-5, does I/O until 9, and runs 10-11. Without context switches, P2 would run 3-4 and 8-9.
const IO_BURST_SCENARIO: &str = "version: 1
context_switch: 1s
nodes: [{}]
workload:
  - tasks:
      - {name: P1, work: 5s, io_bursts: [{after: 3s, length: 2s}]}
      - {name: P2, arrival: 1s, work: 2s, io_bursts: [{after: 1s, length: 4s}]}
";

fn makespan(folder: &TestFolder, args: &str) -> Value {
    let report: Value =
        serde_json::from_str(&folder.run_ok(&format!("run {args} --format json"))).unwrap();
    report["metrics"]["makespan"].clone()
}

#[test]
fn keys_survive_files_overrides_links_and_databases() {
    let folder = TestFolder::new("scenario_keys");
    let scenario = Scenario::parse(IO_BURST_SCENARIO).unwrap();
    folder.write("exam.yaml", &scenario.to_yaml());
    assert_eq!(makespan(&folder, "exam.yaml --store runs.db"), 11.0);
    assert_eq!(makespan(&folder, "exam.yaml --set context_switch=0"), 9.0);
    assert_eq!(makespan(&folder, "exam.yaml --set workload.0.tasks.1.io_bursts.0.length=6s"), 13.0);
    let stored =
        folder.query_rows("runs.db", "SELECT content FROM documents WHERE format = 'scenario'");
    assert_eq!(Scenario::parse(&stored).unwrap(), scenario);

    let mut session = Session::new(scenario.clone()).unwrap();
    session.seek(Time(5_000_000));
    let text = RunLink::from_session(&session).encode();
    assert_eq!(makespan(&folder, &text), 11.0);
    let (opened, divergence) = RunLink::decode(&text).unwrap().open().unwrap();
    assert_eq!(opened.scenario(), &scenario);
    assert_eq!(divergence, None);
}

#[test]
fn keys_of_tiers_survive_links_and_databases() {
    for text in [
        include_str!("../../../static/manual/scenarios/look-aside-cache.yaml"),
        include_str!("../../../static/manual/scenarios/rising-load.yaml"),
    ] {
        let scenario = Scenario::parse(text).unwrap();
        let link = RunLink::from_scenario(scenario.clone()).try_encode().unwrap();
        let folder = TestFolder::new("tier_keys");
        folder.run_ok(&format!("run {link} --store runs.db"));
        let stored = folder.run_ok("show runs.db 1 --format scenario");
        assert_eq!(Scenario::parse(&stored).unwrap(), scenario);
    }
}

#[test]
fn a_script_of_one_class_is_metered_and_known_to_its_link() {
    switchyard::script::install();
    let mut scenario = Scenario::parse(IO_BURST_SCENARIO).unwrap();
    let endless = QueuePolicy::scripted(Script::new("fn key(task, now) { loop {} }"));
    scenario.workload[0].queue = endless;
    let mut world = World::new(&scenario).unwrap();
    world.run(Time::NEVER, &mut ());
    assert!(world.script_fault().is_some());
    assert!(RunLink::from_scenario(scenario).has_script());
}

#[test]
fn races_and_sweeps_preserve_and_vary_keys() {
    let folder = TestFolder::new("additions_varied");
    folder.write("exam.yaml", IO_BURST_SCENARIO);
    folder.write(
        "plan.yaml",
        "{version: 1, scenario: exam.yaml, vary: {context_switch: [0s, 1s]}, metrics: [makespan], seeds: 1}",
    );
    folder.run_ok("sweep plan.yaml");
    assert_eq!(
        folder.query_rows("plan.db", "SELECT cast(value AS INTEGER) FROM trials ORDER BY value"),
        "9\n11"
    );
    let race =
        folder.run_ok("race exam.yaml --lane queue=fcfs --lane context_switch=0 --format json");
    let race: Value = serde_json::from_str(&race).unwrap();
    let run: Value = serde_json::from_str(&folder.run_ok("run exam.yaml --format json")).unwrap();
    assert_eq!(race["lanes"][0]["fingerprint"], run["fingerprint"], "{race}");
    assert_ne!(race["lanes"][1]["fingerprint"], run["fingerprint"]);
}

#[test]
fn errors_in_keys_have_locations() {
    let error =
        |from: &str, to: &str| Scenario::parse(&IO_BURST_SCENARIO.edited(from, to)).unwrap_err();
    let range_error = error("after: 1s", "after: 3s");
    assert_eq!(range_error.line, 7);
    assert_eq!(&*range_error.path, "workload.0.tasks.1.io_bursts.0.after");
    let type_error = error("length: 2s", "length: [2]");
    assert_eq!(type_error.line, 6);
    assert_eq!(&*type_error.path, "workload.0.tasks.0.io_bursts.0.length");
    assert!(error("io_bursts", "io_burst").message.contains("did you mean \"io_bursts\""));
    assert!(
        error("context_switch", "contextswitch")
            .message
            .contains("did you mean \"context_switch\"")
    );
}

#[test]
fn a_task_that_begins_and_ends_with_io_is_done_once_whatever_happens_to_its_worker() {
    let bursts =
        "io_bursts: [{after: 0s, length: 2s, device: in}, {after: 3s, length: 4s, device: out}]";
    let text = |step: &str| {
        format!(
            "{{version: 1, until: 99s, nodes: [{{count: 2}}], script: [{step}],
              policies: {{detect: {{fixed_timeout: {{heartbeat: 200ms, timeout: 1s}}}}}},
              workload: [{{tasks: [{{work: 3s, {bursts}}}, {{work: 3s, {bursts}}}, {{work: 3s, {bursts}}}]}}]}}"
        )
    };
    let run_to_end = |step: &str| {
        let mut world = World::new(&Scenario::parse(&text(step)).unwrap()).unwrap();
        world.run(Time::NEVER, &mut ());
        (world.tally().completed, world.view().metrics.all.wait.mean)
    };
    assert_eq!(run_to_end(""), (3, 0.0), "the time in a device's queue is no wait");
    for (at, fault) in [1, 4, 8, 13]
        .into_iter()
        .flat_map(|at| ["crash", "pause", "remove_node"].map(|fault| (at, fault)))
    {
        let (completed, _) = run_to_end(&format!("{{at: {at}s, {fault}: w1}}"));
        assert_eq!(completed, 3, "{fault} at {at}");
    }
    let binding_error =
        Scenario::parse_with(&text(""), &[("policies.binding", "late")]).unwrap_err();
    assert!(binding_error.message.contains("only under early binding"), "{binding_error}");
}

#[test]
fn burst_columns_and_settings_take_effect_or_are_reported() {
    let mlfq = |params| {
        format!(
            "{{version: 1, nodes: [{{}}], workload: [{{tasks: [{{work: 1}}]}}], policies: {{queue: {{mlfq: {params}}}}}}}"
        )
    };
    let solve = |params, job| {
        format!(
            r#"{{"kind": "cpu_sched/cases", "cases": [{{"policy": "priority", "params": {params}, "jobs": [{job}]}}]}}"#
        )
    };

    let cases = [
        // If there is a `length` column, `cpu` is a number of processors and not a burst.
        ("import csv -", "name,arrival,cpu,io,length\nA,0,4,2,10\n".to_owned(), "work: 10s"),
        (
            "import csv -",
            "name,CPU Burst,I/O,CPU Burst,I/O,CPU Burst\nA,10,2,0,3,4\n".to_owned(),
            "a CPU burst between two",
        ),
        ("run -", mlfq("{sjf_levels: [7]}"), "no task comes to such a level"),
        ("run -", mlfq("{fcfs_levels: [1], quantum: 2s}"), "level 1 has no quantum"),
        (
            "solve -",
            solve(
                r#"{"preempted_to_back": true}"#,
                r#"{"id": 1, "arrival": 0, "length": 1, "priority": 1}"#,
            ),
            "params.preempted_to_back",
        ),
        (
            "solve -",
            solve(
                r#"{"servers": 2}"#,
                r#"{"id": 1, "arrival": 0, "bursts": [3, 2], "priority": 1}"#,
            ),
            "jobs[0].bursts",
        ),
        (
            "homework - --policy fcfs --sheets 1 --next-burst",
            JOBS.to_owned(),
            "--next-burst has no effect",
        ),
        (
            "homework - --policy fcfs --sheets 1 --context-switch 1",
            JOBS.to_owned(),
            "<i>switch</i>",
        ),
    ];
    const JOBS: &str = "name,arrival,burst\nA,0,7\nB,1,4\nC,2,9\n";

    for (args, input, expected) in cases {
        let (_, stdout, stderr) = crate::check_cli::run_with_stdin(args, &input);
        assert!(stdout.contains(expected) || stderr.contains(expected), "{args}: {stdout}{stderr}");
    }
}

#[test]
fn the_next_burst_is_a_share_of_the_estimate() {
    // Task A's first burst really takes 8 s, but under 1 s according to its estimate.
    let text = "{version: 1, nodes: [{}], policies: {predict: estimate, queue: {sjf: {next_burst: true}}}, workload: [{tasks: [
        {name: B, work: 3s, estimate: 20s, io_bursts: [{after: 2s, length: 1s}]},
        {name: A, work: 9s, estimate: 1s, io_bursts: [{after: 8s, length: 1s}]}]}]}";
    let mut session = Session::new(Scenario::parse(text).unwrap()).unwrap();
    session.seek(Time(1));
    assert_eq!(session.view().workers[0].running[0].name, "A");
    // Task A's second burst is likewise a share of the estimate: one ninth.
    let text = text.edited("estimate: 1s", "estimate: 9ms");
    let mut session = Session::new(Scenario::parse(&text).unwrap()).unwrap();
    session.seek(Time(9_500_000));
    let waiting = session.view().workers[0].queue.tasks[0].id;
    assert_eq!(session.world().queue_keys(switchyard::ids::NodeId(0), &[waiting]), [Some(1_000)]);
}

#[test]
fn a_scale_up_of_900_percent_takes_2_replicas_to_20() {
    let text = "{version: 1, until: 20s, nodes: [{cpu: 100}], services: [{name: web, replicas: 2, requests: {cpu: 1}}],
        workload: [{class: requests, arrivals: {deterministic: {every: 100ms}}, service: 10s}],
        autoscale: {services: [{service: web, class: requests, max: 100, metric: backlog, target: 1,
            up: {policies: [{by: 1, per: 60s}, {by: 900%, per: 60s}]}}]},
        expect: {autoscalers.web.replicas: 20}}";
    let folder = TestFolder::new("large-scale-up");
    let scenario = Scenario::parse(text).unwrap();
    folder.write("scale.yaml", &scenario.to_yaml());
    folder.run_ok("run scale.yaml");
    let link = RunLink::from_session(&Session::new(scenario.clone()).unwrap()).encode();
    assert_eq!(RunLink::decode(&link).unwrap().to_scenario(), scenario);
    let (_, summary, _) =
        folder.run(&format!("run {link} --set autoscale.services.0.up.policies.1.by=300%"));
    assert!(summary.contains("8, expected 20"), "{summary}");
}

#[test]
fn a_load_sweep_may_give_a_source_the_former_rate_of_another() {
    let folder = TestFolder::new("additions_load");
    let text = "{version: 1, until: 20s, nodes: [{}], workload: [
        {arrivals: {poisson: {rate: 1}}, service: {samples: [125ms]}},
        {arrivals: {poisson: {rate: 2}}, service: {samples: [125ms]}}]}";
    folder.write("rates.yaml", text);
    // A load of 0.75 doubles both rates.
    folder.run_ok("race rates.yaml --lane queue=fcfs --lane queue=sjf --load 0.375,0.75");
}
