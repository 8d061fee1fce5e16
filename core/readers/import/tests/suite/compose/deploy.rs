//! Tests of importing the `deploy` section of a Docker Compose file: replicas, resources, placement
//! and updates.

use super::{ImportedProject, import_compose};
use switchyard_base::clock::Time;
use switchyard_scenario::{Amounts, Portion, ServiceKind};
use switchyard_world::world::World;

#[test]
fn limits_reserve_nothing() {
    let project = import_compose(
        "services:
  web: {image: nginx, deploy: {replicas: 3, resources: {limits: {cpus: '4', memory: 12G}}}}
  old: {image: nginx, cpus: 3, mem_limit: 2g, mem_reservation: 512m}
  both: {image: x, deploy: {resources: {limits: {cpus: '1'}, reservations: {cpus: '0.25', memory: 64M}}}}
  none: {image: x, cpus: 0, mem_limit: 0}
",
    );
    let requests =
        |name: &str| [project.service(name).requests.cpu, project.service(name).requests.memory];
    assert_eq!(requests("web"), [Some(0.0), Some(0.0)]);
    assert_eq!(requests("old"), [Some(0.0), Some(512.0)]);
    assert_eq!(requests("both"), [Some(0.25), Some(64.0)]);
    assert_eq!(project.service("none").limits, Amounts::default());
    let view = project.run_to_end(&[("script", "[{at: 30s, crash: w1}]"), ("until", "300s")]);
    assert_eq!(
        view.services.iter().map(|service| service.ready).collect::<Vec<_>>(),
        [3, 1, 1, 1],
        "two machines are enough"
    );
}

/// Runs the scenario, and returns the node names of each service's containers, in service order.
fn container_nodes(project: &ImportedProject, overrides: &[(&str, &str)]) -> Vec<Vec<String>> {
    let view = project.run_to_end(overrides);
    let nodes_of = |service| {
        let nodes = view
            .containers
            .iter()
            .filter(|container| container.service == service)
            .filter_map(|container| container.node);
        let mut names: Vec<_> = nodes
            .map(|id| view.workers.iter().find(|node| node.id == id).unwrap().name.clone())
            .collect();
        names.sort();
        names
    };
    view.services.iter().map(|service| nodes_of(service.id)).collect()
}

#[test]
fn generated_machines_satisfy_constraints() {
    let project = import_compose(
        "services:
  a: {image: x, deploy: {placement: {constraints: ['node.role == worker', 'node.labels.zone==a']}}}
  b: {image: x, deploy: {placement: {constraints: [node.role==manager]}}}
  c: {image: x, deploy: {placement: {constraints: ['node.hostname == storage-1', node.platform.os == linux]}}}
  d: {image: x, deploy: {placement: {constraints: ['engine.labels.disk != slow', node.platform.arch == x86_64]}}}
  e: {image: x, deploy: {placement: {constraints: {disktype: ssd}}}}
",
    );
    project.expect_import_notice("machines are made up with what the file asks for");
    project.expect_final_containers(&[("a", 1), ("b", 1), ("c", 1), ("d", 1), ("e", 1)]);
    let nodes = container_nodes(&project, &[]);
    assert_eq!(nodes[2], ["storage-1"]);
    assert_ne!(nodes[0], nodes[1], "no machine is a worker and a manager");
}

#[test]
fn a_global_service_has_one_container_on_each_machine() {
    let project = import_compose(
        "services: {agent: {image: agent, deploy: {mode: global}}, web: {image: web}}",
    );
    assert_eq!(project.service("agent").kind, ServiceKind::Daemon);
    assert_eq!(container_nodes(&project, &[])[0], ["w1", "w2", "w3"]);
    assert_eq!(container_nodes(&project, &[("nodes.0.count", "5")])[0].len(), 5);
}

#[test]
fn swarm_jobs_run_to_completion() {
    let project = import_compose(
        "services:
  once: {image: x, deploy: {mode: replicated-job, replicas: 4, max_concurrent: 2}}
  each: {image: x, deploy: {mode: global-job}}
",
    );
    assert_eq!(project.service("once").kind, ServiceKind::Job);
    assert_eq!(project.service("once").parallelism, Some(2));
    project.expect_final_containers(&[("once", 4), ("each", 3)]);
}

#[test]
fn containers_are_replaced_one_by_one_and_stopped_first() {
    let project = import_compose(
        "services:
  a: {image: x, scale: 8}
  b: {image: x, deploy: {replicas: 8, update_config: {delay: 5s}}}
  c: {image: x, deploy: {replicas: 8, update_config: {parallelism: 2, order: start-first}}}
  d: {image: x, deploy: {replicas: 8, update_config: {parallelism: 0}}}
",
    );
    let update =
        |name: &str| (project.service(name).update.surge, project.service(name).update.unavailable);
    assert_eq!(update("a"), (Portion::Count(0), Portion::Count(1)));
    assert_eq!(update("b"), (Portion::Count(0), Portion::Count(1)));
    assert_eq!(update("c"), (Portion::Count(2), Portion::Count(0)));
    assert_eq!(update("d"), (Portion::Count(0), Portion::Percent(100)));
}

#[test]
fn max_replicas_per_node_is_enforced() {
    let one_per_node = import_compose(
        "services: {db: {image: x, deploy: {replicas: 5, placement: {max_replicas_per_node: 1}}}}",
    );
    assert_eq!(container_nodes(&one_per_node, &[])[0], ["w1", "w2", "w3", "w4", "w5"]);
    let two_per_node = import_compose(
        "services: {db: {image: x, deploy: {replicas: 6, placement: {max_replicas_per_node: 2}}}}",
    );
    let crashed =
        container_nodes(&two_per_node, &[("script", "[{at: 30s, crash: w1}]"), ("until", "600s")]);
    assert_eq!(
        crashed[0].iter().filter(|name| *name != "w1").collect::<Vec<_>>(),
        ["w2", "w2", "w3", "w3"]
    );
}

#[test]
fn containers_spread_over_the_label_that_they_prefer() {
    let project = import_compose(
        "services:
  web: {image: x, deploy: {replicas: 6, placement: {preferences: [{spread: node.labels.datacenter}]}}}
",
    );
    assert_eq!(project.service("web").spread[0].topology, "datacenter");
    project.expect_final_containers(&[("web", 6)]);
}

#[test]
fn a_replacement_waits_until_the_old_container_has_stopped() {
    let text =
        "services: {web: {image: x, deploy: {replicas: 2, update_config: {order: stop-first}}}}";
    let imported =
        switchyard_import::open_with_loader(None, "compose.yaml", text.as_bytes(), &|_| None);
    let overrides =
        [("services.0.stop", "30s"), ("script", "[{at: 10s, update: {service: web, image: y}}]")];
    let scenario = imported.unwrap().scenario.into_overridden(&overrides).unwrap();
    let mut world = World::new(&scenario).unwrap();

    for (seconds, updated) in [(39, 0), (45, 1), (69, 1), (80, 2)] {
        world.run(Time(seconds * 1_000_000), &mut ());
        let containers = world.view().containers;
        assert_eq!(containers.len(), 2, "at {seconds} s");
        let new = containers.iter().filter(|container| container.image == "y");
        assert_eq!(new.count(), updated, "at {seconds} s");
    }
}
