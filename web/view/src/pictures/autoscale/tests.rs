//! Tests of the picture of autoscalers, which draws each container as a tile on its node.

use super::PICTURE;
use super::lifetimes::{Lifetimes, Phase};
use super::model::AutoscaleModel;
use crate::frame::Frame;
use crate::pictures::test_support::{self, DESKTOP_SIZE, RenderedPicture};
use crate::player::Player;
use crate::shown_marks::{mark_name, shown_marks};
use crate::text::Lang;
use switchyard_api::builtin;
use switchyard_api::clock::{Duration, MICROS_PER_SECOND, Time};
use switchyard_api::scenario::model::Model;
use switchyard_api::script::{Role, Script};
use switchyard_api::subject::PictureKind;
use switchyard_api::trace::{EventKind, ResilienceEvent, ScalingEvent};

/// Returns a snapshot of the built-in scenario `key` at `seconds`.
fn frame_at(key: &str, seconds: u64) -> Frame {
    let mut player = test_support::player(key);
    player.seek(Time::NEVER);
    player.seek(Time(seconds * MICROS_PER_SECOND));
    player.frame()
}

#[test]
fn picture_is_legible_for_every_scenario() {
    let edge_cases = [
        "{version: 1, until: 5s, nodes: [{count: 300, cpu: 2}],
          services: [{name: web, replicas: 400, requests: {cpu: 1}, fails: {after: {fixed: 2s}}}]}",
        "{version: 1, until: 40s, nodes: [{cpu: 1}], workload: [{class: c, arrivals: {poisson: {rate: 5}}, service: {fixed: 9s}}],
          services: [{name: a-service-with-a-name-that-goes-on-and-on, requests: {cpu: 2}}],
          autoscale: {services: [{service: a-service-with-a-name-that-goes-on-and-on, class: c, max: 90, metric: total_backlog, target: 0.01}],
                      pools: [{name: a-pool-with-a-name-that-goes-on-and-on, node: {cpu: 2}, max: 60, startup: 20s}]}}",
    ];
    test_support::assert_picture_invariants(PictureKind::Autoscale, &edge_cases);
}

#[test]
fn tiles_and_ordered_nodes_match_the_trace() {
    let mut ordered = 0;
    test_support::for_each_frame(
        &mut test_support::player("spot-and-consolidation"),
        14,
        |frame| {
            let drawn = RenderedPicture::render(frame, Lang::En, DESKTOP_SIZE);
            let mut placements = Vec::new();
            let mut pending_node_orders = 0;
            // `view.next` is the sequence number of the first event after the frame.
            for event in frame.trace().until(frame.view.next) {
                match &event.kind {
                    EventKind::ContainerCreated { .. } => placements.push(None),
                    EventKind::ContainerPlaced { container, node, .. } => {
                        placements[container.index()] = Some(node.0)
                    }
                    EventKind::ContainerExited { container, .. } => {
                        placements[container.index()] = None
                    }
                    EventKind::NodeAdded { .. } => pending_node_orders -= 1,
                    EventKind::Resilience(resilience_event) => match **resilience_event {
                        ResilienceEvent::Elastic(ScalingEvent::NodesOrdered { nodes, .. }) => {
                            pending_node_orders += usize::from(nodes)
                        }
                        ResilienceEvent::Elastic(ScalingEvent::ReplacementOrdered { .. }) => {
                            pending_node_orders += 1
                        }
                        _ => {}
                    },
                    _ => {}
                }
            }

            assert_eq!(drawn.items_with_prefix("container-").len(), placements.len());
            assert_eq!(drawn.items_with_prefix("order-").len(), pending_node_orders);
            for (id, (x, y)) in drawn.items_with_prefix("container-") {
                let is_group = |key: &str| key.starts_with("node-") || key == "pending";
                let group = drawn
                    .items
                    .iter()
                    .rfind(|(key, at)| is_group(key) && at.0 <= x && at.1 <= y)
                    .unwrap();
                let node = placements[id.parse::<usize>().unwrap()];
                assert_eq!(
                    group.0,
                    node.map_or("pending".to_owned(), |node| format!("node-{node}"))
                );
            }
            ordered += pending_node_orders;
        },
    );
    assert!(ordered > 0);
}

#[test]
fn script_result_replaces_the_formula() {
    switchyard_script::install();
    let (scenario, time) = crate::script::sample_scenario(Role::Autoscaler);
    let mut player = Player::new(
        scenario.with_script(Role::Autoscaler, Script::new("fn replicas(metrics) { 5 }")),
    )
    .unwrap();
    player.seek(time);
    assert_eq!(
        RenderedPicture::render(&player.frame(), Lang::En, DESKTOP_SIZE).texts_of("formula"),
        ["replicas(metrics) → 5"]
    );
}

