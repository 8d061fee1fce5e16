//! Per-task state of queue disciplines: the details that a discipline's picture shows beyond the view.

use crate::clock::{Duration, Time};
use crate::ids::{NodeId, TaskId};
use crate::queue::Item;
use crate::world::World;
use crate::world::workers::worker::{Running, Worker};

impl World {
    /// What the discipline compares these tasks by now, in its [`crate::policy::Measure`]. `None` for a task that neither
    /// waits centrally nor waits, runs or does I/O on the node.
    #[must_use]
    pub fn queue_keys(&self, node: NodeId, tasks: &[TaskId]) -> Vec<Option<i64>> {
        let (mut keys, mut missing) = (vec![None; tasks.len()], tasks.len());
        let Some(worker) = self.workers.get(node.index()) else { return keys };
        let central = &*self.dispatcher().central;
        let discipline = if self.regime.is_late() { central } else { &*worker.queue };
        let mut note = |item: &Item| {
            if let Some(place) = tasks.iter().position(|task| *task == item.task) {
                missing -= usize::from(keys[place].replace(discipline.key(self.now, item)).is_none());
            }
            missing == 0
        };
        let _found_all = worker.running.iter().any(|running| note(&worker.progress(running, self.now)))
            || worker.blocked.iter().any(|blocked| note(&blocked.item))
            || worker.queue.any(&mut note)
            || central.any(&mut note);
        keys
    }

    /// The time slice that a running task was given, and what is left of it; `None` when it has none.
    #[must_use]
    pub fn time_slice(&self, node: NodeId, task: TaskId) -> Option<[Duration; 2]> {
        let (worker, running) = self.running_on(node, task)?;
        let left = running.slice.map(|_| worker.unspent(running, self.now))?;
        Some([self.ruling(node).slice(&running.item)?.max(left), left])
    }

    /// When a running task ends if it keeps a processor of this node to itself, at the present speed.
    #[must_use]
    pub fn projected_end(&self, node: NodeId, task: TaskId) -> Option<Time> {
        let (worker, running) = self.running_on(node, task)?;
        Some(running.since.max(self.now) + worker.time_for(worker.left(running, self.now)).min(Duration::LONGEST))
    }

    /// How long a task of the graph fetches the outputs of others before it works on this node.
    #[must_use]
    pub fn fetch_time(&self, node: NodeId, task: TaskId) -> Duration {
        if self.depend.is_empty() { Duration::ZERO } else { self.time_to_fetch(task, node) }
    }

    /// How long a task has waited so far: its time in the system less the time it ran or did I/O.
    #[must_use]
    pub fn time_waited(&self, id: TaskId) -> Option<Duration> {
        let (task, detail) = (self.tasks.get(id)?, self.task_detail(id)?);
        let worker = detail.node.and_then(|node| self.workers.get(node.index()));
        let busy = worker.and_then(|worker| {
            let running = worker.running.iter().map(|running| &running.item);
            running.chain(worker.blocked.iter().map(|blocked| &blocked.item)).find(|item| item.task == id)
        });
        // Time on a worker is accounted for when it ends; an I/O that the dispatcher awaits, when it begins.
        let until = busy.map(|item| item.queued).or(detail.blocked);
        Some(task.ended.or(until).unwrap_or(self.now).since(task.arrival).saturating_sub(task.ran))
    }

    /// A task's weight: its tickets.
    #[must_use]
    pub fn task_weight(&self, id: TaskId) -> Option<u32> {
        self.tasks.get(id).map(|task| task.item(id, task.work, 0).weight)
    }

    fn running_on(&self, node: NodeId, task: TaskId) -> Option<(&Worker, &Running)> {
        let worker = self.workers.get(node.index())?;
        Some((worker, worker.running.iter().find(|running| running.item.task == task)?))
    }
}
