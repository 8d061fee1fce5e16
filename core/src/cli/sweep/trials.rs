//! The trials of a sweep, in memory and in the database.

use anyhow::{Context as _, Result, ensure};
use rusqlite::{Connection, TransactionBehavior, params};
use switchyard::export::database::Design;

/// What came of one setting under one seed.
#[derive(Clone, PartialEq)]
pub struct Trial {
    pub fingerprint: u64,
    /// The claims that do not hold.
    pub unmet: Option<String>,
    /// By figure.
    pub values: Vec<Option<f64>>,
}

pub struct Trials {
    /// The sweep's number in the database.
    pub sweep: i64,
    settings: usize,
    /// By seed, then by setting.
    pub all: Vec<Option<Trial>>,
}

/// The number, the design and the scenario of each sweep.
pub fn sweeps(db: &Connection) -> Result<Vec<(i64, Design, String)>> {
    let mut query = db.prepare("SELECT sweep, design, scenario FROM sweeps ORDER BY sweep")?;
    let read = |row: rusqlite::Result<(i64, String, String)>| {
        let (number, design, scenario) = row?;
        let design: Design = serde_json::from_str(&design).with_context(|| format!("sweep {number}"))?;
        design.check().map_err(anyhow::Error::msg).with_context(|| format!("sweep {number}"))?;
        Ok((number, design, scenario))
    };
    query.query_map([], |row| row.try_into())?.map(read).collect()
}

impl Trials {
    /// Those that the database has of a sweep, which is entered there with this design.
    pub fn load(db: &Connection, design: &Design, scenario: &str) -> Result<Self> {
        let key = design.key(scenario);
        db.execute(
            "INSERT INTO sweeps VALUES (NULL, ?, ?, ?) ON CONFLICT (key) DO UPDATE SET design = excluded.design",
            params![key, serde_json::to_string(design)?, scenario],
        )?;
        Self::read(db, db.query_row("SELECT sweep FROM sweeps WHERE key = ?", [key], |row| row.get(0))?, design)
    }

    pub fn read(db: &Connection, sweep: i64, design: &Design) -> Result<Self> {
        let (settings, figures) = (design.settings.len(), design.figures.len());
        let mut all = vec![None; design.trials()];
        let mut query = db.prepare(
            "SELECT replication, setting, figure, value, fingerprint, unmet
             FROM trial_rows JOIN trial_values USING (sweep, replication, setting) WHERE sweep = ? AND replication < ?",
        )?;
        for row in query.query_map(params![sweep, design.seeds], |row| row.try_into())? {
            let (replication, setting, figure, value, fingerprint, unmet): (u32, u16, u16, _, String, _) = row?;
            let (setting, figure) = (usize::from(setting), usize::from(figure));
            ensure!(setting < settings && figure < figures, "sweep {sweep} has a trial that its design has not");
            let fingerprint = u64::from_str_radix(&fingerprint, 16).context("a trial's fingerprint")?;
            let empty = || Trial { fingerprint, unmet, values: vec![None; figures] };
            all[replication as usize * settings + setting].get_or_insert_with(empty).values[figure] = value;
        }
        Ok(Self { sweep, settings, all })
    }

    pub fn count(&self) -> usize {
        self.all.iter().flatten().count()
    }

    /// The replication and the setting at a place.
    pub fn at(&self, place: usize) -> (usize, usize) {
        (place / self.settings, place % self.settings)
    }

    /// A figure of a setting under each of the first seeds.
    pub fn values(&self, setting: usize, figure: usize, seeds: usize) -> impl Iterator<Item = Option<f64>> {
        self.all[setting..].iter().step_by(self.settings).take(seeds).map(move |trial| trial.as_ref()?.values[figure])
    }

    /// Keeps trials by their places, in one transaction. One that another process has kept meanwhile stays as it is.
    pub fn add(&mut self, db: &mut Connection, design: &Design, new: Vec<(usize, Trial)>) -> Result<()> {
        let change = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
        for (place, trial) in new {
            let (replication, setting) = self.at(place);
            let (seed, fingerprint) = (design.seed(replication).to_string(), format!("{:016x}", trial.fingerprint));
            let (replication, setting) = (replication as i64, setting as i64);
            let mut insert = change.prepare_cached("INSERT OR IGNORE INTO trial_rows VALUES (?, ?, ?, ?, ?, ?)")?;
            insert.execute(params![self.sweep, replication, setting, seed, fingerprint, trial.unmet])?;
            let mut insert = change.prepare_cached("INSERT OR IGNORE INTO trial_values VALUES (?, ?, ?, ?, ?)")?;
            for (figure, value) in (0_u32..).zip(&trial.values) {
                insert.execute(params![self.sweep, replication, setting, figure, value])?;
            }
            self.all[place] = Some(trial);
        }
        Ok(change.commit()?)
    }
}
