//! DOT graphs: a task for each vertex, which waits for those that an arrow leads from, or for those that it leads to where
//! arrows mean "depends on" (`arrows.rs` tells which tools draw which). A task is called by its vertex's label.
//!
//! Read is the whole language of Graphviz: chains, subgraphs on either end of an arrow, defaults, ports, quoted and HTML
//! names, comments. Of the attributes `work` (or `runtime`, `duration`, `time`, `weight`, `cost`: seconds, or with a unit),
//! `cpu`, `memory`, `output` and `class` are used; how a graph is drawn is not. A vertex without any is 1 s of work.
//!
//! The parser is our own: of those there are, one is under the GPL and one brings a grammar engine larger than this page's
//! other importers together, and its errors have no places.

mod arrows;
mod label;
mod parser;
mod token;

use super::Imported;
use super::tree::Ignored;
pub(super) use arrows::Arrows;
use parser::{Graph, Vertex};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::clock::Duration;
use switchyard_base::hint::short;
use switchyard_base::policy::Policy;
use switchyard_base::yaml::{Mark, ReadError};
use switchyard_scenario::{Binding, NodeSpec, Policies, Scenario, ScenarioError, Source, TaskSpec, VERSION};

/// Attributes that say how much work a vertex is.
const WORK_ATTRIBUTES: [&str; 6] = ["work", "runtime", "duration", "time", "weight", "cost"];
/// Attributes that only say how a graph is drawn.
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

/// What the arrows mean is told by `arrows`, or else by the graph.
pub(super) fn read_file(name: &str, text: &str, arrows: Option<Arrows>) -> Result<Imported, ScenarioError> {
    let mut graph = parser::parse(text)?;
    if graph.vertices.is_empty() {
        return Err(ScenarioError::without_position("there are no vertices in this graph"));
    }
    let mut ignored = Ignored::default();
    let (arrows, note) = match arrows {
        Some(arrows) => (arrows, None),
        None => arrows::of(&graph)?,
    };
    if arrows == Arrows::DependsOn {
        reverse_edges(&mut graph);
    }
    let names = label::names(&graph);
    // Bazel draws one where a source file has the name of its target.
    let loops: Vec<_> = (0..names.len()).filter(|place| graph.vertices[*place].predecessors.remove(place)).collect();
    if let Some(first) = loops.first() {
        let count = loops.len();
        let first = short(&names[*first]);
        ignored.add(format!("self-loops are left out: {count}, the first at {first:?}"));
    }
    let mut sources: Vec<Source> = Vec::new();
    for (vertex, name) in graph.vertices.iter().zip(&names) {
        let (class, task) = task(vertex, name, &names, &mut ignored)?;
        let place = sources.iter().position(|source| source.class == class).unwrap_or_else(|| {
            sources.push(Source::written(class, Vec::new()));
            sources.len() - 1
        });
        if place == 100 {
            return Err(ScenarioError::without_position("more than 100 classes of vertices"));
        }
        sources[place].tasks.push(task);
    }
    let tasks = || sources.iter().flat_map(|source| &source.tasks);
    let most = |amount: fn(&TaskSpec) -> Option<f64>, least: f64| tasks().filter_map(amount).fold(least, f64::max);
    let node = NodeSpec {
        count: 4,
        cpu: most(|task| task.cpu, 1.0),
        memory: most(|task| task.memory, 0.0),
        ..NodeSpec::default()
    };
    let edges: usize = tasks().map(|task| task.after.len()).sum();
    let scenario = Scenario {
        version: VERSION,
        title: if graph.name.is_empty() { name.to_owned() } else { graph.name.clone() },
        summary: format!(
            "{} of a graph, {} between them, on four nodes that each hold the largest.",
            switchyard_text::count(graph.vertices.len(), "task"),
            switchyard_text::count(edges, "dependency")
        ),
        seed: 1,
        nodes: vec![node],
        workload: sources,
        policies: Policies {
            binding: Binding::Late,
            queue: Policy::new("fcfs").expect("the table has fcfs"),
            ..Policies::default()
        },
        ..Scenario::default()
    };
    Ok(Imported { scenario, ignored: note.into_iter().chain(ignored.sentences()).collect() })
}

/// Every arrow leads the other way.
fn reverse_edges(graph: &mut Graph) {
    let mut turned = vec![BTreeSet::new(); graph.vertices.len()];
    for (to, vertex) in graph.vertices.iter().enumerate() {
        for from in &vertex.predecessors {
            turned[*from].insert(to);
        }
    }
    for (vertex, before) in graph.vertices.iter_mut().zip(turned) {
        vertex.predecessors = before;
    }
}

fn task(vertex: &Vertex, name: &str, names: &[String], ignored: &mut Ignored) -> Result<(String, TaskSpec), ReadError> {
    let at = |key: &str| vertex.attributes.get(key);
    let work = WORK_ATTRIBUTES.iter().find_map(|key| at(key));
    let work = match work {
        None => Duration::SECOND,
        Some((value, mark)) => value.parse().map_err(|error| ReadError::at(*mark, format!("{error}")))?,
    };
    let amount = |key: &str| {
        at(key).map(|(value, mark)| number(value, *mark)).transpose().map_err(|error: ReadError| error.within(key))
    };
    for key in vertex.attributes.keys() {
        let used =
            WORK_ATTRIBUTES.contains(&key.as_str()) || ["cpu", "memory", "output", "class"].contains(&key.as_str());
        if !used && !STYLE_ATTRIBUTES.contains(&key.as_str()) {
            ignored.add(format!("not used: the attribute {} of a vertex", short(key)));
        }
    }
    let task = TaskSpec {
        name: Some(name.to_owned()),
        work,
        cpu: amount("cpu")?,
        memory: amount("memory")?,
        output: amount("output")?.unwrap_or(0.0),
        after: vertex.predecessors.iter().map(|other| names[*other].clone()).collect(),
        ..TaskSpec::default()
    };
    Ok((at("class").map_or_else(|| "tasks".to_owned(), |(class, _)| class.clone()), task))
}

fn number(text: &str, mark: Mark) -> Result<f64, ReadError> {
    let parsed = text.trim().parse::<f64>().ok().filter(|number| number.is_finite() && *number >= 0.0);
    parsed.ok_or_else(|| ReadError::at(mark, format!("{:?} where a number from 0 up was expected", short(text))))
}

/// Attributes by name, each with its value and its place.
type Attributes = BTreeMap<String, (String, Mark)>;
