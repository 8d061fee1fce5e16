//! The event loop, the wire, and the clients and workers.

use super::attacker::AttackerState;
use super::channel::{Endpoint, HandshakeCost};
use super::control::Node;
use super::envelope::{Body, Command, Refusal};
use super::guarantee::Checker;
use super::term::Term;
use super::{Action, Threat};
use crate::event_queue::{DEFAULT_RANK, EventQueue};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;
use switchyard_consensus::{Protocol as _, Request, raft};
use switchyard_diagram::{Mark, Message, Recording, Scale, Severity, Span, Text, text};

/// The period of the workers' heartbeats and of the detector's look at them, in microseconds.
const HEARTBEAT_INTERVAL: u64 = 100_000;
/// The silence after which a worker is suspected.
pub(super) const SUSPICION_TIMEOUT: u64 = 300_000;
/// A run ends early after so many events, and says so.
const EVENTS_MAX: u64 = 10_000;

pub(super) struct Sim<'a> {
    pub threat: &'a Threat,
    seed: u64,
    /// In microseconds, as all times here.
    pub now: u64,
    pub end: u64,
    pub is_cut_short: bool,
    pub events: EventQueue<Event, raft::Timer>,
    /// When each node that is down crashed.
    pub crash_times: BTreeMap<usize, u64>,
    /// By lane.
    pub endpoints: Vec<Endpoint>,
    pub nodes: BTreeMap<usize, Node>,
    /// The task of each busy worker, and its place among the spans.
    running: BTreeMap<usize, (u32, usize)>,
    pub attacker_state: AttackerState,
    pub checker: Checker,
    pub handshake_cost: HandshakeCost,
    /// Each receiver's reasons so far: only the first refusal of the cluster's own messages is marked.
    pub refusals: BTreeSet<(usize, Refusal)>,
    pub recording: Recording,
}

pub(super) enum Event {
    Step(usize),
    Attempt(usize),
    Arrive(Packet, Option<usize>),
    Tick,
    Timer(raft::Timer),
    Finish(u32),
    /// A submitted task should have started.
    StartDue(Command),
}

/// A term on the wire. Only `from`, `to` and `term` decide what a receiver does.
#[derive(Clone)]
pub(super) struct Packet {
    /// The sender that it names, rightly or not.
    pub from: usize,
    pub to: usize,
    pub term: Term,
    pub label: String,
    pub origin: Origin,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Origin {
    Honest,
    /// A heartbeat or its answer, which is not drawn.
    Idle,
    /// The attacker's deed of this number.
    AttackStep(usize),
}

impl<'a> Sim<'a> {
    /// Runs a checked scenario to its end.
    pub fn run(threat: &'a Threat, seed: u64) -> Self {
        let mut lanes = threat.names();
        let endpoints = lanes.iter().map(|_| Endpoint::default()).collect();
        lanes.push("attacker".to_owned());
        let mut sim = Self {
            threat,
            seed,
            now: 0,
            end: threat.until.0,
            is_cut_short: false,
            events: EventQueue::new(),
            crash_times: BTreeMap::new(),
            endpoints,
            nodes: BTreeMap::new(),
            running: BTreeMap::new(),
            attacker_state: AttackerState::default(),
            checker: Checker::default(),
            handshake_cost: HandshakeCost::default(),
            refusals: BTreeSet::new(),
            recording: Recording { scale: Scale::Microseconds, lanes, ..Recording::default() },
        };
        sim.begin();
        let mut count = 0;
        while let Some((Time(at), lane, event)) = sim.events.pop().filter(|(at, ..)| at.0 <= sim.end) {
            sim.now = at;
            count += 1;
            if count > EVENTS_MAX {
                sim.end = at;
                sim.is_cut_short = true;
                break;
            }
            if !sim.crash_times.contains_key(&lane) {
                sim.on_event(lane, event);
            }
        }
        sim.now = sim.end;
        sim.running.clone().into_keys().for_each(|worker| sim.stop_task(worker));
        sim.audit();
        sim
    }

    fn begin(&mut self) {
        let threat = self.threat;
        self.init_attacker();
        self.boot();
        for (place, step) in threat.script.iter().enumerate() {
            self.schedule_after(step.at.0, self.lane(&step.who), Event::Step(place));
        }
        for lane in threat.control_lanes().chain(threat.worker_lanes()) {
            self.schedule_after(HEARTBEAT_INTERVAL, lane, Event::Tick);
        }
    }

