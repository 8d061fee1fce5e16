//! The captions that follow one task: a sentence for each step, and a second one with the reason.

use super::StageCaption;
use super::status::describe_leadership;
use crate::follow::followed_write;
use crate::follow::unfinished::{format_countdown, has_available_worker};
use crate::frame::{Frame, TaskStep};
use crate::numbers::format_duration;
use crate::quorum::uses_lease_election;
use crate::text::{Lang, Text};
use switchyard_api::view::EntryKind;

/// Returns the caption for `step` of the followed task or write.
pub(super) fn step_caption(frame: &Frame, lang: Lang, step: TaskStep) -> StageCaption {
    let task = (frame.followed_task.map(|task| frame.task_name(task)))
        .or_else(|| followed_write(frame).map(|character| format!("“{character}”")))
        .unwrap_or_default();
    let leader = frame.leader().map_or("", |leader| &leader.name);

    let caption = |text, detail, [first, second]: [&str; 2]| {
        let fill = |text: Text| lang.translate_with(text, &[&task, leader, first, second]);
        StageCaption { text: fill(text), detail: fill(detail) }
    };
    let plain = |text, detail| caption(text, detail, ["", ""]);
    let at_worker = |text, detail, node| caption(text, detail, [&frame.node_name(node), ""]);
    let has_backups = uses_lease_election(&frame.view);

    match step {
        TaskStep::Arriving => plain(Text::FollowArriving, Text::FollowArrivingWhy),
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
                let index = entry.index.to_string();
                let detail =
                    if has_backups { Text::FollowCopiedToBackups } else { Text::FollowAppendedWhy };
                caption(Text::FollowAppended, detail, [&index, ""])
            }
        },
        TaskStep::Confirming if has_backups => {
            plain(Text::FollowConfirming, Text::FollowAllBackups)
        }
        TaskStep::Confirming => {
            let voters = frame.leader().map_or(0, |leader| leader.replica.membership.voters.len());
            let [majority, voters] = [voters / 2 + 1, voters].map(|count| count.to_string());
            caption(Text::FollowConfirming, Text::FollowMajority, [&majority, &voters])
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
        TaskStep::Written(entry) => {
            caption(Text::FollowWritten, Text::FollowDurable, [&entry.index.to_string(), ""])
        }
    }
}

/// Returns whether the followed task has had a worker already.
fn was_assigned_before(frame: &Frame) -> bool {
    let detail = frame.followed_task.and_then(|task| frame.world().task_detail(task));
    detail.is_some_and(|detail| detail.task.attempt > 0)
}
