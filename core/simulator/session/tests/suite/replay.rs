//! Tests that breakpoints, links, charts and explanations do not depend on how a session reached
//! its position.

use switchyard_base::clock::Time;
use switchyard_base::ids::Seq;
use switchyard_scenario::{Input, Scenario, Step, from_text};
use switchyard_session::builtin;
use switchyard_session::causality::{Origin, chain};
use switchyard_session::link::RunLink;
use switchyard_session::session::{AdvanceOutcome, BranchId, Session, Watch};
use switchyard_trace::predicate::{EventCategory, Predicate};
use switchyard_trace::trace::{DropReason, EventKind};

/// A run without `until`, whose events are at 0, 2, 4, 10 and 12 s.
const IDLE: &str = "{version: 1, nodes: [{name: cpu}], \
    workload: [{tasks: [{work: 2s}, {work: 2s}, {arrival: 10s, work: 2s}]}]}";

fn start(text: &str) -> Session {
    Session::new(Scenario::parse(text).unwrap()).unwrap()
}

fn start_builtin(key: &str) -> Session {
    Session::new(builtin::scenario(key).unwrap()).unwrap()
}

fn ms(millis: u64) -> Time {
    Time(millis * 1_000)
}

fn input(text: &str) -> Input {
    from_text::<Step>(&format!("{{at: 1s, {text}}}")).unwrap().input
}

fn act(session: &mut Session, text: &str) -> Seq {
    session.apply_input(input(text)).unwrap()
}

fn watch(condition: &str) -> Watch {
    Watch::new([Predicate::parse(condition).unwrap()])
}

/// Returns a session that has played the YAML of `session` straight to the same time.
fn straight(session: &Session) -> Session {
    let mut fresh = start(&session.to_scenario().to_yaml());
    fresh.seek(session.now());
    fresh
}

fn assert_link_reopens(session: &Session) {
    let text = RunLink::from_session(session).encode();
    let (opened, divergence) = RunLink::decode(&text).unwrap().open().unwrap();
    assert_eq!(divergence, None);
    assert_eq!(opened.now(), session.now());
    assert_eq!(opened.fingerprint(), session.fingerprint());
}

#[test]
fn link_and_yaml_open_after_inputs_that_conflict_with_the_script() {
    let scenario = "{version: 1, until: 9s, nodes: [{name: a, labels: {rack: r1}}, {name: b}], \
        script: [{at: 3s, crash: a}, {at: 4s, pause: rack=r1}, {at: 5s, partition: [[a], [b]]}, \
        {at: 6s, add_node: {name: c, count: 2}}, {at: 7s, crash: c2}]}";
    let cases: [(&[&str], usize); 3] = [
        (&["remove_node: a"], 2),
        (&["remove_node: b", "isolate: b"], 1),
        (&["add_node: {name: c1}"], 3),
    ];
    for (inputs, skipped_count) in cases {
        let mut session = start(scenario);
        session.seek(ms(1_000));
        for text in inputs {
            act(&mut session, text);
        }
        session.seek(ms(8_000));

        assert_link_reopens(&session);
        let fresh = straight(&session);
        assert_eq!(fresh.fingerprint(), session.fingerprint(), "{inputs:?}");
        assert_eq!(fresh.world().skipped_steps().len(), skipped_count, "{inputs:?}");
    }
}

#[test]
fn an_input_that_a_compared_protocol_lacks_is_rejected() {
    let mut session = start_builtin("protocols-crash");
    session.seek(ms(300));
    let rejected = session.apply_input(input("add_learner: n7")).unwrap_err();
    assert_eq!(rejected.0, "unsupported: the members of this protocol are fixed");
    assert_link_reopens(&session);
}

#[test]
fn a_link_opens_at_the_same_event_after_every_step() {
    let mut session = start(IDLE);
    assert_link_reopens(&session);
    while session.step().is_some() {
        assert_link_reopens(&session);
    }
    while session.step_back().is_some() {
        assert_link_reopens(&session);
    }
}

