//! Channels between honest endpoints: handshakes, encrypted records and sender authentication.
//! Messages and keys are symbolic `Term`s.
//!
//! A handshake takes one round trip, as in TLS 1.3 (RFC 8446). `Hello` carries an ephemeral public
//! key, and `Welcome` the session's key encrypted for it, so a long-term key opens no recorded
//! session. Encryption alone does not prove who is at the other end: certificates and tokens do.

use super::Defence;
use super::envelope::{Credential, MessageBody, Refusal, SignedMessage};
use super::sim::{AttackSimulation, Origin, Packet};
use super::term::{Key, Nonce, Term};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_diagram::{Severity, Text};

/// The time in microseconds after which an unanswered `Hello` is repeated with the next message.
const HELLO_RETRY: u64 = 150_000;

#[derive(Default)]
pub(super) struct Endpoint {
    pub sessions: Vec<Session>,
    /// The handshakes in progress, by peer.
    pending_handshakes: BTreeMap<usize, PendingHandshake>,
}

pub(super) struct Session {
    pub peer: usize,
    pub key: Term,
    /// Whether the peer is known to have the key.
    is_confirmed: bool,
    received_record_numbers: BTreeSet<u64>,
}

/// A handshake that waits for its answer.
struct PendingHandshake {
    key: Key,
    hello_sent: Option<u64>,
    /// The messages that wait for the handshake, each with the time at which it was queued.
    held: Vec<(u64, MessageBody, Origin)>,
}

/// The overhead of the handshakes between honest participants.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct HandshakeCost {
    pub handshakes: u32,
    pub held_messages: u32,
    pub longest_wait: u64,
}

/// Encrypts `message` together with its sender and a record number.
pub(super) fn encrypt_record(key: Term, from: usize, number: u64, message: Term) -> Term {
    Term::encrypted(key, Term::list([Term::Name(from), Term::Number(number), message]))
}

