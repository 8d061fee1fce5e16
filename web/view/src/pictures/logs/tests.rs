use super::PICTURE;
use crate::frame::Frame;
use crate::pictures::test_support::{self, DESKTOP_SIZE, RenderedPicture};
use crate::player::Player;
use crate::text::Lang;
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::scenario::model::Model;
use switchyard_api::subject::PictureKind;

/// Returns a scenario whose control plane runs the consensus protocol `control`.
fn scenario_with_control(control: &str) -> String {
    format!(
        "version: 1
control: {control}
until: 1500ms
nodes: [{{count: 2}}]
workload: [{{class: a, arrivals: {{deterministic: {{every: 50ms}}}}, service: {{fixed: 20ms}}}}]
script: [{{at: 500ms, lying_disk: {{node: n1, writes: 4}}}}, {{at: 1s, crash: n1}}, {{at: 1200ms, restart: n1}}]"
    )
}

fn frame_at(scenario_key: &str, millis: u64) -> Frame {
    let mut player = test_support::player(scenario_key);
    player.seek(Time(millis * 1_000));
    player.frame()
}

fn caption_text(frame: &Frame) -> String {
    (PICTURE.caption)(frame, Lang::En).text
}

/// Returns the texts of the picture at the size of a laptop.
fn texts(frame: &Frame) -> Vec<String> {
    let drawn = RenderedPicture::render(frame, Lang::En, DESKTOP_SIZE);
    drawn.texts.into_iter().map(|(text, ..)| text).collect()
}

fn shows(frame: &Frame, text: &str) -> bool {
    texts(frame).iter().any(|drawn| drawn == text)
}

#[test]
fn picture_is_legible_under_every_protocol_with_a_log() {
    let controls = [
        "multi_paxos",
        "zab",
        "vr",
        "primary_backup",
        "{raft: {nodes: 1}}",
        "{raft: {nodes: 9, sync: 5ms}}",
    ];
    test_support::assert_picture_invariants(
        PictureKind::Logs,
        &controls.map(scenario_with_control).each_ref().map(String::as_str),
    );
}

#[test]
fn new_leader_lacks_the_entries_that_its_disk_only_cached() {
    let before = frame_at("lying-disk", 5_999);
    for text in ["112", "cached", "Its disk says “stored”, but has 112 to 175 only in its cache."]
    {
        assert!(shows(&before, text), "{text}");
    }
    assert!(shows(&frame_at("lying-disk", 6_050), "lost"));

    let frame = frame_at("lying-disk", 6_304);
    assert_eq!(
        caption_text(&frame),
        "Safety violated: n2 won term 2 without the committed entries 112 to 175."
    );
    let drawn = RenderedPicture::render(&frame, Lang::En, [334.0, 230.0]);
    assert!(drawn.texts.iter().any(|(text, ..)| text == "112 to 175: committed, then lost"));
}

#[test]
fn damage_and_conflicts_are_drawn_until_they_are_repaired() {
    let corrupt = frame_at("corrupt-disk", 7_000);
    assert!(shows(&corrupt, "51"));
    assert!(shows(&corrupt, "corrupt"));
    let repaired = frame_at("corrupt-disk", 8_200);
    assert!(!shows(&repaired, "corrupt"));
    assert_eq!(caption_text(&repaired), "At 8.07 s, n2 repaired entry 51 with the copy of n1.");

    let conflict = "From index 4 on it conflicts with the leader's log.";
    assert!(shows(&frame_at("log-repair", 35), conflict));
    assert!(!shows(&frame_at("log-repair", 500), conflict));
}

#[test]
fn a_phone_shows_old_damage_and_the_whole_of_short_logs() {
    let drawn = RenderedPicture::render(&frame_at("corrupt-disk", 7_000), Lang::En, [358.0, 460.0]);
    assert!(drawn.texts.iter().any(|(text, ..)| text == "corrupt"));

    let drawn = RenderedPicture::render(&frame_at("log-repair", 35), Lang::En, [358.0, 460.0]);
    for index in ["9", "10", "11", "12", "13"] {
        assert!(drawn.texts.iter().any(|(text, ..)| text == index), "{index}");
    }
}

