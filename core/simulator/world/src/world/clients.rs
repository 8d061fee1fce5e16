//! Clients: task sources, and the gateway that finds the leader and resends requests.
//!
//! | module | holds |
//! | --- | --- |
//! | `source` | the arrivals of each task class, and every task of the run |
//! | `archive` | the facts about tasks that outlast their records |
//! | `timing` | the parts of a task's turnaround time |
//! | `flags` | the flags that optional features set on tasks |
//! | `keys` | the routing keys of tasks |
//! | `dependencies` | tasks that wait for others |
//! | `gateway` | the clients' side of a replicated control plane: sessions, timeouts, retries |
//! | `probe` | the client that measures a control plane |

pub(super) mod source;
mod archive;
mod timing;
mod flags;
pub(super) mod keys;
pub(super) mod dependencies;
pub(super) mod gateway;
pub(super) mod probe;
