//! The state of a race, which runs one workload under several configurations (lanes), and the
//! requests that change it.

use crate::background::{SweepPlan, SweepStatus};
use switchyard_api::scenario::{Binding, Input};
use switchyard_view::race::LaneChoice;
use switchyard_view::text::Text;

/// The state of the open race.
#[derive(Clone, Debug, PartialEq)]
pub struct Race {
    /// The policies of the lanes.
    pub lane_choices: Vec<LaneChoice>,
    /// The selected tab.
    pub tab: RaceTab,
    /// The parameters of the running or next sweep, which repeats the race under increasing load.
    pub sweep_plan: SweepPlan,
    /// The progress of the sweep.
    pub sweep: SweepStatus,
}

impl Race {
    /// Creates a race with the given lanes and no sweep results.
    pub fn new(lane_choices: Vec<LaneChoice>) -> Self {
        Self {
            lane_choices,
            tab: RaceTab::Lanes,
            sweep_plan: SweepPlan::default(),
            sweep: SweepStatus::Idle,
        }
    }
}

/// A tab of the race view.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RaceTab {
    /// The lanes at the current time.
    #[default]
    Lanes,
    /// The lanes' metrics under increasing load.
    Sweep,
}

impl RaceTab {
    /// All tabs, in display order.
    pub const ALL: [Self; 2] = [Self::Lanes, Self::Sweep];

    /// Returns the key used in DOM IDs and tests.
    pub fn key(self) -> &'static str {
        match self {
            Self::Lanes => "lanes",
            Self::Sweep => "sweep",
        }
    }

    /// Returns the tab's label.
    pub fn label(self) -> Text {
        match self {
            Self::Lanes => Text::RaceLanes,
            Self::Sweep => Text::RaceSweep,
        }
    }
}

/// A request to change the lanes. Each `usize` is a lane index.
#[derive(Clone, PartialEq)]
pub enum LaneRequest {
    /// Adds a lane.
    Add,
    /// Removes a lane.
    Remove(usize),
    /// Changes a lane's policy to the one that the `Input` selects.
    Set(usize, Box<Input>),
    /// Gives a lane the policies of the run outside the race, including a policy that the user has
    /// scripted.
    UseMainPolicies(usize),
    /// Changes when a lane binds tasks to nodes.
    SetBinding(usize, Binding),
}

/// A request about the sweep.
#[derive(Clone, PartialEq)]
pub enum SweepRequest {
    /// Replaces the sweep's parameters.
    Plan(SweepPlan),
    /// Starts the sweep.
    Start,
    /// Cancels the sweep.
    Cancel,
}
