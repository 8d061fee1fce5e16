//! What the builder's controls do to a scenario.

use super::fault::Fault;
use super::goal::Goal;
use super::system::System;
use super::tiers;
use crate::library::OpenError;
use switchyard::policy::{Policy, Value};
use switchyard::scenario::{Call, Input, RunConfig, Scenario};

/// Numbers are indexes: of a source, unless the variant says otherwise.
#[derive(Clone, Debug, PartialEq)]
pub enum Edit {
    /// Writes YAML to a path.
    Set(String, String),
    /// Puts a policy in force from the start.
    Policy(Input),
    /// A number of retries, under the policy in force or a new one.
    Retries(usize, u32),
    Calls(usize, Vec<Call>),
    /// Adds a tier that the source calls.
    AddBehind(usize),
    /// Adds a tier that takes the source's clients and calls it.
    AddInFront(usize),
    Remove(usize),
    Rename(usize, String),
    /// Of a tier.
    Autoscale(usize, bool),
    /// Takes the fault at an index away, adds one, or both.
    Fault(Option<usize>, Option<Fault>),
    /// A statistic and its bound as typed; without a bound there is no goal.
    Goal(String, String),
}

impl Edit {
    /// Sets a path to what was typed, which stays one value whatever it contains. Nothing typed is the default.
    pub fn typed(path: &str, text: &str) -> Self {
        Self::Set(path.to_owned(), scalar(text))
    }

    /// The edited scenario, checked. `system` is that of `config`.
    ///
    /// # Errors
    /// Why the result would be no scenario.
    pub fn apply(&self, mut config: RunConfig, system: &System) -> Result<RunConfig, OpenError> {
        let mut set = None;
        match self {
            Self::Set(path, value) => set = Some((path.clone(), value.clone())),
            Self::Policy(input) => _ = config.scenario.policies.set(input),
            Self::Retries(source, count) => set_retries(&mut config.scenario, *source, *count),
            Self::Calls(source, calls) => tiers::set_calls(&mut config, *source, calls.clone()),
            Self::AddBehind(source) => tiers::add(&mut config, system, *source, false),
            Self::AddInFront(source) => tiers::add(&mut config, system, *source, true),
            Self::Remove(source) => tiers::remove(&mut config, system, *source),
            Self::Rename(source, name) => {
                if config.scenario.workload.iter().any(|other| other.class == name.trim()) {
                    return Err(format!("there is a class {:?} already", name.trim()).into());
                }
                tiers::rename(&mut config, *source, name.trim());
            }
            Self::Autoscale(tier, is_on) => tiers::set_autoscaler(&mut config, &system.tiers[*tier], *is_on),
            Self::Fault(old, new) => {
                let script = &mut config.scenario.script;
                let steps = old.and_then(|index| Fault::all(script).into_iter().nth(index)).map(|(_, steps)| steps);
                tiers::remove_at(script, &steps.unwrap_or_default());
                new.iter().for_each(|fault| fault.insert_into(script));
            }
            Self::Goal(statistic, max) => {
                config.scenario.expect.retain(|metric, _| system.goal.as_ref().is_none_or(|it| it.metric != *metric));
                if !max.trim().is_empty() {
                    let max = switchyard::scenario::from_text::<switchyard::clock::Duration>(&scalar(max))?;
                    let goal = Goal { metric: Goal::metric(&config.scenario, statistic), max: max.as_secs_f64() };
                    config.scenario.expect.insert(goal.metric.clone(), goal.bounds());
                }
            }
        }
        // The summary was about the scenario as it stood.
        config.scenario.summary.clear();
        let sets: Vec<_> = set.iter().map(|(path, value)| (path.as_str(), value.as_str())).collect();
        let mut config = RunConfig::new(config.scenario, config.additions.trimmed()).changed(&sets)?;
        // A system that has gained or lost its clients keeps its goal.
        if let Some(goal) = system.goal.as_ref().filter(|_| !matches!(self, Self::Goal(..)))
            && config.scenario.has_clients() != system.scenario().has_clients()
        {
            config.scenario.expect.remove(&goal.metric);
            config.scenario.expect.insert(Goal::metric(&config.scenario, goal.statistic()), goal.bounds());
        }
        Ok(config)
    }
}

fn scalar(text: &str) -> String {
    match text.trim() {
        "" => "null".to_owned(),
        number if number.parse::<f64>().is_ok_and(f64::is_finite) => number.to_owned(),
        text => serde_json::to_string(text).unwrap_or_default(),
    }
}

impl System {
    /// How often a failed request to a source is tried again.
    pub fn retries(&self, source: usize) -> u32 {
        let scenario = self.scenario();
        let policy = scenario.workload[source].retry.as_ref().or(scenario.policies.retry.as_ref());
        let params = policy.map(|policy| switchyard::view::PolicyView::of(policy).params).unwrap_or_default();
        match params.into_iter().find(|(key, _)| *key == "attempts") {
            Some((_, Value::Integer(attempts))) => attempts.max(1) as u32 - 1,
            _ => 0,
        }
    }
}

/// A source says nothing that the scenario's policy says already.
fn set_retries(scenario: &mut Scenario, source: usize, count: u32) {
    let shared = &scenario.policies.retry;
    let own = &mut scenario.workload[source].retry;
    let with_attempts =
        |mut policy: Policy<_>| policy.set("attempts", Value::Integer(i64::from(count) + 1)).is_ok().then_some(policy);
    let policy = match count {
        0 => shared.as_ref().and_then(|_| Policy::new("none")),
        _ => [own.take(), shared.clone(), Policy::new("full_jitter")].into_iter().flatten().find_map(with_attempts),
    };
    *own = policy.filter(|policy| shared.as_ref() != Some(policy));
}
