//! The listeners that turn the browser's events into messages to the root component.

use super::{App, Msg, figure};
use crate::address::Address;
use crate::browser;
use crate::page::{Answer, Event};
use crate::shell::{host_messages, keyboard};
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::EventTarget;
use yew::Context;

/// Returns the listeners of a page at `address`.
pub(super) fn listeners(cx: &Context<App>, address: &Address) -> Vec<EventListener> {
    let (Some(window), Some(document)) = (browser::window(), browser::document()) else {
        return Vec::new();
    };
    let listen =
        |target: &EventTarget, name: &'static str, read: fn(&web_sys::Event) -> Option<Msg>| {
            let link = cx.link().clone();
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(target, name, options, move |event| {
                if let Some(msg) = read(event) {
                    link.send_message(msg);
                }
            })
        };

    let (frontend, link) = (cx.props().frontend, cx.link().clone());
    let mut listeners = vec![
        EventListener::new(&window, "hashchange", move |_| frontend.announce_address(&link)),
        listen(&document, "keydown", read_key),
        column_listener(cx, &window),
        listen(&document, "visibilitychange", |_| {
            Some(Msg::Event(Event::TabHidden(browser::document()?.hidden())))
        }),
        listen(&window, "storage", |_| Some(Msg::StorageChanged)),
        // A page that the browser has frozen, as for Back, misses the events of the storage.
        listen(&window, "pageshow", |_| Some(Msg::StorageChanged)),
        listen(&document, "resume", |_| Some(Msg::StorageChanged)),
        listen(&window, "beforeunload", |_| {
            browser::end_edit();
            Some(Msg::Event(Event::Leaving))
        }),
        listen(&window, "switchyard-reload", |_| Some(Msg::Event(Event::Reloading))),
        listen(&window, "switchyard-playground-failed", |_| Some(Answer::PlaygroundFailed.into())),
        listen(&window, "switchyard-playground-declined", |_| {
            Some(Answer::PlaygroundDeclined.into())
        }),
    ];
    if address.is_embedded() {
        listeners.push(listen(&window, "message", |event| {
            Some(Msg::Event(Event::FromHost(host_messages::read_request(event.dyn_ref()?)?)))
        }));
        listeners.push(listen(&window, "message", |event| {
            Some(Msg::Event(Event::StateFromHost(host_messages::read_state_reply(
                event.dyn_ref()?,
            )?)))
        }));
        listeners.extend(figure::playground_link_listeners(cx, &document));
        if address.parameter("slide").is_some() {
            listeners.push(keyboard::forward_slide_keys(&document));
        }
    }
    listeners
}

/// Reports when the window gains or loses its second column. Pictures watch their own size.
fn column_listener(cx: &Context<App>, window: &EventTarget) -> EventListener {
    let (link, mut had_two_columns) = (cx.link().clone(), browser::has_two_columns());
    EventListener::new(window, "resize", move |_| {
        if browser::has_two_columns() != had_two_columns {
            had_two_columns = !had_two_columns;
            link.send_message(Msg::Event(Event::Resized));
        }
    })
}

fn read_key(event: &web_sys::Event) -> Option<Msg> {
    let key = event.dyn_ref()?;
    let page_event = match keyboard::action_for(key).filter(|it| keyboard::allows_shortcut(it)) {
        Some(action) => Event::Shortcut(action),
        None => Event::Command(Box::new(keyboard::level_command(key)?)),
    };
    event.prevent_default();
    Some(Msg::Event(page_event))
}
