//! The boxes of a pipeline: clients, the queue and the servers.

use super::model::{Layer, format_per_second};
use crate::parts::{centred_label, heading_style, label, name_style, small_style, text_width};
use crate::subject::canvas::{button, keyed_group};
use crate::subject::{Canvas, ClickAction};
use crate::text::Text;
use std::fmt::Write as _;
use switchyard::view::{Health, WorkerView};
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle, number};

/// The sides of a cell of the queue, of which the largest is taken that has room for all.
const CELLS: [f64; 11] = [26.0, 21.0, 18.0, 15.0, 13.0, 11.0, 10.0, 9.0, 8.0, 7.0, 6.0];

pub fn draw_box(pen: &mut SvgBuilder, area: Area) {
    pen.rect(area.inset(0.5, 0.5), 8.0, Style::fill(Colour::Panel).edge(Colour::Strong, 1.0));
}

/// Lines in the middle of an area, as many of the first as it holds.
fn draw_centred_lines(pen: &mut SvgBuilder, area: Area, lines: &[(TextStyle, &str)]) {
    let height = |lines: &[(TextStyle, &str)]| lines.iter().map(|(kind, _)| kind.size * 1.35).sum::<f64>();
    let count = (1..=lines.len()).rfind(|count| height(&lines[..*count]) <= area.height).unwrap_or(0);
    let mut y = area.middle().1 - height(&lines[..count]) / 2.0;
    for (kind, text) in &lines[..count] {
        let size = (kind.size * (area.width - 8.0) / (text_width(*kind, text) + 1.0)).clamp(11.0, kind.size);
        label(pen, (area.middle().0, y + kind.size), TextStyle { size, ..*kind }.middle(), area.width - 4.0, text);
        y += kind.size * 1.35;
    }
}

/// The clients, or in a chain the layer that calls.
pub fn clients(pen: &mut SvgBuilder, canvas: &Canvas, (layer, caller): (&Layer, Option<&Layer>), area: Area) {
    draw_box(pen, area);
    let count = canvas.lang.count(layer.clients as u64, Text::OneClient, Text::RequestsClients);
    let title = caller.map_or(&count, |caller| &caller.name);
    let big = TextStyle::new(if area.height < 80.0 { 13.0 } else { 24.0 }, Colour::Text).bold();
    let own = canvas.frame.view.metrics.clients().into_iter().flat_map(|figures| &figures.each);
    let each: Vec<_> = own.filter(|client| layer.classes.contains(&client.class)).take(24).collect();
    let has_dots = each.len() > 2 && area.height >= 110.0;
    let (above, below) = area.split_top(area.height - if has_dots { 34.0 } else { 0.0 }, 0.0);
    let title = (TextStyle { size: big.size.min(15.0), ..name_style() }, title.as_str());
    draw_centred_lines(
        pen,
        above,
        &[title, (big, &format_per_second(layer.requested)), (small_style(), canvas.translate(Text::Requests))],
    );
    for (place, client) in each.iter().enumerate().filter(|_| has_dots) {
        let (x, y) = below.inset(10.0, 4.0).cell(place, [each.len().div_ceil(2), 2], 0.0).middle();
        pen.circle(
            x,
            y,
            4.0,
            if client.open > 0 { Style::fill(Colour::Class0) } else { Style::line(Colour::Strong, 1.0) },
        );
    }
}

/// A cell for each waiting attempt, from the server's side on. Where they are too many, every so-manieth.
pub fn queue(pen: &mut SvgBuilder, layer: &Layer, area: Area) {
    draw_box(pen, area);
    let inner = area.inset(5.0, 4.0);
    let grid = |side: f64| [inner.width, inner.height].map(|length| ((length / side) as usize).max(1));
    let holds =
        |side: &f64| *side <= inner.height && grid(*side).iter().product::<usize>() >= layer.queue.len().max(30);
    let side = CELLS.into_iter().find(holds).unwrap_or(6.0);
    let [columns, rows] = grid(side);
    let wide = side - (side / 6.0).max(1.5);
    let top = inner.y + (inner.height - rows as f64 * side + side - wide) / 2.0;
    let mut paths = vec![String::new(); layer.streams.len() + 1];
    let mut slashes = String::new();
    let length = number(wide);
    for (place, stream) in layer.queue.iter().step_by(layer.queue.len().div_ceil(columns * rows).max(1)).enumerate() {
        let [x, y] =
            [inner.right() - wide - (place / rows) as f64 * side, top + (place % rows) as f64 * side].map(number);
        let path = &mut paths[stream.map_or(layer.streams.len(), usize::from)];
        let _ = write!(path, "M{x} {y}h{length}v{length}h-{length}z");
        if stream.is_none() {
            let _ = write!(slashes, "M{x} {y}m0 {length}l{length} -{length}");
        }
    }
    let looks = layer
        .streams
        .iter()
        .map(|stream| Style::fill(stream.colour))
        .chain([Style::fill(Colour::Strong).fill_opacity(0.4)]);
    paths.iter().zip(looks).for_each(|(path, look)| pen.path(path, look));
    pen.path(&slashes, Style::line(Colour::Strong, 1.0));
}

