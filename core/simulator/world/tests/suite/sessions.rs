//! Tests of client sessions: a repeated request is recorded once and gets the same answer as the
//! first time (Raft paper section 8; dissertation section 6.3). Also tests workers that come back
//! under another leader.

use std::collections::BTreeMap;
use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_scenario::Scenario;
use switchyard_trace::trace::{EventKind, MessageKind, Site, Trace};
use switchyard_world::world::World;

fn run(text: &str) -> (World, Trace) {
    let scenario = Scenario::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let mut world = World::new(&scenario).unwrap();
    let mut trace = Trace::new(2_000_000);
    world.run(Time::NEVER, &mut trace);
    (world, trace)
}

fn scenario(raft_params: &str, script: &str) -> String {
    format!(
        "version: 1
control: {{raft: {{nodes: 3{raft_params}}}}}
nodes: [{{count: 4}}]
policies: {{detect: {{heartbeat: 100ms, timeout: 450ms}}}}
network: {{latency: {{fixed: 5ms}}}}
until: 40s
workload:
  - {{class: web, arrivals: {{deterministic: {{every: 100ms}}}}, service: {{fixed: 200ms}}, limit: 40}}
  - {{class: batch, arrivals: {{deterministic: {{every: 150ms}}}}, service: {{fixed: 200ms}}, limit: 30}}
script:
  - {{at: 1ms, timeout: n1}}
{script}"
    )
}

/// A repeated submission: the task, its session, its serial number in the session, and the log
/// index of the original entry.
type Repeat = (TaskId, u32, u32, u64);

/// Returns how often each task was recorded, and all repeated submissions.
fn submissions_and_repeats(trace: &Trace) -> (BTreeMap<TaskId, u32>, Vec<Repeat>) {
    let mut record_counts: BTreeMap<TaskId, u32> = BTreeMap::new();
    let mut repeats = Vec::new();
    for event in trace.iter() {
        match event.kind {
            EventKind::TaskSubmitted { task } => *record_counts.entry(task).or_default() += 1,
            EventKind::SubmitRepeated { task, session, serial, index } => {
                repeats.push((task, session, serial, index))
            }
            _ => {}
        }
    }
    (record_counts, repeats)
}

/// The leader's answers are lost, so the gateway, which submits the clients' tasks, keeps repeating
/// its requests.
#[test]
fn repeated_submission_gets_the_original_answer() {
    let (world, trace) =
        run(&scenario("", "  - {at: 1s, cut: {from: n1, to: gateway}}\n  - {at: 3s, heal: all}\n"));
    assert_eq!(world.tally().completed, 70);
    assert_eq!(world.violation(), None);
    let (record_counts, repeats) = submissions_and_repeats(&trace);
    assert!(record_counts.len() == 70, "{record_counts:?}");
    assert!(record_counts.values().all(|count| *count == 1), "{record_counts:?}");
    assert!(repeats.len() > 20, "{}", repeats.len());
    let mut first = BTreeMap::new();
    for (task, session, serial, index) in repeats {
        assert_eq!(
            *first.entry(task).or_insert((session, serial, index)),
            (session, serial, index)
        );
    }
    // There are two sessions, each with its own serial numbers.
    let sessions: std::collections::BTreeSet<_> =
        first.values().map(|(session, ..)| *session).collect();
    assert_eq!(sessions.into_iter().collect::<Vec<_>>(), [1, 2]);
    assert!(first.values().all(|(.., serial, index)| *serial <= 40 && *index > 1));
}

/// The leader crashes after recording a request and before answering it. The next leader answers
/// from its own copy of the ledger (the replicated record of tasks and sessions).
#[test]
fn the_next_leader_knows_what_the_last_one_answered() {
    let script = "  - {at: 1s, cut: {from: n1, to: gateway}}\n  - {at: 1300ms, crash: n1}\n  - {at: 5s, restart: n1}\n";
    let (world, trace) = run(&scenario(", snapshot_entries: 20", script));
    assert_eq!(world.tally().completed, 70);
    assert_eq!(world.violation(), None);
    let (record_counts, repeats) = submissions_and_repeats(&trace);
    assert!(record_counts.values().all(|count| *count == 1), "{record_counts:?}");
    let by_another = trace.iter().filter(|event| {
        matches!(event.kind, EventKind::SubmitRepeated { .. })
            && event.site != Site::Control(switchyard_base::ids::ReplicaId(0))
    });
    assert!(!repeats.is_empty());
    assert!(by_another.count() > 0);
}

/// A ledger with a limit of one session closes it whenever the other client opens its own. Nothing
/// is lost or done twice.
#[test]
fn clients_whose_session_was_closed_open_another() {
    let script = "  - {at: 1s, cut: {from: n1, to: gateway}}\n  - {at: 1300ms, crash: n1}\n  - {at: 5s, restart: n1}\n";
    let (world, trace) = run(&scenario(", sessions: 1, snapshot_entries: 20", script));
    assert_eq!(world.tally().completed, 70);
    assert_eq!(world.violation(), None);
    let (record_counts, _) = submissions_and_repeats(&trace);
    assert!(record_counts.values().all(|count| *count == 1), "{record_counts:?}");
    let opened =
        trace.iter().filter(|event| matches!(event.kind, EventKind::SessionOpened { .. })).count();
    let expired = |event: &&switchyard_trace::trace::Event| {
        matches!(event.kind, EventKind::MessageSent { what: MessageKind::Expired, .. })
    };
    assert!(opened > 5, "{opened}");
    assert!(trace.iter().filter(expired).count() > 5, "{opened}");
    assert!(world.view().control.iter().all(|node| node.sessions == 1), "every copy keeps as many");
}

/// A run without faults has no repeated requests and no session events.
#[test]
fn without_faults_no_session_is_opened_and_nothing_repeated() {
    let (world, trace) = run(&scenario("", ""));
    assert!(submissions_and_repeats(&trace).1.is_empty());
    assert!(!trace.iter().any(|event| matches!(event.kind, EventKind::SessionOpened { .. })));
    assert_eq!(world.view().control[0].sessions, 2);
}

/// A worker that one leader declared dead comes back under the next, still running a task that has
/// been reassigned.
#[test]
fn new_leader_recalls_stale_attempts_from_a_returning_worker() {
    let text = "version: 1
control: {raft: {nodes: 3}}
nodes: [{count: 2}]
policies: {balance: round_robin, detect: {heartbeat: 100ms, timeout: 450ms}}
network: {latency: {fixed: 5ms}}
until: 20s
workload: [{tasks: [{arrival: 500ms, work: 8s}, {arrival: 510ms, work: 1s}]}]
script:
  - {at: 1ms, timeout: n1}
  - {at: 1s, pause: w1}
  - {at: 3s, crash: n1}
  - {at: 5s, resume: w1}
";
    let (world, trace) = run(text);
    let w1 = Site::Worker(NodeId(0));
    let stopped = trace
        .iter()
        .find(|event| event.site == w1 && matches!(event.kind, EventKind::TaskPreempted { .. }));
    let stopped = stopped.expect("w1 stops the task that runs elsewhere");
    assert!(stopped.at > Time(5_000_000), "{}", stopped.at);
    assert!(stopped.at < Time(6_000_000), "{}", stopped.at);
    assert_eq!(world.tally().completed, 2);
    assert_eq!(world.violation(), None);
}
