//! Events as sentences: one for each kind, used by the event list, the task's history and the
//! narration.

mod scaling;
mod disk;
mod job;
mod end_summary;
pub(crate) mod unfinished_work;
pub mod container;
pub mod incident;
mod invariant;
pub mod raft;
mod task_step;
pub mod entry;
pub mod message;
mod verdict;
pub mod card;
pub mod sandbox;
pub mod headline;
pub mod replay;
pub mod cluster;
pub mod caption;
pub mod past;
pub mod status;
pub mod vocabulary;
pub mod funnel;
pub mod policy;
pub mod metrics;
pub mod exercise;
pub mod game;
pub mod decision;
#[cfg(test)]
mod tests;

pub use invariant::{describe_disk_faults, describe_violation, invariant_text};

use crate::frame::Frame;
use crate::numbers::{format_decimal, format_duration, format_time};
use crate::program::Program;
use crate::text::{Lang, Text, policy_name};
use message::{message_name_from, sent_message_name};
use switchyard_api::balance::Balance;
use switchyard_api::clock::Duration;
use switchyard_api::consensus::Term;
use switchyard_api::ids::{NodeId, ReplicaId, Seq, TaskId};
use switchyard_api::place::Place;
use switchyard_api::policy::Family;
use switchyard_api::predict::Predict;
use switchyard_api::queue::Queue;
use switchyard_api::trace::{
    DropReason, Event, EventKind, MessageKind, PolicyFamily, RejectReason, RepairMessage,
    RequeueReason, Site,
};
use vocabulary::Vocabulary;