/// The numbers of waiting and of abandoned attempts, at the lower edge of an area.
pub fn queue_words(pen: &mut SvgBuilder, canvas: &Canvas, layer: &Layer, area: Area) {
    let abandoned = layer.abandoned();
    let mut y = area.bottom() - 4.0;
    if area.height >= 36.0 {
        let swatch = Area::new(area.x, y - 10.0, 11.0, 11.0);
        let count = abandoned.to_string();
        pen.rect(swatch, 0.0, Style::fill(Colour::Strong).fill_opacity(0.4));
        pen.line([swatch.x, swatch.bottom(), swatch.right(), swatch.y], Style::line(Colour::Strong, 1.0));
        let [long, short] = [Text::RequestsAbandonedLong, Text::RequestsAbandoned].map(|it| canvas.fill(it, &[&count]));
        let text = if text_width(small_style(), &long) <= area.width - 16.0 { long } else { short };
        keyed_group(pen, &format!("abandoned-{}", layer.depth), (0.0, 0.0), |pen| {
            label(pen, (area.x + 16.0, y), small_style(), area.width - 16.0, &text);
        });
        y -= if area.height >= 80.0 { 24.0 } else { 18.0 };
    }
    let text = canvas.fill(Text::RequestsWaiting, &[&layer.queue.len().to_string()]);
    let x = area.x + Font::bold(15.0).width(&text);
    let note = canvas.fill(Text::RequestsAbandoned, &[&abandoned.to_string()]);
    if area.height < 36.0 && abandoned > 0 && x + text_width(small_style(), &note) <= area.right() {
        pen.text(x, y, small_style(), &note);
    }
    let most = if area.height >= 80.0 { 24.0 } else { (area.height / 2.0).clamp(12.0, 15.0) };
    let size = (most * area.width / (Font::bold(most).width(&text) + 1.0)).clamp(11.0, most);
    keyed_group(pen, &format!("waiting-{}", layer.depth), (0.0, 0.0), |pen| {
        label(pen, (area.x, y), TextStyle::new(size, Colour::Text).bold(), area.width, &text);
    });
    if area.height >= 80.0 {
        label(pen, (area.x, y - 30.0), heading_style(), area.width, canvas.translate(Text::RequestsQueue));
    }
}

/// The word for what is wrong with a worker.
pub fn fault_label(worker: &WorkerView) -> Option<Text> {
    match worker.health {
        Health::Up => None,
        Health::Slow => Some(Text::Slow),
        Health::Paused => Some(Text::Paused),
        Health::Crashed => Some(Text::Crashed),
        Health::Removed => Some(Text::Removed),
    }
}

/// One server with its rate, or a tile for each of several; of many, those in trouble first.
pub fn servers(pen: &mut SvgBuilder, canvas: &Canvas, layer: &Layer, area: Area) {
    let all = || layer.nodes.iter().filter_map(|node| canvas.frame.worker(*node));
    let count = layer.nodes.len();
    let columns = if layer.nodes.len() > 2 { 2 } else { 1 };
    let rows = count.div_ceil(columns).min((area.height / 18.0) as usize).clamp(1, 3);
    let shown = if count > columns * rows { columns * rows - 1 } else { count };
    let is_first = |worker: &&WorkerView| shown == count || fault_label(worker).is_some();
    for (place, worker) in all().filter(is_first).chain(all().filter(|it| !is_first(it))).take(shown).enumerate() {
        let tile = area.cell(place, [columns, rows], 2.0);
        button(pen, ClickAction::Worker(worker.id), &worker.name, |pen| server(pen, canvas, layer, worker, tile));
    }
    if shown < count {
        let tile = area.cell(shown, [columns, rows], 2.0);
        draw_box(pen, tile);
        centred_label(pen, tile, small_style(), &[&format!("+{}", count - shown)]);
    }
}

fn server(pen: &mut SvgBuilder, canvas: &Canvas, layer: &Layer, worker: &WorkerView, area: Area) {
    let fault_label = fault_label(worker);
    let is_busy = !worker.running.is_empty();
    let look = match fault_label {
        Some(_) => Style::fill(Colour::BadWash).edge(Colour::Bad, 1.5).dash("5 3"),
        None if is_busy => Style::fill(Colour::AccentWash).edge(Colour::Accent, 1.5),
        None => Style::fill(Colour::Panel).edge(Colour::Strong, 1.0),
    };
    pen.rect(area.inset(0.5, 0.5), 8.0, look);
    let title =
        (TextStyle::new(if area.height < 60.0 { 12.0 } else { 15.0 }, Colour::Text).bold(), worker.name.as_str());
    let big: f64 = if area.height < 80.0 { 12.0 } else { 24.0 };
    let state = canvas.translate(fault_label.unwrap_or(if is_busy { Text::HeatBusy } else { Text::Idle }));
    let state =
        (if fault_label.is_some() { TextStyle::new(big.min(16.0), Colour::Bad).bold() } else { small_style() }, state);
    let rate = format_per_second(layer.served);
    let served =
        [(TextStyle::new(big, Colour::Text).bold(), rate.as_str()), (small_style(), canvas.translate(Text::Served))];
    match (layer.nodes.len(), fault_label) {
        (1, None) => draw_centred_lines(pen, area, &[title, served[0], served[1]]),
        (1, Some(_)) => draw_centred_lines(pen, area, &[title, state, served[0]]),
        _ => draw_centred_lines(pen, area, &[title, state]),
    }
}
