//! Linearizability and sequential consistency against their definitions: every order is tried, nothing is remembered.

use crate::random::{Rng, Seen, history, operation};
use std::collections::BTreeMap;
use switchyard_history::order::{linearizable, sequential};
use switchyard_history::verdict::Caveat;
use switchyard_history::{Access, Action, History, Holds, Model, Operation, Outcome, Value, Verdict, Work};

type Before = fn(&History, usize, usize) -> bool;

fn by_client(history: &History, first: usize, second: usize) -> bool {
    let one = &history.operations[first];
    let other = &history.operations[second];
    first < second && one.client == other.client && one.answered.is_some()
}

fn in_time(history: &History, first: usize, second: usize) -> bool {
    let one = &history.operations[first];
    let other = &history.operations[second];
    one.precedes(other) || (one.key == other.key && by_client(history, first, second))
}

/// True when some order of some of `left` goes on from `states` and has all that `must` be there.
fn has_order(
    history: &History,
    before: Before,
    must: &[bool],
    left: &[usize],
    states: &BTreeMap<Value, Value>,
) -> bool {
    let goes_on = |&next: &usize| {
        let operation = &history.operations[next];
        let mut states = states.clone();
        let state = states.entry(operation.key.clone()).or_insert_with(|| history.start(&operation.key));
        let rest: Vec<_> = left.iter().copied().filter(|&other| other != next).collect();
        !rest.iter().any(|&other| before(history, other, next))
            && history.model.apply(state, operation)
            && has_order(history, before, must, &rest, &states)
    };
    left.iter().all(|&index| !must[index]) || left.iter().any(goes_on)
}

/// Whether an order has the operations that are answered until `until`.
fn by_definition(history: &History, before: Before, until: i64) -> bool {
    let operations = &history.operations;
    let must: Vec<_> = operations.iter().map(|it| it.answered.is_some_and(|answered| answered <= until)).collect();
    let all: Vec<_> = (0..operations.len()).filter(|&index| operations[index].outcome != Outcome::Failed).collect();
    has_order(history, before, &must, &all, &BTreeMap::new())
}

fn assert_is_an_order(history: &History, before: Before, verdict: &Verdict) {
    let mut states = BTreeMap::new();
    for (place, point) in verdict.order.iter().enumerate() {
        let operation = &history.operations[point.operation];
        let state = states.entry(&operation.key).or_insert_with(|| history.start(&operation.key));
        assert!(history.model.apply(state, operation), "{history:?}");
        for later in &verdict.order[place + 1..] {
            assert!(!before(history, later.operation, point.operation), "{history:?}");
            assert!(point.at <= later.at, "{history:?}");
        }
        assert!(point.at.is_none_or(|at| (operation.called..=operation.answered.unwrap_or(at)).contains(&at)));
    }
    let answered = |operation: &&Operation| operation.answer().is_some();
    let placed = verdict.order.iter().map(|point| &history.operations[point.operation]).filter(answered).count();
    assert_eq!(placed == history.operations.iter().filter(answered).count(), verdict.holds == Holds::Yes);
}

fn action(rng: &mut Rng, model: Model) -> (Action, Value) {
    let flag = Value::Flag(rng.below(3) > 0);
    let text = Value::from(["a", "b", "", "ab", "ba", "aa"][rng.below(6)]);
    let letter = Value::from(["a", "b", "c"][rng.below(3)]);
    let or_nil = if rng.below(3) == 0 { Value::Nil } else { rng.int(2) };
    match (model, rng.below(5)) {
        (Model::Register, 0 | 1) => (Action::Read, or_nil),
        (Model::Register, 2) => (Action::Cas(rng.int(2), rng.int(3)), flag),
        (Model::Register, _) => (Action::Write(rng.int(2)), Value::Nil),
        (Model::KeyValue, 0) => (Action::Read, text),
        (Model::KeyValue, 1) => (Action::Cas(text, letter), Value::Flag(rng.below(3) == 0)),
        (Model::KeyValue, 2) => (Action::Write(text), Value::Nil),
        (Model::KeyValue, _) => (Action::Append(letter), Value::Nil),
        (Model::Queue | Model::Stack, 0 | 1) => (Action::Take, or_nil),
        (Model::Queue | Model::Stack, 2) => (Action::Len, rng.int(2)),
        (Model::Set, 0) => (Action::Contains(rng.int(2)), flag),
        (Model::Set, 1) => (Action::Remove(rng.int(2)), flag),
        (Model::Counter, 0 | 1) => (Action::Read, rng.int(3)),
        (Model::Lock, 0..3) => (Action::Acquire, flag),
        (Model::Lock, _) => (Action::Release, flag),
        (Model::Transactions, 0 | 1) => (Action::Transaction(vec![Access::Read(rng.int(2), or_nil)]), Value::Nil),
        (Model::Transactions, _) => {
            (Action::Transaction((0..2).map(|_| Access::Write(rng.int(2), rng.int(2))).collect()), Value::Nil)
        }
        _ => (Action::Add(rng.int(2)), Value::Nil),
    }
}

