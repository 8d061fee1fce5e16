//! Searches a scheduler scenario for failures, by varying the seed and adding random faults to its
//! script.

mod late_messages;
mod storyboard;

pub(super) use late_messages::faults_with_late_messages;

use super::condition::{Condition, any_violation_text};
use super::guarantee::Guarantee;
use super::protocol_params::{self, join_sentences};
use super::report::Counterexample;
use super::shrink::shrink;
use super::storm::{
    FaultStorm, LOG_SAFETY_FAULTS, MEMBERSHIP_FAULTS, READ_AND_LIVENESS_FAULTS, WORKER_FAULTS,
};
use std::collections::BTreeSet;
use storyboard::{add_replica_states, describe_step, prefix_with_time};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::order::sort_by_key;
use switchyard_base::rng::Rng;
use switchyard_consensus::{ControlPolicy, Invariant};
use switchyard_diagram::{FailureEstimate, Text, text};
use switchyard_scenario::{Input, Scenario, Step};
use switchyard_session::internal::exceeds_lease_drift;
use switchyard_session::link::RunLink;
use switchyard_trace::predicate::{EventCategories, Facts as _, Predicate};
use switchyard_trace::trace::{DecisionCandidate, Event, EventKind, Sink};
use switchyard_world::swarm;
use switchyard_world::world::World;

/// The maximum number of simulation steps in one run of a search.
const STEPS_MAX: u64 = 2_000_000;
/// The number of steps between evaluations of a predicate with a metric, which needs a full view of
/// the world. The predicate is also evaluated at the end.
const METRIC_INTERVAL: u64 = 128;
/// The number of steps between liveness checks, which scan every unfinished task. Liveness is also
/// checked at the end.
const LIVENESS_CHECK_INTERVAL: u64 = 4_096;
/// The time at which random faults end in a run that has no `until`.
const DEFAULT_FAULTS_END: Time = Time(10_000_000);
/// The number of equal intervals at which the probability of a condition is estimated, and the
/// maximum number of script times at which it is estimated too.
const ESTIMATE_COUNT: u64 = 20;
/// The maximum number of script steps listed as the causes of one estimate.
const CAUSES_MAX: usize = 8;

pub(super) fn suggested_conditions(scenario: &Scenario) -> Vec<Text> {
    let mut conditions = Vec::new();
    if scenario.is_replicated() {
        conditions.extend([
            any_violation_text(),
            text!("two leaders", "同时有两个领导者"),
            Guarantee::Log(Invariant::ElectionSafety).violation_text(),
            Guarantee::Linearizability.violation_text(),
        ]);
    }
    if !scenario.nodes.is_empty() {
        conditions.extend([
            text!("p99 above 2 s", "p99 超过 2 秒"),
            text!("on deadline miss", "有任务错过截止时间"),
            Guarantee::Progress.violation_text(),
        ]);
    }
    conditions
}

/// Runs `scenario` with `seed` and `faults`. If the run meets `condition`, returns it shrunk, with
/// the parameters reset to those of `original` where possible.
pub(super) fn find_counterexample(
    scenario: &Scenario,
    original: Option<&ControlPolicy>,
    mut faults: Vec<Step>,
    condition: &Condition,
    seed: u64,
) -> Result<Option<Counterexample>, String> {
    let with_faults = |faults: &[Step]| {
        let mut run = with_steps(scenario, faults);
        run.seed = seed;
        run
    };
    let run = with_faults(&faults);
    if is_ruled_out(&run, condition) {
        return Ok(None);
    }
    let Some(mut last_hit) = first_hit(&run, condition)? else { return Ok(None) };

    faults.retain(|step| step.at <= last_hit.at);
    let steps_before = faults.len();
    let mut holds = |run: &Scenario| {
        let Ok(Some(hit)) = first_hit(run, condition) else { return false };
        last_hit = hit;
        true
    };
    let faults = shrink(faults, &mut |faults| holds(&with_faults(faults)));

    // The expectations, lanes (variants to compare) and summary apply only to the author's original
    // run.
    let mut found = with_faults(&faults);
    found.expect.clear();
    found.lanes.clear();
    found.summary.clear();

    if let Some((original, varied)) = original.zip(found.control.clone()) {
        let mut holds = |control: &ControlPolicy| {
            let run = with_control(&found, control.clone());
            (!exceeds_lease_drift(&run) || exceeds_lease_drift(&found)) && holds(&run)
        };
        found.control = Some(protocol_params::revert_unneeded(original, varied, &mut holds));
    }

    let causes = found
        .control
        .iter()
        .flat_map(|control| protocol_params::violation_causes(control, last_hit.violation));
    let changes = original
        .zip(found.control.as_ref())
        .and_then(|(original, found)| protocol_params::describe_changes(original, found, None));
    let drift = (last_hit.violation.is_some() && exceeds_lease_drift(&found))
        .then(protocol_params::excess_drift_text);
    let verdict = [prefix_with_time(last_hit.at, &condition.verdict_text(last_hit.violation))]
        .into_iter()
        .chain(causes)
        .chain(changes)
        .chain(drift);
    // The storyboard narrates the faults and their outcome, one sentence each.
    let storyboard = add_replica_states(
        &found,
        faults
            .iter()
            .map(|fault| (fault.at, describe_step(fault)))
            .chain([(last_hit.at, join_sentences(verdict))]),
    )?;

    let text = found.to_yaml();
    let link = playground_link(found, last_hit.at);
    Ok(Some(Counterexample {
        seed,
        steps_before,
        steps: faults.len(),
        text,
        link,
        on_playground: true,
        storyboard,
    }))
}

