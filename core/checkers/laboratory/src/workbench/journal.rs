//! The journal: every message of a run with its delivery outcome, and the message counts that
//! Maelstrom reports.

use super::services::SERVICES;
use super::{TestSettings, format_seconds};
use serde_json::Value;
use std::sync::Arc;
use switchyard_base::clock::Time;
use switchyard_base::hint::truncate_chars;
use switchyard_history::workload::Edn;

/// The maximum number of messages in a run. Exceeding it aborts the run.
pub(super) const MESSAGES_MAX: usize = 4_000_000;
/// The maximum number of bytes of message text to keep. Later messages are recorded without their
/// text.
const BYTES_MAX: usize = 256_000_000;

/// The sender or receiver of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Address {
    Node(usize),
    /// A built-in service, such as a key-value store, by its index in `SERVICES`.
    Service(usize),
    Client(usize),
}

impl Address {
    pub fn name(self, test: &TestSettings) -> String {
        match self {
            Self::Node(node) => test.nodes[node].clone(),
            Self::Service(service) => SERVICES[service].to_owned(),
            Self::Client(number) => format!("c{number}"),
        }
    }

    pub fn is_client(self) -> bool {
        matches!(self, Self::Client(_))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Delivery {
    /// The message is in flight, or is waiting for a node that is paused or starting.
    Pending,
    Arrived(Time),
    LinkCut,
    Lost,
    /// The receiver was down.
    ReceiverDown,
}

impl Delivery {
    pub fn describe(self) -> String {
        match self {
            Self::Pending => "on its way at the end".to_owned(),
            Self::Arrived(at) => format!("arrives at {}", format_seconds(at)),
            Self::LinkCut => "cut".to_owned(),
            Self::Lost => "lost".to_owned(),
            Self::ReceiverDown => "its receiver is down".to_owned(),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SentMessage {
    pub at: Time,
    /// The actual sender. A node that forwards a request may give the client as `src`.
    pub from: Address,
    pub to: Address,
    /// Whether neither `src` nor `dest` is a client.
    pub is_between_servers: bool,
    pub delivery: Delivery,
    /// The message's JSON text, or `None` if it was not kept.
    pub json_line: Option<Arc<str>>,
}

impl SentMessage {
    /// Returns the message's body, or null if its text was not kept.
    pub fn body(&self) -> Value {
        let message =
            self.json_line.as_ref().and_then(|line| serde_json::from_str::<Value>(line).ok());
        message.map(|mut message| message["body"].take()).unwrap_or_default()
    }

    pub fn describe(&self, test: &TestSettings) -> String {
        let line = truncate_chars(self.json_line.as_deref().unwrap_or("a message"), 300);
        format!("at {} {} sends {line}", format_seconds(self.at), self.from.name(test))
    }
}

/// All messages in the order of sending. A message's index is its `id`.
#[derive(Clone, Debug, Default)]
pub(super) struct Journal {
    pub messages: Vec<SentMessage>,
    /// The ID of each message that arrived twice, with the time of its second arrival.
    pub duplicates: Vec<(usize, Time)>,
    /// The total length of all message texts so far.
    bytes: usize,
}

impl Journal {
    pub fn record(&mut self, mut sent: SentMessage) {
        self.bytes =
            self.bytes.saturating_add(sent.json_line.as_ref().map_or(0, |line| line.len()));
        if self.bytes > BYTES_MAX {
            sent.json_line = None;
        }
        self.messages.push(sent);
    }

    pub fn server_message_count(&self) -> usize {
        self.messages.iter().filter(|sent| sent.is_between_servers).count()
    }

    /// Returns the `net` section of the results, given the number of `operations` in the history.
    pub fn statistics(&self, operations: usize) -> Edn {
        let part = |is_counted: fn(&SentMessage) -> bool, operations: usize| {
            let counted = || self.messages.iter().filter(|sent| is_counted(sent));
            let duplicate_count =
                self.duplicates.iter().filter(|(id, _)| is_counted(&self.messages[*id])).count();
            let sent = counted().count();
            let received =
                counted().filter(|message| matches!(message.delivery, Delivery::Arrived(_)));
            let counts = [
                ("send-count", sent),
                ("recv-count", received.count() + duplicate_count),
                ("msg-count", sent),
            ];
            let ratio =
                (operations > 0).then(|| ("msgs-per-op", (sent as f64 / operations as f64).into()));
            Edn::map(counts.into_iter().map(|(name, count)| (name, count.into())).chain(ratio))
        };
        Edn::map([
            ("all", part(|_| true, operations)),
            ("clients", part(|sent| !sent.is_between_servers, 0)),
            ("servers", part(|sent| sent.is_between_servers, operations)),
            ("valid?", true.into()),
        ])
    }
}
