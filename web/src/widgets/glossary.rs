//! Words of the page with their meaning in one line, which [`crate::shell::peek`] shows where they are touched, focused or pointed at.
//! A figure's line is its formula.

use crate::state::Scene;
use switchyard_picture::text::{Text, meaning};
use yew::{Html, html};

/// The word of `data-about` for the number of a term.
pub const TERM: &str = "term";

/// The word of a label, with its meaning if it has one.
pub fn term(scene: &Scene, label: Text) -> Html {
    let word = scene.translate(label);
    match meaning(scene.ui.lang, label) {
        Some(meaning) => {
            html! { <span class="term" role="note" tabindex="0" data-meaning={meaning} aria-description={meaning}>{ word }</span> }
        }
        None => html! { { word } },
    }
}
