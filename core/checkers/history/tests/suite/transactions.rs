//! Compares the isolation checker with brute force: executing the transactions in every order, each
//! on every snapshot that the level allows.

use crate::random::{
    Rng, VerdictCounts, history, is_satisfied, ok_operation, permutations, transitive_closure,
};
use switchyard_history::transactions::{self, Isolation};
use switchyard_history::verdict::{Anomaly, Finding};
use switchyard_history::{
    Access, Action, Consistency, ConsistencyCheck, History, Holds, Model, Value, Verdict,
    WorkBudget, describe, judge, order, read,
};

const TRANSACTION_COUNT: usize = 4;

/// Generates transactions that each read some of two lists and then append their number to some.
/// Returns the history and each list's order of writers. A read returns a prefix of that order, and
/// a final transaction reads both lists in full.
fn random_history(rng: &mut Rng) -> (History, [Vec<usize>; 2]) {
    let mut versions = [Vec::new(), Vec::new()];
    for writers in &mut versions {
        for transaction in 0..TRANSACTION_COUNT {
            if rng.below(3) == 0 {
                writers.push(transaction);
            }
        }
    }
    rng.shuffle(&mut versions[0]);

    let generate = |transaction: usize| {
        let mut accesses = Vec::new();
        for (key, writers) in versions.iter().enumerate() {
            let name = Value::Int(key as i64);
            let write_position = writers.iter().position(|writer| *writer == transaction);
            let length = if transaction == TRANSACTION_COUNT {
                writers.len()
            } else {
                rng.below(write_position.unwrap_or(writers.len()) + 1)
            };
            let list = writers[..length].iter().map(|writer| Value::Int(*writer as i64)).collect();

            if transaction == TRANSACTION_COUNT || rng.below(3) > 0 {
                accesses.push(Access::Read(name.clone(), Value::List(list)));
            }
            if write_position.is_some() {
                accesses.push(Access::Append(name, Value::Int(transaction as i64)));
            }
        }
        ok_operation(transaction, Value::Nil, Action::Transaction(accesses), Value::Nil)
    };
    (history(Model::Transactions, (0..=TRANSACTION_COUNT).map(generate).collect()), versions)
}

fn is_valid_execution(
    history: &History,
    versions: &[Vec<usize>; 2],
    order: &[usize],
    level: Isolation,
) -> bool {
    let list = |key: &Value, committed: &[usize]| {
        let writers = &versions[usize::from(*key == Value::Int(1))];
        committed
            .iter()
            .filter(|transaction| writers.contains(transaction))
            .map(|transaction| Value::Int(*transaction as i64))
            .collect::<Vec<_>>()
    };

    let commits = |position: usize| {
        let accesses = history.operations[order[position]].accesses();
        let fits = |access: &Access, start: usize| match access {
            Access::Read(key, value) => value.items() == list(key, &order[..start]),
            // The first to commit wins.
            _ => list(access.key(), &order[start..position]).is_empty(),
        };
        match level {
            Isolation::Serializable => accesses.iter().all(|access| fits(access, position)),
            Isolation::Snapshot => {
                (0..=position).any(|start| accesses.iter().all(|access| fits(access, start)))
            }
            Isolation::ReadCommitted => {
                accesses.iter().all(|access| (0..=position).any(|start| fits(access, start)))
            }
        }
    };

    versions
        .iter()
        .all(|writers| order.iter().filter(|transaction| writers.contains(transaction)).eq(writers))
        && (0..TRANSACTION_COUNT).all(commits)
}

