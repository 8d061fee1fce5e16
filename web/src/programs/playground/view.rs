//! The views that only the playground has.

use crate::app::view::{exercise_beside_stage, shows_details};
use crate::dialogs::branches::Branches;
use crate::dialogs::breakpoints::BreakpointsDialog;
use crate::dialogs::columns::column_mapping_dialog;
use crate::dialogs::database::database_dialog;
use crate::dialogs::editor::ScenarioEditor;
use crate::dialogs::embed::EmbedDialog;
use crate::dialogs::exercise_maker::ExerciseMaker;
use crate::dialogs::export::ExportDialog;
use crate::dialogs::help::help_dialog;
use crate::dialogs::menu::{menu_dialog, share_dialog};
use crate::dialogs::palette::Palette;
use crate::dialogs::saved_runs::SavedRunsDialog;
use crate::dialogs::scenarios::ScenarioChooser;
use crate::dialogs::templates::templates_dialog;
use crate::inspector::inspector;
use crate::overlays::compare::compare;
use crate::overlays::present::{present, presentation_frame};
use crate::overlays::protocols::{ProtocolChooser, protocols};
use crate::overlays::race::race;
use crate::overlays::{exercise, recorder};
use crate::panels::panels;
use crate::shell::files::pasted::DumpOffer;
use crate::shell::headline::headline;
use crate::stage::stage;
use crate::state::{Dialog, Overlay, Scene, SelectedItem};
use crate::widgets::dialog::Modal;
use switchyard_view::text::Text;
use yew::{Html, html};

/// Renders the stage (the animated picture of the run) with the inspector and the panels, or
/// protocols side by side if the run compares them.
pub(super) fn run(scene: &Scene) -> Html {
    let Scene { ui, frame, .. } = scene;
    let embed = ui.embed;
    if ui.shows_protocols(frame) {
        return html! {
            <>
                { protocols(scene) }
                if embed.is_some_and(|embed| embed.panel.is_some()) { { panels(scene) } }
            </>
        };
    }

    let active_exercise = exercise_beside_stage(scene);
    let shows_details = shows_details(scene);
    html! {
        <>
            if embed.is_none_or(|embed| embed.headline) && active_exercise.is_none() { { headline(scene) } }
            if embed.is_none_or(|embed| embed.stage) { { stage(scene) } }
            if let Some(active_exercise) = active_exercise { { exercise::sidebar(scene, active_exercise) } }
            // A selection opens the inspector even while the details are hidden.
            if embed.is_none() && (shows_details || active_exercise.is_none() && ui.selected != SelectedItem::System) { { inspector(scene) } }
            if embed.map_or(shows_details, |embed| embed.panel.is_some()) { { panels(scene) } }
        </>
    }
}

pub(super) fn overlay(scene: &Scene) -> Option<Html> {
    Some(match scene.ui.overlay(&scene.frame)? {
        Overlay::Race(state) => html! { <>{ race(scene, state) }</> },
        Overlay::Compare(compared) => html! { <>{ compare(scene, compared) }</> },
    })
}

pub(super) fn presentation(scene: &Scene) -> Option<Html> {
    let presentation = scene.ui.presentation?;
    if scene.ui.mode.story.is_some() {
        Some(presentation_frame(scene, presentation))
    } else {
        Some(present(scene, presentation))
    }
}

pub(super) fn recorder(scene: &Scene) -> Option<Html> {
    Some(recorder::recorder(scene, scene.ui.recorder.as_ref()?))
}

pub(super) fn dialog(scene: &Scene) -> Html {
    match scene.ui.dialog {
        // The cluster view renders this dialog itself.
        Dialog::None | Dialog::Cluster => html! {},
        Dialog::Menu => menu_dialog(scene),
        Dialog::Share => share_dialog(scene),
        Dialog::Help => help_dialog(scene),
        Dialog::Templates => templates_dialog(scene),
        Dialog::Scenarios => html! { <ScenarioChooser ..scene.clone() /> },
        Dialog::Editor => {
            html! { <Modal scene={scene.clone()} title={Text::EditorTitle} name="editor"><DumpOffer ..scene.clone() /><ScenarioEditor ..scene.clone() /></Modal> }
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
