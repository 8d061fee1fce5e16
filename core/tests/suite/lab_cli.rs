//! `switchyard hunt`, `explore`, `futures` and `draw`, and `run` of an experiment.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use super::check_cli::call;
use serde_json::Value;

#[test]
fn the_exit_code_says_whether_a_promise_is_broken() {
    for (words, code, said) in [
        ("run lock-without-fencing", 3, "token"),
        ("run lock-with-fencing", 0, "token"),
        ("run lock-with-fencing --set store.recipe.fencing=false", 3, "token"),
        ("run dynamo --format csv", 1, "switchyard draw"),
        ("run raft-commit-old-term --format etcd-trace", 0, "\"BecomeLeader\""),
        ("run leader-crash --format etcd-trace", 1, "a schedule of Raft"),
        ("hunt zab-no-trunc", 3, "Found with seed 64"),
        ("hunt zab-no-trunc --seeds 64", 0, "Not found in 64 seeds"),
        ("hunt raft-two-campaigns --time-limit 50ms", 0, "time limit reached. No run met"),
        ("hunt zab-no-trunc --format json", 3, "\"storyboard\""),
        ("run eventual --json", 0, "\"Eventually consistent.\""),
        ("run dynamo --until 20ms", 0, "The time was over"),
        ("run zab-no-trunc --until 1s", 1, "no time at which they end"),
        ("cluster example why --json", 3, "{\n"),
        ("draw busy-register --page 99", 1, "there is no page 99"),
        ("hunt zab-no-trunk", 1, "zab-no-trunc"),
        ("hunt dynamo linearisable", 1, "not linearizable"),
        ("hunt two-phase-commit", 1, "cannot be searched"),
        ("explore two-phase-commit", 0, "All 8832 states"),
        ("explore two-phase-commit --depth 3", 4, "The first"),
        ("explore two-phase-commit-hasty", 3, "violated after 5 steps"),
        ("futures zab-commit-ld-zxid --samples 20", 0, "From step 4 on"),
        ("draw busy-register --width 390 --language zh", 0, "线性一致性"),
        ("draw leader-crash", 1, "the playground draws it"),
        ("list experiment", 0, "live-partial-5"),
    ] {
        let (ended, out, error) = call(words, "");
        assert_eq!(ended, code, "{words}: {out}{error}");
        assert!(if code == 1 { &error } else { &out }.contains(said), "{words}: {out}{error}");
    }
}

#[test]
fn a_catch_is_the_same_on_any_number_of_threads_and_runs_from_its_link() {
    let catch = |threads| call(&format!("hunt zab-no-trunc --json --threads {threads}"), "").1;
    assert_eq!(catch(1), catch(7));
    let catch: Value = serde_json::from_str(&catch(1)).unwrap();
    let (code, out, _) = call(&format!("run {}", catch["link"].as_str().unwrap()), "");
    assert!(code == 3, "{out}");
    assert!(out.contains("state machine safety"), "{out}");
}

#[test]
fn a_history_from_standard_input_is_drawn_with_its_names_as_text() {
    let (code, svg, _) = call("draw -", "<b>,write,x,1,0,10\nB,read,x,2,20,30\n");
    assert!(code == 0, "{svg}");
    assert!(svg.contains("&lt;b&gt;"), "{svg}");
    assert!(!svg.contains("<b>"), "{svg}");
}

#[test]
fn run_reads_either_kind_from_standard_input_and_a_breach_that_is_not_expected_ends_with_3() {
    assert_eq!(call("run -", "{version: 1, schedule: {control: raft, steps: [timeout n1]}}").0, 0);
    let broken = "version: 1\nuntil: 2s\ncontrol: primary_backup\nnodes: []
script: [{at: 0s, drift: {node: n1, rate: 0.5}}, {at: 1s, partition: [[n1], [n2, n3]]}]\n";
    let (code, out, _) = call("run -", broken);
    assert!(code == 3, "{out}");
    assert!(out.contains("leaves the protocol's assumptions"), "{out}");
    assert_eq!(call("run -", &format!("{broken}expect: {{control.broken: {{min: 1}}}}")).0, 0);
}

#[test]
fn an_eventual_store_holds_and_still_names_what_is_not_linearizable() {
    let (code, out, _) = call("run version-vectors --json", "");
    let verdict = &serde_json::from_str::<Value>(&out).unwrap()["verdict"];
    assert!(code == 0, "{verdict}");
    assert!(verdict["holds"] == "yes", "{verdict}");
    assert!(verdict["misfit"]["needs"].is_array(), "{verdict}");
}

#[test]
fn a_ballot_is_written_as_round_and_node() {
    let text = "{version: 1, until: 100ms, control: multi_paxos, nodes: [], script: [{at: 10ms, timeout: n3}]}";
    let trace = call("run - --format ndjson", text).1;
    assert!(trace.contains(r#""ballot":"1.3""#));
    assert!(call("run -", text).1.contains(", ballot 1.3,"));
}
