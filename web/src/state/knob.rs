//! The knob of a run, and a knob that was turned.

use std::collections::BTreeMap;
use std::rc::Rc;
use switchyard::scenario::{RunConfig, Scenario, ScenarioError};
use switchyard_picture::frame::Frame;
use switchyard_picture::library;
use switchyard_picture::subject::{Knob, Outcome, Picture};
use switchyard_picture::text::Lang;

/// The scenario whose knob was turned, and where to. The values of the knob stay those of that scenario.
#[derive(Clone, Debug)]
pub struct KnobState {
    /// The scenario as it was written.
    pub base_scenario: Rc<Scenario>,
    /// Its place among the built-in ones.
    pub builtin_index: Option<usize>,
    /// The place of the value.
    pub choice: usize,
    /// The outcomes of the values that were tried before, by their indices.
    pub tried: BTreeMap<usize, Rc<Outcome>>,
}

// A scenario may have a million tasks, and choices are compared for every frame.
impl PartialEq for KnobState {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.base_scenario, &other.base_scenario) && self.choice == other.choice
    }
}

impl KnobState {
    /// The knob of `origin`, with nothing tried yet.
    pub fn new(origin: Scenario, builtin_index: Option<usize>, choice: usize) -> Self {
        Self { base_scenario: Rc::new(origin), builtin_index, choice, tried: BTreeMap::new() }
    }

    /// The knob with all its values.
    pub fn knob(&self, lang: Lang) -> Option<Knob> {
        (Picture::of(&self.base_scenario)?.knob)(&self.base_scenario, lang)
    }

    /// The scenario with the chosen value.
    pub fn chosen_scenario(&self, knob: &Knob) -> Option<Result<Scenario, ScenarioError>> {
        Some(knob.choices.get(self.choice)?.apply_to(&self.base_scenario))
    }

    /// Its word in a link, such as `metastable/1`. The origin of another scenario would double the link.
    pub fn link_token(&self) -> Option<String> {
        Some(format!("{}/{}", library::builtins().nth(self.builtin_index?)?.0, self.choice))
    }

    /// Reads the word. A link is untrusted, and may be of another version: the word counts only if it leads to the link's run.
    pub fn of_link_token(word: &str, config: &RunConfig) -> Option<Self> {
        let (key, choice) = word.split_once('/')?;
        let index = library::builtins().position(|(known, _)| known == key)?;
        let state = Self::new(library::builtin(index)?, Some(index), choice.parse().ok()?);
        state.chosen_scenario(&state.knob(Lang::En)?)?.ok()?.runs_like(config.as_scenario()?).then_some(state)
    }
}

/// The knob of a run with the outcomes that it compares. Each is computed once, for all who show it.
#[derive(Clone, Default)]
pub struct KnobComparison {
    /// The run and the language of the knob.
    key: Option<(u32, Lang)>,
    knob: Option<Rc<Knob>>,
    chosen: usize,
    /// The ends of this run and of the one before the knob was turned, as far as they are known and are the knob's doing alone.
    ends: [Option<Frame>; 2],
    /// The outcomes of those ends.
    pub outcomes: [Option<Rc<Outcome>>; 2],
}

impl PartialEq for KnobComparison {
    fn eq(&self, other: &Self) -> bool {
        (self.key, self.chosen, &self.ends) == (other.key, other.chosen, &other.ends)
    }
}

impl KnobComparison {
    /// Computes what is new in `frame`.
    pub fn update(&mut self, frame: &Frame, turned: Option<&KnobState>, lang: Lang) {
        if self.key.replace((frame.run_id, lang)) != self.key {
            let own = || (Picture::of_kind(frame.picture_kind)?.knob)(frame.session().scenario(), lang);
            self.knob = turned.map_or_else(own, |turned| turned.knob(lang)).map(Rc::new);
        }
        self.chosen = turned.map(|turned| turned.choice).or(self.knob.as_ref().map(|knob| knob.chosen)).unwrap_or(0);
        let is_compared = turned.is_some() && frame.session().inputs().is_empty();
        for (index, end) in [&frame.final_frame, &frame.baseline].into_iter().enumerate() {
            let end = end.as_ref().filter(|_| is_compared);
            if self.ends[index].as_ref() != end {
                self.ends[index] = end.cloned();
                self.outcomes[index] = end.map(|end| Rc::new(Outcome::of(end)));
            }
        }
    }

    /// The knob of the scenario as it was written, and the index of the value that is on.
    pub fn knob(&self) -> Option<(&Knob, usize)> {
        Some((self.knob.as_ref()?, self.chosen))
    }
}