/// Describes `event` in one sentence, without a full stop.
pub fn sentence(frame: &Frame, lang: Lang, event: &Event) -> String {
    let task_name = |id: TaskId| frame.task_name(id);
    let node_name = |id: NodeId| frame.node_name(id);
    let fill_template = |text: Text, values: &[&str]| lang.translate_with(text, values);

    match event.kind {
        // Only a call is submitted and assigned at a worker: that of its caller.
        EventKind::TaskSubmitted { task } if let Site::Worker(caller) = event.site => {
            fill_template(Text::EventCallMade, &[&task_name(task), &node_name(caller)])
        }
        EventKind::TaskAssigned { task, node, .. } if matches!(event.site, Site::Worker(_)) => {
            fill_template(Text::EventCallRouted, &[&task_name(task), &node_name(node)])
        }
        EventKind::TaskArrived { task, work, .. } => {
            fill_template(Text::EventArrived, &[&task_name(task), &format_duration(work)])
        }
        EventKind::TaskSubmitted { task } => {
            fill_template(Text::EventSubmitted, &[&task_name(task)])
        }
        EventKind::TaskAssigned { task, node, attempt, .. } => fill_template(
            if attempt > 1 { Text::EventAssignedAgain } else { Text::EventAssigned },
            &[&task_name(task), &node_name(node), &attempt.to_string()],
        ),
        EventKind::TaskHeldBack { task, unfinished: 1 } => {
            fill_template(Text::EventHeldBackOne, &[&task_name(task)])
        }
        EventKind::TaskHeldBack { task, unfinished: unfinished_dependencies } => fill_template(
            Text::EventHeldBack,
            &[&task_name(task), &unfinished_dependencies.to_string()],
        ),
        EventKind::TaskReleased { task } => fill_template(Text::EventReleased, &[&task_name(task)]),
        EventKind::TaskQueued { task, length } => {
            fill_template(Text::EventQueued, &[&task_name(task), &length.to_string()])
        }
        EventKind::TaskStarted { task, node, remaining, .. } => fill_template(
            Text::EventStarted,
            &[&task_name(task), &node_name(node), &format_duration(remaining)],
        ),
        EventKind::TaskPreempted { task, node, remaining, by: Some(by), .. } => fill_template(
            Text::EventPreemptedBy,
            &[&task_name(task), &node_name(node), &task_name(by), &format_duration(remaining)],
        ),
        EventKind::TaskPreempted { task, node, remaining, by: None, .. } => fill_template(
            Text::EventPreempted,
            &[&task_name(task), &node_name(node), &format_duration(remaining)],
        ),
        EventKind::TaskBlocked { task, node, remaining, until, .. } => fill_template(
            Text::EventBlocked,
            &[&task_name(task), &node_name(node), &format_time(until), &format_duration(remaining)],
        ),
        EventKind::TaskUnblocked { task } => {
            fill_template(Text::EventUnblocked, &[&task_name(task)])
        }
        EventKind::Resilience(ref incident) => {
            let describe = Program::current().describe_incident;
            let describe = describe.expect("a program that simulates incidents describes them");
            describe(frame, lang, event.site, **incident)
        }
        EventKind::Disk(disk_event) => {
            disk::describe_disk_event(frame, lang, &site_name(frame, lang, event.site), disk_event)
        }
        // A queue moved all its tasks to the highest priority level.
        EventKind::QueueBoosted => {
            fill_template(Text::EventBoosted, &[&site_name(frame, lang, event.site)])
        }
        EventKind::TaskFinished { task, node, .. } => {
            fill_template(Text::EventFinished, &[&task_name(task), &node_name(node)])
        }
        EventKind::TaskCompleted { task, turnaround, late, .. } => {
            let text = if late { Text::EventCompletedLate } else { Text::EventCompleted };
            fill_template(text, &[&task_name(task), &format_duration(turnaround)])
        }
        EventKind::TaskRequeued { task, attempt, reason } => fill_template(
            Text::EventRequeued,
            &[&task_name(task), &attempt.to_string(), lang.translate(requeue_text(reason))],
        ),
        EventKind::TaskRejected { task, reason } => fill_template(
            Text::EventRejected,
            &[&task_name(task), lang.translate(reject_text(reason))],
        ),
        // A message with an outdated attempt number was rejected.
        EventKind::Fenced { node, attempt, current, what: message, .. } => fill_template(
            Text::EventFenced,
            &[
                message_name(lang, message),
                &node_name(node),
                &attempt.to_string(),
                &current.to_string(),
            ],
        ),
        EventKind::MessageSent { to, what: message, task: related_task, .. } => {
            let message = message_name_from(lang, message, event.site);
            let from = site_name(frame, lang, event.site);
            let to = site_name(frame, lang, to);
            match related_task {
                Some(related_task) => fill_template(
                    Text::EventSentFor,
                    &[message, &from, &to, &task_name(related_task)],
                ),
                None => fill_template(Text::EventSent, &[message, &from, &to]),
            }
        }
        EventKind::MessageDelivered { what, message, .. } => fill_template(
            Text::EventDelivered,
            &[sent_message_name(frame, lang, what, message), &site_name(frame, lang, event.site)],
        ),
        EventKind::MessageDropped { what, message, reason } => fill_template(
            Text::EventDropped,
            &[sent_message_name(frame, lang, what, message), lang.translate(drop_text(reason))],
        ),
        EventKind::PolicyChanged { family, index } => {
            fill_template(Text::EventPolicy, &[policy_name_at(lang, family, index)])
        }
        EventKind::NetworkCut { ways: 1 } => lang.translate(Text::EventNetworkCutOne).to_owned(),
        EventKind::NetworkCut { ways: link_count } => {
            fill_template(Text::EventNetworkCut, &[&link_count.to_string()])
        }
        EventKind::NetworkHealed => lang.translate(Text::EventNetworkHealed).to_owned(),
        EventKind::LinkImpaired { to } => fill_template(
            Text::EventImpaired,
            &[&site_name(frame, lang, event.site), &site_name(frame, lang, to)],
        ),
        EventKind::OrderRefused { task, node, term, current, what: message, .. } => {
            order_refused(frame, lang, node, message, &task_name(task), [term, current])
        }
        ref other => match (container::describe_container_event(frame, lang, other), event.site) {
            (Some(text), _) => text,
            (None, Site::Control(id)) => replica_sentence(frame, lang, id, other),
            (None, _) => node_sentence(frame, lang, other),
        },
    }
}

