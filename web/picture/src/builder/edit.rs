//! The edits that the scenario builder's controls apply. The builder shows a scenario as service
//! tiers that call one another.

use super::fault::Fault;
use super::goal::LatencyGoal;
use super::system::TieredSystem;
use super::tiers;
use crate::library::OpenError;
use switchyard::policy::{Policy, Value};
use switchyard::scenario::{Call, Input, RunConfig, Scenario};
use switchyard_text::localise;

/// A change to a scenario. A `usize` is the index of a workload source, unless the variant
/// documents otherwise.
#[derive(Clone, Debug, PartialEq)]
pub enum Edit {
    /// Sets the field at a path (first) to a YAML value (second).
    Set(String, String),
    /// Selects a policy from the start of the run.
    Policy(Input),
    /// Sets the number of retries, using the current retry policy or a new one.
    Retries(usize, u32),
    /// Replaces the calls that the source's requests make to other tiers.
    Calls(usize, Vec<Call>),
    /// Adds a tier that the source calls.
    AddDownstream(usize),
    /// Adds a tier that takes over the source's clients and calls the source.
    AddUpstream(usize),
    Remove(usize),
    Rename(usize, String),
    /// Turns autoscaling on or off. The index is that of a tier.
    Autoscale(usize, bool),
    /// Removes the fault at an index, adds a fault, or both.
    Fault(Option<usize>, Option<Fault>),
    /// Sets the latency goal from a statistic and its upper bound as typed. An empty bound removes
    /// the goal.
    Goal(String, String),
}

impl Edit {
    /// Creates an edit that sets `path` to the user's `text`. The text is always treated as a
    /// single scalar; empty text restores the default.
    pub fn set_from_text(path: &str, text: &str) -> Self {
        Self::Set(path.to_owned(), to_yaml_scalar(text))
    }

    /// Applies the edit and returns the validated result. `system` must have been derived from
    /// `config`.
    ///
    /// # Errors
    /// Returns an error if the result is not a valid scenario.
    pub fn apply(
        &self,
        mut config: RunConfig,
        system: &TieredSystem,
    ) -> Result<RunConfig, OpenError> {
        let mut assignment = None;
        match self {
            Self::Set(path, value) => assignment = Some((path.clone(), value.clone())),
            Self::Policy(input) => _ = config.scenario.policies.apply_input(input),
            Self::Retries(source, count) => set_retries(&mut config.scenario, *source, *count),
            Self::Calls(source, calls) => tiers::set_calls(&mut config, *source, calls.clone()),
            Self::AddDownstream(source) => tiers::add(&mut config, system, *source, false),
            Self::AddUpstream(source) => tiers::add(&mut config, system, *source, true),
            Self::Remove(source) => tiers::remove(&mut config, system, *source),
            Self::Rename(source, name) => {
                if config.scenario.workload.iter().any(|other| other.class == name.trim()) {
                    return Err(localise!(
                        "there is a class {:?} already",
                        "已有名为“{}”的类别",
                        name.trim()
                    )
                    .into());
                }
                tiers::rename(&mut config, *source, name.trim());
            }
            Self::Autoscale(tier, is_on) => {
                tiers::set_autoscaler(&mut config, &system.tiers[*tier], *is_on)
            }
            Self::Fault(old, new) => {
                let script = &mut config.scenario.script;
                let steps = old
                    .and_then(|index| Fault::from_script(script).into_iter().nth(index))
                    .map(|(_, steps)| steps);
                tiers::remove_at(script, &steps.unwrap_or_default());
                new.iter().for_each(|fault| fault.insert_into(script));
            }
            Self::Goal(statistic, max) => {
                // `expect` holds the bounds that the run's metrics must meet.
                config.scenario.expect.retain(|metric, _| {
                    system.goal.as_ref().is_none_or(|goal| goal.metric != *metric)
                });
                if !max.trim().is_empty() {
                    let max = switchyard::scenario::from_text::<switchyard::clock::Duration>(
                        &to_yaml_scalar(max),
                    )?;
                    let goal = LatencyGoal {
                        metric: LatencyGoal::metric_key(&config.scenario, statistic),
                        max: max.as_secs_f64(),
                    };
                    config.scenario.expect.insert(goal.metric.clone(), goal.bounds());
                }
            }
        }
        // The summary described the scenario before the edit.
        config.scenario.summary.clear();
        let overrides: Vec<_> =
            assignment.iter().map(|(path, value)| (path.as_str(), value.as_str())).collect();
        // The `additions` are the scenario keys added after the first release.
        let mut config =
            RunConfig::new(config.scenario, config.additions).into_overridden(&overrides)?;
        // The goal's metric depends on whether there are clients, so move the goal when that
        // changes.
        if let Some(goal) = system.goal.as_ref().filter(|_| !matches!(self, Self::Goal(..)))
            && config.scenario.has_clients() != system.scenario().has_clients()
        {
            config.scenario.expect.remove(&goal.metric);
            config
                .scenario
                .expect
                .insert(LatencyGoal::metric_key(&config.scenario, goal.statistic()), goal.bounds());
        }
        Ok(config)
    }
}

fn to_yaml_scalar(text: &str) -> String {
    match text.trim() {
        "" => "null".to_owned(),
        number if number.parse::<f64>().is_ok_and(f64::is_finite) => number.to_owned(),
        text => serde_json::to_string(text).unwrap_or_default(),
    }
}

impl TieredSystem {
    /// Returns the maximum number of times that a failed request to `source` is retried.
    pub fn retries(&self, source: usize) -> u32 {
        let scenario = self.scenario();
        let policy = scenario.workload[source].retry.as_ref().or(scenario.policies.retry.as_ref());
        let params = policy
            .map(|policy| switchyard::view::PolicyView::from_policy(policy).params)
            .unwrap_or_default();
        match params.into_iter().find(|(key, _)| *key == "attempts") {
            Some((_, Value::Integer(attempts))) => attempts.max(1) as u32 - 1,
            _ => 0,
        }
    }
}

/// Sets the retry count of `source`. The source gets its own retry policy only if that differs from
/// the scenario's.
fn set_retries(scenario: &mut Scenario, source: usize, count: u32) {
    let default_policy = &scenario.policies.retry;
    let source_policy = &mut scenario.workload[source].retry;
    let with_attempts = |mut policy: Policy<_>| {
        policy.set("attempts", Value::Integer(i64::from(count) + 1)).is_ok().then_some(policy)
    };
    let policy = match count {
        0 => default_policy.as_ref().and_then(|_| Policy::new("none")),
        _ => [source_policy.take(), default_policy.clone(), Policy::new("full_jitter")]
            .into_iter()
            .flatten()
            .find_map(with_attempts),
    };
    *source_policy = policy.filter(|policy| default_policy.as_ref() != Some(policy));
}
