//! The clients, with their wires to the gateway and the state of their requests.

use super::chips::class_colour;
use super::geometry::Track;
use super::wires::draw_arrow;
use super::workers::PORT_OFFSET;
use crate::drawing::{
    Point, TASK_FLOW, draw_card_background, draw_class_symbol, draw_label, draw_wrapped,
    small_style,
};
use crate::pictures::Canvas;
use crate::pictures::canvas::test_group;
use crate::text::Text;
use crate::wording::incident::circuit_text;
use switchyard_api::guard::Circuit;
use switchyard_api::ids::ClassId;
use switchyard_api::view::{ClientMetrics, TierMetrics, View};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The vertical distance between two clients.
const PITCH: f64 = 50.0;
const LINE_HEIGHT: f64 = 16.0;
const WRITER_WIDTH: f64 = 104.0;
/// The number of computers that stand for the clients of a run's only task class.
const UNNAMED_COUNT: usize = 3;

/// Draws a computer for each task class that fits into `area`, which ends at the gateway.
pub(super) fn draw(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let view = &canvas.frame.view;
    let metrics = view.metrics.clients();
    let has_names = view.classes.len() > 1;
    let count = computer_count(view, area);

    for position in 0..count {
        let wire = wire(area, position);
        draw_arrow(svg, &wire, wire.length(), TASK_FLOW);
        let middle = (area.x + 20.0, area.y + PORT_OFFSET - 1.0 + PITCH * position as f64);
        let base = draw_computer(svg, middle);

        if !has_names {
            continue;
        }
        let Some(class) = view.classes.get(position) else { continue };
        let name = if position + 1 == count && count < view.classes.len() {
            canvas.translate_with(Text::MoreTasks, &[&(view.classes.len() - position).to_string()])
        } else {
            draw_class_symbol(
                svg,
                class.id.0,
                middle.into(),
                11.0,
                Style::fill(class_colour(canvas, class.id)),
            );
            canvas.frame.class_name(canvas.lang, class.id)
        };
        draw_label(svg, (area.x, base + 14.0), small_style(), area.width - 20.0, &name);
    }

    let notes = Area::new(
        area.x,
        area.y + PITCH * count as f64 + 16.0,
        area.width - 4.0,
        notes_height(view),
    );
    if let Some(metrics) = metrics {
        svg.with_parent(test_group("patience"), |svg| draw_requests(svg, canvas, metrics, notes));
    } else if !view.classes.is_empty() {
        let sent = canvas.lang.translate_count(
            view.tally.arrived,
            Text::ClientsSentOne,
            Text::ClientsSent,
        );
        draw_wrapped(svg, notes, small_style(), &sent);
    }
}

/// Draws the client that sends the writes of a run without tasks, at the left end of `strip`.
pub(super) fn draw_writer(svg: &mut SvgBuilder, canvas: &Canvas, strip: Area) {
    let card = writer_area(strip);
    let y = card.middle().1;
    draw_card_background(svg, card);
    draw_computer(svg, (card.x + 28.0, y - 2.0));
    let style = TextStyle::new(13.0, Colour::Text).bold();
    svg.text(card.x + 54.0, y + 4.5, style, canvas.translate(Text::ClientSingular));
}

/// Returns the part of `strip` that [`draw_writer`] fills.
pub(super) fn writer_area(strip: Area) -> Area {
    Area { width: WRITER_WIDTH, ..strip }
}

/// Draws a computer whose screen is centred on a point, and returns the y of its base.
pub(super) fn draw_computer(svg: &mut SvgBuilder, (x, y): Point) -> f64 {
    let screen = Area::centred_at((x, y), 32.0, 22.0);
    let base = screen.bottom() + 4.0;
    svg.rect(screen, 4.0, Style::fill(Colour::Panel).with_outline(Colour::MutedText, 1.5));
    svg.line([x - 20.0, base, x + 20.0, base], Style::line(Colour::MutedText, 1.5));
    base
}

/// Returns the track from the gateway to the computer of a task class.
pub(super) fn track(view: &View, area: Area, class: ClassId) -> Track {
    wire(area, usize::from(class.0).min(computer_count(view, area) - 1)).reversed()
}

fn computer_count(view: &View, area: Area) -> usize {
    let max_count = (((area.height - notes_height(view) - 16.0) / PITCH) as usize).max(1);
    max_count.min(if view.classes.len() > 1 { view.classes.len() } else { UNNAMED_COUNT })
}

fn notes_height(view: &View) -> f64 {
    LINE_HEIGHT * if view.metrics.clients().is_some() { 5.0 } else { 2.0 }
}

/// Returns the wire from the computer at `position` to the gateway.
fn wire(area: Area, position: usize) -> Track {
    let port = (area.right(), area.y + PORT_OFFSET);
    let bus = port.0 - 18.0;
    let start = (area.x + 36.0, port.1 + PITCH * position as f64);
    if position == 0 {
        Track(vec![start, port])
    } else {
        Track::rounded(&[start, (bus, start.1), (bus, port.1), port])
    }
}

/// Draws the numbers of waiting, retrying and failed requests, and the state of a breaker that is
/// not closed.
fn draw_requests(svg: &mut SvgBuilder, canvas: &Canvas, metrics: &ClientMetrics, mut area: Area) {
    let sum = |read: fn(&TierMetrics) -> u64| metrics.layers.iter().map(read).sum::<u64>();
    let counts = [
        (
            Text::ClientWaits,
            Colour::Text,
            sum(|tier| tier.requests - tier.answered - tier.failed - tier.retrying),
        ),
        (Text::ClientRetries, Colour::Text, sum(|tier| tier.retrying)),
        (Text::ClientGaveUp, Colour::Bad, sum(|tier| tier.failed)),
    ];
    for (text, colour, count) in counts {
        let style = if count > 0 { TextStyle::new(12.0, colour) } else { small_style() };
        let line = canvas
            .translate_with(Text::ClientsInState, &[&count.to_string(), canvas.translate(text)]);
        draw_label(svg, (area.x, area.y + 12.0), style, area.width, &line);
        area = area.split_top(LINE_HEIGHT, 0.0).1;
    }
    let circuit = metrics.each.iter().filter_map(|client| client.circuit).max();
    if let Some(state) = circuit.filter(|state| *state != Circuit::Closed) {
        let text = canvas.translate_with(Text::BreakerIs, &[canvas.translate(circuit_text(state))]);
        draw_wrapped(svg, area, TextStyle::new(12.0, Colour::Bad), &text);
    }
}
