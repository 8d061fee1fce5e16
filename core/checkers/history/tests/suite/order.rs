//! Compares the linearizability and sequential consistency checkers with their definitions,
//! evaluated by trying every order without caching.

use crate::random::{Rng, VerdictCounts, history, ok_operation};
use std::collections::BTreeMap;
use switchyard_history::order::{linearizable, sequential};
use switchyard_history::verdict::Caveat;
use switchyard_history::{
    Access, Action, History, Holds, Model, Operation, Outcome, Value, Verdict, WorkBudget,
};

/// Whether the first operation of a history must be ordered before the second.
type Before = fn(&History, usize, usize) -> bool;

fn precedes_in_client(history: &History, first: usize, second: usize) -> bool {
    let earlier = &history.operations[first];
    let later = &history.operations[second];
    first < second && earlier.client == later.client && earlier.answered.is_some()
}

fn precedes_in_real_time(history: &History, first: usize, second: usize) -> bool {
    let earlier = &history.operations[first];
    let later = &history.operations[second];
    earlier.precedes(later)
        || (earlier.key == later.key && precedes_in_client(history, first, second))
}

/// Returns whether some of the `remaining` operations, including all `required` ones, have a valid
/// order that starts from `states`.
fn has_order(
    history: &History,
    before: Before,
    required: &[bool],
    remaining: &[usize],
    states: &BTreeMap<Value, Value>,
) -> bool {
    let can_come_next = |&next: &usize| {
        let operation = &history.operations[next];
        let mut states = states.clone();
        let state = states
            .entry(operation.key.clone())
            .or_insert_with(|| history.initial_state(&operation.key));
        let rest: Vec<_> = remaining.iter().copied().filter(|&other| other != next).collect();
        !rest.iter().any(|&other| before(history, other, next))
            && history.model.apply(state, operation)
            && has_order(history, before, required, &rest, &states)
    };
    remaining.iter().all(|&index| !required[index]) || remaining.iter().any(can_come_next)
}

/// Returns whether a valid order contains all operations that completed by the time `until`.
fn by_definition(history: &History, before: Before, until: i64) -> bool {
    let operations = &history.operations;
    let required: Vec<_> = operations
        .iter()
        .map(|operation| operation.answered.is_some_and(|answered| answered <= until))
        .collect();
    let all: Vec<_> = (0..operations.len())
        .filter(|&index| operations[index].outcome != Outcome::Failed)
        .collect();
    has_order(history, before, &required, &all, &BTreeMap::new())
}

fn assert_is_an_order(history: &History, before: Before, verdict: &Verdict) {
    let mut states = BTreeMap::new();
    for (position, point) in verdict.order.iter().enumerate() {
        let operation = &history.operations[point.operation];
        let state =
            states.entry(&operation.key).or_insert_with(|| history.initial_state(&operation.key));
        assert!(history.model.apply(state, operation), "{history:?}");
        for later in &verdict.order[position + 1..] {
            assert!(!before(history, later.operation, point.operation), "{history:?}");
            assert!(point.at <= later.at, "{history:?}");
        }
        assert!(point.at.is_none_or(|time| {
            (operation.called..=operation.answered.unwrap_or(time)).contains(&time)
        }));
    }
    let answered = |operation: &&Operation| operation.answer().is_some();
    let placed = verdict
        .order
        .iter()
        .map(|point| &history.operations[point.operation])
        .filter(answered)
        .count();
    assert_eq!(
        placed == history.operations.iter().filter(answered).count(),
        verdict.holds == Holds::Yes
    );
}

fn random_action(rng: &mut Rng, model: Model) -> (Action, Value) {
    let flag = Value::Flag(rng.below(3) > 0);
    let text = Value::from(["a", "b", "", "ab", "ba", "aa"][rng.below(6)]);
    let ch = Value::from(["a", "b", "c"][rng.below(3)]);
    let or_nil = if rng.below(3) == 0 { Value::Nil } else { rng.int_value_below(2) };

    match (model, rng.below(5)) {
        (Model::Register, 0 | 1) => (Action::Read, or_nil),
        (Model::Register, 2) => (Action::Cas(rng.int_value_below(2), rng.int_value_below(3)), flag),
        (Model::Register, _) => (Action::Write(rng.int_value_below(2)), Value::Nil),
        (Model::KeyValue, 0) => (Action::Read, text),
        (Model::KeyValue, 1) => (Action::Cas(text, ch), Value::Flag(rng.below(3) == 0)),
        (Model::KeyValue, 2) => (Action::Write(text), Value::Nil),
        (Model::KeyValue, _) => (Action::Append(ch), Value::Nil),
        (Model::Queue | Model::Stack, 0 | 1) => (Action::Take, or_nil),
        (Model::Queue | Model::Stack, 2) => (Action::Len, rng.int_value_below(2)),
        (Model::Set, 0) => (Action::Contains(rng.int_value_below(2)), flag),
        (Model::Set, 1) => (Action::Remove(rng.int_value_below(2)), flag),
        (Model::Counter, 0 | 1) => (Action::Read, rng.int_value_below(3)),
        (Model::Lock, 0..3) => (Action::Acquire, flag),
        (Model::Lock, _) => (Action::Release, flag),
        (Model::Transactions, 0 | 1) => {
            (Action::Transaction(vec![Access::Read(rng.int_value_below(2), or_nil)]), Value::Nil)
        }
        (Model::Transactions, _) => (
            Action::Transaction(
                (0..2)
                    .map(|_| Access::Write(rng.int_value_below(2), rng.int_value_below(2)))
                    .collect(),
            ),
            Value::Nil,
        ),
        _ => (Action::Add(rng.int_value_below(2)), Value::Nil),
    }
}

