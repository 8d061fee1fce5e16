//! End-to-end tests of the command line: its output, error messages and exit codes.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

mod summary;

use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use switchyard::clock::Time;
use switchyard::scenario::Input;
use switchyard::session::Session;
use switchyard_api::builtin;
use switchyard_api::link::{self, RunLink};
use switchyard_support::Edited as _;

/// Runs `switchyard` with `args`, writing `stdin` to its standard input.
fn run_cli(args: &[&str], stdin: &[u8]) -> Output {
    let mut child = Command::new(env!("CARGO_BIN_EXE_switchyard"))
        .args(args)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("cargo built the program");
    let mut pipe = child.stdin.take().expect("standard input is piped");
    // A program that refuses its input early does not read it all.
    let _ = pipe.write_all(stdin);
    drop(pipe);
    child.wait_with_output().expect("the program exits")
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

/// Runs a command, asserts that it succeeds, and returns its standard output.
#[track_caller]
fn run_ok(args: &[&str], stdin: &str) -> String {
    let output = run_cli(args, stdin.as_bytes());
    assert!(output.status.success(), "{args:?}: {}", text(&output.stderr));
    text(&output.stdout)
}

/// Runs a command, asserts that it exits with `code` and prints no result, and returns its standard
/// error.
#[track_caller]
fn run_err(args: &[&str], stdin: &[u8], code: i32) -> String {
    let output = run_cli(args, stdin);
    assert_eq!(output.status.code(), Some(code), "{args:?}: {}", text(&output.stderr));
    assert_eq!(text(&output.stdout), "", "{args:?} prints no result");
    text(&output.stderr)
}

/// A temporary file that is deleted on drop.
struct TempFile(PathBuf);

impl TempFile {
    fn new(name: &str, content: &[u8]) -> Self {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        std::fs::write(&path, content).expect("the directory for temporary files can be written");
        Self(path)
    }

    fn path(&self) -> &str {
        self.0.to_str().expect("its name is plain")
    }
}

impl Drop for TempFile {
    fn drop(&mut self) {
        let _ = std::fs::remove_file(&self.0);
    }
}

const SMALL_SCENARIO: &str =
    "version: 1\ntitle: Small\nnodes: [{name: A}]\nworkload: [{tasks: [{work: 2s}, {work: 3s}]}]\n";

#[test]
fn run_prints_every_format() {
    let summary = run_ok(&["run", "-"], SMALL_SCENARIO);
    assert!(summary.starts_with("Small\n"), "{summary}");
    assert!(summary.contains("2 arrived, 2 completed"), "{summary}");
    assert!(summary.contains("fingerprint "), "{summary}");
    let report: serde_json::Value =
        serde_json::from_str(&run_ok(&["run", "-", "--format", "json"], SMALL_SCENARIO))
            .expect("JSON");
    assert_eq!(report["metrics"]["makespan"], 5.0);
    assert_eq!(report["tally"]["completed"], 2);
    let trace = run_ok(&["run", "-", "--format", "ndjson"], SMALL_SCENARIO);
    for line in trace.lines() {
        let event: serde_json::Value = serde_json::from_str(line).expect("each line is JSON");
        assert!(event["kind"]["event"].is_string(), "{line}");
    }
    assert_eq!(report["events"], trace.lines().count());
    let tasks = run_ok(&["run", "-", "--format", "csv"], SMALL_SCENARIO);
    assert_eq!(
        without_provenance(&tasks),
        "task,class,priority,arrival,work,outcome,node,attempts,first_run,completed,response,wait,turnaround,slowdown,late\n\
         T1,tasks,0,0,2,completed,A,1,0,2,0,0,2,1,false\n\
         T2,tasks,0,0,3,completed,A,1,2,5,2,2,5,1.6666666666666667,false\n"
    );
    let bars = run_ok(&["run", "-", "--format", "gantt-csv"], SMALL_SCENARIO);
    assert_eq!(
        without_provenance(&bars),
        "node,task,class,attempt,start,end,outcome\nA,T1,tasks,1,0,2,finished\nA,T2,tasks,1,2,5,finished\n"
    );
}

/// Parses CSV into rows, which must all have the same length.
fn records(table: &str) -> Vec<Vec<String>> {
    let mut reader = csv::ReaderBuilder::new().has_headers(false).from_reader(table.as_bytes());
    reader.deserialize().collect::<Result<_, _>>().expect("a table")
}

/// Returns the CSV `table` without its last column, `made_by`.
fn without_provenance(table: &str) -> String {
    records(table).iter().map(|row| row[..row.len() - 1].join(",") + "\n").collect()
}

#[test]
fn every_output_includes_its_provenance() {
    let version = env!("CARGO_PKG_VERSION");
    let scenario = SMALL_SCENARIO.edited("name: A", "name: 'A,\"'");
    let flags = ["-", "--set", "policies.queue=sjf", "--seed", "3", "--format"];
    let run: &[&str] = &["run"];
    // A race compares several settings (its lanes) on the same tasks.
    let race: &[&str] = &["race", "--policy", "balance=random,round_robin"];
    let output =
        |command: &[&str], format| run_ok(&[command, &flags, &[format]].concat(), &scenario);
    let assert_provenance = |json: &serde_json::Value| {
        let actual = (
            &json["version"],
            &json["source"],
            &json["overrides"][0][1],
            &json["policies"]["queue"],
        );
        assert_eq!(actual, (&version.into(), &"-".into(), &"sjf".into(), &"sjf".into()));
    };

    for (command, format) in
        [(run, "text"), (run, "funnels"), (run, "shiviz"), (run, "alert-rules"), (race, "text")]
    {
        let expected =
            format!("made by switchyard {version} from standard input, policies.queue=sjf, ");
        assert!(
            output(command, format).lines().last().is_some_and(|last| last.contains(&expected)),
            "{format}"
        );
    }

    for (command, format) in [(run, "json"), (run, "ndjson"), (race, "json")] {
        let output = output(command, format);
        let first =
            serde_json::Deserializer::from_str(&output).into_iter::<serde_json::Value>().next();
        assert_provenance(&first.expect("a document").expect("JSON")["made_by"]);
    }

    for (command, format) in [(run, "csv"), (run, "gantt-csv"), (run, "metrics"), (race, "csv")] {
        let column: Vec<_> =
            records(&output(command, format)).into_iter().filter_map(|mut row| row.pop()).collect();
        assert!(column[0] == "made_by", "{format}: {column:?}");
        assert!(column[2..].iter().all(String::is_empty), "{format}: {column:?}");
        assert_provenance(&serde_json::from_str(&column[1]).expect("JSON"));
    }
}

#[test]
fn trace_times_also_appear_as_microseconds() {
    let trace = run_ok(&["run", "leader-crash", "--format", "ndjson"], "");
    let mut times = std::collections::BTreeSet::new();
    for line in trace.lines().skip(1) {
        let event: serde_json::Value = serde_json::from_str(line).expect("JSON");
        for fields in [&event, &event["kind"]] {
            for (key, value) in fields.as_object().expect("an object") {
                if let Some(Ok(Time(micros))) = value.as_str().map(str::parse) {
                    assert_eq!(fields[format!("{key}_us")], micros, "{line}");
                    times.insert(key.clone());
                }
            }
        }
    }
    assert!(["at", "due", "work"].iter().all(|key| times.contains(*key)), "{times:?}");
}

#[test]
fn values_can_be_replaced() {
    let tasks = run_ok(
        &["run", "-", "--set", "nodes.0.speed=2", "--until", "2s", "--format", "gantt-csv"],
        SMALL_SCENARIO,
    );
    assert!(tasks.ends_with("A,T2,tasks,1,1,,running,\n"), "{tasks}");

    let seeded = |seed| {
        let args = [
            "run",
            "playground",
            "--until",
            "5s",
            "--seed",
            seed,
            "--set",
            "expect={}",
            "--format",
            "csv",
        ];
        without_provenance(&run_ok(&args, ""))
    };
    assert_eq!(seeded("7"), seeded("7"));
    assert_ne!(seeded("7"), seeded("8"));

    let error_message =
        run_err(&["run", "-", "--set", "policies.queue=fifo"], SMALL_SCENARIO.as_bytes(), 1);
    assert!(
        error_message.starts_with(
            "error: standard input: policies.queue: there is no queue policy \"fifo\": expected one of fcfs"
        ),
        "{error_message}"
    );
    run_err(&["run", "-", "--set", "seed"], b"", 2);
    run_err(&["run", "-", "--format", "pdf"], b"", 2);
}

#[test]
fn unmet_expectation_fails_the_run() {
    let with_expectation =
        |bounds: &str| format!("{SMALL_SCENARIO}expect: {{makespan: {bounds}}}\n");
    assert!(
        run_ok(&["run", "-"], &with_expectation("{max: 5}"))
            .contains("✓ makespan: 5 s, expected at most 5 s")
    );
    let output = run_cli(&["run", "-"], with_expectation("{max: 4}").as_bytes());
    assert_eq!(output.status.code(), Some(1));
    assert!(text(&output.stdout).contains("✗ makespan: 5 s, expected at most 4 s"));
    let output = run_cli(&["run", "-", "--format", "csv"], with_expectation("{max: 4}").as_bytes());
    assert_eq!(output.status.code(), Some(1));
    assert_eq!(text(&output.stderr).as_str(), "unmet: makespan: 5 s, expected at most 4 s\n");
}

#[test]
fn a_stopped_run_exits_with_3_after_an_unexpected_safety_violation() {
    let exit_code = |condition: &str, expect: &str| {
        let args = ["run", "lying-disk", "--stop-when", condition, "--set", expect];
        run_cli(&args, b"").status.code()
    };
    assert_eq!(exit_code("time > 1s", "expect={tally.completed: 999}"), Some(0));
    assert_eq!(exit_code("time > 9s", "expect={tally.completed: 999}"), Some(3));
    assert_eq!(exit_code("time > 9s", "expect={control.broken: {min: 1}}"), Some(0));
}

#[test]
fn run_stops_when_its_condition_holds() {
    let call = |condition: &str| {
        run_cli(&["run", "stale-leader", "--stop-when", condition, "--format", "ndjson"], b"")
    };
    let output = call("on leader change");
    assert_eq!(output.status.code(), Some(0));
    assert!(text(&output.stdout).lines().any(|line| line.contains("became_leader")));
    assert!(text(&output.stderr).starts_with("stopped at "), "{}", text(&output.stderr));
    let output = call("queue of w1 > 1000000");
    assert_eq!(output.status.code(), Some(1));
    assert!(
        text(&output.stderr).starts_with("condition never met: queue of w1 > 1000000, until "),
        "{}",
        text(&output.stderr)
    );
    let output = call("two leeders");
    let error_message = "error: --stop-when: character 5: \"leeders\" was found where a comparison";
    assert_eq!(output.status.code(), Some(1));
    assert!(text(&output.stderr).starts_with(error_message), "{}", text(&output.stderr));
    let output = call(&format!("two{0}leeders{0}", " ".repeat(9_000)));
    assert!(output.stderr.len() < 1_000, "{}", text(&output.stderr));
    assert!(text(&output.stderr).ends_with(" ^^^^^^^\n"), "{}", text(&output.stderr));
}

#[test]
fn a_shared_link_runs() {
    let scenario = builtin::scenario("convoy-sjf").expect("the scenario is built in");
    let shared = link::encode(&scenario, &[], Time::ZERO, None);
    let metrics =
        |summary: String| summary.split_once("made by").expect("the last line").0.to_owned();
    let expected = metrics(run_ok(&["run", "convoy-sjf"], ""));
    assert_eq!(metrics(run_ok(&["run", &shared], "")), expected);
    assert!(
        run_ok(&["run", &format!("https://example.org/#{shared}")], "").contains(&scenario.title)
    );
    assert_eq!(metrics(run_ok(&["run", "-"], &format!("{shared}\n"))), expected, "saved as a file");

    let mut session =
        Session::new(builtin::scenario("playground").expect("the scenario is built in"))
            .expect("the scenario is valid");
    session.seek(Time(3_000_000));
    session.apply_input(Input::Crash("w1".to_owned())).expect("w1 is up");
    session.seek(Time(9_000_000));
    let inputs = &session.branches()[0].inputs;
    let hash = session.fingerprint().value();
    let replay_link = link::encode(session.scenario(), inputs, session.now(), Some(hash));
    assert!(
        run_ok(&["run", &replay_link], "").contains("requeued"),
        "the run comes to the fingerprint that was shared"
    );

    let other = link::encode(&scenario, &[], Time(1_000_000), Some(1));
    // A link whose fingerprint (the hash of the run's events) does not match still runs, with the
    // usual exit code.
    let run_link = |link: &str| {
        let output = run_cli(&["run", link], b"");
        assert!(output.status.success(), "{}", text(&output.stderr));
        (text(&output.stdout), text(&output.stderr))
    };
    let (summary, note) = run_link(&other);
    assert_eq!(metrics(summary), expected);
    assert_eq!(
        note,
        "note: this version runs the shared scenario differently: equal for 0 events\n"
    );

    // The note names the two of the link's `marks` (intermediate hashes) between which the runs
    // diverge.
    let mut shared = RunLink { fingerprint: Some(1), ..RunLink::from_session(&session) };
    assert!(shared.marks.len() > 3, "{:?}", shared.marks);
    let [equal_count, diverged_by] = [shared.marks[1].seq.0 + 1, shared.marks[2].seq.0];
    for mark in &mut shared.marks[2..] {
        mark.hash ^= 1;
    }
    let last = session
        .trace()
        .since(switchyard::ids::Seq(equal_count - 1))
        .next()
        .expect("the trace retains the event")
        .at;
    let expected_suffix = format!(
        "equal for {equal_count} events, until {last}, and not after event {diverged_by}\n"
    );
    let (_, note) = run_link(&shared.encode());
    assert!(note.ends_with(&expected_suffix), "{note}: {expected_suffix}");
}

#[test]
fn invalid_input_is_rejected_with_its_location() {
    let error_for = |name: &str, content: &[u8]| {
        let file = TempFile::new(name, content);
        let error_message = run_err(&["run", file.path()], b"", 1);
        assert!(error_message.len() < 600, "{} bytes of complaint", error_message.len());
        let start = format!("error: {}: ", file.path());
        error_message
            .strip_prefix(&start)
            .unwrap_or_else(|| panic!("{error_message}"))
            .trim_end()
            .to_owned()
    };
    let scenario_with = |rest: &str| format!("{SMALL_SCENARIO}{rest}").into_bytes();

    assert!(
        error_for("policy.yaml", &scenario_with("policies:\n  queue: fifo\n"))
            .starts_with("line 6, column 10, policies.queue: there is no queue policy")
    );
    assert!(
        error_for("negative.yaml", &scenario_with("until: -3s\n"))
            .starts_with("line 5, column 8, until: \"-3s\" is not a time")
    );
    assert_eq!(
        error_for("nan.yaml", &scenario_with("network: {loss: .nan}\n")),
        "line 5, column 17, network.loss: NaN where a finite number was expected"
    );
    assert_eq!(
        error_for("missing.yaml", &scenario_with("script: [{at: 1, crash: B}]\n")),
        "line 5, column 25, script.0.crash: at 1s there is no node \"B\": the nodes are A"
    );
    assert_eq!(
        error_for("cycle.yaml", &scenario_with("notes: &a [*a]\n")),
        "line 5, column 12, notes.0: this alias is inside its own anchor"
    );

    assert_eq!(
        error_for("cut.swf", b"; MaxProcs: 8\n1 0 -1 10 4 -1 -1 4"),
        "line 2, column 20: the line ends after 8 of 18 columns: expected the requested time here"
    );
    assert!(
        error_for("table.csv", b"arrival,length\n0,-1\n")
            .starts_with("line 2, column 2, length: \"-1\" where a number of seconds")
    );
    assert!(
        error_for("binary.yaml", b"\x7fELF\x00\x01")
            .starts_with("line 1, column 1: a text was expected")
    );

    // One byte more than the 10 MB limit, of printable characters from a multiplicative hash.
    let garbage: Vec<u8> =
        (0..10_000_001_u32).map(|i| b'!' + (i.wrapping_mul(2_654_435_761) >> 27) as u8).collect();
    let file = TempFile::new("garbage", &garbage);
    assert_eq!(
        run_err(&["run", file.path()], b"", 1),
        format!("error: {} has 11 MB: expected at most 10 MB\n", file.path())
    );
    error_for("garbage.yaml", &garbage[..9_999_999]);

    let shared = link::encode(
        &builtin::scenario("playground").expect("the scenario is built in"),
        &[],
        Time(5),
        None,
    );
    let error_message = run_err(&["run", &shared[..shared.len() / 2]], b"", 1);
    assert!(error_message.starts_with("error: the link ends after "), "{error_message}");
}

#[test]
fn errors_name_missing_inputs() {
    assert!(run_err(&["run", "playgroud"], b"", 1).contains("(did you mean \"playground\"?)"));
    assert!(
        run_err(&["check", env!("CARGO_TARGET_TMPDIR")], b"", 1)
            .contains(" is a directory: expected a file")
    );
    assert!(
        run_err(&["import", "swf", "/no/such/file"], b"", 1)
            .starts_with("error: /no/such/file cannot be opened: ")
    );
    run_err(&["frobnicate"], b"", 2);
}

#[test]
fn every_command_that_reads_a_table_takes_its_columns() {
    let table = "Tilaus,Saapui,Kesto\nA,0,2\nB,1,5\n";
    let file = TempFile::new("orders.txt", table.as_bytes());
    let plan = TempFile::new(
        "orders-plan.yaml",
        b"version: 1\nscenario: orders.txt\nseeds: 2\nmetrics: [makespan]\n",
    );
    let store = TempFile::new("orders-plan.db", b"");

    for (args, expected) in [
        (&["run", "-", "--until", "1h30m"][..], "makespan 7.000 s"),
        (&["race", file.path(), "--policy", "queue=fcfs,sjf"], "7.0"),
        (&["sweep", plan.path(), "--store", store.path()], "7.0"),
        (&["import", "csv", "-"], "work: 5s"),
        (&["homework", "-", "--format", "json", "--sheets", "1"], "\"B\""),
    ] {
        assert!(run_err(args, table.as_bytes(), 1).contains("--column work=HEADING"), "{args:?}");
        let columns =
            ["--column", "work=Kesto", "--column", "arrival=Saapui", "--column", "name=Tilaus"];
        let printed = run_ok(&[args, &columns].concat(), table);
        assert!(printed.contains(expected), "{args:?}: {printed}");
    }

    assert!(
        run_ok(&["run", "-", "--column", "work=Kesto"], table)
            .contains("from standard input, column work=Kesto")
    );

    assert!(
        run_err(&["run", "-", "--column", "wrok=Kesto"], b"", 2).contains("did you mean \"work\"")
    );
    for args in
        [&["run", "bursts"][..], &["run", plan.path()], &["import", "swf", "-"], &["run", "a", "b"]]
    {
        assert!(
            run_err(&[args, &["--column", "work=Kesto"]].concat(), b"", 1)
                .contains("--column applies to a table")
        );
    }
}

#[test]
fn solve_names_the_fields_that_it_does_not_read() {
    let document =
        br#"{"kind": "history/session", "cases": [{"sessions": {}, "order": [], "strict": true}]}"#;
    let output = run_cli(&["solve"], document);
    assert!(output.status.success());
    assert!(text(&output.stderr).starts_with("note: cases[0].strict: has no effect"));
}

#[test]
fn imports_become_scenarios_that_run() {
    let scenario = run_ok(&["import", "csv", "-"], "arrival,length\n0,2\n0,3\n");
    assert!(scenario.starts_with("version: 1\n"), "{scenario}");
    assert!(run_ok(&["run", "-"], &scenario).contains("makespan 5.000 s"));

    let file = TempFile::new("imported.yaml", b"");
    let output =
        run_cli(&["import", "csv", "-", "-o", file.path()], b"arrival,length,colour\n0,2,red\n");
    assert_eq!(output.status.code(), Some(0));
    assert_eq!(text(&output.stderr).as_str(), "note: the column \"colour\" is not used\n");
    assert!(run_ok(&["run", file.path()], "").contains("1 arrived, 1 completed"));

    for (format, foreign, expected) in [
        ("compose", "services: {web: {image: x}}", "1 of 1 containers ready"),
        (
            "kubernetes",
            "kind: Pod\nmetadata: {name: a}\nspec: {containers: [{image: x}]}\n",
            "1 of 1 containers ready",
        ),
        (
            "wfcommons",
            r#"{"name": "w", "workflow": {"tasks": [{"name": "a", "runtimeInSeconds": 2}]}}"#,
            "1 completed",
        ),
        ("dot", "digraph { a -> b }", "2 arrived, 2 completed"),
    ] {
        let scenario = run_ok(&["import", format, "-"], foreign);
        assert!(run_ok(&["run", "-"], &scenario).contains(expected), "{format}");
    }
}

/// A funnel shows how the kube-scheduler's filters narrow down the nodes.
#[test]
fn funnels_format_explains_placements() {
    let printed = run_ok(&["run", "kube-funnel", "--format", "funnels"], "");
    for expected in [
        "0s #17 web-1 goes to west-2, attempt 1\n  nodes                    5\n",
        "  TaintToleration          4  -1  vault: untolerated taint dedicated=db\n",
        "batch-6 waits: 0/5 nodes are available",
        "cpu: 1 asked, 0.5 free of 4",
    ] {
        assert!(printed.contains(expected), "{expected}:\n{printed}");
    }
    let tasks = format!("{SMALL_SCENARIO}policies: {{binding: late, place: kube}}\n");
    let printed = run_ok(&["run", "-", "--format", "funnels"], &tasks);
    assert!(
        printed.contains("T1 goes to A, attempt 1\n  nodes                    1\n"),
        "{printed}"
    );
    assert!(printed.contains("T2 goes to A"), "{printed}");
    assert!(
        run_ok(&["run", "-", "--format", "funnels"], SMALL_SCENARIO)
            .starts_with("no placement by the kube-scheduler's rules\n")
    );
}

#[test]
fn the_tables_and_the_schema_are_printed() {
    assert!(run_ok(&["list", "queue"], "").starts_with("fcfs"));
    for listing in ["queue", "balance", "scenario", "format", "figure", "metric"] {
        let list: serde_json::Value =
            serde_json::from_str(&run_ok(&["list", listing, "--json"], "")).expect("JSON");
        assert!(list[0]["key"].is_string(), "{listing}");
    }
    let schema: serde_json::Value = serde_json::from_str(&run_ok(&["schema"], "")).expect("JSON");
    assert_eq!(schema["properties"]["version"]["const"], 1);
}

#[test]
fn exercises_are_solved() {
    let input = r#"{"kind": "balance/smooth_weighted_round_robin", "cases": [{"weights": {"a": 5, "b": 1, "c": 1}}]}"#;
    let output = run_cli(&["solve"], input.as_bytes());
    let answers: serde_json::Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert!(answers[0].is_object(), "{answers}");
    let output = run_cli(&["solve", "-"], br#"{"kind": "cpu_sched/cases", "cases": [{}]}"#);
    assert_eq!(output.status.code(), Some(1));
    assert!(text(&output.stdout).contains("\"error\""));
}

#[test]
fn closed_output_pipe_is_not_an_error() {
    for format in ["ndjson", "csv", "gantt-csv", "json", "funnels", "shiviz", "metrics"] {
        let mut child = Command::new(env!("CARGO_BIN_EXE_switchyard"))
            .args(["run", "playground", "--format", format])
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .expect("cargo built the program");
        drop(child.stdout.take());
        let output = child.wait_with_output().expect("the program exits");
        assert_eq!(output.status.code(), Some(0), "{format}");
        assert_eq!(text(&output.stderr).as_str(), "", "{format}");
    }
}

#[test]
fn race_prints_every_format() {
    let summary = run_ok(&["race", "convoy-fcfs", "--policy", "queue=fcfs,sjf"], "");
    assert_eq!(
        summary.split_once("\nmade by").expect("the last line").0,
        "Convoy effect
the same tasks in 2 lanes, seed 0

Best in turnaround mean: 13.000 s with sjf, against 27.000 s with fcfs.

                           fcfs            sjf
completed                     3              3
makespan               30.000 s       30.000 s
turnaround mean        27.000 s       13.000 s*
turnaround p50         27.000 s        6.000 s*
turnaround p95         30.000 s       30.000 s
turnaround p99         30.000 s       30.000 s
wait mean              17.000 s        3.000 s*
response mean          17.000 s        3.000 s*
response p99           27.000 s        6.000 s*
slowdown mean             6.667          1.417*
slowdown p99             10.000          2.000*
fairness                  0.733          0.917*
utilisation              75.0 %         75.0 %

* best
response: the time until a task first runs; turnaround: the time until it is done (its latency)

paired difference in turnaround time from fcfs
  sjf: -14.000 s; tasks done: 2 sooner, 1 later, 0 equal

first difference from fcfs
  sjf: at 0s it starts P2 on cpu, and fcfs starts P1 on cpu

Overall, sjf wins on turnaround mean, response mean and 6 other metrics; one seed is enough, as the next 3 give the same runs.
"
    );
    let rows = without_provenance(&run_ok(
        &["race", "convoy-fcfs", "--policy", "queue=fcfs,sjf", "--format", "csv"],
        "",
    ));
    let rows: Vec<_> = rows.lines().map(|row| row.split(',').collect::<Vec<_>>()).collect();
    let column = |name: &str| {
        rows[0].iter().position(|heading| *heading == name).expect("the column is there")
    };
    let cells = |name: &str| [rows[1][column(name)], rows[2][column(name)]];
    assert_eq!(
        [cells("lane"), cells("turnaround_mean"), cells("difference")],
        [["fcfs", "sjf"], ["27", "13"], ["", "-14"]]
    );
    let json = run_ok(
        &["race", "convoy-fcfs", "--policy", "queue=fcfs,sjf", "--seeds", "2", "--format", "json"],
        "",
    );
    let json: serde_json::Value = serde_json::from_str(&json).expect("JSON");
    let lane = &json["lanes"][1];
    assert_eq!(lane["sets"]["policies.queue"], "sjf");
    assert_eq!(lane["figures"]["turnaround_mean"]["high"], 13.0);
    assert_eq!(lane["figures"]["wait_mean"]["best"], true);
    assert_eq!(lane["against_first"]["sooner"], 4);
    // A lane of the race has the same fingerprint as `switchyard run` with that setting.
    let run = run_ok(
        &[
            "run",
            "convoy-fcfs",
            "--set",
            "policies.queue=sjf",
            "--set",
            "expect={}",
            "--format",
            "json",
        ],
        "",
    );
    let run: serde_json::Value = serde_json::from_str(&run).expect("JSON");
    assert_eq!(lane["fingerprint"], run["fingerprint"]);
}

#[test]
fn load_sweep_prints_every_format() {
    let call = |format: &str| {
        let args = [
            "race",
            "-",
            "--policy",
            "nodes=[{speed: 2}],[{count: 2}]",
            "--sweep",
            "rho=0.1,0.8",
            "--seeds",
            "6",
        ];
        run_ok(&[&args[..], &["--format", format]].concat(), VARIABLE_WORK_SCENARIO)
    };

    let summary = call("text");
    assert!(summary.contains("at rising load, 6 seeds starting at 0"), "{summary}");
    assert!(summary.contains("turnaround p99"), "{summary}");

    let json: serde_json::Value = serde_json::from_str(&call("json")).expect("JSON");
    assert_eq!(json["mean"]["winners"], serde_json::json!([0, 1]));
    assert_eq!(json["mean"]["clear_winners"], json["mean"]["winners"]);
    let crossing = &json["mean"]["crossings"][0];
    assert_eq!(crossing["from"], 0);
    assert_eq!(crossing["to"], 1);
    assert_eq!(crossing["clear"], true);
    let rho = crossing["rho"].as_f64().expect("a load");
    assert!(
        summary.contains(&format!(
            "from rho {rho:.3} on nodes=[count: 2] is better than nodes=[speed: 2]"
        )),
        "{summary}"
    );

    let csv = without_provenance(&call("csv"));
    let rows: Vec<_> = csv.lines().collect();
    assert_eq!(
        rows[0],
        "rho,lane,seeds,completed,mean,mean_low,mean_high,best_mean,p99,p99_low,p99_high,best_p99"
    );
    let first = &json["points"][0]["lanes"][0]["mean"]["mean"];
    assert!(rows[1].starts_with(&format!("0.1,nodes=[speed: 2],6,1500,{first},")), "{csv}");
    assert!(rows.len() == 5, "{csv}");
}

#[test]
fn load_sweep_names_no_winner_without_a_significant_difference() {
    let args =
        ["race", "bursts", "--policy", "queue=fcfs,sjf", "--sweep", "rho=0.2,0.5", "--seeds", "2"];
    let summary = run_ok(&args, "");
    assert_eq!(
        summary.matches("no lane is significantly better at any load").count(),
        2,
        "{summary}"
    );
    assert_eq!(summary.matches('*').count(), 1, "only the legend has one: {summary}");
}

/// A scenario for comparing one double-speed server with two servers. The fast server wins at low
/// load; two servers win when short tasks would wait behind long ones.
const VARIABLE_WORK_SCENARIO: &str = "version: 1
nodes: [{}]
policies: {binding: late}
workload: [{arrivals: {poisson: {rate: 1}}, service: {hyperexponential: {p: 0.95, mean1: 500ms, mean2: 10500ms}}, limit: 1500}]
";

#[test]
fn a_link_that_was_shared_as_a_race_brings_its_lanes() {
    let scenario = builtin::scenario("convoy-fcfs").expect("the scenario is built in");
    let policies_with = |queue: &str| {
        scenario.with(&[("policies.queue", queue)]).expect("the queue policy is built in").policies
    };
    let lanes = [policies_with("fcfs"), policies_with("sjf"), policies_with("srtf")];
    let shared = RunLink {
        at: Time(1_000_000),
        lanes: lanes.to_vec(),
        ..RunLink::from_scenario(scenario.clone())
    }
    .encode();

    let rows = without_provenance(&run_ok(&["race", &shared, "--format", "csv"], ""));
    let expected_rows = without_provenance(&run_ok(
        &["race", "convoy-fcfs", "--policy", "queue=fcfs,sjf,srtf", "--format", "csv"],
        "",
    ));
    let metrics = |text: &str| {
        text.lines()
            .map(|line| line.split_once(',').map(|(_, rest)| rest.to_owned()))
            .collect::<Vec<_>>()
    };
    assert_eq!(rows.lines().count(), 4);
    assert_eq!(metrics(&rows), metrics(&expected_rows));
    assert!(rows.lines().nth(2).is_some_and(|row| row.starts_with("sjf,")), "{rows}");

    // Flags take precedence over the link's lanes.
    let overridden = run_ok(&["race", &shared, "--policy", "queue=lpt,edf", "--format", "csv"], "");
    assert!(overridden.lines().count() == 3, "{overridden}");
    assert!(overridden.contains("\nlpt,"), "{overridden}");

    let link_without_lanes = link::encode(&scenario, &[], Time::ZERO, None);
    assert!(
        run_err(&["race", &link_without_lanes], b"", 2)
            .contains("a link that was shared as a race")
    );
}

#[test]
fn invalid_race_is_rejected_with_its_location() {
    let error_for = |args: &[&str], code: i32| {
        run_err(&[&["race"], args].concat(), SMALL_SCENARIO.as_bytes(), code)
    };
    let policy = ["-", "--policy", "queue=fcfs,sjf"];
    for (args, code, expected) in [
        (&["-"][..], 2, "--policy"),
        (&["-", "--policy", "queue"], 2, "expected a path and its values, such as queue=fcfs,sjf"),
        (
            &["-", "--policy", "queue=fcfs"],
            1,
            "error: standard input: a race has 2 to 6 lanes, not 1",
        ),
        (
            &["-", "--policy", "queue=fcfs,sjf", "--policy", "nodes.0.cpu=1,2,3,4"],
            1,
            "more than 6 lanes",
        ),
        (
            &["-", "--policy", "queue=fcfs,fifo"],
            1,
            "lane fifo: policies.queue: there is no queue policy \"fifo\"",
        ),
        (
            &["-", "--policy", "workload.0.tasks=[{work: 1s}],[{work: 2s}]"],
            1,
            "workload: the lanes of a race have the same tasks",
        ),
        (&["-", "--lane", "as-is", "--lane", "queue"], 2, "or as-is"),
        (
            &[&policy[..], &["--sweep", "rho=0.5..0.1"]].concat(),
            2,
            "a smaller load before a larger one",
        ),
        (&[&policy[..], &["--sweep", "speed=1,2"]].concat(), 2, "expected rho and its loads"),
        (
            &[&policy[..], &["--sweep", "rho=0.5"]].concat(),
            1,
            "standard input: workload.0: the tasks of this source are written out",
        ),
        (&[&policy[..], &["--seeds", "0"]].concat(), 2, "0 is not in 1..=1000"),
        (&["missing.yaml", "--policy", "queue=fcfs,sjf"], 1, "there is no file"),
    ] {
        let error_message = error_for(args, code);
        assert!(error_message.contains(expected), "{args:?}: {error_message}");
    }
}

/// A completion code proves that an exercise was solved.
#[test]
fn solving_link_earns_a_valid_completion_code() {
    let exercise = switchyard_api::exercise::exercise("partition").unwrap();
    let inputs = |text: &str| switchyard::scenario::from_text(text).unwrap();
    let shared = |inputs: &[_]| link::encode(&exercise.scenario, inputs, Time::ZERO, None);

    let solved: Vec<_> = inputs("[{at: 4s, isolate: n1}, {at: 8s, heal: all}]");
    let printed = run_ok(&["verify-code", &shared(&solved)], "");
    assert!(printed.starts_with("partition: solved\n  reach  two leaders: at 4."), "{printed}");
    let code = printed
        .lines()
        .find_map(|line| line.trim().strip_prefix("code "))
        .expect("a code is printed")
        .trim();
    let printed = run_ok(&["verify-code", code], "");
    assert!(printed.contains(r#"  by     {"at":"4s","isolate":"n1"}"#), "{printed}");

    let output = run_cli(&["verify-code", &shared(&solved[..1])], b"");
    assert_eq!(output.status.code(), Some(1));
    let printed = text(&output.stdout);
    assert!(printed.starts_with("partition: not solved yet"), "{printed}");
    assert!(printed.contains("reach  exactly 1 leader: not yet"), "{printed}");
}

#[test]
fn the_code_of_a_teachers_exercise_is_verified_against_its_link() {
    let file = "scenario: first-election\nset: [until=2s]\nmay: [crash]\ninputs_max: 1\nreach: [n2 is down]";
    let assignment = switchyard::exercise::Assignment::parse(file).unwrap();
    let code = assignment
        .completion_code(
            &switchyard::scenario::from_text::<Vec<_>>("[{at: 1s, crash: n2}]").unwrap(),
        )
        .unwrap();
    let printed = run_ok(&["verify-code", &code, "--exercise", &assignment.link()], "");
    assert!(
        printed.starts_with(&format!("{}: solved\n  reach  n2 is down: at 1s", assignment.name())),
        "{printed}"
    );
    assert!(run_err(&["verify-code", &code], b"", 1).contains("give --exercise"));
    assert!(
        run_err(&["verify-code", &code, "--exercise", "queues"], b"", 1).contains("not for queues")
    );
}

/// A puzzle is an exercise in which the student configures an experiment with a few choices.
#[test]
fn puzzle_code_is_verified() {
    assert_eq!(
        run_ok(
            &["verify-code", &switchyard_api::exercise::puzzle::code("quorums", &[1, 2]).unwrap()],
            ""
        ),
        "quorums: solved\n"
    );
}

#[test]
fn invalid_codes_and_links_are_rejected_with_a_reason() {
    let playground = link::encode(&builtin::scenario("playground").unwrap(), &[], Time::ZERO, None);
    let cases = [
        ("SY1.nothing.AAAA", "there is no exercise \"nothing\""),
        ("SY1.queues.AAAA", "characters of the code were changed"),
        ("hello", "\"hello\" is not a completion code: expected SY1.EXERCISE.CONTENT"),
        (playground.as_str(), "the link's scenario belongs to no exercise"),
    ];
    for (argument, reason) in cases {
        let printed = run_err(&["verify-code", argument], b"", 1);
        assert!(printed.contains(reason), "{printed}");
    }
}

#[test]
fn race_with_several_seeds_explains_shared_stars() {
    let text = run_ok(&["race", "convoy-fcfs", "--policy", "queue=fcfs,sjf", "--seeds", "2"], "");
    assert!(text.contains("tied with the best because their intervals overlap\n±"), "{text}");
    assert!(text.contains("can separate lanes that tie in the table"), "{text}");
}
