//! Draws a task as a tile, which looks the same in task graphs, stages of batch jobs and bags of
//! independent tasks.

use crate::drawing::{draw_label, heading_style, small_style, text_width};
use crate::text::Text;
use switchyard_api::ids::ClassId;
use switchyard_api::view::{TaskStatus, VertexProgress};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The progress state of a task, from the least to the most advanced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TileState {
    /// The task has not arrived, or is waiting for its dependencies.
    NotReady,
    /// The task is waiting only for a node.
    Ready,
    /// The task is running.
    Running,
    /// The task has completed.
    Done,
    /// The task was refused admission.
    Rejected,
}

impl TileState {
    /// Returns the state of a task in a graph.
    pub fn from_progress(progress: &VertexProgress) -> Self {
        Self::from_status(progress.status, progress.running, progress.free)
    }

    pub(super) fn from_status(
        status: Option<TaskStatus>,
        is_running: bool,
        is_unblocked: bool,
    ) -> Self {
        match status {
            Some(TaskStatus::Completed) => Self::Done,
            Some(TaskStatus::Rejected) => Self::Rejected,
            _ if is_running => Self::Running,
            Some(_) if is_unblocked => Self::Ready,
            _ => Self::NotReady,
        }
    }

    /// Returns the name of the state.
    pub fn text(self) -> Text {
        match self {
            Self::NotReady => Text::GraphAwaitingDependencies,
            Self::Ready => Text::GraphReady,
            Self::Running => Text::GraphRunning,
            Self::Done => Text::GraphDone,
            Self::Rejected => Text::StatusRejected,
        }
    }

    /// Returns the sign before the name of a task that has ended, and otherwise an empty string.
    pub fn mark(self) -> &'static str {
        match self {
            Self::NotReady | Self::Ready | Self::Running => "",
            Self::Done => "✓",
            Self::Rejected => "✕",
        }
    }

    /// Draws the tile and returns the colour for text on it.
    pub(super) fn draw(self, svg: &mut SvgBuilder, area: Area, colour: Colour) -> Colour {
        let radius = (area.width.min(area.height) / 5.0).min(6.0);
        let style = match self {
            Self::NotReady | Self::Rejected => {
                Style::fill(Colour::Panel).with_outline(colour, 1.0).dash("4 3")
            }
            Self::Ready => Style::fill(Colour::Panel).with_outline(colour, 1.5),
            Self::Running => Style::fill(colour),
            Self::Done => Style::fill(colour).fill_opacity(0.24),
        };
        svg.rect(area, radius, style);
        if self == Self::Rejected {
            svg.hatch(area, 6.0, Style::line(Colour::StrongLine, 1.0));
        }
        if self == Self::Running { Colour::TextOnFill } else { Colour::Text }
    }
}

/// Returns the colour of a job's stage, whose tasks have the task class `class`. Reds and greens
/// are reserved for stragglers and their speculative copies.
pub fn stage_colour(class: ClassId) -> Colour {
    [Colour::Accent, Colour::Violet, Colour::Slate][class.index() % 3]
}

/// Draws a title at the left of `area`, and a note at the right if it fits. Returns the area below.
pub fn draw_title(
    svg: &mut SvgBuilder,
    area: Area,
    title: &str,
    (note, colour): (&str, Colour),
) -> Area {
    draw_label(svg, (area.x, area.y + 13.0), heading_style(), area.width, title);
    if text_width(heading_style(), title) + text_width(small_style().bold(), note) + 12.0
        <= area.width
    {
        svg.text(
            area.right(),
            area.y + 13.0,
            TextStyle { colour, ..small_style().bold().right_aligned() },
            note,
        );
    }
    area.split_top(20.0, 0.0).1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn state_is_derived_from_task_progress() {
        let ready = VertexProgress {
            free: true,
            status: Some(TaskStatus::Waiting),
            ..VertexProgress::default()
        };
        assert_eq!(TileState::from_progress(&ready), TileState::Ready);
        assert_eq!(
            TileState::from_progress(&VertexProgress { status: None, ..ready }),
            TileState::NotReady,
            "it has not arrived"
        );
        assert_eq!(
            TileState::from_progress(&VertexProgress { free: false, ..ready }),
            TileState::NotReady
        );
        assert_eq!(
            TileState::from_progress(&VertexProgress { running: true, ..ready }),
            TileState::Running
        );
        assert_eq!(
            TileState::from_progress(&VertexProgress {
                status: Some(TaskStatus::Completed),
                ..ready
            }),
            TileState::Done
        );
        assert_eq!(
            TileState::from_progress(&VertexProgress {
                status: Some(TaskStatus::Rejected),
                ..ready
            }),
            TileState::Rejected
        );
    }
}
