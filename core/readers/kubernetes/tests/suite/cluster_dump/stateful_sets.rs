//! Tests of StatefulSets: their ordinals, their update strategies and the claims of their pods.

use super::sharing::{anonymize, query_results};
use super::{Edit, HOSTNAME, ZONE, cluster, joined_text, list_file, node, object, pod, workload};
use serde_json::{Value, json};
use switchyard_kubernetes::{Change, Phrase, SetbackKind, Snapshot, WhatIf};

fn db_pod(ordinal: u32, node_name: &str, millicores: u64) -> Value {
    pod(&format!("db-{ordinal}"), node_name, millicores, 64).owned_by("StatefulSet", "db")
}

fn db(replicas: u32, millicores: u64) -> Value {
    workload("StatefulSet", &pod("db", "", millicores, 64), replicas)
}

fn deleted(pod: Value) -> Value {
    pod.with_field(&["metadata", "deletionTimestamp"], json!("2026-03-01T01:00:00Z"))
}

fn unready(pod: Value) -> Value {
    pod.with_field(&["status", "conditions"], json!([{"type": "Ready", "status": "False"}]))
}

fn dead_node() -> Value {
    let ready =
        json!({"type": "Ready", "status": "Unknown", "lastHeartbeatTime": "2026-03-02T00:00:00Z"});
    node("n0", 4, 8).with_field(&["status", "conditions"], json!([ready]))
}

fn drain(snapshot: &Snapshot, name: &str) -> WhatIf {
    snapshot.what_if(&Change::Drain(name.into())).unwrap()
}

fn scale(snapshot: &Snapshot, name: &str, replicas: u32) -> WhatIf {
    snapshot.what_if(&Change::Scale(name.into(), Some(replicas))).unwrap()
}

fn quota(resource: &str, hard: &str) -> Value {
    object("ResourceQuota", "team").spec("hard", json!({resource: hard}))
}

/// Builds a StatefulSet without pods that has one claim template for each of `sizes`.
fn db_with_claims(sizes: &[&str]) -> Value {
    let template = |(name, size)| {
        object("PersistentVolumeClaim", name)
            .spec("resources", json!({"requests": {"storage": size}}))
    };
    db(0, 1_000).spec(
        "volumeClaimTemplates",
        ["data", "log", "tmp"].into_iter().zip(sizes).map(template).collect(),
    )
}

fn default_class(name: &str) -> Value {
    let annotation = ["metadata", "annotations", "storageclass.kubernetes.io/is-default-class"];
    object("StorageClass", name)
        .with_field(&annotation, json!("true"))
        .with_field(&["volumeBindingMode"], json!("WaitForFirstConsumer"))
}

fn local_class() -> Value {
    default_class("gold").with_field(&["provisioner"], json!("kubernetes.io/no-provisioner"))
}

fn local_volume(name: &str, size: &str, node_name: &str) -> Value {
    let terms =
        json!([{"matchExpressions": [{"key": HOSTNAME, "operator": "In", "values": [node_name]}]}]);
    object("PersistentVolume", name)
        .spec("storageClassName", json!("gold"))
        .spec("capacity", json!({"storage": size}))
        .spec("nodeAffinity", json!({"required": {"nodeSelectorTerms": terms}}))
}

#[test]
fn a_deleted_pod_on_a_dead_node_keeps_its_ordinal() {
    let nodes = [dead_node(), node("n1", 4, 8), node("n2", 4, 8)];
    let set = [db(2, 1_000), deleted(db_pod(0, "n0", 1_000)), db_pod(1, "n1", 1_000)];
    let snapshot = cluster(&[nodes, set].concat());

    let drained = drain(&snapshot, "n1");
    assert_eq!(
        joined_text(&drained.outages),
        "default/statefulset/db is left without a ready pod."
    );
    assert!(drained.setbacks[0].cause.text.starts_with("It is not created before db-0 is ready"));
    assert_eq!(scale(&snapshot, "db", 2).setbacks[0].cause.phrase, Phrase::StatefulWaits);
    assert_eq!(snapshot.explain_pod("db").unwrap().cause.phrase, Phrase::StatefulWaits);
    assert!(snapshot.notes().iter().all(|note| note.phrase != Phrase::AbsentPods));
    assert_eq!(drain(&snapshot, "n2").setbacks, []);
}

