//! Tests the laboratory through `LabInput` (an experiment, a scenario or an imported history):
//! random searches, exhaustive explorations, probability estimates, files and links.

use serde_json::Value;
use switchyard_base::policy::Family as _;
use switchyard_consensus::Consensus;
use switchyard_diagram::{JudgedRecording, Language, Recording, Severity};
use switchyard_laboratory::{Counterexample, Exploration, LabInput, SearchLimits, builtins};
use switchyard_support::Edited as _;

fn open(text: &str) -> LabInput {
    LabInput::open(text).unwrap()
}

fn recording(text: &str) -> Recording {
    open(text).recording().unwrap().unwrap()
}

/// Returns the key of the property that a run violates, if any.
fn violated_property(text: &str) -> Option<&'static str> {
    let recording = recording(text);
    let violation = recording.violated.as_ref().map(|violation| violation.promise);
    let holds = JudgedRecording::new(recording, None).unwrap().caption(Language::En).holds;
    violation.or((holds == Some(false)).then_some("linearizability"))
}

/// Tries seeds until a run meets `condition` (the default one if empty), and shrinks that run.
fn hunt(input: &LabInput, condition: &str, seeds: u64) -> Option<Counterexample> {
    input.hunt(condition, 0..seeds, &mut |_| true).unwrap()
}

fn explore(input: &LabInput) -> Exploration {
    input.explore(&SearchLimits::default(), &mut |_| true).unwrap()
}

/// The built-ins with an injected bug, each with the length of its published schedule, the violated
/// property, and the first seed that shows it. The seeds are the same on every host.
const INJECTED_BUGS: [(&str, usize, &str, u64); 9] = [
    ("raft-commit-old-term", 26, "leader_completeness", 2_648),
    ("raft-no-consistency-check", 7, "log_matching", 0),
    ("raft-duplicate-vote-counted", 10, "election_safety", 18),
    ("raft-read-before-own-commit", 13, "linearizability", 2_081),
    ("raft-learner-counted", 10, "leader_completeness", 1),
    ("paxos-ignore-accepted", 10, "state_machine_safety", 5),
    ("paxos-ballot-not-unique", 10, "leader_completeness", 14),
    ("zab-no-trunc", 7, "state_machine_safety", 64),
    ("zab-commit-ld-zxid", 4, "commit_consistency", 38),
];

#[test]
fn hunt_finds_each_injected_bug_and_shrinks_it_to_at_most_the_published_length() {
    for (name, steps, property, seed) in INJECTED_BUGS {
        let text = open(name).about().text;
        let (setting, _) = text.split_once("  steps:").unwrap();
        let counterexample = hunt(&open(setting), "a property is violated", 5_000).unwrap();
        assert_eq!(counterexample.seed, seed, "{name}");

        // Shrinking can end in a local minimum, so the next two counterexamples count too.
        let next =
            |after: u64| open(setting).hunt("", after + 1..5_000, &mut |_| true).unwrap().unwrap();
        let best = (0..2).fold(counterexample.clone(), |last, _| {
            if last.steps <= steps { last } else { next(last.seed) }
        });
        assert!(best.steps <= steps, "{name}: {best:?}");

        assert_eq!(
            [violated_property(&counterexample.link), violated_property(name)],
            [Some(property); 2],
            "{name}"
        );
        // The storyboard describes each step, and ends with the verdict.
        assert_eq!(counterexample.storyboard.len(), counterexample.steps + 1);

        let protocol = name.split('-').next().unwrap();
        let fixed = LabInput::open_with(
            &counterexample.text,
            &[(&format!("schedule.control.{protocol}.mistake"), "none")],
        );
        let fixed =
            JudgedRecording::new(fixed.unwrap().recording().unwrap().unwrap(), None).unwrap();
        assert_ne!(fixed.caption(Language::En).holds, Some(false), "{name}");
    }
}

#[test]
fn hunt_finds_and_names_paxos_bugs_from_default_settings() {
    for (protocol, mistake, state) in
        [("paxos", "any_value", ", accepted 1."), ("multi_paxos", "holes_ignored", ", ballot 1.")]
    {
        let input = open(&format!(
            "{{version: 1, schedule: {{control: {{{protocol}: {{mistake: {mistake}}}}}}}}}"
        ));
        let found = hunt(&input, "", 3_000).unwrap();
        let verdict = &found.storyboard.last().unwrap().en;
        assert!(verdict.starts_with("Safety violated: "), "{found:?}");
        assert!(verdict.contains(mistake), "{found:?}");
        assert!(found.storyboard.iter().any(|line| line.en.contains(state)), "{found:?}");
        assert!(violated_property(&found.text).is_some(), "{found:?}");
        assert!(violated_property(&found.text.edited(mistake, "none")).is_none(), "{found:?}");
    }
}

