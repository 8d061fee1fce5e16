//! Tests that the parts of the cluster picture neither overlap nor jump.

use super::geometry::{Track, distance, distance_to_segment};
use super::naming::NAMED_MAX;
use super::*;
use crate::drawing::Point;
use crate::frame::Frame;
use crate::pictures::ClickAction;
use crate::pictures::test_support::{self, RenderedPicture};
use crate::player::Player;
use crate::text::Lang;
use switchyard_api::builtin;
use switchyard_api::consensus::CONTROL_NODES_MAX;
use switchyard_api::ids::{NodeId, ReplicaId};
use switchyard_api::trace::Site;
use switchyard_support::scope::quick_or_full;

const LAPTOP: [f64; 2] = [1318.0, 444.0];
const PHONE: [f64; 2] = [366.0, 444.0];
/// The canvas sizes of the page, of the page beside the inspector, of a branch and of embeds.
const SIZES: [[f64; 2]; 9] = [
    LAPTOP,
    PHONE,
    [1400.0, 680.0],
    [296.0, 420.0],
    [1000.0, 260.0],
    [640.0, 380.0],
    [880.0, 444.0],
    [696.0, 290.0],
    [334.0, 230.0],
];
const FAULTS: &str = "{at: 1500ms, isolate: n1}, {at: 2500ms, heal: all}, {at: 3s, crash: n1}";

/// Creates a paused player, whose messages have labels however short their flight is.
fn player(scenario: &str) -> Player {
    let mut player = test_support::player(scenario);
    player.set_playing(false);
    player
}

fn scenario(protocol: &str, nodes: usize, script: &str) -> String {
    format!(
        "version: 1\ncontrol: {{{protocol}: {{nodes: {nodes}}}}}\nnodes: [{{count: 3}}]\nuntil: 4s\n\
         workload: [{{class: web, arrivals: {{poisson: {{rate: 5}}}}, service: {{exponential: {{mean: 400ms}}}}}}]\n\
         network: {{latency: {{uniform: {{low: 10ms, high: 20ms}}}}}}\nscript: [{script}]\n"
    )
}

/// Returns a frame of a Raft cluster that n1 leads, just after `step`.
fn frame_after(nodes: usize, step: &str) -> Frame {
    let script = format!("{{at: 1ms, timeout: n1}}, {{at: 1s, {step}}}");
    let mut player = player(&scenario("raft", nodes, &script));
    player.seek(Time(1_001_000));
    player.frame()
}

fn live_canvas(frame: &Frame, lang: Lang, size: [f64; 2]) -> Canvas<'_> {
    let mut canvas = Canvas::exact(frame, lang, size);
    canvas.interaction.is_live = true;
    canvas.interaction.shows_hint = true;
    canvas
}

/// Returns the elements of the picture whose test ID starts with `prefix`.
fn find_all(frame: &Frame, size: [f64; 2], prefix: &str) -> Vec<Element> {
    let mut svg = SvgBuilder::with_palette(Colour::variable);
    (PICTURE.draw)(&mut svg, &live_canvas(frame, Lang::En, size));
    let mut pending = svg.take_elements();
    let mut found = Vec::new();
    while let Some(element) = pending.pop() {
        if element.attribute("data-testid").is_some_and(|id| id.starts_with(prefix)) {
            found.insert(0, element);
        } else {
            pending.extend(element.children);
        }
    }
    found
}

/// Returns the box of a message's label, or `None` for a dot.
fn label_box(message: &Element) -> Option<Area> {
    let rect = message.children.first().filter(|shape| shape.name == "rect")?;
    Some(
        ["x", "y", "width", "height"]
            .map(|name| rect.attribute(name).unwrap().parse::<f64>().unwrap())
            .into(),
    )
}

fn is_named_in_ring(message: &Element) -> bool {
    let is_control_node = |end| message.attribute(end).is_some_and(|name| name.starts_with('n'));
    message.attribute("data-named").is_some()
        && is_control_node("data-from")
        && is_control_node("data-to")
}

fn touches(track: &Track, centre: Point, radius: f64) -> bool {
    track.0.windows(2).any(|pair| distance_to_segment(centre, pair[0], pair[1]) < radius)
}

