//! Tests of the picture that shows a job's tasks as tiles or as a dependency graph.

use super::PICTURE;
use crate::frame::Frame;
use crate::pictures::gantt_helpers::RecentBars;
use crate::pictures::test_support::{
    DESKTOP_SIZE, RenderedPicture, assert_picture_invariants, for_each_frame, player,
};
use crate::player::Player;
use crate::text::Lang;
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::scenario::model::Model;
use switchyard_api::subject::PictureKind;

fn frame_at(key: &str, seconds: u64) -> Frame {
    let mut player = player(key);
    player.seek(Time::NEVER);
    player.seek(Time(seconds * 1_000_000));
    player.frame()
}

fn caption_text(frame: &Frame) -> String {
    (PICTURE.caption)(frame, Lang::En).text
}

#[test]
fn picture_is_legible_for_every_scenario() {
    let task =
        |index: usize| format!("{{name: t{index}, work: 1s, after: [t{}]}}", (index - 1) / 3);
    let tree = format!(
        "version: 1\ntitle: tree\nnodes: [{{count: 4}}]\nworkload: [{{class: a, cpu: 0.5, tasks: [{{name: t0, work: 1s}}, {}]}}]",
        (1..200).map(task).collect::<Vec<_>>().join(", ")
    );
    let edge_cases = [
        &tree,
        "version: 1\ntitle: large\nnodes: [{count: 1000}]\npolicies: {binding: late}\nbatch: {jobs: [\
         {name: a, stages: [{tasks: 1200, service: {fixed: 2s}}]}, {name: b, arrival: 1s, stages: [{tasks: 2, service: {fixed: 1s}}]}]}",
        "version: 1\ntitle: names\nuntil: 9s\nnodes: [{name: nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn}]\n\
         script: [{at: 4s, crash: nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn}]\nworkload: [{class: a, tasks: [{name: a, work: 1us}, \
         {name: '<b>WWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWW', work: 100h, after: [a]}]}]",
    ];
    assert_picture_invariants(PictureKind::Job, &edge_cases);
}

#[test]
fn tiles_are_the_tasks_of_the_run() {
    for key in ["mapreduce", "bags-min-min", "longest-first"] {
        for_each_frame(&mut player(key), 12, |frame| {
            let drawn = RenderedPicture::render(frame, Lang::En, DESKTOP_SIZE);
            let view = &frame.view;
            let stages = view.metrics.batch.iter().flat_map(|batch| &batch.jobs[0].stages);
            let speculative_copies: u32 = stages.map(|stage| stage.copies).sum();
            assert_eq!(
                drawn.items_with_prefix("tile-Done").len() as u64,
                view.tally.completed,
                "{key}"
            );
            assert_eq!(
                drawn.items_with_prefix("tile-Running").len() as u64,
                view.tally.running - u64::from(speculative_copies),
                "{key}"
            );
        });
    }
}

#[test]
fn task_is_drawn_right_of_its_dependencies_and_ticked_when_done() {
    for_each_frame(&mut player("graph-heft"), 6, |frame| {
        let drawn = RenderedPicture::render(frame, Lang::En, DESKTOP_SIZE);
        let boxes = drawn.items_with_prefix("vertex-");
        for (vertex, (_, position)) in frame.session().graph().iter().zip(&boxes) {
            assert!(
                vertex.after.iter().all(|dependency| boxes[*dependency as usize].1.0 < position.0)
            );
        }
        let ticked = drawn
            .texts
            .iter()
            .filter(|(text, _, key)| key.starts_with("vertex-") && text.starts_with('✓'));
        assert_eq!(boxes.len(), 10);
        assert_eq!(ticked.count() as u64, frame.view.tally.completed);
    });
}

#[test]
fn speculative_copy_overtakes_the_straggler() {
    let frame = frame_at("mapreduce", 138);
    let drawn = RenderedPicture::render(&frame, Lang::En, DESKTOP_SIZE);
    assert_eq!([drawn.texts_of("runner-49"), drawn.texts_of("runner-64")], [["23 %"], ["71 %"]]);
    assert!(drawn.texts.iter().any(|(text, ..)| text == "would end at 302 s"));
    assert_eq!(
        caption_text(&frame),
        "The copy of map-50 has overtaken the original: 71 % against 23 %."
    );
    assert_eq!(
        caption_text(&frame_at("mapreduce", 420)),
        "76 of 76 tasks are done. The makespan is 206 s."
    );
}

