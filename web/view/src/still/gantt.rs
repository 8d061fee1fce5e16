//! A static Gantt chart up to the figure's time, with node names and a legend. Each bar is a span:
//! an interval in which a task ran or did I/O.

use super::legend::{self, Legend, Symbol, add_to_legend};
use super::text_fit::{plain_text_width, truncate};
use crate::chart::Scale;
use crate::chart::gantt::{Gantt, rows, track_count, visible_spans};
use crate::frame::Frame;
use crate::text::{Lang, Text};
use switchyard_api::clock::Duration;
use switchyard_api::ids::ClassId;
use switchyard_api::jobs::{JOBS_MAX, JobSet};
use switchyard_api::view::{Outcome, Span, TaskPhase};
use switchyard_diagram::svg::{Area, Colour, SvgBuilder, TextStyle};

const MARGIN: f64 = 20.0;
const TOP: f64 = 16.0;

/// Draws the chart; returns its height.
pub fn draw(svg: &mut SvgBuilder, frame: &Frame, lang: Lang, width: f64) -> f64 {
    let session = frame.session();
    let now = frame.view.now;
    if session.spans().is_empty() {
        svg.text(
            MARGIN,
            TOP + 20.0,
            TextStyle::new(13.0, Colour::MutedText),
            lang.translate(Text::NoSpans),
        );
        return TOP + 40.0;
    }

    let by_job = spans_by_job(frame);
    let (window, mut spans) = visible_spans(frame, by_job.as_deref().unwrap_or(session.spans()));
    let rows = rows(&frame.view.workers, &spans);
    spans.retain(|span| span.start < now);
    // A node's row has several tracks if its bars overlap in time.
    let tracks = f64::from(track_count(&rows));
    let names_width =
        rows.iter().map(|row| plain_text_width(&row.name, 12.0)).fold(24.0, f64::max).min(120.0)
            + 14.0;
    let height = tracks * (360.0 / tracks).clamp(9.0, 26.0).floor();
    let area = Area::new(MARGIN + names_width, TOP, width - 2.0 * MARGIN - names_width, height);
    let scale = Scale::new(area, (window.from, window.to.min(now).max(window.from + Duration(1))));
    let caption = &|span: &Span| frame.task_name(span.task);
    let chart = Gantt { scale, rows: &rows, now, known_until: now, caption, wrap_bar: None };

    let mut legend = Legend::new();
    let has_downtime = chart.draw(svg, frame, &spans);
    if has_downtime {
        add_to_legend(&mut legend, lang, Symbol::Hatched, Text::Crashed);
    }
    for row in &rows {
        let name = truncate(&row.name, 12.0, names_width - 8.0);
        let y = chart.row_area(row).middle().1 + 4.2;
        svg.text(area.x - 10.0, y, TextStyle::new(12.0, Colour::Text).right_aligned(), &name);
    }

    for span in spans {
        let phase = span.stretch;
        if span.outcome == Outcome::Lost {
            add_to_legend(
                &mut legend,
                lang,
                Symbol::Stroke(Colour::Bad, "3 2"),
                Text::FigureLostRun,
            );
        } else if phase == TaskPhase::Io {
            add_to_legend(&mut legend, lang, Symbol::BlockedOnIo(span.class.0), Text::DoingIo);
        }
    }

    let mut full_legend =
        if by_job.is_some() { Legend::new() } else { legend::class_legend(frame, lang) };
    let y = area.bottom() + 30.0;
    full_legend.extend(legend);
    y + legend::draw_legend(svg, &full_legend, [MARGIN, y], width - 2.0 * MARGIN)
}

/// Returns the spans with a class for each job, if the run comes from a table of jobs. Its jobs
/// share one class, but have a colour each.
fn spans_by_job(frame: &Frame) -> Option<Vec<Span>> {
    let session = frame.session();
    let scenario = &session.scenario();
    let jobs = &scenario.workload.first()?.tasks;
    if !JobSet::is_table_run(scenario) || jobs.len() > JOBS_MAX {
        return None;
    }

    let mut spans = session.spans().to_vec();
    for span in &mut spans {
        let name = frame.task_name(span.task);
        let job = jobs.iter().position(|job| job.name.as_ref() == Some(&name));
        span.class = ClassId(job.unwrap_or(jobs.len()) as u16);
    }
    Some(spans)
}
