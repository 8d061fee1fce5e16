use super::cell::{EntryState, StorageKind};
use super::model::Logs;
use super::{PICTURE, columns};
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

/// Returns the log indexes at which the disk cell of `node` satisfies `predicate`.
fn disk_indexes_where(frame: &Frame, node: usize, predicate: fn(EntryState) -> bool) -> Vec<u64> {
    let world = frame.world();
    let logs = Logs::new(frame, &world);
    (1..=logs.last_index)
        .filter(|index| {
            EntryState::at(&logs.rows[node], StorageKind::Disk, *index).is_some_and(predicate)
        })
        .collect()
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
fn cells_and_commit_marks_match_the_view() {
    for key in ["log-repair", "snapshot"] {
        test_support::for_each_frame(&mut test_support::player(key), 7, |frame| {
            let world = frame.world();
            let drawn = RenderedPicture::render(frame, Lang::En, DESKTOP_SIZE);
            let logs = Logs::new(frame, &world);
            // Each column is the first and last log index that it covers.
            let columns = columns::choose(&logs, 9);
            assert!(columns.len() <= 9);
            assert!(columns[0].0 == 1);
            assert!(columns.windows(2).all(|pair| pair[0].1 + 1 == pair[1].0));

            for row in logs.rows.iter().filter(|row| !row.is_down()) {
                for entry in &row.node.log {
                    assert_eq!(
                        EntryState::at(row, StorageKind::Memory, entry.index.0),
                        Some(EntryState::InMemory(entry.term))
                    );
                }

                let (commit, key) =
                    (row.node.replica.commit_index, format!("commit-{}", row.node.id.0));
                assert_eq!(drawn.texts_of(&key), [format!("commit index {commit}")]);
                let column_heading = drawn
                    .texts
                    .iter()
                    .find(|(text, area, _)| area.y < 30.0 && *text == commit.to_string());
                let (_, (x, _)) = drawn.items_with_prefix(&key)[0];
                assert!(
                    column_heading
                        .is_none_or(|(_, area, _)| (0.0..100.0).contains(&(x - area.right()))),
                    "{key} at {x}"
                );
            }
        });
    }
}

#[test]
fn new_leader_lacks_the_entries_that_its_disk_only_cached() {
    let lost: Vec<_> = (112..=175).collect();
    assert_eq!(
        disk_indexes_where(&frame_at("lying-disk", 5_999), 1, |cell| matches!(
            cell,
            EntryState::Cached(_)
        )),
        lost
    );
    assert_eq!(
        disk_indexes_where(&frame_at("lying-disk", 6_050), 1, |cell| cell == EntryState::Forgotten),
        lost
    );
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
    assert_eq!(
        disk_indexes_where(&frame_at("corrupt-disk", 7_000), 1, |cell| cell == EntryState::Corrupt),
        [51]
    );
    let repaired = frame_at("corrupt-disk", 8_200);
    assert_eq!(disk_indexes_where(&repaired, 1, |cell| cell == EntryState::Corrupt), [0; 0]);
    assert_eq!(caption_text(&repaired), "n2 repairs entry 51 with the copy of n1.");
    let conflicts = |millis| {
        disk_indexes_where(&frame_at("log-repair", millis), 6, |cell| {
            matches!(cell, EntryState::Conflicting(_))
        })
    };
    assert_eq!(conflicts(35), (4..=11).collect::<Vec<_>>());
    assert!(conflicts(500).is_empty());
    assert!(caption_text(&frame_at("figure-8", 75)).starts_with("n1 does not commit entry 2"));
}

#[test]
fn the_knob_changes_what_happens() {
    // The knob is the scenario setting that a reader can adjust in the picture of the logs.
    for (key, choice, millis, caption) in [
        ("lying-disk", 0, 20_000, "The log is committed"),
        ("corrupt-disk", 2, 7_000, "Safety violated"),
        ("figure-8", 1, 200, "Safety violated"),
        ("snapshot", 18, 9_100, "n3 has restarted"),
    ] {
        let config = builtin::config(key).unwrap();
        let changed = (PICTURE.knob)(&Model::new(&config), Lang::En).unwrap().choices[choice]
            .apply_to(&config)
            .unwrap();
        let mut player = Player::new(changed).unwrap();
        player.seek(Time(millis * 1_000));
        let changed = caption_text(&player.frame());
        let original = caption_text(&frame_at(key, millis));
        assert!(changed.starts_with(caption), "{key}: {changed} | {original}");
        assert!(!original.starts_with(caption), "{key}: {changed} | {original}");
    }
}