fn random(rng: &mut Rng, model: Model) -> History {
    let mut free = [0; 4];
    let keys = if model == Model::Transactions { 1 } else { 1 + rng.below(3) / 2 };
    let unanswered = 1 + rng.below(4);
    let mut one = |rng: &mut Rng| {
        let client = rng.below(4);
        let (action, answer) = action(rng, model);
        let called = free[client] + rng.below(4) as i64;
        free[client] = called + rng.below(5) as i64;
        let whole =
            Operation { called, answered: Some(free[client]), ..operation(client, rng.int(keys), action, answer) };
        match rng.below(12) {
            0 => Operation { outcome: Outcome::Failed, ..whole },
            chance if chance <= unanswered => Operation { outcome: Outcome::Unknown, answered: None, ..whole },
            _ => whole,
        }
    };
    let count = 3 + rng.below(5);
    let mut operations: Vec<_> = (0..count).map(|_| one(rng)).collect();
    operations.sort_by_key(|operation| operation.called);
    if model == Model::KeyValue {
        let listed = [0, 0, 1, count, count][rng.below(5)];
        operations[..listed].iter_mut().for_each(to_lists);
    }
    history(model, operations)
}

/// Makes each letter an item.
fn to_lists(operation: &mut Operation) {
    let list = |value: &mut Value| {
        if let Value::Text(text) = value {
            *value = Value::List(text.bytes().map(|letter| Value::Int(letter.into())).collect());
        }
    };
    match (&mut operation.action, &mut operation.outcome) {
        (Action::Read, Outcome::Ok(value)) | (Action::Write(value), _) => list(value),
        (Action::Cas(from, to), _) => [from, to].into_iter().for_each(list),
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
        let mut seen = [Seen::default(), Seen::default()];
        for _ in 0..if matches!(model, Model::Register | Model::KeyValue) { 2_000 } else { 400 } {
            let history = random(&mut rng, model);
            let verdicts = [linearizable(&history, Work::DEFAULT), sequential(&history, Work::DEFAULT)];
            for ((verdict, before), seen) in verdicts.into_iter().zip([in_time as Before, by_client]).zip(&mut seen) {
                let verdict = verdict.unwrap();
                let holds = by_definition(&history, before, i64::MAX);
                assert_eq!(verdict.holds, if holds { Holds::Yes } else { Holds::No }, "{history:?}");
                assert_is_an_order(&history, before, &verdict);
                seen.note(holds);
            }
        }
        assert!(seen.iter().all(|seen| seen.has_both(20)), "{name}: {seen:?}");
    }
}

#[test]
fn little_work_gives_the_same_verdict_or_none() {
    let mut rng = Rng(8);
    let mut unknown = 0;
    let mut walls = 0;
    for round in 0..6_000 {
        let history = random(&mut rng, [Model::Register, Model::Register, Model::KeyValue, Model::Lock][round % 4]);
        let [hasty, full] = [Work(rng.below(400) as u64), Work::DEFAULT].map(|it| linearizable(&history, it).unwrap());
        assert!(hasty.holds == full.holds || hasty.holds == Holds::Unknown, "{history:?}");
        if let Some(misfit) = &hasty.misfit {
            assert!(!by_definition(&history, in_time, history.operations[misfit.operation].answered.unwrap()));
        }
        unknown += usize::from(hasty.holds == Holds::Unknown);
        walls += usize::from(hasty.holds == Holds::No && hasty.caveat.is_some());
    }
    assert!(unknown > 100, "{unknown} {walls}");
    assert!(walls > 100, "{unknown} {walls}");
}

