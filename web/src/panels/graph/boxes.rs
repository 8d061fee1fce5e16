//! Draws a task graph as boxes joined by edges. The boxes show task names if there is enough space.

use super::{Props, State, VertexStatus, available_size, truncate_middle};
use crate::browser;
use switchyard_api::order::Sort as _;
use switchyard_api::view::VertexView;
use switchyard_view::layout::layers::{GraphItem, LayerSizes, LayeredLayout, Position};
use switchyard_view::text;
use yew::{Html, KeyboardEvent, classes, html};

/// Sizes for a horizontal layout of boxes with task and node names. `cell` is the size of a box,
/// `channel` the room for an edge that crosses a layer, and `rows` the boxes per layer in a graph
/// without dependencies.
const NAMED: LayerSizes =
    LayerSizes { cell: (152, 28), layer_gap: 34, gap: 5, channel: 10, rows: 4, is_vertical: false };
/// Sizes for a vertical layout, whose narrower boxes omit the node name.
const NAMED_VERTICAL: LayerSizes =
    LayerSizes { cell: (112, 28), layer_gap: 30, is_vertical: true, ..NAMED };
/// Sizes for small boxes without names.
const UNNAMED: LayerSizes =
    LayerSizes { cell: (20, 20), layer_gap: 40, gap: 4, channel: 7, rows: 6, is_vertical: false };
/// Factor by which a layout with names may overflow more than one without names and still be
/// preferred.
const NAMED_GROWTH_MAX: f64 = 2.2;
/// Maximum displayed length of a task name, in characters.
const TASK_NAME_MAX: usize = 9;
/// Maximum displayed length of a node name, in characters.
const NODE_NAME_MAX: usize = 6;

/// The computed layout of the boxes and edges.
pub(super) struct Boxes {
    layers: LayeredLayout,
    /// The width and height of a box.
    cell: (u32, u32),
    /// Whether the boxes show task names.
    named: bool,
    /// Whether each edge is on the critical path, in the order of `layers.edges()`.
    critical: Vec<bool>,
}

impl Boxes {
    /// Returns the candidate layout that best fits the available space.
    pub fn new(vertices: &[VertexView], items: &[GraphItem], narrow: bool) -> Self {
        let (width, height) = available_size(narrow);
        let layout = |(sizes, named): (LayerSizes, bool)| {
            let layers = LayeredLayout::new(items, sizes);
            let overflow = f64::from(layers.width) / f64::from(width);
            let overflow = overflow.max(f64::from(layers.height) / f64::from(height)).max(1.0);
            (if named { overflow } else { overflow * NAMED_GROWTH_MAX }, layers, sizes.cell, named)
        };
        let candidates = [
            (NAMED, true),
            (NAMED_VERTICAL, true),
            (UNNAMED, false),
            (LayerSizes { is_vertical: true, ..UNNAMED }, false),
        ];
        let best = candidates.into_iter().map(layout).min_by(
            |(left_overflow, ..), (right_overflow, ..)| left_overflow.total_cmp(right_overflow),
        );
        let (_, layers, cell, named) = best.expect("the list of candidate layouts is not empty");
        let mut path: Vec<usize> =
            (0..vertices.len()).filter(|index| vertices[*index].critical).collect();
        path.order_by_key(|index| vertices[*index].level);
        let steps: Vec<(usize, usize)> = path.windows(2).map(|pair| (pair[0], pair[1])).collect();
        let critical = layers.edges().map(|line| steps.contains(&(line.from, line.to))).collect();
        Self { layers, cell, named, critical }
    }

    /// Renders the graph. `props.marks` holds the current status of each vertex, and `props.chosen`
    /// the selected one.
    pub fn draw(&self, props: &Props) -> Html {
        let tab_stop = props.chosen.unwrap_or(0);
        html! {
            <div class="graph-picture" role="group" aria-label={props.lang.translate(text::Text::GraphHint)}>
                <svg width={self.layers.width.to_string()} height={self.layers.height.to_string()}>
                    { for [(false, false), (false, true), (true, false), (true, true)].map(|kind| self.edges(props, kind)) }
                    { for (0..props.marks.len()).map(|index| self.vertex(props, index, tab_stop)) }
                </svg>
            </div>
        }
    }

    /// Renders, as one SVG path, the edges that match both flags: on the critical path, and
    /// dependency satisfied.
    fn edges(&self, props: &Props, (critical, is_satisfied): (bool, bool)) -> Html {
        let lines = self.layers.edges().zip(&self.critical);
        let matching = lines.filter(|(line, is_critical)| {
            **is_critical == critical
                && (props.marks[line.from].state == State::Done) == is_satisfied
        });
        let data: String = matching.map(|(line, _)| line.path.as_str()).collect();
        html! {
            <path class={classes!("graph-edge", is_satisfied.then_some("met"), critical.then_some("critical"))} d={data} aria-hidden="true" />
        }
    }

