//! The picture's model: allocations, reservations, and tasks that fit on no node.

use crate::frame::{Frame, StageSide};
use crate::numbers::format_trimmed;
use crate::text::{Lang, Text, class_name};
use switchyard::clock::Time;
use switchyard::ids::{ClassId, TaskId};
use switchyard::scenario::{GangAdmission, Scenario};
use switchyard::session::Session;
use switchyard::view::{BatchJobView, GangView, Health, SHOWN, TaskView, WorkerView};
use switchyard::world::World;
use switchyard_diagram::svg::Colour;

/// Amounts are whole thousandths, so a smaller difference is one of rounding.
pub const EPSILON: f64 = 1e-4;

/// What a scenario about packing is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    Placement,
    Backfilling,
    Tenants,
    Teams,
    /// Gangs that are admitted all or none.
    Gangs,
    /// Gangs that hold room member by member.
    Holding,
}

pub struct Model<'a> {
    pub frame: &'a Frame,
    pub session: &'a Session,
    pub world: &'a World,
    pub lang: Lang,
    pub topic: Topic,
    /// Those in service.
    pub nodes: Vec<&'a WorkerView>,
    pub gangs: Vec<GangView>,
    /// True when tasks ask for memory.
    pub has_memory: bool,
    /// By node: what is neither used nor held.
    free: Vec<[f64; 3]>,
}

/// Room that is set aside for a task or a gang.
pub struct Reservation<'a> {
    pub name: String,
    /// The task, or the first of the gang.
    pub task: &'a TaskView,
    pub processors: f64,
    pub start: Time,
}

impl<'a> Model<'a> {
    pub fn new(frame: &'a Frame, session: &'a Session, lang: Lang) -> Self {
        let world = session.beside_world().filter(|_| frame.side == StageSide::Compared).unwrap_or(session.world());
        let workers = &frame.view.workers;
        let gangs = world.waiting_gangs();
        let mut free: Vec<_> = workers.iter().map(|node| subtract(node.capacity, node.used)).collect();
        for gang in &gangs {
            for node in gang.holds() {
                free.get_mut(node.index()).into_iter().for_each(|free| *free = subtract(*free, gang.demand()));
            }
        }
        let nodes = workers.iter().filter(|node| node.health != Health::Removed).collect();
        let topic = topic(frame, session.scenario());
        let has_memory = asks_for_memory(session.scenario());
        Self { frame, session, world, lang, topic, nodes, gangs, has_memory, free }
    }

    /// True where the schedule says more than the bins.
    pub fn prefers_schedule(&self) -> bool {
        matches!(self.topic, Topic::Backfilling | Topic::Gangs)
    }

    pub fn is_multi_tenant(&self) -> bool {
        matches!(self.topic, Topic::Tenants | Topic::Teams)
    }

    /// Nothing is free on a node that is down.
    pub fn free(&self, node: &WorkerView) -> [f64; 3] {
        if node.health == Health::Crashed { [0.0; 3] } else { self.free[node.id.index()] }
    }

    pub fn capacity(&self, resource: usize) -> f64 {
        self.nodes.iter().map(|node| node.capacity[resource]).sum()
    }

    /// The most of a resource that one node has; above 0.
    pub fn largest_capacity(&self, resource: usize) -> f64 {
        self.nodes.iter().map(|node| node.capacity[resource]).fold(EPSILON, f64::max)
    }

