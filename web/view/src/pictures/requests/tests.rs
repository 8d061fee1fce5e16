//! Tests of the visualisation (picture) of client requests. A tier, or layer, is one depth of a
//! call chain.

use super::PICTURE;
use super::model::{GUARD_GAUGE, Model, format_per_second};
use crate::frame::Frame;
use crate::pictures::test_support::{
    DESKTOP_SIZE, RenderedPicture, assert_picture_invariants, for_each_frame, player,
};
use crate::player::Player;
use crate::text::Lang;
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::guard::Circuit;
use switchyard_api::scenario;
use switchyard_api::subject::PictureKind;
use switchyard_api::view::Health;

const MANY_CLIENTS: &str = "version: 1
title: A crowd with all protections
until: 3s
nodes: [{name: a-worker-with-a-very-long-name-indeed, count: 300}]
workload:
  - {class: '<b>&a class with a very long name indeed', arrivals: {poisson: {rate: 400}}, service: {fixed: 2s}, clients: 40}
  - {class: b, arrivals: {poisson: {rate: 9}}, service: {fixed: 1s}}
  - {class: c, arrivals: {poisson: {rate: 9}}, service: {fixed: 1s}}
  - {class: d, arrivals: {poisson: {rate: 9}}, service: {fixed: 1s}}
policies:
  client: {timeout: 200ms}
  retry: fixed
  guard: [consecutive_breaker, envoy_budget, bulkhead]
  admit: [token_bucket, codel]";

fn frame_at(player: &mut Player, millis: u64) -> Frame {
    player.seek(Time(millis * 1_000));
    player.frame()
}

fn texts(frame: &Frame, key: &str) -> String {
    RenderedPicture::render(frame, Lang::En, DESKTOP_SIZE).texts_of(key).join("|")
}

#[test]
fn picture_is_legible_for_every_scenario() {
    assert_picture_invariants(PictureKind::Requests, &[MANY_CLIENTS]);
}

#[test]
fn queue_matches_the_queues_of_the_workers() {
    for key in ["circuit-breaker", "newest-first", "bulkhead", "leaky-bucket"] {
        for_each_frame(&mut player(key), 8, |frame| {
            let model = Model::from_frame(frame, Lang::En).unwrap();
            let abandoned = &frame.view.metrics.clients().unwrap().abandoned;
            let tier = &model.tier;
            assert_eq!(tier.queue.len() as u64, frame.view.tally.waiting, "{key}");
            // A view does not list the tasks that have arrived at a paused worker.
            if frame.view.workers.iter().all(|worker| worker.health == Health::Up) {
                let queues = tier.nodes.iter().map(|node| &frame.worker(*node).unwrap().queue);
                let waiting: Vec<_> = queues.flat_map(|queue| &queue.tasks).collect();
                let abandoned_count =
                    waiting.iter().filter(|task| abandoned.contains(&task.id)).count();
                assert_eq!(texts(frame, "waiting"), format!("{} waiting", waiting.len()), "{key}");
                assert_eq!(tier.abandoned_count(), abandoned_count, "{key}");
            }
        });
    }
}

#[test]
fn rates_are_the_growth_of_the_counts() {
    for key in ["retry-budget", "token-bucket"] {
        let mut player = player(key);
        for millis in [13_000, 8_500, 2_500] {
            let before = frame_at(&mut player, millis - 2_000)
                .view
                .metrics
                .clients()
                .unwrap()
                .layers
                .clone();
            let frame = frame_at(&mut player, millis);
            let model = Model::from_frame(&frame, Lang::En).unwrap();
            let after = &frame.view.metrics.clients().unwrap().layers;
            let tier = &model.tier;

            for (old, new) in before.iter().zip(after) {
                let increases = [
                    new.requests - old.requests,
                    new.attempts - old.attempts,
                    new.answered - old.answered,
                    new.failed - old.failed,
                ];
                assert_eq!(
                    [tier.requested, tier.sent_rate(), tier.answered, tier.failed.sum()],
                    increases.map(|increase| increase as f64 / 2.0),
                    "{key}"
                );
            }
            assert!(texts(&frame, "goodput").contains(&format_per_second(model.tier.answered)));
        }
    }
}

