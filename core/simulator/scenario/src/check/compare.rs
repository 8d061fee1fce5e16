//! Checks that the scenario's consensus protocol, and those that it is compared with, support the
//! features that the scenario uses. Each compared protocol runs in a separate simulation, called a
//! lane.

use super::{CheckResult, Problem, common};
use crate::input::CORRUPTION_UNSUPPORTED;
use crate::{Compare, Scenario};
use switchyard_consensus::ControlPolicy;
use switchyard_text::{message, phrase};

/// Maximum number of protocols besides the scenario's main one. At most six run side by side.
const OTHERS_MAX: usize = 5;

pub(super) fn check(scenario: &Scenario) -> CheckResult {
    // The optional features that the protocol supports, or `None` without a replicated control
    // plane.
    let abilities = scenario.control.as_ref().and_then(ControlPolicy::abilities);
    if scenario.disks.is_some() && abilities.is_none() {
        return Err(Problem::new(
            "disks",
            phrase!(
                "there are no control nodes: the scenario has no control plane such as control: \
                 raft",
                "没有控制节点：场景中没有 control: raft 这样的控制平面"
            ),
        ));
    }

    if let Some(abilities) = abilities {
        if !abilities.corruption
            && scenario.faults.as_ref().is_some_and(|faults| faults.random.corrupt_disk > 0.0)
        {
            return Err(Problem::new("faults.random.corrupt_disk", CORRUPTION_UNSUPPORTED));
        }
        // `logs` gives the replicas initial log entries.
        if !scenario.logs.is_empty() && !abilities.logs {
            return Err(Problem::new(
                "logs",
                phrase!(
                    "unsupported: this protocol starts with empty logs",
                    "不支持：这个协议只能从空日志启动"
                ),
            ));
        }
        for (index, step) in scenario.script.iter().enumerate() {
            step.input
                .check_supported(abilities)
                .map_err(|reason| Problem::new("", reason).within(index).within("script"))?;
        }
    }

    scenario
        .compare
        .as_ref()
        .map_or(Ok(()), |compare| check_lanes(scenario, compare, abilities.is_some()))
}

fn check_lanes(scenario: &Scenario, compare: &Compare, is_replicated: bool) -> CheckResult {
    if !is_replicated || compare.with.iter().any(|other| other.abilities().is_none()) {
        return Err(Problem::new(
            "compare",
            phrase!(
                "expected a replicated control plane in every lane",
                "每一栏都需要多副本的控制平面"
            ),
        ));
    }
    if compare.with.len() > OTHERS_MAX {
        let len = compare.with.len();
        return Err(Problem::new(
            "compare.with",
            message!(
                "{len} entries: expected at most {OTHERS_MAX}",
                "{len} 项：最多 {OTHERS_MAX} 项"
            ),
        ));
    }

    // `probe` is the interval between a test client's writes, and 0 turns it off.
    if !compare.probe.is_zero() {
        common::check_range("compare.probe", compare.probe.as_secs_f64(), 0.001, 3_600.0)?;
    }
    common::check_range("compare.timeout", compare.timeout.as_secs_f64(), 0.001, 3_600.0)?;

    for (index, other) in scenario.compared_protocols().iter().skip(1).enumerate() {
        let to_problem = |(param, reason)| {
            Problem::new(param, reason).within(other.key()).within(index).within("compare.with")
        };
        other.build().check().map_err(to_problem)?;

        // A lane may lack a node that the script (the scenario's timed inputs) names, or an ability
        // that it needs.
        let lane = Scenario {
            control: Some(other.clone()),
            compare: Some(Compare::default()),
            ..scenario.clone()
        };
        lane.check()?;
    }
    Ok(())
}
