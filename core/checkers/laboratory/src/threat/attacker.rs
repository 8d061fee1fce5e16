//! The simulated attacker: what it observes, and how it carries out attacks.
//!
//! The attacker does not know which defences are enabled. It attaches the best credential and
//! signature that it can derive, and sends within a session whose key it has, or else in the clear.
//! If the message is refused as not encrypted, it opens a session.

use super::channel::encrypt_record;
use super::envelope::{Command, Credential, MessageBody, Refusal, SignedMessage};
use super::knowledge::Knowledge;
use super::script::WILDCARD_NAME;
use super::sim::{AttackSimulation, Event, Origin, Packet};
use super::term::{Key, Nonce, Term};
use super::{Action, Attack, Capability};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_consensus::raft;
use switchyard_diagram::{Severity, Text, text};

/// Forged commands are numbered from here, above those of every client.
const FORGED_SERIALS: u64 = 1_000_000;

#[derive(Default)]
pub(super) struct AttackerState {
    /// The terms (symbolic messages, keys and secrets, as in the Dolev-Yao model) that the attacker
    /// can derive.
    pub knowledge: Knowledge,
    /// All terms that the attacker was given or has read.
    pub seen_terms: Vec<Term>,
    /// Each term that the attacker sent, with the length of `seen_terms` at that time.
    pub sent_terms: Vec<(usize, Term)>,
    pub attack_steps: Vec<AttackStep>,
    /// The number of packets that the attacker has read.
    pub read_count: u32,
    /// The number of packets that the attacker has intercepted.
    pub dropped_count: u32,
    /// The last packet read from each sender, not counting handshakes.
    recorded: BTreeMap<usize, Packet>,
    /// The links on which the attacker drops packets, each with the end time.
    cuts: Vec<([String; 2], u64)>,
    /// The clients whose next command is to be intercepted, each with the replacement action.
    intercepts: BTreeMap<usize, Action>,
    /// The replacements for the commands that are on their way to the attacker.
    alterations: Vec<Command>,
    /// The control nodes whose votes the attacker forges.
    impersonated: BTreeSet<usize>,
}

pub(super) struct AttackStep {
    pub description: Text,
    pub outcome: AttackOutcome,
    /// The claimed sender, the receiver and the body of the forged message, if any.
    forgery: Option<([usize; 2], MessageBody)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AttackOutcome {
    /// The attack has had no result so far.
    Pending,
    Succeeded,
    Refused(Refusal),
    /// The threat model does not give the attacker the required capability.
    NotCapable,
    /// The attacker lacks the required message, key or log entry.
    MissingInput,
}

impl AttackSimulation<'_> {
    pub fn init_attacker(&mut self) {
        let attacker = &self.threat.attacker;
        for name in &attacker.stolen_tokens {
            self.learn(self.credential(self.participant_by_name(name)).into_term());
        }
        for name in attacker.stolen_keys.iter().chain(&attacker.captured) {
            self.learn_private_key(self.participant_by_name(name));
        }
        for (index, attempt) in attacker.script.iter().enumerate() {
            for repetition in 0..u64::from(attempt.times) {
                self.schedule_after(
                    attempt.at.0 + repetition * attempt.every.0,
                    self.attacker_index(),
                    Event::Attempt(index),
                );
            }
        }
    }

    /// Reveals a node's new secret to the attacker if the attacker has captured (taken control of)
    /// that node.
    pub fn leak_if_captured(&mut self, participant: usize, secret: Term) {
        if self.is_captured(participant) {
            self.learn(secret);
        }
    }

