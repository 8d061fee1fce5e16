//! The result of a sweep: means with Student's 95 % confidence intervals, and differences paired by seed.
//!
//! Settings share their seeds, and so their tasks (common random numbers). The interval of a difference is taken from the
//! differences under each seed, which vary far less than the figures (Law, Simulation Modeling and Analysis, 10.2 and 11.2).

use super::metric::Metric;
use super::trials::Trials;
use crate::cli::store::rows;
use anyhow::Result;
use rusqlite::{Connection, TransactionBehavior, params};
use serde::Serialize;
use switchyard::export::database::interval::numbers;
use switchyard::export::database::{Design, WORK_TABLES};
use switchyard::race::{Better, Estimate, Gaps, Percentiles, Unit, Work, shortfalls};

/// Fewer seeds say too little about their spread to stop on.
const SEEDS_MIN: usize = 20;

#[derive(Serialize)]
pub struct Conclusion<'a> {
    pub design: &'a Design,
    /// How many seeds count: fewer than the design has when the intervals were narrow enough before.
    pub seeds: usize,
    pub comparisons: Vec<Comparison<'a>>,
    /// Trials with a claim that does not hold, and the first of them.
    pub unmet: usize,
    pub first_unmet: Option<String>,
    /// By setting, under how many seeds it meets the expectations; empty when they bar none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub met: Vec<usize>,
    /// By setting, its work if it falls short.
    pub shortfalls: Vec<Option<Work>>,
    #[serde(skip)]
    pub has_percentiles: bool,
}

/// What follows when no setting meets the expectations under every seed. If one does, the others never win.
#[derive(Clone, Copy, PartialEq)]
pub enum Expectations {
    /// None wins.
    Required,
    /// They are taken to be about another run, and any setting may win.
    Optional,
}

/// The settings by one figure.
#[derive(Serialize)]
pub struct Comparison<'a> {
    pub figure: &'a str,
    pub unit: Unit,
    pub better: Better,
    /// True for a utilisation that counts what containers reserve.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_reserved: bool,
    /// The setting with the best mean of those that may win; the first where neither more nor less is better.
    pub against: &'a str,
    /// The same, if it is clearly better than each of the others.
    pub winner: Option<&'a str>,
    pub rows: Vec<Row<'a>>,
}

#[derive(Serialize)]
pub struct Row<'a> {
    pub setting: &'a str,
    /// The seeds under which it has the figure.
    pub seeds: usize,
    pub estimate: Option<Estimate>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub percentiles: Option<Percentiles>,
    /// This setting less the one that all are held against.
    pub difference: Option<Estimate>,
    /// True when it cannot win the figure, since it falls short.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_barred: bool,
    /// True when it cannot win any figure, since it fails the expectations under some seed.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub fails_expectations: bool,
    /// The seeds with an infinite or missing value. A setting that has any cannot win the figure.
    #[serde(skip_serializing_if = "Gaps::is_empty")]
    pub gaps: Gaps,
}

/// The rule to stop. It looks at fixed numbers of seeds, each a tenth more than the last, so that the number at which it stops
/// does not depend on threads, parts or interruptions.
pub struct StoppingRule<'a> {
    design: &'a Design,
    seeds: usize,
    /// No trial is missing before this place.
    complete_count: usize,
}

impl<'a> StoppingRule<'a> {
    pub fn new(design: &'a Design) -> Self {
        let all = design.seeds as usize;
        Self { design, seeds: if design.stop.is_some() { all.min(SEEDS_MIN) } else { all }, complete_count: 0 }
    }

    /// How many seeds count; `None` while trials are missing.
    pub fn sufficient_seeds(&mut self, trials: &Trials) -> Option<usize> {
        let all = self.design.seeds as usize;
        let settings = self.design.settings.len();
        self.complete_count += trials.all[self.complete_count..].iter().take_while(|trial| trial.is_some()).count();
        while self.seeds * settings <= self.complete_count {
            if self.seeds == all || (0..settings).all(|setting| self.is_narrow(trials, setting)) {
                return Some(self.seeds);
            }
            self.seeds = all.min(self.seeds + self.seeds / 10);
        }
        None
    }

    fn is_narrow(&self, trials: &Trials, setting: usize) -> bool {
        match (estimate(trials.values(setting, 0, self.seeds)), self.design.stop) {
            (Some(Estimate { mean, interval: Some([_, high]) }), Some(stop)) => high - mean <= stop.within * mean.abs(),
            // More seeds cannot change an infinite mean.
            (Some(Estimate { mean, .. }), _) => mean.is_infinite(),
            _ => false,
        }
    }
}

/// `None` while trials are missing.
pub fn of<'a>(design: &'a Design, trials: &Trials) -> Option<Conclusion<'a>> {
    judged(design, trials, Expectations::Required)
}

