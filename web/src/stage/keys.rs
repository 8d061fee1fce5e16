//! Keyboard input on a picture.

use super::hit_test::{GRID, NODES, ZOOMABLE, enclosing, event_part, grid_layout};
use super::roving_focus;
use crate::browser;
use crate::state::action::{part_command, picture_offers};
use crate::state::picture::{PictureRequest, worker_of};
use crate::state::{Command, Scene};
use crate::widgets::focus_move::FocusMove;
use switchyard_view::layout::map_zoom::ZoomStep;
use switchyard_view::pictures::ClickAction;
use web_sys::KeyboardEvent;

/// Handles a key that is pressed on a part of the picture.
pub(super) fn on_key_down(scene: &Scene, event: &KeyboardEvent) {
    let state = scene.ui.picture;
    let part = if enclosing(event, GRID).is_some() { state.target } else { event_part(event) };
    if let Some(step) = zoom_step(event) {
        scene.send(Command::Picture(PictureRequest::Zoom(step, part.and_then(worker_of))));
        return event.prevent_default();
    }

    match (event.key().as_str(), part) {
        ("Enter", Some(ClickAction::Replica(id)))
            if event.shift_key() && picture_offers(&scene.frame, &scene.ui, "partition") =>
        {
            scene.send(Command::Picture(PictureRequest::ToggleMark(id)));
        }
        ("Enter" | " ", Some(part)) => {
            activate(scene, part);
            if part == ClickAction::Heal {
                // The button disappears with the partition.
                browser::focus_first(NODES);
            }
        }
        // The offer to partition comes directly after the nodes that it is about.
        ("Tab", Some(ClickAction::Replica(_)))
            if !state.marked.is_empty() && !event.shift_key() =>
        {
            browser::focus_first("#card .card-actions button");
        }
        _ => match grid_neighbour(scene, event) {
            Some(worker) => scene.send(Command::Picture(PictureRequest::Target(Some(worker)))),
            None => return roving_focus::on_key_down(event),
        },
    }
    event.prevent_default();
}

/// Sends the command of `part`, unless the part is disabled.
pub(super) fn activate(scene: &Scene, part: ClickAction) {
    if let Some(command) = part_command(&scene.frame, &scene.ui, part) {
        send_gesture(scene, command);
    }
}

/// Sends the `command` of a gesture on the picture, and records that the picture has been used.
pub(super) fn send_gesture(scene: &Scene, command: Command) {
    scene.send(command);
    if !scene.ui.picture.is_used {
        scene.send(Command::Picture(PictureRequest::Use));
    }
}

/// Returns the step that a key makes on the map of many workers.
fn zoom_step(event: &KeyboardEvent) -> Option<ZoomStep> {
    // With a modifier, these keys zoom the page or switch the browser's tab.
    if event.ctrl_key() || event.meta_key() || enclosing(event, ZOOMABLE).is_none() {
        return None;
    }

    Some(match event.key().as_str() {
        "+" | "=" => ZoomStep::In,
        "-" => ZoomStep::Out,
        "PageUp" => ZoomStep::Previous,
        "PageDown" => ZoomStep::Next,
        _ => return None,
    })
}

/// Returns the worker to which an arrow key leads in a grid.
fn grid_neighbour(scene: &Scene, event: &KeyboardEvent) -> Option<ClickAction> {
    let (columns, rows) = match FocusMove::from_key(&event.key())? {
        FocusMove::Left => (-1, 0),
        FocusMove::Right => (1, 0),
        FocusMove::Up => (0, -1),
        FocusMove::Down => (0, 1),
        FocusMove::First | FocusMove::Last => return None,
    };
    let current = scene.ui.picture.target.or(scene.ui.action_subject().part()).and_then(worker_of);
    let layout = grid_layout(&enclosing(event, GRID)?, &scene.frame.view)?;
    layout.neighbour(current, columns, rows).map(ClickAction::Worker)
}
