//! The result of checking a Maelstrom workload. Both verdicts (under Maelstrom's rules and under
//! stricter ones) are derived from the findings, so a failure always has a reason.

use super::Edn;
use crate::Holds;
use serde_json::Value as Json;

/// Maximum number of examples of one kind of finding in the result map (`results.edn`).
pub(super) const EXAMPLES_MAX: usize = 8;

/// The verdicts on a history, and their reasons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The verdict under Maelstrom's rules: valid, invalid or unknown.
    pub verdict: Holds,
    /// The verdict under the strict rules. Invariant: never better than `verdict`.
    pub strict: Holds,
    /// An example of each kind of fault. Those that make the run invalid come first.
    pub findings: Vec<Finding>,
    /// A sentence without a full stop that states what was and was not checked, for a run without
    /// findings.
    pub summary: String,
    /// The times until values became permanently visible, for `broadcast` and `g-set`. `None` if no
    /// value did.
    pub stable_latencies: Option<Latencies>,
    /// The parts `workload`, `stats` and `availability` of the result map.
    pub parts: Vec<(&'static str, Edn)>,
}

/// A reason why a run is not valid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The kind of finding, such as `lost`, `poll-skip` or `G1a`.
    pub name: String,
    /// The most lenient rules under which the finding applies.
    pub rules: Rules,
    /// The verdict that the finding implies. Invariant: `No` or `Unknown`.
    pub holds: Holds,
    /// A one-line description, without a full stop or control characters.
    pub sentence: String,
    /// The indices of the history entries that demonstrate the finding.
    pub entries: Vec<usize>,
    /// The missing value, if the fault is that a value did not reach a node.
    pub missing: Option<MissingValue>,
}

/// A value of `broadcast` or `g-set` that a node lacks in the end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MissingValue {
    /// The node whose read lacks the value.
    pub node: String,
    /// The missing value.
    pub value: Json,
    /// The index of the entry that invoked the value's `broadcast` or `add`.
    pub invoked: usize,
}

/// The rule set under which a verdict is reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rules {
    /// The rules that Maelstrom applies.
    Maelstrom,
    /// Maelstrom's rules, plus checks for the faults that they miss.
    Strict,
}

/// Quantiles of latencies, in whole milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Latencies {
    /// The minimum latency.
    pub min: u64,
    /// The median latency.
    pub median: u64,
    /// The 95th percentile.
    pub p95: u64,
    /// The 99th percentile.
    pub p99: u64,
    /// The maximum latency.
    pub max: u64,
}

/// The result of a single checker.
#[derive(Default)]
pub(super) struct CheckResult {
    pub(super) findings: Vec<Finding>,
    /// The checker's fields in the result map, excluding the verdicts.
    pub(super) fields: Vec<(&'static str, Edn)>,
    pub(super) summary: String,
    pub(super) stable_latencies: Option<Latencies>,
}

impl Report {
    /// Returns the first finding that explains the verdict under `rules`, or `None` if the run is
    /// valid under them.
    pub fn reason(&self, rules: Rules) -> Option<&Finding> {
        self.findings.iter().find(|finding| finding.rules <= rules)
    }

    /// Returns the map for `results.edn`: the report's parts, the caller's `extra_parts` such as
    /// `net`, and both verdicts.
    pub fn results(&self, extra_parts: impl IntoIterator<Item = (&'static str, Edn)>) -> Edn {
        let verdicts = [
            ("strict-valid?", verdict_as_edn(self.strict)),
            ("valid?", verdict_as_edn(self.verdict)),
        ];
        Edn::map(self.parts.iter().cloned().chain(extra_parts).chain(verdicts))
    }

    /// Combines the results of the checkers. The first must be the workload's.
    pub(super) fn from_parts(parts: [(&'static str, CheckResult); 3]) -> Self {
        let (_, workload_result) = &parts[0];
        let summary = workload_result.summary.clone();
        let stable_latencies = workload_result.stable_latencies;
        let mut findings: Vec<_> =
            parts.iter().flat_map(|(_, part)| part.findings.iter().cloned()).collect();
        findings.sort_by_key(|finding| (finding.holds != Holds::No, finding.rules));
        let verdict = worst_verdict(&findings, Rules::Maelstrom);
        let strict = worst_verdict(&findings, Rules::Strict);
        let parts = parts.into_iter().map(|(name, part)| (name, part.into_map())).collect();
        Self { verdict, strict, findings, summary, stable_latencies, parts }
    }
}

impl Finding {
    pub(super) fn new(
        name: &str,
        sentence: String,
        entries: impl IntoIterator<Item = usize>,
    ) -> Self {
        let name = name.to_owned();
        let entries = entries.into_iter().collect();
        Self { name, rules: Rules::Maelstrom, holds: Holds::No, sentence, entries, missing: None }
    }

    pub(super) fn with_rules(self, rules: Rules) -> Self {
        Self { rules, ..self }
    }

    pub(super) fn undecided(self) -> Self {
        Self { holds: Holds::Unknown, ..self }
    }

    pub(super) fn to_edn(&self) -> Edn {
        Edn::map([
            ("explanation", self.sentence.as_str().into()),
            ("indexes", self.entries.clone().into()),
        ])
    }
}

impl Latencies {
    pub(super) fn from_samples(mut samples: Vec<u64>) -> Option<Self> {
        samples.sort_unstable();
        let last = samples.len().checked_sub(1)?;
        let [min, median, p95, p99, max] =
            [0, 50, 95, 99, 100].map(|percent| samples[last.min(samples.len() * percent / 100)]);
        Some(Self { min, median, p95, p99, max })
    }

    pub(super) fn into_map(self) -> Edn {
        let quantiles = [0.into(), 0.5.into(), 0.95.into(), 0.99.into(), 1.into()];
        let latencies = [self.min, self.median, self.p95, self.p99, self.max].map(Edn::from);
        Edn::Map(quantiles.into_iter().zip(latencies).collect())
    }
}

impl CheckResult {
    /// Adds a finding, unless one with this `name` already exists.
    pub(super) fn add_finding(&mut self, name: &str, finding: impl FnOnce() -> Finding) {
        if self.findings.iter().all(|existing| existing.name != name) {
            self.findings.push(finding());
        }
    }

    fn into_map(self) -> Edn {
        let verdict = worst_verdict(&self.findings, Rules::Maelstrom);
        let strict = worst_verdict(&self.findings, Rules::Strict);
        let mut fields = vec![("valid?", verdict_as_edn(verdict))];
        fields.extend(self.fields);
        let strict_only = self.findings.iter().filter(|finding| finding.rules == Rules::Strict);
        let strict_only: Vec<_> =
            strict_only.map(|finding| (finding.name.as_str(), finding.to_edn())).collect();
        if !strict_only.is_empty() {
            fields.extend([
                ("strict-valid?", verdict_as_edn(strict)),
                ("strict-findings", Edn::map(strict_only)),
            ]);
        }
        Edn::map(fields)
    }
}

pub(super) fn verdict_as_edn(holds: Holds) -> Edn {
    if holds == Holds::Unknown { Edn::keyword("unknown") } else { (holds == Holds::Yes).into() }
}

fn worst_verdict(findings: &[Finding], rules: Rules) -> Holds {
    let has =
        |holds| findings.iter().any(|finding| finding.rules <= rules && finding.holds == holds);
    [Holds::No, Holds::Unknown].into_iter().find(|&holds| has(holds)).unwrap_or(Holds::Yes)
}
