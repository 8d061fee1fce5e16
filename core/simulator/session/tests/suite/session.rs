//! Tests that the state of a session (an interactive, rewindable simulation) at a given time does
//! not depend on how that time was reached.

use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;
use switchyard_scenario::{Input, Scenario, Slow};
use switchyard_session::session::Session;
use switchyard_support::Edited as _;
use switchyard_world::view::{Outcome, Span, TaskPhase};

const SCENARIO: &str = "
version: 1
seed: 3
until: 60s
nodes: [{count: 3}]
policies: {queue: srtf, balance: least_connections, detect: {heartbeat: 200ms, timeout: 700ms}}
network: {latency: {exponential: {mean: 15ms}}, loss: 0.02}
workload:
  - class: web
    arrivals: {poisson: {rate: 6}}
    service: {exponential: {mean: 300ms}}
script:
  - {at: 10s, crash: w2}
  - {at: 20s, restart: w2}
";

fn scenario() -> Scenario {
    Scenario::parse(SCENARIO).unwrap()
}

/// Returns `SCENARIO` with the queue policy `queue` and with tasks that do I/O.
fn with_io(queue: &str) -> Scenario {
    let text = SCENARIO.edited("queue: srtf", &format!("queue: {queue}"));
    Scenario::parse(&text.edited("class: web", "class: web\n    io: {every: 120ms, length: 80ms}"))
        .unwrap()
}

const TIME_SHARING_POLICIES: [&str; 4] = [
    "{mlfq: {quantum: [50ms, 100ms], boost: 1s}}",
    "{mlfq: {quantum: 80ms, boost: 700ms, iobump: true}}, binding: late",
    "{lottery: {quantum: 70ms}}",
    "processor_sharing",
];

/// Asserts that the session's state, including its fingerprint (the hash of its events), equals
/// that of a fresh run of the same scenario and inputs to the same time.
fn assert_same_as_fresh(session: &mut Session, context: &str) {
    let now = session.now();
    session.seek(now); // Finish all events of the current microsecond.
    let mut fresh = Session::new(session.to_scenario()).unwrap();
    fresh.seek(now);
    assert_eq!(fresh.fingerprint(), session.fingerprint(), "{context}");
    assert_eq!(fresh.view(), session.view(), "{context}");
    // `next` is the next event's sequence number, and so the number of events so far.
    assert_eq!(fresh.trace().len(), session.view().next.0 as usize, "{context}");
    let seen: Vec<_> = session.trace().iter().take(fresh.trace().len()).collect();
    assert!(fresh.trace().iter().eq(seen), "{context}");
}

#[test]
fn any_sequence_of_moves_gives_the_state_of_a_straight_run() {
    let mut branches = 0;
    for seed in 0..12 {
        let mut rng = Rng::stream(seed, "moves");
        let scenario = match seed {
            0..8 => scenario(),
            seed => with_io(TIME_SHARING_POLICIES[seed as usize - 8]),
        };
        let mut session = Session::new(scenario).unwrap();

        for round in 0..40 {
            let context = format!("seed {seed}, move {round}");
            match rng.below(8) {
                0 | 1 => session.seek(Time(rng.below(60_000_000))),
                2 => {
                    session.advance(session.now() + Duration::from_secs(5), rng.below(300));
                }
                3 => {
                    for _ in 0..rng.below(30) {
                        session.step();
                    }
                }
                4 => {
                    for _ in 0..rng.below(5) {
                        session.step_back();
                    }
                }
                5 => {
                    let node = format!("w{}", rng.below(3) + 1);
                    let inputs = [
                        Input::Crash(node.clone()),
                        Input::Restart(node.clone()),
                        Input::Pause(node.clone()),
                        Input::Resume(node),
                    ];
                    let _ = session.apply_input(inputs[rng.below(4) as usize].clone());
                }
                6 => {
                    let branches = session.branches();
                    session.switch_branch(branches[rng.below(branches.len() as u64) as usize].id);
                }
                _ => assert_same_as_fresh(&mut session, &context),
            }
        }

        assert_same_as_fresh(&mut session, &format!("seed {seed}, at the end"));
        branches += session.branches().len() - 1;
    }
    assert!(branches > 10, "acting in the past opened {branches} branches");
}

