//! Tests of the node autoscaler and billing.

use super::{Run, built_in, parse};
use switchyard_session::race::{self, Race};
use switchyard_trace::trace::{EventKind, RetirementReason, ScalingEvent};
use switchyard_world::view::Health;
use switchyard_world::world::World;

/// Runs `replicas` containers that request one CPU each, so that none fits on the scenario's fixed
/// node.
fn run_with_pools(replicas: u16, service: &str, nodes: &str, script: &str) -> Run {
    Run::to_end(&parse(&format!(
        "until: 15m
nodes: [{{cpu: 0.5, price: 0}}]
services: [{{name: web, replicas: {replicas}, requests: {{cpu: 1}}, {service}}}]
script: [{script}]
autoscale:
  pools:
    - {{name: small, node: {{cpu: 2, price: 3}}, max: 9, startup: 1m, priority: 1}}
    - {{name: large, node: {{cpu: 8, price: 7}}, max: 9, startup: 1m, priority: 2}}
  nodes: {{unneeded: 1m, delay_after_add: 2m, {nodes}}}"
    )))
}

/// Returns the pool index and the node count of each scale-up.
fn node_orders(run: &Run) -> Vec<(u8, u16)> {
    let order = |(_, event)| match event {
        ScalingEvent::NodesOrdered { pool, nodes, .. } => Some((pool, nodes)),
        _ => None,
    };
    run.scaling_events().filter_map(order).collect()
}

fn retirements(run: &Run) -> Vec<(u64, RetirementReason)> {
    let retirement = |(second, event)| match event {
        ScalingEvent::NodeRetiring { reason, .. } => Some((second, reason)),
        _ => None,
    };
    run.scaling_events().filter_map(retirement).collect()
}

#[test]
fn the_expander_chooses_and_starting_nodes_are_not_ordered_again() {
    for (expander, replicas, order) in [
        ("least_waste", 6, (0, 3)),
        ("least_nodes", 6, (1, 1)),
        ("priority", 4, (1, 1)),
        ("price", 4, (0, 2)),
        ("price", 6, (1, 1)),
        ("most_pods", 24, (1, 3)),
    ] {
        let run = run_with_pools(replicas, "", &format!("expander: {expander}"), "");
        assert_eq!(node_orders(&run), [order], "{expander}");
        assert_eq!(
            [run.metric("services.web.ready"), run.metric("services.web.time_to_ready")],
            [replicas.into(), 70.0]
        );
    }
}

#[test]
fn no_node_is_ordered_for_a_container_that_it_would_not_take() {
    assert_eq!(node_orders(&run_with_pools(2, "node_selector: {disk: ssd}", "", "")), []);
}

#[test]
fn unneeded_nodes_are_removed_one_at_a_time_after_the_delay() {
    let run = run_with_pools(6, "", "", "{at: 295s, scale: {service: web, replicas: 0}}");
    assert_eq!(
        retirements(&run),
        [360, 370, 380].map(|second| (second, RetirementReason::Unneeded))
    );
    assert_eq!(run.metric("pools.nodes"), 0.0);
}

#[test]
fn disruption_budget_or_anti_affinity_prevents_node_removal() {
    let nodes = |service| {
        let script = "{at: 2m, scale: {service: web, replicas: 2}}";
        run_with_pools(16, service, "expander: priority", script).metric("pools.nodes")
    };
    assert_eq!(nodes(""), 1.0);
    assert_eq!(nodes("budget: {max_unavailable: 0}"), 2.0);
    let anti_affinity = "affinity: {anti: {required: [{labels: [{key: service, operator: In, values: [web]}], topology: kubernetes.io/hostname}]}}";
    assert_eq!(nodes(anti_affinity), 2.0);
}

#[test]
fn consolidation_replaces_several_nodes_by_one_that_costs_less() {
    let run = run_with_pools(6, "", "consolidate: true, at_once: 1", "");
    assert_eq!(
        ["pools.replaced", "pools.nodes", "services.web.ready"].map(|name| run.metric(name)),
        [3.0, 1.0, 6.0]
    );
    assert_eq!(
        run_with_pools(4, "", "consolidate: true, at_once: 1", "").metric("pools.replaced"),
        0.0,
        "6 is less than 7"
    );
}

#[test]
fn spot_nodes_and_consolidation_keep_the_budget() {
    let mut reclaimed = 0.0;
    for seed in 0..6 {
        let mut world =
            World::new(&built_in("spot-and-consolidation", &[("seed", &seed.to_string())]))
                .unwrap();
        let mut was_fully_ready = false;
        while world.step(&mut ()) {
            let ready = world.view().container_tally.ready;
            was_fully_ready |= ready == 10;
            assert!(!was_fully_ready || ready >= 8, "seed {seed}: {ready} at {}", world.now());
        }
        assert!(was_fully_ready);
        reclaimed += f64::from(world.metrics().elastic.unwrap().pools.unwrap().reclaimed);
    }
    assert!(reclaimed >= 6.0, "{reclaimed}");
}

