//! Builds the view of the world: the plain data of [`crate::view`].

use crate::stats::{ClassStats, CpuMeters, jain_index};
use crate::view::{
    BlockedView, ClassView, Health, MAX_ITEMS_SHOWN, Metrics, PolicyView, QueueView, Series,
    TaskCounts, TaskDetail, TaskStatus, TaskView, View, WorkerView,
};
use crate::world::World;
use crate::world::clients::keys::TaskKey;
use crate::world::clients::source::Task;
use crate::world::faults::input::to_scenario_units;
use crate::world::workers::worker::Worker;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ClassId, NodeId, TaskId};
use switchyard_base::order::{sort_by_key, unsigned_key};
use switchyard_policies::queue::{Item, QueueDiscipline};

impl World {
    /// Returns a snapshot of the world's current state.
    pub fn view(&self) -> View {
        View {
            now: self.now,
            next: self.next_seq,
            until: self.setup.until,
            over: self.is_over(),
            binding: self.active_policies.policies.binding,
            queue_policy: PolicyView::from_policy(&self.active_policies.policies.queue),
            balance_policy: PolicyView::from_policy(&self.active_policies.policies.balance),
            place_policy: PolicyView::from_policy(&self.active_policies.policies.place),
            predict_policy: PolicyView::from_policy(&self.active_policies.policies.predict),
            classes: self.class_views(),
            control: self.control_views(),
            broken: self.violation,
            broken_at: self.violation_seq,
            gateway_leader: self.replicated_plane.as_ref().map(|plane| plane.gateway.leader),
            protocol: self.replicated_plane.as_ref().map(|plane| plane.protocol),
            control_tally: self.control_tally(),
            cuts: self.network.cuts().to_vec(),
            central: Self::with_view_budget(|| self.central_view()),
            workers: Self::with_view_budget(|| {
                (0..self.workers.len()).map(|index| self.worker_view(index)).collect()
            }),
            services: self.service_views(),
            containers: self.container_views(),
            container_tally: self.container_tally(),
            protected: self.drain_blocker_views(),
            messages: self.oldest_messages(),
            tally: self.tally(),
            metrics: self.metrics(),
        }
    }

    /// Returns whether the run has reached its end time, a script error has stopped it, or nothing
    /// is left to happen.
    pub fn is_over(&self) -> bool {
        self.now >= self.setup.until
            || self.script_fault().is_some()
            || (!self.must_decide() && self.can_stop())
    }

    /// Returns the task counts by state and outcome.
    pub fn tally(&self) -> TaskCounts {
        let counts = &self.counts;
        let submitting = counts.arrived - counts.submits_applied;
        TaskCounts {
            arrived: counts.arrived,
            submitting,
            // Saturate, because a task may be running whose record a faulty disk has lost.
            waiting: (self.flow.waiting() + self.flow.blocked()).saturating_sub(submitting),
            running: self.flow.running(),
            completed: counts.completed,
            rejected: counts.rejected,
            requeued: counts.requeued,
            fenced: counts.fenced,
            moved: counts.keys_moved,
            preempted: counts.preempted,
        }
    }

    /// Returns the processor seconds that a worker has used, and those that it has had, since it
    /// joined.
    #[doc(hidden)]
    pub fn cpu_seconds(&self, worker: NodeId) -> [f64; 2] {
        /// The meters count thousandths of a processor times microseconds.
        const UNITS_PER_CPU_SECOND: f64 = 1e9;
        self.workers[worker.index()]
            .cpu_meters(self.now)
            .map(|units| units as f64 / UNITS_PER_CPU_SECOND)
    }