#[test]
fn discs_and_crowns_stay_apart_and_within_the_area() {
    for [width, height] in [[876.0, 264.0], [366.0, 188.0], [300.0, 130.0], [260.0, 200.0]] {
        for count in 1..=CONTROL_NODES_MAX as usize {
            let ring = Ring::new(Area::new(0.0, 0.0, width, height), count);
            for index in 0..count {
                let id = ReplicaId(index as u8);
                let mut others = ring.obstacles();
                others.disc_centres.remove(index);
                assert!(others.is_free(ring.disc(id)), "disc {index} of {ring:?}");
                assert!(others.is_free(ring.crown(id)), "crown {index} of {ring:?}");
            }
        }
    }
}

#[test]
fn texts_do_not_overlap_for_any_protocol_size_or_node_count() {
    let raft = [1, 2, 3, 4, 5, 7, 9].map(|nodes| ("raft", nodes));
    let others = ["multi_paxos", "zab", "vr", "primary_backup", "paxos"].map(|key| (key, 5));
    let mut errors = Vec::new();
    for (protocol, nodes) in raft.into_iter().chain(others) {
        let mut player = player(&scenario(protocol, nodes, FAULTS));
        let mut layouts = [None; SIZES.len()];
        let mut run_errors = Vec::new();
        for (step, millis) in (0..4_000).step_by(quick_or_full(107, 7)).enumerate() {
            player.seek(Time(millis * 1_000));
            let frame = player.frame();
            let size = SIZES[step % SIZES.len()];
            let canvas = live_canvas(&frame, [Lang::En, Lang::Zh][step % 2], size);
            let context = format!("{nodes} nodes of {protocol} at {millis} ms in {size:?}");
            let layout = Layout::all_parts(&canvas);
            assert_eq!(*layouts[step % SIZES.len()].get_or_insert(layout), layout, "{context}");
            let found = RenderedPicture::draw(PICTURE, &canvas).layout_errors(size);
            run_errors.extend(found.first().map(|error| format!("{context}: {error}")));
        }
        errors.extend(run_errors.into_iter().take(3));
    }
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}

#[test]
fn texts_of_built_in_scenarios_neither_overlap_nor_end_in_an_ellipsis() {
    let mut errors = Vec::new();
    for (key, _) in builtin::SCENARIOS.iter().step_by(quick_or_full(5, 1)) {
        let mut player = player(key);
        player.seek(Time(8_000_000));
        let frame = player.frame();
        for size in [LAPTOP, PHONE] {
            for lang in [Lang::En, Lang::Zh] {
                let drawn = RenderedPicture::draw(PICTURE, &live_canvas(&frame, lang, size));
                let texts = drawn.texts.iter().map(|(text, ..)| text.clone());
                let truncated = texts.filter(|text| text.ends_with('…') && text != "…");
                let found = truncated.chain(drawn.layout_errors(size));
                errors.extend(found.take(2).map(|error| format!("{key} in {size:?}: {error}")));
            }
        }
    }
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}

#[test]
fn a_low_picture_keeps_its_workers_only_on_request() {
    let (frame, size) = (frame_after(5, "heal: all"), [696.0, 220.0]);
    for keeps_workers in [false, true] {
        let mut canvas = live_canvas(&frame, Lang::En, size);
        canvas.interaction.keeps_workers = keeps_workers;
        assert_eq!(Layout::all_parts(&canvas).workers.is_some(), keeps_workers);
        assert_eq!(RenderedPicture::draw(PICTURE, &canvas).layout_errors(size), [""; 0]);
    }
}

