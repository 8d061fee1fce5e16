//! The still of the Gantt chart, up to the moment of the figure, with the nodes' names and a legend.

use super::legend::{self, Legend, Symbol, add_to_legend};
use super::text_fit::{truncate, width_of};
use crate::chart::Scale;
use crate::chart::gantt::{Gantt, lane_count, rows, visible_spans};
use crate::frame::Frame;
use crate::text::{Lang, Text};
use switchyard::clock::Duration;
use switchyard::view::{Outcome, Span, TaskPhase};
use switchyard_diagram::svg::{Area, Colour, SvgBuilder, TextStyle};

const MARGIN: f64 = 20.0;
const TOP: f64 = 16.0;

/// Draws the chart; returns its height.
pub fn gantt(pen: &mut SvgBuilder, frame: &Frame, lang: Lang, width: f64) -> f64 {
    let session = frame.session();
    let now = frame.view.now;
    if session.spans().is_empty() {
        pen.text(MARGIN, TOP + 20.0, TextStyle::new(13.0, Colour::Soft), lang.translate(Text::NoSpans));
        return TOP + 40.0;
    }
    let (window, mut shown) = visible_spans(frame, session.spans());
    let rows = rows(&frame.view.workers, &shown);
    shown.retain(|span| span.start < now);
    let lanes = f64::from(lane_count(&rows));
    let names = rows.iter().map(|row| width_of(&row.name, 12.0)).fold(24.0, f64::max).min(120.0) + 14.0;
    let height = lanes * (360.0 / lanes).clamp(9.0, 26.0).floor();
    let area = Area::new(MARGIN + names, TOP, width - 2.0 * MARGIN - names, height);
    let scale = Scale::new(area, (window.from, window.to.min(now).max(window.from + Duration(1))));
    let caption = &|span: &Span| frame.task_name(span.task);
    let chart = Gantt { scale, rows: &rows, now, known_until: now, caption, group: None };
    let mut legend = Legend::new();
    if chart.draw(pen, frame, &shown) {
        add_to_legend(&mut legend, lang, Symbol::Down, Text::Crashed);
    }
    for row in &rows {
        let name = truncate(&row.name, 12.0, names - 8.0);
        let y = chart.row_area(row).middle().1 + 4.2;
        pen.text(area.x - 10.0, y, TextStyle::new(12.0, Colour::Text).end(), &name);
    }
    for span in shown {
        if span.outcome == Outcome::Lost {
            add_to_legend(&mut legend, lang, Symbol::Stroke(Colour::Bad, "3 2"), Text::FigureLostRun);
        } else if span.stretch == TaskPhase::Io {
            add_to_legend(&mut legend, lang, Symbol::Hollow(span.class.0), Text::DoingIo);
        }
    }
    let mut all = legend::class_legend(frame, lang);
    let y = area.bottom() + 30.0;
    all.extend(legend);
    y + legend::legend(pen, &all, [MARGIN, y], width - 2.0 * MARGIN, Colour::Panel)
}