#[test]
fn a_step_back_undoes_a_step() {
    let mut session = Session::new(scenario()).unwrap();
    session.seek(Time(12_000_000));
    for _ in 0..200 {
        let next = session.step().unwrap();
        let back = session.step_back().unwrap();
        assert!(back <= next);
        session.step();
    }
    let before = session.view();
    session.step_back();
    session.step();
    assert_eq!(session.view(), before);
    session.seek(Time::ZERO);
    while session.step_back().is_some() {}
    assert_eq!(session.view().next.0, 0);
}

#[test]
fn acting_in_the_past_keeps_the_old_future() {
    let mut session = Session::new(scenario()).unwrap();
    session.seek(Time(30_000_000));
    let old = session.branch();
    let end = session.fingerprint();
    session.seek(Time(5_000_000));
    session.apply_input(Input::Crash("w1".to_owned())).unwrap();
    assert_ne!(session.branch(), old);
    session.seek(Time(30_000_000));
    assert_ne!(session.fingerprint(), end);
    session.switch_branch(old);
    session.seek(Time(30_000_000));
    assert_eq!(session.fingerprint(), end);
}

#[test]
fn invalid_input_is_rejected_and_changes_nothing() {
    let mut session = Session::new(scenario()).unwrap();
    session.seek(Time(5_000_000));
    let before = session.view();
    for input in [
        Input::Restart("w1".to_owned()),
        Input::Crash("w9".to_owned()),
        Input::Slow(Slow::worker("w1".to_owned(), f64::NAN)),
    ] {
        assert!(session.apply_input(input.clone()).is_err(), "{input:?}");
        assert_eq!(session.view(), before);
    }
}

#[test]
fn gantt_bars_are_those_of_a_straight_run_on_every_branch() {
    for scenario in std::iter::once(scenario()).chain(TIME_SHARING_POLICIES.map(with_io)) {
        let mut session = Session::new(scenario).unwrap();
        session.seek(Time(40_000_000));
        session.seek(Time(13_000_000));
        session.apply_input(Input::Pause("w3".to_owned())).unwrap();
        session.seek(Time(25_000_000));
        let mut fresh = Session::new(session.to_scenario()).unwrap();
        fresh.seek(Time(25_000_000));
        assert_eq!(fresh.spans(), session.spans());
    }
}

#[test]
fn io_has_gantt_bars_and_rows_of_its_own() {
    let scenario = "
version: 1
until: 20s
nodes: [{}]
workload:
  - tasks:
      - {name: A, work: 3s, io: {every: 1s, length: 4s}}
      - {name: B, work: 3s, io: {every: 1s, length: 4s}}
      - {name: C, work: 1s}
script: [{at: 7500ms, crash: w1}]
";
    let mut session = Session::new(Scenario::parse(scenario).unwrap()).unwrap();
    session.seek(Time(20_000_000));

    // A span is a Gantt bar. Its `stretch` is the phase (running or I/O), and its `lane` is its
    // row. Times are in tenths of a second.
    let bar = |span: &Span| {
        (
            span.task.0,
            span.stretch,
            span.start.0 / 100_000,
            span.end.unwrap().0 / 100_000,
            span.lane,
            span.outcome,
        )
    };
    let bars: Vec<_> = session.spans().iter().map(bar).collect();

    let run = TaskPhase::Run;
    let io = TaskPhase::Io;
    assert_eq!(
        bars,
        [
            (0, run, 0, 10, 0, Outcome::Blocked),
            (0, io, 10, 50, 0, Outcome::Finished),
            (1, run, 10, 20, 0, Outcome::Blocked),
            (1, io, 20, 60, 1, Outcome::Finished),
            (2, run, 20, 30, 0, Outcome::Finished),
            (0, run, 50, 60, 0, Outcome::Blocked),
            (0, io, 60, 75, 0, Outcome::Lost),
            (1, run, 60, 70, 0, Outcome::Blocked),
            (1, io, 70, 75, 1, Outcome::Lost),
        ]
    );
}
