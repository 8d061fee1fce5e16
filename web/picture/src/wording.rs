//! Events as sentences: one for each kind, used by the event list, the task's history and the narration.

mod adjustment;
mod disk;
mod job;
mod ending;
pub mod container;
pub mod incident;
mod invariant;
pub mod raft;
pub mod caption;
pub mod status;
pub mod vocabulary;
pub mod funnel;
pub mod policy;
pub mod metrics;
pub mod exercise;
pub mod decision;

pub use invariant::{broken_assumptions, describe_violation, invariant_text};

use crate::frame::Frame;
use crate::numbers::{format_decimal, format_duration, format_time};
use crate::text::{Lang, Text, policy_name};
use switchyard::balance::Balance;
use switchyard::clock::Duration;
use switchyard::consensus::Term;
use switchyard::ids::{NodeId, ReplicaId, Seq, TaskId};
use switchyard::place::Place;
use switchyard::policy::Family;
use switchyard::predict::Predict;
use switchyard::queue::Queue;
use switchyard::trace::{
    DropReason, Event, EventKind, MessageKind, PolicyFamily, RejectReason, RepairMessage, RequeueReason, Site,
};
use vocabulary::Vocabulary;

/// What happened, in one sentence without its full stop.
pub fn sentence(frame: &Frame, lang: Lang, event: &Event) -> String {
    let task = |id: TaskId| frame.task_name(id);
    let node = |id: NodeId| frame.node_name(id);
    let fill = |text: Text, values: &[&str]| lang.fill(text, values);
    match event.kind {
        EventKind::TaskArrived { task: t, work, .. } => fill(Text::EvArrived, &[&task(t), &format_duration(work)]),
        EventKind::TaskSubmitted { task: t } => fill(Text::EvSubmitted, &[&task(t)]),
        EventKind::TaskAssigned { task: t, node: n, attempt, .. } => {
            fill(Text::EvAssigned, &[&task(t), &node(n), &attempt.to_string()])
        }
        EventKind::TaskHeldBack { task: t, unfinished: 1 } => fill(Text::EvHeldBackOne, &[&task(t)]),
        EventKind::TaskHeldBack { task: t, unfinished } => fill(Text::EvHeldBack, &[&task(t), &unfinished.to_string()]),
        EventKind::TaskReleased { task: t } => fill(Text::EvReleased, &[&task(t)]),
        EventKind::TaskQueued { task: t, length } => fill(Text::EvQueued, &[&task(t), &length.to_string()]),
        EventKind::TaskStarted { task: t, node: n, remaining, .. } => {
            fill(Text::EvStarted, &[&task(t), &node(n), &format_duration(remaining)])
        }
        EventKind::TaskPreempted { task: t, node: n, remaining, by: Some(by), .. } => {
            fill(Text::EvPreemptedBy, &[&task(t), &node(n), &task(by), &format_duration(remaining)])
        }
        EventKind::TaskPreempted { task: t, node: n, remaining, by: None, .. } => {
            fill(Text::EvPreempted, &[&task(t), &node(n), &format_duration(remaining)])
        }
        EventKind::TaskBlocked { task: t, node: n, remaining, until, .. } => {
            fill(Text::EvBlocked, &[&task(t), &node(n), &format_time(until), &format_duration(remaining)])
        }
        EventKind::TaskUnblocked { task: t } => fill(Text::EvUnblocked, &[&task(t)]),
        EventKind::Resilience(ref what) => incident::sentence(frame, lang, event.site, **what),
        EventKind::Disk(what) => disk::sentence(frame, lang, &site_name(frame, lang, event.site), what),
        EventKind::QueueBoosted => fill(Text::EvBoosted, &[&site_name(frame, lang, event.site)]),
        EventKind::TaskFinished { task: t, node: n, .. } => fill(Text::EvFinished, &[&task(t), &node(n)]),
        EventKind::TaskCompleted { task: t, turnaround, late, .. } => {
            let text = if late { Text::EvCompletedLate } else { Text::EvCompleted };
            fill(text, &[&task(t), &format_duration(turnaround)])
        }
        EventKind::TaskRequeued { task: t, attempt, reason } => {
            fill(Text::EvRequeued, &[&task(t), &attempt.to_string(), lang.translate(requeue_text(reason))])
        }
        EventKind::TaskRejected { task: t, reason } => {
            fill(Text::EvRejected, &[&task(t), lang.translate(reject_text(reason))])
        }
        EventKind::Fenced { node: n, attempt, current, what, .. } => {
            fill(Text::EvFenced, &[message_name(lang, what), &node(n), &attempt.to_string(), &current.to_string()])
        }
        EventKind::MessageSent { to, what, task: about, .. } => {
            let what = message_name(lang, what);
            let from = site_name(frame, lang, event.site);
            let to = site_name(frame, lang, to);
            match about {
                Some(about) => fill(Text::EvSentFor, &[what, &from, &to, &task(about)]),
                None => fill(Text::EvSent, &[what, &from, &to]),
            }
        }
        EventKind::MessageDelivered { what, .. } => {
            fill(Text::EvDelivered, &[message_name(lang, what), &site_name(frame, lang, event.site)])
        }
        EventKind::MessageDropped { what, reason, .. } => {
            let reason = match reason {
                DropReason::Lost => Text::DropLost,
                DropReason::ReceiverDown => Text::DropDown,
                DropReason::Cut => Text::DropCut,
                DropReason::Taken => Text::DropTaken,
                DropReason::Full => Text::DropFull,
                DropReason::Duplicate => Text::DropDuplicate,
            };
            fill(Text::EvDropped, &[message_name(lang, what), lang.translate(reason)])
        }
        EventKind::PolicyChanged { family, index } => fill(Text::EvPolicy, &[policy_name_at(lang, family, index)]),
        EventKind::NetworkCut { ways: 1 } => lang.translate(Text::EvNetworkCutOne).to_owned(),
        EventKind::NetworkCut { ways } => fill(Text::EvNetworkCut, &[&ways.to_string()]),
        EventKind::NetworkHealed => lang.translate(Text::EvNetworkHealed).to_owned(),
        EventKind::LinkImpaired { to } => {
            fill(Text::EvImpaired, &[&site_name(frame, lang, event.site), &site_name(frame, lang, to)])
        }
        EventKind::OrderRefused { task: t, node: n, term, current, what, .. } => {
            order_refused(frame, lang, n, what, &task(t), [term, current])
        }
        ref other => match (container::sentence(frame, lang, other), event.site) {
            (Some(told), _) => told,
            (None, Site::Control(id)) => replica_sentence(frame, lang, id, other),
            (None, _) => node_sentence(frame, lang, other),
        },
    }
}

