//! Glossary terms with one-line definitions, which [`crate::shell::tooltip`] shows on tap, focus or
//! hover. A metric's definition is its formula.

use crate::state::Scene;
use switchyard_view::text::{Text, glossary_definition};
use yew::{Html, html};

/// Renders `label` in the language of `scene` (the page's state), with its glossary definition as a
/// tooltip if it has one.
pub fn glossary_term(scene: &Scene, label: Text) -> Html {
    let word = scene.translate(label);
    match glossary_definition(scene.ui.lang, label) {
        Some(meaning) => {
            html! { <span class="term" role="note" tabindex="0" data-meaning={meaning} aria-description={meaning}>{ word }</span> }
        }
        None => html! { { word } },
    }
}