    fn on_event(&mut self, lane: usize, event: Event) {
        match event {
            Event::Step(place) => self.on_step(lane, self.threat.script[place].does.clone()),
            Event::Attempt(place) => self.on_attempt(place),
            Event::Arrive(packet, drawn) => {
                if let Some(place) = drawn {
                    self.recording.messages[place].arrived = Some(self.now as i64);
                }
                if lane == self.attacker_lane() { self.on_intercepted(&packet) } else { self.on_packet(&packet) }
            }
            Event::Tick => {
                self.schedule_after(HEARTBEAT_INTERVAL, lane, Event::Tick);
                if self.nodes.contains_key(&lane) {
                    self.detect_failures(lane)
                } else {
                    self.send(lane, self.leader(), Body::Heartbeat, Origin::Idle)
                }
            }
            Event::Timer(timer) => self.call_handler(lane, Origin::Honest, |raft, out| raft.on_timer(timer, out)),
            Event::Finish(task) if self.is_running(lane, task) => {
                self.stop_task(lane);
                self.send(lane, self.leader(), Body::Done(task), Origin::Honest);
            }
            Event::Finish(_) => {}
            Event::StartDue(command) => self.on_start_due(&command),
        }
    }

    fn on_step(&mut self, lane: usize, action: Action) {
        match action {
            Action::Crash => {
                self.crash_times.insert(lane, self.now);
                self.stop_task(lane);
                self.mark(lane, Severity::Fault, text!("crashes", "崩溃"));
            }
            Action::Campaign => {
                self.call_handler(lane, Origin::Honest, |raft, out| raft.on_request(Request::Campaign, out))
            }
            action => {
                let earlier = self.checker.issued_commands.iter().filter(|command| command.client == lane).count();
                let command = Command { client: lane, serial: earlier as u64 + 1, action };
                self.checker.issued_commands.push(command.clone());
                if matches!(command.action, Action::Submit { .. }) {
                    self.schedule_after(self.threat.patience.0, lane, Event::StartDue(command.clone()));
                }
                self.send(lane, self.leader(), Body::Command(command), Origin::Honest);
            }
        }
    }

    /// A worker obeys the control node that it heard last: a new task ends the one before.
    pub fn on_assign(&mut self, worker: usize, task: u32, command: &Command) {
        let Action::Submit { work: Duration(work), .. } = command.action else { return };
        self.stop_task(worker);
        self.running.insert(worker, (task, self.recording.spans.len()));
        self.schedule_after(work, worker, Event::Finish(task));
        let at = self.now as i64;
        let client = self.name(command.client);
        let is_wanted =
            self.checker.issued_commands.contains(command) && !self.checker.settled_commands.contains(command);
        let text = text!("t{task} of {client}", "{client} 的 t{task}");
        let tone = if is_wanted { Severity::Good } else { Severity::Fault };
        self.recording.spans.push(Span { lane: worker, from: at, to: at, text, tone });
        self.checker.settled_commands.push(command.clone());
    }

    pub fn is_running(&self, worker: usize, task: u32) -> bool {
        self.running.get(&worker).is_some_and(|running| running.0 == task)
    }

    pub fn stop_task(&mut self, worker: usize) {
        if let Some((_, span)) = self.running.remove(&worker) {
            self.recording.spans[span].to = self.now as i64;
        }
    }

    /// Puts a packet on the wire between two lanes, where the attacker may read and take the cluster's own.
    pub fn transmit(&mut self, [from, to]: [usize; 2], packet: Packet) {
        let drawn = (packet.origin != Origin::Idle).then_some(self.recording.messages.len());
        if drawn.is_some() {
            let sent = self.now as i64;
            let label = packet.label.clone();
            self.recording.messages.push(Message { from, to, sent, arrived: None, label });
        }
        // A link's delay is drawn once: it keeps its order, and it is the same under every switch.
        let least = self.threat.latency.0;
        let delay = least + Rng::at(self.seed, [from as u64, to as u64]).below(least / 5 + 1);
        let is_taken = ![from, to].contains(&self.attacker_lane()) && self.tap(&packet);
        let to = if is_taken { self.attacker_lane() } else { to };
        if let Some(place) = drawn {
            self.recording.messages[place].to = to;
        }
        self.schedule_after(delay, to, Event::Arrive(packet, drawn));
    }

    pub fn schedule_after(&mut self, delay: u64, lane: usize, event: Event) {
        self.events.push(Time(self.now + delay), DEFAULT_RANK, lane, event);
    }

    pub fn timer_rng(&self, lane: usize) -> Rng {
        Rng::at(!self.seed, [lane as u64, self.now])
    }

    pub fn mark(&mut self, lane: usize, tone: Severity, text: Text) {
        self.recording.marks.push(Mark { lane, at: self.now as i64, text, tone });
    }

    pub fn attacker_lane(&self) -> usize {
        self.endpoints.len()
    }

    pub fn name(&self, lane: usize) -> String {
        self.recording.lanes[lane].clone()
    }

    pub fn lane(&self, name: &str) -> usize {
        self.recording.lanes.iter().position(|known| known == name).expect("names are checked")
    }
}
