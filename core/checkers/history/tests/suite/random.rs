//! Seeded randomness and small histories for the tests that compare a checker with its definition.

use switchyard_history::{
    Action, History, Holds, Model, Operation, Outcome, SourcePosition, Value,
};

pub struct Rng(pub u64);

impl Rng {
    pub fn below(&mut self, bound: usize) -> usize {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % bound
    }

    pub fn int_value_below(&mut self, bound: usize) -> Value {
        Value::Int(self.below(bound) as i64)
    }

    pub fn shuffle<T>(&mut self, items: &mut [T]) {
        for index in 1..items.len() {
            items.swap(index, self.below(index + 1));
        }
    }
}

/// Creates a successful operation at time 0.
pub fn ok_operation(client: usize, key: Value, action: Action, answer: Value) -> Operation {
    let outcome = Outcome::Ok(answer);
    let position = SourcePosition::default();
    Operation {
        client,
        name: "test",
        key,
        action,
        outcome,
        called: 0,
        answered: Some(0),
        place: position,
    }
}

/// Creates a history of `operations` whose timestamps have no decimal places.
pub fn history(model: Model, operations: Vec<Operation>) -> History {
    let clients = operations.iter().map(|operation| operation.client as i64 + 1).max().unwrap_or(0);
    History {
        model,
        initial: Value::Nil,
        clients: (0..clients).map(Value::Int).collect(),
        operations,
        decimals: 0,
    }
}

/// Returns all permutations of `items`.
pub fn permutations(items: &[usize]) -> Vec<Vec<usize>> {
    if items.is_empty() {
        return vec![Vec::new()];
    }
    let with_first = |index: usize| {
        let rest = [&items[..index], &items[index + 1..]].concat();
        permutations(&rest).into_iter().map(move |rest| [vec![items[index]], rest].concat())
    };
    (0..items.len()).flat_map(with_first).collect()
}

/// Makes a relation transitive.
pub fn transitive_closure(before: &mut [Vec<bool>]) {
    let nodes = 0..before.len();
    for via in nodes.clone() {
        for (from, to) in nodes.clone().flat_map(|from| nodes.clone().map(move |to| (from, to))) {
            before[from][to] |= before[from][via] && before[via][to];
        }
    }
}

/// Returns whether a verdict is `Yes`. Panics if it is `Unknown`, which is no violation.
#[track_caller]
pub fn is_satisfied(holds: Holds) -> bool {
    assert_ne!(holds, Holds::Unknown);
    holds == Holds::Yes
}

/// Counts of verdicts, so that a test can assert that both outcomes occurred.
#[derive(Default, Debug)]
pub struct VerdictCounts {
    violated: usize,
    satisfied: usize,
}

impl VerdictCounts {
    pub fn record(&mut self, holds: bool) {
        if holds {
            self.satisfied += 1;
        } else {
            self.violated += 1;
        }
    }

    pub fn has_at_least_of_each(&self, min: usize) -> bool {
        self.violated >= min && self.satisfied >= min
    }
}
