//! Containers as tiles on their nodes, those that have none, and the nodes on order.
//!
//! The groups flow in lines, with the largest tiles that fit. Where none fit, all containers are one group.

use super::model::{Model, colour};
use crate::parts::{centred_label, label, pending_style, small_style, text_width};
use crate::subject::canvas::{ClickAction, button, keyed_group};
use crate::text::Text;
use crate::wording::container::status_text;
use switchyard::ids::NodeId;
use switchyard::trace::Retirement;
use switchyard::view::{ContainerStatus, ContainerView, Health, WorkerView};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

const GROUPS_MAX: usize = 40;
const TILES_MAX: usize = 200;
/// The most nodes, and the most containers, that can be touched.
const INTERACTIVE_MAX: usize = 12;
/// The height of a group's name, its margin, and the room between groups.
const HEAD: f64 = 24.0;
const MARGIN: f64 = 6.0;

struct Group<'a> {
    key: String,
    name: String,
    note: String,
    style: Style,
    node: Option<NodeId>,
    containers: Vec<&'a ContainerView>,
    /// Its containers, and the room for more; at least 1.
    slots: usize,
    /// Of a node on order: how far it is, and the time that is left.
    countdown: Option<(f64, String)>,
}

pub fn draw(pen: &mut SvgBuilder, model: &Model, area: Area) {
    let groups = groups(model);
    let Some(cells) = flow(&groups, area).filter(|_| !groups.is_empty()) else { return draw_all(pen, model, area) };
    for (place, (group, (cell, _))) in groups.iter().zip(&cells).enumerate() {
        keyed_group(pen, &group.key, (cell.x, cell.y), |pen| {
            let draw = |pen: &mut SvgBuilder| draw_group(pen, group, Area { x: 0.0, y: 0.0, ..*cell });
            match group.node.filter(|_| place < INTERACTIVE_MAX) {
                Some(node) => button(pen, ClickAction::Worker(node), &group.name, draw),
                None => draw(pen),
            }
        });
    }
    for (group, (cell, rows)) in groups.iter().zip(cells).filter(|(group, _)| group.countdown.is_none()) {
        let tile = |place| body(cell).cell(place, [group.slots.div_ceil(rows), rows.min(group.slots)], 4.0);
        for place in 0..group.slots {
            match group.containers.get(place) {
                Some(container) => draw_tile(pen, model, container, tile(place)),
                None if group.node.is_some() => pen.rect(tile(place), 5.0, Style::fill(Colour::Line).fill_opacity(0.4)),
                None => {}
            }
        }
    }
}

fn body(cell: Area) -> Area {
    Area::new(cell.x + MARGIN, cell.y + HEAD, cell.width - 2.0 * MARGIN, cell.height - HEAD - MARGIN)
}

/// None when there are too many.
fn groups<'a>(model: &Model<'a>) -> Vec<Group<'a>> {
    let lang = model.lang;
    let all = &model.frame.view.containers;
    let orders = model.world.ordered_nodes();
    if model.nodes().count() + orders.len() > GROUPS_MAX || all.len() > TILES_MAX {
        return Vec::new();
    }
    let plain = |key: String, name: &str, note: &str, style| {
        let name = name.to_owned();
        let note = note.to_owned();
        Group { key, name, note, style, node: None, containers: Vec::new(), slots: 2, countdown: None }
    };
    let retiring = model.world.retiring_nodes();
    let widest = all.iter().map(|it| it.demand[0]).fold(0.0, f64::max);
    let of_node = |node: &WorkerView| {
        let containers: Vec<_> = all.iter().filter(|container| container.node == Some(node.id)).collect();
        let room = if widest > 0.0 { ((node.capacity[0] / widest) as usize).min(8) } else { 2 };
        let (note, style) = state(model, node, retiring.iter().find(|(id, _)| *id == node.id).map(|(_, why)| *why));
        let group = plain(format!("node-{}", node.id.0), &node.name, &note, style);
        Group { node: Some(node.id), slots: room.max(containers.len()).max(1), containers, ..group }
    };
    let mut groups: Vec<_> = model.nodes().map(of_node).collect();
    let is_placed = |container: &ContainerView| groups.iter().any(|group| group.node == container.node);
    let pending: Vec<_> = all.iter().filter(|container| !is_placed(container)).collect();
    if !pending.is_empty() {
        let note =
            if pending.iter().all(|it| it.ruled_out.is_empty()) { "" } else { lang.translate(Text::AutoscaleNoRoom) };
        let group = plain("pending".to_owned(), lang.translate(Text::AutoscalePendingTitle), note, Style::default());
        groups.push(Group { slots: pending.len(), containers: pending, ..group });
    }
    for (place, (pool, due)) in orders.into_iter().enumerate() {
        let pool = &model.scenario.pools()[pool];
        let done = 1.0 - due.since(model.frame.view.now).0 as f64 / pool.startup.0.max(1) as f64;
        let countdown = Some((done, lang.fill(Text::AutoscaleToGo, &[&model.countdown(due)])));
        groups.push(Group {
            countdown,
            ..plain(format!("order-{place}"), &pool.name, lang.translate(Text::AutoscaleOnOrder), pending_style())
        });
    }
    groups
}