#[test]
fn picture_is_the_same_after_rewinding() {
    let mut forward = player("mapreduce");
    forward.seek(Time(100_000_000));
    assert_eq!(
        RenderedPicture::render(&forward.frame(), Lang::En, DESKTOP_SIZE),
        RenderedPicture::render(&frame_at("mapreduce", 100), Lang::En, DESKTOP_SIZE)
    );
}

#[test]
fn the_knob_changes_the_makespan() {
    // The knob is the one parameter that a viewer of the picture can adjust.
    for key in ["mapreduce", "graph-heft", "bags-balancer", "longest-first", "three-nodes-fcfs"] {
        let scenario = builtin::scenario(key).unwrap();
        let result = |choice: &crate::pictures::KnobChoice| {
            let mut player = Player::new(choice.apply_to(&scenario).unwrap()).unwrap();
            player.seek(Time::NEVER);
            caption_text(&player.frame())
        };
        let results: Vec<_> = (PICTURE.knob)(&Model::new(&scenario), Lang::En)
            .unwrap()
            .choices
            .iter()
            .map(result)
            .collect();
        assert!(results.iter().any(|result| *result != results[0]), "{key}: {results:?}");
    }
}

#[test]
fn a_paused_or_drained_worker_is_no_more_idle_than_a_crashed_one() {
    for (fault, state) in
        [("pause", "w2: paused."), ("drain", "w2: draining."), ("crash", "w2: down.")]
    {
        let scenario = format!(
            "{{version: 1, until: 60s, nodes: [{{count: 2}}], script: [{{at: 1s, {fault}: w2}}],
              workload: [{{tasks: [{{arrival: 10s, work: 20s}}, {{arrival: 10s, work: 5s}}]}}],
              policies: {{binding: late, detect: {{heartbeat: 1s, timeout: 3s}}}}}}"
        );
        let frame = frame_at(&scenario, 20);
        let sentences = (PICTURE.describe)(&frame, Lang::En);
        assert_eq!(sentences[1], "Tasks done: 0 of 2. Idle processors: 0 of 1.");
        assert_eq!(sentences[3], state);
        let drawn = RenderedPicture::render(&frame, Lang::En, DESKTOP_SIZE);
        assert!(!drawn.texts.iter().any(|(text, ..)| text.ends_with("turnaround 0 s")));
    }
}

#[test]
fn the_last_task_ran_for_the_sum_of_its_slices() {
    let scenario = "{version: 1, until: 60s, nodes: [{count: 2}],
        workload: [{tasks: [{name: A, work: 10s}, {work: 3s}, {work: 3s}]}],
        policies: {binding: late, queue: {round_robin: {quantum: 1s}}}}";
    assert_eq!(
        (PICTURE.caption)(&frame_at(scenario, 60), Lang::En).detail,
        "The last to finish was A, which ran for 10 s in all and ended on w2."
    );
}

#[test]
fn the_last_to_finish_may_have_started_first() {
    let bursts: Vec<_> = (1..=6)
        .map(|at| format!("{{at: {at}s, submit: {{class: a, count: 1000, work: 500us}}}}"))
        .collect();
    let mut player = player(&format!(
        "{{version: 1, until: 200s, nodes: [{{count: 2}}], policies: {{binding: late}},
          workload: [{{class: a, tasks: [{{name: Long, work: 100s}}]}}], script: [{}]}}",
        bursts.join(", ")
    ));
    player.seek(Time::NEVER);
    let detail = (PICTURE.caption)(&player.frame(), Lang::En).detail;
    assert!(detail.starts_with("The last to finish was Long, which took 100 s"), "{detail}");
}

#[test]
fn a_long_task_keeps_its_bar_while_thousands_of_short_ones_pass() {
    let scenario = "{version: 1, nodes: [{count: 2}], policies: {binding: late}, batch: {jobs: [
        {name: a, stages: [{tasks: 1, service: {fixed: 100s}}]},
        {name: b, stages: [{tasks: 6000, service: {fixed: 10ms}}]}]}}";
    let mut player = player(scenario);
    player.seek(Time(55_005_000));
    let recent = RecentBars::collect(&player.frame(), 2, 280);
    let running = recent.bars.iter().filter(|bar| bar.end.is_none());
    assert_eq!(running.map(|bar| bar.start).collect::<Vec<_>>(), [Time::ZERO, Time(55_000_000)]);
}
