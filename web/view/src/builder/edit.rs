//! The edits that the scenario builder's controls apply. The builder shows a scenario as service
//! tiers that call one another.

use super::fault::{Fault, check_start, late_fault_starts};
use super::goal::LatencyGoal;
use super::new_tier;
use super::setting::{Change, Refusal, to_yaml_scalar};
use super::setting_table::split_indexes;
use super::system::TieredSystem;
use super::tiers;
use crate::library::OpenError;
use crate::text::{Lang, Text};
use serde_json::Value;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::scenario::{Arrivals, RateRow, RateTable, Scenario};
use switchyard_api::system::TierKind;
use switchyard_text::message;

/// The time between the last row of a load table and an added one.
const LOAD_STEP_LENGTH: Duration = Duration::from_millis(10_000);

/// A change to a scenario. A `usize` is the index of a workload source, unless the variant
/// documents otherwise.
#[derive(Clone, Debug, PartialEq)]
pub enum Edit {
    /// Sets the field at a path (first) to a YAML value (second).
    Set(String, String),
    /// Scales the source's load table, so that it begins with this rate.
    BaseRate(usize, f64),
    /// Appends a row to the source's load table.
    AddLoadStep(usize),
    /// Removes the row at an index (second) from the source's load table.
    RemoveLoadStep(usize, usize),
    /// Makes the first source call the second.
    Connect(usize, usize),
    /// Removes the source's call at a position (second).
    Disconnect(usize, usize),
    /// Adds an endpoint to the source's tier.
    AddEndpoint(usize),
    /// Adds a tier that the source calls.
    AddDownstream(usize, TierKind),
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
    /// `scenario`.
    ///
    /// # Errors
    /// Returns an error if the result is not a valid scenario.
    pub fn apply(
        &self,
        mut scenario: Scenario,
        system: &TieredSystem,
    ) -> Result<Scenario, OpenError> {
        self.restructure(&mut scenario, system)?;
        // The summary described the scenario before the edit.
        scenario.summary.clear();

        let inherited;
        let mut overrides = Vec::new();
        if let Self::Set(path, value) = self {
            // A class gets a copy of the default policy before one of its parameters changes.
            inherited = system.inherited_policy(path);
            overrides.extend(inherited.as_ref().map(|(root, policy)| (*root, policy.as_str())));
            overrides.push((path.as_str(), value.as_str()));
        }
        let mut scenario = scenario.into_overridden(&overrides)?;

        // A scenario may come with late faults, and must stay editable so that they can be moved.
        let late_starts = late_fault_starts(&scenario);
        if late_starts.len() > late_fault_starts(&system.scenario).len() {
            check_start(late_starts[0], scenario.until)?;
        }

        // The goal's metric depends on whether there are clients, so move the goal when that
        // changes.
        if let Some(goal) = &system.goal
            && !matches!(self, Self::Goal(..))
            && scenario.has_clients() != system.scenario().has_clients()
        {
            scenario.expect.remove(&goal.metric);
            scenario
                .expect
                .insert(LatencyGoal::metric_key(&scenario, goal.statistic()), goal.bounds());
        }
        Ok(scenario)
    }

    /// Words the `error` of this edit with the labels of controls, instead of paths.
    pub fn refusal(&self, error: &OpenError, system: &TieredSystem, lang: Lang) -> Refusal {
        let mut path = match self {
            Self::Set(path, _) => path.clone(),
            Self::Rename(source, _) => format!("workload.{source}.class"),
            Self::BaseRate(source, _) => format!("workload.{source}.arrivals.table"),
            _ => String::new(),
        };

        let mut message = replace_paths(&error.message, system, lang);
        let is_elsewhere =
            path.is_empty() || !(path.starts_with(&error.path) || error.path.starts_with(&path));
        if is_elsewhere && let Some(name) = name_of(&error.path, system, lang) {
            message = lang.translate_with(Text::SettingLabelled, &[&name, &message]);
        }

        if system.setting(&path, lang).is_none() {
            path.clear();
        }
        Refusal { path, message }
    }

