//! Commands for the parts of a picture, within what an exercise or an embedded figure allows.

use crate::state::command::Command;
use crate::state::picture::PictureRequest;
use crate::state::selection::SelectedItem;
use crate::state::ui::Ui;
use switchyard_api::consensus::ReplicaSet;
use switchyard_api::ids::ReplicaId;
use switchyard_api::scenario::{All, Input};
use switchyard_api::trace::Site;
use switchyard_api::view::Health;
use switchyard_view::frame::Frame;
use switchyard_view::pictures::ClickAction;
use switchyard_view::quorum::is_cut;

/// Returns the command for a click on `part`, or `None` if the part is disabled.
pub fn part_command(frame: &Frame, ui: &Ui, part: ClickAction) -> Option<Command> {
    if ui.shows_overview() {
        return crash_or_restart(frame, part).map(Command::ApplyInput);
    }

    // The inspector replaces the cards that would only repeat it. Lanes hide the inspector.
    let is_inspected = !matches!(part, ClickAction::Replica(_) | ClickAction::Message(_))
        && ui.shows_inspector()
        && frame.side.lane().is_none();
    match part {
        ClickAction::Seek(at) => Some(Command::Seek(at)),
        ClickAction::Wire(first, second) => {
            wire_input(frame, ui, first, second).map(Command::ApplyInput)
        }
        ClickAction::Zoom(step) => Some(Command::Picture(PictureRequest::Zoom(step, None))),
        ClickAction::Heal => {
            picture_offers(frame, ui, "heal").then_some(Command::ApplyInput(Input::Heal(All::All)))
        }
        _ if ui.has_cards(frame) && !is_inspected => {
            Some(Command::Picture(PictureRequest::Open(part)))
        }
        _ => SelectedItem::from_part(part).map(Command::Select),
    }
}

/// Returns whether the picture of `frame` offers inputs of `kind`, as a scenario's script names it.
pub fn picture_offers(frame: &Frame, ui: &Ui, kind: &str) -> bool {
    let is_allowed = match &ui.exercise {
        Some(exercise) => exercise.allows(kind) && ui.mode.turns.is_none_or(|it| it.offers(kind)),
        None => ui.embed.is_none_or(|embed| embed.controls && !embed.overview),
    };
    is_allowed && ui.has_cards(frame)
}

/// Returns the input that cuts the control nodes in `side` off from the other control nodes.
pub fn partition_input(frame: &Frame, side: ReplicaSet) -> Input {
    let mut groups = vec![Vec::new(), Vec::new()];
    for node in &frame.view.control {
        groups[usize::from(!side.contains(node.id))].push(node.name.clone());
    }
    Input::Partition(groups)
}

/// Returns the input that crashes the node or worker `part`, or restarts it if it is down.
fn crash_or_restart(frame: &Frame, part: ClickAction) -> Option<Input> {
    let (name, health) = match part {
        ClickAction::Replica(id) => frame.replica(id).map(|it| (it.name.clone(), it.health))?,
        ClickAction::Worker(id) => frame.worker(id).map(|it| (it.name.to_string(), it.health))?,
        _ => return None,
    };
    Some(if health == Health::Crashed { Input::Restart(name) } else { Input::Crash(name) })
}

/// Returns the input that mends a wire if it is cut in either direction, and cuts it otherwise.
fn wire_input(frame: &Frame, ui: &Ui, first: ReplicaId, second: ReplicaId) -> Option<Input> {
    let [from, to] = [first, second].map(Site::Control);
    let first_name = frame.replica_name(first);
    let second_name = frame.replica_name(second);
    if is_cut(&frame.view, from, to) || is_cut(&frame.view, to, from) {
        picture_offers(frame, ui, "cancel")
            .then(|| Input::MendLink(first_name.to_string(), second_name.to_string()))
    } else {
        picture_offers(frame, ui, "partition")
            .then(|| Input::Partition(vec![vec![first_name], vec![second_name]]))
    }
}
