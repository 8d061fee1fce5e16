//! The trials of a sweep, in memory and in the database. A sweep's design lists the settings
//! (variants of a scenario), the seeds to run them with, and the metrics (`figures`).

use crate::store::rows::{self, RowOwner};
use anyhow::{Context as _, Result, ensure};
use rusqlite::{Connection, TransactionBehavior, params};
use serde::Serialize;
use switchyard_api::export::database::{SweepDesign, WORK_TABLES};
use switchyard_api::race::{Goals, WorkCounts};
use switchyard_api::scenario::Scenario;

/// The result of running one setting with one seed.
#[derive(Clone)]
pub struct Trial {
    /// The hash of all events of the run.
    pub fingerprint: u64,
    /// A description of the unmet expectations, if any. A violation of safety or liveness counts as
    /// one, and comes first.
    pub unmet_expectations: Option<String>,
    /// The value of each metric, in the design's order.
    pub values: Vec<Option<f64>>,
    /// The totals of offered and unfinished (`undone`) work, or `None` if the trial was stored by a
    /// version without the `trial_work` table.
    pub work: Option<WorkCounts>,
}

impl Trial {
    /// Returns whether both trials could be the same run. `work` is ignored, because it follows
    /// from the run and one trial may lack it. The wording of unmet expectations is ignored,
    /// because it differs between versions.
    pub fn agrees_with(&self, other: &Self) -> bool {
        (self.fingerprint, self.unmet_expectations.is_some(), &self.values)
            == (other.fingerprint, other.unmet_expectations.is_some(), &other.values)
    }
}

pub struct Trials {
    /// The sweep's number in the database.
    pub sweep_number: i64,
    /// Whether utilisation is among the metrics and includes the CPU reserved by containers.
    pub has_reserved_utilisation: bool,
    /// Whether the sweep was run with `--no-expect`. A setting may then win despite unmet
    /// expectations, if none meets them with every seed.
    pub no_expect: bool,
    /// The scenario's goals. The expectations of a built-in scenario are none.
    pub goals: Goals,
    /// The sweep's key. It identifies the sweep even if `sweep_number` is reused after a deletion.
    key: String,
    setting_count: usize,
    /// The trials ordered by seed and then by setting, with `None` for those not yet run.
    pub all: Vec<Option<Trial>>,
}

/// The JSON in the column `design` of the table `sweeps`.
#[derive(Serialize)]
struct StoredDesign<'a> {
    #[serde(flatten)]
    design: &'a SweepDesign,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    no_expect: bool,
}

/// Returns whether a stored sweep was run with `--no-expect`.
pub fn read_no_expect(db: &Connection, sweep_number: i64) -> Result<bool> {
    let query = "SELECT json_extract(design, '$.no_expect') IS 1 FROM sweeps WHERE sweep = ?";
    Ok(db.query_row(query, [sweep_number], |row| row.get(0))?)
}

/// Returns the goals of a stored scenario, or none if this version cannot read it.
fn read_goals(yaml: &str) -> Goals {
    // A scenario may list very many tasks, so it is parsed only if that can find a goal.
    if yaml.contains("expect:")
        && let Ok(scenario) = Scenario::parse(yaml)
    {
        return Goals::new(&scenario);
    }
    Goals::default()
}

/// Returns the number, design and scenario of each sweep in `db`.
pub fn read_sweeps(db: &Connection) -> Result<Vec<(i64, SweepDesign, String)>> {
    let mut query = db.prepare("SELECT sweep, design, scenario FROM sweeps ORDER BY sweep")?;
    let read = |row: rusqlite::Result<(i64, String, String)>| {
        let (number, design, scenario) = row?;
        let design: SweepDesign =
            serde_json::from_str(&design).with_context(|| format!("sweep {number}"))?;
        design.check().map_err(anyhow::Error::msg).with_context(|| format!("sweep {number}"))?;
        Ok((number, design, scenario))
    };
    query.query_map([], |row| row.try_into())?.map(read).collect()
}

/// Returns the number and design of the stored sweep whose trials can be reused for `design` and
/// `scenario`.
pub fn find_sweep(
    db: &Connection,
    design: &SweepDesign,
    scenario: &str,
) -> Result<Option<(i64, SweepDesign)>> {
    let identity = design.results_hash(scenario);
    let found =
        read_sweeps(db)?.into_iter().find(|(_, other, text)| other.results_hash(text) == identity);
    Ok(found.map(|(number, design, _)| (number, design)))
}

