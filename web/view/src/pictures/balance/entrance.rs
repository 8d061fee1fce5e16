//! Draws the way into the yard: the clients with the tasks that are on their way, or else the central
//! queue, and the balancer.

use super::reason::balancer_name;
use super::recent::Pick;
use super::routes::draw_disc;
use super::tracks::{Lane, bed_style, draw_ghost_train, draw_train};
use super::train::{Limits, Train};
use super::yard::{Switch, Yard, has_central_track, shows_balancer};
use crate::drawing::{draw_label, small_style, strip_parenthetical, text_width};
use crate::pictures::Canvas;
use crate::pictures::canvas::test_group;
use crate::text::{Text, policy_name};
use switchyard_api::balance::Balance;
use switchyard_api::policy::Family as _;
use switchyard_api::trace::MessageKind;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The width of the symbol for the clients.
const CLIENTS_WIDTH: f64 = 40.0;
const DISCS_MAX: usize = 40;
const CENTRAL_BARS_MAX: usize = 60;

/// Draws everything in front of the tracks. The balancer points at the worker of `decision`.
pub fn draw(svg: &mut SvgBuilder, canvas: &Canvas, yard: &Yard, decision: Option<&Pick>) {
    let Some(switch) = yard.switch else { return };
    if has_central_track(canvas.frame, yard.ghost) {
        svg.with_parent(test_group("central-track"), |svg| draw_central(svg, canvas, yard, switch));
    } else {
        svg.with_parent(test_group("feed"), |svg| draw_feed(svg, canvas, yard, switch));
    }
    if shows_balancer(canvas) {
        svg.with_parent(test_group("balancer"), |svg| {
            draw_switch(svg, yard, switch, decision);
            draw_names(svg, canvas, yard, switch, decision);
        });
    }
}

/// Draws the clients, and their line to the balancer with a disc for each task on it.
fn draw_feed(svg: &mut SvgBuilder, canvas: &Canvas, yard: &Yard, switch: Switch) {
    let (end_x, y) = switch.centre;
    let direction = if switch.is_ladder() { -1.0 } else { 1.0 };
    let clients_x = switch.feed_x + direction * (CLIENTS_WIDTH / 2.0 + 1.0);
    let start_x = switch.feed_x + direction * (CLIENTS_WIDTH + 4.0);

    let outline = Style::line(Colour::MutedText, 1.4);
    let screen = Area::centred_at((clients_x, y - 2.0), 30.0, 21.0);
    svg.rect(screen, 4.0, Style::fill(Colour::Panel).with_outline(Colour::MutedText, 1.4));
    svg.line([clients_x - 19.0, y + 12.5, clients_x + 19.0, y + 12.5], outline);
    svg.line([start_x, y, end_x, y], Style::line(Colour::NetworkLink, 1.4));
    if !switch.is_ladder() {
        let label = canvas.translate(Text::RingClientsHeading);
        svg.text(switch.feed_x + 1.0, y - switch.radius - 7.0, small_style().bold(), label);
    }

    let view = &canvas.frame.view;
    let submissions: Vec<_> =
        view.messages.iter().filter(|it| it.what == MessageKind::Submit).take(DISCS_MAX).collect();
    let mut ahead = f64::INFINITY;
    for (index, message) in submissions.iter().enumerate() {
        let Some(task) = message.task else { continue };
        let progress = if canvas.interaction.reduced_motion {
            0.8 - 0.7 * index as f64 / submissions.len().max(4) as f64
        } else {
            view.now.since(message.sent).0 as f64 / message.due.since(message.sent).0.max(1) as f64
        };
        // The tasks of a burst would cover each other, so they close up into a row.
        let distance = (progress.min(1.0) * (end_x - start_x).abs()).min(ahead - 7.0).max(0.0);
        ahead = distance;
        draw_disc(svg, canvas, yard, task, (start_x + direction * distance, y));
    }
}

