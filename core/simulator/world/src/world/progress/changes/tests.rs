//! The liveness check must fail when a request or a membership change is forgotten. No scenario
//! forgets one, so these tests take away the timer that would repeat it.

use crate::progress::ChangeKind;
use crate::world::{Timer, World};
use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;

const REQUESTED_AT: Time = Time(2_000_000);

/// The time of the request plus the bound: 10 s, 20 election timeouts and 20 round trips.
const DEADLINE: Time = Time(18_200_000);

/// Returns a world with three healthy control nodes, just after `request`.
fn world_after(request: &str) -> World {
    let text = format!(
        "version: 1
until: 60s
control: {{raft: {{nodes: 3}}}}
network: {{latency: {{fixed: 5ms}}}}
nodes: [{{name: w1}}]
services: [{{name: web}}]
script: [{{at: 2s, {request}}}]"
    );
    let scenario = Scenario::parse(&text).expect("the scenario parses");
    let mut world = World::new(&scenario).expect("the scenario is valid");
    world.run(REQUESTED_AT, &mut ());
    world
}

fn assert_stuck_after_the_bound(mut world: World, kind: ChangeKind, sentence: &str) {
    world.run(DEADLINE, &mut ());
    assert_eq!(world.progress().stuck_changes, []);

    world.run(Time(DEADLINE.0 + 1), &mut ());
    let progress = world.progress();
    assert!(progress.violates_liveness());
    let [change] = &progress.stuck_changes[..] else { panic!("{progress:?}") };
    assert_eq!((change.kind, change.cause), (kind, None));
    assert_eq!(change.sentence, sentence);
}

#[test]
fn a_request_that_is_never_sent_violates_liveness() {
    // The open request comes from another run, without its message and its timer.
    let requests = world_after("drain: w1").control_plane.replicated.unwrap().gateway.requests;
    let mut world = world_after("snapshot: n1");
    world.control_plane.replicated.as_mut().unwrap().gateway.requests = requests;
    world.containers.last_request_at = REQUESTED_AT;

    let sentence = "A request has been waiting to be recorded since 2s.";
    assert_stuck_after_the_bound(world, ChangeKind::Request, sentence);
}

#[test]
fn a_membership_change_that_is_not_continued_violates_liveness() {
    // The first of these changes stops with a learner that has caught up.
    for voters in ["[n1, n2, n3, n4]", "[n3], way: single"] {
        let mut world = world_after(&format!("set_replicas: {{voters: {voters}}}"));
        world.timeline.event_queue.remove_matching(Timer::MembershipOperator);

        let sentence = "A membership change has been unfinished since 2s.";
        assert_stuck_after_the_bound(world, ChangeKind::Membership, sentence);
    }
}
