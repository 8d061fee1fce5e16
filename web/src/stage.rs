//! The stage, which is the page's main area: the picture of the run and its caption.
//!
//! [`switchyard_view::pictures`] draws the pictures. The [`painter`] writes them into the
//! document, and [`picture`] turns clicks, strokes and keys on them into commands. The picture of
//! a [`system`] consists of several drawings, with controls between them.

pub mod caption;
mod accessibility;
mod card;
mod card_position;
pub mod focus;
pub mod gateway_controls;
mod hint;
mod hit_test;
mod keys;
pub mod painter;
pub mod picture;
mod roving_focus;
mod stroke;
pub mod system;
mod zoom_gesture;

use crate::boards::{batch, elastic, resilience};
use crate::state::Scene;
use caption::Caption;
use switchyard_api::program;
use switchyard_view::text::Text;
use yew::{Html, html};

/// Renders the stage. `scene` holds the current frame of the run and the UI state.
pub fn stage(scene: &Scene) -> Html {
    let metrics = &scene.frame.view.metrics;
    html! {
        <section class="stage" id="stage" data-testid="stage" aria-label={scene.translate(Text::Stage)} tabindex="-1">
            if scene.ui.shows_system(&scene.frame) { { system::picture(scene) } } else { { picture::picture(scene) } }
            { hint::row(scene) }
            if !program::is_small() && !scene.ui.shows_picture(&scene.frame) {
                { metrics.resilience.as_ref().map(|view| resilience::dashboard(scene, view)) }
                if metrics.elastic.is_some() { { elastic::dashboard(scene) } }
                if metrics.batch.is_some() { { batch::dashboard(scene) } }
            }
            <Caption ..scene.clone() />
        </section>
    }
}
