//! Runs the simulator's searches for counterexamples and converts their progress and results for
//! the lab page. The page cancels a search by terminating its web worker.

use std::ops::Range;
use switchyard_explore::{Progress, SearchLimits};
use switchyard_lab::protocol::{Counterexample, Exploration, Reply};
use switchyard_laboratory::LabInput;

/// Returns the counterexample for the lowest of `seeds` under which `condition` becomes true.
pub fn hunt(
    input: &LabInput,
    condition: &str,
    seeds: Range<u64>,
    report: &mut dyn FnMut(Reply),
) -> Result<Option<Counterexample>, String> {
    let found = input.hunt(condition, seeds, &mut |seeds_tried| {
        report(Reply::Tried(seeds_tried));
        true
    })?;

    Ok(found.map(|found| Counterexample {
        seed: found.seed,
        steps_before: found.steps_before,
        steps: found.steps,
        text: found.text,
        playground_link: found.on_playground.then_some(found.link),
        storyboard: found.storyboard,
    }))
}

/// Explores every interleaving within the limits on `depth` and `states`.
pub fn explore(
    input: &LabInput,
    depth: Option<u32>,
    states: u64,
    report: &mut dyn FnMut(Reply),
) -> Result<Exploration, String> {
    let mut progress = |Progress { states, transitions, depth, .. }| {
        report(Reply::Exploring(Exploration {
            states,
            transitions,
            depth,
            ..Exploration::default()
        }));
        true
    };
    input.explore(&SearchLimits { depth, states, threads: 1 }, &mut progress)
}
