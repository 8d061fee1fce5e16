//! The tasks on each node, each with its key, under the bound where loads have one.

use super::owners::{MOVED, Method, Owners, colour};
use crate::parts::{centred_label, heading_style, name_style};
use crate::subject::Canvas;
use crate::subject::balance::charts::title_row;
use crate::subject::balance::columns::visible_workers;
use crate::subject::canvas::keyed_group;
use crate::text::Text;
use crate::ticks;
use switchyard::balance::circle::task_limit;
use switchyard::view::WorkerView;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The most columns, and the most tasks in one that are told apart.
const COLUMNS_MAX: usize = 12;
const TASKS_MAX: usize = 10;

pub fn draw(pen: &mut SvgBuilder, canvas: &Canvas, owners: &Owners, area: Area) {
    let note = if owners.is_bounded() { canvas.translate(Text::RingLoadsKeys) } else { "" };
    let kind = if area.width < 400.0 { TextStyle { size: 12.0, ..heading_style() } } else { name_style() };
    let area = title_row(pen, area, kind, canvas.translate(Text::RingLoads), note);
    let workers = visible_workers(canvas.frame, COLUMNS_MAX, |_| false);
    let bounds: Vec<_> = workers.iter().map(|worker| bound_of(canvas, owners, worker)).collect();
    let most = workers.iter().map(|worker| load(worker)).chain(bounds.iter().flatten().map(|it| it + 1)).max();
    let floor = area.bottom() - 16.0;
    let most = most.unwrap_or(0).max(4);
    let each = (area.height - 20.0)
        / if most <= TASKS_MAX { most.next_multiple_of(2) as f64 } else { ticks::axis_max(most as f64) };
    for (place, worker) in workers.iter().enumerate() {
        let column = area.cell(place, [workers.len(), 1], 0.0);
        let x = column.middle().0;
        let wide = (column.width * 0.8).min(80.0);
        pen.line([x - wide / 2.0, floor, x + wide / 2.0, floor], Style::line(colour(worker.id), 3.0));
        let digits = worker.name.trim_start_matches(|letter: char| !letter.is_ascii_digit());
        let foot = Area::new(column.x, floor + 3.0, column.width, 13.0);
        centred_label(pen, foot, TextStyle::new(11.0, Colour::Text), &[&worker.name, digits]);
        keyed_group(pen, &format!("load-{}", worker.id.0), (x, floor - 2.0), |pen| {
            stack(pen, canvas, owners, worker, [wide, each])
        });
        if let Some(y) = bounds[place].map(|bound| floor - 3.0 - each * bound as f64) {
            pen.line([column.x, y, column.right(), y], Style::line(Colour::Bad, 1.5).dash("5 3"));
        }
    }
    if let Some(bound) = bounds.iter().flatten().max() {
        // A node may hold more than the bound, which falls as tasks end.
        let above = workers.iter().rev().take(3).map(|worker| load(worker)).fold(*bound, usize::max);
        let kind = TextStyle::new(11.0, Colour::Bad).bold().end();
        let y = floor - 7.0 - each * above as f64;
        if y > area.y + 6.0 {
            pen.text(area.right(), y, kind, &canvas.fill(Text::RingBound, &[&bound.to_string()]));
        }
    }
}

fn load(worker: &WorkerView) -> usize {
    worker.running.len() + worker.queue.length
}

/// The bound for the next task.
fn bound_of(canvas: &Canvas, owners: &Owners, worker: &WorkerView) -> Option<usize> {
    let Method::Balancer(policy) = &owners.method else { return None };
    let members = || owners.members[1].iter().filter_map(|node| canvas.frame.worker(*node));
    let tasks = members().map(load).sum::<usize>() + 1;
    let weight = members().map(|it| u64::from(it.weight)).sum();
    // A bound far above all tasks together bounds nothing, and would flatten the columns.
    task_limit(policy, tasks as u64, worker.weight, weight)
        .map(|bound| bound as usize)
        .filter(|bound| *bound <= tasks + 2)
}

/// Upwards from the origin. A task has the colour of its key's owner, so one that overflowed stands out.
fn stack(pen: &mut SvgBuilder, canvas: &Canvas, owners: &Owners, worker: &WorkerView, [wide, each]: [f64; 2]) {
    if load(worker) > TASKS_MAX || each < 4.0 {
        let bar = Area::new(-wide / 2.0, -each * load(worker) as f64, wide, each * load(worker) as f64);
        pen.rect(bar, 2.0, Style::fill(colour(worker.id)));
        return centred_label(pen, bar, TextStyle::new(11.0, Colour::OnClass).bold(), &[&load(worker).to_string()]);
    }
    for (place, task) in worker.running.iter().chain(&worker.queue.tasks).enumerate() {
        let block = Area::new(-wide / 2.0, -each * (place + 1) as f64, wide, each).inset(0.0, each.min(24.0) / 16.0);
        let draw_item = owners.item_of(canvas.frame, task.id);
        let home = draw_item.filter(|_| owners.is_bounded()).map_or(worker.id, |draw_item| draw_item.to);
        let look = Style::fill(colour(home));
        pen.rect(block, 3.0, if home == worker.id { look } else { look.edge(MOVED, (each / 8.0).min(3.5)) });
        if let Some(draw_item) = draw_item {
            let names = [owners.name_of(canvas.lang, draw_item), draw_item.number.to_string()];
            centred_label(pen, block, TextStyle::new(11.0, Colour::OnClass).bold(), &[&names[0], &names[1]]);
        }
    }
}
