//! Draws the stage (the diagram of the cluster) at one time: the gateway, the control plane, the
//! workers, and the messages in flight.
//!
//! The live page leaves positions to its style sheet, whereas this module computes them. Tracks
//! (the paths that messages follow), icons and card contents are shared with the page.

use super::legend::{self, Legend, Symbol, add_to_legend, draw_class_symbol};
use super::text_fit::truncate;
use super::{card, ring};
use crate::frame::Frame;
use crate::layout::card::{CardLimits, TaskChip, WorkerModel};
use crate::layout::geometry::Rect;
use crate::layout::heat_map::MapLayout as Map;
use crate::layout::message::{self, colour_source_of, shape_css_classes};
use crate::layout::partitions;
use crate::layout::stage::{
    CARDS_MAX, CENTRAL_TASKS_MAX, FEW_WORKERS, MANY_WORKERS, column_counts, policy_names,
};
use crate::layout::tracks::{CARD_ROW_GAP, StageLayout};
use crate::numbers;
use crate::text::{Lang, Text};
use crate::wording::container::status_text;
use switchyard::scenario::Binding;
use switchyard::trace::{MessageKind, Site};
use switchyard::view::{Health, MessageView, View, WorkerView};
use switchyard_diagram::svg::{Colour, Style, SvgBuilder, TextStyle};

const MARGIN: f64 = 24.0;
/// The width of the column of clients and gateway.
const SOURCES_WIDTH: f64 = 150.0;
/// The maximum number of task classes whose clients are drawn.
const CLIENTS_MAX: usize = 8;
const COLUMN_GAP: f64 = 28.0;
/// The y at which the columns begin, below their headings.
const TOP: f64 = 46.0;
/// The minimum width at which the workers fit beside the control plane. In narrower figures they go
/// below it, as on a phone.
const SIDE_BY_SIDE_WIDTH: f64 = 640.0;
/// The height of the workers' heading when they are below the control plane.
const HEADING_HEIGHT: f64 = 40.0;

/// The grid of worker cards: the number of columns, and each card's size and capacity.
struct CardGrid {
    columns: usize,
    width: f64,
    height: f64,
    /// The number of items that fit on one card.
    space: CardLimits,
}

/// Draws the stage and returns its height.
pub fn draw_stage(
    svg: &mut SvgBuilder,
    frame: &Frame,
    lang: Lang,
    width: f64,
    with_legend: bool,
) -> f64 {
    let view = &frame.view;
    let workers: Vec<&WorkerView> =
        view.workers.iter().filter(|worker| worker.health != Health::Removed).collect();
    // `view.control` lists the replicated control nodes, which are drawn as a ring, and
    // `view.classes` the task classes.
    let control_only =
        !view.control.is_empty() && view.workers.is_empty() && view.classes.is_empty();
    let mut legend = Legend::new();
    let (layout, bottom) = lay_out(view, &workers, width, control_only);
    if !control_only {
        draw_headings(svg, lang, &layout, width);
        svg.path(&layout.static_tracks_path(), Style::line(Colour::NetworkLink, 1.2));
        draw_clients_and_gateway(svg, frame, lang, &layout);
    }
    let ring_bounds = ring_area(&layout);
    if view.control.is_empty() {
        ring::draw_unreplicated(svg, frame, lang, layout.control_plane)
    } else {
        ring::draw_links_and_centre(svg, frame, lang, ring_bounds, &mut legend)
    }
    if !control_only && view.binding == Binding::Late {
        draw_central_queue(svg, frame, lang, &layout, &mut legend);
    }
    if workers.len() > CARDS_MAX {
        draw_heat_map(svg, &layout, &workers)
    } else {
        draw_worker_cards(svg, frame, lang, &layout, &workers, &mut legend)
    }
    if !view.control.is_empty() {
        ring::draw_nodes(svg, frame, lang, ring_bounds, &mut legend);
    }
    for message in &view.messages {
        draw_message_in_flight(svg, view, &layout, message);
    }
    if !with_legend {
        return bottom + 12.0;
    }
    let mut full_legend = message_legend(lang, &view.messages);
    full_legend.extend(legend);
    full_legend.extend(legend::class_legend(frame, lang));
    if !view.services.is_empty() {
        full_legend.extend(container_legend(lang));
    }
    bottom
        + 14.0
        + legend::draw_legend(
            svg,
            &full_legend,
            [MARGIN, bottom + 14.0],
            width - 2.0 * MARGIN,
            Colour::StageBackground,
        )
}

