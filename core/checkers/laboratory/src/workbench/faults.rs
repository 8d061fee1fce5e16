//! The lifecycle of a node under test: its start, its initialisation and the scripted faults. A
//! fault that does not apply, such as pausing a node that is down, has no effect.

use super::clients::Worker;
use super::host::{Event, FIRST_RANK, Host, Phase};
use super::journal::{Address, Delivery};
use super::nemesis::FaultEffect;
use super::{Abort, Input, Topology};
use serde_json::{Map, Value, json};
use switchyard_base::clock::Time;
use switchyard_base::rng::Rng;
use switchyard_history::workload::{Entry, Failure, Workload};

/// The state that the workbench (a Maelstrom-style test harness) keeps for one node under test.
#[derive(Clone, Default)]
pub(super) struct HostedNode {
    pub status: NodeStatus,
    /// The events that became due while the node was paused or starting, in order.
    pub deferred: Vec<Event>,
    /// The latest second in which the node sent messages.
    pub last_send_second: u64,
    /// The number of messages that the node sent during `last_send_second`.
    pub sent_in_second: u32,
    /// The number of times that the node was started.
    start_count: u64,
    /// The message ID of the node's latest `init` request.
    init_id: usize,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum NodeStatus {
    #[default]
    Down,
    /// The node has not yet answered `init` or `topology`.
    Starting,
    Up,
    Paused,
}

impl Host<'_> {
    pub fn start_node(&mut self, node: usize) -> Result<(), Abort> {
        let hosted = &mut self.hosted_nodes[node];
        hosted.status = NodeStatus::Starting;
        hosted.start_count += 1;
        hosted.init_id = self.run.journal.messages.len();
        let seed = Rng::from_key(self.script.seed, [u64::MAX - hosted.start_count, node as u64])
            .next_u64();
        self.nodes.send_input(self.now, node, Input::Start(seed))?;
        self.send_request(
            node,
            "init",
            json!({"node_id": self.test.nodes[node], "node_ids": self.test.nodes}),
        );
        Ok(())
    }

    /// Handles a node's reply to `init` or `topology`. `line` is the reply's text.
    pub fn on_setup_answer(
        &mut self,
        node: usize,
        request: &str,
        failure: Option<Failure>,
        line: &str,
    ) -> Result<(), Abort> {
        let refusal = |reason: String| {
            Abort::new(node, format!("answered {request} wrongly: {reason}")).with_line(line)
        };
        match failure {
            Some(Failure::Malformed(reason)) => Err(refusal(reason)),
            Some(Failure::Error(code, _)) => {
                Err(refusal(format!("expected {request}_ok, but found error {code}")))
            }
            Some(_) => {
                let hint = "an answer needs in_reply_to, a line break and a flush";
                Err(Abort::new(
                    node,
                    format!("did not answer {request} within {} ({hint})", self.test.init_timeout),
                ))
            }
            None if request == "init" && self.test.workload == Workload::Broadcast => {
                self.send_topology(node);
                Ok(())
            }
            None => {
                self.wake(node);
                Ok(())
            }
        }
    }

    /// Sends the `topology` request. At startup this waits for the last `init_ok`, since a node may
    /// contact its neighbours, which must know their own names by then.
    fn send_topology(&mut self, initialised: usize) {
        // The workers are the clients that send the requests, including `init`.
        let nodes = match self.phase {
            Phase::Initialising if !self.workers.iter().all(Worker::is_free) => return,
            Phase::Initialising => 0..self.hosted_nodes.len(),
            _ => initialised..initialised + 1,
        };
        let body = json!({"topology": self.topology()});
        for node in nodes {
            self.send_request(node, "topology", body.clone());
        }
    }

    fn topology(&self) -> Map<String, Value> {
        let names = &self.test.nodes;
        let topology = self.test.topology;
        let neighbours = |node| {
            topology
                .neighbours(node, names.len())
                .into_iter()
                .map(|neighbour| names[neighbour].as_str())
        };
        let listed_node_count =
            if topology == Topology::Line && names.len() == 1 { 0 } else { names.len() };
        (0..listed_node_count)
            .map(|node| (names[node].clone(), neighbours(node).collect()))
            .collect()
    }

    /// Returns whether `event` must be deferred for the node at index `node`. A node's first input
    /// must be `init`. After a restart it gets no requests until it is ready, but does get replies,
    /// which it may need to become ready.
    pub fn must_defer(&self, node: usize, event: &Event) -> bool {
        match (self.hosted_nodes.get(node).map(|hosted| hosted.status), event) {
            (Some(NodeStatus::Paused), _) => true,
            (Some(NodeStatus::Starting), Event::Deliver(id, line) | Event::Duplicate(id, line)) => {
                let messages = &self.run.journal.messages;
                let is_setup = messages[*id].from == Address::Client(node);
                let has_init =
                    messages[self.hosted_nodes[node].init_id].delivery != Delivery::Pending;
                let is_wanted =
                    self.phase == Phase::Initialising || line.contains("\"in_reply_to\"");
                !(is_setup || has_init && is_wanted)
            }
            _ => false,
        }
    }