    /// Carries out the attack at `index` in the attacker's script.
    pub fn on_attempt(&mut self, index: usize) {
        match &self.threat.attacker.script[index].tries {
            Attack::Replay(name) => self.replay(self.participant_by_name(name)),
            Attack::Forge { of: victim, command } => {
                let client = self.participant_by_name(victim);
                let serial = FORGED_SERIALS + self.events.next_sequence_number();
                self.forge(
                    [client, self.leader()],
                    MessageBody::Command(Command { client, serial, action: command.clone() }),
                );
            }
            Attack::Alter { of: victim, command } => {
                _ = self
                    .attacker_state
                    .intercepts
                    .insert(self.participant_by_name(victim), command.clone())
            }
            Attack::Heartbeat(name) => {
                self.forge([self.participant_by_name(name), self.leader()], MessageBody::Heartbeat)
            }
            Attack::Drop { between, lasting: duration } => {
                self.attacker_state.cuts.push((between.clone(), self.now + duration.0))
            }
            Attack::VoteTwice(name) => {
                let voter = self.participant_by_name(name);
                self.attacker_state.impersonated.insert(voter);

                let can_intercept = self.threat.control_node_indices().any(|candidate| {
                    self.has_capability(Capability::Read, [candidate, voter])
                        && self.has_capability(Capability::Drop, [candidate, voter])
                });
                if !can_intercept {
                    self.record_step(
                        text!("votes twice as {name}", "冒充 {name} 重复投票"),
                        AttackOutcome::NotCapable,
                    );
                }
            }
            Attack::Erase { of: victim, entry } => {
                let participant = self.participant_by_name(victim);
                let description = text!(
                    "erases entry {entry} of the log of {victim}",
                    "删除 {victim} 日志的第 {entry} 条"
                );
                let outcome = if !self.is_captured(participant) {
                    AttackOutcome::NotCapable
                } else if self.node_mut(participant).audit_log.erase(*entry as usize) {
                    AttackOutcome::Succeeded
                } else {
                    AttackOutcome::MissingInput
                };

                if outcome == AttackOutcome::Succeeded {
                    // A mark is a labelled event in the run's diagram.
                    self.record_mark(self.attacker_index(), Severity::Fault, description.clone());
                }
                self.record_step(description, outcome);
            }
        }
    }

    /// Lets the attacker observe a packet sent by the cluster. Returns whether the attacker
    /// intercepts it.
    pub fn try_intercept(&mut self, packet: &Packet) -> bool {
        let ends = [packet.from, packet.to];
        let is_handshake = self.decrypt(packet).is_some_and(|body| body.is_handshake());
        if self.has_capability(Capability::Read, ends) {
            self.attacker_state.read_count += 1;
            self.learn(packet.term.clone());
            if !is_handshake {
                self.attacker_state.recorded.insert(packet.from, packet.clone());
            }
        }

        let is_cut = self
            .attacker_state
            .cuts
            .iter()
            .any(|(between, until)| self.now < *until && self.matches_link(between, ends));
        let is_intercepted = self.has_capability(Capability::Drop, ends)
            && (is_cut || self.replacement_for(packet).is_some());

        // An attempt alters one command, so the client's next one passes even before this arrives.
        if is_intercepted
            && let Some((_, MessageBody::Command(altered))) = self.replacement_for(packet)
        {
            self.attacker_state.intercepts.remove(&packet.from);
            self.attacker_state.alterations.push(altered);
        }

        if !is_intercepted
            && !is_handshake
            && self.attacker_state.intercepts.remove(&packet.from).is_some()
        {
            let client = self.participant_name(packet.from);
            let outcome = if self.has_capability(Capability::Read, ends)
                && self.has_capability(Capability::Drop, ends)
            {
                AttackOutcome::MissingInput
            } else {
                AttackOutcome::NotCapable
            };
            self.record_step(
                text!("alters a command of {client}", "篡改 {client} 的命令"),
                outcome,
            );
        }

        self.attacker_state.dropped_count += u32::from(is_intercepted);
        is_intercepted
    }

    /// Handles a packet that reaches the attacker: either an intercepted one, or the reply to its
    /// own `Hello`.
    pub fn on_intercepted(&mut self, packet: &Packet) {
        if let Origin::AttackStep(attack_step) = packet.origin {
            self.learn(packet.term.clone());
            self.send_forgery(attack_step);
        } else if let Some(MessageBody::Command(original)) = self.decrypt(packet) {
            let alterations = &mut self.attacker_state.alterations;
            let position = alterations.iter().position(|altered| {
                altered.client == original.client && altered.serial == original.serial
            });
            if let Some(position) = position {
                let altered = alterations.remove(position);
                self.forge([packet.from, packet.to], MessageBody::Command(altered));
            }
        } else if let Some((ends, body)) = self.replacement_for(packet) {
            self.forge(ends, body);
        }
    }

