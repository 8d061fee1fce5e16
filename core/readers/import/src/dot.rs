//! Imports Graphviz DOT graphs. Each vertex becomes a task, named after its label. A task waits for
//! its predecessors, or for its successors if the edges mean "depends on" (`edge_meaning.rs` lists
//! the convention of each tool).
//!
//! The whole DOT language is supported: edge chains, subgraphs at either end of an edge, defaults,
//! ports, quoted and HTML names, and comments. The attributes used are `work` (or `runtime`,
//! `duration`, `time`, `weight`, `cost`; in seconds or with a unit), `cpu`, `memory`, `output` and
//! `class`. Style attributes are ignored. A vertex has 1 s of work by default.
//!
//! The parser is our own. One existing parser is under the GPL. Another needs a grammar engine
//! larger than all the web page's other importers together, and its errors have no source
//! positions.

mod edge_meaning;
mod label;
mod parser;
mod lexer;

use super::Imported;
use super::tree::ImportNotes;
pub(super) use edge_meaning::EdgeMeaning;
use parser::{Graph, Vertex};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::clock::Duration;
use switchyard_base::hint::truncate_for_message;
use switchyard_base::policy::Policy;
use switchyard_base::yaml::{ReadError, SourcePosition};
use switchyard_scenario::{
    Binding, NodeSpec, Policies, Scenario, ScenarioError, Source, TaskSpec, VERSION,
};
use switchyard_text::{Message, message, phrase};

/// The attributes that can give a vertex's amount of work.
const WORK_ATTRIBUTES: [&str; 6] = ["work", "runtime", "duration", "time", "weight", "cost"];
/// The maximum number of distinct values of the `class` attribute.
const CLASSES_MAX: usize = 100;
/// The attributes that only affect how a graph is drawn.
const STYLE_ATTRIBUTES: [&str; 24] = [
    "label",
    "shape",
    "color",
    "style",
    "fillcolor",
    "fontname",
    "fontsize",
    "fontcolor",
    "width",
    "height",
    "pos",
    "rank",
    "group",
    "tooltip",
    "URL",
    "penwidth",
    "margin",
    "xlabel",
    "id",
    "peripheries",
    "fixedsize",
    "comment",
    "ordering",
    "image",
];

/// Imports a DOT file. `arrows` gives the meaning of the edges; if it is `None`, the meaning is
/// detected from the graph.
pub(super) fn read_file(
    name: &str,
    text: &str,
    arrows: Option<EdgeMeaning>,
) -> Result<Imported, ScenarioError> {
    let mut graph = parser::parse(text)?;
    if graph.vertices.is_empty() {
        return Err(ScenarioError::without_position(phrase!(
            "there are no vertices in this graph",
            "这个图中没有顶点"
        )));
    }

    let mut import_notes = ImportNotes::default();
    let (arrows, note) = match arrows {
        Some(arrows) => (arrows, None),
        None => edge_meaning::detect(&graph)?,
    };
    if arrows == EdgeMeaning::DependsOn {
        reverse_edges(&mut graph);
    }

    let names = label::unique_names(&graph);
    // Build tools draw a loop for a target that depends on its own sources, as Bazel does if a
    // file has its target's name. In an order of execution, a loop is a cycle like any other.
    if arrows == EdgeMeaning::DependsOn {
        for (index, vertex) in graph.vertices.iter_mut().enumerate() {
            vertex.predecessors.remove(&index);
        }
    }

    // The workload gets one source of tasks for each value of `class`.
    let mut sources: Vec<Source> = Vec::new();
    for (vertex, name) in graph.vertices.iter().zip(&names) {
        let (class, task) = task(vertex, name, &names, &mut import_notes)?;
        let index = sources.iter().position(|source| source.class == class).unwrap_or_else(|| {
            sources.push(Source::from_tasks(class, Vec::new()));
            sources.len() - 1
        });
        if index == CLASSES_MAX {
            return Err(ScenarioError::without_position(phrase!(
                "more than 100 classes of vertices",
                "顶点的类别超过 100 个"
            )));
        }
        sources[index].tasks.push(task);
    }

    let tasks = || sources.iter().flat_map(|source| &source.tasks);
    let max_of = |amount: fn(&TaskSpec) -> Option<f64>, min: f64| {
        tasks().filter_map(amount).fold(min, f64::max)
    };
    let node = NodeSpec {
        count: 4,
        cpu: max_of(|task| task.cpu, 1.0),
        memory: max_of(|task| task.memory, 0.0),
        ..NodeSpec::default()
    };

    let edges: usize = tasks().map(|task| task.after.len()).sum();
    let scenario = Scenario {
        version: VERSION,
        title: if graph.name.is_empty() { name.to_owned() } else { graph.name.clone() },
        summary: format!(
            "{} of a graph, {} between them, on four nodes that each hold the largest.",
            switchyard_text::count_with_noun(graph.vertices.len(), "task"),
            switchyard_text::count_with_noun(edges, "dependency")
        ),
        seed: 1,
        nodes: vec![node],
        workload: sources,
        policies: Policies {
            binding: Binding::Late,
            queue: Policy::new("fcfs").expect("`fcfs` is a queue policy"),
            ..Policies::default()
        },
        ..Scenario::default()
    };
    Ok(Imported::new(scenario, note.into_iter().chain(import_notes.into_notes())))
}

