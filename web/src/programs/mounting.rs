//! The steps that both programs take to start in the document.

use crate::{browser, panic_report};
use web_sys::Element;

/// The property of the window that holds the function by which a running program hands over. The
/// function returns an array of the state as JSON, followed by its files.
pub(super) const HAND_OVER_FUNCTION: &str = "switchyardHandOver";

/// Installs the report of panics. Returns `false` if the browser is too old to go on.
pub(super) fn prepare() -> bool {
    yew::set_custom_panic_hook(Box::new(panic_report::show));
    // `boot.js` sets this attribute.
    !browser::root_element().is_some_and(|root| root.has_attribute("data-old"))
}

/// Returns the element that holds the page.
pub(super) fn mount_point() -> Option<Element> {
    browser::document()?.get_element_by_id("playground")
}
