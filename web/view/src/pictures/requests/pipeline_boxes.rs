//! The boxes of a pipeline: clients, the queue and the servers.

use super::model::{Tier, format_per_second};
use crate::drawing::{
    draw_centred_label, draw_label, heading_style, name_style, small_style, text_width,
};
use crate::pictures::canvas::{clickable_group, keyed_group};
use crate::pictures::{Canvas, ClickAction};
use crate::text::Text;
use std::fmt::Write as _;
use switchyard_api::view::{Health, WorkerView};
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle, svg_number};

/// The candidate sizes of a queue cell. The largest at which the whole queue fits is used.
const CELL_SIZES: [f64; 11] = [26.0, 21.0, 18.0, 15.0, 13.0, 11.0, 10.0, 9.0, 8.0, 7.0, 6.0];

pub fn draw_box(svg: &mut SvgBuilder, area: Area) {
    svg.rect(
        area.inset(0.5, 0.5),
        8.0,
        Style::fill(Colour::Panel).with_outline(Colour::StrongLine, 1.0),
    );
}

/// Draws as many of the leading `lines` as fit, centred in `area`.
fn draw_centred_lines(svg: &mut SvgBuilder, area: Area, lines: &[(TextStyle, &str)]) {
    let height =
        |lines: &[(TextStyle, &str)]| lines.iter().map(|(style, _)| style.size * 1.35).sum::<f64>();
    let count =
        (1..=lines.len()).rfind(|count| height(&lines[..*count]) <= area.height).unwrap_or(0);
    let mut y = area.middle().1 - height(&lines[..count]) / 2.0;
    for (style, text) in &lines[..count] {
        let size = (style.size * (area.width - 8.0) / (text_width(*style, text) + 1.0))
            .clamp(11.0, style.size);
        draw_label(
            svg,
            (area.middle().0, y + style.size),
            TextStyle { size, ..*style }.centred(),
            area.width - 4.0,
            text,
        );
        y += style.size * 1.35;
    }
}

/// Draws the box for the clients.
pub fn draw_clients(svg: &mut SvgBuilder, canvas: &Canvas, tier: &Tier, area: Area) {
    draw_box(svg, area);
    let count = canvas.lang.translate_count(
        tier.clients as u64,
        Text::ClientSingular,
        Text::RequestsClients,
    );
    let value_style =
        TextStyle::new(if area.height < 80.0 { 13.0 } else { 24.0 }, Colour::Text).bold();

    // `each` lists individual clients, each with its task class and its number of `open` requests.
    let all_clients =
        canvas.frame.view.metrics.clients().into_iter().flat_map(|metrics| &metrics.each);
    let tier_clients: Vec<_> =
        all_clients.filter(|client| tier.classes.contains(&client.class)).take(24).collect();
    let has_dots = tier_clients.len() > 2 && area.height >= 110.0;
    let (above, below) = area.split_top(area.height - if has_dots { 34.0 } else { 0.0 }, 0.0);

    // A client of a closed loop sends nothing while it waits for an answer.
    let is_closed_loop = canvas.frame.session().model().sources().all(|it| it.think.is_some());
    let note = if is_closed_loop && tier_clients.len() == tier.clients {
        let thinking = tier_clients.iter().filter(|client| client.open == 0).count();
        canvas.translate_with(Text::RequestsThinking, &[&thinking.to_string()])
    } else {
        canvas.translate(Text::Requests).to_owned()
    };

    let title = (TextStyle { size: value_style.size.min(15.0), ..name_style() }, count.as_str());
    draw_centred_lines(
        svg,
        above,
        &[title, (value_style, &format_per_second(tier.requested)), (small_style(), &note)],
    );

    if !has_dots {
        return;
    }
    for (index, client) in tier_clients.iter().enumerate() {
        let (x, y) =
            below.inset(10.0, 4.0).cell(index, [tier_clients.len().div_ceil(2), 2], 0.0).middle();
        svg.circle(
            x,
            y,
            4.0,
            if client.open > 0 {
                Style::fill(Colour::Indigo)
            } else {
                Style::line(Colour::StrongLine, 1.0)
            },
        );
    }
}

