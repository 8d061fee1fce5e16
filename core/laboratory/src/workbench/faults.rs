//! The life of a node: its start and initialisation, and the faults of the script. A fault that finds nothing to do, such as the
//! pause of a node that is down, does nothing.

use super::clients::Worker;
use super::host::{Event, FIRST_RANK, Host, Phase};
use super::journal::{Address, Delivery};
use super::nemesis::Effect;
use super::{Abort, Input, Topology};
use serde_json::{Map, Value, json};
use switchyard_base::clock::Time;
use switchyard_base::rng::Rng;
use switchyard_history::workload::{Entry, Failure, Workload};

/// What the host knows of a node.
#[derive(Clone, Default)]
pub(super) struct HostedNode {
    pub health: Health,
    /// What has come due while it was paused or starting again, in that order.
    pub deferred: Vec<Event>,
    /// The latest second in which it sent messages, and how many.
    pub sent_in_second: (u64, u32),
    /// How often it was started.
    start_count: u64,
    /// The `id` of its latest `init`.
    init_id: usize,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Health {
    #[default]
    Down,
    /// It has yet to answer `init`, or `topology`.
    Starting,
    Up,
    Paused,
}

impl Host<'_> {
    pub fn start_node(&mut self, node: usize) -> Result<(), Abort> {
        let member = &mut self.hosted_nodes[node];
        member.health = Health::Starting;
        member.start_count += 1;
        member.init_id = self.run.journal.messages.len();
        let seed = Rng::at(self.script.seed, [u64::MAX - member.start_count, node as u64]).bits();
        self.nodes.send_input(self.now, node, Input::Start(seed))?;
        self.send_request(node, "init", json!({"node_id": self.test.nodes[node], "node_ids": self.test.nodes}));
        Ok(())
    }

