//! Tests that the gateway, the workers and the headline tell the truth under faults. The checks
//! read the drawing and the sentences, and compare them with what a fork of the run goes on to do.

use crate::follow::is_followed;
use crate::frame::Frame;
use crate::library::OPENING_KEY;
use crate::pictures::Canvas;
use crate::pictures::cluster::PICTURE;
use crate::pictures::test_support::RenderedPicture;
use crate::player::Player;
use crate::text::{Lang, Text};
use crate::wording::caption::caption;
use crate::wording::card::message_card;
use crate::wording::headline::cluster_headline;
use switchyard_api::builtin;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::ids::TaskId;
use switchyard_api::rng::Rng;
use switchyard_api::scenario::{All, Input, Scenario, Step, Submit};
use switchyard_api::view::{Health, MessageView, TaskStatus};
use switchyard_diagram::svg::{Colour, Element, SvgBuilder};
use switchyard_support::scope::quick_or_full;

/// The canvas sizes on a laptop and on a phone.
const SIZES: [[f64; 2]; 2] = [[1318.0, 500.0], [366.0, 560.0]];
/// The control planes that replace the sandbox's, with timeouts that suit its network.
const PROTOCOLS: [(&str, &str); 6] = [
    ("raft", ""),
    ("paxos", TIMERS),
    ("multi_paxos", TIMERS),
    ("zab", TIMERS),
    ("vr", TIMERS),
    ("primary_backup", "nodes: 4, lease: 3s"),
];
const TIMERS: &str =
    "nodes: 5, election_timeout_min: 2s, election_timeout_max: 4s, heartbeat: 500ms";
const FRAME: Duration = Duration::from_millis(50);

#[test]
fn tasks_and_headline_are_true_under_random_faults() {
    let mut errors = Vec::new();
    let mut promise_count = 0;
    for seed in 0..quick_or_full(30, 120) {
        let (protocol, params) = PROTOCOLS[seed as usize % PROTOCOLS.len()];
        let mut player = sandbox(protocol, params, seed);
        let mut rng = Rng::stream(seed, "faults");
        for round in 0..8 {
            for input in random_action(&mut rng, &player.frame()) {
                // An action that does not suit the state or the protocol is refused.
                let _ = player.apply_input(input);
            }
            let max_millis = [50, 3_000, 25_000][rng.below(3) as usize];
            wait(&mut player, rng.below(max_millis));

            let frame = player.frame();
            let headline = cluster_headline(&frame, Lang::En).unwrap_or_default();
            promise_count += usize::from(headline.contains("carries on"));
            let error = find_missing_tasks(&frame, SIZES[round % 2])
                .or_else(|| find_false_claim(&frame, &headline));
            if let Some(error) = error {
                errors.push(format!("{protocol}, seed {seed}, action {round}: {error}"));
            }
        }
    }
    assert!(errors.is_empty(), "{} errors:\n{}", errors.len(), errors.join("\n"));
    assert!(promise_count >= 10, "only {promise_count} headlines said “carries on”");
}

#[test]
fn a_cluster_that_loses_one_follower_carries_on() {
    for (protocol, params) in &PROTOCOLS[..5] {
        let mut player = sandbox(protocol, params, 1);
        player.apply_input(Input::Crash("follower".into())).unwrap();
        for _ in 0..40 {
            wait(&mut player, 130);
            let headline = cluster_headline(&player.frame(), Lang::En).unwrap();
            assert!(headline.ends_with("carries on."), "{protocol}: {headline}");
        }
    }
}

#[test]
fn a_lost_task_is_followed_through_the_countdown_to_its_next_worker() {
    let mut player = Player::new(builtin::scenario(OPENING_KEY).unwrap()).unwrap();
    let busy = player.view().workers.into_iter().find(|it| !it.running.is_empty()).unwrap();
    let task = &busy.running[0].name;
    player.apply_input(Input::Crash(busy.name.clone())).unwrap();
    assert_eq!(
        caption(&player.frame(), Lang::En).text,
        format!("{task} is stranded on {}.", busy.name)
    );

    let start = player.view().now;
    let countdown = texts(find(&draw(&player.frame(), SIZES[0]), "detection")[0]).concat();
    let shown = play_until(&mut player, "declares");
    let seconds = player.view().now.since(start).as_secs_f64().ceil();
    assert_eq!(countdown, format!("timeout {seconds} s"));
    assert!(shown.len() as u64 * FRAME.0 < 16_000_000, "{} frames", shown.len());

    let shown = play_until(&mut player, &format!("{task} is done"));
    for step in ["another attempt at", "goes to", "runs"] {
        let is_step = |text: &String| text.contains(step) && text.contains(task.as_str());
        assert!(shown.iter().any(is_step), "{step}: {shown:?}");
    }
}

