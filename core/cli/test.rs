//! `switchyard test`: runs a user's program as the nodes of a distributed system, with the
//! workloads and exit codes of Maelstrom, Jepsen's test workbench.
//!
//! The test harness is [`switchyard::lab::workbench`]. This module adds what the harness must not
//! depend on: processes, files and the wall clock.

mod log;
mod process;
mod preload;
mod program;
mod contention;
mod progress;
mod cluster;
mod runner;
mod options;
mod store;
mod grade;
pub mod raft;

pub use grade::{Grade, grade};
pub use options::Options;
pub use program::{Executable, Origin};

use super::wall_clock::Stopwatch;
use super::{input, memory, output};
use anyhow::{Context as _, Error, Result};
use cluster::Clock;
use program::Program;
use progress::Progress;
use raft::failure_text::{self, SourceFile};
use raft::link;
use runner::{ProcessRun, ProgramRunner};
use serde_json::{Value, json};
use std::process::ExitCode;
use store::RunFolder;
use switchyard_history::Holds;
use switchyard_history::workload::Rules;
use switchyard_laboratory::{
    workbench::Run, workbench::Script, workbench::TestSettings, workbench::Verdict,
    workbench::shrink,
};
use switchyard_own_raft::Rule;

// Maelstrom's exit codes.
const EXIT_VALID: u8 = 0;
const EXIT_INVALID: u8 = 1;
const EXIT_UNKNOWN: u8 = 2;
pub const EXIT_USAGE: u8 = 254;
const EXIT_CRASH: u8 = 255;

pub fn test(options: &Options, matches: &clap::ArgMatches) -> ExitCode {
    memory::set_exit_code(EXIT_CRASH);
    if let Some(stage) = options.raft_stage() {
        return raft::test(options, stage, matches);
    }
    let code = match select_tests(options) {
        Ok((tests, script)) => {
            run(options, &tests, script.as_ref()).map_err(|error| (EXIT_CRASH, error))
        }
        Err(error) => Err((EXIT_USAGE, error)),
    };
    exit_code(code)
}

/// Returns the exit code in `code`, after printing its error, if it has one.
fn exit_code(code: Result<u8, (u8, Error)>) -> ExitCode {
    ExitCode::from(code.unwrap_or_else(|(code, error)| {
        output::eprint_line(output::escape_controls(&format!("error: {error:#}")));
        code
    }))
}

/// Returns the tests to run and the `--replay` script (a run's operations, faults and seed), if
/// any. A script brings its own faults, so only one test of a Gossip Glomers challenge is kept: the
/// last if the script has faults or may have lost them by shrinking, and otherwise the first, which
/// has the thresholds.
fn select_tests(options: &Options) -> Result<(Vec<TestSettings>, Option<Script>)> {
    let mut tests = options.tests()?;
    let Some(file) = &options.replay else { return Ok((tests, None)) };
    let script = Script::parse(&input::read_utf8(file)?, &tests[0])
        .map_err(Error::msg)
        .with_context(|| file.clone())?;
    let needs_last = script.has_faults() || script.is_shrunk();
    let test = tests.remove(if needs_last { tests.len() - 1 } else { 0 });
    Ok((vec![test], Some(script)))
}

fn run(options: &Options, tests: &[TestSettings], script: Option<&Script>) -> Result<u8> {
    let program = Program::new(&options.executable())?;
    let folder = RunFolder::create(&options.store, tests[0].workload.name())?;
    let runner = ProgramRunner {
        program,
        clock: options.clock,
        copies_logs_to_console: options.log_stderr,
        progress: Some(Progress::start()),
    };
    let mut session = Session {
        options,
        runner,
        rules: options.rules(),
        has_checked_lines: false,
        console: String::new(),
        reports: Vec::new(),
    };

    if options.clock == Clock::Real {
        output::print_note(format_args!(
            "running in real time: operations are issued for {}",
            tests[0].time_limit
        ));
    }

    let code = run_all(&mut session, tests, script, folder)?;
    if options.json {
        output::write(
            None,
            &(output::to_escaped_json(
                &json!({"valid": code == EXIT_VALID, "runs": session.reports}),
            )? + "\n"),
        )?;
    }
    Ok(code)
}