/// Draws a cell for each waiting attempt, starting at the server's side. If there are too many,
/// draws every n-th.
pub fn draw_queue(svg: &mut SvgBuilder, tier: &Tier, area: Area) {
    draw_box(svg, area);
    let inner = area.inset(5.0, 4.0);
    let grid =
        |side: f64| [inner.width, inner.height].map(|length| ((length / side) as usize).max(1));
    let fits_queue = |side: &f64| {
        *side <= inner.height && grid(*side).iter().product::<usize>() >= tier.queue.len().max(30)
    };
    let side = CELL_SIZES.into_iter().find(fits_queue).unwrap_or(6.0);
    let [columns, rows] = grid(side);
    let width = side - (side / 6.0).max(1.5);
    let top = inner.y + (inner.height - rows as f64 * side + side - width) / 2.0;

    // A stream is a flow with its own colour: first attempts, retries, or one task class. An
    // abandoned attempt has none.
    let mut paths = vec![String::new(); tier.streams.len() + 1];
    let mut slashes = String::new();
    let length = svg_number(width);
    for (index, stream) in
        tier.queue.iter().step_by(tier.queue.len().div_ceil(columns * rows).max(1)).enumerate()
    {
        let [x, y] = [
            inner.right() - width - (index / rows) as f64 * side,
            top + (index % rows) as f64 * side,
        ]
        .map(svg_number);
        let path = &mut paths[stream.map_or(tier.streams.len(), usize::from)];
        let _ = write!(path, "M{x} {y}h{length}v{length}h-{length}z");
        if stream.is_none() {
            let _ = write!(slashes, "M{x} {y}m0 {length}l{length} -{length}");
        }
    }

    let styles = tier
        .streams
        .iter()
        .map(|stream| Style::fill(stream.colour))
        .chain([Style::fill(Colour::StrongLine).fill_opacity(0.4)]);
    for (path, style) in paths.iter().zip(styles) {
        svg.path(path, style);
    }
    svg.path(&slashes, Style::line(Colour::StrongLine, 1.0));
}

/// Draws the numbers of waiting and abandoned attempts at the bottom of `area`.
pub fn draw_queue_labels(svg: &mut SvgBuilder, canvas: &Canvas, tier: &Tier, area: Area) {
    let abandoned = tier.abandoned_count();
    let mut y = area.bottom() - 4.0;
    if area.height >= 36.0 {
        let swatch = Area::new(area.x, y - 10.0, 11.0, 11.0);
        let count = abandoned.to_string();
        svg.rect(swatch, 0.0, Style::fill(Colour::StrongLine).fill_opacity(0.4));
        svg.line(
            [swatch.x, swatch.bottom(), swatch.right(), swatch.y],
            Style::line(Colour::StrongLine, 1.0),
        );
        let [long, short] = [Text::RequestsAbandonedLong, Text::RequestsAbandoned]
            .map(|template| canvas.translate_with(template, &[&count]));
        let text = if text_width(small_style(), &long) <= area.width - 16.0 { long } else { short };
        keyed_group(svg, "abandoned", (0.0, 0.0), |svg| {
            draw_label(svg, (area.x + 16.0, y), small_style(), area.width - 16.0, &text);
        });
        y -= if area.height >= 80.0 { 24.0 } else { 18.0 };
    }

    let text = canvas.translate_with(Text::RequestsWaiting, &[&tier.queue.len().to_string()]);
    let x = area.x + Font::bold(15.0).width(&text);
    let note = canvas.translate_with(Text::RequestsAbandoned, &[&abandoned.to_string()]);
    if area.height < 36.0 && abandoned > 0 && x + text_width(small_style(), &note) <= area.right() {
        svg.text(x, y, small_style(), &note);
    }

    let max_size = if area.height >= 80.0 { 24.0 } else { (area.height / 2.0).clamp(12.0, 15.0) };
    let size =
        (max_size * area.width / (Font::bold(max_size).width(&text) + 1.0)).clamp(11.0, max_size);
    keyed_group(svg, "waiting", (0.0, 0.0), |svg| {
        draw_label(svg, (area.x, y), TextStyle::new(size, Colour::Text).bold(), area.width, &text);
    });
    if area.height >= 80.0 {
        draw_label(
            svg,
            (area.x, y - 30.0),
            heading_style(),
            area.width,
            canvas.translate(Text::RequestsQueue),
        );
    }
}