/// Reverses the direction of every edge.
fn reverse_edges(graph: &mut Graph) {
    let mut reversed = vec![BTreeSet::new(); graph.vertices.len()];
    for (to, vertex) in graph.vertices.iter().enumerate() {
        for from in &vertex.predecessors {
            reversed[*from].insert(to);
        }
    }
    for (vertex, predecessors) in graph.vertices.iter_mut().zip(reversed) {
        vertex.predecessors = predecessors;
    }
}

fn task(
    vertex: &Vertex,
    name: &str,
    names: &[String],
    import_notes: &mut ImportNotes,
) -> Result<(String, TaskSpec), ReadError> {
    let attribute = |key: &str| vertex.attributes.get(key);
    let work = WORK_ATTRIBUTES.iter().find_map(|key| attribute(key));
    let work = match work {
        None => Duration::SECOND,
        Some((value, position)) => value
            .parse::<Duration>()
            .map_err(|error| ReadError::at(*position, Message::from_error(error)))?,
    };
    let amount = |key: &str| {
        attribute(key)
            .map(|(value, position)| number(value, *position))
            .transpose()
            .map_err(|error: ReadError| error.with_parent_key(key))
    };

    for key in vertex.attributes.keys() {
        let used = WORK_ATTRIBUTES.contains(&key.as_str())
            || ["cpu", "memory", "output", "class"].contains(&key.as_str());
        if !used && !STYLE_ATTRIBUTES.contains(&key.as_str()) {
            import_notes.add(message!(
                "not used: the attribute {} of a vertex",
                "未使用：顶点的属性 {}",
                truncate_for_message(key)
            ));
        }
    }

    let task = TaskSpec {
        name: Some(name.to_owned()),
        work,
        cpu: amount("cpu")?,
        memory: amount("memory")?,
        output: amount("output")?.unwrap_or(0.0),
        // The tasks that this one depends on.
        after: vertex.predecessors.iter().map(|other| names[*other].clone()).collect(),
        ..TaskSpec::default()
    };
    Ok((attribute("class").map_or_else(|| "tasks".to_owned(), |(class, _)| class.clone()), task))
}

fn number(text: &str, position: SourcePosition) -> Result<f64, ReadError> {
    let parsed =
        text.trim().parse::<f64>().ok().filter(|number| number.is_finite() && *number >= 0.0);
    parsed.ok_or_else(|| {
        ReadError::at(
            position,
            message!(
                "{:?} where a number from 0 up was expected",
                "这里是“{}”，应为不小于 0 的数",
                truncate_for_message(text)
            ),
        )
    })
}

/// Attributes by name, each with its value and source position.
type Attributes = BTreeMap<String, (String, SourcePosition)>;
