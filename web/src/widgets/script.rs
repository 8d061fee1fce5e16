//! What stands for a script outside its editor: the button that leads there, and the notice of a run that it has stopped.

use super::icons::icon;
use crate::state::script::ScriptRequest;
use crate::state::{Command, Mode, Scene};
use switchyard::script::Role;
use switchyard_picture::script::{halt_sentence, role_texts};
use switchyard_picture::text::Text;
use yew::{Html, html};

/// The button that opens the editor for a role. Figures and exercises have none.
pub fn editor_button(scene: &Scene, role: Role, id: &str) -> Html {
    let is_written = scene.frame.session().scenario().policies.script(role).is_some();
    let label = scene.translate(if is_written { Text::ScriptEdit } else { Text::ScriptWrite });
    let name = format!("{label}: {}", scene.translate(role_texts(role)[0]));
    let is_open = scene.ui.editor.as_ref().is_some_and(|writing| writing.role == role);
    html! {
        if scene.ui.embed.is_none() && scene.ui.exercise.is_none() && !is_open {
            <button class="plain boxed write" data-testid={format!("{id}-{}", role.key())} title={name.clone()} aria-label={name}
                onclick={scene.on(Command::Script(ScriptRequest::Open(role)))}>{ icon("write") }<span class="word">{ label }</span></button>
        }
    }
}

/// The notice above a run that a script has stopped, unless the editor shows the line.
pub fn halt_notice(scene: &Scene) -> Html {
    let role = scene.frame.session().world().script_fault().map(|halt| halt.role);
    role.map(|role| notice(scene, role)).unwrap_or_default()
}

fn notice(scene: &Scene, role: Role) -> Html {
    let is_edited = matches!(Mode::of(&scene.frame, &scene.ui), Mode::Script(writing) if writing.role == role);
    if is_edited && scene.ui.presentation.is_none() {
        return html! {};
    }
    html! {
        <div class="broken-rule" role="alert" data-testid="halt">
            <p>{ halt_sentence(scene.ui.lang, &scene.frame.session()) }</p>
            if scene.ui.embed.is_none() && scene.ui.presentation.is_none() {
                <button class="link" onclick={scene.on(Command::Script(ScriptRequest::Open(role)))}>{ scene.translate(Text::ScriptEdit) }</button>
            }
        </div>
    }
}
