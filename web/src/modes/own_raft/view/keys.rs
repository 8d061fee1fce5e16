//! The mode's keys, and the step that they keep in sight.

use crate::browser;
use crate::modes::own_raft::RaftRequest;
use crate::shell::keyboard;
use crate::state::Command;
use gloo_events::{EventListener, EventListenerOptions};
use switchyard_view::actions::Verb;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::{Callback, Html, Properties, component, use_effect_with};

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The selected step, if there is a list of steps.
    pub step: Option<usize>,
    pub emit: Callback<Command>,
}

/// Listens to the keys, and renders nothing.
#[component]
pub fn Keys(Props { step, emit }: &Props) -> Html {
    use_effect_with(emit.clone(), |emit| {
        let listener = listen(emit.clone());
        move || drop(listener)
    });
    use_effect_with(*step, |_| reveal_step());
    Html::default()
}

fn listen(emit: Callback<Command>) -> Option<EventListener> {
    let (window, options) = (browser::window()?, EventListenerOptions::enable_prevent_default());
    Some(EventListener::new_with_options(&window, "keydown", options, move |event| {
        if let Some(request) = event.dyn_ref().and_then(shortcut) {
            event.prevent_default();
            emit.emit(Command::to_mode(request));
        }
    }))
}

fn shortcut(event: &KeyboardEvent) -> Option<RaftRequest> {
    if (event.ctrl_key() || event.meta_key()) && event.key() == "Enter" {
        return (!browser::focus_matches("dialog *")).then_some(RaftRequest::Test);
    }

    // Without a run, and in a text that scrolls, the keys keep their usual meaning.
    let verb = keyboard::action_for(event)?.verb;
    let is_playback =
        matches!(verb, Verb::Start | Verb::StepBack | Verb::Play | Verb::Step | Verb::End);
    (is_playback && browser::element_exists("raft-play") && !browser::focus_matches(".raft-text"))
        .then_some(RaftRequest::Playback(verb))
}

/// Scrolls the list to the selected step, which takes the focus if another step has it.
fn reveal_step() {
    if let Some(selected) = browser::query_element(".raft-steps [aria-current]")
        && let Some(list) = browser::query_element(".raft-steps")
    {
        let [inner, outer] = [&selected, &list].map(|it| it.get_bounding_client_rect());
        let offset = inner.x() + inner.width() / 2.0 - outer.x() - outer.width() / 2.0;
        list.scroll_by_with_x_and_y(offset, 0.0);
        if browser::focus_matches(".raft-steps *") {
            browser::focus(&selected.id());
        }
    }
}
