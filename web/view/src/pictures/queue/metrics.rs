//! The metric by which a queue discipline is judged: one value for the run, and one for each task
//! or task class.

use super::model::{DRAWN_NODE, Model};
use crate::numbers::{NO_VALUE, format_percent};
use crate::pictures::gantt_helpers::{duration_label, seconds_label};
use crate::text::Text;
use crate::timeline::periods::Condition;
use crate::wording::metrics::format_measured;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::ids::ClassId;
use switchyard_api::policy::ScoreUnit;
use switchyard_api::view::{TaskDetail, TaskStatus};

/// The maximum number of classes that get a row.
const CLASSES_MAX: usize = 8;

/// The headline metric of the run.
pub struct Metric {
    pub name: &'static str,
    pub value: String,
    /// A short explanation that accompanies the value.
    pub note: String,
    pub is_bad: bool,
}

/// A chart row: a task or a class, with its metric.
pub struct Row<'a> {
    pub name: String,
    pub class: ClassId,
    pub task: Option<&'a TaskDetail>,
    pub text: String,
    pub value: f64,
    /// The reference to compare `value` with: the weighted fair share or the predicted run time.
    pub reference: Option<f64>,
}

#[derive(Clone, Copy, PartialEq)]
/// The aspect of the run that the metrics report.
enum Focus {
    Wait,
    Deadlines,
    Estimates,
    Shares,
}

fn focus(model: &Model) -> Focus {
    let view = &model.frame.view;
    // `measure` is the unit of the queue's sort key. `Pass` is that of stride scheduling.
    let is_shared = view.queue_policy.key == "processor_sharing"
        || matches!(
            model.order.measure,
            ScoreUnit::Share | ScoreUnit::Pass | ScoreUnit::VirtualTime
        );
    let has_fault = || {
        model.frame.periods().any(|it| {
            matches!(it.condition, Condition::Crashed | Condition::Paused | Condition::Speed(_))
        })
    };
    if view.predict_policy.key != "exact" {
        Focus::Estimates
    } else if model.has_deadlines() {
        Focus::Deadlines
    } else if is_shared && model.listed_tasks.is_some() && !model.has_io && !has_fault() {
        // Shares are computed only for a few explicitly listed tasks that are always ready, on a
        // node that runs at its nominal speed.
        Focus::Shares
    } else {
        Focus::Wait
    }
}

pub fn run_metric(model: &Model) -> Metric {
    let view = &model.frame.view;
    let lang = model.lang;
    let metrics = &view.metrics;
    let overall = &view.metrics.all;
    let format_mean = |mean: f64| format_measured(overall, seconds_label(mean));
    // The run's waits leave out rejected tasks and those of the warm-up.
    let warm_up_end = Time::ZERO + model.frame.session().model().warm_up;
    let measured = model.tasks.iter().filter(|detail| {
        detail.status != TaskStatus::Rejected && detail.task.arrival >= warm_up_end
    });

    let mut note = lang.translate_with(Text::QueueDoneCount, &[&overall.tasks.to_string()]);
    let (name, value) = match focus(model) {
        Focus::Deadlines => {
            note = lang.translate_with(Text::QueueArrivedCount, &[&view.tally.arrived.to_string()]);
            (Text::QueueDeadlinesMissed, metrics.missed.to_string())
        }
        Focus::Estimates if view.predict_policy.key != "estimate" => {
            (Text::QueuePredictionError, format_mean(metrics.prediction_error))
        }
        Focus::Shares if view.queue_policy.key == "processor_sharing" && view.over => {
            (Text::MeanTurnaroundTitle, format_mean(overall.turnaround.mean))
        }
        Focus::Shares if view.queue_policy.key != "processor_sharing" => {
            let lags = model.tasks.iter().map(|detail| {
                (received_micros(model, detail) - entitled_micros(model, detail)).abs()
            });
            note = lang.translate(Text::QueueShareErrorNote).to_owned();
            (Text::QueueShareError, duration_label(Duration(lags.fold(0.0, f64::max) as u64)))
        }
        _ if model.order.measure == ScoreUnit::PerWeight => {
            (Text::QueueWeightedTurnaround, format_mean(overall.weighted_turnaround))
        }
        _ if model.listed_tasks.is_some() => {
            let count = measured.clone().count() as u64;
            let sum: Duration = measured.map(|detail| wait_time(model, detail)).sum();
            note = lang
                .translate_with(Text::QueueSumOfWaits, &[&duration_label(sum), &count.to_string()]);
            let name = if view.over { Text::QueueMeanWait } else { Text::QueueMeanWaitSoFar };
            let mean = sum.0.checked_div(count).map(Duration);
            (name, mean.map_or_else(|| NO_VALUE.to_owned(), duration_label))
        }
        _ if model.order.measure == ScoreUnit::Priority => {
            let unfinished_waits = measured
                .filter(|detail| detail.completed.is_none())
                .map(|detail| wait_time(model, detail));
            note = lang.translate_with(Text::QueueMeanNote, &[&format_mean(overall.wait.mean)]);
            (
                Text::QueueLongestWait,
                seconds_label(
                    unfinished_waits.max().unwrap_or_default().as_secs_f64().max(overall.wait.max),
                ),
            )
        }
        _ => (
            if view.over { Text::QueueMeanWait } else { Text::QueueMeanWaitSoFar },
            format_mean(overall.wait.mean),
        ),
    };

    Metric {
        name: lang.translate(name),
        value,
        note,
        is_bad: name == Text::QueueDeadlinesMissed && metrics.missed > 0,
    }
}

