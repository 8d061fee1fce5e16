//! Tests the sentences about a cluster against what happens in runs with random actions.

use super::caption::caption;
use super::card::message_card;
use super::headline::{cluster_headline, describe_pending_faults};
use super::message::message_label;
use crate::frame::Frame;
use crate::library::OPENING_KEY;
use crate::player::Player;
use crate::text::Lang;
use std::collections::BTreeSet;
use switchyard_api::builtin;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::consensus::Role;
use switchyard_api::rng::Rng;
use switchyard_api::scenario::{All, Input, Scenario};
use switchyard_api::trace::{EventKind, Site};
use switchyard_api::view::{ControlView, EntryKind, Health, MessageView, TaskStatus};
use switchyard_support::scope::quick_or_full;

const PROTOCOLS: [&str; 6] = ["raft", "multi_paxos", "zab", "vr", "paxos", "primary_backup"];
const FRAME: Duration = Duration::from_millis(25);

/// A phrase, and whether it would be true.
type Claim = (String, bool);

fn sandbox(seed: u64) -> Player {
    Player::new(Scenario { seed, ..builtin::scenario(OPENING_KEY).unwrap() }).unwrap()
}

fn cluster(protocol: &str, seed: u64) -> Player {
    let text = format!(
        "{{version: 1, seed: {seed}, until: 5m, control: {protocol}, nodes: [{{count: 3}}],
          workload: [{{class: web, tasks: [{{work: 200ms}}]}}],
          network: {{latency: {{uniform: {{low: 8ms, high: 12ms}}}}}}}}"
    );
    let mut player = Player::new(Scenario::parse(&text).unwrap()).unwrap();
    player.set_playback_options(true, false, false);
    player.seek(Time(3_000_000));
    player
}

fn send_task(player: &mut Player) {
    let input = player.session().borrow().task_input().unwrap();
    player.apply_input(input).unwrap();
}

/// Plays until the caption contains `end`, and returns the earlier captions with their real times.
fn play_until(player: &mut Player, end: &str) -> Vec<(String, Duration)> {
    let mut shown: Vec<(String, Duration)> = Vec::new();
    for _ in 0..4_000 {
        let text = caption(&player.frame(), Lang::En).text;
        match shown.last_mut() {
            _ if text.contains(end) => return shown,
            Some((last, time)) if *last == text => *time += FRAME,
            _ => shown.push((text, FRAME)),
        }
        player.advance(FRAME, || false);
    }
    panic!("no caption says {end:?}: {shown:#?}");
}

#[test]
fn each_step_of_a_sent_task_stays_long_enough_to_read() {
    const STEPS: [&str; 8] = [
        "forwards",
        "in its log",
        "will commit",
        "picks",
        "goes to",
        "runs",
        "finished",
        "replicates",
    ];
    let sandboxes = (1..quick_or_full(4, 40)).map(|seed| (format!("seed {seed}"), sandbox(seed)));
    for (name, mut player) in sandboxes.chain(PROTOCOLS.map(|key| (key.into(), cluster(key, 1)))) {
        send_task(&mut player);
        let shown = play_until(&mut player, "is done after");
        let mut readable = shown.iter().filter(|(_, time)| *time >= Duration::from_millis(1_500));
        let paxos_steps = ["forwards", "round of Paxos", "goes to", "runs", "finished"];
        for step in if name == "paxos" { &paxos_steps[..] } else { &STEPS } {
            assert!(readable.any(|(text, _)| text.contains(step)), "{name}, {step}: {shown:?}");
        }
        let total: Duration = shown.iter().map(|(_, time)| *time).sum();
        assert!(total < Duration::from_secs(50), "{name}: {shown:?}");
    }
}

#[test]
fn a_task_is_followed_across_a_crash_and_after_rewinding() {
    for seed in 1..quick_or_full(3, 20) {
        let mut player = sandbox(seed);
        send_task(&mut player);
        play_until(&mut player, "in its log");
        let before = player.frame();
        let sentence = caption(&before, Lang::En);
        player.apply_input(Input::Crash("leader".into())).unwrap();
        for step in ["has to wait", "for votes", "voted for it", "is done after"] {
            play_until(&mut player, step);
            assert_eq!(player.frame().followed_task, before.followed_task, "seed {seed}");
        }
        player.seek(before.view.now);
        assert_eq!(caption(&player.frame(), Lang::En), sentence, "seed {seed}");
    }
}

