//! The control plane in a summary: its figures, a rule that is broken on purpose, a broken promise, and what the probe found.

use super::summary::seconds;
use crate::consensus::Term;
use crate::progress::Progress;
use crate::scenario::{Input, Scenario};
use crate::view::{ControlTally, ProbeFigures, View};
use std::fmt::{Result, Write as _};

pub(super) fn mistake(out: &mut String, scenario: &Scenario) -> Result {
    let broken = scenario.control.as_ref().and_then(|control| Some((control.key(), control.mistake()?)));
    broken.map_or(Ok(()), |(protocol, mistake)| writeln!(out, "a rule of {protocol} is broken on purpose: {mistake}"))
}

pub(super) fn control(out: &mut String, scenario: &Scenario, view: &View, progress: &Progress) -> Result {
    let length = out.len();
    if let (Some(control), Some(_)) = (&scenario.control, view.protocol) {
        let ControlTally { term, offices, entries, leaderless_us, .. } = view.control_tally;
        let (protocol, leaderless) = (control.key(), seconds(leaderless_us as f64 / 1e6));
        let leaders = if offices == 1 { "leader" } else { "leaders" };
        let term = control.numbering().label(Term(term));
        writeln!(
            out,
            "{protocol}: {offices} {leaders} up to period {term}, {leaderless} without one, {entries} entries committed"
        )?;
        if progress.unavailable_us > leaderless_us {
            let outage = seconds(progress.unavailable_us as f64 / 1e6);
            writeln!(out, "nothing could be committed for {outage}: no leader, or one without a quorum")?;
        }
        if progress.renewals > 0 {
            let times = if progress.renewals == 1 { "time" } else { "times" };
            writeln!(out, "a primary lost its lease and regained it {} {times}", progress.renewals)?;
        }
    }
    mistake(out, scenario)?;
    if let Some(violation) = view.broken {
        let event = view.broken_at.map_or_else(String::new, |seq| format!(", event {seq}"));
        writeln!(out, "promise broken: {:?} at n{}{event}", violation.invariant, violation.replica.0 + 1)?;
        if drifts_too_far(scenario) {
            writeln!(
                out,
                "the run leaves the protocol's assumptions: a clock drifts further than the lease allows for"
            )?;
        }
    }
    if let Some(probe @ ProbeFigures { answered, lost, messages, disk_writes, round_trips, .. }) = view.metrics.probe {
        let [longest, total] = [probe.longest_outage, probe.total_outage].map(seconds);
        writeln!(out, "{answered} writes answered, {lost} of them lost; outages {total}, the longest {longest}")?;
        writeln!(
            out,
            "a command takes {messages:.1} messages, {disk_writes:.1} disk writes, {round_trips:.1} round trips"
        )?;
    }
    if out.len() > length {
        out.push('\n');
    }
    Ok(())
}

/// True when the script or random faults can set a clock to a rate for which the protocol's lease makes no allowance.
#[must_use]
pub fn drifts_too_far(scenario: &Scenario) -> bool {
    let Some(allowed) = scenario.control.as_ref().and_then(|control| control.build().drift_allowed_ppm()) else {
        return false;
    };
    let names = scenario.names();
    let drawn = crate::swarm::steps(scenario, &names.control, &names.workers);
    let is_beyond = |rate: f64| (rate - 1.0).abs() * 1e6 > f64::from(allowed) + 0.5;
    scenario.script.iter().chain(&drawn).any(|step| matches!(step.input, Input::Drift { rate, .. } if is_beyond(rate)))
}
