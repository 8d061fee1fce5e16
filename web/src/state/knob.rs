//! The state of a scenario's knob: a parameter that the user can switch between preset values to
//! compare outcomes.

use std::rc::Rc;
use switchyard_api::jobs::{JobSet, SchedulingMethod, Settings};
use switchyard_api::scenario::{Scenario, ScenarioError};
use switchyard_view::frame::Frame;
use switchyard_view::library;
use switchyard_view::pictures::{
    Comparison, Contrast, FinalMetrics, Knob, Picture, WrittenResults,
};
use switchyard_view::text::Lang;

/// A knob setting chosen by the user. The available values always come from the original scenario.
#[derive(Clone, Debug)]
pub struct KnobState {
    /// The scenario as it was written.
    pub base_scenario: Rc<Scenario>,
    /// Index of `base_config` among the built-in scenarios.
    pub builtin_index: Option<usize>,
    /// Index of the chosen value.
    pub choice: usize,
    /// The outcomes of the values that were tried before, by their indices.
    pub tried_outcomes: Vec<Option<Rc<FinalMetrics>>>,
}

// Compares scenarios by address, because one may have a million tasks and this runs on every frame.
impl PartialEq for KnobState {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.base_scenario, &other.base_scenario) && self.choice == other.choice
    }
}

impl KnobState {
    /// Creates the state with value `choice` selected and no earlier outcomes.
    pub fn new(base_scenario: Scenario, builtin_index: Option<usize>, choice: usize) -> Self {
        Self {
            base_scenario: Rc::new(base_scenario),
            builtin_index,
            choice,
            tried_outcomes: Vec::new(),
        }
    }

    /// Returns the outcome of the value at `index`, if that was tried before.
    pub fn tried_outcome(&self, index: usize) -> Option<&FinalMetrics> {
        self.tried_outcomes.get(index)?.as_deref()
    }

    /// Returns the base scenario's knob with all its values.
    pub fn knob(&self, lang: Lang) -> Option<Knob> {
        Knob::for_scenario(&self.base_scenario, lang)
    }

    /// Returns the base scenario with the chosen value applied.
    pub fn chosen_scenario(&self, knob: &Knob) -> Option<Result<Scenario, ScenarioError>> {
        Some(knob.choices.get(self.choice)?.apply_to(&self.base_scenario))
    }

    /// Returns the token for a link, such as `metastable/1`. Returns `None` for a custom scenario,
    /// whose base would double the link's length.
    pub fn link_token(&self) -> Option<String> {
        Some(format!("{}/{}", library::builtins().nth(self.builtin_index?)?.0, self.choice))
    }

    /// Parses a link's token. Links are untrusted and may come from another version, so the token
    /// is accepted only if it reproduces `scenario`.
    pub fn from_link_token(token: &str, scenario: &Scenario) -> Option<Self> {
        let (key, choice) = token.split_once('/')?;
        let index = library::builtin_index(key)?;
        let state = Self::new(library::builtin_scenario(index)?, Some(index), choice.parse().ok()?);
        let chosen = state.chosen_scenario(&state.knob(Lang::En)?)?.ok()?;
        chosen.eq_ignoring_description(scenario).then_some(state)
    }
}

/// Gives each discipline that `knob` offers the parameters that it has in a table of jobs with
/// these `settings`, so that both show the same results.
fn adopt_table_settings(knob: &mut Knob, settings: Settings) {
    let set = JobSet { jobs: Vec::new(), io: Vec::new(), settings };
    for (path, value) in knob.choices.iter_mut().flat_map(|choice| &mut choice.overrides) {
        if path == "policies.queue"
            && let Some(method) = SchedulingMethod::from_key(value)
            && let Ok(policy) = serde_json::to_string(&set.scenario(method).policies.queue)
        {
            *value = policy;
        }
    }
}

