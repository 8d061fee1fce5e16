//! A diagram of a history. Each client has a row and each operation a bar. Points show the order in
//! which operations take effect, and a coloured band shows the object's value. A vertical violation
//! line marks the time after which no valid order exists.
//!
//! In a crowded picture the bars lose their labels first, and then the points their numbers.
//! Crowding never removes the violation line, the operations that violate the model or the band.

mod index;
mod scene;
mod bars;
mod order;
mod row_layout;
mod arrows;
mod faults;
mod legend;

pub(crate) use index::HistoryIndex;
pub(crate) use order::without_reads_after_violation;

/// The number of points up to which every point gets a guide line at full opacity.
const FEW_POINTS: usize = 24;

use crate::canvas::Canvas;
use crate::frame::{self, Picture};
use crate::labels::{OperationLabels, is_checked_across_keys, key_name};
use crate::svg::{Area, Colour, Font, Style};
use crate::{Mark, Options, Recording, Severity, Stop, Text};
use bars::BarKind;
use order::NUMBER_HEIGHT;
use row_layout::RowLayout;
use scene::{ROW_FONT, Scene};
use std::collections::BTreeSet;
use switchyard_history::{Consistency, Value, Verdict};
use switchyard_sort::{CollectOrdered as _, Sort as _};
use switchyard_text::translate;

/// A history with its consistency verdict and the data derived for drawing it.
#[derive(Clone, Copy)]
pub(crate) struct JudgedHistory<'h> {
    pub labels: OperationLabels<'h>,
    pub consistency: Consistency,
    pub verdict: &'h Verdict,
    /// Data derived from the verdict, including the `culprits` (the operations that violate the
    /// model) and the `witnesses` (the others that the caption mentions).
    pub index: &'h HistoryIndex,
}

/// Returns the number of operations that a picture of this `width` shows of a long history.
pub(crate) fn page_size(width: f64) -> usize {
    ((width / 24.0) as usize).clamp(16, 60)
}

impl<'h> JudgedHistory<'h> {
    /// Returns the key to show, or `None` if all keys are shown together.
    pub fn shown_key(&self, options: &Options) -> Option<&'h Value> {
        let keys = &self.index.keys;
        if keys.len() != 1 && is_checked_across_keys(self.consistency) {
            return None;
        }

        let requested =
            options.key.as_ref().and_then(|name| keys.iter().find(|key| key_name(key) == *name));
        requested.or(keys.first())
    }

    /// Returns the times that should be visible: the calls of the operations that the caption
    /// mentions, followed by the response that violates the model.
    pub fn focus_times(&self) -> Vec<i64> {
        let Some(&culprit) = self.index.culprits.first() else { return Vec::new() };
        let mentioned = || {
            self.index
                .witnesses
                .iter()
                .chain(&self.index.culprits)
                .map(|&index| self.labels.operation(index))
        };
        let is_cycle =
            self.index.precedence_arrows.len() > 1 && self.consistency != Consistency::Fencing;
        let last = match mentioned().map(scene::end_time).max() {
            Some(latest) if is_cycle => latest,
            _ => scene::end_time(self.labels.operation(culprit)),
        };
        mentioned().map(|operation| operation.called).chain([last]).collect()
    }

    /// Returns a mark (a labelled instant in the sequence diagram) for each operation that the
    /// caption mentions, at its response time in the column of its client.
    pub fn cited_marks(&self, participants: &[String]) -> Vec<Mark> {
        let labels = OperationLabels { shows_keys: self.index.keys.len() > 1, ..self.labels };
        let mark = |&operation: &usize| {
            let client = labels.row_heading(labels.operation(operation).client);
            let severity = if self.index.culprits.contains(&operation) {
                Severity::Bad
            } else {
                Severity::Plain
            };
            let at = scene::end_time(labels.operation(operation));
            let text = Text::untranslated(labels.label(operation));
            Some(Mark {
                lane: participants.iter().position(|participant| *participant == client)?,
                at,
                text,
                severity,
            })
        };
        let mentioned: BTreeSet<_> =
            self.index.witnesses.iter().chain(&self.index.culprits).collect_ordered();
        mentioned.into_iter().filter_map(mark).collect()
    }

    fn band_name(&self, key: Option<&Value>) -> String {
        match key {
            _ if self.verdict.order.is_empty() => String::new(),
            Some(Value::Nil) => translate!(self.labels.language, "value", "值"),
            key => key.map(key_name).unwrap_or_default(),
        }
    }
}

