//! The order of operations that the consistency checker found, drawn as points on the operations'
//! bars, and the object's value along that order, drawn as a coloured band.

use super::JudgedHistory;
use super::bars::changes_state;
use super::scene::{Bar, ROW_FONT, Scene};
use crate::canvas::Canvas;
use crate::svg::{Area, Colour, Font, Style};
use switchyard_history::{History, Model, Operation, Value, Verdict};
use switchyard_sort::Sort as _;

const NUMBER_FONT: Font = Font::bold(11.0);
pub(super) const NUMBER_HEIGHT: f64 = 17.0;

/// The point at which an operation takes effect.
pub(super) struct Point {
    /// An index into the bars of the scene, which is the visible part of the history.
    pub bar: usize,
    /// The operation's position in the order, counted from 1.
    pub number: usize,
    pub x: f64,
    /// Whether the point's number fits next to the previous number in its row.
    pub number_fits: bool,
}

/// A segment of the band, during which the object has one value.
pub(super) struct BandSegment {
    /// The x coordinate at which the segment begins.
    pub from: f64,
    pub colour: Colour,
    /// The candidate labels, longest first: the state with its key, and without.
    labels: [String; 2],
}

/// Returns `verdict` with its order stripped of the reads that are answered after the mismatched
/// operation. The search includes them because they fit, but their results are unknown at the time
/// of the violation, and the order is valid without them.
pub(crate) fn without_reads_after_violation(history: &History, verdict: &Verdict) -> Verdict {
    let mut verdict = verdict.clone();
    if let Some(violation_time) =
        verdict.misfit.as_ref().and_then(|mismatch| history.operations[mismatch.operation].answered)
    {
        let is_relevant = |operation: &Operation| {
            changes_state(operation) || operation.answered.is_some_and(|at| at <= violation_time)
        };
        verdict.order.retain(|point| is_relevant(&history.operations[point.operation]));
    }
    verdict
}

/// Returns the points within the visible time range, in the verdict's order.
///
/// A verdict's points often share one time. Each is therefore placed midway between the results of
/// two passes, which spread the points to the right and to the left. Both passes preserve the order
/// and keep every point within its bar.
pub(super) fn points(judged: &JudgedHistory, scene: &Scene) -> Vec<Point> {
    let position_of =
        |(bar_index, candidate): (usize, &Bar)| Some((candidate.order_position?, bar_index));
    let mut placed: Vec<_> = scene.bars.iter().enumerate().filter_map(position_of).collect();
    placed
        .retain(|((_, at), _)| at.is_none_or(|at| (scene.window.0..=scene.window.1).contains(&at)));
    placed.order_by(Ord::cmp);

    let end = scene
        .violation_time
        .map_or(scene.axis.right, |violation_time| scene.axis.x(violation_time));
    let range = |&(_, bar): &(_, usize)| {
        let bar = &scene.bars[bar];
        let is_open = judged.labels.operation(bar.operation).answered.is_none();
        (bar.area.x, if is_open { end } else { bar.area.right().min(end) })
    };
    // Each range is the leftmost and the rightmost x coordinate that a point may take.
    let mut ranges: Vec<_> = placed.iter().map(range).collect();
    if placed.iter().all(|((_, at), _)| at.is_some()) {
        for i in 1..ranges.len() {
            ranges[i].0 = ranges[i].0.max(ranges[i - 1].0);
        }
        for i in (1..ranges.len()).rev() {
            ranges[i - 1].1 = ranges[i - 1].1.min(ranges[i].1);
        }

        let bounds = ranges.clone();
        let gap = 20.0;
        for i in 1..ranges.len() {
            ranges[i].0 = (ranges[i - 1].0 + gap).min(bounds[i].1).max(bounds[i].0);
        }
        for i in (1..ranges.len()).rev() {
            ranges[i - 1].1 = (ranges[i].1 - gap).max(bounds[i - 1].0).min(bounds[i - 1].1);
        }
    }

    let mut free_from = vec![f64::MIN; scene.rows.len()];
    let point = |(((number, _), bar), (low, high)): (((usize, _), usize), (f64, f64))| {
        let x = f64::midpoint(low, high);
        let half_width = number_width(number) / 2.0;
        let free_from = &mut free_from[scene.bars[bar].row];
        let number_fits = x - half_width >= *free_from && x + half_width <= scene.axis.right + 4.0;
        if number_fits {
            *free_from = x + half_width + 1.0;
        }
        Point { bar, number, x, number_fits }
    };
    placed.into_iter().zip(ranges).map(point).collect()
}

