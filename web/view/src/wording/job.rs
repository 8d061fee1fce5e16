//! Describes events about batch jobs as sentences.

use super::fill_text;
use crate::frame::Frame;
use crate::numbers::format_duration;
use crate::text::{Lang, Text, class_name};
use switchyard_api::trace::JobEvent;

/// Describes a batch job `event` that occurred at the site (such as a worker or a control node)
/// named `site_name`.
pub(super) fn describe_job_event(
    frame: &Frame,
    lang: Lang,
    site_name: &str,
    event: JobEvent,
) -> String {
    let fill = |text, values: &[&dyn ToString]| fill_text(lang, text, values);
    let session = frame.session();
    let scenario = session.model();
    let task_name = |task| frame.task_name(task);
    let spec = |job: u16| scenario.batch.as_ref()?.jobs.get(usize::from(job));
    let name = |job| job_name(frame, lang, job);

    match event {
        JobEvent::StageBegan { job, stage: 0, tasks } => {
            fill(Text::EventJobArrived, &[&name(job), &tasks])
        }
        JobEvent::StageBegan { job, stage, tasks } => {
            let stage_name =
                spec(job).and_then(|job| job.stages.get(usize::from(stage))?.name.as_deref());
            let stage = stage_name.map_or((stage + 1).to_string(), |stage_name| {
                class_name(lang, &scenario.title, stage_name).to_owned()
            });
            fill(Text::EventStageBegan, &[&name(job), &stage, &tasks])
        }
        JobEvent::GangAdmitted { job, members } => {
            fill(Text::EventGangAdmitted, &[&name(job), &members])
        }
        // The gang has reserved capacity for `held` of its `needed` members.
        JobEvent::GangHolding { job, held, needed } => {
            fill(Text::EventGangHolding, &[&name(job), &held, &needed])
        }
        JobEvent::GangStopped { job, members } => {
            fill(Text::EventGangStopped, &[&name(job), &members])
        }
        // Tasks of other queues were preempted to give the job's queue its share.
        JobEvent::ShareReclaimed { job, tasks } => {
            fill(Text::EventShareReclaimed, &[&name(job), &tasks])
        }
        JobEvent::WorkLost { task, lost, kept: checkpointed } if checkpointed.is_zero() => {
            fill(Text::EventWorkLost, &[&task_name(task), &format_duration(lost)])
        }
        JobEvent::WorkLost { task, lost, kept: checkpointed } => fill(
            Text::EventWorkKept,
            &[&task_name(task), &format_duration(lost), &format_duration(checkpointed)],
        ),
        JobEvent::InputFetching { task, shuffle, time } => fill(
            if shuffle { Text::EventShuffle } else { Text::EventBlockFetch },
            &[&task_name(task), &site_name, &format_duration(time)],
        ),
        // A speculative copy of a slow task.
        JobEvent::CopyLaunched { task, progress } => {
            fill(Text::EventCopyLaunched, &[&task_name(task), &progress])
        }
        JobEvent::TaskCancelled { task, winner: Some(winner) } => {
            fill(Text::EventDuplicateCancelled, &[&task_name(task), &task_name(winner)])
        }
        JobEvent::TaskCancelled { task, winner: None } => {
            fill(Text::EventTaskOfFailedJob, &[&task_name(task)])
        }
        JobEvent::JobEnded { job, turnaround, failed } => fill(
            if failed { Text::EventBatchJobFailed } else { Text::EventBatchJobDone },
            &[&name(job), &format_duration(turnaround)],
        ),
    }
}

/// Returns the name of the job at `index`, which is translated like the name of a task class.
pub(super) fn job_name(frame: &Frame, lang: Lang, index: u16) -> String {
    let session = frame.session();
    let scenario = session.model();
    let job = scenario.batch.as_ref().and_then(|batch| batch.jobs.get(usize::from(index)));
    job.map_or("", |job| class_name(lang, &scenario.title, &job.name)).to_owned()
}
