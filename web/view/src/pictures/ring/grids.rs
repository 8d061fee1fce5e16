//! Draws keys or shards as grids in numerical order, either coloured by owner or comparing which
//! ones two methods move.

use super::captions::main_metric;
use super::dots::{Dots, Grid};
use super::owners::{ItemState, MOVED_COLOUR, Owners, RingItem, node_colour};
use crate::drawing::{draw_centred_label, draw_label, name_style, small_style, text_width};
use crate::numbers::format_percent;
use crate::pictures::Canvas;
use crate::pictures::balance::charts::draw_title_row;
use crate::pictures::balance::recent::RecentPicks;
use crate::pictures::canvas::keyed_group;
use crate::text::Text;
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The maximum number of items that are drawn as labelled tiles rather than dots.
const TILES_MAX: usize = 24;

/// Draws the items by owner as a grid, for methods that have no hash ring. `recent` holds the load
/// balancer's latest routing decisions.
pub fn draw_owner_grid(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    owners: &Owners,
    recent: &RecentPicks,
    area: Area,
) {
    let (colour, [value, metric_name, note]) =
        main_metric(canvas.frame, canvas.lang, owners, recent);
    let (value_style, style) = if area.width < 400.0 {
        (TextStyle::new(30.0, colour).bold(), TextStyle::new(12.0, Colour::Text))
    } else {
        (TextStyle::new(48.0, colour).bold(), TextStyle::new(16.0, Colour::Text))
    };
    keyed_group(svg, "figure", (area.x, area.y + value_style.size * 0.9), |svg| {
        svg.text(0.0, 0.0, value_style, &value)
    });
    let (x, y) = if area.width < 240.0 {
        (0.0, value_style.size + 12.0)
    } else {
        (text_width(value_style, &value) + 10.0, value_style.size * 0.45)
    };
    draw_label(svg, (area.x + x, area.y + y), style, area.width - x, &metric_name);
    let below = y + style.size + 4.0;
    draw_label(
        svg,
        (area.x + x, area.y + below),
        TextStyle { size: style.size.min(14.0), ..small_style() },
        area.width - x,
        &note,
    );

    let rest = area.split_top(below, style.size).1;
    let last_requested =
        recent.shown_pick(canvas.frame).and_then(|pick| owners.item_of(canvas.frame, pick.task));
    if owners.items.len() <= TILES_MAX {
        return draw_tiles(svg, canvas, owners, last_requested, rest);
    }

    let (grid_area, foot) = rest.split_top(rest.height - 18.0, 0.0);
    let grid = Grid::new(grid_area, owners.items.len(), 60.0);
    let mut dots = Dots::default();
    let grid_area = grid_area.inset((grid_area.width - grid.width()) / 2.0, 0.0);
    for (index, item) in owners.items.iter().enumerate() {
        dots.add_item(grid.cell_centre(grid_area, index), item);
    }
    dots.draw(svg, grid.pitch);

    if let Some(index) = last_requested.and_then(|last_requested| {
        owners.items.iter().position(|item| item.number == last_requested.number)
    }) {
        let (x, y) = grid.cell_centre(grid_area, index);
        svg.circle(x, y, grid.pitch * 0.55, Style::line(Colour::Text, 2.0));
    }
    draw_label(
        svg,
        (foot.x, foot.bottom() - 3.0),
        small_style(),
        foot.width,
        &legend(canvas, owners, foot.width),
    );
}

/// Returns the legend of the dot styles in use, rarest first, with as many entries as fit.
fn legend(canvas: &Canvas, owners: &Owners, max_width: f64) -> String {
    let has = |predicate: fn(&RingItem) -> bool| owners.items.iter().any(predicate);
    let entries = [
        (has(|item| item.state == ItemState::Lost), Text::RingDotLost),
        (has(|item| item.state == ItemState::Missing), Text::RingDotMissing),
        (has(RingItem::has_moved), Text::RingDotMoved),
        (true, Text::RingDotOwner),
    ];
    let mut parts: Vec<_> = entries
        .iter()
        .filter(|(is_used, _)| *is_used)
        .map(|(_, text)| canvas.translate(*text))
        .collect();
    while parts.len() > 1 && text_width(small_style(), &parts.join(" · ")) > max_width {
        parts.pop();
    }
    parts.join(" · ")
}