/// Describes a worker's refusal of an order from the term `periods[0]`, because it has seen the
/// term `periods[1]`.
fn order_refused(
    frame: &Frame,
    lang: Lang,
    node: NodeId,
    message: MessageKind,
    subject: &str,
    periods: [u32; 2],
) -> String {
    // Each protocol has its own word for a term, such as ballot or epoch.
    let vocabulary = Vocabulary::from_view(&frame.view, lang);
    let [old, new] = periods.map(|period| vocabulary.term_label(Term(period.into())));
    vocabulary.fill(
        Text::EventOrderRefused,
        &[&frame.node_name(node), message_name(lang, message), subject, &old, &new],
    )
}

/// Implements [`sentence`] for the remaining events that occur at the control node `id`.
fn replica_sentence(frame: &Frame, lang: Lang, id: ReplicaId, kind: &EventKind) -> String {
    let name = frame.replica_name(id);
    let vocabulary = Vocabulary::from_view(&frame.view, lang);
    match *kind {
        EventKind::Protocol { note: ref decision } => {
            vocabulary::describe_protocol_decision(frame, lang, id, decision)
        }
        EventKind::Consensus { note: ref decision } => {
            raft::describe_raft_decision(frame, lang, id, decision)
        }
        EventKind::TookOffice { term, open: 0 } => vocabulary
            .fill(Text::EventLeadershipStarted, &[&name, &vocabulary.term_label(Term(term))]),
        EventKind::TookOffice { term, open: unfinished_tasks } => vocabulary.fill(
            Text::EventLeadershipStartedWithTasks,
            &[&name, &vocabulary.term_label(Term(term)), &unfinished_tasks.to_string()],
        ),
        EventKind::LeftOffice { term } => vocabulary
            .fill(Text::EventLeadershipEnded, &[&name, &vocabulary.term_label(Term(term))]),
        EventKind::ReplicaCrashed { lost: 0 } => {
            lang.translate_with(Text::EventReplicaCrashed, &[&name])
        }
        EventKind::ReplicaCrashed { lost: lost_writes } => {
            lang.translate_with(Text::EventReplicaCrashedLost, &[&name, &lost_writes.to_string()])
        }
        EventKind::ReplicaRestarted => lang.translate_with(Text::EventReplicaRestarted, &[&name]),
        EventKind::ReplicaPaused => lang.translate_with(Text::EventPaused, &[&name]),
        EventKind::ReplicaResumed => lang.translate_with(Text::EventResumed, &[&name]),
        EventKind::ClockChanged { rate } => {
            let rate = format!("{}×", format_decimal(f64::from(rate) / 1_000.0, 2));
            lang.translate_with(Text::EventClock, &[&name, &rate])
        }
        EventKind::DiskChanged { full: true } => lang.translate_with(Text::EventDiskFull, &[&name]),
        EventKind::DiskChanged { full: false } => {
            lang.translate_with(Text::EventDiskFree, &[&name])
        }
        EventKind::DiskLies { writes: 0 } => lang.translate_with(Text::EventDiskHonest, &[&name]),
        EventKind::DiskLies { writes } => {
            lang.translate_with(Text::EventDiskLies, &[&name, &writes.to_string()])
        }
        EventKind::DiskForgot { writes } => {
            lang.translate_with(Text::EventDiskLostWrites, &[&name, &writes.to_string()])
        }
        EventKind::DiskSlowed { sync } => {
            lang.translate_with(Text::EventDiskSlowed, &[&name, &format_duration(sync)])
        }
        EventKind::ReplicaSlowed { delay } if delay.is_zero() => {
            lang.translate_with(Text::EventReplicaFast, &[&name])
        }
        EventKind::ReplicaSlowed { delay } => {
            lang.translate_with(Text::EventReplicaSlowed, &[&name, &format_duration(delay)])
        }
        EventKind::SessionOpened { session } => {
            lang.translate_with(Text::EventSessionOpened, &[&name, &session.to_string()])
        }
        EventKind::SubmitRepeated { task, session, serial, index } => lang.translate_with(
            Text::EventSubmitRepeated,
            &[
                &name,
                &frame.task_name(task),
                &session.to_string(),
                &serial.to_string(),
                &index.to_string(),
            ],
        ),
        EventKind::ReplicaAdded => lang.translate_with(Text::EventReplicaAdded, &[&name]),
        EventKind::ReadAnswered { index, recorded: latest_index } if index < latest_index => lang
            .translate_with(
                Text::EventReadStale,
                &[&name, &index.to_string(), &latest_index.to_string()],
            ),
        EventKind::ReadAnswered { index, .. } => {
            lang.translate_with(Text::EventRead, &[&name, &index.to_string()])
        }
        EventKind::ReadRefused { .. } => lang.translate_with(Text::EventReadRefused, &[&name]),
        EventKind::Broken { violation } => {
            let property = lang.translate(invariant_text(violation.invariant));
            lang.translate_with(
                Text::EventSafetyViolated,
                &[property, &describe_violation(frame, lang, &violation)],
            )
        }
        ref other => node_sentence(frame, lang, other),
    }
}