    /// Returns the metrics of the run so far.
    pub fn metrics(&self) -> Metrics {
        let all = self.all_stats();
        let overdue = self.overdue_tasks();
        let [mean_waiting, mean_running, mean_blocked] = self.mean_counts();
        let utilisation = |worker: &Worker| worker.utilisation(self.now);
        let in_service = || self.workers.iter().filter(|worker| !worker.removed);
        let CpuMeters { used, owned } = self.meters(self.now);
        let seconds = self.now.since(self.setup.warm_up_end).as_secs_f64();
        let all = all.summary_with_overdue(overdue.iter().map(|(_, lateness)| *lateness));
        let costs =
            || self.workers.iter().map(|worker| (worker.cost(self.now), utilisation(worker)));
        Metrics {
            makespan: self
                .last_completion
                .since(self.first_arrival.unwrap_or_default())
                .as_secs_f64(),
            throughput: if seconds > 0.0 { all.tasks as f64 / seconds } else { 0.0 },
            utilisation: if owned > 0 { used as f64 / owned as f64 } else { 0.0 },
            mean_in_system: mean_waiting + mean_running + mean_blocked,
            mean_waiting,
            prediction_error: self.prediction_error.mean(),
            balance: jain_index(in_service().map(utilisation)),
            fairness: self.fairness(all.fairness),
            missed: self.counts.deadlines_missed + overdue.len() as u64,
            cost: costs().map(|(cost, _)| cost).sum(),
            cost_used: costs().map(|(cost, busy)| cost * busy).sum(),
            probe: self
                .replicated_plane
                .as_ref()
                .and_then(|plane| plane.probe.as_ref())
                .map(|probe| probe.metrics(self.now, self.setup.until, self.violation.is_some())),
            resilience: self.resilience.as_ref().and_then(|state| self.resilience_view(state)),
            elastic: self.resilience.as_ref().and_then(|_| self.elastic_view()),
            batch: self.batch.as_ref().map(|_| self.batch_view()),
            disks: self.disk_metrics(),
            series: self.series(),
            all,
        }
    }

    pub(super) fn all_stats(&self) -> ClassStats {
        let mut all = ClassStats::default();
        self.class_stats.iter().for_each(|class| all.merge(class));
        all
    }

    /// Returns the mean numbers of tasks that wait, run and do I/O, since the end of the warm-up.
    fn mean_counts(&self) -> [f64; 3] {
        let from = self.setup.warm_up_end;
        let length = self.now.since(self.setup.warm_up_end);
        match (from, length) {
            (Time::ZERO, _) => self.flow.mean_counts_with_blocked(self.now),
            (_, Duration::ZERO) => [0.0; 3],
            _ => {
                let before = self.warm_up_times.unwrap_or_else(|| self.task_times(from));
                let all = self.task_times(self.now);
                [0, 1, 2].map(|index| (all[index] - before[index]).max(0.0) / length.0 as f64)
            }
        }
    }

    /// Returns the total microseconds that tasks have waited, run and done I/O until `at`, assuming
    /// no state change before then.
    fn task_times(&self, at: Time) -> [f64; 3] {
        self.flow.mean_counts_with_blocked(at).map(|mean| mean * at.0 as f64)
    }

    fn series(&self) -> Series {
        Series {
            busy: self.usage.utilisation_series(self.now, |at| self.meters(at)),
            latency: self.latency_percentiles.latency(self.now),
            ..self.flow.series(self.now)
        }
    }

    /// Records processor usage and client outages up to `now`. It must be called before any state
    /// changes at `now`.
    #[cold]
    pub(in crate::world) fn read_meters(&mut self, now: Time) {
        let mut usage = std::mem::take(&mut self.usage);
        usage.close_buckets(now, |at| self.meters(at));
        self.next_meter_reading = usage.bucket_end().min(self.update_outages(now));
        self.usage = usage;
        match self.setup.warm_up_end {
            end if now < end => self.next_meter_reading = self.next_meter_reading.min(end),
            end if self.warm_up_times.is_none() => self.warm_up_times = Some(self.task_times(end)),
            _ => {}
        }
    }

    /// Returns the used and available processor time of all workers until `at`, assuming no state
    /// change before then.
    fn meters(&self, at: Time) -> CpuMeters {
        let add = |sum: CpuMeters, worker: &Worker| {
            let [used, owned] = worker.cpu_meters(at);
            CpuMeters { used: sum.used + used, owned: sum.owned + owned }
        };
        self.workers.iter().fold(CpuMeters::default(), add)
    }

    /// Returns Jain's fairness index between tenants, or `task_fairness` if fewer than two tenants
    /// can be compared.
    fn fairness(&self, task_fairness: f64) -> f64 {
        let means = self
            .tenant_slowdowns
            .iter()
            .filter(|(tasks, _)| *tasks > 0)
            .map(|(tasks, sum)| *sum as f64 / *tasks as f64);
        if means.clone().count() < 2 { task_fairness } else { jain_index(means) }
    }

    /// Returns the class and the lateness so far of each open task that has already missed its
    /// deadline.
    fn overdue_tasks(&self) -> Vec<(ClassId, Duration)> {
        let late = |(id, task): (TaskId, &Task)| {
            let due = task.arrival + task.attributes.deadline?;
            let has_work =
                || self.task_detail(id).is_some_and(|detail| !detail.task.remaining.is_zero());
            (due < self.now || due == self.now && has_work())
                .then(|| (task.class, self.now.since(due).max(Duration(1))))
        };
        self.tasks.unfinished().filter_map(late).collect()
    }

