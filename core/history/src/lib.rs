//! Judges histories: who asked what and when, and what was answered.
//!
//! The same history gives the same verdict everywhere. Nothing here knows a clock, a thread, a file or the simulator,
//! and every search ends at a bound of [`Work`] with the verdict "unknown".
//!
//! ```
//! use switchyard_history::{Holds, Question, judge, read};
//!
//! let history = read("
//! client,operation,key,value,called,answered
//! A,write,x,1,0,10
//! A,write,x,2,20,30
//! B,read,x,1,40,50
//! ").unwrap();
//! let verdict = judge(&history, &Question::about(&history)).unwrap();
//! assert_eq!(verdict.holds, Holds::No);
//! assert_eq!(verdict.misfit.unwrap().operation, 2);
//! ```
//!
//! # The map
//!
//! In the order of import: a module uses those above it, never those below.
//!
//! | module | what it is |
//! | --- | --- |
//! | [`Value`], [`History`], [`Model`] | what is stored; what clients did; what one object would answer, asked in turn |
//! | [`Work`], [`verdict`] | the bound on a search, and what comes of it as plain data |
//! | [`order`] | one order for all: linearizability and sequential consistency |
//! | [`causal`], [`session`], [`staleness`] | weaker promises, for values that are written once |
//! | [`fencing`] | tokens of a lock, and the writes that carry them |
//! | [`transactions`] | Adya's anomalies, by cycles of dependencies |
//! | [`judge()`], [`Criterion`], [`tell()`] | any of these checkers; the table of their names; a verdict in sentences |
//! | [`read()`] | histories from Jepsen, Elle, porcupine and tables |
//! | [`store`] | etcd, ZooKeeper, a lock, quorums and version vectors as state machines |
//! | [`cases`] | exercises about all of it: JSON in, JSON out |

mod value;
mod history;
mod model;
mod work;
pub mod verdict;
pub mod order;
mod graph;
mod traced;
pub mod causal;
pub mod session;
pub mod staleness;
pub mod fencing;
pub mod transactions;
mod judge;
mod criterion;
mod tell;
mod read;
pub mod store;
pub mod cases;

pub use criterion::Criterion;
pub use history::{Access, Action, Error, History, Operation, Outcome, Place};
pub use judge::{Consistency, Question, judge};
pub use model::Model;
pub use read::{Reading, read, read_all};
pub use tell::{tell, tell_as};
pub use value::Value;
pub use verdict::{Holds, Verdict};
pub use work::Work;
