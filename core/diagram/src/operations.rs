//! A history as bars: a row for each client, the order as points, and the object's value as a band.
//!
//! In a crowded picture the bars lose their labels first, and then the points their numbers. The line, the operations
//! that break the promise and the band always stay.

mod index;
mod scene;
mod bars;
mod order;
mod arrows;

pub(crate) use index::Index;

use crate::frame::{self, Picture};
use crate::pen::{Area, Ink, Look, Pen};
use crate::text::say;
use crate::typeset::Font;
use crate::words::{Words, key_name};
use crate::{Mark, Options, Stop, Text, Tone, window};
use bars::Kind;
use order::{NUMBER_HEIGHT, Point};
use scene::{ROW_FONT, Scene};
use std::collections::BTreeSet;
use switchyard_history::{Consistency, Value, Verdict};

/// A history with all that is known about it.
#[derive(Clone, Copy)]
pub(crate) struct Case<'h> {
    pub words: Words<'h>,
    pub consistency: Consistency,
    pub verdict: &'h Verdict,
    pub index: &'h Index,
}

impl Case<'_> {
    /// From the first call that the story names to the answer of the first culprit.
    pub fn focus(&self) -> Option<(i64, i64)> {
        let culprit = self.words.operation(*self.index.culprits.first()?);
        let named = || self.index.witnesses.iter().chain(&self.index.culprits).map(|&it| self.words.operation(it));
        let is_cycle = self.index.links.len() > 1 && self.consistency != Consistency::Fencing;
        let last = if is_cycle { named().map(scene::end).max()? } else { scene::end(culprit) };
        Some((named().map(|operation| operation.called).min()?, last))
    }

    /// The operations that the story names, as marks at their answers on the lanes that have their clients' names.
    pub fn cited(&self, lanes: &[String]) -> Vec<Mark> {
        let words = Words { keyed: self.index.keys.len() > 1, ..self.words };
        let mark = |&operation: &usize| {
            let client = words.row(words.operation(operation).client);
            let tone = if self.index.culprits.contains(&operation) { Tone::Bad } else { Tone::Plain };
            let (at, text) = (scene::end(words.operation(operation)), Text::same(words.label(operation)));
            Some(Mark { lane: lanes.iter().position(|lane| *lane == client)?, at, text, tone })
        };
        let named: BTreeSet<_> = self.index.witnesses.iter().chain(&self.index.culprits).collect();
        named.into_iter().filter_map(mark).collect()
    }

    fn band_name(&self, key: Option<&Value>) -> String {
        match key {
            _ if self.verdict.order.is_empty() => String::new(),
            Some(Value::Nil) => say!(self.words.language, "value", "值"),
            key => key.map(key_name).unwrap_or_default(),
        }
    }
}

/// What there is room for, and the heights that follow from it.
struct Plan {
    points: Vec<Point>,
    has_numbers: bool,
    /// By bar, its lines.
    labels: Vec<Vec<String>>,
    /// The bars whose labels stand beside them.
    callouts: Vec<usize>,
    /// By row, the height of its middle.
    rows: Vec<f64>,
    top: f64,
    bottom: f64,
}

pub(crate) fn draw(case: &Case, options: &Options) -> Picture {
    let mut pen = frame::pen(options);
    let mut scene = Scene::new(case, options, pen.width);
    let plan = plan(case, &mut scene);
    let mut inks: Vec<_> = scene.bars.iter().map(|bar| case.index.inks[bar.operation]).collect();
    let band = order::band(case, &scene, &plan.points, &mut inks);
    let (left, right) = (scene.axis.left, scene.axis.right);
    let floor = plan.bottom + if band.is_empty() { 0.0 } else { 32.0 };
    let line = scene.line.filter(|line| *line <= scene.window.1);
    let end = line.map_or(right, |line| scene.axis.x(line));

    pen.rect(Area::new(end, plan.top, right - end, floor - plan.top), 0.0, Look::fill(Ink::TEXT).pale(0.06));
    for (&client, &y) in scene.rows.iter().zip(&plan.rows) {
        pen.line(&[(left, y), (right, y)], Look::line(Ink::LINE, 1.0));
        pen.text((0.0, y), ROW_FONT, Ink::TEXT, &ROW_FONT.cut(&case.words.row(client), left - 8.0));
    }
    if !band.is_empty() {
        draw_plumb_lines(&mut pen, case, &scene, &plan);
        let area = Area::new(left, plan.bottom + 2.0, end - left, 28.0);
        pen.part("band", |pen| order::draw_band(pen, &band, &case.band_name(scene.key), area));
    }
    let stops = draw_bars(&mut pen, case, &scene, &plan, &inks);
    let arrows = arrows::arrows(case, &scene);
    arrows.iter().for_each(|(curve, _)| pen.part("arrow", |pen| arrows::draw_line(pen, *curve)));
    if let Some(line) = line.filter(|line| *line >= scene.window.0) {
        pen.part("line", |pen| draw_line(pen, case, (line, end), (plan.top, floor)));
    }
    pen.part("order", |pen| draw_points(pen, &scene, &plan));
    arrows.iter().for_each(|(curve, label)| arrows::draw_label(&mut pen, *curve, label));
    draw_callouts(&mut pen, case, &scene, &plan);
    pen.line(&[(left, floor + 2.0), (right, floor + 2.0)], Look::line(Ink::LINE, 1.0));
    scene.axis.draw(&mut pen, case.words.clock, floor + 2.0);

    let mut legend = legend(case, &scene, &plan);
    let language = options.language;
    legend.extend(
        (!band.is_empty()).then(|| say!(language, "Band: the value in that order.", "色带：按此顺序得到的值。")),
    );
    legend.extend((!arrows.is_empty()).then(|| say!(language, "Arrow: has to come before.", "箭头：必须先于。")));
    legend.extend(omissions(case, &scene));
    Picture { pen, height: floor + 26.0, stops, window: scene.window, whole: scene.whole, legend }
}

