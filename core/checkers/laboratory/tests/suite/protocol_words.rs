//! Tests that schedules read and report each protocol in its own words.

use switchyard_laboratory::{LabInput, Recording};

const CHOOSE_Y: &str = "campaign n2, exchange Prepare n2 n1, deliver Accept n2 n3";

fn open(control: &str, steps: &str) -> Result<LabInput, String> {
    LabInput::open(&format!("{{version: 1, schedule: {{control: {control}, steps: [{steps}]}}}}"))
}

fn run(control: &str, steps: &str) -> Recording {
    let recording = open(control, steps).unwrap().recording().unwrap().unwrap();
    assert!(!facts(&recording)[0].contains("cannot be taken"), "{:?}", recording.facts);
    recording
}

fn facts(recording: &Recording) -> Vec<&str> {
    recording.facts.iter().map(|fact| fact.en.as_str()).collect()
}

fn marks(recording: &Recording, participant: usize) -> Vec<&str> {
    recording
        .marks
        .iter()
        .filter(|mark| mark.lane == participant)
        .map(|mark| &*mark.text.en)
        .collect()
}

fn delivered(recording: &Recording) -> Vec<&str> {
    let messages = recording.messages.iter().filter(|message| message.arrived.is_some());
    messages.map(|message| message.label.as_str()).collect()
}

#[test]
fn a_value_is_chosen_before_any_node_knows_it() {
    let recording = run("paxos", CHOOSE_Y);
    assert_eq!(
        facts(&recording)[..4],
        [
            "n1: acceptor, promised 1.2, accepted nothing, log [].",
            "n2: proposer, promised 1.2, accepted 1.2 Y, log [].",
            "n3: acceptor, promised 1.2, accepted 1.2 Y, log [].",
            "Y is chosen: n2, n3 accepted it in ballot 1.2.",
        ]
    );
    assert_eq!(marks(&recording, 1), ["starts ballot 1.2, wants Y", "accepts 1.2 Y"]);
    assert_eq!(delivered(&recording), ["Prepare 1.2", "Promise 1.2", "Accept 1.2 Y"]);
}

#[test]
fn a_majority_across_two_ballots_chooses_nothing() {
    let recording =
        run("paxos", "campaign n1, exchange Prepare n1 n2, campaign n3, exchange Prepare n3 n1");
    assert_eq!(delivered(&recording)[3], "Promise 1.3 (1.1 X)");
    assert_eq!(marks(&recording, 2), ["starts ballot 1.3, wants Z", "accepts 1.3 X"]);
    assert_eq!(facts(&recording)[3], "No value is chosen.");
}

#[test]
fn two_chosen_values_violate_safety_before_they_are_learned() {
    let steps = format!("{CHOOSE_Y}, campaign n3, exchange Prepare n3 n1, deliver Accept n3 n1");
    let violation = run("{paxos: {mistake: own_value}}", &steps).violated.unwrap();
    assert_eq!(violation.text.en, "Safety violated: both Y and Z are chosen.");
    assert_eq!(run("paxos", &steps).violated, None);
}

#[test]
fn a_leader_is_reported_with_the_ballot_that_it_won() {
    let recording = run("paxos", "campaign n3, campaign n3, talk n1 n3");
    assert_eq!(facts(&recording)[2], "n3: leader, promised 2.3, accepted 2.3 Z, log [Z].");
}

#[test]
fn a_single_node_chooses_a_lock_a_write_and_a_read() {
    let recording = run("{paxos: {nodes: 1}}", "campaign n1, write n1, read n1");
    assert!(facts(&recording)[0].ends_with("log [X, x=1, no-op]."), "{:?}", recording.facts);
    assert_eq!(facts(&recording)[2], "x=1 is chosen (instance 2): n1 accepted it in ballot 1.1.");
}

#[test]
fn a_restart_forgets_only_a_promise_that_is_not_on_disk() {
    let steps = "campaign n2, deliver Prepare n2 n1, restart n1";
    let forgetful = run("{paxos: {mistake: promise_forgotten}}", steps);
    assert_eq!(marks(&forgetful, 0), ["promises 1.2", "restarts", "forgets its promise of 1.2"]);
    assert_eq!(marks(&run("paxos", steps), 0), ["promises 1.2", "restarts"]);
}

#[test]
fn the_storyboard_of_a_paxos_scenario_has_values_and_calls_no_lock_a_ballot() {
    let example = switchyard_consensus::paxos::PROFILE.mistakes.last().unwrap().example;
    let found = LabInput::open(example).unwrap().hunt("", 0..1, &mut |_| true).unwrap().unwrap();
    let text: String = found.storyboard.into_iter().map(|line| line.en).collect();
    assert!(text.contains("log [X]"), "{text}");
    assert!(!text.contains(", ballot "), "{text}");
}

#[test]
fn other_protocols_are_not_labelled_like_raft() {
    let zab = run("zab", "campaign n1, talk n1 n2");
    assert_eq!(marks(&zab, 0)[..3], ["campaigns", "proposes epoch 1", "leads, epoch 1"]);

    let primary_backup = run("primary_backup", "campaign n1, talk n1 n3, campaign n2");
    assert_eq!(marks(&primary_backup, 0), ["leads, view 1", "stops serving"]);

    let multi_paxos = run("multi_paxos", "campaign n2, exchange Prepare n2 n1");
    assert_eq!(delivered(&multi_paxos), ["Prepare 1.2", "Promise 1.2"]);
}

#[test]
fn append_entries_names_both_appends_and_heartbeats() {
    let run_with = |[request, vote, append, heartbeat]: [&str; 4]| {
        let steps = format!(
            "campaign n1, deliver {request} n1 n2, deliver {vote} n2 n1, exchange {append} n1 n2, \
             heartbeat n1, deliver {heartbeat} n1 n2"
        );
        run("{raft: {pre_vote: false}}", &steps)
    };
    assert_eq!(
        run_with(["RequestVote", "RequestVoteReply", "AppendEntries", "AppendEntries"]),
        run_with(["request_vote", "vote", "append", "leader_beat"])
    );
}

#[test]
fn steps_accept_the_names_in_the_papers_of_their_own_protocol() {
    for (control, names) in [
        (
            "raft",
            "PreVote heartbeat AppendEntriesReply InstallSnapshot InstallSnapshotReply TimeoutNow",
        ),
        ("paxos", "prepare 1b BeginBallot Decided"),
        ("multi_paxos", "accept 2b"),
        ("zab", "CEPOCH NEWEPOCH ACK-E NEWLEADER ACK-LD COMMIT-LD"),
        ("vr", "PREPAREOK DoViewChange"),
        ("primary_backup", "ping"),
    ] {
        for name in names.split(' ') {
            assert_eq!(open(control, &format!("deliver {name} n1 n2")).err(), None);
        }
    }
    assert!(open("vr", "deliver 1a n1 n2").is_err());
}
