//! Draws the card of a tier at each of its sizes.

use super::graph::{CardKind, Form, Node};
use super::label::{LINE_HEIGHT, Label, draw_lines, wrap_whole};
use super::meter::Meter;
use super::readings::{Reading, Readings};
use crate::drawing::{name_style, text_width, title_style};
use crate::pictures::system::marks::{WAITING, draw_step_number, role_colour};
use switchyard_api::diagnosis::Role;
use switchyard_diagram::svg::{Anchor, Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The height of the line with a reading's name and value.
const VALUE_HEIGHT: f64 = 16.0;
/// The opacity of the colour behind a badge or a warning.
const TINT_OPACITY: f64 = 0.13;
/// The width of a step's number with the space after it.
const NUMBER_WIDTH: f64 = 20.0;

/// The position and the state of a card.
pub(super) struct Card<'a> {
    pub node: &'a Node,
    pub area: Area,
    pub form: Form,
    pub is_selected: bool,
}

/// The wrapped sentence about the cores that a tier needs.
struct Footer {
    lines: Vec<String>,
    style: TextStyle,
    background: Style,
}

impl Card<'_> {
    pub fn draw(&self, svg: &mut SvgBuilder, readings: &Readings) {
        let is_cause = readings.badge().is_some_and(|badge| badge.role == Role::Cause);
        let inner = self.draw_outline(svg, is_cause);
        if self.node.is_folded {
            self.draw_folded(svg, inner, readings);
        } else if self.form.is_vertical() && self.node.is_wide(self.area.width) {
            self.draw_wide(svg, inner, readings);
        } else {
            self.draw_upright(svg, inner, readings);
        }
    }

    /// Draws the empty card, and returns the area between its left and right padding.
    pub fn draw_outline(&self, svg: &mut SvgBuilder, is_cause: bool) -> Area {
        let (colour, width) = match (self.is_selected, is_cause) {
            (true, _) => (Colour::Accent, 2.0),
            (_, true) => (Colour::Bad, 2.0),
            _ => (Colour::StrongLine, 1.0),
        };
        let style = Style::fill(Colour::Panel).with_outline(colour, width);
        svg.rect(self.area.inset(width / 2.0, width / 2.0), 12.0, style);
        self.area.inset(if self.area.width < 116.0 { 7.0 } else { self.form.pick(14.0, 10.0) }, 0.0)
    }

    /// Draws `name` on the baseline `y`, and returns the part of `area` after it.
    pub fn draw_name(&self, svg: &mut SvgBuilder, area: Area, y: f64, name: &str) -> Area {
        let style = if self.form == Form::Full { name_style() } else { title_style() };
        let name = Font::bold(style.size).truncate(name, area.width);
        svg.text(area.x, y, style, &name);
        area.split_left(text_width(style, &name), 4.0).1
    }

    /// Draws the name, the CPU's meter and its value on one line. A badge replaces the meter.
    fn draw_folded(&self, svg: &mut SvgBuilder, inner: Area, readings: &Readings) {
        let cpu = readings.cpu();
        let y = inner.middle().1;
        let rest = self.draw_name(svg, inner, y + 5.0, &readings.tier.name);
        let size = self.form.font_size();
        cpu.value.draw(svg, (inner.right(), y + 5.0), Anchor::End, size, rest.width);

        let rest = Area { width: rest.width - self.form.pick(46.0, 42.0), ..rest }.inset(4.0, 0.0);
        let width = rest.width.min(0.38 * inner.width);
        if readings.badge().is_some() {
            self.draw_badge(svg, rest, y + 5.0, readings);
        } else if let Some(meter) = cpu.meter
            && width >= 16.0
        {
            meter.draw(svg, Area::new(rest.right() - width, y - 5.0, width, 10.0));
        }
    }

    /// Draws the name above the status, followed by two readings. A warning replaces the second.
    fn draw_wide(&self, svg: &mut SvgBuilder, inner: Area, readings: &Readings) {
        let inner = Area::centred_at(inner.middle(), inner.width, 36.0);
        let (heading, rest) = inner.split_left(self.node.heading_width(), 8.0);
        self.draw_name(svg, heading, inner.y + 14.0, &readings.tier.name);
        status(readings).draw(svg, (inner.x, inner.y + 31.0), Anchor::Start, 12.0, heading.width);
        let cell = |index| rest.cell(index, [2, 1], 14.0);
        let mut shown = readings.main();
        let footer_area = cell(1).inset(-4.0, 0.0);
        if readings.report.is_some_and(|report| report.is_short)
            && let Some(footer) = self.footer(readings, footer_area.width)
        {
            footer.draw(svg, footer_area);
            shown.truncate(1);
        }
        for (index, reading) in shown.chunks(1).enumerate() {
            self.draw_readings(svg, cell(index), reading);
        }
    }

    /// Draws the name, the readings and the footer below each other.
    fn draw_upright(&self, svg: &mut SvgBuilder, inner: Area, readings: &Readings) {
        let kind = self.node.kind;
        let is_full = self.form == Form::Full;
        let is_detailed = match kind {
            CardKind::Threaded => is_full,
            CardKind::Computing => !self.node.is_low(self.form),
            _ => false,
        };

        let mut y = inner.y + self.form.pick(26.0, 21.0);
        let rest = self.draw_name(svg, inner, y, &readings.tier.name);
        if self.has_numbered_badge() || !is_detailed {
            self.draw_badge(svg, rest, y, readings);
        }

        let mut bottom = inner.bottom() - 4.0;
        if is_detailed {
            y += self.form.pick(20.0, 18.0);
            let subtitle =
                if self.has_numbered_badge() { readings.summary() } else { status(readings) };
            subtitle.draw(svg, (inner.x, y), Anchor::Start, 12.0, inner.width + 6.0);
            let area = inner.inset(-5.0, self.form.pick(8.0, 6.0));
            if let Some(footer) = self.footer(readings, area.width) {
                let height = 10.0 + LINE_HEIGHT * footer.lines.len() as f64;
                bottom = area.bottom() - height;
                footer.draw(svg, Area { y: bottom, height, ..area });
            }
        } else if readings.badge().is_none() {
            readings.summary().draw(svg, (rest.right(), y), Anchor::End, 12.0, rest.width - 4.0);
        }

        let shown = self.upright_readings(readings);
        self.draw_readings(svg, Area { y: y + 5.0, height: bottom - y - 5.0, ..inner }, &shown);
    }

    fn upright_readings(&self, readings: &Readings) -> Vec<Reading> {
        let is_waiting = readings.badge().is_some_and(|badge| badge.role == Role::Waiting);
        match (self.node.kind, self.node.is_low(self.form)) {
            _ if self.form == Form::Full => readings.all(),
            (CardKind::Cache, _) | (CardKind::Threaded, false) => readings.all(),
            (CardKind::Queue, _) | (_, false) => readings.main(),
            (CardKind::Threaded, true) if is_waiting => vec![readings.threads()],
            _ => vec![readings.cpu()],
        }
    }

    /// Returns whether the badge has the number of its step, instead of being a single word.
    fn has_numbered_badge(&self) -> bool {
        !self.form.is_vertical() && self.area.width >= 156.0
    }

    /// Draws as much of the tier's badge as fits at the right of `area`, on the baseline `y`.
    fn draw_badge(&self, svg: &mut SvgBuilder, area: Area, y: f64, readings: &Readings) {
        let Some(badge) = readings.badge() else { return };
        let colour = role_colour(badge.role);
        let right = area.right() + 4.0;
        let mut left = right - NUMBER_WIDTH;
        if self.has_numbered_badge() {
            let style = TextStyle::new(12.0, Colour::Text).bold().right_aligned();
            let padding = 12.0 + if badge.number.is_some() { NUMBER_WIDTH } else { 4.0 };
            for text in [badge.label.get(readings.lang), badge.role.label().get(readings.lang)] {
                let width = text_width(style, text) + padding;
                if right - width >= area.x {
                    left = right - width;
                    let tint = Style::fill(colour).fill_opacity(TINT_OPACITY);
                    svg.rect([left, y - 16.0, width, 22.0], 11.0, tint);
                    svg.text(right - 8.0, y - 0.7, style, text);
                    break;
                }
            }
        } else if status(readings).draw(svg, (area.right(), y), Anchor::End, 12.0, area.width) > 0.0
        {
            return;
        }

        if let Some(number) = badge.number
            && left >= area.x
        {
            draw_step_number(svg, (left + 11.0, y - 5.0), colour, number);
        }
    }

    /// Spreads `readings` evenly over the height of `area`.
    fn draw_readings(&self, svg: &mut SvgBuilder, area: Area, readings: &[Reading]) {
        let size = self.form.font_size();
        let meter_height = self.form.pick(10.0, 8.0);
        let note_lines = match self.form {
            Form::Full => 1,
            _ if self.node.is_low(self.form) => 0,
            _ => 2,
        };
        let height = |reading: &Reading| {
            let meter = if reading.meter.is_some() { meter_height + 3.0 } else { 0.0 };
            let note = if reading.notes.is_empty() { 0.0 } else { LINE_HEIGHT * note_lines as f64 };
            VALUE_HEIGHT + meter + note
        };

        let has_columns =
            |reading: &Reading| reading.meter.as_ref().is_some_and(Meter::has_columns);
        let gaps = (readings.len() + 1) as f64;
        let spare = area.height - readings.iter().map(height).sum::<f64>();
        // Columns grow into the spare height.
        let growth = if readings.iter().any(has_columns) {
            (spare - 6.0 * gaps).clamp(0.0, 42.0)
        } else {
            0.0
        };
        let gap = (spare - growth) / gaps;

        let mut top = area.y + gap;
        for reading in readings {
            let growth = if has_columns(reading) { growth } else { 0.0 };
            let name = Label::muted(reading.name);
            // The name yields only to a value that has no details left to drop.
            let fitted = reading.value.fitted(size, area.width - name.width(size) - 4.0);
            let value = if fitted.is_empty() { &reading.value } else { &fitted };
            let width = value.draw(svg, (area.right(), top + 12.0), Anchor::End, size, area.width);
            name.draw(svg, (area.x, top + 12.0), Anchor::Start, size, area.width - width - 2.0);

            let mut y = top + VALUE_HEIGHT;
            if let Some(meter) = &reading.meter {
                let bar = Area { y: y + 3.0, height: meter_height + growth, ..area };
                meter.draw(svg, bar);
                y = bar.bottom();
            }
            draw_note(svg, Area { y, ..area }, reading, note_lines);
            top += height(reading) + growth + gap;
        }
    }

    /// Returns the tier's footer if it fits in two lines of a box of this `width`.
    fn footer(&self, readings: &Readings, width: f64) -> Option<Footer> {
        let report = readings.report?;
        let size = self.form.font_size();
        let (style, background) = if report.is_short {
            (
                TextStyle::new(size, Colour::Text).bold(),
                Style::fill(WAITING).fill_opacity(TINT_OPACITY),
            )
        } else {
            (TextStyle::new(size, Colour::MutedText), Style::fill(Colour::StageBackground))
        };
        let lines = wrap_whole(style, report.footer.get(readings.lang), width - 6.0, 2);
        (!lines.is_empty()).then_some(Footer { lines, style, background })
    }
}

