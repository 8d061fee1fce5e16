//! Draws a worker's card in the static cluster diagram, as it looks on the live page.

use super::legend::{Legend, Symbol, add_to_legend, draw_class_symbol, draw_container};
use super::text_fit::{self, truncate};
use crate::layout::card::{TaskChip, WorkerModel};
use crate::layout::geometry::Rect;
use crate::text::{Lang, Text};
use switchyard::view::{Health, WorkerView};
use switchyard_diagram::svg::{Colour, Style, SvgBuilder, TextStyle};

/// Draws a worker's card so that it fills `rect`.
pub fn draw_worker_card(
    svg: &mut SvgBuilder,
    lang: Lang,
    model: &WorkerModel,
    worker: &WorkerView,
    rect: Rect,
    containers_only: bool,
    legend: &mut Legend,
) {
    let Rect { x, y, width, height } = rect;
    let is_compact = height < 70.0;
    let (health_css_class, _) = model.health_label();
    let is_unavailable = matches!(health_css_class, "crashed" | "suspected");
    svg.rect([x, y, width, height], 12.0, Style::fill(Colour::Panel));
    if model.busy_percent > 0 {
        svg.rect(
            [x, y, width, height],
            12.0,
            Style::fill(Colour::Tint).fill_opacity(f64::from(model.busy_percent) * 0.002),
        );
    }
    let inner = [x + 3.0, y + 3.0, width - 6.0, height - 6.0];
    match model.health {
        Health::Crashed => {
            svg.hatch(inner, 12.0, Style::line(Colour::StrongLine, 4.0).opacity(0.16));
            add_to_legend(legend, lang, Symbol::Hatched, Text::Crashed);
        }
        Health::Paused => {
            let mut left = x + 10.0;
            while left < x + width - 8.0 {
                svg.line(
                    [left, y + 3.0, left, y + height - 3.0],
                    Style::line(Colour::StrongLine, 4.0).opacity(0.16),
                );
                left += 14.0;
            }
        }
        Health::Slow => {
            let columns = ((width - 8.0) / 12.0) as u32;
            let rows = ((height - 8.0) / 12.0) as u32;
            for index in 0..columns * rows {
                let [column, row] = [index % columns, index / columns].map(f64::from);
                svg.circle(
                    x + 10.0 + column * 12.0,
                    y + 10.0 + row * 12.0,
                    1.5,
                    Style::fill(Colour::StrongLine).opacity(0.3),
                );
            }
        }
        _ => {}
    }
    let edge = if is_unavailable {
        Style::line(Colour::StrongLine, 1.0).dash("4 3")
    } else {
        Style::line(Colour::Line, 1.0)
    };
    svg.rect([x, y, width, height], 12.0, edge);
    draw_header(svg, lang, model, health_css_class, rect);
    let opacity = if health_css_class == "crashed" { 0.45 } else { 1.0 };
    let pad = if is_compact { 8.0 } else { 12.0 };
    let left = x + pad;
    let inner_width = width - 2.0 * pad;
    if is_compact {
        draw_progress_bars(
            svg,
            model,
            worker,
            [left, y + height - 16.0, inner_width, 8.0],
            opacity,
        );
        return;
    }
    let gauges_height = model.used_percent.iter().flatten().count() as f64 * 8.0;
    if containers_only {
        draw_container_list(
            svg,
            lang,
            model,
            [left, y + 34.0, inner_width, height - 34.0 - gauges_height - 12.0],
        );
        return draw_gauges(
            svg,
            model,
            [left, y + height - gauges_height - 3.0, inner_width],
            opacity,
        );
    }
    let has_containers = model.container_count.is_some_and(|count| count > 0);
    let footer_height = 14.0 + gauges_height + 22.0 + if has_containers { 24.0 } else { 0.0 };
    let bar_height = (height - 32.0 - footer_height).clamp(8.0, 44.0);
    let top = y + 32.0 + ((height - 32.0 - footer_height - bar_height) / 2.0).max(0.0);
    draw_progress_bars(svg, model, worker, [left, top, inner_width, bar_height], opacity);
    draw_queue_slots(
        svg,
        lang,
        model,
        [left, y + height - gauges_height - 20.0 - if has_containers { 24.0 } else { 0.0 }],
        inner_width,
        opacity,
        legend,
    );
    if has_containers {
        draw_container_boxes(
            svg,
            lang,
            model,
            [left, y + height - gauges_height - 22.0],
            inner_width,
        );
    }
    draw_gauges(svg, model, [left, y + height - gauges_height - 3.0, inner_width], opacity);
}

