//! The measured width of an element.

use crate::browser::ResizeWatcher;
use web_sys::Element;
use yew::{NodeRef, hook, use_effect_with, use_node_ref, use_state_eq};

/// Returns a reference to attach to an element, and that element's width in CSS pixels, which is at
/// least 1. The width is read only after a resize, because reading it forces a layout.
#[hook]
pub fn use_width() -> (NodeRef, f64) {
    let node = use_node_ref();
    let width = use_state_eq(|| 0);
    use_effect_with((node.clone(), width.setter()), |(node, width)| {
        let width = width.clone();
        let watcher = node.cast::<Element>().and_then(|element| {
            ResizeWatcher::new(&element.clone(), move || width.set(element.client_width()))
        });
        move || drop(watcher)
    });
    (node, f64::from(*width).max(1.0))
}
