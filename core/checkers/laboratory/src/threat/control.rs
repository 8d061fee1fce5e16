//! The control nodes of an attack scenario: the Raft host, the failure detector, and the handling
//! of authenticated messages.
//!
//! A crashed node never returns, so nothing is written to a disk.

use super::audit::AuditLog;
use super::envelope::{Command, MessageBody, Refusal};
use super::scheduler::{LogEntry, Scheduler};
use super::sim::{AttackSimulation, Event, Origin, Packet, SUSPICION_TIMEOUT};
use super::{Action, Defence};
use std::collections::BTreeMap;
use switchyard_base::clock::Time;
use switchyard_base::ids::ReplicaId;
use switchyard_base::order::CollectOrdered as _;
use switchyard_consensus::raft::{self, Params, Raft};
use switchyard_consensus::{
    Effect, Index, Membership, Outbox, Proposal, Protocol as _, ReplicaSet, Request, RequestId,
    Role, Stamp, StartupConfig,
};
use switchyard_diagram::{Severity, text};

pub(super) type Replica = Raft<LogEntry, ()>;
pub(super) type RaftMessage = raft::Message<LogEntry, ()>;

pub(super) struct Node {
    pub raft: Replica,
    pub scheduler: Scheduler,
    pub audit_log: AuditLog,
    /// The time of each worker's last heartbeat, or of this node's election if that is later.
    last_heartbeats: BTreeMap<usize, u64>,
}

