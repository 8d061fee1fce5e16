//! The panel of resilience: its board, with the tables of the clients below.

use crate::boards::resilience::{clients, parts, styles};
use crate::state::Scene;
use switchyard_picture::text::Text;
use yew::{Html, html};

/// The panel.
pub fn panel(scene: &Scene) -> Html {
    let view = scene.frame.view.metrics.resilience.as_deref();
    html! {
        <div class="resilience" data-testid="resilience" role="group" aria-label={scene.translate(Text::Resilience)} tabindex="0">
            { styles() }
            if let Some(view) = view {
                { parts(scene, view) }
                { view.clients.as_ref().map(|figures| clients::tables(scene, figures)) }
            } else {
                <p class="soft">{ scene.translate(Text::ResilienceNone) }</p>
            }
        </div>
    }
}
