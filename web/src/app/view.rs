//! The markup of the root component: the bars, the mode or its overlay, and dialogs and messages.

use super::embedding;
use crate::dialogs::branches::Branches;
use crate::dialogs::breakpoints::BreakpointsDialog;
use crate::dialogs::columns::column_mapping_dialog;
use crate::dialogs::database::database_dialog;
use crate::dialogs::editor::ScenarioEditor;
use crate::dialogs::embed::EmbedDialog;
use crate::dialogs::exercise_maker::ExerciseMaker;
use crate::dialogs::export::ExportDialog;
use crate::dialogs::help::help_dialog;
use crate::dialogs::menu::menu_dialog;
use crate::dialogs::palette::Palette;
use crate::dialogs::saved_runs::SavedRunsDialog;
use crate::dialogs::scenarios::ScenarioChooser;
use crate::dialogs::templates::templates_dialog;
use crate::inspector::inspector;
use crate::modes::brief::brief;
use crate::modes::builder::{builder, fault_bars, fault_menu};
use crate::modes::cluster::cluster;
use crate::modes::compare::compare;
use crate::modes::exercise;
use crate::modes::game::game;
use crate::modes::jobs::jobs;
use crate::modes::own_raft::own_raft;
use crate::modes::present::{present, presentation_frame};
use crate::modes::protocols::{ProtocolChooser, broken_rule_notice, protocols};
use crate::modes::race::race;
use crate::modes::script::editor;
use crate::modes::story::{recorder::recorder, story_page};
use crate::panels::panels;
use crate::shell::files::{has_files, open_dropped};
use crate::shell::headline::headline;
use crate::shell::offer::offer_bar;
use crate::shell::playback_bar::playback_bar;
use crate::shell::tooltip::Tooltip;
use crate::shell::topbar::top_bar;
use crate::stage::stage;
use crate::state::column_mapping::Request as ColumnsRequest;
use crate::state::exercise::ActiveExercise;
use crate::state::offer::Offer;
use crate::state::{Banner, Command, Dialog, Mode, Overlay, Scene, SelectedItem};
use crate::widgets::dialog::Modal;
use crate::widgets::field_link::field_link;
use crate::widgets::notes;
use crate::widgets::script::halt_notice;
use crate::widgets::stylesheet::Stylesheet;
use std::rc::Rc;
use switchyard_api::program;
use switchyard_view::text::Text;
use yew::{Callback, DragEvent, Html, classes, html};

