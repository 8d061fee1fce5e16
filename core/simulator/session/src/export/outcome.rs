//! The opening of the text summary: the main result of a run, and whether the safety rules and the
//! scenario's expectations held.

use super::control::{invariant_name, write_injected_bug};
use super::lease::{write_clock_drift, write_forced_timeout};
use super::summary::format_seconds;
use std::fmt::{Result, Write as _};
use switchyard_scenario::model::Model;
use switchyard_text::count_with_noun;
use switchyard_world::expect::ExpectationResult;
use switchyard_world::progress::Progress;
use switchyard_world::view::{ClientMetrics, View};

pub(super) fn write_outcome(
    out: &mut String,
    model: &Model,
    view: &View,
    progress: &Progress,
    expectations: &[ExpectationResult],
) -> Result {
    write_main_result(out, view, progress, expectations)?;
    write_safety(out, model, view)?;
    write_injected_bug(out, model)?;
    write_liveness(out, progress)?;
    write_expectations(out, expectations, view.over)
}

fn write_liveness(out: &mut String, progress: &Progress) -> Result {
    let tasks = progress.unfinished.iter().map(|work| (&work.sentence, work.broken, work.bound));
    let changes =
        progress.stuck_changes.iter().map(|change| (&change.sentence, change.broken, change.bound));
    for (sentence, is_violation, bound) in tasks.chain(changes) {
        writeln!(out, "{sentence}")?;
        if is_violation {
            writeln!(out, "Liveness violated: no progress for more than {bound}.")?;
        }
    }
    Ok(())
}

/// Writes what became of the work, measured as close to the system's users as the run allows.
fn write_main_result(
    out: &mut String,
    view: &View,
    progress: &Progress,
    expectations: &[ExpectationResult],
) -> Result {
    let metrics = &view.metrics;
    let availability = metrics.resilience.as_ref().and_then(|all| all.availability.as_ref());
    if let Some(clients) = metrics.clients() {
        let requests = count_with_noun(clients.requests, "request");
        write!(out, "The system answered {} of {requests}", clients.answered)?;
        write_client_p99(out, clients, expectations)?;
        writeln!(out, ".")
    } else if let Some(availability) = availability {
        writeln!(
            out,
            "The system was available {:.4} % of the time.",
            availability.measured * 100.0
        )
    } else if view.tally.arrived > 0 {
        write_task_result(out, view, progress)
    } else if let Some(probe) = &metrics.probe {
        let writes = count_with_noun(probe.answered, "write");
        writeln!(out, "The cluster acknowledged {writes}, and lost {} of them.", probe.lost)
    } else if !view.services.is_empty() {
        let containers = count_with_noun(view.container_tally.desired, "container");
        writeln!(out, "The run ended with {} of {containers} ready.", view.container_tally.ready)
    } else if view.protocol.is_some() {
        let leaders = count_with_noun(view.control_tally.offices, "leader");
        let entries = count_with_noun(view.control_tally.entries, "log entry");
        writeln!(out, "The cluster elected {leaders} and committed {entries}.")
    } else {
        writeln!(out, "No task arrived in this run.")
    }
}

/// Writes the p99 latency. A goal for all requests also counts the open and the failed ones, so its
/// value is quoted if it is finite.
fn write_client_p99(
    out: &mut String,
    clients: &ClientMetrics,
    expectations: &[ExpectationResult],
) -> Result {
    let Some(latency) = clients.measured_latency() else { return Ok(()) };
    let goal = expectations.iter().find(|result| result.name == "requests.latency.p99");
    let (p99, population) = match goal.and_then(|goal| goal.value) {
        Some(p99) if p99.is_finite() => (p99, " among all requests"),
        _ if clients.failed > 0 => (latency.p99, " among the answered requests"),
        _ => (latency.p99, ""),
    };
    write!(out, ", with a p99 latency of {}{population}", format_seconds(p99))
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
    if let Some(violation) = view.broken {
        let rule = invariant_name(violation.invariant);
        let node = violation.replica.0 + 1;
        let event = view.broken_at.map_or_else(String::new, |seq| format!(", in event {seq}"));
        writeln!(out, "Safety violated: the rule \"{rule}\" was broken at n{node}{event}.")?;
        write_clock_drift(out, model.written_scenario())?;
    } else if view.protocol.is_some() {
        write!(out, "The protocol broke no safety rule")?;
        let stale_reads = view.control_tally.stale_reads;
        if stale_reads > 0 {
            write!(out, ", but served {}", count_with_noun(stale_reads, "stale read"))?;
        }
        writeln!(out, ".")?;
        if stale_reads > 0 {
            write_clock_drift(out, model.written_scenario())?;
            write_forced_timeout(out, model.written_scenario(), view.now)?;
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
