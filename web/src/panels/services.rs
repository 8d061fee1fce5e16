//! The service dependency graph. Services are boxes, layered by start-up order, with edges to their
//! dependents. A box fills as its containers become ready, and an edge turns solid once its
//! condition is met.
//!
//! The boxes share a single tab stop. Arrow keys move between boxes, and Enter selects a service.

use crate::browser;
use crate::state::{Command, Scene, SelectedItem};
use switchyard_api::ids::ServiceId;
use switchyard_api::scenario::{Condition, ServiceKind};
use switchyard_api::view::{ContainerStatus, ServiceView};
use switchyard_view::layout::card::container_css_class;
use switchyard_view::layout::layers::{
    GraphEdge, GraphItem, LayerSizes, LayeredLayout, Position, truncate,
};
use switchyard_view::text::Text;
use yew::{Html, KeyboardEvent, classes, html};

/// The width and height of a box.
const BOX_SIZE: (u32, u32) = (164, 58);

/// Sizes for a graph with edges, leaving space for the edge labels. `channel` is the room for an edge
/// that crosses a layer.
const WITH_EDGES: LayerSizes = LayerSizes {
    cell: BOX_SIZE,
    layer_gap: 112,
    gap: 14,
    channel: 24,
    rows: 2,
    is_vertical: false,
};

/// Sizes for a graph with edges on a phone, laid out from top to bottom.
const WITH_EDGES_VERTICAL: LayerSizes =
    LayerSizes { layer_gap: 40, gap: 10, channel: 16, is_vertical: true, ..WITH_EDGES };

/// Compact sizes for services without dependencies.
const WITHOUT_EDGES: LayerSizes = LayerSizes { layer_gap: 14, ..WITH_EDGES };

/// Sizes for services without dependencies on a phone, two per row.
const WITHOUT_EDGES_VERTICAL: LayerSizes =
    LayerSizes { gap: 10, is_vertical: true, ..WITHOUT_EDGES };

/// The overall status of a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServiceHealth {
    /// The service is waiting for its dependencies.
    Waiting,
    /// The service has no containers and needs none.
    Empty,
    /// The service's containers are starting, or are not all updated yet.
    Starting,
    /// All desired containers are up to date, and are ready or have completed.
    Ready,
    /// Some containers are failing, or the service has given up.
    Failing,
    /// All containers are being stopped.
    Stopping,
}

impl ServiceHealth {
    /// Returns the current status of `service` in `scene`, the simulation and UI state being
    /// rendered.
    pub fn from_service(scene: &Scene, service: &ServiceView) -> Self {
        let containers =
            scene.frame.view.containers.iter().filter(|container| container.service == service.id);
        let any_status = |predicate: fn(ContainerStatus) -> bool| {
            containers.clone().any(|container| predicate(container.status))
        };
        let done = if service.kind == ServiceKind::Job { service.completed } else { service.ready };

        if any_status(|status| {
            matches!(
                status,
                ContainerStatus::Failed
                    | ContainerStatus::BackingOff
                    | ContainerStatus::Unhealthy
                    | ContainerStatus::Lost
            )
        }) || service.gave_up
        {
            Self::Failing
        } else if service.containers > 0
            && containers.clone().all(|container| container.stop.is_some())
        {
            Self::Stopping
        } else if service.desired == 0 && service.containers == 0 {
            Self::Empty
        } else if done >= service.desired && service.updated >= service.desired {
            Self::Ready
        } else if service.containers == 0 {
            Self::Waiting
        } else {
            Self::Starting
        }
    }

    /// Returns the CSS class, symbol and label of this status.
    pub fn appearance(self) -> (&'static str, &'static str, Text) {
        match self {
            Self::Waiting => ("waits", "○", Text::ServiceStateWaits),
            Self::Empty => ("waits", "○", Text::ServiceStateEmpty),
            Self::Starting => ("starts", "◐", Text::ServiceStateStarts),
            Self::Ready => ("ready", "✓", Text::ServiceStateReady),
            Self::Failing => ("fails", "✕", Text::ServiceStateFails),
            Self::Stopping => ("stops", "◑", Text::ServiceStateStops),
        }
    }
}

/// Renders the services panel.
pub fn panel(scene: &Scene) -> Html {
    let services = &scene.frame.view.services;
    if services.is_empty() {
        return html! { <p class="soft empty">{ scene.translate(Text::NoServices) }</p> };
    }

    // A service's wave is its depth in the start-up order.
    let item = |service: &ServiceView| GraphItem {
        layer: usize::from(service.wave),
        dependencies: service
            .depends_on
            .iter()
            .map(|dependency| dependency.service.index())
            .collect(),
    };
    let items: Vec<GraphItem> = services.iter().map(item).collect();
    let has_edges = items.iter().any(|item| !item.dependencies.is_empty());
    let sizes = match (has_edges, browser::is_narrow()) {
        (true, false) => WITH_EDGES,
        (true, true) => WITH_EDGES_VERTICAL,
        (false, false) => WITHOUT_EDGES,
        (false, true) => WITHOUT_EDGES_VERTICAL,
    };
    let layout = LayeredLayout::new(&items, sizes);

    let tab_stop = match scene.ui.selected {
        SelectedItem::Service(id) => id,
        SelectedItem::Container(id) => {
            scene.frame.container(id).map_or(ServiceId(0), |container| container.service)
        }
        _ => ServiceId(0),
    };

    html! {
        <div class="services">
            <div class="waves" role="group" aria-label={scene.translate(Text::ServicesHint)} data-testid="services">
                <svg width={layout.width.to_string()} height={layout.height.to_string()}>
                    { for layout.edges().map(|line| edge(scene, line, &services[line.to])) }
                    { for services.iter().map(|service| service_box(scene, &layout, service, tab_stop)) }
                </svg>
            </div>
            <p class="soft">{ scene.translate(Text::ServicesLegend) }</p>
        </div>
    }
}

