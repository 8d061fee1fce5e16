//! The journal of a run: always the history, and messages and marks only for a picture.

use super::machine::int;
use super::sim::Sim;
use super::{Kind, Step, Store};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::order::Sort as _;
use switchyard_diagram::{Mark, Message, Severity, Span, Text, ViolatedProperty, text};
use switchyard_history::{Access, Action, History, Model, Operation, Outcome, Place, Value};

/// A recording keeps the first so many messages, marks and spans.
pub(super) const DRAWN_MAX: usize = 4_000;

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum JournalDetail {
    #[default]
    History,
    Drawn,
}

#[derive(Clone, Default)]
pub(super) struct Journal {
    pub detail: JournalDetail,
    pub has_transactions: bool,
    /// The history; an operation is unknown until it is answered.
    pub operations: Vec<Operation>,
    /// The operations as steps of a script.
    pub steps: Vec<Step>,
    pub messages: Vec<Message>,
    pub marks: Vec<Mark>,
    pub spans: Vec<Span>,
    /// The first violation of each safety property.
    pub violations: Vec<ViolatedProperty>,
    pub timeouts: usize,
    /// By key and value, the place of each write in the store's order.
    pub write_ranks: BTreeMap<(String, u32), (u64, usize)>,
    /// Writes whose place in the log another entry took after they were applied.
    pub replaced_writes: BTreeSet<(String, u32)>,
    /// How often a client got what it waited for, and the most clients that held it at once.
    pub grants: usize,
    pub holders_max: usize,
    /// The rounds of a barrier, each with a client that has come to it.
    pub barrier_arrivals: BTreeSet<(u32, usize)>,
    /// The highest token that the resource has taken with its client, and how many writes it has refused.
    pub newest_writer: Option<(u64, usize)>,
    pub refused_writes: usize,
}

impl Journal {
    pub fn new(store: &Store, detail: JournalDetail) -> Self {
        Self { detail, has_transactions: store.has_transactions(), ..Self::default() }
    }

    /// Notes a message that has not arrived yet, and gives its place.
    pub fn record_message(&mut self, (from, to): (usize, usize), sent: Time, label: &str) -> Option<usize> {
        (self.detail == JournalDetail::Drawn && self.messages.len() < DRAWN_MAX).then(|| {
            self.messages.push(Message { from, to, sent: sent.0 as i64, arrived: None, label: label.to_owned() });
            self.messages.len() - 1
        })
    }
}

impl Sim<'_> {
    /// Notes the call of an operation, and gives its place in the history.
    pub fn record_call(&mut self, client: usize, name: &'static str, key: &str, action: Action) -> usize {
        let key = if key.is_empty() { Value::Nil } else { key.into() };
        let called = self.now.0 as i64;
        let outcome = Outcome::Unknown;
        let place = Place::default();
        self.journal.operations.push(Operation { client, name, key, action, outcome, called, answered: None, place });
        self.journal.operations.len() - 1
    }

    pub fn record_answer(&mut self, op: usize, outcome: Outcome) {
        let entry = &mut self.journal.operations[op];
        if outcome == Outcome::Unknown {
            let client = entry.client;
            self.journal.timeouts += 1;
            self.mark(client, Severity::Fault, || text!("times out", "等待超时"));
        } else {
            entry.outcome = outcome;
            entry.answered = Some(self.now.0 as i64);
        }
    }

    pub fn mark(&mut self, lane: usize, tone: Severity, words: impl FnOnce() -> Text) {
        if self.journal.detail == JournalDetail::Drawn && self.journal.marks.len() < DRAWN_MAX {
            self.journal.marks.push(Mark { lane, at: self.now.0 as i64, text: words(), tone });
        }
    }

    pub fn span(&mut self, lane: usize, during: Range<Time>, tone: Severity, words: impl FnOnce() -> Text) {
        if self.journal.detail == JournalDetail::Drawn && self.journal.spans.len() < DRAWN_MAX {
            let from = during.start.0 as i64;
            let to = during.end.0 as i64;
            self.journal.spans.push(Span { lane, from, to, text: words(), tone });
        }
    }

    pub fn record_violation(&mut self, promise: &'static str, text: Text) {
        if self.journal.violations.iter().all(|broken| broken.promise != promise) {
            self.journal.violations.push(ViolatedProperty { promise, at: self.now.0 as i64, text });
        }
    }

    /// None for the recipes whose safety property no checker of histories has.
    pub fn history(&self) -> Option<History> {
        let (model, initial) = match self.store.recipe.as_ref().map(|recipe| recipe.kind) {
            Some(Kind::Semaphore | Kind::Barrier) => return None,
            Some(Kind::Lock | Kind::Election) => (Model::Lock, Value::Nil),
            Some(Kind::Queue) => (Model::Queue, Value::Nil),
            None if self.journal.has_transactions => (Model::Transactions, int(0)),
            None | Some(Kind::Configuration) => (Model::Register, int(0)),
        };
        let clients = self.lane_names[..self.first_node()].iter().map(|name| name.as_str().into()).collect();
        Some(History { model, initial, clients, operations: self.journal.operations.clone(), decimals: 0 })
    }

    /// Calls, answers and marks as sentences in the order of time, each with its moment and how it stands out.
    pub fn sentences(&self) -> Vec<(i64, Severity, Text)> {
        let mut calls = Vec::new();
        let mut answers = Vec::new();
        let entries =
            self.journal.operations.iter().filter(|it| !matches!(it.action, Action::Acquire | Action::Release));
        for entry in entries {
            let name = &self.lane_names[entry.client];
            let what = format_call(entry);
            calls.push((entry.called, Severity::Plain, text!("{name} calls {what}", "{name} 发起 {what}")));
            let words = match &entry.outcome {
                Outcome::Ok(Value::Nil) => text!("{name}'s {what} is answered", "{name} 的 {what} 得到应答"),
                Outcome::Ok(value) => text!("{name}'s {what} returns {value}", "{name} 的 {what} 返回 {value}"),
                Outcome::Failed | Outcome::Unknown => text!("{name}'s {what} is refused", "{name} 的 {what} 被拒绝"),
            };
            answers.extend(entry.answered.map(|at| (at, Severity::Plain, words)));
        }
        let marks = self.journal.marks.iter().map(|mark| {
            let name = &self.lane_names[mark.lane];
            let Text { en, zh } = &mark.text;
            (mark.at, mark.tone, text!("{name} {en}", "{name} {zh}"))
        });
        let mut all: Vec<_> = marks.chain(answers).chain(calls).collect();
        all.order_by_key(|(at, ..)| *at);
        let timed = |(at, tone, Text { en, zh }): (i64, Severity, Text)| {
            let time = Duration((at as u64 + 50) / 100 * 100);
            (at, tone, text!("At {time}, {en}.", "{time} 时，{zh}。"))
        };
        all.into_iter().map(timed).collect()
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