/// Returns the title of the rows' metric and the rows of the chart.
pub fn metric_rows<'a>(model: &'a Model) -> (Text, Vec<Row<'a>>) {
    let focus = focus(model);
    let classes = &model.frame.view.classes;
    let name = match focus {
        Focus::Estimates => Text::QueueEstimateAndLength,
        Focus::Shares if model.has_whole_rounds => Text::QueueShareAndTicketShare,
        Focus::Shares => Text::QueueShareAndFairShare,
        _ if model.listed_tasks.is_some() => Text::QueueWaited,
        Focus::Deadlines => Text::QueueMissedOfDue,
        Focus::Wait => Text::QueueMeanWait,
    };
    if model.listed_tasks.is_some() {
        return (name, model.tasks.iter().map(|detail| task_row(model, focus, detail)).collect());
    }
    (
        name,
        classes.iter().take(CLASSES_MAX).map(|class| class_row(model, focus, class.id)).collect(),
    )
}

fn task_row<'a>(model: &Model, focus: Focus, detail: &'a TaskDetail) -> Row<'a> {
    let task = &detail.task;
    let (text, value, reference) = match focus {
        Focus::Estimates => {
            let text =
                format!("{} → {}", duration_label(task.predicted), duration_label(task.work));
            (text, task.work.as_secs_f64(), Some(task.predicted.as_secs_f64()))
        }
        Focus::Shares => {
            let lifetime = share_period_end(model, detail).since(task.arrival).0.max(1) as f64;

            let share = received_micros(model, detail) / lifetime;
            let fair_share = entitled_micros(model, detail) / lifetime;
            (
                format!("{} % / {} %", format_percent(share), format_percent(fair_share)),
                share,
                Some(fair_share),
            )
        }
        _ if detail.status == TaskStatus::Rejected => {
            (model.lang.translate(Text::StatusRejected).to_owned(), 0.0, None)
        }
        _ => {
            (duration_label(wait_time(model, detail)), wait_time(model, detail).as_secs_f64(), None)
        }
    };
    Row { name: task.name.clone(), class: task.class, task: Some(detail), text, value, reference }
}

