//! A script: the operations and faults of one run of a Jepsen-style test. With the same test and
//! nodes in virtual time, it gives the same run.

use super::generator::{self, Call};
use super::nemesis::{self, Fault, FaultEffect};
use super::settings::OPERATIONS_MAX;
use super::{TestSettings, count_with_noun};
use serde::{Deserialize, Serialize};

const VERSION: u32 = 1;

/// The client operations, faults and seed of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Script {
    version: u32,
    /// The seed for message latencies and losses, the built-in services that nodes call, and the
    /// nodes' own random numbers.
    pub seed: u64,
    /// Whether shrinking produced the script. The checks that need a whole workload then do not
    /// apply.
    #[serde(default, rename = "shrunk")]
    pub(super) is_shrunk: bool,
    pub(super) faults: Vec<Fault>,
    /// The client calls. Invariant: sorted by time.
    pub(super) calls: Vec<Call>,
    /// Whether each call's key is still a placeholder, which the run replaces with a key that is in
    /// use at that time. A finished run's script, which is the one that is stored, has real keys.
    #[serde(skip)]
    pub(super) has_unresolved_keys: bool,
}

impl Script {
    /// Generates the script for `seed`. The test must have passed [`TestSettings::check`].
    pub fn generate(test: &TestSettings, seed: u64) -> Self {
        let faults = nemesis::generate_faults(test, seed);
        let calls = generator::generate_calls(test, seed);
        Self { version: VERSION, seed, is_shrunk: false, faults, calls, has_unresolved_keys: true }
    }

    /// Parses the output of [`Script::to_json`].
    ///
    /// # Errors
    /// Returns an error if the text is invalid or the script does not fit `test`.
    pub fn parse(text: &str, test: &TestSettings) -> Result<Self, String> {
        let script: Self = serde_json::from_str(text)
            .map_err(|error| switchyard_base::hint::truncate_chars(&error.to_string(), 300))?;

        let nodes = test.nodes.len();
        let end = test.time_limit.0;
        let has_nodes = |fault: &Fault| match &fault.effect {
            FaultEffect::Cut(links) => links.iter().all(|&(from, to)| from.max(to) < nodes),
            FaultEffect::Kill(node) | FaultEffect::Pause(node) => *node < nodes,
            FaultEffect::Loss | FaultEffect::Duplicate => true,
        };
        let faults = || script.faults.iter();
        let calls = || script.calls.iter();
        let rules = [
            (script.version == VERSION, "version 1"),
            (calls().len() + faults().len() <= 2 * OPERATIONS_MAX, "fewer calls and faults"),
            (
                calls().all(|call| call.operation.belongs_to(test.workload)),
                "operations of this workload",
            ),
            (faults().all(has_nodes), "only nodes of this test"),
            // A worker is one of the test's concurrent clients.
            (calls().all(|call| call.worker < Some(test.concurrency)), "only workers of this test"),
            (calls().is_sorted_by_key(|call| call.at), "calls in the order of time"),
            (calls().all(|call| call.at.0 < end), "calls within the time limit"),
            (
                faults().all(|fault| fault.from <= fault.until && fault.until.0 <= end),
                "faults that end within the time limit",
            ),
        ];

        match rules.into_iter().find(|(holds, _)| !holds) {
            Some((_, expected)) => Err(format!("expected {expected}")),
            None => Ok(script),
        }
    }

    /// Serialises the script as JSON, with one line per fault and per call.
    pub fn to_json(&self) -> String {
        fn json_lines(items: &[impl Serialize]) -> String {
            let line =
                |item| format!("\n  {}", serde_json::to_string(item).expect("a script has no map"));
            items.iter().map(line).collect::<Vec<_>>().join(",")
        }
        let seed = self.seed;
        let shrunk = if self.is_shrunk { "\"shrunk\":true," } else { "" };
        let faults = json_lines(&self.faults);
        let calls = json_lines(&self.calls);
        format!(
            "{{\"version\":{VERSION},\"seed\":{seed},{shrunk}\"faults\":[{faults}\n],\"calls\":[{calls}\n]}}\n"
        )
    }

    /// Returns whether the script contains any faults.
    pub fn has_faults(&self) -> bool {
        !self.faults.is_empty()
    }

    /// Returns whether shrinking produced the script.
    pub fn is_shrunk(&self) -> bool {
        self.is_shrunk
    }

    /// Describes the script's size, such as "1 fault and 2 operations".
    pub fn size_text(&self) -> String {
        format!(
            "{} and {}",
            count_with_noun(self.faults.len(), "fault"),
            count_with_noun(self.calls.len(), "operation")
        )
    }
}
