//! The model behind the picture of bin packing: allocations, reservations, and tasks that fit on no
//! node.

use crate::frame::Frame;
use crate::numbers::format_trimmed;
use crate::pictures::balance::workers::unavailable_reason;
use crate::text::{Lang, Text, class_name};
use switchyard_api::clock::Time;
use switchyard_api::ids::{ClassId, TaskId};
use switchyard_api::scenario::GangAdmission;
use switchyard_api::scenario::model::SharedModel;
use switchyard_api::session::Session;
use switchyard_api::view::{
    BatchJobView, GangView, Health, MAX_ITEMS_SHOWN, Span, TaskView, WorkerView,
};
use switchyard_api::world::World;
use switchyard_diagram::svg::Colour;

/// The tolerance for comparing resource amounts. Amounts are multiples of 0.001, so a smaller
/// difference is a rounding error.
pub const EPSILON: f64 = 1e-4;

/// The index of processors in an array of resource amounts.
pub const CPU: usize = 0;
/// The index of memory in an array of resource amounts.
pub const MEMORY: usize = 1;

/// The aspect of packing that a scenario demonstrates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    Placement,
    Backfilling,
    /// Fair shares among tenants.
    Tenants,
    /// Batch queues that share the cluster among teams.
    Teams,
    /// Gangs whose members are admitted all at once or not at all.
    Gangs,
    /// Gangs that acquire and hold capacity one member at a time.
    GangHoldAndWait,
}

pub struct Model<'a> {
    pub frame: &'a Frame,
    pub session: &'a Session,
    pub world: &'a World,
    pub lang: Lang,
    pub topic: Topic,
    /// The workers that have not been removed.
    pub nodes: Vec<&'a WorkerView>,
    pub gangs: Vec<GangView>,
    /// Whether any task requests memory.
    pub has_memory: bool,
    /// The resources that are neither used by tasks nor held for gangs, indexed by node.
    free: Vec<[f64; 3]>,
}

/// Capacity that is reserved for a task or a gang from a given time.
pub struct Reservation<'a> {
    pub name: String,
    /// The task, or the gang's first task.
    pub task: &'a TaskView,
    pub processors: f64,
    pub start: Time,
}

impl<'a> Model<'a> {
    pub fn new(frame: &'a Frame, session: &'a Session, lang: Lang) -> Self {
        let world = frame.world_in(session);
        let workers = &frame.view.workers;
        let gangs = world.waiting_gangs();
        let mut free: Vec<_> =
            workers.iter().map(|node| subtract(node.capacity, node.used)).collect();
        for gang in &gangs {
            for node in gang.held_nodes() {
                if let Some(free) = free.get_mut(node.index()) {
                    *free = subtract(*free, gang.demand());
                }
            }
        }

        let nodes = workers.iter().filter(|node| node.health != Health::Removed).collect();
        let topic = topic(frame, session.model());
        let has_memory = asks_for_memory(session.model());
        Self { frame, session, world, lang, topic, nodes, gangs, has_memory, free }
    }

    /// Returns whether the schedule (a chart over time) is more informative than the bins (one per
    /// node) for this topic.
    pub fn is_schedule_main_part(&self) -> bool {
        matches!(self.topic, Topic::Backfilling | Topic::Gangs)
    }

    /// Returns whether the run has ended with no task left, so that its bins and queue are empty.
    pub fn is_drained(&self) -> bool {
        let view = &self.frame.view;
        view.over && view.tally.arrived > 0 && view.tally.running + view.tally.waiting == 0
    }

    pub fn is_multi_tenant(&self) -> bool {
        matches!(self.topic, Topic::Tenants | Topic::Teams)
    }

    /// Returns the length of the period that the metrics cover: the time since the warm-up.
    pub fn measured_seconds(&self) -> f64 {
        let elapsed = self.frame.view.now.since(Time::ZERO);
        elapsed.saturating_sub(self.session.model().warm_up).as_secs_f64()
    }

