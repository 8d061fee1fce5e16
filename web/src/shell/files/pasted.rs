//! Opens a dump of a cluster that is pasted, as if its text were a dropped file.

use super::{HEAD_BYTES, as_cluster, file_vec};
use crate::browser;
use crate::shell::keyboard::is_meant_for_page;
use crate::state::{Command, Scene};
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use js_sys::Array;
use switchyard_api::cluster::is_dump;
use switchyard_view::text::Text;
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, DragEvent, Event, File, InputEvent};
use yew::{Html, component, html, use_effect_with, use_state};

/// The name that messages give to the pasted text.
const FILE_NAME: &str = "pasted.yaml";

/// Opens the dump or the files that are pasted outside any field. It renders nothing.
#[component]
pub fn PasteTarget(scene: &Scene) -> Html {
    let emit = scene.emit.clone();
    use_effect_with(scene.translate(Text::ClusterNoDump), move |&refusal| {
        let listener = browser::document().map(|document| {
            EventListener::new(&document, "paste", move |event| {
                if is_meant_for_page(event) {
                    let command = open_files(event).or_else(|| open_dump(event));
                    emit.emit(command.unwrap_or(Command::ShowToast(refusal)));
                }
            })
        });
        move || drop(listener)
    });
    Html::default()
}

/// Keeps a dump out of the editor beside it, whose draft would store it, and offers to open it.
#[component]
pub fn DumpOffer(scene: &Scene) -> Html {
    let offered = use_state(|| None);
    let offer = offered.setter();
    use_effect_with((), move |()| {
        let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
        let listen = |name| {
            let offer = offer.clone();
            let catch = move |event: &Event| {
                let Some(command) = open_dump(event) else { return };
                event.prevent_default();
                event.stop_propagation();
                offer.set(Some(command));
            };
            Some(EventListener::new_with_options(&*browser::document()?, name, options, catch))
        };
        // The keyboard of a phone pastes as if it typed.
        let listeners = ["paste", "drop", "beforeinput"].map(listen);
        move || drop(listeners)
    });

    html! {
        <div class="dump-offer" role="alert">
            if let Some(command) = &*offered {
                <p>{ scene.translate(Text::ClusterPastedInEditor) }</p>
                <button class="plain boxed" data-testid="open-pasted-dump" onclick={scene.command_callback(command.clone())}>
                    { scene.translate(Text::ClusterOpenPasted) }
                </button>
            }
        </div>
    }
}

/// Returns the command that opens the files that `event` pastes, if there are any.
fn open_files(event: &Event) -> Option<Command> {
    let files = file_vec(event.dyn_ref::<ClipboardEvent>()?.clipboard_data()?.files());
    (!files.is_empty()).then_some(Command::OpenFiles(files))
}

/// Returns the command that opens the text that `event` inserts, if that is a dump.
fn open_dump(event: &Event) -> Option<Command> {
    let text = inserted_text(event)?;
    if !is_dump(&text.as_bytes()[..text.len().min(HEAD_BYTES as usize)]) {
        return None;
    }
    let file = File::new_with_str_sequence(&Array::of1(&text.into()), FILE_NAME).ok()?;
    Some(as_cluster(vec![file]))
}

fn inserted_text(event: &Event) -> Option<String> {
    let data = if let Some(event) = event.dyn_ref::<ClipboardEvent>() {
        event.clipboard_data()
    } else if let Some(event) = event.dyn_ref::<DragEvent>() {
        event.data_transfer()
    } else {
        return event.dyn_ref::<InputEvent>()?.data();
    };
    data?.get_data("text/plain").ok()
}
