//! The runs and parameter sweeps of an SQLite database of results. A sweep runs each setting (a
//! combination of parameter values) under several seeds, and each such run is a trial. Tasks,
//! events and the values of single trials are not read.

use crate::sqlite::Value::{self, Integer, Null, Real, Text};
use crate::sqlite::{CorruptFile, Reader};
use std::collections::BTreeMap;
use switchyard_api::clock::Time;
use switchyard_api::export::database::{APPLICATION_ID, MIGRATIONS, SweepDesign, Table};
use switchyard_api::order::CollectOrdered as _;
use switchyard_api::race::Estimate;
use switchyard_api::scenario::from_text;

/// The maximum number of runs to list, and also of sweeps.
const LISTED_MAX: usize = 200;

/// The reason why a database cannot be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadFailure {
    /// The file has no tables. They may be in its write-ahead log.
    Empty,
    /// The database belongs to another application.
    OtherApplication,
    /// The file has the given format version, which is above [`DatabaseContents::VERSION`].
    Newer(i32),
    /// The file is truncated, or has malformed pages or rows.
    Damaged,
}

impl From<CorruptFile> for ReadFailure {
    fn from(CorruptFile: CorruptFile) -> Self {
        Self::Damaged
    }
}

/// The runs and sweeps stored in a database.
pub struct DatabaseContents {
    /// The latest runs, by their numbers.
    pub runs: BTreeMap<i64, StoredRun>,
    /// The latest sweeps, by their numbers.
    pub sweeps: BTreeMap<i64, Sweep>,
    /// Number of older runs and sweeps that are omitted.
    pub omitted_count: usize,
}

/// A row of the table `runs`, with the run's scenario and expectations.
pub struct StoredRun {
    /// The scenario's title; may be empty.
    pub title: String,
    /// The file, built-in scenario or share link that was run.
    pub source: String,
    /// The overrides, as JSON pairs of path and value.
    pub overrides: String,
    /// The initial policies, as JSON.
    pub policies: String,
    /// The random seed, in decimal.
    pub seed: String,
    /// The version of Switchyard that produced the run.
    pub version: String,
    /// The run's completion state.
    pub state: RunState,
    /// The simulated time that the run reached.
    pub reached: Time,
    /// Number of events up to `reached`.
    pub events: u64,
    /// The hash of the events up to `reached`.
    pub fingerprint: String,
    /// The metric of each of the scenario's expectations, and whether it was met. Empty unless the
    /// run finished.
    pub expectations: Vec<(String, bool)>,
    /// The scenario as YAML, with the overrides applied.
    pub scenario: String,
}

/// The completion state of a stored run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunState {
    /// The run reached the end of its scenario.
    Finished,
    /// The run was stopped early on request.
    Stopped,
    /// The run was killed or is still in progress.
    Unfinished,
}

/// A sweep with its result.
pub struct Sweep {
    /// The sweep's plan: its settings, metrics and seeds.
    pub design: SweepDesign,
    /// Number of stored trials.
    pub trials: usize,
    /// Number of trials in which an expectation of the scenario was not met.
    pub trials_failing_expectations: usize,
    /// One comparison per metric, in the design's order. Empty until the sweep has been concluded.
    pub comparisons: Vec<Comparison>,
    /// The fraction of work left undone by each setting that leaves too much undone to be compared
    /// fairly, by setting name.
    pub shortfalls: BTreeMap<String, f64>,
    /// Whether utilisation is one of the metrics and counts the resources reserved by containers.
    pub utilisation_counts_reserved: bool,
}

/// A comparison of all settings on one metric.
pub struct Comparison {
    /// The metric's key.
    pub metric: String,
    /// One row per setting, in the design's order.
    pub rows: Vec<EstimateRow>,
}

/// A row of the table `estimates`: the result of one setting on one metric.
pub struct EstimateRow {
    /// The setting's name.
    pub setting: String,
    /// Number of seeds for which the metric has a value under this setting.
    pub seeds: u64,
    /// The estimated mean of the metric.
    pub estimate: Option<Estimate>,
    /// The name of the setting that all others are compared with.
    pub baseline: String,
    /// The difference between this setting and the baseline.
    pub difference: Option<Estimate>,
    /// Whether this setting is clearly better than each of the others.
    pub is_winner: bool,
}

