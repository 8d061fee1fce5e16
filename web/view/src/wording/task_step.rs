//! The captions that follow one task: a sentence for each step, and a second one with the reason.

use super::StageCaption;
use super::status::describe_leadership;
use super::vocabulary::Vocabulary;
use crate::follow::followed_write;
use crate::follow::unfinished::{format_countdown, has_available_worker};
use crate::frame::{Frame, TaskStep};
use crate::numbers::format_duration;
use crate::text::{Lang, Text};
use switchyard_api::consensus::{Datum, Role};
use switchyard_api::trace::{MessageKind, Site};
use switchyard_api::view::{EntryKind, EntryView, View};

/// Returns the caption for `step` of the followed task or write.
pub(super) fn step_caption(frame: &Frame, lang: Lang, step: TaskStep) -> StageCaption {
    let task = (frame.followed_task.map(|task| frame.task_name(task)))
        .or_else(|| followed_write(frame).map(|character| format!("“{character}”")))
        .unwrap_or_default();
    let leader = frame.leader().map_or("", |leader| &leader.name);
    let vocabulary = Vocabulary::from_view(&frame.view, lang);
    let role = vocabulary.role_name(Role::Leader);

    let caption = |text, detail, [first, second]: [&str; 2]| {
        let fill = |text: Text| lang.translate_with(text, &[&task, leader, first, second, role]);
        StageCaption { text: fill(text), detail: fill(detail) }
    };
    let plain = |text, detail| caption(text, detail, ["", ""]);
    let at_worker = |text, detail, node| caption(text, detail, [&frame.node_name(node), ""]);
    let words = ReplicationWords::new(&frame.view);

    match step {
        TaskStep::Arriving => plain(Text::FollowArriving, Text::FollowArrivingWhy),
        TaskStep::Forwarded if frame.followed_task.is_none() => {
            plain(Text::FollowSent, Text::FollowForwardedWhy)
        }
        TaskStep::Forwarded => plain(Text::FollowForwarded, Text::FollowForwardedWhy),
        TaskStep::Proposing => plain(Text::FollowProposing, Text::FollowProposingWhy),
        TaskStep::Held => plain(Text::FollowHeld, Text::FollowHeldWhy),
        TaskStep::Stalled => StageCaption {
            text: lang.translate_with(Text::FollowStalled, &[&task]),
            detail: describe_leadership(frame, lang),
        },
        TaskStep::Replicating(entry) => match (entry.what, entry.node) {
            (EntryKind::Assign, Some(node)) if was_assigned_before(frame) => {
                at_worker(Text::FollowReassigning, Text::FollowReassigningWhy, node)
            }
            (EntryKind::Assign, Some(node)) => {
                at_worker(Text::FollowAssigning, Text::FollowAssigningWhy, node)
            }
            (EntryKind::Finish, _) => plain(Text::FollowFinishing, Text::FollowFinishingWhy),
            _ => {
                let position = zxid(frame, &entry).unwrap_or_else(|| entry.index.to_string());
                let period = vocabulary.term_label(entry.term);
                caption(words.appended, words.sending, [&position, &period])
            }
        },
        TaskStep::Confirming => {
            let voters = frame.leader().map_or(0, |leader| leader.replica.membership.voters.len());
            // Viewstamped Replication counts only the backups' replies.
            let needed = voters / 2 + usize::from(words.quorum != Text::FollowPrepareOks);
            caption(
                Text::FollowConfirming,
                words.quorum,
                [&needed.to_string(), &voters.to_string()],
            )
        }
        TaskStep::Unassigned if !has_available_worker(&frame.view) => {
            plain(Text::FollowUnassigned, Text::FollowNoWorker)
        }
        TaskStep::Unassigned => plain(Text::FollowUnassigned, Text::FollowDurable),
        TaskStep::Ordered(node) => at_worker(Text::FollowOrdered, Text::FollowOrderedWhy, node),
        TaskStep::Queued(node, _) => at_worker(Text::FollowQueued, Text::FollowQueuedWhy, node),
        TaskStep::Calling(node, _) => at_worker(Text::FollowCalling, Text::FollowCallingWhy, node),
        TaskStep::Running(node, _) => at_worker(Text::FollowRunning, Text::FollowRunningWhy, node),
        TaskStep::Stranded(node, Some(timer)) => {
            let left = format_countdown(timer, frame.view.now);
            caption(Text::FollowStranded, Text::FollowCountdown, [&frame.node_name(node), &left])
        }
        TaskStep::Stranded(node, None) => {
            at_worker(Text::FollowStranded, Text::FollowInterruptedWhy, node)
        }
        TaskStep::DeclaredDead(node) => {
            at_worker(Text::FollowDeclaredDead, Text::FollowInterruptedWhy, node)
        }
        TaskStep::Interrupted(node) => {
            at_worker(Text::FollowInterrupted, Text::FollowInterruptedWhy, node)
        }
        TaskStep::Reporting(node) => {
            at_worker(Text::FollowReporting, Text::FollowReportingWhy, node)
        }
        TaskStep::Done(turnaround) => {
            caption(Text::FollowDone, Text::FollowDoneWhy, [&format_duration(turnaround), ""])
        }
        TaskStep::Rejected => plain(Text::FollowRejected, Text::FollowRejectedWhy),
        TaskStep::Written(_) if frame.follows_scenario && is_answering(&frame.view) => {
            plain(Text::FollowAnswered, Text::FollowDurable)
        }
        TaskStep::Written(entry) => {
            caption(Text::FollowWritten, Text::FollowDurable, [&entry.index.to_string(), ""])
        }
    }
}

/// A protocol's sentences about the replication of an entry.
struct ReplicationWords {
    appended: Text,
    sending: Text,
    quorum: Text,
}

impl ReplicationWords {
    fn new(view: &View) -> Self {
        let [appended, sending, quorum] = match view.protocol.map_or("", |protocol| protocol.key) {
            "multi_paxos" => [Text::FollowInInstance, Text::FollowAcceptNext, Text::FollowChosen],
            "zab" => [Text::FollowWithZxid, Text::FollowProposalNext, Text::FollowAcks],
            "vr" => [Text::FollowWithOpNumber, Text::FollowPrepareNext, Text::FollowPrepareOks],
            "primary_backup" => {
                [Text::FollowAppended, Text::FollowCopiedToBackups, Text::FollowAllBackups]
            }
            _ => [Text::FollowAppended, Text::FollowAppendedWhy, Text::FollowMajority],
        };
        Self { appended, sending, quorum }
    }
}

/// Returns the zxid of an `entry` that Zab's leader has proposed, or `None` in other protocols.
fn zxid(frame: &Frame, entry: &EntryView) -> Option<String> {
    let leader = frame.leader()?;
    let fields = &leader.details.as_ref()?.durable;
    let (_, Datum::Text(last)) = fields.iter().find(|(name, _)| *name == "lastZxid")? else {
        return None;
    };
    let (epoch, last_counter) = last.split_once('.')?;
    let later_count = leader.replica.last_index.0 - entry.index.0;
    Some(format!("{epoch}.{}", last_counter.parse::<u64>().ok()?.checked_sub(later_count)?))
}

/// Returns whether an answer is on its way to the sender of a write.
fn is_answering(view: &View) -> bool {
    view.messages.iter().any(|it| (it.what, it.to) == (MessageKind::Ack, Site::Gateway))
}

/// Returns whether the followed task has had a worker already.
fn was_assigned_before(frame: &Frame) -> bool {
    let detail = frame.followed_task.and_then(|task| frame.world().task_detail(task));
    detail.is_some_and(|detail| detail.task.attempt > 0)
}
