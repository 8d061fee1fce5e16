//! `switchyard test`: a program as the nodes of a distributed system, under the workloads of Maelstrom and with its exit codes.
//!
//! The host is [`switchyard::lab::workbench`]. This module adds what that must not know: processes, files and the wall clock.

mod log;
mod process;
mod preload;
mod program;
mod contention;
mod progress;
mod cluster;
mod bench;
mod options;
mod store;
mod grade;

pub use grade::{Grade, grade};
pub use options::Options;

use super::wall_clock::Stopwatch;
use super::{input, output};
use anyhow::{Context as _, Error, Result};
use bench::{ProcessRun, ProgramRunner};
use cluster::Clock;
use program::Program;
use progress::Progress;
use serde_json::{Value, json};
use std::path::Path;
use std::process::ExitCode;
use store::RunFolder;
use switchyard::lab::workbench::{Script, Test, Verdict, shrink};
use switchyard_history::Holds;
use switchyard_history::workload::Rules;

/// Maelstrom's exit codes.
const VALID: u8 = 0;
const INVALID: u8 = 1;
const UNKNOWN: u8 = 2;
pub const USAGE: u8 = 254;
const CRASH: u8 = 255;

pub fn test(options: &Options) -> ExitCode {
    let code = match plan(options) {
        Ok((tests, script)) => run(options, &tests, script.as_ref()).map_err(|error| (CRASH, error)),
        Err(error) => Err((USAGE, error)),
    };
    ExitCode::from(code.unwrap_or_else(|(code, error)| {
        output::eprint_line(output::escape_controls(&format!("error: {error:#}")));
        code
    }))
}

/// A script has its own faults, so it needs only 1 of a challenge's tests: that with the thresholds, if it has no faults.
fn plan(options: &Options) -> Result<(Vec<Test>, Option<Script>)> {
    let mut tests = options.tests()?;
    let Some(file) = &options.replay else { return Ok((tests, None)) };
    let script = Script::parse(&input::text(file)?, &tests[0]).map_err(Error::msg).with_context(|| file.clone())?;
    let test = tests.remove(if script.has_faults() { tests.len() - 1 } else { 0 });
    Ok((vec![test], Some(script)))
}

fn run(options: &Options, tests: &[Test], script: Option<&Script>) -> Result<u8> {
    let program = Program::new(&options.bin, &options.arguments)?;
    let folder = RunFolder::create(&options.store, tests[0].workload.name())?;
    let runner = ProgramRunner {
        program,
        clock: options.clock,
        copies_logs: options.log_stderr,
        progress: Some(Progress::start()),
    };
    let rules = if options.strict { Rules::Strict } else { Rules::Maelstrom };
    let mut session = Session { options, runner, rules, console: String::new(), reports: Vec::new() };
    options.misplaced_flag().into_iter().for_each(|note| session.eprint(&format!("note: {note}")));
    if options.clock == Clock::Real {
        output::note(format_args!("running in real time: operations are issued for {}", tests[0].time_limit));
    }
    let code = run_all(&mut session, tests, script, folder)?;
    if options.json {
        output::write(None, &(output::json(&json!({"valid": code == VALID, "runs": session.reports}))? + "\n"))?;
    }
    Ok(code)
}

/// Stops at the first run that is not valid. `folder` is for the first run.
fn run_all(session: &mut Session, tests: &[Test], script: Option<&Script>, folder: RunFolder) -> Result<u8> {
    let options = session.options;
    let mut first = Some(folder);
    let create = || RunFolder::create(&options.store, tests[0].workload.name());
    for (test, offset) in (0..options.test_count.get()).flat_map(|offset| tests.iter().map(move |it| (it, offset))) {
        let folder = first.take().map_or_else(create, Ok)?;
        let seed = options.seed.wrapping_add(offset);
        let code = match (options.hunt, script) {
            (Some(count), _) => session.search_seeds(test, count.get(), &folder)?,
            (None, Some(script)) => session.single(test, script, &folder)?,
            (None, None) => session.single(test, &Script::draw(test, seed), &folder)?,
        };
        if code != VALID {
            return Ok(code);
        }
    }
    session.runner.try_two_lines(&tests[0])?.into_iter().for_each(output::note);
    let is_one_seed = options.hunt.is_none() && script.is_none() && options.test_count.get() == 1;
    if is_one_seed && tests.iter().any(|test| !test.nemeses.is_empty()) {
        output::note("the same seed gives the same faults again: --hunt 20 tries 20 seeds");
    }
    Ok(VALID)
}

