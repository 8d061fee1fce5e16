//! The menu: everything that can be done with the page and has no button of its own, with its keys.

use crate::state::action::ActionContext;
use crate::state::{Command, Dialog, Layout, Scene};
use crate::widgets::dialog::Modal;
use crate::widgets::headline::related;
use crate::widgets::icons::icon;
use switchyard_picture::actions::{self, key_label};
use switchyard_picture::text::Text;
use yew::{Callback, Html, html};

/// The verbs of the menu in groups, by their keys in the table of actions, with the names that tests know.
const GROUPS: [&[(&str, &str)]; 4] = [
    &[
        ("new", "menu-new"),
        ("build", "open-builder"),
        ("jobs", "jobs"),
        ("write", "write"),
        ("cluster", "open-cluster"),
        ("race", "open-race"),
        ("protocols", "open-protocols"),
        ("edit", "edit"),
        ("open", "browse"),
        ("saved", "saved"),
    ],
    &[("present", "present"), ("share", "menu-share"), ("export", "export"), ("embed", "embed"), ("make", "make")],
    &[("undo", "undo"), ("redo", "redo"), ("palette", "open-palette"), ("help", "help")],
    &[("language", "language")],
];

/// The menu.
pub fn menu(scene: &Scene) -> Html {
    let ui = &scene.ui;
    let theme = scene.fill(Text::Theme, &[scene.translate(ui.theme.label())]);
    let eased = Layout { auto_slowdown: !ui.layout.auto_slowdown, ..ui.layout };
    let cluster_first = Layout { cluster_first: !ui.layout.cluster_first, ..ui.layout };
    let shows_details = Layout { shows_details: !ui.layout.shows_details, ..ui.layout };
    let look = if ui.layout.shows_details { Text::LessClose } else { Text::LookCloser };
    html! {
        <Modal scene={scene.clone()} title={Text::Menu} name="menu-sheet">
            { related(scene) }
            { for GROUPS.iter().map(|group| html! { <ul class="menu">{ for group.iter().map(|(key, name)| entry(scene, key, name)) }</ul> }) }
            <ul class="menu">
                <li><button class="plain" data-testid="menu-closer" onclick={close_and_send(scene, Command::SetLayout(shows_details))}>
                    { icon(if ui.layout.shows_details { "down" } else { "up" }) }<span>{ scene.translate(look) }</span></button></li>
                <li><button class="plain" data-testid="theme" onclick={close_and_send(scene, Command::SetTheme(ui.theme.next()))}>
                    { icon("theme") }<span>{ theme }</span></button></li>
                <li><button class="plain" data-testid="ease" aria-pressed={ui.layout.auto_slowdown.to_string()} onclick={close_and_send(scene, Command::SetLayout(eased))}>
                    { icon("slower") }<span>{ scene.translate(Text::SlowElections) }</span>{ if ui.layout.auto_slowdown { "✓" } else { "" } }</button></li>
                <li><button class="plain" data-testid="cluster-first" aria-pressed={ui.layout.cluster_first.to_string()} onclick={close_and_send(scene, Command::SetLayout(cluster_first))}>
                    { icon("protocols") }<span>{ scene.translate(Text::AlwaysCluster) }</span>{ if ui.layout.cluster_first { "✓" } else { "" } }</button></li>
            </ul>
        </Modal>
    }
}

/// Closes the menu and gives the command. Other commands leave the menu open: timers and the browser's storage give some.
fn close_and_send(scene: &Scene, command: Command) -> Callback<yew::MouseEvent> {
    let emit = scene.emit.clone();
    Callback::from(move |_| {
        emit.emit(Command::CloseDialog);
        emit.emit(command.clone());
    })
}

fn entry(scene: &Scene, key: &'static str, name: &'static str) -> Html {
    let Some(action) = actions::action(key) else { return html! {} };
    let rule = ActionContext::of(&scene.frame, &scene.ui).command(action);
    let title = rule.as_ref().err().cloned();
    let disabled = rule.is_err();
    let onclick = rule.map_or_else(|_| Callback::noop(), |command| close_and_send(scene, command));
    let lang = (key == "language").then(|| scene.ui.lang.other().tag());
    let label = if key == "language" { Text::OtherLanguage } else { action.label };
    html! {
        <li key={key}>
            <button class="plain" data-testid={name} {lang} {title} aria-disabled={disabled.to_string()} {onclick}>
                { icon(key) }<span>{ scene.translate(label) }</span>
                if let Some(key) = action.keys.first() { <kbd>{ key_label(key) }</kbd> }
            </button>
        </li>
    }
}

/// The button that opens it.
pub fn menu_button(scene: &Scene) -> Html {
    html! {
        <button class="plain menu-open" data-testid="menu" aria-haspopup="dialog" aria-label={scene.translate(Text::Menu)}
            onclick={scene.on(Command::ToggleDialog(Dialog::Menu))}>
            { icon("menu") }<span class="word">{ scene.translate(Text::Menu) }</span>
        </button>
    }
}
