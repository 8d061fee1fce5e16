//! Draws a task graph that is too large for edges as columns of squares, grouped by level (depth in
//! the graph). Above `SQUARES_MAX` tasks, a square represents several tasks of a level and shows a
//! running one, or else the least advanced.

use super::{Props, available_size, state_class};
use crate::state::{Command, SelectedItem};
use std::collections::BTreeMap;
use std::ops::Range;
use switchyard_api::order::Sort as _;
use switchyard_api::view::{VertexProgress, VertexView};
use switchyard_view::pictures::TileState;
use switchyard_view::text::Text;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::{Html, MouseEvent, classes, html};

/// Number of tasks above which several tasks share a square.
const SQUARES_MAX: usize = 5_000;
/// Maximum number of bands (visually separate groups of squares). Deeper graphs put several levels
/// in a band.
const BANDS_MAX: usize = 250;
/// Gap between squares, in pixels.
const GAP: u32 = 2;
/// Additional gap between levels, in pixels.
const LEVEL_GAP: u32 = 7;
/// Maximum number of running tasks listed by name below the picture.
const NAMED_MAX: usize = 12;

/// The computed layout of the squares.
pub(super) struct Squares {
    /// Vertex indices, sorted by level.
    order: Vec<usize>,
    cells: Vec<Cell>,
    /// The side length of a square, in pixels.
    side: u32,
    width: u32,
    height: u32,
}

/// A square.
struct Cell {
    x: u32,
    y: u32,
    /// The range of `Squares::order` holding the vertices that this square represents.
    range: Range<usize>,
}

impl Squares {
    pub fn new(vertices: &[VertexView], is_narrow_screen: bool) -> Self {
        // The side of a square in pixels, which shrinks as the number of tasks grows.
        let side = match vertices.len() {
            ..=700 => 12,
            701..=2_000 => 9,
            2_001..=4_000 => 6,
            _ => 5,
        };
        let (_, picture_height) = available_size(is_narrow_screen);
        // Leave space for the list of running tasks below the squares.
        let available_height = picture_height - 44;
        let rows = (available_height / (side + GAP)).max(1) as usize;

        let mut order: Vec<usize> = (0..vertices.len()).collect();
        order.order_by_key(|index| (vertices[*index].level, *index));
        let levels = vertices.iter().map(|vertex| vertex.level as usize + 1).max().unwrap_or(1);
        let band = |index: usize| vertices[index].level as usize / levels.div_ceil(BANDS_MAX);
        let tasks_per_square = vertices.len().div_ceil(SQUARES_MAX).max(1);

        let mut cells = Vec::new();
        let mut x = GAP;
        let mut start = 0;
        while start < order.len() {
            let band_len = order[start..]
                .iter()
                .take_while(|index| band(**index) == band(order[start]))
                .count();
            let squares = band_len.div_ceil(tasks_per_square);
            for square in 0..squares {
                let column = (square / rows) as u32;
                let row = (square % rows) as u32;
                let first = start + square * tasks_per_square;
                cells.push(Cell {
                    x: x + column * (side + GAP),
                    y: GAP + row * (side + GAP),
                    range: first..(first + tasks_per_square).min(start + band_len),
                });
            }
            x += squares.div_ceil(rows) as u32 * (side + GAP) + LEVEL_GAP;
            start += band_len;
        }

        let height = cells.iter().map(|cell| cell.y + side + GAP).max().unwrap_or(0);
        Self { order, cells, side, width: x, height }
    }

    pub fn draw(&self, props: &Props) -> Html {
        let onclick = {
            let props = props.clone();
            move |event: MouseEvent| {
                let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
                let Some(svg) = target.and_then(|target| target.closest("svg").ok().flatten())
                else {
                    return;
                };
                let bounds = svg.get_bounding_client_rect();
                let at = (
                    f64::from(event.client_x()) - bounds.left(),
                    f64::from(event.client_y()) - bounds.top(),
                );
                if let super::GraphLayout::Squares(squares) = &props.model.picture
                    && let Some(index) = squares.vertex_at(at, &props.progress)
                {
                    props.on_select(index);
                }
            }
        };

        let selected_cell = props.chosen.and_then(|index| self.cell_of(index));
        html! {
            <div class="graph-picture">
                <svg width={self.width.to_string()} height={self.height.to_string()} role="img" {onclick}
                    aria-label={props.lang.translate(Text::GraphSquares)} data-testid="graph-squares">
                    { for self.paths(props).into_iter().map(|((state, class), data)| html! {
                        <path class={classes!("squares", state_class(state), format!("c-{class}"))} d={data} />
                    }) }
                    if let Some(cell) = selected_cell {
                        <rect class="squares-ring" x={(cell.x - 1).to_string()} y={(cell.y - 1).to_string()} rx="2"
                            width={(self.side + 2).to_string()} height={(self.side + 2).to_string()} />
                    }
                </svg>
                { running(props) }
            </div>
        }
    }

