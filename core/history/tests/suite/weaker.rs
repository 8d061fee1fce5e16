//! The causal models, the session guarantees, staleness and fencing against their definitions.

use crate::random::{Rng, Seen, close, history, operation, permutations};
use switchyard_history::causal::{self, Causal};
use switchyard_history::session::{self, Guarantee};
use switchyard_history::{Access, Action, History, Holds, Model, Operation, Value, Work, fencing, staleness};

/// Reads and writes of two keys. A write's value is its place in the history.
fn random(rng: &mut Rng, count: usize, clients: usize) -> History {
    let plan: Vec<_> = (0..count).map(|_| (rng.below(clients), rng.int(2), rng.below(2) == 0)).collect();
    let one = |(place, (client, key, writes)): (usize, &(usize, Value, bool))| {
        let sources: Vec<_> = (0..count).filter(|&other| plan[other].2 && plan[other].1 == *key).collect();
        let read = sources.get(rng.below(sources.len() + 1)).map_or(Value::Nil, |source| Value::Int(*source as i64));
        if *writes {
            operation(*client, key.clone(), Action::Write(Value::Int(place as i64)), Value::Nil)
        } else {
            operation(*client, key.clone(), Action::Read, read)
        }
    };
    history(Model::Register, plan.iter().enumerate().map(one).collect())
}

/// The keys that an operation reads, each with the write that it returns.
fn reads(operation: &Operation) -> Vec<(&Value, Option<usize>)> {
    let source = |value: &Value| if let Value::Int(write) = value { Some(*write as usize) } else { None };
    let several = operation.accesses().iter().map(|access| match access {
        Access::Read(key, value) | Access::Write(key, value) | Access::Append(key, value) => (key, source(value)),
    });
    let single = operation.answer().filter(|_| operation.action == Action::Read);
    single.map(|answer| (&operation.key, source(answer))).into_iter().chain(several).collect()
}

fn is_write(operation: &Operation) -> bool {
    matches!(operation.action, Action::Write(_))
}

/// True when `read` returns the last writes among `writes`.
fn shows(history: &History, read: usize, writes: &[usize]) -> bool {
    let writes_key = |write: usize, key| is_write(&history.operations[write]) && history.operations[write].key == key;
    let last = |key: &Value| writes.iter().copied().rfind(|&write| writes_key(write, key.clone()));
    reads(&history.operations[read]).into_iter().all(|(key, source)| last(key) == source)
}

/// CC, CCv and CM: definitions 4 to 6 of the paper, with the least causal order.
fn causal_by_definition(history: &History, orders: &[Vec<usize>]) -> [bool; 3] {
    let operations = &history.operations;
    let all = 0..history.operations.len();
    let by_client = |a: usize, b: usize| a < b && operations[a].client == operations[b].client;
    let causes = |a, b: usize| by_client(a, b) || reads(&operations[b]).iter().any(|(_, source)| *source == Some(a));
    let mut before: Vec<Vec<_>> = all.clone().map(|a| all.clone().map(|b| causes(a, b)).collect()).collect();
    close(&mut before);
    let keeps = |order: &&Vec<usize>| all.clone().all(|a| order[a..].iter().all(|&b| !before[b][order[a]]));
    let orders: Vec<_> = orders.iter().filter(keeps).collect();
    let explains = |order: &[usize], read, seen_from: usize| {
        let earlier = order.iter().copied().take_while(|&other| other != read);
        shows(history, read, &earlier.filter(|&other| before[other][seen_from]).collect::<Vec<_>>())
    };
    let explains_session = |order: &[usize], last| {
        all.clone().filter(|&read| read == last || by_client(read, last)).all(|read| explains(order, read, last))
    };
    [
        all.clone().all(|read| orders.iter().any(|order| explains(order, read, read))),
        orders.iter().any(|order| all.clone().all(|read| explains(order, read, read))),
        all.clone().all(|last| orders.iter().any(|order| explains_session(order, last))),
    ]
}

#[test]
fn bad_patterns_agree_with_the_causal_definitions() {
    let mut rng = Rng(1);
    let mut seen = Seen::default();
    let orders = permutations(&[0, 1, 2, 3, 4, 5]);
    let mut not_convergent = 0;
    let mut not_memory = 0;
    for _ in 0..2_500 {
        let history = random(&mut rng, 6, 2);
        let holds = |meaning| causal::check(&history, meaning, Work::DEFAULT).unwrap().holds == Holds::Yes;
        let [weak, convergent, memory] = [Causal::Weak, Causal::Convergent, Causal::Memory].map(holds);
        assert_eq!([weak, convergent, memory], causal_by_definition(&history, &orders), "{history:?}");
        seen.note(weak);
        not_convergent += usize::from(weak && !convergent);
        not_memory += usize::from(weak && !memory);
    }
    assert!(seen.has_both(100), "{seen:?} {not_convergent} {not_memory}");
    assert!(not_convergent > 5, "{seen:?} {not_convergent} {not_memory}");
    assert!(not_memory > 0, "{seen:?} {not_convergent} {not_memory}");
}

