//! Compares all isolation levels with running the transactions, on histories with several appends
//! per transaction, unread appends, damaged reads and initial values.

use crate::random::{Rng, VerdictCounts, history, ok_operation, permutations};
use switchyard_history::transactions::{self, Isolation};
use switchyard_history::{
    Access, Action, ConsistencyCheck, Criterion, History, Holds, Model, Value, WorkBudget,
    describe, read,
};

const KEY_COUNT: usize = 3;
const LEVELS: [&str; 5] = [
    "strict-serializable",
    "serializable",
    "snapshot-isolation",
    "read-committed",
    "read-uncommitted",
];

type Lists = [Vec<Value>; KEY_COUNT];

fn holds(history: &History, level: &str) -> Holds {
    let criterion = Criterion::from_name(level).expect("a known level");
    criterion.judge(history, &ConsistencyCheck::default_for(history)).expect("a verdict").holds
}

fn parse(transactions: &[&str]) -> History {
    let event = |steps| format!("{{:type :ok :value [{steps}]}}\n");
    read(&transactions.iter().map(event).collect::<String>()).expect("a history")
}

/// Runs `accesses` on `lists`, and returns whether every read is right.
fn run(lists: &mut Lists, accesses: &[Access]) -> bool {
    let mut is_right = true;
    for access in accesses {
        let Value::Int(key) = *access.key() else { panic!("{access:?}") };
        match access {
            Access::Read(_, value) => is_right &= value.items() == lists[key as usize],
            Access::Append(_, item) | Access::Write(_, item) => {
                lists[key as usize].push(item.clone())
            }
        }
    }
    is_right
}

/// Generates transactions that each run on one of the `snapshot_count` latest states. A faulty
/// store damages some reads, and lets concurrent transactions append to one key.
fn store_history(rng: &mut Rng, count: usize, snapshot_count: usize, is_faulty: bool) -> History {
    let initial = vec![Value::Int(-1); rng.below(2)];
    let mut states = vec![Lists::default().map(|_| initial.clone())];
    let mut operations = Vec::new();
    for client in 0..count {
        let mut latest = states[client].clone();
        let mut snapshot = states[client.saturating_sub(rng.below(snapshot_count))].clone();
        let is_fresh: Vec<_> = snapshot.iter().zip(&latest).map(|(old, new)| old == new).collect();
        let mut accesses = Vec::new();
        for step in 0..=rng.below(4) {
            let key = rng.below(KEY_COUNT);
            let name = Value::Int(key as i64);
            if rng.below(5) < 3 && (is_faulty || is_fresh[key]) {
                let item = Value::Int((10 * client + step) as i64);
                snapshot[key].push(item.clone());
                accesses.push(Access::Append(name, item));
                continue;
            }
            let mut items = snapshot[key].clone();
            match rng.below(16) {
                0 if is_faulty => rng.shuffle(&mut items),
                1 if is_faulty && !items.is_empty() => drop(items.remove(rng.below(items.len()))),
                _ => {}
            }
            accesses.push(Access::Read(name, Value::List(items)));
        }
        run(&mut latest, &accesses);
        states.push(latest);
        operations.push(ok_operation(
            client,
            Value::Nil,
            Action::Transaction(accesses),
            Value::Nil,
        ));
    }
    History { initial: Value::List(initial), ..history(Model::Transactions, operations) }
}

/// Returns whether the transactions can commit in `order`, where the first committer wins.
fn can_commit(history: &History, order: &[usize], level: Isolation) -> bool {
    let mut states = vec![Lists::default().map(|_| history.initial.items().to_vec())];
    order.iter().enumerate().all(|(position, &index)| {
        let accesses = history.operations[index].accesses();
        let mut next = states[position].clone();
        run(&mut next, accesses);
        let oldest = if level == Isolation::Snapshot { 0 } else { position };
        let has_snapshot = states[oldest..].iter().any(|snapshot| {
            let latest = &states[position];
            (0..KEY_COUNT).all(|key| next[key] == latest[key] || snapshot[key] == latest[key])
                && run(&mut snapshot.clone(), accesses)
        });
        states.push(next);
        has_snapshot
    })
}

