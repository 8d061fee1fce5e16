//! A program against a challenge, for `switchyard grade`: nothing is printed, and no file is kept.

use super::bench::{Bench, Clock};
use super::preload::Preloads;
use super::program::Program;
use crate::cli::{output, wall};
use anyhow::{Error, Result};
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use switchyard::lab::workbench::{Challenge, Script};
use switchyard_history::workload::Rules;

/// Whether a program has passed, and why in a sentence on 1 line.
pub struct Grade {
    pub is_passed: bool,
    pub sentence: String,
}

/// Runs every test of a challenge, and judges by Maelstrom's rules and the thresholds. A program that cannot be started, or
/// crashes, has not passed; an error is a challenge that does not exist, or a temporary folder that cannot be written.
pub fn grade(program: &Path, challenge: &str, seed: u64) -> Result<Grade> {
    static CALLS: AtomicU64 = AtomicU64::new(0);
    let tests = Challenge::named(challenge).map_err(Error::msg)?.tests();
    let graded = |is_passed, sentence: &str| Ok(Grade { is_passed, sentence: output::harmless(sentence) });
    let program = match Program::new(program, &[]) {
        Ok(program) => program,
        Err(error) => return graded(false, &format!("Crashed: {error:#}.")),
    };
    let name =
        format!("switchyard-{}-{}-{}", std::process::id(), wall::seconds_since_1970(), CALLS.fetch_add(1, Relaxed));
    let preloads = Preloads::write(&std::env::temp_dir().join(name))?;
    let (mut bench, mut sentence) =
        (Bench { program, preloads, clock: Clock::Auto, copies_logs: false }, String::new());
    for test in &tests {
        let played = bench.play((test, &Script::draw(test, seed)), None, false, &mut |_| {})?;
        if let Some(crash) = played.crash {
            return graded(false, &format!("Crashed: {}.", crash.lines().next().unwrap_or_default()));
        }
        let verdict = played.run.judge();
        sentence = verdict.sentence(Rules::Maelstrom);
        if verdict.lenient.is_some() {
            return graded(false, &sentence);
        }
    }
    graded(true, &sentence)
}
