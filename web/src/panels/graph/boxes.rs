//! A task graph as boxes that can be selected, in a layout that scrolls. [`TaskGraph`] draws the
//! boxes and edges, as it does in the picture of a job.

use super::{Props, available_size, state_class};
use crate::browser;
use crate::stage::accessibility::append_visible_text;
use crate::widgets::drawing::scrolling_drawing;
use std::rc::Rc;
use switchyard_diagram::svg::{Area, Colour, Element, SvgBuilder};
use switchyard_view::layout::layers::{GraphItem, LayerSizes, LayeredLayout, MARGIN, Position};
use switchyard_view::pictures::{GraphColours, TaskGraph};
use switchyard_view::text::Text;
use yew::{Event, Html, KeyboardEvent, MouseEvent, TargetCast, html};

/// Sizes for a horizontal layout of boxes with the names of tasks and nodes.
const NAMED: LayerSizes = LayerSizes {
    cell: (152, TaskGraph::TWO_LINE_HEIGHT),
    layer_gap: 34,
    gap: 3,
    channel: 10,
    rows: 4,
    is_vertical: false,
};
/// Sizes for a vertical layout, with narrower boxes.
const NAMED_VERTICAL: LayerSizes =
    LayerSizes { cell: (112, NAMED.cell.1), layer_gap: 26, gap: 5, is_vertical: true, ..NAMED };
/// Sizes for boxes that are too small for names.
const UNNAMED: LayerSizes =
    LayerSizes { cell: (20, 20), layer_gap: 40, gap: 4, channel: 7, rows: 6, is_vertical: false };
/// Factor by which a layout with names may overflow more than one without names and still be
/// preferred.
const NAMED_GROWTH_MAX: f64 = 2.2;
/// The part of the layout's margin that is cut off, because the panel is low. The rest holds the
/// outline of a selected box.
const MARGIN_CUT: u32 = MARGIN - 3;
/// The beginning of a box's element ID, which ends with the index of its vertex.
const ID_PREFIX: &str = "vertex-box-";

/// Returns the layout of `items` that best fits the available space.
pub fn best_layout(items: &[GraphItem], narrow: bool) -> LayeredLayout {
    let (width, height) = available_size(narrow);
    let cost = |layout: &LayeredLayout| {
        let [needed_width, needed_height] = drawn_size(layout);
        let overflow = (needed_width / f64::from(width)).max(needed_height / f64::from(height));
        let is_named = layout.box_size() != UNNAMED.cell;
        overflow.max(1.0) * if is_named { 1.0 } else { NAMED_GROWTH_MAX }
    };

    let candidates = [NAMED, NAMED_VERTICAL, UNNAMED, LayerSizes { is_vertical: true, ..UNNAMED }];
    let layouts = candidates.into_iter().map(|sizes| LayeredLayout::new(items, sizes));
    let best = layouts.min_by(|left, right| cost(left).total_cmp(&cost(right)));
    best.expect("the list of candidate layouts is not empty")
}

/// Renders the graph in `layout`.
pub fn boxes(props: &Props, layout: &Rc<LayeredLayout>) -> Html {
    let draw = {
        let props = props.clone();
        let layout = layout.clone();
        move |svg: &mut SvgBuilder, area| draw(svg, &props, &layout, area)
    };
    let onclick = {
        let props = props.clone();
        move |event: MouseEvent| {
            if let Some(index) = target_vertex(&event) {
                props.on_select(index);
            }
        }
    };
    let onkeydown = {
        let props = props.clone();
        let layout = layout.clone();
        move |event: KeyboardEvent| on_key_down(&props, &layout, &event)
    };
    html! {
        <div class="graph-boxes" {onclick} {onkeydown}>
            { scrolling_drawing(props.lang.translate(Text::GraphHint), draw) }
        </div>
    }
}

/// Draws the graph, centred in `area` if it is smaller. Returns the width and height that it needs.
fn draw(svg: &mut SvgBuilder, props: &Props, layout: &LayeredLayout, area: Area) -> [f64; 2] {
    let graph = TaskGraph {
        vertices: &props.model.vertices,
        progress: &props.progress,
        layout,
        node_name: &|node| props.nodes.get(node.index()).cloned().unwrap_or_default(),
        colours: GraphColours::Classes,
        lang: props.lang,
    };

    let [width, height] = drawn_size(layout);
    let [x, y] =
        [area.width - width, area.height - height].map(|spare| (spare / 2.0).floor().max(0.0));
    let cut = f64::from(MARGIN_CUT);
    svg.transformed(x - cut, y - cut, 1.0, |svg| {
        graph.draw_edges(svg);
        for index in 0..graph.vertices.len() {
            svg.with_parent(button(props, &graph, index), |_| {});
        }
    });
    [x + width, y + height]
}

fn drawn_size(layout: &LayeredLayout) -> [f64; 2] {
    [layout.width, layout.height].map(|length| f64::from(length - 2 * MARGIN_CUT))
}

