//! The data shown on a worker's card: its health, its running and waiting tasks, and its
//! containers.

use crate::frame::Frame;
use crate::text::{Lang, Text};
use switchyard::clock::Time;
use switchyard::ids::{ContainerId, NodeId, ReplicaId, TaskId};
use switchyard::trace::Site;
use switchyard::view::{ContainerStatus, Health, ResilienceView, TaskView, View, WorkerView};

/// The maximum number of items of each kind that fit on a card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CardLimits {
    /// Bars for running tasks.
    pub bars: usize,
    /// Slots for waiting tasks.
    pub slots: usize,
    /// Boxes for containers.
    pub containers: usize,
    /// Containers shown with their names, in runs without tasks.
    pub names: usize,
}

impl CardLimits {
    /// The limits for a small card, used when there are many workers.
    pub const SMALL: Self = Self { bars: 4, slots: 6, containers: 14, names: 6 };
    /// The limits for a large card, used when there are few workers.
    pub const LARGE: Self = Self { bars: 12, slots: 36, containers: 60, names: 12 };
}

/// The visible state of a task in a queue slot or a progress bar.
#[derive(Clone, Debug, PartialEq)]
pub struct TaskChip {
    /// The task's ID.
    pub id: TaskId,
    /// The task's name.
    pub name: String,
    /// The index that selects the colour and shape of the task's class.
    pub class: u16,
    /// The level of the task's waiting time relative to its work: 0, 1 (at least twice) or 2 (at
    /// least six times); or [`Self::ABANDONED`].
    pub wait_level: u8,
}

impl TaskChip {
    /// The highest `wait_level`.
    pub const WAITS_LONG: u8 = 2;
    /// The value of `wait_level` for a task whose client has given up.
    pub const ABANDONED: u8 = 3;

    /// Returns the chip with its wait level set to [`Self::ABANDONED`] if the task's client has
    /// given up.
    #[must_use]
    pub fn mark_abandoned(self, view: &View) -> Self {
        let is_abandoned = view
            .metrics
            .clients()
            .is_some_and(|clients| clients.abandoned.binary_search(&self.id).is_ok());
        Self { wait_level: if is_abandoned { Self::ABANDONED } else { self.wait_level }, ..self }
    }

    /// Creates the chip for `task` at time `now`.
    pub fn new(task: &TaskView, now: Time) -> Self {
        let wait_ratio = now.since(task.since).0 / task.work.0.max(1);
        let age = if wait_ratio >= 6 { Self::WAITS_LONG } else { u8::from(wait_ratio >= 2) };
        // Classes cycle through eight colours and shapes.
        Self { id: task.id, name: task.name.clone(), class: task.class.0 % 8, wait_level: age }
    }
}

/// The visible state of a container.
#[derive(Clone, Debug, PartialEq)]
pub struct ContainerModel {
    pub id: ContainerId,
    pub name: String,
    /// The index that selects the colour of the container's service.
    pub service: u16,
    pub status: ContainerStatus,
}

/// Returns the CSS class for a container with this `status`.
pub fn container_css_class(status: ContainerStatus) -> &'static str {
    match status {
        ContainerStatus::Pending | ContainerStatus::Placed | ContainerStatus::Pulling => "coming",
        ContainerStatus::Started => "started",
        ContainerStatus::Ready => "ready",
        ContainerStatus::Unhealthy
        | ContainerStatus::BackingOff
        | ContainerStatus::Failed
        | ContainerStatus::Lost => "failing",
        ContainerStatus::Stopping => "ending",
        ContainerStatus::Completed => "completed",
    }
}

