//! Builds the view of the simulated world: a snapshot for display, as the plain data of
//! [`crate::view`].

use crate::stats::{CpuMeters, jain_index};
use crate::view::{
    BlockedView, ClassView, MAX_ITEMS_SHOWN, Metrics, PolicyView, QueueView, TaskCounts,
    TaskDetail, TaskStatus, TaskSummary, TaskView, View, WorkerView,
};
use crate::world::World;
use crate::world::batch::OptionalBatch;
use crate::world::clients::keys::TaskKey;
use crate::world::clients::source::Tasks;
use crate::world::context::read_context;
use crate::world::control::plane::ControlPlane;
use crate::world::faults::input::to_scenario_units;
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::scheduler::tiers::Routes;
use crate::world::scripts::with_view_budget;
use crate::world::setup::Setup;
use crate::world::statistics::Statistics;
use crate::world::timeline::Timeline;
use crate::world::view::animation::oldest_messages;
use crate::world::view::open_work::OpenWork;
use crate::world::workers::table::Workers;
use crate::world::workers::worker::Worker;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ClassId, NodeId, TaskId};
use switchyard_base::order::{sort_by_key, unsigned_key};
use switchyard_policies::queue::{Item, QueueDiscipline};

/// The parts that describe queued and running tasks for display.
pub(in crate::world) struct QueueViewer<'a> {
    pub tasks: &'a Tasks,
    pub batch_jobs: &'a OptionalBatch,
    pub active_policies: &'a ActivePolicies,
    pub setup: &'a Setup,
    pub timeline: &'a Timeline,
}

