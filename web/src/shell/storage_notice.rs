//! The bar over the page that says that the browser does not save the user's work.

use crate::state::{Command, Scene};
use crate::widgets::icons::icon;
use switchyard_view::text::Text;
use yew::{Html, html};

/// Renders the bar, if it is due. It makes room for itself, and so covers no control.
pub fn storage_notice(scene: &Scene) -> Html {
    let label = scene.translate(Text::Dismiss);
    html! {
        if scene.ui.shows_storage_notice() {
            <div class="broken-rule unsaved" role="alert" data-testid="unsaved">
                <p>{ scene.translate(Text::WorkNotSaved) }</p>
                <button class="plain square" data-testid="dismiss-unsaved" title={label} aria-label={label}
                    onclick={scene.command_callback(Command::DismissStorageNotice)}>{ icon("close") }</button>
            </div>
        }
    }
}
