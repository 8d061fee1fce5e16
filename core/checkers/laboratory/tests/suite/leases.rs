//! The model of time for leader leases, and the searches that use it: `explore` tries every
//! interleaving, and `hunt` tries random ones for a range of seeds.

use switchyard_diagram::{JudgedRecording, Language};
use switchyard_laboratory::{Exploration, LabInput, SearchLimits};

/// Raft with lease reads. The default lease of 120 ms and timeout of 150 ms allow a drift of one
/// ninth.
const RAFT: &str = "{raft: {reads: lease}}";
/// The steps that elect n1. `talk` delivers all messages between the named replicas.
const ELECTION: &str = "campaign n1, talk n1 n2 n3";

/// Builds an experiment that runs `steps` under the protocol `control`. `at_most` bounds the
/// searches and the clock drift.
fn schedule(control: &str, steps: &str, at_most: &str) -> LabInput {
    LabInput::open(&format!(
        "{{version: 1, schedule: {{control: {control}, steps: [{steps}], at_most: {{{at_most}}}}}}}"
    ))
    .unwrap()
}

fn is_violated(text: &str) -> bool {
    let recording = LabInput::open(text).unwrap().recording().unwrap().unwrap();
    JudgedRecording::new(recording, None).unwrap().caption(Language::En).holds == Some(false)
}

/// Returns whether n1 answers a read by itself after its election and `steps`.
fn holds_lease(steps: &str, at_most: &str) -> bool {
    let recording = schedule(RAFT, &format!("{ELECTION}, {steps}, read n1"), at_most)
        .recording()
        .unwrap()
        .unwrap();
    // Marks are the labelled point events of a recorded run.
    recording.marks.iter().any(|mark| mark.text.en == "answers 0")
}

/// Explores from the state in which the schedule's steps end.
fn explore(input: LabInput) -> Exploration {
    input.after_steps().explore(&SearchLimits::default(), &mut |_| true).unwrap()
}

fn counterexample(exploration: Exploration) -> Option<String> {
    exploration.properties.into_iter().find(|outcome| outcome.holds == Some(false))?.text
}

#[test]
fn a_search_does_not_begin_after_a_step_that_cannot_be_taken() {
    let input = schedule(RAFT, "campaign n1, write n2", "campaigns: 0").after_steps();
    let error = input.explore(&SearchLimits::default(), &mut |_| true).unwrap_err();
    assert!(error.starts_with("step 2 cannot be taken: write n2"), "{error}");
}

#[test]
fn an_election_in_the_steps_counts_after_its_leader_has_restarted() {
    let election = |steps: &str| {
        let properties = explore(schedule("raft", steps, "campaigns: 0")).properties;
        let outcome = properties.iter().find(|it| it.name.en == "a leader is elected").unwrap();
        (outcome.holds, outcome.steps)
    };
    assert_eq!(election(&format!("{ELECTION}, restart n1")), (Some(true), 2));
    assert_eq!(election("restart n1"), (Some(false), 0));
}

#[test]
fn a_property_that_is_named_under_always_must_hold() {
    let text = "{version: 1, schedule: {control: {raft: {}}, at_most: {campaigns: 0},
        steps: [campaign n1, talk n1 n2 n3], always: [election_safety, log matching]}}";
    let exploration = explore(LabInput::open(text).unwrap());
    assert!(exploration.properties.iter().all(|outcome| outcome.holds == Some(true)));
}

#[test]
fn a_timeout_ends_only_the_leases_that_began_before_its_timer() {
    assert!(holds_lease("heartbeat n1, talk n1 n2, timeout n3", "drift: 0"));
    assert!(!holds_lease("heartbeat n1, talk n1 n2, timeout n2", "drift: 0"));
}

#[test]
fn without_a_model_of_time_a_timeout_ends_every_lease() {
    assert!(!holds_lease("heartbeat n1, talk n1 n2, timeout n3", ""));
}

#[test]
fn rafts_lease_is_one_of_the_numbered_timers() {
    // `timer n1 3` fires n1's third timer, not counting those for elections and heartbeats.
    assert!(holds_lease("timer n1 3", ""));
    assert!(!holds_lease("timer n1 2", ""));
}

#[test]
fn consecutive_waits_add_up_and_concurrent_ones_do_not() {
    assert!(!holds_lease("timeout n2, timeout n2", "drift: 0.2"));
    assert!(holds_lease("timeout n2, timeout n3", "drift: 0.2"));
}

#[test]
fn exploring_finds_a_stale_read_exactly_when_clocks_drift_too_far() {
    let explore_with = |drift| {
        explore(schedule(RAFT, ELECTION, &format!("campaigns: 1, timers: 1, drift: {drift}")))
    };
    assert!(explore_with(0.11).complete);
    assert!(is_violated(&counterexample(explore_with(0.12)).unwrap()));
}

#[test]
fn exploring_finds_a_primary_that_ignores_drift() {
    let steps = "heartbeat n1, talk n1 n3, heartbeat n1, heartbeat n2, talk n1 n2 n3, timer n3 1, \
        heartbeat n1, talk n1 n2 n3, heartbeat n1, talk n1 n2 n3";
    let explore_with =
        |control| explore(schedule(control, steps, "campaigns: 2, timers: 2, drift: 0.05"));
    assert!(explore_with("primary_backup").complete);
    assert!(is_violated(
        &counterexample(explore_with("{primary_backup: {mistake: slow_clock}}")).unwrap()
    ));
}

#[test]
fn a_hunt_finds_the_stale_read_under_too_much_drift_and_names_the_cause() {
    let found = schedule(RAFT, "", "drift: 0.12")
        .hunt("a read was stale", 0..200, &mut |_| true)
        .unwrap()
        .unwrap();
    assert!(is_violated(&found.link), "{found:?}");
    // The storyboard narrates the counterexample, sentence by sentence.
    assert!(found.storyboard.last().unwrap().en.contains("a clock drifts further"), "{found:?}");
}

#[test]
fn rafts_leases_and_elections_are_correct_under_late_messages() {
    assert_eq!(schedule(RAFT, "", "drift: 0").hunt("", 0..500, &mut |_| true), Ok(None));
}

#[test]
fn no_protocol_violates_a_property_under_widely_drawn_parameters() {
    for control in ["raft", "paxos", "multi_paxos", "zab", "vr", "primary_backup"] {
        assert_eq!(
            schedule(control, "", "").hunt("", 3_000..3_100, &mut |_| true),
            Ok(None),
            "{control}"
        );
        let scenario =
            LabInput::open(&format!("{{version: 1, until: 2s, control: {control}, nodes: []}}"))
                .unwrap();
        assert_eq!(scenario.hunt("", 128..144, &mut |_| true), Ok(None), "{control}");
    }
}

#[test]
fn a_drift_out_of_range_is_refused() {
    let error =
        LabInput::open("{version: 1, schedule: {control: raft, at_most: {drift: 1}}}").unwrap_err();
    assert!(error.contains("at_most.drift: expected 0 to 0.5"), "{error}");
}