fn random_history(rng: &mut Rng, model: Model) -> History {
    let mut idle_at = [0; 4];
    let keys = if model == Model::Transactions { 1 } else { 1 + rng.below(3) / 2 };
    let unanswered = 1 + rng.below(4);
    let mut generate = |rng: &mut Rng| {
        let client = rng.below(4);
        let (action, answer) = random_action(rng, model);
        let called = idle_at[client] + rng.below(4) as i64;
        idle_at[client] = called + rng.below(5) as i64;
        let completed = Operation {
            called,
            answered: Some(idle_at[client]),
            ..ok_operation(client, rng.int_value_below(keys), action, answer)
        };
        match rng.below(12) {
            0 => Operation { outcome: Outcome::Failed, ..completed },
            roll if roll <= unanswered => {
                Operation { outcome: Outcome::Unknown, answered: None, ..completed }
            }
            _ => completed,
        }
    };

    let count = 3 + rng.below(5);
    let mut operations: Vec<_> = (0..count).map(|_| generate(rng)).collect();
    operations.sort_by_key(|operation| operation.called);
    if model == Model::KeyValue {
        let list_count = [0, 0, 1, count, count][rng.below(5)];
        for operation in &mut operations[..list_count] {
            to_lists(operation);
        }
    }
    history(model, operations)
}

/// Converts the operation's strings to lists with one item per character.
fn to_lists(operation: &mut Operation) {
    let list = |value: &mut Value| {
        if let Value::Text(text) = value {
            *value = Value::List(text.bytes().map(|ch| Value::Int(ch.into())).collect());
        }
    };
    match (&mut operation.action, &mut operation.outcome) {
        (Action::Read, Outcome::Ok(value)) | (Action::Write(value), _) => list(value),
        (Action::Cas(from, to), _) => {
            list(from);
            list(to);
        }
        (Action::Append(item), _) => {
            list(item);
            *item = item.items()[0].clone();
        }
        _ => {}
    }
}

#[test]
fn the_search_agrees_with_trying_every_order() {
    for (name, model) in Model::ALL {
        let mut rng = Rng(19);
        let mut counts = [VerdictCounts::default(), VerdictCounts::default()];
        for _ in 0..if matches!(model, Model::Register | Model::KeyValue) { 2_000 } else { 400 } {
            let history = random_history(&mut rng, model);
            let verdicts = [
                linearizable(&history, WorkBudget::DEFAULT),
                sequential(&history, WorkBudget::DEFAULT),
            ];
            for ((verdict, before), counts) in verdicts
                .into_iter()
                .zip([precedes_in_real_time as Before, precedes_in_client])
                .zip(&mut counts)
            {
                let verdict = verdict.unwrap();
                let holds = by_definition(&history, before, i64::MAX);
                assert_eq!(
                    verdict.holds,
                    if holds { Holds::Yes } else { Holds::No },
                    "{history:?}"
                );
                assert_is_an_order(&history, before, &verdict);
                counts.record(holds);
            }
        }
        assert!(counts.iter().all(|counts| counts.has_at_least_of_each(20)), "{name}: {counts:?}");
    }
}

#[test]
fn small_work_budget_gives_the_same_verdict_or_unknown() {
    let mut rng = Rng(8);
    let mut unknown = 0;
    let mut early_violations = 0;
    for round in 0..6_000 {
        let history = random_history(
            &mut rng,
            [Model::Register, Model::Register, Model::KeyValue, Model::Lock][round % 4],
        );
        let [limited, full] = [WorkBudget(rng.below(400) as u64), WorkBudget::DEFAULT]
            .map(|work| linearizable(&history, work).unwrap());
        assert!(limited.holds == full.holds || limited.holds == Holds::Unknown, "{history:?}");
        // The misfit is the operation that no valid order can include.
        if let Some(mismatch) = &limited.misfit {
            assert!(!by_definition(
                &history,
                precedes_in_real_time,
                history.operations[mismatch.operation].answered.unwrap()
            ));
        }
        unknown += usize::from(limited.holds == Holds::Unknown);
        // A caveat is an assumption behind the verdict, or the reason why it is unknown.
        early_violations += usize::from(limited.holds == Holds::No && limited.caveat.is_some());
    }
    assert!(unknown > 100, "{unknown} {early_violations}");
    assert!(early_violations > 100, "{unknown} {early_violations}");
}