/// Runs every test with every seed, stopping at the first run that is not valid, and returns the
/// exit code. `folder` receives the first run's files.
fn run_all(
    session: &mut Session,
    tests: &[TestSettings],
    script: Option<&Script>,
    folder: RunFolder,
) -> Result<u8> {
    let options = session.options;
    let mut first = Some(folder);
    let create = || RunFolder::create(&options.store, tests[0].workload.name());

    for (test, offset) in (0..options.test_count.get())
        .flat_map(|offset| tests.iter().map(move |test| (test, offset)))
    {
        let folder = first.take().map_or_else(create, Ok)?;
        let seed = options.seed.wrapping_add(offset);
        let code = match (options.hunt, script) {
            (Some(seed_count), _) => session.search_seeds(test, seed_count.get(), &folder)?,
            (None, Some(script)) => session.run_single(test, script, &folder)?,
            (None, None) => session.run_single(test, &Script::generate(test, seed), &folder)?,
        };
        if code != EXIT_VALID {
            return Ok(code);
        }
    }

    let is_one_seed = options.hunt.is_none() && script.is_none() && options.test_count.get() == 1;
    if is_one_seed && tests.iter().any(|test| !test.nemeses.is_empty()) {
        output::print_note("the same seed gives the same faults again: --hunt 20 tries 20 seeds");
    }
    Ok(EXIT_VALID)
}

/// Returns the current command line with `--seed` and `--hunt` replaced by `flag` and `value`.
fn replay_command(flag: &str, value: String) -> String {
    let quoted = |arg: String| {
        if arg.chars().all(|ch| ch.is_alphanumeric() || "-_./=,:".contains(ch)) && !arg.is_empty() {
            arg
        } else {
            format!("'{}'", arg.replace('\'', r"'\''"))
        }
    };
    let mut args = std::env::args_os().map(|arg| arg.to_string_lossy().into_owned());
    let mut replay_args = Vec::new();
    while let Some(arg) = args.next().filter(|arg| arg != "--") {
        match arg.as_str() {
            "--hunt" | "--seed" => drop(args.next()),
            _ if arg.starts_with("--hunt=") || arg.starts_with("--seed=") => {}
            _ => replay_args.push(arg),
        }
    }
    let mut rest = args.peekable();
    replay_args.extend([flag.to_owned(), value]);
    replay_args.extend(rest.peek().map(|_| "--".to_owned()));
    replay_args.into_iter().chain(rest).map(quoted).collect::<Vec<_>>().join(" ")
}

struct Session<'o> {
    options: &'o Options,
    runner: ProgramRunner,
    /// The rules that decide the verdict and the exit code.
    rules: Rules,
    /// Whether the program has been given two lines in one read.
    has_checked_lines: bool,
    /// The console output of the current run.
    console: String,
    /// The `--json` report of each saved run.
    reports: Vec<Value>,
}

