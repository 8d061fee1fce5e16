//! The opening of the text summary: the main result of a run, and whether the safety rules and the
//! scenario's expectations held.

mod requests;

use super::control::{invariant_name, write_injected_bug};
use super::lease::{write_clock_drift, write_forced_timeout};
use super::services::describe_jobs;
use super::summary::format_seconds;
use std::fmt::{Result, Write as _};
use switchyard_scenario::model::Model;
use switchyard_text::count_with_noun;
use switchyard_world::expect::ExpectationResult;
use switchyard_world::progress::{Cause, Progress, UnfinishedWork};
use switchyard_world::view::{LayerView, View};

/// Returns the first paragraph of a run's summary.
pub(super) fn text(
    model: &Model,
    view: &View,
    progress: &Progress,
    layers: &[LayerView],
    expectations: &[ExpectationResult],
) -> String {
    let mut out = String::new();
    // Writing to a `String` cannot fail.
    if !model.title.is_empty() {
        let _ = writeln!(out, "{}", model.title);
    }
    let _ = match view.metrics.clients() {
        Some(clients) => requests::write_requests(
            &mut out,
            model,
            clients,
            progress.degraded,
            layers,
            expectations,
        ),
        None => write_main_result(&mut out, model, view, progress),
    };
    let _ = write_safety(&mut out, model, view);
    let _ = write_injected_bug(&mut out, model);
    let _ = write_liveness(&mut out, view, progress);
    let _ = write_expectations(&mut out, expectations, view.over);
    out
}

/// Returns whether `work` is only what any run has in flight when it is cut off: few tasks, none of
/// which is much older than a task that was completed.
pub(super) fn is_in_flight(work: &UnfinishedWork, view: &View) -> bool {
    let age = view.now.since(work.since).as_secs_f64();
    work.cause == Cause::InProgress
        && !work.is_violation
        && (1..=view.tally.arrived.isqrt()).contains(&work.tasks)
        && age <= 2.0 * view.metrics.all.longest_completed
}

fn write_liveness(out: &mut String, view: &View, progress: &Progress) -> Result {
    let notable = progress.unfinished.iter().filter(|work| !is_in_flight(work, view));
    let tasks = notable.map(|work| (&work.sentence, work.is_violation, work.bound));
    let changes = progress
        .stuck_changes
        .iter()
        .map(|change| (&change.sentence, change.is_violation, change.bound));
    for (sentence, is_violation, bound) in tasks.chain(changes) {
        writeln!(out, "{sentence}")?;
        if is_violation {
            writeln!(out, "Liveness violated: no progress for more than {bound}.")?;
        }
    }
    Ok(())
}

/// Writes what became of the work of a run without clients, measured as close to the system's users
/// as the run allows.
fn write_main_result(out: &mut String, model: &Model, view: &View, progress: &Progress) -> Result {
    let metrics = &view.metrics;
    let sends_writes = model.compare.as_ref().is_some_and(|compare| !compare.probe.is_zero());
    if let Some(availability) = metrics.availability() {
        writeln!(
            out,
            "The system was available {:.4} % of the time.",
            availability.measured * 100.0
        )
    } else if view.tally.arrived > 0 {
        write_task_result(out, view, progress)
    } else if let Some(probe) = &metrics.probe
        && sends_writes
    {
        let writes = count_with_noun(probe.answered, "write");
        writeln!(out, "The cluster acknowledged {writes}, and lost {} of them.", probe.lost)
    } else if !view.services.is_empty() {
        write_container_result(out, view)
    } else if view.protocol.is_some() {
        let leaders = count_with_noun(view.control_tally.offices, "leader");
        let entries = count_with_noun(view.control_tally.entries, "log entry");
        writeln!(out, "The cluster elected {leaders} and committed {entries}.")
    } else {
        writeln!(out, "No task arrived in this run.")
    }
}

fn write_container_result(out: &mut String, view: &View) -> Result {
    let [ready, desired] = view.readiness();
    let containers = format!("{ready} of {} ready", count_with_noun(desired, "container"));
    let result = match describe_jobs(view) {
        Some(jobs) if desired == 0 => return writeln!(out, "The run ended with {jobs}."),
        Some(jobs) => format!("{containers} and {jobs}"),
        None => containers,
    };

    let were_ready = view.services.iter().all(|service| service.time_to_ready.is_some());
    let earlier = if ready == 0 && were_ready { ", but all were ready earlier" } else { "" };
    writeln!(out, "The run ended with {result}{earlier}.")
}

fn write_task_result(out: &mut String, view: &View, progress: &Progress) -> Result {
    let tasks = count_with_noun(view.tally.arrived, "task");
    write!(out, "The workers completed {} of {tasks}", view.tally.completed)?;
    if progress.cancelled > 0 {
        write!(out, " ({} cancelled)", progress.cancelled)?;
    }
    let all = &view.metrics.all;
    if all.tasks > 0 {
        let (name, seconds) = if view.metrics.batch.is_some() {
            ("makespan", view.metrics.makespan)
        } else if view.services.is_empty() {
            ("mean waiting time", all.wait.mean)
        } else {
            ("p99 latency", all.turnaround.p99)
        };
        write!(out, ", with a {name} of {}", format_seconds(seconds))?;
    }
    writeln!(out, ".")?;
    if view.metrics.missed > 0 {
        writeln!(out, "The tasks missed {}.", count_with_noun(view.metrics.missed, "deadline"))?;
    }
    Ok(())
}

/// Writes the first safety violation, or that there was none if a consensus protocol ran.
fn write_safety(out: &mut String, model: &Model, view: &View) -> Result {
    if let Some(violation) = view.violation {
        let rule = invariant_name(violation.invariant);
        let node = violation.replica.0 + 1;
        let event = view.broken_at.map_or_else(String::new, |seq| format!(", in event {seq}"));
        writeln!(out, "Safety violated: the rule \"{rule}\" was broken at n{node}{event}.")?;
        write_clock_drift(out, model)?;
    } else if view.protocol.is_some() {
        write!(out, "The protocol broke no safety rule")?;
        let stale_reads = view.control_tally.stale_reads;
        if stale_reads > 0 {
            write!(out, ", but served {}", count_with_noun(stale_reads, "stale read"))?;
        }
        writeln!(out, ".")?;
        if stale_reads > 0 {
            write_clock_drift(out, model)?;
            write_forced_timeout(out, model, view.now)?;
        }
    }
    Ok(())
}

fn write_expectations(out: &mut String, results: &[ExpectationResult], is_over: bool) -> Result {
    if results.is_empty() {
        return Ok(());
    }
    let met = results.iter().filter(|result| result.is_met()).count();
    let total = count_with_noun(results.len(), "expectation");
    let verb = if is_over { "met" } else { "was stopped early, and had met" };
    writeln!(out, "The run {verb} {met} of {total}:")?;
    for result in results {
        writeln!(out, "{} {result}", if result.is_met() { "✓" } else { "✗" })?;
    }
    Ok(())
}
