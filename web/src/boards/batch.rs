//! The dashboard of batch jobs and their queues: under the animated picture of the run, and at the
//! top of the metrics panel.

use super::resilience;
use crate::state::Scene;
use crate::widgets::stylesheet::Stylesheet;
use switchyard_api::view::{BatchJobView, BatchQueueView, BatchStageView, BatchStatus, BatchView};
use switchyard_view::numbers::{NO_VALUE, format_decimal, format_percent, format_seconds};
use switchyard_view::text::{self, Text};
use yew::{Html, html};

const STYLESHEET: &str = include_str!("batch/style.css");

/// Maximum number of jobs listed. If there are more, only waiting and running jobs are listed.
const JOBS_MAX: usize = 12;

/// Renders the dashboard below the run's picture while the panels are closed, unless the dashboard
/// of resilience or of autoscaling (`elastic`) is shown there.
pub(crate) fn dashboard(scene: &Scene) -> Html {
    let metrics = &scene.frame.view.metrics;
    html! {
        if !scene.ui.shows_details() && scene.ui.embed.is_none() && metrics.resilience.is_none() && metrics.elastic.is_none() {
            { resilience::styles() }
            <div class="board" role="group" aria-label={scene.translate(Text::GroupBatch)} tabindex="0">{ dashboard_content(scene) }</div>
        }
    }
}

/// Renders the jobs, the queues and the key metrics. Renders nothing for a run without batch jobs.
pub(crate) fn dashboard_content(scene: &Scene) -> Html {
    let Some(view) = scene.frame.view.metrics.batch.as_deref() else { return html! {} };
    let is_listed = |job: &&BatchJobView| {
        view.jobs.len() <= JOBS_MAX
            || matches!(job.status, BatchStatus::Waiting | BatchStatus::Running)
    };
    let metric_tile = |(id, label, value): (&'static str, Text, String)| html! { <div><dt>{ scene.translate(label) }</dt><dd data-testid={id}>{ value }</dd></div> };
    html! {
        <div class="batch" data-testid="batch">
            <Stylesheet text={STYLESHEET} />
            <ul class="batch-jobs">{ for view.jobs.iter().filter(is_listed).take(JOBS_MAX).map(|job_view| job_row(scene, job_view)) }</ul>
            if !view.queues.is_empty() {
                <ul class="batch-queues">{ for view.queues.iter().map(|queue_view| queue_row(scene, queue_view)) }</ul>
            }
            <dl class="bigs">{ for key_metrics(scene, view).into_iter().map(metric_tile) }</dl>
        </div>
    }
}

fn key_metrics(scene: &Scene, view: &BatchView) -> Vec<(&'static str, Text, String)> {
    let format_ratio = |part: u32, total: usize| format!("{part} / {total}");
    let mut metrics =
        vec![("batch-done", Text::BatchDone, format_ratio(view.done, view.jobs.len()))];
    if !view.queues.is_empty() {
        metrics.push(("batch-preempted", Text::BatchPreempted, view.preempted.to_string()));
    }
    let session = scene.frame.session();
    let Some(spec) = &session.model().batch else { return metrics };
    if spec.speculate {
        metrics.push((
            "batch-copies",
            Text::BatchSpeculativeWins,
            format_ratio(view.copies_won, view.copies as usize),
        ));
    }
    if spec.jobs.iter().flat_map(|job| &job.stages).any(|stage| stage.input.is_some()) {
        let local = view
            .locality
            .map_or(NO_VALUE.to_owned(), |share| format!("{} %", format_percent(share)));
        metrics.push(("batch-local", Text::BatchDataLocality, local));
    }
    metrics.push(("batch-wasted", Text::BatchWasted, format_seconds(view.wasted)));
    metrics
}

fn job_row(scene: &Scene, job: &BatchJobView) -> Html {
    let status = match job.status {
        BatchStatus::Expected => scene.translate(Text::JobNotSubmitted).to_owned(),
        // `held` counts the gang members for which the job holds capacity that it does not use yet.
        BatchStatus::Waiting if job.held > 0 => {
            scene.translate_with(Text::JobHoldsSlots, &[&job.held.to_string()])
        }
        BatchStatus::Waiting => scene.translate(Text::JobWaits).to_owned(),
        BatchStatus::Running => scene.translate(Text::JobRuns).to_owned(),
        BatchStatus::Done => {
            scene.translate_with(Text::JobDone, &[&format_seconds(job.turnaround.unwrap_or(0.0))])
        }
        BatchStatus::Failed => scene.translate(Text::JobFailed).to_owned(),
    };
    let first_unfinished = job.stages.iter().position(|stage| stage.done < stage.tasks);
    let stages = job.stages.iter().enumerate();
    html! {
        <li data-testid="batch-job">
            <b>{ localised_name(scene, &job.name) }</b>
            <div class="batch-stages">
                { for stages.map(|(index, stage_view)| stage_progress_bar(scene, stage_view, job.stages.len() > 1, if Some(index) == first_unfinished { job.held } else { 0 })) }
            </div>
            <span>{ status }</span>
        </li>
    }
}

/// Returns `name` in the UI language. Only built-in scenarios have translated names.
fn localised_name(scene: &Scene, name: &str) -> String {
    text::class_name(scene.ui.lang, &scene.frame.session().model().title, name).to_owned()
}

fn stage_progress_bar(scene: &Scene, stage: &BatchStageView, is_named: bool, held: u32) -> Html {
    // `fetching` counts the tasks that are fetching their input, and `copies` the speculative
    // copies.
    let BatchStageView { class, tasks, done, running, fetching, copies } = *stage;
    let segment = |kind: &'static str, count: u32| {
        html! { if count > 0 { <i class={kind} ~style={format!("width:{}%", format_decimal(f64::from(count) * 100.0 / f64::from(tasks), 2))}></i> } }
    };

    let mut status_parts =
        vec![scene.translate_with(Text::StageDone, &[&done.to_string(), &tasks.to_string()])];
    for (text, count) in [
        (Text::RunningTaskCount, running),
        (Text::StageFetching, fetching),
        (Text::StageCopies, copies),
    ] {
        if count > 0 {
            status_parts.push(scene.translate_with(text, &[&count.to_string()]));
        }
    }

    // The style sheet has 8 class colours, `c-0` to `c-7`.
    html! {
        <div class={format!("c-{}", class.0 % 8)} data-testid="batch-stage">
            <div class="batch-bar" aria-hidden="true">
                { segment("done", done) }{ segment("running", running) }{ segment("fetching", fetching) }{ segment("held", held) }
            </div>
            <small>
                if is_named { <b>{ localised_name(scene, &scene.frame.view.classes[class.index()].name) }</b>{ " " } }
                { status_parts.join(" · ") }
            </small>
        </div>
    }
}

fn queue_row(scene: &Scene, queue: &BatchQueueView) -> Html {
    let percent = |share: f64| format_decimal(share * 100.0, 2);
    html! {
        <li data-testid="batch-queue">
            <b ~style={format!("padding-left:{}px", queue.depth.min(4) * 12)}>{ localised_name(scene, &queue.name) }</b>
            <div class="batch-bar" aria-hidden="true">
                <i class="done" ~style={format!("width:{}%", percent(queue.share.min(queue.guaranteed)))}></i>
                <i class="fetching" ~style={format!("width:{}%", percent((queue.share - queue.guaranteed).max(0.0)))}></i>
                <u ~style={format!("left:{}%", percent(queue.guaranteed))}></u>
            </div>
            <span>{ scene.translate_with(Text::QueueShare, &[&format_percent(queue.share), &format_percent(queue.guaranteed)]) }</span>
        </li>
    }
}