/// Returns `scenario` with `steps` appended to its script.
pub(super) fn with_steps(scenario: &Scenario, steps: &[Step]) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.script.extend_from_slice(steps);
    scenario
}

/// Returns `scenario` with `control` as its control plane.
pub(super) fn with_control(scenario: &Scenario, control: ControlPolicy) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.control = Some(control);
    scenario
}

/// Returns the text of a link that opens `scenario` in the playground at time `at`.
pub(super) fn playground_link(scenario: Scenario, at: Time) -> String {
    let mut run_link = RunLink::from_scenario(scenario);
    run_link.at = at;
    run_link.encode()
}

/// Returns a scenario with only a control plane, and random faults for `seed`. The faults begin at
/// time zero and are about as frequent as messages.
pub(super) fn control_plane_scenario(
    control: ControlPolicy,
    seed: u64,
) -> Result<(Scenario, Vec<Step>), String> {
    const BARE_SCENARIO: &str =
        "{version: 1, until: 1s, control: raft, nodes: [], network: {latency: {fixed: 5ms}}}";
    let protocol_features = control.abilities().unwrap_or_default();
    let scenario = Scenario {
        control: Some(control),
        ..Scenario::parse(BARE_SCENARIO).map_err(|error| error.to_string())?
    };

    let mut rng = Rng::stream(seed, "storm");
    let kinds = if protocol_features.membership && rng.below(4) == 0 {
        &MEMBERSHIP_FAULTS[..]
    } else {
        &LOG_SAFETY_FAULTS
    };
    let storm = FaultStorm::new(
        rng,
        scenario.condition_names().control,
        Time::ZERO,
        Duration::from_millis(5),
    );
    let fault_rounds = 40;
    let (mut steps, end) = storm.generate(kinds, FaultStorm::write, fault_rounds);
    steps.retain(|step| step.input.check_supported(protocol_features).is_ok());
    keep_clocks_within_allowance(&scenario, &mut steps);

    let time_after_faults = Duration::from_millis(400);
    Ok((Scenario { until: Some(end + time_after_faults), ..scenario }, steps))
}

/// Clamps clock rates to the drift that the protocol allows. Leases assume that bound, so a run
/// beyond it shows nothing about the protocol.
fn keep_clocks_within_allowance(scenario: &Scenario, steps: &mut [Step]) {
    let Some(allowed) =
        scenario.control.as_ref().and_then(|control| control.build().drift_allowed_ppm())
    else {
        return;
    };
    // Stay just inside the bound, where rounding to microseconds cannot decide the outcome.
    let permille = f64::from((allowed / 1_000).saturating_sub(1));
    for step in steps {
        if let Input::Drift { rate, .. } = &mut step.input {
            *rate = rate.max((1_000.0 - permille) / 1_000.0).min((1_000.0 + permille) / 1_000.0);
        }
    }
}

