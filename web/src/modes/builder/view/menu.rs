//! The menus that add a tier or a fault.

use super::controls::{Form, SelectOption};
use switchyard_view::text::Text;
use yew::{Html, html};

/// Renders a button that offers those of the `choices` that have an edit.
pub(super) fn edit_menu(form: Form, id: &str, title: Text, mut choices: Vec<SelectOption>) -> Html {
    let title = form.scene.translate(title);
    choices.retain(|(.., edit)| edit.is_some());
    choices.insert(0, ("", title, None));
    html! { <label class="builder-menu"><span class="unseen">{ title }</span>{ form.select(id, &choices) }</label> }
}
