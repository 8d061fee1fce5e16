//! The direction of a graph's edges: from the task that runs first, or from the task that depends on another.
//!
//! Workflow engines (Snakemake, Nextflow, Airflow, Ninja), makefile2graph and pydeps draw an arrow from what comes first to
//! what needs it. Terraform, Bazel, Buck, CMake, Gradle, cargo-depgraph, Maven, systemd and the module graphs of Go and
//! JavaScript draw `a -> b` where a depends on b. A graph tells which tool wrote it by its name, its settings, or the form
//! of its vertices' names. A graph attribute decides otherwise: `arrows=depends_on` or `arrows=runs_before`.

use super::parser::Graph;
use switchyard_base::hint::short;
use switchyard_base::yaml::ReadError;

/// What `a -> b` says.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Arrows {
    /// a runs before b.
    RunsBefore,
    /// b runs before a.
    DependsOn,
}

/// The attribute of a graph that says it.
const KEY: &str = "arrows";

/// What the arrows mean, and what a note says of it.
pub(super) fn of(graph: &Graph) -> Result<(Arrows, Option<String>), ReadError> {
    if let Some((value, mark)) = graph.attributes.get(KEY) {
        let word: String = value.to_lowercase().chars().filter(char::is_ascii_alphabetic).collect();
        return match word.as_str() {
            "dependson" => Ok((Arrows::DependsOn, None)),
            "runsbefore" => Ok((Arrows::RunsBefore, None)),
            _ => Err(ReadError::at(*mark, format!("{:?} where depends_on or runs_before was expected", short(value)))
                .within(KEY)),
        };
    }
    if let Some(tool) = depends_on(graph) {
        let note = format!("an arrow means \"depends on\" here, as {tool} draws it: what it leads to runs first");
        return Ok((Arrows::DependsOn, Some(note)));
    }
    let has_arrows = graph.vertices.iter().any(|vertex| !vertex.predecessors.is_empty());
    let note = "an arrow leads to what runs later; where it means \"depends on\", write arrows=depends_on into the graph, or \
                call switchyard import dependencies";
    Ok((Arrows::RunsBefore, (has_arrows && !runs_before(graph)).then(|| note.to_owned())))
}

/// The tool that wrote a graph whose arrows mean "depends on".
fn depends_on(graph: &Graph) -> Option<&'static str> {
    let says = |key: &str, wanted: &str| {
        graph.attributes.get(key).is_some_and(|(value, _)| value.eq_ignore_ascii_case(wanted))
    };
    let name = graph.name.to_lowercase();
    let called = |starts: fn(&str) -> bool| {
        let labels = graph.vertices.iter().filter(|vertex| {
            let label = vertex.attributes.get("label").map(|(label, _)| label.as_str());
            starts(&vertex.name) || label.is_some_and(starts)
        });
        !graph.vertices.is_empty() && 2 * labels.count() > graph.vertices.len()
    };
    let is_petgraph = || {
        let ids = graph.vertices.iter().enumerate().all(|(place, vertex)| vertex.name == place.to_string());
        let is_member =
            |vertex: &super::Vertex| vertex.attributes.get("shape").is_some_and(|(shape, _)| shape == "box");
        ids && name.is_empty() && graph.vertices.first().is_some_and(is_member) && graph.attributes.is_empty()
    };
    if runs_before(graph) {
        None
    } else if called(|name| name.starts_with("[root]")) || says("newrank", "true") && says("compound", "true") {
        Some("Terraform")
    } else if graph.has_legend {
        Some("CMake")
    } else if called(|name| name.starts_with("//") || name.starts_with('@')) {
        Some("Bazel")
    } else if called(|name| name.starts_with(':') && name.len() > 1) {
        Some("Gradle")
    } else if name == "systemd" {
        Some("systemd")
    } else if name.matches(':').count() >= 3 {
        Some("Maven")
    } else if name.contains("depend") || ["gomodgraph", "godep"].contains(&name.as_str()) {
        Some("a graph of dependencies")
    } else if is_petgraph() {
        Some("cargo depgraph")
    } else if says("rankdir", "RL") {
        // A graph is drawn from right to left so that the targets of its arrows are read first.
        Some("Terraform")
    } else {
        None
    }
}

/// True for graphs of tools that draw arrows in the order of work.
fn runs_before(graph: &Graph) -> bool {
    let says = |key: &str| graph.attributes.get(key).map_or("", |(value, _)| value.as_str());
    let is_numbered = |name: &str| name.strip_prefix('n').is_some_and(|number| number.parse::<u32>().is_ok());
    // Snakemake, Nextflow and Ninja by the graph's name, Airflow and pydeps by its settings, makefile2graph by its vertices.
    ["snakemake_dag", "flowchart", "ninja"].contains(&graph.name.to_lowercase().as_str())
        || says("labelloc") == "t" && says("label") == graph.name
        || says("concentrate") == "true"
        || graph.name == "G" && graph.vertices.iter().all(|vertex| is_numbered(&vertex.name))
}
