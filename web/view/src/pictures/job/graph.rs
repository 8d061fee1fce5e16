//! Draws a task graph from left to right, with its critical path. A graph that is too large for its
//! area is summarised as a column for each level (depth in the dependency order).

use super::model::{JobModel, Vertex};
use super::tile::{TileState, draw_title};
use crate::chart::bars::caption_bar;
use crate::drawing::draw_centred_label;
use crate::layout::layers::{GraphItem, LayerSizes, LayeredLayout};
use crate::pictures::canvas::{ClickAction, clickable_group, keyed_group};
use crate::pictures::gantt_helpers::duration_label;
use crate::text::Text;
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The maximum total number of boxes, edges, and channels (the gaps through which edges cross a
/// level).
const PARTS_MAX: usize = 400;
/// The number of boxes up to which they are clickable.
const CLICKABLE_MAX: usize = 24;
/// The sum of the two margins that [`LayeredLayout`] adds.
const MARGINS: f64 = 16.0;
/// The space reserved for an edge that crosses a level.
const CHANNEL_HEIGHT: u32 = 6;

pub fn draw(svg: &mut SvgBuilder, model: &JobModel, vertices: &[Vertex], area: Area) {
    let critical = model.lang.translate_with(
        Text::JobCriticalPath,
        &[&duration_label(JobModel::critical_path_work(vertices))],
    );
    let done = model
        .lang
        .translate_with(Text::StageDone, &[&model.done.to_string(), &model.total.to_string()]);
    let area = draw_title(svg, area, &done, (&critical, Colour::Orange));

    let Some((layers, cell)) = fit_layout(vertices, area) else {
        return draw_level_summary(svg, vertices, area);
    };
    let x = area.middle().0 - f64::from(layers.width) / 2.0;
    let y = area.middle().1 - f64::from(layers.height) / 2.0;
    svg.transformed(x, y, 1.0, |svg| {
        let task_at = |index: usize| {
            let (task, _) = &vertices[index];
            task
        };
        for line in layers.edges() {
            let on_path = task_at(line.to)
                .after
                .iter()
                .map(|dependency| *dependency as usize)
                .filter(|dependency| task_at(*dependency).critical);
            let is_critical = task_at(line.to).critical
                && on_path.max_by_key(|dependency| task_at(*dependency).level) == Some(line.from);
            let style = if is_critical {
                Style::line(Colour::Orange, 2.5)
            } else {
                Style::line(Colour::NetworkLink, 1.0)
            };
            svg.path(
                &line.path,
                if state(&vertices[line.from]) == TileState::Done {
                    style
                } else {
                    style.dash("5 3")
                },
            );
        }

        for (index, vertex) in vertices.iter().enumerate() {
            let (task, progress) = vertex;
            let corner = layers.position(index).unwrap_or_default();
            keyed_group(
                svg,
                &format!("vertex-{index}"),
                (corner.x.into(), corner.y.into()),
                |svg| {
                    let label = model.lang.translate_with(
                        Text::GraphLabel,
                        &[&task.name, model.lang.translate(state(vertex).text())],
                    );
                    match progress.task {
                        Some(task) if vertices.len() <= CLICKABLE_MAX => {
                            clickable_group(svg, ClickAction::Task(task), &label, |svg| {
                                draw_task_box(svg, model, vertex, cell)
                            })
                        }
                        _ => draw_task_box(svg, model, vertex, cell),
                    }
                },
            );
        }
    });
}

fn state((_, progress): &Vertex) -> TileState {
    let are_dependencies_met = progress.free;
    TileState::from_status(progress.status, progress.running, are_dependencies_met)
}

/// Returns a layout that fills `area` and the size of one box, or `None` if the graph is too large
/// or its boxes would be too small.
fn fit_layout(vertices: &[Vertex], area: Area) -> Option<(LayeredLayout, Area)> {
    let dependencies =
        |(vertex, _): &Vertex| vertex.after.iter().map(|index| *index as usize).collect();
    let items: Vec<_> = vertices
        .iter()
        .map(|vertex| GraphItem {
            layer: vertex.0.level as usize,
            dependencies: dependencies(vertex),
        })
        .collect();
    if LayeredLayout::slot_count(&items)
        + items.iter().map(|item| item.dependencies.len()).sum::<usize>()
        > PARTS_MAX
    {
        return None;
    }

    let count = items.iter().map(|item| item.layer + 1).max()?;
    let row_height = |layer: usize| {
        let crossing_edges = |item: &GraphItem| {
            item.dependencies
                .iter()
                .filter(|dependency| items[**dependency].layer < layer && layer < item.layer)
                .count()
        };
        let channels =
            f64::from(CHANNEL_HEIGHT) * items.iter().map(crossing_edges).sum::<usize>() as f64;
        (area.height - channels)
            / items.iter().filter(|item| item.layer == layer).count().max(1) as f64
    };
    let pitch = (0..count).map(row_height).fold(64.0, f64::min);

    let box_width =
        ((area.width + MARGINS) / (count as f64 * 1.25 - 0.25) - 4.0).min(170.0).floor();
    let layer_gap =
        ((area.width - box_width * count as f64) / (count - 1).max(1) as f64).min(260.0);
    let gap = (0.14 * pitch) as u32;
    let cell = Area::new(0.0, 0.0, box_width, (0.86 * pitch).floor());
    let sizes = LayerSizes {
        cell: (box_width as u32, cell.height as u32),
        layer_gap: layer_gap as u32,
        gap,
        channel: CHANNEL_HEIGHT,
        rows: 1,
        is_vertical: false,
    };
    (box_width >= 14.0 && cell.height >= 8.0).then(|| (LayeredLayout::new(&items, sizes), cell))
}

fn draw_task_box(svg: &mut SvgBuilder, model: &JobModel, vertex: &Vertex, area: Area) {
    let state = state(vertex);
    let (task, progress) = vertex;
    let colour = state.draw(svg, area, if task.critical { Colour::Orange } else { Colour::Accent });
    let name = Font::bold(14.0).truncate(&task.name, area.width - 4.0);
    let marked = if state == TileState::Done { format!("✓ {name}") } else { name.clone() };
    if area.height < 32.0 {
        let full_label = format!("{marked} · {}", duration_label(task.work));
        let texts = [&full_label, &marked, &task.name, &name].map(String::as_str);
        return draw_centred_label(
            svg,
            area,
            TextStyle::new(if area.width < 100.0 { 11.0 } else { 12.0 }, colour).bold(),
            &texts,
        );
    }
    let (above, below) = area.inset(0.0, (area.height - 32.0) / 2.0).split_top(17.0, 0.0);
    caption_bar(svg, above, colour, &[&marked, &name]);
    let work = duration_label(task.work);
    let node = progress.node.map(|node| model.frame.node_name(node));
    let node = node.unwrap_or_else(|| model.lang.translate(state.text()).to_owned());
    draw_centred_label(
        svg,
        below,
        TextStyle::new(12.0, colour),
        &[&format!("{work} · {node}"), &work],
    );
}

/// Draws a column for each level or group of levels, with a height proportional to its number of
/// tasks. Finished tasks are stacked below running ones, and all others are drawn as held (waiting
/// for dependencies).
fn draw_level_summary(svg: &mut SvgBuilder, vertices: &[Vertex], area: Area) {
    let count = vertices.iter().map(|(vertex, _)| vertex.level as usize + 1).max().unwrap_or(1);
    let columns = count.min((area.width / 12.0) as usize).max(1);
    let mut counts = vec![[0_usize; 3]; columns];
    for vertex in vertices {
        let part = [TileState::Done, TileState::Running]
            .iter()
            .position(|it| *it == state(vertex))
            .unwrap_or(2);
        counts[vertex.0.level as usize * columns / count][part] += 1;
    }

    let max_tasks =
        counts.iter().map(|parts| parts.iter().sum::<usize>()).max().unwrap_or(1).max(1);
    for (column, parts) in counts.iter().enumerate() {
        let cell = area.cell(column, [columns, 1], 3.0);
        let mut y = area.bottom();
        for (tasks, state) in parts
            .iter()
            .zip([TileState::Done, TileState::Running, TileState::NotReady])
            .filter(|(tasks, _)| **tasks > 0)
        {
            let height = area.height * *tasks as f64 / max_tasks as f64;
            y -= height;
            let colour = state.draw(svg, Area { y, height, ..cell }, Colour::Accent);
            draw_centred_label(
                svg,
                Area { y, height, ..cell },
                TextStyle::new(12.0, colour),
                &[&tasks.to_string()],
            );
        }
    }
}
