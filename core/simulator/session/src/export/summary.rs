//! The text summary of a run, for a terminal.

use super::Report;
use super::services::write_services;
use super::settings::{describe_policy, write_settings};
use super::text_table::{Column, TextTable};
use std::fmt::Write;
use switchyard_base::policy::Value;
use switchyard_scenario::Scenario;
use switchyard_scenario::model::Model;
use switchyard_text::count_with_noun;
use switchyard_world::progress::Progress;
use switchyard_world::view::{LayerView, Series, TaskCounts, TaskSummary, View, WorkerView};

/// The maximum number of workers that are listed individually.
const WORKERS_MAX: usize = 32;
/// The width of a worker's name and its bar together.
const BAR_END: usize = 79;
/// The width of a sparkline, in characters.
const WIDTH: usize = 60;
/// The footnote that keeps the textbook's response time apart from the latency of a service.
pub(super) const RESPONSE_NOTE: &str = "response: the time until a task first runs; turnaround: the time until it is done (its latency)";

/// Returns the text summary of a run, with tables of `layers`, the metrics of each class of
/// requests. Every line is shorter than 100 characters, except for the scenario's title and summary,
/// the sentence on unfinished work, and tables with long names.
pub fn text(
    scenario: &Scenario,
    view: &View,
    report: &Report,
    progress: &Progress,
    layers: &[LayerView],
) -> String {
    let model = &Model::new(scenario);
    let opening = super::outcome::text(model, view, progress, layers, &report.claims);
    opening + &details(model, view, report, progress, layers)
}

/// Returns the part of the summary that follows its first paragraph: the settings and all tables.
/// It begins with an empty line.
pub fn details(
    model: &Model,
    view: &View,
    report: &Report,
    progress: &Progress,
    layers: &[LayerView],
) -> String {
    let mut out = String::from("\n");
    // Writing to a `String` cannot fail.
    let _ = write_setup(&mut out, model, view);

    let _ = super::control::write_control(&mut out, model, view, progress);
    let _ = super::resilience::write_resilience(&mut out, view, progress, layers);
    let _ = super::elastic::write_elastic(&mut out, view, progress);
    let _ = super::batch::write_batch(&mut out, view);
    let _ = super::disks::write_disks(&mut out, view);
    let _ = write_services(&mut out, view);

    if view.tally.arrived > 0 {
        end_paragraph(&mut out);
        let _ = write_task_table(&mut out, view);
        let _ = write_task_counts(&mut out, view, progress);
        let _ = write_task_metrics(&mut out, model, view);
    }

    let _ = write_workers(&mut out, model, &view.workers);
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
fn write_setup(out: &mut String, model: &Model, view: &View) -> std::fmt::Result {
    if !model.summary.is_empty() {
        writeln!(out, "About the scenario: {}\n", model.summary)?;
    }
    write_settings(out, model, view)
}

/// Writes the times of the tasks, in all and for each class.
fn write_task_table(out: &mut String, view: &View) -> std::fmt::Result {
    if view.metrics.all.tasks == 0 {
        return Ok(());
    }
    let is_service = view.metrics.clients().is_some() || !view.services.is_empty();
    let mut table = TextTable::new(&[
        Column::NAME,
        Column::right(8),
        Column::left(11).gap(2),
        Column::right(10).gap(0),
        Column::right(9),
    ]);
    table.row(&[&"", &"done", &"", &"mean", &"p50", &"p90", &"p99", &"max"]);
    add_task_rows(&mut table, "all tasks", &view.metrics.all, is_service);
    if view.classes.len() > 1 {
        for task_class in &view.classes {
            add_task_rows(&mut table, &task_class.name, &task_class.metrics, is_service);
        }
    }
    write!(out, "{table}")?;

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
        (if reclaims { preempted } else { 0 }, "preempted"),
        (requeued, "requeued"),
        (fenced, "fenced off as stale"),
        (moved, "remapped to another node"),
    ] {
        if count > 0 {
            write!(out, ", {count} {label}")?;
        }
    }
    writeln!(out)?;

    // The first paragraph reports all other unfinished work.
    match &progress.unfinished {
        Some(work) if super::outcome::is_in_flight(work, view) => {
            writeln!(out, "{}", work.sentence)
        }
        _ => Ok(()),
    }
}

