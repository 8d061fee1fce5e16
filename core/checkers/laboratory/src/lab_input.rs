//! [`LabInput`], the common interface to every input of the laboratory, the tool for protocol
//! experiments: running it, searching it randomly or exhaustively, and estimating probabilities.

use super::Exploration;
use super::builtin::{Builtin, builtins};
use super::experiment::{self, Experiment, SYSTEM_KEYS, System, encode_link};
use super::hunt::{CounterexampleSearch, SearchTarget};
use super::report::{Counterexample, LabInputInfo, exploration_from_report};
use super::{protocol_params, scenario_search};
use std::ops::Range;
use switchyard_base::clock::Time;
use switchyard_base::yaml::top_level_keys;
use switchyard_diagram::{
    FailureEstimate, LogSelection, RecordedRun, Recording, Text, TimeScale, text,
};
use switchyard_explore::{Progress, SearchLimits};
use switchyard_history::staleness::StalenessBound;
use switchyard_history::{Consistency, ConsistencyCheck, WorkBudget};
use switchyard_scenario::Scenario;
use switchyard_session::{builtin, link};

/// The maximum number of continuations sampled from one point in a run.
const SAMPLES_MAX: u32 = 10_000;
/// The state limit for exploring real replicas, whose states take kilobytes where a textbook
/// model's take bytes.
const REPLICA_STATES_MAX: u64 = 3_000_000;

/// An experiment, a scheduler scenario, or an imported history or trace.
///
/// An experiment has one system: a key-value store with its clients, a schedule (explicit steps for
/// consensus replicas), a textbook model, or a threat (a scheduler under attack).
#[derive(Clone, Debug)]
pub struct LabInput {
    text: String,
    kind: Kind,
    builtin: Option<&'static Builtin>,
    /// The source text followed by its overrides. A random search varies only the parameters that
    /// are not named here, and varies none if this is `None`.
    fixed_yaml: Option<String>,
    /// Whether an exploration begins where the steps of the schedule end.
    after_steps: bool,
}

#[derive(Clone, Debug)]
enum Kind {
    Experiment(Box<Experiment>),
    Scenario(Box<Scenario>),
    /// An imported history or trace.
    Recorded(Box<Recording>),
}

impl LabInput {
    /// Opens `text`, which may be the name of a built-in, a link from the laboratory or the
    /// playground (the scheduler simulator's page), or the contents of a file.
    ///
    /// # Errors
    /// Returns an error if the input is invalid, with the problem and its location.
    pub fn open(text: &str) -> Result<Self, String> {
        Self::open_with(text, &[])
    }

    /// Opens `text` like [`LabInput::open`], applying `overrides` as pairs of path and value. For a
    /// ShiViz log, `execution` (from 1) and `pattern` can be set.
    ///
    /// # Errors
    /// Returns an error if the input or an override is invalid, with the problem and its location.
    pub fn open_with(text: &str, overrides: &[(&str, &str)]) -> Result<Self, String> {
        let trimmed = text.trim();
        let name = trimmed.strip_prefix('#').unwrap_or(trimmed);
        let builtin_files = builtins()
            .map(|builtin| (builtin.name, builtin.text))
            .chain(builtin::SCENARIOS.iter().copied());
        let text = match builtin_files.into_iter().find(|(candidate, _)| *candidate == name) {
            Some((_, text)) => text.to_owned(),
            None => match experiment::decode_link(trimmed) {
                Some(text) => text?,
                None if link::is_link(trimmed) && !trimmed.contains('\n') => {
                    link::RunLink::decode(trimmed).map_err(|error| error.0)?.to_scenario().to_yaml()
                }
                None => text.to_owned(),
            },
        };

        let keys = top_level_keys(&text);
        let has = |wanted: &[&str]| keys.iter().any(|key| wanted.contains(&key.as_ref()));
        let kind = if has(&SYSTEM_KEYS) {
            let overrides = overrides
                .iter()
                .map(|&(path, value)| Ok((path_in_experiment(path, &keys)?, value)));
            let overrides = overrides.collect::<Result<Vec<_>, String>>()?;
            Kind::Experiment(
                Experiment::parse_with(&text, &overrides)
                    .map_err(|error| error.to_string())?
                    .into(),
            )
        } else if has(&["version", "nodes"]) {
            Kind::Scenario(
                Scenario::parse_with(&text, overrides).map_err(|error| error.to_string())?.into(),
            )
        } else {
            Kind::Recorded(
                switchyard_diagram::read_with(&text, &parse_log_selection(overrides)?)
                    .map_err(|error| error.to_string())?
                    .into(),
            )
        };

        let replaced = overrides.iter().flat_map(|&(path, value)| ["\n", path, ": ", value]);
        let fixed_yaml = (!matches!(kind, Kind::Recorded(_)))
            .then(|| [&*text].into_iter().chain(replaced).collect());
        Ok(Self {
            builtin: builtins().find(|builtin| builtin.text == text),
            text,
            kind,
            fixed_yaml,
            after_steps: false,
        })
    }

