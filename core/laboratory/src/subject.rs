//! The one interface to anything that the laboratory opens: running, hunting, exploring and sampling futures.

use super::Exploration;
use super::builtin::{Builtin, builtins};
use super::experiment::{self, Experiment, SYSTEMS, System, to_link};
use super::hunt::{Hunt, Target};
use super::report::{About, Counterexample, exploration};
use super::{protocol_params, script, store};
use std::ops::Range;
use switchyard_base::clock::Time;
use switchyard_base::yaml::top_keys;
use switchyard_diagram::{Chance, Recording, Scale, Selection, Text, text};
use switchyard_explore::{Limits, Progress};
use switchyard_history::staleness::Bound;
use switchyard_history::{Consistency, Question, Work};
use switchyard_scenario::Scenario;
use switchyard_session::{builtin, link};

/// The most futures from one moment.
const SAMPLES_MAX: u32 = 10_000;
/// A state of real replicas takes kilobytes, where one of a textbook's models takes bytes.
const REPLICA_STATES_MAX: u64 = 3_000_000;

/// An experiment, a scenario of the scheduler, or a history or trace from elsewhere.
#[derive(Clone, Debug)]
pub struct LabInput {
    text: String,
    kind: Kind,
    builtin: Option<&'static Builtin>,
    /// The text and the values that replace some of it. A hunt varies only parameters that this does not name.
    fixed_yaml: Option<String>,
    /// Whether an exploration begins where the steps of the schedule end.
    after_steps: bool,
}

#[derive(Clone, Debug)]
enum Kind {
    Experiment(Box<Experiment>),
    Scenario(Box<Scenario>),
    Recorded(Box<Recording>),
}

