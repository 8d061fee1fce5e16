//! Tests of Maelstrom's echo, ID, set, counter and register workloads, and of the checks common to
//! all workloads.
//!
//! A case is a script of operations (`process operation argument => outcome`) and the names of the
//! problems (findings) that the checker must report. Those in brackets count only under the strict
//! rules, which go beyond Maelstrom's, and those with `?` are undecided.

use super::{
    assert_findings, check_script, finding_names, first_finding_sentence, history_from_script,
};
use serde_json::json;
use switchyard_history::workload::Workload::{Broadcast, Echo, LinKv, PnCounter, UniqueIds};
use switchyard_history::workload::{Options, Rules, check};
use switchyard_history::{Holds, WorkBudget};

#[test]
fn every_echo_comes_back() {
    assert_findings(
        Echo,
        &[
            ("0 echo 1 => ok", ""),
            ("0 echo 1 => ok 2", "wrong-echo"),
            ("0 echo 1 => ok; 0 echo 2 => info", "no-echo"),
            ("", "[no-operations?]"),
        ],
    );
}

#[test]
fn ids_are_compared_by_structure() {
    assert_findings(
        UniqueIds,
        &[
            (
                r#"0 generate null => ok 1.5; 1 generate null => ok "1.5"; 0 generate null => info"#,
                "",
            ),
            (
                r#"0 generate null => ok {"a":1,"b":2}; 1 generate null => ok {"b":2,"a":1}"#,
                "duplicated",
            ),
            ("0 generate null => error 11", "never-ok"),
        ],
    );
}

#[test]
fn availability_is_the_share_of_ok() {
    let history = history_from_script("0 generate null => ok 1; 1 generate null => error 11");
    let found = [0.5, 0.51].map(|share| {
        let options = Options { availability: Some(share), ..Default::default() };
        finding_names(&check(UniqueIds, &history, &options))
    });
    assert_eq!(found, ["", "unavailable"]);
}

#[test]
fn set_checker_reports_lost_and_unexpected_values() {
    assert_findings(
        Broadcast,
        &[
            ("0 broadcast 1 => ok; 1 read null => ok []; final; 1 read null => ok [1]", ""),
            ("0 broadcast 1 => ok; 10 broadcast 2 => info; final; 1 read null => ok [1]", ""),
            (
                "0 broadcast 1 => ok; final; 0 read null => ok [1]; 1 read null => ok []",
                "lost [missing]",
            ),
            (
                "0 broadcast 1 => ok; final; 1 read null => ok []; 0 read null => ok [1]",
                "[missing]",
            ),
            // The order of invocations decides, not that of answers.
            (
                "0 broadcast 1 => ok; final; 1 read null; 0 read null => ok [1]; 1 => ok []",
                "[missing]",
            ),
            (
                "0 broadcast 1 => ok; 0 broadcast 2 => info; 10 read null => ok [1,2]; final; 1 read null => ok [1]",
                "lost [missing]",
            ),
            ("0 broadcast 1; 1 read null => ok []; 0 => ok", "none-stable? [no-final-read?]"),
            ("0 broadcast 1 => ok; final; 0 read null => ok [1,7]", "[unexpected]"),
            (
                "0 read null => ok [1]; 0 broadcast 1 => ok; final; 0 read null => ok [1]",
                "[unexpected]",
            ),
            (
                "0 broadcast 1 => ok; 0 broadcast 2 => error 11; final; 0 read null => ok [1,2]",
                "[unexpected]",
            ),
            ("0 broadcast 1 => ok; final; 0 read null => ok [1,1]", "[duplicated]"),
            (
                "0 broadcast 1 => ok; final; 0 read null => ok [1]; 1 read null => error 11",
                "[no-final-read]",
            ),
            (
                "0 broadcast 1 => ok; 0 read null => ok 1; final; 0 read null => ok [1]",
                "[malformed]",
            ),
        ],
    );
}

