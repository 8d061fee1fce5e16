//! The replicated state machine: a map with the operations and error codes of Maelstrom's workload
//! `lin-kv`.
//!
//! Keys and values are JSON, kept as canonical text. [`Command`] and [`Store`] are part of the
//! log's format.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use switchyard_api::consensus::RequestId;
use switchyard_api::ids::ReplicaId;

/// The limit on all keys and values together. The limit decides which logged writes take effect, so
/// changing it changes the meaning of existing logs.
const STORE_BYTES_MAX: usize = 1_000_000;

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Operation {
    Read { key: String },
    Write { key: String, value: String },
    Cas { key: String, from: String, to: String },
}

/// An operation in the log. Its proposer recognizes it by the request id, and answers when it is
/// applied.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Command {
    pub proposer: ReplicaId,
    pub id: RequestId,
    pub operation: Operation,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    Value(String),
    Written,
    Swapped,
    Error { code: u8, text: String },
}

/// Maelstrom's error codes. Every code except `Timeout` promises that the operation did not and
/// will not happen.
#[derive(Clone, Copy)]
pub enum ErrorCode {
    Timeout = 0,
    NotSupported = 10,
    Unavailable = 11,
    Malformed = 12,
    Abort = 14,
    KeyDoesNotExist = 20,
    PreconditionFailed = 22,
}

impl ErrorCode {
    pub fn with_message(self, text: impl Into<String>) -> Outcome {
        Outcome::Error { code: self as u8, text: text.into() }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(from = "BTreeMap<String, String>", into = "BTreeMap<String, String>")]
pub struct Store {
    values: BTreeMap<String, String>,
    /// The total length of all keys and values, kept in step with `values`.
    bytes: usize,
}

impl Store {
    pub fn size_bytes(&self) -> usize {
        self.bytes
    }

    pub fn read(&self, key: &str) -> Outcome {
        match self.values.get(key) {
            Some(value) => Outcome::Value(value.clone()),
            None => {
                ErrorCode::KeyDoesNotExist.with_message(format!("the key {key} does not exist"))
            }
        }
    }

    pub fn apply(&mut self, operation: &Operation) -> Outcome {
        match operation {
            Operation::Read { key } => self.read(key),
            Operation::Write { key, value } => self.insert(key, value, Outcome::Written),
            Operation::Cas { key, from, to } => match self.read(key) {
                Outcome::Value(value) if value == *from => self.insert(key, to, Outcome::Swapped),
                Outcome::Value(value) => ErrorCode::PreconditionFailed
                    .with_message(format!("expected {from}, found {value}")),
                error => error,
            },
        }
    }

    fn insert(&mut self, key: &str, value: &str, success: Outcome) -> Outcome {
        let freed = self.values.get(key).map_or(0, |old| key.len() + old.len());
        let bytes = self.bytes - freed + key.len() + value.len();
        if bytes > STORE_BYTES_MAX {
            return ErrorCode::Abort.with_message(format!(
                "the store is full: it holds at most {STORE_BYTES_MAX} bytes"
            ));
        }
        self.bytes = bytes;
        self.values.insert(key.to_owned(), value.to_owned());
        success
    }
}

impl From<BTreeMap<String, String>> for Store {
    fn from(values: BTreeMap<String, String>) -> Self {
        let bytes = values.iter().map(|(key, value)| key.len() + value.len()).sum();
        Self { values, bytes }
    }
}

impl From<Store> for BTreeMap<String, String> {
    fn from(store: Store) -> Self {
        store.values
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_store_refuses_to_grow_also_after_a_snapshot() {
        let write =
            |key: &str, length| Operation::Write { key: key.to_owned(), value: "1".repeat(length) };
        let mut store = Store::default();
        assert_eq!(store.apply(&write("1", STORE_BYTES_MAX - 1)), Outcome::Written);
        let mut restored: Store = serde_json::from_value(serde_json::json!(store)).unwrap();
        assert!(matches!(restored.apply(&write("2", 1)), Outcome::Error { code: 14, .. }));
        assert_eq!(restored.apply(&write("1", 1)), Outcome::Written);
        assert_eq!(restored.apply(&write("2", 1)), Outcome::Written);
    }
}
