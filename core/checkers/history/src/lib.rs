//! Consistency checkers for histories, which record the calls and responses of client operations.
//!
//! The same history gives the same verdict on every platform. This crate uses no clock, thread,
//! file or simulator, and every search stops with the verdict "unknown" when its [`WorkBudget`]
//! budget runs out.
//!
//! ```
//! use switchyard_history::{ConsistencyCheck, Holds, judge, read};
//!
//! let history = read("
//! client,operation,key,value,called,answered
//! A,write,x,1,0,10
//! A,write,x,2,20,30
//! B,read,x,1,40,50
//! ").unwrap();
//! let verdict = judge(&history, &ConsistencyCheck::default_for(&history)).unwrap();
//! assert_eq!(verdict.holds, Holds::No);
//! // The misfit is the operation that fits no valid order: here, the stale read.
//! assert_eq!(verdict.misfit.unwrap().operation, 2);
//! ```
//!
//! # Modules
//!
//! Modules are listed in dependency order: each uses only those above it.
//!
//! | module | what it is |
//! | --- | --- |
//! | [`Value`], [`History`], [`Model`] | stored values; the operations of clients; sequential specifications |
//! | [`WorkBudget`], [`verdict`] | the bound on a search; a checker's result |
//! | [`order`] | linearizability and sequential consistency |
//! | [`causal`], [`session`], [`staleness`] | weaker models, for values that are written once |
//! | [`fencing`] | fencing tokens |
//! | [`transactions`] | isolation levels: Adya's anomalies, by cycles of dependencies |
//! | [`judge()`], [`Criterion`], [`describe()`] | any of these checkers; the table of their names; a verdict in sentences |
//! | [`read()`] | histories from Jepsen, Elle, porcupine and tables |
//! | [`workload`] | Maelstrom's 10 workloads: their histories, checkers and files |
//! | [`store`] | etcd, ZooKeeper, a lock, quorums and version vectors as state machines |
//! | `clocks` | Lamport and vector timestamps of typed events |
//! | [`cases`] | exercises: JSON in, JSON out |

mod value;
mod history;
mod model;
mod work_budget;
pub mod verdict;
pub mod order;
mod graph;
mod reads_from;
pub mod causal;
pub mod session;
pub mod staleness;
pub mod fencing;
pub mod transactions;
mod judge;
mod criterion;
mod describe;
mod read;
pub mod workload;
pub mod store;
// Public for the other crates of the project; it is not a stable interface.
pub mod clocks;
pub mod cases;

pub use criterion::Criterion;
pub use describe::{describe, describe_as};
pub use history::{Access, Action, Error, History, Operation, Outcome, SourcePosition};
pub use judge::{Consistency, ConsistencyCheck, judge};
pub use model::Model;
pub use read::{ParsedHistory, read, read_with_skipped_lines};
pub use value::Value;
pub use verdict::{Holds, Verdict};
pub use work_budget::WorkBudget;
