//! Tests of what a user can read and do in the picture of a cluster.

use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ReplicaId, TaskId};
use switchyard_consensus::{Datum, Index, MessagePurpose, Role, Term};
use switchyard_scenario::{Input, Scenario, Step, from_text};
use switchyard_session::builtin;
use switchyard_session::link::RunLink;
use switchyard_session::session::Session;
use switchyard_trace::trace::{DropReason, EventKind, Site};
use switchyard_world::view::{BacklogState, Delivery, EntryView, Health, MessageView};

const PROTOCOLS: [&str; 6] = ["raft", "paxos", "multi_paxos", "zab", "vr", "primary_backup"];

fn open(key: &str, millis: u64) -> Session {
    let mut session = Session::new(builtin::scenario(key).unwrap()).unwrap();
    wait(&mut session, millis);
    session
}

fn cluster(protocol: &str) -> Session {
    let text = format!(
        "{{version: 1, until: 20s, control: {protocol}, nodes: [{{count: 2}}], workload: \
         [{{arrivals: {{poisson: {{rate: 20}}}}, service: {{fixed: 10ms}}}}]}}"
    );
    Session::new(Scenario::parse(&text).unwrap()).unwrap()
}

fn wait(session: &mut Session, millis: u64) {
    session.seek(session.now() + Duration::from_millis(millis));
}

fn act(session: &mut Session, input: &str) {
    let step: Step = from_text(&format!("{{at: 0s, {input}}}")).unwrap();
    session.apply_input(step.input).unwrap();
}

fn send_task(session: &mut Session) {
    session.apply_input(session.task_input().unwrap()).unwrap();
}

fn next_message(session: &mut Session, purpose: MessagePurpose) -> MessageView {
    loop {
        let found = session.world().messages().find(|sent| sent.what.purpose() == Some(purpose));
        if let Some(message) = found {
            return message;
        }
        session.step().unwrap();
    }
}

/// Times out the node at `index` until it wins an election, and stops at that instant.
fn elect(session: &mut Session, index: usize) {
    for _ in 0..2 {
        act(session, &format!("timeout: n{}", index + 1));
        for _ in 0..15 {
            wait(session, 10);
            if session.view().control[index].replica.role == Role::Leader {
                return;
            }
        }
    }
    panic!("n{} lost two elections", index + 1);
}

fn entry(session: &Session, node: u8, index: Index) -> Option<EntryView> {
    session.world().replica_log(ReplicaId(node)).unwrap().entry(index)
}

/// Asserts that both the link and the saved file give the same run as `session`.
fn assert_replays(session: &Session) {
    let link = RunLink::from_session(session).encode();
    let (linked, _) = RunLink::decode(&link).unwrap().open().unwrap();
    assert_eq!(linked.fingerprint(), session.fingerprint(), "the link");
    let file = Scenario::parse(&session.to_scenario().to_yaml()).unwrap();
    let mut saved = Session::new(file).unwrap();
    saved.seek(session.now());
    assert_eq!(saved.fingerprint(), session.fingerprint(), "the file");
}

#[test]
fn sandbox_reproduces_figure_8() {
    let session = &mut open("raft-sandbox", 4_000);
    let index = session.view().control[0].replica.last_index.next();
    let terms = |session: &Session| {
        [0, 1, 2, 3, 4].map(|node| entry(session, node, index).map_or(0, |entry| entry.term.0))
    };
    act(session, "partition: [[n1, n2], [n3, n4, n5]]");
    send_task(session);
    wait(session, 300);
    assert_eq!(terms(session), [1, 1, 0, 0, 0], "part a");

    act(session, "crash: n1");
    elect(session, 4);
    act(session, "partition: [[n5], [others]]");
    act(session, "crash: n5");
    assert_eq!(terms(session), [1, 1, 0, 0, 2], "part b");

    act(session, "restart: n1");
    act(session, "cancel: cut/n1<->n3");
    elect(session, 0);
    act(session, "partition: [[n1], [n2]]");
    wait(session, 400);
    assert_eq!(terms(session), [1, 1, 1, 0, 2], "part c");
    assert!(session.view().control[0].replica.commit_index < index);

    act(session, "crash: n1");
    wait(session, 100);
    act(session, "heal: all");
    act(session, "restart: n5");
    elect(session, 4);
    act(session, "restart: n1");
    wait(session, 2_000);
    assert_eq!(terms(session), [2; 5], "part d");
    assert_eq!(session.view().violation, None);
    assert_replays(session);
}

