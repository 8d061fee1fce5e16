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
use boxes::Boxes;
use squares::Squares;
use std::rc::Rc;
use switchyard_api::clock::Duration;
use switchyard_api::ids::{NodeId, TaskId};
use switchyard_api::view::{TaskStatus, VertexProgress, VertexView};
use switchyard_view::layout::layers::{GraphItem, LayeredLayout};
use switchyard_view::numbers::format_duration;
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

/// The displayed state of a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum State {
    /// The task has not arrived, or is waiting for its dependencies.
    Blocked,
    /// The task is waiting only for a node.
    Ready,
    /// The task is running.
    Running,
    /// The task has completed.
    Done,
    /// The task was refused admission.
    Rejected,
}

impl State {
    fn from_progress(progress: &VertexProgress) -> Self {
        let has_no_pending_dependency = progress.free;
        match progress.status {
            Some(TaskStatus::Completed) => Self::Done,
            Some(TaskStatus::Rejected) => Self::Rejected,
            _ if progress.running => Self::Running,
            Some(_) if has_no_pending_dependency => Self::Ready,
            _ => Self::Blocked,
        }
    }

    /// Returns the state's CSS class, symbol and label.
    fn appearance(self) -> (&'static str, &'static str, Text) {
        match self {
            Self::Blocked => ("held", "", Text::GraphAwaitingDependencies),
            Self::Ready => ("ready", "○", Text::GraphReady),
            Self::Running => ("runs", "▶", Text::GraphRunning),
            Self::Done => ("done", "✓", Text::GraphDone),
            Self::Rejected => ("rejected", "✕", Text::StatusRejected),
        }
    }
}

/// The displayed properties of a task that change during a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct VertexStatus {
    pub state: State,
    /// The task's ID, once it has arrived.
    pub task: Option<TaskId>,
    /// The node to which the task is or was assigned.
    pub node: Option<NodeId>,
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
    Boxes(Boxes),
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
        let item = |vertex: &VertexView| GraphItem {
            layer: vertex.level as usize,
            dependencies: vertex.after.iter().map(|index| *index as usize).collect(),
        };
        let items: Vec<GraphItem> = vertices.iter().map(item).collect();
        let small = items.len() <= TASKS_MAX && LayeredLayout::slot_count(&items) <= SLOTS_MAX;
        let picture = if small {
            GraphLayout::Boxes(Boxes::new(&vertices, &items, narrow))
        } else {
            GraphLayout::Squares(Squares::new(&vertices, narrow))
        };
        let work =
            vertices.iter().filter(|vertex| vertex.critical).map(|vertex| vertex.work.0).sum();
        let levels = vertices.iter().map(|vertex| vertex.level + 1).max().unwrap_or(0);
        Self { vertices, picture, critical_path_work: Duration(work), levels }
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

    let status_of = |progress: &VertexProgress| VertexStatus {
        state: State::from_progress(progress),
        task: progress.task,
        node: progress.node,
    };
    let marks: Rc<[VertexStatus]> = session.graph_progress().iter().map(status_of).collect();
    let nodes: Rc<[String]> =
        scene.frame.view.workers.iter().map(|worker| worker.name.clone()).collect();
    let chosen = match scene.ui.selected {
        SelectedItem::Task(id) => marks.iter().position(|status| status.task == Some(id)),
        _ => None,
    };

    html! {
        <div class="graph" data-testid="graph">
            <Stylesheet text={include_str!("graph/style.css")} />
            <p class="graph-says" data-testid="graph-says">{ summary(scene, model, &marks) }</p>
            <Picture model={model.clone()} {marks} {nodes} {chosen} lang={scene.ui.lang} emit={scene.emit.clone()} />
        </div>
    }
}