/// Replays the verdict's order and returns the segments of the band. Sets the entry in `colours` of
/// each read-only operation to the colour of the state that it observes.
pub(super) fn value_band(
    judged: &JudgedHistory,
    scene: &Scene,
    points: &[Point],
    colours: &mut [Colour],
) -> Vec<BandSegment> {
    let history = judged.labels.history;
    let Some(key) = scene.key else { return Vec::new() };
    if history.model == Model::Transactions {
        return Vec::new();
    }

    let order =
        judged.verdict.order.iter().filter(|point| history.operations[point.operation].key == *key);
    let order: Option<Vec<_>> = order.map(|point| Some((point.operation, point.at?))).collect();
    // A caveat is an assumption behind the verdict, or the reason why it is unknown.
    let has_violation_line =
        scene.violation_time.is_some_and(|violation_time| violation_time >= scene.window.0)
            && judged.verdict.caveat.is_none();
    let Some(order) = order else { return Vec::new() };
    if !has_violation_line && (scene.violation_time.is_some() || order.is_empty()) {
        return Vec::new();
    }

    let segment = |from, colour, state: &Value| BandSegment {
        from,
        colour,
        labels: [
            judged.labels.state_label(key, state),
            judged.labels.state_label(&Value::Nil, state),
        ],
    };
    let mut state = history.initial_state(key);
    let mut colour = Colour::Slate;
    let first_visible = order.partition_point(|(_, at)| *at < scene.window.0);
    for &(operation, _) in &order[..first_visible] {
        history.model.apply(&mut state, &history.operations[operation]);
        if changes_state(&history.operations[operation]) {
            colour = judged.index.colours[operation];
        }
    }

    let mut band = vec![segment(scene.axis.left, colour, &state)];
    for (position, &(operation, at)) in order
        .iter()
        .enumerate()
        .skip(first_visible)
        .take_while(|(_, (_, at))| *at <= scene.window.1)
    {
        history.model.apply(&mut state, &history.operations[operation]);
        let point = points
            .binary_search_by_key(&(position + 1), |point| point.number)
            .ok()
            .map(|found| &points[found]);
        if changes_state(&history.operations[operation]) {
            let last = band[band.len() - 1].from;
            let from = point.map_or(scene.axis.x(at), |point| point.x).max(last);
            colour = judged.index.colours[operation];
            // Operations without a bar can be numerous and their states long, so their segments get
            // no label and are merged within a pixel.
            match point {
                Some(_) => band.push(segment(from, colour, &state)),
                None if from - last < 1.0 && band[band.len() - 1].labels[0].is_empty() => {}
                None => band.push(BandSegment { from, colour, labels: Default::default() }),
            }
        } else if let Some(point) = point {
            colours[point.bar] = colour;
        }
    }
    band
}

pub(super) fn draw_band(canvas: &mut Canvas, band: &[BandSegment], name: &str, area: Area) {
    let font = Font::bold(12.0);
    let middle = area.middle().1;
    canvas.text((0.0, middle), ROW_FONT, Colour::Text, &ROW_FONT.truncate(name, area.x - 8.0));
    let ends = band.iter().skip(1).map(|next| next.from).chain([area.right()]);
    for (segment, to) in band.iter().zip(ends) {
        let width = to.min(area.right()) - segment.from;
        let area =
            Area { x: segment.from, width: if width > 3.0 { width - 1.0 } else { width }, ..area };
        canvas.rect(area, 0.0, Style::fill(segment.colour));
        if let Some(label) = segment
            .labels
            .iter()
            .find(|label| !label.is_empty() && font.width(label) + 3.0 <= area.width)
        {
            canvas.centred_text(area.middle(), font, Colour::TextOnFill, label);
        }
    }
}

pub(super) fn draw_number(canvas: &mut Canvas, middle: (f64, f64), number: usize) {
    let area = Area::centred_at(middle, number_width(number), NUMBER_HEIGHT);
    canvas.rect(area, NUMBER_HEIGHT / 2.0, Style::fill(Colour::Text));
    canvas.centred_text(middle, NUMBER_FONT, Colour::Panel, &number.to_string());
    // Keep later labels off the number.
    canvas.reserve(area);
}

fn number_width(number: usize) -> f64 {
    (NUMBER_FONT.width(&number.to_string()) + 4.0).max(NUMBER_HEIGHT)
}