/// Returns the random faults for `seed`. They fall in the first half of the run, or before
/// `DEFAULT_FAULTS_END` if it has no `until`, so that later failures are due to the system itself.
pub(super) fn random_faults(scenario: &Scenario, seed: u64) -> Vec<Step> {
    let mut rng = Rng::stream(seed, "hunt");
    let mut names = scenario.condition_names();
    // A fault of a worker that has yet to join, or has left, is an error.
    let leaves = |name: &String| {
        scenario
            .script
            .iter()
            .any(|step| matches!(&step.input, Input::RemoveNode(removed) if removed == name))
    };
    names.workers = scenario.node_names().into_iter().filter(|name| !leaves(name)).collect();

    let end = scenario.until.map_or(DEFAULT_FAULTS_END, |until| Time(until.0 / 2));
    // Half of the seeds start their faults at time zero, and the others at a random whole
    // millisecond.
    let start = Time(rng.below(end.0 / 1_000 + 1) * 1_000 * rng.below(2));
    let message_delay = scenario
        .network
        .latency
        .as_ref()
        .map_or(Duration::ZERO, |latency| latency.mean().min(Duration::SECOND));
    // Half of the seeds get a long sequence of faults, and the others a short one.
    let fault_rounds = [0, 2, 10, 40, 40, 40][rng.below(6) as usize];

    let protocol_features = scenario.control.as_ref().and_then(ControlPolicy::abilities);
    let mut steps =
        match protocol_features {
            Some(features) if names.workers.is_empty() || rng.below(3) > 0 => {
                let kinds = [&LOG_SAFETY_FAULTS[..], &READ_AND_LIVENESS_FAULTS].concat();
                let (steps, _) = FaultStorm::new(rng, names.control, start, message_delay)
                    .generate(&kinds, FaultStorm::write, fault_rounds);
                // Membership is part of the configuration, so random faults change it only if the
                // scenario does.
                let is_change = |step: &Step| matches!(step.input, Input::SetReplicas { .. });
                let may_change = features.membership && scenario.script.iter().any(is_change);
                steps.into_iter().filter(|step| may_change || !is_change(step)).collect()
            }
            _ if names.workers.is_empty() => Vec::new(),
            _ => {
                let message_delay = Duration(end.0 / 400).max(message_delay);
                let (steps, _) = FaultStorm::new(rng, names.workers, start, message_delay)
                    .generate(&WORKER_FAULTS, FaultStorm::reboot, fault_rounds / 2);
                steps
            }
        };

    steps.retain(|step| step.at < end);
    keep_clocks_within_allowance(scenario, &mut steps);
    sort_by_key(&mut steps, |step| (step.at.0, 0));
    steps
}

/// The point at which a run first meets the search condition.
#[derive(Clone, Copy)]
struct Hit {
    at: Time,
    violation: Option<Guarantee>,
}

/// A summary of the events of one simulation step.
#[derive(Default)]
struct StepEvents {
    happened: EventCategories,
    has_read: bool,
}

impl Sink for StepEvents {
    fn emit(&mut self, event: Event, _: &[DecisionCandidate]) {
        self.happened = self.happened.union(EventCategories::from_event(&event));
        self.has_read |= matches!(event.kind, EventKind::ReadAnswered { .. });
    }
}

/// Returns whether a fast run, without a trace or per-step checks, shows that the condition never
/// holds. This is sound because a log violation persists, and liveness is checked at the same steps
/// as in [`run_to_hit`]. The steps differ only once a link is permanently down, and liveness is not
/// guaranteed then.
fn is_ruled_out(scenario: &Scenario, condition: &Condition) -> bool {
    let names_event = |step: &Step| step.input.target_message().is_some();
    let needs_trace = matches!(
        condition,
        Condition::Predicate(_) | Condition::Violation(Guarantee::Linearizability)
    );
    if needs_trace
        || scenario.script.iter().any(names_event)
        || !scenario.alarms.is_empty()
        || scenario.has_script()
    {
        return false;
    }
    let Ok(mut world) = World::new(scenario) else { return false };
    world.skip_futile_retransmissions();
    for _ in 0..STEPS_MAX.div_ceil(LIVENESS_CHECK_INTERVAL) {
        let ended = world.run_with_step_limit(Time::NEVER, LIVENESS_CHECK_INTERVAL, &mut ());
        if world.violation().is_some() || is_stalled(&world, condition) {
            return false;
        }
        if ended {
            break;
        }
    }
    true
}

/// Returns whether `condition` covers liveness and `world` violates it.
fn is_stalled(world: &World, condition: &Condition) -> bool {
    matches!(condition, Condition::AnyViolation | Condition::Violation(Guarantee::Progress))
        && world.progress().violates_liveness()
}

fn first_hit(scenario: &Scenario, condition: &Condition) -> Result<Option<Hit>, String> {
    let mut world = World::new(scenario).map_err(|problem| problem.to_string())?;
    let hit = run_to_hit(&mut world, condition, Time::NEVER);
    world.check_scripts().map(|()| hit).map_err(|problem| problem.to_string())
}

