//! The system builder: a live, editable diagram of the service tiers, with the latency goal below
//! it and the selected part's controls next to it.

mod controls;
mod diagram;
mod faults;
mod goal;
mod panel;
mod tier;

pub use faults::{FaultBars, fault_menu};

use crate::dialogs::editor::ScenarioEditor;
use crate::state::builder::{BuildRequest, BuilderState};
use crate::state::{Command, Scene};
use crate::widgets::stylesheet::Stylesheet;
use switchyard_picture::builder::{TierLoad, headline};
use switchyard_picture::text::Text;
use yew::{Html, html};

/// Renders the system builder. `scene` holds the current frame of the run and the UI state.
pub fn builder(scene: &Scene, state: &BuilderState) -> Html {
    // Prefer the metrics of the complete run, which do not change during playback.
    let load_so_far = if state.outcome.is_none() {
        TierLoad::measure(&state.system, &scene.frame.view, &scene.frame.world())
    } else {
        TierLoad::default()
    };
    let load = state.outcome.as_ref().map_or(&load_so_far, |outcome| &outcome.load);
    // The outcome is computed by simulating ahead of the playback.
    let is_computed = state.outcome.is_some() || !scene.frame.is_looking_ahead;
    let headline_text = if is_computed {
        headline(&state.system, load, scene.ui.lang)
    } else {
        scene.translate(Text::BuildComputing).to_owned()
    };
    let tab = |is_yaml: bool, id: &'static str, name: &'static str| {
        html! {
            <button data-testid={id} aria-pressed={(state.shows_yaml == is_yaml).to_string()}
                onclick={scene.command_callback(Command::Build(BuildRequest::ShowYaml(is_yaml)))}>{ name }</button>
        }
    };
    html! {
        <div class="builder" id="stage" tabindex="-1" data-testid="builder" data-sheet={state.shows_controls_on_narrow_screen.then_some("")}>
            <Stylesheet text={include_str!("builder/style.css")} />
            <div class="builder-main">
                <header>
                    <h2 data-testid="build-headline" aria-live="polite" aria-busy={(!is_computed).to_string()}>{ headline_text }</h2>
                    <div class="builder-tabs">
                        { tab(false, "build-diagram", scene.translate(Text::BuildDiagram)) }{ tab(true, "build-yaml", "YAML") }
                    </div>
                    <button class="plain" data-testid="build-close" onclick={scene.command_callback(Command::Build(BuildRequest::Close))}>{ scene.translate(Text::BuildWatchRun) }</button>
                </header>
                if state.shows_yaml {
                    <div class="builder-yaml"><ScenarioEditor key={format!("{}/{}", state.run_id, state.inputs.len())} ..scene.clone() /></div>
                } else {
                    { diagram::diagram(scene, state, load) }
                    { goal::goal(scene, state) }
                }
            </div>
            { panel::panel(scene, state) }
        </div>
    }
}
