//! The steps through which the caption follows a task.

use switchyard_api::clock::Duration;
use switchyard_api::ids::NodeId;
use switchyard_api::view::{EntryView, TimerView};

/// A step on the way of the followed task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TaskStep {
    /// The task travels from its client to the gateway.
    Arriving,
    /// The task travels from the gateway to the leader, or the write from its client.
    Forwarded,
    /// The gateway looks for the leader, or waits to send the task again.
    Held,
    /// The task's next entry cannot be committed, because no leader reaches a majority.
    Stalled,
    /// The leader sends this entry about the task to the other nodes.
    Replicating(EntryView),
    /// The task waits for a round of single-decree Paxos, whose logs hold only chosen entries.
    Proposing,
    /// Enough nodes have the task's first entry, and the leader waits for the replies.
    Confirming,
    /// The task is committed and has no worker.
    Unassigned,
    /// The assignment to this worker is committed, and the worker does not have the task yet.
    Ordered(NodeId),
    /// The task waits in this worker's queue, for about this long in all.
    Queued(NodeId, Duration),
    /// The task runs on this worker, for about this long in all.
    Running(NodeId, Duration),
    /// The task has done its own work and waits for its calls, this long after it started.
    Calling(NodeId, Duration),
    /// The task is assigned to this silent worker, for which the detector's timer may be running.
    Stranded(NodeId, Option<TimerView>),
    /// The leader has declared the task's worker dead, and has yet to requeue the task.
    DeclaredDead(NodeId),
    /// The task's worker has stopped or lost it.
    Interrupted(NodeId),
    /// This worker has finished the task, and the leader has no entry for that yet.
    Reporting(NodeId),
    /// The task was completed this long after its arrival.
    Done(Duration),
    /// The task was rejected.
    Rejected,
    /// The write in this entry is committed.
    Written(EntryView),
}
