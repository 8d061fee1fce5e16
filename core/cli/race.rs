//! `switchyard race`: runs the same tasks under several settings ("lanes") and compares them,
//! optionally at increasing load.

use super::input::{self, Overrides};
use super::provenance::Provenance;
use super::{backlog, memory, notes, output, progress, scripts};
use anyhow::{Context as _, Result};
use clap::error::ErrorKind;
use clap::{Args, ValueEnum};
use std::io::Write;
use std::path::PathBuf;
use std::process::ExitCode;
use switchyard_api::export::race_report::{RaceFormat, RaceReport, RaceResults};
use switchyard_api::race::{self, Axis, ComparedMetric, Goals, Race, RaceError, Setting, Sweep};
use switchyard_api::scenario::Scenario;
use switchyard_api::scenario::model::Model;

#[derive(Args)]
pub struct Options {
    /// A file (scenario, SWF, CSV, WfCommons, DOT, Compose, Kubernetes), `-` for standard input,
    /// the name of a built-in scenario, or a shared link
    scenario: String,
    /// The policies to compare, such as queue=fcfs,sjf,mine.rhai. Each gets a lane, which is one
    /// column of the result. If the flag is repeated, each combination gets a lane. There are at
    /// most 6 lanes [default: the lanes of a shared race, the scenario's `lanes`, or the protocols
    /// under its `compare`]
    #[arg(long = "policy", value_name = "PATH=VALUES", value_parser = race::parse_axis)]
    axes: Vec<Axis>,
    /// Add one lane, such as queue=sjf,balance=geo, or as-is for the unchanged scenario. Repeatable
    #[arg(long = "lane", value_name = "PATH=VALUE,...", value_parser = race::parse_setting)]
    lanes: Vec<Setting>,
    /// Repeat the race at several loads, where 1 is full capacity: a range (0.1..0.95), a range
    /// with a number of loads (0.1..0.95/10), or a list (0.5,0.8). The scenario must have random
    /// arrivals
    #[arg(long = "load", visible_alias = "sweep", value_name = "LOADS", value_parser = parse_loads)]
    sweep: Option<Loads>,
    /// The number of seeds, 1 to 1000, starting at the scenario's. Metrics are means over them
    /// [default: 1; 5 with --load]
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..=1_000))]
    seeds: Option<u32>,
    /// Also show the median, p99 and maximum of each metric over the seeds
    #[arg(long, requires = "seeds", conflicts_with = "sweep")]
    percentiles: bool,
    /// Also compare this metric from `switchyard list metric`, such as layers.db.latency.p99.
    /// Repeatable
    #[arg(long = "metric", value_name = "NAME", conflicts_with = "sweep")]
    metrics: Vec<String>,
    #[command(flatten)]
    overrides: Overrides,
    // The flags that say how to read the columns of an imported table.
    #[command(flatten)]
    columns: input::Columns,
    /// The output format
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
    /// Write to this file [default: standard output]
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
}

#[derive(Clone)]
struct Loads(Vec<f64>);

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    /// A table
    Text,
    /// A row for each lane, and for each load
    Csv,
    /// All results as one JSON document
    Json,
}

impl From<Format> for RaceFormat {
    fn from(format: Format) -> Self {
        match format {
            Format::Text => Self::Text,
            Format::Csv => Self::Csv,
            Format::Json => Self::Json,
        }
    }
}

fn parse_loads(text: &str) -> Result<Loads, String> {
    match text.split_once('=') {
        Some((name, values)) if name.trim() == "rho" => Ok(Loads(race::parse_loads(values)?)),
        None => Ok(Loads(race::parse_loads(text)?)),
        _ => Err("expected rho and its loads, such as rho=0.1..0.95".to_owned()),
    }
}

/// The default number of seeds with `--load`.
const DEFAULT_LOAD_SWEEP_SEEDS: u32 = 5;
/// The number of steps in the progress bar.
const PROGRESS_STEPS: u64 = 1_000;