#[test]
fn a_paused_server_answers_nothing_while_requests_still_come() {
    let model = Model::from_frame(&frame_at(&mut player("metastable"), 5_100), Lang::En).unwrap();
    let tier = &model.tier;
    assert_eq!([tier.served, tier.answered], [0.0, 0.0]);
    assert!(tier.sent_rate() > 60.0);
}

#[test]
fn the_rate_of_several_servers_follows_each_pause() {
    let mut player = player(
        "version: 1
until: 10s
nodes: [{count: 2}]
workload: [{arrivals: {poisson: {rate: 300}}, service: {fixed: 10ms}}]
policies: {binding: early, balance: round_robin, client: {timeout: 5s}}
script: [{at: 3s, pause: w1}, {at: 4s, pause: w2}]",
    );
    for (millis, expected) in [(2_900, 200.0), (3_100, 100.0), (3_600, 100.0), (4_100, 0.0)] {
        let served =
            Model::from_frame(&frame_at(&mut player, millis), Lang::En).unwrap().tier.served;
        assert!((served - expected).abs() <= 0.1 * expected, "{served} /s at {millis} ms");
    }
}

#[test]
fn an_open_breaker_lets_nothing_pass() {
    let mut player = player("circuit-breaker");
    let model = Model::from_frame(&frame_at(&mut player, 6_100), Lang::En).unwrap();
    assert_eq!(model.tier.sent_rate(), 0.0);
    let drawn = RenderedPicture::render(&frame_at(&mut player, 8_700), Lang::En, DESKTOP_SIZE);
    assert!(drawn.texts.iter().any(|(text, ..)| text == "every retry is refused"));
}

#[test]
fn caption_and_gauge_match_the_breaker_state() {
    let mut player = player("breaker-or-outage");
    let mut open = 0;
    for millis in (1..15).rev().map(|second| second * 1_000) {
        let frame = frame_at(&mut player, millis);
        let clients = &frame.view.metrics.clients().unwrap().each;
        let is_open = clients[0].circuit == Some(Circuit::Open);
        assert_eq!((PICTURE.caption)(&frame, Lang::En).text.contains("breaker is open"), is_open);
        assert_eq!(texts(&frame, "gauge-1").contains("open for"), is_open);
        open += usize::from(is_open);
    }
    assert!(open >= 4);
}

#[test]
fn a_budget_that_refuses_is_empty() {
    for key in ["retry-budget", "retries-in-flight", "retry-throttling"] {
        let mut player = player(key);
        let mut refusals = 0;
        player.seek(Time::NEVER);
        let end = player.frame();
        let failures = &end.view.metrics.clients().unwrap().failures;
        for count in failures
            .iter()
            .filter(|count| count.reason == switchyard_api::failure::Failure::BudgetSpent)
        {
            let time = end.trace().get(count.last.unwrap()).unwrap().at;
            player.seek(time);
            let model = Model::from_frame(&player.frame(), Lang::En).unwrap();
            // Guards are client-side protections, such as retry budgets and circuit breakers.
            let reading = &model.tier.gauges[GUARD_GAUGE].readings[0];
            assert!(
                reading.value_and_max[0] <= reading.threshold.unwrap_or(0.0),
                "{key}: {}",
                reading.text
            );
            refusals += 1;
        }
        assert_eq!(refusals, 1, "{key}");
    }
}

#[test]
fn caption_reports_a_fault_older_than_the_recent_events() {
    let caption = (PICTURE.caption)(&frame_at(&mut player("metastable"), 20_000), Lang::En).text;
    assert!(caption.starts_with("The fault ended 14 s ago, yet goodput is 0 /s"), "{caption}");
}

#[test]
fn work_on_discarded_tasks_counts_as_served() {
    let model = Model::from_frame(&frame_at(&mut player("metastable"), 40_000), Lang::En).unwrap();
    assert!(model.tier.served > 80.0);
    assert!(model.tier.served == model.tier.wasted);
}

