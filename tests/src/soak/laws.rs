//! Soak tests of "laws": relations between metrics that must hold for any random combination of
//! features.
//!
//! `conservation` checks a run's metrics against its events and its scenario. `equivalence`
//! compares equivalent scenarios. `tiers` has laws of both kinds for services that call each other,
//! and `combinations` for their threads, pools, caches and policies. `relations` is a suite of its
//! own, which compares pairs of runs under every scheduling policy.

pub mod combinations;
mod conservation;
mod setup;
mod equivalence;
mod record;
pub mod relations;
mod tiers;

use super::{Report, run_and_report};
use setup::Setup;
use std::ops::Range;
use switchyard::scenario::{Scenario, ScenarioError};

/// The suite's name on the `soak` command line.
pub const NAME: &str = "laws";

/// The result of checking a law: whether it applied to the scenario, or a description of the
/// violation.
pub type Verdict = Result<bool, String>;

/// A law with its name.
pub(super) type Law<T> = (&'static str, fn(&T) -> Verdict);

/// Values keyed by dotted path, as in the `--set` option.
type Overrides = serde_json::Map<String, serde_json::Value>;

/// Returns the scenario on which the conservation laws are checked for `seed`.
pub fn scenario(seed: u64) -> Scenario {
    Setup::new(seed).scenario()
}

fn run(seed: u64) -> Result<Vec<&'static str>, String> {
    let random_setup = Setup::new(seed);
    let recorded_run = random_setup.run();
    let conserved = conservation::LAWS.iter().map(|(name, law)| (*name, law(&recorded_run)));
    let mut applied = Vec::new();
    let mut violations = Vec::new();
    let tiers = tiers::Tiers::new(seed);
    let equivalent = equivalence::LAWS.iter().map(|(name, law)| (*name, law(&random_setup)));
    for (name, verdict) in conserved
        .chain(equivalent)
        .chain(tiers::LAWS.iter().map(|(name, law)| (*name, law(&tiers))))
    {
        match verdict {
            Ok(true) => applied.push(name),
            Ok(false) => {}
            Err(message) => violations.push(format!("[{name}] {message}")),
        }
    }
    if violations.is_empty() { Ok(applied) } else { Err(violations.join("; ")) }
}

/// Runs `seeds` on all cores. A law that applies to none of them is reported as a missed coverage
/// goal.
pub fn run_all(seeds: Range<u64>, on_seed_done: impl Fn() + Sync) -> Report {
    let names = conservation::LAWS
        .iter()
        .map(|(name, _)| *name)
        .chain(equivalence::LAWS.iter().map(|(name, _)| *name));
    let names = names.chain(tiers::LAWS.iter().map(|(name, _)| *name));
    let mut report = run_and_report(seeds.clone(), &names.collect::<Vec<_>>(), run, on_seed_done);
    let Report { failures, coverage } = combinations::run_all(seeds);
    report.failures.extend(failures);
    report.coverage.extend(coverage);
    report
}

fn parse_with_overrides(text: &str, overrides: &[Overrides]) -> Result<Scenario, ScenarioError> {
    let texts: Vec<_> = overrides
        .iter()
        .flatten()
        .map(|(path, value)| (path.as_str(), value.to_string()))
        .collect();
    let sets: Vec<_> = texts.iter().map(|(path, value)| (*path, value.as_str())).collect();
    Scenario::parse_with(text, &sets)
}

/// Checks that two amounts agree, allowing for the rounding of times to microseconds.
fn check_close(label: &str, actual: f64, expected: f64) -> Verdict {
    if (actual - expected).abs() <= 1e-4 * expected.abs().max(1.0) {
        Ok(true)
    } else {
        Err(format!("{label} is {actual}, not {expected}"))
    }
}

fn check_at_most(label: &str, actual: f64, bound: f64) -> Verdict {
    if actual <= bound + 1e-3 {
        Ok(true)
    } else {
        Err(format!("{label} is {actual}, above {bound}"))
    }
}
