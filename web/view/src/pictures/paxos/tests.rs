use super::decree::DecreeHistory;
use super::{PICTURE, knob};
use crate::pictures::test_support::{self, DESKTOP_SIZE, RenderedPicture};
use crate::player::Player;
use crate::text::Lang;
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::consensus::{Datum, paxos};
use switchyard_api::scenario::Scenario;
use switchyard_api::scenario::model::Model;
use switchyard_api::subject::PictureKind;

const MANY_DECREES: &str = "version: 1
until: 1s
control: paxos
nodes: [{count: 2}]
workload: [{class: a, arrivals: {deterministic: {every: 30ms}}, service: {fixed: 20ms}}]
network: {latency: {uniform: {low: 2ms, high: 9ms}}, loss: 0.05}
script: [{at: 10ms, timeout: n1}, {at: 400ms, crash: n1}]";
const NINE_NODES: &str = "version: 1
until: 200ms
control: {paxos: {nodes: 9, election_timeout_min: 12ms, election_timeout_max: 14ms, heartbeat: 10ms}}
nodes: []
network: {latency: {fixed: 10ms}}";
const SINGLE_NODE: &str = "version: 1\nuntil: 1s\ncontrol: {paxos: {nodes: 1}}\nnodes: []";

fn caption_at(player: &mut Player, at: Time) -> String {
    player.seek(at);
    (PICTURE.caption)(&player.frame(), Lang::En).text
}

/// Runs `scenario` and returns the latest decree's number of ballots and whether a value was
/// chosen.
fn outcome(scenario: Scenario) -> (usize, bool) {
    let mut player = Player::new(scenario).unwrap();
    player.seek(Time::NEVER);
    let frame = player.frame();
    let has_entries = player.view().control_tally.entries > 0;
    let decree = DecreeHistory::from_frame(&frame);
    assert_eq!(decree.chosen().is_some(), has_entries);
    (decree.ballots().count(), has_entries)
}

#[test]
fn picture_is_legible_for_every_scenario() {
    let scenario_with_injected_bug = paxos::PROFILE.mistakes[1].example;
    test_support::assert_picture_invariants(
        PictureKind::Paxos,
        &[MANY_DECREES, NINE_NODES, SINGLE_NODE, scenario_with_injected_bug],
    );
}

#[test]
fn ballots_match_the_durable_state_of_the_acceptors() {
    test_support::for_each_frame(&mut test_support::player("paxos-duel"), 23, |frame| {
        let decree = DecreeHistory::from_frame(frame);
        let drawn = RenderedPicture::render(frame, Lang::En, DESKTOP_SIZE);
        for node in &frame.view.control {
            for (phase, (_, stored)) in node.details.as_ref().unwrap().durable.iter().enumerate() {
                let agreed =
                    decree.ballots().filter(|attempt| attempt.agreed[phase].contains(node.id));
                let highest =
                    agreed.map(|attempt| attempt.ballot).max().unwrap_or_default().to_string();
                let texts = drawn.texts_of(&format!("acceptor-{}", node.id.0));
                assert!(
                    texts[2 + 2 * phase].starts_with(if highest == "0" {
                        "nothing"
                    } else {
                        &highest
                    }),
                    "{texts:?}"
                );
                assert_eq!(*stored, Datum::Text(highest));
            }
        }

        let is_label = |text: &str| {
            ["Prepare ", "Promise ", "Accept ", "Accepted ", "× Nack "]
                .iter()
                .any(|prefix| text.starts_with(prefix))
        };
        assert_eq!(
            drawn.texts.iter().filter(|(text, ..)| is_label(text)).count(),
            frame.view.messages.len()
        );

        assert_eq!(drawn.texts_of("verdict")[0], "Nothing chosen yet");
        let row_ys: Vec<_> =
            drawn.items_with_prefix("ballot-").iter().map(|(_, (_, y))| *y).collect();
        assert!(row_ys.windows(2).all(|pair| pair[0] < pair[1]));
    });
}