#[test]
fn a_finished_run_without_workers_follows_a_write() {
    let mut player = Player::new(builtin::scenario("first-election").unwrap()).unwrap();
    player.set_playback_options(true, false, false);
    player.seek(Time::NEVER);
    assert!(player.frame().at_end());
    player.rewind_if_over();
    send_task(&mut player);
    player.set_playing(true);
    let shown = play_until(&mut player, "“a” is committed");
    for step in ["“a” in its log", "will commit “a”"] {
        assert!(
            shown.iter().any(|(text, time)| text.contains(step) && *time > Duration::SECOND),
            "{step}: {shown:?}"
        );
    }
}

#[test]
fn pending_faults_are_named_until_they_are_cancelled() {
    let mut player = Player::new(builtin::scenario("playground").unwrap()).unwrap();
    player.seek(Time(3_000_000));
    player.apply_input(Input::Isolate("n1".into())).unwrap();
    let notice = describe_pending_faults(&player.frame(), Lang::En).unwrap();
    assert!(notice.contains("w7 crashes at 8\u{a0}s, the leader crashes at 20"), "{notice}");
    player.apply_input(Input::CancelFaults).unwrap();
    assert_eq!(describe_pending_faults(&player.frame(), Lang::En), None);
    assert_eq!(
        cluster_headline(&player.frame(), Lang::En).unwrap(),
        "You cut n1 off. Only the majority can elect and commit."
    );
}

#[test]
fn a_split_into_single_nodes_is_explained_in_every_protocol() {
    for protocol in PROTOCOLS {
        let mut player = cluster(protocol, 1);
        let groups = player.view().control.into_iter().map(|node| vec![node.name]).collect();
        player.apply_input(Input::Partition(groups)).unwrap();
        let frame = player.frame();
        if protocol == "primary_backup" {
            let headline = cluster_headline(&frame, Lang::En).unwrap();
            assert!(headline.ends_with("while its lease lasts."), "{headline}");
            continue;
        }
        let text = caption(&frame, Lang::En).text;
        assert!(text.ends_with("no side has a majority."), "{protocol}: {text}");
        player.seek(frame.view.now + Duration::SECOND);
        let detail = caption(&player.frame(), Lang::En).detail;
        assert!(detail.contains("cannot"), "{protocol}: {detail}");
    }
}

#[test]
fn captions_and_verdicts_are_true_under_random_actions() {
    let mut failures = BTreeSet::new();
    let mut checked = BTreeSet::new();
    for seed in 0..quick_or_full(24, 200) {
        let protocol = PROTOCOLS.get(seed as usize % 12);
        let mut player = protocol.map_or_else(|| sandbox(seed), |key| cluster(key, seed));
        let mut rng = Rng::stream(seed, "actions");
        let mut check = |sentence: &str, claims: Vec<Claim>| {
            for (phrase, holds) in claims.iter().filter(|(phrase, _)| sentence.contains(phrase)) {
                if !holds {
                    failures.insert(format!("seed {seed}: {sentence}"));
                }
                checked.insert(phrase.replace(char::is_numeric, ""));
            }
        };

        for _ in 0..300 {
            act_randomly(&mut player, &mut rng);
            let frame = player.frame();
            check(&caption(&frame, Lang::En).text, task_claims(&frame));
            let Some(message) = frame.view.messages.iter().min_by_key(|message| message.due) else {
                player.seek(frame.view.now + Duration::from_millis(40));
                continue;
            };
            let label = message_label(&frame, Lang::Zh, message);
            assert!(!label.name.is_empty(), "seed {seed}: {message:?}");
            let verdict = message_card(&frame, Lang::En, message).verdict;
            player.seek(message.due);
            check(&verdict, verdict_claims(&frame, &player.frame(), message));
            player.seek(message.due + Duration::from_millis(rng.below(60)));
        }
    }

    assert!(failures.is_empty(), "these sentences are false: {failures:#?}");
    assert!(checked.len() >= 18, "only these phrases occurred: {checked:?}");
}

fn act_randomly(player: &mut Player, rng: &mut Rng) {
    let frame = player.frame();
    let node = format!("n{}", 1 + rng.below(5));
    let input = match rng.below(200) {
        0 => Some(Input::Crash("leader".into())),
        1 => Some(Input::Isolate("leader".into())),
        2 => Some(Input::Timeout(node)),
        3 => Some(Input::Crash("w1".into())),
        4..8 => Some(Input::Heal(All::All)),
        8..12 => frame.view.messages.first().map(|message| Input::Drop(message.id.0)),
        12..16 => Some(Input::Restart("w1".into())),
        16..36 => Some(Input::Restart(node)),
        _ if frame.followed_task.is_none() => frame.session().task_input(),
        _ => None,
    };
    // An action that does not fit the state is rejected.
    _ = input.map(|input| player.apply_input(input));
}

