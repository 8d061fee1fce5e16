//! The workbench: network, clients and faults for nodes that speak the protocol of Maelstrom.
//!
//! A [`TestSettings`] and a seed determine a [`Script`] of operations and faults.
//! [`TestSettings::run`] runs it against [`Nodes`], and [`Run::judge`] checks the history. This
//! module uses no processes, files or wall clock: the `Nodes` implementation controls how time
//! passes, so one event loop serves both virtual and real time.
//!
//! The modules, in dependency order:
//!
//! | module | what it is |
//! | --- | --- |
//! | `nodes` | the interface to the nodes under test |
//! | `topology`, `settings`, `challenge` | each node's suggested neighbours; a test's settings; the tests of Gossip Glomers |
//! | `generator`, `nemesis`, `script` | the operations of a run; its faults; both together |
//! | `services` | the key-value stores and the timestamp oracle |
//! | `journal`, `run` | every message of a run with its delivery outcome; the results of a run |
//! | `replies` | the validation of replies |
//! | `host`, `network`, `faults`, `clients`, `kafka_client` | the event loop, and its handlers |
//! | `lost_value`, `hints`, `verdict`, `recording` | the messages that carried a lost value; likely mistakes; the verdict in sentences; the diagram |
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
mod replies;
mod host;
mod network;
mod faults;
mod clients;
mod kafka_client;
mod lost_value;
mod hints;
mod verdict;
mod recording;
mod shrink;
#[cfg(test)]
mod tests;

pub use challenge::{CHALLENGES, Challenge};
pub use nemesis::Nemesis;
pub use nodes::{Abort, Input, Nodes, Output, RunNotification};
pub use run::{MachineLag, Run};
pub use script::Script;
pub use settings::{LatencyDistribution, NODES_MAX, TestSettings, Thresholds};
pub use shrink::{ScriptRunner, shrink};
pub use topology::Topology;
pub use verdict::{FailureReason, Verdict};

use switchyard_base::clock::Time;
use switchyard_text::count_with_noun;

/// Formats `time` in seconds, truncated to the millisecond.
fn format_seconds(time: Time) -> String {
    format!("{} s", (time.0 / 1_000) as f64 / 1_000.0)
}
