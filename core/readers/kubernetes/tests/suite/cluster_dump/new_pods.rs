//! Tests of the pods that queries make up: what admission does to them, and how they are counted.

use super::sharing::anonymize;
use super::{Edit, REQUIRED, ZONE, cluster, file, list_file, node, object, pod, workload};
use serde_json::{Value, json};
use switchyard_kubernetes::{Change, Phrase, SetbackKind, Snapshot};

const LIMIT_RANGER: &str = "kubernetes.io/limit-ranger";

fn limit_range(item: Value) -> Value {
    object("LimitRange", "usual").spec("limits", Value::Array(vec![item]))
}

#[test]
fn a_smaller_request_is_suggested_only_if_admission_accepts_it() {
    let suggests_less = |item| {
        let pods = [pod("big-1", "n1", 1_700, 64), pod("web-1", "", 1_000, 64)];
        let snapshot = cluster(&[pods, [node("n1", 2, 8), limit_range(item)]].concat());
        let remedies = snapshot.explain_pod("web-1").unwrap().remedies;
        remedies.iter().any(|remedy| remedy.change.phrase == Phrase::RequestLess)
    };
    let ratio = |max: u32| json!({"default": {"cpu": 1}, "maxLimitRequestRatio": {"cpu": max}});
    for (item, expected) in [
        (json!({"min": {"cpu": "300m"}}), true),
        (json!({"min": {"cpu": "301m"}}), false),
        (json!({"type": "Pod", "min": {"cpu": "500m"}}), false),
        (json!({"default": {"cpu": "300m"}}), true),
        (json!({"default": {"cpu": "299m"}}), false),
        (ratio(4), true),
        (ratio(3), false),
    ] {
        assert_eq!(suggests_less(item.clone()), expected, "{item}");
    }
}

#[test]
fn a_replacement_gets_the_present_defaults() {
    let drained = |defaults| {
        let running = pod("web-1", "n1", 100, 64)
            .in_web_deployment()
            .with_field(&["metadata", "annotations", LIMIT_RANGER], json!("set"));
        let deployment =
            workload("Deployment", &running.clone().spec("containers", json!([{}])), 1);
        let range = limit_range(json!({"defaultRequest": defaults}));
        let snapshot = cluster(&[node("n1", 2, 8), node("n2", 1, 8), running, deployment, range]);
        let requests = snapshot.capacity_for_existing("web").unwrap().requests.join(", ");
        let result = snapshot.what_if(&Change::Drain("n1".into())).unwrap();
        (requests, result.setbacks.first().map(|setback| setback.kind))
    };
    assert_eq!(
        drained(json!({"cpu": "1500m"})),
        ("1.5 cpu, 64Mi memory".into(), Some(SetbackKind::Pending))
    );
    // An amount without a default may come from a webhook, so it stays.
    assert_eq!(drained(json!({"memory": "1Gi"})), ("100m cpu, 1Gi memory".into(), None));
}

#[test]
fn a_quota_on_the_default_priority_class_covers_pods_that_name_none() {
    let class = |name, value: i32| {
        object("PriorityClass", name)
            .with_field(&["value"], json!(value))
            .with_field(&["globalDefault"], json!(true))
    };
    let scope = json!({"scopeName": "PriorityClass", "operator": "In", "values": ["normal"]});
    let quota = object("ResourceQuota", "team")
        .spec("hard", json!({"pods": 2}))
        .spec("scopeSelector", json!({"matchExpressions": [scope]}));
    let web = workload("Deployment", &pod("web", "", 1_000, 64), 0);
    let items = [node("n1", 8, 8), web, class("normal", 10), class("high", 20), quota];
    assert_eq!(cluster(&items).capacity_for_existing("web").unwrap().count, 2);
}

#[test]
fn a_pod_that_moves_twice_is_counted_once() {
    let items = [node("n1", 4, 8), node("n2", 4, 8), pod("web-1", "n1", 100, 64)];
    let result = cluster(&items).what_if(&Change::Upgrade("n1,n2".into())).unwrap();
    assert_eq!(result.moves.len(), 2);
    assert_eq!(result.summary[0].text, "1 pod moves.");
}

#[test]
fn a_daemon_set_has_one_pod_on_each_node() {
    let agent = pod("agent-1", "n1", 1_000, 64).owned_by("DaemonSet", "agent");
    let manifest = file(workload("DaemonSet", &agent, 1));
    let snapshot = cluster(&[node("n1", 4, 8), node("n2", 4, 8), agent]);
    for name in ["agent", "agent-1"] {
        assert_eq!(snapshot.capacity_for_existing(name).unwrap().count, 0);
    }
    assert_eq!(
        snapshot.capacity_for_manifest(&manifest).unwrap().summary.text,
        "2 more fit, on 2 nodes."
    );
}

#[test]
fn a_request_from_a_webhook_outlasts_the_defaults() {
    for (annotations, expected) in [
        (json!({}), "1.5 cpu"),
        (json!({LIMIT_RANGER: "set", "vpaUpdates": "updated"}), "1.5 cpu"),
        (json!({LIMIT_RANGER: "set"}), "100m cpu"),
    ] {
        let running = pod("web-1", "n1", 1_500, 64)
            .in_web_deployment()
            .with_field(&["metadata", "annotations"], annotations);
        let deployment =
            workload("Deployment", &running.clone().spec("containers", json!([{}])), 1);
        let range = limit_range(json!({"defaultRequest": {"cpu": "100m"}}));
        let original = list_file(&[node("n1", 4, 8), running, deployment, range]);
        for (dump, name) in [(anonymize(&original), "deployment-1"), (original, "web")] {
            let report = Snapshot::read(&[dump]).unwrap().capacity_for_existing(name).unwrap();
            assert_eq!(report.requests[0], expected, "{name}");
        }
    }
}

#[test]
fn a_pod_with_only_a_limit_is_not_best_effort() {
    let resources = json!({"requests": {"cpu": 0}, "limits": {"cpu": 1}});
    let template = pod("web", "", 0, 0).spec("containers", json!([{"resources": resources}]));
    let quota = object("ResourceQuota", "team")
        .spec("hard", json!({"pods": 1}))
        .spec("scopes", json!(["BestEffort"]));
    let snapshot = cluster(&[node("n1", 4, 8), workload("Deployment", &template, 0), quota]);
    assert_eq!(snapshot.capacity_for_existing("web").unwrap().count, 110);
}

#[test]
fn a_daemon_set_follows_its_anti_affinity_and_ignores_cordons() {
    let agent = pod("agent", "", 100, 64);
    let term = json!([{"topologyKey": ZONE, "labelSelector": {"matchLabels": {"app": "agent"}}}]);
    let one_per_zone =
        agent.clone().with_field(&["spec", "affinity", "podAntiAffinity", REQUIRED], term);
    let snapshot = cluster(&[
        node("n1", 4, 8).label(ZONE, "a"),
        node("n2", 4, 8).label(ZONE, "a"),
        node("n3", 4, 8).label(ZONE, "b"),
        node("n4", 4, 8).label(ZONE, "b").spec("unschedulable", json!(true)),
    ]);
    for (template, expected) in [(agent, 4), (one_per_zone, 2)] {
        let manifest = file(workload("DaemonSet", &template, 1));
        assert_eq!(snapshot.capacity_for_manifest(&manifest).unwrap().count, expected);
    }
}