    /// Returns whether `text` is the name of a built-in experiment, a laboratory link, or the
    /// source of an experiment.
    pub fn is_experiment(text: &str) -> bool {
        let has_system =
            |text: &str| top_level_keys(text).iter().any(|key| SYSTEM_KEYS.contains(&key.as_ref()));
        let text =
            builtins().find(|builtin| builtin.name == text).map_or(text, |builtin| builtin.text);
        experiment::decode_link(text.trim()).is_some() || has_system(text)
    }

    /// Returns a description of the input and of the searches that it supports.
    pub fn about(&self) -> LabInputInfo {
        let with_title_and_summary = |title: &str, summary: &str| match self.builtin {
            Some(builtin) => LabInputInfo {
                title: builtin.title(),
                summary: builtin.summary(),
                ..LabInputInfo::default()
            },
            None => LabInputInfo {
                title: Text::untranslated(title),
                summary: Text::untranslated(summary),
                ..LabInputInfo::default()
            },
        };
        let text = self.text.clone();
        let link = || encode_link(&self.text);

        match &self.kind {
            Kind::Experiment(experiment) => LabInputInfo {
                text,
                link: link(),
                conditions: match self.system() {
                    Some((_, System::Store(store))) => store.conditions(),
                    Some((_, System::Schedule(schedule))) => schedule.suggested_conditions(),
                    _ => Vec::new(),
                },
                explorable: experiment.schedule.is_some() || experiment.model.is_some(),
                ..with_title_and_summary(&experiment.title, &experiment.summary)
            },
            Kind::Scenario(scenario) => LabInputInfo {
                text,
                link: Some(scenario_search::playground_link((**scenario).clone(), Time::ZERO)),
                on_playground: true,
                conditions: self
                    .builtin
                    .and_then(Builtin::liveness_condition)
                    .into_iter()
                    .chain(scenario_search::suggested_conditions(scenario))
                    .collect(),
                ..with_title_and_summary(&scenario.title, &scenario.summary)
            },
            Kind::Recorded(_) => LabInputInfo { text, link: link(), ..LabInputInfo::default() },
        }
    }

    /// Returns the recording of the input's run, or `None` for a scheduler scenario, which the
    /// playground shows instead. A verdict on a store needs [`Self::recorded_run`].
    ///
    /// # Errors
    /// Returns an error if the experiment is invalid.
    pub fn recording(&self) -> Result<Option<Recording>, String> {
        Ok(self.recorded_run()?.map(|run| run.recording))
    }

    /// Returns [`Self::recording`] together with a store's order of writes, for
    /// [`JudgedRecording::from_run`](switchyard_diagram::JudgedRecording::from_run).
    ///
    /// # Errors
    /// Returns an error if the experiment is invalid.
    pub fn recorded_run(&self) -> Result<Option<RecordedRun>, String> {
        let experiment = match &self.kind {
            Kind::Experiment(experiment) => experiment,
            Kind::Scenario(_) => return Ok(None),
            Kind::Recorded(recording) => return Ok(Some((**recording).clone().into())),
        };

        let mut run = match experiment.system().map_err(|problem| problem.message)? {
            System::Store(store) => store.recorded_run(experiment.seed),
            System::Schedule(schedule) => schedule.recording().into(),
            System::Model(model) => model.recording().into(),
            System::Threat(threat) => threat.run(experiment.seed).into(),
        };
        run.recording = as_checked(run.recording);
        Ok(Some(run))
    }

    /// Returns the states through which a schedule leads its replicas, or `None` for any other
    /// input. This serves the laboratory's page, and is not a stable interface.
    #[doc(hidden)]
    pub fn replay(&self) -> Option<crate::replay::Replay> {
        match self.system()? {
            (_, System::Schedule(schedule)) => Some(schedule.replay()),
            _ => None,
        }
    }

