//! The protocol's messages as symbolic terms (in the Dolev-Yao model), and the reasons for which a
//! receiver refuses one.
//!
//! A [`SignedMessage`] is a list of its content, a credential and a signature; the last two may be
//! empty. The content is a [`MessageBody`] followed by any attached keys and secrets.

use super::Action;
use super::control::RaftMessage;
use super::scheduler::LogEntry;
use super::term::{Key, Nonce, Term};
use std::rc::Rc;
use switchyard_consensus::{Payload, raft};
use switchyard_diagram::{Text, text};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum MessageBody {
    /// Opens a handshake. An ephemeral public key is attached.
    Hello,
    /// Completes a handshake. The session key is attached, encrypted for the ephemeral key.
    Welcome,
    Command(Command),
    Heartbeat,
    /// A task's number, and the command that submitted it.
    Assign(u32, Command),
    /// Tells a worker to stop the task with this number.
    Stop(u32),
    /// Reports that the task with this number has finished.
    Done(u32),
    Raft(RaftMessage),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Command {
    pub client: usize,
    /// The client's sequence number.
    pub serial: u64,
    pub action: Action,
}

pub(super) struct SignedMessage {
    pub content: Term,
    pub credential: Term,
    pub signature: Term,
}

/// A statement signed by the authority: a certificate if the subject is a public key, or a token if
/// it is a nonce.
pub(super) struct Credential {
    /// The index of the client or node that owns the credential.
    pub participant: usize,
    pub subject: Term,
    pub expiry: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Refusal {
    NotEncrypted,
    /// The message cannot be decrypted or parsed.
    Unreadable,
    /// The session has already received an encrypted record with this number.
    ReplayedRecord,
    NoCertificate,
    CertificateExpired,
    NoToken,
    TokenExpired,
    NoSignature,
    /// The client's sequence number was used before.
    ReplayedSerial,
    InsufficientRole,
    QuotaExceeded,
    NotLeader,
}

impl MessageBody {
    /// Converts the body to a content term, attaching the confidential inputs of the tasks that it
    /// mentions.
    pub fn into_content(self) -> Term {
        let inputs: Vec<_> = match &self {
            Self::Command(command) | Self::Assign(_, command) => {
                command.secret_input().into_iter().collect()
            }
            Self::Raft(raft::Message::AppendEntries { entries, .. }) => entries
                .iter()
                .filter_map(|entry| match &entry.payload {
                    Payload::Command { command: LogEntry::Command { command, .. }, .. } => {
                        command.secret_input()
                    }
                    _ => None,
                })
                .collect(),
            _ => Vec::new(),
        };
        self.into_content_with_attachments(inputs)
    }

    pub fn into_content_with_attachments(
        self,
        attachments: impl IntoIterator<Item = Term, IntoIter: DoubleEndedIterator>,
    ) -> Term {
        Term::pair(Term::Payload(Rc::new(self)), Term::list(attachments))
    }

    pub fn from_content(content: &Term) -> Option<&Self> {
        if let Term::Payload(body) = content.items().first().copied()? { Some(body) } else { None }
    }

    pub fn is_handshake(&self) -> bool {
        matches!(self, Self::Hello | Self::Welcome)
    }

    pub fn label(&self) -> String {
        match self {
            Self::Hello | Self::Welcome | Self::Heartbeat => format!("{self:?}"),
            Self::Command(command) => command.action.label(),
            Self::Assign(task, _) => format!("Assign t{task}"),
            Self::Stop(task) => format!("Stop t{task}"),
            Self::Done(task) => format!("Done t{task}"),
            Self::Raft(raft::Message::RequestVote { .. }) => "RequestVote".to_owned(),
            Self::Raft(raft::Message::RequestVoteReply { granted: true, .. }) => "Vote".to_owned(),
            Self::Raft(raft::Message::RequestVoteReply { .. }) => "NoVote".to_owned(),
            Self::Raft(raft::Message::AppendEntries { .. }) => "Append".to_owned(),
            Self::Raft(_) => "AppendReply".to_owned(),
        }
    }
}

impl Command {
    fn secret_input(&self) -> Option<Term> {
        let input = Term::Nonce(Nonce::Input { client: self.client, serial: self.serial });
        matches!(self.action, Action::Submit { secret: true, .. }).then_some(input)
    }
}

impl SignedMessage {
    /// Signs `content` together with its receiver, so that the message cannot be reused on another
    /// link.
    pub fn signature(key: Key, to: usize, content: &Term) -> Term {
        Term::signed(key, Term::pair(Term::Name(to), content.clone()))
    }

    pub fn into_term(self) -> Term {
        Term::list([self.content, self.credential, self.signature])
    }

    pub fn from_term(term: &Term) -> Option<Self> {
        let [content, credential, signature] = term.items()[..] else { return None };
        Some(Self {
            content: content.clone(),
            credential: credential.clone(),
            signature: signature.clone(),
        })
    }
}

impl Credential {
    pub fn into_term(self) -> Term {
        Term::signed(
            Key::Authority,
            Term::list([Term::Name(self.participant), self.subject, Term::Number(self.expiry)]),
        )
    }

    /// Parses a credential. Returns `None` unless the authority has signed it for the owner
    /// `participant`.
    pub fn from_term(term: &Term, participant: usize) -> Option<Self> {
        let Term::Signed(Key::Authority, content) = term else { return None };
        let [&Term::Name(named), subject, &Term::Number(expiry)] = content.items()[..] else {
            return None;
        };
        (named == participant).then(|| Self { participant, subject: subject.clone(), expiry })
    }

    /// Returns the owner's signing key. Control nodes know the clients' keys in advance.
    pub fn key(&self) -> Key {
        if let Term::PublicKey(key) = self.subject {
            key
        } else {
            Key::Identity { participant: self.participant, generation: 0 }
        }
    }
}

impl Refusal {
    pub fn text(self) -> Text {
        match self {
            Self::NotEncrypted => text!("not encrypted", "未加密"),
            Self::Unreadable => text!("unknown session", "会话未知"),
            Self::ReplayedRecord => text!("record seen before", "该记录已收到过"),
            Self::NoCertificate => text!("no certificate", "没有证书"),
            Self::CertificateExpired => text!("certificate expired", "证书已过期"),
            Self::NoToken => text!("no token", "没有令牌"),
            Self::TokenExpired => text!("token expired", "令牌已过期"),
            Self::NoSignature => text!("no valid signature", "没有有效签名"),
            Self::ReplayedSerial => text!("sequence number used before", "序号已用过"),
            Self::InsufficientRole => text!("beyond the role", "超出角色权限"),
            Self::QuotaExceeded => text!("over the quota", "超出配额"),
            Self::NotLeader => text!("not the leader", "不是领导者"),
        }
    }
}