/// Draws the queue that all workers share as a track that ends at the balancer.
fn draw_central(svg: &mut SvgBuilder, canvas: &Canvas, yard: &Yard, switch: Switch) {
    let (x, y) = switch.centre;
    let is_reversed = switch.is_ladder();
    let height = if is_reversed { 26.0 } else { 1.7 * switch.radius };
    let bed = Area::new(switch.feed_x.min(x), y - height / 2.0, (switch.feed_x - x).abs(), height);
    let bed = if is_reversed { Area { y: bed.y + 3.0, ..bed } } else { bed };
    svg.rect(bed, 9.0, bed_style());

    let clearance = switch.radius + 4.0;
    let left = bed.x + if is_reversed { clearance } else { 10.0 };
    let inner = Area { x: left, width: bed.width - clearance - 10.0, ..bed }.inset(0.0, 3.0);
    let ghost_height = if yard.ghost.is_some() { inner.height * 0.26 } else { 0.0 };
    let areas: [Area; 2] = inner.split_top(inner.height - ghost_height, 1.0).into();
    let [lane, ghost_lane] = areas.map(|area| Lane { area, scale: yard.scale(), is_reversed });
    let limits = Limits { span: inner.width / yard.scale(), bars_max: CENTRAL_BARS_MAX };

    let queue = &canvas.frame.view.central;
    svg.with_parent(test_group("track-central"), |svg| {
        draw_train(svg, canvas, lane, &Train::of_queue(queue, limits), yard.span, &[]);
    });
    if let Some(ghost) = yard.ghost {
        svg.with_parent(test_group("ghost-central"), |svg| {
            draw_ghost_train(svg, ghost_lane, &Train::of_queue(&ghost.frame.view.central, limits));
        });
    }

    let title = canvas.translate(Text::BalanceCentral);
    let style = small_style().bold();
    let at = if is_reversed {
        (bed.right() - text_width(style, title), bed.y - 5.0)
    } else {
        (bed.x + 1.0, y - switch.radius - 7.0)
    };
    draw_label(svg, at, style, bed.width - 60.0, title);
}

/// Draws the balancer as a disc with an arrow.
fn draw_switch(svg: &mut SvgBuilder, yard: &Yard, switch: Switch, decision: Option<&Pick>) {
    let Switch { centre: (x, y), radius, .. } = switch;
    let angle = match decision.and_then(|pick| yard.index_of(pick.node)) {
        _ if switch.is_ladder() => std::f64::consts::FRAC_PI_2,
        Some(index) => libm::atan2(yard.rail_y(index) - y, 1.6 * (yard.tracks.x - x)),
        None => 0.0,
    };
    let (sin, cos) = (libm::sin(angle), libm::cos(angle));
    let point = |along: f64, across: f64| {
        (x + radius * (along * cos - across * sin), y + radius * (along * sin + across * cos))
    };

    svg.circle(x, y, radius, Style::fill(Colour::Accent));
    let tip = point(0.55, 0.0);
    let arrow = [point(-0.45, 0.0), tip, point(0.22, -0.32), tip, point(0.22, 0.32)];
    svg.polyline(&arrow, Style::line(Colour::TextOnFill, 2.4));
}

/// Labels the balancer with its policy, or with the canary policy (one being tried on a share of the
/// tasks) if that made `decision`.
fn draw_names(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    yard: &Yard,
    switch: Switch,
    decision: Option<&Pick>,
) {
    let current_key = canvas.frame.view.balance_policy.key;
    let decided = decision.and_then(|pick| Balance::entry_at(pick.balancer?));
    let (colour, rule) = match decided {
        Some(entry) if entry.key != current_key && super::charts::has_canary(canvas.frame) => {
            let name = policy_name::<Balance>(canvas.lang, entry);
            (Colour::Text, canvas.translate_with(Text::BalanceCanary, &[name]))
        }
        _ => (Colour::MutedText, balancer_name(canvas.lang, current_key).to_owned()),
    };
    let rule = strip_parenthetical(&rule);
    let style = TextStyle::new(12.0, colour);

    let Switch { centre: (x, y), radius, feed_x } = switch;
    if switch.is_ladder() {
        let title_width = if has_central_track(canvas.frame, yard.ghost) { 130.0 } else { 46.0 };
        let left = x + radius + 6.0;
        return draw_label(svg, (left, y - 15.0), style, feed_x - left - title_width, rule);
    }

    let title = canvas.translate(Text::BalanceBalancer);
    svg.text(x, y - radius - 7.0, small_style().bold().centred(), title);
    // A long name extends to the left, because the routes leave on the right.
    let right = x + (text_width(style, rule) / 2.0).min(radius + 10.0);
    draw_label(svg, (right, y + radius + 16.0), style.right_aligned(), right - feed_x, rule);
}
