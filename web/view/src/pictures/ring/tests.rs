use super::PICTURE;
use super::owners::ItemState;
use crate::pictures::balance::recent::RecentPicks;
use crate::pictures::test_support::{
    DESKTOP_SIZE, RenderedPicture, assert_picture_invariants, for_each_frame, player,
};
use crate::player::Player;
use crate::text::Lang;
use switchyard_api::builtin;
use switchyard_api::clock::{MICROS_PER_SECOND, Time};
use switchyard_api::scenario::model::Model;
use switchyard_api::subject::PictureKind;
use switchyard_api::trace::{EventKind, ResilienceEvent, ScalingEvent};

#[test]
fn picture_is_legible_for_every_scenario() {
    let tasks = "until: 3s\nversion: 1\nworkload: [{arrivals: {poisson: {rate: 9}}, service: {fixed: 1s}, keys: {count: 9999}}]";
    let removals = "script: [{at: 1s, remove_node: w1}, {at: 2s, remove_node: w2}]";
    let long_name =
        "<b>a name that goes on and on, well beyond the room of any row & any caption</b>";
    let edge_cases = [
        format!("nodes: [{{count: 1000}}]\npolicies: {{balance: jump_hash}}\n{removals}\n{tasks}"),
        format!("nodes: [{{count: 2}}]\npolicies: {{balance: ketama}}\n{removals}\n{tasks}"),
        format!(
            "nodes: [{{name: '{long_name}', count: 3}}]\npolicies: {{balance: bounded_load}}\n{tasks}"
        ),
        format!("nodes: [{{count: 3}}]\npolicies: {{balance: round_robin}}\n{tasks}"),
        format!(
            "nodes: [{{count: 2}}]\ndata: {{shards: 9, size: 1, rate: 1, partitioner: ring, points: 3}}\n{removals}\n{tasks}"
        ),
        format!(
            "nodes: [{{count: 1}}]\ndata: {{shards: 5000, size: 1, rate: 1}}\nscript: [{{at: 1s, crash: w1}}]\n{tasks}"
        ),
    ];
    assert_picture_invariants(PictureKind::Ring, &edge_cases.each_ref().map(String::as_str));
}

#[test]
fn tasks_go_to_the_owner_that_is_drawn() {
    for key in [
        "sessions-modulo",
        "sessions-ketama",
        "sessions-ring",
        "sessions-maglev",
        "sessions-jump",
        "hot-key",
    ] {
        let mut seen = 0;
        for_each_frame(&mut player(key), 4, |frame| {
            let owners = super::owners_of(frame).unwrap();
            // A pick is a decision of the balancer; an item is a key, and `item.to` its current
            // owner.
            for pick in RecentPicks::from_frame(frame).picks.iter().take(20) {
                let Some(item) = owners.item_of(frame, pick.task) else { continue };
                let has_overflowed = owners.has_bounded_loads() && pick.candidates(frame).len() > 1;
                assert_eq!(pick.node != item.to, has_overflowed, "{key} at {}", pick.at);
                // Each point of the ring is `(position, node)`.
                let points = owners.current_points();
                let next = points.iter().find(|point| point.0 >= item.position).or(points.first());
                assert!(next.is_none_or(|point| point.1 == item.to), "{key}");
                seen += 1;
            }
        });
        assert!(seen >= 20, "{key}: {seen}");
    }
}

#[test]
fn the_keys_of_a_node_that_leaves_move_and_no_others() {
    let mut player = player("few-keys");
    player.seek(Time::NEVER);
    assert_eq!(player.frame().view.tally.moved, 4);
    for (seconds, metric, row) in
        [(40, "33 %", &["B", "removed", "0", "4 →"][..]), (20, "12", &["B", "4"])]
    {
        player.seek(Time(seconds * MICROS_PER_SECOND));
        let drawn = RenderedPicture::render(&player.frame(), Lang::En, DESKTOP_SIZE);
        assert_eq!(drawn.texts_of("figure"), vec![metric]);
        assert_eq!(&drawn.texts_of("node-1")[..], row);
        let moved = drawn.texts.iter().filter(|text| text.0.starts_with("B → ")).count();
        let caption = (PICTURE.caption)(&player.frame(), Lang::En);
        assert_eq!(
            (moved, caption.text.starts_with("B left: 33 %")),
            if seconds > 30 { (4, true) } else { (0, false) }
        );
    }
}

