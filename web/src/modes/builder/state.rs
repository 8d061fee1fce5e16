//! The state of the visual system builder: its selection, the system read from the run, and its
//! capacity search.

use std::rc::Rc;
use switchyard_api::race::MinimumSearchResults;
use switchyard_api::scenario::Step;
use switchyard_api::session::Session;
use switchyard_view::builder::{CapacityVariable, Edit, Refusal, RunOutcome, TieredSystem};
use switchyard_view::frame::Frame;

/// Number of seeds with which the search evaluates each value.
pub const SEARCH_SEED_COUNT: u32 = 5;

/// The part of the system whose controls the side panel shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SystemPart {
    /// The load, and the run as a whole.
    Clients,
    /// The control plane.
    Control,
    /// The service tier at this index.
    Tier(usize),
    /// The calls along one edge of the diagram.
    Call {
        /// The index of the calling tier, or `None` for the clients.
        caller: Option<usize>,
        /// The index of the called tier.
        callee: usize,
    },
    /// The fault at this index.
    Fault(usize),
}

/// A request to the builder.
#[derive(Clone, Debug, PartialEq)]
pub enum BuildRequest {
    /// Shows the controls of a part.
    Select(SystemPart),
    /// Hides the controls on narrow screens, where they cover the diagram.
    CloseSheet,
    /// Shows the scenario's text, or the diagram.
    ShowYaml(bool),
    /// Changes the scenario.
    Edit(Box<Edit>),
    /// Starts to simulate an edit that the user is about to make. The page does not change.
    Prepare(Box<Edit>),
    /// Returns to the previous design.
    Revert,
    /// Shows why a change was not made.
    Refuse(Refusal),
    /// Starts the search anew for the variable at a path of the scenario.
    SetSearchVariable(String),
    /// Starts the search.
    StartSearch,
    /// Cancels the search, or closes its result.
    Cancel,
    /// Applies the search result to the scenario.
    ApplySearchResult,
}

/// A search for the smallest sufficient value of a variable, such as a replica count.
#[derive(Clone, Debug, PartialEq)]
pub struct CapacitySearch {
    /// The results so far.
    pub findings: Rc<MinimumSearchResults>,
    /// Progress from 0 to 1, or `None` once the search has ended.
    pub progress: Option<f64>,
}

/// The state of the open builder.
#[derive(Clone, Debug, PartialEq)]
pub struct BuilderState {
    /// The scenario, including the user's manual inputs.
    pub system: Rc<TieredSystem>,
    /// The previous design, which the charts show as a ghost.
    pub previous: Option<Rc<TieredSystem>>,
    /// The reason why a control's last change was not made.
    pub refusal: Option<Refusal>,
    /// The run that `system` was read from.
    pub run_id: u32,
    /// The manual inputs that the run had when `system` was read.
    pub inputs: Vec<Step>,
    /// The result of the run, once it has been computed ahead.
    pub outcome: Option<RunOutcome>,
    /// The part whose controls are shown.
    pub selected: SystemPart,
    /// Whether the controls are shown on a narrow screen.
    pub shows_controls_on_narrow_screen: bool,
    /// Whether the scenario's YAML is shown instead of the diagram.
    pub shows_yaml: bool,
    /// Path of the variable chosen for the search.
    pub search_variable_path: Option<String>,
    /// Whether a share link requested a search that has not started yet.
    pub is_search_due: bool,
    /// The search of this scenario.
    pub search: Option<CapacitySearch>,
}

impl BuilderState {
    /// Creates the state for a run, with its first tier selected, or the control plane if it has no
    /// tiers.
    pub fn new(session: &Session, run_id: u32) -> Self {
        let system = Rc::new(TieredSystem::from_scenario(session.to_scenario()));
        Self {
            selected: if system.tiers.is_empty() {
                SystemPart::Control
            } else {
                SystemPart::Tier(0)
            },
            system,
            run_id,
            inputs: session.inputs().to_vec(),
            previous: None,
            refusal: None,
            outcome: None,
            shows_controls_on_narrow_screen: false,
            shows_yaml: false,
            search_variable_path: None,
            is_search_due: false,
            search: None,
        }
    }

    /// Restores the state from a link's `token`, which is the path of the searched variable if
    /// there was a search.
    pub fn from_link_token(token: &str, session: &Session, run_id: u32) -> Self {
        let state = Self::new(session, run_id);
        let varied = state
            .system
            .variables
            .iter()
            .any(|variable| variable.path == token)
            .then(|| token.to_owned());
        Self { is_search_due: varied.is_some(), search_variable_path: varied, ..state }
    }

    /// Returns the token that represents this state in a link.
    pub fn link_token(&self) -> String {
        match &self.search_variable_path {
            Some(path) if self.search.is_some() => path.clone(),
            _ => "open".to_owned(),
        }
    }

    /// Returns the state for another run, keeping the user's choices where they still apply.
    #[must_use]
    pub fn for_new_run(&self, frame: &Frame) -> Self {
        let new = Self::new(&frame.session(), frame.run_id);
        let ghost = frame.system().and_then(|system| system.previous.as_ref());
        let still_exists = match self.selected {
            SystemPart::Clients | SystemPart::Control => true,
            SystemPart::Tier(index) => index < new.system.tiers.len(),
            SystemPart::Call { caller, callee } => {
                caller.unwrap_or_default().max(callee) < new.system.tiers.len()
            }
            SystemPart::Fault(index) => index < new.system.faults.len(),
        };
        let (selected, has_sheet) = if still_exists {
            (self.selected, self.shows_controls_on_narrow_screen)
        } else {
            (new.selected, false)
        };
        Self {
            previous: ghost
                .map(|run| Rc::new(TieredSystem::from_scenario((*run.scenario).clone()))),
            selected,
            shows_controls_on_narrow_screen: has_sheet,
            shows_yaml: self.shows_yaml,
            search_variable_path: self.search_variable_path.clone(),
            ..new
        }
    }

    /// Returns the tier to which new tiers and faults are added: the selected one, or else the
    /// first.
    pub fn current_tier(&self) -> usize {
        match self.selected {
            SystemPart::Tier(tier) | SystemPart::Call { callee: tier, .. } => tier,
            _ => 0,
        }
    }

    /// Returns the variable to search over: the chosen one, or else the replicas of the limiting
    /// tier, or else the first.
    pub fn search_variable(&self) -> Option<&CapacityVariable> {
        let variables = &self.system.variables;
        let limiting = self.outcome.and_then(|outcome| outcome.limiting_tier);
        let chosen = variables
            .iter()
            .find(|variable| Some(&variable.path) == self.search_variable_path.as_ref());
        chosen
            .or_else(|| variables.iter().find(|variable| Some(variable.tier) == limiting))
            .or(variables.first())
    }
}
