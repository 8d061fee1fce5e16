//! A student's message, with the fields that the paper's figure 2 gives it.

use super::fields::{Fields, whole_number};
use super::finding::Finding;
use serde_json::{Map, Value};
use switchyard_diagram::text;
use switchyard_own_raft::{Entry, MessageKind, NodeState};

/// A message that a handler has sent. The fields that its kind lacks are zero or empty.
#[derive(Debug)]
pub(super) struct Message {
    pub to: usize,
    pub kind: MessageKind,
    pub term: u64,
    /// The whole message, including the student's own fields.
    pub json: String,
    /// The `candidateId` or `leaderId` of a request, if it has one.
    pub claimed_sender: Option<usize>,
    /// The `voteGranted` or `success` of a reply.
    pub granted: bool,
    /// The `lastLogIndex` or `prevLogIndex` of a request.
    pub log_index: u64,
    /// The `lastLogTerm` or `prevLogTerm` of a request. It is 0 if the index is.
    pub log_term: u64,
    pub entries: Vec<Entry>,
    pub leader_commit: u64,
    /// The term and the index of the sender's last entry, whatever the message claims.
    pub sender_log_end: (u64, u64),
}

impl Message {
    /// Reads a message of a node in the state `sender`. Returns it with the first problem in the
    /// fields that only replication needs.
    pub fn read(
        fields: &Fields,
        to: usize,
        sender: &NodeState,
        names: &[String],
    ) -> Result<(Self, Option<Finding>), Box<Finding>> {
        let name = fields.text("type");
        let Some(kind) = MessageKind::ALL.into_iter().find(|kind| name == Some(kind.name())) else {
            let expected = text!(
                "\"RequestVote\", \"AppendEntries\", or one of them followed by \"Reply\"",
                "\"RequestVote\"、\"AppendEntries\"，或在它们后面加上 \"Reply\""
            );
            return Err(fields.wrong("type", expected));
        };
        let mut message = Self {
            to,
            kind,
            term: fields.number("term")?,
            json: fields.value.to_string(),
            claimed_sender: None,
            granted: false,
            log_index: 0,
            log_term: 0,
            entries: Vec::new(),
            leader_commit: 0,
            sender_log_end: (sender.last_term(), sender.last_index()),
        };

        match kind {
            MessageKind::RequestVote => message.read_sender(fields, "candidateId", names)?,
            MessageKind::AppendEntries => message.read_sender(fields, "leaderId", names)?,
            MessageKind::RequestVoteReply => message.granted = fields.boolean("voteGranted")?,
            MessageKind::AppendEntriesReply => {}
        }
        let problem = message.read_replication_fields(fields).err();
        Ok((message, problem.map(|problem| *problem)))
    }

    /// Returns the index of the last entry that the message carries, or else its `prevLogIndex`.
    pub fn last_index(&self) -> u64 {
        self.log_index + self.entries.len() as u64
    }

    /// Returns whether a field of the student's own, such as `lastTerm`, names this `term`.
    pub fn has_own_term(&self, term: u64) -> bool {
        let fields: Map<String, Value> = serde_json::from_str(&self.json).unwrap_or_default();
        fields.iter().any(|(name, value)| {
            name.ends_with("Term") && name != "prevLogTerm" && value.as_u64() == Some(term)
        })
    }

    /// Returns the entry that the message carries for `index`.
    pub fn entry(&self, index: u64) -> Option<Entry> {
        let position = usize::try_from(index.checked_sub(self.log_index + 1)?).ok()?;
        self.entries.get(position).copied()
    }

    fn read_sender(
        &mut self,
        fields: &Fields,
        name: &'static str,
        names: &[String],
    ) -> Result<(), Box<Finding>> {
        self.claimed_sender = names.iter().position(|other| fields.text(name) == Some(other));
        if self.claimed_sender.is_none() && fields.has(name) {
            return Err(fields.wrong(name, text!("the sender's id", "发送者的 id")));
        }
        Ok(())
    }

    fn read_replication_fields(&mut self, fields: &Fields) -> Result<(), Box<Finding>> {
        match self.kind {
            MessageKind::RequestVote => {
                self.read_position(fields, "lastLogIndex", "lastLogTerm")?;
            }
            MessageKind::AppendEntries => {
                self.read_position(fields, "prevLogIndex", "prevLogTerm")?;
                self.entries = fields.entries("entries")?;
                self.leader_commit = fields.number("leaderCommit")?;
            }
            MessageKind::AppendEntriesReply => self.granted = fields.boolean("success")?,
            MessageKind::RequestVoteReply => {}
        }
        Ok(())
    }

    fn read_position(
        &mut self,
        fields: &Fields,
        index: &'static str,
        term: &'static str,
    ) -> Result<(), Box<Finding>> {
        if index == "prevLogIndex"
            && fields.get(index).and_then(whole_number).is_some_and(|index| index < 0)
        {
            let expected = text!(
                "at least 0. A refusal can arrive late or twice, so never lower nextIndex below matchIndex + 1",
                "非负整数。拒绝的回复可能迟到或重复，所以不要把 nextIndex 降到 matchIndex + 1 以下"
            );
            return Err(fields.wrong(index, expected));
        }

        self.log_index = fields.number(index)?;
        // The paper gives index 0 no term, and students use 0, -1, null or nothing.
        if self.log_index > 0 {
            self.log_term = fields.number(term)?;
        }
        Ok(())
    }
}
