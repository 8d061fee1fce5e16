//! A history as bars: a row for each client, the order as points, and the object's value as a band.
//!
//! In a crowded picture the bars lose their labels first, and then the points their numbers. The line, the operations
//! that violate the model and the band always stay.

mod index;
mod scene;
mod bars;
mod order;
mod plan;
mod arrows;
mod faults;
mod legend;

pub(crate) use index::HistoryIndex;
pub(crate) use order::up_to_mismatch;

use crate::canvas::Canvas;
use crate::frame::{self, Picture};
use crate::labels::{Labels, key_name, spans_keys};
use crate::svg::{Area, Colour, Font, Style};
use crate::{Mark, Options, Recording, Severity, Stop, Text};
use bars::Kind;
use order::NUMBER_HEIGHT;
use plan::RowLayout;
use scene::{ROW_FONT, Scene};
use std::collections::BTreeSet;
use switchyard_history::{Consistency, Value, Verdict};
use switchyard_text::translate;

/// A history with all that is known about it.
#[derive(Clone, Copy)]
pub(crate) struct JudgedHistory<'h> {
    pub words: Labels<'h>,
    pub consistency: Consistency,
    pub verdict: &'h Verdict,
    pub index: &'h HistoryIndex,
}

/// How many operations of a long history a picture of this width shows.
pub(crate) fn page_size(width: f64) -> usize {
    ((width / 24.0) as usize).clamp(16, 60)
}

impl<'h> JudgedHistory<'h> {
    /// The key that is shown; none when all are.
    pub fn key(&self, options: &Options) -> Option<&'h Value> {
        let keys = &self.index.keys;
        let asked = options.key.as_ref().and_then(|name| keys.iter().find(|key| key_name(key) == *name));
        asked.or(keys.first()).filter(|_| keys.len() == 1 || !spans_keys(self.consistency))
    }

    /// The calls of the operations that the story names, and last the answer that violates the model.
    pub fn focus(&self) -> Vec<i64> {
        let Some(&culprit) = self.index.culprits.first() else { return Vec::new() };
        let named = || self.index.witnesses.iter().chain(&self.index.culprits).map(|&it| self.words.operation(it));
        let is_cycle = self.index.links.len() > 1 && self.consistency != Consistency::Fencing;
        let last =
            named().map(scene::end).max().filter(|_| is_cycle).unwrap_or(scene::end(self.words.operation(culprit)));
        named().map(|operation| operation.called).chain([last]).collect()
    }

    /// The operations that the story names, as marks at their answers on the lanes that have their clients' names.
    pub fn cited(&self, lanes: &[String]) -> Vec<Mark> {
        let words = Labels { keyed: self.index.keys.len() > 1, ..self.words };
        let mark = |&operation: &usize| {
            let client = words.row(words.operation(operation).client);
            let tone = if self.index.culprits.contains(&operation) { Severity::Bad } else { Severity::Plain };
            let at = scene::end(words.operation(operation));
            let text = Text::untranslated(words.label(operation));
            Some(Mark { lane: lanes.iter().position(|lane| *lane == client)?, at, text, tone })
        };
        let named: BTreeSet<_> = self.index.witnesses.iter().chain(&self.index.culprits).collect();
        named.into_iter().filter_map(mark).collect()
    }

    fn band_name(&self, key: Option<&Value>) -> String {
        match key {
            _ if self.verdict.order.is_empty() => String::new(),
            Some(Value::Nil) => translate!(self.words.language, "value", "值"),
            key => key.map(key_name).unwrap_or_default(),
        }
    }
}

