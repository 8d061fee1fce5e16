//! Laws for random combinations of the keys of tiers with all other features.
//!
//! `combinations/features.yaml` has a small system, the features that a seed may add to it, and
//! pairs of equivalent variants. A seed runs both variants of one pair, and checks the laws of
//! `accounts` on the first. A failure is shrunk to the features that it needs.

mod accounts;
mod catalog;
mod flows;
mod observation;
mod spans;

pub use catalog::Combination;
pub use flows::{flows_add_up, waterfalls_add_up};
pub use observation::Run;

use crate::soak::{Report, run_seeds_in_parallel};
use catalog::CATALOG;
use std::collections::BTreeMap;
use std::ops::Range;
use std::panic;

/// The number of failing seeds of each law that are shrunk, to find its smallest scenario.
const SHRUNK_SEEDS_MAX: usize = 4;

struct Breach {
    /// The name of the law, or the message of a panic without its numbers.
    law: String,
    message: String,
}

/// Runs `seeds` on all cores. The report has one failure for each violated law. Its coverage goals
/// are the laws and the features.
pub fn run_all(seeds: Range<u64>) -> Report {
    let goals = accounts::LAWS.iter().map(|(name, _)| *name).chain(CATALOG.names());
    let mut coverage: BTreeMap<_, _> = goals.map(|goal| (goal, 0)).collect();
    let mut failing_seeds = BTreeMap::<_, Vec<_>>::new();
    let check_seed = |seed| check(&Combination::draw(seed));
    for (seed, outcome) in run_seeds_in_parallel(seeds, check_seed, || {}) {
        match outcome.expect("every seed has a valid combination") {
            Ok(goals) => {
                for goal in goals {
                    *coverage.entry(goal).or_default() += 1;
                }
            }
            Err(breach) => failing_seeds.entry(breach.law).or_default().push(seed),
        }
    }
    let failures = failing_seeds.iter().map(|(law, seeds)| describe(law, seeds)).collect();
    Report { failures, coverage }
}

/// Returns the coverage goals that `combination` reaches, or its first breach.
fn check(combination: &Combination) -> Result<Vec<&'static str>, Breach> {
    panic::catch_unwind(panic::AssertUnwindSafe(|| check_laws(combination))).unwrap_or_else(
        |panic| {
            let text = panic.downcast_ref::<String>().map(String::as_str);
            let message =
                text.or(panic.downcast_ref::<&str>().copied()).unwrap_or_default().to_owned();
            Err(Breach { law: message.replace(char::is_numeric, ""), message })
        },
    )
}

fn check_laws(combination: &Combination) -> Result<Vec<&'static str>, Breach> {
    let breach = |law: &str, message| Breach { law: law.to_owned(), message };
    let [run, equivalent_run] = combination.scenarios.each_ref().map(Run::new);
    let mut goals: Vec<_> = combination.names().collect();
    for (name, law) in accounts::LAWS {
        if combination.is_subject_to(name) && law(&run).map_err(|error| breach(name, error))? {
            goals.push(name);
        }
    }
    run.check_same_outcomes(&equivalent_run)
        .map_err(|error| breach(combination.equivalence, error))?;
    Ok(goals)
}

/// Removes features from `combination` for as long as it still violates `law`.
fn shrink(mut combination: Combination, law: &str) -> Combination {
    let violates = |smaller: &Combination| check(smaller).is_err_and(|breach| breach.law == law);
    while let Some(smaller) = (0..combination.features.len())
        .find_map(|index| combination.without_feature(index).filter(violates))
    {
        combination = smaller;
    }
    combination
}

/// Describes the first of the `seeds` that violate `law`, and the smallest of their scenarios.
fn describe(law: &str, seeds: &[u64]) -> String {
    let first_seeds = seeds.iter().take(SHRUNK_SEEDS_MAX);
    let mut shrunk: Vec<_> =
        first_seeds.map(|seed| shrink(Combination::draw(*seed), law)).collect();
    shrunk.sort_by_key(|combination| combination.features.len());
    let mut lines = vec![format!("[{law}] fails in {} seeds", seeds.len())];
    lines.extend(shrunk.iter().filter_map(|combination| {
        let names: Vec<_> = combination.names().collect();
        Some(format!("seed {} {names:?}: {}", combination.seed, check(combination).err()?.message))
    }));
    lines.push(shrunk[0].scenarios[0].to_yaml());
    lines.join("\n")
}
