//! Tests of replicas that still have requests when they are told to stop.

use crate::measurements::measure;
use switchyard_base::clock::Time;
use switchyard_scenario::RunConfig;
use switchyard_world::world::World;

/// Two replicas begin a request of 10 minutes each, and one is told to stop after a minute.
fn scale_down(stop: &str, until: &str) -> String {
    format!(
        "until: {until}
nodes: [{{name: worker, cpu: 4}}]
services: [{{name: consumer, replicas: 2, placed_on: [worker, worker], requests: {{cpu: 1}}, stop: {stop}}}]
workload: [{{class: job, served_by: consumer, timeout: 1h, tasks: [{{work: 10m}}, {{work: 10m}}]}}]
script: [{{at: 1m, scale: {{service: consumer, replicas: 1}}}}]"
    )
}

#[test]
fn only_a_request_that_outlives_the_grace_period_gets_a_note() {
    for (stop, until, expected) in [
        ("30s", "20m", 1),
        ("30s", "2m", 1),
        ("30s", "80s", 0),
        ("10m", "20m", 0),
        ("0s", "20m", 1),
    ] {
        let config = RunConfig::parse(&format!("version: 1\n{}", scale_down(stop, until))).unwrap();
        let mut world = World::from_config(&config).unwrap();
        world.run(Time::NEVER, &mut ());

        let notes = world.append_run_notes(Vec::new());
        let count = notes.iter().filter(|note| note.reason.starts_with("services.0.stop")).count();
        assert_eq!(count, expected, "stop {stop}, until {until}");
    }
}

#[test]
fn a_draining_replica_counts_as_capacity() {
    assert_eq!(measure(&scale_down("30s", "5m"), "layers.job.cpu.capacity"), 2.0);

    // The requests use 20 core minutes. One replica exists for 20 minutes, and the other for 10.
    let utilisation = measure(&scale_down("30s", "20m"), "layers.job.cpu.utilisation");
    assert!((utilisation - 2.0 / 3.0).abs() < 1e-3, "{utilisation}");
}

#[test]
fn borrowed_cores_do_not_raise_the_utilisation_above_one() {
    let scenario = "until: 5s
nodes: [{name: worker, cpu: 4}]
services: [{name: web, placed_on: [worker], requests: {cpu: 1}}]
workload: [{class: web, served_by: web, threads: 4, timeout: 1m, tasks: [{work: 9s}, {work: 9s}]}]";
    assert_eq!(measure(scenario, "layers.web.cpu.mean_busy"), 2.0);
    assert_eq!(measure(scenario, "layers.web.cpu.utilisation"), 1.0);
}