pub fn race(options: &Options) -> Result<ExitCode> {
    let runs =
        if options.sweep.is_some() { usize::MAX } else { options.seeds.unwrap_or(1) as usize };
    memory::raise_limit_for_threads(super::available_cores().min(runs));

    let mut settings = options.settings().map_err(anyhow::Error::msg)?;
    let overrides = options.overrides.pairs();
    let mut loaded =
        options.columns.load_scenario_to_vary(&options.scenario, &overrides, &mut settings)?;
    let scenario = &loaded.scenario;
    let model = Model::new(scenario);
    let name = || input::display_name(&options.scenario);

    // Read script files only for lanes from the user's flags. The lanes of a link or a scenario are
    // untrusted.
    for setting in &mut settings {
        scripts::inline_script_files(setting, input::read_text_any_encoding)?;
    }
    if settings.is_empty() {
        settings = loaded.lanes;
    }
    if settings.is_empty() {
        let lane = |(index, text): (usize, &String)| {
            race::parse_setting(text)
                .map_err(|message| anyhow::anyhow!("{}: lanes.{index}: {message}", name()))
        };
        settings = scenario.lanes.iter().enumerate().map(lane).collect::<Result<_>>()?;
    }
    if settings.is_empty() {
        settings = race::settings_from_protocols(scenario);
    }
    if settings.is_empty() {
        let message = "no lanes: expected --policy, --lane, or a link that was shared as a race";
        super::exit_with_usage("race", ErrorKind::MissingRequiredArgument, message);
    }

    let metrics =
        options.added_metrics(scenario).map_err(anyhow::Error::msg).context("--metric")?;
    // Each output records the input and flags that produced it.
    let provenance = Provenance::new(&options.scenario, &options.overrides, Some(&model))
        .with_columns(&options.columns);
    let lanes = race::lanes(scenario, &settings).with_context(name)?;

    // Notes are warnings for the user, such as about a script that no lane uses.
    let scenarios = lanes.iter().map(|lane| &lane.scenario);
    loaded.notes.extend(scripts::unused_script_notes(&options.overrides.scripts, scenarios));
    if options.sweep.is_some() {
        let scenarios = lanes.iter().map(|lane| &lane.scenario);
        loaded.notes.extend(scripts::suppressed_output_note(scenarios));
    }
    let notes = notes::report_lane_notes(
        &loaded.notes,
        &options.overrides.pairs(),
        lanes.iter().map(|lane| (&lane.setting, &lane.scenario)),
    );

    let results = match &options.sweep {
        None => {
            if backlog::check_offered_load(&model).is_err() {
                // The base scenario is overloaded, but each lane's policies may still shed the
                // load.
                for lane in &lanes {
                    backlog::check_offered_load(&Model::new(&lane.scenario)).with_context(name)?;
                }
            }
            scripts::show_output_of_lanes(&lanes).with_context(name)?;
            drop(lanes); // Frees memory: each lane holds a copy of the tasks.
            let race = Race::from_config(scenario, &settings, options.seeds.unwrap_or(1))
                .with_context(name)?;
            let goals = Goals::new(scenario);
            let table = with_progress(|on_progress| {
                race::run_for_report(race, &metrics, &goals, options.percentiles, on_progress)
            });
            RaceResults::Table(table.with_context(name)?)
        }
        Some(Loads(loads)) => {
            drop(lanes);
            let seeds = options.seeds.unwrap_or(DEFAULT_LOAD_SWEEP_SEEDS);
            let sweep = Sweep::new(scenario, &settings, loads.clone(), seeds).with_context(name)?;
            let curves = with_progress(|on_progress| sweep.run_to_end(on_progress));
            RaceResults::Curves(curves.with_context(name)?)
        }
    };

    let footer = provenance.to_string();
    let report =
        RaceReport { scenario, results, notes: &notes, made_by: &provenance.full, footer: &footer };
    let mut out = output::open(options.output.as_deref())?;
    report.write(options.format.into(), &mut out)?;
    out.flush()?;
    Ok(ExitCode::SUCCESS)
}

/// Runs `work` with a progress bar. `work` receives a callback for reporting the completed
/// fraction.
fn with_progress<T>(
    work: impl FnOnce(&(dyn Fn(f64) + Sync)) -> Result<T, RaceError>,
) -> Result<T, RaceError> {
    let bar = progress::bar(PROGRESS_STEPS);
    let result = work(&|fraction| {
        progress::update(&bar, (fraction * PROGRESS_STEPS as f64) as u64, String::new)
    });
    bar.finish_and_clear();
    result
}

impl Options {
    /// Returns the metrics of `--metric`, without repeats.
    fn added_metrics(&self, scenario: &Scenario) -> Result<Vec<ComparedMetric>, String> {
        let mut added = Vec::new();
        for (index, name) in self.metrics.iter().enumerate() {
            let metric = ComparedMetric::parse(name, scenario)?;
            if !self.metrics[..index].contains(name) {
                added.push(metric);
            }
        }
        Ok(added)
    }

    /// Returns the lanes from the flags: every combination of the `--policy` values, followed by
    /// each `--lane`.
    fn settings(&self) -> Result<Vec<Setting>, String> {
        let mut settings =
            if self.axes.is_empty() { Vec::new() } else { race::combine_axes(&self.axes)? };
        settings.extend(self.lanes.iter().cloned());
        Ok(settings)
    }
}
