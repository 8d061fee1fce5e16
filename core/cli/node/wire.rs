//! The messages of Maelstrom, Jepsen's workbench for distributed systems: parsing the requests of
//! clients, and formatting the replies.

use super::store::{ErrorCode, Operation, Outcome};
use anyhow::{Context as _, Result, ensure};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use switchyard_api::consensus::CONTROL_NODES_MAX;
use switchyard_api::hint::truncate_for_message;
use switchyard_api::ids::ReplicaId;

/// The maximum length of a key or a value, as JSON.
const ITEM_BYTES_MAX: usize = 1_000;
const NAME_BYTES_MAX: usize = 64;

#[derive(Serialize, Deserialize)]
pub struct Envelope {
    pub src: String,
    pub dest: String,
    pub body: Value,
}

impl Envelope {
    pub fn kind(&self) -> &str {
        self.body["type"].as_str().unwrap_or_default()
    }

    pub fn return_address(&self) -> Result<ReturnAddress> {
        ensure!(self.body["in_reply_to"].is_null(), "expected a request, found a reply");
        let longest = self.src.len().max(self.dest.len());
        ensure!(
            longest <= NAME_BYTES_MAX,
            "expected names of at most {NAME_BYTES_MAX} bytes in src and dest"
        );
        let msg_id = self.body["msg_id"].as_i64().context("expected an integer in msg_id")?;
        Ok(ReturnAddress { client: self.src.clone(), node: self.dest.clone(), msg_id })
    }

    /// Returns the requested operation, or the error that answers the request.
    pub fn operation(&self) -> Result<Operation, Outcome> {
        match self.kind() {
            "read" => Ok(Operation::Read { key: self.canonical_field("key")? }),
            "write" => Ok(Operation::Write {
                key: self.canonical_field("key")?,
                value: self.canonical_field("value")?,
            }),
            "cas" if self.body["create_if_not_exists"] == true => Err(ErrorCode::NotSupported
                .with_message("create_if_not_exists is not supported: write the key first")),
            "cas" => Ok(Operation::Cas {
                key: self.canonical_field("key")?,
                from: self.canonical_field("from")?,
                to: self.canonical_field("to")?,
            }),
            other => Err(ErrorCode::NotSupported.with_message(format!(
                "expected read, write or cas, found {:?}",
                truncate_for_message(other)
            ))),
        }
    }

    /// Returns `field` as JSON text with sorted keys, so that equal values have equal texts.
    fn canonical_field(&self, field: &str) -> Result<String, Outcome> {
        let Some(mut value) = self.body.get(field).cloned() else {
            return Err(ErrorCode::Malformed.with_message(format!("the field {field} is missing")));
        };
        value.sort_all_objects();
        let text = value.to_string();
        if text.len() > ITEM_BYTES_MAX {
            return Err(ErrorCode::Malformed
                .with_message(format!("the field {field} exceeds {ITEM_BYTES_MAX} bytes")));
        }
        Ok(text)
    }
}

/// The parts of a client's request that its reply needs.
pub struct ReturnAddress {
    client: String,
    node: String,
    msg_id: i64,
}

impl ReturnAddress {
    pub fn reply(self, mut body: Value) -> Envelope {
        body["in_reply_to"] = self.msg_id.into();
        Envelope { src: self.node, dest: self.client, body }
    }

    pub fn reply_with_outcome(self, outcome: Outcome) -> Envelope {
        self.reply(match outcome {
            Outcome::Value(text) => {
                let value = serde_json::from_str(&text).unwrap_or(Value::String(text));
                json!({"type": "read_ok", "value": value})
            }
            Outcome::Written => json!({"type": "write_ok"}),
            Outcome::Swapped => json!({"type": "cas_ok"}),
            Outcome::Error { code, text } => json!({"type": "error", "code": code, "text": text}),
        })
    }
}

/// The names that `init` gives to this node and to its cluster.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Members {
    pub node_id: String,
    /// The names of all nodes. Invariant: they are sorted and distinct, and include `node_id`. A
    /// name's index is its replica ID.
    pub node_ids: Vec<String>,
}

impl Members {
    pub fn from_init(body: &Value) -> Result<Self> {
        let mut members = Self::deserialize(body)?;
        let names = &mut members.node_ids;
        ensure!(
            names.len() <= CONTROL_NODES_MAX as usize,
            "expected at most {CONTROL_NODES_MAX} names in node_ids"
        );
        names.sort();
        ensure!(names.windows(2).all(|pair| pair[0] != pair[1]), "a name occurs twice in node_ids");
        ensure!(names.contains(&members.node_id), "node_id is not among node_ids");
        // A node's name becomes the name of its log file.
        let is_allowed = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
        for name in names {
            ensure!(
                (1..=NAME_BYTES_MAX).contains(&name.len()) && name.chars().all(is_allowed),
                "expected a name of 1 to {NAME_BYTES_MAX} letters, digits, dots, hyphens or underscores, found {:?}",
                truncate_for_message(name)
            );
        }
        Ok(members)
    }

    pub fn replica_id(&self, name: &str) -> Option<ReplicaId> {
        self.node_ids
            .iter()
            .position(|candidate| candidate == name)
            .map(|index| ReplicaId(index as u8))
    }
}