impl World {
    pub(in crate::world) fn queue_viewer(&self) -> QueueViewer<'_> {
        QueueViewer {
            tasks: &self.tasks,
            batch_jobs: &self.batch_jobs,
            active_policies: &self.active_policies,
            setup: &self.setup,
            timeline: &self.timeline,
        }
    }

    /// Returns a snapshot of the world's current state. Once the run is over, it equals
    /// [`World::final_view`].
    pub fn view(&self) -> View {
        self.build_view(self.is_over())
    }

    /// Returns a snapshot with the results of a run that ends now: its times also cover the open
    /// tasks and requests.
    pub fn final_view(&self) -> View {
        self.build_view(true)
    }

    fn build_view(&self, is_final: bool) -> View {
        let open = self.open_work(is_final);
        View {
            now: self.timeline.now,
            next: self.timeline.next_seq,
            until: self.setup.until,
            over: self.is_over(),
            binding: self.active_policies.policies.binding,
            queue_policy: PolicyView::from_policy(&self.active_policies.policies.queue),
            balance_policy: PolicyView::from_policy(&self.active_policies.policies.balance),
            place_policy: PolicyView::from_policy(&self.active_policies.policies.place),
            predict_policy: PolicyView::from_policy(&self.active_policies.policies.predict),
            classes: self.stats.class_views(&open, &self.setup),
            control: self.control_plane.node_views(&self.setup),
            // The safety violation, if any.
            violation: self.stats.violation,
            broken_at: self.stats.violation_seq,
            gateway_leader: self
                .control_plane
                .replicated
                .as_ref()
                .map(|plane| plane.gateway.leader),
            protocol: self.control_plane.replicated.as_ref().map(|plane| plane.protocol),
            control_tally: self.control_plane.tally(&self.stats.counts, self.timeline.now),
            // The network links that are cut.
            cuts: self.network.cuts().to_vec(),
            // Sorting a queue may run a user's script, whose operations the budget limits.
            central: with_view_budget(|| self.central_view()),
            workers: with_view_budget(|| {
                self.workers
                    .ids()
                    .map(|node| {
                        self.queue_viewer().worker_view(
                            node,
                            &self.control_plane,
                            &self.routes,
                            &self.workers,
                            &self.stats,
                        )
                    })
                    .collect()
            }),
            services: self
                .parts
                .containers
                .map_or_else(Vec::new, |part| (part.service_views)(self)),
            containers: self
                .parts
                .containers
                .map_or_else(Vec::new, |part| (part.container_views)(self)),
            container_tally: self.containers.container_tally(&self.control_plane, &self.workers),
            protected: self.control_plane.drain_blocker_views(),
            messages: oldest_messages(self.messages()),
            tally: self.tally(),
            metrics: self.metrics_with(&open, is_final),
        }
    }

    /// Returns whether the run has reached its end time, a script error has stopped it, or nothing
    /// is left to happen.
    pub fn is_over(&self) -> bool {
        self.timeline.now >= self.setup.until
            || self.script_fault().is_some()
            || (!self.must_decide() && self.can_stop())
    }

    /// Returns the task counts by state and outcome.
    pub fn tally(&self) -> TaskCounts {
        self.stats.tally()
    }

    /// Returns the processor seconds that a worker's tasks have used or its containers have
    /// requested, and those that it has had while it was up.
    ///
    /// # Panics
    /// Panics if the run has no such worker.
    pub fn cpu_seconds(&self, worker: NodeId) -> [f64; 2] {
        /// The meters count thousandths of a processor times microseconds.
        const UNITS_PER_CPU_SECOND: f64 = 1e9;
        self.workers[worker]
            .used_and_available_cpu_time(self.timeline.now)
            .map(|units| units as f64 / UNITS_PER_CPU_SECOND)
    }

    /// Returns the statistics of the completed tasks alone, even once the run is over.
    #[doc(hidden)]
    pub fn completed_summary(&self) -> TaskSummary {
        self.stats.all_classes().summary()
    }

    /// Returns whether the run has a warm-up, and no time has passed since its end.
    #[doc(hidden)]
    pub fn is_warming_up(&self) -> bool {
        self.setup.warm_up_end > Time::ZERO && self.timeline.now <= self.setup.warm_up_end
    }

    /// Returns the metrics of the run so far.
    pub fn metrics(&self) -> Metrics {
        let is_final = self.is_over();
        self.metrics_with(&self.open_work(is_final), is_final)
    }

    fn metrics_with(&self, open: &[OpenWork], is_final: bool) -> Metrics {
        let now = self.timeline.now;
        let open = OpenWork::merged(open);
        let all = open.summary(&self.stats.all_classes());
        let [mean_waiting, mean_running, mean_blocked] = self.stats.mean_counts(&self.setup, now);
        let is_cut_off = is_final && self.tasks.unfinished().next().is_some();

        let mut total = CpuMeters::default();
        let mut utilisations = Vec::new();
        for node in self.workers.ids() {
            let meters = self.stats.cpu_meters(node, &self.workers, &self.setup, now);
            total.used += meters.used;
            total.owned += meters.owned;
            if !self.workers[node].removed && meters.owned > 0 {
                utilisations.push(meters.share());
            }
        }

        let mut resilience = self
            .extensions
            .supervision()
            .map(|state| (self.parts.expect_resilience().resilience_view)(self, state));
        if is_final
            && let Some(clients) = resilience.as_mut().and_then(|view| view.clients.as_mut())
            && let Some(requests) = self.extensions.requests()
        {
            clients.latency =
                requests.latencies_so_far(&self.setup, now).stat().unwrap_or_default();
        }

        Metrics {
            makespan: self.stats.makespan(is_cut_off.then_some(now)).as_secs_f64(),
            throughput: self.stats.throughput(&self.setup, now),
            utilisation: total.share(),
            mean_in_system: mean_waiting + mean_running + mean_blocked,
            mean_waiting,
            prediction_error: self.stats.prediction_error.mean(),
            balance: jain_index(utilisations.iter().copied()),
            fairness: self
                .stats
                .tenant_fairness(&self.tasks, &self.setup, now)
                .unwrap_or(all.fairness),
            missed: self.stats.counts.deadlines_missed + open.overdue_count,
            cost: self.workers.iter().map(|worker| worker.cost(now)).sum(),
            cost_used: self.workers.iter().map(|worker| worker.busy_cost(now)).sum(),
            // The probe is a client that writes regularly to measure the control plane.
            probe: self
                .control_plane
                .replicated
                .as_ref()
                .and_then(|plane| plane.probe.as_ref())
                .map(|probe| {
                    probe.metrics(
                        self.timeline.now,
                        self.setup.until,
                        self.stats.violation.is_some(),
                    )
                }),
            resilience,
            // Autoscalers and sharded data.
            elastic: self
                .extensions
                .elastic()
                .map(|elastic| (self.parts.expect_elasticity().view)(self, elastic)),
            batch: self.batch_jobs.get().map(|batch| (self.parts.expect_batch().view)(self, batch)),
            disks: self.control_plane.disk_metrics(&self.stats.counts),
            series: self.stats.series(&self.workers, self.timeline.now),
            all,
        }
    }

    /// Records processor usage and client outages up to `now`. It must be called before any state
    /// changes at `now`.
    #[cold]
    pub(in crate::world) fn sample_usage_and_outages(&mut self, now: Time) {
        let second_end =
            self.parts.resilience.map_or(Time::NEVER, |part| (part.update_outages)(self, now));
        self.end_warm_up_if_due(now);
        self.stats.record_warm_up_usage(
            now,
            &self.workers,
            &self.routes,
            &self.extensions,
            &self.setup,
        );
        self.stats.record_usage(now, &self.workers, &self.setup);
        self.stats.next_usage_sample_at = self.stats.next_usage_sample_at.min(second_end);
        self.close_windows(now);
    }

    /// Returns the number of tasks that have missed their deadlines, and of those whose deadlines are
    /// decided, for each class. The first numbers add up to [`Metrics::missed`].
    pub fn deadline_counts(&self) -> Vec<[u64; 2]> {
        let mut counts = self.stats.deadline_counts.clone();
        for (class, open) in counts.iter_mut().zip(self.open_work(false)) {
            *class = class.map(|count| count + open.overdue_count);
        }
        counts
    }

    /// Returns the details of a task, or `None` if it does not exist or ended long ago.
    pub fn task_detail(&self, id: TaskId) -> Option<TaskDetail> {
        let task = self.tasks.get(id)?;
        let record = self.extensions.task_record(id, &read_context!(self));
        let status = record.and_then(|record| record.status).unwrap_or(TaskStatus::Waiting);
        let attempt = record.map_or(0, |record| record.attempt);

        let is_current_attempt = |item: &Item| item.task == id && item.attempt == attempt;
        let begun = self.workers.iter().find_map(|worker| {
            worker
                .current_items(self.timeline.now)
                .chain(worker.blocked().map(|blocked| blocked.item))
                .find(is_current_attempt)
        });
        // Only its queue knows how far a task has come that a worker has preempted.
        let begun = begun.or_else(|| {
            if status != TaskStatus::Assigned || task.first_run.is_none() {
                return None;
            }
            self.workers.get(record?.node?)?.find_queued(&is_current_attempt)
        });
        let remaining = record.map_or(task.work, |record| record.remaining);
        let item = begun.unwrap_or_else(|| task.to_queue_item(id, remaining, attempt));

        Some(TaskDetail {
            task: self.queue_viewer().task_view(&item)?,
            key: (task.attributes.key != TaskKey::Unique)
                .then(|| self.keys.key(id, task.attributes.key).to_string()),
            status,
            node: record.and_then(|record| record.node),
            first_run: task.first_run,
            blocked: self.workers.blocked_until(id, &self.control_plane),
            completed: if status == TaskStatus::Completed { task.ended_at } else { None },
        })
    }

    /// Returns a task's name.
    pub fn task_name(&self, task: TaskId) -> String {
        self.tasks.name_of_task(task, &self.batch_jobs, &self.setup)
    }

    /// Returns a node's name.
    pub fn node_name(&self, node: NodeId) -> String {
        self.workers.name_of(node)
    }

    /// Returns the name of a task class.
    pub fn class_name(&self, class: ClassId) -> String {
        self.setup.classes.get(class.index()).map_or_else(|| class.to_string(), Clone::clone)
    }

    /// Returns a task's class.
    pub fn class_of(&self, task: TaskId) -> Option<ClassId> {
        self.tasks.class_of(task)
    }

    /// Returns the tasks that wait for a node, including those in the shared queues of tiers and
    /// the parked ones, for which no node is eligible.
    fn central_view(&self) -> QueueView {
        let mut view =
            self.queue_viewer().queue_view(&*self.control_plane.shown_dispatcher().central_queue);
        for queue in self.routes.queues.iter() {
            self.queue_viewer().append_queue(&mut view, queue);
        }
        let parked = self
            .control_plane
            .shown_dispatcher()
            .parked()
            .filter_map(|task| self.task_detail(task))
            .map(|detail| detail.task);
        let parked: Vec<_> = parked.take(MAX_ITEMS_SHOWN).collect();
        view.length += self.control_plane.shown_dispatcher().parked.len();
        view.tasks.extend(parked);
        if self.batch_jobs.is_some() {
            (self.parts.expect_batch().add_batch_tasks_to_view)(self, &mut view);
        }
        let blocked = self.control_plane.shown_dispatcher().blocked.iter();
        let blocked =
            blocked.filter_map(|(task, until)| Some((self.task_detail(*task)?.task, *until)));
        view.blocked = blocked_views(blocked);
        if self.active_policies.is_late_binding() {
            view.limit = self.active_policies.policies.queue_limit;
        }
        view
    }
}

