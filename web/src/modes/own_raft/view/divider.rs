//! The divider between the code and the rest, which is dragged or moved by keys. A double click
//! resets it.

use crate::widgets::stylesheet::Stylesheet;
use web_sys::Element;
use yew::{
    Callback, Html, KeyboardEvent, PointerEvent, Properties, TargetCast, component, html, use_state,
};

/// The position at first, in percent of the workspace's width.
const DEFAULT_PERCENT: f64 = 46.0;
const PERCENT_MIN: f64 = 30.0;
const PERCENT_MAX: f64 = 66.0;
/// The distance by which an arrow key moves the divider.
const STEP_PERCENT: f64 = 2.0;

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The stored position, if there is one.
    pub stored: Option<f64>,
    pub label: &'static str,
    /// Called with the position to store, when a move has ended.
    pub onmove: Callback<f64>,
}

/// Renders the divider, and sets the width of the code's column.
#[component]
pub fn Divider(Props { stored, label, onmove }: &Props) -> Html {
    // The position during a drag is kept in this component, so that nothing else is rendered.
    let dragged = use_state(|| None);
    let percent = within_limits(dragged.or(*stored).unwrap_or(DEFAULT_PERCENT));

    let onpointerdown = |event: PointerEvent| {
        // If the capture fails, dragging still works while the pointer stays over the divider.
        let _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
    };
    let onpointermove = {
        let dragged = dragged.clone();
        move |event: PointerEvent| {
            if event.buttons() & 1 == 1 {
                dragged.set(percent_at(&event));
            }
        }
    };
    let onlostpointercapture = {
        let onmove = onmove.clone();
        move |_| {
            onmove.emit(percent);
            dragged.set(None);
        }
    };
    let onkeydown = onmove.filter_reform(move |event: KeyboardEvent| {
        let moved = after_key(&event.key(), percent)?;
        event.prevent_default();
        Some(moved)
    });

    html! {
        <div class="raft-divider" data-testid="raft-divider" role="separator" tabindex="0" aria-orientation="vertical" aria-label={*label} title={*label}
            aria-valuenow={format!("{percent:.0}")} aria-valuemin={PERCENT_MIN.to_string()} aria-valuemax={PERCENT_MAX.to_string()}
            {onpointerdown} {onpointermove} {onlostpointercapture} onkeydown={move |event| { onkeydown.emit(event); }} ondblclick={onmove.reform(|_| DEFAULT_PERCENT)}>
            <Stylesheet text={format!(".raft {{ --divider: {percent:.2}%; }}")} />
        </div>
    }
}

fn percent_at(event: &PointerEvent) -> Option<f64> {
    let bounds = event.target_dyn_into::<Element>()?.parent_element()?.get_bounding_client_rect();
    Some((f64::from(event.client_x()) - bounds.left()) / bounds.width().max(1.0) * 100.0)
}

/// Returns the position after `key` is pressed, or `None` if that key does not move the divider.
fn after_key(key: &str, percent: f64) -> Option<f64> {
    match key {
        "ArrowLeft" => Some(within_limits(percent - STEP_PERCENT)),
        "ArrowRight" => Some(within_limits(percent + STEP_PERCENT)),
        "Home" => Some(PERCENT_MIN),
        "End" => Some(PERCENT_MAX),
        _ => None,
    }
}

fn within_limits(percent: f64) -> f64 {
    if percent.is_nan() { DEFAULT_PERCENT } else { percent.clamp(PERCENT_MIN, PERCENT_MAX) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_key_and_no_stored_number_moves_the_divider_beyond_its_limits() {
        assert_eq!(after_key("ArrowRight", 50.0), Some(52.0));
        assert_eq!(after_key("ArrowLeft", PERCENT_MIN), Some(PERCENT_MIN));
        assert_eq!(within_limits(f64::INFINITY), PERCENT_MAX);
        assert_eq!(within_limits(f64::NAN), DEFAULT_PERCENT);
    }
}
