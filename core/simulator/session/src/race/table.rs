//! The results of a race: a row of metrics for each lane (competing setting), with the best values
//! marked and each lane compared with the first.

use super::compared_metric::ComparedMetric;
use super::divergence::{Difference, WorkerAction};
use super::estimate::Estimate;
use super::goals::LaneGoals;
use super::metric::{FIRST_WORK_METRIC, RACE_METRICS};
use super::metric_row::{MetricRow, present};
use super::seed_run::{NamedDifference, SeedOutcome};
use super::setting::{Lane, Setting};
use super::work::{WorkCounts, shortfalls};

/// The results of a race.
#[derive(Clone, Debug, PartialEq)]
pub struct Table {
    /// The number of seeds that the metrics are averaged over.
    pub seeds: u32,
    /// The results of each lane, in order.
    pub lanes: Vec<Row>,
    /// The metrics that reports list.
    pub(crate) rows: Vec<MetricRow>,
    /// The rows on degraded answers and on messages, which only the text has.
    pub(crate) harm_rows: Vec<MetricRow>,
    /// The goals of each lane, or an empty list if the race has none.
    pub(crate) goals: Vec<LaneGoals>,
    pub(crate) seed_effect: SeedEffect,
}

/// The number of further seeds that are tried to learn the [`SeedEffect`].
pub(crate) const TRIED_SEEDS: u64 = 3;

/// The effect of the seed on the runs of a race with one seed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SeedEffect {
    /// Another seed gives another run.
    Differs,
    /// All tried seeds give the same runs.
    Absent,
    /// No seed was tried, or the runs begin alike and are too long to be compared to their end.
    Unknown,
}

/// The results of one lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The lane's name and overrides.
    pub setting: Setting,
    /// The metrics in the order of [`RACE_METRICS`], with `None` for those that no run has.
    pub metrics: Vec<Option<Estimate>>,
    /// Whether the lane is best in each metric, meaning that no lane is significantly better. None
    /// is best if all are equal. See [`super::RaceMetric::mark_best_lanes`].
    pub best: Vec<bool>,
    /// The fingerprint (hash of all events) of the run with the first seed, as `switchyard run`
    /// prints it.
    pub fingerprint: u64,
    /// The paired comparison with the first lane. `None` for the first lane itself, if no task was
    /// completed in both, or if the race has clients or batch jobs, whose tasks are not paired.
    pub paired: Option<PairedComparison>,
    /// The point at which the run with the first seed diverges from the first lane's, if it does.
    pub first_difference: Option<FirstDifference>,
}

/// A paired comparison: the turnaround time of each task in a lane minus that of the same task in
/// the first lane.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PairedComparison {
    /// The mean difference in seconds, over the tasks that both lanes completed. The confidence
    /// interval is over the seeds.
    pub difference: Estimate,
    /// The number of tasks completed sooner than in the first lane.
    pub faster: u64,
    /// The number of tasks completed at the same time as in the first lane.
    pub alike: u64,
    /// The number of tasks completed later than in the first lane.
    pub slower: u64,
}

/// The first difference between a lane and the first lane, described with node and task names.
#[derive(Clone, Debug, PartialEq)]
pub struct FirstDifference {
    /// The time of the difference and the differing actions.
    pub difference: Difference,
    /// The action of this lane, such as `starts P2 on cpu`, or empty if there is none.
    pub here: String,
    /// The action of the first lane, or empty if there is none.
    pub first: String,
}

impl Row {
    /// Returns the mean of the metric named `key`, such as `wait_mean`, if the lane has it.
    /// [`RACE_METRICS`] lists the keys.
    pub fn mean(&self, key: &str) -> Option<f64> {
        Some(
            self.metrics
                .get(RACE_METRICS.iter().position(|metric| metric.key == key)?)?
                .as_ref()?
                .mean,
        )
    }
}

