//! The verdict on a Maelstrom-style test run of a user's node program, from the checkers' findings,
//! the test's performance thresholds and the recorded messages (the journal).

use super::clients::is_unhandled_failure;
use super::lost_value::LostValue;
use super::services::{KEY_DOES_NOT_EXIST, PRECONDITION_FAILED};
use super::{Run, Thresholds, count_with_noun, format_seconds};
use std::collections::BTreeMap;
use switchyard_base::clock::Time;
use switchyard_history::Holds;
use switchyard_history::workload::{
    Edn, Entry, Failure, Finding, Kind, Latencies, Report, Rules, Workload, check,
    operation_entry_indices,
};
use switchyard_own_raft::Rule;

/// The lenient and strict verdicts on a run, and its statistics.
#[derive(Clone, Debug)]
pub struct Verdict {
    /// The reason that the run is not valid under Maelstrom's rules or misses a threshold, if any.
    pub lenient_failure: Option<FailureReason>,
    /// The reason that the run is not valid under the strict rules, if any. Invariant: `Some` if
    /// `lenient_failure` is.
    pub strict_failure: Option<FailureReason>,
    /// A summary of what was checked.
    pub summary: String,
    /// Sentences about likely bugs in the node program.
    pub hints: Vec<String>,
    /// Sentences with the counts of operations, messages and faults, the latencies, and malformed
    /// answers.
    pub facts: Vec<String>,
    /// The contents of `results.edn`.
    pub results: Edn,
}

/// The reason that a run is not valid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailureReason {
    /// The kind of failure, such as `lost`.
    pub name: String,
    /// The certainty of the failure. Invariant: `Holds::No` or `Holds::Unknown`.
    pub holds: Holds,
    /// A description of the failure, without a full stop.
    pub sentence: String,
    /// The indices of the history entries that show the failure.
    pub(super) entries: Vec<usize>,
    /// The time of the last entry that shows the failure, or the end of the run if no entry does.
    pub(super) at: Time,
    /// The explanation of how a value was lost, if the failure is a lost value.
    pub(super) lost_value: Option<LostValue>,
}

impl Verdict {
    /// Returns the reason that the run is not valid under `rules`, or `None` if it is valid.
    pub fn failure_reason(&self, rules: Rules) -> Option<&FailureReason> {
        if rules == Rules::Strict {
            self.strict_failure.as_ref()
        } else {
            self.lenient_failure.as_ref()
        }
    }

    /// Formats the verdict under `rules`, with its reason.
    pub fn describe(&self, rules: Rules) -> String {
        match self.failure_reason(rules) {
            None => format!("Valid: {}.", self.summary),
            Some(FailureReason { holds: Holds::Unknown, sentence, .. }) => {
                format!("Unknown: {sentence}.")
            }
            Some(FailureReason { sentence, .. }) => format!("Invalid: {sentence}."),
        }
    }
}

/// Returns whether `entry` is a success, or an error that reports the state of a key.
fn is_served(entry: &Entry) -> bool {
    match entry.error {
        Some(Failure::Error(code, _)) => {
            matches!(u8::try_from(code), Ok(KEY_DOES_NOT_EXIST | PRECONDITION_FAILED))
        }
        _ => entry.kind == Kind::Ok,
    }
}

impl Run {
    /// Checks the history of a run that was not aborted.
    pub fn judge(&self) -> Verdict {
        let mut report = check(self.test.workload, &self.history, &self.test.checks);
        let operations = self.history.iter().filter(|entry| entry.kind == Kind::Invoke).count();
        let messages_per_operation =
            self.journal.server_message_count() as f64 / operations.max(1) as f64;
        let missed = self.test.thresholds.and_then(|thresholds| {
            thresholds.missed_text(messages_per_operation, report.stable_latencies)
        });

        let mut parts =
            vec![("net", self.journal.statistics(operations)), ("exceptions", self.exceptions())];
        if let Some(thresholds) = self.test.thresholds {
            parts.push(("thresholds", thresholds.result_edn(missed.as_deref())));
        }

        if self.raft_coverage.report_count > 0 {
            let reason = self.raft_failure_reason();
            let explanation = reason.map(|reason| ("explanation", reason.sentence.as_str().into()));
            let validity = ("valid?", explanation.is_none().into());
            parts.push(("raft", Edn::map([validity].into_iter().chain(explanation))));
        }

        let run_failure = |name: &str, sentence| FailureReason {
            name: name.to_owned(),
            holds: Holds::No,
            sentence,
            entries: Vec::new(),
            at: self.ended_at,
            lost_value: None,
        };
        let missed = missed.map(|sentence| run_failure("threshold", sentence));
        let isolated = if self.test.needs_replication && self.test.nodes.len() > 1 {
            self.node_without_remote_reads()
        } else {
            None
        };
        let isolated = isolated.map(|node| {
            run_failure(
                "not-replicated",
                format!("{node} never reads what another node has written"),
            )
        });

        let [lenient_failure, strict_failure] =
            [(Rules::Maelstrom, None), (Rules::Strict, isolated)].map(|(rules, isolated)| {
                let found = report.findings.iter().filter(|finding| finding.rules <= rules);
                // A broken rule of Raft comes first, since it is the cause of what clients see.
                let reasons = self
                    .raft_failure_reason()
                    .into_iter()
                    .chain(found.map(|finding| self.explain(finding)))
                    .chain(missed.clone())
                    .chain(isolated)
                    .filter_map(|reason| self.downgrade_if_shrunk(reason));
                let mut undecided = None;
                for reason in reasons.map(|reason| self.downgrade_if_host_was_slow(reason)) {
                    if reason.holds == Holds::No {
                        return Some(reason);
                    }
                    undecided.get_or_insert(reason);
                }
                undecided
            });
        report.verdict = lenient_failure.as_ref().map_or(Holds::Yes, |reason| reason.holds);
        report.strict = strict_failure.as_ref().map_or(Holds::Yes, |reason| reason.holds);

        let mut facts = self.statistics_lines(&report, operations, messages_per_operation);
        if lenient_failure.is_none() {
            facts.push(self.coverage_text());
        }
        let results = report.results(parts);
        Verdict {
            hints: self.hints(strict_failure.is_some()),
            lenient_failure,
            strict_failure,
            summary: report.summary,
            facts,
            results,
        }
    }

