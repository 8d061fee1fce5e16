//! The control plane: control nodes, the host of their consensus protocol, and the way from a proposal to the ledger.
//!
//! | module | holds |
//! | --- | --- |
//! | `node` | a control node: what it holds in memory |
//! | `disk` | what it has made durable |
//! | `corruption` | entries that a disk corrupts, and the reactions to them |
//! | `repair` | the reaction that fetches them from peers |
//! | `inbox` | what it received and has not read, and the timers of its protocol |
//! | `host` | the state of a replicated control plane, and the start of its replicas |
//! | `effects` | performs what the protocol wants done |
//! | `propose` | proposals, and what follows from them |
//! | `apply` | committed entries become commands of the ledger |
//! | `congestion` | group commit and the suppression of repeated commands, under overload |
//! | `leadership` | who serves, and what a new leader recovers |
//! | `not_serving` | what a primary remembers until its lease is renewed |
//! | `membership` | control nodes that join and leave |
//! | `leader_search` | how a client finds the leader in spite of outdated redirects |

pub(super) mod node;
pub(super) mod disk;
pub(super) mod corruption;
pub(super) mod repair;
pub(super) mod inbox;
pub(super) mod host;
mod effects;
pub(super) mod propose;
pub(super) mod apply;
mod congestion;
pub(super) mod leadership;
pub(super) mod not_serving;
pub(super) mod membership;
pub(super) mod leader_search;
