//! The result of a sweep: means with Student's 95 % confidence intervals, and differences paired by
//! seed.
//!
//! Settings (the scenario variants that a sweep compares) share their seeds, and so their tasks
//! (common random numbers). The confidence interval of a difference is computed from the per-seed
//! differences, which vary far less than the metrics themselves (Law, Simulation Modeling and
//! Analysis, 10.2 and 11.2).

use super::trials::Trials;
use crate::store::rows;
use anyhow::Result;
use rusqlite::{Connection, TransactionBehavior, params};
use serde::Serialize;
use switchyard_api::expect::ExpectationResult;
use switchyard_api::export::database::interval::mean_and_bounds;
use switchyard_api::export::database::{SweepDesign, WORK_TABLES};
use switchyard_api::internal::{UnusableSeeds, VIOLATION_PREFIXES};
use switchyard_api::race::{
    BetterDirection, ComparedMetric, Estimate, Percentiles, Unit, WorkCounts, shortfalls,
};

/// The minimum number of seeds before stopping early. Fewer give too poor an estimate of the
/// variance.
const SEEDS_MIN: usize = 20;
/// The rule of three: an outcome that none of n seeds shows has a probability below 3 / n, with
/// 95 % confidence.
const UNSEEN_OUTCOME_BOUND: f64 = 3.0;

#[derive(Serialize)]
pub struct SweepResult<'a> {
    /// The sweep's settings, seeds and metrics (`figures`).
    pub design: &'a SweepDesign,
    /// The number of seeds used. It is lower than planned if the confidence intervals became narrow
    /// enough earlier.
    pub seeds: usize,
    pub comparisons: Vec<Comparison<'a>>,
    /// The number of trials with an unmet expectation.
    #[serde(rename = "unmet")]
    pub unmet_trial_count: usize,
    /// A description of the first trial with an unmet expectation.
    pub first_unmet: Option<String>,
    /// A description of each setting's first trial that violates safety or liveness.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub violations: Vec<String>,
    /// The settings whose first metric had the same value with every seed, if the sweep stopped
    /// early.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub constant_settings: Vec<&'a str>,
    /// The number of seeds with which each setting meets the expectations. Empty if the
    /// expectations disqualify no setting.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[serde(rename = "met")]
    pub passing_seed_counts: Vec<usize>,
    /// The work totals of each setting that leaves too much work undone, and `None` for the other
    /// settings.
    pub shortfalls: Vec<Option<WorkCounts>>,
    #[serde(skip)]
    pub has_percentiles: bool,
    /// The results of the scenario's goals, unless it has none or they were set aside.
    #[serde(skip)]
    pub goals: Option<GoalResults>,
}

/// The scenario's expectations, and how each setting does on them.
pub struct GoalResults {
    pub goals: Vec<ExpectationResult>,
    /// The number of seeds with which each setting meets all goals.
    pub passing_seed_counts: Vec<usize>,
    /// The first seed with which each setting misses a goal, and what it misses.
    pub first_misses: Vec<Option<(u64, String)>>,
}

/// A comparison of all settings on one metric.
#[derive(Serialize)]
pub struct Comparison<'a> {
    /// The key of the metric.
    #[serde(rename = "figure")]
    pub metric_key: &'a str,
    pub unit: Unit,
    pub better: BetterDirection,
    /// Whether the metric is a utilisation that includes the CPU reserved by containers.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[serde(rename = "is_reserved")]
    pub includes_reserved_cpu: bool,
    /// The baseline setting: the one with the best mean among those eligible to win, or the first
    /// of them if the metric has no better direction. If none is eligible, the first setting is
    /// used.
    #[serde(rename = "against")]
    pub baseline: &'a str,
    /// The baseline setting, if it is significantly better than every other eligible setting.
    pub winner: Option<&'a str>,
    pub rows: Vec<Row<'a>>,
}

