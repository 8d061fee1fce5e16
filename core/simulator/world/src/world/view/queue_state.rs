//! Per-task state of queue disciplines: details that their visualisations need and that a `View`
//! lacks.

use crate::world::World;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_policies::queue::Item;

impl World {
    /// Returns the current sort key of each of `tasks`, in the discipline's
    /// [`switchyard_base::policy::ScoreUnit`]. The key is `None` for a task that is neither in the
    /// central or a shared queue nor waiting, running or doing I/O on `node`.
    pub fn queue_keys(&self, node: NodeId, tasks: &[TaskId]) -> Vec<Option<i64>> {
        let mut keys = vec![None; tasks.len()];
        let mut missing = tasks.len();
        let Some(worker) = self.workers.get(node) else { return keys };

        // Each control node has a dispatcher; the one shown is the leader's, if there is a leader.
        let central = &*self.control_plane.shown_dispatcher().central_queue;
        for server in worker.servers() {
            let discipline =
                if self.active_policies.is_late_binding() { central } else { &*server.queue };
            let mut record_key = |item: &Item| {
                if let Some(index) = tasks.iter().position(|task| *task == item.task) {
                    let discipline = self
                        .routes
                        .shared_queue_of(item.task, &self.tasks, &self.setup)
                        .map_or(discipline, |(_, queue)| queue);
                    missing -= usize::from(
                        keys[index].replace(discipline.key(self.timeline.now, item)).is_none(),
                    );
                }
                missing == 0
            };

            let _found_all = server
                .running
                .iter()
                .any(|running| record_key(&server.current_item(running, self.timeline.now)))
                || server.blocked.iter().any(|blocked| record_key(&blocked.item))
                || server.queue.any(&mut record_key)
                || worker.unread_orders().any(&mut record_key)
                || central.any(&mut record_key)
                || self.routes.queues.iter().any(|queue| queue.any(&mut record_key));
        }
        keys
    }

    /// Returns the full and the remaining time slice of a running task, or `None` if it has no
    /// slice.
    pub fn time_slice(&self, node: NodeId, task: TaskId) -> Option<[Duration; 2]> {
        let (server, running) = self.workers.running_on(node, task)?;
        let left = running.slice.map(|_| server.unspent_slice(running, self.timeline.now))?;
        let discipline = match self.routes.shared_queue_of(task, &self.tasks, &self.setup) {
            Some((_, queue)) => queue,
            None if self.active_policies.is_late_binding() => {
                self.active_policies.central_discipline(&self.control_plane)
            }
            None => &*server.queue,
        };
        Some([discipline.slice(&running.item)?.max(left), left])
    }

    /// Returns the time at which a running task will end if it keeps a processor of `node` to
    /// itself at the current speed.
    pub fn projected_end(&self, node: NodeId, task: TaskId) -> Option<Time> {
        let (server, running) = self.workers.running_on(node, task)?;
        Some(
            running.since.max(self.timeline.now)
                + server
                    .time_for_work(server.remaining_work(running, self.timeline.now))
                    .min(Duration::LONGEST),
        )
    }

    /// Returns the time that a task needs to fetch the outputs of its dependencies before it can
    /// work on `node`.
    pub fn fetch_time(&self, node: NodeId, task: TaskId) -> Duration {
        if self.dependencies.is_empty() {
            Duration::ZERO
        } else {
            self.dependencies.time_to_fetch(task, node, &self.tasks, &self.setup)
        }
    }

    /// Returns how long a task has waited so far: its time in the system minus the time that it ran
    /// or did I/O.
    pub fn time_waited(&self, id: TaskId) -> Option<Duration> {
        self.tasks.get(id).map(|task| task.wait_time(self.timeline.now))
    }

    /// Returns a task's weight, which is its number of tickets in proportional-share scheduling.
    pub fn task_weight(&self, id: TaskId) -> Option<u32> {
        self.tasks.get(id).map(|task| task.to_queue_item(id, task.work, 0).weight)
    }
}
