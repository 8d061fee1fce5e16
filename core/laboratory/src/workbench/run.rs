//! A finished run, and what its journal tells without a checker.

use super::journal::{Address, Journal};
use super::{Abort, Script, Test, format_seconds};
use std::collections::BTreeMap;
use std::ops::Range;
use switchyard_base::clock::{Duration, Time};
use switchyard_history::workload::Entry;

/// What happened in a run.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Run {
    /// Its settings.
    pub test: Test,
    /// The calls that were made, each with its worker, and the faults.
    pub script: Script,
    /// What the clients saw, and the nemesis did.
    pub history: Vec<Entry>,
    /// Why it ended early, if it did.
    pub abort: Option<Abort>,
    /// When the initialisation was over, if it ever was.
    pub initialised_at: Option<Time>,
    /// When the run was over.
    pub ended_at: Time,
    /// How far the machine fell behind; none in virtual time.
    pub lag: Option<Lag>,
    /// The number of calls in the script that was played, of which some may have found no free worker.
    pub(super) planned_count: usize,
    /// The first sign of each kind of mistake, as a sentence.
    pub(super) symptoms: BTreeMap<Symptom, String>,
    pub(super) journal: Journal,
    /// For each call of the script, the index of its invocation in the history.
    pub(super) invocations: Vec<usize>,
    /// The faults that took effect: each one's place in the script, and when it lasted.
    pub(super) outages: Vec<(usize, Range<Time>)>,
}

/// Delays in real time that are the machine's and not the nodes'.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Lag {
    /// The longest time by which the host was late for an event.
    pub host_delay_max: Duration,
    /// The mean time that a node waited for a processor whenever it had work.
    pub mean_wait: Duration,
    /// The largest share of the run that a node spent waiting for a processor.
    pub wait_share_max: f64,
}

/// Something in the messages that points at a mistake.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Symptom {
    MessageStorm,
    NoReplyId,
    WrongMessageId,
    UnknownRequest,
    StaleRead,
}

impl Run {
    pub(super) fn note_symptom(&mut self, sign: Symptom, sentence: impl FnOnce(&Self) -> String) {
        if !self.symptoms.contains_key(&sign) {
            self.symptoms.insert(sign, sentence(self));
        }
    }

    /// Where this run and another of the same script part; none if all their messages are the same.
    pub fn divergence_from(&self, other: &Self) -> Option<String> {
        let runs = [self, other].map(|run| &run.journal.messages);
        let sent = |id: usize| runs.map(|run| run.get(id).map(|sent| (sent.at, sent.from, sent.to, &sent.line)));
        let id = (0..runs[0].len().max(runs[1].len())).find(|id| sent(*id)[0] != sent(*id)[1])?;
        let [first, second] = [self, other].map(|run| match run.journal.messages.get(id) {
            Some(sent) => sent.describe(&run.test),
            None => format!("at {} it is over", format_seconds(run.ended_at)),
        });
        Some(format!(
            "2 runs of seed {} part at message {id}: in one, {first}; in the other, {second}",
            self.script.seed
        ))
    }

    /// Every message as a line of text, with its time and its fate.
    pub fn message_lines(&self) -> impl Iterator<Item = String> {
        self.journal.messages.iter().map(|sent| format!("{} ({})", sent.describe(&self.test), sent.delivery.describe()))
    }

    /// The nodes that have sent nothing since they were handed a client's request that timed out, with that request.
    pub fn silent_nodes(&self) -> Vec<(usize, String)> {
        let messages = &self.journal.messages;
        let silent = |node| {
            let last = messages.iter().rposition(|sent| sent.from == Address::Node(node))?;
            let asked = messages[last..].iter().find(|sent| sent.to == Address::Node(node) && sent.from.is_client())?;
            (asked.at + self.test.client_timeout() <= self.ended_at).then(|| (node, asked.describe(&self.test)))
        };
        (0..self.test.nodes.len()).filter_map(silent).collect()
    }
}
