//! Tests of the picture that shows how tasks are packed onto nodes.

use super::model::Model;
use super::{PICTURE, schedule};
use crate::frame::Frame;
use crate::pictures::test_support::{self, DESKTOP_SIZE, RenderedPicture};
use crate::player::Player;
use crate::text::Lang;
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::scenario;
use switchyard_api::subject::PictureKind;
use switchyard_api::view::{Span, TaskView};

fn frame_at(key: &str, seconds: f64) -> Frame {
    let mut player = test_support::player(key);
    player.seek(Time::NEVER);
    player.seek(Time((seconds * 1e6) as u64));
    player.frame()
}

fn caption_text(frame: &Frame) -> String {
    (PICTURE.caption)(frame, Lang::En).text
}

#[test]
fn picture_is_legible_for_every_scenario() {
    let edge_cases = [
        "{version: 1, until: 3s, nodes: [{count: 1000, cpu: 4}], policies: {binding: late},
          workload: [{cpu: 3, arrivals: {poisson: {rate: 30}}, service: {fixed: 1s}}]}",
        "{version: 1, until: 2s, nodes: [{name: a node with a name that goes on and on, cpu: 500, memory: 0.5}],
          policies: {binding: late, queue: drf}, script: [{at: 1500ms, crash: a node with a name that goes on and on}],
          workload: [{class: <b>&一个很长很长很长很长很长很长的名字, memory: 0.001, arrivals: {poisson: {rate: 100}}, service: {fixed: 1h}}]}",
        "{version: 1, until: 5s, nodes: [{count: 45, cpu: 2}], policies: {binding: late}, script: [{at: 0s, remove_node: w1}],
          batch: {gangs: one_by_one, jobs: [{name: too large for this cluster, arrival: 1s, stages: [{tasks: 90, gang: 90, service: {fixed: 1s}}]}]}}",
    ];
    test_support::assert_picture_invariants(PictureKind::Packing, &edge_cases);
}

#[test]
fn blocks_are_the_running_tasks_in_the_bins_of_their_nodes() {
    let mut seen = 0;
    test_support::for_each_frame(&mut test_support::player("packing-worst-fit"), 7, |frame| {
        let drawn = RenderedPicture::render(frame, Lang::En, DESKTOP_SIZE);
        let session = frame.session();
        let now = frame.view.now;
        // A span is one stretch of a task's execution. `started` and `view.next` are event sequence
        // numbers.
        let is_running =
            |span: &&Span| span.started < frame.view.next && span.end.is_none_or(|end| end > now);
        let running: Vec<_> = session.spans().iter().filter(is_running).collect();
        let blocks = drawn.items_with_prefix("task-");
        assert_eq!(blocks.len(), running.len());

        let x = |span: &Span| {
            let (_, (x, _)) =
                blocks.iter().find(|(key, _)| *key == span.task.0.to_string()).unwrap();
            *x
        };
        for (left, right) in
            running.iter().flat_map(|left| running.iter().map(move |right| (left, right)))
        {
            assert_eq!(x(left).total_cmp(&x(right)), left.node.cmp(&right.node));
        }

        assert!(
            drawn
                .texts
                .iter()
                .any(|(text, ..)| *text == format!("Waiting: {}", frame.view.tally.waiting))
        );
        assert!(
            drawn.items_with_prefix("misfit-").is_empty()
                || caption_text(frame).ends_with("fits on no node.")
                || frame.view.over
        );
        seen += blocks.len();
    });
    assert!(seen > 20, "{seen}");
}

#[test]
fn reservations_match_the_later_start_and_end_times() {
    for (key, seconds, count) in [
        ("easy-backfilling", 5.0, 1),
        ("conservative-backfilling", 5.0, 3),
        ("gang-backfill", 12.0, 1),
    ] {
        let frame = frame_at(key, seconds);
        let session = frame.session();
        let bars = schedule::bars(&Model::new(&frame, &session, Lang::En));
        let reserved: Vec<_> = bars.iter().filter(|bar| bar.reserved_for.is_some()).collect();
        assert_eq!(reserved.len(), count, "{key}");
        for bar in reserved {
            let span = session.spans().iter().find(|span| span.task == bar.task).unwrap();
            assert_eq!(bar.start, span.start, "{key}");
            assert_eq!(Some(bar.end), span.end, "{key}");
            let processor_ranges = &bar.pieces;
            assert!(!processor_ranges.is_empty());
        }
    }
}

