//! The parts of a board. An area's x and width are in seconds, and its y and height in rows.

use crate::drawing::Point;
use switchyard_diagram::svg::Area;

/// The height of the time axis, in rows.
pub(super) const AXIS_HEIGHT: f64 = 0.6;
/// The distance within which the label of the present time hides those of the axis, as a share of
/// the width.
const NOW_CLEARANCE: f64 = 0.11;

/// A board at one moment of a play, or a finished schedule.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Board {
    /// The width, in seconds.
    pub seconds: f64,
    /// The height, in rows.
    pub rows: f64,
    /// Whether notes stand to the right of the rows.
    pub has_notes: bool,
    /// The pieces, from the bottom layer to the top one.
    pub pieces: Vec<Piece>,
    /// The ends of each arrow from a task to one that waits for it.
    pub arrows: Vec<[Point; 2]>,
    /// The areas that make a move.
    pub targets: Vec<Target>,
}

/// A bar, a label or a mark.
#[derive(Clone, Debug, PartialEq)]
pub struct Piece {
    /// The piece's identity from one board to the next.
    pub key: String,
    /// The kind and the state of the piece, as classes of the style sheet.
    pub class: &'static str,
    /// The position.
    pub area: Area,
    /// The index of the task whose colour the piece has.
    pub task: Option<usize>,
    /// The text that is always shown.
    pub name: String,
    /// The text that follows if there is room.
    pub detail: String,
}

/// An area that makes a move.
#[derive(Clone, Debug, PartialEq)]
pub struct Target {
    /// The option that it chooses.
    pub option: usize,
    /// The position.
    pub area: Area,
    /// The accessible name.
    pub label: String,
    /// The pieces that show where the move would lead.
    pub preview: Vec<Piece>,
}

impl Piece {
    pub(super) fn new(key: String, class: &'static str, area: Area) -> Self {
        Self { key, class, area, task: None, name: String::new(), detail: String::new() }
    }

    pub(super) fn of_task(self, task: usize) -> Self {
        Self { task: Some(task), ..self }
    }

    pub(super) fn with_text(self, name: &str, detail: &str) -> Self {
        Self { name: name.to_owned(), detail: detail.to_owned(), ..self }
    }
}

/// Returns the area from the second `start` to `end` in the rows from `y` on.
pub(super) fn span(start: u32, end: u32, y: f64, height: f64) -> Area {
    Area::new(start.into(), y, f64::from(end - start), height)
}

pub(super) fn format_seconds(seconds: u32) -> String {
    format!("{seconds} s")
}

impl Board {
    /// Adds the background of a lane, with its `name` to the left.
    pub(super) fn add_lane(
        &mut self,
        class: &'static str,
        name: &str,
        y: f64,
        height: f64,
    ) -> Area {
        let area = Area::new(0.0, y, self.seconds, height);
        self.pieces.push(Piece::new(format!("lane-{name}"), class, area));
        self.pieces.push(Piece::new(format!("label-{name}"), "label", area).with_text(name, ""));
        area
    }

    /// Adds the time axis at the row `y`. If `now` is given, its line runs from the row `top` to
    /// `bottom`.
    pub(super) fn add_axis(&mut self, y: f64, now: Option<(u32, [f64; 2])>) {
        let step = if self.seconds > 26.0 { 4 } else { 2 };
        for second in (0..self.seconds as u32).step_by(step) {
            let is_covered = now.is_some_and(|(now, _)| {
                f64::from(now.abs_diff(second)) < NOW_CLEARANCE * self.seconds
            });
            if !is_covered {
                let class =
                    if (second as usize).is_multiple_of(2 * step) { "tick" } else { "tick minor" };
                let tick = Piece::new(
                    format!("tick-{second}"),
                    class,
                    span(second, second, y, AXIS_HEIGHT),
                );
                self.pieces.push(tick.with_text(&format_seconds(second), ""));
            }
        }

        if let Some((now, [top, bottom])) = now {
            self.pieces.push(Piece::new(
                "line".to_owned(),
                "now-line",
                span(now, now, top, bottom - top),
            ));
            let label = Piece::new("now".to_owned(), "tick now", span(now, now, y, AXIS_HEIGHT));
            self.pieces.push(label.with_text(&format_seconds(now), ""));
        }
    }
}
