//! The stage as it stands at one moment: gateway, control plane and workers, and what is on its way between them.
//!
//! Places are reckoned here where the page leaves them to its style sheet; tracks, glyphs and faces are the page's own.

use super::legend::{self, Legend, Symbol, add_to_legend, chip};
use super::text_fit::truncate;
use super::{card, ring};
use crate::frame::Frame;
use crate::layout::card::{CardSpace, Chip, WorkerModel};
use crate::layout::geometry::Rect;
use crate::layout::map::MapLayout as Map;
use crate::layout::message::{self, hue_of, shape_of};
use crate::layout::partitions;
use crate::layout::stage::{CARDS_MAX, CENTRAL_TASKS_MAX, FEW_WORKERS, MANY_WORKERS, column_counts, policies_label};
use crate::layout::tracks::{GAP, StageLayout};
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
const COLUMN_GAP: f64 = 28.0;
/// Where columns begin, below their headings.
const TOP: f64 = 46.0;
/// Below this width workers stand under the control plane, as on a phone: beside it there is no room for them.
const SIDE_BY_SIDE_WIDTH: f64 = 640.0;
/// The height of the heading of workers that stand below.
const HEADING: f64 = 40.0;

/// How many workers stand beside each other, how large each is, and how much it has room for.
struct Cards {
    columns: usize,
    width: f64,
    height: f64,
    space: CardSpace,
}

/// Draws the stage; tells how high it is.
pub fn stage(pen: &mut SvgBuilder, frame: &Frame, lang: Lang, width: f64, with_legend: bool) -> f64 {
    let view = &frame.view;
    let workers: Vec<&WorkerView> = view.workers.iter().filter(|worker| worker.health != Health::Removed).collect();
    let bare = !view.control.is_empty() && view.workers.is_empty() && view.classes.is_empty();
    let mut legend = Legend::new();
    let (plan, bottom) = lay_out(view, &workers, width, bare);
    if !bare {
        headings(pen, lang, &plan, width);
        pen.path(&plan.rails(), Style::line(Colour::Link, 1.2));
        sources(pen, frame, lang, &plan);
    }
    let hub = ring_area(&plan);
    if view.control.is_empty() {
        ring::disc(pen, frame, lang, plan.hub)
    } else {
        ring::mesh(pen, frame, lang, hub, &mut legend)
    }
    if !bare && view.binding == Binding::Late {
        central_queue(pen, frame, lang, &plan, &mut legend);
    }
    if workers.len() > CARDS_MAX {
        map(pen, &plan, &workers)
    } else {
        cards(pen, frame, lang, &plan, &workers, &mut legend)
    }
    if !view.control.is_empty() {
        ring::glyphs(pen, frame, lang, hub, &mut legend);
    }
    for message in &view.messages {
        message_in_flight(pen, view, &plan, message);
    }
    if !with_legend {
        return bottom + 12.0;
    }
    let mut all = message_legend(lang, &view.messages);
    all.extend(legend);
    all.extend(legend::class_legend(frame, lang));
    if !view.services.is_empty() {
        all.extend(container_legend(lang));
    }
    bottom + 14.0 + legend::legend(pen, &all, [MARGIN, bottom + 14.0], width - 2.0 * MARGIN, Colour::Stage)
}

/// The ring's box around its hub, which is inset by a seventh.
fn ring_area(plan: &StageLayout) -> Rect {
    let side = plan.hub.width / 0.72;
    Rect { x: plan.hub.x - side * 0.14, y: plan.hub.y - side * 0.14, width: side, height: side }
}