/// Renders the whole page. `announcement` is the latest message for screen readers.
pub fn page(scene: &Scene, announcement: &str) -> Html {
    let Scene { ui, frame, .. } = scene;
    // A race (a comparison of policies), a comparison of histories or the script editor covers the
    // exercise.
    let is_covered = ui.race.is_some() || frame.compared.is_some() || ui.mode.editor().is_some();
    let embed = ui.embed;
    // A level names its broken rule itself, and has its own controls for time.
    let is_level = ui.mode.game().is_some();
    let is_own_raft = ui.mode.own_raft().is_some();
    let shows_exercise = !is_covered && ui.mode.brief().is_none() && !is_level && !is_own_raft;
    let active_exercise = if shows_exercise { ui.exercise.as_ref() } else { None };

    if ui.story_address().is_some() {
        let bar = match ui.presentation {
            Some(presentation) if !program::is_small() => {
                html! { <><header>{ embedding::heading(scene) }</header>{ presentation_frame(scene, presentation) }</> }
            }
            _ if embed.is_some() => html! { <header>{ embedding::heading(scene) }</header> },
            _ => top_bar(scene),
        };
        // The offer of an earlier run would distract from the story.
        let offer = if matches!(ui.offer, Some(Offer::File(_))) {
            offer_bar(scene)
        } else {
            html! {}
        };
        return html! {
            <div class="page story" data-playing={frame.playing.to_string()} ondragover={on_drag(scene, true)} ondrop={drop_file(scene)}>
                { for [bar, story_page(scene, announcement), dialog(scene), banner(scene), offer, toast_view(scene)] }
            </div>
        };
    }

    if let Some(presentation) = ui.presentation
        && !program::is_small()
    {
        return html! {
            <div class="page" data-closer="true" data-playing={frame.playing.to_string()}>
                <Stylesheet text={ui.selection().style()} />
                // Notices of a deliberate protocol bug, and of a policy script that halted the run.
                { broken_rule_notice(scene) }{ halt_notice(scene) }
                { present(scene, presentation) }
                { dialog(scene) }
                { banner(scene) }
                { toast_view(scene) }
            </div>
        };
    }

    // The panels and the inspector are hidden until requested, but a selection still opens the
    // inspector.
    let shows_details = ui.shows_details() && !ui.shows_protocols(frame);
    // An embedded player keeps its dimensions regardless of the selection.
    let dense = shows_details && embed.is_none() && !is_level || active_exercise.is_some();

    let overlay = ui.overlay(frame);
    let content = match overlay {
        Some(Overlay::Race(race_state)) => html! { <>{ race(scene, race_state) }</> },
        Some(Overlay::Compare(compared)) => html! { <>{ compare(scene, compared) }</> },
        None => mode_view(scene, active_exercise, shows_details),
    };
    let faults = match &ui.mode {
        _ if program::is_small() => Default::default(),
        Mode::Builder(state) if overlay.is_none() => {
            [fault_bars(scene, &state.system.faults), fault_menu(scene, state)]
        }
        Mode::Brief(state) if overlay.is_none() => {
            [fault_bars(scene, &state.system.faults), Html::default()]
        }
        _ => Default::default(),
    };

    html! {
        <div class="page" data-closer={dense.to_string()} data-embed={embed.map(|embed| embed.embed_attribute())} data-task={active_exercise.map(|_| "")} ~style={ui.layout.style()} data-pane={ui.pane.key()} data-wide={ui.has_wide_panel.then_some("")} data-playing={frame.playing.to_string()}
            ondragover={on_drag(scene, true)} ondragleave={on_drag(scene, false)} ondrop={drop_file(scene)}>
            <Stylesheet text={ui.selection().style()} />
            // The notes warn about settings that have no effect or do not fit together.
            if !is_level && !is_own_raft { { broken_rule_notice(scene) }{ halt_notice(scene) }{ notes::bar(scene) } }
            if embed.is_none() { { top_bar(scene) } }
            <main class="parts">
                if embed.is_some() { { embedding::heading(scene) } }
                { content }
            </main>
            if ui.mode.shows_run() && !is_level && embed.is_none_or(|embed| embed.controls) { { playback_bar(scene, faults) } }
            if embed.is_some() { { embedding::footer(scene) } }
            <p class="unseen" role="status" data-testid="aloud">{ announcement }</p>
            if ui.shows_recorder && !program::is_small() { { ui.recorder.as_ref().map(|state| recorder(scene, state)) } }
            <Tooltip ..scene.clone() />
            { dialog(scene) }
            { banner(scene) }
            // A notice that offers one action, at the foot of the page.
            { offer_bar(scene) }
            { toast_view(scene) }
            if ui.is_dragging_file {
                <p class="drop">{ scene.translate(Text::DropHere) }</p>
            }
        </div>
    }
}

/// Renders the current mode.
fn mode_view(
    scene: &Scene,
    active_exercise: Option<&Rc<ActiveExercise>>,
    shows_details: bool,
) -> Html {
    let Scene { ui, frame, .. } = scene;
    let embed = ui.embed;
    match &ui.mode {
        Mode::Game(state) => game(scene, state),
        _ if program::is_small() => html! {
            <>if embed.is_some_and(|embed| embed.headline) { { headline(scene) } }{ stage(scene) }</>
        },
        Mode::Cluster { dump, .. } => html! { <>{ cluster(scene, dump) }</> },
        Mode::OwnRaft { state, .. } => own_raft(scene, state),
        Mode::Jobs(table) => html! { <>{ jobs(scene, table) }</> },
        Mode::Script(editor_state) => html! {
            <>
                { editor(scene, editor_state) }
                if embed.is_none() && ui.selected != SelectedItem::System { { inspector(scene) } }
            </>
        },
        Mode::Builder(state) => html! { <>{ builder(scene, state) }</> },
        Mode::Brief(state) => html! { <>{ brief(scene, state) }</> },
        Mode::Run if ui.shows_protocols(frame) => html! {
            <>
                { protocols(scene) }
                if embed.is_some_and(|embed| embed.panel.is_some()) { { panels(scene) } }
            </>
        },
        Mode::Run => html! {
            <>
                if embed.is_none_or(|embed| embed.headline) && active_exercise.is_none() { { headline(scene) } }
                // The stage is the animated picture of the run.
                if embed.is_none_or(|embed| embed.stage) { { stage(scene) } }
                if let Some(active_exercise) = active_exercise { { exercise::sidebar(scene, active_exercise) } }
                if embed.is_none() && (shows_details || active_exercise.is_none() && ui.selected != SelectedItem::System) { { inspector(scene) } }
                if embed.map_or(shows_details, |embed| embed.panel.is_some()) { { panels(scene) } }
            </>
        },
    }
}

