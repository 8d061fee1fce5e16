//! The canvas of a picture: its inputs, its drawing surface, and its animated and interactive
//! groups.

use crate::chart::line::Series;
use crate::frame::Frame;
use crate::text::{Lang, Text};
use switchyard::clock::Time;
use switchyard::ids::{ContainerId, NodeId, ReplicaId, TaskId};
use switchyard_diagram::svg::{Area, Colour, Element, Style, SvgBuilder, svg_number};

/// The inputs for drawing a picture.
pub struct Canvas<'a> {
    /// The snapshot of the run to draw.
    pub frame: &'a Frame,
    /// The language.
    pub lang: Lang,
    /// The available area, starting at the origin, in CSS pixels.
    pub area: Area,
}

impl<'a> Canvas<'a> {
    /// Creates a canvas of this width and height, enlarged if necessary to fit the smallest layout.
    pub fn new(frame: &'a Frame, lang: Lang, [width, height]: [f64; 2]) -> Self {
        Self { frame, lang, area: Area::new(0.0, 0.0, width.max(288.0), height.max(220.0)) }
    }

    /// Returns whether the canvas is as narrow as a phone, so that parts are stacked vertically.
    pub(super) fn is_narrow(&self) -> bool {
        self.area.width < 600.0
    }

    /// Returns whether the canvas is as short as a figure embedded in another page, so that only
    /// the picture's main part and its key metric fit.
    pub(super) fn is_short(&self) -> bool {
        self.area.height < 340.0
    }

    /// Returns the end of the time axis.
    pub(super) fn axis_end(&self) -> Time {
        let view = &self.frame.view;
        if view.until == Time::NEVER { crate::ticks::timeline_end(view.now) } else { view.until }
    }

    /// Returns a series up to `end` from the baseline run (the run before the user changed a
    /// setting), if there is one. It belongs first among a chart's series.
    pub(super) fn baseline_series(
        &self,
        end: Time,
        points: impl FnOnce(&Frame) -> Vec<(Time, f64)>,
    ) -> Option<Series<'static>> {
        let mut points = points(self.frame.baseline.as_ref()?);
        points.retain(|(at, _)| *at <= end);
        Some(Series::stepped(self.translate(Text::EarlierRun), points, baseline_style()))
    }

    pub(super) fn translate(&self, text: Text) -> &'static str {
        self.lang.translate(text)
    }

    /// Translates `text` and fills its placeholders with `values`.
    pub(super) fn translate_with(&self, text: Text, values: &[&str]) -> String {
        self.lang.translate_with(text, values)
    }
}

/// Returns the line style for the baseline run: wide and pale, so that it shows even under a line
/// with the same values.
pub(super) fn baseline_style() -> Style {
    Style::line(Colour::MutedText, 4.0).opacity(0.45)
}

/// The effect of clicking a part of a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClickAction {
    /// Opens the inspector of a worker, where it can be crashed or slowed.
    Worker(NodeId),
    /// Opens the inspector of a control node.
    Replica(ReplicaId),
    /// Opens the inspector of a task.
    Task(TaskId),
    /// Opens the inspector of a container.
    Container(ContainerId),
    /// Seeks to a time.
    Seek(Time),
}

impl ClickAction {
    /// Parses the value of the `data-touch` attribute that `clickable_group` writes.
    pub fn parse(value: &str) -> Option<Self> {
        let (kind, number) = value.split_once('-')?;
        Some(match kind {
            "worker" => Self::Worker(NodeId(number.parse().ok()?)),
            "replica" => Self::Replica(ReplicaId(number.parse().ok()?)),
            "task" => Self::Task(TaskId(number.parse().ok()?)),
            "container" => Self::Container(ContainerId(number.parse().ok()?)),
            _ => Self::Seek(Time(number.parse().ok()?)),
        })
    }
}

/// Wraps the output of `draw` in a clickable group with an accessible `label`.
pub(super) fn clickable_group(
    svg: &mut SvgBuilder,
    action: ClickAction,
    label: &str,
    draw: impl FnOnce(&mut SvgBuilder),
) {
    let value = match action {
        ClickAction::Worker(id) => format!("worker-{}", id.0),
        ClickAction::Replica(id) => format!("replica-{}", id.0),
        ClickAction::Task(id) => format!("task-{}", id.0),
        ClickAction::Container(id) => format!("container-{}", id.0),
        ClickAction::Seek(at) => format!("seek-{}", at.0),
    };
    svg.with_parent(Element::new("g").with("data-touch", value).with("aria-label", label), draw);
}

/// Wraps the output of `draw` in a group translated to a point, with a `key` that must be unique in
/// the picture. Tests find the group by its key. The page animates changes of the point while the
/// group keeps its parent, so parts that move continuously with time should be drawn without a key.
pub(super) fn keyed_group(
    svg: &mut SvgBuilder,
    key: &str,
    (x, y): (f64, f64),
    draw: impl FnOnce(&mut SvgBuilder),
) {
    let transform = format!("translate({} {})", svg_number(x), svg_number(y));
    svg.with_parent(Element::new("g").with("data-key", key).with("transform", transform), draw);
}
