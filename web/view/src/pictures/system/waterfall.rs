//! The waterfall of one request: a row for each try, with a bar for each wait and each piece of
//! work. The legend adds up the critical path, and so the request's latency.

mod phase;
mod rows;

pub use phase::Phase;

use crate::chart::Scale;
use crate::drawing::{
    draw_centred_label, draw_cross, draw_label, draw_pill, small_style, text_width,
};
use crate::numbers::format_duration;
use crate::pictures::canvas::keyed_group;
use crate::pictures::system::marks::RETRY;
use crate::text::{Lang, Text};
use crate::wording::incident::failure_label_and_explanation;
use phase::is_wait;
use rows::{Row, Segment};
use std::rc::Rc;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::failure::Failure;
use switchyard_api::spans::{SpanKind, SpanTree};
use switchyard_diagram::svg::{Area, Colour, Element, Style, SvgBuilder, TextStyle};

const ROW_HEIGHT: f64 = 21.0;
const BAR_HEIGHT: f64 = 18.0;
/// The height of the time axis above the rows.
const AXIS_HEIGHT: f64 = 18.0;
/// The maximum number of rows. Later ones are only counted.
const ROWS_MAX: usize = 48;

/// The waterfall of one request.
pub struct Waterfall {
    tree: Rc<SpanTree>,
    lang: Lang,
    rows: Vec<Row>,
}

impl Waterfall {
    /// Arranges the spans of `tree`.
    pub fn new(tree: Rc<SpanTree>, lang: Lang) -> Self {
        Self { rows: rows::rows(&tree, lang.translate(Text::WaterfallClients)), tree, lang }
    }

    /// Returns a sentence about the request's fate, and one about its longest parts.
    pub fn summary(&self) -> [String; 2] {
        let Self { tree, lang, .. } = self;
        let latency = format_duration(tree.latency);
        let waits = tree.critical_path.iter().filter(|part| is_wait(tree.spans[part.span].kind));
        let waited: Duration = waits.map(|part| part.duration()).sum();
        let fate =
            match tree.spans[0].failure {
                Some(failure) => lang
                    .translate_with(Text::WaterfallRequestFailed, &[&latency, self.name(failure)]),
                None if waited.is_zero() => {
                    lang.translate_with(Text::WaterfallNeverWaited, &[&latency])
                }
                None => lang
                    .translate_with(Text::WaterfallWaited, &[&format_duration(waited), &latency]),
            };
        let phrase = |(phase, class, time): (Phase, &str, Duration)| {
            lang.translate_with(phase.phrase, &[class, &format_duration(time)])
        };
        let parts = match self.totals(true)[..] {
            [] => String::new(),
            [first, second, ..] if second.2.0 > first.2.0 / 4 => {
                lang.translate_with(Text::WaterfallLongestParts, &[&phrase(first), &phrase(second)])
            }
            [first, ..] => lang.translate_with(Text::WaterfallLongestPart, &[&phrase(first)]),
        };
        [fate, parts]
    }

    /// Returns each phase of the critical path with its total time, longest first.
    pub fn legend(&self) -> Vec<(Phase, Duration)> {
        self.totals(false).into_iter().map(|(phase, _, time)| (phase, time)).collect()
    }

    /// Draws the rows at the origin, and returns their height.
    pub fn draw(&self, svg: &mut SvgBuilder, width: f64) -> f64 {
        let rows = &self.rows[..self.rows.len().min(ROWS_MAX)];
        let left = (0.36 * width).min(160.0);
        let area =
            Area::new(left, AXIS_HEIGHT, width - left - 16.0, ROW_HEIGHT * rows.len() as f64);
        let start = self.tree.spans[0].start;
        let scale = Scale::new(area, (start, start + self.tree.latency));
        self.draw_axis(svg, area);

        let middle = |index: usize| area.y + ROW_HEIGHT * (index as f64 + 0.5);
        for (index, row) in rows.iter().enumerate() {
            keyed_group(svg, &format!("row-{index}"), (0.0, 0.0), |svg| {
                self.draw_name(svg, row, left - 8.0, middle(index));
                draw_bars(svg, row, scale, middle(index));
                self.draw_notes(svg, row, scale, middle(index));
            });
        }

        let mut height = area.bottom();
        if self.rows.len() > ROWS_MAX {
            let count = (self.rows.len() - ROWS_MAX).to_string();
            let text = self.lang.translate_with(Text::PictureOmittedCount, &[&count]);
            svg.text(0.0, height + 15.0, small_style(), &text);
            height += ROW_HEIGHT;
        }

        // The tips come last, so that no bar covers them.
        let first_tip = svg.element_count();
        for (index, row) in rows.iter().enumerate() {
            for segment in &row.segments {
                let is_first = svg.element_count() == first_tip;
                let target = Element::new("g").with("tabindex", if is_first { "0" } else { "-1" });
                let bar = bar_area(*segment, scale, middle(index));
                self.draw_tip(svg, target, (row, *segment), bar, width);
            }
        }
        height
    }

