//! The stage, which is the main animated view: arrivals, gateway, control plane and workers, and
//! the messages in flight between them.
//!
//! Everything that can be read, focused or clicked is a component. Moving parts are painted by
//! [`paint::Painter`] into two layers above and below the cards. The control plane is in the
//! middle: a single disc, or a [`ring`] of nodes if its task ledger is replicated. A scenario about
//! a specific topic shows that topic's [`picture`] instead.

pub mod caption;
mod style;
mod dot;
mod draw_batch;
mod message_canvas;
pub mod tile_map;
pub mod paint;
pub mod picture;
pub mod ring;
pub mod roving_focus;
mod worker_card;
mod parts;

use crate::boards::batch::dashboard;
use crate::boards::{elastic, resilience};
use crate::state::{Command, Scene, SelectedItem, data_about_token};
use caption::Caption;
use parts::{inspect_on_click, partition_icon};
use switchyard::clock::MICROS_PER_SECOND;
use switchyard::scenario::Binding;
use switchyard::trace::{Event, EventKind, Site};
use switchyard::view::{ContainerStatus, Health, QueueView};
use switchyard_picture::layout::card::{CardLimits, TaskChip, WorkerModel, container_css_class};
use switchyard_picture::layout::ring::control_plane_counter;
use switchyard_picture::layout::stage::{
    self, CENTRAL_TASKS_MAX, FEW_WORKERS, MANY_WORKERS, column_counts, policy_names,
};
use switchyard_picture::layout::{message, partitions};
use switchyard_picture::text::Text;
use switchyard_picture::{numbers, wording};
use worker_card::WorkerCard;
use yew::{Html, classes, html};

/// Renders the stage with its caption and legend. `scene` holds the current frame of the run and
/// the UI state.
pub fn stage(scene: &Scene) -> Html {
    html! {
        <section class="stage" id="stage" data-testid="stage" aria-label={scene.translate(Text::Stage)} tabindex="-1">
            if scene.ui.shows_picture(&scene.frame) { { picture::picture(scene) } } else {
                { cluster_diagram(scene) }
                { scene.frame.view.metrics.resilience.as_ref().map(|view| resilience::dashboard(scene, view)) }
                if scene.frame.view.metrics.elastic.is_some() { { elastic::dashboard(scene) } }
                if scene.frame.view.metrics.batch.is_some() { { dashboard(scene) } }
            }
            <Caption ..scene.clone() />
            if (scene.ui.shows_details() || scene.ui.embed.is_some()) && !scene.ui.shows_picture(&scene.frame) { { legend(scene) } }
        </section>
    }
}

