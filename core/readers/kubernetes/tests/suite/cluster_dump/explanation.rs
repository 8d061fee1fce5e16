//! Tests of the explanation of a pending pod and of its remedies. Fixtures are built with
//! `node(name, cores, GiB)` and `pod(name, node, millicores, MiB)`, where an empty node name makes
//! the pod pending.

use super::{
    Edit, REQUIRED, ZONE, cluster, example_cluster, joined_text, node, object, pending_cause, pod,
};
use serde_json::{Value, json};
use switchyard_kubernetes::Explanation;

/// Formats each remedy as `change → node`.
fn remedies(explanation: &Explanation) -> Vec<String> {
    explanation
        .remedies
        .iter()
        .map(|remedy| format!("{} → {}", remedy.change, remedy.node.as_deref().unwrap_or("new")))
        .collect()
}

#[track_caller]
fn assert_explanation(items: &[Value], name: &str, cause: &str, changes: &[&str]) {
    let explanation = cluster(items).explain_pod(name).unwrap();
    assert_eq!(explanation.cause.text.as_str(), cause);
    assert!(!explanation.schedulable);
    assert_eq!(remedies(&explanation), changes);
}

#[test]
fn explanation_names_the_zone_that_the_spread_requires() {
    let explanation = example_cluster().explain_pod("checkout-6").unwrap();
    assert_eq!(
        explanation.cause.text,
        "It fits on 3 nodes, but all are in zone a, and the next replica has to go to zone c."
    );
    assert_eq!(
        joined_text(&explanation.about),
        "Pending for at least 14 min. checkout has 5 of 6 replicas on nodes."
    );

    // Each row is a scheduler filter, with the number of nodes left after it. One node is cordoned,
    // two have a taint, six lack CPU, and none of the other three lacks memory.
    assert_eq!(explanation.rows.iter().map(|row| row.left).collect::<Vec<_>>(), [11, 9, 3, 3, 0]);
    // A bar of the chart stands for nodes that fail alike: `passed` counts the filters that they
    // pass, and `found` is the taint or free amount for which they are rejected.
    let zone_c_bars: Vec<_> = explanation.zones[2]
        .bars
        .iter()
        .map(|bar| (bar.passed, bar.found.as_str(), bar.replicas))
        .collect();
    assert_eq!(zone_c_bars, [(2, "1.6", 0), (2, "1.4", 1), (1, "gpu", 0), (0, "", 0)]);

    let expected = [
        "Ask for 1.6 cpu instead of 2 cpu → c1",
        "Uncordon c4 → c4",
        "Tolerate the taint gpu → c3",
        "Raise the maxSkew of its zone spread to 2 → a1",
        "Raise its priority above 0, to preempt report-1 → c1",
        "Add a node like c1 (general, c) → new",
    ];
    assert_eq!(remedies(&explanation), expected);
}

#[test]
fn a_pod_larger_than_every_node_needs_a_larger_one() {
    assert_explanation(
        &[node("n1", 4, 8), node("n2", 2, 8), pod("big-1", "", 6_000, 1_024)],
        "big-1",
        "It asks for 6 cpu, but the largest node that it may use has 4 allocatable.",
        &["Ask for 4 cpu instead of 6 cpu → n1", "Add a node like n2, but larger → new"],
    );
}

#[test]
fn free_cpu_and_memory_on_different_nodes_do_not_fit_a_pod() {
    let full = [pod("a-1", "n1", 3_500, 1_024), pod("b-1", "n2", 500, 7_168)];
    let snapshot = cluster(
        &[&[node("n1", 4, 8), node("n2", 4, 8), pod("web-1", "", 2_000, 2_048)], &full[..]]
            .concat(),
    );
    let explanation = snapshot.explain_pod("web").unwrap();
    let cause = "It asks for 2Gi memory, but the 1 node that passes the earlier filters has at most 1Gi free (n2).";
    assert_eq!(explanation.cause.text, cause);
    assert_eq!(remedies(&explanation)[0], "Ask for 1Gi memory instead of 2Gi memory → n2");
}

#[test]
fn the_only_node_with_the_label_has_a_taint() {
    let fast = node("n2", 4, 8)
        .label("disk", "ssd")
        .spec("taints", json!([{"key": "db", "effect": "NoSchedule"}]));
    assert_explanation(
        &[
            node("n1", 4, 8),
            fast,
            pod("web-1", "", 100, 64).spec("nodeSelector", json!({"disk": "ssd"})),
        ],
        "web-1",
        "Only 1 node has the labels that it asks for, and it does not tolerate db there. n2 has the taint db:NoSchedule.",
        &["Tolerate the taint db → n2", "Drop the node selector disk=ssd → n1"],
    );
}

