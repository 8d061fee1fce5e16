//! Solvers for problems about Envoy's outlier ejection. Each reads its problem from the JSON object
//! `case` and runs one of the simulator's self-healing ([`Heal`]) policies.

use super::{
    Answer, JsonInput, ResilienceInput as _, SolveResult, list_answer, number_answer,
    object_answer, read_mapped_policy, text_answer, time_answer,
};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::Value;
use switchyard_policies::heal::{Heal, Remedy, Signal};
use switchyard_policies::internals::{SuccessRate, replay_signals};

/// The limit on the number of ejection sweeps times the number of hosts.
const EFFORT_MAX: u64 = 10_000_000;

/// Replays a script of the hosts' responses, and returns when each host is ejected and when it
/// returns.
pub(crate) fn script(case: &JsonInput) -> SolveResult {
    // Each pair maps a JSON field to a parameter of the policy.
    let field_mapping = "consecutive5xx:errors intervalMs:interval baseEjectionMs:base maxEjectionMs:cap maxEjectionPercent:max_percent";
    let policy = read_mapped_policy::<Heal>(
        "consecutive_errors",
        case.optional_field("config")?.as_ref(),
        field_mapping,
    )?;
    let hosts = case.integer("hosts", 1, 10_000)?;
    let until = case.read("untilMs", JsonInput::as_millis)?;
    let mut clock = Time::ZERO;
    if until.0 / policy.keyed_values().duration("interval").0 > EFFORT_MAX / hosts as u64 {
        return Err(case.problem_at(
            "untilMs",
            format!("expected at most {} sweeps", EFFORT_MAX / hosts as u64),
        ));
    }

    let signals = case.map_list("answers", |answer| {
        // Each row is `[time, host, outcome]`.
        let row = answer.as_row(3)?;
        let node = NodeId(row[1].as_integer(0, hosts - 1)? as u16);
        let ok = row[2].as_option_index(&["ok", "5xx"])? == 0;
        Ok((
            row[0].advance_clock(&mut clock)?,
            Signal::Answer { node, ok, took: Duration::ZERO, canary: false },
        ))
    })?;

    let loads: Vec<_> = (0..hosts as u16).map(|node| (NodeId(node), 0)).collect();
    let changes = replay_signals(&mut *policy.build(), &loads, &signals, Time::ZERO + until)
        .into_iter()
        .filter_map(|(at, remedy)| match remedy {
            Remedy::Eject { node, .. } => {
                Some(vec![time_answer(at), number_answer(node.0), text_answer("eject")])
            }
            Remedy::Return { node } => {
                Some(vec![time_answer(at), number_answer(node.0), text_answer("return")])
            }
            _ => None,
        });
    object_answer([("changes", list_answer(changes, Answer::List))])
}

pub(crate) fn success_rate(case: &JsonInput) -> SolveResult {
    // As in Envoy, `stdevFactor` counts thousandths of a standard deviation.
    let deviations =
        case.read_or("stdevFactor", |factor| factor.as_number_within(0.0, 1e5), 1_900.0)? / 1e3;
    let policy = read_mapped_policy::<Heal>(
        "success_rate",
        Some(case),
        "requestVolume:volume minimumHosts:hosts",
    )?
    .with("deviations", Value::Real(deviations));
    let counts = case.map_list("hosts", |host| {
        // Convert `[requests, successes]` to requests and errors.
        let row = host.as_row(2)?;
        let requests = row[0].as_integer(0, u32::MAX.into())?;
        Ok((requests as u32, (requests - row[1].as_integer(0, requests)?) as u32))
    })?;
    let (threshold, ejected) = SuccessRate::new(policy.values()).outliers(&counts).unzip();
    object_answer([
        ("threshold", threshold.map_or(Answer::Null, number_answer)),
        ("ejected", list_answer(ejected.unwrap_or_default(), |host| number_answer(host as f64))),
    ])
}
