//! Locates the unfinished tasks that no queue shows: those that are stranded on a silent worker,
//! those that wait in the log for a leader, and those in transit between the clients, the control
//! plane and the workers.

use super::{EVENT_WINDOW, uncommitted};
use crate::frame::Frame;
use crate::numbers::format_duration;
use crate::quorum::is_cut;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::ids::{ReplicaId, TaskId};
use switchyard_api::predicate::{Facts as _, TaskState};
use switchyard_api::scenario::Binding;
use switchyard_api::trace::{Event, EventKind, MessageKind, Site};
use switchyard_api::view::{
    EntryKind, Health, MAX_ITEMS_SHOWN, QueueView, TaskDetail, TaskStatus, TimerView, View,
    WorkerView,
};
use switchyard_api::world::World;

/// The number of newest tasks that are searched. An older one shows only in its queue.
const TASKS_SEARCHED_MAX: usize = 1_024;

/// Returns whether `site` and the leader cannot exchange messages. It is false without a leader.
pub(crate) fn is_cut_from_leader(view: &View, site: Site) -> bool {
    let leader = match Frame::leader_in(view) {
        Some(leader) => Site::Control(leader.id),
        None if view.control.is_empty() => Site::Control(ReplicaId(0)),
        None => return false,
    };
    is_cut(view, site, leader) || is_cut(view, leader, site)
}

/// Returns whether `worker` is down, paused or cut off from the leader.
pub(crate) fn is_silent(view: &View, worker: &WorkerView) -> bool {
    match worker.health {
        Health::Crashed | Health::Paused => true,
        Health::Up | Health::Slow => is_cut_from_leader(view, Site::Worker(worker.id)),
        Health::Removed => false,
    }
}

/// Returns whether any worker can be given a task and would run it.
pub fn has_available_worker(view: &View) -> bool {
    view.workers.iter().any(|worker| {
        worker.health != Health::Removed
            && !(worker.suspected || worker.cordoned || is_silent(view, worker))
    })
}

/// Returns whether tasks wait centrally, either by design or because workers are missing.
pub(crate) fn has_central_queue(view: &View) -> bool {
    let is_missing = |worker: &WorkerView| worker.suspected || worker.cordoned;
    view.binding == Binding::Late
        || view.central.length > 0
            && (view.workers.iter().any(is_missing) || !has_available_worker(view))
}

impl Frame {
    /// Returns the tasks that have arrived and not ended, oldest first. They are searched once.
    fn unfinished_tasks(&self) -> &[TaskDetail] {
        self.unfinished_cache.get_or_init(|| find_unfinished_tasks(&self.world(), &self.view))
    }
}

/// Returns the tasks that are still assigned to a silent worker, oldest first.
pub(crate) fn stranded_tasks(frame: &Frame) -> Vec<TaskDetail> {
    let view = &frame.view;
    if !view.workers.iter().any(|worker| is_silent(view, worker)) {
        return Vec::new();
    }
    frame.unfinished_tasks().iter().filter(|detail| is_stranded(view, detail)).cloned().collect()
}

/// Returns the oldest of the [`stranded_tasks`], while the frame is still being built.
pub(super) fn oldest_stranded_task(world: &World, view: &View) -> Option<TaskId> {
    if !view.workers.iter().any(|worker| is_silent(view, worker)) {
        return None;
    }
    let tasks = find_unfinished_tasks(world, view);
    tasks.iter().find(|detail| is_stranded(view, detail)).map(|detail| detail.task.id)
}

/// Returns whether a task is assigned to a silent worker, from which no result is on its way.
pub(super) fn is_stranded(view: &View, detail: &TaskDetail) -> bool {
    let Some(worker) = detail.node.and_then(|node| view.workers.get(node.index())) else {
        return false;
    };
    if detail.status != TaskStatus::Assigned || !is_silent(view, worker) {
        return false;
    }

    let task = Some(detail.task.id);
    let is_reported = view.messages.iter().any(|message| {
        message.what == MessageKind::Report
            && message.task.map(|(id, _)| id) == task
            && !is_cut_from_leader(view, message.from)
    });
    let is_recorded = Frame::leader_in(view).is_some_and(|leader| {
        uncommitted(leader).any(|entry| entry.task == task && entry.what == EntryKind::Finish)
    });
    !is_reported && !is_recorded
}

/// Returns the committed tasks that wait for a worker while no leader serves, oldest first. The
/// central queue is in the leader's memory, and the next leader rebuilds it from these.
pub(crate) fn tasks_awaiting_leader(frame: &Frame) -> Vec<&TaskDetail> {
    let view = &frame.view;
    if view.control.is_empty() || view.control.iter().any(|node| node.serving) {
        return Vec::new();
    }
    // Such a task would be assigned at once, so it was in no queue.
    if view.binding != Binding::Late && has_available_worker(view) {
        return Vec::new();
    }

    let world = frame.world();
    let backlog = world.gateway_backlog(TASKS_SEARCHED_MAX);
    // A task that is still being submitted has the same status.
    let is_committed = |detail: &TaskDetail| {
        view.tally.submitting == 0
            || world.task(&detail.task.name, TaskState::Waiting) == Some(true)
    };
    let is_waiting = |detail: &&TaskDetail| {
        let id = detail.task.id;
        detail.status == TaskStatus::Waiting
            && backlog.tasks.iter().all(|held| held.id != id)
            && !may_hold(&view.central, id)
            && is_committed(detail)
    };
    frame.unfinished_tasks().iter().filter(is_waiting).collect()
}

