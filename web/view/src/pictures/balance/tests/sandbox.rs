//! Tests of the scheduling sandbox: its controls, its ghost, and the truth of what is drawn.

use super::PICTURE;
use super::drawn_yard::DrawnYard;
use crate::balance_controls::{self as controls, LOAD_PERCENTS, Load, WORKERS_MAX};
use crate::frame::Frame;
use crate::library::SCHEDULING_SANDBOX_KEY;
use crate::pictures::test_support::{DESKTOP_SIZE, RenderedPicture, player};
use crate::pictures::{Canvas, Contrast};
use crate::player::Player;
use crate::still::{self, FigureKind, FigureOptions};
use crate::text::Lang;
use std::collections::BTreeMap;
use std::mem::discriminant;
use switchyard_api::builtin;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::ids::TaskId;
use switchyard_api::link::RunLink;
use switchyard_api::policy::Policy;
use switchyard_api::rng::Rng;
use switchyard_api::scenario::{Input, Scenario, from_text};
use switchyard_api::script::{Role, Script};
use switchyard_api::session::Session;
use switchyard_api::trace::EventKind;
use switchyard_api::view::Health;

fn sandbox() -> Player {
    let mut sandbox = player(SCHEDULING_SANDBOX_KEY);
    sandbox.set_ghost_enabled(true);
    sandbox
}

fn wait(player: &mut Player, millis: u64) -> Frame {
    let now = player.session().borrow().now();
    player.seek(now + Duration::from_millis(millis));
    player.frame_after_catch_up()
}

fn act(player: &mut Player, action: &str) {
    player.apply_input(from_text::<Input>(action).unwrap()).unwrap();
}

/// Uses one random control, as the page would. A choice of the current policy is refused.
fn use_random_control(player: &mut Player, rng: &mut Rng) {
    const BALANCERS: [&str; 6] =
        ["round_robin", "random", "least_connections", "greedy", "power_of_d_choices", "peak_ewma"];
    const DISCIPLINES: [&str; 5] = ["fcfs", "sjf", "srtf", "lifo", "round_robin"];

    let frame = player.frame_after_catch_up();
    let mut pick = |count: usize| rng.below(count as u64) as usize;
    let inputs = match pick(10) {
        0 | 1 => vec![Input::SetBalance(Policy::new(BALANCERS[pick(BALANCERS.len())]).unwrap())],
        2 => vec![Input::SetQueue(Policy::new(DISCIPLINES[pick(DISCIPLINES.len())]).unwrap())],
        3 => controls::set_load(pick(LOAD_PERCENTS.len())).into_iter().collect(),
        4 => controls::set_worker_count(&frame, 1 + pick(WORKERS_MAX)),
        5 => controls::burst(&frame).into_iter().collect(),
        6 => controls::slow_a_worker(&frame).into_iter().collect(),
        7 => controls::repair_all(&frame),
        8 => {
            let worker = &frame.view.workers[pick(frame.view.workers.len())];
            let is_down = worker.health == Health::Crashed;
            vec![if is_down { Input::Restart } else { Input::Crash }(worker.name.clone())]
        }
        _ => {
            player.undo_or_redo(false);
            return;
        }
    };
    let may_be_refused = inputs.iter().any(Input::sets_policy);
    let result = player.apply_inputs(inputs.clone());
    assert!(result.is_ok() || may_be_refused, "{inputs:?}: {result:?}");
}

/// Simulates the sandbox up to the time of `frame` with all its inputs but the last change of
/// policy, one by one and without any code of the ghost. Returns `None` if there is no such change.
fn independent_ghost(frame: &Frame) -> Option<Session> {
    let mut inputs = frame.session().inputs().to_vec();
    inputs.retain(|step| step.at <= frame.view.now);
    let is_change = |input: &Input| matches!(input, Input::SetBalance(_) | Input::SetQueue(_));
    let index = inputs.iter().rposition(|step| is_change(&step.input))?;
    let mut removed = inputs.remove(index);
    // A policy that was left within a second was only passed over.
    for index in (0..index).rev() {
        let is_same_kind = discriminant(&inputs[index].input) == discriminant(&removed.input);
        if !is_same_kind || removed.at.0 - inputs[index].at.0 >= 1_000_000 {
            break;
        }
        removed = inputs.remove(index);
    }

    let mut session = Session::new(builtin::scenario(SCHEDULING_SANDBOX_KEY).unwrap()).unwrap();
    for step in inputs {
        session.seek(Time(step.at.0 - 1));
        session.apply_input(step.input).unwrap();
    }
    session.seek(frame.view.now);
    Some(session)
}

