//! Hit testing and keyboard navigation in the space-time diagram, which has a row for each
//! participant, a dot for each event and a line for each message. An event is identified by its
//! sequence number, `Seq`.

use super::SpaceTime;
use super::paint::Canvas;
use std::cmp::Reverse;
use switchyard_api::ids::Seq;
use switchyard_api::trace::Event;
use switchyard_view::pictures::project_onto_segment;
use web_sys::HtmlCanvasElement;
use yew::Context;

/// Maximum distance in pixels at which the pointer hits an event's dot.
const DOT_HIT_DISTANCE: f64 = 8.0;
/// Maximum distance in pixels at which the pointer hits a message's line.
const LINE_HIT_DISTANCE: f64 = 5.0;

/// The destination of an arrow key press.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowTarget {
    /// The previous event on the same row.
    Back,
    /// The next event on the same row.
    Forward,
    /// The nearest event on a row above.
    Up,
    /// The nearest event on a row below.
    Down,
}

impl ArrowTarget {
    /// Returns the destination for a key name, or `None` if it is not an arrow key.
    pub fn from_key(key: &str) -> Option<Self> {
        Some(match key {
            "ArrowLeft" => Self::Back,
            "ArrowRight" => Self::Forward,
            "ArrowUp" => Self::Up,
            "ArrowDown" => Self::Down,
            _ => return None,
        })
    }
}

impl SpaceTime {
    /// Returns the event under the pointer. A hit on a message's line yields the event at the
    /// nearer end.
    pub(super) fn event_at(&self, cx: &Context<Self>, x: f64, y: f64) -> Option<Seq> {
        let canvas = Canvas::from_element(&self.canvas.cast::<HtmlCanvasElement>()?)?;
        let session = cx.props().frame.session();
        let window = self.window(session.now());

        let dots = self.contents.dots.iter().map(|dot| {
            let dx = canvas.x(&window, dot.at) - x;
            let dy = canvas.y(&self.rows, dot.row) - y;
            ((dx * dx + dy * dy).sqrt() / DOT_HIT_DISTANCE, dot.seq)
        });
        // A line's `times` and `rows` are those of its start and its end.
        let lines = self.contents.lines.iter().map(|line| {
            let from = (canvas.x(&window, line.times.0), canvas.y(&self.rows, line.rows.0));
            let to = (canvas.x(&window, line.times.1), canvas.y(&self.rows, line.rows.1));
            let (distance, fraction) = project_onto_segment((x, y), from, to);
            let seq = if fraction > 0.5 { line.end.unwrap_or(line.sent) } else { line.sent };
            (distance / LINE_HIT_DISTANCE, seq)
        });

        let hits = dots.chain(lines).filter(|(distance, _)| *distance <= 1.0);
        hits.min_by(|(left, _), (right, _)| left.total_cmp(right)).map(|(_, seq)| seq)
    }

    /// Returns the event at which keyboard navigation starts: the selected event or, if there is
    /// none, the latest past event. Returns `None` if that event is outside the visible range.
    pub(super) fn initial_target(&self, cx: &Context<Self>) -> Option<Seq> {
        let scene = cx.props();
        let (first, end) = self.contents.range;
        let session = scene.frame.session();
        // `view.next` is the first event that has not happened yet.
        let last = session
            .trace()
            .until(scene.frame.view.next.min(end))
            .next_back()
            .map(|event| event.seq);
        scene.ui.selected_event.or(last).filter(|seq| (first..end).contains(seq))
    }

    /// Returns the next visible event in `direction` from the highlighted one.
    pub(super) fn neighbour_event(
        &self,
        cx: &Context<Self>,
        direction: ArrowTarget,
    ) -> Option<Seq> {
        let session = cx.props().frame.session();
        let trace = session.trace();
        let current = trace.get(self.target.as_ref()?.seq)?;
        let (first, end) = self.contents.range;
        // An event's site is the participant at which it happens.
        let row = self.rows.index_of(current.site)?;

        let shown = || trace.since(first).take((end.0 - first.0) as usize);
        let in_row =
            |event: &&Event, target_row: usize| self.rows.index_of(event.site) == Some(target_row);
        let nearest = |target_row: usize| {
            let others = shown().filter(|event| in_row(event, target_row));
            others
                .min_by_key(|event| (event.at.0.abs_diff(current.at.0), Reverse(event.seq)))
                .map(|event| event.seq)
        };

        match direction {
            ArrowTarget::Back => shown()
                .rev()
                .find(|event| event.seq < current.seq && in_row(event, row))
                .map(|event| event.seq),
            ArrowTarget::Forward => shown()
                .find(|event| event.seq > current.seq && in_row(event, row))
                .map(|event| event.seq),
            ArrowTarget::Up => (0..row).rev().find_map(nearest),
            ArrowTarget::Down => (row + 1..self.rows.participants.len()).find_map(nearest),
        }
    }
}