#[test]
fn each_protocol_narrates_a_task_in_its_own_terms() {
    let replication: [&[&str]; 6] = [
        &["Only the leader", "as entry", "3 of 5 nodes have it"],
        &["Only the lock holder", "Prepare and Accept"],
        &["Only the proposer", "as instance", "with ballot", "chosen once 3 of 5 acceptors"],
        &["Only the leader", "with zxid 1.", "as a proposal", "sends Commit"],
        &["Only the primary", "op-number", "Prepare to the backups of view", "2 of its backups"],
        &["Only the primary", "Each backup", "every backup"],
    ];
    for ((protocol, params), steps) in PROTOCOLS.into_iter().zip(replication) {
        let mut player = sandbox(protocol, params, 1);
        player.set_playback_options(true, false, false);
        player.apply_input(submit(1)).unwrap();
        let mut shown = play_until(&mut player, "is done after");
        shown.dedup();

        let mut rest = &shown[..];
        for step in [&["A client sends"], steps, &["goes to", "runs", "has finished"]].concat() {
            let position = rest.iter().position(|text| text.contains(step));
            rest = &rest[position.unwrap_or_else(|| panic!("{protocol}, {step}: {shown:#?}"))..];
        }
        let has_leader = shown.iter().any(|text| text.contains("leader"));
        assert_eq!(has_leader, ["raft", "zab"].contains(&protocol), "{protocol}: {shown:#?}");
    }
}

#[test]
fn the_zxid_in_the_caption_is_that_of_the_proposal() {
    let mut player = sandbox("zab", TIMERS, 1);
    player.apply_input(Input::Crash("leader".into())).unwrap();
    wait(&mut player, 10_000);
    player.set_playback_options(true, false, false);
    player.apply_input(submit(1)).unwrap();
    play_until(&mut player, "zxid");

    let frame = player.frame();
    let is_proposal = |it: &&MessageView| it.what.protocol_name() == Some("Propose");
    let mut proposals = frame.view.messages.iter().filter(is_proposal);
    let proposal = proposals.find(|message| is_followed(&frame, message)).unwrap();
    let fields = message_card(&frame, Lang::En, proposal).fields;
    let (_, zxid) = fields.iter().find(|(name, _)| *name == "zxid").unwrap();
    let text = caption(&frame, Lang::En).text;
    assert!(text.ends_with(&format!("zxid {zxid}.")), "{text} for {fields:?}");
}

#[test]
fn a_read_is_drawn_until_after_its_answer() {
    let mut player = Player::new(builtin::scenario("reads-index").unwrap()).unwrap();
    for (millis, expected) in [
        (1_900, ""),
        (2_500, "Read at n1, answered"),
        (6_000, "Read at n1, no answer yet"),
        (7_500, "Read at n1, refused"),
    ] {
        player.seek(Time(millis * 1_000));
        for size in SIZES {
            let picture = draw(&player.frame(), size);
            let drawn: Vec<_> = find(&picture, "read").into_iter().flat_map(texts).collect();
            assert_eq!(drawn.join(", "), expected, "at {millis} ms");
        }
    }
}

/// Returns the texts that the parts named `id` have at `millis`, on a laptop.
fn texts_at(player: &mut Player, millis: u64, id: &str) -> String {
    player.seek(Time(millis * 1_000));
    let picture = draw(&player.frame(), SIZES[0]);
    find(&picture, id).into_iter().flat_map(texts).collect::<Vec<_>>().join(", ")
}

#[test]
fn each_of_two_overlapping_reads_shows_its_answer() {
    // The read at n1 waits until the network heals at 7 s.
    let mut scenario = builtin::scenario("reads-index").unwrap();
    scenario.script.push(Step { at: Time(6_000_000), input: Input::Read("n2".to_owned()) });
    let mut player = Player::new(scenario).unwrap();
    assert_eq!(texts_at(&mut player, 6_500, "read"), "Read at n2, answered");
    assert_eq!(texts_at(&mut player, 7_500, "read"), "Read at n1, refused");
}

