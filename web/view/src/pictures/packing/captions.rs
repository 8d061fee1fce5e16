//! The caption and the text description of the packing picture, which shows how tasks fill the
//! nodes. The first applicable caption of several candidates is used.

use super::bars;
use super::model::{CPU, EPSILON, MEMORY, Model, Topic, format_processors};
use crate::frame::Frame;
use crate::numbers::{format_duration, format_percent, format_seconds, format_trimmed};
use crate::pictures::gantt_helpers::{dated, latest_ranked_event};
use crate::pictures::names::truncate_name;
use crate::text::{Lang, Text};
use crate::wording::caption::StageCaption;
use crate::wording::metrics::format_measured;
use crate::wording::past::past_sentence;
use crate::wording::task_summary;
use crate::wording::unfinished_work::unfinished_sentence;
use switchyard_api::clock::{MICROS_PER_SECOND, Time};
use switchyard_api::order::Sort as _;
use switchyard_api::progress::Cause;
use switchyard_api::trace::{Event, EventKind, JobEvent, ResilienceEvent};
use switchyard_api::view::{BatchQueueView, GangView, TaskSummary, TaskView};
use switchyard_diagram::svg::Font;

/// The maximum age, in microseconds, of a preemption that the caption reports.
const PREEMPTION_AGE_MAX_MICROS: u64 = 10_000_000;
/// The number of recent events that are searched for a preemption.
const RECENT_EVENTS_MAX: usize = 400;
/// The maximum width, in ems, of each name in a caption that lists several.
const LISTED_NAME_EMS_MAX: f64 = 9.0;

/// Returns the caption below the stage (the area that shows the picture).
pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    let session = frame.session();
    let model = Model::new(frame, &session, lang);
    let final_caption =
        stuck_caption(&model).or_else(|| frame.view.over.then(|| result_caption(&model)));
    final_caption
        .or_else(|| holding_caption(&model))
        .or_else(|| preemption_caption(&model))
        .unwrap_or_else(|| {
            let sentence = describe_reservation(&model)
                .or_else(|| describe_shares(&model))
                .or_else(|| describe_blocked_task(&model));
            StageCaption {
                text: sentence.unwrap_or_else(|| describe_latest_event(&model)),
                detail: state_summary(&model),
            }
        })
}

pub fn describe(frame: &Frame, lang: Lang) -> Vec<String> {
    let session = frame.session();
    let model = Model::new(frame, &session, lang);
    let nodes = model.nodes.iter().take(12).map(|node| {
        lang.translate_with(
            Text::PackingNode,
            &[
                &node.name,
                &format_trimmed(model.free(node)[CPU], 1),
                &format_trimmed(node.capacity[CPU], 1),
            ],
        )
    });
    // The bar chart that accompanies the nodes.
    let bars = bars::build(&model);
    let rows = bars
        .rows
        .iter()
        .take(12)
        .map(|row| lang.translate_with(Text::PackingRow, &[bars.title, &row.name, &row.value]));
    let waits = describe_blocked_task(&model)
        .into_iter()
        .chain(describe_reservation(&model))
        .chain(holding_caption(&model).map(|caption| caption.text));
    [state_summary(&model)].into_iter().chain(nodes).chain(waits).chain(rows).collect()
}

/// Shortens `name` for a list, in which several names share one sentence.
fn list_entry(name: &str) -> String {
    Font::plain(1.0).truncate(name, LISTED_NAME_EMS_MAX)
}

fn time_text(at: Time) -> String {
    if at.0 < 60 * MICROS_PER_SECOND {
        format_duration(at.since(Time::ZERO))
    } else {
        format!("{} s", format_trimmed(at.as_secs_f64(), 1))
    }
}

/// Describes the free processors and the length of the central queue.
fn state_summary(model: &Model) -> String {
    let free = model.nodes.iter().map(|node| model.free(node)[CPU]).sum();
    let waiting = model.frame.view.central.length.to_string();
    model.lang.translate_with(
        Text::PackingState,
        &[&format_trimmed(free, 1), &format_trimmed(model.total_capacity(CPU), 1), &waiting],
    )
}

/// Returns the gangs that hold nodes for some members while they wait for the rest.
fn holding_gangs<'a>(model: &'a Model) -> impl Iterator<Item = &'a GangView> {
    model.gangs.iter().filter(|gang| !gang.held_nodes().is_empty())
}