#[test]
fn a_deleted_pod_on_a_live_node_gets_a_successor_before_later_ordinals() {
    let items = [
        node("n1", 4, 8),
        node("n2", 4, 8),
        db(2, 100),
        deleted(db_pod(0, "n2", 100)),
        db_pod(1, "n1", 100),
    ];
    let snapshot = cluster(&items);
    let moves = drain(&snapshot, "n1").moves;
    let ready: Vec<_> = moves.iter().map(|pod_move| (&*pod_move.pod, pod_move.ready)).collect();
    assert_eq!(ready, [("default/db-0", 10), ("default/db-1", 40)]);
    assert_eq!(scale(&snapshot, "db", 2).moves.len(), 1);
}

#[test]
fn a_deleted_pod_past_its_grace_period_is_not_charged_to_a_quota() {
    let old = deleted(pod("web-old", "n0", 1_000, 64));
    let items = [
        dead_node(),
        node("n1", 4, 8),
        old,
        pod("web-1", "n1", 1_000, 64),
        quota("requests.cpu", "2"),
    ];
    let snapshot = cluster(&items);
    assert!(snapshot.explain_pod("web").unwrap().schedulable);
    assert_eq!(snapshot.capacity_for_existing("web").unwrap().count, 1);
    assert_eq!(
        joined_text(&scale(&snapshot, "web", 3).summary),
        "1 new pod starts. 1 pod stays pending."
    );
}

#[test]
fn scaling_fills_a_gap_and_deletes_the_ordinals_above() {
    let scaled = |policy| {
        let set = db(3, 1_000).spec("podManagementPolicy", json!(policy));
        scale(
            &cluster(&[node("n1", 2, 8), set, db_pod(0, "n1", 1_000), db_pod(2, "n1", 1_000)]),
            "db",
            2,
        )
    };
    assert_eq!(
        joined_text(&scaled("Parallel").summary),
        "1 new pod starts. All is well after 40 s."
    );
    // db-2 is deleted only once db-1 is ready, which needs its space.
    assert_eq!(joined_text(&scaled("OrderedReady").summary), "1 pod stays pending.");
}

#[test]
fn remedies_follow_the_update_strategy() {
    let remedy = |strategy| {
        let pods = [db_pod(0, "n1", 1_500), db_pod(1, "n1", 1_500), db_pod(2, "", 1_500)];
        let others = [node("n1", 4, 8), db(3, 1_500).spec("updateStrategy", strategy)];
        let remedies = cluster(&[&pods[..], &others].concat()).explain_pod("db").unwrap().remedies;
        let text = format!("{}: {}", remedies[0].change, remedies[0].effect);
        text.replace("Ask for 1 cpu instead of 1.5 cpu, and ", "")
    };
    let partition = |count: u32| json!({"rollingUpdate": {"partition": count}});
    for (strategy, expected) in [
        (partition(0), "delete the pending pod: replaces all 3 replicas"),
        (partition(1), "delete the pending pod: replaces 2 of 3 replicas"),
        (
            partition(3),
            "lower the partition to 2, and delete the pending pod: touches no other pod",
        ),
        (json!({"type": "OnDelete"}), "delete the pending pod: touches no other pod"),
    ] {
        assert_eq!(remedy(strategy), expected);
    }
}

#[test]
fn repack_keeps_the_node_of_a_pod_whose_predecessor_is_not_ready() {
    let unready = unready(db_pod(0, "n1", 2_000));
    let bare = pod("shell", "n1", 100, 64).with_field(&["metadata", "ownerReferences"], json!([]));
    let snapshot =
        cluster(&[node("n1", 4, 8), node("n2", 4, 8), unready, bare, db_pod(1, "n2", 1_000)]);
    let repack = snapshot.repack();
    assert_eq!(repack.freed, []);
    assert_eq!(repack.kept[0].cause, drain(&snapshot, "n2").setbacks[0].cause);
}

