//! The menu: the site's places, the page's actions with their shortcuts, and the display settings.

use crate::state::action::ActionContext;
use crate::state::{Command, Dialog, Layout, Scene};
use crate::widgets::dialog::Modal;
use crate::widgets::headline::related_links;
use crate::widgets::icons::icon;
use crate::widgets::speed::speed_slider;
use switchyard_browser::header_html;
use switchyard_navigation::header;
use switchyard_view::actions::{self, shortcut_label};
use switchyard_view::text::Text;
use yew::{Callback, Html, html};

/// The menu's entries in groups. Each entry is a key in the table of actions and a test ID.
const GROUPS: [&[(&str, &str)]; 5] = [
    &[("story", "menu-story"), ("record", "record")],
    &[
        ("new", "new"),
        ("build", "open-builder"),
        ("jobs", "jobs"),
        ("write", "write"),
        ("own-raft", "menu-own-raft"),
        ("cluster", "open-cluster"),
        ("race", "open-race"),
        ("protocols", "open-protocols"),
        ("edit", "edit"),
        ("open", "browse"),
        ("saved", "saved"),
    ],
    &[("present", "present"), ("export", "export"), ("embed", "embed"), ("make", "make")],
    PLAYBACK_GROUP,
    &[("palette", "open-palette"), ("help", "help"), ("language", "language")],
];

/// The entries that move through the run and its branches.
const PLAYBACK_GROUP: &[(&str, &str)] = &[
    ("start", "start"),
    ("end", "end"),
    ("undo", "undo"),
    ("redo", "redo"),
    ("branch-list", "menu-branches"),
    ("stops", "open-stops"),
];

/// Renders the menu. That of an embedded figure has only the playback controls.
pub fn menu_dialog(scene: &Scene) -> Html {
    if scene.ui.embed.is_some() {
        return playback_menu_dialog(scene);
    }
    dialog(scene, playground_menu(scene))
}

/// Renders a menu that has only the playback controls.
pub fn playback_menu_dialog(scene: &Scene) -> Html {
    dialog(
        scene,
        html! { <>{ speed_slider(scene, "menu-speed") }{ group(scene, PLAYBACK_GROUP) }</> },
    )
}

fn dialog(scene: &Scene, contents: Html) -> Html {
    html! { <Modal scene={scene.clone()} title={Text::Menu} name="menu-sheet">{ contents }</Modal> }
}

fn playground_menu(scene: &Scene) -> Html {
    let ui = &scene.ui;
    let theme = scene.translate_with(Text::Theme, &[scene.translate(ui.theme.label())]);
    // Each of these is the current layout with one display setting toggled.
    let auto_slowdown = Layout { auto_slowdown: !ui.layout.auto_slowdown, ..ui.layout };
    let cluster_first =
        Layout { prefers_cluster_view: !ui.layout.prefers_cluster_view, ..ui.layout };
    let shows_details = ui.shows_details();
    let details_label = if shows_details { Text::LessDetail } else { Text::MoreDetail };

    html! {
        <div class="menu-columns">
            // A phone has these controls only here, so they come first.
            <ul class="menu">
                if !ui.mode.hides_run && ui.mode.turns.is_none() { <li>{ speed_slider(scene, "menu-speed") }</li> }
                <li><button class="plain" data-testid="menu-closer" onclick={close_and_send(scene, Command::ShowDetails(!shows_details))}>
                    { icon(if shows_details { "down" } else { "up" }) }<span>{ scene.translate(details_label) }</span></button></li>
                { entry(scene, "share", "menu-share") }
            </ul>
            <div class="menu-places">{ header_html(header::site_map("../", ui.lang)) }{ related_links(scene) }</div>
            { for GROUPS.iter().map(|entries| group(scene, entries)) }
            <ul class="menu">
                <li><button class="plain" data-testid="theme" onclick={close_and_send(scene, Command::SetTheme(ui.theme.next()))}>
                    { icon("theme") }<span>{ theme }</span></button></li>
                <li><button class="plain" data-testid="ease" aria-pressed={ui.layout.auto_slowdown.to_string()} onclick={close_and_send(scene, Command::SetLayout(auto_slowdown))}>
                    { icon("slower") }<span>{ scene.translate(Text::SlowDownForElections) }</span>{ if ui.layout.auto_slowdown { "✓" } else { "" } }</button></li>
                <li><button class="plain" data-testid="cluster-first" aria-pressed={ui.layout.prefers_cluster_view.to_string()} onclick={close_and_send(scene, Command::SetLayout(cluster_first))}>
                    { icon("protocols") }<span>{ scene.translate(Text::StartWithWholeCluster) }</span>{ if ui.layout.prefers_cluster_view { "✓" } else { "" } }</button></li>
            </ul>
        </div>
    }
}

/// Returns a callback that closes the dialog and sends `command`. Commands do not close it by
/// themselves, because timers and browser storage also send them.
pub(super) fn close_and_send(scene: &Scene, command: Command) -> Callback<yew::MouseEvent> {
    let emit = scene.emit.clone();
    Callback::from(move |_| {
        emit.emit(Command::CloseDialog);
        emit.emit(command.clone());
    })
}

fn group(scene: &Scene, entries: &[(&'static str, &'static str)]) -> Html {
    html! { <ul class="menu">{ for entries.iter().map(|(key, test_id)| entry(scene, key, test_id)) }</ul> }
}

fn entry(scene: &Scene, key: &'static str, test_id: &'static str) -> Html {
    let Some(action) = actions::find_action(key) else { return html! {} };
    let availability = ActionContext::new(&scene.frame, &scene.ui).command(action);
    let title = availability.as_ref().err().cloned();
    let disabled = availability.is_err();
    let onclick =
        availability.map_or_else(|_| Callback::noop(), |command| close_and_send(scene, command));
    let lang = (key == "language").then(|| scene.ui.lang.other().tag());
    let label = if key == "language" { Text::OtherLanguage } else { action.label };
    html! {
        <li>
            <button class="plain" data-testid={test_id} {lang} {title} aria-disabled={disabled.to_string()} {onclick}>
                { icon(key) }<span>{ scene.translate(label) }</span>
                if let Some(key) = action.shortcuts.first() { <kbd>{ shortcut_label(key) }</kbd> }
            </button>
        </li>
    }
}

/// Renders the button that opens the menu.
pub fn menu_button(scene: &Scene) -> Html {
    html! {
        <button class="plain menu-open" data-testid="menu" aria-haspopup="dialog" aria-label={scene.translate(Text::Menu)}
            onclick={scene.command_callback(Command::ToggleDialog(Dialog::Menu))}>
            { icon("menu") }<span class="word">{ scene.translate(Text::Menu) }</span>
        </button>
    }
}
