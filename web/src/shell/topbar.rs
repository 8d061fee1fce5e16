//! The page header: site navigation, the scenario chooser's button and page-level actions.

use super::files;
use crate::browser;
use crate::dialogs::menu;
use crate::state::{Command, Dialog, Scene};
use crate::widgets::icons::icon;
use switchyard_browser::header_html;
use switchyard_navigation::header;
use switchyard_view::text::Text;
use yew::{Event, Html, html};

/// Renders the page header from `scene`, the page's current state. Its first link skips to the
/// stage (the animated picture of the run).
pub fn top_bar(scene: &Scene) -> Html {
    let lang = scene.ui.lang;
    let navigation = header::playground_navigation("../", lang, scene.ui.place());

    html! {
        <header class="top">
            <a class="skip" href="#stage" onclick={|event: yew::MouseEvent| {
                // The URL fragment encodes the run, so move the focus without following the link.
                event.prevent_default();
                browser::focus("stage");
                crate::stage::focus::focus_part_soon(None);
            }}>{ scene.translate(Text::SkipToStage) }</a>
            <h1 class="unseen">{ "Switchyard" }</h1>
            { header_html(navigation) }
            { chooser_button(scene) }
            { header_html(header::search_button(lang)) }
            { menu::language_button(scene, "language") }
            { menu::share_button(scene, "share") }
            { menu::menu_button(scene) }
            { file_input(scene) }
        </header>
    }
}

fn chooser_button(scene: &Scene) -> Html {
    html! {
        <button class="plain chooser" data-testid="scenario" aria-haspopup="dialog" onclick={scene.command_callback(Command::ToggleDialog(Dialog::Scenarios))}>
            { icon("scenarios") }<span><span class="word">{ scene.translate(Text::ChooserLabel) }</span><b>{ title(scene) }</b></span>{ icon("down") }
        </button>
    }
}

/// Returns the title of the current scenario.
pub fn title(scene: &Scene) -> String {
    scene.ui.title(&scene.frame)
}

fn file_input(scene: &Scene) -> Html {
    let onchange =
        scene.emit.reform(|event: Event| Command::OpenFiles(files::take_picked_files(&event)));
    // The menu clicks this hidden input, because browsers open the file picker only on a click.
    html! {
        <input type="file" id="open-file" hidden=true multiple=true accept=".yaml,.yml,.rhai,.json,.gz,.swf,.csv,.tsv,.xlsx,.jtl,.dot,.gv,.txt,.edn,.log,.switchyard,.db,.db-wal" data-testid="open"
            aria-label={scene.translate(Text::OpenHint)} {onchange} />
    }
}
