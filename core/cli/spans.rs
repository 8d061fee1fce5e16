//! `switchyard spans`: shows how one request spent its time.

use super::input::{self, Overrides};
use super::{backlog, notes, output, progress};
use anyhow::{Context as _, Result};
use clap::Args;
use serde::Serialize;
use serde_json::json;
use std::path::PathBuf;
use std::process::ExitCode;
use switchyard_api::clock::Duration;
use switchyard_api::spans::{RequestChoice, SPANS_MAX, Span, SpanKind, SpanTree};
use switchyard_api::world::{SpanReplay, World};

/// The number of steps between checks of the backlog and updates of the spinner.
const STEPS_PER_CHECK: u64 = 10_000;

#[derive(Args)]
pub struct Options {
    /// A scenario file, `-` for standard input, the name of a built-in scenario, or a shared link
    #[arg(value_name = "SCENARIO")]
    source: String,
    /// The request to show: median, p99, slowest, failed, or a name such as R17
    #[arg(long, default_value = "median")]
    request: RequestChoice,
    #[command(flatten)]
    overrides: Overrides,
    #[command(flatten)]
    columns: input::Columns,
    /// Write to this file [default: standard output]
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

pub fn spans(options: &Options) -> Result<ExitCode> {
    let name = || input::display_name(&options.source);
    let loaded = options.columns.load_scenario(&options.source, &options.overrides.pairs())?;
    notes::report_run_notes(
        &loaded.notes,
        loaded.scenario.notes_after_overrides(&options.overrides.pairs()),
    );

    let world = World::new(&loaded.scenario).with_context(name)?;
    let mut replay = SpanReplay::new(world, options.request).with_context(name)?;
    let spinner = progress::spinner();
    while !replay.advance(STEPS_PER_CHECK) {
        let world = replay.world();
        backlog::check_waiting_tasks(world)?;
        progress::update(&spinner, world.now().0, || world.now().to_string());
    }
    spinner.finish_and_clear();
    replay.world().check_scripts()?;

    let tree = replay.finish().with_context(name)?;
    if tree.is_truncated {
        output::print_note(format_args!("only the first {SPANS_MAX} spans are shown"));
    }
    let text = if options.json {
        output::to_escaped_json(&tree)? + "\n"
    } else {
        let parts = [headline(&tree), span_table(&tree), path_table(&tree)];
        output::escape_controls(&parts.join("\n"))
    };
    output::write(options.output.as_deref(), &text)?;
    Ok(ExitCode::SUCCESS)
}

fn headline(tree: &SpanTree) -> String {
    let Span { request, start, failure, is_unfinished, .. } = tree.spans[0];
    let outcome = match failure {
        _ if is_unfinished => "was still open",
        Some(_) => "failed",
        None => "was answered",
    };
    format!("{request} began at {start} and {outcome} after {}.\n", tree.latency)
}

/// Formats a row for each span, with its start relative to the request's.
fn span_table(tree: &SpanTree) -> String {
    let mut critical_times = vec![Duration::ZERO; tree.spans.len()];
    for segment in &tree.critical_path {
        critical_times[segment.span] += segment.duration();
    }
    let rows = tree.spans.iter().zip(critical_times).map(|(span, critical)| {
        [
            "  ".repeat(span.depth) + &label(span),
            span.start.since(tree.spans[0].start).to_string(),
            span.end.since(span.start).to_string(),
            if critical.is_zero() { String::new() } else { critical.to_string() },
        ]
    });
    output::format_table(["span", "start", "length", "critical"], rows)
}

/// Formats the critical path's total for each class and kind, longest first.
fn path_table(tree: &SpanTree) -> String {
    let mut totals: Vec<(String, Duration)> = Vec::new();
    for segment in &tree.critical_path {
        let span = &tree.spans[segment.span];
        let name = format!("{} {}", span.class, serialised_name(span.kind));
        match totals.iter_mut().find(|(other, _)| *other == name) {
            Some((_, total)) => *total += segment.duration(),
            None => totals.push((name, segment.duration())),
        }
    }
    totals.sort_by_key(|(_, total)| std::cmp::Reverse(*total));
    let rows = totals.into_iter().map(|(name, total)| {
        let percent = 100.0 * total.as_secs_f64() / tree.latency.as_secs_f64();
        [name, total.to_string(), format!("{percent:.1} %")]
    });
    output::format_table(["critical path", "time", "share"], rows)
}

fn label(span: &Span) -> String {
    let name = match (span.kind, span.task, &span.node) {
        (SpanKind::Request, ..) => format!("{} {}", span.class, span.request),
        (SpanKind::Attempt, Some(task), Some(node)) => format!("attempt {task} on {node}"),
        (SpanKind::Attempt, Some(task), None) => format!("attempt {task}"),
        (kind, ..) => serialised_name(kind),
    };
    let flags = [
        (span.is_optional, "optional"),
        (span.is_async, "async"),
        (span.is_unfinished, "unfinished"),
    ];
    let mut parts = vec![name];
    parts.extend(flags.iter().filter(|(is_set, _)| *is_set).map(|(_, flag)| (*flag).to_owned()));
    parts.extend(span.failure.map(|failure| format!("failed: {}", serialised_name(failure))));
    parts.join(", ")
}

/// Returns the name that an enum's variant has in JSON.
fn serialised_name(variant: impl Serialize) -> String {
    json!(variant).as_str().unwrap_or_default().to_owned()
}