#[test]
fn a_worker_shows_the_results_on_its_disk() {
    let mut player = Player::new(builtin::scenario("corrupt-result").unwrap()).unwrap();
    assert_eq!(texts_at(&mut player, 3_700, "results"), "corrupted results: 1, results on disk: 1");
    assert_eq!(texts_at(&mut player, 9_000, "results"), "");
}

#[test]
fn a_crash_is_undetected_until_an_adaptive_detector_notices() {
    let mut player = Player::new(builtin::scenario("detect-phi").unwrap()).unwrap();
    player.seek(Time::NEVER);
    let frame = player.frame();
    let mut marks = frame.timeline.marks().iter();
    for (label, expected) in
        [(Text::MarkCrashes, "undetected"), (Text::MarkDeclaredDead, "detected")]
    {
        let at = marks.find(|mark| mark.label == label).unwrap().at;
        assert_eq!(texts_at(&mut player, at.0 / 1_000 + 1, "detection"), expected);
    }
}

#[test]
fn a_handover_has_a_mark_and_stays_in_the_caption() {
    let mut player = Player::new(builtin::scenario("transfer").unwrap()).unwrap();
    player.seek(Time(6_500_000));
    let frame = player.frame();
    assert_eq!(caption(&frame, Lang::En).text, "n2 leads: n1 handed over to it.");
    let marks = frame.timeline.marks().iter().filter(|mark| mark.label == Text::MarkHandover);
    assert_eq!(marks.map(|mark| mark.at).collect::<Vec<_>>(), [Time(5_000_000)]);
}

/// Returns the sandbox under another protocol, at a time when it has a leader and busy workers.
fn sandbox(protocol: &str, params: &str, seed: u64) -> Player {
    let mut scenario = Scenario { seed, ..builtin::scenario(OPENING_KEY).unwrap() };
    if protocol != "raft" {
        let text =
            format!("{{version: 1, until: 1s, nodes: [], control: {{{protocol}: {{{params}}}}}}}");
        scenario.control = Scenario::parse(&text).unwrap().control;
    }
    let mut player = Player::new(scenario).unwrap();
    player.seek(Time(14_000_000));
    player
}

fn wait(player: &mut Player, millis: u64) {
    player.seek(player.target_time() + Duration::from_millis(millis));
}

/// Plays until the caption contains `end`, and returns both lines of the caption of each frame.
fn play_until(player: &mut Player, end: &str) -> Vec<String> {
    let mut shown = Vec::new();
    for _ in 0..3_000 {
        let caption = caption(&player.frame(), Lang::En);
        if caption.text.contains(end) {
            return shown;
        }
        shown.push(format!("{} {}", caption.text, caption.detail));
        player.advance(FRAME, || false);
    }
    shown.dedup();
    panic!("no caption says {end:?}: {shown:#?}");
}

fn random_action(rng: &mut Rng, frame: &Frame) -> Vec<Input> {
    let view = &frame.view;
    let [node, other] =
        [(); 2].map(|()| view.control[rng.below(view.control.len() as u64) as usize].name.clone());
    let worker = view.workers[rng.below(3) as usize].name.clone();
    let workers = || view.workers.iter().map(|worker| worker.name.clone());
    let names = || workers().chain(view.control.iter().map(|node| node.name.clone()));
    match rng.below(20) {
        0 => vec![Input::Crash(worker)],
        1 => vec![Input::Pause(worker)],
        2 => vec![Input::Isolate(worker)],
        3 => workers().map(Input::Crash).collect(),
        4 => workers().map(Input::Pause).collect(),
        5 => workers().map(Input::Isolate).collect(),
        6 => vec![Input::Crash(node)],
        7 => vec![Input::Pause(node)],
        8 => vec![Input::Isolate(node)],
        9 => vec![Input::Isolate("gateway".into())],
        10 | 11 => vec![Input::Timeout(node)],
        12 => vec![Input::Partition(vec![vec![node], vec![other]])],
        13 => vec![submit(12)],
        _ => {
            let repairs =
                names().flat_map(|name| [Input::Restart(name.clone()), Input::Resume(name)]);
            repairs.chain([Input::Heal(All::All)]).collect()
        }
    }
}

