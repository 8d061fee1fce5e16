//! The clients of Maelstrom's `kafka` workload: each has a position in the logs that it is
//! assigned, polls from there, and commits what it got. A worker issues operations through one
//! client at a time.
//!
//! Unlike Maelstrom's, a client starts a new key at its committed offset.

use super::generator::Operation;
use super::host::{Event, Host, Phase};
use crate::event_queue::DEFAULT_TIE_BREAK_RANK;
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::clock::Duration;
use switchyard_history::workload::Kind;

/// The maximum duration of the final polls.
const FINAL_POLL_DURATION: Duration = Duration::from_secs(10);
/// The time between two final polls of one worker.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// The highest offsets of each key, across all clients.
#[derive(Default)]
pub(super) struct KafkaOffsets(BTreeMap<String, HighestOffsets>);

#[derive(Default)]
struct HighestOffsets {
    /// The highest offset that was acknowledged.
    sent: Option<i64>,
    /// The highest offset that was polled.
    polled: Option<i64>,
}

impl KafkaOffsets {
    /// Returns the keys for an `assign` operation: the randomly `drawn` ones and, if `unpolled` is
    /// set, those with entries that nobody has polled.
    pub fn keys_to_assign(&self, drawn: &[u64], unpolled: bool) -> BTreeSet<String> {
        let unpolled_keys = self
            .0
            .iter()
            .filter(|(_, log)| unpolled && log.polled < log.sent)
            .map(|(key, _)| key.clone());
        drawn.iter().map(u64::to_string).chain(unpolled_keys).collect()
    }
}

impl Host<'_> {
    pub fn assign_keys(&mut self, worker: usize, keys: BTreeSet<String>) {
        self.record_invocation(worker, "assign", json!(keys));
        self.send_request(worker, "list_committed_offsets", json!({"keys": keys}));
    }

    pub fn rewind_offsets(&mut self, worker: usize) {
        self.record_invocation(
            worker,
            "assign",
            self.kafka_offsets.0.keys().map(String::as_str).collect(),
        );
        self.workers[worker].next_offsets =
            self.kafka_offsets.0.keys().map(|key| (key.clone(), 0)).collect();
        self.record_completion(worker, Kind::Ok, None, None);
    }

    /// Handles a reply in the `kafka` workload. `argument` is the invocation's value, and `answer`
    /// has been validated for `request`.
    pub fn on_kafka_answer(
        &mut self,
        worker: usize,
        request: &str,
        argument: Value,
        answer: Value,
    ) {
        let value = match request {
            "send" => {
                // The invocation's value is `[["send", key, message]]`.
                let key = &argument[0][1];
                let message = &argument[0][2];
                let log = self
                    .kafka_offsets
                    .0
                    .entry(key.as_str().unwrap_or_default().to_owned())
                    .or_default();
                log.sent = log.sent.max(answer.as_i64());
                Some(json!([["send", key, [answer, message]]]))
            }
            "list_committed_offsets" => {
                let keys = || argument.as_array().into_iter().flatten().filter_map(Value::as_str);
                let positions = &mut self.workers[worker].next_offsets;
                // Many nodes list -1 for a key without a commit.
                let position = |key: &str| {
                    positions.get(key).copied().or(answer[key].as_i64()).unwrap_or(0).max(0)
                };
                *positions = keys().map(|key| (key.to_owned(), position(key))).collect();
                Some(Value::Object(
                    keys().map(|key| (key.to_owned(), answer[key].clone())).collect(),
                ))
            }
            "poll" => {
                let (value, offsets) = self.on_polled(worker, answer);
                if !offsets.is_empty() {
                    self.workers[worker].uncommitted_poll = Some(value);
                    return self.send_request(
                        worker,
                        "commit_offsets",
                        json!({"offsets": offsets}),
                    );
                }
                Some(value)
            }
            _ => self.workers[worker].uncommitted_poll.take(),
        };

        self.record_completion(worker, Kind::Ok, value, None);
    }

    /// Advances the worker's offsets. Returns the poll's value for the history, and the highest
    /// polled offset of each key.
    fn on_polled(&mut self, worker: usize, mut messages: Value) -> (Value, Map<String, Value>) {
        let mut offsets = Map::new();
        for (key, entries) in messages.as_object_mut().into_iter().flatten() {
            if entries.is_null() {
                *entries = json!([]);
            }
            // Each entry is `[offset, message]`.
            let highest = entries
                .as_array()
                .into_iter()
                .flatten()
                .filter_map(|entry| entry[0].as_i64())
                .max();
            let Some(highest) = highest else { continue };
            let position = self.workers[worker].next_offsets.entry(key.clone()).or_default();
            *position = highest.saturating_add(1).max(*position);
            let log = self.kafka_offsets.0.entry(key.clone()).or_default();
            log.polled = log.polled.max(Some(highest));
            offsets.insert(key.clone(), highest.into());
        }
        (json!([["poll", messages]]), offsets)
    }

    /// Schedules another final poll if the worker has not reached the end of every log and time
    /// remains. Returns whether it did.
    pub fn poll_again_later(&mut self, worker_index: usize) -> bool {
        let (Phase::Final(began), worker) = (self.phase, &mut self.workers[worker_index]) else {
            return false;
        };
        let is_behind = |(key, log): (&String, &HighestOffsets)| {
            log.sent
                .max(log.polled)
                .is_some_and(|last| worker.next_offsets.get(key).is_none_or(|next| *next <= last))
        };
        if self.now + POLL_INTERVAL > began + FINAL_POLL_DURATION
            || !self.kafka_offsets.0.iter().any(is_behind)
        {
            return false;
        }
        // After an unanswered poll the worker has a new client with no assigned keys, so assign
        // them again.
        if worker.next_offsets.is_empty() {
            worker.queue.push_back((None, Operation::Rewind));
        }
        worker.queue.push_back((None, Operation::Poll));
        self.schedule(
            self.now + POLL_INTERVAL,
            DEFAULT_TIE_BREAK_RANK,
            Event::Proceed(worker_index),
        );
        true
    }
}
