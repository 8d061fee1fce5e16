//! The core's searches, with their progress and results as the page reads them. The page cancels one by ending its worker.

use std::ops::Range;
use switchyard::lab::{self, LabInput};
use switchyard_explore::{Limits, Progress};
use switchyard_lab::protocol::{Counterexample, Exploration, Reply};

/// The lowest of the seeds with which the condition comes true.
pub fn hunt(
    subject: &LabInput,
    condition: &str,
    seeds: Range<u64>,
    report: &mut dyn FnMut(Reply),
) -> Result<Option<Counterexample>, String> {
    let found = subject.hunt(condition, seeds, &mut |tried| {
        report(Reply::Tried(tried));
        true
    })?;
    Ok(found.map(|lab::Catch { seed, steps_before, steps, text, link, on_playground, storyboard, .. }| {
        Counterexample { seed, steps_before, steps, text, playground: on_playground.then_some(link), storyboard }
    }))
}

/// Every interleaving within the limits.
pub fn explore(
    subject: &LabInput,
    depth: Option<u32>,
    states: u64,
    report: &mut dyn FnMut(Reply),
) -> Result<Exploration, String> {
    let mut progress = |Progress { states, transitions, depth, .. }| {
        report(Reply::Exploring(Exploration { states, transitions, depth, ..Exploration::default() }));
        true
    };
    subject.explore(&Limits { depth, states, threads: 1 }, &mut progress)
}