/// This command line, with a script in place of its seeds.
fn replay_command(script: &Path) -> String {
    let quoted = |word: String| {
        if word.chars().all(|it| it.is_alphanumeric() || "-_./=,:".contains(it)) && !word.is_empty() {
            word
        } else {
            format!("'{}'", word.replace('\'', r"'\''"))
        }
    };
    let mut words = std::env::args_os().map(|word| word.to_string_lossy().into_owned());
    let mut kept = Vec::new();
    while let Some(word) = words.next().filter(|word| word != "--") {
        match word.as_str() {
            "--hunt" | "--seed" => drop(words.next()),
            _ if word.starts_with("--hunt=") || word.starts_with("--seed=") => {}
            _ => kept.push(word),
        }
    }
    let mut rest = words.peekable();
    kept.extend(["--replay".to_owned(), script.display().to_string()]);
    kept.extend(rest.peek().map(|_| "--".to_owned()));
    kept.into_iter().chain(rest).map(quoted).collect::<Vec<_>>().join(" ")
}

struct Session<'o> {
    options: &'o Options,
    runner: ProgramRunner,
    rules: Rules,
    /// What was printed about the present run.
    console: String,
    /// For `--json`: each run that was kept.
    reports: Vec<Value>,
}

impl Session<'_> {
    fn single(&mut self, test: &Test, script: &Script, folder: &RunFolder) -> Result<u8> {
        let began = Stopwatch::start();
        let played = self.play((test, script), folder, true)?;
        self.conclude(&played, &began, folder)
    }

    /// Without a catch, the last seed is the run that is kept.
    fn search_seeds(&mut self, test: &Test, count: u64, folder: &RunFolder) -> Result<u8> {
        let began = Stopwatch::start();
        let mut tried = 0;
        let (played, verdict) = loop {
            let script = Script::draw(test, self.options.seed.wrapping_add(tried));
            let played = self.play((test, &script), folder, tried == 0)?;
            tried += 1;
            let verdict = played.crash.is_none().then(|| played.run.judge());
            let is_invalid = |verdict: &Verdict| verdict.reason(self.rules).is_some_and(|it| it.holds == Holds::No);
            match verdict {
                Some(verdict) if is_invalid(&verdict) => break (played, verdict),
                Some(_) if tried < count => {}
                Some(_) => {
                    self.print(&format!("No invalid run among {count} seeds. The last one follows."))?;
                    return self.conclude(&played, &began, folder);
                }
                None => return self.conclude(&played, &began, folder),
            }
        };
        let seed = played.run.script.seed;
        let size = played.run.script.size_text();
        self.print(&format!("Found with seed {seed}, which has {size}."))?;
        if self.runner.clock == Clock::Real || played.divergence.is_some() {
            self.print("It is not shrunk, since its runs cannot be repeated.")?;
            return self.conclude(&played, &began, folder);
        }
        let mut trial = |script: &Script| self.runner.run_once(test, script, None).expect("no file is written").run;
        let (small, _) = shrink(played.run, verdict, self.rules, &mut trial);
        let size = small.script.size_text();
        let file = folder.path().join("script.json");
        self.print(&format!("Shrunk to {size}. To run it again: {}", replay_command(&file)))?;
        let played = self.play((test, &small.script), folder, true)?;
        self.conclude(&played, &began, folder)
    }

    fn play(&mut self, run: (&Test, &Script), folder: &RunFolder, twice: bool) -> Result<ProcessRun> {
        self.runner.play(run, Some(&folder.logs_path()), twice, &mut |why| {
            let note = output::escape_controls(&format!("note: falling back to real time, because {why}"));
            output::eprint_line(&note);
            self.console += &(note + "\n");
        })
    }

    /// Tells the verdict, keeps the files, and returns the exit code.
    fn conclude(&mut self, played: &ProcessRun, began: &Stopwatch, folder: &RunFolder) -> Result<u8> {
        let ProcessRun { run, crash, notes, .. } = played;
        if self.options.log_net_send {
            run.message_lines().for_each(|line| output::eprint_line(output::escape_controls(&line)));
        }
        notes.iter().for_each(|note| self.eprint(&format!("note: {note}")));
        let clock = self.clock_summary(played, began);
        let path = folder.path();
        let mut report = json!({
            "workload": run.test.workload.name(),
            "seed": run.script.seed,
            "clock": if self.runner.clock == Clock::Real { "real" } else { "virtual" },
            "folder": path.to_string_lossy(),
            "notes": notes,
            "crash": crash,
        });
        if let Some(crash) = crash {
            self.reports.push(report);
            self.eprint(&format!("error: {crash}\n{clock}\nLogs and history: {}", path.display()));
            return folder.save(run, None, &self.console).map(|()| CRASH);
        }
        let judging = Stopwatch::start();
        let verdict = run.judge();
        let judged = format!("Judged in {:.2} s. Results: {}", judging.elapsed().as_secs_f64(), path.display());
        let [lenient, strict] = [Rules::Maelstrom, Rules::Strict].map(|rules| verdict.sentence(rules));
        let holds = |rules| verdict.reason(rules).map_or(Holds::Yes, |reason| reason.holds);
        for (name, rules) in [("maelstrom", Rules::Maelstrom), ("strict", Rules::Strict)] {
            report[name] = json!({"holds": holds(rules), "sentence": verdict.sentence(rules)});
        }
        report["hints"] = json!(verdict.hints);
        report["facts"] = json!(verdict.facts);
        self.reports.push(report);
        let differ = holds(Rules::Maelstrom) != holds(Rules::Strict);
        let lines = match (differ, self.rules) {
            (true, Rules::Strict) => vec![strict, format!("By Maelstrom's rules, {}", uncapitalised(&lenient))],
            (true, _) => vec![lenient, format!("Strictly, {}", uncapitalised(&strict))],
            (false, rules) => vec![verdict.sentence(rules)],
        };
        self.print(&[lines, verdict.hints.clone(), verdict.facts.clone(), vec![clock, judged]].concat().join("\n"))?;
        let reason = verdict.reason(if differ { Rules::Strict } else { self.rules });
        folder.save(run, Some((&verdict, reason)), &std::mem::take(&mut self.console))?;
        Ok(match holds(self.rules) {
            Holds::Yes => VALID,
            Holds::No => INVALID,
            Holds::Unknown => UNKNOWN,
        })
    }

    fn clock_summary(&self, played: &ProcessRun, began: &Stopwatch) -> String {
        let seed = played.run.script.seed;
        let simulated = played.run.ended_at.as_secs_f64();
        let real = began.elapsed().as_secs_f64();
        let virtual_time = format!("Virtual time, seed {seed}: {simulated:.1} s, after {real:.1} s of real time.");
        match &played.divergence {
            _ if self.runner.clock == Clock::Real => {
                format!("Real time, seed {seed}: the run cannot be repeated exactly.")
            }
            Some(parting) => format!("{virtual_time} The run cannot be repeated: {parting}"),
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
        output::print(&text)
    }

    fn eprint(&mut self, lines: &str) {
        let text = output::escape_controls(lines);
        output::eprint_line(&text);
        self.console += &(text + "\n");
    }
}

/// For a sentence that begins with an ASCII letter.
fn uncapitalised(sentence: &str) -> String {
    sentence[..1].to_ascii_lowercase() + &sentence[1..]
}