    /// Makes the edits that are more than an override of one path.
    fn restructure(&self, scenario: &mut Scenario, system: &TieredSystem) -> Result<(), OpenError> {
        match *self {
            Self::Set(ref path, ref value) => scenario.retarget_script(path, value)?,
            Self::BaseRate(source, rate) => {
                let base = system.base_rate(source).unwrap_or(rate);
                edit_load(scenario, source, &|table| table.scale(rate / base));
            }
            Self::AddLoadStep(source) => edit_load(scenario, source, &|table| {
                let at = table.rows.last().map_or(Time(0), |last| last.at + LOAD_STEP_LENGTH);
                table.rows.push(RateRow::step(at, 1.5 * table.peak_rate()));
            }),
            Self::RemoveLoadStep(source, row) => {
                edit_load(scenario, source, &|table| _ = table.rows.remove(row));
            }
            Self::Connect(caller, callee) => new_tier::connect(scenario, system, caller, callee),
            Self::Disconnect(caller, position) => {
                let mut calls = scenario.calls_of(caller).to_vec();
                calls.remove(position);
                tiers::set_calls(scenario, caller, calls);
            }
            Self::AddEndpoint(source) => new_tier::add_endpoint(scenario, system, source),
            Self::AddDownstream(source, kind) => {
                new_tier::add_downstream(scenario, system, source, kind)
            }
            Self::AddUpstream(source) => new_tier::add_upstream(scenario, system, source),
            Self::Remove(source) => tiers::remove(scenario, system, source),
            Self::Rename(source, ref name) => {
                if scenario.workload.iter().any(|other| other.class == *name) {
                    return Err(message!("{name:?} is already in use", "“{name}”已被使用").into());
                }
                tiers::rename(scenario, source, name);
            }
            Self::Autoscale(tier, is_on) => {
                tiers::set_autoscaler(scenario, &system.tiers[tier], is_on)
            }
            Self::Fault(old, ref new) => Fault::replace(scenario, old, new.as_ref()),
            Self::Goal(ref statistic, ref max) => set_goal(scenario, system, statistic, max)?,
        }
        Ok(())
    }
}

impl From<Change> for Edit {
    fn from(Change { path, yaml }: Change) -> Self {
        let (pattern, indexes) = split_indexes(&path);
        match (pattern.as_str(), &indexes[..], serde_json::from_str(&yaml)) {
            ("workload.*.class", &[source], Ok(Value::String(name))) => Self::Rename(source, name),
            ("workload.*.arrivals.table", &[source], Ok(Value::Number(rate))) => {
                Self::BaseRate(source, rate.as_f64().unwrap_or_default())
            }
            _ => Self::Set(path, yaml),
        }
    }
}

fn edit_load(scenario: &mut Scenario, source: usize, edit: &dyn Fn(&mut RateTable)) {
    if let Some(Arrivals::Table(table)) = &mut scenario.workload[source].arrivals {
        edit(table);
    }
}

fn set_goal(
    scenario: &mut Scenario,
    system: &TieredSystem,
    statistic: &str,
    max: &str,
) -> Result<(), OpenError> {
    // `expect` holds the bounds that the run's metrics must meet.
    if let Some(goal) = &system.goal {
        scenario.expect.remove(&goal.metric);
    }
    if !max.trim().is_empty() {
        let max = switchyard_api::scenario::from_text::<Duration>(&to_yaml_scalar(max))?;
        let goal = LatencyGoal {
            metric: LatencyGoal::metric_key(scenario, statistic),
            max: max.as_secs_f64(),
        };
        scenario.expect.insert(goal.metric.clone(), goal.bounds());
    }
    Ok(())
}

/// Returns the name that the builder has for `path`: its tier, its label, or both.
fn name_of(path: &str, system: &TieredSystem, lang: Lang) -> Option<String> {
    if path.starts_with("script.") {
        return Some(lang.translate(Text::BuildFault).to_owned());
    }
    let tier = system.tier_at(path).map(|tier| system.tiers[tier].name.clone());
    match (system.setting(path, lang).map(|setting| setting.label), tier) {
        (Some(label), Some(tier)) => {
            Some(lang.translate_with(Text::SettingOfTier, &[&label, &tier]))
        }
        (label, tier) => label.or(tier),
    }
}

/// Replaces the dotted paths in `message` by their names.
fn replace_paths(message: &str, system: &TieredSystem, lang: Lang) -> String {
    let is_separator = |ch: char| !ch.is_ascii_alphanumeric() && !"._".contains(ch);
    let mut text = String::new();
    for part in message.split_inclusive(is_separator) {
        let word = part.trim_end_matches(is_separator);
        let name = if word.contains('.') { name_of(word, system, lang) } else { None };
        text += name.as_deref().unwrap_or(word);
        text += &part[word.len()..];
    }
    text
}