impl Footer {
    fn draw(&self, svg: &mut SvgBuilder, area: Area) {
        svg.rect(area, 6.0, self.background);
        let (x, y) = area.middle();
        let baseline = y + 4.5 - LINE_HEIGHT * (self.lines.len() - 1) as f64 / 2.0;
        draw_lines(svg, (x, baseline), self.style.centred(), &self.lines);
    }
}

/// Returns the tier's role in the trouble in one word, or else its summary.
fn status(readings: &Readings) -> Label {
    match readings.badge() {
        Some(badge) => Label::bold(role_colour(badge.role), badge.role.label().get(readings.lang)),
        None => readings.summary(),
    }
}

/// Draws the first wording of the note of `reading` that fits at the top of `area`.
fn draw_note(svg: &mut SvgBuilder, area: Area, reading: &Reading, max_lines: usize) {
    let colour = if reading.is_fault { Colour::Bad } else { Colour::Text };
    let style = TextStyle { bold: reading.is_fault, ..TextStyle::new(12.0, colour) };
    let mut wordings =
        reading.notes.iter().map(|note| wrap_whole(style, note, area.width + 6.0, max_lines));
    if let Some(lines) = wordings.find(|lines| !lines.is_empty()) {
        draw_lines(svg, (area.x, area.y + LINE_HEIGHT), style, &lines);
    }
}
