//! `switchyard futures`: finds when an outcome became inevitable, by sampling alternative
//! continuations of a run.

use super::{Source, condition_or_default, print_json_or_lines, save_if_requested};
use anyhow::{Error, Result};
use clap::Args;
use std::path::PathBuf;
use std::process::ExitCode;
use switchyard_api::clock::Time;
use switchyard_api::internal::{Column, TextTable};
use switchyard_diagram::{FailureEstimate, Options, Theme, TimeScale, draw_failure_probability};

#[derive(Args)]
pub struct Futures {
    #[command(flatten)]
    source: Source,
    /// The outcome: a condition that the run meets, such as 'on deadline miss' [default: 'a
    /// property is violated', or 'p99 above 2 s' in a scenario without control nodes]
    condition: Option<String>,
    /// The number of random continuations to run from each moment, 1 to 10000
    #[arg(long, default_value_t = 100, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    samples: u32,
    /// Write the probability curve to this file, as SVG
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

impl Futures {
    pub fn run(&self) -> Result<ExitCode> {
        // The input is a scheduler scenario or a protocol experiment.
        let lab_input = self.source.open()?;
        let condition = condition_or_default(self.condition.as_deref(), &lab_input);
        let (curve, scale) =
            lab_input.estimate_probabilities(&condition, self.samples).map_err(Error::msg)?;
        let picture = draw_failure_probability(
            &curve,
            scale,
            &Options { theme: Theme::Light, ..Options::default() },
        );
        save_if_requested(self.output.as_deref(), &picture.svg)?;
        let format_time = |at: i64| {
            if scale == TimeScale::Steps {
                format!("step {at}")
            } else {
                Time(at as u64).to_string()
            }
        };
        let mut table = TextTable::new(&[Column::right(12), Column::right(6), Column::left(20)]);
        for FailureEstimate { at, hits: futures_with_outcome, samples, causes } in &curve {
            let causes: Vec<_> = causes.iter().map(|cause| cause.en.as_str()).collect();
            // Each block of the bar stands for 5 %.
            let bar = "█".repeat((futures_with_outcome * 20 / samples) as usize);
            let chance = format!("{} %", futures_with_outcome * 100 / samples);
            table.row(&[&format_time(*at), &chance, &bar, &causes.join(" ")]);
        }

        print_json_or_lines(self.json, &curve, || {
            let first_certain =
                curve.iter().rev().take_while(|point| point.hits == point.samples).last();
            let conclusion = first_certain.map(|point| {
                format!(
                    "From {} on, every sampled continuation meets the condition.",
                    format_time(point.at)
                )
            });
            let heading =
                format!("The chance of '{condition}' if the run continues at random from:");
            [heading]
                .into_iter()
                .chain(table.to_string().lines().map(str::to_owned))
                .chain(conclusion)
                .collect()
        })?;
        Ok(ExitCode::SUCCESS)
    }
}
