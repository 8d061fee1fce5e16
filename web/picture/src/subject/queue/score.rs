//! The metric by which a discipline is judged: one value for the run, and one for each task or class.

use super::model::Model;
use crate::numbers::format_percent;
use crate::subject::lanes::{duration_label, seconds_label};
use crate::text::Text;
use switchyard::clock::Duration;
use switchyard::ids::ClassId;
use switchyard::policy::Measure;
use switchyard::view::TaskDetail;

/// The most classes that have a row.
const CLASSES_MAX: usize = 8;

/// The figure of the run.
pub struct Metric {
    pub name: &'static str,
    pub value: String,
    pub note: String,
    pub is_bad: bool,
}

/// A task, or a class, with its own figure.
pub struct Row<'a> {
    pub name: String,
    pub class: ClassId,
    pub task: Option<&'a TaskDetail>,
    pub text: String,
    pub value: f64,
    /// What the value is compared with: a share by weight, an estimate.
    pub mark: Option<f64>,
}

#[derive(Clone, Copy, PartialEq)]
enum Focus {
    Wait,
    Deadlines,
    Estimates,
    Shares,
}

fn focus(model: &Model) -> Focus {
    let view = &model.frame.view;
    let is_shared = view.queue_policy.key == "processor_sharing"
        || matches!(model.order.measure, Measure::Share | Measure::Pass | Measure::VirtualTime);
    if view.predict_policy.key != "exact" {
        Focus::Estimates
    } else if model.has_deadlines() {
        Focus::Deadlines
    } else if is_shared && model.listed.is_some() {
        Focus::Shares
    } else {
        Focus::Wait
    }
}

pub fn metric(model: &Model) -> Metric {
    let view = &model.frame.view;
    let lang = model.lang;
    let metrics = &view.metrics;
    let all = &view.metrics.all;
    let of_done = |mean: f64| if all.tasks == 0 { "–".to_owned() } else { seconds_label(mean) };
    let mut note = lang.fill(Text::QueueOfDone, &[&all.tasks.to_string()]);
    let (name, value) = match focus(model) {
        Focus::Deadlines => {
            note = lang.fill(Text::QueueOfArrived, &[&view.tally.arrived.to_string()]);
            (Text::QueueMissed, metrics.missed.to_string())
        }
        Focus::Estimates if view.predict_policy.key != "estimate" => {
            (Text::QueuePredictionError, of_done(metrics.prediction_error))
        }
        Focus::Shares if view.queue_policy.key == "processor_sharing" && view.over => {
            (Text::SweepMean, of_done(all.turnaround.mean))
        }
        Focus::Shares if view.queue_policy.key != "processor_sharing" => {
            let lags = model.tasks.iter().map(|it| (received_micros(model, it) - entitled_micros(model, it)).abs());
            note = lang.translate(Text::QueueGapNote).to_owned();
            (Text::QueueGap, duration_label(Duration(lags.fold(0.0, f64::max) as u64)))
        }
        _ if model.order.measure == Measure::PerWeight => (Text::QueueWeighted, of_done(all.weighted_turnaround)),
        _ if model.listed.is_some() => {
            let sum: Duration = model.tasks.iter().map(|it| wait_time(model, it)).sum();
            let count = model.tasks.len();
            note = lang.fill(Text::QueueSumOfWaits, &[&duration_label(sum), &count.to_string()]);
            let name = if view.over { Text::QueueMeanWait } else { Text::QueueMeanWaitSoFar };
            (name, duration_label(Duration(sum.0 / count.max(1) as u64)))
        }
        _ if model.order.measure == Measure::Priority => {
            let here = model.tasks.iter().filter(|it| it.completed.is_none()).map(|it| wait_time(model, it));
            note = lang.fill(Text::QueueMeanIs, &[&of_done(all.wait.mean)]);
            (Text::QueueLongestWait, seconds_label(here.max().unwrap_or_default().as_secs_f64().max(all.wait.max)))
        }
        _ => (if view.over { Text::QueueMeanWait } else { Text::QueueMeanWaitSoFar }, of_done(all.wait.mean)),
    };
    Metric { name: lang.translate(name), value, note, is_bad: name == Text::QueueMissed && metrics.missed > 0 }
}

