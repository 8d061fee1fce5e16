//! The header of the cluster view: the tabs, the ways to another cluster and back to the run, the notes on the files.

use super::choices::{Choice, TABS};
use super::parts::ViewContext;
use crate::browser;
use crate::shell::files;
use crate::state::cluster::{ClusterDump, Source};
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::arrows::FocusMove;
use crate::widgets::icons::icon;
use switchyard_picture::text::Text;
use yew::{Event, Html, KeyboardEvent, classes, html};

/// What prints all that is read.
const KUBECTL: &str =
    "kubectl get nodes,ns,pods,deploy,sts,pdb,pc,quota,limits,pvc,pv,sc,runtimeclass -A -o yaml > dump.yaml";

pub fn tabs(board: &ViewContext) -> Html {
    let tab = |place: usize| {
        let (tab, id, label) = TABS[place];
        let is_current = tab == board.choices.tab;
        let onkeydown = filter_callback(board.choose, move |event: KeyboardEvent| {
            let to = match FocusMove::of_key(&event.key())? {
                FocusMove::Left => place + TABS.len() - 1,
                FocusMove::Right => place + 1,
                FocusMove::First => 0,
                FocusMove::Last => TABS.len() - 1,
                FocusMove::Up | FocusMove::Down => return None,
            };
            let (tab, id, _) = TABS[to % TABS.len()];
            event.prevent_default();
            browser::focus(id);
            Some(Choice::Tab(tab))
        });
        html! {
            <button class={classes!("kube-tab", is_current.then_some("current"))} role="tab" {id} data-testid={id} aria-controls="cluster-panel"
                aria-selected={is_current.to_string()} tabindex={if is_current { "0" } else { "-1" }}
                onclick={board.choose.reform(move |_| Choice::Tab(tab))} {onkeydown}>{ board.translate(label) }</button>
        }
    };
    html! { <div class="kube-tabs" role="tablist" aria-label={board.translate(Text::ClusterTitle)}>{ for (0..TABS.len()).map(tab) }</div> }
}

/// The size of the cluster.
pub fn size(board: &ViewContext) -> String {
    let overview = board.overview;
    let pending: usize = overview.pending.iter().map(|it| 1 + it.alike.len()).sum();
    let nodes = board.count(overview.nodes.len(), Text::NodeCountOne, Text::NodeCount);
    let pods = board.count(overview.pods, Text::ClusterOnePod, Text::ClusterPods);
    board.scene.fill(Text::ClusterSize, &[&nodes, &pods, &pending.to_string()])
}

pub fn buttons(scene: &Scene, dump: &ClusterDump) -> Html {
    let emit = scene.emit.clone();
    let onchange = move |event: Event| files::open_folder(files::take_picked_files(&event), &emit);
    let simulate = dump.only_file().cloned().map(|file| {
        let emit = scene.emit.clone();
        html! {
            <button class="plain" data-testid="cluster-simulate" onclick={move |_| files::read(file.clone(), emit.clone())}>
                { icon("play") }{ scene.translate(Text::ClusterSimulate) }
            </button>
        }
    });
    html! {
        <div class="kube-buttons">
            <button class="plain" onclick={scene.on(Command::BrowseFiles)}>{ icon("open") }{ scene.translate(Text::ClusterOpenFiles) }</button>
            <button class="plain" onclick={|_| browser::click("cluster-folder")}>{ scene.translate(Text::ClusterOpenFolder) }</button>
            <input type="file" id="cluster-folder" data-testid="cluster-folder" hidden=true webkitdirectory=true {onchange} />
            { for simulate }
            <button class="plain" data-testid="cluster-close" onclick={scene.on(Command::Cluster(None))}>{ icon("close") }{ scene.translate(Text::Close) }</button>
        </div>
    }
}

/// Where the cluster comes from, and that it stays here.
pub fn origin(scene: &Scene, dump: &ClusterDump) -> &'static str {
    scene.translate(match *dump.0 {
        Source::Example => Text::ClusterExample,
        Source::Link(_) => Text::ClusterFromLink,
        Source::Files(_) => Text::ClusterPrivate,
    })
}

/// `notes` say what the files lack.
pub fn footer(scene: &Scene, notes: Vec<String>) -> Html {
    html! {
        <div class="kube-foot">
            { for notes.into_iter().map(|note| html! { <p>{ note }</p> }) }
            <p>{ scene.translate(Text::ClusterHowTo) }</p>
            <code>{ KUBECTL }</code>
        </div>
    }
}
