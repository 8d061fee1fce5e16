//! The names that a user's policy script can use, for the editor and the manual. Times are seconds.

use super::Role::{self, Autoscaler, Balance, Place, Queue, Retry};

/// An argument, a field or a function that a script can use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ScriptIdentifier {
    /// The name as written in a script, such as `task.work`.
    pub name: &'static str,
    /// A short description.
    pub help: &'static str,
}

/// Each row has the roles (the kinds of policy that a script can implement) that offer a name, the
/// name, and its description.
const NAMES: &[(&[Role], &str, &str)] = &[
    (&[Queue, Balance, Place], "task.work", "seconds of work that it needs in all"),
    (&[Queue, Balance, Place], "task.remaining", "seconds of work still to do"),
    (&[Queue], "task.done", "seconds of work done so far"),
    (&[Queue, Balance, Place], "task.arrival", "time of its arrival"),
    (&[Queue], "task.turn", "its number in the order of entering the queue"),
    (&[Queue, Balance, Place], "task.priority", "its priority; the smaller number is more urgent"),
    (&[Queue, Balance, Place], "task.deadline", "time by which it should be done, or NEVER"),
    (&[Queue, Balance, Place], "task.weight", "its share beside other tasks"),
    (&[Queue, Balance, Place], "task.class", "name of its class"),
    (&[Queue, Balance, Place], "task.tenant", "name of its tenant; empty without one"),
    (&[Queue, Balance, Place], "task.period", "seconds until the next task of its kind, or NEVER"),
    (&[Balance, Place], "task.key", "what it is about, such as a session, as text"),
    (&[Balance, Place], "task.cpu", "processors that it needs"),
    (&[Balance, Place], "task.memory", "memory that it needs"),
    (&[Queue, Balance, Place], "task.id", "its number in the order of arrival"),
    (&[Queue], "now", "the present time"),
    (&[Balance], "nodes", "the nodes that can take the task"),
    (&[Balance, Place], "node.name", "its name"),
    (&[Balance, Place], "node.active", "its unfinished tasks"),
    (&[Balance, Place], "node.backlog", "seconds of work in its unfinished tasks"),
    (&[Balance, Place], "node.speed", "its speed; 1 is normal"),
    (&[Balance], "node.weight", "its share beside other nodes"),
    (&[Balance, Place], "node.free_cpu", "its free processors"),
    (&[Balance, Place], "node.free_memory", "its free memory"),
    (&[Balance, Place], "node.cpu", "its processors in all"),
    (&[Balance, Place], "node.memory", "its memory in all"),
    (&[Balance, Place], "node.price", "its price per hour"),
    (&[Balance, Place], "node.id", "its number, from 0"),
    (&[Retry], "attempt", "number of the attempt that has failed, from 1"),
    (&[Autoscaler], "metrics.replicas", "replicas that the service should have now"),
    (&[Autoscaler], "metrics.ready", "replicas that are ready"),
    (&[Autoscaler], "metrics.value", "value of the autoscaler's metric"),
    (&[Autoscaler], "metrics.target", "target of that metric"),
    (&[Autoscaler], "metrics.busy", "mean number of requests being served"),
    (&[Autoscaler], "metrics.slots", "requests that a replica serves at once"),
    (&[Autoscaler], "metrics.backlog", "mean number of requests waiting or being served"),
    (&[Autoscaler], "metrics.now", "the present time"),
    (&[Autoscaler], "metrics.service", "name of the service"),
    (&[Balance, Place, Retry, Autoscaler], "random()", "a random number from 0 to below 1"),
];

impl Role {
    /// Returns the names that are useful to scripts in this role.
    pub fn names(self) -> impl Iterator<Item = ScriptIdentifier> {
        NAMES
            .iter()
            .filter(move |(roles, ..)| roles.contains(&self))
            .map(|&(_, name, help)| ScriptIdentifier { name, help })
    }
}
