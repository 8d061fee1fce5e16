//! The caption and the text description of the queue picture.

use super::metrics::{metric_rows, run_metric};
use super::model::{DRAWN_NODE, KeyedTask, Model};
use crate::frame::Frame;
use crate::pictures::gantt_helpers::{
    dated, duration_label, latest_ranked_event, result_caption, run_time_and_node,
};
use crate::pictures::names::truncate_name;
use crate::text::{Lang, Text};
use crate::wording::caption::StageCaption;
use crate::wording::fill_text;
use crate::wording::past::past_sentence;
use switchyard_api::clock::Time;
use switchyard_api::ids::TaskId;
use switchyard_api::policy::ScoreUnit;
use switchyard_api::trace::{Event, EventKind, Rule};
use switchyard_api::view::Health;

/// The maximum number of tasks that a sentence names.
const NAMED_MAX: usize = 6;

/// Returns the caption for the stage (the animated picture of the run).
pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    let model = Model::from_frame(frame, lang);
    let tally = &frame.view.tally;
    if frame.view.over {
        let [done, arrived] = [tally.completed, tally.arrived].map(|count| count.to_string());
        let sentence = lang.translate_with(
            Text::QueueResult,
            &[
                &done,
                &arrived,
                // The end of the Gantt chart.
                &duration_label(model.recent_bars.now.since(Time::ZERO)),
                &describe_run_metric(&model),
            ],
        );
        return result_caption(frame, lang, sentence, row_metrics(&model));
    }

    let sentence = latest_ranked_event(frame, caption_priority).map_or_else(
        || lang.translate(Text::QueueNoTaskYet).to_owned(),
        |event| dated(lang, event.at, &describe_event(&model, &event)),
    );
    let is_paused = frame.worker(DRAWN_NODE).is_some_and(|it| it.health == Health::Paused);
    let running: &[KeyedTask] = if is_paused { &[] } else { &model.running };
    let detail = match running {
        _ if frame.view.workers.len() > 1 => describe_all_nodes(frame, lang),
        [] => lang.translate_with(Text::QueueNoneRuns, &[&model.waiting_count.to_string()]),
        running => {
            let text = if running.len() == 1 { Text::QueueOneRuns } else { Text::QueueSomeRun };
            lang.translate_with(
                text,
                &[
                    &names(&model, running),
                    lang.translate(model.order.rule),
                    &model.waiting_count.to_string(),
                ],
            )
        }
    };
    StageCaption { text: sentence, detail }
}

pub fn describe(frame: &Frame, lang: Lang) -> Vec<String> {
    let model = Model::from_frame(frame, lang);
    let queue = lang.translate_with(Text::QueueInOrder, &[&names(&model, &model.waiting)]);
    let io = lang.translate_with(Text::QueueInIo, &[&names(&model, &model.blocked)]);
    let StageCaption { text: sentence, detail } = caption(frame, lang);
    let mut sentences = vec![
        lang.translate_with(Text::QueueReady, &[lang.translate(model.order.rule)])
            + lang.translate(Text::FullStop),
    ];
    sentences.extend([sentence, detail]);
    if !model.waiting.is_empty() {
        sentences.push(queue);
    }
    if !model.blocked.is_empty() {
        sentences.push(io);
    }
    if !frame.view.over {
        sentences.extend([describe_run_metric(&model), row_metrics(&model)]);
    }
    sentences.retain(|sentence| !sentence.is_empty());
    sentences
}

/// Describes the tasks of a run to which nodes were added that the picture does not draw.
fn describe_all_nodes(frame: &Frame, lang: Lang) -> String {
    let view = &frame.view;
    let queued: usize = view.workers.iter().map(|worker| worker.queue.length).sum();
    let ready = view.central.length + queued;
    let name = truncate_name(&frame.node_name(DRAWN_NODE));
    fill_text(lang, Text::QueueOneNodeDrawn, &[&view.tally.running, &ready, &name])
}

/// Returns the priority of an event for the caption. Higher values are preferred.
fn caption_priority(kind: &EventKind) -> u8 {
    match kind {
        EventKind::QueueBoosted => 7,
        EventKind::TaskCompleted { .. } | EventKind::TaskRejected { .. } => 6,
        EventKind::TaskPreempted { .. } => 5,
        EventKind::TaskBlocked { .. } => 4,
        EventKind::TaskStarted { .. } => 3,
        EventKind::TaskArrived { .. } => 2,
        _ => 0,
    }
}