/// The visible state of a worker.
#[derive(Clone, Debug, PartialEq)]
pub struct WorkerModel {
    pub id: NodeId,
    pub name: String,
    pub health: Health,
    /// Whether the failure detector believes that the worker is down.
    pub suspected: bool,
    pub cordoned: bool,
    /// The label for the worker's role: ejected from load balancing, spare or serving.
    role_label: Option<Text>,
    pub running: Vec<TaskChip>,
    pub running_count: usize,
    pub waiting: Vec<TaskChip>,
    pub waiting_count: usize,
    /// The tasks that are blocked on I/O.
    pub blocked: Vec<TaskChip>,
    /// The number of slots that are drawn for waiting tasks.
    pub slots: usize,
    pub containers: Vec<ContainerModel>,
    /// The number of containers on the worker, or `None` if the run has no services.
    pub container_count: Option<usize>,
    /// Whether there is space for the containers' names.
    pub shows_names: bool,
    /// The percentage of time that the worker was busy, in steps of five.
    pub busy_percent: u8,
    /// The percentages of CPU and memory in use. An element is `None` if the worker lacks that
    /// resource.
    pub used_percent: [Option<u8>; 2],
    /// A text that lists the control nodes which the worker cannot reach.
    pub unreachable_label: Option<String>,
}

fn resilience_role(view: &ResilienceView, node: NodeId) -> Option<Text> {
    if view.ejected.contains(&node) {
        Some(Text::Ejected)
    } else if view.spares.contains(&node) {
        Some(Text::Spare)
    } else {
        view.availability.as_ref().map(|_| Text::Serving)
    }
}

/// Returns the workers that have not been removed.
pub fn workers_in_service(view: &View) -> impl Iterator<Item = &WorkerView> {
    view.workers.iter().filter(|worker| worker.health != Health::Removed)
}

/// Names the control nodes from which `site` is cut off in either direction, if there are any.
pub fn cut_off_label(frame: &Frame, lang: Lang, site: Site) -> Option<String> {
    let view = &frame.view;
    let is_cut = |id: &ReplicaId| {
        let node = Site::Control(*id);
        [(site, node), (node, site)].iter().any(|link| view.cuts.binary_search(link).is_ok())
    };
    // An unreplicated control plane has the first ID.
    let nodes = (0..view.control.len().max(1) as u8).map(ReplicaId);
    let names: Vec<String> = nodes.filter(is_cut).map(|id| frame.replica_name(id)).collect();
    (!names.is_empty()).then(|| lang.translate_with(Text::CutOffFromNodes, &[&names.join(" ")]))
}

/// Returns a key and a label for the condition of `worker`: its health or, failing that, the reason
/// why it gets no work.
pub fn worker_condition(worker: &WorkerView, view: &View) -> (&'static str, Text) {
    let resilience = view.metrics.resilience.as_ref();
    match worker.health {
        Health::Crashed => ("crashed", Text::Crashed),
        Health::Removed => ("removed", Text::Removed),
        Health::Paused => ("paused", Text::Paused),
        _ if resilience.is_some_and(|it| it.ejected.contains(&worker.id)) => {
            ("barred", Text::Ejected)
        }
        _ if resilience.is_some_and(|it| it.spares.contains(&worker.id)) => ("barred", Text::Spare),
        Health::Slow => ("slow", Text::Slow),
        Health::Up if worker.suspected => ("suspected", Text::Suspected),
        Health::Up if worker.cordoned => ("cordoned", Text::Draining),
        Health::Up => ("up", Text::Up),
    }
}

/// Describes the condition and the load of `worker` in one line.
pub fn describe_worker(worker: &WorkerView, view: &View, lang: Lang) -> String {
    // Steps of five keep a screen reader from repeating the line all the time.
    let busy_percent = (worker.utilisation * 20.0 + 0.5) as usize * 5;
    let [running, waiting, busy] =
        [worker.running.len(), worker.queue.length, busy_percent].map(|count| count.to_string());
    let condition = lang.translate(worker_condition(worker, view).1);
    lang.translate_with(Text::WorkerLabel, &[&worker.name, condition, &running, &waiting, &busy])
}

