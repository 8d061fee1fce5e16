//! From a pressed key to a verb of the table.
//!
//! Keys belong to the control that has the focus first: a letter typed into a filter is never lost, and the arrows of a
//! slider move the slider.

use super::host_messages;
use crate::browser;
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use switchyard_picture::actions::{ACTIONS, Action, action};
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, KeyboardEvent};

/// The verb that this key press asks for.
pub fn action_for(event: &KeyboardEvent) -> Option<&'static Action> {
    if event.alt_key() || event.default_prevented() {
        return None;
    }
    let key = event.key();
    if event.ctrl_key() || event.meta_key() {
        // A text field undoes its own.
        let name = format!("Ctrl+{}{}", if event.shift_key() { "Shift+" } else { "" }, key.to_ascii_lowercase());
        let wanted = ACTIONS.iter().find(|action| action.keys.contains(&name.as_str()));
        return wanted.filter(|action| {
            (matches!(action.key, "palette" | "save") || !is_key_consumed(event, &key)) && !in_dialog(event)
        });
    }
    if key != "Escape" && (is_key_consumed(event, &key) || (in_dialog(event) && key != "?")) {
        return None;
    }
    let name = key_name(&key, event.shift_key());
    if let Some(remote) = remote(&name) {
        return browser::is_presenting().then(|| action(remote)).flatten();
    }
    ACTIONS.iter().find(|action| action.keys.contains(&name.as_str()))
}

/// Hands the keys that turn slides to the page around a figure, before any control sees them. Arrows stay with a control that
/// has a use for them.
pub fn forward_slide_keys(document: &Document) -> EventListener {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(document, "keydown", options, |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
        let key = key_name(&event.key(), event.shift_key());
        let is_arrow = matches!(&*key, "ArrowLeft" | "ArrowRight") && !event.alt_key();
        if matches!(&*key, "PageUp" | "PageDown") || is_arrow && !is_key_consumed(event, &key) {
            event.prevent_default();
            event.stop_propagation();
            host_messages::post(&[("event", "key".into()), ("key", key.into())]);
        }
    })
}

/// What the keys of a presenter's remote do while the run is presented. Elsewhere they scroll.
fn remote(name: &str) -> Option<&'static str> {
    match name {
        "PageDown" => Some("cue-on"),
        "PageUp" => Some("cue-back"),
        // Remotes have a key that blackens the screen, and send one of these.
        "." | "b" if browser::is_presenting() => Some("blank"),
        _ => None,
    }
}

/// The key as the table spells it: `Shift+` only where shift does not already make another character.
pub fn key_name(key: &str, shift: bool) -> String {
    if key.chars().count() == 1 {
        return key.to_ascii_lowercase();
    }
    if shift { format!("Shift+{key}") } else { key.to_owned() }
}

/// True when something lies over the page and has the focus: what is below must not move.
fn in_dialog(event: &KeyboardEvent) -> bool {
    let focused = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    focused.is_some_and(|focused| focused.closest("dialog").is_ok_and(|dialog| dialog.is_some()))
}

/// True when the focused control has its own use for the key.
fn is_key_consumed(event: &KeyboardEvent, key: &str) -> bool {
    let Some(focused) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else { return false };
    match focused.tag_name().as_str() {
        "TEXTAREA" | "SELECT" => true,
        "INPUT" => match focused.get_attribute("type").as_deref() {
            Some("range") => key.starts_with("Arrow") || key == "Home" || key == "End",
            Some("radio") => key.starts_with("Arrow") || key == " ",
            Some("checkbox") => key == " ",
            _ => true,
        },
        "BUTTON" | "SUMMARY" | "A" => key == " " || key == "Enter",
        _ => {
            let role = focused.get_attribute("role");
            let moves = key.starts_with("Arrow") || key == "Home" || key == "End" || key.starts_with("Page");
            match role.as_deref() {
                Some("button") => key == " " || key == "Enter",
                Some("slider" | "tab" | "listbox" | "option") => moves,
                _ => false,
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_picture::actions::key_label;

    #[test]
    fn keys_are_spelled_as_in_the_table() {
        assert_eq!(key_name("ArrowLeft", true), "Shift+ArrowLeft");
        assert_eq!(key_name("?", true), "?");
        assert_eq!(key_name("C", true), "c");
        assert_eq!(key_label(" "), "␣");
        assert_eq!([key_label("Ctrl+k"), key_label("Ctrl+Shift+z")], ["Ctrl K", "Ctrl ⇧ Z"]);
        assert_eq!(key_label("Shift+ArrowRight"), "⇧ →");
    }
}
