//! Tests that the picture tells the truth while a visitor acts at random. The checks read the drawn
//! shapes and sentences, and compare them with the simulation's state and its trace.

/// Returns an error with a formatted message unless a condition holds.
macro_rules! ensure {
    ($condition:expr, $($message:tt)+) => {
        let holds = $condition;
        if !holds {
            return Err(format!($($message)+));
        }
    };
}

mod drawn_state;
mod lecture;
mod permanence;
mod predictions;
mod protocol_messages;

use crate::frame::Frame;
use crate::pictures::Canvas;
use crate::pictures::test_support::player;
use crate::player::Player;
use crate::text::Lang;
use crate::wording::card::message_card;
use std::collections::BTreeSet;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::ids::Seq;
use switchyard_api::rng::Rng;
use switchyard_api::scenario::{All, Input};
use switchyard_api::trace::{EventKind, MessageKind};
use switchyard_api::view::{Health, MessageView};
use switchyard_diagram::svg::{Colour, Element, SvgBuilder};

const SEEDS: u64 = 200;
const ACTIONS_PER_SEED: usize = 8;
/// The canvas sizes on a laptop and on a phone.
const SIZES: [[f64; 2]; 2] = [[1318.0, 500.0], [366.0, 560.0]];
/// The control planes, each with its parameters besides the number of nodes.
const CONTROL_PLANES: [(&str, &str); 8] = [
    ("raft", "pre_vote: false, check_quorum: false, leader_stickiness: false, pipelining: false"),
    ("raft", "snapshot_entries: 8, check_quorum: false"),
    ("raft", ""),
    ("paxos", ""),
    ("multi_paxos", ""),
    ("zab", ""),
    ("vr", ""),
    ("primary_backup", ""),
];

/// The result of a check. The error says what is untrue.
type Check = Result<(), String>;

#[test]
fn picture_and_predictions_are_true_under_random_actions() {
    let mut decisions = BTreeSet::new();
    let errors: Vec<String> = (0..SEEDS)
        .filter_map(|seed| Some(format!("visit({seed}): {}", visit(seed, &mut decisions).err()?)))
        .collect();
    assert!(errors.is_empty(), "{}", errors.join("\n"));
    assert!(decisions.len() >= 15, "too few kinds of decision were checked: {decisions:?}");
}

#[test]
fn falsified_drawings_are_noticed() {
    let mut player = player("raft-sandbox");
    let names = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
    player
        .apply_input(Input::Partition(vec![names(&["n1", "n2"]), names(&["n3", "n4", "n5"])]))
        .unwrap();
    wait(&mut player, 500);
    let frame = player.frame();
    let picture = draw(&frame, SIZES[0]);
    assert_eq!(drawn_state::check(&picture, &frame), Ok(()));
    // Each case is a group, an element in it, and the attribute to change, or else its text.
    for (group, name, attribute) in [
        ("log-cell", "rect", Some("fill")),
        ("log-cell", "rect", Some("stroke-dasharray")),
        ("log-cell", "text", None),
        ("log-progress", "text", None),
        ("commit-index", "text", None),
        ("commit-index", "line", Some("x1")),
        ("control-n3", "text", None),
        ("backlog", "text", None),
        ("backlog-task", "text", None),
    ] {
        let mut falsified = picture.clone();
        falsify(&mut falsified, group, name, attribute);
        assert!(drawn_state::check(&falsified, &frame).is_err(), "{group} {name} {attribute:?}");
    }
}

#[test]
fn false_predictions_are_noticed() {
    for (verdict, is_dropped, is_true) in [
        ("n2 will grant its vote.", false, true),
        ("n2 will grant its vote.", true, false),
        ("n2 will refuse its vote.", false, false),
        ("n2 will take the lead.", false, false),
        ("n2 will take note of it.", false, false),
        ("n2 will not receive it.", false, false),
    ] {
        let mut player = player("raft-sandbox");
        player.seek(Time::ZERO);
        let is_vote_request = |it: &MessageView| it.what.protocol_name() == Some("RequestVote");
        let message = loop {
            wait(&mut player, 30);
            if let Some(message) = player.view().messages.into_iter().find(is_vote_request) {
                break message;
            }
        };
        if is_dropped {
            player.apply_input(Input::Drop(message.id.0)).unwrap();
        }
        let outcome = predictions::Outcome::observe(&mut player, &message).unwrap();
        assert_eq!(outcome.check(verdict).is_ok(), is_true, "{verdict}");
    }
}

