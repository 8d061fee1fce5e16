//! Follows one task from its arrival, through the replicated log, to its worker.
//!
//! The followed task and its step are derived from the run and its inputs, so they rewind with the
//! run and need no place in a link. In a run without workers the user sends a write instead, which
//! is followed until it is committed. A figure can also follow what its scenario sends.

pub mod unfinished;

use crate::frame::{Frame, TaskStep};
use crate::quorum::{is_single_decree_paxos, uses_lease_election};
use switchyard_api::clock::{Duration, Time};
use switchyard_api::consensus::{DecisionKind, MessagePurpose};
use switchyard_api::ids::{NodeId, Seq, TaskId};
use switchyard_api::scenario::{Input, Step};
use switchyard_api::session::Session;
use switchyard_api::trace::{Event, EventKind, MessageKind, RequeueReason, Site, Trace};
use switchyard_api::view::{
    ControlView, EntryKind, EntryView, Health, MAX_ITEMS_SHOWN, MessageView, View,
};
use unfinished::{detector_timer, is_stranded, oldest_stranded_task};

/// The sandbox follows one in this many tasks until the user acts.
pub(crate) const FOLLOW_EVERY: u64 = 6;
/// The simulated time for which a task is still followed after its end.
pub(crate) const LINGER: Duration = Duration::from_millis(300);
/// The number of recent events that are searched. A task without an event among them is no longer
/// followed.
const EVENT_WINDOW: usize = 10_000;
/// The maximum number of events from a reply back to the delivery that caused it.
const CAUSES_MAX: usize = 6;

/// Returns whether `message` carries the followed task or write, or acknowledges an entry about it.
pub fn is_followed(frame: &Frame, message: &MessageView) -> bool {
    let is_subject = |entry: &EntryView| {
        entry.task.is_some() && entry.task == frame.followed_task
            || entry.letter.is_some() && entry.letter == followed_write(frame)
    };
    match (message.what.purpose(), message.from) {
        (None, _) => message.task.is_some_and(|(task, _)| Some(task) == frame.followed_task),
        (Some(MessagePurpose::Acknowledge), Site::Control(sender)) => {
            frame.replica(sender).is_some_and(|node| uncommitted(node).any(is_subject))
                && !is_heartbeat(frame, message)
        }
        _ => frame.world().message_entries(message.id).iter().any(is_subject),
    }
}

/// Returns whether `message` is a heartbeat or the reply to one.
pub fn is_heartbeat(frame: &Frame, message: &MessageView) -> bool {
    let is_beat = |kind: MessageKind| {
        kind == MessageKind::Heartbeat || kind.purpose() == Some(MessagePurpose::Beat)
    };
    let is_plain_reply = message.what.purpose() == Some(MessagePurpose::Acknowledge)
        && message.granted != Some(false);
    is_beat(message.what)
        || is_plain_reply && request_kind(&frame.trace(), message.id).is_some_and(is_beat)
}

/// Returns the task to follow at the time of `view`: the last one that the user sent alone. A
/// sandbox otherwise follows a task that the user has since stranded or, while the user has acted
/// on nothing but messages, one of the workload. With `follows_scenario`, it is the first task.
pub(crate) fn followed_task(
    session: &Session,
    view: &View,
    is_sandbox: bool,
    follows_scenario: bool,
) -> Option<TaskId> {
    view.protocol?;
    let trace = session.trace();
    let is_current = |task: &TaskId| {
        last_transition(trace, view, *task).is_some_and(|event| {
            let has_ended = matches!(
                event.kind,
                EventKind::TaskCompleted { .. } | EventKind::TaskRejected { .. }
            );
            !has_ended || view.now.since(event.at) < LINGER
        })
    };
    let inputs = || session.inputs().iter().rev().filter(|step| step.at <= view.now);
    if (is_sandbox || follows_scenario)
        && inputs().all(|step| step.input.target_message().is_some())
    {
        let newest = view.tally.arrived.checked_sub(1)?;
        let number = if follows_scenario { 0 } else { newest / FOLLOW_EVERY * FOLLOW_EVERY };
        return Some(TaskId(number as u32)).filter(is_current);
    }

    let sends_one = |step: &&Step| matches!(&step.input, Input::Submit(it) if it.count == 1);
    let sent = inputs().find(sends_one).and_then(|step| sent_task(trace, step)).filter(is_current);
    if sent.is_some() || !is_sandbox {
        return sent;
    }
    let mut later = inputs().take_while(|step| !sends_one(step));
    let fault = later.find(|step| silences_worker(view, &step.input))?;
    lost_task(session, view, fault).filter(is_current)
}

