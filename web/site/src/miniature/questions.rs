//! Miniatures of the kinds of question that a student can type.

use super::{CONTENT, bold, consensus, draw_row_text, run_builtin, time_slice};
use anyhow::{Context as _, Result, anyhow};
use switchyard_api::clock::Time;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder};
use switchyard_history::clocks::Execution;
use switchyard_view::drawing::{draw_straight_arrow, small_style};
use switchyard_view::text::Lang;

/// Draws a part of a rate monotonic schedule, with a row for each task, its releases, and the
/// deadline that is missed.
pub fn periodic_tasks(svg: &mut SvgBuilder, lang: Lang) -> Result<()> {
    const SHOWN: [Time; 2] = [Time(8_000_000), Time(23_000_000)];
    let run = run_builtin("rate-monotonic")?;
    let mut spans: Vec<_> = run.spans().iter().filter(|span| span.start < SHOWN[1]).collect();
    spans.sort_by_key(|span| span.class);
    let (heading, rows) = CONTENT.split_top(16.0, 4.0);
    draw_row_text(svg, heading.x, heading, small_style(), lang.pick("Rate monotonic", "速率单调"));

    let mut missed = None;
    let tasks = spans.chunk_by(|a, b| a.class == b.class).zip([Colour::Indigo, Colour::Orange]);
    for (index, (spans, colour)) in tasks.enumerate() {
        let (name, row) = rows.cell(index, [1, 2], 4.0).split_left(28.0, 0.0);
        let bars = Area { y: row.y + 10.0, height: row.height - 10.0, ..row };
        let x_at = |at| time_slice(row, SHOWN, [at, at]).x;
        draw_row_text(svg, name.x, bars, bold(Colour::Text), &format!("T{}", index + 1));
        for span in spans {
            let task = run.task(span.task).context("an unknown task")?.task;
            let end = span.end.context("a task does not end")?;
            let bar = time_slice(bars, SHOWN, [span.start, end]).inset(0.5, 0.0);
            svg.rect(bar, 2.0, Style::fill(colour));
            let release = x_at(task.arrival);
            draw_straight_arrow(svg, (release, row.bottom()), (release, row.y), colour);
            if end > task.deadline {
                missed = Some(x_at(task.deadline));
            }
        }
    }

    let x = missed.context("no deadline is missed")?;
    svg.polyline(&[(x, heading.y), (x, rows.bottom())], Style::line(Colour::Bad, 1.5).dash("4 3"));
    let label = lang.pick("T2 is late", "T2 超时");
    draw_row_text(svg, x + 6.0, heading, bold(Colour::Bad), label);
    Ok(())
}

/// Draws two processes that exchange messages, with the vector timestamp of each event.
pub fn events(svg: &mut SvgBuilder, lang: Lang) -> Result<()> {
    let execution = Execution::read("P1: a b c\nP2: d e f\nb -> e, f -> c")
        .map_err(|error| anyhow!("{}", error.get(lang)))?;
    let line_y = |process: usize| 34.0 + 36.0 * process as f64;
    let position = |event: usize| {
        let x = 12.0 + 50.0 * f64::from(execution.stamps()[event].lamport);
        (x, line_y(execution.events()[event].process))
    };

    for (process, name) in execution.processes().iter().enumerate() {
        let y = line_y(process);
        svg.text(CONTENT.x, y + 4.0, bold(Colour::Text), name);
        svg.polyline(&[(38.0, y), (CONTENT.right(), y)], Style::line(Colour::NetworkLink, 1.0));
    }
    for message in execution.messages() {
        let from = position(message.send);
        let to = position(message.receive.context("a message is lost")?);
        // The arrow ends before the event's dot.
        let tip = (from.0 + 0.89 * (to.0 - from.0), from.1 + 0.89 * (to.1 - from.1));
        draw_straight_arrow(svg, from, tip, Colour::Orange);
    }
    for (index, event) in execution.events().iter().enumerate() {
        let (x, y) = position(index);
        let label_y = if event.process == 0 { y - 11.0 } else { y + 20.0 };
        svg.circle(x, y, 5.0, Style::fill(Colour::Indigo));
        let vector = execution.stamps()[index].format_vector();
        svg.text(x, label_y, bold(Colour::Text).centred(), &vector);
    }
    Ok(())
}

/// Draws the logs of the Raft paper's figure 8.
pub fn logs(svg: &mut SvgBuilder, lang: Lang) -> Result<()> {
    consensus::replaced_entry(svg, &mut run_builtin("figure-8")?, lang)
}

/// Draws two proposers that compete for the acceptors.
pub fn paxos(svg: &mut SvgBuilder, lang: Lang) -> Result<()> {
    consensus::duel(svg, &mut run_builtin("paxos-duel")?, lang)
}
