//! The flags that extensions (optional parts of the simulation, such as sharded data or resilience)
//! set on tasks.
//!
//! The flags belong to no single extension. The read of a lost shard drops its task in a run
//! without resilience, and a self-healing rule that is added during a run sees how often a task
//! lost its worker before.

use crate::world::clients::source::Tasks;
use crate::world::scheduler::route::Host;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{Seq, TaskId};

/// Per-task state that is kept outside the control plane's replicated state.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::world) struct TaskFlags {
    /// The reason why the task was dropped, and the event that reported it.
    pub dropped: Option<(Failure, Option<Seq>)>,
    /// The replica that the task is migrating from.
    pub migration_source: Option<Host>,
    /// Number of times that the task lost its worker after it had started.
    pub worker_losses: u32,
    /// Whether the canary balancer placed the task.
    pub canary: bool,
}

impl Tasks {
    /// Returns the flags of `task`, or `None` if it has ended.
    pub fn flags_mut(&mut self, task: TaskId) -> Option<&mut TaskFlags> {
        self.get(task).filter(|task| task.ended_at.is_none())?;
        Some(self.flags.entry(task).or_default())
    }

    pub fn drop_reason(&self, task: TaskId) -> Option<(Failure, Option<Seq>)> {
        self.flags.get(&task)?.dropped
    }

    /// Returns whether `task` is an attempt that its client has cancelled.
    pub fn is_cancelled(&self, task: TaskId) -> bool {
        self.drop_reason(task).is_some_and(|(reason, _)| reason == Failure::Cancelled)
    }
}