/// What stands beside a node's name, and its edge.
fn state(model: &Model, node: &WorkerView, retiring: Option<Retirement>) -> (String, Style) {
    let text = match (node.health, retiring) {
        (Health::Crashed, _) => Text::Crashed,
        (Health::Paused, _) => Text::Paused,
        (_, Some(Retirement::SpotNotice)) => Text::AutoscaleNotice,
        _ if node.cordoned || retiring.is_some() => Text::AutoscaleDraining,
        _ => {
            let price = model.elastic.map(|_| model.format_hourly(node.price));
            return (price.unwrap_or_default(), Style::fill(Colour::Panel).edge(Colour::Strong, 1.0));
        }
    };
    (model.lang.translate(text).to_owned(), Style::fill(Colour::BadWash).edge(Colour::Bad, 1.5))
}

/// The area of each group, and its rows of tiles.
fn flow(groups: &[Group], area: Area) -> Option<Vec<(Area, usize)>> {
    let sizes = [120.0, 90.0, 72.0, 58.0, 48.0, 40.0, 32.0, 24.0, 18.0, 13.0];
    sizes.into_iter().flat_map(|size| [1, 2, 3].map(|rows| (size, rows))).find_map(|(size, rows): (f64, usize)| {
        let wanted = |group: &Group| (group.slots.div_ceil(rows) as f64 * (size + 4.0) + 3.0 * MARGIN).max(68.0);
        let mut lines: Vec<Vec<f64>> = Vec::new();
        for across in groups.iter().map(wanted) {
            match lines.last_mut().filter(|line| line.iter().sum::<f64>() + across <= area.width + MARGIN) {
                Some(line) => line.push(across),
                None if across <= area.width + MARGIN => lines.push(vec![across]),
                None => return None,
            }
        }
        if lines.len() as f64 * (HEAD + 2.0 * MARGIN + rows as f64 * (0.7 * size + 4.0)) > area.height + MARGIN + 4.0 {
            return None;
        }
        let stretch = (area.width + MARGIN) / lines.iter().map(|line| line.iter().sum()).fold(1.0, f64::max);
        let mut cells = Vec::new();
        for (place, line) in lines.iter().enumerate() {
            let mut cell = area.cell(place, [1, lines.len()], MARGIN);
            for across in line {
                cells.push((Area { width: across * stretch - MARGIN, ..cell }, rows));
                cell.x += across * stretch;
            }
        }
        Some(cells)
    })
}

fn draw_group(pen: &mut SvgBuilder, group: &Group, area: Area) {
    pen.rect(area.inset(0.5, 0.5), 9.0, group.style);
    let head = area.inset(MARGIN + 1.0, 0.0);
    let kind = TextStyle::new(if area.width < 150.0 { 12.0 } else { 14.0 }, Colour::Text).bold();
    label(pen, (head.x, 17.0), kind, head.width, &group.name);
    if text_width(kind, &group.name) + text_width(small_style(), &group.note) + 4.0 <= head.width {
        pen.text(head.right(), 17.0, small_style().end(), &group.note);
    }
    let Some((done, left)) = &group.countdown else { return };
    let (text, bar) = body(area).split_top(body(area).height - 6.0, 0.0);
    pen.rect(bar, 3.0, Style::fill(Colour::Line));
    pen.rect(Area { width: bar.width * done, ..bar }, 3.0, Style::fill(Colour::Accent));
    let large = TextStyle::new(18.0, Colour::Text).bold();
    let is_large = text_width(large, left) + 4.0 <= text.width && text.height >= 30.0;
    centred_label(pen, text, if is_large { large } else { TextStyle::new(11.0, Colour::Text) }, &[left]);
}

fn draw_all(pen: &mut SvgBuilder, model: &Model, area: Area) {
    let all = &model.frame.view.containers;
    let lang = model.lang;
    let mut area = area;
    if area.height >= 60.0 {
        let nodes = lang.fill(Text::AutoscaleAllNodes, &[&model.nodes().count().to_string()]);
        pen.rect(area.inset(0.5, 0.5), 9.0, Style::fill(Colour::Panel).edge(Colour::Strong, 1.0));
        label(
            pen,
            (area.x + MARGIN, area.y + 17.0),
            TextStyle::new(13.0, Colour::Text).bold(),
            area.width / 2.0,
            &nodes,
        );
        area = body(area);
    }
    let most = TILES_MAX.min((area.width / 17.0) as usize * (area.height / 17.0) as usize);
    if all.len() > most {
        let more = lang.fill(Text::PictureMore, &[&(all.len() - most * 3 / 4).to_string()]);
        label(pen, (area.right(), area.bottom() - 4.0), small_style().end(), 0.25 * area.width, &more);
        area.width *= 0.75;
    }
    let shown = if all.len() > most { most * 3 / 4 } else { all.len() };
    let rows = ((shown as f64 * area.height / area.width).sqrt().round() as usize).max(1);
    for (place, container) in all[..shown].iter().enumerate() {
        draw_tile(pen, model, container, area.cell(place, [shown.div_ceil(rows).max(4), rows], 3.0));
    }
}

