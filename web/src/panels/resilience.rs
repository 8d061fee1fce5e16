//! The resilience panel: the resilience dashboard, followed by tables of client metrics.

use crate::boards::resilience::{clients, dashboard_content, styles};
use crate::state::Scene;
use switchyard_view::text::Text;
use yew::{Html, html};

/// Renders the resilience panel. `scene` holds the current frame of the run and the UI state.
pub fn panel(scene: &Scene) -> Html {
    let view = scene.frame.view.metrics.resilience.as_deref();
    html! {
        <div class="resilience" data-testid="resilience" role="group" aria-label={scene.translate(Text::Resilience)} tabindex="0">
            { styles() }
            if let Some(view) = view {
                { dashboard_content(scene, view) }
                { view.clients.as_ref().map(|metrics| clients::tier_and_client_tables(scene, metrics)) }
            } else {
                <p class="soft">{ scene.translate(Text::ResilienceNone) }</p>
            }
        </div>
    }
}
