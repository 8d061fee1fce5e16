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
        ("hunt zab-no-trunk", 1, "zab-no-trunc"),
        ("hunt dynamo linearisable", 1, "not linearizable"),
        ("hunt two-phase-commit", 1, "no chance"),
        ("explore two-phase-commit", 0, "All 8832 states"),
        ("explore two-phase-commit --depth 3", 4, "The first"),
        ("explore two-phase-commit-hasty", 3, "broken after 5 steps"),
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
    assert!(code == 3 && out.contains("state machine safety"), "{out}");
}

#[test]
fn a_history_from_standard_input_is_drawn_with_its_names_as_text() {
    let (code, svg, _) = call("draw -", "<b>,write,x,1,0,10\nB,read,x,2,20,30\n");
    assert!(code == 0 && svg.contains("&lt;b&gt;") && !svg.contains("<b>"), "{svg}");
}
