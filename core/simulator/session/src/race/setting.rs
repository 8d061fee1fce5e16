//! Settings: the scenario overrides that define the lanes (competing configurations) of a race,
//! and their application to a scenario.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt;
use std::ops::RangeInclusive;
use switchyard_scenario::{
    BatchJob, Input, Policies, Problem, Scenario, Source, Step, override_pairs,
};
use switchyard_text::{Message, message, phrase};

/// The allowed number of lanes in a race.
pub const LANE_COUNT_RANGE: RangeInclusive<usize> = 2..=6;

/// The allowed number of seeds in a race.
pub const SEED_COUNT_RANGE: RangeInclusive<u32> = 1..=1_000;

/// The overrides that one lane applies to the scenario, as in [`Scenario::with`]. There are none
/// for the unchanged scenario.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Setting {
    /// The lane's name in tables and charts.
    pub name: String,
    /// The overrides, as paths and YAML values.
    pub sets: Vec<(String, String)>,
}

/// A lane of a race.
#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    /// The lane's name and overrides.
    pub setting: Setting,
    /// The scenario with the overrides applied.
    pub scenario: Scenario,
}

/// An error that prevents a race from running.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RaceError {
    /// The name of the affected lane, or empty if the error concerns the whole race.
    pub lane: String,
    /// The problem and its path in the scenario.
    pub problem: Problem,
}

impl RaceError {
    pub(super) fn for_race(message: impl Into<Message>) -> Self {
        Self {
            lane: String::new(),
            problem: Problem { path: String::new(), message: message.into() },
        }
    }

    pub(super) fn for_lane(lane: &Lane, problem: Problem) -> Self {
        Self { lane: lane.setting.name.clone(), problem }
    }
}

impl fmt::Display for RaceError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.lane.is_empty() {
            self.problem.fmt(f)
        } else {
            f.write_str(&message!("lane {}: {}", "赛道 {}：{}", self.lane, self.problem))
        }
    }
}

impl std::error::Error for RaceError {}

/// Returns a lane for each of `settings`, applied to `base`. The scenario's expectations are
/// dropped. So is every scripted input or action of an alarm that would replace a policy under
/// comparison, unless the lane sets it, so that each lane keeps its stated policies.
///
/// # Errors
/// Returns an error if there are too few or too many lanes, if a setting does not fit the scenario,
/// or if it would change the tasks, the seed or the end time.
pub fn lanes(base: &Scenario, settings: &[Setting]) -> Result<Vec<Lane>, RaceError> {
    if !LANE_COUNT_RANGE.contains(&settings.len()) {
        let min = LANE_COUNT_RANGE.start();
        let max = LANE_COUNT_RANGE.end();
        return Err(RaceError::for_race(message!(
            "a race has {min} to {max} lanes, not {}",
            "一次竞赛有 {min} 到 {max} 条赛道，而不是 {} 条",
            settings.len()
        )));
    }

    let base = Scenario { expect: BTreeMap::new(), ..base.clone() };
    let lane = |setting: &Setting| {
        let overrides = override_pairs(&setting.sets);
        let problem = |problem| RaceError { lane: setting.name.clone(), problem };
        let scenario = if overrides.is_empty() {
            base.check().map(|()| base.clone()).map_err(problem)?
        } else {
            base.clone()
                .into_overridden(&overrides)
                .map_err(|error| problem(Problem { path: error.path, message: error.message }))?
        };

        let checks = [
            ("workload", has_same_tasks(&scenario, &base)),
            ("batch.jobs", jobs(&scenario) == jobs(&base)),
            ("seed", scenario.seed == base.seed),
            ("until", scenario.until == base.until),
        ];
        match checks.iter().find(|(_, is_equal)| !is_equal) {
            None => Ok(Lane { setting: setting.clone(), scenario }),
            Some((path, _)) => {
                let message = phrase!(
                    "the lanes of a race have the same tasks for the same time: set this for all \
                     of them",
                    "各赛道的任务和时间必须相同：请对所有赛道一起设置"
                );
                Err(problem(Problem { path: (*path).to_owned(), message: message.into() }))
            }
        }
    };

    let mut lanes = settings.iter().map(lane).collect::<Result<Vec<_>, _>>()?;
    for lane in &mut lanes {
        disambiguate_name(&mut lane.setting, settings);
    }
    keep_compared_policies(&mut lanes);
    Ok(lanes)
}

