//! `switchyard explore`: model checking of a small configuration.

use super::{
    Source, adapt_help_for_experiments, print_json_or_lines, reserve_threads, save_if_requested,
};
use crate::wall_clock::Stopwatch;
use crate::{EXIT_NEGATIVE_VERDICT, EXIT_UNKNOWN, progress};
use anyhow::{Error, Result, ensure};
use clap::Args;
use std::num::NonZero;
use std::path::PathBuf;
use std::process::ExitCode;
use switchyard_api::internal::{Column, TextTable};
use switchyard_laboratory::{Exploration, Progress, PropertyOutcome, SearchLimits};

const INPUT_HELP: &str = "An experiment with a `model` or a `schedule`: a file, `-` for standard input, a link, or a name from \
    `switchyard list experiment`";

#[derive(Args)]
#[command(mut_args = |arg| adapt_help_for_experiments(arg, INPUT_HELP), mut_arg("until", |arg| arg.hide(true)))]
pub struct Explore {
    #[command(flatten)]
    source: Source,
    /// Play the steps of the experiment's `schedule` first, and search from there, for example
    /// after a first election
    #[arg(long)]
    after_steps: bool,
    /// The maximum depth, in steps from the initial state [default: no limit]
    #[arg(long)]
    depth: Option<u32>,
    /// The maximum number of distinct states to visit
    #[arg(long, default_value_t = SearchLimits::default().states)]
    states: u64,
    /// The number of threads; the result does not depend on it [default: 1 per core]
    #[arg(long)]
    threads: Option<NonZero<usize>>,
    /// Write the shortest counterexample to this file, as a scenario
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

impl Explore {
    pub fn run(&self) -> Result<ExitCode> {
        let experiment = self.source.open()?;
        let experiment = if self.after_steps { experiment.after_steps() } else { experiment };
        ensure!(
            experiment.about().explorable,
            "only an experiment with a model or a schedule can be explored, such as two-phase-commit or \
             raft-two-campaigns: to search the runs of a scenario or a store, use switchyard hunt"
        );

        let limits = SearchLimits {
            depth: self.depth,
            states: self.states,
            threads: reserve_threads(self.threads),
        };
        let spinner = progress::spinner();
        let stopwatch = Stopwatch::start();
        let mut show_progress = |Progress { states, depth, .. }| {
            progress::update(&spinner, states, || format!("depth {depth}, {states} states"));
            true
        };
        let exploration = experiment.explore(&limits, &mut show_progress).map_err(Error::msg)?;
        spinner.finish_and_clear();

        let refuted =
            || exploration.properties.iter().filter(|outcome| outcome.holds == Some(false));
        // A refuted property's `text` is its shortest counterexample, as a scenario.
        if let Some(counterexample) = refuted().find_map(|outcome| outcome.text.as_deref()) {
            save_if_requested(self.output.as_deref(), counterexample)?;
        }
        print_json_or_lines(self.json, &exploration, || {
            let Exploration { states, transitions, depth, .. } = exploration;
            let seconds = stopwatch.elapsed().as_secs_f64();
            let coverage = if exploration.complete { "all" } else { "only the first" };
            let summary = format!(
                "Checked {coverage} {states} states ({transitions} transitions, depth {depth}) in {seconds:.2} s."
            );
            let rows = exploration.properties.iter().map(outcome_row).collect();
            let table = TextTable::uniform(Column::left(12), rows).to_string();
            [summary].into_iter().chain(table.lines().map(str::to_owned)).collect()
        })?;

        Ok(if refuted().next().is_some() {
            ExitCode::from(EXIT_NEGATIVE_VERDICT)
        } else if exploration.properties.iter().any(|outcome| outcome.holds.is_none()) {
            ExitCode::from(EXIT_UNKNOWN)
        } else {
            ExitCode::SUCCESS
        })
    }
}

fn outcome_row(
    PropertyOutcome { name, expect, holds, steps, text }: &PropertyOutcome,
) -> Vec<String> {
    let sign = holds.map_or('?', |holds| if holds { '✓' } else { '✗' });
    let path = match (holds, text) {
        (Some(false), Some(_)) => format!(": violated after {steps} steps"),
        (_, Some(_)) => format!(": after {steps} steps"),
        (_, None) => String::new(),
    };
    vec![format!("{sign} {expect}"), format!("{}{path}", name.en)]
}