#[test]
fn cycles_agree_with_running_the_transactions() {
    let mut rng = Rng(5);
    let mut counts = <[VerdictCounts; 3]>::default();
    let orders = permutations(&[0, 1, 2, 3]);
    let mut kinds = std::collections::BTreeSet::new();
    for _ in 0..2_000 {
        let (history, versions) = random_history(&mut rng);
        let levels = [Isolation::ReadCommitted, Isolation::Snapshot, Isolation::Serializable];
        for (level, counts) in levels.into_iter().zip(&mut counts) {
            let verdict = transactions::check(&history, None, level, WorkBudget::DEFAULT).unwrap();
            let holds =
                orders.iter().any(|order| is_valid_execution(&history, &versions, order, level));
            assert_eq!(
                verdict.holds,
                if holds { Holds::Yes } else { Holds::No },
                "{level:?} {history:?}"
            );
            counts.record(holds);

            for finding in verdict.findings {
                let Finding::Anomaly { anomaly, edges } = finding else { panic!("{finding:?}") };
                let mut before = vec![vec![false; TRANSACTION_COUNT + 1]; TRANSACTION_COUNT + 1];
                for edge in &edges {
                    before[edge.from][edge.to] = true;
                }
                transitive_closure(&mut before);
                assert!(edges.iter().all(|edge| before[edge.to][edge.from]), "no cycle: {edges:?}");
                kinds.insert(anomaly);
            }
        }
    }

    assert!(counts.iter().all(|counts| counts.has_at_least_of_each(50)), "{counts:?} {kinds:?}");
    assert!(kinds.len() == 7, "{counts:?} {kinds:?}");
}

#[test]
fn list_reads_reveal_anomalies_without_cycles() {
    use Anomaly::{Duplicate, G1a, G1b, G2, IncompatibleOrder, Internal, LostUpdate};
    // The anomalies are named as by Adya and by Jepsen's checker Elle: G1a is an aborted read, G1b
    // an intermediate read, and G2 an anti-dependency cycle. `Internal` is a read that contradicts
    // its own transaction.
    let cases: [(&[&str], &[Anomaly]); 7] = [
        (&["fail [[:append :x 1]]", "ok [[:r :x [1]]]"], &[G1a]),
        (&["info [[:append :x 1]]", "ok [[:r :x [1]]]"], &[]),
        (&["ok [[:append :x 1] [:append :x 2]]", "ok [[:r :x [1]]]"], &[G1b]),
        (
            &["ok [[:append :x 1]]", "ok [[:append :x 2]]", "ok [[:r :x [1]]]", "ok [[:r :x [2]]]"],
            &[IncompatibleOrder],
        ),
        (&["ok [[:append :x 1]]", "ok [[:r :x [1 1]]]"], &[Duplicate]),
        (&["ok [[:append :x 1] [:r :x nil]]"], &[Internal]),
        (
            &["ok [[:r :x nil] [:append :x 1]]", "ok [[:r :x nil] [:append :x 2]]"],
            &[LostUpdate, G2],
        ),
    ];

    for (events, expected) in cases {
        let event = |event: &&str| {
            format!("{{:process 0 :f :txn :type :{}}}\n", event.replacen(' ', " :value ", 1))
        };
        let history = read(&events.iter().map(event).collect::<String>()).unwrap();
        let findings = judge(&history, &ConsistencyCheck::default_for(&history)).unwrap().findings;
        let kind = |finding: &Finding| {
            if let Finding::Anomaly { anomaly, .. } = finding { Some(*anomaly) } else { None }
        };
        assert_eq!(
            findings.iter().map(kind).collect::<Option<Vec<_>>>().unwrap(),
            expected,
            "{events:?}"
        );
    }
}

#[test]
fn cycles_with_real_time_agree_with_the_linearizability_search() {
    let mut rng = Rng(7);
    let mut counts = VerdictCounts::default();
    let mut names = std::collections::BTreeSet::new();
    for _ in 0..2_000 {
        let (mut history, _) = random_history(&mut rng);
        for (called, operation) in (0..).zip(&mut history.operations) {
            operation.called = called;
            operation.answered = Some(called + rng.below(4) as i64);
        }

        let verdict = transactions::strictly_serializable(&history, WorkBudget::DEFAULT).unwrap();
        assert_eq!(
            verdict.holds,
            order::linearizable(&history, WorkBudget::DEFAULT).unwrap().holds,
            "{history:?}"
        );
        counts.record(is_satisfied(verdict.holds));

        let mut steps = verdict.findings.iter().flat_map(Finding::real_time_edges);
        assert!(steps.all(|(earlier, later)| {
            history.operations[earlier].precedes(&history.operations[later])
        }));
        names.extend(
            verdict
                .findings
                .iter()
                .filter_map(Finding::elle_name)
                .filter(|name| name.ends_with("-realtime")),
        );
    }

    assert!(counts.has_at_least_of_each(50), "{counts:?} {names:?}");
    assert!(names.len() >= 3, "{counts:?} {names:?}");
}

