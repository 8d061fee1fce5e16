//! Keys or shards as grids, in numerical order: with their owners, and as two methods would move them.

use super::dots::{Dots, Grid};
use super::owners::{MOVED, Owners, RingItem, State, colour};
use super::words::main_metric;
use crate::numbers::format_percent;
use crate::parts::{centred_label, label, name_style, small_style, text_width};
use crate::subject::Canvas;
use crate::subject::balance::charts::title_row;
use crate::subject::balance::recent::RecentPicks;
use crate::subject::canvas::keyed_group;
use crate::text::Text;
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// So many things are tiles with their names.
const TILES_MAX: usize = 24;

/// What stands for the ring where a method has none.
pub fn owners(pen: &mut SvgBuilder, canvas: &Canvas, owners: &Owners, recent: &RecentPicks, area: Area) {
    let (colour, [value, what, note]) = main_metric(canvas.frame, canvas.lang, owners, recent);
    let (big, kind) = if area.width < 400.0 {
        (TextStyle::new(30.0, colour).bold(), TextStyle::new(12.0, Colour::Text))
    } else {
        (TextStyle::new(48.0, colour).bold(), TextStyle::new(16.0, Colour::Text))
    };
    keyed_group(pen, "figure", (area.x, area.y + big.size * 0.9), |pen| pen.text(0.0, 0.0, big, &value));
    let (x, y) =
        if area.width < 240.0 { (0.0, big.size + 12.0) } else { (text_width(big, &value) + 10.0, big.size * 0.45) };
    label(pen, (area.x + x, area.y + y), kind, area.width - x, &what);
    let below = y + kind.size + 4.0;
    label(
        pen,
        (area.x + x, area.y + below),
        TextStyle { size: kind.size.min(14.0), ..small_style() },
        area.width - x,
        &note,
    );
    let rest = area.split_top(below, kind.size).1;
    let last = recent.shown_pick(canvas.frame).and_then(|pick| owners.item_of(canvas.frame, pick.task));
    if owners.items.len() <= TILES_MAX {
        return tiles(pen, canvas, owners, last, rest);
    }
    let (field, foot) = rest.split_top(rest.height - 18.0, 0.0);
    let grid = Grid::new(field, owners.items.len(), 60.0);
    let mut dots = Dots::default();
    let field = field.inset((field.width - grid.width()) / 2.0, 0.0);
    owners.items.iter().enumerate().for_each(|(place, draw_item)| dots.add_item(grid.at(field, place), draw_item));
    dots.draw(pen, grid.pitch);
    if let Some(place) = last.and_then(|last| owners.items.iter().position(|it| it.number == last.number)) {
        let (x, y) = grid.at(field, place);
        pen.circle(x, y, grid.pitch * 0.55, Style::line(Colour::Text, 2.0));
    }
    label(pen, (foot.x, foot.bottom() - 3.0), small_style(), foot.width, &legend(canvas, owners, foot.width));
}

/// The signs that are in use, the rarest first, as many as fit.
fn legend(canvas: &Canvas, owners: &Owners, room: f64) -> String {
    let has = |is: fn(&RingItem) -> bool| owners.items.iter().any(is);
    let signs = [
        (has(|draw_item| draw_item.state == State::Lost), Text::RingDotLost),
        (has(|draw_item| draw_item.state == State::Missing), Text::RingDotMissing),
        (has(RingItem::has_moved), Text::RingDotMoved),
        (true, Text::RingDotEach),
    ];
    let mut parts: Vec<_> = signs.iter().filter(|sign| sign.0).map(|sign| canvas.translate(sign.1)).collect();
    while parts.len() > 1 && text_width(small_style(), &parts.join(" · ")) > room {
        parts.pop();
    }
    parts.join(" · ")
}