#[test]
fn an_answer_that_waits_for_a_slow_disk_is_not_denied() {
    for protocol in ["raft", "paxos", "multi_paxos", "zab", "vr", "primary_backup"] {
        let mut player = player(&format!(
            "{{version: 1, until: 10m, control: {{{protocol}: {{nodes: 3}}}}, nodes: [{{count: 1}}], \
             network: {{latency: {{fixed: 10ms}}}}, \
             script: [{{at: 0s, slow_disk: {{node: n1, sync: 15ms}}}}, \
                      {{at: 0s, slow_disk: {{node: n2, sync: 15ms}}}}, \
                      {{at: 0s, slow_disk: {{node: n3, sync: 15ms}}}}], \
             workload: [{{arrivals: {{poisson: {{rate: 6}}}}, service: {{fixed: 200ms}}}}]}}"
        ));
        let mut denied = Vec::new();
        for _ in 0..100 {
            wait(&mut player, 9);
            let frame = player.frame();
            for message in frame.view.messages.iter().filter(|it| it.what.purpose().is_some()) {
                let verdict = message_card(&frame, Lang::En, message).verdict;
                if ["ignore", "no new step", "take note"].iter().any(|it| verdict.contains(it)) {
                    denied.push((message.id, verdict));
                }
            }
        }

        wait(&mut player, 200);
        let session = player.session().borrow();
        let trace = session.trace();
        for event in trace.since(Seq(0)) {
            if let EventKind::MessageSent { what, .. } = event.kind {
                let mut causes = std::iter::successors(event.cause, |seq| {
                    trace.get(*seq).filter(|cause| cause.site == event.site)?.cause
                });
                let wrong = causes.find_map(|cause| denied.iter().find(|(id, _)| *id == cause));
                assert_eq!(wrong, None, "{protocol}: the receiver sends {what:?}");
            }
        }
    }
}

#[test]
fn ten_thousand_workers_take_few_elements() {
    fn count(element: &Element) -> usize {
        1 + element.children.iter().map(count).sum::<usize>()
    }
    let frame = player("{version: 1, until: 1s, nodes: [{count: 10000}], workload: [{arrivals: {poisson: {rate: 1}}, service: {fixed: 1s}}]}").frame();
    assert!(count(&draw(&frame, SIZES[0])) < 100);
}

/// Checks the picture and one prediction after each action of the visit with this `seed`, and adds
/// the kinds of the checked predictions to `decisions`.
fn visit(seed: u64, decisions: &mut BTreeSet<String>) -> Check {
    let mut rng = Rng::stream(seed, "visitor");
    let (protocol, params) = CONTROL_PLANES[seed as usize % CONTROL_PLANES.len()];
    let nodes = pick(&mut rng, &[3, 3, 5, 5, 5, 9]);
    let mut player = player(&format!(
        "{{version: 1, seed: {seed}, until: 10m, control: {{{protocol}: {{nodes: {nodes}, {params}}}}}, \
         nodes: [{{count: 2}}], network: {{latency: {{uniform: {{low: 5ms, high: 20ms}}}}}}, \
         workload: [{{arrivals: {{poisson: {{rate: 6}}}}, service: {{fixed: 200ms}}}}]}}"
    ));
    wait(&mut player, 700);
    let mut frame = player.frame();
    for round in 0..ACTIONS_PER_SEED {
        // An action that does not suit the state or the protocol is refused, and changes nothing.
        let _ = player.apply_input(random_action(&mut rng, &frame));
        let max_millis = *pick(&mut rng, &[40, 400]);
        wait(&mut player, rng.below(max_millis));
        frame = player.frame();
        let in_context = |error| format!("{protocol}, after action {round}: {error}");
        drawn_state::check(&draw(&frame, SIZES[round % 2]), &frame).map_err(in_context)?;
        let Some(message) = random_message(&mut rng, &frame) else { continue };
        let verdict = message_card(&frame, Lang::En, message).verdict;
        ensure!(!verdict.contains("take note"), "{protocol}: {message:?} has a generic text");
        if let Some(outcome) = predictions::Outcome::observe(&mut player, message) {
            outcome.check(&verdict).map_err(in_context)?;
            decisions.insert(predictions::decision(&verdict).to_owned());
        }
    }
    Ok(())
}

