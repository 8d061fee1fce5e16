//! `switchyard show`: lists the runs and sweeps in a database, or shows or deletes one of them.

use super::rows::RowOwner;
use crate::{input, output, sweep};
use anyhow::{Context as _, Result, bail, ensure};
use clap::{ArgGroup, Args, ValueEnum};
use rusqlite::{Connection, OptionalExtension as _, params};
use serde::Serialize;
use std::path::PathBuf;
use std::process::ExitCode;
use switchyard_api::clock::Time;

#[derive(Args)]
#[command(group = ArgGroup::new("one").args(["run", "sweep"]))]
pub struct Options {
    /// A database that `run --store` or `sweep` wrote
    database: PathBuf,
    /// The number of the run to show [default: list all runs and sweeps]
    run: Option<u32>,
    /// Show the result of the sweep with this number
    #[arg(long)]
    sweep: Option<u32>,
    /// With --sweep: also show the median, p99 and maximum of each metric over the seeds
    #[arg(long, requires = "sweep", conflicts_with_all = ["run", "delete"])]
    percentiles: bool,
    /// Delete that run or sweep with all its rows. On a terminal, this asks first
    #[arg(long, requires = "one", conflicts_with_all = ["format", "output"])]
    delete: bool,
    /// With --delete: do not ask
    #[arg(short, long, requires = "delete")]
    yes: bool,
    /// With --delete: say what would be deleted, and keep it
    #[arg(long, requires = "delete")]
    dry_run: bool,
    /// The output format
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
    /// Write to this file [default: standard output]
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum Format {
    /// The list, or a run's summary
    Text,
    /// The same as JSON
    Json,
    /// A run's scenario with its overrides, which `switchyard run -` and the playground read
    Scenario,
}

#[derive(Serialize)]
struct StoredRun {
    /// The run's number in the database.
    run: i64,
    title: String,
    seed: String,
    version: String,
    /// `unfinished`, `stopped` or `finished`.
    state: String,
    /// The simulated time that the run reached.
    reached: Time,
    events: i64,
    tasks: i64,
    /// The hash of the run's events.
    fingerprint: String,
    /// Whether the scenario's expectations were met, or `None` if the run did not finish.
    claims_met: Option<bool>,
}

pub fn show(options: &Options) -> Result<ExitCode> {
    let mut db = super::open(&options.database)?;
    let text = if options.delete { options.delete(&mut db) } else { options.text(&db) };
    let text = text.with_context(|| options.database.display().to_string())?;
    output::write(options.output.as_deref(), &output::escape_controls(&text))?;
    Ok(ExitCode::SUCCESS)
}

impl Options {
    fn delete(&self, db: &mut Connection) -> Result<String> {
        let selected = self
            .run
            .map(|run| (RowOwner::Run, run))
            .or(self.sweep.map(|sweep| (RowOwner::Sweep, sweep)));
        let (owner, number) = selected.context("expected the number of a run or a sweep")?;
        let name = format!("{} {number}", owner.key_column());
        let rows = owner.row_count(db, number)?;
        ensure!(rows > 0, "there is no {name}");
        if self.dry_run {
            return Ok(format!("would delete {name} with its {rows} rows\n"));
        }
        ensure!(
            self.yes || input::confirm(&format!("Delete {name} with its {rows} rows?")),
            "{name} is kept"
        );
        owner.delete(db, number)?;
        Ok(format!("deleted {name}\n"))
    }

    fn text(&self, db: &Connection) -> Result<String> {
        if let Some(number) = self.sweep
            && self.format != Format::Scenario
        {
            return sweep::stored::format_result(
                db,
                number,
                self.format == Format::Json,
                self.percentiles,
            );
        }

        let runs = read_runs(db, self.run)?;
        let Some(number) = self.run else {
            return match self.format {
                Format::Text => Ok(match sweep::stored::format_sweeps(db)? {
                    sweeps if sweeps.is_empty() => format_runs(&runs),
                    sweeps if runs.is_empty() => sweeps,
                    sweeps => format!("{}\n{sweeps}", format_runs(&runs)),
                }),
                Format::Json => Ok(output::to_escaped_json(
                    &serde_json::json!({"runs": runs, "sweeps": sweep::stored::list(db)?}),
                )? + "\n"),
                Format::Scenario => bail!("--format scenario needs the number of a run"),
            };
        };

        let run = runs.first().with_context(|| format!("there is no run {number}"))?;
        let document = |format: &str| {
            let query = "SELECT content FROM documents WHERE run = ? AND format = ?";
            db.query_row(query, params![number, format], |row| row.get::<_, String>(0)).optional()
        };
        let StoredRun { state, reached, events, tasks, version, .. } = run;
        let header = format!(
            "run {number}, by version {version}: {state} at {reached}, after {events} events, with {tasks} tasks stored"
        );
        match self.format {
            Format::Text => Ok(format!("{header}\n{}", document("text")?.unwrap_or_default())),
            Format::Json => {
                document("json")?.with_context(|| format!("{header}: it has no report"))
            }
            Format::Scenario => {
                document("scenario")?.context("the run's scenario is missing from the database")
            }
        }
    }
}

fn read_runs(db: &Connection, run_filter: Option<u32>) -> rusqlite::Result<Vec<StoredRun>> {
    let mut query = db.prepare(
        "SELECT run, iif(title = '', source, title), seed, version, state, reached_us, events,
           (SELECT count(*) FROM task_rows WHERE run = runs.run), fingerprint, claims_met
         FROM runs WHERE run = coalesce(?, run) ORDER BY run",
    )?;
    let parse_row = |row: &rusqlite::Row| {
        let (run, title, seed, version, state, reached, events, tasks, fingerprint, claims_met) =
            row.try_into()?;
        let reached = Time(i64::unsigned_abs(reached));
        Ok(StoredRun {
            run,
            title,
            seed,
            version,
            state,
            reached,
            events,
            tasks,
            fingerprint,
            claims_met,
        })
    };
    query.query_map([run_filter], parse_row)?.collect()
}

fn format_runs(runs: &[StoredRun]) -> String {
    let line = |run: &StoredRun| {
        let expectations = run.claims_met.map_or("", |met| if met { "met" } else { "unmet" });
        let cells: [&dyn ToString; 8] = [
            &run.run,
            &run.state,
            &run.reached,
            &run.tasks,
            &run.seed,
            &expectations,
            &run.fingerprint,
            &run.title,
        ];
        cells.map(ToString::to_string)
    };
    if runs.is_empty() {
        "no runs\n".to_owned()
    } else {
        output::format_table(
            ["run", "state", "reached", "tasks", "seed", "expectations", "fingerprint", "title"],
            runs.iter().map(line),
        )
    }
}