/// Returns the label for a worker's fault, or `None` if it is healthy.
pub fn fault_label(worker: &WorkerView) -> Option<Text> {
    match worker.health {
        Health::Up => None,
        Health::Slow => Some(Text::Slow),
        Health::Paused => Some(Text::Paused),
        Health::Crashed => Some(Text::Crashed),
        Health::Removed => Some(Text::Removed),
    }
}

/// Draws a single server with its rate, or a tile for each of several. If not all fit, faulty ones
/// come first.
pub fn draw_servers(svg: &mut SvgBuilder, canvas: &Canvas, tier: &Tier, area: Area) {
    let workers = || tier.nodes.iter().filter_map(|node| canvas.frame.worker(*node));
    let count = tier.nodes.len();
    let columns = if tier.nodes.len() > 2 { 2 } else { 1 };
    let rows = count.div_ceil(columns).min((area.height / 18.0) as usize).clamp(1, 3);
    let shown = if count > columns * rows { columns * rows - 1 } else { count };
    let has_priority = |worker: &&WorkerView| shown == count || fault_label(worker).is_some();
    for (index, worker) in workers()
        .filter(has_priority)
        .chain(workers().filter(|worker| !has_priority(worker)))
        .take(shown)
        .enumerate()
    {
        let tile = area.cell(index, [columns, rows], 2.0);
        clickable_group(svg, ClickAction::Worker(worker.id), &worker.name, |svg| {
            draw_server(svg, canvas, tier, worker, tile)
        });
    }
    if shown < count {
        let tile = area.cell(shown, [columns, rows], 2.0);
        draw_box(svg, tile);
        draw_centred_label(svg, tile, small_style(), &[&format!("+{}", count - shown)]);
    }
}

fn draw_server(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    tier: &Tier,
    worker: &WorkerView,
    area: Area,
) {
    let fault_label = fault_label(worker);
    let is_busy = !worker.running.is_empty();
    let style = match fault_label {
        Some(_) => Style::fill(Colour::BadTint).with_outline(Colour::Bad, 1.5).dash("5 3"),
        None if is_busy => Style::fill(Colour::AccentTint).with_outline(Colour::Accent, 1.5),
        None => Style::fill(Colour::Panel).with_outline(Colour::StrongLine, 1.0),
    };
    svg.rect(area.inset(0.5, 0.5), 8.0, style);

    let title = (
        TextStyle::new(if area.height < 60.0 { 12.0 } else { 15.0 }, Colour::Text).bold(),
        worker.name.as_str(),
    );
    let value_size: f64 = if area.height < 80.0 { 12.0 } else { 24.0 };
    let state = canvas.translate(fault_label.unwrap_or(if is_busy {
        Text::WorkerBusy
    } else {
        Text::Idle
    }));
    let state = (
        if fault_label.is_some() {
            TextStyle::new(value_size.min(16.0), Colour::Bad).bold()
        } else {
            small_style()
        },
        state,
    );
    let rate = format_per_second(tier.served);
    let served = [
        (TextStyle::new(value_size, Colour::Text).bold(), rate.as_str()),
        (small_style(), canvas.translate(Text::Served)),
    ];

    match (tier.nodes.len(), fault_label) {
        (1, None) => draw_centred_lines(svg, area, &[title, served[0], served[1]]),
        (1, Some(_)) => draw_centred_lines(svg, area, &[title, state, served[0]]),
        _ => draw_centred_lines(svg, area, &[title, state]),
    }
}
