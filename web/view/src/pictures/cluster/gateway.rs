//! The gateway, which holds each task until the control plane has committed it, and the central
//! queue, in which tasks and containers wait under late binding or while no worker can take them.
//! Without a leader, that queue shows the tasks that wait in the log.

pub(super) mod read;

use super::chips::{Chip, SLOTS_MAX, Slots};
use super::{TOUCH_TARGET, hit_area_style};
use crate::drawing::{
    GAP, draw_card_background, draw_label, draw_label_in, draw_wrapped, fit_label, small_style,
    text_width, title_style,
};
use crate::follow::unfinished::{count_in_transit, has_central_queue, tasks_awaiting_leader};
use crate::layout::card::cut_off_label;
use crate::numbers::format_rate;
use crate::pictures::canvas::{clickable, test_group};
use crate::pictures::{Canvas, ClickAction, Parts};
use crate::quorum::reaches_majority;
use crate::text::{Text, policy_name_by_key};
use read::Read;
use switchyard_api::balance::Balance;
use switchyard_api::place::Place;
use switchyard_api::queue::Queue;
use switchyard_api::scenario::Binding;
use switchyard_api::subject::PictureKind;
use switchyard_api::trace::Site;
use switchyard_api::view::{BacklogState, BacklogTask, ContainerStatus, TaskDetail};
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The height below which a card has a single line.
const STRIP_HEIGHT_MAX: f64 = 76.0;
/// The height that the gateway keeps while tasks wait for a worker below it.
const SHRUNK_HEIGHT: f64 = 40.0;
/// The height of the card of a gateway without a backlog.
const POLICIES_HEIGHT: f64 = 3.0 * FACT_HEIGHT + 16.0;
/// The height of a policy or a rate with its name.
const FACT_HEIGHT: f64 = 58.0;
/// The width that a strip keeps for the number of tasks in transit.
const IN_TRANSIT_WIDTH: f64 = 60.0;
/// The height of the two lines that say why tasks wait in the log.
const NOTE_HEIGHT: f64 = 32.0;
/// The height from which the central queue has room for those lines.
const NOTED_HEIGHT_MIN: f64 = 80.0 + NOTE_HEIGHT;
/// The width from which a strip has room for those words as its title.
const NOTED_WIDTH_MIN: f64 = 340.0;
const FOOTER_FONT: Font = Font::plain(11.0);
const FOOTER_LINE_HEIGHT: f64 = 15.0;

/// Draws the gateway in `area`, with the central queue and the latest read below or beside it.
pub(super) fn draw(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let Some(read) = Read::latest(canvas) else { return draw_card(svg, canvas, area, area) };
    let [width, height] = read::SIZE;
    let (queues, section) = if is_strip(area) {
        area.split_left(area.width - width, 0.0)
    } else {
        area.split_top(area.height - height, 0.0)
    };
    draw_card(svg, canvas, area, queues);
    svg.line(
        [section.x, section.y, queues.right(), queues.bottom()],
        Style::line(Colour::Line, 1.0),
    );
    read.draw(svg, canvas, section);
}