fn write_task_metrics(out: &mut String, model: &Model, view: &View) -> std::fmt::Result {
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

    let TaskSummary {
        due: tasks_with_deadline, late, overdue, max_lateness, mean_tardiness, ..
    } = metrics.all;
    if tasks_with_deadline > 0 || metrics.missed > 0 {
        let sign = if max_lateness < 0.0 { "-" } else { "" };
        let lateness = format_seconds(max_lateness.abs());
        let tardiness = format_seconds(mean_tardiness);
        let missed = count_with_noun(metrics.missed, "deadline");
        // The lateness of an unfinished task is a lower bound.
        let (undone, qualifier) = match metrics.missed - (late - overdue) {
            0 => (String::new(), ""),
            others if view.tally.completed > metrics.all.tasks => {
                (format!(" ({others} unfinished, rejected or from the warm-up)"), "at least ")
            }
            undone => (format!(" ({undone} unfinished or rejected)"), "at least "),
        };
        let lateness = format!("maximum lateness {qualifier}{sign}{lateness}");
        write!(out, "{missed} missed{undone}")?;
        if tasks_with_deadline > 0 {
            write!(out, ", {lateness}, mean tardiness {qualifier}{tardiness}")?;
        }
        writeln!(out)?;
    }

    if view.predict_policy.key != "exact" && metrics.all.tasks > 0 {
        let error = format_seconds(metrics.prediction_error);
        writeln!(
            out,
            "work predicted by {}, mean error {error}",
            describe_policy(&view.predict_policy, &model.policies.predict)
        )?;
    }
    Ok(())
}

/// Adds the rows of one class. A service gets only the waiting and turnaround times, because its
/// operators would read "response" as latency.
fn add_task_rows(table: &mut TextTable, name: &str, summary: &TaskSummary, is_service: bool) {
    if summary.tasks == 0 {
        table.row(&[&name, &summary.tasks]);
        return;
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
        let (name, done) =
            if index == 0 { (name, summary.tasks.to_string()) } else { ("", String::new()) };
        let [mean, p50, p90, p99, max] =
            [stat.mean, stat.p50, stat.p90, stat.p99, stat.max].map(format_stat);
        table.row(&[&name, &done, &label, &mean, &p50, &p90, &p99, &max]);
    }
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

fn write_workers(out: &mut String, model: &Model, workers: &[WorkerView]) -> std::fmt::Result {
    if workers.iter().all(|worker| worker.utilisation == 0.0 && worker.finished == 0) {
        return Ok(());
    }
    end_paragraph(out);
    let note = if model.reserves_cpu() {
        "includes the CPU requests of containers, used or not"
    } else {
        ""
    };

    let listed = &workers[..workers.len().min(WORKERS_MAX)];
    // Long names take their space from the bars, so that the lines do not grow.
    let bar_width = BAR_END - Column::NAME.width_for(listed.iter().map(|worker| &worker.name));
    let mut table =
        TextTable::new(&[Column::NAME, Column::left(0), Column::right(7), Column::right(8)]);
    table.row(&[&"utilisation", &note, &"", &"tasks"]);
    for worker in listed {
        let share = worker.utilisation.clamp(0.0, 1.0);
        let filled = (share * bar_width as f64 + 0.5) as usize;
        let bar = "█".repeat(filled) + &"░".repeat(bar_width - filled);
        table.row(&[&worker.name, &bar, &format!("{:.1}%", share * 100.0), &worker.finished]);
    }
    write!(out, "{table}")?;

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

    let mut table = TextTable::new(&[Column::NAME, Column::left(WIDTH), Column::left(0).gap(2)]);
    // A cell is a mean over time, so it can be far below the one task that waited in it.
    let label = match peak {
        ..0.005 => "peak mean < 0.01".to_owned(),
        0.005..1.0 => format!("peak mean {peak:.2}"),
        _ => format!("peak {peak:.1}"),
    };
    table.row(&[&"tasks waiting", &line, &label]);
    write!(out, "\n{table}")
}

const SPARKLINE_LEVELS: [char; 9] = [' ', '▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'];
