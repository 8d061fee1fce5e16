//! Tests of statuses in a dump of a Kubernetes cluster: failures that the cluster reports,
//! nominated nodes, and resizes.

use super::sharing::{anonymize, query_results};
use super::{Edit, budget, cluster, list_file, node, pending_cause, pod, workload};
use serde_json::{Value, json};
use switchyard_kubernetes::{Change, Detail, WhatIf};

fn with_condition(object: Value, kind: &str, status: &str) -> Value {
    object.with_field(
        &["status", "conditions"],
        json!([{"type": kind, "status": status, "message": "no way"}]),
    )
}

/// Simulates draining `n1` of two nodes. The result's `setbacks` are the pods that end up blocked,
/// pending or lost.
fn drain_first_node(extra: &[Value]) -> WhatIf {
    let items = [&[node("n1", 4, 8), node("n2", 4, 8)], extra].concat();
    cluster(&items).what_if(&Change::Drain("n1".into())).unwrap()
}

#[test]
fn reported_failure_is_trusted_when_the_files_show_no_obstacle() {
    let running = pod("web-1", "n1", 100, 64).in_web_deployment();
    let rejected =
        with_condition(pod("web-2", "", 100, 64).in_web_deployment(), "PodScheduled", "False");
    for failing_object in
        [rejected, with_condition(workload("Deployment", &running, 2), "ReplicaFailure", "True")]
    {
        let items = [node("n1", 4, 8), running.clone(), failing_object];
        let snapshot = cluster(&items);
        let expected_text = "The cluster says \"no way\". These files do not show why.";
        let explanation = snapshot.explain_pod(&snapshot.overview().pending[0].pod).unwrap();
        assert!(!explanation.schedulable);
        assert_eq!(explanation.cause.text.as_str(), expected_text);
        assert_eq!(
            explanation.cause.details().collect::<Vec<_>>(),
            [(Detail::ClusterSays, &["no way".to_owned()][..])]
        );
        assert_eq!(snapshot.capacity_for_existing("web").unwrap().count, 0);
        assert_eq!(drain_first_node(&items[1..]).setbacks[0].cause.text, expected_text);
        assert_eq!(
            query_results(&anonymize(&list_file(&items))),
            query_results(&list_file(&items))
        );
    }
}

#[test]
fn a_budget_that_expects_no_pods_or_reports_no_slack_blocks() {
    let (web, budget_of_one) =
        (|| pod("web-1", "n1", 100, 64), || budget("web", "maxUnavailable", json!(1)));
    for (replica, rule, expected_text) in [
        (
            web(),
            budget("web", "minAvailable", Value::Null),
            "has neither minAvailable nor maxUnavailable",
        ),
        (web().owned_by("Job", "web"), budget_of_one(), "default/job/web has none"),
        (
            web().with_field(&["metadata", "ownerReferences"], json!([])),
            budget_of_one(),
            "default/web-1 has none",
        ),
        (
            web(),
            budget_of_one().with_field(&["status", "disruptionsAllowed"], json!(0)),
            "says \"PodDisruptionBudget web: disruptionsAllowed=0",
        ),
    ] {
        let result = drain_first_node(&[replica, rule]);
        assert!(result.moves.is_empty(), "{result:?}");
        assert!(result.setbacks[0].cause.text.contains(expected_text), "{result:?}");
    }

    assert_eq!(
        drain_first_node(&[web().owned_by("Job", "web"), budget("web", "minAvailable", json!(0))])
            .setbacks,
        []
    );
}

#[test]
fn an_ordered_stateful_set_creates_no_pod_behind_an_unready_one() {
    let replica = |name, node_name| pod(name, node_name, 100, 64).owned_by("StatefulSet", "db");
    let pods = [with_condition(replica("db-0", "n2"), "Ready", "False"), replica("db-1", "n1")];
    assert!(
        drain_first_node(&pods).setbacks[0]
            .cause
            .text
            .starts_with("It is not created before db-0 is ready")
    );
    let parallel =
        workload("StatefulSet", &pods[1], 2).spec("podManagementPolicy", json!("Parallel"));
    assert_eq!(drain_first_node(&[&pods[..], &[parallel]].concat()).setbacks, []);
    let ready: Vec<u64> = drain_first_node(&[replica("db-0", "n1"), replica("db-1", "n1")])
        .moves
        .iter()
        .map(|pod_move| pod_move.ready)
        .collect();
    assert_eq!(ready, [40, 50]);
}

#[test]
fn nominated_pod_reserves_capacity_and_waits_for_its_victim() {
    let items = [
        node("n1", 4, 8),
        pod("old-1", "n1", 2_000, 64)
            .with_field(&["metadata", "deletionTimestamp"], json!("2026-01-01T00:00:00Z")),
        pod("web-1", "", 1_000, 64),
        pod("pay-1", "", 4_000, 64)
            .spec("priority", json!(9))
            .with_field(&["status", "nominatedNodeName"], json!("n1")),
    ];

    assert!(
        pending_cause(&items, "web-1")
            .ends_with("at most 0 free (n1). Room is reserved for nominated pods: pay-1.")
    );
    assert_eq!(
        pending_cause(&items, "pay-1"),
        "It is nominated for n1, and waits there for old-1 to stop."
    );

    let remedies = |items: &[Value]| cluster(items).explain_pod("pay-1").unwrap().remedies;
    let [wait] = &remedies(&items)[..] else {
        panic!("the preemption under way is the only remedy")
    };
    assert_eq!(&*wait.change.text, "Wait: the scheduler preempts old-1 by itself");
    assert_eq!(wait.node.as_deref(), Some("n1"));
    assert_eq!(
        remedies(&[&items[..], &[pod("db-1", "n1", 1_000, 64)]].concat()),
        [],
        "waiting does not suffice"
    );
    assert_eq!(cluster(&items).capacity_for_existing("web").unwrap().count, 0);
}

#[test]
fn a_resized_pod_holds_the_larger_amount_unless_that_is_infeasible() {
    let held = |requested: u64, allocated: u64, reason: &str| {
        let main = |cores| json!([{"name": "main", "resources": {"requests": {"cpu": cores}}}]);
        let status = json!({"containerStatuses": main(allocated), "conditions": [{"type": "PodResizePending", "reason": reason}]});
        let resized = pod("db-1", "n1", 0, 0)
            .spec("containers", main(requested))
            .with_field(&["status"], status);
        cluster(&[node("n1", 4, 8), resized]).overview().usage[0].requested
    };
    assert_eq!(
        [held(1, 3, ""), held(3, 1, "Deferred"), held(9, 1, "Infeasible")],
        [3_000, 3_000, 1_000]
    );
}
