//! The load sweep of a race, which repeats the race at several loads: its settings and its results.

use std::rc::Rc;
use switchyard_api::race::{self, Curves, SEED_COUNT_RANGE};

/// The settings of a load sweep: the range of loads, and the number of runs at each load.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SweepPlan {
    /// The lowest load.
    pub load_min: f64,
    /// The highest load.
    pub load_max: f64,
    /// Number of loads, including both ends of the range.
    pub points: usize,
    /// Number of seeds to run at each load.
    pub seeds: u32,
}

/// The progress of a sweep.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum SweepStatus {
    /// No sweep was requested.
    #[default]
    Idle,
    /// A sweep of this many of the plan's loads, from the lowest on, that has no worker yet.
    Requested(usize),
    /// A sweep in progress.
    Running {
        /// The number of loads that were requested.
        load_count: usize,
        /// The completed fraction, from 0 to 1.
        progress: f64,
        /// The results so far.
        curves: Rc<Curves>,
    },
    /// A sweep that has ended or was cancelled, with its results.
    Done(Rc<Curves>),
    /// A failed sweep, with the error message.
    Failed(String),
}

impl Default for SweepPlan {
    fn default() -> Self {
        Self { load_min: 0.1, load_max: 0.95, points: 12, seeds: 5 }
    }
}

impl SweepPlan {
    /// Returns the loads to run.
    ///
    /// # Errors
    /// Returns an error if the range or the number of points is invalid.
    pub fn loads(&self) -> Result<Vec<f64>, String> {
        Ok(race::loads_between(self.load_min, self.load_max, self.points)?)
    }

    /// Returns the plan as a link stores it, such as `0.1,0.95,12,5`.
    pub(super) fn link_token(&self) -> String {
        format!("{},{},{},{}", self.load_min, self.load_max, self.points, self.seeds)
    }

    /// Parses a [`Self::link_token`]. As in the form, the loads need not be valid.
    pub(super) fn from_link_token(token: &str) -> Option<Self> {
        let parts: Vec<_> = token.split(',').collect();
        let [load_min, load_max, points, seeds] = parts[..] else { return None };
        let load = |text: &str| text.parse().ok().filter(|load: &f64| load.is_finite());
        Some(Self {
            load_min: load(load_min)?,
            load_max: load(load_max)?,
            points: points.parse().ok()?,
            seeds: seeds.parse().ok().filter(|seeds| SEED_COUNT_RANGE.contains(seeds))?,
        })
    }
}

impl SweepStatus {
    /// Returns the results so far, once the sweep has begun.
    pub fn curves(&self) -> Option<&Rc<Curves>> {
        match self {
            Self::Running { curves, .. } | Self::Done(curves) => Some(curves),
            Self::Idle | Self::Requested(_) | Self::Failed(_) => None,
        }
    }

    /// Returns the results, once a load is finished.
    pub fn results(&self) -> Option<&Rc<Curves>> {
        self.curves().filter(|curves| !curves.points.is_empty())
    }
}