/// Draws the gauges of CPU and memory usage.
fn draw_gauges(svg: &mut SvgBuilder, model: &WorkerModel, [x, y, width]: [f64; 3], opacity: f64) {
    for (index, used) in model.used_percent.iter().flatten().enumerate() {
        let top = y + index as f64 * 8.0;
        let colour = if index == 0 { Colour::MutedText } else { Colour::StrongLine };
        svg.rect([x, top, width, 4.0], 2.0, Style::fill(Colour::Line).opacity(opacity));
        let filled_width = width * f64::from((*used).min(100)) / 100.0;
        if filled_width >= 1.0 {
            svg.rect(
                [x, top, filled_width, 4.0],
                2.0_f64.min(filled_width / 2.0),
                Style::fill(colour).opacity(opacity),
            );
        }
    }
}

/// Draws the worker's name, and its current activity or fault.
fn draw_header(
    svg: &mut SvgBuilder,
    lang: Lang,
    model: &WorkerModel,
    health_css_class: &str,
    rect: Rect,
) {
    let is_compact = rect.height < 70.0;
    let pad = if is_compact { 8.0 } else { 12.0 };
    let left = rect.x + pad;
    let right = rect.x + rect.width - pad;
    let baseline = rect.y + if is_compact { 17.0 } else { 22.0 };
    let name =
        truncate(&model.name, 13.0, (rect.width - 2.0 * pad) * if is_compact { 1.0 } else { 0.55 });
    let state_width = right
        - left
        - text_fit::plain_text_width(&name, 13.0)
        - if model.unreachable_label.is_some() { 26.0 } else { 8.0 };
    svg.text(left, baseline, TextStyle::new(13.0, Colour::Text).bold(), &name);
    let is_unavailable = matches!(health_css_class, "crashed" | "suspected");
    let sign = match health_css_class {
        "crashed" => "✕ ",
        "suspected" => "? ",
        _ => "",
    };
    let state = if is_compact {
        sign.trim().to_owned()
    } else {
        format!("{sign}{}", model.state_label(lang))
    };
    let style = if is_unavailable {
        TextStyle::new(12.0, Colour::Bad).bold()
    } else {
        TextStyle::new(12.0, Colour::MutedText)
    };
    let end = if model.unreachable_label.is_some() { right - 18.0 } else { right };
    svg.text(end, baseline, style.right_aligned(), &truncate(&state, 12.0, state_width));
    if model.unreachable_label.is_some() {
        draw_partition_mark(svg, [right - 7.0, baseline - 4.5]);
    }
}

/// Draws a broken line, the symbol for a node that is cut off from a control node.
pub fn draw_partition_mark(svg: &mut SvgBuilder, [x, y]: [f64; 2]) {
    svg.line([x - 7.0, y, x - 2.5, y], Style::line(Colour::Bad, 2.0));
    svg.line([x + 2.5, y, x + 7.0, y], Style::line(Colour::Bad, 2.0));
    svg.line([x - 2.0, y + 5.0, x + 2.0, y - 5.0], Style::line(Colour::Bad, 1.6));
}

/// Draws a progress bar for each running task, in the colour of its task class.
fn draw_progress_bars(
    svg: &mut SvgBuilder,
    model: &WorkerModel,
    worker: &WorkerView,
    [x, y, width, height]: [f64; 4],
    opacity: f64,
) {
    let count = model.running.len();
    if count == 0 {
        svg.rect(
            [x, y, width, height],
            4.0,
            Style::line(Colour::StrongLine, 1.0).dash("3 3").opacity(0.4 * opacity),
        );
        return;
    }
    let bar_height = (height - (count - 1) as f64 * 2.0) / count as f64;
    for (index, run) in model.running.iter().enumerate() {
        let task = worker.running.iter().find(|task| task.id == run.id);
        let progress =
            task.map_or(1.0, |task| 1.0 - task.remaining.0 as f64 / task.work.0.max(1) as f64);
        let top = y + index as f64 * (bar_height + 2.0);
        let colour = Colour::for_class(run.class);
        svg.rect(
            [x, top, width, bar_height],
            bar_height.min(8.0) / 2.0,
            Style::fill(colour).fill_opacity(0.18).opacity(opacity),
        );
        let filled_width = width * progress.clamp(0.0, 1.0);
        if filled_width >= 0.5 {
            let radius = (bar_height.min(8.0) / 2.0).min(filled_width / 2.0);
            svg.rect(
                [x, top, filled_width, bar_height],
                radius,
                Style::fill(colour).opacity(opacity),
            );
        }
    }
}

