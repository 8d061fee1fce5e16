mod drawn_yard;
mod sandbox;

use super::PICTURE;
use crate::frame::Frame;
use crate::pictures::test_support::{
    DESKTOP_SIZE, RenderedPicture, assert_picture_invariants, for_each_frame, player,
};
use crate::player::Player;
use crate::text::Lang;
use drawn_yard::DrawnYard;
use switchyard_api::builtin;
use switchyard_api::clock::{MICROS_PER_SECOND, Time};
use switchyard_api::ids::NodeId;
use switchyard_api::scenario::model::Model;
use switchyard_api::subject::PictureKind;
use switchyard_api::trace::EventKind;

fn frame_at(scenario: &str, seconds: u64) -> Frame {
    let mut player = player(scenario);
    player.seek(Time(seconds * MICROS_PER_SECOND));
    player.frame()
}

#[test]
fn picture_is_legible_for_every_scenario() {
    let tasks = "workload: [{arrivals: {poisson: {rate: 40}}, service: {fixed: 1s}, region: a}]";
    let long =
        "<b>a name that goes on and on, well beyond the room of any column & any caption</b>";
    let edge_cases = [
        format!(
            "nodes: [{{count: 1000, region: a}}]\npolicies: {{balance: least_connections}}\nuntil: 1s\nversion: 1\n{tasks}"
        ),
        format!(
            "nodes: [{{name: '{long}', count: 3, region: a}}]\npolicies: {{balance: greedy}}\nuntil: 9s\nversion: 1\n{tasks}"
        ),
        format!(
            "nodes: [{{region: a}}, {{region: b}}]\nscript: [{{at: 1s, crash: w1}}, {{at: 1s, remove_node: w2}}]\n\
             until: 3s\nversion: 1\n{tasks}"
        ),
    ];
    assert_picture_invariants(PictureKind::Balance, &edge_cases.each_ref().map(String::as_str));
}

#[test]
fn a_track_shows_or_counts_every_task_of_its_worker() {
    let mut max_count = 0;
    for_each_frame(&mut player("fast-and-slow-round-robin"), 6, |frame| {
        let mut held = [0; 6];
        // `view.next` is the sequence number of the first event that has not happened yet.
        for event in frame.trace().until(frame.view.next) {
            match event.kind {
                EventKind::TaskAssigned { node, .. } => held[node.index()] += 1,
                EventKind::TaskFinished { node, .. } => held[node.index()] -= 1,
                _ => {}
            }
        }

        let drawn = DrawnYard::new(frame, DESKTOP_SIZE);
        for (node, count) in held.into_iter().enumerate() {
            let track = format!("track-{node}");
            assert_eq!(drawn.bars(&track).len() + drawn.overflow(&track), count, "{track}");
            max_count = max_count.max(count);
        }
    });
    assert!(max_count > 30);
}

#[test]
fn the_scores_are_the_task_counts_at_the_newest_decision() {
    let text = "version: 1\nuntil: 60s\nnodes: [{count: 8}]\npolicies: {balance: power_of_d_choices}\n\
                workload: [{arrivals: {poisson: {rate: 7}}, service: {exponential: {mean: 1s}}}]";
    for_each_frame(&mut player(text), 6, |frame| {
        let mut held = [0; 8];
        let mut last = None;
        for event in frame.trace().until(frame.view.next) {
            match event.kind {
                EventKind::TaskAssigned { node, .. } => {
                    last = Some((node, held));
                    held[node.index()] += 1;
                }
                EventKind::TaskCompleted { node, .. } => held[node.index()] -= 1,
                _ => {}
            }
        }
        let Some((chosen, counts)) = last else { return };
        if frame.view.over {
            return;
        }

        let drawn = RenderedPicture::render(frame, Lang::En, DESKTOP_SIZE);
        let nodes: Vec<usize> = drawn
            .items_with_prefix("score-")
            .iter()
            .map(|(node, _)| node.parse().unwrap())
            .collect();
        assert_eq!((nodes.len(), nodes[0]), (2, chosen.index()));
        for node in nodes {
            assert_eq!(drawn.texts_of(&format!("score-{node}")), [format!("had {}", counts[node])]);
        }
    });
}

#[test]
fn tasks_that_run_at_once_lie_side_by_side_and_the_queue_begins_behind_the_longest() {
    let scenario = "{version: 1, nodes: [{count: 2, cpu: 2}], workload: [{tasks: [\
        {work: 4s}, {work: 1s}, {work: 2s}, {work: 1s}, {work: 3s}]}]}";
    let drawn = DrawnYard::new(&frame_at(scenario, 0), DESKTOP_SIZE);
    let [long, short, queued] = drawn.bars("track-0")[..] else {
        panic!("three tasks are expected")
    };
    assert!((long.right() - short.right()).abs() < 0.2 && !long.inset(0.2, 0.2).overlaps(short));
    assert!((queued.right() - long.x).abs() < 0.2);
    assert!((queued.width / short.width - 1.5).abs() < 0.01);
}

#[test]
fn an_interrupted_task_says_so() {
    let scenario = "{version: 1, nodes: [{count: 2}], policies: {queue: srtf}, workload: [{tasks: [\
        {work: 8s}, {work: 8s}, {arrival: 1s, work: 2s}]}]}";
    let drawn = RenderedPicture::render(&frame_at(scenario, 2), Lang::En, DESKTOP_SIZE);
    assert!(drawn.texts.iter().any(|(text, ..)| text == "interrupted, 7.0 s left"));
}