impl AttackSimulation<'_> {
    /// Starts the replicas. n1 campaigns at once, so that a short run does not begin with an
    /// election timeout.
    pub fn start_replicas(&mut self) {
        let participants = self.threat.control_node_indices();
        let params = Params { check_quorum: true, ..Params::without_extensions() };
        let membership = Membership::from_voters(ReplicaSet::first_n(participants.len()));
        for participant in participants.clone() {
            // Notes, which explain a replica's decisions, are not needed here.
            let mut out = Outbox::without_notes();
            let boot = StartupConfig {
                id: self.replica_id(participant),
                params,
                membership,
                storage: raft::Storage::default(),
            };
            let raft = Replica::start(boot, &mut out);
            let audit_log = AuditLog::new(self.threat.has_defence(Defence::AuditChain));
            let node = Node {
                raft,
                scheduler: Scheduler::default(),
                audit_log,
                last_heartbeats: BTreeMap::new(),
            };
            self.nodes.insert(participant, node);
            self.perform_effects(participant, Origin::Honest, out);
        }
        self.call_handler(participants.start, Origin::Honest, |raft, out| {
            raft.on_request(Request::Campaign, out)
        });
    }

    /// Returns the node that clients and workers send to: the running leader with the highest term,
    /// or n1 if there is none.
    pub fn leader(&self) -> usize {
        let leaders =
            self.threat.control_node_indices().filter(|participant| self.is_leader(*participant));
        leaders
            .max_by_key(|participant| self.nodes[participant].raft.term())
            .unwrap_or(self.threat.control_node_indices().start)
    }

    pub fn is_leader(&self, participant: usize) -> bool {
        !self.crash_times.contains_key(&participant)
            && self.nodes.get(&participant).is_some_and(|node| node.raft.role() == Role::Leader)
    }

    pub fn node_mut(&mut self, participant: usize) -> &mut Node {
        self.nodes.get_mut(&participant).expect("the participant is a control node")
    }

    pub fn on_authenticated_message(
        &mut self,
        &Packet { from, to: participant, origin, .. }: &Packet,
        body: &MessageBody,
    ) -> Result<(), Refusal> {
        let now = self.now;
        let attack_step =
            if let Origin::AttackStep(attack_step) = origin { Some(attack_step) } else { None };

        match body {
            MessageBody::Command(_) | MessageBody::Heartbeat | MessageBody::Done(_)
                if !self.is_leader(participant) =>
            {
                return Err(Refusal::NotLeader);
            }
            MessageBody::Command(command) => {
                // The command is accepted or refused later, when it is applied.
                self.propose(
                    participant,
                    LogEntry::Command { command: command.clone(), attack_step },
                );
                return Ok(());
            }
            MessageBody::Heartbeat => {
                self.node_mut(participant).last_heartbeats.insert(from, now);
                self.on_heartbeat(participant, from);
                if self.nodes[&participant].scheduler.suspected.contains(&from) {
                    self.propose(participant, LogEntry::Trust(from));
                }
            }
            MessageBody::Done(task) => self.propose(participant, LogEntry::Done(*task)),
            MessageBody::Assign(task, command) => {
                self.on_assign([from, participant], origin, *task, command)
            }
            MessageBody::Stop(task) if self.is_running(participant, *task) => {
                self.stop_task(participant)
            }
            // The check ends the run if a leader lacks an entry that this node knows to be
            // committed.
            MessageBody::Raft(message) if self.check_leader_completeness(participant, message) => {
                let from = self.replica_id(from);
                // Background messages are heartbeats and their replies, which are not drawn.
                let reply_origin =
                    if origin == Origin::Background { origin } else { Origin::Honest };
                self.call_handler(participant, reply_origin, |raft, out| {
                    raft.on_message(from, message.clone(), out)
                });
            }
            _ => {}
        }

        if let Some(attack_step) = attack_step {
            self.on_attack_accepted(attack_step);
        }
        Ok(())
    }

    pub fn detect_failures(&mut self, participant: usize) {
        for worker in self.threat.worker_indices() {
            let node = &self.nodes[&participant];
            let is_silent = node
                .last_heartbeats
                .get(&worker)
                .is_some_and(|last_heartbeat| self.now >= last_heartbeat + SUSPICION_TIMEOUT);
            if self.is_leader(participant)
                && is_silent
                && !node.scheduler.suspected.contains(&worker)
            {
                self.propose(participant, LogEntry::Suspect(worker));
            }
        }
    }

    /// Calls a handler of a node's replica. Any `AppendEntriesReply` that it sends is tagged with
    /// `reply_origin`.
    pub fn call_handler(
        &mut self,
        participant: usize,
        reply_origin: Origin,
        handler: impl FnOnce(&mut Replica, &mut Outbox<Replica>),
    ) {
        let mut out = Outbox::without_notes();
        let was_leader = self.is_leader(participant);
        handler(&mut self.node_mut(participant).raft, &mut out);
        if !was_leader && self.is_leader(participant) {
            self.node_mut(participant).last_heartbeats =
                self.threat.worker_indices().map(|worker| (worker, self.now)).collect_ordered();
            self.on_elected(participant);
        } else if was_leader && !self.is_leader(participant) {
            self.record_mark(participant, Severity::Fault, text!("steps down", "退位"));
        }
        self.perform_effects(participant, reply_origin, out);
    }

    fn propose(&mut self, participant: usize, command: LogEntry) {
        let proposal = Proposal {
            id: RequestId(self.events.next_sequence_number()),
            // No client session or serial number, which would identify retries.
            stamp: Stamp::default(),
            command,
        };
        self.call_handler(participant, Origin::Honest, |raft, out| {
            raft.on_request(Request::Propose(proposal), out)
        });
    }

    fn perform_effects(&mut self, participant: usize, reply_origin: Origin, out: Outbox<Replica>) {
        for effect in out.into_effects() {
            match effect {
                Effect::Send { to, message } => {
                    let origin = match &message {
                        raft::Message::AppendEntries { entries, .. } if entries.is_empty() => {
                            Origin::Background
                        }
                        raft::Message::AppendEntriesReply { .. } => reply_origin,
                        _ => Origin::Honest,
                    };
                    self.send(
                        participant,
                        self.threat.clients.len() + to.index(),
                        MessageBody::Raft(message),
                        origin,
                    );
                }
                Effect::SetTimer { timer, min, max } => {
                    let now = Time(self.now);
                    let rng = self.timer_rng(participant);
                    self.events.set_timer(
                        now,
                        (participant, timer),
                        [min, max],
                        rng,
                        |timer, _| Event::Timer(timer),
                    );
                }
                Effect::CancelTimer(timer) => self.events.cancel_timer(participant, timer),
                Effect::Apply { first, entries } => {
                    for (offset, entry) in entries.iter().enumerate() {
                        if let Some(command) = entry.command() {
                            self.apply(participant, first.plus(offset), command);
                        }
                    }
                }
                // There is no disk and no snapshot, and `call_handler` reads roles from the
                // replica.
                Effect::Persist(_)
                | Effect::Restore { .. }
                | Effect::TakeSnapshot { .. }
                | Effect::Lead { .. }
                | Effect::Respond(_)
                | Effect::Note(_) => {}
            }
        }
    }

    /// Applies a log entry at one replica. The first replica to apply it is a leader, and performs
    /// its side effects.
    fn apply(&mut self, participant: usize, index: Index, entry: &LogEntry) {
        let threat = self.threat;
        let is_first = index > self.checker.applied;
        self.checker.applied = self.checker.applied.max(index);

        let scheduler = &mut self.node_mut(participant).scheduler;
        match *entry {
            LogEntry::Command { ref command, attack_step } => {
                self.apply_command(participant, command, attack_step, is_first)
            }
            LogEntry::Suspect(worker) => {
                let is_new = !scheduler.suspected.contains(&worker);
                scheduler.suspect(worker);
                if is_first && is_new {
                    let worker = self.participant_name(worker);
                    self.record_mark(
                        participant,
                        Severity::Plain,
                        text!("suspects {worker}", "怀疑 {worker} 已失效"),
                    );
                }
            }
            LogEntry::Trust(worker) => _ = scheduler.suspected.remove(&worker),
            LogEntry::Done(task) => _ = scheduler.end_task(task),
        }

        while let Some((worker, task, command)) =
            self.node_mut(participant).scheduler.assign_next_task(threat)
        {
            if is_first {
                self.send(participant, worker, MessageBody::Assign(task, command), Origin::Honest);
            }
        }
    }

    fn apply_command(
        &mut self,
        participant: usize,
        command: &Command,
        attack_step: Option<usize>,
        is_first: bool,
    ) {
        let threat = self.threat;
        let node = self.node_mut(participant);
        let outcome = node.scheduler.authorize(threat, command).map(|()| {
            let no_attachments = [];
            node.audit_log.append(
                MessageBody::Command(command.clone()).into_content_with_attachments(no_attachments),
            );
            node.scheduler.execute(threat, command)
        });

        match outcome {
            _ if !is_first => {}
            Err(refusal) => {
                // A refused task is not required to start, unless only a copy of it was refused.
                if !self.checker.executed.contains(command) {
                    self.checker.settled_commands.push(command.clone());
                }
                self.refuse(
                    participant,
                    attack_step.map_or(Origin::Honest, Origin::AttackStep),
                    refusal,
                );
            }
            Ok(worker_to_stop) => {
                if let Some(attack_step) = attack_step {
                    self.on_attack_accepted(attack_step);
                }
                self.on_executed(participant, command);
                if let Action::Cancel(task) = command.action {
                    self.checker
                        .settled_commands
                        .extend(self.nodes[&participant].scheduler.task(task).cloned());
                    if let Some(worker) = worker_to_stop {
                        self.send(participant, worker, MessageBody::Stop(task), Origin::Honest);
                    }
                }
            }
        }
    }

    fn replica_id(&self, participant: usize) -> ReplicaId {
        ReplicaId((participant - self.threat.clients.len()) as u8)
    }
}
