//! A finished Maelstrom-style test of a user's program, and the diagnostics that need only its
//! recorded messages.

use super::journal::{Address, Journal};
use super::{Abort, Script, TestSettings, format_seconds};
use crate::replicas::external::ReportCoverage;
use std::collections::BTreeMap;
use std::ops::Range;
use switchyard_base::clock::{Duration, Time};
use switchyard_history::workload::Entry;
use switchyard_own_raft::Failure;

/// The record of a finished run.
#[derive(Clone, Debug)]
pub struct Run {
    /// The run's settings.
    pub test: TestSettings,
    /// The calls that were made, each with its worker, and the faults.
    pub script: Script,
    /// The history of client operations and injected faults.
    pub history: Vec<Entry>,
    /// The reason that the run ended early, if it did.
    pub abort: Option<Abort>,
    /// The time at which initialisation finished, if it did.
    pub initialised_at: Option<Time>,
    /// The time at which the run ended.
    pub ended_at: Time,
    /// The delays caused by the machine, or `None` in virtual time.
    pub machine_lag: Option<MachineLag>,
    /// The first rule of Raft that the states which the nodes reported have broken, with its time.
    pub raft_failure: Option<(Time, Failure)>,
    pub(super) raft_coverage: ReportCoverage,
    /// The number of calls in the original script, some of which may have found no free worker.
    pub(super) planned_call_count: usize,
    /// A description of the first occurrence of each symptom.
    pub(super) symptoms: BTreeMap<Symptom, String>,
    /// All messages, in the order of sending.
    pub(super) journal: Journal,
    /// The history index of the invocation of each call in `script`.
    pub(super) invocations: Vec<usize>,
    /// The faults that took effect, each as its index in the script and its time range.
    pub(super) fault_periods: Vec<(usize, Range<Time>)>,
}

/// Delays in a real-time run that are caused by the machine rather than by the nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct MachineLag {
    /// The longest time by which the host was late for an event.
    pub host_delay_max: Duration,
    /// The mean time that a node waited for a processor whenever it had work.
    pub mean_wait: Duration,
    /// The largest share of the run that a node spent waiting for a processor.
    pub wait_share_max: f64,
}

/// A pattern in the messages that suggests a bug in the node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Symptom {
    MessageStorm,
    /// An answer's `in_reply_to` is not the `msg_id` of a request.
    NoReplyId,
    UnknownRequest,
    StaleRead,
}

impl Run {
    pub(super) fn record_symptom(
        &mut self,
        symptom: Symptom,
        sentence: impl FnOnce(&Self) -> String,
    ) {
        if !self.symptoms.contains_key(&symptom) {
            self.symptoms.insert(symptom, sentence(self));
        }
    }

    /// Describes where this run diverges from another run of the same script, or returns `None` if
    /// both sent the same messages at the same times.
    pub fn divergence_from(&self, other: &Self) -> Option<String> {
        let runs = [self, other].map(|run| &run.journal.messages);
        let sent = |id: usize| {
            runs.map(|run| run.get(id).map(|sent| (sent.at, sent.from, sent.to, &sent.json_line)))
        };
        let id = (0..runs[0].len().max(runs[1].len())).find(|id| sent(*id)[0] != sent(*id)[1])?;
        let [first, second] = [self, other].map(|run| match run.journal.messages.get(id) {
            Some(sent) => sent.describe(&run.test),
            None => format!("at {} it is over", format_seconds(run.ended_at)),
        });
        Some(format!(
            "2 runs of seed {} diverge at message {id}: in one, {first}; in the other, {second}",
            self.script.seed
        ))
    }

    /// Returns every message as a line of text, with its time and its delivery outcome.
    pub fn message_lines(&self) -> impl Iterator<Item = String> {
        self.journal
            .messages
            .iter()
            .map(|sent| format!("{} ({})", sent.describe(&self.test), sent.delivery.describe()))
    }

    /// Returns the nodes that have sent nothing since they were sent a client request that timed
    /// out, each with that request.
    pub fn silent_nodes(&self) -> Vec<(usize, String)> {
        let messages = &self.journal.messages;
        let silent = |node| {
            let last = messages.iter().rposition(|sent| sent.from == Address::Node(node))?;
            let request = messages[last..]
                .iter()
                .find(|sent| sent.to == Address::Node(node) && sent.from.is_client())?;
            (request.at + self.test.client_timeout() <= self.ended_at)
                .then(|| (node, request.describe(&self.test)))
        };
        (0..self.test.nodes.len()).filter_map(silent).collect()
    }
}
