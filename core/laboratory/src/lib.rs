//! The laboratory: small systems whose safety properties are checked, and searches for counterexamples.
//!
//! ```
//! # mod switchyard { pub use switchyard_laboratory as lab; }
//! use switchyard::lab::Subject;
//!
//! let subject = Subject::open("{version: 1, schedule: {control: {paxos: {mistake: own_value}}}}").unwrap();
//! let found = subject.hunt("a property is violated", 0..1_000, &mut |_| true).unwrap().unwrap();
//! let again = Subject::open(&found.link).unwrap().recording().unwrap().unwrap();
//! assert!(again.broken.is_some());
//! ```
//!
//! The modules in the order of import:
//!
//! | module | what it is |
//! | --- | --- |
//! | `guarantee`, `condition` | safety and liveness properties; what a search looks for |
//! | `report` | the results of searches |
//! | `shrink` | delta debugging |
//! | `protocol_params`, `wide_params` | other parameters for a protocol, and what a verdict says about them |
//! | [`storm`], `script` | random faults for the scheduler's world, and the searches through them |
//! | `replicas`, `walk`, `timed_walk`, `schedule` | a protocol's replicas under chosen steps; random steps; the searches through them |
//! | `model` | two-phase commit and Paxos as the textbooks have them |
//! | `event_queue` | the event queue and the timers of the next three |
//! | [`store`] | a replicated store with clients, locks and recipes, in time |
//! | [`threat`] | a scheduler under an attacker after Dolev and Yao, with defences that can be switched |
//! | `workbench` | other people's programs as nodes, under the workloads and rules of Maelstrom |
//! | `experiment`, `builtin` | the laboratory's files and links, and those that come with the program |
//! | `hunt` | which run each seed of a hunt stands for |
//! | `subject` | the one interface to all of them |
//!
//! It must not know importers.
//! Programs use it through the crate `switchyard`, which has the map; on its own it promises no compatibility.

mod guarantee;
mod condition;
mod report;
mod shrink;
mod protocol_params;
mod wide_params;
pub mod storm;
mod script;
mod replicas;
mod walk;
mod timed_walk;
mod schedule;
mod model;
mod event_queue;
pub mod store;
pub mod threat;
// Public for the command line; it is not a stable interface.
#[doc(hidden)]
pub mod workbench;
mod experiment;
mod builtin;
mod hunt;
mod subject;

pub use builtin::{Builtin, Group, builtins};
pub use experiment::Experiment;
pub use model::Textbook;
pub use replicas::{EtcdTrace, Step};
pub use report::{About, Counterexample, Counterexample as Catch};
pub use schedule::Schedule;
pub use subject::LabInput;
pub use switchyard_diagram::{Exploration, Outcome};
pub use switchyard_explore::{Limits, Progress};

// The released name.
pub use self::LabInput as Subject;

/// Why there are no futures to sample.
fn never_happens_error(condition: &str) -> String {
    format!("{:?} does not happen in this run: hunt for one in which it does", switchyard_base::hint::short(condition))
}

#[cfg(all(test, target_arch = "wasm32"))]
#[macro_use]
extern crate switchyard_support;
#[cfg(all(test, target_arch = "wasm32"))]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
