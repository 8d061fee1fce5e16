//! The order as points on the bars, and what the object holds along it as a band.

use super::JudgedHistory;
use super::bars::changes_state;
use super::scene::{Bar, ROW_FONT, Scene};
use crate::canvas::Canvas;
use crate::svg::{Area, Colour, Font, Style};
use switchyard_history::{History, Model, Operation, Value, Verdict};

const NUMBER_FONT: Font = Font::bold(11.0);
pub(super) const NUMBER_HEIGHT: f64 = 17.0;

/// Where an operation takes effect.
pub(super) struct Point {
    /// A place in the scene's bars.
    pub bar: usize,
    pub number: usize,
    pub x: f64,
    /// Whether its number has room beside the one before it in its row.
    pub has_room: bool,
}

/// A stretch of the band.
pub(super) struct Interval {
    pub from: f64,
    pub colour: Colour,
    /// The state with its key, and without.
    labels: [String; 2],
}

/// The verdict without the reads in its order that are answered after the misfit. The search places them because they
/// fit, but their answers are not known at the line, and the order is as valid without them.
pub(crate) fn up_to_mismatch(history: &History, verdict: &Verdict) -> Verdict {
    let mut verdict = verdict.clone();
    if let Some(line) = verdict.misfit.as_ref().and_then(|misfit| history.operations[misfit.operation].answered) {
        let counts =
            |operation: &Operation| changes_state(operation) || operation.answered.is_some_and(|at| at <= line);
        verdict.order.retain(|point| counts(&history.operations[point.operation]));
    }
    verdict
}

/// The points in the window, in their order.
///
/// A verdict's points often share one moment. Here each is put in the middle between a pass that pushes them apart to
/// the right and one that pushes them to the left; both keep the order, and every point within its bar.
pub(super) fn points(case: &JudgedHistory, scene: &Scene) -> Vec<Point> {
    let place = |(bar, it): (usize, &Bar)| Some((it.place?, bar));
    let mut placed: Vec<_> = scene.bars.iter().enumerate().filter_map(place).collect();
    placed.retain(|((_, at), _)| at.is_none_or(|at| (scene.window.0..=scene.window.1).contains(&at)));
    placed.sort_unstable();
    let end = scene.line.map_or(scene.axis.right, |line| scene.axis.x(line));
    let range = |&(_, bar): &(_, usize)| {
        let bar = &scene.bars[bar];
        let is_open = case.words.operation(bar.operation).answered.is_none();
        (bar.area.x, if is_open { end } else { bar.area.right().min(end) })
    };
    let mut ranges: Vec<_> = placed.iter().map(range).collect();
    if placed.iter().all(|((_, at), _)| at.is_some()) {
        (1..ranges.len()).for_each(|it| ranges[it].0 = ranges[it].0.max(ranges[it - 1].0));
        (1..ranges.len()).rev().for_each(|it| ranges[it - 1].1 = ranges[it - 1].1.min(ranges[it].1));
        let bounds = ranges.clone();
        let gap = 20.0;
        (1..ranges.len()).for_each(|it| ranges[it].0 = (ranges[it - 1].0 + gap).min(bounds[it].1).max(bounds[it].0));
        (1..ranges.len()).rev().for_each(|it| {
            ranges[it - 1].1 = (ranges[it].1 - gap).max(bounds[it - 1].0).min(bounds[it - 1].1);
        });
    }
    let mut free_from = vec![f64::MIN; scene.rows.len()];
    let point = |(((number, _), bar), (low, high)): (((usize, _), usize), (f64, f64))| {
        let x = f64::midpoint(low, high);
        let half = number_width(number) / 2.0;
        let free_from = &mut free_from[scene.bars[bar].row];
        let has_room = x - half >= *free_from && x + half <= scene.axis.right + 4.0;
        *free_from = if has_room { x + half + 1.0 } else { *free_from };
        Point { bar, number, x, has_room }
    };
    placed.into_iter().zip(ranges).map(point).collect()
}