#[test]
fn three_replicas_that_avoid_each_other_need_three_nodes() {
    let pods = [("web-1", "n1"), ("web-2", "n2"), ("web-3", "")]
        .map(|(name, node_name)| pod(name, node_name, 100, 64).with_anti_affinity("web"));
    let explanation = cluster(&[&[node("n1", 4, 8), node("n2", 4, 8)], &pods[..]].concat())
        .explain_pod("web")
        .unwrap();
    assert_eq!(
        explanation.cause.text,
        "It fits on 2 nodes, but would share a node with a pod that its anti-affinity avoids. On n1 it collides with web-1."
    );
    let changes = remedies(&explanation);
    assert_eq!(
        changes[0],
        "Drop the required anti-affinity from all replicas, and delete all its pods → n1"
    );
    assert_eq!(changes.last().unwrap(), "Add a node like n1 → new");
}

#[test]
fn a_volume_ties_a_pod_to_its_zone() {
    let terms = json!([{"matchExpressions": [{"key": ZONE, "operator": "In", "values": ["b"]}]}]);
    let items = [
        node("a1", 4, 8).label(ZONE, "a"),
        node("b1", 4, 8).label(ZONE, "b").spec("unschedulable", json!(true)),
        object("PersistentVolume", "disk")
            .spec("nodeAffinity", json!({"required": {"nodeSelectorTerms": terms}})),
        object("PersistentVolumeClaim", "data").spec("volumeName", json!("disk")),
        pod("db-0", "", 100, 64)
            .spec("volumes", json!([{"persistentVolumeClaim": {"claimName": "data"}}])),
    ];
    let cause = "Its claim data ties it to 1 node. The volume disk of the claim data needs topology.kubernetes.io/zone=b, \
                 which a1 does not match. b1 is cordoned.";
    assert_explanation(
        &items,
        "db-0",
        cause,
        &["Uncordon b1 → b1", "Add a node like b1 (b) → new"],
    );
}

#[test]
fn a_host_port_is_taken_once_on_a_node() {
    let listening = |name, node_name| {
        pod(name, node_name, 0, 0).spec("containers", json!([{"ports": [{"hostPort": 443}]}]))
    };
    let explanation =
        cluster(&[node("n1", 4, 8), listening("edge-1", "n1"), listening("edge-2", "")])
            .explain_pod("edge-2")
            .unwrap();
    assert_eq!(
        explanation.cause.text,
        "It may go to 1 node, but the host port 443/TCP is taken there. On n1, edge-1 holds the port 443/TCP."
    );
}

#[test]
fn a_host_port_is_taken_once_on_each_address() {
    let listening = |name, node, address| {
        pod(name, node, 0, 0)
            .spec("containers", json!([{"ports": [{"hostPort": 53, "hostIP": address}]}]))
    };
    let runs = |old, new| {
        cluster(&[node("n1", 4, 8), listening("a-1", "n1", old), listening("b-1", "", new)])
            .explain_pod("b-1")
            .unwrap()
            .schedulable
    };
    let address = "10.0.0.1";
    let other_address = "10.0.0.2";
    let wildcard = "0.0.0.0";
    assert_eq!(
        [
            runs(address, other_address),
            runs(address, address),
            runs(address, wildcard),
            runs(wildcard, address)
        ],
        [true, false, false, false]
    );
}

#[test]
fn a_pod_without_a_single_remedy_gets_its_nearest_node() {
    let terms = json!([{"matchExpressions": [{"key": "disk", "operator": "In", "values": ["ssd", "nvme"]}]}]);
    let web = pod("web-1", "", 3_000, 64)
        .with_field(&["spec", "affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms"], terms);
    let tainted = |name| {
        node(name, 2, 8)
            .spec("taints", json!([{"key": "db", "value": "main", "effect": "NoExecute"}]))
    };
    assert_eq!(
        pending_cause(
            &[tainted("n1").spec("unschedulable", json!(true)), tainted("n2"), web],
            "web-1"
        ),
        "Every uncordoned node has a taint that it does not tolerate: db. No single change was found that helps; n2 comes nearest. \
         n2 has the taint db=main:NoExecute. n2 does not match disk in (nvme,ssd). n2 lacks 1 cpu."
    );
}