#[test]
fn deadlocked_gangs_are_reported_as_stuck() {
    let frame = frame_at("gang-deadlock", 120.0);
    let drawn = RenderedPicture::render(&frame, Lang::En, DESKTOP_SIZE);
    assert_eq!(
        [drawn.items_with_prefix("held-0-").len(), drawn.items_with_prefix("held-1-").len()],
        [4, 4]
    );
    assert_eq!(drawn.texts_of("waits-0-1"), ["A waits for room that B holds"]);
    assert_eq!(drawn.texts_of("waits-1-0"), ["B waits for room that A holds"]);
    assert!(
        caption_text(&frame).contains("A and B are stuck. They hold 8 of 8 processors"),
        "{}",
        caption_text(&frame)
    );
    assert!(!caption_text(&frame_at("gang-deadlock", 10.0)).contains("stuck"));
}

#[test]
fn captions_match_the_scenario_summaries() {
    for (key, seconds, caption) in [
        (
            "easy-backfilling",
            2.5,
            "first needs 2 processors at once, and has a reservation at 10 s.",
        ),
        (
            "easy-backfilling",
            5.0,
            "long is backfilled: it runs ahead of first, whose reservation begins at 10 s.",
        ),
        ("dominant-resource", 25.0, "Dominant shares: memory 67 %, processors 67 %."),
        (
            "team-queues",
            20.0,
            "vision holds 100 % of the cluster and is guaranteed 25 %: it borrows the rest.",
        ),
    ] {
        assert_eq!(caption_text(&frame_at(key, seconds)), caption);
    }
}

#[test]
fn the_knob_changes_the_result() {
    for key in [
        "gang-deadlock",
        "team-queues",
        "easy-backfilling",
        "share-taken-back",
        "packing-vector",
        "nine-in-ten",
    ] {
        let scenario = builtin::scenario(key).unwrap();
        // The knob is the picture's control for rerunning the scenario with another value of one
        // parameter.
        let knob = (PICTURE.knob)(&scenario::model::Model::new(&scenario), Lang::En).unwrap();
        let result = |choice: &crate::pictures::KnobChoice| {
            let mut player = Player::new(choice.apply_to(&scenario).unwrap()).unwrap();
            player.seek(Time::NEVER);
            (PICTURE.caption)(&player.frame(), Lang::En)
        };
        let baseline = result(&knob.choices[knob.chosen]);
        assert!(knob.choices.iter().any(|choice| result(choice) != baseline), "{key}");
    }
}

#[test]
fn a_job_that_is_named_after_its_class_has_one_name_in_chinese() {
    for seconds in [2.5, 5.0, 12.0, 40.0] {
        let frame = frame_at("easy-backfilling", seconds);
        let drawn = RenderedPicture::render(&frame, Lang::Zh, DESKTOP_SIZE);
        let mut texts: Vec<_> = drawn.texts.into_iter().map(|(text, ..)| text).collect();
        texts.push((PICTURE.caption)(&frame, Lang::Zh).text);
        assert!(!texts.concat().contains("first"), "{seconds} s: {texts:?}");
    }
}

#[test]
fn the_last_frame_shows_preemptions_and_overruns() {
    for size in [DESKTOP_SIZE, [358.0, 460.0]] {
        let has_text = |frame: &Frame, wanted: &str| {
            let drawn = RenderedPicture::render(frame, Lang::En, size);
            drawn.texts.iter().any(|(text, ..)| text.contains(wanted))
        };
        let end = frame_at("share-taken-back", 240.0);
        assert!(has_text(&end, "tasks preempted: 4"), "{size:?}");
        assert!(!has_text(&end, "2 free"), "{size:?}");

        let end = frame_at("nine-in-ten", 1_200.0);
        let done = |task: &TaskView| task.work.saturating_sub(task.remaining);
        let session = end.session();
        let tasks = session.spans().iter().map(|span| session.task(span.task).unwrap());
        let overruns = tasks.filter(|it| done(&it.task) > it.task.predicted).count();
        let count = session.spans().len();
        drop(session);
        assert!(has_text(&end, &format!("{overruns} of the last {count}")), "{overruns}, {size:?}");
    }
}

