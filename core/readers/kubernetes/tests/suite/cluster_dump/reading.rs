//! Formats of a Kubernetes cluster dump (the output of `kubectl get`), and the errors for a bad
//! one.

use super::{Edit, cluster, file, joined_text, list_file, node, object, pod};
use serde_json::json;
use switchyard_kubernetes::{EXAMPLE, File, Snapshot, is_dump};
use switchyard_support::Edited as _;

/// A node and a pod as `kubectl` prints them, including fields that the analysis ignores.
const KUBECTL_ITEMS: &str = "\
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      note: |
        spec:
          unschedulable: true
    name: node-N
    resourceVersion: \"7\"
  status:
    allocatable:
      cpu: 3920m
      memory: 8Gi
- apiVersion: v1
  kind: Pod
  metadata:
    name: web-N
  spec:
    containers:
    - args:
      - --cpu=9
      env:
      - name: resources
        value: 'a long text
          cpu: 7'
      resources:
        requests:
          cpu: 250m
    nodeName: node-N
";

/// Returns a List with two header lines followed by `count` copies of [`KUBECTL_ITEMS`], each 29
/// lines long.
fn kubectl_list(count: usize) -> String {
    let items: String = (0..count).map(|n| KUBECTL_ITEMS.edited("-N", &format!("-{n}"))).collect();
    format!("apiVersion: v1\nitems:\n{items}kind: List\n")
}

fn read_error(text: &str) -> String {
    Snapshot::read(&[file(text)]).unwrap_err().to_string()
}

#[test]
fn overview_counts_the_pods_of_a_deployment_on_their_nodes() {
    let replica =
        |name, node_name| pod(name, node_name, 1_000, 64).owned_by("ReplicaSet", "web-rs");
    let overview = cluster(&[
        object("Deployment", "web").spec("replicas", json!(3)),
        object("ReplicaSet", "web-rs").owned_by("Deployment", "web").spec("replicas", json!(3)),
        replica("web-1", "n1"),
        replica("web-2", "n3"),
        replica("web-3", "n3"),
        node("n1", 4, 8),
        node("n2", 4, 8),
        node("n3", 4, 8),
    ])
    .overview();
    assert_eq!(overview.nodes.iter().map(|node| node.count).collect::<Vec<_>>(), [1, 0, 2]);
    let workloads: Vec<_> = overview
        .workloads
        .iter()
        .map(|workload| (workload.name.as_str(), workload.count))
        .collect();
    assert_eq!(workloads, [("default/deployment/web", 3)]);
    assert_eq!(overview.usage[0].requested, 3_000);
    assert_eq!(overview.usage[0].allocatable, 12_000);
}

#[test]
fn files_are_merged_and_the_later_object_wins() {
    let nodes = file(
        r#"{"kind": "NodeList", "items": [{"metadata": {"name": "n1"}, "status": {"capacity": {"cpu": 2}}}]}"#,
    );
    let pods = file(format!("{}\n{}", pod("web-1", "n1", 100, 64), pod("web-2", "gone", 100, 64)));
    let snapshot =
        Snapshot::read(&[pods, nodes, list_file(&[pod("web-1", "n1", 700, 64)])]).unwrap();
    assert_eq!(snapshot.overview().pods, 1);
    assert_eq!(snapshot.overview().usage[0].requested, 700);
    assert!(
        joined_text(snapshot.notes()).starts_with("1 pod is on nodes that are not in the files")
    );
}

#[test]
fn a_large_text_is_read_like_a_small_one() {
    // From 200 kB on, the fields that are not read are skipped before parsing.
    for count in [2, 500] {
        let snapshot = Snapshot::read(&[file(kubectl_list(count))]).unwrap();
        let cpu = &snapshot.overview().usage[0];
        assert_eq!(cpu.requested, 250 * count as i64);
        assert_eq!(cpu.allocatable, 3_920 * count as i64);
        // The number of further pods like `web-1` that would fit.
        assert_eq!(snapshot.capacity_for_existing("web-1").unwrap().count, 14 * count);
    }
}

#[test]
fn an_error_has_its_file_line_and_path() {
    for count in [1, 500] {
        let text = kubectl_list(count);
        let (before, after) = text.rsplit_once("250m").unwrap();
        let message = read_error(&format!("{before}250x{after}"));
        let path = format!("items.{}.spec.containers.0.resources.requests.cpu", 2 * count - 1);
        for part in
            ["dump: ", &format!("line {}, column 16", 29 * count + 1), &path, "no suffix \"x\""]
        {
            assert!(message.contains(part), "{part}: {message}");
        }
    }
}

#[test]
fn invalid_dumps_are_rejected_with_a_message() {
    let node = "kind: Node\nmetadata: {name: n}\nstatus: {capacity: {cpu: 1}}\n";
    for (text, parts) in [
        (String::new(), ["no nodes", "kubectl get nodes"]),
        ("kind: Node\nmetadata: {name: n\n".to_owned(), ["line 2", "unclosed"]),
        ("kind: Node\nmetadata: {name: n}\n".to_owned(), ["line 1", "\"status\" is missing"]),
        (
            format!("{node}spec: {{taints: [{{key: a, effect: Never}}]}}"),
            ["line 4", "spec.taints.0.effect"],
        ),
        (
            format!(
                "{node}---\nkind: PodDisruptionBudget\nmetadata: {{name: b}}\nspec: {{minAvailable: 120%}}"
            ),
            ["line 7", "minAvailable"],
        ),
    ] {
        let message = read_error(&text);
        assert!(parts.iter().all(|part| message.contains(part)), "{message}");
    }
}

#[test]
fn truncated_dump_gives_a_result_or_an_error() {
    let mut readable_count = 0;
    for end in (0..EXAMPLE.len()).step_by(131) {
        let truncated = File { name: "cut".to_owned(), bytes: EXAMPLE.as_bytes()[..end].to_vec() };
        match Snapshot::read(&[truncated]) {
            Ok(snapshot) => {
                // Whatever can be read must also support an analysis, here repacking the pods onto
                // fewer nodes.
                readable_count += usize::from(!snapshot.repack().summary.text.is_empty())
            }
            Err(refusal) => {
                assert!(
                    ["line ", "no nodes"].iter().any(|part| refusal.to_string().contains(part)),
                    "{refusal}"
                )
            }
        }
    }
    assert!(readable_count > 0);
}

#[test]
fn is_dump_distinguishes_dumps_from_manifests_and_scenarios() {
    let manifest = "apiVersion: apps/v1\nkind: Deployment\n---\n{apiVersion: v1, kind: List, items: [{kind: Node}]}";
    let pods = "apiVersion: v1\nitems:\n- kind: Pod\n  metadata:\n    resourceVersion: \"7\"";
    let texts = [&kubectl_list(1), EXAMPLE, pods, manifest, "version: 1\nnodes: [{count: 2}]"];
    assert_eq!(texts.map(|text| is_dump(text.as_bytes())), [true, true, true, false, false]);
}
