//! Tests the workbench (the Maelstrom-style tester of users' nodes) with in-memory nodes that
//! broadcast by flooding, without retries.

use super::journal::Delivery;
use super::{
    Abort, Challenge, Input, MachineLag, Nemesis, Nodes, Output, Run, Script, TestSettings,
    Topology, shrink,
};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use switchyard_base::clock::{Duration, Time};
use switchyard_history::Holds;
use switchyard_history::workload::{Process, Rules};

#[derive(Default)]
struct FloodingNodes {
    /// Each node's neighbours and the values that it has seen.
    nodes: BTreeMap<usize, (Vec<Value>, BTreeSet<u64>)>,
    outputs: VecDeque<(Time, usize, Output)>,
}

impl Nodes for FloodingNodes {
    fn send_input(&mut self, now: Time, node: usize, input: Input) -> Result<(), Abort> {
        if input == Input::Kill {
            self.nodes.remove(&node);
        }
        let Input::Line(line) = input else { return Ok(()) };

        let message: Value = serde_json::from_str(line).unwrap();
        let src = &message["src"];
        let name = message["dest"].as_str().unwrap();
        let body = &message["body"];
        let (neighbours, seen) = self.nodes.entry(node).or_default();
        let kind = body["type"].as_str().unwrap();
        let mut send = |dest: &Value, body: Value| {
            self.outputs.push_back((
                now,
                node,
                Output::Line(json!({"src": name, "dest": dest, "body": body}).to_string()),
            ));
        };

        neighbours.extend(body["topology"][name].as_array().into_iter().flatten().cloned());
        if let Some(value) = body["message"].as_u64()
            && seen.insert(value)
        {
            for neighbour in neighbours.iter().filter(|neighbour| *neighbour != src) {
                send(neighbour, json!({"type": "gossip", "message": value}));
            }
        }

        match kind {
            "gossip" => {}
            "read" => send(
                src,
                json!({"type": "read_ok", "in_reply_to": body["msg_id"], "messages": seen}),
            ),
            _ => send(src, json!({"type": format!("{kind}_ok"), "in_reply_to": body["msg_id"]})),
        }
        Ok(())
    }

    fn next_output(&mut self, _: Time) -> Result<Option<(Time, usize, Output)>, Abort> {
        Ok(self.outputs.pop_front())
    }
}

/// Returns the first test of a Gossip Glomers challenge. Challenge 3 is broadcast.
fn challenge(name: &str) -> TestSettings {
    Challenge::from_name(name).unwrap().tests().remove(0)
}

fn run(test: &TestSettings) -> Run {
    test.run(&Script::generate(test, 0), &mut FloodingNodes::default())
}

/// A value crosses each link in both directions, except the 24 links over which a node first
/// receives it.
#[test]
fn the_messages_and_the_latency_of_flooding_follow_from_the_topology() {
    for (topology, links, diameter) in
        [(Topology::Line, 24, 24), (Topology::Grid, 40, 8), (Topology::Tree(4), 24, 5)]
    {
        let run =
            run(&TestSettings { topology, time_limit: Duration::from_secs(4), ..challenge("3d") });
        // Each broadcast has 2 history entries: its invocation and its completion. As in Jepsen,
        // `f` names the operation.
        let values = run.history.iter().filter(|entry| entry.f == "broadcast").count() / 2;
        assert_eq!(run.journal.server_message_count(), values * (2 * links - 24));
        let report =
            switchyard_history::workload::check(run.test.workload, &run.history, &run.test.checks);
        // A stable latency is the time, in ms, until a value is permanently visible.
        assert_eq!(report.stable_latencies.unwrap().max.div_ceil(100), diameter, "{topology:?}");
        let missed = run.judge().describe(Rules::Maelstrom).contains("is not below 600 ms");
        assert_eq!(missed, diameter > 6);
    }
}

#[test]
fn a_latency_keeps_its_fraction_of_a_millisecond() {
    for latency in [Duration(500), Duration(1_900)] {
        let run = run(&TestSettings { latency, time_limit: Duration::SECOND, ..challenge("3b") });
        let message = run.journal.messages.iter().find(|sent| sent.is_between_servers).unwrap();
        assert!(matches!(message.delivery, Delivery::Arrived(at) if at == message.at + latency));
    }
}

