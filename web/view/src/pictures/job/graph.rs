//! Draws a task graph from left to right, with its critical path. A graph that is too large for its
//! area is summarised as a column for each level (depth in the dependency order).

use super::model::JobModel;
use super::task_graph::{GraphColours, TaskGraph};
use super::tile::{TileState, draw_title};
use crate::drawing::draw_centred_label;
use crate::layout::layers::{GraphItem, LayerSizes, LayeredLayout, MARGIN};
use crate::pictures::canvas::{ClickAction, clickable_group, keyed_group};
use crate::pictures::gantt_helpers::duration_label;
use crate::text::Text;
use switchyard_api::view::{VertexProgress, VertexView};
use switchyard_diagram::svg::{Area, Colour, SvgBuilder, TextStyle};

/// The maximum total number of boxes, edges, and channels (the gaps through which edges cross a
/// level).
const PARTS_MAX: usize = 400;
/// The number of boxes up to which they are clickable.
const CLICKABLE_MAX: usize = 24;
/// The sum of the two margins that [`LayeredLayout`] adds.
const MARGINS: f64 = 2.0 * MARGIN as f64;
/// The space reserved for an edge that crosses a level.
const CHANNEL_HEIGHT: u32 = 6;

pub fn draw(
    svg: &mut SvgBuilder,
    model: &JobModel,
    vertices: &[VertexView],
    progress: &[VertexProgress],
    area: Area,
) {
    let critical = model.lang.translate_with(
        Text::JobCriticalPath,
        &[&duration_label(TaskGraph::critical_path_work(vertices))],
    );
    let done = model
        .lang
        .translate_with(Text::StageDone, &[&model.done.to_string(), &model.total.to_string()]);
    let area = draw_title(svg, area, &done, (&critical, Colour::Orange));

    let Some(layout) = fit_layout(&TaskGraph::items(vertices), area) else {
        return draw_level_summary(svg, vertices, progress, area);
    };
    let graph = TaskGraph {
        vertices,
        progress,
        layout: &layout,
        node_name: &|node| model.frame.node_name(node),
        colours: GraphColours::CriticalPath,
        lang: model.lang,
    };

    let x = area.middle().0 - f64::from(layout.width) / 2.0;
    let y = area.middle().1 - f64::from(layout.height) / 2.0;
    svg.transformed(x, y, 1.0, |svg| {
        graph.draw_edges(svg);
        for index in 0..vertices.len() {
            let corner = layout.position(index).unwrap_or_default();
            let corner = (corner.x.into(), corner.y.into());
            keyed_group(svg, &format!("vertex-{index}"), corner, |svg| {
                draw_task(svg, &graph, index)
            });
        }
    });
}

/// Draws the box of the task at `index`, which in a small graph is clickable once it has arrived.
fn draw_task(svg: &mut SvgBuilder, graph: &TaskGraph, index: usize) {
    let progress = &graph.progress[index];
    let Some(task) = progress.task.filter(|_| graph.vertices.len() <= CLICKABLE_MAX) else {
        return graph.draw_box(svg, index);
    };

    let state = graph.lang.translate(TileState::from_progress(progress).text());
    let label = graph.lang.translate_with(Text::GraphLabel, &[&graph.vertices[index].name, state]);
    clickable_group(svg, ClickAction::Task(task), &label, |svg| graph.draw_box(svg, index));
}

/// Returns a layout that fills `area`, or `None` if the graph is too large or its boxes would be
/// too small.
fn fit_layout(items: &[GraphItem], area: Area) -> Option<LayeredLayout> {
    if LayeredLayout::slot_count(items)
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
    let box_height = (0.86 * pitch).floor();
    let sizes = LayerSizes {
        cell: (box_width as u32, box_height as u32),
        layer_gap: layer_gap as u32,
        gap,
        channel: CHANNEL_HEIGHT,
        rows: 1,
        is_vertical: false,
    };
    (box_width >= 14.0 && box_height >= 8.0).then(|| LayeredLayout::new(items, sizes))
}

/// Draws a column for each level or group of levels, with a height proportional to its number of
/// tasks. Finished tasks are stacked below running ones, and all others are drawn as held (waiting
/// for dependencies).
fn draw_level_summary(
    svg: &mut SvgBuilder,
    vertices: &[VertexView],
    progress: &[VertexProgress],
    area: Area,
) {
    let count = vertices.iter().map(|vertex| vertex.level as usize + 1).max().unwrap_or(1);
    let columns = count.min((area.width / 12.0) as usize).max(1);
    let mut counts = vec![[0_usize; 3]; columns];
    for (vertex, progress) in vertices.iter().zip(progress) {
        let part = [TileState::Done, TileState::Running]
            .iter()
            .position(|it| *it == TileState::from_progress(progress))
            .unwrap_or(2);
        counts[vertex.level as usize * columns / count][part] += 1;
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