#[test]
fn workers_without_a_track_are_counted_and_a_slow_one_keeps_its_track() {
    let scenario = "{version: 1, until: 9s, nodes: [{count: 100}], script: [{at: 1s, slow: {node: w90, factor: 0.5}}], \
        workload: [{arrivals: {poisson: {rate: 20}}, service: {fixed: 1s}}]}";
    let drawn = RenderedPicture::render(&frame_at(scenario, 2), Lang::En, DESKTOP_SIZE);
    assert_eq!(drawn.items_with_prefix("worker-").len(), 24);
    assert_eq!(drawn.texts_of("worker-89")[0], "w90");
    assert!(drawn.texts.iter().any(|(text, ..)| text == "Not shown: 76 workers, 0 waiting"));
}

#[test]
fn a_moved_task_counts_once_among_the_last_tasks() {
    let frame = frame_at("migration", 15);
    let recent = super::recent::RecentPicks::from_frame(&frame);
    assert!(recent.count(|pick| !pick.is_first) > 5);
    assert!(recent.count(|pick| pick.is_first) as u64 <= frame.view.tally.arrived);
}

#[test]
fn central_queue_counts_all_waiting_tasks() {
    for_each_frame(&mut player("bursts"), 5, |frame| {
        let drawn = DrawnYard::new(frame, DESKTOP_SIZE);
        let count = drawn.bars("track-central").len() + drawn.overflow("track-central");
        assert_eq!(count as u64, frame.view.tally.waiting);
    });
}

#[test]
fn worker_faults_appear_in_picture_and_caption() {
    for (scenario, seconds, drawn, caption) in [
        ("slow-node", 60, "speed 0.2×", "w4 runs at 20 % of its speed"),
        ("grey-node", 15, "ejected", "Ejected: w2."),
        ("region-failover", 110, "2 of 5 workers up", "Down: east1, east2 and east3."),
    ] {
        let frame = frame_at(scenario, seconds);
        assert!(
            RenderedPicture::render(&frame, Lang::En, DESKTOP_SIZE)
                .texts
                .iter()
                .any(|text| text.0 == drawn),
            "{scenario}"
        );
        assert!((PICTURE.caption)(&frame, Lang::En).text.starts_with(caption), "{scenario}");
    }
}

#[test]
fn every_kind_of_knob_changes_the_result() {
    for key in [
        "two-choices",
        "one-queue-for-sixteen",
        "bursts",
        "half-ejected",
        "migration",
        "canary",
        "by-distance",
    ] {
        let scenario =
            builtin::scenario(key).unwrap().into_overridden(&[("until", "20s")]).unwrap();
        // The knob is the one scenario setting that the user can adjust from the picture.
        let knob = (PICTURE.knob)(&Model::new(&scenario), Lang::En).unwrap();
        let [original, last] = [knob.chosen, knob.choices.len() - 1].map(|index| {
            let mut player = Player::new(knob.choices[index].apply_to(&scenario).unwrap()).unwrap();
            player.seek(Time::NEVER);
            (PICTURE.caption)(&player.frame(), Lang::En).text
        });
        assert_ne!(original, last, "{key}");
    }
}

#[test]
fn the_last_frame_shows_a_queue_that_has_drained() {
    let mut player = player("slow-node");
    let mut longest = 0;
    for_each_frame(&mut player, 30, |frame| {
        longest = frame.view.workers.iter().map(|it| it.queue.length).fold(longest, usize::max);
    });
    let drawn = RenderedPicture::render(&frame_at("slow-node", 180), Lang::En, DESKTOP_SIZE);
    let outlined = drawn
        .texts
        .iter()
        .filter_map(|(text, ..)| text.strip_prefix("longest queue: ")?.parse().ok());
    let outlined: usize = outlined.max().unwrap();
    assert!((longest..longest + 4).contains(&outlined), "{outlined}, {longest}");
    assert!(drawn.texts.iter().any(|(text, ..)| text == "red: down or slow"));
}

#[test]
fn the_timeline_counts_the_picks_of_a_worker_in_each_period() {
    let mut player = player("slow-node");
    player.seek(Time::NEVER);
    let frame = player.frame();
    let picks = frame.timeline.picks(NodeId(1));
    let mut expected = vec![0; picks.len()];
    for event in frame.trace().until(frame.view.next) {
        if let EventKind::TaskAssigned { node: NodeId(1), .. } = event.kind {
            expected[(event.at.0 / frame.timeline.pick_period().0) as usize] += 1;
        }
    }
    assert_ne!(expected[0], 0);
    assert_eq!(picks, expected);
}

#[test]
fn the_result_names_the_rejected_tasks() {
    let scenario = "{version: 1, until: 10s, nodes: [{count: 2}], policies: {queue_limit: 2},
        workload: [{arrivals: {poisson: {rate: 8}}, service: {fixed: 1s}}]}";
    let frame = frame_at(scenario, 10);
    let tally = frame.view.tally;
    let caption = (PICTURE.caption)(&frame, Lang::En).text;
    let losses = format!("Tasks rejected: {} of {}.", tally.rejected, tally.arrived);
    assert!(caption.starts_with(&losses), "{caption}");
    assert!(caption.contains("99 % of the completed tasks"), "{caption}");
}

#[test]
fn errors_of_one_worker_are_not_reported_as_none() {
    let scenario = "{version: 1, until: 40s, nodes: [{count: 3}],
        workload: [{arrivals: {poisson: {rate: 5}}, service: {fixed: 100ms}}],
        policies: {client: {timeout: 5s}, heal: consecutive_errors},
        script: [{at: 10s, set_errors: {nodes: {w1: 0.5}}}]}";
    let mut player = player(scenario);
    player.seek(Time(10_010_000));
    let caption = (PICTURE.caption)(&player.frame(), Lang::En).detail;
    assert!(caption.starts_with("At ") && !caption.contains("answer 0 %"), "{caption}");
}