#[test]
fn figure_8_narrates_the_held_commit_and_the_crash() {
    let caption = (PICTURE.caption)(&frame_at("figure-8", 75), Lang::En);
    assert!(caption.text.starts_with("At 70 ms, n1 did not commit entry 2"));
    assert_eq!(caption.detail, "At 72 ms, n1 crashed, and kept what was on its disk.");
}

#[test]
fn the_knob_changes_what_happens() {
    // The knob is the scenario setting that a reader can adjust in the picture of the logs.
    for (key, choice, millis, caption) in [
        ("lying-disk", 0, 20_000, "The log is committed"),
        ("corrupt-disk", 2, 7_000, "Safety violated"),
        ("figure-8", 1, 200, "Safety violated"),
        ("snapshot", 18, 9_100, "At 9 s, n3 restarted"),
    ] {
        let scenario = builtin::scenario(key).unwrap();
        let changed = (PICTURE.knob)(&Model::new(&scenario), Lang::En).unwrap().choices[choice]
            .apply_to(&scenario)
            .unwrap();
        let mut player = Player::new(changed).unwrap();
        player.seek(Time(millis * 1_000));
        let changed = caption_text(&player.frame());
        let original = caption_text(&frame_at(key, millis));
        assert!(changed.starts_with(caption), "{key}: {changed} | {original}");
        assert!(!original.starts_with(caption), "{key}: {changed} | {original}");
    }
}

/// Returns the last frame of a run in which n1 commits index 3 while n3 is down with
/// `stale_count` conflicting entries from index 2 on.
fn end_with_stale_log(stale_count: usize, further_steps: &str) -> Frame {
    let scenario = format!(
        "{{version: 1, until: 1s, control: {{raft: {{nodes: 3}}}}, nodes: [],
          network: {{latency: {{fixed: 10ms}}}}, logs: {{n1: [1, 3], n2: [1, 3], n3: [1{}]}},
          script: [{{at: 1ms, crash: n3}}, {{at: 10ms, timeout: n1}}{further_steps}]}}",
        ", 2".repeat(stale_count)
    );
    frame_at(&scenario, 2_000)
}

#[test]
fn a_conflicting_log_lacks_the_committed_entries_even_without_a_leader() {
    let caption = caption_text(&end_with_stale_log(3, ", {at: 990ms, crash: n1}"));
    assert!(caption.contains("up to index 3, and 2 of 3 nodes have all of it"), "{caption}");
}

#[test]
fn a_long_conflict_is_traced_to_its_first_entry() {
    let caption = (PICTURE.caption)(&end_with_stale_log(300, ""), Lang::En);
    assert_eq!(caption.detail, "n3: From index 2 on it conflicts with the leader's log.");
    assert!(caption.text.contains("2 of 3 nodes have all of it"), "{}", caption.text);
}

/// All nodes crash just after a new leader has committed an index at which the isolated old leader
/// has another entry.
#[test]
fn a_conflicting_log_lacks_the_committed_entries_under_other_protocols() {
    for (control, old_leader, at, count) in [
        ("multi_paxos", "n2", 1_300, 2),
        ("zab", "n3", 1_328, 2),
        ("primary_backup", "n1", 1_164, 1),
    ] {
        let until = at + 2;
        let scenario = format!(
            "version: 1
control: {control}
until: {until}ms
network: {{latency: {{fixed: 10ms}}}}
nodes: [{{count: 2}}]
workload: [{{class: a, arrivals: {{deterministic: {{every: 5ms}}}}, service: {{fixed: 1ms}}}}]
script: [{{at: 1s, isolate: {old_leader}}},
  {{at: {at}001us, crash: n1}}, {{at: {at}001us, crash: n2}}, {{at: {at}001us, crash: n3}}]"
        );
        let caption = caption_text(&frame_at(&scenario, 2_000));
        assert!(caption.contains(&format!("{count} of 3 nodes have all")), "{control}: {caption}");
    }
}
