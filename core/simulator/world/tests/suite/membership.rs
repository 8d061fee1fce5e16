//! Membership changes that meet dead nodes, lost leaders and each other.

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_world::world::World;

/// Runs Raft for 6 s with n1 as its first leader, and with a write every 100 ms.
fn run(nodes: u8, steps: &str) -> World {
    let text = format!(
        "{{version: 1, until: 6s, control: {{raft: {{nodes: {nodes}}}}}, nodes: [],
          network: {{latency: {{fixed: 5ms}}}}, compare: {{probe: 100ms}},
          script: [{{at: 0s, timeout: n1}}, {steps}]}}"
    );
    let mut world = World::new(&Scenario::parse(&text).unwrap()).unwrap();
    world.run(Time::NEVER, &mut ());
    assert_eq!(world.violation(), None, "{steps}");
    world
}

/// Checks the numbers of the voters and learners that the last leader has committed.
#[track_caller]
fn assert_members(world: &World, voters: &[u8], learners: &[u8]) {
    let view = world.view();
    let leader = &view.control.iter().find(|node| node.serving).expect("a node leads").replica;
    let numbers = [leader.membership.voters, leader.membership.learners]
        .map(|set| Vec::from_iter(set.iter().map(|id| id.0 + 1)));
    assert_eq!(numbers, [voters, learners]);
    assert!(leader.membership_index <= leader.commit_index);
}

#[test]
fn a_joint_change_waits_for_its_new_voters() {
    let steps =
        "{at: 2s, set_replicas: {voters: [n1, n4, n5]}}, {at: 2s, crash: n4}, {at: 2s, crash: n5}";
    assert_members(&run(3, steps), &[1, 2, 3], &[4, 5]);

    let world = run(3, &format!("{steps}, {{at: 4s, restart: n4}}, {{at: 4s, restart: n5}}"));
    assert_members(&world, &[1, 4, 5], &[]);
    assert_eq!(world.view().control_tally.offices, 1);
}

#[test]
fn a_joint_change_does_not_wait_for_an_old_voter() {
    let world = run(3, "{at: 1s, crash: n3}, {at: 2s, set_replicas: {voters: [n1, n3, n4]}}");
    assert_members(&world, &[1, 3, 4], &[]);
}

#[test]
fn a_learner_that_caught_up_and_then_died_gets_no_vote() {
    for request in ["promote: n2", "set_replicas: {voters: [n1, n2]}"] {
        let steps =
            format!("{{at: 1s, add_learner: n2}}, {{at: 2s, crash: n2}}, {{at: 3s, {request}}}");
        assert_members(&run(1, &steps), &[1], &[2]);
    }
}

#[test]
fn single_changes_remove_unresponsive_voters_first() {
    for fault in ["crash", "pause", "isolate", "fill_disk"] {
        let steps = format!(
            "{{at: 2s, {fault}: n4}}, {{at: 2s, {fault}: n5}},
             {{at: 2s, set_replicas: {{voters: [n1, n2], way: single}}}}"
        );
        assert_members(&run(5, &steps), &[1, 2], &[]);
    }
}

#[test]
fn a_passing_fault_does_not_get_a_live_voter_removed_before_a_dead_one() {
    // Without n2, the voters n1, n3, n4 and n5 would never have a majority.
    for lasting in ["crash", "isolate"] {
        for (fault, repair) in [
            ("cut: {from: n1, to: n2}", "heal: all"),
            ("isolate: n1", "heal: all"),
            ("crash: n2", "restart: n2"),
            ("pause: n2", "resume: n2"),
            ("fill_disk: n2", "free_disk: n2"),
            ("slow: {node: n2, delay: 200ms}", "slow: {node: n2, delay: 0s}"),
        ] {
            let steps = format!(
                "{{at: 1s, {lasting}: n3}}, {{at: 1s, {lasting}: n5}}, {{at: 2s, {fault}}},
                 {{at: 2010ms, set_replicas: {{voters: [n1, n4, n5], way: single}}}},
                 {{at: 3s, {repair}}}, {{at: 3s, isolate: n3}}, {{at: 3s, isolate: n5}}"
            );
            assert_members(&run(5, &steps), &[1, 4, 5], &[]);
        }
    }
}

#[test]
fn a_removal_that_restores_the_majority_does_not_wait() {
    let steps = "{at: 2s, crash: n3}, {at: 2s, crash: n4},
        {at: 2s, set_replicas: {voters: [n1, n2], way: single}}";
    assert_members(&run(4, steps), &[1, 2], &[]);
}

