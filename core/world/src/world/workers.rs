//! Workers: the machines that run tasks and containers.
//!
//! | module | holds |
//! | --- | --- |
//! | `worker` | its queue, its room, and what it hears from the control plane |
//! | `run` | starts, slices and ends of tasks |
//! | `io` | tasks that wait for an I/O |
//! | `processor_sharing` | all tasks at once, each slower |
//! | `agent` | containers on a worker: pulls, starts, health checks, restarts |
//! | `colocation` | requests that pass the queue, and tasks that lose their room to containers |
//! | `reports` | results that are repeated until a leader has recorded them |
//! | `results` | those results on its disk |

pub(super) mod worker;
pub(super) mod run;
pub(super) mod io;
pub(super) mod processor_sharing;
pub(super) mod agent;
pub(super) mod colocation;
pub(super) mod reports;
pub(super) mod results;