/// Names `setting` by its whole paths, if one of `all` has the same name for other paths.
/// Settings are parsed and named one at a time, so a clash shows only once they form a race.
fn disambiguate_name(setting: &mut Setting, all: &[Setting]) {
    let is_ambiguous = all.iter().any(|other| {
        let mut pairs = other.sets.iter().zip(&setting.sets);
        other.name == setting.name && pairs.any(|((left, _), (right, _))| left != right)
    });
    if is_ambiguous {
        let names: Vec<_> =
            setting.sets.iter().map(|(path, value)| format!("{path}={value}")).collect();
        setting.name = names.join(" ");
    }
}

/// Returns whether two workloads have the same requests and calls. They may differ in how these are
/// served: in the replicas, threads, policies and caches of a tier, and in how calls are made.
fn has_same_tasks(a: &Scenario, b: &Scenario) -> bool {
    let tasks = |scenario: &Scenario, index: usize| {
        let source = scenario.workload[index].clone().without_tier_keys();
        Source {
            // A key of a tier gives a source its one client.
            clients: source.clients.or(Some(1)),
            calls: None,
            nodes: None,
            timeout: None,
            retry: None,
            holds_worker: false,
            served_by: None,
            ..source
        }
    };
    let is_same = |index: usize| {
        let [calls_a, calls_b] = [a, b].map(|scenario| {
            scenario.calls_of(index).iter().map(|call| (&call.class, call.probability))
        });
        tasks(a, index) == tasks(b, index) && calls_a.eq(calls_b)
    };
    let count = a.workload.len();
    count == b.workload.len() && (0..count).all(is_same)
}

fn jobs(scenario: &Scenario) -> Option<&[BatchJob]> {
    scenario.batch.as_ref().map(|batch| &batch.jobs[..])
}

/// The policies that an input can replace during a run.
const REPLACEABLE: [Replaceable; 11] = [
    Replaceable {
        path: "policies.queue",
        is_equal: |a, b| a.queue == b.queue,
        is_replaced: |input| matches!(input, Input::SetQueue(_)),
    },
    Replaceable {
        path: "policies.balance",
        is_equal: |a, b| a.balance == b.balance,
        is_replaced: |input| matches!(input, Input::SetBalance(_)),
    },
    Replaceable {
        path: "policies.place",
        is_equal: |a, b| a.place == b.place,
        is_replaced: |input| matches!(input, Input::SetPlace(_)),
    },
    Replaceable {
        path: "policies.predict",
        is_equal: |a, b| a.predict == b.predict,
        is_replaced: |input| matches!(input, Input::SetPredict(_)),
    },
    Replaceable {
        path: "policies.detect",
        is_equal: |a, b| a.detector == b.detector,
        is_replaced: |input| matches!(input, Input::SetDetect(_)),
    },
    Replaceable {
        path: "policies.client",
        is_equal: |a, b| a.client == b.client,
        is_replaced: |input| matches!(input, Input::SetClient(_)),
    },
    Replaceable {
        path: "policies.retry",
        is_equal: |a, b| a.retry == b.retry,
        is_replaced: |input| matches!(input, Input::SetRetry(_)),
    },
    Replaceable {
        path: "policies.guard",
        is_equal: |a, b| a.guard == b.guard,
        is_replaced: |input| matches!(input, Input::SetGuard(_)),
    },
    Replaceable {
        path: "policies.admit",
        is_equal: |a, b| a.admit == b.admit,
        is_replaced: |input| matches!(input, Input::SetAdmit(_)),
    },
    Replaceable {
        path: "policies.heal",
        is_equal: |a, b| a.heal == b.heal,
        is_replaced: |input| matches!(input, Input::SetHeal(_)),
    },
    Replaceable {
        path: "policies.standby",
        is_equal: |a, b| a.standby == b.standby,
        is_replaced: |input| matches!(input, Input::SetStandby(_)),
    },
];

