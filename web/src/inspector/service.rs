//! The inspector of a service: status, dependencies, containers and actions.

use super::container::container_rows;
use super::parts::{action_buttons, fact, heading, verdict_list};
use crate::panels::{ServiceHealth, condition_text};
use crate::state::{Command, Scene, Selected};
use switchyard::ids::ServiceId;
use switchyard::scenario::ServiceKind;
use switchyard::view::ServiceView;
use switchyard_picture::numbers::format_trimmed;
use switchyard_picture::text::Text;
use yew::{Html, classes, html};

/// The service with this id.
pub(super) fn service(scene: &Scene, id: ServiceId) -> Html {
    let Some(service) = scene.frame.service(id) else { return html! {} };
    let (_, sign, words) = ServiceHealth::of(scene, service).appearance();
    let containers: Vec<_> = scene.frame.view.containers.iter().filter(|it| it.service == id).collect();
    let waiting = containers.iter().find(|container| !container.ruled_out.is_empty());
    let verbs_: &[&'static str] = match service.kind {
        ServiceKind::Service => &["scale-up", "scale-down", "rollout"],
        ServiceKind::Job => &["scale-up", "scale-down"],
        ServiceKind::Daemon => &["rollout"],
    };
    html! {
        <>
            { heading(&service.name, &format!("{sign} {}", scene.translate(words))) }
            { action_buttons(scene, verbs_) }
            { facts(scene, service) }
            if !service.depends_on.is_empty() {
                <section>
                    <h3>{ scene.translate(Text::DependsOn) }</h3>
                    { needs(scene, service) }
                </section>
            }
            if let Some(container) = waiting {
                <section>
                    <h3>{ scene.translate(Text::WhyPending) }</h3>
                    { verdict_list(scene.ui.lang, &container.ruled_out) }
                </section>
            }
            <section>
                <h3>{ scene.translate(Text::Containers) }</h3>
                { container_rows(scene, &containers, false) }
            </section>
        </>
    }
}

fn facts(scene: &Scene, service: &ServiceView) -> Html {
    let done = if service.kind == ServiceKind::Job { service.completed } else { service.ready };
    html! {
        <section>
            <h3>{ scene.translate(Text::State) }</h3>
            <dl class="facts">
                { fact(scene.translate(if service.kind == ServiceKind::Job { Text::Completed } else { Text::CsReady }), format!("{done} / {}", service.desired)) }
                { fact(scene.translate(Text::ImageRow), service.image.clone()) }
                { fact(scene.translate(Text::VersionRow), service.version.to_string()) }
                { fact(scene.translate(Text::UpdatedRow), scene.fill(Text::OfHowMany, &[&service.updated.to_string(), &service.containers.to_string()])) }
                { fact(scene.translate(Text::WaveRow), (service.wave + 1).to_string()) }
                { fact(scene.translate(Text::RestartsRow), service.restarts.to_string()) }
                if let Some(at) = service.time_to_ready {
                    { fact(scene.translate(Text::ReadyAfterRow), format!("{} s", format_trimmed(at, 3))) }
                }
            </dl>
        </section>
    }
}

fn needs(scene: &Scene, service: &ServiceView) -> Html {
    html! {
        <ul class="needs-list">
            { for service.depends_on.iter().map(|needed| {
                let (class, sign, words) = match needed.met {
                    true => ("holds", "✓", Text::Met),
                    false => ("", "○", Text::NotMet),
                };
                html! {
                    <li key={needed.service.0} class={classes!(class)}>
                        <span aria-hidden="true">{ sign }</span>
                        <button class="link" onclick={scene.on(Command::Select(Selected::Service(needed.service)))}>
                            { scene.frame.service_name(needed.service) }
                        </button>
                        <span class="soft">{ scene.translate(condition_text(needed.condition)) }</span>
                        <span class="unseen">{ scene.translate(words) }</span>
                    </li>
                }
            }) }
        </ul>
    }
}
