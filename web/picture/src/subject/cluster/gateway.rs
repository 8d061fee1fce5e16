//! The gateway, which holds each task until the control plane has committed it, and the central
//! queue, in which tasks and containers wait under late binding.

use super::chips::{Chip, SLOTS_MAX, Slots};
use crate::drawing::{
    GAP, draw_card_background, draw_label, draw_label_in, draw_wrapped, small_style, text_width,
    title_style,
};
use crate::layout::card::cut_off_label;
use crate::numbers::format_rate;
use crate::quorum::reaches_majority;
use crate::subject::canvas::{clickable, test_group};
use crate::subject::{Canvas, ClickAction};
use crate::text::{Text, policy_name_by_key};
use switchyard::balance::Balance;
use switchyard::place::Place;
use switchyard::queue::Queue;
use switchyard::scenario::Binding;
use switchyard::trace::Site;
use switchyard::view::{BacklogState, BacklogTask, ContainerStatus};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The height below which a card has a single line.
const STRIP_HEIGHT_MAX: f64 = 76.0;
/// The height of the card of a gateway without a backlog.
const POLICIES_HEIGHT: f64 = 3.0 * FACT_HEIGHT + 16.0;
/// The height of a policy or a rate with its name.
const FACT_HEIGHT: f64 = 58.0;

/// Draws the gateway in `area`, with the central queue below or beside it.
pub(super) fn draw(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let view = &canvas.frame.view;
    let has_backlog = !view.control.is_empty();
    let has_central_queue = view.binding == Binding::Late;
    let max_height = if has_backlog { area.height } else { area.height.min(POLICIES_HEIGHT) };
    let (gateway, central) = match (has_central_queue, is_strip(area)) {
        (true, true) => area.split_left(0.42 * area.width, 0.0),
        (true, false) => area.split_top(max_height.min(area.height / 2.0), 0.0),
        (false, _) => area.split_top(max_height, 0.0),
    };
    let cut_off = cut_off_label(canvas.frame, canvas.lang, Site::Gateway);
    let label = format!("{} {}", canvas.translate(Text::Gateway), cut_off.as_deref().unwrap_or(""));
    let card = clickable(ClickAction::Gateway, label.trim_end()).with("data-testid", "gateway");
    svg.with_parent(card, |svg| {
        draw_card_background(svg, if has_central_queue { area } else { gateway });
        if !has_backlog {
            draw_policies(svg, canvas, gateway);
        }
    });
    // Clicks on anything but a chip reach the card below.
    let overlay = |test_id| test_group(test_id).with("pointer-events", "none");
    if has_backlog {
        svg.with_parent(overlay("backlog"), |svg| {
            draw_backlog(svg, canvas, gateway, cut_off.as_deref())
        });
    }
    if has_central_queue {
        svg.line(
            [central.x, central.y, gateway.right(), gateway.bottom()],
            Style::line(Colour::Line, 1.0),
        );
        svg.with_parent(overlay("central-queue"), |svg| draw_central_queue(svg, canvas, central));
    }
}

fn is_strip(area: Area) -> bool {
    area.height < STRIP_HEIGHT_MAX
}

/// Draws the policy that chooses a worker, the queue policy and the throughput.
fn draw_policies(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let view = &canvas.frame.view;
    let balancer = match view.place_policy.key {
        "balancer" => policy_name_by_key::<Balance>(canvas.lang, view.balance_policy.key),
        key => policy_name_by_key::<Place>(canvas.lang, key),
    };
    let inner = area.inset(GAP, 8.0);
    if is_strip(area) {
        let text = canvas.translate_with(
            Text::LogsNodeStatus,
            &[canvas.translate(Text::RingGatewayHeading), balancer],
        );
        let style = TextStyle::new(12.0, Colour::Text);
        return draw_label_in(svg, inner, style, &text);
    }
    let facts = [
        (Text::GatewayChoosesBy, balancer),
        (Text::GatewayQueueOrder, policy_name_by_key::<Queue>(canvas.lang, view.queue_policy.key)),
        (Text::Throughput, &format_rate(view.metrics.throughput)),
    ];
    let count = if view.classes.is_empty() { 2 } else { facts.len() };
    let style = TextStyle::new(13.0, Colour::Text);
    for (position, (name, value)) in
        facts.into_iter().take(count.min((inner.height / FACT_HEIGHT) as usize)).enumerate()
    {
        let y = inner.y + 18.0 + FACT_HEIGHT * position as f64;
        draw_label(svg, (inner.x, y), small_style(), inner.width, canvas.translate(name));
        draw_wrapped(svg, Area { y: y + 6.0, height: 30.0, ..inner }, style, value);
    }
}