    /// Returns the spans of execution that have started by this frame.
    pub fn spans(&self) -> &'a [Span] {
        self.frame.spans_in(self.session)
    }

    /// Returns whether `node` can be given a task.
    pub fn is_available(&self, node: &WorkerView) -> bool {
        unavailable_reason(self.frame, node).is_none()
    }

    /// Returns the free resources of `node`, which are zero if it is not available.
    pub fn free(&self, node: &WorkerView) -> [f64; 3] {
        if self.is_available(node) { self.free[node.id.index()] } else { [0.0; 3] }
    }

    pub fn total_capacity(&self, resource: usize) -> f64 {
        self.nodes.iter().map(|node| node.capacity[resource]).sum()
    }

    /// Returns the largest capacity for `resource` on any one node. The result is always positive.
    pub fn largest_capacity(&self, resource: usize) -> f64 {
        self.nodes.iter().map(|node| node.capacity[resource]).fold(EPSILON, f64::max)
    }

    pub fn jobs(&self) -> &'a [BatchJobView] {
        self.frame.view.metrics.batch.as_ref().map_or(&[], |batch| &batch.jobs)
    }

    pub fn job_name(&self, job: usize) -> String {
        self.jobs().get(job).map_or_else(String::new, |job| self.translate_name(&job.name))
    }

    /// Translates a name from the scenario into the user's language.
    pub fn translate_name(&self, name: &str) -> String {
        class_name(self.lang, &self.session.model().title, name).to_owned()
    }

    /// Returns a task's colour: that of its job, else of its tenant if the topic is `Tenants`, else
    /// of its class. In a scenario with jobs, tasks outside any job get a neutral colour.
    pub fn task_colour(&self, task: TaskId, class: ClassId) -> Colour {
        // The indices are those of the job, its stage and the task.
        match self.world.job_task(task).map(|task| task.indices()) {
            Some([job, ..]) => job_colour(job),
            None if !self.jobs().is_empty() => Colour::StrongLine,
            None if self.topic == Topic::Tenants => self
                .world
                .cpu_demand_and_tenant(task)
                .map_or(Colour::for_class(class.0), |(_, tenant)| tenant_colour(tenant)),
            None => Colour::for_class(class.0),
        }
    }

    /// Returns the task at the head of the central queue if it fits on no node.
    pub fn blocked_task(&self) -> Option<&'a TaskView> {
        let first = self.frame.view.central.tasks.first()?;
        (!self.nodes.iter().any(|node| fits(first.demand, self.free(node)))).then_some(first)
    }

    /// Returns the reservations of single tasks, earliest first, followed by those of gangs. Gangs'
    /// reservations are included only if [`Self::is_schedule_main_part`] is true.
    pub fn reservations(&self) -> Vec<Reservation<'a>> {
        let waiting = || self.frame.view.central.tasks.iter();
        let task_reservation = |(id, start)| {
            let task = waiting().find(|task| task.id == id)?;
            let name = self.translate_name(&task.name);
            Some(Reservation { name, task, processors: task.demand[CPU], start })
        };
        let gang_reservation = |gang: &GangView| {
            let start = gang.reservation()?;
            if !self.is_schedule_main_part() {
                return None;
            }
            let task = waiting().find(|task| {
                self.world
                    .job_task(task.id)
                    .map(|task| task.indices())
                    .is_some_and(|[job, ..]| job == gang.job())
            })?;
            let processors = gang.members() as f64 * gang.demand()[CPU];
            Some(Reservation { name: self.job_name(gang.job()), task, processors, start })
        };

        self.world
            .reservations()
            .into_iter()
            .filter_map(task_reservation)
            .chain(self.gangs.iter().filter_map(gang_reservation))
            .collect()
    }

    pub fn running_tasks(&self) -> impl Iterator<Item = (&'a WorkerView, &'a TaskView)> {
        self.nodes.iter().flat_map(|node| node.running.iter().map(move |task| (*node, task)))
    }
}

pub fn job_colour(job: usize) -> Colour {
    Colour::for_class(job as u16)
}

/// Returns a tenant's colour. Index 0 means "no tenant" and gets a neutral colour.
pub fn tenant_colour(tenant: usize) -> Colour {
    tenant.checked_sub(1).map_or(Colour::StrongLine, |index| Colour::for_class(index as u16))
}

pub fn fits(demand: [f64; 3], capacity: [f64; 3]) -> bool {
    demand.iter().zip(capacity).all(|(demand, capacity)| *demand <= capacity + EPSILON)
}

fn subtract(capacity: [f64; 3], taken: [f64; 3]) -> [f64; 3] {
    [0, 1, 2].map(|resource| (capacity[resource] - taken[resource]).max(0.0))
}

fn topic(frame: &Frame, scenario: &SharedModel) -> Topic {
    match (&scenario.batch, frame.view.queue_policy.key) {
        (Some(batch), _) if !batch.queues.is_empty() => Topic::Teams,
        (Some(batch), _) if batch.gangs == GangAdmission::OneByOne => Topic::GangHoldAndWait,
        (Some(_), _) => Topic::Gangs,
        (None, "easy" | "conservative") => Topic::Backfilling,
        (None, "drf" | "max_min") => Topic::Tenants,
        // Without backfilling, a run is drawn like the one that it is compared with.
        (None, _)
            if frame
                .baseline
                .as_ref()
                .is_some_and(|run| topic(run, scenario) == Topic::Backfilling) =>
        {
            Topic::Backfilling
        }
        (None, _) => Topic::Placement,
    }
}

/// Returns whether any task requests memory, checking only the first listed tasks of each source.
/// This reads the scenario, not the current tasks, so that bins keep their shape during a run.
fn asks_for_memory(scenario: &SharedModel) -> bool {
    let listed = scenario
        .workload
        .iter()
        .flat_map(|source| source.tasks.iter().take(MAX_ITEMS_SHOWN))
        .map(|task| task.memory);
    let stages = scenario.batch.iter().flat_map(|batch| &batch.jobs).flat_map(|job| &job.stages);
    let requested = scenario.sources().map(|source| source.memory).chain(listed).flatten();
    requested.chain(stages.map(|stage| stage.memory)).any(|memory| memory > 0.0)
}

pub fn format_processors(lang: Lang, amount: f64) -> String {
    lang.translate_with(
        if amount == 1.0 { Text::PackingProcessorCountOne } else { Text::PackingProcessorCount },
        &[&format_trimmed(amount, 2)],
    )
}