#[test]
fn shard_transfers_match_the_trace() {
    let mut transfers_seen = 0;
    for_each_frame(&mut player("shard-join"), 8, |frame| {
        let mut planned = 0;
        let mut begun = 0;
        let mut arrived = 0;
        // `view.next` is the sequence number of the first event that has not happened yet.
        for event in frame.trace().until(frame.view.next) {
            let EventKind::Resilience(incident) = &event.kind else { continue };
            match **incident {
                ResilienceEvent::Elastic(ScalingEvent::RebalancePlanned { copies, .. }) => {
                    planned = copies as usize
                }
                ResilienceEvent::Elastic(ScalingEvent::ShardCopying { .. }) => begun += 1,
                ResilienceEvent::Elastic(ScalingEvent::ShardMoved { .. }) => arrived += 1,
                _ => {}
            }
        }

        let owners = super::owners_of(frame).unwrap();
        let missing = owners.items.iter().filter(|item| item.state == ItemState::Missing).count();
        assert_eq!(missing, planned - arrived);
        assert_eq!(owners.transfers.len(), begun - arrived);

        let drawn = RenderedPicture::render(frame, Lang::En, DESKTOP_SIZE);
        assert!(planned == 0 || drawn.texts_of("node-4") == ["w5", &planned.to_string(), "0 →"]);
        assert_eq!(
            (PICTURE.caption)(frame, Lang::En).detail.contains(&format!("to move: {missing}.")),
            missing > 0
        );
        transfers_seen += owners.transfers.len();
    });
    assert!(transfers_seen > 0);
}

#[test]
fn every_kind_of_knob_changes_the_result() {
    for key in ["few-keys", "hot-key", "shard-join", "shard-crash"] {
        let scenario =
            builtin::scenario(key).unwrap().into_overridden(&[("until", "45s")]).unwrap();
        // The knob is the one scenario setting that the user can adjust from the picture.
        let knob = (PICTURE.knob)(&Model::new(&scenario), Lang::En).unwrap();
        let [baseline, first] = [knob.chosen, 0].map(|index| {
            let mut player = Player::new(knob.choices[index].apply_to(&scenario).unwrap()).unwrap();
            player.seek(Time::NEVER);
            (PICTURE.caption)(&player.frame(), Lang::En).text
        });
        assert_ne!(baseline, first, "{key}");
    }
}

#[test]
fn the_owners_before_a_change_are_those_that_were_drawn_before_it() {
    // The stalls fill the timeline's marks.
    let stalls: String = (1..=110)
        .map(|index| format!("{{at: {}ms, stall: {{node: w1, for: 1ms}}}}, ", 10 * index))
        .collect();
    let mut player = player(&format!(
        "{{version: 1, until: 70s, nodes: [{{count: 5}}],
          workload: [{{arrivals: {{poisson: {{rate: 1}}}}, service: {{fixed: 10ms}}, keys: {{count: 200}}}}],
          policies: {{balance: ketama, detect: {{heartbeat: 1s, timeout: 3s}}}},
          script: [{stalls}{{at: 12s, crash: w2}}, {{at: 22s, crash: w3}}, {{at: 32s, restart: w2}},
              {{at: 42s, add_node: {{name: w6}}}}, {{at: 52s, remove_node: w4}}, {{at: 62s, drain: w5}}]}}"
    ));
    let mut previous = Vec::new();
    for seconds in (10..=70).step_by(10) {
        player.seek(Time(seconds * MICROS_PER_SECOND));
        let items = super::ring_items(&player.frame());
        let (before, after): (Vec<_>, Vec<_>) = items.iter().map(|it| (it.from, it.to)).unzip();
        if !previous.is_empty() {
            assert_eq!(before, previous, "{seconds} s");
            assert_ne!(before, after, "{seconds} s");
        }
        previous = after;
    }
}

/// Returns the description at 25 s of five nodes with `keys` keys, one of which leaves at 10 s.
fn description_after_a_removal(keys: u32, later_steps: &str) -> String {
    let mut player = player(&format!(
        "{{version: 1, until: 40s, nodes: [{{count: 5}}], policies: {{balance: modulo_hash}},
          workload: [{{arrivals: {{poisson: {{rate: 5}}}}, service: {{fixed: 10ms}}, keys: {{count: {keys}}}}}],
          script: [{{at: 10s, remove_node: w2}}{later_steps}]}}"
    ));
    player.seek(Time(25 * MICROS_PER_SECOND));
    (PICTURE.describe)(&player.frame(), Lang::En).join(" ")
}

#[test]
fn a_change_of_nodes_is_not_retold_with_a_later_balancer() {
    assert!(description_after_a_removal(200, "").contains("w2 left"));
    let switch = ", {at: 20s, set_balance: ketama}";
    assert!(!description_after_a_removal(200, switch).contains("w2 left"));
}

#[test]
fn counts_of_a_sample_are_called_so() {
    assert!(description_after_a_removal(10_000, "").contains("A sample of 600"));
}

#[test]
fn a_node_that_the_source_does_not_use_owns_no_keys() {
    let mut player = player(
        "{version: 1, until: 40s, nodes: [{count: 4}], policies: {balance: ketama},
          workload: [{nodes: [w1, w2], arrivals: {poisson: {rate: 5}}, service: {fixed: 10ms},
              keys: {count: 200}}]}",
    );
    player.seek(Time(15 * MICROS_PER_SECOND));
    assert!(super::ring_items(&player.frame()).iter().all(|item| item.to.index() < 2));
}
