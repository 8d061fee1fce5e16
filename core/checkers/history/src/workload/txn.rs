//! `txn-rw-register` and `txn-list-append`: the anomalies of [`transactions`], under Elle's names.
//!
//! The strict rules add what Maelstrom does not find: G0 among registers, reads of values that
//! nobody wrote, `internal` under read committed, lists that lack or reorder the appends of one
//! transaction, and cycles that appear only when real time orders a register's versions or when
//! unread appends are ordered. They also do not count a search that exhausted its budget as a pass.

mod dirty_writes;

use super::calls::{self, Call, array_items, canonical_value};
use super::report::{CheckResult, Finding, Rules};
use super::{Edn, Kind, Options, Workload};
use crate::transactions::{self, Isolation};
use crate::verdict::{self, Anomaly, Caveat};
use crate::{
    Access, Action, Consistency, Criterion, Error, History, Holds, Model, Outcome, Value, Verdict,
    describe,
};
use serde_json::Value as Json;

/// The index of read uncommitted in [`Options::CONSISTENCY_MODELS`]. The following constants index
/// the same array.
const READ_UNCOMMITTED: usize = 0;
const READ_COMMITTED: usize = 1;
const SNAPSHOT: usize = 2;
const SERIALIZABLE: usize = 3;
const STRICT_SERIALIZABLE: usize = 4;

/// A history of transactions, with the call of each.
struct Run<'c> {
    history: History,
    calls: Vec<&'c Call<'c>>,
    has_registers: bool,
    /// The index of the required isolation level in [`Options::CONSISTENCY_MODELS`].
    level: usize,
}

pub(super) fn check(workload: Workload, calls: &[Call], options: &Options) -> CheckResult {
    let mut result = CheckResult::default();
    let level_index = |model: &Criterion| {
        Options::CONSISTENCY_MODELS.iter().position(|name| *name == model.name_and_adjective().0)
    };
    let levels: Option<Vec<_>> = options.consistency_models.iter().map(level_index).collect();
    let judged = match levels.and_then(|levels| levels.into_iter().max()) {
        Some(level) => Run::new(workload, calls, level, &mut result)
            .judge(options, &mut result)
            .map_err(|error| error.message),
        None => Err(format!(
            "expected consistency models among {}",
            Options::CONSISTENCY_MODELS.join(", ")
        )),
    };
    if let Err(reason) = judged {
        result.findings.push(
            Finding::new("not-judged", format!("the transactions were not judged: {reason}"), [])
                .undecided(),
        );
    }
    result
}

