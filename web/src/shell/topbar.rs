//! The page header: site navigation, the scenario selector and page-level actions.

use super::files;
use crate::browser;
use crate::dialogs::menu;
use crate::state::jobs::JobsRequest;
use crate::state::{Command, Dialog, Scene, filter_callback};
use crate::widgets::icons::icon;
use switchyard_picture::library;
use switchyard_picture::text::{SCENARIO_GROUPS, Text, scenario_group, scenario_title};
use switchyard_places::{SiteSection, header};
use yew::{Event, Html, html};

/// Option value in the scenario selector for a scenario that is not built in.
const CUSTOM: &str = "own";
/// Option value in the scenario selector for the editable job table.
const JOBS: &str = "jobs";

/// Renders the page header from `scene`, the page's current state. Its first link skips to the
/// stage (the animated picture of the run).
pub fn top_bar(scene: &Scene) -> Html {
    let lang = scene.ui.lang;
    html! {
        <header class="top">
            <a class="skip" href="#stage" onclick={|event: yew::MouseEvent| {
                // The URL fragment encodes the run, so move the focus without following the link.
                event.prevent_default();
                browser::focus("stage");
                browser::focus_first("[data-member][tabindex='0'], #at-ledger, #field");
            }}>{ scene.translate(Text::SkipToStage) }</a>
            <h1 class="unseen">{ "Switchyard" }</h1>
            { header::navigation("../", lang, Some(SiteSection::Playground)).into_yew_html() }
            { scenario_selector(scene) }
            <button class="plain" data-testid="new" aria-haspopup="dialog" title={scene.translate(Text::BuildTitle)} onclick={scene.command_callback(Command::ToggleDialog(Dialog::Templates))}>
                { icon("new") }{ scene.translate(Text::BuildNew) }
            </button>
            { header::search_button(lang).into_yew_html() }
            <button class="plain" data-testid="share" title={scene.translate(Text::ShareHint)} aria-label={scene.translate(Text::Share)} onclick={scene.command_callback(Command::Share)}>
                { icon("share") }<span class="word">{ scene.translate(Text::Share) }</span>
            </button>
            { menu::menu_button(scene) }
            { file_input(scene) }
        </header>
    }
}

fn scenario_selector(scene: &Scene) -> Html {
    let shows_kubernetes_cluster = scene.ui.mode.cluster().is_some();
    let is_editing_jobs = scene.ui.mode.jobs().is_some();
    let chosen = scene.ui.builtin_index.filter(|_| !shows_kubernetes_cluster);
    let onchange = filter_callback(&scene.emit, |event: Event| {
        let key = browser::selected_value(&event)?;
        if key == JOBS {
            return Some(Command::Jobs(JobsRequest::Open));
        }
        library::builtins().position(|(candidate, _)| candidate == key).map(Command::OpenBuiltin)
    });
    let lang = scene.ui.lang;
    let render_option = |(index, (key, title)): (usize, (&'static str, &'static str))| {
        let title = scenario_title(lang, key).unwrap_or(title);
        html! { <option key={index} value={key} selected={chosen == Some(index)}>{ title }</option> }
    };
    let group = |group: Text| {
        let scenarios = library::builtins()
            .enumerate()
            .filter(move |(_, (key, _))| scenario_group(key) == group);
        html! { <optgroup label={scene.translate(group)}>{ for scenarios.map(render_option) }</optgroup> }
    };
    html! {
        <select class="chooser" aria-label={scene.translate(Text::Scenario)} data-testid="scenario" {onchange}>
            if chosen.is_none() && !is_editing_jobs {
                <option value={CUSTOM} selected=true>{ title(scene) }</option>
            }
            <option value={JOBS} selected={is_editing_jobs}>{ scene.translate(Text::JobsTitle) }</option>
            { for SCENARIO_GROUPS.map(group) }
        </select>
    }
}

/// Returns the title of the current scenario.
pub fn title(scene: &Scene) -> String {
    scene.ui.title(&scene.frame)
}

fn file_input(scene: &Scene) -> Html {
    let emit = scene.emit.clone();
    let onchange = move |event: Event| files::open(files::take_picked_files(&event), emit.clone());
    // The menu clicks this hidden input, because browsers open the file picker only on a click.
    html! {
        <input type="file" id="open-file" hidden=true multiple=true accept=".yaml,.yml,.rhai,.json,.gz,.swf,.csv,.tsv,.xlsx,.jtl,.dot,.gv,.txt,.edn,.log,.switchyard,.db,.db-wal" data-testid="open"
            aria-label={scene.translate(Text::OpenHint)} {onchange} />
    }
}
