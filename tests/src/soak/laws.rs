//! Laws: relations between numbers that hold whatever features are drawn together.
//!
//! `conservation` holds the metrics of a run against its events and its scenario. `equivalence` compares two ways to say the same.
//! `tiers` has laws of both kinds for calls.

mod conservation;
mod draw;
mod equivalence;
mod record;
mod tiers;

use super::{Report, report};
use draw::Draw;
use std::ops::Range;
use switchyard::scenario::Scenario;

/// What `soak` calls it.
pub const NAME: &str = "laws";

/// Whether a law applied to a draw, or how it is broken.
type Verdict = Result<bool, String>;

/// A law with its name.
type Law<T> = (&'static str, fn(&T) -> Verdict);

/// The scenario of a seed, as the laws of conservation run it.
pub fn scenario(seed: u64) -> Scenario {
    Draw::new(seed).scenario()
}

fn run(seed: u64) -> Result<Vec<&'static str>, String> {
    let draw = Draw::new(seed);
    let record = draw.run();
    let conserved = conservation::LAWS.iter().map(|(name, law)| (*name, law(&record)));
    let mut applied = Vec::new();
    let mut broken = Vec::new();
    let tiers = tiers::Tiers::new(seed);
    let equivalent = equivalence::LAWS.iter().map(|(name, law)| (*name, law(&draw)));
    for (name, verdict) in conserved.chain(equivalent).chain(tiers::LAWS.iter().map(|(name, law)| (*name, law(&tiers))))
    {
        match verdict {
            Ok(applies) => applied.extend(applies.then_some(name)),
            Err(how) => broken.push(format!("[{name}] {how}")),
        }
    }
    if broken.is_empty() { Ok(applied) } else { Err(broken.join("; ")) }
}

/// Runs these seeds on all cores. Every law has to apply to one of them.
pub fn run_all(seeds: Range<u64>, done: impl Fn() + Sync) -> Report {
    let names = conservation::LAWS.iter().map(|law| law.0).chain(equivalence::LAWS.iter().map(|law| law.0));
    let names = names.chain(tiers::LAWS.iter().map(|law| law.0));
    report(seeds, &names.collect::<Vec<_>>(), run, done)
}

/// Two amounts agree but for the rounding of times to microseconds.
fn close(what: &str, found: f64, expected: f64) -> Verdict {
    if (found - expected).abs() <= 1e-4 * expected.abs().max(1.0) {
        Ok(true)
    } else {
        Err(format!("{what} is {found}, not {expected}"))
    }
}

fn at_most(what: &str, found: f64, bound: f64) -> Verdict {
    if found <= bound + 1e-3 { Ok(true) } else { Err(format!("{what} is {found}, above {bound}")) }
}
