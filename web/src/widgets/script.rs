//! Controls for user-written policy scripts, outside their editor: the button that opens it, and
//! the notice shown when a script halts the run.

use super::icons::icon;
use crate::state::{Command, Scene};
use switchyard_api::script::Role;
use switchyard_view::effective;
use switchyard_view::script::{describe_script_halt, role_texts};
use switchyard_view::text::Text;
use yew::{Html, html};

/// Renders the button that opens the editor for `role`, the kind of decision that the script makes.
/// Renders nothing in embedded figures and exercises, or while that editor is open.
pub fn editor_button(scene: &Scene, role: Role, id: &str) -> Html {
    let has_script = effective::script(scene.frame.session().model(), role).is_some();
    let label = scene.translate(if has_script { Text::ScriptEdit } else { Text::ScriptWrite });
    let name = format!("{label}: {}", scene.translate(role_texts(role)[0]));
    let is_open = scene.ui.mode.edited_role == Some(role);
    html! {
        if scene.ui.embed.is_none() && scene.ui.exercise.is_none() && !is_open {
            <button class="plain boxed write" data-testid={format!("{id}-{}", role.key())} title={name.clone()} aria-label={name}
                onclick={scene.command_callback(Command::OpenScript(role))}>{ icon("write") }<span class="word">{ label }</span></button>
        }
    }
}

/// Renders a notice if a script has halted the run, unless the editor already shows the failing
/// line.
pub fn halt_notice(scene: &Scene) -> Html {
    let role = scene.frame.session().world().script_fault().map(|halt| halt.role);
    role.map(|role| notice(scene, role)).unwrap_or_default()
}

fn notice(scene: &Scene, role: Role) -> Html {
    let is_edited = scene.ui.overlay(&scene.frame).is_none()
        && scene.ui.mode.edited_role == Some(role)
        && !scene.ui.mode.hides_run;
    if is_edited && scene.ui.presentation.is_none() {
        return html! {};
    }
    html! {
        <div class="broken-rule" role="alert" data-testid="halt">
            <p>{ describe_script_halt(scene.ui.lang, &scene.frame.session()) }</p>
            if scene.ui.embed.is_none() && scene.ui.presentation.is_none() {
                <button class="link" onclick={scene.command_callback(Command::OpenScript(role))}>{ scene.translate(Text::ScriptEdit) }</button>
            }
        </div>
    }
}