fn arrivals(frame: &Frame) -> Vec<(Time, TaskId, Duration)> {
    let mut found = Vec::new();
    for event in frame.trace().until(frame.view.next) {
        if let EventKind::TaskArrived { task, work, .. } = event.kind {
            found.push((event.at, task, work));
        }
    }
    found
}

/// Returns the seconds for which tasks have waited between `from` and the frame's time, by following
/// each task through the trace.
fn seconds_waited(frame: &Frame, from: Time) -> f64 {
    // Each open task has the worker on which it runs, if any.
    let mut open = BTreeMap::new();
    let mut total = 0.0;
    let mut previous = from;
    let mut advance = |open: &BTreeMap<_, Option<_>>, to: Time| {
        total += open.values().filter(|node| node.is_none()).count() as f64
            * to.since(previous).as_secs_f64();
        previous = previous.max(to);
    };

    for event in frame.trace().until(frame.view.next) {
        advance(&open, event.at);
        match event.kind {
            EventKind::TaskSubmitted { task } | EventKind::TaskPreempted { task, .. } => {
                open.insert(task, None);
            }
            EventKind::TaskStarted { task, node, .. } => _ = open.insert(task, Some(node)),
            EventKind::TaskCompleted { task, .. } => _ = open.remove(&task),
            EventKind::NodeCrashed { node, .. } => {
                open.values_mut().filter(|it| **it == Some(node)).for_each(|it| *it = None);
            }
            _ => {}
        }
    }
    advance(&open, frame.view.now);
    total
}

/// Returns the remaining work of the tasks on a worker that is up, in seconds and in their order.
fn remaining_work(frame: &Frame, node: usize) -> Option<Vec<f64>> {
    let worker = frame.view.workers.get(node).filter(|worker| worker.health != Health::Crashed)?;
    let world = frame.world();
    let tasks = worker.running.iter().chain(&worker.queue.tasks);
    Some(
        tasks
            .map(|task| world.task_detail(task.id).unwrap().task.remaining.as_secs_f64())
            .collect(),
    )
}

/// Asserts that each of `widths` is its task's work on the scale of the legend, unless the track ends.
fn assert_lengths(widths: &[f64], work: &[f64], scale: f64, context: &str) {
    const TRACK_SECONDS: f64 = 10.0;

    let mut expected = Vec::new();
    let mut used = 0.0;
    for seconds in work {
        if used < TRACK_SECONDS {
            expected.push(seconds.min(TRACK_SECONDS - used) * scale);
            used += seconds;
        }
    }
    assert_eq!(widths.len(), expected.len(), "{context}");
    for (width, expected) in widths.iter().zip(expected) {
        assert!((width - expected).abs() < 1.0, "{context}: {width} instead of {expected}");
    }
}

fn assert_drawn_lengths(frame: &Frame, context: &str) {
    let drawn = DrawnYard::new(frame, DESKTOP_SIZE);
    let (scale, label) = drawn.ruler();
    assert_eq!(label, "1 s of work");
    for node in 0..frame.view.workers.len() {
        let track = format!("track-{node}");
        let Some(work) = remaining_work(frame, node) else { continue };
        if drawn.group(&track).is_none() {
            assert!(work.is_empty(), "{context}: {track} is hidden");
            continue;
        }

        let widths: Vec<_> = drawn.bars(&track).iter().map(|bar| bar.width).collect();
        assert_lengths(&widths, &work, scale, context);
        if let Some(work) = frame.ghost.as_ref().and_then(|it| remaining_work(&it.frame, node)) {
            assert_lengths(&drawn.ghost_widths(&format!("ghost-{node}")), &work, scale, context);
        }
    }
}

/// Returns everything that a frame shows of both runs.
fn shown_state(frame: &Frame) -> impl PartialEq + use<> {
    let ghost = frame.ghost.as_ref();
    let hashes = (frame.session().fingerprint(), ghost.map(|it| it.frame.session().fingerprint()));
    (hashes, ghost.map(|ghost| (ghost.changed_at, ghost.totals(frame))))
}

