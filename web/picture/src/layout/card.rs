//! A worker's card: its health, its running and waiting tasks, its containers.

use crate::text::{Lang, Text};
use switchyard::clock::Time;
use switchyard::ids::{ContainerId, NodeId, TaskId};
use switchyard::view::{ContainerStatus, Health, ResilienceView, TaskView, View, WorkerView};

/// How much a card has room for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CardSpace {
    /// Bars for running tasks.
    pub bars: usize,
    /// Slots for waiting tasks.
    pub slots: usize,
    /// Boxes for containers.
    pub containers: usize,
    /// Containers with their names, where there are no tasks.
    pub names: usize,
}

impl CardSpace {
    /// On one card of many.
    pub const SMALL: Self = Self { bars: 4, slots: 6, containers: 14, names: 6 };
    /// On one card of a few.
    pub const LARGE: Self = Self { bars: 12, slots: 36, containers: 60, names: 12 };
}

/// What can be seen of a task in a slot or a bar.
#[derive(Clone, Debug, PartialEq)]
pub struct Chip {
    /// Which task.
    pub id: TaskId,
    /// Its name.
    pub name: String,
    /// Its class, as a colour and a shape.
    pub class: u16,
    /// How long it has waited, compared with its work: 0, 1 or 2.
    pub age: u8,
}

impl Chip {
    /// The age of a task whose client has left.
    pub const ABANDONED: u8 = 3;

    /// The same, as abandoned if it is.
    #[must_use]
    pub fn mark_abandoned(self, view: &View) -> Self {
        let left = view.metrics.clients().is_some_and(|clients| clients.abandoned.binary_search(&self.id).is_ok());
        Self { age: if left { Self::ABANDONED } else { self.age }, ..self }
    }

    /// What can be seen of `task` now.
    pub fn of(task: &TaskView, now: Time) -> Self {
        let waited = now.since(task.since).0 / task.work.0.max(1);
        let age = if waited >= 6 { 2 } else { u8::from(waited >= 2) };
        Self { id: task.id, name: task.name.clone(), class: task.class.0 % 8, age }
    }
}

/// What can be seen of a container.
#[derive(Clone, Debug, PartialEq)]
pub struct ContainerModel {
    pub id: ContainerId,
    pub name: String,
    /// Its service, as a colour.
    pub service: u16,
    pub status: ContainerStatus,
}

/// How a container is drawn: its class in style sheets.
pub fn container_class(status: ContainerStatus) -> &'static str {
    match status {
        ContainerStatus::Pending | ContainerStatus::Placed | ContainerStatus::Pulling => "coming",
        ContainerStatus::Started => "started",
        ContainerStatus::Ready => "ready",
        ContainerStatus::Unhealthy | ContainerStatus::BackingOff | ContainerStatus::Failed | ContainerStatus::Lost => {
            "failing"
        }
        ContainerStatus::Stopping => "ending",
        ContainerStatus::Completed => "completed",
    }
}

/// What can be seen of a worker.
#[derive(Clone, Debug, PartialEq)]
pub struct WorkerModel {
    pub id: NodeId,
    pub name: String,
    pub health: Health,
    pub suspected: bool,
    pub cordoned: bool,
    /// Whether it is ejected, a spare, or a unit that serves.
    duty: Option<Text>,
    pub running: Vec<Chip>,
    pub running_count: usize,
    pub waiting: Vec<Chip>,
    pub waiting_count: usize,
    /// Those that do I/O.
    pub blocked: Vec<Chip>,
    pub slots: usize,
    pub containers: Vec<ContainerModel>,
    /// `None` when the run has no containers at all.
    pub container_count: Option<usize>,
    /// True when there is room for their names.
    pub shows_names: bool,
    /// Percent of the time it was busy, in steps of five.
    pub busy_percent: u8,
    /// Percent of processors and memory in use; `None` where it has none.
    pub used_percent: [Option<u8>; 2],
    /// Which control nodes it does not reach, in words.
    pub unreachable_label: Option<String>,
}

fn duty(view: &ResilienceView, node: NodeId) -> Option<Text> {
    if view.ejected.contains(&node) {
        Some(Text::Ejected)
    } else if view.spares.contains(&node) {
        Some(Text::Spare)
    } else {
        view.availability.as_ref().map(|_| Text::Serving)
    }
}