impl LabInput {
    /// Opens the name of a built-in of the laboratory or the playground, a link of either, or the text of a file.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn open(text: &str) -> Result<Self, String> {
        Self::open_with(text, &[])
    }

    /// The same with some values of a scenario replaced. For a ShiViz log, `execution` (from 1) and `pattern` can be set.
    ///
    /// # Errors
    /// As for [`LabInput::open`].
    pub fn open_with(text: &str, sets: &[(&str, &str)]) -> Result<Self, String> {
        let short = text.trim();
        let name = short.strip_prefix('#').unwrap_or(short);
        let fixed_yaml = builtins().map(|it| (it.name, it.text)).chain(builtin::SCENARIOS.iter().copied());
        let text = match fixed_yaml.into_iter().find(|(known, _)| *known == name) {
            Some((_, text)) => text.to_owned(),
            None => match experiment::from_link(short) {
                Some(text) => text?,
                None if link::is_link(short) && !short.contains('\n') => {
                    let link = link::decode(short).map_err(|error| error.0)?;
                    Scenario { script: [&link.scenario.script, link.inputs()].concat(), ..link.scenario }.to_yaml()
                }
                None => text.to_owned(),
            },
        };
        let keys = top_keys(&text);
        let has = |known: &[&str]| keys.iter().any(|key| known.contains(&key.as_ref()));
        let kind = if has(&SYSTEMS) {
            let sets = sets.iter().map(|&(path, value)| Ok((path_in_experiment(path, &keys)?, value)));
            let sets = sets.collect::<Result<Vec<_>, String>>()?;
            Kind::Experiment(Experiment::parse_with(&text, &sets).map_err(|error| error.to_string())?.into())
        } else if has(&["version", "nodes"]) {
            Kind::Scenario(Scenario::parse_with(&text, sets).map_err(|error| error.to_string())?.into())
        } else {
            Kind::Recorded(
                switchyard_diagram::read_with(&text, &selection(sets)?).map_err(|error| error.to_string())?.into(),
            )
        };
        let replaced = sets.iter().flat_map(|&(path, value)| ["\n", path, ": ", value]);
        let fixed_yaml = (!matches!(kind, Kind::Recorded(_))).then(|| [&*text].into_iter().chain(replaced).collect());
        Ok(Self {
            builtin: builtins().find(|builtin| builtin.text == text),
            text,
            kind,
            fixed_yaml,
            after_steps: false,
        })
    }

    /// True for the name of a built-in of the laboratory, one of its links, and the text of an experiment.
    pub fn is_experiment(text: &str) -> bool {
        let has_system = |text: &str| top_keys(text).iter().any(|key| SYSTEMS.contains(&key.as_ref()));
        let text = builtins().find(|builtin| builtin.name == text).map_or(text, |builtin| builtin.text);
        experiment::from_link(text.trim()).is_some() || has_system(text)
    }

    /// What it is, and what can be asked.
    pub fn about(&self) -> About {
        let head = |title: &str, summary: &str| match self.builtin {
            Some(builtin) => About { title: builtin.title(), summary: builtin.summary(), ..About::default() },
            None => {
                About { title: Text::untranslated(title), summary: Text::untranslated(summary), ..About::default() }
            }
        };
        let text = self.text.clone();
        let link = || to_link(&self.text);
        match &self.kind {
            Kind::Experiment(it) => About {
                text,
                link: link(),
                conditions: match self.system() {
                    Some((_, System::Store(store))) => store.conditions(),
                    Some((_, System::Schedule(schedule))) => schedule.conditions(),
                    _ => Vec::new(),
                },
                explorable: it.schedule.is_some() || it.model.is_some(),
                ..head(&it.title, &it.summary)
            },
            Kind::Scenario(it) => About {
                text,
                link: Some(link::encode(it, &[], Time::ZERO, None)),
                on_playground: true,
                conditions: self
                    .builtin
                    .and_then(Builtin::condition)
                    .into_iter()
                    .chain(script::conditions(it))
                    .collect(),
                ..head(&it.title, &it.summary)
            },
            Kind::Recorded(_) => About { text, link: link(), ..About::default() },
        }
    }

    /// What happens in it; `None` for a scenario of the scheduler, which the playground shows.
    ///
    /// # Errors
    /// What is wrong with an experiment.
    pub fn recording(&self) -> Result<Option<Recording>, String> {
        Ok(match &self.kind {
            Kind::Experiment(it) => Some(as_checked(match it.system().map_err(|problem| problem.message)? {
                System::Store(store) => store.run(it.seed),
                System::Schedule(schedule) => schedule.recording(),
                System::Model(model) => model.recording(),
                System::Threat(threat) => threat.run(it.seed),
            })),
            Kind::Scenario(_) => None,
            Kind::Recorded(recording) => Some((**recording).clone()),
        })
    }

    /// Tries `seeds` in their order until `condition` holds in a run, and shrinks that run. `progress` hears how many were
    /// tried, and cancels by answering false. Later seeds vary the parameters of a protocol that the text does not name.
    ///
    /// # Errors
    /// What is wrong with the condition, or that there is nothing to hunt in.
    pub fn hunt(
        &self,
        condition: &str,
        seeds: Range<u64>,
        progress: &mut dyn FnMut(u64) -> bool,
    ) -> Result<Option<Counterexample>, String> {
        let target = match (&self.kind, self.system()) {
            (Kind::Scenario(scenario), _) => Target::World(scenario),
            (_, Some((it, System::Schedule(schedule)))) => Target::Schedule(it, schedule),
            (_, Some((it, System::Store(store)))) => {
                return Ok(store.hunt(condition, seeds, progress)?.map(|found| {
                    let store::Counterexample { found_at, seed, store, steps_before, steps, storyboard } = found;
                    let text = Experiment { seed, store: Some(store), ..it.empty_copy() }.to_yaml();
                    let link = to_link(&text).unwrap_or_default();
                    Counterexample { seed: found_at, steps_before, steps, text, link, on_playground: false, storyboard }
                }));
            }
            _ => return Err(NOT_SEARCHABLE.to_owned()),
        };
        Hunt::new(target, condition, self.fixed_yaml.as_deref())?.run(seeds, progress)
    }

    /// The settings of a scenario that have no effect; none for any other subject.
    pub fn notes(&self) -> Vec<switchyard_scenario::Note> {
        if let Kind::Scenario(scenario) = &self.kind { scenario.notes() } else { Vec::new() }
    }

    /// The same, for a hunt that changes none of the protocol's parameters.
    #[must_use]
    pub fn as_given(self) -> Self {
        Self { fixed_yaml: None, ..self }
    }

    /// Makes an exploration begin where the steps of the schedule end.
    #[must_use]
    pub fn after_steps(self) -> Self {
        Self { after_steps: true, ..self }
    }

    /// What a hunt that finds nothing has not looked at.
    pub fn blind_spots(&self) -> Vec<Text> {
        match (&self.kind, self.system()) {
            (Kind::Scenario(scenario), _) => {
                let clocks = scenario.control.as_ref().and_then(|control| control.build().drift_allowed_ppm());
                let clocks = clocks.map(|_| {
                    text!("Clocks drifted only as far as the lease allows for.", "时钟的漂移均在租约容许的范围之内。")
                });
                clocks.into_iter().collect()
            }
            (_, Some((_, System::Schedule(it)))) if protocol_params::reads_locally(&it.control) => {
                vec![protocol_params::local_reads_text()]
            }
            _ => Vec::new(),
        }
    }

    /// Visits every order of steps within `limits`. `progress` cancels by answering false.
    ///
    /// # Errors
    /// That it has no steps to choose from.
    pub fn explore(&self, limits: &Limits, progress: &mut dyn FnMut(Progress) -> bool) -> Result<Exploration, String> {
        match self.system() {
            Some((_, System::Model(_))) if self.after_steps => {
                Err("only a schedule can be explored after its steps: a model begins at its start".to_owned())
            }
            Some((it, System::Model(model))) => {
                Ok(model
                    .explore(limits, progress, |model| Experiment { model: Some(model), ..it.empty_copy() }.to_yaml()))
            }
            Some((it, System::Schedule(schedule))) => {
                let space = schedule.state_space(if self.after_steps { &schedule.steps } else { &[] })?;
                let report =
                    space.explore(&Limits { states: limits.states.min(REPLICA_STATES_MAX), ..*limits }, progress);
                Ok(exploration(report, space.names(), |steps| it.with_steps(steps).to_yaml()))
            }
            _ => Err("only a schedule or a model has steps to choose from".to_owned()),
        }
    }

    /// For moments before `condition` first holds: in how many of `samples` other futures it comes to hold, too.
    ///
    /// # Errors
    /// What is wrong with the condition, or that it does not hold in this run.
    pub fn futures(&self, condition: &str, samples: u32) -> Result<(Vec<Chance>, Scale), String> {
        let samples = samples.clamp(1, SAMPLES_MAX);
        match (&self.kind, self.system()) {
            (Kind::Scenario(scenario), _) => Ok((script::futures(scenario, condition, samples)?, Scale::Microseconds)),
            (_, Some((it, System::Store(store)))) => {
                Ok((store.futures(it.seed, condition, samples)?, Scale::Microseconds))
            }
            (_, Some((_, System::Schedule(schedule)))) => Ok((schedule.futures(condition, samples)?, Scale::Steps)),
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
    /// The input is not a schedule of Raft.
    pub fn try_etcd_trace(&self) -> Result<crate::EtcdTrace, String> {
        match (&self.kind, self.system()) {
            (_, Some((_, System::Schedule(schedule)))) if schedule.control.key() == "raft" => Ok(schedule.etcd_trace()),
            (Kind::Scenario(_), _) => Err(SCENARIO_HAS_NO_ETCD_TRACE.to_owned()),
            _ => Err("only a schedule of Raft has such a trace".to_owned()),
        }
    }

    fn system(&self) -> Option<(&Experiment, System<'_>)> {
        let Kind::Experiment(experiment) = &self.kind else { return None };
        Some((experiment, experiment.system().ok()?))
    }
}

/// An experiment has its `until` within its system.
fn path_in_experiment<'p>(path: &'p str, keys: &[String]) -> Result<&'p str, String> {
    let has = |system: &str| keys.iter().any(|key| key == system);
    match path {
        "until" if has("store") => Ok("store.until"),
        "until" if has("threat") => Ok("threat.until"),
        "until" => Err("until: a schedule and a model have steps, and no time at which they end".to_owned()),
        path => Ok(path),
    }
}

fn selection(sets: &[(&str, &str)]) -> Result<Selection, String> {
    let mut selection = Selection::default();
    let value = |key| sets.iter().rfind(|set| set.0 == key).map(|set| set.1);
    selection.pattern = value("pattern").map(str::to_owned);
    let number = value("execution").map_or(Some(0), |number| number.parse::<usize>().ok()?.checked_sub(1));
    selection.execution = number.ok_or("execution: expected a number from 1")?;
    Ok(selection)
}

/// An experiment is checked even where it has no history. A question distinguishes it from a trace, which is not.
fn as_checked(mut recording: Recording) -> Recording {
    if recording.history.is_none() {
        let question =
            Question { consistency: Consistency::Linearizable, bound: Bound::default(), work: Work::DEFAULT };
        recording.question.get_or_insert(question);
    }
    recording
}

const SCENARIO_HAS_NO_ETCD_TRACE: &str = "a scenario does not record the contents of its messages, which etcd's \
    specification checks: write the run as a schedule of Raft, such as raft-two-campaigns";
const NOT_SEARCHABLE: &str = "it cannot be searched: expected a store, a schedule or a scenario of the scheduler";
