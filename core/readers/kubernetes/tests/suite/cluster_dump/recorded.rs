//! Comparison with recordings of a real control plane: Kubernetes 1.34.3, with its API server,
//! scheduler and controllers, and stubs for kubelets and the volume provisioner.
//!
//! Each case of `tests/recorded.json` is a random cluster as `kubectl get` printed it, a question,
//! and what the control plane then did. Ids, unused classes and namespaces, and fields without
//! effect on scheduling are removed; timestamps are shifted.

use super::{array_items, cluster};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use switchyard_kubernetes::{Change, Explanation, Phrase, Sentence, Snapshot, format_name_list};

/// The filter rows of an `Explanation`, each with the matching text in the scheduler's message.
/// Resources are omitted, because the scheduler counts a node once for each resource that it lacks.
const FILTERS: [(Phrase, &str); 7] = [
    (Phrase::RowCordon, "were unschedulable"),
    (Phrase::RowTaints, "untolerated taint"),
    (Phrase::RowLabels, "Pod's node affinity/selector"),
    (Phrase::RowVolume, "persistent volumes"),
    (Phrase::RowPorts, "free ports"),
    (Phrase::RowSpread, "topology spread"),
    (Phrase::RowAffinity, "affinity rules"),
];

#[test]
fn answers_are_those_of_a_real_control_plane() {
    let cases: Vec<Value> = serde_json::from_str(include_str!("../../recorded.json")).unwrap();
    assert!(cases.len() >= 25);

    for case in &cases {
        let name = text(&case["name"]);
        let subject = text(&case["subject"]);
        let real = &case["real"];
        let snapshot = cluster(array_items(&case["items"]));
        match text(&case["question"]) {
            "why" if real["scores"].is_object() => {
                assert_placed(name, &snapshot.explain_pod(subject).unwrap(), &real["scores"])
            }
            "why" => assert_pending(name, &snapshot.explain_pod(subject).unwrap(), real),
            "fits" => {
                assert_eq!(
                    snapshot.capacity_for_existing(subject).unwrap().count,
                    real["replicas"],
                    "{name}"
                )
            }
            "drain" => assert_eq!(&setbacks(&snapshot, subject), real, "{name}"),
            "repack" => {
                let freed: Vec<_> =
                    snapshot.repack().freed.into_iter().map(|freed| freed.node).collect();
                assert_eq!(json!(freed), real["drained"], "{name}");
            }
            other => panic!("{name}: unknown question {other}"),
        }
    }
}

/// Asserts that the feasible nodes are those that the real scheduler scored. That scheduler breaks
/// ties randomly, so any node with the best score is accepted.
fn assert_placed(name: &str, explanation: &Explanation, scores: &Value) {
    let scores = scores.as_object().unwrap();
    // A bar is a group of nodes, and `passed` is the number of filter rows that they pass.
    let bars = explanation.zones.iter().flat_map(|zone| &zone.bars);
    let mut feasible: Vec<_> = bars
        .filter(|bar| bar.passed >= explanation.rows.len())
        .flat_map(|bar| &bar.nodes)
        .collect();
    feasible.sort();
    assert_eq!(feasible, scores.keys().collect::<Vec<_>>(), "{name}: {}", explanation.cause);
    let chosen = explanation.node.as_ref().and_then(|node| scores[node].as_u64());
    assert_eq!(
        chosen,
        scores.values().filter_map(Value::as_u64).max(),
        "{name}: {:?}",
        explanation.node
    );
}

/// Asserts that each filter rejects as many nodes as in the recording, that the preemption victims
/// are the same, and that every remedy that helped on the real cluster is still offered.
fn assert_pending(name: &str, explanation: &Explanation, real: &Value) {
    assert!(!explanation.schedulable, "{name}: {}", explanation.cause);
    let reasons = text(&real["message"]).split_once(": ").unwrap().1;
    for (phrase, filter_text) in FILTERS {
        let counts = reasons
            .split(", ")
            .filter(|reason| reason.contains(filter_text))
            .map(|reason| reason.split_once(' ').unwrap().0);
        let expected: usize = counts.map(|count| count.parse::<usize>().unwrap()).sum();
        assert_eq!(
            rejected_node_count(explanation, phrase),
            expected,
            "{name}: {reasons}: {phrase:?}"
        );
    }

    let preempt =
        explanation.remedies.iter().find(|remedy| remedy.change.phrase == Phrase::Preempt);
    let victims: Vec<&str> = array_items(&real["victims"]).iter().map(text).collect();
    assert_eq!(
        preempt.map(|remedy| (remedy.node.as_deref().unwrap(), remedy.change.values[0].clone())),
        real["nominated"].as_str().map(|node| (node, format_name_list(&victims))),
        "{name}"
    );

    for helped in array_items(&real["helped"]) {
        let is_recorded_change =
            |change: &Sentence| json!([change.phrase, change.values]) == *helped;
        assert!(
            explanation.remedies.iter().any(|remedy| is_recorded_change(&remedy.change)),
            "{name}: {helped}"
        );
    }
}

fn rejected_node_count(explanation: &Explanation, phrase: Phrase) -> usize {
    // `row.left` is the number of nodes that remain after the row's filter.
    let before =
        std::iter::once(explanation.nodes).chain(explanation.rows.iter().map(|row| row.left));
    before
        .zip(&explanation.rows)
        .filter(|(_, row)| row.title.phrase == phrase)
        .map(|(before, row)| before - row.left)
        .sum()
}

/// Returns the pods that a drain leaves blocked, pending or lost, counted by workload:
/// `{"blocked shop/web": 2}`.
fn setbacks(snapshot: &Snapshot, nodes: &str) -> Value {
    let mut counts = BTreeMap::<String, usize>::new();
    for setback in snapshot.what_if(&Change::Drain(nodes.to_owned())).unwrap().setbacks {
        for pod in &setback.pods {
            let workload = pod.split('-').next().unwrap();
            *counts.entry(format!("{} {workload}", text(&json!(setback.kind)))).or_default() += 1;
        }
    }
    json!(counts)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