    fn vertex(&self, props: &Props, index: usize, tab_stop: usize) -> Html {
        let Some(Position { x, y }) = self.layers.position(index) else { return html! {} };
        let vertex = &props.model.vertices[index];
        let status = &props.marks[index];
        let (state, ..) = status.state.appearance();
        let chosen = props.chosen == Some(index);
        let class = classes!(
            "vertex",
            state,
            format!("c-{}", vertex.class.0 % 8),
            vertex.critical.then_some("critical"),
            chosen.then_some("chosen")
        );
        let select = {
            let props = props.clone();
            move |_| props.on_select(index)
        };
        let label = props.label(index);
        html! {
            <g key={index} id={vertex_id(index)} {class} role="button" tabindex={if index == tab_stop { "0" } else { "-1" }}
                aria-label={label.clone()} aria-pressed={chosen.to_string()} data-testid={format!("vertex-{}", vertex.name)}
                data-state={state} transform={format!("translate({x} {y})")} onclick={select} onkeydown={self.key_handler(props, index)}>
                <title aria-hidden="true">{ label }</title>
                <rect class="back" width={self.cell.0.to_string()} height={self.cell.1.to_string()} rx="6" />
                { self.box_contents(props, index, status) }
            </g>
        }
    }

    fn box_contents(&self, props: &Props, index: usize, status: &VertexStatus) -> Html {
        let (_, symbol, _) = status.state.appearance();
        let (width, height) = self.cell;
        if !self.named {
            return html! { <text class="tick" x={(width / 2).to_string()} y={(height / 2 + 4).to_string()} aria-hidden="true">{ symbol }</text> };
        }

        let baseline = (height / 2 + 4).to_string();
        let node_name = if width > NAMED_VERTICAL.cell.0 { props.node_name(status) } else { None };
        html! {
            <>
                <text class="tick" x="13" y={baseline.clone()} aria-hidden="true">{ symbol }</text>
                <text class="name" x="24" y={baseline.clone()}>{ truncate_middle(&props.model.vertices[index].name, TASK_NAME_MAX) }</text>{ " " }
                if let Some(node) = node_name {
                    <text class="node" x={(width - 8).to_string()} y={baseline}>{ truncate_middle(node, NODE_NAME_MAX) }</text>
                }
            </>
        }
    }

    /// Returns the key handler of a vertex: arrow keys focus a neighbour, and Enter or Space
    /// selects the task.
    fn key_handler(&self, props: &Props, index: usize) -> impl Fn(KeyboardEvent) + use<> {
        let props = props.clone();
        let [left, right, up, down] = self.layers.neighbours(index);
        move |event: KeyboardEvent| {
            let target = match event.key().as_str() {
                "ArrowLeft" => left,
                "ArrowRight" => right,
                "ArrowUp" => up,
                "ArrowDown" => down,
                "Enter" | " " => {
                    props.on_select(index);
                    None
                }
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            if let Some(other) = target {
                browser::focus(&vertex_id(other));
            }
        }
    }
}

fn vertex_id(index: usize) -> String {
    format!("vertex-box-{index}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::scenario::Scenario;
    use switchyard_api::world::World;

    /// Returns the vertices and the layout for a YAML list of tasks.
    fn lay_out(tasks: &str, narrow: bool) -> (Vec<VertexView>, Boxes) {
        let text = format!("version: 1\nnodes: [{{}}]\nworkload: [{{tasks: [{tasks}]}}]\n");
        let vertices = World::new(&Scenario::parse(&text).unwrap()).unwrap().dependency_graph();
        let item = |vertex: &VertexView| GraphItem {
            layer: vertex.level as usize,
            dependencies: vertex.after.iter().map(|index| *index as usize).collect(),
        };
        let items: Vec<GraphItem> = vertices.iter().map(item).collect();
        let boxes = Boxes::new(&vertices, &items, narrow);
        (vertices, boxes)
    }

    /// Returns the YAML of a fork-join graph with `count` parallel tasks.
    fn fork_join_yaml(count: usize) -> String {
        let middle = |index: usize| format!("{{name: m{index}, work: 1s, after: [a]}}");
        let middle: Vec<_> = (0..count).map(middle).collect();
        let after: Vec<_> = (0..count).map(|index| format!("m{index}")).collect();
        format!(
            "{{name: a, work: 1s}}, {}, {{name: z, work: 1s, after: [{}]}}",
            middle.join(", "),
            after.join(", ")
        )
    }

    #[test]
    fn layout_orientation_depends_on_graph_shape_and_window_width() {
        let (_, chain) = lay_out("{name: a, work: 1s}, {name: b, work: 1s, after: [a]}", false);
        assert!(chain.named);
        assert!(chain.layers.width > chain.layers.height);
        let (_, fan_of_40) = lay_out(&fork_join_yaml(40), false);
        assert!(!fan_of_40.named);
        assert!(fan_of_40.layers.width > 4 * fan_of_40.layers.height);
        let (_, on_a_phone) = lay_out(&fork_join_yaml(40), true);
        assert!(on_a_phone.layers.height > on_a_phone.layers.width);
    }

    #[test]
    fn only_steps_of_the_critical_path_are_marked() {
        let (vertices, boxes) = lay_out(
            "{name: a, work: 1s}, {name: b, work: 2s, after: [a]}, {name: c, work: 1s, after: [a, b]}, {name: d, work: 1s, after: [a]}",
            false,
        );
        let marked =
            boxes.layers.edges().zip(&boxes.critical).filter(|(_, is_critical)| **is_critical);
        let marked: Vec<_> = marked
            .map(|(line, _)| (vertices[line.from].name.as_str(), vertices[line.to].name.as_str()))
            .collect();
        assert_eq!(marked, [("a", "b"), ("b", "c")], "and not from a to c at once");
    }
}
