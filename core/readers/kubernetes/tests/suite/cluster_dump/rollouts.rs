//! Tests of remedies (suggested changes that let a pending pod run) that change a pod template,
//! including the rollouts that they cause.

use super::{Edit, cluster, node, pod, workload};
use serde_json::{Value, json};

/// Returns the first remedy for `web`, formatted as `change: effect`.
fn first_remedy(items: &[Value]) -> String {
    let remedy = cluster(items).explain_pod("web").unwrap().remedies.remove(0);
    format!("{}: {}", remedy.change, remedy.effect)
}

#[test]
fn old_replicas_keep_their_anti_affinity_until_deleted() {
    let pods = [("web-0", "n1"), ("web-1", "n2"), ("web-2", "")]
        .map(|(name, node_name)| pod(name, node_name, 100, 64).with_anti_affinity("web"));
    let remedy_for = |pods: [Value; 3], extra: &[Value]| {
        first_remedy(&[&[node("n1", 4, 8), node("n2", 4, 8)], &pods[..], extra].concat())
    };
    let expected = |extra_step| {
        format!(
            "Drop the required anti-affinity from all replicas{extra_step}: pods that were kept apart may fail together; replaces all 3 replicas"
        )
    };
    // With `maxUnavailable` 1, only the pending old pod would be deleted.
    assert_eq!(
        remedy_for(pods.clone().map(Edit::in_web_deployment), &[]),
        expected(", and roll out with maxUnavailable 2")
    );
    let recreated =
        workload("Deployment", &pods[2], 3).spec("strategy", json!({"type": "Recreate"}));
    assert_eq!(remedy_for(pods.clone().map(Edit::in_web_deployment), &[recreated]), expected(""));
    assert_eq!(
        remedy_for(pods.map(|replica| replica.owned_by("StatefulSet", "web")), &[]),
        expected(", and delete all its pods")
    );
}

#[test]
fn rollout_needs_capacity_for_its_surge_and_all_replicas() {
    let replica = |name, node_name| pod(name, node_name, 3_000, 64).in_web_deployment();
    let tainted =
        node("n2", 4, 8).spec("taints", json!([{"key": "batch", "effect": "NoSchedule"}]));
    let mut items = vec![node("n1", 3, 8), tainted, replica("web-1", "n1"), replica("web-2", "")];
    assert!(
        first_remedy(&items)
            .starts_with("Tolerate the taint batch, and roll out with maxUnavailable 1:")
    );
    items.push(replica("web-3", ""));
    assert!(first_remedy(&items).starts_with(
        "Tolerate the taint batch; only 2 of 3 replicas then run, and the rollout stalls:"
    ));
}

#[test]
fn smaller_request_remedy_excludes_overhead_and_lists_containers() {
    let container = |name, cpu| json!({"name": name, "resources": {"requests": {"cpu": cpu}}});
    let web = pod("web-1", "", 0, 0)
        .spec("containers", json!([container("main", "1817m"), container("proxy", "183m")]));
    assert_eq!(
        first_remedy(&[node("n1", 2, 8), web.spec("overhead", json!({"cpu": "250m"}))]),
        "Ask for 1.75 cpu instead of 2 cpu: touches no other pod; its containers ask for main 1817m cpu, proxy 183m cpu; \
         the overhead of 250m cpu comes on top"
    );
}