/// Returns the ring's bounding box, in which the control plane's rectangle is inset by 14 % on each
/// side.
fn ring_area(layout: &StageLayout) -> Rect {
    let side = layout.control_plane.width / 0.72;
    Rect {
        x: layout.control_plane.x - side * 0.14,
        y: layout.control_plane.y - side * 0.14,
        width: side,
        height: side,
    }
}

/// Returns the positions of all elements, and the y of the bottom edge.
fn lay_out(
    view: &View,
    workers: &[&WorkerView],
    width: f64,
    control_only: bool,
) -> (StageLayout, f64) {
    let replicated = !view.control.is_empty();
    let inner_width = width - 2.0 * MARGIN;
    let is_stacked = !control_only && width < SIDE_BY_SIDE_WIDTH;
    // A run with only services has no arrivals, so it needs no clients or gateway.
    let has_arrivals = !view.classes.is_empty() || view.services.is_empty();
    let control_width = match (control_only, replicated) {
        (true, _) => inner_width.min(460.0),
        _ if is_stacked => {
            inner_width - if has_arrivals { SOURCES_WIDTH + COLUMN_GAP } else { 0.0 }
        }
        (_, true) => ((inner_width - SOURCES_WIDTH - 2.0 * COLUMN_GAP) * 0.52).clamp(220.0, 440.0),
        _ => 176.0,
    };
    let left = match (control_only, has_arrivals) {
        (true, _) => (width - control_width) / 2.0,
        (_, true) => MARGIN + SOURCES_WIDTH + COLUMN_GAP,
        _ => MARGIN,
    };
    // Leave space for the names beside the nodes.
    let side = if replicated {
        control_width.min(460.0) - if control_only { 120.0 } else { 56.0 }
    } else {
        132.0
    };
    let ring_top = TOP + if replicated { 34.0 } else { 0.0 };
    let ring_height = if !replicated {
        152.0
    } else {
        side * if view.control.len() % 2 == 1 { 0.92 } else { 0.96 } + 34.0
    };
    let grid_x = if is_stacked { MARGIN } else { left + control_width + COLUMN_GAP };
    let grid_width = width - MARGIN - grid_x;
    let sizes = card_grid(workers.len(), grid_width, ring_height, view, is_stacked);
    let rows = workers.len().div_ceil(sizes.columns.max(1)) as f64;
    let grid_height = match workers.len() {
        _ if control_only => 0.0,
        0 => 0.0,
        count if count > CARDS_MAX => ring_height.max(260.0),
        _ => rows * (sizes.height + CARD_ROW_GAP) - CARD_ROW_GAP,
    };
    let queue_height = if view.binding == Binding::Late { 70.0 } else { 0.0 };
    let sources_height = view.classes.len().min(CLIENTS_MAX) as f64 * 26.0 + 130.0;
    let adjacent_height = if is_stacked { 0.0 } else { grid_height };
    let body_height = (ring_height + queue_height).max(adjacent_height).max(if control_only {
        0.0
    } else {
        sources_height
    });
    let mut layout = StageLayout { clients_in_column: true, ..StageLayout::default() };
    let y_offset = ((body_height - queue_height - ring_height) / 2.0).clamp(0.0, 60.0);
    if replicated {
        let area = Rect {
            x: left + (control_width - side) / 2.0,
            y: ring_top + y_offset,
            width: side,
            height: side,
        };
        layout.control_plane = Rect {
            x: area.x + side * 0.14,
            y: area.y + side * 0.14,
            width: side * 0.72,
            height: side * 0.72,
        };
        layout.rects.extend(ring::node_rects(&view.control, area));
    } else {
        layout.control_plane = Rect {
            x: left + (control_width - side) / 2.0,
            y: TOP + y_offset + 10.0,
            width: side,
            height: side,
        };
    }
    if control_only {
        return (layout, TOP + body_height);
    }
    let grid_top = if is_stacked { TOP + body_height + HEADING_HEIGHT } else { TOP };
    let bottom =
        if is_stacked && grid_height > 0.0 { grid_top + grid_height } else { TOP + body_height };
    layout.worker_grid = Rect { x: grid_x, y: grid_top, width: grid_width, height: grid_height };
    if workers.len() <= CARDS_MAX {
        for (index, worker) in workers.iter().enumerate() {
            let column = (index % sizes.columns) as f64;
            let row = (index / sizes.columns) as f64;
            let x = grid_x + column * (sizes.width + CARD_ROW_GAP);
            let y = grid_top + row * (sizes.height + CARD_ROW_GAP);
            layout.rects.insert(
                Site::Worker(worker.id),
                Rect { x, y, width: sizes.width, height: sizes.height },
            );
        }
    }
    if !has_arrivals {
        return (layout, bottom);
    }
    let clients = view.classes.len().min(CLIENTS_MAX) as f64;
    let gateway_y =
        (TOP + (body_height * 0.5).max(clients * 26.0 + 20.0)).min(TOP + body_height - 90.0);
    let pitch = ((gateway_y - TOP - 12.0) / clients.max(1.0)).min(44.0);
    for (index, class) in view.classes.iter().take(CLIENTS_MAX).enumerate() {
        let y = TOP + index as f64 * pitch + (pitch - 20.0) / 2.0;
        layout.rects.insert(
            Site::Client(class.id),
            Rect { x: MARGIN + 30.0, y, width: SOURCES_WIDTH - 30.0, height: 20.0 },
        );
    }
    layout.rects.insert(
        Site::Gateway,
        Rect { x: MARGIN, y: gateway_y, width: SOURCES_WIDTH, height: 90.0 },
    );
    (layout, bottom)
}