    /// Returns the rule that the reported states break. A report that cannot be read leaves the
    /// verdict open.
    fn raft_failure_reason(&self) -> Option<FailureReason> {
        let (at, failure) = self.raft_failure.as_ref()?;
        let headline = failure.headline.en.trim_end_matches('.');
        let time = format_seconds(*at);
        let (holds, sentence) = if failure.rule == Rule::ValidCode {
            (
                Holds::Unknown,
                format!("the state that was reported at {time} cannot be read: {headline}"),
            )
        } else {
            (Holds::No, format!("at {time}, {headline}"))
        };
        let name = format!("raft-{:?}", failure.rule);
        Some(FailureReason {
            name,
            holds,
            sentence,
            entries: Vec::new(),
            at: *at,
            lost_value: None,
        })
    }

    /// Returns the sentence that says what a verdict of "valid" rests on.
    fn coverage_text(&self) -> String {
        let coverage = self.raft_coverage;
        if coverage.shows_commit {
            let reports = count_with_noun(coverage.report_count, "report");
            return format!("The nodes' states in {reports} keep Raft's safety properties.");
        }

        let mut text = "This verdict covers only what the clients saw.".to_owned();
        if coverage.report_count > 0 {
            text += " The reported Raft states show no leader that commits an entry.";
        } else if self.test.workload == Workload::LinKv {
            text += " In virtual time, a Raft node can report its state to have that checked too.";
        }
        text
    }

    /// Returns `reason`, unless it needs a whole workload and the script is shrunk. A run that
    /// served no operation at all is undecided then, because it cannot show that a bug is gone.
    fn downgrade_if_shrunk(&self, reason: FailureReason) -> Option<FailureReason> {
        if !self.script.is_shrunk || !self.test.needs_whole_workload(&reason.name) {
            return Some(reason);
        }
        if self.history.iter().any(is_served) {
            return None;
        }
        Some(FailureReason { holds: Holds::Unknown, ..reason })
    }

    fn downgrade_if_host_was_slow(&self, reason: FailureReason) -> FailureReason {
        if reason.holds != Holds::No {
            return reason;
        }
        let Some(caveat) = self.timing_caveat(&reason) else { return reason };
        let sentence = format!("{}. The machine may be the cause: {caveat}", reason.sentence);
        FailureReason { holds: Holds::Unknown, sentence, ..reason }
    }

    fn explain(&self, finding: &Finding) -> FailureReason {
        // `missing` is the value that the finding reports as absent, if any.
        let Finding { name, holds, sentence, mut entries, missing, .. } = finding.clone();
        let last = entries
            .iter()
            .filter_map(|index| self.history.get(*index))
            .map(|entry| entry.time / 1_000)
            .max();
        entries.extend(missing.as_ref().map(|missing| missing.invoked));
        let lost_value = missing.and_then(|missing| self.trace_lost_value(&missing));
        let sentence =
            lost_value.as_ref().map_or(sentence, |lost_value| lost_value.sentence.clone());
        FailureReason {
            name,
            holds,
            sentence,
            entries,
            at: last.map_or(self.ended_at, Time),
            lost_value,
        }
    }

