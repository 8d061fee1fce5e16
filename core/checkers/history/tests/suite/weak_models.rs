//! Compares the checkers for causal consistency, session guarantees, staleness and fencing with
//! brute-force evaluations of their definitions.

use crate::random::{
    Rng, VerdictCounts, history, is_satisfied, ok_operation, permutations, transitive_closure,
};
use switchyard_history::causal::{self, CausalVariant};
use switchyard_history::session::{self, Guarantee, WriteOrder};
use switchyard_history::{
    Access, Action, History, Model, Operation, Value, WorkBudget, fencing, staleness,
};

/// Generates random reads and writes of two keys. A write's value is its index in the history.
fn random_history(rng: &mut Rng, count: usize, clients: usize) -> History {
    let plan: Vec<_> = (0..count)
        .map(|_| (rng.below(clients), rng.int_value_below(2), rng.below(2) == 0))
        .collect();
    let generate = |(index, (client, key, writes)): (usize, &(usize, Value, bool))| {
        let sources: Vec<_> = (0..count)
            .filter(|&other| {
                let (_, other_key, other_writes) = &plan[other];
                *other_writes && other_key == key
            })
            .collect();
        let read = sources
            .get(rng.below(sources.len() + 1))
            .map_or(Value::Nil, |source| Value::Int(*source as i64));
        if *writes {
            ok_operation(*client, key.clone(), Action::Write(Value::Int(index as i64)), Value::Nil)
        } else {
            ok_operation(*client, key.clone(), Action::Read, read)
        }
    };
    history(Model::Register, plan.iter().enumerate().map(generate).collect())
}

/// Returns the keys that `operation` reads, each with the write whose value it returns.
fn reads(operation: &Operation) -> Vec<(&Value, Option<usize>)> {
    let source =
        |value: &Value| if let Value::Int(write) = value { Some(*write as usize) } else { None };
    let transaction_reads = operation.accesses().iter().map(|access| match access {
        Access::Read(key, value) | Access::Write(key, value) | Access::Append(key, value) => {
            (key, source(value))
        }
    });
    let plain_read = if operation.action == Action::Read { operation.answer() } else { None };
    plain_read
        .map(|answer| (&operation.key, source(answer)))
        .into_iter()
        .chain(transaction_reads)
        .collect()
}

fn is_write(operation: &Operation) -> bool {
    matches!(operation.action, Action::Write(_))
}

/// Returns whether `read` returns, for each of its keys, the last of `writes`.
fn returns_latest(history: &History, read: usize, writes: &[usize]) -> bool {
    let writes_key = |write: usize, key| {
        is_write(&history.operations[write]) && history.operations[write].key == key
    };
    let last = |key: &Value| writes.iter().copied().rfind(|&write| writes_key(write, key.clone()));
    reads(&history.operations[read]).into_iter().all(|(key, source)| last(key) == source)
}

/// Evaluates causal consistency (CC), causal convergence (CCv) and causal memory (CM) by
/// definitions 4 to 6 of Bouajjani et al., *On Verifying Causal Consistency*, using the smallest
/// causal order.
fn causal_by_definition(history: &History, orders: &[Vec<usize>]) -> [bool; 3] {
    let operations = &history.operations;
    let indices = 0..history.operations.len();
    let by_client = |a: usize, b: usize| a < b && operations[a].client == operations[b].client;
    let causes = |a, b: usize| {
        by_client(a, b) || reads(&operations[b]).iter().any(|(_, source)| *source == Some(a))
    };
    let mut before: Vec<Vec<_>> =
        indices.clone().map(|a| indices.clone().map(|b| causes(a, b)).collect()).collect();
    transitive_closure(&mut before);

    let respects_causality = |order: &&Vec<usize>| {
        indices.clone().all(|a| order[a..].iter().all(|&b| !before[b][order[a]]))
    };
    let orders: Vec<_> = orders.iter().filter(respects_causality).collect();

    let explains = |order: &[usize], read, seen_from: usize| {
        let earlier = order.iter().copied().take_while(|&other| other != read);
        returns_latest(
            history,
            read,
            &earlier.filter(|&other| before[other][seen_from]).collect::<Vec<_>>(),
        )
    };
    let explains_session = |order: &[usize], last| {
        indices
            .clone()
            .filter(|&read| read == last || by_client(read, last))
            .all(|read| explains(order, read, last))
    };

    [
        indices.clone().all(|read| orders.iter().any(|order| explains(order, read, read))),
        orders.iter().any(|order| indices.clone().all(|read| explains(order, read, read))),
        indices.clone().all(|last| orders.iter().any(|order| explains_session(order, last))),
    ]
}

