//! A task as a tile, the same in graphs, stages and bags.

use crate::parts::{heading_style, label, small_style, text_width};
use crate::text::Text;
use switchyard::ids::ClassId;
use switchyard::view::TaskStatus;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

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
    pub fn draw(self, pen: &mut SvgBuilder, area: Area, colour: Colour) -> Colour {
        let radius = (area.width.min(area.height) / 5.0).min(6.0);
        let look = match self {
            Self::Held | Self::Rejected => Style::fill(Colour::Panel).edge(colour, 1.0).dash("4 3"),
            Self::Ready => Style::fill(Colour::Panel).edge(colour, 1.5),
            Self::Running => Style::fill(colour),
            Self::Done => Style::fill(colour).fill_opacity(0.24),
        };
        pen.rect(area, radius, look);
        if self == Self::Rejected {
            pen.hatch(area, 6.0, Style::line(Colour::Strong, 1.0));
        }
        if self == Self::Running { Colour::OnClass } else { Colour::Text }
    }
}

/// The colour of a stage. Red and green, and what is near them, are kept for stragglers and their copies.
pub fn stage_colour(class: ClassId) -> Colour {
    [Colour::Accent, Colour::Class5, Colour::Class7][class.index() % 3]
}

/// A title on the left of an area, and a note on the right where it fits; returns the room below.
pub fn draw_title(pen: &mut SvgBuilder, area: Area, title: &str, (note, colour): (&str, Colour)) -> Area {
    label(pen, (area.x, area.y + 13.0), heading_style(), area.width, title);
    if text_width(heading_style(), title) + text_width(small_style().bold(), note) + 12.0 <= area.width {
        pen.text(area.right(), area.y + 13.0, TextStyle { colour, ..small_style().bold().end() }, note);
    }
    area.split_top(20.0, 0.0).1
}

/// A bar that is filled up to a share.
pub fn meter(pen: &mut SvgBuilder, area: Area, colour: Colour, share: f64) -> Area {
    let filled = Area { width: area.width * share.clamp(0.0, 1.0), ..area };
    pen.rect(area, 3.0, Style::fill(colour).fill_opacity(0.16));
    pen.rect(filled, 3.0, Style::fill(colour));
    filled
}