/// The rows of the chart, and the name of their figures.
pub fn rows<'a>(model: &'a Model) -> (Text, Vec<Row<'a>>) {
    let focus = focus(model);
    let classes = &model.frame.view.classes;
    let name = match focus {
        Focus::Estimates => Text::QueueEstimateAndLength,
        Focus::Shares => Text::QueueShareAndDue,
        _ if model.listed.is_some() => Text::QueueWaited,
        Focus::Deadlines => Text::QueueDoneLate,
        Focus::Wait => Text::QueueMeanWait,
    };
    if model.listed.is_some() {
        return (name, model.tasks.iter().map(|detail| of_task(model, focus, detail)).collect());
    }
    (name, classes.iter().take(CLASSES_MAX).map(|class| of_class(model, focus, class.id)).collect())
}

fn of_task<'a>(model: &Model, focus: Focus, detail: &'a TaskDetail) -> Row<'a> {
    let task = &detail.task;
    let (text, value, mark) = match focus {
        Focus::Estimates => {
            let text = format!("{} → {}", duration_label(task.predicted), duration_label(task.work));
            (text, task.work.as_secs_f64(), Some(task.predicted.as_secs_f64()))
        }
        Focus::Shares => {
            let life = detail.completed.unwrap_or(model.recent_bars.now).since(task.arrival).0.max(1) as f64;

            let share = received_micros(model, detail) / life;
            let due = entitled_micros(model, detail) / life;
            (format!("{} % / {} %", format_percent(share), format_percent(due)), share, Some(due))
        }
        _ => (duration_label(wait_time(model, detail)), wait_time(model, detail).as_secs_f64(), None),
    };
    Row { name: task.name.clone(), class: task.class, task: Some(detail), text, value, mark }
}

fn of_class<'a>(model: &'a Model, focus: Focus, class: ClassId) -> Row<'a> {
    let name = model.frame.class_name(model.lang, class);
    let done = &model.frame.view.classes[class.index()].metrics;
    let last = model.tasks.iter().rfind(|detail| detail.task.class == class && detail.first_run.is_some());
    let (text, value) = match (focus, last) {
        (Focus::Estimates, Some(last)) => return Row { name, task: None, ..of_task(model, focus, last) },
        (Focus::Deadlines, _) => (format!("{} / {}", done.late, done.due), done.late as f64),
        _ if done.tasks == 0 || focus == Focus::Estimates => ("–".to_owned(), 0.0),
        _ => (seconds_label(done.wait.mean), done.wait.mean),
    };
    Row { name, class, task: None, text, value, mark: None }
}

fn wait_time(model: &Model, detail: &TaskDetail) -> Duration {
    model.frame.session().world().time_waited(detail.task.id).unwrap_or_default()
}

/// The microseconds of the processor that a task has had.
fn received_micros(model: &Model, detail: &TaskDetail) -> f64 {
    model.work_received(detail).0 as f64
        / model.frame.view.workers.first().map_or(1.0, |it| it.nominal_speed * it.capacity[0])
}

/// The microseconds of the processor that a task's weight entitles it to, beside the tasks that were there with it.
fn entitled_micros(model: &Model, own: &TaskDetail) -> f64 {
    let session = model.frame.session();
    let now = model.recent_bars.now;
    let is_equal = model.frame.view.queue_policy.key == "processor_sharing";
    let weight = |it: &TaskDetail| session.world().task_weight(it.task.id).filter(|_| !is_equal).map_or(1.0, f64::from);
    let stay = |it: &TaskDetail| it.task.arrival..it.completed.unwrap_or(now);
    let mut at = own.task.arrival;
    let mut sum = 0.0;
    while at < stay(own).end {
        let changes = model.tasks.iter().flat_map(|it| [stay(it).start, stay(it).end]);
        let next = changes.filter(|change| *change > at).min().unwrap_or(now);
        let all: f64 = model.tasks.iter().filter(|it| stay(it).contains(&at)).map(weight).sum();
        sum += next.since(at).0 as f64 * weight(own) / all.max(1.0);
        at = next;
    }
    sum
}