impl Trials {
    /// Inserts the sweep into `db`, or updates its design, and returns its stored trials.
    pub fn register_and_read(
        db: &mut Connection,
        design: &SweepDesign,
        scenario: &str,
        no_expect: bool,
    ) -> Result<Self> {
        let stored_design = serde_json::to_string(&StoredDesign { design, no_expect })?;
        let transaction = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
        let insert_target = rows::single_row_sql(&transaction, "sweeps", 4)?;
        let sweep = match find_sweep(&transaction, design, scenario)? {
            Some((number, _)) => number,
            None => RowOwner::Sweep.next_number(&transaction)?,
        };
        transaction.execute(
            &format!("INSERT INTO {insert_target} ON CONFLICT (sweep) DO UPDATE SET design = excluded.design"),
            params![sweep, design.key(scenario), stored_design, scenario],
        )?;
        transaction.commit()?;
        Self::read(db, sweep, design)
    }

    pub fn read(db: &Connection, sweep_number: i64, design: &SweepDesign) -> Result<Self> {
        let setting_count = design.settings.len();
        let metric_count = design.figures.len();
        let mut all = vec![None; design.max_trials()];
        let mut query = db.prepare(
            "SELECT replication, setting, figure, value, fingerprint, unmet
             FROM trial_rows JOIN trial_values USING (sweep, replication, setting) WHERE sweep = ? AND replication < ?",
        )?;
        for row in query.query_map(params![sweep_number, design.seeds], |row| row.try_into())? {
            let (replication, setting, metric_index, value, fingerprint, unmet_expectations): (
                u32,
                u16,
                u16,
                _,
                String,
                _,
            ) = row?;
            let setting = usize::from(setting);
            let metric_index = usize::from(metric_index);
            ensure!(
                setting < setting_count && metric_index < metric_count,
                "sweep {sweep_number} has a trial that is not in its design"
            );

            let fingerprint =
                u64::from_str_radix(&fingerprint, 16).context("a trial's fingerprint")?;
            let empty = || Trial {
                fingerprint,
                unmet_expectations,
                values: vec![None; metric_count],
                work: None,
            };
            all[replication as usize * setting_count + setting].get_or_insert_with(empty).values
                [metric_index] = value;
        }

        let (key, scenario): (_, String) = db.query_row(
            "SELECT key, scenario FROM sweeps WHERE sweep = ?",
            [sweep_number],
            |row| row.try_into(),
        )?;
        let has_reserved_utilisation = design.has_reserved_utilisation(&scenario);
        let no_expect = read_no_expect(db, sweep_number)?;
        let goals = read_goals(&scenario);
        let mut trials = Self {
            sweep_number,
            has_reserved_utilisation,
            no_expect,
            goals,
            key,
            setting_count,
            all,
        };
        if db.table_exists(None, "trial_work")? {
            trials.read_work(db)?;
        }
        trials.read_work_field(db, ["trial_starvation", "starved"], |work| &mut work.starved)?;
        trials.read_work_field(db, ["trial_unserved", "unserved"], |work| &mut work.unserved)?;
        Ok(trials)
    }

    fn read_work(&mut self, db: &Connection) -> Result<()> {
        let mut query = db.prepare(
            "SELECT replication, setting, offered, undone, in_flight, stuck, utilisation
             FROM trial_work WHERE sweep = ? AND setting < ?",
        )?;
        for row in
            query.query_map([self.sweep_number, self.setting_count as i64], |row| row.try_into())?
        {
            let (replication, setting, offered, undone, in_flight, stuck, utilisation): (
                u32,
                u16,
                _,
                _,
                _,
                _,
                _,
            ) = row?;
            if let Some(Some(trial)) =
                self.all.get_mut(replication as usize * self.setting_count + usize::from(setting))
            {
                trial.work =
                    Some(WorkCounts::new([offered, undone, in_flight, stuck, utilisation]));
            }
        }
        Ok(())
    }

    /// Reads one `field` of the trials' work from a table that older databases lack.
    fn read_work_field(
        &mut self,
        db: &Connection,
        [table, column]: [&str; 2],
        field: fn(&mut WorkCounts) -> &mut f64,
    ) -> Result<()> {
        if !db.table_exists(None, table)? {
            return Ok(());
        }

        let mut query = db.prepare(&format!(
            "SELECT replication * ?2 + setting, {column} FROM {table}
             WHERE sweep = ?1 AND setting < ?2"
        ))?;
        let mut rows = query.query([self.sweep_number, self.setting_count as i64])?;
        while let Some(row) = rows.next()? {
            let (index, value): (u32, f64) = row.try_into()?;
            if let Some(Some(Trial { work: Some(work), .. })) = self.all.get_mut(index as usize) {
                *field(work) = value;
            }
        }
        Ok(())
    }

