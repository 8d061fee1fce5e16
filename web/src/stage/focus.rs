//! Moves the keyboard focus to a part of the picture.

use super::hit_test::{self, GRID, WORKERS};
use crate::browser;
use gloo_timers::callback::Timeout;
use switchyard_view::pictures::ClickAction;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement};

/// Moves the focus to `part` of `picture`, even if another picture has the same part. If `picture`
/// lacks it, this works like [`focus_part_soon`].
pub(super) fn restore_focus(picture: &Element, part: Option<ClickAction>) {
    let found = part.and_then(|part| picture.query_selector(&hit_test::selector_of(part)).ok()?);
    match found {
        // SVG elements have the same `focus` method.
        Some(element) => drop(element.unchecked_into::<HtmlElement>().focus()),
        None => focus_part_soon(part),
    }
}

/// Moves the focus to `part` after the pending render, or to the nodes if the part is not drawn.
pub fn focus_part_soon(part: Option<ClickAction>) {
    let focus = move || {
        let is_worker = matches!(part, Some(ClickAction::Worker(_)));
        let [grid, workers] = [GRID, WORKERS].map(|selector| is_worker.then_some(selector));
        let selector = part.map(hit_test::selector_of);
        let nodes = Some("[data-member=nodes][tabindex='0']");
        // All lanes have the same parts.
        let in_lane = selector.as_ref().map(|part| format!("[data-lane][data-current] {part}"));
        let mut selectors =
            [in_lane.as_deref(), selector.as_deref(), grid, workers, nodes].into_iter().flatten();
        if let Some(found) = selectors.find(|selector| browser::query_element(selector).is_some()) {
            browser::focus_first(found);
        }
    };
    Timeout::new(0, focus).forget();
}
