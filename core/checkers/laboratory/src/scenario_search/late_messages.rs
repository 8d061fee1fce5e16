//! Faults that hold messages between control nodes back for several election timeouts.

use super::{DEFAULT_FAULTS_END, random_faults};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::order::sort_by_key;
use switchyard_base::rng::Rng;
use switchyard_consensus::ProtocolParams as _;
use switchyard_scenario::{Impair, Input, Scenario, Step};

/// The maximum number of periods with delayed messages in one run.
const PERIODS_MAX: u64 = 6;
/// The longest delay, in election timeouts.
const TIMEOUTS_MAX: u64 = 5;

/// Returns the random faults of `seed`, and some periods of one election timeout in which a link
/// delays its messages.
pub(crate) fn faults_with_late_messages(scenario: &Scenario, seed: u64) -> Vec<Step> {
    let mut steps = random_faults(scenario, seed);
    let Some(protocol) = scenario.control.as_ref().map(|control| control.build()) else {
        return steps;
    };
    let Some(params) = protocol.params() else { return steps };
    // A forced timeout is a clock that jumps, which no lease allows for.
    steps.retain(|step| !params.abilities().leases || !matches!(step.input, Input::Timeout(_)));

    let [_, max_election_timeout] = params.patience();
    let end = scenario.until.map_or(DEFAULT_FAULTS_END, |until| Time(until.0 / 2));
    let control_node_names = scenario.condition_names().control;
    let mut rng = Rng::stream(seed, "late messages");
    for _ in 0..PERIODS_MAX {
        let [from, to] =
            [(); 2].map(|()| &control_node_names[rng.below(protocol.nodes() as u64) as usize]);
        if from == to {
            continue;
        }

        let impair = |delay| {
            Input::Impair(Impair {
                from: from.clone(),
                to: to.clone(),
                loss: 0.0,
                duplicate: 0.0,
                delay,
            })
        };
        // Start the period at a random whole millisecond.
        let at = Time(rng.below(end.0 / 1_000 + 1) * 1_000);
        steps.push(Step {
            at,
            input: impair(Duration(
                max_election_timeout.0.saturating_mul(1 + rng.below(TIMEOUTS_MAX)),
            )),
        });
        steps.push(Step { at: end.min(at + max_election_timeout), input: impair(Duration::ZERO) });
    }

    sort_by_key(&mut steps, |step| (step.at.0, 0));
    steps
}
