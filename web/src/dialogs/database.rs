//! The dialog for a database written by `switchyard run --store` or `switchyard sweep`. It lists
//! the simulation runs, and the parameter sweeps with their charts.
//!
//! [`switchyard_database`] reads the file. Its contents are neither uploaded nor stored.

mod chart;
mod runs;
mod dialog;

use crate::state::{Command, Dialog, Scene};
use switchyard_view::text::Text;
use yew::{Html, html};

/// Maximum number of characters shown of a title, a name or a value.
const CHARS_MAX: usize = 160;

/// Renders the database dialog from `scene`, the page's shared render state.
pub fn database_dialog(scene: &Scene) -> Html {
    html! { <dialog::DatabaseDialog ..scene.clone() /> }
}

/// Renders a button that reopens the most recently opened database.
pub fn reopen_button(scene: &Scene) -> Html {
    let Some(opened) = &scene.ui.database else { return html! {} };
    html! {
        <button class="plain boxed" data-testid="database-again" title={opened.name.clone()}
            onclick={scene.command_callback(Command::ToggleDialog(Dialog::Database))}>{ scene.translate(Text::BackToDatabase) }</button>
    }
}

/// Truncates `text` to `CHARS_MAX` characters, adding an ellipsis if it was longer.
pub(crate) fn truncate(text: &str) -> String {
    text.char_indices()
        .nth(CHARS_MAX)
        .map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}