#[test]
fn the_storyboard_of_a_scenario_shows_ballots_and_logs() {
    let example = switchyard_consensus::multi_paxos::PROFILE.mistakes.last().unwrap().example;
    let verdict = hunt(&open(example), "", 1).unwrap().storyboard.pop().unwrap().en;
    assert!(verdict.contains("Safety violated: state machine safety"), "{verdict}");
    assert!(verdict.contains("n3: follower, ballot 1.1, log ["), "{verdict}");
}

#[test]
fn default_condition_accepts_its_earlier_wordings() {
    for (name, condition) in
        [("zab-no-trunc", "a promise is broken"), ("dynamo", "the promise is broken")]
    {
        assert_eq!(open(name).hunt(condition, 0..0, &mut |_| true), Ok(None));
    }
}

#[test]
fn correct_protocols_stay_safe_under_random_interleavings() {
    // The table's first entry is `none`, which is not a protocol.
    let plain = Consensus::TABLE[1..].iter().map(|entry| entry.key).filter(|key| *key != "zab");
    let others =
        ["{zab: {reads: log, snapshot_entries: 2}}", "{raft: {reads: lease, snapshot_entries: 2}}"];
    for control in plain.chain(others) {
        let input = open(&format!("{{version: 1, schedule: {{control: {control}}}}}"));
        assert_eq!(hunt(&input, "", 500), None, "{control}");
        assert!(
            hunt(&input, "commit of n2 >= 2", 500).is_some(),
            "{control}: the walks get nowhere"
        );
    }
}

#[test]
fn zookeepers_local_reads_are_stale() {
    let counterexample =
        hunt(&open("{version: 1, schedule: {control: zab}}"), "a read was stale", 2_000).unwrap();
    assert_eq!(violated_property(&counterexample.text), Some("linearizability"));
    assert!(
        counterexample.storyboard.last().unwrap().en.contains("does not guarantee a fresh value"),
        "{counterexample:?}"
    );
    assert_eq!(
        hunt(&open("{version: 1, schedule: {control: zab}}"), "", counterexample.seed + 1),
        None
    );
}

#[test]
fn rafts_lease_ends_before_another_replica_campaigns() {
    let steps = "[campaign n1, talk n1 n2, campaign n2, talk n2 n3, write n2, exchange append n2 n3, read n1]";
    assert_eq!(
        violated_property(&format!(
            "{{version: 1, schedule: {{control: {{raft: {{reads: lease}}}}, steps: {steps}}}}}"
        )),
        None
    );
}

#[test]
fn hunt_varies_unnamed_parameters_on_later_seeds_and_reports_them() {
    let open_with = |overrides: &[(&str, &str)]| {
        LabInput::open_with(
            "{version: 1, schedule: {control: {raft: {mistake: vote_counted_twice}}}}",
            overrides,
        )
        .unwrap()
    };
    let hunt_later_seeds =
        |input: LabInput, end| input.hunt("", 3_000..end, &mut |_| true).unwrap();

    let counterexample = hunt_later_seeds(open_with(&[]), 4_000).unwrap();
    let verdict = &counterexample.storyboard.last().unwrap().en;
    assert!(verdict.contains("vote_counted_twice (What if"), "{counterexample:?}");
    assert!(verdict.contains("has set nodes: "), "{counterexample:?}");
    assert!(
        counterexample.storyboard.iter().any(|line| line.en.contains(": leader, term 1, log ")),
        "{counterexample:?}"
    );

    assert_eq!(
        hunt_later_seeds(open_with(&[]).with_fixed_parameters(), counterexample.seed + 1),
        None
    );
    assert_eq!(
        hunt_later_seeds(
            open_with(&[("schedule.control.raft.nodes", "3")]),
            counterexample.seed + 1
        ),
        None
    );
}

#[test]
fn clock_drift_beyond_the_allowance_is_reported_and_never_generated() {
    let open_with = |script: &str| {
        open(&format!(
            "{{version: 1, until: 2s, control: primary_backup, nodes: [], script: [{script}]}}"
        ))
    };
    let drift = "{at: 0s, drift: {node: n1, rate: 0.5}}, {at: 1s, partition: [[n1], [n2, n3]]}";
    let verdict = hunt(&open_with(drift), "", 20).unwrap().storyboard.pop().unwrap().en;
    assert!(verdict.contains("two leaders hold a lease"), "{verdict}");
    assert!(verdict.contains("leaves the protocol's"), "{verdict}");
    assert_eq!(hunt(&open_with("{at: 1s, partition: [[n1], [n2, n3]]}"), "", 40), None);
}

