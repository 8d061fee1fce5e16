//! `switchyard hunt`: seeds on all cores until a condition holds.

use super::{Source, condition, print, save, threads};
use crate::cli::wall::Stopwatch;
use crate::cli::{NO, progress};
use anyhow::{Error, Result};
use clap::Args;
use std::num::NonZero;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use switchyard::lab::{Catch, Subject};

/// How many seeds a thread takes at a time.
const BATCH: u64 = 16;

const HELP: &str = "\
Examples:
  switchyard hunt raft-commit-old-term
  switchyard hunt dynamo 'not linearizable' -o found.yaml
  switchyard hunt leader-crash 'p99 above 2 s'

Exit codes: 3 a run was found, 0 none was, 1 a bad file or condition, 2 a bad call.";

#[derive(Args)]
#[command(after_help = HELP)]
pub struct Hunt {
    #[command(flatten)]
    source: Source,
    /// What to look for, such as 'two leaders in one term' or 'a read was stale' [default: a promise is broken]
    condition: Option<String>,
    /// How many seeds are tried at most
    #[arg(long, default_value_t = 100_000)]
    seeds: u64,
    /// How many threads search; the result is the same [default: one a core]
    #[arg(long)]
    threads: Option<NonZero<usize>>,
    /// Where the shrunk scenario goes
    #[arg(short, long)]
    output: Option<PathBuf>,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

impl Hunt {
    pub fn run(&self) -> Result<ExitCode> {
        let subject = self.source.open()?;
        let condition = condition(self.condition.as_deref(), &subject);
        let began = Stopwatch::start();
        let catch = self.search(&subject, &condition).map_err(Error::msg)?;
        let seconds = began.elapsed().as_secs_f64();
        let Some(found) = &catch else {
            print(self.json, &catch, || {
                vec![format!("Not found in {} seeds, {seconds:.2} s: {condition}.", self.seeds)]
            })?;
            return Ok(ExitCode::SUCCESS);
        };
        save(self.output.as_deref(), &found.text)?;
        print(self.json, &catch, || {
            let Catch { seed, steps_before, steps, link, .. } = found;
            let head =
                format!("Found with seed {seed} in {seconds:.2} s, and shrunk from {steps_before} steps to {steps}.");
            let story = found.storyboard.iter().map(|sentence| format!("  {}", sentence.en));
            let page = if found.on_playground { "play" } else { "lab" };
            [head, String::new()].into_iter().chain(story).chain([String::new(), format!("{page}/#{link}")]).collect()
        })?;
        Ok(ExitCode::from(NO))
    }

    /// The catch of the lowest seed: a thread gives up only seeds above one that has caught.
    fn search(&self, subject: &Subject, condition: &str) -> Result<Option<Catch>, String> {
        let (next, lowest) = (AtomicU64::new(0), AtomicU64::new(self.seeds));
        let bar = progress::bar(self.seeds);
        let work = || loop {
            let first = next.fetch_add(BATCH, Relaxed);
            progress::show(&bar, first, String::new);
            let seeds = first..first.saturating_add(BATCH).min(self.seeds);
            match subject.hunt(condition, seeds, &mut |tried| first + tried < lowest.load(Relaxed))? {
                Some(catch) => {
                    lowest.fetch_min(catch.seed, Relaxed);
                    return Ok(Some(catch));
                }
                None if first.saturating_add(BATCH) >= lowest.load(Relaxed) => return Ok(None),
                None => {}
            }
        };
        let caught: Result<Vec<_>, String> = std::thread::scope(|scope| {
            let running: Vec<_> = (0..threads(self.threads)).map(|_| scope.spawn(work)).collect();
            running.into_iter().map(|it| it.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))).collect()
        });
        bar.finish_and_clear();
        Ok(caught?.into_iter().flatten().min_by_key(|catch| catch.seed))
    }
}