#[test]
fn sandbox_keeps_a_stale_leader_in_a_minority() {
    let session = &mut open("raft-sandbox", 4_000);
    act(session, "partition: [[n1, n2], [n3, n4, n5]]");
    wait(session, 10_000);
    assert!(session.view().control[0].stale);
    act(session, "heal: all");
    wait(session, 2_000);
    assert_eq!(session.view().control[0].replica.role, Role::Follower);
}

#[test]
fn backlog_follows_a_task_until_it_is_acknowledged() {
    use BacklogState::{Committed, NotCommitted, OnItsWay};
    let session = &mut open("raft-sandbox", 4_000);
    let id = TaskId(session.world().tally().arrived as u32);
    send_task(session);
    let mut states = Vec::new();
    for _ in 0..90 {
        let backlog = session.world().gateway_backlog(1);
        states.push(backlog.tasks.iter().find(|task| task.id == id).map(|task| task.state));
        wait(session, 10);
    }
    states.dedup();
    assert_eq!(states, [None, Some(OnItsWay), Some(NotCommitted), Some(Committed), None]);
}

#[test]
fn backlog_counts_unlisted_tasks_during_an_outage() {
    let session = &mut open("raft-sandbox", 4_000);
    act(session, "crash: n1");
    for _ in 0..3 {
        send_task(session);
    }
    wait(session, 500);
    let backlog = session.world().gateway_backlog(2);
    assert_eq!(backlog.count, 3);
    let states: Vec<_> = backlog.tasks.iter().map(|task| task.state).collect();
    assert_eq!(states, [BacklogState::WaitingForLeader; 2]);
}

#[test]
fn task_input_is_a_write_without_workers() {
    let session = &mut open("first-election", 1_000);
    send_task(session);
    wait(session, 200);
    assert_eq!(entry(session, 0, Index(2)).unwrap().letter, Some('a'));
    assert_eq!(session.task_input(), Some(Input::Write('b')));
}

#[test]
fn vote_request_is_explained_before_it_arrives() {
    let session = &mut open("raft-sandbox", 0);
    let id = next_message(session, MessagePurpose::Ask).id;
    assert_eq!(session.world().message_fields(id)[1], ("candidateId", Datum::from(ReplicaId(0))));
    let prediction = session.world().predict_delivery(id).unwrap();
    assert_eq!(prediction.reply.unwrap().granted, Some(true));
    assert_eq!(prediction.before.unwrap().current_term, Term(0));
    assert_eq!(prediction.after.unwrap().voted_for, Some(ReplicaId(0)));
}

#[test]
fn prediction_reflects_faults() {
    let session = &mut open("raft-sandbox", 0);
    let MessageView { id, to, .. } = next_message(session, MessagePurpose::Ask);
    assert_eq!(to, Site::Control(ReplicaId(1)));
    for (input, expected) in [
        ("crash: n2", Delivery::Dropped(DropReason::ReceiverDown)),
        ("isolate: n2", Delivery::Dropped(DropReason::Cut)),
        ("pause: n2", Delivery::Queued),
        ("slow: {node: n2, delay: 50ms}", Delivery::Handled),
        (&format!("drop: {}", id.0), Delivery::Dropped(DropReason::Taken)),
        (&format!("hold: {}", id.0), Delivery::Held),
        (&format!("stall: {{node: message/{}, for: 1h}}", id.0), Delivery::Unknown),
    ] {
        act(session, input);
        let prediction = session.world().predict_delivery(id).unwrap();
        assert_eq!(prediction.delivery, expected, "{input}");
        assert_eq!(prediction.reply.is_some(), expected == Delivery::Handled, "{input}");
        session.undo();
    }
}