    fn statistics_lines(
        &self,
        report: &Report,
        operations: usize,
        messages_per_operation: f64,
    ) -> Vec<String> {
        let [ok, failed, unknown] = [Kind::Ok, Kind::Fail, Kind::Info]
            .map(|kind| self.outcomes().filter(|entry| entry.kind == kind).count());
        let operations = count_with_noun(operations, "operation");
        let messages = count_with_noun(self.journal.server_message_count(), "message");
        let mut facts = vec![
            format!("{operations}: {ok} ok, {failed} failed, {unknown} unknown."),
            format!("{messages} between servers, {messages_per_operation:.2} per operation."),
        ];

        if self.script.is_shrunk {
            facts.push(
                "The script is shrunk, so the checks that need a whole workload do not count."
                    .to_owned(),
            );
        }
        let issued = self.script.calls.len();
        let planned = self.planned_call_count;
        // Dropped calls are mentioned if fewer than 90 % were issued.
        if 10 * issued < 9 * planned {
            facts.push(format!(
                "Only {issued} of {planned} planned operations were made: the others found no \
                 free client."
            ));
        }
        if let Some(overload) = self.overload_text() {
            facts.push(format!("The machine fell behind: {overload}."));
        }

        facts.push(self.faults_text());
        facts.extend(self.latencies_text());
        // Stable latency is the time until a value becomes permanently visible.
        if let Some(Latencies { median, p95, max, .. }) = report.stable_latencies {
            facts.push(format!(
                "Stable latency: median {median} ms, 95th percentile {p95} ms, maximum {max} ms."
            ));
        }
        if let Some((entry, reason)) = self.malformed_replies().next() {
            facts.push(format!(
                "{}, the first from {}: {reason}.",
                count_with_noun(self.malformed_replies().count(), "malformed answer"),
                entry.node
            ));
        }
        facts
    }

    fn faults_text(&self) -> String {
        let mut counts = BTreeMap::<_, usize>::new();
        for (fault, _) in &self.fault_periods {
            *counts.entry(self.script.faults[*fault].effect.label()).or_default() += 1;
        }
        let counts: Vec<_> =
            counts.into_iter().map(|(noun, number)| count_with_noun(number, noun)).collect();
        format!(
            "Faults: {}.",
            if counts.is_empty() { "none".to_owned() } else { counts.join(", ") }
        )
    }

    fn latencies_text(&self) -> Option<String> {
        let latency = |(call, outcome): (usize, Option<usize>)| {
            let outcome = &self.history[outcome?];
            (outcome.kind == Kind::Ok).then(|| outcome.time - self.history[call].time)
        };
        let mut latencies: Vec<_> =
            operation_entry_indices(&self.history).into_iter().filter_map(latency).collect();
        latencies.sort_unstable();
        let last = latencies.len().checked_sub(1)?;
        let [median, p99] =
            [50, 99].map(|percent| latencies[(last * percent).div_ceil(100)] as f64 / 1e6);
        Some(format!("Latency of operations: median {median:.1} ms, 99th percentile {p99:.1} ms."))
    }

    /// Returns the completions of client operations. Fault entries, which have no node, are
    /// excluded.
    fn outcomes(&self) -> impl Iterator<Item = &Entry> {
        self.history.iter().filter(|entry| entry.kind != Kind::Invoke && !entry.node.is_empty())
    }

    fn malformed_replies(&self) -> impl Iterator<Item = (&Entry, &str)> {
        self.outcomes().filter_map(|entry| match &entry.error {
            Some(Failure::Malformed(reason)) => Some((entry, reason.as_str())),
            _ => None,
        })
    }

    fn exceptions(&self) -> Edn {
        let mut classes = BTreeMap::new();
        for entry in self.outcomes() {
            if let Some(failure) = entry
                .error
                .as_ref()
                .filter(|failure| is_unhandled_failure(failure, self.test.workload))
            {
                let (occurrences, ..) =
                    classes.entry(failure.name()).or_insert((0, entry, failure));
                *occurrences += 1;
            }
        }
        let classes = classes.into_iter().map(|(class, (count, entry, failure))| {
            let example =
                Edn::map([("node", entry.node.as_str().into()), ("error", failure.to_edn())]);
            Edn::map([
                ("class", Edn::keyword(class)),
                ("count", count.into()),
                ("example", example),
            ])
        });
        let unhandled = (classes.len() > 0).then(|| ("exceptions", Edn::list(classes)));
        Edn::map([("valid?", true.into())].into_iter().chain(unhandled))
    }
}

impl Thresholds {
    /// Returns a sentence that lists the metrics which are not below their thresholds, if there are
    /// any.
    fn missed_text(
        self,
        messages_per_operation: f64,
        latencies: Option<Latencies>,
    ) -> Option<String> {
        let Self { messages_per_operation: message_limit, median_ms, maximum_ms } = self;
        let (median, max) = latencies.map_or((0, 0), |latencies| (latencies.median, latencies.max));
        let clauses = [
            (messages_per_operation >= message_limit as f64).then(|| {
                format!("{messages_per_operation:.2} messages per operation are not below {message_limit}")
            }),
            (median >= median_ms)
                .then(|| format!("the median latency of {median} ms is not below {median_ms} ms")),
            (max >= maximum_ms)
                .then(|| format!("the maximum latency of {max} ms is not below {maximum_ms} ms")),
        ];
        let sentence = clauses.into_iter().flatten().collect::<Vec<_>>().join("; ");
        (!sentence.is_empty()).then_some(sentence)
    }

    fn result_edn(self, missed: Option<&str>) -> Edn {
        let fields = [
            ("valid?", missed.is_none().into()),
            ("msgs-per-op", self.messages_per_operation.into()),
            ("median-latency", self.median_ms.into()),
            ("maximum-latency", self.maximum_ms.into()),
        ];
        Edn::map(fields.into_iter().chain(missed.map(|sentence| ("explanation", sentence.into()))))
    }
}