#[test]
fn the_result_names_the_period_after_the_warm_up() {
    let scenario =
        "{version: 1, until: 100s, warm_up: 50s, nodes: [{cpu: 4}], policies: {binding: late},
        workload: [{tasks: [{work: 50s, cpu: 4}, {arrival: 1s, work: 1s, cpu: 2},
            {arrival: 60s, work: 2s, cpu: 2}]}]}";
    assert_eq!(
        caption_text(&frame_at(scenario, 100.0)),
        "Tasks done: 3. In the 50 s after the warm-up, the mean wait was 0 s, and the processors \
         were 3 % busy."
    );
}

#[test]
fn a_paused_or_drained_node_has_no_more_free_processors_than_a_crashed_one() {
    for fault in ["pause", "drain", "crash"] {
        let scenario = format!(
            "{{version: 1, until: 60s, nodes: [{{count: 2, cpu: 4}}], script: [{{at: 1s, {fault}: w2}}],
              workload: [{{cpu: 4, tasks: [{{arrival: 10s, work: 40s}}, {{arrival: 11s, work: 5s}}]}}],
              policies: {{binding: late, detect: {{heartbeat: 1s, timeout: 3s}}}}}}"
        );
        let caption = (PICTURE.caption)(&frame_at(&scenario, 20.0), Lang::En);
        assert!(caption.text.ends_with("fits on no node."), "{fault}");
        assert_eq!(caption.detail, "0 of 8 processors are free. Tasks waiting: 1.");
    }
}

#[test]
fn the_wait_so_far_leaves_out_earlier_slices() {
    // One of the two tasks waits at any time.
    let scenario = "{version: 1, until: 100s, nodes: [{cpu: 4}],
        workload: [{cpu: 4, tasks: [{work: 60s}, {work: 60s}]}],
        policies: {binding: late, queue: {round_robin: {quantum: 1s}}}}";
    let description = (PICTURE.describe)(&frame_at(scenario, 30.0), Lang::En);
    assert!(description.last().unwrap().ends_with(": 15 s."), "{description:?}");
}

#[test]
fn the_result_has_one_count_of_tasks_after_a_warm_up() {
    let scenario = "{version: 1, until: 100s, warm_up: 50s, nodes: [{cpu: 4}],
        workload: [{class: a, tenant: a, cpu: 1, arrivals: {poisson: {rate: 1}}, service: {fixed: 1s}},
            {class: b, tenant: b, cpu: 1, arrivals: {poisson: {rate: 1}}, service: {fixed: 1s}}],
        policies: {binding: late, queue: drf}}";
    let detail = (PICTURE.caption)(&frame_at(scenario, 100.0), Lang::En).detail;
    assert!(detail.starts_with("Mean waits:"), "{detail}");
}

#[test]
fn the_caption_tells_of_the_latest_event_with_its_time() {
    let mut player = test_support::player("dispatcher");
    player.seek(Time(7_200_000));
    assert_eq!(
        (PICTURE.caption)(&player.frame(), Lang::En).text,
        "At 5 s, task 2 finished on node2, which left 100 of its 100 processors free."
    );
}

#[test]
fn the_utilisation_of_an_empty_node_is_labelled_as_an_average() {
    let mut player = test_support::player("dispatcher");
    player.seek(Time(7_200_000));
    let drawn = RenderedPicture::render(&player.frame(), Lang::En, DESKTOP_SIZE);
    assert!(drawn.texts.iter().any(|(text, ..)| text == "21 % busy so far"));
}