#[derive(Serialize)]
pub struct Row<'a> {
    pub setting: &'a str,
    /// The number of seeds for which this setting has a value of the metric.
    pub seeds: usize,
    pub estimate: Option<Estimate>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub percentiles: Option<Percentiles>,
    /// The paired difference from the baseline setting, or `None` for the baseline itself and if
    /// there is no finite difference.
    pub difference: Option<Estimate>,
    /// Whether the setting is disqualified on this metric, because it leaves too much work undone.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[serde(rename = "is_barred")]
    pub leaves_work_undone: bool,
    /// Whether the setting is disqualified on all metrics, because it fails the expectations with
    /// some seed.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub fails_expectations: bool,
    /// The counts of seeds with an infinite or missing value. Any such seed disqualifies the
    /// setting on this metric.
    #[serde(skip_serializing_if = "UnusableSeeds::is_empty")]
    #[serde(rename = "gaps")]
    pub unusable_seeds: UnusableSeeds,
}

/// The rule for stopping a sweep early. It is evaluated at fixed seed counts, each about 10 % above
/// the last, so that the stopping point does not depend on threads, interruptions or how the sweep
/// is split up.
pub struct StoppingRule<'a> {
    design: &'a SweepDesign,
    seeds: usize,
    /// The length of the prefix of `Trials::all` in which no trial is missing.
    complete_count: usize,
    /// Whether equal values count as a narrow interval, however few seeds they come from.
    trusts_equal_values: bool,
}

impl<'a> StoppingRule<'a> {
    pub fn new(design: &'a SweepDesign) -> Self {
        let planned_seeds = design.seeds as usize;
        Self {
            design,
            seeds: if design.stop.is_some() { planned_seeds.min(SEEDS_MIN) } else { planned_seeds },
            complete_count: 0,
            trusts_equal_values: false,
        }
    }

    /// Returns the number of seeds to use for the result, or `None` if more trials are needed.
    pub fn sufficient_seeds(&mut self, trials: &Trials) -> Option<usize> {
        let planned_seeds = self.design.seeds as usize;
        let settings = self.design.settings.len();
        self.complete_count +=
            trials.all[self.complete_count..].iter().take_while(|trial| trial.is_some()).count();
        while self.seeds * settings <= self.complete_count {
            if self.seeds == planned_seeds
                || (0..settings).all(|setting| self.is_narrow(trials, setting))
            {
                return Some(self.seeds);
            }
            self.seeds = planned_seeds.min(self.seeds + self.seeds / 10);
        }
        None
    }

    /// Returns whether the confidence interval of the first metric is narrow enough for `setting`.
    fn is_narrow(&self, trials: &Trials, setting: usize) -> bool {
        match (estimate(trials.values(setting, 0, self.seeds)), self.design.stop) {
            // An interval without width says nothing about an outcome that is too rare to be seen.
            (_, Some(stop))
                if !self.trusts_equal_values && trials.is_constant(setting, self.seeds) =>
            {
                UNSEEN_OUTCOME_BOUND / self.seeds as f64 <= stop.within
            }
            (Some(Estimate { mean, interval: Some([_, high]) }), Some(stop)) => {
                high - mean <= stop.within * mean.abs()
            }
            // More seeds cannot change an infinite mean.
            (Some(Estimate { mean, .. }), _) => mean.is_infinite(),
            _ => false,
        }
    }
}