    /// Marks `node` as up, and queues its deferred events with a rank that puts them before other
    /// events at the same time.
    fn wake(&mut self, node: usize) {
        self.hosted_nodes[node].status = NodeStatus::Up;
        for event in std::mem::take(&mut self.hosted_nodes[node].deferred) {
            self.events.push(self.now, FIRST_RANK, node, event);
        }
    }

    pub fn begin_fault(&mut self, fault: usize) -> Result<(), Abort> {
        let effect = &self.script.faults[fault].effect;
        match *effect {
            FaultEffect::Kill(node) if self.hosted_nodes[node].status != NodeStatus::Down => {
                self.kill(node)?
            }
            FaultEffect::Pause(node) if self.hosted_nodes[node].status == NodeStatus::Up => {
                self.hosted_nodes[node].status = NodeStatus::Paused;
                self.nodes.send_input(self.now, node, Input::Pause)?;
            }
            FaultEffect::Kill(_) | FaultEffect::Pause(_) => return Ok(()),
            FaultEffect::Cut(_) | FaultEffect::Loss | FaultEffect::Duplicate => {}
        }
        self.active_faults.push(fault);
        self.run.fault_periods.push((fault, self.now..Time::NEVER));
        let [start_name, _] = effect.history_function_names();
        self.record_fault(effect, start_name);
        Ok(())
    }

    pub fn end_fault(&mut self, fault: usize) -> Result<(), Abort> {
        let Some(position) = self.active_faults.iter().position(|active| *active == fault) else {
            return Ok(());
        };
        self.active_faults.remove(position);
        let outage = self.run.fault_periods.iter_mut().rfind(|(index, _)| *index == fault);
        let (_, period) = outage.expect("an active fault has a period");
        period.end = self.now;
        let effect = &self.script.faults[fault].effect;
        let [_, end_name] = effect.history_function_names();
        self.record_fault(effect, end_name);
        match *effect {
            FaultEffect::Kill(node) => {
                self.raft_states.on_restart(node);
                self.start_node(node)
            }
            FaultEffect::Pause(node) if self.hosted_nodes[node].status == NodeStatus::Paused => {
                self.wake(node);
                self.nodes.send_input(self.now, node, Input::Resume)
            }
            _ => Ok(()),
        }
    }

    fn kill(&mut self, node: usize) -> Result<(), Abort> {
        self.hosted_nodes[node].status = NodeStatus::Down;
        self.workers[node].abandon_request();
        self.events.cancel_timer(node, ());
        self.nodes.send_input(self.now, node, Input::Kill)?;
        // The messages that waited are delivered to a node that is down, and so are dropped.
        let waiting = std::mem::take(&mut self.hosted_nodes[node].deferred);
        waiting.into_iter().try_for_each(|event| self.on_event(node, event))
    }

    fn record_fault(&mut self, effect: &FaultEffect, function: &'static str) {
        let names = &self.test.nodes;
        let value = match effect {
            FaultEffect::Cut(links) => {
                let unreached = |node| {
                    links
                        .iter()
                        .filter(move |&&(from, _)| from == node)
                        .map(|&(_, to)| names[to].as_str())
                };
                let cut_off = (0..names.len()).filter(|node| unreached(*node).next().is_some());
                Value::Object(
                    cut_off.map(|node| (names[node].clone(), unreached(node).collect())).collect(),
                )
            }
            FaultEffect::Kill(node) | FaultEffect::Pause(node) => names[*node].as_str().into(),
            FaultEffect::Loss | FaultEffect::Duplicate => self.test.nemesis_probability.into(),
        };
        self.run.history.push(Entry::nemesis(self.now_nanos(), function, value));
    }
}

impl FaultEffect {
    pub(super) fn label(&self) -> &'static str {
        match self {
            Self::Cut(_) => "partition",
            Self::Kill(_) => "kill",
            Self::Pause(_) => "pause",
            Self::Loss => "lossy period",
            Self::Duplicate => "duplicating period",
        }
    }

    /// Returns the function names (Jepsen's `:f`) of the history entries for the fault's start and
    /// end.
    fn history_function_names(&self) -> [&'static str; 2] {
        match self {
            Self::Cut(_) => ["start-partition", "stop-partition"],
            Self::Kill(_) => ["kill", "start"],
            Self::Pause(_) => ["pause", "resume"],
            Self::Loss => ["start-loss", "stop-loss"],
            Self::Duplicate => ["start-duplicate", "stop-duplicate"],
        }
    }
}