impl DatabaseContents {
    /// The latest version of the format that is read.
    pub const VERSION: i32 = MIGRATIONS.len() as i32;

    /// Reads a file with its write-ahead log, which may be empty.
    ///
    /// # Errors
    /// See [`ReadFailure`].
    pub fn read(file: &[u8], log: &[u8]) -> Result<Self, ReadFailure> {
        let reader = Reader::new(file, log)?;
        match reader.application_id_and_version()? {
            (0, 0) if reader.is_empty()? => return Err(ReadFailure::Empty),
            (APPLICATION_ID, version) if version > Self::VERSION => {
                return Err(ReadFailure::Newer(version));
            }
            (APPLICATION_ID, 1..) => {}
            // A database restored from sqlite3's `.dump` has the tables, but not the header fields.
            (0, 0)
                if Table::all()
                    .all(|table| matches!(reader.root_page(table.name()), Ok(Some(_)))) => {}
            _ => return Err(ReadFailure::OtherApplication),
        }
        let mut unlisted = 0;
        Ok(Self {
            runs: read_runs(&reader, &mut unlisted)?,
            sweeps: read_sweeps(&reader, &mut unlisted)?,
            omitted_count: unlisted,
        })
    }
}

fn read_runs(
    reader: &Reader,
    unlisted: &mut usize,
) -> Result<BTreeMap<i64, StoredRun>, CorruptFile> {
    // Columns are numbered as in `core/simulator/session/src/export/database/1.sql`.
    let mut runs = latest_rows(reader, "runs", unlisted, |row| {
        let text = |column: usize| text(row, column).map(str::to_owned);
        let state = match &*text(8)? {
            "finished" => RunState::Finished,
            "stopped" => RunState::Stopped,
            _ => RunState::Unfinished,
        };
        Ok(StoredRun {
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
            expectations: Vec::new(),
            scenario: String::new(),
        })
    })?;

    // The columns are the run, the format and the content.
    for_each_row_of(reader, "documents", &mut runs, |run, row| {
        if text(row, 1)? == "scenario" {
            text(row, 2)?.clone_into(&mut run.scenario);
        }
        Ok(())
    })?;

    // Column 1 is the metric, and column 5 is whether the expectation was met.
    for_each_row_of(reader, "claims", &mut runs, |run, row| {
        run.expectations.push((text(row, 1)?.to_owned(), count(row, 5)? > 0));
        Ok(())
    })?;
    Ok(runs)
}

