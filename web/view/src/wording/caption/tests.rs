//! Tests that the captions of the stage (the animated picture of the run) are consistent with the
//! simulation state.

use super::*;
use crate::player::Player;
use switchyard_api::builtin;
use switchyard_api::scenario::Scenario;
use switchyard_api::subject::PictureKind;
use switchyard_api::view::View;

/// Returns the caption at `millis` of a run with this `script`. Messages take 10 ms, and no
/// election timer expires by itself before 10 s.
fn caption_at(script: &str, millis: u64) -> StageCaption {
    let text = format!(
        "version: 1
until: 20s
control: {{raft: {{nodes: 3, election_timeout_min: 10s, election_timeout_max: 11s}}}}
nodes: [{{count: 2}}]
network: {{latency: {{fixed: 10ms}}}}
{script}"
    );
    let mut player = Player::new(Scenario::parse(&text).unwrap()).unwrap();
    player.seek(Time(millis * 1_000));
    caption(&player.frame(), Lang::En)
}

#[test]
fn refused_vote_is_reported_with_its_reason() {
    let shown = caption_at("logs: {n2: [1, 1], n3: [1, 1]}\nscript: [{at: 10ms, timeout: n1}]", 25);
    assert!(shown.text == "n1 asks for votes.", "{shown:?}");
    assert!(shown.detail.contains("log is behind"), "{shown:?}");
}

#[test]
fn the_crash_of_a_worker_does_not_hide_a_fresh_result() {
    let script = "script: [{at: 10ms, timeout: n1}, {at: 1s, crash: w1}, {at: 8s, crash: w2}]";
    assert_eq!(caption_at(script, 1_100).text, "n1 leads: n2 voted for it.");
    assert!(caption_at(script, 8_100).text.contains("w2 crashed"));
}

#[test]
fn forced_timeout_under_a_live_leader_is_not_blamed_on_silence() {
    let script = "script: [{at: 10ms, timeout: n1}, {at: 9s, timeout: n3}]";
    assert_eq!(caption_at(script, 9_005).text, "n3 asks for votes.");
    let lost = caption_at(script, 9_200);
    assert!(lost.text == "n3 asked for votes and was not elected.", "{lost:?}");
    assert!(lost.detail.contains("refuses"), "{lost:?}");
    assert_eq!(caption_at(script, 15_000).text, "n1 leads in term 1.");
}

#[test]
fn a_majority_is_left_only_where_the_leader_reaches_it() {
    let detail_after = |fault: &str| {
        let script = format!("script: [{{at: 10ms, timeout: n1}}, {fault} {{at: 2s, crash: n2}}]");
        caption_at(&script, 2_100).detail
    };
    assert!(detail_after("").starts_with("A majority is left"));
    assert!(detail_after("{at: 1s, isolate: n3},").contains("reaches no majority"));
    assert!(detail_after("{at: 1s, crash: n1},").starts_with("No node reaches a majority"));
}

fn player(key: &str) -> Player {
    Player::new(builtin::scenario(key).unwrap()).unwrap()
}

#[test]
fn safety_violation_stays_in_the_caption() {
    let mut player = player("lying-disk");
    for (at, is_in_first_line) in
        [(Time(6_400_000), true), (Time(12_000_000), false), (Time::NEVER, true)]
    {
        player.seek(at);
        let StageCaption { text, detail } = caption(&player.frame(), Lang::En);
        assert!(
            if is_in_first_line { &text } else { &detail }
                .starts_with("Safety violated: leader completeness"),
            "{text}"
        );
    }
}

#[test]
fn final_caption_reports_the_main_metric_of_the_scenario() {
    for (key, result) in [
        ("convoy-fcfs", "3 of 3 tasks done in 30 s, with a mean wait of 17 s."),
        ("split-vote", "n2 leads in term 2. The run had 1 leader, and 919 ms without one."),
        ("reads-index", "0 reads returned stale data."),
        (
            "start-order",
            "All containers have stopped. web was the last service to become ready, after 14.2 s.",
        ),
        ("drain-blocked", "Drains evicted 6 containers."),
    ] {
        let mut player = player(key);
        player.seek(Time::NEVER);
        assert_eq!(caption(&player.frame(), Lang::En).text, result);
    }
}