#[test]
fn labels_of_messages_glide_apart_and_last_until_arrival() {
    for size in [LAPTOP, PHONE] {
        let mut player = player("raft-sandbox");
        let start = player.frame().view.now.0;
        let mut previous: Vec<Element> = Vec::new();
        let mut named_max = 0;
        for step in 0..300 {
            player.seek(Time(start + step * 3_000));
            let messages = find_all(&player.frame(), size, "message");
            let named = messages.iter().filter(|message| is_named_in_ring(message));
            named_max = named_max.max(named.count());

            let boxes: Vec<_> = messages.iter().filter_map(label_box).collect();
            for (index, area) in boxes.iter().enumerate() {
                assert!(
                    !boxes[..index].iter().any(|other| other.overlaps(*area)),
                    "step {step}: {boxes:?}"
                );
            }

            for message in &messages {
                let is_same = |other: &&Element| {
                    other.attribute("data-touch") == message.attribute("data-touch")
                };
                let Some(before) = previous.iter().find(is_same).and_then(label_box) else {
                    continue;
                };
                let moved = label_box(message).map(|area| distance(area.middle(), before.middle()));
                assert!(
                    moved.is_some_and(|moved| moved < 30.0),
                    "step {step}: {moved:?}, {message:?}"
                );
            }
            previous = messages;
        }

        let expected = if size == LAPTOP { NAMED_MAX..=NAMED_MAX } else { 1..=NAMED_MAX };
        assert!(expected.contains(&named_max), "{named_max} names at once in {size:?}");
    }
}

#[test]
fn task_wires_reach_any_leader_without_touching_another_node() {
    for count in 1..=CONTROL_NODES_MAX as usize {
        let frame = frame_after(count, "heal: all");
        for size in [LAPTOP, PHONE] {
            let canvas = Canvas::exact(&frame, Lang::En, size);
            let layout = Layout::all_parts(&canvas);
            let ring = layout.arrange_ring(count);
            let workers =
                workers::Layout::new(&canvas, layout.workers.unwrap(), !layout.has_columns);
            let routes = Routes::new(&layout, &ring, Some(&workers));
            for (index, centre) in ring.centres.iter().enumerate() {
                for site in [Site::Gateway, Site::Worker(NodeId(2))] {
                    let track = routes.track(ReplicaId(index as u8), site).unwrap();
                    let touched = ring
                        .centres
                        .iter()
                        .filter(|other| touches(&track, **other, ring.radius + 0.5));
                    assert!(
                        touched.eq([centre]),
                        "node {index} of {count} to {site:?} in {size:?}"
                    );
                }
            }
        }
    }
}

#[test]
fn task_wires_follow_the_leader() {
    for (step, expected) in [("heal: all", "n1"), ("crash: n1", "")] {
        for wire in ["gateway-wire", "worker-wires"] {
            let wires = find_all(&frame_after(5, step), LAPTOP, wire);
            assert_eq!(wires[0].attribute("data-node"), Some(expected), "{wire} after {step}");
        }
    }
}

#[test]
fn task_wires_of_an_isolated_leader_are_dashed() {
    for (step, expected) in [("isolate: n1", true), ("isolate: n2", false)] {
        for wire in ["gateway-wire", "worker-wires"] {
            let wires = find_all(&frame_after(5, step), LAPTOP, wire);
            let is_dashed = wires[0].children[0].attribute("stroke-dasharray").is_some();
            assert_eq!(is_dashed, expected, "{wire} after {step}");
        }
    }
}

#[test]
fn dividing_lines_cross_every_cut_wire_and_no_node() {
    for (count, groups, line_count) in [
        (2, "[n1], [n2]", 1),
        (3, "[n2], [n1, n3]", 1),
        (5, "[n1, n2], [n3, n4, n5]", 1),
        (5, "[n1, n3], [n2, n4, n5]", 2),
        (5, "[n1], [n2, n3], [n4, n5]", 2),
        (9, "[n3], [n1, n2, n4, n5, n6, n7, n8, n9]", 1),
    ] {
        let frame = frame_after(count, &format!("partition: [{groups}]"));
        for size in [LAPTOP, PHONE] {
            let ring =
                Layout::all_parts(&Canvas::exact(&frame, Lang::En, size)).arrange_ring(count);
            let lines = Partition::new(&from_frame::ring(&frame, Lang::En), &ring).lines;
            assert_eq!(lines.len(), line_count, "{groups}");

            for cut in &frame.view.cuts {
                let (Site::Control(a), Site::Control(b)) = *cut else { continue };
                let (a, b) = (ring.centre(a), ring.centre(b));
                assert!(
                    lines.iter().any(|line| line.crossing(a, b).is_some()),
                    "{groups}: {cut:?}"
                );
                assert!(
                    !lines.iter().any(|line| touches(line, a, ring.radius)),
                    "{groups} in {size:?}"
                );
            }
            assert_eq!(find_all(&frame, size, "heal-partition").len(), 1, "{groups} in {size:?}");
        }
    }
}