impl Session<'_> {
    fn run_single(
        &mut self,
        test: &TestSettings,
        script: &Script,
        folder: &RunFolder,
    ) -> Result<u8> {
        let stopwatch = Stopwatch::start();
        let outcome = self.run_script((test, script), folder, true)?;
        self.report_and_save(&outcome, &stopwatch, folder)
    }

    /// Tries up to `count` seeds, stopping at a crash or at the first invalid run, which is shrunk
    /// if it is repeatable. If none is invalid, the last run is saved, and the result is valid only
    /// if every run was.
    fn search_seeds(&mut self, test: &TestSettings, count: u64, folder: &RunFolder) -> Result<u8> {
        let stopwatch = Stopwatch::start();
        let mut tried = 0;
        let mut undecided_seed = None;
        let (outcome, verdict) = loop {
            let script = Script::generate(test, self.options.seed.wrapping_add(tried));
            let outcome = self.run_script((test, &script), folder, tried == 0)?;
            tried += 1;
            let verdict = outcome.crash.is_none().then(|| outcome.run.judge());
            let is_invalid = |verdict: &Verdict| {
                verdict.failure_reason(self.rules).is_some_and(|reason| reason.holds == Holds::No)
            };
            match verdict {
                Some(verdict) if is_invalid(&verdict) => break (outcome, verdict),
                // A report that cannot be read would leave every seed unchecked.
                Some(_) if outcome.run.raft_failure.is_some() => {
                    return self.report_and_save(&outcome, &stopwatch, folder);
                }
                Some(verdict) if tried < count => {
                    if verdict.failure_reason(self.rules).is_some() {
                        undecided_seed.get_or_insert(script.seed);
                    }
                }
                Some(_) => {
                    if let Some(seed) = undecided_seed {
                        self.print(&format!("The verdict on seed {seed} is unknown."))?;
                    }
                    self.print(&format!(
                        "No invalid run among {count} seeds. The last one follows."
                    ))?;
                    let code = self.report_and_save(&outcome, &stopwatch, folder)?;
                    return Ok(if undecided_seed.is_some() { EXIT_UNKNOWN } else { code });
                }
                None => return self.report_and_save(&outcome, &stopwatch, folder),
            }
        };
        let seed = outcome.run.script.seed;
        let size = outcome.run.script.size_text();
        self.print(&format!("Found with seed {seed}, which has {size}."))?;
        if self.runner.clock == Clock::Real || outcome.divergence.is_some() {
            self.print("It is not shrunk, since its runs cannot be repeated.")?;
            return self.report_and_save(&outcome, &stopwatch, folder);
        }
        if verdict
            .failure_reason(self.rules)
            .is_some_and(|reason| test.needs_whole_workload(&reason.name))
        {
            // The saved script lacks the calls for which a stuck node left no free client.
            let command = replay_command("--seed", seed.to_string());
            self.print(&format!(
                "It is not shrunk, since a correct node could fail in the same way with fewer \
                 operations. To run it again: {command}"
            ))?;
            return self.report_and_save(&outcome, &stopwatch, folder);
        }

        let mut trial = |script: &Script| {
            self.runner
                .run_once(test, script, None)
                .expect("a run without logs creates no log file")
                .run
        };
        let (shrunk, _) = shrink(outcome.run, verdict, self.rules, &mut trial);
        let size = shrunk.script.size_text();
        let file = folder.path().join("script.json");
        let command = replay_command("--replay", file.display().to_string());
        self.print(&format!("Shrunk to {size}. To run it again: {command}"))?;
        let outcome = self.run_script((test, &shrunk.script), folder, true)?;
        self.report_and_save(&outcome, &stopwatch, folder)
    }

    fn run_script(
        &mut self,
        (test, script): (&TestSettings, &Script),
        folder: &RunFolder,
        check_determinism: bool,
    ) -> Result<ProcessRun> {
        let mut outcome = self.runner.run_with_fallback(
            (test, script),
            Some(&folder.logs_path()),
            check_determinism,
            &mut |reason| {
                let note = output::escape_controls(&format!(
                    "note: falling back to real time, because {reason}"
                ));
                output::eprint_line(&note);
                self.console += &(note + "\n");
            },
        )?;

        if outcome.crash.is_none() && !self.has_checked_lines {
            self.has_checked_lines = true;
            outcome.crash = self.runner.check_line_splitting(test)?;
        }
        Ok(outcome)
    }

    /// Prints the verdict, saves the run's files and returns the exit code.
    fn report_and_save(
        &mut self,
        outcome: &ProcessRun,
        stopwatch: &Stopwatch,
        folder: &RunFolder,
    ) -> Result<u8> {
        let ProcessRun { run, crash, notes, .. } = outcome;
        if self.options.log_net_send {
            for line in run.message_lines() {
                output::eprint_line(output::escape_controls(&line));
            }
        }
        for note in notes {
            self.eprint(&format!("note: {note}"));
        }

        let clock = self.clock_summary(outcome, stopwatch);
        let path = folder.path();
        let mut report = json!({
            "workload": run.test.workload.name(),
            "seed": run.script.seed,
            "clock": if self.runner.clock == Clock::Real { "real" } else { "virtual" },
            "folder": path.to_string_lossy(),
            "notes": notes,
            "crash": crash,
        });

        let raft_text = self.describe_raft_failure(run, &mut report);
        if let Some(crash) = crash {
            // A broken rule of Raft may be the cause of the crash.
            if !raft_text.is_empty() {
                self.eprint(&raft_text.join("\n"));
            }
            self.reports.push(report);
            self.eprint(&format!("error: {crash}\n{clock}\nLogs and history: {}", path.display()));
            return folder.save(run, None, &self.console).map(|()| EXIT_CRASH);
        }

        let judge_stopwatch = Stopwatch::start();
        let verdict = run.judge();
        let timing_line = format!(
            "Judged in {:.2} s. Results: {}",
            judge_stopwatch.elapsed().as_secs_f64(),
            path.display()
        );

        let [lenient, strict] =
            [Rules::Maelstrom, Rules::Strict].map(|rules| verdict.describe(rules));
        let holds = |rules| verdict.failure_reason(rules).map_or(Holds::Yes, |reason| reason.holds);
        for (name, rules) in [("maelstrom", Rules::Maelstrom), ("strict", Rules::Strict)] {
            report[name] = json!({"holds": holds(rules), "sentence": verdict.describe(rules)});
        }
        report["hints"] = json!(verdict.hints);
        // The facts are sentences with the run's counts and latencies.
        report["facts"] = json!(verdict.facts);
        self.reports.push(report);

        let verdicts_differ = holds(Rules::Maelstrom) != holds(Rules::Strict);
        let lines = match (verdicts_differ, self.rules) {
            (true, Rules::Strict) => {
                vec![strict, format!("By Maelstrom's rules, {}", uncapitalised(&lenient))]
            }
            (true, _) => vec![lenient, format!("Strictly, {}", uncapitalised(&strict))],
            (false, rules) => vec![verdict.describe(rules)],
        };
        self.print(
            &[
                lines,
                raft_text,
                verdict.hints.clone(),
                verdict.facts.clone(),
                vec![clock, timing_line],
            ]
            .concat()
            .join("\n"),
        )?;

        let reason =
            verdict.failure_reason(if verdicts_differ { Rules::Strict } else { self.rules });
        folder.save(run, Some((&verdict, reason)), &std::mem::take(&mut self.console))?;
        Ok(match holds(self.rules) {
            Holds::Yes => EXIT_VALID,
            Holds::No => EXIT_INVALID,
            Holds::Unknown => EXIT_UNKNOWN,
        })
    }

    /// Returns the paragraphs about the rule of Raft that the nodes' reported states have broken, if
    /// there is one, and adds the link to its last changes to the JSON `report`.
    fn describe_raft_failure(&self, run: &Run, report: &mut Value) -> Vec<String> {
        let Some((_, failure)) = &run.raft_failure else { return Vec::new() };
        if failure.rule == Rule::ValidCode {
            return Vec::new();
        }

        let (file, site) = (SourceFile::default(), self.options.site.as_deref());
        let mut paragraphs = vec![format!("\n{}", failure_text::describe(failure, &file))];
        if let Some(fragment) = link::fragment(failure, &file) {
            paragraphs.push(link::describe(site, &fragment) + "\n");
            report["link"] = json!(link::address(site, &fragment));
        }
        paragraphs
    }

    fn clock_summary(&self, outcome: &ProcessRun, stopwatch: &Stopwatch) -> String {
        let seed = outcome.run.script.seed;
        let simulated = outcome.run.ended_at.as_secs_f64();
        let real = stopwatch.elapsed().as_secs_f64();
        let virtual_time =
            format!("Virtual time, seed {seed}: {simulated:.1} s, after {real:.1} s of real time.");
        match &outcome.divergence {
            _ if self.runner.clock == Clock::Real => {
                format!("Real time, seed {seed}: the run cannot be repeated exactly.")
            }
            Some(divergence) => format!("{virtual_time} The run cannot be repeated: {divergence}"),
            None => virtual_time,
        }
    }

    fn print(&mut self, lines: &str) -> Result<()> {
        if self.options.json {
            self.eprint(lines);
            return Ok(());
        }
        let text = output::escape_controls(lines) + "\n";
        self.console += &text;
        output::print_escaped(&text)
    }

    fn eprint(&mut self, lines: &str) {
        let text = output::escape_controls(lines);
        output::eprint_line(&text);
        self.console += &(text + "\n");
    }
}

/// Lowercases the first character of `sentence`, which must be ASCII.
fn uncapitalised(sentence: &str) -> String {
    sentence[..1].to_ascii_lowercase() + &sentence[1..]
}