/// A knob is the picture's control that varies one setting of the scenario.
#[test]
fn each_knob_changes_the_result() {
    let scenarios =
        builtin::SCENARIOS.iter().map(|(key, _)| (*key, builtin::scenario(key).unwrap()));
    // `retry-storm` has no fault, so the choice of protection makes no difference there.
    for (key, scenario) in scenarios.filter(|(key, scenario)| {
        PictureKind::from_model(&scenario::model::Model::new(scenario)) == PictureKind::Requests
            && *key != "retry-storm"
    }) {
        let result = |choice: &crate::pictures::KnobChoice| {
            let mut player = Player::new(choice.apply_to(&scenario).unwrap()).unwrap();
            player.seek(Time::NEVER);
            (PICTURE.caption)(&player.frame(), Lang::En)
        };
        let knob = (PICTURE.knob)(&scenario::model::Model::new(&scenario), Lang::En).unwrap();
        let baseline = result(&knob.choices[knob.chosen]);
        assert!(
            knob.choices
                .iter()
                .filter(|choice| !choice.overrides.is_empty())
                .any(|choice| result(choice) != baseline),
            "{key}"
        );
    }
}

#[test]
fn a_removed_worker_does_not_hide_the_fault_of_another() {
    let text = "version: 1
until: 9s
nodes: [{count: 3}]
workload: [{arrivals: {poisson: {rate: 5}}, service: {fixed: 10ms}}]
policies: {client: {timeout: 1s}}
script: [{at: 1s, remove_node: w1}, {at: 2s, pause: w2}]";
    let caption = (PICTURE.caption)(&frame_at(&mut player(text), 5_000), Lang::En).text;
    assert!(caption.starts_with("w2 is paused"), "{caption}");
}

#[test]
fn labels_say_what_their_numbers_count() {
    let end = frame_at(&mut player("leaky-bucket"), 30_000);
    assert_eq!(texts(&end, "lost-1"), "11 /s refused");

    let end = frame_at(&mut player("metastable"), 40_000);
    let detail = (PICTURE.caption)(&end, Lang::En).detail;
    assert!(detail.ends_with("of requests that did not fail: 940 ms."), "{detail}");
}

#[test]
fn the_chart_of_a_rate_limit_shows_the_gap_between_admissions() {
    let end = frame_at(&mut player("leaky-bucket"), 30_000);
    for size in [DESKTOP_SIZE, [358.0, 460.0]] {
        let drawn = RenderedPicture::render(&end, Lang::En, size);
        assert!(drawn.texts.iter().any(|(text, ..)| text == "shortest gap 125 ms"), "{size:?}");
    }
}

#[test]
fn an_open_breaker_is_named_after_its_client() {
    let mut player = player(
        "{version: 1, until: 40s, nodes: [{count: 2, cpu: 4}],
          workload: [{class: good, arrivals: {poisson: {rate: 20}}, service: {fixed: 10ms}},
              {class: bad, arrivals: {poisson: {rate: 2}}, service: {fixed: 600ms}}],
          policies: {client: {timeout: 500ms}, guard: {circuit_breaker: {size: 10, wait: 20s}}}}",
    );
    let frame = frame_at(&mut player, 15_000);
    let caption = (PICTURE.caption)(&frame, Lang::En).text;
    assert!(caption.starts_with("The circuit breaker of bad is open"), "{caption}");
    let description = (PICTURE.describe)(&frame, Lang::En).join(" ");
    assert!(description.contains("· good: closed."), "{description}");
    assert!(description.contains("· bad: open."), "{description}");
}

/// Returns a player for two classes, of which `slow` always times out, with further `keys`.
fn fast_and_slow_classes(keys: &str) -> Player {
    player(&format!(
        "{{version: 1, until: 40s, nodes: [{{count: 2, cpu: 8}}], {keys},
          workload: [{{class: fast, arrivals: {{poisson: {{rate: 20}}}}, service: {{fixed: 10ms}}}},
              {{class: slow, arrivals: {{poisson: {{rate: 2}}}}, service: {{fixed: 600ms}}}}]}}"
    ))
}