#[test]
fn eventual_consistency_is_judged_on_replicas_that_have_settled() {
    let caption = |overrides| {
        let recording =
            LabInput::open_with("eventual", overrides).unwrap().recording().unwrap().unwrap();
        JudgedRecording::new(recording, None).unwrap().caption(Language::En)
    };
    assert_eq!(caption(&[]).holds, Some(true));
    assert_eq!(&*caption(&[]).headline, "Eventually consistent.");
    assert_eq!(
        caption(&[("store.script", "[{at: 60ms, isolate: n3}]"), ("until", "1s")]).holds,
        None
    );
}

#[test]
fn hunt_finds_raft_stalls_only_without_the_fix() {
    let remedies = [
        (
            "live-partial-5",
            &[("control.raft.pre_vote", "true"), ("control.raft.leader_stickiness", "true")][..],
        ),
        ("live-stuck-candidate", &[("control.raft.mistake", "none")]),
    ];
    for (name, remedy) in remedies {
        let condition = open(name).about().conditions.remove(0).en;
        let counterexample = hunt(&open(name), &condition, 100).unwrap();
        assert!(counterexample.steps <= 3, "{name}: {counterexample:?}");
        // The run is a scheduler scenario, which the playground page can show.
        assert!(counterexample.on_playground, "{name}: {counterexample:?}");
        assert_eq!(
            hunt(&LabInput::open_with(name, remedy).unwrap(), &condition, counterexample.seed + 10),
            None,
            "{name}"
        );
    }
}

#[test]
fn overlapping_quorums_are_not_linearizable_without_write_back() {
    let counterexample = hunt(&open("dynamo"), "not linearizable", 2_000).unwrap();
    assert_eq!(counterexample.steps, 3);
    assert_eq!(violated_property(&counterexample.link), Some("linearizability"));
    assert_eq!(violated_property("dynamo"), None);
    assert_eq!(hunt(&open("dynamo-write-back"), "not linearizable", 300), None);
}

#[test]
fn hunt_accepts_a_metric_predicate_for_a_scheduler_scenario() {
    let light_load =
        "{version: 1, until: 20s, nodes: [{count: 2}], policies: {balance: round_robin},
        workload: [{arrivals: {deterministic: {every: 200ms}}, service: {fixed: 100ms}}]}";
    let counterexample = hunt(&open(light_load), "p99 above 2 s", 200).unwrap();
    assert!(counterexample.steps >= 1, "{counterexample:?}");
    assert!(counterexample.steps < counterexample.steps_before, "{counterexample:?}");
    let mut world = switchyard_world::world::World::new(
        &switchyard_session::link::RunLink::decode(&counterexample.link).unwrap().scenario,
    )
    .unwrap();
    world.run(switchyard_session::link::RunLink::decode(&counterexample.link).unwrap().at, &mut ());
    let p99 = switchyard_world::expect::measured_value(&world.view(), &world, "all.response.p99");
    assert!(p99 > Some(2.0), "{p99:?}");
}

#[test]
fn a_cancelled_hunt_ends() {
    for name in ["raft-two-campaigns", "dynamo-write-back", "leader-crash"] {
        assert_eq!(open(name).hunt("", 0..u64::MAX, &mut |tried| tried < 3), Ok(None), "{name}");
    }
}

#[test]
fn the_textbooks_models_have_the_states_that_other_checkers_count() {
    for (managers, states) in [("3", 288), ("5", 8_832)] {
        let input = LabInput::open_with(
            "two-phase-commit",
            &[("model.two_phase_commit.managers", managers)],
        );
        assert_eq!(explore(&input.unwrap()).states, states);
    }
    let paxos = explore(&open("paxos-two-clients"));
    assert!(paxos.states == 16_668, "{paxos:?}");
    assert!(paxos.properties.iter().all(|outcome| outcome.holds == Some(true)), "{paxos:?}");
    let hasty = explore(&open("two-phase-commit-hasty")).properties.remove(0);
    assert_eq!(hasty.holds, Some(false));
    assert_eq!(violated_property(&hasty.text.unwrap()), Some("consistent"));
}

