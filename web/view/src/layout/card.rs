//! The states of workers, tasks and containers, as the cluster picture and the panels show them.

use crate::frame::Frame;
use crate::quorum::is_cut;
use crate::text::{Lang, Text};
use std::ops::Range;
use switchyard_api::clock::Time;
use switchyard_api::ids::{ReplicaId, TaskId};
use switchyard_api::trace::Site;
use switchyard_api::view::{ContainerStatus, Health, TaskView, View, WorkerView};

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
    /// least six times).
    pub wait_level: u8,
}

impl TaskChip {
    /// The highest `wait_level`.
    pub const WAITS_LONG: u8 = 2;

    /// Creates the chip for `task` at time `now`.
    pub fn new(task: &TaskView, now: Time) -> Self {
        let wait_ratio = now.since(task.since).0 / task.work.0.max(1);
        let age = if wait_ratio >= 6 { Self::WAITS_LONG } else { u8::from(wait_ratio >= 2) };
        // Classes cycle through eight colours and shapes.
        Self { id: task.id, name: task.name.clone(), class: task.class.0 % 8, wait_level: age }
    }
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

/// Returns the workers that have not been removed.
pub fn workers_in_service(view: &View) -> impl Iterator<Item = &WorkerView> {
    view.workers.iter().filter(|worker| worker.health != Health::Removed)
}

/// Returns the workers in service whose positions are in `page`.
pub fn workers_on_page<'a>(
    view: &'a View,
    page: &Range<usize>,
) -> impl Iterator<Item = &'a WorkerView> + use<'a> {
    workers_in_service(view).take(page.end).skip(page.start)
}

/// Names the control nodes from which `site` is cut off, if there are any.
pub fn cut_off_label(frame: &Frame, lang: Lang, site: Site) -> Option<String> {
    let nodes = control_ids(&frame.view).filter(|id| is_cut_either_way(&frame.view, site, *id));
    let names: Vec<String> = nodes.map(|id| frame.replica_name(id)).collect();
    (!names.is_empty()).then(|| lang.translate_with(Text::CutOffFromNodes, &[&names.join(" ")]))
}

/// Returns whether `site` is cut off from the newest leader or, without one, from every control
/// node.
pub fn is_cut_off(frame: &Frame, site: Site) -> bool {
    match frame.leader() {
        Some(leader) => is_cut_either_way(&frame.view, site, leader.id),
        None => control_ids(&frame.view).all(|id| is_cut_either_way(&frame.view, site, id)),
    }
}

/// Returns a key and a label for the condition of `worker`: its health or, failing that, the reason
/// why it gets no work.
pub fn worker_condition(worker: &WorkerView, view: &View) -> (&'static str, Text) {
    let resilience = view.metrics.resilience.as_ref();
    match worker.health {
        Health::Crashed | Health::Removed | Health::Paused => health_names(worker.health),
        _ if resilience.is_some_and(|it| it.ejected.contains(&worker.id)) => {
            ("barred", Text::Ejected)
        }
        _ if resilience.is_some_and(|it| it.spares.contains(&worker.id)) => ("barred", Text::Spare),
        Health::Up if worker.suspected => ("suspected", Text::Suspected),
        Health::Up if worker.cordoned => ("cordoned", Text::Draining),
        Health::Up | Health::Slow => health_names(worker.health),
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

/// Returns the value of the `data-health` attribute, and the word for a node's health.
pub fn health_names(health: Health) -> (&'static str, Text) {
    match health {
        Health::Crashed => ("crashed", Text::Crashed),
        Health::Removed => ("removed", Text::Removed),
        Health::Paused => ("paused", Text::Paused),
        Health::Slow => ("slow", Text::Slow),
        Health::Up => ("up", Text::Up),
    }
}

/// Returns the IDs of the control nodes. An unreplicated control plane has the first ID.
fn control_ids(view: &View) -> impl Iterator<Item = ReplicaId> {
    (0..view.control.len().max(1) as u8).map(ReplicaId)
}

fn is_cut_either_way(view: &View, site: Site, node: ReplicaId) -> bool {
    is_cut(view, site, Site::Control(node)) || is_cut(view, Site::Control(node), site)
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::clock::Duration;
    use switchyard_api::ids::{ClassId, TenantId};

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