#[test]
fn a_fault_that_loses_a_value_is_named_and_shrinks_to_1_fault_and_1_value() {
    for (nemesis, expected) in [
        (Nemesis::Partition, "cut at"),
        (Nemesis::OneWay, "cut at"),
        (Nemesis::Loss, "lost at"),
        (Nemesis::Kill, "was killed at"),
    ] {
        let test = TestSettings {
            nemeses: vec![nemesis],
            nemesis_interval: Duration::from_secs(2),
            ..challenge("3b")
        };
        let large = run(&test);
        let mut trial = |script: &Script| test.run(script, &mut FloodingNodes::default());
        // The strict rules add checks for faults that Maelstrom's miss.
        let (small, verdict) = shrink(large.clone(), large.judge(), Rules::Strict, &mut trial);
        assert!(
            verdict.describe(Rules::Strict).contains(expected),
            "{nemesis:?}: {:?}",
            verdict.strict_failure
        );
        assert_eq!(small.script.size_text(), "1 fault and 1 operation");
        assert_eq!(
            trial(&Script::parse(&large.script.to_json(), &test).unwrap()).history,
            large.history
        );
    }
}

#[test]
fn pauses_delay_messages_and_duplicates_repeat_them_but_neither_loses_any() {
    let nemeses = vec![Nemesis::Pause, Nemesis::Duplicate];
    let run =
        run(&TestSettings { nemeses, nemesis_interval: Duration::from_secs(2), ..challenge("3b") });
    assert_eq!(run.judge().strict_failure, None);
    assert!(!run.journal.duplicates.is_empty());
    assert!(
        run.journal
            .messages
            .iter()
            .any(|message| matches!(message.delivery, Delivery::Arrived(at) if at > message.at + Duration::SECOND))
    );
}

#[test]
fn a_cut_that_reaches_the_time_limit_heals_10_s_before_the_final_reads() {
    let run =
        run(&TestSettings { nemesis_interval: Duration::from_secs(10_000), ..challenge("3c") });
    let events =
        run.history.iter().filter(|entry| entry.process == Process::Nemesis || entry.is_final);
    let events: Vec<_> =
        events.take(3).map(|entry| (entry.f, entry.time / 1_000_000_000)).collect();
    assert_eq!(events, [("start-partition", 0), ("stop-partition", 20), ("read", 30)]);
}

#[test]
fn every_node_has_the_last_final_read_with_some_seed() {
    let test = TestSettings { rate: 0.0, ..challenge("3b") };
    let last = |seed| {
        let history =
            test.run(&Script::generate(&test, seed), &mut FloodingNodes::default()).history;
        history.into_iter().rfind(|entry| entry.value.is_null()).unwrap().node
    };
    assert_eq!((0..30).map(last).collect::<BTreeSet<_>>().len(), 5);
}

#[test]
fn on_a_machine_that_fell_behind_a_late_value_is_unknown() {
    let verdict_with_lag = |name, host_delay_ms, mean_wait_us, wait_share_max| {
        let mut run = run(&TestSettings { time_limit: Duration::from_secs(2), ..challenge(name) });
        run.machine_lag = Some(MachineLag {
            host_delay_max: Duration::from_millis(host_delay_ms),
            mean_wait: Duration(mean_wait_us),
            wait_share_max,
        });
        run.judge().strict_failure.map(|reason| reason.holds)
    };
    assert_eq!(verdict_with_lag("3c", 20, 2_000, 0.01), Some(Holds::No));
    assert_eq!(
        [verdict_with_lag("3c", 2_000, 0, 0.0), verdict_with_lag("3c", 0, 0, 0.5)],
        [Some(Holds::Unknown); 2]
    );
    assert_eq!(
        [verdict_with_lag("3d", 0, 100, 0.0), verdict_with_lag("3d", 0, 2_000, 0.0)],
        [Some(Holds::No), Some(Holds::Unknown)]
    );
    assert_eq!(verdict_with_lag("3b", 2_000, 2_000, 0.5), None);
}