#[test]
fn breakpoints_do_not_depend_on_the_length_of_a_frame() {
    let cases: [(&str, &[u64]); 2] =
        [("time >= 5s", &[10_000]), ("on completion or on crash", &[2_000, 4_000, 12_000])];
    for (condition, expected) in cases {
        for frame_ms in [70, 1_000, 20_000] {
            let mut session = start(IDLE);
            let mut watch = watch(condition);
            let mut stops = Vec::new();
            while !session.is_over() {
                let to = Time(session.now().0 + ms(frame_ms).0);
                if let AdvanceOutcome::Stopped(_) = session.advance_until(to, 3, &mut watch) {
                    stops.push(session.now().0 / 1_000);
                }
            }
            assert_eq!(stops, expected, "{condition}, frames of {frame_ms} ms");
        }
    }
}

#[test]
fn a_breakpoint_on_an_event_or_a_state_stops_for_both() {
    let scenario = "{version: 1, until: 9s, nodes: [{name: a}, {name: b}], \
        workload: [{tasks: [{arrival: 8s, work: 2s}]}], script: [{at: 1s, crash: a}, \
        {at: 2s, restart: a}, {at: 3s, crash: a}, {at: 4s, restart: a}]}";
    let cases: [(&str, &[u64]); 2] = [
        ("on restart or a is down", &[1_000, 2_000, 3_000, 4_000]),
        ("on restart or time < 1.5s", &[2_000, 4_000]),
    ];
    for (condition, expected) in cases {
        let mut session = start(scenario);
        let mut watch = watch(condition);
        let mut stops = Vec::new();
        while let AdvanceOutcome::Stopped(_) = session.advance_until(ms(7_000), 1_000, &mut watch) {
            stops.push(session.now().0 / 1_000);
        }
        assert_eq!(stops, expected, "{condition}");
    }
}

#[test]
fn a_number_with_a_unit_equals_its_decimal() {
    let session = start(IDLE);
    for number in 1..=1_000 {
        let equations = [
            format!("{number}ms = {}.{:03}", number / 1_000, number % 1_000),
            format!("{number} ms = {}.{:03}", number / 1_000, number % 1_000),
            format!("{number}% = {}.{:02}", number / 100, number % 100),
            format!("{}.{}m = {}", number / 10, number % 10, number * 6),
        ];
        for equation in equations {
            let predicate = Predicate::parse(&equation).unwrap();
            assert!(predicate.holds(session.world(), Default::default()), "{equation}");
        }
    }
}

#[test]
fn a_rewind_past_the_retained_events_misses_nothing() {
    let scenario = "{version: 1, until: 40s, nodes: [{count: 2}], \
        workload: [{arrivals: {poisson: {rate: 5}}, service: {fixed: 100ms}}], \
        script: [{at: 2s, crash: w1}, {at: 39.9s, crash: w2}]}";
    let scenario = Scenario::parse(scenario).unwrap();
    let mut session = Session::with_event_limit(scenario, 50).unwrap();
    session.seek(Time::NEVER);
    session.seek(Time::ZERO);
    assert_eq!(session.next_simulated_event(EventCategory::Crash), None);

    let outcome = session.advance_until(Time::NEVER, u64::MAX, &mut watch("on crash"));
    assert!(matches!(outcome, AdvanceOutcome::Stopped(_)));
    assert_eq!(session.now(), ms(2_000));

    session.seek(ms(5_000));
    act(&mut session, "restart: w1");
    session.seek(ms(6_000));
    assert_eq!(session.spans(), straight(&session).spans());
}

#[test]
fn an_input_after_a_rewind_over_no_events_keeps_its_time() {
    // The 200 tasks take enough steps for a checkpoint, which the seek to 8 s stores.
    let tasks = ["{work: 10ms}"; 200].join(", ");
    let mut session = start(&format!(
        "{{version: 1, nodes: [{{name: cpu}}], \
         workload: [{{class: a, tasks: [{tasks}, {{arrival: 20s, work: 1s}}]}}]}}"
    ));
    for millis in [1_000, 8_000, 5_000] {
        session.seek(ms(millis));
    }
    act(&mut session, "submit: {class: a, work: 1s}");
    session.seek(ms(30_000));
    session.seek(ms(8_500));

    assert_eq!(session.view().tally.completed, 201);
    assert_eq!(session.fingerprint(), straight(&session).fingerprint());
}