fn card_grid(
    count: usize,
    width: f64,
    target_height: f64,
    view: &View,
    is_stacked: bool,
) -> CardGrid {
    let mut space = if count < FEW_WORKERS { CardLimits::LARGE } else { CardLimits::SMALL };
    if view.binding == Binding::Late {
        // Tasks wait in the central queue, so cards need no slots for them.
        space.slots = 0;
    }
    if count > MANY_WORKERS {
        let columns = (((width + CARD_ROW_GAP) / (84.0 + CARD_ROW_GAP)) as usize).max(1);
        return CardGrid {
            columns,
            width: (width - (columns - 1) as f64 * CARD_ROW_GAP) / columns as f64,
            height: 46.0,
            space,
        };
    }
    let max_columns = (((width + CARD_ROW_GAP) / (118.0 + CARD_ROW_GAP)) as usize).max(1);
    let preferred_columns = if is_stacked {
        count.div_ceil(count.div_ceil(max_columns).max(1))
    } else if count < FEW_WORKERS {
        1
    } else {
        let (best_column_count, _) = column_counts(count);
        best_column_count
    };
    let columns = preferred_columns.min(max_columns).max(1);
    let rows = count.div_ceil(columns).max(1) as f64;
    let min_height = if view.services.is_empty() { 104.0 } else { 122.0 };
    let height = ((target_height - (rows - 1.0) * CARD_ROW_GAP) / rows).clamp(min_height, 150.0);
    CardGrid {
        columns,
        width: (width - (columns - 1) as f64 * CARD_ROW_GAP) / columns as f64,
        height,
        space,
    }
}

