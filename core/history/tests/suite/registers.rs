//! Long histories of transactions on registers, which a serial store has made.

use crate::random::{Rng, history, operation};
use switchyard_history::transactions::Isolation;
use switchyard_history::{
    Access, Action, Consistency, History, Holds, Model, Outcome, Question, Value, Verdict, judge,
};

const KEYS: usize = 8;

/// At each step some client calls, has its transaction run, or gets its answer, of which 1 in 50 is lost. Written values
/// repeat after `values` writes.
fn serial(rng: &mut Rng, count: usize, clients: usize, values: i64) -> History {
    let mut store = vec![Value::Nil; KEYS];
    let mut operations = Vec::new();
    let mut writes = 0;
    let mut open = vec![None; clients];
    let mut time = 0;
    while operations.len() < count || open.iter().any(Option::is_some) {
        let client = rng.below(clients);
        time += 1;
        open[client] = match open[client] {
            None if operations.len() == count => None,
            None => {
                operations.push(operation(client, Value::Nil, Action::Read, Value::Nil));
                operations.last_mut().expect("one was added").called = time;
                Some((operations.len() - 1, false))
            }
            Some((index, false)) => {
                let mut accesses = Vec::new();
                for _ in 0..=rng.below(4) {
                    let key = rng.below(KEYS);
                    let is_write = rng.below(2) == 0;
                    if is_write {
                        writes += 1;
                        store[key] = Value::Int(writes % values);
                    }
                    let access = if is_write { Access::Write } else { Access::Read };
                    accesses.push(access(Value::Int(key as i64), store[key].clone()));
                }
                operations[index].action = Action::Transaction(accesses);
                Some((index, true))
            }
            Some((index, true)) => {
                operations[index].answered = Some(time).filter(|_| rng.below(50) > 0);
                if operations[index].answered.is_none() {
                    operations[index].outcome = Outcome::Unknown;
                }
                None
            }
        };
    }
    history(Model::Transactions, operations)
}

/// The order has every answered transaction once, keeps real time, and gives every answer.
fn assert_explains(history: &History, verdict: &Verdict) {
    assert_eq!(verdict.holds, Holds::Yes);
    let mut state = history.start(&Value::Nil);
    let mut latest_call = i64::MIN;
    let mut is_placed = vec![false; history.operations.len()];
    for point in &verdict.order {
        let operation = &history.operations[point.operation];
        latest_call = latest_call.max(operation.called);
        assert!(operation.answered.is_none_or(|answered| latest_call <= answered));
        assert!(history.model.apply(&mut state, operation));
        assert!(!std::mem::replace(&mut is_placed[point.operation], true));
    }
    assert!(history.operations.iter().zip(is_placed).all(|(it, is_placed)| is_placed || it.answered.is_none()));
}

#[test]
fn the_default_check_finds_the_order_of_a_serial_store() {
    for (seed, (clients, values)) in (0..).zip([(10, i64::MAX), (10, i64::MAX), (30, i64::MAX), (5, 7)]) {
        let history = serial(&mut Rng(seed), 2_000, clients, values);
        let question = Question::about(&history);
        assert_explains(&history, &judge(&history, &question).unwrap());
        let weaker = Question { consistency: Consistency::Isolation(Isolation::Serializable), ..question };
        assert_eq!(judge(&history, &weaker).unwrap().holds, Holds::Yes, "seed {seed}");
    }
}

#[test]
fn a_changed_read_is_accepted_only_with_an_order_that_explains_it() {
    let mut refused = 0;
    for seed in 0..200 {
        let rng = &mut Rng(seed);
        let mut history = serial(rng, 60, 4, if seed % 2 == 0 { 5 } else { i64::MAX });
        if let Action::Transaction(accesses) = &mut history.operations[30].action
            && let Access::Read(_, Value::Int(value)) = &mut accesses[0]
        {
            *value = (*value - 1).abs();
        }
        match judge(&history, &Question::about(&history)).unwrap() {
            verdict if verdict.holds == Holds::No => refused += 1,
            verdict => assert_explains(&history, &verdict),
        }
    }
    assert!((40..120).contains(&refused), "{refused}");
}