    /// Tries `seeds` in order until `condition` holds in a run, and shrinks that run. `progress`
    /// receives the number of seeds tried, and returns false to cancel. Later seeds vary the
    /// protocol parameters that the source text does not name.
    ///
    /// # Errors
    /// Returns an error if `condition` is invalid or the input cannot be searched.
    pub fn hunt(
        &self,
        condition: &str,
        seeds: Range<u64>,
        progress: &mut dyn FnMut(u64) -> bool,
    ) -> Result<Option<Counterexample>, String> {
        let target = match (&self.kind, self.system()) {
            (Kind::Scenario(scenario), _) => SearchTarget::World(scenario),
            (_, Some((experiment, System::Schedule(schedule)))) => {
                SearchTarget::Schedule(experiment, schedule)
            }
            (_, Some((experiment, System::Store(store)))) => {
                return Ok(store.hunt(condition, seeds, progress)?.map(|found| {
                    let text = Experiment {
                        seed: found.seed,
                        store: Some(found.store),
                        ..experiment.empty_copy()
                    }
                    .to_yaml();
                    let link = encode_link(&text).unwrap_or_default();
                    Counterexample {
                        seed: found.found_at,
                        steps_before: found.steps_before,
                        steps: found.steps,
                        text,
                        link,
                        on_playground: false,
                        storyboard: found.storyboard,
                    }
                }));
            }
            _ => return Err(NOT_SEARCHABLE.to_owned()),
        };

        CounterexampleSearch::new(target, condition, self.fixed_yaml.as_deref())?
            .run(seeds, progress)
    }

    /// Returns notes on a scenario's settings that have no effect. Other inputs have no notes.
    pub fn notes(&self) -> Vec<switchyard_scenario::Note> {
        if let Kind::Scenario(scenario) = &self.kind { scenario.notes() } else { Vec::new() }
    }

    /// Prevents [`LabInput::hunt`] from varying the protocol's parameters.
    #[must_use]
    pub fn with_fixed_parameters(self) -> Self {
        Self { fixed_yaml: None, ..self }
    }

    /// Makes an exploration begin where the steps of the schedule end.
    #[must_use]
    pub fn after_steps(self) -> Self {
        Self { after_steps: true, ..self }
    }

    /// Returns caveats about the cases that an unsuccessful random search did not cover.
    pub fn search_caveats(&self) -> Vec<Text> {
        match (&self.kind, self.system()) {
            (Kind::Scenario(scenario), _) => {
                let clocks = scenario
                    .control
                    .as_ref()
                    .and_then(|control| control.build().drift_allowed_ppm());
                let clocks = clocks.map(|_| {
                    text!(
                        "Clocks drifted only as far as the lease allows for.",
                        "时钟的漂移均在租约容许的范围之内。"
                    )
                });
                clocks.into_iter().collect()
            }
            (_, Some((_, System::Schedule(schedule))))
                if protocol_params::reads_locally(&schedule.control) =>
            {
                vec![protocol_params::local_reads_text()]
            }
            _ => Vec::new(),
        }
    }

    /// Visits every interleaving of steps within `limits`. `progress` returns false to cancel.
    ///
    /// # Errors
    /// Returns an error if the input is neither a schedule nor a model, or if
    /// [`LabInput::after_steps`] was used on a model or on steps that cannot all be taken.
    pub fn explore(
        &self,
        limits: &SearchLimits,
        progress: &mut dyn FnMut(Progress) -> bool,
    ) -> Result<Exploration, String> {
        match self.system() {
            Some((_, System::Model(_))) if self.after_steps => {
                Err("only a schedule can be explored after its steps: a model begins at its start"
                    .to_owned())
            }
            Some((experiment, System::Model(model))) => {
                Ok(model.explore(limits, progress, |model| {
                    Experiment { model: Some(model), ..experiment.empty_copy() }.to_yaml()
                }))
            }
            Some((experiment, System::Schedule(schedule))) => {
                let space =
                    schedule.state_space(if self.after_steps { &schedule.steps } else { &[] })?;
                let report = space.explore(
                    &SearchLimits { states: limits.states.min(REPLICA_STATES_MAX), ..*limits },
                    progress,
                );
                Ok(exploration_from_report(report, space.property_names(), |steps| {
                    experiment.with_steps(steps).to_yaml()
                }))
            }
            _ => Err("only a schedule or a model has steps to choose from".to_owned()),
        }
    }