/// Returns one of the actions that the picture offers.
fn random_action(rng: &mut Rng, frame: &Frame) -> Input {
    let nodes = &frame.view.control;
    let node = match frame.leader() {
        Some(leader) if rng.below(3) == 0 => leader,
        _ => pick(rng, nodes),
    };
    let name = node.name.clone();
    let other = pick(rng, nodes).name.clone();

    match (node.health, rng.below(14), random_message(rng, frame)) {
        (Health::Crashed, ..) => Input::Restart(name),
        (Health::Paused, ..) => Input::Resume(name),
        (_, 0, _) => Input::Crash(name),
        (_, 1, _) => Input::Pause(name),
        (_, 2 | 3, _) => Input::Timeout(name),
        (_, 4, _) => Input::Isolate(name),
        (_, 5, _) => Input::Partition(vec![vec![name], vec![other]]),
        (_, 6, _) => {
            let (left, right) =
                nodes.iter().map(|node| node.name.clone()).partition(|_| rng.below(2) == 0);
            Input::Partition(vec![left, right])
        }
        (_, 7, _) => Input::MendLink(name.to_string(), other.to_string()),
        (_, 8 | 9, _) => Input::Heal(All::All),
        (_, 10, Some(message)) => Input::Drop(message.id.0),
        (_, 11, Some(message)) => {
            Input::DelayMessage { message: message.id.0, by: Duration::SECOND }
        }
        _ => frame.session().task_input().unwrap(),
    }
}

/// Picks a message in flight. Each kind is equally likely, so that heartbeats do not dominate.
fn random_message<'a>(rng: &mut Rng, frame: &'a Frame) -> Option<&'a MessageView> {
    let messages = &frame.view.messages;
    let mut kinds: Vec<MessageKind> = Vec::new();
    for message in messages {
        if !kinds.contains(&message.what) {
            kinds.push(message.what);
        }
    }
    let kind = (!kinds.is_empty()).then(|| *pick(rng, &kinds))?;
    let candidates: Vec<_> = messages.iter().filter(|message| message.what == kind).collect();
    Some(*pick(rng, &candidates))
}

fn pick<'a, T>(rng: &mut Rng, items: &'a [T]) -> &'a T {
    &items[rng.below(items.len() as u64) as usize]
}

fn wait(player: &mut Player, millis: u64) {
    player.seek(player.target_time() + Duration::from_millis(millis));
}

fn draw(frame: &Frame, size: [f64; 2]) -> Element {
    let mut svg = SvgBuilder::with_palette(Colour::variable);
    (super::PICTURE.draw)(&mut svg, &Canvas::new(frame, Lang::En, size));
    Element { children: svg.take_elements(), ..Element::new("svg") }
}

/// Changes an `attribute`, or else the text, of the elements with this `name` in each `group`.
fn falsify(element: &mut Element, group: &str, name: &str, attribute: Option<&'static str>) {
    let is_group = element.attribute("data-testid") == Some(group);
    for child in &mut element.children {
        match attribute {
            _ if !is_group || child.name != name => falsify(child, group, name, attribute),
            Some(attribute) => child.attributes.insert(0, (attribute, "1".to_owned())),
            None => child.text.push('1'),
        }
    }
}
