//! The help dialog: the scenario's lesson and reference page, an introduction to the playground, and
//! every action with its keyboard shortcuts.

use crate::state::Scene;
use crate::widgets::dialog::Modal;
use crate::widgets::headline::related_links;
use switchyard_view::actions::{ACTIONS, ActionGroup, shortcut_label};
use switchyard_view::text::Text;
use yew::{Html, html};

/// Renders the help dialog from `scene`, the page's state.
pub fn help_dialog(scene: &Scene) -> Html {
    let group = |group: ActionGroup, title: Text| {
        let listed = ACTIONS.iter().filter(|action| action.group == group);
        html! {
            <section>
                <h3>{ scene.translate(title) }</h3>
                <dl class="keys">
                    { for listed.map(|action| html! {
                        <div key={action.key}>
                            <dt>{ scene.translate(action.label) }</dt>
                            <dd>{ for action.shortcuts.iter().map(|key| html! { <kbd>{ shortcut_label(key) }</kbd> }) }</dd>
                        </div>
                    }) }
                </dl>
            </section>
        }
    };

    html! {
        <Modal scene={scene.clone()} title={Text::HelpTitle} name="help-sheet">
            { related_links(scene) }
            <p>{ scene.translate(Text::HelpIntro) }</p>
            <p>{ scene.translate(Text::HelpKeys) }</p>
            <p><a href="../learn/">{ scene.translate(Text::Lessons) }</a>{ ": " }{ scene.translate(Text::LessonsHint) }</p>
            <div class="columns">
                { group(ActionGroup::Time, Text::GroupTime) }
                { group(ActionGroup::Node, Text::GroupNodes) }
                { group(ActionGroup::Page, Text::GroupPage) }
            </div>
        </Modal>
    }
}
