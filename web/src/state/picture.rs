//! The user's interaction with the picture: the open card, the targeted part and the marked nodes.

use super::selection::SelectedItem;
use switchyard_api::consensus::ReplicaSet;
use switchyard_api::ids::{NodeId, ReplicaId};
use switchyard_view::frame::StageSide;
use switchyard_view::layout::map_zoom::{MapZoom, ZoomStep};
use switchyard_view::pictures::ClickAction;

/// The state of the interaction. A part of the picture is identified by its [`ClickAction`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PictureState {
    /// The part whose card is open.
    pub card: Option<ClickAction>,
    /// The index of the lane whose picture has the card.
    pub lane: usize,
    /// The part whose card was opened last. Shortcuts still act on it after the card has closed.
    pub last_opened: Option<ClickAction>,
    /// The wire, message or tile of a worker that the next click or Enter activates.
    pub target: Option<ClickAction>,
    /// The control nodes that are marked for a partition.
    pub marked: ReplicaSet,
    /// The workers that the map of a large cluster shows.
    pub zoom: MapZoom,
    /// Whether a part has been activated or a partition drawn, which ends the hint about them.
    pub is_used: bool,
    /// Whether the interaction paused playback, which then continues when it ends.
    pub has_paused: bool,
}

impl PictureState {
    /// Returns whether playback must wait: a card is open, or a message would take the focus away
    /// by arriving.
    pub fn needs_pause(self) -> bool {
        self.card.is_some() || matches!(self.target, Some(ClickAction::Message(_)))
    }

    /// Returns whether the card belongs in the picture on this `side`.
    pub fn has_card_on(self, side: StageSide) -> bool {
        side.lane().is_none_or(|index| index == self.lane)
    }

    /// Returns whether there is a card to close or there are marks to clear.
    pub fn is_dismissible(self) -> bool {
        self.card.is_some() || !self.marked.is_empty()
    }
}

/// A change of the [`PictureState`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PictureRequest {
    /// Opens the card of a part.
    Open(ClickAction),
    /// Sets [`PictureState::is_used`].
    Use,
    /// Moves the cards to the lane with this index.
    EnterLane(usize),
    /// Closes the card and clears the marks.
    Dismiss,
    /// Sets [`PictureState::target`].
    Target(Option<ClickAction>),
    /// Marks a control node for a partition, or removes its mark.
    ToggleMark(ReplicaId),
    /// Zooms the map towards the given worker or else the selected one, or turns its page.
    Zoom(ZoomStep, Option<NodeId>),
}

/// Returns the worker that `part` shows.
pub fn worker_of(part: ClickAction) -> Option<NodeId> {
    match part {
        ClickAction::Worker(id) => Some(id),
        _ => None,
    }
}

impl SelectedItem {
    /// Returns the item that a part of a picture shows, if the inspector can show it too.
    pub fn from_part(part: ClickAction) -> Option<Self> {
        Some(match part {
            ClickAction::Worker(id) => Self::Worker(id),
            ClickAction::Replica(id) => Self::Replica(id),
            ClickAction::Task(id) => Self::Task(id),
            ClickAction::Container(id) => Self::Container(id),
            ClickAction::Service(id) => Self::Service(id),
            ClickAction::Gateway => Self::Gateway,
            ClickAction::Ledger => Self::Control,
            _ => return None,
        })
    }

    /// Returns the part of a picture that shows this item.
    pub fn part(self) -> Option<ClickAction> {
        Some(match self {
            Self::Worker(id) => ClickAction::Worker(id),
            Self::Replica(id) => ClickAction::Replica(id),
            Self::Task(id) => ClickAction::Task(id),
            Self::Container(id) => ClickAction::Container(id),
            Self::Service(id) => ClickAction::Service(id),
            Self::Gateway => ClickAction::Gateway,
            Self::Control => ClickAction::Ledger,
            Self::System => return None,
        })
    }
}
