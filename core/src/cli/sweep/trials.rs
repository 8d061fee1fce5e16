//! The trials of a sweep, in memory and in the database.

use crate::cli::store::rows::{self, RowOwner};
use anyhow::{Context as _, Result, ensure};
use rusqlite::{Connection, TransactionBehavior, params};
use switchyard::export::database::{Design, WORK_TABLES};
use switchyard::race::Work;

/// What came of one setting under one seed.
#[derive(Clone)]
pub struct Trial {
    pub fingerprint: u64,
    /// The claims that do not hold.
    pub unmet_claims: Option<String>,
    /// By figure.
    pub values: Vec<Option<f64>>,
    /// `None` for a trial that a program without `trial_work` has kept.
    pub work: Option<Work>,
}

impl Trial {
    /// True when both can be the same run. Its work follows from the run, and only one of them may have it.
    /// The wording of unmet expectations differs between versions.
    pub fn agrees_with(&self, other: &Self) -> bool {
        (self.fingerprint, self.unmet_claims.is_some(), &self.values)
            == (other.fingerprint, other.unmet_claims.is_some(), &other.values)
    }
}

pub struct Trials {
    /// The sweep's number in the database.
    pub sweep_number: i64,
    /// True when the utilisation is a figure, and counts what containers reserve.
    pub has_reserved_utilisation: bool,
    /// Its key. A number goes to another sweep after a deletion.
    key: String,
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

/// The number and the design of the stored sweep whose trials count for this one.
pub fn find_sweep(db: &Connection, design: &Design, scenario: &str) -> Result<Option<(i64, Design)>> {
    let identity = design.identity(scenario);
    let found = sweeps(db)?.into_iter().find(|(_, other, text)| other.identity(text) == identity);
    Ok(found.map(|(number, design, _)| (number, design)))
}

impl Trials {
    /// Those that the database has of a sweep, which is entered there with this design.
    pub fn load(db: &mut Connection, design: &Design, scenario: &str) -> Result<Self> {
        let change = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
        let into = rows::single_row_sql(&change, "sweeps", 4)?;
        let sweep = match find_sweep(&change, design, scenario)? {
            Some((number, _)) => number,
            None => RowOwner::Sweep.next_number(&change)?,
        };
        change.execute(
            &format!("INSERT INTO {into} ON CONFLICT (sweep) DO UPDATE SET design = excluded.design"),
            params![sweep, design.key(scenario), serde_json::to_string(design)?, scenario],
        )?;
        change.commit()?;
        Self::read(db, sweep, design)
    }

    pub fn read(db: &Connection, sweep_number: i64, design: &Design) -> Result<Self> {
        let settings = design.settings.len();
        let figures = design.figures.len();
        let mut all = vec![None; design.trials()];
        let mut query = db.prepare(
            "SELECT replication, setting, figure, value, fingerprint, unmet
             FROM trial_rows JOIN trial_values USING (sweep, replication, setting) WHERE sweep = ? AND replication < ?",
        )?;
        for row in query.query_map(params![sweep_number, design.seeds], |row| row.try_into())? {
            let (replication, setting, figure, value, fingerprint, unmet_claims): (u32, u16, u16, _, String, _) = row?;
            let setting = usize::from(setting);
            let figure = usize::from(figure);
            ensure!(
                setting < settings && figure < figures,
                "sweep {sweep_number} has a trial that is not in its design"
            );
            let fingerprint = u64::from_str_radix(&fingerprint, 16).context("a trial's fingerprint")?;
            let empty = || Trial { fingerprint, unmet_claims, values: vec![None; figures], work: None };
            all[replication as usize * settings + setting].get_or_insert_with(empty).values[figure] = value;
        }
        let (key, scenario): (_, String) =
            db.query_row("SELECT key, scenario FROM sweeps WHERE sweep = ?", [sweep_number], |row| row.try_into())?;
        let has_reserved_utilisation = design.has_reserved_utilisation(&scenario);
        let mut trials = Self { sweep_number, has_reserved_utilisation, key, settings, all };
        if db.table_exists(None, "trial_work")? {
            trials.read_work(db)?;
        }
        Ok(trials)
    }