    fn name(&self, failure: Failure) -> &'static str {
        self.lang.translate(failure_label_and_explanation(failure)[0])
    }

    /// Returns the critical path's time in each phase, or in each phase of each class, longest
    /// first.
    fn totals(&self, is_by_class: bool) -> Vec<(Phase, &str, Duration)> {
        let mut totals: Vec<(Phase, &str, Duration)> = Vec::new();
        for part in &self.tree.critical_path {
            let span = &self.tree.spans[part.span];
            let phase = Phase::of(span.kind);
            let class = if is_by_class { span.class.as_str() } else { "" };
            match totals.iter_mut().find(|total| total.0 == phase && total.1 == class) {
                Some((.., time)) => *time += part.duration(),
                None => totals.push((phase, class, part.duration())),
            }
        }
        switchyard_api::order::sort_by_key(&mut totals, |(.., time)| (u64::MAX - time.0, 0));
        totals
    }

    fn draw_axis(&self, svg: &mut SvgBuilder, area: Area) {
        let scale = Scale::new(area, (Time::ZERO, Time(self.tree.latency.0)));
        for (at, _) in scale.ticks() {
            scale.draw_vertical_line(svg, at, Style::line(Colour::Line, 1.0));
            let text = if at.0 > 0 { format_duration(Duration(at.0)) } else { "0".to_owned() };
            let x = scale.x(at).min(area.right() - 8.0);
            svg.text(x, area.y - 5.0, small_style().centred(), &text);
        }
    }

    fn draw_name(&self, svg: &mut SvgBuilder, row: &Row, right: f64, y: f64) {
        let note = match row.try_number {
            0 => String::new(),
            number => self.lang.translate_with(Text::WaterfallTry, &[&number.to_string()]),
        };
        let x = right / 16.0 * row.depth.min(4) as f64;
        let style = TextStyle::new(12.5, Colour::Text).bold();
        let max_width = right - x - text_width(small_style(), &note) - 4.0;
        draw_label(svg, (x, y + 4.0), style, max_width, &row.name);
        let name_width = text_width(style, &row.name).min(max_width);
        svg.text(x + name_width + 4.0, y + 4.0, small_style(), &note);
    }

    /// Labels a row's failure, its backoff, and its length if its bars are too short for that.
    fn draw_notes(&self, svg: &mut SvgBuilder, row: &Row, scale: Scale, y: f64) {
        let first = row.segments.first();
        let left = scale.x(first.map_or(row.start, |first| first.start.min(row.start)));
        let mut right = scale.x(row.end);

        let length = format_duration(row.end.since(row.start));
        let mut before = first.filter(|first| first.kind == SpanKind::Backoff).map(|backoff| {
            let delay = format_duration(backoff.end.since(backoff.start));
            let text = self.lang.translate_with(Text::WaterfallRetryAfter, &[&delay]);
            (TextStyle::new(12.0, RETRY).bold(), text)
        });
        let mut after = (right - left < 44.0).then(|| (small_style(), length.clone()));
        if let Some(failure) = row.failure {
            draw_cross(svg, (right + 10.0, y), 4.0, 2.0);
            right += 14.0;
            let text =
                self.lang.translate_with(Text::WaterfallFailure, &[self.name(failure), &length]);
            after = Some((TextStyle::new(12.0, Colour::Bad).bold(), text));
        }

        let fits =
            |(style, text): &(TextStyle, String), space| text_width(*style, text) + 7.0 <= space;
        match after {
            Some(note) if fits(&note, scale.area.right() - right) => {
                svg.text(right + 7.0, y + 4.0, note.0, &note.1);
            }
            note => before = note.or(before),
        }
        if let Some((style, text)) = before.filter(|note| fits(note, left - scale.area.x)) {
            svg.text(left - 7.0, y + 4.0, style.right_aligned(), &text);
        }
    }

    /// Covers a segment's `bar` with `target`, whose tip the page shows on hover and focus.
    fn draw_tip(
        &self,
        svg: &mut SvgBuilder,
        target: Element,
        (row, segment): (&Row, Segment),
        bar: Area,
        width: f64,
    ) {
        let name = self.lang.translate(Phase::of(segment.kind).name);
        let text = format!("{name} {}", format_duration(segment.end.since(segment.start)));
        let label = self.lang.translate_with(Text::LabelAndValue, &[&row.name, &text]);
        let target = target.with("role", "img").with("aria-label", label);
        svg.with_parent(target.with("data-member", "segments"), |svg| {
            svg.rect(bar.inset(-1.5, -1.5), 3.0, Style::fill(Colour::Panel).fill_opacity(0.0));
            let half = text_width(small_style().bold(), &text) / 2.0 + 8.0;
            let middle = (bar.middle().0.min(width - half).max(half), bar.y - 14.0);
            svg.with_parent(Element::new("g").with("visibility", "hidden"), |svg| {
                draw_pill(svg, middle, Colour::Text, &text);
            });
        });
    }
}

fn bar_area(segment: Segment, scale: Scale, y: f64) -> Area {
    let x = scale.x(segment.start);
    Area::new(x, y - BAR_HEIGHT / 2.0, (scale.x(segment.end) - x - 1.0).max(2.5), BAR_HEIGHT)
}

/// Draws a line for the length of a try, and its segments. Those off the critical path are thin.
fn draw_bars(svg: &mut SvgBuilder, row: &Row, scale: Scale, y: f64) {
    let [left, right] = [row.start, row.end].map(|at| scale.x(at));
    let ends = [[left, y - 5.0, left, y + 5.0], [right, y - 5.0, right, y + 5.0]];
    for line in [[left, y, right, y], ends[0], ends[1]] {
        svg.line(line, Style::line(Colour::StrongLine, 1.5));
    }
    for segment in &row.segments {
        let phase = Phase::of(segment.kind);
        let bar =
            bar_area(*segment, scale, y).inset(0.0, if segment.is_critical { 0.0 } else { 5.0 });
        phase.draw(svg, bar);
        let length = format_duration(segment.end.since(segment.start));
        draw_centred_label(svg, bar, TextStyle::new(12.0, phase.text_colour()).bold(), &[&length]);
    }
}