fn draw_tiles(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    owners: &Owners,
    last_requested: Option<&RingItem>,
    area: Area,
) {
    let count = owners.items.len();
    let columns = ((count as f64 * area.width / area.height.max(1.0) / 1.3).sqrt().round()
        as usize)
        .clamp(1, count.max(1));

    for (index, item) in owners.items.iter().enumerate() {
        let tile =
            area.inset(2.0, 2.0).cell(index, [columns, count.div_ceil(columns)], area.width / 60.0);
        let is_last =
            last_requested.is_some_and(|last_requested| last_requested.number == item.number);
        let style = Style::fill(if item.state == ItemState::Lost {
            Colour::Bad
        } else {
            node_colour(item.to)
        });
        let style = style.fill_opacity(if item.state == ItemState::Missing {
            0.04
        } else if is_last {
            0.35
        } else {
            0.16
        });
        svg.rect(
            tile,
            8.0,
            if item.has_moved() {
                style.with_outline(MOVED_COLOUR, 3.0)
            } else {
                style.with_outline(node_colour(item.to), 1.0)
            },
        );

        // `item.to` is the current owner, and `item.from` the previous one.
        let to = canvas.frame.node_name(item.to);
        let size = (tile.height / 4.0).min(tile.width / 5.0).clamp(11.0, 26.0);
        let moved = if item.has_moved() {
            format!("{} → {to}", canvas.frame.node_name(item.from))
        } else {
            to.clone()
        };
        let (upper, lower) = tile.inset(0.0, tile.height / 10.0).split_top(tile.height * 0.36, 0.0);
        keyed_group(svg, &format!("thing-{index}"), (0.0, 0.0), |svg| {
            let names = [owners.name_of(canvas.lang, item), item.number.to_string()];
            draw_centred_label(
                svg,
                upper,
                TextStyle::new((size * 0.6).max(11.0), Colour::Text),
                &[&names[0], &names[1]],
            );
            let style = TextStyle::new(
                size,
                if item.has_moved() { MOVED_COLOUR } else { node_colour(item.to) },
            )
            .bold();
            draw_centred_label(svg, lower, style, &[&moved, &to]);
        });
    }
}

/// Draws the items that moved next to those that the alternative method would have moved.
pub fn draw_comparison(svg: &mut SvgBuilder, canvas: &Canvas, owners: &Owners, area: Area) {
    let ideal_note = canvas
        .translate_with(Text::RingMinimumMovedShare, &[&format_percent(owners.moved_share_min())]);
    let area = draw_title_row(
        svg,
        area,
        name_style(),
        canvas.translate(Text::RingComparisonTitle),
        &ideal_note,
    );

    let actual_moves: Vec<_> = owners.items.iter().map(RingItem::has_moved).collect();
    let (alternative_method, alternative_moves) = &owners.alternative;
    let methods = [
        (&owners.method, &actual_moves, owners.share_of_items(RingItem::has_moved)),
        (alternative_method, alternative_moves, owners.alternative_share()),
    ];
    for (side, (method, moves, share)) in methods.into_iter().enumerate() {
        let half =
            area.inset(0.0, 3.0).cell(side, if area.width > 440.0 { [2, 1] } else { [1, 2] }, 12.0);
        let (grid_area, label_area) = half.split_left(half.width - 128.0, 10.0);
        let grid = Grid::new(grid_area, moves.len(), 40.0);
        let mut dots = Dots::default();
        for (index, moves) in moves.iter().enumerate() {
            let (colour, size) = if *moves { (MOVED_COLOUR, 86) } else { (Colour::StrongLine, 36) };
            dots.add(grid.cell_centre(grid_area, index), colour, size);
        }
        dots.draw(svg, grid.pitch);

        let x = grid_area.x + grid.width() + 10.0;
        let y = label_area.middle().1;
        let lines = Font::bold(12.0).wrap(
            method.name(canvas.lang),
            label_area.width,
            if label_area.height > 90.0 { 3 } else { 1 },
        );
        for (line, text) in (0..).zip(lines.iter().rev()) {
            svg.text(
                x,
                y - 8.0 - 14.0 * f64::from(line),
                TextStyle::new(12.0, Colour::Text).bold(),
                text,
            );
        }
        let share = canvas.translate_with(Text::BalancePercent, &[&format_percent(share)]);
        keyed_group(svg, &format!("method-{side}"), (x, y), |svg| {
            svg.text(0.0, 21.0, TextStyle::new(28.0, MOVED_COLOUR).bold(), &share)
        });
    }
}
