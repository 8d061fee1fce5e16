//! A cluster of node processes in virtual time. Each direction between two nodes has 10 Mbit/s, a
//! latency of 1 ms and an unbounded queue. The client's messages take no time.

use super::process::{HANG_TIMEOUT, Process, empty_folder, node_command};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::process::Command;
use std::sync::mpsc::{self, Receiver, Sender};

/// A millisecond, in the microseconds of virtual time.
pub const MILLISECOND: u64 = 1_000;
pub const SECOND: u64 = 1_000_000;
const BITS_PER_MICROSECOND: u64 = 10;

pub struct Network {
    pub now: u64,
    /// The bytes that each node was sent by its peers, also while it was down.
    pub bytes_to: Vec<u64>,
    /// A filter that may change a message between nodes. It is also given the message's number,
    /// and returns `false` to lose it.
    pub filter: fn(&mut Value, u64) -> bool,
    /// The bodies of the replies to the client.
    pub replies: Vec<Value>,
    command: Command,
    nodes: Vec<Option<Process>>,
    wake_ups: Vec<Option<u64>>,
    /// The messages on their way, by arrival time and number, with their receivers.
    in_flight: BTreeMap<(u64, u64), (usize, Value)>,
    /// The time until which the link from one node to another is busy.
    busy_until: BTreeMap<(usize, usize), u64>,
    message_count: u64,
    sender: Sender<Value>,
    output: Receiver<Value>,
}

impl Network {
    /// Creates a cluster whose nodes are all down.
    pub fn new(node_count: usize, flags: &str, seed: u64) -> Self {
        let mut command = node_command(&empty_folder(), flags);
        command.env("SWITCHYARD_SEED", seed.to_string()).env("SWITCHYARD_NOW", "0");
        let (sender, output) = mpsc::channel();
        Self {
            now: 0,
            bytes_to: vec![0; node_count],
            filter: |_, _| true,
            replies: Vec::new(),
            command,
            nodes: (0..node_count).map(|_| None).collect(),
            wake_ups: vec![None; node_count],
            in_flight: BTreeMap::new(),
            busy_until: BTreeMap::new(),
            message_count: 0,
            sender,
            output,
        }
    }

    pub fn start(&mut self, node: usize) {
        self.nodes[node] = Some(Process::start(&mut self.command, self.sender.clone()));
        let names: Vec<_> = (0..self.nodes.len()).map(|node| format!("n{node}")).collect();
        self.send(node, json!({"type": "init", "node_id": names[node], "node_ids": names}));
    }

    pub fn kill(&mut self, node: usize) {
        self.nodes[node] = None;
        self.wake_ups[node] = None;
    }

    /// Returns the node that was the last to report that it leads.
    pub fn leader(&self) -> usize {
        let path = self.command.get_current_dir().unwrap().join("stderr");
        let notes = std::fs::read_to_string(path).unwrap();
        assert!(!notes.contains("ignored"), "{notes}");
        let (before, _) = notes.rsplit_once(" leads at").expect("a node has led");
        before[before.len() - 1..].parse().unwrap()
    }

    /// Sends a client's request, and returns its ID.
    pub fn send(&mut self, node: usize, mut body: Value) -> u64 {
        self.message_count += 1;
        let id = self.message_count;
        body["msg_id"] = id.into();
        self.step(node, json!({"src": "c1", "dest": format!("n{node}"), "body": body}));
        id
    }

    /// Sends a client's request, and runs until its reply.
    pub fn call(&mut self, node: usize, body: Value) -> Value {
        self.replies.clear();
        let id = self.send(node, body);
        loop {
            if let Some(reply) = self.replies.iter().find(|reply| reply["in_reply_to"] == id) {
                return reply.clone();
            }
            self.run_for(MILLISECOND);
        }
    }

    pub fn run_for(&mut self, duration: u64) {
        let end = self.now + duration;
        loop {
            let arrival = self.in_flight.keys().next().map(|(time, _)| *time);
            let next = self.wake_ups.iter().flatten().copied().chain(arrival).min();
            let Some(next) = next.filter(|next| *next <= end) else { break };
            self.now = self.now.max(next);
            if let Some(node) = self.wake_ups.iter().position(|time| *time == Some(next)) {
                self.step(node, json!({}));
            } else {
                let (_, (node, message)) = self.in_flight.pop_first().unwrap();
                self.step(node, message);
            }
        }
        self.now = end;
    }

    /// Gives a node one line, and passes on what it prints before it is idle.
    fn step(&mut self, node: usize, mut line: Value) {
        let Some(process) = &mut self.nodes[node] else { return };
        line["now"] = self.now.into();
        process.send(&line);
        loop {
            let mut line = self.output.recv_timeout(HANG_TIMEOUT).unwrap();
            if let Some(wake_up) = line.get("idle") {
                self.wake_ups[node] = wake_up.as_u64();
                return;
            }
            match line["dest"].as_str() {
                Some("c1") => self.replies.push(line["body"].take()),
                Some(name) => self.transmit(node, name[1..].parse().unwrap(), line),
                None => {}
            }
        }
    }

    fn transmit(&mut self, from: usize, to: usize, mut message: Value) {
        let bytes = message.to_string().len() as u64 + 1;
        self.bytes_to[to] += bytes;
        let busy_until = self.busy_until.entry((from, to)).or_default();
        *busy_until = self.now.max(*busy_until) + (8 * bytes).div_ceil(BITS_PER_MICROSECOND);
        assert!(*busy_until < self.now + 20 * SECOND, "n{from} floods its link to n{to}");

        self.message_count += 1;
        if (self.filter)(&mut message, self.message_count) {
            self.in_flight.insert((*busy_until + MILLISECOND, self.message_count), (to, message));
        }
    }
}
