//! The workloads of Maelstrom: their histories, their checkers, and the files that it writes.
//!
//! [`check`] gives two verdicts. One follows Maelstrom's rules. The strict one adds checks that
//! Maelstrom omits, such as that a value appears in every final read. Requests, clients and the
//! network are handled by the caller, not by this module.
//!
//! ```
//! use serde_json::json;
//! use switchyard_history::Holds;
//! use switchyard_history::workload::{Entry, Kind, Options, Workload, check};
//!
//! let call = Entry::invoke(0, 0, "n1", "echo", json!("ping"));
//! let answer = call.completed(1_000, Kind::Ok, json!("pong"));
//! let report = check(Workload::Echo, &[call, answer], &Options::default());
//! assert_eq!(report.verdict, Holds::No);
//! assert_eq!(report.findings[0].sentence, r#"n1 answered "pong" to the echo of "ping""#);
//! ```
//!
//! # Operations
//!
//! As in Jepsen, `f` names an operation, which begins with an `invoke` entry and ends with `ok`,
//! `fail` or `info` (outcome unknown). A `fail` or an `info` repeats the value of its `invoke`,
//! except as noted.
//!
//! | workload | `f` | value of `invoke` | value of `ok` |
//! | --- | --- | --- | --- |
//! | `echo` | `echo` | the payload | the answer's `echo` |
//! | `unique-ids` | `generate` | `null` | the id |
//! | `broadcast` | `broadcast` | the message | the same |
//! | `g-set`, the counters | `add` | the element, or the delta | the same |
//! | `broadcast`, `g-set` | `read` | `null` | the list |
//! | the counters | `read` | `null` | the integer |
//! | `lin-kv` | `read` | `[key, null]` | `[key, value]` |
//! | | `write` | `[key, value]` | the same |
//! | | `cas` | `[key, [from, to]]` | the same |
//! | `kafka` | `send` | `[["send", key, msg]]` | `[["send", key, [offset, msg]]]` |
//! | | `poll` | `[["poll"]]` | `[["poll", {key: [[offset, msg], …]}]]`; also of a `fail` or `info` of its commit |
//! | | `assign` | `[key, …]` | `{key: committed offset or null}` for every key; `[key, …]` if the node was not asked |
//! | | `crash` | `null` | none: it ends as `info` |
//! | transactions | `txn` | `[[f, key, value], …]` | the answer's `txn` |

mod entry;
mod edn;
mod files;
mod report;
mod calls;
mod stats;
mod echo;
mod unique_ids;
mod set;
mod counter;
mod lin_kv;
mod kafka;
mod txn;

pub use calls::operation_entry_indices;
pub use edn::Edn;
pub use entry::{Entry, Failure, Kind, Process};
pub use files::{history_edn, history_txt, results_edn};
pub use report::{Finding, Latencies, MissingValue, Report, Rules};

use crate::{Criterion, WorkBudget};

/// A Maelstrom workload: the service that clients request from the nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Workload {
    /// An echo service that returns every payload.
    Echo,
    /// An ID generator that never issues an ID twice.
    UniqueIds,
    /// Every message reaches every node.
    Broadcast,
    /// A grow-only set.
    GSet,
    /// A grow-only counter.
    GCounter,
    /// A counter that can be incremented and decremented.
    PnCounter,
    /// Linearizable registers with compare-and-set.
    LinKv,
    /// Append-only logs with committed offsets.
    Kafka,
    /// Transactions over registers.
    TxnRwRegister,
    /// Transactions over lists.
    TxnListAppend,
}

impl Workload {
    /// Every workload by its name.
    pub const ALL: [(&str, Self); 10] = [
        ("echo", Self::Echo),
        ("unique-ids", Self::UniqueIds),
        ("broadcast", Self::Broadcast),
        ("g-set", Self::GSet),
        ("g-counter", Self::GCounter),
        ("pn-counter", Self::PnCounter),
        ("lin-kv", Self::LinKv),
        ("kafka", Self::Kafka),
        ("txn-rw-register", Self::TxnRwRegister),
        ("txn-list-append", Self::TxnListAppend),
    ];

    /// Looks up a workload by its name in [`Self::ALL`].
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.iter().find(|(candidate, _)| *candidate == name).map(|(_, workload)| *workload)
    }

    /// Returns the workload's name in [`Self::ALL`].
    pub fn name(self) -> &'static str {
        Self::ALL[self as usize].0
    }
}

/// Requirements on a run in addition to its workload's rules.
#[derive(Clone, Debug, PartialEq)]
pub struct Options {
    /// The required isolation levels, from [`Options::consistency_model`]. Only the strongest is
    /// checked.
    pub consistency_models: Vec<Criterion>,
    /// The minimum fraction of operations that must be `ok`. Maelstrom's `total` availability is 1.
    pub availability: Option<f64>,
    /// The work budget for a checker's search for a valid explanation of the history. `lin-kv`
    /// divides it among its keys by their numbers of operations.
    pub work: WorkBudget,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            consistency_models: vec![Criterion::StrictSerializable],
            availability: None,
            work: WorkBudget::DEFAULT,
        }
    }
}

impl Options {
    /// The names of the supported isolation levels, from weakest to strongest.
    pub const CONSISTENCY_MODELS: [&str; 5] = [
        "read-uncommitted",
        "read-committed",
        "snapshot-isolation",
        "serializable",
        "strict-serializable",
    ];

    /// Looks up an isolation level by its name in [`Self::CONSISTENCY_MODELS`], or by an alias that
    /// Elle uses.
    pub fn consistency_model(name: &str) -> Option<Criterion> {
        Criterion::from_name(name)
            .filter(|model| Self::CONSISTENCY_MODELS.contains(&model.name_and_adjective().0))
    }
}

/// Checks `history` against the rules of `workload`. Findings refer to entries by their index in
/// `history`.
///
/// A call that never completes counts as `info`. So does an `ok` whose value does not have the
/// shape listed in the module documentation, which the strict verdict also rejects.
pub fn check(workload: Workload, history: &[Entry], options: &Options) -> Report {
    let calls = calls::pair_calls(history);
    let result = match workload {
        Workload::Echo => echo::check(&calls),
        Workload::UniqueIds => unique_ids::check(&calls),
        Workload::Broadcast | Workload::GSet => set::check(&calls),
        Workload::GCounter | Workload::PnCounter => counter::check(&calls, options.work),
        Workload::LinKv => lin_kv::check(&calls, options.work),
        Workload::Kafka => kafka::check(&calls),
        Workload::TxnRwRegister | Workload::TxnListAppend => txn::check(workload, &calls, options),
    };
    let availability = stats::check_availability(&calls, options.availability);
    Report::from_parts([
        ("workload", result),
        ("stats", stats::check_counts(&calls)),
        ("availability", availability),
    ])
}
