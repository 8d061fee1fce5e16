//! Draws a worker at the head of its track: its name, its state, and a gear that turns at its speed.

use super::workers::{unavailable_reason, worker_label};
use super::yard::Yard;
use crate::drawing::{draw_cross, draw_label, text_width};
use crate::numbers::{format_percent, format_trimmed};
use crate::pictures::canvas::{clickable_group, keyed_group};
use crate::pictures::{Canvas, ClickAction};
use crate::text::Text;
use std::f64::consts::TAU;
use switchyard_api::view::{Health, WorkerView};
use switchyard_diagram::svg::{Area, Colour, Element, Style, SvgBuilder, TextStyle, svg_number};

/// The width from which a box has room for the gear.
const GEAR_BOX_WIDTH: f64 = 100.0;

/// A remark on a worker, in a long and a short form.
struct Note {
    colour: Colour,
    texts: [String; 2],
}

/// Draws the box of the worker on the track with this `index`.
pub fn draw(svg: &mut SvgBuilder, canvas: &Canvas, yard: &Yard, index: usize) {
    let worker = yard.workers[index];
    let bed = yard.bed(index);
    let area = Area::new(0.0, 0.0, yard.box_width, bed.height);
    let has_fault = matches!(worker.health, Health::Slow | Health::Crashed)
        || !worker.cordoned && unavailable_reason(canvas.frame, worker).is_some();
    let style = match worker.running.first() {
        _ if has_fault => Style::fill(Colour::BadTint).with_outline(Colour::Bad, 1.5),
        Some(task) => Style::fill(Colour::Panel).with_outline(Colour::for_class(task.class.0), 1.5),
        None => Style::fill(Colour::Panel).with_outline(Colour::StrongLine, 1.0),
    };

    let label = worker_label(canvas.frame, canvas.lang, worker);
    keyed_group(svg, &format!("worker-{}", worker.id.0), (bed.right(), bed.y), |svg| {
        clickable_group(svg, ClickAction::Worker(worker.id), &label, |svg| {
            svg.rect(area, (area.height / 3.0).min(9.0), style);
            if yard.is_roomy() {
                draw_two_lines(svg, canvas, worker, area);
            } else {
                draw_one_line(svg, canvas, worker, area);
            }
        });
    });
}

fn draw_two_lines(svg: &mut SvgBuilder, canvas: &Canvas, worker: &WorkerView, area: Area) {
    let y = area.middle().1;
    let has_gear = area.width >= GEAR_BOX_WIDTH;
    let left = if has_gear { 38.0 } else { 6.0 };
    let width = area.width - left - 3.0;

    let note_style = |note: &Note| TextStyle::new(if has_gear { 12.0 } else { 11.0 }, note.colour);
    let mut notes = notes(canvas, worker);
    // This word takes turns with "idle", so that the name stays in place.
    if !worker.running.is_empty() && worker.health != Health::Paused {
        let texts = [canvas.translate(Text::WorkerBusy).to_owned(), String::new()];
        notes.push(Note { colour: Colour::MutedText, texts });
    }
    let line_count = ((area.height - 18.0) / 14.0) as usize;
    let mut lines = Vec::new();
    for note in &notes {
        let text = note.texts.iter().find(|text| text_width(note_style(note), text) <= width);
        if let Some(text) = text.filter(|text| !text.is_empty())
            && lines.len() < line_count.max(1)
        {
            lines.push((note_style(note), text));
        }
    }

    let top = y + 4.5 - 7.0 * lines.len() as f64;
    draw_label(svg, (left, top), TextStyle::new(13.0, Colour::Text).bold(), width, &worker.name);
    for (line, (style, text)) in lines.into_iter().enumerate() {
        svg.text(left, top + 14.0 * (line + 1) as f64, style, text);
    }

    if has_gear && worker.health == Health::Crashed {
        draw_cross(svg, (20.0, y), 7.0, 3.0);
    } else if has_gear {
        draw_gear(svg, canvas, worker, (20.0, y));
    }
}