    pub fn jobs(&self) -> &'a [BatchJobView] {
        self.frame.view.metrics.batch.as_ref().map_or(&[], |batch| &batch.jobs)
    }

    pub fn job_name(&self, job: usize) -> String {
        self.jobs().get(job).map_or_else(String::new, |job| self.translate_name(&job.name))
    }

    /// What the scenario calls something, in the reader's language.
    pub fn translate_name(&self, name: &str) -> String {
        class_name(self.lang, &self.session.scenario().title, name).to_owned()
    }

    /// A task has the colour of its job, else of its tenant where tenants matter, else of its class.
    pub fn colour(&self, task: TaskId, class: ClassId) -> Colour {
        let tenant = || self.world.width_and_tenant(task).filter(|_| self.topic == Topic::Tenants);
        match self.world.job_task(task).map(|task| task.place()[0]) {
            Some(job) => job_colour(job),
            None if !self.jobs().is_empty() => Colour::Strong,
            None => tenant().map_or(Colour::class(class.0), |(_, tenant)| tenant_colour(tenant)),
        }
    }

    /// The first in line, when it fits on no node.
    pub fn blocked_task(&self) -> Option<&'a TaskView> {
        let first = self.frame.view.central.tasks.first()?;
        (!self.nodes.iter().any(|node| fits(first.demand, self.free(node)))).then_some(first)
    }

    /// The earliest first. Those of teams are left out: their guarantees are the point.
    pub fn reservations(&self) -> Vec<Reservation<'a>> {
        let waiting = || self.frame.view.central.tasks.iter();
        let of_task = |(id, start)| {
            let task = waiting().find(|task| task.id == id)?;
            Some(Reservation { name: task.name.clone(), task, processors: task.demand[0], start })
        };
        let of_gang = |gang: &GangView| {
            let start = gang.reservation().filter(|_| self.prefers_schedule())?;
            let task =
                waiting().find(|task| self.world.job_task(task.id).map(|task| task.place()[0]) == Some(gang.job()))?;
            let processors = gang.members() as f64 * gang.demand()[0];
            Some(Reservation { name: self.job_name(gang.job()), task, processors, start })
        };
        self.world.reservations().into_iter().filter_map(of_task).chain(self.gangs.iter().filter_map(of_gang)).collect()
    }

    pub fn running(&self) -> impl Iterator<Item = (&'a WorkerView, &'a TaskView)> {
        self.nodes.iter().flat_map(|node| node.running.iter().map(move |task| (*node, task)))
    }
}

pub fn job_colour(job: usize) -> Colour {
    Colour::class(job as u16)
}

pub fn tenant_colour(tenant: usize) -> Colour {
    tenant.checked_sub(1).map_or(Colour::Strong, |named| Colour::class(named as u16))
}

pub fn fits(demand: [f64; 3], room: [f64; 3]) -> bool {
    demand.iter().zip(room).all(|(demand, room)| *demand <= room + EPSILON)
}

fn subtract(room: [f64; 3], taken: [f64; 3]) -> [f64; 3] {
    [0, 1, 2].map(|resource| (room[resource] - taken[resource]).max(0.0))
}

fn topic(frame: &Frame, scenario: &Scenario) -> Topic {
    match (&scenario.batch, frame.view.queue_policy.key) {
        (Some(batch), _) if !batch.queues.is_empty() => Topic::Teams,
        (Some(batch), _) if batch.gangs == GangAdmission::OneByOne => Topic::Holding,
        (Some(_), _) => Topic::Gangs,
        (None, "easy" | "conservative") => Topic::Backfilling,
        (None, "drf" | "max_min") => Topic::Tenants,
        (None, _) => Topic::Placement,
    }
}

/// Read from the scenario, so that bins keep their shape while tasks come and go.
fn asks_for_memory(scenario: &Scenario) -> bool {
    let listed = scenario.workload.iter().flat_map(|source| source.tasks.iter().take(SHOWN)).map(|task| task.memory);
    let stages = scenario.batch.iter().flat_map(|batch| &batch.jobs).flat_map(|job| &job.stages);
    let asked = scenario.workload.iter().map(|source| source.memory).chain(listed).flatten();
    asked.chain(stages.map(|stage| stage.memory)).any(|memory| memory > 0.0)
}

pub fn format_processors(lang: Lang, amount: f64) -> String {
    lang.fill(if amount == 1.0 { Text::PackingAmountOne } else { Text::PackingAmount }, &[&format_trimmed(amount, 2)])
}
