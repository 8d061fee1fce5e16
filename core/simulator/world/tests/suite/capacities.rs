//! Tests that only replicas which are up count as ready, or as capacity.

use crate::measured_window::{assert_metrics, run};
use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_world::system::Load;
use switchyard_world::view::ContainerStatus;
use switchyard_world::world::World;

#[test]
fn a_crashed_node_has_no_cores_threads_or_connections() {
    assert_metrics(
        "until: 10s, nodes: [{name: web, count: 2}, {name: db}], script: [{at: 5s, crash: web2}],
         workload: [
           {class: web, nodes: [web], threads: 2, calls: [{class: db, connections: 1}],
            tasks: [{work: 3s}]},
           {class: db, nodes: [db], service: {fixed: 1500ms}}]",
        &[
            ("layers.web.cpu.capacity", Some(1.0)),
            ("layers.web.cpu.utilisation", Some(3.0 / 15.0)),
            ("layers.web.threads.utilisation", Some(4.5 / 30.0)),
            ("layers.db.connections.utilisation", Some(1.5 / 15.0)),
            ("utilisation", Some(4.5 / 25.0)),
        ],
    );
}

#[test]
fn a_container_on_a_node_that_is_down_is_not_ready() {
    let keys =
        "until: 1m, nodes: [{count: 3}], services: [{name: web, replicas: 3, requests: {cpu: 1}}],
        script: [{at: 10s, crash: w1}, {at: 10s, pause: w2}]";
    assert_metrics(keys, &[("services.web.ready", Some(1.0)), ("containers.ready", Some(1.0))]);

    let containers = run(keys).view().containers;
    let lost = containers.iter().filter(|container| container.status == ContainerStatus::Lost);
    assert_eq!(lost.count(), 2);
}

/// Returns the load on two containers that request a quarter of a core each, and demand one each.
fn load_of_borrowers(node_cores: f64) -> Load {
    let text = format!(
        "{{version: 1, until: 10s, nodes: [{{cpu: {node_cores}}}],
          services: [{{name: api, replicas: 2, requests: {{cpu: 0.25}}}}],
          workload: [{{class: api, served_by: api, threads: 20, timeout: 1h,
                       tasks: [{{arrival: 1s, work: 1m}}, {{arrival: 1s, work: 1m}}]}}]}}"
    );
    let mut world = World::new(&Scenario::parse(&text).unwrap()).unwrap();
    world.record_system();
    world.run(Time::NEVER, &mut ());
    world.system_history().unwrap().windows[5].tiers[0].total
}

#[test]
fn a_tier_that_borrows_cores_is_saturated_only_once_they_run_out() {
    let ample = load_of_borrowers(8.0);
    assert_eq!([ample.busy_cores, ample.cores, ample.cpu()], [2.0, 8.0, 0.25]);

    let scarce = load_of_borrowers(1.0);
    assert_eq!([scarce.busy_cores, scarce.cores, scarce.cpu()], [1.0, 1.0, 1.0]);
}