#[test]
fn as_many_fit_as_scaling_starts_with_retained_claims() {
    for (retained_count, hard, expected) in [(0, "2", 2), (2, "2", 2), (2, "3", 3), (3, "1", 3)] {
        let mut items = vec![node("n1", 8, 8), db_with_claims(&["1Gi"]), default_class("gold")];
        items.push(
            quota("persistentvolumeclaims", hard)
                .with_field(&["status", "used", "persistentvolumeclaims"], json!(retained_count)),
        );
        for ordinal in 0..retained_count {
            items.push(object("PersistentVolumeClaim", &format!("data-db-{ordinal}")));
        }
        let snapshot = cluster(&items);
        assert_eq!(snapshot.capacity_for_existing("db").unwrap().count, expected);
        assert_eq!(scale(&snapshot, "db", 8).moves.len(), expected);
    }
}

#[test]
fn each_claim_needs_a_volume_of_its_own() {
    for (large_count, small_count) in
        (0..4).flat_map(|large| (0..4).map(move |small| (large, small)))
    {
        let mut items = vec![node("n1", 8, 8), node("n2", 8, 8), local_class()];
        items.extend([db_with_claims(&["10Gi", "1Gi"]), local_volume("far", "1Gi", "n2")]);
        for number in 0..large_count + small_count {
            let size = if number < large_count { "10Gi" } else { "1Gi" };
            items.push(local_volume(&format!("pv-{number}"), size, "n1"));
        }
        let report = cluster(&items).capacity_for_existing("db").unwrap();
        let expected = usize::min(large_count, (large_count + small_count) / 2);
        assert_eq!(report.count, expected, "{large_count} large, {small_count} small");
        assert!(!report.summary.is_unchecked());
    }
}

#[test]
fn existing_claims_that_compete_for_a_volume_are_reported_as_unchecked() {
    let mount = |name| json!({"persistentVolumeClaim": {"claimName": name}});
    let mut items = vec![
        node("n1", 8, 8),
        local_class(),
        local_volume("pv-1", "1Gi", "n1"),
        object("PersistentVolumeClaim", "data"),
        object("PersistentVolumeClaim", "log"),
        db_pod(0, "", 100).spec("volumes", json!([mount("data"), mount("log")])),
    ];
    assert!(cluster(&items).explain_pod("db-0").unwrap().cause.is_unchecked());
    items.push(local_volume("pv-2", "1Gi", "n1"));
    assert!(!cluster(&items).explain_pod("db-0").unwrap().cause.is_unchecked());
}

#[test]
fn the_newest_default_storage_class_counts_in_any_order() {
    let created =
        |class: Value, time| class.with_field(&["metadata", "creationTimestamp"], json!(time));
    let in_zone_b = json!([{"matchLabelExpressions": [{"key": ZONE, "values": ["b"]}]}]);
    let mut items = [
        node("n1", 8, 8).label(ZONE, "a"),
        node("n2", 2, 8).label(ZONE, "b"),
        db_with_claims(&["1Gi"]),
        created(default_class("new"), "2026-01-01T00:00:00Z")
            .with_field(&["allowedTopologies"], in_zone_b),
        created(default_class("old"), "2024-01-01T00:00:00Z"),
    ];
    for _ in 0..2 {
        assert_eq!(cluster(&items).capacity_for_existing("db").unwrap().count, 2);
        items.reverse();
    }
}

#[test]
fn anonymous_quotas_limit_what_the_originals_do() {
    let requests = json!({"cpu": 1, "hugepages-32Mi": "32Mi"});
    let set = db_with_claims(&["10Gi"]).with_field(
        &["spec", "template", "spec", "containers"],
        json!([{"resources": {"requests": requests}}]),
    );
    let machine =
        node("n1", 8, 8).with_field(&["status", "allocatable", "hugepages-32Mi"], json!("1Gi"));
    for (resource, hard) in [
        ("gold.storageclass.storage.k8s.io/requests.storage", "20Gi"),
        ("gold.storageclass.storage.k8s.io/persistentvolumeclaims", "2"),
        ("requests.storage", "20Gi"),
        ("hugepages-32Mi", "64Mi"),
    ] {
        let items = [machine.clone(), set.clone(), default_class("gold"), quota(resource, hard)];
        assert_eq!(cluster(&items).capacity_for_existing("db").unwrap().count, 2, "{resource}");
        let original = list_file(&items);
        let shared = anonymize(&original);
        assert_eq!(query_results(&shared), query_results(&original), "{resource}");
        assert!(!String::from_utf8_lossy(&shared.bytes).contains("gold"));
    }
}