    /// Returns the SVG path data of the squares, with one path per combination of state and task
    /// class colour.
    fn paths(&self, props: &Props) -> BTreeMap<(TileState, u16), String> {
        let mut paths: BTreeMap<(TileState, u16), String> = BTreeMap::new();
        for cell in &self.cells {
            let index = self.shown_task(cell, &props.progress);
            let style = (props.state(index), props.model.vertices[index].class.0 % 8);
            let side = self.side;
            paths
                .entry(style)
                .or_default()
                .push_str(&format!("M{} {}h{side}v{side}h-{side}z", cell.x, cell.y));
        }
        paths
    }

    /// Returns the vertex that `cell` displays: a running task, or else the least advanced.
    fn shown_task(&self, cell: &Cell, progress: &[VertexProgress]) -> usize {
        let vertices = &self.order[cell.range.clone()];
        let state = |index: &usize| TileState::from_progress(&progress[*index]);
        let running = vertices.iter().copied().find(|index| state(index) == TileState::Running);
        running.or_else(|| vertices.iter().copied().min_by_key(state)).unwrap_or(0)
    }

    /// Returns the vertex displayed by the square at the given point.
    fn vertex_at(&self, (x, y): (f64, f64), progress: &[VertexProgress]) -> Option<usize> {
        let within =
            |at: f64, from: u32| at >= f64::from(from) && at < f64::from(from + self.side + GAP);
        let cell = self.cells.iter().find(|cell| within(x, cell.x) && within(y, cell.y))?;
        Some(self.shown_task(cell, progress))
    }

    fn cell_of(&self, vertex: usize) -> Option<&Cell> {
        let at = self.order.iter().position(|index| *index == vertex)?;
        self.cells.iter().find(|cell| cell.range.contains(&at))
    }
}

/// Lists the running tasks as buttons, for keyboard and screen reader users.
fn running(props: &Props) -> Html {
    let running_tasks =
        || (0..props.progress.len()).filter(|index| props.state(*index) == TileState::Running);
    let omitted = running_tasks().count().saturating_sub(NAMED_MAX);
    let button = |index: usize| {
        let task = props.progress[index].task?;
        let onclick = props.emit.reform(move |_| Command::Select(SelectedItem::Task(task)));
        let node = props.node_name(index).unwrap_or_default().to_owned();
        let name = props.model.vertices[index].name.clone();
        Some(
            html! { <li key={index}><button {onclick} class="pod">{ name }<small>{ node }</small></button></li> },
        )
    };
    html! {
        <ul class="graph-running" aria-label={props.lang.translate(Text::GraphRunning)}>
            { for running_tasks().take(NAMED_MAX).filter_map(button) }
            if omitted > 0 { <li class="soft">{ props.lang.translate_with(Text::AndMore, &[&omitted.to_string()]) }</li> }
        </ul>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::clock::Duration;
    use switchyard_api::ids::ClassId;
    use switchyard_api::view::TaskStatus;

    fn vertices(levels: &[u32]) -> Vec<VertexView> {
        let vertex = |level: &u32| VertexView {
            name: String::new(),
            class: ClassId(0),
            work: Duration(1),
            after: Vec::new(),
            level: *level,
            critical: false,
        };
        levels.iter().map(vertex).collect()
    }

    #[test]
    fn levels_are_separated_and_hit_testing_finds_each_square() {
        let squares = Squares::new(&vertices(&[1, 0, 1, 2]), false);
        assert_eq!(squares.order.as_slice(), &[1, 0, 2, 3][..]);
        assert_eq!(squares.cells.len(), 4);
        let at = |cell: usize| {
            (f64::from(squares.cells[cell].x) + 1.0, f64::from(squares.cells[cell].y) + 1.0)
        };
        let progress = [VertexProgress::default(); 4];
        let found: Vec<_> = (0..4).map(|cell| squares.vertex_at(at(cell), &progress)).collect();
        assert_eq!(found, [Some(1), Some(0), Some(2), Some(3)]);
        assert_eq!(squares.vertex_at((0.0, 0.0), &progress), None);
        assert!(squares.cells[1].x == squares.cells[2].x);
        assert!(squares.cells[3].x > squares.cells[2].x + squares.side + GAP);
    }

    #[test]
    fn many_tasks_share_squares_and_the_one_that_runs_is_shown() {
        let many = Squares::new(&vertices(&[0; 12_000]), false);
        assert!(many.cells.len() <= SQUARES_MAX);
        assert_eq!(many.cells.iter().map(|cell| cell.range.len()).sum::<usize>(), 12_000);
        let held = VertexProgress::default();
        let done = VertexProgress { status: Some(TaskStatus::Completed), ..held };
        let mut progress = vec![done; 12_000];
        assert_eq!(many.shown_task(&many.cells[0], &progress), 0);
        progress[1] = held;
        assert_eq!(many.shown_task(&many.cells[0], &progress), 1);
        progress[2] = VertexProgress { running: true, ..held };
        assert_eq!(many.shown_task(&many.cells[0], &progress), 2);
        let deep: Vec<u32> = (0..9_000).collect();
        assert!(Squares::new(&vertices(&deep), false).cells.len() <= 9_000);
        assert!(Squares::new(&[], false).cells.is_empty());
    }
}