#[test]
fn a_value_that_a_node_lacks_is_valid_only_for_maelstrom() {
    let report = check_script(
        Broadcast,
        "0 broadcast 17 => ok; final; 3 read null => ok []; 0 read null => ok [17]",
    );
    assert_eq!(report.verdict, Holds::Yes);
    assert_eq!(report.strict, Holds::No);
    assert_eq!(report.reason(Rules::Maelstrom), None);
    let finding = report.reason(Rules::Strict).unwrap();
    assert_eq!(
        finding.sentence,
        "n3 lacks 17 in its final read, though n0 acknowledged it at 0.1 s"
    );
    let missing = finding.missing.as_ref().unwrap();
    assert_eq!(missing.node.as_str(), "n3");
    assert_eq!(&missing.value, &json!(17));
    // `invoked` is the index of the broadcast in the history.
    assert_eq!(missing.invoked, 0);
}

#[test]
fn stable_latency_runs_to_the_last_read_without_the_value() {
    let script =
        "0 broadcast 1 => ok; 0 broadcast 2 => ok; 1 read null => ok []; 0 broadcast 3 => ok;
                  1 read null => ok [1,2,3]";
    let latencies = check_script(Broadcast, script).stable_latencies.unwrap();
    assert_eq!(latencies.min, 0);
    assert_eq!(latencies.median, 100);
    assert_eq!(latencies.max, 300);
}

#[test]
fn a_counter_ends_at_a_sum_of_its_adds() {
    assert_findings(
        PnCounter,
        &[
            (
                "0 add 3 => ok; 0 add -5 => info; 1 add 9 => error 11; final; 10 read null => ok 3; 1 read null => ok -2",
                "",
            ),
            ("0 add 3 => ok; 0 add -5 => info; final; 1 read null => ok 0", "wrong-sum"),
            (
                "0 add 3 => ok; 0 read null => ok 3; final; 0 read null => info",
                "[no-final-read] no-sum?",
            ),
            (
                "0 add 3 => ok; 0 read null => ok 4; 0 add 1 => ok; final; 0 read null => ok 4",
                "[impossible-read]",
            ),
            (
                "0 add 9223372036854775807 => ok; 0 add 9223372036854775807 => ok; final; 0 read null => ok -2",
                "wrong-sum",
            ),
        ],
    );

    assert_eq!(
        first_finding_sentence(
            PnCounter,
            "0 add 3 => ok; 1 add 1 => info; 2 add 5 => info; final; 0 read null => ok 6"
        ),
        "the final read of n0 is 6, but the adds sum to 3 to 4 or 8 to 9",
    );
}

#[test]
fn a_register_is_linearizable_with_its_errors() {
    assert_findings(
        LinKv,
        &[
            (
                "0 read [0,null] => error 20; 0 write [0,1] => ok; 1 read [0,null] => ok [0,1]; 1 write [1,2] => ok",
                "",
            ),
            (
                "0 write [0,1] => ok; 0 write [0,2] => info; 1 read [0,null] => ok [0,1]; 1 read [0,null] => ok [0,2]",
                "",
            ),
            ("0 write [0,1] => ok; 0 cas [0,[2,3]] => error 22; 0 cas [0,[1,3]] => ok", ""),
            ("0 write [0,1] => ok; 0 cas [0,[2,3]] => ok", "not-linearizable"),
            (
                "0 write [0,1] => ok; 0 read [0,null] => ok [0,1]; 1 read [0,null] => error 20",
                "[wrong-error]",
            ),
            (
                "0 write [0,1] => ok; 0 cas [0,[1,3]] => error 22; 0 cas [0,[1,3]] => ok",
                "[wrong-error]",
            ),
        ],
    );

    assert_eq!(
        first_finding_sentence(
            LinKv,
            "0 write [0,1] => ok; 0 write [0,2] => ok; 1 read [0,null] => ok [0,1]"
        ),
        "key 0 is not linearizable: at 0.5 s n1 answered a read with 1, when the key held 2",
    );
}

#[test]
fn exhausted_work_budget_gives_an_unknown_verdict() {
    let options = Options { work: WorkBudget(0), ..Default::default() };
    let counter = history_from_script("0 add 1 => ok; 1 add 1 => info; final; 0 read null => ok 1");
    assert_eq!(check(PnCounter, &counter, &options).verdict, Holds::Unknown);
    assert_eq!(
        check(LinKv, &history_from_script("0 write [0,1] => ok"), &options).verdict,
        Holds::Unknown
    );
}