/// Tries every set of writes for every read.
fn session_by_definition(history: &History, order: &[usize], guarantees: &[Guarantee]) -> bool {
    let operations = &history.operations;
    let forced = |by: usize, own, read| {
        let earlier = (0..by).filter(|&other| operations[other].client == operations[by].client);
        let written = earlier.clone().filter(|&other| is_write(&operations[other]) && guarantees.contains(&own));
        let seen = earlier.flat_map(|other| reads(&operations[other])).filter_map(|(_, source)| source);
        written.chain(seen.filter(|_| guarantees.contains(&read))).collect::<Vec<_>>()
    };
    let implied_writes = |write| forced(write, Guarantee::MonotonicWrites, Guarantee::WritesFollowReads);
    let has_set = |read| {
        (0..1 << order.len()).any(|bits| {
            let set: Vec<_> =
                (0..order.len()).filter(|place| bits >> place & 1 == 1).map(|place| order[place]).collect();
            let own = forced(read, Guarantee::ReadYourWrites, Guarantee::MonotonicReads);
            shows(history, read, &set)
                && set.iter().flat_map(|&write| implied_writes(write)).chain(own).all(|it| set.contains(&it))
        })
    };
    (0..order.len()).all(|place| implied_writes(order[place]).iter().all(|earlier| order[..place].contains(earlier)))
        && (0..operations.len()).filter(|&read| !is_write(&operations[read])).all(has_set)
}

#[test]
fn the_smallest_set_agrees_with_trying_every_set() {
    let mut rng = Rng(2);
    let mut seen = <[Seen; 5]>::default();
    for _ in 0..1_500 {
        let mut history = random(&mut rng, 7, 3);
        let others = history.operations.clone();
        for read in history.operations.iter_mut().filter(|operation| !is_write(operation)) {
            if let Some(other) = others.iter().find(|other| !is_write(other) && other.key != read.key) {
                let access = |it: &Operation| Access::Read(it.key.clone(), it.answer().unwrap().clone());
                read.action = Action::Transaction([access(read), access(other)][..1 + rng.below(2)].to_vec());
            }
        }
        let mut order: Vec<_> = (0..7).filter(|&write| is_write(&history.operations[write])).collect();
        if rng.below(3) == 0 {
            rng.shuffle(&mut order);
        }
        for (guarantees, seen) in Guarantee::ALL.chunks(1).chain([&Guarantee::ALL[..]]).zip(&mut seen) {
            let holds = session::check(&history, &order, guarantees, Work::DEFAULT).unwrap().holds == Holds::Yes;
            assert_eq!(
                holds,
                session_by_definition(&history, &order, guarantees),
                "{guarantees:?} {order:?} {history:?}"
            );
            seen.note(holds);
        }
    }
    assert!(seen.iter().all(|seen| seen.has_both(100)), "{seen:?}");
}

/// Gives the operations rising calls, and answers that overlap those of other clients.
fn time(rng: &mut Rng, history: &mut History) {
    let mut now = 0;
    let mut free = vec![0; history.clients.len()];
    for operation in &mut history.operations {
        now = free[operation.client].max(now + rng.below(3) as i64);
        free[operation.client] = now + 1 + rng.below(4) as i64;
        operation.called = now;
        operation.answered = Some(free[operation.client] - 1);
    }
}

#[test]
fn a_lag_counts_the_newer_writes_that_were_answered() {
    let mut rng = Rng(3);
    let mut seen = Seen::default();
    for _ in 0..500 {
        let mut history = random(&mut rng, 10, 3);
        time(&mut rng, &mut history);
        for lag in staleness::lags(&history, Work::DEFAULT).unwrap().unwrap() {
            let read = &history.operations[lag.read];
            let old = reads(read)[0].1.map(|source| &history.operations[source]);
            let missed = history.operations.iter().filter(|write| {
                is_write(write)
                    && write.key == read.key
                    && write.precedes(read)
                    && old.is_none_or(|old| old.precedes(write))
            });
            let behind: Vec<_> = missed.map(|write| read.called - write.answered.unwrap()).collect();
            assert_eq!(lag.versions, behind.len());
            assert_eq!(lag.behind, behind.iter().copied().max().unwrap_or(0));
            seen.note(behind.is_empty());
        }
    }
    assert!(seen.has_both(100), "{seen:?}");
}

#[test]
fn fencing_agrees_with_looking_at_every_pair() {
    let mut rng = Rng(4);
    let mut seen = Seen::default();
    for _ in 0..1_000 {
        let mut held = [0; 3];
        let mut tokens = Vec::new();
        let mut granted = 1;
        let one = |_| {
            let client = rng.below(3);
            let acquires = rng.below(2) == 0;
            if acquires {
                granted += [2, 2, 2, 2, 2, 2, 0, -1][rng.below(8)];
                held[client] = granted;
            }
            tokens.push(held[client]);
            let action = if acquires { Action::Acquire } else { Action::Write(Value::Nil) };
            operation(client, Value::Nil, action, Value::Int(held[client]))
        };
        let mut history = history(Model::Lock, (0..7).map(one).collect());
        time(&mut rng, &mut history);
        let is_wrong = |a: usize, b: usize| {
            let one = &history.operations[a];
            let other = &history.operations[b];
            let repeats = a != b && one.action == Action::Acquire && tokens[a] == tokens[b];
            one.action == other.action && (repeats || (one.precedes(other) && tokens[a] > tokens[b]))
        };
        let holds = !(0..7).any(|a| (0..7).any(|b| is_wrong(a, b)));
        assert_eq!(fencing::check(&history).unwrap().holds == Holds::Yes, holds, "{history:?}");
        seen.note(holds);
    }
    assert!(seen.has_both(100), "{seen:?}");
}
