//! The canvas of a picture: its inputs, its drawing surface, and its animated and interactive groups.

use crate::chart::line::Series;
use crate::frame::Frame;
use crate::text::{Lang, Text};
use switchyard::clock::Time;
use switchyard::ids::{ContainerId, NodeId, ReplicaId, TaskId};
use switchyard_diagram::svg::{Area, Colour, Element, Style, SvgBuilder, number};

/// The moment, the language and the room of a picture.
pub struct Canvas<'a> {
    /// The moment.
    pub frame: &'a Frame,
    /// The language.
    pub lang: Lang,
    /// The room, from the origin, in CSS pixels.
    pub area: Area,
}

impl<'a> Canvas<'a> {
    /// A canvas of this width and height, each at least what the smallest layout needs.
    pub fn new(frame: &'a Frame, lang: Lang, [width, height]: [f64; 2]) -> Self {
        Self { frame, lang, area: Area::new(0.0, 0.0, width.max(288.0), height.max(220.0)) }
    }

    /// True on a phone, where parts stand below each other.
    pub(super) fn is_narrow(&self) -> bool {
        self.area.width < 600.0
    }

    /// True in an embed, where only the main part and its number fit.
    pub(super) fn is_low(&self) -> bool {
        self.area.height < 340.0
    }

    /// Where a time axis ends.
    pub(super) fn axis_end(&self) -> Time {
        let view = &self.frame.view;
        if view.until == Time::NEVER { crate::ticks::timeline_end(view.now) } else { view.until }
    }

    /// A line of the run before the knob was turned, as far as a chart reaches. It goes first among a chart's series.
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

    pub(super) fn fill(&self, text: Text, values: &[&str]) -> String {
        self.lang.fill(text, values)
    }
}

/// The line of an earlier run: wide and pale, so that it also shows under a line with the same values.
pub(super) fn baseline_style() -> Style {
    Style::line(Colour::Soft, 4.0).opacity(0.45)
}

/// What a click on a part of a picture asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClickAction {
    /// The inspector of a worker, where it can be crashed or slowed.
    Worker(NodeId),
    /// That of a control node.
    Replica(ReplicaId),
    /// That of a task.
    Task(TaskId),
    /// That of a container.
    Container(ContainerId),
    /// Another moment.
    Seek(Time),
}

impl ClickAction {
    /// Reads the attribute `data-touch`.
    pub fn parse(word: &str) -> Option<Self> {
        let (kind, number) = word.split_once('-')?;
        Some(match kind {
            "worker" => Self::Worker(NodeId(number.parse().ok()?)),
            "replica" => Self::Replica(ReplicaId(number.parse().ok()?)),
            "task" => Self::Task(TaskId(number.parse().ok()?)),
            "container" => Self::Container(ContainerId(number.parse().ok()?)),
            _ => Self::Seek(Time(number.parse().ok()?)),
        })
    }
}

/// What `draw` draws, as a button with this label.
pub(super) fn button(pen: &mut SvgBuilder, touch: ClickAction, label: &str, draw: impl FnOnce(&mut SvgBuilder)) {
    let word = match touch {
        ClickAction::Worker(id) => format!("worker-{}", id.0),
        ClickAction::Replica(id) => format!("replica-{}", id.0),
        ClickAction::Task(id) => format!("task-{}", id.0),
        ClickAction::Container(id) => format!("container-{}", id.0),
        ClickAction::Seek(at) => format!("seek-{}", at.0),
    };
    pen.within(Element::new("g").with("data-touch", word).with("aria-label", label), draw);
}

/// What `draw` draws relative to a point, under a key that is unique in the picture. Tests find it by the key. The page lets it
/// glide when the point changes, as long as it stays in the same group: so a part that moves with time is drawn without a key.
pub(super) fn keyed_group(pen: &mut SvgBuilder, key: &str, (x, y): (f64, f64), draw: impl FnOnce(&mut SvgBuilder)) {
    let place = format!("translate({} {})", number(x), number(y));
    pen.within(Element::new("g").with("data-key", key).with("transform", place), draw);
}