/// Where everything stands, and where all of it ends.
fn lay_out(view: &View, workers: &[&WorkerView], width: f64, bare: bool) -> (StageLayout, f64) {
    let replicated = !view.control.is_empty();
    let inner = width - 2.0 * MARGIN;
    let below = !bare && width < SIDE_BY_SIDE_WIDTH;
    // Without a workload, nothing enters.
    let entered = !view.classes.is_empty() || view.services.is_empty();
    let plane = match (bare, replicated) {
        (true, _) => inner.min(460.0),
        _ if below => inner - if entered { SOURCES_WIDTH + COLUMN_GAP } else { 0.0 },
        (_, true) => ((inner - SOURCES_WIDTH - 2.0 * COLUMN_GAP) * 0.52).clamp(220.0, 440.0),
        _ => 176.0,
    };
    let left = match (bare, entered) {
        (true, _) => (width - plane) / 2.0,
        (_, true) => MARGIN + SOURCES_WIDTH + COLUMN_GAP,
        _ => MARGIN,
    };
    // Beside the discs stand names.
    let side = if replicated { plane.min(460.0) - if bare { 120.0 } else { 56.0 } } else { 132.0 };
    let ring_top = TOP + if replicated { 34.0 } else { 0.0 };
    let ring_high =
        if !replicated { 152.0 } else { side * if view.control.len() % 2 == 1 { 0.92 } else { 0.96 } + 34.0 };
    let grid_x = if below { MARGIN } else { left + plane + COLUMN_GAP };
    let grid_width = width - MARGIN - grid_x;
    let sizes = sizes(workers.len(), grid_width, ring_high, view, below);
    let rows = workers.len().div_ceil(sizes.columns.max(1)) as f64;
    let grid_high = match workers.len() {
        _ if bare => 0.0,
        0 => 0.0,
        count if count > CARDS_MAX => ring_high.max(260.0),
        _ => rows * (sizes.height + GAP) - GAP,
    };
    let queue = if view.binding == Binding::Late { 70.0 } else { 0.0 };
    let sources_high = view.classes.len().min(8) as f64 * 26.0 + 130.0;
    let beside = if below { 0.0 } else { grid_high };
    let body = (ring_high + queue).max(beside).max(if bare { 0.0 } else { sources_high });
    let mut plan = StageLayout { clients_in_column: true, ..StageLayout::default() };
    let down = ((body - queue - ring_high) / 2.0).clamp(0.0, 60.0);
    if replicated {
        let area = Rect { x: left + (plane - side) / 2.0, y: ring_top + down, width: side, height: side };
        plan.hub = Rect { x: area.x + side * 0.14, y: area.y + side * 0.14, width: side * 0.72, height: side * 0.72 };
        plan.rects.extend(ring::node_rects(&view.control, area));
    } else {
        plan.hub = Rect { x: left + (plane - side) / 2.0, y: TOP + down + 10.0, width: side, height: side };
    }
    if bare {
        return (plan, TOP + body);
    }
    let grid_top = if below { TOP + body + HEADING } else { TOP };
    let bottom = if below && grid_high > 0.0 { grid_top + grid_high } else { TOP + body };
    plan.grid = Rect { x: grid_x, y: grid_top, width: grid_width, height: grid_high };
    if workers.len() <= CARDS_MAX {
        for (place, worker) in workers.iter().enumerate() {
            let column = (place % sizes.columns) as f64;
            let row = (place / sizes.columns) as f64;
            let x = grid_x + column * (sizes.width + GAP);
            let y = grid_top + row * (sizes.height + GAP);
            plan.rects.insert(Site::Worker(worker.id), Rect { x, y, width: sizes.width, height: sizes.height });
        }
    }
    if !entered {
        return (plan, bottom);
    }
    let clients = view.classes.len().min(8) as f64;
    let gateway_y = (TOP + (body * 0.5).max(clients * 26.0 + 20.0)).min(TOP + body - 90.0);
    let pitch = ((gateway_y - TOP - 12.0) / clients.max(1.0)).min(44.0);
    for (place, class) in view.classes.iter().take(8).enumerate() {
        let y = TOP + place as f64 * pitch + (pitch - 20.0) / 2.0;
        plan.rects
            .insert(Site::Client(class.id), Rect { x: MARGIN + 30.0, y, width: SOURCES_WIDTH - 30.0, height: 20.0 });
    }
    plan.rects.insert(Site::Gateway, Rect { x: MARGIN, y: gateway_y, width: SOURCES_WIDTH, height: 90.0 });
    (plan, bottom)
}