#[test]
fn a_quota_keeps_a_replica_from_being_created() {
    let items = [
        node("n1", 8, 8),
        pod("web-1", "n1", 1_500, 64),
        object("ReplicaSet", "web").spec("replicas", json!(2)),
        object("ResourceQuota", "team").spec("hard", json!({"cpu": 2})),
    ];
    let cause = "It is not created: the quota team limits requests.cpu to 2, of which 1.5 are used, and it needs 1.5.";
    assert_explanation(&items, "web", cause, &["Raise requests.cpu of the quota team to 3 → n1"]);
}

#[test]
fn a_priority_class_lets_a_pod_preempt_the_lowest() {
    let items = [
        node("n1", 4, 8),
        object("PriorityClass", "high").with_field(&["value"], json!(1_000)),
        pod("api-1", "n1", 2_000, 64).spec("priority", json!(500)),
        pod("batch-1", "n1", 2_000, 64),
        pod("pay-1", "", 2_000, 64).spec("priorityClassName", json!("high")),
    ];
    let cause = "It asks for 2 cpu, but the 1 node that it may use has at most 0 free (n1).";
    assert_explanation(
        &items,
        "pay-1",
        cause,
        &["Wait: the scheduler preempts batch-1 by itself → n1", "Add a node like n1 → new"],
    );
}

#[test]
fn remedies_never_preempt_a_sibling_replica() {
    let items = [node("n1", 2, 8), pod("web-1", "n1", 2_000, 64), pod("web-2", "", 2_000, 64)];
    assert_eq!(
        remedies(&cluster(&items).explain_pod("web-2").unwrap()),
        ["Add a node like n1 → new"]
    );
}

#[test]
fn sidecar_request_is_added_to_later_init_containers() {
    // The larger of 1 + 0.5 and 2 + 0.5.
    let inits = json!([
        {"restartPolicy": "Always", "resources": {"requests": {"cpu": "500m"}}},
        {"resources": {"limits": {"cpu": 2}}},
    ]);
    let explanation =
        cluster(&[node("n1", 2, 8), pod("web-1", "", 1_000, 64).spec("initContainers", inits)])
            .explain_pod("web-1");
    assert_eq!(
        explanation.unwrap().cause.text,
        "It asks for 2.5 cpu, but the largest node that it may use has 2 allocatable."
    );
}

#[test]
fn succeeded_pod_holds_no_resources() {
    let done = pod("job-1", "n1", 3_000, 64).with_field(&["status", "phase"], json!("Succeeded"));
    let explanation = cluster(&[node("n1", 4, 8), done, pod("web-1", "", 3_000, 64)])
        .explain_pod("web-1")
        .unwrap();
    assert!(explanation.schedulable);
    assert_eq!(explanation.node.as_deref(), Some("n1"));
}

#[test]
fn many_nodes_that_fail_alike_are_one_bar() {
    let make_node =
        |n: u64| node(&format!("n{n}"), 1 + n % 2, 8).spec("unschedulable", json!(n < 10));
    let items: Vec<_> = (0..100).map(make_node).chain([pod("web-1", "", 3_000, 64)]).collect();
    let explanation = cluster(&items).explain_pod("web-1").unwrap();
    let bars: Vec<_> = explanation.zones[0]
        .bars
        .iter()
        .map(|bar| (bar.nodes.len(), bar.passed, bar.found.as_str()))
        .collect();
    assert_eq!(bars, [(90, 1, "≤2"), (10, 0, "")]);
    assert_eq!(explanation.rows.iter().map(|row| row.left).collect::<Vec<_>>(), [90, 0]);
}

#[test]
fn pod_name_must_match_exactly_one_pod() {
    let pod_in = |namespace| {
        pod("web-1", "", 100, 64).with_field(&["metadata", "namespace"], json!(namespace))
    };
    let snapshot = cluster(&[node("n1", 4, 8), pod_in("red"), pod_in("blue")]);
    assert_eq!(snapshot.explain_pod("blue/web-1").unwrap().pod, "blue/web-1");
    assert_eq!(
        snapshot.explain_pod("web-1").unwrap_err().to_string(),
        "\"web-1\" is ambiguous: red/web-1, blue/web-1"
    );
    assert!(
        snapshot
            .explain_pod("mail")
            .unwrap_err()
            .to_string()
            .starts_with("there is no pod or workload \"mail\"")
    );
}
