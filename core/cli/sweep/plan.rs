//! A parameter sweep's plan: its file format, and the scenarios that it expands to. A setting is
//! one combination of the varied values, and a trial runs one setting under one seed.

use crate::scripts::{self, ScriptFile};
use crate::{input, memory, notes};
use anyhow::{Context as _, Result, bail, ensure};
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::path::Path;
use switchyard_api::export::database::{EarlyStopRule, SETTINGS_MAX, SweepDesign};
use switchyard_api::internal::{expand_range, remove_policy_changes};
use switchyard_api::race::{self, ComparedMetric, LaneNote, Setting};
use switchyard_api::scenario::override_pairs;
use switchyard_api::scenario::{self, Scenario};

/// The extra memory in bytes allowed for each trial's result, and for each task listed in each
/// setting's scenario.
const ITEM_BYTES: u64 = 1_000;

#[derive(Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Plan {
    version: u32,
    #[serde(default)]
    title: String,
    scenario: String,
    /// The overrides common to all settings, by field path.
    #[serde(default)]
    set: OrderedMap<Value>,
    /// The values to try for each varied field, by field path.
    #[serde(default)]
    vary: OrderedMap<Value>,
    seeds: u32,
    /// The metrics to compare.
    #[serde(default, alias = "metrics")]
    figures: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    stop: Option<EarlyStopRule>,
    /// The sources of script files by file name, so that the plan can be sent to another machine
    /// without them.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    scripts: BTreeMap<String, String>,
}

pub struct LoadedSweep {
    /// The settings, metrics and seeds.
    pub design: SweepDesign,
    /// The base scenario as YAML, with the plan's common overrides applied.
    pub scenario_yaml: String,
    /// The scenario of each setting, in the order of `design.settings`.
    pub scenarios: Vec<Scenario>,
    pub metrics: Vec<ComparedMetric>,
    /// Warnings for the user about the settings, which count as lanes of a comparison.
    pub notes: Vec<LaneNote>,
    plan: Plan,
}

impl LoadedSweep {
    /// Reads the plan in `file`. The `script_files` are applied before the plan's own overrides.
    /// `columns` maps the headings if the scenario is a table of tasks.
    pub fn read(
        file: &Path,
        script_files: &[ScriptFile],
        columns: &input::Columns,
    ) -> Result<Self> {
        let name = file.to_str().context("the plan's name is not in UTF-8")?;
        let text = input::read_utf8(name)?;
        let read = || {
            Self::from_plan(
                scenario::from_text(&text)?,
                file.parent().unwrap_or(Path::new("")),
                script_files,
                columns,
            )
        };
        read().with_context(|| name.to_owned())
    }

    /// Returns the plan serialised for another machine, where the scenario must be next to it as
    /// `scenario.yaml`.
    pub fn portable_plan(&self) -> Result<String> {
        let title = self.design.title.clone();
        let scenario = "scenario.yaml".to_owned();
        Ok(serde_json::to_string(&Plan {
            title,
            scenario,
            set: OrderedMap::default(),
            ..self.plan.clone()
        })? + "\n")
    }

    /// Returns the hash that identifies the sweep's results.
    pub fn key(&self) -> String {
        self.design.results_hash(&self.scenario_yaml)
    }

    fn from_plan(
        mut plan: Plan,
        folder: &Path,
        script_files: &[ScriptFile],
        columns: &input::Columns,
    ) -> Result<Self> {
        ensure!(
            plan.version == 1,
            "version: this program reads plans of version 1, not {}",
            plan.version
        );

        let relative_path = folder.join(&plan.scenario);
        let source = match relative_path.to_str() {
            Some(path) if relative_path.is_file() => path,
            _ => &plan.scenario,
        };

        let mut read = |name: &str| {
            if let Some(text) = plan.scripts.get(name) {
                return Ok(text.clone());
            }
            let text = input::read_text_any_encoding(&folder.join(name).to_string_lossy())?;
            plan.scripts.insert(name.to_owned(), text.clone());
            Ok(text)
        };
        let mut common =
            build_setting(plan.set.0.iter().map(|(path, value)| (path, value))).context("set")?;
        scripts::inline_script_files(&mut common, &mut read).context("set")?;
        // The design has the scripts' texts, so an edited script starts a new sweep.
        let mut settings = expand_settings(&plan.vary).context("vary")?;
        for setting in &mut settings {
            scripts::inline_script_files(setting, &mut read).context("vary")?;
        }

        let overrides: Vec<_> = script_files
            .iter()
            .flat_map(ScriptFile::overrides)
            .chain(override_pairs(&common.sets))
            .collect();
        let input::LoadedScenario { scenario: base, mut notes, .. } =
            columns.load_scenario_to_vary(source, &overrides, &mut settings).context("scenario")?;

        let title = [&plan.title, &base.title]
            .into_iter()
            .find(|title| !title.is_empty())
            .unwrap_or(&plan.scenario);
        let keys: Vec<_> = plan
            .figures
            .iter()
            .map(|name| ComparedMetric::from_key(name).key().to_owned())
            .collect();
        let design = SweepDesign {
            title: title.clone(),
            version: env!("CARGO_PKG_VERSION").to_owned(),
            settings,
            figures: if keys.is_empty() { vec!["turnaround_mean".to_owned()] } else { keys },
            first_seed: base.seed.to_string(),
            seeds: plan.seeds,
            stop: plan.stop,
        };
        design.check().map_err(anyhow::Error::msg)?;
        let tasks: usize = base.workload.iter().map(|source| source.tasks.len()).sum();
        memory::allow_extra_bytes(
            (design.max_trials() as u64 + design.settings.len() as u64 * tasks as u64) * ITEM_BYTES,
        );

        let metrics = design
            .figures
            .iter()
            .map(|key| ComparedMetric::parse(key, &base).map_err(anyhow::Error::msg))
            .collect::<Result<_>>()?;
        let configure = |setting: &Setting| {
            scenario_for(&base, setting).with_context(|| format!("vary: {}", setting.name))
        };
        let mut scenarios = design.settings.iter().map(configure).collect::<Result<Vec<_>>>()?;
        // As in a race, the scenario may not replace a policy that a setting chooses.
        remove_policy_changes(&mut design.settings.iter().zip(&mut scenarios).collect::<Vec<_>>());

        notes.extend(scripts::unused_script_notes(script_files, scenarios.iter()));
        notes.extend(scripts::suppressed_output_note(scenarios.iter()));
        let notes =
            notes::report_lane_notes(&notes, &overrides, design.settings.iter().zip(&scenarios));
        Ok(Self { design, scenario_yaml: base.to_yaml(), scenarios, metrics, notes, plan })
    }
}