/// A worker refuses an order of the first period, because it knows of the second.
fn order_refused(frame: &Frame, lang: Lang, node: NodeId, what: MessageKind, about: &str, periods: [u32; 2]) -> String {
    let words = Vocabulary::of(&frame.view, lang);
    let [old, new] = periods.map(|period| words.term_label(Term(period.into())));
    words.fill(Text::EvOrderRefused, &[&frame.node_name(node), message_name(lang, what), about, &old, &new])
}

/// The part of [`sentence`] about one control node, or the network between them.
fn replica_sentence(frame: &Frame, lang: Lang, id: ReplicaId, kind: &EventKind) -> String {
    let name = frame.replica_name(id);
    let words = Vocabulary::of(&frame.view, lang);
    match *kind {
        EventKind::Protocol { ref note } => vocabulary::reason(frame, lang, id, note),
        EventKind::Consensus { ref note } => raft::sentence(frame, lang, id, note),
        EventKind::TookOffice { term, open: 0 } => {
            words.fill(Text::EvTookOffice, &[&name, &words.term_label(Term(term))])
        }
        EventKind::TookOffice { term, open } => {
            words.fill(Text::EvTookOfficeOpen, &[&name, &words.term_label(Term(term)), &open.to_string()])
        }
        EventKind::LeftOffice { term } => words.fill(Text::EvLeftOffice, &[&name, &words.term_label(Term(term))]),
        EventKind::ReplicaCrashed { lost: 0 } => lang.fill(Text::EvReplicaCrashed, &[&name]),
        EventKind::ReplicaCrashed { lost } => lang.fill(Text::EvReplicaCrashedLost, &[&name, &lost.to_string()]),
        EventKind::ReplicaRestarted => lang.fill(Text::EvReplicaRestarted, &[&name]),
        EventKind::ReplicaPaused => lang.fill(Text::EvPaused, &[&name]),
        EventKind::ReplicaResumed => lang.fill(Text::EvResumed, &[&name]),
        EventKind::ClockChanged { rate } => {
            let rate = format!("{}×", format_decimal(f64::from(rate) / 1_000.0, 2));
            lang.fill(Text::EvClock, &[&name, &rate])
        }
        EventKind::DiskChanged { full: true } => lang.fill(Text::EvDiskFull, &[&name]),
        EventKind::DiskChanged { full: false } => lang.fill(Text::EvDiskFree, &[&name]),
        EventKind::DiskLies { writes: 0 } => lang.fill(Text::EvDiskHonest, &[&name]),
        EventKind::DiskLies { writes } => lang.fill(Text::EvDiskLies, &[&name, &writes.to_string()]),
        EventKind::DiskForgot { writes } => lang.fill(Text::EvDiskForgot, &[&name, &writes.to_string()]),
        EventKind::DiskSlowed { sync } => lang.fill(Text::EvDiskSlowed, &[&name, &format_duration(sync)]),
        EventKind::ReplicaSlowed { delay } if delay.is_zero() => lang.fill(Text::EvReplicaFast, &[&name]),
        EventKind::ReplicaSlowed { delay } => lang.fill(Text::EvReplicaSlowed, &[&name, &format_duration(delay)]),
        EventKind::SessionOpened { session } => lang.fill(Text::EvSessionOpened, &[&name, &session.to_string()]),
        EventKind::SubmitRepeated { task, session, serial, index } => lang.fill(
            Text::EvSubmitRepeated,
            &[&name, &frame.task_name(task), &session.to_string(), &serial.to_string(), &index.to_string()],
        ),
        EventKind::ReplicaAdded => lang.fill(Text::EvReplicaAdded, &[&name]),
        EventKind::ReadAnswered { index, recorded } if index < recorded => {
            lang.fill(Text::EvReadStale, &[&name, &index.to_string(), &recorded.to_string()])
        }
        EventKind::ReadAnswered { index, .. } => lang.fill(Text::EvRead, &[&name, &index.to_string()]),
        EventKind::ReadRefused { .. } => lang.fill(Text::EvReadRefused, &[&name]),
        EventKind::Broken { violation } => {
            let promise = lang.translate(invariant_text(violation.invariant));
            lang.fill(Text::EvBroken, &[promise, &describe_violation(frame, lang, &violation)])
        }
        ref other => node_sentence(frame, lang, other),
    }
}

