//! The button with which a built-in story ends, which starts something for the reader to try.

use crate::state::present::PresentRequest;
use crate::state::{Command, Scene};
use crate::{browser, page_url};
use switchyard_view::library::builtin_index;
use switchyard_view::story::Trial;
use yew::{Callback, MouseEvent};

/// Returns the callback that starts the trial of the story `key`, if it has one.
pub fn trial_callback(scene: &Scene, key: &str) -> Option<Callback<MouseEvent>> {
    let emit = scene.emit.clone();
    Some(match Trial::after(key)? {
        Trial::Knob(index) => Callback::from(move |_| {
            emit.emit(Command::SetKnob(index));
            // The knob keeps the time of a paused run, so without motion the result is shown.
            let is_still = browser::prefers_reduced_motion();
            emit.emit(if is_still { Command::SeekEnd } else { Command::Replay });
        }),
        Trial::Scenario(key) => scene.command_callback(Command::OpenBuiltin(builtin_index(key)?)),
        Trial::Fragment(fragment) => Callback::from(move |_| {
            // These modes cannot be presented.
            emit.emit(Command::Present(PresentRequest::End));
            page_url::go_to(&format!("#{fragment}"));
        }),
    })
}
