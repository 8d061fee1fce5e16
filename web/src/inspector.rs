//! The inspector: what is selected, how it is, why it is so, what happened to it, and what can be done about it.

mod chain;
mod container;
pub mod policies;
pub mod funnel;
mod replica;
mod scale;
mod service;
mod submit;
mod system;
mod task;
pub mod why;
mod worker;
mod parts;
pub mod resilience;

use crate::state::{Command, Scene, Subject};
use crate::widgets::icons::icon;
use switchyard_picture::text::Text;
use yew::{Html, classes, html};

/// The inspector.
pub fn inspector(scene: &Scene) -> Html {
    let body = match scene.ui.subject {
        Subject::System => system::system(scene),
        Subject::Gateway => system::gateway(scene),
        Subject::Control => system::control(scene),
        Subject::Replica(id) => replica::replica(scene, id),
        Subject::Worker(id) => worker::worker(scene, id),
        Subject::Task(id) => html! { <task::TaskStory scene={scene.clone()} {id} /> },
        Subject::Service(id) => service::service(scene, id),
        Subject::Container(id) => html! { <container::ContainerStory scene={scene.clone()} {id} /> },
    };
    // Where the inspector is a drawer, even the whole system can be closed.
    let whole = scene.ui.subject == Subject::System;
    html! {
        <section class="side" data-testid="inspector" aria-label={scene.say(Text::Inspector)}>
            <button class={classes!("round", "aside-close", whole.then_some("narrow"))} aria-label={scene.say(Text::Close)}
                title={scene.say(Text::Deselect)} onclick={scene.on(Command::Look(Subject::System))}>{ icon("close") }</button>
            if let Some(asked) = scene.ui.why { <chain::Question scene={scene.clone()} {asked} /> }
            { body }
        </section>
    }
}
