//! A stopping container must excuse the tasks that wait for it, and no others. No scenario stalls a
//! dispatcher or a worker, so some of these tests change their state.

use crate::progress::Cause;
use crate::world::World;
use switchyard_base::clock::Time;
use switchyard_base::event_queue::TimerId;
use switchyard_base::ids::{NodeId, ReplicaId, Resources, TaskId};
use switchyard_scenario::Scenario;

const DISPATCHER: ReplicaId = ReplicaId(0);
const W1: NodeId = NodeId(0);

const LATE: &str = "policies: {binding: late}";
const SMALL: &str = "{arrival: 2s, work: 1s, cpu: 1}";
const LARGE: &str = "{arrival: 2s, work: 1s, cpu: 4}";

/// Returns a world at 1.5 s, in which a container holds 3 of the 4 processors of `w1` while it
/// stops for 100 s. `w2` has 1 processor.
fn stopping_world(settings: &str, tasks: &[&str]) -> World {
    let text = format!(
        "version: 1
until: 40s
nodes: [{{name: w1, cpu: 4}}, {{name: w2, cpu: 1}}]
services: [{{name: web, placed_on: [w1], requests: {{cpu: 3}}, stop: 100s}}]
workload: [{{tasks: [{}]}}]
script: [{{at: 1s, down: all}}]
{settings}",
        tasks.join(", ")
    );
    let scenario = Scenario::parse(&text).expect("the scenario parses");
    let mut world = World::new(&scenario).expect("the scenario is valid");
    world.run(Time(1_500_000), &mut ());
    world
}

/// Runs `world` to its end, and checks the cause of the wait and the number of stuck tasks.
#[track_caller]
fn assert_verdict(mut world: World, cause: Cause, stuck: u64) {
    world.run(Time::NEVER, &mut ());
    let unfinished = world.progress().unfinished.expect("a task is unfinished");
    assert_eq!((unfinished.cause, unfinished.stuck), (cause, stuck));
    assert_eq!(unfinished.is_violation, stuck > 0);
}

#[test]
fn a_task_that_fits_may_queue_behind_one_that_waits_for_the_container() {
    assert_verdict(stopping_world(LATE, &[LARGE, SMALL]), Cause::InProgress, 0);

    let replicated = format!("{LATE}\ncontrol: {{raft: {{nodes: 3}}}}");
    assert_verdict(stopping_world(&replicated, &[LARGE, SMALL]), Cause::InProgress, 0);
}

#[test]
fn a_batch_job_may_wait_for_the_container() {
    let settings = format!(
        "{LATE}\nbatch: {{jobs: [{{name: j, arrival: 3s,
          stages: [{{tasks: 3, gang: 3, service: {{fixed: 1s}}}}]}}]}}"
    );
    assert_verdict(stopping_world(&settings, &[LARGE]), Cause::InProgress, 0);
}

#[test]
fn a_dispatcher_that_overlooks_free_capacity_is_not_excused() {
    for tasks in [&[SMALL][..], &[SMALL, LARGE]] {
        let mut world = stopping_world(LATE, tasks);
        world.control_plane.dispatcher_mut(DISPATCHER).no_capacity_for = Some(Resources::default());
        assert_verdict(world, Cause::Idle, tasks.len() as u64);
    }
}

#[test]
fn a_dispatcher_that_would_not_use_the_resources_is_not_excused() {
    let mut world = stopping_world(LATE, &[LARGE]);
    world.control_plane.dispatcher_mut(DISPATCHER).set_up(W1, false);
    assert_verdict(world, Cause::Idle, 1);
}

#[test]
fn a_task_that_the_dispatcher_has_lost_is_not_excused() {
    let mut world = stopping_world(LATE, &[LARGE, LARGE]);
    world.run(Time(2_000_000), &mut ());
    world.control_plane.dispatcher_mut(DISPATCHER).central_queue.remove(TaskId(1));
    assert_verdict(world, Cause::Idle, 1);
}

#[test]
fn a_task_that_its_worker_has_forgotten_is_not_excused() {
    let mut world = stopping_world("policies: {binding: late, place: first_fit}", &[SMALL]);
    world.run(Time(2_000_000), &mut ());
    let timer = &mut world.workers[W1].host_server.running[0].timer;
    world.timeline.event_queue.cancel(std::mem::replace(timer, TimerId::NONE));
    assert_verdict(world, Cause::Idle, 1);
}

#[test]
fn a_task_may_wait_for_the_container_on_its_worker() {
    // The container is taken from its worker during the cut, so the dispatcher sees a free node.
    let text = "version: 1
until: 60s
nodes: [{name: w1, cpu: 4}]
policies: {detect: {heartbeat: 250ms, timeout: 1s}}
services: [{name: web, placed_on: [w1], requests: {cpu: 3}, stop: 100s}]
workload: [{tasks: [{arrival: 8s, work: 1s, cpu: 4}, {arrival: 9s, work: 1s, cpu: 1}]}]
script: [{at: 1s, isolate: w1}, {at: 4s, down: all}, {at: 5s, heal: all}]";
    let scenario = Scenario::parse(text).expect("the scenario parses");
    assert_verdict(World::new(&scenario).expect("the scenario is valid"), Cause::InProgress, 0);
}