/// The part of [`sentence`] about nodes alone.
fn node_sentence(frame: &Frame, lang: Lang, kind: &EventKind) -> String {
    let about = |text: Text, node: NodeId| lang.fill(text, &[&frame.node_name(node)]);
    match *kind {
        EventKind::NodeCrashed { node, lost: 0 } => about(Text::EvCrashedNone, node),
        EventKind::NodeCrashed { node, lost: 1 } => about(Text::EvCrashedOne, node),
        EventKind::NodeCrashed { node, lost } => {
            lang.fill(Text::EvCrashed, &[&frame.node_name(node), &lost.to_string()])
        }
        EventKind::NodeRestarted { node } => about(Text::EvRestarted, node),
        EventKind::NodePaused { node } => about(Text::EvPaused, node),
        EventKind::NodeResumed { node } => about(Text::EvResumed, node),
        EventKind::NodeSlowed { node, speed } => {
            let speed = format!("{}×", format_decimal(f64::from(speed) / 1_000.0, 2));
            lang.fill(Text::EvSlowed, &[&frame.node_name(node), &speed])
        }
        EventKind::NodeAdded { node } => about(Text::EvAdded, node),
        EventKind::NodeRemoved { node } => about(Text::EvRemoved, node),
        EventKind::NodeDown { node, silence, timeout } => {
            lang.fill(Text::EvDown, &[&frame.node_name(node), &format_duration(silence), &format_duration(timeout)])
        }
        EventKind::NodeUp { node } => about(Text::EvUp, node),
        _ => String::new(),
    }
}

