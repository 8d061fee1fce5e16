//! The system builder: the headline and the diagram of a system, with the goal and the charts below
//! them and the selected part's controls beside them.

mod controls;
mod faults;
mod goal;
mod menu;
mod panel;
mod search;
mod selection;
mod settings;

use crate::dialogs::editor::ScenarioEditor;
use crate::modes::builder::state::{BuildRequest, BuilderState, SystemPart};
use crate::shell::files::pasted::DumpOffer;
use crate::stage::system;
use crate::state::{Command, Scene};
use crate::widgets::fault_bars::{FaultEditing, FaultRequest, fault_bars};
use crate::widgets::stylesheet::Stylesheet;
use controls::Form;
use std::rc::Rc;
use switchyard_view::builder::{Edit, NEW_TIERS, TieredSystem};
use switchyard_view::text::Text;
use yew::{Html, Properties, component, html, use_memo};

/// Renders the system builder. `scene` holds the current frame of the run and the UI state.
pub fn builder(scene: &Scene, state: &BuilderState) -> Html {
    let on_select = selection::on_select(scene, state);
    html! {
        <div class="builder" id="stage" tabindex="-1" data-testid="builder" data-sheet={state.shows_controls_on_narrow_screen.then_some("")}>
            <Stylesheet text={include_str!("style.css")} />
            <div class="builder-main">
                <header>{ system::headline(scene, &on_select) }{ tools(scene, state) }</header>
                if state.shows_yaml {
                    <div class="builder-yaml"><DumpOffer key="offer" ..scene.clone() /><ScenarioEditor key={format!("{}/{}", state.run_id, state.inputs.len())} ..scene.clone() /></div>
                } else {
                    { system::diagram(scene, selection::selected_target(scene, state), &on_select) }
                    <div class="builder-results">
                        { goal::goal(scene, state) }
                        { search::button(scene, state) }
                        { search::results(scene, state).unwrap_or_else(|| html! { <Charts scene={scene.clone()} designs={designs(state)} /> }) }
                    </div>
                }
            </div>
            { panel::panel(scene, state) }
        </div>
    }
}

/// Renders the faults over the timeline, and the menu that adds one.
pub fn timeline_parts(scene: &Scene, state: &BuilderState) -> [Html; 2] {
    let selected = if let SystemPart::Fault(index) = state.selected { Some(index) } else { None };
    let on_request = scene.emit.reform(|request| {
        Command::to_mode(match request {
            FaultRequest::Select(index) => BuildRequest::Select(SystemPart::Fault(index)),
            FaultRequest::Replace(index, new) => {
                BuildRequest::Edit(Box::new(Edit::Fault(Some(index), new)))
            }
        })
    });
    let editing = FaultEditing { selected, on_request };
    [fault_bars(scene, &state.system.faults, Some(editing)), faults::fault_menu(scene, state)]
}

/// Returns the design and the one before it, if there is one.
fn designs(state: &BuilderState) -> Option<[Rc<TieredSystem>; 2]> {
    Some([Rc::clone(&state.system), state.previous.clone()?])
}

#[derive(PartialEq, Properties)]
struct ChartsProps {
    scene: Scene,
    designs: Option<[Rc<TieredSystem>; 2]>,
}

/// Renders the charts. The designs are compared for their legend only once for each edit.
#[component]
fn Charts(ChartsProps { scene, designs }: &ChartsProps) -> Html {
    let difference = use_memo((designs.clone(), scene.ui.lang), |(designs, lang)| {
        let [current, previous] = designs.as_ref()?;
        current.describe_difference(previous, *lang)
    });
    system::charts(scene, difference.as_deref().unwrap_or_default())
}

/// Renders the buttons beside the headline.
fn tools(scene: &Scene, state: &BuilderState) -> Html {
    let button = |id: &'static str, name: &str, is_pressed: Option<bool>, command| {
        html! {
            <button class="plain" data-testid={id} aria-pressed={is_pressed.map(|it| it.to_string())}
                onclick={scene.command_callback(command)}>{ name }</button>
        }
    };
    let tab = |id, name: &str, is_yaml: bool| {
        button(
            id,
            name,
            Some(state.shows_yaml == is_yaml),
            Command::to_mode(BuildRequest::ShowYaml(is_yaml)),
        )
    };

    // The diagram has no card for the control plane.
    let control_plane = state.system.scenario().is_replicated().then(|| {
        let name = match scene.frame.leader() {
            Some(leader) => {
                scene.translate_with(Text::BuildLeader, &[&scene.frame.replica_name(leader.id)])
            }
            None => scene.translate(Text::ControlPlane).to_owned(),
        };
        let part = SystemPart::Control;
        button(
            "build-control-plane",
            &name,
            Some(state.selected == part),
            Command::to_mode(BuildRequest::Select(part)),
        )
    });

    html! {
        <div class="builder-tools">
            { control_plane }
            { tier_menu(scene, state) }
            <div class="builder-tabs">{ tab("build-diagram", scene.translate(Text::BuildDiagram), false) }{ tab("build-yaml", "YAML", true) }</div>
            { button("build-close", scene.translate(Text::BuildWatchRun), None, Command::CloseMode) }
        </div>
    }
}

/// Renders the menu that adds a tier behind the current one, or in front of it if clients call it.
fn tier_menu(scene: &Scene, state: &BuilderState) -> Option<Html> {
    let system = &*state.system;
    let tier = system.tiers.get(state.current_tier())?;
    let source = *tier.sources.first()?;
    let names = NEW_TIERS.map(|(.., label)| {
        scene.translate_with(Text::BuildAddDownstream, &[scene.translate(label), &tier.name])
    });
    let mut choices = Vec::new();
    for ((kind, key, _), name) in NEW_TIERS.into_iter().zip(&names) {
        choices.push((key, name.as_str(), Some(Edit::AddDownstream(source, kind))));
    }
    let in_front = scene.translate_with(Text::BuildAddUpstream, &[&tier.name]);
    let upstream = system.arrival_rate(source).map(|_| Edit::AddUpstream(source));
    choices.push(("upstream", in_front.as_str(), upstream));
    Some(menu::edit_menu(Form { scene, system }, "add-tier", Text::BuildAddTier, choices))
}