/// Returns the label of a dependency condition.
pub fn condition_text(condition: Condition) -> Text {
    match condition {
        Condition::Started => Text::ConditionStarted,
        Condition::Healthy => Text::ConditionHealthy,
        Condition::Completed => Text::ConditionCompleted,
    }
}

fn edge(scene: &Scene, line: &GraphEdge, service: &ServiceView) -> Html {
    let dependency =
        service.depends_on.iter().find(|dependency| dependency.service.index() == line.from);
    let Some(dependency) = dependency else { return html! {} };
    let met = if dependency.met { "met" } else { "open" };
    let (x, y) = line.label_position;
    html! {
        <g key={format!("{}-{}", line.from, line.to)} class={classes!("needs", met)} aria-hidden="true">
            <path d={line.path.clone()} />
            <text x={x.to_string()} y={y.to_string()}>{ scene.translate(condition_text(dependency.condition)) }</text>
        </g>
    }
}

fn service_box(
    scene: &Scene,
    layout: &LayeredLayout,
    service: &ServiceView,
    tab_stop: ServiceId,
) -> Html {
    let Some(Position { x, y }) = layout.position(service.id.index()) else { return html! {} };
    let (class, symbol, status_text) = ServiceHealth::from_service(scene, service).appearance();

    let done = if service.kind == ServiceKind::Job { service.completed } else { service.ready };
    let mut counts = format!("{done}/{}", service.desired);
    if service.restarts > 0 {
        counts += &format!(
            " · {}",
            scene.translate_with(Text::RestartsShort, &[&service.restarts.to_string()])
        );
    }
    if service.updated < service.containers && service.kind == ServiceKind::Service {
        counts += &format!(
            " · {}",
            scene.translate_with(Text::UpdatedShort, &[&service.updated.to_string()])
        );
    }

    let ready_fraction = f64::from(done.min(service.desired)) / f64::from(service.desired.max(1));
    let is_selected = scene.ui.selected == SelectedItem::Service(service.id);
    let label = scene.translate_with(
        Text::ServiceLabel,
        &[&service.name, scene.translate(status_text), &counts],
    );

    let id = service.id;
    let select = scene.command_callback(Command::Select(SelectedItem::Service(id)));
    let emit = scene.emit.clone();
    let [left, right, up, down] = layout.neighbours(id.index());
    let onkeydown = move |event: KeyboardEvent| {
        let target = match event.key().as_str() {
            "ArrowLeft" => left,
            "ArrowRight" => right,
            "ArrowUp" => up,
            "ArrowDown" => down,
            "Enter" | " " => {
                event.prevent_default();
                event.stop_propagation();
                emit.emit(Command::Select(SelectedItem::Service(id)));
                return;
            }
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        if let Some(other) = target {
            browser::focus(&box_id(ServiceId(other as u16)));
        }
    };

    html! {
        <g key={id.0} id={box_id(id)} class={classes!("service", class, is_selected.then_some("chosen"))} role="button"
            tabindex={if id == tab_stop { "0" } else { "-1" }} aria-label={label} aria-pressed={is_selected.to_string()}
            data-testid={format!("service-{}", service.name)} data-state={class}
            transform={format!("translate({x} {y})")} onclick={select} {onkeydown}>
            <rect class="back" width={BOX_SIZE.0.to_string()} height={BOX_SIZE.1.to_string()} rx="8" />
            { for container_squares(scene, service) }
            <rect class="fill" x="10" y={(BOX_SIZE.1 - 6).to_string()} width={format!("{:.1}", f64::from(BOX_SIZE.0 - 20) * ready_fraction)} height="2.5" rx="1.25" />
            <text class="tick" x="12" y="19" aria-hidden="true">{ symbol }</text>
            <text class="name" x="30" y="19">{ truncate(&service.name, 17) }</text>{ " " }
            <text class="counts" x="30" y="34">{ counts }</text>
        </g>
    }
}

/// Maximum number of containers drawn in a service's box.
const CONTAINERS_MAX: usize = 14;

/// Renders a small square for each container of `service`.
fn container_squares(scene: &Scene, service: &ServiceView) -> Vec<Html> {
    let containers =
        scene.frame.view.containers.iter().filter(|container| container.service == service.id);
    let shown = containers.take(CONTAINERS_MAX).enumerate().map(|(index, container)| {
        let class = classes!("pip", container_css_class(container.status));
        html! { <rect key={container.id.0} {class} x={(30 + 9 * index).to_string()} y="41" width="7" height="7" rx="1" /> }
    });
    shown.collect()
}

fn box_id(service: ServiceId) -> String {
    format!("service-box-{}", service.0)
}