impl Statistics {
    fn class_views(&self, open: &[OpenWork], setup: &Setup) -> Vec<ClassView> {
        let views = setup.classes.iter().zip(&self.by_class).enumerate();
        views
            .map(|(index, (name, stats))| ClassView {
                id: ClassId(index as u16),
                name: name.clone(),
                metrics: open[index].summary(stats),
            })
            .collect()
    }
}

impl Workers {
    /// Returns the end time of a task's current I/O, if any.
    fn blocked_until(&self, task: TaskId, control_plane: &ControlPlane) -> Option<Time> {
        let on_workers = self.iter().flat_map(Worker::blocked);
        let local =
            on_workers.filter(|blocked| blocked.item.task == task).map(|blocked| blocked.until);
        let central = control_plane
            .shown_dispatcher()
            .blocked
            .iter()
            .filter(|(other, _)| *other == task)
            .map(|(_, until)| *until);
        local.chain(central).next()
    }

    /// Returns the limit of a worker's queue, unless it has several queues or several limits.
    fn shown_queue_limit(
        &self,
        node: NodeId,
        routes: &Routes,
        active_policies: &ActivePolicies,
        setup: &Setup,
    ) -> Option<u32> {
        let default = active_policies.policies.queue_limit;
        let tiers = setup.tiers.iter().enumerate().filter(|(tier, _)| {
            routes.selected_nodes(*tier).is_none_or(|nodes| nodes.binary_search(&node).is_ok())
        });
        let worker = &self[node];
        let has_one_queue = worker.replicas.len() < 2
            && (worker.tier_servers.is_empty() || tiers.clone().count() == 1);
        if !has_one_queue || active_policies.is_late_binding() {
            return None;
        }

        let mut limits =
            tiers.map(
                |(_, tier)| if tier.has_shared_queue { None } else { tier.queue_limit.or(default) },
            );
        let limit = limits.next().unwrap_or(default);
        if limits.all(|other| other == limit) { limit } else { None }
    }
}

