//! The hint about the gestures on the ring, which stays until one of them has been used.
//!
//! A wide picture draws the hint beside its ring. In a narrow window, the style sheet shows the
//! row of this module instead.

use crate::browser;
use crate::state::action::picture_offers;
use crate::state::{Scene, Ui};
use switchyard_api::subject::PictureKind;
use switchyard_view::frame::Frame;
use switchyard_view::text::Text;
use yew::{Html, html};

/// Returns whether the picture of `frame` offers all the gestures that the hint names.
pub(super) fn applies(frame: &Frame, ui: &Ui) -> bool {
    matches!(ui.picture_kind(frame), PictureKind::Cluster | PictureKind::Logs)
        && frame.view.control.len() > 1
        && ui.presentation.is_none()
        && ui.mode.turns.is_none()
        && ui.mode.story.is_none()
        && picture_offers(frame, ui, "partition")
}

/// Renders the row of the hint. The row outlasts its text, so that a click moves nothing.
pub(super) fn row(scene: &Scene) -> Html {
    let text =
        if browser::is_touch_device() { Text::GestureHintTap } else { Text::GestureHintClick };
    html! {
        if applies(&scene.frame, &scene.ui) {
            <p class="gesture-hint" data-testid="gesture-hint">if !scene.ui.picture.is_used { { scene.translate(text) } }</p>
        }
    }
}
