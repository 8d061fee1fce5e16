//! Tests the scenarios that result from choosing protocols.

use super::*;
use crate::layout::protocols::availability_cell;
use crate::player::Player;

pub const KEYS: [&str; 6] = ["raft", "paxos", "multi_paxos", "zab", "vr", "primary_backup"];

fn choose(scenario: &Scenario, keys: &[&str]) -> Scenario {
    let control = |key: &&str| {
        let current = scenario.control.clone().filter(|control| control.key() == *key);
        current.or(ControlPolicy::new(key)).unwrap()
    };
    with_protocols(scenario, &keys.iter().map(control).collect::<Vec<_>>(), Lang::En)
}

/// Returns the sandbox under the protocols with these `keys`.
pub fn sandbox_with(keys: &[&str]) -> Scenario {
    choose(&builtin::scenario(OPENING_KEY).unwrap(), keys)
}

#[test]
fn no_pair_of_healthy_protocols_is_shown_as_down() {
    for (index, first) in KEYS.into_iter().enumerate() {
        for second in &KEYS[index + 1..] {
            let mut player = Player::new(sandbox_with(&[first, second])).unwrap();
            assert!(player.frame().unused_setting_notes.is_empty(), "{first}, {second}");
            for millis in (0..20_000).step_by(430) {
                player.seek(Time(millis * 1_000));
                for lane in &player.frame_after_catch_up().protocol_frames {
                    let status = availability_cell(lane, Lang::En);
                    assert!(!status.is_bad, "{first}, {second}, {millis} ms: {}", status.text);
                }
            }

            let lanes = player.frame().protocol_frames.clone();
            let probes = lanes.iter().map(|lane| lane.view.metrics.probe.unwrap());
            let results: Vec<_> = probes.map(|it| (it.answered > 30, it.total_outage)).collect();
            assert_eq!(results, [(true, 0.0); 2], "{first}, {second}");
        }
    }
}

#[test]
fn a_crashed_leader_is_shown_as_down() {
    let mut player = Player::new(sandbox_with(&["raft", "zab"])).unwrap();
    player.seek(Time(5_000_000));
    player.apply_input(Input::Crash("leader".to_owned())).unwrap();
    for (seconds, is_down) in [(6, true), (15, false)] {
        player.seek(Time(seconds * 1_000_000));
        for lane in &player.frame_after_catch_up().protocol_frames {
            assert_eq!(availability_cell(lane, Lang::En).is_bad, is_down);
        }
    }
}

#[test]
fn a_choice_in_the_sandbox_does_not_depend_on_earlier_choices() {
    for earlier in [&["primary_backup"][..], &["zab", "vr"], &["raft", "paxos"]] {
        let earlier = sandbox_with(earlier);
        assert_eq!(Some(choose(&earlier, &["raft"])), builtin::scenario(OPENING_KEY));
        assert_eq!(choose(&earlier, &["zab"]), sandbox_with(&["zab"]));
    }
}

#[test]
fn a_comparison_keeps_the_probe_of_its_scenario() {
    let scenario = builtin::scenario("protocols-order").unwrap();
    let changed = choose(&scenario, &["raft", "vr"]);
    assert_eq!(changed.compare.unwrap().probe, scenario.compare.unwrap().probe);
}