fn describe_holds(model: &Model, gang: &GangView) -> String {
    let [held, members] = [gang.held_nodes().len(), gang.members()].map(|count| count.to_string());
    model.lang.translate_with(
        Text::PackingHolding,
        &[&truncate_name(&model.job_name(gang.job())), &held, &members],
    )
}

/// Returns a caption if gangs are deadlocked, or if the run ended with stuck tasks.
/// `World::progress` scans all tasks, so it is called only when the run is over or may be
/// deadlocked.
fn stuck_caption(model: &Model) -> Option<StageCaption> {
    let lang = model.lang;
    let view = &model.frame.view;
    let may_be_stuck = view.over || view.tally.running == 0 && holding_gangs(model).count() > 1;
    if !may_be_stuck {
        return None;
    }

    let unfinished = model.world.progress().unfinished.filter(|unfinished| unfinished.stuck > 0)?;
    if unfinished.cause != Cause::GangDeadlock {
        let sentence = lang.translate_with(Text::PackingStuck, &[&unfinished.stuck.to_string()]);
        return view.over.then(|| StageCaption {
            text: sentence,
            detail: unfinished_sentence(lang, &unfinished),
        });
    }

    let mut jobs: Vec<_> = holding_gangs(model).map(GangView::job).collect();
    jobs.order_by(Ord::cmp);
    let names: Vec<_> = jobs.iter().take(2).map(|job| list_entry(&model.job_name(*job))).collect();
    let names = if jobs.len() > 2 {
        lang.translate_with(Text::PackingJobs, &[&jobs.len().to_string()])
    } else {
        lang.join_with_and(&names)
    };
    let held =
        holding_gangs(model).map(|gang| gang.held_nodes().len() as f64 * gang.demand()[CPU]).sum();
    let values = [
        time_text(unfinished.since),
        names,
        format_trimmed(held, 1),
        format_trimmed(model.total_capacity(CPU), 1),
    ];
    let details: Vec<_> =
        holding_gangs(model).take(3).map(|gang| describe_holds(model, gang)).collect();
    Some(StageCaption {
        text: lang.translate_with(Text::PackingDeadlock, &values.each_ref().map(String::as_str)),
        detail: details.join(" "),
    })
}

/// Returns the caption of a finished run. A team is a batch queue with a guaranteed share.
fn result_caption(model: &Model) -> StageCaption {
    let lang = model.lang;
    let view = &model.frame.view;
    let Some(batch) = &view.metrics.batch else { return task_result_caption(model) };
    let [done, jobs] = [batch.done as usize, batch.jobs.len()].map(|count| count.to_string());
    if model.topic == Topic::Teams {
        let longest_starvation =
            format_seconds(batch.queues.iter().map(|queue| queue.starved).fold(0.0, f64::max));
        let detail = lang.translate_with(
            Text::PackingWasted,
            &[&batch.preempted.to_string(), &format_seconds(batch.wasted)],
        );
        return StageCaption {
            text: lang
                .translate_with(Text::PackingResultTeams, &[&done, &jobs, &longest_starvation]),
            detail,
        };
    }

    let longest = batch
        .jobs
        .iter()
        .reduce(|longest, job| if job.wait > longest.wait { job } else { longest });
    let (name, wait) = longest.map_or_else(Default::default, |job| {
        (truncate_name(&model.translate_name(&job.name)), format_seconds(job.wait))
    });
    StageCaption {
        text: lang.translate_with(Text::PackingResultJobs, &[&done, &jobs, &name, &wait]),
        detail: state_summary(model),
    }
}

