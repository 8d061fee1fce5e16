//! The text summary of a run, for a terminal.

use super::Report;
use super::services::write_services;
use std::fmt::Write;
use switchyard_base::policy::{Family, ParamKind, Policy, Value};
use switchyard_scenario::{Binding, Scenario};
use switchyard_text::count_with_noun;
use switchyard_world::progress::Progress;
use switchyard_world::view::{
    LayerView, PolicyView, Series, TaskCounts, TaskSummary, View, WorkerView,
};

/// The maximum number of workers that are listed individually.
const WORKERS_MAX: usize = 32;
/// The width of bars and sparklines, in characters.
const WIDTH: usize = 60;
/// The footnote that keeps the textbook's response time apart from the latency of a service.
pub(super) const RESPONSE_NOTE: &str = "response: the time until a task first runs; turnaround: the time until it is done (its latency)";

/// Returns the text summary of a run for which no `Progress` (liveness and availability metrics) is
/// available.
pub fn text(scenario: &Scenario, view: &View, report: &Report) -> String {
    text_with_progress(scenario, view, report, &Progress::default())
}

/// Returns the text summary of a run. Every line is shorter than 100 characters, except for the
/// scenario's title and summary and the sentence on unfinished work.
pub fn text_with_progress(
    scenario: &Scenario,
    view: &View,
    report: &Report,
    progress: &Progress,
) -> String {
    text_with_layers(scenario, view, report, progress, &[])
}

/// Returns [`text_with_progress`] with tables of `layers`, the metrics of each class of requests.
pub fn text_with_layers(
    scenario: &Scenario,
    view: &View,
    report: &Report,
    progress: &Progress,
    layers: &[LayerView],
) -> String {
    let mut out = String::new();
    // Writing to a `String` cannot fail.
    if !scenario.title.is_empty() {
        let _ = writeln!(out, "{}", scenario.title);
    }
    let _ = super::outcome::write_outcome(&mut out, scenario, view, progress, &report.claims);
    let _ = write_setup(&mut out, scenario, view);
    let _ = super::control::write_control(&mut out, scenario, view, progress);
    let _ = super::resilience::write_resilience(&mut out, view, progress, layers);
    let _ = super::elastic::write_elastic(&mut out, view);
    let _ = super::batch::write_batch(&mut out, view);
    let _ = super::disks::write_disks(&mut out, view);
    let _ = write_services(&mut out, view);
    if view.tally.arrived > 0 {
        end_paragraph(&mut out);
        let _ = write_task_table(&mut out, view);
        let _ = write_task_counts(&mut out, view, progress);
        let _ = write_task_metrics(&mut out, scenario, view);
    }
    let _ = write_workers(&mut out, scenario, &view.workers);
    let _ = write_queue_sparkline(&mut out, &view.metrics.series);
    end_paragraph(&mut out);
    let _ = writeln!(out, "fingerprint {} of {} events", report.fingerprint, view.next.0);
    out
}

/// Adds an empty line, unless the text already ends with one.
fn end_paragraph(out: &mut String) {
    if !out.ends_with("\n\n") {
        out.push('\n');
    }
}

/// Writes the scenario's summary, and those of its main settings that matter in this run.
fn write_setup(out: &mut String, scenario: &Scenario, view: &View) -> std::fmt::Result {
    if !scenario.summary.is_empty() {
        writeln!(out, "\nAbout the scenario: {}", scenario.summary)?;
    }
    end_paragraph(out);
    let mut settings = Vec::new();
    let has_tasks = view.tally.arrived > 0;
    if has_tasks {
        let queue = &scenario.policies.queue;
        let name = policy_name(&view.queue_policy, queue);
        writeln!(out, "{name} on {}", count_with_noun(view.workers.len(), "worker"))?;
        settings.push(format!("queue {}", describe_policy(&view.queue_policy, queue)));
        // The view has the dispatcher's binding, which is early if the tiers have shared queues.
        if scenario.policies.binding == Binding::Late {
            settings.push("shared queue (late binding)".to_owned());
        }
    }
    if (has_tasks && view.workers.len() > 1) || !view.services.is_empty() {
        settings.push(describe_node_selection(scenario, view));
    }
    settings.push(format!("seed {}, until {}", scenario.seed, view.now));
    writeln!(out, "settings: {}\n", settings.join(", "))
}

fn describe_node_selection(scenario: &Scenario, view: &View) -> String {
    match view.place_policy.key {
        _ if scenario.workload.is_empty() && scenario.batch.is_some() => {
            "nodes chosen by the batch scheduler".to_owned()
        }
        _ if view.binding.queue_chooses_nodes(view.queue_policy.key) => {
            "nodes chosen by backfilling".to_owned()
        }
        "balancer" => {
            format!("balance {}", describe_policy(&view.balance_policy, &scenario.policies.balance))
        }
        _ => format!("place {}", describe_policy(&view.place_policy, &scenario.policies.place)),
    }
}

/// Returns the name of a policy in the literature, or the key of a custom policy that is not the
/// scenario's `initial` one.
fn policy_name<F: Family>(policy: &PolicyView, initial: &Policy<F>) -> &'static str {
    if initial.key() == policy.key {
        return initial.entry().name;
    }
    F::entry_of(policy.key).map_or(policy.key, |entry| entry.name)
}