/// The same under a choice of `--no-expect`.
pub fn judged<'a>(design: &'a Design, trials: &Trials, expectations: Expectations) -> Option<Conclusion<'a>> {
    let seeds = StoppingRule::new(design).sufficient_seeds(trials)?;
    let counted = trials.all[..seeds * design.settings.len()].iter().enumerate();
    let mut unmet = counted.filter_map(|(place, trial)| {
        Some((trials.replication_and_setting(place), trial.as_ref()?.unmet_claims.as_ref()?))
    });
    let work: Vec<_> = (0..design.settings.len()).map(|setting| trials.mean_work(setting, seeds)).collect();
    let shortfalls = shortfalls(&work);
    let met: Vec<_> = (0..design.settings.len()).map(|setting| trials.met_count(setting, seeds)).collect();
    let are_binding = expectations == Expectations::Required || met.contains(&seeds);
    let failing: Vec<_> = met.iter().map(|count| are_binding && *count < seeds).collect();
    Some(Conclusion {
        met: if failing.contains(&true) { met } else { Vec::new() },
        design,
        seeds,
        comparisons: (0..design.figures.len())
            .map(|figure| compare(design, trials, (figure, seeds), &shortfalls, &failing))
            .collect(),
        unmet: unmet.clone().count(),
        first_unmet: unmet.next().map(|((replication, setting), claims)| {
            format!("{} with seed {}: {claims}", design.settings[setting].name, design.seed(replication))
        }),
        shortfalls,
        has_percentiles: false,
    })
}

fn compare<'a>(
    design: &'a Design,
    trials: &Trials,
    (figure, seeds): (usize, usize),
    shortfalls: &[Option<Work>],
    failing: &[bool],
) -> Comparison<'a> {
    let key = &design.figures[figure];
    let metric = Metric::of(key);
    let (unit, better) = metric.scale();
    let is_barred = |setting: usize| metric.bars(shortfalls[setting]);
    let values = |setting| trials.values(setting, figure, seeds);
    let estimates: Vec<_> = (0..design.settings.len()).map(|setting| estimate(values(setting))).collect();
    let by_setting: Vec<Vec<_>> = (0..design.settings.len()).map(|setting| values(setting).collect()).collect();
    let gaps = Gaps::by_setting(key, &by_setting);
    let means = estimates.iter().enumerate().filter_map(|(setting, it)| Some((setting, it.as_ref()?.mean)));
    let means = means.filter(|(setting, _)| !is_barred(*setting) && !failing[*setting] && gaps[*setting].is_empty());
    let best = means.reduce(|best, next| if better.than(next.1, best.1) { next } else { best }).map_or(0, |it| it.0);
    let row = |(setting, own): (usize, _)| Row {
        setting: &design.settings[setting].name,
        seeds: values(setting).flatten().count(),
        estimate: own,
        percentiles: None,
        difference: estimate(values(setting).zip(values(best)).map(|(own, other)| Some(own? - other?)))
            .filter(|difference| setting != best && difference.mean.is_finite()),
        is_barred: is_barred(setting),
        fails_expectations: failing[setting],
        gaps: gaps[setting],
    };
    let rows: Vec<_> = estimates.into_iter().enumerate().map(row).collect();
    let is_beaten =
        |row: &&Row| !row.may_win() || row.difference.is_some_and(|it| it.is_clear() && better.than(0.0, it.mean));
    let may_win = rows.len() > 1 && better != Better::Neither && rows[best].may_win() && rows[best].estimate.is_some();
    let wins = may_win && rows.iter().filter(is_beaten).count() == rows.len() - 1;
    let against = rows[best].setting;
    let is_reserved = trials.has_reserved_utilisation && key == "utilisation";
    Comparison { figure: key, unit, better, is_reserved, against, winner: wins.then_some(against), rows }
}

fn estimate(values: impl Iterator<Item = Option<f64>>) -> Option<Estimate> {
    Estimate::of(&values.flatten().collect::<Vec<_>>())
}

impl Row<'_> {
    fn may_win(&self) -> bool {
        !(self.is_barred || self.fails_expectations) && self.gaps.is_empty()
    }
}

impl Conclusion<'_> {
    /// Gives each row its percentiles over the seeds that count.
    pub fn add_percentiles(&mut self, trials: &Trials) {
        self.has_percentiles = true;
        for (figure, comparison) in self.comparisons.iter_mut().enumerate() {
            for (setting, row) in comparison.rows.iter_mut().enumerate() {
                row.percentiles = Percentiles::new(trials.values(setting, figure, self.seeds).flatten().collect());
            }
        }
    }

    /// The settings that fall short, by name, with the share of their work that they leave undone.
    pub fn shortfalls(&self) -> impl Iterator<Item = (&str, f64)> {
        let settings = self.design.settings.iter().zip(&self.shortfalls);
        settings.filter_map(|(setting, work)| Some((setting.name.as_str(), work.as_ref()?.share_undone())))
    }

    /// Replaces the sweep's rows of `estimates` and `shortfalls`.
    pub fn save(&self, db: &mut Connection, sweep: i64) -> Result<()> {
        let change = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
        change.execute_batch(WORK_TABLES)?;
        let insert =
            |table, columns| rows::single_row_sql(&change, table, columns).map(|into| format!("INSERT INTO {into}"));
        let add_shortfall = insert("shortfalls", 3)?;
        let add_estimate = insert("estimates", 12)?;
        change.execute("DELETE FROM shortfalls WHERE sweep = ?", [sweep])?;
        for (setting, share) in self.shortfalls() {
            change.execute(&add_shortfall, params![sweep, setting, share])?;
        }
        change.execute("DELETE FROM estimates WHERE sweep = ?", [sweep])?;
        for Comparison { figure, against, winner, rows, .. } in &self.comparisons {
            for row in rows {
                let [mean, low, high] = numbers(row.estimate);
                let [more, least, most] = numbers(row.difference);
                let seeds = row.seeds as i64;
                let wins = *winner == Some(row.setting);
                change.execute(
                    &add_estimate,
                    params![sweep, figure, row.setting, seeds, mean, low, high, against, more, least, most, wins],
                )?;
            }
        }
        Ok(change.commit()?)
    }
}
