//! A database of `switchyard run --store` or `switchyard sweep`, opened as a sheet: its runs, and its sweeps with their charts.
//!
//! [`switchyard_database`] reads the file. Nothing of it is sent or stored.

mod chart;
mod runs;
mod dialog;

use crate::state::{Command, Dialog, Scene};
use switchyard_picture::text::Text;
use yew::{Html, html};

/// The most letters of a title, a name or a value that are shown.
const LETTERS_MAX: usize = 160;

/// The sheet.
pub fn database(scene: &Scene) -> Html {
    html! { <dialog::Listing ..scene.clone() /> }
}

/// A button that leads back to the database that was opened last.
pub fn reopen_button(scene: &Scene) -> Html {
    let Some(opened) = &scene.ui.database else { return html! {} };
    html! {
        <button class="plain boxed" data-testid="database-again" title={opened.name.clone()}
            onclick={scene.on(Command::ToggleDialog(Dialog::Database))}>{ scene.translate(Text::DatabaseAgain) }</button>
    }
}

/// The start of a text from the file.
pub(crate) fn truncate(text: &str) -> String {
    text.char_indices().nth(LETTERS_MAX).map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}
