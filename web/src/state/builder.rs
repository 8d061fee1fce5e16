//! The builder's state: what is selected in it, what was read from the run, and its search.

use std::rc::Rc;
use switchyard::race::Findings;
use switchyard::scenario::Step;
use switchyard::session::Session;
use switchyard_picture::builder::{Edit, Outcome, System, Variable};

/// How many seeds a search gives each value.
pub const SEEDS: u32 = 5;

/// What the side panel has controls for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The load, and the run as a whole.
    Clients,
    /// The control plane.
    Control,
    /// The tier at this index.
    Tier(usize),
    /// The fault at this index.
    Fault(usize),
}

/// What is asked of the builder.
#[derive(Clone, Debug, PartialEq)]
pub enum BuildRequest {
    /// Opens it on the run, or on the template at this index.
    Open(Option<usize>),
    /// Shows the stage again.
    Close,
    /// Shows the controls of a part.
    Select(Part),
    /// Puts the controls away where they cover the diagram.
    CloseSheet,
    /// Shows the scenario's text, or the diagram.
    ShowYaml(bool),
    /// Changes the scenario.
    Edit(Box<Edit>),
    /// Chooses the path of what a search varies.
    Vary(String),
    /// Starts the search.
    Find,
    /// Ends it.
    Cancel,
    /// Puts its answer in force.
    UseAnswer,
}

/// A search for the fewest.
#[derive(Clone, Debug, PartialEq)]
pub struct Search {
    /// What is known.
    pub findings: Rc<Findings>,
    /// How much is done, 0 to 1; `None` when it is over.
    pub progress: Option<f64>,
}

/// The builder, while it is open.
#[derive(Clone, Debug, PartialEq)]
pub struct BuilderState {
    /// The scenario, with what was done by hand.
    pub system: Rc<System>,
    /// The run that `system` was read from.
    pub run_id: u32,
    /// What had been done to that run by hand.
    pub inputs: Vec<Step>,
    /// The result of the run, once it has been computed ahead.
    pub outcome: Option<Rc<Outcome>>,
    /// What has its controls shown.
    pub selected: Part,
    /// Whether they are shown on a narrow screen.
    pub has_sheet: bool,
    /// Whether the text stands in the place of the diagram.
    pub shows_yaml: bool,
    /// The path that was chosen for the search.
    pub varied: Option<String>,
    /// True when a link asks for that search and it has not begun.
    pub is_search_due: bool,
    /// The search of this scenario.
    pub search: Option<Search>,
}

impl BuilderState {
    /// Of a run, with its first tier selected.
    pub fn new(session: &Session, run_id: u32) -> Self {
        let system = Rc::new(System::of(session.to_config()));
        Self {
            selected: if system.tiers.is_empty() { Part::Control } else { Part::Tier(0) },
            system,
            run_id,
            inputs: session.inputs().to_vec(),
            outcome: None,
            has_sheet: false,
            shows_yaml: false,
            varied: None,
            is_search_due: false,
            search: None,
        }
    }

    /// Of a link's word, which is the path of its search if it has one.
    pub fn of_link_word(word: &str, session: &Session, run_id: u32) -> Self {
        let state = Self::new(session, run_id);
        let varied = state.system.variables.iter().any(|variable| variable.path == word).then(|| word.to_owned());
        Self { is_search_due: varied.is_some(), varied, ..state }
    }

    /// The word for a link.
    pub fn link_word(&self) -> String {
        self.varied.as_deref().filter(|_| self.search.is_some()).unwrap_or("open").to_owned()
    }

    /// The same choices for another run, as far as it has what they are about.
    #[must_use]
    pub fn carried_over(&self, session: &Session, run_id: u32) -> Self {
        let new = Self::new(session, run_id);
        let is_there = match self.selected {
            Part::Clients | Part::Control => true,
            Part::Tier(index) => index < new.system.tiers.len(),
            Part::Fault(index) => index < new.system.faults.len(),
        };
        let (selected, has_sheet) = if is_there { (self.selected, self.has_sheet) } else { (new.selected, false) };
        Self { selected, has_sheet, shows_yaml: self.shows_yaml, varied: self.varied.clone(), ..new }
    }

    /// What a search varies: what was chosen, else the replicas of the busiest tier.
    pub fn variable(&self) -> Option<&Variable> {
        let all = &self.system.variables;
        let busiest = self.outcome.as_ref().and_then(|outcome| outcome.load.busiest);
        let chosen = all.iter().find(|variable| Some(&variable.path) == self.varied.as_ref());
        chosen.or_else(|| all.iter().find(|variable| Some(variable.tier) == busiest)).or(all.first())
    }
}
