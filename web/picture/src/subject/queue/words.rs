//! The caption and the description of the queue.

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

/// The most tasks that a sentence lists.
const NAMED_MAX: usize = 6;

pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    let model = Model::of(frame, lang);
    let tally = &frame.view.tally;
    if frame.view.over {
        let [done, all] = [tally.completed, tally.arrived].map(|count| count.to_string());
        let said = lang.fill(
            Text::QueueResult,
            &[&done, &all, &duration_label(model.recent_bars.now.since(Time::ZERO)), &result(&model)],
        );
        return result_caption(frame, lang, said, row_metrics(&model));
    }
    let said = latest_ranked_event(frame, rank)
        .map_or_else(|| lang.translate(Text::QueueNobodyYet).to_owned(), |event| describe_event(&model, &event));
    let detail = match &model.running[..] {
        [] => lang.fill(Text::QueueNoneRuns, &[&model.waiting_count.to_string()]),
        all => {
            let text = if all.len() == 1 { Text::QueueOneRuns } else { Text::QueueSomeRun };
            lang.fill(text, &[&names(&model, all), lang.translate(model.order.rule), &model.waiting_count.to_string()])
        }
    };
    StageCaption { text: said, detail }
}

pub fn describe(frame: &Frame, lang: Lang) -> Vec<String> {
    let model = Model::of(frame, lang);
    let queue = lang.fill(Text::QueueInOrder, &[&names(&model, &model.waiting)]);
    let io = lang.fill(Text::QueueInIo, &[&names(&model, &model.blocked)]);
    let StageCaption { text: said, detail } = caption(frame, lang);
    let mut sentences =
        vec![lang.fill(Text::QueueReady, &[lang.translate(model.order.rule)]) + lang.translate(Text::FullStop)];
    sentences.extend([said, detail]);
    sentences.extend((!model.waiting.is_empty()).then_some(queue));
    sentences.extend((!model.blocked.is_empty()).then_some(io));
    if !frame.view.over {
        sentences.extend([result(&model), row_metrics(&model)]);
    }
    sentences.retain(|sentence| !sentence.is_empty());
    sentences
}

fn rank(kind: &EventKind) -> u8 {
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
    let waited = |task| duration_label(frame.session().world().time_waited(task).unwrap_or_default());
    match event.kind {
        EventKind::QueueBoosted => lang.translate(Text::QueueBoost).to_owned(),
        EventKind::TaskCompleted { task, turnaround, late, .. } => {
            match model.detail(task).map(|detail| &detail.task) {
                Some(done) if late => {
                    lang.fill(Text::QueueEndsLate, &[&name(task), &duration_label(event.at.since(done.deadline))])
                }
                Some(done) if done.predicted != done.work => lang.fill(
                    Text::QueueEndsEstimated,
                    &[&name(task), &duration_label(done.work), &duration_label(done.predicted)],
                ),
                _ => lang.fill(Text::QueueEnds, &[&name(task), &duration_label(turnaround), &waited(task)]),
            }
        }
        EventKind::TaskPreempted { task, by: Some(by), remaining, .. } => {
            lang.fill(Text::QueuePreempts, &[&name(by), &name(task), &duration_label(remaining)])
        }
        EventKind::TaskPreempted { task, why, remaining, .. } if why.rule == Rule::Slice => {
            let here = model.waiting_entry(task).or_else(|| model.running.iter().find(|entry| entry.task.id == task));
            match here.filter(|_| model.order.measure == Measure::Level) {
                Some(it) => lang.fill(Text::QueueSinks, &[&name(task), &(model.order.level(it.key) + 1).to_string()]),
                None => lang.fill(Text::QueueSliceOver, &[&name(task), &duration_label(remaining)]),
            }
        }
        EventKind::TaskBlocked { task, until, .. } => {
            lang.fill(Text::QueueBlocks, &[&name(task), &duration_label(until.since(event.at))])
        }
        EventKind::TaskStarted { task, .. } if model.detail(task).is_some_and(|it| it.task.arrival == event.at) => {
            lang.fill(Text::QueueStartsAtOnce, &[&name(task)])
        }
        EventKind::TaskStarted { task, .. } => lang.fill(Text::QueueStarts, &[&name(task), &waited(task)]),
        EventKind::TaskArrived { task, work, .. } => {
            lang.fill(Text::QueueArrives, &[&name(task), &duration_label(work)])
        }
        _ => headline(frame, lang, event),
    }
}

fn result(model: &Model) -> String {
    let figure = metric(model);
    model.lang.fill(Text::QueueFigure, &[figure.name, &figure.value])
}

fn row_metrics(model: &Model) -> String {
    let (title, rows) = rows(model);
    let each: Vec<_> = rows.iter().map(|row| format!("{} {}", truncate_name(&row.name), row.text)).collect();
    if each.len() < 2 {
        return String::new();
    }
    model
        .lang
        .fill(Text::QueueFigure, &[model.lang.translate(title), &each.join(model.lang.translate(Text::ListComma))])
}

fn names(model: &Model, entries: &[Entry]) -> String {
    let mut names: Vec<_> = entries.iter().take(NAMED_MAX).map(|entry| truncate_name(&entry.task.name)).collect();
    names.extend((entries.len() > NAMED_MAX).then(|| "…".to_owned()));
    names.join(model.lang.translate(Text::ListComma))
}
