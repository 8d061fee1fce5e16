//! Tests of what-if simulations of a Kubernetes cluster: drains, outages, upgrades and changes of
//! replicas, second by second.

use super::{Edit, ZONE, budget, cluster, joined_text, node, pod};
use serde_json::{Value, json};
use switchyard_kubernetes::{Change, SetbackKind, WhatIf};

/// Simulates `change` on three nodes of 4 CPUs, with three 1-CPU pods on the first node and the
/// `extra` objects.
fn on_three_nodes(extra: &[Value], change: &Change) -> WhatIf {
    // A node has cores and GiB of memory. A pod has its node (empty if pending), millicores and
    // MiB.
    let nodes = ["n1", "n2", "n3"].map(|name| node(name, 4, 8));
    let pods = ["web-1", "web-2", "web-3"].map(|name| pod(name, "n1", 1_000, 2_048));
    cluster(&[&nodes, &pods, extra].concat()).what_if(change).unwrap()
}

fn drain(nodes: &str) -> Change {
    Change::Drain(nodes.to_owned())
}

/// Returns each move's target node, the time at which the pod stops serving, and the time at which
/// it is ready again.
fn moves(result: &WhatIf) -> Vec<(&str, u64, u64)> {
    result
        .moves
        .iter()
        .map(|pod_move| (pod_move.to.as_str(), pod_move.down, pod_move.ready))
        .collect()
}

#[test]
fn a_drain_without_a_budget_evicts_all_at_once() {
    let result = on_three_nodes(&[], &drain("n1"));
    assert_eq!(moves(&result), [("n2", 0, 10), ("n3", 0, 10), ("n2", 0, 10)]);
    assert_eq!(
        joined_text(&result.summary),
        "3 pods move. The last step ends after 30 s. 1 workload has an outage."
    );
    assert_eq!(joined_text(&result.outages), "default/replicaset/web has no ready pod for 10 s.");
    let ready_counts_by_second = &result.ready;
    assert_eq!(*ready_counts_by_second, [(0, 3), (0, 0), (10, 3)]);
}

#[test]
fn budget_allows_the_next_eviction_once_the_previous_replacement_is_ready() {
    let result = on_three_nodes(&[budget("web", "maxUnavailable", json!(1))], &drain("n1"));
    assert_eq!(moves(&result), [("n2", 0, 10), ("n3", 10, 20), ("n2", 20, 30)]);
    assert_eq!(result.seconds, 50);
    assert_eq!(result.outages.len(), 0);
    assert_eq!(result.ready.iter().map(|(_, ready)| *ready).min(), Some(2));
}

#[test]
fn pod_that_tolerates_the_cordon_uses_capacity_freed_by_a_drain() {
    let full = [pod("db-1", "n2", 1_000, 64), pod("db-2", "n3", 1_000, 64)];
    let tolerant = pod("big-1", "", 3_500, 64).spec("tolerations", json!([{"operator": "Exists"}]));
    let result = on_three_nodes(&[&full[..], &[tolerant]].concat(), &drain("n1"));
    let last = result.moves.last().unwrap();
    assert_eq!(last.pod.as_str(), "default/big-1");
    assert_eq!(last.to.as_str(), "n1");
    let bound_at_second = last.bound;
    assert_eq!(bound_at_second, 30);
}

#[test]
fn percentages_of_budgets_are_rounded_up() {
    let at_once = |rule| {
        moves(&on_three_nodes(&[budget("web", rule, json!("34%"))], &drain("n1")))
            .iter()
            .filter(|(_, down_at, _)| *down_at == 0)
            .count()
    };
    // 34 % of 3 rounds up to 2.
    assert_eq!(at_once("maxUnavailable"), 2);
    assert_eq!(at_once("minAvailable"), 1);
}

#[test]
fn a_budget_without_slack_blocks_the_drain() {
    let result = on_three_nodes(&[budget("web", "minAvailable", json!(3))], &drain("n1"));
    assert_eq!(joined_text(&result.summary).as_str(), "3 evictions are blocked.");
    assert_eq!(result.moves.len(), 0);
    // A setback is a group of pods that end up blocked, pending or lost.
    assert_eq!(
        result.setbacks[0].cause.text,
        "The disruption budget web needs 3 ready pods, and has 3."
    );
}

#[test]
fn unschedulable_replacement_blocks_the_next_eviction() {
    let extra = [
        pod("db-1", "n2", 3_000, 64),
        pod("db-2", "n3", 3_500, 64),
        budget("web", "minAvailable", json!(2)),
    ];
    let result = on_three_nodes(&extra, &drain("n1"));
    assert_eq!(
        joined_text(&result.summary),
        "1 pod moves. 1 eviction is blocked. 1 pod stays pending."
    );
    let failed: Vec<_> =
        result.setbacks.iter().map(|setback| (setback.kind, setback.pods.concat())).collect();
    assert_eq!(
        failed,
        [
            (SetbackKind::Blocked, "default/web-3".into()),
            (SetbackKind::Pending, "default/web-2".into())
        ]
    );
}

