//! `switchyard hunt`: a parallel search over seeds for a run that meets a condition.

use super::{
    Source, condition_or_default, print_json_or_lines, reserve_threads, save_if_requested,
};
use crate::wall_clock::Stopwatch;
use crate::{EXIT_NEGATIVE_VERDICT, output, progress};
use anyhow::{Error, Result};
use clap::Args;
use std::num::NonZero;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use switchyard_api::clock::Duration;
use switchyard_laboratory::{Counterexample, LabInput};

/// The number of seeds that a thread claims at a time.
const SEEDS_PER_BATCH: u64 = 16;

/// The number of seeds tried if no limit is passed.
const DEFAULT_SEED_COUNT: u64 = 100_000;

#[derive(Args)]
pub struct Hunt {
    #[command(flatten)]
    source: Source,
    /// The condition to search for, such as 'two leaders in one term' or 'a read was stale'
    /// [default: 'a property is violated', or 'p99 above 2 s' in a scenario without control nodes]
    condition: Option<String>,
    /// The maximum number of seeds to try [default: 100000; no limit with --time-limit]
    #[arg(long)]
    seeds: Option<u64>,
    /// Start no new seed after this much real time, such as 60s or 5m [default: no limit]
    #[arg(long, value_name = "TIME", aliases = ["time", "timeout", "max-time", "seconds"], value_parser = parse_duration)]
    time_limit: Option<Duration>,
    /// Keep the protocol's parameters fixed. By default, later seeds vary those that are not set
    #[arg(long)]
    as_given: bool,
    /// The number of threads; the result does not depend on it [default: 1 per core]
    #[arg(long)]
    threads: Option<NonZero<usize>>,
    /// Write the shortened run to this file, as a scenario
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

fn parse_duration(text: &str) -> Result<Duration, String> {
    text.parse::<Duration>().map_err(|error| error.to_string())
}

impl Hunt {
    pub fn run(&self) -> Result<ExitCode> {
        // The system to search, as read by the laboratory (the testing tools).
        let lab_input = self.source.open()?;
        let lab_input = if self.as_given { lab_input.with_fixed_parameters() } else { lab_input };
        let condition = condition_or_default(self.condition.as_deref(), &lab_input);

        let stopwatch = Stopwatch::start();
        let (counterexample, tried) =
            self.search(&lab_input, &condition, &stopwatch).map_err(Error::msg)?;
        let seconds = stopwatch.elapsed().as_secs_f64();

        let Some(found) = &counterexample else {
            let limit = if tried < self.seed_limit() { ", time limit reached" } else { "" };
            let summary = format!(
                "Not found in {tried} seeds, {seconds:.2} s{limit}. No run met the condition {condition:?}."
            );
            if self.json {
                output::print_note(&summary);
            }
            print_json_or_lines(self.json, &counterexample, || {
                [summary]
                    .into_iter()
                    .chain(lab_input.search_caveats().into_iter().map(|blind_spot| blind_spot.en))
                    .collect()
            })?;
            return Ok(ExitCode::SUCCESS);
        };

        save_if_requested(self.output.as_deref(), &found.text)?;
        print_json_or_lines(self.json, &counterexample, || {
            let Counterexample { seed, steps_before, steps, link, .. } = found;
            let summary = format!(
                "Found with seed {seed} in {seconds:.2} s, and shrunk from {steps_before} steps to {steps}."
            );
            // The storyboard narrates the run in sentences. `en` is their English text.
            let step_lines = found.storyboard.iter().map(|sentence| format!("  {}", sentence.en));
            // The link opens in one of the site's two applications.
            let page = if found.on_playground { "play" } else { "lab" };
            [summary, String::new()]
                .into_iter()
                .chain(step_lines)
                .chain([String::new(), format!("{page}/#{link}")])
                .collect()
        })?;
        Ok(ExitCode::from(EXIT_NEGATIVE_VERDICT))
    }

    fn seed_limit(&self) -> u64 {
        self.seeds.unwrap_or(if self.time_limit.is_some() {
            u64::MAX / 2
        } else {
            DEFAULT_SEED_COUNT
        })
    }

    /// Returns the counterexample with the lowest seed, if any, and the number of seeds tried.
    /// Until the time limit is reached, a thread skips only seeds above a known counterexample.
    fn search(
        &self,
        lab_input: &LabInput,
        condition: &str,
        stopwatch: &Stopwatch,
    ) -> Result<(Option<Counterexample>, u64), String> {
        let next_seed = AtomicU64::new(0);
        let seed_bound = AtomicU64::new(self.seed_limit());
        let tried = AtomicU64::new(0);
        let bar = if self.time_limit.is_some() {
            progress::spinner()
        } else {
            progress::bar(self.seed_limit())
        };

        let has_time =
            || self.time_limit.is_none_or(|limit| stopwatch.elapsed().as_micros() < limit.0.into());
        let search_batches = || loop {
            let first = next_seed.fetch_add(SEEDS_PER_BATCH, Relaxed);
            progress::update(&bar, first, || format!("seed {first}"));
            let seeds = first..first.saturating_add(SEEDS_PER_BATCH).min(self.seed_limit());
            let mut batch_size = seeds.end.saturating_sub(first);
            let mut should_continue = |count| {
                batch_size = if has_time() { batch_size } else { batch_size.min(count) };
                count < batch_size && first + count < seed_bound.load(Relaxed)
            };
            if let Some(counterexample) = lab_input.hunt(condition, seeds, &mut should_continue)? {
                seed_bound.fetch_min(counterexample.seed, Relaxed);
                return Ok(Some(counterexample));
            }

            tried.fetch_add(batch_size, Relaxed);
            if first.saturating_add(SEEDS_PER_BATCH) >= seed_bound.load(Relaxed) || !has_time() {
                return Ok(None);
            }
        };

        let results: Result<Vec<_>, String> = std::thread::scope(|scope| {
            let handles: Vec<_> =
                (0..reserve_threads(self.threads)).map(|_| scope.spawn(search_batches)).collect();
            handles
                .into_iter()
                .map(|handle| {
                    handle.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
                })
                .collect()
        });
        bar.finish_and_clear();

        Ok((
            results?.into_iter().flatten().min_by_key(|counterexample| counterexample.seed),
            tried.into_inner(),
        ))
    }
}
