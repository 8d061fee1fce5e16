//! The direction of a graph's edges: from the task that runs first, or from the task that depends
//! on another.
//!
//! Workflow engines (Snakemake, Nextflow, Airflow, Ninja), makefile2graph and pydeps draw `a -> b`
//! if `a` runs before `b`. Terraform, Bazel, Buck, CMake, Gradle, cargo-depgraph, Maven, systemd
//! and the module graphs of Go and JavaScript draw `a -> b` if `a` depends on `b`. The tool is
//! detected from the graph's name, its attributes or the form of its vertex names. The graph
//! attribute `arrows=depends_on` or `arrows=runs_before` overrides the detection.

use super::parser::Graph;
use switchyard_base::hint::truncate_for_message;
use switchyard_base::yaml::ReadError;
use switchyard_text::{Message, message, phrase};

/// The meaning of an edge `a -> b`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum EdgeMeaning {
    /// Task `a` runs before task `b`.
    RunsBefore,
    /// Task `a` depends on task `b`, so `b` runs first.
    DependsOn,
}

/// The graph attribute that sets the meaning of the edges.
const ARROWS_ATTRIBUTE: &str = "arrows";

/// Returns the meaning of the edges of `graph`, with an optional note that explains the choice to
/// the user.
pub(super) fn detect(graph: &Graph) -> Result<(EdgeMeaning, Option<Message>), ReadError> {
    if let Some((value, position)) = graph.attributes.get(ARROWS_ATTRIBUTE) {
        let word: String = value.to_lowercase().chars().filter(char::is_ascii_alphabetic).collect();
        return match word.as_str() {
            "dependson" => Ok((EdgeMeaning::DependsOn, None)),
            "runsbefore" => Ok((EdgeMeaning::RunsBefore, None)),
            _ => Err(ReadError::at(
                *position,
                message!(
                    "{:?} where depends_on or runs_before was expected",
                    "这里是“{}”，应为 depends_on 或 runs_before",
                    truncate_for_message(value)
                ),
            )
            .with_parent_key(ARROWS_ATTRIBUTE)),
        };
    }

    if let Some(tool) = dependency_tool(graph) {
        let note = message!(
            "an arrow means \"depends on\" here, as {tool} draws it: what it leads to runs first",
            "这里的箭头表示“依赖于”，与 {tool} 的画法相同：箭头所指的先运行"
        );
        return Ok((EdgeMeaning::DependsOn, Some(note)));
    }

    let has_arrows = graph.vertices.iter().any(|vertex| !vertex.predecessors.is_empty());
    let note = phrase!(
        "an arrow leads to what runs later; where it means \"depends on\", write \
         arrows=depends_on into the graph, or call switchyard import dependencies",
        "箭头指向后运行的任务；如果箭头表示“依赖于”，请在图中写 arrows=depends_on，或者把图命名为 \
         dependencies"
    );
    Ok((
        EdgeMeaning::RunsBefore,
        (has_arrows && !is_in_execution_order(graph)).then(|| note.into()),
    ))
}

/// Returns the name of the tool that wrote `graph`, if it is one whose edges mean "depends on".
fn dependency_tool(graph: &Graph) -> Option<Message> {
    let has_attribute = |key: &str, wanted: &str| {
        graph.attributes.get(key).is_some_and(|(value, _)| value.eq_ignore_ascii_case(wanted))
    };
    let name = graph.name.to_lowercase();
    let majority_of_names = |predicate: fn(&str) -> bool| {
        let labels = graph.vertices.iter().filter(|vertex| {
            let label = vertex.attributes.get("label").map(|(label, _)| label.as_str());
            predicate(&vertex.name) || label.is_some_and(predicate)
        });
        !graph.vertices.is_empty() && 2 * labels.count() > graph.vertices.len()
    };
    let is_cargo_depgraph = || {
        let has_numeric_ids = graph
            .vertices
            .iter()
            .enumerate()
            .all(|(index, vertex)| vertex.name == index.to_string());
        let is_workspace_member = |vertex: &super::Vertex| {
            vertex.attributes.get("shape").is_some_and(|(shape, _)| shape == "box")
        };
        has_numeric_ids
            && name.is_empty()
            && graph.vertices.first().is_some_and(is_workspace_member)
            && graph.attributes.is_empty()
    };

    if is_in_execution_order(graph) {
        None
    } else if majority_of_names(|name| name.starts_with("[root]"))
        || has_attribute("newrank", "true") && has_attribute("compound", "true")
    {
        Some(Message::verbatim("Terraform"))
    } else if graph.has_legend {
        Some(Message::verbatim("CMake"))
    } else if majority_of_names(|name| name.starts_with("//") || name.starts_with('@')) {
        Some(Message::verbatim("Bazel"))
    } else if majority_of_names(|name| name.starts_with(':') && name.len() > 1) {
        Some(Message::verbatim("Gradle"))
    } else if name == "systemd" {
        Some(Message::verbatim("systemd"))
    } else if name.matches(':').count() >= 3 {
        // Maven names its graph `group:artifact:packaging:version`.
        Some(Message::verbatim("Maven"))
    } else if name.contains("depend") || ["gomodgraph", "godep"].contains(&name.as_str()) {
        Some(message!("a graph of dependencies", "依赖关系图"))
    } else if is_cargo_depgraph() {
        Some(Message::verbatim("cargo depgraph"))
    } else if has_attribute("rankdir", "RL") {
        // A graph is drawn from right to left so that the targets of its arrows are read first.
        Some(Message::verbatim("Terraform"))
    } else {
        None
    }
}

/// Returns whether `graph` comes from a tool that draws edges in execution order.
fn is_in_execution_order(graph: &Graph) -> bool {
    let attribute = |key: &str| graph.attributes.get(key).map_or("", |(value, _)| value.as_str());
    let is_numbered =
        |name: &str| name.strip_prefix('n').is_some_and(|number| number.parse::<u32>().is_ok());
    // Recognise Snakemake, Nextflow and Ninja by the graph's name, Airflow and pydeps by its
    // attributes, and makefile2graph by its vertex names.
    ["snakemake_dag", "flowchart", "ninja"].contains(&graph.name.to_lowercase().as_str())
        || attribute("labelloc") == "t" && attribute("label") == graph.name
        || attribute("concentrate") == "true"
        || graph.name == "G" && graph.vertices.iter().all(|vertex| is_numbered(&vertex.name))
}
