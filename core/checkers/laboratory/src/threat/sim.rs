//! The event loop, network, clients and workers of an attack scenario.

use super::attacker::AttackerState;
use super::channel::{Endpoint, HandshakeCost};
use super::control::Node;
use super::envelope::{Command, MessageBody, Refusal};
use super::guarantee::Checker;
use super::term::Term;
use super::{Action, ThreatScenario};
use crate::event_queue::{DEFAULT_TIE_BREAK_RANK, EventQueue};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;
use switchyard_consensus::{Protocol as _, Request, raft};
use switchyard_diagram::{Mark, Message, Recording, Severity, Span, Text, TimeScale, text};

/// The interval of the workers' heartbeats and of the failure detector's checks, in microseconds.
const HEARTBEAT_INTERVAL: u64 = 100_000;
/// The time without a heartbeat after which a worker is suspected, in microseconds.
pub(super) const SUSPICION_TIMEOUT: u64 = 300_000;
/// The number of events after which a run is cut short, which its report mentions.
const EVENTS_MAX: u64 = 10_000;

pub(super) struct AttackSimulation<'a> {
    pub threat: &'a ThreatScenario,
    seed: u64,
    /// The current time. All times in this simulation are in microseconds.
    pub now: u64,
    pub end: u64,
    pub is_cut_short: bool,
    pub events: EventQueue<Event, raft::Timer>,
    /// The crash time of each node that is down.
    pub crash_times: BTreeMap<usize, u64>,
    /// The session state of each client and node, by participant.
    pub endpoints: Vec<Endpoint>,
    pub nodes: BTreeMap<usize, Node>,
    /// The task of each busy worker, with the index of its span in the recording.
    running: BTreeMap<usize, (u32, usize)>,
    pub attacker_state: AttackerState,
    /// The record from which the security guarantees are checked.
    pub checker: Checker,
    pub handshake_cost: HandshakeCost,
    /// The pairs of receiver and reason for which an honest message was refused. Repeats are not
    /// marked in the diagram, except for refusals by role or quota.
    pub refusals: BTreeSet<(usize, Refusal)>,
    /// The messages, spans and marks for the run's diagram.
    pub recording: Recording,
}

pub(super) enum Event {
    /// The step at this index of the honest participants' script is due.
    Step(usize),
    /// The attack at this index of the attacker's script is due.
    Attempt(usize),
    /// A packet arrives. If it is drawn, the index is that of its message in the recording.
    Arrive(Packet, Option<usize>),
    /// A worker sends a heartbeat, or a control node checks for failed workers.
    Tick,
    Timer(raft::Timer),
    /// The task with this number has done its work. The index of its span tells this start of the
    /// task from a later one on the same worker.
    Finish(u32, usize),
    /// A submitted task should have started.
    StartDeadline(Command),
}

/// A symbolic message in flight. Only `from`, `to` and `term` affect whether the receiver accepts
/// it.
#[derive(Clone)]
pub(super) struct Packet {
    /// The claimed sender, which may be forged.
    pub from: usize,
    pub to: usize,
    /// The content, as a symbolic expression (not a Raft term).
    pub term: Term,
    pub label: String,
    pub origin: Origin,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Origin {
    Honest,
    /// A heartbeat or its answer, which is not drawn.
    Background,
    /// The attack at this index in `AttackerState::attack_steps`.
    AttackStep(usize),
}

impl<'a> AttackSimulation<'a> {
    /// Runs a checked scenario to its end.
    pub fn run(threat: &'a ThreatScenario, seed: u64) -> Self {
        let mut participants = threat.participant_names();
        let endpoints = participants.iter().map(|_| Endpoint::default()).collect();
        participants.push("attacker".to_owned());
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
            recording: Recording {
                scale: TimeScale::Microseconds,
                lanes: participants,
                ..Recording::default()
            },
        };
        sim.begin();

        let mut count = 0;
        while let Some((Time(at), participant, event)) = sim.events.pop()
            && at <= sim.end
        {
            sim.now = at;
            count += 1;
            if count > EVENTS_MAX {
                sim.end = at;
                sim.is_cut_short = true;
                break;
            }
            if !sim.crash_times.contains_key(&participant) {
                sim.on_event(participant, event);
            }
        }

        sim.now = sim.end;
        for worker in sim.running.clone().into_keys() {
            sim.stop_task(worker);
        }
        sim.verify_audit_logs();
        sim
    }

    fn begin(&mut self) {
        let threat = self.threat;
        self.init_attacker();
        self.start_replicas();
        for (index, step) in threat.script.iter().enumerate() {
            self.schedule_after(step.at.0, self.participant_by_name(&step.who), Event::Step(index));
        }
        for participant in threat.control_node_indices().chain(threat.worker_indices()) {
            self.schedule_after(HEARTBEAT_INTERVAL, participant, Event::Tick);
        }
    }

    fn on_event(&mut self, participant: usize, event: Event) {
        match event {
            Event::Step(index) => self.on_step(participant, self.threat.script[index].does.clone()),
            Event::Attempt(index) => self.on_attempt(index),
            Event::Arrive(packet, message_index) => {
                if let Some(index) = message_index {
                    self.recording.messages[index].arrived = Some(self.now as i64);
                }
                if participant == self.attacker_index() {
                    self.on_intercepted(&packet)
                } else {
                    self.on_packet(&packet)
                }
            }
            Event::Tick => {
                self.schedule_after(HEARTBEAT_INTERVAL, participant, Event::Tick);
                if self.nodes.contains_key(&participant) {
                    self.detect_failures(participant)
                } else {
                    self.send(
                        participant,
                        self.leader(),
                        MessageBody::Heartbeat,
                        Origin::Background,
                    )
                }
            }
            Event::Timer(timer) => self
                .call_handler(participant, Origin::Honest, |raft, out| raft.on_timer(timer, out)),
            Event::Finish(task, span) if self.running.get(&participant) == Some(&(task, span)) => {
                self.stop_task(participant);
                self.send(participant, self.leader(), MessageBody::Done(task), Origin::Honest);
            }
            Event::Finish(..) => {}
            Event::StartDeadline(command) => self.on_start_deadline(&command),
        }
    }

