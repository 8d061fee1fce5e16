//! The clients of `kafka`: each has a position in the logs that it is assigned, polls from there, and commits what it got.
//!
//! Unlike Maelstrom's, a client starts a new key at its committed offset.

use super::generator::Operation;
use super::host::{Event, Host, Phase};
use crate::event_queue::DEFAULT_RANK;
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::clock::Duration;
use switchyard_history::workload::Kind;

/// How long the final polls go on, and the time between 2 of a worker.
const FINAL_POLL_DURATION: Duration = Duration::from_secs(10);
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// What all clients together know of each key.
#[derive(Default)]
pub(super) struct KafkaOffsets(BTreeMap<String, Log>);

#[derive(Default)]
struct Log {
    /// The highest offset that was acknowledged.
    sent: Option<i64>,
    /// The highest that was polled.
    polled: Option<i64>,
}

impl KafkaOffsets {
    /// The keys of an `assign`.
    pub fn keys_to_assign(&self, drawn: &[u64], unpolled: bool) -> BTreeSet<String> {
        let behind = self.0.iter().filter(|(_, log)| unpolled && log.polled < log.sent).map(|(key, _)| key.clone());
        drawn.iter().map(u64::to_string).chain(behind).collect()
    }
}

impl Host<'_> {
    pub fn assign(&mut self, worker: usize, keys: BTreeSet<String>) {
        self.invoke(worker, "assign", json!(keys));
        self.send_request(worker, "list_committed_offsets", json!({"keys": keys}));
    }

    pub fn rewind(&mut self, worker: usize) {
        self.invoke(worker, "assign", self.kafka_offsets.0.keys().map(String::as_str).collect());
        self.workers[worker].next_offsets = self.kafka_offsets.0.keys().map(|key| (key.clone(), 0)).collect();
        self.complete(worker, Kind::Ok, None, None);
    }

    /// `asked` is the value of the invocation, and `answer` has the form that `request` demands.
    pub fn on_kafka_answer(&mut self, worker: usize, request: &str, asked: Value, answer: Value) {
        let value = match request {
            "send" => {
                let key = &asked[0][1];
                let message = &asked[0][2];
                let log = self.kafka_offsets.0.entry(key.as_str().unwrap_or_default().to_owned()).or_default();
                log.sent = log.sent.max(answer.as_i64());
                Some(json!([["send", key, [answer, message]]]))
            }
            "list_committed_offsets" => {
                let keys = || asked.as_array().into_iter().flatten().filter_map(Value::as_str);
                let positions = &mut self.workers[worker].next_offsets;
                // Many nodes list -1 for a key without a commit.
                let position = |key: &str| positions.get(key).copied().or(answer[key].as_i64()).unwrap_or(0).max(0);
                *positions = keys().map(|key| (key.to_owned(), position(key))).collect();
                Some(Value::Object(keys().map(|key| (key.to_owned(), answer[key].clone())).collect()))
            }
            "poll" => {
                let (value, offsets) = self.on_polled(worker, answer);
                if !offsets.is_empty() {
                    self.workers[worker].uncommitted_poll = Some(value);
                    return self.send_request(worker, "commit_offsets", json!({"offsets": offsets}));
                }
                Some(value)
            }
            _ => self.workers[worker].uncommitted_poll.take(),
        };
        self.complete(worker, Kind::Ok, value, None);
    }

    /// Moves the worker's positions. Returns the value of the poll, and the highest offset that it has of each key.
    fn on_polled(&mut self, worker: usize, mut messages: Value) -> (Value, Map<String, Value>) {
        let mut offsets = Map::new();
        for (key, entries) in messages.as_object_mut().into_iter().flatten() {
            if entries.is_null() {
                *entries = json!([]);
            }
            let highest = entries.as_array().into_iter().flatten().filter_map(|entry| entry[0].as_i64()).max();
            let Some(highest) = highest else { continue };
            let position = self.workers[worker].next_offsets.entry(key.clone()).or_default();
            *position = highest.saturating_add(1).max(*position);
            let log = self.kafka_offsets.0.entry(key.clone()).or_default();
            log.polled = log.polled.max(Some(highest));
            offsets.insert(key.clone(), highest.into());
        }
        (json!([["poll", messages]]), offsets)
    }

    /// True when the worker's final polls have not reached the end of every log, and there is time for another.
    pub fn poll_again_later(&mut self, place: usize) -> bool {
        let (Phase::Final(began), worker) = (self.phase, &mut self.workers[place]) else { return false };
        let is_behind = |(key, log): (&String, &Log)| {
            log.sent.max(log.polled).is_some_and(|last| worker.next_offsets.get(key).is_none_or(|next| *next <= last))
        };
        if self.now + POLL_INTERVAL > began + FINAL_POLL_DURATION || !self.kafka_offsets.0.iter().any(is_behind) {
            return false;
        }
        // A poll without an answer has cost the worker its client, and the keys with it.
        worker.queue.extend(worker.next_offsets.is_empty().then_some((None, Operation::Rewind)));
        worker.queue.push_back((None, Operation::Poll));
        self.schedule(self.now + POLL_INTERVAL, DEFAULT_RANK, Event::Proceed(place));
        true
    }
}
