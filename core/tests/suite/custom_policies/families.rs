//! Tests a custom policy of each family (queue disciplines, balancers and so on) in a simulation, a
//! seekable session, a race (a comparison of policies, each in a lane), files and exports. The
//! custom policy is `Probe`, whose decisions reveal its parameter `target`.

use super::probe::{COUNTDOWN_START, Probe};
use super::{Build, custom, run, scenario};
use switchyard::clock::{Duration, MICROS_PER_SECOND, Time};
use switchyard::detect::{DetectionMethod, Detector};
use switchyard::link::RunLink;
use switchyard::policy::{Extensible, Policy, Stack};
use switchyard::race::Race;
use switchyard::scenario::{Input, Scenario};
use switchyard::session::Session;
use switchyard::trace::{EventKind, Sink, Trace};
use switchyard_api::export::database::{Recorder, RunInputs, RunStatus};
use switchyard_api::export::{self, Report, gantt, ndjson, shiviz, summary, tasks};

const DETECTED_CRASH: &[(&str, &str)] =
    &[("policies.detect", "fixed_timeout"), ("script", "[{at: 20.5s, crash: w}]")];

#[test]
fn queue_discipline_chooses_the_first_task() {
    check_family::<switchyard::queue::Queue>(&Case {
        base: scenario(&[]),
        build: |values| Probe::boxed(values),
        input: Input::SetQueue,
        decision: first_task,
    });
}

#[test]
fn balancer_chooses_the_node() {
    check_family::<switchyard::balance::Balance>(&Case {
        base: scenario(&[("nodes", "[{count: 4}]")]),
        build: |values| Probe::boxed(values),
        input: Input::SetBalance,
        decision: first_node,
    });
}

#[test]
fn placer_chooses_the_node() {
    check_family::<switchyard::place::Place>(&Case {
        base: scenario(&[
            ("nodes", "[{count: 4}]"),
            ("policies", "{binding: late, place: first_fit}"),
        ]),
        build: |values| Probe::boxed(values),
        input: Input::SetPlace,
        decision: first_node,
    });
}

#[test]
fn predictor_decides_which_task_is_shortest() {
    check_family::<switchyard::predict::Predict>(&Case {
        base: scenario(&[("policies.queue", "sjf")]),
        build: |values| Probe::boxed(values),
        input: Input::SetPredict,
        decision: first_task,
    });
}

#[test]
fn guard_limits_the_attempts() {
    check_family::<switchyard::guard::Guard>(&Case {
        base: scenario(&[("policies.guard", "bulkhead")]),
        build: |values| Probe::boxed(values),
        // Guards limit a client's calls. A `Stack` is a list of policies that apply together.
        input: |policy| Input::SetGuard(Stack(vec![policy])),
        decision: started_count,
    });
}

#[test]
fn admission_rule_limits_the_attempts() {
    check_family::<switchyard::admit::Admit>(&Case {
        base: scenario(&[("policies.admit", "queue_length")]),
        build: |values| Probe::boxed(values),
        input: |policy| Input::SetAdmit(Stack(vec![policy])),
        decision: started_count,
    });
}

#[test]
fn monitor_decides_when_a_node_is_down() {
    check_family::<switchyard::detect::Detection>(&Case {
        base: scenario(DETECTED_CRASH),
        build: |values| detector(DetectionMethod::Heartbeats(Probe::boxed(values))),
        input: Input::SetDetect,
        decision: seconds_until_down,
    });
}

#[test]
fn membership_protocol_decides_when_a_node_is_down() {
    check_family::<switchyard::detect::Detection>(&Case {
        base: scenario(DETECTED_CRASH),
        build: |values| detector(DetectionMethod::Peers(Probe::boxed(values))),
        input: Input::SetDetect,
        decision: seconds_until_down,
    });
}

#[test]
fn healer_decides_when_a_node_restarts() {
    check_family::<switchyard::heal::Heal>(&Case {
        base: scenario(&[("policies.heal", "restart")]),
        build: |values| Probe::boxed(values),
        input: |policy| Input::SetHeal(Stack(vec![policy])),
        decision: |trace| {
            seconds_until(trace, |kind| matches!(kind, EventKind::NodeRestarted { .. }))
        },
    });
}

struct Case<F: Extensible> {
    /// A scenario with a built-in policy of the family.
    base: Scenario,
    build: Build<F::Object>,
    /// Creates the input that switches a run to the policy.
    input: fn(Policy<F>) -> Input,
    /// Reads the policy's decision from a trace. The probe's decision equals its parameter.
    decision: fn(&Trace) -> Option<u64>,
}

impl<F: Extensible> Case<F> {
    fn scenario_with(&self, key: &'static str, target: i64) -> Scenario {
        let mut scenario = self.base.clone();
        scenario.policies.apply_input(&(self.input)(custom(key, self.build, target)));
        scenario
    }
}