/// Renders the cluster and its animation layers. When two branches (alternative histories of the
/// run) are compared, this is rendered once for each, with the differences marked.
pub fn cluster_diagram(scene: &Scene) -> Html {
    let view = &scene.frame.view;
    let side = scene.frame.side;
    let workers = view.workers.iter().filter(|worker| worker.health != Health::Removed);
    // With too many workers for a card each, they are drawn as small tiles.
    let uses_tile_map = workers.clone().count() > stage::CARDS_MAX;
    let (size, mut card_space) = match workers.clone().count() {
        0..FEW_WORKERS => (Some("few"), CardLimits::LARGE),
        FEW_WORKERS..=MANY_WORKERS => (None, CardLimits::SMALL),
        _ => (Some("many"), CardLimits::SMALL),
    };
    if view.binding == Binding::Late {
        // Under late binding, tasks wait in the central queue and never at a worker.
        card_space.slots = 0;
    }
    let unreachable = partitions::unreachable_replicas(view);
    let partition_label = |site: Site| {
        let names = unreachable
            .get(&site)?
            .iter()
            .map(|id| scene.frame.replica_name(*id))
            .collect::<Vec<_>>()
            .join(" ");
        Some(scene.translate_with(Text::CutOffFromNodes, &[&names]))
    };
    // A lesson on consensus alone: control nodes, but no workers and no task classes.
    let is_consensus_only =
        !view.control.is_empty() && view.workers.is_empty() && view.classes.is_empty();
    let has_services = !view.services.is_empty();
    let tab_stop = roving_focus::tab_stop(
        &scene.ui,
        workers.clone().map(|worker| SelectedItem::Worker(worker.id)),
        None,
    );
    html! {
        <div ~style={uses_tile_map.then(|| format!("--weight:{}px", numbers::format_decimal(edge_width(scene), 1)))} class={classes!("yard", size, (!view.control.is_empty()).then_some("ringed"), is_consensus_only.then_some("bare"), has_services.then_some("hosting"), (has_services && view.classes.is_empty()).then_some("taskless"))} id={side.element_id("yard")}>
                <svg class="layer" aria-hidden="true"><path class="rails" id={side.element_id("rails")} /><path class="edge" id={side.element_id("edge")} /></svg>
                <section class="sources">
                    <h2>{ scene.translate(Text::Arrivals) }</h2>
                    <div class="clients">
                        { for view.classes.iter().map(|class| html! {
                            <span key={class.id.0} class="client" data-site={format!("client-{}", class.id.0)}>
                                <span class={format!("chip c-{}", class.id.0 % 8)}></span>{ scene.frame.class_name(scene.ui.lang, class.id) }
                                { view.metrics.clients().map(|metrics| resilience::client_indicators(scene, metrics, class.id)) }
                            </span>
                        }) }
                    </div>
                    { gateway(scene, partition_label(Site::Gateway)) }
                </section>
                <section class="plane">
                    <h2>{ scene.translate(Text::ControlPlane) }</h2>
                    if view.control.is_empty() { { control(scene) } } else { { ring::control_ring(scene) } }
                    if view.binding == Binding::Late { { central_queue(scene, &view.central) } }
                </section>
                <section class="workers">
                    <h2>{ scene.translate(Text::Workers) }</h2>
                    if uses_tile_map {
                        <tile_map::TileMap ..scene.clone() />
                    } else {
                        <div class="grid" data-site="grid" data-group="" onkeydown={roving_focus::on_key_down} ~style={columns(workers.clone().count())}>
                            { for workers.map(|worker| html! {
                                <WorkerCard key={worker.id.0} model={WorkerModel::new(worker, view, card_space, partition_label(Site::Worker(worker.id)))} lang={scene.ui.lang}
                                    differs={scene.frame.branch_differences.workers.contains(&worker.id)} {side}
                                    chosen={scene.ui.selected == SelectedItem::Worker(worker.id)} is_tab_stop={tab_stop == Some(SelectedItem::Worker(worker.id))} emit={scene.emit.clone()} />
                            }) }
                        </div>
                    }
                </section>
                if uses_tile_map {
                    <canvas class="layer above swarm" id={side.element_id("swarm")} aria-hidden="true"></canvas>
                }
                <svg class="layer above" aria-hidden="true"><g class="marks" id={side.element_id("marks")}></g></svg>
        </div>
    }
}

/// Returns the stroke width of the edge between the control plane and the worker map. The width
/// grows logarithmically with the worker messages of the last second.
fn edge_width(scene: &Scene) -> f64 {
    let trace = scene.frame.trace();
    let now = scene.frame.view.now;
    let next_event_seq = scene.frame.view.next;
    let recent = trace
        .until(next_event_seq)
        .rev()
        .take_while(|event| event.at.0 + MICROS_PER_SECOND > now.0);
    let is_worker_message = |event: &&Event| match event.kind {
        EventKind::MessageSent { to, .. } => {
            matches!((event.site, to), (Site::Worker(_), _) | (_, Site::Worker(_)))
        }
        _ => false,
    };
    let messages = recent.filter(is_worker_message).count();
    1.5 + f64::from(usize::BITS - messages.leading_zeros())
}

fn columns(workers: usize) -> String {
    let (wide_columns, narrow_columns) = column_counts(workers);
    format!("--columns:{wide_columns};--fewer:{narrow_columns}")
}

fn gateway(scene: &Scene, partition_label: Option<String>) -> Html {
    let view = &scene.frame.view;
    let [balancer, queue] = policy_names(view, scene.ui.lang);
    let chosen = scene.ui.selected == SelectedItem::Gateway;
    html! {
        <button class={classes!("post", chosen.then_some("chosen"))} id={scene.frame.side.element_id("at-gateway")} data-site="gateway" data-about="gateway" data-testid="gateway"
            aria-pressed={chosen.to_string()} onclick={inspect_on_click(&scene.emit, SelectedItem::Gateway)}>
            <strong>{ scene.translate(Text::Gateway) }{ partition_icon(partition_label.as_deref()) }</strong>
            <span>{ balancer }</span>
            <span>{ queue }</span>
            <span class="rate">{ scene.translate_with(Text::GatewayThroughput, &[&numbers::format_rate(view.metrics.throughput)]) }</span>
        </button>
    }
}

/// Renders an unreplicated control plane as a single disc.
fn control(scene: &Scene) -> Html {
    let view = &scene.frame.view;
    let chosen = scene.ui.selected == SelectedItem::Control;
    let (count, count_label) = control_plane_counter(view);
    html! {
        <button class={classes!("disc", chosen.then_some("chosen"))} id={scene.frame.side.element_id("at-ledger")} data-site="hub" data-about="ledger" data-testid="control"
            aria-pressed={chosen.to_string()} onclick={inspect_on_click(&scene.emit, SelectedItem::Control)}>
            <strong>{ scene.translate(Text::Ledger) }</strong>
            <span class={classes!("big", (count.chars().count() > 7).then_some("long"))}>{ count }</span>
            <span class="small">{ scene.translate(count_label) }</span>
        </button>
    }
}

