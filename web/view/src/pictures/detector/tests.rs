//! Tests of the picture that shows failure detectors and redundant workers (units).
use super::PICTURE;
use super::model::DetectorModel;
use super::timelines::{StateStyle, verdict_timeline};
use crate::frame::Frame;
use crate::pictures::test_support::{
    DESKTOP_SIZE, RenderedPicture, assert_picture_invariants, for_each_frame, player,
};
use crate::pictures::{Canvas, ClickAction, KnobChoice};
use crate::player::Player;
use crate::text::Lang;
use crate::wording::card::message_card;
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::ids::{NodeId, Seq};
use switchyard_api::scenario::model::Model;
use switchyard_api::subject::PictureKind;
use switchyard_api::trace::{EventKind, MessageKind, ResilienceMessage};
use switchyard_api::view::Health;
use switchyard_diagram::svg::{Colour, SvgBuilder};

const MANY_MEMBERS: &str = "version: 1
title: Many members
until: 12s
nodes: [{name: '<b>&a-member-with-a-very-long-name', count: 200}]
policies: {detect: swim}
script: [{at: 2s, crash: '<b>&a-member-with-a-very-long-name150'}]";
const SINGLE_WORKER: &str = "version: 1
title: One worker that comes back, and no latency
until: 30s
nodes: [{count: 1}]
policies: {detect: phi_accrual}
script: [{at: 3s, crash: w1}, {at: 20s, restart: w1}]";
const FLEET: &str = "version: 1
title: A fleet without a standby policy
until: 20h
nodes: [{count: 300, labels: {zone: a-zone-with-a-very-long-name}}, {count: 1}]
redundancy: {needed: 280, mttf: 100h, repair: 1h, zone_mttf: 10h}";

fn frame_at(player: &mut Player, millis: u64) -> Frame {
    player.seek(Time(millis * 1_000));
    player.frame()
}

#[test]
fn picture_is_legible_for_every_scenario() {
    assert_picture_invariants(PictureKind::Detector, &[MANY_MEMBERS, SINGLE_WORKER, FLEET]);
}

#[test]
fn declared_deaths_match_the_detector_metrics() {
    for key in ["detect-timeout", "detect-chen", "detect-swim", "detect-gossip", SINGLE_WORKER] {
        for_each_frame(&mut player(key), 9, |frame| {
            let model = DetectorModel::from_frame(frame).unwrap();
            let metrics = frame.view.metrics.detector().unwrap();
            let false_alarms =
                model.death_verdicts.iter().filter(|verdict| verdict.failed_at.is_none()).count()
                    as u64;
            assert_eq!(
                [false_alarms, model.death_verdicts.len() as u64 - false_alarms],
                [metrics.false_alarms, metrics.detected],
                "{key}"
            );
            let caption = (PICTURE.caption)(frame, Lang::En).text;
            let focus = model.focused_worker;
            assert!(
                !caption.contains("has not declared")
                    || focus.health == Health::Crashed && !focus.suspected
            );
            assert!(
                !caption.starts_with("The monitor declared")
                    || focus.health == Health::Crashed && focus.suspected
            );
        });
    }
}

#[test]
fn monitor_label_matches_the_workers_suspected_flag() {
    for key in ["detect-swim", "detect-gossip"] {
        let mut player = player(key);
        for millis in [44_000, 30_000, 24_000, 20_500] {
            let frame = frame_at(&mut player, millis);
            let drawn = RenderedPicture::render(&frame, Lang::En, DESKTOP_SIZE);
            assert_eq!(
                drawn.texts_of("member-0")[1] == "w3: dead",
                frame.view.workers[2].suspected,
                "{key} at {millis}"
            );
            assert_eq!(drawn.texts_of("member-3"), ["w3", "down"]);
        }
    }
}

#[test]
fn an_unanswered_ping_is_drawn_with_its_three_steps() {
    let drawn = RenderedPicture::render(
        &frame_at(&mut player("detect-swim"), 21_990),
        Lang::En,
        DESKTOP_SIZE,
    );
    let steps: Vec<_> =
        drawn.texts_of("").into_iter().filter(|text| text.contains("ping")).collect();
    assert_eq!(steps, ["1. ping: no answer", "2. “ping w3 for me”", "3. ping"]);
}

