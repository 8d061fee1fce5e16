//! The keys of a level: a task's letter or a worker's number makes its move, and Backspace takes
//! one back. They work wherever the focus is, except in a field or a dialog.

use super::state::{BeatRequest, BeatState};
use crate::browser;
use crate::shell::keyboard::is_meant_for_page;
use crate::state::{Command, Scene};
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use switchyard_api::exercise::beat::Play;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::{Callback, Html, Properties, component, html, use_effect_with};

/// Renders the listener for the keys of the level of `state`.
pub fn keys(scene: &Scene, state: &BeatState) -> Html {
    let (emit, play) = (scene.emit.clone(), state.play.clone());
    let on_key = Callback::from(move |event: KeyboardEvent| {
        let Some(command) = command_for(&event, &play) else { return };
        event.prevent_default();
        // A key that is held down must not deal one task after another.
        if !event.repeat() || command == Command::Undo {
            emit.emit(command);
        }
    });
    html! { <PageKeys {on_key} /> }
}

fn command_for(event: &KeyboardEvent, play: &Play) -> Option<Command> {
    if event.alt_key() || !is_meant_for_page(event) {
        return None;
    }
    let key = event.key();
    match (event.ctrl_key() || event.meta_key(), &*key) {
        (true, "z") | (false, "Backspace") => Some(Command::Undo),
        (true, _) => None,
        (false, _) => {
            let option = play.option_with_symbol(key.parse().ok()?)?;
            Some(Command::to_mode(BeatRequest::Move(option)))
        }
    }
}

#[derive(PartialEq, Properties)]
struct Props {
    on_key: Callback<KeyboardEvent>,
}

/// Passes on every key before the page's own shortcuts see it. It renders nothing.
#[component]
fn PageKeys(props: &Props) -> Html {
    use_effect_with(props.on_key.clone(), |on_key| {
        let on_key = on_key.clone();
        let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
        let listener = browser::document().map(|document| {
            EventListener::new_with_options(&document, "keydown", options, move |event| {
                if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
                    on_key.emit(event.clone());
                }
            })
        });
        move || drop(listener)
    });
    Html::default()
}
