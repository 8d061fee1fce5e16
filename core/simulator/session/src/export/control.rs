//! The section of the text summary on the control plane: its metrics, and the measurements of the
//! probe (a client that sends test writes).

use super::summary::format_seconds;
use std::fmt::{Result, Write as _};
use switchyard_consensus::{ControlPolicy, Invariant, Term, term_noun};
use switchyard_scenario::model::Model;
use switchyard_scenario::{Input, Scenario};
use switchyard_text::count_with_noun;
use switchyard_world::progress::Progress;
use switchyard_world::view::{ControlCounts, ProbeMetrics, Stat, View};

pub(super) fn write_injected_bug(out: &mut String, model: &Model) -> Result {
    let injected = model
        .control
        .as_ref()
        .and_then(|control| Some((control.entry().name, control.injected_bug()?)));
    injected.map_or(Ok(()), |(protocol, bug)| {
        writeln!(out, "{protocol} runs with the injected bug {bug}.")
    })
}

/// Writes the section from `view`, a snapshot of the run, and from `progress`, its liveness and
/// availability metrics.
pub(super) fn write_control(
    out: &mut String,
    model: &Model,
    view: &View,
    progress: &Progress,
) -> Result {
    let initial_len = out.len();
    if let (Some(control), Some(_)) = (&model.control, view.protocol) {
        let ControlCounts { term, offices: leaderships, entries, leaderless_us, .. } =
            view.control_tally;
        let protocol = control.entry().name;
        let leaderless = format_seconds(leaderless_us as f64 / 1e6);
        let leaders = count_with_noun(leaderships, "leader");
        let term = describe_term(control, Term(term));
        let noun = if entries == 1 { "entry" } else { "entries" };
        writeln!(
            out,
            "{protocol}: {leaders}, {term}, {leaderless} without a leader, {entries} {noun} committed"
        )?;

        if progress.unavailable_us > leaderless_us {
            let outage = format_seconds(progress.unavailable_us as f64 / 1e6);
            writeln!(
                out,
                "nothing could be committed for {outage}: no leader, or one without a quorum"
            )?;
        }
        if progress.renewals > 0 {
            writeln!(
                out,
                "a primary lost its lease and regained it {}",
                count_with_noun(progress.renewals, "time")
            )?;
        }
        write_failovers(out, progress)?;
        if progress.reads > 0 {
            let stale = count_with_noun(view.control_tally.stale_reads, "stale read");
            writeln!(out, "{stale} of {} requested", progress.reads)?;
        }
    }

    if let Some(probe @ ProbeMetrics { answered, lost, messages, disk_writes, round_trips, .. }) =
        view.metrics.probe
    {
        let [longest, total] = [probe.longest_outage, probe.total_outage].map(format_seconds);
        let writes = count_with_noun(answered, "write");
        writeln!(
            out,
            "{writes} acknowledged, {lost} lost; total outage {total}, longest outage {longest}"
        )?;
        if let Some(probe_settings) = &model.compare
            && probe.total_outage > 0.0
        {
            writeln!(
                out,
                "a write that takes over {} (compare.timeout) counts as an outage",
                probe_settings.timeout
            )?;
        }
        if let Some(latency) = &progress.write_latency {
            writeln!(out, "write latency: {}", describe_times(latency))?;
        }
        writeln!(
            out,
            "per command: {messages:.1} messages, {disk_writes:.1} disk writes, {round_trips:.1} round trips"
        )?;
    }

    if out.len() > initial_len {
        out.push('\n');
    }
    Ok(())
}

fn write_failovers(out: &mut String, progress: &Progress) -> Result {
    if let Some(times) = &progress.failover
        && progress.failovers > 0
    {
        let failovers = count_with_noun(progress.failovers, "failover");
        if progress.leader_failed_at.is_some() {
            writeln!(out, "{failovers} and 1 unfinished: {}", describe_times(times))?;
        } else if progress.failovers == 1 {
            writeln!(
                out,
                "{failovers}: {} from the leader's failure to its successor",
                format_seconds(times.max)
            )?;
        } else {
            writeln!(out, "{failovers}: {}", describe_times(times))?;
        }
    }

    if let Some(time) = progress.leader_failed_at {
        writeln!(
            out,
            "the last leader has been unable to commit since {time}, and has no successor"
        )?;
    }
    Ok(())
}

fn describe_times(times: &Stat) -> String {
    let [mean, p50, p99, max] = [times.mean, times.p50, times.p99, times.max].map(format_seconds);
    format!("mean {mean}, p50 {p50}, p99 {p99}, max {max}")
}

/// Formats a term as `term 3`, or as the ballot, epoch or view of a protocol other than Raft.
fn describe_term(control: &ControlPolicy, term: Term) -> String {
    format!("{} {}", term_noun(control), control.term_numbering().label(term))
}

/// Returns the English name of a safety property, as in `safety violated: leader completeness`.
pub fn invariant_name(invariant: Invariant) -> &'static str {
    match invariant {
        Invariant::ElectionSafety => "election safety",
        Invariant::LeaderAppendOnly => "leader append-only",
        Invariant::LogMatching => "log matching",
        Invariant::LeaderCompleteness => "leader completeness",
        Invariant::StateMachineSafety => "state machine safety",
        Invariant::ExactlyOnce => "exactly-once completion",
        Invariant::Fencing => "fencing",
        Invariant::PeriodOrder => "term order",
        Invariant::OneLease => "one lease at a time",
    }
}

/// Returns whether the script or the random faults can make a clock drift more than the protocol's
/// lease allows.
pub fn exceeds_lease_drift(scenario: &Scenario) -> bool {
    let Some(allowed_ppm) =
        scenario.control.as_ref().and_then(|control| control.build().drift_allowed_ppm())
    else {
        return false;
    };
    let node_names = scenario.condition_names();
    // The `swarm` module expands the scenario's fault rates into scripted steps.
    let random_faults = switchyard_world::swarm::random_fault_steps(
        scenario,
        &node_names.control,
        &node_names.workers,
    );
    // The extra 0.5 ppm absorbs floating-point error in a rate that is exactly at the limit.
    let exceeds_allowance = |rate: f64| (rate - 1.0).abs() * 1e6 > f64::from(allowed_ppm) + 0.5;
    scenario
        .script
        .iter()
        .chain(&random_faults)
        .any(|step| matches!(step.input, Input::Drift { rate, .. } if exceeds_allowance(rate)))
}