/// Returns the task that arrived because of `step`.
fn sent_task(trace: &Trace, step: &Step) -> Option<TaskId> {
    let events = trace.since(trace.first_seq_at_or_after(step.at));
    let mut events = events.take_while(|event| event.at == step.at);
    events.find(|event| matches!(event.kind, EventKind::TaskArrived { .. }))?.kind.task()
}

fn silences_worker(view: &View, input: &Input) -> bool {
    let (Input::Crash(name) | Input::Pause(name) | Input::Isolate(name)) = input else {
        return false;
    };
    view.workers.iter().any(|worker| worker.name == *name)
}

/// Returns the oldest task that is stranded, or has been taken from its worker since `fault`.
fn lost_task(session: &Session, view: &View, fault: &Step) -> Option<TaskId> {
    let trace = session.trace();
    let events = trace.since(trace.first_seq_at_or_after(fault.at)).take(EVENT_WINDOW);
    let requeued = events.take_while(|event| event.seq < view.next).filter_map(|event| {
        let EventKind::TaskRequeued { task, reason, .. } = event.kind else { return None };
        matches!(reason, RequeueReason::NodeLost | RequeueReason::NodeRestarted).then_some(task)
    });
    requeued.chain(oldest_stranded_task(session.world(), view)).min()
}

/// Returns the letter of the user's last input, if that input is a write. Until the user acts on
/// more than a message, a figure that follows its scenario has that of the script's latest write.
pub(crate) fn followed_write(frame: &Frame) -> Option<char> {
    match frame.last_input() {
        Some(Input::Write(character)) => Some(character),
        Some(input) if input.target_message().is_none() => None,
        _ if frame.follows_scenario => {
            let session = frame.session();
            let past = session.model().script.iter().filter(|step| step.at <= frame.view.now);
            let writes = past.filter(|step| letter(step).is_some());
            letter(writes.max_by_key(|step| step.at)?)
        }
        _ => None,
    }
}

/// Returns the letter of the write that the script or the user sent `at` this time, unless there
/// are several.
pub(crate) fn write_sent_at(frame: &Frame, at: Time) -> Option<char> {
    let session = frame.session();
    let steps = session.model().script.iter().chain(session.inputs());
    let mut letters = steps.filter(|step| step.at == at).filter_map(letter);
    let first = letters.next();
    if letters.next().is_some() { None } else { first }
}

fn letter(step: &Step) -> Option<char> {
    if let Input::Write(character) = step.input { Some(character) } else { None }
}

/// Returns whether the user has just sent a write, which has no step until the leader appends it.
pub(crate) fn has_fresh_write(frame: &Frame) -> bool {
    let now = frame.view.now;
    let session = frame.session();
    let past = session.inputs().iter().rev().skip_while(|step| step.at > now);
    past.take_while(|step| now.since(step.at) < LINGER)
        .any(|step| matches!(step.input, Input::Write(_)))
}

impl Frame {
    /// Returns whether a task or a write is being followed.
    pub fn is_following(&self) -> bool {
        self.followed_step().is_some()
    }

    /// Returns whether the followed task waits for the failure detector's timer.
    pub(crate) fn awaits_detector(&self) -> bool {
        matches!(self.followed_step(), Some(TaskStep::Stranded(_, Some(_))))
    }

    /// Returns the current step of the followed task or write, if there is one.
    pub(crate) fn followed_step(&self) -> Option<TaskStep> {
        *self.step_cache.get_or_init(|| current_step(self))
    }
}