impl WorkerModel {
    /// Creates the model of `worker`, truncating its lists to fit `space`.
    pub fn new(
        worker: &WorkerView,
        view: &View,
        space: CardLimits,
        unreachable_label: Option<String>,
    ) -> Self {
        let now = view.now;
        let containers =
            view.containers.iter().filter(|container| container.node == Some(worker.id));
        let used = |resource: usize| {
            let used = worker.used[resource];
            let capacity = worker.capacity[resource];
            (capacity > 0.0).then(|| (used / capacity * 100.0) as u8)
        };
        let has_task_classes = !view.classes.is_empty();
        let blocked = worker.queue.blocked.iter().take(space.slots);
        let limit = worker.queue.limit.map_or(CardLimits::SMALL.slots, |limit| limit as usize);
        Self {
            id: worker.id,
            name: worker.name.clone(),
            health: worker.health,
            suspected: worker.suspected,
            cordoned: worker.cordoned,
            role_label: view
                .metrics
                .resilience
                .as_ref()
                .and_then(|resilience| resilience_role(resilience, worker.id)),
            running: worker
                .running
                .iter()
                .take(space.bars)
                .map(|task| {
                    TaskChip { wait_level: 0, ..TaskChip::new(task, now) }.mark_abandoned(view)
                })
                .collect(),
            running_count: worker.running.len(),
            waiting: worker
                .queue
                .tasks
                .iter()
                .take(space.slots)
                .map(|task| TaskChip::new(task, now).mark_abandoned(view))
                .collect(),
            waiting_count: worker.queue.length,
            blocked: blocked
                .map(|blocked| TaskChip { wait_level: 0, ..TaskChip::new(&blocked.task, now) })
                .collect(),
            slots: limit.min(space.slots),
            shows_names: !has_task_classes && containers.clone().count() <= space.names,
            container_count: (!view.services.is_empty()).then(|| containers.clone().count()),
            containers: containers
                .take(space.containers)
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

    /// Returns the CSS class and the label for the worker's health.
    pub fn health_label(&self) -> (&'static str, Text) {
        match self.health {
            Health::Crashed => ("crashed", Text::Crashed),
            Health::Removed => ("removed", Text::Removed),
            Health::Paused => ("paused", Text::Paused),
            _ if let Some(role_label @ (Text::Ejected | Text::Spare)) = self.role_label => {
                ("barred", role_label)
            }
            Health::Slow => ("slow", Text::Slow),
            Health::Up if self.suspected => ("suspected", Text::Suspected),
            Health::Up if self.cordoned => ("cordoned", Text::Draining),
            Health::Up => ("up", Text::Up),
        }
    }

    /// Returns a short description of the worker's current activity.
    pub fn state_label(&self, lang: Lang) -> String {
        match (self.health, self.running.first()) {
            _ if let ("barred", role_label) = self.health_label() => {
                lang.translate(role_label).to_owned()
            }
            (Health::Up | Health::Slow, Some(first)) if self.running_count > 1 => lang
                .translate_with(
                    Text::RunningPlusMore,
                    &[&first.name, &(self.running_count - 1).to_string()],
                ),
            (Health::Up | Health::Slow, Some(first)) => first.name.clone(),
            (Health::Up, None) if self.suspected || self.cordoned => {
                lang.translate(self.health_label().1).to_owned()
            }
            (Health::Up, None) => match self.container_count {
                None | Some(0) => lang.translate(self.role_label.unwrap_or(Text::Idle)).to_owned(),
                Some(count) => lang.translate_count(
                    count as u64,
                    Text::ContainerCountOne,
                    Text::ContainerCount,
                ),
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
    fn chip_age_grows_with_waiting_time_relative_to_work() {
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
        let age = |now| TaskChip::new(&task, Time(now)).wait_level;
        assert_eq!(age(2_000_000), 0);
        assert_eq!(age(5_000_000), 1);
        assert_eq!(age(13_000_000), 2);
        assert_eq!(TaskChip::new(&task, Time(0)).class, 1);
    }
}
