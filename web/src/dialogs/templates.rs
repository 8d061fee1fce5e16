//! The dialog for choosing the template of a new system in the builder, the visual editor of
//! scenarios.

use crate::state::builder::BuildRequest;
use crate::state::{Command, Scene};
use crate::widgets::dialog::Modal;
use switchyard_picture::builder::TEMPLATES;
use switchyard_picture::text::Text;
use yew::{Html, html};

/// Renders the template dialog.
pub fn templates_dialog(scene: &Scene) -> Html {
    let choice = |index: Option<usize>, key: &str, title: Text, hint: Text| {
        html! {
            <li><button data-testid={format!("template-{key}")} onclick={scene.command_callback(Command::Build(BuildRequest::Open(index)))}>
                <b>{ scene.translate(title) }</b><span class="soft">{ scene.translate(hint) }</span>
            </button></li>
        }
    };
    html! {
        <Modal scene={scene.clone()} title={Text::BuildTitle} name="templates">
            <ul class="templates">
                { for TEMPLATES.iter().enumerate().map(|(index, template)| choice(Some(index), template.key, template.title, template.hint)) }
                if scene.ui.exercise.is_none() { { choice(None, "this", Text::BuildCurrentScenario, Text::BuildCurrentScenarioHint) } }
            </ul>
        </Modal>
    }
}