/// Replays the order. An operation that changes nothing takes the colour of the state that it finds.
pub(super) fn band(case: &JudgedHistory, scene: &Scene, points: &[Point], colours: &mut [Colour]) -> Vec<Interval> {
    let history = case.words.history;
    let Some(key) = scene.key.filter(|_| history.model != Model::Transactions) else { return Vec::new() };
    let order = case.verdict.order.iter().filter(|point| history.operations[point.operation].key == *key);
    let order: Option<Vec<_>> = order.map(|point| Some((point.operation, point.at?))).collect();
    let has_line = scene.line.is_some_and(|line| line >= scene.window.0) && case.verdict.caveat.is_none();
    let Some(order) = order.filter(|order| has_line || (scene.line.is_none() && !order.is_empty())) else {
        return Vec::new();
    };
    let stretch = |from, colour, state: &Value| Interval {
        from,
        colour,
        labels: [case.words.state(key, state), case.words.state(&Value::Nil, state)],
    };
    let mut state = history.start(key);
    let mut colour = Colour::Class7;
    let before = order.partition_point(|(_, at)| *at < scene.window.0);
    for &(operation, _) in &order[..before] {
        history.model.apply(&mut state, &history.operations[operation]);
        colour = if changes_state(&history.operations[operation]) { case.index.colours[operation] } else { colour };
    }
    let mut band = vec![stretch(scene.axis.left, colour, &state)];
    for (place, &(operation, at)) in
        order.iter().enumerate().skip(before).take_while(|(_, (_, at))| *at <= scene.window.1)
    {
        history.model.apply(&mut state, &history.operations[operation]);
        let point = points.binary_search_by_key(&(place + 1), |point| point.number).ok().map(|found| &points[found]);
        if changes_state(&history.operations[operation]) {
            let last = band[band.len() - 1].from;
            let from = point.map_or(scene.axis.x(at), |point| point.x).max(last);
            colour = case.index.colours[operation];
            // Operations without a bar can be many, and their states long: they get no label and share pixels.
            match point {
                Some(_) => band.push(stretch(from, colour, &state)),
                None if from - last < 1.0 && band[band.len() - 1].labels[0].is_empty() => {}
                None => band.push(Interval { from, colour, labels: Default::default() }),
            }
        } else if let Some(point) = point {
            colours[point.bar] = colour;
        }
    }
    band
}

pub(super) fn draw_band(pen: &mut Canvas, band: &[Interval], name: &str, area: Area) {
    let font = Font::bold(12.0);
    let middle = area.middle().1;
    pen.text((0.0, middle), ROW_FONT, Colour::Text, &ROW_FONT.cut(name, area.x - 8.0));
    let ends = band.iter().skip(1).map(|next| next.from).chain([area.right()]);
    for (stretch, to) in band.iter().zip(ends) {
        let width = to.min(area.right()) - stretch.from;
        let area = Area { x: stretch.from, width: if width > 3.0 { width - 1.0 } else { width }, ..area };
        pen.rect(area, 0.0, Style::fill(stretch.colour));
        if let Some(label) =
            stretch.labels.iter().find(|label| !label.is_empty() && font.width(label) + 3.0 <= area.width)
        {
            pen.centred(area.middle(), font, Colour::OnClass, label);
        }
    }
}

pub(super) fn draw_number(pen: &mut Canvas, middle: (f64, f64), number: usize) {
    let area = Area::around(middle, number_width(number), NUMBER_HEIGHT);
    pen.rect(area, NUMBER_HEIGHT / 2.0, Style::fill(Colour::Text));
    pen.centred(middle, NUMBER_FONT, Colour::Panel, &number.to_string());
    pen.take(area);
}

fn number_width(number: usize) -> f64 {
    (NUMBER_FONT.width(&number.to_string()) + 4.0).max(NUMBER_HEIGHT)
}