fn draw_headings(svg: &mut SvgBuilder, lang: Lang, layout: &StageLayout, width: f64) {
    let style = TextStyle::new(12.0, Colour::MutedText).bold().centred();
    if layout.rects.contains_key(&Site::Gateway) {
        svg.text(MARGIN + SOURCES_WIDTH / 2.0, 28.0, style, lang.translate(Text::Arrivals));
    }
    svg.text(layout.control_plane.middle().x, 28.0, style, lang.translate(Text::ControlPlane));
    if layout.worker_grid.height > 0.0 {
        let x = (layout.worker_grid.x + width - MARGIN) / 2.0;
        let y = layout.worker_grid.y - TOP + 28.0;
        if layout.worker_grid.y > TOP {
            svg.text(
                MARGIN,
                y,
                TextStyle::new(12.0, Colour::MutedText).bold(),
                lang.translate(Text::Workers),
            )
        } else {
            svg.text(x, y, style, lang.translate(Text::Workers))
        }
    }
}

/// Draws the clients, and the gateway with the current policies.
fn draw_clients_and_gateway(svg: &mut SvgBuilder, frame: &Frame, lang: Lang, layout: &StageLayout) {
    let view = &frame.view;
    for class in view.classes.iter().take(CLIENTS_MAX) {
        let Some(rect) = layout.rects.get(&Site::Client(class.id)) else { continue };
        svg.rect(
            [rect.x, rect.y, rect.width, rect.height],
            0.0,
            Style::fill(Colour::StageBackground),
        );
        draw_class_symbol(svg, class.id.0, [rect.x + 10.0, rect.y + 10.0], 12.0, Style::fill);
        svg.text(
            rect.x + 24.0,
            rect.y + 14.2,
            TextStyle::new(12.0, Colour::MutedText),
            &truncate(&frame.class_name(lang, class.id), 12.0, rect.width - 24.0),
        );
    }
    let Some(rect) = layout.rects.get(&Site::Gateway) else { return };
    let x = rect.middle().x;
    svg.rect(
        [rect.x, rect.y, rect.width, rect.height],
        12.0,
        Style::fill(Colour::Panel).with_outline(Colour::Line, 1.0),
    );
    svg.text(
        x,
        rect.y + 22.0,
        TextStyle::new(13.5, Colour::Text).bold().centred(),
        lang.translate(Text::Gateway),
    );
    let [balancer, queue] = policy_names(view, lang);
    let rate = lang
        .translate_with(Text::GatewayThroughput, &[&numbers::format_rate(view.metrics.throughput)]);
    for (index, line) in [balancer, queue, &rate].into_iter().enumerate() {
        let y = rect.y + 41.0 + index as f64 * 18.0;
        svg.text(
            x,
            y,
            TextStyle::new(12.0, Colour::MutedText).centred(),
            &truncate(line, 12.0, rect.width - 12.0),
        );
    }
    if partitions::unreachable_replicas(view).contains_key(&Site::Gateway) {
        card::draw_partition_mark(svg, [rect.x + rect.width - 16.0, rect.y + 17.0]);
    }
}

fn draw_worker_cards(
    svg: &mut SvgBuilder,
    frame: &Frame,
    lang: Lang,
    layout: &StageLayout,
    workers: &[&WorkerView],
    legend: &mut Legend,
) {
    let unreachable = partitions::unreachable_replicas(&frame.view);
    let space = card_grid(workers.len(), layout.worker_grid.width, 0.0, &frame.view, false).space;
    let containers_only = frame.view.classes.is_empty() && !frame.view.services.is_empty();
    for worker in workers {
        let site = Site::Worker(worker.id);
        let unreachable_label = unreachable.get(&site).map(|ids| {
            let names: Vec<String> = ids.iter().map(|id| frame.replica_name(*id)).collect();
            lang.translate_with(Text::CutOffFromNodes, &[&names.join(" ")])
        });
        if let Some(rect) = layout.rects.get(&site) {
            card::draw_worker_card(
                svg,
                lang,
                &WorkerModel::new(worker, &frame.view, space, unreachable_label),
                worker,
                *rect,
                containers_only,
                legend,
            );
        }
    }
}