impl AttackSimulation<'_> {
    pub fn send(&mut self, from: usize, to: usize, body: MessageBody, origin: Origin) {
        let mut sessions = self.endpoints[from].sessions.iter();
        let key = sessions
            .find(|session| session.peer == to && session.is_confirmed)
            .map(|session| session.key.clone());
        if key.is_none() && self.threat.has_defence(Defence::Encryption) {
            return self.queue_until_handshake(from, to, body, origin);
        }
        let label = body.label();
        let mut term = self.wrap_in_envelope(from, to, body.into_content());
        if let Some(key) = key {
            term = encrypt_record(key, from, self.events.next_sequence_number(), term);
        }
        self.transmit([from, to], Packet { from, to, term, label, origin });
    }

    fn queue_until_handshake(&mut self, from: usize, to: usize, body: MessageBody, origin: Origin) {
        let now = self.now;
        let key = Key::Ephemeral(self.events.next_sequence_number());
        let handshake = self.endpoints[from]
            .pending_handshakes
            .entry(to)
            .or_insert(PendingHandshake { key, hello_sent: None, held: Vec::new() });
        handshake.held.push((now, body, origin));

        if handshake.hello_sent.is_none_or(|sent| now >= sent + HELLO_RETRY) {
            handshake.hello_sent = Some(now);
            let key = handshake.key;
            // The attacker learns the secrets of a participant that it has captured.
            self.leak_if_captured(from, Term::PrivateKey(key));
            let term = self.wrap_in_envelope(
                from,
                to,
                MessageBody::Hello.into_content_with_attachments([Term::PublicKey(key)]),
            );
            self.transmit(
                [from, to],
                Packet {
                    from,
                    to,
                    term,
                    label: MessageBody::Hello.label(),
                    origin: Origin::Honest,
                },
            );
        }
    }

    /// Wraps `content` with the credential and signature that the enabled defences require of its
    /// sender.
    fn wrap_in_envelope(&mut self, from: usize, to: usize, content: Term) -> Term {
        let has = |defence| self.threat.has_defence(defence);
        let (attaches_credential, signs) = match MessageBody::from_content(&content) {
            _ if from >= self.threat.clients.len() => {
                (has(Defence::Certificates), has(Defence::Certificates))
            }
            Some(MessageBody::Command(_)) => (has(Defence::Tokens), has(Defence::Signatures)),
            // A client's `Hello` is not encrypted, and must not show the token.
            _ => (false, false),
        };
        let credential = self.credential(from);
        let signature = if signs {
            SignedMessage::signature(credential.key(), to, &content)
        } else {
            Term::Nothing
        };
        SignedMessage {
            content,
            credential: if attaches_credential { credential.into_term() } else { Term::Nothing },
            signature,
        }
        .into_term()
    }

    /// Returns a client's current token or a node's current certificate. Both are renewed after two
    /// thirds of their lifetime, but a certificate only if rotation is enabled.
    pub fn credential(&self, participant: usize) -> Credential {
        let is_client = participant < self.threat.clients.len();
        let lifetime = if is_client {
            self.threat.token_lifetime.0
        } else {
            self.threat.certificate_lifetime.0
        };
        let period = lifetime * 2 / 3;
        let generation = if is_client || self.threat.has_defence(Defence::Rotation) {
            self.now / period
        } else {
            0
        };
        let subject = if is_client {
            Term::Nonce(Nonce::Token { client: participant, generation })
        } else {
            Term::PublicKey(Key::Identity { participant, generation })
        };
        Credential { participant, subject, expiry: generation * period + lifetime }
    }

    pub fn on_packet(&mut self, packet: &Packet) {
        if let Err(refusal) = self.receive(packet) {
            self.refuse(packet.to, packet.origin, refusal);
        }
    }

    /// Records that `participant` refused a message, and marks notable refusals in the run's
    /// diagram.
    pub fn refuse(&mut self, participant: usize, origin: Origin, refusal: Refusal) {
        let should_report = match origin {
            Origin::AttackStep(attack_step) => self.on_attack_refused(attack_step, refusal),
            _ => {
                self.refusals.insert((participant, refusal))
                    || matches!(refusal, Refusal::InsufficientRole | Refusal::QuotaExceeded)
            }
        };
        if should_report {
            let Text { en, zh } = refusal.text();
            self.record_mark(
                participant,
                Severity::Fault,
                Text { en: format!("refuses: {en}"), zh: format!("拒绝：{zh}") },
            );
        }
    }

    fn receive(&mut self, packet: &Packet) -> Result<(), Refusal> {
        let message = self
            .decrypt_record(packet)
            .and_then(|term| SignedMessage::from_term(&term).ok_or(Refusal::Unreadable))?;
        let body = MessageBody::from_content(&message.content).ok_or(Refusal::Unreadable)?;
        if self.threat.has_defence(Defence::Encryption)
            && !body.is_handshake()
            && !matches!(packet.term, Term::Encrypted(..))
        {
            return Err(Refusal::NotEncrypted);
        }
        self.authenticate(packet, &message, body)?;
        // The content lists the body first, and then the attached key.
        match (body, message.content.items().get(1)) {
            (MessageBody::Hello, Some(key)) => self.on_hello(packet, key),
            (MessageBody::Welcome, Some(Term::Encrypted(public_key, key))) => {
                self.on_welcome(packet, public_key, key)
            }
            _ => return self.on_authenticated_message(packet, body),
        }
        Ok(())
    }

    fn decrypt_record(&mut self, packet: &Packet) -> Result<Term, Refusal> {
        let Term::Encrypted(key, plaintext) = &packet.term else { return Ok(packet.term.clone()) };
        let mut sessions = self.endpoints[packet.to].sessions.iter_mut();
        let session = sessions.find(|session| session.peer == packet.from && session.key == **key);
        match (session, &plaintext.items()[..]) {
            (Some(session), &[&Term::Name(from), &Term::Number(number), message])
                if from == packet.from =>
            {
                session.is_confirmed = true;
                session
                    .received_record_numbers
                    .insert(number)
                    .then(|| message.clone())
                    .ok_or(Refusal::ReplayedRecord)
            }
            _ => Err(Refusal::Unreadable),
        }
    }

    fn authenticate(
        &self,
        &Packet { from, to, .. }: &Packet,
        message: &SignedMessage,
        body: &MessageBody,
    ) -> Result<(), Refusal> {
        let require_credential = |missing, expired| {
            let credential = Credential::from_term(&message.credential, from).ok_or(missing)?;
            if self.now < credential.expiry { Ok(credential) } else { Err(expired) }
        };
        let require_signature = |key| {
            if message.signature == SignedMessage::signature(key, to, &message.content) {
                Ok(())
            } else {
                Err(Refusal::NoSignature)
            }
        };

        if from >= self.threat.clients.len() && self.threat.has_defence(Defence::Certificates) {
            require_signature(
                require_credential(Refusal::NoCertificate, Refusal::CertificateExpired)?.key(),
            )?;
        }
        if matches!(body, MessageBody::Command(_)) && self.threat.has_defence(Defence::Tokens) {
            require_credential(Refusal::NoToken, Refusal::TokenExpired)?;
        }
        if matches!(body, MessageBody::Command(_)) && self.threat.has_defence(Defence::Signatures) {
            require_signature(Key::Identity { participant: from, generation: 0 })?;
        }
        Ok(())
    }

    /// Answers a `Hello` with a new session key. The reply goes to the actual sender, which may be
    /// the attacker.
    fn on_hello(
        &mut self,
        &Packet { from: peer, to: participant, origin, .. }: &Packet,
        public_key: &Term,
    ) {
        let key = Term::Nonce(Nonce::Session {
            ends: [peer, participant],
            number: self.events.next_sequence_number(),
        });
        self.leak_if_captured(participant, key.clone());
        let term = self.wrap_in_envelope(
            participant,
            peer,
            MessageBody::Welcome
                .into_content_with_attachments([Term::encrypted(public_key.clone(), key.clone())]),
        );
        self.endpoints[participant].sessions.push(Session {
            peer,
            key,
            is_confirmed: false,
            received_record_numbers: BTreeSet::new(),
        });
        let reply_to =
            if matches!(origin, Origin::AttackStep(_)) { self.attacker_index() } else { peer };
        self.transmit(
            [participant, reply_to],
            Packet {
                from: participant,
                to: peer,
                term,
                label: MessageBody::Welcome.label(),
                origin,
            },
        );
    }

    fn on_welcome(
        &mut self,
        &Packet { from: peer, to: participant, .. }: &Packet,
        public_key: &Term,
        key: &Term,
    ) {
        let endpoint = &mut self.endpoints[participant];
        let Some(handshake) = endpoint.pending_handshakes.get_mut(&peer) else { return };
        if Term::PublicKey(handshake.key) != *public_key {
            return;
        }

        let held = std::mem::take(&mut handshake.held);
        endpoint.pending_handshakes.remove(&peer);
        endpoint.sessions.push(Session {
            peer,
            key: key.clone(),
            is_confirmed: true,
            received_record_numbers: BTreeSet::new(),
        });

        self.handshake_cost.handshakes += 1;
        for (since, body, origin) in held {
            self.handshake_cost.held_messages += 1;
            self.handshake_cost.longest_wait =
                self.handshake_cost.longest_wait.max(self.now - since);
            self.send(participant, peer, body, origin);
        }
    }
}