/// Returns the box of the task at vertex `index` as a button. The boxes share one tab stop.
fn button(props: &Props, graph: &TaskGraph, index: usize) -> Element {
    let name = &graph.vertices[index].name;
    let state = props.lang.translate(props.state(index).text());
    let label = match props.node_name(index) {
        Some(node) => props.lang.translate_with(Text::GraphLabelWithNode, &[name, state, node]),
        None => props.lang.translate_with(Text::GraphLabel, &[name, state]),
    };

    let Position { x, y } = graph.layout.position(index).unwrap_or_default();
    let mut button = Element::new("g")
        .with("id", vertex_id(index))
        .with("data-key", index.to_string())
        .with("data-testid", format!("vertex-{name}"))
        .with("data-state", state_class(props.state(index)))
        .with("class", "vertex")
        .with("transform", format!("translate({x} {y})"))
        .with("role", "button")
        .with("tabindex", if index == props.chosen.unwrap_or(0) { "0" } else { "-1" })
        .with("aria-pressed", (props.chosen == Some(index)).to_string())
        .with("aria-label", &label);

    let mut content = SvgBuilder::with_palette(Colour::variable);
    graph.draw_box(&mut content, index);
    button.children = content.take_elements();
    append_visible_text(&mut button);
    button.children.insert(0, Element::with_text("title", &label).with("aria-hidden", "true"));
    button
}

/// Handles a key on a box: an arrow key focuses a neighbour, and Enter or Space selects the task.
fn on_key_down(props: &Props, layout: &LayeredLayout, event: &KeyboardEvent) {
    let Some(index) = target_vertex(event) else { return };
    let [left, right, up, down] = layout.neighbours(index);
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

/// Returns the index of the vertex in whose box `event` happened.
fn target_vertex(event: &Event) -> Option<usize> {
    let button = event.target_dyn_into::<web_sys::Element>()?.closest(".vertex").ok()??;
    button.id().strip_prefix(ID_PREFIX)?.parse().ok()
}

fn vertex_id(index: usize) -> String {
    format!("{ID_PREFIX}{index}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::panels::graph::{GraphLayout, GraphModel};
    use switchyard_api::scenario::Scenario;
    use switchyard_api::view::{VertexProgress, VertexView};
    use switchyard_api::world::World;
    use switchyard_view::text::Lang;

    /// Returns the vertices of a YAML list of tasks.
    fn vertices(tasks: &str) -> Vec<VertexView> {
        let text = format!("version: 1\nnodes: [{{}}]\nworkload: [{{tasks: [{tasks}]}}]\n");
        World::new(&Scenario::parse(&text).unwrap()).unwrap().dependency_graph()
    }

    fn lay_out(tasks: &str, narrow: bool) -> LayeredLayout {
        best_layout(&TaskGraph::items(&vertices(tasks)), narrow)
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
        let chain = lay_out("{name: a, work: 1s}, {name: b, work: 1s, after: [a]}", false);
        assert_eq!(chain.box_size(), NAMED.cell);
        assert!(chain.width > chain.height);
        let fan_of_40 = lay_out(&fork_join_yaml(40), false);
        assert_eq!(fan_of_40.box_size(), UNNAMED.cell);
        assert!(fan_of_40.width > 4 * fan_of_40.height);
        let on_a_phone = lay_out(&fork_join_yaml(40), true);
        assert!(on_a_phone.height > on_a_phone.width);
    }

    #[test]
    fn five_named_boxes_fit_the_height_of_the_panel() {
        let layout = lay_out(&fork_join_yaml(5), false);
        assert_eq!(layout.box_size(), NAMED.cell);
        assert!(drawn_size(&layout)[1] <= f64::from(available_size(false).1));
    }

    #[test]
    fn every_box_is_a_named_button_and_the_selected_one_is_the_tab_stop() {
        let props = Props {
            model: Rc::new(GraphModel::new(vertices(&fork_join_yaml(1)), false)),
            progress: [VertexProgress::default(); 3].into(),
            nodes: Rc::default(),
            chosen: Some(1),
            lang: Lang::En,
            emit: yew::Callback::noop(),
        };
        let GraphLayout::Boxes(layout) = &props.model.picture else { panic!("there are squares") };
        let mut svg = SvgBuilder::with_palette(Colour::variable);
        draw(&mut svg, &props, layout, Area::new(0.0, 0.0, 900.0, 180.0));

        let parts = svg.take_elements().remove(0).children;
        let buttons: Vec<_> =
            parts.iter().filter(|part| part.attribute("role") == Some("button")).collect();
        let values = |name: &str| -> Vec<_> {
            buttons.iter().map(|button| button.attribute(name).unwrap()).collect()
        };
        assert_eq!(values("tabindex"), ["-1", "0", "-1"]);
        assert_eq!(values("aria-pressed"), ["false", "true", "false"]);
        assert!(values("aria-label")[1].starts_with("m0: waiting for others"));
    }
}
