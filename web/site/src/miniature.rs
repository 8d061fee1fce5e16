//! Miniatures: the small pictures on the cards of the landing page, the gallery and the chooser.
//!
//! A scenario's own picture is illegible at this size, so a miniature shows one fact of the run in
//! a few large shapes. Its names, numbers and proportions are read from the run. Drawing fails if
//! the run no longer has the event that the miniature is about.

pub mod consensus;
pub mod failures;
pub mod placement;
pub mod questions;
pub mod schedules;
pub mod tools;

use anyhow::{Context as _, Result};
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::scenario::Scenario;
use switchyard_api::session::Session;
use switchyard_api::trace::EventKind;
use switchyard_diagram::svg::{
    Area, Colour, Element, FONT_FAMILY, Style, SvgBuilder, TextStyle, escape_xml,
};
use switchyard_view::drawing::draw_centred_label;

/// The size of a miniature, in CSS pixels.
const SIZE: [f64; 2] = [304.0, 104.0];
/// The part of a miniature within its margins.
const CONTENT: Area = Area { x: 14.0, y: 10.0, width: 276.0, height: 84.0 };

/// Returns the `<svg>` element of the miniature that `draw` draws.
pub fn miniature(draw: impl FnOnce(&mut SvgBuilder) -> Result<()>) -> Result<String> {
    let mut svg = SvgBuilder::with_palette(Colour::variable);
    draw(&mut svg)?;
    Ok(inline_svg(svg, SIZE))
}

/// Returns an item of a `picture-cards` list that links to `path` in the site.
pub fn card_html(path: &str, heading: &str, detail: &str, picture: &str) -> String {
    let [heading, detail] = [heading, detail].map(escape_xml);
    format!(
        "<li><a href=\"[[root]]{path}\">{picture}<strong>{heading}</strong> <span>{detail}</span></a></li>"
    )
}

/// Returns a miniature as a file of its own, whose colours the element `style` defines.
pub fn standalone(picture: &str, style: &str) -> String {
    let [width, height] = SIZE;
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" font-family=\"{FONT_FAMILY}\">{style}{picture}</svg>"
    )
}

/// Returns a drawing as an `<svg>` element that screen readers skip.
pub fn inline_svg(mut svg: SvgBuilder, [width, height]: [f64; 2]) -> String {
    let root = Element { children: svg.take_elements(), ..Element::new("svg") };
    let mut html = String::new();
    root.with("viewBox", format!("0 0 {width} {height}"))
        .with("aria-hidden", "true")
        .write(&mut html);
    html
}

/// Runs the built-in scenario `key` to its end.
pub fn run_builtin(key: &str) -> Result<Session> {
    run_to_end(builtin::scenario(key).with_context(|| format!("there is no scenario {key}"))?)
}

fn run_to_end(scenario: Scenario) -> Result<Session> {
    let mut run = Session::new(scenario)?;
    run.seek(run.until());
    Ok(run)
}

/// Returns the time of the first event of `run` whose kind satisfies `predicate`.
fn first_time(run: &Session, predicate: impl Fn(&EventKind) -> bool) -> Option<Time> {
    run.trace().iter().find(|event| predicate(&event.kind)).map(|event| event.at)
}

/// Returns the part of `row` that `part` covers if the whole row stands for `whole`.
fn time_slice(row: Area, whole: [Time; 2], part: [Time; 2]) -> Area {
    let [start, end] = whole.map(|at| at.as_secs_f64());
    let [left, right] =
        part.map(|at| row.width * ((at.as_secs_f64() - start) / (end - start)).clamp(0.0, 1.0));
    Area { x: row.x + left, width: right - left, ..row }
}

fn bold(colour: Colour) -> TextStyle {
    TextStyle::new(12.5, colour).bold()
}

/// Draws `text` at `x`, vertically centred in `row`.
fn draw_row_text(svg: &mut SvgBuilder, x: f64, row: Area, style: TextStyle, text: &str) {
    svg.text(x, row.middle().1 + 0.35 * style.size, style, text);
}

/// Draws a solid box, with `label` if it fits.
fn draw_block(svg: &mut SvgBuilder, area: Area, colour: Colour, label: &str) {
    svg.rect(area, 3.0, Style::fill(colour));
    draw_centred_label(svg, area, bold(Colour::TextOnFill), &[label]);
}

/// Draws a tinted box with an outline, with `label` if it fits.
fn draw_tinted_block(svg: &mut SvgBuilder, area: Area, colour: Colour, label: &str) {
    svg.rect(
        area.inset(0.5, 0.5),
        3.0,
        Style::fill(colour).fill_opacity(0.18).with_outline(colour, 1.0),
    );
    draw_centred_label(svg, area, bold(Colour::Text), &[label]);
}

/// Draws a dashed arrow, for a message that has no success.
fn draw_failed_arrow(svg: &mut SvgBuilder, from: (f64, f64), to: (f64, f64), colour: Colour) {
    svg.polyline(&[from, to], Style::line(colour, 1.5).dash("4 3"));
    svg.arrowhead(from, to, colour);
}
