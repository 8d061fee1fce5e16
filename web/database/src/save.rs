//! One run as a new database.

use crate::sqlite::{Value, Writer};
use switchyard::clock::Time;
use switchyard::export::database::{APPLICATION, Batch, Cell, End, MIGRATIONS, Origin, Recorder, Table};
use switchyard::export::document::{Document, MadeBy};
use switchyard::export::{Report, summary};
use switchyard::scenario::{Problem, RunConfig};
use switchyard::trace::Fingerprint;
use switchyard::world::World;

/// Steps between two looks at names: fewer than the world keeps them for.
const STEPS: u64 = 1_000;
/// The most memory that the rows may take: those of about 400,000 tasks.
const BYTES_MAX: usize = 140_000_000;

/// Why a run makes no file.
#[derive(Debug)]
pub enum SaveFailure {
    /// The scenario does not run.
    Scenario(Problem),
    /// Its rows are too many to be held in memory at once.
    TooLong,
}

/// The file that `switchyard run SOURCE --store` makes. A run that is not over at `at` is kept as stopped there.
///
/// # Errors
/// See [`SaveFailure`].
pub fn save(source: &str, config: &RunConfig, at: Time) -> Result<Vec<u8>, SaveFailure> {
    let scenario = &config.scenario;
    let mut world = World::from_config(config).map_err(SaveFailure::Scenario)?;
    // A run that is over has its own end, which `at` may have passed: its figures are over its length.
    let mut ahead = world.clone();
    ahead.run(at, &mut ());
    ahead.check_scripts().map_err(SaveFailure::Scenario)?;
    let is_early = !ahead.is_over();
    drop(ahead);

    let origin = Origin { source, overrides: &[], scenario, all_events: false };
    let mut fingerprint = Fingerprint::default();
    let mut recorder = Recorder::new(&origin);
    let mut has_arrived = false;
    while !has_arrived {
        has_arrived =
            world.run_some(if is_early { at } else { Time::NEVER }, STEPS, &mut fingerprint.before(&mut recorder));
        recorder.gather(&world);
        if recorder.batch.bytes() > BYTES_MAX {
            return Err(SaveFailure::TooLong);
        }
    }
    let view = world.view();
    let report = Report::new(scenario, &view, &world, fingerprint);
    let made_by = MadeBy::new(source, Vec::new(), Some(scenario));
    let progress = world.progress();
    let text = format!("{}{}\n", summary::with_progress(scenario, &view, &report, &progress), made_by.line(source));
    let notes = world.notes_after(config.notes());
    let json = Document::new(&report, &view, &made_by, is_early).with_progress(&progress).with_notes(&notes).text();
    let end = End { report: &report, text, json, is_early };
    let reached = recorder.finish(&world, fingerprint, &end);
    file(&[&origin.batch_with(&config.additions, &reached), &recorder.batch]).ok_or(SaveFailure::TooLong)
}

/// The schema, with these batches as the rows of run 1.
fn file(batches: &[&Batch]) -> Option<Vec<u8>> {
    // A second step would change tables, and there is no SQL here to take it.
    let [schema] = MIGRATIONS;
    let mut writer = Writer::default();
    for sql in schema.split_inclusive(";\n").filter_map(|text| text[text.find("CREATE ")?..].strip_suffix(";\n")) {
        let name = sql.split_whitespace().nth(2)?;
        let table = Table::all().find(|table| table.name() == name);
        let mut rows = table.map(|table| rows(batches, table)).unwrap_or_default();
        match name {
            _ if sql.starts_with("CREATE VIEW") => writer.view(name, sql),
            "runs" => {
                // `run` is the rowid there.
                rows.first_mut()?[0] = Value::Null;
                writer.table(name, sql, &[], &rows);
            }
            "documents" => writer.table(name, sql, &[&[0, 1]], &rows),
            "sweeps" => writer.table(name, sql, &[&[1]], &rows),
            _ => {
                let (key, _) = sql.split_once("PRIMARY KEY")?.1.split_once(')')?;
                writer.table_without_rowid(name, sql, key.split(',').count(), rows);
            }
        }
    }
    writer.finish((APPLICATION, MIGRATIONS.len() as i32))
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
            rows.push([Value::Integer(1)].into_iter().chain(cells.by_ref().take(table.width())).collect());
        }
    }
    rows
}