pub(crate) fn draw(recording: &Recording, case: &JudgedHistory, options: &Options) -> Picture {
    let mut pen = frame::new_canvas(options);
    let mut scene = Scene::new(case, options, pen.width);
    let plan = RowLayout::new(case, &mut scene);
    let mut colours: Vec<_> = scene.bars.iter().map(|bar| case.index.colours[bar.operation]).collect();
    let band = order::band(case, &scene, &plan.points, &mut colours);
    let left = scene.axis.left;
    let right = scene.axis.right;
    let floor = plan.bottom + if band.is_empty() { 0.0 } else { 32.0 };
    let line = scene.line.filter(|line| *line <= scene.window.1);
    let end = line.map_or(right, |line| scene.axis.x(line));

    pen.rect(Area::new(end, plan.top, right - end, floor - plan.top), 0.0, Style::fill(Colour::Text).opacity(0.06));
    for (&client, &y) in scene.rows.iter().zip(&plan.rows) {
        pen.polyline(&[(left, y), (right, y)], Style::line(Colour::Line, 1.0));
        pen.text((0.0, y), ROW_FONT, Colour::Text, &ROW_FONT.cut(&case.words.row(client), left - 8.0));
    }
    if !band.is_empty() {
        draw_guide_lines(&mut pen, case, &scene, &plan);
        let area = Area::new(left, plan.bottom + 2.0, end - left, 28.0);
        pen.part("band", |pen| order::draw_band(pen, &band, &case.band_name(scene.key), area));
    }
    let faults = faults::faults(recording, case, &scene);
    let last_stops: Vec<_> = faults.iter().zip(scene.bars.len()..).map(|(it, id)| it.stop(case, &scene, id)).collect();
    for (fault, stop) in faults.iter().zip(&last_stops) {
        pen.stop(stop, |pen| fault.draw_line(pen, &scene, plan.rows[fault.row]));
    }
    let stops = [draw_bars(&mut pen, case, &scene, &plan, &colours), last_stops].concat();
    let arrows = arrows::arrows(case, &scene);
    arrows.iter().for_each(|(curve, _)| pen.part("arrow", |pen| arrows::draw_line(pen, *curve)));
    if let Some(line) = line.filter(|line| *line >= scene.window.0) {
        pen.part("line", |pen| draw_line(pen, case, (line, end), (plan.top, floor)));
    }
    pen.part("order", |pen| draw_points(pen, &scene, &plan));
    arrows.iter().for_each(|(curve, label)| arrows::draw_label(&mut pen, *curve, label));
    draw_callouts(&mut pen, case, &scene, &plan);
    faults.iter().for_each(|fault| fault.draw_label(&mut pen, case, &scene, plan.rows[fault.row]));
    pen.polyline(&[(left, floor + 2.0), (right, floor + 2.0)], Style::line(Colour::Line, 1.0));
    scene.axis.draw(&mut pen, case.words.clock, floor + 2.0);

    let mut legend = legend::shapes(case, &scene, &plan);
    let language = options.language;
    legend.extend(
        (!band.is_empty()).then(|| translate!(language, "Band: the value in that order.", "色带：按此顺序得到的值。")),
    );
    legend.extend((!arrows.is_empty()).then(|| translate!(language, "Arrow: has to come before.", "箭头：必须先于。")));
    legend.extend((!faults.is_empty()).then(|| translate!(language, "Hatched line: a fault.", "竖纹线：故障。")));
    legend.extend(legend::omissions(case, &scene));
    Picture { pen, height: floor + 26.0, stops, window: scene.window, whole: scene.whole, legend }
}

fn draw_bars(pen: &mut Canvas, case: &JudgedHistory, scene: &Scene, plan: &RowLayout, colours: &[Colour]) -> Vec<Stop> {
    // The story follows the order, then comes to what breaks it, then to the rest.
    let mut sequence: Vec<_> = (0..scene.bars.len()).collect();
    if !case.verdict.order.is_empty() {
        sequence.sort_by_key(|&bar| {
            let bar = &scene.bars[bar];
            (bar.place.map_or(usize::MAX, |(number, _)| number), !case.index.culprits.contains(&bar.operation))
        });
    }
    let stop = |(id, place): (usize, usize)| {
        let bar = &scene.bars[place];
        let stop = Stop {
            id,
            row: bar.row,
            at: case.words.operation(bar.operation).called,
            sentence: bars::sentence(case, bar),
        };
        let kind = bars::kind(case, scene, bar);
        let draw = |pen: &mut Canvas| bars::draw(pen, scene, bar, (kind, colours[place]), &plan.labels[place]);
        pen.stop(&stop, |pen| if kind == Kind::Culprit { pen.part("culprit", draw) } else { draw(pen) });
        stop
    };
    sequence.into_iter().enumerate().map(stop).collect()
}

