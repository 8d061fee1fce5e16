//! The liveness check must fail when a step is lost. No scenario loses one, so these tests change
//! the ledger or a worker behind the leader's back.

use crate::ledger::{Command, ContainerCommand};
use crate::progress::ChangeKind;
use crate::view::ContainerStatus;
use crate::world::World;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ContainerId, NodeId, ServiceId};
use switchyard_scenario::Scenario;
use switchyard_trace::trace::{DisplacementReason, StopReason};

const WEB: ContainerId = ContainerId(0);
const W1: NodeId = NodeId(0);

/// Returns a world in which `web-1` is ready on `w1`. A long task keeps the clock going, and the
/// bound is 10 s.
fn healthy_world(other_service: &str) -> World {
    let text = format!(
        "version: 1
until: 60s
nodes: [{{name: w1, cpu: 4}}]
workload: [{{tasks: [{{work: 100s}}]}}]
services: [{{name: web, placed_on: [w1]}}, {other_service}]"
    );
    let scenario = Scenario::parse(&text).expect("the scenario parses");
    let mut world = World::new(&scenario).expect("the scenario is valid");
    world.run(Time::ZERO, &mut ());
    world
}

fn assert_stuck_after_the_bound(mut world: World, kind: ChangeKind) {
    world.run(Time(10_000_000), &mut ());
    assert_eq!(world.progress().stuck_changes, [], "{kind:?}");

    world.run(Time(10_000_001), &mut ());
    let progress = world.progress();
    assert!(progress.violates_liveness(), "{kind:?}");
    assert_eq!(progress.stuck_changes[0].kind, kind);
}

#[test]
fn a_commit_without_a_reaction_violates_liveness() {
    let stop = ContainerCommand::Stop { container: WEB, reason: StopReason::Scaled };
    let reason = DisplacementReason::NodeLost;
    let displace = ContainerCommand::Displace { container: WEB, node: W1, attempt: 1, reason };
    let scale = ContainerCommand::Scale { service: ServiceId(0), replicas: 2, order: 1 };

    for (command, kind) in [
        (Command::Container(stop), ChangeKind::Stop),
        (Command::Container(displace), ChangeKind::Stop),
        (Command::Container(scale), ChangeKind::Orchestrate),
        (Command::NodeDown { node: W1, silence: Duration::ZERO }, ChangeKind::Evict),
    ] {
        let mut world = healthy_world("");
        world.control_plane.ledger_mut().apply(&command);
        assert_stuck_after_the_bound(world, kind);
    }
}

#[test]
fn a_lost_report_violates_liveness() {
    let mut world = healthy_world("");
    world.workers[W1].agent.hosted[0].reported.status = ContainerStatus::Unhealthy;
    assert_stuck_after_the_bound(world, ChangeKind::Report);
}

#[test]
fn a_container_that_keeps_restarting_does_not_hide_a_missing_one() {
    let mut world = healthy_world("{name: flaky, fails: {after: {fixed: 1s}}}");
    world.workers[W1].agent.hosted.remove(0);
    assert_stuck_after_the_bound(world, ChangeKind::Run);
}