#[test]
fn lists_agree_with_running_the_transactions_in_every_order() {
    let orders = permutations(&[0, 1, 2, 3]);
    let mut counts = VerdictCounts::default();
    for seed in 0..1_500 {
        let history = store_history(&mut Rng(seed), 4, 4, true);
        for level in [Isolation::Serializable, Isolation::Snapshot] {
            let is_valid = orders.iter().any(|order| can_commit(&history, order, level));
            let verdict = transactions::check(&history, None, level, WorkBudget::DEFAULT).unwrap();
            let expected = if is_valid { Holds::Yes } else { Holds::No };
            assert_eq!(verdict.holds, expected, "seed {seed}, {level:?}: {history:?}");
            counts.record(is_valid);
        }

        let is_satisfied = LEVELS.map(|level| holds(&history, level) == Holds::Yes);
        assert!(is_satisfied.is_sorted(), "seed {seed}: {is_satisfied:?}");
    }
    assert!(counts.has_at_least_of_each(300), "{counts:?}");
}

#[test]
fn a_long_run_of_a_snapshot_store_passes_in_any_order_of_its_lines() {
    for seed in 0..20 {
        let mut rng = Rng(seed);
        let mut history = store_history(&mut rng, 100, 4, false);
        rng.shuffle(&mut history.operations);
        // Reads of long lists are dropped, so that many appends stay unread.
        for operation in &mut history.operations {
            if let Action::Transaction(accesses) = &mut operation.action {
                accesses.retain(
                    |access| !matches!(access, Access::Read(_, list) if list.items().len() > 12),
                );
            }
        }
        let verdict = transactions::check(&history, None, Isolation::Snapshot, WorkBudget::DEFAULT);
        assert_eq!(verdict.unwrap().holds, Holds::Yes, "seed {seed}");
    }
}

#[test]
fn a_list_must_have_the_appends_of_a_transaction_in_order() {
    for last in ["[:r :x [2]]", "[:r :x [2 1 3]]"] {
        let history = parse(&["[:append :x 1] [:append :x 2]", "[:append :x 3]", last]);
        assert_eq!(holds(&history, "read-committed"), Holds::No, "{last}");

        let check = ConsistencyCheck::default_for(&history);
        let verdict = transactions::strictly_serializable(&history, check.work).unwrap();
        let description = describe(&history, check.consistency, &verdict).concat();
        assert!(description.contains("without the earlier ones"), "{description}");
    }
}

#[test]
fn concurrent_transactions_cannot_both_append_to_an_unread_key() {
    let history = parse(&[
        "[:r :x []] [:append :y 1] [:append :z 1]",
        "[:r :y []] [:append :x 2] [:append :z 2]",
    ]);
    assert_eq!(holds(&history, "snapshot-isolation"), Holds::No);
    assert_eq!(holds(&history, "read-committed"), Holds::Yes);
}

#[test]
fn all_levels_agree_on_initial_values_and_blind_writes() {
    for (initial, transactions, expected) in [
        ("[1]", &["[:append :x 2]", "[:r :x [1 2]]"][..], Holds::Yes),
        ("[1]", &["[:append :x 2]", "[:r :x [2]]"], Holds::No),
        ("5", &["[:r :x nil]"], Holds::No),
        ("5", &["[:w :x nil]", "[:r :x nil]"], Holds::Yes),
        ("0", &["[:r :x 0] [:w :x 1]", "[:r :x 1] [:w :x 0]"], Holds::Yes),
        ("nil", &["[:w :x 1]", "[:w :x 2]"], Holds::Yes),
    ] {
        let history = History { initial: Value::read(initial).unwrap(), ..parse(transactions) };
        for level in LEVELS {
            assert_eq!(holds(&history, level), expected, "{level}: {transactions:?}");
        }
    }
}
