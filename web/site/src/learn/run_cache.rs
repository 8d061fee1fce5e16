//! Runs and caches the scenarios that lessons refer to, and reads their metrics.

use anyhow::{Context as _, Result, anyhow, bail};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use switchyard_api::builtin;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::expect::{self, ExpectationResult};
use switchyard_api::predicate::Predicate;
use switchyard_api::scenario::Scenario;
use switchyard_api::world::World;
use switchyard_view::embed::readout::metric_value;

/// A scenario, its overrides and the time up to which it is run.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct RunSpec {
    /// The name of a scenario in the book's folder, or of a built-in one.
    pub scenario: String,
    /// Paths and values, as `switchyard run --set` takes them.
    pub overrides: Vec<(String, String)>,
    /// The simulated time to stop at, or `None` to run to the end.
    pub at: Option<Time>,
}

/// A loader for the scenarios of a book (a collection of lessons) that caches the worlds
/// (simulation states) it has run.
pub struct RunCache {
    folder: PathBuf,
    worlds: RefCell<BTreeMap<RunSpec, World>>,
}

impl RunCache {
    /// Creates a cache that looks for scenarios in `folder` and then among the built-in ones. Also
    /// enables scripted policies.
    pub fn new(folder: PathBuf) -> Self {
        switchyard_script::install();
        Self { folder, worlds: RefCell::default() }
    }

    /// Returns whether the scenario `name` is a file in this cache's folder.
    pub fn is_local(&self, name: &str) -> bool {
        self.folder.join(format!("{name}.yaml")).is_file()
    }

    /// Returns the sorted names of the scenarios in this cache's folder.
    ///
    /// # Errors
    /// Returns an error if the folder cannot be read.
    pub fn local_scenario_names(&self) -> Result<Vec<String>> {
        // A book that uses only built-in scenarios has no folder.
        if !self.folder.is_dir() {
            return Ok(Vec::new());
        }
        let entries =
            fs::read_dir(&self.folder).with_context(|| self.folder.display().to_string())?;
        let mut names = Vec::new();
        for entry in entries {
            let path = entry?.path();
            if path.extension().is_some_and(|extension| extension == "yaml") {
                names.extend(path.file_stem().map(|stem| stem.to_string_lossy().into_owned()));
            }
        }
        names.sort();
        Ok(names)
    }

    /// Loads the scenario of `run` with its overrides applied.
    ///
    /// # Errors
    /// Returns an error if the scenario does not exist or is invalid with the overrides.
    pub fn scenario(&self, run: &RunSpec) -> Result<Scenario> {
        let name = &run.scenario;
        let overrides: Vec<_> =
            run.overrides.iter().map(|(path, value)| (path.as_str(), value.as_str())).collect();
        let parse =
            |text: &str| Scenario::parse_with(text, &overrides).with_context(|| name.clone());
        if self.is_local(name) {
            return parse(&fs::read_to_string(self.folder.join(format!("{name}.yaml")))?);
        }
        match builtin::SCENARIOS.iter().find(|(key, _)| key == name) {
            Some((_, text)) => parse(text),
            None => bail!(
                "there is no scenario {name:?}, neither in {} nor built in",
                self.folder.display()
            ),
        }
    }

    /// Calls `inspect` with the world at `run.at`, running the scenario unless it is cached.
    ///
    /// # Errors
    /// Returns an error if the scenario cannot be run.
    pub fn with_world<T>(&self, run: &RunSpec, inspect: impl FnOnce(&World) -> T) -> Result<T> {
        if !self.worlds.borrow().contains_key(run) {
            let mut world =
                World::new(&self.scenario(run)?).with_context(|| run.scenario.clone())?;
            world.run(run.at.unwrap_or(Time::NEVER), &mut ());
            self.worlds.borrow_mut().insert(run.clone(), world);
        }
        Ok(inspect(&self.worlds.borrow()[run]))
    }

    /// Returns the value of the metric `name` in `run`. A predicate evaluates to 1 or 0.
    ///
    /// # Errors
    /// Returns an error if the scenario cannot be run or has no such metric.
    pub fn metric(&self, run: &RunSpec, name: &str) -> Result<f64> {
        self.with_world(run, |world| metric_value(world, name))?
            .ok_or_else(|| anyhow!("{}: there is no figure {name:?}", run.scenario))
    }

    /// Returns the setting at `path`, taking defaults into account. Durations are in seconds.
    ///
    /// # Errors
    /// Returns an error if the scenario does not exist or has no number or duration at `path`.
    pub fn setting(&self, run: &RunSpec, path: &str) -> Result<f64> {
        let scenario = serde_json::to_value(self.scenario(run)?)?;
        let value = scenario.pointer(&format!("/{}", path.replace('.', "/")));
        let number = |value: &serde_json::Value| {
            value.as_f64().or_else(|| Some(parse_time(value.as_str()?).ok()?.as_secs_f64()))
        };
        value.and_then(number).ok_or_else(|| {
            anyhow!("{}: there is no setting {path:?} that is a number", run.scenario)
        })
    }

    /// Runs the scenario `name` and evaluates its claims: the expected metric values under its
    /// `expect` key.
    ///
    /// # Errors
    /// Returns an error if the scenario cannot be run.
    pub fn evaluate_claims(&self, name: &str) -> Result<Vec<ExpectationResult>> {
        let run = RunSpec { scenario: name.to_owned(), ..RunSpec::default() };
        let scenario = self.scenario(&run)?;
        self.with_world(&run, |world| expect::check_expectations(&scenario, &world.view(), world))
    }
}

/// Parses a predicate and checks its names against `scenario`.
///
/// # Errors
/// Returns an error if the predicate is malformed or uses an unknown name.
pub fn parse_predicate(text: &str, scenario: &Scenario) -> Result<Predicate> {
    let parsed = Predicate::parse(text).and_then(|predicate| {
        predicate.check_names(&scenario.condition_names()).map(|()| predicate)
    });
    parsed.map_err(|error| anyhow!("{text:?}: {error}"))
}

/// Parses a simulated time such as `1.5s`.
///
/// # Errors
/// Returns an error if `text` is not a duration.
pub fn parse_time(text: &str) -> Result<Time> {
    let duration: Duration =
        text.trim().parse().map_err(|error| anyhow!("{text:?} is no moment: {error}"))?;
    Ok(Time::ZERO + duration)
}
