//! The top of the load balancing picture: the arrivals or the central queue, the balancer, and the
//! comparison behind its last decision.

use super::reason::{PickExplanation, balancer_name};
use super::recent::RecentPicks;
use crate::drawing::{
    draw_label, draw_straight_arrow, heading_style, name_style, pending_style, small_style,
    text_width,
};
use crate::numbers::format_rate;
use crate::pictures::Canvas;
use crate::pictures::canvas::keyed_group;
use crate::text::{Text, policy_name};
use switchyard_api::balance::Balance;
use switchyard_api::policy::Family as _;
use switchyard_api::scenario::Binding;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// Draws the header. Returns the point at which tasks leave the balancer, and the area below.
pub fn draw(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    recent: &RecentPicks,
    area: Area,
) -> ((f64, f64), Area) {
    let frame = canvas.frame;
    // With late binding, tasks wait in a central queue until a worker is free.
    let is_late_binding = canvas.frame.view.binding == Binding::Late;
    let box_height = if area.height < 400.0 { 44.0 } else { 68.0 };
    let (band, rest) =
        area.split_top(if is_late_binding { area.height * 0.4 } else { box_height }, 0.0);
    // In a narrow picture the box takes a larger share, so that long names of policies fit.
    let min_width = if is_late_binding { 0.0 } else { (0.46 * area.width).min(184.0) };
    let box_width = (0.3 * area.width).clamp(min_width, 250.0);
    let x = if is_late_binding {
        band.right() - box_width - 1.0
    } else {
        band.x + (band.width - box_width) / 2.0
    };
    let balancer_box = Area::new(x, band.bottom() - box_height + 1.0, box_width, box_height - 1.0);
    draw_balancer(svg, canvas, recent, balancer_box);

    let left_area = Area { width: balancer_box.x - band.x - 24.0, ..band };
    let y = balancer_box.middle().1;
    if is_late_binding {
        draw_central_queue(svg, canvas, recent, left_area);
        draw_straight_arrow(
            svg,
            (left_area.right(), y),
            (balancer_box.x - 2.0, y),
            Colour::StrongLine,
        );
    } else {
        let max_width = left_area.width + 18.0;
        let style = TextStyle::new(box_height / 3.4 + 1.0, Colour::Text).bold();
        draw_label(
            svg,
            (band.x, y - 7.0),
            heading_style(),
            max_width,
            canvas.translate(Text::Arrivals),
        );
        draw_label(
            svg,
            (band.x, y + 5.0 + style.size),
            style,
            max_width,
            &format_rate(recent.arrival_rate),
        );
        draw_straight_arrow(svg, (band.x, y), (balancer_box.x - 2.0, y), Colour::StrongLine);
    }

    if !is_late_binding && let Some(pick) = recent.shown_pick(frame) {
        let comparison = PickExplanation::new(frame, canvas.lang, pick).comparison;
        let chosen = frame.node_name(pick.node);
        let texts = if comparison.is_empty() {
            [format!("{} → {chosen}", frame.task_name(pick.task)), format!("→ {chosen}")]
        } else {
            [
                canvas.translate_with(Text::BalanceReasonAndChoice, &[&comparison, &chosen]),
                comparison,
            ]
        };
        let styles = [22.0, 17.0, 13.0].map(|size| TextStyle::new(size, Colour::Accent).bold());
        let mut candidates = texts.iter().flat_map(|text| styles.map(|style| (style, text)));
        if let Some((style, text)) = candidates.find(|(style, text)| {
            text_width(*style, text) <= band.right() - balancer_box.right() - 12.0
        }) {
            svg.text(balancer_box.right() + 12.0, y + 0.35 * style.size, style, text);
        }
    }
    ((balancer_box.middle().0, balancer_box.bottom()), rest)
}

/// Draws the balancer's box with the name of the current policy, or of the canary policy (one being
/// tried on a share of the tasks) if that made the decision shown.
fn draw_balancer(svg: &mut SvgBuilder, canvas: &Canvas, recent: &RecentPicks, area: Area) {
    let current_key = canvas.frame.view.balance_policy.key;
    let decided =
        recent.shown_pick(canvas.frame).and_then(|pick| Balance::entry_at(pick.balancer?));
    let canary =
        decided.filter(|entry| entry.key != current_key && super::charts::has_canary(canvas.frame));
    let rule = match canary {
        Some(entry) => canvas
            .translate_with(Text::BalanceCanary, &[policy_name::<Balance>(canvas.lang, entry)]),
        None => balancer_name(canvas.lang, current_key).to_owned(),
    };

    svg.rect(area, 10.0, Style::fill(Colour::Panel).with_outline(Colour::StrongLine, 1.0));
    let (x, y) = area.middle();
    let is_large = area.height > 50.0;
    let [title_size, subtitle_size] =
        if is_large { [17.0, 13.0] } else { [if area.width < 125.0 { 11.0 } else { 13.0 }, 11.0] };
    let colour = if canary.is_some() { Colour::Orange } else { Colour::MutedText };
    draw_label(
        svg,
        (x, y - 3.0),
        TextStyle { size: title_size, ..name_style() }.centred(),
        area.width,
        canvas.translate(Text::BalanceBalancer),
    );
    draw_label(
        svg,
        (x, y + subtitle_size + 3.0),
        TextStyle::new(subtitle_size, colour).centred(),
        area.width - 4.0,
        &rule,
    );
}

/// Draws the central queue, with its front next to the balancer.
fn draw_central_queue(svg: &mut SvgBuilder, canvas: &Canvas, recent: &RecentPicks, area: Area) {
    let queue = &canvas.frame.view.central;
    let title = canvas.translate_with(Text::BalanceCentral, &[&queue.length.to_string()]);
    let arrivals =
        format!("{} {}", canvas.translate(Text::Arrivals), format_rate(recent.arrival_rate));
    keyed_group(svg, "central", (area.x, area.y), |svg| {
        draw_label(svg, (0.0, 14.0), name_style(), area.width, &title)
    });
    if text_width(name_style(), &title) + text_width(small_style(), &arrivals) + 12.0 < area.width {
        svg.text(area.right(), area.y + 14.0, small_style().right_aligned(), &arrivals);
    }

    let tray = area.split_top(22.0, 0.0).1.inset(0.5, 0.5);
    svg.rect(tray, 10.0, Style::fill(Colour::Panel).with_outline(Colour::StrongLine, 1.0));
    let inner = tray.inset(7.0, 7.0);
    let grid = [16, 4];
    let [columns, rows] = grid;
    // The grid fills column by column, from the right.
    for index in 0..columns * rows {
        let cell = inner.cell(
            index % rows * columns + columns - 1 - index / rows,
            grid,
            inner.width / 120.0,
        );
        match queue.tasks.get(index) {
            Some(task) => svg.rect(
                cell,
                cell.width / 8.0,
                Style::fill(Colour::for_class(task.class.0)).fill_opacity(0.6),
            ),
            None => svg.rect(cell, cell.width / 8.0, pending_style().opacity(0.25)),
        }
    }
}
