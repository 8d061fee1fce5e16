//! The metrics in the answer to a case (one CPU scheduling exercise).

use super::Job;
use super::chart::{Bar, Chart};
use crate::answer::Answer;
use switchyard_base::clock::Time;

/// The smallest [`Answer::Number`] that is not written as 0.
const SHOWN_MIN: f64 = 5e-7;

/// The metrics reported for each job. Times are in ticks, the case's unit of time.
struct JobMetrics {
    response: f64,
    turnaround: f64,
    wait: f64,
    finish: f64,
    slowdown: f64,
}

/// Options for the format of an answer.
#[derive(Clone, Copy)]
pub(super) struct AnswerFormat {
    /// Whether to include the sum of weighted completion times.
    pub weighted: bool,
    /// The number of queue levels, if the trace includes levels.
    pub levels: Option<i64>,
    /// Whether to include `wait` and `slowdown`.
    pub has_all_metrics: bool,
    /// Whether to include the time at which each job entered memory.
    pub has_admissions: bool,
    /// The factor by which simulated times exceed the case's times.
    pub time_scale: f64,
}

/// Builds the answer from the simulated Gantt `chart`. `order` maps each simulated task's ID to its
/// index in `jobs`.
pub(super) fn schedule_answer(
    jobs: &[Job],
    order: &[usize],
    chart: &Chart,
    format: AnswerFormat,
) -> Answer {
    let bars = chart.merged_bars();
    let mut first_and_last = vec![(Time::NEVER, Time::ZERO); jobs.len()];
    for bar in &bars {
        let (first, last) = &mut first_and_last[order[bar.task.index()]];
        *first = (*first).min(bar.start);
        *last = (*last).max(bar.end);
    }
    let mut io = vec![0.0; jobs.len()];
    for (&job, &(time, until)) in order.iter().zip(&chart.io_total_and_end) {
        io[job] = time.as_secs_f64();
        let (_, last) = &mut first_and_last[job];
        *last = (*last).max(until);
    }
    let ticks = |time: Time| time.as_secs_f64() / format.time_scale;
    let spans = jobs.iter().zip(&first_and_last).zip(io);
    let metrics: Vec<_> = spans
        .map(|((job, &(first, last)), io)| metrics_of(job, ticks(first), ticks(last), io))
        .collect();
    let mean = |metric: fn(&JobMetrics) -> f64| {
        let mean = metrics.iter().map(metric).sum::<f64>() / metrics.len() as f64;
        if mean < SHOWN_MIN && metrics.iter().any(|job| metric(job) >= SHOWN_MIN) {
            Answer::Exact(mean)
        } else {
            Answer::Number(mean)
        }
    };
    let row = |bar: &Bar| {
        let id = jobs[order[bar.task.index()]].id.clone();
        let mut row = vec![
            Answer::Number(ticks(bar.start)),
            Answer::Number(ticks(bar.end)),
            Answer::Verbatim(id),
        ];
        // Reference simulators number the levels from the lowest.
        row.extend(format.levels.map(|levels| Answer::Number((levels - 1 - bar.level) as f64)));
        Answer::List(row)
    };
    // `original` is the weight as the case gives it.
    let completion = |(job, metrics): (&Job, &JobMetrics)| job.weight.original * metrics.finish;
    let sum = format.weighted.then(|| jobs.iter().zip(&metrics).map(completion).sum());
    let sum = sum.map(|sum| ("sum_weighted_completion", Answer::Number(sum)));
    let is_reported = |key: &&str| format.has_all_metrics || !["wait", "slowdown"].contains(key);
    let per_job = |(job, metrics): (&Job, &JobMetrics)| per_job(job, metrics, is_reported);
    let avg = [
        ("response", mean(|job| job.response)),
        ("turnaround", mean(|job| job.turnaround)),
        ("wait", mean(|job| job.wait)),
        ("slowdown", mean(|job| job.slowdown)),
    ];
    let end = first_and_last.iter().map(|(_, last)| *last).max().unwrap_or(Time::ZERO);
    let mut fields = vec![
        ("per_job", Answer::List(jobs.iter().zip(&metrics).map(per_job).collect())),
        ("avg", Answer::Record(avg.into_iter().filter(|(key, _)| is_reported(key)).collect())),
        ("trace", Answer::List(bars.iter().map(row).collect())),
        ("makespan", Answer::Number(ticks(end))),
    ];
    fields.extend(sum);
    if format.has_admissions {
        let mut admitted = vec![0.0; jobs.len()];
        order.iter().zip(&chart.admitted).for_each(|(&job, &at)| admitted[job] = ticks(at));
        fields.push(("admitted", Answer::List(admitted.into_iter().map(Answer::Number).collect())));
    }
    Answer::Record(fields)
}

/// Computes a job's metrics from its first start, its finish and its time in I/O, all in ticks. I/O
/// does not count as waiting.
fn metrics_of(job: &Job, first_start: f64, finish: f64, io: f64) -> JobMetrics {
    let arrival = job.arrival.as_secs_f64() - job.waited.as_secs_f64();
    let length = job.length.as_secs_f64();
    let turnaround = finish - arrival;
    JobMetrics {
        response: first_start - arrival,
        turnaround,
        wait: (turnaround - length - io).max(0.0),
        finish,
        slowdown: turnaround / length,
    }
}

fn per_job(job: &Job, metrics: &JobMetrics, is_reported: impl Fn(&&str) -> bool) -> Answer {
    let fields = [
        ("response", metrics.response),
        ("turnaround", metrics.turnaround),
        ("wait", metrics.wait),
        ("finish", metrics.finish),
        ("slowdown", metrics.slowdown),
    ];
    let fields = fields
        .into_iter()
        .filter(|(key, _)| is_reported(key))
        .map(|(key, value)| (key, Answer::Number(value)));
    let id = ("id", Answer::Verbatim(job.id.clone()));
    let deadline_fields = job.deadline.map(|deadline| {
        let lateness = metrics.finish - deadline.as_secs_f64();
        [
            ("lateness", Answer::Number(lateness)),
            ("missed", Answer::Verbatim((lateness > 0.0).into())),
        ]
    });
    Answer::Record(
        std::iter::once(id).chain(fields).chain(deadline_fields.into_iter().flatten()).collect(),
    )
}