/// Draws the workers as a heat map, for clusters that are too large for cards.
fn draw_heat_map(svg: &mut SvgBuilder, layout: &StageLayout, workers: &[&WorkerView]) {
    use crate::layout::heat_map::LoadLevel;
    let grid = layout.worker_grid;
    let regions =
        workers.iter().map(|worker| (worker.id, worker.region, worker.region_name.as_str()));
    let map = Map::new(regions, grid.width - 16.0, grid.height - 16.0);
    svg.rect(
        [grid.x, grid.y, grid.width, grid.height],
        8.0,
        Style::fill(Colour::Panel).with_outline(Colour::Line, 1.0),
    );
    for (tile, worker) in map.tiles.iter().zip(workers) {
        let (colour, opacity) = match LoadLevel::from_worker(worker) {
            LoadLevel::Down => (Colour::Bad, 0.85),
            LoadLevel::Idle => (Colour::MutedText, 0.18),
            LoadLevel::Busy => (Colour::Accent, 0.42),
            LoadLevel::Warm => (Colour::Orange, 0.75),
            LoadLevel::Hot => (Colour::Orange, 1.0),
        };
        let side = tile.side();
        let rect = [grid.x + 8.0 + tile.x, grid.y + 8.0 + tile.y, side, side];
        svg.rect(
            rect,
            if side > 8.0 { 2.0 } else { 0.0 },
            Style::fill(colour).fill_opacity(opacity),
        );
    }
    for (name, x, y) in &map.region_labels {
        svg.text(grid.x + 8.0 + x, grid.y + 8.0 + y, TextStyle::new(11.0, Colour::MutedText), name);
    }
}

/// Draws the central queue, which is used when tasks are bound to nodes late.
fn draw_central_queue(
    svg: &mut SvgBuilder,
    frame: &Frame,
    lang: Lang,
    layout: &StageLayout,
    legend: &mut Legend,
) {
    let queue = &frame.view.central;
    let area = ring_area(layout);
    let (x, y) = if frame.view.control.is_empty() {
        (
            layout.control_plane.middle().x,
            layout.control_plane.y + layout.control_plane.height + 28.0,
        )
    } else {
        (area.middle().x, area.y + area.height * 0.92 + 14.0)
    };
    let shown: Vec<TaskChip> = queue
        .tasks
        .iter()
        .take(CENTRAL_TASKS_MAX)
        .map(|task| TaskChip::new(task, frame.view.now))
        .collect();
    if layout.worker_grid.y > TOP {
        // Cover the track to the workers, which passes behind the queue.
        svg.rect(
            [x - 86.0, y - 12.0, 172.0, 28.0 + shown.len().div_ceil(10) as f64 * 17.0],
            0.0,
            Style::fill(Colour::StageBackground),
        );
    }
    for (index, task) in shown.iter().enumerate() {
        let row = index / 10;
        let column = index % 10;
        let row_length = shown.len().saturating_sub(row * 10).min(10) as f64;
        let left = x - (row_length - 1.0) * 8.5;
        card::draw_waiting_task(
            svg,
            task,
            [left + column as f64 * 17.0, y + row as f64 * 17.0],
            lang,
            legend,
        );
    }
    let label = match queue.length {
        0 => lang.translate(Text::CentralQueueEmpty).to_owned(),
        count => lang.translate_with(Text::CentralQueue, &[&count.to_string()]),
    };
    let y = y + shown.len().div_ceil(10) as f64 * 17.0 + 8.0;
    svg.text(x, y, TextStyle::new(11.5, Colour::MutedText).centred(), &label);
}