fn class_row<'a>(model: &'a Model, focus: Focus, class: ClassId) -> Row<'a> {
    let name = model.frame.class_name(model.lang, class);
    let done = &model.frame.view.classes[class.index()].metrics;
    let last =
        model.tasks.iter().rfind(|detail| detail.task.class == class && detail.first_run.is_some());
    let (text, value) = match (focus, last) {
        (Focus::Estimates, Some(last)) => {
            return Row { name, task: None, ..task_row(model, focus, last) };
        }
        (Focus::Deadlines, _) => {
            let [missed, due] = model.frame.world().deadline_counts()[class.index()];
            (format!("{missed} / {due}"), missed as f64)
        }
        _ if done.tasks == 0 || focus == Focus::Estimates => (NO_VALUE.to_owned(), 0.0),
        _ => (seconds_label(done.wait.mean), done.wait.mean),
    };
    Row { name, class, task: None, text, value, reference: None }
}

fn wait_time(model: &Model, detail: &TaskDetail) -> Duration {
    model.frame.world().time_waited(detail.task.id).unwrap_or_default()
}

/// Returns the end of the period over which a task's share is measured. In a round of stride
/// scheduling, a task that finishes early has only had its turns early, so its period goes on.
fn share_period_end(model: &Model, detail: &TaskDetail) -> Time {
    match detail.completed {
        _ if detail.status == TaskStatus::Rejected => detail.task.arrival,
        Some(completed) if !model.has_whole_rounds => completed,
        _ => model.recent_bars.now,
    }
}

/// Returns the fraction of the node's processors that a task occupies while it runs.
fn usable_share(model: &Model, detail: &TaskDetail) -> f64 {
    let processors = model.frame.worker(DRAWN_NODE).map_or(1.0, |worker| worker.capacity[0]);
    (detail.task.demand[0] / processors).min(1.0)
}

/// Returns the processor time that a task has received, in microseconds of the whole node.
fn received_micros(model: &Model, detail: &TaskDetail) -> f64 {
    let speed = model.frame.worker(DRAWN_NODE).map_or(1.0, |worker| worker.nominal_speed);
    Model::work_received(detail).0 as f64 / speed * usable_share(model, detail)
}

/// Returns the processor time, in microseconds, to which the weight of `target` entitles it
/// relative to the tasks present at the same time, as far as it can use that time.
fn entitled_micros(model: &Model, target: &TaskDetail) -> f64 {
    let world = model.frame.world();
    let now = model.recent_bars.now;
    let ignores_weights = model.frame.view.queue_policy.key == "processor_sharing";
    let claim = |detail: &TaskDetail| Claim {
        weight: match world.task_weight(detail.task.id) {
            Some(weight) if !ignores_weights => f64::from(weight),
            _ => 1.0,
        },
        limit: usable_share(model, detail),
    };
    let lifetime = |detail: &TaskDetail| detail.task.arrival..share_period_end(model, detail);

    let mut at = target.task.arrival;
    let mut sum = 0.0;
    while at < lifetime(target).end {
        let changes =
            model.tasks.iter().flat_map(|detail| [lifetime(detail).start, lifetime(detail).end]);
        let next = changes.filter(|change| *change > at).min().unwrap_or(now);
        let present = model.tasks.iter().filter(|detail| lifetime(detail).contains(&at));
        let claims: Vec<_> = present.map(claim).collect();
        sum += next.since(at).0 as f64 * fair_share(claim(target), &claims);
        at = next;
    }
    sum
}

/// A task's claim on the node's processors.
#[derive(Clone, Copy)]
struct Claim {
    weight: f64,
    /// The fraction of the processors that the task can use.
    limit: f64,
}

/// Returns the weighted max-min fair share of `target`, which is one of `claims`. The share that a
/// task cannot use is divided among the others.
fn fair_share(target: Claim, claims: &[Claim]) -> f64 {
    let mut unmet = claims.to_vec();
    let mut left = 1.0;
    loop {
        let total_weight: f64 = unmet.iter().map(|claim| claim.weight).sum();
        let offer = |claim: &Claim| left * claim.weight / total_weight.max(1.0);
        if offer(&target) >= target.limit {
            return target.limit;
        }
        let Some(met) = unmet.iter().position(|claim| offer(claim) >= claim.limit) else {
            return offer(&target);
        };
        left -= unmet.swap_remove(met).limit;
    }
}
