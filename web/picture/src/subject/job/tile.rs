//! A task as a tile, the same in graphs, stages and bags.

use crate::subject::parts::{heading, label, small, width};
use crate::text::Text;
use switchyard::ids::ClassId;
use switchyard::view::TaskStatus;
use switchyard_diagram::svg::{Area, Ink, Look, Pen, Type};

/// How far a task is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// It has not arrived, or waits for others.
    Held,
    Ready,
    Running,
    Done,
    Rejected,
}

impl State {
    pub fn of(status: Option<TaskStatus>, runs: bool, is_free: bool) -> Self {
        match status {
            Some(TaskStatus::Completed) => Self::Done,
            Some(TaskStatus::Rejected) => Self::Rejected,
            _ if runs => Self::Running,
            Some(_) if is_free => Self::Ready,
            _ => Self::Held,
        }
    }

    pub fn text(self) -> Text {
        match self {
            Self::Held => Text::GraphHeld,
            Self::Ready => Text::GraphReady,
            Self::Running => Text::GraphRuns,
            Self::Done => Text::GraphDone,
            Self::Rejected => Text::JobFailed,
        }
    }

    /// Draws the tile; returns the colour of what is written on it.
    pub fn draw(self, pen: &mut Pen, area: Area, ink: Ink) -> Ink {
        let radius = (area.width.min(area.height) / 5.0).min(6.0);
        let look = match self {
            Self::Held | Self::Rejected => Look::fill(Ink::Panel).edge(ink, 1.0).dash("4 3"),
            Self::Ready => Look::fill(Ink::Panel).edge(ink, 1.5),
            Self::Running => Look::fill(ink),
            Self::Done => Look::fill(ink).thin(0.24),
        };
        pen.rect(area, radius, look);
        if self == Self::Rejected {
            pen.hatch(area, 6.0, Look::line(Ink::Strong, 1.0));
        }
        if self == Self::Running { Ink::OnClass } else { Ink::Text }
    }
}

/// The colour of a stage. Red and green, and what is near them, are kept for stragglers and their copies.
pub fn stage_ink(class: ClassId) -> Ink {
    [Ink::Accent, Ink::Class5, Ink::Class7][class.index() % 3]
}

/// A title on the left of an area, and a note on the right where it fits; returns the room below.
pub fn titled(pen: &mut Pen, area: Area, title: &str, (note, ink): (&str, Ink)) -> Area {
    label(pen, (area.x, area.y + 13.0), heading(), area.width, title);
    if width(heading(), title) + width(small().bold(), note) + 12.0 <= area.width {
        pen.text(area.right(), area.y + 13.0, Type { ink, ..small().bold().end() }, note);
    }
    area.split_top(20.0, 0.0).1
}

/// A bar that is filled up to a share.
pub fn meter(pen: &mut Pen, area: Area, ink: Ink, share: f64) -> Area {
    let filled = Area { width: area.width * share.clamp(0.0, 1.0), ..area };
    pen.rect(area, 3.0, Look::fill(ink).thin(0.16));
    pen.rect(filled, 3.0, Look::fill(ink));
    filled
}
