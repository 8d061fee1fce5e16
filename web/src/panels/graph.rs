//! The task graph panel. Tasks are arranged in layers by level, with edges to their dependents. A
//! task is highlighted while it runs and stays coloured once it is done. Large graphs are drawn as
//! columns of squares, grouped by level.
//!
//! The picture is a separate component, so it is not re-rendered for frames in which no task
//! changed state.

mod boxes;
mod squares;

use crate::browser;
use crate::state::{Command, Scene, SelectedItem};
use crate::widgets::stylesheet::Stylesheet;
use squares::Squares;
use std::rc::Rc;
use switchyard_api::clock::Duration;
use switchyard_api::view::{VertexProgress, VertexView};
use switchyard_view::layout::layers::LayeredLayout;
use switchyard_view::numbers::format_duration;
use switchyard_view::pictures::{TaskGraph, TileState};
use switchyard_view::text::{Lang, Text};
use yew::{Callback, Html, Properties, classes, component, html, use_mut_ref};

/// Maximum number of tasks in a graph that is drawn with edges.
const TASKS_MAX: usize = 150;
/// Maximum number of layout slots (boxes, and gaps for edges that cross a layer) in a graph that is
/// drawn with edges.
const SLOTS_MAX: usize = 900;

/// Renders the task graph panel.
pub fn panel(scene: &Scene) -> Html {
    html! { <Graph key="graph" ..scene.clone() /> }
}

/// The structure and layout of the graph, which stay constant during a run.
pub(super) struct GraphModel {
    pub vertices: Vec<VertexView>,
    picture: GraphLayout,
    /// The work on the critical path.
    critical_path_work: Duration,
    levels: u32,
}

enum GraphLayout {
    Boxes(Rc<LayeredLayout>),
    Squares(Squares),
}

/// Compares by address, so a model is equal only to itself.
impl PartialEq for GraphModel {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl GraphModel {
    fn new(vertices: Vec<VertexView>, narrow: bool) -> Self {
        let items = TaskGraph::items(&vertices);
        let small = items.len() <= TASKS_MAX && LayeredLayout::slot_count(&items) <= SLOTS_MAX;
        let picture = if small {
            GraphLayout::Boxes(Rc::new(boxes::best_layout(&items, narrow)))
        } else {
            GraphLayout::Squares(Squares::new(&vertices, narrow))
        };
        let critical_path_work = TaskGraph::critical_path_work(&vertices);
        let levels = vertices.iter().map(|vertex| vertex.level + 1).max().unwrap_or(0);
        Self { vertices, picture, critical_path_work, levels }
    }
}

/// A cached model, preceded by its key: the run ID and whether the window is narrow.
type CachedModel = Option<(u32, bool, Rc<GraphModel>)>;

/// Renders the graph below a summary that doubles as its legend.
#[component]
pub fn Graph(scene: &Scene) -> Html {
    let cache = use_mut_ref(|| CachedModel::None);
    let mut cache = cache.borrow_mut();
    let session = scene.frame.session();
    let run = scene.frame.run_id;
    let narrow = browser::is_narrow();
    if cache
        .as_ref()
        .is_none_or(|(cached_run, cached_narrow, _)| (*cached_run, *cached_narrow) != (run, narrow))
    {
        *cache = Some((run, narrow, Rc::new(GraphModel::new(session.graph(), narrow))));
    }
    let Some((.., model)) = &*cache else { return html! {} };

    let progress: Rc<[VertexProgress]> = session.graph_progress().into();
    let nodes: Rc<[String]> =
        scene.frame.view.workers.iter().map(|worker| worker.name.clone()).collect();
    let chosen = match scene.ui.selected {
        SelectedItem::Task(id) => progress.iter().position(|progress| progress.task == Some(id)),
        _ => None,
    };

    html! {
        <div class="graph" data-testid="graph">
            <Stylesheet text={include_str!("graph/style.css")} />
            <p class="graph-says" data-testid="graph-says">{ summary(scene, model, &progress) }</p>
            <Picture model={model.clone()} {progress} {nodes} {chosen} lang={scene.ui.lang} emit={scene.emit.clone()} />
        </div>
    }
}

/// Renders the task and level counts, the count for each state and the length of the critical path.
fn summary(scene: &Scene, model: &GraphModel, progress: &[VertexProgress]) -> Html {
    let counter = |number: String, text: Text| html! { <span><b>{ number }</b>{ " " }{ scene.translate(text) }</span> };
    let count = |state: TileState| {
        progress.iter().filter(|progress| TileState::from_progress(progress) == state).count()
    };
    let state = |state: TileState| {
        html! {
            <span><i class={classes!("graph-look", state_class(state))} aria-hidden="true">{ state.mark() }</i><b>{ count(state) }</b>{ " " }{ scene.translate(state.text()) }</span>
        }
    };
    html! {
        <>
            { counter(progress.len().to_string(), Text::GraphTasks) }
            { counter(model.levels.to_string(), Text::GraphLevels) }
            { for [TileState::NotReady, TileState::Ready, TileState::Running, TileState::Done].map(state) }
            if count(TileState::Rejected) > 0 { { state(TileState::Rejected) } }
            <span><i class="graph-look critical" aria-hidden="true"></i>{ scene.translate_with(Text::GraphCritical, &[&format_duration(model.critical_path_work)]) }</span>
        </>
    }
}

/// Properties of the `Picture` component.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub model: Rc<GraphModel>,
    /// The progress of each task, by vertex index.
    pub progress: Rc<[VertexProgress]>,
    /// Names of nodes, by their ids.
    pub nodes: Rc<[String]>,
    /// Vertex index of the selected task.
    pub chosen: Option<usize>,
    pub lang: Lang,
    pub emit: Callback<Command>,
}

impl Props {
    /// Selects the task at vertex `index`, if it has arrived.
    fn on_select(&self, index: usize) {
        if let Some(task) = self.progress.get(index).and_then(|progress| progress.task) {
            self.emit.emit(Command::Select(SelectedItem::Task(task)));
        }
    }

    fn state(&self, index: usize) -> TileState {
        TileState::from_progress(&self.progress[index])
    }

    /// Returns the name of the node to which the task at vertex `index` is or was assigned.
    fn node_name(&self, index: usize) -> Option<&str> {
        if self.state(index) == TileState::NotReady {
            return None;
        }
        self.nodes.get(self.progress[index].node?.index()).map(String::as_str)
    }
}

#[component]
fn Picture(props: &Props) -> Html {
    match &props.model.picture {
        GraphLayout::Boxes(layout) => boxes::boxes(props, layout),
        GraphLayout::Squares(squares) => squares.draw(props),
    }
}

/// Returns the width and height that the picture should fit in, in pixels.
fn available_size(narrow: bool) -> (u32, u32) {
    if narrow { (366, 520) } else { (1_010, 182) }
}

/// Returns the CSS class of a task in `state`.
fn state_class(state: TileState) -> &'static str {
    match state {
        TileState::NotReady => "held",
        TileState::Ready => "ready",
        TileState::Running => "runs",
        TileState::Done => "done",
        TileState::Rejected => "rejected",
    }
}