fn task_result_caption(model: &Model) -> StageCaption {
    let lang = model.lang;
    let view = &model.frame.view;
    let all_tasks_summary = &view.metrics.all;
    let busy = format_percent(view.metrics.utilisation);
    let task_classes = || view.classes.iter().filter(|class| class.metrics.tasks > 0).take(5);
    let list_by_class = |text, value: fn(&TaskSummary) -> String| {
        let entries: Vec<_> = task_classes()
            .map(|class| format!("{} {}", model.translate_name(&class.name), value(&class.metrics)))
            .collect();
        lang.translate_with(text, &[&entries.join(lang.translate(Text::ListComma))])
    };

    let has_warm_up = !model.session.model().warm_up.is_zero();
    let mut details = Vec::new();
    if task_classes().count() > 1 {
        // A class does not count the tasks of the warm-up, whereas the total does.
        if model.topic == Topic::Tenants && !has_warm_up {
            details.push(list_by_class(Text::PackingResultCounts, |summary| {
                summary.tasks.to_string()
            }));
        }
        details
            .push(list_by_class(Text::PackingResultWaits, |class| format_seconds(class.wait.mean)));
    }
    if let Some(cost) = view.metrics.cost_used {
        details.push(lang.translate_with(Text::PackingResultCost, &[&format_trimmed(cost, 3)]));
    }
    if view.central.length > 0 {
        details.push(state_summary(model));
    }

    let sentence = lang.translate_with(
        if has_warm_up { Text::PackingResultWarmUp } else { Text::PackingResult },
        &[
            &view.tally.completed.to_string(),
            &format_measured(all_tasks_summary, format_seconds(all_tasks_summary.wait.mean)),
            &busy,
            &format_seconds(model.measured_seconds()),
        ],
    );
    StageCaption { text: sentence, detail: details.join(" ") }
}

fn holding_caption(model: &Model) -> Option<StageCaption> {
    let sentences: Vec<_> =
        holding_gangs(model).take(2).map(|gang| describe_holds(model, gang)).collect();
    (!sentences.is_empty()).then(|| StageCaption {
        text: sentences.join(" "),
        detail: model.lang.translate(Text::PackingHoldingWhy).to_owned(),
    })
}

fn preemption_caption(model: &Model) -> Option<StageCaption> {
    let frame = model.frame;
    let lang = model.lang;
    let trace = model.frame.trace();
    let describe_event = |event: &Event| match &event.kind {
        EventKind::Resilience(incident)
            if matches!(**incident, ResilienceEvent::Batch(JobEvent::ShareReclaimed { .. })) =>
        {
            Some(past_sentence(frame, lang, event))
        }
        EventKind::TaskPreempted { task, node, .. } if model.topic == Topic::Tenants => {
            Some(lang.translate_with(
                Text::PackingPreemptedForTenant,
                &[&truncate_name(&frame.task_name(*task)), &truncate_name(&frame.node_name(*node))],
            ))
        }
        _ => None,
    };
    let next_event_seq = frame.view.next;
    let recent = trace.until(next_event_seq).rev().take(RECENT_EVENTS_MAX);
    let sentence = recent
        .take_while(|event| frame.view.now.since(event.at).0 <= PREEMPTION_AGE_MAX_MICROS)
        .find_map(|event| Some(dated(lang, event.at, &describe_event(event)?)))?;
    Some(StageCaption {
        text: sentence,
        detail: lang
            .translate_with(Text::PackingPreempted, &[&frame.view.tally.preempted.to_string()]),
    })
}

fn describe_reservation(model: &Model) -> Option<String> {
    let lang = model.lang;
    let first = model.reservations().into_iter().next()?;
    let name = truncate_name(&first.name);
    let start = time_text(first.start);
    let is_late = |task: &TaskView| task.work.saturating_sub(task.remaining) > task.predicted;
    if first.start <= model.frame.view.now && model.running_tasks().any(|(_, task)| is_late(task)) {
        return Some(lang.translate_with(Text::PackingOverdue, &[&name]));
    }

    let backfilled = model
        .running_tasks()
        .map(|(_, task)| task)
        .filter(|task| task.arrival > first.task.arrival);
    Some(match backfilled.max_by_key(|task| task.since) {
        Some(task) => {
            let backfilled_name = model
                .world
                .job_task(task.id)
                .map(|task| task.indices())
                .map_or_else(|| model.translate_name(&task.name), |[job, ..]| model.job_name(job));
            lang.translate_with(
                Text::PackingBackfilled,
                &[&truncate_name(&backfilled_name), &name, &start],
            )
        }
        None => lang.translate_with(
            Text::PackingReservation,
            &[&name, &format_processors(lang, first.processors), &start],
        ),
    })
}

