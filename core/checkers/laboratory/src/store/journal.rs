//! The journal of a simulated run of a replicated store. It always records the operation history,
//! and records messages and annotations only for a space-time diagram.
//!
//! A recipe is a coordination pattern, such as a lock, that each client runs for several rounds.

use super::sim::Sim;
use super::state_machine::int_value;
use super::{RecipeKind, Step, Store};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::order::Sort as _;
use switchyard_diagram::{Mark, Message, Severity, Span, Text, ViolatedProperty, text};
use switchyard_history::{
    Access, Action, History, Model, Operation, Outcome, SourcePosition, Value,
};

/// The maximum number of messages, of marks (instantaneous events) and of spans (events with a
/// duration) in a recording. Later ones are dropped.
pub(super) const RECORDED_ITEMS_MAX: usize = 4_000;

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum JournalDetail {
    #[default]
    /// Only the operation history is recorded.
    History,
    /// Messages, marks and spans are recorded too.
    Diagram,
}

#[derive(Clone, Default)]
pub(super) struct Journal {
    pub detail: JournalDetail,
    pub has_transactions: bool,
    /// The history. An operation's outcome is `Unknown` until it is answered.
    pub operations: Vec<Operation>,
    /// The clients' key-value operations as steps of a script. They are recorded only with
    /// `JournalDetail::Diagram`.
    pub steps: Vec<Step>,
    pub messages: Vec<Message>,
    pub marks: Vec<Mark>,
    pub spans: Vec<Span>,
    /// The first violation of each safety property.
    pub violations: Vec<ViolatedProperty>,
    /// The number of operations whose outcome is unknown, because they timed out.
    pub timeout_count: usize,
    /// Whether an operation has timed out, and was sent again.
    pub has_resent_operation: bool,
    /// The position of each write in the store's write order, by key and value. A position is
    /// `(log index, 0)`, or `(timestamp, index in the history)` in a quorum store.
    pub write_ranks: BTreeMap<(String, u32), (u64, usize)>,
    /// Writes whose log entry was replaced by another after they were applied.
    pub replaced_writes: BTreeSet<(String, u32)>,
    /// The number of times that a client acquired a lock, the leadership or a permit, or passed a
    /// barrier.
    pub acquisition_count: usize,
    /// The maximum number of simultaneous holders.
    pub holders_max: usize,
    /// The arrivals at a barrier, as pairs of round and client.
    pub barrier_arrivals: BTreeSet<(u32, usize)>,
    /// The highest fencing token that the resource protected by the lock has accepted, and the
    /// client that sent it.
    pub newest_writer: Option<(u64, usize)>,
    /// The number of writes that the resource has refused.
    pub refused_writes: usize,
    /// The time of the first fault that named the leader while there was none.
    pub leader_missed_at: Option<Time>,
}

impl Journal {
    pub fn new(store: &Store, detail: JournalDetail) -> Self {
        Self { detail, has_transactions: store.has_transactions(), ..Self::default() }
    }

    /// Records a message that has not arrived yet. Returns its index, or `None` if it is not
    /// recorded.
    pub fn record_message(
        &mut self,
        (from, to): (usize, usize),
        sent: Time,
        label: &str,
    ) -> Option<usize> {
        (self.detail == JournalDetail::Diagram && self.messages.len() < RECORDED_ITEMS_MAX).then(
            || {
                self.messages.push(Message {
                    from,
                    to,
                    sent: sent.0 as i64,
                    arrived: None,
                    label: label.to_owned(),
                });
                self.messages.len() - 1
            },
        )
    }
}

