//! Tests each rule of the protocols other than Raft with the cases that cite it. The cases go
//! through `solve`, which uses the same protocol code as simulations.
//!
//! A case asserts only the keys that its `then` has. Each message under `sends` must be among those
//! sent.

use serde_json::{Value, json};
use switchyard_solve::solve;

/// Returns every case as `(kind, case)`.
fn cases() -> Vec<(Value, Value)> {
    let documents = serde_json::Deserializer::from_str(include_str!(
        "../../../../../tests/oracles/protocols.json"
    ))
    .into_iter::<Value>();
    let cases_of = |document: Value| {
        let cases = document["cases"].as_array().unwrap().clone();
        cases.into_iter().map(move |case| (document["kind"].clone(), case))
    };
    documents.map(Result::unwrap).flat_map(cases_of).collect()
}

fn answer(kind: &Value, case: &Value) -> Value {
    serde_json::from_str::<Value>(&solve(&json!({"kind": kind, "cases": [case]}).to_string()).text)
        .unwrap()[0]
        .take()
}

fn matches_expected(expected: &Value, actual: &Value) -> bool {
    match (expected, actual) {
        (Value::Object(expected), Value::Object(_)) => {
            expected.iter().all(|(key, value)| matches_expected(value, &actual[key]))
        }
        (Value::Array(expected), Value::Array(actual)) => {
            expected.len() == actual.len()
                && expected
                    .iter()
                    .zip(actual)
                    .all(|(expected, actual)| matches_expected(expected, actual))
        }
        (Value::Number(expected), Value::Number(actual)) => expected.as_f64() == actual.as_f64(),
        _ => expected == actual,
    }
}

fn assert_cases_pass(ids: &str) {
    for (kind, mut case) in
        cases().into_iter().filter(|(_, case)| ids.split(' ').any(|id| case["id"] == id))
    {
        let expectations = case["then"].take();
        let answer = answer(&kind, &case);
        assert!(answer["error"].is_null(), "{}: {answer}", case["id"]);
        let is_sent = |wanted: &Value| {
            answer["sends"].as_array().unwrap().iter().any(|sent| matches_expected(wanted, sent))
        };
        for (key, expected) in expectations.as_object().unwrap() {
            let is_met = match (key.as_str(), expected) {
                ("sends", Value::Array(wanted)) => wanted.iter().all(is_sent),
                ("sendsNot", Value::Array(unwanted)) => !unwanted.iter().any(is_sent),
                _ => matches_expected(expected, &answer[key]),
            };
            assert!(
                is_met,
                "{} ({}): {key} is not {expected} in {answer}",
                case["id"], case["source"]
            );
        }
    }
}

/// Defines a test for each row `test_name: "IDs of its cases";`.
macro_rules! rules {
    ($($name:ident: $ids:literal;)+) => {
        $(#[test]
        fn $name() {
            assert_cases_pass($ids);
        })+

        #[test]
        fn every_case_belongs_to_one_rule() {
            let mut named: Vec<_> = [$($ids),+].iter().flat_map(|ids| ids.split(' ')).collect();
            let mut all: Vec<_> = cases().iter().map(|(_, case)| case["id"].as_str().unwrap().to_owned()).collect();
            named.sort_unstable();
            all.sort_unstable();
            assert_eq!(named, all);
        }
    };
}