#[test]
fn every_order_of_one_campaign_is_visited_in_each_protocol() {
    for key in Consensus::TABLE[1..].iter().map(|entry| entry.key) {
        let text = format!(
            "{{version: 1, schedule: {{control: {{{key}: {{nodes: 2}}}}, at_most: {{campaigns: 1}}}}}}"
        );
        let text = if key == "primary_backup" { text.edited("nodes: 2", "") } else { text };
        let found = explore(&open(&text));
        let mut invariants = found.properties.iter().filter(|outcome| outcome.expect == "always");
        assert!(found.complete, "{key}: {found:?}");
        assert!(found.states > 2, "{key}: {found:?}");
        assert!(invariants.all(|outcome| outcome.holds == Some(true)), "{key}: {found:?}");
    }
}

#[test]
fn the_shortest_counterexample_opens_as_a_run() {
    let overrides = [("schedule.control.raft.mistake", "vote_twice")];
    let safety = explore(&LabInput::open_with("raft-two-campaigns", &overrides).unwrap())
        .properties
        .remove(0);
    // Two campaigns, and a request and a vote for each.
    assert_eq!(safety.holds, Some(false));
    assert_eq!(safety.steps, 6);
    assert_eq!(violated_property(&safety.text.unwrap()), Some("election_safety"));
}

#[test]
fn a_split_vote_refutes_that_a_leader_is_eventually_elected() {
    let elects_leader = |campaigns| {
        let overrides = [
            ("schedule.eventually", "[1 leader]"),
            ("schedule.at_most", campaigns),
            ("schedule.control.raft.nodes", "2"),
        ];
        let found = explore(&LabInput::open_with("raft-two-campaigns", &overrides).unwrap());
        found.properties.into_iter().find(|outcome| outcome.expect == "eventually").unwrap().holds
    };
    assert_eq!(
        [elects_leader("{campaigns: 1}"), elects_leader("{campaigns: 2}")],
        [Some(true), Some(false)]
    );
}

#[test]
fn estimated_probability_is_low_before_the_fault_and_high_after_it() {
    let text =
        "{version: 1, until: 5s, control: raft, nodes: [], script: [{at: 2s, crash: leader}]}";
    let (curve, _) =
        open(text).estimate_probabilities("time > 2s and on leader change", 10).unwrap();
    let (before, after): (Vec<_>, Vec<_>) =
        curve.iter().partition(|estimate| estimate.at < 2_000_000);
    // `hits` counts the sampled continuations in which the condition came true.
    assert!(before.iter().all(|estimate| estimate.hits == 0), "{curve:?}");
    assert!(before.len() > 10, "{curve:?}");
    assert!(after[0].hits >= 8, "{curve:?}");
    assert!(after[0].causes[0].en == "2s: leader crashes.", "{curve:?}");
    let (curve, _) = open("zab-commit-ld-zxid").estimate_probabilities("", 200).unwrap();
    assert!(curve[0].hits < 10, "{curve:?}");
    assert!(curve[3].hits > curve[0].hits, "{curve:?}");
    assert!(curve[4].hits == 200, "{curve:?}");
    assert!(
        open("raft-two-campaigns")
            .estimate_probabilities("", 10)
            .unwrap_err()
            .contains("does not happen")
    );
}

#[test]
fn continuations_of_one_state_have_different_outcomes() {
    let tasks = "{version: 1, nodes: [{}], workload: [{arrivals: {poisson: {rate: 1}}, service: {exponential: {mean: 1s}}, limit: 200}]}";
    let (curve, _) = open(tasks).estimate_probabilities("queue of w1 > 5", 40).unwrap();
    assert!(curve.iter().any(|estimate| (1..40).contains(&estimate.hits)), "{curve:?}");
}

#[test]
fn every_builtin_has_both_languages_and_round_trips_through_its_link() {
    for builtin in builtins() {
        let name = builtin.name;
        let about = open(builtin.name).about();
        assert!(!about.summary.en.is_empty(), "{name}");
        assert!(!about.summary.zh.is_ascii(), "{name}");
        assert!(
            switchyard_session::builtin::scenario(name).is_none(),
            "the playground has a {name}, too"
        );
        let Some(original) = open(name).recording().unwrap() else { continue };
        assert!(
            original.facts.iter().all(|fact| !fact.en.contains("cannot be taken")),
            "{name}: {:?}",
            original.facts
        );
        assert_eq!(
            recording(&format!("https://example.org/lab/#{}", about.link.unwrap())),
            original,
            "{name}"
        );
    }
}