/// Formats a policy of the family `F`, such as queue disciplines, with its parameters. A custom
/// policy is not in the family's table, so its choices are named only if it is the scenario's
/// `initial` policy, and are numbered otherwise.
fn describe_policy<F: Family>(policy: &PolicyView, initial: &Policy<F>) -> String {
    let entry = F::entry_of(policy.key).or((initial.key() == policy.key).then(|| initial.entry()));
    let mut kinds = entry.into_iter().flat_map(|entry| entry.params).map(|param| param.kind);
    let formatted = policy.params.iter().map(|(key, value)| match (kinds.next(), value) {
        (Some(ParamKind::Choice { options, .. }), Value::Choice(index))
            if *index < options.len() =>
        {
            format!("{key} {}", options[*index])
        }
        _ => format!("{key} {}", format_value(value)),
    });
    let params: Vec<_> = formatted.collect();
    if params.is_empty() {
        policy.key.to_owned()
    } else {
        format!("{} ({})", policy.key, params.join(", "))
    }
}

fn format_value(value: &impl serde::Serialize) -> String {
    serde_json::to_value(value).map_or_else(|_| String::new(), |value| unquoted(&value))
}

fn unquoted(value: &serde_json::Value) -> String {
    match value {
        serde_json::Value::String(text) => text.clone(),
        serde_json::Value::Array(list) => {
            format!("[{}]", list.iter().map(unquoted).collect::<Vec<_>>().join(", "))
        }
        other => other.to_string(),
    }
}

/// Writes the times of the completed tasks, in all and for each class.
fn write_task_table(out: &mut String, view: &View) -> std::fmt::Result {
    if view.metrics.all.tasks == 0 {
        return Ok(());
    }
    let is_service = view.metrics.clients().is_some() || !view.services.is_empty();
    writeln!(
        out,
        "{:<20}{:>8}  {:<11}{:>10}{:>10}{:>10}{:>10}{:>10}",
        "", "done", "", "mean", "p50", "p90", "p99", "max"
    )?;
    write_task_stats(out, "all tasks", &view.metrics.all, is_service)?;
    if view.classes.len() > 1 {
        for task_class in &view.classes {
            write_task_stats(out, &task_class.name, &task_class.metrics, is_service)?;
        }
    }

    let unmeasured = view.tally.completed.saturating_sub(view.metrics.all.tasks);
    if unmeasured > 0 {
        let tasks = count_with_noun(unmeasured, "completed task");
        writeln!(out, "The table leaves out {tasks} that arrived during the warm-up.")?;
    }
    let note = match view.metrics.clients() {
        Some(_) => {
            "Each task is one attempt at a server, so these times are not the clients' latency."
        }
        None if is_service => {
            "turnaround: the latency of a task, from its arrival until it is done"
        }
        None => RESPONSE_NOTE,
    };
    writeln!(out, "{note}\n")
}

fn write_task_counts(out: &mut String, view: &View, progress: &Progress) -> std::fmt::Result {
    let TaskCounts {
        arrived,
        submitting,
        waiting,
        running,
        completed,
        rejected,
        requeued,
        fenced,
        moved,
        preempted,
    } = view.tally;
    let reclaims = view.queue_policy.params.contains(&("reclaim", Value::Flag(true)));
    write!(out, "tasks: {arrived} arrived, {completed} completed")?;
    for (count, label) in [
        (submitting, "in transit"),
        (waiting, "waiting"),
        (running, "running"),
        (progress.cancelled, "cancelled"),
        (rejected.saturating_sub(progress.cancelled), "rejected"),
        (preempted * u64::from(reclaims), "preempted"),
        (requeued, "requeued"),
        (fenced, "fenced off as stale"),
        (moved, "remapped to another node"),
    ] {
        if count > 0 {
            write!(out, ", {count} {label}")?;
        }
    }
    writeln!(out)
}

fn write_task_metrics(out: &mut String, scenario: &Scenario, view: &View) -> std::fmt::Result {
    let metrics = &view.metrics;
    if view.tally.completed > 0 {
        // Clients usually send until the run ends, so their makespan only repeats its length.
        if metrics.clients().is_none() {
            write!(out, "makespan {}, ", format_seconds(metrics.makespan))?;
        }
        writeln!(
            out,
            "{:.3} tasks per second, {:.2} tasks in the system on average",
            metrics.throughput, metrics.mean_in_system
        )?;
    }
    let TaskSummary { due: tasks_with_deadline, late, max_lateness, mean_tardiness, .. } =
        metrics.all;
    if tasks_with_deadline > 0 || metrics.missed > 0 {
        let sign = if max_lateness < 0.0 { "-" } else { "" };
        let lateness = format_seconds(max_lateness.abs());
        let tardiness = format_seconds(mean_tardiness);
        let missed = count_with_noun(metrics.missed, "deadline");
        // The lateness of an unfinished task is a lower bound.
        let (undone, qualifier) = match metrics.missed - late {
            0 => (String::new(), ""),
            undone => (format!(" ({undone} unfinished or rejected)"), "at least "),
        };
        let lateness = format!("maximum lateness {qualifier}{sign}{lateness}");
        writeln!(
            out,
            "{missed} missed{undone}, {lateness}, mean tardiness {qualifier}{tardiness}"
        )?;
    }
    if view.predict_policy.key != "exact" {
        let error = format_seconds(metrics.prediction_error);
        writeln!(
            out,
            "work predicted by {}, mean error {error}",
            describe_policy(&view.predict_policy, &scenario.policies.predict)
        )?;
    }
    Ok(())
}