    fn read_work(&mut self, db: &Connection) -> Result<()> {
        let mut query = db.prepare(
            "SELECT replication, setting, offered, undone, in_flight, stuck, utilisation
             FROM trial_work WHERE sweep = ? AND setting < ?",
        )?;
        for row in query.query_map([self.sweep_number, self.settings as i64], |row| row.try_into())? {
            let (replication, setting, offered, undone, in_flight, stuck, busy): (u32, u16, _, _, _, _, _) = row?;
            if let Some(Some(trial)) = self.all.get_mut(replication as usize * self.settings + usize::from(setting)) {
                trial.work = Some(Work::new([offered, undone, in_flight, stuck, busy]));
            }
        }
        Ok(())
    }

    pub fn completed_count(&self) -> usize {
        self.all.iter().flatten().count()
    }

    /// The replication and the setting at a place.
    pub fn replication_and_setting(&self, place: usize) -> (usize, usize) {
        (place / self.settings, place % self.settings)
    }

    /// A figure of a setting under each of the first seeds.
    pub fn values(&self, setting: usize, figure: usize, seeds: usize) -> impl Iterator<Item = Option<f64>> {
        self.all[setting..].iter().step_by(self.settings).take(seeds).map(move |trial| trial.as_ref()?.values[figure])
    }

    /// Under how many of the first seeds a setting meets the expectations.
    pub fn met_count(&self, setting: usize, seeds: usize) -> usize {
        let trials = self.all[setting..].iter().step_by(self.settings).take(seeds).flatten();
        trials.filter(|trial| trial.unmet_claims.is_none()).count()
    }

    /// The mean work of a setting under those of the first seeds that have it.
    pub fn mean_work(&self, setting: usize, seeds: usize) -> Work {
        let trials = self.all[setting..].iter().step_by(self.settings).take(seeds);
        Work::mean(&trials.filter_map(|trial| trial.as_ref()?.work).collect::<Vec<_>>())
    }

    /// Keeps trials by their places, in one transaction. One that another process has kept meanwhile stays as it is.
    pub fn add(&mut self, db: &mut Connection, design: &Design, new: Vec<(usize, Trial)>) -> Result<()> {
        let change = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
        let is_kept = change
            .prepare_cached("SELECT 1 FROM sweeps WHERE sweep = ? AND key = ?")?
            .exists(params![self.sweep_number, self.key])?;
        ensure!(is_kept, "sweep {} was deleted meanwhile", self.sweep_number);
        change.execute_batch(WORK_TABLES)?;
        let insert = |table, columns| {
            change.prepare_cached(&format!("INSERT OR IGNORE INTO {}", rows::single_row_sql(&change, table, columns)?))
        };
        let mut inserts = [insert("trial_rows", 6)?, insert("trial_values", 5)?, insert("trial_work", 8)?];
        let [add_trial, add_value, add_work] = &mut inserts;
        for (place, trial) in new {
            let (replication, setting) = self.replication_and_setting(place);
            let seed = design.seed(replication).to_string();
            let fingerprint = format!("{:016x}", trial.fingerprint);
            let replication = replication as i64;
            let setting = setting as i64;
            add_trial.execute(params![
                self.sweep_number,
                replication,
                setting,
                seed,
                fingerprint,
                trial.unmet_claims
            ])?;
            for (figure, value) in (0_u32..).zip(&trial.values) {
                add_value.execute(params![self.sweep_number, replication, setting, figure, value])?;
            }
            if let Some([offered, undone, in_flight, stuck, busy]) = trial.work.map(Work::numbers) {
                add_work.execute(params![
                    self.sweep_number,
                    replication,
                    setting,
                    offered,
                    undone,
                    in_flight,
                    stuck,
                    busy
                ])?;
            }
            self.all[place] = Some(trial);
        }
        drop(inserts);
        Ok(change.commit()?)
    }
}
