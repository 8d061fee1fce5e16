//! Per-task state of queue disciplines: the details that a discipline's picture shows beyond the view.

use crate::world::World;
use crate::world::workers::server::{Running, Server};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_policies::queue::Item;

impl World {
    /// What the discipline compares these tasks by now, in its [`switchyard_base::policy::Measure`]. `None` for a task that neither
    /// waits centrally nor waits, runs or does I/O on the node.
    pub fn queue_keys(&self, node: NodeId, tasks: &[TaskId]) -> Vec<Option<i64>> {
        let mut keys = vec![None; tasks.len()];
        let mut missing = tasks.len();
        let Some(worker) = self.workers.get(node.index()) else { return keys };
        let central = &*self.dispatcher().central_queue;
        for server in worker.servers() {
            let discipline = if self.active_policies.is_late_binding() { central } else { &*server.queue };
            let mut note = |item: &Item| {
                if let Some(place) = tasks.iter().position(|task| *task == item.task) {
                    missing -= usize::from(keys[place].replace(discipline.key(self.now, item)).is_none());
                }
                missing == 0
            };
            let _found_all = server.running.iter().any(|running| note(&server.current_item(running, self.now)))
                || server.blocked.iter().any(|blocked| note(&blocked.item))
                || server.queue.any(&mut note)
                || central.any(&mut note);
        }
        keys
    }

    /// The time slice that a running task was given, and what is left of it; `None` when it has none.
    pub fn time_slice(&self, node: NodeId, task: TaskId) -> Option<[Duration; 2]> {
        let (server, running) = self.running_on(node, task)?;
        let left = running.slice.map(|_| server.unspent_slice(running, self.now))?;
        let discipline =
            if self.active_policies.is_late_binding() { &self.active_policies.discipline } else { &server.queue };
        Some([discipline.slice(&running.item)?.max(left), left])
    }

    /// When a running task ends if it keeps a processor of this node to itself, at the present speed.
    pub fn projected_end(&self, node: NodeId, task: TaskId) -> Option<Time> {
        let (server, running) = self.running_on(node, task)?;
        Some(running.since.max(self.now) + server.time_for(server.remaining(running, self.now)).min(Duration::LONGEST))
    }

    /// How long a task of the graph fetches the outputs of others before it works on this node.
    pub fn fetch_time(&self, node: NodeId, task: TaskId) -> Duration {
        if self.dependencies.is_empty() { Duration::ZERO } else { self.time_to_fetch(task, node) }
    }

    /// How long a task has waited so far: its time in the system less the time it ran or did I/O.
    pub fn time_waited(&self, id: TaskId) -> Option<Duration> {
        self.tasks.get(id).map(|task| task.waited(self.now))
    }

    /// A task's weight: its tickets.
    pub fn task_weight(&self, id: TaskId) -> Option<u32> {
        self.tasks.get(id).map(|task| task.item(id, task.work, 0).weight)
    }

    pub(super) fn running_on(&self, node: NodeId, task: TaskId) -> Option<(&Server, &Running)> {
        self.workers.get(node.index())?.running().find(|(_, running)| running.item.task == task)
    }
}
