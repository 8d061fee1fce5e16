//! The inspector of a task: status, decisions and history.

use super::decision_card;
use super::funnel::placement_preview;
use super::parts::{heading, property_row};
use crate::state::{Command, Scene};
use switchyard_api::clock::Time;
use switchyard_api::ids::{Seq, TaskId};
use switchyard_api::view::{TaskDetail, TaskStatus};
use switchyard_view::numbers::{format_duration, format_time, format_trimmed};
use switchyard_view::scan::EventScan;
use switchyard_view::text::Text;
use switchyard_view::wording;
use switchyard_view::wording::decision;
use yew::{Html, Properties, classes, component, html, use_mut_ref};

/// Maximum number of decisions shown.
const DECISIONS_MAX: usize = 4;
/// Maximum number of events shown in the history.
const HISTORY_LINES_MAX: usize = 40;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub scene: Scene,
    pub id: TaskId,
}

/// Renders the task's state, the decisions about it and its event history.
#[component]
pub(super) fn TaskTimeline(props: &Props) -> Html {
    let Props { scene, id } = props;
    let scan = use_mut_ref(|| (*id, EventScan::default()));
    let mut scan = scan.borrow_mut();
    let (scanned_task, scan) = &mut *scan;
    if *scanned_task != *id {
        *scanned_task = *id;
        *scan = EventScan::default();
    }
    scan.update(&scene.frame, |event| event.kind.task() == Some(*id));
    let events: Vec<Seq> = scan.range(0..scan.len()).collect();

    let detail = scene.frame.session().task(*id);
    let name = scene.frame.task_name(*id);
    let is_waiting = detail.as_ref().is_some_and(|detail| detail.status == TaskStatus::Waiting);
    let preview = if is_waiting { placement_preview(scene, *id) } else { None };
    let has_decisions = events.iter().any(|seq| is_decision(scene, *seq));

    html! {
        <>
            { detail.as_ref().map_or_else(|| heading(&name, ""), |detail| summary(scene, &name, detail)) }
            <section>
                <h3>{ scene.translate(Text::Why) }</h3>
                { preview.clone() }
                if preview.is_none() || has_decisions { { recent_decision_cards(scene, &events) } }
            </section>
            <section>
                <h3>{ scene.translate(Text::History) }</h3>
                { event_history(scene, &events) }
            </section>
        </>
    }
}

fn summary(scene: &Scene, name: &str, detail: &TaskDetail) -> Html {
    let node = detail.node.map_or_else(String::new, |node| scene.frame.node_name(node));
    let status = match detail.status {
        TaskStatus::Waiting => scene.translate(Text::StatusWaiting).to_owned(),
        TaskStatus::Assigned => scene.translate_with(Text::StatusAssigned, &[&node]),
        TaskStatus::Completed => scene.translate(Text::StatusCompleted).to_owned(),
        TaskStatus::Rejected => scene.translate(Text::StatusRejected).to_owned(),
    };

    let task = &detail.task;
    // Each number is the resource's index in `task.demand`.
    let demands = [(Text::Cpu, 0), (Text::Memory, 1), (Text::Disk, 2)]
        .into_iter()
        .filter(|(_, resource)| task.demand[*resource] > 0.0);
    let demands: Vec<_> = demands
        .map(|(name, resource)| {
            format!("{} {}", format_trimmed(task.demand[resource], 2), scene.translate(name))
        })
        .collect();

    html! {
        <>
            <header class="subject">
                <h2><span class={format!("chip c-{}", task.class.0 % 8)}></span>{ name }</h2>
                <p>{ scene.frame.class_name(scene.ui.lang, task.class) }{ " · " }{ status }</p>
            </header>
            <section>
                <h3>{ scene.translate(Text::State) }</h3>
                <dl class="facts">
                    { property_row(scene.translate(Text::ArrivalRow), format_time(task.arrival)) }
                    { property_row(scene.translate(Text::WorkRow), format_duration(task.work)) }
                    { property_row(scene.translate(Text::RemainingRow), format_duration(task.remaining)) }
                    if task.predicted != task.work { { property_row(scene.translate(Text::PredictedRow), format_duration(task.predicted)) } }
                    { property_row(scene.translate(Text::NeedsRow), demands.join(", ")) }
                    { property_row(scene.translate(Text::PriorityRow), task.priority.to_string()) }
                    if let Some(key) = &detail.key { { property_row(scene.translate(Text::KeyRow), key.clone()) } }
                    if task.deadline != Time::NEVER { { property_row(scene.translate(Text::DeadlineRow), format_time(task.deadline)) } }
                    { property_row(scene.translate(Text::AttemptRow), task.attempt.to_string()) }
                    if let Some(at) = detail.first_run { { property_row(scene.translate(Text::FirstRunRow), format_time(at)) } }
                    if let Some(until) = detail.blocked { { property_row(scene.translate(Text::IoUntilRow), format_time(until)) } }
                    if let Some(at) = detail.completed {
                        { property_row(scene.translate(Text::DoneRow), format_time(at)) }
                        { property_row(scene.translate(Text::TurnaroundRow), format_duration(at.since(task.arrival))) }
                    }
                </dl>
            </section>
        </>
    }
}

/// Renders the most recent past decisions among `events`, newest first.
pub(super) fn recent_decision_cards(scene: &Scene, events: &[Seq]) -> Html {
    let past: Vec<_> = events.iter().copied().filter(|seq| is_decision(scene, *seq)).collect();
    if past.is_empty() {
        return html! { <p class="soft">{ scene.translate(Text::NoDecisionYet) }</p> };
    }
    html! { { for past.into_iter().rev().take(DECISIONS_MAX).map(|seq| decision_card::card(scene, seq)) } }
}

/// Returns whether the event `seq` is a scheduling decision that has already happened. `view.next`
/// is the sequence number of the first future event.
fn is_decision(scene: &Scene, seq: Seq) -> bool {
    let session = scene.frame.session();
    seq < scene.frame.view.next
        && session
            .trace()
            .get(seq)
            .is_some_and(|event| decision::decision_reason(&event.kind).is_some())
}

pub(super) fn event_history(scene: &Scene, events: &[Seq]) -> Html {
    let session = scene.frame.session();
    let lines = events.iter().filter_map(|seq| session.trace().get(*seq)).take(HISTORY_LINES_MAX);
    html! {
        <ol class="history">
            { for lines.map(|event| {
                let is_future = event.seq >= scene.frame.view.next;
                let is_selected = scene.ui.selected_event == Some(event.seq);
                html! {
                    <li key={event.seq.0} class={classes!(is_future.then_some("future"), is_selected.then_some("picked"))}>
                        <button onclick={scene.command_callback(Command::ExplainEvent(event.seq))}>
                            <time>{ format_time(event.at) }</time>
                            <span>{ wording::sentence(&scene.frame, scene.ui.lang, event) }</span>
                        </button>
                    </li>
                }
            }) }
        </ol>
    }
}