impl<'c> Run<'c> {
    fn new(
        workload: Workload,
        calls: &'c [Call<'c>],
        level: usize,
        result: &mut CheckResult,
    ) -> Self {
        let has_registers = workload == Workload::TxnRwRegister;
        let mut operations = Vec::new();
        let is_version = |value: &Value| {
            if has_registers { !value.is_empty() } else { matches!(value, Value::List(_)) }
        };
        let is_response_to = |requested: &Access, answered: &Access| match (requested, answered) {
            (Access::Read(key, _), Access::Read(answered_key, value)) => {
                key == answered_key && (*value == Value::Nil || is_version(value))
            }
            _ => requested == answered,
        };

        for call in calls {
            let Some(requested) = accesses(&call.invoke.value) else {
                result.add_finding("malformed", || call.malformed_finding("a list of steps"));
                continue;
            };

            let is_answer = |response: &Vec<Access>| {
                response.len() == requested.len()
                    && requested.iter().zip(response).all(|(a, b)| is_response_to(a, b))
            };
            let (steps, outcome) =
                match (call.outcome(), call.answer().and_then(accesses).filter(is_answer)) {
                    (_, Some(answered)) => (answered, Outcome::Ok(Value::Nil)),
                    (Kind::Fail, _) => (requested, Outcome::Failed),
                    _ => (requested, Outcome::Unknown),
                };
            if call.answer().is_some() && outcome == Outcome::Unknown {
                result.add_finding("malformed", || {
                    call.malformed_finding("the steps of the request, with its reads filled in")
                });
            }
            operations
                .push((call, call.to_operation(Value::Nil, Action::Transaction(steps), outcome)));
        }

        let calls = operations.iter().map(|(call, _)| *call).collect();
        Self {
            history: calls::build_history(Model::Transactions, operations),
            calls,
            has_registers,
            level,
        }
    }

    fn judge(&self, options: &Options, result: &mut CheckResult) -> Result<(), Error> {
        let history = &self.history;
        let search_budget = options.work;
        let verdict = match self.level {
            READ_UNCOMMITTED => transactions::read_uncommitted(history, search_budget),
            READ_COMMITTED => {
                transactions::check(history, None, Isolation::ReadCommitted, search_budget)
            }
            SNAPSHOT => transactions::snapshot_isolated_by_reads(history, search_budget),
            SERIALIZABLE => {
                transactions::check(history, None, Isolation::Serializable, search_budget)
            }
            _ => transactions::strictly_serializable_by_reads(history, search_budget),
        }?;

        let mut anomalies = Vec::new();
        let mut weakest = usize::MAX;
        let mut caveat = verdict.caveat;
        let mut findings: Vec<_> =
            verdict.findings.iter().map(|found| self.finding(found)).collect();
        // Report conflicting list reads first: the cycles are a consequence of them, and are less
        // informative.
        findings.sort_by_key(|(finding, _)| finding.name != "incompatible-order");
        for (finding, level) in findings {
            if finding.rules == Rules::Maelstrom
                && anomalies.iter().all(|(name, _)| *name != finding.name)
            {
                anomalies.push((finding.name.clone(), finding.to_edn()));
                weakest = weakest.min(level);
            }
            result.add_finding(&finding.name.clone(), || finding);
        }

        let strict_verdict = match (self.level, self.has_registers) {
            _ if !anomalies.is_empty() => None,
            (STRICT_SERIALIZABLE, true) => {
                Some(transactions::strictly_serializable(history, search_budget)?)
            }
            (SNAPSHOT, false) => {
                Some(transactions::check(history, None, Isolation::Snapshot, search_budget)?)
            }
            _ => None,
        };
        if let Some(strict_verdict) = strict_verdict {
            for (finding, _) in strict_verdict.findings.iter().map(|found| self.finding(found)) {
                result.add_finding(&finding.name.clone(), || finding.with_rules(Rules::Strict));
            }
            caveat = strict_verdict.caveat;
        }
        if self.has_registers
            && let Some(finding) = dirty_writes::find_dirty_write(history, &self.calls)
        {
            // Below snapshot isolation a stale read is allowed, and explains the same answers.
            if self.level >= SNAPSHOT {
                result.add_finding("G0", || finding);
            } else if !dirty_writes::has_stale_read(history, &self.calls) {
                result.add_finding("G0", || finding.undecided());
            }
        }

        if caveat == Some(Caveat::OutOfWork) {
            let finding = Finding::new(
                "out-of-work",
                "the search for cycles reached its bound".to_owned(),
                [],
            );
            result.findings.push(finding.undecided().with_rules(
                if self.has_registers || verdict.caveat != caveat {
                    Rules::Strict
                } else {
                    Rules::Maelstrom
                },
            ));
        }

        let mut ruled_out = Options::CONSISTENCY_MODELS.into_iter().skip(weakest).map(Edn::keyword);
        result.fields = vec![
            ("anomaly-types", Edn::list(anomalies.iter().map(|(name, _)| Edn::keyword(name)))),
            (
                "anomalies",
                Edn::map(
                    anomalies
                        .iter()
                        .map(|(name, example)| (name.as_str(), Edn::list([example.clone()]))),
                ),
            ),
            ("not", Edn::list(ruled_out.next())),
            ("also-not", Edn::list(ruled_out)),
        ];

        let order_note = if caveat.is_some() {
            ", though the reads do not show the order of all writes"
        } else {
            ""
        };
        result.summary = format!(
            "no anomaly was found that {} forbids{order_note}",
            Options::CONSISTENCY_MODELS[self.level]
        );
        Ok(())
    }

    /// Converts a checker's finding to a workload finding, and returns it with the weakest level
    /// that it rules out.
    fn finding(&self, found: &verdict::Finding) -> (Finding, usize) {
        let sentence = self.sentence(found);
        let verdict::Finding::Anomaly { anomaly, edges } = found else {
            // A read "out of thin air" returns a value that nobody wrote.
            let read = if let verdict::Finding::ThinAir { read } = found {
                Some(self.calls[*read].end_index)
            } else {
                None
            };
            return (
                Finding::new("unexpected", sentence, read).with_rules(Rules::Strict),
                READ_UNCOMMITTED,
            );
        };

        let level = match (anomaly, anomaly.weakest_forbidding_level()) {
            _ if !found.real_time_edges().is_empty() => STRICT_SERIALIZABLE,
            (Anomaly::G0 | Anomaly::Duplicate, _) => READ_UNCOMMITTED,
            (Anomaly::Internal, _) | (_, Isolation::Snapshot) => SNAPSHOT,
            (_, Isolation::ReadCommitted) => READ_COMMITTED,
            (_, Isolation::Serializable) => SERIALIZABLE,
        };

        let (name, rules) = match found.elle_name().unwrap_or_default() {
            name if found.is_torn_append() => (name, Rules::Strict),
            name if name != "G0" || !self.has_registers => {
                (name, if level <= self.level { Rules::Maelstrom } else { Rules::Strict })
            }
            _ if edges.iter().all(|edge| edge.key == edges[0].key) => {
                ("cyclic-versions".to_owned(), Rules::Maelstrom)
            }
            name => (name, Rules::Strict),
        };

        let mut entries: Vec<_> = edges
            .iter()
            .flat_map(|edge| [edge.from, edge.to])
            .map(|index| self.calls[index].end_index)
            .collect();
        entries.sort_unstable();
        entries.dedup();
        (Finding::new(&name, sentence, entries).with_rules(rules), level)
    }

    /// Returns the paragraph that [`describe`] produces for `found`, joined into one line.
    fn sentence(&self, found: &verdict::Finding) -> String {
        let single_finding =
            Verdict { findings: vec![found.clone()], ..Verdict::from_holds(Holds::No) };
        let lines = describe(&self.history, Consistency::Linearizable, &single_finding);
        let mut paragraph =
            lines.iter().skip_while(|line| !line.is_empty()).skip(1).map(|line| line.trim_start());
        let head = paragraph.next().unwrap_or_default();
        let steps = paragraph.collect::<Vec<_>>().join("; ");
        if steps.is_empty() {
            format!("in history.edn, {}", head.trim_end_matches('.'))
        } else {
            format!("{head} In history.edn, {steps}")
        }
    }
}

fn accesses(steps: &Json) -> Option<Vec<Access>> {
    let access = |step| {
        let [f, key, value] = array_items(step) else { return None };
        let kind = match f.as_str()? {
            "r" => Access::Read,
            "w" => Access::Write,
            "append" => Access::Append,
            _ => return None,
        };
        Some(kind(canonical_value(key), canonical_value(value)))
    };
    steps.as_array()?.iter().map(access).collect()
}
