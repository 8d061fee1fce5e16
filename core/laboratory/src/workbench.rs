//! The workbench: network, clients and faults for nodes that speak the protocol of Maelstrom.
//!
//! A [`Test`] and a seed give a [`Script`] of operations and faults. [`Test::run`] plays it to [`Nodes`], and [`Run::judge`] has
//! the history checked. No process, file or wall clock is known here: the nodes say how time passes, so one host serves both
//! virtual and real time.
//!
//! The modules in the order of import:
//!
//! | module | what it is |
//! | --- | --- |
//! | `nodes` | the trait behind which the nodes are |
//! | `topology`, `settings`, `challenge` | who is told of which neighbours; a test; the tests of Gossip Glomers |
//! | `generator`, `nemesis`, `script` | the operations of a run; its faults; both together |
//! | `services` | the key-value stores and the timestamp oracle |
//! | `journal`, `run` | every message of a run with its fate; all that a run leaves |
//! | `answers` | the form that each answer must have |
//! | `host`, `network`, `faults`, `clients`, `consumer` | the event loop, and its handlers |
//! | `carriers`, `hints`, `verdict`, `recording` | the messages that carried a lost value; likely mistakes; the verdict in sentences; the diagram |
//! | `shrink` | the smallest script that fails for the same reason |

mod nodes;
mod topology;
mod settings;
mod challenge;
mod generator;
mod nemesis;
mod script;
mod services;
mod journal;
mod run;
mod answers;
mod host;
mod network;
mod faults;
mod clients;
mod consumer;
mod carriers;
mod hints;
mod verdict;
mod recording;
mod shrink;
#[cfg(test)]
mod tests;

pub use challenge::{CHALLENGES, Challenge};
pub use nemesis::Nemesis;
pub use nodes::{Abort, Input, Nodes, Notice, Output};
pub use run::{Lag, Run};
pub use script::Script;
pub use settings::{Latency, NODES_MAX, Test, Thresholds};
pub use shrink::{Trial, shrink};
pub use topology::Topology;
pub use verdict::{FailureReason, Verdict};

use switchyard_base::clock::Time;
use switchyard_text::count;

/// A moment in a sentence, to the millisecond.
fn format_seconds(time: Time) -> String {
    format!("{} s", (time.0 / 1_000) as f64 / 1_000.0)
}
