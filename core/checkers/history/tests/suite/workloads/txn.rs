//! Tests of the transaction workloads: at which isolation levels, and under which rules, each
//! anomaly is reported.

use super::{finding_names, first_finding_sentence, history_from_script};
use switchyard_history::workload::Workload::{self, TxnListAppend, TxnRwRegister};
use switchyard_history::workload::{Options, check};

/// Returns the names of the anomalies found at each level, from read uncommitted to strict
/// serializability. A name is in brackets if only the strict rules, which go beyond Maelstrom's,
/// find it. `script` lists operations as `process txn steps => outcome`, and process `p` talks to
/// node `p % 10`.
fn findings_by_isolation_level(workload: Workload, script: &'static str) -> [String; 5] {
    Options::CONSISTENCY_MODELS.map(|name| {
        let options = Options {
            consistency_models: vec![Options::consistency_model(name).unwrap()],
            ..Default::default()
        };
        finding_names(&check(workload, &history_from_script(script), &options))
    })
}

#[test]
fn an_aborted_read_is_allowed_only_by_read_uncommitted() {
    let script = r#"0 txn [["w",1,1]] => error 30; 1 txn [["r",1,null]] => ok [["r",1,1]]"#;
    assert_eq!(
        findings_by_isolation_level(TxnRwRegister, script),
        ["", "G1a", "G1a", "G1a", "G1a"]
    );
    assert_eq!(
        first_finding_sentence(TxnRwRegister, script),
        "G1a, aborted read: a write was read whose transaction failed. In history.edn, n0's txn [write #1 = 1] (line 1) \
         wrote #1, and line 3 read that (wr)",
    );
}

#[test]
fn write_skew_is_allowed_by_snapshots() {
    let script = r#"0 txn [["r",1,null],["w",2,1]]; 1 txn [["r",2,null],["w",1,1]] => ok; 0 => ok"#;
    assert_eq!(
        findings_by_isolation_level(TxnRwRegister, script),
        ["", "", "", "G2-item", "G2-item"]
    );
}

#[test]
fn a_stale_read_needs_real_time() {
    let list = r#"0 txn [["append",1,1]] => ok; 1 txn [["r",1,null]] => ok"#;
    assert_eq!(
        findings_by_isolation_level(TxnListAppend, list),
        ["", "", "", "", "G-single-realtime"]
    );
    let register = r#"0 txn [["w",1,1]] => ok; 0 txn [["w",1,2]] => ok; 1 txn [["r",1,null]] => ok [["r",1,1]]"#;
    assert_eq!(
        findings_by_isolation_level(TxnRwRegister, register),
        ["", "", "", "", "[G-single-realtime]"]
    );
}

#[test]
fn dirty_writes_of_registers_are_found_only_by_the_strict_rules() {
    let lists = r#"0 txn [["append",1,1],["append",2,1]]; 10 txn [["append",1,2],["append",2,2]] => ok; 0 => ok;
                   0 txn [["r",1,null],["r",2,null]] => ok [["r",1,[1,2]],["r",2,[2,1]]]"#;
    assert_eq!(findings_by_isolation_level(TxnListAppend, lists)[0], "G0");
    let registers = r#"0 txn [["w",1,1],["w",2,1]]; 10 txn [["w",1,2],["w",2,2]] => ok; 0 => ok;
                       0 txn [["r",1,null],["r",2,null]] => ok [["r",1,2],["r",2,1]]"#;
    // A stale read would explain the same answers, and only snapshots forbid that.
    assert_eq!(
        findings_by_isolation_level(TxnRwRegister, registers)[..3],
        ["[G0?]", "[G0?]", "[G0]"]
    );
    let elsewhere = r#"0 txn [["w",1,1],["w",2,1]]; 10 txn [["w",1,2],["w",2,2]] => ok; 0 => ok;
                       1 txn [["r",1,null],["r",2,null]] => ok [["r",1,2],["r",2,1]]"#;
    assert_eq!(findings_by_isolation_level(TxnRwRegister, elsewhere)[0], "");
}

#[test]
fn a_store_with_stale_reads_is_not_suspected_of_dirty_writes() {
    let script = r#"0 txn [["w",1,1],["w",2,1]]; 10 txn [["w",1,2],["w",2,2]] => ok; 0 => ok;
                    0 txn [["r",1,null],["r",2,null]] => ok [["r",1,2],["r",2,1]];
                    0 txn [["w",1,3]] => ok; 0 txn [["r",1,null]] => ok [["r",1,2]]"#;
    assert_eq!(findings_by_isolation_level(TxnRwRegister, script)[..2], ["", ""]);
}

#[test]
fn the_strict_rules_find_a_lost_append_and_a_conflict_on_an_unread_list() {
    let lost =
        r#"0 txn [["append",1,1],["append",1,2]] => ok; 0 txn [["r",1,null]] => ok [["r",1,[2]]]"#;
    assert_eq!(findings_by_isolation_level(TxnListAppend, lost)[1..], ["[incompatible-order]"; 4]);
    let conflict = r#"0 txn [["r",1,null],["append",2,1],["append",3,1]];
                      1 txn [["r",2,null],["append",1,2],["append",3,2]] => ok; 0 => ok"#;
    assert_eq!(findings_by_isolation_level(TxnListAppend, conflict)[..3], ["", "", "[G-single]"]);
}

#[test]
fn cyclic_versions_are_reported() {
    let script = r#"0 txn [["r",1,null],["w",1,1]]; 1 txn [["r",1,null],["w",1,2]] => ok [["r",1,1],["w",1,2]];
                    0 => ok [["r",1,2],["w",1,1]]"#;
    assert_eq!(findings_by_isolation_level(TxnRwRegister, script)[0], "cyclic-versions");
}

#[test]
fn a_transaction_reads_its_own_writes() {
    let found =
        findings_by_isolation_level(TxnListAppend, r#"0 txn [["append",1,1],["r",1,null]] => ok"#);
    assert_eq!(found, ["", "[internal]", "internal", "internal", "internal"]);
}

#[test]
fn invented_values_in_a_response_are_reported() {
    assert_eq!(
        findings_by_isolation_level(TxnRwRegister, r#"0 txn [["r",1,null]] => ok [["r",1,9]]"#),
        ["[unexpected]"; 5]
    );
    assert_eq!(
        findings_by_isolation_level(TxnRwRegister, r#"0 txn [["w",1,1]] => ok [["w",1,2]]"#),
        ["[malformed]"; 5]
    );
}