/// Builds a history of transactions without process IDs, each of which completes before the next is
/// called.
fn serial_history(transactions: impl IntoIterator<Item = impl std::fmt::Display>) -> History {
    let events =
        |steps| format!("{{:type :invoke :value [{steps}]}}\n{{:type :ok :value [{steps}]}}\n");
    read(&transactions.into_iter().map(events).collect::<String>())
        .expect("the events are a history")
}

fn verdict_under(history: &History, name: &str) -> Verdict {
    judge(
        history,
        &ConsistencyCheck {
            consistency: Consistency::from_name(name).expect("a known model"),
            ..ConsistencyCheck::default_for(history)
        },
    )
    .expect("the model supports every operation")
}

#[test]
fn a_stale_read_in_a_long_history_is_named_with_the_write_that_it_misses() {
    for (write, stale, fresh) in [("append", "[1]", "[1 2]"), ("w", "1", "2")] {
        let history_reading = |last: &str| {
            let round = |key| [1, 2].map(|item| format!("[:{write} {key} {item}]"));
            serial_history((0..500).flat_map(round).chain([format!("[:r 3 {last}]")]))
        };
        assert_eq!(verdict_under(&history_reading(fresh), "strict-serializable").holds, Holds::Yes);
        let verdict = verdict_under(&history_reading(stale), "strict-serializable");
        assert_eq!(verdict.findings[0].elle_name().unwrap(), "G-single-realtime");
        assert_eq!(verdict.findings[0].real_time_edges(), [(7, 1_000)]);
        let described =
            describe(&history_reading(stale), Consistency::Linearizable, &verdict).concat();
        assert!(
            described.contains("(line 15) was answered before line 2001 was called"),
            "{described}"
        );
    }
}

#[test]
fn a_short_history_of_registers_is_decided() {
    let fuzzy = serial_history(["[:w :x 1]", "[:w :x 2]", "[:r :x 1] [:r :x 2]"]);
    assert_eq!(
        ["serializable", "snapshot-isolation"].map(|name| verdict_under(&fuzzy, name).holds),
        [Holds::No; 2]
    );
    let fractured =
        serial_history(["[:w :x 1] [:w :y 1]", "[:w :x 2] [:w :y 2]", "[:r :x 1] [:r :y 2]"]);
    assert_eq!(verdict_under(&fractured, "serializable").holds, Holds::No);
    let late =
        read("A,txn,,[[:w :x 1]],0,1\nA,txn,,[[:w :x 2]],2,3\nA,txn,,[[:r :x 1]],4,5").unwrap();
    assert_eq!(verdict_under(&late, "serializable").holds, Holds::Yes);
}

#[test]
fn read_uncommitted_forbids_only_dirty_writes() {
    let holds = |history: &History| {
        transactions::read_uncommitted(history, WorkBudget::DEFAULT).unwrap().holds
    };
    assert_eq!(
        holds(&serial_history(["[:append :x 1] [:append :x 2]", "[:r :x [1]]"])),
        Holds::Yes
    );
    let dirty = [
        "[:append :x 1] [:append :y 1]",
        "[:append :x 2] [:append :y 2]",
        "[:r :x [1 2]] [:r :y [2 1]]",
    ];
    assert_eq!(holds(&serial_history(dirty)), Holds::No);
}
