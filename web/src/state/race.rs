//! The state of a race, which runs one workload under several configurations (lanes), and the
//! requests that change it.

mod sweep;

pub use sweep::{SweepPlan, SweepStatus};

use std::collections::BTreeMap;
use switchyard_api::scenario::{Binding, Input};
use switchyard_view::race::LaneChoice;
use switchyard_view::text::Text;

/// The link parameter for the tab.
const TAB_PARAM: &str = "race";
/// The link parameter for the sweep's plan.
const PLAN_PARAM: &str = "sweep";
/// The link parameter for the number of swept loads, whose results the recipient computes again.
const SWEPT_PARAM: &str = "swept";

/// The state of the open race.
#[derive(Clone, Debug, PartialEq)]
pub struct Race {
    /// The policies of the lanes.
    pub lane_choices: Vec<LaneChoice>,
    /// The ID of the run for which the lanes were chosen, or `None` if a link has just brought both.
    pub run_id: Option<u32>,
    /// The selected tab.
    pub tab: RaceTab,
    /// The parameters of the sweep, which repeats the race under increasing load.
    pub sweep_plan: SweepPlan,
    /// The progress of the sweep. Invariant: it belongs to the present lanes, inputs and plan.
    pub sweep: SweepStatus,
}

impl Race {
    /// Creates a race with the given lanes and no sweep results.
    pub fn new(lane_choices: Vec<LaneChoice>) -> Self {
        Self {
            lane_choices,
            run_id: None,
            tab: RaceTab::Lanes,
            sweep_plan: SweepPlan::default(),
            sweep: SweepStatus::Idle,
        }
    }

    /// Creates the race of a link with these lanes and `params`. Invalid parameters are ignored.
    pub fn from_link(lane_choices: Vec<LaneChoice>, params: &BTreeMap<String, String>) -> Self {
        let param = |key: &str| params.get(key).map_or("", String::as_str);
        let tab = RaceTab::ALL.into_iter().find(|tab| tab.key() == param(TAB_PARAM));
        let swept_count = param(SWEPT_PARAM).parse().ok().filter(|count| *count > 0);
        Self {
            tab: tab.unwrap_or_default(),
            sweep_plan: SweepPlan::from_link_token(param(PLAN_PARAM)).unwrap_or_default(),
            sweep: swept_count.map_or(SweepStatus::Idle, SweepStatus::Requested),
            ..Self::new(lane_choices)
        }
    }

    /// Adds the tab and the sweep to the `params` of a link.
    pub fn add_link_params(&self, params: &mut BTreeMap<String, String>) {
        if self.tab != RaceTab::default() {
            params.insert(TAB_PARAM.to_owned(), self.tab.key().to_owned());
        }
        if self.sweep_plan != SweepPlan::default() {
            params.insert(PLAN_PARAM.to_owned(), self.sweep_plan.link_token());
        }

        let swept_count = match &self.sweep {
            SweepStatus::Idle | SweepStatus::Failed(_) => return,
            SweepStatus::Requested(load_count) | SweepStatus::Running { load_count, .. } => {
                *load_count
            }
            SweepStatus::Done(curves) => curves.points.len(),
        };
        params.insert(SWEPT_PARAM.to_owned(), swept_count.to_string());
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

    /// Returns the key used in DOM IDs and links.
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

/// A request about the race.
#[derive(Clone, PartialEq)]
pub enum RaceRequest {
    /// Opens a race with lanes that suit the scenario.
    Open,
    /// Opens a race between the current predictor of task lengths and one that knows them exactly.
    OpenAgainstExactLengths,
    /// Closes the race.
    Close,
    /// Switches to a tab.
    ShowTab(RaceTab),
    /// Changes the lanes.
    Lanes(LaneRequest),
    /// Changes, starts or ends the sweep.
    Sweep(SweepRequest),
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
