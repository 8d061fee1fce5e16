//! `switchyard check`, and the exercises about histories through `switchyard solve`.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use serde_json::{Value, json};
use std::io::Write;
use std::process::{Command, Stdio};
use switchyard_support::Edited as _;

const STALE_READ_HISTORY: &str = "A,write,x,1,0,10\nA,write,x,2,20,30\nB,read,x,1,30.29,50\n";

/// Runs `switchyard` with the space-separated `args`, and returns its exit code, standard output
/// and standard error.
pub fn run_with_stdin(args: &str, stdin: &str) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_switchyard"));
    command
        .args(args.split(' '))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut child = command.spawn().expect("the program starts");
    // Ignore write errors, because a command that fails early does not read its input.
    let _ = child.stdin.take().expect("a pipe").write_all(stdin.as_bytes());
    let output = child.wait_with_output().expect("the program ends");
    let text = |bytes| String::from_utf8(bytes).expect("UTF-8");
    (output.status.code().expect("no signal"), text(output.stdout), text(output.stderr))
}

#[test]
fn the_exit_code_is_the_verdict() {
    let undecidable =
        "{:process 0 :type :ok :value [[:r :x nil] [:w :y 1]]} {:process 1 :type :ok :value [[:r :y nil] [:w :x 1]]}
                {:process 2 :type :ok :value [[:w :x 2]]}";
    let lists = "{:type :invoke :value [[:append :x 1]]} {:type :ok :value [[:append :x 1]]}
                 {:type :invoke :value [[:r :x nil]]} {:type :ok :value [[:r :x []]]}";
    let equal_times = "{:type :invoke :f :write :value 1 :time 0} {:type :ok :f :write :time 0}
                       {:type :invoke :f :read :time 60000000000} {:type :ok :f :read :time 60000000000}";
    for (args, text, code, expected) in [
        ("check -", lists, 0, "It does not respect real-time order (G-single-realtime)"),
        ("check - --consistency strict-serializable", lists, 3, "Not strictly serializable"),
        (
            "check - --consistency strict-serializable --json",
            lists,
            3,
            r#""anomalies":["G-single-realtime"]"#,
        ),
        ("check - --consistency read-uncommitted", lists, 0, "Read uncommitted."),
        (
            "check -",
            "0 :invoke :read nil\nnoise\n0 :ok :read nil",
            0,
            "Line 2 is not a client operation",
        ),
        (
            "check -",
            STALE_READ_HISTORY,
            3,
            "Not linearizable: B's read x → 1 (line 3) fits nowhere.",
        ),
        ("check - --consistency sequential", STALE_READ_HISTORY, 0, "Sequentially consistent."),
        ("check - --max-versions 1", STALE_READ_HISTORY, 0, "Within the bound"),
        ("check - --max-behind 0.29", STALE_READ_HISTORY, 0, "Within the bound"),
        ("check - --max-behind 0.28", STALE_READ_HISTORY, 3, "was answered 0.29 before it began"),
        ("check - --max-behind 1", "0 :invoke :read nil\n0 :ok :read nil", 1, "has no :time"),
        (
            "check - --max-behind 100",
            "A,write,x,1,0ms,30ms\nB,read,x,,530ms,540ms",
            3,
            "was answered 500 before it began",
        ),
        ("check - --max-behind 100", equal_times, 3, "was answered 60000 before it began"),
        (
            "check - --consistency sequential --max-versions 0",
            STALE_READ_HISTORY,
            0,
            "The bound on staleness is not checked",
        ),
        ("check - --model set", "A,add,s,5,0,1\nB,read,s,5,4,5", 0, "Linearizable."),
        ("check - --initial 7", "A,read,x,7,0,1", 0, "starting at 7"),
        ("check - --consistency snapshot-isolation", undecidable, 4, "Unknown whether"),
        (
            "check - --model queue",
            STALE_READ_HISTORY,
            1,
            "standard input: line 1, column 1: the model queue cannot take this write",
        ),
        ("check -", "A,read,x,1,soon,2", 1, "standard input: line 1, column 12: expected a time"),
        ("check - --consistency casual", STALE_READ_HISTORY, 2, "did you mean"),
    ] {
        let (exit_code, out, error) = run_with_stdin(args, text);
        assert_eq!(exit_code, code, "{args}: {out}{error}");
        assert!(
            if matches!(code, 1 | 2) { &error } else { &out }.contains(expected),
            "{args}: {out}{error}"
        );
    }
}

#[test]
fn json_has_linearization_points_and_no_control_characters() {
    let (_, out, _) =
        run_with_stdin("check - --format json", &STALE_READ_HISTORY.edited("B", "\u{9b}"));
    assert!(!out.trim_end().contains(char::is_control), "{out:?}");
    let report: Value = serde_json::from_str(&out).unwrap();
    assert_eq!(report["order"], json!([{"operation": 0, "at": 500}, {"operation": 1, "at": 2500}]));
    assert_eq!(
        report["misfit"]["alternatives"],
        json!([{"source": 0, "obstacle": {"between": 1}}])
    );
    assert_eq!(&report["holds"], &json!("no"));
    assert_eq!(&report["history"]["clients"], &json!(["A", "\u{9b}"]));
}

#[test]
fn solve_answers_every_kind_about_histories_and_stores() {
    let oracles = include_str!("../../../tests/oracles/history.json");
    let (code, out, _) = run_with_stdin("solve", oracles);
    assert_eq!(code, 0, "{out}");
    assert_eq!(out.lines().count(), switchyard_history::cases::kinds().count(), "{out}");
    for (document, line) in
        serde_json::Deserializer::from_str(oracles).into_iter::<Value>().zip(out.lines())
    {
        let labelled = |case: &Value| {
            let mut answer = case["then"].clone();
            answer["id"] = case["id"].clone();
            answer
        };
        let expected: Value =
            document.unwrap()["cases"].as_array().unwrap().iter().map(labelled).collect();
        assert_eq!(serde_json::from_str::<Value>(line).unwrap(), expected);
    }
    let (code, out, _) =
        run_with_stdin("solve", r#"{"kind": "etcd/script", "cases": [{"steps": [["fly"]]}]}"#);
    assert!(code == 1, "{out}");
    assert!(out.contains(r#""path":"cases[0].steps[0][0]""#), "{out}");
}
