//! Formats of a dump, and the errors for a bad one.

use super::{Edit, cluster, file, list, node, object, pod, said};
use serde_json::json;
use switchyard_cluster::{EXAMPLE, File, Snapshot, is_dump};

/// A node and a pod as `kubectl` prints them, with fields that no answer depends on.
const PRINTED: &str = "\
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

/// So many of [`PRINTED`], which has 29 lines, after two lines.
fn printed(count: usize) -> String {
    let items: String = (0..count).map(|n| PRINTED.replace("-N", &format!("-{n}"))).collect();
    format!("apiVersion: v1\nitems:\n{items}kind: List\n")
}

fn refusal(text: &str) -> String {
    Snapshot::read(&[file(text)]).unwrap_err().to_string()
}

#[test]
fn three_nodes_and_a_deployment_are_three_pods_where_they_are() {
    let replica = |name, on| pod(name, on, 1_000, 64).owned_by("ReplicaSet", "web-rs");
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
    let workloads: Vec<_> = overview.workloads.iter().map(|it| (it.name.as_str(), it.count)).collect();
    assert_eq!(workloads, [("default/deployment/web", 3)]);
    assert_eq!(overview.usage[0].requested, 3_000);
    assert_eq!(overview.usage[0].allocatable, 12_000);
}

#[test]
fn files_are_put_together_and_the_later_object_counts() {
    let nodes =
        file(r#"{"kind": "NodeList", "items": [{"metadata": {"name": "n1"}, "status": {"capacity": {"cpu": 2}}}]}"#);
    let pods = file(format!("{}\n{}", pod("web-1", "n1", 100, 64), pod("web-2", "gone", 100, 64)));
    let snapshot = Snapshot::read(&[pods, nodes, list(&[pod("web-1", "n1", 700, 64)])]).unwrap();
    assert_eq!(snapshot.overview().pods, 1);
    assert_eq!(snapshot.overview().usage[0].requested, 700);
    assert!(said(snapshot.notes()).starts_with("1 pod is on nodes that are not in the files"));
}

#[test]
fn a_large_text_is_read_like_a_small_one() {
    // From 200 kB on, the fields that are not read are skipped before parsing.
    for count in [2, 500] {
        let snapshot = Snapshot::read(&[file(printed(count))]).unwrap();
        let cpu = &snapshot.overview().usage[0];
        assert_eq!(cpu.requested, 250 * count as i64);
        assert_eq!(cpu.allocatable, 3_920 * count as i64);
        assert_eq!(snapshot.fits_like("web-1").unwrap().count, 14 * count);
    }
}

#[test]
fn an_error_has_its_file_line_and_path() {
    for count in [1, 500] {
        let text = printed(count);
        let (before, after) = text.rsplit_once("250m").unwrap();
        let said = refusal(&format!("{before}250x{after}"));
        let path = format!("items.{}.spec.containers.0.resources.requests.cpu", 2 * count - 1);
        for part in ["dump: ", &format!("line {}, column 16", 29 * count + 1), &path, "no suffix \"x\""] {
            assert!(said.contains(part), "{part}: {said}");
        }
    }
}

#[test]
fn what_is_no_cluster_is_refused_in_words() {
    let node = "kind: Node\nmetadata: {name: n}\nstatus: {capacity: {cpu: 1}}\n";
    for (text, parts) in [
        (String::new(), ["no nodes", "kubectl get nodes"]),
        ("kind: Node\nmetadata: {name: n\n".to_owned(), ["line 2", "unclosed"]),
        ("kind: Node\nmetadata: {name: n}\n".to_owned(), ["line 1", "\"status\" is missing"]),
        (format!("{node}spec: {{taints: [{{key: a, effect: Never}}]}}"), ["line 4", "spec.taints.0.effect"]),
        (
            format!("{node}---\nkind: PodDisruptionBudget\nmetadata: {{name: b}}\nspec: {{minAvailable: 120%}}"),
            ["line 7", "minAvailable"],
        ),
    ] {
        let said = refusal(&text);
        assert!(parts.iter().all(|part| said.contains(part)), "{said}");
    }
}

#[test]
fn a_cut_dump_gets_an_answer_or_an_error() {
    let mut read = 0;
    for end in (0..EXAMPLE.len()).step_by(131) {
        let cut = File { name: "cut".to_owned(), bytes: EXAMPLE.as_bytes()[..end].to_vec() };
        match Snapshot::read(&[cut]) {
            Ok(snapshot) => read += usize::from(!snapshot.repack().summary.text.is_empty()),
            Err(refusal) => {
                assert!(["line ", "no nodes"].iter().any(|it| refusal.to_string().contains(it)), "{refusal}")
            }
        }
    }
    assert!(read > 0);
}

#[test]
fn dumps_are_told_from_manifests_and_scenarios() {
    let manifest = "apiVersion: apps/v1\nkind: Deployment\n---\n{apiVersion: v1, kind: List, items: [{kind: Node}]}";
    let pods = "apiVersion: v1\nitems:\n- kind: Pod\n  metadata:\n    resourceVersion: \"7\"";
    let texts = [&printed(1), EXAMPLE, pods, manifest, "version: 1\nnodes: [{count: 2}]"];
    assert_eq!(texts.map(|text| is_dump(text.as_bytes())), [true, true, true, false, false]);
}
