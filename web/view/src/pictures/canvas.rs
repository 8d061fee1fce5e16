//! The canvas of a picture: its inputs, its drawing surface, and its animated and interactive
//! groups.

use super::parts::Parts;
use crate::chart::line::Series;
use crate::frame::Frame;
use crate::layout::map_zoom::{MapZoom, ZoomStep};
use crate::text::{Lang, Text};
use crate::wording::message::describe_route;
use serde::{Deserialize, Serialize};
use switchyard_api::clock::Time;
use switchyard_api::consensus::ReplicaSet;
use switchyard_api::ids::{ContainerId, NodeId, ReplicaId, Seq, ServiceId, TaskId};
use switchyard_diagram::svg::{Area, Colour, Element, Style, SvgBuilder, svg_number};

/// The width and height of the smallest layout.
pub(super) const SIZE_MIN: [f64; 2] = [288.0, 220.0];
/// The width below which a canvas is as narrow as a phone.
pub(super) const NARROW_WIDTH: f64 = 600.0;

/// The inputs for drawing a picture.
pub struct Canvas<'a> {
    /// The snapshot of the run to draw.
    pub frame: &'a Frame,
    /// The language.
    pub lang: Lang,
    /// The available area, starting at the origin, in CSS pixels.
    pub area: Area,
    /// The user's selection and preferences.
    pub interaction: Interaction,
    /// The run that is drawn next to this one, at the same time. Their charts share their scales.
    pub other_run: Option<&'a Frame>,
    /// The names and results of the run and its baseline, if that is drawn as its ghost.
    pub comparison: Option<&'a RunLabels>,
}

/// The names and results of the run that is played and of its baseline. Pairs are in that order.
pub struct RunLabels {
    /// The names of the two settings.
    pub names: [String; 2],
    /// The key metric of each whole run. Both are empty until the ends are known.
    pub results: [String; 2],
}

/// The state of the user's interaction with a picture. The default suits a still image.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Interaction {
    /// The selected part.
    pub selected: Option<ClickAction>,
    /// The part that has the pointer or the focus.
    pub hovered: Option<ClickAction>,
    /// The control nodes that are marked for a partition.
    pub marked: ReplicaSet,
    /// The page of workers that the map of a large cluster shows.
    pub zoom: MapZoom,
    /// Whether the picture explains how to interact with it.
    pub shows_hint: bool,
    /// Whether the picture responds to clicks, and so needs buttons and hit areas.
    pub is_live: bool,
    /// Whether a low cluster picture shrinks its ring to keep the workers within reach.
    pub keeps_workers: bool,
    /// Whether messages stand still instead of moving along their wires.
    pub reduced_motion: bool,
    /// Whether the picture leaves out the words that a first look does not need.
    pub is_plain: bool,
    /// The parts that the picture leaves out.
    pub hidden: Parts,
}

impl Interaction {
    /// Returns whether the picture draws `part`.
    pub fn shows(&self, part: Parts) -> bool {
        !self.hidden.contains(part)
    }
}

impl<'a> Canvas<'a> {
    /// The width and height beyond which the page magnifies a picture.
    pub const SIZE_MAX: [f64; 2] = [1_400.0, 560.0];
    /// The counterpart of `SIZE_MAX` for a ring that is alone in the cluster picture.
    pub const LONE_RING_SIZE_MAX: [f64; 2] = [640.0, 300.0];

    /// Returns the size at which to lay out a picture that fills a container of this width and
    /// height. The picture is magnified if the container exceeds `max` in both directions.
    pub fn size_within([width, height]: [f64; 2], max: [f64; 2]) -> [f64; 2] {
        let zoom = (width / max[0]).min(height / max[1]).max(1.0);
        [width / zoom, height / zoom]
    }

    /// Creates a canvas of this width and height, enlarged if necessary to fit the smallest layout.
    pub fn new(frame: &'a Frame, lang: Lang, [width, height]: [f64; 2]) -> Self {
        Self::exact(frame, lang, [width.max(SIZE_MIN[0]), height.max(SIZE_MIN[1])])
    }

    /// Creates a canvas of exactly this width and height.
    pub fn exact(frame: &'a Frame, lang: Lang, [width, height]: [f64; 2]) -> Self {
        let area = Area::new(0.0, 0.0, width, height);
        let interaction = Interaction::default();
        Self { frame, lang, area, interaction, other_run: None, comparison: None }
    }

    /// Returns whether the part with this click action is selected.
    pub(super) fn is_selected(&self, action: ClickAction) -> bool {
        self.interaction.selected == Some(action)
    }

    /// Returns whether the canvas is as narrow as a phone, so that parts are stacked vertically.
    pub(super) fn is_narrow(&self) -> bool {
        self.area.width < NARROW_WIDTH
    }

    /// Returns whether the canvas is as short as a figure embedded in another page, so that only
    /// the picture's main part and its key metric fit.
    pub(super) fn is_short(&self) -> bool {
        self.area.height < 340.0
    }

    /// Returns the end of the time axis.
    pub(super) fn axis_end(&self) -> Time {
        match self.frame.view.until {
            Time::NEVER => crate::ticks::timeline_end(
                self.runs().map(|run| run.view.now).fold(Time::ZERO, Time::max),
            ),
            until => until,
        }
    }

    /// Returns the drawn run and, in a comparison, the other one.
    pub(super) fn runs(&self) -> impl Iterator<Item = &'a Frame> + use<'a> {
        std::iter::once(self.frame).chain(self.other_run)
    }