#[test]
fn suspicion_meets_the_threshold_when_a_worker_is_declared_dead() {
    for key in ["detect-timeout", "detect-phi", "detect-chen"] {
        let frame = frame_at(&mut player(key), 30_000);
        let declared_dead_at =
            DetectorModel::from_frame(&frame).unwrap().focused_verdict().unwrap().from;
        let silences = frame.world().heartbeat_gaps(NodeId(2));
        let (_, suspicion) =
            silences.last().unwrap().iter().find(|point| point.0 == declared_dead_at).unwrap();
        assert!((suspicion - 1.0).abs() < 1e-3, "{key}: {suspicion}");
    }
}

#[test]
fn unit_labels_match_the_view() {
    for key in ["cold-standby", "common-cause", "shared-spares", "three-zones"] {
        for_each_frame(&mut player(key), 24, |frame| {
            let drawn = RenderedPicture::render(frame, Lang::En, DESKTOP_SIZE);
            let view = frame.view.metrics.resilience.as_ref().unwrap();
            for worker in &frame.view.workers {
                let serves = worker.health == Health::Up && !view.spares.contains(&worker.id);
                assert_eq!(
                    drawn.texts_of(&format!("unit-{}", worker.id.0))[1] == "serving",
                    serves,
                    "{key}"
                );
            }
            let is_up = view.availability.as_ref().unwrap().up;
            assert_eq!(drawn.texts_of("service")[0] == "Service up", is_up);
            assert!(
                frame.view.over
                    || (PICTURE.caption)(frame, Lang::En).text.contains("is down") != is_up
            );
        });
    }
}

/// A knob is the scenario parameter that the picture lets the user adjust.
#[test]
fn each_knob_changes_the_result() {
    let scenarios =
        builtin::SCENARIOS.iter().map(|(key, _)| (*key, builtin::scenario(key).unwrap()));
    for (key, scenario) in scenarios
        .filter(|(_, it)| PictureKind::from_model(&Model::new(it)) == PictureKind::Detector)
    {
        let result = |choice: &KnobChoice| {
            let mut player = Player::new(choice.apply_to(&scenario).unwrap()).unwrap();
            player.seek(Time::NEVER);
            (PICTURE.caption)(&player.frame(), Lang::En)
        };
        let knob = (PICTURE.knob)(&Model::new(&scenario), Lang::En).unwrap();
        let original = result(&knob.choices[knob.chosen]);
        assert!(knob.choices.iter().any(|choice| result(choice) != original), "{key}");
    }
}

#[test]
fn on_a_phone_each_member_names_the_worker_that_it_thinks_dead() {
    let frame = frame_at(&mut player("detect-swim"), 45_000);
    let drawn = RenderedPicture::render(&frame, Lang::En, [358.0, 460.0]);
    assert_eq!(drawn.texts_of("member-1"), ["w1", "w3: dead"]);
}

#[test]
fn a_heartbeat_in_flight_has_a_card() {
    let frame = frame_at(&mut player("detect-phi"), 10_500);
    let mut canvas = Canvas::new(&frame, Lang::En, DESKTOP_SIZE);
    canvas.interaction.is_live = true;
    let mut svg = SvgBuilder::with_palette(Colour::variable);
    (PICTURE.draw)(&mut svg, &canvas);
    let elements = svg.take_elements();

    assert!(!frame.view.messages.is_empty());
    for message in &frame.view.messages {
        let token = ClickAction::Message(message.id).token();
        assert!(elements.iter().any(|it| it.attribute("data-touch") == Some(&token)), "{token}");
        assert!(!message_card(&frame, Lang::En, message).title.is_empty(), "{token}");
    }
}