fn sizes(count: usize, width: f64, high: f64, view: &View, below: bool) -> Cards {
    let mut space = if count < FEW_WORKERS { CardSpace::LARGE } else { CardSpace::SMALL };
    if view.binding == Binding::Late {
        space.slots = 0;
    }
    if count > MANY_WORKERS {
        let columns = (((width + GAP) / (84.0 + GAP)) as usize).max(1);
        return Cards { columns, width: (width - (columns - 1) as f64 * GAP) / columns as f64, height: 46.0, space };
    }
    let fits = (((width + GAP) / (118.0 + GAP)) as usize).max(1);
    let wanted = if below {
        count.div_ceil(count.div_ceil(fits).max(1))
    } else if count < FEW_WORKERS {
        1
    } else {
        column_counts(count).0
    };
    let columns = wanted.min(fits).max(1);
    let rows = count.div_ceil(columns).max(1) as f64;
    let least = if view.services.is_empty() { 104.0 } else { 122.0 };
    let height = ((high - (rows - 1.0) * GAP) / rows).clamp(least, 150.0);
    Cards { columns, width: (width - (columns - 1) as f64 * GAP) / columns as f64, height, space }
}

fn headings(pen: &mut SvgBuilder, lang: Lang, plan: &StageLayout, width: f64) {
    let kind = TextStyle::new(12.0, Colour::Soft).bold().middle();
    if plan.rects.contains_key(&Site::Gateway) {
        pen.text(MARGIN + SOURCES_WIDTH / 2.0, 28.0, kind, lang.translate(Text::Arrivals));
    }
    pen.text(plan.hub.middle().x, 28.0, kind, lang.translate(Text::ControlPlane));
    if plan.grid.height > 0.0 {
        let x = (plan.grid.x + width - MARGIN) / 2.0;
        let y = plan.grid.y - TOP + 28.0;
        if plan.grid.y > TOP {
            pen.text(MARGIN, y, TextStyle::new(12.0, Colour::Soft).bold(), lang.translate(Text::Workers))
        } else {
            pen.text(x, y, kind, lang.translate(Text::Workers))
        }
    }
}

/// The clients, and the gateway with the policies in force.
fn sources(pen: &mut SvgBuilder, frame: &Frame, lang: Lang, plan: &StageLayout) {
    let view = &frame.view;
    for class in view.classes.iter().take(8) {
        let Some(at) = plan.rects.get(&Site::Client(class.id)) else { continue };
        pen.rect([at.x, at.y, at.width, at.height], 0.0, Style::fill(Colour::Stage));
        chip(pen, class.id.0, [at.x + 10.0, at.y + 10.0], 12.0, Style::fill);
        pen.text(
            at.x + 24.0,
            at.y + 14.2,
            TextStyle::new(12.0, Colour::Soft),
            &truncate(&frame.class_name(lang, class.id), 12.0, at.width - 24.0),
        );
    }
    let Some(at) = plan.rects.get(&Site::Gateway) else { return };
    let x = at.middle().x;
    pen.rect([at.x, at.y, at.width, at.height], 12.0, Style::fill(Colour::Panel).edge(Colour::Line, 1.0));
    pen.text(x, at.y + 22.0, TextStyle::new(13.5, Colour::Text).bold().middle(), lang.translate(Text::Gateway));
    let [balancer, queue] = policies_label(view, lang);
    let rate = lang.fill(Text::GatewayThroughput, &[&numbers::format_rate(view.metrics.throughput)]);
    for (place, line) in [balancer, queue, &rate].into_iter().enumerate() {
        let y = at.y + 41.0 + place as f64 * 18.0;
        pen.text(x, y, TextStyle::new(12.0, Colour::Soft).middle(), &truncate(line, 12.0, at.width - 12.0));
    }
    if partitions::unreachable(view).contains_key(&Site::Gateway) {
        card::partition_mark(pen, [at.x + at.width - 16.0, at.y + 17.0]);
    }
}