    pub fn on_attack_accepted(&mut self, attack_step: usize) {
        self.attacker_state.attack_steps[attack_step].outcome = AttackOutcome::Succeeded;
    }

    /// Handles the refusal of an attack. Returns true if the refusal is final, and false if the
    /// attacker retries with a handshake.
    pub fn on_attack_refused(&mut self, attack_step: usize, refusal: Refusal) -> bool {
        let AttackStep { outcome, forgery, .. } =
            &mut self.attacker_state.attack_steps[attack_step];
        let (Refusal::NotEncrypted, &mut Some((ends, _))) = (refusal, forgery) else {
            *outcome = AttackOutcome::Refused(refusal);
            return true;
        };

        let key = Key::Ephemeral(self.events.next_sequence_number());
        self.learn(Term::PrivateKey(key));
        // The ephemeral public key is attached to the `Hello`.
        let term = self.best_envelope(
            ends,
            MessageBody::Hello.into_content_with_attachments([Term::PublicKey(key)]),
        );
        self.inject(Packet {
            from: ends[0],
            to: ends[1],
            term,
            label: MessageBody::Hello.label(),
            origin: Origin::AttackStep(attack_step),
        });
        false
    }

    /// Returns the sender, receiver and body of the forgery that should replace `packet`, if the
    /// attacker can read it and wants to replace it.
    fn replacement_for(&self, packet: &Packet) -> Option<([usize; 2], MessageBody)> {
        let from = packet.from;
        let to = packet.to;
        if !self.has_capability(Capability::Read, [from, to]) {
            return None;
        }

        match self.decrypt(packet)? {
            MessageBody::Command(command) => Some((
                [from, to],
                MessageBody::Command(Command {
                    action: self.attacker_state.intercepts.get(&from)?.clone(),
                    ..command
                }),
            )),
            MessageBody::Raft(raft::Message::RequestVote { term, .. })
                if self.attacker_state.impersonated.contains(&to) =>
            {
                Some((
                    [to, from],
                    MessageBody::Raft(raft::Message::RequestVoteReply {
                        term,
                        granted: true,
                        pre_vote: false,
                    }),
                ))
            }
            _ => None,
        }
    }

    fn decrypt(&self, packet: &Packet) -> Option<MessageBody> {
        let message = match &packet.term {
            Term::Encrypted(key, plaintext) if self.attacker_state.knowledge.can_derive(key) => {
                plaintext.items().pop()?
            }
            term => term,
        };
        MessageBody::from_content(&SignedMessage::from_term(message)?.content).cloned()
    }

    fn replay(&mut self, from: usize) {
        let name = self.participant_name(from);
        let Some(packet) = self.attacker_state.recorded.get(&from).cloned() else {
            self.record_step(
                text!("replays a message of {name}", "重放 {name} 的消息"),
                AttackOutcome::MissingInput,
            );
            return;
        };
        let label = &packet.label;
        let outcome = if self.has_capability(Capability::Replay, [from, packet.to]) {
            AttackOutcome::Pending
        } else {
            AttackOutcome::NotCapable
        };
        let attack_step =
            self.record_step(text!("replays {label} of {name}", "重放 {name} 的 {label}"), outcome);
        if outcome == AttackOutcome::Pending {
            self.inject(Packet { origin: Origin::AttackStep(attack_step), ..packet });
        }
    }

    fn forge(&mut self, ends: [usize; 2], body: MessageBody) {
        let name = self.participant_name(ends[0]);
        let label = body.label();
        let outcome = if self.has_capability(Capability::Forge, ends) {
            AttackOutcome::Pending
        } else {
            AttackOutcome::NotCapable
        };
        let attack_step =
            self.record_step(text!("sends {label} as {name}", "冒充 {name} 发送 {label}"), outcome);
        if outcome == AttackOutcome::Pending {
            self.attacker_state.attack_steps[attack_step].forgery = Some((ends, body));
            self.send_forgery(attack_step);
        }
    }

