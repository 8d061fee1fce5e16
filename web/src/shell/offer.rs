//! An offer: a notice with one action at the foot of the page. It covers nothing and does not
//! block.

use crate::state::offer::{Offer, SaveCommand};
use crate::state::{Command, Scene};
use crate::widgets::icons::icon;
use switchyard_picture::text::Text;
use yew::{Html, html};

/// Renders the notice bar from `scene`, the page's shared render state, or nothing if there is no
/// offer.
pub fn offer_bar(scene: &Scene) -> Html {
    scene.ui.offer.as_ref().map(|offer| bar(scene, offer)).unwrap_or_default()
}

fn bar(scene: &Scene, offer: &Offer) -> Html {
    // The offer is to restore the autosaved run of a closed tab, or to save the current run as a
    // file.
    let (request, label) = match offer {
        Offer::Continue(saved_run) => (SaveCommand::Fetch(saved_run.clone()), Text::Continue),
        Offer::File(_) => (SaveCommand::SaveAsFile, Text::SaveFile),
    };
    html! {
        <div class="offer" role="status" data-testid="offer">
            <p>{ offer.sentence(scene.ui.lang) }</p>
            <button class="plain main" data-testid="take-offer" onclick={scene.command_callback(Command::Saved(request))}>{ scene.translate(label) }</button>
            <button class="plain square" data-testid="decline-offer" title={scene.translate(Text::Decline)} aria-label={scene.translate(Text::Decline)}
                onclick={scene.command_callback(Command::Saved(SaveCommand::Decline))}>{ icon("close") }</button>
        </div>
    }
}
