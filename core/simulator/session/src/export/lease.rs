//! The summary's explanation of a broken lease: the faults that break its assumption about clocks.

use super::control::exceeds_lease_drift;
use std::fmt::{Result, Write as _};
use switchyard_base::clock::Time;
use switchyard_consensus::{AnyParams, Reads};
use switchyard_scenario::{ControlReadMode, Input, Scenario};
use switchyard_world::swarm::random_fault_steps;

const OPENING: &str = "The run leaves the protocol's assumptions";

/// Writes a sentence if a clock drifts too far for the lease.
pub(super) fn write_clock_drift(out: &mut String, scenario: &Scenario) -> Result {
    if exceeds_lease_drift(scenario) {
        writeln!(out, "{OPENING}: a clock drifts further than the lease allows for.")?;
    }
    Ok(())
}

/// Writes a sentence if an election timeout was forced shortly before a lease read, up to `now`.
pub(super) fn write_forced_timeout(out: &mut String, scenario: &Scenario, now: Time) -> Result {
    let params = match scenario.control.as_ref().and_then(|control| control.build().params()) {
        Some(AnyParams::Raft(params)) if params.reads == Reads::Lease => params,
        _ => return Ok(()),
    };
    let names = scenario.condition_names();
    let random_faults = random_fault_steps(scenario, &names.control, &names.workers);
    let steps = scenario.script.iter().chain(&random_faults);

    for timeout in steps.clone() {
        if !matches!(timeout.input, Input::Timeout(_) | Input::SplitVote(_)) {
            continue;
        }
        // The old leader can renew its lease until the forced campaign is decided.
        let at_risk = timeout.at..=now.min(timeout.at + params.election_timeout_max + params.lease);
        if steps.clone().any(|step| at_risk.contains(&step.at) && is_lease_read(&step.input)) {
            return writeln!(
                out,
                "{OPENING}: a forced timeout is a jump of the clock, which the lease does not allow for."
            );
        }
    }
    Ok(())
}

fn is_lease_read(input: &Input) -> bool {
    matches!(input, Input::Read(_) | Input::ReadAs { mode: ControlReadMode::Lease, .. })
}
