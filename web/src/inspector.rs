//! The inspector: a side panel with the selected object's state, the decisions about it, its
//! history and its actions.

mod cause_chain;
mod container;
pub mod policies;
pub mod funnel; // How filters and scores narrowed down the nodes for a container.
mod replica;
mod scale;
mod service;
mod submit;
mod system;
mod task;
pub mod decision_card;
mod worker;
mod parts;
pub mod resilience;

use crate::state::{Command, Scene, SelectedItem};
use crate::widgets::icons::icon;
use switchyard_view::text::Text;
use yew::{Html, classes, html};

/// Renders the inspector for the current selection in `scene` (the page's state).
pub fn inspector(scene: &Scene) -> Html {
    let body = match scene.ui.selected {
        SelectedItem::System => system::system(scene),
        // Tasks enter through the gateway and go to the control plane.
        SelectedItem::Gateway => system::gateway(scene),
        SelectedItem::Control => system::control(scene),
        SelectedItem::Replica(id) => replica::replica(scene, id),
        SelectedItem::Worker(id) => worker::worker(scene, id),
        SelectedItem::Task(id) => html! { <task::TaskTimeline scene={scene.clone()} {id} /> },
        SelectedItem::Service(id) => service::service(scene, id),
        SelectedItem::Container(id) => {
            html! { <container::ContainerTimeline scene={scene.clone()} {id} /> }
        }
    };
    // If the whole system is selected, the close button is only needed in layouts where the
    // inspector is a drawer.
    let is_system_selected = scene.ui.selected == SelectedItem::System;
    html! {
        <section class="side" data-testid="inspector" aria-label={scene.translate(Text::Inspector)}>
            <button class={classes!("round", "aside-close", is_system_selected.then_some("narrow"))} aria-label={scene.translate(Text::Close)}
                title={scene.translate(Text::Deselect)} onclick={scene.command_callback(Command::Select(SelectedItem::System))}>{ icon("close") }</button>
            if let Some(explained) = scene.ui.explained_event { <cause_chain::CauseChain scene={scene.clone()} {explained} /> }
            { body }
        </section>
    }
}
