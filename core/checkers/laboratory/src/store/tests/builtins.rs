//! Tests that each built-in experiment with a replicated store behaves as its summary describes. A
//! run is recorded as messages and marks (labelled events). Its verdict says whether its history
//! satisfies the consistency model, and `broken` holds the promise (safety property) that it
//! violated, if any.

use super::{
    BUILTINS, marks_containing, operation_results, run_builtin, summary_contains, verdict,
    verdict_under,
};
use switchyard_diagram::{JudgedRecording, Language, Options};
use switchyard_history::Holds::{No, Yes};

#[test]
fn each_level_meets_its_guarantee_and_violates_a_stronger_one() {
    for (name, stronger) in [
        ("sequential", "linearizable"),
        ("causal", "sequential"),
        ("session", "sequential"),
        ("read-your-writes", "monotonic-reads"),
        ("monotonic-reads", "read-your-writes"),
        ("monotonic-writes", "read-your-writes"),
        ("writes-follow-reads", "monotonic-reads"),
        ("bounded-staleness", "linearizable"),
    ] {
        let run = run_builtin(name);
        assert_eq!(verdict(&run), Yes, "{name}");
        assert_eq!(verdict_under(&run, stronger), No, "{name}");
        assert!(summary_contains(&run, "A stronger model would not hold"), "{name}");
    }
    let eventual = run_builtin("eventual");
    assert_eq!(verdict_under(&eventual, "monotonic-reads"), No);
    assert_eq!(&eventual.violated, &None);
    assert!(summary_contains(&eventual, "all replicas are equal"));
}

#[test]
fn a_log_keeps_compare_and_set_and_transactions_linearizable() {
    let plain = run_builtin("linearizable");
    let transactions = run_builtin("transactions");
    assert_eq!([verdict(&plain), verdict(&transactions)], [Yes, Yes]);
    assert!(
        ["true", "false"]
            .iter()
            .all(|answer| operation_results(&plain, "cas").iter().any(|actual| actual == answer))
    );
    assert_eq!(marks_containing(&transactions, "leads").len(), 2);
}

#[test]
fn quorums_are_linearizable_in_most_runs_but_not_in_the_busy_one() {
    assert_eq!(
        ["dynamo", "dynamo-write-back", "busy-register"].map(|name| verdict(&run_builtin(name))),
        [Yes, Yes, No]
    );
    let history = run_builtin("busy-register").history.unwrap();
    assert_eq!(history.clients.len(), 5);
    assert_eq!(history.operations.len(), 100);
}

#[test]
fn a_fast_clock_loses_a_write_that_version_vectors_keep() {
    let clocks = run_builtin("last-writer-wins");
    let vectors = run_builtin("version-vectors");
    assert_eq!(operation_results(&clocks, "read"), ["1", "1", "3"]);
    assert!(summary_contains(&clocks, "were lost: 1."));
    assert!(marks_containing(&clocks, "x = 2").is_empty());
    assert_eq!(operation_results(&vectors, "read"), ["[2 1]", "[2 1]", "3"]);
    assert!(summary_contains(&vectors, "were lost: 0."));
    assert!(summary_contains(&vectors, "replaced: 0."));
}

#[test]
fn a_sloppy_quorum_reads_stale_until_the_hints_are_handed_over() {
    let run = run_builtin("sloppy-quorum");
    assert_eq!(operation_results(&run, "read"), ["2", "1", "2"]);
    assert_eq!(verdict(&run), No);
    assert_eq!(marks_containing(&run, "keeps x = 2").len(), 2);
    assert!(summary_contains(&run, "all replicas are equal"));
}

#[test]
fn two_clients_write_under_a_lock_unless_the_resource_checks_tokens() {
    let unfenced = run_builtin("lock-without-fencing");
    let fenced = run_builtin("lock-with-fencing");
    assert_eq!(
        marks_containing(&unfenced, "takes"),
        ["resource takes token 3 of B", "resource takes the old token 2 of A"]
    );
    assert_eq!(verdict(&unfenced), No);
    assert_eq!(&unfenced.violated, &None);
    assert_eq!(
        marks_containing(&fenced, " of ")[1..],
        ["resource takes token 3 of B", "resource refuses token 2 of A"]
    );
    assert_eq!(verdict(&fenced), Yes);
    assert_eq!(operation_results(&fenced, "write"), vec!["nil".to_owned(), "?".to_owned()]);
}

