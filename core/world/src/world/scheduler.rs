//! The scheduler: decides which task runs where, from the ledger and from reports.
//!
//! | module | holds |
//! | --- | --- |
//! | `policies` | the policies in force, and changes of them |
//! | `nodes` | the table of nodes, and which are eligible |
//! | `dispatch` | early and late binding |
//! | `route` | the candidates for a task that not every node may run |
//! | `place` | placement of several waiting tasks at once |
//! | `explain` | keeps what a filter-and-score decision was made from |
//! | `detection` | which workers are taken for lost |
//! | `preempt` | tasks that are called back from workers |
//! | `boost` | queues whose order changes with time |

pub(super) mod policies;
pub(super) mod nodes;
pub(super) mod route;
pub(super) mod dispatch;
pub(super) mod place;
pub(super) mod explain;
pub(super) mod detection;
pub(super) mod preempt;
pub(super) mod boost;