fn check_sequence(seed: u64) -> bool {
    let mut rng = Rng::stream(seed, "controls");
    let mut player = sandbox();
    let mut has_had_ghost = false;
    for step in 0..8 {
        let context = format!("seed {seed}, step {step}");
        use_random_control(&mut player, &mut rng);
        let frame = wait(&mut player, rng.below(3_000));
        assert_drawn_lengths(&frame, &context);

        let expected = independent_ghost(&frame);
        assert_eq!(frame.ghost.is_some(), expected.is_some(), "{context}");
        let Some((ghost, expected)) = frame.ghost.as_ref().zip(expected) else { continue };
        has_had_ghost = true;
        assert!(ghost.frame.session().fingerprint() == expected.fingerprint(), "{context}");
        assert_eq!(arrivals(&frame), arrivals(&ghost.frame), "{context}");
        for (run, totals) in [&frame, &ghost.frame].into_iter().zip(ghost.totals(&frame)) {
            let waited = seconds_waited(run, ghost.changed_at.unwrap());
            assert!((totals.waited - waited).abs() < 1e-3, "{context}: {totals:?}, {waited}");
        }
    }

    let end = player.frame_after_catch_up();
    let (end_time, end_state) = (end.view.now, shown_state(&end));
    let link = RunLink::from_session(&player.session().borrow()).encode();

    player.seek(Time(rng.below(end_time.0)));
    let rewound = player.frame_after_catch_up();
    let expected = independent_ghost(&rewound).map(|session| session.fingerprint());
    assert!(
        rewound.ghost.as_ref().map(|it| it.frame.session().fingerprint()) == expected,
        "seed {seed}"
    );
    player.seek(end_time);
    assert!(shown_state(&player.frame_after_catch_up()) == end_state, "seed {seed}");

    let mut opened = crate::share::open_link(&link).unwrap().player;
    opened.set_ghost_enabled(true);
    assert!(shown_state(&opened.frame_after_catch_up()) == end_state, "seed {seed}");
    has_had_ghost
}

#[test]
fn under_random_controls_the_ghost_is_the_run_without_the_last_change() {
    let count = switchyard_support::scope::quick_or_full(100, 500);
    let with_ghost = (0..count).filter(|seed| check_sequence(*seed)).count();
    assert!(with_ghost as u64 > count * 2 / 3, "{with_ghost}");
}

#[test]
fn least_connections_never_picks_a_track_with_more_bars_than_another() {
    let mut player = sandbox();
    act(&mut player, "set_balance: least_connections");
    let start = player.frame().view.next;
    let frame = wait(&mut player, 60_000);
    let mut decisions = Vec::new();
    for event in frame.trace().since(start) {
        if let EventKind::TaskAssigned { node, .. } = event.kind {
            decisions.push((event.at, node));
        }
    }

    assert!(decisions.len() > 100);
    for (at, node) in decisions {
        player.seek(Time(at.0 - 1));
        let drawn = DrawnYard::new(&player.frame_after_catch_up(), DESKTOP_SIZE);
        let count = |node: usize| {
            let track = format!("track-{node}");
            drawn.bars(&track).len() + drawn.overflow(&track)
        };
        assert_eq!((0..4).map(count).min(), Some(count(node.index())), "at {at}");
    }
}

#[test]
fn the_sandbox_opens_at_normal_speed_with_tasks_waiting_beside_an_idle_worker() {
    let frame = sandbox().frame();
    assert_eq!(frame.speed, Default::default());
    assert!(frame.view.workers.iter().any(|worker| worker.queue.length >= 2));
    assert!(frame.view.workers.iter().any(|worker| worker.running.is_empty()));
}

#[test]
fn the_caption_says_whether_a_change_helped_hurt_or_made_no_difference() {
    for (actions, expected) in [
        (&["set_balance: least_connections"][..], "% less than in the grey run (Round robin)."),
        (&["set_balance: least_connections", "set_balance: round_robin"], "This is worse"),
        (&["set_queue: processor_sharing"], "have taken"),
        // A lone worker leaves the balancer no choice.
        (&["drain: w2", "drain: w3", "drain: w4", "set_balance: random"], "It makes no difference"),
    ] {
        let mut player = sandbox();
        for action in actions {
            act(&mut player, action);
            wait(&mut player, 1_000);
        }
        let caption = (PICTURE.caption)(&wait(&mut player, 30_000), Lang::En).text;
        assert!(caption.contains(expected), "{caption}");
    }
}

#[test]
fn the_tasks_of_a_crashed_worker_stay_on_its_track_until_the_balancer_notices() {
    let mut player = sandbox();
    let view = player.view();
    let worker = view.workers.iter().max_by_key(|worker| worker.queue.length).unwrap();
    let track = format!("track-{}", worker.id.0);
    for action in ["crash", "drain"] {
        act(&mut player, &format!("{action}: {}", worker.name));
    }

    let frame = wait(&mut player, 0);
    assert_eq!(DrawnYard::new(&frame, DESKTOP_SIZE).bars(&track).len(), worker.queue.length + 1);
    assert!((PICTURE.caption)(&frame, Lang::En).text.contains("stuck"));
    let frame = wait(&mut player, 2_000);
    assert_eq!(DrawnYard::new(&frame, DESKTOP_SIZE).bars(&track), []);
    assert_eq!((PICTURE.caption)(&frame, Lang::En).text, format!("Down: {}.", worker.name));
}