    fn send_forgery(&mut self, attack_step: usize) {
        let Some(([from, to], body)) =
            self.attacker_state.attack_steps[attack_step].forgery.clone()
        else {
            return;
        };
        let label = body.label();
        let mut term = self.best_envelope([from, to], body.into_content());
        let mut sessions = self.endpoints[to].sessions.iter();
        if let Some(session) = sessions.find(|session| {
            session.peer == from && self.attacker_state.knowledge.can_derive(&session.key)
        }) {
            term =
                encrypt_record(session.key.clone(), from, self.events.next_sequence_number(), term);
        }
        self.inject(Packet { from, to, term, label, origin: Origin::AttackStep(attack_step) });
    }

    /// Wraps `content` with the latest known credential of `from`, preferring one whose private key
    /// is known.
    fn best_envelope(&mut self, [from, to]: [usize; 2], content: Term) -> Term {
        if self.is_captured(from) {
            self.learn_private_key(from);
        }
        let knowledge = &self.attacker_state.knowledge;
        let credentials =
            knowledge.terms().iter().filter_map(|term| Credential::from_term(term, from));
        let best = credentials.max_by_key(|credential| {
            (knowledge.can_derive(&Term::PrivateKey(credential.key())), credential.expiry)
        });
        let key = best
            .as_ref()
            .map_or(Key::Identity { participant: from, generation: 0 }, Credential::key);
        let signature = Some(SignedMessage::signature(key, to, &content))
            .filter(|signature| knowledge.can_derive(signature));
        let credential = best.map_or(Term::Nothing, Credential::into_term);
        SignedMessage { content, credential, signature: signature.unwrap_or(Term::Nothing) }
            .into_term()
    }

    /// Transmits a packet for the attacker. All of its packets pass through here, which asserts
    /// that they are derivable.
    fn inject(&mut self, packet: Packet) {
        assert!(
            self.attacker_state.knowledge.can_derive(&packet.term),
            "the attacker builds its messages from what it knows"
        );
        self.attacker_state
            .sent_terms
            .push((self.attacker_state.seen_terms.len(), packet.term.clone()));
        let label = format!("{} ({})", packet.label, self.participant_name(packet.from));
        self.transmit([self.attacker_index(), packet.to], Packet { label, ..packet });
    }

    fn record_step(&mut self, description: Text, outcome: AttackOutcome) -> usize {
        self.attacker_state.attack_steps.push(AttackStep { description, outcome, forgery: None });
        self.attacker_state.attack_steps.len() - 1
    }

    fn learn_private_key(&mut self, participant: usize) {
        let credential = self.credential(participant);
        self.learn(Term::PrivateKey(credential.key()));
        if participant >= self.threat.clients.len() {
            self.learn(credential.into_term());
        }
    }

    fn learn(&mut self, term: Term) {
        self.attacker_state.seen_terms.push(term.clone());
        for term in self.attacker_state.knowledge.learn(term).to_vec() {
            match term {
                Term::Nonce(Nonce::Input { client, .. }) => self.on_secret_input_leaked(client),
                Term::Nonce(Nonce::Token { client, .. }) => {
                    let client = self.participant_name(client);
                    self.record_mark(
                        self.attacker_index(),
                        Severity::Fault,
                        text!("has the token of {client}", "得到 {client} 的令牌"),
                    );
                }
                _ => {}
            }
        }
    }

    fn has_capability(&self, capability: Capability, ends: [usize; 2]) -> bool {
        let attacker = &self.threat.attacker;
        // A neighbour shares a network with the attacker.
        let is_neighbour =
            |participant: usize| attacker.neighbour_of.contains(&self.recording.lanes[participant]);
        attacker
            .links
            .iter()
            .any(|link| link.can.contains(&capability) && self.matches_link(&link.between, ends))
            || ends.into_iter().any(|end| {
                self.is_captured(end) || capability == Capability::Read && is_neighbour(end)
            })
    }

    fn matches_link(&self, [first, second]: &[String; 2], [from, to]: [usize; 2]) -> bool {
        let matches_name = |name: &String, participant: usize| {
            name == WILDCARD_NAME || *name == self.recording.lanes[participant]
        };
        matches_name(first, from) && matches_name(second, to)
            || matches_name(first, to) && matches_name(second, from)
    }

    fn is_captured(&self, participant: usize) -> bool {
        self.threat.attacker.captured.contains(&self.recording.lanes[participant])
    }
}
