//! Above the workers: what arrives or waits centrally, the balancer, and the comparison that decided.

use super::reason::{Reason, balancer_name};
use super::recent::RecentPicks;
use crate::numbers::format_rate;
use crate::parts::{arrow, heading_style, label, name_style, pending_style, small_style, text_width};
use crate::subject::Canvas;
use crate::subject::canvas::keyed_group;
use crate::text::{Text, policy_name};
use switchyard::balance::Balance;
use switchyard::policy::Family as _;
use switchyard::scenario::Binding;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// Returns where tasks leave the balancer, and the room below.
pub fn draw(pen: &mut SvgBuilder, canvas: &Canvas, recent: &RecentPicks, area: Area) -> ((f64, f64), Area) {
    let frame = canvas.frame;
    let is_late = canvas.frame.view.binding == Binding::Late;
    let own = if area.height < 400.0 { 44.0 } else { 68.0 };
    let (band, rest) = area.split_top(if is_late { area.height * 0.4 } else { own }, 0.0);
    let wide = (area.width * if area.width < 400.0 && !is_late { 0.46 } else { 0.3 }).min(250.0);
    let x = if is_late { band.right() - wide - 1.0 } else { band.x + (band.width - wide) / 2.0 };
    let hub = Area::new(x, band.bottom() - own + 1.0, wide, own - 1.0);
    balancer(pen, canvas, recent, hub);
    let before = Area { width: hub.x - band.x - 24.0, ..band };
    let y = hub.middle().1;
    if is_late {
        central(pen, canvas, recent, before);
        arrow(pen, (before.right(), y), (hub.x - 2.0, y), Colour::Strong);
    } else {
        let room = before.width + 18.0;
        let kind = TextStyle::new(own / 3.4 + 1.0, Colour::Text).bold();
        label(pen, (band.x, y - 7.0), heading_style(), room, canvas.translate(Text::Arrivals));
        label(pen, (band.x, y + 5.0 + kind.size), kind, room, &format_rate(recent.arrival_rate));
        arrow(pen, (band.x, y), (hub.x - 2.0, y), Colour::Strong);
    }
    if let Some(pick) = recent.shown_pick(frame).filter(|_| !is_late) {
        let comparison = Reason::of(frame, canvas.lang, pick).comparison;
        let chosen = frame.node_name(pick.node);
        let texts = if comparison.is_empty() {
            [format!("{} → {chosen}", frame.task_name(pick.task)), format!("→ {chosen}")]
        } else {
            [canvas.fill(Text::BalanceSo, &[&comparison, &chosen]), comparison]
        };
        let kinds = [22.0, 17.0, 13.0].map(|size| TextStyle::new(size, Colour::Accent).bold());
        let mut ways = texts.iter().flat_map(|text| kinds.map(|kind| (kind, text)));
        if let Some((kind, text)) =
            ways.find(|(kind, text)| text_width(*kind, text) <= band.right() - hub.right() - 12.0)
        {
            pen.text(hub.right() + 12.0, y + 0.35 * kind.size, kind, text);
        }
    }
    ((hub.middle().0, hub.bottom()), rest)
}

/// The balancer's box names the rule in force, or the rule on trial where that one decided.
fn balancer(pen: &mut SvgBuilder, canvas: &Canvas, recent: &RecentPicks, area: Area) {
    let in_force = canvas.frame.view.balance_policy.key;
    let decided = recent.shown_pick(canvas.frame).and_then(|pick| Balance::entry_at(pick.balancer?));
    let other = decided.filter(|entry| entry.key != in_force && super::charts::has_canary(canvas.frame));
    let rule = match other {
        Some(entry) => canvas.fill(Text::BalanceTrial, &[policy_name::<Balance>(canvas.lang, entry)]),
        None => balancer_name(canvas.lang, in_force).to_owned(),
    };
    pen.rect(area, 10.0, Style::fill(Colour::Panel).edge(Colour::Strong, 1.0));
    let (x, y) = area.middle();
    let is_large = area.height > 50.0;
    let [title, below] = if is_large { [17.0, 13.0] } else { [if area.width < 125.0 { 11.0 } else { 13.0 }, 11.0] };
    let colour = if other.is_some() { Colour::Class1 } else { Colour::Soft };
    label(
        pen,
        (x, y - 3.0),
        TextStyle { size: title, ..name_style() }.middle(),
        area.width,
        canvas.translate(Text::BalanceBalancer),
    );
    label(pen, (x, y + below + 3.0), TextStyle::new(below, colour).middle(), area.width - 4.0, &rule);
}

/// The central queue, with its front next to the balancer.
fn central(pen: &mut SvgBuilder, canvas: &Canvas, recent: &RecentPicks, area: Area) {
    let queue = &canvas.frame.view.central;
    let title = canvas.fill(Text::BalanceCentral, &[&queue.length.to_string()]);
    let arrivals = format!("{} {}", canvas.translate(Text::Arrivals), format_rate(recent.arrival_rate));
    keyed_group(pen, "central", (area.x, area.y), |pen| label(pen, (0.0, 14.0), name_style(), area.width, &title));
    if text_width(name_style(), &title) + text_width(small_style(), &arrivals) + 12.0 < area.width {
        pen.text(area.right(), area.y + 14.0, small_style().end(), &arrivals);
    }
    let tray = area.split_top(22.0, 0.0).1.inset(0.5, 0.5);
    pen.rect(tray, 10.0, Style::fill(Colour::Panel).edge(Colour::Strong, 1.0));
    let inner = tray.inset(7.0, 7.0);
    let grid = [16, 4];
    for place in 0..grid[0] * grid[1] {
        let cell = inner.cell(place % grid[1] * grid[0] + grid[0] - 1 - place / grid[1], grid, inner.width / 120.0);
        match queue.tasks.get(place) {
            Some(task) => pen.rect(cell, cell.width / 8.0, Style::fill(Colour::class(task.class.0)).fill_opacity(0.6)),
            None => pen.rect(cell, cell.width / 8.0, pending_style().opacity(0.25)),
        }
    }
}