    /// Estimates the probability of `condition` at points before it first holds, by counting how
    /// many of `samples` random continuations also reach it.
    ///
    /// # Errors
    /// Returns an error if `condition` is invalid or does not hold in this run, or if the input
    /// cannot be searched.
    pub fn estimate_probabilities(
        &self,
        condition: &str,
        samples: u32,
    ) -> Result<(Vec<FailureEstimate>, TimeScale), String> {
        let samples = samples.clamp(1, SAMPLES_MAX);
        match (&self.kind, self.system()) {
            (Kind::Scenario(scenario), _) => Ok((
                scenario_search::estimate_probabilities(scenario, condition, samples)?,
                TimeScale::Microseconds,
            )),
            (_, Some((experiment, System::Store(store)))) => Ok((
                store.estimate_probabilities(experiment.seed, condition, samples)?,
                TimeScale::Microseconds,
            )),
            (_, Some((_, System::Schedule(schedule)))) => {
                Ok((schedule.estimate_probabilities(condition, samples)?, TimeScale::Steps))
            }
            _ => Err(NOT_SEARCHABLE.to_owned()),
        }
    }

    /// Returns the text of [`LabInput::try_etcd_trace`], or `None` in place of an error.
    pub fn etcd_trace(&self) -> Option<String> {
        self.try_etcd_trace().ok().map(|trace| trace.text)
    }

    /// Returns a schedule of Raft as lines of JSON for etcd's TLA+ trace specification.
    ///
    /// # Errors
    /// Returns an error if the input is not a Raft schedule.
    pub fn try_etcd_trace(&self) -> Result<crate::EtcdTrace, String> {
        match (&self.kind, self.system()) {
            (_, Some((_, System::Schedule(schedule)))) if schedule.control.key() == "raft" => {
                Ok(schedule.etcd_trace())
            }
            (Kind::Scenario(_), _) => Err(SCENARIO_HAS_NO_ETCD_TRACE.to_owned()),
            _ => Err("only a schedule of Raft has such a trace".to_owned()),
        }
    }

    fn system(&self) -> Option<(&Experiment, System<'_>)> {
        let Kind::Experiment(experiment) = &self.kind else { return None };
        Some((experiment, experiment.system().ok()?))
    }
}

/// Resolves an override's path. An experiment's `until` is nested under its `store` or `threat`
/// key.
fn path_in_experiment<'p>(path: &'p str, keys: &[String]) -> Result<&'p str, String> {
    let has = |system: &str| keys.iter().any(|key| key == system);
    match path {
        "until" if has("store") => Ok("store.until"),
        "until" if has("threat") => Ok("threat.until"),
        "until" => {
            Err("until: a schedule and a model have steps, and no time at which they end"
                .to_owned())
        }
        path => Ok(path),
    }
}

fn parse_log_selection(overrides: &[(&str, &str)]) -> Result<LogSelection, String> {
    let mut selection = LogSelection::default();
    let value = |key| overrides.iter().rfind(|&&(path, _)| path == key).map(|&(_, value)| value);
    selection.pattern = value("pattern").map(str::to_owned);
    let number =
        value("execution").map_or(Some(0), |number| number.parse::<usize>().ok()?.checked_sub(1));
    selection.execution = number.ok_or("execution: expected a number from 1")?;
    Ok(selection)
}

/// Marks a recording without a history as checked, by giving it a `question` (the consistency check
/// to apply). This distinguishes an experiment from an imported trace, which is not checked.
fn as_checked(mut recording: Recording) -> Recording {
    if recording.history.is_none() {
        let question = ConsistencyCheck {
            consistency: Consistency::Linearizable,
            bound: StalenessBound::default(),
            work: WorkBudget::DEFAULT,
        };
        recording.question.get_or_insert(question);
    }
    recording
}

const SCENARIO_HAS_NO_ETCD_TRACE: &str = "a scenario does not record the contents of its messages, which etcd's \
    specification checks: write the run as a schedule of Raft, such as raft-two-campaigns";
const NOT_SEARCHABLE: &str =
    "it cannot be searched: expected a store, a schedule or a scenario of the scheduler";