/// What stands under the stage: the sentence of the last thing worth telling, or how things are.
pub struct Narration {
    /// The sentence.
    pub text: String,
    /// True when something happened, so that it is worth being read aloud.
    pub is_news: bool,
}

/// What is told below the stage: what happened, and what that means or how things are since.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StageCaption {
    /// What happened.
    pub text: String,
    /// What stands below it, in smaller type.
    pub detail: String,
}

/// Simulated time for which news stays: at least this long, and longer when time runs fast.
const CAPTION_SECONDS: u64 = 4;

/// For how much simulated time an event is news.
fn caption_duration(frame: &Frame) -> Duration {
    Duration(frame.speed.simulated_micros(CAPTION_SECONDS).max(CAPTION_SECONDS * 500_000))
}

/// Tells the moment.
pub fn narrate(frame: &Frame, lang: Lang) -> Narration {
    let view = &frame.view;
    let tally = &view.tally;
    let calm = |text: String| Narration { text, is_news: false };
    if view.over {
        return calm(ending::end_caption(frame, lang).text);
    }
    if frame.is_behind {
        return calm(lang.fill(Text::NarrateBehind, &[&frame.speed.label()]));
    }
    let trace = frame.trace();
    let seen = frame.timeline.last_mark_before(view.next);
    let fresh = caption_duration(frame);
    if let Some(event) = seen.filter(|seen| view.now.since(seen.at) <= fresh).and_then(|seen| trace.get(seen.seq)) {
        return Narration { text: headline(frame, lang, event), is_news: true };
    }
    if view.next == Seq(0) {
        // A caption stays until it can have been read, so this one is still true when things have begun to happen.
        return calm(match view.control.len() {
            2.. => lang.translate(Text::NarrateStartVacant).to_owned(),
            _ => lang.count(view.workers.len() as u64, Text::NarrateStartOne, Text::NarrateStart),
        });
    }
    if let Some(story) = view.metrics.resilience.as_ref().and_then(|_| incident::clients_caption(frame, lang)) {
        return calm(story);
    }
    if !view.services.is_empty() && view.classes.is_empty() {
        let tally = &view.container_tally;
        let [ready, desired] = [tally.ready + tally.completed, tally.desired].map(|count| count.to_string());
        return calm(lang.fill(Text::NarrateContainers, &[&ready, &desired]));
    }
    let [running, waiting, done] = [tally.running, tally.waiting, tally.completed].map(|count| count.to_string());
    calm(lang.fill(Text::NarrateCalm, &[&running, &waiting, &done]))
}

/// Where the tasks stand, in a sentence; nothing where there are none.
pub fn task_summary(frame: &Frame, lang: Lang) -> String {
    let tally = &frame.view.tally;
    if frame.view.classes.is_empty() || tally.arrived == 0 {
        return String::new();
    }
    let counts = [tally.arrived, tally.completed, tally.running, tally.waiting + tally.submitting];
    lang.fill(Text::StoryCounts, &counts.map(|count| count.to_string()).each_ref().map(String::as_str))
}

/// "1 replica", "8 replicas".
pub(crate) fn format_replicas(lang: Lang, count: u64) -> String {
    lang.count(count, Text::ReplicaCountOne, Text::ReplicaCount)
}

