//! Tests of the text summary of `switchyard run`.

use super::{SMALL_SCENARIO, run_ok};

#[test]
fn a_summary_begins_with_the_result() {
    for (scenario, result) in [
        ("convoy-fcfs", "completed 3 of 3 tasks, with a mean waiting time of 17.000 s."),
        ("convoy-fcfs", "The run met 2 of 2 expectations"),
        ("metastable", "answered 357 of 2821 requests, with a p99 latency of 142.7 ms"),
        ("metastable", "142.7 ms among the answered requests."),
        ("first-election", "broke no safety rule."),
        ("reads-stale", "but served 1 stale read."),
        ("lying-disk", "\"leader completeness\" was broken at n2"),
    ] {
        let summary = run_ok(&["run", scenario], "");
        assert!(summary.split("\n\n").next().unwrap().contains(result), "{summary}");
    }
}

#[test]
fn a_summary_omits_what_does_not_apply() {
    let full = run_ok(&["run", "leader-crash"], "");
    for (scenario, omitted) in [
        ("first-election", "all tasks"),
        ("first-election", "utilisation"),
        ("first-election", "tasks waiting"),
        ("convoy-fcfs", ", balance "),
        ("convoy-fcfs", "safety"),
        ("connection-pool", "  response  "),
    ] {
        let summary = run_ok(&["run", scenario], "");
        assert!(full.contains(omitted), "{full}");
        assert!(!summary.contains(omitted), "{summary}");
    }
}

#[test]
fn summary_includes_protocol_metrics() {
    let summary = run_ok(&["run", "leader-crash"], "");
    assert!(summary.contains("Raft: 3 leaders, term 3, "), "{summary}");
    assert!(summary.contains(", 288 entries committed"), "{summary}");
    assert!(!run_ok(&["run", "-"], SMALL_SCENARIO).contains("leader"));
}