#[test]
fn the_formula_gives_what_the_autoscaler_recommended() {
    for key in ["autoscaler-oscillates", "node-pools"] {
        let end = frame_at(key, 600);
        let mut player = test_support::player(key);
        let mut rounded = 0;
        for event in end.trace().until(end.view.next) {
            let EventKind::Resilience(resilience_event) = &event.kind else { continue };
            let ResilienceEvent::Elastic(ScalingEvent::ReplicasDecided { to, recommended, .. }) =
                **resilience_event
            else {
                continue;
            };

            player.seek(event.at + Duration(1));
            let drawn = RenderedPicture::render(&player.frame(), Lang::En, DESKTOP_SIZE);
            let [.., product, conclusion] = drawn.texts_of("formula")[..] else {
                panic!("{drawn:?}")
            };
            assert!(conclusion.ends_with(&format!(": {recommended}")), "{conclusion}");
            assert_eq!(drawn.texts_of("act")[1], to.to_string());
            if conclusion.starts_with("round up") {
                assert!(
                    (-0.06..1.06)
                        .contains(&(f64::from(recommended) - product.parse::<f64>().unwrap()))
                );
                rounded += 1;
            }
        }
        assert!(rounded > 2, "{key}");
    }
}

#[test]
fn back_offs_double_and_no_interval_ends_in_the_future() {
    let frame = frame_at("crash-loop", 200);
    let lifetimes = Lifetimes::from_model(&AutoscaleModel::new(&frame, &frame.session(), Lang::En));
    let waits = lifetimes.intervals.iter().filter_map(|interval| match interval.phase {
        Phase::BackingOff(delay) => Some(delay.0 / MICROS_PER_SECOND),
        _ => None,
    });
    assert_eq!(waits.filter(|wait| *wait > 10).collect::<Vec<_>>(), [20, 40, 80, 160]);
    assert!(
        lifetimes
            .intervals
            .iter()
            .all(|interval| interval.end.is_none_or(|end| end <= frame.view.now))
    );
}

#[test]
fn captions_agree_with_the_state() {
    for (key, seconds, caption) in [
        ("crash-loop", 700, "worker-1 has failed, and its node starts it again in 224 s."),
        (
            "rolling-update",
            60,
            "Rolling out web:3: 0 of 10 new containers are ready, and 8 old ones are left.",
        ),
        (
            "autoscaler-settles",
            600,
            "web peaked at 7 replicas; scaling reversals: 0. The bill is $0.20.",
        ),
        ("spot-and-consolidation", 5, "2 of 10 containers are ready: web-3 fits on no node."),
    ] {
        assert_eq!((PICTURE.caption)(&frame_at(key, seconds), Lang::En).text, caption);
    }
}

#[test]
fn the_knob_changes_the_result() {
    for key in [
        "autoscaler-oscillates",
        "scale-up-stampede",
        "predictive-scaling",
        "spot-and-consolidation",
        "crash-loop",
    ] {
        let scenario = builtin::scenario(key).unwrap();
        // The knob is the UI control that varies the scenario's most important setting.
        let knob = (PICTURE.knob)(&Model::new(&scenario), Lang::En).unwrap();
        let result = |choice: &crate::pictures::KnobChoice| {
            let mut player = Player::new(choice.apply_to(&scenario).unwrap()).unwrap();
            player.seek(Time::NEVER);
            (PICTURE.caption)(&player.frame(), Lang::En)
        };
        let original = result(&knob.choices[knob.chosen]);
        assert!(knob.choices.iter().any(|choice| result(choice) != original), "{key}");
    }
}

#[test]
fn the_result_names_the_failed_requests() {
    let scenario = "{version: 1, until: 30s, nodes: [{count: 2, cpu: 8}],
        workload: [{class: requests, arrivals: {poisson: {rate: 6}}, service: {fixed: 1s}}],
        services: [{name: web, replicas: 2, requests: {cpu: 1}}],
        policies: {client: {timeout: 2s}, queue_limit: 1},
        autoscale: {services: [{service: web, class: requests, max: 2, target: 70}]}}";
    let frame = frame_at(scenario, 30);
    let clients = frame.view.metrics.clients().unwrap();
    let detail = (PICTURE.caption)(&frame, Lang::En).detail;
    let start = format!(
        "Requests failed: {} of {}. 99 % of the requests that did not fail",
        clients.failed, clients.requests
    );
    assert!(detail.starts_with(&start), "{detail}");
}

#[test]
fn a_job_is_completed_on_its_card_and_on_the_timeline() {
    let mut player = test_support::player("start-order");
    player.seek(Time(20_000_000));
    let frame = player.frame();
    let drawn = RenderedPicture::render(&frame, Lang::En, DESKTOP_SIZE);
    assert!(drawn.texts.iter().any(|(text, ..)| text == "of 1 completed"));

    let marks = shown_marks(&frame);
    assert!(marks.iter().any(|mark| mark_name(&frame, Lang::En, mark) == "migration completed"));
}