/// Draws the waiting and blocked tasks, and the free queue slots.
fn draw_queue_slots(
    svg: &mut SvgBuilder,
    lang: Lang,
    model: &WorkerModel,
    [x, y]: [f64; 2],
    width: f64,
    opacity: f64,
    legend: &mut Legend,
) {
    let capacity = ((width / 17.0) as usize).max(1);
    let overflows = model.waiting_count > model.waiting.len()
        || model.waiting.len() + model.blocked.len() > capacity;
    let capacity = if overflows { capacity.saturating_sub(2) } else { capacity };
    let mut index = 0;
    let middle = |index: usize| [x + 6.0 + index as f64 * 17.0, y];
    for waiting in model.waiting.iter().take(capacity) {
        draw_waiting_task(svg, waiting, middle(index), lang, legend);
        index += 1;
    }
    for blocked in model.blocked.iter().take(capacity.saturating_sub(index)) {
        draw_class_symbol(svg, blocked.class, middle(index), 12.0, |colour| {
            Style::fill(colour).fill_opacity(0.25).with_outline(colour, 1.0).dash("2 1.5")
        });
        add_to_legend(legend, lang, Symbol::BlockedOnIo(blocked.class), Text::DoingIo);
        index += 1;
    }
    let hidden_count = model.waiting_count + model.blocked.len()
        - index.min(model.waiting_count + model.blocked.len());
    for free in index..model.slots.min(capacity) {
        let [x, y] = middle(free);
        svg.rect(
            [x - 5.5, y - 5.5, 11.0, 11.0],
            3.0,
            Style::line(Colour::StrongLine, 1.0).opacity(0.35 * opacity),
        );
    }
    if hidden_count > 0 && overflows {
        let text = lang.translate_with(Text::MoreTasks, &[&hidden_count.to_string()]);
        svg.text(x + index as f64 * 17.0, y + 4.0, TextStyle::new(11.0, Colour::MutedText), &text);
    }
}

/// Draws a waiting task, with a red outline that thickens as the task waits longer. An abandoned
/// task is drawn as a crossed-out box.
pub fn draw_waiting_task(
    svg: &mut SvgBuilder,
    waiting: &TaskChip,
    [x, y]: [f64; 2],
    lang: Lang,
    legend: &mut Legend,
) {
    if waiting.wait_level == TaskChip::ABANDONED {
        svg.line([x - 5.0, y + 5.0, x + 5.0, y - 5.0], Style::line(Colour::StrongLine, 1.5));
        return svg.rect([x - 5.5, y - 5.5, 11.0, 11.0], 3.0, Style::line(Colour::StrongLine, 1.5));
    }
    if waiting.wait_level > 0 {
        let (padding, line_width) = if waiting.wait_level > 1 { (2.4, 2.2) } else { (2.0, 1.0) };
        let side = 12.0 + 2.0 * padding;
        svg.rect(
            [x - side / 2.0, y - side / 2.0, side, side],
            4.5,
            Style::line(Colour::Bad, line_width),
        );
        add_to_legend(legend, lang, Symbol::LongWait(waiting.class), Text::WaitsLong);
    }
    draw_class_symbol(
        svg,
        waiting.class,
        [x, y],
        if waiting.wait_level > 0 { 10.5 } else { 12.0 },
        Style::fill,
    );
}

/// Draws a box for each container, styled by its service and status.
fn draw_container_boxes(
    svg: &mut SvgBuilder,
    lang: Lang,
    model: &WorkerModel,
    [x, y]: [f64; 2],
    width: f64,
) {
    let capacity = ((width / 17.0) as usize).saturating_sub(2).max(1);
    for (index, entry) in model.containers.iter().take(capacity).enumerate() {
        draw_container(svg, entry.status, entry.service, [x + index as f64 * 17.0, y]);
    }
    let hidden_count =
        model.container_count.unwrap_or(0).saturating_sub(capacity.min(model.containers.len()));
    if hidden_count > 0 {
        let text = lang.translate_with(Text::MoreTasks, &[&hidden_count.to_string()]);
        svg.text(
            x + capacity as f64 * 17.0,
            y + 10.0,
            TextStyle::new(11.0, Colour::MutedText),
            &text,
        );
    }
}

/// Draws one line per container with its name, followed by the number of containers that do not
/// fit.
fn draw_container_list(
    svg: &mut SvgBuilder,
    lang: Lang,
    model: &WorkerModel,
    [x, y, width, height]: [f64; 4],
) {
    let rows = ((height / 17.0) as usize).max(1);
    let count = model.container_count.unwrap_or(0);
    let shown = if count > rows { rows - 1 } else { rows };
    for (index, entry) in model.containers.iter().take(shown).enumerate() {
        let top = y + index as f64 * 17.0;
        draw_container(svg, entry.status, entry.service, [x, top]);
        svg.text(
            x + 19.0,
            top + 10.2,
            TextStyle::new(12.0, Colour::Text),
            &truncate(&entry.name, 12.0, width - 19.0),
        );
    }
    let hidden_count = count.saturating_sub(shown.min(model.containers.len()));
    if hidden_count > 0 {
        let text = lang.translate_with(Text::MoreTasks, &[&hidden_count.to_string()]);
        svg.text(x, y + shown as f64 * 17.0 + 10.2, TextStyle::new(11.0, Colour::MutedText), &text);
    }
}
