//! Links between honest ends: handshakes, encrypted records, and the checks of a sender's identity.
//!
//! A handshake takes one round trip, as in TLS 1.3 (RFC 8446). `Hello` carries an ephemeral public key, and `Welcome`
//! the session's key encrypted for it, so a long-term key opens no recorded session. Encryption alone does not say who
//! is at the other end: certificates and tokens do.

use super::Defence;
use super::envelope::{Body, Credential, Refusal, SignedMessage};
use super::sim::{Origin, Packet, Sim};
use super::term::{Key, Nonce, Term};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_diagram::{Severity, Text};

/// A `Hello` that is unanswered for so many microseconds is repeated with the next message.
const HELLO_RETRY: u64 = 150_000;

#[derive(Default)]
pub(super) struct Endpoint {
    pub sessions: Vec<Session>,
    /// By peer.
    pending_handshakes: BTreeMap<usize, PendingHandshake>,
}

pub(super) struct Session {
    pub peer: usize,
    pub key: Term,
    /// True once the peer is known to have the key.
    is_confirmed: bool,
    received: BTreeSet<u64>,
}

/// A handshake that waits for its answer.
struct PendingHandshake {
    key: Key,
    hello_sent: Option<u64>,
    /// Messages, each with the time since when it waits.
    held: Vec<(u64, Body, Origin)>,
}

/// What the cluster's own handshakes cost.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct HandshakeCost {
    pub handshakes: u32,
    pub held_messages: u32,
    pub longest_wait: u64,
}

/// A letter, encrypted with its sender and a number.
pub(super) fn encrypt_record(key: Term, from: usize, number: u64, letter: Term) -> Term {
    Term::encrypted(key, Term::list([Term::Name(from), Term::Number(number), letter]))
}