/// Returns whether `node` is running and can communicate with a majority, judging by node health
/// and network cuts.
fn has_quorum(view: &View, node: &ControlView) -> bool {
    let site = |node: &ControlView| Site::Control(node.id);
    let is_linked = |other| {
        !view.cuts.iter().any(|cut| [(site(node), other), (other, site(node))].contains(cut))
    };
    let works = |node: &ControlView| {
        ![Health::Crashed, Health::Paused, Health::Removed].contains(&node.health)
    };
    works(node)
        && view.control.iter().filter(|peer| works(peer) && is_linked(site(peer))).count()
            > view.control.len() / 2
}

/// Returns the phrases of `caption` that contradict the state in `frame`.
fn contradictions(frame: &Frame, caption: &str) -> Vec<String> {
    let view = &frame.view;
    let leads =
        |node: &ControlView| node.replica.role == Role::Leader && node.health != Health::Crashed;
    let mut claims = vec![
        (
            "A majority is left".to_owned(),
            view.control.iter().any(|node| leads(node) && has_quorum(view, node)),
        ),
        ("No node leads".to_owned(), !view.control.iter().any(leads)),
        ("The others notice".to_owned(), !view.control.iter().any(leads)),
        (
            "No node reaches a majority".to_owned(),
            !view.control.iter().any(|node| has_quorum(view, node)),
        ),
        ("The run begins".to_owned(), view.tally.arrived == 0),
        ("The network is partitioned".to_owned(), !view.cuts.is_empty()),
        ("The network has healed".to_owned(), view.cuts.is_empty()),
    ];

    for node in &view.control {
        let is_candidate = matches!(node.replica.role, Role::Candidate | Role::PreCandidate)
            && node.health == Health::Up;
        let has_no_reachable_leader = !view
            .control
            .iter()
            .any(|peer| leads(peer) && peer.health == Health::Up && view.cuts.is_empty());
        // A stale leader does not know that a later one has been elected.
        let node_claims = [
            ("leads:", leads(node) && !node.stale && has_quorum(view, node)),
            ("leads in", leads(node) && !node.stale && node.health != Health::Paused),
            ("still believes", leads(node)),
            ("has crashed", node.health == Health::Crashed),
            ("asks for votes", is_candidate),
            ("heard nothing", is_candidate && has_no_reachable_leader),
        ];
        claims
            .extend(node_claims.map(|(phrase, holds)| (format!("{} {phrase}", node.name), holds)));
    }

    for worker in &view.workers {
        let down = ["is down", "crashes"].map(|phrase| format!("{} {phrase}", worker.name));
        claims.extend(down.map(|phrase| (phrase, worker.health == Health::Crashed)));
    }

    claims
        .into_iter()
        .filter(|(phrase, holds)| !holds && caption.contains(phrase))
        .map(|(phrase, _)| phrase)
        .collect()
}

/// Returns the times to check: evenly spaced over the run, and shortly after each script step.
fn sample_times(scenario: &Scenario) -> Vec<Time> {
    let end = scenario.until.unwrap().0;
    let steps = scenario
        .script
        .iter()
        .flat_map(|step| [1_000, 200_000, 400_000].map(|after| step.at.0 + after));
    let mut times: Vec<_> = (0..16).map(|part| end / 16 * part).chain(steps).map(Time).collect();
    times.sort();
    times.dedup();
    times
}

#[test]
fn cluster_captions_match_the_state_and_final_captions_are_unique() {
    let mut failures = Vec::new();
    let mut endings = Vec::new();
    for (key, _) in builtin::TITLES {
        let scenario = builtin::scenario(key).unwrap();
        if PictureKind::from_model(&switchyard_api::scenario::model::Model::new(&scenario))
            != PictureKind::Cluster
        {
            continue;
        }

        let mut player = player(key);
        for at in sample_times(&scenario).into_iter().chain([Time::NEVER]) {
            player.seek(at);
            let frame = player.frame();
            let StageCaption { text, detail } = caption(&frame, Lang::En);
            let false_claims = contradictions(&frame, &format!("{text} {detail}"));
            failures.extend(
                false_claims
                    .into_iter()
                    .map(|phrase| format!("{key} at {at}: {phrase:?} in {text:?} {detail:?}")),
            );
        }

        for ending in [Lang::En, Lang::Zh].map(|lang| caption(&player.frame(), lang)) {
            let has_number =
                ending.text.split(' ').any(|word| word.starts_with(|ch: char| ch.is_ascii_digit()));
            if !has_number || endings.contains(&ending) {
                failures.push(format!("{key} ends with {ending:?}"));
            }
            endings.push(ending);
        }
    }

    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(endings.len() > 20, "{}", failures.join("\n"));
}