/// Computes [`Frame::followed_step`].
fn current_step(frame: &Frame) -> Option<TaskStep> {
    let Some(task) = frame.followed_task else { return write_step(frame) };
    if let Some(step) = stranded_step(frame, task) {
        return Some(step);
    }
    let trace = frame.trace();
    let event = last_transition(&trace, &frame.view, task)?;
    let receiver = request_receiver(&frame.view, task);

    let entry_step = |kind| {
        let Some(leader) = frame.effective_leader() else { return Some(TaskStep::Stalled) };
        if is_proposing(frame) && receiver.is_none() {
            return Some(TaskStep::Proposing);
        }
        let entry = uncommitted(leader).find(|it| it.task == Some(task) && it.what == kind)?;
        Some(replication_step(&frame.view, leader, entry))
    };

    Some(match (&event.kind, event.site) {
        (EventKind::TaskArrived { .. }, _) => match (receiver, entry_step(EntryKind::Submit)) {
            (Some(Site::Gateway), _) => TaskStep::Arriving,
            // A client's lost submission is not in flight until it is sent again.
            (None, _) if is_missing_from_backlog(frame, task) => TaskStep::Arriving,
            (Some(Site::Control(node)), None) if frame.leader().is_some_and(|it| it.id == node) => {
                TaskStep::Forwarded
            }
            (_, step) => step.unwrap_or(TaskStep::Held),
        },
        (&EventKind::TaskAssigned { node, .. }, _) => TaskStep::Ordered(node),
        (&EventKind::TaskFinished { node, .. }, _) => {
            entry_step(EntryKind::Finish).unwrap_or(TaskStep::Reporting(node))
        }
        (&EventKind::TaskCompleted { turnaround, .. }, _) => TaskStep::Done(turnaround),
        (EventKind::TaskRejected { .. }, _) => TaskStep::Rejected,
        (_, Site::Worker(node)) => worker_step(frame, task, node, frame.view.now.since(event.at))
            .unwrap_or(TaskStep::Interrupted(node)),
        _ => entry_step(EntryKind::Assign).unwrap_or(TaskStep::Unassigned),
    })
}

/// Returns the step of `task` if it is stranded on a silent worker.
fn stranded_step(frame: &Frame, task: TaskId) -> Option<TaskStep> {
    let detail = frame.world().task_detail(task).filter(|it| is_stranded(&frame.view, it))?;
    let worker = frame.worker(detail.node?)?;
    let Some(leader) = frame.effective_leader() else { return Some(TaskStep::Stalled) };
    let declares_dead =
        |entry: &EntryView| entry.what == EntryKind::NodeDown && entry.node == Some(worker.id);
    Some(if worker.suspected || uncommitted(leader).any(declares_dead) {
        TaskStep::DeclaredDead(worker.id)
    } else {
        TaskStep::Stranded(worker.id, detector_timer(frame, worker))
    })
}

/// Returns the last event that moved `task` to another phase of its life.
fn last_transition<'a>(trace: &'a Trace, view: &View, task: TaskId) -> Option<&'a Event> {
    let past = trace.until(view.next).rev().take(EVENT_WINDOW);
    let mut last = None;
    for event in past.filter(|event| event.kind.task() == Some(task)) {
        match event.kind {
            // An outdated attempt may still run on a worker after the task has ended.
            EventKind::TaskCompleted { .. } | EventKind::TaskRejected { .. } => return Some(event),
            EventKind::TaskArrived { .. }
            | EventKind::TaskSubmitted { .. }
            | EventKind::TaskAssigned { .. }
            | EventKind::TaskRequeued { .. } => return last.or(Some(event)),
            EventKind::TaskQueued { .. }
            | EventKind::TaskStarted { .. }
            | EventKind::TaskFinished { .. } => last = last.or(Some(event)),
            _ => {}
        }
    }
    last
}

fn write_step(frame: &Frame) -> Option<TaskStep> {
    let character = followed_write(frame)?;
    let leader = if frame.follows_scenario { frame.leader() } else { frame.effective_leader() }?;
    let is_on_its_way = |message: &MessageView| {
        (message.what, message.to) == (MessageKind::Operate, Site::Control(leader.id))
            && write_sent_at(frame, message.sent) == Some(character)
    };
    if frame.follows_scenario && frame.view.messages.iter().any(is_on_its_way) {
        return Some(TaskStep::Forwarded);
    }

    let entry = leader.log.last().filter(|entry| entry.letter == Some(character))?;
    if entry.index > leader.replica.commit_index {
        if frame.effective_leader().is_none() {
            return Some(TaskStep::Stalled);
        }
        return Some(replication_step(&frame.view, leader, entry));
    }
    let trace = frame.trace();
    let past = trace.until(frame.view.next).rev().take(EVENT_WINDOW);
    past.take_while(|event| frame.view.now.since(event.at) < LINGER)
        .any(|event| event.kind.milestone() == Some(DecisionKind::Committed))
        .then_some(TaskStep::Written(*entry))
}

