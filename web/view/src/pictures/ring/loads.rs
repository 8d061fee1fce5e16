//! Draws a column of tasks for each node of a hash ring, labelled with their keys, and the load
//! limit if the balancer uses consistent hashing with bounded loads.

use super::owners::{AssignmentMethod, MOVED_COLOUR, Owners, node_colour};
use crate::drawing::{draw_centred_label, heading_style, name_style};
use crate::pictures::Canvas;
use crate::pictures::balance::charts::draw_title_row;
use crate::pictures::balance::workers::visible_workers;
use crate::pictures::canvas::keyed_group;
use crate::text::Text;
use crate::ticks;
use switchyard_api::policy_internals::task_limit;
use switchyard_api::view::WorkerView;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The maximum number of columns.
const COLUMNS_MAX: usize = 12;
/// The maximum number of tasks that are drawn individually in a column.
const TASKS_MAX: usize = 10;

/// Draws the columns. `owners` maps each key to the node that owns it.
pub fn draw(svg: &mut SvgBuilder, canvas: &Canvas, owners: &Owners, area: Area) {
    let note =
        if owners.has_bounded_loads() { canvas.translate(Text::RingLoadsLegend) } else { "" };
    let style =
        if area.width < 400.0 { TextStyle { size: 12.0, ..heading_style() } } else { name_style() };
    let area = draw_title_row(svg, area, style, canvas.translate(Text::RingLoads), note);

    let workers = visible_workers(canvas.frame, COLUMNS_MAX, |_| false);
    let bounds: Vec<_> = workers.iter().map(|worker| bound_of(canvas, owners, worker)).collect();
    let max_load = workers
        .iter()
        .map(|worker| load(worker))
        .chain(bounds.iter().flatten().map(|bound| bound + 1))
        .max();
    let floor = area.bottom() - 16.0;
    let max_load = max_load.unwrap_or(0).max(4);
    let task_height = (area.height - 20.0)
        / if max_load <= TASKS_MAX {
            max_load.next_multiple_of(2) as f64
        } else {
            ticks::axis_max(max_load as f64)
        };

    for (index, worker) in workers.iter().enumerate() {
        let column = area.cell(index, [workers.len(), 1], 0.0);
        let x = column.middle().0;
        let width = (column.width * 0.8).min(80.0);
        svg.line(
            [x - width / 2.0, floor, x + width / 2.0, floor],
            Style::line(node_colour(worker.id), 3.0),
        );
        let digits = worker.name.trim_start_matches(|ch: char| !ch.is_ascii_digit());
        let foot = Area::new(column.x, floor + 3.0, column.width, 13.0);
        draw_centred_label(svg, foot, TextStyle::new(11.0, Colour::Text), &[&worker.name, digits]);
        keyed_group(svg, &format!("load-{}", worker.id.0), (x, floor - 2.0), |svg| {
            draw_stack(svg, canvas, owners, worker, [width, task_height])
        });
        if let Some(y) = bounds[index].map(|bound| floor - 3.0 - task_height * bound as f64) {
            svg.line([column.x, y, column.right(), y], Style::line(Colour::Text, 1.5).dash("5 3"));
        }
    }

    if let Some(bound) = bounds.iter().flatten().max() {
        // A node may hold more than the bound, which falls as tasks end.
        let above =
            workers.iter().rev().take(3).map(|worker| load(worker)).fold(*bound, usize::max);
        let style = TextStyle::new(11.0, Colour::Text).bold().right_aligned();
        let y = floor - 7.0 - task_height * above as f64;
        if y > area.y + 6.0 {
            svg.text(
                area.right(),
                y,
                style,
                &canvas.translate_with(Text::RingBound, &[&bound.to_string()]),
            );
        }
    }
}

fn load(worker: &WorkerView) -> usize {
    worker.running.len() + worker.queue.length
}

/// Returns the load limit of `worker` that applies to the next task, or `None` if the balancer has
/// no limit or the limit is too high to matter.
fn bound_of(canvas: &Canvas, owners: &Owners, worker: &WorkerView) -> Option<usize> {
    let AssignmentMethod::Balancer(policy) = &owners.method else { return None };
    let members = || owners.current_members().iter().filter_map(|node| canvas.frame.worker(*node));
    let tasks = members().map(load).sum::<usize>() + 1;
    let weight = members().map(|member| u64::from(member.weight)).sum();
    // A limit far above the total number of tasks has no effect, and would flatten the columns.
    task_limit(policy, tasks as u64, worker.weight, weight)
        .map(|bound| bound as usize)
        .filter(|bound| *bound <= tasks + 2)
}

/// Draws a worker's tasks upwards from the origin. Under bounded loads a task has the colour of its
/// key's owner, so tasks that overflowed to another node are easy to spot.
fn draw_stack(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    owners: &Owners,
    worker: &WorkerView,
    [width, task_height]: [f64; 2],
) {
    if load(worker) > TASKS_MAX || task_height < 4.0 {
        let bar = Area::new(
            -width / 2.0,
            -task_height * load(worker) as f64,
            width,
            task_height * load(worker) as f64,
        );
        svg.rect(bar, 2.0, Style::fill(node_colour(worker.id)));
        return draw_centred_label(
            svg,
            bar,
            TextStyle::new(11.0, Colour::TextOnFill).bold(),
            &[&load(worker).to_string()],
        );
    }

    for (index, task) in worker.running.iter().chain(&worker.queue.tasks).enumerate() {
        let block = Area::new(-width / 2.0, -task_height * (index + 1) as f64, width, task_height)
            .inset(0.0, task_height.min(24.0) / 16.0);
        // The item is the task's key on the ring, and `to` is its current owner.
        let item = owners.item_of(canvas.frame, task.id);
        let owner = match item {
            Some(item) if owners.has_bounded_loads() => item.to,
            _ => worker.id,
        };
        let style = Style::fill(node_colour(owner));
        svg.rect(
            block,
            3.0,
            if owner == worker.id {
                style
            } else {
                style.with_outline(MOVED_COLOUR, (task_height / 8.0).min(3.5))
            },
        );
        if let Some(item) = item {
            let names = [owners.name_of(canvas.lang, item), item.number.to_string()];
            draw_centred_label(
                svg,
                block,
                TextStyle::new(11.0, Colour::TextOnFill).bold(),
                &[&names[0], &names[1]],
            );
        }
    }
}