fn cards(
    pen: &mut SvgBuilder,
    frame: &Frame,
    lang: Lang,
    plan: &StageLayout,
    workers: &[&WorkerView],
    legend: &mut Legend,
) {
    let unreachable = partitions::unreachable(&frame.view);
    let room = sizes(workers.len(), plan.grid.width, 0.0, &frame.view, false).space;
    let taskless = frame.view.classes.is_empty() && !frame.view.services.is_empty();
    for worker in workers {
        let site = Site::Worker(worker.id);
        let cut = unreachable.get(&site).map(|ids| {
            let names: Vec<String> = ids.iter().map(|id| frame.replica_name(*id)).collect();
            lang.fill(Text::CutFrom, &[&names.join(" ")])
        });
        if let Some(at) = plan.rects.get(&site) {
            card::card(pen, lang, &WorkerModel::of(worker, &frame.view, room, cut), worker, *at, taskless, legend);
        }
    }
}

/// Too many workers for cards: a tile each.
fn map(pen: &mut SvgBuilder, plan: &StageLayout, workers: &[&WorkerView]) {
    use crate::layout::map::Heat;
    let grid = plan.grid;
    let regions = workers.iter().map(|worker| (worker.id, worker.region, worker.region_name.as_str()));
    let map = Map::of(regions, grid.width - 16.0, grid.height - 16.0);
    pen.rect([grid.x, grid.y, grid.width, grid.height], 8.0, Style::fill(Colour::Panel).edge(Colour::Line, 1.0));
    for (tile, worker) in map.tiles.iter().zip(workers) {
        let (colour, opacity) = match Heat::of(worker) {
            Heat::Down => (Colour::Bad, 0.85),
            Heat::Idle => (Colour::Soft, 0.18),
            Heat::Busy => (Colour::Accent, 0.42),
            Heat::Warm => (Colour::Class1, 0.75),
            Heat::Hot => (Colour::Class1, 1.0),
        };
        let side = tile.side();
        let at = [grid.x + 8.0 + tile.x, grid.y + 8.0 + tile.y, side, side];
        pen.rect(at, if side > 8.0 { 2.0 } else { 0.0 }, Style::fill(colour).fill_opacity(opacity));
    }
    for (name, x, y) in &map.names {
        pen.text(grid.x + 8.0 + x, grid.y + 8.0 + y, TextStyle::new(11.0, Colour::Soft), name);
    }
}

/// The queue in the middle, where tasks are bound to nodes late.
fn central_queue(pen: &mut SvgBuilder, frame: &Frame, lang: Lang, plan: &StageLayout, legend: &mut Legend) {
    let queue = &frame.view.central;
    let area = ring_area(plan);
    let (x, y) = if frame.view.control.is_empty() {
        (plan.hub.middle().x, plan.hub.y + plan.hub.height + 28.0)
    } else {
        (area.middle().x, area.y + area.height * 0.92 + 14.0)
    };
    let shown: Vec<Chip> =
        queue.tasks.iter().take(CENTRAL_TASKS_MAX).map(|task| Chip::of(task, frame.view.now)).collect();
    if plan.grid.y > TOP {
        // The way down to the workers goes behind it.
        pen.rect(
            [x - 86.0, y - 12.0, 172.0, 28.0 + shown.len().div_ceil(10) as f64 * 17.0],
            0.0,
            Style::fill(Colour::Stage),
        );
    }
    for (place, task) in shown.iter().enumerate() {
        let row = place / 10;
        let column = place % 10;
        let wide = shown.len().saturating_sub(row * 10).min(10) as f64;
        let left = x - (wide - 1.0) * 8.5;
        card::task(pen, task, [left + column as f64 * 17.0, y + row as f64 * 17.0], lang, legend);
    }
    let said = match queue.length {
        0 => lang.translate(Text::NoneWaitsHere).to_owned(),
        count => lang.fill(Text::CentralQueue, &[&count.to_string()]),
    };
    let y = y + shown.len().div_ceil(10) as f64 * 17.0 + 8.0;
    pen.text(x, y, TextStyle::new(11.5, Colour::Soft).middle(), &said);
}