#[test]
fn each_slider_sets_what_it_says_and_one_undo_takes_it_back() {
    let mut player = sandbox();
    let in_use = |player: &mut Player| controls::workers_in_use(&player.frame()).count();
    for count in [1, 8, 3, 6] {
        let before = in_use(&mut player);
        let inputs = controls::set_worker_count(&player.frame(), count);
        player.apply_inputs(inputs).unwrap();
        assert_eq!(in_use(&mut player), count);
        player.undo_or_redo(false);
        assert_eq!(in_use(&mut player), before);
        player.undo_or_redo(true);
    }

    for (stop, rate) in [(0, 0.5), (LOAD_PERCENTS.len() - 1, 4.0)] {
        player.apply_input(controls::set_load(stop).unwrap()).unwrap();
        let before = player.view().tally.arrived;
        let frame = wait(&mut player, 100_000);
        let load = Load::at(&frame).unwrap();
        assert_eq!((load.stop(), load.rate), (stop, rate));
        let measured = (frame.view.tally.arrived - before) as f64 / 100.0;
        assert!((measured / rate - 1.0).abs() < 0.1, "{measured}");
    }
}

#[test]
fn repairing_all_leaves_no_fault() {
    let mut player = sandbox();
    for action in [
        "slow: {node: w1, factor: 0.3}",
        "crash: w1",
        "slow: {node: w2, factor: 0.5}",
        "pause: w2",
        "isolate: w3",
    ] {
        act(&mut player, action);
    }
    let repairs = controls::repair_all(&player.frame());
    player.apply_inputs(repairs).unwrap();
    assert_eq!(controls::repair_all(&player.frame()), []);
    assert!(player.view().workers.iter().all(|worker| worker.health == Health::Up));
}

#[test]
fn reduced_motion_keeps_every_text_and_bar() {
    let mut player = sandbox();
    act(&mut player, "set_balance: least_connections");
    for _ in 0..20 {
        player.set_playing(true);
        let frame = wait(&mut player, 170);
        let mut canvas = Canvas::new(&frame, Lang::En, DESKTOP_SIZE);
        let moving = (DrawnYard::on(&canvas), RenderedPicture::draw(PICTURE, &canvas));
        canvas.interaction.reduced_motion = true;
        let still = (DrawnYard::on(&canvas), RenderedPicture::draw(PICTURE, &canvas));

        assert!(moving.1.texts.iter().all(|text| still.1.texts.contains(text)));
        assert!(still.0.group("flights").unwrap().children.is_empty());
        let disc_count = |drawn: &DrawnYard| drawn.group("feed").unwrap().children.len();
        assert_eq!(disc_count(&moving.0), disc_count(&still.0));
        for track in ["track-0", "track-1", "track-2", "track-3"] {
            assert_eq!(moving.0.bars(track), still.0.bars(track));
        }
    }
}

#[test]
fn the_picture_with_a_ghost_is_legible_at_every_size() {
    let mut errors = Vec::new();
    for seed in 0..6 {
        let mut rng = Rng::stream(seed, "layouts");
        let mut player = sandbox();
        act(&mut player, ["set_balance: greedy", "set_queue: srtf"][seed as usize % 2]);
        for _ in 0..5 {
            use_random_control(&mut player, &mut rng);
            let frame = wait(&mut player, 4_000);
            for size in
                [DESKTOP_SIZE, [1318.0, 350.0], [680.0, 230.0], [366.0, 340.0], [288.0, 220.0]]
            {
                for lang in [Lang::En, Lang::Zh] {
                    let found = RenderedPicture::render(&frame, lang, size).layout_errors(size);
                    errors.extend(
                        found.into_iter().map(|error| format!("{seed}, {size:?}: {error}")),
                    );
                }
            }
        }
    }
    assert_eq!(errors, [""; 0]);
}

#[test]
fn a_contrast_stays_the_ghost_and_gets_the_inputs() {
    let mut player = player("two-choices");
    player.set_ghost_enabled(true);
    player.set_lookahead_enabled(true);
    player
        .set_default_baseline(|scenario| Contrast::for_builtin("two-choices")?.apply_to(scenario));
    wait(&mut player, 5_000);
    for action in ["set_load: {percent: 150}", "slow: {node: w3, factor: 0.5}"] {
        act(&mut player, action);
    }

    let frame = wait(&mut player, 5_000);
    let ghost = &frame.ghost.as_ref().unwrap().frame;
    assert_eq!(ghost.view.balance_policy.key, "random");
    assert_eq!(ghost.view.workers[2].health, Health::Slow);
    assert_eq!(arrivals(&frame), arrivals(ghost));
}

