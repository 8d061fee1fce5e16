//! The caption and the description of a job.

use super::model::{JobModel, JobStructure, Straggler};
use super::task_graph::TaskGraph;
use super::tile::TileState;
use crate::frame::Frame;
use crate::numbers::{format_percent, format_trimmed};
use crate::pictures::balance::workers::unavailable_reason;
use crate::pictures::gantt_helpers::{
    dated, duration_label, latest_ranked_event, result_caption, run_time_and_node, seconds_label,
};
use crate::pictures::names::truncate_name;
use crate::text::{Lang, Text};
use crate::wording::caption::StageCaption;
use crate::wording::past::past_sentence;
use switchyard_api::ids::TaskId;
use switchyard_api::trace::{Event, EventKind, JobEvent, ResilienceEvent};

/// The maximum number of stages, tasks or workers that get a sentence each.
const SENTENCES_MAX: usize = 16;

/// Returns the caption for the page's stage (the animated picture of the run, not a stage of the
/// job).
pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    let model = JobModel::new(frame, lang);
    let [done, total] = [model.done, model.total].map(|count| count.to_string());
    if frame.view.over {
        let summary = if model.done == model.total {
            lang.translate_with(
                Text::JobAllDone,
                &[&total, &seconds_label(frame.view.metrics.makespan)],
            )
        } else {
            lang.translate_with(Text::JobSomeDone, &[&done, &total])
        };
        return result_caption(frame, lang, summary, explain_makespan(&model));
    }
    let [idle, processors] = model.idle_counts();
    let summary = match (model.stragglers.first(), latest_ranked_event(frame, caption_priority)) {
        (Some(straggler), _) => describe_straggler(&model, straggler),
        (None, Some(event)) => dated(lang, event.at, &describe_event(&model, &event)),
        (None, None) => lang.translate(Text::JobNoTasksYet).to_owned(),
    };
    StageCaption {
        text: summary,
        detail: lang.translate_with(Text::JobCounts, &[&done, &total, &idle, &processors]),
    }
}

pub fn describe(frame: &Frame, lang: Lang) -> Vec<String> {
    let model = JobModel::new(frame, lang);
    let StageCaption { text: summary, detail } = caption(frame, lang);
    let line = |name: &str, state: &str| {
        lang.translate_with(Text::GraphLabel, &[&truncate_name(name), state])
            + lang.translate(Text::FullStop)
    };

    let mut sentences = vec![summary, detail];
    match &model.structure {
        JobStructure::Graph(vertices, progress) => {
            let path = vertices
                .iter()
                .zip(progress)
                .filter(|(vertex, _)| vertex.critical)
                .take(SENTENCES_MAX);
            sentences.push(lang.translate_with(
                Text::JobCriticalPathSentence,
                &[&duration_label(TaskGraph::critical_path_work(vertices))],
            ));
            sentences.extend(path.map(|(vertex, progress)| {
                line(&vertex.name, lang.translate(TileState::from_progress(progress).text()))
            }));
        }
        JobStructure::Stages(batch) => sentences.extend(
            batch.jobs.iter().flat_map(|job| &job.stages).take(SENTENCES_MAX).map(|stage| {
                let done = lang.translate_with(
                    Text::StageDone,
                    &[&stage.done.to_string(), &stage.tasks.to_string()],
                );
                line(&frame.class_name(lang, stage.class), &done)
            }),
        ),
        JobStructure::Independent => {
            sentences.extend(frame.view.workers.iter().take(SENTENCES_MAX).map(|worker| {
                let state = match (unavailable_reason(frame, worker), worker.running.first()) {
                    (Some(reason), _) => lang.translate(reason).to_owned(),
                    (None, Some(task)) => truncate_name(&task.name),
                    (None, None) => lang.translate(Text::Idle).to_owned(),
                };
                line(&worker.name, &state)
            }))
        }
    }

    sentences.retain(|sentence| !sentence.is_empty());
    sentences
}

/// Returns the priority of an event for the caption. Higher wins, and 0 is never shown.
fn caption_priority(kind: &EventKind) -> u8 {
    match kind {
        EventKind::Resilience(incident) => match **incident {
            ResilienceEvent::Batch(JobEvent::JobEnded { .. }) => 7,
            ResilienceEvent::Batch(JobEvent::TaskCancelled { .. }) => 6,
            ResilienceEvent::Batch(JobEvent::StageBegan { .. }) => 5,
            _ => 0,
        },
        EventKind::TaskStarted { .. } => 3,
        EventKind::TaskCompleted { .. } => 2,
        EventKind::TaskArrived { .. } => 1,
        _ => 0,
    }
}

fn describe_event(model: &JobModel, event: &Event) -> String {
    let frame = model.frame;
    let lang = model.lang;
    let name = |task: TaskId| truncate_name(&frame.task_name(task));
    match event.kind {
        EventKind::TaskStarted { task, node, remaining, .. } => {
            let text = if model.vertex(task).is_some_and(|it| it.critical) {
                Text::JobStartsCritical
            } else {
                Text::JobStarts
            };
            lang.translate_with(
                text,
                &[&name(task), &truncate_name(&frame.node_name(node)), &duration_label(remaining)],
            )
        }
        EventKind::TaskCompleted { task, node, .. } => lang
            .translate_with(Text::JobEnds, &[&name(task), &truncate_name(&frame.node_name(node))]),
        EventKind::TaskArrived { task, work, .. } => {
            lang.translate_with(Text::QueueArrives, &[&name(task), &duration_label(work)])
        }
        _ => past_sentence(frame, lang, event),
    }
}

fn describe_straggler(model: &JobModel, Straggler { original, copy }: &Straggler) -> String {
    let name = truncate_name(&original.task.name);
    let original_progress = format_percent(original.progress());
    let Some(copy) = copy else {
        return model.lang.translate_with(
            Text::JobStraggles,
            &[&name, &original_progress, &format_trimmed(original.job_task.slowdown(), 1)],
        );
    };
    let text = if copy.progress() > original.progress() {
        Text::JobCopyAhead
    } else {
        Text::JobCopyBehind
    };
    model.lang.translate_with(text, &[&name, &format_percent(copy.progress()), &original_progress])
}

/// Returns a sentence that explains the makespan.
fn explain_makespan(model: &JobModel) -> String {
    let frame = model.frame;
    let lang = model.lang;
    if let JobStructure::Stages(batch) = model.structure {
        // A speculative copy wins if it finishes before its original.
        let counts = [batch.copies_won, batch.copies].map(|count| count.to_string());
        return lang.translate_with(
            Text::JobCopiesCost,
            &[&counts[0], &counts[1], &seconds_label(batch.wasted)],
        );
    }
    if model.done != model.total {
        return String::new();
    }

    let spans = frame.spans();
    let Some(last) = spans.iter().max_by_key(|span| span.end) else { return String::new() };
    let (run_time, only_node) = run_time_and_node(frame, last.task);
    lang.translate_with(
        if only_node.is_some() { Text::JobLastToFinish } else { Text::JobLastToFinishMoved },
        &[
            &truncate_name(&frame.task_name(last.task)),
            &truncate_name(&frame.node_name(last.node)),
            &duration_label(run_time),
        ],
    )
}