fn check_family<F: Extensible>(case: &Case<F>) {
    let mine = case.scenario_with("mine", 2);
    let yours = case.scenario_with("yours", 3);
    assert_eq!((case.decision)(&run(&mine).trace), Some(2));
    assert_eq!((case.decision)(&run(&yours).trace), Some(3));

    // The policy's name does not affect the fingerprint, a hash of the run's events.
    let later_copy = case.scenario_with("copy", 2);
    assert_eq!(run(&later_copy).fingerprint, run(&mine).fingerprint);

    let path = format!("policies.{}.mine.target", F::NAME);
    let overridden = mine.clone().into_overridden(&[(&path, "3")]).unwrap();
    assert_eq!((case.decision)(&run(&overridden).trace), Some(3));

    check_switch(case, &case.base);
    check_switch(case, &yours);
    check_race([("built-in", &case.base), ("mine", &mine), ("yours", &yours)]);
    assert_refused::<F>(mine.try_to_yaml().unwrap_err());
    assert_refused::<F>(RunLink::from_scenario(mine.clone()).try_encode().unwrap_err());
    check_exports(&mine);
}

/// Runs `scenario` to its end, rewinds it, and switches to a custom policy.
fn check_switch<F: Extensible>(case: &Case<F>, scenario: &Scenario) {
    let mut session = Session::new(scenario.clone()).unwrap();
    session.seek(Time::NEVER);
    assert_ne!((case.decision)(session.trace()), Some(2));

    session.seek(Time(5 * MICROS_PER_SECOND));
    session.apply_input((case.input)(custom("mine", case.build, 2))).unwrap();
    session.seek(Time::NEVER);
    assert_eq!((case.decision)(session.trace()), Some(2));

    let fingerprint = session.fingerprint();
    for second in [11, 1] {
        session.seek(Time(second * MICROS_PER_SECOND));
        // Seeking forward could jump to a checkpoint instead of running the restored policy.
        while session.step().is_some() {}
        assert_eq!(session.fingerprint(), fingerprint, "after a rewind to {second} s");
    }
}

fn check_race(scenarios: [(&str, &Scenario); 3]) {
    let (_, base) = scenarios[0];
    let lanes = scenarios.map(|(name, scenario)| (name, scenario.policies.clone()));
    let mut race = Race::from_policies(base, &lanes, 2).unwrap();
    while !race.advance(1_000).unwrap() {}
    let table = race.table();
    let text = export::race::text(base, &table);
    for (index, (name, scenario)) in scenarios.into_iter().enumerate() {
        assert_eq!(table.lanes[index].setting.name, name);
        assert_eq!(table.lanes[index].fingerprint, run(scenario).fingerprint.value(), "{name}");
        assert!(text.contains(name), "{text}");
    }
    assert!(export::race::json(base, &table).to_string().contains("custom/yours"));
}

#[track_caller]
fn assert_refused<F: Extensible>(error: impl ToString) {
    let message = error.to_string();
    let expected = format!("the {} policy \"mine\" is custom Rust code", F::NAME);
    assert!(message.contains(&expected), "{message}");
}

/// Writes each output format of a run, none of which may panic or fail.
fn check_exports(scenario: &Scenario) {
    let super::Run { world, trace, fingerprint } = run(scenario);
    let view = world.view();
    let report = Report::new(scenario, &view, &world, fingerprint);
    assert!(
        summary::text(scenario, &view, &report, &Default::default(), &[])
            .contains(&report.fingerprint)
    );

    let mut out = Vec::new();
    serde_json::to_writer(&mut out, &view).unwrap();
    serde_json::to_writer(&mut out, &report).unwrap();
    replay(&trace, ndjson::NdjsonWriter::new(&mut out)).check().unwrap();
    replay(&trace, gantt::Bars::default()).write(&world, &mut out).unwrap();
    replay(&trace, tasks::Table::default()).write(&world, &mut out).unwrap();
    replay(&trace, shiviz::VectorClockLog::default()).write(&world, &mut out).unwrap();

    // The rows for the database export.
    let origin = RunInputs { source: "test", overrides: &[], scenario, all_events: true };
    origin.batch(&RunStatus::start());
    replay(&trace, Recorder::new(&origin)).add_pending_rows(&world);
}

fn replay<S: Sink>(trace: &Trace, mut sink: S) -> S {
    for event in trace.iter() {
        sink.emit(event.clone(), &trace.candidates(event.seq).copied().collect::<Vec<_>>());
    }
    sink
}

fn detector(method: DetectionMethod) -> Box<Detector> {
    Box::new(Detector { period: Duration::SECOND, method })
}

/// Returns the numbers of the task and of the node for each start of a task.
fn starts(trace: &Trace) -> impl Iterator<Item = (u64, u64)> {
    trace.iter().filter_map(|event| match event.kind {
        EventKind::TaskStarted { task, node, .. } => Some((task.0.into(), node.0.into())),
        _ => None,
    })
}

fn first_task(trace: &Trace) -> Option<u64> {
    starts(trace).next().map(|(task, _)| task)
}

fn first_node(trace: &Trace) -> Option<u64> {
    starts(trace).next().map(|(_, node)| node)
}

fn started_count(trace: &Trace) -> Option<u64> {
    Some(starts(trace).count() as u64)
}

fn seconds_until_down(trace: &Trace) -> Option<u64> {
    seconds_until(trace, |kind| matches!(kind, EventKind::NodeDown { .. }))
}

/// Returns the seconds to the first matching event from `COUNTDOWN_START`, when the probe begins to
/// wait.
fn seconds_until(trace: &Trace, is_match: fn(&EventKind) -> bool) -> Option<u64> {
    let event = trace.iter().find(|event| is_match(&event.kind))?;
    Some(event.at.0.checked_sub(COUNTDOWN_START.0)? / MICROS_PER_SECOND)
}
