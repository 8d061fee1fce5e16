//! Tests of how persistent volume claims, volumes and storage classes restrict the scheduling of
//! Kubernetes pods.

use super::sharing::{anonymize, query_results};
use super::{Edit, HOSTNAME, ZONE, cluster, list_file, node, object, pending_cause, pod, workload};
use serde_json::{Value, json};
use switchyard_kubernetes::Change;

/// Returns two nodes of 4 cores and 8 GiB: `a1` in zone `a` has free capacity, and `b1` in zone `b`
/// is cordoned.
fn nodes_in_two_zones() -> [Value; 2] {
    [
        node("a1", 4, 8).label(ZONE, "a"),
        node("b1", 4, 8).label(ZONE, "b").spec("unschedulable", json!(true)),
    ]
}

fn with_claim(pod: Value, claim: &str) -> Value {
    pod.spec("volumes", json!([{"persistentVolumeClaim": {"claimName": claim}}]))
}

fn claim(name: &str, volume: &str) -> Value {
    object("PersistentVolumeClaim", name).spec("volumeName", json!(volume))
}

fn volume(name: &str, key: &str, value: &str) -> Value {
    let terms = json!([{"matchExpressions": [{"key": key, "operator": "In", "values": [value]}]}]);
    object("PersistentVolume", name)
        .spec("nodeAffinity", json!({"required": {"nodeSelectorTerms": terms}}))
}

fn storage_class(provisioner: &str) -> Value {
    let class = object("StorageClass", "disk").with_field(&["provisioner"], json!(provisioner));
    class.with_field(&["volumeBindingMode"], json!("WaitForFirstConsumer"))
}

fn with_disk_class(object: Value) -> Value {
    object.spec("storageClassName", json!("disk"))
}

fn class_in_zone_b() -> Value {
    storage_class("csi").with_field(
        &["allowedTopologies"],
        json!([{"matchLabelExpressions": [{"key": ZONE, "values": ["b"]}]}]),
    )
}

#[test]
fn a_claim_holds_its_pod_back_or_ties_it_to_nodes() {
    let waiting = || with_disk_class(claim("data", ""));
    let local = || storage_class("kubernetes.io/no-provisioner");
    let large = waiting().spec("resources", json!({"requests": {"storage": "2Gi"}}));
    let small =
        with_disk_class(volume("pv", HOSTNAME, "a1")).spec("capacity", json!({"storage": "1Gi"}));
    let selected = waiting().with_field(
        &["metadata", "annotations", "volume.kubernetes.io/selected-node"],
        json!("b1"),
    );
    let deleted = claim("data", "pv")
        .with_field(&["metadata", "deletionTimestamp"], json!("2026-01-01T00:00:00Z"));

    for (extra, is_schedulable, expected_text) in [
        (vec![claim("date", "pv")], false, "Its claim data does not exist."),
        (vec![deleted], false, "Its claim data is being deleted."),
        (
            vec![claim("data", "pv").with_field(&["status", "phase"], json!("Pending"))],
            false,
            "It names the volume pv,",
        ),
        (
            vec![waiting(), object("StorageClass", "other")],
            false,
            "Its StorageClass disk does not exist.",
        ),
        (vec![waiting(), local()], false, "On a1 the claim data gets no volume of the class disk"),
        (vec![large, local(), small.clone()], false, "gets no volume"),
        (vec![waiting(), local(), small], true, "It fits on 1 node."),
        (vec![waiting(), class_in_zone_b()], false, "Its claim data ties it to 1 node."),
        (
            vec![selected, storage_class("csi")],
            false,
            "is being provisioned for b1. b1 is cordoned.",
        ),
        (
            vec![claim("data", "pv"), object("PersistentVolume", "pv").label(ZONE, "b__c")],
            false,
            "zone in (b,c)",
        ),
        (vec![], true, "Not checked: PersistentVolumeClaim data."),
        (vec![waiting()], true, "Not checked: StorageClass disk."),
        (vec![claim("data", "pv")], true, "Not checked: PersistentVolume pv."),
    ] {
        // The pod has no node, and requests 100 millicores and 64 MiB.
        let items =
            [&nodes_in_two_zones()[..], &extra, &[with_claim(pod("db-0", "", 100, 64), "data")]]
                .concat();
        let explanation = cluster(&items).explain_pod("db-0").unwrap();
        assert!(
            explanation.schedulable == is_schedulable,
            "{expected_text}: {}",
            explanation.cause
        );
        assert!(
            explanation.cause.text.contains(expected_text),
            "{expected_text}: {}",
            explanation.cause
        );
    }
}

#[test]
fn an_ephemeral_volume_is_a_new_claim() {
    let volumes =
        json!([{"name": "tmp", "ephemeral": {"volumeClaimTemplate": with_disk_class(json!({}))}}]);
    let items = [
        &nodes_in_two_zones()[..],
        &[class_in_zone_b(), pod("web-1", "", 100, 64).spec("volumes", volumes)],
    ]
    .concat();
    assert!(pending_cause(&items, "web-1").starts_with("Its claim web-1-tmp ties it to 1 node."));
}

#[test]
fn read_write_once_pod_claim_is_free_once_its_pod_is_gone() {
    let mut items = vec![node("n1", 4, 8), node("n2", 4, 8), object("PersistentVolume", "pv")];
    items.push(claim("data", "pv").spec("accessModes", json!(["ReadWriteOncePod"])));
    items.push(with_claim(pod("db-1", "n1", 100, 64), "data"));
    assert_eq!(
        pending_cause(&items, "db"),
        "Its claim data is ReadWriteOncePod, and db-1 uses it."
    );
    let rebound_at_second =
        cluster(&items).what_if(&Change::Drain("n1".into())).unwrap().moves[0].bound;
    assert_eq!(rebound_at_second, 30);
}

#[test]
fn stateful_set_uses_retained_claims_and_then_free_volumes() {
    let templates = json!([with_disk_class(json!({"metadata": {"name": "data"}}))]);
    let set =
        workload("StatefulSet", &pod("db", "", 100, 64), 0).spec("volumeClaimTemplates", templates);
    let free = ["pv1", "pv2"].map(|name| with_disk_class(volume(name, HOSTNAME, "a1")));
    let mut items =
        [&nodes_in_two_zones()[..], &free, &[set, storage_class("kubernetes.io/no-provisioner")]]
            .concat();
    assert_eq!(cluster(&items).capacity_for_existing("db").unwrap().count, 2);
    items.extend([claim("data-db-0", "old0"), volume("old0", ZONE, "a")]);
    assert_eq!(cluster(&items).capacity_for_existing("db").unwrap().count, 3);
    items.extend([claim("data-db-1", "old1"), volume("old1", ZONE, "b")]);
    assert_eq!(cluster(&items).capacity_for_existing("db").unwrap().count, 1);
    // Anonymising the dump changes the result of no analysis.
    assert_eq!(query_results(&anonymize(&list_file(&items))), query_results(&list_file(&items)));
}

#[test]
fn the_next_pod_of_a_stateful_set_keeps_a_shared_claim() {
    let replica = with_claim(pod("db-0", "b1", 100, 64), "shared").owned_by("StatefulSet", "db");
    let extra = [
        workload("StatefulSet", &replica, 1),
        replica,
        claim("shared", "pv"),
        volume("pv", ZONE, "b"),
    ];
    assert!(
        pending_cause(&[&nodes_in_two_zones()[..], &extra].concat(), "db")
            .starts_with("Its claim shared ties it to 1 node.")
    );
}
