//! The runs and sweeps of a database. Tasks, events and the values of single trials are not read.

use crate::sqlite::Value::{self, Integer, Null, Real, Text};
use crate::sqlite::{Damaged, Reader};
use std::collections::BTreeMap;
use switchyard::clock::Time;
use switchyard::export::database::{APPLICATION, Design, MIGRATIONS, Table};
use switchyard::race::Estimate;
use switchyard::scenario::from_text;

/// How many runs are listed, and how many sweeps.
const LISTED_MAX: usize = 200;

/// Why a file has no contents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadFailure {
    /// It has no tables. They may be in its write-ahead log.
    Empty,
    /// It is the database of another program.
    Foreign,
    /// Its format has this version, which is above [`Contents::VERSION`].
    Newer(i32),
    /// It is cut short, or its pages or rows are not as the format has them.
    Damaged,
}

impl From<Damaged> for ReadFailure {
    fn from(Damaged: Damaged) -> Self {
        Self::Damaged
    }
}

/// What a database holds.
pub struct Contents {
    /// The latest runs, by their numbers.
    pub runs: BTreeMap<i64, Run>,
    /// The latest sweeps, by their numbers.
    pub sweeps: BTreeMap<i64, Sweep>,
    /// How many earlier ones of both are left out.
    pub unlisted: usize,
}

/// A row of `runs`.
pub struct Run {
    /// The scenario's title; may be empty.
    pub title: String,
    /// The file, key or link that was run.
    pub source: String,
    /// JSON: pairs of path and value.
    pub overrides: String,
    /// JSON: the policies at the start.
    pub policies: String,
    /// In decimal.
    pub seed: String,
    /// Of the program.
    pub version: String,
    /// How it ended.
    pub state: State,
    /// How far it got.
    pub reached: Time,
    /// How many events there were until then.
    pub events: u64,
    /// Of those events.
    pub fingerprint: String,
    /// The figure of each claim, and whether the claim holds. Only a finished run has any.
    pub claims: Vec<(String, bool)>,
    /// As YAML, with the overrides in it.
    pub scenario: String,
}

/// How a run ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// At the end of its scenario.
    Finished,
    /// Before that, as was asked for.
    Stopped,
    /// It was killed, or still goes on.
    Unfinished,
}

/// A sweep with its result.
pub struct Sweep {
    /// What was planned.
    pub design: Design,
    /// How many trials are kept.
    pub trials: usize,
    /// In how many of them a claim of the scenario does not hold.
    pub unmet_trials: usize,
    /// In the order of the design; empty until the sweep was concluded.
    pub comparisons: Vec<Comparison>,
    /// By name, the settings that fall short, with the share of their work that they leave undone.
    pub shortfalls: BTreeMap<String, f64>,
    /// True when the utilisation is a figure, and counts what containers reserve.
    pub utilisation_counts_reserved: bool,
}

/// The settings by one figure.
pub struct Comparison {
    /// The figure's key.
    pub figure: String,
    /// In the order of the design.
    pub rows: Vec<Row>,
}

/// A row of `estimates`.
pub struct Row {
    /// The setting's name.
    pub setting: String,
    /// The seeds under which it has the figure.
    pub seeds: u64,
    /// Its mean.
    pub estimate: Option<Estimate>,
    /// The setting that all are held against.
    pub baseline: String,
    /// This setting less that one.
    pub difference: Option<Estimate>,
    /// True when it is clearly better than each of the others.
    pub wins: bool,
}

impl Contents {
    /// The latest version of the format that is read.
    pub const VERSION: i32 = MIGRATIONS.len() as i32;

    /// Reads a file with its write-ahead log, which may be empty.
    ///
    /// # Errors
    /// See [`ReadFailure`].
    pub fn read(file: &[u8], log: &[u8]) -> Result<Self, ReadFailure> {
        let reader = Reader::new(file, log)?;
        match reader.identity()? {
            (0, 0) if reader.is_empty()? => return Err(ReadFailure::Empty),
            (APPLICATION, version) if version > Self::VERSION => return Err(ReadFailure::Newer(version)),
            (APPLICATION, 1..) => {}
            // What `.dump` of sqlite3 writes has the tables and not the header.
            (0, 0) if Table::all().all(|table| matches!(reader.root(table.name()), Ok(Some(_)))) => {}
            _ => return Err(ReadFailure::Foreign),
        }
        let mut unlisted = 0;
        Ok(Self { runs: runs(&reader, &mut unlisted)?, sweeps: sweeps(&reader, &mut unlisted)?, unlisted })
    }
}

fn runs(reader: &Reader, unlisted: &mut usize) -> Result<BTreeMap<i64, Run>, Damaged> {
    let mut runs = latest(reader, "runs", unlisted, |row| {
        let text = |column: usize| text(row, column).map(str::to_owned);
        let state = match &*text(8)? {
            "finished" => State::Finished,
            "stopped" => State::Stopped,
            _ => State::Unfinished,
        };
        Ok(Run {
            title: text(1)?,
            source: text(2)?,
            overrides: text(3)?,
            policies: text(4)?,
            seed: text(5)?,
            version: text(6)?,
            state,
            reached: Time(count(row, 9)?),
            events: count(row, 10)?,
            fingerprint: text(11)?,
            claims: Vec::new(),
            scenario: String::new(),
        })
    })?;
    for_each_row_of(reader, "documents", &mut runs, |run, row| {
        if text(row, 1)? == "scenario" {
            text(row, 2)?.clone_into(&mut run.scenario);
        }
        Ok(())
    })?;
    for_each_row_of(reader, "claims", &mut runs, |run, row| {
        run.claims.push((text(row, 1)?.to_owned(), count(row, 5)? > 0));
        Ok(())
    })?;
    Ok(runs)
}

