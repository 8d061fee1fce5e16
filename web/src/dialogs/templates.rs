//! The dialog for choosing the template of a new system in the builder, the visual editor of
//! scenarios. The dialog also leads to the design briefs and to a Kubernetes cluster.

use super::menu::close_and_send;
use crate::page_url;
use crate::state::cluster::{ClusterDump, DumpSource};
use crate::state::{Command, Scene};
use crate::widgets::dialog::Modal;
use std::sync::LazyLock;
use switchyard_api::exercise::{BRIEFS, ExerciseFile, LocalisedText};
use switchyard_view::builder::TEMPLATES;
use switchyard_view::text::Text;
use yew::{Html, html};

/// The titles of the built-in briefs, which are read once because the dialog follows a playing run.
static BRIEF_TITLES: LazyLock<Vec<LocalisedText>> = LazyLock::new(|| {
    BRIEFS.iter().map(|(_, text)| ExerciseFile::parse(text).unwrap_or_default().title).collect()
});

/// Renders the template dialog.
pub fn templates_dialog(scene: &Scene) -> Html {
    let choice = |index: Option<usize>, key: &str, title: Text, hint: Text| {
        html! {
            <li><button data-testid={format!("template-{key}")} onclick={scene.command_callback(Command::OpenBuilder(index))}>
                <b>{ scene.translate(title) }</b><span class="soft">{ scene.translate(hint) }</span>
            </button></li>
        }
    };
    let briefs = BRIEFS.iter().zip(&*BRIEF_TITLES).map(|((key, _), title)| {
        html! { <li><a href={page_url::current().exercise_url(key, None)} data-testid={*key}>{ title.translate(scene.ui.lang.tag()) }</a></li> }
    });
    html! {
        <Modal scene={scene.clone()} title={Text::BuildTitle} name="templates">
            <ul class="templates">
                { for TEMPLATES.iter().enumerate().map(|(index, template)| choice(Some(index), template.key, template.title, template.hint)) }
                if scene.ui.exercise.is_none() { { choice(None, "this", Text::BuildCurrentScenario, Text::BuildCurrentScenarioHint) } }
                <li><button data-testid="open-cluster" onclick={close_and_send(scene, Command::Cluster(ClusterDump::new(DumpSource::Example)))}>
                    <b>{ scene.translate(Text::ClusterTitle) }</b><span class="soft">{ scene.translate(Text::BuildClusterHint) }</span>
                </button></li>
            </ul>
            <div class="brief-list"><h3>{ scene.translate(Text::BriefList) }</h3><ol>{ for briefs }</ol></div>
        </Modal>
    }
}
