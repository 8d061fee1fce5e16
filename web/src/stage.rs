//! The stage, which is the page's main area: the picture of the run and its caption.
//!
//! [`switchyard_view::pictures`] draws the pictures. The [`painter`] writes them into the
//! document, and [`picture`] turns clicks, strokes and keys on them into commands. The picture of
//! a [`system`] consists of several drawings, with controls between them.

pub mod caption;
pub mod accessibility;
pub mod balance_controls;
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

use crate::state::Scene;
use caption::Caption;
use switchyard_view::text::Text;
use yew::{Html, html};

/// Renders the stage. `scene` holds the current frame of the run and the UI state.
pub fn stage(scene: &Scene) -> Html {
    html! {
        <section class="stage" id="stage" data-testid="stage" aria-label={scene.translate(Text::Stage)} tabindex="-1">
            { scene.extras.stage_controls(scene) }
            { scene.extras.system_picture(scene).unwrap_or_else(|| picture::picture(scene)) }
            { hint::row(scene) }
            { scene.extras.dashboards(scene) }
            <Caption ..scene.clone() />
        </section>
    }
}