#[test]
fn a_quota_on_pod_objects_counts_pods_that_have_ended() {
    let finished = pod("job-1", "n1", 100, 64).with_field(&["status", "phase"], json!("Succeeded"));
    for ended in [deleted(pod("web-old", "n0", 100, 64)), finished] {
        for (resource, expected) in [("pods", 1), ("count/pods", 0)] {
            let pods = [ended.clone(), pod("web-1", "n1", 100, 64), quota(resource, "2")];
            let snapshot = cluster(&[&[dead_node(), node("n1", 4, 8)][..], &pods].concat());
            assert_eq!(snapshot.capacity_for_existing("web").unwrap().count, expected);
            assert_eq!(scale(&snapshot, "web", 2).moves.len(), expected, "{resource}");
        }
    }
}

#[test]
fn a_quota_on_pod_objects_counts_the_pods_of_a_lost_node() {
    for (resource, expected) in [("pods", 1), ("count/pods", 0)] {
        let items =
            [node("n1", 4, 8), node("n2", 4, 8), pod("web-1", "n1", 100, 64), quota(resource, "1")];
        let result = cluster(&items).what_if(&Change::Lose("n1".into())).unwrap();
        assert_eq!(result.moves.len(), expected, "{resource}");
    }
}

#[test]
fn a_parallel_set_goes_on_after_an_ordinal_that_cannot_run() {
    let parallel = |set: Value| set.spec("podManagementPolicy", json!("Parallel"));
    let stuck = vec![parallel(db(1, 1_000)), deleted(db_pod(0, "n0", 1_000))];
    let claim = object("PersistentVolumeClaim", "data-db-0")
        .spec("volumeName", json!("pv"))
        .with_field(&["status", "phase"], json!("Bound"));
    let unreachable = vec![
        parallel(db_with_claims(&["1Gi"])),
        default_class("gold"),
        local_volume("pv", "1Gi", "n0"),
        claim,
    ];
    // Under a quota, a pending pod takes the share of one that could run.
    for (objects, hard, expected) in
        [(&stuck, "9", 4), (&stuck, "3", 3), (&unreachable, "9", 4), (&unreachable, "3", 2)]
    {
        let others = [dead_node(), node("n1", 4, 8), quota("pods", hard)];
        let snapshot = cluster(&[&objects[..], &others].concat());
        assert_eq!(snapshot.capacity_for_existing("db").unwrap().count, expected, "{hard}");
        assert_eq!(scale(&snapshot, "db", 8).moves.len(), expected, "{hard}");
    }
}

#[test]
fn an_ordered_set_scales_down_only_if_the_pods_that_stay_are_ready() {
    let items = [node("n1", 4, 8), db(2, 100), unready(db_pod(0, "n1", 100)), db_pod(1, "n1", 100)];
    let result = scale(&cluster(&items), "db", 1);
    assert_eq!(result.outages, []);
    assert_eq!(result.setbacks[0].pods, ["default/db-1"]);
    assert!(result.setbacks[0].cause.text.starts_with("It is not deleted before db-0 is ready"));
}

#[test]
fn a_pod_below_the_first_ordinal_holds_nothing_up() {
    let set = db(1, 100).spec("ordinals", json!({"start": 5}));
    let snapshot =
        cluster(&[node("n1", 4, 8), set, unready(db_pod(0, "n1", 100)), db_pod(5, "n1", 100)]);
    assert_eq!(scale(&snapshot, "db", 2).moves.len(), 1);
    assert!(snapshot.explain_pod("db").unwrap().schedulable);
}

#[test]
fn a_new_pod_below_the_partition_gets_the_old_revision() {
    let set = db(1, 3_000).spec("updateStrategy", json!({"rollingUpdate": {"partition": 3}}));
    let snapshot = cluster(&[node("n1", 7, 8), set, db_pod(0, "n1", 1_000)]);
    // Ordinals 1 and 2 take 1 processor each, and ordinal 3 takes 3.
    assert_eq!(snapshot.capacity_for_existing("db").unwrap().count, 3);
    assert_eq!(scale(&snapshot, "db", 8).moves.len(), 3);
}