    /// Returns the series with which a chart begins: the other run in grey, if there is one.
    pub(super) fn compared_series(
        &self,
        points: &dyn Fn(&Frame) -> Vec<(Time, f64)>,
    ) -> Vec<Series<'a>> {
        let Some(run) = self.other_run else { return Vec::new() };
        vec![Series::stepped(self.translate(Text::OtherRun), points(run), baseline_style())]
    }

    pub(super) fn translate(&self, text: Text) -> &'static str {
        self.lang.translate(text)
    }

    /// Translates `text` and fills its placeholders with `values`.
    pub(super) fn translate_with(&self, text: Text, values: &[&str]) -> String {
        self.lang.translate_with(text, values)
    }
}

/// Returns the line style for the other run: wide and pale, so that it shows even under a line
/// with the same values.
pub(super) fn baseline_style() -> Style {
    Style::line(Colour::MutedText, 4.0).opacity(0.45)
}

/// The effect of clicking a part of a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub enum ClickAction {
    /// Opens the card or the inspector of a worker, where it can be crashed or slowed.
    Worker(NodeId),
    /// Opens the card or the inspector of a control node.
    Replica(ReplicaId),
    /// Opens the inspector of a task.
    Task(TaskId),
    /// Opens the inspector of a container.
    Container(ContainerId),
    /// Opens the inspector of a service.
    Service(ServiceId),
    /// Opens the inspector of the gateway.
    Gateway,
    /// Opens the inspector of an unreplicated control plane.
    Ledger,
    /// Opens the card of a message in flight.
    Message(Seq),
    /// Cuts or mends the wire between two control nodes. The lower ID comes first.
    Wire(ReplicaId, ReplicaId),
    /// Mends all cut wires.
    Heal,
    /// Zooms the map of workers, or turns its page.
    Zoom(ZoomStep),
    /// Seeks to a time.
    Seek(Time),
    /// Selects the clients of a system.
    Clients,
    /// Selects the tier with this index in a system's topology.
    Tier(usize),
    /// Selects the edge with this index in a system's topology.
    Edge(usize),
}

impl From<ClickAction> for String {
    fn from(action: ClickAction) -> Self {
        action.token()
    }
}

impl TryFrom<String> for ClickAction {
    type Error = String;

    /// Parses a token, and returns it as the error if it names no part.
    fn try_from(token: String) -> Result<Self, String> {
        Self::parse(&token).ok_or(token)
    }
}

impl ClickAction {
    /// Parses the result of [`Self::token`].
    pub fn parse(token: &str) -> Option<Self> {
        let (kind, number) = token.split_once('-').unwrap_or((token, ""));
        Some(match kind {
            "worker" => Self::Worker(NodeId(number.parse().ok()?)),
            "replica" => Self::Replica(ReplicaId(number.parse().ok()?)),
            "task" => Self::Task(TaskId(number.parse().ok()?)),
            "container" => Self::Container(ContainerId(number.parse().ok()?)),
            "service" => Self::Service(ServiceId(number.parse().ok()?)),
            "gateway" => Self::Gateway,
            "ledger" => Self::Ledger,
            "message" => Self::Message(Seq(number.parse().ok()?)),
            "wire" => {
                let (first, second) = number.split_once('-')?;
                Self::Wire(ReplicaId(first.parse().ok()?), ReplicaId(second.parse().ok()?))
            }
            "heal" => Self::Heal,
            "zoom" => Self::Zoom(ZoomStep::ALL.into_iter().find(|step| step.key() == number)?),
            "seek" => Self::Seek(Time(number.parse().ok()?)),
            "clients" => Self::Clients,
            "tier" => Self::Tier(number.parse().ok()?),
            "edge" => Self::Edge(number.parse().ok()?),
            _ => return None,
        })
    }

    /// Returns the value of the `data-touch` attribute of the part with this action.
    pub fn token(self) -> String {
        match self {
            Self::Worker(id) => format!("worker-{}", id.0),
            Self::Replica(id) => format!("replica-{}", id.0),
            Self::Task(id) => format!("task-{}", id.0),
            Self::Container(id) => format!("container-{}", id.0),
            Self::Service(id) => format!("service-{}", id.0),
            Self::Gateway => "gateway".to_owned(),
            Self::Ledger => "ledger".to_owned(),
            Self::Message(id) => format!("message-{}", id.0),
            Self::Wire(first, second) => format!("wire-{}-{}", first.0, second.0),
            Self::Heal => "heal".to_owned(),
            Self::Zoom(step) => format!("zoom-{}", step.key()),
            Self::Seek(at) => format!("seek-{}", at.0),
            Self::Clients => "clients".to_owned(),
            Self::Tier(index) => format!("tier-{index}"),
            Self::Edge(index) => format!("edge-{index}"),
        }
    }
}

/// Returns an empty clickable group with an accessible `label`.
pub(super) fn clickable(action: ClickAction, label: &str) -> Element {
    Element::new("g").with("data-touch", action.token()).with("aria-label", label)
}

/// Returns an empty group that tests find by `test_id`.
pub(super) fn test_group(test_id: &str) -> Element {
    Element::new("g").with("data-testid", test_id)
}

/// Wraps the output of `draw` in a clickable group with an accessible `label`.
pub(super) fn clickable_group(
    svg: &mut SvgBuilder,
    action: ClickAction,
    label: &str,
    draw: impl FnOnce(&mut SvgBuilder),
) {
    svg.with_parent(clickable(action, label), draw);
}

/// Wraps the output of `draw` in a group that opens the card of the message `id`, if it has one.
pub(super) fn message_group(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    id: Seq,
    draw: impl FnOnce(&mut SvgBuilder),
) {
    let first = svg.element_count();
    draw(svg);
    let frame = canvas.frame;
    if canvas.interaction.is_live
        && let Some(message) = frame.message(id)
    {
        let route = describe_route(frame, canvas.lang, &message);
        svg.group_from(first, clickable(ClickAction::Message(id), &route));
    }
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
