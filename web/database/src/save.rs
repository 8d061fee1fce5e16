//! Saves one run as a new database.

use crate::sqlite::{Value, Writer};
use switchyard_api::clock::Time;
use switchyard_api::export::database::{
    APPLICATION_ID, Batch, Cell, MIGRATIONS, Recorder, RunInputs, RunResults, Table,
};
use switchyard_api::export::document::{Document, ReportProvenance};
use switchyard_api::export::{Report, summary};
use switchyard_api::scenario::model::Model;
use switchyard_api::scenario::{Problem, Scenario};
use switchyard_api::trace::Fingerprint;
use switchyard_api::world::World;

/// Number of steps between two calls of `Recorder::add_pending_rows`, which must collect names
/// before the simulation discards them.
const STEPS_PER_BATCH: u64 = 1_000;
/// The memory limit for the rows, in bytes, enough for about 400,000 tasks.
const BYTES_MAX: usize = 140_000_000;

/// The reason why a run cannot be saved.
#[derive(Debug)]
pub enum SaveFailure {
    /// The scenario does not run.
    Scenario(Problem),
    /// The run has too many rows to hold in memory.
    TooLong,
}

/// Returns the file that `switchyard run SOURCE --store` would write. A run that is not over at
/// `at` is stored as stopped at that time.
///
/// # Errors
/// See [`SaveFailure`].
pub fn save_run(source: &str, scenario: &Scenario, at: Time) -> Result<Vec<u8>, SaveFailure> {
    let mut world = World::new(scenario).map_err(SaveFailure::Scenario)?;
    // Find out first whether the run ends by `at`. If so, its metrics must cover its actual length
    // instead of the time up to `at`.
    let mut probe = world.clone();
    probe.run(at, &mut ());
    probe.check_scripts().map_err(SaveFailure::Scenario)?;
    let is_stopped_early = !probe.is_over();
    drop(probe);

    let run_inputs = RunInputs { source, overrides: &[], scenario, all_events: false };
    let mut fingerprint = Fingerprint::default();
    let mut recorder = Recorder::new(&run_inputs);
    let mut is_done = false;
    while !is_done {
        is_done = world.run_with_step_limit(
            if is_stopped_early { at } else { Time::NEVER },
            STEPS_PER_BATCH,
            &mut fingerprint.wrap_sink(&mut recorder),
        );
        recorder.add_pending_rows(&world);
        if recorder.batch.size_bytes() > BYTES_MAX {
            return Err(SaveFailure::TooLong);
        }
    }
    let view = world.view();
    let report = Report::new(scenario, &view, &world, fingerprint);
    let model = Model::new(scenario);
    let provenance = ReportProvenance::new(source, Vec::new(), Some(&model));
    let progress = world.progress();
    let layers = world.layers();
    let text = format!(
        "{}{}\n",
        summary::text(&model, &view, &report, &progress, &layers),
        provenance.footer_line(source)
    );
    // Warnings about the scenario, and about scripted steps that could not be taken.
    let notes = world.append_run_notes(scenario.notes());
    let json = Document::new(&report, &view, &provenance, is_stopped_early)
        .with_progress(&progress)
        .with_layers(&layers)
        .with_notes(&notes)
        .to_json();
    let end = RunResults { report: &report, text, json, is_early: is_stopped_early };
    let run_status = recorder.finish(&world, fingerprint, &end);
    build_database(&[&run_inputs.batch(&run_status), &recorder.batch]).ok_or(SaveFailure::TooLong)
}

/// Builds a database with the full schema and with `batches` as the rows of run 1.
fn build_database(batches: &[&Batch]) -> Option<Vec<u8>> {
    // Only one migration is supported, because a second would alter tables and there is no SQL
    // engine here.
    let [schema] = MIGRATIONS;

    let mut writer = Writer::default();
    for sql in schema
        .split_inclusive(";\n")
        .filter_map(|text| text[text.find("CREATE ")?..].strip_suffix(";\n"))
    {
        let name = sql.split_whitespace().nth(2)?;
        let table = Table::all().find(|table| table.name() == name);
        let mut rows = table.map(|table| rows(batches, table)).unwrap_or_default();

        match name {
            _ if sql.starts_with("CREATE VIEW") => writer.add_view(name, sql),
            "runs" => {
                // The `run` column is this table's rowid, so it is stored as NULL.
                rows.first_mut()?[0] = Value::Null;
                writer.add_table(name, sql, &[], &rows);
            }
            // The unique columns are `run` and `format` here, and `key` in `sweeps`.
            "documents" => writer.add_table(name, sql, &[&[0, 1]], &rows),
            "sweeps" => writer.add_table(name, sql, &[&[1]], &rows),
            _ => {
                let (key, _) = sql.split_once("PRIMARY KEY")?.1.split_once(')')?;
                writer.add_table_without_rowid(name, sql, key.split(',').count(), rows);
            }
        }
    }

    writer.finish((APPLICATION_ID, MIGRATIONS.len() as i32))
}

fn rows<'a>(batches: &[&'a Batch], table: Table) -> Vec<Vec<Value<'a>>> {
    let value = |cell| match cell {
        Cell::Null => Value::Null,
        Cell::Integer(number) => Value::Integer(number),
        Cell::Real(number) => Value::Real(number),
        Cell::Text(text) => Value::Text(text),
    };
    let mut rows = Vec::new();
    for batch in batches {
        let mut cells = batch.cells(table).map(value);
        while cells.len() > 0 {
            rows.push(
                [Value::Integer(1)]
                    .into_iter()
                    .chain(cells.by_ref().take(table.column_count()))
                    .collect(),
            );
        }
    }
    rows
}
