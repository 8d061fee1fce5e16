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

impl AnswerFormat {
    /// Converts a simulated time to the case's unit.
    fn ticks(self, time: Time) -> f64 {
        time.as_secs_f64() / self.time_scale
    }

    /// Returns whether the answer includes the metric `key`.
    fn reports(self, key: &str) -> bool {
        self.has_all_metrics || !["wait", "slowdown"].contains(&key)
    }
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
    let metrics = measure_jobs(jobs, order, chart, &bars, format);

    let per_job = jobs.iter().zip(&metrics).map(|(job, metrics)| job_answer(job, metrics, format));
    let trace = bars.iter().map(|bar| bar_answer(bar, &jobs[order[bar.task.index()]], format));
    let makespan = metrics.iter().map(|job| job.finish).fold(0.0, f64::max);
    let mut fields = vec![
        ("per_job", Answer::List(per_job.collect())),
        ("avg", means_answer(&metrics, format)),
        ("trace", Answer::List(trace.collect())),
        ("makespan", Answer::Number(makespan)),
    ];

    if format.weighted {
        // `original` is the weight as the case gives it.
        let completions =
            jobs.iter().zip(&metrics).map(|(job, metrics)| job.weight.original * metrics.finish);
        fields.push(("sum_weighted_completion", Answer::Number(completions.sum())));
    }
    if format.has_admissions {
        let mut admitted = vec![0.0; jobs.len()];
        for (&job, &at) in order.iter().zip(&chart.admitted) {
            admitted[job] = format.ticks(at);
        }
        fields.push(("admitted", Answer::List(admitted.into_iter().map(Answer::Number).collect())));
    }
    Answer::Record(fields)
}

/// Returns the metrics of each of `jobs`. `bars` are the merged bars of `chart`.
fn measure_jobs(
    jobs: &[Job],
    order: &[usize],
    chart: &Chart,
    bars: &[Bar],
    format: AnswerFormat,
) -> Vec<JobMetrics> {
    let mut first_and_last = vec![(Time::NEVER, Time::ZERO); jobs.len()];
    for bar in bars {
        let (first, last) = &mut first_and_last[order[bar.task.index()]];
        *first = (*first).min(bar.start);
        *last = (*last).max(bar.end);
    }

    // A job that ends with I/O finishes after its last bar.
    let mut io = vec![0.0; jobs.len()];
    for (&job, &(time, until)) in order.iter().zip(&chart.io_total_and_end) {
        io[job] = time.as_secs_f64();
        let (_, last) = &mut first_and_last[job];
        *last = (*last).max(until);
    }

    let spans = jobs.iter().zip(&first_and_last).zip(io);
    spans
        .map(|((job, &(first, last)), io)| {
            metrics_of(job, format.ticks(first), format.ticks(last), io)
        })
        .collect()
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

fn means_answer(metrics: &[JobMetrics], format: AnswerFormat) -> Answer {
    let means = [
        ("response", mean_answer(metrics, |job| job.response)),
        ("turnaround", mean_answer(metrics, |job| job.turnaround)),
        ("wait", mean_answer(metrics, |job| job.wait)),
        ("slowdown", mean_answer(metrics, |job| job.slowdown)),
    ];
    Answer::Record(means.into_iter().filter(|(key, _)| format.reports(key)).collect())
}

/// Returns the mean of `metric`, in full precision if it would be written as 0 although some job's
/// value is not.
fn mean_answer(metrics: &[JobMetrics], metric: fn(&JobMetrics) -> f64) -> Answer {
    let mean = metrics.iter().map(metric).sum::<f64>() / metrics.len() as f64;
    if mean < SHOWN_MIN && metrics.iter().any(|job| metric(job) >= SHOWN_MIN) {
        Answer::Exact(mean)
    } else {
        Answer::Number(mean)
    }
}

/// Returns the trace's row for a `bar` of `job`.
fn bar_answer(bar: &Bar, job: &Job, format: AnswerFormat) -> Answer {
    let mut row = vec![
        Answer::Number(format.ticks(bar.start)),
        Answer::Number(format.ticks(bar.end)),
        Answer::Verbatim(job.id.clone()),
    ];
    if let Some(levels) = format.levels {
        // Reference simulators number the levels from the lowest.
        row.push(Answer::Number((levels - 1 - bar.level) as f64));
    }
    Answer::List(row)
}

fn job_answer(job: &Job, metrics: &JobMetrics, format: AnswerFormat) -> Answer {
    let mut fields = vec![("id", Answer::Verbatim(job.id.clone()))];
    for (key, value) in [
        ("response", metrics.response),
        ("turnaround", metrics.turnaround),
        ("wait", metrics.wait),
        ("finish", metrics.finish),
        ("slowdown", metrics.slowdown),
    ] {
        if format.reports(key) {
            fields.push((key, Answer::Number(value)));
        }
    }

    if let Some(deadline) = job.deadline {
        let lateness = metrics.finish - deadline.as_secs_f64();
        fields.push(("lateness", Answer::Number(lateness)));
        fields.push(("missed", Answer::Verbatim((lateness > 0.0).into())));
    }
    Answer::Record(fields)
}