impl Table {
    pub(super) fn new(lanes: &[Lane], outcomes: &[SeedOutcome]) -> Self {
        let row = |(index, lane): (usize, &Lane)| Row {
            setting: lane.setting.clone(),
            metrics: (0..RACE_METRICS.len())
                .map(|metric| {
                    Estimate::from_values(&present(&lane_values(outcomes, index, metric)))
                })
                .collect(),
            best: Vec::new(),
            fingerprint: outcomes.first().map_or(0, |first| first.fingerprints[index].value()),
            paired: if index > 0 { paired(outcomes, index) } else { None },
            first_difference: outcomes
                .first()
                .and_then(|first| first.first_differences[index].as_ref())
                .map(describe),
        };
        let mut table = Self {
            seeds: outcomes.len() as u32,
            lanes: lanes.iter().enumerate().map(row).collect(),
            rows: Vec::new(),
            harm_rows: Vec::new(),
            goals: Vec::new(),
            seed_effect: SeedEffect::Unknown,
        };

        let shortfalls = table.shortfalls();
        for (index, metric) in RACE_METRICS.iter().enumerate() {
            let values = metric_values(outcomes, lanes.len(), index);
            let compared = MetricRow::new(ComparedMetric::Standard(metric), &values, &shortfalls);
            for (row, is_best) in table.lanes.iter_mut().zip(compared.best) {
                row.best.push(is_best);
            }
        }
        table.rows = table.standard_rows();
        table
    }

    /// Returns the metrics that reports list.
    pub fn rows(&self) -> &[MetricRow] {
        &self.rows
    }

    /// Returns the rows of the standard metrics that reports list.
    fn standard_rows(&self) -> Vec<MetricRow> {
        let row = |index: usize| MetricRow {
            metric: ComparedMetric::Standard(&RACE_METRICS[index]),
            estimates: self.lanes.iter().map(|lane| lane.metrics[index]).collect(),
            best: self.lanes.iter().map(|lane| lane.best[index]).collect(),
            percentiles: Vec::new(),
            is_requested: false,
        };
        (0..FIRST_WORK_METRIC).map(row).filter(MetricRow::is_reported).collect()
    }

    /// Returns each lane's work if the lane leaves too much undone: see [`shortfalls`].
    pub fn shortfalls(&self) -> Vec<Option<WorkCounts>> {
        let keys = ["work_offered", "work_undone", "work_in_flight", "work_stuck", "utilisation"];
        let work = |row: &Row| {
            WorkCounts::new(keys.map(|key| row.mean(key).unwrap_or(0.0)))
                .with_final_metrics(&|key| row.mean(key))
        };
        shortfalls(&self.lanes.iter().map(work).collect::<Vec<_>>())
    }
}

/// Returns the values of the metric at `index`, by lane and then by seed.
pub(super) fn metric_values(
    outcomes: &[SeedOutcome],
    lanes: usize,
    index: usize,
) -> Vec<Vec<Option<f64>>> {
    (0..lanes).map(|lane| lane_values(outcomes, lane, index)).collect()
}

fn lane_values(outcomes: &[SeedOutcome], lane: usize, index: usize) -> Vec<Option<f64>> {
    outcomes.iter().map(|outcome| outcome.metrics[lane][index]).collect()
}

fn paired(outcomes: &[SeedOutcome], lane: usize) -> Option<PairedComparison> {
    let sums = || outcomes.iter().map(|outcome| outcome.paired_totals[lane]);
    let tasks = |sum: &super::pairs::PairedTotals| sum.faster + sum.equal + sum.slower;
    let means = sums()
        .filter(|sum| tasks(sum) > 0)
        .map(|sum| sum.difference as f64 / tasks(&sum) as f64 / 1e6);
    Some(PairedComparison {
        difference: Estimate::from_values(&means.collect::<Vec<_>>())?,
        faster: sums().map(|sum| sum.faster).sum(),
        alike: sums().map(|sum| sum.equal).sum(),
        slower: sums().map(|sum| sum.slower).sum(),
    })
}

fn describe(named: &NamedDifference) -> FirstDifference {
    let NamedDifference { difference, names: [lane_names, first_lane_names] } = named;
    let describe_action = |action: Option<super::TaskTransition>,
                           names: &Option<(String, String)>| match (
        action, names,
    ) {
        (Some(action), Some((node, task))) => match action.doing {
            WorkerAction::Starts => format!("starts {task} on {node}"),
            WorkerAction::Stops => format!("stops {task} on {node}"),
        },
        _ => String::new(),
    };
    FirstDifference {
        difference: *difference,
        // In a `Difference`, `here` is the first lane and `there` the lane compared with it.
        here: describe_action(difference.there, lane_names),
        first: describe_action(difference.here, first_lane_names),
    }
}
