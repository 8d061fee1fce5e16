//! Tests of network faults and slow receivers. Faults work on every link between two sites
//! (clients, their gateway, control nodes and workers), and all message buffers are bounded.

use crate::world::parse_scenario;
use std::collections::BTreeMap;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ReplicaId, Seq};
use switchyard_scenario::{Impair, Input, Scenario, Slow};
use switchyard_session::session::Session;
use switchyard_support::Edited as _;
use switchyard_trace::trace::{DropReason, Event, EventKind, MessageKind, Site, Trace};
use switchyard_world::view::Health;
use switchyard_world::world::World;

fn run(text: &str) -> (World, Trace) {
    let mut world = World::new(&parse_scenario(text)).unwrap();
    let mut trace = Trace::new(2_000_000);
    world.run(Time::NEVER, &mut trace);
    (world, trace)
}

fn drop_events(trace: &Trace, expected: DropReason) -> Vec<&Event> {
    let dropped = |event: &&Event| matches!(event.kind, EventKind::MessageDropped { reason, .. } if reason == expected);
    trace.iter().filter(dropped).collect()
}

/// Returns the maximum number of messages in flight at once from `from` to `to`.
fn max_in_flight(trace: &Trace, from: Site, to: Site) -> usize {
    let mut in_flight: BTreeMap<Seq, ()> = BTreeMap::new();
    let mut max = 0;
    for event in trace.iter() {
        match event.kind {
            EventKind::MessageSent { to: receiver, .. } if (event.site, receiver) == (from, to) => {
                in_flight.insert(event.seq, ());
            }
            EventKind::MessageDelivered { message, .. }
            | EventKind::MessageDropped { message, .. } => {
                in_flight.remove(&message);
            }
            _ => {}
        }
        // Subtract the message that overflows a full link, which is traced as sent and then
        // dropped.
        max = max.max(in_flight.len().saturating_sub(1));
    }
    max
}

const THREE_REPLICAS: &str = "
version: 1
control: {raft: {nodes: 3}}
nodes: []
network: {latency: {fixed: 2ms}}
until: 10s
script:
  - {at: 1ms, timeout: n1}
";

#[test]
fn slow_control_node_delays_each_message() {
    let (world, trace) =
        run(&format!("{THREE_REPLICAS}  - {{at: 1s, slow: {{node: n2, delay: 20ms}}}}\n"));
    let n1 = Site::Control(ReplicaId(0));
    let n2 = Site::Control(ReplicaId(1));
    let mut answers = 0;
    for event in trace.iter().filter(|event| event.at > Time(1_000_000) && event.site == n2) {
        if let EventKind::MessageSent { what: MessageKind::AppendReply, .. } = event.kind {
            // Heartbeats are 50 ms apart, so the node is never busy when one arrives.
            let delivery = trace.get(event.cause.unwrap()).unwrap();
            assert_eq!(event.at.since(delivery.at), Duration::from_millis(20));
            answers += 1;
        }
    }
    assert!(answers > 100, "{answers}");
    let view = world.view();
    assert_eq!(
        [0, 1, 2].map(|node: usize| view.control[node].health),
        [Health::Up, Health::Slow, Health::Up]
    );
    assert!(trace.iter().any(|event| event.site == n1), "the leader goes on");
    assert_eq!(view.control_tally.term, 1, "whoever keeps up does not campaign");
}

#[test]
fn a_leader_that_is_too_slow_is_replaced_and_comes_back_as_a_follower() {
    let slow =
        "  - {at: 2s, slow: {node: n1, delay: 400ms}}\n  - {at: 6s, slow: {node: n1, delay: 0s}}\n";
    let (world, _) = run(&format!("{THREE_REPLICAS}{slow}"));
    let view = world.view();
    let leaders_elected = view.control_tally.offices;
    assert!(leaders_elected > 1, "{:?}", view.control_tally);
    assert_eq!(view.control[0].health, Health::Up);
    // `unread` counts the messages and timers that wait in the node's inbox.
    assert_eq!(view.control[0].unread, 0);
    assert_eq!(world.violation(), None);
}

#[test]
fn full_inbox_drops_messages() {
    let text = THREE_REPLICAS.edited("nodes: 3}", "nodes: 3, heartbeat: 1ms}");
    let (world, trace) = run(&format!("{text}  - {{at: 1s, pause: n2}}\n"));
    assert_eq!(world.view().control[1].unread, 1_024);
    let full = drop_events(&trace, DropReason::Full);
    assert!(full.len() > 5_000, "{}", full.len());
    assert!(full.iter().all(|event| event.site == Site::Control(ReplicaId(1))), "{}", full.len());
    let (world, _) = run(&format!("{text}  - {{at: 1s, pause: n2}}\n  - {{at: 9s, resume: n2}}\n"));
    assert_eq!(world.view().control[1].unread, 0);
    assert_eq!(world.view().control_tally.term, 1);
}

