//! Remedies that change a template, through the rollouts that they cause.

use super::{Edit, cluster, node, pod, workload};
use serde_json::{Value, json};

/// The first remedy for `web`, as `change: effect`.
fn first(items: &[Value]) -> String {
    let remedy = cluster(items).why("web").unwrap().remedies.remove(0);
    format!("{}: {}", remedy.change, remedy.effect)
}

#[test]
fn old_replicas_keep_their_anti_affinity_until_they_may_go() {
    let pods =
        [("web-0", "n1"), ("web-1", "n2"), ("web-2", "")].map(|(name, on)| pod(name, on, 100, 64).avoiding("web"));
    let with =
        |pods: [Value; 3], more: &[Value]| first(&[&[node("n1", 4, 8), node("n2", 4, 8)], &pods[..], more].concat());
    let said = |how| {
        format!(
            "Drop the required anti-affinity from all replicas{how}: pods that were kept apart may fail together; replaces all 3 replicas"
        )
    };
    // With 1, only the old pod that is pending goes.
    assert_eq!(with(pods.clone().map(Edit::deployed), &[]), said(", and roll out with maxUnavailable 2"));
    let recreated = workload("Deployment", &pods[2], 3).spec("strategy", json!({"type": "Recreate"}));
    assert_eq!(with(pods.clone().map(Edit::deployed), &[recreated]), said(""));
    assert_eq!(with(pods.map(|it| it.owned_by("StatefulSet", "web")), &[]), said(", and delete all its pods"));
}

#[test]
fn a_rollout_needs_room_for_its_surge_and_for_all_replicas() {
    let replica = |name, on| pod(name, on, 3_000, 64).deployed();
    let tainted = node("n2", 4, 8).spec("taints", json!([{"key": "batch", "effect": "NoSchedule"}]));
    let mut items = vec![node("n1", 3, 8), tainted, replica("web-1", "n1"), replica("web-2", "")];
    assert!(first(&items).starts_with("Tolerate the taint batch, and roll out with maxUnavailable 1:"));
    items.push(replica("web-3", ""));
    assert!(
        first(&items).starts_with("Tolerate the taint batch; only 2 of 3 replicas then run, and the rollout stalls:")
    );
}

#[test]
fn a_smaller_request_is_told_without_the_overhead_and_with_its_containers() {
    let container = |name, cpu| json!({"name": name, "resources": {"requests": {"cpu": cpu}}});
    let web =
        pod("web-1", "", 0, 0).spec("containers", json!([container("main", "1817m"), container("proxy", "183m")]));
    assert_eq!(
        first(&[node("n1", 2, 8), web.spec("overhead", json!({"cpu": "250m"}))]),
        "Ask for 1.75 cpu instead of 2 cpu: touches no other pod; its containers ask for main 1817m cpu, proxy 183m cpu; \
         the overhead of 250m cpu comes on top"
    );
}
