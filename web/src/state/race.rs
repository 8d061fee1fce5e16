//! The state of a race, and the requests that change it.

use crate::background::{SweepPlan, SweepStatus};
use switchyard::scenario::{Binding, Input};
use switchyard_picture::race::LaneChoice;
use switchyard_picture::text::Text;

/// The race, while the page shows one.
#[derive(Clone, Debug, PartialEq)]
pub struct Race {
    /// The policies of the lanes.
    pub lane_choices: Vec<LaneChoice>,
    /// What is shown of it.
    pub tab: RaceTab,
    /// What a sweep would do, or does.
    pub sweep_plan: SweepPlan,
    /// How far the sweep is.
    pub sweep: SweepStatus,
}

impl Race {
    /// A race of these lanes, nothing swept yet.
    pub fn of(lane_choices: Vec<LaneChoice>) -> Self {
        Self { lane_choices, tab: RaceTab::Lanes, sweep_plan: SweepPlan::default(), sweep: SweepStatus::Idle }
    }
}

/// What is shown of a race.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RaceTab {
    /// The lanes at this moment.
    #[default]
    Lanes,
    /// Their figures at rising load.
    Sweep,
}

impl RaceTab {
    /// Both, in the order of the strip.
    pub const ALL: [Self; 2] = [Self::Lanes, Self::Sweep];

    /// Its key, for ids and tests.
    pub fn key(self) -> &'static str {
        match self {
            Self::Lanes => "lanes",
            Self::Sweep => "sweep",
        }
    }

    /// What the strip calls it.
    pub fn label(self) -> Text {
        match self {
            Self::Lanes => Text::RaceLanes,
            Self::Sweep => Text::RaceSweep,
        }
    }
}

/// A request for other lanes.
#[derive(Clone, PartialEq)]
pub enum LaneRequest {
    /// One more.
    Add,
    /// One less.
    Remove(usize),
    /// Another policy, as the input that would choose it.
    Set(usize, Box<Input>),
    /// The policies of the run, with its script.
    Script(usize),
    /// Tasks are bound to nodes at another time.
    Bind(usize, Binding),
}

/// A request about the sweep.
#[derive(Clone, PartialEq)]
pub enum SweepRequest {
    /// Another plan.
    Plan(SweepPlan),
    /// Begins it.
    Start,
    /// Ends it.
    Cancel,
}
