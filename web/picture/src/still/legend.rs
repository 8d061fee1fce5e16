//! The symbols for tasks and messages, and their legend.

use super::text_fit::width_of;
use crate::frame::Frame;
use crate::layout::card::container_class;
use crate::layout::message::{Hue, MINUS, PLUS, shape_of};
use crate::text::{Lang, Text};
use switchyard::trace::MessageKind;
use switchyard::view::{ClassView, ContainerStatus};
use switchyard_diagram::svg::{self, Colour, Style, SvgBuilder, TextStyle};

/// The shape and colour of a class of tasks, so large, around a point.
pub fn chip(pen: &mut SvgBuilder, class: u16, [x, y]: [f64; 2], size: f64, look: fn(Colour) -> Style) {
    let look = look(Colour::class(class));
    let half = size / 2.0;
    let mut path = |data: &[(f64, f64)]| {
        let points = data.iter().enumerate().map(|(place, (dx, dy))| {
            let letter = if place == 0 { "M" } else { "L" };
            format!("{letter}{} {}", svg::number(x + dx * half), svg::number(y + dy * half))
        });
        let data = points.collect::<String>() + "Z";
        pen.path(&data, look);
    };
    match class % 8 {
        0 => pen.rect([x - half, y - half, size, size], size / 4.0, look),
        1 => pen.circle(x, y, half, look),
        2 => path(&[(0.0, -1.18), (1.18, 0.0), (0.0, 1.18), (-1.18, 0.0)]),
        3 => path(&[(0.0, -1.0), (1.0, 1.0), (-1.0, 1.0)]),
        4 => path(&[(-1.0, 1.0), (-1.0, 0.0), (-0.5, -0.86), (0.5, -0.86), (1.0, 0.0), (1.0, 1.0)]),
        5 => path(&[(-1.0, -1.0), (1.0, -1.0), (0.0, 1.0)]),
        6 => path(&[(-1.0, 0.0), (-0.3, -1.0), (1.0, -1.0), (1.0, 0.0), (0.3, 1.0), (-1.0, 1.0)]),
        _ => pen.rect([x - half, y - half * 0.6, size, size * 0.6], size / 6.0, look),
    }
}

/// A message: its shape says what it is, its colour what it is about.
pub fn message(
    pen: &mut SvgBuilder,
    what: MessageKind,
    hue: Hue,
    lost: bool,
    granted: Option<bool>,
    [x, y]: [f64; 2],
    ground: Colour,
) {
    let colour = match hue {
        Hue::Term(term) => Colour::term(term),
        Hue::Class(class) => Colour::class(class),
        Hue::None => Colour::Soft,
    };
    let shape = shape_of(what);
    let large = if shape.contains("vote") { 0.5 } else { 0.0 };
    let (radius, look) = match shape.split(' ').next() {
        Some("request") => (5.0 + large, Style::fill(colour).edge(ground, 1.5)),
        Some("heartbeat") => {
            let colour = if matches!(hue, Hue::Term(_)) { colour } else { Colour::Strong };
            (2.5, Style::fill(ground).edge(colour, 1.2))
        }
        _ if shape.contains("small") => (3.5, Style::fill(ground).edge(colour, 2.0)),
        _ => (4.5 + large, Style::fill(ground).edge(colour, 2.0)),
    };
    pen.circle(x, y, radius, if lost { look.opacity(0.45).dash("2 2") } else { look });
    if let Some(granted) = granted {
        pen.moved(x, y, 1.0, |pen| pen.path(if granted { PLUS } else { MINUS }, Style::line(Colour::Text, 1.5)));
    }
}

