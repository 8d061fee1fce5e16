//! The laboratory: small systems whose safety properties are checked, and searches for
//! counterexamples.
//!
//! ```
//! use switchyard_laboratory::LabInput;
//!
//! // Paxos with a deliberate bug: a proposer always proposes its own value.
//! let input = LabInput::open("{version: 1, schedule: {control: {paxos: {mistake: own_value}}}}").unwrap();
//! let found = input.hunt("a property is violated", 0..1_000, &mut |_| true).unwrap().unwrap();
//! let replay = LabInput::open(&found.link).unwrap().recording().unwrap().unwrap();
//! let violated_property = replay.violated;
//! assert!(violated_property.is_some());
//! ```
//!
//! The modules, in dependency order:
//!
//! | module | what it is |
//! | --- | --- |
//! | `guarantee`, `condition` | safety and liveness properties; what a search looks for |
//! | `report` | the results of searches |
//! | `shrink` | delta debugging |
//! | `protocol_params`, `random_params` | other parameters for a protocol, and their description in a verdict |
//! | `replica_text` | a replica's state in the words of its protocol |
//! | [`storm`], `scenario_search` | random faults for the scheduler's world, and the searches through them |
//! | `replicas`, `random_walk`, `timed_walk`, `schedule` | a protocol's replicas driven by explicit steps; random steps; the searches through them |
//! | `model` | two-phase commit and Paxos as textbook models |
//! | `event_queue` | the event queue and the timers of the next three |
//! | [`store`] | a timed simulation of a replicated store with clients, locks and other coordination patterns |
//! | [`threat`] | a scheduler under a Dolev-Yao attacker, with optional defences |
//! | `workbench` | external programs as nodes, under the workloads and rules of Maelstrom |
//! | `experiment`, `builtin` | the laboratory's files and links, and those that come with the program |
//! | `hunt` | the random search for counterexamples |
//! | `lab_input` | the one interface to all of them |
//!
//! This crate must not depend on the importers. Programs use it through the `switchyard` crate;
//! used directly, it has no compatibility guarantee.

mod guarantee;
mod condition;
mod report;
mod shrink;
mod protocol_params;
mod random_params;
mod replica_text;
pub mod storm;
mod scenario_search;
mod replicas;
mod random_walk;
mod timed_walk;
mod schedule;
mod model;
mod event_queue;
pub mod store;
pub mod threat;
// Public for the command line; it is not a stable interface.
pub mod workbench;
mod experiment;
mod builtin;
mod hunt;
mod lab_input;

pub use builtin::{Builtin, Group, builtins};
pub use experiment::Experiment;
pub use lab_input::LabInput;
pub use model::TextbookModel;
// Public for the laboratory's page; it is not a stable interface.
pub use replicas::{EtcdTrace, Step};
pub use replicas::{external, replay};
pub use report::{Counterexample, LabInputInfo};
pub use schedule::Schedule;
pub use switchyard_diagram::{Exploration, PropertyOutcome, Recording};
pub use switchyard_explore::{Progress, SearchLimits};

/// Returns the error for sampling continuations of a run in which `condition` never holds.
fn never_happens_error(condition: &str) -> String {
    format!(
        "{:?} does not happen in this run: hunt for one in which it does",
        switchyard_base::hint::truncate_for_message(condition)
    )
}

#[cfg(all(test, target_arch = "wasm32"))]
#[macro_use]
extern crate switchyard_support;
#[cfg(all(test, target_arch = "wasm32"))]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
