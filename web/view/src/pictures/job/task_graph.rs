//! The boxes and edges of a task graph. The picture of a job fits them into its area, and the
//! page's graph panel scrolls them, so each brings its own layout.

use super::tile::TileState;
use crate::chart::bars::caption_bar;
use crate::drawing::draw_centred_label;
use crate::layout::layers::{GraphEdge, GraphItem, LayeredLayout};
use crate::pictures::gantt_helpers::duration_label;
use crate::text::Lang;
use switchyard_api::clock::Duration;
use switchyard_api::ids::NodeId;
use switchyard_api::view::{VertexProgress, VertexView};
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The width from which a box has larger text, and keeps its mark beside a long name.
const WIDE_BOX: f64 = 100.0;

/// The meaning of the colours in a task graph, which follows the Gantt chart beside it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GraphColours {
    /// The critical path is orange, and all other tasks are blue.
    CriticalPath,
    /// A task has the colour of its class, unless it is not ready or was rejected.
    Classes,
}

/// A task graph at one time.
pub struct TaskGraph<'a> {
    /// The tasks.
    pub vertices: &'a [VertexView],
    /// The progress of each task in `vertices`.
    pub progress: &'a [VertexProgress],
    /// A layout of the [`Self::items`] of `vertices`.
    pub layout: &'a LayeredLayout,
    /// The function that names a node.
    pub node_name: &'a dyn Fn(NodeId) -> String,
    /// The meaning of the colours.
    pub colours: GraphColours,
    /// The language.
    pub lang: Lang,
}

impl TaskGraph<'_> {
    /// The height from which a box has a second line, with the task's work and its node.
    pub const TWO_LINE_HEIGHT: u32 = 32;

    /// Returns the items from which to lay out `vertices`.
    pub fn items(vertices: &[VertexView]) -> Vec<GraphItem> {
        let item = |vertex: &VertexView| GraphItem {
            layer: vertex.level as usize,
            dependencies: vertex.after.iter().map(|index| *index as usize).collect(),
        };
        vertices.iter().map(item).collect()
    }

    /// Returns the total work on the critical path of `vertices`.
    pub fn critical_path_work(vertices: &[VertexView]) -> Duration {
        vertices.iter().filter(|vertex| vertex.critical).map(|vertex| vertex.work).sum()
    }

    /// Draws all edges. An edge is dashed until the task at its start is done.
    pub fn draw_edges(&self, svg: &mut SvgBuilder) {
        let critical_colour = match self.colours {
            GraphColours::CriticalPath => Colour::Orange,
            GraphColours::Classes => Colour::Text,
        };
        let plain = Style::line(Colour::NetworkLink, 1.0);
        let critical = Style::line(critical_colour, 2.5);

        // There may be thousands of edges, so those of a style share a path.
        for (is_critical, style) in [(false, plain), (true, critical)] {
            let mut pending = String::new();
            let mut met = String::new();
            for edge in self.layout.edges().filter(|edge| self.is_critical(edge) == is_critical) {
                let is_met = self.state(edge.from) == TileState::Done;
                let path = if is_met { &mut met } else { &mut pending };
                path.push_str(&edge.path);
            }
            svg.path(&pending, style.dash("5 3"));
            svg.path(&met, style);
        }
    }

    /// Draws the box of the task at `index` at the origin, with as much text as fits.
    pub fn draw_box(&self, svg: &mut SvgBuilder, index: usize) {
        let (width, height) = self.layout.box_size();
        let area = Area::new(0.0, 0.0, width.into(), height.into());
        let task = &self.vertices[index];
        let state = self.state(index);
        let colour = state.draw(svg, area, self.colour(index));

        let font = Font::bold(14.0);
        let mut free_width = area.width - 4.0;
        if area.width >= WIDE_BOX && font.width(&task.name) > free_width {
            // The name is shortened anyway, so it may as well leave space for the mark.
            free_width -= font.width("✓ ") + 1.0;
        }
        let name = elide_middle(font, &task.name, free_width);
        let marked = format!("{} {name}", state.mark());
        let marked = marked.trim();
        let work = duration_label(task.work);
        if height < Self::TWO_LINE_HEIGHT {
            let size = if area.width < WIDE_BOX { 11.0 } else { 12.0 };
            let texts = [&format!("{marked} · {work}"), marked, &task.name, &name];
            return draw_centred_label(svg, area, TextStyle::new(size, colour).bold(), &texts);
        }

        let padding = f64::from(height - Self::TWO_LINE_HEIGHT) / 2.0;
        // The lines are raised by a pixel, so that descenders stay inside the lowest box.
        let lines = Area { y: padding - 1.0, ..area.inset(0.0, padding) };
        let (above, below) = lines.split_top(17.0, 0.0);
        caption_bar(svg, above, colour, &[marked, &name]);

        let font = Font::plain(12.0);
        let before = format!("{work} · ");
        let detail = match self.progress[index].node {
            Some(node) if state != TileState::NotReady => {
                elide_middle(font, &(self.node_name)(node), area.width - font.width(&before) - 5.0)
            }
            _ => self.lang.translate(state.text()).to_owned(),
        };
        let line = if detail.is_empty() { work.clone() } else { before + &detail };
        draw_centred_label(svg, below, TextStyle::new(font.size, colour), &[&line, &work]);
    }

    fn state(&self, index: usize) -> TileState {
        TileState::from_progress(&self.progress[index])
    }

    fn colour(&self, index: usize) -> Colour {
        let task = &self.vertices[index];
        match (self.colours, self.state(index)) {
            (GraphColours::CriticalPath, _) if task.critical => Colour::Orange,
            (GraphColours::CriticalPath, _) => Colour::Accent,
            (GraphColours::Classes, TileState::NotReady) => Colour::StrongLine,
            (GraphColours::Classes, TileState::Rejected) => Colour::Bad,
            (GraphColours::Classes, _) => Colour::for_class(task.class.0),
        }
    }

    /// Returns whether `edge` is a step of the critical path, and not a shortcut past one.
    fn is_critical(&self, edge: &GraphEdge) -> bool {
        let [from, to] = [edge.from, edge.to].map(|index| &self.vertices[index]);
        let mut dependencies = to.after.iter().map(|index| &self.vertices[*index as usize]);
        from.critical
            && to.critical
            && !dependencies.any(|other| other.critical && other.level > from.level)
    }
}

