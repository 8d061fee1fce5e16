//! Pods that are yet to be created: what Kubernetes admission adds to them, and what it refuses.

use super::{Edit, cluster, file, joined_text, node, object, pending_cause, pod, workload};
use serde_json::{Value, json};
use switchyard_kubernetes::{CapacityReport, Change};

/// Counts how many replicas of `new_pod` fit on a node with 4 CPUs, given the `extra` objects.
fn fits(extra: &[Value], new_pod: &Value) -> CapacityReport {
    cluster(&[&[node("n1", 4, 8)], extra].concat()).capacity_for_manifest(&file(new_pod)).unwrap()
}

fn quota(hard: Value) -> Value {
    object("ResourceQuota", "team").spec("hard", hard)
}

fn limit_range(limit: Value) -> Value {
    object("LimitRange", "usual").spec("limits", json!([limit]))
}

#[test]
fn fits_accounts_for_what_admission_adds_to_a_new_pod() {
    // A pod without a node that requests 250 millicores and 64 MiB.
    let web = || pod("web", "", 250, 64);
    let pod_level_limits =
        web().spec("containers", json!([{}])).spec("resources", json!({"limits": {"cpu": 2}}));
    let sandbox = object("RuntimeClass", "sandbox")
        .with_field(&["overhead", "podFixed", "cpu"], json!("250m"));
    let huge =
        web().spec("containers", json!([{"resources": {"limits": {"hugepages-2Mi": "2Mi"}}}]));
    let pages =
        node("n1", 4, 8).with_field(&["status", "allocatable", "hugepages-2Mi"], json!("80Mi"));
    let scoped = |scope| quota(json!({"pods": 1})).spec("scopes", json!([scope]));

    for (extra, new_pod, count) in [
        (vec![], pod_level_limits, 2),
        (vec![], web().spec("resources", json!({"limits": {"cpu": 2}})), 16),
        (vec![sandbox], web().spec("runtimeClassName", json!("sandbox")), 8),
        (vec![pages, quota(json!({"hugepages-2Mi": "2Mi"}))], huge, 1),
        (vec![scoped("BestEffort")], web(), 16),
        (vec![scoped("NotTerminating")], web(), 1),
        (
            vec![node("n2", 1, 8).spec("unschedulable", json!(true))],
            web().spec("nodeName", json!("n2")),
            4,
        ),
    ] {
        let fits = fits(&extra, &new_pod);
        assert_eq!(fits.count, count, "{new_pod}");
        // The summary has no caveat about fields that the analysis cannot check.
        assert!(!fits.summary.is_unchecked(), "{new_pod}");
    }
}

#[test]
fn a_refused_pod_does_not_fit() {
    let web = || pod("web", "", 250, 64);
    for (rule, new_pod, expected_text) in [
        (
            quota(json!({"cpu": 9})),
            web().spec("initContainers", json!([{"name": "prepare"}])),
            "The container prepare does not.",
        ),
        (limit_range(json!({"min": {"cpu": 1}})), web(), "to request at least 1 cpu"),
        (
            limit_range(json!({"type": "Pod", "max": {"cpu": 1}})),
            web(),
            "requires Pod to have a limit of at most 1 cpu",
        ),
        (
            limit_range(json!({"default": {"cpu": "100m"}})),
            web(),
            "asks for 250m cpu, and its limit is 100m",
        ),
        (
            limit_range(json!({"default": {"cpu": 1}, "maxLimitRequestRatio": {"cpu": 2}})),
            web(),
            "too far above",
        ),
        (
            object("PriorityClass", "high"),
            web().spec("priorityClassName", json!("hihg")),
            "PriorityClass hihg does not",
        ),
        (
            object("RuntimeClass", "kata"),
            web().spec("runtimeClassName", json!("other")),
            "RuntimeClass other does not",
        ),
    ] {
        let fits = fits(&[rule], &new_pod);
        // `limit` explains why the next replica does not fit.
        let limit = fits.limit.unwrap().text;
        assert!(fits.count == 0, "{limit}");
        assert!(limit.starts_with("It is not created"), "{limit}");
        assert!(limit.contains(expected_text), "{limit}");
    }
}

#[test]
fn unchecked_fields_are_listed_in_the_summary() {
    for (field, value, expected_text) in [
        ("runtimeClassName", json!("sandbox"), "RuntimeClass sandbox"),
        ("priorityClassName", json!("high"), "PriorityClass high"),
        ("schedulerName", json!("volcano"), "schedulerName volcano"),
        ("resourceClaims", json!([{"name": "gpu"}]), "resourceClaims"),
    ] {
        let new_pod = pod("web-1", "", 1_000, 64).spec(field, value);
        let expected = format!("Not checked: {expected_text}. Apart from that: ");
        assert_eq!(fits(&[], &new_pod).summary.text, format!("{expected}4 more fit, on 1 node."));
        let items = [node("n1", 4, 8), node("n2", 4, 8), new_pod.spec("nodeName", json!("n1"))];
        let drained = cluster(&items).what_if(&Change::Drain("n1".into())).unwrap();
        assert!(
            drained.summary[1].text.starts_with(&format!("{expected}The last step")),
            "{:?}",
            drained.summary
        );
    }
}

#[test]
fn replacement_pod_is_readmitted_and_may_use_a_newer_template() {
    let db_pod = pod("db-0", "n1", 1_000, 64).owned_by("StatefulSet", "db");
    let drained = |extra: Value| {
        let items = [node("n1", 4, 8), node("n2", 2, 8), db_pod.clone(), extra];
        cluster(&items).what_if(&Change::Drain("n1".into())).unwrap()
    };
    let larger = workload("StatefulSet", &pod("db", "", 3_000, 64), 1);
    // Setbacks are the pods that the drain leaves blocked, pending or lost.
    assert!(drained(larger.clone()).setbacks[0].cause.text.starts_with("It asks for 3 cpu"));
    assert_eq!(
        drained(larger.spec("updateStrategy", json!({"rollingUpdate": {"partition": 1}}))).setbacks,
        []
    );
    assert!(
        drained(limit_range(json!({"min": {"cpu": 2}}))).setbacks[0]
            .cause
            .text
            .contains("LimitRange usual")
    );
    let pinned = drained(
        workload("StatefulSet", &db_pod, 1)
            .with_field(&["spec", "template", "spec", "nodeName"], json!("n1")),
    );
    assert!(
        joined_text(&pinned.summary)
            .ends_with("The drained nodes are not empty: default/db-0 came back.")
    );
}

#[test]
fn a_rollout_that_a_quota_refuses_is_pending() {
    let failure =
        json!([{"type": "ReplicaFailure", "status": "True", "message": "exceeded quota"}]);
    let web = workload("Deployment", &pod("web", "", 8_000, 64), 1);
    let web = web.with_field(&["status"], json!({"replicas": 1, "conditions": failure}));
    let items = [
        node("n1", 16, 8),
        pod("web-1", "n1", 1_000, 64).in_web_deployment(),
        web,
        quota(json!({"cpu": 4})),
    ];
    assert_eq!(cluster(&items).overview().pending[0].pod, "default/deployment/web");
    assert!(pending_cause(&items, "web").ends_with("of which 1 is used, and it needs 8."));
}
