//! Anything that the laboratory opens, behind one set of questions.

use super::builtin::{Builtin, builtins};
use super::experiment::{self, Experiment, SYSTEMS, to_link};
use super::report::{About, Catch, Exploration};
use super::schedule::Schedule;
use super::script;
use crate::clock::Time;
use crate::scenario::Scenario;
use crate::scenario::yaml::top_keys;
use crate::{builtin, link};
use std::ops::Range;
use switchyard_diagram::{Chance, Recording, Scale, Text};
use switchyard_explore::{Limits, Progress, explore};

/// The most futures from one moment.
const SAMPLES_MAX: u32 = 10_000;
/// A state of real replicas takes kilobytes, where one of a textbook's models takes bytes.
const REPLICA_STATES_MAX: u64 = 3_000_000;

/// An experiment, a scenario of the scheduler, or a history or trace from elsewhere.
#[derive(Clone, Debug)]
pub struct Subject {
    text: String,
    kind: Kind,
    builtin: Option<&'static Builtin>,
}

#[derive(Clone, Debug)]
enum Kind {
    Experiment(Box<Experiment>),
    Scenario(Box<Scenario>),
    Recorded(Box<Recording>),
}

impl Subject {
    /// Opens the name of a built-in of the laboratory or the playground, a link of either, or the text of a file.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn open(text: &str) -> Result<Self, String> {
        Self::open_with(text, &[])
    }

    /// The same with some values of a scenario replaced.
    ///
    /// # Errors
    /// As for [`Subject::open`].
    pub fn open_with(text: &str, sets: &[(&str, &str)]) -> Result<Self, String> {
        let short = text.trim();
        let name = short.strip_prefix('#').unwrap_or(short);
        let named = builtins().map(|it| (it.name, it.text)).chain(builtin::SCENARIOS.iter().copied());
        let text = match named.into_iter().find(|(known, _)| *known == name) {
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
            Kind::Experiment(Experiment::parse_with(&text, sets).map_err(|error| error.to_string())?.into())
        } else if has(&["version", "nodes"]) {
            Kind::Scenario(Scenario::parse_with(&text, sets).map_err(|error| error.to_string())?.into())
        } else {
            Kind::Recorded(switchyard_diagram::read(&text).map_err(|error| error.to_string())?.into())
        };
        Ok(Self { builtin: builtins().find(|builtin| builtin.text == text), text, kind })
    }

    /// True for the name of a built-in of the laboratory, one of its links, and the text of an experiment.
    #[must_use]
    pub fn is_experiment(text: &str) -> bool {
        let has_system = |text: &str| top_keys(text).iter().any(|key| SYSTEMS.contains(&key.as_ref()));
        let text = builtins().find(|builtin| builtin.name == text).map_or(text, |builtin| builtin.text);
        experiment::from_link(text.trim()).is_some() || has_system(text)
    }

    /// What it is, and what can be asked.
    #[must_use]
    pub fn about(&self) -> About {
        let head = |title: &str, summary: &str| match self.builtin {
            Some(builtin) => About { title: builtin.title(), summary: builtin.summary(), ..About::default() },
            None => About { title: Text::same(title), summary: Text::same(summary), ..About::default() },
        };
        let (text, link) = (self.text.clone(), || to_link(&self.text));
        match &self.kind {
            Kind::Experiment(it) => About {
                text,
                link: link(),
                conditions: it.schedule.as_ref().map(Schedule::conditions).unwrap_or_default(),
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
    /// None at present: whatever opens has a recording.
    pub fn recording(&self) -> Result<Option<Recording>, String> {
        Ok(match &self.kind {
            Kind::Experiment(it) => {
                it.schedule.as_ref().map(Schedule::recording).or_else(|| Some(it.model.as_ref()?.recording()))
            }
            Kind::Scenario(_) => None,
            Kind::Recorded(recording) => Some((**recording).clone()),
        })
    }

    /// Tries `seeds` in their order until `condition` holds in a run, and shrinks that run. `progress` hears how many were
    /// tried, and cancels by answering false.
    ///
    /// # Errors
    /// What is wrong with the condition, or that there is nothing to hunt in.
    pub fn hunt(
        &self,
        condition: &str,
        seeds: Range<u64>,
        progress: &mut dyn FnMut(u64) -> bool,
    ) -> Result<Option<Catch>, String> {
        let (found, seed, steps_before, steps, storyboard) = match (&self.kind, self.schedule()) {
            (Kind::Scenario(scenario), _) => return script::hunt(scenario, condition, seeds, progress),
            (Kind::Experiment(it), Some(schedule)) => {
                let Some((seed, before, found, story)) = schedule.hunt(condition, seeds, progress)? else {
                    return Ok(None);
                };
                let steps = found.steps.len();
                (Experiment { schedule: Some(found), ..it.another() }, seed, before, steps, story)
            }
            _ => return Err(NO_CHANCE.to_owned()),
        };
        let text = found.to_yaml();
        let link = to_link(&text).unwrap_or_default();
        Ok(Some(Catch { seed, steps_before, steps, text, link, on_playground: false, storyboard }))
    }

    /// Visits every order of steps within `limits`. `progress` cancels by answering false.
    ///
    /// # Errors
    /// That it has no steps to choose from.
    pub fn explore(&self, limits: &Limits, progress: &mut dyn FnMut(Progress) -> bool) -> Result<Exploration, String> {
        let nothing = || "only a schedule or a model can be explored: hunt in this one".to_owned();
        let Kind::Experiment(it) = &self.kind else { return Err(nothing()) };
        if let Some(model) = &it.model {
            return Ok(
                model.explore(limits, progress, |model| Experiment { model: Some(model), ..it.another() }.to_yaml())
            );
        }
        let schedule = it.schedule.as_ref().ok_or_else(nothing)?;
        let (space, limits) = (schedule.space()?, Limits { states: limits.states.min(REPLICA_STATES_MAX), ..*limits });
        let written =
            |steps| Experiment { schedule: Some(Schedule { steps, ..schedule.clone() }), ..it.another() }.to_yaml();
        Ok(Exploration::of(explore(&space, &limits, progress), space.names(), written))
    }

    /// For moments before `condition` first holds: in how many of `samples` other futures it comes to hold, too.
    ///
    /// # Errors
    /// What is wrong with the condition, or that it does not hold in this run.
    pub fn futures(&self, condition: &str, samples: u32) -> Result<(Vec<Chance>, Scale), String> {
        let samples = samples.clamp(1, SAMPLES_MAX);
        match (&self.kind, self.schedule()) {
            (Kind::Scenario(scenario), _) => Ok((script::futures(scenario, condition, samples)?, Scale::Microseconds)),
            (_, Some(schedule)) => Ok((schedule.futures(condition, samples)?, Scale::Steps)),
            _ => Err(NO_CHANCE.to_owned()),
        }
    }

    fn schedule(&self) -> Option<&Schedule> {
        if let Kind::Experiment(it) = &self.kind { it.schedule.as_ref() } else { None }
    }
}

const NO_CHANCE: &str = "there is no chance in it: expected a store, a schedule or a scenario of the scheduler";