fn draw_one_line(svg: &mut SvgBuilder, canvas: &Canvas, worker: &WorkerView, area: Area) {
    let y = area.middle().1 + 4.0;
    let name_style =
        TextStyle::new(if area.height < 16.0 { 11.0 } else { 12.0 }, Colour::Text).bold();
    draw_label(svg, (5.0, y), name_style, area.width - 8.0, &worker.name);

    let Some(note) = notes(canvas, worker).into_iter().next() else { return };
    let style = TextStyle::new(11.0, note.colour).right_aligned();
    let free_width = area.width - text_width(name_style, &worker.name) - 12.0;
    if let Some(text) = note.texts.iter().find(|text| text_width(style, text) <= free_width) {
        svg.text(area.right() - 4.0, y, style, text);
    }
}

/// Draws a gear whose teeth are the dashes of a circle. They move while the worker works.
fn draw_gear(svg: &mut SvgBuilder, canvas: &Canvas, worker: &WorkerView, (x, y): (f64, f64)) {
    const TEETH: f64 = 8.0;
    const TOOTH_PERIOD: f64 = 7.0;
    const TEETH_PER_SECOND: f64 = 2.5;

    let frame = canvas.frame;
    let colour =
        worker.running.first().map_or(Colour::StrongLine, |it| Colour::for_class(it.class.0));
    let is_turning = !worker.running.is_empty()
        && worker.health != Health::Paused
        && super::flights::has_motion(canvas);
    let teeth_passed = if is_turning {
        frame.view.now.as_secs_f64() * worker.speed * TEETH_PER_SECOND
    } else {
        0.0
    };
    let offset = svg_number(-TOOTH_PERIOD * teeth_passed.fract());

    svg.with_parent(Element::new("g").with("stroke-dashoffset", offset), |svg| {
        svg.circle(x, y, TEETH * TOOTH_PERIOD / TAU, Style::line(colour, 4.0).dash("4 3"));
    });
    svg.circle(x, y, 5.6, Style::line(colour, 4.0));
}

/// Returns the notes on what distinguishes `worker`, the most serious first.
fn notes(canvas: &Canvas, worker: &WorkerView) -> Vec<Note> {
    let view = &canvas.frame.view;
    let mut notes = Vec::new();
    let mut add =
        |colour, long: String, short: String| notes.push(Note { colour, texts: [long, short] });

    let reason = unavailable_reason(canvas.frame, worker);
    if let Some(text) = reason {
        let colour = if text == Text::Draining { Colour::MutedText } else { Colour::Bad };
        add(colour, canvas.translate(text).to_owned(), "×".to_owned());
    }

    let errors = view.metrics.resilience.as_ref().map(|it| &it.errors);
    let error_share = errors.map_or(0.0, |it| *it.nodes.get(&worker.name).unwrap_or(&it.rate));
    if error_share > 0.0 {
        let share = format_percent(error_share);
        let [long, short] = [Text::BalanceErrors, Text::BalancePercent]
            .map(|text| canvas.translate_with(text, &[&share]));
        add(Colour::Bad, long, short);
    }

    let speeds_differ =
        view.workers.iter().any(|other| other.nominal_speed != worker.nominal_speed);
    if worker.health == Health::Slow || speeds_differ {
        let speed = format_trimmed(worker.speed, 2) + "×";
        let colour = if worker.health == Health::Slow { Colour::Bad } else { Colour::MutedText };
        add(colour, canvas.translate_with(Text::BalanceSpeed, &[&speed]), speed);
    }

    if view.workers.iter().any(|other| other.weight != worker.weight) {
        let weight = canvas.translate_with(Text::BalanceWeight, &[&worker.weight.to_string()]);
        add(Colour::MutedText, weight, String::new());
    }

    if !worker.queue.blocked.is_empty() {
        let count = worker.queue.blocked.len().to_string();
        add(Colour::MutedText, canvas.translate_with(Text::BalanceInIo, &[&count]), String::new());
    }

    if reason.is_none() && worker.running.is_empty() {
        add(Colour::MutedText, canvas.translate(Text::Idle).to_owned(), String::new());
    }
    notes
}
