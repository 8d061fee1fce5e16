//! DOT graphs as tools write them: which way their arrows point, and what their vertices are
//! called.

use switchyard_import::{Format, Imported, open, open_as};

/// Formats each task as `name<predecessors`, in file order.
fn format_tasks(imported: &Imported) -> String {
    let tasks = imported.scenario.workload.iter().flat_map(|source| &source.tasks);
    let task = |task: &switchyard_scenario::TaskSpec| {
        let predecessors = if task.after.is_empty() {
            String::new()
        } else {
            format!("<{}", task.after.join(","))
        };
        format!("{}{predecessors}", task.name.as_deref().unwrap_or("?"))
    };
    tasks.map(task).collect::<Vec<_>>().join("; ")
}

/// Asserts the tasks imported from `text`, and returns the importer's notes for the user.
#[track_caller]
fn assert_tasks(text: &str, expected: &str) -> Vec<String> {
    let imported =
        open("graph.dot", text.as_bytes()).unwrap_or_else(|error| panic!("{error}\n{text}"));
    assert_eq!(format_tasks(&imported), expected, "{text}");
    imported.ignored
}

#[test]
fn a_comment_does_not_end_at_its_opening_star() {
    assert_tasks("digraph { a /*/ b */ c /**/ }", "a; c");
}

/// Checks a small graph in the style of each tool. In each, `app` depends on `lib`.
#[test]
fn edge_direction_follows_the_tool_that_wrote_the_graph() {
    let depends_on_graphs = [
        // Terraform up to 1.6, and since.
        "digraph {\n\tcompound = \"true\"\n\tnewrank = \"true\"\n\tsubgraph \"root\" {\n\"[root] app\" [label = \"app\"]\n\"[root] lib\" \
         [label = \"lib\"]\n\"[root] app\" -> \"[root] lib\"\n}}",
        "digraph G {\n  rankdir = \"RL\";\n  node [shape = rect, fontname = \"sans-serif\"];\n  \"a\" [label=\"app\"];\n  \"l\" \
         [label=\"lib\"];\n  \"a\" -> \"l\";\n}",
        // cmake --graphviz, with its legend.
        "digraph \"P\" {\nnode [\n  fontsize = \"12\"\n];\nsubgraph clusterLegend {\n  label = \"Legend\";\n  edge [ style = invis ];\n  \
         legendNode0 [ label = \"Executable\", shape = egg ];\n  legendNode1 [ label = \"Static Library\" ];\n  legendNode0 -> \
         legendNode1;\n}\n    \"node0\" [ label = \"app\", shape = egg ];\n    \"node1\" [ label = \"lib\", shape = octagon ];\n    \
         \"node0\" -> \"node1\" // app -> lib\n}",
        // cargo depgraph
        "digraph {\n    0 [ label = \"app\" shape = box]\n    1 [ label = \"lib\" ]\n    0 -> 1 [ ]\n}",
        "digraph G { arrows=depends_on; app -> lib }",
        "digraph G { graph [arrows=\"depends on\"] app -> lib }",
    ];
    for text in depends_on_graphs {
        assert_tasks(text, "app<lib; lib");
    }
    assert_tasks(
        "digraph mygraph {\n  node [shape=box];\n  \"//app\"\n  \"//app\" -> \"//lib:lib\"\n  \"//lib:lib\"\n}",
        "//app<//lib:lib; //lib:lib",
    );
    assert_tasks(
        "digraph compile { \n\":jar\" -> \":classes\" [color=2];\n\":jar\" [shape=\"hexagon\"];\n}",
        ":jar<:classes; :classes",
    );

    let runs_before_graphs = [
        "digraph snakemake_dag {\n 0[label = \"app\"];\n 1[label = \"lib\"];\n 1 -> 0\n}",
        "digraph ninja {\nrankdir=\"LR\"\n\"0x1\" [label=\"app\"]\n\"0x2\" [label=\"lib\"]\n\"0x2\" -> \"0x1\" [label=\" link\"]\n}",
        "digraph G {\nn1[label=\"app\", color=\"red\"];\nn2[label=\"lib\", color=\"green\"];\nn2 -> n1 ; \n}",
        "digraph flow {\n\tgraph [label=flow labelloc=t rankdir=LR]\n\tapp [label=app shape=rectangle]\n\tlib [label=lib]\n\tlib -> app\n}",
        "digraph G {\n    concentrate = true;\n\n    node [style=filled];\n    app [label=\"app\"];\n    lib -> app [weight=2];\n}",
        "digraph G { rankdir=RL; arrows=runs_before; app; lib -> app }",
    ];
    for text in runs_before_graphs {
        assert_eq!(assert_tasks(text, "app<lib; lib"), [""; 0], "{text}");
    }
}

#[test]
fn a_graph_from_an_unknown_tool_gets_a_note_on_edge_direction() {
    let text = "digraph { a -> b }";
    let notes = assert_tasks(text, "a; b<a");
    assert!(notes[0].contains("arrows=depends_on"), "{notes:?}");
    assert!(notes[0].contains("switchyard import dependencies"), "{notes:?}");
    assert_eq!(
        format_tasks(&open_as(Format::Dependencies, "g", text.as_bytes()).unwrap()),
        "a<b; b"
    );
    let error = open("g.dot", b"digraph { arrows=up\n a -> b }").unwrap_err();
    assert_eq!(
        error.to_string(),
        "line 1, column 18, arrows: \"up\" where depends_on or runs_before was expected"
    );
}

#[test]
fn tasks_are_named_after_their_labels() {
    assert_tasks(
        "digraph snakemake_dag { 0[label=\"all\"]; 1[label=\"align\\nsample: A\"]; 2[label=\"align\\nsample: A\"]; 1 -> 0; 2 -> 0 }",
        "all<align sample: A,align sample: A (2); align sample: A; align sample: A (2)",
    );
    assert_tasks(
        "digraph { a [label=<<b>Cut</b><br/>&amp; sew>]; b [label=\"\\N of \\G\"]; c [label=\"\"]; d [xlabel=\"x\", label=\"\"] }",
        "Cut & sew; b of; c; x",
    );
    assert_tasks(
        "digraph { a [shape=record, label=\"{<in> load|{rows|index}}\"]; a:in:n; b [label=\"<ROOT>\"] }",
        "load rows index; <ROOT>",
    );
    let long = "x".repeat(1_000);
    assert_tasks(&format!("digraph {{ \"{long}\" }}"), &long);
}

#[test]
fn a_list_of_vertices_and_a_reopened_subgraph_mean_what_their_long_forms_do() {
    let tasks = |body: &str| {
        let text = format!("digraph {{ {body} }}");
        open("graph.dot", text.as_bytes()).unwrap().scenario.workload
    };
    for (short, long) in [
        ("a, b -> c", "{a b} -> c"),
        ("a -> b:n, c -> d", "a -> {b c} -> d"),
        ("a, b [work=5]", "a [work=5]; b [work=5]"),
        ("a, node [work=2] b,", "a; b [work=2]"),
        (
            "subgraph s { node [work=5]; a } subgraph s { b } -> c",
            "a [work=5]; b [work=5]; {a b} -> c",
        ),
        ("subgraph s { a } { subgraph s { b } -> c }", "a; b -> c"),
    ] {
        assert_eq!(tasks(short), tasks(long), "{short}");
    }
}
