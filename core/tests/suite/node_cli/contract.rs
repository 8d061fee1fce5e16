//! Tests the guarantees that `switchyard node` owes its consensus replica and that random faults
//! rarely exercise. Each test drives a Raft cluster step by step in virtual time.

use super::process::{
    HANG_TIMEOUT, Process, destination, empty_folder, init_request, node_command, read_body,
    request, write_body,
};
use serde_json::{Value, json};
use std::collections::VecDeque;
use std::process::Command;
use std::sync::mpsc::{self, Receiver, Sender};

const SECOND: u64 = 1_000_000;
const LEADER: usize = 0;
const FOLLOWER: usize = 1;

#[test]
fn a_lease_that_expired_during_a_pause_serves_no_read() {
    let mut cluster = Cluster::with_leader("--set reads=lease");
    assert_eq!(replies(cluster.deliver(request(LEADER, 2, read_body(1))))[0]["value"], 1);
    cluster.now += SECOND;
    let replies = replies(cluster.deliver(request(LEADER, 3, read_body(1))));
    assert!(replies.iter().all(|reply| reply["type"] == "error"), "{replies:?}");
}

#[test]
fn a_read_has_another_id_after_a_restart() {
    let mut cluster = Cluster::with_leader("");
    let first_read_id = |cluster: &mut Cluster| {
        let messages = cluster.deliver(request(FOLLOWER, 2, read_body(1)));
        messages[0]["body"]["content"]["Raft"]["ReadIndex"]["id"].as_u64().unwrap()
    };
    let before = first_read_id(&mut cluster);
    cluster.start(FOLLOWER);
    cluster.deliver_until_idle(vec![request(LEADER, 3, write_body(1, 2))]);
    assert_ne!(first_read_id(&mut cluster), before);
}

#[test]
fn a_duplicate_of_a_forwarded_write_is_not_applied() {
    let mut cluster = Cluster::with_leader("");
    // The first forwarded request connects the link.
    cluster.deliver_until_idle(vec![request(FOLLOWER, 2, write_body(1, 2))]);
    let forwarded = cluster.deliver(request(FOLLOWER, 3, write_body(1, 3)));
    assert_eq!(cluster.deliver_until_idle(forwarded.clone())[0]["type"], "write_ok");
    cluster.deliver_until_idle(vec![request(LEADER, 4, write_body(1, 4))]);
    cluster.deliver_until_idle(forwarded);
    assert_eq!(cluster.deliver_until_idle(vec![request(LEADER, 5, read_body(1))])[0]["value"], 4);
}

#[test]
fn waiting_requests_are_bounded_and_time_out() {
    let mut cluster = Cluster::with_leader("");
    // A node holds at most 1,024 requests. Error code 11 means unavailable, and 0 a timeout.
    for id in 0..1_024 {
        cluster.deliver(request(FOLLOWER, id, read_body(1)));
    }
    assert_eq!(replies(cluster.deliver(request(FOLLOWER, 1_024, read_body(1))))[0]["code"], 11);
    cluster.now += 3 * SECOND;
    let timeouts = replies(cluster.step(FOLLOWER, json!({})));
    assert_eq!(timeouts.iter().filter(|reply| reply["code"] == 0).count(), 1_024);
}

fn replies(messages: Vec<Value>) -> Vec<Value> {
    messages
        .into_iter()
        .filter(|message| destination(message).is_none())
        .map(|mut reply| reply["body"].take())
        .collect()
}

struct Cluster {
    command: Command,
    nodes: [Option<Process>; 2],
    /// The channel through which the node processes' output lines reach `output`.
    sender: Sender<Value>,
    output: Receiver<Value>,
    /// The virtual time in microseconds.
    now: u64,
}

impl Cluster {
    /// Returns a cluster in which [`LEADER`] has committed the value 1 for the key 1.
    fn with_leader(flags: &str) -> Self {
        let (sender, output) = mpsc::channel();
        let mut cluster = Self {
            command: node_command(&empty_folder(), flags),
            nodes: [None, None],
            sender,
            output,
            now: 0,
        };
        cluster.command.env("SWITCHYARD_SEED", "1").env("SWITCHYARD_NOW", "0");
        cluster.start(LEADER);
        cluster.start(FOLLOWER);
        // Both nodes campaign, and the follower's messages are lost.
        cluster.now = SECOND;
        cluster.step(FOLLOWER, json!({}));
        let campaign = cluster.step(LEADER, json!({}));
        cluster.deliver_until_idle(campaign);
        assert_eq!(
            cluster.deliver_until_idle(vec![request(LEADER, 1, write_body(1, 1))])[0]["type"],
            "write_ok"
        );
        // A read confirms a round of heartbeats, which starts a lease.
        cluster.deliver_until_idle(vec![request(LEADER, 1, read_body(1))]);
        cluster
    }

    fn start(&mut self, node: usize) {
        self.nodes[node] = None;
        self.nodes[node] = Some(Process::start(&mut self.command, self.sender.clone()));
        self.deliver(init_request(node, self.nodes.len()));
    }

    /// Gives a node one line, and returns what it prints before it is idle.
    fn step(&mut self, node: usize, mut line: Value) -> Vec<Value> {
        line["now"] = self.now.into();
        self.nodes[node].as_mut().unwrap().send(&line);
        let lines = std::iter::repeat_with(|| self.output.recv_timeout(HANG_TIMEOUT).unwrap());
        lines.take_while(|line| line.get("idle").is_none()).collect()
    }

    fn deliver(&mut self, message: Value) -> Vec<Value> {
        self.step(destination(&message).unwrap(), message)
    }

    /// Delivers the messages and all that follow from them, and returns the replies to the client.
    fn deliver_until_idle(&mut self, messages: Vec<Value>) -> Vec<Value> {
        let mut queue = VecDeque::from(messages);
        let mut replies = Vec::new();
        while let Some(mut message) = queue.pop_front() {
            match destination(&message) {
                Some(node) => queue.extend(self.step(node, message)),
                None => replies.push(message["body"].take()),
            }
        }
        replies
    }
}