#[test]
fn causal_checker_agrees_with_the_definitions() {
    let mut rng = Rng(1);
    let mut counts = VerdictCounts::default();
    let orders = permutations(&[0, 1, 2, 3, 4, 5]);
    let mut not_convergent = 0;
    let mut not_memory = 0;
    for _ in 0..2_500 {
        let history = random_history(&mut rng, 6, 2);
        let holds = |variant| {
            is_satisfied(causal::check(&history, variant, WorkBudget::DEFAULT).unwrap().holds)
        };
        let [weak, convergent, memory] =
            [CausalVariant::Weak, CausalVariant::Convergent, CausalVariant::Memory].map(holds);
        assert_eq!(
            [weak, convergent, memory],
            causal_by_definition(&history, &orders),
            "{history:?}"
        );
        counts.record(weak);
        not_convergent += usize::from(weak && !convergent);
        not_memory += usize::from(weak && !memory);
    }
    assert!(counts.has_at_least_of_each(100), "{counts:?} {not_convergent} {not_memory}");
    assert!(not_convergent > 5, "{counts:?} {not_convergent} {not_memory}");
    assert!(not_memory > 0, "{counts:?} {not_convergent} {not_memory}");
}

/// Tries every set of writes for every read.
fn session_by_definition(history: &History, order: &[usize], guarantees: &[Guarantee]) -> bool {
    let operations = &history.operations;
    let required_writes = |index: usize, write_guarantee, read_guarantee| {
        let earlier =
            (0..index).filter(|&other| operations[other].client == operations[index].client);
        let written = earlier
            .clone()
            .filter(|&other| is_write(&operations[other]) && guarantees.contains(&write_guarantee));
        let mut required: Vec<_> = written.collect();
        if guarantees.contains(&read_guarantee) {
            let observed = earlier.flat_map(|other| reads(&operations[other]));
            required.extend(observed.filter_map(|(_, source)| source));
        }
        required
    };
    let implied_writes =
        |write| required_writes(write, Guarantee::MonotonicWrites, Guarantee::WritesFollowReads);

    let has_valid_write_set = |read| {
        (0..1 << order.len()).any(|bits| {
            let set: Vec<_> = (0..order.len())
                .filter(|index| bits >> index & 1 == 1)
                .map(|index| order[index])
                .collect();
            let required =
                required_writes(read, Guarantee::ReadYourWrites, Guarantee::MonotonicReads);
            returns_latest(history, read, &set)
                && set
                    .iter()
                    .flat_map(|&write| implied_writes(write))
                    .chain(required)
                    .all(|write| set.contains(&write))
        })
    };

    (0..order.len()).all(|index| {
        implied_writes(order[index]).iter().all(|earlier| order[..index].contains(earlier))
    }) && (0..operations.len())
        .filter(|&read| !is_write(&operations[read]))
        .all(has_valid_write_set)
}

#[test]
fn session_checker_agrees_with_trying_every_write_set() {
    let mut rng = Rng(2);
    let mut counts = <[VerdictCounts; 5]>::default();
    for _ in 0..1_500 {
        let mut history = random_history(&mut rng, 7, 3);
        let others = history.operations.clone();
        for read in history.operations.iter_mut().filter(|operation| !is_write(operation)) {
            if let Some(other) =
                others.iter().find(|other| !is_write(other) && other.key != read.key)
            {
                let access = |operation: &Operation| {
                    Access::Read(operation.key.clone(), operation.answer().unwrap().clone())
                };
                read.action =
                    Action::Transaction([access(read), access(other)][..1 + rng.below(2)].to_vec());
            }
        }

        let mut order: Vec<_> =
            (0..7).filter(|&write| is_write(&history.operations[write])).collect();
        if rng.below(3) == 0 {
            rng.shuffle(&mut order);
        }

        for (guarantees, counts) in
            Guarantee::ALL.chunks(1).chain([&Guarantee::ALL[..]]).zip(&mut counts)
        {
            let holds = is_satisfied(
                session::check(&history, &order, guarantees, WorkBudget::DEFAULT).unwrap().holds,
            );
            assert_eq!(
                holds,
                session_by_definition(&history, &order, guarantees),
                "{guarantees:?} {order:?} {history:?}"
            );
            counts.record(holds);
        }
    }

    assert!(counts.iter().all(|counts| counts.has_at_least_of_each(100)), "{counts:?}");
}

