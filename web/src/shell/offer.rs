//! An offer: a notice with one action. It neither blocks the page nor moves any part of it.

use crate::state::offer::{Offer, SaveCommand, Takeover};
use crate::state::{Command, Scene};
use crate::widgets::icons::icon;
use switchyard_api::scenario::Input;
use switchyard_view::text::Text;
use switchyard_view::wording::headline::describe_pending_faults;
use yew::{Html, html};

/// Renders the notice bar from `scene`, the page's shared render state, or nothing if there is no
/// offer.
pub fn offer_bar(scene: &Scene) -> Html {
    match &scene.ui.offer {
        Some(offer) => stored_offer(scene, offer),
        None => takeover_offer(scene).unwrap_or_default(),
    }
}

/// A button of an offer.
struct Answer {
    label: Text,
    test_id: &'static str,
    command: Command,
}

/// Offers to restore the autosaved run of a closed tab, to save the current run as a file, or to
/// switch to another version of a student's work.
fn stored_offer(scene: &Scene, offer: &Offer) -> Html {
    let saving = |request| [request, SaveCommand::Decline].map(Command::Saved);
    let (label, [accept, decline]) = match offer {
        Offer::Continue(run) => (Text::Continue, saving(SaveCommand::Fetch(run.clone()))),
        Offer::File(_) => (Text::SaveFile, saving(SaveCommand::SaveAsFile)),
        Offer::Work(_) => (Text::OtherWorkTake, [true, false].map(Command::OtherWork)),
    };
    let answers = [
        Answer { label, test_id: "take-offer", command: accept },
        Answer { label: Text::Decline, test_id: "decline-offer", command: decline },
    ];
    bar(scene, "offer", offer.sentence(scene.ui.lang), answers)
}

/// Names the script's pending faults once the user has acted, and offers to cancel them. The faults
/// of an exercise, a comparison or a built system are its point, so they stay.
fn takeover_offer(scene: &Scene) -> Option<Html> {
    let Scene { ui, frame, .. } = scene;
    let is_free_play =
        ui.mode.is_plain_run() && ui.exercise.is_none() && ui.overlay(frame).is_none();
    if ui.takeover != Takeover::Offered || !is_free_play || frame.last_input().is_none() {
        return None;
    }
    let cancel = Command::ApplyInput(Input::CancelFaults);
    let answers = [
        Answer { label: Text::PendingCancel, test_id: "cancel-script", command: cancel },
        Answer { label: Text::PendingKeep, test_id: "keep-script", command: Command::KeepScript },
    ];
    Some(bar(scene, "takeover", describe_pending_faults(frame, ui.lang)?, answers))
}

fn bar(
    scene: &Scene,
    kind: &'static str,
    sentence: String,
    [accept, decline]: [Answer; 2],
) -> Html {
    html! {
        <div class="offer" data-kind={kind} role="status" data-testid={kind}>
            <p>{ sentence }</p>
            <button class="plain main" data-testid={accept.test_id} onclick={scene.command_callback(accept.command)}>{ scene.translate(accept.label) }</button>
            <button class="plain square" data-testid={decline.test_id} title={scene.translate(decline.label)} aria-label={scene.translate(decline.label)}
                onclick={scene.command_callback(decline.command)}>{ icon("close") }</button>
        </div>
    }
}
