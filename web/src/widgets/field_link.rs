//! A link to the manual's entry for a scenario field.

use crate::page_url;
use crate::state::Scene;
use switchyard_view::text::Text;
use yew::{Html, html};

/// Renders a link for a field `path` such as `nodes.0.cpu`, which the manual's page resolves. The
/// link opens in a new tab, so that edits are kept. `scene` is the page's shared state, which gives
/// the language.
pub fn field_link(scene: &Scene, path: &str, testid: &'static str) -> Html {
    let folder = scene.ui.lang.code();
    let href = [&page_url::site_root_url(), "manual/", folder, "/fields.html#at=", path].concat();
    let name = if path.is_empty() { scene.translate(Text::AllFields) } else { path };
    html! { <a class="field-link" {href} target="_blank" data-testid={testid}>{ scene.translate(Text::InManual) }{ name }</a> }
}
