//! A textbook breadth-first search, which stores every state and compares states in full.

use std::collections::BTreeSet;
use switchyard_explore::Model;

/// Returns the states at each distance from the initial state, on paths that stay within `allowed`.
pub fn states_by_depth<M: Model<State: Ord>>(
    model: &M,
    allowed: impl Fn(&M::State) -> bool,
) -> Vec<Vec<M::State>> {
    let mut levels = Vec::new();
    let mut seen = BTreeSet::new();
    let mut level = vec![model.start()];
    loop {
        level.retain(|state| allowed(state) && seen.insert(state.clone()));
        if level.is_empty() {
            return levels;
        }
        let next = level.iter().flat_map(|state| successors(model, state)).collect();
        levels.push(std::mem::replace(&mut level, next));
    }
}

pub fn successors<M: Model>(model: &M, state: &M::State) -> Vec<M::State> {
    let mut steps = Vec::new();
    model.steps(state, &mut steps);
    steps.iter().filter_map(|step| model.next(state, step)).collect()
}
