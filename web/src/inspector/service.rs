//! The inspector (details pane) of a service: status, dependencies, containers and actions.

use super::container::container_rows;
use super::parts::{action_buttons, heading, property_row, verdict_list};
use crate::panels::{ServiceHealth, condition_text};
use crate::state::{Command, Scene, SelectedItem};
use switchyard_api::ids::ServiceId;
use switchyard_api::scenario::ServiceKind;
use switchyard_api::view::ServiceView;
use switchyard_view::numbers::format_trimmed;
use switchyard_view::text::Text;
use yew::{Html, classes, html};

/// Renders the inspector for the service `id`.
pub(super) fn service(scene: &Scene, id: ServiceId) -> Html {
    let Some(service) = scene.frame.service(id) else { return html! {} };
    let (_, sign, label) = ServiceHealth::from_service(scene, service).appearance();
    let containers: Vec<_> =
        scene.frame.view.containers.iter().filter(|container| container.service == id).collect();
    // `ruled_out` lists the reasons why nodes rejected a pending container.
    let waiting = containers.iter().find(|container| !container.ruled_out.is_empty());
    let action_keys: &[&'static str] = match service.kind {
        ServiceKind::Service => &["scale-up", "scale-down", "rollout"],
        ServiceKind::Job => &["scale-up", "scale-down"],
        ServiceKind::Daemon => &["rollout"],
    };

    html! {
        <>
            { heading(&service.name, &format!("{sign} {}", scene.translate(label))) }
            { action_buttons(scene, action_keys) }
            { status_section(scene, service) }
            if !service.depends_on.is_empty() {
                <section>
                    <h3>{ scene.translate(Text::DependsOn) }</h3>
                    { dependencies(scene, service) }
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

fn status_section(scene: &Scene, service: &ServiceView) -> Html {
    let done = if service.kind == ServiceKind::Job { service.completed } else { service.ready };
    html! {
        <section>
            <h3>{ scene.translate(Text::State) }</h3>
            <dl class="facts">
                { property_row(scene.translate(if service.kind == ServiceKind::Job { Text::Completed } else { Text::ContainerStateReady }), format!("{done} / {}", service.desired)) }
                { property_row(scene.translate(Text::ImageRow), service.image.clone()) }
                { property_row(scene.translate(Text::VersionRow), service.version.to_string()) }
                { property_row(scene.translate(Text::UpdatedRow), scene.translate_with(Text::CountOfTotal, &[&service.updated.to_string(), &service.containers.to_string()])) }
                // Services start in waves, each after the services that it depends on.
                { property_row(scene.translate(Text::StartWaveRow), (service.wave + 1).to_string()) }
                { property_row(scene.translate(Text::RestartsRow), service.restarts.to_string()) }
                if let Some(at) = service.time_to_ready {
                    { property_row(scene.translate(Text::ReadyAfterRow), format!("{} s", format_trimmed(at, 3))) }
                }
            </dl>
        </section>
    }
}

fn dependencies(scene: &Scene, service: &ServiceView) -> Html {
    html! {
        <ul class="needs-list">
            { for service.depends_on.iter().map(|dependency| {
                let (class, sign, label) = if dependency.met {
                   ("holds", "✓", Text::Met)
               } else {
                   ("", "○", Text::NotMet)
               };
                html! {
                    <li key={dependency.service.0} class={classes!(class)}>
                        <span aria-hidden="true">{ sign }</span>
                        <button class="link" onclick={scene.command_callback(Command::Select(SelectedItem::Service(dependency.service)))}>
                            { scene.frame.service_name(dependency.service) }
                        </button>
                        <span class="soft">{ scene.translate(condition_text(dependency.condition)) }</span>
                        <span class="unseen">{ scene.translate(label) }</span>
                    </li>
                }
            }) }
        </ul>
    }
}
