//! Tests of predicates about a run: parsing, error positions, and stopping a run at exactly the
//! right event.

use switchyard_base::clock::Time;
use switchyard_consensus::raft::Why;
use switchyard_scenario::Scenario;
use switchyard_session::builtin;
use switchyard_session::session::{AdvanceOutcome, BreakpointHit, Session, Watch};
use switchyard_trace::predicate::NodeState::Down;
use switchyard_trace::predicate::{
    EventCategories, EventCategory, Facts as _, NodeGauge, NodeGroup, Predicate,
};
use switchyard_trace::trace::{EventKind, Fingerprint};
use switchyard_world::expect::check_expectations;
use switchyard_world::view::TaskStatus;
use switchyard_world::world::World;

fn parse(text: &str) -> Predicate {
    Predicate::parse(text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

/// Runs the built-in scenario `key` until `at` microseconds and returns its world.
fn world(key: &str, at: u64) -> World {
    let mut world = World::new(&builtin::scenario(key).unwrap()).unwrap();
    world.run(Time(at), &mut Fingerprint::default());
    world
}

#[test]
fn predicates_evaluate_against_the_world() {
    let world = world("playground", 15_000_000);
    let view = world.view();
    let queue = view.workers[2].queue.length;
    let done = view.tally.completed;
    for (text, holds) in [
        ("leaders = 1", true),
        ("one leader", true),
        ("a = 1", false),
        ("two leaders", false),
        ("no leader", false),
        ("exactly 1 leader and 4 followers", true),
        ("at most 3 followers", false),
        ("more than three followers", true),
        ("fewer than 4 followers", false),
        ("5 control nodes up", true),
        ("control nodes >= 6", false),
        ("workers = 8", true),
        ("time is at least 15s", true),
        ("time > 15000ms", false),
        ("time < 0.3m and time > 10", true),
        ("events > 100 or two leaders", true),
        ("not two leaders", true),
        ("not (one leader)", false),
        ("!two leaders and !no leader", true),
        ("task T1 finished", true),
        ("task T1 is running", false),
        ("task T999999 arrived", false),
        ("not task T999999 finished", true),
        ("workers up > 100 or workers busy > 0", true),
        ("utilisation > 5% and utilisation <= 1", true),
        ("term of n1 >= 1 and log of n1 >= commit of n1", true),
        ("queue >= 0 and tally.completed > 0", true),
        ("queue of w99 > 0 or queue of w99 <= 0", false),
        ("n1 busy", false),
        ("on commit", false),
    ] {
        assert_eq!(parse(text).holds(&world, EventCategories::default()), holds, "{text}");
    }

    let same = format!(
        "queue of w3 = {queue} and tally.completed == {done} and queue of w3 >= queue of w3"
    );
    assert!(parse(&same).holds(&world, EventCategories::default()), "{same}");
}

#[test]
fn and_binds_more_tightly_than_or() {
    let world = world("playground", 15_000_000);
    let holds = |text: &str| parse(text).holds(&world, EventCategories::default());
    let yes = "one leader";
    let no = "two leaders";
    assert!(holds(&format!("{yes} or {no} and {no}")));
    assert!(!holds(&format!("({yes} or {no}) and {no}")));
    assert!(holds(&format!("not {no} and {yes}")));
    assert!(holds(&format!("not not {yes}")));
}

#[test]
fn parse_errors_have_a_position() {
    for (text, at, expected) in [
        ("", 1, "the text ends where a number or a metric was expected"),
        ("queue of w3", 12, "the text ends where a comparison such as > 10 was expected"),
        ("queue of", 9, "the name of a node"),
        ("queue of w3 > > 2", 15, "\">\" was found where a number or a metric was expected"),
        ("two leaders two", 13, "\"two\" was found where \"and\", \"or\" or the end was expected"),
        ("two leaders and", 16, "the text ends"),
        ("(two leaders", 13, "\")\" was expected"),
        ("task T7 finishd", 9, "did you mean \"finished\"?"),
        ("on commits", 4, "one of election, leader change, commit"),
        ("on leader", 4, "\"leader\" was found where one of election"),
        ("at least 2 of them", 12, "a count, such as"),
        ("queue of w3 > 10x", 15, "\"10x\" is not a number"),
        ("queue of \"w3 > 10", 10, "the quotation mark \" is never closed"),
        ("queue # 3", 7, "the character '#' is not allowed here"),
        ("领导者 > 1 ?", 9, "the character '?' is not allowed here"),
    ] {
        let error = Predicate::parse(text).unwrap_err();
        assert!(error.at == at, "{text}: {error}");
        assert!(error.message.contains(expected), "{text}: {error}");
    }
    let deep = "(".repeat(100_000);
    assert!(Predicate::parse(&deep).unwrap_err().message.contains("at most 64 deep"));
}

#[test]
fn names_are_checked_against_the_scenario() {
    let scenario = builtin::scenario("playground").unwrap();
    for good in [
        "queue of w8 > 1",
        "w1 is down",
        "n5 leads",
        "task T7 finished",
        "tally.completed > 3",
        "\"w1\" slow",
    ] {
        assert_eq!(parse(good).check_names(&scenario.condition_names()), Ok(()), "{good}");
    }
    for (text, at, expected) in [
        ("two leaders or queue of w9 > 1", 25, "there is no worker \"w9\": expected one of w1, w2"),
        ("queue of n1 > 1", 10, "there is no worker \"n1\""),
        ("term of w1 > 1", 9, "there is no control node \"w1\""),
        ("n6 leads", 1, "there is no node \"n6\""),
        ("task seven finished", 6, "there is no task \"seven\""),
        ("tally.compleet > 1", 1, "did you mean \"tally.completed\""),
    ] {
        let error = parse(text).check_names(&scenario.condition_names()).unwrap_err();
        assert!(error.at == at, "{text}: {error}");
        assert!(error.message.contains(expected), "{text}: {error}");
    }
}

/// Runs `session` until the predicate `text` becomes true, and returns the hit.
fn run_until_predicate(session: &mut Session, text: &str) -> Option<BreakpointHit> {
    match session.advance_until(Time::NEVER, u64::MAX, &mut Watch::new([parse(text)])) {
        AdvanceOutcome::Stopped(hit) => Some(hit),
        // The run ended without a hit.
        AdvanceOutcome::Arrived => None,
        AdvanceOutcome::Paused => panic!("there was no limit"),
    }
}

#[test]
fn a_run_stops_at_exactly_the_event() {
    let mut session = Session::new(builtin::scenario("playground").unwrap()).unwrap();
    let hit = run_until_predicate(&mut session, "task T7 finished").unwrap();
    let event = session.trace().get(hit.event).unwrap();
    assert!(
        matches!(event.kind, EventKind::TaskCompleted { task, .. } if task.0 == 6),
        "{event:?}"
    );
    assert_eq!(
        session.task(switchyard_base::ids::TaskId(6)).unwrap().status,
        TaskStatus::Completed
    );
    let next_event_seq = session.view().next;
    assert_eq!(
        session.trace().iter().next_back().map(|event| event.seq.0 + 1),
        Some(next_event_seq.0),
        "nothing was seen beyond"
    );
    session.step_back();
    assert_ne!(
        session.task(switchyard_base::ids::TaskId(6)).unwrap().status,
        TaskStatus::Completed
    );
    // The predicate stays true, so it does not trigger again.
    session.step();
    assert_eq!(session.view().next, next_event_seq);
    assert_eq!(run_until_predicate(&mut session, "task T7 finished"), None);

    session.seek(Time::ZERO);
    run_until_predicate(&mut session, "queue of w3 > 0").unwrap();
    assert_eq!(session.view().workers[2].queue.length, 1);
    session.step_back();
    assert_eq!(session.view().workers[2].queue.length, 0);

    session.seek(Time::ZERO);
    for nth in 1..=2 {
        let hit = run_until_predicate(&mut session, "on leader change").unwrap();
        assert!(
            EventCategory::LeaderChange.matches(session.trace().get(hit.event).unwrap()),
            "leader change {nth}"
        );
    }
    let leaders_that_served = session.view().control_tally.offices;
    assert_eq!(leaders_that_served, 1, "the second one leads and has not taken office");
}

#[test]
fn breakpoints_stop_at_a_restart_and_at_an_overwritten_entry() {
    let mut session = Session::new(builtin::scenario("figure-8").unwrap()).unwrap();
    let down_count = |session: &Session| session.world().count(NodeGroup::Control, Some(Down));
    run_until_predicate(&mut session, "on restart").unwrap();
    let down_after = down_count(&session);
    session.step_back();
    assert_eq!(down_count(&session), down_after + 1);

    let hit = run_until_predicate(&mut session, "on overwrite").unwrap();
    let EventKind::Consensus { note } = &session.trace().get(hit.event).unwrap().kind else {
        panic!("an overwrite is a decision of Raft");
    };
    assert!(matches!(**note, Why::AppendAccepted { cut_after: Some(_), .. }));

    let mut session = Session::new(builtin::scenario("first-election").unwrap()).unwrap();
    assert_eq!(run_until_predicate(&mut session, "on overwrite or on restart"), None);
}

#[test]
fn the_name_leader_means_the_leader_of_the_latest_term() {
    let mut session = Session::new(builtin::scenario("stale-leader").unwrap()).unwrap();
    let term_of = |session: &Session, name: &str| session.world().gauge(NodeGauge::Term, name);
    assert_eq!(term_of(&session, "leader"), None);
    assert!(parse("log of leader > 0").check_names(&session.names()).is_ok());
    assert!(parse("queue of leader > 0").check_names(&session.names()).is_err());

    run_until_predicate(&mut session, "two leaders").unwrap();
    let latest_term =
        session.view().control.iter().map(|node| node.replica.current_term.0).max().unwrap();
    assert_eq!(term_of(&session, "leader"), Some(latest_term as f64));
}

#[test]
fn two_leaders_predicate_detects_a_stale_leader() {
    let mut session = Session::new(builtin::scenario("stale-leader").unwrap()).unwrap();
    run_until_predicate(&mut session, "two leaders").expect("the scenario is about that");
    let leader_count = |session: &Session| {
        let nodes = session.view().control;
        nodes.iter().filter(|node| node.replica.role == switchyard_consensus::Role::Leader).count()
    };
    assert_eq!(leader_count(&session), 2);
    session.step_back();
    assert_eq!(leader_count(&session), 1);
}

#[test]
fn breakpoint_hits_the_same_event_after_rewinding() {
    let mut session = Session::new(builtin::scenario("playground").unwrap()).unwrap();
    let first = run_until_predicate(&mut session, "on crash").unwrap();
    let view = session.view();
    let hash = session.fingerprint();
    session.seek(Time(60_000_000));
    session.seek(Time::ZERO);
    assert_eq!(run_until_predicate(&mut session, "on crash"), Some(first));
    assert_eq!(session.view(), view);
    assert_eq!(session.fingerprint(), hash);
}

#[test]
fn previous_and_next_events_of_a_category_are_found() {
    let mut session = Session::new(builtin::scenario("playground").unwrap()).unwrap();
    session.seek(Time(60_000_000));
    for kind in [
        EventCategory::Completion,
        EventCategory::Commit,
        EventCategory::LeaderChange,
        EventCategory::Crash,
    ] {
        session.seek(Time(30_000_000));
        let expected: Vec<_> = session
            .trace()
            .iter()
            .filter(|event| kind.matches(event))
            .map(|event| event.seq)
            .collect();

        let last = session.previous_event(kind).unwrap();
        session.seek_to_event(last);
        assert!(session.view().next > last);
        assert!(session.now() <= Time(30_000_000));
        assert!(expected.contains(&last));

        let next = session.next_simulated_event(kind);
        assert_eq!(
            next,
            expected.iter().copied().find(|seq| *seq >= session.view().next),
            "{}",
            kind.name()
        );
        if let Some(next) = next {
            session.seek_to_event(next);
            assert!(session.view().next > next);
            session.step_back();
            assert!(session.view().next <= next);
        }
    }

    session.seek(Time::ZERO);
    assert_eq!(session.previous_event(EventCategory::Completion), None);
}

#[test]
fn expect_accepts_predicates_numbers_and_booleans() {
    let text = |expect: &str| {
        format!(
            "{}\nexpect: {expect}\n",
            "version: 1
until: 20s
control: {raft: {nodes: 3}}
nodes: [{count: 2}]
workload: [{tasks: [{name: A, work: 1s}, {work: 2s}]}]"
        )
    };
    let read = |expect: &str| Scenario::parse(&text(expect));
    let checked_expectations = |expect: &str| {
        let scenario = read(expect).unwrap_or_else(|error| panic!("{expect}: {error}"));
        assert_eq!(Scenario::parse(&scenario.to_yaml()).as_ref(), Ok(&scenario), "{expect}");
        let mut world = World::new(&scenario).unwrap();
        world.run(Time::NEVER, &mut ());
        check_expectations(&scenario, &world.view(), &world)
    };

    let all = "{one leader: true, two leaders: false, leaders: 1, tally.completed: 2, queue of w1: {max: 0},
        task A finished: true, 'queue of w2 > 3': false, finished on w1: {min: 1}, makespan: {min: 2, max: 4}}";
    for expectation in checked_expectations(all) {
        assert!(expectation.is_met(), "{expectation}");
    }
    assert!(!checked_expectations("{two leaders: true}")[0].is_met());
    assert!(!checked_expectations("{leaders: 2}")[0].is_met());

    for (expect, expected) in [
        ("{queue of w3: 1}", "expect.queue of w3: character 10: there is no worker \"w3\""),
        ("{queue of w1 >: true}", "character 14: the text ends"),
        ("{makespam: 1}", "there is no metric \"makespam\""),
        ("{control.leader_elected: 1}", "did you mean \"control.leaders_elected\""),
        ("{makespan: soon}", "makespan"),
        ("{makespan: {}}", "expected min, max or both"),
    ] {
        let error = read(expect).unwrap_err().to_string();
        assert!(error.contains(expected), "{expect}: {error}");
        assert!(error.starts_with("line "), "{expect}: {error}");
    }
}
