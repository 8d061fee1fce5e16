//! The scheduler: decides which task runs where, from the ledger (the control plane's replicated
//! record of tasks and nodes) and from workers' reports.
//!
//! | module | holds |
//! | --- | --- |
//! | `policies` | the active policies, and changes to them |
//! | `nodes` | the table of nodes, and which are eligible |
//! | `dispatcher` | a dispatcher's state |
//! | `dispatch` | early and late binding |
//! | `assign` | the choice of a node, and the reservation of its capacity |
//! | `route` | the candidates for a task that not every node may run |
//! | `placement` | placement of several waiting tasks at once |
//! | `explain` | the recorded inputs of filter-and-score decisions |
//! | `detection` | the detection of failed workers |
//! | `preempt` | tasks that are recalled from workers |
//! | `priority_boost` | queues whose order changes with time |

pub(super) mod policies;
pub(super) mod nodes;
pub(super) mod route;
pub(super) mod dispatcher;
mod dispatch;
mod assign;
pub(super) mod placement;
pub(super) mod explain;
pub(super) mod detection;
pub(super) mod preempt;
pub(super) mod priority_boost;