#[test]
fn a_scripted_balancer_has_round_robin_as_its_ghost() {
    let source = Role::Balance.examples().next().unwrap().source;
    let scenario = builtin::scenario("fast-and-slow-greedy").unwrap();
    let mut player = Player::new(scenario.with_script(Role::Balance, Script::new(source))).unwrap();
    player.set_ghost_enabled(true);

    let frame = wait(&mut player, 20_000);
    let mut expected = self::player("fast-and-slow-round-robin");
    expected.seek(frame.view.now);
    let ghost = &frame.ghost.as_ref().unwrap().frame;
    assert!(ghost.session().fingerprint() == expected.session().borrow().fingerprint());
}

#[test]
fn the_load_counts_only_the_sources_that_are_sending() {
    let text = "{version: 1, until: 30s, nodes: [{count: 2}], workload: [
        {arrivals: {poisson: {rate: 3}}, service: {fixed: 1ms}, end: 10s},
        {arrivals: {deterministic: {every: 500ms}}, service: {fixed: 1ms}, start: 5s, limit: 20}]}";
    let mut player = Player::new(Scenario::parse(text).unwrap()).unwrap();
    for expected in [(3.0, true), (5.0, true), (2.0, true), (0.0, false)] {
        let load = Load::at(&wait(&mut player, 4_000)).unwrap();
        assert_eq!((load.rate, load.is_adjustable), expected);
    }
}

#[test]
fn a_figure_of_the_main_part_keeps_the_ghost() {
    let mut player = sandbox();
    act(&mut player, "set_balance: least_connections");
    let frame = wait(&mut player, 5_000);
    let canvas = Canvas::new(&frame, Lang::En, DESKTOP_SIZE);
    let drawn = RenderedPicture::draw(PICTURE.main_only_if(true), &canvas);
    assert!(drawn.texts.iter().any(|(text, ..)| text == "Round robin"));
}

#[test]
fn a_policy_that_was_only_passed_over_is_not_the_ghost() {
    let mut player = sandbox();
    for key in ["random", "least_connections"] {
        act(&mut player, &format!("set_balance: {key}"));
        wait(&mut player, 300);
    }
    let frame = wait(&mut player, 5_000);
    assert_eq!(frame.ghost.as_ref().unwrap().frame.view.balance_policy.key, "round_robin");
}

#[test]
fn processor_sharing_is_no_cure_for_an_overload() {
    let mut player = sandbox();
    for action in ["set_load: {percent: 200}", "set_queue: processor_sharing"] {
        act(&mut player, action);
    }
    let frame = wait(&mut player, 100_000);
    let [shared, in_turn] = frame.ghost.as_ref().unwrap().compared_seconds(&frame);
    assert!(shared > in_turn / 2.0, "{shared}, {in_turn}");
}

#[test]
fn a_variant_keeps_the_load_and_the_faults_and_one_undo_takes_it_back() {
    let origin = builtin::scenario("slow-node").unwrap();
    let variant = origin.clone().into_overridden(&[("policies.balance", "greedy")]).unwrap();
    let mut player = player("slow-node");
    player.set_ghost_enabled(true);
    player.set_lookahead_enabled(true);
    for action in ["set_load: {percent: 150}", "crash: w1"] {
        act(&mut player, action);
        wait(&mut player, 2_000);
    }
    let original = player.frame_after_catch_up();
    let (at, fingerprint) = (original.view.now, original.session().fingerprint());

    let inputs = player.inputs_for_variant();
    player.load_variant(variant, origin).unwrap();
    player.repeat_inputs(&inputs);
    player.set_lookahead_enabled(true);
    player.seek(at);
    let frame = player.frame_after_catch_up();
    assert_eq!((frame.view.balance_policy.key, frame.session().inputs()), ("greedy", &inputs[..]));
    assert_eq!((inputs.len(), frame.session().branches().len()), (2, 1));
    assert!(frame.ghost.as_ref().unwrap().frame.session().fingerprint() == fingerprint);

    player.undo_or_redo(false);
    assert!(player.frame_after_catch_up().session().fingerprint() == fingerprint);
}

#[test]
fn a_still_picture_has_the_ghost() {
    let mut player = player(SCHEDULING_SANDBOX_KEY);
    act(&mut player, "set_balance: least_connections");
    let options = FigureOptions { kind: FigureKind::TopicPicture, ..FigureOptions::default() };
    assert!(still::draw(&mut player, Time(30_000_000), &options).contains("since you switched"));
}
