//! Checks the pictures of two examples from lectures: a queue that outlives its leader, and given
//! logs.

use super::drawn_state::row_labels;
use super::{SIZES, draw};
use crate::follow::unfinished::tasks_awaiting_leader;
use crate::pictures::cluster::PICTURE;
use crate::pictures::test_support::{RenderedPicture, player};
use crate::pictures::{Canvas, Parts};
use crate::text::{Lang, Text};
use crate::wording::sandbox::send_label;
use switchyard_api::clock::Time;
use switchyard_api::consensus::Index;
use switchyard_api::view::{ControlView, EntryKind};
use switchyard_support::Edited as _;

/// Tasks C, D and E wait for the two workers when the leader crashes.
const CRASH: &str = "{version: 1, until: 20s, nodes: [{count: 2}], control: {raft: {nodes: 3}},
    workload: [{tasks: [{name: A, work: 10s, arrival: 1s}, {name: B, work: 5s, arrival: 1s},
        {name: C, work: 3s, arrival: 1s}, {name: D, work: 6s, arrival: 1s},
        {name: E, work: 1s, arrival: 1s}]}],
    policies: {binding: late}, script: [{at: 5.9s, crash: leader}]}";
/// The longest log loses, and n2 leads term 10.
const LONGEST_LOG: &str = "{version: 1, until: 3s, nodes: [], network: {latency: 15ms},
    control: {raft: {nodes: 3, pre_vote: false, election_timeout_min: 60s, election_timeout_max: 61s}},
    logs: {n1: [5, 6, 7], n2: [5, 8], n3: [5, 8]},
    script: [{at: 100ms, timeout: n1}, {at: 1s, timeout: n2}]}";

#[test]
fn queued_tasks_stay_in_sight_while_there_is_no_leader() {
    let mut player = player(CRASH);
    for (millis, expected) in [(5_890, ""), (5_950, "CDE"), (7_000, "")] {
        player.seek(Time(millis * 1_000));
        let frame = player.frame();
        let names: String = tasks_awaiting_leader(&frame).iter().map(|it| &*it.task.name).collect();
        assert_eq!(names, expected, "{millis} ms");
    }

    player.seek(Time(5_950_000));
    let frame = player.frame();
    for (size, reason) in [
        (SIZES[0], "In the log, waiting for a leader"),
        ([720.0, 400.0], "In the log, waiting for a leader"),
        (SIZES[1], "No leader"),
    ] {
        let drawn = RenderedPicture::draw(PICTURE, &Canvas::new(&frame, Lang::En, size));
        let texts: Vec<_> = drawn.texts.iter().map(|(text, ..)| text.as_str()).collect();
        for name in ["C", "D", "E"] {
            assert!(texts.contains(&name), "{name} at {size:?}: {texts:?}");
        }
        assert!(texts.join(" ").contains(reason), "{size:?}: {texts:?}");
        assert!(!texts.concat().contains("in transit"), "{size:?}: {texts:?}");
        assert_eq!(drawn.layout_errors(size), [""; 0]);
    }
}

#[test]
fn only_a_task_that_the_log_has_waits_there() {
    // Tasks keep arriving over a slow network, also while there is no leader.
    let source = "workload: [{class: web, arrivals: {poisson: {rate: 40}}, service: {exponential: {mean: 1s}}}, {";
    let text = CRASH.edited("workload: [{", source).edited("5.9s", "2s");
    let mut player = player(&text.edited("until: 20s", "until: 3s, network: {latency: 20ms}"));
    let mut checked = 0;
    for millis in (0..2_400).step_by(10) {
        player.seek(Time(millis * 1_000));
        let frame = player.frame();
        for detail in tasks_awaiting_leader(&frame) {
            let world = frame.world();
            let has_task = |node: &ControlView| {
                let log = world.replica_log(node.id).expect("the node has a log");
                (1..=node.replica.last_index.0)
                    .filter_map(|index| log.entry(Index(index)))
                    .any(|it| it.what == EntryKind::Submit && it.task == Some(detail.task.id))
            };
            let copies = frame.view.control.iter().filter(|node| has_task(node)).count();
            assert!(copies >= 2, "{} at {millis} ms", detail.task.name);
            checked += 1;
        }
    }
    assert!(checked > 100, "{checked}");
}

#[test]
fn given_entries_are_labelled_with_their_terms() {
    let mut player = player(LONGEST_LOG);
    player.seek(Time(50_000));
    let frame = player.frame();
    let labels = row_labels(&draw(&frame, SIZES[0]), "n1");
    let labels: Vec<_> = labels.iter().map(|(label, _)| label.as_str()).collect();
    assert_eq!(labels[..3], ["5", "6", "7"]);

    // In plain words too, only the entry of a leader of the run is called a leader's.
    player.seek(Time(1_031_000));
    let frame = player.frame();
    let mut canvas = Canvas::new(&frame, Lang::En, SIZES[0]);
    canvas.interaction.hidden = Parts::hidden_by_list("roles,terms,logs").unwrap();
    let texts = RenderedPicture::draw(PICTURE, &canvas).texts;
    assert_eq!(texts.iter().filter(|(text, ..)| text == "new leader").count(), 1);
}

#[test]
fn only_a_scenario_with_a_workload_offers_to_send_a_task() {
    let label = |text| send_label(player(text).session().borrow().model());
    assert_eq!(label(CRASH), Text::SendTask);
    assert_eq!(label(LONGEST_LOG), Text::SendWrite);
}