/// Computes the result of a sweep, or returns `None` if trials are missing.
pub fn from_trials<'a>(design: &'a SweepDesign, trials: &Trials) -> Option<SweepResult<'a>> {
    // A sweep that an earlier version stopped at equal values has no further trials.
    let seeds = StoppingRule::new(design).sufficient_seeds(trials).or_else(|| {
        StoppingRule { trusts_equal_values: true, ..StoppingRule::new(design) }
            .sufficient_seeds(trials)
    })?;
    let counted = trials.all[..seeds * design.settings.len()].iter().enumerate();
    let mut unmet = counted.filter_map(|(trial_index, trial)| {
        Some((
            trials.replication_and_setting(trial_index),
            trial.as_ref()?.unmet_expectations.as_ref()?,
        ))
    });

    let work: Vec<_> =
        (0..design.settings.len()).map(|setting| trials.mean_work(setting, seeds)).collect();
    let shortfalls = shortfalls(&work);

    let passing_seed_counts: Vec<_> = (0..design.settings.len())
        .map(|setting| trials.passing_seed_count(setting, seeds))
        .collect();
    let are_binding = !trials.no_expect || passing_seed_counts.contains(&seeds);
    let mut failing: Vec<_> =
        passing_seed_counts.iter().map(|count| are_binding && *count < seeds).collect();

    let mut violations = Vec::new();
    let mut constant_settings = Vec::new();
    for (index, setting) in design.settings.iter().enumerate() {
        let mut violating = unmet.clone().filter(|((_, setting), text)| {
            *setting == index && VIOLATION_PREFIXES.iter().any(|prefix| text.starts_with(prefix))
        });
        if let Some(trial) = violating.next() {
            violations.push(describe_unmet(design, trial));
            failing[index] = true;
        }
        if seeds < design.seeds as usize && trials.is_constant(index, seeds) {
            constant_settings.push(setting.name.as_str());
        }
    }

    // `--no-expect` excuses a violation only if no setting avoids one.
    if !are_binding && violations.len() == failing.len() {
        failing.fill(false);
    }

    let first_miss = |setting| {
        let (replication, unmet) = trials.first_miss(setting, seeds)?;
        Some((design.seed(replication), unmet.to_owned()))
    };
    let goals = (are_binding && !trials.goals.is_empty()).then(|| GoalResults {
        goals: trials.goals.unmeasured(),
        passing_seed_counts: passing_seed_counts.clone(),
        first_misses: (0..design.settings.len()).map(first_miss).collect(),
    });

    Some(SweepResult {
        goals,
        violations,
        constant_settings,
        passing_seed_counts: if failing.contains(&true) { passing_seed_counts } else { Vec::new() },
        design,
        seeds,
        comparisons: (0..design.figures.len())
            .map(|metric_index| {
                compare(design, trials, (metric_index, seeds), &shortfalls, &failing)
            })
            .collect(),
        unmet_trial_count: unmet.clone().count(),
        first_unmet: unmet.next().map(|trial| describe_unmet(design, trial)),
        shortfalls,
        has_percentiles: false,
    })
}

fn describe_unmet(
    design: &SweepDesign,
    ((replication, setting), unmet): ((usize, usize), &String),
) -> String {
    format!("{} with seed {}: {unmet}", design.settings[setting].name, design.seed(replication))
}

fn compare<'a>(
    design: &'a SweepDesign,
    trials: &Trials,
    (metric_index, seeds): (usize, usize),
    shortfalls: &[Option<WorkCounts>],
    failing: &[bool],
) -> Comparison<'a> {
    let key = &design.figures[metric_index];
    let metric = ComparedMetric::from_key(key);
    let (unit, better) = metric.unit_and_direction();
    let is_disqualified = |setting: usize| metric.disqualifies(shortfalls[setting]);
    let values = |setting| trials.values(setting, metric_index, seeds);
    let estimates: Vec<_> =
        (0..design.settings.len()).map(|setting| estimate(values(setting))).collect();
    let by_setting: Vec<Vec<_>> =
        (0..design.settings.len()).map(|setting| values(setting).collect()).collect();
    let gaps = UnusableSeeds::by_setting(key, &by_setting);

    let means = estimates
        .iter()
        .enumerate()
        .filter_map(|(setting, estimate)| Some((setting, estimate.as_ref()?.mean)));
    let means = means.filter(|(setting, _)| {
        !is_disqualified(*setting) && !failing[*setting] && gaps[*setting].is_empty()
    });
    let best = means
        .reduce(
            |best @ (_, best_mean), next @ (_, mean)| {
                if better.is_better(mean, best_mean) { next } else { best }
            },
        )
        .map_or(0, |(setting, _)| setting);

    let row =
        |(setting, setting_estimate): (usize, _)| Row {
            setting: &design.settings[setting].name,
            seeds: values(setting).flatten().count(),
            estimate: setting_estimate,
            percentiles: None,
            difference: estimate(values(setting).zip(values(best)).map(
                |(value, baseline_value)| Some(Estimate::difference(value?, baseline_value?)),
            ))
            .filter(|difference| setting != best && difference.mean.is_finite()),
            leaves_work_undone: is_disqualified(setting),
            fails_expectations: failing[setting],
            unusable_seeds: gaps[setting],
        };
    let rows: Vec<_> = estimates.into_iter().enumerate().map(row).collect();

    let is_beaten = |row: &&Row| {
        !row.may_win()
            || row.difference.is_some_and(|difference| {
                difference.is_significant() && better.is_better(0.0, difference.mean)
            })
    };
    let may_win = rows.len() > 1
        && better != BetterDirection::Neither
        && rows[best].may_win()
        && rows[best].estimate.is_some();
    let has_false_lead = rows
        .iter()
        .zip(&by_setting)
        .any(|(row, other)| row.may_win() && metric.is_false_lead(&by_setting[best], other));
    let wins =
        may_win && !has_false_lead && rows.iter().filter(is_beaten).count() == rows.len() - 1;

    let baseline = rows[best].setting;
    let is_reserved = trials.has_reserved_utilisation && key == "utilisation";
    Comparison {
        metric_key: key,
        unit,
        better,
        includes_reserved_cpu: is_reserved,
        baseline,
        winner: wins.then_some(baseline),
        rows,
    }
}