#[test]
fn drain_keeps_daemons_loses_bare_pods_and_awaits_stateful_termination() {
    let extra = [
        pod("logs-1", "n2", 100, 64).owned_by("DaemonSet", "logs"),
        pod("shell", "n2", 100, 64).with_field(&["metadata", "ownerReferences"], json!([])),
        pod("db-0", "n2", 100, 64)
            .owned_by("StatefulSet", "db")
            .spec("terminationGracePeriodSeconds", json!(60)),
    ];
    let result = on_three_nodes(&extra, &drain("n2"));
    assert_eq!(moves(&result), [("n3", 0, 70)]);
    assert_eq!(result.setbacks[0].kind, SetbackKind::Lost);
    assert_eq!(result.setbacks[0].pods, ["default/shell"]);
}

#[test]
fn the_pods_of_a_lost_zone_move_when_their_tolerations_run_out() {
    let items = [
        node("a1", 4, 8).label(ZONE, "a"),
        node("a2", 4, 8).label(ZONE, "a"),
        node("b1", 4, 8).label(ZONE, "b"),
        pod("web-1", "a1", 100, 64),
        pod("web-2", "a2", 100, 64),
        pod("db-0", "a1", 100, 64).owned_by("StatefulSet", "db"),
        budget("web", "minAvailable", json!(2)),
    ];
    let result = cluster(&items).what_if(&Change::Lose("zone=a".into())).unwrap();
    // 50 s until a node is unreachable, 10 s more for the second, 300 s of toleration, 10 s to
    // start. No budget applies.
    assert_eq!(moves(&result), [("b1", 0, 360), ("b1", 0, 370)]);
    let outages = "default/statefulset/db is left without a ready pod. default/replicaset/web has no ready pod for 6 min.";
    assert_eq!(joined_text(&result.outages), outages);
}

#[test]
fn an_upgrade_takes_one_node_after_the_other() {
    let pool_node = |name| node(name, 4, 8).label("karpenter.sh/nodepool", "main");
    let mut items = vec![
        pool_node("n1"),
        pool_node("n2"),
        pod("web-1", "n1", 100, 64),
        pod("web-2", "n2", 100, 64),
    ];
    let upgrade = Change::Upgrade("pool=main".into());
    let result = cluster(&items).what_if(&upgrade).unwrap();
    // Each node drains in 30 s and restarts in 120 s.
    assert_eq!(moves(&result), vec![("n2", 0, 10), ("n1", 150, 160), ("n1", 150, 160)]);
    assert_eq!(result.seconds, 300);
    items.extend([pod("db-0", "n2", 100, 64), budget("db", "minAvailable", json!(1))]);
    assert_eq!(
        cluster(&items).what_if(&upgrade).unwrap().summary[0].text,
        "The upgrade stops at n2, after 1 of 2 nodes."
    );
}

#[test]
fn scaling_adds_replicas_while_capacity_remains() {
    assert_eq!(
        joined_text(&on_three_nodes(&[], &Change::Scale("web".into(), None)).summary),
        "3 new pods start. All is well after 10 s."
    );
    // The three nodes have room for twelve.
    assert_eq!(
        joined_text(&on_three_nodes(&[], &Change::Scale("web".into(), Some(14))).summary),
        "9 new pods start. 2 pods stay pending."
    );
}

#[test]
fn a_moved_pod_preempts_one_of_lower_priority() {
    let items = [
        node("n1", 2, 8),
        node("n2", 2, 8),
        pod("pay-1", "n1", 2_000, 64).spec("priority", json!(10)),
        pod("batch-1", "n2", 2_000, 64),
    ];
    let result = cluster(&items).what_if(&drain("n1")).unwrap();
    // The moved pod starts once its victim has terminated.
    assert_eq!(moves(&result), [("n2", 0, 40)]);
    assert_eq!(result.setbacks[0].pods, ["default/batch-1"]);
}

#[test]
fn unknown_nodes_and_too_many_replicas_are_refused() {
    let snapshot = cluster(&[node("n1", 4, 8), pod("web-1", "n1", 100, 64)]);
    let refused = |change| snapshot.what_if(&change).unwrap_err().to_string();
    assert!(refused(drain("n1,zone=x")).starts_with("there is no node \"zone=x\""));
    assert_eq!(
        refused(Change::Scale("web".into(), Some(u32::MAX))),
        "at most 10000 pods can be added"
    );
}

#[test]
fn sampling_above_1_000_nodes_still_finds_the_only_feasible_node() {
    let target = |count: usize, cores: u64| {
        let mut items: Vec<_> =
            (1..count).map(|number| node(&format!("n{number:04}"), cores, 8)).collect();
        items.extend([node("n9999", 64, 64), pod("web-1", "n0001", 2_000, 2_048)]);
        cluster(&items).what_if(&drain("n0001")).unwrap().moves.remove(0).to
    };
    assert_eq!([target(1_000, 4), target(1_001, 4), target(1_001, 1)], ["n9999", "n0002", "n9999"]);
}