    /// Returns the details of a task, or `None` if it does not exist or ended long ago.
    pub fn task_detail(&self, id: TaskId) -> Option<TaskDetail> {
        let task = self.tasks.get(id)?;
        let record = self.ledger().get(id);
        let status = record.and_then(|record| record.status).unwrap_or(TaskStatus::Waiting);
        let attempt = record.map_or(0, |record| record.attempt);
        let is_current_attempt = |item: &Item| item.task == id && item.attempt == attempt;
        let begun = self.workers.iter().find_map(|worker| {
            worker
                .current_items(self.now)
                .chain(worker.blocked().map(|blocked| blocked.item))
                .find(is_current_attempt)
        });
        let remaining = record.map_or(task.work, |record| record.remaining);
        let item = begun.unwrap_or_else(|| task.to_queue_item(id, remaining, attempt));
        Some(TaskDetail {
            task: self.task_view(&item)?,
            key: (task.attributes.key != TaskKey::Unique)
                .then(|| self.keys.key(id, task.attributes.key).to_string()),
            status,
            node: record.and_then(|record| record.node),
            first_run: task.first_run,
            blocked: self.blocked_until(id),
            completed: task.ended_at.filter(|_| status == TaskStatus::Completed),
        })
    }

    /// Returns a task's name.
    pub fn task_name(&self, task: TaskId) -> String {
        self.name_of_task(task)
    }

    /// Returns a node's name.
    pub fn node_name(&self, node: NodeId) -> String {
        self.workers
            .get(node.index())
            .map_or_else(|| node.to_string(), |worker| worker.name.to_string())
    }

    /// Returns a class's name.
    pub fn class_name(&self, class: ClassId) -> String {
        self.setup.classes.get(class.index()).map_or_else(|| class.to_string(), Clone::clone)
    }

    /// Returns a task's class.
    pub fn class_of(&self, task: TaskId) -> Option<ClassId> {
        self.tasks.get(task).map(|task| task.class)
    }

    fn class_views(&self) -> Vec<ClassView> {
        let overdue = self.overdue_tasks();
        let views = self.setup.classes.iter().zip(&self.class_stats).enumerate();
        views
            .map(|(index, (name, stats))| ClassView {
                id: ClassId(index as u16),
                name: name.clone(),
                metrics: stats.summary_with_overdue(
                    overdue
                        .iter()
                        .filter(|(class, _)| class.index() == index)
                        .map(|(_, lateness)| *lateness),
                ),
            })
            .collect()
    }

    fn central_view(&self) -> QueueView {
        let mut view = self.queue_view(&*self.dispatcher().central_queue);
        let parked = self
            .dispatcher()
            .parked()
            .filter_map(|task| self.task_detail(task))
            .map(|detail| detail.task);
        let parked: Vec<_> = parked.take(MAX_ITEMS_SHOWN).collect();
        view.length += self.dispatcher().parked.len();
        view.tasks.extend(parked);
        if self.batch.is_some() {
            self.add_batch_tasks_to_view(&mut view);
        }
        let blocked = self.dispatcher().blocked.iter();
        let blocked =
            blocked.filter_map(|(task, until)| Some((self.task_detail(*task)?.task, *until)));
        view.blocked = blocked_views(blocked);
        if self.active_policies.is_late_binding() {
            view.limit = self.active_policies.policies.queue_limit;
        }
        view
    }

    /// Returns the end time of a task's current I/O, if any.
    fn blocked_until(&self, task: TaskId) -> Option<Time> {
        let on_workers = self.workers.iter().flat_map(Worker::blocked);
        let local =
            on_workers.filter(|blocked| blocked.item.task == task).map(|blocked| blocked.until);
        let central = self
            .dispatcher()
            .blocked
            .iter()
            .filter(|(other, _)| *other == task)
            .map(|(_, until)| *until);
        local.chain(central).next()
    }

    fn queue_view(&self, queue: &dyn QueueDiscipline) -> QueueView {
        let mut items = Vec::new();
        if self.active_policies.policies.queue.script().is_some() {
            // A script's keys are expensive to compute and more precise than integer scores, so use
            // the queue's own order.
            items.extend(queue.first(self.now, usize::MAX).into_iter().map(|item| (0, item)));
        } else {
            queue.for_each(&mut |item| items.push((queue.key(self.now, item), *item)));
            sort_by_key(&mut items, |(key, _)| (unsigned_key(*key), 0));
        }
        let tasks = items
            .iter()
            .take(MAX_ITEMS_SHOWN)
            .filter_map(|(_, item)| self.task_view(item))
            .collect();
        QueueView { length: items.len(), limit: None, tasks, blocked: Vec::new() }
    }