#[test]
fn predicted_events_happen_in_every_protocol() {
    for protocol in PROTOCOLS {
        let session = &mut cluster(protocol);
        let mut predicted = Vec::new();
        let mut carries_tasks = false;
        for _ in 0..200 {
            wait(session, 7);
            let world = session.world();
            for MessageView { id, .. } in
                world.messages().filter(|sent| sent.what.purpose().is_some())
            {
                predicted.extend(world.predict_delivery(id).unwrap().events);
                carries_tasks |= world.message_entries(id).iter().any(|entry| entry.task.is_some());
            }
        }
        wait(session, 500);
        assert!(carries_tasks, "{protocol}");
        assert!(!predicted.is_empty(), "{protocol}");
        for event in &predicted {
            assert_eq!(session.trace().get(event.seq), Some(event), "{protocol}");
        }
        assert_eq!(entry(session, 0, Index(0)), None, "{protocol}");
        assert_eq!(entry(session, 0, Index(1 << 30)), None, "{protocol}");
    }
}

#[test]
fn delayed_messages_arrive_a_second_later() {
    for (protocol, is_consensus) in
        PROTOCOLS.into_iter().flat_map(|key| [(key, true), (key, false)])
    {
        let session = &mut cluster(protocol);
        wait(session, 1_000);
        next_message(session, MessagePurpose::Replicate);
        send_task(session);
        let messages = session.world().messages();
        let of_kind = messages.filter(|sent| sent.what.purpose().is_some() == is_consensus);
        let MessageView { id, due, .. } = of_kind.max_by_key(|sent| sent.id).unwrap();
        let delay = Input::DelayMessage { message: id.0, by: Duration::SECOND };
        session.apply_input(delay.clone()).unwrap();
        wait(session, 1_500);
        let arrivals = session.trace().iter().filter(|event| {
            matches!(event.kind, EventKind::MessageDelivered { message, .. } if message == id)
        });
        let times: Vec<_> = arrivals.map(|event| event.at).collect();
        assert_eq!(times, [due + Duration::SECOND], "{protocol}");
        assert!(session.check_input(&delay).is_err(), "{protocol}");
        assert_eq!(session.view().violation, None, "{protocol}");
        assert_replays(session);
    }
}

#[test]
fn mending_a_link_leaves_the_other_cuts() {
    let session = &mut open("raft-sandbox", 4_000);
    act(session, "partition: [[n1], [n2]]");
    let cuts = session.view().cuts;
    act(session, "partition: [[n1], [gateway]]");
    let mend = Input::MendLink("gateway".into(), "n1".into());
    session.apply_input(mend.clone()).unwrap();
    assert_eq!(session.view().cuts, cuts);
    assert!(session.trace().iter().all(|event| event.kind != EventKind::NetworkHealed));
    assert!(session.check_input(&mend).is_err());
    session.undo();
    assert_eq!(session.view().cuts.len(), 4);
}

#[test]
fn cancelling_faults_spares_later_actions_of_the_user() {
    let session = &mut open("playground", 5_000);
    let times: Vec<_> = session.world().pending_faults().iter().map(|step| step.at).collect();
    assert_eq!(times, [8, 20, 60].map(|seconds| Time(seconds * 1_000_000)));
    session.apply_input(Input::CancelFaults).unwrap();
    assert!(session.world().pending_faults().is_empty());
    wait(session, 17_000);
    assert_eq!(session.view().control[0].health, Health::Up, "the crash at 20 s is cancelled");
    act(session, "crash: n1");
    wait(session, 9_000);
    assert_eq!(session.view().control[0].health, Health::Crashed, "so is the restart at 30 s");
    assert_replays(session);
    session.seek(Time(4_000_000));
    assert_eq!(session.world().pending_faults().len(), 3);
}