impl Sim<'_> {
    /// Records the invocation of an operation and returns its index in the history.
    pub fn record_call(
        &mut self,
        client: usize,
        name: &'static str,
        key: &str,
        action: Action,
    ) -> usize {
        let key = if key.is_empty() { Value::Nil } else { key.into() };
        let called = self.now.0 as i64;
        let outcome = Outcome::Unknown;
        let location = SourcePosition::default();
        self.journal.operations.push(Operation {
            client,
            name,
            key,
            action,
            outcome,
            called,
            answered: None,
            place: location,
        });
        self.journal.operations.len() - 1
    }

    pub fn record_answer(&mut self, op: usize, outcome: Outcome) {
        let entry = &mut self.journal.operations[op];
        if outcome == Outcome::Unknown {
            let client = entry.client;
            self.journal.timeout_count += 1;
            self.record_timeout_mark(client);
        } else {
            entry.outcome = outcome;
            entry.answered = Some(self.now.0 as i64);
        }
    }

    pub fn record_timeout_mark(&mut self, client: usize) {
        self.record_mark(client, Severity::Fault, || text!("times out", "等待超时"));
    }

    pub fn record_mark(
        &mut self,
        participant: usize,
        severity: Severity,
        label: impl FnOnce() -> Text,
    ) {
        if self.journal.detail == JournalDetail::Diagram
            && self.journal.marks.len() < RECORDED_ITEMS_MAX
        {
            self.journal.marks.push(Mark {
                lane: participant,
                at: self.now.0 as i64,
                text: label(),
                severity,
            });
        }
    }

    pub fn record_span(
        &mut self,
        participant: usize,
        during: Range<Time>,
        severity: Severity,
        label: impl FnOnce() -> Text,
    ) {
        if self.journal.detail == JournalDetail::Diagram
            && self.journal.spans.len() < RECORDED_ITEMS_MAX
        {
            let from = during.start.0 as i64;
            let to = during.end.0 as i64;
            self.journal.spans.push(Span { lane: participant, from, to, text: label(), severity });
        }
    }

    /// Records the first violation of the safety property that the store promises under the name
    /// `property`.
    pub fn record_violation(&mut self, property: &'static str, text: Text) {
        if self.journal.violations.iter().all(|violation| violation.promise != property) {
            self.journal.violations.push(ViolatedProperty {
                promise: property,
                at: self.now.0 as i64,
                text,
            });
        }
    }

    /// Returns the history, or `None` for the recipes whose safety property has no history checker.
    pub fn history(&self) -> Option<History> {
        let (model, initial) = match self.store.recipe.as_ref().map(|recipe| recipe.kind) {
            Some(RecipeKind::Semaphore | RecipeKind::Barrier) => return None,
            Some(RecipeKind::Lock | RecipeKind::Election) => (Model::Lock, Value::Nil),
            Some(RecipeKind::Queue) => (Model::Queue, Value::Nil),
            None if self.journal.has_transactions => (Model::Transactions, int_value(0)),
            None | Some(RecipeKind::Configuration) => (Model::Register, int_value(0)),
        };
        let clients = self.participant_names[..self.first_node_index()]
            .iter()
            .map(|name| name.as_str().into())
            .collect();
        Some(History {
            model,
            initial,
            clients,
            operations: self.journal.operations.clone(),
            // Timestamps have no decimal places.
            decimals: 0,
        })
    }

    /// Returns the calls, replies and marks as sentences in time order, each with its time and
    /// severity. Acquire and release operations are left out.
    pub fn event_descriptions(&self) -> Vec<(i64, Severity, Text)> {
        let mut calls = Vec::new();
        let mut answers = Vec::new();
        let entries = self
            .journal
            .operations
            .iter()
            .filter(|operation| !matches!(operation.action, Action::Acquire | Action::Release));
        for entry in entries {
            let name = &self.participant_names[entry.client];
            let call = format_call(entry);
            calls.push((
                entry.called,
                Severity::Plain,
                text!("{name} calls {call}", "{name} 发起 {call}"),
            ));

            let reply_text = match &entry.outcome {
                Outcome::Ok(Value::Nil) => {
                    text!("{name}'s {call} is answered", "{name} 的 {call} 得到应答")
                }
                Outcome::Ok(value) => {
                    text!("{name}'s {call} returns {value}", "{name} 的 {call} 返回 {value}")
                }
                Outcome::Failed | Outcome::Unknown => {
                    text!("{name}'s {call} is refused", "{name} 的 {call} 被拒绝")
                }
            };
            answers.extend(entry.answered.map(|at| (at, Severity::Plain, reply_text)));
        }

        let marks = self.journal.marks.iter().map(|mark| {
            let name = &self.participant_names[mark.lane];
            let Text { en, zh } = &mark.text;
            // A mark's `tone` is its severity.
            (mark.at, mark.severity, text!("{name} {en}", "{name} {zh}"))
        });
        let mut events: Vec<_> = marks.chain(answers).chain(calls).collect();
        events.order_by_key(|(at, ..)| *at);

        let timed = |(at, severity, Text { en, zh }): (i64, Severity, Text)| {
            // Round to the nearest 100 µs.
            let time = Duration((at as u64 + 50) / 100 * 100);
            (at, severity, text!("At {time}, {en}.", "{time} 时，{zh}。"))
        };
        events.into_iter().map(timed).collect()
    }
}

fn format_call(entry: &Operation) -> String {
    let name = entry.name;
    let key = &entry.key;
    let access = |access: &Access| match access {
        Access::Read(key, Value::Nil) => format!("read {key}"),
        Access::Read(key, value) => format!("read {key} → {value}"),
        Access::Write(key, value) | Access::Append(key, value) => format!("write {key} = {value}"),
    };
    match &entry.action {
        Action::Write(value) => format!("{name} {key} = {value}"),
        Action::Cas(from, to) => format!("{name} {key} {from} → {to}"),
        Action::Add(value) => format!("{name} {value}"),
        Action::Take => name.to_owned(),
        Action::Transaction(accesses) => {
            format!("{name} [{}]", accesses.iter().map(access).collect::<Vec<_>>().join(", "))
        }
        _ => format!("{name} {key}"),
    }
}