/// The event as a sentence of its own. What a scenario calls something keeps its letters.
pub fn headline(frame: &Frame, lang: Lang, event: &Event) -> String {
    const CAPITALISED_WORDS: [&str; 4] = ["the ", "all ", "safety ", "services "];
    let mut text = news_sentence(frame, lang, event);
    if CAPITALISED_WORDS.iter().any(|word| text.starts_with(word)) {
        text[..1].make_ascii_uppercase();
    }
    text + lang.translate(Text::FullStop)
}

/// The event as news: for a lost node, how many tasks went back because of it; else the event's own sentence.
pub fn news_sentence(frame: &Frame, lang: Lang, event: &Event) -> String {
    let EventKind::NodeDown { node, .. } = event.kind else { return sentence(frame, lang, event) };
    let trace = frame.trace();
    let after = trace.since(event.seq).take_while(|later| later.at == event.at && later.seq < frame.view.next);
    let back =
        after.filter(|later| matches!(later.kind, EventKind::TaskRequeued { reason: RequeueReason::NodeLost, .. }));
    match back.count() {
        0 => sentence(frame, lang, event),
        1 => lang.fill(Text::NarrateRequeuedOne, &[&frame.node_name(node)]),
        count => lang.fill(Text::NarrateRequeued, &[&frame.node_name(node), &count.to_string()]),
    }
}

/// What a place is called.
pub fn site_name(frame: &Frame, lang: Lang, site: Site) -> String {
    match site {
        Site::Client(class) => lang.fill(Text::SiteClient, &[&frame.class_name(lang, class)]),
        Site::Gateway => lang.translate(Text::SiteGateway).to_owned(),
        Site::Control(id) => {
            frame.replica(id).map_or_else(|| lang.translate(Text::SiteControl).to_owned(), |node| node.name.clone())
        }
        Site::Worker(node) => frame.node_name(node),
    }
}

/// The name of a policy by its place in its family's table.
pub fn policy_name_at(lang: Lang, family: PolicyFamily, index: u8) -> &'static str {
    let index = usize::from(index);
    match family {
        PolicyFamily::Queue => Queue::entry_at(index).map_or("", |entry| policy_name::<Queue>(lang, entry)),
        PolicyFamily::Place => Place::entry_at(index).map_or("", |entry| policy_name::<Place>(lang, entry)),
        PolicyFamily::Balance => Balance::entry_at(index).map_or("", |entry| policy_name::<Balance>(lang, entry)),
        PolicyFamily::Predict => Predict::TABLE.get(index).map_or("", |entry| policy_name::<Predict>(lang, entry)),
    }
}

/// What a message is called.
pub fn message_name(lang: Lang, what: MessageKind) -> &'static str {
    lang.translate(match what {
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
        MessageKind::Operate => Text::MsgOperate,
        MessageKind::PreVote => Text::MsgPreVote,
        MessageKind::RequestVote => Text::MsgRequestVote,
        MessageKind::Vote => Text::MsgVote,
        MessageKind::Append => Text::MsgAppend,
        MessageKind::AppendReply => Text::MsgAppendReply,
        MessageKind::Snapshot => Text::MsgSnapshot,
        MessageKind::SnapshotReply => Text::MsgSnapshotReply,
        MessageKind::TimeoutNow => Text::MsgTimeoutNow,
        MessageKind::ReadIndex => Text::MsgReadIndex,
        MessageKind::ReadIndexReply => Text::MsgReadIndexReply,
        MessageKind::Expired => Text::MsgExpired,
        MessageKind::Protocol(name) => return name.name(),
    })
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
        RejectReason::NoNodeFits => Text::RejectFits,
        RejectReason::DependencyRejected => Text::RejectDependency,
    }
}

pub(super) fn fill_text(lang: Lang, text: Text, values: &[&dyn ToString]) -> String {
    let values: Vec<_> = values.iter().map(|value| value.to_string()).collect();
    lang.fill(text, &values.iter().map(String::as_str).collect::<Vec<_>>())
}
