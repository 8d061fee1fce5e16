//! The inspector of a container: status, node, why it is pending, decisions and history.

use super::parts::{heading, property_row, verdict_list};
use super::task::{event_history, recent_decision_cards};
use crate::state::{Command, Scene, SelectedItem};
use switchyard_api::ids::{ContainerId, Seq};
use switchyard_api::view::ContainerView;
use switchyard_view::layout::card;
use switchyard_view::numbers::{format_duration, format_time, format_trimmed};
use switchyard_view::scan::EventScan;
use switchyard_view::text::Text;
use switchyard_view::wording::container::{status_text, stop_reason_text};
use yew::{Html, Properties, component, html, use_mut_ref};

/// Maximum number of containers in a list.
const CONTAINERS_MAX: usize = 40;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    /// The page's state, whose `frame` is a snapshot of the run.
    pub scene: Scene,
    pub id: ContainerId,
}

/// Renders the container's state, the decisions about it and its event history.
#[component]
pub(super) fn ContainerTimeline(props: &Props) -> Html {
    let Props { scene, id } = props;
    let scan = use_mut_ref(|| (*id, EventScan::default()));
    let mut scan = scan.borrow_mut();
    let (scanned_id, event_scan) = &mut *scan;
    if *scanned_id != *id {
        *scanned_id = *id;
        *event_scan = EventScan::default();
    }
    event_scan.update(&scene.frame, |event| event.kind.container() == Some(*id));
    let events: Vec<Seq> = event_scan.range(0..event_scan.len()).collect();
    let name = scene.frame.container_name(*id);
    html! {
        <>
            { scene.frame.container(*id).map_or_else(|| heading(&name, scene.translate(Text::ContainerGone)), |container| summary(scene, container)) }
            <section>
                <h3>{ scene.translate(Text::Why) }</h3>
                { recent_decision_cards(scene, &events) }
            </section>
            <section>
                <h3>{ scene.translate(Text::History) }</h3>
                { event_history(scene, &events) }
            </section>
        </>
    }
}

fn summary(scene: &Scene, container: &ContainerView) -> Html {
    let now = scene.frame.view.now;
    let service = container.service;
    let demands = [(Text::Cpu, 0), (Text::Memory, 1), (Text::Disk, 2)];
    let demands = demands.into_iter().filter(|(_, resource)| container.demand[*resource] > 0.0);
    let demands: Vec<_> = demands
        .map(|(name, resource)| {
            format!("{} {}", format_trimmed(container.demand[resource], 2), scene.translate(name))
        })
        .collect();

    // Services reuse the style sheet's 8 colours for task classes, `c-0` to `c-7`.
    html! {
        <>
            <header class="subject">
                <h2><span class={format!("crate c-{} {}", service.0 % 8, state_class(container))}></span>{ &container.name }</h2>
                <p>
                    <button class="link" onclick={scene.command_callback(Command::Select(SelectedItem::Service(service)))}>
                        { scene.frame.service_name(service) }
                    </button>
                    { " · " }{ scene.translate(status_text(container.status)) }
                </p>
            </header>
            // The reasons for which placement ruled out nodes, each with the number of nodes.
            if !container.ruled_out.is_empty() {
                <section>
                    <h3>{ scene.translate(Text::WhyPending) }</h3>
                    { verdict_list(scene.ui.lang, &container.ruled_out) }
                </section>
            }
            <section>
                <h3>{ scene.translate(Text::State) }</h3>
                <dl class="facts">
                    { property_row(scene.translate(Text::SinceRow), format_time(container.since)) }
                    if let Some(next_transition) = container.due {
                        { property_row(scene.translate(Text::NextStepRow), format!("{} ({})", format_time(next_transition), format_duration(next_transition.since(now)))) }
                    }
                    if let Some(reason) = container.stop { { property_row(scene.translate(Text::StopReasonRow), scene.translate(stop_reason_text(reason))) } }
                    if let Some(node) = container.node { { property_row(scene.translate(Text::Node), scene.frame.node_name(node)) } }
                    { property_row(scene.translate(Text::ImageRow), container.image.clone()) }
                    { property_row(scene.translate(Text::RestartsRow), container.restarts.to_string()) }
                    if container.failed_checks > 0 { { property_row(scene.translate(Text::FailedChecksRow), container.failed_checks.to_string()) } }
                    { property_row(scene.translate(Text::AttemptRow), container.attempt.to_string()) }
                    if !demands.is_empty() { { property_row(scene.translate(Text::NeedsRow), demands.join(", ")) } }
                </dl>
            </section>
        </>
    }
}

/// Returns the CSS class for the status of `container`.
pub fn state_class(container: &ContainerView) -> &'static str {
    card::container_css_class(container.status)
}

/// Renders a list of `containers`. Clicking a row selects that container.
pub(super) fn container_rows(
    scene: &Scene,
    containers: &[&ContainerView],
    hides_node: bool,
) -> Html {
    if containers.is_empty() {
        return html! { <p class="soft">{ scene.translate(Text::EmptyList) }</p> };
    }
    html! {
        <ol class="tasks">
            { for containers.iter().take(CONTAINERS_MAX).map(|container| html! {
                <li key={container.id.0}>
                    <button data-testid={format!("container-{}", container.name)} onclick={scene.command_callback(Command::Select(SelectedItem::Container(container.id)))}>
                        <span class={format!("crate c-{} {}", container.service.0 % 8, state_class(container))}></span>
                        <span>{ &container.name }</span>
                        <span class="soft">{ row_label(scene, container, hides_node) }</span>
                    </button>
                </li>
            }) }
            if containers.len() > CONTAINERS_MAX {
                <li class="soft">{ scene.translate_with(Text::AndMore, &[&(containers.len() - CONTAINERS_MAX).to_string()]) }</li>
            }
        </ol>
    }
}

fn row_label(scene: &Scene, container: &ContainerView, hides_node: bool) -> String {
    let status = scene.translate(status_text(container.status));
    match (container.node, hides_node) {
        (Some(node), false) => format!("{status} · {}", scene.frame.node_name(node)),
        _ => status.to_owned(),
    }
}
