//! The result of a check. Both verdicts follow from the findings, so neither can be without its reason.

use super::Edn;
use crate::Holds;
use serde_json::Value as Json;

/// The most examples of a kind of finding in a result map.
pub(super) const EXAMPLES_MAX: usize = 8;

/// The verdicts on a history, and their reasons.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Report {
    /// By Maelstrom's rules: valid, invalid or unknown.
    pub verdict: Holds,
    /// Invariant: never better than `verdict`.
    pub strict: Holds,
    /// An example of each kind of fault. Those that make the run invalid come first.
    pub findings: Vec<Finding>,
    /// What was checked, and what could not be: a sentence without its full stop, for a run without findings.
    pub summary: String,
    /// Of `broadcast` and `g-set`, if some value is stable.
    pub stable_latencies: Option<Latencies>,
    /// The parts `workload`, `stats` and `availability` of the result map.
    pub parts: Vec<(&'static str, Edn)>,
}

/// A reason why a run is not valid.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Finding {
    /// Its kind, such as `lost`, `poll-skip` or `G1a`.
    pub name: String,
    /// The most lenient rules under which it counts.
    pub rules: Rules,
    /// Invariant: no or unknown.
    pub holds: Holds,
    /// What happened, on 1 line without a full stop or control characters.
    pub sentence: String,
    /// The indexes of the entries that show it.
    pub entries: Vec<usize>,
    /// Set when the fault is a value that did not reach a node.
    pub missing: Option<Missing>,
}

/// A value of `broadcast` or `g-set` that a node lacks in the end.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Missing {
    /// The node whose read lacks it.
    pub node: String,
    /// The value.
    pub value: Json,
    /// The index of the entry that invoked its `broadcast` or `add`.
    pub invoked: usize,
}

/// The rules of a verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Rules {
    /// Maelstrom's.
    Maelstrom,
    /// Maelstrom's, and those that close its gaps.
    Strict,
}

/// Quantiles of latencies, in whole milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Latencies {
    /// At 0.
    pub min: u64,
    /// At 0.5.
    pub median: u64,
    /// At 0.95.
    pub p95: u64,
    /// At 0.99.
    pub p99: u64,
    /// At 1.
    pub max: u64,
}

/// What a single checker found.
#[derive(Default)]
pub(super) struct CheckResult {
    pub(super) findings: Vec<Finding>,
    /// Its fields in the result map, without the verdicts.
    pub(super) fields: Vec<(&'static str, Edn)>,
    pub(super) summary: String,
    pub(super) stable_latencies: Option<Latencies>,
}

impl Report {
    /// The first finding that explains the verdict under `rules`; none if the run is valid under them.
    pub fn reason(&self, rules: Rules) -> Option<&Finding> {
        self.findings.iter().find(|finding| finding.rules <= rules)
    }

    /// The map of `results.edn`: the report's parts, the host's own such as `net`, and both verdicts.
    pub fn results(&self, more: impl IntoIterator<Item = (&'static str, Edn)>) -> Edn {
        let verdicts = [("strict-valid?", validity(self.strict)), ("valid?", validity(self.verdict))];
        Edn::map(self.parts.iter().cloned().chain(more).chain(verdicts))
    }

    pub(super) fn of(parts: [(&'static str, CheckResult); 3]) -> Self {
        let summary = parts[0].1.summary.clone();
        let stable_latencies = parts[0].1.stable_latencies;
        let mut findings: Vec<_> = parts.iter().flat_map(|(_, part)| part.findings.iter().cloned()).collect();
        findings.sort_by_key(|finding| (finding.holds != Holds::No, finding.rules));
        let verdict = worst(&findings, Rules::Maelstrom);
        let strict = worst(&findings, Rules::Strict);
        let parts = parts.into_iter().map(|(name, part)| (name, part.into_map())).collect();
        Self { verdict, strict, findings, summary, stable_latencies, parts }
    }
}

impl Finding {
    pub(super) fn new(name: &str, sentence: String, entries: impl IntoIterator<Item = usize>) -> Self {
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

    pub(super) fn example(&self) -> Edn {
        Edn::map([("explanation", self.sentence.as_str().into()), ("indexes", self.entries.clone().into())])
    }
}

impl Latencies {
    pub(super) fn of(mut all: Vec<u64>) -> Option<Self> {
        all.sort_unstable();
        let last = all.len().checked_sub(1)?;
        let [min, median, p95, p99, max] = [0, 50, 95, 99, 100].map(|percent| all[last.min(all.len() * percent / 100)]);
        Some(Self { min, median, p95, p99, max })
    }

    pub(super) fn into_map(self) -> Edn {
        let quantiles = [0.into(), 0.5.into(), 0.95.into(), 0.99.into(), 1.into()];
        let latencies = [self.min, self.median, self.p95, self.p99, self.max].map(Edn::from);
        Edn::Map(quantiles.into_iter().zip(latencies).collect())
    }
}

impl CheckResult {
    /// Keeps the first finding of each name.
    pub(super) fn add_finding(&mut self, name: &str, finding: impl FnOnce() -> Finding) {
        if self.findings.iter().all(|known| known.name != name) {
            self.findings.push(finding());
        }
    }

    fn into_map(self) -> Edn {
        let verdict = worst(&self.findings, Rules::Maelstrom);
        let strict = worst(&self.findings, Rules::Strict);
        let mut fields = vec![("valid?", validity(verdict))];
        fields.extend(self.fields);
        let beyond = self.findings.iter().filter(|finding| finding.rules == Rules::Strict);
        let beyond: Vec<_> = beyond.map(|finding| (finding.name.as_str(), finding.example())).collect();
        if !beyond.is_empty() {
            fields.extend([("strict-valid?", validity(strict)), ("strict-findings", Edn::map(beyond))]);
        }
        Edn::map(fields)
    }
}

pub(super) fn validity(holds: Holds) -> Edn {
    if holds == Holds::Unknown { Edn::keyword("unknown") } else { (holds == Holds::Yes).into() }
}

fn worst(findings: &[Finding], rules: Rules) -> Holds {
    let has = |holds| findings.iter().any(|finding| finding.rules <= rules && finding.holds == holds);
    [Holds::No, Holds::Unknown].into_iter().find(|&holds| has(holds)).unwrap_or(Holds::Yes)
}