#[test]
fn a_deleted_pod_is_affected_by_a_change_to_its_node() {
    let snapshot = cluster(&[node("n1", 4, 8), db(1, 100), deleted(db_pod(0, "n1", 100))]);
    assert_eq!(joined_text(&drain(&snapshot, "n1").summary), "1 pod stays pending.");
    let lost = snapshot.what_if(&Change::Lose("n1".into())).unwrap();
    assert_eq!(lost.setbacks[0].kind, SetbackKind::Lost);
}

#[test]
fn an_update_does_not_replace_a_deleted_pod_on_a_dead_node() {
    let set = db(3, 3_000).spec("podManagementPolicy", json!("Parallel"));
    let pods = [deleted(db_pod(0, "n0", 3_000)), db_pod(1, "n1", 3_000), db_pod(2, "", 3_000)];
    let snapshot = cluster(&[[dead_node(), node("n1", 4, 8), set], pods].concat());
    let remedies = snapshot.explain_pod("db-2").unwrap().remedies;
    assert_eq!(remedies[0].effect.text, "replaces 2 of 3 replicas");
}

#[test]
fn a_scoped_quota_on_pod_objects_counts_the_finished_pods_in_its_scope() {
    for (millicores, mebibytes, expected) in [(100, 64, 0), (0, 0, 1)] {
        let finished = pod("job-1", "n1", millicores, mebibytes)
            .with_field(&["status", "phase"], json!("Succeeded"));
        let scoped = quota("count/pods", "2").spec("scopes", json!(["NotBestEffort"]));
        let snapshot = cluster(&[node("n1", 4, 8), finished, pod("web-1", "n1", 100, 64), scoped]);
        assert_eq!(snapshot.capacity_for_existing("web").unwrap().count, expected);
    }
}

#[test]
fn a_drain_of_a_dead_node_never_ends() {
    let web = pod("web-1", "n0", 100, 64);
    for (on_dead_node, move_count) in [(web.clone(), 1), (deleted(web), 0)] {
        let snapshot = cluster(&[dead_node(), node("n1", 4, 8), on_dead_node]);
        let drained = drain(&snapshot, "n0");
        assert_eq!(drained.moves.len(), move_count);
        assert_eq!(drained.setbacks[0].kind, SetbackKind::Blocked);
        assert!(drained.setbacks[0].cause.text.starts_with("The drain waits"));

        let upgraded = snapshot.what_if(&Change::Upgrade("n0,n1".into())).unwrap();
        assert_eq!(upgraded.summary[0].text, "The upgrade stops at n0, after 0 of 2 nodes.");
    }
}

#[test]
fn an_ordered_set_does_not_scale_down_past_a_deleted_pod_on_a_dead_node() {
    for (policy, ready_count) in [("OrderedReady", 2), ("Parallel", 1)] {
        let set = db(3, 100).spec("podManagementPolicy", json!(policy));
        let pods = [db_pod(0, "n1", 100), db_pod(1, "n1", 100), deleted(db_pod(2, "n0", 100))];
        let snapshot = cluster(&[[dead_node(), node("n1", 4, 8), set], pods].concat());
        let result = scale(&snapshot, "db", 1);
        assert_eq!(result.ready.last().unwrap().1, ready_count, "{policy}");
        assert_eq!(result.setbacks.len(), ready_count - 1, "{policy}");
    }
}

#[test]
fn repack_agrees_with_a_drain_about_pods_that_are_being_deleted() {
    let bare = pod("shell", "n2", 500, 64).with_field(&["metadata", "ownerReferences"], json!([]));
    let predecessor = vec![db(2, 100), deleted(db_pod(0, "n2", 100)), db_pod(1, "n1", 100)];
    let freed_room = vec![deleted(pod("old-1", "n2", 3_500, 64)), pod("web-1", "n1", 1_000, 64)];
    let successor =
        vec![db(1, 3_000), deleted(db_pod(0, "n1", 3_000)), pod("web-1", "n2", 3_000, 64)];
    for (objects, is_freed) in [(predecessor, true), (freed_room, true), (successor, false)] {
        let others = [node("n1", 4, 8), node("n2", 4, 8), bare.clone()];
        let snapshot = cluster(&[&others[..], &objects].concat());
        assert_eq!(snapshot.repack().freed.len(), usize::from(is_freed));
        assert_eq!(drain(&snapshot, "n1").setbacks.is_empty(), is_freed);
    }
}