#[test]
fn every_wire_of_a_small_ring_is_clickable_and_shows_its_cut() {
    let wires = find_all(&frame_after(3, "cut: {from: n3, to: n2}"), LAPTOP, "wire-");
    let drawn: Vec<_> = wires
        .iter()
        .map(|wire| {
            (wire.attribute("data-touch").and_then(ClickAction::parse), wire.attribute("data-cut"))
        })
        .collect();
    let expected = [(0, 1, "none"), (0, 2, "none"), (1, 2, "half")]
        .map(|(a, b, cut)| (Some(ClickAction::Wire(ReplicaId(a), ReplicaId(b))), Some(cut)));
    assert_eq!(drawn, expected);
}

#[test]
fn labels_tell_the_state_of_a_node() {
    for (step, label, expected) in [
        ("isolate: n1", "role-n1", &["leader", "without a majority"][..]),
        ("crash: n2", "role-n2", &["down"]),
        ("pause: n1", "role-n1", &["paused", "leader"]),
    ] {
        let labels = find_all(&frame_after(5, step), LAPTOP, label);
        let lines: Vec<_> = labels[0].children.iter().map(|line| line.text.as_str()).collect();
        assert_eq!(lines, expected);
    }
}

#[test]
fn requests_for_votes_are_named_first() {
    for size in [LAPTOP, PHONE] {
        let messages = find_all(&frame_after(5, "timeout: n4"), size, "message");
        let mut named = messages.iter().filter(|message| is_named_in_ring(message));
        assert!(
            named.any(|message| message
                .attribute("data-name")
                .is_some_and(|name| name.ends_with("Vote"))),
            "{size:?}"
        );
    }
}

/// Returns the texts of the ring without a gateway, at `second`.
fn ring_texts(scenario: &str, second: u64) -> Vec<String> {
    let mut player = player(scenario);
    player.seek(Time(second * 1_000_000));
    let frame = player.frame();
    let drawn = RenderedPicture::draw(RING_ONLY, &Canvas::new(&frame, Lang::En, [640.0, 380.0]));
    drawn.texts.into_iter().map(|(text, ..)| text).collect()
}

/// The start of a scenario in which only the script starts elections.
const UNTIMED_RAFT: &str = "version: 1\nuntil: 20s\nnodes: []\nnetwork: {latency: {fixed: 50ms}}\n\
    control: {raft: {nodes: 3, election_timeout_min: 10m, election_timeout_max: 20m, \
    pre_vote: false, check_quorum: false, leader_stickiness: false,";

#[test]
fn two_leaders_of_one_term_are_a_fault_and_neither_is_stale() {
    let scenario = format!(
        "{UNTIMED_RAFT} mistake: vote_twice}}}}\nscript: [{{at: 0s, partition: [[n1], [n3]]}}, \
         {{at: 1s, timeout: n1}}, {{at: 1010ms, timeout: n3}}]"
    );
    let texts = ring_texts(&scenario, 2);
    let count = |part: &str| texts.iter().filter(|text| text.contains(part)).count();
    assert_eq!(["same term as n1", "same term as n3", "stale"].map(count), [1, 1, 0], "{texts:?}");
}

#[test]
fn a_ring_without_a_gateway_shows_the_answer_to_a_read() {
    for (reads, remark) in [("local", "read: stale answer"), ("read_index", "read: no answer yet")]
    {
        let scenario = format!(
            "{UNTIMED_RAFT} reads: {reads}}}}}\nscript: [{{at: 1s, timeout: n1}}, \
             {{at: 2s, partition: [[n1], [n2, n3]]}}, {{at: 3s, timeout: n2}}, \
             {{at: 4s, write: a}}, {{at: 7s, read: n1}}]"
        );
        let texts = ring_texts(&scenario, 10);
        assert!(texts.iter().any(|text| text == remark), "{texts:?}");
    }
}