/// Shortens `name` to `max_width` by leaving out its middle, because generated names differ only at
/// their ends.
fn elide_middle(font: Font, name: &str, max_width: f64) -> String {
    if font.width(name) <= max_width {
        return name.to_owned();
    }

    let head = font.truncate(name, (max_width + font.width("…")) / 2.0);
    if head.is_empty() {
        return font.truncate(name, max_width);
    }

    let free_width = max_width - font.width(&head);
    let tails = name.char_indices().rev().map(|(start, _)| &name[start..]);
    let tail = tails.take_while(|tail| font.width(tail) <= free_width).last();
    head + tail.unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::layout::layers::LayerSizes;
    use crate::pictures::test_support::player;
    use switchyard_api::clock::Time;
    use switchyard_diagram::svg::Element;

    /// Returns what `draw` draws of a graph at 1.5 s. Its critical path is `a`, the search and `c`,
    /// and the search is running.
    fn drawn(colours: GraphColours, draw: impl Fn(&TaskGraph, &mut SvgBuilder)) -> Vec<Element> {
        let mut player = player(
            "{version: 1, nodes: [{name: a-machine-with-a-long-name-07, cpu: 4}], workload: [{tasks: [
              {name: a, work: 1s}, {name: search_the_database_000042, work: 2s, after: [a]},
              {name: c, work: 1s, after: [a, search_the_database_000042]}]}]}",
        );
        player.seek(Time(1_500_000));
        let frame = player.frame();
        let vertices = frame.session().graph();
        let sizes = LayerSizes {
            cell: (152, TaskGraph::TWO_LINE_HEIGHT),
            layer_gap: 30,
            gap: 4,
            channel: 10,
            rows: 1,
            is_vertical: false,
        };
        let graph = TaskGraph {
            vertices: &vertices,
            progress: &frame.world().graph_progress(),
            layout: &LayeredLayout::new(&TaskGraph::items(&vertices), sizes),
            node_name: &|node| frame.node_name(node),
            colours,
            lang: Lang::En,
        };

        let mut svg = SvgBuilder::with_palette(Colour::variable);
        draw(&graph, &mut svg);
        svg.take_elements()
    }

    #[test]
    fn edges_show_the_steps_of_the_critical_path_and_the_dependencies_that_are_met() {
        let paths = drawn(GraphColours::CriticalPath, |graph, svg| graph.draw_edges(svg));
        let describe = |path: &Element| {
            let is_critical = path.attribute("stroke") == Some(Colour::Orange.variable());
            let is_met = path.attribute("stroke-dasharray").is_none();
            (is_critical, is_met, path.attribute("d").unwrap().matches('M').count())
        };
        // The first is the shortcut from `a` to `c`.
        let expected = [(false, true, 1), (true, false, 1), (true, true, 1)];
        assert_eq!(paths.iter().map(describe).collect::<Vec<_>>(), expected);
    }

    #[test]
    fn long_names_of_tasks_and_nodes_keep_their_beginning_and_their_end() {
        let parts = drawn(GraphColours::Classes, |graph, svg| graph.draw_box(svg, 1));
        let [_, name, detail] = &parts[..] else { panic!("{parts:?}") };
        for (text, start, end) in
            [(&name.text, "search", "00042"), (&detail.text, "2 s · a-", "07")]
        {
            assert!(text.starts_with(start) && text.contains('…') && text.ends_with(end), "{text}");
        }
    }

    #[test]
    fn a_shortened_name_fits_at_every_width() {
        let font = Font::bold(14.0);
        for name in ["blastall_ID000002", "任务任务任务任务一二"] {
            for width in (0..160).map(f64::from) {
                let short = elide_middle(font, name, width);
                assert!(font.width(&short) <= width + 1e-9, "{short} at {width}");
            }
        }
    }

    #[test]
    fn a_running_task_is_filled_with_the_colour_of_its_path_or_of_its_class() {
        for (colours, colour) in [
            (GraphColours::CriticalPath, Colour::Orange),
            (GraphColours::Classes, Colour::for_class(0)),
        ] {
            let parts = drawn(colours, |graph, svg| graph.draw_box(svg, 1));
            assert_eq!(parts[0].attribute("fill"), Some(colour.variable()));
        }
    }
}