fn submit(count: u32) -> Input {
    Input::Submit(Submit {
        class: "web".into(),
        count,
        work: Duration::SECOND,
        ..Submit::default()
    })
}

/// Reports unfinished tasks that the gateway and the workers neither name nor count.
fn find_missing_tasks(frame: &Frame, size: [f64; 2]) -> Option<String> {
    let picture = draw(frame, size);
    let parts = [find(&picture, "gateway-part"), find(&picture, "workers-part")].concat();
    let labels: Vec<String> = parts.into_iter().flat_map(texts).collect();
    let counted: usize = labels
        .iter()
        .filter_map(|label| label.strip_prefix('+').or(label.strip_suffix(" in transit")))
        .map(|number| number.parse::<usize>().unwrap())
        .sum();

    let mut unnamed = Vec::new();
    for id in (0..frame.view.tally.arrived as u32).map(TaskId) {
        let name = frame.task_name(id);
        let status = frame.world().task_detail(id).map(|detail| detail.status);
        if matches!(status, Some(TaskStatus::Waiting | TaskStatus::Assigned))
            && !labels.iter().any(|label| label.split([' ', ',']).any(|word| word == name))
        {
            unnamed.push(name);
        }
    }
    if unnamed.len() > counted {
        return Some(format!("{counted} tasks stand for {unnamed:?} in {labels:?}"));
    }

    for worker in frame.view.workers.iter().filter(|worker| worker.health == Health::Paused) {
        let card = texts(find(&picture, &format!("worker-{}", worker.name))[0]);
        if !card.contains(&"paused".to_owned()) {
            return Some(format!("a paused worker shows {card:?}"));
        }
    }
    RenderedPicture::draw(PICTURE, &Canvas::new(frame, Lang::En, size)).layout_errors(size).pop()
}

/// Sends a task into a fork of the run, and reports a `headline` that its fate contradicts.
fn find_false_claim(frame: &Frame, headline: &str) -> Option<String> {
    let promises_progress = headline.contains("carries on");
    if !promises_progress && !headline.contains("No worker is available") {
        return None;
    }

    let leader = frame.leader().unwrap();
    let mut world = frame.world().clone();
    let task = TaskId(world.tally().arrived as u32);
    world.schedule(Step { at: world.now(), input: submit(1) });
    // Workers that are back are available again as soon as their heartbeat is recorded.
    let patience = Duration::from_secs(if promises_progress { 600 } else { 1 });
    let end = (world.now() + patience).min(world.end_time());
    let mut is_done = false;
    while !is_done && world.now() < end {
        world.run((world.now() + Duration::from_millis(500)).min(end), &mut ());
        is_done = world.task_detail(task).is_some_and(|it| it.status == TaskStatus::Completed);
    }

    let view = world.view();
    let keeps_lead = Frame::leader_in(&view).is_some_and(|later| {
        (later.id, later.replica.current_term) == (leader.id, leader.replica.current_term)
    });
    (is_done != promises_progress || promises_progress && !keeps_lead)
        .then(|| format!("{headline:?}, but done: {is_done}, same leader: {keeps_lead}"))
}

fn draw(frame: &Frame, size: [f64; 2]) -> Element {
    let mut svg = SvgBuilder::with_palette(Colour::variable);
    (PICTURE.draw)(&mut svg, &Canvas::new(frame, Lang::En, size));
    Element { children: svg.take_elements(), ..Element::new("svg") }
}

/// Returns the groups with this test id, or the part of the picture that is called `NAME-part`.
fn find<'a>(element: &'a Element, name: &str) -> Vec<&'a Element> {
    let part = element.attribute("data-part").map(|part| format!("{part}-part"));
    if element.attribute("data-testid") == Some(name) || part.as_deref() == Some(name) {
        return vec![element];
    }
    element.children.iter().flat_map(|child| find(child, name)).collect()
}

/// Returns the texts in `element`, and the names of the tasks that are drawn as bars or symbols.
fn texts(element: &Element) -> Vec<String> {
    let mut found = Vec::new();
    if element.name == "text" {
        found.push(element.text.clone());
    } else if element.attribute("data-touch").is_some_and(|token| token.starts_with("task-")) {
        found.push(element.attribute("aria-label").unwrap().to_owned());
    }
    found.extend(element.children.iter().flat_map(texts));
    found
}