/// Renders the open dialog.
fn dialog(scene: &Scene) -> Html {
    match scene.ui.dialog {
        // The cluster view renders this dialog itself.
        Dialog::None | Dialog::Cluster => html! {},
        Dialog::Menu => menu_dialog(scene),
        _ if program::is_small() => html! {},
        Dialog::Help => help_dialog(scene),
        Dialog::Templates => templates_dialog(scene),
        Dialog::Scenarios => html! { <ScenarioChooser ..scene.clone() /> },
        Dialog::Editor => {
            html! { <Modal scene={scene.clone()} title={Text::EditorTitle} name="editor"><ScenarioEditor ..scene.clone() /></Modal> }
        }
        Dialog::Branches => html! { <Branches ..scene.clone() /> },
        Dialog::Breakpoints => html! { <BreakpointsDialog ..scene.clone() /> },
        Dialog::Export => html! { <ExportDialog ..scene.clone() /> },
        Dialog::Embed => html! { <EmbedDialog ..scene.clone() /> },
        Dialog::ExerciseMaker => html! { <ExerciseMaker ..scene.clone() /> },
        Dialog::Palette => html! { <Palette ..scene.clone() /> },
        Dialog::Protocols => html! { <ProtocolChooser ..scene.clone() /> },
        Dialog::Database => database_dialog(scene),
        Dialog::Columns => column_mapping_dialog(scene),
        Dialog::SavedRuns => html! { <SavedRunsDialog ..scene.clone() /> },
    }
}

fn on_drag(scene: &Scene, is_over: bool) -> Callback<DragEvent> {
    let emit = scene.emit.clone();
    let was_dragging = scene.ui.is_dragging_file;
    Callback::from(move |event: DragEvent| {
        event.prevent_default();
        // `dragleave` also fires when the pointer moves between elements of the page, which does
        // not end the drag.
        let is_over = is_over && has_files(&event)
            || !is_over && event.related_target().is_some() && was_dragging;
        if is_over != was_dragging {
            emit.emit(Command::DragFile(is_over));
        }
    })
}

fn drop_file(scene: &Scene) -> Callback<DragEvent> {
    let emit = scene.emit.clone();
    Callback::from(move |event: DragEvent| {
        event.prevent_default();
        emit.emit(Command::DragFile(false));
        open_dropped(&event, emit.clone());
    })
}

fn toast_view(scene: &Scene) -> Html {
    let note = |note| html! { <p class="note" role="status" data-testid="note">{ note }</p> };
    scene.ui.toast.as_ref().map(note).unwrap_or_default()
}

fn banner(scene: &Scene) -> Html {
    scene.ui.banner.as_ref().map(|banner| banner_view(scene, banner)).unwrap_or_default()
}

fn banner_view(scene: &Scene, banner: &Banner) -> Html {
    html! {
        <div class={classes!("banner", banner.is_notice.then_some("calm"))} role={if banner.is_notice { "status" } else { "alert" }} data-testid="banner">
            <p><strong>{ &banner.title }</strong><span>{ &banner.detail }</span>
                if !banner.field.is_empty() { { field_link(scene, &banner.field, "error-field") } }
                if banner.offers_columns {
                    <button class="plain boxed" data-testid="choose-columns" onclick={scene.command_callback(Command::Columns(ColumnsRequest::Show))}>{ scene.translate(Text::ColumnsTitle) }</button>
                }
            </p>
            <button class="plain boxed" data-testid="dismiss" onclick={scene.command_callback(Command::DismissBanner)}>{ scene.translate(Text::Dismiss) }</button>
        </div>
    }
}