fn describe_event(model: &Model, event: &Event) -> String {
    let frame = model.frame;
    let lang = model.lang;
    let name = |task: TaskId| truncate_name(&frame.task_name(task));
    let waited = |task| duration_label(frame.world().time_waited(task).unwrap_or_default());

    match event.kind {
        EventKind::QueueBoosted => lang.translate(Text::QueueBoost).to_owned(),
        EventKind::TaskCompleted { task, turnaround, late, .. } => {
            match model.task_detail(task).map(|detail| &detail.task) {
                Some(done) if late => lang.translate_with(
                    Text::QueueEndsLate,
                    &[&name(task), &duration_label(event.at.since(done.deadline))],
                ),
                Some(done) if done.predicted != done.work => {
                    let (run_time, _) = run_time_and_node(frame, task);
                    let [work, estimate, run_time] =
                        [done.work, done.predicted, run_time].map(duration_label);
                    let text = if run_time == work {
                        Text::QueueEndsEstimated
                    } else {
                        Text::QueueEndsEstimatedWork
                    };
                    lang.translate_with(text, &[&name(task), &work, &estimate, &run_time])
                }
                _ => lang.translate_with(
                    Text::QueueEnds,
                    &[&name(task), &duration_label(turnaround), &waited(task)],
                ),
            }
        }
        EventKind::TaskPreempted { task, by: Some(by), remaining, .. } => lang.translate_with(
            Text::QueuePreempts,
            &[&name(by), &name(task), &duration_label(remaining)],
        ),
        EventKind::TaskPreempted { task, why, remaining, .. } if why.rule == Rule::Slice => {
            let entry = model
                .waiting_entry(task)
                .or_else(|| model.running.iter().find(|entry| entry.task.id == task));
            // In a multilevel queue, the sort key is the task's level.
            match entry {
                Some(entry) if model.order.measure == ScoreUnit::Level => lang.translate_with(
                    Text::QueueDemoted,
                    &[&name(task), &(model.order.level(entry.key) + 1).to_string()],
                ),
                _ => lang.translate_with(
                    Text::QueueSliceOver,
                    &[&name(task), &duration_label(remaining)],
                ),
            }
        }
        EventKind::TaskBlocked { task, until, .. } => lang.translate_with(
            Text::QueueBlocks,
            &[&name(task), &duration_label(until.since(event.at))],
        ),
        EventKind::TaskStarted { task, .. }
            if model.task_detail(task).is_some_and(|detail| detail.task.arrival == event.at) =>
        {
            lang.translate_with(Text::QueueStartsAtOnce, &[&name(task)])
        }
        EventKind::TaskStarted { task, .. } => {
            lang.translate_with(Text::QueueStarts, &[&name(task), &waited(task)])
        }
        EventKind::TaskArrived { task, work, .. } => {
            lang.translate_with(Text::QueueArrives, &[&name(task), &duration_label(work)])
        }
        EventKind::TaskRejected { task, .. } => {
            lang.translate_with(Text::QueueRejected, &[&name(task)])
        }
        EventKind::TaskPreempted { task, remaining, .. } => {
            lang.translate_with(Text::QueuePreempted, &[&name(task), &duration_label(remaining)])
        }
        _ => past_sentence(frame, lang, event),
    }
}

fn describe_run_metric(model: &Model) -> String {
    let run_metric = run_metric(model);
    model.lang.translate_with(Text::QueueMetricSentence, &[run_metric.name, &run_metric.value])
}

fn row_metrics(model: &Model) -> String {
    let (title, rows) = metric_rows(model);
    let entries: Vec<_> =
        rows.iter().map(|row| format!("{} {}", truncate_name(&row.name), row.text)).collect();
    if entries.len() < 2 {
        return String::new();
    }
    model.lang.translate_with(
        Text::QueueMetricSentence,
        &[model.lang.translate(title), &entries.join(model.lang.translate(Text::ListComma))],
    )
}

fn names(model: &Model, entries: &[KeyedTask]) -> String {
    let mut names: Vec<_> =
        entries.iter().take(NAMED_MAX).map(|entry| truncate_name(&entry.task.name)).collect();
    if entries.len() > NAMED_MAX {
        names.push("…".to_owned());
    }
    names.join(model.lang.translate(Text::ListComma))
}