fn plan(case: &Case, scene: &mut Scene) -> Plan {
    let points = order::points(case, scene);
    let (mut labels, whole): (Vec<_>, Vec<_>) = scene.bars.iter().map(|bar| bars::lines(case, scene, bar)).unzip();
    let numbers_fit = points.iter().filter(|point| point.has_room).count() * 10 >= points.len() * 9;
    let has_labels = numbers_fit && labels.iter().filter(|lines| !lines.is_empty()).count() * 2 >= labels.len();
    let is_named = |bar: usize| case.index.names(scene.bars[bar].operation);
    let is_culprit = |bar: usize| case.index.culprits.contains(&scene.bars[bar].operation);
    let needs_callout =
        |&bar: &usize| is_named(bar) && !whole[bar] && (is_culprit(bar) || !has_labels || labels[bar].is_empty());
    let mut callouts: Vec<_> = (0..labels.len()).filter(needs_callout).collect();
    callouts.sort_by_key(|&bar| !is_culprit(bar));
    for (bar, lines) in labels.iter_mut().enumerate() {
        if !(has_labels || (is_named(bar) && whole[bar])) {
            lines.clear();
        }
    }
    let has_numbers = numbers_fit && !points.is_empty();
    let is_tall = scene.rows.len() > 10;
    let most_lines = labels.iter().map(Vec::len).max().unwrap_or(0).max(1);
    let height = most_lines as f64 * bars::LINE_HEIGHT
        + if is_tall {
            3.0
        } else if has_labels {
            14.0
        } else {
            7.0
        };
    let gap = match (case.index.links.is_empty(), is_tall) {
        (false, false) => 34.0,
        (true, false) => 14.0,
        (_, true) => 6.0,
    };
    let top = if scene.line.is_some() { 22.0 } else { 0.0 };
    let (mut y, mut rows) = (top + if case.index.links.is_empty() { 8.0 } else { 22.0 }, Vec::new());
    for row in 0..scene.rows.len() {
        y += if callouts.iter().any(|&bar| scene.bars[bar].row == row) { 15.0 } else { 0.0 };
        rows.push(y + height / 2.0);
        let is_numbered = has_numbers && points.iter().any(|point| scene.bars[point.bar].row == row);
        y += height + gap + if is_numbered { NUMBER_HEIGHT } else { 0.0 };
    }
    for bar in &mut scene.bars {
        bar.area = Area { y: rows[bar.row] - height / 2.0, height, ..bar.area };
    }
    Plan { points, has_numbers, labels, callouts, rows, top, bottom: y }
}

fn draw_bars(pen: &mut Pen, case: &Case, scene: &Scene, plan: &Plan, inks: &[Ink]) -> Vec<Stop> {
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
        let draw = |pen: &mut Pen| bars::draw(pen, scene, bar, (kind, inks[place]), &plan.labels[place]);
        pen.stop(&stop, |pen| if kind == Kind::Culprit { pen.part("culprit", draw) } else { draw(pen) });
        stop
    };
    sequence.into_iter().enumerate().map(stop).collect()
}