struct Replaceable {
    path: &'static str,
    is_equal: fn(&Policies, &Policies) -> bool,
    /// Returns whether an input replaces this policy.
    is_replaced: fn(&Input) -> bool,
}

impl Setting {
    /// Returns whether the setting overrides the value at `path`, or a part of it.
    fn overrides_path(&self, path: &str) -> bool {
        let is_subpath = |rest: &str| rest.is_empty() || rest.starts_with(['.', '[']);
        self.sets
            .iter()
            .any(|(overridden, _)| overridden.strip_prefix(path).is_some_and(is_subpath))
    }

    /// Returns whether the setting overrides the whole script, or its step at `index`.
    fn sets_step(&self, index: usize) -> bool {
        self.sets.iter().any(|(overridden, _)| overridden == "script")
            || self.overrides_path(&format!("script.{index}"))
            || self.overrides_path(&format!("script[{index}]"))
    }

    /// Returns whether the setting overrides the whole `policies` section. The policies under
    /// comparison are then those that differ between lanes.
    fn sets_all_policies(&self) -> bool {
        self.sets.iter().any(|(overridden, _)| overridden == "policies")
    }
}

/// Removes the scripted inputs and the actions of alarms that would replace a policy under
/// comparison, except for those that a lane sets itself. Each of `lanes` is a setting with the
/// scenario that results from it.
pub fn remove_policy_changes(lanes: &mut [(&Setting, &mut Scenario)]) {
    let differences = REPLACEABLE.map(|Replaceable { is_equal, .. }| {
        lanes.windows(2).any(|pair| !is_equal(&pair[0].1.policies, &pair[1].1.policies))
    });

    for (setting, scenario) in lanes {
        // Returns whether the lanes differ in the compared policy that `step` replaces, if any.
        let find_difference = |step: &Step| {
            let index = REPLACEABLE.iter().position(|policy| (policy.is_replaced)(&step.input))?;
            let differs = differences[index];
            let is_compared = setting.overrides_path(REPLACEABLE[index].path)
                || (differs && setting.sets_all_policies());
            is_compared.then_some(differs)
        };

        let mut count = 0;
        scenario.script.retain(|step| {
            count += 1;
            find_difference(step).is_none() || setting.sets_step(count - 1)
        });

        // A lane that sets its alarms puts their actions under comparison.
        if !setting.overrides_path("alarms") {
            for alarm in &mut scenario.alarms {
                alarm.then.retain(|step| find_difference(step) != Some(true));
            }
        }
    }
}

/// Applies [`remove_policy_changes`] to the lanes of a race.
pub(super) fn keep_compared_policies(lanes: &mut [Lane]) {
    let mut lanes: Vec<_> =
        lanes.iter_mut().map(|lane| (&lane.setting, &mut lane.scenario)).collect();
    remove_policy_changes(&mut lanes);
}

pub(super) fn check_seeds(seeds: u32) -> Result<(), RaceError> {
    let min = SEED_COUNT_RANGE.start();
    let max = SEED_COUNT_RANGE.end();
    if SEED_COUNT_RANGE.contains(&seeds) {
        Ok(())
    } else {
        Err(RaceError::for_race(message!(
            "a race has {min} to {max} seeds, not {seeds}",
            "一次竞赛有 {min} 到 {max} 个种子，而不是 {seeds} 个"
        )))
    }
}