    /// Takes the answer to `init` or `topology`, in `line`.
    pub fn on_setup_answer(
        &mut self,
        node: usize,
        request: &str,
        failure: Option<Failure>,
        line: &str,
    ) -> Result<(), Abort> {
        let refusal = |why: String| Abort::by(node, format!("answered {request} wrongly: {why}")).with_line(line);
        match failure {
            Some(Failure::Malformed(why)) => Err(refusal(why)),
            Some(Failure::Error(code, _)) => Err(refusal(format!("expected {request}_ok, but found error {code}"))),
            Some(_) => {
                let hint = "an answer needs in_reply_to, a line break and a flush";
                Err(Abort::by(node, format!("did not answer {request} within {} ({hint})", self.test.init_timeout)))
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

    /// At the start it waits for the last `init_ok`: a node may greet its neighbours, which must know their names by then.
    fn send_topology(&mut self, initialised: usize) {
        let nodes = match self.phase {
            Phase::Initialising if !self.workers.iter().all(Worker::is_free) => return,
            Phase::Initialising => 0..self.hosted_nodes.len(),
            _ => initialised..initialised + 1,
        };
        let body = json!({"topology": self.topology()});
        nodes.for_each(|node| self.send_request(node, "topology", body.clone()));
    }

    fn topology(&self) -> Map<String, Value> {
        let names = &self.test.nodes;
        let topology = self.test.topology;
        let neighbours = |node| topology.neighbours(node, names.len()).into_iter().map(|it| names[it].as_str());
        let listed = if topology == Topology::Line && names.len() == 1 { 0 } else { names.len() };
        (0..listed).map(|node| (names[node].clone(), neighbours(node).collect())).collect()
    }

    /// True for what a node must not get yet. `init` is its first line. After a restart it is asked nothing before it is ready,
    /// but hears answers, which it may need for that.
    pub fn must_wait(&self, lane: usize, event: &Event) -> bool {
        match (self.hosted_nodes.get(lane).map(|member| member.health), event) {
            (Some(Health::Paused), _) => true,
            (Some(Health::Starting), Event::Deliver(id, line) | Event::Duplicate(id, line)) => {
                let messages = &self.run.journal.messages;
                let is_setup = messages[*id].from == Address::Client(lane);
                let has_init = messages[self.hosted_nodes[lane].init_id].delivery != Delivery::Pending;
                let is_wanted = self.phase == Phase::Initialising || line.contains("\"in_reply_to\"");
                !(is_setup || has_init && is_wanted)
            }
            _ => false,
        }
    }

    fn wake(&mut self, node: usize) {
        self.hosted_nodes[node].health = Health::Up;
        for event in std::mem::take(&mut self.hosted_nodes[node].deferred) {
            self.events.push(self.now, FIRST_RANK, node, event);
        }
    }

    pub fn begin_fault(&mut self, fault: usize) -> Result<(), Abort> {
        let effect = &self.script.faults[fault].effect;
        match *effect {
            Effect::Kill(node) if self.hosted_nodes[node].health != Health::Down => self.kill(node)?,
            Effect::Pause(node) if self.hosted_nodes[node].health == Health::Up => {
                self.hosted_nodes[node].health = Health::Paused;
                self.nodes.send_input(self.now, node, Input::Pause)?;
            }
            Effect::Kill(_) | Effect::Pause(_) => return Ok(()),
            Effect::Cut(_) | Effect::Loss | Effect::Duplicate => {}
        }
        self.active_faults.push(fault);
        self.run.outages.push((fault, self.now..Time::NEVER));
        self.record_fault(effect, effect.names()[0]);
        Ok(())
    }

    pub fn end_fault(&mut self, fault: usize) -> Result<(), Abort> {
        let Some(place) = self.active_faults.iter().position(|lasting| *lasting == fault) else { return Ok(()) };
        self.active_faults.remove(place);
        let outage = self.run.outages.iter_mut().rfind(|outage| outage.0 == fault);
        outage.expect("it was entered when it began").1.end = self.now;
        let effect = &self.script.faults[fault].effect;
        self.record_fault(effect, effect.names()[1]);
        match *effect {
            Effect::Kill(node) => self.start_node(node),
            Effect::Pause(node) if self.hosted_nodes[node].health == Health::Paused => {
                self.wake(node);
                self.nodes.send_input(self.now, node, Input::Resume)
            }
            _ => Ok(()),
        }
    }

    fn kill(&mut self, node: usize) -> Result<(), Abort> {
        self.hosted_nodes[node].health = Health::Down;
        self.workers[node].give_up();
        self.events.cancel_timer(node, ());
        self.nodes.send_input(self.now, node, Input::Kill)?;
        // The messages that waited are delivered to a node that is down, and so are dropped.
        let waiting = std::mem::take(&mut self.hosted_nodes[node].deferred);
        waiting.into_iter().try_for_each(|event| self.on_event(node, event))
    }

    fn record_fault(&mut self, effect: &Effect, f: &'static str) {
        let names = &self.test.nodes;
        let value = match effect {
            Effect::Cut(links) => {
                let unreached =
                    |node| links.iter().filter(move |link| link.0 == node).map(|link| names[link.1].as_str());
                let cut_off = (0..names.len()).filter(|node| unreached(*node).next().is_some());
                Value::Object(cut_off.map(|node| (names[node].clone(), unreached(node).collect())).collect())
            }
            Effect::Kill(node) | Effect::Pause(node) => names[*node].as_str().into(),
            Effect::Loss | Effect::Duplicate => self.test.nemesis_probability.into(),
        };
        self.run.history.push(Entry::nemesis(self.nanoseconds(), f, value));
    }
}

impl Effect {
    pub(super) fn noun(&self) -> &'static str {
        match self {
            Self::Cut(_) => "partition",
            Self::Kill(_) => "kill",
            Self::Pause(_) => "pause",
            Self::Loss => "lossy period",
            Self::Duplicate => "duplicating period",
        }
    }

    /// The `f` of its beginning and of its end in a history.
    fn names(&self) -> [&'static str; 2] {
        match self {
            Self::Cut(_) => ["start-partition", "stop-partition"],
            Self::Kill(_) => ["kill", "start"],
            Self::Pause(_) => ["pause", "resume"],
            Self::Loss => ["start-loss", "stop-loss"],
            Self::Duplicate => ["start-duplicate", "stop-duplicate"],
        }
    }
}