/// Writes the rows of one class. A service gets only the waiting and turnaround times, because its
/// operators would read "response" as latency.
fn write_task_stats(
    out: &mut String,
    name: &str,
    summary: &TaskSummary,
    is_service: bool,
) -> std::fmt::Result {
    let name: String = name.chars().take(19).collect();
    if summary.tasks == 0 {
        return writeln!(out, "{name:<20}{:>8}", summary.tasks);
    }
    let rows = [
        ("response", &summary.response, format_seconds as fn(f64) -> String),
        ("wait", &summary.wait, format_seconds),
        ("turnaround", &summary.turnaround, format_seconds),
        ("slowdown", &summary.slowdown, |ratio| format!("{ratio:.2}")),
    ];
    let shown = rows
        .into_iter()
        .filter(|(label, ..)| !is_service || matches!(*label, "wait" | "turnaround"));
    for (index, (label, stat, format_stat)) in shown.enumerate() {
        let (name, done) = if index == 0 {
            (name.as_str(), summary.tasks.to_string())
        } else {
            ("", String::new())
        };
        let [mean, p50, p90, p99, max] =
            [stat.mean, stat.p50, stat.p90, stat.p99, stat.max].map(format_stat);
        writeln!(
            out,
            "{name:<20}{done:>8}  {label:<11}{mean:>10} {p50:>9} {p90:>9} {p99:>9} {max:>9}"
        )?;
    }
    Ok(())
}

/// Formats a duration in seconds with a suitable unit and about four significant digits.
pub(super) fn format_seconds(seconds: f64) -> String {
    match seconds {
        0.0 => "0".to_owned(),
        ..0.001 => format!("{:.1} us", seconds * 1e6),
        0.001..1.0 => format!("{:.1} ms", seconds * 1e3),
        1.0..100.0 => format!("{seconds:.3} s"),
        _ => format!("{seconds:.1} s"),
    }
}

/// Formats a fraction from 0 to 1 as a percentage.
pub(super) fn format_share(share: f64) -> String {
    format!("{:.1} %", share * 100.0)
}

fn write_workers(
    out: &mut String,
    scenario: &Scenario,
    workers: &[WorkerView],
) -> std::fmt::Result {
    if workers.iter().all(|worker| worker.utilisation == 0.0 && worker.finished == 0) {
        return Ok(());
    }
    end_paragraph(out);
    let note = if scenario.reserves_cpu() {
        "includes the CPU requests of containers, used or not"
    } else {
        ""
    };
    writeln!(out, "{:<20}{note:<WIDTH$}  {:>6}{:>9}", "utilisation", "", "tasks")?;
    for worker in workers.iter().take(WORKERS_MAX) {
        let share = worker.utilisation.clamp(0.0, 1.0);
        let filled = (share * WIDTH as f64 + 0.5) as usize;
        let bar = "█".repeat(filled) + &"░".repeat(WIDTH - filled);
        let name: String = worker.name.chars().take(19).collect();
        writeln!(out, "{name:<20}{bar}  {:>5.1}%{:>9}", share * 100.0, worker.finished)?;
    }
    if workers.len() > WORKERS_MAX {
        let rest = &workers[WORKERS_MAX..];
        let mean = rest.iter().map(|worker| worker.utilisation).sum::<f64>() / rest.len() as f64;
        writeln!(out, "and {} more, {:.1}% on average", rest.len(), mean * 100.0)?;
    }
    Ok(())
}

fn write_queue_sparkline(out: &mut String, series: &Series) -> std::fmt::Result {
    let length = series.waiting.len();
    if series.waiting.iter().all(|waiting| *waiting == 0.0) {
        return Ok(());
    }
    let cells = length.min(WIDTH);
    let means: Vec<f32> = (0..cells)
        .map(|cell| {
            let part = &series.waiting[cell * length / cells..(cell + 1) * length / cells];
            part.iter().sum::<f32>() / part.len() as f32
        })
        .collect();
    let peak = means.iter().copied().fold(0.0, f32::max);
    let level = |mean: &f32| {
        if *mean > 0.0 {
            SPARKLINE_LEVELS[((mean / peak * 8.0).ceil() as usize).clamp(1, 8)]
        } else {
            SPARKLINE_LEVELS[0]
        }
    };
    let line: String = means.iter().map(level).collect();
    writeln!(out, "\n{:<20}{line:<WIDTH$}  peak {peak:.1}", "tasks waiting")
}

const SPARKLINE_LEVELS: [char; 9] = [' ', '▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'];