/// Implements [`sentence`] for events that concern only a worker node. Returns an empty string for
/// any other event.
fn node_sentence(frame: &Frame, lang: Lang, kind: &EventKind) -> String {
    let describe = |text: Text, node: NodeId| lang.translate_with(text, &[&frame.node_name(node)]);
    match *kind {
        EventKind::NodeCrashed { node, lost: 0 } => describe(Text::EventCrashedNone, node),
        EventKind::NodeCrashed { node, lost: 1 } => describe(Text::EventCrashedOne, node),
        EventKind::NodeCrashed { node, lost: lost_tasks } => lang
            .translate_with(Text::EventCrashed, &[&frame.node_name(node), &lost_tasks.to_string()]),
        EventKind::NodeRestarted { node } => describe(Text::EventRestarted, node),
        EventKind::NodePaused { node } => describe(Text::EventPaused, node),
        EventKind::NodeResumed { node } => describe(Text::EventResumed, node),
        EventKind::NodeSlowed { node, speed } => {
            let factor = speed_factor(frame, node, speed);
            lang.translate_with(Text::EventSlowed, &[&frame.node_name(node), &factor])
        }
        EventKind::NodeAdded { node } => describe(Text::EventAdded, node),
        EventKind::NodeRemoved { node } => describe(Text::EventRemoved, node),
        EventKind::NodeDown { node, silence, timeout } => lang.translate_with(
            Text::EventDown,
            &[&frame.node_name(node), &format_duration(silence), &format_duration(timeout)],
        ),
        EventKind::NodeUp { node } => describe(Text::EventUp, node),
        _ => String::new(),
    }
}

/// The text below the main picture: the latest notable event, or else the current status.
pub struct Narration {
    /// The sentence.
    pub text: String,
    /// Whether the text reports an event rather than a status, and is therefore worth reading
    /// aloud.
    pub reports_event: bool,
}

/// The caption below the main picture: a sentence about an event, the current state or the result,
/// and a line of detail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StageCaption {
    /// The main sentence.
    pub text: String,
    /// The second line, shown in smaller type.
    pub detail: String,
}

/// The number of seconds of playback for which an event stays in the caption.
const CAPTION_SECONDS: u64 = 4;

/// Returns the simulated time for which an event stays in the caption. It grows with the playback
/// speed, and is at least half of `CAPTION_SECONDS`.
fn caption_duration(frame: &Frame) -> Duration {
    let speed = frame.speed.max(frame.chosen_speed);
    Duration(speed.simulated_micros(CAPTION_SECONDS).max(CAPTION_SECONDS * 500_000))
}

