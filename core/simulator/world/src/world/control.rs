//! The control plane: control nodes, the host of their consensus protocol (which provides its
//! network, disk and timers), and the way from a proposal to the ledger (the replicated state
//! machine).
//!
//! | module | holds |
//! | --- | --- |
//! | `plane` | all control nodes, and the lookup of the leader |
//! | `node` | a control node's in-memory state |
//! | `latest_ledger` | the most up-to-date ledger, which is usually the leader's |
//! | `disk` | a control node's durable state |
//! | `corruption` | entries that a disk corrupts, and the reactions to them |
//! | `repair` | fetching intact copies of corrupted entries from peers |
//! | `inbox` | a control node's unprocessed messages and protocol timers |
//! | `host` | the state of a replicated control plane, and the start of its replicas |
//! | `effects` | execution of the effects that the protocol requests |
//! | `timers` | the protocol's timers and their random delays |
//! | `propose` | proposals, and the side effects of applied commands |
//! | `apply` | committed entries become commands of the ledger |
//! | `task_end` | the metrics and the event of a completed or rejected task |
//! | `call_gaps` | how replicas agree to forget the IDs of calls, which are never recorded |
//! | `congestion` | group commit and the suppression of repeated commands, under overload |
//! | `leadership` | starting and stopping to serve as leader, and a new leader's recovery |
//! | `lapsed_primary` | the state that a primary keeps until its lease is renewed |
//! | `membership` | control nodes that join and leave |
//! | `leader_search` | how a client finds the leader in spite of outdated redirects |
//! | `answer_timer` | how long a client waits for the leader |

pub(super) mod plane;
pub(super) mod node;
mod latest_ledger;
pub(super) mod disk;
pub(super) mod corruption;
pub(super) mod repair;
pub(super) mod inbox;
pub(super) mod host;
mod effects;
mod timers;
pub(super) mod propose;
pub(super) mod apply;
mod task_end;
mod call_gaps;
mod congestion;
pub(super) mod leadership;
pub(super) mod lapsed_primary;
pub(super) mod membership;
pub(super) mod leader_search;
pub(super) mod answer_timer;