fn run_to_hit(world: &mut World, condition: &Condition, until: Time) -> Option<Hit> {
    let is_costly = matches!(condition, Condition::Predicate(predicate) if predicate.has_metric());
    let wants_reads = matches!(condition, Condition::Violation(Guarantee::Linearizability));
    for step in 1..=STEPS_MAX {
        let mut seen = StepEvents::default();
        let ended = world.run_with_step_limit(until, 1, &mut seen);
        let is_stale =
            wants_reads && seen.has_read && world.metric("control.stale_reads") > Some(0.0);
        let violation = world.violation().map(|violation| Guarantee::Log(violation.invariant));
        let is_stalled =
            (ended || step % LIVENESS_CHECK_INTERVAL == 0) && is_stalled(world, condition);
        let violation = is_stale
            .then_some(Guarantee::Linearizability)
            .or(violation)
            .or(is_stalled.then_some(Guarantee::Progress));
        let is_due = !is_costly || ended || step % METRIC_INTERVAL == 0;
        if condition.holds(violation, |predicate: &Predicate| {
            is_due && predicate.holds(world, seen.happened)
        }) {
            return Some(Hit { at: world.now(), violation });
        }
        if ended {
            break;
        }
    }
    None
}

/// Estimates the probability of `condition` at times up to its first occurrence, by continuing the
/// run with other seeds and without the rest of the script.
pub(super) fn estimate_probabilities(
    scenario: &Scenario,
    condition: &str,
    samples: u32,
) -> Result<Vec<FailureEstimate>, String> {
    let names = scenario.condition_names();
    let parsed = Condition::parse(condition, &names)?;
    let mut script = [
        scenario.script.clone(),
        swarm::random_fault_steps(scenario, &names.control, &names.workers),
    ]
    .concat();
    sort_by_key(&mut script, |step| (step.at.0, 0));
    let up_to = |at| {
        let script = script.iter().filter(|step| step.at <= at).cloned().collect();
        Scenario { script, faults: None, ..scenario.clone() }
    };

    let hit = first_hit(&up_to(Time::NEVER), &parsed)?
        .ok_or_else(|| super::never_happens_error(condition))?;
    // A continuation may take a quarter longer than the original run to meet the condition.
    let horizon = hit.at + Duration(hit.at.0 / 4);

    let scripted = script
        .iter()
        .map(|step| step.at)
        .filter(|at| *at < hit.at)
        .rev()
        .take(ESTIMATE_COUNT as usize);
    let evenly_spaced = (0..=ESTIMATE_COUNT).map(|part| {
        Time((u128::from(hit.at.0) * u128::from(part) / u128::from(ESTIMATE_COUNT)) as u64)
    });
    let times: BTreeSet<_> = evenly_spaced.chain(scripted).collect();

    let mut before = None;
    let estimate = |at: Time| {
        let mut past = World::new(&up_to(at)).map_err(|problem| problem.to_string())?;
        past.set_expects_input(true);
        let happened = run_to_hit(&mut past, &parsed, at).is_some() || at == hit.at;
        let meets_condition = |sample: &u32| {
            let mut future = past.clone();
            future.reseed(u64::from(*sample));
            run_to_hit(&mut future, &parsed, horizon).is_some()
        };
        let hits =
            if happened { samples } else { (0..samples).filter(meets_condition).count() as u32 };

        let since = before.replace(at);
        let causes = script
            .iter()
            .filter(|step| Some(step.at) > since && step.at <= at)
            .take(CAUSES_MAX)
            .map(describe_step)
            .collect();
        Ok(FailureEstimate { at: at.0 as i64, hits, samples, causes })
    };
    times.into_iter().map(estimate).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_session::builtin;
    use switchyard_world::view::View;

    #[test]
    fn random_faults_are_valid_when_membership_changes() {
        let scenario = builtin::scenario("growing").unwrap();
        assert_eq!(scenario.condition_names().control, ["n1", "n2", "n3", "n4", "n5"]);
        for seed in 0..200 {
            let script = [scenario.script.clone(), random_faults(&scenario, seed)].concat();
            assert_eq!(Scenario { script, ..scenario.clone() }.check(), Ok(()), "seed {seed}");
        }
    }

    #[test]
    fn a_run_without_futile_retransmissions_has_fewer_steps_and_the_same_outcome() {
        let mut shorter = 0;
        for key in ["leader-crash", "partition", "rolling-update", "crash-and-recovery"] {
            let scenario = builtin::scenario(key).unwrap();
            for seed in 0..24 {
                let script = [scenario.script.clone(), random_faults(&scenario, seed)].concat();
                let mut full = World::new(&Scenario { seed, script, ..scenario.clone() }).unwrap();
                let mut short = full.clone();
                short.skip_futile_retransmissions();
                let outcome = |world: &mut World| {
                    world.run(Time::NEVER, &mut ());
                    (View { messages: Vec::new(), ..world.view() }, world.progress())
                };
                assert!(outcome(&mut full) == outcome(&mut short), "{key}, seed {seed}");
                shorter += u32::from(short.steps() < full.steps());
            }
        }
        assert!(shorter >= 5, "{shorter}");
    }
}