/// Renders the central queue of late binding: tasks waiting for a worker and containers waiting for
/// a node.
fn central_queue(scene: &Scene, queue: &QueueView) -> Html {
    let now = scene.frame.view.now;
    let containers = &scene.frame.view.containers;
    let pending =
        || containers.iter().filter(|container| container.status == ContainerStatus::Pending);
    let label = match queue.length + pending().count() {
        0 => scene.translate(Text::CentralQueueEmpty).to_owned(),
        count => scene.translate_with(Text::CentralQueue, &[&count.to_string()]),
    };
    html! {
        <div class="central">
            <div class="slots">
                { for queue.tasks.iter().take(CENTRAL_TASKS_MAX).map(|task| TaskChip::new(task, now).mark_abandoned(&scene.frame.view)).map(|chip| html! {
                    <button key={chip.id.0} class={format!("chip c-{} age-{}", chip.class, chip.wait_level)} tabindex="-1"
                        data-about={data_about_token(SelectedItem::Task(chip.id))} aria-label={chip.name.clone()}
                        onclick={scene.command_callback(Command::Select(SelectedItem::Task(chip.id)))} />
                }) }
                { for pending().take(CENTRAL_TASKS_MAX).map(|container| html! {
                    <button key={format!("c{}", container.id.0)} class={format!("crate c-{} coming", container.service.0 % 8)} tabindex="-1"
                        data-about={data_about_token(SelectedItem::Container(container.id))} aria-label={container.name.clone()}
                        onclick={scene.command_callback(Command::Select(SelectedItem::Container(container.id)))} />
                }) }
            </div>
            <span class="small">{ label }</span>
        </div>
    }
}

/// Renders the legend entries for container statuses.
fn container_legend(scene: &Scene) -> Html {
    let statuses = [
        ContainerStatus::Pulling,
        ContainerStatus::Started,
        ContainerStatus::Ready,
        ContainerStatus::BackingOff,
    ];
    let item = |status: ContainerStatus| {
        html! {
            <li><span class={format!("crate c-0 {}", container_css_class(status))}></span>{ scene.translate(wording::container::status_text(status)) }</li>
        }
    };
    html! { <>{ for statuses.into_iter().map(item) }</> }
}

/// Renders the legend of the stage's symbols.
fn legend(scene: &Scene) -> Html {
    let view = &scene.frame.view;
    let message_item = |class: &'static str, radius: &'static str, text: Text| {
        html! {
            <li><svg class="sample" viewBox="0 0 14 14" aria-hidden="true"><circle cx="7" cy="7" r={radius} {class} /></svg>
                { scene.translate(text) }</li>
        }
    };
    let reply_item = |path: &'static str, text: Text| {
        html! {
            <li class="rare"><svg class="sample" viewBox="-7 -7 14 14" aria-hidden="true"><circle r="4.5" class="reply" />
                <path class="sign" d={path} /></svg>{ scene.translate(text) }</li>
        }
    };
    let health_item = |class: &'static str, text: Text| {
        html! {
            <li class="rare"><span class={classes!("swatch", class)}></span>{ scene.translate(text) }</li>
        }
    };
    html! {
        <ul class="legend" tabindex="0" aria-label={scene.translate(Text::Legend)}>
            if !view.services.is_empty() { { container_legend(scene) } }
            { message_item("request", "5", Text::Request) }
            { message_item("reply", "4.5", Text::Reply) }
            { message_item("heartbeat", "2.5", Text::Heartbeat) }
            if !view.control.is_empty() {
                { reply_item(message::PLUS_SIGN_PATH, Text::Granted) }
                { reply_item(message::MINUS_SIGN_PATH, Text::Refused) }
            }
            if !view.control.is_empty() { { ring::legend(scene) } }
            { for view.classes.iter().take(8).map(|class| html! {
                <li key={class.id.0}><span class={format!("chip c-{}", class.id.0 % 8)}></span>{ scene.frame.class_name(scene.ui.lang, class.id) }</li>
            }) }
            if !view.classes.is_empty() {
                <li class="rare"><span class="chip c-0 age-2"></span>{ scene.translate(Text::WaitsLong) }</li>
            }
            if view.metrics.clients().is_some() { <li><span class="chip c-0 age-3"></span>{ scene.translate(Text::Abandoned) }</li> }
            if view.workers.len() > stage::CARDS_MAX { { tile_map::legend(scene) } }
            { health_item("crashed", Text::Crashed) }
            { health_item("paused", Text::Paused) }
            { health_item("slow", Text::Slow) }
        </ul>
    }
}