pub(crate) fn draw(recording: &Recording, judged: &JudgedHistory, options: &Options) -> Picture {
    let mut canvas = frame::new_canvas(options);
    let mut scene = Scene::new(judged, options, canvas.width);
    let layout = RowLayout::new(judged, &mut scene);
    let mut colours: Vec<_> =
        scene.bars.iter().map(|bar| judged.index.colours[bar.operation]).collect();
    let band = order::value_band(judged, &scene, &layout.points, &mut colours);
    let left = scene.axis.left;
    let right = scene.axis.right;
    let bottom = layout.bottom + if band.is_empty() { 0.0 } else { 32.0 };
    let violation_time =
        scene.violation_time.filter(|violation_time| *violation_time <= scene.window.1);
    let end = violation_time.map_or(right, |violation_time| scene.axis.x(violation_time));

    canvas.rect(
        Area::new(end, layout.top, right - end, bottom - layout.top),
        0.0,
        Style::fill(Colour::Text).opacity(0.06),
    );
    for (&client, &y) in scene.rows.iter().zip(&layout.row_centres) {
        canvas.polyline(&[(left, y), (right, y)], Style::line(Colour::Line, 1.0));
        canvas.text(
            (0.0, y),
            ROW_FONT,
            Colour::Text,
            &ROW_FONT.truncate(&judged.labels.row_heading(client), left - 8.0),
        );
    }
    if !band.is_empty() {
        draw_guide_lines(&mut canvas, judged, &scene, &layout);
        let area = Area::new(left, layout.bottom + 2.0, end - left, 28.0);
        canvas.named_group("band", |canvas| {
            order::draw_band(canvas, &band, &judged.band_name(scene.key), area)
        });
    }

    let faults = faults::visible_faults(recording, judged, &scene);
    let fault_stops: Vec<_> = faults
        .iter()
        .zip(scene.bars.len()..)
        .map(|(fault, id)| fault.focus_stop(judged, &scene, id))
        .collect();
    for (fault, stop) in faults.iter().zip(&fault_stops) {
        canvas.focus_group(stop, |canvas| {
            fault.draw_line(canvas, &scene, layout.row_centres[fault.row])
        });
    }

    let stops = [draw_bars(&mut canvas, judged, &scene, &layout, &colours), fault_stops].concat();
    let arrows = arrows::arrows(judged, &scene);
    for (curve, _) in &arrows {
        canvas.named_group("arrow", |canvas| arrows::draw_line(canvas, *curve));
    }
    if let Some(violation_time) = violation_time
        && violation_time >= scene.window.0
    {
        canvas.named_group("line", |canvas| {
            draw_violation_line(canvas, judged, (violation_time, end), (layout.top, bottom))
        });
    }
    canvas.named_group("order", |canvas| draw_points(canvas, &scene, &layout));

    for (curve, label) in &arrows {
        arrows::draw_label(&mut canvas, *curve, label);
    }
    draw_callouts(&mut canvas, judged, &scene, &layout);
    for fault in &faults {
        fault.draw_label(&mut canvas, judged, &scene, layout.row_centres[fault.row]);
    }
    canvas.polyline(&[(left, bottom + 2.0), (right, bottom + 2.0)], Style::line(Colour::Line, 1.0));
    scene.axis.draw(&mut canvas, judged.labels.time_format, bottom + 2.0);

    let mut legend = legend::shapes(judged, &scene, &layout);
    let language = options.language;
    if !band.is_empty() {
        legend.push(translate!(
            language,
            "Band: the value in that order.",
            "色带：按此顺序得到的值。"
        ));
    }
    if !arrows.is_empty() {
        legend.push(translate!(language, "Arrow: has to come before.", "箭头：必须先于。"));
    }
    if !faults.is_empty() {
        legend.push(translate!(language, "Hatched line: a fault.", "竖纹线：故障。"));
    }
    legend.extend(legend::omissions(judged, &scene));
    Picture {
        canvas,
        height: bottom + 26.0,
        focus_stops: stops,
        window: scene.window,
        full_range: scene.full_range,
        legend,
    }
}

/// Draws the operations' bars, and returns a keyboard focus stop for each.
fn draw_bars(
    canvas: &mut Canvas,
    judged: &JudgedHistory,
    scene: &Scene,
    layout: &RowLayout,
    colours: &[Colour],
) -> Vec<Stop> {
    // Keyboard navigation visits the ordered operations first, then the violating ones, then the
    // rest.
    let mut sequence: Vec<_> = (0..scene.bars.len()).collect();
    if !judged.verdict.order.is_empty() {
        sequence.order_by_key(|&bar| {
            let bar = &scene.bars[bar];
            (
                bar.order_position.map_or(usize::MAX, |(number, _)| number),
                !judged.index.culprits.contains(&bar.operation),
            )
        });
    }

    let stop = |(id, bar_index): (usize, usize)| {
        let bar = &scene.bars[bar_index];
        let stop = Stop {
            id,
            row: bar.row,
            at: judged.labels.operation(bar.operation).called,
            sentence: bars::describe(judged, bar),
        };

        let kind = bars::kind(judged, scene, bar);
        let draw = |canvas: &mut Canvas| {
            bars::draw(canvas, scene, bar, (kind, colours[bar_index]), &layout.labels[bar_index])
        };
        canvas.focus_group(&stop, |canvas| {
            if kind == BarKind::Culprit {
                canvas.named_group("culprit", draw)
            } else {
                draw(canvas)
            }
        });
        stop
    };
    sequence.into_iter().enumerate().map(stop).collect()
}

