//! Workers: the machines that run tasks and containers.
//!
//! | module | holds |
//! | --- | --- |
//! | `table` | all workers, by ID and by name |
//! | `worker` | a machine, and its handling of messages from the control plane |
//! | `server` | a queue with its processors |
//! | `replica` | the task queue of one container of a service |
//! | `tier` | thread pools, and the queues of tiers |
//! | `cpu_shares` | the division of the processors among servers |
//! | `drain` | replicas that finish their requests after they were told to stop |
//! | `meters` | the CPU and threads that each tier uses |
//! | `arrival` | tasks that arrive, and start or are queued |
//! | `run` | starts, time slices and ends of tasks |
//! | `preemption` | the running tasks that make room for a waiting one |
//! | `overtaking` | timers for tasks that gain rank by waiting |
//! | `stop` | preemptions, recalls and losses of tasks |
//! | `awaiting` | tasks that wait for their calls |
//! | `context_switch` | the time between two tasks |
//! | `interrupt` | crashes, pauses and changes of speed |
//! | `io` | tasks that wait for an I/O |
//! | `processor_sharing` | all tasks at once, each slower |
//! | `agent` | containers on a worker: image pulls, starts, health checks, restarts |
//! | `colocation` | tasks that are displaced by containers |
//! | `reports` | task results that are resent until the control plane's leader has recorded them |
//! | `results` | the results stored on a worker's disk |

pub(super) mod table;
pub(super) mod worker;
pub(super) mod server;
pub(super) mod replica;
pub(super) mod tier;
mod cpu_shares;
mod drain;
pub(super) mod meters;
mod arrival;
pub(super) mod run;
pub(super) mod preemption;
pub(super) mod overtaking;
mod stop;
pub(super) mod awaiting;
mod context_switch;
mod interrupt;
pub(super) mod io;
pub(super) mod processor_sharing;
pub(super) mod agent;
pub(super) mod colocation;
pub(super) mod reports;
pub(super) mod results;