/// Draws the gateway's card within `outline`, and its queues and policies in `area`.
fn draw_card(svg: &mut SvgBuilder, canvas: &Canvas, outline: Area, area: Area) {
    let view = &canvas.frame.view;
    let has_backlog = !view.control.is_empty();
    let in_log = tasks_awaiting_leader(canvas.frame);
    let has_central_queue = has_central_queue(view) || !in_log.is_empty();
    let is_late = view.binding == Binding::Late;
    let queue_count = if is_late { 2.0 } else { 1.0 };
    // The policies mean nothing to a reader who has met neither the workers nor any proper names.
    let has_policies =
        [Parts::WORKERS, Parts::NAMES].iter().any(|it| canvas.interaction.shows(*it));
    let footer = (has_backlog && has_policies).then(|| PolicyFooter::new(canvas, area));
    let footer = footer.filter(|it| it.area.y - area.y >= queue_count * STRIP_HEIGHT_MAX);
    let mut body = footer.as_ref().map_or(area, |it| Area { height: it.area.y - area.y, ..area });
    let in_transit = if has_backlog { in_transit_label(canvas) } else { None };
    // The backlog alone always leaves room for the label, so that its slots stay still.
    if has_backlog && is_strip(area) && (in_transit.is_some() || !has_central_queue) {
        body.width -= IN_TRANSIT_WIDTH;
    }
    let max_height = if has_central_queue && !is_late {
        SHRUNK_HEIGHT
    } else if has_backlog {
        body.height
    } else {
        POLICIES_HEIGHT
    };
    let (gateway, central) = if has_central_queue && is_strip(body) {
        body.split_left(0.42 * body.width, 0.0)
    } else {
        body.split_top(max_height.min(body.height / queue_count), 0.0)
    };

    let cut_off = cut_off_label(canvas.frame, canvas.lang, Site::Gateway);
    let label = format!("{} {}", canvas.translate(Text::Gateway), cut_off.as_deref().unwrap_or(""));
    let card = clickable(ClickAction::Gateway, label.trim_end()).with("data-testid", "gateway");
    svg.with_parent(card, |svg| {
        if canvas.interaction.is_live && area.height < TOUCH_TARGET {
            svg.rect(Area { height: TOUCH_TARGET, ..area }, 0.0, hit_area_style());
        }
        draw_card_background(svg, if has_backlog || has_central_queue { outline } else { gateway });
        if let Some(footer) = &footer {
            footer.draw(svg, canvas);
        } else if !has_backlog {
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
        svg.with_parent(overlay("central-queue"), |svg| {
            draw_central_queue(svg, canvas, central, &in_log)
        });
    }
    if let Some(label) = in_transit {
        // A column has room in the row of headings above it.
        let (x, y) = if is_strip(area) {
            (area.right() - 7.0, area.middle().1 + 4.0)
        } else {
            (area.right(), area.y - 9.0)
        };
        let style = TextStyle::new(11.0, Colour::MutedText).right_aligned();
        svg.with_parent(overlay("in-transit"), |svg| svg.text(x, y, style, &label));
    }
}

/// Counts the tasks that no queue and no worker shows, if there are any.
fn in_transit_label(canvas: &Canvas) -> Option<String> {
    let count = count_in_transit(canvas.frame);
    (count > 0).then(|| canvas.translate_with(Text::TasksInTransit, &[&count.to_string()]))
}

/// The names of the policies, at the bottom of a card that has a backlog.
struct PolicyFooter {
    lines: Vec<String>,
    area: Area,
}

impl PolicyFooter {
    fn new(canvas: &Canvas, card: Area) -> Self {
        let mut lines = Vec::new();
        for name in policy_names(canvas) {
            lines.append(&mut FOOTER_FONT.wrap(name, card.width - 2.0 * GAP - 10.0, 2));
        }
        let height = FOOTER_LINE_HEIGHT * lines.len() as f64 + 10.0;
        Self { lines, area: Area { y: card.bottom() - height, height, ..card } }
    }

    fn draw(&self, svg: &mut SvgBuilder, canvas: &Canvas) {
        let Area { x, mut y, .. } = self.area;
        if canvas.interaction.is_live {
            // The page hides this arrow where the policies cannot be changed.
            let (tip_x, tip_y) = (self.area.right() - GAP - 2.0, self.area.middle().1 + 2.0);
            let arrow = [(tip_x - 4.0, tip_y - 4.0), (tip_x, tip_y), (tip_x + 4.0, tip_y - 4.0)];
            svg.with_parent(test_group("policy-arrow"), |svg| {
                svg.polyline(&arrow, Style::line(Colour::Accent, 1.8));
            });
        }
        svg.line([x, y, self.area.right(), y], Style::line(Colour::Line, 1.0));
        for line in &self.lines {
            y += FOOTER_LINE_HEIGHT;
            svg.text(x + GAP, y + 1.0, TextStyle::new(FOOTER_FONT.size, Colour::MutedText), line);
        }
    }
}

fn is_strip(area: Area) -> bool {
    area.height < STRIP_HEIGHT_MAX
}

/// Returns the names of the policy that chooses a worker and of the queue policy.
fn policy_names(canvas: &Canvas) -> [&'static str; 2] {
    let view = &canvas.frame.view;
    let is_single_cpu = canvas.frame.picture_kind == PictureKind::Queue && view.workers.len() == 1;
    let balancer = match view.place_policy.key {
        // The default balancer, round robin, would be taken for the discipline of the processor.
        _ if is_single_cpu => canvas.translate(Text::GatewayOnlyWorker),
        "balancer" => policy_name_by_key::<Balance>(canvas.lang, view.balance_policy.key),
        key => policy_name_by_key::<Place>(canvas.lang, key),
    };
    [balancer, policy_name_by_key::<Queue>(canvas.lang, view.queue_policy.key)]
}

/// Draws the policies and the throughput of a gateway without a backlog.
fn draw_policies(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let view = &canvas.frame.view;
    let [balancer, queue] = policy_names(canvas);
    let inner = area.inset(GAP, 8.0);
    if is_strip(area) {
        let name = canvas.translate(Text::RingGatewayHeading);
        let text = canvas.translate_with(Text::LogsNodeStatus, &[name, balancer]);
        let style = TextStyle::new(12.0, Colour::Text);
        let fitting = fit_label(style, inner.width, &text).map_or(name, |(text, _)| text);
        return draw_label_in(svg, inner, style, fitting);
    }
    let facts = [
        (Text::GatewayChoosesBy, balancer),
        (Text::GatewayQueueOrder, queue),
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

    if list.height >= 70.0 {
        let style =
            TextStyle::new(12.0, if cut_off.is_some() { Colour::Bad } else { Colour::MutedText });
        let note = cut_off.unwrap_or(canvas.translate(Text::BacklogRule));
        draw_label(svg, (list.x, list.bottom() - 4.0), style, list.width, note);
        list.height -= 22.0;
    }

    let (column, states) = list.split_left(47.0, 5.0);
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
        _ => Text::GatewayUncommitted,
    });
    chip
}

/// Draws the central queue, with the tasks that wait `in_log` for a leader.
fn draw_central_queue(svg: &mut SvgBuilder, canvas: &Canvas, area: Area, in_log: &[&TaskDetail]) {
    let view = &canvas.frame.view;
    let pending = view.containers.iter().filter(|it| it.status == ContainerStatus::Pending);
    let waiting = view.central.length + in_log.len() + pending.clone().count();
    let mut chips = Chip::queue(canvas, &view.central);
    chips.extend(in_log.iter().take(SLOTS_MAX).map(|it| Chip::awaiting_leader(canvas, &it.task)));
    chips.extend(pending.take(SLOTS_MAX).map(Chip::container));

    // The reason goes below the slots, or else takes the place of the title.
    let has_note = !in_log.is_empty() && area.height >= NOTED_HEIGHT_MIN;
    let (title, colour) = match view.binding {
        _ if !in_log.is_empty() && is_strip(area) && area.width >= NOTED_WIDTH_MIN => {
            (Text::TaskAwaitsLeader, Colour::Text)
        }
        Binding::Late if in_log.is_empty() || has_note => (Text::CentralQueueTitle, Colour::Text),
        _ if in_log.is_empty() => (Text::NoWorkerTitle, Colour::Bad),
        _ => (Text::NoLeaderTitle, Colour::Text),
    };
    let mut list = draw_title(svg, area, canvas.translate(title), waiting, colour);
    if has_note {
        let note;
        (list, note) = list.split_top(list.height - NOTE_HEIGHT, 0.0);
        let style = TextStyle::new(12.0, Colour::MutedText);
        draw_wrapped(svg, note, style, canvas.translate(Text::TaskAwaitsLeader));
    }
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