fn estimate(values: impl Iterator<Item = Option<f64>>) -> Option<Estimate> {
    Estimate::from_values(&values.flatten().collect::<Vec<_>>())
}

impl Row<'_> {
    fn may_win(&self) -> bool {
        !(self.leaves_work_undone || self.fails_expectations) && self.unusable_seeds.is_empty()
    }
}

impl SweepResult<'_> {
    /// Sets each row's percentiles, computed over the seeds used.
    pub fn add_percentiles(&mut self, trials: &Trials) {
        self.has_percentiles = true;
        for (metric_index, comparison) in self.comparisons.iter_mut().enumerate() {
            for (setting, row) in comparison.rows.iter_mut().enumerate() {
                row.percentiles = Percentiles::new(
                    trials.values(setting, metric_index, self.seeds).flatten().collect(),
                );
            }
        }
    }

    /// Returns the name of each setting that leaves too much work undone, with its work.
    pub fn shortfalls(&self) -> impl Iterator<Item = (&str, WorkCounts)> {
        let settings = self.design.settings.iter().zip(&self.shortfalls);
        settings.filter_map(|(setting, work)| Some((setting.name.as_str(), (*work)?)))
    }

    /// Replaces the sweep's rows in the `estimates` and `shortfalls` tables.
    pub fn save(&self, db: &mut Connection, sweep: i64) -> Result<()> {
        let transaction = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
        transaction.execute_batch(WORK_TABLES)?;
        let insert = |table, column_count| {
            rows::single_row_sql(&transaction, table, column_count)
                .map(|into| format!("INSERT INTO {into}"))
        };
        let add_shortfall = insert("shortfalls", 3)?;
        let add_estimate = insert("estimates", 12)?;

        transaction.execute("DELETE FROM shortfalls WHERE sweep = ?", [sweep])?;
        for (setting, work) in self.shortfalls() {
            transaction.execute(&add_shortfall, params![sweep, setting, work.share_undone()])?;
        }

        transaction.execute("DELETE FROM estimates WHERE sweep = ?", [sweep])?;
        for Comparison { metric_key: metric, baseline, winner, rows, .. } in &self.comparisons {
            for row in rows {
                let [mean, low, high] = mean_and_bounds(row.estimate);
                let [difference, difference_low, difference_high] = mean_and_bounds(row.difference);
                let seeds = row.seeds as i64;
                let wins = *winner == Some(row.setting);
                transaction.execute(
                    &add_estimate,
                    params![
                        sweep,
                        metric,
                        row.setting,
                        seeds,
                        mean,
                        low,
                        high,
                        baseline,
                        difference,
                        difference_low,
                        difference_high,
                        wins
                    ],
                )?;
            }
        }
        Ok(transaction.commit()?)
    }
}