#[test]
fn the_bars_of_breakers_and_alarms_cover_the_times_at_which_the_view_has_them() {
    let breaker =
        "policies: {client: {timeout: 500ms}, guard: {circuit_breaker: {size: 10, wait: 5s}}}";
    let client = "policies: {client: {timeout: 500ms}}";
    let errors = "script: [{at: 8s, set_errors: {rate: 1}}, {at: 10s, set_errors: {rate: 0}}]";
    let alarms = "alarms: [{name: Low, metric: goodput, below: 100, over: 3s},
        {name: Errors, metric: error_ratio, above: 0.4, over: 3s}]";
    for keys in [
        format!("{breaker}, {errors}"),
        format!("{breaker}, script: [{{at: 15s, set_guard: none}}]"),
        format!("{client}, {errors}, {alarms}"),
        format!("{client}, script: [{{at: 8s, warn: {{node: w1, for: 1s}}}}]"),
    ] {
        let mut player = fast_and_slow_classes(&keys);
        let reactions = super::charts::reactions(&frame_at(&mut player, 40_000));
        for millis in (333..40_000).step_by(1_000) {
            let frame = frame_at(&mut player, millis);
            let is_open = frame.world().clients().any(|group| {
                group.guard_state(0).is_some_and(|(circuit, _)| circuit > Some(Circuit::Closed))
            });
            let alarms = &frame.view.metrics.resilience.as_ref().unwrap().alarms;
            let is_firing = alarms.iter().any(|alarm| alarm.firing);

            let drawn = reactions.each_ref().map(|intervals| {
                intervals.iter().any(|[from, to]| (*from..*to).contains(&frame.view.now))
            });
            assert_eq!(drawn, [is_open, is_firing], "{keys} at {millis}");
        }
    }
}

#[test]
fn attempts_in_io_are_not_in_the_queue() {
    let mut player = player(
        "{version: 1, until: 40s, nodes: [{cpu: 8}], policies: {client: {timeout: 50s}},
          workload: [{arrivals: {poisson: {rate: 5}}, service: {fixed: 20ms}, io: {every: 10ms, length: 2s}}]}",
    );
    let frame = frame_at(&mut player, 10_000);
    let queue = &frame.view.workers[0].queue;
    assert!(!queue.blocked.is_empty());
    assert_eq!(Model::from_frame(&frame, Lang::En).unwrap().tier.queue.len(), queue.length);
}

#[test]
fn assignments_from_a_central_queue_are_not_drawn_as_admissions() {
    let mut player = player(
        "{version: 1, until: 40s, nodes: [{count: 4}],
          workload: [{arrivals: {poisson: {rate: 20}}, service: {exponential: {mean: 500ms}}}],
          policies: {binding: late, client: {timeout: 50s}, admit: {leaky_bucket: {rate: 8}}}}",
    );
    let drawn = RenderedPicture::render(&frame_at(&mut player, 10_000), Lang::En, DESKTOP_SIZE);
    assert!(!drawn.texts.iter().any(|(text, ..)| text.starts_with("shortest gap")));
}

#[test]
fn the_gauge_of_codel_has_the_oldest_wait_under_lifo() {
    let mut player = player(
        "{version: 1, until: 40s, nodes: [{cpu: 1}],
          workload: [{arrivals: {poisson: {rate: 15}}, service: {fixed: 100ms}}],
          policies: {queue: lifo, client: {timeout: 50s}, admit: codel}}",
    );
    let frame = frame_at(&mut player, 5_000);
    let since = frame.view.workers[0].queue.tasks.iter().map(|task| task.since).min().unwrap();
    let tier = Model::from_frame(&frame, Lang::En).unwrap().tier;
    let [wait, _] = tier.gauges[super::model::ADMISSION_GAUGE].readings[0].value_and_max;
    assert!((wait - frame.view.now.since(since).as_secs_f64()).abs() < 0.01, "{wait}");
}

#[test]
fn a_restarted_server_no_longer_counts_as_unreachable() {
    let mut player = player("backoff");
    player.seek(Time(7_500_000));
    let caption = (PICTURE.caption)(&player.frame(), Lang::En);
    assert!(caption.text.starts_with("Requests back off"), "{caption:?}");
}