/// Returns the narration for `frame`.
pub fn narrate(frame: &Frame, lang: Lang) -> Narration {
    let view = &frame.view;
    let tally = &view.tally;
    let status_text = |text: String| Narration { text, reports_event: false };
    if view.over {
        return status_text(end_summary::end_caption(frame, lang).text);
    }
    if frame.cannot_keep_up {
        return status_text(
            lang.translate_with(Text::NarratePlaybackLags, &[&frame.speed.label()]),
        );
    }

    let trace = frame.trace();
    // A mark is a notable event on the timeline, and `view.next` is the sequence number of the next
    // event.
    let last_mark = frame.timeline.last_mark_before(view.next);
    let max_age = caption_duration(frame);
    if let Some(event) = last_mark
        .filter(|last_mark| view.now.since(last_mark.at) <= max_age)
        .and_then(|last_mark| last_mark.event(&trace))
    {
        return Narration { text: past::dated_event(frame, lang, event), reports_event: true };
    }

    if view.next == Seq(0) {
        return status_text(match view.control.len() {
            2.. => lang.translate(Text::NarrateStartNoLeader).to_owned(),
            _ => lang.translate_count(
                view.workers.len() as u64,
                Text::NarrateStartOne,
                Text::NarrateStart,
            ),
        });
    }

    if view.metrics.resilience.is_some()
        && let Some(text) = incident::clients_caption(frame, lang)
    {
        return status_text(text);
    }
    let has_task_classes = !view.classes.is_empty();
    if !view.services.is_empty() && !has_task_classes {
        let tally = &view.container_tally;
        let [ready, desired] =
            [tally.ready + tally.completed, tally.desired].map(|count| count.to_string());
        return status_text(lang.translate_with(Text::NarrateContainers, &[&ready, &desired]));
    }

    let [running, waiting, done] =
        [tally.running, tally.waiting, tally.completed].map(|count| count.to_string());
    status_text(lang.translate_with(Text::NarrateTaskCounts, &[&running, &waiting, &done]))
}

/// Returns a sentence with the task counts, or an empty string if there are no tasks.
pub fn task_summary(frame: &Frame, lang: Lang) -> String {
    let tally = &frame.view.tally;
    if frame.view.classes.is_empty() || tally.arrived == 0 {
        return String::new();
    }
    let counts = [tally.arrived, tally.completed, tally.running, tally.waiting + tally.submitting];
    lang.translate_with(
        Text::CaptionCounts,
        &counts.map(|count| count.to_string()).each_ref().map(String::as_str),
    )
}

/// Formats a replica count, such as "1 replica" or "8 replicas".
pub(crate) fn format_replicas(lang: Lang, count: u64) -> String {
    lang.translate_count(count, Text::ReplicaCountOne, Text::ReplicaCount)
}

/// Describes `event` as a complete sentence with a full stop. Names from the scenario are never
/// capitalised.
pub fn event_headline(frame: &Frame, lang: Lang, event: &Event) -> String {
    const CAPITALISED_WORDS: [&str; 4] = ["the ", "all ", "safety ", "services "];
    let mut text = caption_sentence(frame, lang, event);
    if CAPITALISED_WORDS.iter().any(|word| text.starts_with(word)) {
        text[..1].make_ascii_uppercase();
    }
    text + lang.translate(Text::FullStop)
}

/// Describes `event` for a caption. For a node that was declared down, reports how many tasks were
/// requeued as a result, if any. Otherwise returns [`sentence`].
pub fn caption_sentence(frame: &Frame, lang: Lang, event: &Event) -> String {
    let EventKind::NodeDown { node, .. } = event.kind else { return sentence(frame, lang, event) };
    match requeued_count(frame, event) {
        0 => sentence(frame, lang, event),
        1 => lang.translate_with(Text::NarrateRequeuedOne, &[&frame.node_name(node)]),
        count => lang
            .translate_with(Text::NarrateRequeued, &[&frame.node_name(node), &count.to_string()]),
    }
}

/// Formats a `speed` in thousandths as a factor of the normal speed of `node`.
fn speed_factor(frame: &Frame, node: NodeId, speed: u32) -> String {
    let normal = frame.worker(node).map_or(1.0, |worker| worker.nominal_speed);
    format_decimal(f64::from(speed) / 1_000.0 / normal, 2)
}

/// Returns the number of tasks that were requeued because `event` declared their node down.
fn requeued_count(frame: &Frame, event: &Event) -> usize {
    let trace = frame.trace();
    let after = trace
        .since(event.seq)
        .take_while(|later| later.at == event.at && later.seq < frame.view.next);
    let requeued = after.filter(|later| {
        matches!(later.kind, EventKind::TaskRequeued { reason: RequeueReason::NodeLost, .. })
    });
    requeued.count()
}