/// Returns the claims about the followed task, judged by the ledger, the logs and the workers.
fn task_claims(frame: &Frame) -> Vec<Claim> {
    let Some(id) = frame.followed_task else { return Vec::new() };
    let task = frame.task_name(id);
    let world = frame.world();
    let is_held = world.gateway_backlog(usize::MAX).tasks.iter().any(|held| held.id == id);
    let detail = frame.session().task(id);
    let is_submitted = EventKind::TaskSubmitted { task: id };
    let is_committed = frame.trace().until(frame.view.next).any(|event| event.kind == is_submitted);
    let has_entry = |node: &ControlView, kind| {
        node.log.iter().any(|entry| entry.task == Some(id) && entry.what == kind)
    };
    let is_done = detail.as_ref().is_some_and(|it| it.status == TaskStatus::Completed);
    // An earlier attempt may still be running when the task is assigned again.
    let is_retry = detail.as_ref().is_some_and(|it| it.task.attempt > 1);

    let mut claims = vec![
        (format!("still holds {task}"), is_held),
        (format!("forwards {task}"), is_held),
        (format!("{task} is committed"), is_committed),
        (format!("{task} is done"), is_done),
    ];
    for node in &frame.view.control {
        let leads = node.replica.role == Role::Leader && node.health == Health::Up;
        let name = &node.name;
        claims.extend([
            (format!("{name} has {task} in its log"), has_entry(node, EntryKind::Submit)),
            (format!("{name} will commit {task}"), leads && !is_committed),
            (format!("{name} picks"), leads && has_entry(node, EntryKind::Assign)),
            (format!("{name} replicates"), leads && has_entry(node, EntryKind::Finish)),
        ]);
    }
    for worker in &frame.view.workers {
        let runs = world.task_progress(worker.id, id).is_some();
        let is_assigned = detail.as_ref().is_some_and(|it| it.node == Some(worker.id));
        let name = &worker.name;
        claims.extend([
            (format!("{name} runs {task}"), runs),
            (format!("{task} goes to {name}"), is_assigned && (!runs || is_retry)),
            (format!("{name} has stopped"), !runs),
            (format!("{name} has finished"), !runs && !is_done),
        ]);
    }
    claims
}

/// Returns the claims about `message`, judged by the frames before and after its arrival.
fn verdict_claims(before: &Frame, after: &Frame, message: &MessageView) -> Vec<Claim> {
    let (Site::Control(from), Site::Control(to)) = (message.from, message.to) else {
        return Vec::new();
    };
    let [old, new] = [before, after].map(|frame| &frame.replica(to).unwrap().replica);
    let delivery = EventKind::MessageDelivered { message: message.id, what: message.what };
    let has_arrived = after.trace().since(before.view.next).any(|event| event.kind == delivery);
    let has_sent_accepted = after.trace().since(before.view.next).any(|event| {
        let EventKind::MessageSent { to: receiver, what, .. } = event.kind else { return false };
        (event.site, receiver) == (message.to, message.from)
            && what.protocol_name() == Some("Accepted")
    });
    let timer = after.replica(to).unwrap().election;
    let is_pre_vote = message.what.protocol_name() == Some("PreVote");
    let claims = [
        ("will not receive", !has_arrived),
        ("will grant", is_pre_vote || new.voted_for == Some(from)),
        ("will take the lead", new.role == Role::Leader),
        ("will step down", new.role != Role::Leader),
        ("will accept it", new.leader == Some(from)),
        ("will accept the value", has_sent_accepted),
        ("will extend", new.last_index > old.last_index),
        ("will commit", new.commit_index > old.commit_index),
        ("will note that", new.peers != old.peers),
        ("will restart its election timer", timer.is_some_and(|timer| timer.set == message.due)),
    ];
    claims.map(|(phrase, holds)| (phrase.to_owned(), holds)).into()
}

#[test]
fn only_the_outermost_request_is_recorded_and_ordered() {
    let text = "version: 1
nodes: [{name: web}, {name: db}]
network: {latency: {fixed: 1ms}}
workload:
  - {class: web, nodes: [web], tasks: [{work: 1ms}], calls: db}
  - {class: db, nodes: [db], service: {fixed: 1ms}}";
    let mut player = Player::new(crate::library::parse(text).unwrap()).unwrap();
    player.seek(Time::NEVER);
    let frame = player.frame();
    let sentences: Vec<_> =
        frame.trace().iter().map(|event| super::sentence(&frame, Lang::En, event)).collect();
    for phrase in [
        "by the scheduler",
        "is assigned",
        "assignment reaches",
        "web makes the call",
        "goes to db",
        "call reaches db",
    ] {
        let count = sentences.iter().filter(|sentence| sentence.contains(phrase)).count();
        assert_eq!(count, 1, "{phrase}: {sentences:#?}");
    }
}