/// Links in this format must remain readable by all future versions.
#[test]
fn a_link_of_format_x1_opens() {
    let link = "#x1.eNpVjEEKwzAMBL-iB_jSlFz8lVKCKotU2JaDrbbQ4L9X116WgZ3d8819SNMIlwCDnpxehSOc1NR6K05ffHhqSzwirAGqDMPsDrVaxTakzGlOXxsfrtwI64GyK6hfGpbsALqAXgN8uhj_F-t9zh926i3n";
    assert_eq!(violated_property(link), Some("commit_consistency"));
}

#[test]
fn input_errors_include_the_problem_and_its_location() {
    let schedule = |rest: &str| format!("version: 1\nschedule:\n  control: raft\n  {rest}");
    for (text, expected) in [
        (schedule("steps: [campain n1]"), "line 4"),
        (schedule("steps: [campaign n0]"), "expected a replica such as n1"),
        (schedule("steps: [campaign n1, deliver Promise n1 n2]"), "schedule.steps.1"),
        (schedule("steps: [duplicate Promise n1 n2]"), "request_vote"),
        (schedule("always: [n7 leads]"), "schedule.always.0"),
        (schedule("learners: 200"), "at most 9 replicas"),
        (schedule("\nmodel: {paxos: {clients: 1}}"), "exactly one of"),
        ("version: 1\nschedule: {control: none}".to_owned(), "expected a protocol"),
        (
            "version: 1\nmodel: {paxos: {clients: 9}}".to_owned(),
            "line 2, column 26, model.paxos.clients",
        ),
        (
            "version: 1\nstore: {clients: {count: 900}}".to_owned(),
            "line 2, column 26, store.clients.count",
        ),
        ("x1.eJw".to_owned(), "cut or changed"),
    ] {
        let error = LabInput::open(&text).unwrap_err();
        assert!(error.contains(expected), "{text}: {error}");
    }

    let error = open("raft-two-campaigns")
        .hunt("two leaders in one trem", 0..1, &mut |_| true)
        .unwrap_err();
    assert!(error.contains("two leaders in one term"), "{error}");

    let skipped = recording(&schedule("steps: [write n9, deliver append n1 n2]"));
    assert_eq!(skipped.facts[1].en, "Step 2 cannot be taken: deliver append n1 n2.");
}

#[test]
fn a_trace_for_etcds_specification_receives_only_what_was_sent() {
    let trace = open("raft-commit-old-term").etcd_trace().unwrap();
    let events: Vec<_> = trace
        .lines()
        .map(|line| serde_json::from_str::<Value>(line).unwrap()["event"].take())
        .collect();
    let names: Vec<_> = events.iter().map(|event| event["name"].as_str().unwrap()).collect();

    assert_eq!(
        names[2..7],
        [
            "InitState",
            "BecomeCandidate",
            "SendRequestVoteResponse",
            "Ready",
            "ReceiveRequestVoteResponse"
        ]
    );

    for (index, event) in
        events.iter().enumerate().filter(|(index, _)| names[*index].starts_with("Receive"))
    {
        let sent = names[index].replace("Receive", "Send");
        assert!(
            events[..index]
                .iter()
                .any(|earlier| earlier["name"] == sent && earlier["msg"] == event["msg"]),
            "{event}"
        );
        assert_eq!(event["nid"], event["msg"]["to"]);
    }

    assert!(["BecomeLeader", "Replicate", "Commit"].iter().all(|name| names.contains(name)));
    assert_eq!(open("zab-no-trunc").etcd_trace(), None);
}

#[test]
fn a_reassigned_task_is_no_fault_but_a_replayed_one_is() {
    let severities = |text: &str| -> Vec<_> {
        let spans = recording(text).spans.into_iter();
        spans.filter(|span| span.text.en.ends_with(" of A")).map(|span| span.severity).collect()
    };
    let threat = |step: &str, attacker: &str| {
        format!(
            "{{version: 1, threat: {{clients: [{{name: A}}], workers: 2, attacker: {{{attacker}}},
              script: [{{at: 20ms, who: A, does: {{submit: {{work: 300ms}}}}}}, {step}]}}}}"
        )
    };
    let replays_assignment = "links: [{between: [n1, w1], can: [read, replay]}],
        script: [{at: 200ms, tries: {replay: n1}}]";

    assert_eq!(severities(&threat("{at: 150ms, who: w1, does: crash}", "")), [Severity::Good; 2]);
    assert_eq!(severities(&threat("{at: 25ms, who: A, does: {cancel: 1}}", "")), [Severity::Good]);
    assert_eq!(severities(&threat("", replays_assignment)), [Severity::Good, Severity::Fault]);
    assert_eq!(severities("replayed-submit"), [Severity::Good, Severity::Fault]);
}