#[test]
fn a_node_whose_disk_is_too_far_behind_reads_no_more_until_it_has_caught_up() {
    let text = THREE_REPLICAS.edited("nodes: 3}", "nodes: 3, heartbeat: 1ms}");
    let full = "  - {at: 2s, fill_disk: n3}\n  - {at: 2001ms, transfer: n2}\n";
    let (world, _) = run(&format!("{text}{full}"));
    let view = world.view();
    assert!(view.control[2].disk_full, "{}", view.control[2].unread);
    assert!(view.control[2].unread == 1_024, "{}", view.control[2].unread);
    let (world, _) = run(&format!("{text}{full}  - {{at: 8s, free_disk: n3}}\n"));
    let view = world.view();
    assert_eq!(view.control[2].unread, 0);
    let unsynced_writes = view.control[2].unsynced;
    assert_eq!(unsynced_writes, 0);
    let commits: Vec<_> = view.control.iter().map(|node| node.replica.commit_index).collect();
    assert!(commits.iter().all(|commit| *commit == commits[0]), "{commits:?}");
}

#[test]
fn link_holds_a_bounded_number_of_messages() {
    let text = THREE_REPLICAS.edited("nodes: 3}", "nodes: 3, heartbeat: 1ms}");
    let (_, trace) =
        run(&format!("{text}  - {{at: 1s, impair: {{from: n1, to: all, delay: 1h}}}}\n"));
    let n1 = Site::Control(ReplicaId(0));
    let n2 = Site::Control(ReplicaId(1));
    assert_eq!(max_in_flight(&trace, n1, n2), 1_024);
    assert!(drop_events(&trace, DropReason::Full).iter().all(|event| event.site == n1));
    // The limit also applies to a worker's heartbeats.
    let (_, trace) = run("version: 1
nodes: [{count: 1}]
until: 5s
policies: {detect: {heartbeat: 1ms, timeout: 2h}}
network: {latency: {fixed: 1h}}
workload: [{tasks: [{arrival: 0s, work: 1s}]}]
");
    let w1 = Site::Worker(switchyard_base::ids::NodeId(0));
    let control = Site::Control(ReplicaId(0));
    assert_eq!(max_in_flight(&trace, w1, control), 1_024);
}

const TWO_WORKERS: &str = "
version: 1
nodes: [{count: 2}]
policies: {balance: round_robin, detect: {heartbeat: 100ms, timeout: 450ms}}
workload: [{arrivals: {deterministic: {every: 200ms}}, service: {fixed: 300ms}, limit: 20}]
";

/// A cut link delivers nothing, even in a network without latency.
#[test]
fn isolated_worker_is_declared_dead_and_rejoins() {
    let (world, trace) =
        run(&format!("{TWO_WORKERS}script: [{{at: 1s, isolate: w1}}, {{at: 3s, heal: all}}]\n"));
    assert_eq!(world.tally().completed, 20);
    let down = trace.iter().find(|event| matches!(event.kind, EventKind::NodeDown { .. })).unwrap();
    let up = trace.iter().find(|event| matches!(event.kind, EventKind::NodeUp { .. })).unwrap();
    assert!(down.at > Time(1_300_000), "{}", down.at);
    assert!(down.at < Time(1_600_000), "{}", down.at);
    assert!(up.at >= Time(3_000_000), "{}", up.at);
    assert!(!drop_events(&trace, DropReason::Cut).is_empty());
    assert!(world.tally().requeued > 0);
}

#[test]
fn run_ends_even_if_a_link_stays_cut() {
    for cut in
        ["isolate: w1", "impair: {from: w1, to: control, loss: 1}", "cut: {from: control, to: w1}"]
    {
        for detect in [", detect: {heartbeat: 100ms, timeout: 450ms}", ""] {
            let text = TWO_WORKERS.edited(", detect: {heartbeat: 100ms, timeout: 450ms}", detect);
            let mut world =
                World::new(&parse_scenario(&format!("{text}script: [{{at: 1s, {cut}}}]\n")))
                    .unwrap();
            assert!(
                world.run_with_step_limit(Time::NEVER, 200_000, &mut ()),
                "{cut}{detect} goes on for ever"
            );
        }
    }
}

/// A connection retransmits lost messages, and later messages overtake a held one.
#[test]
fn messages_of_every_kind_are_held_dropped_and_delivered() {
    let text = format!("{TWO_WORKERS}network: {{latency: {{fixed: 20ms}}}}\n");
    let mut session = Session::new(parse_scenario(&text)).unwrap();
    session.seek(Time(210_000));
    let find_in_flight = |session: &Session, kind: MessageKind| {
        session
            .view()
            .messages
            .into_iter()
            .find(|message| message.what == kind)
            .map(|message| message.id)
    };

    let submit = find_in_flight(&session, MessageKind::Submit).unwrap();
    session.apply_input(Input::Drop(submit.0)).unwrap();
    session.seek(Time(230_000));
    // An order is the control plane's command to a worker to run a task.
    let order = find_in_flight(&session, MessageKind::Order);
    assert_eq!(order, None, "the second task's submission was lost");

    session.seek(Time(425_000));
    let retransmission = find_in_flight(&session, MessageKind::Submit).unwrap();
    assert!(retransmission > submit);
    assert!(session.apply_input(Input::Drop(submit.0)).is_err(), "that try is over");

    session.apply_input(Input::Hold(retransmission.0)).unwrap();
    session.seek(Time(2_050_000));
    let held =
        session.view().messages.into_iter().find(|message| message.id == retransmission).unwrap();
    assert_eq!(held.due, Time::NEVER);
    assert_eq!(session.view().tally.submitting, 1);

    session.apply_input(Input::Deliver(retransmission.0)).unwrap();
    session.seek(Time(2_050_001));
    assert_eq!(session.view().tally.submitting, 0);
    session.seek(Time(20_000_000));
    assert_eq!(session.view().tally.completed, 20);
}

#[test]
fn every_task_completes_once_despite_loss_duplication_and_delay() {
    let text = "
version: 1
control: {raft: {nodes: 3}}
nodes: [{count: 3}]
until: 60s
policies: {detect: {heartbeat: 100ms, timeout: 900ms}}
workload: [{class: web, arrivals: {deterministic: {every: 100ms}}, service: {fixed: 200ms}, limit: 40}]
script:
  - {at: 100ms, impair: {from: client/web, to: gateway, loss: 0.3, duplicate: 0.5, delay: 100ms}}
  - {at: 100ms, impair: {from: gateway, to: leader, loss: 0.3, duplicate: 0.5, delay: 100ms}}
  - {at: 1s, impair: {from: leader, to: w1, loss: 0.3, duplicate: 0.5, delay: 100ms}}
  - {at: 1s, impair: {from: w1, to: leader, loss: 0.3, duplicate: 0.5, delay: 100ms}}
";
    let (world, trace) = run(text);
    assert_eq!(world.tally().completed, 40);
    assert_eq!(world.violation(), None);

    let duplicates = drop_events(&trace, DropReason::Duplicate);
    assert!(duplicates.len() > 10, "{}", duplicates.len());
    for site in [Site::Gateway, Site::Worker(switchyard_base::ids::NodeId(0))] {
        assert!(
            drop_events(&trace, DropReason::Lost).iter().any(|event| event.site == site),
            "nothing lost at {site:?}"
        );
    }

    // Connections preserve order, so submissions reach the gateway in the order in which they were
    // sent.
    let mut last = None;
    for event in trace.iter().filter(|event| event.site == Site::Gateway) {
        let EventKind::MessageDelivered { message, what: MessageKind::Submit } = event.kind else {
            continue;
        };
        let EventKind::MessageSent { task, .. } = trace.get(message).unwrap().kind else {
            continue;
        };
        assert!(task > last, "{task:?} after {last:?}");
        last = task;
    }
    assert_eq!(last.map(|task| task.0), Some(39));
}

#[test]
fn errors_name_unknown_sites() {
    let mut world = World::new(&parse_scenario(TWO_WORKERS)).unwrap();
    world.run(Time(1), &mut ());
    let impair = |from: &str| {
        Input::Impair(Impair { from: from.to_owned(), to: "w1".to_owned(), ..Impair::default() })
    };

    for name in ["control", "gateway", "w2", "client/tasks"] {
        assert_eq!(world.validate_input(&impair(name)), Ok(()), "{name}");
    }
    let all =
        Input::Impair(Impair { from: "all".to_owned(), to: "all".to_owned(), ..Impair::default() });
    assert!(world.validate_input(&impair("all")).is_ok());
    assert!(world.validate_input(&all).is_err());
    for name in ["n1", "client/other", "w3"] {
        assert!(world.validate_input(&impair(name)).unwrap_err().contains(name), "{name}");
    }

    for (slow, expected) in [
        (Slow { node: "w1".into(), factor: None, delay: Some(Duration::SECOND) }, "worker"),
        (Slow { node: "n1".into(), factor: None, delay: Some(Duration::SECOND) }, "no node"),
    ] {
        assert!(world.validate_input(&Input::Slow(slow)).unwrap_err().contains(expected));
    }

    for (step, path) in [
        ("slow: {node: w1}", "script.0.slow.factor"),
        ("slow: {node: w1, factor: 0.5, delay: 1s}", "script.0.slow.delay"),
        ("impair: {from: client/mail, to: gateway}", "script.0.impair.from"),
        ("isolate: n1", "script.0.isolate"),
    ] {
        let error =
            Scenario::parse(&format!("{TWO_WORKERS}script: [{{at: 1s, {step}}}]\n")).unwrap_err();
        assert_eq!(error.path, path, "{error}");
    }
    for (step, path) in [
        ("slow: {node: n1}", "script.1.slow.delay"),
        ("slow: {node: leader, factor: 2}", "script.1.slow.factor"),
    ] {
        let error =
            Scenario::parse(&format!("{THREE_REPLICAS}  - {{at: 1s, {step}}}\n")).unwrap_err();
        assert_eq!(error.path, path, "{error}");
    }
}