/// The word for a container's state, a sign for where the word has no room, its look, and the colour of its text.
fn appearance(model: &Model, container: &ContainerView) -> (Text, &'static str, Style, Colour) {
    let own = colour(container.service, container.version);
    let pale = Style::fill(own).fill_opacity(0.15).edge(own, 1.5);
    let bad = Style::fill(Colour::BadWash).edge(Colour::Bad, 1.5);
    match container.status {
        ContainerStatus::Pending => (Text::AutoscalePending, "?", bad.dash("4 3"), Colour::Bad),
        ContainerStatus::Placed | ContainerStatus::Pulling | ContainerStatus::Started => {
            (Text::AutoscaleStarting, "…", pale, Colour::Text)
        }
        ContainerStatus::Ready if container.failed_checks > 0 => (Text::AutoscaleFailing, "!", bad, Colour::Bad),
        ContainerStatus::Ready if model.is_warming(container) => {
            (Text::AutoscaleWarming, "~", Style::fill(Colour::Class1), Colour::OnClass)
        }
        ContainerStatus::Ready => (Text::CsReady, "", Style::fill(own), Colour::OnClass),
        ContainerStatus::BackingOff => (Text::AutoscaleBackingOff, "×", bad, Colour::Bad),
        status @ (ContainerStatus::Stopping | ContainerStatus::Completed) => {
            (status_text(status), "–", Style::fill(Colour::Line).edge(Colour::Strong, 1.0), Colour::Text)
        }
        status => (status_text(status), "×", bad, Colour::Bad),
    }
}

fn draw_tile(pen: &mut SvgBuilder, model: &Model, container: &ContainerView, area: Area) {
    let (word, sign, look, colour) = appearance(model, container);
    let word = model.lang.translate(word);
    let tile = Area { x: 0.0, y: 0.0, ..area };
    let image = if model.elastic.is_some() { "" } else { &container.image };
    let due = container.due.map(|due| model.countdown(due));
    let size = text_size(tile);
    let kind = TextStyle::new(size, colour);
    let mut lines = vec![container.name.as_str(), word];
    lines.extend([due.as_deref().unwrap_or_default(), image].into_iter().filter(|line| !line.is_empty()));
    if !image.is_empty() && tile.height < 3.0 * (size + 3.0) + 4.0 {
        lines[0] = image;
    }
    let busy = model.world.container_load(container.id).filter(|_| tile.height >= 26.0);
    let room = tile.split_top(tile.height - if busy.is_some() { 10.0 } else { 0.0 }, 0.0).0;
    lines.truncate(((room.height - 4.0) / (size + 3.0)) as usize);
    lines.retain(|line| text_width(kind.bold(), line) + 4.0 <= room.width);
    let draw = |pen: &mut SvgBuilder| {
        pen.rect(tile, (tile.width.min(tile.height) / 4.0).min(6.0), look);
        if lines.is_empty() {
            let tag = image.rsplit(':').next().filter(|_| sign.is_empty());
            centred_label(pen, room, kind.bold(), &[tag.unwrap_or(sign)]);
        }
        let text = Area::around(room.middle(), room.width, lines.len() as f64 * (size + 3.0));
        for (place, line) in lines.iter().enumerate() {
            centred_label(
                pen,
                text.cell(place, [1, lines.len()], 0.0),
                if place == 0 { kind.bold() } else { kind },
                &[line],
            );
        }
        if let Some(busy) = busy {
            let bar = Area::new(0.15 * tile.width, tile.height - 11.0, 0.7 * tile.width, 5.0);
            pen.rect(bar, 2.0, Style::fill(colour).fill_opacity(0.3));
            pen.rect(Area { width: bar.width * busy.min(1.0), ..bar }, 2.0, Style::fill(colour));
        }
    };
    let is_touched = model.frame.view.containers.iter().take(INTERACTIVE_MAX).any(|other| other.id == container.id);
    keyed_group(pen, &format!("container-{}", container.id.0), (area.x, area.y), |pen| {
        if is_touched {
            button(pen, ClickAction::Container(container.id), &format!("{}: {word}", container.name), draw)
        } else {
            draw(pen)
        }
    });
}

fn text_size(tile: Area) -> f64 {
    match tile.width {
        100.0.. if tile.height >= 80.0 => 15.0,
        62.0.. => 12.0,
        _ => 11.0,
    }
}