#[test]
fn many_lost_answers_do_not_hide_a_late_violation() {
    // The lost writes explain the reads in countless ways; the last read needs a compare-and-set that cannot succeed.
    let mut operations = Vec::new();
    let mut add = |action, answer: Option<i64>| {
        let at = 2 * operations.len() as i64;
        let whole = operation(operations.len(), Value::Nil, action, Value::Nil);
        let outcome = answer.map_or(Outcome::Unknown, |answer| Outcome::Ok(Value::Int(answer)));
        operations.push(Operation { called: at, answered: answer.map(|_| at + 1), outcome, ..whole });
    };
    for (from, to) in (0..6).flat_map(|from| (0..6).map(move |to| (Value::Int(from), Value::Int(to)))) {
        add(Action::Cas(from, to.clone()), None);
        add(Action::Write(to), None);
    }
    (0..30).for_each(|read| add(Action::Read, Some(read % 6)));
    add(Action::Cas(Value::Int(8), Value::Int(9)), None);
    add(Action::Read, Some(9));
    let verdict = linearizable(&history(Model::Register, operations), Work(1_000_000)).unwrap();
    assert_eq!(verdict.caveat, None);
    assert_eq!(verdict.misfit.unwrap().operation, 103);
}

#[test]
fn the_misfit_is_the_first_answer_that_leaves_no_order() {
    let mut rng = Rng(7);
    let mut misfits = 0;
    for _ in 0..1_500 {
        let history = random(&mut rng, Model::Register);
        if let Some(misfit) = linearizable(&history, Work::DEFAULT).unwrap().misfit {
            let answered = history.operations[misfit.operation].answered.unwrap();
            assert!(by_definition(&history, in_time, answered - 1), "{history:?}");
            assert!(!by_definition(&history, in_time, answered), "{history:?}");
            misfits += 1;
        }
    }
    assert!(misfits > 300, "{misfits}");
}

/// What `clients` see of a store that is right: each operation takes effect at a moment of its own.
fn recorded(clients: usize, keys: usize, count: usize) -> History {
    let mut rng = Rng(3);
    let mut free = vec![0; clients];
    let mut states = vec![String::new(); keys];
    let mut timed = Vec::new();
    for number in 0..count {
        let client = number % clients;
        let called = free[client] + 1;
        let effect = free[client] + 1 + rng.below(100) as i64;
        free[client] = effect + rng.below(100) as i64;
        timed.push((effect, client, called, free[client]));
    }
    timed.sort_unstable();
    let one = |(number, (_, client, called, answered))| {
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
        Operation { called, answered: Some(answered), ..operation(client, Value::Int(key as i64), action, answer) }
    };
    let mut operations: Vec<_> = timed.into_iter().enumerate().map(one).collect();
    operations.sort_by_key(|operation| operation.called);
    history(Model::KeyValue, operations)
}

#[test]
fn fifty_clients_take_a_twentieth_of_the_bound() {
    let mut history = recorded(50, 10, 5_000);
    let work = Work(Work::DEFAULT.0 / 20);
    assert_eq!(linearizable(&history, work).unwrap().holds, Holds::Yes);
    let spoilt = history.operations.iter().rposition(|operation| operation.action == Action::Read).unwrap();
    history.operations[spoilt].outcome = Outcome::Ok("never".into());
    assert_eq!(linearizable(&history, work).unwrap().misfit.unwrap().operation, spoilt);
}

#[test]
fn a_search_that_is_too_long_ends_as_unknown_and_hides_no_other_key() {
    let add = |client| operation(client, "hard".into(), Action::Add(Value::Int(client as i64)), Value::Nil);
    let take =
        |key: &str| Operation { called: 1, answered: Some(2), ..operation(0, key.into(), Action::Take, "x".into()) };
    let mut history = history(Model::Queue, (1..30).map(add).chain([take("hard")]).collect());
    let verdict = linearizable(&history, Work(200_000)).unwrap();
    assert_eq!(verdict.holds, Holds::Unknown);
    assert_eq!(verdict.caveat, Some(Caveat::OutOfWork));
    history.operations.push(Operation { client: 1, ..take("plain") });
    assert_eq!(linearizable(&history, Work(200_000)).unwrap().misfit.unwrap().operation, 30);
}