impl Sim<'_> {
    pub fn send(&mut self, from: usize, to: usize, body: Body, origin: Origin) {
        let mut sessions = self.endpoints[from].sessions.iter();
        let key =
            sessions.find(|session| session.peer == to && session.is_confirmed).map(|session| session.key.clone());
        if key.is_none() && self.threat.has_defence(Defence::Encryption) {
            return self.hold(from, to, body, origin);
        }
        let label = body.label();
        let mut term = self.envelope(from, to, body.content());
        if let Some(key) = key {
            term = encrypt_record(key, from, self.events.next_number(), term);
        }
        self.transmit([from, to], Packet { from, to, term, label, origin });
    }

    fn hold(&mut self, from: usize, to: usize, body: Body, origin: Origin) {
        let now = self.now;
        let key = Key::Ephemeral(self.events.next_number());
        let opening = self.endpoints[from].pending_handshakes.entry(to).or_insert(PendingHandshake {
            key,
            hello_sent: None,
            held: Vec::new(),
        });
        opening.held.push((now, body, origin));
        if opening.hello_sent.is_none_or(|sent| now >= sent + HELLO_RETRY) {
            opening.hello_sent = Some(now);
            let key = opening.key;
            self.leak(from, Term::PrivateKey(key));
            let term = self.envelope(from, to, Body::Hello.content_with([Term::PublicKey(key)]));
            self.transmit([from, to], Packet { from, to, term, label: Body::Hello.label(), origin: Origin::Honest });
        }
    }

    /// A content with the proofs that the defences ask of its sender.
    fn envelope(&mut self, from: usize, to: usize, content: Term) -> Term {
        let has = |defence| self.threat.has_defence(defence);
        let (shows, signs) = match Body::of(&content) {
            _ if from >= self.threat.clients.len() => (has(Defence::Certificates), has(Defence::Certificates)),
            Some(Body::Command(_)) => (has(Defence::Tokens), has(Defence::Signatures)),
            // A client's `Hello` is not encrypted, and must not show the token.
            _ => (false, false),
        };
        let credential = self.credential(from);
        let signature = if signs { SignedMessage::signature(credential.key(), to, &content) } else { Term::Nothing };
        SignedMessage { content, credential: if shows { credential.term() } else { Term::Nothing }, signature }.term()
    }

    /// A client's token or a node's certificate at this moment. Both are renewed after two thirds of their lifetime; a
    /// certificate only with rotation.
    pub fn credential(&self, lane: usize) -> Credential {
        let is_client = lane < self.threat.clients.len();
        let lifetime = if is_client { self.threat.token_lifetime.0 } else { self.threat.certificate_lifetime.0 };
        let period = lifetime * 2 / 3;
        let generation = if is_client || self.threat.has_defence(Defence::Rotation) { self.now / period } else { 0 };
        let subject = if is_client {
            Term::Nonce(Nonce::Token { client: lane, generation })
        } else {
            Term::PublicKey(Key::Identity { lane, generation })
        };
        Credential { lane, subject, expiry: generation * period + lifetime }
    }

    pub fn on_packet(&mut self, packet: &Packet) {
        if let Err(refusal) = self.receive(packet) {
            self.refuse(packet.to, packet.origin, refusal);
        }
    }

    pub fn refuse(&mut self, lane: usize, origin: Origin, refusal: Refusal) {
        let is_news = match origin {
            Origin::AttackStep(attack_step) => self.on_attack_refused(attack_step, refusal),
            _ => self.refusals.insert((lane, refusal)) || matches!(refusal, Refusal::Role | Refusal::Quota),
        };
        if is_news {
            let Text { en, zh } = refusal.text();
            self.mark(lane, Severity::Fault, Text { en: format!("refuses: {en}"), zh: format!("拒绝：{zh}") });
        }
    }

    fn receive(&mut self, packet: &Packet) -> Result<(), Refusal> {
        let letter = self.open(packet).and_then(|term| SignedMessage::of(&term).ok_or(Refusal::Unreadable))?;
        let body = Body::of(&letter.content).ok_or(Refusal::Unreadable)?;
        if self.threat.has_defence(Defence::Encryption)
            && !body.is_handshake()
            && !matches!(packet.term, Term::Encrypted(..))
        {
            return Err(Refusal::NotEncrypted);
        }
        self.authenticate(packet, &letter, body)?;
        match (body, letter.content.items().get(1)) {
            (Body::Hello, Some(key)) => self.on_hello(packet, key),
            (Body::Welcome, Some(Term::Encrypted(lock, key))) => self.on_welcome(packet, lock, key),
            _ => return self.on_body(packet, body),
        }
        Ok(())
    }

    fn open(&mut self, packet: &Packet) -> Result<Term, Refusal> {
        let Term::Encrypted(key, plaintext) = &packet.term else { return Ok(packet.term.clone()) };
        let mut sessions = self.endpoints[packet.to].sessions.iter_mut();
        let session = sessions.find(|session| session.peer == packet.from && session.key == **key);
        match (session, &plaintext.items()[..]) {
            (Some(session), &[&Term::Name(from), &Term::Number(number), letter]) if from == packet.from => {
                session.is_confirmed = true;
                session.received.insert(number).then(|| letter.clone()).ok_or(Refusal::ReplayedRecord)
            }
            _ => Err(Refusal::Unreadable),
        }
    }

    fn authenticate(
        &self,
        &Packet { from, to, .. }: &Packet,
        letter: &SignedMessage,
        body: &Body,
    ) -> Result<(), Refusal> {
        let valid = |missing, expired| {
            let credential = Credential::of(&letter.credential, from).ok_or(missing)?;
            if self.now < credential.expiry { Ok(credential) } else { Err(expired) }
        };
        let signed_by = |key| {
            if letter.signature == SignedMessage::signature(key, to, &letter.content) {
                Ok(())
            } else {
                Err(Refusal::NoSignature)
            }
        };
        if from >= self.threat.clients.len() && self.threat.has_defence(Defence::Certificates) {
            signed_by(valid(Refusal::NoCertificate, Refusal::CertificateExpired)?.key())?;
        }
        if matches!(body, Body::Command(_)) && self.threat.has_defence(Defence::Tokens) {
            valid(Refusal::NoToken, Refusal::TokenExpired)?;
        }
        if matches!(body, Body::Command(_)) && self.threat.has_defence(Defence::Signatures) {
            signed_by(Key::Identity { lane: from, generation: 0 })?;
        }
        Ok(())
    }

    /// The answer goes back the way that the `Hello` came.
    fn on_hello(&mut self, &Packet { from: peer, to: lane, origin, .. }: &Packet, lock: &Term) {
        let key = Term::Nonce(Nonce::Session { ends: [peer, lane], number: self.events.next_number() });
        self.leak(lane, key.clone());
        let term = self.envelope(lane, peer, Body::Welcome.content_with([Term::encrypted(lock.clone(), key.clone())]));
        self.endpoints[lane].sessions.push(Session { peer, key, is_confirmed: false, received: BTreeSet::new() });
        let back = if matches!(origin, Origin::AttackStep(_)) { self.attacker_lane() } else { peer };
        self.transmit([lane, back], Packet { from: lane, to: peer, term, label: Body::Welcome.label(), origin });
    }

    fn on_welcome(&mut self, &Packet { from: peer, to: lane, .. }: &Packet, lock: &Term, key: &Term) {
        let endpoint = &mut self.endpoints[lane];
        let Some(opening) =
            endpoint.pending_handshakes.get_mut(&peer).filter(|opening| Term::PublicKey(opening.key) == *lock)
        else {
            return;
        };
        let held = std::mem::take(&mut opening.held);
        endpoint.pending_handshakes.remove(&peer);
        endpoint.sessions.push(Session { peer, key: key.clone(), is_confirmed: true, received: BTreeSet::new() });
        self.handshake_cost.handshakes += 1;
        for (since, body, origin) in held {
            self.handshake_cost.held_messages += 1;
            self.handshake_cost.longest_wait = self.handshake_cost.longest_wait.max(self.now - since);
            self.send(lane, peer, body, origin);
        }
    }
}