/// A run's knob and the run's outcomes under different values of it, computed once and shared by
/// all components.
#[derive(Clone, Default)]
pub struct KnobComparison {
    /// The cache key: the run ID and language for which `knob` was computed.
    key: Option<(u32, Lang)>,
    knob: Option<Rc<Knob>>,
    /// Index of the knob's selected value.
    chosen: usize,
    /// The final frames of this run and of its baseline. Each is `None` if it is not known yet, or
    /// if manual inputs also affect the result.
    final_frames: [Option<Frame>; 2],
    /// The outcomes of this run and of the baseline run, in that order.
    pub outcomes: [Option<Rc<FinalMetrics>>; 2],
    /// The comparison with the baseline: the scenario as it was written if the knob is turned, and
    /// otherwise the scenario's contrast.
    pub comparison: Option<Rc<Comparison>>,
    /// The run's result, if the scenario has written ones.
    pub written_result: Option<Rc<str>>,
}

impl PartialEq for KnobComparison {
    fn eq(&self, other: &Self) -> bool {
        (self.key, self.chosen, &self.final_frames)
            == (other.key, other.chosen, &other.final_frames)
    }
}

impl KnobComparison {
    /// Recomputes the cached values that `frame` has made stale.
    pub fn update(
        &mut self,
        frame: &Frame,
        state: Option<&KnobState>,
        builtin_key: Option<&str>,
        table_settings: Option<&str>,
        lang: Lang,
    ) {
        let key = Some((frame.run_id, lang));
        let mut is_stale = self.key != key;
        self.key = key;
        if is_stale {
            let default_knob =
                || (Picture::of_kind(frame.picture_kind).knob)(frame.session().model(), lang);
            let mut knob = state.map_or_else(default_knob, |state| state.knob(lang));
            if let (Some(knob), Some(settings)) = (&mut knob, table_settings)
                && JobSet::is_table_run(frame.session().scenario())
            {
                adopt_table_settings(knob, Settings::from_link_value(settings));
            }
            self.knob = knob.map(Rc::new);
        }
        self.chosen = state
            .map(|state| state.choice)
            .or(self.knob.as_ref().map(|knob| knob.chosen))
            .unwrap_or(0);

        let is_compared =
            (state.is_some() || builtin_key.is_some()) && frame.session().inputs().is_empty();
        for (index, run) in [Some(frame), frame.baseline.as_ref()].into_iter().enumerate() {
            let final_frame =
                if is_compared { run.and_then(|run| run.final_frame.as_ref()) } else { None };
            if self.final_frames[index].as_ref() != final_frame {
                self.final_frames[index] = final_frame.cloned();
                self.outcomes[index] = final_frame
                    .map(|final_frame| Rc::new(FinalMetrics::from_final_frame(final_frame)));
                is_stale = true;
            }
        }

        let has_baseline = frame.baseline.is_some()
            || frame.system().is_some_and(|system| system.previous.is_some());
        if is_stale || has_baseline != self.comparison.is_some() {
            self.comparison = if has_baseline {
                self.compare(frame, builtin_key, lang).map(Rc::new)
            } else {
                None
            };
            self.written_result = self.describe_result(builtin_key, lang).map(Rc::from);
        }
    }

    /// Returns the knob, if its value is not the scenario's own.
    pub fn turned_knob(&self) -> Option<&Knob> {
        self.knob.as_deref().filter(|knob| knob.chosen != self.chosen)
    }

    /// Returns the original scenario's knob and the index of the selected value.
    pub fn knob(&self) -> Option<(&Knob, usize)> {
        Some((self.knob.as_ref()?, self.chosen))
    }

    fn compare(&self, frame: &Frame, builtin_key: Option<&str>, lang: Lang) -> Option<Comparison> {
        let names = match self.turned_knob() {
            Some(knob) => [self.chosen, knob.chosen].map(|index| knob.setting_label(index)),
            None => Contrast::for_builtin(builtin_key?)?.names(frame.session().model(), lang),
        };
        let results = match &self.outcomes {
            [Some(run), Some(baseline)] => run.key_results(baseline, lang),
            _ => Default::default(),
        };
        let values = self
            .turned_knob()
            .map(|knob| [self.chosen, knob.chosen].map(|index| knob.choices[index].label.clone()));
        Some(Comparison { names, values, results })
    }

    fn describe_result(&self, builtin_key: Option<&str>, lang: Lang) -> Option<String> {
        let [run, baseline] = &self.final_frames;
        let original = if self.turned_knob().is_some() { baseline } else { run };
        WrittenResults::for_builtin(builtin_key?)?.describe(run.as_ref()?, original.as_ref()?, lang)
    }
}