/// Renders the task and level counts, the count for each state and the length of the critical path.
fn summary(scene: &Scene, model: &GraphModel, statuses: &[VertexStatus]) -> Html {
    let counter = |number: String, text: Text| html! { <span><b>{ number }</b>{ " " }{ scene.translate(text) }</span> };
    let state = |state: State| {
        let (class, sign, text) = state.appearance();
        let count = statuses.iter().filter(|status| status.state == state).count();
        html! {
            <span><i class={classes!("graph-look", class)} aria-hidden="true">{ sign }</i><b>{ count }</b>{ " " }{ scene.translate(text) }</span>
        }
    };
    let has_rejected = statuses.iter().any(|status| status.state == State::Rejected);
    html! {
        <>
            { counter(statuses.len().to_string(), Text::GraphTasks) }
            { counter(model.levels.to_string(), Text::GraphLevels) }
            { for [State::Blocked, State::Ready, State::Running, State::Done].map(state) }
            if has_rejected { { state(State::Rejected) } }
            <span><i class="graph-look critical" aria-hidden="true"></i>{ scene.translate_with(Text::GraphCritical, &[&format_duration(model.critical_path_work)]) }</span>
        </>
    }
}

/// Properties of the `Picture` component.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub model: Rc<GraphModel>,
    /// The status of each task, by vertex index.
    pub marks: Rc<[VertexStatus]>,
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
        if let Some(task) = self.marks.get(index).and_then(|status| status.task) {
            self.emit.emit(Command::Select(SelectedItem::Task(task)));
        }
    }

    /// Returns the screen reader label of the task at vertex `index`.
    fn label(&self, index: usize) -> String {
        let name = &self.model.vertices[index].name;
        let status = &self.marks[index];
        let (_, _, state_label) = status.state.appearance();
        let state = self.lang.translate(state_label);
        match self.node_name(status) {
            Some(node) => self.lang.translate_with(Text::GraphLabelWithNode, &[name, state, node]),
            None => self.lang.translate_with(Text::GraphLabel, &[name, state]),
        }
    }

    fn node_name(&self, status: &VertexStatus) -> Option<&str> {
        if status.state == State::Blocked {
            return None;
        }
        self.nodes.get(status.node?.index()).map(String::as_str)
    }
}

#[component]
fn Picture(props: &Props) -> Html {
    match &props.model.picture {
        GraphLayout::Boxes(boxes) => boxes.draw(props),
        GraphLayout::Squares(squares) => squares.draw(props),
    }
}

/// Returns the width and height that the picture should fit in, in pixels.
fn available_size(narrow: bool) -> (u32, u32) {
    if narrow { (366, 520) } else { (1_010, 182) }
}

/// Shortens `name` to `max_chars` characters by eliding the middle, since the end of a name is as
/// informative as its start.
fn truncate_middle(name: &str, max_chars: usize) -> String {
    let count = name.chars().count();
    if count <= max_chars {
        return name.to_owned();
    }
    let head = (max_chars - 1).div_ceil(2);
    let tail = (max_chars - 1) / 2;
    name.chars().take(head).chain(['…']).chain(name.chars().skip(count - tail)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_names_keep_their_beginning_and_their_end() {
        assert_eq!(truncate_middle("blastall_ID000002", 9), "blas…0002");
        assert_eq!(truncate_middle("fetch", 9), "fetch");
        assert_eq!(truncate_middle("任务任务任务任务一二", 9), "任务任务…任务一二");
    }

    #[test]
    fn state_is_derived_from_task_progress() {
        let ready = VertexProgress {
            free: true,
            status: Some(TaskStatus::Waiting),
            ..VertexProgress::default()
        };
        assert_eq!(State::from_progress(&ready), State::Ready);
        assert_eq!(
            State::from_progress(&VertexProgress { status: None, ..ready }),
            State::Blocked,
            "it has not arrived"
        );
        assert_eq!(State::from_progress(&VertexProgress { free: false, ..ready }), State::Blocked);
        assert_eq!(
            State::from_progress(&VertexProgress { running: true, ..ready }),
            State::Running
        );
        assert_eq!(
            State::from_progress(&VertexProgress { status: Some(TaskStatus::Completed), ..ready }),
            State::Done
        );
        assert_eq!(
            State::from_progress(&VertexProgress { status: Some(TaskStatus::Rejected), ..ready }),
            State::Rejected
        );
    }
}