impl WorkerModel {
    /// What can be seen of `worker` now.
    pub fn of(worker: &WorkerView, view: &View, room: CardSpace, unreachable_label: Option<String>) -> Self {
        let now = view.now;
        let own = view.containers.iter().filter(|container| container.node == Some(worker.id));
        let used = |place: usize| {
            let used = worker.used[place];
            let all = worker.capacity[place];
            (all > 0.0).then(|| (used / all * 100.0) as u8)
        };
        let blocked = worker.queue.blocked.iter().take(room.slots);
        let limit = worker.queue.limit.map_or(CardSpace::SMALL.slots, |limit| limit as usize);
        Self {
            id: worker.id,
            name: worker.name.clone(),
            health: worker.health,
            suspected: worker.suspected,
            cordoned: worker.cordoned,
            duty: view.metrics.resilience.as_ref().and_then(|all| duty(all, worker.id)),
            running: worker
                .running
                .iter()
                .take(room.bars)
                .map(|task| Chip { age: 0, ..Chip::of(task, now) }.mark_abandoned(view))
                .collect(),
            running_count: worker.running.len(),
            waiting: worker
                .queue
                .tasks
                .iter()
                .take(room.slots)
                .map(|task| Chip::of(task, now).mark_abandoned(view))
                .collect(),
            waiting_count: worker.queue.length,
            blocked: blocked.map(|blocked| Chip { age: 0, ..Chip::of(&blocked.task, now) }).collect(),
            slots: limit.min(room.slots),
            shows_names: view.classes.is_empty() && own.clone().count() <= room.names,
            container_count: (!view.services.is_empty()).then(|| own.clone().count()),
            containers: own
                .take(room.containers)
                .map(|container| ContainerModel {
                    id: container.id,
                    name: container.name.clone(),
                    service: container.service.0 % 8,
                    status: container.status,
                })
                .collect(),
            busy_percent: (worker.utilisation * 20.0 + 0.5) as u8 * 5,
            used_percent: [used(0), used(1)],
            unreachable_label,
        }
    }

    pub fn health_label(&self) -> (&'static str, Text) {
        match self.health {
            Health::Crashed => ("crashed", Text::Crashed),
            Health::Removed => ("removed", Text::Removed),
            Health::Paused => ("paused", Text::Paused),
            _ if let Some(duty @ (Text::Ejected | Text::Spare)) = self.duty => ("barred", duty),
            Health::Slow => ("slow", Text::Slow),
            Health::Up if self.suspected => ("suspected", Text::Suspected),
            Health::Up if self.cordoned => ("cordoned", Text::Draining),
            Health::Up => ("up", Text::Up),
        }
    }

    /// What it does, in a word or two.
    pub fn state_label(&self, lang: Lang) -> String {
        match (self.health, self.running.first()) {
            _ if let ("barred", duty) = self.health_label() => lang.translate(duty).to_owned(),
            (Health::Up | Health::Slow, Some(first)) if self.running_count > 1 => {
                lang.fill(Text::RunningAnd, &[&first.name, &(self.running_count - 1).to_string()])
            }
            (Health::Up | Health::Slow, Some(first)) => first.name.clone(),
            (Health::Up, None) if self.suspected || self.cordoned => lang.translate(self.health_label().1).to_owned(),
            (Health::Up, None) => match self.container_count {
                None | Some(0) => lang.translate(self.duty.unwrap_or(Text::Idle)).to_owned(),
                Some(count) => lang.count(count as u64, Text::ContainerCountOne, Text::ContainerCount),
            },
            _ => lang.translate(self.health_label().1).to_owned(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::clock::Duration;
    use switchyard::ids::{ClassId, TenantId};

    #[test]
    fn a_task_ages_with_what_it_waits_for() {
        let task = TaskView {
            id: TaskId(3),
            name: "T4".to_owned(),
            class: ClassId(9),
            tenant: TenantId(0),
            priority: 0,
            arrival: Time(0),
            work: Duration::from_secs(2),
            remaining: Duration::from_secs(2),
            predicted: Duration::from_secs(2),
            since: Time(1_000_000),
            deadline: Time::NEVER,
            demand: [1.0, 0.0, 0.0],
            attempt: 1,
        };
        let age = |now| Chip::of(&task, Time(now)).age;
        assert_eq!(age(2_000_000), 0);
        assert_eq!(age(5_000_000), 1);
        assert_eq!(age(13_000_000), 2);
        assert_eq!(Chip::of(&task, Time(0)).class, 1);
    }
}