#[test]
fn a_late_release_frees_the_lock_of_the_next_holder() {
    let violation = run_builtin("lock-released-by-another").violated.unwrap();
    assert_eq!(violation.promise, "mutual_exclusion");
    assert_eq!(violation.text.en, "B and C hold the lock at the same time, with valid leases.");
}

#[test]
fn a_leader_that_is_cut_off_has_to_step_down_by_its_own_clock() {
    let with_step_down = run_builtin("election");
    let without_step_down = run_builtin("election-two-leaders");
    assert_eq!(
        marks_containing(&with_step_down, "lease"),
        ["A considers its lease lost", "n1 ends the lease of A"]
    );
    assert_eq!(marks_containing(&with_step_down, "elected").len(), 3);
    assert_eq!(&with_step_down.violated, &None);
    assert_eq!(without_step_down.violated.unwrap().text.en, "A and B lead at the same time.");
}

#[test]
fn the_permit_of_a_crashed_client_passes_on() {
    let run = run_builtin("semaphore");
    assert_eq!(marks_containing(&run, "lease"), ["n1 ends the lease of A"]);
    assert!(summary_contains(&run, "Permits granted: 4. Most holders at one moment: 2."));
    assert!(run.violated.is_none());
}

#[test]
fn all_arrive_at_a_barrier_before_any_passes() {
    // Take the initial of "arrives" or "passes", which follows the client's name.
    let initials: String = marks_containing(&run_builtin("barrier"), "barrier")
        .iter()
        .map(|mark| &mark[2..3])
        .collect();
    assert_eq!(initials, "aaapppaaappp");
}

#[test]
fn a_queue_gives_each_item_once() {
    let run = run_builtin("queue");
    let mut taken = operation_results(&run, "dequeue");
    taken.sort();
    assert_eq!(verdict(&run), Yes);
    assert_eq!(taken.join(" "), "1 2 3 4 5 6".to_owned());
}

#[test]
fn a_paused_watcher_skips_versions_and_ends_with_the_last() {
    let run = run_builtin("configuration");
    let versions = |client| {
        marks_containing(&run, "version")
            .iter()
            .filter(|mark| mark.starts_with(client))
            .map(|mark| &mark["B uses version ".len()..])
            .collect()
    };
    assert_eq!(verdict(&run), Yes);
    assert_eq!(['B', 'C'].map::<_, String>(versions), ["1234", "14"].map(String::from));
}

#[test]
fn recordings_repeat_and_are_in_the_order_of_time() {
    for (name, ..) in BUILTINS {
        let run = run_builtin(name);
        assert_eq!(run, run_builtin(name), "{name}");
        assert!(run.marks.is_sorted_by_key(|mark| mark.at), "{name}");
        assert!(run.messages.is_sorted_by_key(|message| message.sent), "{name}");
        assert!(
            run.messages.iter().all(|message| message.arrived.is_none_or(|at| at > message.sent)
                && message.to < run.lanes.len())
        );
        assert!(run.messages.iter().all(|message| message.label != "KeepAlive"), "{name}");
    }
}

#[test]
fn each_builtin_is_drawn_with_the_expected_verdict() {
    let violating = BUILTINS.iter().map(|(name, ..)| *name).filter(|name| {
        let judged = JudgedRecording::new(run_builtin(name), None).unwrap();
        // A drawing's stops are the elements that keyboard navigation visits.
        assert!(
            judged.draw(&Options { view: judged.views()[0], ..Options::default() }).stops.len() > 3,
            "{name}"
        );
        judged.caption(Language::En).holds == Some(false)
    });
    let expected = "last-writer-wins sloppy-quorum busy-register lock-without-fencing lock-released-by-another election-two-leaders";
    assert_eq!(violating.collect::<Vec<_>>().join(" "), expected);
}
