//! The results of a race: a row of metrics for each lane, the best marked, and each lane compared with the first.

use super::divergence::{Difference, WorkerAction};
use super::estimate::Estimate;
use super::gaps::Gaps;
use super::heat::{HeatOutcome, NamedDifference};
use super::metric::FIGURES;
use super::setting::{LaneConfig, Setting};
use super::work::{Work, shortfalls};

/// The table of a race.
#[derive(Clone, Debug, PartialEq)]
pub struct Table {
    /// How many seeds its figures are means over.
    pub seeds: u32,
    /// The lanes, in their order.
    pub lanes: Vec<Row>,
}

/// A lane in the table.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// What it sets.
    pub setting: Setting,
    /// In the order of [`FIGURES`]; `None` where no run has the figure.
    pub figures: Vec<Option<Estimate>>,
    /// For each figure, whether no lane has a clearly better one; none is best when all are alike. See [`super::Figure::best`].
    pub best: Vec<bool>,
    /// The fingerprint of the run with the first seed, as `switchyard run` tells it.
    pub fingerprint: u64,
    /// This lane against the first; `None` for the first, and when no task was done in both.
    pub paired: Option<Paired>,
    /// Where the run with the first seed parts from the first lane's; `None` when it never does.
    pub parted: Option<FirstDifference>,
}

/// The turnaround of each task in a lane, less that of the same task in the first lane.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Paired {
    /// Seconds, the mean over the tasks that both lanes have done; its interval is over the seeds.
    pub difference: Estimate,
    /// Tasks that were done sooner than in the first lane.
    pub faster: u64,
    /// At the same moment.
    pub alike: u64,
    /// Later.
    pub slower: u64,
}

/// The first difference between a lane and the first one, in names.
#[derive(Clone, Debug, PartialEq)]
pub struct FirstDifference {
    /// When, and what.
    pub difference: Difference,
    /// What this lane does, such as `starts P2 on cpu`; empty when it does nothing.
    pub here: String,
    /// What the first lane does; empty when it does nothing.
    pub first: String,
}

impl Row {
    /// The mean of the figure with this key, if the lane has it.
    pub(crate) fn mean(&self, key: &str) -> Option<f64> {
        Some(self.figures.get(FIGURES.iter().position(|figure| figure.key == key)?)?.as_ref()?.mean)
    }
}

impl Table {
    pub(super) fn new(lanes: &[LaneConfig], outcomes: &[HeatOutcome]) -> Self {
        let row = |(index, lane): (usize, &LaneConfig)| Row {
            setting: lane.setting.clone(),
            figures: (0..FIGURES.len()).map(|figure| Estimate::of(&values(outcomes, index, figure))).collect(),
            best: Vec::new(),
            fingerprint: outcomes.first().map_or(0, |first| first.fingerprints[index].value()),
            paired: (index > 0).then(|| paired(outcomes, index)).flatten(),
            parted: outcomes.first().and_then(|first| first.first_differences[index].as_ref()).map(describe),
        };
        let mut table = Self { seeds: outcomes.len() as u32, lanes: lanes.iter().enumerate().map(row).collect() };
        let shortfalls = table.shortfalls();
        for (index, figure) in FIGURES.iter().enumerate() {
            let estimates: Vec<_> = table.lanes.iter().map(|row| row.figures[index]).collect();
            let by_seed = |lane: usize| outcomes.iter().map(|outcome| outcome.figures[lane][index]).collect();
            let gaps = Gaps::by_setting(figure.key, &(0..lanes.len()).map(by_seed).collect::<Vec<_>>());
            let may_win =
                gaps.iter().zip(&shortfalls).map(|(gaps, shortfall)| gaps.is_empty() && !figure.bars(*shortfall));
            for (row, mark) in table.lanes.iter_mut().zip(figure.best_among(&estimates, may_win)) {
                row.best.push(mark);
            }
        }
        table
    }

    /// For each lane, its work if it falls short: see [`shortfalls`].
    pub fn shortfalls(&self) -> Vec<Option<Work>> {
        let keys = ["work_offered", "work_undone", "work_in_flight", "work_stuck", "utilisation"];
        let work = |row: &Row| Work::new(keys.map(|key| row.mean(key).unwrap_or(0.0)));
        shortfalls(&self.lanes.iter().map(work).collect::<Vec<_>>())
    }
}

/// Returns a lane's values of a figure, from the seeds in which it has one.
pub(super) fn values(outcomes: &[HeatOutcome], lane: usize, index: usize) -> Vec<f64> {
    outcomes.iter().filter_map(|outcome| outcome.figures[lane][index]).collect()
}

fn paired(outcomes: &[HeatOutcome], lane: usize) -> Option<Paired> {
    let sums = || outcomes.iter().map(|outcome| outcome.paired_totals[lane]);
    let tasks = |sum: &super::pairs::PairedTotals| sum.faster + sum.alike + sum.slower;
    let means = sums().filter(|sum| tasks(sum) > 0).map(|sum| sum.difference as f64 / tasks(&sum) as f64 / 1e6);
    Some(Paired {
        difference: Estimate::of(&means.collect::<Vec<_>>())?,
        faster: sums().map(|sum| sum.faster).sum(),
        alike: sums().map(|sum| sum.alike).sum(),
        slower: sums().map(|sum| sum.slower).sum(),
    })
}

fn describe(parted: &NamedDifference) -> FirstDifference {
    let NamedDifference { difference, names: [here, first] } = parted;
    let words = |one: Option<super::Move>, names: &Option<(String, String)>| match (one, names) {
        (Some(one), Some((node, task))) => match one.doing {
            WorkerAction::Starts => format!("starts {task} on {node}"),
            WorkerAction::Stops => format!("stops {task} on {node}"),
        },
        _ => String::new(),
    };
    FirstDifference {
        difference: *difference,
        here: words(difference.there, here),
        first: words(difference.here, first),
    }
}