/// Counts the unfinished tasks that are in no queue and on no worker, and are neither stranded nor
/// among the [`tasks_awaiting_leader`].
pub(crate) fn count_in_transit(frame: &Frame) -> usize {
    let view = &frame.view;
    let backlog = frame.world().gateway_backlog(MAX_ITEMS_SHOWN);
    let has_central_queue = has_central_queue(view);
    let in_log = tasks_awaiting_leader(frame);
    let mut count = 0;
    for detail in frame.unfinished_tasks() {
        let id = detail.task.id;
        let is_shown = if detail.status == TaskStatus::Assigned {
            let worker = detail.node.and_then(|node| view.workers.get(node.index()));
            is_stranded(view, detail)
                || worker.is_some_and(|worker| {
                    worker.running.iter().any(|task| task.id == id) || may_hold(&worker.queue, id)
                })
        } else {
            backlog.count > backlog.tasks.len()
                || has_central_queue && may_hold(&view.central, id)
                || in_log.iter().any(|waiting| waiting.task.id == id)
        };
        count += usize::from(!is_shown && backlog.tasks.iter().all(|held| held.id != id));
    }
    count
}

/// Returns whether `queue` has `task`, or has more tasks than the view lists.
pub(crate) fn may_hold(queue: &QueueView, task: TaskId) -> bool {
    queue.length > queue.tasks.len()
        || queue.tasks.iter().any(|queued| queued.id == task)
        || queue.blocked.iter().any(|blocked| blocked.task.id == task)
}

/// Returns the timeout after which the failure detector will declare a silent `worker` dead.
/// Returns `None` if no such timer runs, or if the detector adapts its timeout.
pub(crate) fn detector_timer(frame: &Frame, worker: &WorkerView) -> Option<TimerView> {
    let view = &frame.view;
    if worker.suspected || !is_silent(view, worker) {
        return None;
    }
    let timeout = fixed_timeout(frame)?;
    let leader = match frame.effective_leader() {
        Some(leader) if leader.serving => Site::Control(leader.id),
        None if view.control.is_empty() => Site::Control(ReplicaId(0)),
        _ => return None,
    };

    let trace = frame.trace();
    let restarts_timer = |event: &&Event| match event.kind {
        EventKind::MessageDelivered { message, what: MessageKind::Heartbeat } => {
            trace.get(message).is_some_and(|sent| sent.site == Site::Worker(worker.id))
        }
        // A new leader gives each worker the whole timeout.
        EventKind::TookOffice { .. } => true,
        _ => false,
    };
    let past = trace.until(view.next).rev().take(EVENT_WINDOW);
    let recent = past.take_while(|event| view.now.since(event.at) < timeout);
    let set = recent.filter(|event| event.site == leader).find(restarts_timer)?.at;
    Some(TimerView { set, due: set + timeout })
}

/// Formats the time that is left on `timer`, in whole seconds unless the timer is short.
pub(crate) fn format_countdown(timer: TimerView, now: Time) -> String {
    let left = timer.due.since(now);
    let is_long = timer.due.since(timer.set) > Duration::SECOND;
    let unit = if is_long { Duration::SECOND } else { Duration::from_millis(10) };
    format_duration(Duration(left.0.div_ceil(unit.0) * unit.0))
}

fn fixed_timeout(frame: &Frame) -> Option<Duration> {
    let session = frame.session();
    // A run that can change its detector has the current policies in its view.
    let policies = match &frame.view.metrics.resilience {
        Some(resilience) => &resilience.policies,
        None => &session.model().policies,
    };
    if policies.detector.is_some() { None } else { Some(policies.detect.as_ref()?.timeout) }
}

/// Returns the tasks that have arrived and not ended, oldest first.
fn find_unfinished_tasks(world: &World, view: &View) -> Vec<TaskDetail> {
    let tally = view.tally;
    let count = tally.arrived.saturating_sub(tally.completed + tally.rejected) as usize;
    let mut tasks = Vec::new();
    for id in (0..tally.arrived as u32).rev().take(TASKS_SEARCHED_MAX) {
        if tasks.len() == count {
            break;
        }
        if let Some(detail) = world.task_detail(TaskId(id))
            && matches!(detail.status, TaskStatus::Waiting | TaskStatus::Assigned)
        {
            tasks.push(detail);
        }
    }
    tasks.reverse();
    tasks
}