/// Expands the values of one varied field: either a range such as `5..9`, or a list that may
/// contain such ranges.
fn expand_values(spec: &Value) -> Option<Vec<Value>> {
    let range = |value: &Value| {
        Some(
            expand_range(value.as_str()?)?
                .iter()
                .filter_map(|number| number.parse().ok())
                .collect(),
        )
    };
    let list = || {
        Some(
            spec.as_array()?
                .iter()
                .flat_map(|element| range(element).unwrap_or_else(|| vec![element.clone()]))
                .collect(),
        )
    };
    range(spec).or_else(list)
}

/// Returns every combination of the values in `vary`, with the last field changing fastest.
fn expand_settings(vary: &OrderedMap<Value>) -> Result<Vec<Setting>> {
    let axis = |(path, spec): &(String, Value)| {
        expand_values(spec)
            .with_context(|| format!("{path}: expected a list of values, or a range such as 5..9"))
    };
    let axes = vary.0.iter().map(axis).collect::<Result<Vec<_>>>()?;

    let mut combinations = vec![Vec::new()];
    for ((path, _), values) in vary.0.iter().zip(&axes) {
        ensure!(
            path != "seed",
            "every setting runs under the same seeds: the first is `seed` under `set`"
        );
        let count = combinations.len() * values.len();
        ensure!(
            (1..=SETTINGS_MAX).contains(&count),
            "{path}: expected 1 to {SETTINGS_MAX} settings in all, not {count}"
        );
        combinations = combinations
            .iter()
            .flat_map(|overrides| {
                values.iter().map(move |value| [&overrides[..], &[(path, value)]].concat())
            })
            .collect();
    }

    let settings = combinations
        .into_iter()
        .map(|overrides| build_setting(overrides.into_iter()))
        .collect::<Result<Vec<_>>>()?;
    let mut names = BTreeSet::new();
    if let Some(duplicate) = settings.iter().find(|setting| !names.insert(&setting.name)) {
        bail!("{} occurs twice", duplicate.name);
    }
    Ok(settings)
}

/// Builds a setting from field paths and values, with the same path syntax and naming as
/// `switchyard race`.
fn build_setting<'a>(overrides: impl Iterator<Item = (&'a String, &'a Value)>) -> Result<Setting> {
    let overrides: Vec<_> = overrides.map(|(path, value)| format!("{path}={value}")).collect();
    race::parse_setting(&if overrides.is_empty() {
        "as-is".to_owned()
    } else {
        overrides.join(",")
    })
    .map_err(anyhow::Error::msg)
}

/// Returns `base` with `setting` applied.
fn scenario_for(base: &Scenario, setting: &Setting) -> Result<Scenario> {
    if setting.sets.is_empty() {
        return Ok(base.clone());
    }
    Ok(base.clone().into_overridden(&override_pairs(&setting.sets))?)
}

/// A map that preserves the order of its entries in the file.
#[derive(Clone, Default)]
struct OrderedMap<T>(Vec<(String, T)>);

impl<T: Serialize> Serialize for OrderedMap<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(key, value)| (key, value)))
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for OrderedMap<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(Self(Vec::new()))
    }
}

impl<'de, T: Deserialize<'de>> Visitor<'de> for OrderedMap<T> {
    type Value = Self;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("paths with their values")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut map: A) -> Result<Self, A::Error> {
        while let Some(entry) = map.next_entry()? {
            self.0.push(entry);
        }
        Ok(self)
    }
}