fn replication_step(view: &View, leader: &ControlView, entry: &EntryView) -> TaskStep {
    let voters = leader.replica.membership.voters;
    let holders = view.control.iter().filter(|it| voters.contains(it.id) && it.log.contains(entry));
    let is_first_entry = matches!(entry.what, EntryKind::Submit | EntryKind::Write);
    // Counting replies does not commit an entry of an earlier term.
    let is_current = entry.term == leader.replica.current_term;
    let has_enough_copies = if uses_lease_election(view) {
        let mut backups = leader.replica.peers.iter().map(|peer| &view.control[peer.id.index()]);
        backups.all(|backup| backup.log.contains(entry))
    } else {
        holders.count() > voters.len() / 2
    };
    if is_first_entry && is_current && has_enough_copies {
        TaskStep::Confirming
    } else {
        TaskStep::Replicating(*entry)
    }
}

/// Returns the step of a task that has been queued or running on `node` for the time `elapsed`, or
/// `None` if the worker is not working on it.
fn worker_step(frame: &Frame, task: TaskId, node: NodeId, elapsed: Duration) -> Option<TaskStep> {
    let worker = frame.worker(node).filter(|it| matches!(it.health, Health::Up | Health::Slow))?;
    if let Some(running) = worker.running.iter().find(|running| running.id == task) {
        let makes_calls = || frame.world().clients().any(|source| source.tier_depth() > 0);
        if running.remaining.is_zero() && makes_calls() {
            return Some(TaskStep::Calling(node, elapsed));
        }
        return Some(TaskStep::Running(node, elapsed + running.remaining));
    }
    let queue = &worker.queue;
    // The view lists only the front of a long queue.
    let is_queued = queue.length > queue.tasks.len() || queue.tasks.iter().any(|it| it.id == task);
    let wait = worker.running.iter().map(|running| running.remaining).min().unwrap_or_default();
    is_queued.then_some(TaskStep::Queued(node, elapsed + wait))
}

/// Returns the receiver of the newest submission or report of `task` that is in flight.
fn request_receiver(view: &View, task: TaskId) -> Option<Site> {
    let mut messages = view.messages.iter().filter(|it| it.task.is_some_and(|(id, _)| id == task));
    Some(messages.rfind(|it| matches!(it.what, MessageKind::Submit | MessageKind::Report))?.to)
}

/// Returns whether the gateway certainly does not hold `task`. A long backlog is not searched.
fn is_missing_from_backlog(frame: &Frame, task: TaskId) -> bool {
    let backlog = frame.world().gateway_backlog(MAX_ITEMS_SHOWN);
    backlog.count == backlog.tasks.len() && backlog.tasks.iter().all(|held| held.id != task)
}

/// Returns whether a round of single-decree Paxos is in progress.
fn is_proposing(frame: &Frame) -> bool {
    let view = &frame.view;
    is_single_decree_paxos(view)
        && (view.control.iter().any(|node| node.unsynced > 0)
            || view
                .messages
                .iter()
                .any(|it| it.what.purpose().is_some() && !is_heartbeat(frame, it)))
}

/// Returns the entries of `node` that it does not know to be committed.
fn uncommitted(node: &ControlView) -> impl Iterator<Item = &EntryView> {
    node.log.iter().filter(|entry| entry.index > node.replica.commit_index)
}

/// Returns the kind of the message that the message sent as the event `reply` answers.
fn request_kind(trace: &Trace, reply: Seq) -> Option<MessageKind> {
    let causes = std::iter::successors(trace.get(reply), |event| trace.get(event.cause?));
    causes.take(CAUSES_MAX).find_map(|event| match event.kind {
        EventKind::MessageDelivered { what, .. } => Some(what),
        _ => None,
    })
}