fn describe_shares(model: &Model) -> Option<String> {
    if !model.is_multi_tenant() || model.frame.view.tally.running == 0 {
        return None;
    }
    let lang = model.lang;
    let rows = bars::build(model).rows;
    let entries = rows
        .iter()
        .take(4)
        .map(|row| format!("{} {}", list_entry(row.name.trim_start_matches("› ")), row.value));
    let text = if model.has_memory { Text::PackingDominantNow } else { Text::PackingSharesNow };
    describe_guarantee(model).or_else(|| {
        Some(lang.translate_with(
            text,
            &[&entries.collect::<Vec<_>>().join(lang.translate(Text::ListComma))],
        ))
    })
}

/// Describes a team that is waiting while below its guaranteed share, or else the most deeply
/// nested team that is above its guaranteed share.
fn describe_guarantee(model: &Model) -> Option<String> {
    let queues = &model.frame.view.metrics.batch.as_ref()?.queues;
    let specs = &model.session.model().batch.as_ref()?.jobs;
    let waits = |queue: &BatchQueueView| {
        model.gangs.iter().any(|gang| specs[gang.job()].queue.as_ref() == Some(&queue.name))
    };
    let starving =
        queues.iter().find(|queue| queue.share + EPSILON < queue.guaranteed && waits(queue));
    let borrowing = queues
        .iter()
        .filter(|queue| queue.share > queue.guaranteed + EPSILON)
        .max_by_key(|queue| queue.depth);
    let (text, queue) = starving
        .map(|queue| (Text::PackingStarves, queue))
        .or(borrowing.map(|queue| (Text::PackingBorrows, queue)))?;
    Some(model.lang.translate_with(
        text,
        &[
            &truncate_name(&model.translate_name(&queue.name)),
            &format_percent(queue.share),
            &format_percent(queue.guaranteed),
        ],
    ))
}

fn describe_blocked_task(model: &Model) -> Option<String> {
    let lang = model.lang;
    let task = model.blocked_task()?;
    let mut needs = format_processors(lang, task.demand[CPU]);
    if task.demand[MEMORY] > 0.0 {
        needs = lang.translate_with(
            Text::PackingCpuAndMemory,
            &[&needs, &format_trimmed(task.demand[MEMORY], 1)],
        );
    }
    Some(lang.translate_with(
        Text::PackingFitsNowhere,
        &[&truncate_name(&model.translate_name(&task.name)), &needs],
    ))
}

/// Tells of the task that has last taken or freed capacity, or of a later fault.
fn describe_latest_event(model: &Model) -> String {
    let frame = model.frame;
    let lang = model.lang;
    let is_idle = model.running_tasks().next().is_none();
    let event = if is_idle { None } else { latest_ranked_event(frame, caption_priority) };
    let Some(event) = event else {
        let total = format_trimmed(model.total_capacity(CPU), 1);
        return if is_idle {
            lang.translate_with(Text::PackingIdle, &[&total])
        } else {
            task_summary(frame, lang)
        };
    };

    let (text, task, node) = match event.kind {
        EventKind::TaskStarted { task, node, .. } => (Text::PackingPlaced, task, node),
        EventKind::TaskFinished { task, node, .. } => (Text::PackingFinished, task, node),
        EventKind::TaskPreempted { task, node, .. } | EventKind::TaskBlocked { task, node, .. } => {
            (Text::PackingStopped, task, node)
        }
        _ => return dated(lang, event.at, &past_sentence(frame, lang, &event)),
    };
    // No later event has changed the node, so it is as this one left it.
    let [free, capacity] =
        frame.worker(node).map_or([0.0; 2], |node| [model.free(node)[CPU], node.capacity[CPU]]);
    let values = [
        truncate_name(&model.translate_name(&frame.task_name(task))),
        truncate_name(&frame.node_name(node)),
        format_trimmed(free, 1),
        format_trimmed(capacity, 1),
    ];
    dated(lang, event.at, &lang.translate_with(text, &values.each_ref().map(String::as_str)))
}

/// Returns the priority of an event for the caption. Higher wins, and 0 is never shown.
fn caption_priority(kind: &EventKind) -> u8 {
    match kind {
        EventKind::TaskStarted { .. } => 2,
        EventKind::TaskFinished { .. }
        | EventKind::TaskPreempted { .. }
        | EventKind::TaskBlocked { .. } => 1,
        _ => 0,
    }
}
