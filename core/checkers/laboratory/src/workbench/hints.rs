//! Hints that accompany the verdict on a test of a user's node program: likely bugs in the program,
//! and caveats about an overloaded machine.

use super::run::Symptom;
use super::{FailureReason, Run, count_with_noun};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::clock::Duration;
use switchyard_history::workload::{Entry, Failure, Kind, Workload, operation_entry_indices};

/// The findings that mean only that something did not happen in time. All others hold however slow
/// the machine is.
const TIMING_FINDINGS: [&str; 8] = [
    "lost",
    "missing",
    "wrong-sum",
    "unseen",
    "no-final-read",
    "never-ok",
    "unavailable",
    "not-replicated",
];

/// The machine counts as overloaded if a node waits for a processor during more than this share of
/// the run.
const OVERLOAD_WAIT_SHARE: f64 = 0.1;

impl Run {
    /// Returns sentences about likely bugs. Some are included only if the run `has_failed`.
    pub(super) fn hints(&self, has_failed: bool) -> Vec<String> {
        let symptoms = self
            .symptoms
            .iter()
            .filter(|(symptom, _)| has_failed || **symptom != Symptom::StaleRead);
        let mut hints: Vec<_> = symptoms.map(|(_, sentence)| sentence.clone()).collect();
        if has_failed {
            hints.extend(self.describe_lost_append());
            // Final operations are those that run after the network has been healed.
            let late = self
                .history
                .iter()
                .filter(|entry| entry.is_final && entry.error == Some(Failure::Timeout))
                .count();
            if late > 0 {
                let operations = count_with_noun(late, "final operation");
                hints.push(format!("{operations} got no answer in time."));
            }
        }
        hints
    }

    /// Returns a clause that explains why a slow machine may have caused a real-time run's failure,
    /// if that is plausible.
    pub(super) fn timing_caveat(&self, reason: &FailureReason) -> Option<String> {
        let lag = self.machine_lag?;
        match reason.name.as_str() {
            // Latencies add up over hops, and messages on a timer are spread over fewer operations.
            "threshold" => self.overload_text().or_else(|| {
                if lag.mean_wait > Duration::from_millis(1) {
                    Some(format!("nodes waited {} for a processor", lag.mean_wait))
                } else if 2 * self.script.calls.len() < self.planned_call_count {
                    Some("most operations were dropped".to_owned())
                } else {
                    None
                }
            }),
            name if TIMING_FINDINGS.contains(&name) => self.overload_text(),
            _ => None,
        }
    }

    /// Returns a clause that describes how the machine fell behind, if it did.
    pub(super) fn overload_text(&self) -> Option<String> {
        let lag = self.machine_lag?;
        let starved = || {
            format!(
                "a node waited for a processor during {:.0} % of the run",
                lag.wait_share_max * 100.0
            )
        };
        let late = || format!("the host was up to {:.1} s late", lag.host_delay_max.as_secs_f64());
        (lag.wait_share_max > OVERLOAD_WAIT_SHARE)
            .then(starved)
            .or_else(|| (lag.host_delay_max > Duration::SECOND).then(late))
    }

    /// Returns the invocation and the outcome of each successful transaction, in invocation order.
    fn committed_transactions(&self) -> impl Iterator<Item = (&Entry, &Entry)> {
        let pairs = operation_entry_indices(&self.history).into_iter();
        let pairs = pairs
            .filter_map(|(call, outcome)| Some((&self.history[call], &self.history[outcome?])));
        pairs.filter(|(_, outcome)| outcome.kind == Kind::Ok)
    }

    fn describe_lost_append(&self) -> Option<String> {
        if self.test.workload != Workload::TxnListAppend {
            return None;
        }

        let mut appended = BTreeMap::<String, Vec<(&Value, &Entry)>>::new();
        for (call, outcome) in self.committed_transactions() {
            for step in steps(outcome) {
                // A step is `[function, key, value]`.
                let key = &step[1];
                let earlier = appended.entry(step[1].to_string()).or_default();
                let has = |item| step[2].as_array().is_some_and(|list| list.contains(item));
                if step[0] != "r" {
                    earlier.push((&step[2], outcome));
                } else if let Some((item, append)) =
                    earlier.iter().find(|(item, append)| append.time < call.time && !has(*item))
                {
                    let writer = &append.node;
                    let reader = &call.node;
                    return Some(format!(
                        "{writer} acknowledged the append of {item} to key {key}, and a later read of {reader} lacks it."
                    ));
                }
            }
        }
        None
    }

    /// Returns the first node that never read a value written through another node.
    pub(super) fn node_without_remote_reads(&self) -> Option<&str> {
        // A step is `[function, key, value]`.
        let key_and_value = |step: &Value| (step[1].as_u64(), step[2].as_u64());
        let invocations = self.history.iter().filter(|entry| entry.kind == Kind::Invoke);
        let writes = invocations.flat_map(|call| {
            steps(call).filter(|step| step[0] == "w").map(|step| (key_and_value(step), &call.node))
        });
        let writers: BTreeMap<_, _> = writes.collect();
        let reads_others = |outcome: &&Entry| {
            steps(outcome).any(|step| {
                writers.get(&key_and_value(step)).is_some_and(|writer| **writer != outcome.node)
            })
        };
        let connected: BTreeSet<_> = self
            .committed_transactions()
            .map(|(_, outcome)| outcome)
            .filter(reads_others)
            .map(|entry| &entry.node)
            .collect();
        self.test.nodes.iter().find(|node| !connected.contains(node)).map(String::as_str)
    }
}

/// Returns the steps of a transaction, each a JSON array of function, key and value.
fn steps(entry: &Entry) -> impl Iterator<Item = &Value> {
    entry.value.as_array().into_iter().flatten()
}