/// A message where it is now, and which way it goes.
pub fn message_in_flight(pen: &mut SvgBuilder, view: &View, plan: &StageLayout, message: &MessageView) {
    let Some(track) = plan.track(message.from, message.to) else { return };
    let share = view.now.since(message.sent).0 as f64 / message.due.since(message.sent).0.max(1) as f64;
    let at = track.at(share);
    let before = track.at((share - 0.01).max(0.0));
    let after = track.at((share + 0.01).min(1.0));
    let (dx, dy) = (after.x - before.x, after.y - before.y);
    let far = (dx * dx + dy * dy).sqrt();
    if far > 1e-6 && shape_of(message.what) != "heartbeat" {
        let angle = libm::atan2(dy, dx).to_degrees();
        let colour = match hue_of(message, view) {
            message::Hue::Term(term) => Colour::term(term),
            message::Hue::Class(class) => Colour::class(class),
            message::Hue::None => Colour::Soft,
        };
        ring::arrowhead(pen, [at.x + dx / far * 10.0, at.y + dy / far * 10.0], angle, 4.5, colour);
    }
    let hue = hue_of(message, view);
    let granted = message.granted;
    legend::message(pen, message.what, hue, message.lost, granted, [at.x, at.y], Colour::Stage);
}

/// What the boxes on the cards mean.
fn container_legend(lang: Lang) -> Legend {
    use switchyard::view::ContainerStatus::{BackingOff, Pulling, Ready, Started};
    let mean = |status| (Symbol::Container(status), lang.translate(status_text(status)).to_owned());
    [Pulling, Started, Ready, BackingOff].into_iter().map(mean).collect()
}

/// What the messages that are on their way mean.
fn message_legend(lang: Lang, messages: &[MessageView]) -> Legend {
    let mut legend = Legend::new();
    for (shape, what, text) in [
        ("request", MessageKind::Submit, Text::Request),
        ("reply", MessageKind::Reply, Text::Reply),
        ("heartbeat", MessageKind::Heartbeat, Text::Heartbeat),
    ] {
        if messages.iter().any(|message| shape_of(message.what).starts_with(shape)) {
            add_to_legend(&mut legend, lang, Symbol::Message(what, None), text);
        }
    }
    for (granted, text) in [(true, Text::Granted), (false, Text::Refused)] {
        if messages.iter().any(|message| message.granted == Some(granted)) {
            add_to_legend(&mut legend, lang, Symbol::Message(MessageKind::Reply, Some(granted)), text);
        }
    }
    legend
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use crate::still::WIDTHS;
    use switchyard::builtin;
    use switchyard::clock::Time;

    #[test]
    fn nothing_stands_outside_the_figure_however_narrow_it_is() {
        for key in ["playground", "sixteen-queues", "convoy-fcfs", "leader-crash", "rolling-update", "random-cluster"] {
            let mut player = Player::new(builtin::scenario(key).unwrap()).unwrap();
            player.seek(Time(6_000_000));
            let view = &player.frame().view;
            let workers: Vec<_> = view.workers.iter().collect();
            for width in [*WIDTHS.start(), 560, 639, 640, 800, 1_200].map(f64::from) {
                let (plan, bottom) = lay_out(view, &workers, width, false);
                for (site, place) in &plan.rects {
                    let inside = place.x >= 0.0 && place.x + place.width <= width && place.y + place.height <= bottom;
                    assert!(inside, "{key} at {width}: {site:?} {place:?}, and the end is at {bottom}");
                }
            }
        }
    }
}
