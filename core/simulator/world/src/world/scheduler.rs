//! The scheduler: decides which task runs where, from the ledger (the control plane's replicated
//! record of tasks and nodes) and from workers' reports.
//!
//! | module | holds |
//! | --- | --- |
//! | `policies` | the active policies, and changes to them |
//! | `nodes` | the table of nodes, and which are eligible |
//! | `dispatcher` | a dispatcher's state |
//! | `capacity` | the nodes that any kind of work may use, and what is free there |
//! | `unplaced` | the tasks for which no node has room |
//! | `job_pool` | the limit on the tasks in memory |
//! | `dispatch` | early and late binding |
//! | `assign` | the choice of a node, and the reservation of its capacity |
//! | `task_progress` | the record of an assigned task's progress, and its predicted end |
//! | `backlog` | the work that is left on each node, for the policies that read it |
//! | `balancers`, `pick` | the state of the load balancers, and their choice |
//! | `tiers`, `tier_status` | the members of tiers; their reachability and backlog |
//! | `loads`, `candidates` | the load of each replica, and each tier's list of replicas |
//! | `route`, `route_explanation`, `node_bitmap` | the routing of requests and calls, and its record in the trace |
//! | `shared_queue` | late binding within a tier |
//! | `data_plane` | the routing state that outlives leaders |
//! | `placement` | placement of several waiting tasks at once |
//! | `graph_plan` | the progress from which a policy plans the dependency graph |
//! | `handover` | the central queue's passage to a new leader |
//! | `explain` | the recorded inputs of filter-and-score decisions |
//! | `detection` | the detection of failed workers |
//! | `preempt` | tasks that are recalled from workers |
//! | `priority_boost` | queues whose order changes with time |

pub(super) mod policies;
pub(super) mod nodes;
pub(super) mod balancers;
pub(super) mod pick;
pub(super) mod tiers;
mod tier_status;
pub(super) mod loads;
mod node_bitmap;
mod candidates;
pub(super) mod route;
mod route_explanation;
mod shared_queue;
pub(super) mod data_plane;
pub(super) mod dispatcher;
pub(super) mod capacity;
pub(super) mod unplaced;
pub(super) mod job_pool;
pub(super) mod dispatch;
mod assign;
pub(super) mod task_progress;
mod backlog;
pub(super) mod placement;
pub(super) mod graph_plan;
pub(super) mod handover;
pub(super) mod explain;
pub(super) mod detection;
pub(super) mod preempt;
pub(super) mod priority_boost;