#[test]
fn a_fork_keeps_the_bars_wherever_the_retained_events_begin() {
    let scenario = "{version: 1, nodes: [{name: cpu}], \
        workload: [{tasks: [{work: 1s}, {work: 1s}, {work: 1s}, {work: 1s}]}]}";
    for events_max in 1..30 {
        let scenario = Scenario::parse(scenario).unwrap();
        let mut session = Session::with_event_limit(scenario, events_max).unwrap();
        session.seek(ms(3_500));
        session.fork();
        assert_eq!(session.spans(), straight(&session).spans(), "{events_max} events");
    }
}

#[test]
fn the_final_metrics_do_not_depend_on_earlier_seeks() {
    let mut direct = start(IDLE);
    direct.seek(Time::NEVER);
    let mut session = start(IDLE);
    session.seek(ms(100_000));
    session.seek(Time::NEVER);

    assert_eq!(session.simulated_until(), ms(12_000));
    assert_eq!(session.view(), direct.view());
}

#[test]
fn bars_of_a_branch_have_the_classes_of_its_own_tasks() {
    let mut session = start(
        "{version: 1, nodes: [{name: cpu}], workload: [{class: a, tasks: [{work: 1s}]}, \
         {class: b, tasks: [{arrival: 5s, work: 1s}]}]}",
    );
    session.seek(ms(7_000));
    session.seek(ms(2_000));
    act(&mut session, "submit: {class: a, work: 1s}");
    session.seek(ms(7_000));

    let classes: Vec<_> = session.spans().iter().map(|span| span.class.0).collect();
    assert_eq!(classes, [0, 0, 1]);
}

/// A Raft cluster that n1 leads.
const RAFT: &str = "{version: 1, until: 9s, control: {raft: {nodes: 3}}, nodes: [{count: 2}], \
    script: [{at: 10ms, timeout: n1}]}";

fn root_cause(session: &Session, event: Seq) -> Seq {
    chain(session, event).unwrap().links.last().unwrap().seq
}

#[test]
fn an_election_is_not_blamed_on_an_unrelated_cut() {
    let mut session = start(RAFT);
    session.seek(ms(1_000));
    act(&mut session, "cut: {from: w1, to: w2}");
    let crash = act(&mut session, "crash: n1");
    session.seek(ms(3_000));

    let mut events = session.trace().since(crash);
    let candidacy = events.find(|event| event.kind.milestone().is_some()).unwrap().seq;
    assert_eq!(root_cause(&session, candidacy), crash);
}

#[test]
fn a_dropped_message_is_blamed_on_the_cut_of_its_link() {
    let mut session = start(RAFT);
    session.seek(ms(1_000));
    let cut = act(&mut session, "cut: {from: n1, to: n2}");
    let unrelated = act(&mut session, "cut: {from: w1, to: w2}");
    session.seek(ms(1_500));
    // The explanation covers the simulated future too.
    session.seek(ms(500));

    let mut events = session.trace().since(unrelated);
    let dropped = events.find(|event| {
        matches!(event.kind, EventKind::MessageDropped { reason: DropReason::Cut, .. })
    });
    assert_eq!(root_cause(&session, dropped.unwrap().seq), cut);
}

#[test]
fn the_probe_of_a_read_leads_back_to_the_user() {
    let mut session = start_builtin("stale-leader");
    session.seek(ms(500));
    let probe = act(&mut session, "read: n1");
    assert_eq!(chain(&session, probe).unwrap().origin, Origin::Hand);
}

#[test]
fn an_early_timeout_by_hand_equals_the_same_step_in_the_script() {
    let mut session = start(
        "{version: 1, seed: 3, until: 4s, control: {raft: {nodes: 5}}, nodes: [], \
         compare: {with: [multi_paxos]}, script: [{at: 600ms, crash: leader}]}",
    );
    session.seek(ms(10));
    act(&mut session, "timeout: n2");
    session.seek(ms(2_000));
    assert_eq!(session.fingerprint(), straight(&session).fingerprint());
}

#[test]
fn children_of_a_deleted_branch_keep_the_earlier_time_of_forking() {
    let mut session = start(IDLE);
    session.seek(ms(8_000));
    let deleted = session.fork();
    session.seek(ms(1_000));
    session.fork();
    session.delete_branch(deleted).unwrap();
    assert_eq!(session.branches()[1].parent, Some((BranchId(0), ms(1_000))));
}