#[test]
fn waiting_tasks_get_nodes_and_none_is_cut_short() {
    for control in ["none", "raft"] {
        let run = Run::to_end(&parse(&format!(
            "until: 20s
control: {control}
nodes: [{{}}]
workload: [{{cpu: 2, tasks: [{}]}}]
policies: {{binding: late}}
autoscale:
  pools: [{{name: batch, node: {{cpu: 4}}, max: 2, startup: 2s}}]
  nodes: {{every: 1s, threshold: 0.6, unneeded: 1s, delay_after_add: 1s}}",
            "{work: 4s},".repeat(7)
        )));
        let metrics = ["tally.completed", "tally.requeued", "pools.added", "pools.nodes"]
            .map(|name| run.metric(name));
        assert_eq!(metrics, [7.0, 0.0, 2.0, 0.0], "{control}");
    }
}

#[test]
fn a_script_may_name_a_node_of_a_pool() {
    let script = "{at: 1s, crash: small-1}, {at: 2m, add_node: {cpu: 0.1}}, {at: 3m, remove_node: w3}, {at: 4m, remove_node: small-1}";
    let run = run_with_pools(2, "", "", script);
    let in_service = run.view.workers.iter().filter(|worker| worker.health != Health::Removed);
    assert_eq!(
        in_service.map(|worker| worker.name.as_str()).collect::<Vec<_>>(),
        ["w1", "small-2"]
    );
    let mistyped = switchyard_session::builtin::scenario("node-pools")
        .unwrap()
        .with(&[("script", "[{at: 0, crash: smal-1}]")]);
    assert_eq!(mistyped.unwrap_err().path, "script.0.crash");
}

#[test]
fn spot_node_can_be_reclaimed_before_the_control_plane_records_it() {
    let run = Run::to_end(&parse(
        "until: 3s
control: raft
nodes: [{}]
autoscale: {pools: [{name: spot, node: {}, min: 1, max: 1, spot: {lifetime: 1us, notice: 0}}], nodes: {every: 1s}}
script: [{at: 0, add_node: {}}, {at: 0, remove_node: w2}]",
    ));
    assert!(run.metric("pools.reclaimed") >= 2.0);
}

/// Recomputes the bill from the events in integers, at prices high enough that a cent is a tiny
/// part of it.
#[test]
fn the_bill_is_node_hours_times_price_to_the_cent() {
    for seed in 0..6 {
        let seed = seed.to_string();
        let paths =
            ["nodes.0.price", "autoscale.pools.0.node.price", "autoscale.pools.1.node.price"];
        let overrides =
            [("seed", &*seed), (paths[0], "1000.01"), (paths[1], "2345.67"), (paths[2], "612.34")];
        let run = Run::to_end(&built_in("spot-and-consolidation", &overrides));

        let mut lifetimes = vec![0..run.view.now.0; run.view.workers.len()];
        for event in run.trace.iter() {
            match event.kind {
                EventKind::NodeAdded { node } => lifetimes[node.index()].start = event.at.0,
                EventKind::NodeRemoved { node } => lifetimes[node.index()].end = event.at.0,
                _ => {}
            }
        }

        let cents = |name: &str| match name.split('-').next() {
            Some("steady") => 234_567,
            Some("spot") => 61_234,
            _ => 100_001,
        };
        let sum: u64 = run
            .view
            .workers
            .iter()
            .zip(lifetimes)
            .map(|(node, lifetime)| (lifetime.end - lifetime.start) * cents(&node.name))
            .sum();
        // Divide by the microseconds in an hour, rounding to the nearest cent.
        let expected = (sum + 1_800_000_000) / 3_600_000_000;

        let bill = &run.view.metrics.elastic.as_ref().unwrap().bill;
        let sum_of_lines = bill.lines.iter().map(|line| line.hours * line.price.unwrap()).sum();
        assert_eq!(
            [bill.total.unwrap(), sum_of_lines, run.view.metrics.cost.unwrap()]
                .map(|total| (total * 100.0).round() as u64),
            [expected; 3]
        );
    }
}

#[test]
fn race_reports_the_pareto_frontier_of_cost_and_p99() {
    let scenario = built_in("node-pools", &[]);
    // A race runs the scenario once with each of these settings.
    let settings = [
        "as-is",
        "autoscale.services.0.target=85",
        "autoscale.services.0.target=55",
        "autoscale.nodes.unneeded=10m",
    ];
    let mut race = Race::from_config(
        &scenario,
        &settings.map(|setting| race::parse_setting(setting).unwrap()),
        1,
    )
    .unwrap();
    while !race.advance(10_000).unwrap() {}
    let json = switchyard_session::export::race::json(&scenario, &race.table());
    assert_eq!(json["frontier"], serde_json::json!(["as-is", "target=85", "target=55"]));
}