/// A line of a legend.
#[derive(Clone, Debug, PartialEq)]
pub enum Symbol {
    Class(u16),
    Aged(u16),
    Message(MessageKind, Option<bool>),
    Term(u64),
    Crown(u64),
    Candidate(u64),
    Timer(u64),
    Down,
    Cut,
    Lost,
    Dashed(u64),
    Applied(u64),
    Glyph(&'static str),
    Stroke(Colour, &'static str),
    Hollow(u16),
    Container(ContainerStatus),
}

/// What marks mean, with words.
pub type Legend = Vec<(Symbol, String)>;

/// The classes of a run.
pub fn class_legend(frame: &Frame, lang: Lang) -> Legend {
    let shown = |class: &ClassView| (Symbol::Class(class.id.0), frame.class_name(lang, class.id));
    frame.view.classes.iter().take(8).map(shown).collect()
}

/// Adds what is meant, once.
pub fn add_to_legend(legend: &mut Legend, lang: Lang, sample: Symbol, text: Text) {
    add_words(legend, sample, lang.translate(text));
}

/// The same with words that are translated already.
pub fn add_words(legend: &mut Legend, sample: Symbol, words: &str) {
    if !legend.iter().any(|(_, known)| *known == words) {
        legend.push((sample, words.to_owned()));
    }
}

const ROW: f64 = 20.0;
const SIZE: f64 = 12.0;

/// Draws a legend within `width`; tells how high it is.
pub fn legend(pen: &mut SvgBuilder, legend: &Legend, [left, top]: [f64; 2], width: f64, ground: Colour) -> f64 {
    let mut x = 0.0;
    let mut y = 0.0;
    for (sample, words) in legend {
        let long = 20.0 + width_of(words, SIZE);
        if x > 0.0 && x + long > width {
            x = 0.0;
            y += ROW;
        }
        mark(pen, sample, [left + x + 7.0, top + y + ROW / 2.0], ground);
        pen.text(left + x + 20.0, top + y + ROW / 2.0 + 4.2, TextStyle::new(SIZE, Colour::Soft), words);
        x += long + 16.0;
    }
    if legend.is_empty() { 0.0 } else { y + ROW }
}

fn mark(pen: &mut SvgBuilder, sample: &Symbol, [x, y]: [f64; 2], ground: Colour) {
    let cell = [x - 7.0, y - 6.0, 14.0, 12.0];
    match *sample {
        Symbol::Class(class) => chip(pen, class, [x, y], 10.0, Style::fill),
        Symbol::Hollow(class) => {
            chip(pen, class, [x, y], 10.0, |colour| Style::fill(colour).fill_opacity(0.25).edge(colour, 1.0))
        }
        Symbol::Aged(class) => {
            chip(pen, class, [x, y], 9.0, Style::fill);
            pen.rect([x - 7.0, y - 7.0, 14.0, 14.0], 4.0, Style::line(Colour::Bad, 2.0));
        }
        Symbol::Message(what, granted) => message(pen, what, Hue::None, false, granted, [x, y], ground),
        Symbol::Term(term) => pen.rect(cell, 3.0, Style::fill(Colour::term(term))),
        Symbol::Dashed(term) => {
            let colour = Colour::term(term);
            pen.rect(cell, 3.0, Style::fill(colour).fill_opacity(0.26).edge(colour, 1.0).dash("3 2"));
        }
        Symbol::Applied(term) => {
            pen.rect(cell, 3.0, Style::fill(Colour::term(term)));
            pen.line([x - 4.0, y + 3.0, x + 4.0, y + 3.0], Style::line(Colour::OnTerm, 2.0));
        }
        Symbol::Crown(term) => {
            let data = "M-6 5l-1-9 4 3.5 3-6 3 6 4-3.5-1 9z";
            pen.moved(x, y, 1.0, |pen| pen.path(data, Style::fill(Colour::term(term))));
        }
        Symbol::Candidate(term) => {
            pen.circle(x, y, 7.0, Style::fill(Colour::term(term)));
            pen.circle(x - 2.6, y, 2.0, Style::fill(Colour::OnTerm));
            pen.circle(x + 2.6, y, 1.7, Style::line(Colour::OnTerm, 0.9).dash("1.5 1"));
        }
        Symbol::Timer(term) => {
            let data = "M0 -6A6 6 0 1 1 -6 0";
            pen.moved(x, y, 1.0, |pen| pen.path(data, Style::line(Colour::term(term), 2.4)));
        }
        Symbol::Down => {
            pen.rect(cell, 3.0, Style::line(Colour::Strong, 1.0).dash("3 2"));
            pen.hatch([x - 6.0, y - 5.0, 12.0, 10.0], 4.0, Style::line(Colour::Strong, 1.0));
        }
        Symbol::Cut => pen.line([x - 7.0, y, x + 7.0, y], Style::line(Colour::Bad, 2.4).dash("4 2")),
        Symbol::Lost => cross(pen, [x, y], 3.6, 2.0),
        Symbol::Glyph(glyph) => pen.text(x, y + 4.2, TextStyle::new(SIZE, Colour::Text).middle(), glyph),
        Symbol::Container(status) => container(pen, status, 0, [x - 6.0, y - 6.0]),
        Symbol::Stroke(colour, dash) => pen.line([x - 7.0, y, x + 7.0, y], Style::line(colour, 2.0).dash(dash)),
    }
}

/// A container of a service, from its upper left corner.
pub fn container(pen: &mut SvgBuilder, status: ContainerStatus, service: u16, [x, y]: [f64; 2]) {
    let colour = Colour::class(service);
    let look = match container_class(status) {
        "ready" | "completed" => Style::fill(colour),
        "started" => Style::fill(colour).fill_opacity(0.45).edge(colour, 1.0),
        "failing" => Style::fill(colour).fill_opacity(0.2).edge(Colour::Bad, 2.0),
        "ending" => Style::line(colour, 1.0).opacity(0.6),
        _ => Style::line(colour, 1.2).dash("2.5 2"),
    };
    pen.rect([x, y, 12.0, 12.0], 2.0, look);
}

/// A cross: something was lost, or broke.
pub fn cross(pen: &mut SvgBuilder, [x, y]: [f64; 2], arm: f64, width: f64) {
    let [l, r, t, b] = [x - arm, x + arm, y - arm, y + arm].map(svg::number);
    pen.path(&format!("M{l} {t}L{r} {b}M{l} {b}L{r} {t}"), Style::line(Colour::Bad, width));
}