fn sweeps(reader: &Reader, unlisted: &mut usize) -> Result<BTreeMap<i64, Sweep>, Damaged> {
    /// A sweep whose rows are in the order of the table: by figure, then by setting.
    #[derive(Default)]
    struct StoredSweep {
        design: String,
        scenario: String,
        trials: usize,
        unmet: usize,
        estimates: BTreeMap<String, BTreeMap<String, Row>>,
        shortfalls: BTreeMap<String, f64>,
    }
    let design = |row: &[Value]| {
        Ok(StoredSweep {
            design: text(row, 2)?.to_owned(),
            scenario: text(row, 3)?.to_owned(),
            ..StoredSweep::default()
        })
    };
    let mut sweeps = latest(reader, "sweeps", unlisted, design)?;
    for_each_row_of(reader, "trial_rows", &mut sweeps, |sweep, row| {
        sweep.trials += 1;
        sweep.unmet += usize::from(text(row, 5).is_ok());
        Ok(())
    })?;
    for_each_row_of(reader, "estimates", &mut sweeps, |sweep, row| {
        let setting = text(row, 2)?.to_owned();
        let baseline = text(row, 7)?.to_owned();
        let (estimate, difference) = (estimate(row, 4)?, estimate(row, 8)?);
        let read = Row { setting, seeds: count(row, 3)?, estimate, baseline, difference, wins: count(row, 11)? > 0 };
        sweep.estimates.entry(text(row, 1)?.to_owned()).or_default().insert(read.setting.clone(), read);
        Ok(())
    })?;
    if reader.root("shortfalls")?.is_some() {
        for_each_row_of(reader, "shortfalls", &mut sweeps, |sweep, row| {
            sweep.shortfalls.insert(text(row, 1)?.to_owned(), number(row, 2)?.ok_or(Damaged)?);
            Ok(())
        })?;
    }
    let sweep = |(number, StoredSweep { design, scenario, trials, unmet: unmet_trials, mut estimates, shortfalls })| {
        let design: Design = from_text(&design).map_err(|_| Damaged)?;
        design.check().map_err(|_| Damaged)?;
        let comparison = |figure: &String| {
            let mut rows = estimates.remove(figure)?;
            let rows = design.settings.iter().filter_map(|setting| rows.remove(&setting.name)).collect();
            Some(Comparison { figure: figure.clone(), rows })
        };
        let comparisons = design.figures.iter().filter_map(comparison).collect();
        let utilisation_counts_reserved = design.has_reserved_utilisation(&scenario);
        Ok((number, Sweep { design, trials, unmet_trials, comparisons, shortfalls, utilisation_counts_reserved }))
    };
    sweeps.into_iter().map(sweep).collect()
}

/// The last rows of a table, by their rowids.
fn latest<T>(
    reader: &Reader,
    table: &str,
    unlisted: &mut usize,
    read: impl Fn(&[Value]) -> Result<T, Damaged>,
) -> Result<BTreeMap<i64, T>, Damaged> {
    let mut rows = BTreeMap::new();
    reader.rows(table, &mut |rowid, row| {
        rows.insert(rowid, read(row)?);
        if rows.len() > LISTED_MAX {
            rows.pop_first();
            *unlisted += 1;
        }
        Ok(())
    })?;
    Ok(rows)
}

/// Visits the rows of a table whose first column is the number of one of `owners`.
fn for_each_row_of<T>(
    reader: &Reader,
    table: &str,
    owners: &mut BTreeMap<i64, T>,
    visit: impl Fn(&mut T, &[Value]) -> Result<(), Damaged>,
) -> Result<(), Damaged> {
    reader.rows(table, &mut |_, row| match row {
        [Integer(number), ..] => owners.get_mut(number).map_or(Ok(()), |owner| visit(owner, row)),
        _ => Err(Damaged),
    })
}

fn text<'a>(row: &[Value<'a>], column: usize) -> Result<&'a str, Damaged> {
    if let Some(Text(text)) = row.get(column) { Ok(text) } else { Err(Damaged) }
}

fn count(row: &[Value], column: usize) -> Result<u64, Damaged> {
    if let Some(Integer(count @ 0..)) = row.get(column) { Ok(count.cast_unsigned()) } else { Err(Damaged) }
}

fn number(row: &[Value], column: usize) -> Result<Option<f64>, Damaged> {
    match row.get(column) {
        Some(Null) => Ok(None),
        Some(Integer(number)) => Ok(Some(*number as f64)),
        Some(Real(number)) => Ok(Some(*number).filter(|number| number.is_finite())),
        _ => Err(Damaged),
    }
}

/// A mean and the ends of its interval, from this column on.
fn estimate(row: &[Value], column: usize) -> Result<Option<Estimate>, Damaged> {
    if let Some(&Real(mean @ f64::INFINITY)) = row.get(column) {
        return Ok(Some(Estimate { mean, interval: None }));
    }
    let number = |place: usize| number(row, column + place);
    let interval = number(1)?.zip(number(2)?).map(Into::into);
    Ok(number(0)?.map(|mean| Estimate { mean, interval }))
}
