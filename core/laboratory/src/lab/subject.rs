//! Anything that the laboratory opens, behind one set of questions.

use super::Exploration;
use super::builtin::{Builtin, builtins};
use super::experiment::{self, Experiment, SYSTEMS, System, to_link};
use super::report::{About, Catch, exploration};
use super::schedule::Walked;
use super::script;
use super::store::Caught;
use crate::clock::Time;
use crate::scenario::Scenario;
use crate::yaml::top_keys;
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
            Kind::Experiment(it) => Some(match it.system().map_err(|problem| problem.message)? {
                System::Store(store) => store.run(it.seed),
                System::Schedule(schedule) => schedule.recording(),
                System::Model(model) => model.recording(),
                System::Threat(threat) => threat.run(it.seed),
            }),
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
        let catch = |found: Experiment, seed, [steps_before, steps]: [usize; 2], storyboard| {
            let text = found.to_yaml();
            let link = to_link(&text).unwrap_or_default();
            Catch { seed, steps_before, steps, text, link, on_playground: false, storyboard }
        };
        match (&self.kind, self.system()) {
            (Kind::Scenario(scenario), _) => script::hunt(scenario, condition, seeds, progress),
            (_, Some((it, System::Store(store)))) => Ok(store.hunt(condition, seeds, progress)?.map(|caught| {
                let Caught { found_at, seed, store, steps_before, steps, storyboard } = caught;
                catch(
                    Experiment { seed, store: Some(store), ..it.another() },
                    found_at,
                    [steps_before, steps],
                    storyboard,
                )
            })),
            (_, Some((it, System::Schedule(schedule)))) => {
                Ok(schedule.hunt(condition, seeds, progress)?.map(|walked| {
                    let Walked { seed, steps_before, steps, storyboard } = walked;
                    let counts = [steps_before, steps.len()];
                    catch(it.with_steps(steps), seed, counts, storyboard)
                }))
            }
            _ => Err(NO_CHANCE.to_owned()),
        }
    }

    /// Visits every order of steps within `limits`. `progress` cancels by answering false.
    ///
    /// # Errors
    /// That it has no steps to choose from.
    pub fn explore(&self, limits: &Limits, progress: &mut dyn FnMut(Progress) -> bool) -> Result<Exploration, String> {
        match self.system() {
            Some((it, System::Model(model))) => {
                Ok(model.explore(limits, progress, |model| Experiment { model: Some(model), ..it.another() }.to_yaml()))
            }
            Some((it, System::Schedule(schedule))) => {
                let (space, states) = (schedule.space()?, limits.states.min(REPLICA_STATES_MAX));
                let report = explore(&space, &Limits { states, ..*limits }, progress);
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
            _ => Err(NO_CHANCE.to_owned()),
        }
    }

    /// A schedule of Raft as lines of JSON for etcd's TLA+ trace specification; `None` for anything else.
    #[must_use]
    pub fn etcd_trace(&self) -> Option<String> {
        self.system()?.0.schedule.as_ref()?.etcd_trace()
    }

    fn system(&self) -> Option<(&Experiment, System<'_>)> {
        let Kind::Experiment(experiment) = &self.kind else { return None };
        Some((experiment, experiment.system().ok()?))
    }
}

const NO_CHANCE: &str = "it cannot be searched: expected a store, a schedule or a scenario of the scheduler";