/// From each point down to the band; in a crowded picture only from those that change it.
fn draw_plumb_lines(pen: &mut Pen, case: &Case, scene: &Scene, plan: &Plan) {
    for point in &plan.points {
        let bar = &scene.bars[point.bar];
        if plan.points.len() <= 24 || bars::changes(case.words.operation(bar.operation)) {
            let look = Look::line(Ink::STRONG, 1.0).dash("2 3").pale(if plan.points.len() <= 24 { 1.0 } else { 0.5 });
            pen.line(&[(point.x, bar.area.bottom()), (point.x, plan.bottom + 2.0)], look);
        }
    }
}

fn draw_points(pen: &mut Pen, scene: &Scene, plan: &Plan) {
    for point in &plan.points {
        let y = scene.bars[point.bar].area.bottom();
        match plan.has_numbers && point.has_room {
            true => order::draw_number(pen, (point.x, y + 2.0 + NUMBER_HEIGHT / 2.0), point.number),
            false => pen.circle((point.x, y + 1.0), 2.6, Look::fill(Ink::TEXT).edge(Ink::PANEL, 0.8)),
        }
    }
}

fn draw_line(pen: &mut Pen, case: &Case, (time, x): (i64, f64), (top, floor): (f64, f64)) {
    let (font, words) = (Font::bold(12.5), say!(case.words.language, "from here no order is left", "从这里起无序可排"));
    pen.line(&[(x, top - 4.0), (x, floor + 6.0)], Look::line(Ink::BAD, 2.5));
    pen.label(&[(x, top - 13.0)], font, Ink::BAD, &words);
    pen.label(&[(x, floor + 15.0)], Font::bold(11.5), Ink::BAD, &case.words.clock.tick(time));
}

fn draw_callouts(pen: &mut Pen, case: &Case, scene: &Scene, plan: &Plan) {
    for bar in plan.callouts.iter().map(|&bar| &scene.bars[bar]) {
        let label = bars::FONT.cut(&bars::label(case, bar.operation), (pen.width * 0.7).min(320.0));
        let (half, y) = (bars::FONT.width(&label) / 2.0, bar.area.y - 11.0);
        let (middle, ends, begins) = (bar.area.middle().0, bar.area.right() - half - 4.0, bar.area.x + half);
        let (ink, places) = match case.index.culprits.contains(&bar.operation) {
            true => (Ink::BAD, if scene.line.is_some() { [ends, middle, begins] } else { [middle, ends, begins] }),
            false => (Ink::TEXT, [middle, ends, begins]),
        };
        if pen.tag(&places.map(|x| (x, y)), bars::FONT, ink, &label) {
            pen.line(&[(middle, y + 6.0), (middle, bar.area.y)], Look::line(ink, 1.5));
        }
    }
}

fn legend(case: &Case, scene: &Scene, plan: &Plan) -> Vec<String> {
    let language = case.words.language;
    let kinds: BTreeSet<_> = scene.bars.iter().map(|bar| bars::kind(case, scene, bar)).collect();
    let explain = |kind| match kind {
        Kind::Changes => say!(language, "Filled: writes.", "实心：写。"),
        Kind::Looks => say!(language, "Outlined: changes nothing.", "空心：不改变状态。"),
        Kind::Open if scene.line.is_some() => {
            say!(language, "Dashed: not answered by the line.", "虚线框：到红线时尚无应答。")
        }
        Kind::Open => say!(language, "Dashed: never answered.", "虚线框：没有应答。"),
        Kind::Failed => say!(language, "Struck out: failed.", "斜线：失败。"),
        Kind::Culprit => say!(language, "Thick red edge: breaks the promise.", "红色粗框：违反承诺。"),
    };
    let points = match plan.has_numbers {
        true => say!(language, "Number: place in the order.", "数字：在顺序中的位置。"),
        false => say!(language, "Dot: takes effect.", "圆点：生效的时刻。"),
    };
    kinds.into_iter().map(explain).chain((!plan.points.is_empty()).then_some(points)).collect()
}

fn omissions(case: &Case, scene: &Scene) -> Vec<String> {
    let (language, keys, left_out) = (case.words.language, case.index.keys.len(), scene.left_out);
    let key = scene.key.filter(|_| keys > 1).map(key_name);
    let sentences = [
        (!scene.axis.is_to_scale())
            .then(|| say!(language, "Time keeps its order, not its scale.", "时间轴只保持先后，不按比例。")),
        key.map(|key| say!(language, "Key {key}, one of {keys}.", "图中为键 {key}，共 {keys} 个键。")),
        Some(window::told(case.words.clock, scene.window, scene.whole)),
        (left_out > 0).then(|| say!(language, "Operations left out: {left_out}.", "另有 {left_out} 个操作未画出。")),
    ];
    sentences.into_iter().flatten().collect()
}