    fn worker_view(&self, index: usize) -> WorkerView {
        let worker = &self.workers[index];
        let running = worker.current_items(self.now).filter_map(|item| self.task_view(&item));
        let mut running: Vec<_> = running.take(MAX_ITEMS_SHOWN).collect();
        sort_by_key(&mut running, |task| (task.id.0.into(), 0));
        let mut used = worker.host_server.capacity;
        used.reserve(&worker.host_server.free);
        used.cpu = worker.host_server.cpu_in_use() + worker.host_server.cpu_beyond_requests;
        let mut queue = self.queue_view(&*worker.host_server.queue);
        for replica in &worker.replicas {
            let free_slots = MAX_ITEMS_SHOWN - queue.tasks.len();
            queue
                .tasks
                .extend(self.queue_view(&*replica.server.queue).tasks.into_iter().take(free_slots));
        }
        queue.length = worker.waiting_count();
        let unread = worker.unread_orders().filter_map(|item| self.task_view(item));
        queue.tasks.extend(unread.take(MAX_ITEMS_SHOWN - queue.tasks.len()));
        queue.limit = self
            .active_policies
            .policies
            .queue_limit
            .filter(|_| !self.active_policies.is_late_binding() && worker.replicas.len() < 2);
        let blocked = worker.blocked();
        queue.blocked = blocked_views(
            blocked.filter_map(|blocked| Some((self.task_view(&blocked.item)?, blocked.until))),
        );
        let outbox = self.replicated_plane.as_ref().map(|plane| &plane.outboxes[index]);
        let results = self.stored_results(NodeId(index as u16));
        WorkerView {
            id: NodeId(index as u16),
            name: worker.name.to_string(),
            region: worker.region,
            region_name: self.setup.regions[worker.region.index()].clone(),
            health: if worker.removed {
                Health::Removed
            } else if !worker.up {
                Health::Crashed
            } else if worker.paused {
                Health::Paused
            } else if worker.speed < worker.nominal_speed {
                Health::Slow
            } else {
                Health::Up
            },
            leader: outbox.map(|outbox| outbox.leader),
            term: outbox.map_or(0, |outbox| outbox.term),
            unacknowledged: outbox.map_or(0, |outbox| outbox.unacked.len() as u32),
            results: results.len() as u32,
            results_corrupted: results.iter().filter(|result| result.corrupted).count() as u32,
            suspected: self.ledger().node(NodeId(index as u16)).down,
            cordoned: self.ledger().node(NodeId(index as u16)).cordoned,
            taints: worker.attributes.taints.iter().map(ToString::to_string).collect(),
            speed: f64::from(worker.speed.0) / 1_000.0,
            nominal_speed: f64::from(worker.nominal_speed.0) / 1_000.0,
            part: worker.servers().map(|server| server.speed_fraction()).fold(1.0, f64::min),
            weight: worker.weight,
            price: worker.price,
            capacity: to_scenario_units(&worker.host_server.capacity),
            used: to_scenario_units(&used),
            running,
            queue,
            utilisation: worker.utilisation(self.now),
            finished: worker.finished_count,
        }
    }

    fn task_view(&self, item: &Item) -> Option<TaskView> {
        let task = self.tasks.get(item.task)?;
        Some(TaskView {
            id: item.task,
            name: self.name_of_task(item.task),
            class: task.class,
            tenant: item.tenant,
            priority: item.priority,
            arrival: item.arrival,
            work: task.work,
            remaining: item.left.get(),
            predicted: item.work,
            since: item.queued,
            deadline: item.deadline,
            demand: to_scenario_units(&item.demand),
            attempt: item.attempt,
        })
    }
}

/// Returns the views of tasks that are blocked on I/O, in order of completion.
fn blocked_views(blocked: impl Iterator<Item = (TaskView, Time)>) -> Vec<BlockedView> {
    let mut views: Vec<_> = blocked.map(|(task, until)| BlockedView { task, until }).collect();
    sort_by_key(&mut views, |view| (view.until.0, view.task.id.0));
    views.truncate(MAX_ITEMS_SHOWN);
    views
}