fn read_sweeps(reader: &Reader, unlisted: &mut usize) -> Result<BTreeMap<i64, Sweep>, CorruptFile> {
    /// A sweep whose estimates are still in table order: by metric, then by setting.
    #[derive(Default)]
    struct StoredSweep {
        design: String,
        scenario: String,
        trials: usize,
        /// Number of trials in which an expectation was not met.
        unmet: usize,
        estimates: BTreeMap<String, BTreeMap<String, EstimateRow>>,
        shortfalls: BTreeMap<String, f64>,
    }

    let design = |row: &[Value]| {
        Ok(StoredSweep {
            design: text(row, 2)?.to_owned(),
            scenario: text(row, 3)?.to_owned(),
            ..StoredSweep::default()
        })
    };
    let mut sweeps = latest_rows(reader, "sweeps", unlisted, design)?;

    // Column 5 lists the unmet expectations, and is NULL if there are none.
    for_each_row_of(reader, "trial_rows", &mut sweeps, |sweep, row| {
        sweep.trials += 1;
        sweep.unmet += usize::from(text(row, 5).is_ok());
        Ok(())
    })?;

    // Column 1 is the metric.
    for_each_row_of(reader, "estimates", &mut sweeps, |sweep, row| {
        let setting = text(row, 2)?.to_owned();
        let baseline = text(row, 7)?.to_owned();
        let (estimate, difference) = (estimate(row, 4)?, estimate(row, 8)?);
        let parsed = EstimateRow {
            setting,
            seeds: count(row, 3)?,
            estimate,
            baseline,
            difference,
            is_winner: count(row, 11)? > 0,
        };
        sweep
            .estimates
            .entry(text(row, 1)?.to_owned())
            .or_default()
            .insert(parsed.setting.clone(), parsed);
        Ok(())
    })?;

    if reader.root_page("shortfalls")?.is_some() {
        // The columns are the sweep, the setting and the fraction of work left undone.
        for_each_row_of(reader, "shortfalls", &mut sweeps, |sweep, row| {
            sweep.shortfalls.insert(text(row, 1)?.to_owned(), number(row, 2)?.ok_or(CorruptFile)?);
            Ok(())
        })?;
    }

    let sweep = |(
        number,
        StoredSweep { design, scenario, trials, unmet: unmet_trials, mut estimates, shortfalls },
    )| {
        let design: SweepDesign = from_text(&design).map_err(|_| CorruptFile)?;
        design.check().map_err(|_| CorruptFile)?;

        let comparison = |metric: &String| {
            let mut rows = estimates.remove(metric)?;
            let rows =
                design.settings.iter().filter_map(|setting| rows.remove(&setting.name)).collect();
            Some(Comparison { metric: metric.clone(), rows })
        };
        let metric_keys = &design.figures;
        let comparisons = metric_keys.iter().filter_map(comparison).collect();
        let utilisation_counts_reserved = design.has_reserved_utilisation(&scenario);
        Ok((
            number,
            Sweep {
                design,
                trials,
                trials_failing_expectations: unmet_trials,
                comparisons,
                shortfalls,
                utilisation_counts_reserved,
            },
        ))
    };
    sweeps.into_iter().map(sweep).try_collect_ordered()
}

/// Reads the last `LISTED_MAX` rows of `table`, keyed by rowid, and adds the number of omitted rows
/// to `unlisted`.
fn latest_rows<T>(
    reader: &Reader,
    table: &str,
    unlisted: &mut usize,
    read: impl Fn(&[Value]) -> Result<T, CorruptFile>,
) -> Result<BTreeMap<i64, T>, CorruptFile> {
    let mut rows = BTreeMap::new();
    reader.for_each_row(table, &mut |rowid, row| {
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
    visit: impl Fn(&mut T, &[Value]) -> Result<(), CorruptFile>,
) -> Result<(), CorruptFile> {
    reader.for_each_row(table, &mut |_, row| match row {
        [Integer(number), ..] => owners.get_mut(number).map_or(Ok(()), |owner| visit(owner, row)),
        _ => Err(CorruptFile),
    })
}

fn text<'a>(row: &[Value<'a>], column: usize) -> Result<&'a str, CorruptFile> {
    if let Some(Text(text)) = row.get(column) { Ok(text) } else { Err(CorruptFile) }
}

fn count(row: &[Value], column: usize) -> Result<u64, CorruptFile> {
    if let Some(Integer(count @ 0..)) = row.get(column) {
        Ok(count.cast_unsigned())
    } else {
        Err(CorruptFile)
    }
}

fn number(row: &[Value], column: usize) -> Result<Option<f64>, CorruptFile> {
    match row.get(column) {
        Some(Null) => Ok(None),
        Some(Integer(number)) => Ok(Some(*number as f64)),
        Some(Real(number)) => Ok(Some(*number).filter(|number| number.is_finite())),
        _ => Err(CorruptFile),
    }
}

/// Reads a mean and the bounds of its confidence interval from three columns, starting at `column`.
fn estimate(row: &[Value], column: usize) -> Result<Option<Estimate>, CorruptFile> {
    if let Some(&Real(mean @ f64::INFINITY)) = row.get(column) {
        return Ok(Some(Estimate { mean, interval: None }));
    }
    let number = |offset: usize| number(row, column + offset);
    let interval = number(1)?.zip(number(2)?).map(Into::into);
    Ok(number(0)?.map(|mean| Estimate { mean, interval }))
}