/// From each point down to the band; in a crowded picture only from those that change it.
fn draw_guide_lines(pen: &mut Canvas, case: &JudgedHistory, scene: &Scene, plan: &RowLayout) {
    for point in &plan.points {
        let bar = &scene.bars[point.bar];
        if plan.points.len() <= 24 || bars::changes_state(case.words.operation(bar.operation)) {
            let look =
                Style::line(Colour::Strong, 1.0).dash("2 3").opacity(if plan.points.len() <= 24 { 1.0 } else { 0.5 });
            pen.polyline(&[(point.x, bar.area.bottom()), (point.x, plan.bottom + 2.0)], look);
        }
    }
}

fn draw_points(pen: &mut Canvas, scene: &Scene, plan: &RowLayout) {
    // An operation without an answer can take effect after its client has gone on.
    for (point, area) in plan.points.iter().map(|point| (point, scene.bars[point.bar].area)) {
        if point.x > area.right() + 1.0 {
            let x = area.middle().0;
            let y = area.bottom() + if plan.has_numbers { 10.5 } else { 4.0 };
            pen.polyline(&[(x, area.bottom()), (x, y), (point.x, y)], Style::line(Colour::Text, 1.0).dash("4 3"));
        }
    }
    for point in &plan.points {
        let y = scene.bars[point.bar].area.bottom();
        if plan.has_numbers && point.has_room {
            order::draw_number(pen, (point.x, y + 2.0 + NUMBER_HEIGHT / 2.0), point.number)
        } else {
            pen.circle((point.x, y + 1.0), 2.6, Style::fill(Colour::Text).edge(Colour::Panel, 0.8))
        }
    }
}

fn draw_line(pen: &mut Canvas, case: &JudgedHistory, (time, x): (i64, f64), (top, floor): (f64, f64)) {
    let font = Font::bold(12.5);
    let words = translate!(case.words.language, "from here no order is left", "此后再无可行的顺序");
    pen.polyline(&[(x, top - 4.0), (x, floor + 6.0)], Style::line(Colour::Bad, 2.5));
    pen.label(&[(x, top - 13.0)], font, Colour::Bad, &words);
    pen.label(&[(x, floor + 15.0)], Font::bold(11.5), Colour::Bad, &case.words.clock.tick(time));
}

fn draw_callouts(pen: &mut Canvas, case: &JudgedHistory, scene: &Scene, plan: &RowLayout) {
    for bar in plan.callouts.iter().map(|&bar| &scene.bars[bar]) {
        let label = bars::FONT.cut(&bars::label(case, bar.operation), (pen.width * 0.7).min(320.0));
        let half = bars::FONT.width(&label) / 2.0;
        let y = bar.area.y - 11.0;
        let middle = bar.area.middle().0;
        let ends = bar.area.right() - half - 4.0;
        let begins = bar.area.x + half;
        let (colour, places) = if case.index.culprits.contains(&bar.operation) {
            (Colour::Bad, if scene.line.is_some() { [ends, middle, begins] } else { [middle, ends, begins] })
        } else {
            (Colour::Text, [middle, ends, begins])
        };
        // A label that meets another one yields to a shorter form of itself.
        let short = bars::FONT.cut(&label, bar.area.width.max(half));
        if [label, short].iter().any(|label| pen.tag(&places.map(|x| (x, y)), bars::FONT, colour, label)) {
            pen.polyline(&[(middle, y + 6.0), (middle, bar.area.y)], Style::line(colour, 1.5));
        }
    }
}