#[test]
fn a_change_that_is_lost_with_its_leader_is_requested_again() {
    for request in ["remove_member: n3", "set_replicas: {voters: [n1, n2], way: single}"] {
        let steps =
            format!("{{at: 2s, isolate: n1}}, {{at: 2010ms, {request}}}, {{at: 4s, heal: all}}");
        assert_members(&run(3, &steps), &[1, 2], &[]);
    }
}

#[test]
fn a_refused_step_waits_for_its_turn() {
    let world = run(5, "{at: 2s, remove_member: n4}, {at: 2s, remove_member: n5}");
    assert_members(&world, &[1, 2, 3], &[]);

    let world =
        run(3, "{at: 2s, remove_member: n3}, {at: 2s, add_learner: n4}, {at: 2s, promote: n4}");
    assert_members(&world, &[1, 2, 4], &[]);
}

#[test]
fn the_later_of_two_requests_wins() {
    let cases: [(&str, &str, &[u8], &[u8]); 5] = [
        ("add_learner: n5", "remove_member: n5", &[1, 2, 3], &[]),
        ("remove_member: n3", "promote: n3", &[1, 2, 3], &[]),
        ("remove_member: n3", "add_learner: n3", &[1, 2], &[3]),
        ("remove_member: n3", "set_replicas: {voters: [n1, n2, n3]}", &[1, 2, 3], &[]),
        ("set_replicas: {voters: [n1, n2]}", "promote: n3", &[1, 2, 3], &[]),
    ];
    // The leader is either free for the first request, or still busy with the removal of n4.
    for time in ["1s", "2s"] {
        for (first, second, voters, learners) in cases {
            let steps = format!(
                "{{at: {time}, remove_member: n4}}, {{at: 2s, {first}}}, {{at: 2s, {second}}}"
            );
            let world = run(4, &steps);
            assert!(world.skipped_steps().is_empty(), "{steps}");
            assert_members(&world, voters, learners);
        }
    }
}

#[test]
fn the_removal_of_the_last_voter_is_skipped_with_a_note() {
    let world = run(2, "{at: 2s, remove_member: n2}, {at: 2s, remove_member: n1}");
    assert_members(&world, &[1], &[]);
    assert!(world.skipped_steps()[0].to_string().contains("no voting member would be left"));
}

#[test]
fn a_new_voter_is_excused_from_one_quorum_check() {
    // n1 leads from 20 ms and checks every 300 ms, so at 2,120 ms. n2 answers at 2,125 ms.
    let steps = "{at: 1s, remove_member: n2}, {at: 2115ms, promote: n2}";
    assert_eq!(run(2, steps).view().control_tally.offices, 1);

    let world = run(2, &format!("{steps}, {{at: 2116ms, crash: n2}}"));
    assert!(!world.view().control[0].serving);
}

#[test]
fn a_learner_that_keeps_pace_with_a_steady_load_gets_its_vote() {
    // About 18 entries are written in each round trip, so some learner always lacks a few.
    for (method, pipelining) in [("single", true), ("joint", false)] {
        let text = format!(
            "{{version: 1, until: 8s, nodes: [], compare: {{probe: 5ms}},
              control: {{raft: {{nodes: 3, catch_up_entries: 0, pipelining: {pipelining}}}}},
              network: {{latency: {{uniform: {{low: 40ms, high: 50ms}}}}}},
              script: [{{at: 0s, timeout: n1}},
              {{at: 1s, set_replicas: {{voters: [n1, n2, n3, n4, n5, n6, n7], way: {method}}}}}]}}"
        );
        let mut world = World::new(&Scenario::parse(&text).unwrap()).unwrap();
        world.run(Time::NEVER, &mut ());
        assert_members(&world, &[1, 2, 3, 4, 5, 6, 7], &[]);
    }
}

#[test]
fn a_dead_learner_does_not_hold_up_the_promotion_of_another() {
    let steps = "{at: 1s, add_learner: n4}, {at: 1s, crash: n4}, {at: 2s, promote: n4},
        {at: 3s, add_learner: n5}, {at: 3s, promote: n5}";
    assert_members(&run(3, steps), &[1, 2, 3, 5], &[4]);
}

#[test]
fn a_refused_transfer_gets_a_note() {
    let world =
        run(3, "{at: 1s, remove_member: n3}, {at: 2s, transfer: n3}, {at: 3s, transfer: n2}");
    assert_eq!(world.skipped_steps().len(), 1);
    assert!(world.skipped_steps()[0].to_string().contains("n3 is not a voter"));
}