impl Worker {
    /// Returns the first task in the worker's queues that satisfies `is_wanted`.
    fn find_queued(&self, is_wanted: &dyn Fn(&Item) -> bool) -> Option<Item> {
        self.servers().find_map(|server| {
            let mut found = None;
            server.queue.any(&mut |item| {
                found = is_wanted(item).then_some(*item);
                found.is_some()
            });
            found
        })
    }
}

impl QueueViewer<'_> {
    fn queue_view(&self, queue: &dyn QueueDiscipline) -> QueueView {
        let mut items = Vec::new();
        let tier_policies = self.setup.tiers.iter().filter_map(|tier| tier.queue.as_ref());
        let mut policies = tier_policies.chain([&self.active_policies.policies.queue]);
        if !queue.is_empty() && policies.any(|policy| policy.script().is_some()) {
            // A script's keys are expensive to compute and more precise than integer scores, so use
            // the queue's own order.
            items.extend(
                queue.first(self.timeline.now, usize::MAX).into_iter().map(|item| (0, item)),
            );
        } else {
            queue.for_each(&mut |item| items.push((queue.key(self.timeline.now, item), *item)));
            sort_by_key(&mut items, |(key, _)| (unsigned_key(*key), 0));
        }
        let tasks = items
            .iter()
            .take(MAX_ITEMS_SHOWN)
            .filter_map(|(_, item)| self.task_view(item))
            .collect();
        QueueView { length: items.len(), limit: None, tasks, blocked: Vec::new() }
    }

    /// Adds the tasks of `queue` behind those of `view`.
    fn append_queue(&self, view: &mut QueueView, queue: &dyn QueueDiscipline) {
        view.length += queue.len();
        let free_slots = MAX_ITEMS_SHOWN - view.tasks.len();
        view.tasks.extend(self.queue_view(queue).tasks.into_iter().take(free_slots));
    }

    fn worker_view(
        &self,
        node: NodeId,
        control_plane: &ControlPlane,
        routes: &Routes,
        workers: &Workers,
        stats: &Statistics,
    ) -> WorkerView {
        let worker = &workers[node];
        let running =
            worker.current_items(self.timeline.now).filter_map(|item| self.task_view(&item));
        let mut running: Vec<_> = running.take(MAX_ITEMS_SHOWN).collect();
        sort_by_key(&mut running, |task| (task.id.0.into(), 0));

        // The host server runs the tasks outside containers and has the worker's whole capacity.
        let mut used = worker.host_server.capacity;
        used.reserve(&worker.host_server.free);
        used.cpu = worker.host_server.cpu_in_use() + worker.host_server.cpu_beyond_requests;

        let mut queue = self.queue_view(&*worker.host_server.queue);
        for server in worker.servers().skip(1) {
            self.append_queue(&mut queue, &*server.queue);
        }
        queue.length = worker.waiting_count();
        let tasks_in_inbox = worker.unread_orders().filter_map(|item| self.task_view(item));
        queue.tasks.extend(tasks_in_inbox.take(MAX_ITEMS_SHOWN - queue.tasks.len()));
        queue.limit = workers.shown_queue_limit(node, routes, self.active_policies, self.setup);
        let blocked = worker.blocked();
        queue.blocked = blocked_views(
            blocked.filter_map(|blocked| Some((self.task_view(&blocked.item)?, blocked.until))),
        );

        let outbox = control_plane.replicated.as_ref().map(|plane| &plane.outboxes[node.index()]);
        let results = control_plane.stored_results(node);
        WorkerView {
            id: node,
            name: worker.name.to_string(),
            region: worker.region,
            region_name: self.setup.regions[worker.region.index()].clone(),
            health: worker.health(),
            leader: outbox.map(|outbox| outbox.leader),
            term: outbox.map_or(0, |outbox| outbox.term),
            unacknowledged: outbox.map_or(0, |outbox| outbox.unacked.len() as u32),
            results: results.len() as u32,
            results_corrupted: results.iter().filter(|result| result.corrupted).count() as u32,
            suspected: control_plane.ledger().node(node).down,
            cordoned: control_plane.ledger().node(node).cordoned,
            taints: worker.attributes.taints.iter().map(ToString::to_string).collect(),
            speed: f64::from(worker.speed.0) / 1_000.0,
            nominal_speed: f64::from(worker.nominal_speed.0) / 1_000.0,
            part: worker.servers().map(|server| server.speed_fraction()).fold(1.0, f64::min),
            weight: worker.weight,
            price: worker.stated_price,
            capacity: to_scenario_units(&worker.host_server.capacity),
            used: to_scenario_units(&used),
            running,
            queue,
            utilisation: stats.cpu_meters(node, workers, self.setup, self.timeline.now).share(),
            finished: worker.finished_count,
        }
    }

    fn task_view(&self, item: &Item) -> Option<TaskView> {
        let task = self.tasks.get(item.task)?;
        Some(TaskView {
            id: item.task,
            name: self.tasks.name_of_task(item.task, self.batch_jobs, self.setup),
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