fn tiles(pen: &mut SvgBuilder, canvas: &Canvas, owners: &Owners, last: Option<&RingItem>, area: Area) {
    let count = owners.items.len();
    let columns =
        ((count as f64 * area.width / area.height.max(1.0) / 1.3).sqrt().round() as usize).clamp(1, count.max(1));
    for (place, draw_item) in owners.items.iter().enumerate() {
        let tile = area.inset(2.0, 2.0).cell(place, [columns, count.div_ceil(columns)], area.width / 60.0);
        let is_last = last.is_some_and(|last| last.number == draw_item.number);
        let look = Style::fill(if draw_item.state == State::Lost { Colour::Bad } else { colour(draw_item.to) });
        let look = look.fill_opacity(if draw_item.state == State::Missing {
            0.04
        } else if is_last {
            0.35
        } else {
            0.16
        });
        pen.rect(
            tile,
            8.0,
            if draw_item.has_moved() { look.edge(MOVED, 3.0) } else { look.edge(colour(draw_item.to), 1.0) },
        );
        let to = canvas.frame.node_name(draw_item.to);
        let size = (tile.height / 4.0).min(tile.width / 5.0).clamp(11.0, 26.0);
        let moved = if draw_item.has_moved() {
            format!("{} → {to}", canvas.frame.node_name(draw_item.from))
        } else {
            to.clone()
        };
        let (upper, lower) = tile.inset(0.0, tile.height / 10.0).split_top(tile.height * 0.36, 0.0);
        keyed_group(pen, &format!("thing-{place}"), (0.0, 0.0), |pen| {
            let names = [owners.name_of(canvas.lang, draw_item), draw_item.number.to_string()];
            centred_label(pen, upper, TextStyle::new((size * 0.6).max(11.0), Colour::Text), &[&names[0], &names[1]]);
            let kind = TextStyle::new(size, if draw_item.has_moved() { MOVED } else { colour(draw_item.to) }).bold();
            centred_label(pen, lower, kind, &[&moved, &to]);
        });
    }
}

/// What moved, beside what the other method would have moved.
pub fn draw_comparison(pen: &mut SvgBuilder, canvas: &Canvas, owners: &Owners, area: Area) {
    let even = canvas.fill(Text::RingEven, &[&format_percent(owners.moved_share_min())]);
    let area = title_row(pen, area, name_style(), canvas.translate(Text::RingSame), &even);
    let own: Vec<_> = owners.items.iter().map(RingItem::has_moved).collect();
    let both = [
        (&owners.method, &own, owners.share(RingItem::has_moved)),
        (&owners.alternative.0, &owners.alternative.1, owners.alternative_share()),
    ];
    for (side, (method, moves, share)) in both.into_iter().enumerate() {
        let half = area.inset(0.0, 3.0).cell(side, if area.width > 440.0 { [2, 1] } else { [1, 2] }, 12.0);
        let (field, words) = half.split_left(half.width - 128.0, 10.0);
        let grid = Grid::new(field, moves.len(), 40.0);
        let mut dots = Dots::default();
        for (place, moves) in moves.iter().enumerate() {
            let (colour, size) = if *moves { (MOVED, 86) } else { (Colour::Strong, 36) };
            dots.add(grid.at(field, place), colour, size);
        }
        dots.draw(pen, grid.pitch);
        let x = field.x + grid.width() + 10.0;
        let y = words.middle().1;
        let lines =
            Font::bold(12.0).wrap(method.name(canvas.lang), words.width, if words.height > 90.0 { 3 } else { 1 });
        for (line, text) in (0..).zip(lines.iter().rev()) {
            pen.text(x, y - 8.0 - 14.0 * f64::from(line), TextStyle::new(12.0, Colour::Text).bold(), text);
        }
        let share = canvas.fill(Text::BalancePercent, &[&format_percent(share)]);
        keyed_group(pen, &format!("method-{side}"), (x, y), |pen| {
            pen.text(0.0, 21.0, TextStyle::new(28.0, MOVED).bold(), &share)
        });
    }
}