rules! {
    // Sections of Lamport, Paxos Made Simple.
    paxos_2_2_a_proposer_asks_all_in_a_new_ballot: "paxos-09";
    paxos_2_2_an_acceptor_promises_no_lower_ballot: "paxos-01 paxos-02 paxos-03";
    paxos_2_2_the_value_is_that_of_the_highest_ballot_in_a_majority: "paxos-11 paxos-12 paxos-13 paxos-14 paxos-15 paxos-19";
    paxos_2_2_to_accept_is_to_promise: "paxos-05 paxos-06 paxos-07 paxos-08";
    paxos_2_3_a_majority_in_one_ballot_chooses: "paxos-16 paxos-18";
    paxos_2_4_a_refusal_names_the_ballot_to_outbid: "paxos-22";
    paxos_2_5_promises_and_ballots_are_durable: "paxos-20 paxos-21";
    multi_paxos_3_one_prepare_covers_all_instances: "multi-01 multi-17";
    multi_paxos_3_one_promise_reports_all_instances: "multi-03";
    multi_paxos_3_a_leader_adopts_values_and_fills_holes: "multi-04 multi-06 multi-07 multi-15 multi-16 multi-19";
    multi_paxos_3_a_command_needs_phase_two_only: "multi-09";
    multi_paxos_3_a_promise_binds_new_instances_and_old_leaders: "multi-12 multi-18";
    multi_paxos_3_nothing_is_applied_across_a_hole: "multi-08 multi-10";
    multi_paxos_2_2_a_commit_counts_in_its_own_ballot: "multi-13 multi-14";
    // Steps of Junqueira, Reed and Serafini; the election as Medeiros describes it.
    zab_election_goes_by_epoch_zxid_and_id: "fle-01 fle-02 fle-03";
    zab_election_follows_a_lost_quorum: "zab-23";
    zab_l_1_1_the_epoch_is_above_all_of_a_quorum: "zab-01";
    zab_f_1_2_an_epoch_is_promised_once_and_durably: "zab-03 zab-04 zab-05 zab-22";
    zab_l_1_2_histories_compare_by_epoch_first: "zab-06 zab-07";
    zab_f_2_1_epoch_and_history_are_taken_together: "zab-09 zab-10";
    zab_l_2_2_broadcast_begins_when_a_quorum_has_the_history: "zab-11 zab-12";
    zab_l_3_1_zxids_count_from_one_in_each_epoch: "zab-13";
    zab_f_3_2_only_the_next_proposal_of_the_promised_epoch_is_taken: "zab-17 zab-18 zab-25";
    zab_l_3_2_a_quorum_commits: "zab-14";
    zab_l_3_3_a_late_follower_gets_open_proposals: "zab-19 zab-20";
    // Sections of Liskov and Cowling.
    vr_4_1_a_request_is_prepared_once: "vr-01 vr-02";
    vr_4_1_a_backup_prepares_in_order_and_in_its_view: "vr-04 vr-05 vr-10";
    vr_4_1_f_backups_commit: "vr-06 vr-08";
    vr_4_2_a_view_change_ends_the_old_view: "vr-11 vr-18";
    vr_4_2_logs_go_to_the_next_primary: "vr-12";
    vr_4_2_logs_compare_by_last_normal_view_first: "vr-14 vr-15";
    vr_4_2_start_view_replaces_the_log: "vr-17";
    vr_4_3_recovery_needs_a_majority_with_the_latest_primary: "vr-19 vr-20 vr-21 vr-22 vr-24";
    vr_5_2_state_transfer_starts_at_the_commit_number: "vr-26 vr-27";
    // Gray and Cheriton on leases, PacificA on replication, lab 2 of MIT 6.824 on views.
    lease_counts_from_the_ping_and_allows_for_drift: "pb-16 pb-17 lease-01 lease-02 lease-03 lease-04";
    lease_bounds_reads_and_writes: "pb-12 pb-15";
    lease_is_waited_out_by_the_service: "pb-04 pb-05 pb-10";
    views_change_after_their_acknowledgement: "pb-01 pb-02 pb-03 pb-07 pb-08";
    views_begin_with_a_state_transfer: "pb-19";
    replication_needs_every_backup_of_the_view: "pb-11 pb-13 pb-18";
    // One script under several protocols.
    zab_figure_1_separates_multi_paxos: "run-raft run-multi_paxos run-zab run5-vr";
    scripts_keep_what_was_committed: "behind-raft behind-multi_paxos behind-vr stale-raft stale-zab stale-vr";
    scripts_differ_in_what_was_open: "revived-raft revived-multi_paxos revived-zab lost-multi_paxos lost-zab lost-vr gap-multi_paxos gap-vr";
}

/// Returns the JSON pointers of all values nested in `value`.
#[cfg(not(target_arch = "wasm32"))]
fn pointers(value: &Value, pointer: &str) -> Vec<String> {
    let children: Vec<_> = match value {
        Value::Object(fields) => {
            fields.iter().map(|(key, value)| (format!("{pointer}/{key}"), value)).collect()
        }
        Value::Array(items) => items
            .iter()
            .enumerate()
            .map(|(key, value)| (format!("{pointer}/{key}"), value))
            .collect(),
        _ => Vec::new(),
    };
    children
        .into_iter()
        .flat_map(|(pointer, value)| pointers(value, &pointer).into_iter().chain([pointer]))
        .collect()
}

#[cfg(not(target_arch = "wasm32"))]
#[test]
fn a_case_with_any_value_replaced_gets_an_answer_or_an_error() {
    let mut panics = Vec::new();
    for (kind, mut case) in cases() {
        case["then"].take();
        for pointer in pointers(&case, "") {
            for replacement in [
                json!(null),
                json!(0),
                json!(1),
                json!(3),
                json!(1_000_000_000),
                json!("x"),
                json!([]),
            ] {
                let mut changed = case.clone();
                *changed.pointer_mut(&pointer).unwrap() = replacement.clone();
                if !std::panic::catch_unwind(|| answer(&kind, &changed).is_object())
                    .unwrap_or(false)
                {
                    panics
                        .push(format!("{} {pointer} {replacement}", case["id"].as_str().unwrap()));
                }
            }
        }
    }
    assert!(panics.is_empty(), "{panics:?}");
}

#[test]
fn a_paxos_script_elects_exactly_with_a_majority_and_keeps_what_was_chosen() {
    for seed in 0..200 {
        let mut rng = switchyard_base::rng::Rng::stream(seed, "script");
        let mut steps = Vec::new();
        let mut elected = Vec::new();
        let mut committed = Vec::new();
        for round in 0..8 {
            let server = 1 + rng.below(5);
            let others: Vec<_> =
                (1..=5).filter(|other| *other != server && rng.below(2) == 0).collect();
            let [delayed, command] = ["A", "B"].map(|name| format!("{name}{round}"));
            steps.push(json!({"lead": server, "with": others}));
            steps.push(json!({"propose": delayed, "by": server, "reaches": []}));
            steps.push(json!({"propose": command, "by": server, "reaches": others}));

            let has_majority = others.len() >= 2;
            elected.push(has_majority);
            if has_majority {
                committed.extend([delayed, command]);
            }
        }

        let case = json!({"protocol": "paxos", "servers": 5, "steps": steps});
        let expected = json!({"elected": elected, "committed": committed});
        assert_eq!(answer(&json!("consensus/scripts"), &case), expected, "seed {seed}");
    }
}