#[test]
fn a_lost_probe_has_a_card() {
    let mut player = player("detect-swim");
    player.seek(Time(30_000_000));
    let frame = player.frame();
    let lost_probe = frame.trace().since(Seq(0)).find_map(|event| match event.kind {
        EventKind::MessageDropped { message, .. } => frame
            .message(message)
            .filter(|it| it.what == MessageKind::Resilience(ResilienceMessage::Probe)),
        _ => None,
    });

    let card = message_card(&frame, Lang::En, &lost_probe.unwrap());
    assert_eq!((&*card.title, card.is_accepted), ("probe", Some(false)));
    assert!(card.detail.contains("asks whether"), "{card:?}");
}

#[test]
fn the_verdict_rows_agree_with_the_view_at_earlier_times() {
    let mut player = player(
        "{version: 1, until: 600s, nodes: [{count: 4}], policies: {detect: phi_accrual},
          workload: [{arrivals: {poisson: {rate: 5}}, service: {fixed: 100ms}}],
          script: [{at: 10s, crash: w3}, {at: 20s, pause: w1}, {at: 21s, slow: {node: w1, factor: 0.5}},
              {at: 30s, remove_node: w2}, {at: 40s, resume: w1}, {at: 550s, restart: w3}]}",
    );
    let end = frame_at(&mut player, 600_000);
    let model = DetectorModel::from_frame(&end).unwrap();
    let rows: Vec<_> =
        end.view.workers.iter().map(|it| verdict_timeline(&end, &model, it)).collect();
    assert!(!(PICTURE.caption)(&end, Lang::En).detail.contains("undetected"));

    for millis in [5_000, 10_500, 21_500, 35_000, 500_000, 590_000] {
        let frame = frame_at(&mut player, millis);
        for (worker, row) in frame.view.workers.iter().zip(&rows) {
            let (_, state) = row.changes.iter().rfind(|(at, _)| *at <= frame.view.now).unwrap();
            assert_eq!(
                state.label,
                StateStyle::from_worker(worker).label,
                "{} at {millis}",
                row.name
            );
        }
    }
}

#[test]
fn the_history_of_units_ends_in_their_current_states() {
    // The tasks push the crash out of the window of recent events.
    let crash = "workload: [{arrivals: {poisson: {rate: 20}}, service: {fixed: 1ms}}],
        policies: {standby: hot}, script: [{at: 10s, crash: w1}]";
    let pause = "policies: {standby: cold}, script: [{at: 10s, pause: w1}, {at: 11s, resume: w1}]";
    for keys in [crash, pause] {
        let mut player = player(&format!(
            "{{version: 1, until: 600s, nodes: [{{count: 2}}], {keys},
              redundancy: {{needed: 1, mttf: 1000h, repair: 4h}}}}"
        ));
        let frame = frame_at(&mut player, 600_000);
        let timelines = super::units::history(&frame, Lang::En, 1);
        for (unit, timeline) in super::units::all_units(&frame).iter().zip(&timelines[1..]) {
            let (_, last) = timeline.changes.last().unwrap();
            assert_eq!(last.label, super::units::state_label(unit.state), "{keys}");
        }
    }
}

#[test]
fn a_detection_during_the_warm_up_has_no_time() {
    let mut player = player(
        "{version: 1, until: 60s, warm_up: 30s, nodes: [{count: 3}],
          policies: {detect: phi_accrual}, script: [{at: 10s, crash: w2}]}",
    );
    let caption = (PICTURE.caption)(&frame_at(&mut player, 60_000), Lang::En);
    assert_eq!(caption.text, "Failures detected: 1. False alarms: 0.");
}

#[test]
fn a_crash_during_a_pause_is_timed_from_the_pause() {
    let mut player = player(
        "{version: 1, until: 60s, nodes: [{count: 3}], policies: {detect: phi_accrual},
          script: [{at: 10s, pause: w2}, {at: 10200ms, crash: w2}]}",
    );
    let frame = frame_at(&mut player, 30_000);
    let model = DetectorModel::from_frame(&frame).unwrap();
    assert_eq!(model.focused_verdict().unwrap().failed_at, Some(Time(10_000_000)));
}
