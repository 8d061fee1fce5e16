//! The figure with which the site opens: the overview of a cluster, with one sentence, Pause, and a
//! button for each of its halves.

use super::headline::leader_action;
use super::playback_bar::playback_button;
use crate::stage::picture::picture;
use crate::state::Scene;
use crate::state::action::input_command;
use crate::widgets::headline::styled_button;
use switchyard_view::pictures::{Picture, overview_burst};
use switchyard_view::text::Text;
use yew::{Html, html};

/// Renders the figure. Its styles are in `static/styles/overview.css`.
pub fn overview(scene: &Scene) -> Html {
    let Scene { frame, ui, .. } = scene;
    let caption = (Picture::OVERVIEW.caption)(frame, ui.lang);
    let burst = overview_burst(frame).and_then(|input| input_command(frame, ui.lang, input).ok());
    let burst = (scene.translate(Text::BalanceSendBurst).to_owned(), burst);

    html! {
        <section class="overview" id="stage" data-testid="stage" aria-label={scene.translate(Text::Stage)} tabindex="-1">
            <p class="overview-words" data-testid="narration"><strong>{ caption.text }</strong>{ " " }{ caption.detail }</p>
            <p class="overview-hint" data-testid="hint">if !ui.picture.is_used { { scene.translate(Text::OverviewHint) } }</p>
            { playback_button(scene, "play") }
            { picture(scene) }
            <div class="overview-actions">
                { styled_button(scene, "lead-do secondary", "lead-do", leader_action(scene)) }
                { styled_button(scene, "lead-do secondary", "send-burst", burst) }
            </div>
        </section>
    }
}
