//! The header and footer of the view that analyses a dump of a Kubernetes cluster: the tabs, the
//! buttons for opening another cluster or returning to the simulation, and the notes on the files.

use super::choices::{Choice, TABS};
use super::parts::ViewContext;
use crate::browser;
use crate::shell::files;
use crate::state::cluster::{ClusterDump, DumpSource};
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::focus_move::FocusMove;
use crate::widgets::icons::icon;
use switchyard_view::text::Text;
use yew::{Event, Html, KeyboardEvent, classes, html};

/// The command that dumps all the resources that the analysis reads.
const KUBECTL: &str = "kubectl get nodes,ns,pods,deploy,sts,pdb,pc,quota,limits,pvc,pv,sc,runtimeclass -A -o yaml > dump.yaml";

pub fn tabs(cx: &ViewContext) -> Html {
    let tab = |index: usize| {
        let (tab, id, label) = TABS[index];
        let is_current = tab == cx.choices.tab;
        let onkeydown = filter_callback(cx.on_choice, move |event: KeyboardEvent| {
            let to = match FocusMove::from_key(&event.key())? {
                FocusMove::Left => index + TABS.len() - 1,
                FocusMove::Right => index + 1,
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
                onclick={cx.on_choice.reform(move |_| Choice::Tab(tab))} {onkeydown}>{ cx.translate(label) }</button>
        }
    };
    html! { <div class="kube-tabs" role="tablist" aria-label={cx.translate(Text::ClusterTitle)}>{ for (0..TABS.len()).map(tab) }</div> }
}

/// Returns a summary of the cluster's size: its numbers of nodes, pods and pending pods.
pub fn size_summary(cx: &ViewContext) -> String {
    let overview = cx.overview;
    // Pending pods are grouped: one stands for the group, and `alike` names the others.
    let pending: usize = overview.pending.iter().map(|group| 1 + group.alike.len()).sum();
    let nodes = cx.format_count(overview.nodes.len(), Text::NodeCountOne, Text::NodeCount);
    let pods = cx.format_count(overview.pods, Text::ClusterOnePod, Text::ClusterPods);
    cx.scene.translate_with(Text::ClusterSize, &[&nodes, &pods, &pending.to_string()])
}

pub fn buttons(scene: &Scene, dump: &ClusterDump) -> Html {
    let emit = scene.emit.clone();
    let onchange = move |event: Event| files::open_folder(files::take_picked_files(&event), &emit);
    let simulate = dump.only_file().cloned().map(|file| {
        let emit = scene.emit.clone();
        html! {
            <button class="plain" data-testid="cluster-simulate" onclick={move |_| files::open_as_run(file.clone(), emit.clone())}>
                { icon("play") }{ scene.translate(Text::ClusterSimulate) }
            </button>
        }
    });
    html! {
        <div class="kube-buttons">
            <button class="plain" onclick={scene.command_callback(Command::BrowseFiles)}>{ icon("open") }{ scene.translate(Text::ClusterOpenFiles) }</button>
            <button class="plain" onclick={|_| browser::click("cluster-folder")}>{ scene.translate(Text::ClusterOpenFolder) }</button>
            <input type="file" id="cluster-folder" data-testid="cluster-folder" hidden=true webkitdirectory=true {onchange} />
            { for simulate }
            <button class="plain" data-testid="cluster-close" onclick={scene.command_callback(Command::CloseMode)}>{ icon("close") }{ scene.translate(Text::Close) }</button>
        </div>
    }
}

/// Returns a note on where the cluster came from. For the user's files, the note states that they
/// stay in the browser.
pub fn origin_note(scene: &Scene, dump: &ClusterDump) -> &'static str {
    scene.translate(match *dump.0 {
        DumpSource::Example => Text::ClusterExample,
        DumpSource::Link(_) => Text::ClusterFromLink,
        DumpSource::Files(_) | DumpSource::Forgotten => Text::ClusterPrivate,
    })
}

/// Renders the request for the files of a dump that was open before a reload, Back or Forward.
pub fn request_for_files(scene: &Scene) -> Html {
    html! {
        <div class="kube-lead" data-testid="cluster-request">
            <h2>{ scene.translate(Text::ClusterOpenAgain) }</h2>
            <p>{ scene.translate(Text::ClusterNotStored) }</p>
            <div class="kube-choice">
                <button class="plain main" onclick={scene.command_callback(Command::BrowseFiles)}>{ scene.translate(Text::ClusterOpenFiles) }</button>
                <button class="plain boxed" data-testid="cluster-example" onclick={scene.command_callback(Command::Cluster(ClusterDump::new(DumpSource::Example)))}>
                    { scene.translate(Text::ClusterShowExample) }
                </button>
            </div>
        </div>
    }
}

/// Renders `notes` about data missing from the files, and instructions for dumping a cluster.
pub fn footer(scene: &Scene, notes: Vec<String>) -> Html {
    html! {
        <div class="kube-foot">
            { for notes.into_iter().map(|note| html! { <p>{ note }</p> }) }
            <p>{ scene.translate(Text::ClusterHowTo) }</p>
            <code>{ KUBECTL }</code>
        </div>
    }
}
