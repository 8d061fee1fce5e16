//! The markup of the root component: the bars, the mode or its overlay, and dialogs and messages.

use super::figure;
use super::frontend::Frontend;
use crate::overlays::protocols::broken_rule_notice;
use crate::page::Mode;
use crate::shell::files::{has_files, open_dropped};
use crate::shell::offer::offer_bar;
use crate::shell::overview::overview;
use crate::shell::playback_bar::playback_bar;
use crate::shell::storage_notice::storage_notice;
use crate::shell::tooltip::Tooltip;
use crate::shell::topbar::top_bar;
use crate::state::column_mapping::Request as ColumnsRequest;
use crate::state::exercise::ActiveExercise;
use crate::state::offer::Offer;
use crate::state::{Banner, Command, Scene};
use crate::widgets::field_link::field_link;
use crate::widgets::notes;
use crate::widgets::script::halt_notice;
use crate::widgets::stylesheet::Stylesheet;
use std::rc::Rc;
use switchyard_view::text::Text;
use yew::{Callback, DragEvent, Html, classes, html};

/// Renders the whole page, with `mode` between its bars.
pub(super) fn page(scene: &Scene, mode: Option<&dyn Mode>, frontend: &dyn Frontend) -> Html {
    let Scene { ui, frame, .. } = scene;
    if let (Some(mode), Some(_)) = (mode, &ui.mode.story) {
        return story_page(scene, mode, frontend);
    }
    if let Some(presentation) = frontend.presentation(scene) {
        return html! {
            <div class="page" data-closer="true" data-playing={frame.playing.to_string()}>
                <Stylesheet text={ui.selection().style()} />
                // Notices of a deliberate protocol bug, and of a policy script that halted the run.
                { broken_rule_notice(scene) }{ halt_notice(scene) }
                { presentation }
                { frontend.dialog(scene) }
                { banner(scene) }
                { toast_view(scene) }
            </div>
        };
    }

    let embed = ui.embed;
    // A run that is played in turns has its own controls for time.
    let has_turns = ui.mode.turns.is_some();
    let has_exercise = exercise_beside_stage(scene).is_some();
    // An embedded player keeps its dimensions regardless of the selection.
    let dense = shows_details(scene) && embed.is_none() && !has_turns || has_exercise;

    let (content, timeline_parts) = match (frontend.overlay(scene), mode) {
        (Some(overlay), _) => (overlay, Default::default()),
        (None, Some(mode)) => (mode.view(scene), mode.timeline_parts(scene)),
        (None, None) if ui.shows_overview() => (overview(scene), Default::default()),
        (None, None) => (frontend.run_view(scene), Default::default()),
    };

    html! {
        <div class="page" data-closer={dense.to_string()} data-embed={embed.map(|embed| embed.embed_attribute())} data-task={has_exercise.then_some("")} ~style={ui.layout.style()} data-pane={ui.pane.key()} data-wide={ui.has_wide_panel.then_some("")} data-playing={frame.playing.to_string()}
            ondragover={on_drag(scene, true)} ondragleave={on_drag(scene, false)} ondrop={drop_file(scene)}>
            <Stylesheet text={ui.selection().style()} />
            // The notes warn about settings that have no effect or do not fit together.
            if !ui.mode.hides_notes { { broken_rule_notice(scene) }{ halt_notice(scene) }{ notes::bar(scene) } }
            { storage_notice(scene) }
            if embed.is_none() { { top_bar(scene) } }
            // A name tells a figure's landmark from that of the page around it.
            <main class="parts" aria-label={embed.is_some().then(|| scene.translate(Text::Stage))}>
                if embed.is_some() { { figure::heading(scene) }{ scene.extras.variant_bar(scene) } }
                { content }
            </main>
            if !ui.mode.hides_run && !has_turns && embed.is_none_or(|embed| embed.controls && !embed.overview) { { playback_bar(scene, timeline_parts) } }
            if embed.is_some_and(|embed| !embed.overview) { { figure::footer(scene) } }
            <p class="unseen" role="status" data-testid="aloud">{ &*scene.announcement }</p>
            { frontend.recorder(scene).unwrap_or_default() }
            <Tooltip ..scene.clone() />
            { frontend.dialog(scene) }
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

/// Returns the exercise, if its task stands beside the stage of the plain run.
pub fn exercise_beside_stage(Scene { ui, frame, .. }: &Scene) -> Option<&Rc<ActiveExercise>> {
    // A race (a comparison of policies) or a comparison of histories covers the exercise.
    let is_covered = ui.race.is_some() || frame.compared.is_some() || !ui.mode.is_plain_run();
    if is_covered { None } else { ui.exercise.as_ref() }
}

/// Returns whether the panels and the inspector are shown. They are hidden until requested.
pub fn shows_details(Scene { ui, frame, .. }: &Scene) -> bool {
    ui.shows_details() && !ui.shows_protocols(frame)
}

/// Renders the page of a story, which replaces everything below the top bar.
fn story_page(scene: &Scene, mode: &dyn Mode, frontend: &dyn Frontend) -> Html {
    let Scene { ui, frame, .. } = scene;
    let bar = match frontend.presentation(scene) {
        Some(frame) => html! { <><header>{ figure::heading(scene) }</header>{ frame }</> },
        None if ui.embed.is_some() => html! { <header>{ figure::heading(scene) }</header> },
        None => top_bar(scene),
    };
    // The offer of an earlier run would distract from the story.
    let offer = if matches!(ui.offer, Some(Offer::File(_))) {
        offer_bar(scene)
    } else {
        html! {}
    };
    html! {
        <div class="page story" data-playing={frame.playing.to_string()} ondragover={on_drag(scene, true)} ondrop={drop_file(scene)}>
            { for [bar, mode.view(scene), frontend.dialog(scene), banner(scene), offer, toast_view(scene)] }
        </div>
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