    fn on_step(&mut self, participant: usize, action: Action) {
        match action {
            Action::Crash => {
                self.crash_times.insert(participant, self.now);
                self.stop_task(participant);
                self.record_mark(participant, Severity::Fault, text!("crashes", "宕机"));
            }
            Action::Campaign => self.call_handler(participant, Origin::Honest, |raft, out| {
                raft.on_request(Request::Campaign, out)
            }),
            action => {
                let earlier = self
                    .checker
                    .issued_commands
                    .iter()
                    .filter(|command| command.client == participant)
                    .count();
                let command = Command { client: participant, serial: earlier as u64 + 1, action };
                self.checker.issued_commands.push(command.clone());

                if matches!(command.action, Action::Submit { .. }) {
                    // The task must start within `patience`.
                    self.schedule_after(
                        self.threat.patience.0,
                        participant,
                        Event::StartDeadline(command.clone()),
                    );
                }
                self.send(
                    participant,
                    self.leader(),
                    MessageBody::Command(command),
                    Origin::Honest,
                );
            }
        }
    }

    /// Starts `task` on `worker`, replacing any running task: a worker obeys the last control node
    /// that it heard from.
    pub fn on_assign(
        &mut self,
        [sender, worker]: [usize; 2],
        origin: Origin,
        task: u32,
        command: &Command,
    ) {
        let Action::Submit { work: Duration(work), .. } = command.action else { return };
        self.stop_task(worker);
        let span = self.recording.spans.len();
        self.running.insert(worker, (task, span));
        self.schedule_after(work, worker, Event::Finish(task, span));

        // A control node may assign a task again, such as after a crash, but the attacker may not.
        // A command is settled once its task has started, or was cancelled or refused.
        let is_replayed =
            origin != Origin::Honest && self.checker.settled_commands.contains(command);
        let is_duplicate =
            self.nodes.get(&sender).is_some_and(|node| node.scheduler.is_duplicate(task));
        let is_legitimate =
            self.checker.issued_commands.contains(command) && !is_replayed && !is_duplicate;

        let at = self.now as i64;
        let client = self.participant_name(command.client);
        let text = text!("t{task} of {client}", "{client} 的 t{task}");
        let severity = if is_legitimate { Severity::Good } else { Severity::Fault };
        self.recording.spans.push(Span { lane: worker, from: at, to: at, text, severity });
        self.checker.settled_commands.push(command.clone());

        if is_replayed && self.checker.started_tasks.contains(&task) {
            self.on_repeated(worker, command);
        }
        self.checker.started_tasks.push(task);
    }

    pub fn is_running(&self, worker: usize, task: u32) -> bool {
        self.running.get(&worker).is_some_and(|&(running_task, _)| running_task == task)
    }

    pub fn stop_task(&mut self, worker: usize) {
        if let Some((_, span)) = self.running.remove(&worker) {
            self.recording.spans[span].to = self.now as i64;
        }
    }

    /// Sends a packet between two participants. The attacker may read or intercept packets between
    /// honest ones.
    pub fn transmit(&mut self, [from, to]: [usize; 2], packet: Packet) {
        let message_index =
            (packet.origin != Origin::Background).then_some(self.recording.messages.len());
        if message_index.is_some() {
            let sent = self.now as i64;
            let label = packet.label.clone();
            self.recording.messages.push(Message { from, to, sent, arrived: None, label });
        }
        // Each link has a fixed random delay of up to a fifth above the minimum, so it preserves
        // message order and does not depend on the enabled defences.
        let min_delay = self.threat.latency.0;
        let delay =
            min_delay + Rng::from_key(self.seed, [from as u64, to as u64]).below(min_delay / 5 + 1);
        let is_intercepted =
            ![from, to].contains(&self.attacker_index()) && self.try_intercept(&packet);
        let to = if is_intercepted { self.attacker_index() } else { to };
        if let Some(index) = message_index {
            self.recording.messages[index].to = to;
        }
        self.schedule_after(delay, to, Event::Arrive(packet, message_index));
    }

    pub fn schedule_after(&mut self, delay: u64, participant: usize, event: Event) {
        self.events.push(Time(self.now + delay), DEFAULT_TIE_BREAK_RANK, participant, event);
    }

    pub fn timer_rng(&self, participant: usize) -> Rng {
        Rng::from_key(!self.seed, [participant as u64, self.now])
    }

    pub fn record_mark(&mut self, participant: usize, severity: Severity, text: Text) {
        self.recording.marks.push(Mark { lane: participant, at: self.now as i64, text, severity });
    }

    pub fn attacker_index(&self) -> usize {
        self.endpoints.len()
    }

    pub fn participant_name(&self, participant: usize) -> String {
        self.recording.lanes[participant].clone()
    }

    pub fn participant_by_name(&self, name: &str) -> usize {
        self.recording
            .lanes
            .iter()
            .position(|candidate| candidate == name)
            .expect("names are checked")
    }
}
