//! Pods that are yet to be created: what admission adds to them, and what it refuses.

use super::{Edit, cause, cluster, file, node, object, pod, said, workload};
use serde_json::{Value, json};
use switchyard_cluster::{Change, Fits};

/// How many more of a pod fit on a node of 4 cpu.
fn fits(more: &[Value], new: &Value) -> Fits {
    cluster(&[&[node("n1", 4, 8)], more].concat()).fits(&file(new)).unwrap()
}

fn quota(hard: Value) -> Value {
    object("ResourceQuota", "team").spec("hard", hard)
}

fn range(limit: Value) -> Value {
    object("LimitRange", "usual").spec("limits", json!([limit]))
}

#[test]
fn a_new_pod_counts_with_what_admission_gives_it() {
    let web = || pod("web", "", 250, 64);
    let whole = web().spec("containers", json!([{}])).spec("resources", json!({"limits": {"cpu": 2}}));
    let sandbox = object("RuntimeClass", "sandbox").at(&["overhead", "podFixed", "cpu"], json!("250m"));
    let huge = web().spec("containers", json!([{"resources": {"limits": {"hugepages-2Mi": "2Mi"}}}]));
    let pages = node("n1", 4, 8).at(&["status", "allocatable", "hugepages-2Mi"], json!("80Mi"));
    let scoped = |scope| quota(json!({"pods": 1})).spec("scopes", json!([scope]));
    for (more, new, count) in [
        (vec![], whole, 2),
        (vec![], web().spec("resources", json!({"limits": {"cpu": 2}})), 16),
        (vec![sandbox], web().spec("runtimeClassName", json!("sandbox")), 8),
        (vec![pages, quota(json!({"hugepages-2Mi": "2Mi"}))], huge, 1),
        (vec![scoped("BestEffort")], web(), 16),
        (vec![scoped("NotTerminating")], web(), 1),
        (vec![node("n2", 1, 8).spec("unschedulable", json!(true))], web().spec("nodeName", json!("n2")), 4),
    ] {
        let fits = fits(&more, &new);
        assert_eq!(fits.count, count, "{new}");
        assert!(!fits.summary.is_unchecked(), "{new}");
    }
}

#[test]
fn a_refused_pod_does_not_fit() {
    let web = || pod("web", "", 250, 64);
    for (rule, new, words) in [
        (
            quota(json!({"cpu": 9})),
            web().spec("initContainers", json!([{"name": "prepare"}])),
            "The container prepare does not.",
        ),
        (range(json!({"min": {"cpu": 1}})), web(), "to request at least 1 cpu"),
        (range(json!({"type": "Pod", "max": {"cpu": 1}})), web(), "requires Pod to have a limit of at most 1 cpu"),
        (range(json!({"default": {"cpu": "100m"}})), web(), "asks for 250m cpu, and its limit is 100m"),
        (range(json!({"default": {"cpu": 1}, "maxLimitRequestRatio": {"cpu": 2}})), web(), "too far above"),
        (
            object("PriorityClass", "high"),
            web().spec("priorityClassName", json!("hihg")),
            "PriorityClass hihg does not",
        ),
        (object("RuntimeClass", "kata"), web().spec("runtimeClassName", json!("other")), "RuntimeClass other does not"),
    ] {
        let fits = fits(&[rule], &new);
        let limit = fits.limit.unwrap().text;
        assert!(fits.count == 0, "{limit}");
        assert!(limit.starts_with("It is not created"), "{limit}");
        assert!(limit.contains(words), "{limit}");
    }
}

#[test]
fn what_was_not_looked_at_is_named() {
    for (field, value, words) in [
        ("runtimeClassName", json!("sandbox"), "RuntimeClass sandbox"),
        ("priorityClassName", json!("high"), "PriorityClass high"),
        ("schedulerName", json!("volcano"), "schedulerName volcano"),
        ("resourceClaims", json!([{"name": "gpu"}]), "resourceClaims"),
    ] {
        let new = pod("web-1", "", 1_000, 64).spec(field, value);
        let expected = format!("Not checked: {words}. Apart from that: ");
        assert_eq!(fits(&[], &new).summary.text, format!("{expected}4 more fit, on 1 node."));
        let items = [node("n1", 4, 8), node("n2", 4, 8), new.spec("nodeName", json!("n1"))];
        let drained = cluster(&items).what_if(&Change::Drain("n1".into())).unwrap();
        assert!(drained.summary[1].text.starts_with(&format!("{expected}The last step")), "{:?}", drained.summary);
    }
}

#[test]
fn a_replacement_is_admitted_anew_and_may_be_of_a_newer_template() {
    let own = pod("db-0", "n1", 1_000, 64).owned_by("StatefulSet", "db");
    let drained = |more: Value| {
        let items = [node("n1", 4, 8), node("n2", 2, 8), own.clone(), more];
        cluster(&items).what_if(&Change::Drain("n1".into())).unwrap()
    };
    let larger = workload("StatefulSet", &pod("db", "", 3_000, 64), 1);
    assert!(drained(larger.clone()).setbacks[0].cause.text.starts_with("It asks for 3 cpu"));
    assert_eq!(drained(larger.spec("updateStrategy", json!({"rollingUpdate": {"partition": 1}}))).setbacks, []);
    assert!(drained(range(json!({"min": {"cpu": 2}}))).setbacks[0].cause.text.contains("LimitRange usual"));
    let pinned = drained(workload("StatefulSet", &own, 1).at(&["spec", "template", "spec", "nodeName"], json!("n1")));
    assert!(said(&pinned.summary).ends_with("The drained nodes are not empty: default/db-0 came back."));
}

#[test]
fn a_rollout_that_a_quota_refuses_is_pending() {
    let failure = json!([{"type": "ReplicaFailure", "status": "True", "message": "exceeded quota"}]);
    let web = workload("Deployment", &pod("web", "", 8_000, 64), 1);
    let web = web.at(&["status"], json!({"replicas": 1, "conditions": failure}));
    let items = [node("n1", 16, 8), pod("web-1", "n1", 1_000, 64).deployed(), web, quota(json!({"cpu": 4}))];
    assert_eq!(cluster(&items).overview().pending[0].pod, "default/deployment/web");
    assert!(cause(&items, "web").ends_with("of which 1 is used, and it needs 8."));
}
