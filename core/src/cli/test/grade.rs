//! A program against a challenge, for `switchyard grade`: nothing is printed, and no file is kept.

use super::bench::ProgramRunner;
use super::cluster::Clock;
use super::program::Program;
use anyhow::{Result, bail};
use std::path::Path;
use switchyard::lab::workbench::{Challenge, Script};
use switchyard_history::Holds;
use switchyard_history::workload::Rules;

/// The number of seeds that each test of a challenge has to be valid with.
const SEEDS: u64 = 3;

/// Whether a program has passed, and why.
pub struct Grade {
    pub is_passed: bool,
    pub sentence: String,
}

/// Runs every test of a challenge, and judges by the strict rules and the thresholds. A program that crashes has not passed.
///
/// # Errors
/// There is no verdict: the file is no program, or no run is invalid and one is unknown.
pub fn grade(program: &Path, challenge: Challenge, first_seed: u64) -> Result<Grade> {
    let mut bench =
        ProgramRunner { program: Program::new(program, &[])?, clock: Clock::Auto, copies_logs: false, progress: None };
    let tests = challenge.tests();
    let mut sentence = String::new();
    let mut unknown = None;
    for (seed, test) in (first_seed..first_seed + SEEDS).flat_map(|seed| tests.iter().map(move |test| (seed, test))) {
        let played = bench.play((test, &Script::draw(test, seed)), None, false, &mut |_| {})?;
        if let Some(crash) = played.crash {
            return Ok(Grade { is_passed: false, sentence: format!("Crashed: {}.", first_line(&crash)) });
        }
        let verdict = played.run.judge();
        sentence = [vec![verdict.sentence(Rules::Strict)], verdict.hints.clone()].concat().join(" ");
        match verdict.reason(Rules::Strict).map_or(Holds::Yes, |reason| reason.holds) {
            Holds::Yes => {}
            Holds::No => {
                return Ok(Grade { is_passed: false, sentence: format!("{sentence} (seed {seed}, strict rules)") });
            }
            Holds::Unknown => unknown = Some(format!("{sentence} (seed {seed})")),
        }
    }
    if let Some(unknown) = unknown {
        bail!(unknown);
    }
    Ok(match bench.try_two_lines(&tests[0])? {
        Some(note) => Grade { is_passed: false, sentence: format!("Crashed: {}.", first_line(&note)) },
        None => Grade { is_passed: true, sentence },
    })
}

fn first_line(text: &str) -> &str {
    text.lines().next().unwrap_or_default()
}
