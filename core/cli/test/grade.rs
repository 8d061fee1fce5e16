//! Tests a program against a challenge (a named set of distributed systems tests) for
//! `switchyard grade`, without printing anything or saving files.

use super::cluster::Clock;
use super::program::{Executable, Program};
use super::runner::ProgramRunner;
use anyhow::{Result, bail};
use switchyard_history::Holds;
use switchyard_history::workload::Rules;
use switchyard_laboratory::{workbench::Challenge, workbench::Script};

/// The number of seeds with which each test of a challenge must pass.
const SEEDS: u64 = 3;

/// Whether a program has passed, and why.
pub struct Grade {
    pub is_passed: bool,
    pub message: String,
    /// The description of the program's crash with the end of its log, if it has crashed.
    pub crash: Option<String>,
    /// Whether the nodes have answered `init`, and so are nodes at all.
    pub is_initialised: bool,
}

impl Grade {
    fn crashed(crash: String, is_initialised: bool) -> Self {
        let message = format!("Crashed: {}.", crash.lines().next().unwrap_or_default());
        Self { is_passed: false, message, crash: Some(crash), is_initialised }
    }
}

/// Runs every test of a challenge, and judges by the strict rules and the thresholds. A program
/// that crashes has not passed.
///
/// # Errors
/// Returns an error if there is no verdict: the file is not a program, or some run is undecided and
/// none is invalid.
pub fn grade(program: &Executable, challenge: Challenge, first_seed: u64) -> Result<Grade> {
    let mut runner = ProgramRunner {
        program: Program::new(program)?,
        clock: Clock::Auto,
        copies_logs_to_console: false,
        progress: None,
    };
    let tests = challenge.tests();

    let mut message = String::new();
    let mut unknown = None;
    for (seed, test) in
        (first_seed..first_seed + SEEDS).flat_map(|seed| tests.iter().map(move |test| (seed, test)))
    {
        // Runs generated operations and faults in virtual time, falling back to real time.
        let outcome = runner.run_with_fallback(
            (test, &Script::generate(test, seed)),
            None,
            false,
            &mut |_| {},
        )?;
        if let Some(crash) = outcome.crash {
            return Ok(Grade::crashed(crash, outcome.run.initialised_at.is_some()));
        }

        let verdict = outcome.run.judge();
        message = [vec![verdict.describe(Rules::Strict)], verdict.hints.clone()].concat().join(" ");
        match verdict.failure_reason(Rules::Strict).map_or(Holds::Yes, |reason| reason.holds) {
            Holds::Yes => {}
            Holds::No => {
                return Ok(Grade {
                    is_passed: false,
                    message: format!("{message} (seed {seed}, strict rules)"),
                    crash: None,
                    is_initialised: true,
                });
            }
            Holds::Unknown => unknown = Some(format!("{message} (seed {seed})")),
        }
    }
    if let Some(unknown) = unknown {
        bail!(unknown);
    }

    // The program must also handle two lines that arrive in one read.
    Ok(match runner.check_line_splitting(&tests[0])? {
        Some(failure) => Grade::crashed(failure, true),
        None => Grade { is_passed: true, message, crash: None, is_initialised: true },
    })
}