/// Draws a line from each point down to the value band. In a crowded picture, only points that
/// change the value get one.
fn draw_guide_lines(
    canvas: &mut Canvas,
    judged: &JudgedHistory,
    scene: &Scene,
    layout: &RowLayout,
) {
    for point in &layout.points {
        let bar = &scene.bars[point.bar];
        if layout.points.len() <= FEW_POINTS
            || bars::changes_state(judged.labels.operation(bar.operation))
        {
            let style = Style::line(Colour::StrongLine, 1.0)
                .dash("2 3")
                .opacity(if layout.points.len() <= FEW_POINTS { 1.0 } else { 0.5 });
            canvas.polyline(&[(point.x, bar.area.bottom()), (point.x, layout.bottom + 2.0)], style);
        }
    }
}

fn draw_points(canvas: &mut Canvas, scene: &Scene, layout: &RowLayout) {
    // An unanswered operation can take effect after the end of its bar, so connect such a point to
    // its bar.
    for (point, area) in layout.points.iter().map(|point| (point, scene.bars[point.bar].area)) {
        if point.x > area.right() + 1.0 {
            let x = area.middle().0;
            let y = area.bottom() + if layout.has_numbers { 10.5 } else { 4.0 };
            canvas.polyline(
                &[(x, area.bottom()), (x, y), (point.x, y)],
                Style::line(Colour::Text, 1.0).dash("4 3"),
            );
        }
    }
    for point in &layout.points {
        let y = scene.bars[point.bar].area.bottom();
        if layout.has_numbers && point.number_fits {
            order::draw_number(canvas, (point.x, y + 2.0 + NUMBER_HEIGHT / 2.0), point.number)
        } else {
            canvas.circle(
                (point.x, y + 1.0),
                2.6,
                Style::fill(Colour::Text).with_outline(Colour::Panel, 0.8),
            )
        }
    }
}

fn draw_violation_line(
    canvas: &mut Canvas,
    judged: &JudgedHistory,
    (time, x): (i64, f64),
    (top, bottom): (f64, f64),
) {
    let font = Font::bold(12.5);
    let label =
        translate!(judged.labels.language, "from here no order is left", "此后再无可行的顺序");
    canvas.polyline(&[(x, top - 4.0), (x, bottom + 6.0)], Style::line(Colour::Bad, 2.5));
    canvas.label(&[(x, top - 13.0)], font, Colour::Bad, &label);
    canvas.label(
        &[(x, bottom + 15.0)],
        Font::bold(11.5),
        Colour::Bad,
        &judged.labels.time_format.tick_label(time),
    );
}

/// Draws the labels that stand above their bars.
fn draw_callouts(canvas: &mut Canvas, judged: &JudgedHistory, scene: &Scene, layout: &RowLayout) {
    for bar in layout.callouts.iter().map(|&bar| &scene.bars[bar]) {
        let label = bars::FONT
            .truncate(&bars::label(judged, bar.operation), (canvas.width * 0.7).min(320.0));

        let half_width = bars::FONT.width(&label) / 2.0;
        let y = bar.area.y - 11.0;
        let middle = bar.area.middle().0;
        let right_aligned = bar.area.right() - half_width - 4.0;
        let left_aligned = bar.area.x + half_width;
        let is_culprit = judged.index.culprits.contains(&bar.operation);
        let colour = if is_culprit { Colour::Bad } else { Colour::Text };
        let candidates = if is_culprit && scene.violation_time.is_some() {
            [right_aligned, middle, left_aligned]
        } else {
            [middle, right_aligned, left_aligned]
        };

        // Fall back to a shorter label if the full one would overlap another.
        let short = bars::FONT.truncate(&label, bar.area.width.max(half_width));
        if [label, short]
            .iter()
            .any(|label| canvas.boxed_label(&candidates.map(|x| (x, y)), bars::FONT, colour, label))
        {
            canvas.polyline(&[(middle, y + 6.0), (middle, bar.area.y)], Style::line(colour, 1.5));
        }
    }
}