#[test]
fn many_lost_answers_do_not_hide_a_late_violation() {
    // The unanswered writes explain the reads in countless ways; the last read needs a
    // compare-and-set that cannot succeed.
    let mut operations = Vec::new();
    let mut add = |action, answer: Option<i64>| {
        let time = 2 * operations.len() as i64;
        let completed = ok_operation(operations.len(), Value::Nil, action, Value::Nil);
        let outcome = answer.map_or(Outcome::Unknown, |answer| Outcome::Ok(Value::Int(answer)));
        operations.push(Operation {
            called: time,
            answered: answer.map(|_| time + 1),
            outcome,
            ..completed
        });
    };

    for (from, to) in
        (0..6).flat_map(|from| (0..6).map(move |to| (Value::Int(from), Value::Int(to))))
    {
        add(Action::Cas(from, to.clone()), None);
        add(Action::Write(to), None);
    }
    for read in 0..30 {
        add(Action::Read, Some(read % 6));
    }
    add(Action::Cas(Value::Int(8), Value::Int(9)), None);
    add(Action::Read, Some(9));

    let verdict =
        linearizable(&history(Model::Register, operations), WorkBudget(1_000_000)).unwrap();
    assert_eq!(verdict.caveat, None);
    assert_eq!(verdict.misfit.unwrap().operation, 103);
}

#[test]
fn mismatch_is_the_first_response_that_rules_out_every_order() {
    let mut rng = Rng(7);
    let mut mismatches = 0;
    for _ in 0..1_500 {
        let history = random_history(&mut rng, Model::Register);
        if let Some(mismatch) = linearizable(&history, WorkBudget::DEFAULT).unwrap().misfit {
            let answered = history.operations[mismatch.operation].answered.unwrap();
            assert!(by_definition(&history, precedes_in_real_time, answered - 1), "{history:?}");
            assert!(!by_definition(&history, precedes_in_real_time, answered), "{history:?}");
            mismatches += 1;
        }
    }
    assert!(mismatches > 300, "{mismatches}");
}

/// Generates a history of a correct store, in which each operation takes effect atomically between
/// its call and response.
fn correct_store_history(clients: usize, keys: usize, count: usize) -> History {
    let mut rng = Rng(3);
    let mut idle_at = vec![0; clients];
    let mut states = vec![String::new(); keys];
    let mut timed = Vec::new();
    for number in 0..count {
        let client = number % clients;
        let called = idle_at[client] + 1;
        let effect = idle_at[client] + 1 + rng.below(100) as i64;
        idle_at[client] = effect + rng.below(100) as i64;
        timed.push((effect, client, called, idle_at[client]));
    }
    timed.sort_unstable();

    let generate = |(number, (_, client, called, answered))| {
        let key = rng.below(keys);
        let text = format!("<{number}>");
        let (action, answer) = match rng.below(10) {
            0 => {
                states[key].clone_from(&text);
                (Action::Write(Value::Text(text)), Value::Nil)
            }
            1..5 => {
                states[key] += &text;
                (Action::Append(Value::Text(text)), Value::Nil)
            }
            _ => (Action::Read, Value::from(&*states[key])),
        };
        Operation {
            called,
            answered: Some(answered),
            ..ok_operation(client, Value::Int(key as i64), action, answer)
        }
    };

    let mut operations: Vec<_> = timed.into_iter().enumerate().map(generate).collect();
    operations.sort_by_key(|operation| operation.called);
    history(Model::KeyValue, operations)
}

#[test]
fn fifty_clients_need_a_twentieth_of_the_default_budget() {
    let mut history = correct_store_history(50, 10, 5_000);
    let work = WorkBudget(WorkBudget::DEFAULT.0 / 20);
    assert_eq!(linearizable(&history, work).unwrap().holds, Holds::Yes);
    let corrupted =
        history.operations.iter().rposition(|operation| operation.action == Action::Read).unwrap();
    history.operations[corrupted].outcome = Outcome::Ok("never".into());
    assert_eq!(linearizable(&history, work).unwrap().misfit.unwrap().operation, corrupted);
}

#[test]
fn a_search_that_is_too_long_ends_as_unknown_and_hides_no_other_key() {
    let add = |client| {
        ok_operation(client, "hard".into(), Action::Add(Value::Int(client as i64)), Value::Nil)
    };
    let take = |key: &str| Operation {
        called: 1,
        answered: Some(2),
        ..ok_operation(0, key.into(), Action::Take, "x".into())
    };
    let mut history = history(Model::Queue, (1..30).map(add).chain([take("hard")]).collect());
    let verdict = linearizable(&history, WorkBudget(200_000)).unwrap();
    assert_eq!(verdict.holds, Holds::Unknown);
    assert_eq!(verdict.caveat, Some(Caveat::OutOfWork));
    history.operations.push(Operation { client: 1, ..take("plain") });
    assert_eq!(linearizable(&history, WorkBudget(200_000)).unwrap().misfit.unwrap().operation, 30);
}