#[test]
fn a_value_is_chosen_before_anybody_knows_and_binds_the_next_proposer() {
    let mut player = test_support::player("paxos-lock");
    for (millis, caption) in [
        (1_000, "X was chosen in ballot 1.1, after 40 ms. Ballots started: 2."),
        (
            56,
            "At 55 ms, n3 had to propose X in ballot 2.3: an acceptor had accepted it in ballot 1.1.",
        ),
        (51, "At 50 ms, n1 learned that X was chosen."),
        (41, "At 40 ms, X was chosen: n1 and n2 had accepted it in ballot 1.1."),
        (31, "At 30 ms, n1 had a majority of promises in ballot 1.1 and proposed X."),
        (1, "No node has started a ballot yet."),
    ] {
        assert_eq!(
            caption_at(
                &mut player,
                if millis < 1_000 { Time(millis * 1_000) } else { Time::NEVER }
            ),
            caption
        );
    }
    let lock = builtin::scenario("paxos-lock").unwrap();
    // The knob is the picture's control for rerunning the scenario with another value of one
    // parameter.
    let early = knob(&Model::new(&lock), Lang::En).unwrap().choices[0].apply_to(&lock).unwrap();
    assert!(
        caption_at(&mut Player::new(early).unwrap(), Time::NEVER)
            .starts_with("Z was chosen in ballot 1.3")
    );
}

#[test]
fn the_duel_is_a_livelock_that_a_random_wait_ends() {
    for seed in 1..=6 {
        let duel =
            builtin::scenario("paxos-duel").unwrap().with(&[("seed", &seed.to_string())]).unwrap();
        assert_eq!(outcome(duel.clone()), (26, false), "seed {seed}");
        for crash_step in ["{at: 1ms, crash: n1}", "{at: 1ms, crash: n2}"] {
            let path = if crash_step.contains("n1") { "script.0" } else { "script.1" };
            assert!(
                outcome(duel.with(&[(path, crash_step)]).unwrap()).1,
                "either proposer succeeds alone"
            );
        }
        let labels = ["up to 5 ms", "up to 20 ms", "up to 100 ms"];
        let choices = knob(&Model::new(&duel), Lang::En).unwrap().choices;
        for wait in labels.map(|label| choices.iter().find(|choice| choice.label == label).unwrap())
        {
            let (ballots, is_chosen) = outcome(wait.apply_to(&duel.clone()).unwrap());
            assert!(is_chosen, "seed {seed}, {}: {ballots} ballots", wait.label);
            assert!(ballots < 13, "seed {seed}, {}: {ballots} ballots", wait.label);
        }
    }
}

#[test]
fn caption_reports_a_violation_for_every_deliberate_bug() {
    for bug in paxos::PROFILE.mistakes {
        let caption = caption_at(&mut test_support::player(bug.example), Time::NEVER);
        assert!(caption.starts_with("Safety violated"), "{}: {caption}", bug.key);
    }
}

#[test]
fn playback_speed_is_one_hundredth() {
    for key in ["paxos-lock", "paxos-duel"] {
        assert_eq!(test_support::player(key).frame().speed.label(), "1/100×");
    }
}

#[test]
fn heartbeats_do_not_displace_the_chosen_value() {
    let lock = builtin::scenario("paxos-lock").unwrap().with(&[("until", "200s")]).unwrap();
    let mut player = Player::new(lock).unwrap();
    assert_eq!(
        caption_at(&mut player, Time::NEVER),
        "X was chosen in ballot 1.1, after 40 ms. Ballots started: 2."
    );
    assert_eq!(super::chosen_at(&player.frame()), Some(Time(40_000)));
}

#[test]
fn a_crash_takes_a_learned_value_from_its_node() {
    let description = |seed: u64, crash_millis: u64, millis: u64| {
        let mut player = test_support::player(&format!(
            "{{version: 1, seed: {seed}, until: 2s, control: {{paxos: {{nodes: 3}}}}, nodes: [],
              network: {{latency: {{uniform: {{low: 2ms, high: 20ms}}}}, loss: 0.2}},
              script: [{{at: 10ms, timeout: n1}}, {{at: 15ms, timeout: n2}},
                {{at: {crash_millis}ms, crash: n1}}, {{at: 900ms, restart: n1}}]}}"
        ));
        player.seek(Time(millis * 1_000));
        (PICTURE.describe)(&player.frame(), Lang::En)
    };
    assert_eq!(description(9, 83, 900)[1], "2 of 3 nodes know it.");
    // The ballots on the disk of n1 are those of the decree before the one that is shown.
    assert_eq!(description(15, 125, 340)[2], "Acceptor n1: promised nothing, accepted nothing.");
}