    pub fn completed_count(&self) -> usize {
        self.all.iter().flatten().count()
    }

    /// Returns the replication (seed index) and the setting index of the trial at `index` in `all`.
    pub fn replication_and_setting(&self, index: usize) -> (usize, usize) {
        (index / self.setting_count, index % self.setting_count)
    }

    /// Returns one metric's values for `setting` over the first `seeds` seeds.
    pub fn values(
        &self,
        setting: usize,
        metric_index: usize,
        seeds: usize,
    ) -> impl Iterator<Item = Option<f64>> {
        self.all[setting..]
            .iter()
            .step_by(self.setting_count)
            .take(seeds)
            .map(move |trial| trial.as_ref()?.values[metric_index])
    }

    /// Returns whether `setting` has one value of the first metric with all of the first `seeds`
    /// seeds that have any.
    pub fn is_constant(&self, setting: usize, seeds: usize) -> bool {
        let mut values = self.values(setting, 0, seeds).flatten();
        values.next().is_some_and(|first| first.is_finite() && values.all(|value| value == first))
    }

    /// Returns the number of seeds, among the first `seeds`, with which `setting` meets the
    /// expectations.
    pub fn passing_seed_count(&self, setting: usize, seeds: usize) -> usize {
        let trials = self.all[setting..].iter().step_by(self.setting_count).take(seeds).flatten();
        trials.filter(|trial| trial.unmet_expectations.is_none()).count()
    }

    /// Returns the index of the first seed, among the first `seeds`, with which `setting` misses an
    /// expectation, and the description of its misses.
    pub fn first_miss(&self, setting: usize, seeds: usize) -> Option<(usize, &str)> {
        let trials = self.all[setting..].iter().step_by(self.setting_count).take(seeds);
        trials.enumerate().find_map(|(replication, trial)| {
            Some((replication, trial.as_ref()?.unmet_expectations.as_deref()?))
        })
    }

    /// Returns the mean work totals of `setting` over the first `seeds` seeds, skipping trials
    /// without them.
    pub fn mean_work(&self, setting: usize, seeds: usize) -> WorkCounts {
        let trials = self.all[setting..].iter().step_by(self.setting_count).take(seeds);
        WorkCounts::mean(&trials.filter_map(|trial| trial.as_ref()?.work).collect::<Vec<_>>())
    }

    /// Stores `new_trials`, each paired with its index in `all`, in one transaction. A trial that
    /// another process has stored meanwhile is left unchanged in the database.
    pub fn add(
        &mut self,
        db: &mut Connection,
        design: &SweepDesign,
        new_trials: Vec<(usize, Trial)>,
    ) -> Result<()> {
        let transaction = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
        let sweep_exists = transaction
            .prepare_cached("SELECT 1 FROM sweeps WHERE sweep = ? AND key = ?")?
            .exists(params![self.sweep_number, self.key])?;
        ensure!(sweep_exists, "sweep {} was deleted meanwhile", self.sweep_number);

        transaction.execute_batch(WORK_TABLES)?;
        let insert = |table, column_count| {
            transaction.prepare_cached(&format!(
                "INSERT OR IGNORE INTO {}",
                rows::single_row_sql(&transaction, table, column_count)?
            ))
        };
        let mut inserts = [
            insert("trial_rows", 6)?,
            insert("trial_values", 5)?,
            insert("trial_work", 8)?,
            insert("trial_starvation", 4)?,
            insert("trial_unserved", 4)?,
        ];
        let [add_trial, add_value, add_work, add_starvation, add_unserved] = &mut inserts;

        for (index, trial) in new_trials {
            let (replication, setting) = self.replication_and_setting(index);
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
                trial.unmet_expectations
            ])?;
            for (metric_index, value) in (0_u32..).zip(&trial.values) {
                add_value.execute(params![
                    self.sweep_number,
                    replication,
                    setting,
                    metric_index,
                    value
                ])?;
            }
            if let Some([offered, undone, in_flight, stuck, utilisation]) =
                trial.work.map(WorkCounts::to_array)
            {
                add_work.execute(params![
                    self.sweep_number,
                    replication,
                    setting,
                    offered,
                    undone,
                    in_flight,
                    stuck,
                    utilisation
                ])?;
            }
            let work = trial.work.unwrap_or_default();
            for (add, value) in
                [(&mut *add_starvation, work.starved), (&mut *add_unserved, work.unserved)]
            {
                if value > 0.0 {
                    add.execute(params![self.sweep_number, replication, setting, value])?;
                }
            }
            self.all[index] = Some(trial);
        }

        drop(inserts);
        Ok(transaction.commit()?)
    }
}
