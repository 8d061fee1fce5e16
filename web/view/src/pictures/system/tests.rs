//! Tests of a system's picture as a whole, of its chart over time and of its waterfall.

use super::{PICTURE, TimeChart, Waterfall, run_summary};
use crate::frame::SystemFrame;
use crate::pictures::test_support::{RenderedPicture, assert_picture_invariants, player};
use crate::player::Player;
use crate::text::Lang;
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::scenario::Scenario;
use switchyard_api::scenario::model::Model;
use switchyard_api::subject::PictureKind;
use switchyard_diagram::svg::Area;
use switchyard_support::Edited as _;

/// One tier that takes 10 ms for each request, and 80 ms from 3 s to 5 s.
const ONE_TIER: &str = "version: 1
until: 10s
nodes: [{name: web}]
workload:
  - {class: web, nodes: [web], arrivals: {deterministic: {every: 100ms}}, service: 10ms, timeout: 1s}
script: [{at: 3s, slow: {node: web, factor: 0.125}}, {at: 5s, slow: {node: web, factor: 1}}]
expect: {requests.latency.p99: {max: 50ms}}";
/// One request whose two queries both time out, and which leaves a mail in a queue.
const RETRIED: &str = "version: 1
until: 10s
nodes: [{name: web}, {name: db}, {name: mail}]
workload:
  - {class: web, nodes: [web], tasks: [{work: 10ms}], calls: [{class: mail, async: true}, db]}
  - {class: db, nodes: [db], service: 300ms, timeout: 200ms, retry: {fixed: {attempts: 2, base: 40ms}}}
  - {class: mail, nodes: [mail], service: 2s}";
const CHART: Area = Area { x: 0.0, y: 0.0, width: 800.0, height: 180.0 };

fn system_at(mut player: Player, seconds: u64) -> SystemFrame {
    player.seek(Time(seconds * 1_000_000));
    player.frame_after_lookahead().system().unwrap().clone()
}

fn chart_texts(scenario: &str, seconds: u64) -> String {
    let chart = TimeChart::new(&system_at(player(scenario), seconds), Lang::En).with_goal_summary();
    let drawn = RenderedPicture::record(|svg| {
        chart.draw(svg, CHART);
        CHART.height
    });
    assert_eq!(drawn.layout_errors([CHART.width, CHART.height]), [""; 0]);
    drawn.texts_of("").join("|")
}

#[test]
fn picture_is_legible_for_every_scenario() {
    assert_picture_invariants(PictureKind::System, &[ONE_TIER, RETRIED]);
}

#[test]
fn chart_shows_the_goal_the_reading_and_the_recovery() {
    let texts = chart_texts(ONE_TIER, 4);
    for expected in
        ["|50 ms|", "|80 ms|", "meets the goal from 6 s", "Under 50 ms|× 79.7 %|Goal: 99 %"]
    {
        assert!(texts.contains(expected), "{expected}: {texts}");
    }
    assert!(!texts.contains("Load"), "{texts}");
}

#[test]
fn chart_adds_a_varying_load_and_the_backlog_of_a_goal() {
    let texts = chart_texts("consumer-backlog", 9);
    assert!(texts.contains("Load"), "{texts}");
    assert!(texts.contains("Backlog of jobs"), "{texts}");
    assert!(!texts.contains("Error rate"), "{texts}");
}

#[test]
fn chart_maps_positions_to_times_within_the_run() {
    let chart = TimeChart::new(&system_at(player(ONE_TIER), 0), Lang::En);
    let seconds = [-5.0, 429.0, 900.0].map(|x| chart.time_at(CHART, x).as_secs_f64());
    assert_eq!(seconds, [0.0, 5.0, 10.0]);
}

#[test]
fn waterfall_has_a_row_for_each_awaited_try() {
    let system = system_at(player(RETRIED), 1);
    let tree = system.spans(system.window.clients.median_failed.unwrap()).unwrap();
    let waterfall = Waterfall::new(tree, Lang::En);
    let drawn = RenderedPicture::record(|svg| waterfall.draw(svg, 800.0));
    assert_eq!(drawn.items_with_prefix("row-").len(), 4);
    assert_eq!(drawn.texts_of("row-2")[..3], ["db", "try 1", "200 ms"]);
    assert_eq!(drawn.texts_of("row-3")[..5], ["db", "try 2", "40 ms", "60 ms", "140 ms"]);
    let legend = waterfall.legend().into_iter();
    let totals: Vec<_> =
        legend.map(|(phase, time)| (Lang::En.translate(phase.name), time.0 / 1_000)).collect();
    assert_eq!(totals, [("Working", 350), ("In a queue", 60), ("Backoff", 40)]);
    let [fate, parts] = waterfall.summary();
    assert!(fate.starts_with("This request failed after 450 ms"), "{fate}");
    assert_eq!(parts, "The most time went to work in db (340 ms).");
}

#[test]
fn a_run_without_measured_answers_has_no_latency() {
    let answered_early = "version: 1
until: 10s
warm_up: 5s
nodes: [{name: web}, {name: db}]
workload:
  - {class: web, nodes: [web], tasks: [{work: 10ms}], calls: [db]}
  - {class: db, nodes: [db], service: 100ms}";
    for (scenario, summary) in [
        (RETRIED, "No request is answered."),
        (answered_early, "No request made after the warm-up is answered."),
    ] {
        let run = system_at(player(scenario), 0).run;
        assert_eq!(run_summary(&run, Lang::En).unwrap(), summary);
        let clients = run.end.as_ref().unwrap().view.metrics.clients().unwrap();
        assert_eq!(crate::numbers::format_client_p99(clients), "–");
    }
}

#[test]
fn the_summary_has_the_p99_of_the_goal() {
    let hanging =
        ONE_TIER.edited("1s}", "1h}").edited("script: [", "script: [{at: 7950ms, pause: web}, ");
    let summary = run_summary(&system_at(player(&hanging), 0).run, Lang::En).unwrap();
    assert!(summary.contains("p99 latency of 2 s"), "{summary}");
}

#[test]
fn each_knob_changes_the_summary() {
    for (key, _) in builtin::SCENARIOS.iter() {
        let scenario = builtin::scenario(key).unwrap();
        if PictureKind::from_model(&Model::new(&scenario)) != PictureKind::System {
            continue;
        }
        let summary =
            |scenario| run_summary(&system_at(Player::new(scenario).unwrap(), 0).run, Lang::En);
        let knob = (PICTURE.knob)(&Model::new(&scenario), Lang::En).unwrap();
        let original = summary(scenario.clone());
        let mut variants = knob.choices.iter().map(|choice| choice.apply_to(&scenario).unwrap());
        assert!(variants.any(|variant| summary(variant) != original), "{key}");
    }
}

#[test]
fn knob_of_a_design_sets_replicas_and_keeps_the_goal() {
    let scenario = Scenario::parse(ONE_TIER).unwrap();
    let knob = (PICTURE.knob)(&Model::new(&scenario), Lang::En).unwrap();
    let changed = knob.choices[1].apply_to(&scenario).unwrap();
    assert_eq!(changed.nodes[0].count, 2);
    assert_eq!(changed.expect, scenario.expect);
}