/// Returns the display name of `site`.
pub fn site_name(frame: &Frame, lang: Lang, site: Site) -> String {
    match site {
        Site::Client(class) => {
            lang.translate_with(Text::SiteClient, &[&frame.class_name(lang, class)])
        }
        Site::Gateway => lang.translate(Text::SiteGateway).to_owned(),
        Site::Control(id) => frame
            .replica(id)
            .map_or_else(|| lang.translate(Text::SiteControl).to_owned(), |node| node.name.clone()),
        Site::Worker(node) => frame.node_name(node),
    }
}

/// Returns the name of the policy at `index` in its family's table.
pub fn policy_name_at(lang: Lang, family: PolicyFamily, index: u8) -> &'static str {
    let index = usize::from(index);
    match family {
        PolicyFamily::Queue => {
            Queue::entry_at(index).map_or("", |entry| policy_name::<Queue>(lang, entry))
        }
        PolicyFamily::Place => {
            Place::entry_at(index).map_or("", |entry| policy_name::<Place>(lang, entry))
        }
        PolicyFamily::Balance => {
            Balance::entry_at(index).map_or("", |entry| policy_name::<Balance>(lang, entry))
        }
        PolicyFamily::Predict => {
            Predict::table().get(index).map_or("", |entry| policy_name::<Predict>(lang, entry))
        }
    }
}

/// Returns the display name of a kind of message.
pub fn message_name(lang: Lang, message: MessageKind) -> &'static str {
    lang.translate(match message {
        MessageKind::Resilience(message) => incident::message_text(message),
        MessageKind::Repair(RepairMessage::RepairRequest) => Text::MsgRepairRequest,
        MessageKind::Repair(RepairMessage::RepairReply) => Text::MsgRepairReply,
        MessageKind::Submit => Text::MsgSubmit,
        MessageKind::Reply => Text::MsgReply,
        MessageKind::Order => Text::MsgOrder,
        MessageKind::Recall => Text::MsgRecall,
        MessageKind::Report => Text::MsgReport,
        MessageKind::Returned => Text::MsgReturned,
        MessageKind::Heartbeat | MessageKind::LeaderBeat => Text::MsgHeartbeat,
        MessageKind::Ack => Text::MsgAck,
        MessageKind::Redirect => Text::MsgRedirect,
        MessageKind::Announce => Text::MsgAnnounce,
        // An operator's request for a change.
        MessageKind::Operate => Text::MsgOperate,
        MessageKind::Expired => Text::MsgSessionExpired,
        // Consensus messages keep the names of their papers in both languages.
        _ => return message.protocol_name().unwrap_or_default(),
    })
}

fn drop_text(reason: DropReason) -> Text {
    match reason {
        DropReason::Lost => Text::DropLost,
        DropReason::ReceiverDown => Text::DropReceiverDown,
        DropReason::Cut => Text::DropCut,
        // The user or the scenario removed the message.
        DropReason::Taken => Text::DropManual,
        DropReason::Full => Text::DropTooManyMessages,
        DropReason::Duplicate => Text::DropDuplicate,
    }
}

fn requeue_text(reason: RequeueReason) -> Text {
    match reason {
        RequeueReason::NodeLost => Text::RequeueLost,
        RequeueReason::NodeRemoved => Text::RequeueRemoved,
        RequeueReason::NodeRestarted => Text::RequeueRestarted,
        RequeueReason::Preempted => Text::RequeuePreempted,
        RequeueReason::SliceOver => Text::RequeueSlice,
        RequeueReason::Dropped => Text::RequeueDropped,
        RequeueReason::Blocked => Text::RequeueBlocked,
    }
}

fn reject_text(reason: RejectReason) -> Text {
    match reason {
        RejectReason::Dropped => Text::RejectDropped,
        RejectReason::QueueFull => Text::RejectFull,
        RejectReason::NoNodeFits => Text::RejectNoNodeFits,
        RejectReason::DependencyRejected => Text::RejectDependency,
    }
}

pub(super) fn fill_text(lang: Lang, text: Text, values: &[&dyn ToString]) -> String {
    let values: Vec<_> = values.iter().map(|value| value.to_string()).collect();
    lang.translate_with(text, &values.iter().map(String::as_str).collect::<Vec<_>>())
}
