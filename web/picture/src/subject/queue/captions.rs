//! The caption and the text description of the queue picture.

use super::model::{Entry, Model};
use super::score::{metric, rows};
use crate::frame::Frame;
use crate::subject::lanes::{duration_label, latest_ranked_event, result_caption, truncate_name};
use crate::text::{Lang, Text};
use crate::wording::caption::StageCaption;
use crate::wording::headline;
use switchyard::clock::Time;
use switchyard::ids::TaskId;
use switchyard::policy::Measure;
use switchyard::trace::{Event, EventKind, Rule};

/// The maximum number of tasks that a sentence names.
const NAMED_MAX: usize = 6;

pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    let model = Model::from_frame(frame, lang);
    let tally = &frame.view.tally;
    if frame.view.over {
        let [done, arrived] = [tally.completed, tally.arrived].map(|count| count.to_string());
        let sentence = lang.fill(
            Text::QueueResult,
            &[
                &done,
                &arrived,
                &duration_label(model.recent_bars.now.since(Time::ZERO)),
                &result(&model),
            ],
        );
        return result_caption(frame, lang, sentence, row_metrics(&model));
    }
    let sentence = latest_ranked_event(frame, rank).map_or_else(
        || lang.translate(Text::QueueNobodyYet).to_owned(),
        |event| describe_event(&model, &event),
    );
    let detail = match &model.running[..] {
        [] => lang.fill(Text::QueueNoneRuns, &[&model.waiting_count.to_string()]),
        running => {
            let text = if running.len() == 1 { Text::QueueOneRuns } else { Text::QueueSomeRun };
            lang.fill(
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
    let queue = lang.fill(Text::QueueInOrder, &[&names(&model, &model.waiting)]);
    let io = lang.fill(Text::QueueInIo, &[&names(&model, &model.blocked)]);
    let StageCaption { text: sentence, detail } = caption(frame, lang);
    let mut sentences = vec![
        lang.fill(Text::QueueReady, &[lang.translate(model.order.rule)])
            + lang.translate(Text::FullStop),
    ];
    sentences.extend([sentence, detail]);
    sentences.extend((!model.waiting.is_empty()).then_some(queue));
    sentences.extend((!model.blocked.is_empty()).then_some(io));
    if !frame.view.over {
        sentences.extend([result(&model), row_metrics(&model)]);
    }
    sentences.retain(|sentence| !sentence.is_empty());
    sentences
}

/// Returns the priority of an event for the caption. Higher values are preferred.
/*>>caption_priority*/ fn rank(kind: &EventKind) -> u8 {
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
    let waited =
        |task| duration_label(frame.session().world().time_waited(task).unwrap_or_default());
    match event.kind {
        EventKind::QueueBoosted => lang.translate(Text::QueueBoost).to_owned(),
        EventKind::TaskCompleted { task, turnaround, late, .. } => {
            match model.detail(task).map(|detail| &detail.task) {
                Some(done) if late => lang.fill(
                    Text::QueueEndsLate,
                    &[&name(task), &duration_label(event.at.since(done.deadline))],
                ),
                Some(done) if done.predicted != done.work => lang.fill(
                    Text::QueueEndsEstimated,
                    &[&name(task), &duration_label(done.work), &duration_label(done.predicted)],
                ),
                _ => lang.fill(
                    Text::QueueEnds,
                    &[&name(task), &duration_label(turnaround), &waited(task)],
                ),
            }
        }
        EventKind::TaskPreempted { task, by: Some(by), remaining, .. } => {
            lang.fill(Text::QueuePreempts, &[&name(by), &name(task), &duration_label(remaining)])
        }
        EventKind::TaskPreempted { task, why, remaining, .. } if why.rule == Rule::Slice => {
            let entry = model
                .waiting_entry(task)
                .or_else(|| model.running.iter().find(|entry| entry.task.id == task));
            match entry.filter(|_| model.order.measure == Measure::Level) {
                Some(entry) => lang.fill(
                    Text::QueueSinks,
                    &[&name(task), &(model.order.level(entry.key) + 1).to_string()],
                ),
                None => lang.fill(Text::QueueSliceOver, &[&name(task), &duration_label(remaining)]),
            }
        }
        EventKind::TaskBlocked { task, until, .. } => {
            lang.fill(Text::QueueBlocks, &[&name(task), &duration_label(until.since(event.at))])
        }
        EventKind::TaskStarted { task, .. }
            if model.detail(task).is_some_and(|detail| detail.task.arrival == event.at) =>
        {
            lang.fill(Text::QueueStartsAtOnce, &[&name(task)])
        }
        EventKind::TaskStarted { task, .. } => {
            lang.fill(Text::QueueStarts, &[&name(task), &waited(task)])
        }
        EventKind::TaskArrived { task, work, .. } => {
            lang.fill(Text::QueueArrives, &[&name(task), &duration_label(work)])
        }
        _ => headline(frame, lang, event),
    }
}

/*>>describe_run_metric*/ fn result(model: &Model) -> String {
    let run_metric = metric(model);
    model.lang.fill(Text::QueueFigure, &[run_metric.name, &run_metric.value])
}

fn row_metrics(model: &Model) -> String {
    let (title, rows) = rows(model);
    let entries: Vec<_> =
        rows.iter().map(|row| format!("{} {}", truncate_name(&row.name), row.text)).collect();
    if entries.len() < 2 {
        return String::new();
    }
    model.lang.fill(
        Text::QueueFigure,
        &[model.lang.translate(title), &entries.join(model.lang.translate(Text::ListComma))],
    )
}

fn names(model: &Model, entries: &[Entry]) -> String {
    let mut names: Vec<_> =
        entries.iter().take(NAMED_MAX).map(|entry| truncate_name(&entry.task.name)).collect();
    names.extend((entries.len() > NAMED_MAX).then(|| "…".to_owned()));
    names.join(model.lang.translate(Text::ListComma))
}