fn draw_backlog(svg: &mut SvgBuilder, canvas: &Canvas, area: Area, cut_off: Option<&str>) {
    let frame = canvas.frame;
    let backlog = frame.world().gateway_backlog(SLOTS_MAX);
    let chips: Vec<Chip> = backlog.tasks.iter().map(|task| backlog_chip(canvas, task)).collect();
    let can_commit = frame.leader().is_some_and(|leader| reaches_majority(&frame.view, leader));
    let colour = if backlog.count > 0 && !can_commit { Colour::Bad } else { Colour::Text };
    let title = if is_strip(area) && area.width > 280.0 {
        Text::BacklogTitleLong
    } else {
        Text::BacklogTitle
    };
    let mut list = draw_title(svg, area, canvas.translate(title), backlog.count, colour);
    if is_strip(area) {
        Slots::named(canvas, list, &chips).draw(svg, canvas, &chips, backlog.count);
        return;
    }
    if list.height >= 90.0 {
        let style =
            TextStyle::new(12.0, if cut_off.is_some() { Colour::Bad } else { Colour::MutedText });
        let note = cut_off.unwrap_or(canvas.translate(Text::BacklogRule));
        draw_label(svg, (list.x, list.bottom() - 4.0), style, list.width, note);
        list.height -= 22.0;
    }
    let (column, states) = list.split_left(44.0, 8.0);
    let slots = Slots::new(column, column.width, 24.0);
    let shown = slots.draw(svg, canvas, &chips, backlog.count);
    for (position, state) in chips[..shown].iter().filter_map(|chip| chip.state).enumerate() {
        let line = Area { x: states.x, width: states.width + 6.0, ..slots.area(position) };
        draw_label_in(svg, line, small_style(), canvas.translate(state));
    }
}

fn backlog_chip(canvas: &Canvas, task: &BacklogTask) -> Chip {
    let mut chip =
        Chip::task(canvas, task.id, task.class, canvas.frame.task_name(task.id), "backlog-task");
    chip.state = Some(match task.state {
        BacklogState::OnItsWay => Text::BacklogOnItsWay,
        BacklogState::WaitingForLeader => Text::BacklogWaitsForLeader,
        BacklogState::Committed => Text::LogsCommitted,
        _ => Text::LogsUncommitted,
    });
    chip
}

fn draw_central_queue(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let view = &canvas.frame.view;
    let pending = view.containers.iter().filter(|it| it.status == ContainerStatus::Pending);
    let waiting = view.central.length + pending.clone().count();
    let mut chips = Chip::queue(canvas, &view.central);
    chips.extend(pending.take(SLOTS_MAX).map(Chip::container));
    let list =
        draw_title(svg, area, canvas.translate(Text::CentralQueueTitle), waiting, Colour::Text);
    Slots::named(canvas, list, &chips).draw(
        svg,
        canvas,
        &chips,
        waiting + view.central.blocked.len(),
    );
}

/// Draws the title of a queue's card and, unless the card is a strip, the queue's `length`. Returns
/// the area for the slots.
fn draw_title(
    svg: &mut SvgBuilder,
    card: Area,
    title: &str,
    length: usize,
    colour: Colour,
) -> Area {
    let inner = card.inset(GAP, 10.0);
    if is_strip(card) {
        let style = TextStyle::new(12.0, colour).bold();
        let line = Area::centred_at(card.middle(), inner.width + 4.0, 22.0);
        let width = text_width(style, title).min(line.width - 40.0);
        draw_label(svg, (line.x, line.y + 15.2), style, width, title);
        return line.split_left(width, 8.0).1;
    }
    let length = length.to_string();
    let style = TextStyle::new(20.0, colour).bold().right_aligned();
    svg.text(inner.right(), card.y + 32.0, style, &length);
    draw_label(
        svg,
        (inner.x, card.y + 31.0),
        title_style(),
        inner.width - text_width(style, &length) - 4.0,
        title,
    );
    inner.split_top(34.0, 0.0).1
}