/// Draws a message at its current position, with an arrow for its direction.
pub fn draw_message_in_flight(
    svg: &mut SvgBuilder,
    view: &View,
    layout: &StageLayout,
    message: &MessageView,
) {
    let Some(track) = layout.track(message.from, message.to) else { return };
    let progress =
        view.now.since(message.sent).0 as f64 / message.due.since(message.sent).0.max(1) as f64;
    let position = track.point_at(progress);
    let before = track.point_at((progress - 0.01).max(0.0));
    let after = track.point_at((progress + 0.01).min(1.0));
    let (dx, dy) = (after.x - before.x, after.y - before.y);
    let length = (dx * dx + dy * dy).sqrt();
    if length > 1e-6 && shape_css_classes(message.what) != "heartbeat" {
        let angle = libm::atan2(dy, dx).to_degrees();
        let colour = match colour_source_of(message, view) {
            message::ColourSource::Term(term) => Colour::for_term(term),
            message::ColourSource::Class(class) => Colour::for_class(class),
            message::ColourSource::None => Colour::MutedText,
        };
        ring::draw_arrowhead(
            svg,
            [position.x + dx / length * 10.0, position.y + dy / length * 10.0],
            angle,
            4.5,
            colour,
        );
    }
    let colour_source = colour_source_of(message, view);
    let granted = message.granted;
    legend::draw_message_symbol(
        svg,
        message.what,
        colour_source,
        message.lost,
        granted,
        [position.x, position.y],
        Colour::StageBackground,
    );
}

/// Returns the legend for the container symbols.
fn container_legend(lang: Lang) -> Legend {
    use switchyard::view::ContainerStatus::{BackingOff, Pulling, Ready, Started};
    let entry =
        |status| (Symbol::Container(status), lang.translate(status_text(status)).to_owned());
    [Pulling, Started, Ready, BackingOff].into_iter().map(entry).collect()
}

/// Returns the legend for the kinds of message in `messages`.
fn message_legend(lang: Lang, messages: &[MessageView]) -> Legend {
    let mut legend = Legend::new();
    for (shape, message_kind, text) in [
        ("request", MessageKind::Submit, Text::Request),
        ("reply", MessageKind::Reply, Text::Reply),
        ("heartbeat", MessageKind::Heartbeat, Text::Heartbeat),
    ] {
        if messages.iter().any(|message| shape_css_classes(message.what).starts_with(shape)) {
            add_to_legend(&mut legend, lang, Symbol::Message(message_kind, None), text);
        }
    }
    for (granted, text) in [(true, Text::Granted), (false, Text::Refused)] {
        if messages.iter().any(|message| message.granted == Some(granted)) {
            add_to_legend(
                &mut legend,
                lang,
                Symbol::Message(MessageKind::Reply, Some(granted)),
                text,
            );
        }
    }
    legend
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use crate::still::WIDTH_RANGE;
    use switchyard::builtin;
    use switchyard::clock::Time;

    #[test]
    fn layout_stays_inside_the_figure_at_every_width() {
        for key in [
            "playground",
            "sixteen-queues",
            "convoy-fcfs",
            "leader-crash",
            "rolling-update",
            "random-cluster",
        ] {
            let mut player = Player::new(builtin::scenario(key).unwrap()).unwrap();
            player.seek(Time(6_000_000));
            let view = &player.frame().view;
            let workers: Vec<_> = view.workers.iter().collect();
            for width in [*WIDTH_RANGE.start(), 560, 639, 640, 800, 1_200].map(f64::from) {
                let (layout, bottom) = lay_out(view, &workers, width, false);
                for (site, rect) in &layout.rects {
                    let inside = rect.x >= 0.0
                        && rect.x + rect.width <= width
                        && rect.y + rect.height <= bottom;
                    assert!(
                        inside,
                        "{key} at {width}: {site:?} {rect:?}, and the end is at {bottom}"
                    );
                }
            }
        }
    }
}