#[test]
fn orders_per_key_hold_exactly_if_some_interleaving_does() {
    let mut rng = Rng(5);
    let mut counts = VerdictCounts::default();
    let mut helped_by_interleaving = 0;
    for _ in 0..300 {
        let history = random_history(&mut rng, 6, 2);
        let mut order: Vec<_> =
            (0..6).filter(|&write| is_write(&history.operations[write])).collect();
        rng.shuffle(&mut order);
        let by_key = |order: &[usize]| {
            let mut sorted = order.to_vec();
            sorted.sort_by_key(|&write| &history.operations[write].key);
            sorted
        };
        let mut interleavings = permutations(&order);
        interleavings.retain(|other| by_key(other) == by_key(&order));

        for guarantees in Guarantee::ALL.chunks(1).chain([&Guarantee::ALL[..]]) {
            let holds_in = |order: WriteOrder| {
                is_satisfied(order.check(&history, guarantees, WorkBudget::DEFAULT).unwrap().holds)
            };
            let holds = holds_in(WriteOrder::PerKey(order.clone()));
            let expected =
                interleavings.iter().any(|other| holds_in(WriteOrder::Total(other.clone())));
            assert_eq!(holds, expected, "{guarantees:?} {order:?} {history:?}");

            counts.record(holds);
            if holds && !holds_in(WriteOrder::Total(order.clone())) {
                helped_by_interleaving += 1;
            }
        }
    }

    assert!(counts.has_at_least_of_each(100), "{counts:?}");
    assert!(helped_by_interleaving > 20, "{helped_by_interleaving}");
}

/// Assigns non-decreasing call times, and response times that make different clients' operations
/// overlap.
fn assign_times(rng: &mut Rng, history: &mut History) {
    let mut now = 0;
    let mut idle_at = vec![0; history.clients.len()];
    for operation in &mut history.operations {
        now = idle_at[operation.client].max(now + rng.below(3) as i64);
        idle_at[operation.client] = now + 1 + rng.below(4) as i64;
        operation.called = now;
        operation.answered = Some(idle_at[operation.client] - 1);
    }
}

#[test]
fn a_lag_counts_the_newer_writes_that_were_answered() {
    let mut rng = Rng(3);
    let mut counts = VerdictCounts::default();
    for _ in 0..500 {
        let mut history = random_history(&mut rng, 10, 3);
        assign_times(&mut rng, &mut history);
        // A lag says how stale one read is, in missed versions and in time behind.
        for lag in staleness::lags(&history, WorkBudget::DEFAULT).unwrap().unwrap() {
            let read = &history.operations[lag.read];
            let old = reads(read)[0].1.map(|source| &history.operations[source]);
            let missed = history.operations.iter().filter(|write| {
                is_write(write)
                    && write.key == read.key
                    && write.precedes(read)
                    && old.is_none_or(|old| old.precedes(write))
            });
            let missed_write_ages: Vec<_> =
                missed.map(|write| read.called - write.answered.unwrap()).collect();
            assert_eq!(lag.versions, missed_write_ages.len());
            assert_eq!(lag.behind, missed_write_ages.iter().copied().max().unwrap_or(0));
            counts.record(missed_write_ages.is_empty());
        }
    }
    assert!(counts.has_at_least_of_each(100), "{counts:?}");
}

#[test]
fn fencing_agrees_with_looking_at_every_pair() {
    let mut rng = Rng(4);
    let mut counts = VerdictCounts::default();
    for _ in 0..1_000 {
        let mut held = [0; 3];
        let mut tokens = Vec::new();
        let mut granted = 1;
        let generate = |_| {
            let client = rng.below(3);
            let acquires = rng.below(2) == 0;
            if acquires {
                granted += [2, 2, 2, 2, 2, 2, 0, -1][rng.below(8)];
                held[client] = granted;
            }
            tokens.push(held[client]);
            let action = if acquires { Action::Acquire } else { Action::Write(Value::Nil) };
            ok_operation(client, Value::Nil, action, Value::Int(held[client]))
        };
        let mut history = history(Model::Lock, (0..7).map(generate).collect());
        assign_times(&mut rng, &mut history);

        let is_violation = |a: usize, b: usize| {
            let first = &history.operations[a];
            let second = &history.operations[b];
            let repeats = a != b && first.action == Action::Acquire && tokens[a] == tokens[b];
            first.action == second.action
                && (repeats || (first.precedes(second) && tokens[a] > tokens[b]))
        };
        let holds = !(0..7).any(|a| (0..7).any(|b| is_violation(a, b)));
        assert_eq!(is_satisfied(fencing::check(&history).unwrap().holds), holds, "{history:?}");
        counts.record(holds);
    }

    assert!(counts.has_at_least_of_each(100), "{counts:?}");
}
